/* hide.h - removes secrets from the results of a run, before anything is made of them. */
#ifndef SIM_SCRIPT_HIDE_H
#define SIM_SCRIPT_HIDE_H

struct sim_run;

void run_hide_secrets(struct sim_run *run);

#endif
