/* Gateways: their part of the cluster, their calls and their faults. */
#include "sim/verify/explore/plan/plan_private.h"

#define SECOND_NS INT64_C(1000000000)

void plan_gateways(struct plan_drawn *d)
{
	struct prng dice;

	prng_key(&dice, d->plan->seed, "explore", "gateways");
	/* Trunks and patterns also write route_patterns. */
	if (plan_chance(&dice, 25) && !d->trunks && !d->patterns && !d->races)
		d->gateways = 1 + plan_roll(&dice, 2);
}

bool plan_has_gateways(const struct plan_steps *s)
{
	return s->d->gateways > 0;
}

/* All on one line, so that the shrinker can remove them together. */
void plan_gateway_tables(struct plan_drawn *d, FILE *f)
{
	static const char *const options[] = { "channels = 1", "answer = true", "circuit = \"cas\"",
					       "srst_patterns = { \"3XXX\" }" };
	struct prng dice;

	if (!d->gateways)
		return;
	prng_key(&dice, d->plan->seed, "explore", "gateway tables");
	fputs("\tgateways = {", f);
	for (unsigned i = 1; i <= d->gateways; i++) {
		const bool mgcp = plan_chance(&dice, 60);

		fprintf(f, " { \"gw%u\", pool = \"p%u\"", i, 1 + plan_roll(&dice, 2));
		fprintf(f, ", protocol = \"%s\"", mgcp ? "MGCP" : "H.323");
		if (plan_chance(&dice, 55))
			fputs(mgcp ? ", switchback = \"immediate\"" : ", preserve = true", f);
		for (size_t k = 0; k < sizeof(options) / sizeof(options[0]); k++)
			if (plan_chance(&dice, k ? 55 : 20))
				fprintf(f, ", %s", options[k]);
		plan_resource_fields(d, true, f);
		fprintf(f, "%s },", d->partitions ? ", css = \"all\"" : "");
	}
	fprintf(f,
		" }, route_groups = { { \"pstn\", trunks = { \"gw1\"%s } } },"
		" route_lists = { { \"out\", route_groups = { \"pstn\" }, group = \"g1\" } },"
		" route_patterns = { { \"3XXX\", route_list = \"out\" } },\n",
		d->gateways > 1 ? ", \"gw2\"" : "");
}

static const char *some_gateway(struct plan_steps *s)
{
	return plan_roll(&s->dice, s->d->gateways) ? "gw2" : "gw1";
}

void plan_gateway_call(struct plan_steps *s)
{
	const unsigned phone = plan_roll(&s->dice, s->d->phones);
	char dn[12], name[20];

	snprintf(dn, sizeof(dn), "%u", 1001 + phone);
	snprintf(name, sizeof(name), "SEP%012u", 1 + phone);
	if (plan_chance(&s->dice, 50))
		plan_number(s->d, &s->dice, dn, sizeof(dn));
	plan_add(s, SIM_ON_PHONE, some_gateway(s), "call", dn, NULL);
	plan_add(s, SIM_ON_PHONE, name, "answer", NULL);
}

void plan_gateway_key(struct plan_steps *s)
{
	static const char *const keys[][2] = { { "answer" },	       { "answer" },
					       { "answer" },	       { "hangup" },
					       { "hangup" },	       { "dial", "1#" },
					       { "reject", "41" },     { "respond", "34" },
					       { "respond", "answer" } };
	const char *const *key = keys[plan_roll(&s->dice, sizeof(keys) / sizeof(keys[0]))];

	plan_add(s, SIM_ON_PHONE, some_gateway(s), key[0], key[1], NULL);
}

void plan_gateway_fault(struct plan_steps *s)
{
	const char *gateway = some_gateway(s);
	const bool cut = plan_chance(&s->dice, 60);
	char node[12];

	snprintf(node, sizeof(node), "ccm%u", 1 + plan_roll(&s->dice, s->d->nodes));
	plan_add(s, SIM_ON_CLUSTER, "", cut ? "cut" : "unplug", gateway, cut ? node : NULL, NULL);
	plan_gateway_key(s);
	plan_phone_call(s);
	if (plan_chance(&s->dice, 20))
		return;
	plan_add(s, SIM_ON_CLUSTER, "", cut ? "heal" : "plug", gateway, cut ? node : NULL, NULL);
	if (plan_chance(&s->dice, 40))
		plan_wait(s, plan_roll(&s->dice, 70) * SECOND_NS / s->d->plan->speed);
}
