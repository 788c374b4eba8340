/*
 * definitions.h - scenarios and topologies, described for lua-language-server (LuaLS).
 *
 * The text is generated from the tables of commands, events and topology fields, and from
 * language.def. The editor of the web page reads it too (sim/browser/page/complete.js).
 */
#ifndef SIM_SCRIPT_DEFINITIONS_H
#define SIM_SCRIPT_DEFINITIONS_H

#include <stdio.h>

/* The comment that gives the table of a topology its type. It goes directly before `return`. */
#define DEFINITIONS_TOPOLOGY "---@type rehome.topology"

void definitions_print(FILE *f);

/* Writes or refreshes the definitions in the folder of that file, and adds a .luarc.json if there is
 * none. Other files are never changed. Prints what the user has to do instead. */
void definitions_install(const char *beside);

#endif
