/* The model of single calls on a trunk (TRK). Each call is incoming with random headers, or outgoing.
 * It is then replaced or transferred, or neither, and one side hangs up. */
#include "sim/verify/explore/model/probe.h"

struct call {
	struct probe *p;
	unsigned node;	     /* of the trunk */
	unsigned own, third; /* the phone in the call, and the target of a transfer */
	unsigned counted;    /* calls so far */
};

static void press(struct call *c, unsigned dn, const char *key, unsigned digits)
{
	probe_press(c->p, dn, key, digits);
	c->p->wait_ms = 100;
}

static void far_end(struct call *c, const char *command, unsigned digits)
{
	probe_do(c->p, "trunk", command, "%.0u", digits);
	c->p->wait_ms = 100;
}

/* That many calls have ended at the far end. */
static void check(struct call *c, unsigned ended)
{
	while (ended--)
		probe_expect(c->p, "* OutsideCall *: Ended -");
	probe_check(c->p, WATCH_TRUNK_IN_CALL, 0);
}

/* TRK-03: the last Diversion names the original called party. */
static void call_in(struct call *c)
{
	static const char *const headers[] = { "", "&Diversion: <sip:61@h>;reason=user-busy",
					       "&Diversion: <sip:61@h>,<sip:62@h>" };
	const unsigned diversions = probe_roll(c->p, 3), withheld = probe_roll(c->p, 2);

	probe_do(c->p, "trunk", "send_invite", "77%u?From: Ann%s%s", c->own,
		 withheld ? "&Privacy: id" : "", headers[diversions]);
	probe_expect(c->p, "%u rings *: %s to %u", c->own, withheld ? "anonymous" : "5550100",
		     diversions ? 60 + diversions : c->own);
	probe_check(c->p, WATCH_TRUNK_CALLED, 100);
	press(c, c->own, "answer", 0);
}

static void call_out(struct call *c)
{
	press(c, c->own, "call", 3000);
	far_end(c, "answer", 0);
	probe_expect(c->p, "1. ccm%u INVITE *: %u to 3000, *", c->node + 1, c->own);
	check(c, 0);
	if (probe_roll(c->p, 2))
		return;
	probe_do(c->p, "trunk", "send_invite", "1?Replaces");
	c->p->wait_ms = 100;
	check(c, 1);
}

/* TRK-07 */
static void transfer(struct call *c, bool consults)
{
	far_end(c, consults ? "transfer" : "blind_transfer", c->third);
	press(c, c->third, "answer", 0);
	if (consults)
		far_end(c, "transfer", 0);
	c->counted += consults;
	probe_expect(c->p, "%u rings *", c->third);
	check(c, 1 + consults);
}

static void make_call(struct call *c)
{
	const struct probe_order nodes = probe_order(c->p, PROBE_NODES, PROBE_NODES);
	const unsigned what = probe_roll(c->p, 4);
	const bool transfers = what < 2;

	c->own = 1001 + nodes.at[0];
	c->third = 1001 + nodes.at[1];
	c->counted++;
	(probe_roll(c->p, 2) ? call_in : call_out)(c);
	if (transfers)
		transfer(c, what == 1);
	if (transfers || probe_roll(c->p, 2))
		press(c, c->own, "hangup", 0);
	else
		far_end(c, "hangup", 0);
	c->p->wait_ms = 1100; /* a call counts until its dialog is gone */
	probe_do(c->p, "", "predicted", "UP|inspect ccm%u:callmanager trunk", c->node + 1);
	probe_expect(c->p, "*Attempted=%u|*Completed=%u", c->counted, c->counted);
	check(c, !transfers);
}

void probe_trunk_calls(struct probe *p, FILE *topology)
{
	struct call c = { .p = p, .node = probe_roll(p, PROBE_NODES) };
	const unsigned choices = probe_roll(p, 8);

	fprintf(topology,
		"\t},\n\tsip_trunks = { { 'trunk', destinations = { '127.c.0.71' }, pool = 'g2',\n"
		"\t\ttransport = '%s', significant_digits = 4 } },\n"
		"\troute_patterns = { { '3XXX', trunk = 'trunk' } },\n",
		choices & 1 ? "udp" : "tcp");
	probe_do(p, "", "set_group", "g2|ccm%u", c.node + 1);
	probe_do(p, "", "start_outside", "trunk|%s|%s", choices & 2 ? "udp" : "tcp",
		 choices & 4 ? "early" : "delayed");
	probe_expect(p, "watch OutsideCall state status|always * OutsideCall *: [!E]*|"
			"always * hears ringback|always * talks to *|always * responds *: *");
	probe_check(p, WATCH_TRUNK_STATUS, 1000);
	while (probe_goes_on(p))
		make_call(&c);
}
