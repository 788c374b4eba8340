/* bat_private.h - what the parts of the BAT import share. */
#ifndef SIM_ADMIN_BAT_BAT_PRIVATE_H
#define SIM_ADMIN_BAT_BAT_PRIVATE_H

#include <stdint.h>

#include "sim/admin/bat/bat.h"
#include "sim/base/data.h"
#include "sim/base/progress.h"

#define BAT_KEY_SIZE  128
#define BAT_VALUE_MAX 255 /* bytes in a cell that is not free text */
#define BAT_NAME_SIZE 320 /* a number with its partition */

#define BAT_ASSUMED_NODE "ccm1"
#define BAT_UNKNOWN_FILE "neither the name nor the heading is recognized"

/* ---- bat_heading.c: file names and headings ------------------------------------------ */

enum bat_file {
#define BAT_FILE(id, kind, names, signatures) BAT_##id,
#include "sim/admin/bat/bat_file.def"
#undef BAT_FILE
	BAT_FILES, /* also: a file that is not imported */
};

enum bat_field {
#define BAT_COLUMN(id, files, part, type, target, headings) BAT_F_##id,
#include "sim/admin/bat/bat_column.def"
#undef BAT_COLUMN
	BAT_F_RECORDS,			  /* the first of those that common/db/db_field.def gives */
	BAT_FIELDS = BAT_F_RECORDS + 128, /* also: a column that is not read */
};

enum bat_part { BAT_PART_KEY, BAT_PART_ONE, BAT_PART_LIST, BAT_PART_LINE, BAT_PART_NUMBER };

enum bat_type {
	BAT_TYPE_TEXT,
	BAT_TYPE_NAME,
	BAT_TYPE_FLAG, /* "t" or "f" if it is valid */
	BAT_TYPE_DIGITS,
	BAT_TYPE_DN,
	BAT_TYPE_PATTERN,
	BAT_TYPE_DESTINATION,
	BAT_TYPE_VOICE_MAIL, /* this and MARK are kept only if they are set */
	BAT_TYPE_MARK,
};

struct bat_column {
	uint64_t files; /* a bit for each enum bat_file */
	enum bat_part part;
	enum bat_type type;
	const char *target;
	const char *headings;
};
/* Complete after the first call of bat_field_of. Unused entries, such as the last, have no files. */
extern struct bat_column bat_columns[BAT_FIELDS];

/* Reduces a name to lowercase letters and digits, and removes variations such as "Cisco Unified". */
void bat_key(const char *text, size_t n, char key[BAT_KEY_SIZE]);
/* The length of a heading without its number, which goes to *index (0 if it has none). */
size_t bat_heading_split(const char *heading, uint32_t *index);
/* *index is 0 for a single column, else its number. */
enum bat_field bat_field_of(enum bat_file file, const char *heading, uint32_t *index);
bool bat_has_key(enum bat_file file, char *const *cells, size_t n);
/* Whether the cluster, its devices and its dial plan can be imported without the file. */
bool bat_is_optional(enum bat_file file);
/* The first heading of the file's key, for messages. */
void bat_key_heading(enum bat_file file, char heading[BAT_KEY_SIZE]);

const struct admin_kind *bat_kind(enum bat_file file);
enum bat_file bat_file_of_kind(const struct admin_kind *kind);
/* If no file has that name, *why is the reason for not importing it, or NULL if it is unknown. */
enum bat_file bat_file_named(const char *path, const char **why);
enum bat_file bat_file_guessed(const char *path, char *const *cells, size_t n);
/* The type of an update file, whose first column is a key that only one type has; or BAT_FILES. */
enum bat_file bat_file_updated(char *const *cells, size_t n);
/* A bit for each type that has all these columns, including its key. */
uint64_t bat_files_fitting(char *const *cells, size_t n);
/* Writes the names of such files, as "css.csv, phone.csv". */
void bat_file_names(uint64_t which, char *text, size_t size);
/* Whether CUCM may have given a file that name, which then consists of letters. */
bool bat_is_cucm_name(const char *name);

/* ---- bat_cell.c: the rows that were read --------------------------------------------- */

struct bat_slot {
	enum bat_field field;
	uint32_t index;
	size_t column; /* from 0 */
	const char *heading;
};

struct bat_cell {
	const struct bat_slot *slot;
	const char *text; /* not empty */
};

enum bat_outcome { BAT_UNCHANGED, BAT_CHANGED, BAT_ADDED, BAT_SKIPPED, BAT_OUTCOMES };

struct bat_row {
	struct bat_row *next;		/* of the same enum bat_file; omits invalid rows */
	struct bat_row *next_read;	/* of the whole export */
	const char *invalid;		/* why it is left out, or NULL */
	const struct bat_slot *culprit; /* the column that makes it invalid, or NULL */
	const struct bat_table *table;
	size_t number, line;
	enum bat_outcome outcome; /* of an object that is written in several steps */
	size_t n;
	struct bat_cell cells[]; /* in the order of their slots */
};

/* What the input says about the objects of a type. */
enum bat_coverage {
	BAT_ABSENT,
	BAT_UPDATES, /* it has only some of their columns */
	BAT_DEFINES,
	BAT_DAMAGED, /* some of its keys may not have been read */
};

struct bat_table {
	enum bat_file file;
	const char *name;
	struct bat_slot *slots; /* by index, then field; NULL in the table of a placeholder */
	size_t n;
	struct bat *bat;
	const char *section; /* of gateway.csv, or NULL */
	enum bat_coverage coverage;
	bool is_narrow;	      /* it has so few columns that it may be an update */
	bool has_empty_lists; /* its lists without columns have no members */
};

/* "" if the cell is empty, NULL if the table has no such column. */
const char *bat_get(const struct bat_row *row, enum bat_field field, uint32_t index);
/* Whether the table has such a column, and the row has a value or the flag "t" in it. */
bool bat_has(const struct bat_row *row, enum bat_field field, uint32_t index);
bool bat_is_set(const struct bat_row *row, enum bat_field field, uint32_t index);
/* The position of the first slot that is not less than the given one, or table->n. */
size_t bat_slot_from(const struct bat_table *table, enum bat_field field, uint32_t index);

/* Replaces control characters, such as the line breaks of a description, by single spaces. */
void bat_flatten(char *text);
/* Converts a cell in place; *value is the result, "" for no value.
 * Returns NULL, or the end of a message about *value. */
const char *bat_clean(const struct bat_column *column, char *text, const char **value);
/* Whether a cell of a column that is not read looks like CUCM's default. */
bool bat_is_default(const char *text);

/* A cell, for messages. */
struct bat_place {
	const struct bat_row *row;
	enum bat_field field;
	uint32_t index;
};
/* Puts the place before the message in *e, or before a new one, and keeps both for bat_reject.
 * Returns the code. */
int bat_locate(struct bat_place at, struct db_error *e);
__attribute__((format(printf, 3, 4))) int bat_fail(struct bat_place at, struct db_error *e,
						   const char *format, ...);
/* Marks the error as one that no single row causes; see bat_is_ambiguous. Returns the code. */
int bat_ambiguous(struct db_error *e);

/* ---- bat.c --------------------------------------------------------------------------- */

struct bat_lacking;
struct bat_number;
struct bat_settings;

struct bat {
	struct sim_memory *memory;
	struct bat_row *rows[BAT_FILES], *last[BAT_FILES];
	struct bat_row *first_read, *last_read;
	size_t files_n, rows_n, invalid_n, bytes;
	enum bat_coverage coverage[BAT_FILES];
	uint64_t selected; /* a bit for each file that header.txt names */
	uint64_t offered;  /* for each that the input has in any form */
	uint64_t headed;   /* for each whose heading was read */
	bool is_single_file;
	bool skips_invalid, could_skip;
	struct bat_place fault; /* these three are from the last bat_locate */
	const struct bat_slot *fault_slot;
	struct db_error cause;
	json_t *input;		      /* the parts of the report that reading produces */
	struct db_error unrecognized; /* about the first optional file without a heading */
	struct sim_progress progress;

	/* Of one bat_write. The JSON objects serve as hash tables. */
	struct admin *admin;
	unsigned flags;
	bool modified;
	json_t *report;
	json_t *notes;		/* reason -> { section, names } */
	json_t *counts;		/* object type -> a number for each enum bat_outcome */
	json_t *names;		/* what a reference is called -> spelling -> stored name */
	json_t *seen;		/* key of a row -> its place */
	json_t *assumed_css;	/* names of placeholders */
	json_t *controllers;	/* user -> devices whose rows name the user */
	json_t *not_imported;	/* devices */
	json_t *listed;		/* the full keys of the objects that the export has */
	json_t *stock;		/* and of those that a new database has */
	json_t *references;	/* the names that cells refer to */
	json_t *removed, *kept; /* object type -> keys */
	struct bat_lacking *lacking;
	bool complete;	       /* see bat_is_complete */
	bool removes;	       /* the flags allow removing objects */
	bool compares;	       /* stored objects are looked up in `listed` */
	bool had_objects;      /* the database was not new */
	bool knows_origins;    /* it has had a complete export, so other objects are the user's */
	bool is_other_cluster; /* the export has none of its groups, pools and phones */
	struct bat_number *numbers;
	struct bat_settings *settings;
	size_t comparisons;  /* of names, by bat_suggest */
	bool was_configured; /* the database had devices or device pools */
	bool names_fixed;    /* no object is added or renamed, so bat_each keeps the names */
	bool plain_plus;     /* the database has numbers that start with an unescaped + */
};

/* Shows the progress on a terminal, at most five times a second. total is 0 if it is unknown. */
void bat_progress(struct bat *bat, const char *doing, size_t done, size_t total);
/* Calls `each` for all rows of a file type. */
int bat_each(struct bat *bat, enum bat_file file,
	     int (*each)(struct bat *bat, struct bat_row *row, struct db_error *e),
	     struct db_error *e);

/* ---- bat_invalid.c ------------------------------------------------------------------- */

/* Takes the result of reading or writing a row, before which bat->fault.row was cleared. Returns 0
 * instead if the error is the row's and invalid rows are skipped. */
int bat_reject(struct bat *bat, const struct bat_row *row, int rc, struct db_error *e);
/* Removes the rejected rows from bat->rows. */
void bat_drop_invalid(struct bat *bat);
int bat_report_invalid(struct bat *bat, struct db_error *e);

/* ---- bat_report.c -------------------------------------------------------------------- */

/* Adds a name to the list under a reason. A NULL name leaves the reason without a list. */
void bat_skipped(struct bat *bat, const char *reason, const char *name);
void bat_warn(struct bat *bat, const char *reason, const char *name);
/* The same with a topic: "placeholder" comes first in the summary, and "minor" needs --verbose. */
void bat_warn_as(struct bat *bat, const char *topic, const char *reason, const char *name);
void bat_skipped_minor(struct bat *bat, const char *reason, const char *name);
void bat_count(struct bat *bat, const struct admin_kind *kind, enum bat_outcome outcome);
/* Reports what the export lacks. `kind` is the name of an object type, or "member". */
void bat_removed(struct bat *bat, const char *kind, const char *key);
void bat_kept(struct bat *bat, const struct admin_kind *kind, const char *key);
/* Text from a file as a JSON string that is safe to print. */
json_t *bat_string(const char *text, size_t n);

/* ---- bat_object.c: writing one object ------------------------------------------------ */

struct bat_draft {
	struct admin_object object;
	struct bat_place at[ADMIN_COLUMNS_MAX];
	enum bat_outcome outcome;
	uint64_t lists;	  /* a bit for each column from bat_set_list */
	bool same_lists;  /* those are as stored */
	bool invented;	  /* no row describes it */
	bool first_lists; /* it has only the lists of an object that this import has added */
	char name[BAT_NAME_SIZE]; /* the key, once it is saved */
};

void bat_draft(struct bat_draft *d, const struct admin_kind *kind);
void bat_set(struct bat_draft *d, const char *column, const char *text, struct bat_place at);
/* Copies the cells of a part (ONE includes KEY) into the columns that have no value yet. */
int bat_copy(struct bat *bat, struct bat_draft *d, const struct bat_row *row, enum bat_part part,
	     uint32_t index, struct db_error *e);
/* Adds the object or updates it, and sets its outcome. */
int bat_save(struct bat *bat, struct bat_draft *d, struct db_error *e);
/* bat_save for the object of a row: rejects a duplicate, reports marks and counts the outcome. */
int bat_save_row(struct bat *bat, struct bat_draft *d, const struct bat_row *row,
		 struct db_error *e);
/* Rejects a key that an earlier row had in the same name space. */
int bat_unique(struct bat *bat, const char *space, const char *key, struct bat_place at,
	       struct db_error *e);
/* Whether an object of that type and name has been saved from a row. */
bool bat_is_listed(const struct bat *bat, enum bat_file file, const char *name);
/* Rejects an existing object unless BAT_UPDATE is set. */
int bat_may_exist(const struct bat *bat, const struct bat_draft *d, struct db_error *e);
/* Warns of the unsupported settings at that index. */
void bat_marks(struct bat *bat, const struct bat_row *row, uint32_t index, const char *name);
/* Joins an array of names with commas. The result lives as long as the import. */
const char *bat_join(struct bat *bat, const json_t *names);

/* ---- bat_setting.c: missing columns -------------------------------------------------- */

/* Records which settings a table has given to an object that was saved. */
int bat_note_settings(struct bat *bat, const struct bat_table *table, const struct bat_draft *d,
		      struct db_error *e);
int bat_report_settings(struct bat *bat, struct db_error *e);

/* ---- bat_placeholder.c --------------------------------------------------------------- */

/* The file that defines the objects, if they can have placeholders, else BAT_FILES. */
enum bat_file bat_file_of(enum admin_reference reference);
/* CUCM has these partitions from the start, and an export can omit them. */
bool bat_is_built_in(const char *partition);
bool bat_can_invent(const struct bat *bat, enum admin_reference reference, const char *name);
int bat_invent(struct bat *bat, enum admin_reference reference, const char *name,
	       struct bat_place at, struct db_error *e);
/* Records and reports an existing object as a placeholder. */
int bat_mark_placeholder(struct bat *bat, enum admin_reference reference, const char *name,
			 struct db_error *e);
/* Warns if a name that does not exist resembles one that does. */
void bat_suggest(struct bat *bat, enum admin_reference reference, const char *name,
		 struct bat_place at);
/* The placeholders ({ kind, name }) that are in use, but that the export does not name (json_decref). */
json_t *bat_used_elsewhere(struct bat *bat, const json_t *placeholders);
/* Removes those that nothing uses and that the export does not list. */
int bat_remove_unused(struct bat *bat, const json_t *placeholders, struct db_error *e);

/* ---- bat_name.c: references ---------------------------------------------------------- */

void bat_lower(const char *text, char lower[BAT_NAME_SIZE]);
/* The stored spelling of a name, or NULL. The names are read once in each bat_each. */
const char *bat_find(struct bat *bat, enum admin_reference reference, const char *name);
/* The same for the cell at a place, as *name: "" or NULL as from bat_get. A name that does not
 * exist gets a placeholder or is an error. */
int bat_need(struct bat *bat, enum admin_reference reference, struct bat_place at,
	     const char **name, struct db_error *e);
/* For the key of a row: the stored spelling of a group, pool, partition or search space, else `name`. */
const char *bat_own_name(struct bat *bat, enum bat_file file, const char *name);
/* A number that starts with \+, as the database spells it. */
const char *bat_spelling(struct bat *bat, const char *dn, const char *partition);
/* "1000" or "1000/Internal". */
void bat_number_name(const char *dn, const char *partition, char name[BAT_NAME_SIZE]);

/* ---- the steps of bat_write, in order ------------------------------------------------ */

int bat_write_cluster(struct bat *bat, struct db_error *e);  /* bat_cluster.c */
int bat_write_classes(struct bat *bat, struct db_error *e);  /* bat_plan.c */
int bat_write_users(struct bat *bat, struct db_error *e);    /* bat_user.c */
int bat_write_devices(struct bat *bat, struct db_error *e);  /* bat_device.c */
int bat_write_trunks(struct bat *bat, struct db_error *e);   /* bat_trunk.c */
int bat_write_patterns(struct bat *bat, struct db_error *e); /* bat_plan.c */
int bat_write_hunting(struct bat *bat, struct db_error *e);  /* bat_hunt.c */
int bat_write_media(struct bat *bat, struct db_error *e);    /* bat_media.c */
int bat_write_rights(struct bat *bat, struct db_error *e);   /* bat_user.c */
int bat_finish_classes(struct bat *bat, struct db_error *e); /* bat_placeholder.c */
int bat_finish_cluster(struct bat *bat, struct db_error *e); /* bat_cluster.c */
int bat_check_plus(struct bat *bat, struct db_error *e);     /* bat_plus.c */

/* bat_login.c. The last two also update the row's outcome. */
int bat_write_services(struct bat *bat, struct db_error *e);
int bat_write_profile(struct bat *bat, struct bat_row *row, struct db_error *e);
int bat_subscribe(struct bat *bat, struct bat_row *row, const char *phone, struct db_error *e);
int bat_write_user_profiles(struct bat *bat, struct bat_row *row, const char *user,
			    struct db_error *e);

/* bat_node.c. The stored name of a node, or "". */
int bat_find_node(struct bat *bat, const char *name, char node[DB_NAME], struct db_error *e);
/* A CallManager name without CM_. */
const char *bat_host_of(const char *callmanager);
/* Renames the nodes that the export reveals to be its servers. */
int bat_adopt_nodes(struct bat *bat, struct db_error *e);
/* Whether a new server may be a node that is inferred from a group member under another name. */
int bat_may_be_inferred(struct bat *bat, const struct bat_row *server, bool *inferred,
			struct db_error *e);
/* Turns the placeholder node, if there is one, into a real node. */
int bat_replace_placeholder(struct bat *bat, const char *name, const char *description,
			    struct bat_place at, bool *replaced, struct db_error *e);
/* Removes it if the imported groups have left it unused. */
int bat_remove_placeholder(struct bat *bat, struct db_error *e);

/* bat_cluster.c. The node of a CallManager name, or "". */
int bat_node_of(struct bat *bat, const char *callmanager, char node[DB_NAME], struct db_error *e);
/* The same for a cell. A CallManager that does not exist gets a node or is an error. */
int bat_need_node(struct bat *bat, struct bat_place at, char node[DB_NAME], struct db_error *e);
/* Whether a row of server.csv is skipped for that reason. */
bool bat_lacks_callmanager(const struct bat *bat, const struct bat_row *server);
/* The first node that runs CallManager; creates one if there is none. */
int bat_first_node(struct bat *bat, char node[DB_NAME], struct db_error *e);

/* bat_number.c. Several rows can describe one number: all are collected, then it is written. */
int bat_collect_numbers(struct bat *bat, struct bat_row *row, struct db_error *e);
int bat_write_numbers(struct bat *bat, struct db_error *e);
/* Writes the lines of a device, and updates the row's outcome. */
int bat_write_lines(struct bat *bat, struct bat_row *row, const char *device, struct db_error *e);
void bat_forget_numbers(struct bat *bat);

#endif
