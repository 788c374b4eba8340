/* Sites, SRST and WAN faults. */
#include "sim/verify/explore/plan/plan_wan.h"

#include "sim/topology/site.h"

#define SECOND_NS INT64_C(1000000000)

bool plan_has_sites(const struct plan_steps *s)
{
	return s->d->plan->topology->sites_n > 0;
}

static void write_pool(struct prng *dice, FILE *f, unsigned pool)
{
	fprintf(f, " pools = { { \"p%u\"", pool);
	if (plan_chance(dice, 75)) {
		fputs(", srst = true", f);
		if (plan_chance(dice, 70))
			fprintf(f, ", connection_monitor = %u", plan_roll(dice, 40));
	}
	fputs(" } },", f);
}

/* One site on each line, so that minimizing can remove it. */
unsigned plan_sites(const struct plan_drawn *d, FILE *f)
{
	struct prng dice;
	unsigned sites, first_node;

	prng_key(&dice, d->plan->seed, "explore", "sites");
	if (!plan_chance(&dice, 20))
		return 0;
	sites = 1 + plan_chance(&dice, 30);
	first_node = plan_roll(&dice, d->nodes);
	fputs("\tsites = {\n", f);
	for (unsigned i = 0; i < sites; i++) {
		fprintf(f, "\t\tsite%u = {", i + 1);
		if (i < d->nodes && plan_chance(&dice, 45))
			fprintf(f, " nodes = { \"ccm%u\" },", (first_node + i) % d->nodes + 1);
		if (plan_chance(&dice, 85))
			write_pool(&dice, f, i + 1);
		if (plan_chance(&dice, 40))
			fprintf(f, " apps = { \"app%u\" },", i + 1);
		fputs(" },\n", f);
	}
	fputs("\t},\n", f);
	return sites;
}

static const struct sim_site *some_site(struct plan_steps *s)
{
	const struct sim_topology *t = s->d->plan->topology;

	return &t->sites[plan_roll(&s->dice, (unsigned)t->sites_n)];
}

/* Phones take up to minutes to notice a WAN failure, which is longer than the usual waits. */
static void wait_for_phones(struct plan_steps *s)
{
	if (plan_chance(&s->dice, 70))
		plan_wait(s, (10 + plan_roll(&s->dice, 150)) * SECOND_NS / s->d->plan->speed);
}

void plan_wan_fail(struct plan_steps *s)
{
	plan_add(s, SIM_ON_CLUSTER, "", "fail_wan", some_site(s)->name, NULL);
	plan_phone_call(s);
	wait_for_phones(s);
}

void plan_wan_restore(struct plan_steps *s)
{
	plan_add(s, SIM_ON_CLUSTER, "", "restore_wan", some_site(s)->name, NULL);
	plan_phone_hangup(s);
	wait_for_phones(s);
}

void plan_wan_flap(struct plan_steps *s)
{
	const char *site = some_site(s)->name;
	char times[2][16], count[8];

	for (size_t i = 0; i < 2; i++) {
		const unsigned most_ms = plan_chance(&s->dice, 50) ? 5000 : 90000;

		snprintf(times[i], sizeof(times[i]), "%ums",
			 10 + plan_roll(&s->dice, most_ms) / (unsigned)s->d->plan->speed);
	}
	snprintf(count, sizeof(count), "%u", 1 + plan_roll(&s->dice, 6));
	plan_add(s, SIM_ON_CLUSTER, "", "flap_wan", site, times[0], times[1], count, NULL);
	plan_phone_call(s);
	wait_for_phones(s);
}

void plan_wan_router(struct plan_steps *s)
{
	static const char *const verbs[] = { "kill", "term", "freeze", "thaw", "start", "start" };
	const struct sim_site *site = some_site(s);
	const char *verb = verbs[plan_roll(&s->dice, sizeof(verbs) / sizeof(verbs[0]))];

	if (site->router)
		plan_add(s, SIM_ON_CLUSTER, "", verb, site->router_name, NULL);
}
