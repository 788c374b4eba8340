/* The streams of a leg: each device sends to the address, format and key that the other has given.
 * Simulated applications never ask for digits as events, so only a configured MTP relays for them. */
#include "sim/verify/invariants/call/contract_leg.h"

#include "common/db/db_record.h"

void must_listen(struct call_leg *l)
{
	if (l->media.asked || l->holds || l->is_held)
		return;
	l->media.asked = true;
	SENDS(l, NO_PID, CcMediaOpenReq, CcMediaOpen, .ci = l->ci, .open = ++l->opens,
	      .codec = CM_CODEC_DEFAULT);
}

void must_stop_media(struct call_leg *l)
{
	if (l->media.sends)
		SENDS(l, NO_PID, CcMediaSendStopReq, CcMediaEnd, .ci = l->ci);
	if (l->media.asked)
		SENDS(l, NO_PID, CcMediaCloseReq, CcMediaEnd, .ci = l->ci);
	if (IN(l->media.relay, RELAY_ASKED, RELAY_OPEN))
		SENDS_AS(l, NO_PID, MtpClose, NULL);
	l->media = (struct streams){ 0 };
}

void must_hold(struct call_leg *l, bool holds)
{
	if (holds)
		must_stop_media(l);
	contract_claim(l, true, l->peer, holds ? SIG_CcHoldInd : SIG_CcRetrieveInd, NULL);
	l->holds = holds;
	l->holds_sent++;
	l->state = holds ? LEG_HOLD : LEG_ACTIVE10;
	must_show(l, holds ? CTI_CALL_STATE__ONHOLD : CTI_CALL_STATE__CONNECTED, 0);
}

static bool accepts(const struct call_leg *l, uint32_t law)
{
	const CcMediaOpened *m = &l->opened;
	const size_t n = m->rtp ? m->rtp->n_law : m->n_codecs;

	if (!m->rtp && (is_phone(l->is->kind) || IS_KIND(l, CONFERENCE_BRIDGE)))
		return true;
	for (size_t i = 0; i < n; i++)
		if ((m->rtp ? m->rtp->law : m->codecs)[i] == law)
			return true;
	return !n && m->codec == law;
}

static bool needs_mtp(const struct call_leg *l, const CcRtp *rtp)
{
	const struct sim_topology *t = sim_host_options(l->c.node->watch->host)->topology;
	bool configured = false;

	for (size_t i = 0; i < t->media_resources_n; i++)
		configured |= IN(t->media_resources[i].type, DB_MEDIA_MTP, DB_MEDIA_TRANSCODER);
	return configured && rtp->event_payload && !l->media.far->mtp &&
	       (IS_KIND(l, CTI_PORT) || IS_KIND(l, ROUTE_POINT));
}

/* With an outside peer, a common law comes first. Returns whether it can send. */
static bool must_negotiate(struct call_leg *l, const CcRtp *rtp)
{
	struct streams *m = &l->media;

	if (!accepts(l, rtp->law[0]) && !accepts(l, rtp->law[rtp->n_law - 1])) {
		must_clear(l, CAUSE_CALL_BEARERCAPNIMPL);
		return false;
	}
	if (!m->adopted && m->relay == RELAY_NONE && needs_mtp(l, rtp))
		m->relay = MAY_SEND(l, NO_PID, MtpOpen) ? RELAY_ASKED : RELAY_LACKS_MTP;
	if (m->relay == RELAY_ASKED)
		return false;
	if (!l->is->outside && !m->adopted)
		SENDS(l, l->peer, CcMediaInd, CcMedia, .ip = m->at ? m->at->outside_ip : ANY,
		      .port = m->at ? m->at->outside_port : ANY, .codec = l->opened.codec,
		      .seen = l->holds_seen,
		      .rtp = &(CcRtp){ .event_payload = m->relay == RELAY_LACKS_MTP
								? 0
								: rtp->event_payload });
	m->adopted = true;
	return m->far->port;
}

static void must_send_if_ready(struct call_leg *l)
{
	struct streams *m = &l->media;
	const CcRtp *rtp = m->far && m->far->rtp && m->far->rtp->n_law ? m->far->rtp : NULL;
	CcMediaSend send = { .ci = l->ci };
	const struct turn *sent;

	if (!(m->listens || m->deferred) || !m->far || m->sends || (l->is->outside && !rtp) ||
	    (rtp && !m->deferred && !must_negotiate(l, rtp)))
		return;
	send.ip = m->at ? m->at->app_ip : m->far->ip;
	send.port = m->at ? m->at->app_port : m->far->port;
	if (m->at)
		SENDS(l, NO_PID, MtpOpen, MtpStreams, .outside_ip = m->far->ip,
		      .outside_port = m->far->port, .app_ip = l->opened.ip,
		      .app_port = l->opened.port, .open = l->opens);
	send.codec = rtp ? ANY : m->far->codec;
	if (l->opened.key.len) {
		send.key = m->far->key;
		send.salt = m->far->salt;
	}
	sent = SENDS_AS(l, NO_PID, CcMediaSendReq, &send);
	if (sent && rtp && !m->deferred)
		contract_require(l, accepts(l, ((CcMediaSend *)sent->msg)->codec),
				 "use a common law");
	m->sends = m->far->port || !m->deferred;
	l->encrypted = l->opened.key.len && l->far_keyed;
}

static void opened(struct call_leg *l, const CcMediaOpened *m)
{
	if (!l->media.asked || l->media.listens || m->open != l->opens)
		return;
	if (!m->ok) {
		must_clear(l, CAUSE_CALL_RESOURCESNAVAIL);
		return;
	}
	l->opened = *m;
	l->opened.codec = m->has_codec ? m->codec : CM_CODEC_DEFAULT;
	l->media.deferred = m->deferred;
	l->media.listens = !m->deferred;
	SENDS(l, l->peer, CcMediaInd, CcMedia, .ip = m->ip, .port = m->port,
	      .codec = l->opened.codec, .seen = l->holds_seen, .key = m->key, .salt = m->salt,
	      .rtp = l->is->outside ? m->rtp : NULL);
	must_send_if_ready(l);
}

static void restarts(struct call_leg *l, const struct turn *t)
{
	SENDS(l, t->from, CtiLineCallRetrieveRes, CtiLineCallRes, .ci = l->ci,
	      .result = l->state == LEG_PRESERVED ? CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE
						  : 0);
	if (l->state == LEG_HOLD) {
		must_hold(l, false);
	} else if (l->stays_held) {
		l->stays_held = false;
		must_report(l, CALL_IND_KIND__CALL_HELD, 0);
	} else if (l->state == LEG_ACTIVE10 && l->media.asked) {
		must_stop_media(l);
		SENDS_AS(l, l->peer, CcHoldInd, NULL);
		SENDS_AS(l, l->peer, CcRetrieveInd, NULL);
		l->holds_sent += 2;
	}
}

bool judge_media(struct call_leg *l, const struct turn *t)
{
	const bool by_peer = sdl_pid_equal(t->from, l->peer);
	const uint16_t s = t->signal;
	struct streams *m = &l->media;

	if (s == SIG_CcMediaOpenRes) {
		opened(l, t->msg);
	} else if (s == SIG_CcMediaInd && by_peer && ((CcMedia *)t->msg)->seen == l->holds_sent) {
		m->far = t->msg;
		l->far_keyed = m->far->key.len;
		must_send_if_ready(l);
	} else if (s == SIG_MtpOpened && m->relay == RELAY_ASKED &&
		   ((MtpStreams *)t->msg)->open == l->opens) {
		m->relay = RELAY_OPEN;
		m->at = t->msg;
		must_send_if_ready(l);
	} else if (s == SIG_MediaExchangeTimer && m->relay == RELAY_ASKED) {
		m->relay = RELAY_FAILED;
		SENDS_AS(l, NO_PID, MtpClose, NULL);
		must_send_if_ready(l);
	} else if (s == SIG_MediaExchangeTimer && m->asked && !m->listens) {
		must_clear(l, CAUSE_CALL_RECOVERYONTIMEREXPIRY);
	} else if ((s == SIG_CcHoldInd || s == SIG_CcRetrieveInd) && by_peer) {
		l->holds_seen++;
		l->is_held = s == SIG_CcHoldInd;
		if (l->is_held)
			must_stop_media(l);
	} else if (s == SIG_CcMediaRestartReq) {
		restarts(l, t);
	} else if (s == SIG_CtiLineCallDetectDtmfReq && l->state != LEG_RELEASE_REQUEST) {
		contract_respond(l, t, CTIERR_SUCCESS, l->ci);
	} else if (s == SIG_CcDtmfInd && IN(l->state, LEG_ACTIVE10, LEG_PRESERVED) && by_peer &&
		   m->relay != RELAY_LACKS_MTP) {
		SENDS(l, NO_PID, CcDtmfInd, CcDtmf, .digits = ((CcDtmf *)t->msg)->digits,
		      .ci = l->ci);
	} else {
		return false;
	}
	return true;
}
