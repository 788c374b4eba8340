/* Outgoing calls on SIP trunks: route lists, rerouting, OPTIONS ping and configuration changes. */
#include "tests/lib/suite.h"
#include "tests/lib/trunk_bed.h"

#include <stdio.h>
#include <string.h>

static struct cm_cluster *const k = &trunk_cluster;
static struct sip_peer **const peer = trunk_peer;

static const WireMessage *invite_at(unsigned i)
{
	return trunk_face(i, SIP_REQUEST(peer[i], "INVITE"));
}

static void refuse(unsigned i, uint32_t status, const char *headers)
{
	sip_peer_reply(peer[i], invite_at(i), status, headers, NULL);
	SIP_REQUEST(peer[i], "ACK");
}

static void no_invite_at(unsigned i)
{
	ck_assert_ptr_null(sip_peer_take(peer[i], 0, "INVITE", MS(100)));
}

/* The peer answers the phone's call, and the phone hangs up. Returns the INVITE. */
static const WireMessage *complete(unsigned i, const char *phone)
{
	const WireMessage *invite = invite_at(i);
	struct sip_call call;

	trunk_answer(&call, i, invite);
	CM_SEES(k, phone, Connected);
	cm_press(k, phone, "hangup", NULL);
	ck_assert_uint_eq(trunk_gets_bye(i), CAUSE_CALL_NORMALCALLCLEARING);
	return invite;
}

static const WireMessage *call_through(unsigned i, const char *phone)
{
	cm_press(k, phone, "call", "95555");
	return complete(i, phone);
}

START_TEST(rte_01_a_pattern_transforms_both_numbers_and_leads_to_its_trunk)
{
	const struct db_pattern_spec pattern = { .pattern = "9.XXXX",
						 .usage = DB_USAGE_ROUTE,
						 .discard = "PreDot",
						 .prefix = "+1408",
						 .calling_mask = "555XXXX",
						 .route = "t" };
	const WireMessage *invite, *ack;
	struct sip_call call;

	trunk_add(trunk_to("t", "0"));
	TRUNK_DB(db_add_pattern(k->db, &pattern, &err));
	trunk_start();
	trunk_dial_watched();
	invite = invite_at(0);
	ck_assert_str_eq(invite->uri->user, "+14085555");
	ck_assert_str_eq(invite->from->uri->user, "5551001");
	ck_assert_uint_eq(invite->n_diversion, 0);
	sip_peer_reply(peer[0], invite, 100, NULL, NULL);
	ck_assert(!cm_phone_sees(k, PHONE_A, STATION_CALL_STATE_VALUE__RingOut, SECONDS(10)));
	sip_peer_reply(peer[0], invite, 180, NULL, NULL);
	CM_SEES(k, PHONE_A, RingOut);
	ack = trunk_answer(&call, 0, invite);
	ck_assert_uint_eq(ack->sdp->ip, 0x7f010065);
	ck_assert_str_eq(trunk_parties(SIG_CtiCallStateNotify), "1001 () > +14085555, +14085555, ");
	trunk_bye(&call);
	CM_SEES(k, PHONE_A, OnHook);
}
END_TEST

START_TEST(rte_05_a_caller_who_hangs_up_cancels_the_invite)
{
	const WireMessage *invite;

	trunk_add_three();
	trunk_start();
	cm_press(k, PHONE_A, "call", "95555");
	invite = invite_at(0);
	sip_peer_reply(peer[0], invite, 100, NULL, NULL);
	cm_press(k, PHONE_A, "hangup", NULL);
	sip_peer_reply(peer[0], SIP_REQUEST(peer[0], "CANCEL"), 200, NULL, NULL);
	sip_peer_reply(peer[0], invite, 487, NULL, NULL);
	SIP_REQUEST(peer[0], "ACK");
	no_invite_at(1);
}
END_TEST

START_TEST(rte_03_a_call_uses_the_callers_node_or_else_another_that_runs_the_trunk)
{
	struct db_trunk everywhere = trunk_to("t1", "1");

	trunk_add(trunk_to("t0", "0"));
	everywhere.all_nodes = true;
	trunk_add(everywhere);
	trunk_route("t0");
	TRUNK_DB(db_add_pattern(k->db,
				&(struct db_pattern_spec){
					.pattern = "7XXX", .usage = DB_USAGE_ROUTE, .route = "t1" },
				&err));
	trunk_start();
	ck_assert_str_eq(call_through(0, PHONE_A)->top_via->host, "127.1.0.1");
	ck_assert_str_eq(call_through(0, PHONE_D)->top_via->host, "127.1.0.1");
	cm_press(k, PHONE_D, "call", "7000");
	ck_assert_str_eq(complete(1, PHONE_D)->top_via->host, "127.1.0.3");
	/* ccm3 does not know yet that ccm1 is gone. */
	cluster_freeze(k->c, "ccm1");
	cm_press(k, PHONE_D, "call", "95555");
	ck_assert(cm_until(k, "ccm2", NULL, SIG_CcSetupReq, NULL, NULL, SECONDS(60)));
	ck_assert_str_eq(complete(0, PHONE_D)->top_via->host, "127.1.0.2");
	cluster_kill(k->c, "ccm1");
}
END_TEST

START_TEST(rte_02_rte_04_a_5xx_tries_the_next_destination_then_the_next_group_at_any_node)
{
	struct db_trunk last = trunk_to("last", "2");

	last.pool = "P3";
	trunk_add(trunk_to("first", "01"));
	trunk_add(last);
	trunk_add_group("empty", DB_TOP_DOWN, "");
	trunk_add_group("a", DB_TOP_DOWN, "first");
	trunk_add_group("b", DB_TOP_DOWN, "first last");
	trunk_add_list("list", "empty a b");
	trunk_route("list");
	trunk_start();
	trunk_dial_watched();
	refuse(0, 503, NULL);
	refuse(1, 500, NULL);
	trunk_wait(MS(100));
	ck_assert_str_eq(trunk_parties(SIG_CtiCallStateNotify), "1001 () > 5555, 5555, ");
	ck_assert_str_eq(complete(2, PHONE_A)->top_via->host, "127.1.0.3");
	no_invite_at(0);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_RouteListExhausted), 0);
}
END_TEST

START_TEST(rte_04_a_silent_destination_is_left_after_six_retries)
{
	int64_t began_ns;

	trunk_add_three();
	trunk_start();
	cm_press(k, PHONE_A, "call", "95555");
	invite_at(0);
	began_ns = cluster_now(k->c);
	ck_assert(sip_peer_take(peer[1], 0, "INVITE", SECONDS(70)));
	ck_assert_int_eq((cluster_now(k->c) - began_ns + MS(50)) / MS(100), 635);
	ck_assert_uint_eq(sip_peer_drain(peer[0], 0, "INVITE"), 6);
	ck_assert(!cm_phone_sees(k, PHONE_A, STATION_CALL_STATE_VALUE__RingOut, 0));
	complete(1, PHONE_A); /* the retransmission */
}
END_TEST

START_TEST(rte_04_a_destination_that_only_says_trying_is_cancelled_when_the_invite_expires)
{
	trunk_add_three();
	trunk_start();
	cm_press(k, PHONE_A, "call", "95555");
	sip_peer_reply(peer[0], invite_at(0), 100, NULL, NULL);
	ck_assert_ptr_null(sip_peer_take(peer[0], 0, "CANCEL", SECONDS(179)));
	SIP_REQUEST(peer[0], "CANCEL");
	complete(1, PHONE_A);
}
END_TEST

START_TEST(rte_04_a_refused_connection_or_an_unusable_address_is_left_at_once)
{
	struct db_trunk trunk = trunk_to("t", "0000");

	trunk.udp = false;
	trunk.destinations[0].address = "gateway.example.com";
	trunk.destinations[1].address = "192.0.2.1";
	trunk.destinations[2].port = 5099;
	trunk_add(trunk);
	trunk_route("t");
	trunk_start();
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPTrunkPartiallyISV), 1);
	ck_assert_int_eq(call_through(0, PHONE_A)->top_via->transport, WIRE_TRANSPORT__WIRE_TCP);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_OutsideAddressRefused), 0);
}
END_TEST

START_TEST(rte_05_the_cause_of_a_refusal_decides_whether_the_next_member_is_tried)
{
	static const struct {
		uint32_t status, cause;
		unsigned attempts;
		const char *headers;
	} refusals[] = {
		{ 404, 1, 1, NULL },
		{ 486, 17, 1, NULL },
		{ 480, 18, 3, NULL },
		{ 403, 21, 3, NULL },
		{ 484, 28, 3, NULL },
		{ 603, 21, 3, NULL },
		{ 483, 25, 1, NULL },
		{ 503, 17, 1, "Reason: Q.850;cause=17\n" },
		{ 480, 99, 3, "Reason: Q.850;cause=99\n" },
	};
	unsigned exhausted = 0;

	trunk_add_three();
	trunk_start();
	for (size_t i = 0; i < sizeof(refusals) / sizeof(refusals[0]); i++) {
		const uint32_t ci = trunk_dial_watched();

		for (unsigned member = 0; member < refusals[i].attempts; member++)
			refuse(member, refusals[i].status, refusals[i].headers);
		ck_assert_uint_eq(trunk_failure(ci, SECONDS(1)), refusals[i].cause);
		no_invite_at(1);
		exhausted += refusals[i].attempts == 3;
		ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_RouteListExhausted), exhausted);
	}
}
END_TEST

START_TEST(rte_05_a_call_is_not_rerouted_once_media_negotiation_has_begun)
{
	uint32_t ci;

	trunk_add_three();
	trunk_start();
	ci = trunk_dial_watched();
	for (unsigned i = 0; i < 2; i++) {
		const WireMessage *invite = invite_at(i);

		sip_peer_reply(peer[i], invite, 183, NULL,
			       i ? sip_peer_sdp(peer[i], "sendrecv") : NULL);
		trunk_wait(MS(100));
		sip_peer_reply(peer[i], invite, 503, NULL, NULL);
		SIP_REQUEST(peer[i], "ACK");
	}
	ck_assert_uint_eq(trunk_failure(ci, SECONDS(1)), CAUSE_CALL_TEMPORARYFAILURE);
	no_invite_at(2);
}
END_TEST

START_TEST(rte_05_each_stop_routing_flag_lets_its_own_cause_go_on)
{
	const uint32_t goes_on = _i ? 486 : 404, stops = _i ? 404 : 486;
	uint32_t ci;

	trunk_set_up();
	trunk_add_three();
	trunk_parameter(_i ? PARAM_STOP_ROUTING_ON_BUSY : PARAM_STOP_ROUTING_ON_UNALLOCATED,
			"False");
	trunk_start();
	ci = trunk_dial_watched();
	refuse(0, goes_on, NULL);
	refuse(1, stops, NULL);
	ck_assert_uint_eq(trunk_failure(ci, SECONDS(1)), _i ? 1 : 17);
	no_invite_at(2);
	trunk_tear_down();
}
END_TEST

START_TEST(rte_05_a_listed_cause_stops_the_route_after_the_trunks_own_destinations)
{
	struct db_trunk first = trunk_to("t0", "01"), closed = trunk_to("closed", "0");
	uint32_t ci;

	closed.udp = false; /* it fails with cause 41 too, but receives nothing */
	closed.destinations[0].port = 5099;
	trunk_add(closed);
	trunk_add(first);
	trunk_add(trunk_to("t2", "2"));
	trunk_add_group("g", DB_TOP_DOWN, "closed t0 t2");
	trunk_add_list("l", "g");
	trunk_route("l");
	trunk_parameter(PARAM_STOP_ROUTING_ON_CAUSES, "21 41");
	trunk_start();
	ci = trunk_dial_watched();
	refuse(0, 503, NULL);
	refuse(1, 503, NULL);
	ck_assert_uint_eq(trunk_failure(ci, SECONDS(1)), 41);
	ci = trunk_dial_watched();
	refuse(0, 480, "Reason: Q.850;cause=21\n");
	ck_assert_uint_eq(trunk_failure(ci, SECONDS(1)), 21);
	no_invite_at(2);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_RouteListExhausted), 0);
	cm_press(k, PHONE_A, "call", "95555");
	refuse(0, 480, NULL);
	complete(2, PHONE_A);
}
END_TEST

START_TEST(rfc4028_the_min_se_value_limits_calls_in_both_directions)
{
	static const struct {
		const char *min_se, *timer;
		uint32_t least_s, session_s;
	} cases[] = { { "1800", "1800", 1800, 1800 },
		      { "600", "1800", 600, 1800 },
		      { "3600", "1800", 3600, 3600 },
		      { "1800", "300", 300, 300 },
		      { "60", "1800", 90, 1800 } };
	const uint32_t least_s = cases[_i].least_s;
	const WireMessage *m;
	struct sip_call call;
	char headers[80];

	trunk_set_up();
	trunk_add_three();
	trunk_parameter(PARAM_SIP_MIN_SE, cases[_i].min_se);
	trunk_parameter(PARAM_SIP_SESSION_EXPIRES_TIMER, cases[_i].timer);
	trunk_start();
	snprintf(headers, sizeof(headers), "Supported: timer\nSession-Expires: %u\n", least_s - 1);
	sip_call_invite(&call, peer[0], "7", "4999", headers, NULL);
	m = SIP_RESPONSE(peer[0], 422, "INVITE");
	ck_assert_uint_eq(m->min_se_s, least_s);
	sip_call_ack(&call, m, NULL);
	snprintf(headers, sizeof(headers), "Supported: timer\nSession-Expires: %u\n", least_s);
	ck_assert_uint_eq(trunk_refusal(peer[0], "4999", headers), 404);
	m = call_through(0, PHONE_A);
	ck_assert_uint_eq(m->min_se_s, least_s > 90 ? least_s : 0);
	ck_assert_uint_eq(m->session_expires_s, cases[_i].session_s);
	trunk_tear_down();
}
END_TEST

START_TEST(rte_06_an_exhausted_list_raises_one_alarm_and_reports_the_last_cause)
{
	uint32_t ci;

	trunk_add_three();
	trunk_start();
	ci = trunk_dial_watched();
	sip_peer_reply(peer[0], invite_at(0), 503, NULL, NULL);
	refuse(1, 408, NULL);
	refuse(2, 502, NULL);
	ck_assert_uint_eq(trunk_failure(ci, SECONDS(1)), CAUSE_CALL_NETOUTOFORDER);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_RouteListExhausted), 1);
}
END_TEST

START_TEST(rte_02_a_circular_group_takes_turns_across_nodes)
{
	static const char *const phones[] = { PHONE_A, PHONE_D, PHONE_A, PHONE_D };

	trunk_add_three();
	trunk_sql("UPDATE routegroup SET tkdistributealgorithm = 2");
	trunk_start();
	for (unsigned i = 0; i < 4; i++)
		call_through(i % 3, phones[i]);
	cm_press(k, PHONE_A, "call", "95555");
	refuse(1, 503, NULL);
	complete(2, PHONE_A);
	call_through(0, PHONE_D);
}
END_TEST

START_TEST(rte_07_a_list_is_out_of_service_without_a_node_of_its_group_or_when_disabled)
{
	trunk_add_three();
	trunk_sql("UPDATE device SET fkcallmanagergroup = "
		  "(SELECT pkid FROM callmanagergroup WHERE name = 'G3') WHERE name = 'list'");
	trunk_start();
	call_through(0, PHONE_A);
	cluster_kill(k->c, "ccm3");
	trunk_wait(SECONDS(1));
	ck_assert_uint_eq(trunk_failure(trunk_dial_watched(), SECONDS(1)), 41);
	trunk_sql("UPDATE device SET runonallnodes = 't' WHERE name = 'list'");
	trunk_reload();
	call_through(0, PHONE_A);
	trunk_sql("UPDATE device SET routelistenabled = 'f' WHERE name = 'list'");
	trunk_reload();
	ck_assert_uint_eq(trunk_failure(trunk_dial_watched(), SECONDS(1)), 41);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_RouteListExhausted), 2);
}
END_TEST

/* ---- OPTIONS ping --------------------------------------------------------------------------- */

static void add_pinged(const char *pool, const char *peers)
{
	struct db_trunk trunk = trunk_to("t", peers);

	trunk.pool = pool;
	trunk.ping.enabled = true;
	trunk_add(trunk);
	trunk_route("t");
}

/* Answers the next ping, and returns the whole seconds that passed until it came. */
static int64_t pong(unsigned i, uint32_t status)
{
	const int64_t began_ns = cluster_now(k->c);
	const WireMessage *ping = sip_peer_take(peer[i], 0, "OPTIONS", SECONDS(200));

	ck_assert_ptr_nonnull(ping);
	sip_peer_reply(peer[i], trunk_face(i, ping), status, NULL, NULL);
	trunk_wait(MS(10));
	sip_peer_drain(peer[i], 0, "OPTIONS");
	return (cluster_now(k->c) - began_ns + MS(500)) / SECONDS(1);
}

START_TEST(trk_04_trk_05_a_destination_is_pinged_every_60_s_while_up_and_every_120_s_while_down)
{
	add_pinged("P3", "0");
	trunk_start();
	pong(0, 200);
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkISV), 1);
	ck_assert_int_eq(pong(0, 404), 60);
	ck_assert_int_eq(pong(0, 500), 60);
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkOOS), 0);
	ck_assert_int_eq(pong(0, 503), 60);
	ck_assert_int_eq(pong(0, 408), 120);
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkOOS), 1);
	ck_assert_uint_eq(trunk_failure(trunk_dial_watched(), SECONDS(1)), 41);
	no_invite_at(0);
	pong(0, 200);
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkISV), 2);
	call_through(0, PHONE_A);
}
END_TEST

START_TEST(trk_04_rte_03_calls_skip_a_destination_that_has_missed_six_retries_of_its_ping)
{
	add_pinged("P3", "01");
	trunk_start();
	pong(1, 200);
	trunk_wait(SECONDS(17));
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkPartiallyISV), 0);
	trunk_wait(SECONDS(2));
	ck_assert_uint_eq(sip_peer_drain(peer[0], 0, "OPTIONS"), 7);
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkPartiallyISV), 1);
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkISV), 0);
	call_through(1, PHONE_A);
	no_invite_at(0);
}
END_TEST

START_TEST(rte_03_one_node_that_reaches_a_destination_keeps_the_trunk_in_service)
{
	const WireMessage *ping;

	add_pinged("P12", "0");
	trunk_start();
	while ((ping = sip_peer_take(peer[0], 0, "OPTIONS", MS(10))))
		sip_peer_reply(peer[0], trunk_face(0, ping),
			       strcmp(ping->top_via->host, "127.1.0.1") ? 200 : 503, NULL, NULL);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPTrunkOOS), 1);
	ck_assert_uint_eq(trunk_alarms("ccm2", ALARM_SIPTrunkISV), 1);
	ck_assert_str_eq(call_through(0, PHONE_A)->top_via->host, "127.1.0.2");
}
END_TEST

/* ---- changes -------------------------------------------------------------------------------- */

START_TEST(trk_01_a_trunk_is_added_changed_and_moved_while_the_cluster_runs)
{
	struct sip_call call;

	trunk_start();
	ck_assert_uint_eq(cm_processes(k, 1, "SIPHandler"), 0);
	trunk_add(trunk_to("t", "0"));
	trunk_route("t");
	trunk_reload();
	cm_press(k, PHONE_B, "call", "95555");
	trunk_answer(&call, 0, invite_at(0));
	trunk_sql("UPDATE siptrunkdestination SET address = '127.1.0.151'");
	trunk_reload();
	call_through(1, PHONE_A);
	ck_assert_uint_eq(trunk_refusal(peer[0], "1001", NULL), 503);
	trunk_sql("UPDATE device SET fkdevicepool = (SELECT pkid FROM devicepool WHERE name = 'P3')"
		  " WHERE name = 't'");
	trunk_reload();
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPStopped), 1);
	ck_assert_str_eq(call_through(1, PHONE_A)->top_via->host, "127.1.0.3");
	/* ccm1 keeps its port for the call that is still up. */
	ck_assert_uint_eq(cm_legs_in(k, 1, "active10"), 2);
	ck_assert_uint_eq(cm_processes(k, 2, "SIPHandler"), 0);
	trunk_bye(&call);
	trunk_wait(SECONDS(1));
	ck_assert_uint_eq(cm_processes(k, 1, "SIPHandler"), 0);
}
END_TEST

START_TEST(trk_05_an_unrelated_change_keeps_the_state_of_a_trunk)
{
	add_pinged("P3", "01");
	trunk_start();
	pong(0, 503);
	pong(1, 200);
	trunk_add(trunk_to("other", "2"));
	trunk_reload();
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkPartiallyISV), 1);
	ck_assert_uint_eq(sip_peer_drain(peer[0], 0, "OPTIONS"), 0);
	call_through(1, PHONE_A);
	no_invite_at(0);
}
END_TEST

/* ---- resets --------------------------------------------------------------------------------- */

static void reset_trunk(const char *node, char *name)
{
	DeviceReset reset = DEVICE_RESET__INIT;

	reset.trunks = &name;
	reset.n_trunks = 1;
	cluster_post(k->c, node, CM_CTI_REGISTRAR, SIG_DeviceReset, &reset);
	trunk_wait(MS(10));
}

START_TEST(trk_01_a_reset_drops_the_calls_of_a_trunk_and_new_ones_use_the_next_group)
{
	struct sip_call call;

	trunk_add(trunk_to("t0", "0"));
	trunk_add(trunk_to("t1", "1"));
	trunk_add_group("first", DB_TOP_DOWN, "t0");
	trunk_add_group("second", DB_TOP_DOWN, "t1");
	trunk_add_list("list", "first second");
	trunk_route("list");
	trunk_start();
	cm_press(k, PHONE_A, "call", "95555");
	trunk_answer(&call, 0, invite_at(0));
	reset_trunk("ccm1", "t0");
	reset_trunk("ccm2", "t0");
	ck_assert_uint_eq(trunk_gets_bye(0), CAUSE_CALL_TEMPORARYFAILURE);
	CM_SEES(k, PHONE_A, OnHook);
	trunk_reload(); /* does not end the reset */
	ck_assert_uint_eq(trunk_refusal(peer[0], "1001", NULL), 503);
	call_through(1, PHONE_A);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPStopped), 1);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPStarted), 2);
	trunk_wait(SECONDS(2));
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPStarted), 3);
	call_through(0, PHONE_A);
}
END_TEST

START_TEST(trk_04_a_reset_pings_a_destination_that_was_down_again)
{
	add_pinged("P3", "0");
	trunk_start();
	pong(0, 503);
	reset_trunk("ccm3", "t");
	trunk_wait(SECONDS(2));
	pong(0, 200);
	ck_assert_uint_eq(trunk_alarms("ccm3", ALARM_SIPTrunkISV), 1);
	call_through(0, PHONE_A);
}
END_TEST

START_TEST(trk_01_a_trunk_that_is_moved_during_its_reset_stops_only_once)
{
	trunk_add(trunk_to("t", "0"));
	trunk_start();
	reset_trunk("ccm1", "t");
	trunk_sql("UPDATE device SET fkdevicepool = (SELECT pkid FROM devicepool WHERE name = 'P3')"
		  " WHERE name = 't'");
	trunk_reload();
	ck_assert_uint_eq(cm_processes(k, 1, "SIPD"), 0);
	trunk_wait(SECONDS(3));
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPStopped), 1);
	ck_assert_uint_eq(trunk_alarms("ccm1", ALARM_SIPStarted), 1);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, trunk_set_up, trunk_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(rte_01_a_pattern_transforms_both_numbers_and_leads_to_its_trunk),
		CASE(rte_05_a_caller_who_hangs_up_cancels_the_invite),
		CASE(rte_03_a_call_uses_the_callers_node_or_else_another_that_runs_the_trunk),
		CASE(rte_02_rte_04_a_5xx_tries_the_next_destination_then_the_next_group_at_any_node),
		CASE(rte_04_a_silent_destination_is_left_after_six_retries),
		CASE(rte_04_a_destination_that_only_says_trying_is_cancelled_when_the_invite_expires),
		CASE(rte_04_a_refused_connection_or_an_unusable_address_is_left_at_once),
		CASE(rte_05_the_cause_of_a_refusal_decides_whether_the_next_member_is_tried),
		CASE(rte_05_a_call_is_not_rerouted_once_media_negotiation_has_begun),
		SUITE_LOOP(rte_05_each_stop_routing_flag_lets_its_own_cause_go_on, 0, 2),
		CASE(rte_05_a_listed_cause_stops_the_route_after_the_trunks_own_destinations),
		SUITE_LOOP(rfc4028_the_min_se_value_limits_calls_in_both_directions, 0, 5),
		CASE(rte_06_an_exhausted_list_raises_one_alarm_and_reports_the_last_cause),
		CASE(rte_02_a_circular_group_takes_turns_across_nodes),
		CASE(rte_07_a_list_is_out_of_service_without_a_node_of_its_group_or_when_disabled),
		CASE(trk_04_trk_05_a_destination_is_pinged_every_60_s_while_up_and_every_120_s_while_down),
		CASE(trk_04_rte_03_calls_skip_a_destination_that_has_missed_six_retries_of_its_ping),
		CASE(rte_03_one_node_that_reaches_a_destination_keeps_the_trunk_in_service),
		CASE(trk_01_a_trunk_is_added_changed_and_moved_while_the_cluster_runs),
		CASE(trk_05_an_unrelated_change_keeps_the_state_of_a_trunk),
		CASE(trk_01_a_reset_drops_the_calls_of_a_trunk_and_new_ones_use_the_next_group),
		CASE(trk_04_a_reset_pings_a_destination_that_was_down_again),
		CASE(trk_01_a_trunk_that_is_moved_during_its_reset_stops_only_once),
	};

	return suite_main(argc, argv, "cluster/test_trunk_routing", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
