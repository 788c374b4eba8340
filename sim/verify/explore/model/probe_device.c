/* The model of devices that the applications a and b have open through the CTIManager of ccm1 (CMF).
 *
 * Both terminate media on route points, and only a on ports. A cluster has either phones that fail
 * over, or CallManagers that can be full. */
#include <string.h>

#include "sim/verify/explore/model/probe.h"

#define LINK  "ccm1:ctimanager|ccm%u:callmanager"
#define LIMIT "parameter callmanager 'Maximum Number of Registered Devices' ccm%u"

enum { A = 1, B = 2, APPS = 2, DEVICES = 7, COMBINED_MAX = 16 };
enum cause { NONE, UNTOLD, FAILURE, REHOME, UNREGISTERED, NO_MEMBER, REHOME_FAILED };

static const char *const apps[APPS] = { "a", "b" };

struct device {
	const char *name;
	enum sim_kind kind;
	unsigned pool, dn, lines;
	unsigned openers, rank; /* as bits; a later first open has a higher rank */
	unsigned lines_open[APPS];
	enum cause cause, told[APPS];
	struct probe_order group;  /* as it was when the device last moved (USR-07) */
	unsigned at, target, lost; /* nodes, or PROBE_NONE */
	unsigned refused, newer;   /* members, as bits; newer: it came up after that was read */
	bool stale, backlog;
};

struct devices {
	struct probe *p;
	struct device all[DEVICES], *busy;
	unsigned n, window, ranks;
	unsigned cut, full; /* nodes, as bits */
	bool crowded, extended;
	bool administered; /* it is not known which devices are stale */
	bool stalled;	   /* CallManagers are frozen, so only the applications' events are known */
};

#define EACH_OPEN(m, d)                                                                            \
	for (struct device * (d) = (m)->all; (d) < (m)->all + (m)->n; (d)++)                       \
		if ((d)->openers)

/* A signal that a CallManager receives. */
#define expect_at(m, node, format, ...)                                                            \
	((m)->stalled ? (void)0 : probe_expect((m)->p, "ccm%u*" format, (node) + 1, __VA_ARGS__))

static unsigned members(const struct device *d)
{
	unsigned bits = 0;

	for (unsigned i = 0; i < d->group.n; i++)
		bits |= 1u << d->group.at[i];
	return bits;
}

static unsigned reachable(const struct devices *m, const struct device *d)
{
	return members(d) & m->p->up & ~m->cut;
}

/* MED-07 */
static bool is_passive(const struct devices *m, const struct device *d)
{
	return m->extended && d->kind == SIM_PORT && d->openers == B;
}

static unsigned registrants(const struct device *d)
{
	return d->kind == SIM_PHONE ? 0 : d->openers & (d->kind == SIM_PORT ? A : A | B);
}

static bool combines(const struct devices *m, const struct device *d)
{
	return d->backlog && d->kind != SIM_PHONE && d->lines <= COMBINED_MAX && d != m->busy;
}

/* ---- what follows from a change ------------------------------------------------------------- */

/* CMF-06 */
static void tell(struct devices *m, struct device *d, enum cause cause)
{
	static const char *const causes[] = {
		[FAILURE] = "CALLM*",		[REHOME] = "REHOME_*",
		[UNREGISTERED] = "*UNREG*",	[NO_MEMBER] = "NOCALLM*",
		[REHOME_FAILED] = "REHOMING_*",
	};

	d->cause = cause;
	cause = !cause && is_passive(m, d) ? UNREGISTERED : cause;
	for (unsigned i = 0; i < APPS; i++) {
		if (!(d->openers >> i & 1) || cause == d->told[i] ||
		    (cause && cause < NO_MEMBER && d->told[i] > UNTOLD) ||
		    (cause == REHOME_FAILED && d->told[i] == FAILURE))
			continue;
		d->told[i] = cause;
		if (cause)
			probe_expect(m->p, "*%c DeviceOut*: %s %s", 'a' + i, d->name,
				     causes[cause]);
		else
			probe_expect(m->p, "*%c DeviceIn*: %s %u %s", 'a' + i, d->name, d->at + 1,
				     d->kind == SIM_PHONE ? "127.*" : "-");
		if (combines(m, d) && !m->stalled)
			probe_expect(m->p, "*%c *Changed*: %s", 'a' + i, d->name);
	}
}

/* The first request opens the device, and a further one only registers media. */
static void expect_open(struct devices *m, const struct device *d, unsigned node, bool first)
{
	const bool lines = first && combines(m, d) && registrants(d) != (A | B);
	const char *passive = is_passive(m, d) ? "true" : "false";

	expect_at(m, node, "OpenD*: %s %c %s %s", d->name,
		  d->kind == SIM_PHONE ? '?' : "123-"[d->lost],
		  first && d->kind == SIM_PORT ? passive : "-",
		  lines ? (d->kind == SIM_PORT ? "5??? " : "5??? pt") : "- -");
	if (first && !lines)
		probe_expect(m->p, "maybe *OpenLine*: %u??", d->dn / 100);
}

static void read_group(struct devices *m, struct device *d)
{
	if (d->stale && !m->administered && d->kind != SIM_PHONE)
		probe_expect(m->p, "*DbDeviceReq*: %s", d->name);
	d->newer = d->stale ? 0 : d->newer;
	d->stale = false;
	d->group = m->p->groups[d->pool];
	d->refused &= members(d);
	d->lost = reachable(m, d) >> d->lost & 1 ? PROBE_NONE : d->lost;
}

static void leave(struct devices *m, struct device *d, enum cause cause)
{
	d->at = d->target = PROBE_NONE;
	d->stale |= cause == UNREGISTERED;
	tell(m, d, cause);
	read_group(m, d);
	if (!reachable(m, d))
		tell(m, d, NO_MEMBER);
}

/* CMF-11 */
static void give_up(struct devices *m, struct device *d)
{
	if (d->cause == REHOME)
		tell(m, d, REHOME_FAILED);
	for (unsigned i = 0; i < APPS; i++)
		if (d->openers >> i & 1 && d->told[i] == UNTOLD)
			probe_expect(m->p, "*OpenFailure*: %s", d->name);
		else if (d->openers >> i & 1)
			probe_expect(m->p, "*%c DeviceClosed*: %s *RESOURCE_NOT*", 'a' + i,
				     d->name);
	probe_expect(m->p, "maybe *LineClosed*: %s *RESOURCE_NOT*", d->name);
	d->openers = 0;
}

/* CMF-01: the members are asked in order, after the target of a rehome. */
static void seek(struct devices *m, struct device *d, unsigned target)
{
	for (unsigned left = reachable(m, d); left && d->at == PROBE_NONE;) {
		const unsigned node = left >> target & 1 ? target : probe_first(&d->group, left);

		expect_open(m, d, node, true);
		left &= ~(1u << node);
		d->refused |= m->full & 1u << node;
		d->at = m->full >> node & 1 ? PROBE_NONE : node;
	}
	if (d->at != PROBE_NONE && registrants(d) == (A | B))
		expect_open(m, d, d->at, false);
	if (d->at == PROBE_NONE && reachable(m, d))
		give_up(m, d);
	else
		tell(m, d, d->at == PROBE_NONE ? NO_MEMBER : NONE);
}

/* CMF-02, CMF-15 */
static void follow_phone(struct devices *m, struct device *d)
{
	const unsigned node = probe_first(&d->group, m->p->up);

	if (d->at != PROBE_NONE && d->at != node)
		leave(m, d, REHOME);
	d->at = reachable(m, d) >> node & 1 ? node : PROBE_NONE;
	if (d->at != PROBE_NONE)
		tell(m, d, NONE);
	else
		tell(m, d, !reachable(m, d) ? NO_MEMBER : d->cause ? d->cause : UNREGISTERED);
}

/* CMF-07, CMF-08, CMF-10 */
static void settle(struct devices *m, struct device *d)
{
	if (d->kind == SIM_PHONE)
		follow_phone(m, d);
	else if (d->at == PROBE_NONE)
		seek(m, d, PROBE_NONE);
	while (d->at != PROBE_NONE && d->kind != SIM_PHONE) {
		const unsigned best =
			probe_first(&d->group, (reachable(m, d) & ~d->refused) | 1u << d->at);
		const unsigned target = best == d->at ? PROBE_NONE : best;

		if (target != d->target)
			expect_at(m, d->at, "Rehome*: %s %u %s", d->name,
				  (best == d->at ? d->target : best) + 1,
				  best == d->at ? "true" : "false");
		d->target = target;
		d->backlog &= best != d->at;
		if (best == d->at || d == m->busy)
			return;
		leave(m, d, REHOME);
		seek(m, d, target);
	}
}

/* The CTIManager's link to that node has come up or gone down. */
static void link_changed(struct devices *m, unsigned node)
{
	unsigned before[DEVICES] = { 0 };

	EACH_OPEN (m, d)
		EACH_OPEN (m, other)
			before[d - m->all] += members(other) >> node & 1 && other->rank < d->rank;
	EACH_OPEN (m, d) {
		if (!(members(d) >> node & 1))
			continue;
		d->backlog = before[d - m->all] >= m->window;
		d->refused &= ~(1u << node);
		if (reachable(m, d) >> node & 1) {
			d->newer |= 1u << node;
			d->lost = d->lost == node ? PROBE_NONE : d->lost;
			if (d->kind == SIM_PHONE)
				expect_open(m, d, node, true);
		} else if (d->at == node) {
			d->lost = node;
			m->busy = d == m->busy ? NULL : m->busy;
			leave(m, d, reachable(m, d) ? FAILURE : NO_MEMBER);
		}
	}
}

static void check(struct devices *m, unsigned ms)
{
	EACH_OPEN (m, d)
		settle(m, d);
	if (m->administered)
		probe_expect(m->p, "maybe *DaCheck*|maybe *DbDeviceReq*");
	probe_check(m->p, WATCH_DEVICE_MOVES, ms);
}

/* ---- changes -------------------------------------------------------------------------------- */

static void open_device(struct devices *m, struct device *d, unsigned app)
{
	const bool was_passive = is_passive(m, d), first = !d->openers;

	probe_expect(m->p, "*DbDeviceReq*: %s|maybe *OpenLine*", d->name);
	if (first) {
		d->at = d->target = d->lost = PROBE_NONE;
		d->refused = d->newer = d->cause = d->stale = d->backlog = 0;
		d->rank = ++m->ranks;
		read_group(m, d);
	}
	d->openers |= 1u << app;
	d->told[app] = UNTOLD;
	d->lines_open[app] = d->lines;
	probe_do(m->p, apps[app], "open", "%s||%s", d->name,
		 registrants(d) >> app & 1 ? "|true" : "watch");
	for (unsigned node = 0; node < PROBE_NODES && first && d->kind == SIM_PHONE; node++)
		if (reachable(m, d) >> node & 1)
			expect_open(m, d, node, true);
	if (d->at != PROBE_NONE && was_passive)
		expect_at(m, d->at, "Passive*: %s", "false");
	if (d->at != PROBE_NONE && registrants(d) >> app & 1)
		expect_open(m, d, d->at, false);
	if (!first)
		tell(m, d, d->cause);
}

static void close_device(struct devices *m, struct device *d, unsigned app)
{
	const bool ends = d->openers == 1u << app || registrants(d) >> app & 1;

	probe_do(m->p, apps[app], "close", "%s", d->name);
	for (unsigned node = 0; node < PROBE_NODES && ends; node++)
		if (d->kind == SIM_PHONE ? reachable(m, d) >> node & 1 : node == d->at)
			expect_at(m, node, "CloseD*: %s true|*CloseDeviceRes *", d->name);
	d->openers &= ~(1u << app);
	if (d->at != PROBE_NONE && is_passive(m, d))
		expect_at(m, d->at, "Passive*: %s", "true");
	tell(m, d, d->cause);
	probe_expect(m->p, "maybe *CloseLine*");
}

/* USR-07. A device without a CallManager reads its new group at once. */
static void regroup(struct devices *m)
{
	probe_regroup(m->p, 1);
	EACH_OPEN (m, d) {
		if (d->newer >> d->at & 1 && !d->stale && d->kind != SIM_PHONE && !m->administered)
			expect_at(m, d->at, "DaCheck*: %s", d->name);
		d->stale = true;
		if (d->at == PROBE_NONE)
			read_group(m, d);
	}
}

#define administer(m, ...)                                                                         \
	(probe_do((m)->p, "", "administer", __VA_ARGS__), (m)->administered = true)

/* A node that starts with a limit of one device is full, if its own phone registers first. */
static void toggle(struct devices *m, unsigned node)
{
	const bool starts = !(m->p->up >> node & 1);

	if (m->p->up == 1u << node || m->cut >> node & 1)
		return;
	if (starts ? m->crowded && probe_roll(m->p, 2) : m->full >> node & 1) {
		m->full ^= 1u << node;
		administer(m, starts ? "add " LIMIT " 1" : "remove " LIMIT, node + 1);
	}
	if (!(m->full >> node & 1)) {
		probe_toggle(m->p, node);
	} else { /* cut at the same instant, before the CTIManager can open a device there */
		m->p->up |= 1u << node;
		probe_do(m->p, "", "start", "ccm%u:callmanager||true", node + 1);
		probe_do(m->p, "", "cut", LINK, node + 1);
		m->p->wait_ms = 1500;
		probe_do(m->p, "", "heal", LINK, node + 1);
	}
	link_changed(m, node);
	m->p->wait_ms = starts ? 2000 : 0;
}

/* A slow link changes no event, although a phone's new CallManager may report it first (CMF-15). */
static void toggle_slowly(struct devices *m, unsigned node, unsigned slow)
{
	probe_do(m->p, "", "slow", LINK "|200ms", slow + 1);
	toggle(m, node);
	m->p->wait_ms += 8000;
	probe_do(m->p, "", "slow", LINK "|0", slow + 1);
}

/* The registrations of a node that is cut off would compete with new ones for a while (CMF-17). */
static void toggle_cut(struct devices *m, unsigned node)
{
	EACH_OPEN (m, d)
		if (d->at == node && d->kind != SIM_PHONE)
			return;
	m->cut ^= 1u << node;
	probe_do(m->p, "", m->cut >> node & 1 ? "cut" : "heal", LINK, node + 1);
	link_changed(m, node);
	m->p->wait_ms = 4000;
}

static void strike_others(struct probe *p, unsigned node, const char *verb)
{
	for (unsigned n = 0; n < PROBE_NODES; n++)
		if (n != node && p->up >> n & 1)
			probe_do(p, "", verb, "ccm%u:callmanager", n + 1);
}

/* While its next CallManager is frozen, a device or a line is closed, or another node fails. */
static void stall(struct devices *m, struct device *d)
{
	struct probe *p = m->p;
	const unsigned node = d->at, what = probe_roll(p, 4);

	strike_others(p, node, "freeze");
	m->stalled = true;
	toggle(m, node);
	p->wait_ms = 20;
	for (unsigned i = 0; i < APPS && d->at == PROBE_NONE; i++)
		if (d->openers >> i & 1 && what == 0)
			close_device(m, d, i);
		else if (d->openers >> i & 1 && what > 1 && d->lines_open[i] == 2)
			probe_do(p, apps[i], "lineclose", "%s|%u", d->name,
				 d->dn + --d->lines_open[i]);
	if (what == 1)
		toggle(m, probe_running_node(p));
	p->wait_ms = 20;
	strike_others(p, node, "thaw");
	probe_expect(p, "maybe ccm*Re[qs] at*|maybe *Passive*|maybe *Changed*");
}

static void reset(struct devices *m, struct device *d)
{
	const bool removes = d->lines == 2 && !probe_roll(m->p, 3);

	if (removes)
		administer(m, "remove line %s %u", d->name, d->lines--);
	else
		probe_do(m->p, "", "reset", "%s", d->name);
	for (unsigned i = 0; i < APPS && removes; i++)
		if (d->openers >> i & 1 && d->lines_open[i] == 2) {
			probe_expect(m->p, "*%c LineClosed*: %s *UNDEFINED_LINE", 'a' + i, d->name);
			d->lines_open[i]--;
		}
	leave(m, d, UNREGISTERED);
}

static void change(struct devices *m)
{
	struct probe *p = m->p;
	struct device *d = &m->all[probe_roll(p, m->n)];
	const unsigned what = probe_roll(p, 16), app = probe_roll(p, APPS);
	const unsigned node = probe_roll(p, PROBE_NODES);
	const bool idle = d->openers && d->at != PROBE_NONE && d->kind != SIM_PHONE && d != m->busy;

	if ((what < 2 || !d->openers || (m->ranks < m->n && !(d->openers >> app & 1))) &&
	    d != m->busy) {
		(d->openers >> app & 1 ? close_device : open_device)(m, d, app);
	} else if (what == 2 || what == 14) {
		regroup(m);
	} else if (what < 5 && idle) {
		reset(m, d);
	} else if (what < 8 && idle && !m->busy && d->kind == SIM_PORT && d->openers & A) {
		m->busy = d; /* it accepts the call by itself, and rings */
		probe_press(p, 1001 + d->at, "call", d->dn);
	} else if (what < 10 && idle) {
		stall(m, d);
	} else if (what == 10 && p->up >> node & 1) {
		toggle_cut(m, node);
	} else if (what > 11 && what < 14 && !m->crowded && !m->busy && !m->cut) {
		toggle_slowly(m, node, probe_running_node(p));
	} else {
		toggle(m, node);
	}
	check(m, 200);
	m->stalled = false;
}

/* ---- the cluster ---------------------------------------------------------------------------- */

static const struct device configured[DEVICES] = {
	{ .name = "P1", .kind = SIM_PORT, .pool = 1, .dn = 5100, .lines = 2 },
	{ .name = "P2", .kind = SIM_PORT, .pool = 0, .dn = 5200, .lines = 2 },
	{ .name = "P3", .kind = SIM_PORT, .pool = 1, .dn = 5300, .lines = 1 },
	{ .name = "R1", .kind = SIM_ROUTE_POINT, .pool = 1, .dn = 5400, .lines = 2 },
	{ .name = "R2", .kind = SIM_ROUTE_POINT, .pool = 0, .dn = 5500, .lines = 2 },
	{ .name = "SEP000000000001", .kind = SIM_PHONE, .dn = 5600, .lines = 2 },
	{ .name = "SEP000000000002", .kind = SIM_PHONE, .dn = 5700, .lines = 1 },
};

static void write_devices(struct devices *m, enum sim_kind kind, const char *then, FILE *f)
{
	for (const struct device *d = m->all; d < m->all + m->n; d++) {
		if (d->kind != kind)
			continue;
		fprintf(f, "\t\t{ '%s', pool = 'g%u',%s lines = {", d->name, d->pool + 1,
			d->dn == 5700 ? " model = 7961, sip = true," : "");
		for (unsigned i = 0; i < d->lines; i++)
			fprintf(f, " { dn = '%u'%s },", d->dn + i,
				kind == SIM_ROUTE_POINT ? ", partition = 'pt'" : "");
		fputs(" } },\n", f);
	}
	fprintf(f, "\t},\n\t%s = {\n", then);
}

static void write_cluster(struct devices *m, FILE *f)
{
	struct plan *plan = m->p->steps.d->plan;

	write_devices(m, SIM_PHONE, "ports", f);
	write_devices(m, SIM_PORT, "route_points", f);
	write_devices(m, SIM_ROUTE_POINT, "users", f);
	for (struct plan_app *a = plan->apps; plan->apps_n < APPS; a++, plan->apps_n++) {
		*a = (struct plan_app){ .managers = { "ccm1" }, .managers_n = 1 };
		a->heartbeat_s = 60;
		a->name[0] = a->user[0] = *apps[plan->apps_n];
		a->extended = m->extended && plan->apps_n;
		fprintf(f,
			"\t\t%s = { application = true, password = 'secret', groups = { 'Standard "
			"CTI Enabled', 'Standard CTI Allow Control of All Devices' } },\n",
			a->user);
	}
	/* The phones poll often, so that they return soon after a start. */
	fprintf(f,
		"\t},\n\tparameters = { ['Maximum Outstanding Opens Per CallManager'] = %u,\n"
		"\t\t['T301 Timer'] = 600000, ['Database Change Poll Interval'] = 100,\n"
		"\t\t['Station Standby KeepAlive Interval'] = 8, ['SIP Station KeepAlive "
		"Interval'] = 8,\n"
		"\t\t['SIP Station KeepAlive Delta'] = 0,\n"
		"\t\t['Maximum Number of Registered Devices'] = %u },\n\tpartitions = { 'pt' },\n",
		m->window, m->crowded ? DEVICES : 5000);
}

void probe_device(struct probe *p, FILE *topology)
{
	struct devices m = { .p = p };

	memcpy(m.all, configured, sizeof(m.all));
	m.window = 1 + probe_roll(p, 3);
	m.crowded = !probe_roll(p, 3);
	m.extended = probe_roll(p, 2);
	m.n = m.crowded ? DEVICES - 2 : DEVICES;
	m.all[4].lines = probe_roll(p, 4) ? 2 : COMBINED_MAX + probe_roll(p, 2);
	write_cluster(&m, topology);
	probe_expect(p,
		     "watch only|watch DeviceInService@CtiApplication device node ip|"
		     "watch DeviceOutOfService@CtiApplication device cause|"
		     "watch DeviceClosed@CtiApplication device reason|watch CtiLineOpenLineReq dn|"
		     "watch LineClosed@CtiApplication device reason|watch CtiDbDeviceReq device|"
		     "watch DeviceServiceChanged@CtiProvider device|watch CtiLineCloseLineReq|"
		     "watch CtiDeviceOpenDeviceReq@CTIRegistrar device.name lost_node passive "
		     "line.1.dn line.1.partition|watch DaCheckDeviceInd name|"
		     "watch CtiDeviceCloseDeviceReq@CTIRegistrar device application_failed|"
		     "watch CtiDeviceRehomeReq@CTIRegistrar device target_node cancel|"
		     "watch CtiDeviceCloseDeviceRes|watch CtiPortPassiveNotify passive|"
		     "watch CtiDeviceOpenFailure DeviceName|always *OpenLine*: 5[67]??|"
		     "always *DbDeviceReq*: SEP*|always *Changed*: SEP*");
	check(&m, 200);
	for (unsigned age = 0; p->steps.d->plan->steps_n < PLAN_STEPS_MAX - 50;) {
		age = m.busy ? age + 1 : 0;
		if (age > 2 + probe_roll(p, 8)) { /* before T301 expires */
			probe_press(p, 1001 + m.busy->at, "hangup", 0);
			m.busy = NULL;
			check(&m, 100);
		}
		change(&m);
	}
}
