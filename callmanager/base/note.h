/* note.h - logs the decisions about a call; common/proto/call_note.proto describes them.
 *
 *	CM_NOTE(self, leg->gci, BLOCKED, .number = digits);
 *
 * Fields that are zero or NULL are left out, so callers do not set the has_ members.
 */
#ifndef CALLMANAGER_NOTE_H
#define CALLMANAGER_NOTE_H

#include "callmanager/base/process.h"

#define CM_NOTE_OF(what, ...)	      (&(CallNote){ .kind = NOTED(what), __VA_ARGS__ })
#define CM_NOTE(self, gci, what, ...) cm_note(self, gci, CM_NOTE_OF(what, __VA_ARGS__))

void cm_note(struct sdl_process *self, uint64_t gci, CallNote *note);

/* Responds to the CcSetupReq of a trial that the call would be taken. */
void cm_end_trial(struct sdl_process *self, const struct sdl_signal *setup);

/* For CallNote.nodes. */
static inline uint64_t cm_node_bit(uint32_t node)
{
	return node < 64 ? UINT64_C(1) << node : 0;
}

/* The notes of one digit analysis. They travel in its response, because only the leg knows whether
 * that still counts. Set n to 0 before use. */
#define CM_NOTES_MAX 24
struct cm_notes {
	size_t n;
	CallNote *list[CM_NOTES_MAX];
	struct {
		CallNote note;
		char number[CM_DN_SIZE], to[CM_DN_SIZE], calling[CM_DN_SIZE];
		char *css[2];
	} rows[CM_NOTES_MAX];
};

/* Copies the numbers and the list of search spaces, and borrows the names. notes may be NULL. */
void cm_notes_add(struct cm_notes *notes, const CallNote *note);

#endif
