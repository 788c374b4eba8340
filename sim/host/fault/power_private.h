/* power_private.h - the state and hooks of power.c. Private to sim/host. */
#ifndef SIM_HOST_POWER_PRIVATE_H
#define SIM_HOST_POWER_PRIVATE_H

#include "sim/host/fault/power.h"

struct sim_power_state {
	struct sim_node_power {
		enum sim_power state;
		bool holds_closes; /* its CallManager was killed while cut off from all outside peers */
		int64_t booted_ns; /* when the last boot ends or has ended */
	} nodes[SDL_NODES_MAX + 1];
	struct sim_server {
		bool up; /* see sim_host_server_up() */
		int64_t since_ns;
	} servers[SDL_NODES_MAX + 1];
	int64_t launch_ns[SIM_PROGRAMS_MAX]; /* of a pending start; 0 = none */
	int64_t due_ns[SIM_PROGRAMS_MAX];    /* launch_ns of the last launch */
	struct sim_launches *recorded;	     /* see launches.h; these two may be null */
	const struct sim_launches *followed;
	bool used; /* a start has been delayed; otherwise there is no deadline to look for */
};

/* The node has been removed. A new node with its number has power. */
void sim_power_forget(struct sim_host *host, uint8_t node);
/* Call before a program is killed. If a cut blocks what it sends to all outside peers, they get no
 * close until sim_power_release_closes(). */
void sim_power_hold_closes(struct sim_host *host, const struct sim_program *program);
void sim_power_release_closes(struct sim_host *host, const struct sim_program *program);
/* Whether the sockets of the program must outlive it. */
bool sim_power_keeps_sockets(const struct sim_host *host, const struct sim_program *program);

/* Creates the process of a starting program, now or after its start time. */
int sim_power_schedule(struct sim_host *host, struct sim_program *program, struct sim_error *err);
/* These two are for a program whose start is pending. Call the second before its state changes. */
void sim_power_cancel(struct sim_host *host, struct sim_program *program, struct sim_fate fate);
void sim_power_resume(struct sim_host *host, const struct sim_program *program);

/* When the next boot, start time or catch-up of a node ends; INT64_MAX = never. */
int64_t sim_power_deadline(const struct sim_host *host);
/* Completes the boots and starts that are due. */
void sim_power_advance(struct sim_host *host);

#endif
