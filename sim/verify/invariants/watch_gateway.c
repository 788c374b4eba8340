#include "sim/verify/invariants/watch_gateway.h"

#include <string.h>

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

static void on_signal(struct watch *w, struct watch_gateway *g, const struct sdl_record_entry *e,
		      const void *msg)
{
	const GatewayPlug *plug = msg;
	const GatewayCall *call = msg;
	const GatewayRegistration *moved = msg;
	const bool arrives = e->number == SIG_GatewayRegistered;

	if (e->number == SIG_GatewayPlug) {
		g->mgcp = plug->mgcp;
		g->preserve = plug->preserve;
		g->off = plug->off;
		g->cut = plug->cut;
		g->channels = plug->channels;
		g->plugged_ns = w->now_ns;
	} else if (e->number != SIG_GatewayCall) {
		watch_check(w, WATCH_GATEWAY_ONE_NODE, g->at == (arrives ? 0 : moved->node),
			    "a gateway at node %u %s node %u", g->at, arrives ? "joins" : "leaves",
			    moved->node);
		if (arrives)
			check_path(w, g, moved->node);
		g->at = arrives ? moved->node : 0;
	} else if (call->channel <= CHANNELS) {
		on_call(w, g, e->from.inst, call);
	}
}

void watch_gateway_entry(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	if (e->kind == SDL_REC_START)
		w->gateways_n = 0;
	if ((e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN) || e->to.type != PHONES_GATEWAY ||
	    (e->number != SIG_GatewayPlug && e->number != SIG_GatewayCall &&
	     e->number != SIG_GatewayRegistered && e->number != SIG_GatewayUnregistered))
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
