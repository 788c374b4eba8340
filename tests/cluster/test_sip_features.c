/* Outside phones and the cluster's features: refusals, transfers, digits, other devices, failures. */
#include <stdio.h>
#include <string.h>

#include "common/db/db_hunt.h"
#include "common/msg/cdr_column.h"
#include "tests/lib/sip_agent.h"
#include "tests/lib/suite.h"

#define PCMU	 WIRE_CODEC__WIRE_PCMU
#define OK(call) ck_assert_msg((call) == 0, "%s", err.text)

static struct agent_call *x, *y, *z;

/* Y forwards to A when busy, to B without an answer, and to D when it cannot be reached. Z shares C's
 * line. The hunt pilot 7000 tries 2001 and then 2004. */
static void up_configured(void)
{
	const struct db_line_spec forwards = {
		.index = 1, .dn = "2002", .cfb = "1001", .cfna = "1002", .cfur = "1004"
	};
	const char *members[] = { "2001", "2004" }, *groups[] = { "desk" };
	const struct db_line_group group = { .name = "desk",
					     .algorithm = DB_TOP_DOWN,
					     .rna_timeout_s = 10,
					     .no_answer = DB_HUNT_NEXT_MEMBER,
					     .busy = DB_HUNT_NEXT_MEMBER,
					     .not_available = DB_HUNT_NEXT_MEMBER,
					     .members = members,
					     .members_n = 2 };
	const struct db_hunt_list list = { .name = "desk",
					   .group = "G12",
					   .enabled = true,
					   .line_groups = groups,
					   .line_groups_n = 1 };
	struct db_error err = { 0 };

	agents_make();
	cm_forward(&lab, agent_device(Y), &forwards);
	OK(db_add_line(lab.db, agent_device(Z), &(struct db_line_spec){ .index = 2, .dn = "1003" },
		       &err));
	OK(db_add_record(lab.db, DB_RECORD_LINE_GROUP, &group, &err));
	OK(db_add_record(lab.db, DB_RECORD_HUNT_LIST, &list, &err));
	OK(db_add_record(lab.db, DB_RECORD_HUNT_PILOT,
			 &(struct db_hunt_pilot){ .pattern = "7000", .hunt_list = "desk" }, &err));
	agents_start();
}

static void up_with_records(void)
{
	struct db_error err;

	agents_make();
	OK(db_set_parameter(lab.db, DB_SERVICE_CALLMANAGER, "CDR Enabled Flag", "True", NULL,
			    &err));
	agents_start();
}

static void x_calls_y(void)
{
	x = agent_dial(X, "2002", true);
	y = agent_answer(Y);
	ck_assert(agents_talk(x, y));
}

/* ---- calls that are not answered ---- */

START_TEST(cancel_works_in_both_directions)
{
	x = agent_dial(X, "2002", _i);
	y = agent_ringing(Y);
	agent_hang_up(x);
	ck_assert_uint_eq(x->status, 487);
	ck_assert(y->ended);
}
END_TEST

START_TEST(a_refusal_reaches_the_caller)
{
	static const uint32_t statuses[][2] = { { 486, 486 }, { 603, 603 }, { 480, 480 },
						{ 404, 404 }, { 600, 486 }, { 500, 503 } };

	for (size_t i = 0; i < sizeof(statuses) / sizeof(statuses[0]); i++) {
		x = agent_dial(X, "2003", true);
		agent_reject(Z, statuses[i][0], NULL);
		ck_assert_uint_eq(x->status, statuses[i][1]);
		ck_assert(!x->rang);
	}
	ck_assert_uint_eq(agent_dial(Y, "4711", true)->status, 404);
	ck_assert_uint_eq(agent_dial(Y, "alice", true)->status, 484);
	ck_assert_uint_eq(agent_dial(Y, "2002", true)->status, 486);
}
END_TEST

START_TEST(a_refusal_follows_the_lines_forwarding)
{
	static const struct {
		uint32_t status;
		const char *headers, *phone;
	} cases[] = { { 486, NULL, PHONE_A },
		      { 480, NULL, PHONE_B },
		      { 302, "Contact: <sip:1004@[remote]>\n", PHONE_D } };

	x = agent_dial(X, "2002", true);
	agent_reject(Y, cases[_i].status, cases[_i].headers);
	CM_SEES(&lab, cases[_i].phone, RingIn);
	agents_press(cases[_i].phone, "answer", NULL);
	agent_talks_to_phone(x, cases[_i].phone, PCMU);
}
END_TEST

/* The values are those of Cisco's example "Redirection (3xx) Calls". */
START_TEST(a_redirection_has_one_call_record_with_reason_162)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;
	unsigned records = 0;

	x = agent_dial(X, "2002", true);
	agent_reject(Y, 302, "Contact: <sip:1004@[remote]>\n");
	agents_press(PHONE_D, "answer", NULL);
	agents_run(SECONDS(2));
	agent_hang_up(x);
	while ((e = sdl_record_next(sdl_virt_record(cluster_virt(lab.c)), &cursor))) {
		CdrRecord *r = e->kind == SDL_REC_OUT && e->number == SIG_CdrInd
				       ? cdr_record__unpack(NULL, e->payload_len, e->payload)
				       : NULL;

		if (!r)
			continue;
		records++;
		ck_assert_str_eq(r->text[CDR_originalCalledPartyNumber], "2002");
		ck_assert_int_eq(r->number[CDR_origCalledPartyRedirectReason], 162);
		ck_assert_int_eq(r->number[CDR_lastRedirectRedirectOnBehalfOf], 19);
		ck_assert_int_eq(r->number[CDR_joinOnBehalfOf], 19);
		cdr_record__free_unpacked(r, NULL);
	}
	ck_assert_uint_eq(records, 1);
}
END_TEST

START_TEST(an_unanswered_call_is_forwarded)
{
	x = agent_dial(X, "2002", true);
	y = agent_ringing(Y);
	agents_run(SECONDS(13));
	ck_assert(y->ended);
	CM_SEES(&lab, PHONE_B, RingIn);
}
END_TEST

START_TEST(a_call_to_a_silent_phone_is_forwarded)
{
	const struct db_line_spec line = { .index = 1,
					   .dn = "2004",
					   .cfna = "1002",
					   .cfur = "1004",
					   .cfna_duration_s = _i ? 60 : 0 };

	agents_make();
	cm_forward(&lab, agent_device(W), &line);
	agents_start();
	cm_press(&lab, PHONE_A, "call", "2004");
	ck_assert(cm_phone_sees(&lab, _i ? PHONE_D : PHONE_B, STATION_CALL_STATE_VALUE__RingIn,
				SECONDS(40)));
	sip_peer_drain(agents[W].peer, 0, NULL);
}
END_TEST

START_TEST(a_second_call_waits_and_a_third_is_busy)
{
	x_calls_y();
	z = agent_dial(Z, "2001", true);
	ck_assert_uint_eq(agent_dial(W, "2001", true)->status, 486);
	ck_assert(agents_talk(agent_answer(X), z));
	ck_assert_msg(agents_talk(x, y), "the phone decides whether to hold its first call");
}
END_TEST

/* ---- transfer ---- */

START_TEST(a_blind_transfer_moves_the_transferees_media)
{
	x_calls_y();
	if (_i == 1)
		agent_hold(y, "sendonly");
	agent_send_refer(y, "2003", NULL);
	if (_i == 2)
		agent_hang_up(y);
	agents_run(SECONDS(1));
	ck_assert(y->ended && !x->sends);
	ck_assert(_i == 2 || y->transfer_status == 200);
	z = agent_answer(Z);
	ck_assert(agents_talk(x, z));
	ck_assert_str_eq(z->invite->from->uri->user, "2001");
	ck_assert_uint_eq(z->invite->n_diversion, 1);
	ck_assert_str_eq(z->invite->diversion[0]->uri->user, "2002");
	ck_assert_str_eq(x->party, "2003");
}
END_TEST

START_TEST(a_number_can_have_separators_and_parameters)
{
	x = agent_dial(X, "20-02;phone-context=lab", true);
	y = agent_answer(Y);
	agent_refer(y, "(20)03", NULL);
	agent_reject(Z, 302, "Contact: <sip:10.01;npdi@[remote];user=phone>\n");
	agents_press(PHONE_A, "answer", NULL);
	agent_talks_to_phone(x, PHONE_A, PCMU);
}
END_TEST

START_TEST(a_failed_transfer_leaves_the_call_as_it_was)
{
	x_calls_y();
	agent_refer(y, "4711", NULL);
	ck_assert_uint_eq(y->transfer_status, 404);
	agent_refer(y, "2003", x);
	ck_assert_uint_ge(y->transfer_status, 400);
	ck_assert(agents_talk(x, y));
	agent_send_refer(y, "4711", NULL);
	agent_hang_up(y);
	ck_assert(x->ended);
}
END_TEST

START_TEST(an_attended_transfer_connects_the_other_parties)
{
	struct agent_call *consult;

	agents[Z].event = 96;
	x_calls_y();
	agent_hold(y, "sendonly");
	consult = agent_dial(Y, "2003", false);
	z = agent_answer(Z);
	if (_i)
		agent_hold(consult, "sendonly");
	agent_refer(y, "2003", consult);
	ck_assert_uint_eq(y->transfer_status, 200);
	ck_assert(y->ended && consult->ended);
	ck_assert(agents_talk(x, z));
	ck_assert_str_eq(z->party, "2001");
}
END_TEST

START_TEST(an_attended_transfer_completes_while_the_third_party_rings)
{
	struct agent_call *consult;

	x_calls_y();
	agent_hold(y, "sendonly");
	consult = agent_dial(Y, "2003", _i);
	agent_ringing(Z);
	agent_refer(y, "2003", consult);
	ck_assert_uint_eq(y->transfer_status, 200);
	ck_assert(y->ended && consult->ended);
	ck_assert(agents_talk(x, agent_answer(Z)));
}
END_TEST

START_TEST(a_transferee_can_resume_while_the_new_party_rings)
{
	x_calls_y();
	agent_hold(x, "sendonly");
	agent_refer(y, "2003", NULL);
	agent_hold(x, NULL);
	ck_assert_uint_eq(x->status, 200);
	ck_assert(agents_talk(x, agent_answer(Z)));
}
END_TEST

START_TEST(an_invite_with_replaces_takes_over_the_call)
{
	struct agent_call *second;
	char header[512];

	agents[Y].laws = AGENT_PCMU;
	x_calls_y();
	snprintf(header, sizeof(header), "Replaces: %s;to-tag=%s;from-tag=%s\n", x->dialog.call_id,
		 x->dialog.remote_tag, x->dialog.local_tag);
	z = agent_invite(W, "2002", header, true);
	agents_run(SECONDS(1));
	ck_assert_msg(z->status == 481, "another phone's call was taken");
	agents[X].laws = AGENT_PCMA;
	second = agent_invite(X, "2002", header, true);
	agents_run(SECONDS(1));
	ck_assert_uint_eq(second->status, 488);
	ck_assert(agents_talk(x, y));
	agents[X].laws = AGENT_PCMU;
	second = agent_invite(X, "2002", header, _i);
	agents_run(SECONDS(1));
	ck_assert(x->ended);
	ck_assert(agents_talk(second, y));
}
END_TEST

START_TEST(two_offerless_callers_are_joined_before_either_has_media)
{
	uint32_t ci[3] = { 0 };

	cm_open_route_point(&lab);
	x = agent_dial(X, "5000", false);
	ci[0] = cm_new_call(&lab, 1, CTI_CALL_STATE__OFFERING);
	z = agent_dial(Z, "5000", false);
	ci[1] = cm_new_call(&lab, 1, CTI_CALL_STATE__OFFERING);
	cm_request(&lab, 1, SIG_CtiLineCallAnswerReq, ci[0], CTIERR_SUCCESS);
	cm_request(&lab, 1, SIG_CtiLineCallAnswerReq, ci[1], CTIERR_SUCCESS);
	cm_others(&lab, 1, SIG_CtiLineCallTransferDirectReq, ci[0], &ci[1], CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert(agents_talk(x, z));
}
END_TEST

/* ---- other devices ---- */

static bool sends_to_x(const void *msg, void *arg)
{
	const CtiMediaNotify *n = msg;

	(void)arg;
	return n->rtp && n->port == x->port && n->codec == 4 && n->event_payload == x->event;
}

static bool has_digits(const void *msg, void *arg)
{
	return strcmp(((const CtiDTMFNotify *)msg)->digits, arg) == 0;
}

START_TEST(an_application_gets_the_media_and_digits_of_an_outside_caller)
{
	CtiLineCallDigitsReq play = CTI_LINE_CALL_DIGITS_REQ__INIT;

	agents[X].laws = "8 0";
	cm_open_route_point(&lab);
	x = agent_dial(X, "5000", _i);
	play.ci = cm_new_call(&lab, 1, CTI_CALL_STATE__OFFERING);
	cm_request(&lab, 1, SIG_CtiLineCallAnswerReq, play.ci, CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert_uint_eq(x->status, 0);
	cm_set_rtp(&lab, 1, play.ci, CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert(x->sends && x->told->port == 4100 && x->told->codec[0] == PCMU);
	ck_assert(
		cm_until(&lab, "ctim1", NULL, SIG_CtiStartTransmissionNotify, sends_to_x, NULL, 0));
	sip_call_request(&x->dialog, "INFO", "Content-Type: application/dtmf-relay\n",
			 "Signal=5\nDuration=160\n");
	sip_peer_resend(agents[X].peer);
	agents_run(SECONDS(1));
	ck_assert_uint_eq(
		cluster_count_signal(lab.c, "ctim1", NULL, SIG_CtiDTMFNotify, has_digits, "5"), 1);
	play.digits = "12#";
	cm_ask(&lab, 1, SIG_CtiLineCallPlayDtmfReq, &play, CTIERR_SUCCESS);
	agents_run(SECONDS(2));
	ck_assert_str_eq(x->digits, "12#");
	cm_redirect(&lab, 1, play.ci, "2003", CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert(agents_talk(x, agent_answer(Z)));
}
END_TEST

START_TEST(a_cti_port_calls_an_outside_phone)
{
	uint32_t ci, cause = 0;

	cm_open_port(&lab);
	cm_initiate(&lab, 1, "6001", "2001", CTIERR_SUCCESS);
	ci = cm_new_call(&lab, 1, CTI_CALL_STATE__DIALTONE);
	agents_run(SECONDS(1));
	x = agent_answer(X);
	ck_assert(cm_call_state(&lab, 1, ci, CTI_CALL_STATE__CONNECTED, NULL, 0));
	ck_assert(
		cm_until(&lab, "ctim1", NULL, SIG_CtiStartTransmissionNotify, sends_to_x, NULL, 0));
	agent_hang_up(x);
	ck_assert(cm_call_state(&lab, 1, ci, CTI_CALL_STATE__DISCONNECTED, &cause, 0));
	ck_assert_uint_eq(cause, CAUSE_CALL_NORMALCALLCLEARING);
}
END_TEST

static bool acks_with_rtp(const void *msg, void *arg)
{
	const SipSdp *sdp = ((const SipDialog *)msg)->sdp;

	(void)arg;
	return sdp && sdp->rtp && sdp->port == x->port && sdp->codec == 2;
}

START_TEST(a_simulated_sip_phone_follows_an_outside_one)
{
	agents[X].laws = AGENT_PCMA;
	x = agent_dial(X, "1005", _i);
	agents_press(PHONE_SIP_E, "answer", NULL);
	ck_assert(x->sends);
	ck_assert(cm_until(&lab, "phones", PHONE_SIP_E, SIG_SipAck, acks_with_rtp, NULL, 0));
	agents_press(PHONE_SIP_E, "hold", NULL);
	ck_assert(!x->sends);
	x->port += 2;
	agents_press(PHONE_SIP_E, "resume", NULL);
	ck_assert(x->sends);
	x->port += 2;
	agent_hold(x, NULL);
	ck_assert(cm_until(&lab, "phones", PHONE_SIP_E, SIG_SipAck, acks_with_rtp, NULL, 0));
}
END_TEST

START_TEST(an_outside_phone_is_parked_and_retrieved_by_another)
{
	x = agent_dial(X, "1001", true);
	agents_press(PHONE_A, "answer", NULL);
	agents_press(PHONE_A, "park", NULL);
	ck_assert(!x->sends && !x->ended);
	z = agent_dial(Z, "8801", _i);
	ck_assert(agents_talk(x, z));
}
END_TEST

START_TEST(outside_phones_join_a_conference_and_stay_connected_after_it)
{
	x = agent_dial(X, "1002", true);
	agents_press(PHONE_B, "answer", NULL);
	agents_press(PHONE_B, "conference", "2003");
	z = agent_answer(Z);
	agents_press(PHONE_B, "conference", NULL);
	ck_assert_uint_eq(cm_conferences(&lab), 1);
	ck_assert(x->sends && z->sends && x->told->ip == z->told->ip);
	ck_assert_uint_ne(x->told->port, z->told->port);
	agents_press(PHONE_B, "hangup", NULL);
	ck_assert(agents_talk(x, z));
}
END_TEST

START_TEST(a_hunt_list_goes_on_after_a_busy_member)
{
	z = agent_dial(Z, "7000", _i);
	agent_reject(X, 486, NULL);
	ck_assert(agents_talk(z, agent_answer(W)));
}
END_TEST

START_TEST(a_shared_line_rings_on_all_of_its_phones)
{
	x = agent_dial(X, "1003", true);
	CM_SEES(&lab, PHONE_C, RingIn);
	if (_i == 0) {
		ck_assert(agents_talk(x, agent_answer(Z)));
		return;
	}
	z = agent_ringing(Z);
	if (_i > 1)
		agent_reject(Z, _i == 2 ? 486 : 302, "Contact: <sip:1001@[remote]>\n");
	agents_press(PHONE_C, "answer", NULL);
	ck_assert(z->ended);
	agent_talks_to_phone(x, PHONE_C, PCMU);
}
END_TEST

START_TEST(a_call_held_by_an_outside_phone_is_resumed_on_its_shared_line)
{
	x = agent_dial(X, "1003", true);
	z = agent_answer(Z);
	agent_hold(z, "sendonly");
	agents_press(PHONE_C, "resume", NULL);
	ck_assert(z->ended);
	agent_talks_to_phone(x, PHONE_C, PCMU);
}
END_TEST

START_TEST(an_application_cannot_make_an_outside_phone_go_off_hook)
{
	uint32_t ci;

	cm_watch(&lab, agent_device(W), "2004");
	cm_initiate(&lab, 1, "2004", "1001", CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE);
	x = agent_dial(X, "2004", true);
	ci = cm_new_call(&lab, 1, CTI_CALL_STATE__OFFERING);
	cm_request(&lab, 1, SIG_CtiLineCallAnswerReq, ci, CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE);
	y = agent_answer(W);
	cm_to(&lab, 1, SIG_CtiLineCallTransferSetupReq, ci, "1001",
	      CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE);
	cm_request(&lab, 1, SIG_CtiLineCallHoldReq, ci, CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert(!x->sends && !y->sends);
	cm_request(&lab, 1, SIG_CtiLineCallRetrieveReq, ci, CTIERR_SUCCESS);
	agents_run(SECONDS(1));
	ck_assert(agents_talk(x, y));
}
END_TEST

/* ---- failures ---- */

START_TEST(cal_04_a_preserved_call_can_be_refreshed_and_ended_but_not_changed)
{
	x = agent_dial(X, "2003", _i);
	z = agent_answer(Z);
	cluster_kill(lab.c, "ccm3");
	z->ended = true;
	agents_run(SECONDS(20));
	ck_assert_uint_eq(cm_legs_in(&lab, 1, "preserved"), 1);
	ck_assert(x->sends && x->reinvites == 0);
	agent_offer(x, "INVITE", _i);
	agents_run(SECONDS(1));
	ck_assert(x->status == 200 && x->sends && x->told->port == z->port);
	agent_hold(x, "sendonly");
	ck_assert_uint_eq(x->status, 488);
	x->port += 2;
	agent_hold(x, NULL);
	ck_assert_uint_eq(x->status, 488);
	agent_refer(x, "1001", NULL);
	ck_assert_uint_eq(x->transfer_status, 503);
	agent_hang_up(x);
	ck_assert_uint_eq(cm_legs(&lab, 1), 0);
}
END_TEST

START_TEST(cal_03_a_call_that_is_not_established_ends_with_the_other_node)
{
	x = agent_dial(X, "2003", true);
	z = _i ? agent_answer(Z) : agent_ringing(Z);
	if (_i)
		agent_hold(z, "sendonly");
	cluster_kill(lab.c, "ccm3");
	z->ended = true;
	agents_run(SECONDS(20));
	ck_assert(x->ended);
	ck_assert_uint_eq(x->cause, CAUSE_CALL_TEMPORARYFAILURE);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		AGENT_LOOP(cancel_works_in_both_directions, 2),
		AGENT_LOOP(a_refusal_reaches_the_caller, 1),
		AGENT_LOOP(a_number_can_have_separators_and_parameters, 1),
		AGENT_LOOP_WITH(a_refusal_follows_the_lines_forwarding, 3, up_configured),
		AGENT_LOOP_WITH(a_redirection_has_one_call_record_with_reason_162, 1,
				up_with_records),
		AGENT_LOOP_WITH(an_unanswered_call_is_forwarded, 1, up_configured),
		AGENT_LOOP_WITH(a_call_to_a_silent_phone_is_forwarded, 2, NULL),
		AGENT_LOOP(a_second_call_waits_and_a_third_is_busy, 1),
		AGENT_LOOP(a_blind_transfer_moves_the_transferees_media, 3),
		AGENT_LOOP(a_failed_transfer_leaves_the_call_as_it_was, 1),
		AGENT_LOOP(an_attended_transfer_connects_the_other_parties, 2),
		AGENT_LOOP(an_attended_transfer_completes_while_the_third_party_rings, 2),
		AGENT_LOOP(a_transferee_can_resume_while_the_new_party_rings, 1),
		AGENT_LOOP(an_invite_with_replaces_takes_over_the_call, 2),
		AGENT_LOOP(two_offerless_callers_are_joined_before_either_has_media, 1),
		AGENT_LOOP(an_application_gets_the_media_and_digits_of_an_outside_caller, 2),
		AGENT_LOOP(a_cti_port_calls_an_outside_phone, 1),
		AGENT_LOOP(a_simulated_sip_phone_follows_an_outside_one, 2),
		AGENT_LOOP(an_outside_phone_is_parked_and_retrieved_by_another, 2),
		AGENT_LOOP(outside_phones_join_a_conference_and_stay_connected_after_it, 1),
		AGENT_LOOP_WITH(a_hunt_list_goes_on_after_a_busy_member, 2, up_configured),
		AGENT_LOOP_WITH(a_shared_line_rings_on_all_of_its_phones, 4, up_configured),
		AGENT_LOOP_WITH(a_call_held_by_an_outside_phone_is_resumed_on_its_shared_line, 1,
				up_configured),
		AGENT_LOOP(an_application_cannot_make_an_outside_phone_go_off_hook, 1),
		AGENT_LOOP(cal_04_a_preserved_call_can_be_refreshed_and_ended_but_not_changed, 2),
		AGENT_LOOP(cal_03_a_call_that_is_not_established_ends_with_the_other_node, 2),
	};

	return suite_main(argc, argv, "cluster/test_sip_features", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
