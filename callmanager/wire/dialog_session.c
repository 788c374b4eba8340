/* SIPDialog: session descriptions (RFC 3264) and session timers (RFC 4028). */
#include "callmanager/wire/dialog.h"

#include <string.h>
#include <sys/param.h>

/* The codec numbers of SipSdp. */
#define MU_LAW 4
#define A_LAW  2

#define DISCARD_PORT 9

static const SipDirection directions[] = {
	[WIRE_DIRECTION__WIRE_SENDRECV] = SIP_DIRECTION__SIP_SENDRECV,
	[WIRE_DIRECTION__WIRE_SENDONLY] = SIP_DIRECTION__SIP_SENDONLY,
	[WIRE_DIRECTION__WIRE_RECVONLY] = SIP_DIRECTION__SIP_RECVONLY,
	[WIRE_DIRECTION__WIRE_INACTIVE] = SIP_DIRECTION__SIP_INACTIVE,
};

SipSdp *dialog_sdp_read(struct sdl_process *self, const WireSdp *wire, struct dialog_sdp_in *in)
{
	const struct dialog *d = sdl_data(self);
	SipSdp *sdp = &in->sdp;

	if (!wire)
		return NULL;
	sip_sdp__init(sdp);
	sdp->has_rtp = sdp->rtp = true;
	if (wire->unusable)
		return sdp;
	sdp->direction = directions[wire->direction % ROWS(directions)];
	sdp->law = in->law;
	for (; sdp->n_law < wire->n_codec && sdp->n_law < ROWS(in->law); sdp->n_law++)
		in->law[sdp->n_law] =
			wire->codec[sdp->n_law] == WIRE_CODEC__WIRE_PCMA ? A_LAW : MU_LAW;
	sdp->has_ip = sdp->has_port = sdp->has_codec = true;
	/* Address 0 holds the call, so that no device sends media. */
	if (sdl_may_follow(self, d->peer_ip,
			   (struct sdl_address){ wire->ip, (uint16_t)wire->port }))
		sdp->ip = wire->ip;
	sdp->port = wire->port;
	sdp->codec = sdp->n_law ? sdp->law[0] : MU_LAW;
	sdp->has_event_payload = wire->event_payload != 0;
	sdp->event_payload = wire->event_payload;
	return sdp;
}

void dialog_sdp_note_offer(struct dialog *d, const WireSdp *offer)
{
	if (offer && offer->n_other)
		wire_keep(&d->layout, offer);
	else if (offer)
		wire_forget(&d->layout);
}

void dialog_sdp_note_address(struct dialog *d, const WireSdp *theirs)
{
	if (theirs)
		d->their_media = (struct sdl_address){ theirs->ip, (uint16_t)theirs->port };
}

static void describe_audio(const SipSdp *sdp, struct dialog_sdp_out *out)
{
	WireSdp *wire = &out->sdp;

	wire->ip = sdp->ip;
	wire->port = sdp->port ? sdp->port : DISCARD_PORT;
	wire->event_payload = sdp->event_payload;
	wire->ptime_ms = 20;
	for (size_t i = 0; i < ROWS(directions); i++)
		if (directions[i] == sdp->direction)
			wire->direction = (WireDirection)i;
	wire->codec = out->codec;
	wire->n_codec = sdp->n_law > 1 ? 2 : 1;
	for (size_t i = 0; i < wire->n_codec; i++)
		out->codec[i] = (sdp->n_law ? sdp->law[i] : sdp->codec) == A_LAW
					? WIRE_CODEC__WIRE_PCMA
					: WIRE_CODEC__WIRE_PCMU;
}

WireSdp *dialog_sdp_write(struct sdl_process *self, const SipSdp *sdp, struct dialog_sdp_out *out)
{
	struct dialog *d = sdl_data(self);
	const WireSdp *layout = wire_recall(self, &d->layout, &wire_sdp__descriptor);
	struct wire_kept before = d->sdp;
	WireSdp *wire = &out->sdp;

	wire_sdp__init(wire);
	wire->ip = wire->origin_ip = d->link.flow.local.ip;
	if (sdp)
		describe_audio(sdp, out);
	if (layout) {
		wire->other = layout->other;
		wire->n_other = layout->n_other;
		wire->audio_index =
			layout->unusable ? (uint32_t)layout->n_other : layout->audio_index;
		wire->unusable = layout->unusable && (!sdp || d->offer == OFFER_ANSWER_DUE);
	}
	wire->session_id = dialog_hash(d->link.key) >> 33;
	wire->session_version = d->sdp_version;
	d->sdp = (struct wire_kept){ 0 };
	wire_keep(&d->sdp, wire);
	/* The version changes only with the content. */
	if (before.len != d->sdp.len || memcmp(before.bytes, d->sdp.bytes, before.len) != 0) {
		wire->session_version = ++d->sdp_version;
		wire_keep(&d->sdp, wire);
	}
	wire_forget(&before);
	return wire;
}

static bool has_timer(const WireMessage *m)
{
	return sip_has_token(m->supported, m->n_supported, "timer") ||
	       sip_has_token(m->require, m->n_require, "timer");
}

uint32_t dialog_session_limit_s(const struct sdl_process *self)
{
	const int64_t timer_s = param_value(sdl_params(self), PARAM_SIP_SESSION_EXPIRES_TIMER);

	return MAX((uint32_t)timer_s, wire_min_se_s(self));
}

/* Every call has a timer, so that one whose peer has vanished ends. If the peer does not take part,
 * this side refreshes. */
void dialog_session_read(struct sdl_process *self, const WireMessage *m)
{
	struct dialog *d = sdl_data(self);
	const uint32_t limit_s = dialog_session_limit_s(self);
	const WireRefresher peer = m->status ? WIRE_REFRESHER__WIRE_UAS : WIRE_REFRESHER__WIRE_UAC;
	const uint32_t least_s = MAX(m->status ? d->min_se_s : m->min_se_s, WIRE_MIN_SE_S);

	if (m->n_allow)
		d->peer_has_update = sip_has_token(m->allow, m->n_allow, "UPDATE");
	d->session_s = m->session_expires_s ? m->session_expires_s : limit_s;
	d->session_s = MAX(MIN(d->session_s, limit_s), least_s);
	/* A peer whose 2xx has a longer interval than ours would refresh too late. */
	if (!m->session_expires_s ||
	    (m->status ? m->session_expires_s > d->session_s : !has_timer(m)))
		d->we_refresh = true;
	else if (m->refresher == WIRE_REFRESHER__WIRE_NO_REFRESHER)
		d->we_refresh = m->status != 0;
	else
		d->we_refresh = m->refresher != peer;
}

void dialog_session_write(struct sdl_process *self, WireMessage *m, const WireMessage *request)
{
	static char *const timer[] = { "timer" };
	const struct dialog *d = sdl_data(self);
	/* A peer that has ignored the minimum keeps its shorter interval. */
	const uint32_t least_s = MAX(d->min_se_s, MIN(wire_min_se_s(self), d->session_s));

	if (d->ignores_refresh || (request && !request->session_expires_s && !has_timer(request)))
		return;
	m->min_se_s = !request && (d->min_se_s || least_s > WIRE_MIN_SE_S) ? least_s : 0;
	m->session_expires_s = MAX(d->session_s, m->min_se_s);
	if (request || dialog_established(d))
		m->refresher = d->we_refresh == !request ? WIRE_REFRESHER__WIRE_UAC
							 : WIRE_REFRESHER__WIRE_UAS;
	if (request && has_timer(request)) {
		m->require = (char **)timer;
		m->n_require = 1;
	}
}

void dialog_session_restart(struct sdl_process *self)
{
	struct dialog *d = sdl_data(self);
	const uint32_t margin_s = d->session_s / 3 < 32 ? d->session_s / 3 : 32;

	d->refresh_due = false;
	if (d->ignores_refresh)
		sdl_timer_stop(self, SIG_SipWireSessionTimer);
	else
		sdl_timer_start(
			self, SIG_SipWireSessionTimer,
			WIRE_SECONDS(d->we_refresh ? d->session_s / 2 : d->session_s - margin_s));
}
