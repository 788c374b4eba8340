/*
 * launches.h - how long restarted services took to launch on real processes, so that a simulation can
 * take as long. Otherwise a poll that just misses a real service would find the simulated one.
 */
#ifndef SIM_HOST_LAUNCHES_H
#define SIM_HOST_LAUNCHES_H

#include "sim/host/host.h"

/* It begins zeroed, and its owner frees the list. */
struct sim_launches {
	struct sim_launch {
		uint8_t node;
		uint16_t app;
		uint64_t incarnation;
		int64_t took_ns; /* from the end of the service's start time until it was ready */
	} * list;
	size_t n;
};

/* From now on, the host adds each launch to the list. Borrowed while the host lives. */
void sim_launches_record(struct sim_host *host, struct sim_launches *launches);
/* From now on, the host postpones each restart of a service by the time that it took. Borrowed too. */
void sim_launches_follow(struct sim_host *host, const struct sim_launches *launches);

/* For the host: the time by which to postpone that program's launch, and the end of a launch. */
int64_t sim_launches_delay_ns(const struct sim_host *host, const struct sim_program *program);
void sim_launches_ready(struct sim_host *host, const struct sim_program *program);

#endif
