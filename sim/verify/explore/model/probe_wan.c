/* The model of WAN links (WAN). Node n is at site n, and 0 is the main site. The sites also have two
 * trunks, whose far ends have the same IP address or port, a gateway, an application at site 1, and
 * a phone that moves. */
#include "sim/verify/explore/model/probe.h"

#define TRUNK "all_nodes = true, transport = 'udp'"

enum { LINK_MS = 4200, SILENCE_MS = 700, H225_MS = 1000, STEPS = 155 };

static void set_link(struct probe *p, bool *failed, unsigned site, bool fails, unsigned at_ms)
{
	if (failed[site] != fails)
		probe_expect(p, "%s_wan s%u at %u ms", fails ? "fail" : "restore", site, at_ms);
	failed[site] = fails;
}

/* Both links flap. Those that have not finished when the time is over are failed or restored. */
static void flap(struct probe *p, bool *failed)
{
	const unsigned over_ms = 100 + 200 * probe_roll(p, 10);
	unsigned left[PROBE_NODES];

	for (unsigned site = 1; site < PROBE_NODES; site++) {
		const unsigned down_ms = 200 + 200 * probe_roll(p, 3), up_ms = 800 - down_ms;

		left[site] = 1 + probe_roll(p, 3);
		probe_run(p, ";flap_wan;s%u;%ums;%ums;%u", site, down_ms, up_ms, left[site]);
		for (unsigned ms = 0, i = 0; ms < over_ms && left[site];
		     ms += i++ % 2 ? up_ms : down_ms) {
			set_link(p, failed, site, i % 2 == 0, ms);
			left[site] -= i % 2;
		}
	}
	probe_run(p, ";flap_wan;s1;1s;1s");
	probe_expect(p, "refused: * already flapping*");
	p->wait_ms = over_ms;
	for (unsigned site = 1; site < PROBE_NODES; site++)
		if (left[site]) {
			set_link(p, failed, site, probe_roll(p, 2), over_ms);
			probe_run(p, ";%s_wan;s%u", failed[site] ? "fail" : "restore", site);
		}
}

static void change(struct probe *p, bool *failed)
{
	const unsigned n = 1 + probe_roll(p, PROBE_NODES), what = probe_roll(p, 8),
		       site = 1 + what % 2;

	if (what < 4) {
		set_link(p, failed, site, !failed[site], 0);
		for (unsigned i = 0; i < 2; i++)
			probe_run(p, ";%s_wan;s%u", failed[site] ? "fail" : "restore", site);
		p->wait_ms = 300;
		probe_run(p, "s%u *;status", site);
		probe_expect(p, "refused: * already *|s? * %s * 0.3 s *",
			     failed[site] ? "down" : "up");
		probe_expect(p, "app:a SimNetwork at 0 ms: %d", 2 * failed[1] + 4 * failed[2]);
		probe_run(p, ";reaches;app:a;ccm1");
		if (failed[1])
			probe_expect(p, "refused: *");
	} else if (what < 6) {
		flap(p, failed);
	} else if (what == 6) {
		probe_run(p, ";restart;ccm%u", n);
	} else {
		probe_run(p, ";cut;ccm%u;trunk%u", n, site);
		probe_run(p, ";heal;ccm%u;trunk%u", n, site);
	}
	probe_check(p, WATCH_WAN_FOLLOWS, LINK_MS);
}

/* Phone 1004 is at the site of its present pool. */
static void move(struct probe *p, unsigned *site)
{
	const unsigned to = probe_roll(p, PROBE_NODES);

	probe_run(p, ";set_device;SEP000000001004;n%u", to + 1);
	if (to != *site)
		probe_expect(p, "phones PhoneWiring at 0 ms: SEP*1004 %c", "-12"[to]);
	*site = to;
	probe_check(p, WATCH_WAN_FOLLOWS, 100);
}

/* 2000 and 2001 lead to the trunks, and 2002 to the gateway. */
static void call(struct probe *p, const bool *failed, unsigned peer, unsigned to)
{
	const unsigned from = probe_roll(p, PROBE_NODES);
	const bool lost = from != to && (failed[from] || failed[to]), trunk = peer < 2;

	probe_press(p, 1001 + from, "call", 2000 + peer);
	probe_expect(p, "1. ccm%u %s *", from + 1, trunk ? "INVITE" : "gateway");
	probe_expect(p, lost ? "* fails with cause %d" : "* ringback", trunk ? 102 : 41);
	probe_check(p, WATCH_WAN_FOLLOWS, (trunk ? SILENCE_MS : H225_MS) + 200);
	probe_press(p, 1001 + from, "hangup", 0);
}

static const char tables[] =
	"\t\t{ 'SEP000000001004', dn = '1004', pool = 'n1' },\n\t},\n"
	"\tusers = { a = { application = true, password = 'a',\n"
	"\t\tgroups = { 'Standard CTI Enabled' } } },\n\tsip_trunks = {\n"
	"\t\t{ 'trunk1', destinations = { '127.c.0.71:5061' }, pool = 'n%u', " TRUNK " },\n"
	"\t\t{ 'trunk2', destinations = { '127.c.0.%s' }, pool = 'n%u', " TRUNK " },\n\t},\n"
	"\tgateways = { { 'gateway', protocol = 'H.323', pool = 'n%u', group = 'g3' } },\n"
	"\troute_groups = { { 'rg', trunks = { 'gateway' } } },\n"
	"\troute_lists = { { 'rl', route_groups = { 'rg' }, group = 'g3' } },\n"
	"\troute_patterns = { { '2000', trunk = 'trunk1' }, { '2001', trunk = 'trunk2' },\n"
	"\t\t{ '2002', route_list = 'rl' } },\n"
	"\tsites = { s1 = { nodes = { 'ccm2' }, pools = { 'n2' }, apps = { 'a' } },\n"
	"\t\ts2 = { nodes = { 'ccm3' }, pools = { 'n3' } } },\n"
	"\tparameters = { ['SIP Trying Timer'] = 100, ['Retry Count for SIP Invite'] = 2,\n"
	"\t\t['H225 TCP Timer'] = 1 },\n";

void probe_wan(struct probe *p, FILE *topology)
{
	const struct probe_order sites = probe_order(p, PROBE_NODES, PROBE_NODES);
	struct plan *plan = p->steps.d->plan;
	bool failed[PROBE_NODES] = { false };
	unsigned site = 0;

	plan->apps[plan->apps_n++] = (struct plan_app){
		.name = "a", .user = "a", .managers = { "ccm1" }, .managers_n = 1, .heartbeat_s = 30
	};
	fprintf(topology, tables, sites.at[0] + 1, probe_roll(p, 2) ? "71:5062" : "72:5061",
		sites.at[1] + 1, sites.at[2] + 1);
	probe_do(p, "", "start_outside", "trunk1");
	probe_do(p, "", "start_outside", "trunk2");
	probe_expect(p, "watch PhoneWiring@PhoneInit phone site");
	probe_expect(p, "watch SimNetwork@Media isolated|always * SimNetwork *");
	probe_expect(p, "watch note [fr]*_wan s?|always ccm? SIPSt*|always * RouteListExhausted *");
	probe_check(p, WATCH_WAN_FOLLOWS, 0);
	for (unsigned i = 0; i < 4; i++)
		move(p, &site);
	for (unsigned i = 0; plan->steps_n < STEPS; i++) {
		if (i % 2 == 0)
			change(p, failed);
		call(p, failed, i % 3, sites.at[i % 3]);
	}
}
