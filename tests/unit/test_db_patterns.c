/* What version 3 of the schema does to the numbers and patterns of a version 2 database. */
#include "tests/lib/db_admin.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#include <sqlite3.h>
#include <stdio.h>

#define OWN_PKID "11111111-2222-4333-8444-555555555555"

static void set_up(void)
{
	char path[128];

	db_fixture_folder_up();
	snprintf(path, sizeof(path), "%s/cluster.db", folder);
	db_fixture_copy(DB_FIXTURE_RELEASED, path);
	db_fixture_edit(
		path,
		"ALTER TABLE numplan ADD site TEXT CHECK (site <> 'nowhere');"
		"INSERT INTO numplan (dnorpattern, site)"
		" VALUES ('+1408', 'a'), ('\\+1408', 'b'), ('+1409', 'c');"
		"INSERT INTO digitdiscardinstruction VALUES ('" OWN_PKID "', 'Trailing-#');"
		"INSERT INTO numplan (dnorpattern, tkpatternusage, fkdigitdiscardinstruction,"
		" callingpartytransformationmask) VALUES ('\\+1!#', 3, '" OWN_PKID "', '\\+1XXX')");
	OK(db_open(&db, path, DB_READ_WRITE, &err));
}

static void tear_down(void)
{
	db_close(&db);
	db_fixture_folder_down();
}

static int run(const char *sql)
{
	return sqlite3_exec(db_sqlite(db), sql, NULL, NULL, NULL) & 0xff; /* primary code */
}

START_TEST(both_spellings_of_a_number_survive_and_can_be_changed_separately)
{
	char to[DB_DN], css[DB_NAME];

	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM numplan WHERE dnorpattern || site"
					    " IN ('+1408a', '\\+1408b', '+1409c')"),
			 3);
	ck_assert_int_eq(run("UPDATE numplan SET dnorpattern = dnorpattern"), SQLITE_OK);
	OK(db_set_forward_all(db, "\\+1408", NULL, "\\+1409", &err));
	OK(db_forward_all(db, "+1408", NULL, to, css, &err));
	ck_assert_str_eq(to, "");
	OK(db_admin(db, "remove number +1408", &err));
	OK(db_forward_all(db, "+1408", NULL, to, css, &err));
	ck_assert_str_eq(to, "+1409");
	ck_assert_int_eq(run("INSERT INTO numplan (dnorpattern) VALUES ('\\+1409')"),
			 SQLITE_CONSTRAINT);
}
END_TEST

static int is_e164_pattern(void *arg, const struct db_pattern *p)
{
	(void)arg;
	return !strcmp(p->pattern, "+1!#") && !strcmp(p->calling_mask, "+1XXX") &&
	       p->discard_trailing_hash && !p->discard_predot;
}

START_TEST(the_new_syntax_is_accepted_and_additions_of_the_user_are_kept)
{
	ck_assert_int_eq(run("INSERT INTO numplan (dnorpattern) VALUES ('*1X?*!*!#')"), SQLITE_OK);
	ck_assert_int_eq(run("UPDATE numplan SET site = 'nowhere'"), SQLITE_CONSTRAINT);
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM digitdiscardinstruction"), 36);
	ck_assert_int_eq(db_each_pattern(db, is_e164_pattern, NULL, &err), 1);
	ck_assert_int_eq(db_fixture_int(db, "SELECT integrity_check = 'ok'"
					    " FROM pragma_integrity_check"),
			 1);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(both_spellings_of_a_number_survive_and_can_be_changed_separately,
				set_up, tear_down),
		SUITE_CASE_WITH(the_new_syntax_is_accepted_and_additions_of_the_user_are_kept,
				set_up, tear_down),
	};

	return suite_main(argc, argv, "unit/test_db_patterns", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
