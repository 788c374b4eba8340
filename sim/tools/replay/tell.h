/* tell.h - what there is to say of a real run that was repeated: each program, and the first difference
 * with what was around it. */
#ifndef SIM_REPLAY_TELL_H
#define SIM_REPLAY_TELL_H

#include <stdio.h>

#include "sim/tools/replay/recorded.h"

/* day_ns: the time of day at the records' time 0. SIM_PASSED: all the same; SIM_FAILED: something
 * differs; SIM_UNKNOWN: nothing does, but not all could be repeated. */
enum sim_exit tell_recorded(const struct recorded *r, int64_t day_ns, FILE *out);

#endif
