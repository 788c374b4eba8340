#include "sim/tools/run/kept.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "sim/base/input.h"
#include "sim/host/task.h"
#include "sim/verb/advance.h"
#include "sim/verb/command.h"
#include "sim/verb/control.h"
#include "sim/base/words.h"
#include "sim/base/wrap.h"

#define LOOK_MS 1000

/* ---- real programs ------------------------------------------------------------------------- */

void kept_detach(void)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);

	fflush(stdout);
	fflush(stderr);
	prctl(PR_SET_PDEATHSIG, 0);
	setsid();
	if (null >= 0) {
		dup2(null, 0);
		dup2(null, 1);
		dup2(null, 2);
		close(null);
	}
}

void kept_serve(struct sim_host *host, const char *dir)
{
	const volatile sig_atomic_t *interrupted = sim_host_options(host)->interrupted;
	struct sim_error err;
	bool down = false;
	int control = sim_control_listen(dir, &err);

	while (control >= 0 && !down && !(interrupted && *interrupted)) {
		struct pollfd fds[2] = {
			{ .fd = control, .events = POLLIN },
			{ .fd = sim_host_fd(host), .events = POLLIN },
		};

		if (sim_tasks_poll(host, fds, 2, LOOK_MS) < 0 && errno != EINTR)
			break;
		sim_host_until(host, NULL, NULL, 0);
		sim_tasks_run(host);
		if (fds[0].revents)
			sim_control_serve(control, host, &down);
	}
	sim_tasks_end(host);
	if (control >= 0)
		close(control);
}

/* ---- virtual programs ------------------------------------------------------------------------ */

static void show_time(const struct sim_host *host)
{
	int64_t ms = sim_host_now(host) / 1000000;

	printf("%lld.%03lld s\n", (long long)(ms / 1000), (long long)(ms % 1000));
}

/* Also accepts the commands that others print, which begin with "rehome". */
static int do_verb(struct sim_host *host, struct shell_words *words, const char *line,
		   struct sim_error *err)
{
	struct sim_command command;
	struct sim_call call = { .host = host,
				 .out = stdout,
				 .watch = true,
				 .patient = true,
				 .interactive = true,
				 .err = err };
	const size_t first = words->n > 1 && !strcmp(words->word[0], "rehome");
	int result;

	if (!strcmp(words->word[first], "admin") && strstr(line, "admin ")) {
		call.verb = sim_verb(SIM_ON_CLUSTER, "administer");
		call.args[0] = strstr(line, "admin ") + strlen("admin ");
		return sim_verb_run(&call);
	}
	result = sim_command_parse(&command, (int)(words->n - first), words->word + first, err);
	if (result == 0 && (!command.verb->run || !(command.verb->where & SIM_VIRTUAL)))
		result =
			sim_fail(err, SIM_USAGE,
				 "'%s' is not available in virtual time; 'help' lists the commands",
				 command.verb->name);
	if (result == 0) {
		call.verb = command.verb;
		call.subject = command.subject;
		memcpy(call.args, command.args, sizeof(call.args));
		result = sim_verb_check(call.verb, call.args, sim_host_options(host)->topology,
					NULL, NULL, err);
	}
	if (result == 0)
		result = sim_verb_run(&call);
	if (result == 0 && call.verb->run == sim_do_advance)
		show_time(host);
	free(command.rest);
	return result;
}

static void help(void)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	puts("'advance TIME' advances the clock and 'quit' exits. These rehome commands also "
	     "work:");
	for (size_t i = 0; i < n; i++) {
		char usage[300], line[310];

		if (!verbs[i].run || !(verbs[i].where & SIM_VIRTUAL) ||
		    !(verbs[i].where & SIM_COMMAND))
			continue;
		sim_verb_usage(&verbs[i], usage, sizeof(usage));
		snprintf(line, sizeof(line), "  %s\n", usage);
		sim_wrap_report(line);
	}
}

/* True: go on. */
static bool do_line(struct sim_host *host, const char *line)
{
	struct shell_words words;
	struct sim_error err = { 0 };
	const char *why;
	bool over;
	int result = 0;

	if (shell_words_read(&words, line, &why) < 0) {
		printf("%s\n", why);
		return true;
	}
	over = words.n == 1 && (!strcmp(words.word[0], "quit") || !strcmp(words.word[0], "q"));
	if (words.n && !over) {
		if (!strcmp(words.word[0], "help"))
			help();
		else
			result = do_verb(host, &words, line, &err);
	}
	if (result < 0)
		printf("%s\n", err.text);
	shell_words_free(&words);
	return !over;
}

void kept_prompt(struct sim_host *host)
{
	bool typing = isatty(0);
	struct sim_input in = { .file = stdin, .name = "standard input" };
	struct sim_error err;
	int got;

	printf("the cluster is paused at ");
	show_time(host);
	puts("enter a command such as 'status', 'kill ccm1', 'advance 2s', 'help' or 'quit'");
	do {
		if (typing)
			fputs("virtual> ", stdout);
		fflush(stdout);
		got = sim_input_line(&in, &err);
	} while (got > 0 && do_line(host, in.line));
	if (got < 0)
		fprintf(stderr, "rehome: %s\n", err.text);
	sim_input_free(&in);
}
