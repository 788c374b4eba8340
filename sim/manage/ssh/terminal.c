#include "sim/manage/ssh/terminal.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/verb/show/platform.h"

#define CONTROL(c) ((c)&0x1f)
#define PROMPT	   "admin:"

/* A terminal needs CR LF, and must not obey control characters in names or logs. */
static void put_lines(struct terminal *t, const char *text, size_t n, bool error)
{
	char *shown = t->rows ? checked_malloc(2 * n + 1) : NULL;
	size_t size = 0;

	for (size_t i = 0; shown && i < n; i++) {
		const bool control = (unsigned char)text[i] < ' ' && !strchr("\n\t", text[i]);

		if (text[i] == '\n')
			shown[size++] = '\r';
		shown[size++] = (char)(control ? '?' : text[i]);
	}
	if (n)
		t->write(t->arg, shown ? shown : text, shown ? size : n, error && !t->rows);
	free(shown);
}

static void put(struct terminal *t, const char *text)
{
	t->write(t->arg, text, strlen(text), false);
}

static void new_line(struct terminal *t)
{
	put_lines(t, "\n", 1, false);
}

/* ---- output ---- */

static void show_page(struct terminal *t, unsigned lines)
{
	const char *start = t->paged + t->shown, *end = start;

	for (unsigned i = 0; i < lines && *end; i++) {
		end = strchrnul(end, '\n');
		end += *end != '\0';
	}
	put_lines(t, start, (size_t)(end - start), false);
	t->shown = (size_t)(end - t->paged);
	if (lines && *end) {
		put(t, PLATFORM_PAGER);
		return;
	}
	free(t->paged);
	t->paged = NULL;
	put(t, PROMPT);
}

static void on_pager_key(struct terminal *t, char key)
{
	if (!key || !strchr(" \r\nqQ\003", key))
		return;
	put(t, "\r\n");
	show_page(t, key == ' ' ? t->rows : key == '\r' || key == '\n');
}

static void fail(struct terminal *t, const struct sim_error *err, bool interactive)
{
	put_lines(t, err->text, strlen(err->text), true);
	put_lines(t, "\n", 1, true);
	if (!t->status && !interactive)
		t->status = err->status;
}

/* Leaves the output in t->paged if the line ends with "page". */
static void run_line(struct terminal *t, const char *typed, bool interactive)
{
	char *line = sim_blank_normalized(typed, SIM_SYNTAX_WORDS), *text = NULL, *last;
	struct sim_error err = { 0 };
	bool paged;
	size_t size;
	FILE *out = checked_memstream(&text, &size);
	int result = 0;

	sim_blank_trim(line);
	last = strrchr(line, ' ');
	paged = last && !strcasecmp(last, " page") && !platform_sql(line);
	if (paged)
		*last = '\0';
	if (t->too_long || strlen(typed) > TERMINAL_LINE_MAX)
		result = sim_fail(&err, SIM_USAGE, "A line has at most %d bytes.",
				  TERMINAL_LINE_MAX);
	else if (*line && *line != '#')
		result = terminal_command(t, line, out, &err);
	fclose(out);
	if (paged && interactive && !result && !t->over) {
		t->paged = text;
		t->shown = 0;
	} else {
		put_lines(t, text, size, false);
		free(text);
	}
	if (result)
		fail(t, &err, interactive);
	free(line);
}

/* ---- editing ---- */

static void type(struct terminal *t, const char *bytes, size_t n)
{
	t->too_long = t->too_long || t->length + n > TERMINAL_LINE_MAX;
	if (t->too_long)
		return;
	memcpy(t->line + t->length, bytes, n);
	t->line[t->length += n] = '\0';
	t->write(t->arg, bytes, n, false);
}

static void erase(struct terminal *t)
{
	if (!t->length)
		return;
	while (--t->length && (t->line[t->length] & 0xc0) == 0x80)
		;
	t->line[t->length] = '\0';
	put(t, "\b \b");
}

static void clear(struct terminal *t)
{
	t->line[t->length = t->recalled = 0] = '\0';
	t->too_long = false;
}

static void recall(struct terminal *t, size_t back)
{
	if (back > TERMINAL_HISTORY || (back && !t->history[back - 1]))
		return;
	while (t->length)
		erase(t);
	clear(t);
	t->recalled = back;
	if (back)
		type(t, t->history[back - 1], strlen(t->history[back - 1]));
}

/* Adds what all commands that begin with the line have in common. */
static void complete(struct terminal *t)
{
	const struct platform_command *commands;
	const char *rest = NULL;
	size_t common = 0, matches = 0;
	bool wants = false;

	for (size_t i = platform_commands(&commands); i--;) {
		const char *phrase = commands[i].phrase;

		if (strncasecmp(phrase, t->line, t->length) != 0)
			continue;
		wants = *commands[i].wants;
		if (!matches++)
			common = strlen(rest = phrase + t->length);
		while (strncmp(rest, phrase + t->length, common) != 0)
			common--;
	}
	if (common)
		type(t, rest, common);
	if (matches == 1 && wants)
		type(t, " ", 1);
}

static void enter(struct terminal *t)
{
	new_line(t);
	if (t->length && !t->too_long) {
		free(t->history[TERMINAL_HISTORY - 1]);
		memmove(t->history + 1, t->history, sizeof(t->history) - sizeof(t->history[0]));
		t->history[0] = checked_strdup(t->line);
	}
	run_line(t, t->line, t->rows);
	clear(t);
	if (t->paged)
		show_page(t, t->rows - (t->rows > 1));
	else if (!t->over)
		put(t, PROMPT);
}

static void on_escaped_key(struct terminal *t, char key)
{
	if (t->reading == TERMINAL_ESCAPE && (key == '[' || key == 'O')) {
		t->reading = TERMINAL_SEQUENCE;
	} else if (t->reading == TERMINAL_ESCAPE || key < '0' || key > '?') {
		t->reading = TERMINAL_TEXT;
		if (key == 'A' || (key == 'B' && t->recalled))
			recall(t, key == 'A' ? t->recalled + 1 : t->recalled - 1);
	}
}

static void on_key(struct terminal *t, char key)
{
	if (key == '\r' || key == '\n') {
		enter(t);
	} else if (key == '\t' && t->rows && !platform_sql(t->line)) {
		complete(t);
	} else if (key == '\b' || key == 0x7f) {
		erase(t);
	} else if (key == CONTROL('U')) {
		recall(t, 0);
	} else if (key == CONTROL('C')) {
		clear(t);
		new_line(t);
		put(t, PROMPT);
	} else if (key == CONTROL('D') && !t->length) {
		terminal_end_input(t);
	} else if (key == CONTROL('[')) {
		t->reading = TERMINAL_ESCAPE;
	} else if ((unsigned char)key >= ' ' || key == '\t') {
		type(t, &key, 1);
	}
}

/* ---- the session ---- */

void terminal_greet(struct terminal *t)
{
	static const char greeting[] = "Rehome administration shell. Type 'help' for commands or "
				       "'quit' to exit.\n\n";

	put_lines(t, greeting, strlen(greeting), false);
}

void terminal_prompt(struct terminal *t)
{
	put(t, PROMPT);
}

void terminal_input(struct terminal *t, const char *bytes, size_t n)
{
	for (const char *key = bytes; key < bytes + n && !t->over; key++) {
		const bool repeated = t->after_return && *key == '\n';

		t->after_return = *key == '\r';
		if (repeated)
			continue;
		if ((unsigned char)*key < ' ')
			t->reading = TERMINAL_TEXT;
		if (t->paged)
			on_pager_key(t, *key);
		else if (t->reading != TERMINAL_TEXT)
			on_escaped_key(t, *key);
		else
			on_key(t, *key);
	}
}

void terminal_end_input(struct terminal *t)
{
	if (t->length && !t->over)
		enter(t);
	if (!t->over)
		new_line(t);
	t->over = true;
}

void terminal_execute(struct terminal *t, const char *text)
{
	char *lines = checked_strdup(text), *rest = lines;

	for (const char *line; !t->over && (line = strsep(&rest, "\r\n"));)
		run_line(t, line, false);
	free(lines);
	t->over = true;
}

void terminal_free(struct terminal *t)
{
	for (size_t i = 0; i < TERMINAL_HISTORY; i++)
		free(t->history[i]);
	free(t->paged);
}
