#include "tests/lib/trunk_bed.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MEMBERS_MAX 8
#define TEXT_SIZE   400

struct cm_cluster trunk_cluster;
struct sip_peer *trunk_peer[TRUNK_PEERS];

static struct cm_cluster *const k = &trunk_cluster;
static const char *const nodes[] = { "ccm1", "ccm2", "ccm3" };

void trunk_set_up(void)
{
	cm_cluster_up(k);
}

void trunk_tear_down(void)
{
	trunk_wait(SECONDS(1));
	for (uint8_t i = 0; i < 3; i++)
		if (cluster_is_up(k->c, nodes[i]))
			ck_assert_uint_eq(cm_processes(k, (uint8_t)(i + 1), "SIPCdpc"), 0);
	cm_cluster_down(k);
	for (size_t i = 0; i < TRUNK_PEERS; i++)
		sip_peer_free(trunk_peer[i]);
}

/* ---- configuration -------------------------------------------------------------------------- */

struct db_trunk trunk_to(const char *name, const char *peers)
{
	static const char *const addresses[] = { "127.1.0.150", "127.1.0.151", "127.1.0.152" };
	struct db_trunk trunk = {
		.name = name,
		.pool = "P12",
		.udp = true,
		.significant_digits = DB_ALL_DIGITS,
		.ping = { .up_s = 60, .down_s = 120, .retry_ms = 500, .retries = 6 },
	};

	for (; *peers; peers++)
		trunk.destinations[trunk.destinations_n++] =
			(struct db_destination){ .address = addresses[*peers - '0'],
						 .port = DB_SIP_PORT };
	return trunk;
}

void trunk_add(struct db_trunk trunk)
{
	TRUNK_DB(db_add_trunk(k->db, &trunk, &err));
}

static size_t split(const char *words, char copy[TEXT_SIZE], const char *list[MEMBERS_MAX])
{
	size_t n = 0;

	snprintf(copy, TEXT_SIZE, "%s", words);
	for (char *rest = *copy ? copy : NULL; rest && n < MEMBERS_MAX;)
		list[n++] = strsep(&rest, " ");
	return n;
}

void trunk_add_group(const char *name, enum db_distribution algorithm, const char *trunks)
{
	const char *members[MEMBERS_MAX];
	char copy[TEXT_SIZE];
	const struct db_route_group group = { name, algorithm, members,
					      split(trunks, copy, members) };

	TRUNK_DB(db_add_record(k->db, DB_RECORD_ROUTE_GROUP, &group, &err));
}

void trunk_add_list(const char *name, const char *groups)
{
	const char *members[MEMBERS_MAX];
	char copy[TEXT_SIZE];
	const struct db_route_list list = { .name = name,
					    .group = "G12",
					    .enabled = true,
					    .route_groups = members,
					    .route_groups_n = split(groups, copy, members) };

	TRUNK_DB(db_add_record(k->db, DB_RECORD_ROUTE_LIST, &list, &err));
}

void trunk_route(const char *target)
{
	const struct db_pattern_spec pattern = {
		.pattern = "9.XXXX", .usage = DB_USAGE_ROUTE, .discard = "PreDot", .route = target
	};

	TRUNK_DB(db_add_pattern(k->db, &pattern, &err));
}

void trunk_add_three(void)
{
	trunk_add(trunk_to("t0", "0"));
	trunk_add(trunk_to("t1", "1"));
	trunk_add(trunk_to("t2", "2"));
	trunk_add_group("group", DB_TOP_DOWN, "t0 t1 t2");
	trunk_add_list("list", "group");
	trunk_route("list");
}

void trunk_parameter(enum param_id id, const char *value)
{
	char why[TEXT_SIZE];

	ck_assert_msg(!param_set_parse(cluster_params(k->c), id, value, why, sizeof(why)), "%s",
		      why);
}

void trunk_sql(const char *sql)
{
	ck_assert_msg(sqlite3_exec(db_sqlite(k->db), sql, NULL, NULL, NULL) == SQLITE_OK, "%s",
		      sqlite3_errmsg(db_sqlite(k->db)));
}

/* ---- the cluster ---------------------------------------------------------------------------- */

void trunk_reload(void)
{
	DbChangeNotify change = DB_CHANGE_NOTIFY__INIT;

	change.table = change.pkid = "sipdevice";
	change.operation = "update";
	for (size_t i = 0; i < 3; i++)
		if (cluster_is_up(k->c, nodes[i]))
			cluster_post(k->c, nodes[i], CM_DEVICE_MANAGER, SIG_DbChangeNotify,
				     &change);
	trunk_wait(MS(200));
}

void trunk_start(void)
{
	for (uint8_t i = 0; i < TRUNK_PEERS; i++)
		trunk_peer[i] = sip_peer_new(k->c, (uint8_t)(150 + i), 1, SIP_PEER_UDP);
	cm_cluster_start(k, 3);
	cm_plug_all(k);
}

void trunk_wait(int64_t ns)
{
	cluster_advance(k->c, ns);
}

uint64_t trunk_alarms(const char *node, enum alarm_id alarm)
{
	return sdl_program_alarms(cluster_program(k->c, node), alarm);
}

/* ---- calls ---------------------------------------------------------------------------------- */

const WireMessage *trunk_face(unsigned peer, const WireMessage *request)
{
	const char *node = strrchr(request->top_via->host, '.') + 1;

	sip_peer_target(trunk_peer[peer], (uint8_t)strtoul(node, NULL, 10));
	return request;
}

const WireMessage *trunk_answer(struct sip_call *call, unsigned peer, const WireMessage *invite)
{
	struct sip_peer *p = trunk_peer[peer];

	sip_call_accept(call, p, invite);
	sip_peer_reply(p, invite, 200, NULL, sip_peer_sdp(p, "sendrecv"));
	return SIP_REQUEST(p, "ACK");
}

void trunk_call_phone(struct sip_call *call, unsigned peer, const char *number, const char *phone)
{
	struct sip_peer *p = trunk_peer[peer];

	sip_call_invite(call, p, "5551000", number, NULL, sip_peer_sdp(p, "sendrecv"));
	SIP_RESPONSE(p, 180, "INVITE");
	cm_press(k, phone, "answer", NULL);
	sip_call_ack(call, SIP_RESPONSE(p, 200, "INVITE"), NULL);
	trunk_wait(MS(100));
}

void trunk_bye(struct sip_call *call)
{
	sip_call_request(call, "BYE", NULL, NULL);
	SIP_RESPONSE(call->peer, 200, "BYE");
}

uint32_t trunk_gets_bye(unsigned peer)
{
	const WireMessage *bye = SIP_REQUEST(trunk_peer[peer], "BYE");

	sip_peer_reply(trunk_peer[peer], bye, 200, NULL, NULL);
	return bye->q850_cause;
}

uint32_t trunk_refusal(struct sip_peer *peer, const char *number, const char *headers)
{
	const WireMessage *response;
	struct sip_call call;

	sip_call_invite(&call, peer, "5551000", number, headers, sip_peer_sdp(peer, "sendrecv"));
	response = sip_peer_final(peer, "INVITE", SECONDS(3));
	ck_assert_msg(response, "no final response for %s", number);
	sip_call_ack(&call, response, NULL);
	return response->status;
}

uint32_t trunk_dial_watched(void)
{
	cm_watch(k, PHONE_A, "1001");
	cm_press(k, PHONE_A, "call", "95555");
	return cm_new_call(k, 1, CTI_CALL_STATE__DIALTONE);
}

struct failure {
	uint32_t ci, cause;
};

static bool has_failed(const void *msg, void *arg)
{
	const CtiCallNotify *call = msg;
	struct failure *f = arg;

	if (call->ci != f->ci ||
	    (call->state != CTI_CALL_STATE__BUSY && call->state != CTI_CALL_STATE__REORDER))
		return false;
	f->cause = call->cause;
	return true;
}

uint32_t trunk_failure(uint32_t ci, int64_t within_ns)
{
	struct failure f = { .ci = ci };

	ck_assert_msg(cm_until(k, "ctim1", NULL, SIG_CtiCallStateNotify, has_failed, &f, within_ns),
		      "the call has not failed");
	cm_hang_up(k, PHONE_A);
	return f.cause;
}

static bool describe(const void *msg, void *text)
{
	const CtiCallNotify *call = msg;
	const char *name = call->calling_party ? call->calling_party->name : NULL;

	snprintf(text, TEXT_SIZE, "%s (%s) > %s, %s, %s", call->calling, name ? name : "",
		 call->called, call->original_called, call->last_redirecting);
	return true;
}

const char *trunk_parties(uint16_t signal)
{
	static char text[TEXT_SIZE];

	if (!cm_until(k, "ctim1", NULL, signal, describe, text, SECONDS(2)))
		return "no such event";
	return text;
}
