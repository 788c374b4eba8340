/*
 * input.h - reads text as editors and spreadsheets save it, in bounded memory.
 *
 *	struct sim_input in = { .file = stdin, .name = "standard input" };
 *
 *	while ((got = sim_input_line(&in, err)) > 0)
 *		execute(in.line);
 *	sim_input_free(&in);
 *
 * A byte order mark is removed, and UTF-16 that has one is converted to UTF-8. Other bytes are unchanged.
 */
#ifndef SIM_DATA_INPUT_H
#define SIM_DATA_INPUT_H

#include <stdbool.h>
#include <stdio.h>

#define SIM_LINE_MAX (1u << 20) /* bytes, without the line ending */

struct sim_error;

enum sim_encoding { SIM_ENCODING_UNKNOWN, SIM_BYTES, SIM_UTF16LE, SIM_UTF16BE };

struct sim_input {
	FILE *file;		    /* borrowed */
	const char *name;	    /* for error messages */
	bool allow_zeros;	    /* a zero byte truncates its line instead of being an error */
	char *line;		    /* the current line; the caller may modify it */
	size_t number;		    /* of that line, from 1 */
	enum sim_encoding encoding; /* known after the first read */
	/* private */
	unsigned char pending[4];
	size_t pending_n, pending_at;
	bool after_cr;
};

/* The next byte, or EOF. */
int sim_input_byte(struct sim_input *in);
/* Reads up to LF, CRLF or CR and trims the line (see blank.h); a blank line is returned as "".
 * Returns 1, 0 at the end, or -1 (SIM_USAGE) for a read error, a zero byte or a line longer than
 * SIM_LINE_MAX. The rest of a long line is not read: stop reading. */
int sim_input_line(struct sim_input *in, struct sim_error *err);
/* Does not close the file. */
void sim_input_free(struct sim_input *in);

/* Reads a whole file and protects it (see output.h). Returns a terminated string to free(), with its
 * length in *n, or NULL with errno, which is EFBIG if it has more than max bytes. */
char *sim_input_file(const char *path, size_t max, size_t *n);

#endif
