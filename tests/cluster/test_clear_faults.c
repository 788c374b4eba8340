/* The clear-faults command. */
#include <stdio.h>

#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/sweep.h"

static const char *const faults[] = {
	"",
	"c:kill 'ccm1'",
	"c:term 'ccm1:callmanager'",
	"c:freeze 'ccm1' c:freeze 'app:ivr'",
	"c:power_off 'ccm1' c:power_off 'ccm2'",
	"c:kill 'phones'",
	"c:freeze 'phones'",
	"c:cut('ccm1', 'ccm2') c:cut('phones', 'ccm1', { one_way = true })",
	"c:cut('ccm1', 'ccm2') c:restart 'ccm2'",
	"c:slow('phones', 'ccm1', '2s')",
	"c:fail_wan 'branch'",
	"c:flap_wan('branch', '3m', '3m')",
	"c:unplug '1001' c:unplug '2001'",
	"c:overload 'ccm1'",
	"c:break_replication 'ccm2' c:lock_database() c:fill_disk()",
	"c:crash_at('ccm1:callmanager', 'CcSetupReq')",
	"c:at('ccm1:callmanager', 'CcSetupReq', 'kill ccm1')",
	"c:skew('ccm1', '-40%')",
};

/* Afterward a call across the WAN works at once, on the primary CallManager, and nothing moves. */
START_TEST(every_fault_and_every_call_ends)
{
	char text[2000];

	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		if (!sweep_takes(i))
			continue;
		snprintf(text, sizeof(text),
			 "strict(false) local c = cluster 'branch-office'\n"
			 "local a, b = c:phone '1001', c:phone '2001'\n"
			 "local app = c:app('ivr', { ctimanagers = { 'ccm2' } })\n"
			 "app:open 'CTIP_6001'\n"
			 "advance '1s' a:call '2001' advance '1s' b:answer()\n"
			 "app:call('CTIP_6001', '1002') advance '1s'\n"
			 "%s\n"
			 "advance '4m'\n"
			 "c:clear_faults()\n"
			 "local m = mark()\n"
			 "a:call '2001'\n"
			 "expect(b, 'StationCallState', { state = 'RingIn' }, within '1s')\n"
			 "b:answer() expect(a, 'MediaStreamStarted', within '1s') a:hangup()\n"
			 "advance '20m'\n"
			 "assert(seen(a, 'StationRegisterAck', from(m)) == 0)\n"
			 "assert(seen(b, 'StationRegisterAck', from(m)) == 0)\n"
			 "c:set_line('CTIP_6001', { ring = 9 })\n"
			 "c:rest()\n",
			 faults[i]);
		scenario_passes(text);
	}
}
END_TEST

START_TEST(a_call_between_applications_ends_with_its_callmanager)
{
	scenario_passes(CLUSTER
			"local app = c:app('ivr', { ctimanagers = { 'ccm3' } })\n"
			"app:open 'CTIP_6001' app:open 'CTIP_6002' advance '1s'\n"
			"app:call('CTIP_6001', '6002') advance '1s'\n"
			"app:answer 'CTIP_6002' advance '1s'\n"
			"local m = mark()\nc:clear_faults()\n"
			"assert(seen(app, 'DeviceInService', { node = 'ccm1' }, from(m)) == 2)\n"
			"m = mark()\nc:clear_faults()\n"
			"assert(seen(app, 'DeviceOutOfService', from(m)) == 0)\n");
}
END_TEST

START_TEST(a_failure_lists_what_is_left)
{
	scenario_ends(PHONES "c:unplug '1001'\nc:clear_faults { timeout = '1s' }\n", SIM_FAILED, 4,
		      "SEP000000000001 is not in service at its primary CallManager");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(every_fault_and_every_call_ends, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(a_call_between_applications_ends_with_its_callmanager,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(a_failure_lists_what_is_left, scenario_set_up, scenario_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_clear_faults", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
