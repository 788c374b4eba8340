/*
 * explain.h - why a device, application or program is in its state, what it awaits, and until when.
 *
 * An explanation is a list of reasons, each with typed facts and a sentence. Whatever is not
 * STANDING_HOME has at least one reason with a cause, and one with something that is awaited;
 * `rehome explore` checks that. What a program could not be asked is worded as last known.
 */
#ifndef SIM_STATE_EXPLAIN_H
#define SIM_STATE_EXPLAIN_H

#include <stdio.h>

#include "sim/state/state.h"

struct db_directory_server;

/* Sentences have this where a line must not be broken. */
#define STATE_NBSP "\u00a0"

enum state_standing {
	STANDING_HOME, /* in service at the first member of its group, or at any CTIManager */
	STANDING_AWAY, /* in service elsewhere */
	STANDING_OUT,
};

enum state_cause {
	BECAUSE_NOTHING,
	BECAUSE_DOWN, /* this and the next three are about the reason's program */
	BECAUSE_FROZEN,
	BECAUSE_CHANGING, /* it is starting or shutting down */
	BECAUSE_SILENT,
	BECAUSE_NO_PATH,
	BECAUSE_SLOW,
	BECAUSE_UNPLUGGED,
	BECAUSE_CONFIGURATION,
	BECAUSE_DATABASE,
	BECAUSE_DIRECTORY,
	BECAUSE_REFUSED,
	BECAUSE_CALL,
	BECAUSE_NOT_OPEN,
	BECAUSE_DISTRUST, /* a phone has not yet convinced itself that a member works */
	BECAUSE_UNDER_WAY,
};

enum state_awaited {
	AWAITS_NOTHING,
	AWAITS_SERVER,
	AWAITS_TIMER,
	AWAITS_TURN,
	AWAITS_ANSWER,
	AWAITS_CALL,
	AWAITS_APPLICATION,
	AWAITS_ADMINISTRATOR,
};

struct state_reason {
	enum state_cause cause;
	const struct state_program *program; /* may be NULL */
	enum state_awaited awaited;
	int64_t until_ns;  /* 0 = no timer is known to end the wait */
	const char *brief; /* what happens then, for a countdown: "gives up"; may be NULL */
	/* The program that acts then, if that is not the subject of the explanation itself. */
	const struct state_program *actor;
	char *text;
	struct state_reason *next;
};

struct state_explanation {
	struct cluster_state *state; /* borrowed; from state_read() */
	enum state_standing standing;
	const struct state_program *server; /* that has it registered or logged in, or NULL */
	struct state_reason *reasons;
	bool names_peer; /* set by the caller if "it" would not be the trunk, gateway or outside phone */
};

/* Each adds to an explanation that is zero except for its state. */
void state_explain_device(struct state_explanation *x, const char *name);
void state_explain_application(struct state_explanation *x, struct state_program *app);
/* Its state, and the cuts that affect it. */
void state_explain_program(struct state_explanation *x, const struct state_program *p);
/* The links of a server that are about to time out. */
void state_explain_links(struct state_explanation *x, const struct state_program *p);
/* What keeps those nodes, a bit for each, from using the trunk. */
void state_explain_trunk(struct state_explanation *x, const char *trunk, uint32_t nodes);
void state_explain_gateway(struct state_explanation *x, const char *name);
void state_explain_site(struct state_explanation *x, unsigned site);
/* If the node reaches no directory server, why; returns whether that is so. */
bool state_explain_directory(struct state_explanation *x, uint8_t node);
void state_explain_directory_server(struct state_explanation *x,
				    const struct db_directory_server *server);
void state_explanation_free(struct state_explanation *x);

/* Prints a line for each program whose last known state is incomplete. */
void state_print_gaps(const struct cluster_state *s, FILE *out);

/* Returned by value, for use within one expression. */
struct state_text {
	char text[2 * SIM_NAME_SIZE];
};
/* "4.0 s", for tables. */
struct state_text state_seconds(int64_t ns);
/* "4.0 s" or "3 min 4 s", for sentences. */
struct state_text state_duration(int64_t ns);
/* "ccm1" or "branch:srst", also for a node that has been removed. */
struct state_text state_node_name(const struct cluster_state *s, uint8_t node);
/* The calls of a device, as "call 1|17, 1|18" or, if they are not known, "its call". */
struct state_text state_calls_text(const struct cluster_state *s, const char *device);

#endif
