/* What a TAPI application sees when a CallManager fails or returns. Its CTIManager is on ccm3. */
#include <string.h>

#include "tests/lib/tapi_bed.h"

#define assert_node(device, node) ck_assert_str_eq(tsp_node(device), node)

/* Long enough for any failover or return of an idle device. */
#define MOVE_MS 15000

static void cause(const char *command)
{
	tsp_do("%s", command);
	tsp_advance(MOVE_MS);
}

/* The position of a handle's last message, or with an ID, of its last such message. */
static size_t last(uint32_t handle, uint32_t id)
{
	size_t i = tsp->messages_n;

	while (i > 0 &&
	       (tsp->messages[i - 1].m.device != handle || tsp->messages[i - 1].m.id != id))
		i--;
	ck_assert_uint_gt(i, 0);
	return i;
}

START_TEST(cmf_01_cmf_06_ports_and_route_points_move_to_the_next_callmanager)
{
	uint32_t port = tsp_open("6001"), phone = tsp_open_phone("PORT1"), point = tsp_open("5000");

	cause("kill ccm1:callmanager");
	tsp_expect(phone, "SUSPEND RESUME");
	tsp_expect(port, "OUTOFSERVICE INSERVICE");
	tsp_expect(point, "OUTOFSERVICE INSERVICE");
	ck_assert_uint_lt(last(phone, PHONE_STATE), last(port, LINE_LINEDEVSTATE));
	assert_node("PORT1", "ccm2");
	assert_node("RP", "ccm2");
	tsp_answered(port, "1005");
	tsp_do("phone 1006 call 5000");
	tsp_expect(tsp_new_call(point), "OFFERING");
}
END_TEST

START_TEST(cmf_02_a_phone_and_all_its_lines_return_after_its_failover)
{
	uint32_t first = tsp_open("1201"), second = tsp_open("1202"), phone = tsp_open_phone("TWO");

	cause("kill ccm1:callmanager");
	tsp_expect(phone, "SUSPEND RESUME");
	tsp_expect(first, "OUTOFSERVICE INSERVICE");
	tsp_expect(second, "OUTOFSERVICE INSERVICE");
	tsp_placed(second, "1005");
}
END_TEST

START_TEST(cmf_03_a_phone_that_has_not_failed_over_stays_suspended)
{
	uint32_t line = tsp_open("1001"), phone = tsp_open_phone("SEP1001");

	tsp_do("unplug 1001");
	cause("kill ccm1:callmanager");
	tsp_advance(300000);
	tsp_expect(phone, "SUSPEND");
	tsp_expect(line, "OUTOFSERVICE");
	cause("plug 1001");
	tsp_expect(phone, "RESUME");
	tsp_expect(line, "INSERVICE");
}
END_TEST

START_TEST(cmf_04_requests_fail_and_calls_end_before_the_line_goes_out_of_service)
{
	uint32_t line = tsp_open("6001"), call = tsp_answered(line, "1005"), other;
	int32_t hold;

	tsp_do("kill ccm2:callmanager");
	tsp_do("freeze ccm1:callmanager");
	hold = tapi_act(tapi, TAPI_HOLD, call, "");
	ck_assert_str_eq(tsp_result(hold), "no reply");
	tsp_do("kill ccm1:callmanager");
	tsp_fails(hold, LINEERR_OPERATIONFAILED);
	tsp_logged("CLUSTER_LINK_FAILURE");
	tsp_expect(call, "DISCONNECTED:TEMPFAILURE IDLE");
	tsp_expect(line, "OUTOFSERVICE");
	ck_assert_uint_lt(last(call, LINE_CALLSTATE), last(line, LINE_LINEDEVSTATE));
	tsp_fails(tapi_make_call(tapi, line, "3001", &other), LINEERR_RESOURCEUNAVAIL);
	tsp_fails(tapi_act(tapi, TAPI_DROP, call, ""), LINEERR_INVALCALLSTATE);
	tsp_ok(tapi_deallocate(tapi, call));
	tsp_expect(0, "");
}
END_TEST

START_TEST(cmf_05_cmf_10_devices_wait_for_a_member_of_their_group)
{
	uint32_t port = tsp_open("6001"), line = tsp_open("1001"), phone = tsp_open_phone("PORT1");

	tsp_do("kill ccm2:callmanager");
	tsp_do("kill ccm1:callmanager");
	tsp_advance(600000);
	tsp_expect(port, "OUTOFSERVICE");
	tsp_expect(line, "OUTOFSERVICE");
	tsp_expect(phone, "SUSPEND");
	cause("start ccm2:callmanager");
	tsp_expect(port, "INSERVICE");
	tsp_expect(line, "INSERVICE");
	tsp_expect(phone, "RESUME");
	tsp_answered(port, "1005");
}
END_TEST

START_TEST(cmf_05_a_line_can_be_opened_while_no_callmanager_is_available)
{
	uint32_t port;

	tsp_do("kill ccm2:callmanager");
	tsp_do("kill ccm1:callmanager");
	port = tsp_open_with(tsp_params("6001"));
	tsp_expect(port, "");
	cause("start ccm1:callmanager");
	tsp_expect(port, "INSERVICE");
	tsp_answered(port, "1005");
}
END_TEST

START_TEST(cmf_06_a_change_of_the_cause_is_not_another_message)
{
	uint32_t port = tsp_open("6001"), phone = tsp_open_phone("PORT1");

	tsp_do("freeze ccm2:callmanager");
	cause("kill ccm1:callmanager");
	tsp_expect(port, "OUTOFSERVICE");
	tsp_expect(phone, "SUSPEND");
}
END_TEST

START_TEST(cmf_07_cmf_15_idle_devices_return_to_their_first_callmanager)
{
	uint32_t port = tsp_open("6001"), line = tsp_open("1001"),
		 phone = tsp_open_phone("SEP1001");

	cause("kill ccm1:callmanager");
	tsp_forget();
	cause("start ccm1:callmanager");
	tsp_expect(port, "OUTOFSERVICE INSERVICE");
	tsp_advance(60000); /* a phone returns at its next poll */
	tsp_expect(line, "OUTOFSERVICE INSERVICE");
	tsp_expect(phone, "SUSPEND RESUME");
	assert_node("PORT1", "ccm1");
	assert_node("SEP1001", "ccm1");
}
END_TEST

START_TEST(cmf_08_cmf_15_a_device_with_a_call_stays_until_the_call_ends)
{
	uint32_t port, line, call;

	cause("kill ccm1:callmanager");
	port = tsp_open("6001");
	line = tsp_open("1001");
	call = tsp_answered(port, "1001");
	tsp_ok(tapi_act(tapi, TAPI_HOLD, call, ""));
	tsp_forget();
	cause("start ccm1:callmanager");
	tsp_advance(300000);
	tsp_expect(port, "");
	tsp_expect(line, "");
	tsp_expect(call, "");
	cause("phone 1001 hangup");
	tsp_expect(port, "OUTOFSERVICE INSERVICE");
	tsp_expect(line, "OUTOFSERVICE INSERVICE");
}
END_TEST

START_TEST(cmf_09_a_route_point_that_is_never_idle_keeps_working)
{
	static const char *const callers[] = { "1005", "1006" };
	uint32_t point, call = 0;

	cause("kill ccm1:callmanager");
	point = tsp_open("5000");
	for (int i = 0; i < 6; i++) {
		uint32_t previous = call;

		tsp_do("phone %s call 5000", callers[i % 2]);
		call = tsp_new_call(point);
		tsp_ok(tapi_act(tapi, TAPI_ACCEPT, call, ""));
		if (previous)
			tsp_do("phone %s hangup", callers[(i + 1) % 2]);
		else
			tsp_do("start ccm1:callmanager");
		tsp_advance(MOVE_MS);
		tsp_expect(point, "");
	}
	assert_node("RP", "ccm2");
}
END_TEST

START_TEST(cmf_11_a_port_that_every_callmanager_refuses_is_closed)
{
	uint32_t port = tsp_open("6001"), phone = tsp_open_phone("PORT1"), call;

	tsp_do("admin add parameter callmanager 'Maximum Number of Registered Devices' 1");
	tsp_do("restart ccm2:callmanager");
	tsp_do("set-group far ccm2");
	tsp_do("reset FAR");
	tsp_advance(MOVE_MS);
	cause("kill ccm1:callmanager");
	tsp_expect(port, "OUTOFSERVICE LINE_CLOSE");
	tsp_expect(phone, "SUSPEND PHONE_CLOSE");
	tsp_fails(tapi_make_call(tapi, port, "1005", &call), LINEERR_INVALLINEHANDLE);
	tsp_fails(tapi_close(tapi, TAPI_PHONE, phone), PHONEERR_INVALPHONEHANDLE);
	tsp_do("admin remove parameter callmanager 'Maximum Number of Registered Devices'");
	cause("start ccm1:callmanager");
	assert_node("PORT1", "");
	tsp_open("6001");
}
END_TEST

START_TEST(cmf_12_a_failure_is_detected_within_its_bound)
{
	static const struct {
		const char *fault;
		int silent_ms, bound_ms;
	} rows[] = {
		{ "term ccm1:callmanager", 0, 100 },
		{ "kill ccm1:callmanager", 0, 100 },
		{ "freeze ccm1:callmanager", 1500, 4100 },
		{ "cut ccm1 ccm3", 1500, 4100 },
	};
	uint32_t port = tsp_open("6001");

	tsp_do("%s", rows[_i].fault);
	tsp_advance(rows[_i].silent_ms);
	if (rows[_i].silent_ms)
		tsp_expect(port, "");
	tsp_advance(rows[_i].bound_ms - rows[_i].silent_ms);
	ck_assert_uint_eq(tsp_take_one(port, LINE_LINEDEVSTATE).param1, LINEDEVSTATE_OUTOFSERVICE);
}
END_TEST

START_TEST(cmf_13_devices_of_other_callmanagers_are_unaffected)
{
	uint32_t line = tsp_open("3001"), phone = tsp_open_phone("FAR"), near = tsp_open("1001"),
		 call;

	tsp_ok(tapi_make_call(tapi, line, "", &call));
	tsp_expect(call, "DIALTONE");
	tsp_do("kill ccm1:callmanager");
	tsp_advance(5000);
	tsp_expect(near, "OUTOFSERVICE INSERVICE");
	tsp_expect(line, "");
	tsp_expect(phone, "");
	tsp_ok(tapi_act(tapi, TAPI_DIAL, call, "1005"));
	tsp_state(call, "RINGBACK");
}
END_TEST

START_TEST(cmf_14_a_port_returns_at_once_and_a_phone_after_its_preserved_call)
{
	uint32_t port = tsp_open("6001"), line = tsp_open("1001");
	uint32_t on_port = tsp_answered(port, "1005"), on_phone = tsp_answered(line, "1006");

	tsp_do("kill ccm1:callmanager");
	tsp_advance(1000);
	tsp_state(on_port, "IDLE");
	tsp_state(on_phone, "IDLE");
	tsp_expect(port, "OUTOFSERVICE INSERVICE");
	tsp_answered(port, "3001");
	tsp_advance(60000);
	tsp_expect(line, "OUTOFSERVICE");
	cause("phone 1001 hangup");
	tsp_expect(line, "INSERVICE");
}
END_TEST

/* Cisco's guide, LINE_CALLSTATE: on a line that is in service, the application must drop a call that
 * is disconnected with TEMPFAILURE. */
START_TEST(cal_04_cal_05_a_preserved_call_is_disconnected_until_it_is_dropped)
{
	static const char *const parties[][3] = { { "3001", "1005", "ccm1" },
						  { "6001", "3001", "ccm3" },
						  { "1301", "3001", "ccm3" } };
	uint32_t line = tsp_open(parties[_i][0]), call = tsp_answered(line, parties[_i][1]);

	tsp_do("kill %s:callmanager", parties[_i][2]);
	tsp_advance(MOVE_MS);
	tsp_expect(line, "");
	tsp_expect(call, "DISCONNECTED:TEMPFAILURE");
	tsp_fails(tapi_act(tapi, TAPI_HOLD, call, ""), LINEERR_INVALCALLSTATE);
	cause("kill ccm3:ctimanager");
	tsp_expect(call, "IDLE");
	call = tsp_new_call(line);
	tsp_expect(call, "DISCONNECTED:TEMPFAILURE");
	ck_assert_str_eq(tsp_call(call)->parties[TAPI_CONNECTED].number, parties[_i][1]);
	tsp_ok(tapi_act(tapi, TAPI_DROP, call, ""));
	tsp_expect(call, "IDLE");
}
END_TEST

START_TEST(cmf_17_a_call_that_a_resumed_callmanager_still_has_must_be_dropped)
{
	uint32_t port = tsp_open("6001"), call = tsp_answered(port, "1005");

	cause("freeze ccm1:callmanager");
	tsp_expect(call, "DISCONNECTED:TEMPFAILURE IDLE");
	tsp_advance(90000); /* the phone gives up its CallManager */
	tsp_try("phone 1005 hangup");
	cause("thaw ccm1:callmanager");
	call = tsp_new_call(port);
	tsp_state(call, "DISCONNECTED");
	tsp_ok(tapi_act(tapi, TAPI_DROP, call, ""));
	tsp_state(call, "IDLE");
}
END_TEST

START_TEST(cmf_16_a_port_whose_target_fails_while_it_rehomes_stays_open)
{
	uint32_t port = tsp_open("6001"), target = tsp_open("3001");

	tsp_do("set-line PORT1 --cfna 3001");
	cause("kill ccm1:callmanager");
	tsp_do("phone 1005 offhook"); /* so that it stays on ccm2 */
	tsp_forget();
	tsp_do("at ccm3:ctimanager CtiDeviceOpenDeviceReq 'freeze ccm1:callmanager' --moment "
	       "before-sent");
	tsp_do("start ccm1:callmanager");
	tsp_advance(1000);
	tsp_expect(port, "OUTOFSERVICE");
	tsp_do("phone 1005 dial 6001");
	ck_assert_uint_eq(tsp_call(tsp_new_call(target))->reason, LINECALLREASON_FWDNOANSWER);
	cause("kill ccm1:callmanager");
	tsp_expect(port, "INSERVICE");
	assert_node("PORT1", "ccm2");
	tsp_answered(port, "1006");
	tsp_expect(port, "");
}
END_TEST

START_TEST(cmf_17_a_port_follows_a_partition_and_returns_when_it_heals)
{
	uint32_t port = tsp_open("6001"), call;

	tsp_do("cut ccm1 ccm2");
	cause("cut ccm1 ccm3");
	tsp_expect(port, "OUTOFSERVICE INSERVICE");
	call = tsp_answered(port, "3001");
	tsp_do("heal ccm1 ccm2");
	cause("heal ccm1 ccm3");
	tsp_expect(call, "");
	tsp_expect(port, "");
	cause("phone 3001 hangup");
	tsp_expect(port, "OUTOFSERVICE INSERVICE");
	tsp_answered(port, "1005");
	tsp_expect(port, "");
}
END_TEST

START_TEST(cmf_18_applications_on_two_ctimanagers_see_the_same_call_after_a_failover)
{
	struct tsp_process *first = tsp, *second;
	struct tapi_open_params watch;
	uint32_t port = tsp_open("6001"), watched, id;

	second = tsp_new("other", "other", "ccm2");
	tsp_initialize();
	watch = tsp_params("6001");
	watch.media_modes = LINEMEDIAMODE_INTERACTIVEVOICE;
	watched = tsp_open_with(watch);
	tsp_expect(watched, "INSERVICE");
	cause("kill ccm1:callmanager");
	tsp_expect(watched, "OUTOFSERVICE INSERVICE");
	tsp_select(first);
	id = tsp_call(tsp_answered(port, "1005"))->id;
	tsp_select(second);
	ck_assert_uint_eq(tsp_call(tsp_new_call(watched))->id, id);
}
END_TEST

START_TEST(forwarding_survives_a_failover)
{
	uint32_t line = tsp_open("1001");
	struct tapi_open *open;

	tsp_ok(tapi_forward(tapi, line, "1005"));
	cause("kill ccm1:callmanager");
	tsp_ok(tapi_opened(tapi, TAPI_LINE, line, &open));
	ck_assert_str_eq(open->line->forward, "1005");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		TSP_CASE(cmf_01_cmf_06_ports_and_route_points_move_to_the_next_callmanager),
		TSP_CASE(cmf_02_a_phone_and_all_its_lines_return_after_its_failover),
		TSP_CASE(cmf_03_a_phone_that_has_not_failed_over_stays_suspended),
		TSP_CASE(cmf_04_requests_fail_and_calls_end_before_the_line_goes_out_of_service),
		TSP_CASE(cmf_05_cmf_10_devices_wait_for_a_member_of_their_group),
		TSP_CASE(cmf_05_a_line_can_be_opened_while_no_callmanager_is_available),
		TSP_CASE(cmf_06_a_change_of_the_cause_is_not_another_message),
		TSP_CASE(cmf_07_cmf_15_idle_devices_return_to_their_first_callmanager),
		TSP_CASE(cmf_08_cmf_15_a_device_with_a_call_stays_until_the_call_ends),
		TSP_CASE(cmf_09_a_route_point_that_is_never_idle_keeps_working),
		TSP_CASE(cmf_11_a_port_that_every_callmanager_refuses_is_closed),
		TSP_LOOP(cmf_12_a_failure_is_detected_within_its_bound, tsp_start, 4),
		TSP_CASE(cmf_13_devices_of_other_callmanagers_are_unaffected),
		TSP_CASE(cmf_14_a_port_returns_at_once_and_a_phone_after_its_preserved_call),
		TSP_LOOP(cal_04_cal_05_a_preserved_call_is_disconnected_until_it_is_dropped,
			 tsp_start, 3),
		TSP_CASE(cmf_17_a_call_that_a_resumed_callmanager_still_has_must_be_dropped),
		TSP_CASE(cmf_16_a_port_whose_target_fails_while_it_rehomes_stays_open),
		TSP_CASE(cmf_17_a_port_follows_a_partition_and_returns_when_it_heals),
		TSP_CASE(cmf_18_applications_on_two_ctimanagers_see_the_same_call_after_a_failover),
		TSP_CASE(forwarding_survives_a_failover),
	};

	return suite_main(argc, argv, "cluster/test_tapi_callmanager", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
