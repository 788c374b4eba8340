/* probe_limits.h - the limits of probe() that `rehome drill` also checks. */
#ifndef SIM_SCRIPT_PROBE_PROBE_LIMITS_H
#define SIM_SCRIPT_PROBE_PROBE_LIMITS_H

#define PROBE_NUMBERS_MAX 33

#endif
