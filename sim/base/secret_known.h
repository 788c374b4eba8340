/* secret_known.h - what secret_lua.c needs to know about the values that secret.c holds. */
#ifndef SIM_BASE_SECRET_KNOWN_H
#define SIM_BASE_SECRET_KNOWN_H

#include "sim/base/secret.h"

/* Like sim_secret_hide(), but by value only. */
char *sim_secret_hide_known(const char *text, enum sim_text_kind kind);
/* The secrets that are not in the text. The caller frees the array, but not its strings. */
const char **sim_secret_missing(const char *text, size_t *n);
bool sim_secret_is_exempt(const char *text);

#endif
