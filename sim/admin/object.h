/*
 * object.h - what is done to one object of a kind: found, read, added, changed, removed.
 *
 * An object has a text for each column of its kind: NULL = not given (or NULL in the database), ""
 * = to be emptied. Writers are for within a transaction (db_begin ... db_commit): the caller keeps or
 * undoes. Warnings are sentences that stop nothing.
 *
 * Returns 0 or a negative code of DB_CODES with *err.
 */
#ifndef SIM_ADMIN_OBJECT_H
#define SIM_ADMIN_OBJECT_H

#include <stdint.h>
#include <stdio.h>

#include "common/base/name_list.h"
#include "sim/admin/kind.h"

struct json_t;
struct sentence;
struct sqlite3_stmt;

#define ADMIN_WARNINGS_MAX 16

struct admin {
	struct db *db; /* borrowed */
	struct admin_statement *statements;
	size_t statements_n;
	char *warnings[ADMIN_WARNINGS_MAX];
	size_t warnings_n;
	struct db_fact member; /* of a list, while it is written: for sentences */
	char keys[300];	       /* the directory of keys; "" = none */
	bool keys_changed;
	bool reads_files;  /* a value may name a file, because the caller is a local user */
	bool names_fields; /* messages name a column as a topology does */
	bool instructs;	   /* a list of changes is for somebody who makes them on a real cluster */
	bool exposed;	   /* the cluster runs with --listen, and so refuses default passwords */
	/* Optional, borrowed: a JSON object that caches the keys of pools and other shared objects, for
	 * a caller that neither removes nor renames them. */
	struct json_t *known_keys;
	bool any_lines; /* more lines than a model has room for are a warning */
	/* The rows come from `admin export`. What release 68d249a allowed is then a warning. */
	bool restoring;
	struct name_list restored; /* the device names of those rows so far */
};

#define ADMIN_FIELDS_MAX 40

/* An option that is a field of a topology, but no column; see field.h. */
struct admin_field {
	const char *name;
	size_t length;
	const char *value;
};

struct admin_object {
	const struct admin_kind *kind;
	const struct admin_object *of; /* what is changed, when this has what is to be different */
	const char *text[ADMIN_COLUMNS_MAX];
	/* The members of a list whose text is not NULL, or NULL to split that text. */
	const struct db_names *list[ADMIN_COLUMNS_MAX];
	struct admin_field fields[ADMIN_FIELDS_MAX];
	size_t fields_n;
	/* Filled by the writers: what a reference or flag is bound as (a pkid, 't'), the object's own
	 * key, and that of the row in another table that it is made of. */
	char bound[ADMIN_COLUMNS_MAX][DB_PKID];
	char pkid[DB_PKID];
	char link[DB_PKID];
	bool adding;
	/* Room for texts that are made here. */
	char room[4][256];
	char spelling[DB_DN]; /* of its number, if the database has the other one (e164.h) */
	char trimmed[256];    /* a key that was found without its outer blanks */
};

void admin_open(struct admin *a, struct db *db);
void admin_close(struct admin *a);
/* Empties the cache of admin_sql, which gains a statement for each combination of changed columns. */
void admin_forget_statements(struct admin *a);
__attribute__((format(printf, 2, 3))) void admin_warn(struct admin *a, const char *format, ...);

/* Which object the words say, in the order of the kind's keys (and, for add, of its words):
 * "1000/Internal" gives a number and its partition. The texts of o that are given already stay. */
int admin_key(struct admin_object *o, const char *const *words, size_t n, bool adding,
	      struct db_error *err);
/* "SEP000000000001", "1000/Internal", "SEP000000000001 1". */
void admin_key_text(const struct admin_object *o, char *buf, size_t size);
/* What is given for a column, by its name, or what it was; NULL. */
const char *admin_text(const struct admin_object *o, const char *column);

int admin_add(struct admin *a, struct admin_object *o, struct db_error *err);
/* `to` has what is to be different; keys of it are new names. */
int admin_change(struct admin *a, const struct admin_object *o, struct admin_object *to,
		 struct db_error *err);
int admin_remove(struct admin *a, struct admin_object *o, struct db_error *err);

/* Objects as texts. Each row lives until the callback returns; non-zero ends it and is returned. */
typedef int admin_each(void *arg, const struct admin_kind *kind, const char *const *values);
/* All of whose key a name matches `glob` (NULL = all). */
int admin_list_objects(struct admin *a, const struct admin_kind *kind, const char *glob,
		       admin_each *each, void *arg, struct db_error *err);
/* The names of all that the column refers to; each has its name as the first value. */
int admin_list_referred(struct admin *a, const struct admin_kind *kind, size_t column,
			admin_each *each, void *arg, struct db_error *err);
/* So, what that key has in objects with the keys before it, which o has. */
int admin_list_keys(struct admin *a, struct admin_object *o, size_t column, admin_each *each,
		    void *arg, struct db_error *err);
/* The one; DB_ENOTFOUND. */
int admin_read(struct admin *a, struct admin_object *o, admin_each *each, void *arg,
	       struct db_error *err);

/* ---- for kinds with functions of their own --------------------------------------------- */

/* A statement with texts bound to ?1 ... (NULL = NULL); prepared once for each sql. The statement is
 * reset by the next use. NULL with *err. */
struct sqlite3_stmt *admin_sql(struct admin *a, const char *sql, size_t n, const char *const *texts,
			       struct db_error *err);
/* Runs one without rows; refusals become sentences with the object's values: "<doing> KIND 'KEY'". */
int admin_run(struct admin *a, const struct admin_object *o, const char *doing, const char *sql,
	      size_t n, const char *const *texts, struct db_error *err);
/* The same message after a write of common/db has failed. Returns the code. */
int admin_refused(struct admin *a, const struct admin_object *o, const char *doing,
		  struct db_error *err);
/* The first column of the first row, or "" if there is none. */
int admin_look(struct admin *a, const char *sql, size_t n, const char *const *texts, char *out,
	       size_t size, struct db_error *err);
/* 1 for t, yes, on and the like, 0 for their opposites, and -1 for any other text. */
int admin_flag(const char *text);
/* Whether a text column can have the value. */
bool admin_is_text(const char *field, const char *text);
/* Every text of o is looked at and made what is bound: names are found, numbers are numbers. */
int admin_bind_object(struct admin *a, struct admin_object *o, struct db_error *err);
/* The key of what has that name; DB_ENOTFOUND. Without err, it does not look for a similar name. */
int admin_refer(struct admin *a, enum admin_reference reference, const char *name, char *key,
		size_t size, struct db_error *err);
/* o->pkid by its keys, which are bound; DB_ENOTFOUND. */
int admin_find(struct admin *a, struct admin_object *o, struct db_error *err);
/* Adds " AND key = ?1 ..." for each key of the first `columns`; returns how many texts are to be bound. */
size_t admin_match_keys(const struct admin_object *o, size_t columns, struct sentence *s,
			const char **texts);
/* INSERT of the given columns into the kind's own table. */
int admin_insert(struct admin *a, struct admin_object *o, struct db_error *err);
/* UPDATE of the given columns at `place` in `table` where link = pkid. *changed: rows. */
int admin_store(struct admin *a, const struct admin_object *o, char place, const char *table,
		const char *link, const char *pkid, int *changed, struct db_error *err);
/* Splits a text in place at the commas that are not part of a name. Free list->names. */
void admin_split(struct admin *a, enum admin_reference reference, char *text,
		 struct db_names *list);

struct admin_member {
	char key[DB_DN + 1]; /* its value in the list's column */
	char row[DB_PKID];   /* the pkid of its row, or "" if it needs one */
	int place, was;	     /* its value in the list's order column, and the former one */
	bool fixed;
};
/* Takes the keys of the new members. Removes the other rows, and moves those that stay to their places.
 * With keep_gaps, the rows before the first difference do not move. */
int admin_keep_rows(struct admin *a, const struct admin_object *o, const struct admin_list *list,
		    struct admin_member *members, size_t n, bool keep_gaps, struct db_error *err);
/* Updates the object's lists that are given. */
int admin_store_lists(struct admin *a, const struct admin_object *o, struct db_error *err);
/* Takes a number off the device of its mapped column. */
int admin_unmap(struct admin *a, const struct admin_object *o, const char *doing,
		struct db_error *err);

#endif
