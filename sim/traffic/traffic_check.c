/* expect_served, and a traffic as JSON. */
#include "sim/traffic/traffic.h"

#include <string.h>
#include <sys/param.h>

#include "sim/base/json_text.h"

#define ALWAYS_ACCEPTED (1U << CALLER_SERVED | 1U << CALLER_LOST)
#define SPARE_NS	INT64_C(10000000000)

int traffic_read_outcomes(const char *names, unsigned *outcomes, struct sim_error *err)
{
	*outcomes = 0;
	for (size_t n; *(names += strspn(names, ", ")); names += n) {
		enum caller_outcome o = CALLER_SERVED;

		n = strcspn(names, ", ");
		while (o < CALLER_OUTCOMES && (strlen(ledger_outcome_name(o)) != n ||
					       strncmp(ledger_outcome_name(o), names, n) != 0))
			o++;
		if (o == CALLER_OUTCOMES)
			return sim_fail(err, SIM_USAGE,
					"expect_served: there is no outcome '%.*s'; accept "
					"forwarded, refused, abandoned, dropped or stranded",
					(int)n, names);
		*outcomes |= 1U << o;
	}
	return 0;
}

int64_t traffic_check_ns(const struct traffic *t)
{
	return t->plan.patience_ns + 2 * t->plan.interval_ns + SPARE_NS;
}

void traffic_resume(struct traffic *t)
{
	if (t->state == TRAFFIC_PAUSED)
		t->state = TRAFFIC_FLOWS;
}

/* Only a caller who arrives after a failover shows that it has succeeded. */
static bool has_shown_recovery(const struct traffic *t)
{
	const struct ledger *l = t->ledger;
	const struct caller *last = l->callers_n ? l->callers[l->callers_n - 1] : nullptr;
	const int64_t now_ns = sim_host_now(t->host);
	struct effects *effects = effects_known(t->host);

	if (!last || last->dialed_ns <= l->failover_ns || ledger_is_failing_over(l))
		return false;
	if (effects_hindrance(effects, last->device, now_ns).kind == EFFECT_FAILOVER)
		return false;
	return !effects_fault_between(effects, last->dialed_ns, now_ns + 1);
}

/* Until an application has finished with a caller, its answer may only be the greeting of a queue. */
static const struct caller *first_waiting(const struct ledger *l)
{
	const bool undecided = !l->needs_person && l->active && l->active == l->callers[0];

	for (const struct caller *c = l->active; c; c = c->next)
		if (undecided || ledger_outcome(l, c) == CALLER_WAITING)
			return c;
	return nullptr;
}

/* A fault that excuses the latest caller has yet to end, or to become a lasting outage. */
static bool is_last_excused(const struct ledger *l)
{
	return l->callers_n && l->callers[l->callers_n - 1]->excuse.fault &&
	       ledger_outcome(l, l->callers[l->callers_n - 1]) != CALLER_SERVED;
}

static bool has_missed_fault(const struct traffic *t)
{
	const struct ledger *l = t->ledger;
	int64_t ended_ns = 0;

	for (size_t i = 0; i < l->callers_n; i++)
		ended_ns = MAX(ended_ns, l->callers[i]->ended_ns);
	return !l->active &&
	       effects_fault_between(effects_known(t->host), ended_ns, sim_host_now(t->host) + 1);
}

/* A stranded caller tells more than the refusals that it may have caused. */
static const struct caller *find_culprit(const struct ledger *l, unsigned accepted)
{
	const struct caller *first = nullptr;

	for (size_t i = 0; i < l->callers_n; i++) {
		const enum caller_outcome outcome = ledger_outcome(l, l->callers[i]);

		if ((accepted | ALWAYS_ACCEPTED) & 1U << outcome)
			continue;
		if (outcome == CALLER_STRANDED)
			return l->callers[i];
		first = first ? first : l->callers[i];
	}
	return first;
}

static bool has_only_losses(const struct ledger *l)
{
	for (size_t i = 0; i < l->callers_n; i++)
		if (ledger_outcome(l, l->callers[i]) != CALLER_LOST)
			return false;
	return true;
}

static struct traffic_result judge(const struct traffic *t, unsigned accepted,
				   struct sdl_text *seen)
{
	const struct ledger *l = t->ledger;
	const struct caller *culprit = find_culprit(l, accepted);

	if (l->incomplete) {
		sdl_text_put(seen, "event log entries were overwritten before they were read");
		return (struct traffic_result){ .verdict = TRAFFIC_UNKNOWN };
	}
	sdl_text_put(seen, "%s had ", t->plan.to);
	ledger_tell_totals(l, seen);
	if (culprit)
		return (struct traffic_result){ TRAFFIC_FAILED, culprit };
	if (t->unplaced) {
		sdl_text_put(seen,
			     "; %u more found none of the %zu phones free, so add phones or call "
			     "from a gateway",
			     t->unplaced, json_array_size(t->plan.from));
		return (struct traffic_result){ .verdict = TRAFFIC_FAILED };
	}
	if (has_only_losses(l)) {
		sdl_text_put(seen, ", so nothing was tested");
		return (struct traffic_result){ .verdict = TRAFFIC_FAILED };
	}
	if (t->state == TRAFFIC_STOPPED && has_missed_fault(t)) {
		sdl_text_put(seen, ", but all had left before the last fault");
		return (struct traffic_result){ .verdict = TRAFFIC_FAILED };
	}
	return (struct traffic_result){ .verdict = TRAFFIC_MET };
}

struct traffic_result traffic_check(struct traffic *t, unsigned accepted, struct sdl_text *seen)
{
	const struct caller *waiting;

	ledger_update(t->ledger);
	if (t->state == TRAFFIC_FLOWS && !has_shown_recovery(t)) {
		sdl_text_put(seen, t->ledger->callers_n
					   ? "no caller has arrived since the last failover"
					   : "no caller has arrived yet");
		return (struct traffic_result){ .verdict = TRAFFIC_PENDING };
	}
	waiting = first_waiting(t->ledger);
	if (waiting) {
		if (t->state == TRAFFIC_FLOWS)
			t->state = TRAFFIC_PAUSED;
		sdl_text_put(seen, "caller %u is still waiting", waiting->id);
		return (struct traffic_result){ TRAFFIC_PENDING, waiting };
	}
	traffic_resume(t);
	if (t->state == TRAFFIC_FLOWS && is_last_excused(t->ledger) &&
	    !find_culprit(t->ledger, accepted)) {
		sdl_text_put(seen, "no caller has been served since the last fault");
		return (struct traffic_result){ .verdict = TRAFFIC_PENDING };
	}
	return judge(t, accepted, seen);
}

json_t *traffic_json(const struct traffic *t, bool stories)
{
	json_t *json = json_pack("{s:i, s:o, s:i}", "id", (int)t->id, "to",
				 sim_json_text(t->plan.to), "unplaced", (int)t->unplaced);

	ledger_update(t->ledger);
	json_object_update_new(json, ledger_json(t->ledger, stories));
	return json;
}

json_t *traffic_report(const struct sim_host *host)
{
	json_t *all = json_array();

	for (const struct traffic *t = traffic_first(host); t; t = t->next) {
		json_t *json;

		if (!t->ledger->callers_n || t->unlisted)
			continue;
		json = traffic_json(t, true);
		json_object_set_new(json, "began_ns", json_integer(t->ledger->began_ns));
		json_array_append_new(all, json);
	}
	return all;
}
