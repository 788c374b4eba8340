/* After each row of the fault table, and after its repair, the map in a browser shows what the programs say.
 *
 * The cluster runs in this process. The map gets its film, which follows the event log, in parts as the
 * console does. The expected values come from asking the programs, and from the explanations of
 * `rehome why`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/wan.h"
#include "sim/state/explain.h"
#include "sim/state/film.h"
#include "sim/state/state.h"
#include "sim/topology/topology.h"
#include "sim/topology/trunk_place.h"
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/fault_rows.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static uint64_t next; /* the part of the film that the page lacks */
static char row[60];
/* The page gets all statements for a row at once, so that it renders no frames between them. */
static FILE *script;

/* ---- what the programs say, in the format of mapFacts() ---- */

static const char *node_name(uint8_t node)
{
	const struct sim_topology *t = sim_host_options(verbs.host)->topology;

	return !node ? "-"
	       : srst_is_router(node)
		       ? sim_host_program_at(verbs.host, node, SDL_APP_CALLMANAGER)->name
		       : t->nodes[node - 1].name;
}

static void describe_device(json_t *facts, const struct cluster_state *s,
			    const struct sim_device *d)
{
	const struct sim_topology *t = sim_host_options(verbs.host)->topology;
	const struct state_process *phone = state_next(s, NULL, d->name, ROLE_PHONE);
	const struct state_process *own =
		phone ? phone : state_next(s, NULL, d->name, ROLE_CONTROLLER);
	const struct state_process *station = NULL;
	const struct state_process *server = phone ? NULL : state_server(s, d->name);
	const uint8_t at = server ? server->at : own && state_is_registered(own) ? own->at : 0;
	const char *call = "";

	STATE_EACH (p, s, d->name, ROLE_STATION)
		if (p->at == at && p->program->state != SIM_DOWN && state_is_registered(p))
			station = p;
	if (station && station->calls)
		call = station->calls->state == CTI_CALL_STATE__CONNECTED ? " connected"
									  : " disconnected";
	else if (phone && (phone->details->busy || phone->phase == PHASE_PRESERVED))
		call = " preserved";
	/* A port has no view of its own. A frozen CallManager has it until its CTIManager gives up. */
	json_array_append_new(
		facts,
		json_sprintf(
			"device %s in %s at %s%s", d->name,
			sim_site_name(t, sim_site_of_pool(t, d->pool,
							  &(const struct sim_site_pool *){ NULL })),
			node_name(phone || station ? at : 0), call));
}

static void describe_program(json_t *facts, const struct cluster_state *s,
			     const struct state_program *p)
{
	uint8_t at = 0;

	if (p->is->removed || p->app == SDL_APP_PHONES)
		return;
	json_array_append_new(facts,
			      json_sprintf("program %s %s", p->name, sim_state_name(p->state)));
	if (p->app != SDL_APP_CTI)
		return;
	STATE_EACH (provider, s, NULL, ROLE_PROVIDER)
		if (provider->program == p && p->state == SIM_READY &&
		    state_is_registered(provider))
			at = provider->at;
	json_array_append_new(facts, json_sprintf("provider %s at %s", p->name, node_name(at)));
}

static char *facts_of_programs(void)
{
	const struct sim_topology *t = sim_host_options(verbs.host)->topology;
	struct cluster_state *s = state_read(verbs.host, NULL);
	json_t *facts = json_array();
	char *text;

	for (size_t i = 0; i < t->devices_n; i++)
		describe_device(facts, s, &t->devices[i]);
	for (const struct state_program *p = s->programs; p; p = p->next)
		describe_program(facts, s, p);
	for (unsigned site = 1; site <= t->sites_n; site++)
		json_array_append_new(
			facts,
			json_sprintf("wan %s %s", sim_site_name(t, site),
				     sim_wan_link(verbs.host, site)->failed ? "down" : "up"));
	text = json_dumps(facts, JSON_COMPACT);
	json_decref(facts);
	state_destroy(&s);
	return text;
}

/* ---- what `rehome why` says, in the format of wordProblems() ---- */

/* Frees the explanation. */
static void add_explanation(json_t *all, const char *name, struct state_explanation *x)
{
	static const char *const standings[] = { "home", "away", "out" };
	json_t *reasons = json_array();

	for (const struct state_reason *r = x->reasons; r; r = r->next)
		json_array_append_new(reasons,
				      json_pack("{s:s, s:s*, s:f, s:s*}", "text", r->text, "brief",
						r->brief, "until", (double)r->until_ns / 1e6,
						"actor", r->actor ? r->actor->name : NULL));
	json_array_append_new(all, json_pack("{s:s, s:s, s:i, s:o}", "name", name, "standing",
					     standings[x->standing], "server",
					     x->server ? x->server->node : 0, "reasons", reasons));
	state_explanation_free(x);
}

static char *explanations(void)
{
	const struct sim_topology *t = sim_host_options(verbs.host)->topology;
	struct cluster_state *s = state_read(verbs.host, NULL);
	json_t *all = json_array();
	struct state_explanation x;
	char *text;

	for (size_t i = 0; i < t->devices_n; i++) {
		x = (struct state_explanation){ .state = s };
		state_explain_device(&x, t->devices[i].name);
		add_explanation(all, t->devices[i].name, &x);
	}
	for (size_t i = 0; i < t->gateways_n; i++) {
		x = (struct state_explanation){ .state = s };
		state_explain_gateway(&x, t->gateways[i].name);
		add_explanation(all, t->gateways[i].name, &x);
	}
	for (struct state_program *p = s->programs; p; p = p->next) {
		if (p->is->removed || p->app == SDL_APP_PHONES)
			continue;
		x = (struct state_explanation){ .state = s };
		if (p->app == SDL_APP_CTI)
			state_explain_application(&x, p);
		else
			state_explain_program(&x, p);
		add_explanation(all, p->name, &x);
	}
	text = json_dumps(all, JSON_COMPACT);
	json_decref(all);
	state_destroy(&s);
	return text;
}

/* ---- the page ---- */

/* With `keep`, the page returns to this moment later. Words are compared only when no signals are on
 * their way: `why` knows of a command before the programs do. */
static void compare(const char *moment, bool keep, bool words)
{
	char *part = sim_film_json(sim_film(verbs.host, true), next), *facts = facts_of_programs();
	char *why = words ? explanations() : checked_strdup("[]");

	next = strtoull(strstr(part, "\"next\":") + strlen("\"next\":"), NULL, 10);
	fprintf(script, "compare('%s', %s, %s, %s, %d);", moment, part, facts, why, keep);
	free(part);
	free(facts);
	free(why);
}

/* At once, before anybody has noticed, after the first reactions, and after the slower timers. No moment
 * is exactly 60 s after a start: the log then has a program as ready just before it says so itself. */
static void compare_over_time(const char *event)
{
	static const int seconds[] = { 0, 1, 11, 49, 290 };
	char moment[60];
	int sum = 0;

	for (size_t i = 0; i < sizeof(seconds) / sizeof(seconds[0]); i++) {
		verbs_advance(seconds[i]);
		snprintf(moment, sizeof(moment), "%d s after the %s", sum += seconds[i], event);
		compare(moment, i == 1, i > 0);
	}
	verbs_advance(1);
}

/* Returns false if the fault has no command of its own to end it, or has ended by itself. */
static bool repair(enum sim_fault_kind kind)
{
	const struct sim_fault_def *def = sim_fault_def(kind);
	struct fault_injection j;

	if (!def->end || def->end == kind || kind == FAULT_OVERLOAD)
		return false;
	j = fault_injection(def->end);
	if (def->target == FAULT_ON_NODE)
		j.args[0] = fault_injection(kind).args[0];
	ck_assert_msg(fault_run(&j) == 0, "%s: %s", fault_spelled(&j, false), verbs.err.text);
	return true;
}

static char *statements;
static size_t statements_size;

static void does(const char *command, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, command, "", first, second) == 0, "%s: %s", row,
		      verbs.err.text);
}

static void begin_row(const char *name, const char *target)
{
	snprintf(row, sizeof(row), "%s %s", name, target);
	fault_cluster_up();
	does("administer", "add gateway mgcp MGCP --pool hq", NULL);
	does("administer", "add gateway h323 H.323 --pool far", NULL);
	verbs_advance(5);
	next = 0;
	script = checked_memstream(&statements, &statements_size);
	fprintf(script, "window.row = '%s', window.reel = new Film(), window.moments = [];", row);
	compare("before", true, true);
	fputs("window.healthy = mapLook();", script);
	verbs_advance(1);
}

static void end_row(enum sim_fault_kind logged)
{
	does("clear_faults", NULL, NULL);
	compare("after clear_faults", true, true);
	fputs("expectNothing('going back', moments.reverse().map(differences).find(d => d));",
	      script);
	fprintf(script, "expectNothing('at the fault', concealed('%s', '%s'))",
		sim_fault_def(logged)->name, sim_fault_def(logged)->wording);
	fclose(script);
	browser_ask(statements);
	free(statements);
	verbs_down();
}

static void play(enum sim_fault_kind kind)
{
	begin_row(sim_fault_def(kind)->name, "");
	fault_inject(kind);
	compare_over_time("fault");
	if (repair(kind))
		compare_over_time("repair");
	end_row(fault_logged_as(kind));
}

/* The rows of the table strike a CallManager. These strike the application's side. */
static void play_other_targets(void)
{
	static const struct {
		enum sim_fault_kind kind;
		const char *target, *peer;
	} others[] = {
		{ FAULT_CUT, "ccm1", "ccm2" },	   { FAULT_CUT, "app:ivr", "ccm1" },
		{ FAULT_KILL, "ccm1", NULL },	   { FAULT_FREEZE, "ccm1:ctimanager", NULL },
		{ FAULT_FREEZE, "app:ivr", NULL }, { FAULT_POWER_OFF, "ccm1", NULL },
	};

	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++) {
		begin_row(sim_fault_def(others[i].kind)->name, others[i].target);
		does(sim_fault_command(others[i].kind), others[i].target, others[i].peer);
		compare_over_time("fault");
		end_row(others[i].kind);
	}
}

static const char functions[] =
	"window.problems = '';"
	"function expectNothing(moment, found) {"
	"  if (found) problems += `${row}, ${moment}: ${found}\\n` }"
	"function compare(name, part, facts, why, keep) {"
	"  reel.add(part), player.load(reel, reel.start, reel.now);"
	"  const moment = [reel.now, facts, why];"
	"  if (keep) moments.push(moment);"
	"  expectNothing(name, differences(moment)) }"
	"function differences([t, expected, why]) { player.goTo(t); const shown = mapFacts();"
	"  return [...shown.filter(f => !expected.includes(f)).map(f => 'shows ' + f),"
	"    ...expected.filter(f => !shown.includes(f)).map(f => 'lacks ' + f),"
	"    ...wordProblems(why)].join('; ') }"
	"function concealed(fault, wording) {"
	"  const mark = reel.marks.find(m => m.fault === fault && m.role === 'begins');"
	"  if (!mark) return 'the film has no mark';"
	"  player.goTo(reel.beats.find(beat => beat.fault && beat.end >= mark.t).end);"
	"  const said = player.captionLines().join().replace(/ were /g, ' was ');"
	"  return !said.includes(wording) ? 'the caption is: ' + said :"
	"    !document.querySelector('.track .fault') ? 'the timeline has no fault' :"
	"    !$('caption').firstChild.textContent ? 'the caption has no cause' :"
	"    mapLook() === healthy ? 'the map looks healthy' : '' }";

/* The rows share one browser. Any report has the map's scripts. */
START_TEST(the_map_equals_the_programs_after_each_fault_and_its_repair)
{
	char path[200];
	const char *problems;

	rehome_write("empty.lua", "assert(cluster [[ return { nodes = { 'ccm1' } } ]])");
	ck_assert_int_eq(rehome_run("run empty.lua --report r"), 0);
	snprintf(path, sizeof(path), "%s/r/empty-virtual-1/report.html", rehome_place);
	browser_open(path);
	console_page_add_checks();
	browser_ask(functions);
	/* The other sections would add to each layout. */
	browser_ask("document.querySelector('main').remove()");
	ck_assert(fault_row(0));
	for (int i = 0; fault_row(i); i++)
		play(fault_row(i));
	play_other_targets();
	problems = browser_ask("problems");
	fputs(problems, stdout);
	ck_assert_msg(!*problems, "%.3000s", problems);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(the_map_equals_the_programs_after_each_fault_and_its_repair,
				console_page_set_up, console_page_tear_down),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_map_faults", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
