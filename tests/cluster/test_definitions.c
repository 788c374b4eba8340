/* The definitions for editors have what a scenario can call, and nothing else. */
#include "sim/script/definitions.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/data.h"
#include "sim/base/spelling.h"
#include "sim/script/engine.h"
#include "sim/verb/expectation.h"

#define ADD "add a row to sim/script/language.def"

static const struct class
{
	const char *name, *value;
} classes[] = {
	{ "Cluster", "c" },
	{ "Phone", "c:phone '1001'" },
	{ "App", "c:app('ivr', { ctimanagers = { 'ccm1' } })" },
	{ "Call", "c:talk('1001', '1002')" },
};

static char *definitions;

static void set_up(void)
{
	size_t size;
	FILE *f = checked_memstream(&definitions, &size);

	definitions_print(f);
	fclose(f);
	scenario_set_up();
}

static void tear_down(void)
{
	free(definitions);
	scenario_tear_down();
}

START_TEST(the_global_functions_are_those_of_a_scenario)
{
	char *text, name[64];
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	fputs("local defined = {", f);
	for (const char *at = definitions; (at = strchr(at + 1, '\n'));)
		if (sscanf(at + 1, "%63[a-z_]", name) == 1)
			fprintf(f, " %s = true,", name);
	fputs("}\nlocal lua = ' assert error ipairs next pairs pcall rawget rawlen rawset select "
	      "setmetatable tonumber tostring type '\n"
	      "for name in pairs(defined) do\n"
	      "  assert(type(rawget(_G, name)) == 'function', 'there is no ' .. name) end\n"
	      "for name, value in pairs(_G) do\n"
	      "  assert(type(value) ~= 'function' or defined[name] or lua:find(' ' .. name .. ' "
	      "'),\n"
	      "    name .. ': " ADD "') end\n",
	      f);
	fclose(f);
	scenario_passes(text);
	free(text);
}
END_TEST

static bool is_defined(const struct class *class, const char *method)
{
	char heading[64], field[100];

	snprintf(heading, sizeof(heading), "---@class rehome.%s\n", class->name);
	snprintf(field, sizeof(field), "---@field %s ", method);
	for (const char *at = definitions; (at = strstr(at + 1, heading));)
		if (memmem(at, (size_t)(strstr(at, "\n\n") - at), field, strlen(field)))
			return true;
	return false;
}

static void compare(const struct class *class, const char *method)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	FILE *f = fopen(scenario_path, "w");
	struct sim_error err = { 0 };
	bool exists;

	fprintf(f, CLUSTER "local _ = (%s).%s\n", class->value, method);
	fclose(f);
	exists = sim_scenario_check(run, scenario_path, &err) == 0;
	/* App also has the commands of the built-in applications. */
	for (enum sim_subject s = SIM_ON_APP + 1; s < SIM_SUBJECTS; s++)
		exists |= !strcmp(class->name, "App") && sim_verb(s, method);
	ck_assert_msg(exists == is_defined(class, method), "%s:%s: %s", class->name, method,
		      exists ? ADD : err.text);
	sim_run_free(run);
	free(run);
}

/* Methods cannot be enumerated, so this tries every name that a table or an __index function has. */
START_TEST(the_methods_are_those_of_a_scenario)
{
	static const char *const rows[][2] = {
#define ALIAS(...)
#define FUNCTION(...)
#define OPTION(...)
#define FIELD(...)
#define METHOD(class, name, ...) { class, name },
#include "sim/script/language.def"
	};
	static const char *const sources[] = { "sim/script/bindings.c", "sim/script/failover.c" };
	const struct class *class = &classes[_i];
	struct sim_error err;
	char name[64];
	int n;

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		if (!strcmp(rows[i][0], class->name))
			compare(class, rows[i][1]);
	for (enum sim_subject s = SIM_ON_CLUSTER; s <= SIM_ON_APP; s++)
		for (const char *at = failover_methods(s); sscanf(at, "%63s%n", name, &n) == 1;
		     at += n)
			compare(class, name);
	for (enum sim_expected kind = EXPECT_PRESERVED; kind <= EXPECT_DROPPED; kind++)
		compare(class, sim_expected_name(kind));
	for (size_t i = 0; i < sizeof(sources) / sizeof(sources[0]); i++) {
		char *source = sim_data_file(sources[i], "source", &err);

		for (const char *at = source; (at = strstr(at + 1, "strcmp(key, \""));)
			if (sscanf(at, "strcmp(key, \"%63[a-z_]", name) == 1)
				compare(class, name);
		free(source);
	}
}
END_TEST

START_TEST(commands_are_defined_if_scenarios_have_them)
{
	const struct sim_verb *verbs;

	for (size_t i = 0, n = sim_verbs(&verbs); i < n; i++)
		if (verbs[i].where & SIM_SCENARIO)
			ck_assert_msg(
				is_defined(&classes[verbs[i].subject < SIM_ON_APP ? verbs[i].subject
										  : SIM_ON_APP],
					   sim_underscored(verbs[i].name).text),
				"%s", verbs[i].name);
	compare(&classes[0], "up");
	compare(&classes[0], "fail_wan");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE_WITH(the_methods_are_those_of_a_scenario, set_up, tear_down),
		SUITE_CASE_WITH(the_global_functions_are_those_of_a_scenario, set_up, tear_down),
		SUITE_CASE_WITH(commands_are_defined_if_scenarios_have_them, set_up, tear_down),
	};

	cases[0].loop_to = sizeof(classes) / sizeof(classes[0]);
	return suite_main(argc, argv, "cluster/test_definitions", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
