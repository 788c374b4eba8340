/* The survival table of `rehome audit`, compared with the calls that the scoreboard places. */
#include <stdlib.h>
#include <string.h>

#include "sim/state/film_private.h"
#include "sim/verb/scoreboard.h"
#include "tests/lib/audit.h"
#include "tests/lib/browser.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define SEEDS	 6
#define SETTLE_S 600

static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"has() { grep -q -e \"$2\" \"$1\" || { cat \"$1\"; false; }; }\n"
	"fails() { if rehome run --no-report --host=virtual \"$1\" >said 2>&1; then false; fi; "
	"has said \"$2\"; }\n"
	"passes() { rehome run --no-report --host=virtual \"$1\"; }\n";

/* ---- the scoreboard ---- */

/* The calls of each score, after the fault, which may be NULL. */
static json_t *place_calls(const char *source, const json_t *fault)
{
	json_t *scores = json_object(), *film;
	const json_t *changes;
	json_int_t thing = 0;
	char *text;

	verbs_up_on(source);
	verbs_advance(60);
	if (fault) {
		void *argument = json_object_iter(json_object_get(fault, "args"));

		ck_assert_msg(verb_typed(SIM_ON_CLUSTER, audit_text(fault, "verb"), "",
					 json_object_iter_key(argument),
					 json_string_value(json_object_iter_value(argument)),
					 NULL) == 0,
			      "%s", verbs.err.text);
		verbs_advance(SETTLE_S);
	}
	sim_scoreboard_keep(verbs.host, SIM_SCORE_ALL);
	sim_scoreboard_update(verbs.host, true);
	film = json_loads(text = sim_film_json(sim_film(verbs.host, false), 0), 0, NULL);
	changes = json_object_get(film, "changes");
	for (size_t i = 0; i < json_array_size(changes); i += 3) {
		const size_t value = (size_t)json_integer_value(json_array_get(changes, i + 2));
		const json_t *is;

		thing += json_integer_value(json_array_get(changes, i + 1));
		is = json_array_get(json_object_get(film, "things"), (size_t)thing);
		if (!strcmp(json_string_value(json_array_get(is, 0)), "score"))
			json_object_set(scores, json_string_value(json_array_get(is, 1)),
					json_array_get(json_object_get(film, "values"), value));
	}
	json_decref(film);
	free(text);
	verbs_down();
	return scores;
}

/* The phones whose call fails after the fault, but not before. `before` may be NULL. */
static long long count_lost(const json_t *before, const json_t *after, const char *key,
			    const char *site)
{
	char name[200];
	long long n = 0;

	snprintf(name, sizeof(name), "%s %s", key, site);
	AUDIT_EACH (call, after, name) {
		const json_t *old = audit_member(before, name, "from", audit_text(call, "from"));

		if (json_is_false(json_object_get(call, "works")) &&
		    !json_is_false(json_object_get(old, "works")))
			n += audit_number(call, "phones");
	}
	return n;
}

static bool is_srst_unknown(const json_t *result, const char *site)
{
	return audit_lists(json_object_get(audit_member(result, "checks", "name", "srst-calls"),
					   "not_checked"),
			   site);
}

/* The scoreboard says no to a call that an application's number forwards. `before` is NULL for the
 * healthy cluster. */
static void compare(const json_t *result, const json_t *ability, const json_t *cell,
		    const json_t *before, const json_t *after, const char *where)
{
	const bool app = audit_is(ability, "kind", "application");
	const bool fails = audit_is(cell, "result", "lost") || audit_is(cell, "word", "Forwarded");
	char *shown = json_dumps(cell, 0);
	const json_t *table = json_object_get(result, "survival");
	bool doubt = false; /* the table does not know which phones could call before */
	long long lost = 0;
	char key[100];

	AUDIT_EACH (healthy, json_object_get(table, "healthy"), "cells")
		if (json_array_get(json_object_get(table, "abilities"), healthy_index) == ability)
			doubt = audit_is(healthy, "result", "not_checked");
	snprintf(key, sizeof(key), "%s%s", app ? "app:" : "", audit_text(ability, "key"));
	AUDIT_EACH (site, result, "sites") {
		const char *name = audit_text(site, "name");
		const bool named = audit_lists(json_object_get(cell, "sites"), name);
		const long long n =
			count_lost(doubt && named && fails ? NULL : before, after, key, name);

		ck_assert_msg(fails && named
				      ? n > 0
				      : n <= 0 || (fails && (app || is_srst_unknown(result, name))),
			      "%s, %s at %s: %lld phones lose it, but the cell is %.400s\n%.1500s",
			      where, key, name, n, shown,
			      json_dumps(json_object_get(after, json_string_value(json_sprintf(
									"%s %s", key, name))),
					 0));
		if (named && audit_is(cell, "word", "Local") && audit_size(cell, "sites") == 1)
			ck_assert_msg(count_lost(NULL, after, "sites", name) > 0 ||
					      audit_size(result, "sites") == 1,
				      "%s: %s can call other sites", where, name);
		lost += fails && named ? n : 0;
	}
	ck_assert_msg(!fails || (app ? lost >= audit_number(cell, "phones")
				     : lost == audit_number(cell, "phones")),
		      "%s, %s: %lld phones lose it, but the cell is %.400s", where, key, lost,
		      shown);
	free(shown);
}

/* Returns the number of cells that it has compared. Applications that only the audit runs are left out. */
static size_t compare_table(const char *source)
{
	json_t *result, *healthy = place_calls(source, NULL);
	const json_t *table;
	const bool apps = !strstr(source, ".db");
	size_t compared = 0;

	rehome_script(functions,
		      "rehome audit \"$SOURCE\" --json --no-report >audit.json || test $? = 1\n");
	result = json_load_file("audit.json", 0, NULL);
	table = json_object_get(result, "survival");
	for (size_t i = 0; i <= audit_size(table, "failures"); i++) {
		const json_t *f = i ? json_array_get(json_object_get(table, "failures"), i - 1)
				    : json_object_get(table, "healthy");
		const json_t *fault = json_object_get(f, "fault");
		json_t *after;

		if (json_is_null(fault))
			continue;
		after = fault ? place_calls(source, fault) : json_incref(healthy);
		AUDIT_EACH (cell, f, "cells") {
			const json_t *ability =
				json_array_get(json_object_get(table, "abilities"), cell_index);

			if (audit_is(cell, "result", "not_checked") ||
			    audit_is(cell, "besides", "not_checked") ||
			    (!apps && audit_is(ability, "kind", "application")))
				continue;
			compare(result, ability, cell, i ? healthy : NULL, after,
				audit_text(f, "name"));
			compared++;
		}
		json_decref(after);
	}
	json_decref(healthy);
	json_decref(result);
	return compared;
}

static void agrees(const char *source, size_t cells)
{
	setenv("SOURCE", source, 1);
	ck_assert_uint_ge(compare_table(source), cells);
}

START_TEST(the_table_of_the_company_agrees_with_placed_calls)
{
	rehome_script(functions, "cp \"$TREE\"/sim/topologies/call-center.lua lab.lua\n");
	agrees("lab.lua", 64);
}
END_TEST

/* The audit assumes that far ends answer. A trunk to another machine is never in service in Rehome. */
START_TEST(the_table_of_the_example_export_agrees_with_placed_calls)
{
	rehome_script(functions,
		      "rehome import \"$TREE\"/docs/examples/three-sites --database lab.db\n"
		      "rehome admin --database lab.db change siptrunk TRK-PSTN --destinations "
		      "127.c.0.90\n");
	agrees("lab.db", 53);
}
END_TEST

static void agrees_on_random(const char *generator, int seed)
{
	char script[200];

	snprintf(script, sizeof(script),
		 "{ echo 'local SEED = %d'; cat \"$TREE\"/tests/e2e/%s; } >lab.lua\n", seed,
		 generator);
	rehome_script(functions, script);
	agrees("lab.lua", 3);
}

START_TEST(the_table_of_a_random_company_agrees_with_placed_calls)
{
	agrees_on_random("survival-random.lua", _i);
}
END_TEST

START_TEST(the_table_of_a_random_dial_plan_agrees_with_placed_calls)
{
	agrees_on_random("audit-random.lua", _i);
}
END_TEST

/* ---- tests, rows and the page ---- */

/* West lacks a router, the pool hq a backup, and emergency calls a second gateway. */
#define WEAK                                                                                       \
	"nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' }, one = { 'a' } }, "                     \
	"pools = { hq = 'one', gw = 'g', west = 'g' }, sites = { west = { pools = { 'west' } } "   \
	"}, "                                                                                      \
	"phones = { { 'SEP11', count = 2, dn = '1001', pool = 'hq' }, "                            \
	"{ 'SEP21', count = 2, dn = '2001', pool = 'west' } }, "                                   \
	"gateways = { { 'g1', protocol = 'H.323', pool = 'gw' }, "                                 \
	"{ 'g2', protocol = 'H.323', pool = 'west', srst_patterns = { '9.!' } } }, "               \
	"route_groups = { { 'r', trunks = { 'g1' } } }, "                                          \
	"route_lists = { { 'l', route_groups = { 'r' }, group = 'g' } }, "                         \
	"route_patterns = { { '911', route_list = 'l' } }, "                                       \
	"route_points = { { 'RP', dn = '5000', pool = 'gw' } }, "                                  \
	"users = { ivr = { application = true, password = 'p', devices = { 'RP' }, "               \
	"groups = { 'Standard CTI Enabled' } } }"

static const struct {
	const char *failure;
	size_t column;
	const char *title, *finding, *says, *half_fix, *fix;
} losses[] = {
	{ "a", 0, "2 phones at main cannot call inside", "group-of-one", "caller is out of service",
	  NULL, "s/one = { 'a' }/one = { 'a', 'b' }/" },
	{ "gateway g1", 1, "4 phones at 2 sites cannot call 911", "emergency-call-lost",
	  "to 911 would fail", NULL, "s/trunks = { 'g1' }/trunks = { 'g1', 'g2' }/" },
	{ "WAN of west", 1, "west cannot call 911", "site-without-srst", "caller is out of service",
	  "s/pools = { 'west' }/pools = { { 'west', srst = true } }/", "s/'9.!'/'911'/" },
	{ "application ivr", 2, "4 phones at 2 sites cannot call ivr", "no-failure-forward",
	  "to 5000 would fail", NULL, "s/dn = '5000'/&, cfna = '2002', cfof = '2002'/" },
};

/* With only a router, 911 leaves as 11. */
START_TEST(the_test_of_a_cell_fails_until_the_design_is_fixed)
{
	const json_t *result, *cell;
	char script[600];

	audit_topology(WEAK);
	result = audit_json(1, "lab.lua");
	cell = json_array_get(json_object_get(audit_element(json_object_get(result, "survival"),
							    "failures", "name", losses[_i].failure),
					      "cells"),
			      losses[_i].column);
	ck_assert_str_eq(audit_text(cell, "title"), losses[_i].title);
	ck_assert_str_eq(
		audit_text(audit_finding_at(result,
					    json_array_get(json_object_get(cell, "findings"), 0)),
			   "kind"),
		losses[_i].finding);
	snprintf(script, sizeof(script), "cp %s test.lua; fails test.lua '%s'\n",
		 audit_text(cell, "scenario"), losses[_i].says);
	rehome_script(functions, script);
	if (losses[_i].half_fix) {
		snprintf(script, sizeof(script), "sed -i \"%s\" lab.lua; fails test.lua 'as 11'\n",
			 losses[_i].half_fix);
		rehome_script(functions, script);
	}
	snprintf(script, sizeof(script), "sed -i \"%s\" lab.lua; passes test.lua\n",
		 losses[_i].fix);
	rehome_script(functions, script);
}
END_TEST

START_TEST(branches_fold_into_one_row_and_few_cells_have_tests)
{
	const json_t *table;
	size_t tests = 0;

	rehome_write("lab.lua",
		     "local t = { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = {}, "
		     "sites = {}, phones = {} }\n"
		     "for i = 1, 200 do t.pools['s' .. i], t.sites['s' .. i] = 'g', { pools = { "
		     "'s' .. i } }\n"
		     "t.phones[i] = { 'SEP' .. i, dn = 1000 + i, pool = 's' .. i } end return t");
	table = json_object_get(audit_json(1, "lab.lua --no-report"), "survival");
	audit_assert(table, "absent", "['out','emergency']");
	audit_assert(table, "title", "'Survives 2 of 202 single failures'");
	ck_assert_uint_eq(audit_size(table, "rows"), 3);
	audit_assert(audit_element(table, "rows", "label", "WAN of 200 sites"), "cells",
		     "[{'result':'lost','word':'That site'}]");
	audit_assert(audit_element(table, "rows", "label", "a"), "failures", "[0,1]");
	ck_assert_ptr_nonnull(strstr(audit_text(table, "note"), "rows include 3 failures of only"));
	AUDIT_EACH (f, table, "failures")
		tests +=
			*audit_text(json_array_get(json_object_get(f, "cells"), 0), "test") != '\0';
	ck_assert_msg(tests > 0 && tests <= 100, "%zu cells have tests", tests);
}
END_TEST

START_TEST(what_no_phone_can_do_is_lost_in_every_row)
{
	const json_t *table;

	audit_topology("nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g' }, "
		       "partitions = { 'out' }, "
		       "phones = { { 'SEP1', count = 2, dn = '1001', pool = 'p' } }, gateways = { "
		       "{ 'g', protocol = 'H.323', pool = 'p' } }, "
		       "route_groups = { { 'r', trunks = { 'g' } } }, route_lists = { { 'l', "
		       "route_groups = { 'r' }, group = 'g' } }, "
		       "route_patterns = { { '9.XXXXXXX', partition = 'out', route_list = 'l' } }");
	table = json_object_get(audit_json(0, "lab.lua --no-report"), "survival");
	audit_assert(audit_element(json_object_get(table, "healthy"), "cells", "result", "lost"),
		     "word", "'All'");
	AUDIT_EACH (row, table, "rows")
		audit_assert(audit_element(row, "cells", "result", "lost"), "word", "'All'");
	audit_assert(table, "title", "'Survives 3 of 3 single failures, 3 with other calls lost'");
}
END_TEST

START_TEST(names_that_are_not_utf8_keep_their_rows_and_columns)
{
	const json_t *table;

	audit_topology("nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g' }, "
		       "sites = { ['w\\xff'] = { pools = { 'p' } } }, "
		       "phones = { { 'SEP1', count = 2, dn = '1001', pool = 'p' } }, route_points "
		       "= { { 'RP', dn = '5000', pool = 'p' } }, "
		       "users = { ['u\\xff'] = { application = true, password = 'p', devices = { "
		       "'RP' }, groups = { 'Standard CTI Enabled' } } }");
	table = json_object_get(audit_json(1, "lab.lua"), "survival");
	ck_assert_uint_eq(audit_size(table, "abilities"), 2);
	audit_assert(table, "title",
		     "'Survives 2 of 7 single failures, 1 with other calls lost; 4 not checked'");
}
END_TEST

START_TEST(a_cell_of_the_page_explains_itself_and_plays_its_failure)
{
	char page[PATH_MAX];

	audit_topology(WEAK);
	audit_json(1, "lab.lua");
	snprintf(page, sizeof(page), "%s/rehome-report/audit/index.html", rehome_place);
	browser_begin();
	browser_open(page);
	ck_assert_str_eq(browser_ask("document.querySelector('#survival aside').innerText"), "");
	browser_click("#survival a[title='west cannot call 911']");
	browser_shows("/^west cannot call 911\\s+Phones of pool west .*\\s+survival-\\d+.lua "
		      "fails/.test(document.querySelector('#survival aside').innerText)");
	browser_shows("player.film.marks.some(mark => mark.fault === 'fail_wan')");
	browser_end();
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, audit_set_up, rehome_tear_down)
#define SEEDED(t, n)                                                                               \
	{                                                                                          \
		.name = #t, .test = (t), .setup = audit_set_up, .teardown = rehome_tear_down,      \
		.loop_from = 1, .loop_to = (n) + 1                                                 \
	}

int main(int argc, char **argv)
{
	const char *given = getenv("REHOME_AUDIT_SEEDS");
	const int seeds = given ? (int)strtol(given, NULL, 10) : SEEDS;
	const struct suite_case cases[] = {
		CASE(the_table_of_the_company_agrees_with_placed_calls),
		CASE(the_table_of_the_example_export_agrees_with_placed_calls),
		{ .name = "the_test_of_a_cell_fails_until_the_design_is_fixed",
		  .test = the_test_of_a_cell_fails_until_the_design_is_fixed,
		  .setup = audit_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(losses) / sizeof(losses[0]) },
		CASE(branches_fold_into_one_row_and_few_cells_have_tests),
		CASE(what_no_phone_can_do_is_lost_in_every_row),
		CASE(names_that_are_not_utf8_keep_their_rows_and_columns),
		CASE(a_cell_of_the_page_explains_itself_and_plays_its_failure),
		SEEDED(the_table_of_a_random_company_agrees_with_placed_calls, seeds),
		SEEDED(the_table_of_a_random_dial_plan_agrees_with_placed_calls, seeds / 2),
	};
	char tree[PATH_MAX];

	if (!realpath(".", tree) || setenv("TREE", tree, 1) < 0)
		return 2;
	return suite_main(argc, argv, "e2e/test_audit_survival", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
