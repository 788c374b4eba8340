/* The model of a database. What a topology cannot express is marked, so that `rehome save` can name
 * it and `rehome apply` leaves it alone. */
#include "sim/admin/model/model.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/discard.h"
#include "common/base/e164.h"
#include "common/base/hash.h"
#include "common/base/param.h"
#include "common/base/param_retired.h"
#include "common/db/db_site.h"
#include "common/db/db_text.h"
#include "sim/admin/search.h"
#include "sim/admin/sentence.h"
#include "sim/base/data.h"

#define KNOWN_MAX  512
#define STRING_MAX 128 /* of a field in a topology */

static const char *format_text(struct text_model *m, const char *first, const char *second)
{
	char *text = sim_memory_alloc(m->memory, strlen(first) + strlen(second) + 1);

	sprintf(text, "%s%s", first, second);
	return text;
}

/* ---- rows ----------------------------------------------------------------------------------- */

/* Whether the field refers to one of few objects, whose names are worth remembering. */
static bool is_shared(const struct text_field *f)
{
	return !f->sql && !f->admin->expression && f->admin->type == ADMIN_REFERS &&
	       (f->reference == ADMIN_REF_POOL || f->reference == ADMIN_REF_CSS ||
		f->reference == ADMIN_REF_PARTITION);
}

static void select_objects(struct sentence *s, const struct text_type *type, bool one)
{
	const struct admin_kind *kind = type->kind;

	sentence_begin(s, "SELECT %s", type->unless ? type->unless : "NULL");
	for (const struct text_field *f = type->fields; f < type->fields + type->n; f++) {
		sentence_add(s, ", ");
		if (f->members)
			sentence_add(s, "t.pkid");
		else if (f->sql)
			sentence_add(s, "%s", f->sql);
		else if (is_shared(f))
			sentence_add(s, "%c.%s", f->admin->place, f->column);
		else if (f->reference == ADMIN_REF_DEVICE && f == type->fields)
			sentence_add(s, "d.name");
		else if (f->words || f->how & TEXT_INVERTED)
			sentence_add(s, "t.%s%s", f->column, f->words ? "" : " = 'f'");
		else if (text_id(type) == TEXT_LINE && !strcmp(f->key, "dn"))
			sentence_add(s, E164_SQL_PLAIN("n.dnorpattern"));
		else if (f->admin->type == ADMIN_REFERS && !f->admin->expression) {
			/* This saves a query for each column that is not set. */
			sentence_add(s, "CASE WHEN %c.%s NOT NULL THEN ", f->admin->place,
				     f->column);
			admin_column_sql(s, f->admin);
			sentence_add(s, " END");
		} else
			admin_column_sql(s, f->admin);
	}
	sentence_add(s, " FROM %s WHERE %s%s%s", kind->from, kind->where ? kind->where : "1",
		     one ? " AND t.pkid = ?1" : "",
		     text_id(type) == TEXT_NODE		      ? " ORDER BY c.ctiid"
		     : text_id(type) == TEXT_DIRECTORY_SERVER ? " ORDER BY t.rowid"
							      : "");
	if (text_id(type) == TEXT_LINE) /* a device profile lists its numbers itself */
		sentence_add(s, " AND d.tkclass <> 254");
}

static int read_members(struct text_model *m, struct text_object *o, int field, sqlite3_stmt *rows,
			sqlite3_value *owner)
{
	const int last = sqlite3_column_count(rows) - 1;
	const char **names = NULL;
	size_t n = 0;

	sqlite3_bind_value(rows, 1, owner);
	while (sqlite3_step(rows) == SQLITE_ROW)
		if (sqlite3_column_bytes(rows, last)) {
			if (!(n & (n - 1)))
				names = (const char **)checked_realloc(
					(void *)names, (2 * n + 1) * sizeof(*names));
			names[n++] = sim_memory_text(m->memory,
						     (const char *)sqlite3_column_text(rows, last));
		}
	text_put_list(m, o, field, names, n);
	free((void *)names);
	return sqlite3_reset(rows);
}

/* The names that fields refer to, each at a place that its pkid selects. */
struct known {
	char pkid[DB_PKID];
	const char *name;
};

static int put_shared(struct text_model *m, struct admin *a, struct text_object *o, int field,
		      const char *pkid, struct known known[KNOWN_MAX])
{
	struct known *k = &known[hash64_text(0, pkid) % KNOWN_MAX];
	char name[4 * STRING_MAX];
	struct sentence s;

	if (strcmp(k->pkid, pkid) != 0) {
		sentence_begin(&s, "SELECT ");
		sentence_expand(&s, admin_reference(o->type->fields[field].reference)->name, "?1");
		if (admin_look(a, s.text, 1, &pkid, name, sizeof(name), NULL))
			return SQLITE_ERROR;
		snprintf(k->pkid, sizeof(k->pkid), "%s", pkid);
		text_put(m, o, field, name);
		k->name = o->values[field];
	}
	o->values[field] = k->name;
	return 0;
}

/* Without a pkid, it reads all objects of the type. */
static int read_objects(struct text_model *m, struct admin *a, enum text_id id, const char *pkid,
			struct db_error *e)
{
	const struct text_type *type = text_type(id);
	sqlite3_stmt *row, *members[ADMIN_COLUMNS_MAX] = { 0 };
	struct known known[KNOWN_MAX] = { 0 };
	struct sentence s;
	int rc = 0;

	for (size_t i = 0; i < type->n; i++)
		if (type->fields[i].members) {
			text_select_part(&s, "0", type, type->fields[i].members);
			if (!(members[i] = admin_sql(a, s.text, 0, NULL, e)))
				return e->code;
		}
	select_objects(&s, type, pkid);
	row = admin_sql(a, s.text, pkid ? 1 : 0, &pkid, e);
	if (!row)
		return e->code;
	while (!rc && sqlite3_step(row) == SQLITE_ROW) {
		struct text_object *o = text_new(m, id, NULL);

		if (sqlite3_column_type(row, 0) != SQLITE_NULL)
			o->omitted = sim_memory_text(m->memory,
						     (const char *)sqlite3_column_text(row, 0));
		for (int i = 0; i < (int)type->n && !rc; i++)
			if (members[i])
				rc = read_members(m, o, i, members[i],
						  sqlite3_column_value(row, i + 1));
			else if (sqlite3_column_bytes(row, i + 1) && is_shared(&type->fields[i]))
				rc = put_shared(m, a, o, i,
						(const char *)sqlite3_column_text(row, i + 1),
						known);
			else
				text_put(m, o, i, (const char *)sqlite3_column_text(row, i + 1));
		m->has_duplicates |= text_enter(m, o) != o;
	}
	if (rc || sqlite3_reset(row))
		rc = db_last_error(a->db, "Reading the configuration", e);
	sqlite3_reset(row);
	return rc;
}

int text_read_object(struct text_model *m, struct admin *a, enum text_id id, const char *pkid,
		     struct db_error *e)
{
	*m = (struct text_model){ .memory = sim_memory_new() };
	return read_objects(m, a, id, pkid, e);
}

static int read_parameter(void *arg, const struct db_parameter *p)
{
	struct text_model *m = arg;
	const enum param_id id = param_by_name(NULL, p->name);
	struct text_object *o;
	struct param_set set;
	char why[300];

	if (param_is_retired(p->name))
		return 0;
	/* A list that has been cleared has its default again. */
	if (id == PARAM_STOP_ROUTING_ON_CAUSES && !p->node_id && (!p->value || !*p->value))
		return 0;
	o = text_new(m, TEXT_PARAMETER, NULL);
	param_set_defaults(&set);
	text_put(m, o, 0, id == PARAM_IDS ? p->name : param_def(id)->name);
	text_put(m, o, 1, p->value);
	if (p->node_id)
		o->omitted = "it is set for one node";
	else if (id == PARAM_IDS || !p->value ||
		 param_set_parse(&set, id, p->value, why, sizeof(why)) < 0)
		o->omitted = "Rehome does not know it, or its value";
	if (p->node_id && (size_t)p->node_id <= m->topology->nodes_n)
		o->values[0] = format_text(m, format_text(m, o->values[0], " on "),
					   m->topology->nodes[p->node_id - 1].name);
	text_enter(m, o);
	return 0;
}

/* A configuration that came from a file is its stored copy. The path is never opened, because the
 * database may be somebody else's. */
static int read_app(void *arg, const struct db_application *a)
{
	struct text_model *m = arg;
	struct text_object *o = text_find(m, TEXT_APP, a->name);
	const char *source = a->config_text ? a->config_text : a->config;
	const int managers = text_field(o->type, "ctimanagers");
	const char *nodes[DB_NODES_MAX];
	size_t n = 0;

	if (a->config_text || (source && !strncmp(source, "return", strlen("return")))) {
		const char *config = text_config(m, source);

		if (config)
			text_set(m, o, "config", config);
		else
			o->omitted = "its configuration cannot be written as a table";
	}
	TEXT_EACH (node, m, TEXT_NODE)
		if (!text_get(node, "ctimanager") && n < DB_NODES_MAX)
			nodes[n++] = node->key;
	if (a->autostart && !a->ctimanagers_n)
		text_put_list(m, o, managers, nodes, n);
	if (a->autostart && !o->values[managers])
		o->omitted = "it has no CTIManager";
	return 0;
}

/* ---- what a topology cannot express --------------------------------------------------------- */

static bool can_express(const struct text_model *m, const struct text_field *f, const char *value)
{
	if (f->reference && text_is_modeled(f->reference))
		return text_referred(m, f->reference, value);
	if (f->reference == ADMIN_REF_DISCARD)
		return discard_parse(&(struct discard){ 0 }, value);
	if (f->words)
		return *value > '9';
	if (f->holds == TOPOLOGY_INTEGER && f->max)
		return strtol(value, NULL, 10) >= f->min && strtol(value, NULL, 10) <= f->max;
	return db_text_fits(f->key, value) || !strcmp(f->key, "config");
}

static void hide(struct text_model *m, struct text_object *o, size_t i, const char *value)
{
	m->has_hidden[text_id(o->type)] = true;
	if (!o->hidden)
		o->hidden =
			(const char **)sim_memory_alloc(m->memory, o->type->n * sizeof(*o->hidden));
	o->hidden[i] = value;
}

static void filter_list(struct text_model *m, struct text_object *o, size_t i)
{
	const struct db_names all = o->lists[i].stored = o->lists[i].members;
	const char **kept = (const char **)checked_calloc(all.n, sizeof(*kept));
	size_t n = 0;

	for (size_t k = 0; k < all.n; k++)
		if (can_express(m, &o->type->fields[i], all.names[k]))
			kept[n++] = all.names[k];
		else
			hide(m, o, i, all.names[k]);
	if (n < all.n)
		text_put_list(m, o, (int)i, kept, n);
	free((void *)kept);
}

/* Hides the values that cannot be expressed, and omits an object that lacks a required one. */
static void filter(struct text_model *m, struct text_object *o, size_t first)
{
	for (size_t i = first; i < o->type->n && !o->omitted; i++) {
		const struct text_field *f = &o->type->fields[i];

		if (o->values[i] && f->holds == TOPOLOGY_LIST && f->reference) {
			filter_list(m, o, i);
		} else if (o->values[i] && f->holds != TOPOLOGY_LIST &&
			   !can_express(m, f, o->values[i])) {
			hide(m, o, i, o->values[i]);
			o->values[i] = i ? NULL : o->values[i];
			/* Without its destination, a route pattern would lead into the cluster. */
			if ((f->how & ADMIN_KEY) || f->reference == ADMIN_REF_ROUTE)
				o->omitted = format_text(
					m, "it has no usable ",
					f->reference ? admin_reference(f->reference)->what
						     : f->key);
		}
		if (!o->values[i] && (f->how & ADMIN_NEEDED))
			o->omitted = format_text(m, "it has no usable ", f->key);
	}
}

/* Also replaces the number of a phone's model with its name. */
static void check_device(struct text_model *m, struct text_object *o)
{
	const char *number = text_get(o, "model");
	const struct phone_model *model =
		number ? phone_model((uint32_t)strtoul(number, NULL, 10)) : NULL;
	char text[200];
	size_t lines = 0;

	for (const struct text_object *line = o->line; line; line = line->line)
		lines++;
	if (number && (!model || model->number != strtol(number, NULL, 10) ||
		       model->number == PHONE_MODEL_VOICE_MAIL))
		o->omitted = "its model is not simulated";
	else if (model && !phone_model_allows(model, text_get(o, "sip"), lines, text, sizeof(text)))
		o->omitted = "its model does not allow its protocol or its lines";
	if (model)
		text_set(m, o, "model", text_phone_model(model, text));
}

static void filter_all(struct text_model *m)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		TEXT_EACH (o, m, id) {
			if (text_is_device(id) && !o->omitted)
				check_device(m, o);
			if (id == TEXT_LINE && (!o->device || o->device->omitted))
				o->omitted = "its device is not saved";
			filter(m, o, id == TEXT_LINE);
		}
}

/* The pools come from m->topology, which has no lists when it is read from a database. */
static int read_pool_lists(struct text_model *m, struct admin *a, struct db_error *e)
{
	sqlite3_stmt *row =
		admin_sql(a,
			  "SELECT p.name, l.name FROM devicepool AS p"
			  " JOIN mediaresourcelist AS l ON l.pkid = p.fkmediaresourcelist",
			  0, NULL, e);
	struct text_object *pool;

	if (!row)
		return e->code;
	while (sqlite3_step(row) == SQLITE_ROW)
		if ((pool = text_find(m, TEXT_POOL, (const char *)sqlite3_column_text(row, 0))))
			text_set(m, pool, "media_list", (const char *)sqlite3_column_text(row, 1));
	return sqlite3_reset(row) ? db_last_error(a->db, "Reading the configuration", e) : 0;
}

int text_from_db(struct text_model *m, struct admin *a, struct db_error *e)
{
	int rc = 0;

	*m = (struct text_model){ .memory = sim_memory_new() };
	for (enum text_id id = 0; id < TEXT_TYPES && !rc; id++)
		if (id != TEXT_SITE && id != TEXT_POOL && id != TEXT_PARAMETER)
			rc = read_objects(m, a, id, NULL, e);
	if (rc)
		return rc;
	m->topology = m->owned = sim_topology_only_sites(a->db);
	if (!m->owned)
		return db_error_set(e, DB_EIO,
				    "The sites cannot be read; 'rehome audit' reports why.");
	text_add_sites(m);
	if ((rc = read_pool_lists(m, a, e)) ||
	    (rc = db_each_parameter(a->db, read_parameter, m, e)) ||
	    (rc = db_each_application(a->db, read_app, m, e)))
		return rc;
	text_link_lines(m);
	filter_all(m);
	return 0;
}

int text_from_new_db(struct text_model *m, struct db_error *e)
{
	struct admin a;
	struct db *db;
	int rc = db_memory(&db, e);

	if (rc)
		return rc;
	admin_open(&a, db);
	rc = text_from_db(m, &a, e);
	admin_close(&a);
	db_close(&db);
	return rc;
}
