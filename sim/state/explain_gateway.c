/* Why a gateway is where it is, and what a failure would do to its calls. */
#include "sim/state/explain_private.h"

#include "common/base/cause.h"
#include "common/base/gateway_timer.h"
#include "common/base/srst.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/host/fault/wiring.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"

struct subject {
	const struct db_gateway *is;
	const struct state_process *self;
	unsigned site;
	struct param_set params;
};

static bool explain_path(struct state_explanation *x, const struct subject *g, uint8_t node)
{
	const struct state_program *p = state_program_at(x->state, node, SDL_APP_CALLMANAGER);

	if (p && sim_host_is_cut_outside(x->state->host, p->is, g->is->name))
		return explain_outside_obstacle(x, g->is->name, g->site, node);
	return explain_obstacle(x, g->self->program, g->site, node, SDL_APP_CALLMANAGER);
}

/* Returns the first node above that rank that it can use, or 0. */
static uint8_t explain_members(struct state_explanation *x, const struct subject *g, unsigned rank)
{
	for (unsigned i = 0; i < rank; i++)
		if (!explain_path(x, g, g->self->group[i]))
			return g->self->group[i];
	return 0;
}

static void explain_switchback(struct state_explanation *x, const struct subject *g, uint8_t better)
{
	const int policy = (int)g->is->switchback;

	if (policy == GATEWAY_PLUG__SWITCHBACK__NEVER)
		STEP(CONFIGURATION, ADMINISTRATOR, -1, "It is configured never to switch back.");
	else if (policy == GATEWAY_PLUG__SWITCHBACK__DELAYED)
		STEP(DISTRUST, TIMER, -1, "It switches back when %s has responded for %d min.",
		     NODE(better), g->is->switchback_delay);
	else if (policy == GATEWAY_PLUG__SWITCHBACK__SCHEDULED)
		STEP(CONFIGURATION, TIMER, -1, "It switches back to %s at %s UTC.", NODE(better),
		     g->is->switchback_time ? g->is->switchback_time : "00:00");
	else if (policy == GATEWAY_PLUG__SWITCHBACK__GRACEFUL && g->self->details->busy)
		STEP(CALL, CALL, -1, "It switches back to %s when its last call has ended.",
		     NODE(better));
	else
		DUE(UNDER_WAY, "polls", state_timer(g->self, SIG_GatewayKeepAliveTimer),
		    "It switches back when %s answers its next poll.", NODE(better));
}

/* Whether the node has answered, and does not have the gateway's registration. */
static bool is_unlisted(const struct state_explanation *x, const struct subject *g, uint8_t node)
{
	const struct state_program *server = state_program_at(x->state, node, SDL_APP_CALLMANAGER);

	STATE_EACH (p, x->state, g->is->name, ROLE_TRUNK)
		if (p->program == server && p->details->service != SERVICE_NONE)
			return false;
	return server && server->source == SOURCE_ANSWER;
}

static void explain_mgcp(struct state_explanation *x, const struct subject *g)
{
	const uint8_t at = g->self->at;
	const bool registered = at && !srst_is_router(at);
	const int64_t left_ns = state_timer(g->self, SIG_GatewaySilenceTimer);
	uint8_t better;

	if (registered && is_unlisted(x, g, at) &&
	    !explain_is_blocked(x->state, g->self->program, g->site, at, SDL_APP_CALLMANAGER) &&
	    !sim_host_is_cut_outside(x->state->host,
				     state_program_at(x->state, at, SDL_APP_CALLMANAGER)->is,
				     g->is->name)) {
		STEP(UNDER_WAY, ANSWER, -1,
		     "It believes that it is registered with %s, which no longer lists it. It "
		     "registers again when it notices that.",
		     NODE(at));
		return;
	}
	if (registered)
		FACT("It is registered with %s.", NODE(at));
	else if (at)
		FACT("It is in fallback, so it sends its calls to %s.", NODE(at));
	else
		FACT("It is not registered, so new calls fail.");
	if (at && !explain_path(x, g, at)) {
		x->server = state_program_at(x->state, at, SDL_APP_CALLMANAGER);
		x->standing =
			registered && !state_rank(g->self, at) ? STANDING_HOME : STANDING_AWAY;
	} else if (registered) {
		DUE(NOTHING, "gives up", left_ns,
		    "It gives %s up within %s. New calls fail until then.", NODE(at),
		    LASTS(left_ns));
		return;
	}
	if (x->standing == STANDING_HOME)
		return;
	better = explain_members(x, g, state_rank(g->self, at));
	if (!better)
		NEXT(SERVER, -1, "It polls the %snodes of its group.", registered ? "better " : "");
	else if (g->self->details->refused.text)
		STEP(REFUSED, ADMINISTRATOR, -1, "%s does not know the gateway, and rejects it.",
		     NODE(better));
	else if (registered)
		explain_switchback(x, g, better);
	else
		STEP(UNDER_WAY, ANSWER, -1, "It registers when %s responds.", NODE(better));
	if (srst_is_router(at) && db_gateway_is_isdn(g->is))
		FACT("Its ISDN calls drop when it registers again.");
}

static void explain_h323(struct state_explanation *x, const struct subject *g)
{
	const uint8_t member = explain_members(x, g, g->self->group_n);
	const uint8_t router = g->self->details->router;
	const uint8_t node = member || !router || explain_path(x, g, router) ? member : router;

	if (node) {
		FACT("It does not register. Inbound calls go to %s.", NODE(node));
		x->server = state_program_at(x->state, node, SDL_APP_CALLMANAGER);
		x->standing = member && !state_rank(g->self, node) ? STANDING_HOME : STANDING_AWAY;
	}
	if (x->standing != STANDING_HOME)
		NEXT(SERVER, -1,
		     "Each call tries the nodes in order, and waits %s for a silent one.",
		     LASTS(gateway_timeout_ns(&g->params, PARAM_H225_CONNECT_TIMEOUT)));
	if (!g->is->preserve)
		FACT("A call drops if it loses a node, because the gateway does not have "
		     "'preserve'.");
	if (!param_value(&g->params, PARAM_PRESERVE_H323_CALLS))
		FACT("%s Allow Peer to Preserve H.323 Calls is false.",
		     g->is->preserve ? "A call drops if it loses a node, because" : "Also,");
}

static void explain_last_call(struct state_explanation *x, const struct subject *g)
{
	const uint32_t cause = g->self->cause;

	FACT("The last inbound call failed with cause %u%s.", cause,
	     cause == CAUSE_CALL_NOCIRCAVAIL ? ": no channel was free"
	     : cause == CAUSE_CALL_UNALLOCATEDNUMBER
		     ? ": the number was not found; check significant_digits, prefix and css"
		     : "");
}

void state_explain_gateway(struct state_explanation *x, const char *name)
{
	const struct sim_topology *t = sim_host_options(x->state->host)->topology;
	const struct state_program *phones =
		state_program_at(x->state, SIM_NODE_PHONES, SDL_APP_PHONES);
	struct subject g = { .is = sim_topology_gateway(t, name) };
	int64_t boot_ns;

	x->standing = STANDING_OUT;
	if (!g.is || !phones)
		return;
	g.self = state_next(x->state, NULL, g.is->name, ROLE_GATEWAY);
	boot_ns = g.self ? state_timer(g.self, SIG_GatewayBootTimer) : -1;
	g.site = sim_site_of_pool(t, g.is->pool, NULL);
	sim_host_params(x->state->host, SIM_NODE_PHONES, &g.params);
	if (sim_host_is_unplugged(x->state->host, g.is->name))
		explain_unplugged(x, g.is->name);
	else if (explain_failure(x, phones))
		NEXT(SERVER, -1, "That program simulates the gateway.");
	else if (boot_ns >= 0)
		DUE(UNDER_WAY, "has booted", boot_ns, "It is booting, and will be ready in %s.",
		    LASTS(boot_ns));
	else if (!g.self || g.self->phase == PHASE_OFF || g.self->phase == PHASE_STARTING)
		STEP(UNDER_WAY, TURN, -1, "It is being switched on.");
	else if (!g.self->group_n)
		STEP(CONFIGURATION, ADMINISTRATOR, -1, "Its CallManager group has no members.");
	else
		(db_gateway_is_mgcp(g.is) ? explain_mgcp : explain_h323)(x, &g);
	if (g.self && g.self->cause)
		explain_last_call(x, &g);
	if (x->standing == STANDING_OUT) /* what follows would read like the cause */
		return;
	if (g.is->srst_patterns && !sim_gateway_router(t, g.is))
		FACT("Its SRST patterns have no effect, because its site has no SRST router.");
	else if (!g.is->srst_patterns && g.site && t->sites[g.site - 1].router)
		FACT("It has no SRST patterns, so phones in SRST cannot use it.");
}
