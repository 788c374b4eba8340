/*
 * checklist.h - the steps of setting up CTI for an application (CHK-01..09): which are complete, and
 * what to do about the others.
 *
 * A running cluster knows the application's list of CTIManagers. Otherwise the caller can supply it.
 */
#ifndef SIM_ADMIN_CHECKLIST_H
#define SIM_ADMIN_CHECKLIST_H

#include <stdio.h>

#include "common/db/db.h"
#include "sim/base/error.h"

#define CHECK_STEPS	9
#define CHECK_LINES_MAX 100 /* further findings of a step are left out */

enum check_state {
	CHECK_OK,
	CHECK_MISSING, /* the application does not work until this is done */
	CHECK_NOTE,    /* it works, with a limitation */
};

struct check_line {
	int step; /* 1..CHECK_STEPS */
	enum check_state state;
	char text[800];
	size_t command_at; /* where the command that ends the text begins, after "; "; 0 = none */
	/* The object to fix, if it is a particular one: its type in `rehome admin`, or NULL, and its
	 * key. A line's key is its device and `index`, which is 0 if the line must be added. */
	const char *kind;
	char key[DB_NAME];
	int index;
};

struct check_request {
	struct db *db;
	const char *user;
	const char *ctimanagers; /* "A,B", or NULL */
	/* Runs a command, perhaps with --json, and returns its exit status. NULL: the cluster is stopped. */
	int (*ask)(void *arg, const char *verb, bool json, FILE *out, struct sim_error *err);
	void *arg;
};

/* Fills `lines` with at least one line for each step. Returns their number, or a negative db_code. */
int checklist_run(const struct check_request *request, struct check_line lines[CHECK_LINES_MAX],
		  struct db_error *e);
const char *checklist_step_name(int step);

/* rehome admin checklist. The exit status is 1 if something is missing. */
struct work;
int work_checklist(struct work *w, struct db_error *e);

#endif
