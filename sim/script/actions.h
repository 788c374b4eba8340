/*
 * actions.h - follows the actions of a scenario through the event log to find those that were refused.
 *
 * Actions are numbered from 1. The number travels in the trace tag of the command (sim_host_post_action)
 * and of every signal that it causes. The tracker only reads the log, so it works the same on both hosts.
 */
#ifndef SIM_SCRIPT_ACTIONS_H
#define SIM_SCRIPT_ACTIONS_H

#include "sim/verb/verb.h"

/* The error name of a refusal that has no CTI or WebDialer error code. */
#define ACTION_NOT_DONE "NOT_DONE"
/* The longest wait for a response. */
#define ACTION_RESPONSE_NS 5000000000LL

struct action {
	int line;
	int64_t at_ns;
	char *text;		     /* "SEP000000000001 call 1002" */
	const struct sim_verb *verb; /* NULL: the login of an application */
	enum sim_fault_kind fault;   /* that it injects, or places at a signal */
	unsigned block;		     /* the expect_refused call that it is in; 0 = none */
	uint64_t fault_seq;	     /* of the last fault record before the action */
	bool expected;		     /* the scenario has checked for its refusal */

	bool delivered; /* the actor has handled the command */
	char error[64]; /* "ILLEGAL_CALLSTATE"; "" = not refused */
	char *why;

	/* private */
	int pending; /* requests without a response, and keys on their way to a CallManager */
	int64_t active_ns;
	bool aborted;		/* the error is one that a later fault can explain */
	bool closed;		/* an open: the scenario has closed the device since */
	bool arrived;		/* the key has reached a CallManager */
	bool confirmed;		/* the CallManager has acted on the key */
	bool reacting;		/* further requests are the application's reactions to events */
	uint32_t held_after;	/* the previous action whose key the same phone holds; 0 = none */
	struct sdl_pid handler; /* the application, or the station process of the phone */
};

struct actions;
struct actions *actions_new(void);
void actions_destroy(struct actions **actions);

/* Copies *action and its text. Returns the number. */
uint32_t actions_add(struct actions *all, const struct action *action);
uint32_t actions_count(const struct actions *all);
/* Valid until the next actions_add. */
struct action *actions_at(const struct actions *all, uint32_t number);
/* The next login of the application on that node belongs to the action. */
void actions_await_login(struct actions *all, uint32_t number, uint8_t node);
/* The action has placed that fault at a signal. */
void actions_await_fault(struct actions *all, uint32_t number, const char *fault);

/* Only the first refusal of an action is kept. */
void action_refuse(struct action *a, const char *error, const char *why);
/* Explains why the action has no result so far; NULL if it has one or needs none. */
const char *action_unanswered(const struct action *a);
/* Did a later fault interrupt it? That is not a refusal. */
bool actions_cut_off(const struct actions *all, uint32_t number);
/* Is it a hangup that found no call, just after someone else had ended one? Which of two parties is
 * first depends on the machine, so that is no mistake. */
bool actions_hung_up_late(const struct actions *all, uint32_t number);
/* Is it refused in a way that fails a strict test? */
bool actions_mistaken(const struct actions *all, uint32_t number);
/* Is it unanswered for any other reason? */
bool actions_lost(const struct actions *all, uint32_t number);
/* When to stop waiting for a refusal, unless the log shows more activity. slack_ns is 0 on the
 * virtual host. */
int64_t action_settles_at(const struct action *a, int64_t slack_ns);

/* A sim_history_observer; arg is the struct actions. */
uint32_t actions_observe(void *arg, const struct sdl_record_entry *e);

#endif
