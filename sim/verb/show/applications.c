/* rehome applications: who runs, as which user, with which CTIManagers, and where its provider is. */
#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "sim/state/door.h"
#include "sim/host/host_private.h"
#include "sim/base/table.h"
#include "sim/topology/topology.h"
#include "sim/verb/verb.h"

#define ANSWER_NS 2000000000LL
#define CELL_SIZE 400

/* The node at whose CTIManager the process has a provider open; NULL: it has none. */
static const char *open_at(const struct sim_topology *t, const struct sim_door_process *p)
{
	const char *at = sim_door_fact(p, "at", 0);
	unsigned long node = at ? strtoul(at, NULL, 10) : 0;

	if (strcmp(p->type, "CtiProvider") != 0 || strcmp(p->state, "in service") != 0 || !node ||
	    node > t->nodes_n)
		return NULL;
	return t->nodes[node - 1].name;
}

struct row {
	char user[CELL_SIZE], managers[CELL_SIZE], providers[CELL_SIZE];
};

static void add_node(char cell[CELL_SIZE], const char *node)
{
	const size_t n = strlen(cell);

	snprintf(cell + n, CELL_SIZE - n, "%s%s", n ? "," : "", node);
}

/* The harness does not know a remote application's login, so that of its first provider is shown. */
static void take_login(const struct sim_topology *t, const struct sim_door_process *p,
		       struct row *row)
{
	const char *user = sim_door_fact(p, "user", 0);
	char *nodes = (char *)sim_door_fact(p, "ctimanagers", 0);

	if (*row->user || !user || !nodes)
		return;
	snprintf(row->user, sizeof(row->user), "%.*s", (int)strcspn(user, "\t\n"), user);
	for (unsigned long node; *nodes != '\n' && (node = strtoul(nodes, &nodes, 10));)
		if (node <= t->nodes_n)
			add_node(row->managers, t->nodes[node - 1].name);
}

static void describe(struct sim_host *host, struct sim_program *program, struct row *row)
{
	const struct sim_topology *t = host->options.topology;
	const struct sim_app *app = sim_host_app_of(host, program);
	struct sim_door door = { 0 };
	struct sim_error unread;

	snprintf(row->user, sizeof(row->user), "%s", app->user);
	for (size_t i = 0; i < app->ctimanagers_n; i++)
		add_node(row->managers, t->nodes[app->ctimanagers[i] - 1].name);
	if (program->state == SIM_READY)
		sim_door_ask(host, program, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, 0, NULL,
			     sim_host_now(host) + ANSWER_NS, &door, &unread);
	for (size_t i = 0; i < door.processes_n; i++) {
		const char *node = open_at(t, &door.processes[i]);

		if (node)
			add_node(row->providers, node);
		if (app->remote)
			take_login(t, &door.processes[i], row);
	}
	sim_door_free(&door);
}

int sim_do_applications(struct sim_call *call)
{
	struct sim_host *host = call->host;
	const bool relay = host->options.relay.on;
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "APPLICATION\tUSER\tCTIMANAGERS\tSTATE\tPROVIDER%s",
		      relay ? "\tADDRESS" : "");
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		const struct sim_app *app = sim_host_app_of(host, p);
		struct row row = { 0 };

		if (!app)
			continue;
		describe(host, p, &row);
		sim_table_row(t, "%s\t%s\t%s\t%s\t%s%s%s", app->name, row.user, row.managers,
			      sim_state_name(p->state), *row.providers ? row.providers : "-",
			      relay ? "\t" : "", sim_host_remote_address(host, p));
	}
	sim_table_show(&t, !call->args[0] ? NULL : relay ? "ttltlt" : "ttltl", call->out);
	return 0;
}
