/* Statements of remote clients: what they can reach, their limits, and their error codes. */
#include "common/base/prng.h"
#include "common/db/db.h"
#include "common/sql/sql_guard.h"
#include "tests/lib/suite.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OK(call) ck_assert_msg((call) == 0, "%s", err.text)
#define N(array) (sizeof(array) / sizeof((array)[0]))
#define NO_LIMIT 600000
#define ENDLESS	 "with recursive n(i) as (select 1 union all select i + 1 from n) "

static struct db *db;
static struct db_error err;
static struct sql_guarded last;
static int64_t timeout_ms = NO_LIMIT;
static char rows[1 << 16];

static bool add_row(void *arg, const char *const *names, const char *const *values, int n)
{
	(void)arg;
	for (int i = 0; i < n; i++) {
		const size_t used = strlen(rows);

		snprintf(rows + used, sizeof(rows) - used, "%s=%.200s%c", names[i],
			 values[i] ? values[i] : "NULL", i + 1 < n ? ' ' : '\n');
	}
	return true;
}

static int query(const char *statement)
{
	last = (struct sql_guarded){ .statement = statement,
				     .timeout_ms = timeout_ms,
				     .row = add_row };
	*rows = '\0';
	return sql_run_guarded(db, &last, &err);
}

static int update(const char *statement)
{
	int rc;

	last = (struct sql_guarded){ .statement = statement, .timeout_ms = timeout_ms };
	*rows = '\0';
	OK(db_begin(db, &err));
	rc = sql_run_guarded(db, &last, &err);
	if (rc)
		db_rollback(db);
	else
		OK(db_commit(db, &err));
	return rc;
}

static void gives(const char *statement, const char *wanted)
{
	ck_assert_msg(query(statement) == 0, "%s: %s", statement, err.text);
	ck_assert_msg(!strcmp(rows, wanted), "%s\ngave\n%s", statement, rows);
}

static void fails(int (*run)(const char *), const char *statement, int code)
{
	ck_assert_msg(run(statement) < 0, "%.300s succeeded", statement);
	ck_assert_msg(last.code == code, "%.300s: %d %s", statement, last.code, err.text);
}

static void unguarded(const char *sql)
{
	ck_assert_msg(!sqlite3_exec(db_sqlite(db), sql, NULL, NULL, NULL), "%s: %s", sql,
		      sqlite3_errmsg(db_sqlite(db)));
}

static int dump_row(void *out, int n, char **values, char **names)
{
	(void)names;
	for (int i = 0; i < n; i++)
		fprintf(out, "%s|", values[i] ? values[i] : "NULL");
	return 0;
}

static char *dump(const char *sql)
{
	char *text;
	size_t n;
	FILE *out = open_memstream(&text, &n);

	ck_assert_int_eq(sqlite3_exec(db_sqlite(db), sql, dump_row, out, NULL), 0);
	fclose(out);
	return text;
}

/* The owner of the database has added a view and a trigger that use the hashes. */
static void fill(const char *hash)
{
	char sql[300];

	OK(db_memory(&db, &err));
	db_seed(db, 1);
	OK(db_add_user(db, &(struct db_user_spec){ .userid = "manager", .password = "x" }, &err));
	OK(db_add_partition(db, "Internal", &err));
	OK(db_add_search_space(db, "All", (const char *[]){ "Internal" }, 1, &err));
	snprintf(sql, sizeof(sql), "UPDATE credential SET credentials = '%s'", hash);
	unguarded(sql);
	unguarded("CREATE VIEW hashes AS SELECT pkid, credentials FROM credential;"
		  "CREATE TABLE notes (a, b, c, d, credentials);"
		  "CREATE TRIGGER note AFTER UPDATE OF title ON enduser BEGIN"
		  " INSERT INTO notes (a) SELECT credentials FROM credential; END;"
		  "CREATE TRIGGER overwrite AFTER UPDATE OF pager ON enduser BEGIN"
		  " UPDATE credential SET credentials = '$argon2$mine'; END");
}

static void set_up(void)
{
	fill("$argon2$one");
}

static void tear_down(void)
{
	db_close(&db);
}

START_TEST(queries_get_the_names_and_strings_of_informix)
{
	gives("select count(*), MAX(userid), count(*) + 1, 7, 'x', lower('A') as Low from enduser",
	      "(count) 1=1 (max) 2=manager (expression) 3=2 (constant) 4=7 (constant) 5=x low=a\n");
	gives("select userid, \"userid\" from enduser where userid = \"manager\";",
	      "userid=manager (constant) 2=userid\n");
	gives("select \"say \"\"it's\"\"\" s from enduser", "s=say \"it's\"\n");
	gives("select userid from enduser where userid like '%n_g%' and userid matches '*a*r'"
	      " and trim(both 'mr' from userid) = 'anage'",
	      "userid=manager\n");
	gives("with a as (select userid from enduser group by 1) select count(*) n from a",
	      "n=1\n");
	gives("select colname from syscolumns c, systables t where c.tabid = t.tabid and"
	      " tabname = 'credential' and colno = 2",
	      "colname=fkenduser\n");
}
END_TEST

START_TEST(the_other_columns_of_credential_can_be_read)
{
	gives("select u.userid, c.tkcredential, c.credentials from enduser u inner join credential "
	      "c"
	      " on c.fkenduser = u.pkid",
	      "userid=manager tkcredential=3 credentials=NULL\n");
	gives("select credential.tkcredential from CREDENTIAL", "tkcredential=3\n");
	OK(update("delete from enduser where userid = 'manager'"));
	ck_assert_int_eq(last.changed, 1);
	gives("select count(*) n from credential", "n=0\n");
}
END_TEST

static const struct {
	const char *statement;
	int query, update;
} refused[] = {
	{ "attach 'other.db' as other", -201, -201 },
	{ "vacuum into 'other.db'", -201, -201 },
	{ "pragma table_info(device)", -201, -201 },
	{ "pragma foreign_keys = 0", -201, -201 },
	{ "explain select 1", -201, -201 },
	{ "create temp table t (a)", -201, -201 },
	{ "select 1 into temp t", -201, -201 },
	{ "drop table notes", -201, -201 },
	{ "alter table credential rename credentials to x", -201, -201 },
	{ "begin", -201, -201 },
	{ "commit", -201, -201 },
	{ "savepoint s", -201, -201 },
	{ "select 1; pragma foreign_keys = 0", -201, -201 },
	{ "delete from notes; delete from notes", -201, -201 },
	{ "", -201, -201 },
	{ "select 1 where (1, 2, 3, 4, 5) in credential", -201, -201 },
	{ "with credential as (select 1) select * from credential", -201, -201 },
	{ "select * from pragma_database_list", -206, -206 },
	{ "select * from pragma_table_info('device')", -206, -206 },
	{ "select count(*) from dbstat", -206, -206 },
	{ "with dbstat as (select 1) select count(*) from main.dbstat", -206, -206 },
	{ "select * from sqlite_dbpage", -206, -206 },
	{ "select * from sqlite_stmt", -206, -206 },
	{ "select * from `SQLITE_MASTER`", -206, -206 },
	{ "select * from json_each('[1]')", -206, -206 },
	{ "update sqlite_sequence set seq = 0", -206, -206 },
	{ "select nothing_like_it from device", -217, -217 },
	{ "select load_extension('x')", -674, -674 },
	{ "select readfile('x')", -674, -674 },
	{ "select fts3_tokenizer('simple')", -674, -674 },
	{ "select printf('%.2000000000c', 'x')", -674, -674 },
	{ "select name from device, numplan, devicepool", -324, -324 },
	{ "select 1 / 0", -1202, -201 },
	{ "select 1 + userid from enduser", -1213, -201 },
	{ "select (select enum from typemodel)", -284, -201 },
	{ "delete from notes returning *", -79750, -201 },
	{ "with a as (select 1) update credential set credentials = '$argon2$x'", -79750, -273 },
	{ "update credential set fkenduser = fkenduser", -79750, -273 },
	{ "update enduser set pager = '1'", -79750, -273 },
	{ "replace into credential select * from credential", -79750, -275 },
	{ "delete from credential", -79750, -274 },
	{ "delete from rehomechange", -79750, -274 },
	{ "insert into routepartition (name) values ('Internal')", -79750, -239 },
	{ "insert into applicationuser (name) values ('manager')", -79750, -239 },
	{ "insert into routepartition (description) values ('x')", -79750, -391 },
	{ "insert into routepartition (name) values ('a,b')", -79750, -530 },
	{ "insert or fail into routepartition (name) values ('New'), ('a,b')", -79750, -530 },
	{ "insert into routepartition (name) values ('a', 'b')", -79750, -236 },
	{ "update callingsearchspacemember set fkroutepartition = newid()", -79750, -691 },
	{ "update routepartition set pkid = newid()", -79750, -692 },
	{ "delete from routepartition", -79750, -692 },
};

START_TEST(refused_statements_get_informix_codes_and_change_nothing)
{
	static const char state[] = "SELECT * FROM credential; SELECT * FROM routepartition;"
				    "SELECT * FROM rehomechange; PRAGMA foreign_keys;"
				    "SELECT count(*) FROM sqlite_schema; PRAGMA database_list";
	char *before = dump(state), *after;

	for (size_t i = 0; i < N(refused); i++) {
		fails(query, refused[i].statement, refused[i].query);
		fails(update, refused[i].statement, refused[i].update);
	}
	after = dump(state);
	ck_assert_str_eq(after, before);
	free(before);
	free(after);
}
END_TEST

START_TEST(a_missing_name_is_not_reported_as_a_duplicate)
{
	fails(update, "insert into routepartition (description) values ('x')", -391);
	ck_assert_msg(strstr(err.text, "routepartition.name needs a value") != NULL, "%s",
		      err.text);
}
END_TEST

/* ---- secrecy -------------------------------------------------------------------------------- */

static const char *const sources[] = {
	"credential",
	"[Credential] c",
	"\"credential\"",
	"hashes",
	"(@)",
	"(select * from @)",
	"(select credentials from @ union select 'x')",
	"(with systables as (select * from @) select * from systables)",
	"@ natural join (select '$argon2$one' credentials)",
	"(select '$argon2$one' credentials) left join @ using (credentials)",
	"(select null credentials) full join @ using (credentials)",
	"(select null credentials) natural right join @",
	"enduser, @",
};
static const char *const statements[] = {
	"select credentials from @",
	"select count(*) from @",
	"select count(*) from @ where credentials like '%one'",
	"select hex(max(credentials)) from @",
	"select 1 + credentials from @",
	"select (select max(credentials) from @) from enduser",
	("update enduser set title = 'x' where exists (select 1 from @ where credentials > "
	 "'$argon2$p')"),
	"update enduser set title = (select max(credentials) from @)",
	"update enduser set title = credentials from @",
	"insert into notes select * from @",
	"insert into notes (a) select credentials from @",
};

/* Replaces @ by a random source. */
static void expand(FILE *out, const char *text, struct prng *prng, int depth)
{
	for (; *text; text++)
		if (*text == '@')
			expand(out, sources[prng_below(prng, depth < 3 ? N(sources) : 4)], prng,
			       depth + 1);
		else
			fputc(*text, out);
}

/* Everything that a client can observe of the same statements, and how many of them succeeded. */
static char *observe(const char *hash, uint64_t seed, int *succeeded)
{
	struct prng prng;
	char *text, *statement;
	size_t n, length;
	FILE *out = open_memstream(&text, &n);

	fill(hash);
	prng_key(&prng, seed, "", "statements");
	for (int i = 0; i < 150; i++) {
		FILE *written = open_memstream(&statement, &length);
		int rc;

		expand(written, statements[prng_below(&prng, N(statements))], &prng, 0);
		fclose(written);
		rc = *statement == 's' ? query(statement) : update(statement);
		*succeeded += !rc;
		fprintf(out, "%s: %d %s", statement, last.changed, rc ? err.text : rows);
		OK(query("select title, a, credentials from enduser left join notes"));
		fprintf(out, "%s\n", rows);
		unguarded("DELETE FROM notes");
		free(statement);
	}
	db_close(&db);
	fclose(out);
	return text;
}

START_TEST(no_result_depends_on_a_password_hash)
{
	int succeeded = 0;
	char *one = observe("$argon2$one", (uint64_t)_i, &succeeded);
	char *two = observe("$argon2$two", (uint64_t)_i, &succeeded);
	size_t same = 0;

	while (one[same] && one[same] == two[same])
		same++;
	ck_assert_msg(one[same] == two[same], "%.400s\nor\n%.100s",
		      one + (same > 300 ? same - 300 : 0), two + same);
	ck_assert_int_gt(succeeded, 150);
	free(one);
	free(two);
}
END_TEST

/* ---- limits --------------------------------------------------------------------------------- */

/* A statement in which each of `levels` queries uses the one before it several times. */
static char *nested(const char *first, const char *level, int levels)
{
	sqlite3_str *text = sqlite3_str_new(NULL);

	sqlite3_str_appendf(text, "with a0 as (%s)", first);
	for (int i = 1; i <= levels; i++) {
		sqlite3_str_appendf(text, ", a%d as (", i);
		sqlite3_str_appendf(text, level, i - 1, i - 1);
		sqlite3_str_appendall(text, ")");
	}
	sqlite3_str_appendf(text, " select * from a%d", levels);
	return sqlite3_str_finish(text);
}

START_TEST(long_statements_are_interrupted)
{
	char *matches = nested("select rpad(userid, 30000, 'a') like '%' || rpad('a', 900, 'a') ||"
			       " 'b' x from enduser",
			       "select x + x x from a%d", 12);

	timeout_ms = 30;
	fails(query, ENDLESS "select count(*) from n", -213);
	fails(query, ENDLESS "select i from n", -213);
	fails(query,
	      "select count(*) from typemodel a, typemodel b, typemodel c, typemodel d,"
	      " typemodel e, typemodel f",
	      -213);
	fails(query, matches, -213);
	fails(update, ENDLESS "insert into notes (a) select i from n", -213);
	timeout_ms = NO_LIMIT;
	gives("select count(*) n from notes", "n=0\n");
	sqlite3_free(matches);
}
END_TEST

START_TEST(memory_is_limited_while_compiling_and_running)
{
	char *expressions = nested("select enum x from typemodel", "select x + x x from a%d", 60);

	fails(query, ENDLESS "select rpad(i, 30000) from n order by 1", -208);
	fails(query, expressions, -208);
	ck_assert_int_lt(sqlite3_memory_highwater(0), SQL_GUARD_MEMORY_MAX + (32 << 20));
	ck_assert_int_eq(query("select length(randomblob(1000000))"), DB_ELIMIT);
	ck_assert_int_eq(query(ENDLESS "select group_concat(i) from (select first 99999 i from n)"),
			 DB_ELIMIT);
	ck_assert_int_eq(query("select trim('a', rpad('b', 2000))"), DB_ELIMIT);
	gives("select count(*) n from enduser", "n=1\n");
	sqlite3_free(expressions);
}
END_TEST

START_TEST(the_connection_is_left_as_it_was)
{
	const int length = sqlite3_limit(db_sqlite(db), SQLITE_LIMIT_LENGTH, -1);
	struct db_user user;

	OK(db_user_by_id(db, "manager", &user, &err));
	OK(query("select * from credential"));
	timeout_ms = 10;
	fails(query, ENDLESS "select count(*) from n", -213);
	ck_assert_int_eq(sqlite3_limit(db_sqlite(db), SQLITE_LIMIT_LENGTH, -1), length);
	ck_assert_int_eq(sqlite3_txn_state(db_sqlite(db), NULL), SQLITE_TXN_NONE);
	OK(db_user_by_id(db, "manager", &user, &err));
	ck_assert_str_eq(user.secret, "$argon2$one");
	OK(db_set_password(db, "manager", "y", DB_COST_MINIMAL, &err));

	db_break(db, DB_LOCKED);
	ck_assert_int_eq(query("select 1"), DB_ELOCKED);
	ck_assert_int_eq(db_user_by_id(db, "manager", &user, &err), DB_ELOCKED);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(queries_get_the_names_and_strings_of_informix, set_up, tear_down),
		SUITE_CASE_WITH(the_other_columns_of_credential_can_be_read, set_up, tear_down),
		SUITE_CASE_WITH(a_missing_name_is_not_reported_as_a_duplicate, set_up, tear_down),
		SUITE_CASE_WITH(refused_statements_get_informix_codes_and_change_nothing, set_up,
				tear_down),
		SUITE_LOOP(no_result_depends_on_a_password_hash, 0, 2),
		SUITE_CASE_WITH(long_statements_are_interrupted, set_up, tear_down),
		SUITE_STRESS(memory_is_limited_while_compiling_and_running, set_up, tear_down),
		SUITE_CASE_WITH(the_connection_is_left_as_it_was, set_up, tear_down),
	};

	return suite_main(argc, argv, "unit/test_sql_guard", cases, N(cases));
}
