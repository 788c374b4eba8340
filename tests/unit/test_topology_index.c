/* A topology with so many sites that its lists and the database are indexed while it is loaded. */
#include "sim/topology/topology.h"
#include "tests/lib/suite.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "common/db/db_bulk.h"

#define SITES (DB_MANY_SITES / 2 + 1) /* each also has a route group */

static struct sim_error err;

static int parse(struct sim_topology **t, const char *more)
{
	char text[1200];

	snprintf(text, sizeof(text),
		 "local t = { nodes = { 'a' }, groups = { g = { 'a' } }, pools = {}, sites = {},\n"
		 "  partitions = { 'in' }, route_groups = {},\n"
		 "  gateways = { { 'gw', protocol = 'MGCP', pool = 's1' } },\n"
		 "  phones = { { 'P', dn = '\\\\+1000', partition = 'in', pool = 's2' } },\n"
		 "  line_groups = { { 'lg', members = { '+1000/in' } } } }\n"
		 "for i = 1, %d do\n"
		 "  t.pools['s' .. i] = 'g'\n"
		 "  t.sites['s' .. i] = { pools = { { 's' .. i, srst = true } } }\n"
		 "  t.route_groups[i] = { 'rg' .. i, trunks = { 'gw' } }\n"
		 "end\n"
		 "%s return t",
		 SITES, more);
	return sim_topology_parse(t, "t.lua", text, &err);
}

static int count(struct db *db, const char *sql)
{
	sqlite3_stmt *stmt;
	int n;

	ck_assert_int_eq(sqlite3_prepare_v2(db_sqlite(db), sql, -1, &stmt, NULL), SQLITE_OK);
	ck_assert_int_eq(sqlite3_step(stmt), SQLITE_ROW);
	n = sqlite3_column_int(stmt, 0);
	sqlite3_finalize(stmt);
	return n;
}

START_TEST(the_schema_is_unchanged_after_a_load_and_after_a_failed_one)
{
	static const char definitions[] = "SELECT count(*) FROM sqlite_schema";
	struct sim_topology *t;
	struct db *db;
	int before;

	ck_assert_int_eq(db_memory(&db, NULL), 0);
	before = count(db, definitions);
	ck_assert_msg(parse(&t, "t.route_groups[2][1] = 'rg1'") == 0, "%s", err.text);
	ck_assert_int_eq(sim_topology_fill(t, db, &err), -1);
	ck_assert_msg(strstr(err.text, "'rg1'"), "%s", err.text);
	ck_assert_int_eq(count(db, definitions), before);
	sim_topology_destroy(&t);

	ck_assert_msg(parse(&t, "") == 0, "%s", err.text);
	ck_assert_msg(sim_topology_fill(t, db, &err) == 0, "%s", err.text);
	ck_assert_int_eq(count(db, definitions), before);
	ck_assert_int_eq(count(db, "SELECT count(*) FROM devicepool AS p JOIN location AS l"
				   " ON l.pkid = p.fklocation JOIN srst AS s ON s.pkid = p.fksrst"
				   " WHERE l.name = p.name AND s.name = p.name || ':srst'"),
			 SITES);
	sim_topology_destroy(&t);
	db_close(&db);
}
END_TEST

static const struct {
	const char *change, *error;
} wrong[] = {
	{ "t.phones[1].pool = 'S2'", "there is no pool S2" },
	{ "t.route_lists = { { 'rl', route_groups = { 'rg7', 'rg0' } } }",
	  "there is no route group rg0" },
	{ "t.line_groups[1].members[2] = '+1000'", "no device has the line +1000;" },
};

START_TEST(a_name_that_a_long_list_lacks_is_reported)
{
	struct sim_topology *t;

	ck_assert_int_eq(parse(&t, wrong[_i].change), -1);
	ck_assert_msg(strstr(err.text, wrong[_i].error), "%s", err.text);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_schema_is_unchanged_after_a_load_and_after_a_failed_one),
		SUITE_LOOP(a_name_that_a_long_list_lacks_is_reported, 0, 3),
	};

	return suite_main(argc, argv, "unit/test_topology_index", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
