/* pattern_note: how releases up to 0.3.0 logged each translation or route pattern that Da applied.
 *
 * After the prefix, an SDL_REC_INFO entry has the kind, pattern, called number, calling number, digits,
 * partition and search space, separated by zero bytes or by |.
 */
#ifndef COMMON_LOG_PATTERN_NOTE_H
#define COMMON_LOG_PATTERN_NOTE_H

#include <stdbool.h>
#include <string.h>

#include "common/msg/messages.h"

#define PATTERN_NOTE_PREFIX "pattern step: "

static inline bool pattern_note_is(const void *text, size_t length)
{
	return length >= strlen(PATTERN_NOTE_PREFIX) &&
	       memcmp(text, PATTERN_NOTE_PREFIX, strlen(PATTERN_NOTE_PREFIX)) == 0;
}

struct pattern_note {
	CallNote note; /* points into the rest */
	char text[1024], *css;
};

/* Requires pattern_note_is. */
static inline void pattern_note_read(struct pattern_note *p, const void *payload, size_t length)
{
	const char *separator = memchr(payload, '\0', length) ? "" : "|";
	char *at = p->text + strlen(PATTERN_NOTE_PREFIX), *end, *kind;
	CallNote *n = &p->note;
	char **const fields[] = { &kind,      &n->pattern,   &n->to, &n->calling,
				  &n->number, &n->partition, &p->css };

	*n = (CallNote){ .css = &p->css, .n_css = 1 };
	length = length < sizeof(p->text) ? length : sizeof(p->text) - 1;
	end = (char *)memcpy(p->text, payload, length) + length;
	*end = '\0';
	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
		*fields[i] = at;
		at += strcspn(at, separator);
		if (at < end)
			*at++ = '\0';
	}
	n->own_css = !strcmp(kind, "translation");
	n->kind = n->own_css || !strcmp(kind, "originator") ? NOTED(TRANSLATED)
		  : !strcmp(kind, "blocked")		    ? NOTED(BLOCKED)
							    : NOTED(ROUTE_PATTERN);
}

#endif
