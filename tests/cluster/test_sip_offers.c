/* Offers and answers of outside phones: setup, codecs, hold, changes and glare. */
#include <stdio.h>

#include "tests/lib/sip_agent.h"
#include "tests/lib/suite.h"

#define PCMU WIRE_CODEC__WIRE_PCMU
#define PCMA WIRE_CODEC__WIRE_PCMA

static const char *const holds[] = { "sendonly", "inactive", "0.0.0.0" };

static struct agent_call *x, *z;

static void x_calls_z(void)
{
	x = agent_dial(X, "2003", true);
	z = agent_answer(Z);
	ck_assert(agents_talk(x, z));
}

static void x_calls_a(void)
{
	x = agent_dial(X, "1001", true);
	agents_press(PHONE_A, "answer", NULL);
	agent_talks_to_phone(x, PHONE_A, PCMU);
}

static unsigned held_legs(void)
{
	return cm_legs_in(&lab, 1, "hold") + cm_legs_in(&lab, 3, "hold");
}

START_TEST(a_call_to_a_simulated_phone_uses_the_callers_formats)
{
	agents[X].laws = _i & 1 ? "8 0" : "0 8";
	agents[X].event = _i & 1 ? 96 : 0;
	x = agent_dial(X, "1001", _i < 2);
	ck_assert(x->rang);
	agents_press(PHONE_A, "answer", NULL);
	agent_talks_to_phone(x, PHONE_A, _i & 1 ? PCMA : PCMU);
	ck_assert_uint_eq(x->reinvites, 0);
	ck_assert_str_eq(x->party, "1001");
	agents_press(PHONE_A, "hangup", NULL);
	ck_assert(x->ended);
	ck_assert_uint_eq(x->cause, 16);
}
END_TEST

START_TEST(a_call_from_a_simulated_phone_has_a_delayed_offer)
{
	agents[Z].laws = AGENT_PCMA;
	agents[Z].event = 97;
	agents_press(PHONE_A, "call", "2003");
	ck_assert(!cm_phone_sees(&lab, PHONE_A, STATION_CALL_STATE_VALUE__RingOut, 0));
	z = agent_answer(Z);
	CM_SEES(&lab, PHONE_A, RingOut);
	ck_assert_ptr_null(z->invite->sdp);
	agent_talks_to_phone(z, PHONE_A, PCMA);
	agent_hang_up(z);
	CM_SEES(&lab, PHONE_A, OnHook);
}
END_TEST

START_TEST(two_outside_phones_agree_without_a_reinvite)
{
	static const char *const laws[][2] = {
		{ "0 8", "0 8" }, { "0 8", "8 0" }, { "8 0", "0 8" }, { "8", "0 8" }, { "0 8", "8" }
	};
	const bool offer = _i % 2;

	agents[X].laws = laws[_i / 2][0];
	agents[X].event = 96;
	agents[Y].laws = laws[_i / 2][1];
	x = agent_dial(X, "2002", offer);
	z = agent_answer(Y);
	ck_assert((z->invite->sdp != NULL) == offer);
	ck_assert(agents_talk(x, z));
	ck_assert_uint_eq(x->event, z->event);
	ck_assert_uint_eq(x->reinvites + z->reinvites, 0);
	ck_assert_str_eq(z->invite->from->uri->user, "2001");
	ck_assert_str_eq(z->invite->from->display, AGENT_X_NAME);
}
END_TEST

START_TEST(without_a_common_law_the_caller_gets_488)
{
	uint32_t ci;

	agents[X].laws = AGENT_G729;
	ck_assert_uint_eq(agent_dial(X, "1001", true)->status, 488);
	agents[X].laws = AGENT_PCMA;
	x = agent_dial(X, "2002", true);
	agent_reject(Y, 488, NULL);
	ck_assert_uint_eq(x->status, 488);
	cm_open_port(&lab);
	x = agent_dial(X, "6001", true);
	ci = cm_new_call(&lab, 1, CTI_CALL_STATE__OFFERING);
	cm_request(&lab, 1, SIG_CtiLineCallAnswerReq, ci, CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert_uint_eq(x->status, 488);
	ck_assert_uint_eq(x->cause, 65);
}
END_TEST

static bool take_codec(const void *msg, void *arg)
{
	*(uint32_t *)arg = ((const CtiMediaNotify *)msg)->codec;
	return true;
}

START_TEST(an_application_is_told_to_use_its_second_codec)
{
	uint32_t received = 0, sent = 0;

	lab.second_codec = 2;
	agents[X].laws = AGENT_PCMA;
	cm_open_port(&lab);
	x = agent_dial(X, "6001", _i);
	cm_request(&lab, 1, SIG_CtiLineCallAnswerReq,
		   cm_new_call(&lab, 1, CTI_CALL_STATE__OFFERING), CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert(x->sends);
	cluster_count_signal(lab.c, "ctim1", NULL, SIG_CtiStartReceptionNotify, take_codec,
			     &received);
	cluster_count_signal(lab.c, "ctim1", NULL, SIG_CtiStartTransmissionNotify, take_codec,
			     &sent);
	ck_assert(received == 2 && sent == 2);
}
END_TEST

START_TEST(a_delayed_offer_without_g711_is_acknowledged_and_ended)
{
	agents[Z].laws = AGENT_G729;
	agents_press(PHONE_A, "call", "2003");
	z = agent_answer(Z);
	ck_assert(z->ended);
	ck_assert_uint_eq(cm_legs(&lab, 3), 0);
}
END_TEST

START_TEST(no_reinvite_precedes_the_ack)
{
	agents[X].late_ack = true;
	x_calls_a();
	agents_press(PHONE_A, "hold", NULL);
	ck_assert_uint_eq(x->reinvites, 0);
	agents[X].late_ack = false;
	sip_call_ack(&x->dialog, agents[X].unacknowledged, NULL);
	agents_run(SECONDS(1));
	ck_assert(!x->sends);
}
END_TEST

START_TEST(a_call_without_an_ack_is_released)
{
	agents[X].late_ack = true;
	x_calls_a();
	agents_run(SECONDS(35));
	ck_assert(x->ended);
	CM_SEES(&lab, PHONE_A, OnHook);
}
END_TEST

START_TEST(each_form_of_hold_stops_and_restores_the_media)
{
	x_calls_z();
	agent_hold(x, holds[_i]);
	ck_assert_uint_eq(x->status, 200);
	ck_assert(!x->sends && !z->sends);
	ck_assert_uint_eq(cm_legs_in(&lab, 1, "hold"), 1);
	agent_hold(x, holds[_i]); /* a refresh */
	ck_assert_uint_eq(x->status, 200);
	ck_assert_uint_eq(z->reinvites, 1);
	x->port += 2;
	agent_hold(x, NULL);
	ck_assert(agents_talk(x, z));
	ck_assert_uint_eq(held_legs(), 0);
}
END_TEST

START_TEST(media_flows_only_when_both_have_resumed)
{
	struct agent_call *first, *second;

	x_calls_z();
	first = _i % 2 ? x : z;
	second = _i % 2 ? z : x;
	agent_hold(x, holds[_i / 2]);
	agent_hold(z, holds[_i / 2]);
	agent_hold(first, NULL);
	ck_assert_uint_eq(first->status, 200);
	ck_assert(!first->sends);
	ck_assert_uint_eq(held_legs(), 1);
	agent_hold(second, NULL);
	ck_assert(agents_talk(x, z));
}
END_TEST

START_TEST(a_refresh_changes_nothing)
{
	x_calls_z();
	agent_offer(x, _i == 2 ? "UPDATE" : "INVITE", _i > 0);
	agents_run(SECONDS(1));
	ck_assert_uint_eq(x->status, 200);
	ck_assert(agents_talk(x, z));
	ck_assert_uint_eq(x->reinvites + z->reinvites + held_legs(), 0);
}
END_TEST

START_TEST(a_new_port_reaches_the_other_party)
{
	x_calls_a();
	cluster_mark(lab.c);
	x->port += 2;
	agent_offer(x, _i == 2 ? "UPDATE" : "INVITE", _i > 0);
	agents_run(SECONDS(1));
	agent_talks_to_phone(x, PHONE_A, PCMU);
	ck_assert(!cm_phone_sees(&lab, PHONE_A, STATION_CALL_STATE_VALUE__Hold, 0));
}
END_TEST

START_TEST(another_law_is_taken_if_the_other_party_has_it)
{
	x_calls_a();
	x->laws = AGENT_PCMA;
	agent_hold(x, NULL);
	agent_talks_to_phone(x, PHONE_A, PCMA);
	agent_hang_up(x);
	agents[Z].laws = AGENT_PCMU;
	x_calls_z();
	x->laws = AGENT_PCMA;
	agent_hold(x, NULL);
	ck_assert_uint_eq(x->status, 488);
	ck_assert(agents_talk(x, z));
}
END_TEST

/* RFC 3264 6.1 */
START_TEST(the_answer_has_the_offers_law_and_a_matching_direction)
{
	static const char *const directions[] = { "sendonly", "inactive", "recvonly" };
	const WireSdp *answer;
	char sdp[200];

	x_calls_a();
	snprintf(sdp, sizeof(sdp),
		 "v=0\no=- 1 9 IN IP4 127.0.0.1\ns=-\nc=IN IP4 127.0.0.1\nt=0 0\n"
		 "m=audio 4000 RTP/AVP 8\na=%s\n",
		 directions[_i]);
	sip_call_request(&x->dialog, "UPDATE", NULL, sdp);
	answer = SIP_RESPONSE(agents[X].peer, 200, "UPDATE")->sdp;
	ck_assert(answer->n_codec == 1 && answer->codec[0] == PCMA && !answer->event_payload);
	ck_assert_int_eq(answer->direction,
			 _i == 2 ? WIRE_DIRECTION__WIRE_SENDONLY : WIRE_DIRECTION__WIRE_INACTIVE);
}
END_TEST

START_TEST(the_answer_to_an_offerless_reinvite_holds_and_resumes)
{
	x_calls_z();
	x->hold = "sendonly";
	agent_offer(x, "INVITE", false);
	agents_run(SECONDS(1));
	ck_assert(!z->sends);
	x->hold = NULL;
	agent_offer(x, "INVITE", false);
	agents_run(SECONDS(1));
	ck_assert(agents_talk(x, z));
}
END_TEST

/* X takes so long to answer the re-INVITE of a resume that A holds the call again. */
START_TEST(a_hold_in_a_200_counts_while_the_other_party_holds)
{
	x_calls_a();
	agents_press(PHONE_A, "hold", NULL);
	cm_press(&lab, PHONE_A, "resume", NULL);
	cluster_advance(lab.c, MS(50));
	cm_press(&lab, PHONE_A, "hold", NULL);
	cluster_advance(lab.c, MS(50));
	x->hold = "sendonly";
	agents_run(SECONDS(1));
	ck_assert_uint_eq(held_legs(), 2);
	agent_hold(x, NULL);
	ck_assert_uint_eq(held_legs(), 1);
	agents_press(PHONE_A, "resume", NULL);
	agent_talks_to_phone(x, PHONE_A, PCMU);
}
END_TEST

START_TEST(a_call_can_begin_on_hold)
{
	agents_press(PHONE_A, "call", "2001");
	agents[X].calls[0].hold = holds[_i];
	x = agent_answer(X);
	ck_assert(!x->sends && !x->ended);
	agents_run(SECONDS(20));
	agent_hold(x, NULL);
	agent_talks_to_phone(x, PHONE_A, PCMU);
}
END_TEST

static void give_habits(struct agent *agent, int habits)
{
	agent->echoes_inactive = habits == 1;
	agent->needs_offers = habits == 2;
	agent->moves = habits == 3;
}

START_TEST(phones_with_awkward_habits_are_resumed)
{
	give_habits(&agents[Z], _i);
	x_calls_z();
	for (int round = 0; round < 2; round++) {
		agent_hold(x, "sendonly");
		ck_assert(!z->sends);
		agent_hold(x, NULL);
		ck_assert(agents_talk(x, z));
	}
	ck_assert_uint_le(z->reinvites, 8);
}
END_TEST

static void act(struct agent_call *call, unsigned what)
{
	if (call->offering || call->awaits_answer)
		return;
	if (what < 3)
		call->hold = holds[what];
	else if (what < 6)
		call->hold = NULL;
	else if (what == 6)
		call->port += 2;
	agent_offer(call, what == 7 ? "UPDATE" : "INVITE", what != 8);
}

/* A phone repeats an offer that was refused with 491. */
static void settle(struct agent_call *call)
{
	for (int tries = 0; tries < 5 && (call->status != 200 || !tries); tries++) {
		agents_run(SECONDS(5));
		agent_hold(call, NULL);
	}
}

START_TEST(crossing_offers_always_settle)
{
	uint32_t seed = (uint32_t)_i * 7919 + 1;

	give_habits(&agents[X], _i % 4);
	give_habits(&agents[Z], _i / 4 % 4);
	x_calls_z();
	for (int step = 0; step < 40; step++) {
		seed = seed * 1103515245 + 12345;
		act(seed >> 30 & 1 ? x : z, (seed >> 16) % 9);
		agents_run(MS(5 * ((seed >> 8) % 4)));
	}
	settle(x);
	settle(z);
	agents_run(SECONDS(5));
	ck_assert(!x->ended && !z->ended);
	ck_assert(agents_talk(x, z));
	ck_assert_uint_eq(held_legs(), 0);
}
END_TEST

#define CASE(test) SUITE_CASE_WITH(test, agents_up, agents_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		AGENT_LOOP(a_call_to_a_simulated_phone_uses_the_callers_formats, 4),
		CASE(a_call_from_a_simulated_phone_has_a_delayed_offer),
		AGENT_LOOP(two_outside_phones_agree_without_a_reinvite, 10),
		CASE(without_a_common_law_the_caller_gets_488),
		AGENT_LOOP(an_application_is_told_to_use_its_second_codec, 2),
		CASE(a_delayed_offer_without_g711_is_acknowledged_and_ended),
		CASE(no_reinvite_precedes_the_ack),
		CASE(a_call_without_an_ack_is_released),
		AGENT_LOOP(each_form_of_hold_stops_and_restores_the_media, 3),
		AGENT_LOOP(media_flows_only_when_both_have_resumed, 6),
		AGENT_LOOP(a_refresh_changes_nothing, 3),
		AGENT_LOOP(a_new_port_reaches_the_other_party, 3),
		CASE(another_law_is_taken_if_the_other_party_has_it),
		AGENT_LOOP(the_answer_has_the_offers_law_and_a_matching_direction, 3),
		CASE(the_answer_to_an_offerless_reinvite_holds_and_resumes),
		CASE(a_hold_in_a_200_counts_while_the_other_party_holds),
		AGENT_LOOP(a_call_can_begin_on_hold, 3),
		AGENT_LOOP(phones_with_awkward_habits_are_resumed, 4),
		AGENT_LOOP(crossing_offers_always_settle, 32),
	};

	return suite_main(argc, argv, "cluster/test_sip_offers", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
