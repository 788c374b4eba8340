/* hint.h - makes the commands that messages suggest act on the user's cluster or database.
 *
 * Messages come from every layer and from other processes, which do not know how the user has selected
 * the cluster. So they suggest "rehome why 1001", and the command that prints them adds the option:
 * "rehome why --cluster lab 1001". */
#ifndef SIM_VERB_HINT_H
#define SIM_VERB_HINT_H

#include <stdio.h>

struct sim_command;

/* Takes the cluster or database of the command, for the rest of the process. Borrows its words. */
void sim_hint_select(const struct sim_command *command);
/* Whether a suggested command needs an option to select that. */
bool sim_hint_needs_option(void);
/* Writes the text, with that option in each suggested command that takes it and lacks it. */
void sim_hint_write(const char *text, FILE *out);

#endif
