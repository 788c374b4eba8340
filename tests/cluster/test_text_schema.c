/* `rehome save` and `rehome apply` on clusters in which every column of the schema has a value.
 *
 * A database is read as a set of facts: the value of a column in a row that is known by its names, not
 * by its pkid. The facts that a saved copy lacks must be named by save, and must survive apply. */
#include <jansson.h>
#include <sqlite3.h>
#include <string.h>

#include "common/base/prng.h"
#include "common/db/db_recycle.h"
#include "common/db/db_snapshot.h"
#include "sim/tools/text/save.h"
#include "tests/lib/topology_text.h"

#define SEEDS 12 /* REHOME_TEXT_SEEDS=N runs more */

/* Columns that say which row it is, in tables that have a name and in the others. */
static const char named_by[] = " name userid dnorpattern hostname directorynumber fkroutepartition "
			       "tkclass tkpatternusage islocalroutegroup ";
static const char linked_by[] =
	" fkdevice fknumplan fkenduser fkapplicationuser fkroutegroup fklinegroup owner element "
	"pattern address port paramname tkservice tkcredential tkuserassociation ";
/* Only the order of these counts, and the tests of lists check it. */
static const char places[] =
	" priority sortorder selectionorder lineselectionorder deviceselectionorder place ";
/* These decide whether a topology can express an object at all, so few rows get another value. */
static const char drastic[] = " tkmodel status numplanindex ";

static const char means_none[] = " srst(<Disable>) location(<Hub_None>) ";

static json_t *schema; /* table -> column -> { default, refers, to, type, links } */
static struct prng prng;

static bool among(const char *words, const char *word)
{
	char padded[1000];

	snprintf(padded, sizeof(padded), " %s ", word);
	return strstr(words, padded);
}

static const char *text_in(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

static json_t *under(json_t *map, const char *key)
{
	if (!json_object_get(map, key))
		json_object_set_new(map, key, json_object());
	return json_object_get(map, key);
}

/* The rows, each an object without its NULL and empty columns. NULL if the statement fails. */
static json_t *query(struct db *db, const char *format, ...)
{
	json_t *rows = json_array();
	sqlite3_stmt *stmt;
	va_list ap;
	char *sql;

	va_start(ap, format);
	sql = sqlite3_vmprintf(format, ap);
	va_end(ap);
	ck_assert_msg(!sqlite3_prepare_v2(db_sqlite(db), sql, -1, &stmt, NULL), "%s: %s", sql,
		      sqlite3_errmsg(db_sqlite(db)));
	while (sqlite3_step(stmt) == SQLITE_ROW) {
		json_t *row = json_object();

		for (int i = 0; i < sqlite3_column_count(stmt); i++)
			if (sqlite3_column_bytes(stmt, i))
				json_object_set_new(
					row, sqlite3_column_name(stmt, i),
					json_string((const char *)sqlite3_column_text(stmt, i)));
		json_array_append_new(rows, row);
	}
	sqlite3_free(sql);
	if (!sqlite3_finalize(stmt))
		return rows;
	json_decref(rows);
	return NULL;
}

static void read_schema(struct db *db)
{
	json_t *columns =
		       query(db, "SELECT m.name AS tbl, c.name, c.type, c.\"notnull\" AS needed, "
				 "c.pk, trim(c.dflt_value, '''') AS usual, f.\"to\","
				 " coalesce(f.\"table\", (SELECT name FROM sqlite_master WHERE "
				 "type = 'table' AND c.name || '_' GLOB '[fi]k' || name || '_*'"
				 " AND substr(c.name || '_', length(name) + 3, 1) = '_')) AS refers"
				 " FROM sqlite_master AS m, pragma_table_info(m.name) AS c LEFT "
				 "JOIN pragma_foreign_key_list(m.name) AS f"
				 " ON f.\"from\" = c.name WHERE m.type = 'table' AND m.name NOT "
				 "GLOB 'type*'"),
	       *c;
	size_t i;

	schema = json_object();
	json_array_foreach(columns, i, c)
	{

		if (!text_is_bookkeeping(text_in(c, "tbl"), text_in(c, "name")))
			json_object_set(under(schema, text_in(c, "tbl")), text_in(c, "name"), c);
	}
	json_decref(columns);
}

static bool has_name(const char *table)
{
	const json_t *columns = json_object_get(schema, table);

	return json_object_get(columns, "name") || json_object_get(columns, "dnorpattern") ||
	       json_object_get(columns, "hostname") ||
	       json_object_get(columns, "directorynumber") || !strcmp(table, "enduser");
}

static bool identifies(const char *table, const char *column)
{
	const json_t *c = json_object_get(json_object_get(schema, table), column);

	if (!strcmp(column, "fknumplan_pickup") ||
	    (!strcmp(table, "callmanager") && !strcmp(column, "fkprocessnode")))
		return true;
	if (has_name(table))
		return among(named_by, column);
	return among(linked_by, column) ||
	       (c && !strncmp(column, "fk", 2) && *text_in(c, "needed") == '1') ||
	       (!strcmp(table, "rehomesite"));
}

/* ---- giving every column a value -------------------------------------------------------------- */

/* SQL for a value that is not the column's default. */
static char *other_value(const json_t *c)
{
	const char *usual = text_in(c, "usual"), *refers = text_in(c, "refers");
	const unsigned n = (unsigned)prng_below(&prng, 9999);

	if (refers)
		return sqlite3_mprintf("(SELECT %s FROM %s WHERE %s IS NOT %Q LIMIT 1 OFFSET %u %% "
				       "max(1, (SELECT count(*) - %d FROM %s)))",
				       text_in(c, "to") ? text_in(c, "to") : "pkid", refers,
				       text_in(c, "to") ? text_in(c, "to") : "pkid", usual, n,
				       usual != NULL, refers);
	if (usual && strchr("tf", *usual))
		return sqlite3_mprintf("'%c'", *usual == 't' ? 'f' : 't');
	if (!strcmp(text_in(c, "type"), "INTEGER"))
		return sqlite3_mprintf("%s + %d", usual && n % 3 ? usual : "2", n % 2 ? -1 : 1);
	return n % 5 ? sqlite3_mprintf("'%u'", 10000 + n)
		     : sqlite3_mprintf("'0%u:%u'", n % 10, 10 + n % 50);
}

/* Adds a row to a table that topologies leave empty, or that holds what AXL alone can set. */
static void add_row(struct db *db, const char *table, json_t *columns)
{
	sqlite3_str *names = sqlite3_str_new(NULL), *values = sqlite3_str_new(NULL);
	const char *column;
	json_t *c;

	json_object_foreach(columns, column,
			    c) if (identifies(table, column) ||
				   (*text_in(c, "needed") == '1' && !text_in(c, "usual")))
	{
		char *value = other_value(c);

		sqlite3_str_appendf(names, ", \"%w\"", column);
		sqlite3_str_appendf(values, ", %s", value);
		sqlite3_free(value);
	}
	if (sqlite3_str_length(names))
		json_decref(query(db, "INSERT INTO %s (%s) VALUES (%s)", table,
				  sqlite3_str_value(names) + 1, sqlite3_str_value(values) + 1));
	else
		json_decref(query(db, "INSERT INTO %s DEFAULT VALUES", table));
	sqlite3_free(sqlite3_str_finish(names));
	sqlite3_free(sqlite3_str_finish(values));
}

static bool is_modeled(const char *table)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		const struct text_type *type = text_type(id);

		for (size_t i = 0; i < type->parts_n; i++)
			if (!strcmp(type->parts[i].rows, table))
				return true;
		if (!strcmp(type->kind->table, table))
			return true;
	}
	return false;
}

/* The rows that hold settings. The others are those of the cluster itself, or say only "none". */
static const char *rows_of(const char *table)
{
	static const char *const conditions[][2] = {
		{ "processnode", "nodeid > 1" },
		{ "processnodeservice", "isactive = 't'" },
		{ "callforwarddynamic",
		  "fknumplan IN (SELECT pkid FROM numplan WHERE tkpatternusage = 2)" },
		{ "rehomenodelocation",
		  "fklocation NOT IN (SELECT pkid FROM location WHERE name = 'Hub_None')" },
	};

	for (size_t i = 0; i < sizeof(conditions) / sizeof(conditions[0]); i++)
		if (!strcmp(conditions[i][0], table))
			return conditions[i][1];
	return "1";
}

/* Whether any value will do. Those of the others come from topologies. */
static bool is_free(const char *table, const char *column)
{
	return !identifies(table, column) && !among(places, column) &&
	       !among(" rehomeaxl rehomeapplication ", table) &&
	       !among(" credentials paramvalue tkdeviceprotocol mediatype ", column);
}

/* Returns whether a row has taken a value; the database refuses some. */
static bool fill_column(struct db *db, const char *table, const char *column, const json_t *c)
{
	const int share = among(drastic, column)		 ? 1000
			  : is_modeled(table) && has_name(table) ? 6
								 : 2;
	/* Another model would turn a route list into a hunt list, and a port into a phone. */
	const char *rows =
		!strcmp(column, "numplanindex")
			? "fknumplan IN (SELECT pkid FROM numplan WHERE tkpatternusage = 2)"
		: !strcmp(table, "device") && !strcmp(column, "tkmodel")
			? "tkclass <> 7 AND tkmodel <> 72"
			: rows_of(table);
	size_t n = 0;

	for (int tries = 0; tries < 3 && !n; tries++) {
		char *value = other_value(c);
		json_t *done = query(db,
				     "UPDATE OR IGNORE %s SET \"%w\" = %s WHERE %s NOT NULL AND "
				     "rowid IN (SELECT rowid FROM %s WHERE %s"
				     " ORDER BY (rowid + 1) * %u %% 10007 LIMIT (SELECT 1 + "
				     "count(*) / %d FROM %s)) RETURNING 1",
				     table, column, value, value, table, rows,
				     (unsigned)prng_below(&prng, 10007), share, table);

		n = json_array_size(done);
		json_decref(done);
		sqlite3_free(value);
	}
	return n;
}

/* `set` gets the columns that have taken a value. A reference keeps an object
 * from being pruned, so they are optional. */
static void fill_columns(struct db *db, bool references, json_t *set)
{
	const char *table, *column;
	json_t *columns, *c;

	json_object_foreach(schema, table, columns) if (!is_modeled(table))
		add_row(db, table, columns);
	json_decref(query(db, "INSERT INTO sipprofile (name, description) SELECT 't1', 'mine' "
			      "WHERE 't1' NOT IN (SELECT name FROM sipprofile)"));
	json_decref(query(db, "INSERT INTO rehomeaxl SELECT pkid, 'networkLocation', 'OnNet' FROM "
			      "(SELECT pkid FROM devicenumplanmap WHERE fkdevice IN (SELECT pkid "
			      "FROM device WHERE tkclass IN (1, 254))"
			      " UNION SELECT pkid FROM device WHERE tkclass = 1 UNION SELECT pkid "
			      "FROM routelist)"));
	json_object_foreach(schema, table, columns) json_object_foreach(
		columns, column,
		c) if (is_free(table, column) &&
		       (references || !text_in(c, "refers") || !is_modeled(text_in(c, "refers"))) &&
		       (!among(drastic, column) || !prng_below(&prng, 3)) &&
		       fill_column(db, table, column, c))
		json_object_set_new(under(set, table), column, json_true());
}

/* ---- facts ------------------------------------------------------------------------------------ */

static void print_value(FILE *out, const json_t *rows, const char *value);

static void print_identity(FILE *out, const json_t *rows, const json_t *row)
{
	const char *table = text_in(row, "_table"), *column;
	json_t *c;

	fprintf(out, "%s(", table);
	json_object_foreach(json_object_get(schema, table), column,
			    c) if (identifies(table, column) && text_in(row, column))
		print_value(out, rows, text_in(row, column));

	fputc(')', out);
}

static void print_value(FILE *out, const json_t *rows, const char *value)
{
	if (json_object_get(rows, value))
		print_identity(out, rows, json_object_get(rows, value));
	else
		fprintf(out, "<%s>", value + !strncmp(value, "\\+", 2));
}

/* identity -> column -> value, without defaults. "_row" is the stored row. */
static json_t *facts_of(struct db *db)
{
	json_t *all = json_array(), *rows = json_object(), *facts = json_object(), *columns, *row,
	       *c;
	const char *table, *column;
	size_t i, size;
	char *text;

	json_object_foreach(schema, table, columns)
	{
		json_t *own = query(db, "SELECT *, %Q AS _table FROM %s WHERE %s", table, table,
				    rows_of(table));

		json_array_extend(all, own);
		json_decref(own);
	}
	json_array_foreach(all, i, row) if (text_in(row, "pkid"))
		json_object_set(rows, text_in(row, "pkid"), row);
	json_array_foreach(all, i, row)
	{
		FILE *out = checked_memstream(&text, &size);
		json_t *fact;

		print_identity(out, rows, row);
		fclose(out);
		fact = under(facts, text);
		free(text);
		json_object_set(fact, "_row", row);
		json_object_foreach(json_object_get(schema, text_in(row, "_table")), column, c)
		{
			if (!text_in(row, column) ||
			    text_same(text_in(row, column), text_in(c, "usual")) ||
			    among(places, column))
				continue;
			out = checked_memstream(&text, &size);
			print_value(out, rows, text_in(row, column));
			fclose(out);
			if (!among(means_none, text))
				json_object_set_new(fact, column, json_string(text));
			free(text);
		}
	}
	json_decref(all);
	json_object_set_new(under(facts, "_all"), "_rows", rows);
	return facts;
}

static const char *fact(const json_t *facts, const char *identity, const char *column)
{
	return text_in(json_object_get(facts, identity), column);
}

/* ---- the properties --------------------------------------------------------------------------- */

/* Whether a line of the report has both texts before its colon. */
static bool reports(const char *first, const char *second)
{
	for (const char *line = unsaved; *line; line = strchr(line, '\n') + 1) {
		char what[500];

		snprintf(what, sizeof(what), "%.*s", (int)strcspn(line, ":"), line);
		if (strstr(what, first) && strstr(what, second))
			return true;
	}
	return false;
}

/* Whether the report names the column for the type of an object, or leaves out all or part of such objects. */
static bool names_for(struct admin *a, const char *pkid, const char *column, bool has_row)
{
	char name[TEXT_WORDS_SIZE], words[TEXT_WORDS_SIZE];

	for (size_t i = 0; text_name_of(a, pkid, name) && admin_kind_at(i); i++) {
		const char *title = admin_kind_at(i)->title;

		if (!strncmp(name, title, strlen(title)) &&
		    (reports(title, text_column_words(column, words)) ||
		     (!has_row && reports(title, "because")) || reports(title, "built in") ||
		     reports(title, "all or part")))
			return true;
	}
	return false;
}

/* A row without a name belongs to the objects that it refers to. */
static bool is_named(struct admin *a, const json_t *rows, json_t *row, const char *column,
		     bool has_row)
{
	const char *table = text_in(row, "_table"), *link;
	json_t *value;

	if (text_same(text_in(row, "tkpatternusage"), "4"))
		return reports("pickup group",
			       text_column_words(column, (char[TEXT_WORDS_SIZE]){ 0 }));
	if (names_for(a, text_in(row, "pkid"), column, has_row))
		return true;
	json_object_foreach(row, link, value)
	{
		json_t *owner = json_object_get(rows, json_string_value(value));

		if (owner && owner != row && identifies(table, link) &&
		    strcmp(link, "fkroutepartition") != 0 &&
		    is_named(a, rows, owner, column, has_row))
			return true;
	}
	return false;
}

static bool is_reported(struct admin *a, const json_t *facts, const char *identity,
			const char *column, bool has_row)
{
	/* A table or column, and a line that also accounts for it. */
	static const char *const consequences[][2] = {
		{ "fksipprofile", "  SIP profiles, " },
		{ "fksecurityprofile", "  security profile: " },
		{ "sipprofile", "  SIP trunk, because" },
		{ "enduserdevicemap", "  digest users of simulated" },
		{ "credential", "  phone, because" },
		{ "credential", "digest credentials that no phone uses" },
	};
	json_t *row = json_object_get(json_object_get(facts, identity), "_row");
	const char *table = text_in(row, "_table");
	char words[TEXT_WORDS_SIZE];

	for (size_t i = 0; i < sizeof(consequences) / sizeof(consequences[0]); i++)
		if ((!strcmp(consequences[i][0], table) || !strcmp(consequences[i][0], column)) &&
		    strstr(unsaved, consequences[i][1]))
			return true;
	/* A pilot has one forward for all calls. */
	if (text_same(text_in(row, "tkpatternusage"), "7") && strlen(column) > 3 &&
	    !strcmp(column + strlen(column) - 3, "int")) {
		snprintf(words, sizeof(words), "%.*s", (int)strlen(column) - 3, column);
		if (text_same(text_in(row, column), text_in(row, words)))
			return true;
	}
	if (!is_modeled(table) || among(" sipprofile rehomeaxl ", table))
		return reports(text_table_words(table, words), "");
	return is_named(a, json_object_get(json_object_get(facts, "_all"), "_rows"), row, column,
			has_row);
}

/* Sets identity, row, column and value to each fact that the copy lacks. */
#define EACH_LOST(before, copy)                                                                    \
	json_object_foreach(before, identity, row) json_object_foreach(                            \
		row, column,                                                                       \
		value) if (*column != '_' &&                                                       \
			   !text_same(json_string_value(value), fact(copy, identity, column)))

static void check_save(struct db *db, json_t *before, const json_t *copy)
{
	const char *identity, *column;
	json_t *row, *value;
	struct admin a;

	admin_open(&a, db);
	EACH_LOST(before, copy)
	ck_assert_msg(is_reported(&a, before, identity, column, json_object_get(copy, identity)),
		      "%s: save loses %s = %s of %s in silence", label, column,
		      json_string_value(value), identity);

	admin_close(&a);
}

/* Whether the file sets the column, or apply has printed a change that is known to include it. */
static bool may_change(const json_t *copy, const json_t *wanted, const char *identity,
		       const char *column)
{
	static const char *const included[][2] = {
		{ "connectionmonitorduration", "connection_monitor" },
		{ "fklocation", "location -> Hub_None" },
		{ "fksipprofile", " ping" },
		{ "optionsping", " ping" },
		{ "enbloc", "enbloc true" },
		{ "tkmodel", "change media resource" },
	};

	for (size_t i = 0; i < sizeof(included) / sizeof(included[0]); i++)
		if (strstr(column, included[i][0]) && strstr(printed, included[i][1]))
			return true;
	return !text_same(fact(copy, identity, column), fact(wanted, identity, column)) ||
	       (!json_object_get(copy, identity) && json_object_get(wanted, identity)) ||
	       (!strcmp(identity, "devicepool(<Default>)") &&
		strstr(unsaved, "device pool, because it is built in")) ||
	       (strstr(identity, "><7>)") && strstr(column, "int") &&
		strstr(printed, "change hunt pilot")) ||
	       (strstr(identity, "><4>)") && strstr(printed, "remove pickup group"));
}

/* What the copy lacks must stay as long as its row, and what it refers to. */
static bool check_apply(struct db *db, json_t *before, const json_t *copy, const char *text,
			bool prune)
{
	struct db *created = create(text), *target;
	json_t *wanted = facts_of(created), *after, *row, *value;
	struct db_template *image = db_template_new(db);
	const char *identity, *column;
	bool accepted;

	ck_assert_int_eq(db_clone(&target, image, NULL), 0);
	db_template_destroy(&image);
	/* A value that the file lacks can keep an object in use, but none may be in the way of a change. */
	accepted = try_apply(target, text, prune) == 0;
	ck_assert_msg(accepted || !strstr(problem.text, "was not applied"), "%s: %s", label,
		      problem.text);
	after = facts_of(target);
	EACH_LOST(before, copy)
	{
		const char *was = json_string_value(value);

		ck_assert_msg(!json_object_get(after, identity) ||
				      (*was != '<' && !json_object_get(after, was)) ||
				      text_same(was, fact(after, identity, column)) ||
				      may_change(copy, wanted, identity, column),
			      "%s: apply changes %s = %s of %s:\n%.1500s", label, column, was,
			      identity, printed);
	}
	if (accepted) {
		apply(target, text, prune);
		ck_assert_msg(!*printed, "%s: a second apply changes:\n%.1500s", label, printed);
	}
	json_decref(after);
	json_decref(wanted);
	db_close(&target);
	db_recycle(&created);
	return accepted;
}

/* Returns whether the cluster could also be replaced by that of the next seed. */
static bool check_seed(int seed, json_t *set)
{
	char *text, *saved, *edited, *other, prefix[64];
	struct db *db, *copy;
	json_t *before, *copied;
	bool accepted;

	snprintf(label, sizeof(label), "local SEED = %d", seed);
	prng_key(&prng, (uint64_t)seed, "test", "columns");
	text = source_of("tests/cluster/stored/random.lua", label);
	db = create(text);
	if (!schema)
		read_schema(db);
	before = query(
		db,
		"SELECT 1 FROM numplan WHERE dnorpattern IN ('3000', '3100') AND description <> "
		"cfbintdestination");
	ck_assert_msg(!json_array_size(before), "%s: the shared line has lost cfb_int", label);
	json_decref(before);
	fill_columns(db, seed % 2, set);
	before = facts_of(db);
	saved = save(db);
	copy = create(saved);
	copied = facts_of(copy);
	check_save(db, before, copied);
	apply(db, saved, true);
	ck_assert_msg(!*printed, "%s: the saved text changes:\n%s", label, printed);
	free(text);
	ck_assert_int_gt(asprintf(&text, "%s local t = (function() %s end)()", label, saved), 0);
	edited = source_of("tests/cluster/stored/edit.lua", text);
	ck_assert_msg(check_apply(db, before, copied, edited, seed % 4 < 2), "%s: %s", label,
		      problem.text);
	snprintf(prefix, sizeof(prefix), "local SEED = %d", seed + 1);
	other = source_of("tests/cluster/stored/random.lua", prefix);
	accepted = check_apply(db, before, copied, other, true);
	json_decref(before);
	json_decref(copied);
	db_recycle(&copy);
	db_close(&db);
	free(text);
	free(saved);
	free(edited);
	free(other);
	return accepted;
}

START_TEST(every_value_is_saved_or_named_and_apply_changes_nothing_else)
{
	const char *more = getenv("REHOME_TEXT_SEEDS"), *table, *column;
	const int seeds = more ? (int)strtol(more, NULL, 10) : SEEDS;
	json_t *set = json_object(), *columns, *c;
	int accepted = 0;

	for (int seed = 1; seed <= seeds; seed++)
		accepted += check_seed(seed, set);
	ck_assert_int_ge(accepted, seeds / 6);
	/* The type of a partition's usage has only one value. */
	json_object_foreach(schema, table, columns) json_object_foreach(columns, column, c)
		ck_assert_msg(!is_free(table, column) || !strcmp(column, "tkpartitionusage") ||
				      json_object_get(json_object_get(set, table), column),
			      "%s.%s never got a value; teach other_value() one", table, column);
	json_decref(set);
	json_decref(schema);
}
END_TEST

/* SQLite's session extension would not see its changes. */
START_TEST(no_table_with_settings_lacks_a_primary_key)
{
	struct db *db = create("return { nodes = { 'a' } }");
	json_t *tables = query(db, "SELECT name FROM sqlite_master AS m WHERE type = 'table' AND "
				   "NOT EXISTS (SELECT 1 FROM pragma_table_info(m.name) WHERE pk)"),
	       *table;
	size_t i;

	json_array_foreach(tables, i, table) ck_assert_msg(
		text_is_bookkeeping(text_in(table, "name"), NULL), "%s", text_in(table, "name"));
	json_decref(tables);
	db_close(&db);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(every_value_is_saved_or_named_and_apply_changes_nothing_else),
		SUITE_CASE(no_table_with_settings_lacks_a_primary_key),
	};

	return suite_main(argc, argv, "cluster/test_text_schema", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
