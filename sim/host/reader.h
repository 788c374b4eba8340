/* reader.h - reading only the new entries of the event logs. host.h describes readers. */
#ifndef SIM_HOST_READER_H
#define SIM_HOST_READER_H

#include "sim/host/host.h"

/* Like sim_reader_new(), but skips all that has been logged so far. */
struct sim_reader *sim_reader_from_now(struct sim_host *host);

/* Makes the reader see every entry: while time passes, the host calls `read` before a ring overwrites
 * what the reader has not read. `read` must not let time pass. */
void sim_reader_keep_up(struct sim_reader *reader, void (*read)(void *arg), void *arg);
/* The host's part of that, between two turns. */
void sim_readers_keep_up(struct sim_host *host);

/* With the option whole_log, the ring grows up to this size before it wraps. */
#define SIM_WHOLE_LOG_MAX ((size_t)1 << 30)

#endif
