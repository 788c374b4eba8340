/* contract_leg.h - the contract of a leg (LineCdpc).
 *
 * The functions state what the leg must do in the current turn. Those that take a turn return whether
 * it is their subject.
 */
#ifndef SIM_WATCH_CALL_CONTRACT_LEG_H
#define SIM_WATCH_CALL_CONTRACT_LEG_H

#include "callmanager/call/leg.h"
#include "sim/verify/invariants/call/contract.h"

/* How the call has come to its destination. A redirect that fails leaves this unchanged. */
struct history {
	struct party original, redirecting;
	char *presented;
	FeatureReason reason;
	uint32_t hops;
};

struct call_leg {
	struct contract c;
	CcLegInit *is;
	int state, resumes; /* where it must be after the turn, and after an operation that fails */
	struct sdl_pid peer, coordinator;
	const struct turn *request, *unpark, *consult_request; /* without a response so far */
	CcTransfer *next;		    /* the peer after a transfer in progress */
	uint32_t asked, answered, canceled; /* numbers of the last CcTransferReq to the peer */
	uint32_t next_gone;		    /* the cause with which that one has ended */

	/* What its device sees. */
	uint32_t ci, shown, withheld;
	uint64_t gci;
	struct party own, far;
	struct history history, undo;
	CcMembers members;
	CcLineCall line_call;
	bool outgoing, stays_held, taken, passed_over;

	/* The setup that it has sent or received. */
	char *digits;
	uint32_t setups;
	uint8_t target;
	bool to_trunk, to_picker, shared, hunted, alone;
	CcMedia *offer;

	struct sdl_pid partner;	 /* the other leg of its consultation */
	CcConsultInit *consults; /* if it was created for that */
	bool peer_consults, said_consults, set_up_consults;

	struct streams {
		bool asked, listens, sends, deferred, adopted;
		CcMedia *far;
		enum { RELAY_NONE, RELAY_ASKED, RELAY_OPEN, RELAY_FAILED, RELAY_LACKS_MTP } relay;
		const MtpStreams *at; /* its addresses */
	} media;
	CcMediaOpened opened;
	uint32_t opens, holds_sent, holds_seen;
	bool holds, is_held, far_keyed;
	bool plain;	   /* it lacks an MTP */
	bool hold_refused; /* for that reason */

	LegUse use;
	bool in_pickup_group, counts, connected, encrypted;
};

#define IS_KIND(l, name) ((l)->is->kind == DEVICE_KIND__DEVICE_##name)

/* contract_leg.c */
void must_report(struct call_leg *l, CallIndKind kind, uint32_t cause);
void must_show(struct call_leg *l, uint32_t state, uint32_t cause);
CtiCallNotify view_of(const struct call_leg *l);
void must_ring(struct call_leg *l);
void must_connect(struct call_leg *l);
void must_pair(struct call_leg *l, struct sdl_pid peer);

/* contract_request.c */
void must_complete(struct call_leg *l, const struct turn **request, uint32_t result);
uint32_t refusal_of(const struct call_leg *l, uint16_t s);
void judge_request(struct call_leg *l, const struct turn *t);

/* contract_outcome.c */
void must_clear(struct call_leg *l, uint32_t cause);
void must_fail(struct call_leg *l, uint32_t cause);
bool judge_outcome(struct call_leg *l, const struct turn *t);

/* contract_route.c */
bool is_dialable(const char *number);
void must_dial(struct call_leg *l, const char *digits, bool complete);
void must_redirect(struct call_leg *l, CcRedirect req);
void must_try_next(struct call_leg *l, uint32_t cause);
bool judge_route(struct call_leg *l, const struct turn *t);

/* contract_media.c */
void must_listen(struct call_leg *l);
void must_stop_media(struct call_leg *l);
void must_hold(struct call_leg *l, bool holds);
bool judge_media(struct call_leg *l, const struct turn *t);

#endif
