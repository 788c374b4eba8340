/* Judges callers and agents from the facts that the ledger has recorded. */
#include "sim/traffic/ledger_private.h"

/* One later caller can be ahead by chance. */
#define OVERTAKEN_MIN 2
/* An agent is idle once both its usual share of the calls and an even share would have been this many. */
#define MISSED_CALLS_MIN 10

int64_t ledger_served_ns(const struct ledger *l, const struct caller *c)
{
	if (c->diverted_ns && !(c->agent && c->agent->named))
		return 0;
	if (c->served_ns || l->needs_person)
		return c->served_ns;
	return c->answered_ns;
}

static const struct ledger_usual *usual_of(const struct ledger *l)
{
	return l->healthy.known ? &l->healthy : &l->best;
}

static int64_t too_long_ns(const struct ledger *l)
{
	return usual_of(l)->neglect_ns + l->margin_ns;
}

static bool is_stranded(const struct ledger *l, const struct caller *c)
{
	const bool ignored = c->ignored || c->end == END_IGNORED;

	/* A menu may have led to somebody else, and it is not known how long that takes. */
	if (c->diverted_ns && c->diverted_ns == c->served_ns && !usual_of(l)->known)
		return false;
	if (c->neglect_ns > too_long_ns(l))
		return true;
	if (ignored && !c->excuse.fault && c->neglect_ns)
		return true;
	return c->overtaken >= OVERTAKEN_MIN && !usual_of(l)->overtakes;
}

bool ledger_strands(struct ledger *l, struct caller *c)
{
	ledger_update(l);
	if (!c->stranded_ns && caller_is_waiting(l, c)) {
		ledger_end_wait(l, c, sim_host_now(l->host));
		if (is_stranded(l, c))
			c->stranded_ns = sim_host_now(l->host);
	}
	return c->stranded_ns;
}

static enum caller_outcome after_service(const struct ledger *l, const struct caller *c)
{
	const struct ledger_agent *agent = c->agent;

	if (c->stage != STAGE_GONE)
		return CALLER_SERVED;
	if (c->excuse.fault)
		return CALLER_LOST;
	if (c->end == END_HUNG_UP)
		return CALLER_SERVED;
	/* An application, and a party outside the simulation, decide themselves when they are done. */
	if (c->end == END_TURNED_AWAY &&
	    !state_next(effects_state(l->effects), nullptr, agent->name, ROLE_PHONE))
		return CALLER_SERVED;
	return CALLER_DROPPED;
}

enum caller_outcome ledger_outcome(const struct ledger *l, const struct caller *c)
{
	if (c->stranded_ns)
		return CALLER_STRANDED;
	if (ledger_served_ns(l, c))
		return after_service(l, c);
	if (c->stage != STAGE_GONE && !c->diverted_ns)
		return CALLER_WAITING;
	if (is_stranded(l, c))
		return CALLER_STRANDED;
	if (c->diverted_ns)
		return CALLER_FORWARDED;
	if (c->excuse.fault)
		return CALLER_LOST;
	return c->end == END_HUNG_UP ? CALLER_ABANDONED : CALLER_REFUSED;
}

/* Whether a caller has waited too long while the agent was free. */
static bool has_neglected(const struct ledger *l, const struct ledger_agent *agent)
{
	for (size_t i = l->callers_n; i-- > 0;) {
		const struct caller *c = l->callers[i];

		if (c->dialed_ns < agent->free_ns)
			return false;
		if (c->neglect_ns > too_long_ns(l))
			return true;
	}
	return false;
}

bool ledger_is_idle(const struct ledger *l, const struct ledger_agent *agent)
{
	const uint64_t since = l->answered - agent->calls_of_all;

	if (!agent->free_ns || !agent->available || (!agent->named && !agent->calls))
		return false;
	if (agent->person != l->needs_person)
		return false;
	if (has_neglected(l, agent))
		return true;
	return l->disturbed && agent->calls &&
	       since >= (uint64_t)MISSED_CALLS_MIN * HASH_COUNT(l->agents) &&
	       agent->calls * since >= (uint64_t)MISSED_CALLS_MIN * agent->calls_of_all;
}
