/*
 * record.h - the one record: what a program did, in order.
 *
 * Each program appends entries to a ring of bytes. On the real host the ring is a shared mapping of
 * a file, so what was written survives SIGKILL; on the virtual host all programs share one ring in
 * memory. The record is the SDL trace (rendered by sdl/view/trace.h), the decision log and the
 * event history that expectations look at. Writing is a copy, never formatting. The copy of a
 * signal has no secrets; see common/msg/secret.h.
 *
 * Readers follow the writer without locks: an entry counts once `head` has passed it; a reader that
 * fell more than the ring behind learns how much it lost. What was overwritten while it was read is
 * never handed out. One process can have the writer keep such entries; see record_overflow.h.
 */
#ifndef SDL_RECORD_H
#define SDL_RECORD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sdl/sdl.h"

enum sdl_record_kind {
	SDL_REC_START = 1,	/* program started; payload: its name; seq: its incarnation */
	SDL_REC_SIGNAL = 2,	/* SdlSig: handled, from this program */
	SDL_REC_IN = 3,		/* SdlSig-I: handled, from another program */
	SDL_REC_OUT = 4,	/* SdlSig-O: sent to another program */
	SDL_REC_LOST = 5,	/* not sent: link out of service */
	SDL_REC_UNEXPECTED = 6, /* no row in this state: discarded */
	SDL_REC_STALE = 7,   /* for a process that has ended, or from an older session: discarded */
	SDL_REC_SAVED = 8,   /* put aside until the state changes */
	SDL_REC_CREATED = 9, /* to = the new process, from = its creator */
	SDL_REC_STOPPED = 10,	/* to = the process */
	SDL_REC_STATE = 11,	/* to's state changed; state = the new one, number = the old one */
	SDL_REC_LABEL = 12,	/* to = process; payload: text */
	SDL_REC_INFO = 13,	/* to = process; payload: text of a decision (AppInfo) */
	SDL_REC_LINK = 14,	/* LnkState; to.node/app = peer; state: 1 in service, 0 out; number:
			      reason; payload: uint64 incarnation of the peer */
	SDL_REC_ALARM = 15,	/* payload: the alarm's line */
	SDL_REC_PARAMS = 16,	/* what the program was started with; payload: as param_set_write */
	SDL_REC_DRAW = 17,	/* random draw; payload: uint64 value */
	SDL_REC_MALFORMED = 18, /* a frame or envelope was refused; payload: why */
	SDL_REC_FAULT = 19,	/* the harness struck; payload: the verb line */
	SDL_REC_END = 20,	/* orderly end; number: exit status */
	SDL_REC_OFFER = 21,	/* SIP offer/answer transition; number: its row; payload: text */
	SDL_REC_CALL = 22,	/* a decision about a call; number: SIG_CallNote; payload: that */
	SDL_REC_OUTCOME = 23,	/* of a check that used a secret (sdl/secret.h); number: 0 or 1 */
};

/* Entries are 8-byte aligned; len is the whole length with header and padding. */
struct sdl_record_entry {
	uint32_t len;
	uint8_t kind;
	uint8_t node; /* the program that wrote it */
	uint16_t app;
	int64_t time_ns; /* virtual: since start; real: CLOCK_MONOTONIC */
	uint64_t seq;	 /* per program; kind START: incarnation */
	struct sdl_pid to;
	struct sdl_pid from;
	uint16_t number;
	uint16_t state;	   /* of `to` when handled */
	uint16_t depth[4]; /* queue lengths, high to lowest */
	uint32_t payload_len;
	struct sdl_tag tag;
	uint8_t payload[];
};

struct sdl_record;

/* In memory. size is rounded up to a power of two. */
struct sdl_record *sdl_record_new(size_t size);
/* In a file, made anew; mapped shared. NULL with errno set. */
struct sdl_record *sdl_record_create(const char *path, size_t size);
/* Attaches to a file that another program writes, or wrote. Read only. NULL with errno set; EINVAL:
 * not a record. */
struct sdl_record *sdl_record_attach(const char *path);
void sdl_record_destroy(struct sdl_record **record);

/* entry->len and payload_len are filled in here. */
void sdl_record_append(struct sdl_record *r, struct sdl_record_entry *entry, const void *payload,
		       size_t payload_len);
/* The chained hash over (time, source, destination, number, packed bytes) of all handled signals.
 */
uint64_t sdl_record_hash(const struct sdl_record *r);

/* Writes all that is still in the ring to a file that sdl_record_attach reads, as the smallest ring
 * that holds it. The file is replaced atomically, and may be the record's own. 0 or -errno. */
int sdl_record_save(const struct sdl_record *r, const char *path);
/* Bytes of the ring: as it is, and as it would be saved. */
size_t sdl_record_size(const struct sdl_record *r);
size_t sdl_record_saved_size(const struct sdl_record *r);
/* Doubles a ring in memory, which moves its entries. False if it has wrapped, or memory is short. */
bool sdl_record_enlarge(struct sdl_record *r);
/* The part of the ring that has never been written. */
void sdl_record_unused(const struct sdl_record *r, const void **from, const void **to);

/* Whether it was made by sdl_record_new(). */
bool sdl_record_in_memory(const struct sdl_record *r);

/* A reader's place. Zero = from the oldest. */
struct sdl_record_cursor {
	uint64_t at;
	uint64_t lost; /* bytes overwritten before they were read */
};
/* The position after the newest entry: a mark. */
uint64_t sdl_record_head(const struct sdl_record *r);
/* The next entry, or NULL. Valid until the next one is read from the same record; in memory, until
 * the ring wraps over it (the virtual host does not run meanwhile). The rest of a file that is
 * broken counts as lost. */
const struct sdl_record_entry *sdl_record_next(const struct sdl_record *r,
					       struct sdl_record_cursor *cursor);
#endif
