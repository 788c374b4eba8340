/*
 * script.h - scenarios: Lua files that act on a cluster and say what must follow.
 *
 * A scenario runs three times at most: checked without a cluster (verbs, arguments, names),
 * rehearsed on the virtual host before a real run, and run. What it may use and what its functions
 * mean is told in docs/reference/scenarios.md; what it may call comes from the table of verbs.
 */
#ifndef SIM_SCRIPT_SCRIPT_H
#define SIM_SCRIPT_SCRIPT_H

#include <jansson.h>
#include <stdio.h>

#include "sim/host/host.h"
#include "sim/report/report.h"
#include "sim/verb/scoreboard.h"

#define SIM_DOING_SIZE	   200
#define SIM_NOT_A_SCENARIO "this is a topology, helper or other data file, not a scenario"

struct engine;
struct sim_run;
struct sim_run_dir;
struct sim_saw;
struct sim_timeline;

struct sim_command;

/* ---- lessons: scenarios that ask (docs/reference/lessons.md) ------------------------------------ */
#define SIM_CHOICES_MAX 12
struct sim_lesson {
	const char *title, *text;
	const char *clause, *chapter, *recap; /* "" if it has none */
};
enum sim_question_kind {
	SIM_PREDICTION, /* ask, ask_order */
	SIM_SETTING,	/* choose: it changes the run, and has no points */
	SIM_GOAL,	/* goal: the simulation answers it with "met" or "not met" */
};
struct sim_question {
	enum sim_question_kind kind;
	const char *text;
	const char *choices[SIM_CHOICES_MAX];
	size_t choices_n;
	bool order;	  /* all choices are to be put in order; else one is right */
	const char *hint; /* of a goal; may be NULL */
	size_t step;	  /* in which it is asked, from 1; 0 = before the first */
};
/* Who takes the lesson. Texts are borrowed for the call. */
struct sim_lesson_taker {
	/* check: nothing runs, it is only looked at. */
	void (*begin)(void *arg, const struct sim_lesson *lesson, bool check);
	/* Returns the number by which reveal will call the question. *chosen is the index of a goal's
	 * outcome, or of a setting's reference solution, which the taker may replace. */
	size_t (*ask)(void *arg, const struct sim_question *question, size_t *chosen);
	/* The right answer: one choice, or all in the right order. */
	void (*reveal)(void *arg, size_t question, const char *const *answer, size_t n,
		       const char *why);
	void *arg;
	bool plays_scenarios; /* a file that is not a lesson keeps its access to files */
	/* Optional, for the report: a new object with title, text, points, of and answers. */
	json_t *(*results)(void *arg);
};

/* In a strict run, a refused action, a warning, a fault that was never injected and a budget that is
 * exceeded in virtual time are failures. */
enum sim_strictness {
	SIM_STRICT_BY_DEFAULT, /* unless the scenario calls strict(false), or a student takes it */
	SIM_STRICT_ALWAYS,
	SIM_STRICT_ON_REQUEST, /* only if the scenario calls strict() */
};

struct sim_run_options {
	const struct sim_lesson_taker *lesson; /* NULL: nobody is asked */
	bool real;
	uint64_t seed;
	struct mutant_set mutants; /* virtual host only */
	int speed;
	int clock_rate;	      /* as in struct sim_clock_options */
	const char *topology; /* a file in place of the one that the scenario names; NULL = none */
	struct sim_relay_options relay; /* real host */
	const struct sim_watch *watch;	/* virtual host only; NULL = none */
	const char *report;		/* where bundles go; NULL = none is left */
	const char *bundle;		/* the one directory to leave instead; NULL = none */
	FILE *trace;	    /* virtual host: the trace is written while it runs; NULL = not */
	size_t record_size; /* virtual host: bytes of the record's ring; 0 = as the host has it */
	int busy_ms;  /* virtual host: programs, and the run itself, wait so long for a processor */
	bool rewrite; /* transcripts get what came of them; they are not compared */
	bool film;    /* a film is recorded, as it is for a bundle */
	enum sim_scoring scoring; /* of that film; a lesson with questions has no scoreboard */
	bool quiet;		  /* narration is not shown */
	bool narrate;		  /* expectations are shown as they are met, too */
	bool step;		  /* waits for Enter before each fault */
	bool saw;		  /* what applications were told is kept, to be compared */
	bool calm;		  /* before each verb all hear out what is under way */
	/* With saw: it keeps in step with that run (timeline.h); NULL = none. */
	const struct sim_run *follows;
	enum sim_strictness strictness;
	bool strict_budgets; /* an exceeded budget fails the run in real time too */
	bool small_report;   /* if the run passes */
	bool challenge;	     /* fill in reruns */
	json_t *rerun;	     /* the one of them to carry out; NULL = none */
	bool allow_spawn;    /* it may start programs of this machine (c:spawn) */
	bool explain;	     /* of a run that did not pass: last, state and ladder are made */
	bool brief;	     /* the bundle of a passed run has no event logs, traces or database */
	/* The run ends, unknown, as soon as it is not 0 (SIGALRM: its time is over); NULL = never. */
	const volatile sig_atomic_t *interrupted;
	char *doing; /* SIM_DOING_SIZE bytes that say what it is about; NULL = nobody asks */
	/* Told when its cluster is ready, before anything is done there; NULL = nobody wants it. */
	void (*ready)(void *arg, struct sim_host *host);
	/* Told when the run is over, its verdict known and its bundle there, and its cluster still
	 * stands; dir: real host. NULL = nobody wants it. */
	void (*over)(void *arg, struct sim_run *run, struct sim_host *host,
		     const struct sim_run_dir *dir);
	void *over_arg; /* of both, and of serve */
	/* A running cluster to use, its history, and what to call while a probe waits; or NULL. */
	struct sim_host *attached;
	struct sim_history *history;
	void (*serve)(void *arg);
};

/* Whose affair it is that a run did not pass. */
enum sim_blame {
	SIM_BLAME_NONE,
	SIM_BLAME_PRODUCT,  /* failed */
	SIM_BLAME_OVERLOAD, /* unknown: the machine let the programs or the harness wait */
	SIM_BLAME_HARNESS,  /* unknown: the harness could not look, or something is not there */
	SIM_BLAME_STRANGER, /* unknown: somebody else killed or stopped a program */
	SIM_BLAME_ENDED,    /* unknown: interrupted, or out of time */
	SIM_BLAMES
};
/* "product", "overload", "harness", "stranger", "ended"; "" for none. */
const char *sim_blame_name(enum sim_blame blame);

/* One expectation as it was judged. */
struct sim_judged {
	char clause[40]; /* "" = none */
	int line;
	char actor[SIM_NAME_SIZE]; /* "" = the cluster */
	char device[SIM_NAME_SIZE];
	char text[400]; /* what was expected */
	char seen[400]; /* what was seen, or why not */
	enum sim_exit verdict;
	int64_t deadline_ns;
	int64_t took_ns; /* -1 = it did not happen */
	int64_t at_ns;
};

/* A line of narration, or a time of the table of times. */
struct sim_told {
	int64_t at_ns;
	char *text;
	int64_t took_ns;
	int64_t budget_ns; /* -1 = none */
};

/* It lasts until the next one begins. */
struct sim_step {
	int64_t at_ns;
	char *title;
	char *text; /* one line per paragraph, with a blank line between them */
};

struct sim_run {
	char path[512];
	char title[64]; /* file name without .lua */
	struct sim_run_options options;
	bool spawns;	/* it starts programs of this machine, and is for the real host */
	bool attaches;	/* among them is a remote application */
	bool asserts;	/* it has verdicts of its own, by assert() or c:rest() */
	bool is_lesson; /* it has called lesson{} or asked a question */
	bool checks;	/* it can fail by error() or c:rest(), or is a lesson */
	bool rests;	/* it calls c:rest(), which reads the whole event log */
	bool is_data; /* the file only returns a table or defines functions, so it cannot be run */
	uint64_t loop_steps; /* that the check pass needed; see loops.h */
	bool virtual_only;   /* the real-time backend skips it */
	bool races;	     /* a race decides what applications receive, so --parity skips it */
	bool seeded;	     /* its seed is its own: it shows what happens by chance */
	enum sim_exit verdict;
	struct sim_error err; /* why it is not passed; begins with file:line where there is one */
	uint64_t trace_hash;  /* virtual host */
	enum sim_blame blame;
	char unstruck[SIM_NAME_SIZE + 120]; /* where a fault waited in vain: sim_host_unstruck */
	int64_t took_ns;   /* of the host's time, from when the cluster was ready */
	int64_t ready_ns;  /* when it was that */
	int64_t budget_ns; /* what took_ns may be; 0 = not said */
	int64_t slack_ns;  /* real host: what deadlines were given in addition, at last */
	struct sim_judged *judged;
	size_t judged_n;
	struct sim_report_refusal *refusals; /* that the scenario did not expect */
	size_t refusals_n;
	struct sim_report_warning *warnings; /* by line */
	size_t warnings_n;
	json_t *effects;	     /* see effects_json(); may be NULL */
	json_t *reruns;		     /* see effects_reruns(); may be NULL */
	unsigned challenged, needed; /* faults, and those of them that it depends on */
	unsigned undecided;	     /* the challenged faults whose reruns gave no answer */
	bool action_failed;	     /* the verdict is about a refused action, not a check */
	bool explained;		     /* err has the `why` of its subject */
	int missed_line,
		rehearsal_line; /* of the check that failed, in this run and in virtual time */
	int64_t rehearsal_ns;	/* real host: how long it took in virtual time; 0 = not known */
	char cannot_skip[200];	/* real host: why the clock kept real speed in a long wait, or "" */
	bool rehearsed;		/* real host: all of it has passed in virtual time */
	bool rehearsal_over;	/* real host: it has exceeded a budget in virtual time */
	char *rehearsal_mistake; /* real host: why strict mode failed it in virtual time; may be NULL */
	char *log;		 /* last output and log path of crashed applications; may be NULL */
	json_t *files; /* its keys are the paths of the helpers and other inputs; may be NULL */
	json_t *probe; /* the findings of probe(); may be NULL */
	struct sim_told *said;
	size_t said_n;
	struct sim_step *steps; /* that have begun */
	size_t steps_n;
	/* From the check pass. Questions include goals but not settings; each is worth 100 points. */
	size_t steps_total, questions_total;
	bool challenge; /* it has a goal */
	struct sim_told *times;
	size_t times_n;
	struct sim_timeline *timeline; /* with the option saw; owned */
	int64_t stalled_ns;  /* with saw: the longest sim_host_stalled between two actions */
	struct sim_saw *saw; /* of a run that passed, if it was asked for; owned */
	char bundle[600];    /* its directory, "" = none */
	char unwritten[800]; /* why a file of the bundle could not be written; "" = all were */
	char repeat[800 + MUTANTS_NAMES_SIZE]; /* the line that repeats the run */
	/* Of a run that did not pass, owned; NULL = not known: the last trace records of who is
	 * concerned, where programs and devices are, the last signals as a Mermaid diagram. */
	char *last, *state, *ladder;
	struct engine *engine; /* while it runs */
};

/* Checks a scenario without running anything: 0, or -1 with file:line in *err. judged gets what it
 * would assert: clauses with their lines. */
int sim_scenario_check(struct sim_run *run, const char *path, struct sim_error *err);
/* Checks, rehearses, runs, leaves the bundle. The verdict is in *run. */
void sim_scenario_run(struct sim_run *run, const char *path, const struct sim_run_options *options);
/* Also ends a run that a callback has left with longjmp; its cluster stands until then. */
void sim_run_free(struct sim_run *run);
/* Deletes the bundle that a run with this path would replace, if it says "passed". Returns whether
 * there was a bundle. */
bool sim_bundle_invalidate(const char *path);
/* Writes run->repeat, from its path and options. */
void sim_run_repeat(struct sim_run *run);

/* How far the times of one event may be apart. */
constexpr int64_t SIM_SAW_TOLERANCE_NS = 1'000'000'000;
/* The first difference in what applications were told on both hosts; NULL = there is none. The
 * caller's. saw.h says what is compared. */
char *sim_saw_differ(struct sim_saw *virtual, struct sim_saw *real);
/* The first event or check whose times differ by more than tolerance_ns in two runs that were told
 * the same; NULL = there is none. The caller's. */
char *sim_saw_differ_in_time(const struct sim_run *virtual, const struct sim_run *real,
			     int64_t tolerance_ns);
void sim_saw_destroy(struct sim_saw **saw);

/* run->refusals as a JSON array, which the caller owns. */
json_t *sim_run_refusals(const struct sim_run *run);
/* The same for run->warnings. */
json_t *sim_run_warnings(const struct sim_run *run);
/* What times.json holds; the caller's. */
json_t *sim_run_times(const struct sim_run *run);
/* Something took longer than its budget: what, and how long. */
bool sim_run_over(const struct sim_run *run, char *buf, size_t size);

/* By its name; transcripts are for the virtual host. */
bool sim_scenario_is_transcript(const char *path);
/* All scenarios in files and folders, each once, those of a folder sorted, without files that
 * another of them requires. The caller frees each and the list. */
int sim_scenarios_find(const char *const *paths, size_t paths_n, char ***found, size_t *n,
		       struct sim_error *err);

/* rehome new scenario NAME. */
int sim_new_command(struct sim_command *command, struct sim_error *err); /* new.c */

#endif
