/* copy.h - asks a question in a copy of the cluster's process, so that only the answer lasts. */
#ifndef SIM_HOST_COPY_H
#define SIM_HOST_COPY_H

#include <jansson.h>

#include "sim/base/fork.h"
#include "sim/host/host.h"

/* In a copy of a simulation, the job may do anything with the host: nobody watches it, and it writes
 * no files. The programs of a real host are not copied, so the job may only read its memory. */
typedef json_t *sim_copy_job(struct sim_host *copy, void *arg);

/* Returns the job's result, whose text may have up to `size` bytes, or NULL with *err. In a
 * simulation, no time passes. */
json_t *sim_host_in_copy(struct sim_host *host, sim_copy_job *job, void *arg, size_t size,
			 struct sim_error *err);
/* The same without waiting. sim_fork_collect() returns the text of the result. */
void sim_host_aside(struct sim_host *host, struct sim_fork *copy, sim_copy_job *job, void *arg);

#endif
