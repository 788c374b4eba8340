/*
 * expectation.h - the checks that Lua, Python and Java tests share: talk, expect_preserved,
 * expect_dropped, expect_failover, expect_served, wait_for_state and wait_for_node.
 *
 * A caller fills a sim_expectation, calls sim_expectation_look() until the verdict is no longer
 * pending, and presses the key that a look asks for. All that a check remembers is in the struct, so
 * `rehome why --check` can hand it to a client between two looks.
 */
#ifndef SIM_VERB_EXPECTATION_H
#define SIM_VERB_EXPECTATION_H

#include "sim/verb/verb.h"

enum sim_expected {
	EXPECT_STATE,	  /* subject: a phone; wanted: a state of display.h */
	EXPECT_NODE,	  /* subject: a device; wanted: a node or router */
	EXPECT_TALK,	  /* subject: a phone; wanted: a phone or number */
	EXPECT_PRESERVED, /* these two continue an EXPECT_TALK that was met */
	EXPECT_DROPPED,
	EXPECT_FAILOVER, /* subject: a device; other: an application; wanted: a node */
	EXPECT_READY,	 /* subject: an application */
	EXPECT_SERVED,	 /* subject: the ID of a traffic; wanted: further outcomes to accept */
	EXPECTED_KINDS,
};

enum sim_expectation_verdict {
	EXPECTATION_PENDING,
	EXPECTATION_MET,
	EXPECTATION_FAILED,
	EXPECTATION_TIMEOUT
};

/* What a talk can require of its call. The names are keys of the story's JSON. */
enum { ROUTE_GATEWAY, ROUTE_SENT, ROUTE_SENT_CALLING, ROUTE_FACTS };
extern const char *const sim_route_facts[ROUTE_FACTS];

struct sim_expectation {
	enum sim_expected kind;
	char subject[SIM_NAME_SIZE], other[SIM_NAME_SIZE], wanted[SIM_NAME_SIZE];
	int64_t within_ns;
	bool untimed; /* a look extends within_ns to the default deadline (sim/state/deadline.h) */
	char route[ROUTE_FACTS][SIM_NAME_SIZE]; /* "" = any */
	char answerers[1000];	  /* of a talk: phones, with commas; "" = the callee */
	char keys[SIM_NAME_SIZE]; /* that its caller has yet to press */
	char line[12];		  /* the index of a talk's calling line; "" = the first */

	/* Remembered between looks, and 0 at first. A talk also sets `other` to the device that it calls. */
	int64_t began_ns, step_ns;
	unsigned step;
	unsigned caller; /* the ID of the one that a traffic's result is about; 0 = none */
	unsigned call;	 /* see effects_call() */
	uint64_t ids[2]; /* of that call on the two phones; 0 = that end is not simulated */

	/* The result of a look. */
	char channel[SIM_NAME_SIZE]; /* of a talk from a gateway; otherwise "" */
	enum sim_expectation_verdict verdict;
	char seen[1000];
	char culprit[SIM_NAME_SIZE]; /* the device or application whose `why` explains a timeout */
	int64_t next_ns;	     /* look again by then, even if nothing happens */
	uint64_t changes;	     /* effects_changes() at the look */
	int64_t arrived_ns; /* when the device came into service at its node; 0 = not known */
	struct sim_key {
		const struct sim_verb *verb; /* NULL = none */
		char subject[SIM_NAME_SIZE], argument[SIM_NAME_SIZE];
		const char *line; /* may be NULL */
	} key;
};

/* The function's name, such as "wait_for_state". */
const char *sim_expected_name(enum sim_expected kind);

/* Checks the names and replaces numbers with device names. db may be NULL. */
int sim_expectation_prepare(struct sim_expectation *x, const struct sim_topology *t, struct db *db,
			    struct sim_error *err);
/* "1003 is registered with ccm2" */
void sim_expectation_print(const struct sim_expectation *x, const struct sim_topology *t,
			   char *text, size_t size);
/* The deadline is extended by slack_ns. Takes a moment on a real host. -1 is an input error. */
int sim_expectation_look(struct sim_expectation *x, struct sim_host *host, int64_t slack_ns,
			 struct sim_error *err);

/* Whether a device, provider or link has changed since the last look. The events of the check's phones
 * are news too. */
bool sim_expectation_has_news(const struct sim_expectation *x, struct sim_host *host);

/* expectation_served.c: the traffic of an EXPECT_SERVED, or NULL. */
struct traffic *sim_expectation_traffic(const struct sim_expectation *x, struct sim_host *host);

/* What CallManager makes of a number from that caller, which may be a gateway or trunk. */
const char *sim_inbound_number(const struct sim_topology *t, const char *caller, const char *dialed,
			       char number[SIM_NAME_SIZE]);
/* The node that serves a device, or 0. */
uint8_t sim_device_node(struct sim_host *host, const char *device);
/* The call that a failed check is about. With neither member, it is guessed. */
struct sim_checked {
	unsigned call;			  /* see effects_call() */
	const char *caller;		  /* a device, whose last call it is */
	int64_t since_ns;		  /* unless that began earlier */
	unsigned traffic, traffic_caller; /* IDs; 0 = the check is about no traffic */
};
/* Returns false if the check is about no call. */
bool sim_expectation_checked(const struct sim_expectation *x, struct sim_checked *checked);

/* The line between the explanation of a name and the story of a checked call. */
#define SIM_WHY_STORY_HEADING "story of the call:"

struct sim_why_query {
	const char *name;		   /* "": only the checked call */
	const char *from;		   /* may be NULL */
	const struct sim_checked *checked; /* its story is added; may be NULL */
	bool wrapped;			   /* otherwise each paragraph is one line */
	bool instant;			   /* no time may pass in a simulation */
	bool json;
};
/* Writes what `rehome why` says. */
int sim_why_print(struct sim_host *host, const struct sim_why_query *question, FILE *out,
		  struct sim_error *err);
/* The "story" of that JSON, for the call of a talk that was met. */
struct json_t *sim_expectation_story(const struct sim_expectation *x, struct sim_host *host);

#endif
