/* mesh.h - starts a cluster and waits until its programs are linked. */
#ifndef SIM_STATE_MESH_H
#define SIM_STATE_MESH_H

#include "sim/host/host.h"

/* Starts all programs of the topology, plugs the phones in, and waits until all are ready. */
int sim_host_up(struct sim_host *host, int64_t deadline_ns, struct sim_error *err);

#endif
