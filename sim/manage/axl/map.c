#include "sim/manage/axl/map.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "sim/admin/sentence.h"

__attribute__((format(printf, 1, 2))) static char *text_of(const char *format, ...)
{
	va_list args;
	char *text;

	va_start(args, format);
	if (vasprintf(&text, format, args) < 0)
		abort();
	va_end(args);
	return text;
}

static void *zeroed(size_t n, size_t size)
{
	return checked_calloc(n ? n : 1, size);
}

/* Consumes the SQL. Equal expressions share a column. */
static int add_column(struct axl_source *s, char *sql)
{
	for (int i = 0; i < s->columns_n; i++)
		if (!strcmp(s->columns[i], sql)) {
			free(sql);
			return i;
		}
	s->columns =
		checked_realloc((void *)s->columns, (size_t)(s->columns_n + 1) * sizeof(char *));
	s->columns[s->columns_n] = sql;
	return s->columns_n++;
}

static const char *first_of(const char *own, const char *inherited, const char *otherwise)
{
	return own ? own : inherited ? inherited : otherwise;
}

static struct axl_source *new_source(const struct axl_type *type)
{
	static const struct admin_kind none;
	struct axl_source *s = zeroed(1, sizeof(*s));
	const struct admin_kind *kind = type->kind ? admin_kind(type->kind) : &none;
	const char *from = first_of(type->from, kind->from, NULL);

	s->type = type;
	s->kind = type->kind ? kind : NULL;
	s->table = first_of(type->table, kind->table, NULL);
	s->from = from ? text_of("%s", from) : text_of("%s AS t", s->table);
	s->where = first_of(type->where, kind->where, "1");
	s->order = first_of(type->order, kind->order, "t.name");
	s->id = first_of(type->id, NULL, "t.pkid");
	add_column(s, text_of("%s", s->id));
	return s;
}

static void add_value(struct axl_source *s, struct axl_element *e)
{
	const struct axl_field *f = e->field;
	char *value = f->sql ? text_of("%s", f->sql)
			     : text_of("%s%s", strchr(f->column, '.') ? "" : "t.", f->column);
	struct sentence cases;

	if (f->form == AXL_REFERENCE) {
		/* Most references are NULL, and a subquery would open its table even then. */
		e->column =
			add_column(s, text_of("CASE WHEN %s IS NOT NULL THEN (SELECT z.%s FROM %s"
					      " AS z WHERE z.pkid = %s) END",
					      value, f->refers->name, f->refers->table, value));
		e->uuid = add_column(s, value);
	} else if (f->values) {
		sentence_begin(&cases, "CASE %s", value);
		for (int i = 0; f->values[i]; i++)
			sentence_add(&cases, " WHEN %d THEN '%s'", i, f->values[i]);
		e->column = add_column(s, text_of("%s END", cases.text));
		free(value);
	} else {
		e->column = add_column(s, value);
	}
}

static bool is_whole(const struct axl_field *f)
{
	bool whole = f->form == AXL_ANY || (f->how & AXL_MANY);

	for (const struct axl_field *child = f->fields; child && child->name; child++)
		whole = whole || (child->how & (AXL_MANY | AXL_CHOICE));
	return whole && !f->rows;
}

static char *blank_of(const struct axl_field *f)
{
	const char *preset = first_of(f->preset, f->form == AXL_FLAG ? "false" : NULL, NULL);

	if (preset)
		return text_of("<%s>%s</%s>", f->name, preset, f->name);
	if (f->form == AXL_ENUM || (f->how & (AXL_MANY | AXL_CHOICE)) ||
	    (f->form != AXL_GROUP && (f->how & AXL_OPTIONAL)))
		return text_of("%s", "");
	return text_of("<%s/>", f->name);
}

static void begin_select(struct sentence *sql, const struct axl_source *s)
{
	sentence_begin(sql, "SELECT %s", s->columns[0]);
	for (int i = 1; i < s->columns_n; i++)
		sentence_add(sql, ", %s", s->columns[i]);
	sentence_add(sql, " FROM %s WHERE %s", s->from, s->where);
}

static void finish_rows(struct axl_source *s)
{
	struct sentence sql;

	begin_select(&sql, s);
	s->select[0] = text_of("%s AND t.%s = ?1 ORDER BY %s", sql.text, s->type->owner, s->order);
}

/* s is NULL below an element that is kept as a whole. */
static void compile(struct axl_object *o, struct axl_source *s, struct axl_element *e,
		    const char *prefix)
{
	const struct axl_field *f = e->field;
	const bool stored = f->column || f->sql || f->store;
	size_t n = 0;

	e->number = o->elements_n++;
	e->name_n = strlen(f->name);
	e->column = e->uuid = e->ctiid = -1;
	e->path = e->source ? text_of("%s", "")
			    : text_of("%s%s%s", prefix, *prefix ? "/" : "", f->name);
	e->blank = blank_of(f);
	e->blank_n = strlen(e->blank);
	e->whole = s && !e->source && is_whole(f);
	e->kept = s && !(f->how & AXL_FIXED) &&
		  (e->whole || (!stored && f->form != AXL_GROUP && f->form != AXL_SECRET));
	if (s && f->form != AXL_SECRET && (f->sql || (f->column && f->form != AXL_GROUP)))
		add_value(s, e);
	if (s && f->uuid)
		e->uuid = add_column(s, text_of("%s", f->uuid));
	if (s && f->ctiid)
		e->ctiid = add_column(s, text_of("%s", f->ctiid));
	while (f->fields && f->fields[n].name)
		n++;
	e->children_n = n;
	e->children = n ? zeroed(n, sizeof(*e)) : NULL;
	for (size_t i = 0; i < n; i++) {
		struct axl_element *child = &e->children[i];

		child->field = &f->fields[i];
		child->source = f->rows && !f->refers ? new_source(f->rows) : NULL;
		compile(o, child->source ? child->source : e->whole ? NULL : s, child, e->path);
		if (child->source)
			finish_rows(child->source);
	}
}

static char *lookup(const struct axl_element *root, unsigned keys, bool loose)
{
	const struct axl_source *s = root->source;
	struct sentence sql;
	char parameter[16];
	int n = 0;

	begin_select(&sql, s);
	for (size_t i = 0; i < root->children_n; i++) {
		const struct axl_element *e = &root->children[i];

		if ((e->field->how & (AXL_KEY | AXL_OTHER_KEY)) != keys || e->column < 0)
			continue;
		snprintf(parameter, sizeof(parameter), "?%d", ++n);
		if (e->field->refers) {
			sentence_add(&sql, " AND coalesce(%s, '') = %s", s->columns[e->uuid],
				     parameter);
		} else if (loose && !strcmp(axl_column_name(e->field), "dnorpattern")) {
			sentence_add(&sql, " AND %s", s->columns[e->column]);
			sentence_expand(&sql, E164_SQL_SAME("", "%s"), parameter);
		} else {
			sentence_add(&sql, " AND %s = %s%s", s->columns[e->column], parameter,
				     loose ? " COLLATE NOCASE" : "");
		}
	}
	return n ? text_of("%s", sql.text) : NULL;
}

static void compile_object(struct axl_object *o, const struct axl_type *type)
{
	struct axl_source *s = new_source(type);
	struct sentence sql;

	snprintf(o->name, sizeof(o->name), "%c%s", tolower(*type->name), type->name + 1);
	o->field = (struct axl_field){ .name = o->name,
				       .form = AXL_GROUP,
				       .fields = type->fields,
				       .uuid = s->id,
				       .ctiid = type->ctiid };
	o->root.field = &o->field;
	o->root.source = s;
	compile(o, s, &o->root, "");
	begin_select(&sql, s);
	/* listChange and SQL give the pkid of the row even if the UUID is computed. */
	s->select[AXL_BY_ID] = type->id ? text_of("%s AND ?1 IN (%s, t.pkid)", sql.text, s->id)
					: text_of("%s AND t.pkid = ?1", sql.text);
	s->select[AXL_BY_KEY] = lookup(&o->root, AXL_KEY, false);
	s->select[AXL_BY_LOOSE_KEY] = lookup(&o->root, AXL_KEY, true);
	s->select[AXL_BY_OTHER_KEY] = lookup(&o->root, AXL_KEY | AXL_OTHER_KEY, false);
	s->select[AXL_BY_LOOSE_OTHER_KEY] = lookup(&o->root, AXL_KEY | AXL_OTHER_KEY, true);
}

struct axl_map *axl_map_new(void)
{
	struct axl_map *map = zeroed(1, sizeof(*map));

	while (axl_types[map->objects_n].name)
		map->objects_n++;
	map->objects = zeroed(map->objects_n, sizeof(*map->objects));
	for (size_t i = 0; i < map->objects_n; i++)
		compile_object(&map->objects[i], &axl_types[i]);
	return map;
}

static void free_element(struct axl_element *e)
{
	struct axl_source *s = e->source;

	for (size_t i = 0; i < e->children_n; i++)
		free_element(&e->children[i]);
	free(e->children);
	free(e->path);
	free(e->blank);
	if (!s)
		return;
	for (int i = 0; i < s->columns_n; i++)
		free(s->columns[i]);
	for (int i = 0; i < AXL_LOOKUPS; i++)
		free(s->select[i]);
	free((void *)s->columns);
	free(s->from);
	free(s);
}

void axl_map_destroy(struct axl_map **map)
{
	if (!*map)
		return;
	for (size_t i = 0; i < (*map)->objects_n; i++)
		free_element(&(*map)->objects[i].root);
	free((*map)->objects);
	free(*map);
	*map = NULL;
}

const struct axl_object *axl_map_object(const struct axl_map *map, const char *type)
{
	for (size_t i = 0; i < map->objects_n; i++)
		if (!strcmp(axl_types[i].name, type))
			return &map->objects[i];
	return NULL;
}
