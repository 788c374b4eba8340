/* advance_hint.h - points to `rehome advance` after a command whose effects take cluster time. */
#ifndef SIM_CLI_ADVANCE_HINT_H
#define SIM_CLI_ADVANCE_HINT_H

#include "sim/verb/command.h"

/* Call it after the command has succeeded on a live cluster. It writes to stderr, or not at all. */
void sim_advance_hint_print(const struct sim_command *command);

#endif
