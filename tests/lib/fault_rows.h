/*
 * fault_rows.h - injects any row of sim/host/fault/fault.def into the cluster of verbs.h.
 *
 * A command's arguments follow from their types, so a new row needs no change here or in the tests.
 */
#ifndef TESTS_LIB_FAULT_ROWS_H
#define TESTS_LIB_FAULT_ROWS_H

#include "sim/host/fault/fault.h"
#include "tests/lib/verbs.h"

struct fault_injection {
	const struct sim_verb *verb;
	const char *args[SIM_ARGS_MAX];
};

/* ccm2 is the primary and the usual victim. The publisher ccm1 has the application's CTIManager. */
extern const char fault_topology[];

/* Starts that cluster. The application ivr has PORT and SEPC open, and SEPA is in a call with SEPB. */
void fault_cluster_up(void);

/* The nth row that begins a fault; FAULT_NONE after the last. */
enum sim_fault_kind fault_row(int n);
/* The row that the event log has for it. */
enum sim_fault_kind fault_logged_as(enum sim_fault_kind kind);

/* The command that causes a row, which may be a repair. */
struct fault_injection fault_injection(enum sim_fault_kind kind);
/* As a line of a scenario, or as the argument of `at`. Valid until the next call. */
const char *fault_spelled(const struct fault_injection *j, bool lua);
/* Returns the command's result. */
int fault_run(const struct fault_injection *j);
/* The test fails if the command does. */
void fault_inject(enum sim_fault_kind kind);

#endif
