/* shared_line.h - what the files of SharedLine share; see shared_line.c. HuntListCdrc extends it.
 *
 * Functions here are called by its handlers, and return what those return.
 */
#ifndef CALLMANAGER_SHARED_LINE_H
#define CALLMANAGER_SHARED_LINE_H

#include "callmanager/base/party.h"

enum {
	OFFERING = 0,
	RINGING = 1,
	REDIRECTING = 2,
	ANSWERING = 3,
	MOVING = 4,
	JOINING = 5,
	ENDING = 6
};

#define ANY_END (TO(ENDING) | TO_STOP)

/* WITHDRAWN: asked, but the call is no longer for it. */
enum place { ASKED, HAS_IT, GONE, WITHDRAWN };

/* A device that has the number; its set-up has its place in the list, counted from 1. */
struct appearance {
	struct sdl_pid leg; /* HAS_IT */
	struct cm_party party;
	struct cm_identity identity;
	uint64_t hunted; /* as in its CcSetup */
	enum place place;
	bool answered;
	uint8_t node;
};

struct shared_line_hooks {
	/* An appearance has rejected or released the call. */
	void (*failed)(struct sdl_process *self, uint32_t cause);
	/* No appearance has the call. Returns the next state. May be called repeatedly. */
	int (*none_left)(struct sdl_process *self);
};

struct shared_line {
	const struct shared_line_hooks *hooks; /* of a hunted call; else NULL */
	struct cm_party *pilot;		       /* likewise: the called party until the answer */
	struct sdl_pid caller;
	CcSetup *setup;	 /* own copy: the first caller's */
	CcSetupRej *why; /* own copy: the rejection that says most */
	struct appearance *all;
	size_t n;
	struct appearance *chosen; /* ANSWERING, REDIRECTING, JOINING */
	bool alerted;
	bool taken;	  /* an appearance has the call; the others are being released */
	CcTransfer *next; /* MOVING: who is to be the caller; own copy */
	bool next_gone;	  /* and has ended already */
	CcTransfer *now;  /* who has become the caller; own copy; NULL: it is the first one */
	bool caller_asked, chosen_asked; /* JOINING: they have not answered yet */
	LegStand caller_stand;
	struct cm_identity caller_identity;
	uint32_t refusal; /* of one of them, or 0 */
};

static inline uint64_t shared_line_gci(const struct shared_line *s)
{
	return s->now ? s->now->gci : s->setup->gci;
}

void shared_line_stop(struct sdl_process *self);
sdl_handler shared_line_on_ack, shared_line_on_reject, shared_line_on_alert, shared_line_on_connect,
	shared_line_on_released, shared_line_on_winner_gone, shared_line_on_redirect,
	shared_line_on_redirected, shared_line_on_taken, shared_line_on_not_taken,
	shared_line_on_late, shared_line_on_link_down;

/* Adds an appearance and offers it the call, unless its node cannot be reached. */
void shared_line_offer(struct sdl_process *self, const CcSetup *call, uint8_t node,
		       const char *device);
bool shared_line_none_left(const struct shared_line *s);
/* Takes the call from all appearances, including those that have not responded yet. */
void shared_line_withdraw(struct sdl_process *self);
/* Ends a call that no appearance has. */
int shared_line_release_caller(struct sdl_process *self, uint32_t cause);
/* All that ring, but the one. */
void shared_line_release_all(struct sdl_process *self, const struct appearance *but,
			     uint32_t cause);
/* Over; what has not said yet whether it takes the call is waited for. */
int shared_line_end(struct sdl_process *self);
/* The caller is free again, or another one: who has answered meanwhile is next, or else it rings on. */
int shared_line_ring_on(struct sdl_process *self);

/* ---- another caller (shared_line_caller.c) ---------------------------------------------------- */
sdl_handler shared_line_on_transfer, shared_line_on_transfer_refused, shared_line_on_moved,
	shared_line_on_not_moved, shared_line_on_join_res;
/* The one that is chosen and the caller, who is not the first one, get each other as peers. */
int shared_line_join(struct sdl_process *self);
/* Goes on with that as soon as it is known what the two say. */
int shared_line_joining(struct sdl_process *self);

#endif
