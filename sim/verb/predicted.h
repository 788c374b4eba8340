/* predicted.h - the command that states what a model predicts; see docs/internals/explore.md. */
#ifndef SIM_VERB_PREDICTED_H
#define SIM_VERB_PREDICTED_H

#include "sim/verb/verb.h"

int sim_do_predicted(struct sim_call *call);
int sim_do_stray_requests(struct sim_call *call);

#endif
