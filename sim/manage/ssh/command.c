/* The commands of an SSH session, and the roles that they need. */
#include "sim/manage/ssh/terminal.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/json_text.h"
#include "sim/host/node_logs.h"
#include "sim/manage/base/call.h"
#include "sim/verb/show/platform.h"

struct job {
	struct terminal *terminal;
	const char *line;
	FILE *out;
	bool admitted;
};

static int require(const struct manage_call *call, enum manage_right right, struct sim_error *err)
{
	if (call->rights & right)
		return 0;
	return sim_fail(err, SIM_FAILED,
			"User %s needs the roles of the user group '%s'; 'rehome admin add "
			"membership' adds a user to a group.",
			call->user, manage_group_for(right));
}

static int admit(struct manage_call *call, void *arg, struct sim_error *err)
{
	(void)arg;
	return require(call, MANAGE_MONITOR, err);
}

int terminal_admit(struct manage *manage, const struct manage_credentials *credentials,
		   struct sim_error *err)
{
	return manage_run(manage, credentials, admit, NULL, err);
}

/* CUCM pads the last column of a result too, and scripts find its end by the ruler's last space. */
static void put_padded(const char *text, FILE *out)
{
	const char *ruler = strchr(text, '\n');
	const size_t width = ruler ? strspn(ruler + 1, "= ") : 0;

	for (size_t column = 0; *text; text++) {
		if (*text == '\n' && width && column <= width)
			fprintf(out, "%*s", (int)(width + 1 - column), "");
		column = *text == '\n' ? 0 : column + ((*text & 0xc0) != 0x80);
		fputc(*text, out);
	}
}

static int send_to_cluster(struct manage_call *call, const struct job *job, const char *node,
			   struct sim_error *err)
{
	char *output = manage_command(
		call, "platform",
		json_pack("{s:s, s:o}", "node", node, "line", sim_json_text(job->line)), err);

	if (!output)
		return -1;
	if (platform_sql(job->line))
		put_padded(output, job->out);
	else
		fputs(output, job->out);
	free(output);
	return 0;
}

static bool is(const struct shell_words *words, const char *name)
{
	return words->n && !strcasecmp(words->word[0], name);
}

static int run_words(struct manage_call *call, struct job *job, const struct shell_words *words,
		     const struct node_logs *logs, struct sim_error *err)
{
	const struct platform_command *command = platform_find(words);

	if (is(words, "quit") || is(words, "exit")) {
		job->terminal->over = true;
	} else if (is(words, "help") || (words->n && !strcmp(words->word[words->n - 1], "?"))) {
		platform_help(job->out);
		platform_help_row(job->out, "run sql", "STATEMENT",
				  "Run an SQL statement on the database.");
		platform_help_row(job->out, "quit", "", "End the session (also: exit).");
	} else if (!command) {
		return sim_fail(
			err, SIM_USAGE,
			"Executed command unsuccessfully\nNo valid command entered: %.200s\n%s",
			job->line,
			is(words, "file") || is(words, "scp")
				? "To save a log, run: ssh NODE file view activelog PATH >FILE"
				: "'help' lists the commands");
	} else if (command->effect == PLATFORM_READS_LOGS) {
		/* Here, so that a long trace does not occupy the supervisor. */
		return platform_run(&(struct platform){ .call = &(struct sim_call){ .err = err },
							.out = job->out,
							.words = words,
							.logs = logs },
				    job->line);
	} else if (command->effect == PLATFORM_CONTROLS && require(call, MANAGE_CONTROL, err) < 0) {
		return -1;
	} else {
		return send_to_cluster(call, job, logs->name, err);
	}
	return 0;
}

static int run(struct manage_call *call, void *arg, struct sim_error *err)
{
	struct node_logs logs = { 0 };
	struct job *job = arg;
	struct shell_words words;
	const char *why;
	int result;

	job->admitted = admit(call, NULL, err) == 0;
	if (!job->admitted || manage_logs(call, &logs, err) < 0)
		return -1;
	/* Unlike AXL's, this SQL can change passwords and roles. */
	if (platform_sql(job->line))
		return require(call, MANAGE_PAGES_WRITE, err) < 0
			       ? -1
			       : send_to_cluster(call, job, logs.name, err);
	result = shell_words_read(&words, job->line, &why) < 0
			 ? sim_fail(err, SIM_USAGE, "%s", why)
			 : run_words(call, job, &words, &logs, err);
	shell_words_free(&words);
	return result;
}

int terminal_command(struct terminal *t, const char *line, FILE *out, struct sim_error *err)
{
	struct job job = { .terminal = t, .line = line, .out = out };
	const int result = manage_run(t->manage, t->credentials, run, &job, err);

	/* An unreadable database is no reason to end the session. */
	t->over = t->over || (!job.admitted && err->status != SIM_UNKNOWN);
	return result;
}
