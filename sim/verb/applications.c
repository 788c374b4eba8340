/* rehome applications: who runs, as which user, with which CTIManagers, and where its provider is. */
#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "sim/host/door.h"
#include "sim/host/host_private.h"
#include "sim/base/table.h"
#include "sim/topology/topology.h"
#include "sim/verb/verb.h"

#define ANSWER_NS 2000000000LL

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

/* "ccm1", as the application says; "ccm1,ccm2" if it has two. */
static void providers_of(struct sim_host *host, struct sim_program *program, char *buf, size_t size)
{
	struct sim_door door = { 0 };
	struct sim_error unread;
	size_t n = 0;

	if (program->state == SIM_READY)
		sim_door_ask(host, program, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, 0, NULL,
			     sim_host_now(host) + ANSWER_NS, &door, &unread);
	for (size_t i = 0; i < door.processes_n && n < size; i++) {
		const char *node = open_at(host->options.topology, &door.processes[i]);

		if (node)
			n += (size_t)snprintf(buf + n, size - n, "%s%s", n ? "," : "", node);
	}
	if (!n)
		snprintf(buf, size, "-");
	sim_door_free(&door);
}

static void managers_of(struct sim_host *host, const struct sim_app *app, char *buf, size_t size)
{
	size_t n = 0;

	snprintf(buf, size, "%s", app->remote ? "(remote)" : "");
	for (size_t i = 0; i < app->ctimanagers_n && n < size; i++)
		n += (size_t)snprintf(buf + n, size - n, "%s%s", i ? "," : "",
				      host->options.topology->nodes[app->ctimanagers[i] - 1].name);
}

int sim_do_applications(struct sim_call *call)
{
	struct sim_host *host = call->host;
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "APPLICATION\tUSER\tCTIMANAGERS\tSTATE\tPROVIDER");
	for (size_t i = 0; i < host->programs_n; i++) {
		const struct sim_app *app = sim_host_app_of(host, &host->programs[i]);
		char managers[400], providers[400];

		if (!app)
			continue;
		managers_of(host, app, managers, sizeof(managers));
		providers_of(host, &host->programs[i], providers, sizeof(providers));
		sim_table_row(t, "%s\t%s\t%s\t%s\t%s", app->name, app->user, managers,
			      sim_state_name(host->programs[i].state), providers);
	}
	sim_table_show(&t, call->args[0] ? "ttltl" : NULL, call->out);
	return 0;
}
