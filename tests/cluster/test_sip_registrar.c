/* SIPRegistrar at one node: credentials, contacts, and who may call. */
#include "tests/lib/sip_registration.h"

#include <stdio.h>
#include <string.h>

#include "sdl/core/core.h"
#include "tests/lib/db_admin.h"

#define UDP_PEER(host) reg_peer(host, SIP_PEER_UDP)
#define DESK(dn)       .number = (dn), .user = "desk"

static void is_stale(const WireMessage *response)
{
	ck_assert_uint_eq(response->status, 401);
	ck_assert(response->challenge[0]->stale);
}

static void grants(const WireMessage *response, uint32_t seconds)
{
	ck_assert_uint_eq(response->status, 200);
	ck_assert(response->has_expires_s);
	ck_assert_uint_eq(response->expires_s, seconds);
	ck_assert_uint_eq(response->n_contact, seconds ? 1 : 0);
	if (seconds)
		ck_assert_uint_eq(response->contact[0]->expires_s, seconds);
}

/* ---- credentials ---- */

START_TEST(reg_03_a_phone_can_be_called_as_soon_as_it_has_its_200)
{
	struct sip_peer *p = reg_peer(150, (enum sip_peer_transport)_i);

	grants(REGISTER(p, .without_qop = _i), 120);
	ck_assert_uint_eq(reg_stations(1), 1);
	ck_assert_uint_eq(reg_alarms(1, "DeviceRegistered", "127.1.0.150"), 1);
	ck_assert_str_eq(reg_ring(p, "2001")->uri->text, "sip:x@127.1.0.150:5060");
}
END_TEST

static int64_t tally(const char *key)
{
	struct tally *t;

	HASH_FIND_STR(cluster_program(reg.c, "ccm1")->tallies, key, t);
	return t ? t->value : 0;
}

START_TEST(perfmon_counts_challenges_refusals_and_partial_registrations)
{
	static const char partial[] = "Cisco CallManager\\PartiallyRegisteredPhone\\";
	struct sip_peer *p = UDP_PEER(150);

	REGISTER_GETS(403, p, .password = "guess");
	REGISTER_GETS(423, p, .expires = "9");
	REGISTER_GETS(200, p, DESK("2002"));
	ck_assert_int_eq(tally("Cisco CallManager\\SIPLineServerAuthorizationChallenges\\"), 3);
	ck_assert_int_eq(tally("Cisco CallManager\\SIPLineServerAuthorizationFailures\\"), 1);
	ck_assert_int_eq(tally("Cisco SIP Station\\NewRegRejected\\"), 2);
	ck_assert_int_eq(tally(partial), 1);
	REGISTER_GETS(200, p, DESK("2003"));
	REGISTER_GETS(200, p, DESK("1003"));
	ck_assert_int_eq(tally(partial), 0);
	ck_assert_int_eq(tally("Cisco SIP Station\\NewRegAccepted\\"), 1);
	REGISTER_GETS(200, p, DESK("2003"), .expires = "0");
	ck_assert_int_eq(tally(partial), 1);
	reg_wait(400);
	ck_assert_int_eq(tally(partial), 0);
}
END_TEST

START_TEST(reg_02_each_refusal_has_its_status_and_alarm)
{
	static const struct {
		struct registration request;
		uint32_t status;
		const char *reason;
	} cases[] = {
		{ { .password = "guess" }, 403, "authenticationError" },
		{ { .user = "nobody" }, 404, "noEntryInDatabase" },
		{ { .user = "desk" }, 404, "directoryNumberMismatch" },
		{ { .node = 3 }, 403, "databaseConfigurationError" },
		{ { .contact = "*" }, 400, "malformedRegisterMsg" },
		{ { .contact = "<sip:x@[local]>;+u.sip!devicename.ccm.cisco.com=\"" CISCO "\"" },
		  403,
		  "authenticationError" },
		{ { .expires = "9" }, 423, "malformedRegisterMsg" },
	};
	struct sip_peer *p = UDP_PEER(150);

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		uint8_t node = cases[i].request.node ? cases[i].request.node : 1;
		const WireMessage *response;

		reg_wait(10); /* the interval between alarms with the same reason */
		reg_mark();
		response = reg_send(p, &cases[i].request);
		ck_assert_uint_eq(response->status, cases[i].status);
		ck_assert_uint_eq(response->min_expires_s, cases[i].status == 423 ? 10 : 0);
		ck_assert_msg(reg_alarms(node, BASIC, cases[i].reason) == 1, "case %zu", i);
		ck_assert_uint_eq(reg_stations(node), 0);
	}
}
END_TEST

START_TEST(reg_02_wrong_passwords_neither_flood_the_log_nor_end_a_registration)
{
	struct sip_peer *p = UDP_PEER(150), *stranger = UDP_PEER(151);

	REGISTER_GETS(200, p, 0);
	for (int i = 0; i < 20; i++) {
		REGISTER_GETS(i < 5 ? 403 : 503, stranger, .password = "guess", .contact = "*",
			      .expires = "0");
		if (i < 5)
			REGISTER_GETS(404, stranger, .user = "nobody");
	}
	ck_assert_uint_eq(reg_alarms(1, BASIC, "noEntryInDatabase"), 1);
	ck_assert_uint_eq(reg_alarms(1, BASIC, "authenticationError"), 1);
	ck_assert(reg_ring(p, "2001"));
}
END_TEST

START_TEST(usr_05_guessing_locks_out_only_the_address_that_guesses)
{
	struct sip_peer *guesser = NULL;
	struct registration r = { .password = "guess" };
	const WireMessage *response;
	struct sip_call call;

	for (uint8_t host = 151; host < 156; host++) {
		guesser = UDP_PEER(host);
		for (int i = 0; i < 4; i++)
			REGISTER_GETS(403, guesser, .password = "guess");
		r.nonce = reg_nonce(guesser, &r);
		response = reg_invite(&call, guesser, "2001", reg_authorization("INVITE", &r));
		ck_assert_uint_eq(response->status, 403);
		response = REGISTER(guesser, 0);
		ck_assert_uint_eq(response->status, 503);
		ck_assert_uint_eq(response->retry_after_s, 60);
	}
	REGISTER_GETS(200, UDP_PEER(150), 0);
	REGISTER_GETS(200, guesser, DESK("2002"), .expires = "0");
	reg_wait(60);
	REGISTER_GETS(200, guesser, 0);
}
END_TEST

START_TEST(usr_05_retry_after_follows_the_speed_of_the_cluster)
{
	struct sip_peer *p;

	reg_make();
	cluster_params(reg.c)->speed = 8;
	reg_start();
	p = UDP_PEER(150);
	for (int i = 0; i < 5; i++)
		REGISTER_GETS(403, p, .password = "guess");
	ck_assert_uint_eq(REGISTER(p, 0)->retry_after_s, 8); /* 7.5 s */
	reg_wait(8);
	REGISTER_GETS(200, p, 0);
}
END_TEST

START_TEST(usr_05_an_address_cannot_try_many_users_and_a_stale_nonce_is_no_failure)
{
	struct sip_peer *p = UDP_PEER(150);
	char user[16];

	for (int i = 0; i < 21; i++) {
		is_stale(REGISTER(p, .nonce = "old", .password = "guess"));
		snprintf(user, sizeof(user), "user%d", i);
		REGISTER_GETS(i < 20 ? 404 : 503, p, .user = user);
	}
	REGISTER_GETS(503, p, 0);
}
END_TEST

START_TEST(reg_01_a_response_cannot_be_replayed)
{
	struct sip_peer *p = UDP_PEER(150), *thief = UDP_PEER(151);
	const char *nonce = reg_nonce(p, &(struct registration){ 0 });

	is_stale(REGISTER(thief, .nonce = nonce, .without_qop = _i));
	REGISTER_GETS(200, p, .nonce = nonce, .without_qop = _i);
	is_stale(REGISTER(p, .nonce = nonce, .without_qop = _i));
	REGISTER_GETS(_i ? 401 : 200, p, .nonce = nonce, .nc = "00000002");
	for (int i = 0; i < 20; i++)
		REGISTER_GETS(200, p, 0);
	is_stale(REGISTER(p, .nonce = nonce, .without_qop = _i));
}
END_TEST

START_TEST(reg_01_a_nonce_expires_and_cannot_be_forged)
{
	struct sip_peer *p = UDP_PEER(150);
	const char *nonce = reg_nonce(p, &(struct registration){ 0 });
	char forged[64];

	for (size_t i = 0; nonce[i]; i++) {
		snprintf(forged, sizeof(forged), "%s", nonce);
		forged[i] = forged[i] == '0' ? '1' : '0';
		is_stale(REGISTER(p, .nonce = forged));
	}
	is_stale(REGISTER(p, .nonce = nonce, .node = 2));
	reg_wait(295);
	REGISTER_GETS(200, p, .nonce = nonce);
	reg_wait(6);
	is_stale(REGISTER(p, .nonce = nonce, .nc = "00000002"));
}
END_TEST

START_TEST(concurrent_challenges_can_be_answered_in_any_order)
{
	struct sip_peer *p = UDP_PEER(150);
	const char *nonces[8];

	for (size_t i = 0; i < 8; i++)
		nonces[i] = reg_nonce(p, &(struct registration){ 0 });
	for (size_t i = 8; i-- > 0;)
		REGISTER_GETS(200, p, .nonce = nonces[i]);
}
END_TEST

START_TEST(the_number_chooses_among_the_phones_of_a_user)
{
	struct sip_peer *p = UDP_PEER(150);
	const char *nonce = reg_nonce(p, &(struct registration){ 0 });

	REG_CONFIGURE(db_set_digest_user(reg.db, BASIC, "desk", &err));
	REGISTER_GETS(200, p, DESK("2002"), .nonce = nonce);
	is_stale(REGISTER(p, DESK("2001"), .nonce = nonce));
	REGISTER_GETS(200, p, DESK("2001"));
	ck_assert_uint_eq(reg_stations(1), 2);
}
END_TEST

/* ---- contacts ---- */

START_TEST(reg_03_the_contact_parameter_beats_the_header_and_a_query_changes_nothing)
{
	struct sip_peer *p = UDP_PEER(150);

	grants(REGISTER(p, .contact = ""), 0);
	grants(REGISTER(p, .expires = ""), 120);
	grants(REGISTER(p, .contact = "<sip:x@[local]>;expires=60", .expires = "0"), 60);
	reg_wait(20);
	grants(REGISTER(p, .contact = "", .expires = "0"), 40);
	ck_assert_uint_eq(reg_alarms(1, BASIC, ""), 1);
}
END_TEST

START_TEST(reg_05_removing_an_old_contact_keeps_the_new_one)
{
	static const char *const old[] = { "<sip:x@127.9.9.9:5062;rinstance=2>",
					   "<sip:x@[local];rinstance=1>" };
	struct sip_peer *p = UDP_PEER(150);

	REGISTER_GETS(200, p, .contact = old[_i]);
	REGISTER_GETS(200, p, .contact = "<sip:x@[local];rinstance=2;ob>");
	ck_assert_uint_eq(REGISTER(p, .contact = old[_i], .expires = "0")->n_contact, 1);
	ck_assert(reg_ring(p, "2001"));
	grants(REGISTER(p, .contact = "<sip:x@[local];ob;rinstance=2>", .expires = "0"), 0);
	ck_assert(!reg_ring(p, "2001"));
}
END_TEST

START_TEST(reg_05_a_phone_unregisters_with_its_contact_or_a_star)
{
	struct sip_peer *p = UDP_PEER(150);

	REGISTER_GETS(200, p, 0);
	grants(REGISTER(p, .contact = _i ? "*" : NULL, .expires = "0"), 0);
	ck_assert(!reg_ring(p, "2001"));
	ck_assert_uint_eq(reg_alarms(1, BASIC, "deviceUnregistered"), 1);
	grants(REGISTER(p, .expires = "0"), 0);
	grants(REGISTER(p, 0), 120);
	ck_assert(reg_ring(p, "2001"));
}
END_TEST

START_TEST(reg_03_a_late_request_does_not_undo_a_newer_one)
{
	struct sip_peer *p = UDP_PEER(150);

	REGISTER_GETS(200, p, .cseq = 10);
	REGISTER_GETS(500, p, .cseq = 9, .expires = "0");
	ck_assert(reg_ring(p, "2001"));
}
END_TEST

START_TEST(reg_04_a_registration_lasts_while_it_is_refreshed_and_then_expires)
{
	struct sip_peer *p = reg_peer(150, (enum sip_peer_transport)_i);

	for (int i = 0; i < 5; i++) {
		REGISTER_GETS(200, p, 0);
		reg_wait(115);
	}
	reg_wait(14);
	ck_assert_uint_eq(reg_stations(1), 1);
	reg_wait(2);
	ck_assert_uint_eq(reg_stations(1), 0);
	ck_assert_uint_eq(reg_alarms(1, BASIC, "keepAliveTimeout"), 1);
}
END_TEST

START_TEST(reg_04_losing_the_connection_unregisters_every_phone_on_it)
{
	struct sip_peer *p = reg_peer(150, SIP_PEER_TCP);

	REGISTER_GETS(200, p, 0);
	REGISTER_GETS(200, p, DESK("2002"));
	sip_peer_disconnect(p);
	reg_wait(1);
	ck_assert_uint_eq(reg_stations(1), 0);
	ck_assert_uint_eq(reg_alarms(1, "DeviceUnregistered", "connectivityError"), 2);
}
END_TEST

START_TEST(reg_06_a_phone_behind_nat_is_called_on_its_flow)
{
	struct sip_peer *p = reg_peer(150, (enum sip_peer_transport)_i);
	struct sip_peer *moved = reg_peer(151, (enum sip_peer_transport)_i);

	REGISTER_GETS(200, p, .contact = "<sip:x@127.9.9.9:5070>");
	ck_assert_str_eq(reg_ring(p, "2001")->uri->text, "sip:x@127.9.9.9:5070");
	REGISTER_GETS(200, moved, .contact = "<sip:x@127.9.9.9:5070>");
	ck_assert(reg_ring(moved, "2001"));
	ck_assert_uint_eq(reg_alarms(1, "DeviceUnregistered", ""), 0);
}
END_TEST

START_TEST(reg_06_a_second_phone_displaces_the_first)
{
	struct sip_peer *first = UDP_PEER(150), *second = UDP_PEER(151);
	struct sip_call call;

	REGISTER_GETS(200, first, 0);
	REGISTER_GETS(200, second, 0);
	ck_assert_uint_eq(reg_alarms(1, BASIC, "duplicateRegistration"), 1);
	ck_assert_uint_eq(reg_invite(&call, first, "2001", NULL)->status, 401);
	REGISTER_GETS(200, first, .expires = "0");
	ck_assert(reg_ring(second, "2001"));
	ck_assert_uint_eq(reg_stations(1), 1);
}
END_TEST

START_TEST(reg_06_each_line_of_an_advanced_phone_has_its_own_contact)
{
	struct sip_peer *p = UDP_PEER(150);

	REGISTER_GETS(200, p, DESK("2002"), .contact = "<sip:one@[local]>");
	grants(REGISTER(p, DESK("2003"), .contact = "<sip:two@[local]>"), 120);
	ck_assert_str_eq(reg_ring(p, "2002")->uri->user, "one");
	ck_assert_str_eq(reg_ring(p, "2003")->uri->user, "two");
	REGISTER_GETS(200, p, DESK("2002"), .contact = "*", .expires = "0");
	ck_assert_str_eq(reg_ring(p, "2003")->uri->user, "two");
	ck_assert_uint_eq(reg_alarms(1, ADVANCED, ""), 1);
}
END_TEST

START_TEST(reg_02_a_full_node_answers_503)
{
	struct sip_peer *p;
	char why[200];
	const WireMessage *response;

	reg_make();
	ck_assert(!param_set_parse(cluster_params(reg.c), PARAM_MAX_REGISTERED_DEVICES, "2", why,
				   sizeof(why)));
	reg_start();
	p = UDP_PEER(150);
	REGISTER_GETS(200, p, 0);
	response = REGISTER(p, DESK("2002"));
	ck_assert_uint_eq(response->status, 503);
	ck_assert(response->has_retry_after_s);
	REGISTER_GETS(200, p, .expires = "0");
	reg_wait(60);
	ck_assert_uint_eq(reg_stations(1), 0);
	REGISTER_GETS(200, p, DESK("2002"));
}
END_TEST

/* ---- who may call ---- */

START_TEST(reg_10_a_stranger_cannot_call_even_with_the_contact_of_a_phone)
{
	struct sip_peer *p = UDP_PEER(150), *stranger = reg_peer(151, (enum sip_peer_transport)_i);
	struct registration guess = { .password = "guess" };
	struct sip_call call;

	REGISTER_GETS(200, p, 0);
	guess.nonce = reg_invite(&call, stranger, "2001", "Contact: <sip:x@127.1.0.150:5060>\n")
			      ->challenge[0]
			      ->nonce;
	ck_assert_uint_eq(
		reg_invite(&call, stranger, "2001", reg_authorization("INVITE", &guess))->status,
		403);
	ck_assert_uint_eq(reg_invite(&call, stranger, "1002", NULL)->status, 503);
	ck_assert_uint_eq(cm_legs(&reg, 1), 0);
}
END_TEST

START_TEST(reg_10_a_phone_cannot_call_as_another_number)
{
	struct sip_peer *p = UDP_PEER(150), *other = UDP_PEER(151);
	struct registration own = { 0 };
	struct sip_call call;

	REGISTER_GETS(200, p, 0);
	REGISTER_GETS(200, other, DESK("2002"));
	own.nonce = reg_invite(&call, p, "2002", NULL)->challenge[0]->nonce;
	ck_assert_uint_eq(reg_invite(&call, p, "2002", reg_authorization("INVITE", &own))->status,
			  403);
	ck_assert_uint_eq(reg_invite(&call, p, "2001", NULL)->status, 180);
	reg_connect(&call);
	sip_call_request(&call, "BYE", NULL, NULL);
	SIP_RESPONSE(p, 200, "BYE");
}
END_TEST

START_TEST(reg_10_credentials_are_enough_for_one_call)
{
	struct sip_peer *p = UDP_PEER(150);
	const char *from = _i ? "anonymous" : "2001";
	struct registration own = { 0 };
	struct sip_call call, second;

	own.nonce = reg_invite(&call, p, from, NULL)->challenge[0]->nonce;
	ck_assert_uint_eq(reg_invite(&call, p, from, reg_authorization("INVITE", &own))->status,
			  180);
	reg_connect(&call);
	reg_wait(30);
	ck_assert_uint_eq(reg_invite(&second, p, "2001", NULL)->status, 401);
	ck_assert_uint_eq(cm_legs(&reg, 1), 2);
	sip_call_request(&call, "BYE", NULL, NULL);
	reg_wait(1);
	ck_assert_uint_eq(reg_stations(1), 0);
}
END_TEST

START_TEST(reg_05_a_call_outlasts_its_phones_unregistration)
{
	struct sip_peer *p = UDP_PEER(150);
	struct sip_call call;

	REGISTER_GETS(200, p, 0);
	reg_invite(&call, p, "2001", NULL);
	reg_connect(&call);
	REGISTER_GETS(200, p, .expires = "0");
	reg_wait(10);
	cm_hang_up(&reg, PHONE_A);
	sip_peer_reply(p, SIP_REQUEST(p, "BYE"), 200, NULL, NULL);
	reg_wait(1);
	ck_assert_uint_eq(reg_stations(1), 0);
}
END_TEST

START_TEST(a_phone_that_is_lost_in_a_call_can_register_and_call_again)
{
	struct sip_peer *p = reg_peer(150, (enum sip_peer_transport)_i);
	struct sip_call call;

	REGISTER_GETS(200, p, .expires = "10");
	reg_invite(&call, p, "2001", NULL);
	reg_connect(&call);
	sip_peer_disconnect(p);
	reg_wait(12);
	ck_assert_uint_eq(reg_alarms(1, BASIC, _i ? "connectivityError" : "keepAliveTimeout"), 1);
	REGISTER_GETS(200, p, 0);
	cm_hang_up(&reg, PHONE_A);
	ck_assert_uint_eq(reg_stations(1), 1);
	ck_assert(reg_ring(p, "2001"));
}
END_TEST

#define CISCO_REFER(type)                                                                          \
	"Require: norefersub\nRefer-To: cid:1@127.1.0.150\nContent-Id: <1@127.1.0.150>\n"          \
	"Content-Type: application/x-cisco-" type "+xml\n"                                         \
	"Content-Disposition: session;handling=required\n"

START_TEST(other_requests_get_a_final_answer)
{
	static const struct {
		const char *method, *headers;
		uint32_t status;
		const char *body;
	} cases[] = {
		{ "OPTIONS", "", 200, "" },
		{ "SUBSCRIBE", "Event: message-summary\n", 489, "" },
		{ "PUBLISH", "Event: presence\n", 405, "" },
		{ "MESSAGE", "", 405, "" },
		{ "NOTIFY", "Event: keep-alive\n", 200, "" },
		{ "NOTIFY", "Event: dialog\nContent-Type: application/dialog-info+xml\n", 200,
		  "<dialog-info/>" },
		{ "NOTIFY", "Event: kpml\n", 481, "" },
		{ "REFER", "Refer-To: <sip:1001@[remote]>\n", 403, "" },
		{ "REFER", CISCO_REFER("alarm"), 202, "<?xml version=\"1.0\"?>\n<x-cisco-alarm/>" },
		{ "REFER", CISCO_REFER("remotecc-request"), 202, "<x-cisco-location/>" },
		{ "REFER", CISCO_REFER("remotecc-response"), 202, "<x-cisco-remotecc-response/>" },
		{ "REFER", CISCO_REFER("remotecc-request"), 403,
		  "<x-cisco-remotecc-request><softkeyeventmsg/></x-cisco-remotecc-request>" },
		{ "REGISTER",
		  "Supported: replaces,join,X-cisco-sis-7.0.0\nContent-Type: multipart/mixed; "
		  "boundary=b\n",
		  401,
		  "--b\nContent-Type: application/x-cisco-remotecc-request+xml\n"
		  "Content-Disposition: "
		  "session;handling=optional\n\n<x-cisco-remotecc-request/>\n--b--\n" },
	};
	struct sip_peer *p = UDP_PEER(150);

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		sip_peer_send(p,
			      "%s sip:2001@[remote] SIP/2.0\nVia: [via]\nFrom: "
			      "<sip:2001@[remote]>;tag=a\n"
			      "To: <sip:2001@[remote]>\nCall-ID: other-%zu\nCSeq: 1 %s\n"
			      "Contact: <sip:x@[local]>\n%sContent-Length: [len]\n\n%s",
			      cases[i].method, i, cases[i].method, cases[i].headers, cases[i].body);
		SIP_RESPONSE(p, cases[i].status, cases[i].method);
	}
}
END_TEST

/* ---- configuration changes ---- */

START_TEST(reg_05_a_new_password_ends_the_registration)
{
	struct sip_peer *p = UDP_PEER(150);
	struct sip_call call;

	REGISTER_GETS(200, p, 0);
	REGISTER_GETS(200, p, DESK("2002"));
	REG_CONFIGURE(db_set_digest_password(reg.db, "2001", "new", &err));
	ck_assert_uint_eq(reg_alarms(1, BASIC, "configurationMismatch"), 1);
	ck_assert_uint_eq(reg_invite(&call, p, "2001", NULL)->status, 401);
	ck_assert(reg_ring(p, "2002"));
	REGISTER_GETS(403, p, 0);
	REGISTER_GETS(200, p, .password = "new");
}
END_TEST

START_TEST(the_port_is_open_only_while_there_are_outside_phones)
{
	struct sip_peer *p = UDP_PEER(150);
	struct sip_call call;

	REGISTER_GETS(200, p, 0);
	REG_CONFIGURE(db_remove_line(reg.db, BASIC, 1, &err) ||
		      db_admin(reg.db, "remove phone " BASIC, &err));
	ck_assert_uint_eq(reg_stations(1), 0);
	REGISTER_GETS(404, p, 0);
	REG_CONFIGURE(db_set_digest_password(reg.db, "cisco", NULL, &err));
	REGISTER_GETS(200, p, DESK("2002"));
	reg_invite(&call, p, "2002", NULL);
	reg_connect(&call);
	REG_CONFIGURE(db_set_digest_user(reg.db, ADVANCED, NULL, &err));
	reg_wait(60);
	sip_call_request(&call, "BYE", NULL, NULL);
	SIP_RESPONSE(p, 200, "BYE");
	reg_wait(60);
	ck_assert_uint_eq(reg_stations(1) + cm_processes(&reg, 1, "SIPBinding"), 0);
	ck_assert_uint_eq(cm_processes(&reg, 1, "SIPHandler"), 0);
	REG_CONFIGURE(db_set_digest_user(reg.db, ADVANCED, "desk", &err));
	REGISTER_GETS(200, p, DESK("2002"));
}
END_TEST

START_TEST(reg_11_a_new_line_takes_effect_without_a_register)
{
	const struct db_line_spec line = { .index = 4, .dn = "2009" };
	struct sip_peer *p = UDP_PEER(150);

	REGISTER_GETS(200, p, DESK("2002"));
	REG_CONFIGURE(db_add_line(reg.db, ADVANCED, &line, &err));
	ck_assert_uint_eq(reg_alarms(1, ADVANCED, "callManagerRestart"), 1);
	ck_assert_str_eq(reg_ring(p, "2009")->to->uri->user, "2009");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		BOTH(reg_03_a_phone_can_be_called_as_soon_as_it_has_its_200),
		CASE(perfmon_counts_challenges_refusals_and_partial_registrations),
		CASE(reg_02_each_refusal_has_its_status_and_alarm),
		CASE(reg_02_wrong_passwords_neither_flood_the_log_nor_end_a_registration),
		CASE(usr_05_guessing_locks_out_only_the_address_that_guesses),
		SUITE_CASE_WITH(usr_05_retry_after_follows_the_speed_of_the_cluster, NULL,
				reg_down),
		CASE(usr_05_an_address_cannot_try_many_users_and_a_stale_nonce_is_no_failure),
		BOTH(reg_01_a_response_cannot_be_replayed),
		CASE(reg_01_a_nonce_expires_and_cannot_be_forged),
		CASE(concurrent_challenges_can_be_answered_in_any_order),
		CASE(the_number_chooses_among_the_phones_of_a_user),
		CASE(reg_03_the_contact_parameter_beats_the_header_and_a_query_changes_nothing),
		BOTH(reg_05_removing_an_old_contact_keeps_the_new_one),
		BOTH(reg_05_a_phone_unregisters_with_its_contact_or_a_star),
		CASE(reg_03_a_late_request_does_not_undo_a_newer_one),
		BOTH(reg_04_a_registration_lasts_while_it_is_refreshed_and_then_expires),
		CASE(reg_04_losing_the_connection_unregisters_every_phone_on_it),
		BOTH(reg_06_a_phone_behind_nat_is_called_on_its_flow),
		CASE(reg_06_a_second_phone_displaces_the_first),
		CASE(reg_06_each_line_of_an_advanced_phone_has_its_own_contact),
		SUITE_CASE_WITH(reg_02_a_full_node_answers_503, NULL, reg_down),
		BOTH(reg_10_a_stranger_cannot_call_even_with_the_contact_of_a_phone),
		CASE(reg_10_a_phone_cannot_call_as_another_number),
		BOTH(reg_10_credentials_are_enough_for_one_call),
		CASE(reg_05_a_call_outlasts_its_phones_unregistration),
		BOTH(a_phone_that_is_lost_in_a_call_can_register_and_call_again),
		CASE(other_requests_get_a_final_answer),
		CASE(reg_05_a_new_password_ends_the_registration),
		CASE(the_port_is_open_only_while_there_are_outside_phones),
		CASE(reg_11_a_new_line_takes_effect_without_a_register),
	};

	return suite_main(argc, argv, "cluster/test_sip_registrar", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
