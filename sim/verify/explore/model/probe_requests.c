/* The model of single SIP requests, sent with send_sip (REG). A seed registers the lines 2001 and 2002
 * of an outside phone at random with its group, ccm1 and ccm2.
 *
 * Each action takes one tick. A binding for n seconds ends just after n ticks, and a tick is long
 * enough for a station to leave and for the standby to take over. */
#include "sim/verify/explore/model/probe.h"

#define PHONE	    "SEP000000002001"
#define NAMED	    ";+u.sip!devicename.ccm.cisco.com="
#define HOST(port)  (85 + (port) / 2)
#define PORT(port)  HOST(port), 5060 + (port) % 2
#define EXPECT(...) probe_expect(r->p, __VA_ARGS__)

static const char watched[] =
	"watch only|watch SipWireRespond message.status known message.expires_s "
	"message.contact.expires_s message.contact.uri.text message.contact.instance|"
	"watch SipWireRespond message.status message.min_expires_s message.retry_after_s "
	"message.extra message.challenge.algorithm message.challenge.qop message.challenge.stale|"
	"watch SipWireRequest flow.remote_ip flow.local_ip flow.local_port message.uri.text "
	"message.to.uri.user message.event message.subscription_state message.content_type "
	"message.body|watch SipWireAdmit line label|watch DeviceRegistered DeviceName IPAddress|"
	"watch EndPointTransientConnection DeviceName DeviceType IPAddress Reason|"
	"watch DeviceUnregistered Reason|always ccm*Request at*|always phones*Respond at*|"
	"always phones*Admit at*|always *: ??? 0 - - - - -|always *: [45]?? - - - - -|"
	"always *: 401 0 - - MD5 auth false|always  [!NSP]*=*|always  Phones=*|"
	"watch SipWireRequest message.contact.uri.host|"
	"always phones*Request at*ms: 127.1.0.[12]";

static const char tables[] =
	"\t\t{ 'SEP000000002001', lines = { { dn = '2001' }, { dn = '2002' } }, pool = 'g3',\n"
	"\t\t\tdigest_user = 'u1', digest_password = 'secret' },\n"
	"\t},\n\tsip_trunks = { { 'peer', destinations = { '127.c.0.90' }, pool = 'g3' } },\n"
	"\tparameters = { ['SIP Station KeepAlive Interval'] = 30, ['Maximum Failed Logins'] = 2,\n"
	"\t\t['Maximum Number of Registered Devices'] = 2 },\n";

enum { STEPS = 220, TICK_MS = 1081, LONGEST_S = 30, CISCO = 4 /* its port */ };

struct contact {
	unsigned granted_s; /* 0: none */
	unsigned port, uri, call_id, cseq, instance, tick;
};

struct registrar {
	struct probe *p;
	struct node {
		struct contact lines[2];
		unsigned host, instance, since;
		bool serves;
		const char *ended;
	} nodes[2];
	unsigned tick, password;
};

static bool registered(const struct node *n)
{
	return n->lines[0].granted_s || n->lines[1].granted_s;
}

/* The port to which requests for the contact go. */
static unsigned target(const struct contact *c)
{
	return HOST(c->uri) == HOST(c->port) ? c->uri : c->port;
}

static bool uses(const struct contact *c, unsigned port)
{
	return c->granted_s && (port == c->port || port == target(c));
}

static void stops_serving(struct registrar *r, unsigned node, const char *reason)
{
	if (r->nodes[node].serves)
		EXPECT("ccm%u*Unregistered*: %s", node + 1, reason);
	r->nodes[node].serves = false;
}

static void ends(struct registrar *r, unsigned node, unsigned line, const char *reason)
{
	struct node *n = &r->nodes[node];

	if (n->lines[line].granted_s && !n->lines[!line].granted_s)
		stops_serving(r, node, n->ended = reason);
	n->lines[line].granted_s = 0;
}

static void all_end(struct registrar *r, unsigned node, const char *reason)
{
	ends(r, node, 0, reason);
	ends(r, node, 1, reason);
}

static void stores(struct registrar *r, unsigned node, unsigned line, const struct contact *c)
{
	struct node *n = &r->nodes[node], *other = &r->nodes[!node];
	const struct contact *old = &n->lines[line];
	const bool moved = !uses(old, c->port) && old->uri != c->uri && old->call_id != c->call_id;
	const bool same = c->instance && other->instance ? c->instance == other->instance
							 : HOST(c->port) == other->host;

	if ((old->granted_s ? moved : HOST(c->port) != n->host) &&
	    (!c->instance || c->instance != n->instance))
		all_end(r, node, "duplicateRegistration");
	if (!registered(n) && (c->port == CISCO || !same))
		all_end(r, !node, "duplicateRegistration");
	if (!registered(n) || (old->granted_s && (!line || !n->lines[0].granted_s)))
		n->instance = c->instance;
	n->since = registered(n) ? n->since : r->tick;
	n->host = HOST(c->port);
	n->lines[line] = *c;
}

static void send_register(struct registrar *r, unsigned node, unsigned line, struct contact c)
{
	static const unsigned times[] = { 0, 0, 10, 10, 20, LONGEST_S, 60 };
	const unsigned asked_s = times[probe_roll(r->p, 7)], form = probe_roll(r->p, 4);
	const bool cisco = c.port == CISCO, query = !asked_s && form == 3, all = !asked_s && !form;
	const struct contact *now = &r->nodes[node].lines[line];
	char words[PLAN_ARG_SIZE];
	struct sdl_text text = sdl_text_in(words, sizeof(words));
	int left_s;

	c.granted_s = asked_s < LONGEST_S ? asked_s : LONGEST_S;
	if (asked_s && !form && !cisco)
		sdl_text_put(&text, "m:<sip:old>;expires=0 ");
	sdl_text_put(&text, all ? "m:*" : "m:<sip:127.1.0.%u:%u>", PORT(c.uri));
	if (c.instance && !all)
		sdl_text_put(&text, ";+sip.instance=\"<%u>\"%s", c.instance,
			     cisco ? NAMED PHONE : "");
	if (asked_s != LONGEST_S)
		sdl_text_put(&text, "%s%u", form == 1 ? ";expires=" : " Expires:", asked_s);
	probe_do(r->p, "peer", "send_sip",
		 "REGISTER 200%u user=u1 password=secret%.0u node=%u from=%u id=%u %sUser-Agent:%u "
		 "%s",
		 line + 1, r->password, node + 1, c.port, c.call_id, c.cseq == 1 ? "cseq=1 " : "",
		 r->tick, query ? "" : words);
	if (cisco && !query && !all)
		EXPECT("*: 100 true*");
	if (!query && now->granted_s && now->call_id == c.call_id && c.cseq < now->cseq) {
		EXPECT("*: 500 true*");
		return;
	}
	if (asked_s)
		stores(r, node, line, &c);
	else if (!query && (all || now->uri == c.uri))
		ends(r, node, line, "deviceUnregistered");
	left_s = ((int)(now->granted_s * 1000 - (r->tick - now->tick) * TICK_MS) + 999) / 1000;
	if (left_s > 0)
		EXPECT("*: 200 true %d %d sip:127.1.0.%u:%u %s%.0u*", left_s, left_s,
		       PORT(now->uri), asked_s && c.instance ? "<" : "-", asked_s ? c.instance : 0);
	else
		EXPECT("*: 200 true 0 - - -");
}

/* What status and the performance counters show. */
static void inspect(struct registrar *r, unsigned node)
{
	const struct node *n = &r->nodes[node];
	const struct contact *c = &n->lines[!n->lines[0].granted_s];

	probe_do(r->p, "", "predicted", "REGISTERS|inspect ccm%u:callmanager SIPBinding", node + 1);
	probe_do(r->p, "", "predicted", "REGISTERS|inspect ccm%u:callmanager ", node + 1);
	if (registered(n))
		EXPECT("*2001 %s: address 127.1.0.%u:*[0-9];agent %u;contact 200%u 127.1.0.%u:*",
		       n->serves ? "registered" : "standby", HOST(c->port), n->since,
		       c == n->lines ? 1 : 2, HOST(c->port));
	else if (n->ended)
		EXPECT("*2001 unregistered: ended [1-9]* %s;", n->ended);
	if (n->serves && !(n->lines[0].granted_s && n->lines[1].granted_s))
		EXPECT(" PartiallyRegisteredPhone=1");
	EXPECT("maybe SIPBinding *200%s*|maybe  [NS]*=*", registered(n) || n->ended ? "[!1] " : "");
}

static void act(struct registrar *r)
{
	const unsigned what = probe_roll(r->p, 18);
	const unsigned node = probe_roll(r->p, 2), line = probe_roll(r->p, 2);
	const struct node *n = &r->nodes[node], *serving = &r->nodes[!r->nodes[0].serves];
	const struct contact *called =
		&serving->lines[serving->lines[line].granted_s ? line : !line];
	struct contact c = { .port = probe_roll(r->p, CISCO + 1), .tick = r->tick };

	c.uri = c.port == CISCO ? 6 : probe_roll(r->p, CISCO);
	c.call_id = c.port == CISCO ? 9 : probe_roll(r->p, 3);
	c.instance = c.port == CISCO ? 9 : probe_roll(r->p, 3);
	c.cseq = probe_roll(r->p, 6) ? 2 : 1;
	if (what < 11) {
		send_register(r, node, line, c);
	} else if (what < 13) {
		inspect(r, node);
	} else if (what < 15) { /* only a registered address is challenged for an unknown number */
		probe_do(r->p, "peer", "send_sip", "INVITE 7 node=%u from=%u", node + 1, c.port);
		EXPECT(uses(&n->lines[0], c.port) || uses(&n->lines[1], c.port) ? "*: 401 0 *"
										: "*: 503 0 - W*");
	} else if (what == 15) {
		probe_do(r->p, "", "test_call", "ccm3|200%u", line + 1);
		if (serving->serves)
			EXPECT("phones*: 127.1.0.%u 127.1.0.%u %u sip:127.1.0.%u:%u * - - *",
			       r->nodes[0].serves ? 1 : 2, PORT(target(called)), PORT(called->uri));
	} else if (what == 16) {
		probe_do(r->p, "", "administer", "change enduser u1 --digest-password secret%u",
			 r->password = r->tick + 1);
		r->nodes[0].ended = r->nodes[1].ended = NULL;
		for (unsigned i = 0; i < 2; i++)
			all_end(r, i, "configurationMismatch");
	} else { /* the connections close, and the next request opens the ports again */
		probe_do(r->p, "peer", "unplug", "%s", "");
		probe_do(r->p, "peer", "plug", "%s", "");
		probe_do(r->p, "peer", "send_sip", "OPTIONS 7");
		EXPECT("*: 200 - -*");
		for (unsigned i = 0; i < 2; i++)
			if (r->nodes[i].host == HOST(CISCO))
				all_end(r, i, "connectivityError");
	}
}

/* There is no action when a contact expires, nor in the last ticks of a seed. */
static void tick(struct registrar *r)
{
	bool expires = false;

	for (unsigned i = 0; i < 4; i++) {
		const struct contact *c = &r->nodes[i / 2].lines[i % 2];

		if (c->granted_s && c->tick + c->granted_s == r->tick) {
			ends(r, i / 2, i % 2, "keepAliveTimeout");
			expires = true;
		}
	}
	if (!expires && r->p->steps.d->plan->steps_n < STEPS - 14)
		act(r);
	for (unsigned node = 0; node < 2; node++) {
		struct node *n = &r->nodes[node];

		if (!registered(n) || (node && r->nodes[0].serves)) {
			stops_serving(r, node, "fallbackInitiated");
		} else if (!n->serves) {
			n->serves = true;
			EXPECT("ccm%u*DeviceRegistered*: " PHONE " 127.1.0.%u", node + 1, n->host);
		}
	}
	probe_check(r->p, expires ? WATCH_BINDING_ENDS : WATCH_REGISTERS, TICK_MS);
	r->tick++;
}

void probe_requests(struct probe *p, FILE *topology)
{
	struct registrar r = { .p = p };

	fputs(tables, topology);
	probe_do(p, "", "set_group", "g3|ccm1,ccm2");
	probe_do(p, "", "start_outside", "peer|||||486");
	probe_expect(p, "%s", watched);
	probe_check(p, WATCH_REGISTERS, TICK_MS);
	while (p->steps.d->plan->steps_n < STEPS)
		tick(&r);
}
