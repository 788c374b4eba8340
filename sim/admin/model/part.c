/* Where the fields of a model are stored. `rehome apply` may write nothing else for a field, and
 * `rehome save` names whatever else is set. */
#include "sim/admin/model/model.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/admin/sentence.h"

#define ROWS			(TEXT_ADDS | TEXT_REMOVES)
#define ALL			.place = 0
#define ROW(fields, which, ...) { .table = (fields), which, .part = { __VA_ARGS__ } },
#define PART(fields, which, own, sql, may, ...)                                                    \
	ROW(fields, which, .rows = (own), .of = (sql), .how = (may), .columns = { __VA_ARGS__ })
#define SELF(fields, which, ...) PART(fields, which, NULL, "z.pkid = t.pkid", 0, __VA_ARGS__)
#define LIST(fields, name, own, sql, named, ...)                                                   \
	ROW(fields, .key = (name), .rows = (own), .of = (sql), .how = ROWS, .member = (named),     \
	    .columns = { __VA_ARGS__ })

static const struct {
	const char *table, *key;
	text_writer *write;
	char place;
	struct text_part part;
} parts[] = {
#include "sim/admin/model/part.def"
};

bool text_has_own_column(const struct text_field *f)
{
	return f->admin->place == 't' && !f->write;
}

static struct text_part part_of_list(const struct admin_list *list)
{
	struct sentence of, member;
	char column[80];

	snprintf(column, sizeof(column), "z.%s", list->column);
	sentence_begin(&of, "z.%s = t.pkid%s%s", list->link, list->where ? " AND z." : "",
		       list->where ? list->where : "");
	sentence_begin(&member, "%s", "");
	sentence_expand(&member, admin_reference(list->reference)->name, column);
	return (struct text_part){ list->table, checked_strdup(of.text),     { list->order },
				   ROWS,	checked_strdup(member.text), 0 };
}

static void add_part(struct text_type *type, struct text_part part, uint64_t fields)
{
	if (!fields)
		return;
	part.rows = part.rows ? part.rows : type->kind->table;
	part.fields = fields;
	if (part.member)
		type->fields[__builtin_ctzll(fields)].members = &type->parts[type->parts_n];
	type->parts[type->parts_n++] = part;
}

void text_add_parts(struct text_type *type)
{
	static const struct text_part mapped = { "devicenumplanmap",
						 "z.fknumplan = t.pkid",
						 { "fkdevice", "numplanindex" },
						 ROWS,
						 NULL,
						 0 };
	const size_t n = sizeof(parts) / sizeof(parts[0]);

	type->parts = checked_calloc(n + type->n, sizeof(*type->parts));
	for (size_t i = 0; i < type->n; i++) {
		const struct admin_column *c = type->fields[i].admin;

		if (c->list || c->mapped)
			add_part(type, c->list ? part_of_list(c->list) : mapped, TEXT_BIT(i));
	}
	for (size_t k = 0; k < n; k++) {
		uint64_t fields = 0;

		for (size_t i = 0; i < type->n && !strcmp(parts[k].table, type->table); i++) {
			const struct text_field *f = &type->fields[i];

			if (parts[k].key     ? !strcmp(parts[k].key, f->key)
			    : parts[k].write ? parts[k].write == f->write
					     : !parts[k].place || parts[k].place == f->admin->place)
				fields |= TEXT_BIT(i);
		}
		add_part(type, parts[k].part, fields);
	}
}

void text_select_part(struct sentence *s, const char *columns, const struct text_type *type,
		      const struct text_part *part)
{
	sentence_begin(s, "SELECT %s, %s FROM %s AS t CROSS JOIN %s AS z ON %s WHERE t.pkid = ?1",
		       columns, part->member ? part->member : "NULL", type->kind->table, part->rows,
		       part->of);
	if (part->member && part->columns[0])
		sentence_add(s, " ORDER BY z.%s", part->columns[0]);
}
