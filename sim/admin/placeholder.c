#include "sim/admin/placeholder.h"

#include <string.h>

static int run(struct admin *a, const char *sql, size_t n, const char *const *texts,
	       struct db_error *err)
{
	const struct admin_object about = { .kind = admin_kind(texts[0]), .text = { texts[1] } };

	return admin_run(a, &about, "Recording the origin of", sql, n, texts, err);
}

int admin_placeholder_add(struct admin *a, const char *kind, const char *name, struct db_error *err)
{
	return run(a, "INSERT OR IGNORE INTO rehomeplaceholder (kind, name) VALUES (?1, ?2)", 2,
		   (const char *[]){ kind, name }, err);
}

int admin_placeholder_drop(struct admin *a, const char *kind, const char *name,
			   struct db_error *err)
{
	return run(a, "DELETE FROM rehomeplaceholder WHERE kind = ?1 AND name = ?2", 2,
		   (const char *[]){ kind, name }, err);
}

static const char *given(const struct admin_object *o, const char *column)
{
	for (size_t i = 0; o->kind->columns[i].name; i++)
		if (strcmp(o->kind->columns[i].name, column) == 0)
			return o->text[i];
	return NULL;
}

int admin_placeholder_update(struct admin *a, const struct admin_object *o,
			     const struct admin_object *to, struct db_error *err)
{
	/* The first key of each type is the name of the placeholder. */
	static const struct {
		const char *type, *kind;
		const char *invented; /* NULL: any change defines the object */
	} types[] = {
		{ "node", "node", NULL },
		{ "group", "group", "members" },
		{ "groupmember", "group", NULL },
		{ "devicepool", "devicepool", "fkcallmanagergroup" },
		{ "partition", "partition", NULL },
		{ "searchspace", "searchspace", "members" },
		{ "sipprofile", "sipprofile", "enableoutboundoptionsping" },
		{ "linegroup", "linegroup", "members" },
		{ "huntlist", "huntlist", "members" },
	};

	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
		if (strcmp(types[i].type, o->kind->name) != 0)
			continue;
		if (!to || !types[i].invented || given(to, types[i].invented))
			return admin_placeholder_drop(a, types[i].kind, o->text[0], err);
		if (to->text[0])
			return run(a,
				   "UPDATE OR REPLACE rehomeplaceholder SET name = ?3"
				   " WHERE kind = ?1 AND name = ?2",
				   3, (const char *[]){ types[i].kind, o->text[0], to->text[0] },
				   err);
	}
	return 0;
}
