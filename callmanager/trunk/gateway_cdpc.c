/* GatewayCdpc: one call through an MGCP or H.323 gateway. It creates the call's leg and acts as its
 * device, and talks to a GatewayChannel in the phones program. */
#include "callmanager/trunk/trunk.h"

#include "callmanager/call/throttle.h"
#include "callmanager/trunk/trunk_call.h"
#include "common/base/gateway_timer.h"
#include "common/base/quick_text.h"
#include "sdl/view/text.h"

enum { INITIAL = 0, AWAITING_LEG = 1, IN_CALL = 2, RELEASED = 3 };

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its call, sent with its creation" },
	[AWAITING_LEG] = { "awaiting_leg", 0, PARAM_NONE, "its leg, which always reports" },
	[IN_CALL] = { "in_call", SIG_GatewaySilenceTimer, PARAM_NONE, NULL },
	[RELEASED] = { "released", 0, PARAM_NONE, "the end of its leg" },
};

static sdl_handler on_outbound, on_inbound, on_leg_created, on_leg, on_from_leg, on_proceeding,
	on_keepalive, on_alerting, on_connect, on_media_opened, on_digits, on_release, on_silence,
	on_closed, on_leg_ending;

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_CcSetupReq, on_outbound, TO(AWAITING_LEG) },
	{ INITIAL, SIG_GatewaySetup, on_inbound, TO(AWAITING_LEG) | TO_STOP },
	{ AWAITING_LEG, SIG_CcCallInd, on_leg_created, TO(IN_CALL) | TO(RELEASED) },
	{ IN_CALL, SIG_CcCallInd, on_leg, TO_STOP },
	{ IN_CALL, SIG_CcMediaOpenReq, on_from_leg, 0 },
	{ IN_CALL, SIG_CcMediaCloseReq, on_from_leg, 0 },
	{ IN_CALL, SIG_CcMediaSendReq, on_from_leg, 0 },
	{ IN_CALL, SIG_CcMediaSendStopReq, on_from_leg, 0 },
	{ IN_CALL, SIG_CcDtmfInd, on_from_leg, 0 },
	{ IN_CALL, SIG_CcCallPreservedInd, on_from_leg, 0 },
	{ IN_CALL, SIG_GatewayProceeding, on_proceeding, 0 },
	{ IN_CALL, SIG_GatewayKeepAlive, on_keepalive, 0 },
	{ IN_CALL, SIG_GatewayAlerting, on_alerting, 0 },
	{ IN_CALL, SIG_GatewayConnect, on_connect, 0 },
	{ IN_CALL, SIG_GatewayMediaOpened, on_media_opened, 0 },
	{ IN_CALL, SIG_GatewayDigits, on_digits, 0 },
	{ IN_CALL, SIG_GatewayRelease, on_release, TO(RELEASED) },
	{ IN_CALL, SIG_GatewaySilenceTimer, on_silence, TO(RELEASED) },
	{ IN_CALL, SIG_GatewayClosed, on_closed, TO(RELEASED) },
	{ IN_CALL, SIG_SdlLinkOutOfService, on_closed, TO(RELEASED) },
	{ IN_CALL, SIG_SdlLinkInService, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcFeatureInd, sdl_ignore, 0 },
	{ IN_CALL, SIG_CtiLineCallAcceptRes, sdl_ignore, 0 },
	{ IN_CALL, SIG_CtiLineCallAnswerRes, sdl_ignore, 0 },
	{ IN_CALL, SIG_CtiLineCallPlayDtmfRes, sdl_ignore, 0 },
	{ RELEASED, SIG_CcCallInd, on_leg_ending, TO_STOP },
};

struct gateway_cdpc {
	const char *gateway; /* the label */
	struct cm_trunk_tallies tallies;
	struct sdl_pid leg;
	struct sdl_pid channel; /* PhoneInit, until an outbound call has its first response */
	CcRoute *route;		/* own copy, until an outbound call is answered */
	uint32_t ci;
	uint64_t gci;
	CtiCallState state;
	bool mgcp, inbound, answered;
	char called[CM_DN_SIZE], calling[CM_DN_SIZE];
};

static bool preserves(struct sdl_process *self)
{
	const struct gateway_cdpc *c = sdl_data(self);

	return c->mgcp || param_value(sdl_params(self), PARAM_PRESERVE_H323_CALLS);
}

static void describe(struct sdl_process *self, uint16_t number)
{
	struct gateway_cdpc *c = sdl_data(self);
	GatewaySetup m = GATEWAY_SETUP__INIT;

	m.gateway = (char *)c->gateway;
	m.called = c->called;
	m.calling = c->calling;
	m.has_gci = m.has_preserve = true;
	m.gci = c->gci;
	m.preserve = preserves(self);
	sdl_send(self, c->channel, number, &m);
}

static void release_channel(struct sdl_process *self, uint32_t cause)
{
	const struct gateway_cdpc *c = sdl_data(self);
	GatewayRelease m = GATEWAY_RELEASE__INIT;

	m.gateway = (char *)c->gateway;
	m.cause = cause;
	sdl_send(self, c->channel, SIG_GatewayRelease, &m);
}

static int ask_leg(struct sdl_process *self, uint16_t number)
{
	const struct gateway_cdpc *c = sdl_data(self);
	CtiLineCallReq req = CTI_LINE_CALL_REQ__INIT;

	req.ci = c->ci;
	sdl_send(self, c->leg, number, &req);
	return IN_CALL;
}

static int supervise(struct sdl_process *self)
{
	const struct gateway_cdpc *c = sdl_data(self);

	sdl_timer_start(self, SIG_GatewaySilenceTimer,
			gateway_silence_ns(sdl_params(self), c->mgcp));
	return IN_CALL;
}

/* Returns NULL if this node does not know the gateway. */
static const struct cm_trunk *join(struct sdl_process *self, const char *name, const char *calling)
{
	struct gateway_cdpc *c = sdl_data(self);
	const struct cm_trunk *trunk = cm_trunk_plan_find(cm_context(self)->trunk_plan, name);

	c->gateway = sdl_label(self, name);
	c->mgcp = trunk && trunk->config->mgcp;
	text_copy(c->calling, sizeof(c->calling), calling);
	if (trunk && !c->mgcp)
		c->tallies = cm_trunk_count_call(self, "Cisco H323", name);
	return trunk;
}

static struct sdl_pid create_leg(struct sdl_process *self)
{
	struct gateway_cdpc *c = sdl_data(self);
	LineConfig line = LINE_CONFIG__INIT;
	CcLegInit init = CC_LEG_INIT__INIT;

	line.dn = c->inbound ? c->calling : c->called;
	init.device = (char *)c->gateway;
	init.line = &line;
	return c->leg = cm_trunk_create_leg(self, &init);
}

/* ---- handlers ------------------------------------------------------------------------------- */

static int on_outbound(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway_cdpc *c = sdl_data(self);
	const CcSetup *setup = sig->msg;

	join(self, setup->route->step[0]->trunk, setup->calling);
	text_copy(c->called, sizeof(c->called), setup->called);
	c->route = msg_clone(setup->route);
	c->channel = CM_PHONE_INIT;
	sdl_relay(self, create_leg(self), sig);
	return AWAITING_LEG;
}

static int on_inbound(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway_cdpc *c = sdl_data(self);
	const GatewaySetup *setup = sig->msg;
	const struct cm_trunk *trunk = join(self, setup->gateway, setup->calling);

	c->inbound = true;
	c->channel = sig->from;
	if (!trunk || !trunk->runs_here) {
		release_channel(self, CAUSE_CALL_TEMPORARYFAILURE);
	} else if (!cm_trunk_inbound_number(trunk->config, setup->called, c->called)) {
		release_channel(self, CAUSE_CALL_INVALIDNUMBERFORMAT);
	} else if (cm_throttle_call(self, 0, c->gateway, c->calling)) {
		release_channel(self, CM_THROTTLED_CAUSE);
	} else {
		sdl_send(self, create_leg(self), SIG_CcOffHookReq, NULL);
		return AWAITING_LEG;
	}
	return SDL_STOP;
}

static int on_leg_created(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway_cdpc *c = sdl_data(self);
	const CtiCallNotify *call = ((const CcCallInd *)sig->msg)->call;
	CcDigits digits = CC_DIGITS__INIT;

	c->ci = call->ci;
	c->gci = call->gci;
	c->state = call->state;
	if (!sdl_link_up(self, c->channel.node, SDL_APP_PHONES))
		return on_closed(self, sig);
	sdl_watch(self, c->channel.node, SDL_APP_PHONES);
	if (!c->inbound) {
		describe(self, SIG_GatewaySetup);
		sdl_timer_start(
			self, SIG_GatewaySilenceTimer,
			gateway_timeout_ns(sdl_params(self),
					   c->mgcp ? PARAM_MGCP_TIMER : PARAM_H225_TCP_TIMER));
		return IN_CALL;
	}
	describe(self, SIG_GatewayCallInfo);
	digits.digits = c->called;
	digits.complete = true;
	sdl_send(self, c->leg, SIG_CcDigitsInd, &digits);
	return supervise(self);
}

/* The telephone network does not learn that an answered call rings again after a transfer. */
static int on_leg(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway_cdpc *c = sdl_data(self);
	const CcCallInd *ind = sig->msg;
	const bool moved = c->gci != ind->call->gci;

	if (ind->kind == CALL_IND_KIND__CALL_CLOSED) {
		release_channel(self, ind->call->cause);
		return on_leg_ending(self, sig);
	}
	c->gci = ind->call->gci;
	c->state = ind->call->state;
	if (moved)
		describe(self, SIG_GatewayCallInfo);
	if (c->answered)
		return IN_CALL;
	c->answered = c->state == CTI_CALL_STATE__CONNECTED;
	if (c->answered && c->mgcp)
		++*sdl_tally(self, COUNTER_OF_MGCP_ENDPOINT, c->gateway, "CallsCompleted");
	if (c->tallies.active)
		*c->tallies.active += c->answered;
	if (c->inbound && (c->answered || c->state == CTI_CALL_STATE__RINGBACK))
		sdl_send(self, c->channel, c->answered ? SIG_GatewayConnect : SIG_GatewayAlerting,
			 NULL);
	return IN_CALL;
}

static int on_from_leg(struct sdl_process *self, const struct sdl_signal *sig)
{
	static const uint16_t passed[][2] = {
		{ SIG_CcMediaOpenReq, SIG_GatewayOpenMedia },
		{ SIG_CcMediaCloseReq, SIG_GatewayCloseMedia },
		{ SIG_CcMediaSendReq, SIG_GatewaySendMedia },
		{ SIG_CcMediaSendStopReq, SIG_GatewayStopMedia },
		{ SIG_CcDtmfInd, SIG_GatewayDigits },
	};
	const struct gateway_cdpc *c = sdl_data(self);

	if (sig->number == SIG_CcCallPreservedInd)
		sdl_send(self, c->channel, SIG_GatewayPeerLost, NULL);
	for (size_t i = 0; i < sizeof(passed) / sizeof(passed[0]); i++)
		if (passed[i][0] == sig->number)
			sdl_send(self, c->channel, passed[i][1], sig->msg);
	return IN_CALL;
}

static int on_proceeding(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway_cdpc *c = sdl_data(self);

	c->channel = sig->from;
	return supervise(self);
}

static int on_keepalive(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_send(self, sig->from, SIG_GatewayKeepAliveAck, NULL);
	return supervise(self);
}

static int on_alerting(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return ask_leg(self, SIG_CtiLineCallAcceptReq);
}

static int on_connect(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway_cdpc *c = sdl_data(self);

	(void)sig;
	free(c->route);
	c->route = NULL;
	return ask_leg(self, SIG_CtiLineCallAnswerReq);
}

static int on_media_opened(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway_cdpc *c = sdl_data(self);

	sdl_send(self, c->leg, SIG_CcMediaOpenRes, sig->msg);
	return IN_CALL;
}

static int on_digits(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway_cdpc *c = sdl_data(self);
	CtiLineCallDigitsReq req = CTI_LINE_CALL_DIGITS_REQ__INIT;

	req.ci = c->ci;
	req.digits = ((const CcDtmf *)sig->msg)->digits;
	sdl_send(self, c->leg, SIG_CtiLineCallPlayDtmfReq, &req);
	return IN_CALL;
}

static int on_release(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway_cdpc *c = sdl_data(self);
	const uint32_t cause = ((const GatewayRelease *)sig->msg)->cause;

	if (c->mgcp && !c->inbound && !c->answered && cause == CAUSE_CALL_NOCIRCAVAIL)
		++*sdl_tally(self, COUNTER_OF_MGCP_ENDPOINT, c->gateway, "OutboundBusyAttempts");
	cm_trunk_refused(self, c->leg, cause, cm_trunk_reroutes(self, cause) ? c->route : NULL);
	return RELEASED;
}

static int on_silence(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway_cdpc *c = sdl_data(self);

	if (c->answered)
		sdl_send(self, c->channel, SIG_GatewayClosed, NULL);
	else
		release_channel(self, CAUSE_CALL_RECOVERYONTIMEREXPIRY);
	return on_closed(self, sig);
}

/* The signaling is lost, but the gateway may keep the media (GWY-02, GWY-06). */
static int on_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway_cdpc *c = sdl_data(self);

	(void)sig;
	if (!c->answered || !preserves(self))
		cm_trunk_release(self, c->leg, CAUSE_CALL_TEMPORARYFAILURE, c->route);
	else
		sdl_send(self, c->leg, SIG_CcDeviceLostInd, NULL);
	return RELEASED;
}

static int on_leg_ending(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (((const CcCallInd *)sig->msg)->kind != CALL_IND_KIND__CALL_CLOSED)
		return RELEASED;
	sdl_send(self, sig->from, SIG_CcCallClosedAck, NULL);
	return SDL_STOP;
}

static enum sdl_admission admit(struct sdl_process *self, const struct sdl_signal *sig)
{
	return sdl_state(self) == RELEASED && sig->number != SIG_CcCallInd ? SDL_DISCARD
									   : SDL_ADMIT;
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct gateway_cdpc *c = sdl_data(self);

	if (sdl_state(self) == IN_CALL)
		sdl_text_put(text, "call %u|%u %s %s %s\ngci %u|%u\n", sdl_self(self).node, c->ci,
			     protobuf_c_enum_descriptor_get_value(&cti_call_state__descriptor,
								  (int)c->state)
				     ->name,
			     c->inbound ? c->calling : c->called,
			     c->inbound ? c->called : c->calling, (unsigned)(c->gci >> 32),
			     (unsigned)c->gci);
}

static void stop(struct sdl_process *self)
{
	const struct gateway_cdpc *c = sdl_data(self);

	cm_trunk_count_end(&c->tallies, c->answered);
	free(c->route);
}

const struct sdl_type cm_gateway_cdpc = {
	.name = "GatewayCdpc",
	.number = CM_GATEWAY_CDPC,
	.size = sizeof(struct gateway_cdpc),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
	.about = about,
	.admit = admit,
};
