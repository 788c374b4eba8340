#include "sim/admin/transfer_column.h"

#include <ctype.h>
#include <string.h>

#include <sqlite3.h>

#include "sim/admin/field.h"
#include "sim/admin/field_private.h"
#include "sim/admin/search.h"
#include "sim/admin/sentence.h"
#include "sim/base/nearest.h"

#define ACTIVE(service)                                                                            \
	"iif(EXISTS (SELECT 1 FROM processnodeservice WHERE fkprocessnode = t.pkid AND"            \
	" tkservice = " #service " AND isactive = 't'), 't', 'f')"

/* The fields of field.def that follow the columns of an export. The others are passwords, or
 * another way to set a column. */
static const struct exported {
	const char *kind, *key, *sql;
} exported[] = {
	{ "node", "callmanager", ACTIVE(0) },
	{ "node", "ctimanager", ACTIVE(2) },
	{ "node", "webdialer", ACTIVE(12) },
	{ "node", "management", ACTIVE(27) },
	{ "location", "assumed", "iif(t.pkid IN rehomesite, 'f', NULL)" },
	{ "pickupgroup", "partition",
	  "(SELECT name FROM routepartition WHERE pkid = n.fkroutepartition)" },
	{ "enduser", "display",
	  "nullif(t.displayname, trim(coalesce(t.firstname, '') || ' ' || t.lastname))" },
	{ NULL, NULL, NULL },
};

static bool is_of(const struct exported *x, const struct admin_kind *kind)
{
	return strcmp(x->kind, kind->name) == 0;
}

static bool is_exported(const struct admin_column *c)
{
	return c->type != ADMIN_SHOWN && c->type != ADMIN_SECRET;
}

/* ---- headings ------------------------------------------------------------------------ */

static enum admin_type type_of(const struct admin_extra *x)
{
	if (strstr(x->key, "password") || strstr(x->key, "hash"))
		return ADMIN_SECRET;
	if (strcmp(x->value, "t|f") == 0)
		return ADMIN_FLAG;
	if (strcmp(x->value, "NUMBER") == 0)
		return ADMIN_WHOLE;
	return strcmp(x->value, "TEXT") == 0 ? ADMIN_TEXT : ADMIN_REFERS;
}

/* A field can be one of the type, of its line, or of that line's number. */
static bool describe_field(const struct admin_kind *kind, const char *name,
			   struct admin_column *how)
{
	for (; kind; kind = admin_inner_kind(kind)) {
		const struct admin_extra *x = admin_extra(kind, name, strlen(name));
		const int column = admin_option_column(kind, name, strlen(name));

		if (x)
			*how = (struct admin_column){ .name = x->key, .type = type_of(x) };
		else if (column >= 0)
			*how = kind->columns[column];
		if (x || column >= 0)
			return true;
	}
	return false;
}

struct transfer_column transfer_column(const struct admin_kind *kind, const char *heading)
{
	struct transfer_column c = { .index = admin_column(kind, heading, strlen(heading)) };
	struct admin_object trial = { .kind = kind };

	/* A column that cannot be written gives way to a field of the same name. */
	if (c.index >= 0 && !admin_extra(kind, heading, strlen(heading))) {
		c.role = TRANSFER_COLUMN;
		c.how = kind->columns[c.index];
		return c;
	}
	if (strlen(heading) >= sizeof(c.name))
		return c;
	for (size_t i = 0; heading[i]; i++)
		c.name[i] = (char)tolower((unsigned char)heading[i]);
	if (!admin_take_option(&trial, c.name, strlen(c.name), "") ||
	    !describe_field(kind, c.name, &c.how))
		return c;
	c.role = admin_series_applies(kind) && !strcmp(c.name, "dn") ? TRANSFER_NUMBER
								     : TRANSFER_FIELD;
	return c;
}

void transfer_try_headings(const struct admin_kind *kind, struct sim_nearest *near)
{
	struct admin_option option;

	for (size_t i = 0; kind->columns[i].name; i++) {
		const char *name = kind->columns[i].name;

		if (kind->columns[i].type == ADMIN_SHOWN)
			continue;
		sim_nearest_try(near, name);
		if (!strncmp(name, "fk", 2) || !strncmp(name, "tk", 2))
			sim_nearest_try(near, name + 2);
		option = admin_option(kind, i);
		sim_nearest_try(near, option.name);
	}
	for (size_t i = 0; admin_other_option(kind, i, &option); i++)
		sim_nearest_try(near, option.name);
	if (admin_series_applies(kind)) {
		sim_nearest_try(near, "dn");
		sim_nearest_try(near, "partition");
	}
}

/* ---- exports ------------------------------------------------------------------------- */

bool transfer_is_export_heading(const struct admin_kind *kind, char *const *cells, size_t n)
{
	size_t i = 0;

	for (const struct admin_column *c = kind->columns; c->name; c++) {
		if (!is_exported(c))
			continue;
		if (i < n && !strcmp(c->name, cells[i]))
			i++;
		else if (!(c->how & ADMIN_LATER))
			return false;
	}
	for (const struct exported *x = exported; x->kind; x++)
		i += is_of(x, kind) && i < n && !strcmp(x->key, cells[i]);
	return i == n;
}

/* Returns the number of headings. */
static size_t select_rows(struct sentence *s, const struct admin_kind *kind, const char **headings)
{
	size_t n = 0;

	sentence_begin(s, "SELECT ");
	for (const struct admin_column *c = kind->columns; c->name; c++) {
		if (!is_exported(c))
			continue;
		sentence_add(s, "%s", n ? ", " : "");
		admin_column_sql(s, c);
		headings[n++] = c->name;
	}
	for (const struct exported *x = exported; x->kind; x++) {
		if (!is_of(x, kind))
			continue;
		sentence_add(s, ", %s", x->sql);
		headings[n++] = x->key;
	}
	sentence_add(s, " FROM %s WHERE %s ORDER BY %s", kind->from,
		     kind->where ? kind->where : "1", kind->order);
	return n;
}

int transfer_each_row(struct admin *a, const struct admin_kind *kind,
		      int (*each)(void *arg, const char *const *cells, size_t n), void *arg,
		      struct db_error *err)
{
	const char *cells[TRANSFER_CELLS_MAX];
	struct sentence s;
	const size_t n = select_rows(&s, kind, cells);
	sqlite3_stmt *row = admin_sql(a, s.text, 0, NULL, err);
	int rc;

	if (!row)
		return err->code;
	rc = each(arg, cells, n);
	while (!rc && sqlite3_step(row) == SQLITE_ROW) {
		for (size_t i = 0; i < n; i++)
			cells[i] = (const char *)sqlite3_column_text(row, (int)i);
		rc = each(arg, cells, n);
	}
	if (sqlite3_reset(row) && !rc)
		return db_last_error(a->db, "Reading the database", err);
	return rc;
}

int transfer_has_value(struct admin *a, const struct admin_object *o, const char *field,
		       const char *value, bool *same, struct db_error *err)
{
	const struct exported *x = exported;
	struct sentence s;
	char found[2] = "";
	int rc = 0;

	while (x->kind && !(is_of(x, o->kind) && !strcmp(x->key, field)))
		x++;
	if (x->kind) {
		sentence_begin(&s,
			       "SELECT 1 FROM %s WHERE t.pkid = ?1 AND coalesce(%s, '') ="
			       " coalesce(?2, '')",
			       o->kind->from, x->sql);
		rc = admin_look(a, s.text, 2, (const char *[]){ o->pkid, value }, found,
				sizeof(found), err);
	}
	*same = *found;
	return rc;
}
