/*
 * calls.h - the story of each call: its parties, each decision about it, and its outcome.
 *
 * The model follows the event logs. The decisions are the CallNotes of the servers
 * (common/proto/call_note.proto); it makes none of its own. Alone, it knows what the CallManagers
 * report. As part of a cluster_state, it also knows the calls that outlive their CallManager.
 *
 * A call is what has one global call ID. A party that is transferred to another call joins that one.
 */
#ifndef SIM_STATE_CALLS_H
#define SIM_STATE_CALLS_H

#include "sdl/view/text.h"
#include "sim/state/state.h"

#define CALLS_ENDED_MAX	 1000 /* older ones are dropped */
#define CALL_STEPS_MAX	 200  /* the first and the last half are kept */
#define CALL_NUMBER_SIZE 52
#define CALL_FORETOLD	 1 /* as call.trial: it was placed in a copy, and is told like a trial */

/* The outcomes from CALL_FAILED on are final. */
enum call_outcome {
	CALL_DIALING,
	CALL_OFFERED, /* for a trial, this is final too */
	CALL_ANSWERED,
	CALL_FAILED,  /* before it was answered */
	CALL_DROPPED, /* after it was answered */
	CALL_ENDED,
	CALL_NOT_KNOWN, /* log entries were lost */
};

/* The states of a party and of a call. calls_party.c has their transitions. */

enum party_presence {
	PARTY_PRESENT,
	PARTY_LEFT,   /* it is out of the call, but may still hear a tone */
	PARTY_CLOSED, /* its device no longer has it */
};

enum party_control {
	PARTY_CONTROLLED,	 /* by a CallManager */
	PARTY_ORPHANED,		 /* no CallManager has it any more */
	PARTY_PHONE_PRESERVES,	 /* an orphan whose phone has noticed that, and keeps the call */
	PARTY_GATEWAY_PRESERVES, /* a channel that has lost its node; its gateway still reports it */
};

enum party_standing {
	PARTY_EXPOSED,	/* it shares the fate of the call */
	PARTY_SPARED,	/* it left before anything failed */
	PARTY_GIVEN_UP, /* its CallManager unregistered its device during the call */
};

enum call_stage {
	CALL_LIVE,
	CALL_OVER,
	CALL_ARCHIVED, /* it is over, and exists only because it is kept */
};

enum call_damage {
	CALL_INTACT,
	CALL_IMPAIRED, /* a party has failed, but the others may go on */
	CALL_STRANDED, /* a device has dropped it, and the only party that remains does not know */
	CALL_BROKEN,   /* a party has failed, and nobody is left to talk to */
};

enum call_release {
	CALL_WANTED,
	CALL_HANGING_UP, /* somebody has hung up, but the party has yet to leave */
	CALL_HUNG_UP,
};

struct call_step {
	CallNote *note; /* no string is NULL */
	int64_t at_ns;
	uint8_t node;	   /* that logged it */
	bool severed;	   /* as the call was then */
	const char *fault; /* the command that caused it, if that is followed; "" if unnamed */
	uint32_t cause;	   /* the same as a number; see effects_film.h */
	struct call_step *prev, *next;
};

struct call_key {
	uint64_t key;
	void *of;
	UT_hash_handle hh;
};

struct call_device {
	struct call_party *parties; /* that it still has, oldest first */
	unsigned last_call;	    /* the number of its newest call */
	bool simulated;		    /* an outside phone that tells when its calls end */
	UT_hash_handle hh;
	char name[];
};

/* A leg or, with ROLE_GATEWAY, a channel as its gateway sees it. */
struct call_party {
	struct call *call;
	struct call_device *device;
	enum state_role
		role; /* of the device's process; ROLE_ANY for a conference or test caller */
	struct sdl_pid process;
	uint32_t id; /* the ci of a leg; of a channel, the ID that its gateway shows */
	uint8_t node;
	char line[CALL_NUMBER_SIZE], far[CALL_NUMBER_SIZE];
	CtiCallState state;
	uint32_t cause;
	bool outgoing;
	bool sends; /* audio */
	bool deaf;  /* the device has reported that no audio arrives */
	enum party_presence presence;
	enum party_control control;
	enum party_standing standing;
	struct call_party *next;
	/* private */
	struct call_party *device_prev, *device_next;
	struct call_key keys[3];
};

struct call {
	uint64_t gci;	 /* 0 if it was refused before it had a leg */
	unsigned number; /* in the order of their beginning, from 1 */
	uint32_t trial;	 /* see calls_try(); or CALL_FORETOLD */
	char calling[CALL_NUMBER_SIZE], dialed[CALL_NUMBER_SIZE]; /* "" if not known */
	struct call_party *parties;
	struct call_step *steps;
	unsigned steps_n, steps_omitted;
	enum call_outcome outcome;
	uint32_t cause; /* of a failure */
	int64_t began_ns, ended_ns;
	enum call_stage stage;
	enum call_damage damage;
	enum call_release release; /* the observer may reset it */
	int64_t left_ns;	   /* when a party last left; 0 = none has */
	bool answered;		   /* at any time, whatever its outcome */
	bool silenced;		   /* its audio has stopped at a media resource */
	bool severed; /* the observer sets this while the network between its two ends is down */
	uint8_t unrecorded_at; /* the node that ended before it wrote the call's detail records */
	unsigned unrecorded;   /* how many */
	int64_t unrecorded_ns; /* when the first of those began */
	bool kept;	       /* the observer sets this to keep it after its end */
	void *mark;	       /* the observer's; the model frees it */
	struct call *prev, *next;
	/* private */
	struct call_key keys[2];
};

enum call_event_kind {
	CALL_BEGINS,
	CALL_STEP,
	CALL_PARTY_JOINS,
	CALL_PARTY_CHANGES,
	CALL_PARTY_HEARS, /* or stops hearing */
	CALL_PARTY_LEAVES,
	CALL_IS_LOST, /* a phone or gateway has lost it, and nobody had hung up */
	CALL_FAILS,
	CALL_ENDS,
};

struct call_event {
	enum call_event_kind kind;
	struct call *call;
	const struct call_party *party;
	struct call_step *step;
	/* For CALL_PARTY_CHANGES, what has changed it; otherwise NULL. */
	const CcCallInd *told;
	const CcMediaSend *stream;
	CtiCallState before;
};

typedef void call_observer(void *arg, const struct call_event *event);

struct calls {
	struct call *live, *ended; /* oldest first */
	unsigned made, dropped;
	int64_t now_ns;
	call_observer *observer;
	void *observer_arg;
	/* private */
	const struct cluster_state *state;
	struct call *kept;
	unsigned ended_n;
	struct call_key *by_id, *parties;
	struct call_record *records; /* that are open */
	struct call_device *devices;
	struct json_t *peers;
};

static inline bool call_party_is_present(const struct call_party *p)
{
	return p->presence == PARTY_PRESENT;
}

static inline bool call_party_rings(const struct call_party *p)
{
	return call_party_is_present(p) &&
	       (p->state == CTI_CALL_STATE__OFFERING || p->state == CTI_CALL_STATE__ACCEPTED);
}

static inline bool call_party_is_orphan(const struct call_party *p)
{
	return p->control == PARTY_ORPHANED || p->control == PARTY_PHONE_PRESERVES;
}

static inline bool call_party_is_preserved(const struct call_party *p)
{
	return p->control == PARTY_PHONE_PRESERVES || p->control == PARTY_GATEWAY_PRESERVES;
}

static inline bool call_is_over(const struct call *c)
{
	return c->stage != CALL_LIVE;
}

static inline bool call_has_failed_party(const struct call *c)
{
	return c->damage == CALL_IMPAIRED || c->damage == CALL_BROKEN;
}

/* Whether it was answered, and a failure has left nobody to talk to. */
static inline bool call_is_lost(const struct call *c)
{
	return c->damage == CALL_STRANDED || c->damage == CALL_BROKEN;
}

static inline bool call_is_silent(const struct call *c)
{
	return c->silenced || c->severed;
}

static inline bool call_is_hung_up(const struct call *c)
{
	return c->release != CALL_WANTED;
}

/* ---- calls.c, calls_party.c ---- */

/* The observer may be NULL. It must not change the model, except where a member says so. */
struct calls *calls_new(call_observer *observer, void *arg);
void calls_destroy(struct calls **calls);
void calls_follow(struct calls *all, const struct sdl_record_entry *entry);
/* Gives the state a model, which state_follow() feeds and state_destroy() frees. It begins with the
 * calls of the state's processes. */
struct calls *state_follow_calls(struct cluster_state *s, call_observer *observer, void *arg);

/* These return NULL if there is none, or if it has been dropped. An id is node << 32 | number: a
 * global call ID or the ID of a leg. */
struct call *calls_numbered(const struct calls *all, unsigned number);
struct call *calls_with_id(const struct calls *all, uint64_t id);
/* The party of a leg's ID, or of the packed pid of a leg or trunk call. */
struct call_party *calls_party(const struct calls *all, uint64_t key);
struct call_device *calls_device(const struct calls *all, const char *name);
/* Whether the party is a simulated phone, which tells what becomes of a call without a CallManager. */
bool call_party_is_phone(const struct calls *all, const struct call_party *p);

/* Whether audio reaches one party of a call from another. */
static inline bool call_audio_flows(const struct call_party *from, const struct call_party *to)
{
	return from->sends && !to->deaf;
}

/* Whether a Q.850 cause means that something has failed. */
bool call_cause_is_failure(uint32_t cause);
/* Whether the step kept the call from a destination, or ended it against the will of its parties. */
bool call_step_is_obstacle(const struct call_step *step);
static inline bool call_step_has_resource(const struct call_step *step)
{
	return step->note->kind >= NOTED(RESOURCE_USED) &&
	       step->note->kind <= NOTED(RESOURCE_CUT_OFF);
}

/* Whether the step has stopped the audio between the parties. */
bool call_step_silences(const struct call_step *step);
/* The step that explains the call's end or failure, or NULL. */
const struct call_step *call_reason(const struct call *c);

/* Has a CallManager route a trial call (see CcTestCall), whose story then appears in the log. Returns
 * its ID for calls_trial(), or 0 with *err. */
uint32_t calls_try(struct sim_host *host, uint8_t node, CcTestCall *call, struct sim_error *err);
struct call *calls_trial(const struct calls *all, uint32_t id);
bool calls_is_trial(const struct sdl_record_entry *entry);

/* ---- calls_route.c ---- */

enum call_audio {
	CALL_AUDIO_UNKNOWN, /* it is not an answered call that has two parties now */
	CALL_AUDIO_NONE,
	CALL_AUDIO_ONE_WAY,
	CALL_AUDIO_BOTH,
};

/* Where a call went. The strings belong to the call, and are NULL if they do not apply. A trial has
 * only `gateway` and `sent`, which tell what the CallManager would try first. */
struct call_route {
	const char *gateway; /* or trunk, through which it last left; NULL if that refused it */
	bool is_trunk;
	const char *sent, *sent_calling;	 /* the numbers that the gateway or trunk got */
	const char *answered_by, *answered_line; /* the device that last answered, and its number */
	enum call_audio audio;
	const char *audio_from, *audio_to; /* the numbers, if it is one-way */
};

struct call_route call_route(const struct call *c);

/* ---- calls_text.c ---- */

/* What the sentences can look up. If the state has no host, lines have no devices. */
struct call_names {
	const struct cluster_state *state;
	int64_t day_ns;			     /* the time of day at the zero of the host's clock */
	const struct sim_topology *topology; /* without a host, this tells gateways from trunks */
};

/* The sentences of a step; it may have none. */
void call_step_text(const struct call_names *names, const struct call *c,
		    const struct call_step *step, struct sdl_text *text);
/* Whether the step says what another has said: a second round of a loop, or of a transfer. */
bool call_step_repeats(const struct call *c, const struct call_step *step);
/* Who called whom, and the outcome so far. */
void call_headline(const struct call_names *names, const struct call *c, struct sdl_text *text);
/* The devices that have the line of a note. db may be NULL, which is faster but misses changes. */
size_t call_line_devices(const struct sim_topology *t, struct db *db, const CallNote *note,
			 const struct sim_device **devices, size_t max);
/* The step that chose the search spaces of an analysis, or NULL for those of the caller. */
const struct call_step *call_scope_step(const struct call *c, const struct call_step *step);
/* For a NOTE_TOO_MANY_FORWARDS or NOTE_TRANSLATION_LOOP, the forward or pattern that the call has
 * reached for a second time. NULL if the chain is only too long. */
const struct call_step *call_loop_step(const struct call *c, const struct call_step *limit);
/* "Forward No Answer" */
const char *call_forward_name(NoteForward forward);
/* The step whose forward a NOTE_SENT_ON follows, or NULL. */
const struct call_step *call_forward_step(const struct call *c, const struct call_step *step);

#endif
