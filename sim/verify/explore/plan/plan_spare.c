/* Devices that are not there at first: an administrator adds them, and removes them, while the cluster
 * runs. Once one has been added, users and applications try it like any other, there or not. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>

static const struct {
	const char *name, *dn, *kind, *options;
} spares[PLAN_SPARES] = {
	{ "CTIP_6091", "6091", "port", "" },
	{ "SEP000000000091", "1091", "phone", " --model 7960" },
	{ "CTIRP_5091", "5091", "routepoint", "" },
	{ "SEP000000000092", "1092", "phone", " --model 8845" }, /* only SIP */
};

static void administer(struct plan_steps *s, const char *what, const char *rest)
{
	char words[PLAN_ARG_SIZE];

	snprintf(words, sizeof(words), "%s %.50s", what, rest);
	plan_add(s, SIM_ON_CLUSTER, "", "administer", words, NULL);
}

static void add(struct plan_steps *s, unsigned i)
{
	char words[PLAN_ARG_SIZE];
	unsigned pool = 1 + plan_roll(&s->dice, 2);

	snprintf(words, sizeof(words), "%s %s --pool p%u%s", spares[i].kind, spares[i].name, pool,
		 spares[i].options);
	administer(s, "add", words);
	snprintf(words, sizeof(words), "line %s 1 %s", spares[i].name, spares[i].dn);
	administer(s, "add", words);
	for (unsigned u = 1; u <= s->d->users; u++) {
		snprintf(words, sizeof(words), "user%u", u);
		if (plan_chance(&s->dice, 80))
			plan_add(s, SIM_ON_CLUSTER, "", "associate", words, spares[i].name, NULL);
	}
}

/* What is in use is not removed. */
static void take_away(struct plan_steps *s, unsigned i)
{
	char words[PLAN_ARG_SIZE];

	for (unsigned u = 1; u <= s->d->users; u++) {
		snprintf(words, sizeof(words), "user%u", u);
		plan_add(s, SIM_ON_CLUSTER, "", "dissociate", words, spares[i].name, NULL);
	}
	snprintf(words, sizeof(words), "line %s 1", spares[i].name);
	administer(s, "remove", words);
	snprintf(words, sizeof(words), "%s %s", spares[i].kind, spares[i].name);
	administer(s, "remove", words);
}

void plan_administer(struct plan_steps *s)
{
	unsigned i = plan_roll(&s->dice, PLAN_SPARES);

	if (s->spares[i].there)
		take_away(s, i);
	else
		add(s, i);
	s->spares[i].there = !s->spares[i].there;
	s->spares[i].known = true;
}

/* A phone is removed soon after it was added: registered, registering, booting or without power. */
void plan_spare_phone(struct plan_steps *s)
{
	const unsigned i = plan_chance(&s->dice, 50) ? 1 : 3;
	const unsigned how = plan_roll(&s->dice, s->d->crashes_only ? 2 : 4);

	if (s->spares[i].there)
		return;
	if (how == 3)
		plan_fault_freeze(s);
	add(s, i);
	if (how == 1 || how == 2)
		plan_add(s, SIM_ON_CLUSTER, "", how == 1 ? "reset" : "unplug", spares[i].name,
			 NULL);
	take_away(s, i);
	s->spares[i].known = true;
}

/* No draw while there are none: other seeds stay what they are. */
bool plan_spare(struct plan_steps *s, bool phone, const char **name, const char **dn)
{
	unsigned n = 0, at;

	for (unsigned i = 0; i < PLAN_SPARES; i++)
		n += s->spares[i].known;
	if (!n || !plan_chance(&s->dice, 20))
		return false;
	at = plan_roll(&s->dice, PLAN_SPARES);
	*name = spares[at].name;
	*dn = spares[at].dn;
	return s->spares[at].known && (!phone || spares[at].name[0] == 'S');
}
