/* The signals, result files and exit status of a job. job_claim.c reserves its names. */
#include "sim/base/job.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "common/base/xml_text.h"
#include "sim/base/error.h"
#include "sim/base/job_private.h"
#include "sim/base/output.h"

#define PATIENCE_S  10
#define RESULTS_MAX 4
#define UNFINISHED  "did not finish"

static const int caught[] = { SIGINT, SIGTERM, SIGHUP, SIGPIPE, SIGXFSZ };
#define CAUGHT_N (sizeof(caught) / sizeof(caught[0]))

static struct job {
	const char *verb;
	pid_t pid;
	uint64_t checked;
	struct sigaction before[CAUGHT_N];
	char *volatile partial;
	char interrupted[80]; /* the message for a job without partial output */
	struct result {
		char *path;
		enum sim_job_format format;
	} results[RESULTS_MAX];
	size_t results_n;
} job;

/* ---- signals ------------------------------------------------------------------------- */

static volatile sig_atomic_t received, interruptible, keypresses;
volatile sig_atomic_t *const sim_job_signal = &received;

static void die(int number)
{
	sigset_t set;

	signal(number, SIG_DFL);
	sigemptyset(&set);
	sigaddset(&set, number);
	sigprocmask(SIG_UNBLOCK, &set, NULL);
	raise(number);
	_exit(128 + number); /* process 1 of a container survives its own signals */
}

static void on_signal(int number, siginfo_t *info, void *context)
{
	static time_t first_s;
	const char *partial = job.partial;
	struct timespec now;

	(void)context;
	if (number == SIGXFSZ) /* the write fails, as on a full disk */
		return;
	if (!interruptible) {
		if (partial && getpid() == job.pid)
			(void)!write(STDOUT_FILENO, partial, strlen(partial));
		else if (number != SIGPIPE && getpid() == job.pid)
			(void)!write(STDERR_FILENO, job.interrupted, strlen(job.interrupted));
		die(number);
	}
	clock_gettime(CLOCK_MONOTONIC, &now);
	if (!received) {
		received = number;
		first_s = now.tv_sec;
	}
	if ((number == SIGINT && info->si_code == SI_KERNEL && ++keypresses > 1) ||
	    (number != SIGPIPE && now.tv_sec - first_s > PATIENCE_S))
		die(number);
}

void sim_job_catch(int number)
{
	struct sigaction a = { .sa_sigaction = on_signal, .sa_flags = SA_SIGINFO };

	sigfillset(&a.sa_mask);
	sigaction(number, &a, NULL);
}

void sim_job_interruptible(void)
{
	interruptible = true;
}

void sim_job_partial_output(const char *text)
{
	char *old = job.partial;

	job.partial = text ? strdup(text) : NULL;
	free(old);
}

/* ---- result files -------------------------------------------------------------------- */

/* Whether a regular file has the text near its start. */
static bool begins_with(const char *path, const char *text)
{
	char head[1024];

	head[sim_file_head(path, head, sizeof(head) - 1)] = '\0';
	return head[strspn(head, "\xef\xbb\xbf \t\r\n")] == '<' && strcasestr(head, text);
}

/* why is NULL while the job has not ended. */
static void print_unfinished(FILE *f, enum sim_job_format format, const char *why)
{
	char message[400];

	if (why)
		snprintf(message, sizeof(message), "%.*s", (int)strcspn(why, "\n"), why);
	else
		snprintf(message, sizeof(message), "rehome %s " UNFINISHED, job.verb);
	if (format == SIM_JOB_JUNIT) {
		fprintf(f,
			"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
			"<testsuite name=\"rehome\" tests=\"1\" failures=\"0\" errors=\"1\" "
			"skipped=\"0\" time=\"0.000\">\n"
			"  <testcase classname=\"rehome\" name=\"%s\" time=\"0.000\">\n"
			"    <error type=\"ended\" message=\"",
			job.verb);
		xml_text(f, message);
		fputs("\">", f);
	} else {
		fprintf(f,
			"<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
			"<title>rehome %s " UNFINISHED "</title>\n"
			"<body style=\"font-family: system-ui, sans-serif; margin: 2em\">\n"
			"<h1>rehome %s " UNFINISHED "</h1>\n<p style=\"white-space: pre-wrap\">",
			job.verb, job.verb);
	}
	xml_text(f, why ? why
			: "There is no result. The job is still running, or it was interrupted or "
			  "killed.");
	fputs(format == SIM_JOB_JUNIT ? "</error>\n  </testcase>\n</testsuite>\n"
				      : "</p>\n</body>\n</html>\n",
	      f);
}

static void write_unfinished(const char *path, enum sim_job_format format, const char *why)
{
	struct sim_output out;
	struct sim_error unread;

	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, &unread) < 0)
		return;
	print_unfinished(out.file, format, why);
	/* After a failure the old file remains, and writing the result reports the cause. */
	sim_output_commit(&out, &unread);
}

int sim_job_expect(const char *path, enum sim_job_format format, struct sim_error *err)
{
	if (sim_output_prepare(path, err) < 0)
		return -1;
	if (sim_output_is_direct(path))
		return 0;
	write_unfinished(path, format, NULL);
	for (size_t i = 0; i < job.results_n; i++)
		if (strcmp(job.results[i].path, path) == 0)
			return 0;
	if (job.results_n == RESULTS_MAX || !(job.results[job.results_n].path = strdup(path)))
		abort();
	job.results[job.results_n++].format = format;
	return 0;
}

void sim_job_invalidate(const char *path, enum sim_job_format format)
{
	struct sim_error unread;

	if (begins_with(path, format == SIM_JOB_JUNIT ? "<testsuite" : "<html"))
		sim_job_expect(path, format, &unread);
}

/* ---- the job ------------------------------------------------------------------------- */

void sim_job_begin(const char *verb)
{
	job = (struct job){ .verb = verb, .pid = getpid() };
	/* A terminal has a progress line or ^C to get past. */
	snprintf(job.interrupted, sizeof(job.interrupted), "%srehome: %s was interrupted\n",
		 isatty(STDERR_FILENO) ? "\n" : "", verb);
	received = interruptible = keypresses = 0;
	sim_job_claims_begin();
	/* A file must not take the place of a closed standard stream. Using this one fails. */
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		if (fcntl(fd, F_GETFD) < 0)
			open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY);
	/* Shells start every background command with SIGINT ignored, so that is no request. */
	for (size_t i = 0; i < CAUGHT_N; i++) {
		sigaction(caught[i], NULL, &job.before[i]);
		if (job.before[i].sa_handler != SIG_IGN || caught[i] == SIGINT)
			sim_job_catch(caught[i]);
	}
}

void sim_job_checked(uint64_t n)
{
	job.checked += n;
}

int sim_job_end(int status, struct sim_error *err)
{
	char unfinished[64];

	sim_job_partial_output(NULL);
	if (status == SIM_PASSED && !job.checked && !received) {
		sim_fail(err, SIM_UNKNOWN, "%s: nothing was checked", job.verb);
		status = SIM_UNKNOWN;
	}
	snprintf(unfinished, sizeof(unfinished), "rehome %s " UNFINISHED, job.verb);
	for (struct result *r = job.results; r < job.results + job.results_n; r++) {
		if (status && err->text[0] && begins_with(r->path, unfinished))
			write_unfinished(r->path, r->format, err->text);
		free(r->path);
	}
	job.results_n = 0;
	fflush(stdout);
	sim_job_release();
	for (size_t i = 0; i < CAUGHT_N && !received; i++)
		sigaction(caught[i], &job.before[i], NULL);
	if (!received)
		return status;
	if (status && err->text[0])
		fprintf(stderr, "rehome: %s\n", err->text);
	die(received);
	return SIM_UNKNOWN;
}
