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

/* The highest node number of a CallManager or router. */
#define SIM_NETWORK_MAX 63
/* The number of sites, including site 0. */
#define SIM_NETWORK_SITES 16384

struct sim_isolation {
	uint16_t site[UINT8_MAX + 1];		 /* by node */
	uint8_t isolated[SIM_NETWORK_SITES / 8]; /* a bit per site */
	bool any_isolated;			 /* set by sim_isolation_read */
	uint64_t
		lost; /* a bit per node whose CallManager is cut off from all phones, or has no power */
};

static inline bool sim_isolation_has(const struct sim_isolation *network, unsigned site)
{
	return site < SIM_NETWORK_SITES && (network->isolated[site / 8] >> site % 8 & 1);
}

static inline bool sim_isolation_separates(const struct sim_isolation *network, unsigned a,
					   unsigned b)
{
	return a != b && (sim_isolation_has(network, a) || sim_isolation_has(network, b));
}

static inline void sim_isolation_read(struct sim_isolation *network, const SimNetwork *m)
{
	*network = (struct sim_isolation){ .lost = m->lost,
					   .any_isolated = m->isolated || m->isolated_sites.len };
	for (size_t i = 0; i <= UINT8_MAX; i++)
		network->site[i] = i < m->n_node_site ? (uint16_t)m->node_site[i]
				   : i < m->site.len  ? m->site.data[i]
						      : 0;
	for (size_t i = 0; i < sizeof(m->isolated); i++)
		network->isolated[i] = (uint8_t)(m->isolated >> 8 * i);
	if (m->isolated_sites.len > 0 && m->isolated_sites.len <= sizeof(network->isolated))
		memcpy(network->isolated, m->isolated_sites.data, m->isolated_sites.len);
}

#endif
