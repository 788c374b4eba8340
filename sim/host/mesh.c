/* When a cluster is up: not only does every program say so, but all that belong together have met.
 * A device opened before would land on whichever CallManager its CTIManager happened to know first.
 */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/host/door.h"
#include "sim/host/host_private.h"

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

enum sim_until sim_host_meet(struct sim_host *host, int64_t deadline_ns)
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
