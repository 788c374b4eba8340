/* The released database, with and without users' additions, upgraded to the current version. */
#include "common/db/db_schema.h"
#include "common/db/db_snapshot.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char path[128];

static void set_up(void)
{
	db_fixture_folder_up();
	snprintf(path, sizeof(path), "%s/cluster.db", folder);
	db_fixture_copy(DB_FIXTURE_RELEASED, path);
}

static void open_released(void)
{
	OK(db_open_schema(&db, path, DB_READ_WRITE,
			  &(struct db_schema){ db_current_schema.versions, 1 }, &err));
}

static void holds(const char *condition)
{
	char *sql = sqlite3_mprintf("SELECT %s", condition);

	ck_assert_msg(db_fixture_int(db, sql) == 1, "not true: %s", condition);
	sqlite3_free(sql);
}

/* Checks the conditions on a copy that a reader upgrades in memory, then on the upgraded file. */
static void after_upgrade(const char *const *conditions)
{
	const uint64_t before = db_fixture_hash_file(path);

	for (int writes = 0; writes < 2; writes++) {
		ck_assert_uint_eq(db_fixture_hash_file(path), before);
		OK(db_open(&db, path, writes ? DB_READ_WRITE : DB_READ_ONLY, &err));
		for (const char *const *c = conditions; *c; c++)
			holds(*c);
		db_close(&db);
	}
	OK(db_open(&db, path, DB_READ_WRITE, &err));
}

static void unpack(const char *release, const char *suffix)
{
	char command[300];

	snprintf(command, sizeof(command), "xz -dc tests/compat/%s/cluster.db.xz >%s%s", release,
		 path, suffix);
	ck_assert_int_eq(system(command), 0);
}

/* Replaces the file with the stored database of version 5. */
static void take_version_5(void)
{
	unpack("8c779bb5", "");
}

/* Compares the file, once opened, with its backup of that version. */
static void keeps_every_row(int version)
{
	char attach[200];
	sqlite3_stmt *checks;
	int n = 0;

	OK(db_open(&db, path, DB_READ_WRITE, &err));
	snprintf(attach, sizeof(attach), "ATTACH '%s.v%d.bak' AS old", path, version);
	ck_assert_int_eq(sqlite3_exec(db_sqlite(db), attach, NULL, NULL, NULL), SQLITE_OK);
	sqlite3_prepare_v2(
		db_sqlite(db),
		"SELECT printf('NOT EXISTS (SELECT %s FROM old.%s EXCEPT SELECT %s FROM main.%s)',"
		" columns, name, columns, name) FROM (SELECT s.name, group_concat(c.name) AS "
		"columns"
		" FROM old.sqlite_schema AS s, pragma_table_info(s.name, 'old') AS c"
		" WHERE s.type = 'table' AND c.name NOT IN ('tkproduct', 'clause') GROUP BY "
		"s.name)",
		-1, &checks, NULL);
	for (; sqlite3_step(checks) == SQLITE_ROW; n++)
		holds((const char *)sqlite3_column_text(checks, 0));
	sqlite3_finalize(checks);
	ck_assert_int_gt(n, 50);
	/* The clause is derived from the members, and the release could leave it empty. */
	holds("count(*) > 0 AND min(coalesce(instr(':' || clause || ':', ':' || r.name || ':'), 0))"
	      " FROM main.callingsearchspacemember, main.callingsearchspace AS s,"
	      " main.routepartition AS r"
	      " WHERE s.pkid = fkcallingsearchspace AND r.pkid = fkroutepartition");
	holds("(SELECT count(*) FROM main.rehomechange) = (SELECT count(*) FROM old.rehomechange)");
	db_close(&db);
}

START_TEST(every_released_row_keeps_its_values)
{
	keeps_every_row(2);
}
END_TEST

START_TEST(every_row_of_version_5_keeps_its_values)
{
	take_version_5();
	keeps_every_row(5);
}
END_TEST

START_TEST(every_row_of_version_7_keeps_its_values)
{
	unpack("1d5cae2a", "");
	keeps_every_row(7);
}
END_TEST

START_TEST(every_row_of_version_9_keeps_its_values)
{
	unpack("7db930c9", "");
	keeps_every_row(9);
}
END_TEST

START_TEST(every_row_of_version_11_keeps_its_values)
{
	unpack("d26bb8d2", "");
	keeps_every_row(11);
}
END_TEST

START_TEST(every_row_of_version_12_keeps_its_values)
{
	unpack("fdede43e", "");
	keeps_every_row(12);
}
END_TEST

START_TEST(version_12_keeps_its_uris_and_alternate_numbers)
{
	unpack("fdede43e", "");
	after_upgrade((const char *[]){
		"group_concat(dnorpattern || ' ' || uri) = '1001 anna@example.com'"
		" FROM numplanuri JOIN numplan AS n ON n.pkid = fknumplan",
		"group_concat(dnorpattern || ' ' || dnormask || ' ' || isaar) = '1002 8555XXXX t'"
		" FROM alternatenumber JOIN numplan AS n ON n.pkid = fknumplan",
		NULL });
	db_close(&db);
}
END_TEST

/* No release wrote versions 3, 4, 6, 8 and 10, so they are made from an earlier release. */
static void take_version(int version)
{
	if (version >= 5)
		take_version_5();
	OK(db_open_schema(&db, path, DB_READ_WRITE,
			  &(struct db_schema){ db_current_schema.versions, (size_t)version - 1 },
			  &err));
	ck_assert_int_eq(db_fixture_int(db, "PRAGMA user_version"), version);
	db_close(&db);
}

START_TEST(every_row_of_an_unreleased_version_keeps_its_values)
{
	const int version = (int[]){ 3, 4, 6, 8, 10 }[_i];

	take_version(version);
	keeps_every_row(version);
}
END_TEST

START_TEST(an_older_database_gets_the_9800_series)
{
	take_version(10);
	after_upgrade((const char *[]){
		"count(*) = 6 FROM typemodel AS m JOIN typeproduct AS p ON p.tkmodel = m.enum"
		" WHERE m.tkclass = 1 AND m.name LIKE 'Cisco 98%'",
		NULL });
	db_close(&db);
}
END_TEST

START_TEST(an_older_cluster_keeps_its_limit_of_outstanding_opens)
{
	static const char *const kept[] = {
		"group_concat(paramvalue) = '256' FROM processconfig WHERE tkservice = 2",
		"group_concat(paramvalue) = '7' FROM processconfig WHERE tkservice = 2",
	};

	take_version(10);
	if (_i) {
		sqlite3 *file;

		ck_assert_int_eq(sqlite3_open(path, &file), SQLITE_OK);
		ck_assert_int_eq(sqlite3_exec(file,
					      "INSERT INTO processconfig (tkservice, paramname,"
					      " paramvalue) VALUES (2,"
					      " 'maximum outstanding opens per callmanager', '7')",
					      NULL, NULL, NULL),
				 SQLITE_OK);
		sqlite3_close(file);
	}
	after_upgrade((const char *[]){ kept[_i], NULL });
	db_close(&db);
}
END_TEST

START_TEST(a_gateway_of_version_8_gets_the_default_settings)
{
	take_version(8);
	db_fixture_edit(
		path, "INSERT INTO device (name, tkclass, tkmodel, tkdeviceprotocol, fkdevicepool)"
		      " SELECT 'gw', 2, 62, 7, min(pkid) FROM devicepool");
	after_upgrade((const char *[]){
		"gatewaychannels = 0 AND gatewayanswer = 'f' AND gatewaycircuit = 1"
		" AND gatewaypreserve = 'f' AND gatewayswitchback = 1"
		" AND gatewayswitchbackdelay = 10 AND gatewayswitchbacktime IS NULL"
		" AND gatewaysrstpatterns IS NULL FROM device WHERE name = 'gw'",
		NULL });
	db_close(&db);
}
END_TEST

START_TEST(stored_logins_and_hunt_logouts_of_version_9_have_no_effect)
{
	take_version(9);
	db_fixture_edit(
		path,
		"INSERT INTO extensionmobilitydynamic (fkdevice, fkdevice_currentloginprofile)"
		" SELECT pkid, pkid FROM device; REPLACE INTO rehomeaxl SELECT pkid, 'hlogStatus', "
		"'Off' FROM device");
	after_upgrade((const char *[]){ "count(*) > 0 FROM extensionmobilitydynamic",
					"count(*) = 0 FROM rehomelogin",
					"count(*) = 0 FROM rehomehlogdynamic", NULL });
	db_close(&db);
}
END_TEST

#define LOCAL(name, value)                                                                         \
	"<localRouteGroup><name>" name "</name><value>" value "</value></localRouteGroup>"
#define STANDARD "Standard Local Route Group"

START_TEST(local_route_groups_that_axl_kept_as_text_become_mappings)
{
	take_version(5 + _i);
	db_fixture_edit(
		path,
		"INSERT INTO routegroup (name) VALUES ('A'), ('AB');"
		"INSERT INTO devicepool (name, fkcallmanagergroup) SELECT column1, "
		"fkcallmanagergroup"
		" FROM devicepool, (VALUES ('P'), ('Q'), ('R')) WHERE name = 'Default';"
		"INSERT INTO rehomeaxl (owner, element, value) SELECT pkid, column2, column3 FROM "
		"devicepool, (VALUES"
		" ('P', 'localRouteGroupName', 'A'), ('Q', 'localRouteGroupName', 'A'), ('R', "
		"'localRouteGroupName', 'Absent'),"
		" ('Q', 'localRouteGroup', '" LOCAL("Fax", "A") LOCAL(
			STANDARD,
			"AB") "'),"
			      " ('R', 'localRouteGroup', '" LOCAL("Fax", "Absent") LOCAL("a\"\\",
											 "A")
				      LOCAL("AB",
					    "A") "<localRouteGroup><name>Unset</name><value/></"
						 "localRouteGroup>')) WHERE name = column1");
	after_upgrade((const char *[]){
		"group_concat(x) = 'P:" STANDARD "=A,Q:Fax=A,Q:" STANDARD "=AB' FROM (SELECT"
		" p.name || ':' || l.name || '=' || g.name AS x FROM devicepoolroutegroupmap, "
		"devicepool AS p,"
		" routegroup AS l, routegroup AS g WHERE p.pkid = fkdevicepool AND l.pkid = "
		"fkroutegroup_local AND g.pkid = fkroutegroup ORDER BY 1)",
		"group_concat(name) = 'Fax," STANDARD ",Unset' FROM (SELECT name FROM routegroup "
		"WHERE islocalroutegroup = 't' ORDER BY 1)",
		"count(*) = 5 FROM rehomeaxl WHERE element LIKE 'localRouteGroup%'", NULL });
	db_close(&db);
}
END_TEST

START_TEST(numplandynamic_shows_the_message_waiting_lamp)
{
	take_version(5 + _i);
	db_fixture_edit(path, "UPDATE numplan SET ismessagewaitingon = 't' WHERE pkid = (SELECT "
			      "min(pkid) FROM numplandynamic)");
	after_upgrade((const char *[]){
		"group_concat(x) = 'fOff,tOn' FROM (SELECT DISTINCT ismessagewaitingon || t.name "
		"AS x FROM numplan AS n, numplandynamic, typelampblinkrate AS t WHERE n.pkid = "
		"fknumplan AND enum = tklampblinkrate_messagewaiting ORDER BY 1)",
		NULL });
}
END_TEST

START_TEST(the_mappings_of_version_6_stay)
{
	take_version(6);
	db_fixture_edit(path, "INSERT INTO routegroup (name, islocalroutegroup) VALUES ('A', 'f'), "
			      "('B', 'f'), ('" STANDARD "', 't');"
			      "INSERT INTO devicepoolroutegroupmap (fkdevicepool, "
			      "fkroutegroup_local, fkroutegroup)"
			      " SELECT p.pkid, l.pkid, g.pkid FROM devicepool AS p, routegroup AS "
			      "l, routegroup AS g WHERE l.name = '" STANDARD "' AND g.name = 'A';"
			      "INSERT INTO rehomeaxl (owner, element, value) SELECT pkid, "
			      "'localRouteGroupName', 'B' FROM devicepool");
	keeps_every_row(6);
	after_upgrade((const char *[]){ "count(*) = 1 FROM routegroup WHERE name = '" STANDARD "'",
					"min(name = 'A') FROM devicepoolroutegroupmap, routegroup "
					"AS g WHERE g.pkid = fkroutegroup",
					NULL });
	db_close(&db);
}
END_TEST

START_TEST(version_5_is_marked_if_an_import_may_have_left_something_out)
{
	static const char *const edits[] = {
		"",
		("INSERT INTO numplan (dnorpattern, tkpatternusage, blockenable) "
		 "VALUES ('911', 5, 't')"),
		"INSERT INTO routegroup (name) VALUES ('Gateways')",
		"DELETE FROM routelist WHERE fkroutegroup NOT NULL",
	};

	take_version_5();
	db_fixture_edit(path, "UPDATE numplan SET blockenable = 'f'");
	db_fixture_edit(path, edits[_i]);
	after_upgrade(
		(const char *[]){ _i ? "count(*) = 1 FROM rehomeunchecked WHERE kind = 'database'"
				     : "count(*) = 0 FROM rehomeunchecked",
				  NULL });
}
END_TEST

START_TEST(an_srst_reference_that_axl_kept_as_text_becomes_an_object)
{
	take_version_5();
	db_fixture_edit(path, "INSERT OR REPLACE INTO rehomeaxl SELECT pkid, 'srstName',"
			      " iif(name = 'Default', 'Router', 'Disable') FROM devicepool");
	after_upgrade((const char *[]){
		"count(*) = 3 FROM srst",
		"min(s.name IS iif(p.name = 'Default', 'Router', 'Disable')) FROM devicepool AS p"
		" LEFT JOIN srst AS s ON s.pkid = p.fksrst",
		NULL });
}
END_TEST

START_TEST(profiles_that_axl_kept_as_text_become_empty_profiles)
{
	take_version_5();
	db_fixture_edit(path, "INSERT INTO enduser (pkid, userid, lastname) VALUES"
			      " ('00000000-0000-4000-8000-00000000e000', 'mobile', 'M')");
	db_fixture_edit(
		path, "INSERT INTO rehomeaxl SELECT pkid, column1, column2 FROM enduser, (VALUES"
		      " ('phoneProfiles', '<phoneProfiles><profileName uuid=\"\">Day</profileName>"
		      "<profileName>Night shift</profileName></phoneProfiles>'),"
		      " ('defaultProfile', 'Night shift')) WHERE userid = 'mobile'");
	after_upgrade((const char *[]){
		"group_concat(name || defaultprofile) = 'Dayf,Night shiftt' FROM (SELECT * FROM"
		" device AS d JOIN enduserdevicemap ON fkdevice = d.pkid"
		" WHERE tkclass = 254 AND tkuserassociation = 2 ORDER BY name)",
		NULL });
}
END_TEST

START_TEST(a_media_list_that_axl_kept_as_text_becomes_an_empty_list)
{
	take_version_5();
	db_fixture_edit(path,
			"INSERT OR REPLACE INTO rehomeaxl SELECT pkid, 'mediaResourceListName', 'L'"
			" FROM (SELECT pkid FROM devicepool UNION ALL SELECT pkid FROM device)");
	after_upgrade((const char *[]){
		"group_concat(name) = 'L' FROM mediaresourcelist",
		"min(fkmediaresourcelist NOT NULL) FROM devicepool",
		"min(fkmediaresourcelist NOT NULL AND mediatype IS NULL) FROM device", NULL });
}
END_TEST

START_TEST(devices_get_their_product_without_firing_triggers)
{
	db_fixture_edit(path, "UPDATE device SET tkproduct = 7 WHERE ctiid = 1;"
			      "CREATE TRIGGER frozen BEFORE UPDATE ON device"
			      " BEGIN SELECT RAISE(ABORT, 'frozen'); END");
	after_upgrade((const char *[]){
		"tkproduct = 7 FROM device WHERE ctiid = 1",
		"count(*) > 1 AND count(*) = (SELECT count(*) - 1 FROM device) FROM device AS d"
		" JOIN typeproduct AS p ON p.enum = d.tkproduct AND p.tkmodel = d.tkmodel",
		NULL });
	ck_assert_int_ne(sqlite3_exec(db_sqlite(db), "UPDATE device SET ctiid = ctiid", 0, 0, 0),
			 0);
	db_close(&db);
}
END_TEST

START_TEST(users_columns_keep_their_definitions)
{
	db_fixture_edit(
		path,
		"ALTER TABLE device ADD \"a, (b\" TEXT NOT NULL /* ) */ DEFAULT 'it''s, )'"
		" CHECK ([a, (b] NOT IN ('x', 'y'));"
		"ALTER TABLE device ADD kind AS (substr(name, 1, 3));"
		"CREATE INDEX kinds ON device (kind);"
		"ALTER TABLE numplan ADD site TEXT COLLATE NOCASE; UPDATE numplan SET site = 'HQ'");
	after_upgrade(
		(const char *[]){ "min(\"a, (b\") = 'it''s, )' FROM device",
				  "count(*) > 0 FROM device INDEXED BY kinds WHERE kind = 'SEP'",
				  "min(site = 'hq') FROM numplan", NULL });
	ck_assert_int_eq(sqlite3_exec(db_sqlite(db), "UPDATE device SET [a, (b] = 'x'", 0, 0, 0),
			 SQLITE_CONSTRAINT_CHECK);
	db_close(&db);
}
END_TEST

START_TEST(users_tables_and_columns_with_new_names_are_renamed_and_copied_if_they_fit)
{
	db_fixture_edit(
		path,
		"CREATE TABLE SpeedDial (fkdevice, label, note);"
		"INSERT INTO speeddial SELECT pkid, 'Home', 'mine' FROM device LIMIT 1;"
		"CREATE VIEW notes AS SELECT note FROM speeddial;"
		"CREATE TABLE blfspeeddial (fkdevice); INSERT INTO blfspeeddial VALUES "
		"('dangling');"
		"CREATE TABLE blfspeeddial_v2 (a); CREATE VIEW broken AS SELECT a FROM absent;"
		"CREATE TABLE dnddynamic (a); INSERT INTO dnddynamic VALUES (5);"
		"ALTER TABLE enduser ADD DirectoryURI; UPDATE enduser SET directoryuri = 'a@b';"
		"ALTER TABLE device ADD srtpallowed; UPDATE device SET srtpallowed = 'maybe'");
	after_upgrade((const char *[]){
		"note = 'mine' FROM notes", "label = 'Home' FROM speeddial_v2",
		"label = 'Home' FROM speeddial", "fkdevice = 'dangling' FROM blfspeeddial_v2_2",
		"count(*) = 0 FROM blfspeeddial", "a = 5 FROM dnddynamic_v2",
		"min(directoryuri = 'a@b' AND directoryuri_v2 = 'a@b') FROM enduser",
		"min(srtpallowed = 'f' AND srtpallowed_v2 = 'maybe') FROM device", NULL });
	db_close(&db);
}
END_TEST

START_TEST(a_version_3_group_with_a_new_standard_name_becomes_that_group)
{
	OK(db_open_schema(&db, path, DB_READ_WRITE,
			  &(struct db_schema){ db_current_schema.versions, 2 }, &err));
	db_close(&db);
	db_fixture_edit(path,
			"INSERT INTO dirgroup (name) VALUES ('Standard CCM Read Only');"
			"INSERT INTO functionrole (name) VALUES ('Standard CCMADMIN Read Only');"
			"INSERT INTO applicationuserdirgroupmap (fkapplicationuser, fkdirgroup)"
			" SELECT min(u.pkid), g.pkid FROM applicationuser AS u, dirgroup AS g"
			" WHERE g.name = 'Standard CCM Read Only'");
	after_upgrade((const char *[]){
		"count(*) FROM applicationuserdirgroupmap AS m JOIN dirgroup AS g ON g.pkid ="
		" m.fkdirgroup WHERE g.name = 'Standard CCM Read Only' AND g.isstandard = 't'",
		"count(*) = 3 FROM functionroledirgroupmap AS m JOIN dirgroup AS g ON g.pkid ="
		" m.fkdirgroup WHERE g.name = 'Standard CCM Read Only'",
		NULL });
}
END_TEST

/* Takes each new name for an object of a kind that changes from one name and run to the next. */
START_TEST(any_new_name_can_belong_to_an_object_of_a_user)
{
	static const char *const kinds[] = {
		"CREATE TABLE \"%w\" (a)",
		"CREATE INDEX [%w] ON mine (a)",
		("CREATE VIEW %w AS SELECT 1; CREATE TRIGGER on_%w INSTEAD OF INSERT ON %w"
		 " BEGIN SELECT 1; END"),
		"CREATE TRIGGER %w AFTER INSERT ON mine BEGIN SELECT 1; END",
	};
	sqlite3_str *script = sqlite3_str_new(NULL);
	sqlite3_stmt *names;
	struct db *fresh;
	int n = 0, objects;

	OK(db_memory(&fresh, &err));
	open_released();
	objects = db_fixture_int(fresh, "SELECT count(*) FROM sqlite_schema") -
		  db_fixture_int(db, "SELECT count(*) FROM sqlite_schema");
	sqlite3_str_appendall(script, "BEGIN; CREATE TABLE mine (a)");
	sqlite3_prepare_v2(db_sqlite(fresh),
			   "SELECT upper(name), type FROM sqlite_schema WHERE sql"
			   " NOT NULL",
			   -1, &names, NULL);
	while (sqlite3_step(names) == SQLITE_ROW) {
		const char *name = (const char *)sqlite3_column_text(names, 0);
		const bool trigger =
			!strcmp((const char *)sqlite3_column_text(names, 1), "trigger");
		char *old = sqlite3_mprintf(
			"SELECT count(*) FROM sqlite_schema WHERE upper(name) = %Q", name);

		if (!db_fixture_int(db, old)) {
			sqlite3_str_appendall(script, ";");
			sqlite3_str_appendf(script, kinds[trigger ? 3 : (n++ + _i) % 3], name, name,
					    name);
		}
		sqlite3_free(old);
	}
	sqlite3_finalize(names);
	ck_assert_int_gt(n, 40);
	sqlite3_str_appendall(script, "; COMMIT");
	db_fixture_edit(path, sqlite3_str_value(script));
	sqlite3_free(sqlite3_str_finish(script));
	objects += db_fixture_int(db, "SELECT count(*) FROM sqlite_schema");
	db_close(&fresh);
	db_close(&db);
	OK(db_open(&db, path, DB_READ_WRITE, &err));
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM sqlite_schema"), objects);
	db_close(&db);
}
END_TEST

START_TEST(each_copy_of_an_old_file_has_its_current_rows)
{
	static const char add[] = "INSERT INTO routepartition (name) VALUES ('Added')";

	unpack("1d5cae2a", "");
	for (int i = 0; i < 2; i++) {
		OK(db_open_scratch(&db, path, &err));
		holds("count(*) = 0 FROM routepartition WHERE name = 'Added'");
		holds("user_version > 7 FROM pragma_user_version");
		ck_assert_int_eq(sqlite3_exec(db_sqlite(db), add, NULL, NULL, NULL), SQLITE_OK);
		db_close(&db);
	}
	OK(db_open_snapshot(&db, path, &err));
	ck_assert_int_eq(sqlite3_exec(db_sqlite(db), add, NULL, NULL, NULL), SQLITE_READONLY);
	db_close(&db);
	db_fixture_edit(path, add);
	OK(db_open_snapshot(&db, path, &err));
	holds("count(*) = 1 FROM routepartition WHERE name = 'Added'");
	db_close(&db);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, db_fixture_folder_down)
#define LOOP(t, n)                                                                                 \
	{                                                                                          \
		.name = #t, .test = (t), .setup = set_up, .teardown = db_fixture_folder_down,      \
		.loop_to = (n)                                                                     \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(every_released_row_keeps_its_values),
		CASE(every_row_of_version_5_keeps_its_values),
		CASE(every_row_of_version_7_keeps_its_values),
		CASE(every_row_of_version_9_keeps_its_values),
		CASE(every_row_of_version_11_keeps_its_values),
		CASE(every_row_of_version_12_keeps_its_values),
		CASE(version_12_keeps_its_uris_and_alternate_numbers),
		{ .name = "version_5_is_marked_if_an_import_may_have_left_something_out",
		  .test = version_5_is_marked_if_an_import_may_have_left_something_out,
		  .setup = set_up,
		  .teardown = db_fixture_folder_down,
		  .loop_to = 4 },
		LOOP(every_row_of_an_unreleased_version_keeps_its_values, 5),
		CASE(an_older_database_gets_the_9800_series),
		LOOP(an_older_cluster_keeps_its_limit_of_outstanding_opens, 2),
		CASE(stored_logins_and_hunt_logouts_of_version_9_have_no_effect),
		CASE(a_gateway_of_version_8_gets_the_default_settings),
		LOOP(local_route_groups_that_axl_kept_as_text_become_mappings, 2),
		LOOP(numplandynamic_shows_the_message_waiting_lamp, 2),
		CASE(each_copy_of_an_old_file_has_its_current_rows),
		CASE(the_mappings_of_version_6_stay),
		CASE(an_srst_reference_that_axl_kept_as_text_becomes_an_object),
		CASE(profiles_that_axl_kept_as_text_become_empty_profiles),
		CASE(a_media_list_that_axl_kept_as_text_becomes_an_empty_list),
		CASE(devices_get_their_product_without_firing_triggers),
		CASE(a_version_3_group_with_a_new_standard_name_becomes_that_group),
		CASE(users_columns_keep_their_definitions),
		CASE(users_tables_and_columns_with_new_names_are_renamed_and_copied_if_they_fit),
		{ .name = "any_new_name_can_belong_to_an_object_of_a_user",
		  .test = any_new_name_can_belong_to_an_object_of_a_user,
		  .setup = set_up,
		  .teardown = db_fixture_folder_down,
		  .loop_to = 3 },
	};

	return suite_main(argc, argv, "unit/test_db_upgrade", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
