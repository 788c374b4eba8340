/*
 * home.h - phones at home: each registered at the first member of its group that is activated. A
 * cluster is ready for its users then, and a scenario begins there.
 */
#ifndef SIM_SCRIPT_HOME_H
#define SIM_SCRIPT_HOME_H

#include <stddef.h>
#include <stdint.h>

struct sim_history;
struct sim_host;
struct sim_progress;

/* Lets time pass until all are, or until the deadline. Returns how many are not. */
size_t sim_phones_home(struct sim_host *host, struct sim_history *history, int64_t deadline_ns);
/* The same without reading event logs: it asks the CallManagers for counts. Unless patience_ns is 0,
 * the deadline is that long after the latest registration. */
size_t sim_phones_counted(struct sim_host *host, int64_t deadline_ns, int64_t patience_ns,
			  struct sim_progress *progress);

#endif
