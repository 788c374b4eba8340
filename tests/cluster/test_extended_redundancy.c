/* The redundancy scenarios, with an extended provider for every application, as JTAPI opens one. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* It expects a port that nobody has registered to be in service. To an extended provider it is not. */
#define BASIC_ONLY "/partition.lua"

static glob_t scenarios;

/* Adds the option to each c:app(NAME, {...}). The caller frees the result. */
static char *with_extended_providers(const char *path)
{
	FILE *in = fopen(path, "re"), *out;
	char *text, *line = NULL;
	size_t text_size, line_size = 0;
	unsigned applications = 0;

	ck_assert_ptr_nonnull(in);
	out = open_memstream(&text, &text_size);
	ck_assert_ptr_nonnull(out);
	while (getline(&line, &line_size, in) > 0) {
		const char *rest = line;

		for (const char *app; (app = strstr(rest, ":app(")); applications++) {
			const char *options = strchr(app, '{');

			ck_assert_msg(options != NULL, "%s: no options in %s", path, line);
			fprintf(out, "%.*s{ extended = true,", (int)(options - rest), rest);
			rest = options + 1;
		}
		fputs(rest, out);
	}
	ck_assert_msg(applications > 0, "%s starts no application", path);
	free(line);
	fclose(in);
	fclose(out);
	return text;
}

START_TEST(a_redundancy_scenario_passes_with_extended_providers)
{
	const char *path = scenarios.gl_pathv[_i];
	char *text = with_extended_providers(path);
	struct sim_run *run;

	scenario_set_up();
	run = scenario_run(text, 1);
	scenario_tear_down();
	if (strstr(path, BASIC_ONLY))
		ck_assert_msg(run->verdict == SIM_FAILED &&
				      strstr(run->err.text, "LineInService CTIP_6001"),
			      "%s: %s", path, run->err.text);
	else
		ck_assert_msg(run->verdict == SIM_PASSED, "%s: %s", path, run->err.text);
	scenario_done(run);
	free(text);
}
END_TEST

int main(int argc, char **argv)
{
	int missing = glob("sim/scenarios/redundancy/*.lua", 0, NULL, &scenarios);
	const struct suite_case cases[] = {
		SUITE_LOOP(a_redundancy_scenario_passes_with_extended_providers, 0,
			   (int)scenarios.gl_pathc),
	};

	if (missing) {
		fputs("no scenarios; run this test from the root of the source tree\n", stderr);
		return 2;
	}
	return suite_main(argc, argv, "cluster/test_extended_redundancy", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
