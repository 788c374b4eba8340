/* The model of providers (CTF, APF): application d logs in, and fails over along its list. */
#include "sim/verify/explore/model/probe.h"

enum { CONNECT_MS = 1500, RETRY_MS = 3000, SETTLE_MS = 1200, SIGNALS_MS = 30 };
enum { FAILOVERS = 3 };

struct providers {
	struct probe *p;
	struct probe_order list;
	unsigned down, frozen; /* CTIManagers, as bits */
	unsigned at;	       /* the CTIManager in use, or PROBE_NONE */
	unsigned heartbeat_ms;
};

/* Tries the CTIManagers in order, except those bits. Returns the time at the end (CTF-02). */
static unsigned try_list(struct providers *m, unsigned except, unsigned ms)
{
	m->at = PROBE_NONE;
	for (unsigned i = 0; i < m->list.n && m->at == PROBE_NONE; i++)
		if ((m->frozen & ~except) >> m->list.at[i] & 1)
			ms += CONNECT_MS;
		else if (!((m->down | except) >> m->list.at[i] & 1))
			m->at = m->list.at[i];
	if (m->at != PROBE_NONE)
		probe_expect(m->p, "* ProviderInService at %u ms: %u", ms, m->at + 1);
	return ms;
}

static void repair(struct providers *m, unsigned node)
{
	if ((m->down | m->frozen) >> node & 1)
		probe_do(m->p, "", m->down >> node & 1 ? "start" : "restart",
			 "ccm%u:ctimanager||true", node + 1);
	m->down &= ~(1u << node);
	m->frozen &= ~(1u << node);
}

/* The request makes the CTIManager send its last message just before the fault. */
static void fail_over(struct providers *m)
{
	static const char *const faults[] = { "drop_link", "freeze", "kill", "term" };
	struct probe *p = m->p;
	const unsigned fault = probe_roll(p, 4), lost = m->at;
	unsigned ms = fault == 1 ? 2 * m->heartbeat_ms : 0; /* MGR-13 */

	probe_do(p, "d", "capabilities", "%s", "");
	p->wait_ms = 10;
	probe_do(p, "", "predicted", "FAILS_OVER|clock");
	probe_do(p, "", faults[fault], "ccm%u:ctimanager|%s", lost + 1, fault ? "" : "app:d");
	m->frozen |= (unsigned)(fault == 1) << lost;
	m->down |= (unsigned)(fault > 1) << lost;
	probe_expect(p, "* ProviderOutOfService at %u ms: %u %s", ms, lost + 1,
		     m->list.n == 1 ? "true" : "false");
	p->wait_ms = try_list(m, 1u << lost, ms);
	if (m->at == PROBE_NONE) {
		ms = p->wait_ms;
		p->wait_ms += 100;
		repair(m, m->list.at[probe_roll(p, m->list.n)]);
		p->wait_ms += try_list(m, 0, ms + RETRY_MS) - ms - 100;
	}
	p->wait_ms += SIGNALS_MS;
	repair(m, probe_roll(p, PROBE_NODES)); /* CTF-05 */
	probe_check(p, WATCH_FAILS_OVER, SETTLE_MS);
}

void probe_provider(struct probe *p, FILE *topology)
{
	struct providers m = { .p = p, .list = probe_order(p, 1, PROBE_NODES) };
	struct plan_app *d = &p->steps.d->plan->apps[p->steps.d->plan->apps_n++];
	const unsigned choice = probe_roll(p, 3), granted_s = 4 + 4 * choice; /* APF-01 */

	*d = (struct plan_app){ .name = "d", .user = "u", .heartbeat_s = 1 + 7 * (int)choice };
	d->tapi = probe_roll(p, 2);
	for (; d->managers_n < m.list.n; d->managers_n++)
		snprintf(d->managers[d->managers_n], 16, "ccm%u", m.list.at[d->managers_n] + 1);
	m.heartbeat_ms = 100 * granted_s;
	fputs("\t},\n\tusers = { u = { application = true, password = 'u',\n"
	      "\t\tgroups = { 'Standard CTI Enabled' } } },\n"
	      "\tparameters = { ['Application Heartbeat Minimum Interval'] = 4,\n"
	      "\t\t['Application Heartbeat Maximum Interval'] = 12,\n"
	      "\t\t['Maximum CTI Connections'] = 1, ['Connection Refusal Timer'] = 1 },\n",
	      topology);
	p->wait_ms = 100;
	probe_do(p, "d", "provider_close", "%s", "");
	probe_expect(p, "watch only|watch ProviderInService@CtiApplication node|"
			"watch ProviderOutOfService@CtiApplication node no_backup");
	probe_check(p, WATCH_PROVIDER_OPENS, SETTLE_MS);
	probe_do(p, "d", "provider_open", "%s", "");
	try_list(&m, 0, 0);
	probe_check(p, WATCH_PROVIDER_OPENS, 20);
	for (unsigned i = 0; i < FAILOVERS; i++)
		fail_over(&m);
	for (unsigned node = 0; node < PROBE_NODES; node++)
		repair(&m, node);
}
