/* text.h - a cluster as text: `rehome save FILE.lua` and `rehome apply`. See model.h. */
#ifndef SIM_TOOLS_TEXT_TEXT_H
#define SIM_TOOLS_TEXT_TEXT_H

#include <stdbool.h>
#include <stdio.h>

struct admin;
struct admin_placement;
struct db;
struct sim_command;
struct sim_error;

/* Writes the database as a topology, and to `unsaved` (or NULL) a line for each kind of thing that a
 * topology cannot express. Returns 1 if the text has a hash and 0 if not, or -1 with a message. */
int text_save(struct db *db, FILE *out, FILE *unsaved, struct sim_error *err);

struct text_changes {
	struct admin_placement
		*before; /* the CallManagers of the devices; the caller destroys it */
	size_t added, changed, removed;
	size_t unmade;	 /* differences that remain, because they cannot be made */
	bool parameters; /* one was set or removed */
	size_t skipped; /* objects that a topology cannot express, and that this one does not define */
	size_t kept;	/* objects that only --prune would remove */
	char examples[200]; /* of those */
};
/* Makes the database match a topology, and writes a line for each change. Without a text, the name is
 * that of a file or a built-in topology. Call it in a transaction, and roll back if it returns -1. */
int text_apply(struct admin *a, const char *name, const char *text, bool prune, FILE *out,
	       struct text_changes *changes, struct sim_error *err);

/* These return the exit status. */
int text_save_command(struct sim_command *command, struct sim_error *err);
int text_apply_command(struct sim_command *command, struct sim_error *err);

#endif
