/* topology_unused.h - settings that are accepted, but have no effect. Shared with `rehome admin`. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_UNUSED_H
#define SIM_TOPOLOGY_TOPOLOGY_UNUSED_H

#include "common/base/param.h"

struct sim_topology;

#define SIM_PARK_RANGE_RULE "a park number can have only keys and up to five X"

bool sim_park_range_is_usable(const char *pattern);
/* Whether nothing reads the parameter, and the value (or NULL) is not its default. */
bool sim_parameter_is_ignored(enum param_id id, const char *value);
/* Prints warnings on standard error, unless it has just done so for the same topology. */
void sim_topology_warn_unused(const struct sim_topology *t);

/* Removes the retired parameters from a topology that has just been read. */
void sim_topology_drop_retired(struct sim_topology *t);
/* Warns that a file sets a retired switch to false. Returns false if it has done so before. */
bool sim_warn_retired(const char *file, const char *name);
/* The same for a topology, if it has such a setting. sim_topology_warn_unused includes this. */
void sim_topology_warn_retired(const struct sim_topology *t);

#endif
