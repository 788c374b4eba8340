/* The lines of a CDR file. */
#include "sim/host/cdr.h"

#include <stdio.h>

#include "common/base/guid.h"
#include "common/base/prng.h"
#include "common/base/quick_text.h"

static const struct {
	const char *name;
	unsigned size;
	const char *varchar;
} columns[] = {
#define C(name, size) { #name, size, "VARCHAR(" #size ")," },
#include "common/msg/cdr_column.def"
};

size_t cdr_format_heading(char lines[CDR_LINE_MAX])
{
	char *at = lines;

	for (int i = 0; i < CDR_COLUMNS; i++)
		at = stpcpy(stpcpy(stpcpy(at, "\""), columns[i].name), "\",");
	at[-1] = '\n';
	for (int i = 0; i < CDR_COLUMNS; i++)
		at = stpcpy(at, i == CDR_pkid	  ? "UNIQUEIDENTIFIER,"
				: columns[i].size ? columns[i].varchar
						  : "INTEGER,");
	at[-1] = '\n';
	return (size_t)(at - lines);
}

/* The result stays on one line and within the column's size, and is not a spreadsheet formula. */
static char *put_text(char *at, const char *text, size_t size)
{
	const bool formula = *text && strchr("=+-@", *text) && text[strspn(text, "+*#0123456789")];
	size_t n = *text ? strnlen(text, size - formula) : 0;

	while (n && (text[n] & 0xc0) == 0x80)
		n--;
	at = formula ? stpcpy(at, "\"'") : stpcpy(at, "\"");
	for (size_t i = 0; i < n; i++) {
		if (text[i] == '"')
			*at++ = '"';
		*at++ = (unsigned char)text[i] < ' ' ? ' ' : text[i];
	}
	return stpcpy(at, "\"");
}

size_t cdr_format(char line[CDR_LINE_MAX], const int64_t *numbers, char *const *texts,
		  int64_t epoch_ns, uint64_t seed)
{
	const int times[] = { CDR_dateTimeOrigination, CDR_dateTimeConnect,
			      CDR_dateTimeDisconnect };
	char pkid[GUID_SIZE], *at = line;
	int64_t n[CDR_COLUMNS];
	struct prng prng;

	memcpy(n, numbers, sizeof(n));
	for (int i = 0; i < 3; i++)
		n[times[i]] = n[times[i]] ? (epoch_ns + n[times[i]]) / 1000000000 : 0;
	n[CDR_duration] = n[times[1]] ? n[times[2]] - n[times[1]] : 0;
	prng_key(&prng, seed, "", "pkid");
	guid_draw(&prng, pkid);
	for (int i = 0; i < 8; i++)
		pkid[i] = "0123456789abcdef"[n[CDR_globalCallID_callId] >> (28 - 4 * i) & 15];
	n[CDR_globalCallID_callId] &= 0xffffff;
	for (int i = 0; i < CDR_COLUMNS; i++, *at++ = i < CDR_COLUMNS ? ',' : '\n') {
		if (n[i] < 0)
			*at++ = '-';
		if (columns[i].size)
			at = put_text(at, i == CDR_pkid ? pkid : texts[i], columns[i].size);
		else
			at += text_decimal(at, (uint64_t)(n[i] < 0 ? -n[i] : n[i]));
	}
	return (size_t)(at - line);
}
