#include "sim/base/input.h"

#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/base/output.h"
#include "sim/base/error.h"

#define REPLACEMENT 0xfffd

/* Reads only while the bytes can be a mark, so a short first line from a pipe does not block. */
static void detect_encoding(struct sim_input *in)
{
	static const struct {
		const char *bytes;
		enum sim_encoding encoding;
	} marks[] = { { "\xef\xbb\xbf", SIM_BYTES },
		      { "\xff\xfe", SIM_UTF16LE },
		      { "\xfe\xff", SIM_UTF16BE } };

	in->encoding = SIM_BYTES;
	for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++)
		while (memcmp(in->pending, marks[i].bytes, in->pending_n) == 0) {
			int c;

			if (in->pending_n == strlen(marks[i].bytes)) {
				in->encoding = marks[i].encoding;
				in->pending_n = 0;
				return;
			}
			c = getc_unlocked(in->file);
			if (c == EOF)
				return;
			in->pending[in->pending_n++] = (unsigned char)c;
		}
}

static int utf16_unit(struct sim_input *in)
{
	int first = getc_unlocked(in->file);
	int second = first == EOF ? EOF : getc_unlocked(in->file);

	if (second == EOF)
		return first == EOF ? EOF : REPLACEMENT;
	return in->encoding == SIM_UTF16LE ? second << 8 | first : first << 8 | second;
}

/* Returns the first UTF-8 byte of the next character and leaves the others pending. */
static int utf16_character(struct sim_input *in)
{
	static const int lead[] = { 0, 0xc0, 0xe0, 0xf0 };
	int c = utf16_unit(in);

	if (c < 0x80)
		return c;
	if (c >= 0xd800 && c <= 0xdfff) {
		int low = c < 0xdc00 ? utf16_unit(in) : 0;

		c = low >= 0xdc00 && low <= 0xdfff ? 0x10000 + ((c & 0x3ff) << 10) + (low & 0x3ff)
						   : REPLACEMENT;
	}
	in->pending_at = 0;
	in->pending_n = 1u + (c >= 0x800) + (c >= 0x10000);
	for (size_t i = in->pending_n; i > 0; i--, c >>= 6)
		in->pending[i - 1] = (unsigned char)(0x80 | (c & 0x3f));
	return lead[in->pending_n] | c;
}

int sim_input_byte(struct sim_input *in)
{
	if (in->encoding == SIM_ENCODING_UNKNOWN)
		detect_encoding(in);
	if (in->pending_at < in->pending_n)
		return in->pending[in->pending_at++];
	return in->encoding == SIM_BYTES ? getc_unlocked(in->file) : utf16_character(in);
}

int sim_input_line(struct sim_input *in, struct sim_error *err)
{
	int c = sim_input_byte(in);
	size_t n = 0;

	if (in->after_cr && c == '\n')
		c = sim_input_byte(in);
	if (c == EOF && !ferror(in->file))
		return 0;
	if (!in->line)
		in->line = checked_malloc(SIM_LINE_MAX + 1);
	in->number++;
	for (; c != EOF && c != '\n' && c != '\r'; c = sim_input_byte(in)) {
		if (n == SIM_LINE_MAX)
			return sim_fail(err, SIM_USAGE, "%s:%zu: line too long; the limit is 1 MiB",
					in->name, in->number);
		in->line[n++] = (char)c;
	}
	in->line[n] = '\0';
	in->after_cr = c == '\r';
	if (ferror(in->file))
		return sim_fail(err, SIM_USAGE, "%s: %s", in->name, strerror(errno));
	if (!in->allow_zeros && strlen(in->line) != n)
		return sim_fail(err, SIM_USAGE,
				"%s:%zu: the line has a zero byte; save the file as UTF-8 text",
				in->name, in->number);
	sim_blank_trim(in->line);
	return 1;
}

void sim_input_free(struct sim_input *in)
{
	free(in->line);
	in->line = NULL;
}

/* Whether a file that is too large can still fit, because it is UTF-16 or has a byte order mark. */
static bool fits_as_utf8(const struct sim_input *in, uintmax_t size, size_t max)
{
	unsigned char mark[2] = { 0 };

	if (pread(fileno(in->file), mark, sizeof(mark), 0) < 0)
		return true;
	return size - 3 <= max || (mark[0] >= 0xfe && size / 2 - 1 <= max);
}

char *sim_input_file(const char *path, size_t max, size_t *n)
{
	struct sim_input in = { .file = fopen(path, "re") };
	char *text = NULL;
	struct stat st;
	FILE *copy;
	int c, error = 0;

	if (!in.file)
		return NULL;
	sim_output_protect(path);
	if (fstat(fileno(in.file), &st) == 0 && S_ISREG(st.st_mode) &&
	    (uintmax_t)st.st_size > max && !fits_as_utf8(&in, (uintmax_t)st.st_size, max)) {
		fclose(in.file);
		errno = EFBIG;
		return NULL;
	}
	copy = checked_memstream(&text, n);
	for (size_t i = 0; !error && (c = sim_input_byte(&in)) != EOF;) {
		char block[8192];
		size_t length = 1;

		block[0] = (char)c;
		if (in.encoding == SIM_BYTES && in.pending_at >= in.pending_n)
			length += fread(block + 1, 1, sizeof(block) - 1, in.file);
		i += length;
		error = i > max ? EFBIG : fwrite(block, 1, length, copy) < length ? ENOMEM : 0;
	}
	if (ferror(in.file))
		error = errno;
	fclose(in.file);
	fclose(copy);
	if (!error)
		return text;
	free(text);
	errno = error;
	return NULL;
}
