/* leg_record.h - a leg's call detail record (docs/reference/cdr.md).
 *
 * The leg that stands for a call in the counters (leg_count.c) keeps its record, and sends it to the
 * harness (sim/host/cdr.h) when the call ends or gets another party. The flags are tested only then, so
 * a change also applies to calls in progress. While no node writes records, a leg keeps only what costs
 * no lookup or signal.
 */
#ifndef CALLMANAGER_LEG_RECORD_H
#define CALLMANAGER_LEG_RECORD_H

#include "callmanager/base/party.h"

struct leg;

/* A redirect reason and an "on behalf of" code of CUCM. */
struct leg_redirect {
	uint16_t reason;
	uint8_t by;
	bool replaces; /* it replaces the called party, and with it the original called number */
};

enum {
	CDR_BY_CTI = 1,
	CDR_BY_PARK = 3,
	CDR_BY_CONFERENCE = 4,
	CDR_BY_FORWARD = 5,
	CDR_BY_TRANSFER = 10,
	CDR_BY_DEVICE = 12,
	CDR_BY_CALL_CONTROL = 13,
	CDR_BY_PICKUP = 16,
	CDR_BY_REFER = 17,
	CDR_BY_REDIRECTION = 19,
};

enum { CDR_REASON_PARK = 7, CDR_REASON_REVERSION = 11 };
enum { CDR_PROTOCOL_SIP = 1, CDR_PROTOCOL_H323, CDR_PROTOCOL_CTI, CDR_PROTOCOL_Q931 };

struct leg_record {
	int64_t began_ns, connected_ns;
	bool open;			       /* this leg keeps the call's record */
	bool noted;			       /* the event log knows that it is open */
	bool originates;		       /* this leg is the calling party */
	struct leg_redirect join, first, last; /* what began the record, and the call's redirects */
	uint8_t far_node;		       /* 0: nobody has been reached */
	uint8_t bridge_node;		       /* of the conference that it is in, or has left */
	CcIdentity *far;		       /* own copy, or NULL */
	DaRes *analysis; /* own copy, if the final called number is a pattern's */
	char *comment;
};

/* leg_record.c */
/* The leg begins a call. */
void leg_record_open(struct sdl_process *self);
void leg_record_clear(struct leg_record *record);
void leg_record_analyzed(struct sdl_process *self, const DaRes *res);
void leg_record_forwarded(struct leg *leg, FeatureReason reason, NoteForward setting);
/* A setup has been accepted. Call it while the leg still describes its previous peer. */
void leg_record_routed(struct sdl_process *self, const CcSetupAck *ack, uint8_t node);
/* A transfer has given the leg its new peer, in place of one on old_node. */
void leg_record_joined(struct sdl_process *self, uint64_t old_gci, uint8_t old_node,
		       const CcTransferCommit *commit, const CcIdentity *peer);
/* The leg has a new peer, which is NULL unless it is a leg. */
void leg_record_identify(struct sdl_process *self, const CcIdentity *peer);
void leg_record_connected(struct sdl_process *self);
/* These write the record, if there is one. own: this leg's party has ended the call. */
void leg_record_end(struct sdl_process *self, bool own, uint32_t cause);
void leg_record_split(struct sdl_process *self, FeatureReason feature);

/* leg_identity.c */
/* The result points into the leg. */
CcIdentity leg_identity(struct sdl_process *self);
/* Fills in the address and protocol from what this node knows of the device, unless they are set. */
void leg_identity_complete(const struct sdl_process *self, CcIdentity *identity);
sdl_handler leg_on_identity;

/* leg_record_columns.c. The cause is that of the calling side, the called side or, in a split, both. */
void leg_record_send(struct sdl_process *self, bool orig, uint32_t cause, uint8_t by);

#endif
