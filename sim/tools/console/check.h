/* check.h - the check that a recorded scenario makes after an action, chosen from the alarms that
 * followed it. A phone that moved is preferred to an alarm. */
#ifndef SIM_CONSOLE_CHECK_H
#define SIM_CONSOLE_CHECK_H

#include <stdio.h>

#include "sim/host/fault/fault.h"

/* All zero before the first alarm. Times are counted from the action. */
struct check {
	char *line; /* allocated; NULL = nothing has been noticed */
	unsigned rank;
	int64_t seen_ns;
	int64_t disturbed_ns; /* when a device first unregistered; 0 = none did */
	bool is_alarm;
};

/* Considers the text of an alarm that came `ns` after an action of that kind, which may be FAULT_NONE. */
void check_alarm(struct check *check, enum sim_fault_kind kind, int64_t ns, const char *text,
		 size_t len);
void check_clear(struct check *check);

/* For a fault that nothing noticed in `ns`: checks that the devices stay registered. Returns the
 * time that this takes, or 0 if there is too little for a check. */
int64_t check_print_quiet(FILE *f, const struct check *check, int64_t ns);

#endif
