/*
 * kind.h - the kinds of objects that an administrator knows, with their columns: one table.
 *
 * Everything that `rehome admin` does goes by it: options of the command line, what show and list
 * print, JSON, CSV, completion and the manual. Columns bear the names of the data dictionary; on the
 * command line the beginning `fk` or `tk` may be left out. What a column refers to is written and
 * shown by its name: a device pool's, a model's, "1000/Internal" for a number in a partition.
 *
 * Records are described in common/db/db_field.def. Any other kind is a row in a kind_*.c file and,
 * if its rows are in more than one table, functions of its own.
 */
#ifndef SIM_ADMIN_KIND_H
#define SIM_ADMIN_KIND_H

#include "common/db/db_field.h"

/* The table; NULL behind the last. */
const struct admin_kind *admin_kind_at(size_t i);
/* Other names of kinds. Ends with an entry whose name is NULL. */
extern const struct admin_alias {
	const char *name, *kind;
} admin_aliases[];
/* By name or alias; NULL if there is none. */
const struct admin_kind *admin_kind(const char *name);
/* Compares a name with `length` bytes of user input, ignoring hyphens and underscores in both. */
bool admin_same_name(const char *name, const char *word, size_t length);
/* How many columns it has. */
size_t admin_columns(const struct admin_kind *kind);
/* The column of that name, with or without its fk or tk, or the only one that begins or ends so: its
 * place, or -1. */
int admin_column(const struct admin_kind *kind, const char *name, size_t length);
/* For a name that admin_column has not found: fails with the candidates if it abbreviates several. */
int admin_check_ambiguous(const struct admin_kind *kind, const char *name, size_t length,
			  struct db_error *e);
/* "PHONE NAME [NAME]": the words that say which object. Returns buf. */
char *admin_key_usage(const struct admin_kind *kind, bool with_words, char *buf, size_t size);

/* By file: the kinds, as admin_kind_at has them. */
extern const struct admin_kind admin_device_kinds[];  /* kind_device.c */
extern const struct admin_kind admin_plan_kinds[];    /* kind_plan.c */
extern const struct admin_kind admin_trunk_kinds[];   /* kind_trunk.c */
extern const struct admin_kind admin_cluster_kinds[]; /* kind_cluster.c */
extern const struct admin_kind admin_site_kinds[];    /* kind_site.c */
extern const struct admin_kind admin_user_kinds[];    /* kind_user.c */

#endif
