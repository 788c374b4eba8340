/* Overloaded CallManagers: Code Yellow, its thresholds, and Code Red. */
#include "sim/verify/explore/plan/plan_private.h"

void plan_overload_parameters(const struct plan_drawn *d, FILE *f)
{
	struct prng dice;

	prng_key(&dice, d->plan->seed, "explore", "overload parameters");
	if (plan_chance(&dice, 20))
		fprintf(f, "\t\t[\"Code Yellow Duration\"] = %u,\n", 1 + plan_roll(&dice, 20));
	else if (plan_chance(&dice, 5))
		fprintf(f, "\t\t[\"System Throttle Sample Size\"] = 0,\n");
}

/* The delays lie on both sides of the default exit and entry latencies, 8 and 20 ms. */
void plan_fault_overload(struct plan_steps *s)
{
	static const char *const delays[] = { "7ms", "8ms", "20ms", "21ms", "100ms", "100ms" };
	const unsigned node = plan_roll(&s->dice, s->d->nodes);
	const char *delay = delays[plan_roll(&s->dice, sizeof(delays) / sizeof(delays[0]))];
	const bool relieve = s->overloaded[node] && plan_chance(&s->dice, 70);
	char name[16];

	snprintf(name, sizeof(name), "ccm%u", node + 1);
	s->overloaded[node] = !relieve;
	if (relieve)
		plan_add(s, SIM_ON_CLUSTER, "", "relieve", name, NULL);
	else
		plan_add(s, SIM_ON_CLUSTER, "", "overload", name, delay, NULL);
	if (!relieve && plan_chance(&s->dice, 40))
		plan_add(s, SIM_ON_CLUSTER, "", "overload", name, delays[plan_roll(&s->dice, 3)],
			 NULL);
	for (unsigned i = 0; i < 2; i++)
		plan_phone_call(s);
	if (plan_has_apps(s))
		plan_app_call(s);
}
