/* The command as its users run it: clusters of real programs, and what it says when it cannot. */
#include "tests/lib/network.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <arpa/inet.h>
#include <glob.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <jansson.h>
#include <sqlite3.h>

#include "sim/host/arguments.h"

static void tear_down(void)
{
	rehome_run("down --cluster two");
	rehome_tear_down();
}

START_TEST(mgr_01_mgr_02_a_cluster_of_three_nodes_runs_three_programs_of_each_kind_and_leaves_none)
{
	char path[100];

	ck_assert_msg(rehome_run("up --nodes 3") == 0, "%s", rehome_output);
	rehome_says("is ready after");
	rehome_says("3 nodes, 7 programs");
	ck_assert_int_eq(rehome_programs("callmanager"), 3);
	ck_assert_int_eq(rehome_programs("ctimanager"), 3);
	ck_assert_int_eq(rehome_run("status --details"), 0);
	rehome_says("ccm3:ctimanager");
	rehome_says("in service");
	rehome_says("CTIRP_5000");
	rehome_says("PROVIDER");
	ck_assert_int_eq(rehome_run("down"), 0);
	ck_assert_int_eq(rehome_servers(), 0);
	snprintf(path, sizeof(path), "%s/rehome/rehome", rehome_place);
	ck_assert_int_ne(access(path, F_OK), 0);
	ck_assert_int_eq(rehome_run("status"), 2);
	rehome_says("none is running");
}
END_TEST

START_TEST(two_clusters_run_side_by_side)
{
	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("up --nodes 1"), 2);
	rehome_says("is already running");
	ck_assert_msg(rehome_run("up --nodes 1 --cluster two") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("down"), 0);
	ck_assert_int_eq(rehome_run("--cluster two status"), 0);
	rehome_says("ccm1:callmanager");
	ck_assert_int_eq(rehome_run("down --cluster two"), 0);
}
END_TEST

START_TEST(a_killed_supervisor_leaves_no_program_and_the_next_up_removes_its_directory)
{
	pid_t pid = 0;

	ck_assert_msg(rehome_run("up --nodes 2") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_processes("rehome", "up", &pid), 1);
	ck_assert_int_eq(kill(pid, SIGKILL), 0);
	/* The kernel tells the programs at once; they are gone within a moment, on a loaded machine
	 * within a longer one. */
	for (int i = 0; i < 10000 && rehome_servers() > 0; i++)
		poll(NULL, 0, 1);
	ck_assert_int_eq(rehome_servers(), 0);
	ck_assert_int_eq(rehome_run("status"), 2);
	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("down"), 0);
}
END_TEST

/* Brings a cluster up. Its number. */
static unsigned up(const char *words)
{
	const char *number;

	ck_assert_msg(rehome_run("up %s", words) == 0, "%s", rehome_output);
	number = strstr(rehome_output, "on 127.");
	ck_assert_ptr_nonnull(number);
	return (unsigned)strtoul(number + 7, NULL, 10);
}

/* How many processes have the socket that holds the number of a cluster, as what the supervisor gives
 * them. */
static int holders(unsigned cluster)
{
	char name[30], line[400], inode[21] = "", held[40], at[40];
	FILE *f = fopen("/proc/net/unix", "re");
	glob_t all;
	int found = 0;

	ck_assert_ptr_nonnull(f);
	snprintf(name, sizeof(name), " @rehome-%u\n", cluster);
	while (fgets(line, sizeof(line), f))
		if (strstr(line, name)) /* Num RefCount Protocol Flags Type St Inode Path */
			ck_assert_int_eq(sscanf(line, "%*s %*s %*s %*s %*s %*s %20s", inode), 1);
	fclose(f);
	snprintf(held, sizeof(held), "socket:[%s]", inode);
	snprintf(name, sizeof(name), "/proc/[0-9]*/fd/%d", ARGUMENTS_NUMBER_FD);
	ck_assert_int_eq(glob(name, 0, NULL, &all), 0);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		ssize_t n = readlink(all.gl_pathv[i], at, sizeof(at) - 1);

		at[n < 0 ? 0 : n] = '\0';
		found += !strcmp(at, held);
	}
	globfree(&all);
	return found;
}

/* Else who starts a cluster just after the supervisor was killed finds their ports taken. */
START_TEST(a_number_of_a_cluster_is_taken_until_its_last_program_has_ended)
{
	unsigned cluster = up("--nodes 3");

	ck_assert_int_eq(rehome_servers(), 7);
	ck_assert_int_eq(holders(cluster), 7);
	ck_assert_int_eq(rehome_run("start-app ivr"), 0);
	ck_assert_int_eq(holders(cluster), 8);
}
END_TEST

START_TEST(faults_from_the_command_line_do_what_they_say)
{
	ck_assert_msg(rehome_run("up --nodes 2") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 0);
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 2);
	rehome_says("is down: killed by signal 9");
	ck_assert_int_eq(rehome_run("freeze ccm2:ctimanager"), 0);
	/* The other node is not told of the end; it sees its connection close. */
	rehome_until(0, "status --details", "LINK_DISCONNECTED");
	rehome_says("frozen");
	ck_assert_int_eq(rehome_run("thaw ccm2:ctimanager"), 0);
	ck_assert_int_eq(rehome_run("start ccm1"), 0);
	ck_assert_int_eq(rehome_run("term ccm2"), 0);
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("ended with status 0");
	ck_assert_int_eq(rehome_run("kill ccm7"), 2);
	rehome_says("there is no target 'ccm7'");
	ck_assert_int_eq(rehome_run("explode ccm1"), 2);
	rehome_says("there is no command 'explode'");
	ck_assert_int_eq(rehome_run("alarms"), 0);
	rehome_says("SDLLinkOOS");
	ck_assert_int_eq(rehome_run("trace ccm2:callmanager"), 0);
	rehome_says("SdlSig");
	ck_assert_int_eq(rehome_run("sql 'select name from device where name matches \"CTIRP*\"'"),
			 0);
	rehome_says("CTIRP_5000");
	ck_assert_int_eq(rehome_run("sql 'select nonsense from nowhere'"), 2);
	/* What the user can mend, as of a rule of the database, is 2; a locked one, 1. */
	ck_assert_int_eq(rehome_run("sql \"insert into devicepool (name) values ('devices')\""), 2);
}
END_TEST

START_TEST(help_about_phones_or_applications_lists_their_verbs)
{
	ck_assert_int_eq(rehome_run("phone --help"), 0);
	rehome_says("\n  call NUMBER ");
	ck_assert_int_eq(rehome_run("app ivr --help"), 0);
	rehome_says("\n  open ");
	ck_assert(!rehome_said("offhook"));
	ck_assert_int_eq(rehome_run("app ivr open --help"), 0);
	rehome_says("usage: rehome app NAME open ");
	ck_assert_int_eq(rehome_run("app ivr nosuch --help"), 2);
	ck_assert_int_eq(rehome_run("phone SEP000000000001 cal 1002"), 2);
	rehome_says("no command 'cal'; rehome phone --help lists them; did you mean 'call'?");
	ck_assert_int_eq(rehome_run("%s", ""), 2);
	rehome_says("\nGetting started:\n  rehome up --nodes 3 ");
	ck_assert(!rehome_said("freeze, thaw"));
	ck_assert_int_eq(rehome_run("help --all"), 0);
	rehome_says("freeze, thaw");
	ck_assert_int_eq(rehome_run("help phone"), 0);
	ck_assert(!rehome_said("app NAME"));
	ck_assert_int_eq(rehome_run("help kill"), 0);
	rehome_says("usage: rehome kill TARGET");
	ck_assert_int_eq(rehome_run("help explode"), 2);
	rehome_says("there is no command 'explode'");
	ck_assert_int_eq(rehome_run("softphone ada --cluster other"), 2);
	rehome_says("rehome softphone --help lists the commands");
}
END_TEST

START_TEST(a_database_fault_is_felt_by_verbs_and_not_by_sql_and_admin_as_the_help_says)
{
	static const char *const faults[][2] = { { "lock_database", "holds it locked" },
						 { "fill_disk", "no space" } };
	static const char *const ends[] = { "unlock_database", "free_disk" };

	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	for (size_t i = 0; i < 2; i++) {
		ck_assert_int_eq(rehome_run("%s --help", faults[i][0]), 0);
		rehome_says("configuration commands (set-line)");
		rehome_says("rehome sql and rehome admin do not");
		ck_assert_int_eq(rehome_run("%s", faults[i][0]), 0);
		ck_assert_int_ne(rehome_run("set_line CTIP_6001 --cfna 1001"), 0);
		rehome_says(faults[i][1]);
		ck_assert_int_eq(rehome_run("sql \"update device set description = 'x'\""), 0);
		ck_assert_int_eq(rehome_run("admin change phone SEP000000000001 --description y"),
				 0);
		ck_assert_int_eq(rehome_run("%s", ends[i]), 0);
	}
}
END_TEST

/* Runs a server program by hand, in a run directory below our place. */
static int run_server(const char *program, const char *dir, unsigned cluster)
{
	char saved[PATH_MAX];
	int status;

	snprintf(saved, sizeof(saved), "%s", rehome_program);
	snprintf(strrchr(rehome_program, '/') + 1, 40, "%s", program);
	status = rehome_run("--node 1 --cluster %u --run %s/%s", cluster, rehome_place, dir);
	strcpy(rehome_program, saved);
	return status;
}

START_TEST(mgr_02_a_second_ctimanager_on_a_node_refuses_and_leaves_the_first_alone)
{
	char *number;
	char holder[40];
	pid_t first = 0;

	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	number = strstr(rehome_output, "on 127.");
	ck_assert_ptr_nonnull(number);
	ck_assert_int_eq(rehome_processes("ctimanager", NULL, &first), 1);
	ck_assert_int_eq(
		run_server("ctimanager", "rehome/rehome", (unsigned)strtoul(number + 7, NULL, 10)),
		2);
	rehome_says("node 1 of cluster");
	rehome_says("already has a ctimanager");
	snprintf(holder, sizeof(holder), "process %d;", (int)first);
	rehome_says(holder);
	ck_assert_int_eq(rehome_run("start-app ivr"), 0);
	ck_assert_int_eq(rehome_run("status"), 0);
	ck_assert_ptr_null(strstr(rehome_output, "down"));
}
END_TEST

/* A database as a cluster has it. */
static void copy_database(const char *to)
{
	char from[100], *message = NULL;
	char *statement;
	sqlite3 *db;

	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	snprintf(from, sizeof(from), "%s/rehome/rehome/cluster.db", rehome_place);
	statement = sqlite3_mprintf("VACUUM INTO %Q", to);
	ck_assert_int_eq(sqlite3_open(from, &db), SQLITE_OK);
	ck_assert_msg(sqlite3_exec(db, statement, NULL, NULL, &message) == SQLITE_OK, "%s",
		      message);
	sqlite3_free(statement);
	ck_assert_int_eq(sqlite3_close(db), SQLITE_OK);
	ck_assert_int_eq(rehome_run("down"), 0);
}

/* Both server programs refuse the database below our rehome_place, by its path and for that reason. */
static void database_refused(const char *why)
{
	static const char *const names[] = { "callmanager", "ctimanager" };

	for (size_t i = 0; i < 2; i++) {
		ck_assert_int_eq(run_server(names[i], "db", 250), 2);
		rehome_says("/db/cluster.db");
		rehome_says(why);
	}
}

START_TEST(a_database_that_is_none_or_of_another_version_is_refused_by_its_path)
{
	char path[100];
	sqlite3 *db;

	snprintf(path, sizeof(path), "%s/db", rehome_place);
	ck_assert_int_eq(mkdir(path, 0700), 0);
	database_refused("There is no database");
	rehome_write("db/cluster.db",
		     "this is a letter, not a database; it is long enough to be looked at as one");
	database_refused("not a database");
	snprintf(path, sizeof(path), "%s/db/cluster.db", rehome_place);
	ck_assert_int_eq(unlink(path), 0);
	ck_assert_int_eq(sqlite3_open(path, &db), SQLITE_OK);
	ck_assert_int_eq(sqlite3_exec(db, "CREATE TABLE letters (a)", NULL, NULL, NULL), SQLITE_OK);
	database_refused("not a Rehome database");
	ck_assert_int_eq(sqlite3_close(db), SQLITE_OK);
	ck_assert_int_eq(unlink(path), 0);
	copy_database(path);
	ck_assert_int_eq(sqlite3_open(path, &db), SQLITE_OK);
	ck_assert_int_eq(sqlite3_exec(db, "PRAGMA user_version = 999", NULL, NULL, NULL),
			 SQLITE_OK);
	database_refused("has version 999, this program needs version");
	ck_assert_int_eq(sqlite3_close(db), SQLITE_OK);
}
END_TEST

START_TEST(usr_05_a_wrong_password_and_an_unknown_user_are_refused_by_name)
{
	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("start-app good --user ivr"), 0);
	ck_assert_int_eq(rehome_run("start-app bad --user ivr --password wrong"), 1);
	rehome_says("user ivr is refused: DIRECTORY_LOGIN_FAILED");
	ck_assert_int_eq(rehome_run("start-app bad --user ivr"), 0); /* the name is free again */
	ck_assert_int_eq(rehome_run("start-app bad --user ivr"), 2);
	rehome_says("'rehome kill app:bad' ends it");
	ck_assert_int_eq(rehome_run("start-app who --user nobody --password x"), 1);
	rehome_says("user nobody is refused: DIRECTORY_LOGIN_FAILED");
	ck_assert_int_eq(rehome_run("start-app none --user nobody"), 2);
	rehome_says("no user nobody");
	ck_assert_int_eq(rehome_run("app good open CTIRP_5000"), 0);
	ck_assert_int_eq(rehome_run("app good open NOSUCH"), 2);
	ck_assert_int_eq(rehome_run("app other open CTIRP_5000"), 2);
	rehome_says("no application 'other'");
}
END_TEST

START_TEST(a_command_to_an_application_prints_what_the_cluster_answers)
{
	ck_assert_msg(rehome_run("up --nodes 1") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("start-app one --user ivr"), 0);
	ck_assert_int_eq(rehome_run("start-app two --user ivr"), 0);
	ck_assert_int_eq(rehome_run("app one capabilities"), 0);
	ck_assert_str_eq(rehome_output, "control of its own devices\n");
	ck_assert_int_eq(rehome_run("app one open CTIP_6001"), 0);
	ck_assert_str_eq(rehome_output, "");
	ck_assert_int_eq(rehome_run("app one forwarded CTIP_6001"), 0); /* its line is open, too */
	ck_assert_str_eq(rehome_output, "not forwarded\n");
	ck_assert_int_eq(rehome_run("app one forward CTIP_6001 1001"), 0);
	ck_assert_int_eq(rehome_run("phone SEP000000000001 call 1002 --line 7"), 2);
	rehome_says("there is no line 7; it has 1 (1001)");
	ck_assert_int_eq(rehome_run("app one forwarded CTIP_6001"), 0);
	ck_assert_str_eq(rehome_output, "forwarded to 1001\n");
	ck_assert_int_eq(rehome_run("app two open CTIP_6001"), 1);
	rehome_says("two open: ");
	ck_assert_int_eq(rehome_run("app two open CTIRP_5000 --dn 4711"), 1);
	rehome_says("two open: ");
	ck_assert_int_eq(rehome_run("app two provider_close"), 0);
	ck_assert_int_eq(rehome_run("app two provider_open --password bad"), 1);
	rehome_says("two provider_open: DIRECTORY_LOGIN_FAILED: ");
}
END_TEST

START_TEST(usr_05_a_user_outside_standard_cti_enabled_is_refused_by_name)
{
	rehome_write("topology.lua",
		     "return {\n"
		     "	nodes = { 'ccm1' },\n"
		     "	groups = { devices = { 'ccm1' } },\n"
		     "	pools = { devices = 'devices' },\n"
		     "	ports = { { 'CTIP_6001', dn = '6001' } },\n"
		     "	users = { outsider = { application = true,\n"
		     "		password = 'secret', devices = { 'CTIP_6001' } } },\n"
		     "}\n");
	ck_assert_msg(rehome_run("up %s/topology.lua", rehome_place) == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("start-app ivr --user outsider"), 1);
	rehome_says("user outsider is refused: DIRECTORY_LOGIN_NOT_ALLOWED");
	rehome_says("not in Standard CTI Enabled");
	ck_assert_int_eq(rehome_run("start-app wrong --user outsider --password guess"), 1);
	rehome_says("user outsider is refused: DIRECTORY_LOGIN_FAILED");
}
END_TEST

/* Listens at a port of a cluster's node, as somebody else; -1 if another one does already. */
static int take_port(unsigned cluster, unsigned node, uint16_t port)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_port = htons(port) };
	int one = 1;
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	a.sin_addr.s_addr = htonl(127u << 24 | cluster << 16 | node);
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof(one));
	if (bind(fd, (struct sockaddr *)&a, sizeof(a)) == 0 && listen(fd, 1) == 0)
		return fd;
	close(fd);
	return -1;
}

START_TEST(start_tells_that_a_program_did_not_start)
{
	unsigned cluster = up("--nodes 1");
	int fd;

	ck_assert_int_eq(rehome_run("kill ccm1:ctimanager"), 0);
	fd = take_port(cluster, 1, 2748);
	ck_assert_int_ge(fd, 0);
	ck_assert_int_eq(rehome_run("start ccm1:ctimanager"), 1);
	rehome_says("ccm1:ctimanager did not start");
	rehome_says(":2748 is taken");
	ck_assert_int_eq(rehome_run("deactivate ccm1 ctimanager"), 0);
	ck_assert_int_eq(rehome_run("activate ccm1 ctimanager"), 1);
	rehome_says("ccm1:ctimanager did not start");
	close(fd);
	ck_assert_msg(rehome_run("start ccm1:ctimanager") == 0, "%s", rehome_output);
}
END_TEST

/* Somebody's own application has a place in a cluster, and keeps it when the cluster ends. */
START_TEST(applications_that_others_have_started_are_in_nobodys_way)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int n = snprintf(a.sun_path + 1, sizeof(a.sun_path) - 1, "rehome-%u-102-400",
			 up("--nodes 1"));

	ck_assert_int_eq(bind(fd, (struct sockaddr *)&a,
			      (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 + (size_t)n)),
			 0);
	ck_assert_int_eq(listen(fd, 64), 0);
	ck_assert_msg(rehome_run("start-app ivr") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("down"), 0);
	ck_assert_msg(
		rehome_run(
			"run sim/scenarios/first.lua --host=real --retry-unknown 3 --no-report") ==
			0,
		"%s", rehome_output);
	close(fd);
}
END_TEST

START_TEST(a_port_that_somebody_else_has_is_named)
{
	static const uint16_t ports[] = { 8002, 8003, 2748 };

	for (size_t i = 0; i < sizeof(ports) / sizeof(ports[0]); i++) {
		const int fd = take_port(1, 12, ports[i]);
		char name[30];

		ck_assert_int_ge(fd, 0);
		ck_assert_int_eq(rehome_run("up --nodes 12"), 2);
		close(fd);
		snprintf(name, sizeof(name), ":%u is taken", (unsigned)ports[i]);
		rehome_says(name);
		ck_assert_int_eq(rehome_programs("callmanager") + rehome_programs("ctimanager"), 0);
	}
}
END_TEST

START_TEST(input_errors_have_a_message_and_exit_status_2)
{
	ck_assert_int_eq(rehome_run("up no-such-topology"), 2);
	rehome_says("no-such-topology");
	ck_assert_int_eq(rehome_run("up /dev/null"), 2);
	rehome_says("has to return a table");
	ck_assert_int_eq(rehome_run("up --nodes 99"), 2);
	rehome_says("1 to 20");
	ck_assert_int_eq(rehome_run("up --cluster a/b"), 2);
	rehome_says("is not a valid cluster name");
	ck_assert_int_eq(rehome_run("explore --seeds 1..2 --resume README.md"), 2);
	rehome_says("is not a results file");
	ck_assert_int_eq(rehome_run("run /no/such.lua"), 2);
	rehome_says("No such file");
	ck_assert_int_eq(rehome_run("frob"), 2);
	ck_assert_int_eq(rehome_run("status --cluster nobody"), 2);
	rehome_says("there is no cluster 'nobody'");
	ck_assert_int_eq(rehome_run("run sim/scenarios --host=moon"), 2);
	rehome_says("valid choices: real, virtual");
	ck_assert_int_eq(rehome_run("up %s", rehome_place), 2);
	rehome_says(rehome_place);
}
END_TEST

START_TEST(the_clause_map_lists_each_clause_with_what_asserts_it)
{
	json_t *list, *item;
	size_t i;
	bool found = false;

	ck_assert_msg(rehome_run("clauses --json") == 0, "%s", rehome_output);
	list = json_loads(rehome_output, 0, NULL);
	ck_assert(json_is_array(list));
	json_array_foreach(list, i, item)
	{
		ck_assert(json_is_string(json_object_get(item, "id")));
		ck_assert(json_is_string(json_object_get(item, "text")));
		ck_assert(json_is_array(json_object_get(item, "tests")));
		ck_assert_ptr_nonnull(json_object_get(item, "real"));
		ck_assert_ptr_nonnull(json_object_get(item, "virtual"));
		if (!strcmp(json_string_value(json_object_get(item, "id")), "CMF-07"))
			found = json_array_size(json_object_get(item, "scenarios")) > 0;
	}
	ck_assert(found);
	json_decref(list);
}
END_TEST

START_TEST(the_manual_of_the_verbs_is_that_of_the_table)
{
	static char written[sizeof(rehome_output)];
	FILE *f = fopen("docs/reference/verbs.md", "re");
	size_t n;

	ck_assert_ptr_nonnull(f);
	n = fread(written, 1, sizeof(written) - 1, f);
	fclose(f);
	written[n] = '\0';
	ck_assert_int_eq(rehome_run("manual"), 0);
	ck_assert_msg(!strcmp(rehome_output, written),
		      "docs/reference/verbs.md is out of date; run make docs");
}
END_TEST

/* For a case that must know which number its next cluster gets. */
static void set_up_alone(void)
{
	rehome_set_up();
	network_isolate();
}

#define CASE(t)	 SUITE_CASE_WITH(t, rehome_set_up, tear_down)
#define ALONE(t) SUITE_CASE_WITH(t, set_up_alone, tear_down)

START_TEST(up_finds_the_config_of_an_application_by_a_relative_path)
{
	rehome_write("desk.lua", "return { phone = 'SEP000000000001' }");
	rehome_write("t.lua",
		     "return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },\n"
		     "phones = { { 'SEP000000000001', dn = '1001' } },\n"
		     "users = { u = { password = 'secret', groups = { 'Standard CTI Enabled' },\n"
		     "  devices = { 'SEP000000000001' } } },\n"
		     "apps = { desk = { kind = 'softphone', user = 'u', ctimanagers = { 'a' },\n"
		     "  config = 'desk.lua' } } }\n");
	rehome_script("", "$program up ./t.lua\n");
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("app:desk");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(mgr_01_mgr_02_a_cluster_of_three_nodes_runs_three_programs_of_each_kind_and_leaves_none),
		CASE(two_clusters_run_side_by_side),
		CASE(up_finds_the_config_of_an_application_by_a_relative_path),
		CASE(a_killed_supervisor_leaves_no_program_and_the_next_up_removes_its_directory),
		CASE(a_number_of_a_cluster_is_taken_until_its_last_program_has_ended),
		CASE(faults_from_the_command_line_do_what_they_say),
		CASE(help_about_phones_or_applications_lists_their_verbs),
		CASE(a_database_fault_is_felt_by_verbs_and_not_by_sql_and_admin_as_the_help_says),
		CASE(mgr_02_a_second_ctimanager_on_a_node_refuses_and_leaves_the_first_alone),
		CASE(a_database_that_is_none_or_of_another_version_is_refused_by_its_path),
		CASE(usr_05_a_wrong_password_and_an_unknown_user_are_refused_by_name),
		CASE(a_command_to_an_application_prints_what_the_cluster_answers),
		ALONE(a_port_that_somebody_else_has_is_named),
		CASE(start_tells_that_a_program_did_not_start),
		ALONE(applications_that_others_have_started_are_in_nobodys_way),
		CASE(usr_05_a_user_outside_standard_cti_enabled_is_refused_by_name),
		CASE(input_errors_have_a_message_and_exit_status_2),
		CASE(the_manual_of_the_verbs_is_that_of_the_table),
		CASE(the_clause_map_lists_each_clause_with_what_asserts_it),
	};

	return suite_main(argc, argv, "e2e/test_rehome", cases, sizeof(cases) / sizeof(cases[0]));
}
