/*
 * secret.h - keeps passwords out of free text that is shown or saved.
 *
 * Whatever reads a password adds it here, and whatever passes a user's text on to a report or a log
 * hides it. A secret is recognized by its value, or by the name in front of it (secret_syntax.h).
 * Values are known for the life of the process. All functions are thread-safe and accept NULL.
 *
 * Signals need none of this; see common/msg/secret.h.
 */
#ifndef SIM_BASE_SECRET_H
#define SIM_BASE_SECRET_H

#include <stddef.h>

struct json_t;

#define SIM_HIDDEN "***"

enum sim_text_kind {
	SIM_TEXT_PROSE,	  /* a password such as "wrong" is not hidden as a word of a sentence */
	SIM_TEXT_SOURCE,  /* prose that also has command lines: a scenario with its comments */
	SIM_TEXT_COMMAND, /* a command line */
	SIM_TEXT_OUTPUT,  /* of a program, which may also have encoded a password */
};

void sim_secret_add(const char *value);
/* Adds the value if the field, option or variable is a secret one. */
void sim_secret_add_field(const char *name, const char *value);
/* Adds the secrets that a command line or a scenario gives by name. */
void sim_secret_add_from(const char *text);
/* The same for the words of a command, or an environment. NULL ends the list. */
void sim_secret_add_from_words(const char *const *words);
/* Declares the name of a user, or a phone's number. Reports show these everywhere, so a default
 * password, which equals one, is hidden only after the name of its field. */
void sim_secret_exempt(const char *name);

/* Returns a copy with SIM_HIDDEN for each secret, which the caller frees. */
char *sim_secret_hide(const char *text, enum sim_text_kind kind);
/* The same in place. */
void sim_secret_hide_in(char *text, size_t size, enum sim_text_kind kind);
/* The same for all strings in a JSON value, as prose. */
void sim_secret_hide_json(struct json_t *value);
/* The same for a scenario. Also hides the strings from which it builds a secret. */
char *sim_secret_hide_lua(const char *source);

#endif
