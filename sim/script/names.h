/*
 * names.h - names in matchers that the topology does not have.
 *
 * Such a name is valid if the scenario introduces it anywhere, even later: by adding it, or by using it on
 * purpose, as in a login of an unknown user. So the error is held back until the scenario has ended.
 */
#ifndef SIM_SCRIPT_NAMES_H
#define SIM_SCRIPT_NAMES_H

#include "sim/script/engine.h"

enum name_kind { NAME_DEVICE, NAME_NODE, NAME_USER, NAME_NUMBER, NAME_PARTITION, NAME_CLUSTER };

/* Introduces text and each word in it. text may be NULL. */
void names_introduce(struct engine *e, const char *text);
bool names_introduced(const struct engine *e, const char *name);
/* Can that argument introduce a name? */
bool names_in_argument(const struct sim_verb *verb, unsigned i);
/* Requires that the topology has the name, or that the scenario introduces it. */
void names_check(lua_State *L, enum name_kind kind, const char *name);
/* Holds back an error about culprit at the current line. It is dropped if name is introduced. */
__attribute__((format(printf, 4, 5))) void
names_require(lua_State *L, const char *name, const char *culprit, const char *format, ...);
/* Reports the first error that is still held back. After a polling loop, the check pass leaves computed
 * names to the run. */
void names_resolve(struct engine *e);
void names_free(struct engine *e);

#endif
