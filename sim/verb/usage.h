/* usage.h - how commands and their arguments are written in help and errors. */
#ifndef SIM_VERB_USAGE_H
#define SIM_VERB_USAGE_H

#include "sim/verb/verb.h"

#define SIM_USAGE_SIZE 1500

/* The short form of an option, such as "-j", or NULL. */
const char *sim_arg_short(const struct sim_arg *arg);
/* The name that users see. It differs for plug and unplug, whose JSON key is "phone". */
const char *sim_arg_title(const struct sim_arg *arg);
/* "TARGET", "--json" or "-j, --jobs N". */
void sim_arg_label(const struct sim_arg *arg, char *buf, size_t size);
/* The argument's help, followed by its valid values if they are fixed. */
void sim_arg_describe(const struct sim_arg *arg, char *buf, size_t size);

/* sim_verb_usage without the options. */
void sim_usage_brief(const struct sim_verb *verb, char *buf, size_t size);
/* prefix and sim_verb_usage, broken between arguments into lines of at most 80 columns. */
void sim_usage_wrapped(const struct sim_verb *verb, const char *prefix, char *buf, size_t size);
/* Appends the usage to an error message, on separate lines if it is long. Returns -1. */
int sim_usage_append(const struct sim_verb *verb, const char *prefix, struct sim_error *err);
/* Respells "set_line: max_calls ..." at the start of an error message for the command line. */
void sim_usage_hyphenate(const struct sim_verb *verb, struct sim_error *err);

#endif
