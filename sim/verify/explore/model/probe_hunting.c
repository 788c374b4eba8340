/* The model of a hunt list (HNT). Its line groups are lg1 with the numbers 1011 to 1013, lg2 with 1021
 * to 1023 in a partition, and an empty lg3. Member m of a group is at node m. The pilot 71XX is reached
 * by a translation of 7200, or by the forward of 1090. */
#include "sim/verify/explore/model/probe.h"

#include <string.h>

enum algorithm { TOP_DOWN, CIRCULAR, LONGEST_IDLE, BROADCAST };
enum option { NEXT_MEMBER, THIS_GROUP, NEXT_GROUP, STOP };
enum outcome { NOT_AVAILABLE, BUSY, NO_ANSWER, OUTCOMES };
/* What happens during a call, 100 ms into one of its turns. */
enum twist { ANSWER, KILL, TRANSFER, HANG_UP, DISABLE, TWISTS };

#define FORWARDS ", cfb = '8000', cfb_css = 'out', cfna = '8001', cfna_css = 'out'"
#define PILOT	 "{dn=71XX partition=out name=Sales *pilot=71XX/out}"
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
	bool forwards, disabled;
	unsigned counts[PROBE_NODES][OUTCOMES]; /* abandoned, busy and unanswered calls */
	/* The probe call. */
	unsigned node, caller, original; /* the caller's node and number; the number called */
	unsigned ms, waited_ms;
	unsigned patience; /* the turn of the twist */
	enum twist twist;
	bool over;	/* it has been answered or abandoned */
	char view[100]; /* what the member that rang last has seen */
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
	for (struct line_group *g = h->groups; g < h->groups + 2; g++) {
		g->off_hook &= h->p->up;
		g->vague |= ~h->p->up;
	}
	if (!(h->p->up >> node & 1))
		memset(h->counts[node], 0, sizeof(h->counts[node]));
}

static void disable(struct hunting *h, bool disabled)
{
	h->disabled = disabled;
	probe_do(h->p, "", "administer", "change huntlist hl1 --routelistenabled %s",
		 disabled ? "f" : "t");
}

static unsigned list_node(const struct hunting *h)
{
	return h->disabled ? PROBE_NONE : probe_first(&h->p->groups[0], h->p->up);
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

static void interrupt(struct hunting *h, const struct line_group *g, unsigned member)
{
	struct probe *p = h->p;
	const unsigned victim = probe_running_node(p);

	p->wait_ms = h->ms + 100 - h->waited_ms;
	h->waited_ms = h->ms + 100;
	h->over = h->twist == ANSWER || h->twist == HANG_UP;
	if (h->twist == ANSWER) {
		probe_press(p, g->dn + member, "answer", 0);
		probe_expect(p, "%u talks to %u|* talks to *", h->caller, g->dn + member);
	} else if (h->twist == HANG_UP) {
		probe_press(p, h->caller, "hangup", 0);
		h->counts[h->node][0]++;
	} else if (h->twist == DISABLE) {
		disable(h, true);
	} else if (h->twist == TRANSFER) {
		probe_press(p, h->caller, "transfer", 0);
		h->caller = 1090;
	} else if (victim != h->node) {
		toggle(h, victim);
	}
}

/* Member 0 has room for a second call, which only Longest Idle Time does not use. */
static enum outcome offer(struct hunting *h, struct line_group *g, unsigned members)
{
	struct probe *p = h->p;
	const unsigned busy = g->off_hook & (g->algorithm == LONGEST_IDLE ? 7 : 6);
	const unsigned ringing = members & p->up & ~busy, first = probe_first(&g->members, ringing);

	for (unsigned m = 0; m < PROBE_NODES; m++)
		if (ringing >> m & 1) {
			probe_expect(p, "%u rings at %u ms: %u to %u", g->dn + m, h->ms, h->caller,
				     h->original);
			snprintf(h->view, sizeof(h->view),
				 "CALL_STATE %u ACCEPTED %u?[0-9]* %s 71XX/out", g->dn + m,
				 h->caller == 1090 ? 1 : h->node + 1,
				 h->caller == 1090 ? "Bo" : "-");
			g->used[m] = ++h->clock;
		}
	if (ringing) {
		h->overall = NO_ANSWER;
		if (!h->patience-- && !(g->off_hook >> first & 1) && h->max_ms != h->ms + 100)
			interrupt(h, g, first);
		h->ms += ringing & p->up ? g->rna_ms : 100;
	}
	g->vague |= g->algorithm == BROADCAST ? ringing : 0;
	return ringing & p->up ? NO_ANSWER : members & busy ? BUSY : NOT_AVAILABLE;
}

/* Returns the hunt option that applies when the call leaves the group, or -1 if hunting is cut short. */
static int try_group(struct hunting *h, struct line_group *g)
{
	enum outcome counts = NOT_AVAILABLE;

	for (unsigned tried = 0, members; tried != 7; tried |= members) {
		const enum outcome outcome = offer(h, g, members = choose(g, tried));
		const bool searches = g->algorithm == LONGEST_IDLE && outcome != NO_ANSWER;

		if (h->over || h->ms > h->max_ms || list_node(h) == PROBE_NONE)
			return -1;
		h->overall = outcome > h->overall ? outcome : h->overall;
		counts = searches && counts > outcome ? counts : outcome;
		if (!searches && g->options[outcome] >= NEXT_GROUP)
			break;
	}
	return (int)g->options[counts];
}

/* The call may be a consultation for 1090. Or the hunt list's node is frozen, and dies later. */
static void dial(struct hunting *h)
{
	struct probe *p = h->p;
	const unsigned frozen = list_node(h), how = probe_roll(p, 6);
	const unsigned number = how < 2 || how % 2 ? 7200 : 1090;

	if (h->twist == TRANSFER && p->up & 1) {
		probe_press(p, 1090, "call", h->caller);
		p->wait_ms = 100;
		probe_press(p, h->caller, "answer", 0);
		probe_expect(p, "%u rings *|1090 talks to *|1090 talks to *", h->caller);
		probe_check(p, WATCH_HUNT_ORDER, 0);
		probe_press(p, h->caller, "transfer", number);
		h->patience = 0;
	} else if (how < 2 && frozen != PROBE_NONE && frozen != h->node) {
		probe_do(p, "", "freeze", "ccm%u:callmanager", frozen + 1);
		probe_press(p, h->caller, "call", number);
		h->ms = h->max_ms < 2000 && probe_roll(p, 2) ? h->max_ms + 100 : 100;
		p->wait_ms = h->waited_ms = h->ms;
		toggle(h, frozen);
		h->twist = ANSWER;
	} else {
		probe_press(p, h->caller, "call", number);
		h->twist = h->twist == TRANSFER ? ANSWER : h->twist;
	}
	h->original = number == 1090 ? 1090 : 7100;
}

static void expect_failure(struct hunting *h, bool in_service)
{
	static const unsigned causes[] = { 27, 17, 19 };
	const bool unanswered = h->overall == NO_ANSWER;

	h->counts[h->node][h->overall] += h->overall != NOT_AVAILABLE;
	if (h->forwards && (in_service || unanswered))
		probe_expect(
			h->p,
			"1. ccm? gateway at %u ms: %u to 800%u|*: 800? FORWARD%s %u %s 7100 " PILOT,
			h->ms < h->max_ms ? h->ms : h->max_ms, h->caller, unanswered,
			unanswered ? "NOANSWER" : "BUSY", h->original,
			h->original == 7100 ? PILOT : "*");
	else
		probe_expect(h->p, "%u fails with cause %u", h->caller, causes[h->overall]);
}

static void call(struct hunting *h)
{
	static const char *const reasons[] = { "NotAvailable", "Busy", "NoAnswer" };
	static const char *const counters[] = { "Abandoned", "BusyAttempts", "RingNoAnswer" };
	struct probe *p = h->p;
	int option;

	h->node = probe_running_node(p);
	h->caller = 1001 + h->node;
	h->patience = probe_roll(p, 4);
	h->twist = probe_roll(p, TWISTS + 2) % TWISTS;
	h->ms = h->waited_ms = 0;
	h->over = false;
	*h->view = 0;
	dial(h);
	h->overall = h->ms > h->max_ms ? NO_ANSWER : NOT_AVAILABLE;
	option = list_node(h) == PROBE_NONE || h->ms > h->max_ms ? -1 : NEXT_GROUP;
	for (unsigned i = 0; i < h->list.n && (option == NEXT_GROUP || option == NEXT_MEMBER); i++)
		option = h->list.at[i] < 2 ? try_group(h, &h->groups[h->list.at[i]]) : STOP;
	if (option >= 0)
		probe_expect(p, "ccm%u HuntListExhausted hl1 %s", list_node(h) + 1,
			     reasons[h->overall]);
	if (!h->over)
		expect_failure(h, option >= 0);
	if (*h->view)
		probe_expect(p, "*: %s *|* PROCEEDING * 71XX/out 7100", h->view);
	p->wait_ms += h->ms - h->waited_ms + 100;
	probe_do(p, "", "predicted", "HUNT_ENDS|inspect ccm%u:callmanager hl1", h->node + 1);
	for (unsigned i = 0; i < OUTCOMES; i++)
		if (h->counts[h->node][i])
			probe_expect(p, "hl1 Calls%s=%u", counters[i], h->counts[h->node][i]);
	probe_check(p, h->over ? WATCH_HUNT_ORDER : WATCH_HUNT_ENDS, 0);
	probe_press(p, h->caller, "hangup", 0);
	if (h->twist == TRANSFER)
		probe_press(p, 1090, "hangup", 0);
}

static void change(struct hunting *h)
{
	struct probe *p = h->p;
	struct line_group *g = &h->groups[probe_roll(p, 2)];
	const unsigned member = probe_running_node(p), what = probe_roll(p, 10);

	if (h->disabled && what > 2) {
		disable(h, false);
	} else if (what < 5 && g->off_hook >> member & 1) {
		hang_up(h, g, member);
	} else if (what < 5) {
		probe_press(p, g->dn + member, "offhook", 0);
		probe_press(p, g->dn + member, "dial", 8002);
		probe_expect(p, "1. ccm? gateway * to 8002");
		g->off_hook |= 1u << member;
		p->wait_ms = 100;
	} else if (what < 7) {
		/* After a restart, the list's node must learn from the others whose turn it is. */
		const unsigned restarts =
			what == 6 ? probe_first(&p->groups[0], p->up) : PROBE_NONE;

		for (int i = 0; i <= (restarts != PROBE_NONE); i++) {
			toggle(h, restarts != PROBE_NONE ? restarts : probe_roll(p, PROBE_NODES));
			p->wait_ms = 2000;
		}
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
			"max_calls = 2, css = 'out', cfb = '8003', cfur = '8003',\n"
			"\t\t\tcfb_css = 'out', cfur_css = 'out', cfna_css = 'out',\n"
			"\t\t\tcfna = '8003', ring = 2%s },\n",
			dn, dn, dn % 10, dn % 10 == 1 ? 2 : 1,
			dn > 1020 ? ", partition = 'out'" : "");
	fputs("\t\t{ 'SEP000000001090', dn = '1090', pool = 'n1', display = 'Bo', enbloc = true,\n"
	      "\t\t\tcfa = '7100', css = 'out' },\n"
	      "\t},\n\tline_groups = {\n\t\t{ 'lg3', members = {} },\n",
	      topology);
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
			i + 1, probe_list(p, &g->members, i ? "'102" : "'101", i ? "/out'" : "'"),
			algorithms[g->algorithm], g->rna_ms / 100,
			options[g->options[NOT_AVAILABLE]], options[g->options[BUSY]],
			options[g->options[NO_ANSWER]]);
	}
	fprintf(topology,
		"\t},\n\thunt_lists = { { 'hl1', group = 'g1', line_groups = { %s } } },\n"
		"\thunt_pilots = { { '71XX', partition = 'out', alerting_name = 'Sales',\n"
		"\t\thunt_list = 'hl1', max_hunt = %u%s } },\n"
		"\ttranslations = { { '7200', mask = '7100', css = 'out' } },\n"
		"\tparameters = { ['T301 Timer'] = 600000 },\n"
		"\tpartitions = { 'out' }, search_spaces = { out = { 'out' } },\n"
		"\tgateways = { { 'gw', protocol = 'H.323', pool = 'g3' } },\n"
		"\troute_patterns = { { '8XXX', gateway = 'gw', partition = 'out' } },\n",
		probe_list(p, &h.list, "'lg", "'"), h.max_ms / 100, h.forwards ? FORWARDS : "");
	probe_expect(p, "always * hears ringback|always * CcCallInd *|"
			"watch CcCallInd kind call.dn call.state call.gci call.calling_party.name "
			"call.called_party.pilot call.called|"
			"watch CcCallInd call.dn call.reason call.original_called "
			"call.original_called_party "
			"call.last_redirecting call.last_redirecting_party");
	probe_check(p, WATCH_HUNT_ORDER, 0);
	while (probe_goes_on(p) && h.clock < 40) { /* T301 must not end a member's own call */
		change(&h);
		call(&h);
	}
}
