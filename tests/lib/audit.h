/* audit.h - runs `rehome audit --json` for tests, in the place of rehome.h. */
#ifndef TESTS_LIB_AUDIT_H
#define TESTS_LIB_AUDIT_H

#include <jansson.h>

#include "sim/tools/audit/output/view.h"
#include "tests/lib/rehome.h"

/* rehome_set_up, and makes the place the working directory. */
void audit_set_up(void);
/* Writes a topology with these fields to lab.lua, and creates lab.db from it. */
void audit_lab(const char *fields);
/* Like audit_lab, but writes only lab.lua. */
void audit_topology(const char *fields);
#define AUDIT_ANY_VERDICT (-1)
#define AUDIT_NO_LOSS	  (-2) /* passed, or unknown */
/* Requires that exit status, a verdict that agrees with it and with the findings, and a CUCM menu in
 * every finding. The result is valid until the next call. */
const json_t *audit_json(int status, const char *options);
/* The element of an array member whose `key` is `text`; the test fails if there is none. */
const json_t *audit_element(const json_t *object, const char *array, const char *key,
			    const char *text);
/* Asserts the compact JSON text of a member, with ' for ". */
void audit_assert(const json_t *object, const char *key, const char *expected);

#endif
