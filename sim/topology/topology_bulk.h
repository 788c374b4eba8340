/* topology_bulk.h - a faster way to store a large topology. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_BULK_H
#define SIM_TOPOLOGY_TOPOLOGY_BULK_H

#include "sim/base/progress.h"
#include "sim/topology/topology.h"

#define SIM_TOPOLOGY_LARGE 1000 /* devices and users; below this, a bulk load saves nothing */

bool sim_topology_is_large(const struct sim_topology *topology);
/* Creates the database file with db_load_begin(), and does not flush it to disk. On failure it leaves
 * no file. Use sim_topology_fill() then, which reports the error, and also accepts device names that
 * differ only in case. */
bool sim_topology_bulk_load(const struct sim_topology *topology, const char *path,
			    struct sim_progress *progress);

#endif
