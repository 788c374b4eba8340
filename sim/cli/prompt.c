/* The prompt at a terminal: line editing, history and completion by libedit. */
#include "sim/cli/shell.h"

#include <errno.h>
#include <locale.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <editline/readline.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/cli/secret_line.h"

#define HISTORY_LINES 1000
#define PATH_SIZE     512

/* The line editor's callbacks take no argument. */
static struct shell *at_terminal;

/* ---- completion -------------------------------------------------------------------------- */

struct candidates {
	char **word;
	size_t n;
};

static void keep(void *arg, const char *word)
{
	struct candidates *c = arg;

	c->word = checked_realloc(c->word, (c->n + 1) * sizeof(*c->word));
	c->word[c->n++] = checked_strdup(word);
}

/* Those of the line up to its last word; the editor asks for one after the other and frees each. */
static char *generate(const char *text, int again)
{
	static struct candidates c;
	static size_t at;

	if (!again) {
		char *before = strndup(rl_line_buffer, (size_t)rl_point - strlen(text));

		for (; at < c.n; at++)
			free(c.word[at]);
		free(c.word);
		c = (struct candidates){ 0 };
		at = 0;
		if (!before)
			abort();
		shell_candidates(at_terminal, before, text, keep, &c);
		free(before);
	}
	return at < c.n ? c.word[at++] : NULL;
}

static char **complete(const char *text, int start, int end)
{
	(void)start;
	(void)end;
	rl_attempted_completion_over = 1; /* no names of files */
	return rl_completion_matches(text, generate);
}

/* ---- history ----------------------------------------------------------------------------- */

/* Makes the directory of the history; false if there is no place for it. */
static bool history_path(char path[PATH_SIZE])
{
	const char *state = getenv("XDG_STATE_HOME"), *home = getenv("HOME");
	int n = state && *state == '/' ? snprintf(path, PATH_SIZE, "%s/rehome", state)
		: home && *home == '/' ? snprintf(path, PATH_SIZE, "%s/.local/state/rehome", home)
				       : PATH_SIZE;

	if (n < 0 || n > PATH_SIZE - 16)
		return false;
	for (char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		mkdir(path, 0700);
		*slash = '/';
	}
	mkdir(path, 0700);
	strcat(path, "/history");
	return true;
}

/* Into the file at once: what ends the shell next may be a key. */
static void remember(const char *line, const char *path)
{
	HIST_ENTRY *last = history_length ? history_get(history_base + history_length - 1) : NULL;
	mode_t mask;

	if (!*line || shell_line_has_secret(line) || (last && !strcmp(last->line, line)))
		return;
	add_history(line);
	if (!*path)
		return;
	mask = umask(077);
	write_history(path);
	umask(mask);
}

/* ---- Ctrl-C ------------------------------------------------------------------------------ */

/* The editor waits in a read that it repeats when a signal breaks it: from there is no other way out. */
static sigjmp_buf at_prompt;
static volatile sig_atomic_t editing, interrupted;

static void on_interrupt(int signo)
{
	(void)signo;
	interrupted = 1;
	if (editing)
		siglongjmp(at_prompt, 1);
}

/* A line, or NULL at the end of all. One that is interrupted is thrown away, and a new one begun. */
static char *read_a_line(void)
{
	struct sigaction interrupt = { .sa_handler = on_interrupt };
	char *line;

	sigaction(SIGINT, &interrupt, NULL);
	if (sigsetjmp(at_prompt, 1))
		putchar('\n');
	editing = 1;
	line = readline("admin:");
	editing = 0;
	return line;
}

static void do_here(struct shell *shell, const char *line)
{
	struct sim_error err;

	if (shell_do(shell, line, &err) && err.text[0]) {
		fflush(stdout);
		fprintf(stderr, "%s\n", err.text);
	}
	fflush(stdout);
}

/* In a process of its own, so that Ctrl-C ends what it does, and the shell goes on. */
static void do_apart(struct shell *shell, const char *line)
{
	int status = 0;
	pid_t pid;

	fflush(stdout);
	interrupted = 0;
	pid = fork();
	if (pid < 0) {
		do_here(shell, line);
		return;
	}
	if (pid == 0) {
		signal(SIGINT, SIG_DFL);
		do_here(shell, line);
		_exit(0);
	}
	while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	if (interrupted)
		putchar('\n');
	else if (WIFSIGNALED(status))
		fprintf(stderr, "the command was terminated by signal %d (%s)\n", WTERMSIG(status),
			strsignal(WTERMSIG(status)));
}

/* ---- the prompt -------------------------------------------------------------------------- */

void shell_talk(struct shell *shell)
{
	char path[PATH_SIZE];

	if (!history_path(path))
		path[0] = '\0';
	setlocale(LC_CTYPE, "C.UTF-8"); /* otherwise libedit drops non-ASCII input */
	using_history();
	stifle_history(HISTORY_LINES);
	if (*path)
		read_history(path);
	puts("Rehome administration shell. Type 'help' for commands or 'quit' to exit.");
	while (!shell->over) {
		char *line;

		at_terminal = shell; /* again: a verb may have had a prompt of its own */
		rl_attempted_completion_function = complete;
		rl_basic_word_break_characters = " \t";
		line = read_a_line();
		if (!line) {
			putchar('\n');
			break;
		}
		sim_blank_normalize(line, strlen(line), SIM_SYNTAX_WORDS);
		remember(line, path);
		if (shell_is_own(line))
			do_here(shell, line);
		else
			do_apart(shell, line);
		free(line);
	}
}
