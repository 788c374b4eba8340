/* Finds the tables and columns that a statement names, and their types. */
#include "common/sql/sql_access.h"
#include "common/sql/sql_parser.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

void sql_add_column(struct sql_parser *p, struct sql_table *table, struct sql_column column)
{
	if (table->n >= SQL_COLUMNS_MAX)
		sql_refuse(p, "too many columns in result set.");
	if ((table->n & (table->n - 1)) == 0) { /* full at each power of two */
		struct sql_column *more = sql_alloc(p, (2 * table->n + 1) * sizeof(*more));

		if (table->n)
			memcpy(more, table->columns, table->n * sizeof(*more));
		table->columns = more;
	}
	table->columns[table->n++] = column;
}

struct sql_column *sql_find_column(const struct sql_table *table, const char *name)
{
	for (size_t i = 0; i < table->n; i++)
		if (!strcasecmp(table->columns[i].name, name))
			return &table->columns[i];
	return NULL;
}

/* Returns NULL if the query fails or has no row. */
static sqlite3_stmt *first_row(struct sql_parser *p, const char *sql)
{
	sqlite3_stmt *stmt = NULL;

	if (!sqlite3_prepare_v2(p->sq, sql, -1, &stmt, NULL) && sqlite3_step(stmt) == SQLITE_ROW)
		return stmt;
	sqlite3_finalize(stmt);
	return NULL;
}

bool sql_has_row(struct sql_parser *p, const char *sql)
{
	sqlite3_stmt *stmt = first_row(p, sql);

	sqlite3_finalize(stmt);
	return stmt != NULL;
}

/* A computed column of a view has no declared type, so its first value decides. */
static enum sql_type sampled_type(sqlite3_stmt *row, int column)
{
	const int type = row ? sqlite3_column_type(row, column) : SQLITE_NULL;
	const char *text;

	if (type == SQLITE_INTEGER || type == SQLITE_FLOAT)
		return SQL_TYPE_NUMBER;
	if (type != SQLITE_TEXT)
		return SQL_TYPE_UNKNOWN;
	text = (const char *)sqlite3_column_text(row, column);
	return text && (!strcmp(text, "t") || !strcmp(text, "f")) ? SQL_TYPE_FLAG : SQL_TYPE_TEXT;
}

static enum sql_type declared_type(const char *declared)
{
	if (strcasestr(declared, "char") || strcasestr(declared, "text"))
		return SQL_TYPE_TEXT;
	return strcasestr(declared, "int") || sql_listed(declared, 4, "real floa doub deci nume")
		       ? SQL_TYPE_NUMBER
		       : SQL_TYPE_UNKNOWN;
}

static void read_columns(struct sql_parser *p, struct sql_table *t)
{
	const char *select = sql_format(p, "SELECT * FROM %s", sql_identifier(p, t->name));
	sqlite3_stmt *schema = first_row(
		p, sql_format(p,
			      "SELECT sql, type = 'view' FROM sqlite_schema WHERE name = %Q COLLATE"
			      " NOCASE AND type IN ('table', 'view')",
			      t->name));
	const char *definition = schema ? (const char *)sqlite3_column_text(schema, 0) : NULL;
	sqlite3_stmt *row = schema && sqlite3_column_int(schema, 1) ? first_row(p, select) : NULL;
	sqlite3_stmt *stmt = NULL;

	sqlite3_prepare_v2(p->sq, select, -1, &stmt, NULL);
	for (int i = 0; i < sqlite3_column_count(stmt); i++) {
		const char *declared = sqlite3_column_decltype(stmt, i);
		struct sql_column c = { .name = sql_format(p, "%s", sqlite3_column_name(stmt, i)),
					.table = t->name };

		c.type = declared ? declared_type(declared) : sampled_type(row, i);
		c.integer = declared && strcasestr(declared, "int");
		/* This is how expand.sed writes a FLAG. */
		if (c.type == SQL_TYPE_TEXT && definition &&
		    strstr(definition, sql_format(p, "(%s IN ('t', 'f'))", c.name)))
			c.type = SQL_TYPE_FLAG;
		if (c.type == SQL_TYPE_TEXT && definition && strstr(definition, "RH_PKID"))
			sql_choose_view(p, &c);
		sql_add_column(p, t, c);
	}
	sqlite3_finalize(stmt);
	sqlite3_finalize(row);
	sqlite3_finalize(schema);
}

const struct sql_table *sql_find_table(struct sql_parser *p, const char *name)
{
	struct sql_table *t;

	for (t = p->with; t; t = t->next)
		if (!strcasecmp(t->name, name))
			return t;
	for (t = p->stored; t; t = t->next)
		if (!strcasecmp(t->name, name))
			return t;
	if (p->access && !sql_access_has_table(p->access, name))
		sql_refuse(p, SQL_NO_TABLE, name);
	t = sql_alloc(p, sizeof(*t));
	*t = (struct sql_table){ .next = p->stored, .name = name };
	read_columns(p, t);
	p->stored = t;
	return t;
}

struct sql_table *sql_use_table(struct sql_parser *p, const struct sql_table *t, const char *name)
{
	struct sql_table *copy = sql_alloc(p, sizeof(*copy)), **last = &p->scope->tables;
	int n = 0;

	copy->name = name;
	for (size_t i = 0; i < t->n; i++)
		sql_add_column(p, copy, t->columns[i]);
	for (; *last; last = &(*last)->next)
		n++;
	if (n >= 64)
		sql_refuse(p, "at most 64 tables in a join.");
	*last = copy;
	return copy;
}

void sql_add_loose(struct sql_parser *p, struct sql_scope *s, const char *sql, const char *column)
{
	struct sql_loose *loose;

	if (!s->collecting)
		return;
	loose = sql_alloc(p, sizeof(*loose));
	*loose = (struct sql_loose){ s->loose, sql, column };
	s->loose = loose;
}

static bool resolve_alias(struct sql_parser *p, struct sql_scope *s, const char *name,
			  struct sql_value *value)
{
	const struct sql_column *c = s->result ? sql_find_column(s->result, name) : NULL;

	if (!c || !c->aliased)
		return false;
	value->type = c->type;
	/* SQLite would not find an alias from inside the aggregates that check GROUP BY. */
	if (s == p->scope && s->collecting)
		value->sql = sql_format(p, "(%s)", c->sql);
	s->windows += c->aggregate;
	return true;
}

static bool resolve_column(struct sql_parser *p, struct sql_scope *s, const char *table,
			   const char *name, struct sql_value *value)
{
	const struct sql_table *owner = NULL;
	int found = 0;

	for (const struct sql_table *t = s->tables; t; t = t->next) {
		const struct sql_column *c = sql_find_column(t, name);

		if (!c || (table && (!t->name || strcasecmp(t->name, table))))
			continue;
		if (!found++) {
			owner = t;
			value->column = c;
		}
	}
	if (!found)
		return false;
	if (found == 1 && value->column->view) {
		const char *alias = sql_identifier(p, owner->name);

		value->stored = value->column->blank ? value->sql : NULL;
		value->sql = sql_format(p, value->column->view, alias, alias);
	}
	if (value->column->blank && value->column->sql) /* a subquery has applied the view */
		value->stored = sql_format(p, "nullif(%s, '')", value->sql);
	value->type = value->column->type;
	sql_add_loose(p, s, value->sql, value->column->name);
	return true;
}

bool sql_resolve(struct sql_parser *p, const char *table, const char *name, struct sql_value *value)
{
	*value = sql_typed(SQL_TYPE_UNKNOWN, sql_identifier(p, name));
	if (table)
		value->sql = sql_format(p, "%s.%s", sql_identifier(p, table), value->sql);
	for (struct sql_scope *s = p->scope; s; s = s->outer)
		if (resolve_column(p, s, table, name, value) ||
		    (!table && resolve_alias(p, s, name, value)))
			return true;
	value->unresolved = true;
	return false;
}

/* One letter is changed, added, missing, or swapped with the next. */
static bool is_typo(const char *a, const char *b)
{
	while (*a && tolower((unsigned char)*a) == tolower((unsigned char)*b))
		a++, b++;
	if ((*a && !strcasecmp(a + 1, b)) || (*b && !strcasecmp(a, b + 1)))
		return true;
	return *a && *b &&
	       (!strcasecmp(a + 1, b + 1) ||
		(!strncasecmp(a, b + 1, 1) && !strncasecmp(a + 1, b, 1) &&
		 !strcasecmp(a + 2, b + 2)));
}

const char *sql_similar_column(const struct sql_parser *p, const char *text)
{
	if (strlen(text) < 3 || !isalpha((unsigned char)text[strlen(text) - 1]))
		return NULL;
	for (const struct sql_scope *s = p->scope; s; s = s->outer)
		for (const struct sql_table *t = s->tables; t; t = t->next)
			for (size_t i = 0; i < t->n; i++)
				if (is_typo(text, t->columns[i].name))
					return t->columns[i].name;
	return NULL;
}

static bool is_indexed(struct sql_parser *p, const struct sql_column *c)
{
	/* The authorizer does not allow the pragmas that describe indexes. */
	return sql_has_row(p, sql_format(p,
					 "SELECT 1 FROM sqlite_schema WHERE type = 'index' AND"
					 " lower(tbl_name) = lower(%Q) AND lower(sql) GLOB"
					 " lower('*(*%q*')",
					 c->table, c->name));
}

bool sql_may_be_padded(struct sql_parser *p, const struct sql_column *c,
		       const struct sql_value *values, size_t n)
{
	const char *collation = NULL, *name = sql_identifier(p, c->name);
	int key = 0;

	if (sql_listed(c->name, strlen(c->name), "pkid dnorpattern") ||
	    sql_listed(c->name, 2, "fk ik"))
		return false;
	if (!c->table || sqlite3_table_column_metadata(p->sq, NULL, c->table, c->name, NULL,
						       &collation, NULL, &key, NULL))
		return true;
	if (strcasecmp(collation, "binary"))
		return false;
	if (!key && !is_indexed(p, c))
		return true;
	/* An index cannot ignore blanks, but it tells quickly whether there are any to ignore. */
	for (size_t i = 0; i < n; i++) {
		const char *v = values[i].sql;

		if (values[i].literal &&
		    sql_has_row(
			    p, sql_format(p,
					  "SELECT 1 FROM %s WHERE %s > rtrim(%s) AND %s < rtrim(%s)"
					  " || '!' AND rtrim(%s) = rtrim(%s)",
					  sql_identifier(p, c->table), name, v, name, v, name, v)))
			return true;
	}
	return false;
}
