/* The edits of the Design page, and its step. */
#include "sim/tools/design/design.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/prng.h"
#include "common/db/db_sip.h"
#include "sim/admin/admin.h"
#include "sim/base/data.h"
#include "sim/base/json_text.h"
#include "sim/topology/site.h"
#include "tests/lib/audit.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define NOTHING	     "return { nodes = { \"ccm1\" } }"
#define RANDOM_EDITS 12
#define FIXES	     3
#define COUNT(list)  (sizeof(list) / sizeof((list)[0]))

static char export[PATH_MAX], *company;
static const char *original;
static json_t *result; /* of the last step */

static void set_up(void)
{
	struct sim_error err;

	ck_assert_ptr_nonnull(realpath("docs/examples/three-sites", export));
	company = sim_data_file("sim/topologies/call-center.lua", "topology", &err);
	audit_set_up();
	scenario_set_up();
}

static void tear_down(void)
{
	json_decref(result);
	free(company);
	scenario_tear_down();
	rehome_tear_down();
}

static const char *member(const char *key)
{
	return sim_json_string(result, key);
}

/* Takes the edit, which may be NULL. The text of a step that succeeds replaces lab.lua. */
static bool step(json_t *edit)
{
	json_t *request = json_pack("{s:s, s:s?, s:o?}", "text", "lab.lua", "original", original,
				    "edit", edit);

	json_decref(result);
	result = design_step(request, "design.db");
	json_decref(request);
	if (!*member("error"))
		rehome_write("lab.lua", member("text"));
	return !*member("error");
}

static void start(const char *text)
{
	if (text)
		rehome_write("lab.lua", text);
	else
		ck_assert_int_eq(
			rehome_here("import %s --database %s", export, original = "export.db"), 0);
	ck_assert_msg(step(NULL), "%s", member("error"));
}

/* JSON with ' for ". */
static json_t *parsed(const char *text)
{
	char copy[1000];
	json_t *json;

	snprintf(copy, sizeof(copy), "%s", text);
	for (char *c = copy; (c = strchr(c, '\''));)
		*c = '"';
	ck_assert_msg((json = json_loads(copy, 0, NULL)), "%s", text);
	return json;
}

static void edit(const char *text)
{
	ck_assert_msg(step(parsed(text)), "%s: %s", text, member("error"));
}

static void add(const char *kind, const char *site)
{
	ck_assert_msg(step(json_pack("{s:s, s:s, s:s}", "op", "add", "kind", kind, "site", site)),
		      "%s at %s: %s", kind, site, member("error"));
}

static void refused(const char *text, const char *why)
{
	ck_assert_msg(!step(parsed(text)) && strstr(member("error"), why), "%s: %s", text,
		      member("error"));
}

static void text_has(const char *part, bool wanted)
{
	ck_assert_msg(!strstr(member("text"), part) != wanted, "%s: %.3000s", part, member("text"));
}

static void passes(const char *steps)
{
	char text[2000];

	snprintf(text, sizeof(text), "local c = cluster(\"%s/lab.lua\", { virtual = true })\n%s",
		 rehome_place, steps);
	scenario_passes(text);
}

/* The edit of the first fix that the audit offers, or NULL. */
static json_t *first_fix(void)
{
	json_t *audit, *fix = NULL;

	rehome_run("audit --json --no-report --jobs 1 %s",
		   original ? "--database design.db" : "lab.lua");
	audit = json_loads(rehome_output, 0, NULL);
	AUDIT_EACH (k, audit, "findings")
		fix = fix ? fix : json_incref(json_object_get(json_object_get(k, "fix"), "edit"));
	json_decref(audit);
	return fix;
}

/* ---- random edits --------------------------------------------------------------------------- */

#define PICK(list, n, field) ((n) ? (list)[prng_below(random, n)].field : "none")

static const char *random_object(struct prng *random, const struct sim_topology *t,
				 const char *kind)
{
	return !strcmp(kind, "server")	  ? PICK(t->nodes, t->nodes_n, name)
	       : !strcmp(kind, "pool")	  ? PICK(t->pools, t->pools_n, name)
	       : !strcmp(kind, "device")  ? PICK(t->devices, t->devices_n, name)
	       : !strcmp(kind, "gateway") ? PICK(t->gateways, t->gateways_n, name)
	       : !strcmp(kind, "application")
		       ? PICK(t->apps, t->apps_n, name)
		       : sim_site_name(t, (unsigned)prng_below(random, t->sites_n + 1));
}

static json_t *random_edit(struct prng *random, const struct sim_topology *t)
{
	static const char *const kinds[] = { "pool",	"application", "server", "site",
					     "gateway", "router",      "phones", "ports" };
	static const char *const names[] = { "one",    "two",	"New York", "O'Hare", "a,b",
					     "Zürich", "\"x\"", "-x",	    "*" };
	static const struct {
		const char *name;
		size_t kinds;
	} ops[] = { { "add", 8 },    { "add", 8 },  { "add", 8 },    { "remove", 7 },
		    { "rename", 7 }, { "move", 3 }, { "servers", 2 } };
	const size_t op = prng_below(random, COUNT(ops)), k = prng_below(random, ops[op].kinds);
	const bool adds = !strcmp(ops[op].name, "add");
	const char *kind = !adds && !strcmp(kinds[k], "phones") ? "device" : kinds[k];
	json_t *e = json_pack("{s:s, s:s, s:i, s:b}", "op", ops[op].name, "kind", kind, "count", 2,
			      "with_dependents", true);
	const char *name = names[prng_below(random, COUNT(names))];

	json_object_set_new(e, "site", json_string(random_object(random, t, "site")));
	json_object_set_new(e, "pool", json_string(random_object(random, t, "pool")));
	if (!strcmp(ops[op].name, "rename") || (adds && prng_chance(random, 1, 4)))
		json_object_set_new(e, adds ? "name" : "to", json_string(name));
	if (!adds)
		json_object_set_new(e, "name", json_string(random_object(random, t, kind)));
	for (size_t n = prng_below(random, 2); n < 2; n++)
		sim_json_append(e, "servers", json_string(random_object(random, t, "server")));
	return e;
}

static void assert_text(const json_t *other)
{
	const char *text = member("text"), *wanted = sim_json_string(other, "text");
	size_t n = 0;

	while (text[n] && text[n] == wanted[n])
		n++;
	ck_assert_msg(text[n] == wanted[n], "%s%s: %.300s\ninstead of: %.300s",
		      sim_json_string(other, "done"), sim_json_string(other, "error"), text + n,
		      wanted + n);
}

static void assert_commands_give(const json_t *commands, const char *text)
{
	struct sim_error err = { 0 };

	for (size_t i = 0; i < json_array_size(commands); i++) {
		const json_t *command = json_array_get(commands, i);
		const char *words[40] = { "--database", "before.db" };
		size_t n = 2;

		for (; json_array_get(command, n - 2); n++)
			words[n] = json_string_value(json_array_get(command, n - 2));
		ck_assert_msg(!sim_admin_run(NULL, words, n, NULL, &err), "%s", err.text);
	}
	ck_assert_int_eq(rehome_here("save replayed.lua --force --database before.db"), 0);
	/* In an import, a server that replaces another can get a different number, and so another place. */
	ck_assert(rehome_wrote("replayed.lua", original ? strstr(text, "  groups = ") : text));
	ck_assert_int_eq(rehome_here("apply lab.lua --check --prune --database before.db"), 0);
}

START_TEST(a_random_edit_is_refused_or_gives_a_stable_text_that_its_commands_give_too)
{
	const char *const starts[] = { NOTHING, company, NULL },
			  *seed = getenv("REHOME_DESIGN_SEED");
	struct prng random;
	int made = 0;

	prng_key(&random, seed ? strtoull(seed, NULL, 10) : 1, "design",
		 _i ? _i > 1 ? "export" : "company" : "nothing");
	ck_assert_ptr_nonnull(freopen("/dev/null", "w", stdout));
	start(starts[_i]);
	for (int tries = 0; made < RANDOM_EDITS; tries++) {
		struct sim_error err;
		struct sim_topology *t;
		json_t *before = json_incref(result), *after;
		json_t *fix = prng_chance(&random, 1, 6) ? first_fix() : NULL;
		bool done;

		ck_assert_int_lt(tries, 10 * RANDOM_EDITS);
		ck_assert_msg(!sim_topology_parse(&t, "lab.lua", member("text"), &err), "%s",
			      err.text);
		unlink("before.db");
		ck_assert_int_eq(original
					 ? rename("design.db", "before.db")
					 : rehome_here("admin create before.db --topology lab.lua"),
				 0);
		made += done = step(fix ? fix : random_edit(&random, t));
		ck_assert_msg(done || !fix, "%s", member("error"));
		ck_assert_msg(!strstr(member("error"), ".lua:"), "%s", member("error"));
		after = json_incref(result);
		if (done)
			assert_commands_give(json_object_get(after, "commands"), member("text"));
		ck_assert_msg(step(NULL), "%s", member("error"));
		assert_text(done ? after : before);
		assert_text(after);
		audit_assert(result, "rewrites", "false");
		sim_topology_destroy(&t);
		json_decref(before);
		json_decref(after);
	}
}
END_TEST

/* ---- what the edits build ------------------------------------------------------------------- */

START_TEST(three_sites_from_nothing_keep_their_emergency_calls)
{
	static const char *const sites[] = { "main", "Branch1", "Branch2" };
	const json_t *table;
	size_t column = 0;

	start(NOTHING);
	add("server", "main");
	add("pool", "main");
	for (size_t i = 0; i < COUNT(sites); i++) {
		if (i) {
			add("site", "main");
			add("router", sites[i]);
		}
		add("gateway", sites[i]);
		add("gateway", sites[i]);
	}
	ck_assert_int_le(rehome_run("audit --json lab.lua"), 1);
	json_decref(result);
	table = json_object_get(result = json_loads(rehome_output, 0, NULL), "survival");
	while (!audit_is(json_array_get(json_object_get(table, "abilities"), column), "key",
			 "emergency"))
		ck_assert_uint_lt(++column, audit_size(table, "abilities"));
	ck_assert_uint_ge(audit_size(table, "failures"), 10);
	AUDIT_EACH (failure, table, "failures") {
		const json_t *cell = json_array_get(json_object_get(failure, "cells"), column);

		ck_assert_msg(audit_is(cell, "result", "ok") || audit_is(cell, "result", "reduced"),
			      "%s: %s", audit_text(failure, "name"), audit_text(cell, "text"));
	}
}
END_TEST

START_TEST(each_new_object_works_at_once)
{
	start(NOTHING);
	add("pool", "main");
	add("site", "main");
	add("gateway", "main");
	passes("c:talk('1001', '2004')\nc:talk('2001', '911')\nc:talk('2002', '912125550123')\n"
	       "c:talk('main-gw', '2125551002')\n");
	add("gateway", "Branch1");
	add("router", "Branch1");
	add("application", "main");
	add("server", "main");
	edit("{'op':'add','kind':'phones','pool':'main','count':2}");
	edit("{'op':'add','kind':'ports','pool':'main','count':1}");
	edit("{'op':'servers','kind':'pool','name':'main','servers':['ccm2']}");
	edit("{'op':'remove','kind':'server','name':'ccm1','with_dependents':true}");
	edit("{'op':'rename','kind':'device','name':'CTIP_3002','to':'second'}");
	passes("for n = 1001, 1005 do c:talk(tostring(n), '3000') end\nc:talk('1006', '911')\n"
	       "c:fail_wan 'Branch1'\nc:gateway('Branch1-gw'):wait_for_node('Branch1:srst', within "
	       "'3m')\n"
	       "for n = 2001, 2002 do c:phone('SEP00000000' .. n):wait_for_node('Branch1:srst', "
	       "within '3m') end\n"
	       "c:talk('2001', '911')\nc:talk('2002', '912125550123')\n");
}
END_TEST

START_TEST(new_objects_follow_the_dial_plan_of_an_import)
{
	start(NULL);
	audit_assert(result, "changes", "[]");
	ck_assert_uint_gt(audit_size(result, "unsaved"), 0);
	add("gateway", "East");
	ck_assert(audit_lists(json_object_get(result, "changes"), "add gateway East-gw"));
	ck_assert(audit_lists(json_object_get(result, "changes"),
			      "    Selected Devices = AALN/S0/SU1/0@east-gw.example.com,East-gw"));
	add("site", "main");
	add("application", "West");
	edit("{'op':'rename','kind':'site','name':'East','to':'Boston'}");
	text_has("\"Boston-gw\"", true);
	passes("c:talk('+12125551001', '911')\nc:talk('+12125551002', '+14155551000')\n"
	       "c:talk('+16175550110', '+12125551003')\n");
}
END_TEST

START_TEST(outside_calls_fall_back_to_the_main_site)
{
	start(NOTHING);
	add("site", "main");
	add("gateway", _i ? "main" : "Branch1");
	add("gateway", _i ? "Branch1" : "main");
	text_has("route_groups = { \"Local\", \"main\" }", true);
	text_has("route_groups = { \"Local\" }", true);
}
END_TEST

START_TEST(each_site_can_get_a_gateway)
{
	static const char *const sites[][3] = { { "main", "Boston", "Denver" },
						{ "main", "East", "West" } };

	start(_i ? NULL : company);
	for (size_t i = 0; i < COUNT(sites[0]); i++)
		add("gateway", sites[_i][i]);
}
END_TEST

START_TEST(edits_work_after_the_fixes_of_an_audit)
{
	const char *const starts[] = { NOTHING, company, NULL };
	const char *site = !_i ? "Branch1" : _i == 1 ? "Denver" : "West";
	int fixes = 0;

	start(starts[_i]);
	if (!_i) {
		add("site", "main");
		add("gateway", "main");
	}
	for (json_t *fix; fixes < FIXES && (fix = first_fix()); fixes++)
		ck_assert_msg(step(fix), "%s", member("error"));
	ck_assert_int_gt(fixes, 0);
	add("gateway", "main");
	add("gateway", site);
	add("site", "main");
	add("gateway", _i ? "Branch1" : "Branch2");
	add("router", _i ? "Branch1" : "Branch2");
	ck_assert_msg(step(json_pack("{s:s, s:s, s:s, s:b}", "op", "remove", "kind", "site", "name",
				     site, "with_dependents", true)),
		      "%s", member("error"));
	text_has(site, _i == 2); /* the import has it in descriptions */
}
END_TEST

START_TEST(a_renamed_device_changes_only_device_names_in_a_configuration)
{
	start(company);
	edit("{'op':'rename','kind':'device','name':'SEP000000001015','to':'operator'}");
	edit("{'op':'rename','kind':'device','name':'operator','to':'desk'}");
	text_has("\"desk\", \"SEP000000001016\"", true);
	text_has("= \"operator\"", true);
	refused("{'op':'rename','kind':'device','name':'desk','to':'a\\\\'}", "name");
}
END_TEST

START_TEST(a_malformed_edit_is_refused)
{
	start(company);
	refused("{}", "\"op\" must be");
	refused("{'op':'add','kind':1}", "\"kind\" must be");
	refused("{'op':'add','kind':'pool','site':[]}", "\"site\" must be");
	refused("{'op':'add','kind':'phones','pool':'CTI','count':1e18}", "1 to 1000");
	refused("{'op':'rename','kind':'pool','name':'CTI'}", "\"to\" must be");
	refused("{'op':'servers','kind':'pool','name':'CTI','servers':[1]}", "list of texts");
	refused("{'op':'admin','commands':['remove']}", "list of texts");
}
END_TEST

START_TEST(only_the_pool_gets_other_servers)
{
	start(company);
	edit("{'op':'servers','kind':'pool','name':'CTI','servers':['ccm1','ccm2']}");
	audit_assert(result, "commands", "[['change','devicepool','CTI','--group','Boston']]");
	edit("{'op':'servers','kind':'pool','name':'Denver','servers':['ccm3','ccm2','ccm1']}");
	audit_assert(result, "commands",
		     "[['change','group','Denver','--nodes','ccm3,ccm2,ccm1']]");
	ck_assert_str_eq(member("done"), "added ccm1 to pool Denver");
	add("server", "Denver");
	refused("{'op':'servers','kind':'pool','name':'CTI','servers':['ccm1','ccm2','ccm3','ccm4']"
		"}",
		"at most three");
	refused("{'op':'add','kind':'router','site':'main'}", "main site cannot");
}
END_TEST

START_TEST(a_removal_names_its_dependents_and_takes_its_glue_along)
{
	start(company);
	refused("{'op':'remove','kind':'device','name':'SEP000000001001'}", "in use");
	audit_assert(result, "dependents",
		     "['the forwards of 17 numbers, which would lead nowhere']");
	refused("{'op':'remove','kind':'site','name':'Boston'}", "in use");
	audit_assert(result, "dependents", "['pool Boston, with 8 phones','gateway boston-gw']");
	audit_assert(result, "removable", "true");
	edit("{'op':'remove','kind':'site','name':'Boston','with_dependents':true}");
	text_has("oston", false);
	text_has("2001", false);
	edit("{'op':'remove','kind':'application','name':'Call-center','with_dependents':true}");
	text_has("CTIP_", false);
	text_has("users", false);
	edit("{'op':'remove','kind':'gateway','name':'denver-gw'}");
	passes("c:talk('3001', '911')\n");
	start(NOTHING);
	refused("{'op':'remove','kind':'server','name':'ccm1','with_dependents':true}",
		"last server");
}
END_TEST

START_TEST(an_odd_name_is_kept_or_refused)
{
	static const char *const names[] = { "O'Hare", "say \"hi\"", "a, b",
					     "Zürich", "]] --",	     "%s*" };

	start(company);
	for (size_t i = 0; i < COUNT(names); i++) {
		struct sim_topology *t;
		struct sim_error err;

		ck_assert_msg(step(json_pack("{s:s, s:s, s:s}", "op", "add", "kind", "site", "name",
					     names[i])),
			      "%s", member("error"));
		add("gateway", names[i]);
		add("router", names[i]);
		ck_assert_int_eq(sim_topology_parse(&t, "lab.lua", member("text"), &err), 0);
		ck_assert_str_eq(sim_site_name(t, sim_site_of_pool(t, names[i], NULL)), names[i]);
		sim_topology_destroy(&t);
	}
	refused("{'op':'add','kind':'site','name':'--json'}", "hyphen");
	refused("{'op':'rename','kind':'site','name':'Boston','to':'main'}", "main site");
	refused("{'op':'rename','kind':'server','name':'ccm1','to':'a,b'}", "not allowed");
}
END_TEST

START_TEST(a_step_says_what_the_text_would_lose)
{
	start(NOTHING);
	audit_assert(result, "rewrites", "false");
	start(NOTHING " -- mine");
	audit_assert(result, "rewrites", "true");
	start("return { nodes = { 'ccm' .. 1 } }");
	audit_assert(result, "rewrites", "true");
	audit_assert(result, "dropped", "[]");
	start(company);
	audit_assert(result, "dropped",
		     "['The password of application user center is kept only as a hash.']");
	rehome_write("lab.lua", "return {\nnodes = 1 + }");
	ck_assert(!step(NULL) && strstr(member("error"), "lab.lua:2:"));
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_LOOP(
			a_random_edit_is_refused_or_gives_a_stable_text_that_its_commands_give_too,
			0, 3),
		SUITE_CASE(three_sites_from_nothing_keep_their_emergency_calls),
		SUITE_CASE(each_new_object_works_at_once),
		SUITE_CASE(new_objects_follow_the_dial_plan_of_an_import),
		SUITE_LOOP(outside_calls_fall_back_to_the_main_site, 0, 2),
		SUITE_LOOP(each_site_can_get_a_gateway, 0, 2),
		SUITE_LOOP(edits_work_after_the_fixes_of_an_audit, 0, 3),
		SUITE_CASE(a_renamed_device_changes_only_device_names_in_a_configuration),
		SUITE_CASE(a_malformed_edit_is_refused),
		SUITE_CASE(only_the_pool_gets_other_servers),
		SUITE_CASE(a_removal_names_its_dependents_and_takes_its_glue_along),
		SUITE_CASE(an_odd_name_is_kept_or_refused),
		SUITE_CASE(a_step_says_what_the_text_would_lose),
	};

	for (size_t i = 0; i < COUNT(cases); i++) {
		cases[i].setup = set_up;
		cases[i].teardown = tear_down;
	}
	return suite_main(argc, argv, "cluster/test_design", cases, COUNT(cases));
}
