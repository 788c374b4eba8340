/* Requests become commands of the cluster. Queries read this node's database. */
#include "sim/manage/login_api.h"

#include <sqlite3.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"
#include "common/db/db_cluster.h"
#include "sim/host/login.h"
#include "sim/web/envelope.h"
#include "sim/web/form.h"

#define CONCURRENT_MAX 15 /* CUCM's default */

/* In addition to enum sim_login_code. */
enum {
	BAD_XML = 1,
	BLANK_USER = 2,
	BAD_USER = 3,
	BAD_QUERY = 8,
	NO_DIRECTORY = 9,
	NO_PROXY = 10,
	BUSY = 26
};

/* Functions that return int return 0, or -1 after refuse(). */
struct request {
	struct manage_call *call;
	struct sim_memory *memory;
	FILE *out;
	struct db_error err;
	int code;
	const char *text;
	json_t *phones;
};

static int refuse(struct request *r, int code, const char *text)
{
	r->code = code;
	r->text = sim_memory_text(r->memory, text);
	return -1;
}

static int check(struct request *r, int rc)
{
	return rc && rc != DB_ENOTFOUND ? refuse(r, SIM_LOGIN_DATABASE, r->err.text) : 0;
}

/* Without proxy rights, an end user may act only as that user. */
static int permit(struct request *r, const char *user)
{
	if ((r->call->rights & MANAGE_PROXY) || !strcmp(user, r->call->user))
		return 0;
	return refuse(
		r, NO_PROXY,
		"Add the user in appID to the group Standard EM Authentication Proxy Rights.");
}

/* The stored name, or "". The name may be percent-encoded, as it is in responses. */
static int find_user(struct request *r, const char *name, char user[DB_NAME])
{
	int rc = manage_end_user(r->call, name, user, &r->err);
	struct form decoded;

	if (!rc && !*user && !form_decode(&decoded, r->memory, name, strlen(name)) &&
	    decoded.n == 1)
		rc = manage_end_user(r->call, decoded.fields->name, user, &r->err);
	return check(r, rc) ? -1 : permit(r, user);
}

static int find_phone(struct request *r, const char *name, struct db_login *l)
{
	return check(r, db_login_of(r->call->db, name, l, &r->err)) ? -1
	       : *l->user					    ? permit(r, l->user)
								    : 0;
}

static int add_phone(void *phones, const struct db_login *l)
{
	return json_array_append_new(phones, json_string(l->phone));
}

static int list_phones(struct request *r, const char *user)
{
	json_array_clear(r->phones);
	return check(r, db_each_login(r->call->db, user, NULL, add_phone, r->phones, &r->err));
}

/* ---- requests ---- */

static int submit(struct request *r, const struct sim_login_request *login)
{
	const int code = manage_phone_login(r->call, login, &r->err);

	return code ? refuse(r, code, r->err.text) : 0;
}

static int log_in(struct request *r, const xmlNode *node)
{
	const char *time = envelope_field(envelope_child(node, "exclusiveDuration"), "time");
	char user[DB_NAME];
	const struct sim_login_request login = { .action = SIM_LOG_IN,
						 .phone = envelope_field(node, "deviceName"),
						 .user = user,
						 .profile = envelope_field(node, "deviceProfile"),
						 .duration_s = manage_login_duration(time) };

	if (!login.phone || !envelope_child(node, "userID") || login.duration_s < 0)
		return refuse(r, BAD_XML,
			      "A login needs deviceName and userID. Its time must be 0 to 99999999 "
			      "seconds.");
	return find_user(r, envelope_field(node, "userID"), user) ? -1 : submit(r, &login);
}

static int log_out(struct request *r, const char *phone)
{
	struct db_login l;

	if (!phone)
		return refuse(r, BAD_XML, "A logout needs deviceName.");
	return find_phone(r, phone, &l)
		       ? -1
		       : submit(r, &(struct sim_login_request){ .action = SIM_LOG_OUT,
								.phone = phone });
}

static int log_out_all(struct request *r)
{
	if (permit(r, "") || list_phones(r, NULL))
		return -1;
	for (size_t i = 0; i < json_array_size(r->phones); i++)
		if (log_out(r, json_string_value(json_array_get(r->phones, i))) &&
		    r->code != SIM_LOGIN_VACANT)
			return -1;
	return 0;
}

/* ---- queries ---- */

static int device_user(struct request *r, const char *name)
{
	struct db_login l;

	if (find_phone(r, name, &l))
		return -1;
	fputs("<device name=\"", r->out);
	xml_text(r->out, name);
	fputs("\">", r->out);
	if (*l.user)
		envelope_put(r->out, "userID", form_encode(r->memory, l.user));
	else if (*l.last_user && (r->call->rights & MANAGE_PROXY))
		envelope_put(r->out, "lastlogin", form_encode(r->memory, l.last_user));
	else
		envelope_put(r->out, *l.phone ? "none" : "doesNotExist", NULL);
	fputs("</device>", r->out);
	return 0;
}

static int user_result(struct request *r, const char *name, bool profiles)
{
	static const char sql[] = "SELECT group_concat('<deviceProfile><deviceProfileName>' || "
				  "name || '</deviceProfileName>"
				  "<isDefaultDeviceProfile>' || defaultprofile || "
				  "'</isDefaultDeviceProfile></deviceProfile>', '')"
				  " FROM (SELECT d.name, m.defaultprofile FROM enduser u JOIN "
				  "enduserdevicemap m ON m.fkenduser = u.pkid"
				  " JOIN device d ON d.pkid = m.fkdevice WHERE userid = ?1 AND "
				  "tkuserassociation = 2 AND tkclass = 254 ORDER BY 1)";
	char user[DB_NAME];
	const char *key = user, *xml = NULL;
	sqlite3_stmt *row;

	if (find_user(r, name, user) || list_phones(r, user))
		return -1;
	fprintf(r->out, "<user id=\"%s\">", form_encode(r->memory, *user ? user : name));
	if (profiles) { /* Their names have no characters that XML must escape. */
		row = admin_sql(r->call->admin, sql, 1, &key, &r->err);
		if (!row || sqlite3_step(row) != SQLITE_ROW)
			return check(r,
				     db_last_error(r->call->db, "Reading the profiles", &r->err));
		xml = (const char *)sqlite3_column_text(row, 0);
	}
	if (profiles ? !xml : !json_array_size(r->phones))
		xml = *user ? "<none/>" : "<doesNotExist/>";
	for (size_t i = 0; !xml && i < json_array_size(r->phones); i++)
		envelope_put(r->out, "deviceName", json_string_value(json_array_get(r->phones, i)));
	fprintf(r->out, "%s</user>", xml ? xml : "");
	return 0;
}

static int query(struct request *r, const xmlNode *root)
{
	const xmlNode *devices = envelope_child(root, "deviceUserQuery"),
		      *users = envelope_child(root, "userDevicesQuery");
	const xmlNode *profiles = envelope_child(root, "deviceProfileQuery");
	const xmlNode *asked = devices	  ? devices
			       : users	  ? users
			       : profiles ? profiles
					  : envelope_child(root, "userDeviceProfileQuery");
	const char *item = devices ? "deviceName" : "userID";
	const char *results = devices ? "deviceUser" : users ? "userDevices" : "deviceProfile";

	if (!asked)
		return refuse(r, BAD_QUERY,
			      "Use deviceUserQuery, userDevicesQuery or deviceProfileQuery.");
	if (!envelope_child(asked, item))
		return refuse(r, BAD_XML,
			      devices ? "The query needs deviceName." : "The query needs userID.");
	fprintf(r->out, "<%sResults>", results);
	for (const xmlNode *n = envelope_child(asked, item); n; n = envelope_next(n, item))
		if (devices ? device_user(r, envelope_token(n))
			    : user_result(r, envelope_token(n), !users))
			return -1;
	fprintf(r->out, "</%sResults>", results);
	return 0;
}

/* ---- the service ---- */

static bool lacks_directory(const struct request *r, const char *name)
{
	struct db_error unread;
	struct db_user user;

	return !db_user_by_id(r->call->db, name, &user, &unread) &&
	       db_directory_unreachable(r->call->db, &user);
}

static int authenticate(struct request *r, const xmlNode *info)
{
	const xmlNode *secret = envelope_child(info, "appCertificate");
	const char *user = envelope_field(info, "appID"), *why;
	char text[400];

	/* Cisco's encryption is not published, so both elements hold the password itself. */
	if (!secret)
		secret = envelope_child(info, "appEncryptedCertificate");
	if (!user || !secret)
		return refuse(r, BAD_XML,
			      "The request needs appInfo with appID and appCertificate.");
	if (!*user || !*envelope_text(secret))
		return refuse(r, BLANK_USER, "appID and appCertificate must not be empty.");
	why = manage_identify(r->call, user, envelope_token(secret), &r->err);
	if (!why)
		return check(r, manage_end_user(r->call, user, text, &r->err)) ? -1
									       : permit(r, text);
	if (r->err.code)
		return refuse(r, lacks_directory(r, user) ? NO_DIRECTORY : SIM_LOGIN_DATABASE, why);
	/* Clients look for these words. */
	snprintf(text, sizeof(text), "Application Authentication Error: %s", why);
	return refuse(r, BAD_USER, text);
}

static int respond(struct request *r, struct envelope *e)
{
	const struct manage_request *http = r->call->request;
	const char *text = http->body_n || !http->query ? http->body : http->query, *why, *xml;
	const xmlNode *root, *node;
	struct form form;

	why = form_decode(&form, r->memory, text, text == http->body ? http->body_n : strlen(text));
	xml = form_get(&form, "xml");
	if (!xml)
		return refuse(r, BAD_XML,
			      why ? why : "Send a form whose field xml has the request.");
	if (!envelope_parse_plain(e, "login API", xml, strlen(xml)))
		return refuse(r, BAD_XML, e->error);
	root = xmlDocGetRootElement(e->doc);
	if (authenticate(r, envelope_child(root, "appInfo")))
		return -1;
	if (!strcmp((const char *)root->name, "query"))
		return query(r, root);
	root = strcmp((const char *)root->name, "request") ? NULL : root;
	fputs("<success/>", r->out);
	if ((node = envelope_child(root, "login")))
		return log_in(r, node);
	if ((node = envelope_child(root, "logout")))
		return log_out(r, envelope_field(node, "deviceName"));
	if (envelope_child(root, "logoutAll"))
		return log_out_all(r);
	return refuse(r, BAD_XML, "Send a query, or a request with login, logout or logoutAll.");
}

static void handle(struct manage_call *call)
{
	struct request r = { .call = call, .out = call->out };
	atomic_int *in_progress = call->state;
	struct envelope e = { .doc = NULL };

	if (call->request->body_n > LOGIN_API_BODY_MAX) {
		manage_refuse(call, 413, "The request is longer than %d bytes; split it.",
			      LOGIN_API_BODY_MAX);
		return;
	}
	r.memory = sim_memory_new();
	r.phones = json_array();
	fputs("<response>", r.out);
	if (++*in_progress > CONCURRENT_MAX ? refuse(&r, BUSY, "Busy, please try again.")
					    : respond(&r, &e)) {
		manage_restart(call);
		fprintf(r.out, "<response><failure><error code=\"%d\">", r.code);
		xml_text(r.out, r.text);
		fputs("</error></failure>", r.out);
	}
	--*in_progress;
	fputs("</response>\n", r.out);
	envelope_free(&e);
	json_decref(r.phones);
	sim_memory_free(&r.memory);
}

static void *open_counter(void)
{
	return checked_calloc(1, sizeof(atomic_int));
}

const struct manage_service login_api_service = {
	.path = LOGIN_API_PATH, .handle = handle, .open = open_counter, .close = free
};
