/* Every row of sim/host/fault/fault.def, through everything that handles faults or shows their effect.
 *
 * --document prints the table of faults in docs/reference/scenarios.md. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/report/chart.h"
#include "sim/report/report_private.h"
#include "sim/state/explain.h"
#include "sim/topology/topology.h"
#include "tests/lib/fault_rows.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define N(array) (sizeof(array) / sizeof((array)[0]))

static const char *ask(const char *command, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, command, "", first, second) == 0, "%s: %s", command,
		      verbs.err.text);
	return verbs.text;
}

struct tally {
	enum sim_fault_kind kind;
	unsigned count;
};

static void count_entry(void *arg, const struct sdl_record_entry *e)
{
	struct tally *t = arg;
	struct sim_fault f;

	if (e->kind != SDL_REC_FAULT)
		return;
	sim_fault_parse(&f, e->payload, e->payload_len);
	t->count += f.kind == t->kind && (sim_fault_role(&f) == sim_fault_def(f.kind)->role);
}

static unsigned entries(enum sim_fault_kind kind)
{
	struct sim_reader *reader = sim_reader_new(verbs.host);
	struct tally t = { fault_logged_as(kind), 0 };

	sim_reader_read(reader, count_entry, &t);
	sim_reader_destroy(&reader);
	return t.count;
}

/* ---- what handles faults ---- */

START_TEST(a_strict_scenario_fails_on_an_event_from_before_the_fault)
{
	const struct fault_injection j = fault_injection(fault_row(_i));
	char *text;

	scenario_set_up();
	for (int placed = 0; placed <= !!(j.verb->where & SIM_FAULT); placed++) {
		ck_assert_int_gt(
			asprintf(&text,
				 "local c = cluster [[ %s ]]\n%s%s%s\n"
				 "expect(c:phone '1001', 'StationRegisterAck', within '10s') "
				 "advance '60s'",
				 fault_topology,
				 placed ? "c:at('ccm2:callmanager', 'StationKeepAlive', '" : "",
				 fault_spelled(&j, !placed), placed ? "')" : ""),
			0);
		scenario_ends(text, SIM_FAILED, 3, "before the fault at line 2");
		free(text);
	}
	scenario_tear_down();
}
END_TEST

START_TEST(the_report_draws_the_fault_at_its_target)
{
	const enum sim_fault_kind kind = fault_logged_as(fault_row(_i));
	const enum sim_fault_target target = sim_fault_def(kind)->target;
	struct sim_report_program programs[SIM_PROGRAMS_MAX];
	struct sim_report report = { .programs = programs, .records_n = 1 };
	const struct sdl_record *record;
	const struct sim_program *all;
	struct report_model m;
	unsigned drawn = 0;

	fault_cluster_up();
	fault_inject(fault_row(_i));
	verbs_advance(40);
	all = sim_host_programs(verbs.host, &report.programs_n);
	for (size_t i = 0; i < report.programs_n; i++)
		programs[i] = (struct sim_report_program){ all[i].node, all[i].app, all[i].name };
	record = all->record;
	report.records = &record;
	report_model_make(&m, &report);
	for (const struct report_fault *r = m.faults; r < m.faults + m.faults_n; r++) {
		const char *text = report_text(&m.names, r->text);
		struct sim_fault f;

		sim_fault_parse(&f, text, strlen(text));
		if (f.kind != kind)
			continue;
		drawn++;
		ck_assert_msg(r->verb != REPORT_START && r->verb != REPORT_THAW &&
				      r->verb != REPORT_HEAL && r->verb != REPORT_RESTORE,
			      "'%s' is drawn as a repair", text);
		ck_assert_msg((r->a_n > 0) == (target <= FAULT_ON_PAIR) &&
				      (r->b_n > 0) == (target == FAULT_ON_PAIR),
			      "'%s' is drawn at %u and %u programs", text, r->a_n, r->b_n);
	}
	ck_assert_msg(drawn, "%s is not in the report", sim_fault_def(kind)->name);
	report_model_free(&m);
	verbs_down();
}
END_TEST

/* crash_at is itself a fault at a signal, and a configuration change waits for its effect. */
START_TEST(the_fault_can_be_placed_at_a_signal)
{
	const enum sim_fault_kind kind = fault_row(_i);
	const struct fault_injection j = fault_injection(kind);
	const struct fault_injection at = { sim_verb(SIM_ON_CLUSTER, "at"),
					    { "ccm3:callmanager", "DaUnregisterInd",
					      fault_spelled(&j, false) } };
	const bool possible =
		kind != FAULT_CRASH && !(sim_fault_def(kind)->properties & FAULT_CONFIGURES);

	fault_cluster_up();
	ck_assert_msg((fault_run(&at) == 0) == possible, "%s: %s", at.args[2], verbs.err.text);
	if (possible) {
		ck_assert_uint_eq(entries(kind), 0);
		ask("reset", "SEPF", NULL);
		verbs_advance(10);
		ck_assert_msg(entries(kind) && !entries(FAULT_NOT_DONE), "'%s' was not injected",
			      at.args[2]);
	} else {
		ck_assert_ptr_nonnull(strstr(verbs.err.text, "is not a fault"));
	}
	verbs_down();
}
END_TEST

static enum state_standing standing_of(const char *device)
{
	struct state_explanation x = { .state = state_read(verbs.host, device) };

	state_explain_device(&x, device);
	state_explanation_free(&x);
	state_destroy(&x.state);
	return x.standing;
}

/* Whether anything precedes the title on a terminal. */
static bool status_shows_a_fault(void)
{
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "status", "", "height", "24", NULL), 0);
	return strncmp(verbs.text, "topology ", 9) != 0;
}

START_TEST(clear_faults_ends_the_fault_unless_it_is_a_configuration_change)
{
	const enum sim_fault_kind kind = fault_row(_i);
	const struct sim_fault_def *def = sim_fault_def(kind);
	const struct fault_injection again = fault_injection(kind);

	fault_cluster_up();
	fault_inject(kind);
	verbs_advance(40);
	ck_assert_msg(entries(kind), "%s was not logged", def->name);
	/* The overload has ended by itself in Code Red. */
	ck_assert_msg(status_shows_a_fault() == (def->end && kind != FAULT_OVERLOAD &&
						 !(def->properties & FAULT_CONFIGURES)),
		      "%s: %s", def->name, verbs.text);
	ask("clear_faults", NULL, NULL);
	ck_assert_msg(!status_shows_a_fault(), "%s: %s", def->name, verbs.text);
	for (size_t i = 0; i < sim_host_options(verbs.host)->topology->devices_n; i++)
		ck_assert_int_eq(
			standing_of(sim_host_options(verbs.host)->topology->devices[i].name),
			kind == FAULT_DEACTIVATE ? STANDING_AWAY : STANDING_HOME);
	if (!(def->properties & FAULT_CONFIGURES)) {
		const unsigned before = entries(kind);

		/* An overload has ended by itself in Code Red, and a path is no longer slow once it is healed. */
		if (def->end && def->end != kind && kind != FAULT_OVERLOAD)
			ck_assert_msg(entries(def->end), "%s was not ended by %s", def->name,
				      sim_fault_def(def->end)->name);
		verbs_advance(100);
		ck_assert_msg(entries(kind) == before, "%s goes on", def->name);
		ck_assert_msg(fault_run(&again) == 0, "%s: %s", def->name, verbs.err.text);
	}
	verbs_down();
}
END_TEST

/* ---- what shows their effect ---- */

static json_t *ask_json(const char *command, const char *first, const char *second)
{
	json_t *json = json_loads(ask(command, first, second), 0, NULL);

	ck_assert_msg(json, "%s: %s", command, verbs.text);
	return json;
}

/* The first element whose two members have those values; the second key may be NULL. */
static const json_t *row_with(const json_t *rows, const char *key, const char *value,
			      const char *key2, const char *value2)
{
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);

		if (!strcmp(sim_json_string(row, key), value) &&
		    (!key2 || !strcmp(sim_json_string(row, key2), value2)))
			return row;
	}
	return NULL;
}

/* Whether a line of the text begins with one string and contains another. */
static bool has_line(const char *text, const char *start, const char *part)
{
	for (const char *line = text; *line; line = strchr(line, '\n') + 1)
		if (!strncmp(line, start, strlen(start)) &&
		    memmem(line, strcspn(line, "\n"), part, strlen(part)))
			return true;
	return false;
}

static bool holds(const struct cluster_state *s, const struct state_program *server,
		  const char *device)
{
	STATE_EACH (station, s, device, ROLE_STATION)
		if (station->program == server && state_is_registered(station))
			return true;
	return false;
}

struct views {
	const char *fault;
	struct cluster_state *state;
	json_t *status, *risport, *perfmon, *chart;
	char *table, *metrics;
};

#define AGREES(view, shown, expected, subject, node)                                               \
	ck_assert_msg((shown) == (expected),                                                       \
		      "after %s, %s shows %lld for %s at %s instead of %lld", v->fault, view,      \
		      (long long)(shown), subject, node, (long long)(expected))

/* What the CallManager holds. A frozen one keeps its last known registrations in all of these. */
static void compare_lists(const struct views *v, const struct state_program *server,
			  const char *node, const char *device, const char *risdb)
{
	const json_t *own =
		row_with(json_object_get(v->status, "devices"), "name", device, NULL, NULL);
	const json_t *ris =
		row_with(json_object_get(v->risport, "rows"), "name", device, "node", node);
	const bool held = holds(v->state, server, device);
	bool elsewhere = false;

	STATE_EACH (station, v->state, device, ROLE_STATION)
		elsewhere |= station->program->source == SOURCE_ANSWER;
	AGREES("status --json",
	       row_with(json_object_get(own, "at"), "node", node, NULL, NULL) != NULL, held, device,
	       node);
	/* Difference: the table omits a last known registration once another node has the device. */
	AGREES("status", has_line(v->table, device, node),
	       held && (server->source == SOURCE_ANSWER || !elsewhere), device, node);
	/* Difference: an SRST router is not a node, so it has no RIS data, counters or metrics. */
	if (!risdb)
		return;
	AGREES("show risdb", has_line(risdb, device, ", reg, "), held, device, node);
	/* Difference: RisPort also lists past registrations, as UnRegistered. It has nothing
	 * for a node whose programs are all frozen, and reports that node as unreachable. */
	if (!json_is_true(json_object_get(
		    row_with(json_object_get(v->risport, "nodes"), "name", node, NULL, NULL),
		    "reachable"))) {
		ck_assert(server->state != SIM_READY && !ris);
		return;
	}
	AGREES("RisPort", !strcmp(sim_json_string(ris, "status"), "Registered"), held, device,
	       node);
}

static void compare_counts(const struct views *v, const struct state_program *server,
			   const char *node, long long held)
{
	static const char *const names[][2] = {
		{ "RegisteredHardwarePhones", "cisco_callmanager_registered_hardware_phones" },
		{ "RegisteredOtherStationDevices",
		  "cisco_callmanager_registered_other_station_devices" },
	};
	/* Difference: counters come from the program itself, so one that cannot be asked has none. */
	const long long expected = server->source == SOURCE_ANSWER ? held : -2;
	long long perfmon = 0, metrics = 0;

	for (size_t i = 0; i < N(names); i++) {
		const json_t *row = row_with(json_object_get(v->perfmon, "rows"), "name",
					     names[i][0], "node", node);
		char key[200];
		const char *at;

		snprintf(key, sizeof(key), "%s{node=\"%s\"} ", names[i][1], node);
		at = strstr(v->metrics, key);
		perfmon += row ? json_integer_value(json_object_get(row, "value")) : -1;
		metrics += at ? strtoll(at + strlen(key), NULL, 10) : -1;
	}
	AGREES("PerfMon", perfmon, expected, "all devices", node);
	AGREES("metrics", metrics, expected, "all devices", node);
}

static long long charted(const struct views *v, uint8_t node)
{
	const json_t *nodes = json_object_get(v->chart, "nodes"),
		     *samples = json_object_get(v->chart, "samples");

	for (size_t i = 0; i < json_array_size(nodes); i++)
		if (json_integer_value(json_array_get(json_array_get(nodes, i), 0)) == node)
			return json_integer_value(json_array_get(
				json_array_get(samples, json_array_size(samples) - 1), i + 1));
	return -1;
}

static void compare_server(const struct views *v, const struct state_program *server)
{
	const struct sim_topology *t = sim_host_options(verbs.host)->topology;
	const struct state_text node = state_node_name(v->state, server->node);
	char *risdb = NULL, phrase[300];
	long long held = 0, serving = 0;

	if (!srst_is_router(server->node)) /* a node without power has no command line */
		risdb = checked_strdup(verb_do(SIM_ON_CLUSTER, "platform", "", node.text,
					       "show risdb query phone cti") < 0
					       ? ""
					       : verbs.text);
	snprintf(phrase, sizeof(phrase), "has been registered on %s since", node.text);
	for (const struct sim_device *d = t->devices; d < t->devices + t->devices_n; d++) {
		const struct state_process *phone = state_next(v->state, NULL, d->name, ROLE_PHONE);
		/* Difference: why and the chart show service. That excludes a frozen CallManager, and a
		 * registration that the phone has abandoned. */
		const bool serves =
			holds(v->state, server, d->name) && server->state != SIM_FROZEN &&
			(!phone || (state_is_registered(phone) && phone->at == server->node));

		compare_lists(v, server, node.text, d->name, risdb);
		AGREES("why", strstr(ask("why", d->name, NULL), phrase) != NULL, serves, d->name,
		       node.text);
		for (const char *line = verbs.text; *line; line = strchr(line, '\n') + 1)
			ck_assert_msg(strcspn(line, "\n") <= 80, "a line is too long:\n%s",
				      verbs.text);
		held += holds(v->state, server, d->name);
		serving += serves;
	}
	if (risdb)
		compare_counts(v, server, node.text, held);
	AGREES("the chart", charted(v, server->node), serving, "all devices", node.text);
	free(risdb);
}

/* The facts that both sources have, one per line. */
static char *facts_of(const struct cluster_state *s)
{
	const struct sim_topology *t = sim_host_options(verbs.host)->topology;
	char *text;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	for (const struct state_program *p = s->programs; p; p = p->next) {
		fprintf(f, "%s %s %s %d:", p->name, sim_state_name(p->state),
			sim_fault_def(p->fault)->name, p->code_yellow);
		for (const struct state_program *to = s->programs; to; to = to->next)
			if (state_link(p, to) && state_link(p, to)->in_service)
				fprintf(f, " %s", to->name);
		fputc('\n', f);
		for (size_t i = 0; i < t->devices_n + 2; i++)
			STATE_EACH (view, s,
				    i < t->devices_n	? t->devices[i].name
				    : i == t->devices_n ? "ivr"
							: "ivr/1",
				    ROLE_ANY) {
				if (view->program != p || view->role == ROLE_OBSERVER)
					continue;
				fprintf(f, "  %s %s %s at %d", view->label, view->type, view->state,
					state_is_registered(view) ? view->at : 0);
				for (const struct state_call *c = view->calls;
				     c && view->role == ROLE_STATION; c = c->next)
					fprintf(f, ", %s %s %d %s %s", c->id, c->gci, c->state,
						c->line, c->party);
				fputc('\n', f);
			}
	}
	fclose(f);
	return text;
}

static void add_to_chart(void *chart, const struct sdl_record_entry *e)
{
	report_chart_add(chart, e);
}

static void compare_views(enum sim_fault_kind kind)
{
	struct views v = { .fault = sim_fault_def(kind)->name,
			   .state = state_read(verbs.host, NULL) };
	struct cluster_state *logged =
		state_at(verbs.host, 0, sim_host_now(verbs.host), NULL, NULL);
	struct sim_reader *reader = sim_reader_new(verbs.host);
	struct report_chart *chart = report_chart_new();
	char *asked = facts_of(v.state), *from_log = facts_of(logged);

	if (strcmp(asked, from_log) != 0)
		fprintf(stderr, "the programs:\n%s\nthe log:\n%s", asked, from_log);
	ck_assert_msg(!strcmp(asked, from_log), "after %s, the log disagrees with the programs",
		      v.fault);
	sim_reader_read(reader, add_to_chart, chart);
	v.chart = report_chart_json(chart, 0);
	v.status = ask_json("status", "true", NULL);
	v.risport = ask_json("live", "devices", NULL);
	v.perfmon = ask_json("live", "counters", NULL);
	v.table = checked_strdup(ask("status", NULL, NULL));
	v.metrics = checked_strdup(ask("metrics", NULL, NULL));
	for (const struct state_program *p = v.state->programs; p; p = p->next)
		if (p->app == SDL_APP_CALLMANAGER && p->fault != FAULT_REMOVE)
			compare_server(&v, p);
	json_decref(v.status);
	json_decref(v.risport);
	json_decref(v.perfmon);
	json_decref(v.chart);
	free(v.table);
	free(v.metrics);
	free(asked);
	free(from_log);
	report_chart_destroy(&chart);
	sim_reader_destroy(&reader);
	state_destroy(&logged);
	state_destroy(&v.state);
}

/* Before anybody has noticed, after the first reactions, and after the slowest timers. */
START_TEST(all_views_agree_after_the_fault_except_where_they_are_meant_to_differ)
{
	static const int seconds[] = { 1, 11, 139 };

	fault_cluster_up();
	fault_inject(fault_row(_i));
	for (size_t i = 0; i < N(seconds); i++) {
		verbs_advance(seconds[i]);
		compare_views(fault_row(_i));
	}
	verbs_down();
}
END_TEST

START_TEST(ctf_09_all_views_agree_while_a_port_waits_for_its_lost_ctimanager)
{
	fault_cluster_up();
	ask("kill", "ccm1:ctimanager", NULL);
	ask("kill", "ccm3:ctimanager", NULL);
	verbs_advance(1);
	ck_assert(has_line(ask("status", NULL, NULL), "PORT", "owner_alive"));
	compare_views(FAULT_KILL);
	ask("freeze", "ccm2", NULL);
	compare_views(FAULT_FREEZE);
	verbs_down();
}
END_TEST

static void note_move(void *arg, const struct state_process *p, enum state_phase before)
{
	(void)before;
	if (p->role == ROLE_STATION && !strcmp(p->label, "SEPC"))
		fprintf(arg, "%s %s;", state_is_registered(p) ? "on" : "off", p->program->name);
}

START_TEST(the_log_gives_the_state_at_any_time_and_the_changes_between_two_times)
{
	int64_t at[3];
	struct cluster_state *s;
	char *changes;
	size_t size;
	FILE *f = checked_memstream(&changes, &size);

	fault_cluster_up();
	for (int i = 0; i < 3; i++) {
		at[i] = sim_host_now(verbs.host);
		verbs_advance(1);
		ask(i == 1 ? "start" : "kill", "ccm2:callmanager", NULL);
		verbs_advance(i == 1 ? 185 : 5); /* the start time, and a SIP phone's next poll */
	}
	for (int i = 0; i < 3; i++) {
		s = state_at(verbs.host, at[0], at[i], i == 1 ? note_move : NULL, f);
		ck_assert_str_eq(state_server(s, "SEPC")->program->name,
				 i == 1 ? "ccm3:callmanager" : "ccm2:callmanager");
		ck_assert_int_eq(state_program_at(s, 2, SDL_APP_CALLMANAGER)->fault,
				 i == 1 ? FAULT_KILL : FAULT_NONE);
		ck_assert_int_eq(state_next(s, NULL, "PORT", ROLE_OBSERVER)->at, i == 1 ? 3 : 2);
		state_destroy(&s);
	}
	fclose(f);
	ck_assert_str_eq(changes, "off ccm2:callmanager;on ccm3:callmanager;");
	free(changes);
	verbs_down();
}
END_TEST

/* ---- the table itself ---- */

static void last_entry(void *arg, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_FAULT)
		snprintf(arg, SIM_NOTE_SIZE, "%.*s", (int)e->payload_len, e->payload);
}

START_TEST(each_entry_is_read_as_it_was_written)
{
	static const char *const names[] = { "ccm1", "app:a-b_c", "x", "branch:srst",
					     "127.1.0.90:5060" };
	struct sim_reader *reader;
	uint32_t random = 7;

	verbs_up();
	reader = sim_reader_new(verbs.host);
	for (unsigned i = 0; i < 20 * FAULT_KINDS; i++) {
		struct sim_fault in = { .kind = 1 + i % (FAULT_KINDS - 1) }, out;
		const struct sim_fault_def *def = sim_fault_def(in.kind);
		const char *value = def->values;
		char line[SIM_NOTE_SIZE];

		random = random * 1664525 + 1013904223;
		in.a = def->target < FAULT_ON_DATABASE ? names[(random >> 8) % N(names)] : NULL;
		in.b = def->target == FAULT_ON_PAIR || def->target == FAULT_ON_SERVICE
			       ? names[(random >> 16) % N(names)]
			       : NULL;
		for (size_t k = 0; value && (value = strstr(value, "%lld")); k++, value++)
			in.values[k] = ((long long)random - INT32_MAX) >> k;
		sim_fault_write(verbs.host, &in);
		sim_reader_read(reader, last_entry, line);
		sim_fault_parse(&out, line, strlen(line));
		ck_assert_msg(out.kind == in.kind && !strcmp(out.a, in.a ? in.a : "") &&
				      !strcmp(out.b, in.b ? in.b : "") &&
				      !memcmp(in.values, out.values, sizeof(in.values)),
			      "'%s' is misread", line);
	}
	sim_reader_destroy(&reader);
	verbs_down();
}
END_TEST

/* The lines are those that version 0.2.0 logs. */
START_TEST(released_entries_keep_their_meaning)
{
	static const struct {
		const char *line;
		enum sim_fault_kind kind;
		enum sim_fault_role role;
		const char *a, *b;
	} lines[] = {
		{ "slow ccm1:callmanager phones 200 ms", FAULT_SLOW, FAULT_BEGINS,
		  "ccm1:callmanager", "phones" },
		{ "slow ccm1:callmanager phones 0 ms", FAULT_SLOW, FAULT_ENDS, "ccm1:callmanager",
		  "phones" },
		{ "skew phones -20000 ppm", FAULT_SKEW, FAULT_BEGINS, "phones", "" },
		{ "noise 0% lost, 0% duplicated, 5% late", FAULT_NOISE, FAULT_BEGINS, "", "" },
		{ "noise 0% lost, 0% duplicated, 0% late", FAULT_NOISE, FAULT_ENDS, "", "" },
		{ "set service/ccm3/ctimanager off", FAULT_DEACTIVATE, FAULT_BEGINS, "ccm3",
		  "ctimanager" },
		{ "set service/ccm3/ctimanager on", FAULT_ACTIVATE, FAULT_ENDS, "ccm3",
		  "ctimanager" },
		{ "set pool/devices g2", FAULT_SET, FAULT_INFORMS, "pool/devices g2", "" },
		{ "killed ccm1", FAULT_NONE, FAULT_INFORMS, "ccm1", "" },
		{ "", FAULT_NONE, FAULT_INFORMS, "", "" },
	};

	for (size_t i = 0; i < N(lines); i++) {
		struct sim_fault f;

		sim_fault_parse(&f, lines[i].line, strlen(lines[i].line));
		ck_assert_msg(f.kind == lines[i].kind && sim_fault_role(&f) == lines[i].role &&
				      !strcmp(f.a, lines[i].a) && !strcmp(f.b, lines[i].b),
			      "'%s' is misread", lines[i].line);
	}
}
END_TEST

START_TEST(each_fault_command_has_a_row_and_each_row_its_command)
{
	const struct sim_verb *all;

	for (size_t i = 0, n = sim_verbs(&all); i < n; i++)
		ck_assert_msg(!(all[i].where & SIM_FAULT) || sim_verb_fault(&all[i]),
			      "%s has no row", all[i].name);
	for (enum sim_fault_kind kind = FAULT_NONE; kind < FAULT_KINDS; kind++)
		ck_assert_msg(!*sim_fault_command(kind) ||
				      sim_verb(SIM_ON_CLUSTER, sim_fault_command(kind)),
			      "there is no command %s", sim_fault_command(kind));
}
END_TEST

static void document(FILE *f)
{
	static const char *const targets[] = { "",
					       "programs",
					       "a CallManager",
					       "a service",
					       "a node",
					       "two sides",
					       "a site",
					       "a phone, gateway or media resource",
					       "a directory server",
					       "the database",
					       "SIP datagrams" };
	static const char *const effects[] = { "ends programs at once",
					       "ends programs gracefully",
					       "suspends programs",
					       "loses messages",
					       "delays messages",
					       "divides the cluster",
					       "holds back configuration changes",
					       "changes the configuration",
					       "closes a connection",
					       "makes clocks and timers run fast or slow" };

	fputs("| Fault | Target | Effect | Ended by |\n|---|---|---|---|\n", f);
	for (int i = 0; fault_row(i); i++) {
		const enum sim_fault_kind kind = fault_row(i);
		const struct sim_fault_def *def = sim_fault_def(kind);
		const struct sim_verb *verb = sim_verb(SIM_ON_CLUSTER, sim_fault_command(kind));
		const char *comma = "";

		fprintf(f, "| `%s`%s | %s | ", verb ? verb->name : def->name,
			!verb			 ? " (no command)"
			: verb->where & SIM_REAL ? ""
						 : " (virtual time only)",
			targets[def->target]);
		for (size_t bit = 0; bit < N(effects); bit++)
			if (def->properties >> bit & 1) {
				fprintf(f, "%s%s", comma, effects[bit]);
				comma = ", ";
			}
		/* The command's summary, in the third person and without its period. */
		if (!def->properties) {
			const char *rest = strchr(verb->help, ' ');

			fprintf(f, "%c%.*ss%.*s", verb->help[0] | 0x20,
				(int)(rest - verb->help) - 1, verb->help + 1, (int)strlen(rest) - 1,
				rest);
		}
		fprintf(f,
			def->end == kind ? " | `%s` with 0 |\n"
			: def->end	 ? " | `%s` |\n"
					 : " | %s|\n",
			sim_fault_command(def->end));
	}
}

START_TEST(the_manual_has_the_table)
{
	static char page[200000];
	FILE *f = fopen("docs/reference/scenarios.md", "re");
	char *table;
	size_t size;

	ck_assert_msg(f && fread(page, 1, sizeof(page) - 1, f),
		      "run from the sources' top directory");
	fclose(f);
	f = checked_memstream(&table, &size);
	document(f);
	fclose(f);
	ck_assert_msg(
		strstr(page, table),
		"the table of faults in docs/reference/scenarios.md is out of date; run make docs");
	free(table);
}
END_TEST

int main(int argc, char **argv)
{
	int faults = 0;

	while (fault_row(faults))
		faults++;
	const struct suite_case cases[] = {
		SUITE_LOOP(a_strict_scenario_fails_on_an_event_from_before_the_fault, 0, faults),
		SUITE_LOOP(the_report_draws_the_fault_at_its_target, 0, faults),
		SUITE_LOOP(the_fault_can_be_placed_at_a_signal, 0, faults),
		SUITE_LOOP(clear_faults_ends_the_fault_unless_it_is_a_configuration_change, 0,
			   faults),
		SUITE_LOOP(all_views_agree_after_the_fault_except_where_they_are_meant_to_differ, 0,
			   faults),
		SUITE_CASE(ctf_09_all_views_agree_while_a_port_waits_for_its_lost_ctimanager),
		SUITE_CASE(the_log_gives_the_state_at_any_time_and_the_changes_between_two_times),
		SUITE_CASE(each_entry_is_read_as_it_was_written),
		SUITE_CASE(released_entries_keep_their_meaning),
		SUITE_CASE(each_fault_command_has_a_row_and_each_row_its_command),
		SUITE_CASE(the_manual_has_the_table),
	};

	if (argc > 1 && !strcmp(argv[1], "--document")) {
		document(stdout);
		return 0;
	}
	return suite_main(argc, argv, "cluster/test_fault_table", cases, N(cases));
}
