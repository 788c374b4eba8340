/* cli.h - the entry points of `rehome COMMAND ...`. Each returns an exit status. */
#ifndef SIM_CLI_CLI_H
#define SIM_CLI_CLI_H

#include "sim/verb/command.h"

/* Splits and trims arguments, in place, at pasted no-break spaces. Returns a new vector to free() and
 * updates *argc. Existing file names, passwords, descriptions and words after -- stay as they are. */
char **sim_command_unpaste(int *argc, char **argv); /* command_paste.c */

/* help.c. Is this command line empty, or does it start with help, or end with --help or -h? */
bool sim_command_wants_help(int argc, char **argv);
/* Prints the help for such a line, or for a bare topic. Returns -1 with *err for an unknown command. */
int sim_command_help(int argc, char **argv, struct sim_error *err);
/* Writes the command names, one unwrapped line per task. */
void sim_command_names(FILE *out);

int sim_command_run(struct sim_command *command, struct sim_error *err);
/* jobs.c. Calls run, as a job if the command is one. Without run, the command line was invalid and
 * *err says why: only the results of an earlier job are invalidated. */
int sim_command_as_job(struct sim_command *command,
		       int (*run)(struct sim_command *command, struct sim_error *err),
		       struct sim_error *err);
/* Parses a line without a valid command again, so that the job's earlier results can be invalidated:
 * as the job that follows a misplaced option, or else as run. */
void sim_command_guess_job(struct sim_command *command, int argc, char **argv);

/* By file. */
int sim_cmd_up(struct sim_command *command, struct sim_error *err);  /* dispatch.c */
int sim_cmd_env(struct sim_command *command, struct sim_error *err); /* env.c */
int sim_cmd_down(struct sim_command *command, struct sim_error *err);
int sim_cmd_sql(struct sim_command *command, struct sim_error *err); /* command_look.c */
int sim_cmd_alarms(struct sim_command *command, struct sim_error *err);
int sim_cmd_trace(struct sim_command *command, struct sim_error *err);
int sim_cmd_report(struct sim_command *command, struct sim_error *err);	 /* live_report.c */
int sim_cmd_process(struct sim_command *command, struct sim_error *err); /* process.c */
int sim_cmd_manual(struct sim_command *command, struct sim_error *err);	 /* manual.c */
int sim_cmd_mutants(struct sim_command *command, struct sim_error *err); /* mutants.c */
int sim_cmd_clauses(struct sim_command *command, struct sim_error *err); /* clause_map.c */

#endif
