/* probe_limits.h - the limits of probe() that `rehome drill` also checks. */
#ifndef SIM_SCRIPT_PROBE_PROBE_LIMITS_H
#define SIM_SCRIPT_PROBE_PROBE_LIMITS_H

#define PROBE_NUMBERS_MAX 33
#define PROBE_KEYS_MAX	  40
#define PROBE_KEYS	  "0123456789*#," /* a comma is a pause */

#endif
