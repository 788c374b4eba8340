/*
 * power.h - loss of power, and the time that nodes and services take to start.
 *
 * sim_host_start() for any program of a node without power boots the node, which starts all its
 * activated services. The node is silent for the Node Boot Time.
 *
 * A service that has run before is SIM_STARTING for its start time (CallManager Start Time and the
 * like). It has no process yet, so it refuses connections and takes no signals. It can be killed,
 * shut down and frozen; the start time does not advance while it is frozen.
 */
#ifndef SIM_HOST_POWER_H
#define SIM_HOST_POWER_H

#include "sim/host/host.h"

enum sim_power { SIM_POWER_ON, SIM_POWER_OFF, SIM_POWER_BOOTING };

/* Kills the node's programs without closing their connections. */
int sim_host_power_off(struct sim_host *host, uint8_t node, struct sim_error *err);
/* Boots a node that is powered off. Does not wait. */
int sim_host_boot(struct sim_host *host, uint8_t node, struct sim_error *err);
/* Nodes that are not servers are always on. */
enum sim_power sim_host_power(const struct sim_host *host, uint8_t node);

/* A node's server is up from when one of its programs becomes ready until a fault is aimed at the whole
 * node. Faults of single services leave it up. Numbers that are not those of servers are ignored. */
void sim_host_set_server(struct sim_host *host, unsigned node, bool up);
bool sim_host_server_up(const struct sim_host *host, uint8_t node);

/* Whether any service is activated on the node. */
bool sim_host_has_services(const struct sim_host *host, uint8_t node);

/* Ends all boot and start times now. */
void sim_power_hurry(struct sim_host *host);
/* Whether the program is waiting for its node to boot or for its start time to pass. */
bool sim_host_start_pending(const struct sim_host *host, const struct sim_program *program);

#define SIM_PHASE_SIZE 64
/* "powered off", "booting, ready in 354 s" or "starting, ready in 54 s"; otherwise NULL. */
const char *sim_host_phase(const struct sim_host *host, const struct sim_program *program,
			   char text[SIM_PHASE_SIZE]);

#endif
