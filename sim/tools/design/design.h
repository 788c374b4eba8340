/*
 * design.h - edits of a cluster in the terms of its map, and the step that the Design page runs.
 *
 * An edit is a series of `rehome admin` commands. It is described by one of these objects:
 *
 *	{ "op": "add", "kind": "site" }
 *	{ "op": "add", "kind": "server" | "pool" | "application" | "gateway" | "router", "site": NAME }
 *	{ "op": "add", "kind": "phones" | "ports", "pool": NAME, "count": N }
 *	{ "op": "rename", "kind": KIND, "name": NAME, "to": NAME }
 *	{ "op": "remove", "kind": KIND, "name": NAME, "with_dependents": BOOL }
 *	{ "op": "move", "kind": "server" | "pool" | "application", "name": NAME, "site": NAME }
 *	{ "op": "servers", "kind": "pool" | "application", "name": NAME, "servers": [ NODE, ... ] }
 *	{ "op": "admin", "commands": [ [ WORD, ... ], ... ] }
 *
 * KIND is "server", "site", "pool", "device", "gateway" (also a trunk), "application" or "router", whose
 * NAME is its site. The main site is "main". An addition takes an optional "name".
 */
#ifndef SIM_TOOLS_DESIGN_DESIGN_H
#define SIM_TOOLS_DESIGN_DESIGN_H

#include <jansson.h>

struct db;
struct sim_error;

/*
 * Makes an edit. Call it after db_begin. If it returns -1 with a message, it has changed nothing.
 * Adds these members to result:
 *
 *	done		a phrase that can follow "you": "added ccm2 to pool Boston"
 *	commands	the words of each `rehome admin` command that it ran
 *	object		{ kind, name } of what was added or renamed
 *	dependents	after a refused removal, phrases: "pool Boston, with 8 phones"
 *	removable	after a refused removal, whether "with_dependents" would work
 */
int design_edit(struct db *db, const json_t *edit, json_t *result, struct sim_error *err);

/*
 * A step of the page. The request is { "text": FILE.lua, "original": FILE.db or null, "edit": EDIT or
 * null }. Builds a database from the text, or from a copy of the original to which the text is applied,
 * and makes the edit. If FILE.lua does not exist, the text is the original's. With an original, the
 * database is left in the file `database`. Returns the members of design_edit, and:
 *
 *	text		the database as a topology
 *	rewrites	whether the given text has anything but layout that "text" would not keep
 *	dropped		sentences about the settings of the given text that a database does not store
 *	unsaved		sentences about what a topology cannot express
 *	changes		with an original, a line for each change to it, and indented ones for its details
 *	error		the message, if the step failed
 */
json_t *design_step(const json_t *request, const char *database);

#endif
