/* Outside phones and trunks: their part of the cluster, their calls, and the faults of SIP. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>

#define MS_NS INT64_C(1000000)

enum { OUTSIDE_PERCENT = 8 };

/* One end of a call. */
struct party {
	char name[20];
	char dn[12];
	bool outside;
};

bool plan_seed_has_outside(uint64_t seed)
{
	struct prng dice;

	prng_key(&dice, seed, "explore", "outside");
	return plan_chance(&dice, OUTSIDE_PERCENT);
}

void plan_outside(struct plan_drawn *d)
{
	if (!plan_seed_has_outside(d->plan->seed))
		return;
	prng_key(&d->outside_dice, d->plan->seed, "explore", "outside peers");
	d->outside_phones = 1 + plan_roll(&d->outside_dice, 3);
	d->trunks = plan_roll(&d->outside_dice, 3);
	d->patterns = d->patterns && !d->trunks; /* both would write route_patterns */
}

bool plan_has_outside(const struct plan_steps *s)
{
	return s->d->outside_phones > 0;
}

/* ---- the cluster --------------------------------------------------------------------------- */

void plan_outside_phones(struct plan_drawn *d, FILE *f)
{
	for (unsigned dn = 2001; dn < 2001 + d->outside_phones; dn++) {
		fprintf(f, "\t\t{ \"SEP%012u\", pool = \"p%u\", dn = \"%u\"", dn,
			1 + plan_roll(&d->outside_dice, 2), dn);
		fprintf(f, ", digest_user = \"%u\", digest_password = \"secret\"", dn);
		if (d->partitions)
			fprintf(f, ", css = \"all\"");
		for (const char *const *name = (const char *const[]){ "cfb", "cfna", NULL }; *name;
		     name++) {
			char number[12];

			plan_number(d, &d->outside_dice, number, sizeof(number));
			if (!plan_chance(&d->outside_dice, 25))
				continue;
			fprintf(f, ", %s = \"%s\"", *name, number);
			if (d->partitions)
				fprintf(f, ", %s_css = \"all\"", *name);
		}
		fprintf(f, " },\n");
	}
}

/* All on one line, so that the shrinker can remove them together. */
void plan_outside_trunks(struct plan_drawn *d, FILE *f)
{
	struct prng *dice = &d->outside_dice;

	if (!d->trunks)
		return;
	fprintf(f, "\tsip_trunks = {");
	for (unsigned i = 1; i <= d->trunks; i++) {
		fprintf(f, " { \"trunk%u\", destinations = { \"127.c.0.%u:5060\" }", i, 90 + i);
		fprintf(f, ", pool = \"p%u\"", 1 + plan_roll(dice, 2));
		if (plan_chance(dice, 70))
			fprintf(f, ", transport = \"udp\"");
		if (plan_chance(dice, 50))
			fprintf(f, ", all_nodes = true");
		if (plan_chance(dice, 50))
			fprintf(f, ", ping = true");
		plan_resource_fields(d, false, f);
		fprintf(f, "%s },", d->partitions ? ", css = \"all\"" : "");
	}
	fprintf(f,
		" }, route_groups = { { \"out\", trunks = { \"trunk1\"%s }, algorithm = \"%s\" } "
		"},",
		d->trunks > 1 ? ", \"trunk2\"" : "",
		plan_chance(dice, 50) ? "top_down" : "circular");
	fprintf(f, " route_lists = { { \"list\", route_groups = { \"out\" }, group = \"g1\"%s } },",
		plan_chance(dice, 50) ? ", all_nodes = true" : "");
	fprintf(f, " route_patterns = { { \"4XXX\", route_list = \"list\" } },\n");
}

void plan_outside_number(const struct plan_drawn *d, struct prng *dice, char *dn, size_t size)
{
	unsigned i = plan_roll(dice, d->outside_phones + d->trunks);

	snprintf(dn, size, "%u", i < d->outside_phones ? 2001 + i : 4000);
}

/* ---- steps --------------------------------------------------------------------------------- */

/* The outside phones come first, then the trunks, then the simulated phones. */
static struct party party_at(const struct plan_drawn *d, unsigned i)
{
	unsigned peers = d->outside_phones + d->trunks;
	struct party p = { .outside = i < peers };

	if (i < d->outside_phones) {
		snprintf(p.name, sizeof(p.name), "SEP%012u", 2001 + i);
		snprintf(p.dn, sizeof(p.dn), "%u", 2001 + i);
	} else if (i < peers) {
		snprintf(p.name, sizeof(p.name), "trunk%u", 1 + i - d->outside_phones);
		snprintf(p.dn, sizeof(p.dn), "4000");
	} else {
		snprintf(p.name, sizeof(p.name), "SEP%012u", 1 + i - peers);
		snprintf(p.dn, sizeof(p.dn), "%u", 1001 + i - peers);
	}
	return p;
}

static struct party any_peer(struct plan_steps *s)
{
	return party_at(s->d, plan_roll(&s->dice, s->d->outside_phones + s->d->trunks));
}

static struct party any_party(struct plan_steps *s)
{
	const struct plan_drawn *d = s->d;

	return party_at(d, plan_roll(&s->dice, d->outside_phones + d->trunks + d->phones));
}

static const char *maybe(struct plan_steps *s, unsigned percent, const char *text)
{
	return plan_chance(&s->dice, percent) ? text : "";
}

/* Delays the step that was added last. */
static void not_before(struct plan_steps *s, int64_t ms)
{
	struct plan *p = s->d->plan;

	if (p->steps_n < PLAN_STEPS_USUAL)
		p->steps[p->steps_n - 1].after_ns += ms * MS_NS;
}

static void press(struct plan_steps *s, const struct party *p, const char *verb, const char *number)
{
	plan_add(s, SIM_ON_PHONE, p->name, verb, number, NULL);
	if (plan_chance(&s->dice, 10)) /* time for a retransmission */
		not_before(s, 600);
}

static void start(struct plan_steps *s, unsigned i)
{
	static const char *const responses[] = { "",	   "",	  "",	 "answer",
						 "answer", "486", "503", "trying" };
	struct party p = party_at(s->d, i);
	const char *transport = maybe(s, 30, "tcp");
	const char *offer = maybe(s, 35, "delayed");
	const char *codec = maybe(s, 15, i % 2 ? "pcmu" : "pcma");
	const char *response = responses[plan_roll(&s->dice, i < s->d->outside_phones ? 5 : 8)];
	char nodes[64] = "";

	/* Its group can change, and it would not learn of that. */
	for (unsigned n = 1, used = 0; i < s->d->outside_phones && n <= s->d->nodes; n++)
		used += (unsigned)snprintf(nodes + used, sizeof(nodes) - used, "%sccm%u",
					   n > 1 ? "," : "", n);
	plan_add(s, SIM_ON_CLUSTER, "", "start_outside", p.name, transport, offer, codec, "",
		 response, nodes, NULL);
}

void plan_outside_begin(struct plan_steps *s)
{
	for (unsigned i = 0; i < s->d->outside_phones + s->d->trunks; i++)
		start(s, i);
	if (plan_has_outside(s) && plan_chance(&s->dice, 50))
		plan_outside_noise(s);
}

void plan_outside_key(struct plan_steps *s)
{
	static const char *const verbs[] = { "call",	 "call",     "answer",	      "answer",
					     "answer",	 "hangup",   "hangup",	      "hold",
					     "resume",	 "reject",   "dial",	      "plug",
					     "transfer", "transfer", "blind_transfer" };
	struct party p = any_peer(s);
	unsigned i = plan_roll(&s->dice, sizeof(verbs) / sizeof(verbs[0]));
	const struct sim_arg *number = &sim_verb(SIM_ON_PHONE, verbs[i])->args[0];
	char dn[12];

	plan_number(s->d, &s->dice, dn, sizeof(dn));
	if (number->type != SIM_ARG_DIGITS || (number->use != SIM_NEEDED && i % 2))
		*dn = '\0';
	press(s, &p, verbs[i], *dn ? dn : NULL);
}

/* Sets up a call that has an outside end, which may be either of the two. */
static void connect_two(struct plan_steps *s, struct party ends[2])
{
	unsigned outside = plan_roll(&s->dice, 2);

	ends[outside] = any_peer(s);
	ends[!outside] = any_party(s);
	if (plan_chance(&s->dice, 60)) {
		press(s, &ends[0], "hangup", NULL);
		press(s, &ends[1], "hangup", NULL);
	}
	press(s, &ends[0], "call", ends[1].dn);
	press(s, &ends[1], "answer", NULL);
	not_before(s, 20);
}

static void consult(struct plan_steps *s, const struct party *p, const char *verb)
{
	struct party third = any_party(s);

	press(s, p, verb, third.dn);
	if (plan_chance(&s->dice, 80))
		press(s, &third, "answer", NULL);
	press(s, p, verb, NULL);
}

void plan_outside_call(struct plan_steps *s)
{
	struct party ends[2], third;
	char slot[16];
	const struct party *p = &ends[plan_roll(&s->dice, 2)];

	connect_two(s, ends);
	switch (plan_roll(&s->dice, 6)) {
	case 0: /* the re-INVITEs may cross */
		press(s, &ends[0], "hold", NULL);
		press(s, &ends[1], "hold", NULL);
		press(s, p, "resume", NULL);
		press(s, &ends[p == ends], "resume", NULL);
		break;
	case 1:
		third = any_party(s);
		press(s, p, "hold", NULL);
		if (plan_chance(&s->dice, 50)) { /* it resumes while another party rings */
			press(s, &ends[p == ends], "transfer", third.dn);
			press(s, &ends[p == ends], "transfer", NULL);
		}
		press(s, p, "resume", NULL);
		press(s, &third, "answer", NULL);
		break;
	case 2:
		consult(s, p, "transfer");
		break;
	case 3:
		if (!p->outside) {
			consult(s, p, "conference");
			break;
		}
		third = any_party(s);
		press(s, p, "blind_transfer", third.dn);
		press(s, &third, "answer", NULL);
		break;
	case 4:
		if (p->outside)
			break;
		press(s, p, "park", NULL);
		third = any_party(s);
		snprintf(slot, sizeof(slot), "88%u0", 1 + plan_roll(&s->dice, s->d->nodes));
		press(s, &third, "call", slot);
		break;
	default:
		break;
	}
}

/* A peer calls an application, which may pass the call on. */
void plan_outside_app(struct plan_steps *s)
{
	static const char *const verbs[] = { "redirect", "transfer", "hold", "dtmf" };
	struct party p = any_peer(s), third = any_party(s);
	unsigned i = plan_roll(&s->dice, 4);
	const struct sim_device *d;
	struct plan_asked asked;

	press(s, &p, "hangup", NULL);
	if (plan_has_shipped(s)) {
		plan_shipped_called_by(s, p.name);
		return;
	}
	if (!plan_has_apps(s))
		return;
	asked = plan_draw_asked(s);
	d = sim_topology_device(s->d->plan->topology, asked.device);
	if (!d || !d->lines_n)
		return;
	press(s, &p, "call", d->lines[0].dn);
	if (plan_chance(&s->dice, 80)) {
		plan_add(s, SIM_ON_APP, asked.app->name, "answer", d->name, NULL);
		not_before(s, 20);
	}
	plan_add(s, SIM_ON_APP, asked.app->name, verbs[i], d->name, i == 2 ? NULL : third.dn, NULL);
	press(s, &third, "answer", NULL);
}

/* A CallManager dies during a quiet call, and nobody acts for a while. */
void plan_outside_preserved(struct plan_steps *s)
{
	unsigned program = 2 * plan_roll(&s->dice, s->d->nodes);
	struct party ends[2];

	if (s->programs[program].down || s->programs[program].frozen)
		return;
	connect_two(s, ends);
	plan_add(s, SIM_ON_CLUSTER, "", "kill", s->programs[program].name, NULL);
	not_before(s, 1500);
	plan_add(s, SIM_ON_CLUSTER, "", "start", s->programs[program].name, NULL);
	not_before(s, 2000);
	s->programs[program].doomed = false;
}

void plan_outside_noise(struct plan_steps *s)
{
	char percent[3][8], delay[16];

	for (unsigned i = 0; i < 3; i++)
		snprintf(percent[i], sizeof(percent[i]), "%u", plan_roll(&s->dice, i ? 40 : 20));
	snprintf(delay, sizeof(delay), "%ums", 1U << plan_roll(&s->dice, 12));
	if (plan_chance(&s->dice, 20))
		plan_add(s, SIM_ON_CLUSTER, "", "noise", NULL);
	else
		plan_add(s, SIM_ON_CLUSTER, "", "noise", percent[0], percent[1], percent[2], delay,
			 NULL);
}

/* A peer is out of reach, of one node or of all, while some other things happen. */
void plan_outside_cut(struct plan_steps *s)
{
	struct party p = any_peer(s);
	const char *node = s->programs[2 * plan_roll(&s->dice, s->d->nodes)].name;
	const char *whom = plan_chance(&s->dice, 50) ? "outside" : p.name;
	bool unplugs = plan_chance(&s->dice, 30);

	if (unplugs)
		press(s, &p, "unplug", NULL);
	else
		plan_add(s, SIM_ON_CLUSTER, "", "cut", node, whom, NULL);
	for (unsigned n = plan_roll(&s->dice, 4); n > 0; n--)
		plan_outside_key(s);
	if (plan_chance(&s->dice, 20))
		return;
	if (unplugs)
		press(s, &p, "plug", NULL);
	else
		plan_add(s, SIM_ON_CLUSTER, "", "heal", node, whom, NULL);
	/* Long enough for transactions to time out, or for registrations to expire. */
	if (plan_chance(&s->dice, 15))
		not_before(s, plan_chance(&s->dice, 70) ? 35000 : 130000);
}
