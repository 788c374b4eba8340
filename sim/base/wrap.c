#include "sim/base/wrap.h"

#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define COLUMNS_USUAL 80
#define COLUMNS_LEAST 20
#define COLUMNS_HELP  100

unsigned sim_wrap_columns(void)
{
	struct winsize w;

	return ioctl(STDOUT_FILENO, TIOCGWINSZ, &w) == 0 && w.ws_col > COLUMNS_LEAST
		       ? w.ws_col
		       : COLUMNS_USUAL;
}

/* Letters of UTF-8 have one first byte each. */
static unsigned letters(const char *text, size_t n)
{
	unsigned sum = 0;

	for (size_t i = 0; i < n; i++)
		sum += (text[i] & 0xc0) != 0x80;
	return sum;
}

/* Columns are two blanks apart; what has no room there goes on further left. */
static unsigned last_column(const char *line, unsigned columns)
{
	unsigned begin = strncmp(line, "* ", 2) ? 0 : 2;

	for (unsigned i = 2; i < columns / 2 && line[i - 1] && line[i] && line[i] != '\n'; i++)
		if (line[i - 2] == ' ' && line[i - 1] == ' ')
			begin = i;
	return begin;
}

static void put_line(FILE *out, const char *line, size_t n, unsigned columns)
{
	unsigned indent = last_column(line, columns), at = 0;
	const char *end = line + n;

	while (line < end) {
		size_t blanks = strspn(line, " ");
		size_t word = blanks + strcspn(line + blanks, " \n");

		if (at > indent && at + letters(line, word) > columns) {
			fprintf(out, "\n%*s", (int)indent, "");
			at = indent;
			line += blanks;
			word -= blanks;
		}
		for (size_t i = 0; i < word; i++) {
			const bool no_break = !strncmp(line + i, "\u00a0", 2);

			fputc(no_break ? ' ' : line[i], out);
			i += no_break;
		}
		at += letters(line, word);
		line += word;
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
	unsigned columns = isatty(STDOUT_FILENO) ? sim_wrap_columns() : COLUMNS_HELP;

	sim_wrap_to(stdout, text, columns < COLUMNS_HELP ? columns : COLUMNS_HELP);
	fflush(stdout);
}

void sim_wrap_prose(const char *text)
{
	char *own = strdup(text);

	if (!own)
		abort();
	for (char *c = own; *c && isatty(STDOUT_FILENO); c++)
		if (*c == '\n' && c > own && c[-1] != '\n' && !strchr("\n ", c[1]))
			*c = ' ';
	sim_wrap("%s\n", own);
	free(own);
}
