/*
 * rerun.h - runs a test's commands without one of its faults, or without the recovery from it.
 *
 * A test that also passes both ways does not depend on that fault. effects_reruns() plans the reruns
 * from a first run. Without the recovery, the devices that the fault harmed are unplugged and the
 * applications are cut off from all CTIManagers, from the fault until the end.
 */
#ifndef SIM_VERB_RERUN_H
#define SIM_VERB_RERUN_H

#include "sim/verb/verb.h"

/* Makes the host carry out the rerun in that JSON file. */
int sim_rerun_load(struct sim_host *host, const char *path, struct sim_error *err);
/* Calls the command's function, unless a rerun omits it. text is that of effects_begin(), or NULL for a
 * command that is not tracked. */
int sim_rerun_command(struct sim_call *call, const char *text);

#endif
