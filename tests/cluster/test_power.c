/* Power loss, boot and start times, and closes behind a cut. */
#include <string.h>

#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define SCENARIO(name, file)                                                                       \
	START_TEST(name)                                                                           \
	{                                                                                          \
		scenario_passes_after_setup("tests/cluster/power", file);                          \
	}                                                                                          \
	END_TEST

SCENARIO(pwr_01_a_cut_holds_back_a_close_until_it_heals, "cut")
SCENARIO(pwr_01_pwr_02_an_outside_phone_gets_no_close, "outside")
SCENARIO(pwr_02_pwr_03_peers_hear_nothing_from_a_node_without_power, "silence")
SCENARIO(pwr_03_pwr_04_a_node_is_silent_until_it_has_booted, "boot")
SCENARIO(pwr_04_nodes_without_services_and_new_nodes_get_power, "nodes")
SCENARIO(cal_04_a_conference_ends_while_its_node_has_no_power, "conference")
SCENARIO(pwr_02_a_conference_survives_a_crash_of_its_node_but_no_power_loss, "bridge")
SCENARIO(pwr_05_every_kind_of_restart_takes_the_start_time, "start-time")
SCENARIO(mgr_15_a_lost_network_drops_a_link_in_2_to_10_s, "blip")
SCENARIO(pwr_07_link_alarms_have_the_address_of_the_peer, "alarms")

static const struct {
	const char *faults;
	size_t notes;
} outside_closes[] = {
	{ "c:cut('ccm1', 'outside') c:kill 'ccm1:callmanager'", 0 },
	{ "c:cut('ccm1', '2001') c:power_off 'ccm1'", 0 },
	{ "c:cut('ccm1', '2001') c:kill 'ccm1:callmanager'", 1 },
	{ "c:cut('ccm1', 'outside') c:term 'ccm1:callmanager'", 1 },
};

START_TEST(a_run_says_so_if_a_close_passes_an_outside_cut)
{
	for (size_t i = 0; i < sizeof(outside_closes) / sizeof(outside_closes[0]); i++) {
		char text[400];
		struct sim_run *run;

		snprintf(text, sizeof(text),
			 "local c = cluster 'sip-lab'\n"
			 "local phone = c:outside('2001', { transport = 'tcp', nodes = 'ccm1' })\n"
			 "local m = mark() %s\n"
			 "%s(phone, 'OutsideUnregistered', from(m), within '1s')",
			 outside_closes[i].faults, outside_closes[i].notes ? "expect" : "never");
		run = scenario_run(text, 1);
		ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
		ck_assert_uint_eq(run->warnings_n, outside_closes[i].notes);
		ck_assert(!run->warnings_n || !strcmp(run->warnings[0].code, "gentle-fault"));
		scenario_done(run);
	}
}
END_TEST

static void done(const char *name, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, name, "", first, second) == 0, "%s", verbs.err.text);
}

static void refused(const char *name, const char *first, const char *second, const char *what)
{
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, name, "", first, second), -1);
	ck_assert_int_eq(verbs.err.status, SIM_USAGE);
	ck_assert_msg(strstr(verbs.err.text, what) != NULL, "%s", verbs.err.text);
}

static void up_two_nodes(void)
{
	verbs_up_as("return { nodes = { 'ccm1', 'ccm2' },\n"
		    "groups = { g = { 'ccm1', 'ccm2' } }, pools = { p = 'g' },\n"
		    "phones = { { 'SEP000000000001', dn = '1001' } } }");
}

START_TEST(pwr_04_pwr_05_status_and_why_show_each_phase)
{
	done("power_off", "ccm1", NULL);
	done("status", NULL, NULL);
	verb_says("powered off\n");
	done("why", "1001", NULL);
	verb_says("ccm1 is powered off");
	done("start", "ccm1", NULL);
	verbs_advance(100);
	done("status", NULL, NULL);
	verb_says("booting, ready in 260 s\n");
	done("status", "true", NULL);
	verb_says("\"booting\"");
	refused("platform", "ccm1", "show status", "ccm1 is booting");
	verbs_advance(240);
	done("why", "ccm1", NULL);
	verb_explains("The CallManager on ccm1 is starting, and will be ready in 19.9 s. The "
		      "CTIManager on ccm1 has been running");
	done("platform", "ccm1", "utils service list");
	verb_says("Cisco CTIManager[STARTED]\nCisco CallManager[STARTING]\n");
}
END_TEST

START_TEST(wrong_names_and_states_are_input_errors)
{
	refused("power_off", "cmm1", NULL, "ccm1");
	refused("power_off", "ccm1:callmanager", NULL, "node");
	refused("power_off", "phones", NULL, "node");
	done("power_off", "ccm1", NULL);
	refused("power_off", "ccm1", NULL, "already powered off");
	refused("start", "ccm1", "callmanager", "start the node instead");
	refused("start", "ccm1:ctimanager", NULL, "start the node instead");
	refused("restart", "ccm1", NULL, "ccm1 is powered off");
	refused("platform", "ccm1", "utils service start Cisco CallManager", "is powered off");
}
END_TEST

START_TEST(pwr_06_show_network_cluster_shows_unreachable_nodes)
{
	verbs_advance(10);
	done("cut", "ccm1", "ccm2");
	verbs_advance(10);
	done("power_off", "ccm3", NULL);
	verbs_advance(10);
	done("platform", "ccm1", "show network cluster");
	verb_says("127.1.0.1 ccm1 Publisher authenticated\n"
		  "127.1.0.2 ccm2 Subscriber not authenticated - INITIATOR since Wed Jan  1 "
		  "10:00:10 2025\n"
		  "127.1.0.3 ccm3 Subscriber not authenticated - INITIATOR since Wed Jan  1 "
		  "10:00:20 2025\n");
	done("heal", "ccm1", "ccm2");
	verbs_advance(10);
	done("restart", "ccm2", "ctimanager");
	done("platform", "ccm1", "show network cluster");
	verb_says("ccm2 Subscriber authenticated using TCP since Wed Jan  1 10:00:30 2025\n");
}
END_TEST

START_TEST(pwr_06_a_server_outlives_its_services)
{
	verbs_advance(10);
	done("kill", "ccm3:ctimanager", NULL);
	done("kill", "ccm3", "callmanager");
	done("term", "ccm2:ctimanager", NULL);
	done("freeze", "ccm2:callmanager", NULL);
	done("platform", "ccm1", "show network cluster");
	verb_says("ccm2 Subscriber authenticated using TCP since Wed Jan  1 10:00:00 2025\n");
	verb_says("ccm3 Subscriber authenticated using TCP since Wed Jan  1 10:00:00 2025\n");
	done("platform", "ccm1", "utils dbreplication runtimestate");
	verb_says("(g_4)          (2) Setup Completed");
	done("kill", "ccm2", NULL);
	done("cut", "ccm1", "ccm3");
	done("platform", "ccm1", "show network cluster");
	verb_says("ccm2 Subscriber not authenticated");
	verb_says("ccm3 Subscriber not authenticated");
}
END_TEST

#define SCENARIO_CASE(name) SUITE_CASE_WITH(name, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SCENARIO_CASE(pwr_01_a_cut_holds_back_a_close_until_it_heals),
		SCENARIO_CASE(pwr_01_pwr_02_an_outside_phone_gets_no_close),
		SCENARIO_CASE(pwr_02_pwr_03_peers_hear_nothing_from_a_node_without_power),
		SCENARIO_CASE(pwr_03_pwr_04_a_node_is_silent_until_it_has_booted),
		SCENARIO_CASE(pwr_04_nodes_without_services_and_new_nodes_get_power),
		SCENARIO_CASE(cal_04_a_conference_ends_while_its_node_has_no_power),
		SCENARIO_CASE(pwr_02_a_conference_survives_a_crash_of_its_node_but_no_power_loss),
		SCENARIO_CASE(a_run_says_so_if_a_close_passes_an_outside_cut),
		SCENARIO_CASE(pwr_05_every_kind_of_restart_takes_the_start_time),
		SCENARIO_CASE(mgr_15_a_lost_network_drops_a_link_in_2_to_10_s),
		SUITE_CASE_WITH(pwr_06_a_server_outlives_its_services, verbs_up, verbs_down),
		SCENARIO_CASE(pwr_07_link_alarms_have_the_address_of_the_peer),
		SUITE_CASE_WITH(pwr_04_pwr_05_status_and_why_show_each_phase, up_two_nodes,
				verbs_down),
		SUITE_CASE_WITH(wrong_names_and_states_are_input_errors, verbs_up, verbs_down),
		SUITE_CASE_WITH(pwr_06_show_network_cluster_shows_unreachable_nodes, verbs_up,
				verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_power", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
