/* command.h - inside the desk: requests that wait for their answer. */
#ifndef SIM_DESK_COMMAND_H
#define SIM_DESK_COMMAND_H

#include "sim/apps/desk/desk.h"

/* In place of a user's verb: where the line is forwarded to, asked by the desk itself; `call` is the line's
 * handle. */
#define DESK_FORWARDED ""
/* Who has the number of the call's other side. */
#define DESK_WHO " "
/* The present call is on hold, and the next one is taken. */
#define DESK_NEXT "\t"

/* Notes what the number (or error) of a request stands for; returns what the user is told at once. */
uint32_t sim_desk_asks(struct sim_desk *desk, int seq, const char *verb, uint64_t call);
void sim_desk_answered(struct sim_desk *desk, struct cti *cti, const struct cti_event *e);
/* As much of it as there is room for, in whole letters. */
void sim_desk_keep_note(struct desk_call *call, const char *note);
/* The line is in service: what was heard of no more is over. */
void sim_desk_line_is_there(struct sim_desk *desk, struct cti *cti, const struct desk_line *line);
/* Calls of which only the voice was left, and now nothing. */
void sim_desk_left(struct sim_desk *desk, struct cti *cti);

#endif
