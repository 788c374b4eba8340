/*
 * account.h - finds the checks and handlers of a scenario that proved nothing.
 *
 * The language's functions report here what they did. At the end of a run that has passed so far,
 * account_judge compares that with the scenario's text and fills run->warnings. docs/reference/scenarios.md
 * lists the rules. Every function does nothing in the check pass, and all but one for a transcript.
 */
#ifndef SIM_SCRIPT_ACCOUNT_ACCOUNT_H
#define SIM_SCRIPT_ACCOUNT_ACCOUNT_H

#include "sim/script/wanted.h"

/* Reads e->source. */
void account_begin(struct engine *e);
/* In strict mode, the first warning fails the run. */
void account_judge(struct engine *e);
/* Only that last part, for a run without a cluster. */
void warnings_judge(struct engine *e);
void account_free(struct engine *e);

/* The scenario has called that function. w is its matcher, or NULL. */
void account_called(lua_State *L, const char *function, const struct wanted *w);
/* A check of that actor (NULL = of everything) has covered the time from from_ns until now. */
void account_checked(struct engine *e, const struct actor *actor, int64_t from_ns);
/* What a check has waited for since began_ns happened at met_ns, which may be earlier. */
void account_met(lua_State *L, int64_t met_ns, int64_t began_ns, int64_t within_ns);
/* A check has found the phone, or a device of the application, at the wanted node. */
void account_moved(struct engine *e, const struct actor *actor);
/* The first argument of assert is at the bottom of the stack. Returns whether
 * it is a count of seen that is 0. */
bool account_asserted(lua_State *L);
/* The running function is about to return the error on top of the stack to its caller. */
enum account_catcher { ACCOUNT_PCALL, ACCOUNT_RESUME };
void account_caught(lua_State *L, enum account_catcher catcher);
/* seen returns that count; last is the last event of it. */
void account_counted(lua_State *L, const struct wanted *w, unsigned count, size_t last);
/* expect has found that event of the history. */
void account_found(lua_State *L, const struct wanted *w, size_t event);
/* never has reached the end of its window, at until_ns. */
void account_absent(lua_State *L, const struct wanted *w, int64_t until_ns);
/* The current check has passed for a wrong reason. */
enum account_flaw {
	ACCOUNT_FUNCTION, /* the value of its condition is a function or an empty table */
	ACCOUNT_CONSTANT, /* nothing that the condition reads could have changed */
	ACCOUNT_EARLY,	  /* it has counted no events, directly after an action */
	ACCOUNT_NEGATIVE, /* took has measured a negative time */
};
void account_flawed(lua_State *L, enum account_flaw flaw);
/* wait_for_state "IDLE" has passed. */
void account_idle(lua_State *L, const char *phone);
/* expect_audio has passed with that report. gap_at_once: it checked a gap, and did not wait. */
void account_heard(lua_State *L, size_t event, bool gap_at_once);
/* The host cannot run this c:rest(). */
void account_skipped_rest(lua_State *L);
/* The current check was met late_ns after its deadline, which may be negative. */
void account_late(lua_State *L, int64_t late_ns, const struct sim_pace *pace);
/* A handler has ended in the middle of run->judged[judged]; on_purpose: by stop(). */
void account_cut(struct engine *e, size_t judged, bool on_purpose);
/* The scope of a handler has ended while the handler was waiting at that line. */
void account_left_waiting(struct engine *e, int line);
/* The scenario has read a field that the event never has, or (own) has stored one in it. */
void account_field(lua_State *L, const char *event, const char *field, bool own);
/* The JSON output of a transcript's command has a key that the transcript lacks. */
void account_new_key(struct engine *e, int line, const char *key);
/* A command is about to run. account_acted includes this, for one that the scenario names. */
void account_command(lua_State *L, const struct sim_call *call);
void account_acted(lua_State *L, const struct actor *actor, const struct sim_call *call);

/* on (with its matcher) or every (NULL) has installed the function at that stack index. */
struct account_handler;
struct account_handler *account_handler(lua_State *L, int function, const struct wanted *w);
/* event: in the history; SIZE_MAX for every. */
void account_handled(struct engine *e, struct account_handler *handler, size_t event);

#endif
