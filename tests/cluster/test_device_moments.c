/* Phones within one turn of a CallManager: what comes while they register, call and leave; and those that
 * have two lines, or none. */
#include "tests/lib/cm_moment.h"
#include "tests/lib/suite.h"

#include <stdlib.h>

static struct cm_cluster k;
static struct db_error err;

#define OK(call) ck_assert_msg((call) == 0, "%s", err.text)
#define NO_LINE	 "SEP0000000000E0"

/* C forwards to 1002 while it is registered nowhere, and has a second line; one phone has none. */
static void up(void)
{
	const struct db_line_spec c = { .index = 1, .dn = "1003", .cfur = "1002" };
	const struct db_line_spec second = { .index = 2, .dn = "1013" };
	const struct db_device_spec none = { .name = NO_LINE,
					     .model = DB_MODEL_7960,
					     .device_pool = "P12" };

	cm_cluster_up(&k);
	OK(db_change_line(k.db, PHONE_C, &c, &err));
	OK(db_add_line(k.db, PHONE_C, &second, &err));
	OK(db_add_device(k.db, &none, &err));
	cm_cluster_start(&k, 3);
	cm_plug_all(&k);
}

static void down(void)
{
	cluster_advance(k.c, SECONDS(1));
	cm_cluster_down(&k);
}

#define SEES(phone, what) CM_SEES(&k, phone, what)

static struct sdl_pid station(const char *phone)
{
	return moment_process(k.c, "ccm1", "StationD", phone, NULL);
}

static void is_lost(const char *phone)
{
	cluster_enqueue(k.c, "ccm1", station(phone), station(phone), SIG_StationKeepAliveTimer,
			NULL);
}

START_TEST(cal_01_a_call_to_a_phone_that_is_just_lost_forwards_or_ends)
{
	const struct sdl_pid lost = station(PHONE_C);
	StationEnblocCall call = STATION_ENBLOC_CALL__INIT;

	call.called_party = (char *)(uintptr_t) "1003";
	cluster_mark(k.c);
	if (_i < 0)
		cm_moment_phone(&k, PHONE_A, SIG_StationEnblocCall, &call);
	else
		is_lost(PHONE_C);
	moment_steps(k.c, "ccm1", abs(_i));
	if (_i < 0)
		is_lost(PHONE_C);
	else
		cm_moment_phone(&k, PHONE_A, SIG_StationEnblocCall, &call);
	cm_moment_rest(&k, "ccm1");
	/* Its connection was closed, so it has registered again. */
	ck_assert(!sdl_pid_equal(station(PHONE_C), lost));
	ck_assert_uint_eq(cm_processes(&k, 1, "StationD"), 3);
	/* As one that is registered nowhere; or it rang, and does not any more. */
	if (cm_legs_in(&k, 1, "call_received7") == 1)
		SEES(PHONE_B, RingIn);
	else
		ck_assert_uint_eq(cm_legs_in(&k, 1, "call_delivered4"), 0);
	cm_hang_up(&k, PHONE_A);
	cm_hang_up(&k, PHONE_A);
	ck_assert_uint_eq(cm_legs(&k, 1), 0);
}
END_TEST

START_TEST(cal_03_a_phone_that_is_lost_as_it_asks_somebody_leaves_no_call)
{
	CtiLineCallToReq req = CTI_LINE_CALL_TO_REQ__INIT;

	cm_open(&k, 1, 1, PHONE_B, MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
	cm_open_line(&k, 1, "1002", CTIERR_SUCCESS);
	cm_press(&k, PHONE_B, "call", "1001");
	req.ci = cm_new_call(&k, 1, CTI_CALL_STATE__DIALTONE);
	SEES(PHONE_A, RingIn);
	cm_press(&k, PHONE_A, "answer", NULL);
	SEES(PHONE_B, Connected);
	cluster_advance(k.c, SECONDS(1));
	req.async_response = CM_MOMENT_ASYNC;
	req.destination = (char *)(uintptr_t) "1004";
	cluster_mark(k.c);
	cluster_enqueue(k.c, "ccm1", cm_moment_ctim1, station(PHONE_B),
			SIG_CtiLineCallTransferSetupReq, &req);
	moment_steps(k.c, "ccm1", _i);
	is_lost(PHONE_B);
	cm_moment_answer(&k, "ccm1", SIG_CtiLineCallTransferSetupReq);
	cluster_advance(k.c, SECONDS(2));
	cm_hang_up(&k, PHONE_A);
	ck_assert_uint_eq(cm_legs(&k, 1) + cm_legs(&k, 3), 0);
}
END_TEST

/* Whose other side goes on hook, or is sent on, while the line is asked for the second call. */
START_TEST(a_consult_call_for_a_call_that_is_over_or_leaves_is_not_made)
{
	CtiLineCallToReq req = CTI_LINE_CALL_TO_REQ__INIT;
	CtiLineCallRedirectReq redirect = CTI_LINE_CALL_REDIRECT_REQ__INIT;

	cm_open(&k, 1, 1, PHONE_B, MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
	cm_open_line(&k, 1, "1002", CTIERR_SUCCESS);
	cm_press(&k, PHONE_A, "call", "1002");
	SEES(PHONE_B, RingIn);
	cm_press(&k, PHONE_B, "answer", NULL);
	SEES(PHONE_A, Connected);
	cluster_advance(k.c, SECONDS(1));
	req.ci = redirect.ci = k.driver[1].ci;
	req.async_response = CM_MOMENT_ASYNC;
	req.destination = (char *)(uintptr_t) "1004";
	redirect.async_response = CM_MOMENT_ASYNC + 1;
	redirect.destination = (char *)(uintptr_t) "1003";
	cluster_mark(k.c);
	cluster_enqueue(k.c, "ccm1", cm_moment_ctim1, station(PHONE_B),
			SIG_CtiLineCallTransferSetupReq, &req);
	moment_steps(k.c, "ccm1", _i / 2);
	if (_i % 2) {
		cluster_enqueue(k.c, "ccm1", cm_moment_ctim1, station(PHONE_B),
				SIG_CtiLineCallRedirectReq, &redirect);
	} else {
		StationHook hook = STATION_HOOK__INIT;

		cm_moment_phone(&k, PHONE_A, SIG_StationOnHook, &hook);
	}
	cm_moment_answer(&k, "ccm1", SIG_CtiLineCallTransferSetupReq);
	cluster_advance(k.c, SECONDS(1));
	for (int round = 0; round < 2; round++) {
		cm_hang_up(&k, PHONE_A);
		cm_hang_up(&k, PHONE_B);
		cm_hang_up(&k, PHONE_C);
	}
	ck_assert_uint_eq(cm_legs(&k, 1) + cm_legs(&k, 3), 0);
}
END_TEST

/* A call for its second line comes as it asks to go: it stays with both. */
START_TEST(cmf_15_a_phone_that_would_leave_stays_with_both_lines_if_a_call_comes_to_one)
{
	StationUnregister leaves = STATION_UNREGISTER__INIT;
	StationEnblocCall call = STATION_ENBLOC_CALL__INIT;

	call.called_party = (char *)(uintptr_t) "1013";
	cluster_mark(k.c);
	cm_moment_phone(&k, PHONE_A, SIG_StationEnblocCall, &call);
	moment_steps(k.c, "ccm1", _i);
	cm_moment_phone(&k, PHONE_C, SIG_StationUnregister, &leaves);
	cm_moment_rest(&k, "ccm1");
	if (cm_legs_in(&k, 1, "call_received7")) {
		cm_hang_up(&k, PHONE_A);
		cm_press(&k, PHONE_A, "call", "1003");
		SEES(PHONE_C, RingIn);
	} else {
		ck_assert_uint_eq(cm_processes(&k, 1, "StationD"), 2);
	}
	cm_hang_up(&k, PHONE_A);
	cm_hang_up(&k, PHONE_A);
	ck_assert_uint_eq(cm_legs(&k, 1), 0);
}
END_TEST

START_TEST(a_phone_without_a_line_registers_and_leaves)
{
	StationUnregister leaves = STATION_UNREGISTER__INIT;
	unsigned before = cm_processes(&k, 1, "StationD");

	cm_plug(&k, NO_LINE);
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_eq(cm_processes(&k, 1, "StationD"), before + 1);
	cluster_mark(k.c);
	cm_moment_phone(&k, NO_LINE, SIG_StationUnregister, &leaves);
	cluster_turn(k.c, "ccm1");
	ck_assert_uint_eq(
		cluster_count_signal(k.c, "phones", NO_LINE, SIG_StationUnregisterAck, NULL, NULL),
		1);
	ck_assert_uint_eq(cm_processes(&k, 1, "StationD"), before);
}
END_TEST

static void registers_from_nowhere(const char *phone, uint8_t door)
{
	struct sdl_pid from = { .node = 109, .type = 10, .app = SDL_APP_PHONES, .inst = 1 };
	struct sdl_pid to = { .node = 1, .type = door, .app = SDL_APP_CALLMANAGER, .inst = 1 };
	StationRegister reg = STATION_REGISTER__INIT;

	reg.device_name = (char *)(uintptr_t)phone;
	cluster_enqueue(k.c, "ccm1", from, to, SIG_StationRegister, &reg);
	cm_moment_rest(&k, "ccm1");
}

START_TEST(a_phone_whose_program_has_gone_before_it_is_registered_is_registered_nowhere)
{
	unsigned before = cm_processes(&k, 1, "StationD");

	registers_from_nowhere(NO_LINE, CM_STATION_INIT);
	ck_assert_uint_eq(cm_processes(&k, 1, "StationD"), before);
}
END_TEST

START_TEST(a_bridge_whose_program_has_gone_before_it_is_registered_is_no_bridge)
{
	uint32_t list[2] = { 0 }, first;

	registers_from_nowhere("CFB_9", CM_MEDIA_RESOURCE_MANAGER);
	cm_open(&k, 1, 1, PHONE_B, MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
	cm_open_line(&k, 1, "1002", CTIERR_SUCCESS);
	cm_press(&k, PHONE_A, "call", "1002");
	SEES(PHONE_B, RingIn);
	cm_press(&k, PHONE_B, "answer", NULL);
	SEES(PHONE_A, Connected);
	first = k.driver[1].ci;
	cm_press(&k, PHONE_B, "hold", NULL);
	SEES(PHONE_B, Hold);
	cm_press(&k, PHONE_B, "call", "1003");
	list[0] = cm_new_call(&k, 1, CTI_CALL_STATE__DIALTONE);
	SEES(PHONE_C, RingIn);
	cm_press(&k, PHONE_C, "answer", NULL);
	SEES(PHONE_B, Connected);
	cm_others(&k, 1, SIG_CtiLineCallJoinReq, first, list, CTIERR_NO_CONFERENCE_BRIDGE);
	cm_hang_up(&k, PHONE_A);
	cm_hang_up(&k, PHONE_B);
	cm_hang_up(&k, PHONE_B);
}
END_TEST

START_TEST(dev_12_data_of_a_phone_that_are_too_long_reach_nobody)
{
	static uint8_t bytes[2001];
	StationDeviceData data = STATION_DEVICE_DATA__INIT;

	cm_open(&k, 1, 1, PHONE_A, MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
	cluster_advance(k.c, MS(100));
	data.data.data = bytes;
	data.data.len = sizeof bytes - (size_t)_i;
	cluster_mark(k.c);
	cm_moment_phone(&k, PHONE_A, SIG_StationDeviceToUserData, &data);
	cm_moment_rest(&k, "ccm1");
	ck_assert_uint_eq(cm_moment_told(&k, SIG_CtiDeviceDataPassThroughNotify), (unsigned)_i);
}
END_TEST

/* Those of the line that is opened, not of the other one. */
START_TEST(ctf_03_the_snapshot_of_a_line_has_its_own_calls)
{
	cm_press(&k, PHONE_A, "call", "1013");
	SEES(PHONE_C, RingIn);
	cm_press(&k, PHONE_B, "call", "1003");
	cluster_advance(k.c, SECONDS(1));
	cm_open(&k, 1, 1, PHONE_C, MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
	cluster_advance(k.c, MS(100));
	cm_open_line(&k, 1, "1003", CTIERR_SUCCESS);
	cluster_advance(k.c, MS(100));
	ck_assert_uint_eq(cm_moment_told(&k, SIG_CtiExistingCallNotify), 1);
	ck_assert_uint_eq(cm_moment_told(&k, SIG_CtiExistingCallCompletedNotify), 1);
	cm_hang_up(&k, PHONE_A);
	cm_hang_up(&k, PHONE_B);
}
END_TEST

START_TEST(cal_06_of_two_who_watch_a_line_the_one_that_closes_it_hears_no_more)
{
	CtiLineCloseLineReq req = CTI_LINE_CLOSE_LINE_REQ__INIT;

	for (unsigned ctim = 1; ctim <= 2; ctim++) {
		cm_open(&k, ctim, 1, PHONE_A, MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
		cm_open_line(&k, ctim, "1001", CTIERR_SUCCESS);
	}
	req.dn = (char *)(uintptr_t) "1001";
	cm_ask(&k, 1, SIG_CtiLineCloseLineReq, &req, CTIERR_SUCCESS);
	cm_press(&k, PHONE_B, "call", "1001");
	cm_new_call(&k, 2, CTI_CALL_STATE__OFFERING);
	ck_assert_uint_eq(cm_moment_told(&k, SIG_CtiNewCallNotify), 0);
	cm_hang_up(&k, PHONE_B);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, up, down)

#define CASES(t, from, to)                                                                         \
	{                                                                                          \
		.name = #t, .test = (t), .setup = up, .teardown = down, .loop_from = (from),       \
		.loop_to = (to)                                                                    \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASES(cal_01_a_call_to_a_phone_that_is_just_lost_forwards_or_ends, -12, 12),
		CASES(cal_03_a_phone_that_is_lost_as_it_asks_somebody_leaves_no_call, 0, 14),
		CASES(a_consult_call_for_a_call_that_is_over_or_leaves_is_not_made, 0, 16),
		CASES(cmf_15_a_phone_that_would_leave_stays_with_both_lines_if_a_call_comes_to_one,
		      0, 16),
		CASE(a_phone_without_a_line_registers_and_leaves),
		CASE(a_phone_whose_program_has_gone_before_it_is_registered_is_registered_nowhere),
		CASE(a_bridge_whose_program_has_gone_before_it_is_registered_is_no_bridge),
		CASES(dev_12_data_of_a_phone_that_are_too_long_reach_nobody, 0, 2),
		CASE(ctf_03_the_snapshot_of_a_line_has_its_own_calls),
		CASE(cal_06_of_two_who_watch_a_line_the_one_that_closes_it_hears_no_more),
	};

	return suite_main(argc, argv, "cluster/test_device_moments", cases,
			  sizeof cases / sizeof cases[0]);
}
