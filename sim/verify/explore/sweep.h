/*
 * sweep.h - interrupts a recovery at each of its signals.
 *
 * A trial records the signals that programs handle after the faults and repairs of its plan. A
 * variation of the plan then kills, freezes or cuts off one of those programs at one of those signals.
 */
#ifndef SIM_EXPLORE_SWEEP_H
#define SIM_EXPLORE_SWEEP_H

#include "sim/verify/explore/aim.h"

#define SWEEP_POINTS_MAX   1024
#define SWEEP_PROGRAMS_MAX 16

enum sweep_fault { SWEEP_KILL, SWEEP_CUT, SWEEP_PAUSE, SWEEP_FREEZE, SWEEP_FAULTS };

struct sweep_point {
	size_t steps;	 /* that were done before it */
	int64_t wait_ns; /* since the last of them */
	unsigned program;
	uint16_t signal;
	uint32_t nth; /* of that signal in that program since the last step */
};

/* Zero it before the trial. */
struct sweep {
	struct sweep_point points[SWEEP_POINTS_MAX];
	size_t points_n;
	char programs[SWEEP_PROGRAMS_MAX][32]; /* that handled those signals */
	unsigned programs_n;
	struct aim *aim; /* if set, it gets all entries instead */
	/* While recording. */
	struct sim_host *host;
	struct sim_reader *reader;
	size_t steps, recovery_ends;
	int64_t step_ns;
};

/* For trial.c: call it with `begins` when that many steps are done, and without before the next. */
void sweep_record(struct sweep *s, struct sim_host *host, const struct plan *plan, size_t steps,
		  bool begins);
/* A random point. Each signal is equally likely, however often it was handled. */
size_t sweep_draw(const struct sweep *s, struct prng *dice);
/* Changes the plan that was recorded so that it ends shortly after that fault. A cut separates the
 * victim from the program of the point. Returns false if these are the same. */
bool sweep_vary(const struct sweep *s, struct plan *plan, size_t point, unsigned victim,
		enum sweep_fault fault);

#endif
