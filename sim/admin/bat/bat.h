/*
 * bat.h - imports the CSV files of CUCM's Bulk Administration Tool (BAT).
 *
 *	struct bat *bat = bat_new();
 *
 *	rc = bat_read(bat, file, "phone.csv", NULL, &e);	for each file, in any order
 *	rc = bat_write(bat, &admin, BAT_UPDATE, &e);		within a transaction
 *	bat_print(bat_report(bat), false, stdout);
 *	bat_free(bat);
 *
 * Reading keeps only the cells that bat_column.def lists, so credentials are never stored or
 * printed. Writing uses the object types of kind.h. What Rehome does not model goes into the report
 * and is not an error. Functions return 0, or a code of DB_CODES with a message that names the file,
 * row and column. See docs/reference/import.md.
 */
#ifndef SIM_ADMIN_BAT_BAT_H
#define SIM_ADMIN_BAT_BAT_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "sim/admin/object.h"

#define BAT_ROWS_MAX   500000	    /* of all imported files */
#define BAT_MEMORY_MAX (512u << 20) /* bytes, for the cells that are kept */

enum {		       /* bat_write */
       BAT_UPDATE = 1, /* change existing objects instead of rejecting them */
       BAT_ASSUME = 2, /* use placeholders and defaults for what the export and database lack */
       /* With BAT_ASSUME, a complete export removes the imported objects that it lacks, and
		* input that may or may not be complete is refused. These two decide instead. */
       BAT_MERGE = 4,	/* remove no object */
       BAT_REPLACE = 8, /* remove all that the files lack, even if it was added in Rehome */
};

struct bat;
struct sim_nearest;

struct bat *bat_new(void);
void bat_free(struct bat *bat);

/* From now on, invalid rows are left out and reported instead of being errors. */
void bat_skip_invalid(struct bat *bat);
/* Whether bat_skip_invalid would have avoided the last error. */
bool bat_could_skip(const struct bat *bat);

/* Whether the error of bat_write is that the input can mean several things. */
bool bat_is_ambiguous(const struct db_error *e);

/* Whether a row is the heading of a BAT file with objects of that type. If so, and `known` is not
 * NULL, known[i] says whether BAT has a column with the name of cell i. */
bool bat_is_heading(const struct admin_kind *kind, char *const *cells, size_t n, bool *known);
/* Offers the headings of that type's file as corrections of an unknown one. */
void bat_try_headings(const struct admin_kind *kind, struct sim_nearest *near);

/* Says that the user has named the next file, so that it is not one of CUCM's many others. */
void bat_expect_single_file(struct bat *bat);
/* Reads one file. Without `kind`, the type follows from the name, or else from the heading. */
int bat_read(struct bat *bat, FILE *in, const char *name, const struct admin_kind *kind,
	     struct db_error *e);
/* Records a file that is not read. It is `expected` if the user cannot have meant to import it. */
void bat_ignore(struct bat *bat, const char *name, const char *reason, bool expected);
/* The files that were not imported, as in the summary's ignored_files. Borrowed. */
const json_t *bat_ignored(const struct bat *bat);
/* The same for ignored_columns. */
const json_t *bat_ignored_columns(const struct bat *bat);
/* The number of files that were read and have a type that Rehome imports. */
size_t bat_files(const struct bat *bat);
/* Why the first optional file with an unknown heading was ignored, or NULL. */
const struct db_error *bat_unrecognized(const struct bat *bat);
/* Lists the files and the headings that are read. */
void bat_print_headings(FILE *out);

/* Can be called again, for another database. */
int bat_write(struct bat *bat, struct admin *admin, unsigned flags, struct db_error *e);
/* Whether the export has media resources, groups or lists, which bat_write may roll back. */
bool bat_has_media(const struct bat *bat);
/* Whether the last bat_write added or changed anything. */
bool bat_modified(const struct bat *bat);

/* The summary of the last bat_write, as `rehome import --json` prints it. Borrowed. */
json_t *bat_report(struct bat *bat);
/* Prints the notes, the table of objects and what was ignored. Details need `verbose`. */
void bat_print(const json_t *report, bool verbose, FILE *out);
void bat_print_notes(const json_t *report, bool verbose, FILE *out);

#endif
