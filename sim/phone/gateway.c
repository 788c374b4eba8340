/* Gateway: one MGCP or H.323 gateway, and where it is registered. See gateway.h.
 *
 * An MGCP gateway polls the members of its group that are better than its own. To switch back, it
 * registers with such a member first, and leaves the old one when that has succeeded. */
#include "sim/phone/gateway.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/srst.h"
#include "common/msg/clone.h"

#define NS_PER_S INT64_C(1000000000)
#define DAY_NS	 (86400 * NS_PER_S)
/* The nodes of a new cluster come up in any order, which must not count as a failover. */
#define STARTING_NS (10 * NS_PER_S)

static const struct sdl_state states[] = {
	[GATEWAY_OFF] = { "off", 0, PARAM_NONE, "power" },
	[GATEWAY_BOOTING] = { "booting", SIG_GatewayBootTimer, PARAM_NONE, NULL },
	[GATEWAY_UNREGISTERED] = { "unregistered", 0, PARAM_NONE, "a node that answers its polls" },
	[GATEWAY_REGISTERED] = { "registered", SIG_GatewaySilenceTimer, PARAM_NONE, NULL },
	[GATEWAY_FALLBACK] = { "fallback", 0, PARAM_NONE, "a node that answers its polls" },
	[GATEWAY_READY] = { "ready", 0, PARAM_NONE, "" },
};

static sdl_handler on_plug, on_booted, on_network, on_link_down, on_keepalive_due, on_keepalive_ack,
	on_register_ack, on_register_reject, on_no_response, on_audit, on_silence, on_closed;

#define TO_SEEKING (TO(GATEWAY_UNREGISTERED) | TO(GATEWAY_FALLBACK))

static const struct sdl_row rows[] = {
	{ SDL_ANY, SIG_GatewayPlug, on_plug,
	  TO(GATEWAY_OFF) | TO(GATEWAY_BOOTING) | TO(GATEWAY_READY) | TO_SEEKING },
	{ GATEWAY_BOOTING, SIG_GatewayBootTimer, on_booted, TO(GATEWAY_READY) | TO_SEEKING },
	{ SDL_ANY, SIG_GatewayNetworkChanged, on_network, TO_SEEKING },
	{ SDL_ANY, SIG_GatewayConfigured, on_network, TO_SEEKING },
	{ SDL_ANY, SIG_SdlLinkOutOfService, on_link_down, TO_SEEKING },
	{ SDL_ANY, SIG_GatewayKeepAliveTimer, on_keepalive_due, TO_SEEKING },
	{ SDL_ANY, SIG_GatewayKeepAliveAck, on_keepalive_ack, TO_SEEKING },
	{ SDL_ANY, SIG_GatewayRegisterAck, on_register_ack, TO(GATEWAY_REGISTERED) },
	{ SDL_ANY, SIG_GatewayRegisterReject, on_register_reject, TO_SEEKING },
	{ SDL_ANY, SIG_GatewayResponseTimer, on_no_response, TO_SEEKING },
	{ SDL_ANY, SIG_GatewayAuditReq, on_audit, 0 },
	{ GATEWAY_REGISTERED, SIG_GatewaySilenceTimer, on_silence, TO_SEEKING },
	{ SDL_ANY, SIG_GatewayClosed, on_closed, TO_SEEKING },
	{ SDL_ANY, SIG_GatewaySetup, gateway_on_setup, 0 },
	{ SDL_ANY, SIG_GatewayCallInfo, gateway_on_early, 0 },
	{ SDL_ANY, SIG_GatewayRelease, gateway_on_early, 0 },
	{ SDL_ANY, SIG_GatewayCall, gateway_on_call, 0 },
	{ SDL_ANY, SIG_GatewayAudio, gateway_on_audio, 0 },
	{ SDL_ANY, SIG_PhoneCommand, gateway_on_command, 0 },
	{ SDL_ANY, SIG_GatewayRegistered, sdl_ignore, 0 },
	{ SDL_ANY, SIG_GatewayUnregistered, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SdlLinkInService, sdl_ignore, 0 },
};

static size_t rank_of(const struct gateway *g, uint8_t node)
{
	size_t rank = 0;

	while (rank < g->is->n_group && g->is->group[rank] != node)
		rank++;
	return rank;
}

static bool is_usable(struct sdl_process *self, uint32_t node)
{
	const struct gateway *g = sdl_data(self);

	return !gateway_has(g->unreachable, node) && sim_phone_cm_usable(self, (uint8_t)node);
}

static void to_mgcpd(struct sdl_process *self, uint16_t number, const void *msg)
{
	const struct gateway *g = sdl_data(self);

	if (!sdl_pid_none(g->mgcpd) && !gateway_has(g->unreachable, g->at))
		sdl_send(self, g->mgcpd, number, msg);
}

static void audit(struct sdl_process *self)
{
	GatewayAudit m = GATEWAY_AUDIT__INIT;

	m.connections = gateway_calls(sdl_data(self));
	to_mgcpd(self, SIG_GatewayAuditRes, &m);
}

/* ---- the registration ----------------------------------------------------------------------- */

static void tell_path(struct sdl_process *self, uint8_t left, bool restart)
{
	const struct gateway *g = sdl_data(self);
	GatewayPath path = GATEWAY_PATH__INIT;

	path.unreachable = g->unreachable;
	path.left = left;
	path.restart = restart;
	path.off = g->is->off;
	gateway_tell_path(self, &path);
}

/* An ISDN circuit restarts whenever its signaling moves to or from the router (GWY-04). */
static void move_to(struct sdl_process *self, uint8_t node)
{
	struct gateway *g = sdl_data(self);
	GatewayRegistration event = GATEWAY_REGISTRATION__INIT;

	if (g->at == node)
		return;
	to_mgcpd(self, SIG_GatewayClosed, NULL);
	g->mgcpd = (struct sdl_pid){ 0 };
	tell_path(self, srst_is_router(g->at) ? 0 : g->at,
		  g->is->isdn && (srst_is_router(g->at) || srst_is_router(node)));
	event.node = g->at;
	if (g->at)
		sdl_send(self, sdl_self(self), SIG_GatewayUnregistered, &event);
	event.node = g->at = node;
	if (node)
		sdl_send(self, sdl_self(self), SIG_GatewayRegistered, &event);
	for (size_t rank = rank_of(g, node); rank < g->is->n_group; rank++)
		g->answers_since_ns[rank] = 0;
}

static void ask(struct sdl_process *self, uint32_t node)
{
	struct gateway *g = sdl_data(self);
	GatewayName m = GATEWAY_NAME__INIT;

	m.gateway = g->is->gateway;
	g->target = (uint8_t)node;
	g->tried |= UINT64_C(1) << node;
	sdl_send(self, gateway_server(node, CM_DA), SIG_GatewayRegister, &m);
	sdl_timer_start(self, SIG_GatewayResponseTimer,
			gateway_timeout_ns(sdl_params(self), PARAM_MGCP_TIMER));
}

static void stop_asking(struct sdl_process *self)
{
	((struct gateway *)sdl_data(self))->target = 0;
	sdl_timer_stop(self, SIG_GatewayResponseTimer);
}

static bool is_starting(struct sdl_process *self)
{
	return sdl_now(self) < ((const struct gateway *)sdl_data(self))->starting_until_ns;
}

/* Unless it is registered or waits for a response, asks the next member, or else falls back. */
static int seek(struct sdl_process *self)
{
	struct gateway *g = sdl_data(self);

	if (g->at && !srst_is_router(g->at))
		return GATEWAY_REGISTERED;
	for (size_t i = 0; i < g->is->n_group && !g->target; i++)
		if (!gateway_has(g->tried, g->is->group[i]) && is_usable(self, g->is->group[i]))
			ask(self, g->is->group[i]);
	if (!g->target && !g->refused && !is_starting(self))
		move_to(self, gateway_router(g->is));
	return g->at ? GATEWAY_FALLBACK : GATEWAY_UNREGISTERED;
}

/* Starts again from the top of the group, without the nodes in `silent`. */
static int seek_again(struct sdl_process *self, uint64_t silent)
{
	struct gateway *g = sdl_data(self);

	g->tried = silent;
	g->refused = false;
	return seek(self);
}

/* GWY-03 */
static bool may_switch_back(struct sdl_process *self, size_t rank)
{
	const struct gateway *g = sdl_data(self);
	int64_t since_ns, wait_ns;

	if (rank >= rank_of(g, g->at))
		return false;
	since_ns = g->answers_since_ns[rank];
	switch (is_starting(self) ? GATEWAY_PLUG__SWITCHBACK__GRACEFUL : g->is->switchback) {
	case GATEWAY_PLUG__SWITCHBACK__GRACEFUL:
		return !g->slots;
	case GATEWAY_PLUG__SWITCHBACK__IMMEDIATE:
		return true;
	case GATEWAY_PLUG__SWITCHBACK__DELAYED:
		wait_ns = g->is->switchback_s * NS_PER_S / sdl_params(self)->speed;
		break;
	case GATEWAY_PLUG__SWITCHBACK__SCHEDULED:
		wait_ns = ((g->scheduled_ns - since_ns) % DAY_NS + DAY_NS) % DAY_NS;
		break;
	default:
		return false;
	}
	return since_ns && sdl_now(self) >= since_ns + wait_ns;
}

static void poll_better(struct sdl_process *self)
{
	struct gateway *g = sdl_data(self);

	for (size_t rank = 0; g->is->mgcp && rank < rank_of(g, g->at); rank++)
		if (is_usable(self, g->is->group[rank]))
			sdl_send(self, gateway_server(g->is->group[rank], CM_DA),
				 SIG_GatewayKeepAlive, NULL);
		else
			g->answers_since_ns[rank] = 0;
}

void gateway_calls_changed(struct sdl_process *self)
{
	audit(self);
	if (!((const struct gateway *)sdl_data(self))->slots)
		poll_better(self);
}

static int send_keepalives(struct sdl_process *self)
{
	const struct gateway *g = sdl_data(self);

	gateway_tell_channels(self, SIG_GatewayKeepAlive, NULL);
	to_mgcpd(self, SIG_GatewayKeepAlive, NULL);
	poll_better(self);
	return g->is->mgcp ? seek(self) : GATEWAY_READY;
}

/* ---- the network ---------------------------------------------------------------------------- */

static uint64_t unreachable_nodes(struct sdl_process *self)
{
	const struct gateway *g = sdl_data(self);
	const struct sim_isolation *network =
		&((const struct phones_context *)sdl_context(self))->network;
	uint64_t nodes = network->lost | g->is->cut;

	for (unsigned node = 1; network->any_isolated && node < SRST_NODE_SHARED; node++)
		if (sim_isolation_separates(network, g->is->site, network->site[node]))
			nodes |= UINT64_C(1) << node;
	return nodes;
}

static bool tell_router(struct sdl_process *self)
{
	const GatewayPlug *is = ((const struct gateway *)sdl_data(self))->is;

	if (!sim_phone_cm_usable(self, gateway_router(is)))
		return false;
	sdl_send(self, gateway_server(gateway_router(is), CM_DB), SIG_SrstGatewayConfig, is->srst);
	return true;
}

/* For a gateway that is running. The keepalives stand in for retransmissions. */
static int follow_network(struct sdl_process *self)
{
	struct gateway *g = sdl_data(self);
	const uint64_t before = g->unreachable;

	g->unreachable = unreachable_nodes(self);
	g->tried &= g->unreachable | ~before;
	g->router_told = g->router_told || tell_router(self);
	tell_path(self, 0, false);
	if (!is_usable(self, g->target))
		stop_asking(self);
	audit(self);
	return send_keepalives(self);
}

/* ---- handlers ------------------------------------------------------------------------------- */

static void configure(struct sdl_process *self, struct gateway *g, const GatewayPlug *plug)
{
	if (!g->is) {
		sdl_label(self, plug->gateway);
		sdl_watch(self, 0, SDL_APP_CALLMANAGER);
		g->starting_until_ns = sdl_now(self) + STARTING_NS;
	} else if (g->is->srst && gateway_router(g->is) != gateway_router(plug)) {
		g->is->srst->n_srst_pattern = 0;
		tell_router(self);
	}
	if (!g->is || g->is->answer != plug->answer) {
		gateway_action__init(&g->response);
		g->response.kind =
			plug->answer ? GATEWAY_ACTION__KIND__ANSWER : GATEWAY_ACTION__KIND__RING;
	}
	free(g->is);
	g->is = msg_clone(plug);
	if (g->is->n_group > PHONE_GROUP_MAX)
		g->is->n_group = PHONE_GROUP_MAX;
	g->scheduled_ns = sdl_now(self) + plug->switchback_s * NS_PER_S;
	g->router_told = false;
}

static int on_plug(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);
	const int64_t boot_ns = g->is ? param_ns(sdl_params(self), PARAM_STATION_BOOT_TIME) : 0;

	configure(self, g, sig->msg);
	if (g->is->off)
		g->unreachable = UINT64_MAX;
	if (g->is->off || !g->is->mgcp) {
		stop_asking(self);
		move_to(self, 0);
	}
	if (g->is->off) {
		tell_path(self, 0, false);
		sdl_timer_stop(self, SIG_GatewayKeepAliveTimer);
		return GATEWAY_OFF;
	}
	if (sdl_state(self) != GATEWAY_OFF)
		return on_network(self, sig);
	if (!boot_ns)
		return on_booted(self, sig);
	sdl_timer_start(self, SIG_GatewayBootTimer, boot_ns);
	return GATEWAY_BOOTING;
}

static int on_booted(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	((struct gateway *)sdl_data(self))->tried = 0;
	sdl_timer_start_param(self, SIG_GatewayKeepAliveTimer, PARAM_GATEWAY_KEEPALIVE_INTERVAL);
	return follow_network(self);
}

static int on_network(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return sdl_state(self) <= GATEWAY_BOOTING ? sdl_state(self) : follow_network(self);
}

/* MGCP runs over UDP, so not even a crash is noticed at once. */
static int on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);
	const uint32_t node = ((const SdlLinkStatus *)sig->msg)->node;

	if (node == g->at)
		g->mgcpd = (struct sdl_pid){ 0 };
	if (node == gateway_router(g->is))
		g->router_told = false;
	return on_network(self, sig);
}

static int on_keepalive_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);

	(void)sig;
	for (size_t rank = 0; rank < g->is->n_group; rank++)
		if (!gateway_has(g->answered, g->is->group[rank]))
			g->answers_since_ns[rank] = 0;
	g->refused = g->refused && g->answered;
	g->answered = 0;
	sdl_timer_start_param(self, SIG_GatewayKeepAliveTimer, PARAM_GATEWAY_KEEPALIVE_INTERVAL);
	return send_keepalives(self);
}

static int supervise(struct sdl_process *self)
{
	sdl_timer_start(self, SIG_GatewaySilenceTimer, gateway_silence_ns(sdl_params(self), true));
	return GATEWAY_REGISTERED;
}

static int on_keepalive_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);
	const uint8_t node = sig->from.node;
	const size_t rank = rank_of(g, node);

	if (sdl_pid_equal(sig->from, g->mgcpd))
		return supervise(self);
	if (!g->is->mgcp || rank >= rank_of(g, g->at) || !is_usable(self, node))
		return sdl_state(self);
	g->answered |= UINT64_C(1) << node;
	if (!g->answers_since_ns[rank])
		g->answers_since_ns[rank] = sdl_now(self);
	if (sdl_state(self) != GATEWAY_REGISTERED)
		return seek_again(self, g->tried & ~(UINT64_C(1) << node));
	if (!g->target && may_switch_back(self, rank))
		ask(self, node);
	return GATEWAY_REGISTERED;
}

/* A call may have begun since it asked to switch back. */
static int on_register_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);
	const uint8_t node = sig->from.node;
	const bool asked = node == g->target;

	if (asked)
		stop_asking(self);
	if (node == g->at) { /* it got two requests, and only the later one counts */
		g->mgcpd = sig->from;
		return supervise(self);
	}
	if (!asked ||
	    (sdl_state(self) == GATEWAY_REGISTERED && !may_switch_back(self, rank_of(g, node)))) {
		sdl_send(self, sig->from, SIG_GatewayClosed, NULL);
		return sdl_state(self);
	}
	move_to(self, node);
	g->mgcpd = sig->from;
	g->tried = 0;
	g->refused = false;
	if (rank_of(g, node) == 0)
		g->starting_until_ns = 0;
	poll_better(self);
	return supervise(self);
}

static int on_register_reject(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);

	if (sig->from.node != g->target)
		return sdl_state(self);
	g->refused = true;
	return on_no_response(self, sig);
}

static int on_no_response(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	stop_asking(self);
	return seek(self);
}

static int on_audit(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	audit(self);
	return sdl_state(self);
}

static int on_silence(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway *g = sdl_data(self);
	/* Without a connection, the node may have restarted. */
	const uint64_t silent = (uint64_t)!sdl_pid_none(g->mgcpd) << g->at;

	(void)sig;
	sdl_info(self, "no response from node %u", g->at);
	move_to(self, 0);
	return seek_again(self, silent);
}

static int on_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway *g = sdl_data(self);

	if (!sdl_pid_equal(sig->from, g->mgcpd))
		return sdl_state(self);
	move_to(self, 0);
	return seek_again(self, 0);
}

static enum sdl_admission admit(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway *g = sdl_data(self);

	return sig->from.app == SDL_APP_CALLMANAGER && gateway_has(g->unreachable, sig->from.node)
		       ? SDL_DISCARD
		       : SDL_ADMIT;
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct gateway *g = sdl_data(self);

	if (!g->is)
		return;
	sdl_text_put(text, "at %u\ntarget %u\nsrst %u\ngroup", g->at, g->target,
		     gateway_router(g->is));
	for (size_t i = 0; i < g->is->n_group; i++)
		sdl_text_put(text, " %u", g->is->group[i]);
	sdl_text_put(text, "\n%s", g->refused ? "refused unknown\n" : "");
	gateway_calls_about(g, text);
}

static void stop(struct sdl_process *self)
{
	struct gateway *g = sdl_data(self);

	gateway_calls_free(g);
	free(g->is);
}

const struct sdl_type sim_gateway = {
	.name = "Gateway",
	.number = PHONES_GATEWAY,
	.size = sizeof(struct gateway),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
	.about = about,
	.admit = admit,
};
