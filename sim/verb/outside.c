#include "sim/verb/outside.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "callmanager/base/process.h"
#include "common/base/e164.h"
#include "common/db/db_sip.h"
#include "common/rtp/tone.h"
#include "common/sip/digest.h"
#include "common/sip/message.h"
#include "sdl/view/fields.h"
#include "sim/host/task.h"
#include "sim/state/history.h"
#include "sim/host/outside.h"
#include "sim/media/rtp.h"
#include "sim/outside/outside.h"
#include "sim/topology/nearest.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"

#define REGISTER_NS INT64_C(5000000000)
#define LATE_NS	    INT64_C(1000000000)

enum { DEFAULT_TONE_HZ = 700 };
/* The arguments of start-outside. */
enum {
	NAME,
	TRANSPORT,
	OFFER,
	CODEC,
	TONE,
	RESPOND,
	NODES,
	PASSWORD,
	NUMBER,
	DESTINATION,
	WITHHOLD,
	IGNORE_REFRESH
};

/* An OutsidePlug and what it points to. */
struct setup {
	struct sim_call *call;
	OutsidePlug plug;
	uint32_t nodes[SDL_NODES_MAX];
	char number[DB_DN];
	struct db_outside_phone credentials;
	int result;
};

const char *sim_outside_trunk(const struct sim_topology *topology, const char *name)
{
	const struct db_trunk *trunk = sim_topology_trunk(topology, name);

	return trunk ? trunk->name : NULL;
}

int sim_outside_resolve(const struct sim_topology *topology, struct db *db, const char **name,
			struct sim_error *err)
{
	const char *given = *name, *trunk = sim_outside_trunk(topology, given);
	const struct sim_device *d;
	struct sim_nearest near;

	if (trunk) {
		*name = trunk;
		return 0;
	}
	if (sim_topology_gateway(topology, given))
		return sim_blame(err, given,
				 "%s is a gateway, which is always simulated; use c:gateway or "
				 "'rehome phone'",
				 given);
	if (sim_phone_resolve(topology, db, name, err) < 0)
		return -1;
	d = sim_topology_device(topology, *name);
	if (d && d->outside)
		return 0;
	if (d)
		return sim_blame(
			err, given,
			"%s is not an outside phone: it needs SIP and a digest user with a "
			"password",
			d->name);
	sim_nearest_begin(&near, given);
	for (size_t i = 0; i < topology->devices_n; i++)
		if (topology->devices[i].outside)
			sim_nearest_try(&near, topology->devices[i].name);
	for (size_t i = 0; i < topology->sip_trunks_n; i++)
		sim_nearest_try(&near, topology->sip_trunks[i].name);
	return sim_blame(err, given, "there is no outside phone or trunk '%s' in %s%s", given,
			 topology->name,
			 near.tried ? sim_nearest_says(&near) : "; the topology sip-lab has both");
}

/* ---- start-outside ------------------------------------------------------------------------- */

static void add_node(struct setup *s, int node)
{
	for (size_t i = 0; i < s->plug.n_node; i++)
		if (s->nodes[i] == (uint32_t)node)
			return;
	if (s->plug.n_node < SDL_NODES_MAX)
		s->nodes[s->plug.n_node++] = (uint32_t)node;
}

static void add_group(struct setup *s, const struct db_group *group)
{
	for (int i = 0; i < group->n_members; i++)
		add_node(s, group->members[i]);
}

static int read_phone(struct setup *s, struct db *db)
{
	struct sim_call *call = s->call;
	struct db_device d;
	struct db_error why;
	int result;

	if (call->args[DESTINATION])
		return sim_fail(call->err, SIM_USAGE, "%s is a phone and has no destinations",
				s->plug.phone);
	if (db_device_by_name(db, s->plug.phone, &d, &why) < 0)
		return sim_fail(call->err, SIM_FAILED, "cannot read %s: %s", s->plug.phone,
				why.text);
	add_group(s, &d.group);
	snprintf(s->number, sizeof(s->number), "%s", d.n_lines ? e164_plain(d.lines[0].dn) : "");
	result = db_outside_phone(db, d.outside_user, &s->credentials, &why);
	db_device_free(&d);
	if (result < 0)
		return sim_fail(call->err, SIM_FAILED, "cannot read %s: %s", s->plug.phone,
				why.text);
	if (!*s->number)
		return sim_fail(call->err, SIM_USAGE, "%s has no line to register", s->plug.phone);
	if (call->args[PASSWORD])
		sip_digest_ha1(s->credentials.user, DB_DIGEST_REALM, call->args[PASSWORD],
			       s->credentials.ha1);
	s->plug.user = s->credentials.user;
	s->plug.password = s->credentials.ha1;
	return 0;
}

static int take_destination(struct setup *s, const struct db_trunk *trunk)
{
	struct sim_call *call = s->call;
	size_t nth = call->args[DESTINATION] ? strtoul(call->args[DESTINATION], NULL, 10) : 1;
	const char *address;
	char own[SIM_ADDRESS_SIZE];

	if (nth > trunk->destinations_n)
		return sim_fail(call->err, SIM_USAGE, "trunk %s has no destination %zu; it has %zu",
				trunk->name, nth, trunk->destinations_n);
	address = trunk->destinations[nth - 1].address;
	if (db_cluster_host(address)) {
		sim_host_address(call->host, (uint8_t)db_cluster_host(address), own);
		address = own;
	}
	if (!sip_ipv4_parse(address, &s->plug.ip) || s->plug.ip >> 24 != 127)
		return sim_fail(call->err, SIM_USAGE,
				"trunk %s leads to %s; only a loopback destination, such as "
				"127.c.0.90, can be simulated",
				trunk->name, address);
	s->plug.has_ip = s->plug.has_port = true;
	s->plug.port = (uint32_t)trunk->destinations[nth - 1].port;
	return 0;
}

static int on_trunk(void *arg, const struct db_trunk *trunk)
{
	struct setup *s = arg;

	if (strcasecmp(trunk->name, s->plug.phone) != 0)
		return 0;
	s->result = take_destination(s, trunk);
	s->plug.tcp = !trunk->udp;
	add_group(s, &trunk->group);
	for (uint8_t node = 1; trunk->all_nodes && node <= SDL_NODES_MAX; node++)
		if (sim_host_program_at(s->call->host, node, SDL_APP_CALLMANAGER))
			add_node(s, node);
	return 0;
}

static int read_trunk(struct setup *s, struct db *db)
{
	struct db_error why;

	if (s->call->args[PASSWORD])
		return sim_fail(s->call->err, SIM_USAGE, "%s is a trunk and has no password",
				s->plug.phone);
	snprintf(s->number, sizeof(s->number), "5550100");
	s->result = sim_fail(s->call->err, SIM_USAGE, "trunk %s no longer exists", s->plug.phone);
	if (db_each_trunk(db, on_trunk, s, &why) < 0)
		return sim_fail(s->call->err, SIM_FAILED, "cannot read %s: %s", s->plug.phone,
				why.text);
	return s->result;
}

static int read_nodes(struct setup *s, const char *list)
{
	const struct sim_topology *t = sim_host_options(s->call->host)->topology;
	struct sim_nearest near;

	s->plug.n_node = 0;
	for (list += strspn(list, ", "); *list; list += strspn(list, ", ")) {
		size_t n = strcspn(list, ", ");
		char name[SIM_NAME_SIZE];

		snprintf(name, sizeof(name), "%.*s", (int)n, list);
		if (!sim_topology_node(t, name))
			return sim_blame(s->call->err, name, "there is no node '%s' in %s%s", name,
					 t->name, sim_nearest_node(&near, t, name));
		add_node(s, sim_topology_node(t, name));
		list += n;
	}
	return 0;
}

static bool is(const char *argument, const char *word)
{
	return argument && !strcasecmp(argument, word);
}

static int read_options(struct setup *s)
{
	const char *const *args = s->call->args;
	unsigned long long hz = args[TONE] ? strtoull(args[TONE], NULL, 10) : DEFAULT_TONE_HZ;

	if (hz && (hz < TONE_MIN_HZ || hz > TONE_MAX_HZ))
		return sim_blame(s->call->err, args[TONE], "tone must be from %d to %d Hz, or 0",
				 TONE_MIN_HZ, TONE_MAX_HZ);
	s->plug.tone_hz = (uint32_t)hz;
	s->plug.respond = args[RESPOND] ? sim_outside_response(args[RESPOND]) : OUTSIDE_RING;
	if (!s->plug.respond)
		return sim_blame(
			s->call->err, args[RESPOND],
			"respond must be ring, answer or a status from 400 to 699, not '%s'",
			args[RESPOND]);
	if (args[TRANSPORT])
		s->plug.tcp = is(args[TRANSPORT], "tcp");
	s->plug.delayed_offer = is(args[OFFER], "delayed");
	s->plug.has_ignore_refresh = s->plug.ignore_refresh = args[IGNORE_REFRESH] != NULL;
	if (args[CODEC])
		s->plug.codec = is(args[CODEC], "pcma") ? SIM_RTP_ALAW : SIM_RTP_ULAW;
	if (args[NUMBER])
		snprintf(s->number, sizeof(s->number), "%s", args[NUMBER]);
	if (args[WITHHOLD] &&
	    !sim_outside_trunk(sim_host_options(s->call->host)->topology, s->plug.phone))
		return sim_fail(s->call->err, SIM_USAGE,
				"%s is a phone; only a trunk can withhold its number", args[NAME]);
	if (args[WITHHOLD])
		snprintf(s->number, sizeof(s->number), "anonymous");
	if (args[NODES] && read_nodes(s, args[NODES]) < 0)
		return -1;
	return s->plug.n_node ? 0
			      : sim_fail(s->call->err, SIM_USAGE, "%s has no node to talk to",
					 s->plug.phone);
}

struct starting {
	const struct setup *setup;
	struct sim_history *history;
	int64_t since_ns;
	size_t next;
	uint32_t awaited; /* nodes, as bits */
	bool listens, registered;
	char error[200];
};

static void look_at(struct starting *w, uint16_t number, const ProtobufCMessage *m)
{
	const OutsideRegistration *r = (const OutsideRegistration *)m;

	if (number == SIG_SipWireUp) {
		w->listens = true;
	} else if (number == SIG_SipWireDown && !((const SocketEvent *)m)->remote_port) {
		snprintf(w->error, sizeof(w->error), "cannot open its SIP port: %s",
			 ((const SocketEvent *)m)->text);
		w->listens = true;
		w->awaited = 0;
	} else if (number == SIG_OutsideRegistered) {
		w->registered = true;
		w->awaited &= ~(1U << r->node);
	} else if (number == SIG_OutsideUnregistered && r->has_status && r->status < 500) {
		snprintf(w->error, sizeof(w->error), "is refused: %u %s", (unsigned)r->status,
			 r->text ? r->text : "");
		w->awaited &= ~(1U << r->node);
	}
}

static bool has_started(void *arg)
{
	struct starting *w = arg;

	sim_history_update(w->history);
	for (; w->next < sim_history_n(w->history); w->next++) {
		const struct sim_event *e = sim_history_at(w->history, w->next);
		ProtobufCMessage *m;

		if (e->kind != SIM_EVENT_SIGNAL || e->time_ns < w->since_ns ||
		    strcmp(e->label, w->setup->plug.phone) != 0)
			continue;
		m = sdl_fields_unpack(e->number, e->bytes, e->len);
		if (m)
			look_at(w, e->number, m);
		sdl_fields_free(&m);
	}
	return w->listens && !w->awaited;
}

static int wait_started(const struct setup *s, int64_t since_ns)
{
	struct sim_call *call = s->call;
	struct starting w = { s, sim_history_new(call->host), .since_ns = since_ns };

	for (size_t i = 0; i < s->plug.n_node && s->plug.user; i++) {
		const struct sim_program *p =
			sim_host_program_at(call->host, (uint8_t)s->nodes[i], SDL_APP_CALLMANAGER);

		if (p && p->state == SIM_READY)
			w.awaited |= 1U << s->nodes[i];
	}
	sim_host_await(call->host, has_started, &w,
		       since_ns + REGISTER_NS + sim_host_slack(call->host, NULL), "%s to %s",
		       s->plug.phone, s->plug.user ? "register" : "start");
	sim_history_destroy(&w.history);
	if (*w.error && !w.registered)
		return sim_fail(call->err, SIM_FAILED, "%s %s", s->plug.phone, w.error);
	if (s->plug.user && !w.registered && call->watch)
		fprintf(call->out, "%s is running, but is not registered yet\n", s->plug.phone);
	return 0;
}

int sim_do_start_outside(struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	struct setup s = { .call = call, .plug = OUTSIDE_PLUG__INIT };
	const char *name = call->args[NAME];
	int64_t since_ns = sim_host_now(call->host);

	if (sim_outside_resolve(o->topology, o->db, &name, call->err) < 0)
		return -1;
	s.plug.phone = (char *)name;
	s.plug.node = s.nodes;
	s.plug.number = s.number;
	if ((sim_outside_trunk(o->topology, name) ? read_trunk : read_phone)(&s, o->db) < 0 ||
	    read_options(&s) < 0 || sim_host_outside_start(call->host, &s.plug, call->err) < 0)
		return -1;
	return call->watch || call->patient ? wait_started(&s, since_ns) : 0;
}

/* ---- other commands ------------------------------------------------------------------------ */

int sim_do_outside(struct sim_call *call)
{
	if (!sim_host_outside(call->host, call->subject) &&
	    !sim_gateway_named(sim_host_options(call->host)->topology, call->subject))
		return sim_fail(call->err, SIM_USAGE,
				"%s %s: only outside phones and trunk peers have this command",
				call->subject, call->verb->name);
	return sim_do_phone(call);
}

int sim_do_test_call(struct sim_call *call)
{
	const int node = sim_topology_node(sim_host_options(call->host)->topology, call->args[0]);
	struct sim_program *p = sim_host_program_at(call->host, (uint8_t)node, SDL_APP_CALLMANAGER);
	CcTestCall m = CC_TEST_CALL__INIT;

	if (!p)
		return sim_blame(call->err, call->args[0], "%s is not a node with a CallManager",
				 call->args[0]);
	m.device = (char *)call->verb->name;
	m.called = (char *)call->args[1];
	m.complete = m.external = true;
	m.duration_ms = 1000;
	m.css = (char **)&call->args[2];
	m.n_css = call->args[2] != NULL;
	m.pool = (char *)call->args[3];
	return sim_host_post(call->host, p, CM_DA, SIG_CcTestCallReq, &m, call->err);
}

int sim_do_noise(struct sim_call *call)
{
	struct sim_noise noise = { .late_ns = call->args[3] ? sim_time_parse(call->args[3])
							    : LATE_NS };
	uint8_t *percent[] = { &noise.lost, &noise.duplicated, &noise.late };

	for (size_t i = 0; i < sizeof(percent) / sizeof(percent[0]); i++) {
		unsigned long long value = call->args[i] ? strtoull(call->args[i], NULL, 10) : 0;

		if (value > 100)
			return sim_blame(call->err, call->args[i],
					 "noise: %s is a percentage, from 0 to 100",
					 call->verb->args[i].name);
		*percent[i] = (uint8_t)value;
	}
	return sim_host_noise(call->host, &noise, call->err);
}
