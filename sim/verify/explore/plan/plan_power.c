/* Loss of power. plan_strike() boots the node when a later step starts one of its programs. */
#include "sim/verify/explore/plan/plan_private.h"

static void set_down(struct plan_steps *s, unsigned node, bool down)
{
	for (unsigned i = 2 * node; i < 2 * node + 2; i++) {
		s->programs[i].down = s->programs[i].unpowered = down;
		s->programs[i].frozen = s->programs[i].doomed = false;
	}
}

static void add(struct plan_steps *s, const char *verb, unsigned node)
{
	char name[20];

	snprintf(name, sizeof(name), "ccm%u", node + 1);
	plan_add(s, SIM_ON_CLUSTER, "", verb, name, NULL);
}

void plan_boot(struct plan_steps *s, unsigned node)
{
	set_down(s, node, false);
	add(s, "start", node);
}

void plan_fault_power(struct plan_steps *s)
{
	const unsigned node = plan_roll(&s->dice, s->d->nodes);

	if (s->programs[2 * node].unpowered) {
		plan_boot(s, node);
		return;
	}
	set_down(s, node, true);
	add(s, "power_off", node);
	/* The node returns before its peers have noticed anything. */
	if (plan_chance(&s->dice, 20))
		plan_boot(s, node);
}
