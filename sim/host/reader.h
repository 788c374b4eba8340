/* reader.h - reading only the new entries of the event logs. host.h describes readers. */
#ifndef SIM_HOST_READER_H
#define SIM_HOST_READER_H

#include "sim/host/host.h"

/* Like sim_reader_new(), but skips all that has been logged so far. */
struct sim_reader *sim_reader_from_now(struct sim_host *host);

#endif
