/* secret_escape.h - reads text through the backslash escapes of JSON, C, Java and Python. */
#ifndef SIM_BASE_SECRET_ESCAPE_H
#define SIM_BASE_SECRET_ESCAPE_H

#include <stddef.h>

struct sim_unescaped {
	char *text;
	size_t *origin; /* for each byte and the final NUL, its offset in the original text */
};

/* Begins with a copy of the text. */
struct sim_unescaped sim_unescaped_new(const char *text);
void sim_unescaped_destroy(struct sim_unescaped *u);
/* Decodes one level of escapes, and leaves invalid ones. Returns whether there were any. */
bool sim_unescape(struct sim_unescaped *u);

#endif
