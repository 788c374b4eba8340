/* verb_setup.h - what must happen before the example of a command can run. */
#ifndef TESTS_LIB_VERB_SETUP_H
#define TESTS_LIB_VERB_SETUP_H

#include <jansson.h>

#include "sim/verb/verb.h"

/* Whether the example uses the topology sip-lab. The others use the topology examples. */
bool verb_setup_needs_sip_lab(const struct sim_verb *verb);
/* Statements of a scenario, separated by semicolons. The cluster must settle after each. */
const char *verb_setup_acts(const struct sim_verb *verb);
/* The same as a new array of command lines without "rehome", beginning with the one that starts the
 * application ivr or the outside phone. */
json_t *verb_setup_lines(const struct sim_verb *verb);

#endif
