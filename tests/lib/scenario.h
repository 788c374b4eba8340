/* scenario.h - scenarios that stand in a test as text: checked, and run on the virtual host. */
#ifndef TESTS_LIB_SCENARIO_H
#define TESTS_LIB_SCENARIO_H

#include "sim/script/script.h"

/* How they begin. */
#define CLUSTER "local c = cluster \"three-nodes\"\n"
#define PHONES	CLUSTER "local a, b = c:phone \"SEP000000000001\", c:phone \"SEP000000000002\"\n"

extern char scenario_path[]; /* the file in which the last one lies */
extern char scenario_folder[];

void scenario_set_up(void);
void scenario_tear_down(void);

/* The caller ends it with scenario_done. */
struct sim_run *scenario_run(const char *text, uint64_t seed);
void scenario_done(struct sim_run *run);
void scenario_passes(const char *text);
/* Runs DIRECTORY/setup.lua and DIRECTORY/NAME.lua as one scenario. */
void scenario_passes_after_setup(const char *directory, const char *name);
/* Ends with that verdict, at that line, with these words. */
void scenario_ends(const char *text, enum sim_exit verdict, int line, const char *what);
/* Refused by the check, at that line, with these words. */
void scenario_refused(const char *text, int line, const char *what);

#endif
