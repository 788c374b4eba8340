/* Commands that wait do not block the supervisor. The tests take its place, in virtual time. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/host/task.h"
#include "sim/verb/control.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define MS_NS	     INT64_C(1000000)
#define OK	     "{\"status\":0,"

static char dir[] = "/tmp/rehome-waiting-XXXXXX", text[1 << 16];
static int listening;
static bool down;

static void start(const char *topology)
{
	verbs_up_on(topology);
	ck_assert_ptr_nonnull(mkdtemp(dir));
	listening = sim_control_listen(dir, &verbs.err);
	ck_assert_int_ge(listening, 0);
}

static void tear_down(void)
{
	sim_tasks_end(verbs.host);
	verbs_down();
	close(listening);
	snprintf(text, sizeof(text), "%s/control", dir);
	unlink(text);
	rmdir(dir);
	memset(dir + strlen(dir) - 6, 'X', 6);
}

/* Sends a request in which ' stands for ", and returns the connection. */
static int request(const char *members)
{
	const int fd = sim_control_connect(dir, &verbs.err);
	const int n = snprintf(text, sizeof(text), "{%s}\n", members);

	for (char *p = text; (p = strchr(p, '\''));)
		*p = '"';
	ck_assert_int_eq(write(fd, text, (size_t)n), n);
	sim_control_serve(listening, verbs.host, &down);
	return fd;
}

static bool has_sent(int fd)
{
	const ssize_t n = recv(fd, text, sizeof(text) - 1, MSG_DONTWAIT);

	text[n > 0 ? n : 0] = '\0';
	return n > 0;
}

static void sends(int fd, const char *what)
{
	for (int i = 0; i < 100000 && !has_sent(fd); i++) {
		const int ms = sim_tasks_timeout_ms(verbs.host, 1000);

		sim_host_until(verbs.host, NULL, NULL, sim_host_now(verbs.host) + ms * MS_NS);
		sim_tasks_run(verbs.host);
	}
	ck_assert_msg(strstr(text, what), "'%s' does not have '%s'", text, what);
}

static void succeeds(const char *members)
{
	const int fd = request(members);

	sends(fd, OK);
	close(fd);
}

static const struct {
	const char *before, *command;
} waits[] = {
	{ "'verb':'kill','args':{'target':'ccm1'}", "'verb':'clear_faults'" },
	{ "'verb':'kill','args':{'target':'ccm1'}",
	  "'verb':'start','patient':true,'args':{'target':'ccm1'}" },
	{ NULL, "'verb':'restart','patient':true,'args':{'target':'ccm1'}" },
	{ NULL, "'verb':'term','args':{'target':'ccm1'}" },
	{ NULL, "'verb':'deactivate','args':{'node':'ccm2','service':'ctimanager'}" },
	{ "'verb':'deactivate','args':{'node':'ccm2','service':'ctimanager'}",
	  "'verb':'activate','patient':true,'args':{'node':'ccm2','service':'ctimanager'}" },
	{ NULL, "'verb':'start_app','args':{'name':'x','user':'ivr'}" },
	{ NULL, "'verb':'start_outside','args':{'name':'2001'}" },
	{ NULL, "'verb':'offhook','subject':'phone','name':'1001'" },
};

START_TEST(status_is_answered_while_a_command_waits)
{
	int fd;

	start(strstr(waits[_i].command, "outside") ? "sip-lab" : "three-nodes");
	if (waits[_i].before)
		succeeds(waits[_i].before);
	fd = request(waits[_i].command);
	ck_assert_msg(!has_sent(fd), "%s did not let the supervisor go on: %s", waits[_i].command,
		      text);
	succeeds("'verb':'status'");
	sends(fd, OK);
}
END_TEST

START_TEST(the_console_starts_a_node_without_a_jump_in_time)
{
	int64_t before_ns;

	start("three-nodes");
	succeeds("'verb':'power_off','args':{'node':'ccm1'}");
	before_ns = sim_host_now(verbs.host);
	succeeds("'verb':'start','args':{'target':'ccm1'}");
	ck_assert_ptr_nonnull(strstr(text, "is booting, ready in 360 s"));
	ck_assert_int_eq(sim_host_now(verbs.host), before_ns);
}
END_TEST

START_TEST(commands_of_two_phones_get_their_own_results)
{
	int idle, busy;

	start("three-nodes");
	succeeds("'verb':'call','subject':'phone','name':'1001','args':{'number':'1002'}");
	verbs_advance(1);
	idle = request("'verb':'answer','subject':'phone','name':'1003'");
	busy = request("'verb':'answer','subject':'phone','name':'1002'");
	sends(busy, OK);
	sends(idle, "{\"status\":1,");
}
END_TEST

START_TEST(term_sees_the_end_of_a_program_that_another_command_starts_again)
{
	int fd;

	start("three-nodes");
	fd = request("'verb':'term','args':{'target':'ccm1:callmanager'}");
	verbs_advance(1);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "start", "", "ccm1:callmanager", NULL), 0);
	sends(fd, OK);
}
END_TEST

/* The phones stay in SRST for the Connection Monitor Duration. */
static int clear_faults_after_srst(void)
{
	int fd;

	start("branch-office");
	succeeds("'verb':'fail_wan','args':{'site':'branch'}");
	verbs_advance(200);
	fd = request("'verb':'clear_faults','progress':true");
	sends(fd, "{\"waiting\":\"recovery: ");
	return fd;
}

START_TEST(a_long_command_reports_its_wait_until_the_cluster_shuts_down)
{
	const int fd = clear_faults_after_srst();

	sends(fd, "\"seconds\":2}\n");
	succeeds("'verb':'down'");
	ck_assert(down);
	sim_tasks_end(verbs.host);
	sends(fd, "the cluster was shut down during the wait for recovery: ");
}
END_TEST

START_TEST(a_wait_ends_with_its_client)
{
	const int fd = clear_faults_after_srst();

	shutdown(fd, SHUT_WR);
	sends(fd, "\"seconds\":2}\n");
	close(fd);
	sim_tasks_run(verbs.host);
	ck_assert_int_eq(sim_tasks_timeout_ms(verbs.host, 1000), 1000);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "status_is_answered_while_a_command_waits",
		  .test = status_is_answered_while_a_command_waits,
		  .teardown = tear_down,
		  .loop_to = COUNT(waits) },
		SUITE_CASE_WITH(the_console_starts_a_node_without_a_jump_in_time, NULL, tear_down),
		SUITE_CASE_WITH(commands_of_two_phones_get_their_own_results, NULL, tear_down),
		SUITE_CASE_WITH(term_sees_the_end_of_a_program_that_another_command_starts_again,
				NULL, tear_down),
		SUITE_CASE_WITH(a_long_command_reports_its_wait_until_the_cluster_shuts_down, NULL,
				tear_down),
		SUITE_CASE_WITH(a_wait_ends_with_its_client, NULL, tear_down),
	};

	return suite_main(argc, argv, "cluster/test_waiting_commands", cases, COUNT(cases));
}
