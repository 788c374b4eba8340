/* wan.h - the WAN links of a running cluster's sites (sim/topology/site.h).
 *
 * Each site other than the main site has one link. While it is down, nothing passes between the site
 * and the rest of the cluster, and no connection is closed. The state does not depend on the programs,
 * so it outlasts their restarts, and it is independent of `cut` and `heal`. */
#ifndef SIM_HOST_WAN_H
#define SIM_HOST_WAN_H

#include "sdl/socket.h"
#include "sim/host/host.h"
#include "sim/topology/site.h"

struct sim_flap {
	int64_t down_ns, up_ns;
	uint64_t count; /* of outages; 0 = until the link is restored */
};

struct sim_wan_link {
	bool failed;
	int64_t since_ns;     /* of the last change; 0 = none */
	int64_t next_ns;      /* of the next change; 0 = it is not flapping */
	struct sim_flap flap; /* count includes the current outage */
};

/* Fails or restores the link, and ends flapping. It is an input error if nothing would change. */
int sim_wan_set(struct sim_host *host, unsigned site, bool failed, struct sim_error *err);
/* Fails the link now; the further changes happen as time passes. The link is up afterwards. */
int sim_wan_flap(struct sim_host *host, unsigned site, const struct sim_flap *flap,
		 struct sim_error *err);
void sim_wan_restore_all(struct sim_host *host);
/* Records where an outside phone or trunk is, so that link failures apply to its address. */
void sim_wan_add_peer(struct sim_host *host, struct sdl_address address, unsigned site);

const struct sim_wan_link *sim_wan_link(const struct sim_host *host, unsigned site);
/* The site of a node, router or application, by its node number. */
unsigned sim_wan_site_of(const struct sim_host *host, uint8_t node);
/* The same for a server or router, as seen from that site. The shared router is at every site. */
unsigned sim_wan_site_seen(const struct sim_host *host, uint8_t node, unsigned from);
/* The site of a device by its present pool; see sim_site_of_pool. */
unsigned sim_wan_site_of_device(const struct sim_host *host, const struct sim_device *device,
				const struct sim_site_pool **pool);
/* The site whose failed link lies between the two sites, or 0. */
unsigned sim_wan_between(const struct sim_host *host, unsigned a, unsigned b);
/* Never true of the phones program, in which each phone has its own site. */
bool sim_wan_separates(const struct sim_host *host, const struct sim_program *a,
		       const struct sim_program *b);
/* When a flapping link changes next; INT64_MAX = never. */
int64_t sim_wan_next(const struct sim_host *host);

/* ---- for sim/host ------------------------------------------------------------------------ */

struct sim_wan {
	struct sim_wan_link *links; /* by site */
	size_t links_n;
	uint16_t site_of[UINT8_MAX + 1]; /* by node number */
	int64_t next_ns;		 /* the earliest of the links; 0 = none */
	bool used; /* a link has failed; until then no program needs to know of sites */
	struct sim_wan_peer {
		struct sdl_address address;
		unsigned site;
	} * peers;
	size_t peers_n;
};

/* Places the nodes and routers, and declares the routers' programs. */
void sim_wan_init(struct sim_host *host);
/* Places a node or application that is new, before it starts. */
void sim_wan_place(struct sim_host *host, uint8_t node, unsigned site);
void sim_wan_free(struct sim_host *host);
/* The sites have been read again. Restores the links of those that are gone. */
void sim_wan_follow_sites(struct sim_host *host, const struct sim_topology *before);
/* Tells a program that has just been launched what the WAN separates it from. */
void sim_wan_announce(struct sim_host *host, struct sim_program *program);
/* Makes the changes of flapping links that are due. */
void sim_wan_advance(struct sim_host *host);

#endif
