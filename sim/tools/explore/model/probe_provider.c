/* The model of providers (CTF, APF): a series of failovers, then scenes of probe_provider.def. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/signal.h"
#include "sim/tools/explore/model/probe.h"

/* Each heartbeat interval divides SETTLE_MS into whole quarters, so that wait keeps their phase. */
enum { CONNECT_MS = 1500, RETRY_MS = 3000, SETTLE_MS = 1200, SIGNALS_MS = 30 };
enum { STEPS = 200 }; /* after which no scene begins */

static const struct scene {
	enum watch_rule rule;
	const char *setup, *action, *events, *undo;
} scenes[] = {
#define SCENE(rule, setup, action, events, undo) { WATCH_##rule, setup, action, events, undo },
#include "sim/tools/explore/model/probe_provider.def"
#undef SCENE
};

struct providers {
	struct probe *p;
	struct probe_order list; /* of application d */
	unsigned down, frozen;	 /* CTIManagers, as bits */
	unsigned at;		 /* the CTIManager of d, or PROBE_NONE */
	unsigned values[128];	 /* of the variables in scenes, by letter */
	char text[1000];
};

/* Replaces each $LETTER. Valid until the next call. */
static char *expand(struct providers *m, const char *script)
{
	struct sdl_text text = sdl_text_in(m->text, sizeof(m->text));

	for (; *script; script++)
		if (*script == '$')
			sdl_text_put(&text, "%u", m->values[(int)*++script]);
		else
			sdl_text_put(&text, "%c", *script);
	return m->text;
}

/* Each command is followed by that pause. */
static void run(struct providers *m, const char *script, unsigned pause_ms)
{
	char *rest = expand(m, script), *command;

	while ((command = strsep(&rest, ";")) && *command) {
		const char *who = command[1] == ' ' || *command == 'S' ? strsep(&command, " ") : "";
		const char *verb = strsep(&command, " ");

		if (!isdigit((unsigned char)*verb))
			probe_do(m->p, who, verb, "%s", command ? command : "");
		m->p->wait_ms += pause_ms + (unsigned)strtoul(verb, NULL, 10);
	}
}

/* Watches the signals and fields that the events name, or predicts the events. */
static void name_events(struct providers *m, const char *events, bool watch)
{
	char *rest = expand(m, events), *event;

	while ((event = strsep(&rest, ";"))) {
		const char *name = strsep(&event, " "), *ms = strsep(&event, " ");
		const struct signal_def *def = signal_def(signal_by_name(name));
		char fields[PLAN_ARG_SIZE], start[80];
		struct sdl_text text = sdl_text_in(fields, sizeof(fields));

		if (*name == '=') {
			if (!watch)
				probe_expect(m->p, "%s %s %s", name + 1, ms, event);
			continue;
		}
		while (event) {
			const char *field = strsep(&event, "="), *value = strsep(&event, " ");

			sdl_text_put(&text, " %s", watch ? field : value);
		}
		snprintf(start, sizeof(start), "watch %s%s", name,
			 def && def->reach == REACH_CTI_EVENT ? "@CtiApplication" : "");
		if (watch && !strstr(m->p->items, start))
			probe_expect(m->p, "%s%s", start, fields);
		else if (!watch && ms)
			probe_expect(m->p, "%s* %.*s at %s ms:%s",
				     strcmp(ms, "any") ? "" : "maybe ", (int)strcspn(name, "@"),
				     name, strcmp(ms, "any") ? ms : "*", fields);
	}
}

/* From now on, only those events count. */
static void watch_only(struct providers *m, enum watch_rule rule, const char *events)
{
	probe_expect(m->p, "watch nothing|maybe *");
	name_events(m, events, true);
	probe_check(m->p, rule, 0);
}

static void start_clock(struct providers *m, enum watch_rule rule)
{
	probe_do(m->p, "", "predicted", "%s|clock", watch_rule_def(rule)->name);
}

static void play(struct providers *m, const struct scene *s)
{
	run(m, s->setup, 100);
	watch_only(m, s->rule, s->events);
	start_clock(m, s->rule);
	run(m, s->action, 0);
	name_events(m, s->events, false);
	probe_expect(m->p, "watch nothing");
	probe_check(m->p, s->rule, 100);
	run(m, s->undo, 100);
	for (char open[] = "a provider_open"; *open <= 'd'; ++*open)
		if (strstr(s->setup, open) || strstr(s->action, open))
			probe_do(m->p, (char[]){ *open, '\0' }, "provider_close", "%s", "");
	m->p->wait_ms += SETTLE_MS;
}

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

/* Begins and ends SIGNALS_MS after a quarter of the heartbeat interval. */
static void fail_over(struct providers *m)
{
	static const char *const faults[] = { "drop_link", "freeze", "kill", "term" };
	struct probe *p = m->p;
	const unsigned fault = probe_roll(p, 4), lost = m->at;
	unsigned ms = fault == 1 ? m->values['H'] * 9 / 4 : 0; /* MGR-13 */

	run(m, "d capabilities;10", 0);
	start_clock(m, WATCH_FAILS_OVER);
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
	p->wait_ms += fault == 1 ? 0 : SIGNALS_MS - 10;
	repair(m, probe_roll(p, PROBE_NODES)); /* CTF-05 */
	probe_check(p, WATCH_FAILS_OVER, SETTLE_MS);
}

static void add_app(struct providers *m, const char *name, const unsigned *nodes, unsigned n,
		    bool extended)
{
	struct plan *plan = m->p->steps.d->plan;
	struct plan_app *a = &plan->apps[plan->apps_n++];

	*a = (struct plan_app){ .user = "u", .heartbeat_s = (int)m->values['R'] };
	a->extended = extended;
	snprintf(a->name, sizeof(a->name), "%s", name);
	for (; a->managers_n < n; a->managers_n++)
		snprintf(a->managers[a->managers_n], 16, "ccm%u", nodes[a->managers_n] + 1);
}

void probe_provider(struct probe *p, FILE *topology)
{
	struct providers m = { .p = p, .list = probe_order(p, PROBE_NODES, PROBE_NODES) };
	const unsigned choice = probe_roll(p, 3), extended = probe_roll(p, 2);
	unsigned *const v = m.values;

	for (unsigned i = 0; i < PROBE_NODES; i++)
		v['1' + i] = m.list.at[i] + 1;
	v['P'] = p->groups[0].at[0] + 1;
	v['Q'] = p->groups[0].at[1] + 1;
	v['R'] = 1 + 7 * choice;
	v['G'] = 4 + 4 * choice; /* APF-01 */
	v['H'] = 100 * v['G'];
	v['D'] = 2 * v['H'];
	v['B'] = v['H'] / 4;
	v['C'] = 2 * v['B'];
	v['F'] = 4 * v['H'];
	v['N'] = 9 * v['B'];
	v['S'] = v['1'] == 2 ? 3 : 2;
	v['X'] = v['D'] + (extended ? 0 : 100);
	m.list.n = 1 + probe_roll(p, PROBE_NODES);
	add_app(&m, "a", m.list.at, 2, extended);
	add_app(&m, "b", m.list.at + 2, 1, true);
	add_app(&m, "d", m.list.at, m.list.n, false);
	p->steps.d->plan->apps[2].tapi = true;
	fputs(expand(&m, "\t},\n\tports = { { 'PORT', dn = '6001', pool = 'g1' },\n"
			 "\t\t{ 'LEFT', dn = '6002', pool = 'n$P' },\n"
			 "\t\t{ 'RIGHT', dn = '6002', pool = 'n$Q' } },\n"),
	      topology);
	fputs("\troute_points = { { 'ROUTE', dn = '5000', pool = 'g1' } },\n"
	      "\tusers = { u = { application = true, password = 'u', groups = {\n"
	      "\t\t'Standard CTI Enabled', 'Standard CTI Allow Call Park Monitoring' },\n"
	      "\t\tdevices = { 'PORT', 'LEFT', 'RIGHT', 'ROUTE',\n"
	      "\t\t'SEP000000001001', 'SEP000000001002', 'SEP000000001003' } } },\n"
	      "\tparameters = { ['Application Heartbeat Minimum Interval'] = 4,\n"
	      "\t\t['Application Heartbeat Maximum Interval'] = 12, ['Owner Alive Timer'] = 30,\n"
	      "\t\t['Maximum CTI Connections'] = 1, ['Connection Refusal Timer'] = 1,\n"
	      "\t\t['Maximum Outstanding Requests Per Provider'] = 3 },\n",
	      topology);
	probe_expect(p, "watch only");
	probe_check(p, WATCH_FAILS_OVER, 100);
	run(&m, "a provider_close;b provider_close;d provider_close;1200;d provider_open;20", 0);
	watch_only(&m, WATCH_FAILS_OVER,
		   "ProviderInService 0 node=;ProviderOutOfService 0 node= no_backup=");
	m.at = m.list.at[0];
	for (unsigned i = 0; i < 3; i++)
		fail_over(&m);
	run(&m, "d provider_close;100", 0);
	for (unsigned node = 0; node < PROBE_NODES; node++)
		repair(&m, node);
	p->wait_ms += SETTLE_MS;
	while (p->steps.d->plan->steps_n < STEPS)
		play(&m, &scenes[probe_roll(p, sizeof(scenes) / sizeof(scenes[0]))]);
}
