/*
 * names.h - names in matchers that the topology does not have.
 *
 * Such a name is valid if the scenario introduces it anywhere, even later: by adding it, or by using it on
 * purpose, as in a login of an unknown user. So the error is held back until the scenario has ended.
 */
#ifndef SIM_SCRIPT_NAMES_H
#define SIM_SCRIPT_NAMES_H

#include "sim/script/engine.h"

/* Bits, so that they can be combined. */
enum name_kind {
	NAME_DEVICE = 1 << 0,
	NAME_NODE = 1 << 1,
	NAME_USER = 1 << 2,
	NAME_NUMBER = 1 << 3,
	NAME_PARTITION = 1 << 4,
	NAME_CLUSTER = 1 << 5,
	NAME_NODE_ID = 1 << 6,
	NAME_SIP = 1 << 7, /* a device that uses this protocol */
	NAME_SCCP = 1 << 8,
	NAME_QUERIED = 1 << 9, /* a phone that seen() or on() asks for events of its own protocol */
};

/* name may be NULL. */
void names_introduce(struct engine *e, unsigned kinds, const char *name);
/* The same for text and each word in it. */
void names_introduce_words(struct engine *e, unsigned kinds, const char *text);
/* Introduces the names in the arguments of an action that is about to be performed. */
void names_before_action(struct engine *e, const struct sim_call *call);
/* Can that argument introduce a name? */
bool names_in_argument(const struct sim_verb *verb, unsigned i);
/* Requires that the topology has the name, or that the scenario introduces it. */
void names_check(lua_State *L, enum name_kind kind, const char *name);
/* Holds back an error about culprit at the current line. It is dropped if name is introduced as one of
 * kinds. */
__attribute__((format(printf, 5, 6))) void names_require(lua_State *L, unsigned kinds,
							 const char *name, const char *culprit,
							 const char *format, ...);
/* Reports the first error that is still held back. After a polling loop, the check pass leaves computed
 * names to the run. */
void names_resolve(struct engine *e);
void names_free(struct engine *e);

/* A pattern with wildcards is taken to match every number that begins like it. */
bool names_number_fits(const char *pattern, const char *number);
/* Is it a directory number, a park number or a hunt pilot? */
bool names_has_number(const struct sim_topology *t, const char *number);

#endif
