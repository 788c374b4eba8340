/* Variations of a plan that has taken a rare transition; see "Steering" in docs/internals/explore.md. */
#include "sim/verify/explore/plan/plan_private.h"

#include <string.h>

#define NEAR 4 /* steps before the rare transition that may be changed */

/* From 10 microseconds to 1.3 seconds, evenly over the orders of magnitude. */
static int64_t any_wait(struct prng *dice)
{
	int64_t us = (int64_t)10 << plan_roll(dice, 17);

	return (us + (int64_t)prng_below(dice, (uint64_t)us)) * 1000;
}

static void insert(struct plan *p, size_t at, struct plan_step step)
{
	if (p->steps_n == PLAN_STEPS_MAX)
		p->steps_n--;
	if (at > p->steps_n)
		at = p->steps_n;
	memmove(&p->steps[at + 1], &p->steps[at], (p->steps_n++ - at) * sizeof(step));
	p->steps[at] = step;
}

/* The inserted step takes part of the wait, so that the next one keeps its time. */
static void insert_copy(struct plan *p, size_t at, struct prng *dice)
{
	struct plan_step step = p->steps[plan_roll(dice, (unsigned)p->steps_n)];
	int64_t wait_ns = p->steps[at].after_ns, early_ns = any_wait(dice);

	if (early_ns > wait_ns)
		early_ns = 0;
	step.after_ns = plan_chance(dice, 50) ? early_ns : wait_ns - early_ns;
	p->steps[at].after_ns = wait_ns - step.after_ns;
	insert(p, at, step);
}

static void swap(struct plan_step *a, struct plan_step *b)
{
	struct plan_step first = *a;

	*a = *b;
	a->after_ns = first.after_ns;
	first.after_ns = b->after_ns;
	*b = first;
}

void plan_vary(struct plan *plan, size_t after, struct prng *dice)
{
	for (unsigned n = 1 + plan_roll(dice, 4); n > 0; n--) {
		size_t at = after - 1 - plan_roll(dice, after < NEAR ? (unsigned)after : NEAR);
		unsigned how = plan_roll(dice, 10);

		if (how < 7)
			insert_copy(plan, at, dice);
		else if (how < 9 || at == 0)
			plan->steps[at].after_ns = any_wait(dice);
		else
			swap(&plan->steps[at - 1], &plan->steps[at]);
	}
}

struct plan_step *plan_insert(struct plan *p, size_t at, const char *verb, const char *target)
{
	struct plan_step *step = &p->steps[at];

	p->steps_n += p->steps_n < PLAN_STEPS_MAX;
	memmove(step + 1, step, (p->steps_n - 1 - at) * sizeof(*step));
	*step = (struct plan_step){ .verb = sim_verb(SIM_ON_CLUSTER, verb) };
	snprintf(step->args[0], PLAN_ARG_SIZE, "%s", target);
	return step;
}
