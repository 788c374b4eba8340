/* Counts the CcTransferRes that one process owes. It answers each CcTransferReq in order, even one that
 * was canceled meanwhile. Such a late answer must not be taken for the answer to the next request. */
#ifndef CALLMANAGER_ANSWERS_H
#define CALLMANAGER_ANSWERS_H

#include <stdbool.h>

struct cm_answers {
	unsigned due;  /* requests without an answer; increment it for each request */
	unsigned late; /* those of them that were canceled */
};

static inline void cm_answers_cancel(struct cm_answers *a)
{
	a->late = a->due;
}

/* Counts an answer. Returns false if it belongs to a canceled request. */
static inline bool cm_answers_take(struct cm_answers *a)
{
	const bool late = a->late;

	a->due -= a->due > 0;
	a->late -= late;
	return !late;
}

#endif
