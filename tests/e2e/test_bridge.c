/* rehome app-bridge: an application in another language, and what is wrong with what it says. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <errno.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

static char in_path[200];

static void done(const char *line)
{
	ck_assert_msg(rehome_run("%s", line) == 0, "%s: %s", line, rehome_output);
}

/* The bridge's whole life with that input. */
static int bridge_with(const char *options, const char *input)
{
	FILE *f;
	int status;

	snprintf(in_path, sizeof(in_path), "%s/in", rehome_place);
	f = fopen(in_path, "w");
	ck_assert_ptr_nonnull(f);
	fputs(input, f);
	fclose(f);
	rehome_in = in_path;
	status = rehome_run("app-bridge %s", options);
	rehome_in = NULL;
	return status;
}

static int bridge(const char *input)
{
	return bridge_with("", input);
}

#define OPEN                                                                                       \
	"{\"request\":\"ProviderOpen\",\"id\":1,\"user\":\"ivr\",\"password\":\"ivr\","            \
	"\"ctimanagers\":[\"ccm2\",1]}\n"

START_TEST(an_application_in_json_is_answered_and_ends_in_order)
{
	rehome_up_with_short_timers("");
	ck_assert_int_eq(bridge(OPEN), 0);
	rehome_says(
		"{\"event\":\"Response\",\"id\":1,\"request\":\"ProviderOpen\",\"result\":\"OK\"");
	rehome_says("{\"event\":\"ProviderInService\",\"provider\":1,\"node\":\"ccm2\"}");
	rehome_says("{\"event\":\"ProviderClosed\"");
	ck_assert_int_eq(
		bridge("{\"request\":\"ProviderOpen\",\"user\":\"ivr\",\"password\":\"no\","
		       "\"ctimanagers\":[1]}"),
		0);
	rehome_says("\"result\":\"DIRECTORY_LOGIN_FAILED\"");
	ck_assert_ptr_null(strstr(rehome_output, "null")); /* the id that was not given */
}
END_TEST

START_TEST(what_is_wrong_with_a_request_is_said_by_its_line_and_the_rest_goes_on)
{
	static const struct {
		const char *line, *says;
	} wrong[] = {
		{ "nonsense", "this is no JSON object" },
		{ "[1]", "this is no JSON object" },
		{ "{\"id\":1}", "there is no such request" },
		{ "{\"request\":\"CallAnswer\"}", "CallAnswer: call is missing" },
		{ "{\"request\":\"CallAnswer\",\"call\":\"2\"}", "call has to be a call, as" },
		{ "{\"request\":\"CallAnswer\",\"call\":\"2|3\",\"x\":1}",
		  "CallAnswer has no 'x'; it takes: call" },
		{ "{\"request\":\"ProviderClose\",\"provider\":-1}", "a whole number from 0" },
		{ "{\"request\":\"ProviderClose\",\"provider\":9}",
		  "\"result\":\"PROVIDER_NOT_OPEN\"" },
		{ "{\"request\":\"ProviderOpen\",\"user\":\"u\",\"password\":\"\",\"ctimanagers\":["
		  "\"x\"]}",
		  "ctimanagers has to be a list of nodes" },
		{ "{\"request\":\"DeviceOpen\",\"provider\":1,\"device\":\"d\",\"registration\":"
		  "\"some\"}",
		  "registration has to be none static dynamic watch" },
		{ "{\"request\":\"DeviceDataPassThrough\",\"device_handle\":\"1\",\"data\":\"0g\"}",
		  "data has to be bytes in hexadecimal" },
		{ "{\"request\":\"device-set-rtp-for-call\"}",
		  "DeviceSetRTPForCall: call is missing" },
		{ "{\"request\":\"line-call-unpark\",\"line-handle\":\"1\"}",
		  "LineCallUnPark: number is missing" },
		{ "{\"request\":\"line-close\",\"line-handle\":\"1\"}",
		  "\"event\":\"Response\",\"request\":\"LineClose\"" },
		{ "{\"request\":\"LineClose\",\"line-handle\":\"1\",\"line_handle\":\"2\"}",
		  "line_handle is given twice" },
		{ "{\"request\":\"line-\",\"id\":7}",
		  "\"id\":7,\"text\":\"there is no such request" },
	};
	char input[4000] = "";
	char line[20];

	rehome_up_with_short_timers("");
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		strcat(input, wrong[i].line);
		strcat(input, "\n");
	}
	strcat(input, OPEN);
	ck_assert_int_eq(bridge(input), 0);
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++)
		rehome_says(wrong[i].says);
	for (size_t i = 0; i < 7; i++) {
		snprintf(line, sizeof(line), "\"line\":%zu", i + 1);
		rehome_says(line);
	}
	rehome_says("ProviderInService");
}
END_TEST

START_TEST(a_line_without_end_is_refused_and_the_next_one_is_served)
{
	char *input = malloc(200000);

	ck_assert_ptr_nonnull(input);
	memset(input, 'x', 150000);
	strcpy(input + 150000, "\n" OPEN);
	rehome_up_with_short_timers("");
	ck_assert_int_eq(bridge(input), 0);
	rehome_says("a request is one line of less than 64 KiB");
	rehome_says("ProviderInService");
	free(input);
}
END_TEST

START_TEST(without_a_cluster_it_is_said_how_to_get_one)
{
	ck_assert_int_eq(bridge(OPEN), 2);
	rehome_says("'rehome up' starts one");
}
END_TEST

START_TEST(the_cluster_is_found_by_address_alias_or_environment)
{
	static const char open[] = "{\"request\":\"ProviderOpen\",\"user\":\"ivr\","
				   "\"password\":\"ivr\",\"ctimanagers\":[\"cucm.example.com\"]}";
	char text[100];
	long cluster;

	rehome_up_with_short_timers("");
	cluster = strtol(strstr(rehome_output, "127.") + 4, NULL, 10);
	ck_assert_int_eq(bridge_with("--ctimanager cucm.example.com", open), 0);
	rehome_says("to alias it, set REHOME_HOSTS=cucm.example.com=NODE; valid choices: ccm1, ");
	snprintf(text, sizeof(text), "cucm.example.com=127.%ld.0.3", cluster);
	setenv("REHOME_HOSTS", text, 1);
	ck_assert_int_eq(bridge_with("--ctimanager cucm.example.com", open), 0);
	rehome_says("\"ProviderInService\",\"provider\":1,\"node\":\"ccm3\"");
	ck_assert_int_eq(bridge_with("--ctimanager 127.255.0.1", open), 2);
	snprintf(text, sizeof(text), "no cluster at 127.255.0.x; running: rehome at 127.%ld.0.x",
		 cluster);
	rehome_says(text);
	setenv("REHOME_CLUSTER", "rehome", 1);
	ck_assert_int_eq(bridge_with("--ctimanager 127.255.0.1", open), 0);
	rehome_says("ProviderInService");
	unsetenv("REHOME_CLUSTER");
	unsetenv("REHOME_HOSTS");
}
END_TEST

/* A program whose output is read by the line. */
struct child {
	pid_t pid;
	FILE *out;
};

static struct child spawn(const char *const *argv)
{
	posix_spawn_file_actions_t actions;
	struct child c = { 0 };
	int fds[2];

	ck_assert_int_eq(pipe(fds), 0);
	posix_spawn_file_actions_init(&actions);
	posix_spawn_file_actions_adddup2(&actions, fds[1], STDOUT_FILENO);
	posix_spawn_file_actions_addclose(&actions, fds[0]);
	posix_spawn_file_actions_addclose(&actions, fds[1]);
	ck_assert_int_eq(
		posix_spawnp(&c.pid, argv[0], &actions, NULL, (char *const *)argv, environ), 0);
	posix_spawn_file_actions_destroy(&actions);
	close(fds[1]);
	c.out = fdopen(fds[0], "r");
	return c;
}

static void wait_for(struct child *c, const char *what)
{
	char line[2000];

	do
		ck_assert_msg(fgets(line, sizeof(line), c->out), "it ended before '%s'", what);
	while (!strstr(line, what));
}

static void end(struct child *c)
{
	int status;

	kill(c->pid, SIGTERM);
	while (waitpid(c->pid, &status, 0) < 0 && errno == EINTR)
		;
	fclose(c->out);
}

START_TEST(ctf_01_the_example_in_python_answers_calls_and_survives_its_ctimanager)
{
	const char *argv[] = { "python3",      "docs/examples/answer.py",
			       rehome_program, "CTIP_6001",
			       "6001",	       "ccm3",
			       "ccm2",	       NULL };
	struct child c;

	rehome_up_with_short_timers("");
	c = spawn(argv);
	wait_for(&c, "LineInService ccm1");
	done("phone SEP000000000001 call 6001");
	wait_for(&c, "1001 CONNECTED");
	done("phone SEP000000000001 hangup");
	done("kill ccm3");
	wait_for(&c, "ProviderOutOfService ccm3");
	wait_for(&c, "LineInService ccm1");
	done("phone SEP000000000002 call 6001");
	wait_for(&c, "1002 CONNECTED");
	end(&c);
}
END_TEST

START_TEST(why_knows_an_application_from_outside_by_its_user)
{
	const char *argv[] = {
		"python3", "docs/examples/answer.py", rehome_program, "CTIP_6001", "6001", "ccm3",
		NULL
	};
	struct child c;

	rehome_up_with_short_timers("");
	c = spawn(argv);
	wait_for(&c, "LineInService ccm1");
	done("why ivr");
	rehome_says("A provider of user ivr has been in the state 'ready'");
	rehome_says("ccm3. The number of its open devices is 1.\n");
	end(&c);
}
END_TEST

START_TEST(chk_09_the_checklist_knows_an_application_from_outside)
{
	const char *argv[] = {
		"python3", "docs/examples/answer.py", rehome_program, "CTIP_6001", "6001", "ccm3",
		NULL
	};
	struct child c;

	rehome_up_with_short_timers("");
	ck_assert_int_eq(rehome_run("admin checklist ivr"), 1);
	c = spawn(argv);
	wait_for(&c, "LineInService ccm1");
	done("admin checklist ivr");
	rehome_says("an application running as ivr has its provider open at ccm3");
	end(&c);
}
END_TEST

START_TEST(unreachable_ctimanagers_are_reported_and_not_awaited_after_sigterm)
{
	const char *argv[] = { "sh", "-c", "exec \"$0\" app-bridge <<'END'\n" OPEN "END",
			       rehome_program, NULL };
	struct child c;
	int status;

	rehome_up_with_short_timers("");
	done("kill ccm1:ctimanager");
	done("kill ccm2:ctimanager");
	c = spawn(argv);
	wait_for(&c, "{\"event\":\"ProviderUnreachable\",\"provider\":1,\"text\":\"no CTIManager "
		     "answers at ccm2, ccm1;");
	ck_assert_int_eq(kill(c.pid, SIGTERM), 0);
	wait_for(&c, "\"result\":\"PROVIDER_CLOSED\"");
	ck_assert_int_eq(waitpid(c.pid, &status, 0), c.pid);
	ck_assert_int_eq(status, 0);
	fclose(c.out);
}
END_TEST

START_TEST(with_keepalive_it_exits_quietly_when_nobody_reads)
{
	/* A FIFO whose only reader has been closed is a broken pipe from the start. */
	const char *argv[] = { "sh",
			       "-c",
			       "mkfifo \"$1/out\"; exec 3<>\"$1/out\" 4>\"$1/out\" 3<&-; "
			       "echo nonsense | \"$0\" app-bridge --keepalive 10s 2>&1 >&4",
			       rehome_program,
			       rehome_place,
			       NULL };
	struct child c;
	int status;

	rehome_up_with_short_timers("");
	c = spawn(argv);
	ck_assert_int_eq(fgetc(c.out), EOF);
	ck_assert_int_eq(waitpid(c.pid, &status, 0), c.pid);
	ck_assert_int_eq(status, 0);
	fclose(c.out);
}
END_TEST

START_TEST(a_socket_serves_one_application_and_goes_with_it)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	const char *argv[] = { rehome_program, "app-bridge", "--socket", a.sun_path, NULL };
	struct child c;
	char line[500];
	FILE *f;
	int status;
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

	snprintf(a.sun_path, sizeof(a.sun_path), "%.80s/s", rehome_place);
	rehome_up_with_short_timers("");
	c = spawn(argv);
	while (connect(fd, (struct sockaddr *)&a, sizeof(a)) < 0)
		ck_assert(errno == ENOENT || errno == ECONNREFUSED);
	f = fdopen(fd, "r+");
	ck_assert_ptr_nonnull(f);
	ck_assert_int_gt(write(fd, OPEN, strlen(OPEN)), 0);
	do
		ck_assert_ptr_nonnull(fgets(line, sizeof(line), f));
	while (!strstr(line, "ProviderInService"));
	ck_assert_int_ne(access(a.sun_path, F_OK), 0);
	ck_assert_int_eq(rehome_run("app-bridge --socket %s", rehome_place), 2);
	rehome_says("already exists; remove it if no bridge is using it");
	fclose(f);
	ck_assert_int_eq(fgetc(c.out), EOF);
	ck_assert_int_eq(waitpid(c.pid, &status, 0), c.pid);
	ck_assert_int_eq(status, 0);
	fclose(c.out);
}
END_TEST

START_TEST(texts_are_escaped_and_ids_are_returned_as_given)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	const char *argv[] = { rehome_program, "app-bridge", "--socket", a.sun_path, NULL };
	const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	struct child c, replies = { .out = fdopen(fd, "r") };
	FILE *f;

	snprintf(in_path, sizeof(in_path), "%s/texts.lua", rehome_place);
	f = fopen(in_path, "w");
	fputs("return { nodes = { 'ccm1', 'ccm2' },\n"
	      "groups = { g = { 'ccm1' } }, pools = { p = 'g' },\n"
	      "ports = { { 'P', dn = '1', display = 'Zo\u00eb', label = [[a \"b\" \\]] } },\n"
	      "users = { ivr = { application = true, password = 'ivr', devices = { 'P' },\n"
	      "groups = { 'Standard CTI Enabled' } } } }",
	      f);
	fclose(f);
	ck_assert_msg(rehome_run("up %s", in_path) == 0, "%s", rehome_output);
	snprintf(a.sun_path, sizeof(a.sun_path), "%.80s/s", rehome_place);
	c = spawn(argv);
	while (connect(fd, (struct sockaddr *)&a, sizeof(a)) < 0)
		ck_assert(errno == ENOENT || errno == ECONNREFUSED);
	dprintf(fd, OPEN);
	wait_for(&replies, "ProviderInService");
	dprintf(fd, "{\"request\":\"ProviderGetDeviceInfo\",\"id\":0,\"provider\":1}\n"
		    "{\"request\":\"ProviderGetDeviceInfo\",\"id\":-7,\"provider\":1}\n");
	shutdown(fd, SHUT_WR);
	rehome_output[fread(rehome_output, 1, 4000, replies.out)] = '\0';
	rehome_says("\"lines\":[{\"dn\":\"1\",\"display\":\"Zo\u00eb\",");
	rehome_says("\"label\":\"a \\\"b\\\" \\\\\"}]}]");
	rehome_says("\"id\":0,");
	rehome_says("\"id\":-7,");
	fclose(replies.out);
	end(&c);
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)
	const struct suite_case cases[] = {
		CASE(an_application_in_json_is_answered_and_ends_in_order),
		CASE(texts_are_escaped_and_ids_are_returned_as_given),
		CASE(what_is_wrong_with_a_request_is_said_by_its_line_and_the_rest_goes_on),
		CASE(a_line_without_end_is_refused_and_the_next_one_is_served),
		CASE(without_a_cluster_it_is_said_how_to_get_one),
		CASE(the_cluster_is_found_by_address_alias_or_environment),
		CASE(ctf_01_the_example_in_python_answers_calls_and_survives_its_ctimanager),
		CASE(why_knows_an_application_from_outside_by_its_user),
		CASE(chk_09_the_checklist_knows_an_application_from_outside),
		CASE(unreachable_ctimanagers_are_reported_and_not_awaited_after_sigterm),
		CASE(with_keepalive_it_exits_quietly_when_nobody_reads),
		CASE(a_socket_serves_one_application_and_goes_with_it),
	};

	return suite_main(argc, argv, "e2e/test_bridge", cases, sizeof(cases) / sizeof(cases[0]));
}
