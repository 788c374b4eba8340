/* When a cluster is up: not only does every program say so, but all that belong together have met.
 * A device opened before would land on whichever CallManager its CTIManager happened to know first.
 */
#include "sim/state/mesh.h"

#include <stdlib.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "common/base/checked.h"
#include "sdl/prepared.h"
#include "sim/host/host_private.h"
#include "sim/state/collector_private.h"
#include "sim/topology/topology_bulk.h"

#define POLL_NS 100000000LL

struct mesh {
	struct sim_host *host;
	struct sim_reader *reader;
	/* met[a][b]: a has its link to b in service, and heard CcmInService over it where that is
	 * said. */
	bool (*met)[SIM_PROGRAMS_MAX];
};

static size_t index_at(const struct mesh *m, uint8_t node, uint16_t app)
{
	struct sim_program *p = sim_host_program_at(m->host, node, app);

	return p ? (size_t)(p - m->host->programs) : SIM_PROGRAMS_MAX;
}

/* A CallManager says CcmInService to CTIManagers and phones; among themselves the link is all. */
static void visit(void *arg, const struct sdl_record_entry *e)
{
	struct mesh *m = arg;
	size_t a = index_at(m, e->node, e->app);
	size_t b = SIM_PROGRAMS_MAX;

	if (e->kind == SDL_REC_LINK && e->state == 1 && e->app == SDL_APP_CALLMANAGER)
		b = index_at(m, e->to.node, e->to.app);
	else if (e->kind == SDL_REC_IN && e->number == SIG_CcmInService)
		b = index_at(m, e->from.node, e->from.app);
	if (a < SIM_PROGRAMS_MAX && b < SIM_PROGRAMS_MAX)
		m->met[a][b] = true;
}

static bool all_met(void *arg)
{
	struct mesh *m = arg;
	struct sim_host *host = m->host;

	sim_reader_read(m->reader, visit, m);
	for (size_t i = 0; i < host->programs_n; i++) {
		struct sdl_pid peers[SIM_PROGRAMS_MAX];
		unsigned n = sim_host_links(host, &host->programs[i], peers, SIM_PROGRAMS_MAX);

		for (unsigned k = 0; k < n; k++)
			if (!m->met[i][index_at(m, peers[k].node, peers[k].app)])
				return false;
	}
	return true;
}

static bool all_met_or_lost(void *arg)
{
	return all_met(arg) || sim_reader_lost(((struct mesh *)arg)->reader);
}

/* The start of a large cluster overwrites its event logs, so the programs must be asked. */
static void ask_links(struct mesh *m, int64_t deadline_ns)
{
	for (size_t a = 0; a < m->host->programs_n; a++) {
		struct sim_door door;
		struct sim_error err;

		sim_door_ask(m->host, &m->host->programs[a], SIM_DOOR_LINKS, 0, NULL, deadline_ns,
			     &door, &err);
		for (size_t i = 0; i < door.links_n; i++) {
			size_t b = index_at(m, door.links[i].node, door.links[i].app);

			if (b < SIM_PROGRAMS_MAX && door.links[i].in_service)
				m->met[a][b] = true;
		}
		sim_door_free(&door);
	}
}

static enum sim_until meet(struct sim_host *host, int64_t deadline_ns)
{
	struct mesh m = { .host = host, .reader = sim_reader_new(host) };
	enum sim_until until;

	m.met = checked_calloc(SIM_PROGRAMS_MAX, sizeof(*m.met));
	until = sim_host_until(host, all_met_or_lost, &m, deadline_ns);
	while (until == SIM_DONE && !all_met(&m)) {
		ask_links(&m, deadline_ns);
		until = sim_host_until(host, all_met, &m, sim_host_now(host) + POLL_NS);
		if (until == SIM_DEADLINE && sim_host_now(host) < deadline_ns &&
		    !sim_host_interrupted(host))
			until = SIM_DONE;
	}
	free(m.met);
	sim_reader_destroy(&m.reader);
	return until;
}

static bool all_ready(void *arg)
{
	struct sim_host *host = arg;

	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].state == SIM_STARTING)
			return false;
	return true;
}

/* late: a program that is not ready, or NULL. */
static int not_met(struct sim_host *host, const struct sim_program *late, struct sim_error *err)
{
	char names[200];

	if (!sim_host_interrupted(host) && host->ops->differ &&
	    host->ops->differ(host, names, sizeof(names)))
		return sim_fail(err, SIM_USAGE,
				"%s: not from the same build as rehome; rebuild or reinstall all "
				"programs (make)",
				names);
	if (late)
		return sim_fail(err, SIM_FAILED, "%s was not ready in time", late->name);
	return sim_fail(err, SIM_FAILED,
			"the programs are ready, but their links did not all come up in time");
}

int sim_host_up(struct sim_host *host, int64_t deadline_ns, struct sim_error *err)
{
	const bool large = !host->ops->is_virtual && sim_topology_is_large(host->options.topology);
	struct sdl_prepared numbers = { .run_dir = host->options.dir, .server = &cm_db };
	int64_t begun = sim_host_now(host);
	struct sim_program *p;
	enum sim_until until;

	collector_attach(host);
	if (large)
		sdl_prepared_begin(&numbers);
	for (size_t i = 0; i < host->programs_n; i++)
		if (sim_host_start(host, &host->programs[i], err) < 0) {
			sdl_prepared_end(&numbers);
			return -1;
		}
	/* Otherwise thousands of phones would register with their backups first, and then move. */
	host->plug_held = large;
	/* The CallManagers sleep while our thread prepares their numbers, which the clock cannot see. */
	host->clock_holds += large;
	until = sim_host_until(host, all_ready, host, deadline_ns);
	host->clock_holds -= large;
	if (until == SIM_DONE)
		until = host->broken ? SIM_BROKEN : meet(host, deadline_ns);
	host->plug_held = false;
	sdl_prepared_end(&numbers);
	if (large && until == SIM_DONE)
		sim_host_plug_phones(host);
	host->up_ns = sim_host_now(host);
	host->pace.ready_ns = host->up_ns - begun;
	if (until == SIM_DONE && sim_host_start_apps(host, deadline_ns, err) < 0)
		return -1;
	if (until == SIM_DONE)
		return host->ops->up ? host->ops->up(host, err) : 0;
	if (until == SIM_BROKEN) {
		p = sim_host_broken(host);
		/* A program that refuses to start has said why, and says so by status 2. */
		return sim_fail(err, sim_exited_with(p, SIM_USAGE) ? SIM_USAGE : SIM_FAILED,
				"%s did not start: %s", p->name, p->end);
	}
	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].state == SIM_STARTING)
			return not_met(host, &host->programs[i], err);
	return not_met(host, NULL, err);
}
