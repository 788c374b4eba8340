#include "sim/admin/search.h"

#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "common/base/checked.h"
#include "sim/admin/sentence.h"

/* The numbers of the SQL parameters. Column i of admin_search.equal is EQUAL + i. */
enum { PATTERN = 1, USER, PKID, EQUAL };

#define GROUP_SIZE                                                                                 \
	"(SELECT count(*) FROM enduserdirgroupmap WHERE fkdirgroup = t.pkid) +"                    \
	" (SELECT count(*) FROM applicationuserdirgroupmap WHERE fkdirgroup = t.pkid)"

/* Read-only columns that hold a list: the keys of the objects whose `member` matches. */
static const struct {
	const char *table, *column, *select, *member;
} shown_lists[] = {
	{ "device", "lines",
	  "SELECT m.fkdevice FROM numplan AS x CROSS JOIN devicenumplanmap AS m"
	  " ON m.fknumplan = x.pkid",
	  "ltrim(x.dnorpattern, '\\')" },
	{ "numplan", "devices",
	  "SELECT m.fknumplan FROM device AS x CROSS JOIN devicenumplanmap AS m"
	  " ON m.fkdevice = x.pkid",
	  "x.name" },
	{ "dirgroup", "users",
	  "SELECT g FROM (SELECT m.fkdirgroup AS g, u.userid AS x FROM enduserdirgroupmap AS m"
	  " JOIN enduser AS u ON u.pkid = m.fkenduser UNION ALL SELECT m.fkdirgroup, u.name FROM"
	  " applicationuserdirgroupmap AS m JOIN applicationuser AS u"
	  " ON u.pkid = m.fkapplicationuser)",
	  "x" },
};

/* Begins "the object has a member that ...". Returns false if the column is not a list. */
static bool add_member_query(struct sentence *s, const struct admin_kind *kind,
			     const struct admin_column *c, const char *in)
{
	char column[80];

	if (c->type == ADMIN_LIST) {
		snprintf(column, sizeof(column), "z.%s", c->list->column);
		sentence_add(s, " AND t.pkid %s (SELECT z.%s FROM %s AS z WHERE lower(ltrim(", in,
			     c->list->link, c->list->table);
		sentence_expand(s, admin_reference(c->list->reference)->name, column);
		sentence_add(s, ", '\\'))");
		return true;
	}
	for (size_t i = 0; kind->table && i < sizeof(shown_lists) / sizeof(shown_lists[0]); i++) {
		if (strcmp(shown_lists[i].table, kind->table) ||
		    strcmp(shown_lists[i].column, c->name))
			continue;
		sentence_add(s, " AND t.pkid %s (%s WHERE lower(%s)", in, shown_lists[i].select,
			     shown_lists[i].member);
		return true;
	}
	return false;
}

/* Leading backslashes are ignored, so that +1408 finds the number \+14085550100. */
static void add_match(struct sentence *s, const struct admin_search *q)
{
	const struct admin_column *c = &q->kind->columns[q->column];
	const bool empty = q->match == ADMIN_MATCH_EMPTY;

	if (add_member_query(s, q->kind, c, empty ? "NOT IN" : "IN")) {
		sentence_add(s, " LIKE ?%d ESCAPE '\\')", PATTERN);
		return;
	}
	sentence_add(s, " AND lower(ltrim(coalesce(");
	admin_column_sql(s, c);
	sentence_add(s, ", ''), '\\')) %sLIKE ?%d ESCAPE '\\'", empty ? "NOT " : "", PATTERN);
}

/* Compares keys instead of names where possible, so that an index applies. */
static void add_equal(struct sentence *s, const struct admin_column *c, const char *value,
		      size_t number)
{
	char parameter[24];

	snprintf(parameter, sizeof(parameter), "?%zu", number);
	sentence_add(s, *value ? " AND " : " AND coalesce(");
	if (*value && c->type == ADMIN_REFERS && !c->expression) {
		sentence_add(s, "%c.%s = (", c->place, c->name);
		sentence_expand(s, admin_reference(c->reference)->find, parameter);
		sentence_add(s, ")");
		return;
	}
	admin_column_sql(s, c);
	sentence_add(s, "%s = %s", *value ? "" : ", '')", parameter);
}

static void add_source(struct sentence *s, const struct admin_search *q)
{
	const struct admin_kind *kind = q->kind;

	sentence_add(s, " FROM %s WHERE %s", kind->from, kind->where ? kind->where : "1");
	if (q->match != ADMIN_MATCH_ALL)
		add_match(s, q);
	for (size_t i = 0; kind->columns[i].name; i++)
		if (q->equal[i])
			add_equal(s, &kind->columns[i], q->equal[i], EQUAL + i);
	if (q->controlled_by)
		sentence_add(s,
			     " AND t.pkid IN (SELECT m.fkdevice FROM enduserdevicemap AS m JOIN"
			     " enduser AS u ON u.pkid = m.fkenduser WHERE u.userid = ?%d AND"
			     " m.tkuserassociation = 1 UNION ALL SELECT m.fkdevice FROM"
			     " applicationuserdevicemap AS m JOIN applicationuser AS u ON u.pkid ="
			     " m.fkapplicationuser WHERE u.name = ?%d AND m.tkuserassociation = 1)",
			     USER, USER);
}

enum columns { ALL, BRIEF, ORDER };

/* Columns that are left out keep their position, because kind->order can refer to a key by it. */
static void begin_select(struct sentence *s, const struct admin_kind *kind, enum columns columns)
{
	sentence_begin(s, "SELECT ");
	for (size_t i = 0; kind->columns[i].name; i++) {
		const struct admin_column *c = &kind->columns[i];

		if (columns == BRIEF && !strcmp(kind->name, "usergroup") &&
		    !strcmp(c->name, "users"))
			sentence_add(s, "%s", GROUP_SIZE);
		else if (columns == ALL ||
			 (columns == BRIEF && (c->how & (ADMIN_KEY | ADMIN_BRIEF))) ||
			 ((c->how & ADMIN_KEY) && strpbrk(kind->order, "123456789")))
			admin_column_sql(s, c);
		else
			sentence_add(s, "NULL");
		sentence_add(s, ", ");
	}
	sentence_add(s, "t.pkid");
}

/* In lower case, because LIKE is case-sensitive in this database. */
static void bind_pattern(sqlite3_stmt *stmt, enum admin_match match, const char *text)
{
	char *pattern = checked_malloc(2 * strlen(text) + 3), *end = pattern;

	if (match == ADMIN_MATCH_EMPTY || match == ADMIN_MATCH_NOT_EMPTY) {
		*end++ = '_';
		text = "";
	}
	if (match == ADMIN_MATCH_CONTAINS || match == ADMIN_MATCH_ENDS)
		*end++ = '%';
	for (text += strspn(text, "\\"); *text; text++) {
		if (strchr("%_\\", *text))
			*end++ = '\\';
		*end++ = (char)(*text >= 'A' && *text <= 'Z' ? *text - 'A' + 'a' : *text);
	}
	if (match != ADMIN_MATCH_EXACT && match != ADMIN_MATCH_ENDS)
		*end++ = '%';
	*end = '\0';
	sqlite3_bind_text(stmt, PATTERN, pattern, -1, free);
}

/* Searches vary too much to keep their statements. NULL makes sqlite3_step fail. */
static sqlite3_stmt *prepare(struct admin *a, const struct sentence *s,
			     const struct admin_search *q)
{
	sqlite3_stmt *stmt = NULL;

	if (sqlite3_prepare_v2(db_sqlite(a->db), s->text, -1, &stmt, NULL) || !q)
		return stmt;
	if (q->match != ADMIN_MATCH_ALL)
		bind_pattern(stmt, q->match, q->text ? q->text : "");
	if (q->controlled_by)
		sqlite3_bind_text(stmt, USER, q->controlled_by, -1, SQLITE_STATIC);
	for (int i = 0; q->kind->columns[i].name; i++)
		if (q->equal[i])
			sqlite3_bind_text(stmt, EQUAL + i, q->equal[i], -1, SQLITE_STATIC);
	return stmt;
}

static int finish(struct admin *a, sqlite3_stmt *stmt, int step, struct db_error *err)
{
	int rc = step == SQLITE_ROW || step == SQLITE_DONE
			 ? 0
			 : db_last_error(a->db, "Searching the database", err);

	sqlite3_finalize(stmt);
	return rc;
}

int admin_search_count(struct admin *a, const struct admin_search *search, size_t *count,
		       struct db_error *err)
{
	struct sentence s;
	sqlite3_stmt *stmt;
	int step;

	sentence_begin(&s, "SELECT count(*)");
	add_source(&s, search);
	stmt = prepare(a, &s, search);
	step = sqlite3_step(stmt);
	*count = step == SQLITE_ROW ? (size_t)sqlite3_column_int64(stmt, 0) : 0;
	return finish(a, stmt, step, err);
}

/* Whether every object is a row of the kind's own table, and so has a pkid. */
static bool is_stored(const struct admin_kind *kind)
{
	const size_t n = kind->table ? strlen(kind->table) : 0;

	return n && !strncmp(kind->from, kind->table, n) && kind->from[n] == ' ';
}

/* When SQLite sorts, it computes the columns of the rows that it skips, too. The page is therefore
 * selected without them, and its rows are then read one by one. */
int admin_search(struct admin *a, const struct admin_search *search, admin_each *each, void *arg,
		 struct db_error *err)
{
	const struct admin_kind *kind = search->kind;
	const enum columns wanted = search->brief ? BRIEF : ALL;
	const int n = (int)admin_columns(kind);
	sqlite3_stmt *page, *row = NULL;
	struct sentence s;
	int step = SQLITE_DONE, rc = 0, status;

	if (is_stored(kind)) {
		begin_select(&s, kind, wanted);
		sentence_add(&s, " FROM %s WHERE t.pkid = ?%d", kind->from, PKID);
		row = prepare(a, &s, NULL);
		if (!row)
			return finish(a, NULL, SQLITE_ERROR, err);
	}
	begin_select(&s, kind, row ? ORDER : wanted);
	add_source(&s, search);
	/* Without statistics, SQLite would sort all lines instead of following the device names. */
	if (!strcmp(kind->name, "line") && search->match == ADMIN_MATCH_ALL && !search->equal[2])
		sentence_add(&s, " AND d.name >= ''");
	sentence_add(&s, " ORDER BY %s LIMIT %zu OFFSET %zu", kind->order, search->limit,
		     search->skip);
	page = prepare(a, &s, search);
	while (!rc && (step = sqlite3_step(page)) == SQLITE_ROW) {
		const char *values[ADMIN_COLUMNS_MAX];

		if (row) {
			sqlite3_reset(row);
			sqlite3_bind_value(row, PKID, sqlite3_column_value(page, n));
			step = sqlite3_step(row);
		}
		if (step != SQLITE_ROW)
			break;
		for (int i = 0; i < n; i++)
			values[i] = (const char *)sqlite3_column_text(row ? row : page, i);
		rc = each(arg, kind, values);
	}
	status = finish(a, page, step, err);
	sqlite3_finalize(row);
	return rc ? rc : status;
}

static int names(struct admin *a, sqlite3_stmt *stmt, admin_each_name *each, void *arg,
		 struct db_error *err)
{
	int step;

	while ((step = sqlite3_step(stmt)) == SQLITE_ROW)
		if (sqlite3_column_text(stmt, 0))
			each(arg, (const char *)sqlite3_column_text(stmt, 0));
	return finish(a, stmt, step, err);
}

int admin_search_names(struct admin *a, const char *all, const char *part, size_t limit,
		       admin_each_name *each, void *arg, struct db_error *err)
{
	struct sentence s;
	sqlite3_stmt *stmt;

	sentence_begin(
		&s,
		"WITH choice (x) AS (%s) SELECT x FROM choice WHERE lower(x) LIKE ?%d ESCAPE '\\'"
		" LIMIT %zu",
		all, PATTERN, limit);
	stmt = prepare(a, &s, NULL);
	if (stmt)
		bind_pattern(stmt, ADMIN_MATCH_CONTAINS, part ? part : "");
	return names(a, stmt, each, arg, err);
}

int admin_search_members(struct admin *a, const struct admin_list *list, const char *pkid,
			 admin_each_name *each, void *arg, struct db_error *err)
{
	struct sentence s;
	sqlite3_stmt *stmt;
	char column[80];

	snprintf(column, sizeof(column), "z.%s", list->column);
	sentence_begin(&s, "SELECT ");
	sentence_expand(&s, admin_reference(list->reference)->name, column);
	sentence_add(&s, " FROM %s AS z WHERE z.%s = ?1 ORDER BY %s", list->table, list->link,
		     list->order ? list->order : "1");
	stmt = prepare(a, &s, NULL);
	if (stmt)
		sqlite3_bind_text(stmt, 1, pkid, -1, SQLITE_STATIC);
	return names(a, stmt, each, arg, err);
}
