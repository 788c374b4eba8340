/* busy.h - a machine with more to do than it can, played on the virtual host: whoever wants to work
 * waits for a processor now and then, the harness too. What a scenario takes for granted of a fast
 * machine comes to light there, from a seed. Private to the virtual host. */
#ifndef SIM_HARNESS_BUSY_H
#define SIM_HARNESS_BUSY_H

#include "common/base/prng.h"
#include "sim/host/host.h"

#define BUSY_ALL    (SIM_PROGRAMS_MAX + 1)
#define BUSY_ITSELF SIM_PROGRAMS_MAX /* the harness */

struct busy {
	int64_t most_ns; /* that it waits at once, and that it works between; 0 = never */
	struct prng prng;
	struct turn {
		int64_t works_until;
		int64_t waits_until; /* 0 = it does not wait */
	} turns[BUSY_ALL];
};

void busy_begin(struct busy *b, uint64_t seed, int64_t most_ns);
/* Something happens now. True: `who` loses its processor. */
bool busy_lose(struct busy *b, size_t who, int64_t now_ns);
/* Who gets one back first, and when; INT64_MAX: nobody waits. */
int64_t busy_first(const struct busy *b, size_t *who);
/* It has one, or the harness has stopped it: it does not wait any more. */
void busy_end(struct busy *b, size_t who, int64_t now_ns);

#endif
