/* rehome applications: who runs, as which user, with which CTIManagers, and where its provider is. */
#include <string.h>

#include "common/msg/address.h"
#include "sim/state/explain.h"
#include "sim/host/host_private.h"
#include "sim/base/table.h"
#include "sim/topology/topology.h"
#include "sim/verb/verb.h"

#define CELL_SIZE 400

struct row {
	char user[CELL_SIZE], managers[CELL_SIZE], providers[CELL_SIZE];
};

static void add_node(char cell[CELL_SIZE], const char *node)
{
	const size_t n = strlen(cell);

	snprintf(cell + n, CELL_SIZE - n, "%s%s", n ? "," : "", node);
}

static void describe(struct sim_host *host, struct sim_program *program, struct row *row)
{
	const struct sim_app *app = sim_host_app_of(host, program);
	struct cluster_state *s = state_new(host);

	snprintf(row->user, sizeof(row->user), "%s", app->user);
	for (size_t i = 0; i < app->ctimanagers_n; i++)
		add_node(row->managers, state_node_name(s, app->ctimanagers[i]).text);
	if (program->state == SIM_READY)
		state_ask(s, state_program_at(s, program->node, program->app),
			  SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, ROLE_ANY, NULL, STATE_ANSWER_NS);
	STATE_EACH (p, s, NULL, ROLE_PROVIDER) {
		if (state_is_registered(p))
			add_node(row->providers, state_node_name(s, p->at).text);
		/* The harness does not know a remote application's login, so its first one is shown. */
		if (!app->remote || *row->user || !p->details->user)
			continue;
		snprintf(row->user, sizeof(row->user), "%.*s", (int)strcspn(p->details->user, "\t"),
			 p->details->user);
		for (unsigned i = 0; i < p->group_n; i++)
			add_node(row->managers, state_node_name(s, p->group[i]).text);
	}
	state_destroy(&s);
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

		if (!app || (p->removed && p->node >= SIM_NODE_APP_FIRST))
			continue;
		describe(host, p, &row);
		sim_table_row(t, "%s\t%s\t%s\t%s\t%s%s%s", app->name, row.user, row.managers,
			      sim_state_name(p->state), *row.providers ? row.providers : "-",
			      relay ? "\t" : "", sim_host_remote_address(host, p));
	}
	sim_table_show(&t, !call->args[0] ? NULL : relay ? "ttltlt" : "ttltl", call->out);
	return 0;
}
