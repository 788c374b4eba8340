/* Outside phones and the nodes of their group: standby, failover, fallback, reset. */
#include "tests/lib/sip_registration.h"

#include <string.h>

#define WITH_INSTANCE(n) "<sip:x@[local]>;+sip.instance=\"<urn:uuid:" #n ">\""
#define CISCO_CONTACT	 "<sip:x@[local];transport=tcp>;+u.sip!devicename.ccm.cisco.com=\"" CISCO "\""
#define AS_CISCO	 .number = "2004", .user = "cisco", .contact = CISCO_CONTACT

static void served(unsigned at_first, unsigned at_second)
{
	if (cluster_is_up(reg.c, "ccm1"))
		ck_assert_uint_eq(reg_stations(1), at_first);
	ck_assert_uint_eq(reg_stations(2), at_second);
}

static struct sip_peer *at_both(bool instance)
{
	struct sip_peer *p = reg_peer(150, SIP_PEER_UDP);

	REGISTER_GETS(200, p, .contact = instance ? WITH_INSTANCE(1) : NULL);
	reg_wait(2);
	REGISTER_GETS(200, p, .contact = instance ? WITH_INSTANCE(1) : NULL, .node = 2);
	served(1, 0);
	reg_mark();
	return p;
}

static void called_from(struct sip_peer *p, const char *address)
{
	const WireMessage *invite = reg_ring(p, "2001");

	ck_assert(invite);
	ck_assert_str_eq(invite->top_via->host, address);
}

static void reset(const char *device, bool restart)
{
	DeviceReset message = DEVICE_RESET__INIT;

	message.device = (char *)device;
	message.has_restart = message.restart = restart;
	cluster_post(reg.c, "ccm1", CM_CTI_REGISTRAR, SIG_DeviceReset, &message);
}

START_TEST(reg_03_refreshing_at_two_nodes_moves_nothing)
{
	struct sip_peer *p = at_both(_i);

	for (uint8_t i = 0; i < 8; i++) {
		reg_wait(50);
		REGISTER_GETS(200, p, .contact = _i ? WITH_INSTANCE(1) : NULL, .node = 1 + i % 2);
	}
	ck_assert_uint_eq(reg_alarms(1, BASIC, "") + reg_alarms(2, BASIC, ""), 0);
	sip_peer_target(p, 1);
	called_from(p, "127.1.0.1");
}
END_TEST

START_TEST(reg_07_the_higher_node_wins_whichever_is_first)
{
	struct sip_peer *p = reg_peer(150, SIP_PEER_UDP);

	REGISTER_GETS(200, p, .node = 2);
	served(0, 1);
	REGISTER_GETS(200, p, .node = 1);
	reg_wait(1);
	served(1, 0);
	ck_assert_uint_eq(reg_alarms(2, BASIC, "fallbackInitiated"), 1);
}
END_TEST

START_TEST(reg_08_reg_09_the_standby_takes_over_and_gives_back_after_its_call)
{
	struct sip_peer *p = at_both(true);
	struct sip_call call;

	cluster_kill(reg.c, "ccm1");
	cluster_advance(reg.c, MS(100));
	served(0, 1);
	reg_wait(5);
	sip_peer_target(p, 2);
	called_from(p, "127.1.0.2");
	ck_assert_uint_eq(reg_invite(&call, p, "2001", NULL)->status, 180);
	reg_connect(&call);
	cluster_start(reg.c, "ccm1");
	reg_wait(5);
	served(0, 1);
	REGISTER_GETS(200, p, .contact = WITH_INSTANCE(1));
	REGISTER_GETS(200, p, .contact = WITH_INSTANCE(1), .node = 2);
	reg_wait(20);
	served(1, 1);
	sip_call_request(&call, "BYE", NULL, NULL);
	SIP_RESPONSE(p, 200, "BYE");
	reg_wait(2);
	served(1, 0);
	ck_assert_uint_eq(reg_alarms(2, BASIC, ""), 2);
}
END_TEST

START_TEST(reg_08_the_standby_serves_while_the_higher_node_is_cut_off_or_frozen)
{
	at_both(true);
	if (_i)
		cluster_freeze(reg.c, "ccm1");
	else
		cluster_cut(reg.c, "ccm1", "ccm2");
	reg_wait(50);
	ck_assert_uint_eq(reg_stations(2), 1);
	if (_i)
		cluster_thaw(reg.c, "ccm1");
	else
		cluster_heal(reg.c, "ccm1", "ccm2");
	reg_wait(30);
	served(1, 0);
	ck_assert_uint_eq(reg_alarms(1, BASIC, ""), 0);
	ck_assert_uint_eq(reg_alarms(2, BASIC, ""), 2);
}
END_TEST

START_TEST(reg_08_the_standby_takes_over_when_the_phone_no_longer_reaches_the_higher_node)
{
	struct sip_peer *p = at_both(false);

	reg_wait(100);
	REGISTER_GETS(200, p, .node = 2);
	reg_wait(30);
	served(0, 1);
	called_from(p, "127.1.0.2");
}
END_TEST

START_TEST(reg_10_a_call_through_the_standby_works_and_leaves_the_line_where_it_is)
{
	struct sip_peer *p = at_both(true);
	struct sip_call call;

	ck_assert_uint_eq(reg_invite(&call, p, "2001", NULL)->status, 180);
	reg_connect(&call);
	reg_wait(20);
	served(1, 1);
	sip_call_request(&call, "BYE", NULL, NULL);
	SIP_RESPONSE(p, 200, "BYE");
	reg_wait(1);
	served(1, 0);
	ck_assert_uint_eq(reg_alarms(1, BASIC, ""), 0);
}
END_TEST

START_TEST(reg_06_another_phone_at_a_lower_node_displaces_the_first)
{
	struct sip_peer *first = reg_peer(150, SIP_PEER_UDP);
	struct sip_peer *second = _i ? first : reg_peer(151, SIP_PEER_UDP);

	REGISTER_GETS(200, first, .contact = _i ? WITH_INSTANCE(1) : NULL);
	REGISTER_GETS(200, second, .contact = _i ? WITH_INSTANCE(2) : NULL, .node = 2);
	reg_wait(1);
	served(0, 1);
	ck_assert_uint_eq(reg_alarms(1, BASIC, "duplicateRegistration"), 1);
	called_from(second, "127.1.0.2");
}
END_TEST

START_TEST(reg_07_the_line_follows_a_change_of_the_group)
{
	static const char *const swapped[] = { "ccm2", "ccm1" }, *const restored[] = { "ccm1",
										       "ccm2" };
	struct db_group_spec group = { .name = "G12", .nodes = swapped, .n_nodes = 2 };

	at_both(true);
	REG_CONFIGURE(db_set_group(reg.db, &group, &err));
	served(0, 1);
	group.nodes = restored;
	REG_CONFIGURE(db_set_group(reg.db, &group, &err));
	served(1, 0);
	group = (struct db_group_spec){ .name = "G12", .nodes = swapped, .n_nodes = 1 };
	REG_CONFIGURE(db_set_group(reg.db, &group, &err));
	served(0, 1);
}
END_TEST

START_TEST(reg_08_of_two_standbys_only_the_higher_one_takes_over)
{
	static const char *const nodes[] = { "ccm1", "ccm2", "ccm3" };
	const struct db_group_spec group = { .name = "G12", .nodes = nodes, .n_nodes = 3 };
	struct sip_peer *p = at_both(true);

	REG_CONFIGURE(db_set_group(reg.db, &group, &err));
	REGISTER_GETS(200, p, .contact = WITH_INSTANCE(1), .node = 3);
	cluster_kill(reg.c, "ccm1");
	reg_wait(2);
	served(0, 1);
	ck_assert_uint_eq(reg_alarms(3, BASIC, ""), 0);
	cluster_kill(reg.c, "ccm2");
	reg_wait(1);
	ck_assert_uint_eq(reg_stations(3), 1);
}
END_TEST

START_TEST(reg_11_a_reset_restarts_only_the_station_of_a_third_party_phone)
{
	struct sip_peer *p = at_both(true);

	reset(BASIC, _i);
	reg_wait(2);
	ck_assert_uint_eq(reg_alarms(1, BASIC, _i ? "callManagerRestart" : "callManagerReset"), 1);
	ck_assert_uint_eq(reg_alarms(2, BASIC, ""), 0);
	ck_assert(!sip_peer_take(p, 0, "NOTIFY", 0));
	sip_peer_target(p, 1);
	called_from(p, "127.1.0.1");
}
END_TEST

/* ---- Cisco phones ---- */

static uint32_t token(struct sip_peer *p, uint8_t node)
{
	const WireMessage *response;

	sip_peer_target(p, node);
	sip_peer_send(p,
		      "REFER sip:[remote] SIP/2.0\nVia: [via]\nFrom: <sip:2004@[remote]>;tag=t\n"
		      "To: <sip:2004@[remote]>\nCall-ID: token\nCSeq: 1 REFER\n"
		      "Contact: " CISCO_CONTACT "\nRequire: norefersub\n"
		      "Refer-To: <urn:X-cisco-remotecc:token-registration>\nContent-Length: 0\n\n");
	response = sip_peer_final(p, "REFER", SECONDS(1));
	ck_assert_uint_eq(response->n_contact, response->status == 202);
	return response->status;
}

START_TEST(reg_12_a_cisco_phone_needs_credentials_but_its_probes_do_not)
{
	struct sip_peer *p = reg_peer(150, SIP_PEER_TCP);
	const WireMessage *response = REGISTER(p, AS_CISCO);

	SIP_RESPONSE(p, 100, "REGISTER");
	ck_assert_uint_eq(response->expires_s, 120);
	ck_assert_str_eq(response->contact[0]->device_name, CISCO);
	for (uint8_t node = 1; node <= 2; node++) {
		sip_peer_target(p, node);
		sip_peer_send(p, "REGISTER sip:[remote] SIP/2.0\nVia: [via]\nCall-ID: probe\n"
				 "From: <sip:2004@[remote]>;tag=k\nTo: <sip:2004@[remote]>\n"
				 "CSeq: 1 REGISTER\nExpires: 0\nContact: " CISCO_CONTACT
				 ";expires=0;cisco-keep-alive\nContent-Length: 0\n\n");
		SIP_RESPONSE(p, 200, "REGISTER");
		ck_assert_uint_eq(token(p, node), 202);
	}
	reg_wait(115);
	ck_assert_uint_eq(sip_peer_connections(p), 2);
	served(1, 0);
}
END_TEST

START_TEST(reg_12_a_cisco_phone_is_served_where_it_last_registered)
{
	struct sip_peer *p = reg_peer(150, SIP_PEER_UDP);

	REGISTER_GETS(200, p, AS_CISCO);
	REGISTER_GETS(200, p, AS_CISCO, .node = 2);
	reg_wait(1);
	served(0, 1);
	ck_assert_uint_eq(token(p, 1), 202);
	REGISTER_GETS(200, p, AS_CISCO, .node = 2, .expires = "0");
	REGISTER_GETS(200, p, AS_CISCO);
	reg_wait(1);
	served(1, 0);
	ck_assert(!sip_peer_take(p, 0, "NOTIFY", 0));
}
END_TEST

START_TEST(reg_12_a_cisco_phone_is_reset_by_notify)
{
	struct sip_peer *p = reg_peer(150, SIP_PEER_TCP);
	const WireMessage *notify;

	REGISTER_GETS(200, p, AS_CISCO, .call_id = "mine");
	reset(CISCO, _i);
	notify = SIP_REQUEST(p, "NOTIFY");
	ck_assert_str_eq(notify->event, "service-control");
	ck_assert(strstr(sip_peer_text(p, notify), _i ? "action=restart\r\nRegisterCallId={mine}"
						      : "action=reset\r\nRegisterCallId={mine}"));
	sip_peer_reply(p, notify, 200, NULL, NULL);
	REGISTER_GETS(200, p, AS_CISCO, .expires = "0");
	reg_wait(1);
	ck_assert_uint_eq(reg_alarms(1, CISCO, _i ? "callManagerRestart" : "callManagerReset"), 1);
	served(0, 0);
}
END_TEST

static void expect_lamp(struct sip_peer *p, const char *body)
{
	const WireMessage *notify = SIP_REQUEST(p, "NOTIFY");

	ck_assert_str_eq(notify->event, "message-summary");
	ck_assert_str_eq(notify->to->uri->user, "2001");
	ck_assert_uint_eq(notify->n_contact, 1);
	ck_assert_str_eq(notify->content_type, "application/simple-message-summary");
	ck_assert(strstr(sip_peer_text(p, notify), body));
	sip_peer_reply(p, notify, 200, NULL, NULL);
}

START_TEST(reg_13_a_phone_is_notified_of_its_message_waiting_lamp)
{
	struct sip_peer *p = reg_peer(150, SIP_PEER_UDP);

	REG_CONFIGURE(db_set_message_waiting(reg.db, "2001", NULL, true, &err));
	REGISTER_GETS(200, p, .number = "2001");
	expect_lamp(p, "\r\n\r\nMessages-Waiting: yes\r\n");
	REG_CONFIGURE(db_set_message_waiting(reg.db, "2001", NULL, false, &err));
	expect_lamp(p, "\r\n\r\nMessages-Waiting: no\r\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		BOTH(reg_03_refreshing_at_two_nodes_moves_nothing),
		CASE(reg_07_the_higher_node_wins_whichever_is_first),
		CASE(reg_13_a_phone_is_notified_of_its_message_waiting_lamp),
		CASE(reg_08_reg_09_the_standby_takes_over_and_gives_back_after_its_call),
		BOTH(reg_08_the_standby_serves_while_the_higher_node_is_cut_off_or_frozen),
		CASE(reg_08_the_standby_takes_over_when_the_phone_no_longer_reaches_the_higher_node),
		CASE(reg_10_a_call_through_the_standby_works_and_leaves_the_line_where_it_is),
		BOTH(reg_06_another_phone_at_a_lower_node_displaces_the_first),
		CASE(reg_07_the_line_follows_a_change_of_the_group),
		CASE(reg_08_of_two_standbys_only_the_higher_one_takes_over),
		BOTH(reg_11_a_reset_restarts_only_the_station_of_a_third_party_phone),
		CASE(reg_12_a_cisco_phone_needs_credentials_but_its_probes_do_not),
		CASE(reg_12_a_cisco_phone_is_served_where_it_last_registered),
		BOTH(reg_12_a_cisco_phone_is_reset_by_notify),
	};

	return suite_main(argc, argv, "cluster/test_sip_standby", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
