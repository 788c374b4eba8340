/* dialog.h - what the files of SIPDialog share. Private to callmanager/wire.
 *
 *	dialog.c		the process, the dialog's identity and its end
 *	dialog_theirs.c		the peer's INVITE, UPDATE, ACK and CANCEL
 *	dialog_ours.c		our INVITE, UPDATE and ACK
 *	dialog_response.c	the responses to our INVITE and UPDATE
 *	dialog_request.c	the peer's requests in general; INFO, REFER and NOTIFY
 *	dialog_session.c	SDP and session timers
 *
 * Handlers record what is wanted, and finish with dialog_advance(), which sends whatever can be sent
 * now and returns the next state.
 */
#ifndef CALLMANAGER_WIRE_DIALOG_H
#define CALLMANAGER_WIRE_DIALOG_H

#include "callmanager/wire/exchange.h"
#include "callmanager/wire/offer.h"

#define DIALOG_UNANSWERED_S  1800
#define DIALOG_EXCHANGES_MAX 128
#define DIALOG_SDP_UNUSABLE  "the SDP has no unencrypted G.711 audio (RTP/AVP) over unicast IPv4"

enum dialog_state {
	DIALOG_NEW,
	DIALOG_SCREENING, /* the owner decides about the peer's INVITE */
	DIALOG_OFFERED,	  /* the user has not answered it yet */
	DIALOG_CALLING,	  /* the peer has not answered ours yet */
	DIALOG_CONFIRMED,
	DIALOG_ENDING, /* the user has left */
	DIALOG_LINGERING,
};

/* How far the first INVITE has come. */
enum dialog_setup {
	DIALOG_EARLY,
	DIALOG_CANCEL_SENT,
	DIALOG_WITHDRAWN, /* by the peer, which the user may not know yet */
	DIALOG_UNACKED,	  /* our 2xx waits for its ACK */
	DIALOG_COMPLETE,
};

struct dialog {
	struct wire_link link;
	enum dialog_state state;
	bool overdue; /* its first signal */
	struct sdl_pid user;
	uint64_t call_id;

	/* Identity */
	struct wire_kept
		base; /* WireMessage: uri (the remote target), route, from, to, call_id, contact */
	uint64_t call_hash, tag_hash; /* of Call-ID and of the remote tag */
	uint32_t cseq, their_cseq;
	WireMethod their_method; /* with their_cseq */
	bool caller;
	enum dialog_setup setup;
	bool pinned;	  /* the peer's Contact cannot be trusted: keep to the address in use */
	uint32_t peer_ip; /* where the first INVITE came from or went to */

	/* The INVITE or UPDATE that is in progress, in one direction. Of our first INVITE, reference
	 * is the offer state that it began. Our UPDATE has no offer, and leaves the state idle. */
	struct wire_exchange *ours, *theirs;
	enum offer_state offer;
	bool ours_refreshes;	 /* it is not the user's */
	struct wire_kept wanted; /* SipInvite of the user, until it is answered; or for the user */
	struct wire_kept early;	 /* SipSdp of a provisional response */
	uint32_t user_cseq;
	uint8_t attempts;
	bool wants_refusal;

	/* The end */
	bool bye_due;
	uint32_t cause;

	/* SDP */
	struct wire_kept sdp;	 /* WireSdp, as last sent, unless it was refused */
	struct wire_kept layout; /* WireSdp: the unused m= lines of the last offer, if any */
	uint64_t sdp_version;
	struct sdl_address their_media; /* as last received */
	bool asks_offer;		/* the answer to our refresh had another address */

	/* Session timer */
	uint32_t session_s, min_se_s;
	bool we_refresh, refresh_due, peer_has_update;
	bool ignores_refresh; /* see SipWireIgnoreRefresh */

	/* Transfer */
	uint32_t our_refer; /* the user's number of the last REFER */
	bool our_refer_open;
};

/* The first INVITE has a 2xx. */
static inline bool dialog_established(const struct dialog *d)
{
	return d->setup >= DIALOG_UNACKED;
}

/* ---- dialog.c ---- */
int dialog_advance(struct sdl_process *self);
/* The user has left or has been told; sends BYE if the dialog is established and bye is set. */
void dialog_end(struct sdl_process *self, bool bye, uint32_t cause);
/* Sends SipAck, SipBye or SipCancel to the user, unless it has left. */
void dialog_tell(struct sdl_process *self, uint16_t number, SipDialog *message);
/* The peer has stopped responding. */
void dialog_lose(struct sdl_process *self, uint32_t cause, const char *reason);
bool dialog_has_user(const struct dialog *d);
uint64_t dialog_hash(const char *text);
/* Takes the identity from the INVITE that was received, or from a 2xx. */
void dialog_identify(struct sdl_process *self, const SipWireData *data, WireAddress *contact);
void dialog_retarget(struct sdl_process *self, const WireMessage *m);
void dialog_set_tag(struct dialog *d, const char *tag);
/* Gives m the remote target and route set of a first INVITE or its 2xx, and points flow there. */
void dialog_route(struct sdl_process *self, const WireMessage *first, WireMessage *m,
		  struct sdl_flow *flow);
void dialog_route_strictly(WireMessage *m);
/* The base, which the caller may change. */
WireMessage *dialog_base(struct sdl_process *self);
/* Makes m a request in the dialog, leaving its other headers. */
void dialog_address(struct sdl_process *self, WireMessage *m, WireMethod method, uint32_t cseq);

/* ---- dialog_theirs.c ---- */
sdl_handler dialog_on_first_request, dialog_on_admit, dialog_on_late_admit, dialog_on_respond,
	dialog_on_answer;
void dialog_take_invite(struct sdl_process *self, const SipWireData *data, struct wire_exchange *x);
void dialog_take_ack(struct sdl_process *self, const SipWireData *data);
void dialog_take_cancel(struct sdl_process *self, const SipWireData *data);
/* Refuses the peer's INVITE if it is unanswered. */
void dialog_refuse(struct sdl_process *self, uint32_t status, uint32_t cause);
void dialog_withdraw(struct sdl_process *self, uint32_t cause);
void dialog_ack_missing(struct sdl_process *self, struct wire_exchange *x);

/* ---- dialog_ours.c ---- */
sdl_handler dialog_on_start, dialog_on_invite, dialog_on_ack;
/* Sends the user's re-INVITE or a session refresh if one is due and possible. */
void dialog_offer(struct sdl_process *self);
/* Sends m, an INVITE or UPDATE, as a new attempt, and sets ours. */
void dialog_send_offer(struct sdl_process *self, WireMessage *m);
/* Gives up a re-INVITE that waits, in favor of the peer's. */
void dialog_yield(struct sdl_process *self);
void dialog_send_ack(struct sdl_process *self, const SipSdp *answer);
/* SipResponse to the user's SipInvite. */
void dialog_report(struct sdl_process *self, SipResponse *response);

/* ---- dialog_response.c ---- */
void dialog_take_response(struct sdl_process *self, const SipWireData *data,
			  struct wire_exchange *x);
/* Our INVITE or UPDATE got no response. */
void dialog_offer_lost(struct sdl_process *self, uint32_t status, const char *reason);

/* ---- dialog_request.c ---- */
sdl_handler dialog_on_info, dialog_on_refer, dialog_on_replace, dialog_on_refer_res,
	dialog_on_notify;
void dialog_take_request(struct sdl_process *self, const SipWireData *data);
void dialog_reply(struct sdl_process *self, struct wire_exchange *x, const WireMessage *request,
		  uint32_t status);
/* Sends the next request of the queue, or all of them. */
void dialog_send_queued(struct sdl_process *self, bool all);
/* A final response, or none, to a request other than ours. */
void dialog_request_done(struct sdl_process *self, struct wire_exchange *x, uint32_t status);

/* ---- dialog_session.c ---- */
struct dialog_sdp_in {
	SipSdp sdp;
	uint32_t law[2];
};

struct dialog_sdp_out {
	WireSdp sdp;
	WireCodec codec[2];
};

/* NULL if wire is NULL. */
SipSdp *dialog_sdp_read(struct sdl_process *self, const WireSdp *wire, struct dialog_sdp_in *in);
void dialog_sdp_note_offer(struct dialog *d, const WireSdp *offer);
void dialog_sdp_note_address(struct dialog *d, const WireSdp *theirs);
/* With sdp NULL, an answer that rejects the stream. */
WireSdp *dialog_sdp_write(struct sdl_process *self, const SipSdp *sdp, struct dialog_sdp_out *out);
/* Notes what the peer's INVITE or UPDATE, or its 2xx to ours, says about session timers. */
void dialog_session_read(struct sdl_process *self, const WireMessage *m);
/* The SIP Session Expires Timer, or the SIP Min-SE Value if that is longer. */
uint32_t dialog_session_limit_s(const struct sdl_process *self);
/* Adds the session headers to a request, or to the 2xx for the peer's request. */
void dialog_session_write(struct sdl_process *self, WireMessage *m, const WireMessage *request);
void dialog_session_restart(struct sdl_process *self);

#endif
