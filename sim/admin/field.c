/* Finds the column or field that an option names. */
#include "sim/admin/field.h"

#include <stdlib.h>
#include <string.h>

#include "sim/admin/field_private.h"
#include "sim/base/secret.h"
#include "sim/topology/topology_record.h"

static const struct admin_extra admin_extras[] = {
#define EXTRA(...) { __VA_ARGS__ },
#include "sim/admin/field.def"
	{ NULL, NULL, NULL, NULL },
};

const struct text_type *admin_text_type(const struct admin_kind *kind)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		if (text_same(text_type(id)->kind->name, kind->name))
			return text_type(id);
	return kind == admin_kind("device") ? text_type(TEXT_PHONE) : NULL;
}

const struct admin_kind *admin_inner_kind(const struct admin_kind *kind)
{
	return admin_series_applies(kind)   ? admin_kind("line")
	       : kind == admin_kind("line") ? admin_kind("number")
					    : NULL;
}

static int column_named(const struct admin_kind *kind, const char *name)
{
	for (const struct admin_column *c = kind->columns; c->name; c++)
		if (!strcmp(c->name, name))
			return (int)(c - kind->columns);
	return -1;
}

/* Whether the field is exactly its column.  */
static bool is_column(const struct admin_kind *kind, const struct text_field *f)
{
	return !admin_extra(kind, f->key, strlen(f->key)) &&
	       (!f->write || !strcmp(f->key, "digest_user") || !strcmp(f->key, "site"));
}

/* The fields that are columns of the type, and those columns. A line has the columns of its number. */
static const struct text_field *field_at(const struct admin_kind *kind, size_t i, int *column)
{
	static const struct text_field keys[] = { { .key = "pattern" }, { .key = "dn" } };
	const struct text_type *types[] = { admin_text_type(kind), kind == admin_kind("line")
									   ? text_type(TEXT_NUMBER)
									   : NULL };

	*column = 0;
	if (!strcmp(kind->columns->name, "dnorpattern") && i-- == 0)
		return &keys[kind == admin_kind("number")];
	for (size_t t = 0; t < 2 && types[t]; t++)
		for (const struct text_field *f = types[t]->fields + 1;
		     f < types[t]->fields + types[t]->n; f++)
			if ((*column = column_named(kind, f->column)) > 0 && is_column(kind, f) &&
			    i-- == 0)
				return f;
	return NULL;
}

const struct admin_extra *admin_extra(const struct admin_kind *kind, const char *name,
				      size_t length)
{
	for (const struct admin_extra *x = admin_extras; x->key; x++)
		if (!strcmp(x->kind, kind->name) && admin_same_name(x->key, name, length))
			return x;
	return NULL;
}

/* The column that the name spells out or abbreviates, or -1. */
static int spelled_column(const struct admin_kind *kind, const char *name, size_t length)
{
	const int column = admin_column(kind, name, length);

	if (column < 0 && admin_series_applies(kind) && admin_same_name("css", name, length))
		return column_named(kind, "fkcallingsearchspace");
	if (column < 0)
		return -1;
	/* A column that cannot be written gives way to an option of the same name. */
	if (kind->columns[column].type == ADMIN_SHOWN && admin_extra(kind, name, length))
		return -1;
	return column;
}

static const struct text_field *field_named(const struct admin_kind *kind, const char *name,
					    size_t length, int *column)
{
	const struct text_field *f;

	for (size_t i = 0; (f = field_at(kind, i, column)); i++)
		for (enum db_record type = 0; type < DB_RECORDS; type++)
			if (admin_same_name(topology_alias(f->key, type), name, length))
				return f;
	*column = -1;
	return NULL;
}

static bool has_field(const struct admin_kind *kind, const char *name, size_t length)
{
	int column;

	return kind &&
	       (field_named(kind, name, length, &column) || admin_extra(kind, name, length) ||
		has_field(admin_inner_kind(kind), name, length));
}

/* An abbreviation gives way to a field for the values that its own column refuses. */
static bool keeps_name(const struct admin_kind *kind, int spelled, const char *value)
{
	const struct admin_column *c = spelled < 0 ? NULL : &kind->columns[spelled];

	if (c && c->reference == ADMIN_REF_RINGSETTING)
		return value && strtol(value, NULL, 10) <= ADMIN_RING_SETTINGS;
	return c && (c->type != ADMIN_FLAG || (value && admin_flag(value) >= 0));
}

struct admin_option admin_option(const struct admin_kind *kind, size_t column)
{
	const char *name = kind->columns[column].name;
	struct admin_option option = { .inverted = false };
	const struct text_field *f;
	int its;

	name += !strncmp(name, "fk", 2) || !strncmp(name, "tk", 2) ? 2 : 0;
	for (size_t i = 0; (f = field_at(kind, i, &its)); i++) {
		const int spelled = spelled_column(kind, f->key, strlen(f->key));

		if (its == (int)column && (spelled == its || !keeps_name(kind, spelled, NULL))) {
			name = f->key;
			option.inverted = f->how & TEXT_INVERTED;
		}
	}
	snprintf(option.name, sizeof(option.name), "%s", name);
	return option;
}

struct admin_option admin_hyphenated(struct admin_option option)
{
	for (char *at = option.name; (at = strchr(at, '_'));)
		*at = '-';
	return option;
}

bool admin_other_option(const struct admin_kind *kind, size_t i, struct admin_option *option)
{
	for (const struct admin_extra *x = admin_extras; x->key; x++)
		if (!strcmp(x->kind, kind->name) && i-- == 0) {
			*option = (struct admin_option){ .value = x->value, .help = x->help };
			snprintf(option->name, sizeof(option->name), "%s", x->key);
			return true;
		}
	return false;
}

const char *admin_clash(const struct admin_kind *kind, size_t i, size_t *column)
{
	for (const struct admin_kind *k = kind; k; k = admin_inner_kind(k)) {
		const struct text_field *f;
		int its;

		for (size_t n = 0; (f = field_at(k, n, &its)); n++) {
			const int spelled = spelled_column(kind, f->key, strlen(f->key));
			int own;

			if (spelled >= 0 && f->table &&
			    (k == kind ? spelled != its
				       : !field_named(kind, f->key, strlen(f->key), &own) &&
						 k == admin_inner_kind(kind)) &&
			    i-- == 0) {
				*column = (size_t)spelled;
				return f->key;
			}
		}
	}
	return NULL;
}

int admin_option_column(const struct admin_kind *kind, const char *name, size_t length)
{
	int column = admin_column(kind, name, length);

	if (column < 0)
		field_named(kind, name, length, &column);
	return column;
}

/* The value as the column takes it. */
static const char *translated(const struct text_field *f, const char *value)
{
	static const char *const numbers[] = { "1", "2", "3", "4", "5" };

	for (size_t i = 0; value && f->words && f->words[i] && i < 5; i++)
		if (!strcmp(f->words[i], value))
			return numbers[i];
	if (f->how & TEXT_INVERTED && value && admin_flag(value) >= 0)
		return admin_flag(value) ? "f" : "t";
	return value;
}

/* Sets a field with the meaning that it has in a topology. */
static bool take_field(struct admin_object *o, const char *name, size_t length, const char *value)
{
	int column, follower;
	const struct text_field *f = field_named(o->kind, name, length, &column), *other;

	if (!f && o->fields_n < ADMIN_FIELDS_MAX && has_field(o->kind, name, length))
		o->fields[o->fields_n++] = (struct admin_field){ name, length, value };
	if (!f)
		return has_field(o->kind, name, length) && o->fields_n < ADMIN_FIELDS_MAX;
	o->text[column] = translated(f, value);
	for (size_t i = 0; (other = field_at(o->kind, i, &follower)); i++)
		if (text_same(other->like, f->key) && !o->text[follower])
			o->text[follower] = value;
	return true;
}

/* An option can be abbreviated, so its column decides. */
static void add_secret(const struct admin_kind *kind, int column, const struct admin_extra *extra,
		       const char *value)
{
	if (column >= 0 && kind->columns[column].type == ADMIN_SECRET)
		sim_secret_add_field(kind->columns[column].name, value);
	if (extra)
		sim_secret_add_field(extra->key, value);
}

bool admin_take_option(struct admin_object *o, const char *name, size_t length, const char *value)
{
	const int spelled = spelled_column(o->kind, name, length);
	int column;
	const struct text_field *f = field_named(o->kind, name, length, &column);

	add_secret(o->kind, spelled, admin_extra(o->kind, name, length), value);
	if ((spelled < 0 || (f && column != spelled && !keeps_name(o->kind, spelled, value))) &&
	    take_field(o, name, length, value))
		return true;
	if (spelled >= 0)
		o->text[spelled] = column == spelled ? translated(f, value) : value;
	return spelled >= 0;
}

void admin_pass_fields(struct admin_object *o, struct admin_object *to)
{
	size_t kept = 0;

	for (const struct admin_field *f = o->fields; f < o->fields + o->fields_n; f++)
		if (admin_extra(o->kind, f->name, f->length))
			o->fields[kept++] = *f;
		else
			take_field(to, f->name, f->length, f->value);
	o->fields_n = kept;
}
