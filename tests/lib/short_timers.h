/*
 * short_timers.h - parameter values for tests that are not about time.
 *
 * With them, services start and providers open at once, and a silent SDL link fails within 3 s.
 * CUCM's rules still apply, and phones still detect a failure by their own keepalives.
 */
#ifndef TESTS_LIB_SHORT_TIMERS_H
#define TESTS_LIB_SHORT_TIMERS_H

#include "common/base/param.h"
#include "sim/topology/topology.h"

void short_timers_set(struct param_set *params);
/* Adds the values that the topology does not set itself. Call it before sim_topology_fill. */
void short_timers_add(struct sim_topology *topology);
/* The same values as fields of a Lua table, for `parameters = { ... }`. Each ends with a comma. */
extern const char short_timers_lua[];

#endif
