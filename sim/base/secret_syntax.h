/*
 * secret_syntax.h - finds the values that a text gives to secret names.
 *
 * This finds what Rehome cannot know by value, such as the password of an application's own database:
 *
 *	password = "x"    --db-password x    passwd=x;    "token": "x"    <pin>x</pin>    //user:x@host
 */
#ifndef SIM_BASE_SECRET_SYNTAX_H
#define SIM_BASE_SECRET_SYNTAX_H

#include "sim/base/secret.h"

struct sim_span {
	const char *at;
	size_t n;
};

/* Whether a field, option or variable of this name holds a password, a PIN, a token or a hash. */
bool sim_secret_is_name(const char *name, size_t n);
/* The first such value in the text; `at` is NULL if there is none. */
struct sim_span sim_secret_find_named(const char *text, enum sim_text_kind kind);

#endif
