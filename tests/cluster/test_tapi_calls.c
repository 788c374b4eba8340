/* Two-party calls through TAPI. Sequences and parties follow the message sequence charts of Cisco's
 * TAPI Developers Guide. */
#include <string.h>

#include "tests/lib/tapi_bed.h"

#define act(action, call) tapi_act(tapi, TAPI_##action, call, "")

START_TEST(a_call_dialed_on_the_phone_is_reported_step_by_step)
{
	uint32_t line = tsp_open("1001"), call;
	struct tapi_message first;

	tsp_do("phone 1001 offhook");
	call = tsp_new_call(line);
	first = tsp_take_one(call, LINE_CALLSTATE);
	ck_assert_uint_eq(first.param1, LINECALLSTATE_DIALTONE);
	ck_assert_uint_eq(first.param2, LINEDIALTONEMODE_UNAVAIL);
	ck_assert_uint_eq(first.param3, LINECALLPRIVILEGE_OWNER);
	tsp_info(call, "OUTBOUND DIRECT caller=1001");
	ck_assert_uint_eq(tsp_call(call)->parties[TAPI_CALLED].flags, LINECALLPARTYID_UNKNOWN);

	tsp_do("phone 1001 dial 1002");
	tsp_expect(call, "DIALING PROCEEDING RINGBACK");
	ck_assert(tsp_changes(call) & LINECALLINFOSTATE_CALLEDID);
	tsp_info(call, "OUTBOUND DIRECT caller=1001 called=1002");

	tsp_do("phone 1002 answer");
	tsp_expect(call, "CONNECTED");
	ck_assert_uint_eq(tsp_changes(call), LINECALLINFOSTATE_CONNECTEDID);
	tsp_info(call, "OUTBOUND DIRECT caller=1001 called=1002 connected=1002");
	ck_assert_str_eq(tsp_call(call)->parties[TAPI_CONNECTED].name, "B\xc3\xbcro \"2\"");
	ck_assert_uint_eq(tsp_call(call)->parties[TAPI_CONNECTED].flags,
			  LINECALLPARTYID_ADDRESS | LINECALLPARTYID_NAME);

	tsp_do("phone 1002 hangup");
	tsp_expect(call, "DISCONNECTED:NORMAL IDLE");
	tsp_info(call, "OUTBOUND DIRECT caller=1001 called=1002 connected=1002");
}
END_TEST

START_TEST(a_call_is_made_answered_held_and_dropped)
{
	uint32_t a = tsp_open("1001"), b = tsp_open("1002"), out, in;

	tsp_ok(tapi_make_call(tapi, a, "1002", &out));
	tsp_expect(a, "");
	tsp_expect(out, "DIALTONE DIALING PROCEEDING RINGBACK");
	in = tsp_new_call(b);
	tsp_expect(in, "OFFERING ACCEPTED");
	tsp_info(in, "INTERNAL DIRECT caller=1001 called=1002");
	ck_assert_str_eq(tsp_call(in)->parties[TAPI_CALLER].name, "Front Desk");
	ck_assert_uint_ne(tsp_call(in)->id, 0);
	ck_assert_uint_eq(tsp_call(in)->id, tsp_call(out)->id);

	tsp_ok(act(ANSWER, in));
	tsp_info(in, "INTERNAL DIRECT caller=1001 called=1002 connected=1001");
	ck_assert_str_eq(tsp_call(in)->app_name, "ivr");
	tsp_ok(act(HOLD, in));
	tsp_ok(act(UNHOLD, in));
	tsp_ok(act(DROP, in));
	tsp_expect(in, "CONNECTED ONHOLD CONNECTED DISCONNECTED:NORMAL IDLE");
	tsp_expect(out, "CONNECTED DISCONNECTED:NORMAL IDLE");
	tsp_ok(tapi_deallocate(tapi, in));
	tsp_fails(tapi_deallocate(tapi, in), LINEERR_INVALCALLHANDLE);
}
END_TEST

START_TEST(a_sip_phone_is_controlled_in_the_same_way)
{
	uint32_t line = tsp_open("1301"), call = tsp_placed(line, "1005");

	tsp_info(call, "OUTBOUND DIRECT caller=1301 called=1005 connected=1005");
	tsp_ok(act(HOLD, call));
	tsp_ok(act(UNHOLD, call));
	tsp_ok(act(DROP, call));
	tsp_expect(call, "ONHOLD CONNECTED DISCONNECTED:NORMAL IDLE");
	tsp_info(tsp_answered(line, "1006"),
		 "INTERNAL DIRECT caller=1006 called=1301 connected=1006");
}
END_TEST

/* The topology has no trunk, so this gives the service the bridge's event directly. */
START_TEST(an_external_caller_can_withhold_its_number)
{
	uint32_t line = tsp_open("1001"), call;
	struct tapi_open *open;
	char event[300];

	tsp_ok(tapi_opened(tapi, TAPI_LINE, line, &open));
	snprintf(event, sizeof(event),
		 "{\"event\":\"NewCall\",\"line_handle\":\"%s\",\"call\":\"1|9\","
		 "\"state\":\"OFFERING\",\"calling\":\"anonymous\",\"calling_name\":\"Anonymous\","
		 "\"calling_kind\":%d,\"called\":\"1001\"}\n",
		 open->line->wire, CTI_PARTY_EXTERNAL);
	tapi_receive(tapi, event, strlen(event));
	call = tsp_new_call(line);
	tsp_info(call, "EXTERNAL DIRECT called=1001");
	ck_assert_uint_eq(tsp_call(call)->parties[TAPI_CALLER].flags, LINECALLPARTYID_BLOCKED);
}
END_TEST

START_TEST(a_transfer_of_a_held_call_makes_it_pending)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005"), consult;

	tsp_ok(act(HOLD, call));
	tsp_ok(tapi_setup_transfer(tapi, call, "1006", &consult));
	tsp_expect(call, "ONHOLD ONHOLDPENDTRANSFER");
	ck_assert_uint_ne(tsp_call(consult)->id, tsp_call(call)->id);
}
END_TEST

START_TEST(a_number_can_be_dialed_in_parts)
{
	uint32_t line = tsp_open("1001"), call;

	tsp_ok(tapi_make_call(tapi, line, "", &call));
	tsp_expect(call, "DIALTONE");
	tsp_ok(tapi_act(tapi, TAPI_DIAL, call, "10"));
	tsp_expect(call, "DIALING");
	tsp_ok(tapi_act(tapi, TAPI_DIAL, call, "05"));
	tsp_expect(call, "PROCEEDING RINGBACK");
	tsp_info(call, "OUTBOUND DIRECT caller=1001 called=1005");
}
END_TEST

START_TEST(dialable_strings_are_reduced_to_their_digits)
{
	static const char *const numbers[] = { "T1005",	       "P 10 05", "10-05",
					       "1005^Someone", "1005|7",  "1005\r\n1006" };
	uint32_t line = tsp_open("1001"), call;
	char too_long[300];

	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
		tsp_ok(tapi_make_call(tapi, line, numbers[i], &call));
		tsp_info(call, "OUTBOUND DIRECT caller=1001 called=1005");
		tsp_ok(act(DROP, call));
	}
	memset(too_long, '1', sizeof(too_long) - 1);
	too_long[sizeof(too_long) - 1] = '\0';
	tsp_fails(tapi_make_call(tapi, line, too_long, &call), LINEERR_INVALADDRESS);
	tsp_fails(tapi_make_call(tapi, line, "10\"05\\", &call), LINEERR_INVALADDRESS);
	tsp_expect(line, "");
}
END_TEST

static uint32_t disconnect_mode(uint32_t line, const char *number)
{
	struct tapi_message m;
	uint32_t call;

	tsp_ok(tapi_make_call(tapi, line, number, &call));
	do
		m = tsp_take_one(call, LINE_CALLSTATE);
	while (m.param1 != LINECALLSTATE_DISCONNECTED);
	if (tsp_call(call)->state != LINECALLSTATE_IDLE)
		tsp_ok(act(DROP, call));
	tsp_expect(call, "IDLE");
	return m.param2;
}

/* Cisco's provider has no BUSY state. */
START_TEST(a_failed_call_is_disconnected_with_its_cause)
{
	uint32_t line = tsp_open("1001");

	ck_assert_uint_eq(disconnect_mode(line, "9"), LINEDISCONNECTMODE_BADADDRESS);
	tsp_do("set-line 1005 --busy-trigger 1");
	tsp_do("phone 1006 call 1005");
	ck_assert_uint_eq(disconnect_mode(line, "1005"), LINEDISCONNECTMODE_BUSY);
}
END_TEST

START_TEST(an_unanswered_call_is_dropped_after_its_timeout)
{
	uint32_t line = tsp_open("1001"), call;
	int64_t left_ms = 3000, start = tsp_now_ms();

	ck_assert_int_gt(tapi_make_call(tapi, line, "1005", &call), 0);
	while (tapi_await_answer(tapi, call, &left_ms, 100))
		tsp_advance(100);
	ck_assert_int_eq((tsp_now_ms() - start) / 1000, 3);
	tsp_expect(call, "DIALTONE DIALING PROCEEDING RINGBACK DISCONNECTED:NOANSWER IDLE");

	call = tsp_placed(line, "1006");
	ck_assert(!tapi_await_answer(tapi, call, &left_ms, 100));
	tsp_expect(call, "");
}
END_TEST

START_TEST(a_port_rings_only_after_it_has_accepted)
{
	uint32_t port = tsp_open("6001"), line = tsp_open("1001"), out, in;

	tsp_ok(tapi_set_status_messages(tapi, TAPI_LINE, port, LINEDEVSTATE_RINGING, 0));
	tsp_ok(tapi_make_call(tapi, line, "6001", &out));
	in = tsp_new_call(port);
	tsp_expect(in, "OFFERING");
	tsp_state(out, "PROCEEDING");
	tsp_expect(port, "");
	tsp_ok(act(ACCEPT, in));
	tsp_expect(in, "ACCEPTED");
	tsp_state(out, "RINGBACK");
	tsp_expect(port, "RINGING");
	tsp_fails(act(ACCEPT, in), LINEERR_INVALCALLSTATE);
	tsp_ok(act(DROP, out));
	tsp_state(in, "IDLE");
}
END_TEST

START_TEST(requests_in_the_wrong_state_are_refused)
{
	uint32_t line = tsp_open("1001"), call, other;
	char number[TAPI_NUMBER_SIZE];

	tsp_do("phone 1005 call 1001");
	call = tsp_new_call(line);
	tsp_fails(act(HOLD, call), LINEERR_INVALCALLSTATE);
	tsp_fails(act(UNHOLD, call), LINEERR_INVALCALLSTATE);
	tsp_fails(tapi_act(tapi, TAPI_BLIND_TRANSFER, call, "1006"), LINEERR_INVALCALLSTATE);
	tsp_fails(tapi_park(tapi, call, number), LINEERR_INVALCALLSTATE);
	tsp_fails(tapi_setup_transfer(tapi, call, "", &other), LINEERR_INVALCALLSTATE);
	tsp_fails(tapi_setup_conference(tapi, call, "", &other, &other), LINEERR_INVALCALLSTATE);
	tsp_fails(tapi_prepare_conference(tapi, call, "", &other), LINEERR_INVALCONFCALLHANDLE);
	tsp_ok(act(ANSWER, call));
	tsp_fails(act(ANSWER, call), LINEERR_INVALCALLSTATE);
	tsp_fails(act(UNHOLD, call), LINEERR_INVALCALLSTATE);

	tsp_ok(act(DROP, call));
	for (enum tapi_action action = TAPI_ACCEPT; action <= TAPI_BLIND_TRANSFER; action++)
		tsp_fails(tapi_act(tapi, action, call, "1006"), LINEERR_INVALCALLSTATE);
	ck_assert_uint_eq(tsp_call(call)->state, LINECALLSTATE_IDLE);
	tsp_expect(line, "");
}
END_TEST

START_TEST(a_line_refuses_a_call_beyond_its_maximum)
{
	uint32_t line, call;

	tsp_do("set-line 1001 --busy-trigger 1 --max-calls 1");
	tsp_advance(5000);
	line = tsp_open("1001");
	tsp_ok(act(HOLD, tsp_placed(line, "1005")));
	tsp_fails(tapi_make_call(tapi, line, "1006", &call), LINEERR_CALLUNAVAIL);
}
END_TEST

START_TEST(features_follow_the_state)
{
	uint32_t line = tsp_open("6001"), call, features;
	struct tapi_view *view;

	tsp_do("phone 1005 call 6001");
	call = tsp_new_call(line);
	tsp_ok(tapi_view(tapi, call, &view));
	features = LINECALLFEATURE_ACCEPT | LINECALLFEATURE_ANSWER | LINECALLFEATURE_REDIRECT;
	ck_assert_uint_eq(tapi_call_features(view) & (features | LINECALLFEATURE_HOLD), features);
	tsp_ok(act(ANSWER, call));
	features = LINECALLFEATURE_HOLD | LINECALLFEATURE_BLINDTRANSFER | LINECALLFEATURE_PARK |
		   LINECALLFEATURE_SETUPTRANSFER | LINECALLFEATURE_SETUPCONF |
		   LINECALLFEATURE_GENERATEDIGITS | LINECALLFEATURE_DROP;
	ck_assert_uint_eq(tapi_call_features(view) & (features | LINECALLFEATURE_ANSWER), features);
	tsp_ok(act(DROP, call));
	ck_assert_uint_eq(tapi_call_features(view), 0);
}
END_TEST

START_TEST(a_route_point_redirects_an_offered_call)
{
	uint32_t a = tsp_open("1001"), point = tsp_open("5000"), c = tsp_open("1003"), out, in;

	tsp_ok(tapi_make_call(tapi, a, "5000", &out));
	in = tsp_new_call(point);
	tsp_fails(tapi_act(tapi, TAPI_REDIRECT, in, "9"), LINEERR_INVALADDRESS);
	tsp_expect(in, "OFFERING");
	tsp_changes(out);
	tsp_ok(tapi_act(tapi, TAPI_REDIRECT, in, "1003"));
	tsp_state(in, "IDLE");
	tsp_info(out, "OUTBOUND DIRECT caller=1001 called=5000 redirection=1003 redirecting=5000");
	ck_assert(tsp_changes(out) & LINECALLINFOSTATE_REDIRECTIONID);
	tsp_info(tsp_new_call(c),
		 "INTERNAL REDIRECT caller=1001 called=5000 redirection=1003 redirecting=5000");
	tsp_fails(tapi_make_call(tapi, point, "1005", &out), LINEERR_OPERATIONUNAVAIL);
}
END_TEST

START_TEST(a_blind_transfer_moves_the_other_party)
{
	uint32_t a = tsp_open("1001"), b = tsp_open("1002"), c = tsp_open("1003");
	uint32_t out = tsp_placed(a, "1002"), in = tsp_new_call(b), target;

	tsp_ok(tapi_act(tapi, TAPI_BLIND_TRANSFER, in, "1003"));
	tsp_state(in, "IDLE");
	tsp_state(out, "RINGBACK");
	tsp_info(out, "OUTBOUND DIRECT caller=1001 called=1002 redirection=1003 redirecting=1002");
	target = tsp_new_call(c);
	tsp_ok(act(ANSWER, target));
	tsp_info(out, "OUTBOUND DIRECT caller=1001 called=1002 connected=1003 redirection=1003 "
		      "redirecting=1002");
	ck_assert_uint_eq(tsp_call(target)->reason, LINECALLREASON_TRANSFER);
	ck_assert_str_eq(tsp_call(target)->parties[TAPI_CONNECTED].number, "1001");
	ck_assert_str_eq(tsp_call(target)->parties[TAPI_REDIRECTING].number, "1002");
}
END_TEST

START_TEST(a_consultation_transfer_joins_the_other_two)
{
	uint32_t a = tsp_open("1001"), b = tsp_open("1002"), c = tsp_open("1003");
	uint32_t out = tsp_placed(a, "1002"), in = tsp_new_call(b), consult, target;

	tsp_take(in);
	tsp_ok(tapi_setup_transfer(tapi, in, "", &consult));
	tsp_expect(in, "ONHOLDPENDTRANSFER");
	tsp_expect(consult, "DIALTONE");
	tsp_expect(b, "");
	tsp_fails(tapi_complete_transfer(tapi, in, consult, NULL), LINEERR_INVALCALLSTATE);
	tsp_ok(tapi_act(tapi, TAPI_DIAL, consult, "1003"));
	target = tsp_new_call(c);
	tsp_ok(act(ANSWER, target));
	tsp_ok(tapi_complete_transfer(tapi, in, consult, NULL));
	tsp_state(in, "IDLE");
	tsp_state(consult, "IDLE");
	tsp_state(out, "CONNECTED");
	ck_assert_str_eq(tsp_call(out)->parties[TAPI_CONNECTED].number, "1003");
	ck_assert_str_eq(tsp_call(target)->parties[TAPI_CONNECTED].number, "1001");
	ck_assert_str_eq(tsp_call(target)->parties[TAPI_REDIRECTING].number, "1002");
	ck_assert_uint_eq(tsp_call(target)->id, tsp_call(out)->id);
	ck_assert(tsp_changes(target) & LINECALLINFOSTATE_CALLID);
}
END_TEST

START_TEST(a_transfer_can_be_canceled_and_set_up_again)
{
	uint32_t line = tsp_open("6001"), call = tsp_answered(line, "1005"), consult;

	tsp_ok(tapi_setup_transfer(tapi, call, "1006", &consult));
	tsp_state(consult, "RINGBACK");
	tsp_ok(act(DROP, consult));
	tsp_ok(act(UNHOLD, call));
	tsp_take(call);
	tsp_ok(act(HOLD, call));
	tsp_ok(act(UNHOLD, call));
	tsp_expect(call, "ONHOLD CONNECTED");
	tsp_ok(tapi_setup_transfer(tapi, call, "1006", &consult));
	tsp_ok(tapi_complete_transfer(tapi, call, consult, NULL));
	tsp_state(call, "IDLE");
	tsp_state(consult, "IDLE");
	tsp_do("phone 1006 answer");
}
END_TEST

START_TEST(a_held_and_a_connected_call_are_transferred_without_a_setup)
{
	uint32_t line = tsp_open("1001"), held = tsp_answered(line, "1005"), active;

	tsp_ok(act(HOLD, held));
	active = tsp_placed(line, "1006");
	tsp_fails(tapi_complete_transfer(tapi, held, held, NULL), LINEERR_INVALCONSULTCALLHANDLE);
	tsp_fails(tapi_complete_transfer(tapi, held, 77777, NULL), LINEERR_INVALCONSULTCALLHANDLE);
	tsp_ok(tapi_complete_transfer(tapi, held, active, NULL));
	tsp_state(held, "IDLE");
	tsp_state(active, "IDLE");
}
END_TEST

START_TEST(a_transfer_by_the_phones_keys_is_reported)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005"), consult;

	tsp_do("phone 1001 transfer 1006");
	tsp_state(call, "ONHOLDPENDTRANSFER");
	consult = tsp_new_call(line);
	tsp_do("phone 1006 answer");
	tsp_do("phone 1001 transfer");
	tsp_state(call, "IDLE");
	tsp_state(consult, "IDLE");
}
END_TEST

START_TEST(a_call_is_parked_and_unparked)
{
	uint32_t a = tsp_open("1001"), b = tsp_open("1002"), call = tsp_answered(a, "1005"), back;
	char number[TAPI_NUMBER_SIZE] = "";

	tsp_ok(tapi_park(tapi, call, number));
	ck_assert_str_eq(number, "7700");
	tsp_state(call, "IDLE");
	call = tsp_answered(a, "1006");
	tsp_fails(tapi_park(tapi, call, number), LINEERR_RESOURCEUNAVAIL);
	tsp_state(call, "CONNECTED");
	tsp_ok(tapi_unpark(tapi, b, "7700", &back));
	tsp_state(back, "CONNECTED");
	tsp_expect(b, "");
	ck_assert_uint_eq(tsp_call(back)->reason, LINECALLREASON_UNPARK);
	ck_assert_str_eq(tsp_call(back)->parties[TAPI_CONNECTED].number, "1005");
	tsp_ok(act(DROP, back));
	tsp_ok(tapi_unpark(tapi, b, "7700", &back));
	tsp_expect(back, "DIALTONE DIALING DISCONNECTED:BADADDRESS");
}
END_TEST

START_TEST(a_parked_call_returns_as_a_reminder)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005");
	char number[TAPI_NUMBER_SIZE];

	tsp_ok(tapi_park(tapi, call, number));
	tsp_advance(61000);
	call = tsp_new_call(line);
	ck_assert_uint_eq(tsp_call(call)->reason, LINECALLREASON_REMINDER);
	ck_assert_str_eq(tsp_call(call)->parties[TAPI_CALLER].number, "1005");
}
END_TEST

static void pick_up(uint32_t line, const char *ringing, const char *group)
{
	uint32_t call;

	tsp_do("phone 1007 call %s", ringing);
	tsp_ok(tapi_pickup(tapi, line, group, &call));
	tsp_expect(line, "");
	ck_assert_uint_eq(tsp_call(call)->reason, LINECALLREASON_PICKUP);
	ck_assert_str_eq(tsp_call(call)->parties[TAPI_CALLER].number, "1007");
	if (tsp_call(call)->state != LINECALLSTATE_CONNECTED)
		tsp_ok(act(ANSWER, call));
	tsp_state(call, "CONNECTED");
	tsp_ok(act(DROP, call));
}

START_TEST(calls_are_picked_up_from_the_own_and_from_another_group)
{
	uint32_t line = tsp_open("1001"), call;

	pick_up(line, "1005", "");
	pick_up(line, "1006", "7802");
	ck_assert_str_ne(tsp_result(tapi_pickup(tapi, line, "", &call)), "OK");
	tsp_fails(tapi_deallocate(tapi, call), LINEERR_INVALCALLHANDLE);
}
END_TEST

START_TEST(forwarding_is_set_reported_and_canceled)
{
	uint32_t line = tsp_open("1001"), target = tsp_open("1003");
	struct tapi_open *open;

	tsp_ok(tapi_opened(tapi, TAPI_LINE, line, &open));
	tsp_ok(tapi_set_status_messages(tapi, TAPI_LINE, line, 0, LINEADDRESSSTATE_FORWARD));
	tsp_ok(tapi_forward(tapi, line, "1003"));
	tsp_expect(line, "ADDRESS:FORWARD");
	ck_assert_str_eq(open->line->forward, "1003");
	tsp_do("phone 1005 call 1001");
	tsp_info(tsp_new_call(target),
		 "INTERNAL FWDUNCOND caller=1005 called=1001 redirection=1003 redirecting=1001");
	tsp_do("phone 1001 forward 1004");
	ck_assert_str_eq(open->line->forward, "1004");
	tsp_ok(tapi_close(tapi, TAPI_LINE, line));
	line = tsp_open("1001");
	tsp_ok(tapi_opened(tapi, TAPI_LINE, line, &open));
	ck_assert_str_eq(open->line->forward, "1004");
	tsp_ok(tapi_forward(tapi, line, ""));
	ck_assert_str_eq(open->line->forward, "");
	tsp_expect(line, "");
}
END_TEST

START_TEST(a_call_forwarded_on_busy_has_that_reason)
{
	uint32_t target = tsp_open("1003");

	tsp_do("set-line 1005 --busy-trigger 1 --cfb 1003");
	tsp_do("phone 1006 call 1005");
	tsp_do("phone 1007 call 1005");
	tsp_info(tsp_new_call(target),
		 "INTERNAL FWDBUSY caller=1007 called=1005 redirection=1003 redirecting=1005");
}
END_TEST

START_TEST(digits_are_generated_and_monitored)
{
	uint32_t a = tsp_open("1001"), port = tsp_open("6001"), out, in;

	tsp_ok(tapi_make_call(tapi, a, "6001", &out));
	in = tsp_new_call(port);
	tsp_ok(act(ANSWER, in));
	tsp_forget();
	tsp_do("phone 1001 dial 1");
	tsp_expect(in, "");
	tsp_ok(tapi_monitor_digits(tapi, in, LINEDIGITMODE_DTMF));
	tsp_ok(tapi_generate_digits(tapi, out, LINEDIGITMODE_DTMF, "2*#"));
	tsp_advance(2000);
	tsp_expect(out, "GENERATE:DONE");
	ck_assert_uint_eq(tsp_take_one(in, LINE_MONITORDIGITS).param2, LINEDIGITMODE_DTMF);
	tsp_expect(in, "DIGIT:* DIGIT:#");
	tsp_fails(tapi_generate_digits(tapi, out, LINEDIGITMODE_DTMF, "1x"), LINEERR_INVALDIGITS);
	tsp_fails(tapi_generate_digits(tapi, out, 0, "1"), LINEERR_INVALDIGITMODE);
	tsp_ok(tapi_monitor_digits(tapi, in, 0));
	tsp_do("phone 1001 dial 3");
	tsp_expect(in, "");
}
END_TEST

START_TEST(a_call_on_a_shared_line_is_inactive_on_the_other_device)
{
	uint32_t left = tsp_open("LEFT/1100"), right = tsp_open("RIGHT/1100"), here, there;

	tsp_do("phone 1005 call 1100");
	here = tsp_new_call(left);
	there = tsp_new_call(right);
	tsp_ok(act(ANSWER, here));
	tsp_expect(here, "OFFERING ACCEPTED CONNECTED");
	tsp_expect(there, "OFFERING ACCEPTED CONNECTED:INACTIVE");
	tsp_fails(act(HOLD, there), LINEERR_INVALCALLSTATE);
	tsp_ok(act(HOLD, here));
	tsp_ok(act(UNHOLD, there));
	tsp_expect(here, "ONHOLD CONNECTED:INACTIVE");
	tsp_expect(there, "ONHOLD CONNECTED");
	tsp_ok(act(DROP, there));
	tsp_state(here, "IDLE");
	tsp_state(there, "IDLE");
}
END_TEST

START_TEST(an_outgoing_call_on_a_shared_line_is_inactive_from_its_start)
{
	uint32_t right = tsp_open("RIGHT/1100"), there;

	tsp_do("phone LEFT offhook");
	there = tsp_new_call(right);
	tsp_expect(there, "CONNECTED:INACTIVE");
	tsp_do("phone LEFT dial 1005");
	tsp_do("phone 1005 answer");
	tsp_expect(there, "");
	tsp_info(there, "OUTBOUND DIRECT caller=1100 called=1005 connected=1005");
	tsp_do("phone LEFT hangup");
	tsp_state(there, "IDLE");
}
END_TEST

START_TEST(the_no_answer_timeout_runs_only_between_dialing_and_answering)
{
	uint32_t line = tsp_open("1001"), call;
	int32_t request = tapi_make_call(tapi, line, "", &call);
	int64_t left_ms = 100;

	ck_assert(tapi_await_answer(tapi, call, &left_ms, 100));
	tsp_ok(request);
	ck_assert(tapi_await_answer(tapi, call, &left_ms, 100));
	tsp_ok(tapi_act(tapi, TAPI_DIAL, call, "1002"));
	ck_assert(tapi_await_answer(tapi, call, &left_ms, 100));
	tsp_expect(call, "DIALTONE DIALING PROCEEDING RINGBACK");
	ck_assert(!tapi_await_answer(tapi, call, &left_ms, 100));
	tsp_expect(call, "DISCONNECTED:NOANSWER IDLE");

	call = tsp_placed(line, "1002");
	ck_assert(!tapi_await_answer(tapi, call, &left_ms, 100));
	tsp_expect(call, "");
	tsp_ok(tapi_deallocate(tapi, call));
	ck_assert(!tapi_await_answer(tapi, call, &left_ms, 100));
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		TSP_CASE(a_call_dialed_on_the_phone_is_reported_step_by_step),
		TSP_CASE(a_call_is_made_answered_held_and_dropped),
		TSP_CASE(a_sip_phone_is_controlled_in_the_same_way),
		TSP_CASE(an_external_caller_can_withhold_its_number),
		TSP_CASE(a_transfer_of_a_held_call_makes_it_pending),
		TSP_CASE(a_number_can_be_dialed_in_parts),
		TSP_CASE(dialable_strings_are_reduced_to_their_digits),
		TSP_CASE(a_failed_call_is_disconnected_with_its_cause),
		TSP_CASE(an_unanswered_call_is_dropped_after_its_timeout),
		TSP_CASE(a_port_rings_only_after_it_has_accepted),
		TSP_CASE(requests_in_the_wrong_state_are_refused),
		TSP_CASE(a_line_refuses_a_call_beyond_its_maximum),
		TSP_CASE(features_follow_the_state),
		TSP_CASE(a_route_point_redirects_an_offered_call),
		TSP_CASE(a_blind_transfer_moves_the_other_party),
		TSP_CASE(a_consultation_transfer_joins_the_other_two),
		TSP_CASE(a_transfer_can_be_canceled_and_set_up_again),
		TSP_CASE(a_held_and_a_connected_call_are_transferred_without_a_setup),
		TSP_CASE(a_transfer_by_the_phones_keys_is_reported),
		TSP_CASE(a_call_is_parked_and_unparked),
		TSP_CASE(a_parked_call_returns_as_a_reminder),
		TSP_CASE(calls_are_picked_up_from_the_own_and_from_another_group),
		TSP_CASE(forwarding_is_set_reported_and_canceled),
		TSP_CASE(a_call_forwarded_on_busy_has_that_reason),
		TSP_CASE(digits_are_generated_and_monitored),
		TSP_CASE(the_no_answer_timeout_runs_only_between_dialing_and_answering),
		TSP_CASE(a_call_on_a_shared_line_is_inactive_on_the_other_device),
		TSP_CASE(an_outgoing_call_on_a_shared_line_is_inactive_from_its_start),
	};

	return suite_main(argc, argv, "cluster/test_tapi_calls", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
