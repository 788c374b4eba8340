/*
 * activation.h - which programs run where: the services activated in the database (MGR-10).
 *
 * A node has the programs of both services installed; activation chooses which of them run. A change
 * takes effect at once: a program whose service is deactivated ends in order and is not started again,
 * one whose service is activated starts. A node that is new has
 * its programs, those of one that was removed end. What was killed by a fault stays down.
 */
#ifndef SIM_HARNESS_ACTIVATION_H
#define SIM_HARNESS_ACTIVATION_H

#include "sim/host/host.h"

/* Follows the database in all that is outside of the programs: nodes, services, sites, phones and
 * applications (follow.c).
 * Waits until what was started is ready and what was ended has ended. */
int sim_host_follow(struct sim_host *host, struct sim_error *err);
/* Forgets the topology's passwords that the database no longer has, and restarts the applications that
 * use one. Without this, an application keeps its password, as a real one would. */
int sim_host_follow_passwords(struct sim_host *host, struct sim_error *err);
/* Follows a change to the pool of that device or, for NULL, to groups and the groups of pools. It does
 * not wait, so it can be called at a breakpoint. */
void sim_host_follow_pools(struct sim_host *host, const char *device);
/* The services alone. */
int sim_host_follow_services(struct sim_host *host, struct sim_error *err);

/* Activates or deactivates a service: "callmanager", "ctimanager", "webdialer" or "management". */
int sim_host_activate(struct sim_host *host, const char *node, const char *service, bool active,
		      struct sim_error *err);

#endif
