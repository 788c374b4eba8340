/* The model of trunks and route lists (TRK and RTE). A trunk's far end runs at one of its destinations.
 * The others are silent over UDP, and refuse connections over TCP. */
#include "sim/verify/explore/model/probe.h"

#include <string.h>

#include "common/base/cause.h"

enum { TRUNKS = 3, GATEWAY = TRUNKS, LOCAL = 2 }; /* the last member; the last route group */
enum {
	SILENCE_MS = 700,
	H225_MS = 1000,
	EXPIRES_MS = 6000,
	PING_UP_MS = 1000,
	PING_DOWN_MS = 2500
};
#define PING "ping = true, ping_up = 10, ping_down = 25, ping_retry_ms = 100, ping_retries = 2"

/* The first one also fails the pings. A cause of 38 or more leads to the next destination. */
static const struct response {
	const char *name;
	unsigned cause;
} responses[] = { { "503", 41 }, { "ring", 0 }, { "answer", 0 },   { "404", 1 },   { "486", 17 },
		  { "603", 21 }, { "483", 25 }, { "trying", 102 }, { "408", 102 }, { "502", 38 } };

struct routing {
	struct probe *p;
	struct trunk {
		char name[16];
		unsigned group, destinations, far_end;
		bool udp, ping;
		const struct response *response;
		unsigned cut;		     /* nodes, as bits */
		unsigned state[PROBE_NODES]; /* changes whenever an alarm is due; 0: not running */
		unsigned turn[PROBE_NODES];  /* where each caller's search for a sender begins */
	} trunks[TRUNKS + 1];
	struct probe_order members[2], list;
	unsigned turn[2]; /* of each route group */
	bool circular[2];
	bool disabled, wan_down; /* the list; the site of the gateway */
	unsigned unstopped;	 /* the cause whose Stop Routing flag is false */
	/* The probe call. */
	char parties[80];
	unsigned attempts, ms, cause;
};

static bool runs(const struct routing *r, const struct trunk *t, unsigned node)
{
	return probe_first(&r->p->groups[t->group], r->p->up & 1u << node) == node;
}

static unsigned host_of(const struct routing *r, const struct trunk *t, unsigned destination)
{
	return 71 + 10 * destination + (unsigned)(t - r->trunks);
}

/* Why a ping of the destination fails, as in the alarms; NULL if it does not. */
static const char *failure(const struct trunk *t, unsigned node, unsigned destination)
{
	if (destination != t->far_end || t->cut >> node & 1)
		return t->udp ? "local=1" : "local=2";
	return t->response == responses ? "remote=503" : NULL;
}

static void expect_status(struct routing *r, struct trunk *t, unsigned node)
{
	const unsigned settings =
		runs(r, t, node) ? 1 + t->ping * (2 * t->destinations + t->udp) : 0;
	const bool works = t->ping && !failure(t, node, t->far_end);
	const unsigned before = t->state[node];
	char peers[100] = "";
	struct sdl_text text = sdl_text_in(peers, sizeof(peers));

	t->state[node] = settings ? 2 * settings + works : 0;
	if (settings != before / 2 && r->p->up >> node & 1)
		probe_expect(r->p, "ccm%u SIP%s %s", node + 1, settings ? "Started" : "Stopped",
			     t->name);
	if (!settings || !t->ping || t->state[node] == before)
		return;
	if (works)
		sdl_text_put(&text, " 127.1.0.%u:5060", host_of(r, t, t->far_end));
	for (unsigned i = 0; i < t->destinations; i++)
		if (failure(t, node, i))
			sdl_text_put(&text, "* %s, *.%u:5060", failure(t, node, i),
				     host_of(r, t, i));
	probe_expect(r->p, "ccm%u SIPTrunk%s %s%s", node + 1,
		     works ? (t->destinations > 1 ? "PartiallyISV" : "ISV") : "OOS", t->name,
		     peers);
}

static const char *destinations(struct routing *r, const struct trunk *t, const char *quote)
{
	struct sdl_text text = sdl_text_in(r->p->list, sizeof(r->p->list));

	for (unsigned i = 0; i < t->destinations; i++)
		sdl_text_put(&text, "%s%s127.c.0.%u%s", i ? "," : "", quote, host_of(r, t, i),
			     quote);
	return r->p->list;
}

/* Returns the time within which the pings must have noticed the change. */
static unsigned change(struct routing *r)
{
	struct probe *p = r->p;
	struct trunk *t = &r->trunks[probe_roll(p, TRUNKS)];
	const unsigned node = probe_roll(p, PROBE_NODES), what = probe_roll(p, 13);

	if (what < 5) {
		t->response = &responses[probe_roll(p, sizeof(responses) / sizeof(responses[0]))];
		probe_do(p, t->name, "respond", "%s", t->response->name);
		return t->response == responses ? PING_UP_MS : PING_DOWN_MS;
	}
	if (what < 7 && t->udp && p->up >> node & 1) {
		t->cut ^= 1u << node;
		probe_do(p, "", t->cut >> node & 1 ? "cut" : "heal", "ccm%u|%s", node + 1, t->name);
	} else if (what < 9) {
		probe_toggle(p, node);
		for (t = r->trunks; t < r->trunks + TRUNKS; t++)
			t->cut &= p->up;
		if (p->up != 1u << node) /* it has been killed or started */
			for (t = r->trunks; t < r->trunks + TRUNKS; t++)
				t->turn[node] = 0;
	} else if (what == 9) {
		probe_regroup(p, probe_roll(p, 2));
	} else if (what == 10) {
		r->disabled = !r->disabled && probe_roll(p, 2);
		probe_do(p, "", "administer", "change routelist rl --routelistenabled %s",
			 r->disabled ? "f" : "t");
	} else if (what == 11) {
		r->wan_down = !r->wan_down;
		probe_do(p, "", r->wan_down ? "fail_wan" : "restore_wan", "branch");
	} else {
		t->udp = t->cut || probe_roll(p, 2);
		t->destinations = t->far_end + 1 + probe_roll(p, 3 - t->far_end);
		probe_do(p, "", "administer", "change siptrunk %s --transport %s --destinations %s",
			 t->name, t->udp ? "udp" : "tcp", destinations(r, t, ""));
	}
	return SILENCE_MS + PING_DOWN_MS;
}

/* ---- probe calls ---------------------------------------------------------------------------- */

enum outcome { SKIPPED, NEXT_TRUNK, OVER };

static enum outcome try_gateway(struct routing *r, unsigned node)
{
	probe_expect(r->p, "%u. ccm%u gateway at %u ms: *", ++r->attempts, node + 1, r->ms);
	if (!r->wan_down) {
		r->cause = 0;
		return OVER;
	}
	r->cause = CAUSE_CALL_TEMPORARYFAILURE;
	r->ms += H225_MS;
	return NEXT_TRUNK;
}

/* Predicts an INVITE to one destination, with its cause and the time that it takes. */
static void invite(struct routing *r, const struct trunk *t, unsigned node, unsigned destination)
{
	probe_expect(r->p, "%u. ccm%u INVITE *.%u:5060 %s at %u ms: %s", ++r->attempts, node + 1,
		     host_of(r, t, destination), t->udp ? "UDP" : "TCP", r->ms, r->parties);
	if (destination != t->far_end || (t->cut >> node & 1)) {
		r->cause = t->udp ? 102 : 41;
		r->ms += t->udp ? SILENCE_MS : 0;
		return;
	}
	r->cause = t->response->cause;
	if (!strcmp(t->response->name, "answer") && *r->parties == '1')
		probe_expect(r->p, "%.4s talks to *", r->parties); /* a phone calls */
	if (r->cause >= 38 && !strcmp(t->response->name, "trying"))
		r->ms += EXPIRES_MS;
}

static enum outcome try_node(struct routing *r, const struct trunk *t, unsigned node)
{
	enum outcome outcome = SKIPPED;

	if (!runs(r, t, node))
		return SKIPPED;
	if (t == &r->trunks[GATEWAY])
		return try_gateway(r, node);
	for (unsigned i = 0; i < t->destinations; i++) {
		if (t->ping && failure(t, node, i))
			continue;
		outcome = NEXT_TRUNK;
		invite(r, t, node, i);
		if (r->cause < 38)
			return r->cause == r->unstopped || r->cause == 21 ? NEXT_TRUNK : OVER;
	}
	return outcome;
}

/* home: the node that counts as the caller. */
static unsigned sender(struct routing *r, struct trunk *t, unsigned caller, unsigned home)
{
	if (t == &r->trunks[GATEWAY])
		return caller;
	for (unsigned i = 0; i < PROBE_NODES && !runs(r, t, home); i++) {
		const unsigned node = (t->turn[caller] + i) % PROBE_NODES;

		if (runs(r, t, node)) {
			t->turn[caller] = node + 1;
			return node;
		}
	}
	return home;
}

static enum outcome try_trunk(struct routing *r, const struct trunk *t, unsigned first,
			      unsigned caller)
{
	const struct probe_order *nodes = &r->p->groups[t->group];
	enum outcome outcome = try_node(r, t, first);

	if (outcome == SKIPPED)
		outcome = try_node(r, t, caller);
	for (unsigned i = 0; i < nodes->n && outcome == SKIPPED; i++)
		outcome = try_node(r, t, nodes->at[i]);
	return outcome;
}

/* The pools n1 and n2 map the local route group to rg1 and rg2. */
static void try_list(struct routing *r, unsigned caller, unsigned pool)
{
	const unsigned turns[] = { r->turn[0], r->turn[1] };
	const unsigned home = probe_first(&r->p->groups[1], r->p->up);
	const bool in_service = !r->disabled && home != PROBE_NONE;
	enum outcome outcome = SKIPPED;
	unsigned listed = 0;

	for (unsigned i = 0; in_service && i < r->list.n; i++) {
		const unsigned g = r->list.at[i] == LOCAL ? pool : r->list.at[i];

		for (unsigned k = 0; g != LOCAL && k < r->members[g].n; k++) {
			const unsigned place = (r->circular[g] * turns[g] + k) % r->members[g].n;
			const unsigned member = r->members[g].at[place];
			unsigned first;

			if (listed >> member & 1)
				continue;
			listed |= 1u << member;
			first = sender(r, &r->trunks[member], caller, home);
			if (outcome == OVER)
				continue;
			outcome = try_trunk(r, &r->trunks[member], first, caller);
			if (outcome != SKIPPED || listed == 1u << member)
				r->turn[g] = place + 1;
		}
	}
	if (outcome != OVER)
		probe_expect(r->p, "ccm? RouteListExhausted rl %s",
			     cause_name(CAUSE_CALL, (int)r->cause));
}

/* 3000 leads to trunk1 and 4000 to the list, to which 1090 is forwarded. */
static void call_out(struct routing *r)
{
	static const unsigned numbers[] = { 3000, 4000, 4000, 4000, 1090 };
	struct probe *p = r->p;
	const unsigned node = probe_running_node(p), number = numbers[probe_roll(p, 5)];

	snprintf(r->parties, sizeof(r->parties), "%u to %u, 70 hops, via %s", 1001 + node,
		 number == 1090 ? 4000 : number,
		 number == 1090 ? "1090 *=unconditional" : "nobody*");
	probe_press(p, 1001 + node, "call", number);
	if (number == 3000)
		try_trunk(r, r->trunks, sender(r, r->trunks, node, node), node);
	else
		try_list(r, node, node);
	probe_expect(p, r->cause ? "%u fails with cause %u" : "%u hears ringback", 1001 + node,
		     r->cause);
	probe_check(p, WATCH_ROUTED, r->ms + 200);
	probe_press(p, 1001 + node, "hangup", 0);
}

/* The far end of trunk n calls only node n. trunk2 keeps three digits and prepends a 1. */
static void call_in(struct routing *r, unsigned node)
{
	struct probe *p = r->p;
	const struct trunk *t = &r->trunks[node];
	const unsigned called = 1001 + probe_running_node(p);

	probe_do(p, t->name, "call", "%u", node == 2 ? 4000 : called + node * 76000);
	snprintf(r->parties, sizeof(r->parties), "5550100 to 4000, 69 hops, via nobody*");
	if (!runs(r, t, node))
		probe_expect(p, "ccm%u responds 503*", node + 1);
	else if (node == 2)
		try_list(r, node, LOCAL);
	else
		probe_expect(p, "%u rings at 0 ms: 5550100 to %u", called, called);
	probe_check(p, WATCH_TRUNK_CALLED, r->ms + 200);
	probe_do(p, t->name, "hangup", "%s", "");
	p->wait_ms = 30;
}

static const char tables[] =
	"\t\t{ 'SEP000000001090', dn = '1090', pool = 'n1', cfa = '4000' },\n\t},\n"
	"\tsites = { branch = { pools = { 'g3' } } },\n"
	"\tlocal_route_groups = { { 'rg3' } },\n"
	"\tgateways = { { 'trunk4', protocol = 'H.323', pool = 'g3', group = 'g1' } },\n"
	"\tpool_route_groups = { { 'n1', local_group = 'rg3', route_group = 'rg1' },\n"
	"\t\t{ 'n2', local_group = 'rg3', route_group = 'rg2' } },\n"
	"\troute_patterns = { { '3XXX', trunk = 'trunk1' }, { '4XXX', route_list = 'rl' } },\n"
	"\tparameters = { ['SIP Trying Timer'] = 100, ['Retry Count for SIP Invite'] = 2,\n"
	"\t\t['SIP Expires Timer'] = 60000, ['Stop Routing on %s Flag'] = false,\n"
	"\t\t['H225 TCP Timer'] = 1 },\n"
	"\troute_lists = { { 'rl', route_groups = { %s }, group = 'g2' } },\n"
	"\troute_groups = {\n";

static void start_trunk(struct routing *r, unsigned i, FILE *f)
{
	struct trunk *t = &r->trunks[i];

	snprintf(t->name, sizeof(t->name), "trunk%u", i + 1);
	t->group = probe_roll(r->p, 3);
	t->destinations = 1 + probe_roll(r->p, 3);
	t->far_end = probe_roll(r->p, t->destinations);
	t->udp = probe_roll(r->p, 3);
	t->ping = probe_roll(r->p, 2);
	t->response = &responses[probe_roll(r->p, 5)];
	fprintf(f, "\t\t{ '%s', destinations = { %s }, pool = 'g%u'%s, transport = '%s'%s%s },\n",
		t->name, destinations(r, t, "'"), t->group % 2 + 1,
		t->group == 2 ? ", all_nodes = true" : "", t->udp ? "udp" : "tcp",
		t->ping ? ", " PING : "", i == 1 ? ", significant_digits = 3, prefix = '1'" : "");
	probe_do(r->p, "", "start_outside", "%s|||||%s|ccm%u|||%u", t->name, t->response->name,
		 i + 1, t->far_end + 1);
}

void probe_routing(struct probe *p, FILE *topology)
{
	struct routing r = { .p = p, .list = probe_order(p, 2, 3) };

	r.unstopped = probe_roll(p, 2) ? 1 : 17;
	fprintf(topology, tables, r.unstopped == 1 ? "Unallocated Number" : "User Busy",
		probe_list(p, &r.list, "'rg", "'"));
	for (unsigned g = 0; g < 2; g++) {
		r.members[g] = probe_order(p, 1, TRUNKS + 1);
		r.circular[g] = probe_roll(p, 2);
		fprintf(topology, "\t\t{ 'rg%u', trunks = { %s }, algorithm = '%s' },\n", g + 1,
			probe_list(p, &r.members[g], "'trunk", "'"),
			r.circular[g] ? "circular" : "top_down");
	}
	fputs("\t},\n\tsip_trunks = {\n", topology);
	for (unsigned i = 0; i < TRUNKS; i++)
		start_trunk(&r, i, topology);
	fputs("\t},\n", topology);
	for (unsigned round = 0; probe_goes_on(p); round++) {
		const unsigned ms = round ? change(&r) : 2 * SILENCE_MS + PING_DOWN_MS;
		const unsigned node = probe_running_node(p);

		for (unsigned i = 0; i < TRUNKS * PROBE_NODES; i++)
			expect_status(&r, &r.trunks[i % TRUNKS], i / TRUNKS);
		if (!round) /* the first pings have crossed the start of the far ends */
			p->expected = sdl_text_in(p->items, sizeof(p->items));
		probe_check(p, WATCH_TRUNK_STATUS, ms + 200);
		r.attempts = r.ms = 0;
		r.cause = CAUSE_CALL_TEMPORARYFAILURE;
		if (probe_roll(p, 4) || r.trunks[node].cut >> node & 1 ||
		    !(runs(&r, &r.trunks[node], node) || runs(&r, r.trunks, node)))
			call_out(&r);
		else
			call_in(&r, node);
	}
}
