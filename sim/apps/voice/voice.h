/*
 * voice.h - callers who are led through menus: what autoattendant and ivr do alike.
 *
 * Calls come in at a route point. Each is given a port of a pool; who finds none free waits, ringing, in the
 * order of arrival. At his port a caller hears the menu of the hour, presses keys, and goes to a number; one
 * that is busy or unknown brings him back to the menu.
 *
 *	         RP: queued --port free--> given --NewCall at the port--> answered --he hears us--> menu
 *	                ^--- refused ---------+                                                    |  ^
 *	                                                              gone <--redirected-- leaving +--+ refused
 *
 * Through failures: a call outlives a CTIManager, and is found again by its handle in the snapshot of the next;
 * its menu is then begun anew. When the CallManager of a port dies nobody can move its caller any more: he is
 * told so, and hung up.
 *
 * A kind puts `struct voice` at the beginning of its data and voice_callbacks in its callbacks.
 */
#ifndef SIM_VOICE_VOICE_H
#define SIM_VOICE_VOICE_H

#include <uthash.h>

#include "sim/apps/framework/kind.h"
#include "sim/apps/voice/file.h"

enum caller_state {
	CALLER_QUEUED,	 /* at the route point: no port is free */
	CALLER_GIVEN,	 /* at the route point: on its way to a port */
	CALLER_ANSWERED, /* at a port: he does not hear us yet */
	CALLER_HEARS,	 /* but the kind does not know yet who he is */
	CALLER_MENU,
	CALLER_HELD, /* the kind has him: ivr, while no agent is free */
	CALLER_LEAVING,
};

/* What is known about a caller: "name" "Ada"; digits that were collected. */
struct voice_fact {
	char *name;
	char *value;
	bool collected;
};

struct voice_port {
	char name[CTI_DEVICE_MAX + 1];
	char dn[CTI_DN_MAX + 1];
	bool in_service;
	uint64_t call;	     /* 0 = none */
	int64_t promised_ms; /* a caller is on his way to it since then; 0 = none */
};

struct caller {
	uint64_t call;
	uint64_t global_call; /* the same wherever he is sent */
	enum caller_state state;
	char number[CTI_DN_MAX + 1];
	struct voice_port *port; /* at it, or on the way to it; NULL = queued */
	bool unobserved;	 /* the CTIManager is lost; a snapshot may have him again */
	size_t menu;
	char typed[VOICE_TYPED_MAX + 1];
	bool complete; /* he has given all digits there are, and may still say so with # */
	int tries;
	int seq;	 /* of the redirect that is under way */
	uint32_t timer;	 /* his own; 0 = none yet */
	bool recognised; /* the kind has looked him up, or does not */
	char going[CTI_DN_MAX + 1];
	size_t group; /* CALLER_HELD: of agents */
	struct voice_fact *facts;
	size_t facts_n;
	UT_hash_handle hh;
};

struct voice;
struct voice_kind { /* what a kind does beyond menus; NULL = nothing */
	/* A caller is at a port. voice_recognised() lets him into the menu. NULL = at once. */
	void (*recognise)(struct cti *cti, struct caller *c);
	/* He is to go to somebody of a group; he is CALLER_HELD until voice_go(). */
	void (*agents)(struct cti *cti, struct caller *c, size_t group);
	/* His timer ended while he was CALLER_HELD. */
	void (*waited)(struct cti *cti, struct caller *c);
	/* His redirect was refused; false: back to the menu. */
	bool (*refused)(struct cti *cti, struct caller *c, uint32_t result);
	/* He has gone: gone = where he was sent, by redirect. */
	void (*left)(struct cti *cti, struct caller *c, bool gone);
};

struct voice {
	const struct voice_file *file;
	const struct voice_kind *kind;
	char dn[CTI_DN_MAX + 1]; /* of the route point */
	struct voice_port *ports;
	struct caller *callers; /* by call, in the order of arrival */
	uint32_t timers;
	uint64_t served; /* callers who were answered, and how many at once at most */
	unsigned now, most;
};

/* For the kind's struct cti_app: `.on_event = voice_event`. */
void voice_begin(struct cti *cti, struct voice *v, const struct voice_file *file,
		 const struct voice_kind *kind);
void voice_end(struct voice *v);
void voice_event(struct cti *cti, const struct cti_event *e);
void voice_other(struct cti *cti, const struct sdl_signal *sig); /* for the kind's `other` */
const char *voice_left(const void *voice);			 /* for the kind's `left` */

/* ---- for kinds ----------------------------------------------------------------------- */
struct caller *voice_caller(const struct voice *v, uint64_t call);
void voice_recognised(struct cti *cti, struct caller *c);
/* Sends him to a number. */
void voice_go(struct cti *cti, struct caller *c, const char *number);
/* He hears that, with {facts} filled in. */
void voice_say(struct cti *cti, const struct caller *c, const char *words);
/* Copied. One of that name is replaced. */
void voice_know(struct caller *c, const char *name, const char *value, bool collected);
const char *voice_fact(const struct caller *c, const char *name); /* NULL = not known */
/* What he is in his menu for came to nothing: again, or after so many tries what the menu says then. */
void menu_fail(struct cti *cti, struct caller *c, const struct voice_action *again,
	       const char *before);
/* How long he may be silent. */
void menu_timer(struct cti *cti, struct caller *c);

/* ---- inside -------------------------------------------------------------------------- */
/* menu.c */
void menu_begin(struct cti *cti, struct caller *c, size_t menu, const char *before);
void menu_digits(struct cti *cti, struct caller *c, const char *digits);
void menu_timeout(struct cti *cti, struct caller *c);
void caller_timer(struct cti *cti, struct caller *c, int seconds);

#endif
