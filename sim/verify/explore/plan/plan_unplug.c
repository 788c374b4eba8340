/* Phones that are unplugged and plugged in again. */
#include "sim/verify/explore/plan/plan_private.h"

void plan_fault_unplug(struct plan_steps *s)
{
	unsigned i = plan_roll(&s->dice, s->d->phones);
	char phone[20];

	/* Most come back while there are still steps that use them. */
	if (s->unplugged && plan_chance(&s->dice, 60))
		i = (unsigned)__builtin_ctz(s->unplugged);
	snprintf(phone, sizeof(phone), "SEP%012u", 1 + i);
	s->unplugged ^= 1u << i;
	plan_add(s, SIM_ON_CLUSTER, "", s->unplugged >> i & 1 ? "unplug" : "plug", phone, NULL);
}
