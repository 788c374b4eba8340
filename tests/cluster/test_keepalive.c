/* How phones detect failures and return, and phones that are unplugged. The scenarios are in
 * keepalive/. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define SCENARIO(name, file)                                                                       \
	START_TEST(name)                                                                           \
	{                                                                                          \
		scenario_passes_after_setup("tests/cluster/keepalive", file);                      \
	}                                                                                          \
	END_TEST

SCENARIO(phn_01_missed_keepalives_and_unanswered_requests_move_a_phone, "missed")
SCENARIO(phn_03_phones_leave_a_hung_node_by_themselves_and_avoid_it, "hung")
SCENARIO(phn_02_phn_06_phn_07_a_crash_moves_phones_at_the_rate_and_they_poll_to_return, "closed")
SCENARIO(phn_04_phn_08_a_short_cut_loses_nothing_and_a_long_one_moves_phones, "cut")
SCENARIO(phn_05_a_dead_backup_costs_time_unless_polls_have_shown_it, "backup")
SCENARIO(phn_08_phn_09_an_unplugged_phone_is_missed_by_its_keepalives, "unplug")
SCENARIO(phn_02_phones_notice_a_connection_that_only_one_side_has_closed, "half-open")
SCENARIO(an_independent_phone_moves_to_its_new_group_when_it_is_opened, "regrouped")

/* The two groups are mirrored, so half of the phones find their backup first. */
START_TEST(phn_07_the_first_start_is_immediate_whichever_node_is_ready_first)
{
	scenario_passes(
		"local c = cluster [[ return { nodes = { 'ccm1', 'ccm2' },\n"
		"groups = { a = { 'ccm1', 'ccm2' }, b = { 'ccm2', 'ccm1' } },\n"
		"pools = { a = 'a', b = 'b' }, phones = {\n"
		"{ 'SEP000000001001', count = 200, dn = '1001', pool = 'a' },\n"
		"{ 'SEP000000002001', count = 200, dn = '2001', pool = 'b' } } } ]]\n"
		"local m = mark()\n"
		"c:phone('1200'):call '2200'\n"
		"local ring = expect(c:phone '2200', 'StationCallState', from(m), within '1s')\n"
		"assert(ring.at < 2e9, ring.at)");
}
END_TEST

static void call_unreachable(const char *name, const char *fault)
{
	for (int sip = 0; sip < 2; sip++) {
		FILE *file = fopen("tests/cluster/keepalive/unreachable.lua", "r");
		char text[8000] = "";
		const int n = snprintf(text, sizeof(text),
				       "strict(false) local CASE, FAULT, SIP = '%s', '%s', %s ",
				       name, fault, sip ? "true" : "false");

		ck_assert(file && fread(text + n, 1, sizeof(text) - (size_t)n - 1, file) &&
			  feof(file));
		fclose(file);
		scenario_passes(text);
	}
}

START_TEST(phn_13_phn_14_an_unreachable_phone_does_not_ring_and_is_unregistered)
{
	static const char *const names[] = { "unregistered", "no_answer", "shared",
					     "hunt",	     "reorder",	  "transfer" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		call_unreachable(names[i], "cut");
		call_unreachable(names[i], "unplug");
		call_unreachable(names[i], "wan");
	}
}
END_TEST

START_TEST(phn_13_a_call_rings_when_the_path_returns_in_time)
{
	call_unreachable("short", "cut");
	call_unreachable("short", "wan");
}
END_TEST

START_TEST(phn_13_a_silent_outside_phone_causes_no_ringback)
{
	scenario_passes(
		"local c = cluster 'sip-lab'\n"
		"local caller = c:phone '1001'\n"
		"c:outside('2001'):unplug()\n"
		"caller:call '2001'\n"
		"never(caller, 'StationStartTone', { tone = 'AlertingTone' }, within '10s')");
}
END_TEST

static int command(const char *name, const char *argument)
{
	return verb_do(SIM_ON_CLUSTER, name, "", argument, NULL);
}

static void is_input_error(const char *name, const char *phone, const char *text)
{
	ck_assert_int_eq(command(name, phone), -1);
	ck_assert_int_eq(verbs.err.status, SIM_USAGE);
	ck_assert_msg(strstr(verbs.err.text, text), "%s", verbs.err.text);
}

START_TEST(phn_09_why_explains_an_unplugged_phone_and_wrong_input_is_refused)
{
	is_input_error("unplug", "SEP00000000001", "SEP000000000001");
	is_input_error("unplug", "CTIP_6001", "is a CTI port");
	is_input_error("plug", "1001", "already plugged in");
	ck_assert_int_eq(command("unplug", "1001"), 0);
	is_input_error("unplug", "1001", "already unplugged");
	ck_assert_int_eq(command("why", "SEP000000000001"), 0);
	verb_explains("The phone is unplugged. It boots and registers after 'rehome plug "
		      "SEP000000000001'. The CallManager on ccm1 still lists it as registered, for "
		      "up to 89.9 s more.");
	ck_assert_int_eq(command("status", NULL), 0);
	verb_says("unplugged");
	ck_assert_int_eq(command("plug", "1001"), 0);
	verbs_advance(1);
	ck_assert_int_eq(command("why", "SEP000000000001"), 0);
	verb_says("is booting, and registers in ");
}
END_TEST

#define IN_LUA(name) SUITE_CASE_WITH(name, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		IN_LUA(phn_01_missed_keepalives_and_unanswered_requests_move_a_phone),
		IN_LUA(phn_03_phones_leave_a_hung_node_by_themselves_and_avoid_it),
		IN_LUA(phn_02_phn_06_phn_07_a_crash_moves_phones_at_the_rate_and_they_poll_to_return),
		IN_LUA(phn_07_the_first_start_is_immediate_whichever_node_is_ready_first),
		IN_LUA(phn_04_phn_08_a_short_cut_loses_nothing_and_a_long_one_moves_phones),
		IN_LUA(phn_05_a_dead_backup_costs_time_unless_polls_have_shown_it),
		IN_LUA(phn_08_phn_09_an_unplugged_phone_is_missed_by_its_keepalives),
		IN_LUA(phn_02_phones_notice_a_connection_that_only_one_side_has_closed),
		IN_LUA(phn_13_phn_14_an_unreachable_phone_does_not_ring_and_is_unregistered),
		IN_LUA(phn_13_a_call_rings_when_the_path_returns_in_time),
		IN_LUA(phn_13_a_silent_outside_phone_causes_no_ringback),
		IN_LUA(an_independent_phone_moves_to_its_new_group_when_it_is_opened),
		SUITE_CASE_WITH(phn_09_why_explains_an_unplugged_phone_and_wrong_input_is_refused,
				verbs_up, verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_keepalive", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
