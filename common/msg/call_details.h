/* call_details.h - what CallManager and CTIManager remember of the parties of a call. Its details are
 * the parts of a CtiCallNotify that a plain call does not have: names, partitions, conference members
 * and the held call of a consult call. */
#ifndef COMMON_MSG_CALL_DETAILS_H
#define COMMON_MSG_CALL_DETAILS_H

#include <stdbool.h>

#include "common/msg/messages.h"

/* The upper limit of the parameter Maximum Ad Hoc Conference. */
#define MSG_MEMBERS_MAX 64

/* Starts out zeroed. A number is NULL until a notify has contained it. */
struct msg_parties {
	char *calling, *called, *original_called, *last_redirecting;
	char *numbers;		/* the allocation that holds them */
	CtiCallNotify *details; /* a copy of the last notify, or NULL if it had no details */
};

/* Updates the parties from a notify, which must not point into them. */
void msg_keep_parties(struct msg_parties *kept, const CtiCallNotify *call);
/* Whether an event would show other parties or members after that update. */
bool msg_parties_change(const struct msg_parties *kept, const CtiCallNotify *call);
void msg_free_parties(struct msg_parties *kept);
/* Puts the parties and members into an event, which borrows them. */
void msg_put_details(CallEvent *e, const CtiCallNotify *call);

#endif
