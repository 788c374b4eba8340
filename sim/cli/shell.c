#include "sim/cli/shell.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "sim/base/blank.h"
#include "sim/base/input.h"
#include "sim/host/fault/replication.h"
#include "sim/verb/control.h"
#include "sim/host/run_dir.h"
#include "sim/base/wrap.h"
#include "sim/verb/show/platform.h"
#include "sim/cli/cli.h"

/* ---- the shell's own commands ------------------------------------------------------------ */

typedef int own_run(struct shell *shell, const struct shell_words *words, const char *line,
		    struct sim_error *err);
static own_run run_sql, show_help, change_node, quit;

static const struct {
	const char *name, *wants, *help;
	own_run *run;
} own[] = {
	{ "run sql", "STATEMENT", "Run an SQL statement on the database.", run_sql },
	{ "node", "[NODE]", "Switch nodes, or show the current node.", change_node },
	{ "help", "[COMMAND]", "Show this list, or a rehome command's help.", show_help },
	{ "quit", "", "Leave the shell (also: exit).", quit },
	{ "exit", "", NULL, quit },
};
#define OWN (sizeof(own) / sizeof(own[0]))

const char *shell_own(size_t i, const char **wants, const char **help)
{
	if (i >= OWN)
		return NULL;
	*wants = own[i].wants;
	*help = own[i].help;
	return own[i].name;
}

static int quit(struct shell *shell, const struct shell_words *words, const char *line,
		struct sim_error *err)
{
	(void)words;
	(void)line;
	(void)err;
	shell->over = true;
	return 0;
}

static int show_help(struct shell *shell, const struct shell_words *words, const char *line,
		     struct sim_error *err)
{
	size_t size;
	char *text;
	FILE *out;

	(void)shell;
	(void)line;
	if (words->n > 1 &&
	    (sim_verb(SIM_ON_CLUSTER, words->word[1]) || sim_subject_named(words->word[1])))
		return sim_command_help((int)words->n - 1, (char **)(uintptr_t)(words->word + 1),
					err);
	out = checked_memstream(&text, &size);
	fputs("Shell commands:\n", out);
	for (size_t i = 0; i < OWN; i++)
		if (own[i].help)
			platform_help_row(out, own[i].name, own[i].wants, own[i].help);
	fputc('\n', out);
	platform_help(out);
	fputs("\nRehome commands:\n", out);
	sim_command_names(out);
	fclose(out);
	sim_wrap_help(text);
	free(text);
	return 0;
}

static int do_platform(struct shell *shell, const char *line, FILE *out, struct sim_error *err);

/* Informix's words begin where the shell's end; they are not split, for quotes are theirs. */
static int run_sql(struct shell *shell, const struct shell_words *words, const char *line,
		   struct sim_error *err)
{
	struct sim_command command = { .verb = sim_verb(SIM_ON_CLUSTER, "sql"),
				       .subject = "",
				       .cluster = shell->cluster };
	char dir[SIM_RUN_DIR_SIZE];
	int result;

	(void)words;
	/* Only the supervisor knows what a node sees and whether it reaches the publisher. */
	if (sim_run_dir_find(dir, shell->cluster, err) == 0 && sim_run_dir_has_replicas(dir))
		return do_platform(shell, line, stdout, err);
	for (int word = 0; word < 2; word++) {
		line += strspn(line, " \t");
		line += strcspn(line, " \t");
	}
	line += strspn(line, " \t");
	if (!*line)
		return sim_fail(err, SIM_USAGE, "usage: run sql STATEMENT");
	command.args[0] = line;
	result = sim_cmd_sql(&command, err);
	return result < 0 ? err->status : result;
}

/* ---- nodes ------------------------------------------------------------------------------- */

static int open_database(const struct shell *shell, struct db **db, struct sim_error *err)
{
	char dir[SIM_RUN_DIR_SIZE], path[SIM_RUN_DIR_SIZE + 16];
	struct db_error e = { 0 };

	if (sim_run_dir_find(dir, shell->cluster, err) < 0)
		return -1;
	snprintf(path, sizeof(path), "%s/cluster.db", dir);
	if (db_open(db, path, DB_READ_ONLY, &e) < 0)
		return sim_fail_db(err, path, &e);
	return 0;
}

/* Is there a node of that name? "": the first one, whose name is written there. */
static int find_node(const struct shell *shell, char node[SIM_NAME_SIZE], struct sim_error *err)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	struct db *db;
	char names[800] = "";
	int n, found = -1;

	if (open_database(shell, &db, err) < 0)
		return -1;
	n = db_nodes(db, nodes, &e);
	db_close(&db);
	if (n < 0)
		return sim_fail_db(err, NULL, &e);
	for (int i = n - 1; i >= 0; i--)
		if (!*node || !strcasecmp(node, nodes[i].name))
			found = i;
	for (int i = 0; i < n && found < 0; i++)
		snprintf(names + strlen(names), sizeof(names) - strlen(names), "%s%.128s",
			 i ? ", " : "", nodes[i].name);
	if (found < 0)
		return sim_fail(err, SIM_USAGE, "there is no node '%s'; valid choices: %s", node,
				names);
	snprintf(node, SIM_NAME_SIZE, "%.*s", SIM_NAME_SIZE - 1, nodes[found].name);
	return 0;
}

static int change_node(struct shell *shell, const struct shell_words *words, const char *line,
		       struct sim_error *err)
{
	char node[SIM_NAME_SIZE];

	(void)line;
	snprintf(node, sizeof(node), "%s", words->n > 1 ? words->word[1] : shell->node);
	if (find_node(shell, node, err) < 0)
		return err->status;
	memcpy(shell->node, node, sizeof(node));
	printf("%s\n", node);
	return 0;
}

/* ---- a line ------------------------------------------------------------------------------ */

/* "utils service list page": the word is the shell's. Returns the line without it, to be freed;
 * NULL if it does not end so. */
static char *without_page(const struct shell_words *words, const char *line)
{
	size_t n = strlen(line);
	char *rest;

	if (words->n < 2 || strcasecmp(words->word[words->n - 1], "page") != 0)
		return NULL;
	while (n && strchr(" \t\r", line[n - 1]))
		n--;
	rest = checked_pointer(strndup(line, n < 4 ? 0 : n - 4));
	return rest;
}

static int do_platform(struct shell *shell, const char *line, FILE *out, struct sim_error *err)
{
	const char *args[SIM_ARGS_MAX] = { shell->node, line };
	char dir[SIM_RUN_DIR_SIZE];

	if (find_node(shell, shell->node, err) < 0 ||
	    sim_run_dir_find(dir, shell->cluster, err) < 0)
		return err->status;
	return sim_control_ask(dir, sim_verb(SIM_ON_CLUSTER, "platform"), "", args, out, err);
}

static int do_paged(struct shell *shell, const char *line, struct sim_error *err)
{
	char *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);
	int status;

	status = do_platform(shell, line, out, err);
	fclose(out);
	shell_page(text);
	free(text);
	return status;
}

static int do_verb(struct shell *shell, struct shell_words *words, struct sim_error *err)
{
	struct sim_command command;
	int status;

	if (!strcmp(words->word[0], "shell")) {
		sim_fail(err, SIM_USAGE, "you are already in the shell");
		return err->status;
	}
	if (sim_command_parse(&command, (int)words->n, words->word, err) < 0) {
		status = sim_command_as_job(&command, NULL, err);
		free(command.rest);
		return status;
	}
	if (!command.cluster)
		command.cluster = shell->cluster;
	status = sim_command_run(&command, err);
	free(command.rest);
	return status;
}

/* "rehome status" is what fingers type here, too. */
static void drop_own_name(struct shell_words *words)
{
	if (words->n < 2 || strcmp(words->word[0], "rehome") != 0)
		return;
	words->n--;
	memmove(words->word, words->word + 1, (words->n + 1) * sizeof(words->word[0]));
}

static bool is_platform(const struct shell_words *words)
{
	return !strcasecmp(words->word[0], "utils") || !strcasecmp(words->word[0], "show") ||
	       !strcasecmp(words->word[0], "file") || platform_find(words);
}

static int do_words(struct shell *shell, struct shell_words *words, const char *line,
		    struct sim_error *err)
{
	for (size_t i = 0; i < OWN; i++)
		if (shell_words_begin(words, own[i].name) == shell_phrase_length(own[i].name)) {
			int status = own[i].run(shell, words, line, err);

			return status < 0 ? err->status : status;
		}
	if (is_platform(words)) {
		char *unpaged = without_page(words, line);
		int status = unpaged ? do_paged(shell, unpaged, err)
				     : do_platform(shell, line, stdout, err);

		free(unpaged);
		return status;
	}
	drop_own_name(words);
	if (sim_command_wants_help((int)words->n, words->word))
		return sim_command_help((int)words->n, words->word, err) < 0 ? err->status : 0;
	return do_verb(shell, words, err);
}

bool shell_is_own(const char *line)
{
	static const char *const words[] = { "node", "quit", "exit" };
	size_t length;

	line += strspn(line, " \t");
	length = strcspn(line, " \t");
	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (strlen(words[i]) == length && !strncasecmp(words[i], line, length))
			return true;
	return false;
}

static int do_line(struct shell *shell, const char *line, struct sim_error *err)
{
	struct shell_words words;
	const char *why;
	int status;

	*err = (struct sim_error){ 0 };
	if (!*line || *line == '#')
		return 0;
	if (platform_sql(line)) {
		status = run_sql(shell, NULL, line, err);
		return status < 0 ? err->status : status;
	}
	if (shell_words_read(&words, line, &why) < 0) {
		sim_fail(err, SIM_USAGE, "%s", why);
		status = err->status;
	} else {
		status = do_words(shell, &words, line, err);
	}
	shell_words_free(&words);
	return status;
}

int shell_do(struct shell *shell, const char *line, struct sim_error *err)
{
	char *clean = sim_blank_normalized(line, SIM_SYNTAX_WORDS);
	int status;

	sim_blank_trim(clean);
	status = do_line(shell, clean, err);
	free(clean);
	return status;
}

/* ---- from a pipe, or from the command line ----------------------------------------------- */

static int do_and_tell(struct shell *shell, const char *line)
{
	struct sim_error err;
	int status = shell_do(shell, line, &err);

	fflush(stdout);
	if (status && err.text[0])
		fprintf(stderr, "%s\n", err.text);
	return status;
}

static int obey(struct shell *shell, struct sim_error *err)
{
	struct sim_input in = { .file = stdin, .name = "standard input" };
	int status = 0, got = 0;

	while (!shell->over && (got = sim_input_line(&in, err)) > 0) {
		int one;

		printf("admin:%s\n", in.line);
		fflush(stdout);
		one = do_and_tell(shell, in.line);
		status = status ? status : one;
	}
	sim_input_free(&in);
	return got < 0 ? err->status : status;
}

static int obey_text(struct shell *shell, const char *text)
{
	char *lines = checked_strdup(text), *save = NULL;
	int status = 0;

	for (char *l = strtok_r(lines, "\n", &save); l && !shell->over;
	     l = strtok_r(NULL, "\n", &save)) {
		int one = do_and_tell(shell, l);

		status = status ? status : one;
	}
	free(lines);
	return status;
}

int sim_shell_command(struct sim_command *command, struct sim_error *err)
{
	const char *node = sim_command_value(command, "node");
	const char *text = sim_command_value(command, "command");
	struct shell shell = { .cluster = sim_cluster_name(command->cluster) };

	snprintf(shell.node, sizeof(shell.node), "%s", node ? node : "");
	if (node && find_node(&shell, shell.node, err) < 0)
		return -1;
	if (text)
		return obey_text(&shell, text);
	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO))
		return obey(&shell, err);
	shell_talk(&shell);
	return 0;
}
