/*
 * run.h - `rehome run`: scenarios in files and folders, one process for each run of each.
 *
 * All files are checked before the first one runs. Runs go beside each other (--jobs), each in a
 * process of its own that tells its result as JSON, so that a crash, a hang or a kill of one is
 * seen and ends no other. What is told of them and where is in docs/reference/running.md; the exit status
 * is the worst verdict's: usage before failed before unknown before passed.
 */
#ifndef SIM_RUN_RUN_H
#define SIM_RUN_RUN_H

#include "sim/verb/command.h"

int sim_run_command(struct sim_command *command, struct sim_error *err);

#endif
