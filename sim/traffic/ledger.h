/*
 * ledger.h - what has become of each caller.
 *
 * The ledger watches the calls and faults of sim/state/effects.h, and changes nothing in the cluster.
 * Its owner says who dials and who hangs up; traffic.h is that owner.
 *
 * A caller passes through stages, and has an outcome once it is gone. An outcome can still change
 * while the ledger learns what is usual, so ask for it late. docs/reference/traffic.md has the rules.
 *
 * All pointers belong to the ledger, and stay valid until it is destroyed.
 */
#ifndef SIM_TRAFFIC_LEDGER_H
#define SIM_TRAFFIC_LEDGER_H

#include "sim/state/effects.h"

#define LEDGER_EVENTS_MAX 6 /* for each caller */
/* The stories of this many callers are kept, and of as many later ones who were not served. */
#define LEDGER_STORIES_MAX 2000

enum caller_stage {
	STAGE_DIALING, /* or on the way from one device to the next */
	STAGE_OFFERED, /* to an application, which has yet to accept it */
	STAGE_QUEUED,  /* an application has accepted, answered or parked it */
	STAGE_RINGING, /* at a phone */
	STAGE_TALKING, /* with a person */
	STAGE_HELD,    /* by that person */
	STAGE_GONE,
};

enum caller_outcome {
	CALLER_WAITING,
	CALLER_SERVED,
	CALLER_FORWARDED,
	CALLER_REFUSED,
	CALLER_LOST,
	CALLER_STRANDED,
	CALLER_ABANDONED,
	CALLER_DROPPED,
	CALLER_OUTCOMES,
};

/* How a call has ended. */
enum caller_end {
	END_NONE,
	END_HUNG_UP,	 /* by the caller */
	END_TURNED_AWAY, /* the other party has rejected or disconnected it */
	END_IGNORED,	 /* the application has not accepted it in time */
	END_FAILED,	 /* for any other reason, such as a busy line */
};

/* Somebody who serves callers: a phone or, if the application serves them itself, one of its ports. */
struct ledger_agent {
	bool person, named;
	unsigned calls;	  /* callers that it has answered */
	unsigned doubled; /* calls that it was offered while it had another */
	int64_t free_ns;  /* since when it has had no call; 0 = it has one */
	int64_t last_ns;  /* when it last answered a caller; 0 = never */
	/* private */
	bool available;	       /* it is in service */
	unsigned calls_of_all; /* that all agents had answered by last_ns */
	UT_hash_handle hh;
	char name[];
};

/* An event that an application got about a call, or a request that it made. */
struct ledger_event {
	int64_t at_ns;
	uint16_t signal;
	CtiCallState state; /* after an event */
	uint32_t result;    /* of a request that failed */
};

/* The fault that has cost a caller the call, or would if the call ended now. */
struct ledger_excuse {
	const char *fault;	 /* the command; NULL = there is none */
	const char *requirement; /* that allows the loss */
};

struct caller {
	unsigned id;	    /* from 1 */
	const char *device; /* a phone or gateway */
	char number[CALL_NUMBER_SIZE];
	enum caller_stage stage;
	unsigned call; /* the number of its present call in the model; 0 = none yet */
	uint64_t gci;  /* of that call */

	/* Where it is, or was last. */
	const char *at; /* a device; NULL = nowhere yet */
	char at_number[CALL_NUMBER_SIZE];
	enum caller_stage at_stage;
	CtiCallState at_state; /* of that device; IDLE while the call is parked */
	/* The same for the last place at which it was waiting. */
	const char *waited_at;
	CtiCallState waited_state;

	/* 0 = it has not happened. */
	int64_t dialed_ns;
	int64_t routed_ns;   /* by a CallManager */
	int64_t answered_ns; /* by an application */
	int64_t served_ns;   /* answered by a person */
	int64_t stage_ns;    /* when the present stage began */
	int64_t ended_ns;
	int64_t stranded_ns; /* see ledger_strands() */

	struct ledger_agent *agent; /* who answered last */
	enum caller_end end;
	NoteKind obstacle; /* the last one in its way; 0 = none */
	struct ledger_excuse excuse;
	int64_t diverted_ns; /* when a line's forward took it away; 0 = none has */
	bool preserved;	     /* a CallManager no longer controls one of its ends */
	bool offered_twice;
	/* The longest time that it waited while the cluster worked and an agent was free, and that agent. */
	int64_t neglect_ns;
	const struct ledger_agent *neglected_by;
	unsigned overtaken; /* by that many later callers */

	struct ledger_event events[LEDGER_EVENTS_MAX]; /* a ring */
	unsigned events_n;

	/* private */
	bool dirty, disturbed, rang, ignored;
	uint64_t leg; /* the ID of its own leg */
	uint8_t request_node;
	uint32_t request_seq;
	struct caller *prev, *next; /* among those that are not gone */
};

/* Hears of each new stage, and of the ringing of any phone. It must not let time pass. */
struct ledger_owner {
	void (*moved)(void *arg, struct caller *c);
	void (*rings)(void *arg, const struct call_party *p);
	void *arg;
};

struct ledger {
	struct sim_host *host;
	int64_t began_ns;
	struct caller **callers; /* in the order of their arrival */
	size_t callers_n;
	struct caller *active;
	struct ledger_agent *agents;
	/* The owner may set these two. */
	int64_t margin_ns;   /* a caller who is neglected this much longer than usual is stranded */
	bool needs_person;   /* an application's answer is no service; also set once that shows */
	bool named_agents;   /* nobody else's answer is a service */
	int64_t working_ns;  /* since when the cluster has worked; 0 = a fault hinders it */
	int64_t failover_ns; /* when a failover was last under way; 0 = never */
	int64_t look_ns;     /* call ledger_update() by then */
	bool incomplete;     /* log entries were lost */

	/* private */
	struct ledger_owner owner;
	struct effects *effects;
	struct effect_watcher watcher;
	struct ledger_link *links; /* from calls to callers */
	struct ledger_device *path, *sources;
	struct caller **dirty;
	size_t dirty_n;
	uint64_t changes;
	int64_t looked_ns;
	bool was_incomplete;
	bool disturbed; /* by any fault so far */
	struct {
		const char *fault;
		int64_t until_ns; /* INT64_MAX while it lasts */
	} lack; /* the last time that no agent was free while some were failing over */
	unsigned answered, kept_unserved;
	struct ledger_usual {
		bool known;
		int64_t neglect_ns;
		bool overtakes;
	} healthy, best; /* of the callers who were served before any fault, and at any time */
};

/* ---- ledger.c ---- */

struct ledger *ledger_new(struct sim_host *host, struct ledger_owner owner);
void ledger_destroy(struct ledger **ledger);
void ledger_name_agent(struct ledger *l, const char *phone);
/* Calls depend on this port or route point. Those that a call reaches are added anyway. */
void ledger_add_device(struct ledger *l, const char *device);

/* Reads what has been logged since. */
void ledger_update(struct ledger *l);
/* A caller is about to dial. number tells the callers of a gateway apart. */
struct caller *ledger_dial(struct ledger *l, const char *device, const char *number);
/* The caller is about to hang up, and is gone from now on. */
void ledger_hang_up(struct ledger *l, struct caller *c);

/* These return NULL if there is none, or if the call has not been kept. */
struct caller *ledger_caller_in(const struct ledger *l, const struct call *call);
struct caller *ledger_caller_at(const struct ledger *l, const char *phone);
const struct call *ledger_call_of(const struct ledger *l, const struct caller *c);
struct ledger_agent *ledger_agent(const struct ledger *l, const char *device);
bool ledger_is_application(const struct ledger *l, const struct call_party *p);

/* Whether the last look has found a failover under way. */
static inline bool ledger_is_failing_over(const struct ledger *l)
{
	return l->failover_ns && l->failover_ns == l->looked_ns;
}

/* ---- ledger_outcome.c ---- */

/* A caller who is still talking is served so far. */
enum caller_outcome ledger_outcome(const struct ledger *l, const struct caller *c);
/* Judges a caller who is still waiting. One who is stranded stays so, whatever happens later. */
bool ledger_strands(struct ledger *l, struct caller *c);
/* When it got the answer that counts as its service; 0 = it has not. */
int64_t ledger_served_ns(const struct ledger *l, const struct caller *c);
/* Whether the agent gets no more calls, although it is free and there are callers. */
bool ledger_is_idle(const struct ledger *l, const struct ledger_agent *agent);

/* ---- ledger_text.c ---- */

const char *ledger_outcome_name(enum caller_outcome outcome);
/* People know phones by their numbers, and other devices by their names. */
const char *ledger_label(const struct ledger *l, const char *device);
/* "Caller 17 (1005 at 10:02:13) was stranded: ...", with a full stop. */
void ledger_tell(const struct ledger *l, const struct caller *c, struct sdl_text *text);
/* "ringing at CTIRP_5000" */
void ledger_tell_place(const struct ledger *l, const struct caller *c, struct sdl_text *text);
/* The application's last events and requests as a sentence; nothing if there are none. */
void ledger_tell_events(const struct caller *c, struct sdl_text *text);
/* "60 callers: 58 served, 2 stranded" */
void ledger_tell_totals(const struct ledger *l, struct sdl_text *text);
/* Sentences about calls that were offered twice and idle agents, each after a space. */
void ledger_tell_remarks(const struct ledger *l, struct sdl_text *text);
/* The caller owns the result. With `stories`, it also has the sentences of the kept calls. */
json_t *ledger_json(const struct ledger *l, bool stories);

#endif
