/* Media resources: their part of the cluster, and calls that lose them. */
#include "sim/verify/explore/plan/plan_private.h"

static const char *const types[] = { "bridge", "mtp", "mtp", "music", "bridge", "transcoder" };
enum { RESOURCES = sizeof(types) / sizeof(types[0]), MUSIC = 3, TRANSCODER = 5 };

void plan_resources(struct plan_drawn *d)
{
	prng_key(&d->resource_dice, d->plan->seed, "explore", "media resources");
	d->resources = plan_chance(&d->resource_dice, 12) && !d->races && !d->redundant;
}

bool plan_has_resources(const struct plan_steps *s)
{
	return s->d->resources;
}

void plan_resource_fields(struct plan_drawn *d, bool gateway, FILE *f)
{
	if (d->resources && plan_chance(&d->resource_dice, 45))
		fputs(", mtp_required = true", f);
	if (d->resources && plan_chance(&d->resource_dice, 60))
		fputs(", media_list = \"ml\"", f);
	if (d->resources && gateway && plan_chance(&d->resource_dice, 50))
		fputs(", codecs = \"g729\"", f);
}

/* The transcoder is in no group and is large, so that calls work after recovery. */
void plan_resource_tables(struct plan_drawn *d, FILE *f)
{
	struct prng *dice = &d->resource_dice;

	if (!d->resources)
		return;
	fputs("\tmedia_resources = {", f);
	for (unsigned i = 0; i < RESOURCES; i++) {
		fprintf(f, " { \"mr%u\", type = \"%s\", pool = \"p%u\"", i, types[i],
			1 + plan_roll(dice, 2));
		if (i != TRANSCODER && plan_chance(dice, 50))
			fprintf(f, ", capacity = %u", 2 + plan_roll(dice, 3));
		if (i == MUSIC || (i != TRANSCODER && plan_chance(dice, 60)))
			fprintf(f, ", node = \"ccm%u\"", 1 + plan_roll(dice, d->nodes));
		fputs(" },", f);
	}
	fputs(" }, media_groups = { { \"mg\", members = { \"mr0\", \"mr1\" } } },"
	      " media_lists = { { \"ml\", groups = { \"mg\" } } },\n",
	      f);
}

void plan_resource_fails(struct plan_steps *s)
{
	const unsigned callee = plan_roll(&s->dice, s->d->phones);
	char resource[8], phone[20], dn[12];

	snprintf(resource, sizeof(resource), "mr%u", plan_roll(&s->dice, RESOURCES));
	snprintf(phone, sizeof(phone), "SEP%012u", 1 + plan_roll(&s->dice, s->d->phones));
	snprintf(dn, sizeof(dn), "%u", 1001 + callee);
	plan_add(s, SIM_ON_PHONE, phone, "call", dn, NULL);
	snprintf(phone, sizeof(phone), "SEP%012u", 1 + callee);
	plan_add(s, SIM_ON_PHONE, phone, "answer", NULL);
	if (plan_chance(&s->dice, 40))
		plan_phone_conference(s);
	plan_add(s, SIM_ON_CLUSTER, "", "unplug", resource, NULL);
	plan_phone_hold(s);
	if (plan_chance(&s->dice, 80))
		plan_add(s, SIM_ON_CLUSTER, "", "plug", resource, NULL);
}
