/*
 * recorded.h - the programs of a run of the real host, each made anew and fed from its record.
 *
 * A bundle has a record for each start of each program. All are repeated in this one process, in the
 * order of the recorded times, by sdl/repeat.h; each goes on until its record is over or until it does
 * something else than it did. They do not hear each other: what a program gets is what it got then.
 */
#ifndef SIM_REPLAY_RECORDED_H
#define SIM_REPLAY_RECORDED_H

#include "sdl/repeat.h"
#include "sim/host/host.h"
#include "sim/tools/replay/kind.h"

struct recorded_start {
	char file[200];
	const char *name; /* "ccm1:callmanager"; the file's, where the record does not tell */
	size_t program;	  /* its place among those of the host */
	struct sdl_record *record;
	struct sdl_repeat_beginning beginning;
	char why[300]; /* it cannot be repeated; "" = it can */
	bool broken;   /* though it should */

	/* Of the last time. */
	struct sdl_repeat *repeat;
	struct kind kind;
	bool begun;
	bool gone;	  /* killed, or ended; what is left of it is for who asks what differed */
	uint64_t signals; /* that were the same */
	enum sdl_repeat_result result;
};

struct recorded {
	struct recorded_start *starts; /* in the order of their times */
	size_t n;
	struct recorded_start *first; /* that differed; NULL = none */
	uint8_t cluster;
	struct mutant_set mutants;
	struct sdl_record *faults; /* the harness's own; NULL = it is not there */
	struct sim_host *host;	   /* what the others see of it */
};

/* Opens the event log `file` (NAME.rec) of a bundle. *record is NULL if the bundle was saved without
 * it. 0, or -1 if it is damaged or lost. */
int recorded_attach(struct sdl_record **record, const char *dir, const char *file,
		    struct sim_error *err);
/* Opens the records of a bundle. 0, or -1: there are none, or one is damaged. */
int recorded_open(struct recorded *r, const char *dir, struct sim_error *err);
void recorded_close(struct recorded *r);

/* All of it, from the beginning. `watch` is told after each signal. */
void recorded_run(struct recorded *r, const struct sim_watch *watch);

#endif
