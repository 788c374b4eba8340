/* The model of a hunt list (HNT). Its line groups are lg1 with the numbers 1011 to 1013, lg2 with 1021
 * to 1023, and an empty lg3. Member m of a group is at node m. */
#include "sim/tools/explore/probe.h"

enum algorithm { TOP_DOWN, CIRCULAR, LONGEST_IDLE, BROADCAST };
enum option { NEXT_MEMBER, THIS_GROUP, NEXT_GROUP, STOP };
enum outcome { NOT_AVAILABLE, BUSY, NO_ANSWER, OUTCOMES, OVER = OUTCOMES };

#define FORWARDS ", cfb = '8000', cfb_css = 'out', cfna = '8001', cfna_css = 'out'"
static const char *const algorithms[] = { "top_down", "circular", "longest_idle", "broadcast" };

struct hunting {
	struct probe *p;
	struct line_group {
		unsigned dn, algorithm, rna_ms, options[OUTCOMES]; /* dn is that of member 0 */
		struct probe_order members;
		unsigned last;		    /* member of a circular group, or PROBE_NONE */
		unsigned used[PROBE_NODES]; /* by the clock below */
		unsigned off_hook, vague; /* members, as bits; vague: its idle time is not known */
	} groups[2];
	struct probe_order list;
	unsigned clock, max_ms;
	bool forwards;
	/* The probe call. */
	unsigned caller, ms, waited_ms;
	unsigned patience; /* the turn in which a member answers, or its node is killed */
	enum outcome overall;
};

static void hang_up(struct hunting *h, struct line_group *g, unsigned member)
{
	probe_press(h->p, g->dn + member, "hangup", 0);
	g->used[member] = ++h->clock;
	g->off_hook &= ~(1u << member);
	g->vague &= ~(1u << member);
}

static void toggle(struct hunting *h, unsigned node)
{
	probe_toggle(h->p, node);
	for (struct line_group *g = h->groups; g < h->groups + 2; g++)
		g->off_hook &= h->p->up;
}

/* The members that are tried next, as bits. */
static unsigned choose(struct line_group *g, unsigned tried)
{
	unsigned start = 0, best = PROBE_NONE;

	for (unsigned i = 0; i < PROBE_NODES && g->algorithm == CIRCULAR; i++)
		start = g->members.at[i] == g->last ? i + 1 : start;
	for (unsigned i = 0; i < PROBE_NODES; i++) {
		const unsigned m = g->members.at[(start + i) % PROBE_NODES];

		if (!(tried >> m & 1) && (best == PROBE_NONE || (g->algorithm == LONGEST_IDLE &&
								 g->used[m] < g->used[best])))
			best = m;
	}
	g->last = g->algorithm == CIRCULAR ? best : g->last;
	return g->algorithm == BROADCAST ? 7 : 1u << best;
}

/* Member 0 has room for a second call, which only Longest Idle Time does not use. */
static enum outcome offer(struct hunting *h, struct line_group *g, unsigned members)
{
	struct probe *p = h->p;
	const unsigned busy = g->off_hook & (g->algorithm == LONGEST_IDLE ? 7 : 6);
	const unsigned ringing = members & p->up & ~busy, first = probe_first(&g->members, ringing);
	const bool kills = ringing == members && members != 7 && first != h->caller &&
			   probe_first(&p->groups[0], p->up & ~ringing) != PROBE_NONE;

	g->vague |= ~p->up | (g->algorithm == BROADCAST ? ringing : 0);
	for (unsigned m = 0; m < PROBE_NODES; m++)
		if (ringing >> m & 1) {
			probe_expect(p, "%u rings at %u ms: %u to 7100", g->dn + m, h->ms,
				     1001 + h->caller);
			g->used[m] = ++h->clock;
		}
	if (!ringing)
		return members & busy ? BUSY : NOT_AVAILABLE;
	h->overall = NO_ANSWER;
	if (h->patience-- || g->off_hook >> first & 1 || h->max_ms == h->ms + 100) {
		h->ms += g->rna_ms;
		return NO_ANSWER;
	}
	p->wait_ms = h->waited_ms = h->ms += 100;
	if (kills && probe_roll(p, 2)) {
		toggle(h, first);
		g->vague |= ringing;
		return NOT_AVAILABLE;
	}
	probe_press(p, g->dn + first, "answer", 0);
	probe_expect(p, "%u talks to %u|* talks to *", 1001 + h->caller, g->dn + first);
	return OVER;
}

/* Returns the hunt option that applies when the call leaves the group, or -1 if it is over. */
static int try_group(struct hunting *h, struct line_group *g)
{
	enum outcome counts = NOT_AVAILABLE;

	for (unsigned tried = 0, members; tried != 7; tried |= members) {
		const enum outcome outcome = offer(h, g, members = choose(g, tried));
		const bool searches = g->algorithm == LONGEST_IDLE && outcome != NO_ANSWER;

		if (outcome == OVER || h->ms > h->max_ms)
			return -1;
		h->overall = outcome > h->overall ? outcome : h->overall;
		counts = searches && counts > outcome ? counts : outcome;
		if (!searches && g->options[outcome] >= NEXT_GROUP)
			break;
	}
	return (int)g->options[counts];
}

static void call(struct hunting *h)
{
	static const char *const reasons[] = { "NotAvailable", "Busy", "NoAnswer" };
	static const unsigned causes[] = { 27, 17, 19 };
	struct probe *p = h->p;
	const bool in_service = probe_first(&p->groups[0], p->up) != PROBE_NONE;
	int option = in_service ? NEXT_GROUP : STOP;

	h->caller = probe_running_node(p);
	h->patience = probe_roll(p, 5);
	h->ms = h->waited_ms = h->overall = 0;
	probe_press(p, 1001 + h->caller, "call", 7100);
	for (unsigned i = 0; i < h->list.n && (option == NEXT_GROUP || option == NEXT_MEMBER); i++)
		option = h->list.at[i] < 2 ? try_group(h, &h->groups[h->list.at[i]]) : STOP;
	if (in_service && option >= 0)
		probe_expect(p, "ccm%u HuntListExhausted hl1 %s",
			     probe_first(&p->groups[0], p->up) + 1, reasons[h->overall]);
	if (option >= 0 || h->ms > h->max_ms) {
		h->ms = h->ms > h->max_ms ? h->max_ms : h->ms;
		if (in_service && h->forwards)
			probe_expect(p, "1. ccm? gateway at %u ms: * to 800%u", h->ms,
				     h->overall == NO_ANSWER);
		else
			probe_expect(p, "%u fails with cause %u", 1001 + h->caller,
				     causes[h->overall]);
	}
	probe_check(p, option < 0 ? WATCH_HUNT_ORDER : WATCH_HUNT_ENDS, h->ms - h->waited_ms + 100);
	probe_press(p, 1001 + h->caller, "hangup", 0);
}

static void change(struct hunting *h)
{
	struct probe *p = h->p;
	struct line_group *g = &h->groups[probe_roll(p, 2)];
	const unsigned member = probe_running_node(p), what = probe_roll(p, 10);

	if (what < 5 && g->off_hook >> member & 1) {
		hang_up(h, g, member);
	} else if (what < 5) {
		probe_press(p, g->dn + member, "offhook", 0);
		probe_press(p, g->dn + member, "dial", 8002);
		probe_expect(p, "1. ccm? gateway * to 8002");
		g->off_hook |= 1u << member;
		p->wait_ms = 100;
	} else if (what < 7) {
		toggle(h, probe_roll(p, PROBE_NODES));
		p->wait_ms = 2000;
	} else if (what == 7) {
		probe_regroup(p, 0);
	} else if (what == 8) {
		g->algorithm = probe_roll(p, 4);
		probe_do(p, "", "administer", "change linegroup lg%u --distributealgorithm %s",
			 g->dn / 10 % 10, algorithms[g->algorithm]);
	}
	for (g = h->groups; g < h->groups + 2; g++)
		for (unsigned m = 0; m < PROBE_NODES && g->algorithm == LONGEST_IDLE; m++)
			if ((g->vague & p->up & ~g->off_hook) >> m & 1) {
				probe_press(p, g->dn + m, "offhook", 0);
				hang_up(h, g, m);
			}
	probe_check(p, WATCH_HUNT_ORDER, 100);
}

void probe_hunting(struct probe *p, FILE *topology)
{
	static const char *const options[] = { "next_member", "this_group", "next_group", "stop" };
	struct hunting h = { .p = p, .list = probe_order(p, 2, probe_roll(p, 5) ? 2 : 3) };

	h.max_ms = probe_roll(p, 3) ? 60000 : 600 + 400 * probe_roll(p, 4);
	h.forwards = probe_roll(p, 2);
	for (unsigned dn = 1011; dn < 1024; dn += dn == 1013 ? 8 : 1)
		fprintf(topology,
			"\t\t{ 'SEP%012u', dn = '%u', pool = 'n%u', busy_trigger = %u, "
			"max_calls = 2, css = 'out', cfb = '8003', cfur = '8003' },\n",
			dn, dn, dn % 10, dn % 10 == 1 ? 2 : 1);
	fputs("\t},\n\tline_groups = {\n\t\t{ 'lg3', members = {} },\n", topology);
	for (unsigned i = 0; i < 2; i++) {
		struct line_group *g = &h.groups[i];

		*g = (struct line_group){ .dn = 1011 + 10 * i, .last = PROBE_NONE };
		g->members = probe_order(p, PROBE_NODES, PROBE_NODES);
		g->algorithm = probe_roll(p, 4);
		g->rna_ms = 400 + 400 * probe_roll(p, 2);
		for (unsigned k = 0; k < OUTCOMES; k++)
			g->options[k] = probe_roll(p, 2) ? probe_roll(p, 4) : NEXT_MEMBER;
		fprintf(topology,
			"\t\t{ 'lg%u', members = { %s }, algorithm = '%s', rna_timeout = %u,\n"
			"\t\t\tnot_available = '%s', busy = '%s', no_answer = '%s' },\n",
			i + 1, probe_list(p, &g->members, i ? "'102" : "'101", "'"),
			algorithms[g->algorithm], g->rna_ms / 100,
			options[g->options[NOT_AVAILABLE]], options[g->options[BUSY]],
			options[g->options[NO_ANSWER]]);
	}
	fprintf(topology,
		"\t},\n\thunt_lists = { { 'hl1', group = 'g1', line_groups = { %s } } },\n"
		"\thunt_pilots = { { '7100', hunt_list = 'hl1', max_hunt = %u%s } },\n"
		"\tparameters = { ['T301 Timer'] = 600000 },\n"
		"\tpartitions = { 'out' }, search_spaces = { out = { 'out' } },\n"
		"\tgateways = { { 'gw', protocol = 'H.323', pool = 'g3' } },\n"
		"\troute_patterns = { { '8XXX', gateway = 'gw', partition = 'out' } },\n",
		probe_list(p, &h.list, "'lg", "'"), h.max_ms / 100, h.forwards ? FORWARDS : "");
	probe_expect(p, "always * hears ringback");
	probe_check(p, WATCH_HUNT_ORDER, 0);
	while (probe_goes_on(p) && h.clock < 40) { /* T301 must not end a member's own call */
		change(&h);
		call(&h);
	}
}
