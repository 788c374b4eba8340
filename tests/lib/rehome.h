/* rehome.h - the built command, run as its users run it, for tests: each test program has a place of
 * its own for run directories and files. */
#ifndef TESTS_LIB_REHOME_H
#define TESTS_LIB_REHOME_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#define REHOME_OUTPUT (1 << 20)

extern char rehome_place[];		  /* "/tmp/rehome-e2e-..." */
extern char rehome_program[PATH_MAX];	  /* path of the command */
extern char rehome_output[REHOME_OUTPUT]; /* of the last command, both streams */
extern const char *rehome_in;		  /* file that is its standard input; NULL = nothing */

/* Makes the place; afterwards ends the cluster and removes the place. */
void rehome_set_up(void);
void rehome_tear_down(void);
/* The place, and a cluster of two nodes. */
void rehome_set_up_cluster(void);
/* Starts three-nodes with short timers (short_timers.h), for a test whose own client keeps the clock from
 * skipping. */
void rehome_up_with_short_timers(const char *options);

/* Runs rehome with the words of a line; '...' and "..." keep blanks. Returns its exit status. */
__attribute__((format(printf, 1, 2))) int rehome_run(const char *format, ...);
/* Like rehome_run, but in this process, which is much cheaper. For help, usage errors and short
 * commands; the options before the command, such as --cluster, need rehome_run. */
__attribute__((format(printf, 1, 2))) int rehome_here(const char *format, ...); /* rehome_here.c */
/* Splits a line in place into argv[1] and following. Returns argc. */
int rehome_split(char *line, char *argv[40]);
/* Like rehome_run, with those lines typed into it. */
int rehome_typed(const char *lines, const char *words);
/* Presses a key of phone SEP00..., as soon as it can be: a call for it, or the end of the one before, may be on
 * its way. */
void rehome_press(int phone, const char *key);
/* Waits until that phone sends and hears a voice: without one a call ends with its CallManager. */
void rehome_talk(int phone);
/* The output has that, or the test fails and shows it. */
void rehome_says(const char *what);
bool rehome_said(const char *what);
/* Pauses a polling loop, which would otherwise occupy a core. The pause grows from 10 to 200 ms with
 * the number of the attempt, counted from 0. */
void rehome_pause(int attempt);
/* Runs it until it says that. Each time it has to end with that status; -1: with any. The last one. */
int rehome_until(int status, const char *words, const char *what);
/* The same for what takes one of the cluster's timers: it skips cluster time between the attempts. */
int rehome_advance_until(const char *words, const char *what);
/* It has all of them in that order; the last one is NULL. */
void rehome_tells(const char *const *what);

/* Runs two shell scripts in the place, with the command in $program. Every line must succeed. */
void rehome_script(const char *functions, const char *text);

/* A file of the place. */
void rehome_write(const char *name, const char *text);
/* A file there has that, in its first MiB; a missing one fails the test. */
bool rehome_wrote(const char *name, const char *what);
/* Programs of that name that run for this place; all of its clusters but the supervisors. */
int rehome_programs(const char *name);
int rehome_servers(void);
/* How many programs of that name run for this place, with that argument unless NULL; *pid: one of
 * them, unless NULL. */
int rehome_processes(const char *name, const char *argument, pid_t *pid);

#endif
