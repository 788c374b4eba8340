/* GatewayChannel: one call on a gateway. See gateway.h.
 *
 * An inbound call first connects to a node with a keepalive, so that a node that responds too late
 * never rings a phone. While the path is down, CallManager's signals are deferred, and an answer or
 * release is kept, as if both were retransmitted. */
#include "sim/phone/gateway.h"

#include <stdlib.h>

#include "common/msg/clone.h"

enum { INITIAL = 0, CONNECTING = 1, IN_CALL = 2, MEDIA_ONLY = 3, RELEASING = 4 };

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its call, sent with its creation" },
	[CONNECTING] = { "connecting", SIG_GatewayResponseTimer, PARAM_NONE, NULL },
	[IN_CALL] = { "in_call", 0, PARAM_NONE, "" },
	[MEDIA_ONLY] = { "media_only", 0, PARAM_NONE, "a party that hangs up" },
	[RELEASING] = { "releasing", 0, PARAM_NONE, "CallManager, until its keepalive timeout" },
};

static sdl_handler on_start, on_connected, on_no_response, on_keepalive_due, on_keepalive_ack,
	on_info, on_progress, on_open_media, on_send_media, on_end_media, on_peer_lost, on_release,
	on_lost, on_link_down, on_path, on_action, on_stream_started, on_stream_stopped;

#define TO_END	(TO(RELEASING) | TO_STOP)
#define TO_LOST (TO(CONNECTING) | TO(MEDIA_ONLY) | TO_END)

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_GatewayChannelStart, on_start, TO(CONNECTING) | TO(IN_CALL) | TO_STOP },
	{ CONNECTING, SIG_GatewayKeepAliveAck, on_connected, TO(IN_CALL) },
	{ CONNECTING, SIG_GatewayResponseTimer, on_no_response, TO_STOP },
	{ SDL_ANY, SIG_GatewayKeepAlive, on_keepalive_due, 0 },
	{ IN_CALL, SIG_GatewayKeepAliveAck, on_keepalive_ack, 0 },
	{ SDL_ANY, SIG_GatewayCallInfo, on_info, TO_STOP },
	{ IN_CALL, SIG_GatewayAlerting, on_progress, 0 },
	{ IN_CALL, SIG_GatewayConnect, on_progress, 0 },
	{ IN_CALL, SIG_GatewayOpenMedia, on_open_media, 0 },
	{ IN_CALL, SIG_GatewaySendMedia, on_send_media, 0 },
	{ IN_CALL, SIG_GatewayCloseMedia, on_end_media, 0 },
	{ IN_CALL, SIG_GatewayStopMedia, on_end_media, 0 },
	{ IN_CALL, SIG_GatewayPeerLost, on_peer_lost, TO_END },
	{ IN_CALL, SIG_GatewayRelease, on_release, TO(CONNECTING) | TO_STOP },
	{ IN_CALL, SIG_GatewayClosed, on_lost, TO_LOST },
	{ SDL_ANY, SIG_GatewaySilenceTimer, on_lost, TO_LOST },
	{ SDL_ANY, SIG_SdlLinkOutOfService, on_link_down, TO_LOST },
	{ SDL_ANY, SIG_GatewayPath, on_path, TO_LOST },
	{ SDL_ANY, SIG_GatewayAction, on_action, TO_END },
	{ SDL_ANY, SIG_MediaStreamStarted, on_stream_started, 0 },
	{ SDL_ANY, SIG_MediaStreamStopped, on_stream_stopped, TO_END },
	{ SDL_ANY, SIG_GatewayDigits, sdl_ignore, 0 },
	{ SDL_ANY, SIG_MediaHeard, sdl_ignore, 0 },
	{ SDL_ANY, SIG_MediaRead, sdl_ignore, 0 },
	{ SDL_ANY, SIG_RtpDigit, sdl_ignore, 0 },
	{ SDL_ANY, SIG_RtpDone, sdl_ignore, 0 },
	{ SDL_ANY, SIG_StationMediaFailureTimer, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SdlLinkInService, sdl_ignore, 0 },
};

struct channel {
	GatewayChannelStart *is; /* own copy */
	GatewayCall call;	 /* as last reported; it points into `is` */
	struct phone_voice voice;
	struct sdl_pid cdpc; /* none until CallManager has responded */
	size_t tried;	     /* of is->node */
	uint16_t unsent;     /* GatewayConnect, GatewayRelease or 0 */
	bool closed;	     /* by the node, behind a path that is down */
	bool preserves;
};

static bool reaches(const struct channel *c)
{
	return !gateway_has(c->is->unreachable, c->call.node);
}

static bool is_open(const struct channel *c)
{
	return !sdl_pid_none(c->cdpc) && !c->closed && reaches(c);
}

static void report(struct sdl_process *self, GatewayCall__State state)
{
	struct channel *c = sdl_data(self);

	c->call.state = state;
	sdl_send(self, sdl_parent(self), SIG_GatewayCall, &c->call);
}

static int report_audio(struct sdl_process *self)
{
	const struct channel *c = sdl_data(self);
	GatewayAudio m = GATEWAY_AUDIO__INIT;

	m.audio = sim_voice_audio(&c->voice, 0);
	sdl_send(self, sdl_parent(self), SIG_GatewayAudio, &m);
	return sdl_state(self);
}

static int supervise(struct sdl_process *self)
{
	const struct channel *c = sdl_data(self);

	sdl_timer_start(self, SIG_GatewaySilenceTimer,
			gateway_silence_ns(sdl_params(self), c->is->gateway->mgcp));
	return IN_CALL;
}

/* ---- the end of a call ---------------------------------------------------------------------- */

/* Ends the call in the telephone network only. */
static int end(struct sdl_process *self, uint32_t cause)
{
	struct channel *c = sdl_data(self);

	if (c->call.state == GATEWAY_CALL__STATE__Ended)
		return SDL_STOP;
	sim_voice_close(self, &c->voice);
	c->call.has_cause = true;
	c->call.cause = cause;
	report(self, GATEWAY_CALL__STATE__Ended);
	return SDL_STOP;
}

/* Returns the next state. */
static int send_unsent(struct sdl_process *self)
{
	struct channel *c = sdl_data(self);
	const bool releases = c->unsent == SIG_GatewayRelease;
	GatewayRelease m = GATEWAY_RELEASE__INIT;

	if (!c->unsent || !is_open(c))
		return releases ? RELEASING : sdl_state(self);
	m.gateway = c->is->gateway->gateway;
	m.cause = c->call.cause;
	sdl_send(self, c->cdpc, c->unsent, releases ? &m : NULL);
	c->unsent = 0;
	return releases ? SDL_STOP : sdl_state(self);
}

static int release(struct sdl_process *self, uint32_t cause)
{
	struct channel *c = sdl_data(self);

	end(self, cause);
	if (sdl_state(self) == CONNECTING || sdl_state(self) == MEDIA_ONLY)
		return SDL_STOP;
	c->unsent = SIG_GatewayRelease;
	return send_unsent(self);
}

/* A stream that ends with a last packet is a party that has hung up (CAL-04). */
static uint32_t cause_of_silence(const struct channel *c)
{
	return c->voice.silent && c->voice.ended ? CAUSE_CALL_NORMALCALLCLEARING
						 : CAUSE_CALL_TEMPORARYFAILURE;
}

/* GWY-02, GWY-06 */
static bool preserve(struct sdl_process *self)
{
	const struct channel *c = sdl_data(self);

	if (!c->preserves || !sim_voice_streaming(&c->voice))
		return false;
	if (c->call.state != GATEWAY_CALL__STATE__Preserved)
		report(self, GATEWAY_CALL__STATE__Preserved);
	return true;
}

static void close_signaling(struct sdl_process *self)
{
	struct channel *c = sdl_data(self);

	if (is_open(c))
		sdl_send(self, c->cdpc, SIG_GatewayClosed, NULL);
	c->cdpc = (struct sdl_pid){ 0 };
	c->closed = false;
	sdl_timer_stop(self, SIG_GatewaySilenceTimer);
}

/* ---- setup ---------------------------------------------------------------------------------- */

static void connect_to_node(struct sdl_process *self)
{
	const struct channel *c = sdl_data(self);

	if (reaches(c))
		sdl_send(self, gateway_server(c->call.node, CM_DA), SIG_GatewayKeepAlive, NULL);
}

/* A node that refuses the connection is skipped, and a silent one costs a timeout (GWY-05). */
static int try_next_node(struct sdl_process *self, uint32_t cause)
{
	struct channel *c = sdl_data(self);
	const enum param_id timeout =
		c->is->gateway->mgcp ? PARAM_MGCP_TIMER : PARAM_H225_CONNECT_TIMEOUT;

	close_signaling(self);
	while (c->tried < c->is->n_node) {
		c->call.node = c->is->node[c->tried++];
		if (reaches(c) && !sim_phone_cm_usable(self, (uint8_t)c->call.node))
			continue;
		connect_to_node(self);
		sdl_timer_start(self, SIG_GatewayResponseTimer,
				gateway_timeout_ns(sdl_params(self), timeout));
		return CONNECTING;
	}
	return end(self, cause);
}

static void take_info(struct channel *c, const GatewaySetup *info, struct sdl_pid cdpc)
{
	c->cdpc = cdpc;
	c->call.has_node = c->call.has_gci = true;
	c->call.node = cdpc.node;
	c->call.gci = info->gci;
	c->preserves = info->preserve && (c->is->gateway->mgcp || c->is->gateway->preserve);
}

/* ---- handlers ------------------------------------------------------------------------------- */

static int on_start(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);

	c->is = msg_clone(sig->msg);
	c->voice.device = sdl_label(self, c->is->gateway->gateway);
	c->voice.site = (uint16_t)c->is->gateway->site;
	gateway_call__init(&c->call);
	c->call.channel = c->is->channel;
	c->call.inbound = !c->is->has_cdpc;
	c->call.called = c->is->setup->called;
	c->call.calling = c->is->setup->calling;
	sdl_watch(self, 0, SDL_APP_CALLMANAGER);
	if (c->call.inbound)
		return try_next_node(self, CAUSE_CALL_TEMPORARYFAILURE);
	take_info(c, c->is->setup, sdl_pid_unpack(c->is->cdpc));
	if (!sdl_link_up(self, c->cdpc.node, SDL_APP_CALLMANAGER))
		return end(self, CAUSE_CALL_TEMPORARYFAILURE);
	sdl_send(self, c->cdpc, SIG_GatewayProceeding, NULL);
	report(self, GATEWAY_CALL__STATE__Offered);
	return supervise(self);
}

static int on_connected(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct channel *c = sdl_data(self);

	sdl_send(self, sig->from, SIG_GatewaySetup, c->is->setup);
	return supervise(self);
}

static int on_no_response(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return try_next_node(self, CAUSE_CALL_RECOVERYONTIMEREXPIRY);
}

static int on_keepalive_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct channel *c = sdl_data(self);

	if (sdl_state(self) == CONNECTING)
		connect_to_node(self);
	else if (is_open(c))
		sdl_forward(self, c->cdpc, sig);
	return sdl_state(self);
}

static int on_keepalive_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return supervise(self);
}

static int on_info(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);

	take_info(c, sig->msg, sig->from);
	if (sdl_state(self) == IN_CALL)
		report(self, c->call.state);
	return send_unsent(self);
}

static int on_progress(struct sdl_process *self, const struct sdl_signal *sig)
{
	report(self, sig->number == SIG_GatewayConnect ? GATEWAY_CALL__STATE__Connected
						       : GATEWAY_CALL__STATE__RingOut);
	return IN_CALL;
}

/* Ports are used in turn, so that a stream of an earlier call does not reach this one. */
static uint32_t take_port(struct phones_context *context)
{
	for (unsigned n = 0; n < GATEWAY_PORTS; n++) {
		const unsigned i = context->gateway_ports_taken++ % GATEWAY_PORTS;

		if (!context->gateway_port_used[i]) {
			context->gateway_port_used[i] = true;
			return GATEWAY_FIRST_PORT + i;
		}
	}
	return 0;
}

static int on_open_media(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);
	CcMediaOpened res = CC_MEDIA_OPENED__INIT;
	uint32_t laws[] = { SIM_RTP_ULAW, SIM_RTP_ALAW };

	if (!c->voice.port)
		c->voice.port = take_port(sdl_context(self));
	res.open = ((const CcMediaOpen *)sig->msg)->open;
	res.ok = res.has_ip = res.has_port = c->voice.port != 0;
	res.ip = sim_voice_ip(self);
	res.port = c->voice.port;
	res.codecs = laws;
	res.n_codecs = sizeof(laws) / sizeof(laws[0]);
	if (res.ok)
		sim_voice_receive(self, &c->voice);
	sdl_send(self, c->cdpc, SIG_GatewayMediaOpened, &res);
	return IN_CALL;
}

static int on_send_media(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);
	const CcMediaSend *m = sig->msg;
	const struct sim_peer peer = { .ip = m->ip,
				       .port = m->port,
				       .codec = m->codec,
				       .rtp = m->rtp != NULL,
				       .event_payload = m->rtp ? m->rtp->event_payload : 0 };

	sim_voice_transmit(self, &c->voice, &peer);
	return report_audio(self);
}

static int on_end_media(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);

	if (sig->number == SIG_GatewayCloseMedia)
		sim_voice_stop_receiving(self, &c->voice);
	else
		sim_voice_stop_transmitting(self, &c->voice);
	return report_audio(self);
}

static int on_peer_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return preserve(self) ? IN_CALL : release(self, CAUSE_CALL_TEMPORARYFAILURE);
}

/* A node that refuses the call before it has analyzed the number leaves it to the next. */
static int on_release(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct channel *c = sdl_data(self);
	const uint32_t cause = ((const GatewayRelease *)sig->msg)->cause;

	if (sdl_pid_none(c->cdpc))
		return try_next_node(self, cause);
	if (cause == CAUSE_CALL_CALLMANAGER_FAILURE) /* which is not a Q.850 cause */
		return end(self, CAUSE_CALL_TEMPORARYFAILURE);
	return end(self, cause);
}

static int on_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct channel *c = sdl_data(self);

	(void)sig;
	if (!c->call.has_gci && sdl_state(self) != RELEASING)
		return try_next_node(self, CAUSE_CALL_TEMPORARYFAILURE);
	close_signaling(self);
	return preserve(self) ? MEDIA_ONLY : end(self, CAUSE_CALL_TEMPORARYFAILURE);
}

static int on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);

	if (((const SdlLinkStatus *)sig->msg)->node != c->call.node ||
	    sdl_state(self) == MEDIA_ONLY)
		return sdl_state(self);
	c->closed = true;
	return reaches(c) ? on_lost(self, sig) : sdl_state(self);
}

static int on_path(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);
	const GatewayPath *path = sig->msg;

	c->is->unreachable = path->unreachable;
	if (path->off) {
		if (c->voice.port)
			sim_media_vanish(self, c->voice.port);
		close_signaling(self);
		return end(self, CAUSE_CALL_NETOUTOFORDER);
	}
	if (path->restart)
		return release(self, CAUSE_CALL_TEMPORARYFAILURE);
	if (sdl_state(self) == MEDIA_ONLY)
		return MEDIA_ONLY;
	if (path->left == c->call.node || (reaches(c) && c->closed))
		return on_lost(self, sig);
	sdl_release_saved(self);
	return send_unsent(self);
}

static int on_action(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);
	const GatewayAction *action = sig->msg;
	CcDtmf dtmf = CC_DTMF__INIT;

	switch (action->kind) {
	case GATEWAY_ACTION__KIND__RING:
		sdl_send(self, c->cdpc, SIG_GatewayAlerting, NULL);
		report(self, GATEWAY_CALL__STATE__RingIn);
		return sdl_state(self);
	case GATEWAY_ACTION__KIND__ANSWER:
		c->unsent = SIG_GatewayConnect;
		report(self, GATEWAY_CALL__STATE__Connected);
		return send_unsent(self);
	case GATEWAY_ACTION__KIND__DIGITS:
		dtmf.digits = action->digits;
		if (!sim_voice_send_digits(self, &c->voice, 0, action->digits) && is_open(c))
			sdl_send(self, c->cdpc, SIG_GatewayDigits, &dtmf);
		return sdl_state(self);
	default:
		return release(self, action->cause);
	}
}

static int on_stream_started(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	sim_voice_heard(self, &((struct channel *)sdl_data(self))->voice);
	return report_audio(self);
}

static int on_stream_stopped(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct channel *c = sdl_data(self);

	sim_voice_stopped(self, &c->voice, sig->msg);
	return c->call.state == GATEWAY_CALL__STATE__Preserved ? release(self, cause_of_silence(c))
							       : report_audio(self);
}

static enum sdl_admission admit(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct channel *c = sdl_data(self);
	const int state = sdl_state(self);

	if (state == RELEASING && sig->number != SIG_GatewayCallInfo &&
	    sig->number != SIG_GatewayPath && sig->number != SIG_GatewaySilenceTimer &&
	    sig->number != SIG_SdlLinkOutOfService)
		return SDL_DISCARD;
	if (sig->from.app != SDL_APP_CALLMANAGER)
		return SDL_ADMIT;
	if (state == MEDIA_ONLY || c->closed || sig->from.node != c->call.node)
		return SDL_DISCARD;
	return reaches(c) ? SDL_ADMIT : SDL_DEFER;
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct channel *c = sdl_data(self);
	const GatewayCall *call = &c->call;

	if (!c->is || call->state == GATEWAY_CALL__STATE__Ended)
		return;
	sdl_text_put(text, "at %u\ncall %u %s %s %s\ngci %u|%u\n%s", call->node, call->channel,
		     protobuf_c_enum_descriptor_get_value(&cti_call_state__descriptor,
							  (int)gateway_cti_state(call->state))
			     ->name,
		     call->inbound ? call->calling : call->called,
		     call->inbound ? call->called : call->calling, (unsigned)(call->gci >> 32),
		     (unsigned)call->gci,
		     call->state == GATEWAY_CALL__STATE__Preserved ? "preserved 1\n" : "");
}

static void stop(struct sdl_process *self)
{
	const struct channel *c = sdl_data(self);
	struct phones_context *context = sdl_context(self);

	if (c->voice.port)
		context->gateway_port_used[c->voice.port - GATEWAY_FIRST_PORT] = false;
	free(c->is);
}

const struct sdl_type sim_gateway_channel = {
	.name = "GatewayChannel",
	.number = PHONES_GATEWAY_CHANNEL,
	.size = sizeof(struct channel),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
	.about = about,
	.admit = admit,
};
