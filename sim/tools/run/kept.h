/* kept.h - the cluster of a run that failed, for whoever wants to look into it (run --keep). */
#ifndef SIM_RUN_KEPT_H
#define SIM_RUN_KEPT_H

#include "sim/host/host.h"

/* Real host: this process outlives the one that started it, and serves the cluster in that run
 * directory as the supervisor of `rehome up` does, until `rehome down`. */
void kept_detach(void);
void kept_serve(struct sim_host *host, const char *dir);

/* Virtual host: verbs from standard input, a line each, and `advance TIME`, until `quit` or its
 * end. */
void kept_prompt(struct sim_host *host);

#endif
