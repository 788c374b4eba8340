/* drill.h - runs the rows of `rehome drill` in virtual time, on an application that is scripted in Lua. */
#ifndef TESTS_LIB_DRILL_H
#define TESTS_LIB_DRILL_H

#include "sim/tools/drill/drill.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define EACH(t, array)                                                                             \
	{                                                                                          \
#t, (t), scenario_set_up, drill_tear_down, .loop_to = COUNT(array)                 \
	}

struct example {
	const char *behavior;
	const char *actions;	    /* that the healthy run finds */
	const char *rows, *outcome; /* the rows that do not pass, and their code or reason */
	const char *number, *cluster, *from;
	int pause_ms;
	const char *sample; /* the rows to run; NULL = SAMPLE */
	const char *keys;
	const char *says; /* in the cause of a failure, or else in what is not checked */
};

extern struct drill drill;

/* The behavior is Lua that modifies the default application in drill.c. */
void drill_behaves(const char *behavior);
void run_row(struct drill_row *row);
void run_healthy(const struct example *e, const char *rows);
void run_drill(const struct example *e, const char *rows);
/* Asserts that exactly the expected rows do not pass. */
void check_example(const struct example *e, const char *sample);
void drill_tear_down(void);

#endif
