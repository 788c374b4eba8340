/* rehome admin as an administrator types it: on the database of a stopped cluster and on a running one,
 * and on databases that are not well. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <jansson.h>
#include <sqlite3.h>

static char file[200];

/* A database with three nodes, eight phones, four ports, a route point. */
static void database(void)
{
	snprintf(file, sizeof(file), "%s/t.db", rehome_place);
	ck_assert_msg(rehome_here("admin create %s --topology three-nodes", file) == 0, "%s",
		      rehome_output);
}

#define ADMIN(format, ...)                                                                         \
	rehome_run("admin --database %s " format, file __VA_OPT__(, ) __VA_ARGS__)
#define DONE(...) ck_assert_msg(ADMIN(__VA_ARGS__) == 0, "%s", rehome_output)

START_TEST(chk_02_a_phone_is_added_shown_changed_and_removed_on_a_stopped_cluster)
{
	database();
	DONE("add phone SEP000000000009 --model 7960 --devicepool devices --description 'Front "
	     "desk'");
	rehome_says("phone SEP000000000009: added");
	DONE("add line SEP000000000009 1 1009");
	DONE("list phone SEP*9");
	rehome_says("NAME             TKMODEL     TKDEVICEPROTOCOL  DESCRIPTION  FKDEVICEPOOL  "
		    "LINES\n"
		    "SEP000000000009  Cisco 7960  SCCP              Front desk   devices       "
		    "1:1009\n");
	DONE("change phone SEP000000000009 --description ''");
	DONE("show phone SEP000000000009");
	rehome_says("description           -\n");
	DONE("remove line SEP000000000009 1");
	DONE("remove phone SEP000000000009");
	ck_assert_int_eq(ADMIN("show phone SEP000000000009"), 2);
	rehome_says("There is no phone 'SEP000000000009'; 'rehome admin --database ");
	rehome_says("/t.db list phone' lists them");
}
END_TEST

START_TEST(everything_is_shown_as_json_too)
{
	static const char *const lists[] = { "list phone",	     "list line",
					     "list parameter",	     "show node ccm1",
					     "show enduser alice",   "kinds",
					     "add partition P9",     "remove partition P9",
					     "depends node ccm1",    "list controlled",
					     "show line CTIP_6001 1" };

	database();
	DONE("add enduser alice --password secret");
	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
		json_t *o;

		DONE("%s --json", lists[i]);
		o = json_loads(rehome_output, 0, NULL);
		ck_assert_msg(o != NULL, "%s: %s", lists[i], rehome_output);
		ck_assert(!strstr(rehome_output, "secret"));
		json_decref(o);
	}
}
END_TEST

START_TEST(a_list_as_json_has_the_columns_that_were_asked_for)
{
	json_t *all;

	database();
	DONE("list phone --columns model,name --json");
	all = json_loads(rehome_output, 0, NULL);
	ck_assert_uint_eq(json_object_size(json_array_get(all, 0)), 2);
	ck_assert_str_eq(json_string_value(json_object_get(json_array_get(all, 0), "tkmodel")),
			 "Cisco 7960");
	json_decref(all);
}
END_TEST

START_TEST(dep_03_with_dependency_records_off_a_message_says_so_instead)
{
	database();
	DONE("depends routepoint CTIRP_5000");
	rehome_says("Dependency records are not enabled");
	ck_assert(!rehome_said("directory number"));
}
END_TEST

static void enable(void)
{
	database();
	DONE("change parameter enterprise 'Enable Dependency Records' --paramvalue True");
	ck_assert_int_eq(
		ADMIN("change parameter callmanager 'T302 Timer' --value 4000 --node ccm1"), 2);
	rehome_says("cannot be changed");
}

START_TEST(dep_01_of_a_route_point_the_directory_numbers_that_use_it_are_summed_up)
{
	enable();
	DONE("add line CTIRP_5000 2 5001");
	DONE("depends routepoint CTIRP_5000");
	rehome_says("COUNT  TYPE\n1      application user\n2      directory number\n");
	DONE("depends routepoint CTIRP_5000 --details");
	rehome_says("directory number  5000\n");
	rehome_says("directory number  5001\n");
}
END_TEST

START_TEST(dep_02_of_a_number_the_details_are_shown)
{
	enable();
	DONE("add line SEP000000000002 2 1001");
	DONE("depends number 1001 --details");
	rehome_says("device  SEP000000000001\n");
	rehome_says("device  SEP000000000002\n");
	DONE("add line SEP000000000003 2 1033 --cfadestination 1001 --cfbdestination 1001");
	DONE("add pickupgroup PG 7000 --members 1001");
	DONE("depends number 1001");
	rehome_says("COUNT  TYPE\n2      device\n1      forward of number\n1      pickup group\n");
	DONE("depends number 1001 --details");
	rehome_says("forward of number  1033\n");
	DONE("add number 4711");
	DONE("depends number 4711");
	rehome_says("nothing uses directory number 4711");
}
END_TEST

START_TEST(dep_04_removal_of_what_is_in_use_lists_what_depends_on_it_and_is_refused)
{
	database();
	ck_assert_int_eq(ADMIN("remove devicepool devices"), 2);
	rehome_says("device  CTIRP_5000\n");
	rehome_says("device  SEP000000000008\n");
	rehome_says(
		"device pool 'devices' is in use, as listed (13); change or remove those first");
	DONE("show devicepool devices");
	ck_assert_int_eq(ADMIN("remove routepoint CTIRP_5000"), 2);
	rehome_says("application user  ivr\n");
	rehome_says("directory number  5000\n");
	ck_assert_int_eq(ADMIN("remove node ccm1"), 2);
	rehome_says("CallManager group  devices\n");
	ck_assert_int_eq(ADMIN("remove usergroup 'Standard CTI Enabled'"), 2);
	rehome_says("cannot be renamed or removed");
	ck_assert_int_eq(ADMIN("remove number 5000 --json"), 2);
	rehome_says("\"name\": \"CTIRP_5000\"");
}
END_TEST

START_TEST(grp_07_a_warning_goes_beside_what_was_done)
{
	database();
	DONE("add membership ivr 'Standard CTI Allow Control of All Devices'");
	rehome_says("warning: ivr can control all devices over an unencrypted connection");
	rehome_says("membership ivr Standard CTI Allow Control of All Devices: added");
}
END_TEST

/* Does the stored hash of the user's password say that it cost so much? */
static bool costs(const char *user, const char *cost)
{
	char sql[200];
	sqlite3_stmt *stmt = NULL;
	sqlite3 *db = NULL;
	bool said;

	snprintf(sql, sizeof(sql),
		 "SELECT c.credentials FROM credential AS c JOIN enduser AS u ON u.pkid = "
		 "c.fkenduser"
		 " WHERE u.userid = '%s'",
		 user);
	ck_assert_int_eq(sqlite3_open(file, &db), SQLITE_OK);
	ck_assert_msg(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK, "%s",
		      sqlite3_errmsg(db));
	ck_assert_int_eq(sqlite3_step(stmt), SQLITE_ROW);
	said = strstr((const char *)sqlite3_column_text(stmt, 0), cost) != NULL;
	sqlite3_finalize(stmt);
	sqlite3_close(db);
	return said;
}

START_TEST(a_password_comes_from_standard_input_and_is_kept_as_a_hash)
{
	static char in[100];
	FILE *f;

	database();
	snprintf(in, sizeof(in), "%s/in", rehome_place);
	f = fopen(in, "we");
	fputs("correct horse\n", f);
	fclose(f);
	rehome_in = in;
	DONE("add enduser alice --password -");
	rehome_in = NULL;
	ck_assert_int_eq(ADMIN("add enduser bob --password -"), 2);
	rehome_says("no password on standard input");
	DONE("show enduser alice");
	ck_assert(!rehome_said("argon2") && !rehome_said("horse"));
	ck_assert(costs("alice", "m=65536,t=2,"));
	DONE("change parameter enterprise 'Password Hash Memory' --paramvalue 128");
	DONE("change parameter enterprise 'Password Hash Operations' --paramvalue 3");
	rehome_in = in;
	DONE("change enduser alice --password -");
	rehome_in = NULL;
	ck_assert(costs("alice", "m=128,t=3,"));
	ck_assert_int_eq(ADMIN("change parameter enterprise 'Password Hash Memory' --paramvalue 7"),
			 2);
	f = fopen(in, "we");
	fprintf(f, "%0128d\n", 7);
	fclose(f);
	rehome_in = in;
	ck_assert_int_eq(ADMIN("change enduser alice --password -"), 2);
	rehome_in = NULL;
	rehome_says("A password has at most 127 bytes.");
}
END_TEST

static const char *const misspelt[][2] = {
	{ "", "admin needs an operation" },
	{ "frob", "There is no admin operation 'frob'" },
	{ "add", "add needs an object type" },
	{ "add trunk x", "did you mean 'siptrunk'?" },
	{ "add user x", "did you mean 'enduser' or 'applicationuser'?" },
	{ "list space", "did you mean 'searchspace'?" },
	{ "add phone x --dn 2001", "Use --pool NAME. Pools with a CallManager include " },
	{ "change port 1001 --description x", "That number is on 'SEP000000000001'." },
	{ "add phone x --ownre a", "did you mean 'owner'?" },
	{ "add phone x --forward-all 1", "'rehome admin change line --help'" },
	{ "add toaster x", "There is no object type 'toaster'" },
	{ "add phone X --modell 7960", "lists them; did you mean 'model'?" },
	{ "list phones", "'rehome admin kinds' lists them; did you mean 'phone'?" },
	{ "add device x",
	  "add is not supported for the object type 'device'. Use the object type phone, port," },
	{ "remove service ccm1 ctimanager", "'change node NODE --ctimanager t' (or f)" },
	{ "add phone x --model 'CTI Port'", "a CTI Port is not a phone; use the object type port" },
	{ "add phone x --model 73",
	  "a CTI Route Point is not a phone; use the object type routepoint" },
	{ "change phone SEP000000000001 --model 72", "use the object type port" },
	{ "add phone x --dn 2001 --pool devices --partition Sales",
	  "There is no partition 'Sales'" },
	{ "change number 1001 --callingsearchspace Sales", "'callingsearchspace' is ambiguous" },
	{ "add phone x --colour red", "There is no phone column 'colour'" },
	{ "add translation 77 --transformationmask 1001",
	  "'transformationmask' is ambiguous; use one of calledpartytransformationmask, "
	  "callingparty" },
	{ "list number --columns cfn", "'cfn' is ambiguous" },
	{ "add phone x --model", "--model needs a value" },
	{ "show phone x --model 7960", "There is no option --model here" },
	{ "show phone", "Missing argument; specify the phone as: NAME" },
	{ "list phone --columns name,colour", "There is no column 'colour'" },
	{ "list phone --columns ''", "--columns needs a list" },
	{ "list phone SEP000000000001 SEP000000000002", "Unexpected argument 'SEP000000000002'" },
	{ "list userkey", "specify its key directory" },
	{ "show nodekey ccm1", "specify its key directory" },
	{ "list userkey --keys /nowhere", "--keys /nowhere: No such file or directory" },
	{ "export phone 'SEP*1'",
	  "'SEP*1' is a pattern, but export takes a file name and writes all phones" },
	{ "import phone /", "/: Is a directory" },
	{ "change number 1001 --cfb 'a b'", "number '1001' cannot forward there" },
	{ "change phone SEP000000000001", "no changes were specified" },
	{ "change phone SEP000000000001 --name ''", "a key column cannot be empty" },
	{ "add node ccm9 0", "Node 'ccm9' cannot have the number '0'; the range is 1 to 20" },
};

START_TEST(what_cannot_be_understood_is_refused_with_a_sentence)
{
	database();
	ck_assert_int_eq(ADMIN("%s", misspelt[_i][0]), 2);
	rehome_says(misspelt[_i][1]);
}
END_TEST

START_TEST(without_a_cluster_and_without_a_file_it_is_said_how)
{
	ck_assert_int_eq(rehome_run("admin list phone"), 2);
	rehome_says("there is no cluster 'rehome'; none is running");
	rehome_says("use --database FILE for a stopped cluster");
	ck_assert_int_eq(rehome_run("admin --database /nowhere/t.db --cluster lab list phone"), 2);
	rehome_says("use only one of them");
	ck_assert_int_eq(rehome_run("admin --database /nowhere/t.db list phone"), 2);
	rehome_says(
		"There is no database '/nowhere/t.db'; `rehome admin create FILE` creates one.");
}
END_TEST

/* ---- databases that are not well ----------------------------------------------------- */

static sqlite3 *other;

static void by_another(const char *sql)
{
	if (!other)
		ck_assert_int_eq(sqlite3_open(file, &other), SQLITE_OK);
	sqlite3_busy_timeout(other, 60000); /* programs of a cluster write, too */
	ck_assert_msg(sqlite3_exec(other, sql, NULL, NULL, NULL) == SQLITE_OK, "%s: %s", sql,
		      sqlite3_errmsg(other));
}

START_TEST(a_locked_database_is_named_as_such_and_readers_go_on)
{
	database();
	by_another("BEGIN IMMEDIATE");
	ck_assert_int_eq(ADMIN("add partition P9"), 1);
	rehome_says("another program holds it locked; try again");
	DONE("list phone");
	by_another("COMMIT");
	DONE("add partition P9");
	sqlite3_close(other);
	other = NULL;
}
END_TEST

START_TEST(a_read_only_database_is_shown_and_not_changed)
{
	database();
	DONE("list phone");
	ck_assert_int_eq(chmod(file, 0400), 0);
	if (geteuid() != 0) { /* nothing is read-only to root */
		ck_assert_int_ne(ADMIN("add partition P9"), 0);
		rehome_says("cannot be written");
	}
	DONE("list phone");
}
END_TEST

START_TEST(a_damaged_database_is_named_as_such)
{
	int fd;

	database();
	fd = open(file, O_WRONLY | O_CLOEXEC);
	for (int page = 40; page < 400; page++) {
		const char noise[512] = "noise noise noise noise noise noise noise";

		ck_assert_int_eq(pwrite(fd, noise, sizeof(noise), page * 4096 / 4), sizeof(noise));
	}
	close(fd);
	ck_assert_int_ne(ADMIN("add phone SEP9 --model 7960 --devicepool devices"), 0);
	rehome_says("damaged; go back to a copy");
	fd = open(file, O_WRONLY | O_TRUNC | O_CLOEXEC);
	ck_assert_int_eq(
		write(fd, "this is a letter to the editor, not a database, and long enough", 62),
		62);
	close(fd);
	ck_assert_int_eq(ADMIN("list phone"), 2);
	rehome_says("not a database");
}
END_TEST

/* ---- a running cluster --------------------------------------------------------------- */

/* Looks until the program has recorded that. */
static void in_trace(const char *program, const char *what)
{
	for (int i = 0; i < 1000 && !(rehome_run("trace %s", program) == 0 && rehome_said(what));
	     i++)
		rehome_pause(i);
	rehome_says(what);
}

START_TEST(chk_05_usr_04_on_a_running_cluster_programs_are_told_at_once)
{
	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	ck_assert_msg(rehome_run("start-app ivr") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("app ivr open SEP000000000002"), 1);
	rehome_says("ACCESS_TO_DEVICE_DENIED");
	ck_assert_msg(rehome_run("admin add controlled ivr SEP000000000002") == 0, "%s",
		      rehome_output);
	ck_assert_int_eq(rehome_run("app ivr open SEP000000000002"), 0);
	in_trace("app:ivr", "LineInService");
	ck_assert_int_eq(rehome_run("--cluster other admin list phone"), 2);
	rehome_says("running: rehome");
}
END_TEST

START_TEST(the_verbs_that_do_the_same_warn_as_admin_does)
{
	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	ck_assert_msg(rehome_run("admin add phone SEP9 --model 7940 --protocol SIP "
				 "--devicepool devices") == 0,
		      "%s", rehome_output);
	ck_assert_int_eq(rehome_run("associate ivr SEP9"), 0);
	rehome_says("warning: SEP9 is a Cisco 7940 over SIP, which no application can control");
	ck_assert_int_eq(rehome_run("join_group ivr 'Standard CTI Allow Control of All Devices'"),
			 0);
	rehome_says("warning: ivr can control all devices over an unencrypted connection");
	ck_assert_int_eq(rehome_run("set_line CTIP_6001 --line 1"), 2);
	rehome_says("set-line: nothing to change");
	ck_assert_int_eq(rehome_run("reset --line 9999"), 2);
	rehome_says("reset: no device has a line '9999'");
	ck_assert_int_eq(rehome_run("reset --line 6001"), 0);
}
END_TEST

/* Looks until status says that. */
static void status_says(const char *what)
{
	for (int i = 0; i < 1000 && !(rehome_run("status") == 0 && rehome_said(what)); i++)
		rehome_pause(i);
	rehome_says(what);
}

START_TEST(chk_07_mgr_10_a_service_is_activated_and_deactivated_at_once_whoever_does_it)
{
	char path[200];

	ck_assert_msg(rehome_run("up --nodes 2") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("admin change service ccm2 'Cisco CTIManager' --isactive no"),
			 0);
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("not activated");
	ck_assert_int_ne(rehome_run("start-app ivr --ctimanagers ccm2"), 1);
	rehome_says("provider is not in service yet");
	ck_assert_int_eq(rehome_run("start ccm2:ctimanager"), 2);
	rehome_says("ccm2:ctimanager is not activated");
	ck_assert_int_eq(rehome_run("admin change service ccm2 ctimanager --isactive yes"), 0);
	ck_assert_int_eq(rehome_run("status"), 0);
	ck_assert(!rehome_said("not activated"));
	/* By the plain tool, which tells nobody. */
	snprintf(path, sizeof(path), "%s/rehome/rehome/cluster.db", rehome_place);
	snprintf(file, sizeof(file), "%s", path);
	by_another("UPDATE processnodeservice SET isactive = 'f' WHERE tkservice = 2");
	status_says("not activated");
	sqlite3_close(other);
}
END_TEST

/* A call is up while the database is of no use, and is still there afterwards. */
static void talks(void)
{
	rehome_press(1, "hold");
	rehome_press(1, "resume");
	ck_assert_int_eq(rehome_run("phone SEP000000000003 call 1004"), 0);
	rehome_press(4, "answer");
	ck_assert_int_eq(rehome_run("phone SEP000000000003 hangup"), 0);
}

static void raises(const char *alarm)
{
	for (int i = 0; i < 1000 && !(rehome_run("alarms") == 0 && rehome_said(alarm)); i++)
		rehome_pause(i);
	rehome_says(alarm);
}

static void running_with_a_call(void)
{
	database();
	/* A program that a loaded machine keeps waiting for seconds is not to end the call. */
	DONE("change parameter enterprise 'SDL Link KeepAlive Timeout' --paramvalue 600000");
	ck_assert_int_eq(rehome_run("up --database %s", file), 0);
	ck_assert_int_eq(rehome_run("phone SEP000000000001 call 1002"), 0);
	rehome_press(2, "answer");
}

START_TEST(calls_go_on_while_the_database_is_locked_and_who_writes_is_told)
{
	running_with_a_call();
	by_another("BEGIN IMMEDIATE");
	ck_assert_int_eq(rehome_run("admin add partition P9"), 1);
	rehome_says("another program holds it locked; try again");
	ck_assert_int_eq(rehome_run("sql \"update device set description = 'x'\""), 1);
	rehome_says("another program holds it locked; try again");
	ck_assert_msg(rehome_run("phone SEP000000000005 forward 1006") == 0, "%s", rehome_output);
	raises("DbInfoTimeout");
	talks();
	by_another("COMMIT");
	sqlite3_close(other);
	other = NULL;
	ck_assert_int_eq(
		rehome_run("sql \"select count(*) c from device where description = 'x'\""), 0);
	rehome_says("\n0");
	ck_assert_int_eq(rehome_run("admin add partition P9"), 0);
	ck_assert_int_eq(rehome_run("phone SEP000000000002 hangup"), 0);
}
END_TEST

START_TEST(up_refuses_a_damaged_page_that_it_would_not_read)
{
	sqlite3_stmt *root;
	sqlite3 *sq;
	off_t at;
	int fd;

	database();
	ck_assert_int_eq(sqlite3_open(file, &sq), 0);
	ck_assert_int_eq(sqlite3_exec(sq, "CREATE TABLE notes(text)", NULL, NULL, NULL), 0);
	sqlite3_prepare_v2(sq,
			   "SELECT (rootpage - 1) * page_size FROM sqlite_schema, pragma_page_size"
			   " WHERE name = 'notes'",
			   -1, &root, NULL);
	ck_assert_int_eq(sqlite3_step(root), SQLITE_ROW);
	at = sqlite3_column_int64(root, 0);
	sqlite3_finalize(root);
	sqlite3_close(sq);
	fd = open(file, O_WRONLY | O_CLOEXEC);
	ck_assert_int_eq(pwrite(fd, "noise", 5, at), 5);
	close(fd);
	ck_assert_int_eq(rehome_run("up %s", file), 1);
	rehome_says("t.db: The database is damaged; restore it from a backup.");
}
END_TEST

START_TEST(calls_go_on_while_the_database_is_damaged_and_up_refuses_it_afterwards)
{
	const char noise[4096] = "noise noise noise noise noise noise noise";
	int fd;

	running_with_a_call();
	fd = open(file, O_WRONLY | O_CLOEXEC);
	ck_assert_int_eq(ftruncate(fd, 4096), 0);
	for (int page = 1; page < 400; page++)
		ck_assert_int_eq(pwrite(fd, noise, sizeof(noise), page * 4096), sizeof(noise));
	close(fd);
	ck_assert_int_ne(rehome_run("admin change phone SEP000000000007 --description x"), 0);
	rehome_says("damaged; go back to a copy");
	ck_assert_int_ne(rehome_run("sql \"select count(*) from enduser\""), 0);
	rehome_says("damaged; go back to a copy");
	talks();
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("ccm1:callmanager");
	ck_assert_int_eq(rehome_run("phone SEP000000000002 hangup"), 0);
	ck_assert_int_eq(rehome_run("down"), 0);
	ck_assert_int_ne(rehome_run("up --database %s", file), 0);
	rehome_says(file);
	rehome_says("damaged; go back to a copy");
}
END_TEST

START_TEST(a_cluster_runs_on_a_database_and_leaves_what_was_changed)
{
	database();
	DONE("add phone SEP000000000009 --model 7970 --tkdeviceprotocol SIP --devicepool devices");
	DONE("add line SEP000000000009 1 1009");
	DONE("change service ccm3 ctimanager --isactive f");
	ck_assert_msg(rehome_run("up --database %s", file) == 0, "%s", rehome_output);
	rehome_says("3 nodes, 6 programs");
	ck_assert_int_eq(rehome_run("up --database %s --cluster two", file), 2);
	rehome_says("another cluster is using it");
	status_says("SEP000000000009  phone        1009    ccm1           registered");
	ck_assert_msg(rehome_run("start-app ivr") == 0, "%s", rehome_output);
	ck_assert_msg(rehome_run("start-app own --user ivr --password ivr") == 0, "%s",
		      rehome_output);
	ck_assert_int_eq(rehome_run("admin change phone SEP000000000009 --description moved"), 0);
	ck_assert_int_eq(rehome_run("admin change service ccm3 ctimanager --isactive t"), 0);
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("ccm3:ctimanager");
	ck_assert_int_eq(rehome_run("down"), 0);
	DONE("show phone SEP000000000009");
	rehome_says("description           moved\n");
}
END_TEST

START_TEST(a_database_that_no_cluster_can_run_on_is_refused)
{
	ck_assert_int_eq(rehome_run("up --database /nowhere/x.db"), 2);
	rehome_says("'rehome admin create FILE' creates one");
	ck_assert_int_eq(rehome_run("up --database x --nodes 3"), 2);
	snprintf(file, sizeof(file), "%s/e.db", rehome_place);
	ck_assert_int_eq(rehome_run("admin create %s", file), 0);
	ck_assert_int_eq(rehome_run("up --database %s", file), 2);
	rehome_says("has no node");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)
	struct suite_case cases[] = {
		CASE(what_cannot_be_understood_is_refused_with_a_sentence),
		CASE(calls_go_on_while_the_database_is_locked_and_who_writes_is_told),
		CASE(calls_go_on_while_the_database_is_damaged_and_up_refuses_it_afterwards),
		CASE(chk_02_a_phone_is_added_shown_changed_and_removed_on_a_stopped_cluster),
		CASE(everything_is_shown_as_json_too),
		CASE(a_list_as_json_has_the_columns_that_were_asked_for),
		CASE(dep_03_with_dependency_records_off_a_message_says_so_instead),
		CASE(dep_01_of_a_route_point_the_directory_numbers_that_use_it_are_summed_up),
		CASE(dep_02_of_a_number_the_details_are_shown),
		CASE(dep_04_removal_of_what_is_in_use_lists_what_depends_on_it_and_is_refused),
		CASE(grp_07_a_warning_goes_beside_what_was_done),
		CASE(a_password_comes_from_standard_input_and_is_kept_as_a_hash),
		CASE(without_a_cluster_and_without_a_file_it_is_said_how),
		CASE(a_locked_database_is_named_as_such_and_readers_go_on),
		CASE(a_read_only_database_is_shown_and_not_changed),
		CASE(a_damaged_database_is_named_as_such),
		CASE(up_refuses_a_damaged_page_that_it_would_not_read),
		CASE(chk_05_usr_04_on_a_running_cluster_programs_are_told_at_once),
		CASE(the_verbs_that_do_the_same_warn_as_admin_does),
		CASE(a_cluster_runs_on_a_database_and_leaves_what_was_changed),
		CASE(a_database_that_no_cluster_can_run_on_is_refused),
		CASE(chk_07_mgr_10_a_service_is_activated_and_deactivated_at_once_whoever_does_it),
	};

	cases[0].loop_to = (int)(sizeof(misspelt) / sizeof(misspelt[0]));
	return suite_main(argc, argv, "e2e/test_admin", cases, sizeof(cases) / sizeof(cases[0]));
}
