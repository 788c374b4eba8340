/*
 * report.h - what a run leaves for people: one HTML file that tells the whole run.
 *
 * The page holds the verdicts with their clauses and source lines, the narration, the times, the
 * timeline of every device, the ladder of signals with the faults where they struck, and the line
 * that repeats the run. It needs nothing but the file: style and script are in it, and it may load
 * nothing. Whatever text comes from a run is shown, never run.
 *
 *	struct sim_report report = { .title = "story.lua", .host = "virtual", ... };
 *	if (sim_report_write(&report, "rehome-report/story.html", why, sizeof(why)) < 0)
 *		complain(why);
 *
 * Everything in struct sim_report is borrowed until the call returns, and may be NULL or 0 where
 * nothing is known. Call it when the programs have come to rest or are gone: records are read, not
 * copied. Times are nanoseconds of the host's clock, as in the records.
 */
#ifndef SIM_REPORT_REPORT_H
#define SIM_REPORT_REPORT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "sdl/record.h"
#include "sdl/sdl.h"

struct report_chart;

enum sim_report_result {
	SIM_REPORT_PASSED,
	SIM_REPORT_FAILED,
	SIM_REPORT_UNKNOWN, /* run, but not judgeable */
};

/* A program, by its name in verbs: "ccm1:callmanager", "phones", "app:ivr". The order is that of
 * the columns of the ladder. Programs that are in a record only come after these. */
struct sim_report_program {
	uint8_t node;
	uint16_t app;
	const char *name;
};

/* One expectation or invariant. */
struct sim_report_verdict {
	enum sim_report_result result;
	const char *clause; /* "CMF-01", or several with blanks between; NULL = none */
	const char *file;   /* of the scenario */
	int line;
	const char *text;    /* what was expected */
	const char *seen;    /* what was seen instead, or why it is unknown */
	int64_t deadline_ns; /* how long it had; 0 = none */
	int64_t took_ns;     /* how long it took; -1 = it did not happen */
	int64_t at_ns;	     /* when it was judged */
	const char *device;  /* that it names; NULL = none */
};

/* An action that was refused unexpectedly. */
struct sim_report_refusal {
	const char *file; /* of the scenario */
	int line;
	unsigned count;
	char action[160]; /* "SEP000000000001 answer" */
	char error[64];	  /* "ILLEGAL_CALLSTATE" */
	char message[400];
};

/* A line of the scenario that proved nothing, or less than it seems to. */
struct sim_report_warning {
	const char *file;
	int line;
	const char *code; /* "not-reached" */
	bool note;	  /* it does not fail a strict run */
	char message[300];
};

/* A clause that a verdict names. */
struct sim_report_clause {
	const char *id;
	const char *text;
	const char *scenario; /* a link to the one that shows it best; NULL = none */
};

/* A line at a time: narration, or a fault ("kill ccm1:callmanager", "cut A B"). */
struct sim_report_line {
	int64_t at_ns;
	const char *text;
};

/* A row of the table of times: "kill to OOS". */
struct sim_report_time {
	const char *what;
	int64_t took_ns; /* -1 = was not measured */
};

/* As in sdl/view/trace.h: the table of a process type, NULL = not known. Then
 * numbers are shown. */
typedef const struct sdl_type *sim_report_type_of(void *arg, uint16_t app, uint8_t type);

struct sim_report {
	const char *title; /* of the scenario */
	enum sim_report_result result;
	const char *why;  /* it did not pass, in a line; "" = it did */
	const char *host; /* "virtual", "real" */
	uint64_t seed;
	const char *commit;
	uint64_t trace_hash; /* 0 = none */
	const char *topology;
	const char *const *nodes; /* node i + 1 is called nodes[i] */
	size_t nodes_n;
	const char *repeat; /* the line that repeats the run */
	const char *
		unstruck; /* where a fault waited in vain, as sim_host_unstruck tells it; "" = none */
	int64_t ready_ns; /* when the cluster had started; 0 if unknown */
	const struct sim_report_refusal *refusals;
	size_t refusals_n;
	const struct sim_report_warning *warnings;
	size_t warnings_n;
	const struct json_t *effects; /* as from effects_json() */
	const struct json_t *traffic; /* as from traffic_report() */
	const struct json_t *lesson;  /* the steps and results of a lesson that was taken */
	const char *film;	      /* as from sim_film_json(); NULL = the page has no map */
	const char *source;	      /* the text of the scenario */
	const char *log;	      /* output of crashed applications; may be NULL */

	const struct sim_report_program *programs;
	size_t programs_n;
	/* One that holds all programs, or one per program and incarnation; merged by (time, node,
	 * app, seq). NULLs are passed over. */
	const struct sdl_record *const *records;
	size_t records_n;
	bool records_deleted; /* those of some earlier starts are missing */
	/* Made from all entries as they were written (chart.h); NULL = make it from the records. */
	const struct report_chart *chart;
	sim_report_type_of *type_of;
	void *type_arg;

	const struct sim_report_verdict *verdicts;
	size_t verdicts_n;
	const struct sim_report_clause *clauses; /* each that they name, once */
	size_t clauses_n;
	const struct sim_report_line *narration;
	size_t narration_n;
	const struct sim_report_line *faults; /* beside those in the records (SDL_REC_FAULT) */
	size_t faults_n;
	const struct sim_report_time *times;
	size_t times_n;

	int64_t from_ns;	/* the page's time zero; 0 = the first entry's */
	int64_t time_of_day_ns; /* of the clock's zero, since midnight; virtual host: 10:00 */
	size_t signals_max;	/* with more rows, the page shows a selection; 0 = 100,000 */
	bool small;		/* such a selection is smaller */
};

/* Replaces the file atomically (see sim/base/output.h). Returns 0, or -1 with a message in why. */
int sim_report_write(const struct sim_report *report, const char *path, char *why, size_t why_size);

/* ---- for other pages ------------------------------------------------------------------- */
/* A signal that goes on for ever, and says nothing by itself. */
bool report_is_keepalive(uint16_t number);

/* The scripts of sim/map, for other pages that show the map. */
extern const char sim_report_map_script[];

#endif
