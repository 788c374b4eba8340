/* leg.h - what the files of a leg (LineCdpc) share: the table and a call's normal course are in
 * line_cdpc.c, the way to the called line in leg_setup.c, asking for a redirect in leg_redirect.c, how
 * the line rings and is answered in leg_called.c, digits and tones in leg_digits.c, addresses and
 * streams in leg_media.c, the change to another peer in leg_transfer.c, consult calls in leg_consult.c,
 * pickup in leg_pickup.c, what device and applications are told in leg_view.c, how long it may last in
 * leg_limit.c, the counters in leg_count.c, conference members in leg_members.c, the move to another
 * device of a shared line in leg_shared.c, routes over trunks in leg_trunk.c, media resources in
 * leg_resource.c, call detail records in leg_record.h, the end in leg_end.c.
 *
 * A leg is one party's half of a call, at the node of the party's device. It speaks with its device
 * (StationD, CTIStationD), with its LineControl, which made it, and with the other leg. Nobody else
 * is in the path, so the death of a third node means nothing to it (CAL-02).
 *
 * Functions here are called by handlers and return what those return.
 *
 * Source: CAL-01..05, RTP-09, MED-03; states as in Q.931 where it has them.
 */
#ifndef CALLMANAGER_LEG_H
#define CALLMANAGER_LEG_H

#include "callmanager/route/forwarding.h"
#include "callmanager/base/answers.h"
#include "callmanager/base/party.h"
#include "callmanager/base/rtp_format.h"
#include "callmanager/base/srtp.h"
#include "callmanager/call/leg_record.h"
#include "common/base/media_type.h"

enum leg_state {
	LEG_NULL = 0,
	LEG_CALL_INITIATED = 1,	 /* dial tone */
	LEG_OVERLAP_SENDING = 2, /* some digits are there */
	LEG_CALL_PROCEEDING = 3, /* on its way to the called line */
	LEG_CALL_DELIVERED = 4,	 /* the other side rings */
	LEG_CALL_PRESENT = 5,	 /* offered to an application */
	LEG_CALL_RECEIVED = 6,	 /* rings here, or is still OFFERING at an unreachable phone */
	LEG_CONNECT_REQUEST = 7, /* answered here; another device may have been faster */
	LEG_ACTIVE10 = 8,
	LEG_HOLD = 9,
	LEG_REDIRECT_REQUEST = 10,   /* has asked the other leg to go on without it */
	LEG_REROUTING = 11,	     /* was asked so, and looks for the new party */
	LEG_TRANSFER_REQUEST = 12,   /* locked: the other side is about to get another peer */
	LEG_TRANSFERRING = 13,	     /* is about to get another peer */
	LEG_PRESERVED = 14,	     /* the other side's node is gone, the stream goes on */
	LEG_DISCONNECT_REQUEST = 15, /* failed; tone until the user hangs up */
	LEG_RELEASE_REQUEST = 16,    /* over; last answers are awaited */
};

enum leg_reception { LEG_RX_CLOSED, LEG_RX_OPENING, LEG_RX_OPEN };

struct leg_media {
	enum leg_reception rx;
	bool sending;
	bool peer_known;
	uint32_t open; /* counts what was asked of the device: late answers are told by it */
	uint32_t ip, port, codec;
	uint32_t peer_ip, peer_port, peer_codec;
	bool keyed;		  /* the device hears an encrypted stream, if the peer can */
	struct cm_srtp peer_srtp; /* of what the peer hears */
	/* Holds and retrieves of ours told to the peer, and of its known here. An address is worth
	 * something only from who knew all of ours when it was sent. */
	uint32_t told, seen;
	bool local_hold, remote_hold;
	bool deferred; /* the device needs the peer's address first */
	bool adopted;  /* the peer uses RTP, and has been told the device's formats */
	struct cm_rtp rtp, peer_rtp;
	uint8_t mtp;				      /* enum mtp_use */
	bool mtp_asked, mtp_configured, relay_failed; /* of the relay for digits */
	bool detects;	   /* the application has asked for digits as events only */
	MtpStreams at_mtp; /* ports 0: it has not answered */
	CcMedia *offer;	   /* an outside caller's, until the call is answered; own copy */
	MediaResource *resources[MEDIA_TYPES]; /* own copies */
	uint8_t tried, noted; /* a bit for each type that it has asked for, or has logged */
	MediaType required;   /* the type that serves as its device's required MTP, or 0 */
	bool alarmed;	      /* it has reported at setup that there is none */
	bool connected;	      /* its resources know both ends of the audio */
	bool peer_mtp;
	bool no_digits;		     /* it lacks the MTP for the peer's digits */
	uint8_t codecs, peer_codecs; /* as in CcMedia */
	char *peer_device;	     /* own copy */
	bool plain;		     /* it lacks an MTP, and therefore supplementary services */
	bool hold_refused; /* for that reason, so another call can take the phone's audio from it */
};

/* A consult call that is under way: of a held leg, or of the leg that was made for it. */
struct leg_consult {
	struct sdl_pid other;  /* none: the line has not answered yet */
	CtiLineCallToReq *req; /* until then: what was asked; own copy */
	struct sdl_pid asker;
	uint16_t answer;
	ConsultFor purpose;
	uint32_t held_ci; /* of the consult leg: the held call's; else 0 */
};

/* What is restored if a redirect that the peer has asked for fails. */
struct leg_undo {
	struct cm_kept_party original_called;
	struct cm_kept_party last_redirecting;
	char presented[CM_DN_SIZE];
	uint8_t hops;
	FeatureReason reason;
	FeatureReason asked; /* the reason of the redirect; REASON_NONE: a trunk has failed */
	/* For the call record, if the redirect succeeds. */
	NoteForward setting;
	struct leg_redirect then; /* the last forward that has followed it */
	DaRes *analysis;
};

struct leg {
	CcLegInit *is; /* own copy */
	struct sdl_pid device;
	struct sdl_pid peer;
	uint8_t target;	 /* node to which a set-up is under way, 0 = none */
	uint8_t watched; /* node watched for the peer's sake */
	uint8_t watched_target;
	uint8_t watched_new;
	uint32_t setup; /* the newest set-up's number */
	uint32_t ci;
	uint32_t ip; /* of its device's signaling; 0 until a call record needs it */
	uint64_t gci;
	bool outgoing;
	bool told;	   /* the device knows the leg */
	bool closed_known; /* and knows that it is over */
	bool connected_once;
	bool counts;	 /* stands for the call in the counters */
	bool encrypted;	 /* counted as such */
	bool stays_held; /* its peer has sent it on while it was held here */
	LegUse use;
	CtiCallState cti;
	FeatureReason reason;
	uint8_t hops;
	uint8_t withheld;      /* by an outside phone, for this call */
	enum leg_state before; /* a redirect, or a transfer */
	int64_t rings_until_ns;
	struct leg_media media;
	struct sdl_pid coordinator;  /* who has locked this leg */
	struct cm_answers answers;   /* from the peer, for a coordinator */
	CcTransfer *transfer;	     /* who is to be the peer; own copy */
	uint32_t new_peer_gone;	     /* it has ended already, with that cause */
	struct leg_consult *consult; /* NULL: none */
	bool shared;		     /* called: other devices have the call, too */
	bool hunted;		     /* called as a member of a line group */
	bool alone;		     /* its forward is not for the line's other devices */
	bool peer_consults;	     /* this is a consult call of the other side's */
	bool told_consults;	     /* the other side knows that it is one of this side's */
	bool setup_consults;	     /* so does who is being set up to */
	/* An unanswered redirect, blind transfer, or answer of a shared line, of an application. */
	struct sdl_pid asker;
	uint16_t answer;
	uint32_t async_response;
	bool rings_in_group; /* PickupManager knows it */
	bool pickup;	     /* the set-up under way is to one line, wherever others go */
	/* Who waits to hear whether a parked call was retrieved. */
	struct sdl_pid unparker;
	uint32_t unpark_async;
	char digits[CM_DN_SIZE]; /* dialled, or the destination being tried */
	struct cm_kept_party calling;
	struct cm_kept_party called;
	struct cm_kept_party original_called;
	struct cm_kept_party last_redirecting;
	/* What others see in place of the line's own number, if that was changed at a redirect, or
	 * by a pattern. */
	char presented[CM_DN_SIZE];
	struct leg_undo *undo; /* NULL unless the peer has asked for a redirect */
	CcRoute *route;	       /* own copy, while a set-up to a trunk is under way */
	CcMembers *members;    /* own copy; NULL: not in a conference */
	struct leg_record record;
	CcLineCall line_call; /* id 0: the call began with this leg */
	bool awaits_take;     /* it ended in LEG_CONNECT_REQUEST; target is the caller's node */
	bool taken;	      /* it ends because another device of the line continues the call */
	bool passed_over;     /* it ends because its hunt list moves on */
	bool trial;	      /* it has no device; see CcTestCall */
};

static inline void leg_text(char to[CM_DN_SIZE], const char *from)
{
	size_t n = 0;

	while (from && from[n] && n < CM_DN_SIZE - 1) {
		to[n] = from[n];
		n++;
	}
	to[n] = '\0';
}

/* A number that can be dialled: digits, star, pound; not too long. */
bool leg_number_valid(const char *number);

static inline bool leg_is_phone(const struct leg *leg)
{
	return cm_is_phone(leg->is->kind);
}

static inline bool leg_is_cti(const struct leg *leg)
{
	return leg->is->kind == DEVICE_KIND__DEVICE_CTI_PORT ||
	       leg->is->kind == DEVICE_KIND__DEVICE_ROUTE_POINT;
}

static inline bool leg_is_trunk(const struct leg *leg)
{
	return leg->is->kind == DEVICE_KIND__DEVICE_SIP_TRUNK;
}

/* Describes this leg's line or trunk as a party; alerting: it is being called. */
static inline void leg_as_party(const struct leg *leg, struct cm_party *party, const char *number,
				bool alerting)
{
	cm_party_set_line(party, number, leg->is->line, alerting);
	party->kind = leg_is_trunk(leg) ? CM_PARTY_EXTERNAL : CM_PARTY_INTERNAL;
}

static inline bool leg_from_peer(const struct leg *leg, const struct sdl_signal *sig)
{
	return !sdl_pid_none(leg->peer) && sdl_pid_equal(leg->peer, sig->from);
}

/* Who is at the other side, as far as is known. */
static inline struct cm_kept_party *leg_far(struct leg *leg)
{
	return leg->outgoing ? &leg->called : &leg->calling;
}

static inline struct cm_kept_party *leg_own(struct leg *leg)
{
	return leg->outgoing ? &leg->calling : &leg->called;
}

/* ---- the device's view ----------------------------------------------------------------------- */
/* Tells the device and thereby every application: a new call, or another state, or other parties.
 */
void leg_tell(struct sdl_process *self, CtiCallState state, uint32_t cause);
/* The call has another GCI. */
void leg_tell_gci(struct sdl_process *self);
void leg_tell_members(struct sdl_process *self);
/* The call as the device knows it. The result points into the leg. */
CtiCallNotify leg_describe(struct leg *leg);
/* It is held, though nobody has answered yet. */
void leg_tell_held(struct sdl_process *self);
void leg_tell_preserved(struct sdl_process *self);
/* The device has to forget the leg, and says when it has. */
void leg_tell_closed(struct sdl_process *self, uint32_t cause);
/* Tells the line what the leg is to its limits. */
void leg_use(struct sdl_process *self, LegUse use);
/* Answers a call request. */
void leg_answer(struct sdl_process *self, const struct sdl_signal *req, uint32_t result);
/* Answers the unanswered redirect, if there is one. */
void leg_answer_redirect(struct sdl_process *self, uint32_t result);
/* Answers the unanswered CtiLineCallUnParkReq, if there is one. */
void leg_answer_unpark(struct sdl_process *self, uint32_t result);

/* ---- the end --------------------------------------------------------------------------------- */
/* Logs a note about this leg's line and device. */
void leg_note(struct sdl_process *self, CallNote *note);
/* Logs the reason, and clears the leg. */
int leg_end(struct sdl_process *self, NoteKind why, uint32_t cause);
/* Over: tells the peer (if any), the device and the line. */
int leg_clear(struct sdl_process *self, uint32_t cause);
/* Over, and told so: ends when the last answers are there. */
int leg_finish(struct sdl_process *self);
/* The call attempt came to nothing: a phone gets a tone until its user hangs up, others are
 * cleared. */
int leg_fail(struct sdl_process *self, uint32_t cause);

/* Preserves the call without its peer if it can, or else clears it. */
int leg_lose_peer(struct sdl_process *self, uint32_t cause);
/* Onwards to where the line's configuration says, or else the caller is told. */
int leg_forward(struct sdl_process *self, NoteKind why, struct cm_forward forward, uint32_t cause);
sdl_handler leg_on_released, leg_on_disconnect, leg_on_peer_lost, leg_on_link_down,
	leg_on_stream_lost, leg_on_device_lost, leg_on_app_lost, leg_on_late_answer, leg_on_closed,
	leg_on_device_release;

/* ---- set-up ---------------------------------------------------------------------------------- */
/* Begins to ring: sets the ring timer. Rings on after a redirect or transfer that came to nothing: no
 * longer than it would have without. */
void leg_rings(struct sdl_process *self);
void leg_rings_on(struct sdl_process *self);
/* Asks digit analysis where the digits lead. */
void leg_analyse(struct sdl_process *self, bool complete);
/* The same for digits that were sent singly, so that an urgent pattern can match their start. */
void leg_analyse_keys(struct sdl_process *self, bool complete);
/* The new party has taken the call: it is the peer from now on. */
void leg_set_peer(struct sdl_process *self, struct sdl_pid peer);
void leg_watch(struct sdl_process *self);
/* Begins to set up to a number, from any state that may: forwards and redirects count as hops. */
void leg_route(struct sdl_process *self, const char *number, bool complete);
/* The same, complete, in the calling search spaces of somebody else. */
void leg_route_in(struct sdl_process *self, const char *number, const struct cm_scope *scope);
/* No (further) line takes the call. Returns the next state. */
int leg_not_routed(struct sdl_process *self, uint32_t cause);
/* Offers the call to the route's first trunk at that node. */
void leg_set_up_trunk(struct sdl_process *self, uint8_t node, CcRoute *route);
sdl_handler leg_on_da_res;
sdl_handler leg_on_setup_ack;
sdl_handler leg_on_setup_rej;
/* Of several devices one has answered: to the caller, and from him. */
sdl_handler leg_on_take, leg_on_taken, leg_on_taken_late;
sdl_handler leg_on_redirect_by_peer;
/* The peer could not be redirected: it stays the peer, all is as it was. Returns that state. */
int leg_stay(struct sdl_process *self, uint32_t cause);
void leg_forget_undo(struct leg *leg);
/* Answers the peer's request to go on without it: 0, or why not (Q.850). */
void leg_redirect_res(struct sdl_process *self, uint32_t cause);
/* Asks the peer to go on without this leg; req says where to. */
int leg_ask_redirect(struct sdl_process *self, CcRedirect *req, FeatureReason reason);
/* The same, for an application's request. */
int leg_redirect(struct sdl_process *self, const CtiLineCallRedirectReq *asked);
/* The same, where the number is to be looked for in the forward's own calling search spaces. */
int leg_redirect_in(struct sdl_process *self, const struct cm_forward *to, FeatureReason reason);
sdl_handler leg_on_redirected;

/* The call is answered. Returns the next state. */
int leg_connected(struct sdl_process *self);
/* A call of this side's own begins, with dial tone. */
void leg_begin_outgoing(struct sdl_process *self);

/* ---- trunks (leg_trunk.c) -------------------------------------------------------------------- */
void leg_set_route(struct sdl_process *self, const CcRoute *route);
void leg_forget_route(struct leg *leg);
/* Sets up to the next trunk and node of the route. Returns 0, or the cause if none is left. */
uint32_t leg_offer_to_trunk(struct sdl_process *self);
/* The same, but it fails the call if none is left, and returns the next state. */
int leg_try_trunk(struct sdl_process *self);
/* This leg's trunk has failed: the caller goes on along req->route. Returns the next state. */
int leg_reroute(struct sdl_process *self, const CcDeviceRelease *req);
/* Takes over who diverted an incoming call before it reached the trunk. */
void leg_take_diversion(struct leg *leg);

/* ---- counters (leg_count.c) ------------------------------------------------------------------- */
void leg_count(struct sdl_process *self, bool counts);
/* It has another peer, which decides in the same way which of the two counts. */
void leg_count_pair(struct sdl_process *self);
void leg_count_connected(struct sdl_process *self);
void leg_count_encrypted(struct sdl_process *self);
void leg_count_end(struct sdl_process *self, uint32_t cause);

/* leg_limit.c: from now on. */
void leg_limit_call(struct sdl_process *self);
void leg_limit_hold(struct sdl_process *self);
int leg_on_too_long(struct sdl_process *self, const struct sdl_signal *sig);

/* To that number, all of it. Returns the next state. */
int leg_dial(struct sdl_process *self, const char *number);
/* Waits for digits, or calls the line's hotline. Returns the next state. */
int leg_dial_tone(struct sdl_process *self);
/* The call is held; told to all. */
void leg_hold(struct sdl_process *self);
/* Ends the hold. Returns the next state. */
int leg_retrieve(struct sdl_process *self);

/* ---- another peer ---------------------------------------------------------------------------- */
/* What a transfer was waiting for this leg for will not come: tells the coordinator, or the new
 * peer. */
void leg_leave_transfer(struct sdl_process *self, uint32_t cause);
sdl_handler leg_on_lock, leg_on_lock_refused, leg_on_transfer_locked, leg_on_transfer_res,
	leg_on_transfer_done, leg_on_transfer_undone, leg_on_transfer_by_peer,
	leg_on_transfer_refused, leg_on_transferred, leg_on_not_transferred,
	leg_on_released_transferring, leg_on_link_down_transferring, leg_on_join, leg_on_dropped;
/* It rings at a shared line, for somebody else than before. */
sdl_handler leg_on_other_caller;

/* ---- conference members (leg_members.c) ------------------------------------------------------ */
/* Copies the list; n 0: the call is not in a conference. */
void leg_set_members(struct leg *leg, CtiParty **members, size_t n);
sdl_handler leg_on_members;

/* ---- shared lines (leg_shared.c) ------------------------------------------------------------- */
sdl_handler leg_on_pull, leg_on_pull_refused;
/* A new leg continues the call that another device of its line held. */
void leg_resume(struct leg *leg, const CcResumed *resumed);

/* ---- call pickup (leg_pickup.c) -------------------------------------------------------------- */
/* It rings, and may be picked up if its line is in a group; it does not any more. */
void leg_pickup_rings(struct sdl_process *self);
void leg_pickup_gone(struct sdl_process *self);
/* Tells the Pickup, if this leg is made for one. */
void leg_pickup_tell(struct sdl_process *self, const CcSetup *setup);
/* Asks the peer to go on to the picker without this leg. */
int leg_redirect_to_picker(struct sdl_process *self, CcPicker *picker);
sdl_handler leg_on_pickup, leg_on_pickup_refused;

/* ---- digits ---------------------------------------------------------------------------------- */
/* Of a number, by keys or by an application; in a connected call, for the other side to hear. */
sdl_handler leg_on_digits, leg_on_no_digits, leg_on_digits_complete, leg_on_dial, leg_on_play_dtmf,
	leg_on_dtmf, leg_on_trial;
/* The digits cannot be a number. Returns the next state. */
int leg_invalid_number(struct sdl_process *self, const char *digits);

/* ---- consult calls --------------------------------------------------------------------------- */
/* This leg ends, and with it the consulting; lost: a node or device was (CAL-03). */
void leg_end_consult(struct sdl_process *self, uint32_t lost);
/* This leg was made for a consult call that is under way. */
bool leg_consults(const struct leg *leg);
/* Tells the peer whether it is so, unless it knows. */
void leg_tell_consulting(struct sdl_process *self);
sdl_handler leg_on_setup_consult, leg_on_consult_refused, leg_on_consult_granted, leg_on_consult,
	leg_on_consult_end, leg_on_consulting;

/* ---- media ----------------------------------------------------------------------------------- */
/* Starts what is to flow now: connected and held by nobody. */
void leg_media_start(struct sdl_process *self);
void leg_media_stop(struct sdl_process *self);
/* Both directions as far as this side can know. */
bool leg_media_established(const struct leg *leg);
void leg_media_new_peer(struct leg *leg);
/* Replaces the early offer with a copy of this one, or with none. */
void leg_media_set_offer(struct leg *leg, const CcMedia *offer);
sdl_handler leg_on_media_restart;
sdl_handler leg_on_media_open, leg_on_mtp_opened, leg_on_detect_dtmf;
sdl_handler leg_on_media_timeout;
sdl_handler leg_on_media_ind;
sdl_handler leg_on_remote_hold;
sdl_handler leg_on_remote_retrieve;

/* ---- media resources (leg_resource.c) --------------------------------------------------------- */
/* The call is being set up: takes the MTP that the device requires. reports: a failure raises the alarm,
 * and can end the call. Otherwise a later attempt decides, so a phone still rings. */
void leg_resources_reserve(struct sdl_process *self, bool reports);
/* Notes the device's codecs, and puts them into a message for the peer. */
void leg_resources_offer(struct sdl_process *self, const CcMediaOpened *opened);
void leg_resources_describe(struct sdl_process *self, CcMedia *media);
/* Both addresses are known, or one has changed. */
void leg_resources_connect(struct sdl_process *self);
/* Takes an MTP for the peer's RFC 4733 digits, unless the call has one. Returns whether it has one now. */
bool leg_resources_for_digits(struct sdl_process *self);
void leg_resources_held(struct sdl_process *self);
/* The audio has stopped: releases all but the required MTP. */
void leg_resources_disconnect(struct sdl_process *self);
/* Releases all. kept: the audio may go on without the leg. */
void leg_resources_release(struct sdl_process *self, bool kept);
sdl_handler leg_on_resource;

/* ---- being called (leg_called.c) -------------------------------------------------------------- */
sdl_handler leg_on_setup, leg_on_accept, leg_on_answer, leg_on_not_accepted, leg_on_not_answered,
	leg_on_reached;

#endif
