/*
 * timeline.h - keeps the two runs of `run --parity` in step.
 *
 * Real work takes time, which shifts later faults against keepalives and polls. So a run records when
 * it acted and how long its services took to launch, and a simulation that follows it does the same.
 * All functions do nothing unless the run's option `saw` is set.
 */
#ifndef SIM_SCRIPT_TIMELINE_H
#define SIM_SCRIPT_TIMELINE_H

#include "sim/script/engine.h"

/* Creates run->timeline. The host exists, and has started no program yet. */
void timeline_begin(struct engine *e);
/* An action comes next. Time may pass. */
void timeline_act(struct engine *e);
/* Whether this simulation is compared with another run. It then omits c:rest() like a real run, because
 * that command ends calls and faults. */
bool timeline_is_compared(const struct engine *e);
/* The run is over. */
void timeline_end(struct engine *e);
void timeline_destroy(struct sim_timeline **timeline);

#endif
