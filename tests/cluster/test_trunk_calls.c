/* Incoming calls on SIP trunks, features in a call, and failures of nodes. */
#include "tests/lib/suite.h"
#include "tests/lib/trunk_bed.h"

#include <stdio.h>
#include <string.h>

static struct cm_cluster *const k = &trunk_cluster;
static struct sip_peer **const peer = trunk_peer;

static void start_with_one_trunk(void)
{
	trunk_add(trunk_to("t", "0"));
	trunk_route("t");
	trunk_start();
}

static void invite(struct sip_call *call, const char *from, const char *to, const char *headers)
{
	cluster_mark(k->c);
	sip_call_invite(call, peer[0], from, to, headers, sip_peer_sdp(peer[0], "sendrecv"));
}

static void cancel(struct sip_call *call)
{
	sip_call_cancel(call);
	sip_call_ack(call, SIP_RESPONSE(call->peer, 487, "INVITE"), NULL);
	sip_peer_drain(call->peer, 180, "INVITE");
	trunk_wait(MS(100));
}

/* ---- who may call what ---------------------------------------------------------------------- */

START_TEST(trk_02_a_stranger_gets_503_and_so_does_a_trunk_at_a_node_that_does_not_run_it)
{
	struct db_trunk elsewhere = trunk_to("elsewhere", "1");

	elsewhere.pool = "P3";
	trunk_add(elsewhere);
	start_with_one_trunk();
	ck_assert_uint_eq(trunk_refusal(peer[2], "1001", NULL), 503);
	ck_assert_uint_eq(trunk_refusal(peer[1], "1001", NULL), 503);
	sip_peer_target(peer[1], 3);
	ck_assert_uint_eq(trunk_refusal(peer[1], "4444", NULL), 404);
}
END_TEST

START_TEST(trk_02_the_port_identifies_a_trunk_only_if_several_share_the_address)
{
	static const struct {
		const char *name, *peer, *prefix;
		int port;
	} trunks[] = {
		{ "a", "0", "1001", 5070 }, { "b", "0", "1002", 5060 }, { "c", "1", "1003", 5070 },
		{ "d", "2", "1001", 5070 }, { "e", "2", "1001", 5071 },
	};
	struct sip_peer *tcp;
	struct sip_call call;

	for (size_t i = 0; i < sizeof(trunks) / sizeof(trunks[0]); i++) {
		struct db_trunk trunk = trunk_to(trunks[i].name, trunks[i].peer);

		trunk.destinations[0].port = trunks[i].port;
		trunk.significant_digits = 0;
		trunk.prefix = trunks[i].prefix;
		trunk_add(trunk);
		if (i >= 2)
			continue;
		trunk.name = i ? "tcp-b" : "tcp-a";
		trunk.destinations[0].address = "127.1.0.160";
		trunk_add(trunk);
	}
	tcp = sip_peer_new(k->c, 160, 1, SIP_PEER_TCP);
	trunk_start();
	trunk_call_phone(&call, 0, "service", PHONE_B);
	trunk_bye(&call);
	trunk_call_phone(&call, 1, "1", PHONE_C);
	trunk_bye(&call);
	ck_assert_uint_eq(trunk_refusal(peer[2], "1", NULL), 503);
	/* The source port of a connection is arbitrary, so the one in Via counts. */
	sip_call_invite(&call, tcp, "1", "1", NULL, NULL);
	CM_SEES(k, PHONE_B, RingIn);
	cancel(&call);
	trunk_wait(SECONDS(1));
	cluster_kill(k->c, "peer160");
	sip_peer_free(tcp);
}
END_TEST

START_TEST(trk_03_significant_digits_prefix_and_search_space_apply_in_that_order)
{
	static const char *const partitions[] = { "inside" };
	struct db_trunk trunk = trunk_to("t", "0");
	struct sip_call call;

	TRUNK_DB(db_add_partition(k->db, "inside", &err));
	TRUNK_DB(db_add_search_space(k->db, "inbound", partitions, 1, &err));
	trunk_sql("UPDATE numplan SET fkroutepartition = (SELECT pkid FROM routepartition"
		  " WHERE name = 'inside') WHERE dnorpattern = '1002'");
	trunk.css = "inbound";
	trunk.significant_digits = 3;
	trunk.prefix = "1";
	trunk_add(trunk);
	trunk_add(trunk_to("plain", "1"));
	trunk_start();
	trunk_call_phone(&call, 0, "+1-408-555-7002;npdi", PHONE_B);
	trunk_bye(&call);
	ck_assert_uint_eq(trunk_refusal(peer[1], "1002", NULL), 404);
	ck_assert_uint_eq(trunk_refusal(peer[1], "service", NULL), 404);
	ck_assert_uint_eq(
		trunk_refusal(peer[1], "123456789012345678901234567890123456789012345678901", NULL),
		484);
}
END_TEST

START_TEST(trk_03_applications_see_the_outside_partys_number_name_and_diversions)
{
	static const char *const calls[][3] = {
		{ "sipp", NULL, "sipp () > 1001, 1001, " },
		{ "x", "P-Asserted-Identity: \"R\xc3\xa9my\" <sip:+1-408-555-1000@example.com>\n",
		  "+14085551000 (R\xc3\xa9my) > 1001, 1001, " },
		{ "7", "Remote-Party-ID: \"a\xc2\x9b\xff\tz\" <sip:8@example.com>\n",
		  "8 (az) > 1001, 1001, " },
		{ "a%20b%7Cc", NULL, "a_b_c () > 1001, 1001, " },
		{ "x", "Remote-Party-ID: <sip:example.com>\n", "anonymous () > 1001, 1001, " },
		{ "7", "Diversion: <sip:30@example.com>;reason=user-busy, <sip:20@example.com>\n",
		  "7 () > 1001, 20, 30" },
	};
	struct sip_call call;

	start_with_one_trunk();
	cm_watch(k, PHONE_A, "1001");
	for (size_t i = 0; i < sizeof(calls) / sizeof(calls[0]); i++) {
		invite(&call, calls[i][0], "1001", calls[i][1]);
		ck_assert_str_eq(trunk_parties(SIG_CtiNewCallNotify), calls[i][2]);
		cancel(&call);
	}
}
END_TEST

START_TEST(trk_03_a_call_from_a_trunk_follows_the_external_forwards)
{
	struct sip_call call;

	cm_forward(k, PHONE_A,
		   &(struct db_line_spec){ .index = 1, .cfna = "1002", .cfna_int = "1003" });
	cm_forward(k, "CTIP_2",
		   &(struct db_line_spec){ .index = 1, .cfna = "1002", .cfna_int = "1003" });
	start_with_one_trunk();
	invite(&call, "7", "1001", NULL);
	CM_SEES_WITHIN(k, PHONE_B, RingIn, 13);
	cancel(&call);
	invite(&call, "7", "6002", NULL);
	CM_SEES(k, PHONE_B, RingIn);
	cancel(&call);
	cm_press(k, PHONE_D, "call", "6002");
	CM_SEES(k, PHONE_C, RingIn);
	cm_hang_up(k, PHONE_D);
}
END_TEST

/* ---- from trunk to trunk -------------------------------------------------------------------- */

START_TEST(trk_06_a_forwarded_call_leaves_with_the_callers_offer_and_one_hop_less)
{
	const WireMessage *out, *ok;
	struct sip_call in, far;

	cm_forward(k, PHONE_A, &(struct db_line_spec){ .index = 1, .cfa = "95555" });
	trunk_add(trunk_to("in", "0"));
	trunk_add(trunk_to("out", "1"));
	trunk_route("out");
	trunk_start();
	invite(&in, "7", "1001", NULL);
	out = SIP_REQUEST(peer[1], "INVITE");
	ck_assert_uint_eq(out->max_forwards, 69);
	ck_assert_str_eq(out->from->uri->user, "7");
	ck_assert_ptr_nonnull(strstr(sip_peer_text(peer[1], out),
				     "Diversion: <sip:1001@127.1.0.1>;reason=unconditional"));
	ck_assert_uint_eq(out->sdp->ip, sip_peer_address(peer[0]).ip);
	trunk_answer(&far, 1, out);
	ok = SIP_RESPONSE(peer[0], 200, "INVITE");
	ck_assert_uint_eq(ok->sdp->ip, sip_peer_address(peer[1]).ip);
	sip_call_ack(&in, ok, NULL);
	sip_call_request(&far, "BYE", "Reason: Q.850;cause=38\n", NULL);
	ck_assert_uint_eq(trunk_gets_bye(0), 38);
}
END_TEST

START_TEST(trk_06_a_refusal_passes_from_trunk_to_trunk_with_its_cause)
{
	static const uint32_t statuses[][2] = { { 404, 1 },  { 486, 17 }, { 480, 18 }, { 484, 28 },
						{ 503, 41 }, { 488, 65 }, { 483, 25 } };
	const WireMessage *response;
	struct sip_call in;

	start_with_one_trunk();
	for (size_t i = 0; i < sizeof(statuses) / sizeof(statuses[0]); i++) {
		invite(&in, "7", "95555", NULL);
		sip_peer_reply(peer[0], SIP_REQUEST(peer[0], "INVITE"), statuses[i][0], NULL, NULL);
		response = SIP_RESPONSE(peer[0], statuses[i][0], "INVITE");
		ck_assert_uint_eq(response->q850_cause, statuses[i][1]);
		sip_call_ack(&in, response, NULL);
	}
}
END_TEST

/* Each hop has two destinations, so rerouting the 483 would take 2^69 calls. */
START_TEST(trk_06_a_routing_loop_ends_with_483)
{
	const struct db_pattern_spec back = { .pattern = "7XXX",
					      .usage = DB_USAGE_ROUTE,
					      .route = "loop" };
	struct db_trunk loop = trunk_to("loop", "00");

	loop.destinations[0].address = "127.c.0.1";
	loop.destinations[1].address = "127.c.0.2";
	trunk_add(loop);
	TRUNK_DB(db_add_pattern(k->db, &back, &err));
	start_with_one_trunk();
	ck_assert_uint_eq(trunk_refusal(peer[0], "7000", NULL), 483);
}
END_TEST

/* ---- in a call ------------------------------------------------------------------------------ */

static WireDirection reinvite(struct sip_call *call, const char *direction)
{
	const WireMessage *ok;

	sip_call_request(call, "INVITE", NULL, sip_peer_sdp(call->peer, direction));
	ok = SIP_RESPONSE(call->peer, 200, "INVITE");
	sip_call_ack(call, ok, NULL);
	return ok->sdp->direction;
}

/* Answers every re-INVITE for a second, and returns the last SDP that it was sent. */
static const WireSdp *follow(struct sip_peer *p)
{
	const WireSdp *last = NULL;

	for (const WireMessage *m; (m = sip_peer_take(p, 0, "INVITE", SECONDS(1)));) {
		const bool inactive = m->sdp && m->sdp->direction == WIRE_DIRECTION__WIRE_INACTIVE;
		const WireMessage *ack;

		sip_peer_drain(p, 0, "ACK");
		sip_peer_reply(p, m, 200, NULL,
			       sip_peer_sdp(p, inactive ? "inactive" : "sendrecv"));
		ack = SIP_REQUEST(p, "ACK");
		last = m->sdp ? m->sdp : ack->sdp;
	}
	ck_assert_ptr_nonnull(last);
	return last;
}

START_TEST(trk_07_either_side_holds_and_resumes_and_digits_pass_both_ways)
{
	CtiLineCallDigitsReq digits = CTI_LINE_CALL_DIGITS_REQ__INIT;
	const WireMessage *info;
	struct sip_call call;

	start_with_one_trunk();
	digits.ci = trunk_dial_watched();
	trunk_answer(&call, 0, SIP_REQUEST(peer[0], "INVITE"));
	cm_press(k, PHONE_A, "hold", NULL);
	ck_assert_int_eq(follow(peer[0])->direction, WIRE_DIRECTION__WIRE_INACTIVE);
	cm_press(k, PHONE_A, "resume", NULL);
	ck_assert_int_eq(follow(peer[0])->direction, WIRE_DIRECTION__WIRE_SENDRECV);
	cluster_mark(k->c);
	ck_assert_int_eq(reinvite(&call, "sendonly"), WIRE_DIRECTION__WIRE_INACTIVE);
	ck_assert(cm_phone_gets(k, PHONE_A, SIG_StationStopMediaTransmission, SECONDS(1)));
	ck_assert_int_eq(reinvite(&call, "sendrecv"), WIRE_DIRECTION__WIRE_SENDRECV);
	sip_call_request(&call, "INFO", "Content-Type: application/dtmf-relay\n", "Signal=5\n");
	ck_assert(cm_hears(k, 1, SIG_CtiDTMFNotify, SECONDS(1)));
	digits.digits = "7";
	cm_ask(k, 1, SIG_CtiLineCallPlayDtmfReq, &digits, CTIERR_SUCCESS);
	info = SIP_REQUEST(peer[0], "INFO");
	ck_assert_ptr_nonnull(strstr(sip_peer_text(peer[0], info), "Signal=7"));
	sip_peer_reply(peer[0], info, 200, NULL, NULL);
	trunk_bye(&call);
}
END_TEST

static void transfer_succeeds(struct sip_call *call, const char *refer_to)
{
	const WireMessage *notify;

	cluster_mark(k->c);
	sip_call_request(call, "REFER", refer_to, NULL);
	SIP_RESPONSE(peer[0], 202, "REFER");
	do {
		notify = SIP_REQUEST(peer[0], "NOTIFY");
		sip_peer_reply(peer[0], notify, 200, NULL, NULL);
	} while (strcmp(notify->subscription_state, "terminated") != 0);
	ck_assert_ptr_nonnull(strstr(sip_peer_text(peer[0], notify), "SIP/2.0 200"));
}

START_TEST(a_481_to_a_digit_ends_the_call_for_both_parties)
{
	CtiLineCallDigitsReq digits = CTI_LINE_CALL_DIGITS_REQ__INIT;
	struct sip_call call;

	start_with_one_trunk();
	digits.ci = trunk_dial_watched();
	trunk_answer(&call, 0, SIP_REQUEST(peer[0], "INVITE"));
	digits.digits = "7";
	cm_ask(k, 1, SIG_CtiLineCallPlayDtmfReq, &digits, CTIERR_SUCCESS);
	sip_peer_reply(peer[0], SIP_REQUEST(peer[0], "INFO"), 481, NULL, NULL);
	ck_assert_uint_eq(trunk_gets_bye(0), 102);
	CM_SEES(k, PHONE_A, OnHook);
}
END_TEST

START_TEST(trk_07_the_far_end_transfers_a_call_blindly)
{
	struct sip_call call;

	start_with_one_trunk();
	trunk_call_phone(&call, 0, "1001", PHONE_A);
	transfer_succeeds(&call, "Refer-To: <sip:1004@127.1.0.1>\n");
	trunk_gets_bye(0);
	CM_SEES(k, PHONE_D, RingIn);
	cm_hang_up(k, PHONE_A);
}
END_TEST

START_TEST(the_far_end_connects_an_incoming_call_with_an_outgoing_one)
{
	struct sip_call first, second;
	char refer_to[400];

	start_with_one_trunk();
	trunk_call_phone(&first, 0, "1002", PHONE_B);
	sip_peer_drain(peer[0], 0, "ACK");
	trunk_dial_watched();
	trunk_answer(&second, 0, SIP_REQUEST(peer[0], "INVITE"));
	snprintf(refer_to, sizeof(refer_to),
		 "Refer-To: "
		 "<sip:1001@127.1.0.1?Replaces=%.*s%%40%s%%3Bto-tag%%3D%s%%3Bfrom-tag%%3D%s>\n",
		 (int)strcspn(second.call_id, "@"), second.call_id, strchr(second.call_id, '@') + 1,
		 second.remote_tag, second.local_tag);
	transfer_succeeds(&first, refer_to);
	trunk_gets_bye(0);
	trunk_gets_bye(0);
	ck_assert_str_eq(trunk_parties(SIG_CtiCallPartyInfoNotify),
			 "1001 () > 1002, 5555, 5551000");
	ck_assert_uint_eq(cm_legs_in(k, 1, "active10"), 2);
	cm_hang_up(k, PHONE_A);
}
END_TEST

START_TEST(trk_07_only_its_own_trunk_can_replace_a_call)
{
	struct sip_call old, new;
	char replaces[400], early[420];

	trunk_add(trunk_to("other", "1"));
	start_with_one_trunk();
	trunk_call_phone(&old, 0, "1001", PHONE_A);
	snprintf(replaces, sizeof(replaces), "Replaces: %s;to-tag=%s;from-tag=%s\n", old.call_id,
		 old.remote_tag, old.local_tag);
	ck_assert_uint_eq(trunk_refusal(peer[1], "1001", replaces), 481);
	snprintf(early, sizeof(early), "%.*s;early-only\n", (int)strlen(replaces) - 1, replaces);
	ck_assert_uint_eq(trunk_refusal(peer[0], "1001", early), 486);
	invite(&new, "8", "1001", replaces);
	sip_call_ack(&new, SIP_RESPONSE(peer[0], 200, "INVITE"), NULL);
	trunk_gets_bye(0);
	trunk_bye(&new);
	CM_SEES(k, PHONE_A, OnHook);
	ck_assert_uint_eq(trunk_refusal(peer[0], "1001", replaces), 603);
}
END_TEST

START_TEST(only_an_early_dialog_that_callmanager_began_can_be_replaced)
{
	const WireMessage *out, *ringing;
	struct sip_call old, new;
	char replaces[400];

	start_with_one_trunk();
	invite(&old, "7", "1001", NULL);
	ringing = SIP_RESPONSE(peer[0], 180, "INVITE");
	snprintf(replaces, sizeof(replaces), "Replaces: %s;to-tag=%s;from-tag=%s\n", old.call_id,
		 ringing->to->tag, old.local_tag);
	ck_assert_uint_eq(trunk_refusal(peer[0], "1001", replaces), 481);
	cancel(&old);

	for (int offers = 0; offers < 2; offers++) {
		const char *sdp = sip_peer_sdp(peer[0], "sendrecv");

		cm_press(k, PHONE_A, "call", "95555");
		out = SIP_REQUEST(peer[0], "INVITE");
		sip_peer_reply(peer[0], out, 180, NULL, NULL);
		trunk_wait(MS(100));
		snprintf(replaces, sizeof(replaces),
			 "Replaces: %s;to-tag=%s;from-tag=peer;early-only\n", out->call_id,
			 out->from->tag);
		sip_call_invite(&new, peer[0], "8", "1001", replaces, offers ? sdp : NULL);
		sip_call_ack(&new, SIP_RESPONSE(peer[0], 200, "INVITE"), offers ? NULL : sdp);
		sip_peer_reply(peer[0], SIP_REQUEST(peer[0], "CANCEL"), 200, NULL, NULL);
		sip_peer_reply(peer[0], out, 487, NULL, NULL);
		CM_SEES(k, PHONE_A, Connected);
		ck_assert(cm_phone_gets(k, PHONE_A, SIG_StationStartMediaTransmission, SECONDS(1)));
		trunk_bye(&new);
		CM_SEES(k, PHONE_A, OnHook);
	}
}
END_TEST

/* As a Cisco IOS gateway sends them, with an offer and without. */
START_TEST(a_gateways_optional_signaling_bodies_are_ignored)
{
#define GTD_TYPE "Content-Type: application/gtd\nContent-Disposition: signal;handling=optional\n"
#define GTD	 "IAM,\nPRN,isdn*,,NET5*,\n"
	char body[1000];
	struct sip_call call;

	start_with_one_trunk();
	snprintf(
		body, sizeof(body),
		"--uniqueBoundary\nContent-Type: application/sdp\n"
		"Content-Disposition: session;handling=required\n\n%s\n"
		"--uniqueBoundary\nContent-Type: application/x-q931\n"
		"Content-Disposition: signal;handling=optional\nContent-Length: 3\n\n\x08\x02\x80\n"
		"--uniqueBoundary\n" GTD_TYPE "\n" GTD "\n--uniqueBoundary--\n",
		sip_peer_sdp(peer[0], "sendrecv"));
	sip_call_invite(
		&call, peer[0], "7", "1001",
		"Supported: 100rel,timer,resource-priority,replaces,sdp-anat\nMin-SE: 1800\n"
		"Cisco-Guid: 1-2-3-4\nTimestamp: 1700000000\nAllow-Events: kpml, telephone-event\n"
		"Call-Info: "
		"<sip:127.1.0.150:5060>;method=\"NOTIFY;Event=telephone-event;Duration=2000\"\n"
		"Content-Type: multipart/mixed;boundary=uniqueBoundary\nMime-Version: 1.0\n",
		body);
	ck_assert_str_eq(SIP_RESPONSE(peer[0], 100, "INVITE")->timestamp, "1700000000");
	SIP_RESPONSE(peer[0], 180, "INVITE");
	cancel(&call);
	sip_call_invite(&call, peer[0], "7", "1001", GTD_TYPE, GTD);
	SIP_RESPONSE(peer[0], 180, "INVITE");
	cm_press(k, PHONE_A, "answer", NULL);
	sip_call_ack(&call, SIP_RESPONSE(peer[0], 200, "INVITE"),
		     sip_peer_sdp(peer[0], "sendrecv"));
	sip_call_request(&call, "INFO", GTD_TYPE, GTD);
	SIP_RESPONSE(peer[0], 200, "INFO");
	sip_call_request(&call, "BYE", "Content-Type: application/gtd\n", GTD);
	SIP_RESPONSE(peer[0], 200, "BYE");
}
END_TEST

START_TEST(a_transferred_caller_survives_rerouting)
{
	const WireMessage *first;
	struct sip_call call;

	trunk_add_three();
	trunk_start();
	cm_talk(k, PHONE_D, "1001", PHONE_A);
	cm_press(k, PHONE_A, "transfer", "95555");
	first = SIP_REQUEST(peer[0], "INVITE");
	sip_peer_reply(peer[0], first, 180, NULL, NULL);
	trunk_wait(MS(100));
	cm_press(k, PHONE_A, "transfer", NULL);
	CM_SEES(k, PHONE_A, OnHook);
	sip_peer_reply(peer[0], first, 503, NULL, NULL);
	first = SIP_REQUEST(peer[1], "INVITE");
	ck_assert_str_eq(first->from->uri->user, "1004");
	cluster_mark(k->c);
	trunk_answer(&call, 1, first);
	CM_SEES(k, PHONE_D, Connected);
	trunk_bye(&call);
}
END_TEST

/* ---- failures ------------------------------------------------------------------------------- */

START_TEST(cal_02_a_trunk_call_is_preserved_when_the_phones_node_dies)
{
	struct sip_call call;

	start_with_one_trunk();
	trunk_call_phone(&call, 0, "1004", PHONE_D);
	cluster_kill(k->c, "ccm3");
	ck_assert_ptr_null(sip_peer_take(peer[0], 0, "BYE", MS(500)));
	ck_assert_uint_eq(sip_peer_drain(peer[0], 0, "INVITE"), 0);
	ck_assert_uint_eq(cm_legs_in(k, 1, "preserved"), 1);
	trunk_bye(&call);
}
END_TEST

START_TEST(cal_02_a_trunk_call_is_preserved_when_the_trunks_node_dies)
{
	struct sip_call call;

	start_with_one_trunk();
	trunk_call_phone(&call, 0, "1004", PHONE_D);
	cluster_kill(k->c, "ccm1");
	trunk_wait(MS(500));
	ck_assert_uint_eq(cm_legs_in(k, 3, "preserved"), 1);
	cm_hang_up(k, PHONE_D);
}
END_TEST

static void open_route_point(uint8_t node)
{
	cm_open(k, 1, node, "CTIRP_5000", MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
	cm_open_line(k, 1, "5000", CTIERR_SUCCESS);
}

static void route_to_phone(void)
{
	struct sip_call call;
	uint32_t ci;

	invite(&call, "5551000", "5000", NULL);
	ci = cm_new_call(k, 1, CTI_CALL_STATE__OFFERING);
	ck_assert_str_eq(trunk_parties(SIG_CtiNewCallNotify), "5551000 () > 5000, 5000, ");
	cm_redirect(k, 1, ci, "1004", CTIERR_SUCCESS);
	SIP_RESPONSE(peer[0], 180, "INVITE");
	cm_press(k, PHONE_D, "answer", NULL);
	sip_call_ack(&call, SIP_RESPONSE(peer[0], 200, "INVITE"), NULL);
	trunk_bye(&call);
}

START_TEST(cal_03_calls_reach_a_route_point_before_and_after_its_node_dies)
{
	const WireMessage *response;
	struct sip_call offered;

	start_with_one_trunk();
	sip_peer_target(peer[0], 2);
	open_route_point(1);
	route_to_phone();
	invite(&offered, "5551000", "5000", NULL);
	cm_new_call(k, 1, CTI_CALL_STATE__OFFERING);
	cluster_kill(k->c, "ccm1");
	response = SIP_RESPONSE(peer[0], 503, "INVITE");
	ck_assert_uint_eq(response->q850_cause, CAUSE_CALL_TEMPORARYFAILURE);
	sip_call_ack(&offered, response, NULL);
	open_route_point(2);
	route_to_phone();
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, trunk_set_up, trunk_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(trk_02_a_stranger_gets_503_and_so_does_a_trunk_at_a_node_that_does_not_run_it),
		CASE(trk_02_the_port_identifies_a_trunk_only_if_several_share_the_address),
		CASE(trk_03_significant_digits_prefix_and_search_space_apply_in_that_order),
		CASE(trk_03_applications_see_the_outside_partys_number_name_and_diversions),
		CASE(trk_03_a_call_from_a_trunk_follows_the_external_forwards),
		CASE(trk_06_a_forwarded_call_leaves_with_the_callers_offer_and_one_hop_less),
		CASE(trk_06_a_refusal_passes_from_trunk_to_trunk_with_its_cause),
		CASE(trk_06_a_routing_loop_ends_with_483),
		CASE(trk_07_either_side_holds_and_resumes_and_digits_pass_both_ways),
		CASE(a_481_to_a_digit_ends_the_call_for_both_parties),
		CASE(trk_07_the_far_end_transfers_a_call_blindly),
		CASE(the_far_end_connects_an_incoming_call_with_an_outgoing_one),
		CASE(trk_07_only_its_own_trunk_can_replace_a_call),
		CASE(only_an_early_dialog_that_callmanager_began_can_be_replaced),
		CASE(a_gateways_optional_signaling_bodies_are_ignored),
		CASE(a_transferred_caller_survives_rerouting),
		CASE(cal_02_a_trunk_call_is_preserved_when_the_phones_node_dies),
		CASE(cal_02_a_trunk_call_is_preserved_when_the_trunks_node_dies),
		CASE(cal_03_calls_reach_a_route_point_before_and_after_its_node_dies),
	};

	return suite_main(argc, argv, "cluster/test_trunk_calls", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
