/* After each row of the fault table, and after its repair, the map in a browser shows what the programs say.
 *
 * The cluster runs in this process. The map gets its film, which follows the event log, in parts as the
 * console does. The expected values come from asking the programs. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/wan.h"
#include "sim/state/film.h"
#include "sim/state/state.h"
#include "sim/topology/topology.h"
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
		if (provider->program == p && state_is_registered(provider))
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

/* ---- the page ---- */

/* With `keep`, the page returns to this moment later. */
static void compare(const char *moment, bool keep)
{
	char *part = sim_film_json(sim_film(verbs.host, true), next), *facts = facts_of_programs();

	next = strtoull(strstr(part, "\"next\":") + strlen("\"next\":"), NULL, 10);
	fprintf(script, "compare('%s', %s, %s, %d);", moment, part, facts, keep);
	free(part);
	free(facts);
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
		compare(moment, i == 1);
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

static void play(enum sim_fault_kind kind, bool realistic)
{
	const struct sim_fault_def *logged = sim_fault_def(fault_logged_as(kind));
	char *text;
	size_t size;

	snprintf(row, sizeof(row), "%s%s", sim_fault_def(kind)->name,
		 realistic ? " (realistic)" : "");
	fault_cluster_up(realistic);
	next = 0;
	script = checked_memstream(&text, &size);
	fprintf(script, "window.row = '%s', window.reel = new Film(), window.moments = [];", row);
	compare("before", true);
	fputs("window.healthy = mapLook();", script);
	verbs_advance(1);
	fault_inject(kind);
	compare_over_time("fault");
	if (repair(kind))
		compare_over_time("repair");
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, "clear_faults", "", NULL, NULL) == 0, "%s: %s", row,
		      verbs.err.text);
	compare("after clear_faults", true);
	fputs("expectNothing('going back', moments.reverse().map(differences).find(d => d));",
	      script);
	fprintf(script, "expectNothing('at the fault', concealed('%s', '%s'))", logged->name,
		logged->wording);
	fclose(script);
	browser_ask(text);
	free(text);
	verbs_down();
}

static const char functions[] =
	"window.problems = '';"
	"function expectNothing(moment, found) {"
	"  if (found) problems += `${row}, ${moment}: ${found}\\n` }"
	"function compare(name, part, facts, keep) {"
	"  reel.add(part), player.load(reel, reel.start, reel.now);"
	"  const moment = [reel.now, facts];"
	"  if (keep) moments.push(moment);"
	"  expectNothing(name, differences(moment)) }"
	"function differences([t, expected]) { player.goTo(t); const shown = mapFacts();"
	"  return [...shown.filter(f => !expected.includes(f)).map(f => 'shows ' + f),"
	"    ...expected.filter(f => !shown.includes(f)).map(f => 'lacks ' + f)].join('; ') }"
	"function concealed(fault, wording) {"
	"  const mark = reel.marks.find(m => m.fault === fault && m.role === 'begins');"
	"  if (!mark) return 'the film has no mark';"
	"  player.goTo(reel.beats.find(beat => beat.fault && beat.end >= mark.t).end);"
	"  const said = $('caption').textContent.replace(/ were /g, ' was ');"
	"  return !said.includes(wording) ? 'the caption is: ' + said :"
	"    !document.querySelector('.track .fault') ? 'the timeline has no fault' :"
	"    mapLook() === healthy ? 'the map looks healthy' : '' }";

/* The rows share one browser. Any report has the map's scripts. */
START_TEST(the_map_equals_the_programs_after_each_fault_and_its_repair)
{
	char path[200];
	const char *problems;

	rehome_write("empty.lua", "cluster [[ return { nodes = { 'ccm1' } } ]]");
	ck_assert_int_eq(rehome_run("run empty.lua --report r"), 0);
	snprintf(path, sizeof(path), "%s/r/empty-virtual-1/report.html", rehome_place);
	browser_open(path);
	console_page_add_checks();
	browser_ask(functions);
	/* The other sections would add to each layout. */
	browser_ask("document.querySelector('main').remove()");
	ck_assert(fault_row(0));
	for (int i = 0; fault_row(i); i++)
		play(fault_row(i), _i);
	problems = browser_ask("problems");
	fputs(problems, stdout);
	ck_assert_msg(!*problems, "%.3000s", problems);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ "the_map_equals_the_programs_after_each_fault_and_its_repair",
		  the_map_equals_the_programs_after_each_fault_and_its_repair, console_page_set_up,
		  console_page_tear_down, .loop_to = 2 },
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_map_faults", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
