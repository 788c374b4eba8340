/* Broken replication, with the changes that the node then misses. */
#include "sim/verify/explore/plan/plan_private.h"

void plan_fault_replication(struct plan_steps *s)
{
	/* Not administer: the checker does not know what it changes. */
	static plan_act *const changes[] = { plan_set_line, plan_set_cti, plan_set_cti,
					     plan_associate };
	char node[20];

	if (s->d->nodes < 2)
		return;
	snprintf(node, sizeof(node), "ccm%u", 2 + plan_roll(&s->dice, s->d->nodes - 1));
	/* A repair of intact replication is skipped, like any impossible step. */
	if (plan_chance(&s->dice, 35)) {
		plan_add(s, SIM_ON_CLUSTER, "", "repair_replication", node, NULL);
		return;
	}
	plan_add(s, SIM_ON_CLUSTER, "", "break_replication", node, NULL);
	for (unsigned n = s->d->unchanged ? 0 : plan_roll(&s->dice, 5); n; n--)
		changes[plan_roll(&s->dice, sizeof(changes) / sizeof(changes[0]))](s);
	for (unsigned n = plan_roll(&s->dice, 5); n; n--)
		plan_phone_forward(s);
	if (plan_chance(&s->dice, 40))
		plan_add(s, SIM_ON_CLUSTER, "", "repair_replication", node, NULL);
}
