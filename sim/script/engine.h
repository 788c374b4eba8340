/* engine.h - one run of one scenario: its Lua state, its cluster, and what it said and judged. */
#ifndef SIM_SCRIPT_ENGINE_H
#define SIM_SCRIPT_ENGINE_H

#include <lua.h>

#include "common/base/prng.h"
#include "sim/base/gate.h"
#include "sim/base/lua_library.h"
#include "sim/base/nearest.h"
#include "sim/host/run_dir.h"
#include "sim/topology/topology.h"
#include "sim/verb/verb.h"
#include "sim/state/history.h"
#include "sim/script/script.h"

enum engine_mode {
	ENGINE_CHECK, /* nothing runs; arguments and names are checked */
	ENGINE_RUN,
};

/* The scenario's last call of strict(). */
enum engine_strict { ENGINE_STRICT_UNSET, ENGINE_STRICT_ON, ENGINE_STRICT_OFF };

#define ENGINE_APPS_MAX 32

/* Where expectations look from unless told: set by the first act after time has passed. Each fiber
 * has its own. */
struct engine_view {
	size_t from;
	int64_t from_ns;
	bool acted;	     /* since time last passed */
	bool expecting;	     /* it waits for something that must happen */
	bool watching;	     /* it waits in never or always */
	bool raised;	     /* its condition has raised an error, which the wait will pass on */
	size_t judged;	     /* its latest check, in run->judged */
	bool finishing;	     /* this turn of a handler keeps the scenario from ending */
	unsigned block;	     /* the running expect_refused call; 0 = none */
	uint64_t loop_steps; /* consecutive steps in an open loop, since loop_ns */
	int64_t loop_ns;
	int line;	  /* that has started the fiber, or of the scenario's last return */
	int64_t group_ns; /* when the running check of a list began (group.h); 0 = there is none */
};

/* What is known about one line of the scenario. */
struct engine_line {
	bool open_loop;	   /* it is in a loop without a fixed number of iterations */
	bool exit_test;	   /* it has the condition of a loop, or break */
	int introductions; /* actions that can introduce names (names.h) and were not executed */
	bool judged;
	uint32_t queries;
};

/* The user was thinking. */
struct engine_pause {
	int64_t from_ns, to_ns;
};

struct engine {
	enum engine_mode mode;
	struct sim_run *run;
	const char *path;
	char chunk[50];	      /* what Lua calls it in its errors, which have no room for a path */
	const char *source;   /* the file's text while it runs */
	char *text;	      /* the same, kept for the bundle */
	bool bundle;	      /* it leaves one */
	struct sim_gate gate; /* of a lesson */
	char folder[PATH_MAX];
	const struct sim_gate *outer_gate;
	lua_State *L;
	struct prng random; /* math.random */

	/* The cluster; host and history are NULL while nothing runs. */
	struct sim_topology *topology; /* as the scenario begins with it; see engine_topology */
	struct sim_host *host;
	struct sim_history *history;
	struct report_chart *chart; /* NULL without a bundle */
	struct live_trace *live;
	struct probe *probe;
	size_t effects_from; /* the first fault of this run, in a cluster that is older */
	struct db *db;
	bool on_database;			   /* db is a copy of the file topology->path */
	struct sim_run_dir dir;			   /* real host */
	char apps[ENGINE_APPS_MAX][SIM_NAME_SIZE]; /* applications so far */
	size_t apps_n;

	struct helper *helpers;	   /* files.h */
	struct engine_line *lines; /* see engine_line_at */
	int lines_n;
	int cluster_line; /* 0 = not called */
	enum engine_strict strict;
	int last_line;		/* of the latest action, wait or query */
	bool may_spawn;		/* c:spawn appears in the text */
	bool may_administer;	/* and c:administer */
	bool helper_introduces; /* a helper has an action that can introduce names */
	struct engine_name *names;
	bool names_incomplete; /* too many names, or the database was unreadable */
	bool action_failed;    /* the verdict is about an earlier action */
	struct actions *actions;
	struct account *account; /* NULL in a check and for a transcript */
	uint64_t queries;	 /* calls of seen so far */
	uint64_t early_queries;	 /* those that counted nothing, directly after an action */
	uint64_t waits;		 /* that have ended */
	bool stopping;		 /* a handler is being stopped on purpose */
	unsigned blocks;	 /* expect_refused calls so far */
	int64_t responses_ns;	 /* until then, an action may still be refused */
	int64_t ended_ns;	 /* when the last line had run */
	bool complete;		 /* it was executed to its end */
	bool finished;		 /* and so were its handlers, without a failure */
	char withdrawn[SIM_NAME_SIZE +
		       120]; /* like run->unstruck, for a fault that a command cancelled */

	struct engine_view view;
	struct engine_pause *pauses;
	size_t pauses_n;
	struct fiber *fibers;	       /* all that were made; fiber.h */
	struct fiber *current;	       /* NULL: the scenario itself runs */
	enum sim_until until;	       /* what ended the last wait */
	struct transcript *transcript; /* NULL: it is no transcript */
	bool looking;		       /* a condition is being looked at */

	/* An error that no pcall may swallow. */
	bool administered; /* what there is has been changed */
	bool fatal;
	bool halted;	    /* by the count hook; Lua calls no further hook in that thread */
	bool guessed;	    /* in a check: what never ran has been looked at */
	bool concurrent;    /* in a check: a function that would run concurrently was called */
	bool queried;	    /* in a check: a branch may have depended on a guess */
	bool polled;	    /* in a check: a loop may have run more often than it will */
	bool certain;	    /* the error is about a word that is written in the statement */
	char asserted[400]; /* what assert or error said last */
	int asserted_line;  /* and the line of the scenario that led to it */
	struct sim_error err;
	size_t memory;
	uint64_t allocated; /* bytes in all, whatever was given back */
	uint64_t instructions;
};

struct engine *engine_of(lua_State *L);
/* What names there are: as administrators have changed it by now. NULL before the cluster. */
const struct sim_topology *engine_topology(const struct engine *e);
/* The same for checks of names; NULL = anything may be named, for something was added or removed. The
 * check pass has seen the names that are written out. */
const struct sim_topology *engine_names(const struct engine *e);

/* Ends the scenario; the message gets file:line of the scenario in front, and the line behind. complain.c
 */
__attribute__((noreturn, format(printf, 3, 4))) void
engine_raise(lua_State *L, enum sim_exit status, const char *format, ...);
/* The same for a failure that belongs to an earlier line. */
__attribute__((noreturn, format(printf, 3, 4))) void engine_fail_at(lua_State *L, int line,
								    const char *format, ...);
/* The same for a mistake in the scenario, and the word that it is about: it is underlined. */
__attribute__((noreturn, format(printf, 3, 4))) void engine_blame(lua_State *L, const char *culprit,
								  const char *format, ...);
__attribute__((noreturn)) void engine_raise_error(lua_State *L, const struct sim_error *err);
/* A wait that ended because the run is to end has judged nothing. */
void engine_interrupted(lua_State *L);
/* The line of the scenario that is being executed, or that has called the running helper. */
int engine_line(lua_State *L);

/* The line of the current statement that contains culprit, or 0. */
int engine_culprit_line(lua_State *L, const char *culprit);

/* source.c: reads a scenario or helper. Returns a string to free(), or NULL with *err. */
char *source_text(const char *path, size_t *n, struct sim_error *err);
/* A new array with an entry for each line of the text, from 1. */
struct engine_line *source_lines(const char *text, size_t n, int *lines_n);
/* Never NULL: lines outside the file share one entry. */
struct engine_line *engine_line_at(const struct engine *e, int line);
/* Trims the string at i and turns its no-break spaces into spaces. Returns "" for other types. */
const char *engine_plain_text(lua_State *L, int i);
/* The string or number at i as a string that stays valid until the run ends. A plain lua_tostring() does
 * so only while the value is on the stack, because the scenario can change or compute any table's fields. */
const char *engine_keep_text(lua_State *L, int i);
/* Pushes the number at i as a string; 30.0 becomes "30". */
const char *engine_push_number(lua_State *L, int i);

/* Like engine_blame, without leaving: it is at that line, and ends the scenario as soon as it is looked at. */
__attribute__((format(printf, 4, 5))) void
engine_mistake(struct engine *e, int line, const char *culprit, const char *format, ...);
/* lexical.c: fills e->may_spawn and the lines of a helper (NULL: of the scenario) before it runs. */
void lexical_survey(struct engine *e, const struct helper *helper);
/* lexical.c: what is written out is checked, wherever it stands. */
void lexical_check(struct engine *e);
/* What the error on top of the stack says; only the scenario itself raises one that is no text. */
const char *engine_error_text(const struct engine *e, lua_State *L);
/* The error of Lua on top of the stack ends the scenario. */
void engine_take_error(struct engine *e);
/* An error of Lua itself, in the scenario or in a fiber ("actor a"). */
void engine_lua_error(struct engine *e, const char *text, const char *title);
/* A wait that a program ended which nobody had struck ends the scenario. */
void engine_broken(lua_State *L, enum sim_until until);
/* The time that the argument at i says; raises what is wrong with it. */
int64_t engine_time(lua_State *L, int i, const char *what);
/* event_table.c: pushes event i of the history as a table; SIZE_MAX: in a check, one that has every field. */
void engine_push_event(lua_State *L, size_t i, int64_t from_ns);
/* Raises what is wrong with a target for that verb. */
void engine_check_target(lua_State *L, const char *verb, const char *target);

/* bindings.c: runs a command as if the scenario had. argument may be NULL. */
void engine_perform(lua_State *L, const struct sim_verb *verb, const char *subject,
		    const char *argument, const char *second);

struct sim_checked;
struct sim_why_query;
/* miss.c: ends the scenario because a check was not met, and adds the `why` of subject unless that is
 * "", and the story of the checked call, if there is one. pace is NULL if the check has not failed by waiting too long. */
__attribute__((noreturn, format(printf, 6, 7))) void
engine_miss(lua_State *L, struct sim_judged *j, const struct sim_pace *pace, const char *subject,
	    const struct sim_checked *checked, const char *format, ...);
/* The caller frees the result. */
char *engine_why(struct engine *e, const struct sim_why_query *question, struct sim_error *err);

struct sim_ready;
/* ready.c: pushes an empty wait, for the `ready` of a command. */
struct sim_ready *engine_push_ready(lua_State *L);
/* Waits until the cluster is ready, and returns no values: return engine_wait_ready(...). */
int engine_wait_ready(lua_State *L, struct sim_ready *ready);

/* failover.c: the methods that it adds to actors, separated by spaces. */
void failover_open(struct engine *e);
const char *failover_methods(enum sim_subject subject);
bool failover_has_method(enum sim_subject subject, const char *key);
void failover_push_method(lua_State *L, const char *key);

/* question.c: the method that its upvalue names; and a string, whole number or actor, else NULL. */
int engine_question(lua_State *L);
const char *engine_name_at(lua_State *L, int i);

/* By file. */
void sandbox_open(struct engine *e); /* sandbox.c */
lua_State *sandbox_state(struct engine *e);
void actors_open(struct engine *e); /* actors.c */
void bindings_open(struct engine *e);
/* The name of the phone with that name or directory number; raises an input error if there is none. */
const char *engine_phone(lua_State *L, const char *name);
/* The commands that a scenario can call on a subject, for an error message; see nearest.h. */
const char *engine_nearest_command(struct sim_nearest *near, enum sim_subject subject,
				   const char *word); /* bindings.c */
void expect_open(struct engine *e);		      /* expect.c */
void audio_open(struct engine *e);		      /* audio.c */
void narrate_open(struct engine *e);		      /* narrate.c */
void lesson_open(struct engine *e);		      /* lesson.c */

/* An act is about to happen; fault: the user may be asked to wait. */
void engine_act(struct engine *e, const char *what, bool fault);
/* Time is about to pass. */
void engine_passed(struct engine *e);

/* pause.c: whether --step can wait now without changing the outcome. */
bool engine_may_ask(const struct engine *e);
/* Asks the user what will happen, and waits for Enter. */
void engine_ask(struct engine *e, const char *what);
/* From then to then, without the user's pauses. */
int64_t engine_took(const struct engine *e, int64_t from_ns, int64_t to_ns);

/* What an actor is: stack value i. NULL and 0 for a cluster. */
enum actor_kind { ACTOR_CLUSTER, ACTOR_PHONE, ACTOR_APP };
struct actor {
	enum actor_kind kind;
	bool spawned;		  /* an application that takes no verbs */
	enum sim_subject subject; /* whose verbs it has; SIM_SUBJECTS = none */
	char name[SIM_NAME_SIZE];
};
struct actor *actor_at(lua_State *L, int i);
struct actor *engine_push_actor(lua_State *L, enum actor_kind kind, const char *name);

/* probe.c */
void probe_open(struct engine *e);
/* The application under test; NULL = none. */
const struct sim_program *probe_program(const struct engine *e);
/* Stops that application before its cluster, so that it sees no further failure. */
void probe_end(struct engine *e);

int engine_new_cluster(lua_State *L); /* cluster.c */

/* database.c: options is the stack index of the cluster's options, which may be absent. */
void database_make(lua_State *L, int options);
/* Checks the option "parameters" and, once there is a database, applies it. */
void database_parameters(lua_State *L, int options);

/* application.c: c:app, c:spawn; options in a table at that place, known ends with NULL. */
int engine_new_app(lua_State *L);
int engine_spawn(lua_State *L);
/* Reserves the name of a new application. */
void engine_add_app(lua_State *L, const char *name);
/* Waits a while for its login, and returns the top of the stack. */
int engine_wait_app(lua_State *L, const struct sim_program *program);
int engine_attach(lua_State *L); /* attach.c */
int engine_beside(lua_State *L);
/* Limits access to files if the scenario is known to be a lesson. */
void engine_gate(struct engine *e);
/* Introduces the names that an application will use (names.h). */
void engine_introduce_app(struct engine *e, const struct sim_app_spec *spec);
void engine_check_options(lua_State *L, int options, const char *const *known);
const char *engine_option_text(lua_State *L, int options, const char *key);
bool engine_option_flag(lua_State *L, int options, const char *key, bool absent);
/* Is that an application's name? arg: the engine. */
bool engine_app_known(void *arg, const char *name);

struct sim_judged *engine_judge(struct engine *e, int line);
/* Notes when it was judged, and prints it with --narrate. */
void engine_show_judged(const struct engine *e, struct sim_judged *j);
void engine_tell(struct sim_told **list, size_t *n, int64_t at_ns, const char *text,
		 int64_t took_ns, int64_t budget_ns);

/* narrate.c: like say. */
void engine_say(struct engine *e, const char *text);
/* narrate.c: time passes until phones and applications have heard nothing new for so long, at most so much.
 */
void engine_rest(struct engine *e, int64_t quiet_ns, int64_t most_ns);

/* What the run is about just now, for whoever watches it: "line 31: waits for ...". */
void engine_doing(struct engine *e, int line, const char *what, const char *whom);

/* crash_log.c: fills run->log of a run that did not pass. */
void crash_log_collect(struct engine *e);

/* bundle.c: begun before anything is judged, so that a run which dies has left what repeats it. */
void bundle_begin(struct engine *e);
void bundle_write(struct engine *e);
/* Fills last, state and ladder of a run that did not pass. */
void bundle_explain(struct engine *e);
/* The programs have ended: their words are kept, and an end that was none is a failure. */
void bundle_end(struct engine *e);

#endif
