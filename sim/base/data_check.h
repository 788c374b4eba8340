/*
 * data_check.h - finds what Lua accepts in a data file but reads differently than it was meant:
 * repeated keys, unquoted names, numbers that lose digits, and curly quotes.
 *
 * A finding is an error if the result cannot have been intended, and otherwise a warning on standard
 * error. That often depends on the field, so readers report how they use one. The functions of data.h
 * do this themselves. All findings are reported when sim_data_read ends.
 */
#ifndef SIM_BASE_DATA_CHECK_H
#define SIM_BASE_DATA_CHECK_H

#include "sim/base/data.h"

/* ---- for readers; these refer to the table on top of the stack ----------------------- */
/* The field is a string, so a number in it must read as it is written. */
void data_check_text(struct sim_data *d, const char *key);
/* The field is a number, whose spelling does not matter. */
void data_check_number(struct sim_data *d, const char *key);
/* The field is a boolean with this default. */
void data_check_flag(struct sim_data *d, const char *key, bool none);
/* Whether the field is an unquoted name. */
bool data_is_unquoted(struct sim_data *d, const char *key);
/* The field has a default, which may be what an unquoted name in it was meant to be. */
void data_check_default(struct sim_data *d, const char *key);
/* The length of a list, or 0 for nil. Reports entries that have a key or follow a gap. */
size_t data_list_length(struct sim_data *d, const char *what);
/* The unusual spelling of a constant number, or NULL. The caller takes over checking it. */
const char *data_take_spelling(lua_State *L, const char *key, size_t *n);

/* ---- for sim_data_read --------------------------------------------------------------- */
struct data_check;
/* Borrows the code, which is valid Lua. Pushes its environment, and the argument for *rewritten. That
 * is the code to run instead, or NULL. Returns NULL with d->err if the code has too many fields. */
struct data_check *data_check_begin(struct sim_data *d, const char *code, const char **rewritten);
/* Takes the result of the reading, reports the findings, and returns the final result. */
int data_check_end(struct data_check **check, int result);
/* Sets the error for code that returns more values after its table, and returns -1. */
int data_ends_early(const struct sim_data *d, const char *code);
/* Adds the fix to the error that Lua gave for the code, if the cause is a common one. */
void data_explain(const struct sim_data *d, const char *code, bool compiled);

#endif
