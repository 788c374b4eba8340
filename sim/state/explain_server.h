/* explain_server.h - why a node without services is down; see sim/host/fault/server.h. */
#ifndef SIM_STATE_EXPLAIN_SERVER_H
#define SIM_STATE_EXPLAIN_SERVER_H

#include "sim/state/explain.h"

/* Adds nothing if the node is up. */
void state_explain_server(struct state_explanation *x, uint8_t node);

#endif
