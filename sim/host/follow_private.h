/* follow_private.h - what the files that follow a cluster's database share; see follow.c. */
#ifndef SIM_HOST_FOLLOW_PRIVATE_H
#define SIM_HOST_FOLLOW_PRIVATE_H

#include <uthash.h>

#include "common/db/db.h"
#include "sim/host/host_private.h"
#include "sim/topology/topology_private.h"

/* An element of a set of names. */
struct name {
	char name[DB_NAME];
	UT_hash_handle hh;
};

static inline const struct sim_topology *topology_of(const struct sim_host *host)
{
	return host->options.topology;
}

/* Makes the host's topology one that can be changed. */
struct sim_reading follow_writing(struct sim_host *host, struct sim_error *err);

/* activation.c: tells the running programs to link to that one, or no longer. */
void follow_tell_peer(struct sim_host *host, const struct sim_program *peer, bool wanted);
/* Shuts a program down gracefully and waits for that. It is no longer part of the cluster. */
int follow_remove_program(struct sim_host *host, struct sim_program *p, struct sim_error *err);
/* Waits until the program is ready or has failed to start. */
int follow_await_start(struct sim_host *host, struct sim_program *p, struct sim_error *err);

/* Below, `before` is a shallow copy of the topology from before it was read again. */

/* follow_device.c: adds, changes or removes the devices with these names. */
int follow_devices(struct sim_host *host, const struct sim_topology *before,
		   const struct name *devices, struct sim_error *err);
/* Moves the device with that index in the topology to a pool. */
void follow_pool(struct sim_host *host, const struct sim_topology *before, size_t at,
		 const char *pool);
/* Plugs a phone in, or starts the phones program if there is none. */
int follow_plug(struct sim_host *host, const struct sim_device *d, struct sim_error *err);

/* follow_site.c: moves the nodes and applications, and starts and removes the SRST routers. */
int follow_sites(struct sim_host *host, const struct sim_topology *before, struct sim_error *err);
/* Tells a phone what has changed for it. It was in the pool `pool_before`. */
void follow_phone(struct sim_host *host, const struct sim_topology *before,
		  const struct sim_device *phone, const char *pool_before);
/* Whether the locations of devices may have moved a pool to another site since the last call. */
bool follow_pools_moved(struct sim_host *host);
/* Starts, restarts or removes the application of that name, whose row has changed. */
int follow_application(struct sim_host *host, const struct sim_topology *before, const char *name,
		       struct sim_error *err);

#endif
