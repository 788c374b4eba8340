/* Line groups, hunt lists and hunt pilots in the database, in rehome admin and in topologies. */
#include "common/db/db_hunt.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "sim/admin/object.h"
#include "sim/topology/topology.h"
#include "sim/topology/topology_record.h"
#include "tests/lib/db_admin.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#define BASE                                                                                       \
	"return { nodes = { 'a', 'b' }, groups = { g = { 'b', 'a' } }, pools = { p = 'g' },\n"     \
	"partitions = { 'In' }, search_spaces = { all = { 'In' } },\n"                             \
	"phones = { { 'SEP1', dn = '1001' }, { 'SEP2', dn = [[\\+1002]], partition = 'In' } },\n"
#define HUNTING                                                                                    \
	"line_groups = { { 'Z z', algorithm = 'circular', rna_timeout = 7, no_answer = 'stop',"    \
	" busy = 'this_group', not_available = 'next_group', members = { '1001', '+1002/In' } },"  \
	" { 'A' } },\n"                                                                            \
	"hunt_lists = { { 'Sales list', line_groups = { 'Z z', 'A' }, enabled = false } },\n"      \
	"hunt_pilots = { { '7XXX', partition = 'In', hunt_list = 'Sales list', max_hunt = 3600,"   \
	" cfna = '1001', cfna_css = 'all', cfb = [[\\+1002]], urgent = true } },\n"

static struct admin admin;
static struct sim_error problem;
static char shown[2000];

static void set_up(void)
{
	db_fixture_folder_up();
	ck_assert_msg(db_fixture_topology(BASE, HUNTING, &problem) == 0, "%s", problem.text);
	admin_open(&admin, db);
}

static void tear_down(void)
{
	admin_close(&admin);
	db_close(&db);
	db_fixture_folder_down();
}

static void show(const char *text)
{
	snprintf(shown + strlen(shown), sizeof(shown) - strlen(shown), "%s;", text ? text : "");
}

static int show_row(void *arg, const struct admin_kind *kind, const char *const *values)
{
	for (size_t i = 0; i < (arg ? 1 : admin_columns(kind)); i++)
		show(values[i]);
	return 0;
}

static const char *listed(const char *kind, bool keys_only)
{
	shown[0] = '\0';
	OK(admin_list_objects(&admin, admin_kind(kind), NULL, show_row, keys_only ? shown : NULL,
			      &err));
	return shown;
}

static int show_dependent(void *arg, const struct db_dependent *d)
{
	(void)arg;
	show(d->kind);
	show(d->name);
	return 0;
}

static const char *dependents(enum db_kind kind, const char *name)
{
	shown[0] = '\0';
	OK(db_each_dependent(db, kind, name, show_dependent, NULL, &err));
	return shown;
}

/* Adds, changes or removes the object with that key. */
static int operate(char operation, const char *kind, const char *key, const char *column,
		   const char *value)
{
	struct admin_object o = { .kind = admin_kind(kind) }, to = o;
	int rc;

	OK(admin_key(&o, &key, 1, false, &err));
	if (column)
		(operation == '+' ? &o : &to)->text[admin_column(o.kind, column, strlen(column))] =
			value;
	OK(db_begin(db, &err));
	if (operation == '-')
		rc = admin_remove(&admin, &o, &err);
	else
		rc = operation == '+' ? admin_add(&admin, &o, &err)
				      : admin_change(&admin, &o, &to, &err);
	if (rc)
		db_rollback(db);
	return rc ? rc : db_commit(db, &err);
}

START_TEST(hnt_01_a_topology_comes_back_from_its_database)
{
	struct sim_topology *t;
	char path[100];

	snprintf(path, sizeof(path), "%s/copy.db", folder);
	OK(db_copy_to(db, path, &err));
	ck_assert_msg(sim_topology_read(&t, path, &problem) == 0, "%s", problem.text);
	ck_assert_uint_eq(t->devices_n, 2);
	ck_assert(t->line_groups_n == 2 && t->hunt_lists_n == 1 && t->hunt_pilots_n == 1);
	ck_assert(t->line_groups[0].algorithm == DB_LONGEST_IDLE && !t->line_groups[0].members_n);
	ck_assert_int_eq(t->line_groups[1].rna_timeout_s, 7);
	ck_assert_int_eq(t->line_groups[1].not_available, DB_HUNT_NEXT_GROUP);
	ck_assert_str_eq(t->line_groups[1].members[1], "\\+1002/In");
	ck_assert_str_eq(t->hunt_lists[0].group, "g");
	ck_assert_str_eq(t->hunt_lists[0].line_groups[0], "Z z");
	ck_assert(!t->hunt_lists[0].enabled);
	ck_assert_str_eq(t->hunt_pilots[0].hunt_list, "Sales list");
	ck_assert_str_eq(t->hunt_pilots[0].cfb, "+1002");
	ck_assert_ptr_null(t->hunt_pilots[0].cfb_css);
	ck_assert_int_eq(t->hunt_pilots[0].max_hunt_s, 3600);
	sim_topology_destroy(&t);
}
END_TEST

START_TEST(hnt_01_admin_shows_them_and_not_as_phones_or_lines)
{
	struct db_device device;

	ck_assert_ptr_nonnull(
		strstr(listed("linegroup", false),
		       "Z z;Circular;7;Stop hunting;Try next member, but do not go to "
		       "next group;Skip remaining members, and go directly to next "
		       "group;1001,\\+1002/In;"));
	ck_assert_str_eq(listed("huntlist", false), "Sales list;g;;f;Z z,A;");
	ck_assert_str_eq(listed("huntpilot", false),
			 "7XXX;In;Sales list;;;1001;all;+1002;;3600;t;f;");
	ck_assert_str_eq(listed("device", true), "SEP1;SEP2;");
	ck_assert_str_eq(listed("line", true), "SEP1;SEP2;");
	ck_assert_str_eq(listed("number", true), "1001;\\+1002;");
	ck_assert_int_eq(db_device_by_name(db, "Sales list", &device, &err), DB_ENOTFOUND);
	FAILS(db_admin(db, "remove phone 'Sales list'", &err));
	SAYS("There is no");
}
END_TEST

START_TEST(dep_04_hnt_01_they_are_removed_from_the_pilot_down)
{
	ck_assert_str_eq(dependents(DB_KIND_HUNT_LIST, "Sales list"), "hunt pilot;7XXX/In;");
	ck_assert_str_eq(dependents(DB_KIND_LINE_GROUP, "A"), "hunt list;Sales list;");
	ck_assert_str_eq(dependents(DB_KIND_GROUP, "g"), "device pool;p;hunt list;Sales list;");
	ck_assert_ptr_nonnull(strstr(dependents(DB_KIND_NUMBER, "1001"), "line group;Z z;"));
	ck_assert_int_eq(operate('-', "linegroup", "Z z", NULL, NULL), DB_EINUSE);
	ck_assert_int_eq(operate('-', "huntlist", "Sales list", NULL, NULL), DB_EINUSE);
	OK(operate('-', "huntpilot", "7XXX/In", NULL, NULL));
	OK(operate('-', "huntlist", "Sales list", NULL, NULL));
	OK(operate('-', "linegroup", "Z z", NULL, NULL));
	ck_assert_int_eq(db_fixture_int(db, "SELECT (SELECT count(*) FROM routelist) +"
					    " (SELECT count(*) FROM linegroupnumplanmap)"),
			 0);
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM devicenumplanmap"), 2);
}
END_TEST

static const struct {
	char operation;
	const char *kind, *key, *column, *value, *says;
} refused[] = {
	{ '+', "linegroup", "A", NULL, NULL, "a line group 'A' already exists" },
	{ '+', "linegroup", "a,b", NULL, NULL, "line group name 'a,b' is not allowed" },
	{ '=', "linegroup", "A", "rnareversiontimeout", "0", "must be 1 to 3600 seconds" },
	{ '=', "linegroup", "A", "members", "1001,1001", "'1001' is already in line group 'A'" },
	{ '=', "linegroup", "A", "members", "7XXX/In", "can contain only directory numbers" },
	{ '=', "linegroup", "A", "busy", "retry", "valid choices: Skip remaining" },
	{ '+', "huntlist", "L", NULL, NULL, "specify --group" },
	{ '+', "huntlist", "a/b", "callmanagergroup", "g", "hunt list name 'a/b' is not allowed" },
	{ '+', "huntlist", "SEP1", "callmanagergroup", "g", "'SEP1' already exists" },
	{ '=', "huntlist", "Sales list", "callmanagergroup", "", "has no CallManager group" },
	{ '=', "huntlist", "Sales list", "members", "A,A", "'A' is already in hunt list" },
	{ '+', "huntpilot", "1001", "huntlist", "Sales list", "number '1001' already exists" },
	{ '+', "huntpilot", "8000", "huntlist", "SEP1", "There is no hunt list 'SEP1'" },
	{ '=', "huntpilot", "7XXX/In", "huntlist", "", "needs a hunt list" },
	{ '=', "huntpilot", "7XXX/In", "cfnaduration", "3601", "maximum hunt timer of pilot" },
};

START_TEST(hnt_01_admin_refuses_what_is_wrong)
{
	const uint64_t before = db_fixture_hash(db);

	FAILS(operate(refused[_i].operation, refused[_i].kind, refused[_i].key, refused[_i].column,
		      refused[_i].value));
	SAYS(refused[_i].says);
	ck_assert(db_fixture_hash(db) == before);
}
END_TEST

static void sql_breaks(const char *sql, const char *rule)
{
	FAILS(sqlite3_exec(db_sqlite(db), sql, NULL, NULL, NULL));
	db_last_error(db, "", &err);
	ck_assert_str_eq(err.key, rule);
}

#define MAP(device, number)                                                                        \
	"INSERT INTO devicenumplanmap (fkdevice, fknumplan, numplanindex) SELECT d.pkid, n.pkid,"  \
	" 9 FROM device d, numplan n WHERE d.name = '" device "' AND n.dnorpattern = '" number "'"

START_TEST(hnt_01_the_database_keeps_pilots_and_lines_apart)
{
	OK(operate('+', "huntlist", "Other", "callmanagergroup", "g"));
	sql_breaks(MAP("SEP1", "7XXX"), "RH_LINE_IS_PATTERN");
	sql_breaks(MAP("Other", "1001"), "RH_HUNT_LIST_LINE");
	sql_breaks(MAP("Other", "7XXX"), "RH_PILOT_TWICE");
	sql_breaks("UPDATE devicenumplanmap SET fknumplan = (SELECT pkid FROM numplan"
		   " WHERE dnorpattern = '7XXX') WHERE fkdevice IN (SELECT pkid FROM device"
		   " WHERE name = 'SEP1')",
		   "RH_LINE_IS_PATTERN");
	sql_breaks(
		"WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 101)"
		" INSERT INTO numplan (dnorpattern) SELECT 20000 + i FROM n;"
		" INSERT INTO linegroupnumplanmap (fklinegroup, fknumplan) SELECT g.pkid, n.pkid"
		" FROM linegroup g, numplan n WHERE g.name = 'A' AND n.dnorpattern LIKE '2%'",
		"RH_LINE_GROUP_FULL");
}
END_TEST

#define PORT_IN_GROUP                                                                              \
	"ports = { { 'P', dn = '6001' } }, line_groups = { { 'A', members = { '6001' } } }"

START_TEST(hnt_02_a_cti_device_cannot_be_in_a_line_group)
{
	OK(db_admin(db, "add port P --pool p", &err));
	OK(db_admin(db, "add line P 1 6001", &err));
	OK(db_admin(db, "add routepoint R --pool p", &err));
	OK(db_admin(db, "add line R 1 5000", &err));
	FAILS(operate('=', "linegroup", "A", "members", "1001,6001"));
	SAYS("'6001' belongs to a CTI port or route point");
	FAILS(operate('=', "linegroup", "A", "members", "5000"));
	FAILS(db_admin(db, "add line P 2 1001", &err));
	SAYS("is in a line group");
	sql_breaks(MAP("P", "1001"), "RH_CTI_LINE_IS_MEMBER");
	sql_breaks("UPDATE devicenumplanmap SET fknumplan = (SELECT pkid FROM numplan WHERE"
		   " dnorpattern = '1001') WHERE fkdevice IN (SELECT pkid FROM device WHERE name = "
		   "'P')",
		   "RH_CTI_LINE_IS_MEMBER");
	sql_breaks("UPDATE device SET tkmodel = 72 WHERE name = 'SEP1'", "RH_CTI_LINE_IS_MEMBER");
	sql_breaks("UPDATE linegroupnumplanmap SET fknumplan = (SELECT pkid FROM numplan"
		   " WHERE dnorpattern = '5000')",
		   "RH_MEMBER_IS_CTI");
}
END_TEST

START_TEST(hnt_02_a_saved_topology_keeps_a_cti_member)
{
	admin_close(&admin);
	ck_assert_int_eq(
		db_fixture_topology(TOPOLOGY_SAVED_HEADING "\n" BASE, PORT_IN_GROUP, &problem), 0);
	admin_open(&admin, db);
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM linegroupnumplanmap"), 1);
	OK(operate('=', "linegroup", "A", "rnareversiontimeout", "5"));
	FAILS(operate('+', "linegroup", "B", "members", "6001"));
	OK(operate('=', "linegroup", "A", "members", "1001"));
}
END_TEST

static const char *const wrong[][2] = {
	{ PORT_IN_GROUP, "'6001' belongs to a CTI port or route point" },
	{ "line_groups = 7", "t.lua:4: line_groups must be a list" },
	{ "line_groups = { A = {} }", "line_groups" },
	{ "hunt_lists = { 'L' }", "each entry must be a table that starts with a name" },
	{ "line_groups = { { 'A', member = {} } }", "has no field 'member'" },
	{ "line_groups = { { 'A', algorithm = 'random' } }", "algorithm must be \"top_down\"" },
	{ "line_groups = { { 'A',\n members = { '+1002' } } }", "t.lua:5: A: no device has the" },
	{ "line_groups = { { 'A' },\n{ 'AB' },\n{ 'A' } }", "t.lua:6: Adding a line group" },
	{ "hunt_lists = { { 'L', line_groups = { 'A' } } },\nline_groups = { { 'A' },\n{ 'A' } }",
	  "t.lua:6: Adding a line group" },
	{ "\nline_groups = { { 'A' .. ',' } }", "t.lua:5: Adding a line group" },
	{ "hunt_lists = { { 'L' },\n{ 'sep1' } }", "t.lua:5: Adding a hunt list" },
	{ "hunt_lists = { { 'L' } }, hunt_pilots = { { '+7', hunt_list = 'L' },\n"
	  "{ '\\\\+7', hunt_list = 'L' } }",
	  "t.lua:5: Adding a hunt pilot" },
	{ "line_groups = { { 'A' }, { 'A' } }", "a line group 'A' already exists" },
	{ "line_groups = { { 'A', members = { '1001', '1001' } } }", "list it only once" },
	{ "hunt_lists = { { 'L', group = 'h' } }", "there is no group h" },
	{ "hunt_lists = { { 'L', line_groups = { 'A' } } }", "there is no line group A" },
	{ "hunt_lists = { { 'a/b' } }", "hunt list name 'a/b' is not allowed" },
	{ "hunt_pilots = { { '7000' } }", "hunt pilot 7000 needs a hunt_list" },
	{ "hunt_lists = { { 'L' } }, hunt_pilots = { { '7', hunt_list = 'L', cfb_css = 'x' } }",
	  "there is no calling search space x" },
	{ "hunt_lists = { { 'L' } }, hunt_pilots = { { '1001', hunt_list = 'L' } }",
	  "number '1001' already exists" },
};

START_TEST(hnt_01_a_topology_has_the_same_rules)
{
	admin_close(&admin);
	ck_assert_int_eq(db_fixture_topology(BASE, wrong[_i][0], &problem), -1);
	ck_assert_msg(strstr(problem.text, wrong[_i][1]), "%s", problem.text);
}
END_TEST

#define CASE(test) SUITE_CASE_WITH(test, set_up, tear_down)
#define LOOP(t, table)                                                                             \
	{                                                                                          \
		.name = #t, .test = (t), .setup = set_up, .teardown = tear_down,                   \
		.loop_to = sizeof(table) / sizeof((table)[0])                                      \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(hnt_01_a_topology_comes_back_from_its_database),
		CASE(hnt_01_admin_shows_them_and_not_as_phones_or_lines),
		CASE(dep_04_hnt_01_they_are_removed_from_the_pilot_down),
		LOOP(hnt_01_admin_refuses_what_is_wrong, refused),
		CASE(hnt_01_the_database_keeps_pilots_and_lines_apart),
		CASE(hnt_02_a_cti_device_cannot_be_in_a_line_group),
		CASE(hnt_02_a_saved_topology_keeps_a_cti_member),
		LOOP(hnt_01_a_topology_has_the_same_rules, wrong),
	};

	return suite_main(argc, argv, "unit/test_hunt_config", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
