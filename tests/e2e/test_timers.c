/* CUCM's timers from the command line: how to override them, and how to skip them on a live cluster.
 * tests/cluster tests their effects. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/terminal.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define DONE(...) ck_assert_msg(rehome_run(__VA_ARGS__) == 0, "%.3000s", rehome_output)

/* A phone stays at a hung node for two keepalive intervals or more. */
static void write_scenario(const char *topology_fields, const char *options)
{
	char text[800];

	snprintf(text, sizeof(text),
		 "return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } },\n"
		 "pools = { p = 'g' }, phones = { { 'SEP000000001001', dn = '1001' } }, %s }\n",
		 topology_fields);
	rehome_write("lab.lua", text);
	snprintf(text, sizeof(text),
		 "local c = cluster('%s/lab.lua', { %s })\n"
		 "local m = mark()\n"
		 "c:freeze('ccm1', 'callmanager')\n"
		 "never(c:phone '1001', 'StationRegisterAck', from(m), within '55s')\n"
		 "expect(c:phone '1001', 'StationRegisterAck', from(m), within '40s')\n",
		 rehome_place, options);
	rehome_write("hang.lua", text);
}

#define SHORT_KEEPALIVES "parameters = { ['Station KeepAlive Interval'] = 10 }"

static const struct {
	const char *topology_fields, *options, *flag;
	bool slow;
} selections[] = {
	{ "", "", "", true },
	{ "realistic = true", "realistic = true", "--realistic", true },
	{ "realistic = false", "realistic = false", "", true },
	{ "", SHORT_KEEPALIVES, "", false },
	{ SHORT_KEEPALIVES, "", "--realistic", false },
};

START_TEST(only_parameters_change_the_timers)
{
	write_scenario(selections[_i].topology_fields, selections[_i].options);
	ck_assert_msg(rehome_run("run %s/hang.lua --no-report %s", rehome_place,
				 selections[_i].flag) == (selections[_i].slow ? 0 : 1),
		      "%.3000s", rehome_output);
	if (!selections[_i].slow)
		rehome_says("hang.lua:4:");
}
END_TEST

START_TEST(an_option_of_the_wrong_type_is_an_input_error)
{
	static const char *const options[] = { "realistic = 'false'", "auto_restart = 0",
					       "virtual = 'no'",      "realistic = 'yes'",
					       "auto_restart = 1",    "speed = 2000" };

	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
		write_scenario("", options[i]);
		ck_assert_int_eq(rehome_run("run %s/hang.lua --no-report", rehome_place), 2);
		rehome_says(" must be ");
	}
}
END_TEST

START_TEST(up_accepts_realistic)
{
	DONE("up --nodes 1 --realistic");
	DONE("status --json");
	rehome_says("\"realistic\":true");
	DONE("admin show parameter enterprise 'Node Boot Time'");
	rehome_says(" 300\n");
}
END_TEST

START_TEST(up_waits_for_the_applications_of_its_topology)
{
	DONE("up examples");
	DONE("why reception");
	rehome_says("has been in service on ccm1");
	DONE("why CTIRP_5100");
	rehome_says("has been registered on ccm1");
}
END_TEST

#define HINT "'rehome advance 3m'"

START_TEST(a_command_with_late_effects_points_to_advance)
{
	static const struct {
		const char *command;
		bool is_late;
	} rows[] = {
		{ "cut ccm1 ccm2", true },
		{ "heal ccm1 ccm2", true },
		{ "unplug 1002", true },
		{ "phone 1002 plug", true },
		{ "reset 1003", true },
		{ "kill ccm2", false },
		{ "start ccm2 --no-wait", true },
		{ "power-off ccm2", true },
		{ "status", false },
		{ "advance 1s", false },
		{ "freeze ccm1", true },
		{ "thaw ccm1", true },
	};

	DONE("up --nodes 2");
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		DONE("%s", rows[i].command);
		ck_assert_msg(rehome_said(HINT) == rows[i].is_late, "%s: %s", rows[i].command,
			      rehome_output);
	}
	ck_assert_int_eq(rehome_run("thaw ccm1"), 2);
	ck_assert(!rehome_said(HINT));
}
END_TEST

START_TEST(a_live_cluster_skips_a_power_loss_and_a_boot)
{
	constexpr time_t BOOT_S = 300;
	const time_t began = time(nullptr);

	DONE("up --nodes 2");
	DONE("power-off ccm1");
	DONE("why 1001");
	ck_assert(!rehome_said("registered on ccm2"));
	DONE("advance 1m");
	DONE("why 1001");
	rehome_says("has been registered on ccm2 since");
	DONE("start ccm1");
	rehome_says("The cluster is ready after ");
	ck_assert(!rehome_said(HINT));
	DONE("why 1001");
	rehome_says("has been registered on ccm1 since");
	ck_assert_int_lt(time(nullptr) - began, BOOT_S);
}
END_TEST

START_TEST(a_wait_that_cannot_be_skipped_counts_down)
{
	static const char label[] = "still starting, ";
	char *const argv[] = { rehome_program, "restart", "ccm1:ctimanager", nullptr };
	struct terminal t;

	DONE("up --nodes 1");
	DONE("spawn outsider 'exec env -u LD_PRELOAD sleep 600'");
	terminal_start(&t, argv);
	for (double left_s = 30; left_s > 29;) {
		const ssize_t n = read(t.fd, t.shown, sizeof(t.shown) - 1);

		ck_assert_msg(n > 0, "the time left never changed");
		t.shown[n] = '\0';

		const char *at = strstr(t.shown, label);

		if (at && strstr(at, "s left"))
			left_s = strtod(at + strlen(label), nullptr);
	}
	kill(t.pid, SIGKILL);
	ck_assert_int_eq(waitpid(t.pid, nullptr, 0), t.pid);
	close(t.fd);
}
END_TEST

#define CASE(test) SUITE_CASE_WITH(test, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "only_parameters_change_the_timers",
		  .test = only_parameters_change_the_timers,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(selections) / sizeof(selections[0]) },
		CASE(an_option_of_the_wrong_type_is_an_input_error),
		CASE(up_accepts_realistic),
		CASE(up_waits_for_the_applications_of_its_topology),
		CASE(a_command_with_late_effects_points_to_advance),
		CASE(a_live_cluster_skips_a_power_loss_and_a_boot),
		CASE(a_wait_that_cannot_be_skipped_counts_down),
	};

	return suite_main(argc, argv, "e2e/test_timers", cases, sizeof(cases) / sizeof(cases[0]));
}
