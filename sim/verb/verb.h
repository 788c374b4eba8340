/*
 * verb.h - the one table of verbs.
 *
 * The command line, scenarios, the control socket and the manual are made from it: each verb has a
 * subject (the cluster, a phone, an application), typed arguments, an example and one function.
 * Arguments travel as texts; sim_verb_check says what is wrong with them before anything is done.
 */
#ifndef SIM_HARNESS_VERB_H
#define SIM_HARNESS_VERB_H

#include <stdio.h>

#include "sim/host/fault/fault.h"
#include "sim/host/host.h"
#include "sim/topology/topology.h"

enum sim_subject {
	SIM_ON_CLUSTER,
	SIM_ON_PHONE,	  /* command line: rehome phone NAME verb; scenario: c:phone(NAME):verb */
	SIM_ON_APP,	  /* rehome app NAME verb; c:app(NAME, {...}):verb */
	SIM_ON_SOFTPHONE, /* those of applications that ship with the cluster and have a user */
	SIM_ON_WEBDIALER,
	SIM_ON_ATTENDANT,
	SIM_SUBJECTS,
};

/* subject.c: what verbs can be about. */
struct sim_subject_def {
	const char *word;  /* rehome WORD NAME verb; "cluster": without it */
	const char *title; /* "A phone" */
	const char *usage; /* how a scenario comes to one */
	const char *
		kind; /* of applications that ship with the cluster: whose user does it; else NULL */
};
const struct sim_subject_def *sim_subject_def(enum sim_subject subject);
/* SIM_ON_CLUSTER: none but that. */
enum sim_subject sim_subject_named(const char *word);
/* Of an application of that kind (NULL = it does what verbs say): whose verbs it takes. SIM_SUBJECTS: none. */
enum sim_subject sim_subject_of_kind(const char *kind);

enum sim_arg_type {
	SIM_ARG_NONE,
	SIM_ARG_TARGET, /* ccm1, ccm1:ctimanager, app:ivr, phones */
	SIM_ARG_SIDE,	/* a target, or a peer outside the cluster; see outside_peer.h */
	SIM_ARG_NODE,
	SIM_ARG_SITE,
	SIM_ARG_DEVICE, /* of the topology, or unknown on purpose: any name */
	SIM_ARG_DIGITS, /* 0-9 * # + */
	SIM_ARG_PARTY,	/* those, or a word in place of them: somebody's name, off */
	/* Names of what the database has, or will: */
	SIM_ARG_NODES, /* several, with commas */
	SIM_ARG_GROUP, /* of CallManagers */
	SIM_ARG_POOL,
	SIM_ARG_TRUNK,
	SIM_ARG_LDAP_SERVER,
	SIM_ARG_USER,
	SIM_ARG_USER_GROUP,
	SIM_ARG_ANYBODY, /* a device or an application, or what else a verb knows */
	/* Names of what comes with the programs; or a path, but for mutants. */
	SIM_ARG_TOPOLOGY,
	SIM_ARG_LESSON,
	SIM_ARG_MUTANTS, /* several, with commas */
	SIM_ARG_TEXT,
	SIM_ARG_FILE,
	SIM_ARG_NEW_FILE,     /* one that a command in a scenario writes */
	SIM_ARG_NAME_OR_FILE, /* a file if it has a slash or ends in .lua */
	SIM_ARG_DIRECTORY,
	SIM_ARG_COUNT,	 /* whole number, 0 or more */
	SIM_ARG_ORDINAL, /* which of several: 1 = the first, up to 1,000,000 */
	SIM_ARG_TIME,	 /* 500ms, 2s, 1m; 0 needs no unit */
	SIM_ARG_CHOICE,	 /* one of choices */
	SIM_ARG_SIGNAL,	 /* a signal's name */
	SIM_ARG_FAULT,	 /* a verb that strikes, with its arguments, as on the command line */
	SIM_ARG_RATE,	 /* 2%, -300ppm, 0 */
	SIM_ARG_FLAG,	 /* given or not */
	SIM_ARG_REST,	 /* all words that follow, with their options: the command's own affair */
	SIM_ARG_PROGRAM, /* the last argument: all words after --, a program with its arguments */
};

struct sim_arg {
	const char *name;
	enum sim_arg_type type;
	enum {
		SIM_NEEDED,
		SIM_OPTIONAL,
		SIM_OPTION,	 /* this and the next: --name X, in Lua { name = X } */
		SIM_TOOL_OPTION, /* described only by `help COMMAND --all` and the manual */
	} use;
	const char *choices; /* "none static dynamic watch" */
	const char *help;    /* one sentence */
};

#define SIM_ARGS_MAX 42

enum { /* where a verb is known */
       SIM_REAL = 1,
       SIM_VIRTUAL = 2,
       SIM_BOTH = 3,
       SIM_COMMAND = 4,	 /* on the command line, through the control socket */
       SIM_SCENARIO = 8, /* in scenarios */
       SIM_HERE = 16,	 /* on the command line, done by the command itself */
       SIM_FAULT = 32,	 /* may be placed at a signal ("at"): it does not wait there */
       SIM_WAITS = 64,	 /* lets time pass until programs have started, ended or quiesced */
};

struct sim_ready;

/* One use of a verb. */
struct sim_call {
	const struct sim_verb *verb;
	struct sim_host *host;
	struct sim_program *program;	/* the application's, or that of the phones */
	const struct sim_program *from; /* the management program that asks, or NULL */
	const char *subject;		/* the phone's or the application's name */
	const char *args[SIM_ARGS_MAX]; /* by position in the verb's table; NULL = not given */
	FILE *out;			/* what is shown to the user */
	bool watch; /* somebody waits for what comes of it: tell it (command line) */
	/* and for an application's answer, and until the cluster is ready: not in consoles */
	bool patient;
	/* Gets the programs that the command starts, for a caller that waits by itself; may be NULL. */
	struct sim_ready *ready;
	bool interactive; /* as on the command line: not in a scenario */
	bool no_commands; /* the story of a call names no commands */
	uint32_t action;  /* of a scenario: see sim_host_post_action; 0 = none */
	int line;	  /* of a scenario; 0 = none */
	const char
		*ignored;  /* result: why a verb that succeeded had no effect; NULL = it had one */
	bool printed_data; /* result: the output is stored data, in which no time was measured */
	struct sim_error *err;
};

/* The sections of the help and the manual, for commands on the cluster. */
enum sim_task {
	SIM_TASK_NONE,
	SIM_TASK_CLUSTER,
	SIM_TASK_INSPECT,
	SIM_TASK_FAULTS,
	SIM_TASK_CALLS,
	SIM_TASK_CONFIGURE,
	SIM_TASK_TEST,
	SIM_TASK_LEARN,
	SIM_TASKS,
};

struct sim_verb {
	const char *name;
	enum sim_subject subject;
	unsigned where;
	struct sim_arg args[SIM_ARGS_MAX];
	const char *help;		   /* one sentence */
	const char *example;		   /* in a scenario, or on the command line */
	int (*run)(struct sim_call *call); /* NULL for SIM_HERE */
	enum sim_task task;
	const char *details; /* shown after the help sentence, except in lists; may be NULL */
	bool everyday;	     /* listed by `rehome --help`, or its subject is */
};

/* The table; returns how many there are. */
size_t sim_verbs(const struct sim_verb **verbs);
/* Accepts both set-group and set_group. */
const struct sim_verb *sim_verb(enum sim_subject subject, const char *name);
unsigned sim_verb_args(const struct sim_verb *verb);
/* The index of the option named by n bytes of text, in either spelling, or -1. */
int sim_verb_option(const struct sim_verb *verb, const char *text, size_t n);
/* The argument with that name, or NULL if it was not given or the verb has none. */
const char *sim_call_value(const struct sim_call *call, const char *name);

/* Are these arguments possible in this topology? app_known says whether a name is an application's.
 */
int sim_verb_check(const struct sim_verb *verb, const char *const *args,
		   const struct sim_topology *topology,
		   bool (*app_known)(void *arg, const char *name), void *arg,
		   struct sim_error *err);
/* In place of a value that is not known before the run: any will do. */
#define SIM_VALUE_ANY "\x01"
/* Whether the value of the argument names a file or a directory. */
bool sim_arg_is_path(const struct sim_arg *arg, const char *text);
/* One argument alone. */
int sim_arg_check(const struct sim_arg *arg, const char *text, const struct sim_topology *topology,
		  bool (*app_known)(void *arg, const char *name), void *app_arg,
		  struct sim_error *err);
/* Finds the subject and does it. Directory numbers given for devices are replaced in *call. */
int sim_verb_run(struct sim_call *call);

/* Nanoseconds of "500ms", "2s", "1m", "250us"; -1 if it is none. Only 0 may stand without a unit. */
int64_t sim_time_parse(const char *text);

/* Millionths of "2%", "-0.5%", "-300ppm", "0"; INT32_MIN if it is none, or not between -50% and 100%. */
int32_t sim_rate_parse(const char *text);

/* A verb and its arguments, read from a text. */
struct sim_words {
	const struct sim_verb *verb;
	const char *args[SIM_ARGS_MAX]; /* into text */
	char text[SIM_NOTE_SIZE];
};
/* Only verbs with SIM_FAULT. The arguments are not checked further. */
int sim_words_parse(struct sim_words *words, const char *text, struct sim_error *err);

/* The row of the fault table that the command causes, or FAULT_NONE. */
enum sim_fault_kind sim_verb_fault(const struct sim_verb *verb);
/* Whether the command can take devices out of service, or bring them back. */
bool sim_verb_has_effect(const struct sim_verb *verb);
/* Whether the command starts programs, and has the option no-wait. */
bool sim_verb_awaits_ready(const struct sim_verb *verb);
/* The fault that the call injects or places at a signal, or FAULT_NONE. */
enum sim_fault_kind sim_call_injects(const struct sim_verb *verb, const char *const *args);

/* "kill TARGET": how a verb is written on the command line. */
void sim_verb_usage(const struct sim_verb *verb, char *buf, size_t size);
/* The verb's example as a command line, without "rehome": "kill ccm1 callmanager". Verbs of
 * scenarios only have none: "". */
void sim_verb_example(const struct sim_verb *verb, char *buf, size_t size); /* verb_example.c */

/* ---- functions of the table, by file ------------------------------------------------- */
int sim_do_poke(struct sim_call *call); /* verb_cluster.c */
/* Makes the command wait for a program that it has started, or says when that will be ready. */
void sim_note_started(struct sim_call *call, const struct sim_program *program);
int sim_do_reaches(struct sim_call *call);
int sim_do_kill(struct sim_call *call);
int sim_do_term(struct sim_call *call);
int sim_do_crash_at(struct sim_call *call);
int sim_do_freeze(struct sim_call *call);
int sim_do_thaw(struct sim_call *call);
int sim_do_start(struct sim_call *call);
int sim_do_cut(struct sim_call *call);
int sim_do_heal(struct sim_call *call);
int sim_do_slow(struct sim_call *call);
int sim_do_restart(struct sim_call *call);
int sim_do_rest(struct sim_call *call);
int sim_do_at(struct sim_call *call); /* verb_fault.c */
int sim_do_drop_link(struct sim_call *call);
int sim_do_database(struct sim_call *call);
int sim_do_directory(struct sim_call *call);
int sim_do_skew(struct sim_call *call);
int sim_do_unplug(struct sim_call *call);   /* verb_unplug.c; also plug */
int sim_do_allow(struct sim_call *call);    /* allow.c */
int sim_do_overload(struct sim_call *call); /* verb_overload.c */
int sim_do_relieve(struct sim_call *call);
/* All pairs of the targets that the first two arguments name, the other way round too unless one_way;
 * what is down has no lines. */
typedef int sim_line_strike(struct sim_call *call, struct sim_program *a, struct sim_program *b);
int sim_each_pair(struct sim_call *call, sim_line_strike *one, bool one_way);
int sim_do_set_group(struct sim_call *call); /* verb_config.c */
int sim_do_set_pool(struct sim_call *call);
int sim_do_set_device(struct sim_call *call);
int sim_do_set_line(struct sim_call *call);
int sim_do_associate(struct sim_call *call);
int sim_do_user_group(struct sim_call *call);
int sim_do_administer(struct sim_call *call);
int sim_do_activate(struct sim_call *call);
int sim_do_reset(struct sim_call *call); /* verb_reset.c */
int sim_do_phone(struct sim_call *call); /* verb_endpoint.c */
int sim_do_login(struct sim_call *call); /* verb_login.c */
int sim_do_app(struct sim_call *call);
int sim_do_start_app(struct sim_call *call);
int sim_do_spawn(struct sim_call *call);
int sim_do_status(struct sim_call *call);	/* status.c */
int sim_do_applications(struct sim_call *call); /* applications.c */
int sim_do_why(struct sim_call *call);		/* why.c */
int sim_do_live(struct sim_call *call);		/* live.c */
int sim_do_cdr(struct sim_call *call);		/* cdr.c */
int sim_do_metrics(struct sim_call *call);	/* metrics.c */
int sim_do_platform(struct sim_call *call);	/* sim/verb/show/platform.c */

#endif
