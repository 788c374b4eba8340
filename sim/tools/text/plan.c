/* Compares the model of a database with that of a topology. */
#include "sim/tools/text/plan.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "sim/base/data.h"

static void add_change(struct plan *p, const struct text_object *have, struct text_object *want)
{
	struct change c = { .have = have, .want = want };
	bool differs = !have || !want;

	for (size_t i = 0; !differs && i < want->type->n; i++)
		differs = !text_same(have->values[i], want->values[i]);
	if (!differs)
		return;
	c.fields = want ? text_differences(have, want) & ~want->listed : 0;
	c.listed = !want  ? name_list_has(&p->pending[text_id(have->type)], have->key)
		   : have ? !c.fields
			  : want->listed == UINT64_MAX;
	if (p->n == p->room)
		p->changes = checked_realloc(p->changes,
					     (p->room = 2 * p->room + 64) * sizeof(*p->changes));
	p->changes[p->n++] = c;
}

bool plan_is_extra(const struct plan *p, const struct text_object *o)
{
	const enum text_id id = text_id(o->type);

	return id != TEXT_LINE && (!o->omitted || name_list_has(&p->pending[id], o->key)) &&
	       !o->wanted && !text_find(&p->fresh, id, o->key);
}

static bool is_dropped_line(const struct plan *p, const struct text_object *o)
{
	return text_id(o->type) == TEXT_LINE && !o->omitted && !o->wanted &&
	       text_referred(&p->wanted, ADMIN_REF_DEVICE, o->values[0]);
}

/* Whether two different values mean the same: a password and its hash, or two spellings of a value
 * from a fixed list, such as a protocol. */
static bool is_equivalent(struct plan *p, const struct text_object *want, size_t i, const char *was)
{
	const struct text_field *f = &want->type->fields[i];
	const struct sim_user *u = f->write == text_write_password ? want->entry : NULL;
	struct db_user user = { 0 };
	char keys[2][DB_PKID];
	struct db_error unread;

	if (u && u->password) {
		snprintf(user.secret, sizeof(user.secret), "%s", was);
		return db_password_matches(&user, u->password);
	}
	if (!f->reference || text_is_modeled(f->reference) || (f->how & TEXT_CUSTOM))
		return false;
	return !strcasecmp(was, want->values[i]) ||
	       (!admin_refer(p->a, f->reference, was, keys[0], DB_PKID, &unread) &&
		!admin_refer(p->a, f->reference, want->values[i], keys[1], DB_PKID, &unread) &&
		!strcmp(keys[0], keys[1]));
}

static void respell(struct plan *p, const struct text_object *have, struct text_object *want)
{
	for (size_t i = 0; have && i < want->type->n; i++)
		if (have->values[i] && want->values[i] &&
		    !text_same(have->values[i], want->values[i]) &&
		    is_equivalent(p, want, i, have->values[i]))
			want->values[i] = sim_memory_text(p->wanted.memory, have->values[i]);
}

void plan_forget(struct plan *p)
{
	while (p->n)
		free(p->changes[--p->n].refusal);
}

/* Removals come first, starting with the last type. */
static int by_order(const void *left, const void *right)
{
	const struct change *a = left, *b = right;
	const int x = (int)text_id(object_of(a)->type) + 1,
		  y = (int)text_id(object_of(b)->type) + 1;
	const int order = (a->want ? x : -x) - (b->want ? y : -y);

	/* Directory servers are tried in the order in which they were added. */
	if (!order && a->want && text_id(a->want->type) == TEXT_DIRECTORY_SERVER)
		return (a->want->entry > b->want->entry) - (a->want->entry < b->want->entry);
	return order ? order : strcmp(object_of(a)->key, object_of(b)->key);
}

static bool same_number(const struct text_object *a, const struct text_object *b)
{
	return text_same(text_get(a, "dn"), text_get(b, "dn")) &&
	       text_same(text_get(a, "partition"), text_get(b, "partition"));
}

/* The stored line of the device that has the number, on whichever button. */
static struct text_object *line_with_number(const struct plan *p, const struct text_object *want)
{
	const struct text_object *device =
		text_referred(&p->stored, ADMIN_REF_DEVICE, want->values[0]);
	struct text_object *line = device ? device->line : NULL;

	while (line && !same_number(line, want))
		line = line->line;
	return line;
}

static void pair(struct plan *p, struct text_object *have, struct text_object *want)
{
	const enum text_id id = text_id(want->type);

	if (have) {
		have->wanted = true;
		p->stored.index[id].wanted++;
	}
	respell(p, have, want);
	/* Naming a built-in object does not define it. */
	if (want->entry || !have || !text_find(&p->fresh, id, want->key))
		add_change(p, have, want);
}

/* A line is the one with its number, or else the one on its button if no other line is that. */
static void compare_type(struct plan *p, enum text_id id)
{
	struct text_object *have = NULL;
	bool renumbered = false;

	TEXT_EACH (o, &p->wanted, id) {
		/* A saved file often has the order of the database. */
		have = have && have->next && !strcmp(have->next->key, o->key)
			       ? have->next
			       : text_find(&p->stored, id, o->key);
		if (id != TEXT_LINE || (have && same_number(have, o)) ||
		    (have = line_with_number(p, o)))
			pair(p, have, o);
		else
			renumbered = true;
	}
	for (struct text_object *o = renumbered ? p->wanted.objects[id] : NULL; o; o = o->next) {
		have = text_find(&p->stored, id, o->key);
		if (!(have && same_number(have, o)) && !line_with_number(p, o))
			pair(p, have && !have->wanted ? have : NULL, o);
	}
}

static bool is_removed(const struct plan *p, const struct text_object *o)
{
	if (is_dropped_line(p, o))
		return true;
	if (!plan_is_extra(p, o))
		return false;
	return p->prune || o->marks == PLAN_SWAPPED ||
	       name_list_has(&p->pending[text_id(o->type)], o->key);
}

void plan_compare(struct plan *p)
{
	plan_forget(p);
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		compare_type(p, id);
		if (p->prune && (id == TEXT_GROUP || id == TEXT_POOL) &&
		    !text_find(&p->wanted, id, TEXT_DEFAULT) &&
		    text_referred(&p->stored, id == TEXT_POOL ? ADMIN_REF_POOL : ADMIN_REF_GROUP,
				  TEXT_DEFAULT)) {
			struct text_object **usual = &p->defaults[id == TEXT_POOL];

			*usual = *usual ? *usual : text_default(&p->wanted, id);
			add_change(p, text_find(&p->stored, id, TEXT_DEFAULT), *usual);
		}
	}
	if (!p->prune && p->n)
		plan_mark_swapped(p);
	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		for (const struct text_object *o = if_any_unwanted(p, id); o; o = o->next)
			if (is_removed(p, o))
				add_change(p, o, NULL);
	if (p->n)
		qsort(p->changes, p->n, sizeof(*p->changes), by_order);
}
