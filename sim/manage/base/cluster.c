/* What a management service does to the cluster: commands, and changes of the database. */
#include "sim/manage/base/private.h"

#include <stdlib.h>
#include <string.h>

#include "sim/host/fault/replication.h"

char *manage_command(struct manage_call *call, const char *verb, json_t *args,
		     struct sim_error *err)
{
	json_t *request = json_pack("{s:s, s:i, s:o}", "verb", verb, "from", call->options->node,
				    "args", args ? args : json_object());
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
