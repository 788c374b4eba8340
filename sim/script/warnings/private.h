/* private.h - what the files of this folder share. */
#ifndef SIM_SCRIPT_ACCOUNT_PRIVATE_H
#define SIM_SCRIPT_ACCOUNT_PRIVATE_H

#include <uthash.h>

#include "sim/script/warnings/account.h"
#include "sim/state/effects.h"

#define SITE_NAME_SIZE 20
#define SITE_KEY_SIZE  48

/* A field that is written in a matcher. */
struct site_key {
	char name[SITE_KEY_SIZE];
	unsigned written;  /* in how many events of the sequence */
	bool optional;	   /* its value ends with "or nil", or is from a function without a name */
	size_t function;   /* its value is from a parameter of this named function */
	unsigned nil, set; /* calls without and with a value */
};

/* A field of the event that expect returns or a handler receives, as a condition uses it. */
struct site_field {
	int line;
	/* It is a condition, or is compared with such a value. */
	enum { FIELD_TRUTH, FIELD_TEXT, FIELD_NOT_TEXT, FIELD_NIL } use;
	char name[SITE_KEY_SIZE], text[SIM_NAME_SIZE];
};

/* A call of a check, a handler or seen in the scenario's text. */
struct site {
	char name[SITE_NAME_SIZE];
	int line;
	size_t branch;	 /* the innermost one that contains it; 0 = none */
	size_t function; /* the same for named functions */
	bool is_check;
	bool shared;   /* its line has another call of that function */
	bool truth;    /* seen: the count is used as true or false */
	bool unused;   /* seen: the count is discarded */
	bool of_count; /* assert: its argument is a count of seen */
	bool guard;    /* assert: it only guards against nil */
	struct site_key *keys;
	size_t keys_n;
	struct site_field *fields;
	size_t fields_n;
	bool of_table;	  /* assert: its argument is a table constructor */
	bool has_message; /* assert: it has a second argument */
	bool or_literal;  /* assert: its condition has an alternative that is a literal */
	bool called;
};

/* A branch of an if statement. The code after a branch that returns is one too. */
struct branch {
	size_t statement; /* its first branch */
	size_t parent;
	bool optional;	  /* its condition tests an argument of a named function */
	bool checked;	  /* a check in it has run */
	bool any_checked; /* of a first branch: one in any branch of the statement has */
};

/* A function that has a name. */
struct function {
	unsigned parameters;
	size_t count; /* it returns the count of sites[count - 1]; 0 = it does not */
	bool omits;   /* a call leaves out an argument, or is not known */
	bool checked; /* a check in it has run */
	bool used;    /* it is named outside of functions that are not used themselves */
};

enum line_flag {
	LINE_ACTS = 1,	 /* a function has a command on it */
	LINE_FAULTS = 2, /* the command is a fault */
	LINE_NOWARN = 4,
	LINE_DECIDED = 8,   /* a check on it has passed */
	LINE_STOPPED = 16,  /* one was cancelled by stop() */
	LINE_DROPPED = 32,  /* one ended with the scope of its handler */
	LINE_NOT = 64,	    /* it compares the result of "not" with a literal */
	LINE_INJECTS = 128, /* it has a command that injects a fault */
};

/* What a matcher needs in order to match. */
struct subject {
	struct actor actor;
	struct subject_step {
		uint16_t signal;
		bool ends_call;
		char device[SIM_NAME_SIZE], dn[SITE_KEY_SIZE];
		char text[SITE_KEY_SIZE];
		char number[SITE_KEY_SIZE]; /* a party that the topology does not have */
	} steps[WANTED_STEPS];
	unsigned steps_n;
	char node[SIM_NAME_SIZE]; /* that would raise the alarm */
	int64_t from_ns;
};

/* Anything that is remembered by a key. Each kind uses the members that it needs. */
enum fact_kind {
	FACT_ABSENT,   /* a matcher of never, seen or on, by line and text */
	FACT_FOUND,    /* an event that expect has found, by matcher */
	FACT_PRESENCE, /* a line tests whether a field is present */
	FACT_FIELD,    /* a line has read a field that the event cannot have */
	FACT_OWN,      /* the scenario stores a field of its own in events */
	FACT_NODE,     /* a line compares the node of an event with a name */
	FACT_CAUGHT,   /* a call has caught an error, by file, line and name */
	FACT_CALL,     /* a call to a number that does not exist */
	FACT_EXPECTED, /* an event that a check has found, by actor and name */
};

struct fact {
	enum fact_kind kind;
	int line;
	bool settled; /* it needs no warning */
	bool relied;  /* FACT_CALL: a never has passed since */
	bool instant; /* FACT_ABSENT: it was only asserted directly after an action */
	bool down;    /* FACT_ABSENT: the event could not have occurred in any window */
	size_t until; /* FACT_ABSENT: the end of the last window in the history; SIZE_MAX = open */
	uint32_t actions; /* at that time */
	size_t judged;	  /* FACT_FOUND: the expectation */
	struct subject *subject;
	char what[SIM_NAME_SIZE], who[SIM_NAME_SIZE];
	const char *because; /* with down: follows the actor's name in a sentence */
	struct {
		int fault;	 /* its line */
		const char *how; /* NULL = there is none */
	} beside;		 /* FACT_ABSENT: an event after a fault that nearly matches */
	UT_hash_handle hh;
	char key[];
};

struct account_handler {
	struct account_handler *next;
	int line, first, last; /* of the call, and of its function */
	bool every, ran;
	int cut_line;	/* at which it was still waiting when its scope ended; 0 = it was not */
	uint64_t waits; /* of the scenario, before the call */
	struct fact *absent; /* may be NULL */
};

struct account {
	struct site *sites; /* in the order of the text */
	size_t sites_n;
	struct branch *branches; /* from 1 */
	size_t branches_n;
	struct function *functions; /* from 1 */
	size_t functions_n;
	uint8_t *lines; /* enum line_flag, by line */
	struct fact *facts;
	struct account_handler *handlers; /* one for each line and matcher */
	/* The last fault that the scenario has injected, and the first since its default mark. */
	struct fault {
		int line;
		size_t mark, from; /* in the history */
		int64_t at_ns;
		uint32_t action;
		bool repaired;
		bool timed; /* a check with a deadline has followed it */
	} last_fault, first_fault;
	int unchecked_repair; /* its line */
	int64_t blocked_ns;   /* when the last command that waits began */
	int skipped_rest;     /* the line of a c:rest() on the real host */
	bool own_methods;     /* the scenario defines methods, which may have the names of checks */
	unsigned calls_open;  /* FACT_CALL that are not settled */
};

/* account.c. With make, a missing fact is added, unless there are too many. May return NULL. */
__attribute__((format(printf, 4, 5))) struct fact *
account_fact(struct account *a, enum fact_kind kind, bool make, const char *format, ...);

/* sites.c */
void sites_survey(struct engine *e);
/* The first call of that function on that line; NULL = none. */
struct site *site_at(const struct account *a, int line, const char *name);

/* fields.c. The site, which may be NULL, has got the event at that index of the history. */
void fields_judge(struct engine *e, const struct site *site, size_t index);

/* faults.c. As account_checked; with lasting, the check goes on until the end of the run. */
void faults_witness(struct engine *e, const struct actor *actor, int64_t from_ns, bool lasting);
/* The scenario knows that the actor gets such events. */
void faults_expected(struct account *a, const struct actor *actor, const char *event);
/* A never has passed, with a window that ended at until_ns. Sets f->beside. */
void faults_look_beside(struct engine *e, const struct wanted *w, int64_t until_ns, struct fact *f);
/* The first is also for a run that has failed, which it may explain. */
void faults_judge_opens(struct engine *e);
void faults_judge(struct engine *e);
/* Sets run->reruns. */
void faults_plan_reruns(struct engine *e);

/* subject.c */
void subject_read(struct engine *e, const struct wanted *w, struct subject *s);
/* Why the event cannot have occurred between the matcher's mark and now, or NULL if it can. */
const char *subject_obstacle(struct engine *e, const struct subject *s);
/* Warns if the matcher of a FACT_ABSENT could not have matched. */
void subject_judge(struct engine *e, const struct fact *f);
/* Does the topology have the number, or a pattern or mask that may stand for it? */
bool subject_number_exists(const struct engine *e, const char *number);

/* warning.c. A note never fails a run. Each line gets one warning or note for each code. */
enum severity { NOTE, WARNING };
__attribute__((format(printf, 5, 6))) void warning_add(struct engine *e, enum severity severity,
						       int line, const char *code,
						       const char *format, ...);

/* fields.c: a field `node` is compared with that text. */
void fields_judge_node(struct engine *e, enum severity severity, int line, const char *name);

#endif
