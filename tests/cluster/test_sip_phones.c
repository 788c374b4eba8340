/* SIP phones against CallManagers that only pretend: what they refuse, leave open or say at the wrong
 * time; and what no hand could do. */
#include "tests/lib/desk.h"
#include "tests/lib/suite.h"

#define A    DESK_A
#define B    DESK_B
#define OWN  (UINT64_C(1) << 32)
#define CALL 7

static void up(void)
{
	desk_up_sip(2);
}

/* ---- looks --------------------------------------------------------------------------------- */

static bool cm_gets(uint8_t node, uint16_t signal, const char *field, const char *value)
{
	return desk_cm_gets(node, signal, field, value, SECONDS(10));
}

static bool phone_gets(uint16_t signal)
{
	return desk_gets(A, signal, SECONDS(10));
}

static void expect_state(const char *phone, const char *name)
{
	desk_expect(phone, name, SECONDS(10));
}

/* ---- what the CallManager says --------------------------------------------------------------- */
static void say(uint8_t node, uint16_t signal, const void *msg)
{
	cluster_post(desk.c, desk_cm(node), CM_SIP_STATION_INIT, signal, msg);
	cluster_advance(desk.c, MS(20));
}

static void invite(uint64_t call, uint32_t cseq)
{
	SipInvite m = SIP_INVITE__INIT;

	m.call_id = call;
	m.cseq = cseq;
	say(1, SIG_SipInvite, &m);
}

/* port: of the other side's voice; 0: none is said. */
static void respond(uint16_t signal, uint64_t call, uint32_t cseq, uint32_t status, uint32_t port)
{
	SipResponse m = SIP_RESPONSE__INIT;
	SipSdp sdp = SIP_SDP__INIT;

	m.call_id = call;
	m.cseq = cseq;
	m.status = status;
	sdp.direction = SIP_DIRECTION__SIP_SENDRECV;
	sdp.has_ip = sdp.has_port = true;
	sdp.ip = 127u << 24 | 1u << 16 | 101;
	sdp.port = port;
	m.sdp = port ? &sdp : NULL;
	say(1, signal, &m);
}

static void dialog(uint16_t signal, uint64_t call, uint32_t cseq)
{
	SipDialog m = SIP_DIALOG__INIT;

	m.call_id = call;
	m.cseq = cseq;
	say(1, signal, &m);
}

static void refer(uint8_t node, SipReferKind kind, uint64_t call, const char *to)
{
	SipRefer m = SIP_REFER__INIT;

	m.refer = 5;
	m.kind = kind;
	m.has_call_id = call != 0;
	m.call_id = call;
	m.refer_to = (char *)to;
	say(node, SIG_SipRefer, &m);
}

static void registered_at_1(void)
{
	up();
	cluster_start(desk.c, "ccm1");
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	expect_state(A, "registered");
	cluster_mark(desk.c);
}

static void registered_at_2(void)
{
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	expect_state(A, "registered");
	cluster_mark(desk.c);
}

/* ---- registration ---------------------------------------------------------------------------- */
START_TEST(cmf_15_a_better_member_that_dies_before_it_answers_leaves_the_sip_phone_registered)
{
	desk.station[1].mute = true;
	registered_at_2();
	cluster_start(desk.c, "ccm1");
	expect_state(A, "token");
	cluster_kill(desk.c, "ccm1");
	expect_state(A, "registered");
	ck_assert_uint_eq(desk_cm_got(2, SIG_SipRegister), 0);
}
END_TEST

START_TEST(cmf_15_a_sip_phone_whose_callmanager_dies_while_it_unregisters_goes_to_the_better_one)
{
	registered_at_2();
	desk.station[2].mute = true;
	cluster_start(desk.c, "ccm1");
	expect_state(A, "unregistering");
	cluster_kill(desk.c, "ccm2");
	ck_assert(cm_gets(1, SIG_SipRegister, "device_name", A));
	expect_state(A, "registered");
}
END_TEST

START_TEST(cmf_15_a_call_that_is_quicker_than_the_token_keeps_the_sip_phone)
{
	SipInvite m = SIP_INVITE__INIT;
	SipDialog cancel = SIP_DIALOG__INIT;

	desk.station[1].mute = true;
	registered_at_2();
	cluster_start(desk.c, "ccm1");
	expect_state(A, "token");
	m.call_id = cancel.call_id = CALL;
	m.cseq = cancel.cseq = 1;
	say(2, SIG_SipInvite, &m);
	desk.station[1].phones[0] = desk.station[2].phones[0];
	say(1, SIG_SipTokenAccepted, NULL);
	expect_state(A, "registered");
	desk.station[1].mute = false;
	say(2, SIG_SipCancel, &cancel);
	ck_assert(cm_gets(1, SIG_SipRegister, "device_name", A));
}
END_TEST

START_TEST(answers_of_a_callmanager_that_was_not_asked_mean_nothing)
{
	SipRegisterOk ok = SIP_REGISTER_OK__INIT;
	SipRegisterFailure failure = SIP_REGISTER_FAILURE__INIT;

	desk.station[1].mute = true;
	cluster_start(desk.c, "ccm1");
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	expect_state(A, "registering");
	desk.station[2].phones[0] = desk.station[1].phones[0];
	ok.expires_s = failure.status = 500;
	say(2, SIG_SipRegisterOk, &ok);
	say(2, SIG_SipRegisterFailure, &failure);
	expect_state(A, "registering");
	cluster_kill(desk.c, "ccm1");
	expect_state(A, "registered");
	cluster_start(desk.c, "ccm1");
	desk_expect(A, "token", SECONDS(121)); /* after its next poll */
	say(2, SIG_SipTokenAccepted, NULL);
	say(2, SIG_SipTokenFailure, &failure);
	expect_state(A, "token");
	desk.station[2].mute = true;
	desk.station[1].phones[0] = desk.station[2].phones[0];
	say(1, SIG_SipTokenAccepted, NULL);
	expect_state(A, "unregistering");
	say(1, SIG_SipRegisterOk, &ok);
	say(1, SIG_SipRegisterFailure, &failure);
	say(2, SIG_SipRegisterOk, &ok); /* to a refresh before */
	expect_state(A, "unregistering");
}
END_TEST

/* ---- calls ----------------------------------------------------------------------------------- */

/* A call of the phone's own to 1002, connected to that port. */
static void own_call(const char *phone, uint32_t port)
{
	desk_press(phone, "call", "1002", CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "to", "1002"));
	respond(SIG_SipRinging, OWN + 1, 1, 180, 0);
	respond(SIG_SipOk, OWN + 1, 1, 200, port);
	ck_assert(cm_gets(1, SIG_SipAck, NULL, NULL));
	cluster_mark(desk.c);
}

START_TEST(requests_in_calls_that_are_none_are_refused)
{
	invite(CALL, 2);
	ck_assert(cm_gets(1, SIG_SipFailure, "status", "481"));
	dialog(SIG_SipBye, CALL, 1);
	dialog(SIG_SipCancel, CALL, 1);
	dialog(SIG_SipAck, CALL, 1);
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipFailure), 1); /* to the BYE */
	refer(1, SIP_REFER_KIND__SIP_REFER_ANSWER, CALL, NULL);
	ck_assert(cm_gets(1, SIG_SipReferRes, "status", "481"));
	refer(1, SIP_REFER_KIND__SIP_REFER_INITCALL, 0, "");
	ck_assert(cm_gets(1, SIG_SipReferRes, "status", "400"));
	invite(CALL, 1);
	refer(1, SIP_REFER_KIND__SIP_REFER_SOFT_KEY, CALL, NULL);
	ck_assert(cm_gets(1, SIG_SipReferRes, "status", "501"));
}
END_TEST

START_TEST(what_another_callmanager_says_of_calls_means_nothing)
{
	SipInvite m = SIP_INVITE__INIT;
	SipResponse failure = SIP_RESPONSE__INIT;

	desk.station[2].phones[0] = desk.station[1].phones[0];
	m.call_id = failure.call_id = CALL;
	m.cseq = failure.cseq = 1;
	failure.status = 500;
	say(2, SIG_SipInvite, &m);
	say(2, SIG_SipFailure, &failure);
	refer(2, SIP_REFER_KIND__SIP_REFER_INITCALL, 0, "1002");
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipRinging) + desk_cm_got(2, SIG_SipRinging), 0);
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipReferRes) + desk_cm_got(2, SIG_SipReferRes), 0);
}
END_TEST

START_TEST(a_call_that_was_answered_before_it_was_cancelled_is_ended)
{
	desk_press(A, "call", "1002", CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "to", "1002"));
	desk_press(A, "hangup", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipCancel, NULL, NULL));
	respond(SIG_SipOk, OWN + 1, 1, 200, 9);
	ck_assert(cm_gets(1, SIG_SipAck, NULL, NULL));
	ck_assert(cm_gets(1, SIG_SipBye, "cseq", "2"));
}
END_TEST

START_TEST(a_busy_number_gives_the_busy_tone)
{
	desk_press(A, "call", "1002", CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "to", "1002"));
	respond(SIG_SipFailure, OWN + 1, 1, 486, 0);
	ck_assert(phone_gets(SIG_PhoneTone));
	desk_shows(A, "registered at 1, LineBusyTone");
}
END_TEST

START_TEST(a_resume_that_is_refused_is_tried_again_only_where_both_asked_at_once)
{
	own_call(A, 9);
	desk_press(A, "hold", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "cseq", "2"));
	respond(SIG_SipOk, OWN + 1, 2, 200, 0);
	respond(SIG_SipFailure, OWN + 1, 2, 500, 0); /* was answered already */
	respond(SIG_SipOk, OWN + 1, 2, 200, 0);
	desk_press(A, "resume", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "cseq", "3"));
	respond(SIG_SipFailure, OWN + 1, 3, 491, 0);
	ck_assert(cm_gets(1, SIG_SipInvite, "cseq", "4"));
	respond(SIG_SipFailure, OWN + 1, 4, 500, 0);
	cluster_mark(desk.c);
	cluster_advance(desk.c, SECONDS(2));
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipInvite), 0);
	desk_press(A, "resume", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "cseq", "5"));
}
END_TEST

START_TEST(a_hold_that_is_refused_since_both_asked_at_once_is_tried_again_for_that_call_alone)
{
	invite(CALL, 1);
	own_call(A, 9);
	desk_press(A, "hold", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "cseq", "2"));
	respond(SIG_SipFailure, OWN + 1, 2, 491, 0);
	ck_assert(cm_gets(1, SIG_SipInvite, "cseq", "3"));
	respond(SIG_SipOk, OWN + 1, 3, 200, 0);
	desk_press(A, "offhook", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipOk, "status", "200"));
}
END_TEST

START_TEST(an_order_to_call_ends_what_the_user_was_dialing)
{
	desk_press(A, "offhook", NULL, CTIERR_SUCCESS);
	desk_press(A, "dial", "8", CTIERR_SUCCESS);
	cluster_mark(desk.c);
	refer(1, SIP_REFER_KIND__SIP_REFER_INITCALL, 0, "1002");
	ck_assert(cm_gets(1, SIG_SipInvite, "to", "1002"));
	cluster_advance(desk.c, SECONDS(30));
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipInvite), 0);
}
END_TEST

START_TEST(a_phone_full_of_calls_takes_no_more)
{
	for (uint64_t call = 1; call <= UINT8_MAX; call++)
		invite(call, 1);
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipRinging), UINT8_MAX);
	invite(UINT8_MAX + 1, 1);
	ck_assert(cm_gets(1, SIG_SipFailure, "status", "486"));
	refer(1, SIP_REFER_KIND__SIP_REFER_INITCALL, 0, "1002");
	cluster_advance(desk.c, SECONDS(2));
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipInvite), 0);
}
END_TEST

/* A at B's stream and B at A's. */
static void connect_both(void)
{
	desk_plug(B, 1, 2);
	expect_state(B, "registered");
	desk.station[1].to = 0;
	own_call(A, 2);
	desk.station[1].to = 1;
	own_call(B, 1);
	desk.station[1].to = 0;
	cluster_advance(desk.c, MS(100));
}

START_TEST(cal_04_a_sip_phone_reports_the_end_of_the_stream_that_it_hears)
{
	connect_both();
	desk_shows(A, "registered at 1, call 4294967297 on line 1 connected, stream out in");
	desk.station[1].to = 1;
	dialog(SIG_SipBye, OWN + 1, 1);
	ck_assert(cm_gets(1, SIG_SipNotify, "last_tick", "true"));
}
END_TEST

START_TEST(cal_04_on_a_preserved_call_of_a_sip_phone_only_hanging_up_works)
{
	connect_both();
	cluster_kill(desk.c, "ccm1");
	expect_state(A, "preserved");
	desk_press(A, "hold", NULL, CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE);
	desk_shows(A, "registered nowhere, call 4294967297 on line 1 connected, stream out in");
	desk_press(A, "hangup", NULL, CTIERR_SUCCESS);
	expect_state(A, "registered");
}
END_TEST

/* ---- keys ------------------------------------------------------------------------------------ */
/* Somebody who talks, or listens to a ringing tone, has no hand free. */
START_TEST(who_has_an_active_call_calls_nobody_else)
{
	desk_press(A, "call", "1002", CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipInvite, "to", "1002"));
	desk_press(A, "call", "1003", CTIERR_CALL_ALREADY_EXISTS);
	ck_assert_uint_eq(desk_cm_got(1, SIG_SipInvite), 0);
	desk_press(A, "hangup", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipCancel, NULL, NULL));
}
END_TEST

START_TEST(what_no_hand_could_do_at_a_sip_phone_is_refused)
{
	desk_press(A, "dance", NULL, CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE);
	desk_press(A, "dial", NULL, CTIERR_INVALID_PARAMETER);
	desk_press(A, "call", "letters", CTIERR_INVALID_DTMFDIGITS);
	desk_press(A, "forward", "letters", CTIERR_INVALID_DTMFDIGITS);
	desk_press(A, "join", NULL, CTIERR_ILLEGAL_CALLSTATE);
	desk_press(A, "offhook", NULL, CTIERR_SUCCESS);
	desk_press(A, "dial", "8#", CTIERR_SUCCESS);
	desk_shows(A, "registered at 1, off hook: 8#");
	desk_press(A, "offhook", NULL, CTIERR_CALL_ALREADY_EXISTS);
}
END_TEST

START_TEST(dev_12_keys_that_are_not_the_phones_own_affair_go_to_the_callmanager)
{
	own_call(A, 9);
	desk_press(A, "select", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipRefer, NULL, NULL));
	desk_press(A, "join", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipRefer, NULL, NULL));
	desk_press(A, "rmlstc", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipRefer, NULL, NULL));
	desk_press(A, "dirtrfr", NULL, CTIERR_SUCCESS);
	ck_assert(cm_gets(1, SIG_SipRefer, NULL, NULL));
}
END_TEST

#define CASE(t)	     SUITE_CASE_WITH(t, up, desk_down)
#define CALL_CASE(t) SUITE_CASE_WITH(t, registered_at_1, desk_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(cmf_15_a_better_member_that_dies_before_it_answers_leaves_the_sip_phone_registered),
		CASE(cmf_15_a_sip_phone_whose_callmanager_dies_while_it_unregisters_goes_to_the_better_one),
		CASE(cmf_15_a_call_that_is_quicker_than_the_token_keeps_the_sip_phone),
		CASE(answers_of_a_callmanager_that_was_not_asked_mean_nothing),
		CALL_CASE(requests_in_calls_that_are_none_are_refused),
		CALL_CASE(what_another_callmanager_says_of_calls_means_nothing),
		CALL_CASE(a_call_that_was_answered_before_it_was_cancelled_is_ended),
		CALL_CASE(a_busy_number_gives_the_busy_tone),
		CALL_CASE(a_resume_that_is_refused_is_tried_again_only_where_both_asked_at_once),
		CALL_CASE(
			a_hold_that_is_refused_since_both_asked_at_once_is_tried_again_for_that_call_alone),
		CALL_CASE(an_order_to_call_ends_what_the_user_was_dialing),
		CALL_CASE(a_phone_full_of_calls_takes_no_more),
		CALL_CASE(cal_04_a_sip_phone_reports_the_end_of_the_stream_that_it_hears),
		CALL_CASE(cal_04_on_a_preserved_call_of_a_sip_phone_only_hanging_up_works),
		CALL_CASE(who_has_an_active_call_calls_nobody_else),
		CALL_CASE(what_no_hand_could_do_at_a_sip_phone_is_refused),
		CALL_CASE(dev_12_keys_that_are_not_the_phones_own_affair_go_to_the_callmanager),
	};

	return suite_main(argc, argv, "cluster/test_sip_phones", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
