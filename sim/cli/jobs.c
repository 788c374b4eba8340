/* Runs the commands that give a verdict under the rules of sim/base/job.h. */
#include "sim/cli/cli.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/job.h"

static const struct job_verb {
	const char *name;
	const char *listing; /* the option that prints a list in place of the job */
	bool page;	     /* it writes REPORT/NAME/index.html */
} job_verbs[] = {
	{ "run", "list", false },   { "drill", "list", true },	     { "audit", NULL, true },
	{ "explore", NULL, false }, { "import", "headings", false }, { "bench", NULL, false },
};

static const struct job_verb *job_of(const struct sim_command *c)
{
	for (size_t i = 0; c->verb && i < sizeof(job_verbs) / sizeof(job_verbs[0]); i++) {
		const struct job_verb *v = &job_verbs[i];

		if (c->verb == sim_verb(SIM_ON_CLUSTER, v->name))
			return v->listing && sim_command_value(c, v->listing) ? NULL : v;
	}
	return NULL;
}

static void invalidate_page(const struct sim_command *c)
{
	const char *report = sim_command_value(c, "report");
	char folder[PATH_MAX], page[PATH_MAX + 16];
	struct sim_error unread;

	if (!report)
		report = "rehome-report";
	if (sim_command_value(c, "no-report") || access(report, F_OK) < 0 ||
	    sim_job_folder(report, c->verb->name, folder, sizeof(folder), &unread) < 0)
		return;
	snprintf(page, sizeof(page), "%s/index.html", folder);
	sim_job_invalidate(page, SIM_JOB_PAGE);
}

static bool is_job_name(const char *word)
{
	for (size_t i = 0; i < sizeof(job_verbs) / sizeof(job_verbs[0]); i++)
		if (!strcmp(job_verbs[i].name, word))
			return true;
	return false;
}

void sim_command_guess_job(struct sim_command *command, int argc, char **argv)
{
	char **words = checked_calloc((size_t)argc + 2, sizeof(*words));
	static char run[] = "run";
	struct sim_error unread;
	int n = 1;

	for (int i = 0; i < argc; i++)
		if (!words[0] && *argv[0] == '-' && is_job_name(argv[i]))
			words[0] = argv[i];
		else
			words[n++] = argv[i];
	if (!words[0])
		words[0] = run;
	free(command->rest);
	sim_command_parse(command, n, words, &unread);
	free(words);
}

int sim_command_as_job(struct sim_command *command,
		       int (*run)(struct sim_command *command, struct sim_error *err),
		       struct sim_error *err)
{
	const struct job_verb *job = job_of(command);
	const char *junit = job ? sim_command_value(command, "junit") : NULL;
	sigset_t all, before;
	int status;

	if (job) {
		sigfillset(&all);
		sigprocmask(SIG_BLOCK, &all, &before);
		sim_job_begin(job->name);
		if (junit)
			sim_job_invalidate(junit, SIM_JOB_JUNIT);
		if (job->page)
			invalidate_page(command);
		sigprocmask(SIG_SETMASK, &before, NULL);
	}
	status = run ? run(command, err) : -1;
	if (status < 0)
		status = err->status;
	return job ? sim_job_end(status, err) : status;
}
