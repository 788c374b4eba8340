/* json_text.h - text of the cluster as JSON has it. */
#ifndef SIM_DATA_JSON_TEXT_H
#define SIM_DATA_JSON_TEXT_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

/* A string; bytes that are no UTF-8 become U+FFFD, for JSON cannot have them. NULL: null. */
json_t *sim_json_text(const char *text);
/* The string that is a member of an object, or "". */
const char *sim_json_string(const json_t *object, const char *key);
/* Appends to the array with that key, which it adds if necessary. Takes the value. */
void sim_json_append(json_t *object, const char *key, json_t *value);
/* What a command with --json prints: the whole value, for people too, and a line's end. Ends the value. */
void sim_json_print(FILE *out, json_t *value);
/* The same on one line, for a stream of values. */
void sim_json_print_line(FILE *out, json_t *value);

/* json_loadb for users' input: also accepts a byte order mark and Unicode spaces between tokens. */
json_t *sim_json_parse(const char *text, size_t n, size_t flags, json_error_t *error);
/* The same for a file of at most 16 MiB, read by sim_input_file. NULL with *err. */
struct sim_error;
json_t *sim_json_file(const char *path, struct sim_error *err);
/* Accepts a whole number in any spelling: 30, 30.0, 3e1. Otherwise returns false and stores 0. */
bool sim_json_integer(const json_t *json, json_int_t *value);
/* For a member that holds a name or a number: trims a string, and converts a whole number to one. */
void sim_json_token(json_t *object, const char *key);

#endif
