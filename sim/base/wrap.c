#include "sim/base/wrap.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"

#define COLUMNS_USUAL 80
#define COLUMNS_LEAST 20
#define COLUMNS_HELP  100
#define ROWS_USUAL    24
#define INDENT_LEAST  2

static unsigned columns_of(int fd)
{
	struct winsize w;

	return ioctl(fd, TIOCGWINSZ, &w) == 0 && w.ws_col > COLUMNS_LEAST ? w.ws_col
									  : COLUMNS_USUAL;
}

unsigned sim_wrap_rows(void)
{
	struct winsize w;

	return ioctl(STDOUT_FILENO, TIOCGWINSZ, &w) == 0 && w.ws_row > 1 ? w.ws_row : ROWS_USUAL;
}

unsigned sim_wrap_columns(void)
{
	return columns_of(STDOUT_FILENO);
}

/* Counts UTF-8 characters, except those of escape sequences. */
static unsigned letters(const char *text, size_t n)
{
	unsigned sum = 0;

	for (size_t i = 0; i < n; i++)
		if (text[i] == '\033')
			i += 1 + strspn(text + i + 1, "[0123456789;");
		else
			sum += (text[i] & 0xc0) != 0x80;
	return sum;
}

/* Where the last column begins that leaves enough room. Columns are two blanks apart. */
static unsigned last_column(const char *line, size_t n, unsigned columns)
{
	unsigned begin = strncmp(line, "* ", 2) ? 0 : 2;

	for (size_t i = 2; i < n; i++)
		if (line[i - 2] == ' ' && line[i - 1] == ' ' && line[i] != ' ') {
			if (letters(line, i) > SIM_WRAP_INDENT_MAX(columns))
				break;
			begin = letters(line, i);
		}
	return begin;
}

/* Within a sentence, "rehome" is a verb or the name of a cluster. */
static bool starts_command(const char *line, const char *word)
{
	if (word - line > 1 && isalnum((unsigned char)word[-2]))
		return false;
	word += *word == '(';
	return !strncmp(word, "sipp -", 6) ||
	       (!strncmp(word, "rehome ", 7) && word[7 + strcspn(word + 7, ": \n")] != ':');
}

/* The length of the word, or of the whole command that it starts. */
static size_t unbreakable(const char *line, const char *word)
{
	const char *start = word + (*word == '(');
	const bool enclosed =
		(*start == '\'' || *start == '"') && !strncmp(start + 1, "rehome ", 7);
	size_t n = enclosed ? (size_t)(start - word) + 1 : 0;
	bool quoted = false;

	if (enclosed || starts_command(line, word))
		for (; word[n] && word[n] != '\n'; n++) {
			if (quoted &&
			    !strncmp(word + n, SHELL_APOSTROPHE, strlen(SHELL_APOSTROPHE)))
				n += strlen(SHELL_APOSTROPHE) - 1;
			else if (word[n] == '\'' && (quoted || strchr(" =:", word[n - 1])))
				quoted = !quoted;
			else if (!quoted &&
				 (enclosed ? word[n] == *start
					   : strchr(";, ", word[n]) && word[n + 1] == ' '))
				break;
		}
	return n + strcspn(word + n, " \n");
}

static void put_line(FILE *out, const char *line, size_t n, unsigned columns)
{
	const unsigned indent = last_column(line, n, columns);
	const bool json = !strncmp(line + strspn(line, " ["), "{\"", 2);
	unsigned at = 0;

	for (const char *next = line; next < line + n;) {
		const size_t blanks = strspn(next, " ");
		const char *word = next + blanks, *end = word + unbreakable(line, word);
		const unsigned width = letters(word, (size_t)(end - word));
		const unsigned below = indent && indent + width > columns ? INDENT_LEAST : indent;

		if (!json && at > below && at + blanks + width > columns) {
			if (width)
				fprintf(out, "\n%*s", (int)below, "");
			at = below;
			next = word;
		}
		at += (unsigned)(word - next) + width;
		for (; next < end; next++) {
			const bool no_break = !strncmp(next, "\u00a0", 2);

			fputc(no_break ? ' ' : *next, out);
			next += no_break;
		}
	}
}

void sim_wrap_to(FILE *out, const char *text, unsigned columns)
{
	while (*text) {
		size_t n = strcspn(text, "\n");

		put_line(out, text, n, columns);
		text += n;
		if (*text)
			fputc(*text++, out);
	}
}

void sim_wrap(const char *format, ...)
{
	va_list ap;
	char *text;

	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		abort();
	va_end(ap);
	if (isatty(STDOUT_FILENO))
		sim_wrap_to(stdout, text, sim_wrap_columns());
	else
		fputs(text, stdout);
	fflush(stdout);
	free(text);
}

void sim_wrap_help(const char *text)
{
	unsigned columns = sim_wrap_columns();

	sim_wrap_to(stdout, text, columns < COLUMNS_HELP ? columns : COLUMNS_HELP);
	fflush(stdout);
}

void sim_wrap_report(const char *text)
{
	if (isatty(STDOUT_FILENO))
		sim_wrap_help(text);
	else
		sim_wrap_to(stdout, text, COLUMNS_HELP);
	fflush(stdout);
}

void sim_wrap_prose(const char *text)
{
	char *own = checked_strdup(text);

	for (char *c = own; *c && isatty(STDOUT_FILENO); c++)
		if (*c == '\n' && c > own && c[-1] != '\n' && !strchr("\n ", c[1]))
			*c = ' ';
	sim_wrap("%s\n", own);
	free(own);
}

/* ---- wrapping streams ---------------------------------------------------------------- */

static struct filter {
	FILE *plain, *wrapping;
	char *pending;
	size_t pending_n;
	sim_wrap_editor *editor;
} output, errors;

static void edit_pending(struct filter *f)
{
	char *text = f->pending;
	FILE *out = checked_memstream(&f->pending, &f->pending_n);

	f->editor(text, out);
	fclose(out);
	free(text);
}

static ssize_t write_wrapped(void *cookie, const char *bytes, size_t n)
{
	struct filter *f = cookie;
	char *text;
	size_t size;
	FILE *wrapped;

	f->pending = checked_realloc(f->pending, f->pending_n + n + 1);
	memcpy(f->pending + f->pending_n, bytes, n);
	f->pending_n += n;
	f->pending[f->pending_n] = '\0';
	if (n >= BUFSIZ && bytes[n - 1] != '\n') /* a full buffer: the rest of the line follows */
		return (ssize_t)n;
	if (f->editor && strlen(f->pending) == f->pending_n)
		edit_pending(f);
	wrapped = checked_memstream(&text, &size);
	/* A child may have redirected the descriptor. Text with a carriage return is redrawn. */
	if (isatty(fileno(f->plain)) && strcspn(f->pending, "\r") == f->pending_n)
		sim_wrap_to(wrapped, f->pending, columns_of(fileno(f->plain)));
	else
		fwrite(f->pending, 1, f->pending_n, wrapped);
	fclose(wrapped);
	f->pending_n = 0;
	if (fwrite(text, 1, size, f->plain) < size || fflush(f->plain) != 0)
		n = 0;
	free(text);
	return (ssize_t)n;
}

static bool set_filter(struct filter *f, FILE **stream, bool on)
{
	const bool was_on = *stream == f->wrapping;

	if (on && !f->wrapping && (f->editor || isatty(fileno(*stream)))) {
		f->plain = *stream;
		f->wrapping = checked_pointer(
			fopencookie(f, "w", (cookie_io_functions_t){ .write = write_wrapped }));
		setlinebuf(f->wrapping);
	}
	if (f->wrapping) {
		fflush(*stream);
		*stream = on ? f->wrapping : f->plain;
	}
	return was_on;
}

bool sim_wrap_stdout(bool on)
{
	return set_filter(&output, &stdout, on);
}

void sim_wrap_stderr(void)
{
	set_filter(&errors, &stderr, true);
}

void sim_wrap_edit_stdout(sim_wrap_editor *editor)
{
	output.editor = editor;
}

void sim_wrap_edit_stderr(sim_wrap_editor *editor)
{
	errors.editor = editor;
}

unsigned sim_wrap_width(const FILE *stream)
{
	return stream == output.wrapping && isatty(STDOUT_FILENO) ? sim_wrap_columns() : 0;
}
