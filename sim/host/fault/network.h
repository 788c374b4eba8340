/* network.h - the faults in force between the programs of a host. Private to sim/host. */
#ifndef SIM_HOST_NETWORK_H
#define SIM_HOST_NETWORK_H

#include "sim/host/barrier.h"

struct sim_network {
	struct sim_path { /* [sender][receiver]; the user's cut is sim_program.cut */
		int64_t delay_ns;
		int64_t changed_ns; /* when it was last blocked or opened */
		bool barred;
		bool lingers; /* the sender restarted in a two-way cut, which the receiver keeps */
	} paths[SIM_PROGRAMS_MAX][SIM_PROGRAMS_MAX];
	struct sim_barrier_entry {
		sim_barrier *blocks;
		const void *arg;
	} * barriers;
	size_t barriers_n;
};

/* The program is about to start: its own cuts and delays end, and barriers apply to it. */
void sim_network_reset(struct sim_host *host, struct sim_program *program);
/* Sends the faults of its paths to a new process or CTI library. Does not wait. */
void sim_network_announce(struct sim_host *host, struct sim_program *program);

#endif
