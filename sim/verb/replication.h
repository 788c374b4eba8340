/* replication.h - the commands that break replication, and what shows its state. */
#ifndef SIM_VERB_REPLICATION_H
#define SIM_VERB_REPLICATION_H

#include <jansson.h>

#include "sim/verb/show/platform.h"

int sim_do_replication(struct sim_call *call);
/* utils dbreplication runtimestate */
int platform_replication_state(struct platform *p);

/* The counters have the same value on all nodes, and need no running service. */
#define SIM_REPLICATION_CLASS	 "Number of Replicates Created and State of Replication"
#define SIM_REPLICATION_INSTANCE "ReplicateCount"
#define SIM_REPLICATES_NAME	 "Number of Replicates Created"
#define SIM_REPLICATES_HELP	 "Tables that are replicated"
#define SIM_REPLICATE_STATE_NAME "Replicate_State"
#define SIM_REPLICATE_STATE_HELP "0 without subscribers, 2 if replication is good, 3 if it is bad"

struct sim_replication_counter {
	const char *name, *help, *metric;
	long long (*value)(struct sim_host *host);
};
/* Ends with a NULL name. */
extern const struct sim_replication_counter sim_replication_counters[];

#define SIM_STALE_TEXT_SIZE (2 * SIM_NAME_SIZE + 300)
/* Why a node has an old configuration, as a sentence. False if it has the current one. */
bool sim_stale_text(struct sim_host *host, uint8_t node, char text[SIM_STALE_TEXT_SIZE]);
/* An array with an object for each stale node. */
json_t *sim_stale_json(struct sim_host *host);

#endif
