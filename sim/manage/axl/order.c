/* Lists that sim/admin writes as a whole: members, associated devices, groups and roles. */
#include "sim/manage/axl/work.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

struct member {
	const char *pkid; /* of what it refers to */
	long position;
	size_t tie; /* orders members with the same position */
};

struct axl_members {
	const struct admin_list *list;
	struct member *at;
	size_t n;
};

static size_t count_items(const xmlNode *list)
{
	size_t n = 0;

	for (const xmlNode *node = envelope_child(list, NULL); node;
	     node = envelope_next(node, NULL))
		n++;
	return n;
}

/* Changes m->position only if the item has one. */
static int read_item(struct axl_work *w, const struct admin_list *list,
		     const struct axl_element *item, const xmlNode *node, struct member *m)
{
	const char *position;
	int rc = 0;

	if (!item->children_n)
		return axl_resolve(w, item->field, node, &m->pkid);
	for (size_t i = 0; i < item->children_n && !rc; i++) {
		const struct axl_field *f = item->children[i].field;
		const xmlNode *child = envelope_child(node, f->name);

		if (!strcmp(axl_column_name(f), list->column)) {
			rc = axl_resolve(w, f, child, &m->pkid);
		} else if (list->order && !strcmp(axl_column_name(f), list->order)) {
			rc = axl_value(w, f, child, &position);
			if (!rc && *position)
				m->position = strtol(position, NULL, 10);
		}
	}
	return rc;
}

static int read_stored(struct axl_edit *edit, struct axl_members *members, size_t more,
		       const char *only)
{
	const struct admin_list *list = members->list;
	struct axl_work *w = edit->work;
	const char *owner = edit->pkid;
	const char *sql = axl_print(
		w, "SELECT %s, %s, count(*) OVER () FROM %s AS t WHERE %s = ?1 AND %s AND %s",
		list->column, list->order ? list->order : "0", list->table, list->link,
		list->where ? list->where : "1", only);
	sqlite3_stmt *stmt = admin_sql(w->admin, sql, 1, &owner, &w->err);
	int rc = axl_step(w, stmt);
	const size_t n = rc > 0 ? (size_t)sqlite3_column_int64(stmt, 2) : 0;

	members->at = axl_allocate(w, (n + more) * sizeof(*members->at));
	for (; rc > 0; rc = axl_step(w, stmt)) {
		const char *pkid = (const char *)sqlite3_column_text(stmt, 0);

		/* An added member goes before a stored one with the same position. */
		members->at[members->n] =
			(struct member){ axl_print(w, "%s", pkid ? pkid : ""),
					 (long)sqlite3_column_int64(stmt, 1), more + members->n };
		members->n++;
	}
	return rc;
}

static int remove_items(struct axl_work *w, struct axl_members *members,
			const struct axl_element *item, const xmlNode *list)
{
	int rc = 0;

	for (const xmlNode *node = axl_member(list, NULL, item->field->name); node && !rc;
	     node = axl_member(list, node, item->field->name)) {
		struct member m = { .pkid = "" };

		rc = read_item(w, members->list, item, node, &m);
		for (size_t i = 0; i < members->n && !rc; i++)
			if (!strcmp(members->at[i].pkid, m.pkid))
				members->at[i].pkid = "";
	}
	return rc;
}

static int add_items(struct axl_work *w, struct axl_members *members,
		     const struct axl_element *item, const xmlNode *list)
{
	long last = members->list->first - 1;
	size_t tie = 0;
	int rc = 0;

	for (size_t i = 0; i < members->n; i++)
		last = members->at[i].position > last ? members->at[i].position : last;
	for (const xmlNode *node = axl_member(list, NULL, item->field->name); node && !rc;
	     node = axl_member(list, node, item->field->name)) {
		struct member *m = &members->at[members->n++];

		*m = (struct member){ "", last + 1, tie++ };
		rc = read_item(w, members->list, item, node, m);
		last = m->position > last ? m->position : last;
	}
	return rc;
}

static int by_position(const void *a, const void *b)
{
	const struct member *x = a, *y = b;

	if (x->position != y->position)
		return x->position < y->position ? -1 : 1;
	return (x->tie > y->tie) - (x->tie < y->tie);
}

static int by_pkid(const void *a, const void *b)
{
	return strcmp(((const struct member *)a)->pkid, ((const struct member *)b)->pkid);
}

/* Sorts the members and drops the empty ones. A list without order may name a member twice. */
static void arrange(struct axl_members *members)
{
	const bool ordered = members->list->order;
	size_t n = 0;

	qsort(members->at, members->n, sizeof(*members->at), ordered ? by_position : by_pkid);
	for (size_t i = 0; i < members->n; i++) {
		struct member m = members->at[i];

		if (!*m.pkid || (!ordered && n && !strcmp(members->at[n - 1].pkid, m.pkid)))
			continue;
		if (n && m.position <= members->at[n - 1].position)
			m.position = members->at[n - 1].position + 1;
		members->at[n++] = m;
	}
	members->n = n;
}

static int join_names(struct axl_work *w, const struct axl_members *members, const char **joined)
{
	char *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);
	int rc = 0;

	for (size_t i = 0; i < members->n && !rc; i++) {
		const char *name;

		rc = axl_admin_name(w, members->list->reference, members->at[i].pkid, &name);
		fprintf(out, "%s%s", i ? "," : "", name);
	}
	fclose(out);
	*joined = axl_print(w, "%s", text);
	free(text);
	return rc;
}

int axl_gather_members(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent,
		       int column)
{
	struct axl_work *w = edit->work;
	const xmlNode *all = envelope_child(parent, e->field->name);
	const xmlNode *add = axl_prefixed(parent, "add", e->field->name);
	const xmlNode *drop = axl_prefixed(parent, "remove", e->field->name);
	const size_t more = count_items(all) + count_items(add);
	struct axl_members *members;
	int rc;

	if (!all && !add && !drop)
		return 0;
	members = edit->members[column] = axl_allocate(w, sizeof(*members));
	members->list = edit->to.kind->columns[column].list;
	/* Members that the element does not show stay, such as a user's controlled profiles. */
	rc = read_stored(edit, members, more,
			 !all ? "1"
			      : axl_print(w, "NOT (%s)",
					  e->field->rows->where ? e->field->rows->where : "1"));
	if (!rc)
		rc = add_items(w, members, e->children, all);
	if (!rc)
		rc = remove_items(w, members, e->children, drop);
	if (!rc)
		rc = add_items(w, members, e->children, add);
	if (rc)
		return rc;
	arrange(members);
	return join_names(w, members, &edit->to.text[column]);
}

int axl_number_members(struct axl_edit *edit, int column)
{
	const struct axl_members *members = edit->members[column];
	const struct admin_list *list = members ? members->list : NULL;
	struct axl_work *w = edit->work;
	const char *sql;
	int rc = 0;

	if (!list || !list->order)
		return 0;
	sql = axl_print(w, "UPDATE %s SET %s = ?3 WHERE %s = ?1 AND %s = ?2", list->table,
			list->order, list->link, list->column);
	/* From the end, because positions may have to be unique at all times. */
	for (size_t i = members->n; i-- > 0 && !rc;)
		if (members->at[i].position != list->first + (long)i)
			rc = axl_run(w, sql, edit->pkid, members->at[i].pkid,
				     axl_print(w, "%ld", members->at[i].position));
	return rc;
}
