/* What the simulated phones hold at rest, compared with their stations and the configuration. */
#include "sim/verify/invariants/census.h"

#include <string.h>

#include "callmanager/station/station.h"
#include "sim/host/fault/wan.h"
#include "sim/phone/registration.h"
#include "sim/phone/turns.h"

static void check_phone(struct census *c, const struct sim_phone *p)
{
	const struct sim_device *d = sim_topology_device(c->watch->topology, p->name);
	struct sdl_process *station = census_find(c, p->place.station);
	const struct cm_station *s = station ? sdl_data(station) : NULL;
	const struct sim_site_pool *pool;

	census_expect(c, WATCH_REST_PHONES, !p->place.turn && !p->connection.held && !p->unplug_due,
		      "%s still has a turn or unsent signals, or was removed", p->name);
	if (d)
		census_expect(c, WATCH_REST_PHONES,
			      p->voice.site == sim_wan_site_of_device(c->watch->host, d, &pool) &&
				      !p->srst.node == !(pool && pool->srst),
			      "%s has the wrong site or SRST router", p->name);
	if (s && s->lines_n)
		census_expect(c, WATCH_REST_PHONES,
			      p->srst.numbers && !strcmp(p->srst.numbers, s->lines[0].dn),
			      "%s would not register %s with a router", p->name, s->lines[0].dn);
}

void census_phones(void *census, struct sdl_process *process)
{
	const uint8_t type = sdl_self(process).type;

	if (type == PHONES_SCCP_PHONE || type == PHONES_SIP_PHONE)
		check_phone(census, sdl_data(process));
	for (uint8_t node = 1; type == PHONES_PHONE_INIT && node <= PHONE_NODES_MAX; node++)
		census_expect(census, WATCH_REST_PHONES, !sim_phone_init_busy(process, node),
			      "phones still register at node %u, or wait to", node);
}
