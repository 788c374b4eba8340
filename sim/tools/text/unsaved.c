/* Finds what a database has and its model lacks. It goes by the schema, so a new table or column is
 * reported until a topology can express it. */
#include "sim/tools/text/model.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_sip_statements.h"
#include "common/db/db_stock.h"
#include "sim/admin/search.h"
#include "sim/admin/sentence.h"

#define NAMES_SHOWN 3

/* Columns that follow from others, or that a model holds under another name. */
static const char derived[] = " pkid ctiid nodeid tknodeusage versionstamp resettoggle tkreset "
			      "datetimeinserted clause tkclass tkmodel tkproduct"
			      " tkprotocolside tkpatternusage fknumplan fknumplan_pickup "
			      "displayascii labelascii displayname"
			      " configtext tkcountry ismessagewaitingon islocalroutegroup ";

/* Tables, besides those of the types and their lists, that a model covers or that hold no settings. */
static const char covered[] =
	" callforwarddynamic callmanager credential dialrulespattern "
	"pickupgrouplinemap processnodeservice"
	" registrationdynamic rehomechange rehomenodelocation "
	"rehomeobjectchange rehomephone rehomesite"
	" rehomehlogdynamic sipdevice sipprofile siptrunkdestination sqlite_sequence ";

/* The rows of those tables that it does not cover. Each query returns names. */
static const struct {
	const char *what, *sql;
} leftovers[] = {
	{ "devices of other classes", "SELECT name FROM device WHERE tkclass NOT IN (1, 2, 7, 8, "
				      "10, 18, 254) AND mediatype IS NULL" },
	{ "numbers and patterns of other types",
	  "SELECT dnorpattern FROM numplan WHERE tkpatternusage NOT IN (0, 2, 3, 4, 5, 7)" },
	{ "Forward All to voice mail, or with a secondary search space",
	  "SELECT dnorpattern FROM callforwarddynamic CROSS JOIN numplan AS n ON n.pkid = fknumplan"
	  " WHERE cfavoicemailenabled = 't' OR fkcallingsearchspace_scfa NOT NULL" },
	{ "node numbers after a gap, which will be lower",
	  "SELECT n.name FROM callmanager AS c JOIN processnode AS n ON n.pkid = c.fkprocessnode"
	  " WHERE c.ctiid > (SELECT count(*) FROM callmanager WHERE ctiid <= c.ctiid)" },
	{ "nodes that were placed at the main site, and will be placed by name",
	  "SELECT n.name FROM rehomenodelocation JOIN processnode AS n ON n.pkid = fkprocessnode"
	  " JOIN location AS l ON l.pkid = fklocation WHERE l.name = 'Hub_None' AND NOT EXISTS "
	  "(SELECT 1 FROM rehomesite)" },
	{ "other activated services",
	  "SELECT DISTINCT name FROM processnodeservice JOIN typeservice ON enum = tkservice"
	  " WHERE isactive = 't' AND enum NOT IN (0, 2, 12, 27)" },
	{ "SIP profiles, except for the ping settings of their trunks",
	  "SELECT name FROM sipprofile AS p WHERE name NOT GLOB 'Standard SIP Profile*'"
	  " AND NOT EXISTS (SELECT 1 FROM device WHERE name = p.name AND fksipprofile = p.pkid)" },
	{ "PINs, and digest credentials that no phone uses",
	  "SELECT userid FROM credential JOIN enduser AS u ON u.pkid = fkenduser WHERE "
	  "tkcredential <> 3 AND (tkcredential <> 100"
	  " OR NOT EXISTS (SELECT 1 FROM enduserdevicemap WHERE fkenduser = u.pkid AND "
	  "tkuserassociation = 3))" },
	{ "digest users of simulated phones",
	  "SELECT d.name FROM enduserdevicemap AS m CROSS JOIN device AS d ON d.pkid = m.fkdevice "
	  "WHERE tkuserassociation = 3"
	  " AND d.name NOT IN (SELECT name FROM (" DB_OUTSIDE_PHONES "))" },
	{ "device profile, its model",
	  "SELECT name FROM device AS d WHERE tkclass = 254 AND (tkmodel <> 7 OR EXISTS (SELECT 1"
	  " FROM rehomeaxl WHERE owner = d.pkid AND element = 'product' AND value <> 'Cisco "
	  "7960'))" },
	{ "device profile, the settings of its lines",
	  "SELECT DISTINCT d.name FROM device AS d JOIN devicenumplanmap ON fkdevice = d.pkid WHERE"
	  " tkclass = 254 AND (display <> '' OR label <> '' OR maxnumcalls <> 4 OR busytrigger <> "
	  "2)" },
	{ "login services without subscribers, which will belong to every phone",
	  "SELECT name FROM rehomeloginservice JOIN rehomeaxl ON owner = pkid"
	  " WHERE element = 'enterpriseSubscription'" },
	{ "connection monitor durations of pools without SRST",
	  "SELECT name FROM devicepool WHERE connectionmonitorduration >= 0"
	  " AND coalesce((SELECT name FROM srst WHERE pkid = fksrst), 'Disable') = 'Disable'" },
};

/* A line of the report: "  WHAT: A, B, C and 4 more". */
struct line {
	char what[200], names[NAMES_SHOWN * 70];
	size_t n;
};

static void note(struct line *l, const char *name)
{
	const size_t used = strlen(l->names);

	if (l->n++ < NAMES_SHOWN)
		snprintf(l->names + used, sizeof(l->names) - used, "%s%.60s", used ? ", " : "",
			 name ? name : "");
}

static void print_line(const struct line *l, FILE *out)
{
	if (l->n > NAMES_SHOWN)
		fprintf(out, "  %s: %s and %zu more\n", l->what, l->names, l->n - NAMES_SHOWN);
	else if (l->n)
		fprintf(out, "  %s: %s\n", l->what, l->names);
}

static bool has_word(const char *words, const char *word)
{
	char padded[80];

	snprintf(padded, sizeof(padded), " %s ", word);
	return strstr(words, padded);
}

/* ---- the model ------------------------------------------------------------------------------ */

static const char *reason_of(const struct text_object *o, const struct text_model *fresh)
{
	const enum text_id id = text_id(o->type);
	const struct text_object *stock = text_find(fresh, id, o->key);
	bool changed = false;

	for (size_t i = 0; stock && i < o->type->n; i++)
		changed |= !text_same(o->values[i], stock->values[i]);
	if (stock)
		return changed && (o->omitted || (id != TEXT_GROUP && id != TEXT_POOL))
			       ? "it is built in, but was changed"
			       : NULL;
	return id == TEXT_LINE && (!o->device || o->device->omitted) ? NULL : o->omitted;
}

static void report_objects(const struct text_model *m, const struct text_model *fresh,
			   enum text_id id, FILE *out)
{
	const struct text_type *type = text_type(id);
	struct name_list reasons = { 0 };

	TEXT_EACH (o, m, id)
		if (reason_of(o, fresh))
			name_list_add(&reasons, reason_of(o, fresh));
	for (size_t i = 0; i < reasons.n + type->n; i++) {
		struct line l = { .n = 0 };

		if (i < reasons.n)
			snprintf(l.what, sizeof(l.what), "%s, because %s", type->kind->title,
				 reasons.name[i]);
		else
			snprintf(l.what, sizeof(l.what), "%s, all or part of its %s",
				 type->kind->title, type->fields[i - reasons.n].key);
		for (const struct text_object *o = m->objects[id];
		     o && (i < reasons.n || m->has_hidden[id]); o = o->hh.next)
			if (i < reasons.n ? text_same(reason_of(o, fresh), reasons.name[i])
					  : !o->omitted && o->hidden && o->hidden[i - reasons.n])
				note(&l, o->key);
		print_line(&l, out);
	}
	name_list_free(&reasons);
}

/* ---- the database --------------------------------------------------------------------------- */

struct scan {
	struct admin *a, *fresh;
	const struct text_model *stock;
	FILE *out;
	struct db_error *e;
};

/* Returns whether there is a row. Once something has failed, there is none. */
static bool next_row(const struct scan *s, sqlite3_stmt *stmt)
{
	const int rc = stmt && !s->e->code ? sqlite3_step(stmt) : SQLITE_DONE;

	if (rc != SQLITE_ROW && rc != SQLITE_DONE)
		db_last_error(s->a->db, "Reading the configuration", s->e);
	if (rc != SQLITE_ROW)
		sqlite3_reset(stmt);
	return rc == SQLITE_ROW;
}

static const char *cell(sqlite3_stmt *row, int column)
{
	return (const char *)sqlite3_column_text(row, column);
}

/* Leaves out the built-in objects of a type, unless that is TEXT_TYPES. */
static void report_query(const struct scan *s, const char *what, const char *sql, enum text_id id)
{
	sqlite3_stmt *rows = admin_sql(s->a, sql, 0, NULL, s->e);
	struct line l = { .n = 0 };

	snprintf(l.what, sizeof(l.what), "%s", what);
	while (next_row(s, rows))
		if (id == TEXT_TYPES || !cell(rows, 0) || !text_find(s->stock, id, cell(rows, 0)))
			note(&l, cell(rows, 0));
	print_line(&l, s->out);
}

static bool is_covered(const struct text_type *type, const char *column)
{
	for (size_t i = 0; i < type->n; i++)
		if (!strcmp(type->fields[i].column, column))
			return true;
	return has_word(derived, column) ||
	       (type->kind->constant && strstr(type->kind->constant, column)) ||
	       (text_id(type) == TEXT_TRUNK && !strcmp(column, "fksecurityprofile"));
}

/* The condition that a column differs from what a new object has. */
static void add_is_set(struct sentence *sql, const struct text_type *type, const char *column,
		       const char *usual)
{
	const struct admin_kind *kind =
		text_is_device(text_id(type)) ? text_type(TEXT_PHONE)->kind : type->kind;

	sentence_add(sql, "(t.%s IS NOT %s AND t.%s <> ''", column, usual ? usual : "NULL", column);
	for (const struct admin_column *c = kind->columns; c->name; c++)
		if (c->reference && !strcmp(c->name, column) &&
		    (c->preset || c->reference == ADMIN_REF_LOCATION)) {
			char preset[80];

			snprintf(preset, sizeof(preset), "'%s'",
				 c->preset ? c->preset : "Hub_None");
			sentence_add(sql, " AND t.%s IS NOT (", column);
			sentence_expand(sql, admin_reference(c->reference)->find, preset);
			sentence_add(sql, ")");
		}
	sentence_add(sql, ")");
}

static void report_column(const struct scan *s, const struct text_type *type, const char *column,
			  const char *usual)
{
	const bool prefixed = !strncmp(column, "fk", 2) || !strncmp(column, "tk", 2);
	struct sentence sql;
	char what[200];

	snprintf(what, sizeof(what), "%s, its %s", type->kind->title, column + (prefixed ? 2 : 0));
	sentence_begin(&sql, "SELECT ");
	admin_column_sql(&sql, type->fields[0].admin);
	sentence_add(&sql, " FROM %s WHERE %s AND ", type->kind->from,
		     type->kind->where ? type->kind->where : "1");
	add_is_set(&sql, type, column, usual);
	report_query(s, what, sql.text, text_id(type));
}

/* One pass over the rows finds the columns that are set anywhere. */
static void report_columns(const struct scan *s, const struct text_type *type)
{
	static const char columns[] = "SELECT name, dflt_value FROM pragma_table_info(?1)";
	sqlite3_stmt *column = admin_sql(s->a, columns, 1, &type->kind->table, s->e), *counts;
	struct sentence sql;
	int n = 0;

	sentence_begin(&sql, "SELECT count(*)");
	while (next_row(s, column))
		if (!is_covered(type, cell(column, 0))) {
			sentence_add(&sql, ", count(*) FILTER (WHERE ");
			add_is_set(&sql, type, cell(column, 0), cell(column, 1));
			sentence_add(&sql, ")");
		}
	sentence_add(&sql, " FROM %s WHERE %s", type->kind->from,
		     type->kind->where ? type->kind->where : "1");
	counts = admin_sql(s->a, sql.text, 0, NULL, s->e);
	while (next_row(s, counts))
		while (next_row(s, column))
			if (!is_covered(type, cell(column, 0)) && sqlite3_column_int(counts, ++n))
				report_column(s, type, cell(column, 0), cell(column, 1));
}

static bool is_table_of_model(const char *table)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		const struct text_type *type = text_type(id);

		if (!strcmp(type->kind->table, table))
			return true;
		for (const struct text_field *f = type->fields; f < type->fields + type->n; f++)
			if (f->admin->list && !strcmp(f->admin->list->table, table))
				return true;
	}
	return has_word(covered, table) || !strncmp(table, "type", strlen("type"));
}

static void report_tables(const struct scan *s)
{
	sqlite3_stmt *row = admin_sql(s->a, "SELECT name FROM sqlite_master WHERE type = 'table'",
				      0, NULL, s->e);
	struct name_list tables = { 0 };

	while (next_row(s, row))
		if (!is_table_of_model(cell(row, 0)))
			name_list_add(&tables, cell(row, 0));
	for (size_t i = 0; i < tables.n; i++) {
		char *sql = sqlite3_mprintf("SELECT count(*) FROM \"%w\"", tables.name[i]);
		char count[32] = "", stock[32] = "";
		long more;

		admin_look(s->a, sql, 0, NULL, count, sizeof(count), s->e);
		admin_look(s->fresh, sql, 0, NULL, stock, sizeof(stock), &(struct db_error){ 0 });
		more = strtol(count, NULL, 10) - strtol(stock, NULL, 10);
		if (more > 0)
			fprintf(s->out, "  table %s: %ld row%s\n", tables.name[i], more,
				more == 1 ? "" : "s");
		sqlite3_free(sql);
	}
	name_list_free(&tables);
}

int text_unsaved(const struct text_model *m, const struct text_model *fresh, struct admin *a,
		 FILE *out, struct db_error *e)
{
	struct admin empty;
	const struct scan s = { a, &empty, fresh, out, e };
	struct db *db;
	bool managed = false;

	if (db_memory(&db, e))
		return e->code;
	TEXT_EACH (node, m, TEXT_NODE)
		managed |= text_get(node, "management") != NULL;
	if (managed) /* the service has added these, and adds them to a copy too */
		db_add_stock(db, e);
	admin_open(&empty, db);
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		report_objects(m, fresh, id, out);
		if (m->objects[id] && id != TEXT_PARAMETER)
			report_columns(&s, text_type(id));
	}
	if (m->has_duplicates)
		fputs("  objects that have the name of another one of their type\n", out);
	for (size_t i = 0; i < sizeof(leftovers) / sizeof(leftovers[0]); i++)
		report_query(&s, leftovers[i].what, leftovers[i].sql, TEXT_TYPES);
	report_tables(&s);
	admin_close(&empty);
	db_close(&db);
	return e->code;
}
