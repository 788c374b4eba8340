/* cli.h - the entry points of `rehome COMMAND ...`. Each returns an exit status. */
#ifndef SIM_CLI_CLI_H
#define SIM_CLI_CLI_H

#include "sim/verb/command.h"

/* Splits and trims arguments, in place, at pasted no-break spaces. Returns a new vector to free() and
 * updates *argc. Existing file names, passwords, descriptions and words after -- stay as they are. */
char **sim_command_unpaste(int *argc, char **argv); /* command_paste.c */

struct sim_table;
/* A row for each verb of the command line about that subject; returns how many there are. */
size_t sim_command_list(struct sim_table *table, enum sim_subject subject); /* help.c */
/* What VERB --help, phone NAME VERB --help and phone --help tell; argv ends with --help. -1: there is no
 * such verb. */
int sim_command_help(int argc, char **argv);

int sim_command_run(struct sim_command *command, struct sim_error *err);

/* By file. */
int sim_cmd_up(struct sim_command *command, struct sim_error *err); /* dispatch.c */
int sim_cmd_down(struct sim_command *command, struct sim_error *err);
int sim_cmd_sql(struct sim_command *command, struct sim_error *err); /* command_look.c */
int sim_cmd_alarms(struct sim_command *command, struct sim_error *err);
int sim_cmd_trace(struct sim_command *command, struct sim_error *err);
int sim_cmd_process(struct sim_command *command, struct sim_error *err); /* process.c */
int sim_cmd_manual(struct sim_command *command, struct sim_error *err);	 /* manual.c */
int sim_cmd_mutants(struct sim_command *command, struct sim_error *err); /* mutants.c */
int sim_cmd_clauses(struct sim_command *command, struct sim_error *err); /* clause_map.c */

#endif
