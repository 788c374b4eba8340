/* The help, spellings and "unknown name" errors of `rehome admin`. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/terminal.h"

#include <string.h>

#include "sim/admin/work.h"

static void fits_100_columns(void)
{
	for (char *save, *line = strtok_r(rehome_output, "\n", &save); line;
	     line = strtok_r(NULL, "\n", &save))
		ck_assert_msg(strlen(line) <= 100, "too wide: %s", line);
}

START_TEST(help_explains_every_option_within_100_columns)
{
	ck_assert_int_eq(rehome_run("admin --help"), 0);
	for (const struct work_option *o = work_options; o->name; o++) {
		char start[40];

		snprintf(start, sizeof(start), "\n  --%s ", o->name);
		rehome_says(start);
		snprintf(start, sizeof(start), "%.30s", o->help);
		rehome_says(start);
	}
	fits_100_columns();
	for (size_t i = 0; admin_kind_at(i); i++) {
		ck_assert_int_eq(rehome_here("admin add %s --help", admin_kind_at(i)->name), 0);
		rehome_says("Columns:");
		fits_100_columns();
	}
}
END_TEST

static const struct {
	const char *command;
	int status;
	const char *output;
} steps[] = {
	{ "add search-space Inside", 0, "added" },
	{ "add route_point RP --device-pool devices", 0, "added" },
	{ "change number 1001 --callingsearchspace-cfb Inside", 0, "changed" },
	{ "list number 1001 --columns callingsearchspace_cfb", 0, "Inside" },
	{ "list number 1001 --columns space-cfb", 0, "Inside" },
	{ "change phone SEP000000000001 --protocol SIP", 2, "cannot be changed" },
	{ "frob", 2, "add, change, checklist" },
	{ "add toaster", 2, "rehome admin kinds" },
	{ "list phone --jsn", 2, "rehome admin --help" },
	{ "list phone --json=1", 2, "takes no value" },
	{ "list phone --columns x", 2, "rehome admin add phone --help" },
	{ "add phone SEP2 --colour", 2, "rehome admin add phone --help" },
	{ "add phone SEP2 --model 8846 --pool devices", 2, "lists them; did you mean '8841'?" },
	{ "add phone SEP2 --model 7960 --pool x", 2, "choices: Default, devices" },
	{ "add phone SEP2 --model 7960 --pool devices --protocol x", 2, "SCCP" },
	{ "add group g x", 2, "ccm1, ccm2, ccm3" },
	{ "change service ccm1 x --isactive t", 2, "Cisco CTIManager" },
	{ "add parameter callmanager x 1", 2, "rehome admin list parameter" },
	{ "add membership ivr x", 2, "rehome admin list usergroup" },
	{ "add membership x 'Standard CTI Enabled'", 2, "rehome admin list enduser" },
	{ "add controlled ivr x", 2, "CTIP_6001, CTIP_6002" },
	{ "show phone x", 2, "rehome admin list phone" },
};

START_TEST(spellings_are_accepted_and_unknown_names_list_the_choices)
{
	ck_assert_int_eq(rehome_run("admin create %s/t.db --topology x", rehome_place), 2);
	rehome_says("three-nodes, two-groups");
	ck_assert_int_eq(rehome_run("admin create %s/t.db --topology three-nodes", rehome_place),
			 0);
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		int status =
			rehome_here("admin --database %s/t.db %s", rehome_place, steps[i].command);

		ck_assert_msg(status == steps[i].status, "%s: %s", steps[i].command, rehome_output);
		rehome_says(steps[i].output);
	}
}
END_TEST

START_TEST(a_terminal_gets_the_names_of_a_topology_and_a_pipe_those_of_the_columns)
{
	char line[3 * PATH_MAX];

	ck_assert_int_eq(rehome_run("admin create %s/a.db --topology three-nodes", rehome_place),
			 0);
	snprintf(line, sizeof(line),
		 "%s admin --database %s/a.db list phone --columns pool,cti_restricted",
		 rehome_program, rehome_place);
	ck_assert_int_eq(terminal_run(line), 0);
	rehome_says("POOL     CTI_RESTRICTED\ndevices  f\n");
	ck_assert_int_eq(
		rehome_run("admin --database %s/a.db list phone --columns pool,cti_restricted",
			   rehome_place),
		0);
	rehome_says("FKDEVICEPOOL  ALLOWCTICONTROLFLAG\ndevices       t\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(
			a_terminal_gets_the_names_of_a_topology_and_a_pipe_those_of_the_columns,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(help_explains_every_option_within_100_columns, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(spellings_are_accepted_and_unknown_names_list_the_choices,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_admin_help", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
