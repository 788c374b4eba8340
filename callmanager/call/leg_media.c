/* Media of a leg: the device listens, tells the peer's leg where, and sends to where the peer
 * listens. */
#include "callmanager/call/leg.h"

#include <string.h>

#include "callmanager/base/relay.h"
#include "callmanager/route/media_plan.h"
#include "common/msg/cti_relay.h"
#include "sdl/socket.h"

/* Simulated phones, bridges and built-in applications have nodes from here on. */
#define FIRST_SIMULATED_NODE 101

static void ask_mtp(struct sdl_process *self, struct leg_media *m, uint16_t number)
{
	MtpStreams req = MTP_STREAMS__INIT;

	req.outside_ip = m->peer_ip;
	req.outside_port = m->peer_port;
	req.app_ip = m->ip;
	req.app_port = m->port;
	req.open = m->open;
	req.drop_events =
		m->mtp && (m->detects || m->mtp == MTP_REPLACE ||
			   param_value(sdl_params(self), PARAM_CTI_DIGITS_MTP) == MTP_REPLACE);
	req.has_configured = req.configured = m->mtp_configured;
	if (!m->mtp_configured)
		*sdl_tally(self, COUNTER_OF_CALLMANAGER, "", "MTPResourceActive") +=
			(number == SIG_MtpOpen) - m->mtp_asked;
	m->mtp_asked = number == SIG_MtpOpen;
	sdl_send(self, CM_PHONE_INIT, number, &req);
}

bool leg_media_established(const struct leg *leg)
{
	return leg->media.rx == LEG_RX_OPEN && leg->media.sending;
}

void leg_media_new_peer(struct leg *leg)
{
	leg->media.told = leg->media.seen = 0;
	leg->media.local_hold = leg->media.remote_hold = false;
	leg->media.peer_known = leg->media.plain = leg->media.hold_refused = false;
}

void leg_media_start(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	CcMediaOpen open = CC_MEDIA_OPEN__INIT;

	if (m->rx != LEG_RX_CLOSED || m->local_hold || m->remote_hold)
		return;
	leg_resources_disconnect(self); /* its music */
	m->rx = LEG_RX_OPENING;
	open.ci = leg->ci;
	open.open = ++m->open;
	open.codec = CM_CODEC_DEFAULT;
	sdl_send(self, leg->device, SIG_CcMediaOpenReq, &open);
	sdl_timer_start_param(self, SIG_MediaExchangeTimer, PARAM_MEDIA_EXCHANGE_TIMEOUT);
}

void leg_media_stop(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	CcMediaEnd end = CC_MEDIA_END__INIT;

	end.ci = leg->ci;
	if (m->sending)
		sdl_send(self, leg->device, SIG_CcMediaSendStopReq, &end);
	if (m->rx != LEG_RX_CLOSED)
		sdl_send(self, leg->device, SIG_CcMediaCloseReq, &end);
	if (m->mtp_asked)
		ask_mtp(self, m, SIG_MtpClose);
	leg_resources_disconnect(self);
	sdl_timer_stop(self, SIG_MediaExchangeTimer);
	m->rx = LEG_RX_CLOSED;
	m->sending = m->peer_known = m->deferred = m->adopted = m->no_digits = false;
}

void leg_media_set_offer(struct leg *leg, const CcMedia *offer)
{
	free(leg->media.offer);
	leg->media.offer = msg_clone(offer);
}

/* Tells the peer where the device listens. Without formats, the message says nothing about RTP. */
static void announce(struct sdl_process *self, uint32_t ip, uint32_t port,
		     const struct cm_rtp *formats, const struct cm_srtp *srtp)
{
	const struct leg *leg = sdl_data(self);
	CcMedia ind = CC_MEDIA__INIT;
	CcRtp rtp;

	ind.ip = ip;
	ind.port = port;
	ind.codec = leg->media.codec;
	ind.seen = leg->media.seen;
	ind.rtp = formats ? cm_rtp_message(formats, &rtp) : NULL;
	if (srtp)
		CM_SRTP_PUT(&ind, srtp);
	leg_resources_describe(self, &ind);
	sdl_send(self, leg->peer, SIG_CcMediaInd, &ind);
}

static struct sdl_address seen_from_outside(const struct sdl_process *self, uint32_t ip,
					    uint32_t port)
{
	const uint8_t node = (uint8_t)ip;

	if (node >= FIRST_SIMULATED_NODE && ip == sdl_loopback_address(self, node, 0).ip)
		return sdl_public_address(self, node, (uint16_t)port);
	return (struct sdl_address){ ip, (uint16_t)port };
}

/* An application gets digits in signaling, so it needs an MTP for a peer that sends them in RTP. Only a
 * relay can report them, or make the audio depend on a configured MTP. */
static bool needs_relay(struct sdl_process *self, struct leg_media *m)
{
	if (!m->peer_rtp.event_payload || m->relay_failed || !leg_is_cti(sdl_data(self)) ||
	    param_value(sdl_params(self), PARAM_CTI_DIGITS_MTP) == MTP_NONE)
		return false;
	m->mtp_configured = cm_media_has_mtps(self);
	if (!m->mtp_configured)
		return m->mtp;
	if (leg_resources_for_digits(self))
		return m->mtp || !m->peer_mtp;
	m->no_digits = true;
	m->peer_rtp.event_payload = 0;
	return false;
}

static bool awaits_mtp(struct sdl_process *self, struct leg_media *m)
{
	if (!m->mtp_asked && needs_relay(self, m)) {
		m->at_mtp.app_port = 0;
		ask_mtp(self, m, SIG_MtpOpen);
		cm_relay_await(self);
	}
	return m->mtp_asked && !m->at_mtp.app_port;
}

/* A device inside the cluster follows an outside peer. Only now does its leg report the formats,
 * so that the signals of other calls do not mention RTP. */
static void adopt(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	struct sdl_address at = seen_from_outside(self, m->ip, m->port);

	if (m->mtp_asked)
		at = (struct sdl_address){ m->at_mtp.outside_ip, (uint16_t)m->at_mtp.outside_port };
	m->adopted = true;
	m->rtp.event_payload = m->peer_rtp.event_payload;
	if (leg_is_phone(leg) || leg->is->kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE)
		cm_rtp_prefer(&m->rtp, m->peer_rtp.law[0]);
	announce(self, at.ip, at.port, &m->rtp, NULL);
}

static void send_to_peer(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	CcMediaSend send = CC_MEDIA_SEND__INIT;
	CcRtp rtp;

	m->sending = m->peer_port != 0 || !m->deferred;
	send.ci = leg->ci;
	send.ip = m->peer_ip;
	send.port = m->peer_port;
	send.rtp = cm_rtp_message(&m->peer_rtp, &rtp);
	/* An application that takes its media on another machine. */
	if (sdl_params(self)->listen.n && !send.rtp && m->ip && !ip_is_loopback(m->ip)) {
		const struct sdl_address at = seen_from_outside(self, send.ip, send.port);

		send.ip = at.ip;
		send.port = at.port;
	}
	if (m->mtp_asked) {
		ask_mtp(self, m, SIG_MtpOpen); /* the peer may have had no address before */
		send.ip = m->at_mtp.app_ip;
		send.port = m->at_mtp.app_port;
	}
	send.codec = send.rtp ? m->peer_rtp.law[0] : m->peer_codec;
	if (m->keyed)
		CM_SRTP_PUT(&send, &m->peer_srtp);
	sdl_send(self, leg->device, SIG_CcMediaSendReq, &send);
	leg_count_encrypted(self);
}

/* Returns the next state. */
static int send_when_known(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	const bool rtp = cm_rtp_used(&m->peer_rtp);

	if (m->rx == LEG_RX_OPEN && m->peer_known && m->peer_port)
		leg_resources_connect(self);
	if ((m->rx != LEG_RX_OPEN && !m->deferred) || !m->peer_known || m->sending ||
	    (leg->is->outside && !rtp))
		return sdl_state(self);
	if (rtp && !m->deferred) {
		if (!cm_rtp_agree(&m->rtp, &m->peer_rtp))
			return leg_end(self, NOTED(NO_COMMON_CODEC), CAUSE_CALL_BEARERCAPNIMPL);
		if (!m->adopted && awaits_mtp(self, m))
			return sdl_state(self);
		if (!leg->is->outside && !m->adopted)
			adopt(self);
		if (!m->peer_port)
			return sdl_state(self);
		cm_rtp_prefer(&m->peer_rtp, cm_rtp_agree(&m->rtp, &m->peer_rtp));
	}
	send_to_peer(self);
	return sdl_state(self);
}

/* What the device accepts if the stream turns out to be RTP. */
static struct cm_rtp formats_of(const struct leg *leg, const CcMediaOpened *res)
{
	static const struct cm_rtp both = { { CM_CODEC_MULAW, CM_CODEC_ALAW }, CM_EVENT_PAYLOAD };

	if (res->rtp)
		return cm_rtp_of(res->rtp);
	if (res->deferred || leg_is_phone(leg) ||
	    leg->is->kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE)
		return both;
	if (res->n_codecs)
		return cm_rtp_from(res->codecs, res->n_codecs, 0);
	return cm_rtp_from(&leg->media.codec, 1, 0);
}

int leg_on_media_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	const CcMediaOpened *res = sig->msg;
	struct cm_srtp srtp;

	if (m->rx != LEG_RX_OPENING || res->open != m->open)
		return sdl_state(self);
	if (!res->ok)
		return leg_end(self, NOTED(NO_MEDIA), CAUSE_CALL_RESOURCESNAVAIL);
	m->deferred = res->deferred;
	if (!m->deferred) {
		sdl_timer_stop(self, SIG_MediaExchangeTimer);
		m->rx = LEG_RX_OPEN;
	}
	m->ip = res->ip;
	m->port = res->port;
	m->codec = res->has_codec ? res->codec : CM_CODEC_DEFAULT;
	m->rtp = formats_of(leg, res);
	m->mtp = (uint8_t)res->mtp;
	m->relay_failed = false;
	leg_resources_offer(self, res);
	CM_SRTP_TAKE(&srtp, res);
	m->keyed = srtp.keyed;
	announce(self, m->ip, m->port, leg->is->outside ? &m->rtp : NULL, &srtp);
	return send_when_known(self);
}

int leg_on_detect_dtmf(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;

	m->detects = ((const CtiLineCallSwitchReq *)sig->msg)->on;
	if (m->mtp_asked)
		ask_mtp(self, m, SIG_MtpOpen);
	leg_answer(self, sig, CTIERR_SUCCESS);
	return sdl_state(self);
}

int leg_on_mtp_opened(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg_media *m = &((struct leg *)sdl_data(self))->media;
	const MtpStreams *res = sig->msg;

	if (!m->mtp_asked || m->at_mtp.app_port || res->open != m->open)
		return sdl_state(self);
	sdl_timer_stop(self, SIG_MediaExchangeTimer);
	m->at_mtp = *res;
	return send_when_known(self);
}

/* Unlike an application, an outside device cannot be refused just because a transfer is in progress.
 * To the peer, a restart is a hold that is retrieved at once. */
int leg_on_media_restart(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	res.has_ci = true;
	res.ci = leg->ci;
	if (sdl_state(self) == LEG_PRESERVED)
		res.result = CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
	sdl_send(self, sig->from, SIG_CtiLineCallRetrieveRes, &res);
	if (sdl_state(self) == LEG_HOLD)
		return leg_retrieve(self);
	if (leg->stays_held) {
		leg->stays_held = false;
		sdl_timer_stop(self, SIG_MaxHoldDurationTimer);
		leg_use(self, LEG_USE__LEG_ACTIVE);
		leg_tell_held(self);
	}
	if (sdl_state(self) != LEG_ACTIVE10 || leg->media.rx == LEG_RX_CLOSED)
		return sdl_state(self);
	leg_media_stop(self);
	leg->media.told += 2;
	sdl_send(self, leg->peer, SIG_CcHoldInd, NULL);
	sdl_send(self, leg->peer, SIG_CcRetrieveInd, NULL);
	leg_media_start(self);
	return LEG_ACTIVE10;
}

/* Bounded: an application that never says where it listens costs its call, nothing else (MED-03).
 */
int leg_on_media_timeout(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	(void)sig;
	if (!leg->media.mtp_asked)
		return leg_end(self, NOTED(NO_MEDIA), CAUSE_CALL_RECOVERYONTIMEREXPIRY);
	sdl_info(self, "no MTP is available, so RFC 4733 digits cause no events");
	++*sdl_tally(self, COUNTER_OF_CALLMANAGER, "", "MTPOutOfResources");
	leg->media.relay_failed = true;
	ask_mtp(self, &leg->media, SIG_MtpClose);
	return send_when_known(self);
}

int leg_on_media_ind(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	struct leg_media *m = &leg->media;
	const CcMedia *ind = sig->msg;

	if (!leg_from_peer(leg, sig) || ind->seen != m->told)
		return sdl_state(self);
	m->peer_ip = ind->ip;
	m->peer_port = ind->port;
	m->peer_codec = ind->codec;
	CM_SRTP_TAKE(&m->peer_srtp, ind);
	m->peer_rtp = cm_rtp_of(ind->rtp);
	m->peer_codecs = (uint8_t)ind->codecs;
	m->peer_mtp = ind->mtp;
	free(m->peer_device);
	m->peer_device = ind->media_device ? strdup(ind->media_device) : NULL;
	m->peer_known = true;
	return send_when_known(self);
}

int leg_on_remote_hold(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	if (!leg_from_peer(leg, sig))
		return sdl_state(self);
	leg->media.seen++;
	leg->media.remote_hold = true;
	leg_media_stop(self);
	leg_resources_held(self);
	return sdl_state(self);
}

int leg_on_remote_retrieve(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	if (!leg_from_peer(leg, sig))
		return sdl_state(self);
	leg->media.seen++;
	leg->media.remote_hold = false;
	if (sdl_state(self) == LEG_ACTIVE10 && !sdl_mutant(self, MUTANT_RETRIEVED_IN_SILENCE))
		leg_media_start(self);
	return sdl_state(self);
}
