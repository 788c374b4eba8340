#include "sim/verify/invariants/watch_gateway.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/srst.h"
#include "sdl/view/fields.h"
#include "sim/phone/phone.h"
#include "sim/state/state.h"
#include "sim/topology/trunk_place.h"
#include "sim/verify/invariants/watch_private.h"

enum { CHANNELS = 32 }; /* that are checked */

struct watch_gateway {
	bool mgcp, preserve, off;
	uint64_t cut;
	int64_t plugged_ns; /* of its last configuration */
	uint32_t channels, at;
	int64_t moved_ns;
	int64_t delay_ns; /* of a delayed switchback; 0: it has another kind */
	uint32_t primary; /* 0 once it has been there; until then it may move at once */
	int64_t asked_ns; /* when a node last accepted it while it was registered with another */
	struct answers {
		int64_t first_ns, last_ns; /* of an unbroken series of answers to its polls */
	} answers[SDL_NODES_MAX + 1];
	struct channel {
		uint32_t call; /* the instance of its process, or 0 */
		GatewayCall__State state;
		bool may_preserve;
	} channel[CHANNELS + 1];
};

static void check_path(struct watch *w, const struct watch_gateway *g, uint32_t node)
{
	watch_check(w, WATCH_GATEWAY_SILENT,
		    w->now_ns == g->plugged_ns || !sim_host_is_virtual(w->host) ||
			    (!g->off && !(g->cut >> node & 1)),
		    "a gateway uses node %u, which it cannot reach", node);
}

static void on_call(struct watch *w, struct watch_gateway *g, uint32_t call, const GatewayCall *m)
{
	struct channel *c = &g->channel[m->channel];
	const bool ends = m->state == GATEWAY_CALL__STATE__Ended;
	struct param_set params;

	if (!c->call && !ends) {
		check_path(w, g, m->node);
		sim_host_params(w->host, (uint8_t)m->node, &params);
		*c = (struct channel){
			call, m->state,
			g->mgcp || (g->preserve && param_value(&params, PARAM_PRESERVE_H323_CALLS))
		};
		watch_check(w, WATCH_GATEWAY_CHANNELS, !g->channels || m->channel <= g->channels,
			    "a gateway uses channel %u of %u", m->channel, g->channels);
	}
	watch_check(w, WATCH_GATEWAY_CHANNELS,
		    (!c->call || (c->call == call && m->state >= c->state)) &&
			    ends == (m->cause != 0),
		    "channel %u goes from state %d to %d, with cause %u", m->channel, c->state,
		    m->state, m->cause);
	if (m->state == GATEWAY_CALL__STATE__Preserved)
		watch_check(w, WATCH_GATEWAY_PRESERVES,
			    c->may_preserve && c->state >= GATEWAY_CALL__STATE__Connected,
			    "channel %u is preserved in state %d", m->channel, c->state);
	c->state = m->state;
	c->call = ends ? 0 : call;
}

/* GWY-03. One interval without an answer restarts the delay, and so does the loss of the link. */
static void on_node(struct watch *w, struct watch_gateway *g, const struct sdl_record_entry *e)
{
	const int64_t interval_ns = param_ns(&w->phone_params, PARAM_GATEWAY_KEEPALIVE_INTERVAL);
	const bool registered = g->at && !srst_is_router(g->at);
	struct answers *a = &g->answers[e->from.node];

	/* Answers that arrive while it is still registering with another node count too. */
	if (g->at == e->from.node || (!registered && e->number == SIG_GatewayRegisterAck)) {
		*a = (struct answers){ 0 };
	} else if (e->number == SIG_GatewayRegisterAck) {
		g->asked_ns = w->now_ns;
	} else {
		if (!a->first_ns || (w->now_ns - a->last_ns > interval_ns * 5 / 2 &&
				     !watch_same_instant(w, e->node, e->app, a->last_ns)))
			a->first_ns = w->now_ns;
		a->last_ns = w->now_ns;
		watch_check(w, WATCH_GATEWAY_WAITS,
			    !registered ||
				    w->now_ns - MAX(MAX(a->first_ns, g->moved_ns), w->faulted_ns) <
					    g->delay_ns + 3 * interval_ns,
			    "a gateway has not returned to node %u", e->from.node);
	}
}

static void check_switchback(struct watch *w, struct watch_gateway *g, uint32_t node)
{
	const int64_t waited_ns = w->now_ns - g->answers[node].first_ns;

	if (g->asked_ns == w->now_ns && !g->primary)
		watch_check(w, WATCH_GATEWAY_WAITS,
			    g->answers[node].first_ns && waited_ns >= g->delay_ns,
			    "a gateway returns to node %u after %lld ms instead of %lld ms", node,
			    (long long)(waited_ns / 1000000), (long long)(g->delay_ns / 1000000));
	if (node == g->primary)
		g->primary = 0;
}

static void on_signal(struct watch *w, struct watch_gateway *g, const struct sdl_record_entry *e,
		      const void *msg)
{
	const GatewayPlug *plug = msg;
	const GatewayCall *call = msg;
	const SdlLinkStatus *link = msg;
	const GatewayRegistration *moved = msg;
	const bool arrives = e->number == SIG_GatewayRegistered;

	if (e->number == SIG_GatewayPlug) {
		if (!g->plugged_ns && plug->n_group)
			g->primary = plug->group[0];
		g->delay_ns = plug->switchback == GATEWAY_PLUG__SWITCHBACK__DELAYED
				      ? plug->switchback_s * INT64_C(1000000000) /
						sim_host_options(w->host)->speed
				      : 0;
		g->mgcp = plug->mgcp;
		g->preserve = plug->preserve;
		g->off = plug->off;
		g->cut = plug->cut;
		g->channels = plug->channels;
		g->plugged_ns = w->now_ns;
	} else if (e->number == SIG_SdlLinkOutOfService) {
		if (link->node <= SDL_NODES_MAX)
			g->answers[link->node].first_ns = 0;
	} else if (e->number != SIG_GatewayCall) {
		watch_check(w, WATCH_GATEWAY_ONE_NODE, g->at == (arrives ? 0 : moved->node),
			    "a gateway at node %u %s node %u", g->at, arrives ? "joins" : "leaves",
			    moved->node);
		if (arrives)
			check_path(w, g, moved->node);
		if (arrives && g->delay_ns && moved->node <= SDL_NODES_MAX)
			check_switchback(w, g, moved->node);
		g->at = arrives ? moved->node : 0;
		g->moved_ns = w->now_ns;
	} else if (call->channel <= CHANNELS) {
		on_call(w, g, e->from.inst, call);
	}
}

void watch_gateway_entry(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	if (e->kind == SDL_REC_START)
		w->gateways_n = 0;
	if ((e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN) || e->to.type != PHONES_GATEWAY)
		return;
	if ((e->number == SIG_GatewayKeepAliveAck || e->number == SIG_GatewayRegisterAck) &&
	    e->to.inst <= w->gateways_n && w->gateways[e->to.inst - 1].delay_ns &&
	    e->from.node <= SDL_NODES_MAX)
		on_node(w, &w->gateways[e->to.inst - 1], e);
	if (e->number != SIG_GatewayPlug && e->number != SIG_GatewayCall &&
	    e->number != SIG_GatewayRegistered && e->number != SIG_GatewayUnregistered &&
	    e->number != SIG_SdlLinkOutOfService)
		return;
	if (e->number == SIG_GatewayPlug && e->to.inst == w->gateways_n + 1) {
		w->gateways = checked_realloc(w->gateways, e->to.inst * sizeof(*w->gateways));
		w->gateways[w->gateways_n++] = (struct watch_gateway){ 0 };
	}
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m && e->to.inst <= w->gateways_n)
		on_signal(w, &w->gateways[e->to.inst - 1], e, m);
	sdl_fields_free(&m);
}

/* Gateways start in the order of the topology. */
static const struct watch_gateway *followed(const struct watch *w, const struct db_gateway *g)
{
	static const struct watch_gateway unknown = { .off = true };
	const size_t i = (size_t)(g - w->topology->gateways);

	return i < w->gateways_n ? &w->gateways[i] : &unknown;
}

uint8_t watch_gateway_node(const struct watch *w, const struct db_gateway *g, int64_t *since_ns)
{
	*since_ns = followed(w, g)->moved_ns;
	return (uint8_t)followed(w, g)->at;
}

bool watch_gateway_reaches(const struct watch *w, const struct db_gateway *g, uint8_t node)
{
	return !followed(w, g)->off && !(followed(w, g)->cut >> node & 1);
}

/* NULL if the gateway has quiesced. */
static const char *flaw_of(const struct watch *w, const struct cluster_state *s,
			   const struct db_gateway *g)
{
	const struct sim_topology *t = sim_host_options(w->host)->topology;
	const struct state_process *self = state_next(s, NULL, g->name, ROLE_GATEWAY);
	const struct state_process *server = state_next(s, NULL, g->name, ROLE_TRUNK);
	uint32_t nodes[SIM_TOPOLOGY_MEMBERS], best = 0;

	if (!self || self->details->busy || state_next(s, NULL, g->name, ROLE_CHANNEL) ||
	    state_next(s, NULL, g->name, ROLE_GATEWAY_CALL))
		return "still has a call";
	if (!db_gateway_is_mgcp(g))
		return self->phase == PHASE_STANDBY ? NULL : "is not ready";
	if ((server ? server->program->node : 0) != (srst_is_router(self->at) ? 0 : self->at) ||
	    (server && state_next(s, server, g->name, ROLE_TRUNK)))
		return "and the nodes disagree about its registration";
	for (size_t i = sim_gateway_nodes(t, g, nodes); i-- > 0;) {
		const struct state_program *p =
			state_program_at(s, (uint8_t)nodes[i], SDL_APP_CALLMANAGER);

		best = p && p->state == SIM_READY ? nodes[i] : best;
	}
	/* While a server is down, a node may not have the present groups. */
	if ((server && g->switchback > GATEWAY_PLUG__SWITCHBACK__IMMEDIATE) ||
	    (w->partial && self->details->refused.text))
		return NULL;
	return self->at == (best ? best : sim_gateway_router(t, g)) ? NULL
								    : "is not at its best node";
}

bool watch_gateways_rest(const struct watch *w, char *why, size_t size)
{
	const struct sim_topology *t = sim_host_options(w->host)->topology;
	const char *flaw = NULL;

	for (size_t i = 0; i < t->gateways_n && !flaw; i++) {
		struct cluster_state *s = state_read(w->host, t->gateways[i].name);

		if (sim_gateway_named(t, t->gateways[i].name))
			flaw = flaw_of(w, s, &t->gateways[i]);
		if (flaw)
			snprintf(why, size, "%s %s", t->gateways[i].name, flaw);
		state_destroy(&s);
	}
	return !flaw;
}
