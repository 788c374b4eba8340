/* strict.h - strict mode, in which a mistake of the scenario fails the run. See enum sim_strictness. */
#ifndef SIM_SCRIPT_STRICT_H
#define SIM_SCRIPT_STRICT_H

#include "sim/script/engine.h"

void strict_open(struct engine *e);
bool strict_applies(const struct engine *e);

/* Fails a strict run for a mistake at that line. The first failure stays, except that a mistake
 * replaces the verdict that the machine is overloaded. */
[[gnu::format(printf, 3, 4)]] void strict_fail(struct engine *e, int line, const char *format, ...);

/* Call this before a command, which may cancel a fault that still waits for its signal. */
void strict_before_command(struct engine *e, const struct sim_call *call);
/* Fills run->unstruck. */
void strict_list_uninjected(struct engine *e);
/* The same. In strict mode, returns the line that has placed that fault; otherwise 0. */
int strict_uninjected_line(struct engine *e);

/* After the run: turns a pass into a failure if a budget was exceeded. */
void strict_judge_budgets(struct engine *e);

/* Keeps what the simulation before a real-time run has found. */
void strict_note_rehearsal(struct sim_run *run);
/* After the real-time run: such a mistake replaces the verdict that the machine is overloaded. */
void strict_recall_rehearsal(struct engine *e);

#endif
