/* What a management service does to the cluster: commands, and changes of the database. */
#include "sim/manage/base/private.h"

#include <stdlib.h>
#include <string.h>

#include "sim/host/alarm_log.h"
#include "sim/host/fault/replication.h"
#include "sim/host/login.h"
#include "sim/host/node_logs.h"

/* Consumes the request. */
static char *exchange(struct manage_call *call, json_t *request, struct sim_error *err)
{
	char *line = json_dumps(request, JSON_COMPACT);
	char *text = line ? call->options->ask(call->options->arg, line) : NULL;
	json_t *response = text ? json_loads(text, 0, NULL) : NULL;
	const char *output = "", *error = "";
	char *result = NULL;
	int status = 0;

	if (!response || json_unpack(response, "{s:i, s:s, s:s}", "status", &status, "output",
				     &output, "error", &error) < 0)
		sim_fail(err, SIM_UNKNOWN, "the cluster's supervisor does not answer");
	else if (status)
		sim_fail(err, (enum sim_exit)status, "%s", error);
	else if (!(result = strdup(output)))
		abort();
	json_decref(response);
	json_decref(request);
	free(text);
	free(line);
	return result;
}

char *manage_command(struct manage_call *call, const char *verb, json_t *args,
		     struct sim_error *err)
{
	return exchange(call,
			json_pack("{s:s, s:i, s:o}", "verb", verb, "from", call->options->node,
				  "args", args ? args : json_object()),
			err);
}

int manage_logs(struct manage_call *call, struct node_logs *logs, struct sim_error *err)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	const int n = db_nodes(call->db, nodes, &e);

	if (n < 0)
		return sim_fail_db(err, NULL, &e);
	for (int i = 0; i < n; i++)
		if (nodes[i].node_id == call->options->node) {
			logs->dir = call->options->dir;
			logs->simulated = call->options->simulated;
			logs->node = call->options->node;
			logs->publisher = i == 0;
			memcpy(logs->name, nodes[i].name, sizeof(logs->name));
			return sim_alarm_level_read(call->db, &logs->level, err);
		}
	return sim_fail(err, SIM_FAILED, "This node has been removed from the cluster.");
}

int manage_end_user(struct manage_call *call, const char *name, char user[DB_NAME],
		    struct db_error *err)
{
	return admin_look(call->admin,
			  "SELECT userid FROM enduser WHERE userid = ?1 UNION ALL SELECT userid "
			  "FROM enduser WHERE userid = ?1 COLLATE NOCASE",
			  1, &name, user, DB_NAME, err);
}

int64_t manage_login_duration(const char *text)
{
	return !text						      ? 0
	       : strlen(text) > 8 || text[strspn(text, "0123456789")] ? -1
								      : strtoll(text, NULL, 10);
}

int manage_phone_login(struct manage_call *call, const struct sim_login_request *r,
		       struct db_error *err)
{
	const bool in = r->action == SIM_LOG_IN;
	char node[DB_NAME], duration[24], *output;
	const char *number = duration;
	struct db_login phone;
	struct sim_error why;
	json_t *result;
	int code = db_login_of(call->db, r->phone, &phone, err);

	snprintf(duration, sizeof(duration), "%d", call->options->node);
	if ((code && code != DB_ENOTFOUND) ||
	    admin_look(call->admin,
		       "SELECT n.name FROM processnode n JOIN callmanager c ON c.fkprocessnode = "
		       "n.pkid WHERE c.ctiid = ?1",
		       1, &number, node, sizeof(node), err))
		return SIM_LOGIN_DATABASE;
	snprintf(duration, sizeof(duration), "%llds", (long long)r->duration_s);
	code = code ? SIM_LOGIN_NO_DEVICE : in && !*r->user ? SIM_LOGIN_NO_USER : 0;
	if (!code) {
		output =
			exchange(call,
				 json_pack("{s:s, s:s, s:s, s:i, s:{s:s, s:b, s:s*, s:s*, s:s*}}",
					   "verb", in ? "login" : "logout", "subject", "phone",
					   "name", phone.phone, "from", call->options->node, "args",
					   "node", node, "json", 1, "user", r->user, "profile",
					   r->profile && *r->profile ? r->profile : NULL,
					   "duration", r->duration_s ? duration : NULL),
				 &why);
		if (!output) {
			db_error_set(err, DB_EINPUT, "%.400s", why.text);
			return SIM_LOGIN_DATABASE;
		}
		result = json_loads(output, 0, NULL);
		code = result ? (int)json_integer_value(json_object_get(result, "code"))
			      : SIM_LOGIN_DATABASE;
		json_decref(result);
		free(output);
	}
	db_error_set(err, DB_EINPUT, "Cannot log %s %.60s: %s.", in ? "in at" : "out of", r->phone,
		     sim_login_text((enum sim_login_code)code));
	return code;
}

/* The publisher is the node with the lowest number. One that has no programs cannot fail. */
static int reach_publisher(struct manage_call *call, struct db_error *err)
{
	struct db_node nodes[DB_NODES_MAX];
	const struct db_node *publisher = NULL, *own = NULL;
	int n = db_nodes(call->db, nodes, err);
	struct sim_error why;
	char *output;

	if (n < 0)
		return n;
	for (int i = 0; i < n; i++) {
		if (!publisher || nodes[i].node_id < publisher->node_id)
			publisher = &nodes[i];
		if (nodes[i].node_id == call->options->node)
			own = &nodes[i];
	}
	if (!own || own == publisher || !(publisher->services & ~(1u << DB_SERVICE_TFTP)))
		return 0;
	output = manage_command(
		call, "reaches",
		json_pack("{s:s+, s:s}", "from", own->name, ":management", "to", publisher->name),
		&why);
	free(output);
	if (output)
		return 0;
	return db_error_set(err, DB_EREADONLY,
			    "The database is read-only on %s, which cannot reach the publisher %s. "
			    "Restore the publisher, or use 'rehome admin'.",
			    own->name, publisher->name);
}

int manage_write(struct manage_call *call,
		 int (*change)(struct manage_call *, void *, struct db_error *), void *arg,
		 struct db_error *err)
{
	struct sim_error why;
	int rc;

	if (call->options->dir &&
	    sim_run_dir_may_configure(call->options->dir, call->options->node, &why) < 0)
		return db_error_set(err, DB_EREADONLY, "Nothing was changed: %.400s.", why.text);
	rc = reach_publisher(call, err);
	if (!rc)
		rc = manage_connection_to_publisher(call->manage, call->connection, err);
	call->db = call->connection->db;
	if (!rc)
		rc = db_begin(call->db, err);
	if (rc)
		return rc;
	rc = change(call, arg, err);
	if (!rc)
		rc = db_commit(call->db, err);
	if (rc) {
		db_rollback(call->db);
		return rc;
	}
	/* If this fails, the programs find the change by themselves within a second. */
	free(manage_command(call, "poke", NULL, &why));
	return 0;
}
