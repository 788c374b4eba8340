/* pool_state.h - devices counted by pool, and the active faults, in `rehome status`. */
#ifndef SIM_VERB_POOL_STATE_H
#define SIM_VERB_POOL_STATE_H

#include <stdio.h>

#include "sim/state/state.h"

struct pool_state;

/* Counts the devices of a state whose programs have been asked. The result is valid until time
 * passes, and the caller frees it. */
struct pool_state *sim_pool_state(const struct cluster_state *s);

/* Prints a table with one row for each pool that has devices. */
void sim_pools_print(const struct cluster_state *s, FILE *out);
/* Continues the summary line, as in "; 1 WAN link down; 60 phones in SRST". It may print nothing. */
void sim_wan_summarize(const struct cluster_state *s, const struct pool_state *pools, FILE *out);
/* Prints a line for each WAN link that is down or flapping, with the phones that it affects. */
void sim_wan_faults_print(const struct cluster_state *s, const struct pool_state *pools, FILE *out);
/* Prints a line for each other active fault, with its effect. Time may pass. */
void sim_other_faults_print(struct sim_host *host, FILE *out);

#endif
