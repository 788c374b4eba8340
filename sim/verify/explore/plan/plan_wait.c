/* Waits between steps: after a start, in seeds with default timers, where detection and restarts take
 * minutes, and the quiet periods in which deadlines expire. */
#include "sim/verify/explore/plan/plan_private.h"

#include <string.h>

#define SECOND_NS INT64_C(1000000000)
#define LAUNCH_NS INT64_C(3000000) /* until a program without a start time runs */

void plan_spread(struct plan *p)
{
	/* Enough for a link to time out, a phone to fail over, and a node to boot. */
	static const unsigned longest_s[] = { 40, 40, 130, 130, 500 };
	struct prng dice;

	prng_key(&dice, p->seed, "explore", "long waits");
	/* Otherwise the first requests would find no provider. */
	if (p->steps_n)
		p->steps[0].after_ns += 2 * SECOND_NS / p->speed;
	for (size_t i = 1; i < p->steps_n; i++) {
		bool after_fault = p->steps[i - 1].verb->where & SIM_FAULT;
		unsigned ms;

		if (!plan_chance(&dice, after_fault ? 35 : 2))
			continue;
		ms = 1000 * longest_s[plan_roll(&dice, sizeof(longest_s) / sizeof(longest_s[0]))];
		p->steps[i].after_ns += plan_roll(&dice, ms) * (SECOND_NS / 1000) / p->speed;
	}
}

int64_t plan_quiet_ns(const struct plan *p)
{
	return (p->default_timers ? 32 : 5) * SECOND_NS + 12 * SECOND_NS / p->speed;
}

void plan_time_starts(struct plan *p)
{
	for (size_t i = 0; i < p->steps_n; i++) {
		struct plan_step *step = &p->steps[i];
		char *no_wait;

		if (!sim_verb_awaits_ready(step->verb))
			continue;
		no_wait = step->args[sim_verb_option(step->verb, "no-wait", strlen("no-wait"))];
		if (*no_wait)
			continue;
		snprintf(no_wait, PLAN_ARG_SIZE, "true");
		*(i + 1 < p->steps_n ? &step[1].after_ns : &p->rest_ns) += LAUNCH_NS;
	}
}

void plan_leave_quiet(struct plan *p)
{
	/* An application's heartbeats, its round of CTIManagers, or a phone's keepalives and polls. */
	const int64_t long_ns = 200 * SECOND_NS / p->speed;
	bool faulted = false;
	struct prng dice;

	prng_key(&dice, p->seed, "explore", "quiet periods");
	for (size_t i = 0; i <= p->steps_n; i++) {
		const bool last = i == p->steps_n;
		int64_t *wait_ns = last ? &p->rest_ns : &p->steps[i].after_ns;

		/* Shorter waits belong to races. */
		if (faulted && (last || *wait_ns > SECOND_NS / 4) &&
		    plan_chance(&dice, last ? 40 : 8)) {
			*wait_ns += plan_quiet_ns(p) + (plan_chance(&dice, 15) ? long_ns : 0);
			faulted = false;
		}
		faulted |= !last && p->steps[i].verb->where & SIM_FAULT;
	}
}
