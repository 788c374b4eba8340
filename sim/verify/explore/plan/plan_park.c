/* Calls parked, picked up, and keys pressed in them. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>

static void phone_name(char name[20], unsigned n)
{
	snprintf(name, 20, "SEP%012u", 1 + n);
}

static void press(struct plan_steps *s, const char *verb)
{
	char phone[20];

	phone_name(phone, plan_roll(&s->dice, s->d->phones));
	plan_add(s, SIM_ON_PHONE, phone, verb, NULL);
}

/* The first number of a node, as a rule: where the first call is parked. */
void plan_park_number(struct plan_steps *s, char dn[12])
{
	unsigned node = 1 + plan_roll(&s->dice, s->d->nodes);
	unsigned place = plan_chance(&s->dice, 80) ? 0 : plan_roll(&s->dice, 10);

	snprintf(dn, 12, "88%u%u", node, place);
}

void plan_phone_park(struct plan_steps *s)
{
	press(s, "park");
}

void plan_phone_pickup(struct plan_steps *s)
{
	press(s, "pickup");
}

void plan_phone_keys(struct plan_steps *s)
{
	char phone[20];

	phone_name(phone, plan_roll(&s->dice, s->d->phones));
	plan_add(s, SIM_ON_PHONE, phone, "dial", "5*", NULL);
}

/* Somebody calls somebody, who parks the call, and a third one retrieves it, or nobody. */
void plan_phone_parks(struct plan_steps *s)
{
	unsigned n = plan_roll(&s->dice, s->d->phones);
	char phone[3][20], dn[12];

	for (unsigned i = 0; i < 3; i++)
		phone_name(phone[i], (n + i) % s->d->phones);
	snprintf(dn, sizeof(dn), "%u", 1001 + (n + 1) % s->d->phones);
	for (size_t i = 0; i < s->d->plan->apps_n; i++)
		if (plan_chance(&s->dice, 30))
			plan_add(s, SIM_ON_APP, s->d->plan->apps[i].name, "filter", "park", NULL);
	plan_add(s, SIM_ON_PHONE, phone[0], "call", dn, NULL);
	plan_add(s, SIM_ON_PHONE, phone[1], "answer", NULL);
	plan_add(s, SIM_ON_PHONE, phone[1], "park", NULL);
	plan_park_number(s, dn);
	if (plan_chance(&s->dice, 60))
		plan_add(s, SIM_ON_PHONE, phone[2], "call", dn, NULL);
}
