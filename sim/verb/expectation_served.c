/* Evaluates expect_served. */
#include "sim/verb/expectation_private.h"

#include <stdlib.h>
#include <sys/param.h>

#include "sim/state/deadline.h"
#include "sim/traffic/traffic.h"

#define POLL_NS INT64_C(500000000)

struct traffic *sim_expectation_traffic(const struct sim_expectation *x, struct sim_host *host)
{
	return strlen(x->subject) < 10
		       ? traffic_find(host, (unsigned)strtoul(x->subject, nullptr, 10))
		       : nullptr;
}

static bool has_timed_out(struct sim_expectation *x, const struct traffic *t, int64_t slack_ns)
{
	const int64_t waited_ns = sim_host_now(t->host) - x->began_ns;

	if (x->untimed && waited_ns >= x->within_ns)
		x->within_ns = sim_deadline_of_cluster(t->host) + traffic_check_ns(t);
	return waited_ns >= x->within_ns + slack_ns;
}

static void explain(const struct traffic *t, const struct caller *culprit, struct sdl_text *seen)
{
	const enum caller_outcome outcome = ledger_outcome(t->ledger, culprit);

	sdl_text_put(seen, ". ");
	ledger_tell(t->ledger, culprit, seen);
	ledger_tell_remarks(t->ledger, seen);
	if (outcome == CALLER_FORWARDED || outcome == CALLER_ABANDONED)
		sdl_text_put(seen, " If that is intended, accept \"%s\".",
			     ledger_outcome_name(outcome));
}

int sim_expectation_look_served(struct sim_expectation *x, struct sim_host *host, int64_t slack_ns,
				struct sim_error *err)
{
	struct traffic *t = sim_expectation_traffic(x, host);
	struct sdl_text seen = sdl_text_in(x->seen, sizeof(x->seen));
	struct traffic_result result;
	unsigned accepted;

	if (!t)
		return sim_fail(err, SIM_USAGE, "expect_served: this cluster has no traffic %s",
				x->subject);
	if (traffic_read_outcomes(x->wanted, &accepted, err) < 0)
		return -1;
	if (!x->began_ns)
		x->began_ns = sim_host_now(host);
	result = traffic_check(t, accepted, &seen);
	if (result.verdict == TRAFFIC_UNKNOWN)
		return sim_fail(err, SIM_UNKNOWN, "expect_served: %s", x->seen);
	x->changes = effects_changes(effects_known(host));
	x->caller = result.culprit ? result.culprit->id : 0;
	x->verdict = result.verdict == TRAFFIC_MET ? EXPECTATION_MET : EXPECTATION_FAILED;
	if (result.verdict == TRAFFIC_PENDING && !has_timed_out(x, t, slack_ns)) {
		x->verdict = EXPECTATION_PENDING;
		x->next_ns =
			MIN(sim_host_now(host) + POLL_NS, x->began_ns + x->within_ns + slack_ns);
		return 0;
	}
	if (result.verdict == TRAFFIC_PENDING) {
		x->verdict = EXPECTATION_TIMEOUT;
		traffic_resume(t);
	}
	if (result.culprit) {
		explain(t, result.culprit, &seen);
	} else if (result.verdict == TRAFFIC_MET) {
		sdl_text_put(&seen, ".");
		ledger_tell_remarks(t->ledger, &seen);
	}
	return 0;
}
