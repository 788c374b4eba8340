/* copy.h - asks a question in a copy of the cluster's process, so that only the answer lasts. */
#ifndef SIM_HOST_COPY_H
#define SIM_HOST_COPY_H

#include <jansson.h>

#include "sim/host/host.h"

/* In a copy of a simulation, the job may do anything with the host: nobody watches it, and it writes
 * no files. The programs of a real host are not copied, so the job may only read its memory. */
typedef json_t *sim_copy_job(struct sim_host *copy, void *arg);

/* Returns the job's result, whose text may have up to `size` bytes, or NULL with *err. In a
 * simulation, no time passes. */
json_t *sim_host_in_copy(struct sim_host *host, sim_copy_job *job, void *arg, size_t size,
			 struct sim_error *err);

/* The same in steps, so that the cluster can go on meanwhile. sim_copy_end() frees the copy, and
 * returns its result; NULL if it has failed, or if it has not ended and `waits` is false. */
struct sim_copy;
struct sim_copy *sim_copy_begin(struct sim_host *host, sim_copy_job *job, void *arg, size_t size);
bool sim_copy_has_ended(const struct sim_copy *copy);
json_t *sim_copy_end(struct sim_copy *copy, bool waits);

#endif
