/*
 * Histories: seeds that inject a few pairs of faults (plan_pair.h) into a cluster with every kind of
 * device, and make test calls after each failover and recovery (proof_service.c).
 *
 * Independent random steps rarely let one recovery finish and then repeat it, or interrupt one of its
 * long waits. State that a recovery leaves behind shows only then.
 */
#include "sim/verify/explore/plan/plan_private.h"

#define MS_NS	INT64_C(1000000)
#define DELAYED "\"delayed\", switchback_delay = 1"
#define ROUNDS	3
enum { ONE_IN = 4, OUTSIDE_ONE_IN = 2, PHONES = 4 };

struct history {
	struct plan_steps s;
	unsigned order[3]; /* nodes, from 0; the group g1 begins with the first two */
	int64_t wait_ns;   /* before the next step */
};

struct fault {
	enum plan_subject subject;
	enum sim_fault_kind kind;
	struct plan_targets targets;
	unsigned server;
};

bool plan_history_is_due(uint64_t seed)
{
	return seed % (plan_seed_has_outside(seed) ? OUTSIDE_ONE_IN : ONE_IN) == 0;
}

static unsigned roll(struct history *h, unsigned below)
{
	return plan_roll(&h->s.dice, below);
}

static const char *maybe(struct history *h, unsigned percent, const char *text)
{
	return roll(h, 100) < percent ? text : "";
}

/* ---- the cluster --------------------------------------------------------------------- */

/* Pool p1 is at the main site and p2 at the branch. Only p3 starts at another node. */
static void write_places(struct history *h, FILE *f)
{
	const unsigned a = h->order[0] + 1, b = h->order[1] + 1, c = h->order[2] + 1;

	fprintf(f, "\tnodes = { \"ccm1\", \"ccm2\", \"ccm3\" },\n\tgroups = {\n");
	fprintf(f, "\t\tg1 = { \"ccm%u\", \"ccm%u\"", a, b);
	if (roll(h, 2))
		fprintf(f, ", \"ccm%u\"", c);
	fprintf(f, " },\n\t\tg2 = { \"ccm%u\", \"ccm%u\" },\n\t},\n", c, roll(h, 2) ? a : b);
	fprintf(f, "\tpools = { p1 = \"g1\", p2 = \"g1\", p3 = \"g2\" },\n");
	fprintf(f,
		"\tsites = { site1 = { pools = { { \"p2\", srst = true, connection_monitor = %u } "
		"} } },\n",
		10 + roll(h, 50));
}

static void write_devices(struct history *h, FILE *f)
{
	static const unsigned pools[PHONES] = { 1, 3, 2, 2 };
	const unsigned sip = roll(h, 2);

	fputs("\tphones = {\n", f);
	for (unsigned i = 0; i < PHONES; i++)
		fprintf(f, "\t\t{ \"SEP%012u\", pool = \"p%u\", dn = \"%u\"%s },\n", 1 + i,
			pools[i], 1001 + i,
			i % 2 == sip ? ", sip = true, model = 7961" : ", enbloc = true");
	if (h->s.d->outside_phones)
		fputs("\t\t{ \"SEP000000002001\", pool = \"p1\", dn = \"2001\", digest_user = "
		      "\"2001\", digest_password = \"secret\" },\n",
		      f);
	fputs("\t},\n\tports = {\n\t\t{ \"CTIP_6001\", pool = \"p1\", dn = \"6001\" },\n\t},\n", f);
	fputs("\troute_points = {\n\t\t{ \"CTIRP_5000\", pool = \"p1\", dn = \"5000\" },\n\t},\n",
	      f);
	fputs("\tusers = {\n\t\tuser1 = { application = true, password = \"secret\",\n", f);
	fprintf(f,
		"\t\t\tgroups = { \"Standard CTI Enabled\", \"Standard CTI Allow Call Park "
		"Monitoring\"%s },\n",
		maybe(h, 70, ", \"Standard CTI Allow Control of All Devices\""));
	fprintf(f, "\t\t\tdevices = { \"CTIP_6001\", \"CTIRP_5000\", \"SEP%012u\" } },\n\t},\n",
		1 + roll(h, PHONES));
}

/* Each gateway and trunk has a pattern of its own, and 911 tries both gateways. */
static void write_routes(struct history *h, FILE *f)
{
	static const char *const switchbacks[] = { "\"graceful\"", "\"immediate\"", DELAYED,
						   DELAYED };
	const unsigned first = 1 + roll(h, 2);

	fputs("\tgateways = {", f);
	for (unsigned i = 1; i <= 2; i++) {
		fprintf(f, " { \"gw%u\", pool = \"p%u\"", i, roll(h, 4) ? 2 : 1);
		fprintf(f, ", protocol = \"%s\"", i == 1 ? "MGCP" : "H.323");
		if (i == 1)
			fprintf(f, ", switchback = %s", switchbacks[roll(h, 4)]);
		fputs(maybe(h, 50, i == 1 ? ", circuit = \"cas\"" : ", preserve = true"), f);
		fprintf(f, ", srst_patterns = { \"911\", \"3%uXX\" } },", i - 1);
	}
	if (h->s.d->trunks)
		fprintf(f,
			" }, sip_trunks = { { \"trunk1\", destinations = { \"127.c.0.91:5060\" }, "
			"pool = \"p1\"%s },",
			maybe(h, 50, ", ping = true"));
	fprintf(f,
		" }, route_groups = { { \"pstn\", trunks = { \"gw%u\", \"gw%u\" } } }, route_lists "
		"= "
		"{ { \"emergency\", route_groups = { \"pstn\" }, group = \"g1\" } }, "
		"route_patterns "
		"= { { \"911\", route_list = \"emergency\" }, { \"30XX\", gateway = \"gw1\" }, "
		"{ \"31XX\", gateway = \"gw2\" }%s },\n",
		first, 3 - first, h->s.d->trunks ? ", { \"4XXX\", trunk = \"trunk1\" }" : "");
}

static int draw_cluster(struct history *h, struct sim_error *err)
{
	struct plan *p = h->s.d->plan;
	size_t size;
	FILE *f = checked_memstream(&p->source, &size);

	fputs("return {\n", f);
	write_places(h, f);
	write_devices(h, f);
	write_routes(h, f);
	fputs("\tparameters = {\n\t\t[\"Allow Peer to Preserve H.323 Calls\"] = true,\n\t},\n", f);
	fprintf(f,
		"\tline_groups = {\n\t\t{ \"lg1\", algorithm = \"%s\", members = { \"1001\", "
		"\"1002\" "
		"} },\n\t},\n\thunt_lists = { { \"hl1\", group = \"g1\", line_groups = { \"lg1\" } "
		"} "
		"},\n\thunt_pilots = { { \"7100\", hunt_list = \"hl1\" } },\n}\n",
		roll(h, 2) ? "circular" : "longest_idle");
	fclose(f);
	return plan_parse(p, err);
}

static void draw_apps(struct history *h, enum plan_subject subject)
{
	struct plan *p = h->s.d->plan;

	p->apps_n = subject == PAIR_APPLICATION || roll(h, 4) == 0 ? 2 : 1;
	for (unsigned i = 0; i < p->apps_n; i++) {
		struct plan_app *a = &p->apps[i];
		const unsigned first = roll(h, 3);

		*a = (struct plan_app){ .user = "user1", .heartbeat_s = 30 };
		snprintf(a->name, sizeof(a->name), "app%u", i + 1);
		a->extended = roll(h, 3) == 0;
		a->managers_n = 2 + roll(h, 2);
		for (unsigned k = 0; k < a->managers_n; k++)
			snprintf(a->managers[k], sizeof(a->managers[k]), "ccm%u",
				 1 + (first + k) % 3);
	}
}

/* ---- steps --------------------------------------------------------------------------- */

static struct plan_targets targets_of(struct history *h, enum plan_subject subject)
{
	const struct plan *p = h->s.d->plan;
	const char *ctimanagers[2], *app = h->s.programs[h->s.servers_n + 1].name;
	struct plan_targets t = { 0 };

	for (unsigned i = 0; i < 2; i++) {
		const int node = sim_topology_node(p->topology, p->apps[0].managers[i]);

		t.servers[i] = h->s.programs[2 * h->order[i]].name;
		ctimanagers[i] = h->s.programs[2 * node - 1].name;
	}
	switch (subject) {
	case PAIR_PHONE:
		t.client = "phones";
		t.device = p->topology->devices[roll(h, PHONES)].name;
		break;
	case PAIR_GATEWAY:
		t.client = t.device = roll(h, 3) ? "gw1" : "gw2";
		break;
	case PAIR_SRST: /* the other server is the one that its phones return to */
		t.servers[1] = t.servers[0];
		t.servers[0] = "site1:srst";
		break;
	case PAIR_DEVICE:
		t.client = ctimanagers[0];
		break;
	case PAIR_PROVIDER:
		t = (struct plan_targets){ { ctimanagers[0], ctimanagers[1] }, .client = app };
		break;
	case PAIR_APPLICATION:
		t.servers[0] = app;
		t.servers[1] = h->s.programs[h->s.programs_n - 1].name;
		break;
	case PAIR_LIST:
		t.client = h->s.programs[2 * h->order[2]].name;
		break;
	case PAIR_REPLICA: /* ccm1 is the publisher */
		t.servers[0] = "ccm2";
		t.servers[1] = roll(h, 2) ? "ccm1" : "ccm3";
		t.client = roll(h, 4) ? "ccm1" : "ccm3";
		break;
	default:
		t.client = t.device = subject == PAIR_TRUNK ? "trunk1" : "SEP000000002001";
		break;
	}
	t.site = "site1";
	return t;
}

/* Gives the first of the steps from `from` on the wait that is due, and the others a short one. */
static void pace(struct history *h, size_t from)
{
	struct plan *p = h->s.d->plan;

	for (size_t i = from; i < p->steps_n; i++, h->wait_ns = 0)
		p->steps[i].after_ns = h->wait_ns ? h->wait_ns : (5 + roll(h, 30)) * MS_NS;
}

/* Only a dynamic registration can be shared. */
static void open_devices(struct history *h, const struct plan_app *a)
{
	const struct plan *p = h->s.d->plan;
	const struct sim_user *u = &p->topology->users[0];
	const size_t from = p->steps_n;

	h->wait_ns += (p->default_timers ? 500 : 50) * MS_NS;
	for (size_t i = 0; i < u->devices_n; i++) {
		const bool phone =
			sim_topology_device(p->topology, u->devices[i])->kind == SIM_PHONE;
		const char *media = p->apps_n > 1 || roll(h, 2) ? "dynamic" : "static";

		plan_add(&h->s, SIM_ON_APP, a->name, "open", u->devices[i], "", phone ? "" : media,
			 phone ? "" : maybe(h, 30, "true"), NULL);
	}
	/* Only a super provider gets these. */
	for (unsigned i = roll(h, 2); i < PHONES; i += 2)
		plan_add(&h->s, SIM_ON_APP, a->name, "acquire", p->topology->devices[i].name, NULL);
	if (roll(h, 2))
		plan_add(&h->s, SIM_ON_APP, a->name, "open",
			 p->topology->devices[roll(h, PHONES)].name, NULL);
	if (roll(h, 2))
		plan_add(&h->s, SIM_ON_APP, a->name, "filter", "park", NULL);
	pace(h, from);
}

/* A call that rings or is connected, or a change that the recovery must preserve. */
static void work(struct history *h, enum plan_subject subject)
{
	const struct plan *p = h->s.d->plan;
	const struct sim_device *d =
		&p->topology->devices[roll(h, (unsigned)p->topology->devices_n)];
	const char *caller = p->topology->devices[roll(h, PHONES)].name;
	const size_t from = p->steps_n;
	const bool of_app = d->kind != SIM_PHONE;

	if (subject == PAIR_REPLICA) {
		plan_phone_forward(&h->s);
	} else if (of_app && roll(h, 3) == 0) {
		plan_app_configures(&h->s, &p->apps[0], d->name);
	} else if (roll(h, 2)) {
		if (subject == PAIR_GATEWAY || subject >= PAIR_TRUNK || roll(h, 4) == 0)
			caller = targets_of(h, subject >= PAIR_TRUNK ? subject : PAIR_GATEWAY)
					 .device;
		plan_add(&h->s, SIM_ON_PHONE, caller, "call",
			 subject == PAIR_LIST ? "7100" : d->lines[0].dn, NULL);
		if (roll(h, 4))
			plan_add(&h->s, of_app ? SIM_ON_APP : SIM_ON_PHONE,
				 of_app ? "app1" : d->name, "answer", of_app ? d->name : NULL,
				 NULL);
	}
	pace(h, from);
}

static void inject(struct history *h, const struct fault *f, struct plan_cell cell)
{
	struct plan *p = h->s.d->plan;
	const size_t from = p->steps_n;

	if (plan_pair_step(&h->s, f->kind, &f->targets, f->server, false))
		p->steps[from].cell = cell;
	pace(h, from);
	if (f->subject == PAIR_REPLICA)
		work(h, f->subject);
}

static void repair(struct history *h, const struct fault *f)
{
	const struct plan *p = h->s.d->plan;
	const size_t from = p->steps_n;

	plan_pair_step(&h->s, f->kind, &f->targets, f->server, true);
	pace(h, from);
	if (f->subject == PAIR_APPLICATION &&
	    sim_fault_def(f->kind)->properties & (FAULT_KILLS | FAULT_SHUTS_DOWN))
		open_devices(h, &p->apps[f->server ? p->apps_n - 1 : 0]);
}

/* Waits until all that can be in service is, and makes the test calls. */
static void check(struct history *h)
{
	const size_t from = h->s.d->plan->steps_n;

	plan_add(&h->s, SIM_ON_CLUSTER, "", "rest", "true", NULL);
	pace(h, from);
}

/* Either within the exchanges of a recovery, or within its timers. */
static void wait_briefly(struct history *h)
{
	h->wait_ns = roll(h, 3) ? (1 + roll(h, 3000)) * MS_NS : 100000 << roll(h, 10);
}

/* Longer than the Connection Monitor Duration and the switchback delay. */
static void wait_for_return(struct history *h)
{
	h->wait_ns = 75000 * MS_NS / h->s.d->plan->speed;
}

static void wait_either(struct history *h)
{
	if (roll(h, 2))
		wait_briefly(h);
	else
		wait_for_return(h);
}

/* What another subject has been through can matter too. A WAN failure has the longest recovery. */
static void add_prelude(struct history *h)
{
	const unsigned turn = roll(h, 1000);
	const struct plan_cell cell = plan_cell_at(roll(h, PAIR_TRUNK), turn);
	const bool wan = roll(h, 2);
	const struct fault f = { wan ? PAIR_SRST : cell.subject, wan ? FAULT_FAIL_WAN : cell.first,
				 targets_of(h, cell.subject), 0 };

	inject(h, &f, (struct plan_cell){ 0 });
	wait_either(h);
	repair(h, &f);
	wait_either(h);
}

/* A third of the recoveries are not given the time to finish. */
static void check_or_hurry(struct history *h)
{
	if (roll(h, 3))
		check(h);
	else
		wait_briefly(h);
}

static void add_round(struct history *h, struct plan_cell cell)
{
	const struct fault first = { cell.subject, cell.first, targets_of(h, cell.subject), 0 };
	const struct fault second = { cell.subject, cell.second, first.targets, roll(h, 5) < 2 };
	const enum sim_fault_target target = sim_fault_def(cell.first)->target;
	/* A server cannot fail again before it has been repaired, but its link can. */
	const bool overlap =
		second.server ? roll(h, 3)
			      : target != sim_fault_def(cell.second)->target && roll(h, 3) == 0;
	const bool swap = overlap && roll(h, 2);

	if (roll(h, 2))
		add_prelude(h);
	work(h, cell.subject);
	inject(h, &first, (struct plan_cell){ cell.subject, cell.first, FAULT_NONE });
	check_or_hurry(h);
	if (!overlap) {
		repair(h, &first);
		wait_either(h);
	}
	if (roll(h, 2))
		work(h, cell.subject);
	inject(h, &second, cell);
	check_or_hurry(h);
	repair(h, swap ? &first : &second);
	if (overlap) {
		wait_briefly(h);
		repair(h, swap ? &second : &first);
	}
	wait_for_return(h);
	check(h);
}

int plan_history(struct plan_drawn *d, struct sim_error *err)
{
	struct plan *p = d->plan;
	const bool outside = plan_seed_has_outside(p->seed);
	const uint64_t turn = p->seed / (outside ? OUTSIDE_ONE_IN : ONE_IN);
	const unsigned subjects = outside ? PAIR_SUBJECTS - PAIR_TRUNK : PAIR_TRUNK;
	const enum plan_subject subject = (outside ? PAIR_TRUNK : 0) + (unsigned)(turn % subjects);
	struct history h = { .s.d = d };

	prng_key(&h.s.dice, p->seed, "explore", "history");
	p->speed = 20;
	p->history = true;
	d->nodes = 3;
	d->phones = PHONES;
	d->trunks = subject == PAIR_TRUNK;
	d->outside_phones = subject == PAIR_OUTSIDE_PHONE;
	for (unsigned i = 0; i < 3; i++) {
		const unsigned k = roll(&h, i + 1);

		h.order[i] = h.order[k];
		h.order[k] = i;
	}
	if (draw_cluster(&h, err) < 0)
		return -1;
	draw_apps(&h, subject);
	plan_name_programs(&h.s);
	if (outside)
		plan_add(&h.s, SIM_ON_CLUSTER, "", "start_outside", targets_of(&h, subject).device,
			 maybe(&h, 30, "tcp"), NULL);
	pace(&h, 0);
	for (size_t i = 0; i < p->apps_n; i++)
		open_devices(&h, &p->apps[i]);
	for (unsigned i = 0; i < ROUNDS; i++)
		add_round(&h, plan_cell_at(subject, turn / subjects * ROUNDS + i));
	return 0;
}
