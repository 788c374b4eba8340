#include "sim/admin/transfer_row.h"

#include <string.h>

#include <sqlite3.h>

#include "common/base/e164.h"
#include "sim/admin/field.h"
#include "sim/admin/partial_key.h"
#include "sim/admin/series.h"
#include "sim/admin/update.h"

static bool has_column(const struct transfer_row *row, int index)
{
	for (size_t i = 0; i < row->n; i++)
		if (row->columns[i].role == TRANSFER_COLUMN && row->columns[i].index == index)
			return true;
	return false;
}

static const char *number_of(const struct transfer_row *row)
{
	for (size_t i = 0; i < row->n; i++)
		if (row->columns[i].role == TRANSFER_NUMBER)
			return row->cells[i];
	return NULL;
}

static int take_field(const struct transfer_row *row, size_t i, struct admin_object *o,
		      struct db_error *e)
{
	const char *name = row->columns[i].name;

	if (admin_take_option(o, name, strlen(name), row->cells[i]))
		return 0;
	return db_error_set(e, DB_EINPUT, "a row can set at most %d fields of a topology.",
			    ADMIN_FIELDS_MAX);
}

int transfer_take_row(const struct transfer_row *row, struct admin_object *o, struct db_error *e)
{
	*o = (struct admin_object){ .kind = row->kind };
	for (size_t i = 0; i < row->n; i++)
		if (row->columns[i].role == TRANSFER_FIELD && *row->cells[i] &&
		    take_field(row, i, o, e))
			return e->code;
	for (size_t i = 0; i < row->n; i++)
		if (row->columns[i].role == TRANSFER_COLUMN && *row->cells[i])
			o->text[row->columns[i].index] = row->cells[i];
	return admin_key(o, NULL, 0, true, e);
}

int transfer_add(struct admin *a, const struct transfer_row *row, struct admin_object *o,
		 struct db_error *e)
{
	struct admin_series series = { .dn = number_of(row) };

	for (size_t i = 0; i < row->n; i++) { /* such as a parameter that is an empty list */
		const struct transfer_column *c = &row->columns[i];

		if (c->role == TRANSFER_COLUMN && !o->text[c->index] &&
		    (c->how.how & (ADMIN_MAY_BE_EMPTY | ADMIN_KEY)) == ADMIN_MAY_BE_EMPTY)
			o->text[c->index] = "";
	}
	return series.dn && *series.dn ? admin_series_add(a, &series, o, e) : admin_add(a, o, e);
}

/* ---- updating ------------------------------------------------------------------------ */

static struct admin_object key_of(const struct admin_object *o)
{
	struct admin_object key = { .kind = o->kind };

	for (size_t i = 0; o->kind->columns[i].name; i++)
		if (o->kind->columns[i].how & ADMIN_KEY)
			key.text[i] = o->text[i];
	return key;
}

struct number {
	char dn[DB_NAME], partition[DB_NAME];
};

static int take_number(void *arg, const struct admin_kind *kind, const char *const *values)
{
	const int dn = admin_column(kind, "dnorpattern", strlen("dnorpattern"));
	struct number *stored = arg;

	snprintf(stored->dn, sizeof(stored->dn), "%s", values[dn]);
	snprintf(stored->partition, sizeof(stored->partition), "%s",
		 values[dn + 1] ? values[dn + 1] : "");
	return 0;
}

/* A line gets its new number first, so that the other columns are compared with that number's. */
static int renumber_line(struct admin *a, const struct admin_object *wanted, struct db_error *e)
{
	const int dn = admin_column(wanted->kind, "dnorpattern", strlen("dnorpattern"));
	struct admin_object key = key_of(wanted), to = { .kind = wanted->kind };
	struct number stored;

	/* admin_update reports a line that cannot be found. */
	if (!wanted->text[dn] || admin_bind_object(a, &key, e) ||
	    admin_read(a, &key, take_number, &stored, e))
		return 0;
	to.text[dn] = wanted->text[dn];
	to.text[dn + 1] = wanted->text[dn + 1] ? wanted->text[dn + 1] : stored.partition;
	if (e164_same(to.text[dn], stored.dn) && !strcmp(to.text[dn + 1], stored.partition))
		return 0;
	return admin_change(a, &key, &to, e);
}

/* An empty cell clears a field, unless the field always has a value or has no line to be on. */
static bool says_nothing(const struct transfer_row *row, size_t i)
{
	const struct transfer_column *c = &row->columns[i];
	const char *dn = number_of(row);

	if (*row->cells[i])
		return false;
	if (c->how.type == ADMIN_FLAG || c->how.type == ADMIN_SECRET)
		return true;
	return (dn && !*dn) || !strcmp(c->name, "transport");
}

static int update_fields(struct admin *a, const struct transfer_row *row,
			 const struct admin_object *wanted, struct db_error *e)
{
	struct admin_object key = key_of(wanted), to = { .kind = wanted->kind };
	bool any = false;

	for (size_t i = 0; i < row->n; i++) {
		const enum transfer_role role = row->columns[i].role;
		bool same;

		if ((role != TRANSFER_FIELD && role != TRANSFER_NUMBER) || says_nothing(row, i))
			continue;
		if (!*key.pkid && (admin_bind_object(a, &key, e) || admin_find(a, &key, e)))
			return e->code;
		if (transfer_has_value(a, &key, row->columns[i].name, row->cells[i], &same, e) ||
		    (!same && take_field(row, i, &to, e)))
			return e->code;
		any = any || !same;
	}
	return any ? admin_change(a, &key, &to, e) : 0;
}

int transfer_update(struct admin *a, const struct transfer_row *row, const struct admin_object *o,
		    struct db_error *e)
{
	const sqlite3_int64 before = sqlite3_total_changes64(db_sqlite(a->db));
	struct admin_object wanted = *o;
	char second[DB_NAME];
	int rc = 0;

	for (size_t i = 0; i < row->n; i++)
		if (row->columns[i].role == TRANSFER_COLUMN &&
		    !(row->columns[i].how.how & ADMIN_KEY))
			wanted.text[row->columns[i].index] = row->cells[i];
	if (admin_has_second_key(o->kind) && !o->text[1] && !has_column(row, 1))
		rc = admin_stored_second_key(a, o, second, e);
	if (rc < 0)
		return rc;
	if (rc)
		wanted.text[1] = second;
	if (o->kind == admin_kind("line") && renumber_line(a, &wanted, e))
		return e->code;
	rc = admin_update(a, &wanted, e);
	if (rc < 0 || rc == ADMIN_ABSENT)
		return rc;
	if (update_fields(a, row, &wanted, e))
		return e->code;
	return sqlite3_total_changes64(db_sqlite(a->db)) == before ? rc : ADMIN_CHANGED;
}
