#include "sim/admin/unchecked.h"

#include <string.h>

static int run(struct admin *a, const char *sql, size_t n, const char *const *texts,
	       struct db_error *err)
{
	char none[1];

	return admin_look(a, sql, n, texts, none, sizeof(none), err);
}

int admin_unchecked_add(struct admin *a, const char *kind, const char *name, const char *partition,
			const char *reason, struct db_error *err)
{
	return run(a,
		   "INSERT OR REPLACE INTO rehomeunchecked (kind, name, partition, reason)"
		   " VALUES (?1, coalesce(?2, ''), coalesce(?3, ''), ?4)",
		   4, (const char *[]){ kind, name, partition, reason }, err);
}

int admin_unchecked_drop(struct admin *a, const char *kind, const char *name, const char *partition,
			 struct db_error *err)
{
	if (!name)
		return run(a, "DELETE FROM rehomeunchecked WHERE kind = ?1", 1, &kind, err);
	return run(a,
		   "DELETE FROM rehomeunchecked WHERE kind = ?1 AND partition = coalesce(?3, '')"
		   " AND name IN (ltrim(coalesce(?2, ''), '\\'), '\\' || ltrim(?2, '\\'))",
		   3, (const char *[]){ kind, name, partition }, err);
}

static bool sets(const struct admin_object *o, const char *column)
{
	const char *text = o->text[admin_column(o->kind, column, strlen(column))];

	return text && *text;
}

/* The other kinds are completed by a row of another table, which a trigger notices. */
static bool completes(const struct admin_object *o)
{
	if (!strcmp(o->kind->name, "translation"))
		return sets(o, "calledpartytransformationmask") ||
		       sets(o, "fkdigitdiscardinstruction") || sets(o, "prefixdigitsout");
	return o->adding &&
	       (!strcmp(o->kind->name, "huntpilot") || !strcmp(o->kind->name, "parknumber"));
}

int admin_unchecked_update(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	if (!completes(o))
		return 0;
	return run(a,
		   "DELETE FROM rehomeunchecked WHERE rowid IN"
		   " (SELECT id FROM rehomeuncheckednumber WHERE pkid = ?1)",
		   1, (const char *[]){ o->pkid }, err);
}
