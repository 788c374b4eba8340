/* bat_update.h - the parts of the BAT import that deal with what the database already has: what an
 * export replaces, and what a partial file leaves alone. Functions return 0, or a code of DB_CODES
 * with *e. */
#ifndef SIM_ADMIN_BAT_BAT_UPDATE_H
#define SIM_ADMIN_BAT_BAT_UPDATE_H

#include "sim/admin/bat/bat_route.h"

#define BAT_FULL_KEY_SIZE (2 * BAT_NAME_SIZE)

/* ---- bat_scope.c: how much of a cluster the input describes -------------------------- */

/* Records what a table says about its type. A later table can only raise the coverage. */
void bat_cover(struct bat *bat, enum bat_file file, enum bat_coverage coverage);
/* BAT_UPDATES or BAT_DEFINES, by the table's columns. */
enum bat_coverage bat_coverage_of(const struct bat_table *table);
/* Whether a table with that many columns in all has few enough for an update file. */
bool bat_is_narrow(const struct bat_table *table, size_t columns);
/* Lowers the coverage of the types whose files are narrow and name only stored objects. */
void bat_find_updates(struct bat *bat);
/* Reads header.txt, which names the files that were selected for an export. */
void bat_read_contents(struct bat *bat, FILE *in);
/* Whether the export has a table of contents that omits the file. */
bool bat_was_deselected(const struct bat *bat, enum bat_file file);
/* Whether the input lists or has one of these files (a bit for each), but gave no table for it. */
bool bat_is_unread(const struct bat *bat, uint64_t files);
/* Whether the input is an export of a whole cluster. */
bool bat_is_complete(const struct bat *bat);
/* Whether a row replaces its object, so that lines and members without a column do not exist. */
bool bat_replaces(const struct bat_row *row);

/* ---- bat_listed.c: the objects that the export has ----------------------------------- */

/* The type and key of an object in one spelling. */
void bat_full_key(const struct admin_object *o, char key[BAT_FULL_KEY_SIZE]);
/* Lists the objects that rows name in their keys, including invalid rows. */
void bat_list_rows(struct bat *bat);
/* Lists an object that only writing identifies, such as a node. */
void bat_list_object(struct bat *bat, const struct admin_object *o);
void bat_list_name(struct bat *bat, enum bat_file file, const char *name);
bool bat_lists(const struct bat *bat, const struct admin_object *o);
/* Whether the database has the object that the key of a row names. */
bool bat_names_stored(struct bat *bat, const struct bat_row *row);
/* Whether any cell refers to an object of that name. */
bool bat_refers_to(struct bat *bat, const char *name);

/* ---- bat_lacking.c: the stored objects that the export lacks ------------------------- */

enum {
	BAT_LATE = 1,	    /* only writing shows whether the export has the object */
	BAT_OF_CLUSTER = 2, /* only a complete export lists all such objects */
	BAT_INSERTED = 4,   /* BAT has insert files for the type */
	BAT_NEVER_EMPTY = 8,
	BAT_SETTING = 16, /* one that was made in Rehome always stays */
};

struct bat_object_type {
	enum bat_file file;
	unsigned how;
	uint64_t others; /* a bit for each other file that can list such objects */
	const char *const
		*parts; /* SQL that removes what belongs to the object ?1; ends with NULL */
};

struct bat_lacking {
	struct bat_lacking *next;
	const struct bat_object_type *type;
	const char *pkid;
	const char *name; /* its first key */
	const char *key;  /* for messages */
	bool invented;	  /* by an import, because something referred to it */
	bool gone;
};

bool bat_is_late(const struct admin_kind *kind);
/* Finds the objects to remove, users of others first, among the types with or without BAT_LATE.
 * Fails if the input does not show whether they were deleted in CUCM. */
int bat_find_lacking(struct bat *bat, bool late, struct bat_lacking **list, struct db_error *e);
/* Reads the current key of an object into *o; its texts live as long as the import. */
int bat_read_key(struct bat *bat, const char *pkid, struct admin_object *o, struct db_error *e);
/* Records that an object came from an export. */
int bat_mark_imported(struct bat *bat, const char *pkid, struct db_error *e);

/* In a new database, the objects of the large tables are recorded all at once, by the second. */
bool bat_is_marked_at_end(const struct bat *bat, const struct admin_kind *kind);
int bat_mark_new_database(struct bat *bat, struct db_error *e);

/* ---- bat_remove.c: the first and one of the last steps of bat_write ------------------ */

int bat_begin_removal(struct bat *bat, struct db_error *e);
int bat_finish_removal(struct bat *bat, struct db_error *e);
/* Whether a name is the temporary one of an object that is about to be removed. */
bool bat_is_set_aside(const char *name);

/* ---- bat_partial.c: columns that a file lacks ---------------------------------------- */

/* Sets a list from the numbered columns that start at `first`, if the row says anything about it. */
void bat_set_list(struct bat_draft *d, const char *column, const char *members,
		  struct bat_place first);
bool bat_has_list(const struct bat_row *row, enum bat_field field);
/* Whether the row says that the list has no members beyond its columns. */
bool bat_ends_list(const struct bat_row *row, enum bat_field field);
/* Before a row removes a line or member of its object: fails if the file has no such column at
 * all, which may only have been left out. */
int bat_may_empty(struct bat_place at, const char *object, const char *part, struct db_error *e);
/* Compares the lists of a draft with the stored ones. Adds the members that the file has no column
 * for, and reports those that are removed. */
int bat_complete_lists(struct bat *bat, struct bat_draft *d, struct db_error *e);
/* If the file has no column for the second key, such as a partition, takes the stored object's. */
int bat_complete_key(struct bat *bat, struct bat_draft *d, struct db_error *e);
/* The number and partition of line `at.index`, if the file lacks either column. *dn is NULL if
 * there is no such line. */
int bat_complete_line(struct bat *bat, struct bat_place at, const char **dn, const char **partition,
		      struct db_error *e);
/* Whether the database has an object with that key, or of that type and name. */
bool bat_has_object(struct bat *bat, const struct admin_object *o);
bool bat_is_stored(struct bat *bat, enum bat_file file, const char *name);

/* ---- bat_unknown.c: names that do not exist ------------------------------------------ */

/* Records that a cell has such a name. `nearest` is a correction, or NULL. */
void bat_note_unknown(struct bat *bat, struct bat_place at, const char *nearest);
/* Before a cell or list replaces a stored value of an object: fails if it has such a name. */
int bat_may_replace(struct bat *bat, struct bat_place at, const char *object, struct db_error *e);
/* The same for each single value that a draft changes. */
int bat_check_unknown(struct bat *bat, const struct bat_draft *d, struct db_error *e);

/* ---- bat_device.c, bat_trunk.c: the keys of rows -------------------------------------- */

/* The name of a row's device or profile, or "" if it has none or an invalid one. */
void bat_device_name(const struct bat_row *row, char name[BAT_NAME_SIZE]);
/* The type of a row's device, or BAT_FILES if Rehome has none for it. */
enum bat_file bat_device_type(const struct bat_row *row, const char *name);
/* Whether a row of trunk.csv says that it is no SIP trunk. */
bool bat_is_other_trunk(const struct bat_row *row);

#endif
