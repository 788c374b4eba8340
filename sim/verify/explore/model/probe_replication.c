/* The model of replication (REP). ccm1 is the publisher. Each node has a phone with the line 1090, which
 * is forwarded to ever higher numbers of a gateway. A call or a query shows which write a node has. */
#include "sim/verify/explore/model/probe.h"

#define SQL "platform;ccm%u;run sql "

enum { ROUNDS = 8, STEPS = 200 }; /* few, because replicas take long to make */

struct replication {
	struct node {
		struct forward {
			unsigned number;
			bool local; /* written at a stale node */
		} has;		    /* of ccm1, or of a node that is not current */
		enum { CURRENT, STALE, CATCHING_UP } state;
		unsigned cut; /* nodes, as bits */
		bool broken, frozen, missed;
	} nodes[PROBE_NODES];
	struct probe *p;
	unsigned number, catch_up_ms;
};

static bool reaches(const struct replication *r, unsigned a, unsigned b)
{
	return r->p->up >> a & r->p->up >> b & ~r->nodes[a].cut >> b & 1;
}

static void store(struct replication *r, unsigned n, struct forward forward)
{
	r->nodes[n].has = forward;
	for (unsigned i = 0; !n && i < PROBE_NODES; i++)
		r->nodes[i].missed = true;
}

static void deliver(struct replication *r, unsigned to, unsigned from)
{
	if (r->nodes[from].has.local && r->nodes[from].has.number > r->nodes[to].has.number)
		store(r, to, r->nodes[from].has);
}

static void exchange(struct replication *r)
{
	const struct node *a = &r->nodes[1], *b = &r->nodes[2];

	for (unsigned to = 1; to < 3 && a->state && b->state && !a->broken && !b->broken; to++)
		if (reaches(r, 1, 2))
			deliver(r, to, 3 - to);
}

/* Cuts are made and healed only between running nodes, because a restart ends half of a cut. */
static void inject_fault(struct replication *r, struct probe *p, bool locked)
{
	const unsigned n = probe_roll(p, PROBE_NODES), peer = (n + 1) % PROBE_NODES;
	const unsigned what = probe_roll(p, 9), up = p->up >> n & 1;
	struct node *node = &r->nodes[n];
	const bool breaks = node->broken == (what == 8);

	if (!locked && !node->cut && (!up || (what < 4 && p->up != 1u << n))) {
		const char *fault = what == 0 ? "freeze" : what == 1 ? "power_off" : "kill";

		probe_run(p, ";%s;ccm%u", up ? fault : node->frozen ? "thaw" : "start", n + 1);
		node->frozen = what == 0;
		p->up ^= 1u << n;
	} else if (up && p->up >> peer & 1 && (what < 6 || node->cut >> peer & 1)) {
		probe_run(p, ";%s;ccm%u;ccm%u", reaches(r, n, peer) ? "cut" : "heal", n + 1,
			  peer + 1);
		node->cut ^= 1u << peer;
		r->nodes[peer].cut ^= 1u << n;
	} else {
		probe_run(p, ";%s_replication;ccm%u", breaks ? "break" : "repair", n + 1);
		probe_expect(p, !n || what == 8 ? "refused: *" : "*_replication ccm%u at *", n + 1);
		node->broken = n && breaks;
	}
}

/* The end of what `status` says about a node that is not current. */
static const char *reason_of(const struct node *node)
{
	if (node->broken)
		return "* broken *";
	return node->state == STALE ? "*[n1]." : "it catches up *";
}

static void predict_state(struct replication *r, struct probe *p, unsigned n, bool locked)
{
	struct node *node = &r->nodes[n];
	const unsigned was = node->state;
	const bool stale = node->broken || !reaches(r, n, 0);

	if (stale && !was) {
		probe_expect(p, "stale ccm%u at 0 ms", n + 1);
		node->has = r->nodes[0].has;
		node->missed = false;
	}
	if (stale)
		node->state = STALE;
	else
		node->state = was ? CATCHING_UP : CURRENT;
	if (node->state && !locked)
		probe_expect(p, "ccm%u uses * of %s s ago * missed %s row *: %s", n + 1,
			     was ? "*" : "0.1", node->missed ? "[1-9]*" : "0", reason_of(node));
}

/* The database may be locked until 200 ms after the catch-up is due. */
static void change(struct replication *r, struct probe *p, bool locked)
{
	if (locked)
		probe_run(p, ";lock_database");
	inject_fault(r, p, locked);
	p->wait_ms = 100;
	for (unsigned n = 0; locked && n < PROBE_NODES; n++)
		if (p->up >> n & 1)
			probe_press(p, 1091 + n, "forward", 3999); /* which must fail */
	if (!locked)
		probe_run(p, "* uses its *;status");
	for (unsigned n = 1; n < PROBE_NODES; n++)
		predict_state(r, p, n, locked);
	exchange(r);
	p->wait_ms = r->catch_up_ms + 100;
	if (locked)
		probe_run(p, ";unlock_database");
	for (unsigned n = 1; n < PROBE_NODES; n++)
		if (r->nodes[n].state == CATCHING_UP) {
			probe_expect(p, "caught_up ccm%u at %u ms", n + 1,
				     r->catch_up_ms + 200 * locked);
			deliver(r, 0, n);
			r->nodes[n].state = CURRENT;
		}
	probe_check(p, WATCH_REPLICATED, 4000);
}

static void write_forward(struct replication *r, struct probe *p, unsigned n)
{
	const unsigned how = probe_roll(p, 5), to = how > 1 && r->nodes[n].state ? n : 0;

	if (how == 0)
		probe_run(p, ";set_line;SEP000000001091;%u", ++r->number);
	else if (how == 1)
		probe_run(p,
			  ";" SQL "update callforwarddynamic set cfadestination = '%u' where "
			  "cfadestination like '3%%'",
			  n + 1, ++r->number);
	else
		probe_press(p, 1091 + n, "forward", ++r->number);
	p->wait_ms = 50;
	if (!to && (r->nodes[n].cut || p->up != 7)) /* a simulation does not poll the database */
		probe_run(p, ";poke");
	p->wait_ms = 100;
	if (how < 2 && !reaches(r, how * n, 0))
		probe_expect(p, "refused: *%s*",
			     p->up & 1 ? "read-only on" : "publisher ccm1 is down");
	else
		store(r, to, (struct forward){ r->number, to != 0 });
	exchange(r);
}

static void read_forward(struct replication *r, struct probe *p, unsigned n)
{
	const unsigned number = r->nodes[r->nodes[n].state ? n : 0].has.number;

	probe_press(p, 1001 + n, "call", 1090);
	probe_expect(p, "1. ccm? gateway at *: * to %u|* ringback", number);
	probe_check(p, WATCH_REPLICATED, 100);
	probe_press(p, 1001 + n, "hangup", 0);
	probe_run(p, "3*;" SQL "select cfadestination from callforwarddynamic", n + 1);
	probe_expect(p, "%u*", number);
	probe_check(p, WATCH_REPLICATED, 0);
}

/* A node without services is stale if it has no power. The next with its number is current. */
static void spare_node(struct probe *p)
{
	for (int first = 1; first >= 0; first--) {
		probe_run(p, ";administer;add node ccm4");
		p->wait_ms = 1100; /* it may be stale until it has started and caught up */
		probe_run(p, ";deactivate;ccm4;callmanager");
		if (first)
			probe_run(p, ";power_off;ccm4");
		probe_run(p, "* uses its *;status");
		if (first)
			probe_run(p, ";break_replication;ccm4");
		probe_run(p, ";administer;remove node ccm4");
		probe_expect(p, "%smaybe * ccm4 at *", first ? "ccm4 uses * it is down.|" : "");
		probe_check(p, WATCH_REPLICATED, 500);
	}
}

void probe_replication(struct probe *p, FILE *topology)
{
	struct replication r = { .p = p, .number = 3000 };

	r.nodes[0].has.number = r.number;
	r.catch_up_ms = 200 + 400 * probe_roll(p, 3);
	for (unsigned n = 1; n <= PROBE_NODES; n++)
		fprintf(topology, "\t\t{ 'SEP%012u', dn = '1090', pool = 'n%u', cfa = '3000' },\n",
			1090 + n, n);
	fprintf(topology,
		"\t},\n\tgateways = { { 'gateway', protocol = 'H.323', pool = 'g3' } },\n"
		"\troute_groups = { { 'rg', trunks = { 'gateway' } } },\n"
		"\troute_lists = { { 'rl', route_groups = { 'rg' }, group = 'g3' } },\n"
		"\troute_patterns = { { '3XXX', route_list = 'rl' } },\n"
		"\tparameters = { ['Replication Catch-Up Time'] = %u },\n",
		r.catch_up_ms / 100);
	probe_expect(p, "watch note stale *|watch note caught_up *|watch note not_done *|"
			"watch note [br]*_replication *");
	probe_check(p, WATCH_REPLICATED, 0);
	if (!probe_roll(p, 4))
		spare_node(p);
	for (unsigned round = 0; round < ROUNDS && p->steps.d->plan->steps_n < STEPS; round++) {
		change(&r, p, !probe_roll(p, 4));
		if (probe_roll(p, 2))
			read_forward(&r, p, probe_running_node(p));
		for (unsigned i = probe_roll(p, 3); i; i--)
			write_forward(&r, p, probe_running_node(p));
		read_forward(&r, p, probe_running_node(p));
	}
}
