/* Add, change and remove, for all kinds: the row of the kind's own table, its lists, and what the kind
 * does around it. */
#include "sim/admin/object.h"

#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "common/base/e164.h"
#include "common/db/db_name.h"
#include "sim/admin/device.h"
#include "sim/admin/field.h"
#include "sim/admin/node.h"
#include "sim/admin/placeholder.h"
#include "sim/admin/sentence.h"
#include "sim/admin/unchecked.h"
#include "sim/admin/unsimulated.h"
#include "sim/base/blank.h"

static int broken(struct db_error *err, const struct admin_object *o, const char *what)
{
	char key[300];

	admin_key_text(o, key, sizeof(key));
	return db_error_set(err, DB_EINPUT, "%s '%.200s': %s.", o->kind->title, key, what);
}

/* What is bound for a column; NULL = NULL. */
static const char *bound(const struct admin_object *o, size_t i)
{
	const struct admin_column *c = &o->kind->columns[i];
	const char *text =
		c->type == ADMIN_FLAG || c->type == ADMIN_REFERS ? o->bound[i] : o->text[i];

	if (!text || !*text)
		return text && (c->how & ADMIN_MAY_BE_EMPTY) ? admin_empty : NULL;
	return c->digits ? e164_plain(text) : text;
}

static bool is_row(const struct admin_column *c)
{
	return c->type != ADMIN_LIST && c->type != ADMIN_SECRET && c->type != ADMIN_SHOWN;
}

/* ---- finding ------------------------------------------------------------------------- */

size_t admin_match_keys(const struct admin_object *o, size_t columns, struct sentence *s,
			const char **texts)
{
	size_t n = 0;

	for (size_t i = 0; i < columns && o->kind->columns[i].name; i++) {
		const struct admin_column *c = &o->kind->columns[i];

		if (!(c->how & ADMIN_KEY))
			continue;
		texts[n++] = bound(o, i);
		if (c->match)
			sentence_add(s, " AND %s = ?%zu", c->match, n);
		else if (c->type == ADMIN_TEXT && c->fact && !strcmp(c->fact, "device"))
			sentence_add(s, " AND %c.%s = " DB_DEVICE_SPELLING("?%zu"), c->place,
				     c->name, n, n);
		else if (c->how & ADMIN_NEEDED)
			sentence_add(s, " AND %c.%s = ?%zu", c->place, c->name, n);
		else
			sentence_add(s, " AND coalesce(%c.%s, '') = coalesce(?%zu, '')", c->place,
				     c->name, n);
	}
	return n;
}

static int find_exactly(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const struct admin_kind *kind = o->kind;
	const bool twin = admin_device_is_twin(a, o);
	struct sentence s;
	const char *texts[ADMIN_COLUMNS_MAX];
	sqlite3_stmt *stmt;
	const unsigned char *pkid;
	char key[300];
	size_t n;
	int rc;

	sentence_begin(&s, "SELECT t.pkid FROM %s WHERE %s", kind->from,
		       kind->where ? kind->where : "1");
	n = admin_match_keys(o, ADMIN_COLUMNS_MAX, &s, texts);
	stmt = admin_sql(a, s.text, n, texts, err);
	if (!stmt)
		return DB_EIO;
	rc = twin ? SQLITE_DONE : sqlite3_step(stmt);
	if (rc == SQLITE_ROW) {
		pkid = sqlite3_column_text(stmt, 0);
		snprintf(o->pkid, sizeof(o->pkid), "%s", pkid ? (const char *)pkid : "");
		sqlite3_reset(stmt);
		return 0;
	}
	if (rc != SQLITE_DONE) {
		rc = db_last_error(a->db, "Looking up a name", err);
		sqlite3_reset(stmt);
		return rc;
	}
	sqlite3_reset(stmt);
	if (admin_parameter_refuse_retired(o, err))
		return DB_ENOTFOUND;
	admin_key_text(o, key, sizeof(key));
	return db_error_set(err, DB_ENOTFOUND,
			    "There is no %s '%.200s'; 'rehome admin list %s' lists them.",
			    kind->title, key, kind->name);
}

/* Also tries the other spelling of a number that starts with a plus sign. */
static int find_either(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const int rc = find_exactly(a, o, err);
	const int dn = rc == DB_ENOTFOUND
			       ? admin_column(o->kind, "dnorpattern", strlen("dnorpattern"))
			       : -1;
	const char *given = dn < 0 ? NULL : o->text[dn];
	char other[sizeof(o->spelling)];
	struct db_error ignored;

	if (!given || !e164_other(other, sizeof(other), given))
		return rc;
	o->text[dn] = other;
	if (find_exactly(a, o, &ignored)) {
		o->text[dn] = given;
		return rc;
	}
	o->text[dn] = memcpy(o->spelling, other, sizeof(other));
	return 0;
}

/* A stored name can have blanks at its ends, so the name as given comes first. */
int admin_find(struct admin *a, struct admin_object *o, struct db_error *err)
{
	int rc = find_either(a, o, err);

	for (size_t i = 0; rc == DB_ENOTFOUND && o->kind->columns[i].name; i++) {
		const char *given = o->text[i];

		if (!(o->kind->columns[i].how & ADMIN_KEY) || !given || given == o->trimmed ||
		    strlen(given) >= sizeof(o->trimmed))
			continue;
		memcpy(o->trimmed, given, strlen(given) + 1);
		sim_blank_trim(o->trimmed);
		if (!strcmp(o->trimmed, given))
			continue;
		o->text[i] = o->trimmed;
		rc = find_either(a, o, err);
		if (rc)
			o->text[i] = given;
	}
	return rc;
}

/* ---- the row ------------------------------------------------------------------------- */

int admin_store(struct admin *a, const struct admin_object *o, char place, const char *table,
		const char *link, const char *pkid, int *changed, struct db_error *err)
{
	struct sentence s;
	const char *texts[ADMIN_COLUMNS_MAX + 1];
	size_t n = 0;
	int rc;

	*changed = 1;
	sentence_begin(&s, "UPDATE %s SET", table);
	texts[n++] = pkid;
	for (size_t i = 0; o->kind->columns[i].name; i++) {
		const struct admin_column *c = &o->kind->columns[i];

		if (!o->text[i] || c->place != place || !is_row(c))
			continue;
		texts[n++] = bound(o, i);
		sentence_add(&s, "%s %s = ?%zu", n > 2 ? "," : "", c->name, n);
	}
	if (n == 1)
		return 0;
	sentence_add(&s, " WHERE %s = ?1", link);
	rc = admin_run(a, o, o->adding ? "Adding" : "Changing", s.text, n, texts, err);
	if (!rc)
		*changed = sqlite3_changes(db_sqlite(a->db));
	return rc;
}

int admin_insert(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const struct admin_kind *kind = o->kind;
	struct db_value values[ADMIN_COLUMNS_MAX + 1];
	size_t n = 0;

	if (kind->link && o->link[0])
		values[n++] = (struct db_value){ kind->link, o->link };
	for (size_t i = 0; kind->columns[i].name; i++)
		if (o->text[i] && kind->columns[i].place == 't' && is_row(&kind->columns[i]) &&
		    bound(o, i))
			values[n++] = (struct db_value){ kind->columns[i].name, bound(o, i) };
	return db_insert(a->db, kind->table, kind->constant, values, n, o->pkid)
		       ? admin_refused(a, o, "Adding", err)
		       : 0;
}

/* ---- operations ---------------------------------------------------------------------- */

static int complete(const struct admin *a, struct admin_object *o, struct db_error *err)
{
	for (size_t i = 0; o->kind->columns[i].name; i++) {
		const struct admin_column *c = &o->kind->columns[i];
		struct admin_option option;
		char what[300];

		if ((!o->text[i] || !*o->text[i]) && c->preset)
			o->text[i] = c->preset;
		if (!(c->how & ADMIN_NEEDED) ||
		    (o->text[i] && (*o->text[i] || (c->how & ADMIN_MAY_BE_EMPTY))))
			continue;
		option = admin_hyphenated(admin_option(o->kind, i));
		snprintf(what, sizeof(what), "%s is missing; specify --%s (%.100s)",
			 a->names_fields ? option.name : c->name, option.name, c->help);
		return broken(err, o, what);
	}
	return 0;
}

static int says_something(const struct admin_object *o, struct db_error *err)
{
	const unsigned name = ADMIN_KEY | ADMIN_NEEDED;
	bool any = o->fields_n;

	for (size_t i = 0; o->kind->columns[i].name; i++) {
		if (o->text[i] && !*o->text[i] &&
		    (o->kind->columns[i].how & (name | ADMIN_MAY_BE_EMPTY)) == name)
			return broken(err, o, "a key column cannot be empty");
		any = any || o->text[i];
	}
	return any ? 0 : broken(err, o, "no changes were specified");
}

/* What is set when an object is added may be said again, as tables do, but not be different. */
static int keeps_fixed(struct admin *a, struct admin_object *o, struct db_error *err)
{
	int rc = 0;

	for (size_t i = 0; o->kind->columns[i].name && !rc; i++) {
		const struct admin_column *c = &o->kind->columns[i];
		const char *texts[2] = { o->pkid, bound(o, i) };
		struct sentence s;
		char same[2], what[200];

		if (!o->text[i] || !(c->how & ADMIN_FIXED))
			continue;
		sentence_begin(&s, "SELECT 1 FROM %s WHERE t.pkid = ?1 AND ", o->kind->from);
		if (c->place == 'x') /* it is not in the kind's own tables */
			sentence_add(&s, "%s IS ?2", c->expression);
		else if (c->match)
			sentence_add(&s, "%s IS ?2", c->match);
		else
			sentence_add(&s, "%c.%s IS ?2", c->place, c->name);
		rc = admin_look(a, s.text, 2, texts, same, sizeof(same), err);
		snprintf(what, sizeof(what),
			 "%s cannot be changed; remove the object and add it again",
			 a->names_fields ? admin_option(o->kind, i).name : c->name);
		if (!rc && !*same)
			rc = broken(err, o, what);
		o->text[i] = NULL;
	}
	return rc;
}

int admin_add(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const struct admin_kind *kind = o->kind;
	int rc;

	o->adding = true;
	rc = o->fields_n ? admin_prepare_fields(a, o, err) : 0;
	if (!rc)
		rc = complete(a, o, err);
	if (!rc && kind->check)
		rc = kind->check(a, o, err);
	if (!rc)
		rc = admin_bind_object(a, o, err);
	if (!rc && kind->before)
		rc = kind->before(a, o, err);
	if (!rc)
		rc = kind->add ? kind->add(a, o, err) : admin_insert(a, o, err);
	if (!rc)
		rc = admin_store_lists(a, o, err);
	if (!rc && kind->after)
		rc = kind->after(a, o, err);
	if (!rc && o->fields_n)
		rc = admin_store_fields(a, o, err);
	if (!rc)
		rc = admin_unchecked_update(a, o, err);
	if (!rc)
		rc = admin_warn_unsimulated(a, o, err);
	return rc ? rc : admin_placeholder_update(a, o, NULL, err);
}

int admin_change(struct admin *a, const struct admin_object *o, struct admin_object *to,
		 struct db_error *err)
{
	const struct admin_kind *kind = o->kind;
	struct admin_object was = *o;
	int rc, changed;

	to->of = o;
	rc = says_something(to, err);
	if (!rc)
		rc = admin_bind_object(a, &was, err);
	if (!rc)
		rc = admin_find(a, &was, err);
	memcpy(to->pkid, was.pkid, sizeof(to->pkid));
	if (!rc && to->fields_n)
		rc = admin_prepare_fields(a, to, err);
	if (!rc && kind->check)
		rc = kind->check(a, to, err);
	if (!rc)
		rc = admin_bind_object(a, to, err);
	if (!rc)
		rc = keeps_fixed(a, to, err);
	if (!rc && kind->before)
		rc = kind->before(a, to, err);
	if (!rc)
		rc = kind->change ? kind->change(a, to, err)
				  : admin_store(a, to, 't', kind->table, "pkid", to->pkid, &changed,
						err);
	if (!rc)
		rc = admin_store_lists(a, to, err);
	if (!rc && kind->after)
		rc = kind->after(a, to, err);
	if (!rc && to->fields_n)
		rc = admin_store_fields(a, to, err);
	if (!rc)
		rc = admin_unchecked_update(a, to, err);
	if (!rc)
		rc = admin_warn_unsimulated(a, to, err);
	return rc ? rc : admin_placeholder_update(a, &was, to, err);
}

int admin_remove(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const struct admin_kind *kind = o->kind;
	const char *pkid[1] = { o->pkid };
	struct sentence s;
	int rc = admin_bind_object(a, o, err);

	if (!rc)
		rc = admin_find(a, o, err);
	if (!rc)
		rc = admin_placeholder_update(a, o, NULL, err);
	for (const struct admin_column *c = kind->columns; c->name && !rc; c++)
		if (c->mapped)
			rc = admin_unmap(a, o, "Removing", err);
	if (rc)
		return rc;
	if (kind->remove)
		return kind->remove(a, o, err);
	sentence_begin(&s, "DELETE FROM %s WHERE pkid = ?1", kind->table);
	return admin_run(a, o, "Removing", s.text, 1, pkid, err);
}
