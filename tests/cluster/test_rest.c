/* The invariants that c:rest() checks in a scenario that a user has written. */
#include <stdio.h>

#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

/* Both calls work with the mutant, so only an invariant can tell that the MTP is overbooked. */
START_TEST(mrs_03_rest_finds_an_overbooked_media_resource)
{
	rehome_write("s.lua",
		     "local c = cluster [[ return {\n"
		     "nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },\n"
		     "media_resources = { { 'MTP1', type = 'mtp', capacity = 2 } },\n"
		     "phones = { { 'SEP1', count = 4, dn = '1001', mtp_required = true } } } ]]\n"
		     "c:talk('1001', '1002')\n"
		     "c:talk('1003', '1004')\n"
		     "c:rest()\n");
	ck_assert_msg(rehome_run("run %s/s.lua --no-report", rehome_place) == 0, "%s",
		      rehome_output);
	ck_assert_int_eq(
		rehome_run("run %s/s.lua --no-report --mutant resource-overbooked", rehome_place),
		1);
	rehome_says("s.lua:7: MRS-03: ");
	rehome_says("node 1 takes 4 of the 2 streams of MTP1");
}
END_TEST

START_TEST(rest_accepts_a_node_with_its_own_keepalive_interval)
{
	static const char *const intervals[] = { "'Station KeepAlive Interval' ccm1 7",
						 "'Station KeepAlive Interval' ccm1 300",
						 "'SIP Station KeepAlive Interval' ccm1 30" };

	ck_assert_int_eq(rehome_here("admin create %s/c.db --topology branch-office", rehome_place),
			 0);
	ck_assert_int_eq(rehome_here("admin --database %s/c.db add parameter callmanager %s",
				     rehome_place, intervals[_i]),
			 0);
	rehome_write("s.lua", "local c = cluster 'c.db'\n"
			      "advance '11m' c:unplug '1002'\n"
			      "advance '5m' c:freeze 'ccm1'\n"
			      "advance '5m' c:rest()\n");
	ck_assert_msg(rehome_run("run %s/s.lua --no-report", rehome_place) == 0, "%s",
		      rehome_output);
}
END_TEST

#define CALL_TIMES_OUT "advance '8s' app:call('P1', '1001') advance '40s' "

/* Each has an event whose cause is gone by the time of c:rest(). */
static const struct {
	const char *fields, *history, *event;
} histories[] = {
	{ "", "c:freeze 'ccm2:ctimanager' " CALL_TIMES_OUT "c:thaw 'ccm2:ctimanager'",
	  "'Response', { result = 'PROTOCOL_TIMEOUT' }" },
	{ "", "c:power_off 'ccm2' " CALL_TIMES_OUT "c:start 'ccm2'",
	  "'Response', { result = 'PROTOCOL_TIMEOUT' }" },
	{ "sites = { far = { nodes = { 'ccm2' }, pools = { 'q' } } },",
	  "c:fail_wan 'far' " CALL_TIMES_OUT "c:restore_wan 'far'",
	  "'Response', { result = 'PROTOCOL_TIMEOUT' }" },
	{ "",
	  "c:kill 'ccm1:callmanager' c:kill 'ccm2:callmanager' advance '5s' "
	  "c:set_group('g', 'ccm3') c:administer 'add partition pt'",
	  "'DeviceOutOfService', { cause = 'NOCALLMANAGER_AVAILABLE' }" },
	{ "parameters = { ['Maximum Number of Registered Devices'] = 2 },",
	  "c:kill 'ccm1:callmanager' advance '1m' c:restart 'ccm2:callmanager'",
	  "'DeviceClosed', { reason = 'RESOURCE_NOT_AVAILABLE' }" },
};

START_TEST(rest_judges_an_event_by_the_state_of_the_cluster_at_its_time)
{
	char text[1500];

	snprintf(text, sizeof(text),
		 "local c = cluster [[ return { nodes = { 'ccm1', 'ccm2', 'ccm3' }, %s\n"
		 "groups = { g = { 'ccm1', 'ccm2' }, h = { 'ccm2' } },\n"
		 "pools = { p = 'g', q = 'h' },\n"
		 "phones = { { 'SEP1', count = 2, dn = '1001', pool = 'q' } },\n"
		 "ports = { { 'P1', dn = '6001', pool = 'p' } },\n"
		 "users = { ivr = { password = 'ivr', groups = { 'Standard CTI Enabled' },\n"
		 "devices = { 'P1' } } } } ]]\n"
		 "local app = c:app('ivr', { ctimanagers = { 'ccm2' } })\n"
		 "app:open 'P1' advance '5s'\n"
		 "local m = mark()\n"
		 "%s\n"
		 "advance '10s'\n"
		 "assert(seen(app, %s, from(m)) > 0)\n"
		 "c:rest()\n",
		 histories[_i].fields, histories[_i].history, histories[_i].event);
	rehome_write("s.lua", text);
	ck_assert_msg(rehome_run("run %s/s.lua --no-report", rehome_place) == 0, "%s",
		      rehome_output);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(mrs_03_rest_finds_an_overbooked_media_resource, rehome_set_up,
				rehome_tear_down),
		{ .name = "rest_accepts_a_node_with_its_own_keepalive_interval",
		  .test = rest_accepts_a_node_with_its_own_keepalive_interval,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = 3 },
		{ .name = "rest_judges_an_event_by_the_state_of_the_cluster_at_its_time",
		  .test = rest_judges_an_event_by_the_state_of_the_cluster_at_its_time,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(histories) / sizeof(histories[0]) },
	};

	return suite_main(argc, argv, "cluster/test_rest", cases, sizeof(cases) / sizeof(cases[0]));
}
