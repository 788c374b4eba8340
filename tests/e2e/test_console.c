/* The console as a browser meets it: the page, the stream, requests; and what it writes down. */
#include "tests/lib/http.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static uint16_t port;
static char token[33];
static pid_t console;

static void serve(void)
{
	const char *const words[] = { "console", NULL };

	console = http_serve(words, &port);
	ck_assert_int_eq(sscanf(strchr(rehome_output, '#'), "#%32s", token), 1);
}

/* In its place, for that is where sessions are saved. */
static void set_up(void)
{
	rehome_set_up_cluster();
	ck_assert_int_eq(chdir(rehome_place), 0);
	serve();
}

static void tear_down(void)
{
	if (console) {
		kill(console, SIGTERM);
		waitpid(console, NULL, 0);
	}
	rehome_tear_down();
}

static void post(const char *path, const char *with, const char *body)
{
	char words[2000];

	snprintf(words, sizeof(words),
		 "POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nX-Rehome-Token: %s\r\nContent-Length: "
		 "%zu\r\n"
		 "Connection: close\r\n\r\n%s",
		 path, with, strlen(body), body);
	http_ask(port, words, NULL);
}

static void get(const char *path)
{
	char words[300];

	snprintf(words, sizeof(words),
		 "GET %s?token=%s HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n", path,
		 token);
	http_ask(port, words, NULL);
	rehome_says("HTTP/1.1 200 ");
}

static void follow(const char *until)
{
	char words[300];

	snprintf(words, sizeof(words), "GET /events?token=%s HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n",
		 token);
	http_ask(port, words, until);
	rehome_says(until);
}

#define KILL "{\"verb\":\"kill\",\"args\":{\"target\":\"ccm1:callmanager\"}}"

START_TEST(who_has_not_the_address_changes_nothing)
{
	http_ask(port, "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n", NULL);
	rehome_says("<title>Rehome console</title>");
	post("/do", "00000000000000000000000000000000", KILL);
	rehome_says("HTTP/1.1 403 ");
	post("/do", token, "{\"verb\":\"down\"}");
	rehome_says("the console has no command 'down'; valid choices: ");
	post("/do", token, "{\"verb\":\"kill\",\"args\":{\"target\":\"ccm9\"}}");
	rehome_says("there is no target 'ccm9'");
	post("/do", token, "no JSON");
	rehome_says("\"status\":2");
	ck_assert_int_eq(rehome_run("status"), 0);
	ck_assert(!rehome_said("down"));
}
END_TEST

START_TEST(the_stream_begins_with_all_there_is_and_goes_on_with_what_happens)
{
	follow("event: snapshot\ndata: ");
	rehome_says("event: session\ndata: []\n");
	ck_assert_int_eq(rehome_run("freeze ccm2:ctimanager"), 0);
	follow("\"state\":\"frozen\"");
}
END_TEST

START_TEST(what_was_done_is_saved_as_a_scenario_that_runs_on_the_virtual_host)
{
	post("/do", token, KILL);
	rehome_says("\"line\":\"c:kill(\\\"ccm1:callmanager\\\")\"");
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("ccm1:callmanager  down");
	do { /* somebody has noticed */
		get("/scenario");
	} while (!rehome_said(":wait_for_node(\"ccm2\""));
	post("/advance", token, "{\"seconds\":10}"); /* the other phones follow */
	post("/do", token, "{\"verb\":\"start\",\"args\":{\"target\":\"ccm1:callmanager\"}}");
	post("/advance", token, "{\"seconds\":180}");
	do { /* the phones have returned */
		get("/scenario");
	} while (!rehome_said(":wait_for_node(\"ccm1\")"));
	post("/do", token,
	     "{\"verb\":\"call\",\"subject\":\"phone\",\"name\":\"SEP000000000002\","
	     "\"args\":{\"number\":\"1003\"}}");
	rehome_says("c:phone(\\\"SEP000000000002\\\"):call(\\\"1003\\\")");
	post("/save", token, "{\"name\":\"../out\"}");
	rehome_says("the name must be 1 to 64 letters");
	post("/save", token, "{\"name\":\"mine\"}");
	rehome_says("rehome run mine.lua --host=virtual");
	post("/save", token, "{\"name\":\"mine\"}");
	rehome_says("File exists");
	ck_assert_msg(rehome_run("run mine.lua --host=virtual") == 0, "%s", rehome_output);
}
END_TEST

START_TEST(time_is_skipped_unless_an_outside_client_is_connected)
{
	struct sockaddr_in node = { .sin_family = AF_INET, .sin_port = htons(2748) };
	const int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	unsigned cluster;

	post("/advance", token, "{\"seconds\":901}");
	rehome_says("seconds must be an integer from 1 to 900");
	post("/do", token, KILL);
	post("/do", token, "{\"verb\":\"start\",\"args\":{\"target\":\"ccm1:callmanager\"}}");
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("ccm1:callmanager  starting");
	post("/advance", token, "{\"seconds\":70}");
	rehome_says("\"status\":0");
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("ccm1:callmanager  ready");

	ck_assert_int_eq(rehome_run("status --json"), 0);
	rehome_says("\"address\":\"127.");
	ck_assert_int_eq(
		sscanf(strstr(rehome_output, "\"address\""), "\"address\":\"127.%u", &cluster), 1);
	node.sin_addr.s_addr = htonl(127U << 24 | cluster << 16 | 1);
	ck_assert_int_eq(connect(client, (struct sockaddr *)&node, sizeof(node)), 0);
	post("/advance", token, "{\"seconds\":900}");
	rehome_says("\"status\":3");
	rehome_says("the clock cannot skip idle time, because ");
	close(client);
}
END_TEST

/* The cluster changes the file that it runs on, where the command would not work again. */
START_TEST(a_recording_of_a_saved_cluster_gets_the_database_as_it_was)
{
	const char *const words[] = { "console", NULL };

	kill(console, SIGTERM);
	waitpid(console, NULL, 0);
	ck_assert_int_eq(rehome_run("save lab.db"), 0);
	ck_assert_int_eq(rehome_run("down"), 0);
	ck_assert_int_eq(rehome_run("up lab.db --speed 10"), 0);
	console = http_serve(words, &port);
	ck_assert_int_eq(sscanf(strchr(rehome_output, '#'), "#%32s", token), 1);
	follow("event: snapshot\ndata: ");
	post("/do", token,
	     "{\"verb\":\"deactivate\",\"args\":{\"node\":\"ccm1\",\"service\":\"callmanager\"}}");
	do
		get("/scenario");
	while (!rehome_said(":wait_for_node(\"ccm2\""));
	post("/save", token, "{\"name\":\"mine\"}");
	ck_assert(rehome_wrote("mine.lua", "cluster(\"mine.db\", { speed = 10 })"));
	ck_assert_msg(rehome_run("run mine.lua --no-report") == 0, "%s", rehome_output);
	rehome_says("moved to ccm2");
}
END_TEST

START_TEST(a_console_for_other_machines_has_no_access_to_files)
{
	const char *const words[] = { "console", "--listen", "127.0.0.1", NULL };
	static const char *const lessons[] = { "{\"name\":\"mine.lua\"}",
					       "{\"name\":\"./mine.lua\"}",
					       "{\"name\":\"/no/such/file\"}" };
	char request[200];

	follow("event: snapshot\ndata: "); /* saving needs the topology from it */
	post("/save", token, "{\"name\":\"mine\"}");
	ck_assert_int_eq(access("mine.lua", F_OK), 0);
	kill(console, SIGTERM);
	waitpid(console, NULL, 0);
	console = http_serve(words, &port);
	ck_assert_int_eq(sscanf(strchr(rehome_output, '#'), "#%32s", token), 1);

	follow("event: snapshot\ndata: ");
	post("/do", token, KILL);
	post("/save", token, "{\"name\":\"other\"}");
	rehome_says("\"download\":true");
	ck_assert_int_eq(access("other.lua", F_OK), -1);
	snprintf(request, sizeof(request),
		 "GET /scenario?token=%s HTTP/1.1\r\nHost: lab:9\r\nConnection: close\r\n\r\n",
		 token);
	http_ask(port, request, NULL);
	rehome_says("c:kill(\"ccm1:callmanager\")");
	for (size_t i = 0; i < sizeof(lessons) / sizeof(lessons[0]); i++) {
		post("/lesson", token, lessons[i]);
		rehome_says("only the listed lessons");
	}
	post("/do", token,
	     "{\"verb\":\"provider_open\",\"subject\":\"app\",\"name\":\"ivr\",\"args\":{\"key\":"
	     "\"/no/such/file\"}}");
	rehome_says("accepts no paths");
	post("/do", token, "{\"verb\":\"spawn\",\"args\":{\"name\":\"x\",\"command\":\"true\"}}");
	rehome_says("the console has no command 'spawn'");
	post("/lesson", token, "{\"name\":\"1\"}");
	rehome_says("\"status\":0");
}
END_TEST

START_TEST(a_challenge_is_described_graded_and_recorded)
{
	get("/lessons");
	rehome_says("\"max\":200,\"challenge\":true,\"done\":false,\"points\":null}");
	post("/lesson", token, "{\"name\":\"16\"}");
	post("/time", token, "{\"time\":\"100\"}");
	follow("\"setting\":true");
	rehome_says("\"lesson\":\"16-challenge-the-group\",\"next\":{\"name\":\"17-challenge-");
	rehome_says("\"steps\":5,\"max\":200,\"challenge\":true");
	post("/answer", token, "{\"question\":1,\"answer\":\"ccm2\"}");
	follow("second backup");
	post("/answer", token, "{\"question\":2,\"answer\":\"none\"}");
	follow("\"points\":100,\"of\":200,\"over\":true");
	rehome_tells((const char *[]){ "{\"kind\":\"setting\"", "\"points\":null",
				       "{\"kind\":\"goal\"",
				       "\"given\":\"not met\",\"right\":\"met\"", NULL });
	get("/lessons");
	rehome_says("\"challenge\":true,\"done\":true,\"points\":100}");
	ck_assert_int_eq(rehome_run("lesson"), 0);
	rehome_says(" 100/200\n");
}
END_TEST

enum { NO_LESSON, LESSON, PAUSED_LESSON, CLUSTER_REPLACED, ENDINGS };

START_TEST(it_ends_with_its_cluster)
{
	int status;

	if (_i != NO_LESSON) {
		post("/lesson", token, _i == LESSON ? "{\"name\":1}" : "{\"name\":\"11\"}");
		rehome_says("\"status\":0");
	}
	if (_i == PAUSED_LESSON) {
		post("/time", token, "{\"time\":\"pause\"}");
		follow("\"paused\":true");
	}
	if (_i == CLUSTER_REPLACED)
		kill(console, SIGSTOP);
	ck_assert_int_eq(rehome_run("down"), 0);
	if (_i == CLUSTER_REPLACED) {
		ck_assert_int_eq(rehome_run("up --nodes 1"), 0);
		kill(console, SIGCONT);
	}
	ck_assert_int_eq(waitpid(console, &status, 0), console);
	ck_assert(WIFEXITED(status) && WEXITSTATUS(status) == 0);
	console = 0;
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(who_has_not_the_address_changes_nothing),
		CASE(the_stream_begins_with_all_there_is_and_goes_on_with_what_happens),
		CASE(what_was_done_is_saved_as_a_scenario_that_runs_on_the_virtual_host),
		CASE(time_is_skipped_unless_an_outside_client_is_connected),
		CASE(a_recording_of_a_saved_cluster_gets_the_database_as_it_was),
		CASE(a_console_for_other_machines_has_no_access_to_files),
		CASE(a_challenge_is_described_graded_and_recorded),
		{ "it_ends_with_its_cluster", it_ends_with_its_cluster, set_up, tear_down,
		  .loop_to = ENDINGS },
	};

	return suite_main(argc, argv, "e2e/test_console", cases, sizeof(cases) / sizeof(cases[0]));
}
