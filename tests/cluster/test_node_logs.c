/* A node's logs, through the log collection service and the file commands of the SSH prompt. */
#include "tests/lib/manage.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/manage/ssh/terminal.h"
#include "sim/verb/control.h"

#define COLLECTION  "/logcollectionservice2/services/LogCollectionPortTypeService"
#define GET_FILE    "/logcollectionservice/services/DimeGetFileService"
#define TRACES	    "cm/trace/ccm/sdl"
#define CALLMANAGER "<ServiceLogs><item>Cisco CallManager</item></ServiceLogs>"

static struct managed *m;
static struct manage_credentials credentials;
static struct terminal terminal;
static char *shown;
static size_t shown_n;

static void on_output(void *arg, const char *bytes, size_t n, bool error)
{
	(void)arg, (void)error;
	shown = realloc(shown, shown_n + n + 1);
	memcpy(shown + shown_n, bytes, n);
	shown[shown_n += n] = '\0';
}

static void open_terminal(unsigned rows)
{
	terminal_free(&terminal);
	credentials = (struct manage_credentials){ 1, m->user, m->password };
	terminal = (struct terminal){ .manage = managed_service(m),
				      .credentials = &credentials,
				      .write = on_output,
				      .rows = rows };
}

static const char *type(const char *keys)
{
	shown_n = 0;
	on_output(NULL, "", 0, false);
	terminal_input(&terminal, keys, strlen(keys));
	return shown;
}

static const char *run(const char *line)
{
	open_terminal(0);
	type("");
	terminal_execute(&terminal, line);
	return shown;
}

static void has(const char *text, const char *part)
{
	ck_assert_msg(strstr(text, part), "no '%s' in: %.2000s", part, text);
}

/* Virtual time begins on 2025-01-01 at 10:00:00 UTC. */
static void set_up(void)
{
	m = managed_new("three-nodes");
	managed_hash_cheaply(m);
}

static void tear_down(void)
{
	terminal_free(&terminal);
	terminal = (struct terminal){ 0 };
	managed_destroy(&m);
}

/* The first trace of ccm1 ends before 10:01, and the second begins after 10:03. */
static void restart_after_three_minutes(void)
{
	managed_do(m, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(m, 185000);
	managed_do(m, "start", "target", "ccm1:callmanager", NULL);
	managed_wait(m, 2000);
}

static const char *selected(const char *criteria)
{
	managed_soap(m, COLLECTION,
		     "<selectLogFiles><FileSelectionCriteria>%s</FileSelectionCriteria></"
		     "selectLogFiles>",
		     criteria);
	return managed_xpath(m, "concat(//faultstring, //File[1]/name, ' ', //File[2]/name)");
}

START_TEST(files_are_selected_by_service_and_time)
{
	static const char first[] = "SDL001_100_000001.txt ", second[] = "SDL001_100_000002.txt ",
			  both[] = "SDL001_100_000001.txt SDL001_100_000002.txt";
	static const char *const cases[][2] = {
		{ "", both },
		{ "<RelText>Minutes</RelText><RelTime>2</RelTime>", second },
		{ "<RelText>Minutes</RelText><RelTime>4</RelTime>", both },
		{ "<FromDate>01/01/25 10:01 AM</FromDate><ToDate>01/01/25 10:03 AM</ToDate>",
		  second },
		{ "<FromDate>1/1/2025 10:01</FromDate><ToDate>2025-01-01T10:02:59</ToDate>", " " },
		{ "<ToDate>01/01/25 3:32 PM</ToDate><TimeZone>Client: (GMT+5:30)India Standard "
		  "Time-Asia/Kolkata</TimeZone>",
		  first },
		{ "<ToDate>1/1/25 6:29 AM</ToDate><TimeZone>(GMT-3:30)</TimeZone>", " " },
		/* It might be summer there. */
		{ "<FromDate>1/1/25 3:02 AM</FromDate><TimeZone>Client: (GMT-8:0)Pacific Standard "
		  "Time-America/Los_Angeles</TimeZone>",
		  second },
		{ "<SearchStr>Incarnation: 1</SearchStr>", first },
	};
	char criteria[400];

	restart_after_three_minutes();
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		snprintf(criteria, sizeof(criteria), CALLMANAGER "%s", cases[i][0]);
		ck_assert_msg(!strcmp(selected(criteria), cases[i][1]), "%s: %s", criteria,
			      m->reply.body);
	}
	ck_assert_str_eq(managed_xpath(m, "//modifiedDate"), "Wed Jan 01 10:00:01 UTC 2025");
	m->node = 2;
	ck_assert_str_eq(
		selected("<ServiceLogs><item>Cisco Tomcat</item><item>Cisco CTIManager</item>"
			 "</ServiceLogs><SystemLogs><item>Event Viewer-Application Log</item>"
			 "</SystemLogs>"),
		"SDL002_200_000001.txt AlternateSyslog");
	managed_soap(m, COLLECTION, "<listNodeServiceLogs/>");
	ck_assert_str_eq(managed_xpath(m, "count(//ServiceLog[item = 'Cisco CallManager'])"), "3");
}
END_TEST

START_TEST(a_date_means_the_same_in_any_zone_and_format)
{
	unsigned seed = 86;

	for (int i = 0; i < 200; i++) {
		const int zone = (rand_r(&seed) % 53 - 24) * 30, after = rand_r(&seed) % 5 - 2;
		const time_t local = 1735725600 + (zone + after) * 60;
		char date[40], criteria[300];

		if (i % 3)
			strftime(date, sizeof(date), i % 2 ? "%m/%d/%Y %I:%M:%S %p" : "%F %T",
				 gmtime(&local));
		else
			strftime(date, sizeof(date), "%m/%d/%Y %H:%M", gmtime(&local));
		snprintf(criteria, sizeof(criteria),
			 CALLMANAGER "<ToDate>%s</ToDate><TimeZone>(GMT%c%d:%d)</TimeZone>", date,
			 zone < 0 ? '-' : '+', abs(zone) / 60, abs(zone) % 60);
		ck_assert_msg(
			!strcmp(selected(criteria), after < 0 ? " " : "SDL001_100_000001.txt "),
			"%s: %s", criteria, m->reply.body);
	}
}
END_TEST

START_TEST(a_request_that_cannot_be_served_gets_a_fault)
{
	static const char *const cases[][2] = {
		{ CALLMANAGER "<JobType>PushtoSFTPServer</JobType>",
		  "not deliver logs to an SFTP" },
		{ CALLMANAGER "<Frequency>Daily</Frequency>", "must be one of OnDemand" },
		{ CALLMANAGER "<FromDate>25/10/26 3:05 PM</FromDate>", "with the month first" },
		{ CALLMANAGER "<FromDate>02/30/26 3:05 PM</FromDate>", "FromDate is '02/30/26" },
		{ CALLMANAGER "<FromDate>1/2/25</FromDate><ToDate>1/1/25</ToDate>",
		  "is after ToDate" },
		{ CALLMANAGER "<ToDate>1/1/25</ToDate><TimeZone>CET</TimeZone>", "have an offset" },
		{ CALLMANAGER "<RelText>Days</RelText><RelTime>-1</RelTime>", "RelTime is '-1'" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		has(selected(cases[i][0]), cases[i][1]);
		ck_assert_uint_eq(m->reply.status, 500);
	}
	has(managed_soap(m, "/logcollectionservice/services/LogCollectionPort",
			 "<SelectLogFiles/>"),
	    "not deliver logs to an SFTP");
	m->user = NULL;
	managed_soap(m, GET_FILE, "<GetOneFile/>");
	ck_assert_uint_eq(m->reply.status, 401);
}
END_TEST

START_TEST(only_listed_names_can_be_downloaded)
{
	static const char *const others[] = {
		"",
		"/etc/passwd",
		"cluster.db",
		"/var/log/active/",
		"/var/log/active/syslog/*",
		"/var/log/active/syslog/../syslog/CiscoSyslog",
		("/var/log/active/" TRACES "/SDL002_100_000001.txt"),
	};
	char body[200], *trace = strdup(run("file view activelog " TRACES "/*"));

	has(trace,
	    "|10:00:00.000 |FileHead |UTC:+00:00,Date: 2025/01/01, AppName: CCM, AppId: 100, "
	    "AppNodeId: 1");
	has(trace, "|StationRegister ");
	ck_assert_ptr_null(strstr(trace, "NodeId: 2 Application: 100 Incarnation"));
	selected(CALLMANAGER);
	ck_assert_uint_eq(strtoul(managed_xpath(m, "//filesize"), NULL, 10), strlen(trace));
	snprintf(body, sizeof(body), "<GetOneFile><FileName>%s</FileName></GetOneFile>",
		 managed_xpath(m, "//absolutepath"));
	has(managed_soap(m, GET_FILE, "%s", body), trace);
	has(m->reply.type, "multipart/related; boundary=\"");
	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		has(managed_soap(m, GET_FILE, "<GetOneFile><FileName>%s</FileName></GetOneFile>",
				 others[i]),
		    "File not found on ccm1");
	managed_soap(m, "/controlcenterservice2/services/ControlCenterServicesEx",
		     "<getFileDirectoryList><DirectoryPath>/var/log/active/syslog/</DirectoryPath>"
		     "</getFileDirectoryList>");
	ck_assert_str_eq(managed_xpath(m, "//getFileDirectoryListReturn/item[2]"), "CiscoSyslog");
	has(run("file view activelog ../cluster.db"), "no such file");
	has(run("file list activelog cm/.."), "no such file");
	free(trace);
}
END_TEST

START_TEST(files_are_listed_viewed_and_tailed)
{
	char *last, *response;
	static const char line[] =
		"{\"verb\": \"platform\", \"args\": {\"node\": \"ccm2\", \"line\": "
		"\"file view activelog syslog/CiscoSyslog\"}}";

	restart_after_three_minutes();
	ck_assert_str_eq(run("file list activelog /"),
			 "<dir>   cm\n<dir>   syslog\ndir count = 2, file count = 0\n");
	ck_assert_str_eq(run("FILE LIST activelog /cm//trace/*/sdl/*.txt date reverse"),
			 "SDL001_200_000001.txt\nSDL001_100_000002.txt\nSDL001_100_000001.txt\n"
			 "dir count = 0, file count = 3\n");
	/* Scripts take the name from column 35. */
	run("file list activelog " TRACES "/ detail");
	ck_assert_mem_eq(shown, "01 Jan,2025 10:00:01 ", 21);
	ck_assert_mem_eq(shown + 29, ",", 1);
	ck_assert_mem_eq(shown + 33, "  SDL001_100_000001.txt\n", 24);

	has(run("file view activelog " TRACES), "is not a single file");
	has(run("file view activelog " TRACES " recent"), "FileNumber: 2\n");
	run("file view activelog " TRACES "/*1.txt");
	last = strdup((char *)memrchr(shown, '\n', shown_n - 1) + 1);
	ck_assert_str_eq(run("file tail activelog " TRACES "/*1.txt 1"), last);
	has(run("file tail activelog syslog hex"), "'hex' is not an option");
	ck_assert_int_eq(terminal.status, SIM_USAGE);

	response = sim_control_answer(line, strlen(line), m->host, &(bool){ false });
	has(response, "%UC_CALLMANAGER-1-SDLLinkOOS");
	has(response, "[NodeID=ccm2]");
	has(response, "\\nJan  1 10:00:01 ccm2 local7 1 : ");
	ck_assert_ptr_null(strstr(response, "[NodeID=ccm1]"));
	free(response);
	free(last);
}
END_TEST

START_TEST(a_level_of_cucm_moves_endpoint_alarms_to_their_own_file)
{
	static const char cisco[] = "file view activelog syslog/CiscoSyslog",
			  alternate[] = "file view activelog syslog/AlternateSyslog";
	struct db_error err;

	restart_after_three_minutes();
	managed_wait(m, 60000); /* the phones return at their next poll */
	managed_do(m, "kill", "target", "phones", NULL);
	managed_wait(m, 1000);
	ck_assert_int_eq(db_set_parameter(m->db, DB_SERVICE_ENTERPRISE, "Alarm Event Level", "All",
					  NULL, &err),
			 0);
	has(run(cisco), "-6-EndPointRegistered");
	has(run(alternate), "-6-EndPointRegistered");
	ck_assert_int_eq(db_set_parameter(m->db, DB_SERVICE_ENTERPRISE, "Alarm Event Level",
					  "Error", NULL, &err),
			 0);
	has(run(cisco), "-2-ServiceFailed");
	has(shown, "-6-ServiceStarted: %[ServiceName=Cisco Tomcat]");
	ck_assert(!strstr(shown, "-EndPoint") && !strstr(shown, "-SDLLinkISV"));
	has(run(alternate), " ccm1 local7 3 : ");
	ck_assert(!strstr(shown, "-EndPointRegistered") && !strstr(shown, "-Service"));
	ck_assert_str_eq(
		selected("<SystemLogs><item>Event Viewer-Application Log</item></SystemLogs>"),
		"AlternateSyslog CiscoSyslog");
	ck_assert_str_eq(selected("<SystemLogs><item>CiscoSyslog</item></SystemLogs>"),
			 "CiscoSyslog ");
}
END_TEST

START_TEST(call_records_move_from_their_node_to_the_publisher)
{
	static const char call[] =
		"{\"verb\": \"call\", \"subject\": \"phone\", \"name\": \"1003\", "
		"\"args\": {\"number\": \"1999\"}}";
	char *response;

	managed_admin(m, "change parameter callmanager 'CDR Enabled Flag' --paramvalue True");
	managed_do(m, "kill", "target", "ccm1:callmanager", NULL);
	managed_do(m, "restart", "target", "ccm2:callmanager", NULL);
	managed_do(m, "kill", "target", "ccm3:callmanager", NULL);
	managed_wait(m, 62000);
	response = sim_control_answer(call, strlen(call), m->host, &(bool){ false });
	has(response, "\"status\":0");
	free(response);
	managed_wait(m, 40000);
	has(run("file list activelog cm/cdr"), "no such file");
	m->node = 2;
	has(run("file view activelog cm/cdr/_cdr_StandAloneCluster_02_*"), "\"1003\"");
	managed_wait(m, 70000);
	has(run("file list activelog cm/cdr*"), "no such file");
	m->node = 1;
	has(run("file view activelog cm/cdr_repository/processed/20250101/cdr_*"), "\"1003\"");
	has(selected("<ServiceLogs><item>Cisco CDR files on Publisher "
		     "Processed</item></ServiceLogs>"),
	    "cdr_StandAloneCluster_02_20250101100");
}
END_TEST

START_TEST(a_session_has_platform_commands_and_the_rights_of_its_user)
{
	static const char *const others[] = { "kill ccm1", "rehome down", "node ccm2", "sh",
					      "file get activelog syslog" };

	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		has(run(others[i]), "No valid command entered");
	has(run("file get activelog syslog"), "file view activelog PATH >FILE");
	ck_assert_str_eq(
		run("run sql select name, nodeid as number from processnode where name = 'ccm2'"),
		"name number \n==== ====== \nccm2 3      \n");
	has(run("show network cluster"), " ccm2 ccm2 Subscriber callmanager DBSub authenticated");
	has(run("utils service restart Cisco AXL Web Service"), "serves this session");
	ck_assert_str_eq(run("set cli pagination off"), "Automatic pagination is turned off\n");

	managed_admin(m, "add applicationuser watcher --password secret");
	managed_admin(m, "add membership watcher 'Standard RealtimeAndTraceCollection'");
	m->user = "watcher", m->password = "secret";
	has(run("utils service stop Cisco CTIManager"), "'Standard CCM Server Monitoring'");
	has(run("run sql select * from credential"), "'Standard CCM Super Users'");
	open_terminal(24);
	has(type("utils service list\r"), "\r\nCisco CTIManager[STARTED]\r\n");
	managed_admin(m, "change applicationuser watcher --password other");
	has(type("show status\r"), "password is wrong");
	ck_assert(terminal.over);
}
END_TEST

START_TEST(a_terminal_edits_lines_and_pages_output)
{
	static char flood[TERMINAL_LINE_MAX + 2];

	open_terminal(3);
	has(type("show v\t\r\n"), "show version active\r\nActive");
	ck_assert_ptr_null(strstr(shown, "admin:\r\n"));
	has(type("\033[A\033[1;5D\r"), "show version active\r\nActive");
	has(type("file l\tsyslog\r"), "file list activelog syslog\r\nAlternateSyslog");
	ck_assert_str_eq(type("kill\003"), "kill\r\nadmin:");
	has(type("utils service list page\r"), "Service Manager is running\r\nPress <enter>");
	has(type("\r"), "\r\nGetting list of all services\r\nPress <enter>");
	ck_assert_str_eq(type("xq"), "\r\nadmin:");
	type(memset(flood, '#', sizeof(flood) - 1));
	has(type("\r"), "A line has at most");
	type("\004");
	ck_assert(terminal.over && !terminal.status);
}
END_TEST

START_TEST(erased_keys_and_the_size_of_packets_make_no_difference)
{
	static const char *const noise[] = {
		"x\b", "\xc3\xa9\x7f", "\033[C", "\033OD", "\001", ""
	};
	char *expected;
	unsigned seed = 86;

	open_terminal(24);
	expected = strdup(strchr(type("show version active\r"), '\n'));
	for (int i = 0; i < 100; i++) {
		char keys[300] = "junk\025";

		for (const char *c = "show version active\r"; *c; c++)
			sprintf(keys + strlen(keys), "%s%c", noise[rand_r(&seed) % 6], *c);
		type("");
		for (size_t at = 0, n; keys[at]; at += n) {
			n = strnlen(keys + at, 1 + (size_t)rand_r(&seed) % 4);
			terminal_input(&terminal, keys + at, n);
		}
		ck_assert_str_eq(strchr(shown, '\n'), expected);
	}
	free(expected);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(files_are_selected_by_service_and_time, set_up, tear_down),
		SUITE_CASE_WITH(a_date_means_the_same_in_any_zone_and_format, set_up, tear_down),
		SUITE_CASE_WITH(a_request_that_cannot_be_served_gets_a_fault, set_up, tear_down),
		SUITE_CASE_WITH(only_listed_names_can_be_downloaded, set_up, tear_down),
		SUITE_CASE_WITH(files_are_listed_viewed_and_tailed, set_up, tear_down),
		SUITE_CASE_WITH(a_level_of_cucm_moves_endpoint_alarms_to_their_own_file, set_up,
				tear_down),
		SUITE_CASE_WITH(call_records_move_from_their_node_to_the_publisher, set_up,
				tear_down),
		SUITE_CASE_WITH(a_session_has_platform_commands_and_the_rights_of_its_user, set_up,
				tear_down),
		SUITE_CASE_WITH(a_terminal_edits_lines_and_pages_output, set_up, tear_down),
		SUITE_CASE_WITH(erased_keys_and_the_size_of_packets_make_no_difference, set_up,
				tear_down),
	};

	return suite_main(argc, argv, "cluster/test_node_logs", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
