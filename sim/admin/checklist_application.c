/* CHK-08 and CHK-09: what the application was told, and whether it runs with it. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/admin/checklist_private.h"

/* An application of the user, as the running cluster says. */
struct running {
	char name[80];
	char managers[1400];
	char state[20];
	char provider[1400]; /* "-": none is open */
};

typedef void line_reader(const struct checklist *c, const char *line, struct running *found);

/* Of `applications`, which lists those that the cluster has started: five words. */
static void read_started(const struct checklist *c, const char *line, struct running *found)
{
	struct running r;
	char user[200];

	if (sscanf(line, "%79s %199s %1399s %19s %1399s", r.name, user, r.managers, r.state,
		   r.provider) == 5 &&
	    !strcmp(user, c->user))
		*found = r;
}

/* Of `status`: of one from outside the cluster knows the provider alone, by its user. */
static void read_from_outside(const struct checklist *c, const char *line, struct running *found)
{
	char user[200], node[DB_NAME], state[20];

	if (sscanf(line, "%199s %128[^ :]:ctimanager %19s", user, node, state) == 3 &&
	    !strcmp(user, c->user) && !strcmp(state, "ready"))
		strcpy(found->provider, node);
}

/* What the verb prints is read line by line. */
static int ask(struct checklist *c, const char *verb, line_reader *read, struct running *found,
	       struct db_error *e)
{
	struct sim_error err = { 0 };
	char *text = NULL, *save;
	size_t size = 0;
	FILE *f = checked_memstream(&text, &size);
	int status;

	status = c->request->ask(c->request->arg, verb, f, &err);
	fclose(f);
	for (char *line = strtok_r(text, "\n", &save); line && !status;
	     line = strtok_r(NULL, "\n", &save))
		read(c, line, found);
	free(text);
	return status ? db_error_set(e, DB_EIO, "%.400s", err.text) : 0;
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
	char names[1400];
	int serving = 0;
	bool known;

	snprintf(names, sizeof(names), "%s", list);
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
		check_say(c, 9, CHECK_MISSING,
			  "no application runs as %s; rehome start-app NAME --user %s", c->user,
			  SHELL_WORD(c->user));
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
	int rc = c->request->ask ? ask(c, "applications", read_started, &r, e) : 0;

	if (!rc && c->request->ask && !*r.name)
		rc = ask(c, "status", read_from_outside, &r, e);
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
