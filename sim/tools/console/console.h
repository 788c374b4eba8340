/*
 * console.h - `rehome console`: the cluster as a living picture in a browser.
 *
 * The page gets a snapshot (sim/verb/show/snapshot.h) and then what happens (news.h), draws it, and sends
 * requests of the control socket's form back; each is shown and kept as the scenario's line that it stands
 * for (session.h). docs/guides/console.md is for its users.
 */
#ifndef SIM_CONSOLE_CONSOLE_H
#define SIM_CONSOLE_CONSOLE_H

#include "sim/verb/command.h"

int sim_console_command(struct sim_command *command, struct sim_error *err);

#endif
