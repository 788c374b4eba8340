/* topology_outline.h - where the sections and entries of a topology are in its source. An entry that
 * the file computes is not in the outline. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_OUTLINE_H
#define SIM_TOPOLOGY_TOPOLOGY_OUTLINE_H

#include "sim/base/lua_token.h"

/* A field of a table constructor. */
struct outline_item {
	struct sim_lua_token
		section;	   /* the name of the table; empty for the one that is returned */
	struct sim_lua_token name; /* the key of the field, or else its first element */
	size_t position;	   /* from 1; 0 if it has a key */
	const char *at, *end;
	int first, last; /* lines */
};

struct outline {
	char *code;
	struct outline_item *items;
	size_t n;
};

/* The source must be valid Lua. */
void outline_scan(struct outline *o, const char *source);
void outline_free(struct outline *o);

/* Whether the token is the word, in quotes or not. The word may be NULL. */
bool outline_is(const struct sim_lua_token *token, const char *word);
/* The entry that matches best, or NULL. Without a name and a position, the section itself. */
const struct outline_item *outline_find(const struct outline *o, const char *section,
					const char *name, size_t position);
/* The line of the word in the item, or the item's first line. */
int outline_line(const struct outline_item *item, const char *word);

#endif
