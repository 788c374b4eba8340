/* One run: a process, what it prints, and what it tells. */
#include "sim/tools/run/series.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "common/db/db_recycle.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/base/places.h"
#include "sim/script/stack.h"

#define OUTPUT_MAX    (8u << 20) /* of what one run prints; the rest is passed over */
#define PREPARED_FROM 8 /* runs; for fewer, preparing all statements costs more than it saves */

static struct series_page *page_new(void)
{
	void *page = mmap(NULL, sizeof(struct series_page), PROT_READ | PROT_WRITE,
			  MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (page == MAP_FAILED)
		abort();
	return page;
}

/* The worker's side of the pipes becomes its output; prompts need the terminal itself. */
static void child(const struct series *s, const struct series_job *job, pid_t parent, int told,
		  int output)
{
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (getppid() != parent)
		_exit(SIM_UNKNOWN);
	if (output >= 0) {
		dup2(output, 1);
		dup2(output, 2);
		close(output); /* else its end would not be seen of one that stays */
	}
	worker_run(s, job, told);
}

bool job_talks(const struct series *s)
{
	return s->options.step || (s->keep && !s->options.real);
}

/* Work that each worker would otherwise repeat. */
static void preload(const struct series *s)
{
	char commit[64];

	if (!s->rounds || s->items_n * s->rounds >= PREPARED_FROM)
		db_template_prepare(NULL);
	else
		db_preload();
	if (s->options.report)
		sim_place_commit(commit, sizeof(commit));
}

int job_start(struct series *s, struct series_job *job)
{
	int told[2], output[2] = { -1, -1 };
	pid_t parent = getpid();
	sigset_t all, before;

	if (!job->page)
		job->page = page_new();
	job->page->doing[0] = '\0';
	job->told_text = job->output_text = NULL;
	job->told_n = job->output_n = job->shown_n = 0;
	job->ended_ns = 0;
	job->killed = false;
	if (pipe2(told, O_CLOEXEC) < 0 || (!job_talks(s) && pipe2(output, O_CLOEXEC) < 0))
		abort();
	fflush(stdout);
	fflush(stderr);
	preload(s);
	job->began_ns = series_now();
	/* An order to end that comes before the worker can hear it waits for it. */
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, &before);
	job->pid = fork();
	if (job->pid == 0)
		child(s, job, parent, told[1], output[1]);
	sigprocmask(SIG_SETMASK, &before, NULL);
	close(told[1]);
	if (output[1] >= 0)
		close(output[1]);
	job->told = told[0];
	job->output = output[0];
	fcntl(job->told, F_SETFL, O_NONBLOCK);
	if (job->output >= 0)
		fcntl(job->output, F_SETFL, O_NONBLOCK);
	if (job->pid > 0)
		return 0;
	job->pid = 0;
	return -1;
}

/* Takes what has come; the descriptor is -1 at its end. */
static void take(int *fd, char **text, size_t *n)
{
	static const char note[] = "\n(further output is omitted)\n";
	char bytes[16384];
	ssize_t got;

	while (*fd >= 0 && (got = read(*fd, bytes, sizeof(bytes) - sizeof(note))) != 0) {
		if (got < 0 && errno == EINTR)
			continue;
		if (got < 0)
			return;
		if (*n > OUTPUT_MAX)
			continue;
		if (*n + (size_t)got > OUTPUT_MAX) /* the note takes the text over the limit */
			got = stpcpy(bytes + got, note) - bytes;
		*text = checked_realloc(*text, *n + (size_t)got + 1);
		memcpy(*text + *n, bytes, (size_t)got);
		*n += (size_t)got;
		(*text)[*n] = '\0';
	}
	if (*fd >= 0)
		close(*fd);
	*fd = -1;
}

char *job_line(struct series_job *job, bool rest)
{
	char *line = job->output_text ? job->output_text + job->shown_n : NULL;
	char *end = line ? memchr(line, '\n', job->output_n - job->shown_n) : NULL;

	if (!line || job->shown_n == job->output_n || (!end && !rest))
		return NULL;
	end = end ? end + 1 : job->output_text + job->output_n;
	job->shown_n = (size_t)(end - job->output_text);
	return strndup(line, (size_t)(end - line));
}

void job_end(struct series_job *job, int signal)
{
	if (job->pid > 0)
		kill(job->pid, signal);
	if (!job->ended_ns)
		job->ended_ns = series_now();
	job->killed = job->killed || signal == SIGKILL;
}

/* ---- its end ----------------------------------------------------------------------------- */

static enum sim_exit verdict_of(const char *name)
{
	for (int v = SIM_PASSED; v <= SIM_UNKNOWN; v++)
		if (!strcmp(series_verdict((enum sim_exit)v), name))
			return (enum sim_exit)v;
	return SIM_UNKNOWN;
}

/* What the worker printed at its death, with the bundle that it had begun. */
static void keep_words(const struct series *s, const struct series_result *r, const char *why)
{
	FILE *words = r->output && *r->output ? fmemopen(r->output, strlen(r->output), "r") : NULL;
	char path[SERIES_PATH_SIZE + 16];
	struct sim_output out;
	struct sim_error unread;

	if (!s->options.report || !words) {
		if (words)
			fclose(words);
		return;
	}
	series_bundle(s, r->item, s->options.real, r->seed, path);
	memcpy(path + strlen(path), ".crash.txt", sizeof(".crash.txt"));
	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, &unread) == 0) {
		fprintf(out.file, "%s: %s\n", r->item->path, why);
		stack_copy(words, out.file);
		sim_output_commit(&out, &unread);
	}
	fclose(words);
	json_object_set_new(r->told, "crash", sim_json_text(path));
}

/* The line that repeats it, as the run would have told it. */
static json_t *repeat_of(const struct series *s, const struct series_result *r)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	json_t *line;

	run->options = s->options;
	run->options.seed = r->seed;
	run->spawns = s->options.allow_spawn;
	snprintf(run->path, sizeof(run->path), "%s", r->item->path);
	if (s->parity)
		parity_repeat(run, s->options.mutants);
	else
		sim_run_repeat(run);
	line = sim_json_text(run->repeat);
	free(run);
	return line;
}

/* It told nothing: on the virtual host the programs under test die with their process. */
static void died(struct series *s, struct series_job *job, int status)
{
	struct series_result *r = &job->result;
	bool struck = WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL;
	bool product = !s->options.real && !struck;
	char why[300];

	if (job->ended_ns)
		snprintf(why, sizeof(why),
			 "the run did not respond to the request to stop, at: %.200s",
			 job->page->doing);
	else if (WIFSIGNALED(status))
		snprintf(why, sizeof(why), "the run was killed by signal %d (%s), at: %.200s",
			 WTERMSIG(status), strsignal(WTERMSIG(status)), job->page->doing);
	else
		snprintf(why, sizeof(why), "the run exited with status %d, at: %.200s",
			 WEXITSTATUS(status), job->page->doing);
	r->verdict = product && !job->ended_ns ? SIM_FAILED : SIM_UNKNOWN;
	r->told = json_pack("{s:s, s:s, s:o, s:o}", "verdict", series_verdict(r->verdict), "class",
			    job->ended_ns ? "ended"
			    : struck	  ? "stranger"
			    : product	  ? "product"
					  : "harness",
			    "why", sim_json_text(why), "repeat", repeat_of(s, r));
	keep_words(s, r, why);
}

static void finish(struct series *s, struct series_job *job)
{
	struct series_result *r = &job->result;
	int status = 0;

	r->took_s = (double)(series_now() - job->began_ns) / 1e9;
	r->output = job->output_text;
	r->told = job->told_text ? json_loads(job->told_text, 0, NULL) : NULL;
	free(job->told_text);
	job->output_text = job->told_text = NULL;
	if (r->told && *series_text(r, "kept")) {
		/* It holds the cluster now, and is no child of ours any more. */
		snprintf(s->kept, sizeof(s->kept), "%s", series_text(r, "kept"));
	} else {
		while (waitpid(job->pid, &status, 0) < 0 && errno == EINTR)
			;
	}
	job->pid = 0;
	if (!r->told)
		died(s, job, status);
	else
		r->verdict = verdict_of(series_text(r, "verdict"));
	/* A sanitizer's report at the very end is a mistake of somebody. */
	if (r->verdict == SIM_PASSED && (!WIFEXITED(status) || WEXITSTATUS(status) != 0)) {
		json_decref(r->told);
		died(s, job, status);
	}
}

bool job_look(struct series *s, struct series_job *job)
{
	take(&job->told, &job->told_text, &job->told_n);
	take(&job->output, &job->output_text, &job->output_n);
	/* A process that a killed worker has left behind can keep the pipes open. */
	if ((job->told >= 0 || job->output >= 0) && !job->killed)
		return false;
	if (job->told >= 0)
		close(job->told);
	if (job->output >= 0)
		close(job->output);
	finish(s, job);
	return true;
}
