/* command.h - parses a command line against the table of verbs. */
#ifndef SIM_HARNESS_COMMAND_H
#define SIM_HARNESS_COMMAND_H

#include "sim/verb/verb.h"

/* The arguments of a command line, sorted out by the verb's table. */
struct sim_command {
	const struct sim_verb *verb;
	const char *subject;
	const char *args[SIM_ARGS_MAX];
	const char *cluster; /* --cluster NAME */
	const char **rest;   /* of a verb that takes many: scenarios */
	size_t rest_n;
	const char **options; /* name and value of each option as given; allocated with rest */
	size_t options_n;
};

/* argv[0] is the verb. 0, or -1 with what is wrong. Borrows argv, and trims its
 * names and numbers in place; the caller frees rest. After an error, the valid options are still set. */
int sim_command_parse(struct sim_command *command, int argc, char **argv, struct sim_error *err);
/* Reports that the subject has no command of that name. Returns -1. */
int sim_command_unknown(enum sim_subject subject, const char *name, struct sim_error *err);
/* The value of an argument by its name. */
const char *sim_command_value(const struct sim_command *command, const char *name);
/* The nth value, from 0, of an option that can be repeated; NULL after the last. */
const char *sim_command_nth(const struct sim_command *command, const char *name, size_t nth);

#endif
