/* The model of an outside phone in the pool g1 that registers with all nodes (REG). It is granted 12 s,
 * and refreshes every 5 s. */
#include "sim/verify/explore/model/probe.h"

#define PHONE "SEP000000002001"

enum { DN = 2001, REFRESH_MS = 5000, ENDS_MS = 13000, TAKEOVER_MS = 800, LINK_MS = 4200 };

/* When two standbys take over at once, the worse one can keep the phone for this long. */
enum { STEP_BACK_MS = 500 };

enum change { TOGGLE, CUT, REGROUP };

struct registration {
	struct probe *p;
	unsigned cut;	  /* nodes that the phone cannot reach, as bits */
	unsigned serving; /* a node, or PROBE_NONE */
	bool tcp;
};

static unsigned best(const struct registration *r, unsigned without)
{
	return probe_first(&r->p->groups[0], r->p->up & ~r->cut & ~without);
}

static void expect_alarm(struct registration *r, unsigned node, const char *reason)
{
	if (r->p->up >> node & 1)
		probe_expect(r->p, "ccm%u Device%segistered " PHONE "%s%s", node + 1,
			     *reason ? "Unr" : "R", *reason ? " " : "", reason);
}

/* The phone registers with all nodes at once, so any of them can be the first. */
static void registers_again(struct registration *r, unsigned ms)
{
	expect_alarm(r, r->serving, "");
	probe_expect(r->p, "maybe ccm[!%u] Device*", r->serving + 1);
	probe_check(r->p, WATCH_BEST_SERVES, ms + TAKEOVER_MS);
}

/* Makes a change, and says how long the nodes may take for it. */
static unsigned change(struct registration *r, enum change what, unsigned node)
{
	if (what == REGROUP) {
		probe_regroup(r->p, 0);
		/* The old member notices a refresh later. */
		return 2 * REFRESH_MS + TAKEOVER_MS + STEP_BACK_MS;
	}
	if (what == TOGGLE) {
		probe_toggle(r->p, node);
		r->cut &= r->p->up;
		if (!(r->p->up >> node & 1))
			return r->cut ? TAKEOVER_MS : 200;
	} else {
		r->cut ^= 1u << node;
		probe_do(r->p, "", r->cut >> node & 1 ? "cut" : "heal", "ccm%u|127.1.0.21",
			 node + 1);
		if (r->cut >> node & 1)
			probe_check(r->p, WATCH_BINDING_ENDS, ENDS_MS - REFRESH_MS - 200);
	}
	return REFRESH_MS + 200 + TAKEOVER_MS + STEP_BACK_MS;
}

/* A node comes, goes or changes its rank, possibly during a call. */
static void move(struct registration *r, enum change what, unsigned node)
{
	struct probe *p = r->p;
	const unsigned before = r->serving, caller = 1001 + before;
	const bool talks =
		before != PROBE_NONE && (what == REGROUP || node != before) && probe_roll(p, 2);
	const char *reason = "fallbackInitiated";
	unsigned ms;

	if (talks) {
		probe_press(p, caller, "call", DN);
		p->wait_ms = 100;
		probe_press(p, DN, "answer", 0);
		probe_expect(p, "ccm%u rings an outside phone|%u talks to *", before + 1, caller);
	}
	ms = change(r, what, node);
	r->serving = best(r, 0);
	if (best(r, ~(1u << before)) != before)
		reason = what == CUT ? "keepAliveTimeout" : "configurationMismatch";
	if (r->serving != before)
		expect_alarm(r, r->serving, "");
	if (talks) {
		probe_expect(p, "maybe ccm[!%u] Device*", before + 1);
		probe_check(p, WATCH_BEST_SERVES, ms);
		probe_press(p, caller, "hangup", 0);
		ms = 2 * TAKEOVER_MS;
	}
	if (r->serving != before)
		expect_alarm(r, before, reason);
	if (r->serving != before && what != TOGGLE) /* the third node may serve for a moment */
		probe_expect(p, "maybe ccm[!%u] Device*", before + 1);
	if (what == TOGGLE && p->up >> node & 1 && node != r->serving) /* until its links are up */
		probe_expect(p, "maybe ccm%u Device*", node + 1);
	probe_check(p, what == CUT ? WATCH_BINDING_ENDS : WATCH_BEST_SERVES, ms);
}

/* The serving node is frozen for a while. The standbys lose their links to it one by one. */
static void freeze(struct registration *r)
{
	const unsigned standby = best(r, 1u << r->serving);

	for (unsigned back = 0; back < 2; back++) {
		probe_do(r->p, "", back ? "thaw" : "freeze", "ccm%u:callmanager", r->serving + 1);
		expect_alarm(r, standby, back ? "fallbackInitiated" : "");
		probe_expect(r->p, "maybe ccm[!%u%u] Device*", standby + 1, r->serving + 1);
		probe_check(r->p, WATCH_TAKES_OVER, LINK_MS);
	}
}

static void call_phone(struct registration *r)
{
	const unsigned caller = 1001 + probe_running_node(r->p);

	probe_press(r->p, caller, "call", DN);
	if (r->serving == PROBE_NONE)
		probe_expect(r->p, "%u fails with cause 27", caller);
	else
		probe_expect(r->p, "ccm%u rings an outside phone", r->serving + 1);
	probe_check(r->p, WATCH_PHONE_CALLED, 200);
	probe_press(r->p, caller, "hangup", 0);
}

void probe_registration(struct probe *p, FILE *topology)
{
	struct registration r = { .p = p, .serving = p->groups[0].at[0], .tcp = !probe_roll(p, 3) };

	fputs("\t\t{ '" PHONE "', dn = '2001', pool = 'g1', digest_user = '2001', "
	      "digest_password = 'secret' },\n\t},\n"
	      "\tparameters = { ['SIP Station KeepAlive Interval'] = 12 },\n",
	      topology);
	probe_expect(p, "always * 200: expires 12, contact 12*|always * responds 40[13]*");
	probe_expect(p, "always * EndPointTransient*|always * DeviceReset*|always * ringback");
	probe_check(p, WATCH_REGISTERS, 0);
	probe_do(p, "", "start_outside", PHONE "|%s|||||ccm1,ccm2,ccm3", r.tcp ? "tcp" : "udp");
	registers_again(&r, 200);
	while (probe_goes_on(p)) {
		const unsigned node = probe_roll(p, PROBE_NODES);
		const unsigned what = probe_roll(p, r.serving == PROBE_NONE ? 6 : 7);
		const bool can_cut = !r.tcp && p->up >> node & 1;

		if (what < 6)
			move(&r, what % 3 == CUT && !can_cut ? TOGGLE : what % 3, node);
		else
			freeze(&r);
		if (what < 6 && what % 3 == REGROUP && r.serving != PROBE_NONE) { /* see USR-07 */
			probe_do(p, "", "reset", PHONE);
			expect_alarm(&r, r.serving, "callManagerReset");
			registers_again(&r, 0);
		}
		call_phone(&r);
	}
}
