/* The reference pages are current and complete, and their examples load. */
#include "sim/cli/reference.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/param.h"
#include "common/base/phone_model.h"
#include "common/db/db.h"
#include "sim/base/data.h"
#include "sim/script/matcher.h"
#include "sim/topology/topology_field.h"

#define COUNT(array) ((int)(sizeof(array) / sizeof((array)[0])))

static const char *const topics[] = { "topologies", "events", "codes", "parameters" };

static char *read_file(const char *path)
{
	struct sim_error err;
	char *page = sim_data_file(path, "page", &err);

	ck_assert_msg(page, "%s", err.text);
	return page;
}

static char *read_page(const char *topic)
{
	char path[100];

	snprintf(path, sizeof(path), "docs/reference/%s.md", topic);
	return read_file(path);
}

static void has(const char *page, const char *before, const char *name, const char *after)
{
	char wanted[200];

	snprintf(wanted, sizeof(wanted), "%s%s%s", before, name, after);
	ck_assert_msg(strstr(page, wanted), "the reference lacks '%s'", wanted);
}

static void has_row(const char *page, const char *prefix, const char *name)
{
	char wanted[200];

	snprintf(wanted, sizeof(wanted), "`%s%s`", prefix, name);
	for (const char *row = page; (row = strstr(row, "\n|")); row++)
		if (memmem(row + 2, strcspn(row + 2, "|"), wanted, strlen(wanted)))
			return;
	ck_abort_msg("the reference has no row for %s", wanted);
}

START_TEST(the_page_is_current_and_describes_every_row)
{
	char *page = read_page(topics[_i]), *fresh = reference_refresh(page);

	ck_assert_msg(!strcmp(page, fresh), "docs/reference/%s.md is out of date; run make docs",
		      topics[_i]);
	ck_assert_msg(!strstr(page, REFERENCE_MISSING),
		      "replace " REFERENCE_MISSING " in docs/reference/%s.md", topics[_i]);
	ck_assert_msg(!strstr(page, "---|\n\n"), "docs/reference/%s.md has an empty table",
		      topics[_i]);
	free(page);
	free(fresh);
}
END_TEST

START_TEST(a_stale_table_is_corrected_and_keeps_its_meanings)
{
	char *fresh = reference_refresh("<!-- table: enumeration ParkStatus -->\n| old |\n"
					"| `GONE` | 9 | Removed. |\n"
					"| `CALLUNPARK` | 2 |  |\n"
					"| `CALLPARK` | 7 | Kept. |\n\nProse.\n");

	ck_assert_str_eq(fresh, "<!-- table: enumeration ParkStatus -->\n"
				"| Name | Value | Meaning |\n|---|---|---|\n"
				"| `CALLPARK` | 1 | Kept. |\n"
				"| `CALLUNPARK` | 2 | (undocumented) |\n"
				"| `CALLPARKREMINDER` | 3 | (undocumented) |\n\nProse.\n");
	free(fresh);
}
END_TEST

START_TEST(rows_are_merged_only_while_their_other_cells_agree)
{
	char *fresh = reference_refresh(
		"<!-- table: events St*Reception StartTransmission Dtmf -->\n| old |\n"
		"| `StartTransmission` | x | Unlike `StopReception`. |\n"
		"| `Dtmf`, `StartReception`, `StopReception` | x | Same. |\n");

	has(fresh, "| `Dtmf` | ", "call_handle, device, dn, digits", " | Same. |\n");
	has(fresh, "| ", "`StartReception`, `StopReception`", " | call_handle, ");
	has(fresh, "| `StartTransmission` | ", "as `StartReception`", " | Unlike ");
	free(fresh);
}
END_TEST

START_TEST(the_row_of_other_codes_is_corrected)
{
	char *fresh =
		reference_refresh("<!-- table: causes CALL -->\n| old |\n"
				  "| Others |  | `GONE` (1), `DPARK_UNPARK`, `BARGE` (2) |\n");

	has(fresh, "| Others |  | ", "`BARGE` (509), `DPARK_UNPARK` (514)", " |\n");
	has_row(fresh, "", "DPARK");
	ck_assert_ptr_null(strstr(fresh, "\n| `BARGE`"));
	free(fresh);
}
END_TEST

START_TEST(every_event_is_listed_with_its_fields_and_their_values)
{
	char *page = read_page("events"), *codes = read_page("codes"), name[150];

	for (uint16_t s = 1; s < (uint16_t)SIGNAL_COUNT; s++) {
		const char *event = signal_def(s)->name;
		bool jtapi = !strncmp(event, "Jtapi", 5);

		if (matcher_receives(0, s) || matcher_receives(PHONE_SCCP, s) ||
		    matcher_receives(PHONE_SIP, s))
			has_row(page, jtapi ? "jtapi." : "", jtapi ? event + 5 : event);
	}
	for (const char *at = page; (at = strstr(at, "table: events ")); at++) {
		ck_assert_int_eq(sscanf(at, "table: events %149[^\n]", name), 1);
		has(page, "table: fields ", name, "");
	}
	for (const char *at = page; (at = strstr(at, "` | [")); at++) {
		ck_assert_int_eq(sscanf(at, "` | [%149[^]]", name), 1);
		has(codes, "table: enumeration ", name, " -->");
	}
	free(page);
	free(codes);
}
END_TEST

static void has_table(void *page, const struct topology_field *f)
{
	has(page, "table: topology ", f->table, " -->");
}

START_TEST(every_topology_table_and_parameter_is_listed)
{
	char *topologies = read_page("topologies"), *parameters = read_page("parameters");

	topology_each_field(has_table, topologies);
	for (enum param_id id = 0; id < PARAM_IDS; id++)
		has(parameters, "| `", param_def(id)->name, "` |");
	free(topologies);
	free(parameters);
}
END_TEST

static const char *const pages_with_topologies[] = { "docs/reference/topologies.md",
						     "docs/guides/write-topology.md" };

START_TEST(the_example_topologies_fill_a_database)
{
	char *page = read_file(pages_with_topologies[_i]);
	int examples = 0;

	for (char *at = page, *end; (at = strstr(at, "```lua\n")); at = end + 1) {
		struct sim_topology *t;
		struct sim_error err;
		struct db *db;

		at += strlen("```lua\n");
		end = at + strcspn(at, "`");
		*end = '\0';
		ck_assert_msg(sim_topology_parse(&t, "example", at, &err) == 0, "%s", err.text);
		ck_assert_int_eq(db_memory(&db, &(struct db_error){ 0 }), 0);
		ck_assert_msg(sim_topology_fill(t, db, &err) == 0, "%s", err.text);
		examples++;
		db_close(&db);
		sim_topology_destroy(&t);
	}
	ck_assert_int_gt(examples, 0);
	free(page);
}
END_TEST

#define PHONE(fields) "phones = { { 'SEP1', dn = '1', " fields " } }"

static const char *const unknown_names[][2] = {
	{ "phone = {}", "did you mean 'phones'?" },
	{ PHONE("protocol = 'sip'"), "rehome reference topologies" },
	{ PHONE("model = 8846"), "lists them; did you mean '8841'?" },
	{ PHONE("pool = 'x'"), "choices: office" },
	{ PHONE("partition = 'x'"), "choices: Staff" },
	{ PHONE("device_css = 'x'"), "choices: Inside" },
	{ PHONE("cfna_css = 'x'"), "choices: Inside" },
	{ PHONE("pickup_group = 'x'"), "defines none" },
	{ PHONE("sip = true, dial_rules = 'x'") ", dial_rules = { short = { '1' } }",
	  "choices: short" },
	{ "groups = { main = { 'x' } }", "choices: ccm1" },
	{ "pools = { office = 'x' }", "choices: main" },
	{ "search_spaces = { Inside = { 'x' } }", "choices: Staff" },
	{ "translations = { { '1', css = 'x' } }", "choices: Inside" },
	{ "route_patterns = { { '1', discard = 'x' } }", "choices: NoDigits, PreDot, " },
	{ "park_numbers = { { '7', node = 'x' } }", "choices: ccm1" },
	{ "park_numbers = { { '7', node = 'ccm1', partition = 'x' } }", "choices: Staff" },
	{ "users = { u = { password = 'p', groups = { 'x' } } }", "Standard CTI Enabled" },
	{ PHONE("") ", users = { u = { password = 'p', devices = { 'x' } } }", "choices: SEP1" },
	{ "apps = { ivr = { ctimanagers = { 'x' } } }", "choices: ccm1" },
	{ "apps = { x = { ctimanagers = { 'ccm1' } } }", "choices: ivr" },
	{ "apps = { ivr = { ctimanagers = { 'ccm1' }, kind = 'x' } }", "softphone" },
	{ "parameters = { x = 1 }", "rehome reference parameters" },
};

START_TEST(an_unknown_name_in_a_topology_lists_the_choices)
{
	struct sim_topology *t;
	struct sim_error err;
	char text[600];

	snprintf(text, sizeof(text),
		 "local t = { nodes = { 'ccm1' }, partitions = { 'Staff' }, %s }"
		 "t.groups = t.groups or { main = { 'ccm1' } }"
		 "t.pools = t.pools or { office = 'main' }"
		 "t.users = t.users or { ivr = { password = 'p' } }"
		 "t.search_spaces = t.search_spaces or { Inside = { 'Staff' } } return t",
		 unknown_names[_i][0]);
	ck_assert_int_eq(sim_topology_parse(&t, "t.lua", text, &err), -1);
	ck_assert_msg(strstr(err.text, unknown_names[_i][1]), "%s", err.text);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(the_page_is_current_and_describes_every_row, 0, COUNT(topics)),
		SUITE_CASE(a_stale_table_is_corrected_and_keeps_its_meanings),
		SUITE_CASE(rows_are_merged_only_while_their_other_cells_agree),
		SUITE_CASE(the_row_of_other_codes_is_corrected),
		SUITE_CASE(every_event_is_listed_with_its_fields_and_their_values),
		SUITE_CASE(every_topology_table_and_parameter_is_listed),
		SUITE_LOOP(the_example_topologies_fill_a_database, 0, COUNT(pages_with_topologies)),
		SUITE_LOOP(an_unknown_name_in_a_topology_lists_the_choices, 0,
			   COUNT(unknown_names)),
	};

	return suite_main(argc, argv, "unit/test_reference", cases, COUNT(cases));
}
