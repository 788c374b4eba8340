/* data_size.h - the limits on the table that a data file returns (docs/reference/topologies.md). */
#ifndef SIM_BASE_DATA_SIZE_H
#define SIM_BASE_DATA_SIZE_H

#include "sim/base/data.h"

/* Calls data_stop() if the table on top of the stack is too large. Its own time is bounded. */
void data_check_size(struct sim_data *d);

#endif
