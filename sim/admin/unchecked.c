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

#define OF_NUMBER                                                                                  \
	"DELETE FROM rehomeunchecked WHERE rowid IN"                                               \
	" (SELECT id FROM rehomeuncheckednumber WHERE pkid = ?1 AND kind = ?2)"
#define OF(table)                                                                                  \
	"DELETE FROM rehomeunchecked WHERE kind = ?2"                                              \
	" AND name = (SELECT name FROM " table " WHERE pkid = ?1)"

static const struct completion {
	const char *kind;
	const char *column; /* completes the object if it gets a value; NULL: adding it does */
	const char *sql;
} completions[] = {
	{ "routepattern", "destination", OF_NUMBER },
	{ "translation", "calledpartytransformationmask", OF_NUMBER },
	{ "translation", "fkdigitdiscardinstruction", OF_NUMBER },
	{ "translation", "prefixdigitsout", OF_NUMBER },
	{ "huntpilot", NULL, OF_NUMBER },
	{ "parknumber", NULL, OF_NUMBER },
	{ "routegroup", "members", OF("routegroup") },
	{ "linegroup", "members", OF("linegroup") },
	{ "routelist", "members", OF("device") },
	{ "huntlist", "members", OF("device") },
	{ "siptrunk", "destinations", OF("device") },
};

static bool completes(const struct completion *c, const struct admin_object *o)
{
	const char *text;

	if (strcmp(c->kind, o->kind->name) != 0)
		return false;
	if (!c->column)
		return o->adding;
	text = o->text[admin_column(o->kind, c->column, strlen(c->column))];
	return text && *text;
}

int admin_unchecked_update(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	for (size_t i = 0; i < sizeof(completions) / sizeof(completions[0]); i++)
		if (completes(&completions[i], o))
			return run(a, completions[i].sql, 2,
				   (const char *[]){ o->pkid, o->kind->name }, err);
	return 0;
}
