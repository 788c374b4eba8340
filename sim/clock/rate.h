/*
 * rate.h - --clock-rate: runs a scenario, its cluster and its applications on a faster clock.
 *
 * The command restarts itself with the library of preload.h, but stays on the real clock, so that its
 * progress, durations, --timeout and files are not affected. Only the worker process of a run starts
 * the faster clock, and the programs that it starts inherit that. See docs/reference/drill.md.
 */
#ifndef SIM_CLOCK_RATE_H
#define SIM_CLOCK_RATE_H

#include <stdbool.h>
#include <sys/types.h>

#include "sim/base/error.h"

/* Executes this program again with the library, if argv has --clock-rate or is a drill. Otherwise, or if that is not
 * possible, it returns. */
void sim_clock_preload(char **argv);
/* Returns 0 if sim_clock_start can work, or else -1 with the reason. */
int sim_clock_available(const char *verb, struct sim_error *err);
/* Makes this process and its future children run faster. With a rate below 2, they do not load the library. */
void sim_clock_start(int rate);
/* The rate of this process; 1 unless sim_clock_start has changed it. */
int sim_clock_rate(void);
/* The library, as an element of LD_PRELOAD; NULL if the rate is 1. */
const char *sim_clock_library(void);

/*
 * Why a process does not follow the clock of this one, as a phrase; NULL if it does, or has exited.
 * Unless it has connected, it may still be loading, and only certain obstacles are reported.
 */
const char *sim_clock_obstacle(pid_t pid, bool connected);

#endif
