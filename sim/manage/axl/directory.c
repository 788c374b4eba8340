/* LDAP authentication, which is on while there are directory servers, and synchronization. */
#include "sim/manage/axl/work.h"

#include <string.h>

#include "common/db/db_cluster.h"

#define SERVERS "ldapauthenticationhost"

static int put_server(void *arg, const void *record)
{
	const struct db_directory_server *server = record;
	FILE *out = arg;

	fputs("<server>", out);
	envelope_put(out, "hostName", server->name);
	envelope_put_number(out, "ldapPortNumber", server->port);
	envelope_put(out, "sslEnabled", server->tls ? "true" : "false");
	fputs("</server>", out);
	return 0;
}

static void get(struct axl_request *request)
{
	struct axl_work w = { .request = request, .admin = request->call->admin };
	const char *any = NULL;
	int rc = axl_look(&w, "SELECT pkid FROM " SERVERS, NULL, NULL, &any);

	fputs("<ldapAuthentication>", request->out);
	envelope_put(request->out, "authenticateEndUsers", any ? "true" : "false");
	fputs("<servers>", request->out);
	if (!rc)
		rc = db_each_record(request->call->db, DB_RECORD_DIRECTORY_SERVER, put_server,
				    request->out, &w.err);
	fputs("</servers></ldapAuthentication>", request->out);
	axl_finish(&w, rc);
}

/* AXL has no element for the site, so a server that is listed again keeps its own. */
static int replace_servers(struct axl_work *w, const xmlNode *list)
{
	struct admin_object *servers =
		axl_allocate(w, (DB_DIRECTORY_SERVERS + 1) * sizeof(*servers));
	size_t n = 0;
	int rc = 0;

	/* The database refuses the one that is too many. */
	for (const xmlNode *s = NULL;
	     !rc && n <= DB_DIRECTORY_SERVERS && (s = axl_member(list, s, "server")); n++) {
		const char *name = envelope_field(s, "hostName"), *site = NULL;

		rc = axl_look(w,
			      "SELECT l.name FROM " SERVERS " AS s JOIN location AS l"
			      " ON l.pkid = s.fklocation WHERE s.hostname = ?1",
			      name, NULL, &site);
		servers[n] =
			(struct admin_object){ .kind = db_record_kind(DB_RECORD_DIRECTORY_SERVER),
					       .text = { name, site,
							 envelope_field(s, "ldapPortNumber"),
							 envelope_field(s, "sslEnabled") } };
	}
	if (!rc)
		rc = axl_run(w, "DELETE FROM " SERVERS, NULL, NULL, NULL);
	for (size_t i = 0; !rc && i < n; i++)
		rc = admin_add(w->admin, &servers[i], &w->err);
	return rc;
}

static int write_servers(struct manage_call *call, void *arg, struct db_error *err)
{
	static const struct axl_field flag = { .name = "authenticateEndUsers", .form = AXL_FLAG };
	struct axl_work *w = arg;
	const xmlNode *use = envelope_child(w->request->operation, flag.name);
	const xmlNode *list = envelope_child(w->request->operation, "servers");
	const char *any = NULL, *given = "";
	int rc;

	(void)err; /* it is w->err */
	w->admin = call->admin;
	rc = axl_look(w, "SELECT pkid FROM " SERVERS, NULL, NULL, &any);
	if (rc || (use && (rc = axl_value(w, &flag, use, &given))))
		return rc;
	admin_warn(w->admin,
		   "Rehome stores only the servers, and only while authenticateEndUsers is true");
	if (*given ? *given != 't' : !any)
		return replace_servers(w, NULL);
	if (list && axl_member(list, NULL, "server"))
		return replace_servers(w, list);
	return any ? 0
		   : axl_refuse(w, AXL_INVALID, "authenticateEndUsers needs a server in servers.");
}

static void update(struct axl_request *request)
{
	struct axl_work w = { .request = request, .writing = true };
	const int rc = manage_write(request->call, write_servers, &w, &w.err);

	if (!rc)
		axl_send_warnings(&w);
	axl_finish(&w, rc);
}

/* DIR-05: there is nothing to import, so a synchronization is complete at once. */
static void synchronize(struct axl_request *request)
{
	struct axl_work w = { .request = request, .admin = request->call->admin };
	const char *sync = envelope_field(request->operation, "sync");

	if (axl_is_blank(envelope_child(request->operation, "name"), false) &&
	    axl_is_blank(envelope_child(request->operation, "uuid"), false)) {
		axl_fault(request, AXL_INVALID, "%s needs name or uuid.", request->name);
		return;
	}
	if (*request->name == 'd')
		fputs(sync && (*sync == 'f' || *sync == '0') ? "Sync cancelled successfully"
							     : "Sync initiated successfully",
		      request->out);
	else
		fputs(db_cluster(request->call->db)->directory_skipped == DB_DIRECTORY_LOST
			      ? "Unable to connect to the LDAP server"
			      : "Sync is performed successfully",
		      request->out);
	admin_warn(w.admin, "Rehome imports no users from a directory");
	axl_send_warnings(&w);
	axl_finish(&w, 0);
}

static const struct axl_operation *find(struct axl_request *request)
{
	static const struct {
		const char *name;
		struct axl_operation operation;
	} operations[] = {
		{ "getLdapAuthentication", { .run = get } },
		{ "updateLdapAuthentication", { .writes = true, .run = update } },
		{ "doLdapSync", { .writes = true, .run = synchronize } },
		{ "getLdapSyncStatus", { .run = synchronize } },
	};

	for (size_t i = 0; i < sizeof(operations) / sizeof(operations[0]); i++)
		if (!strcmp(request->name, operations[i].name))
			return &operations[i].operation;
	return NULL;
}

const struct axl_family axl_directory_family = { .find = find };
