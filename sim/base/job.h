/*
 * job.h - what the commands that give a verdict have in common: run, drill, audit, explore, import
 * and bench. A job exits with 0 only if it checked something, was not interrupted and wrote all of
 * its results. It never leaves an earlier job's result in place of its own. See docs/reference/jobs.md.
 *
 * sim/cli/jobs.c calls sim_job_begin, sim_job_invalidate (for --junit and DIR/VERB/index.html) and
 * sim_job_end. The command itself sets no signal handler and raises no signal. It does this:
 *
 *	sim_job_folder(report, "drill", folder, sizeof(folder), err);	if it has a report folder
 *	... read the inputs ...
 *	sim_job_expect(junit, SIM_JOB_JUNIT, err);			for each result file
 *	sim_job_interruptible();		if it has partial results, or something to clean up
 *	... work until done or *sim_job_signal ...
 *	sim_job_checked(rows);
 *	... write every result with output.h, also after a signal or after one of them failed ...
 *	return status;				SIM_UNKNOWN if a result could not be written
 *
 * After a signal, the results must not look like a pass: report the work that was cut short as
 * unknown, not as skipped. A command that finds nothing to check should say why and return
 * SIM_USAGE. Standard output needs no check; main() does it.
 *
 * Functions that take err return 0, or -1 with SIM_USAGE. They are not thread-safe.
 */
#ifndef SIM_BASE_JOB_H
#define SIM_BASE_JOB_H

#include <signal.h>
#include <stddef.h>
#include <stdint.h>

struct sim_error;

/* Borrows verb. From here on, SIGINT, SIGTERM, SIGHUP and SIGPIPE end the process at once, in it
 * and in its forks. SIGHUP and SIGPIPE stay ignored if they were. */
void sim_job_begin(const char *verb);
/* Returns the exit status for the command's status, or ends the process with the signal that
 * interrupted the job. Result files that were not written receive the error. */
int sim_job_end(int status, struct sim_error *err);

/* Counts scenarios, rows, seeds or the like. If the total is 0, status 0 becomes SIM_UNKNOWN. */
void sim_job_checked(uint64_t n);

/* ---- signals ------------------------------------------------------------------------- */

/* The signal that interrupted this process, or 0. */
extern volatile sig_atomic_t *const sim_job_signal;

/* From here on, a signal only sets *sim_job_signal and makes a blocking call fail with EINTR. It may
 * come several times, as it does from timeout(1). Only a second Ctrl-C, or a signal more than ten
 * seconds after the first, still ends the process at once. */
void sim_job_interruptible(void);
/* Treats one more signal in the same way. */
void sim_job_catch(int number);
/* Copies the text to print on standard output if a signal ends the job at once. Without one, the
 * job says on standard error that it was interrupted. */
void sim_job_partial_output(const char *text);

/* ---- result files -------------------------------------------------------------------- */

enum sim_job_format { SIM_JOB_JUNIT, SIM_JOB_PAGE };

/* Checks the path as sim_output_prepare does, and writes a result that says that the job did not
 * finish. That is what remains after SIGKILL. Call it after the inputs are protected. */
int sim_job_expect(const char *path, enum sim_job_format format, struct sim_error *err);
/* The same, but only if the file holds a result in that format. Safe before the inputs are known. */
void sim_job_invalidate(const char *path, enum sim_job_format format);

/* ---- parallel jobs ------------------------------------------------------------------- */

#define SIM_JOB_SUFFIX_SIZE 16

/* Reserves a name in an existing folder until the job and its forks have ended. suffix receives what
 * to append to the name: "" for a lone job, or "-job2", "-job3"... if the name belongs to a job that
 * ran at the same time. Asking again gives the same suffix. A name that ends in a number also
 * reserves the count - 1 following numbers; 0 means all of them. */
void sim_job_claim(const char *folder, const char *name, uint64_t count,
		   char suffix[SIM_JOB_SUFFIX_SIZE]);
/* Creates parent, reserves name in it, and writes the path with the suffix. */
int sim_job_folder(const char *parent, const char *name, char *path, size_t size,
		   struct sim_error *err);
/* Gives up this process's share of the reservations, in a fork that outlives the job. */
void sim_job_release(void);

#endif
