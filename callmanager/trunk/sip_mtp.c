#include "callmanager/trunk/sip_mtp.h"

#include "callmanager/base/relay.h"

static const struct cm_rtp any_format = { { CM_CODEC_MULAW, CM_CODEC_ALAW }, CM_EVENT_PAYLOAD };

static bool is_open(const struct sip_mtp *mtp)
{
	return mtp->asked && mtp->at.app_port;
}

void sip_mtp_open(struct sdl_process *self, struct sip_mtp *mtp)
{
	mtp_streams__init(&mtp->parties);
	mtp->asked = true;
	mtp->parties.has_configured = mtp->parties.configured = true;
	mtp->parties.has_ignore_events = mtp->parties.ignore_events = true;
	sdl_send(self, CM_PHONE_INIT, SIG_MtpOpen, &mtp->parties);
	cm_relay_await(self);
}

void sip_mtp_close(struct sdl_process *self, struct sip_mtp *mtp)
{
	if (!mtp->asked)
		return;
	mtp->asked = false;
	sdl_timer_stop(self, SIG_MediaExchangeTimer);
	sdl_send(self, CM_PHONE_INIT, SIG_MtpClose, &mtp->parties);
}

bool sip_mtp_opened(struct sdl_process *self, struct sip_mtp *mtp, const struct sdl_signal *sig)
{
	if (!mtp->asked || is_open(mtp))
		return false;
	if (sig->number == SIG_MtpOpened) {
		sdl_timer_stop(self, SIG_MediaExchangeTimer);
		mtp->at = *(const MtpStreams *)sig->msg;
	} else {
		sdl_info(self, "the MTP has no free relay, so the audio goes directly");
		sip_mtp_close(self, mtp);
	}
	return true;
}

void sip_mtp_offer(struct sdl_process *self, struct sip_mtp *mtp, struct sip_call *call,
		   SipInvite *invite, const CcMedia *offer, struct sip_sdp *sdp)
{
	CcMedia own = CC_MEDIA__INIT;
	CcRtp rtp;

	if (is_open(mtp)) {
		mtp->guessed = !offer;
		own.ip = mtp->at.outside_ip;
		own.port = mtp->at.outside_port;
		own.rtp = offer ? offer->rtp : cm_rtp_message(&any_format, &rtp);
		offer = &own;
	}
	sip_call_offer(self, call, invite, offer, sdp);
}

void sip_mtp_dial(struct sdl_process *self, struct sip_mtp *mtp, const struct sip_call *call,
		  const char *number)
{
	struct sip_call relayed = *call;

	if (is_open(mtp)) {
		relayed.own.ip = mtp->at.app_ip;
		relayed.own.port = mtp->at.app_port;
	}
	sip_call_dial(self, &relayed, number);
}

void sip_mtp_signal(struct sdl_process *self, struct sip_mtp *mtp, struct sip_call *call,
		    const struct sdl_signal *sig)
{
	const bool sends = sig->number == SIG_CcMediaSendReq;
	struct sdl_signal relayed = *sig;
	CcMediaSend send = CC_MEDIA_SEND__INIT;

	if (is_open(mtp) && (sends || sig->number == SIG_CcMediaSendStopReq)) {
		send = sends ? *(const CcMediaSend *)sig->msg : send;
		mtp->parties.app_ip = send.ip;
		mtp->parties.app_port = send.port;
		sdl_send(self, CM_PHONE_INIT, SIG_MtpOpen, &mtp->parties);
	}
	if (send.port) {
		send.ip = mtp->at.outside_ip;
		send.port = mtp->at.outside_port;
		relayed.msg = &send;
	}
	sip_call_signal(self, call, &relayed);
}

void sip_mtp_listening(struct sdl_process *self, struct sip_mtp *mtp, const struct sip_call *call,
		       CcMediaOpened *res)
{
	struct cm_rtp formats = any_format;
	CcRtp rtp;

	if (is_open(mtp)) {
		mtp->parties.outside_ip = res->ip;
		mtp->parties.outside_port = res->port;
		sdl_send(self, CM_PHONE_INIT, SIG_MtpOpen, &mtp->parties);
		res->ip = mtp->at.app_ip;
		res->port = mtp->at.app_port;
	}
	/* A caller that lacks the law of the answer may choose the other, which takes a re-INVITE. */
	if (mtp->guessed) {
		cm_rtp_prefer(&formats, call->own.rtp.law[0]);
		formats.event_payload = call->own.rtp.event_payload;
		res->rtp = cm_rtp_message(&formats, &rtp);
		mtp->guessed = false;
	}
	sdl_send(self, call->leg, SIG_CcMediaOpenRes, res);
}
