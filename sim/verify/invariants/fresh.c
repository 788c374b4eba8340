#include "sim/verify/invariants/fresh.h"

#include "common/base/prng.h"
#include "common/db/db.h"
#include "sim/host/fault/clear.h"
#include "sim/host/fault/replication.h"
#include "sim/verify/invariants/fact_set.h"
#include "sim/verify/invariants/rest.h"
#include "sim/verify/invariants/watch_app_private.h"
#include "sim/verify/invariants/watch_copies.h"

#define ROUND_NS INT64_C(2000000000)

/* The other checkers do not know the changes, so they do not look. */
static bool pass(struct watch *w, int64_t ns)
{
	if (sim_host_until(w->host, NULL, NULL, sim_host_now(w->host) + ns) == SIM_BROKEN) {
		const struct sim_program *p = sim_host_broken(w->host);

		watch_break(w, WATCH_ENDED, "%s %s", p->name, p->end);
	}
	w->now_ns = sim_host_now(w->host);
	return !w->breach.broken && !sim_host_interrupted(w->host);
}

static struct sim_program *any_callmanager(struct watch *w, struct prng *dice)
{
	struct sim_program *chosen = NULL;
	size_t n, seen = 0;
	struct sim_program *p = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n; i++)
		if (p[i].app == SDL_APP_CALLMANAGER && fact_set_covers(&p[i]) &&
		    !prng_below(dice, ++seen))
			chosen = &p[i];
	return chosen;
}

/* Faults come and go between the changes, often while a server is still reading one. */
static void reconfigure(struct watch *w, struct prng *dice, fresh_change *change)
{
	for (uint64_t left = 1 + prng_below(dice, 7);
	     left && pass(w, (int64_t)prng_below(dice, 60000000)); left--) {
		struct sim_program *a = any_callmanager(w, dice), *b = any_callmanager(w, dice);
		const uint64_t what = a ? prng_below(dice, 16) : UINT64_MAX;
		struct sim_error ignored;

		if (what == 0)
			sim_host_kill(w->host, a, &ignored);
		else if (what == 1)
			sim_host_freeze(w->host, a, &ignored);
		else if (what == 2 && a != b)
			sim_host_drop(w->host, a, b, &ignored);
		else if (what == 3)
			sim_host_break_replication(w->host, a->node, true, &ignored);
		else if (what < 7)
			sim_host_end_faults(w->host);
		if (!sim_host_damaged(w->host))
			change(w->host, dice);
		if (!prng_below(dice, 6) && pass(w, (int64_t)prng_below(dice, 60000000)))
			sim_host_damage(w->host, sim_host_damaged(w->host) ^ DB_LOCKED);
	}
	pass(w, (int64_t)prng_below(dice, 120000000));
	sim_host_end_faults(w->host);
}

/* The first fact of `a` that a restart must keep, and that `b` lacks; or NULL. */
static const struct fact *missing(const struct fact_set *a, const struct fact_set *b)
{
	const struct fact *in = b->facts, *end = in + b->n;

	for (const struct fact *f = a->facts; f < a->facts + a->n; f++) {
		while (in < end && (in->key != f->key ? in->key < f->key : in->value < f->value))
			in++;
		if ((f->kind == SDL_FACT_LOADED || f->kind == SDL_FACT_LOCAL) &&
		    (in == end || in->key != f->key || in->value != f->value))
			return f;
	}
	return NULL;
}

static bool is_same(const struct watch *w, unsigned how, const struct fact_set *before, char *why,
		    size_t size)
{
	struct fact_set now = fact_set_read(w->host, how | (why ? FACTS_WITH_TEXT : 0));
	const struct fact *lost = missing(before, &now), *f = lost ? lost : missing(&now, before);

	if (f && why)
		snprintf(why, size, "%s has '%s' only %s", f->program->name, f->text,
			 lost ? "before" : "after");
	fact_set_free(&now);
	return !f;
}

static bool all_ready(const struct watch *w)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n; i++)
		if (p[i].app <= SDL_APP_CTIMANAGER && p[i].state != SIM_READY && !p[i].deactivated)
			return false;
	return !sim_host_has_replicas(w->host);
}

/* Lets time pass until the copies agree and, with `before`, the facts are those again. */
static bool settle(struct watch *w, enum watch_rule rule, unsigned how,
		   const struct fact_set *before)
{
	const int64_t end_ns = sim_host_now(w->host) + rest_bound(sim_host_options(w->host)->speed);
	char why[sizeof(w->breach.text)] = "a server is not ready, or is stale";
	bool ok = false;

	while (!ok && sim_host_now(w->host) < end_ns) {
		if (!pass(w, ROUND_NS))
			return false;
		ok = all_ready(w) && (!before || is_same(w, how, before, NULL, 0)) &&
		     watch_copies_agree(w, why, sizeof(why));
	}
	if (!ok && before)
		is_same(w, how, before, why, sizeof(why));
	return watch_check(w, rule, ok, "after %s: %s", before ? "a restart" : "random changes",
			   why);
}

/* A request that has timed out may have taken effect, but the application does not repeat it. */
static bool has_uncertain_request(const struct watch *w)
{
	bool any = false;

	for (const struct watch_app *a = w->apps; a; a = a->next)
		for (size_t i = 0; i < a->devices_n; i++) {
			any |= a->devices[i].uncertain;
			for (size_t k = 0; k < a->devices[i].lines_n; k++)
				any |= a->devices[i].lines[k].uncertain;
		}
	return any;
}

void fresh_check(struct watch *w, fresh_change *change)
{
	struct sim_program *p, *ctimanager;
	struct fact_set before;
	struct sim_error ignored;
	struct prng dice;
	unsigned how = 0;

	prng_key(&dice, sim_host_options(w->host)->seed, "explore", "fresh");
	/* Registrations depend on the past with a limit (CMF-11), and after a change, which may apply
	 * only to the next registration or open (USR-06, USR-07). After a fault, an outside phone may
	 * still be waiting to retry a standby. */
	if (prng_chance(&dice, 1, 2) && !watch_crowded(w) && !w->changes_n &&
	    !has_uncertain_request(w) && !watch_parameter(w, "Maximum CTI Connections", 0) &&
	    !(w->outside.listeners_n && w->faulted_ns)) {
		how = FACTS_LOCAL;
		sim_host_end_faults(w->host); /* a crash point may still be set */
	} else {
		reconfigure(w, &dice, change);
		if (!settle(w, WATCH_PEERS, how, NULL))
			return;
	}
	p = any_callmanager(w, &dice);
	if (!p)
		return;
	before = fact_set_read(w->host, how | FACTS_WITH_TEXT);
	ctimanager = sim_host_program_at(w->host, p->node, SDL_APP_CTIMANAGER);
	sim_host_kill(w->host, p, &ignored);
	if (ctimanager)
		sim_host_kill(w->host, ctimanager, &ignored);
	sim_host_revive(w->host, true);
	settle(w, WATCH_FRESH, how, &before);
	fact_set_free(&before);
}
