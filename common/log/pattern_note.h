/* pattern_note: the note that Da leaves in the event log for each translation or route pattern
 * that it applies. DaRes has only the final result, and traces show every step.
 *
 * After the prefix, the payload has the members of enum pattern_note_field as consecutive C strings.
 * Logs of earlier releases have | between them instead, which a name can also contain.
 */
#ifndef COMMON_LOG_PATTERN_NOTE_H
#define COMMON_LOG_PATTERN_NOTE_H

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#define PATTERN_NOTE_PREFIX "pattern step: "
#define PATTERN_NOTE_FORMAT PATTERN_NOTE_PREFIX "%s%c%s%c%s%c%s%c%s%c%s%c%s" /* each %c is 0 */

enum pattern_note_field {
	PATTERN_NOTE_KIND, /* one of the four below */
	PATTERN_NOTE_PATTERN,
	PATTERN_NOTE_CALLED,  /* after the pattern's transformations */
	PATTERN_NOTE_CALLING, /* likewise */
	PATTERN_NOTE_DIGITS,  /* that matched */
	PATTERN_NOTE_PARTITION,
	PATTERN_NOTE_CSS, /* of a translation pattern */
	PATTERN_NOTE_FIELDS
};

#define PATTERN_NOTE_TRANSLATION "translation"
#define PATTERN_NOTE_ORIGINATOR	 "originator" /* a translation that keeps the search space */
#define PATTERN_NOTE_ROUTE	 "route"
#define PATTERN_NOTE_BLOCKED	 "blocked"

static inline bool pattern_note_is(const void *text, size_t length)
{
	return length >= strlen(PATTERN_NOTE_PREFIX) &&
	       memcmp(text, PATTERN_NOTE_PREFIX, strlen(PATTERN_NOTE_PREFIX)) == 0;
}

struct pattern_note {
	char text[1024];
	const char *field[PATTERN_NOTE_FIELDS]; /* in `text`; "" if missing */
};

/* Requires pattern_note_is. */
static inline void pattern_note_read(struct pattern_note *note, const void *payload, size_t length)
{
	const char *separator = memchr(payload, '\0', length) ? "" : "|";
	char *at = note->text + strlen(PATTERN_NOTE_PREFIX), *end;

	length = length < sizeof(note->text) ? length : sizeof(note->text) - 1;
	end = (char *)memcpy(note->text, payload, length) + length;
	*end = '\0';
	for (size_t i = 0; i < PATTERN_NOTE_FIELDS; i++) {
		note->field[i] = at;
		at += strcspn(at, separator);
		if (at < end)
			*at++ = '\0';
	}
}

#endif
