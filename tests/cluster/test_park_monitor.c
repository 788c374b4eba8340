/* What applications are told of park numbers, as CallManagers tell it and as it is asked for: the
 * CTIManager alone. */
#include "tests/lib/cti_fixture.h"
#include "tests/lib/suite.h"

#include <stdio.h>

#include "callmanager/base/process.h"
#include "common/base/cause.h"
#include "common/msg/address.h"

#define PARKS 1 /* of the event filter */

static void filter(uint32_t seq, uint32_t bits)
{
	ProviderChangeEventFilter req = PROVIDER_CHANGE_EVENT_FILTER__INIT;

	req.seq = seq;
	req.filter = bits;
	app_send(1, SIG_ProviderChangeEventFilter, &req);
}

/* Application 1 may know of park numbers, and has asked for them. */
static void up(void)
{
	cti_fixture_up();
	cluster_start(fx->c, "app1");
	app_provider_open(1, "watcher", "secret");
	ck_assert(app_told(1, "ProviderOpenCompleted"));
	app_forget(1);
	filter(2, PARKS);
	ck_assert(app_told(1, "Response 2 SUCCESS\n"));
	app_forget(0);
	app_forget(1);
}

static const struct sdl_pid monitor = {
	.node = 1, .type = CTIM_PARK_MONITOR, .app = SDL_APP_CTIMANAGER, .inst = 1
};

/* As that node's ParkManager tells it. existing: its link has just come into service. */
static void ccm_says(uint8_t node, const char *number, ParkStatus status, bool existing)
{
	CtiCallParkNotify notify = CTI_CALL_PARK_NOTIFY__INIT;

	notify.number = (char *)(uintptr_t)number;
	notify.status = status;
	notify.has_existing = notify.existing = existing;
	cluster_enqueue(fx->c, "cti1", cm_singleton(node, CM_PARK_MANAGER), monitor,
			SIG_CtiCallParkNotify, &notify);
	cluster_turn(fx->c, "cti1");
}

static void parks(uint8_t node, const char *number)
{
	ccm_says(node, number, PARK_STATUS__CALLPARK, false);
}

START_TEST(grp_02_each_change_of_a_park_number_is_told_once)
{
	parks(1, "8801");
	parks(2, "8801"); /* each node has numbers of its own */
	ccm_says(1, "8801", PARK_STATUS__CALLPARK, true);
	ccm_says(1, "8801", PARK_STATUS__CALLUNPARK, false);
	ccm_says(1, "8801", PARK_STATUS__CALLUNPARK, false);
	ccm_says(2, "8801", PARK_STATUS__CALLPARKREMINDER, false);
	parks(1, "8801");
	cluster_advance(fx->c, MS(100));
	app_told_exactly(1, "now 8801 at 1 parked\nnow 8801 at 2 parked\nnow 8801 at 1 unparked\n"
			    "now 8801 at 2 reminded\nnow 8801 at 1 parked\n");
	app_told_exactly(0, "");
}
END_TEST

START_TEST(grp_02_who_asks_later_is_told_what_is_parked)
{
	filter(3, 0);
	ck_assert(app_told(1, "Response 3 SUCCESS\n"));
	parks(1, "8801");
	parks(1, "8802");
	parks(2, "8820");
	ccm_says(1, "8801", PARK_STATUS__CALLUNPARK, false);
	cluster_advance(fx->c, MS(100));
	app_forget(1);
	filter(4, PARKS);
	ck_assert(app_told(1, "at 2 parked\n"));
	app_told_exactly(1, "Response 4 SUCCESS\nexisting 8802 at 1 parked\n"
			    "existing 8820 at 2 parked\n");
	app_forget(1);
	filter(5, PARKS); /* and again, as often as it asks */
	ck_assert(app_told(1, "existing 8802 at 1 parked\nexisting 8820 at 2 parked\n"));
}
END_TEST

START_TEST(grp_02_cmf_04_calls_that_were_parked_at_a_node_end_with_it)
{
	char told[100];

	parks(1, "8801");
	parks(2, "8820");
	parks(2, "8821");
	cluster_advance(fx->c, MS(100));
	app_forget(1);
	cluster_kill(fx->c, "ccm2");
	cluster_advance(fx->c, SECONDS(1));
	snprintf(told, sizeof(told), "now 8820 at 2 unparked %u\nnow 8821 at 2 unparked %u\n",
		 (unsigned)CAUSE_CALL_CALLMANAGER_FAILURE,
		 (unsigned)CAUSE_CALL_CALLMANAGER_FAILURE);
	app_told_exactly(1, told);
	cluster_kill(fx->c, "ccm3"); /* where nothing is parked */
	cluster_advance(fx->c, SECONDS(1));
	app_told_exactly(1, told);
}
END_TEST

START_TEST(grp_09_who_has_asked_for_them_no_more_hears_nothing_of_what_is_on_its_way)
{
	LineParkStatusEvent late = LINE_PARK_STATUS_EVENT__INIT;

	filter(3, 0);
	ck_assert(app_told(1, "Response 3 SUCCESS\n"));
	app_forget(1);
	late.dn = (char *)"8801";
	late.node = 1;
	late.status = PARK_STATUS__CALLPARK;
	cluster_enqueue(fx->c, "cti1", monitor, cluster_process(fx->c, "cti1", "watcher"),
			SIG_LineParkStatus, &late);
	cluster_turn(fx->c, "cti1");
	parks(1, "8802");
	cluster_advance(fx->c, MS(100));
	app_told_exactly(1, "");
}
END_TEST

START_TEST(a_filter_under_the_number_of_another_request_is_refused_and_changes_nothing)
{
	DeviceOpen open = DEVICE_OPEN__INIT;

	open.seq = 3;
	open.device = (char *)"CTIP_9"; /* is being looked up */
	app_send(1, SIG_DeviceOpen, &open);
	filter(3, 0);
	ck_assert(app_told(1, "Response 3 ILLEGAL_MESSAGE_FORMAT\n"));
	app_forget(1);
	parks(1, "8801");
	ck_assert(app_told(1, "now 8801 at 1 parked\n"));
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, up, cti_fixture_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(grp_02_each_change_of_a_park_number_is_told_once),
		CASE(grp_02_who_asks_later_is_told_what_is_parked),
		CASE(grp_02_cmf_04_calls_that_were_parked_at_a_node_end_with_it),
		CASE(grp_09_who_has_asked_for_them_no_more_hears_nothing_of_what_is_on_its_way),
		CASE(a_filter_under_the_number_of_another_request_is_refused_and_changes_nothing),
	};

	return suite_main(argc, argv, "cluster/test_park_monitor", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
