/*
 * saw.h - what the applications of a run were told, in a form that two runs of one scenario have alike:
 * `run --parity` compares what both hosts made of it.
 *
 * Order means something within one device and one request only, so what was told is sorted into streams: an
 * answer is one by itself; so is a call at a device, together with what the device was told meanwhile; so is
 * the device's own service. Calls are known by their parties, and requests by their type and subject, because
 * handles and request numbers differ between runs.
 */
#ifndef SIM_SCRIPT_SAW_H
#define SIM_SCRIPT_SAW_H

#include "sim/script/engine.h"

struct sim_saw;
/* Of the run so far. Time passes until applications are told nothing new or, in a run that follows
 * another, until that one had ended. */
struct sim_saw *saw_new(struct engine *e);

#endif
