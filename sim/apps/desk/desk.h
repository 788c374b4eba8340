/*
 * desk.h - what somebody who controls phones over CTI has before him: lines, calls, and what was.
 *
 * Data and functions, without a terminal or a page: softphone draws it in one, the attendant's console on the
 * other. A kind of application (sim/apps/framework/kind.h) puts a `struct sim_desk` into its data and calls, in its callbacks,
 *
 *	sim_desk_begin(&desk)			in begin, then sim_desk_open() for each phone, port or route point
 *	sim_desk_event(&desk, cti, e)	in on_event
 *	sim_desk_other(&desk, cti, sig)	in other
 *	sim_desk_command(&desk, cti, m)	in command: what the user does, by a verb, a key or a click
 *	sim_desk_end(&desk)			in end
 *
 * and shows what it finds in the lists below, which it only reads; they change in those functions alone. Of
 * what happens the user is also told in sentences (sim_app_show) unless the desk is `silent`: lines that
 * are merely watched, as by a busy lamp field, are a silent desk of their own.
 *
 * Commands are AppCommand.verb, with `destination` for a number, digits or a text:
 *	call NUMBER		from the line `dn`, or the first one; no number: dial tone
 *	dial DIGITS		to the dial tone, or as tones to the other side
 *	answer, hold, retrieve, park, hangup
 *	redirect NUMBER		a call that rings or is connected goes there at once
 *	transfer [NUMBER]	the call is held and NUMBER called (dial tone); again: the two are connected
 *	conference [NUMBER]	the same, and all three talk
 *	unpark NUMBER, pickup	take a call that is parked there, that rings at a colleague's
 *	forward [NUMBER]	all calls of the line; no number: they come here again
 *	note TEXT		is kept with the call, and in the history; both sides see it if it is written while they talk
 *	search [TEXT]		persons whose name has that in it, or whose number begins so: found
 *	history			the user is told the latest ten calls
 * A name in place of the NUMBER of call, redirect, transfer, conference and forward is looked up.
 * Which call is meant: `call_handle`; or that with the `party` of this number; or, of those with which it can
 * be done (on the line `dn` if it is said), the connected one, or the newest. sim_desk_may() tells what can be done with a call now.
 *
 * Through failures. A call outlives its CTIManager: it stays on the desk, nothing can be done with it, and it is
 * found again at the next one. When its CallManager dies one can go on talking and hang up, no more; of that
 * of the other side an application hears only when something is refused (CAL-04, CAL-05). An application that dies itself finds the calls of the phones that it controls; those
 * of its own port are released (APF-03).
 */
#ifndef SIM_DESK_DESK_H
#define SIM_DESK_DESK_H

#include <uthash.h>

#include "sim/apps/framework/kind.h"

#define DESK_NOTE_MAX	 200
#define DESK_HISTORY_MAX 100
#define DESK_NAME_MAX	 80
#define DESK_FOUND_MAX	 50

struct desk_line {
	char device[CTI_DEVICE_MAX + 1];
	char dn[CTI_DN_MAX + 1];
	char forward[CTI_DN_MAX + 1]; /* where all its calls go; "" = they come here */
	uint64_t handle;
	bool watched; /* the media of its calls end at a phone */
	bool in_service;
	uint8_t node; /* of its CallManager, while in service */
	int cause;    /* enum cti_out_of_service_cause, while not */
	struct desk_line *prev, *next;
};

/* What is left of a call. */
enum desk_call_care {
	DESK_CONTROLLED,
	DESK_UNOBSERVED, /* the CTIManager is lost: the call goes on, and comes back */
	DESK_VOICE, /* that of the device is lost: the voice goes on; at a phone it is hung up there */
};

struct desk_call {
	uint64_t call; /* AppCommand.call_handle */
	const struct desk_line *line;
	enum cti_call_state state;
	enum desk_call_care care;
	bool outgoing;
	char party[CTI_DN_MAX + 1];   /* the other side's number; "" = not known (yet) */
	char name[DESK_NAME_MAX + 1]; /* by the directory; "" = not known (yet) */
	char note[DESK_NOTE_MAX + 1];
	int64_t began_ms;  /* cti_now_ms */
	int64_t talked_ms; /* since when; 0 = not yet */
	uint64_t consult;  /* the call made by transfer or conference; 0 = none */
	bool conference;   /* what that is for */
	bool joined;	   /* it was made for another one, and is part of it now */
	bool unmuted;	   /* at first, only if it was placed or answered at this desk */
	UT_hash_handle hh;
};

enum desk_past_kind { DESK_MISSED = 0, DESK_RECEIVED = 1, DESK_PLACED = 2 };

struct desk_past {
	enum desk_past_kind kind;
	char party[CTI_DN_MAX + 1];
	char name[DESK_NAME_MAX + 1];
	char dn[CTI_DN_MAX + 1]; /* the own line */
	int64_t week_ms;	 /* when it began, as sim_app_week_ms */
	uint32_t seconds;	 /* that it was connected */
	char note[DESK_NOTE_MAX + 1];
};

/* What outlives the desk. */
struct desk_history {
	uint32_t n;
	uint32_t missed;
	struct desk_past past[DESK_HISTORY_MAX];
};

/* Verbs that need a call; bits 1 << act of sim_desk_may(). */
enum desk_act {
	DESK_ANSWER,
	DESK_DIAL,
	DESK_HOLD,
	DESK_RETRIEVE,
	DESK_TRANSFER,
	DESK_CONFERENCE,
	DESK_PARK,
	DESK_REDIRECT,
	DESK_HANGUP,
	DESK_NOTE,
	DESK_ACTS
};

/* Somebody in the directory. */
struct desk_person {
	char name[DESK_NAME_MAX + 1];
	char number[CTI_DN_MAX + 1];
};

struct desk_device {
	char name[CTI_DEVICE_MAX + 1];
	bool watched;
};

struct desk_asked { /* a request whose answer is awaited */
	int seq;
	const char *verb;
	uint64_t call;
	bool named;		    /* it finds out with whose number the verb is to be done */
	bool bare;		    /* it was given without a number */
	struct sim_app_asker asker; /* who waits for it, too */
};
#define DESK_ASKED_MAX 16

/* What waits until the present call is on hold. */
struct desk_next {
	const char *verb;
	uint64_t call;
	char dn[CTI_DN_MAX + 1];
	char destination[CTI_DN_MAX + 1];
};

struct sim_desk {
	bool silent;
	struct desk_line *lines;   /* utlist DL, in the order in which they were opened */
	struct desk_line *removed; /* from their phones; kept because callers hold pointers */
	struct desk_call *calls;   /* by handle, oldest first */
	struct desk_past *past;	   /* newest first */
	size_t past_n;
	struct desk_person found[DESK_FOUND_MAX]; /* by search, by name */
	size_t found_n;
	bool found_more;	     /* there are others */
	char sought[CTI_DN_MAX + 1]; /* the text of the search that found them; "" = another way */
	char seeks[CTI_DN_MAX + 1];  /* that of the last one, which may be under way */
	int seeks_seq;
	unsigned missed;    /* calls, in all */
	unsigned changes;   /* goes up with every change: who draws compares it */
	uint8_t ctimanager; /* node; 0 = none */
	int provider;
	struct desk_device *devices;
	size_t devices_n;
	struct desk_asked asked[DESK_ASKED_MAX];
	size_t asked_n;
	unsigned unanswered;	   /* outgoing calls that ended before they were connected */
	uint32_t unanswered_cause; /* of the last one */
	struct desk_next next;
	uint64_t placed; /* the last call that a command has made */
	struct desk_history *history;
	bool own_history;
	bool held; /* the present call is on hold already, and next is being done */
};

/* ---- life ---------------------------------------------------------------------------- */
void sim_desk_begin(struct sim_desk *desk); /* zeroes it */
/* Right after that: the history is there (sim_app_lasting), with what another desk has left in it. Else it ends
 * with the desk. */
void sim_desk_lasts(struct sim_desk *desk, struct desk_history *history);
void sim_desk_end(struct sim_desk *desk);
/* As sim_app_open: its lines and calls are the desk's from now on. */
void sim_desk_open(struct sim_desk *desk, struct cti *cti, const struct sim_app_device *device);

/* ---- in the kind's callbacks --------------------------------------------------------- */
void sim_desk_event(struct sim_desk *desk, struct cti *cti, const struct cti_event *e);
void sim_desk_other(struct sim_desk *desk, struct cti *cti, const struct sdl_signal *sig);
/* 0, or a CTIERR: there is no such call, it cannot be done with it, the request is none. What the cluster
 * answers later is shown to the user, and answers his command. */
uint32_t sim_desk_command(struct sim_desk *desk, struct cti *cti, const AppCommand *m);

/* ---- asks ---------------------------------------------------------------------------- */
struct desk_call *sim_desk_call(const struct sim_desk *desk, uint64_t call);
/* Bits 1 << enum desk_act. */
unsigned sim_desk_may(const struct desk_call *call);
const char *sim_desk_act_name(enum desk_act act); /* the verb */
/* "rings", "on hold", "connected; only hanging up works": for people. */
const char *sim_desk_call_text(const struct desk_call *call);
/* The state as shown on a screen. The text above is sent in events, where scenarios match it. */
const char *sim_desk_call_label(const struct desk_call *call);
const char *sim_desk_past_text(enum desk_past_kind kind);

#endif
