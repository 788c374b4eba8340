/* How realistic mode is selected, and that it stays selected. tests/cluster tests its effects. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>

/* With its own keepalives, a phone stays at a hung node for two intervals or more. */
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
	{ "", "", "", false },
	{ "", "", "--realistic", true },
	{ "", "realistic = true", "", true },
	{ "realistic = true", "", "", true },
	{ "realistic = true", "realistic = false", "--realistic", false },
	{ "", SHORT_KEEPALIVES, "--realistic", false },
	{ SHORT_KEEPALIVES, "", "--realistic", false },
};

START_TEST(the_flag_the_topology_and_the_scenario_select_the_mode_and_parameters_override_it)
{
	write_scenario(selections[_i].topology_fields, selections[_i].options);
	ck_assert_msg(rehome_run("run %s/hang.lua --no-report %s", rehome_place,
				 selections[_i].flag) == (selections[_i].slow ? 0 : 1),
		      "%.3000s", rehome_output);
	if (!selections[_i].slow) {
		rehome_says("hang.lua:4:");
		ck_assert(rehome_said("--realistic") == (*selections[_i].flag != 0));
	}
}
END_TEST

START_TEST(a_replay_uses_the_mode_of_its_bundle)
{
	write_scenario("", "");
	ck_assert_int_eq(
		rehome_run("run %s/hang.lua --realistic --report %s/r", rehome_place, rehome_place),
		0);
	ck_assert_msg(rehome_run("replay %s/r/hang-virtual-1", rehome_place) == 0, "%.3000s",
		      rehome_output);
}
END_TEST

START_TEST(up_starts_a_realistic_cluster_and_says_so)
{
	ck_assert_int_eq(rehome_run("up --nodes 2 --realistic"), 0);
	rehome_says("realistic mode");
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says(" in realistic mode on ");
	ck_assert_int_eq(rehome_run("status --json"), 0);
	rehome_says("\"realistic\":true");
	ck_assert_int_eq(rehome_run("admin show parameter enterprise 'Node Boot Time'"), 0);
	rehome_says(" 300\n");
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

START_TEST(a_database_keeps_realistic_mode)
{
	write_scenario("realistic = true, sites = { far = { pools = { 'p' } } }", "");
	ck_assert_int_eq(rehome_run("admin create %s/lab.db --topology %s/lab.lua", rehome_place,
				    rehome_place),
			 0);
	ck_assert_int_eq(rehome_run("up %s/lab.db", rehome_place), 0);
	rehome_says("realistic mode");
}
END_TEST

#define CASE(test) SUITE_CASE_WITH(test, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "the_flag_the_topology_and_the_scenario_select_the_mode_and_parameters_"
			  "override_it",
		  .test = the_flag_the_topology_and_the_scenario_select_the_mode_and_parameters_override_it,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(selections) / sizeof(selections[0]) },
		CASE(a_replay_uses_the_mode_of_its_bundle),
		CASE(an_option_of_the_wrong_type_is_an_input_error),
		CASE(a_database_keeps_realistic_mode),
		CASE(up_starts_a_realistic_cluster_and_says_so),
	};

	return suite_main(argc, argv, "e2e/test_realistic", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
