/* advance.h - the command that lets cluster time pass. A scenario has its own function for that. */
#ifndef SIM_VERB_ADVANCE_H
#define SIM_VERB_ADVANCE_H

#include "sim/verb/verb.h"

int sim_do_advance(struct sim_call *call);

#endif
