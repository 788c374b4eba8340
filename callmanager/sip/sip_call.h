/* sip_call.h - keeps one SIP dialog consistent with one leg, for phones and trunks.
 *
 * The leg's state is authoritative. One turn of a leg produces several signals, so they are
 * collected, and SipDialogCheck, which is queued after them, sends at most one INVITE, response or
 * ACK. Each dialog has at most one INVITE in progress.
 *
 * Use: the owner is the leg's device process. It creates the leg, calls sip_call_receive() or
 * sip_call_offer(), includes sip_call_rows.def in its table, and passes those signals and each
 * CcCallInd to sip_call_signal(). After CALL_CLOSED it frees the struct and sends CcCallClosedAck.
 *
 * Source: DEV-03, DEV-06..11; RFC 3261, 3264, 3311, 3515, 3891 and 6337.
 */
#ifndef CALLMANAGER_SIP_CALL_H
#define CALLMANAGER_SIP_CALL_H

#include "callmanager/base/party.h"
#include "callmanager/base/rtp_format.h"
#include "callmanager/wire/offer.h"

/* The call_id of a dialog that the far end began is at least this. Otherwise it is the leg's ci. */
#define SIP_PHONE_CALLS (UINT64_C(1) << 32)

struct sip_call;

/* Every hook is optional, but a simulated phone needs refer. */
struct sip_call_owner {
	/* Sends SipDialogCheck, for an owner that has several calls and checks them together. */
	void (*changed)(struct sdl_process *self);
	/* Sends the CcMediaOpenRes. */
	void (*listening)(struct sdl_process *self, struct sip_call *call, CcMediaOpened *res);
	/* The far end is about to answer or resume this call. */
	void (*activating)(struct sdl_process *self, struct sip_call *call);
	/* Sends a SipRefer that makes a simulated phone follow an application. */
	void (*refer)(struct sdl_process *self, struct sip_call *call, SipReferKind kind);
	/* Our first INVITE has failed. Returns true if the owner has dealt with it, for example by
	 * calling sip_call_offer() again. Otherwise the leg is released with the cause. */
	bool (*refused)(struct sdl_process *self, struct sip_call *call, const SipResponse *res);
	/* Starts an attended transfer of this call to the far party of the dialog other_id, to be
	 * answered by a CtiLineCallTransferDirectRes. Returns false if there is no such dialog. */
	bool (*transfer)(struct sdl_process *self, struct sip_call *call, uint64_t other_id);
};

/* What the negotiation in progress is for, and what it waits for on the leg's side. */
enum sip_task {
	SIP_TASK_NONE, /* nothing more than its enum offer_state says */
	/* Our INVITE */
	SIP_TASK_CALL,		/* the first one */
	SIP_TASK_CALL_PROMPTED, /* likewise, after a REFER (answer) */
	SIP_TASK_STOP,		/* offers inactive */
	SIP_TASK_START,		/* offers sendrecv, to a far end that does not make usable offers */
	/* The far end's INVITE or UPDATE */
	SIP_TASK_RECEIVE,   /* the first one */
	SIP_TASK_CANCELLED, /* likewise, after a simulated phone's CANCEL */
	SIP_TASK_REPLACE,   /* likewise, with Replaces; waits for the leg to restart its media */
	SIP_TASK_HOLD,	    /* waits for the leg to hold the call */
	SIP_TASK_RESUME,    /* waits for the leg to retrieve the call or restart its media */
	SIP_TASK_RESUMED,   /* the response waits for the media */
	SIP_TASK_FOLLOW,    /* no response is due; waits for the leg to restart its media or end */
};

/* The leg's request to open the far end's media. From SIP_MEDIA_ASKED on, it is unanswered. */
enum sip_media {
	SIP_MEDIA_CLOSED,
	SIP_MEDIA_OPEN,
	SIP_MEDIA_ASKED,	 /* the leg waits to learn where the far end listens */
	SIP_MEDIA_DEFERRED,	 /* and knows that the far end needs an offer first */
	SIP_MEDIA_BOTH_DEFERRED, /* the peer needs one too */
};

/* What the far end wants, according to its last SDP. */
enum sip_far {
	SIP_FAR_TALKS,
	SIP_FAR_LISTENS, /* it offered recvonly */
	SIP_FAR_HOLDS,
	SIP_FAR_STUCK, /* when it was asked for an offer, it repeated our inactive */
};

/* "The far end" is the other end of the dialog: a phone or a trunk's peer. "The peer" is the other
 * party of the call. */
struct sip_call {
	const struct sip_call_owner *owner;
	struct sdl_pid pid; /* where the dialog's signals go */
	uint64_t id;	    /* call_id */
	bool outside;	    /* pid is a SIPDialog, not a simulated phone */

	/* The leg, as it last reported. */
	struct sdl_pid leg;
	uint32_t ci;
	CtiCallState state;
	bool outgoing;
	bool answered; /* it has been connected */
	bool stays_held;
	enum sip_media media;
	bool sending;		  /* media flows to the peer */
	bool holding;		  /* the leg has been asked to follow the far end's hold */
	uint32_t asked;		  /* CcMediaOpen.open */
	struct cm_media_end peer; /* rtp has the agreed law first */
	char party[CM_DN_SIZE];	  /* the peer's number */
	char party_name[DB_TEXT];

	/* The dialog. */
	uint32_t cseq;		/* of our last request */
	uint32_t their_cseq;	/* of the far end's last INVITE or UPDATE */
	uint32_t refer;		/* the far end's REFER, while transferring */
	enum offer_state offer; /* the leg may outlive OFFER_CLOSED */
	enum sip_task task;
	enum sip_far far;
	uint8_t withheld;  /* by the far end's first INVITE */
	uint8_t refusals;  /* consecutive re-INVITEs of ours that have failed */
	bool active;	   /* media flows, as last agreed */
	bool rung;	   /* the far end knows that the peer rings */
	bool checking;	   /* SipDialogCheck is queued */
	bool fresh;	   /* own comes from an answer that the leg has not seen */
	bool wants_offers; /* the far end refuses a re-INVITE without an offer */
	bool transferring;
	bool stream_lost; /* a simulated phone has reported that since media was last opened */
	struct cm_media_end own;    /* where the far end listens */
	struct cm_media_end before; /* own, if its offer is refused */
	struct cm_media_end agreed; /* where it was last told to send */
};

static inline bool sip_call_over(const struct sip_call *call)
{
	return call->offer == OFFER_CLOSED;
}

/* Our first INVITE has no final response yet. */
static inline bool sip_call_calling(const struct sip_call *call)
{
	return call->task == SIP_TASK_CALL || call->task == SIP_TASK_CALL_PROMPTED;
}

/* Clears the struct. Nothing in it needs to be freed. */
void sip_call_init(struct sip_call *call, const struct sip_call_owner *owner, bool outside);

/* The status with which a first INVITE must be refused before a leg is created (488), or 0. */
uint32_t sip_call_unacceptable(const SipInvite *invite);
/* Takes the far end's first INVITE. Call sip_call_dial() when the leg has reported CALL_NEW. */
void sip_call_receive(struct sdl_process *self, struct sip_call *call, struct sdl_pid from,
		      const SipInvite *invite);
void sip_call_dial(struct sdl_process *self, struct sip_call *call, const char *number);

/* Storage for a SipSdp. */
struct sip_sdp {
	SipSdp msg;
	uint32_t law[2];
};

/* Begins a dialog for a leg that has reported CALL_NEW, or another one after the first has been
 * refused. Fills in the INVITE's call_id, cseq and from_name, and its sdp from the offer of the
 * CcCallInd, which may be NULL. The owner adds the addressing, sends the INVITE and sets call->pid. */
void sip_call_offer(struct sdl_process *self, struct sip_call *call, SipInvite *invite,
		    const CcMedia *offer, struct sip_sdp *sdp);

/* Handles a CcCallInd or a signal of sip_call_rows.def. Signals from an earlier dialog are ignored. */
void sip_call_signal(struct sdl_process *self, struct sip_call *call, const struct sdl_signal *sig);
/* An INVITE with Replaces names this call: its dialog takes over the leg, and the old one gets BYE.
 * Otherwise the INVITE is refused. */
void sip_call_replace(struct sdl_process *self, struct sip_call *call,
		      const struct sdl_signal *sig);
/* Notes that the dialog has ended. Sends nothing. */
void sip_call_close(struct sdl_process *self, struct sip_call *call);
/* The device is lost. Ends the dialog; an established one silently, because its media may go on. */
void sip_call_abandon(struct sdl_process *self, struct sip_call *call);

/* Sends SipDialogCheck unless it is queued. sip_call_signal() does this when needed. */
void sip_call_changed(struct sdl_process *self, struct sip_call *call);
/* Sends the far end whatever it lacks. For an owner that has the hook `changed`. */
void sip_call_check(struct sdl_process *self, struct sip_call *call);
/* The final status of a first INVITE whose call has ended with this cause. */
uint32_t sip_call_status(uint32_t cause, bool outside);

/* Refuses a request with a final response. cause: Q.850, or 0. */
void sip_call_refuse(struct sdl_process *self, struct sdl_pid to, const SipInvite *invite,
		     uint32_t status, uint32_t cause);

#endif
