/* Creates placeholders for the objects that rows refer to, but that the export does not include. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

#include <sqlite3.h>

#include "sim/admin/placeholder.h"
#include "sim/admin/sentence.h"
#include "sim/admin/unchecked.h"
#include "sim/base/nearest.h"

#define TYPO_MAX	3      /* letters that differ */
#define COMPARISONS_MAX 300000 /* in one import, which bounds the time for suggestions */
#define QUERY_COST	1000   /* as comparisons */
#define CHECKS_MAX	100    /* of whether a placeholder is used; each scans the devices */

static const struct placeholder {
	enum admin_reference reference;
	struct bat_table table; /* its file, without columns */
	const char *effect;
} types[] = {
#define FILE_OF(id, text)                                                                          \
	{                                                                                          \
		.file = BAT_##id, .name = (text)                                                   \
	}
	{ ADMIN_REF_GROUP, FILE_OF(GROUP, "callmanagergroup.csv"), "have only the first node" },
	{ ADMIN_REF_POOL, FILE_OF(POOL, "devicepool.csv"), "use the group Default" },
	{ ADMIN_REF_PARTITION, FILE_OF(PARTITION, "partition.csv"), "were created" },
	{ ADMIN_REF_CSS, FILE_OF(CSS, "css.csv"), "contain all partitions" },
	{ ADMIN_REF_SIPPROFILE, FILE_OF(SIP_PROFILE, "sipprofile.csv"), "have no OPTIONS ping" },
	{ ADMIN_REF_LINEGROUP, FILE_OF(LINE_GROUP, "linegroup.csv"), "have no members" },
	{ ADMIN_REF_HUNTLIST, FILE_OF(HUNT_LIST, "huntlist.csv"), "have no members" },
#undef FILE_OF
};

static const struct placeholder *type_of(enum admin_reference reference)
{
	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (types[i].reference == reference)
			return &types[i];
	return NULL;
}

enum bat_file bat_file_of(enum admin_reference reference)
{
	return type_of(reference) ? type_of(reference)->table.file : BAT_FILES;
}

void bat_suggest(struct bat *bat, enum admin_reference reference, const char *name,
		 struct bat_place at)
{
	char text[2 * BAT_NAME_SIZE];
	struct db_error ignored; /* the next statement reports a failing database */
	struct sim_nearest near;
	struct sentence s;
	sqlite3_stmt *real;

	bat_note_unknown(bat, at, NULL);
	snprintf(text, sizeof(text), "unknown %d:%s", reference, name);
	if (bat->comparisons > COMPARISONS_MAX || json_object_get(bat->seen, text))
		return;
	json_object_set_new_nocheck(bat->seen, text, json_true());
	sentence_begin(&s, "%s EXCEPT SELECT name FROM rehomeplaceholder",
		       admin_reference(reference)->all);
	real = admin_sql(bat->admin, s.text, 0, NULL, &ignored);
	sim_nearest_begin(&near, name);
	for (bat->comparisons += QUERY_COST; real && sqlite3_step(real) == SQLITE_ROW;
	     bat->comparisons++)
		sim_nearest_try(&near, (const char *)sqlite3_column_text(real, 0));
	sqlite3_reset(real);
	if (!*near.best || near.distance > TYPO_MAX)
		return;
	bat_note_unknown(bat, at, near.best);
	snprintf(text, sizeof(text), "'%.128s' (%.100s row %zu; did you mean '%s'?)", name,
		 at.row->table->name, at.row->number, near.best);
	bat_warn_as(bat, "placeholder", "these unknown names may be misspelled", text);
}

int bat_mark_placeholder(struct bat *bat, enum admin_reference reference, const char *name,
			 struct db_error *e)
{
	const struct placeholder *type = type_of(reference);
	const struct admin_kind *kind = bat_kind(type->table.file);
	char reason[200];

	snprintf(reason, sizeof(reason),
		 bat->last[type->table.file] ? "%s does not define these %s, so they %s"
					     : "%s is missing, so these %s %s",
		 type->table.name, kind->plural, type->effect);
	bat_warn_as(bat, "placeholder", reason, name);
	return admin_placeholder_add(bat->admin, kind->name, name, e);
}

bool bat_is_built_in(const char *partition)
{
	return strcmp(partition, "Directory URI") == 0 ||
	       strncmp(partition, "Global Learned ", 15) == 0;
}

static bool is_built_in(enum admin_reference reference, const char *name)
{
	return reference == ADMIN_REF_PARTITION && bat_is_built_in(name);
}

bool bat_can_invent(const struct bat *bat, enum admin_reference reference, const char *name)
{
	return type_of(reference) && ((bat->flags & BAT_ASSUME) || is_built_in(reference, name));
}

int bat_invent(struct bat *bat, enum admin_reference reference, const char *name,
	       struct bat_place at, struct db_error *e)
{
	const struct bat_table *table = &type_of(reference)->table;
	struct bat_draft d;
	char node[DB_NAME];

	if (reference == ADMIN_REF_GROUP && bat_first_node(bat, node, e))
		return e->code;
	if (!is_built_in(reference, name))
		bat_suggest(bat, reference, name, at);
	bat_draft(&d, bat_kind(table->file));
	d.invented = true;
	bat_set(&d, "name", name, at);
	if (reference == ADMIN_REF_GROUP)
		bat_set(&d, "members", node, at);
	else if (reference == ADMIN_REF_CSS)
		json_object_set_new_nocheck(bat->assumed_css, name, json_true());
	bat_count(bat, d.object.kind, BAT_ADDED);
	if (bat_save(bat, &d, e))
		return e->code;
	if (is_built_in(reference, name))
		return 0;
	if (!bat->last[table->file] && bat_note_settings(bat, table, &d, e))
		return e->code;
	if ((table->file == BAT_LINE_GROUP || table->file == BAT_HUNT_LIST) &&
	    admin_unchecked_add(bat->admin, d.object.kind->name, name, NULL,
				"it is not in the export", e))
		return e->code;
	return bat_mark_placeholder(bat, reference, name, e);
}

static int run(struct bat *bat, const char *sql, struct db_error *e)
{
	return sqlite3_exec(db_sqlite(bat->admin->db), sql, NULL, NULL, NULL) == SQLITE_OK
		       ? 0
		       : db_last_error(bat->admin->db, "Completing the search spaces", e);
}

/* The trigger would rebuild the clause for each member, which takes quadratic time. */
int bat_finish_classes(struct bat *bat, struct db_error *e)
{
	static const char *const steps[] = {
		"INSERT INTO callingsearchspacemember (fkcallingsearchspace, fkroutepartition,"
		" sortorder) SELECT s.pkid, p.pkid, row_number() OVER (ORDER BY p.name)"
		" FROM callingsearchspace AS s, routepartition AS p WHERE s.name = ?1",
		"UPDATE callingsearchspace SET clause = (SELECT clause FROM rehomeclause"
		" WHERE pkid = callingsearchspace.pkid) WHERE name = ?1",
	};
	char trigger[1000], none[1];
	int rc;

	if (!json_object_size(bat->assumed_css))
		return 0;
	rc = admin_look(bat->admin,
			"SELECT sql FROM sqlite_schema WHERE name = 'css_clause_insert'", 0, NULL,
			trigger, sizeof(trigger), e);
	if (!rc)
		rc = run(bat, "DROP TRIGGER IF EXISTS css_clause_insert", e);
	for (void *i = json_object_iter(bat->assumed_css); i;
	     i = json_object_iter_next(bat->assumed_css, i))
		for (size_t k = 0; !rc && k < sizeof(steps) / sizeof(steps[0]); k++)
			rc = admin_look(bat->admin, steps[k], 1,
					(const char *[]){ json_object_iter_key(i) }, none,
					sizeof(none), e);
	return rc ? rc : run(bat, trigger, e);
}

static int stop(void *arg, const struct db_dependent *d)
{
	(void)d;
	return *(bool *)arg = true;
}

static struct admin_object object_of(const json_t *placeholder)
{
	return (struct admin_object){
		.kind = admin_kind(json_string_value(json_object_get(placeholder, "kind"))),
		.text = { json_string_value(json_object_get(placeholder, "name")) }
	};
}

static bool is_used(struct bat *bat, const struct admin_object *o)
{
	struct db_error ignored;
	bool found = false;

	return db_each_dependent(bat->admin->db, (enum db_kind)o->kind->depends, o->text[0], stop,
				 &found, &ignored) ||
	       found;
}

json_t *bat_used_elsewhere(struct bat *bat, const json_t *placeholders)
{
	json_t *selected = json_array(), *named = json_object(), *p;
	size_t i, checks = 0;

	for (const struct bat_row *row = json_array_size(placeholders) ? bat->first_read : NULL;
	     row; row = row->next_read)
		for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++)
			if (bat_columns[c->slot->field].type == BAT_TYPE_NAME)
				json_object_set_new_nocheck(named, c->text, json_true());
	json_array_foreach(placeholders, i, p)
	{
		const struct admin_object o = object_of(p);

		if (o.kind && bat_file_of_kind(o.kind) != BAT_FILES &&
		    o.kind != bat_kind(BAT_SERVER) && o.kind->depends >= 0 &&
		    strcmp(o.text[0], "Default") != 0 && !json_object_get(named, o.text[0]) &&
		    checks++ < CHECKS_MAX && is_used(bat, &o))
			json_array_append(selected, p);
	}
	json_decref(named);
	return selected;
}

/* After a misspelled name has been corrected, nothing uses its placeholder. */
int bat_remove_unused(struct bat *bat, const json_t *placeholders, struct db_error *e)
{
	for (size_t i = 0; i < json_array_size(placeholders); i++) {
		struct admin_object o = object_of(json_array_get(placeholders, i));

		if (bat_is_listed(bat, bat_file_of_kind(o.kind), o.text[0]) || is_used(bat, &o) ||
		    !bat_is_stored(bat, bat_file_of_kind(o.kind), o.text[0]))
			continue;
		bat_warn(bat, "these placeholders are no longer used and were removed", o.text[0]);
		if (admin_remove(bat->admin, &o, e))
			return e->code;
	}
	return 0;
}
