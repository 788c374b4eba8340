/* The model of gateways (GWY). One gateway and phone 1004 are at a site with SRST, and use the nodes a
 * and b. The other party is the phone of the third node, c. Each round makes a call, injects a fault,
 * probes, and returns to a healthy cluster. */
#include "sim/verify/explore/model/probe.h"

#include "common/base/cause.h"
#include "common/base/srst.h"

/* Silence is noticed between EARLY_MS and LATE_MS later. */
enum { AT_ONCE_MS = 300, EARLY_MS = 3000, LATE_MS = 3500, START_MS = 2500, STEPS = 190 };
enum { ROUTER = SRST_NODE_FIRST };
enum fault { NONE, BLIP, PEER, UNPLUG, CRASH, CUT, ALL, FAULTS };
enum stage { ENDED, RINGING, HELD, TALKING, PRESERVED };
enum switchback { GRACEFUL, IMMEDIATE, DELAYED, NEVER };

struct model {
	struct probe *p;
	bool mgcp, isdn, allowed, preserves, inbound;
	unsigned a, b, c, channels;
	enum switchback switchback;
	enum stage stage;
};

#define CAUSE(number)	      cause_name(CAUSE_CALL, (int)(number))
#define GATEWAY(m, verb, ...) probe_do((m)->p, "gw", verb, __VA_ARGS__)
#define CLUSTER(m, verb, ...) probe_do((m)->p, "", verb, __VA_ARGS__)

static void shows(struct model *m, const char *state, unsigned node)
{
	probe_expect(m->p, "* GatewayCall *: %s %u - *", state, node);
}

static void ends(struct model *m, unsigned cause)
{
	probe_expect(m->p, "* GatewayCall *: Ended %u %s *", m->a, CAUSE(cause));
	m->stage = ENDED;
}

/* 0 stands for nowhere. */
static void moves(struct model *m, unsigned from, unsigned to)
{
	if (m->mgcp && from)
		probe_expect(m->p, "* GatewayUnregistered *: %u", from);
	if (m->mgcp && to)
		probe_expect(m->p, "* GatewayRegistered *: %u", to);
	if (m->mgcp && to && to != ROUTER)
		probe_expect(m->p, "ccm%u* MGCPGatewayGainedComm *: gw", to);
}

static void given_up_by(struct model *m, unsigned node)
{
	if (m->mgcp)
		probe_expect(m->p, "ccm%u* MGCPGatewayLostComm *: gw", node);
}

static void released(struct model *m, unsigned node, unsigned cause)
{
	probe_expect(m->p, "ccm%u* CcReleaseInd *: %s", node, CAUSE(cause));
}

/* ---- calls ---------------------------------------------------------------------------------- */

static void count(struct model *m, unsigned node, bool has_call)
{
	CLUSTER(m, "predicted", "UP|inspect ccm%u:callmanager gw", node);
	if (has_call)
		probe_expect(m->p, m->mgcp ? "gw CallsActive=1"
					   : "gw CallsInProgress=1|gw CallsActive=1|gw CallsAtt*");
	probe_expect(m->p, "maybe gw CallsAtt*|maybe gw CallsComp*");
	probe_check(m->p, WATCH_GATEWAY_CALLS, 0);
}

static void answer(struct model *m)
{
	if (m->inbound)
		probe_press(m->p, 1000 + m->c, "answer", 0);
	else
		GATEWAY(m, "answer", "%s", "");
	shows(m, "Connected", m->a);
	probe_expect(m->p, "* MediaStreamStarted *: gw|* MediaStreamStarted *: SEP*");
	m->stage = TALKING;
}

static void ring(struct model *m)
{
	m->inbound = probe_roll(m->p, 2);
	if (m->inbound)
		GATEWAY(m, "call", "555900%u||5550111", m->c);
	else
		probe_press(m->p, 1000 + m->c, "call", 9123);
	probe_expect(m->p,
		     m->inbound ? "* GatewayCall *: Calling %u - 1 5550111 555900%u"
				: "* GatewayCall *: Offered %u - 1 100%u 123",
		     m->a, m->c);
	shows(m, m->inbound ? "RingOut" : "RingIn", m->a);
	m->stage = RINGING;
	probe_check(m->p, WATCH_GATEWAY_CALLS, AT_ONCE_MS);
}

static void talk(struct model *m)
{
	answer(m);
	m->p->wait_ms = probe_roll(m->p, 4) ? AT_ONCE_MS : 8000;
	GATEWAY(m, "dial", "5");
	probe_press(m->p, 1000 + m->c, "dial", 6);
	probe_expect(m->p, "ccm%u* CcDtmfInd *: 5|phones GatewayDigits *: 6", m->c);
	m->p->wait_ms = AT_ONCE_MS;
	count(m, m->a, true);
	if (probe_roll(m->p, 5))
		return;
	probe_press(m->p, 1000 + m->c, "hold", 0);
	m->stage = HELD;
}

static void hang_up(struct model *m)
{
	const bool outside =
		m->stage == HELD || (m->stage == RINGING ? m->inbound : probe_roll(m->p, 2));

	if (outside)
		GATEWAY(m, "hangup", "%s", "");
	else
		probe_press(m->p, 1000 + m->c, "hangup", 0);
	if (m->stage != PRESERVED)
		released(m, outside ? m->c : m->a, 16);
	ends(m, 16);
}

/* An inbound call to a number that nobody has shows which node takes it, and when. */
static void probe(struct model *m, unsigned node, unsigned after_ms)
{
	CLUSTER(m, "predicted", "UP|clock");
	GATEWAY(m, "call", "777");
	if (!node || (m->stage != ENDED && m->channels == 1))
		probe_expect(m->p, "* GatewayCall at 0 ms: Ended - %s *", CAUSE(node ? 34 : 41));
	else
		probe_expect(m->p, "* at %u ms: Calling %u *|* Ended %u UNALLOC*", after_ms, node,
			     node);
	probe_check(m->p, WATCH_GATEWAY_CALLS, after_ms + AT_ONCE_MS);
}

static void refuse(struct model *m)
{
	const unsigned cause = (const unsigned[]){ 1, 17, 21, 125 }[probe_roll(m->p, 4)];

	GATEWAY(m, "respond", "%u", cause);
	probe_press(m->p, 1000 + m->c, "call", 9123);
	shows(m, "Offered", m->a);
	ends(m, cause);
	released(m, m->c, cause);
	if (cause == 21)
		probe_expect(m->p, "* RouteListExhausted *");
	m->p->wait_ms = AT_ONCE_MS;
	GATEWAY(m, "respond", "ring");
	probe_press(m->p, 1000 + m->c, "hangup", 0);
}

/* ---- faults --------------------------------------------------------------------------------- */

static void gateway_loses_call(struct model *m)
{
	if (m->stage != TALKING || !m->preserves) {
		ends(m, 41);
		return;
	}
	shows(m, "Preserved", m->a);
	m->stage = PRESERVED;
}

static void node_loses_gateway(struct model *m, enum stage stage)
{
	given_up_by(m, m->a);
	if (stage != RINGING && (m->mgcp || m->allowed))
		probe_expect(m->p, "ccm%u* CcPeerLostInd *", m->c);
	else
		released(m, m->c, 41);
	if (stage == RINGING && !m->inbound)
		probe_expect(m->p, "* RouteListExhausted *");
}

static void await_silence(struct model *m)
{
	probe_check(m->p, WATCH_GATEWAY_MOVES, EARLY_MS);
}

static void check_outcome(struct model *m)
{
	probe_check(m->p, WATCH_GATEWAY_MOVES, LATE_MS);
}

/* The gateway is at b, and a has just been repaired. */
static void switch_back(struct model *m)
{
	const unsigned a = m->a;

	if (m->switchback == DELAYED || (m->switchback == GRACEFUL && m->stage == PRESERVED))
		probe_check(m->p, WATCH_GATEWAY_MOVES, 5500);
	if (m->switchback != IMMEDIATE && m->stage == PRESERVED)
		hang_up(m);
	if (m->switchback != NEVER) {
		moves(m, m->b, a);
		given_up_by(m, m->b);
	}
	probe_check(m->p, WATCH_GATEWAY_MOVES, START_MS + 2000 * (m->switchback == DELAYED));
	if (m->switchback != NEVER)
		return;
	m->a = m->b;
	m->b = a;
	CLUSTER(m, "set_group", "g1|ccm%u,ccm%u", m->a, m->b);
}

static void lose_node(struct model *m, bool crash)
{
	const enum stage stage = m->stage;

	CLUSTER(m, crash ? "kill" : "cut", crash ? "ccm%u:callmanager" : "gw|ccm%u", m->a);
	if (crash)
		gateway_loses_call(m);
	await_silence(m);
	if (!crash) {
		gateway_loses_call(m);
		node_loses_gateway(m, stage);
	}
	moves(m, m->a, m->b);
	check_outcome(m);
	count(m, m->b, m->mgcp && m->stage == PRESERVED);
	probe(m, m->b, !m->mgcp && !crash ? 5000 : 0);
	CLUSTER(m, crash ? "start" : "heal", crash ? "ccm%u:callmanager" : "gw|ccm%u", m->a);
	switch_back(m);
}

static void lose_all_nodes(struct model *m)
{
	bool calls;

	CLUSTER(m, "kill", "ccm%u:callmanager", m->b);
	m->p->wait_ms = AT_ONCE_MS;
	CLUSTER(m, "kill", "ccm%u:callmanager", m->a);
	gateway_loses_call(m);
	await_silence(m);
	moves(m, m->a, ROUTER);
	if (m->isdn && m->stage == PRESERVED)
		ends(m, 41);
	check_outcome(m);
	probe(m, ROUTER, 0);
	calls = m->stage == ENDED || m->channels > 1;
	probe_press(m->p, 1004, "call", 8456);
	probe_expect(m->p,
		     calls ? "* Offered * 1004 456|* RingIn *" : "*srst CcReleaseInd *: NOCIRC*");
	probe_check(m->p, WATCH_GATEWAY_CALLS, AT_ONCE_MS);
	CLUSTER(m, "start", "ccm%u:callmanager", m->a);
	moves(m, ROUTER, m->a);
	if (calls)
		probe_expect(m->p, "* Ended %d %s *|*srst CcReleaseInd *", ROUTER,
			     CAUSE(m->isdn ? 41 : 16));
	m->p->wait_ms = START_MS;
	probe_press(m->p, 1004, "hangup", 0);
	CLUSTER(m, "start", "ccm%u:callmanager", m->b);
}

static void unplug(struct model *m)
{
	const enum stage stage = m->stage;

	CLUSTER(m, "unplug", "gw");
	ends(m, 38);
	moves(m, m->a, 0);
	await_silence(m);
	node_loses_gateway(m, stage);
	check_outcome(m);
	probe(m, 0, 0);
	CLUSTER(m, "plug", "gw");
	probe_check(m->p, WATCH_GATEWAY_MOVES, 900);
	moves(m, 0, m->a);
}

/* What happens during a short outage takes effect after it. */
static void blip(struct model *m)
{
	CLUSTER(m, "cut", "gw|ccm%u", m->a);
	m->p->wait_ms = 100;
	if (m->stage == RINGING && probe_roll(m->p, 2))
		answer(m);
	else
		hang_up(m);
	m->p->wait_ms = 500;
	CLUSTER(m, "heal", "gw|ccm%u", m->a);
	probe_check(m->p, WATCH_GATEWAY_MOVES, 700);
}

static void inject(struct model *m, enum fault fault)
{
	if (fault == BLIP) {
		blip(m);
	} else if (fault == PEER) {
		CLUSTER(m, "restart", "ccm%u:callmanager", m->c);
		gateway_loses_call(m);
	} else if (fault == UNPLUG) {
		unplug(m);
	} else if (fault == CRASH || fault == CUT) {
		lose_node(m, fault == CRASH);
	} else if (fault == ALL) {
		lose_all_nodes(m);
	}
	probe_check(m->p, WATCH_GATEWAY_MOVES, START_MS);
}

static const char tables[] =
	"\t\t{ 'SEP000000001004', dn = '1004', pool = 'g1', enbloc = true },\n\t},\n"
	"\tsites = { branch = { pools = { { 'g1', srst = true, connection_monitor = 0 } } } },\n"
	"\tgateways = { { 'gw', protocol = '%s', pool = 'g1', group = 'n%u', channels = %u,\n"
	"\t\tcircuit = '%s', preserve = %s, switchback = '%s', switchback_delay = %d,\n"
	"\t\tsignificant_digits = 3, prefix = '1', srst_patterns = { '8.[0-9]XX' } } },\n"
	"\troute_groups = { { 'rg', trunks = { 'gw' } } },\n"
	"\troute_lists = { { 'rl', route_groups = { 'rg' }, group = 'g3' } },\n"
	"\troute_patterns = { { '9.[0-9]XX', route_list = 'rl', discard = 'PreDot' } },\n"
	"\tparameters = { ['Station Boot Time'] = 10,\n"
	"\t\t['Allow Peer to Preserve H.323 Calls'] = %d },\n";

void probe_gateways(struct probe *p, FILE *topology)
{
	static const char *const switchbacks[] = { "graceful", "immediate", "delayed", "never" };
	const struct probe_order *g1 = &p->groups[0];
	const bool preserve = probe_roll(p, 3);
	struct model m = { p, .a = g1->at[0] + 1, .b = g1->at[1] + 1, .c = g1->at[2] + 1 };

	m.mgcp = probe_roll(p, 5) < 3;
	m.isdn = probe_roll(p, 2) && m.mgcp;
	m.allowed = probe_roll(p, 3);
	m.preserves = m.mgcp || (preserve && m.allowed);
	m.channels = 1 + probe_roll(p, 2);
	m.switchback = probe_roll(p, 4);
	fprintf(topology, tables, m.mgcp ? "MGCP" : "H.323", m.c, m.channels,
		m.isdn ? "isdn" : "cas", preserve && !m.mgcp ? "true" : "false",
		switchbacks[m.mgcp ? m.switchback : 0], m.mgcp && m.switchback == DELAYED ? 1 : 10,
		m.allowed);
	CLUSTER(&m, "set_group", "g1|ccm%u", m.a);
	probe_expect(p, "watch only|watch GatewayCall state node cause channel calling called");
	probe_expect(p, "watch GatewayRegistered node|watch GatewayUnregistered node");
	probe_expect(p,
		     "watch MGCPGatewayGainedComm DeviceName|watch MGCPGatewayLostComm DeviceName");
	probe_expect(p, "watch CcReleaseInd cause|watch CcPeerLostInd|watch RouteListExhausted");
	probe_expect(p,
		     "watch CcDtmfInd@StationD digits|watch GatewayDigits@GatewayChannel digits");
	probe_expect(p, "watch MediaStreamStarted device");
	probe_check(p, WATCH_GATEWAY_MOVES, START_MS);
	CLUSTER(&m, "administer", "change gateway gw --group g1");
	moves(&m, m.c, m.a);
	given_up_by(&m, m.c);
	probe_check(p, WATCH_GATEWAY_MOVES, AT_ONCE_MS);
	CLUSTER(&m, "set_group", "g1|ccm%u,ccm%u", m.a, m.b);
	p->wait_ms = AT_ONCE_MS;
	CLUSTER(&m, "reset", "SEP000000001004");
	p->wait_ms = START_MS;
	refuse(&m);
	while (p->steps.d->plan->steps_n < STEPS) {
		ring(&m);
		if (probe_roll(p, 4))
			talk(&m);
		inject(&m, probe_roll(p, FAULTS));
		if (m.stage != ENDED)
			hang_up(&m);
		p->wait_ms = START_MS;
		probe_press(p, 1000 + m.c, "hangup", 0); /* it may hear reorder */
		count(&m, m.a, false);
	}
}
