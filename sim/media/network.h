/*
 * network.h - which simulated endpoints and nodes can reach each other.
 *
 * Every node number (servers, routers, applications) and every phone belongs to a site; site 0 is the
 * default. Nothing passes between two different sites if either is isolated. The harness owns this
 * state (sim/host/fault/wiring.h) and sends all of it in one SimNetwork signal: to PhoneInit for the
 * phones, their streams and the conference bridges, and to an application's Media process for its
 * streams. SDL links and CTI connections are not affected, nor is RTP.
 */
#ifndef SIM_MEDIA_NETWORK_H
#define SIM_MEDIA_NETWORK_H

#include <stdbool.h>
#include <string.h>

#include "common/msg/messages.h"

/* The highest site number, and the highest node number of a CallManager or router. */
#define SIM_NETWORK_MAX 63

struct sim_isolation {
	uint8_t site[UINT8_MAX + 1]; /* by node */
	uint64_t isolated;	     /* a bit per site */
	uint64_t
		lost; /* a bit per node whose CallManager is cut off from all phones, or has no power */
};

static inline bool sim_isolation_separates(const struct sim_isolation *network, uint8_t a,
					   uint8_t b)
{
	return a != b && ((network->isolated >> (a & SIM_NETWORK_MAX) & 1) ||
			  (network->isolated >> (b & SIM_NETWORK_MAX) & 1));
}

static inline void sim_isolation_read(struct sim_isolation *network, const SimNetwork *m)
{
	*network = (struct sim_isolation){ .isolated = m->isolated, .lost = m->lost };
	if (m->site.len > 0 && m->site.len <= sizeof(network->site))
		memcpy(network->site, m->site.data, m->site.len);
}

#endif
