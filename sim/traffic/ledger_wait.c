/* The agents, and how long each caller waits although the cluster works and one of them is free. */
#include "sim/traffic/ledger_private.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sim/topology/topology.h"

/* The cluster is examined at most this often, which is shorter than any failover counts. */
#define LOOK_NS (SECOND_NS / 10)
/* Callers who arrive closer together can change places on their way. */
#define LATER_NS (5 * SECOND_NS)

/* ---- agents ---- */

struct ledger_agent *ledger_agent(const struct ledger *l, const char *device)
{
	struct ledger_agent *agent;

	HASH_FIND_STR(l->agents, device, agent);
	return agent;
}

/* A port that leaves a call ringing is still free to answer it. */
static bool has_call(const struct ledger_agent *agent, const struct call_device *device)
{
	for (const struct call_party *p = device ? device->parties : nullptr; p; p = p->device_next)
		if (call_party_is_present(p) && (agent->person || !call_party_rings(p)))
			return true;
	return false;
}

static bool is_registered(const struct ledger *l, const struct ledger_agent *agent)
{
	return state_server(effects_state(l->effects), agent->name);
}

struct ledger_agent *ledger_add_agent(struct ledger *l, const char *device, bool person)
{
	struct ledger_agent *agent = ledger_agent(l, device);
	const size_t length = strlen(device);

	if (agent)
		return agent;
	agent = checked_calloc(1, sizeof(*agent) + length + 1);
	memcpy(agent->name, device, length);
	agent->person = person;
	agent->available = is_registered(l, agent);
	if (!has_call(agent, calls_device(ledger_calls(l), device)))
		agent->free_ns = sim_host_now(l->host);
	HASH_ADD_KEYPTR(hh, l->agents, agent->name, length, agent);
	return agent;
}

void ledger_name_agent(struct ledger *l, const char *phone)
{
	ledger_add_agent(l, phone, true)->named = true;
	l->named_agents = l->needs_person = true;
}

/* Whether callers wait for this agent. Others have only answered a forwarded call, or one in a queue. */
static bool is_awaited(const struct ledger *l, const struct ledger_agent *agent)
{
	if (l->named_agents)
		return agent->named;
	return agent->calls && agent->person == l->needs_person;
}

/* ---- neglect ---- */

/* Since when the agent has been free in a working cluster; 0 = it is not. */
static int64_t ready_ns(const struct ledger *l, const struct ledger_agent *agent)
{
	if (!l->working_ns || !agent->free_ns || !agent->available || !is_awaited(l, agent))
		return 0;
	return MAX(agent->free_ns, l->working_ns);
}

/* The rest of the cluster can work while a fault has hit this call, or the phone at which it rings. */
static bool is_hindered(const struct ledger *l, const struct caller *c, int64_t now_ns)
{
	if (c->excuse.fault)
		return true;
	return c->stage == STAGE_RINGING && effects_hindrance(l->effects, c->at, now_ns).kind;
}

static void neglect(const struct ledger *l, struct caller *c, const struct ledger_agent *agent,
		    int64_t since_ns, int64_t now_ns)
{
	const int64_t ns = now_ns - MAX(since_ns, c->routed_ns);

	if (!c->routed_ns || ns <= c->neglect_ns || is_hindered(l, c, now_ns))
		return;
	c->neglect_ns = ns;
	c->neglected_by = agent;
}

/* The agent is about to stop being ready. */
static void end_readiness(struct ledger *l, const struct ledger_agent *agent, int64_t now_ns)
{
	const int64_t since_ns = ready_ns(l, agent);

	for (struct caller *c = since_ns ? l->active : nullptr; c; c = c->next)
		if (caller_is_waiting(l, c))
			neglect(l, c, agent, since_ns, now_ns);
}

void ledger_agent_changed(struct ledger *l, const struct call_device *device)
{
	struct ledger_agent *agent = ledger_agent(l, device->name);

	if (!agent)
		return;
	if (has_call(agent, device)) {
		end_readiness(l, agent, ledger_now(l));
		agent->free_ns = 0;
	} else if (!agent->free_ns) {
		agent->free_ns = ledger_now(l);
	}
}

void ledger_end_wait(struct ledger *l, struct caller *c, int64_t now_ns)
{
	bool any = false;

	for (const struct ledger_agent *agent = l->agents; agent; agent = agent->hh.next) {
		any |= is_awaited(l, agent);
		if (ready_ns(l, agent))
			neglect(l, c, agent, ready_ns(l, agent), now_ns);
	}
	/* If nobody has ever answered, nobody is busy. */
	if (!any && l->working_ns)
		neglect(l, c, nullptr, l->working_ns, now_ns);
}

/* A queue that is rebuilt after a failover may have another order. */
static void overtake(struct ledger *l, const struct caller *by)
{
	if (!l->working_ns || by->dialed_ns < l->working_ns)
		return;
	for (struct caller *c = l->active; c && c->dialed_ns + LATER_NS < by->dialed_ns;
	     c = c->next)
		c->overtaken += caller_is_waiting(l, c) &&
				(c->stage == STAGE_OFFERED || c->stage == STAGE_QUEUED);
}

/* A greeting, a menu and an agent's wrap-up time all keep a caller waiting while somebody is free. */
static void learn_usual(struct ledger *l, const struct caller *c)
{
	if (!l->disturbed) {
		l->healthy.known = true;
		l->healthy.neglect_ns = MAX(l->healthy.neglect_ns, c->neglect_ns);
		l->healthy.overtakes |= c->overtaken > 0;
	}
	if (!c->disturbed && (!l->best.known || c->neglect_ns < l->best.neglect_ns))
		l->best = (struct ledger_usual){ .known = true, .neglect_ns = c->neglect_ns };
}

void ledger_answered(struct ledger *l, struct caller *c, struct ledger_agent *agent)
{
	if (c->diverted_ns && !agent->named)
		return;
	ledger_end_wait(l, c, ledger_now(l));
	learn_usual(l, c);
	overtake(l, c);
	agent->calls++;
	agent->calls_of_all = ++l->answered;
	agent->last_ns = ledger_now(l);
}

/* ---- whether the cluster works ---- */

static struct effect_hindrance examine(struct ledger *l, const char *device, int64_t now_ns)
{
	const struct effect_hindrance h = effects_hindrance(l->effects, device, now_ns);

	if (h.kind == EFFECT_FAILOVER)
		l->failover_ns = now_ns;
	if (h.until_ns)
		l->look_ns = MIN(l->look_ns, h.until_ns);
	l->disturbed |= h.kind != EFFECT_UNHINDERED;
	return h;
}

static void note_lack(struct ledger *l, const char *fault, int64_t now_ns)
{
	if (fault) {
		l->lack.fault = fault;
		l->lack.until_ns = INT64_MAX;
	} else {
		l->lack.until_ns = MIN(l->lack.until_ns, now_ns);
	}
}

static void examine_agents(struct ledger *l, int64_t now_ns)
{
	const char *fault = nullptr;
	bool any_free = false;

	for (struct ledger_agent *agent = l->agents; agent; agent = agent->hh.next) {
		const struct effect_hindrance h = examine(l, agent->name, now_ns);
		const bool available = !h.kind && is_registered(l, agent);

		if (agent->available && !available)
			end_readiness(l, agent, now_ns);
		if (!agent->available && available && agent->free_ns)
			agent->free_ns = now_ns;
		agent->available = available;
		if (!agent->person || !is_awaited(l, agent))
			continue;
		any_free |= available && agent->free_ns;
		if (h.kind == EFFECT_FAILOVER && h.part == EFFECT_CALLMANAGER)
			fault = h.fault;
	}
	note_lack(l, any_free ? nullptr : fault, now_ns);
}

static void stop_working(struct ledger *l, int64_t now_ns)
{
	for (struct caller *c = l->active; c; c = c->next) {
		if (caller_is_waiting(l, c))
			ledger_end_wait(l, c, now_ns);
		c->disturbed = true;
	}
	l->working_ns = 0;
}

void ledger_look(struct ledger *l, int64_t now_ns)
{
	const uint64_t changes = effects_changes(l->effects);
	bool works = true;

	if (changes != l->changes)
		l->look_ns = MIN(l->look_ns, l->looked_ns + LOOK_NS);
	if (now_ns < l->look_ns)
		return;
	/* A failover lasts until the look that no longer finds it. */
	if (ledger_is_failing_over(l))
		l->failover_ns = now_ns - 1;
	l->changes = changes;
	l->looked_ns = now_ns;
	l->look_ns = INT64_MAX;
	for (const struct ledger_device *d = l->path; d; d = d->hh.next)
		if (examine(l, d->name, now_ns).kind)
			works = false;
	examine_agents(l, now_ns);
	if (l->working_ns && !works)
		stop_working(l, now_ns);
	else if (!l->working_ns && works)
		l->working_ns = now_ns;
}
