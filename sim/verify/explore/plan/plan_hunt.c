/* Hunt groups, in a quarter of the clusters. They have their own random stream, and no other part
 * of a plan draws for them unless the cluster has them. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdlib.h>

#include "common/base/same_text.h"

#define LINE_GROUPS 2
#define PILOTS	    2 /* 7100 and 7101; also the hunt lists */

static const char *const algorithms[] = { "top_down", "circular", "longest_idle", "broadcast" };

void plan_hunting(struct plan_drawn *d)
{
	prng_key(&d->hunt_dice, d->plan->seed, "explore", "hunting");
	d->hunting = plan_chance(&d->hunt_dice, 25);
}

bool plan_has_hunting(const struct plan_steps *s)
{
	return s->d->hunting;
}

void plan_pilot(struct prng *dice, char *dn, size_t size)
{
	snprintf(dn, size, "%u", 7100 + plan_roll(dice, PILOTS));
}

/* ---- the cluster ---------------------------------------------------------------------------- */

static void write_option(struct plan_drawn *d, FILE *f, const char *field)
{
	static const char *const options[] = { "this_group", "next_group", "stop" };

	if (plan_chance(&d->hunt_dice, 20))
		fprintf(f, ", %s = \"%s\"", field, options[plan_roll(&d->hunt_dice, 3)]);
}

static bool same_line(const struct sim_line *a, const struct sim_line *b)
{
	return same_text(a->dn, b->dn) && same_text(a->partition, b->partition);
}

/* A phone can share its line with a port. */
static bool is_of_cti_device(const struct sim_topology *t, const struct sim_line *line)
{
	for (const struct sim_device *d = t->devices; d < t->devices + t->devices_n; d++)
		for (size_t i = 0; d->kind != SIM_PHONE && i < d->lines_n; i++)
			if (same_line(&d->lines[i], line))
				return true;
	return false;
}

/* Up to four different lines of phones. */
static void write_members(struct plan_drawn *d, FILE *f, const struct sim_topology *t)
{
	const struct sim_line *chosen[4];
	const size_t wanted = 1 + plan_roll(&d->hunt_dice, 4);
	size_t n = 0;

	fprintf(f, ", members = {");
	for (unsigned attempt = 0; attempt < 12 && n < wanted; attempt++) {
		const struct sim_device *device =
			&t->devices[plan_roll(&d->hunt_dice, (unsigned)t->devices_n)];
		const struct sim_line *line =
			&device->lines[plan_roll(&d->hunt_dice, (unsigned)device->lines_n)];
		bool skip = is_of_cti_device(t, line);

		for (size_t i = 0; i < n; i++)
			skip = skip || same_line(chosen[i], line);
		if (skip)
			continue;
		fprintf(f, "%s \"%s%s%s\"", n ? "," : "", line->dn, line->partition ? "/" : "",
			line->partition ? line->partition : "");
		chosen[n++] = line;
	}
	fprintf(f, " }");
}

static void write_forward(struct plan_drawn *d, FILE *f, const char *field)
{
	char dn[12];

	plan_number(d, &d->hunt_dice, dn, sizeof(dn));
	if (!plan_chance(&d->hunt_dice, 60))
		return;
	fprintf(f, ", %s = \"%s\"", field, dn);
	if (d->partitions)
		fprintf(f, ", %s_css = \"all\"", field);
}

static void write_tables(struct plan_drawn *d, FILE *f, const struct sim_topology *t)
{
	struct prng *dice = &d->hunt_dice;

	fprintf(f, "\tline_groups = {\n");
	for (unsigned i = 1; i <= LINE_GROUPS; i++) {
		fprintf(f, "\t\t{ \"lg%u\", algorithm = \"%s\"", i, algorithms[plan_roll(dice, 4)]);
		fprintf(f, ", rna_timeout = %u", 1 + plan_roll(dice, 20));
		write_option(d, f, "no_answer");
		write_option(d, f, "busy");
		write_option(d, f, "not_available");
		write_members(d, f, t);
		fprintf(f, " },\n");
	}
	fprintf(f, "\t},\n\thunt_lists = {\n");
	for (unsigned i = 1; i <= PILOTS; i++) {
		fprintf(f, "\t\t{ \"hl%u\", group = \"g%u\", line_groups = { \"lg%u\"", i,
			1 + plan_roll(dice, 2), i);
		if (plan_chance(dice, 60))
			fprintf(f, ", \"lg%u\"", 1 + i % LINE_GROUPS);
		fprintf(f, " } },\n");
	}
	fprintf(f, "\t},\n\thunt_pilots = {\n");
	for (unsigned i = 1; i <= PILOTS; i++) {
		fprintf(f, "\t\t{ \"%s\", hunt_list = \"hl%u\"", i == 1 ? "7100" : "710X", i);
		write_forward(d, f, "cfna");
		write_forward(d, f, "cfb");
		if (plan_chance(dice, 30))
			fprintf(f, ", max_hunt = %u", 1 + plan_roll(dice, 30));
		fprintf(f, " },\n");
	}
	fprintf(f, "\t},\n");
}

int plan_hunt_tables(struct plan_drawn *d, FILE *f, struct sim_error *err)
{
	struct sim_topology *t;
	char *source;
	int result;

	if (!d->hunting)
		return 0;
	fflush(f);
	if (asprintf(&source, "%s}\n", d->plan->source) < 0)
		abort();
	result = sim_topology_parse(&t, "explored cluster", source, err);
	free(source);
	if (result < 0)
		return result;
	write_tables(d, f, t);
	sim_topology_destroy(&t);
	return 0;
}

/* ---- steps ---------------------------------------------------------------------------------- */

static void phone_name(struct plan_steps *s, char name[20], unsigned n)
{
	snprintf(name, 20, "SEP%012u", 1 + n % s->d->phones);
}

/* Several phones try to answer, since it is not known which one rings. */
static void some_answer(struct plan_steps *s)
{
	char phone[20];

	for (unsigned i = 0; i < s->d->phones; i++) {
		phone_name(s, phone, i);
		if (plan_chance(&s->dice, 35))
			plan_add(s, SIM_ON_PHONE, phone, "answer", NULL);
	}
}

void plan_hunt_call(struct plan_steps *s)
{
	char phone[20], pilot[12];

	phone_name(s, phone, plan_roll(&s->dice, s->d->phones));
	plan_pilot(&s->dice, pilot, sizeof(pilot));
	plan_add(s, SIM_ON_PHONE, phone, "call", pilot, NULL);
	some_answer(s);
}

/* A call is transferred to a pilot, or conferenced with it, while it is still being hunted. */
void plan_hunt_transfer(struct plan_steps *s)
{
	const unsigned n = plan_roll(&s->dice, s->d->phones);
	const char *verb = plan_chance(&s->dice, 80) ? "transfer" : "conference";
	char caller[20], called[20], dn[12];

	phone_name(s, caller, n);
	phone_name(s, called, n + 1);
	snprintf(dn, sizeof(dn), "%u", 1001 + (n + 1) % s->d->phones);
	plan_add(s, SIM_ON_PHONE, caller, "call", dn, NULL);
	plan_add(s, SIM_ON_PHONE, called, "answer", NULL);
	plan_pilot(&s->dice, dn, sizeof(dn));
	plan_add(s, SIM_ON_PHONE, called, verb, dn, NULL);
	plan_add(s, SIM_ON_PHONE, called, verb, NULL);
	some_answer(s);
}

/* Leaves the RNA timeouts alone, because the checker takes them from the topology. */
void plan_hunt_change(struct plan_steps *s)
{
	const unsigned n = 1 + plan_roll(&s->dice, LINE_GROUPS);
	char words[PLAN_ARG_SIZE];

	switch (plan_roll(&s->dice, 4)) {
	case 0:
		snprintf(words, sizeof(words), "change linegroup lg%u --distributealgorithm %s", n,
			 algorithms[plan_roll(&s->dice, 4)]);
		break;
	case 1:
		snprintf(words, sizeof(words), "change huntlist hl%u --members lg%u", n,
			 1 + plan_roll(&s->dice, LINE_GROUPS));
		break;
	case 2:
		snprintf(words, sizeof(words), "change huntlist hl%u --routelistenabled %c", n,
			 plan_chance(&s->dice, 60) ? 't' : 'f');
		break;
	default:
		snprintf(words, sizeof(words), "change huntlist hl%u --callmanagergroup g%u", n,
			 1 + plan_roll(&s->dice, 2));
		break;
	}
	plan_add(s, SIM_ON_CLUSTER, "", "administer", words, NULL);
}
