/* CHK-08 and CHK-09: what the application was told, and whether it runs with it. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/admin/checklist_private.h"
#include "sim/base/json_text.h"

#define NODES_SIZE 1400

/* An application of the user, as the running cluster says. */
struct running {
	char name[80];
	char managers[NODES_SIZE];
	char state[20];
	char provider[NODES_SIZE]; /* "-": none is open */
};

/* Returns the output of a command, to free(), or NULL. */
static char *ask(struct checklist *c, const char *verb, bool json, struct db_error *e)
{
	struct sim_error err = { 0 };
	char *text = NULL;
	size_t size = 0;
	FILE *f = checked_memstream(&text, &size);
	int status = c->request->ask(c->request->arg, verb, json, f, &err);

	fclose(f);
	if (!status)
		return text;
	free(text);
	db_error_set(e, DB_EIO, "%.400s", err.text);
	return NULL;
}

static void list_nodes(char text[NODES_SIZE], const json_t *nodes)
{
	size_t n = 0;

	strcpy(text, "-");
	for (size_t i = 0; i < json_array_size(nodes) && n < NODES_SIZE; i++)
		n += (size_t)snprintf(text + n, NODES_SIZE - n, "%s%s", i ? "," : "",
				      json_string_value(json_array_get(nodes, i)));
}

/* Among the applications that the cluster has started. */
static int find_started(struct checklist *c, struct running *r, struct db_error *e)
{
	char *text = ask(c, "applications", true, e);
	json_t *all = text ? json_loads(text, 0, NULL) : NULL;
	const int rc = text ? 0 : e->code;

	for (size_t i = 0; i < json_array_size(all); i++) {
		const json_t *app = json_array_get(all, i);

		if (strcmp(sim_json_string(app, "user"), c->user) != 0)
			continue;
		snprintf(r->name, sizeof(r->name), "%s", sim_json_string(app, "application"));
		snprintf(r->state, sizeof(r->state), "%s", sim_json_string(app, "state"));
		list_nodes(r->managers, json_object_get(app, "ctimanagers"));
		list_nodes(r->provider, json_object_get(app, "provider"));
	}
	json_decref(all);
	free(text);
	return rc;
}

/* Of an application outside the cluster, `status` has only the provider, after the user's name. */
static int find_outside(struct checklist *c, struct running *r, struct db_error *e)
{
	char *text = ask(c, "status", false, e), node[DB_NAME], state[20];
	const size_t n = strlen(c->user);
	const int rc = text ? 0 : e->code;

	for (char *rest = text, *line; (line = strsep(&rest, "\n"));)
		if (!strncmp(line, c->user, n) && !strncmp(line + n, "  ", 2) &&
		    sscanf(line + n, " %128[^ :]:ctimanager %19s", node, state) == 2 &&
		    !strcmp(state, "ready"))
			strcpy(r->provider, node);
	free(text);
	return rc;
}

static bool has_ctimanager(const struct checklist *c, const char *name, bool *known)
{
	*known = false;
	for (int i = 0; i < c->nodes_n; i++)
		if (!strcmp(c->nodes[i].name, name)) {
			*known = true;
			return c->nodes[i].services & (1u << DB_SERVICE_CTIMANAGER);
		}
	return false;
}

static void check_list(struct checklist *c, const char *list)
{
	char *names = checked_strdup(list);
	int serving = 0;
	bool known;

	for (char *save, *name = strtok_r(names, ", ", &save); name;
	     name = strtok_r(NULL, ", ", &save)) {
		if (has_ctimanager(c, name, &known))
			serving++;
		else
			check_say(c, 8, known ? CHECK_NOTE : CHECK_MISSING,
				  known ? "the application lists %s, where Cisco CTIManager is not "
					  "activated"
					: "the application lists %s, but there is no such node; "
					  "'rehome admin list node' lists them",
				  name);
	}
	free(names);
	if (!serving)
		check_say(c, 8, CHECK_MISSING,
			  "none of the application's CTIManagers (%s) is activated", list);
	else if (serving == 1)
		check_say(c, 8, CHECK_NOTE,
			  "the application lists only one activated CTIManager and cannot fail "
			  "over; add a second one");
	if (!check_said(c, 8))
		check_say(c, 8, CHECK_OK, "the application's CTIManagers are %s", list);
}

static void check_run(struct checklist *c, const struct running *r)
{
	if (!c->request->ask)
		check_say(c, 9, CHECK_NOTE,
			  "the cluster is stopped; start it and the application, then run the "
			  "checklist again");
	else if (!*r->name && *r->provider)
		check_say(c, 9, CHECK_OK,
			  "an application running as %s has its provider open at %s", c->user,
			  r->provider);
	else if (!*r->name)
		check_say(c, 9, CHECK_MISSING, "no application runs as %s; rehome start-app %s",
			  c->user, SHELL_ARGUMENTS("NAME", "--user", c->user));
	else if (strcmp(r->state, "ready") != 0)
		check_say(c, 9, CHECK_MISSING, "application %s is %s; rehome start app:%s", r->name,
			  r->state, SHELL_WORD(r->name));
	else if (!strcmp(r->provider, "-"))
		check_say(c, 9, CHECK_MISSING,
			  "application %s is running but has no provider open; complete the steps "
			  "above, then restart it: rehome term app:%s, rehome start app:%s",
			  r->name, SHELL_WORD(r->name), SHELL_WORD(r->name));
	else
		check_say(c, 9, CHECK_OK, "application %s has its provider open at %s", r->name,
			  r->provider);
}

int check_application(struct checklist *c, struct db_error *e)
{
	struct running r = { .name = "" };
	const char *list = c->request->ctimanagers;
	int rc = c->request->ask ? find_started(c, &r, e) : 0;

	if (!rc && c->request->ask && !*r.name)
		rc = find_outside(c, &r, e);
	if (rc)
		return rc;
	if (!list && *r.name)
		list = r.managers;
	if (list)
		check_list(c, list);
	else
		check_say(c, 8, c->request->ask && !*r.provider ? CHECK_MISSING : CHECK_NOTE,
			  "configure the application with a list of CTIManagers; to check the "
			  "list, pass --ctimanagers A,B");
	check_run(c, &r);
	return 0;
}
