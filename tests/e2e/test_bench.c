/* rehome bench, with small sizes: what its table says, whatever the machine. */
#include "sim/verify/bench/bench.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

START_TEST(an_open_device_takes_memory_with_small_sizes_too)
{
	const char *figure;

	ck_assert_int_eq(rehome_run("bench memory --quick"), 0);
	figure = strstr(rehome_output, "memory.device ");
	ck_assert_ptr_nonnull(figure);
	ck_assert_msg(strtod(figure + strlen("memory.device "), NULL) > 0, "%s", rehome_output);
}
END_TEST

/* Rows that take little time; of each line that the table has, the column `compared with` is not empty. */
START_TEST(each_figure_stands_beside_its_yardstick)
{
	const char *line;
	size_t of;

	ck_assert_int_eq(rehome_run("bench virtual,growth,managers,idle,seeds --quick"), 0);
	line = strstr(rehome_output, "figure ");
	ck_assert_ptr_nonnull(line);
	of = (size_t)(strstr(line, " compared with ") + 1 - line);
	for (line = strchr(line, '\n') + 1; strncmp(line, "Medians", 7) != 0;
	     line = strchr(line, '\n') + 1)
		ck_assert_msg(line[of] != ' ', "%s", line);
}
END_TEST

START_TEST(a_run_that_has_other_figures_cannot_be_compared_with)
{
	char earlier[PATH_MAX + 10];

	snprintf(earlier, sizeof(earlier), "%s/earlier", rehome_place);
	rehome_write("earlier",
		     "{ \"figures\": [ { \"name\": \"virtual.signals\", \"unit\": \"signals/s\", "
		     "\"better\": \"higher\", \"value\": { \"median\": 1.0, \"min\": 1.0, "
		     "\"max\": 1.0, \"samples\": 1 } } ] }");
	ck_assert_int_eq(rehome_run("bench encoding --quick --compare %s", earlier), 2);
	rehome_says("encoding.call-event");
	rehome_says("nothing could be compared");
	ck_assert_int_eq(rehome_run("bench virtual --quick --compare %s", earlier), 0);
	rehome_says("1 figure compared, 0 slower");
	rehome_says("on an idle machine, with --repeat 3 or more");
}
END_TEST

START_TEST(a_progress_label_is_a_whole_line_and_names_no_size)
{
	ck_assert_int_eq(rehome_run("bench import --quick"), 0);
	rehome_says("8 nodes ...\n  done in ");
	ck_assert(!rehome_said("40,000"));
}
END_TEST

/* The stub for javac kills the benchmark while its temporary files exist. */
START_TEST(the_files_of_an_interrupted_benchmark_are_removed_by_the_next_run)
{
	rehome_script("",
		      "mkdir bin tmp; export TMPDIR=$PWD/tmp\n"
		      "printf '#!/bin/sh\\nkill -KILL $PPID\\n' >bin/javac; chmod +x bin/javac\n"
		      "PATH=$PWD/bin:$PATH \"$program\" bench jtapi --quick || true\n"
		      "\"$program\" bench callers --quick\n"
		      "test -z \"$(find . -name JtapiLoad.java)\"\n");
}
END_TEST

START_TEST(the_busy_recovery_fails_if_calls_are_not_preserved)
{
	static const char *const mutants[] = { "nothing-preserved", "phone-moves-streaming" };
	char text[8000] = "local N, SHORT_TIMERS = 50, { parameters = { " BENCH_TIMERS "} }\n";
	FILE *f = fopen("sim/verify/bench/busy.lua", "re");

	ck_assert(f && fread(text + strlen(text), 1, sizeof(text) - strlen(text) - 1, f) > 0);
	fclose(f);
	rehome_write("busy.lua", text);
	ck_assert_int_eq(rehome_run("run %s/busy.lua --report %s/report --mutant %s", rehome_place,
				    rehome_place, mutants[_i]),
			 1);
	rehome_says("was not preserved");
}
END_TEST

START_TEST(a_recovery_with_calls_in_progress_is_measured)
{
	ck_assert_msg(rehome_run("bench busy --quick --devices 20") == 0, "%s", rehome_output);
	rehome_says("recovery.busy.50 ");
	rehome_says("recovery.busy.50.hangup ");
}
END_TEST

START_TEST(a_run_is_measured_with_and_without_its_report)
{
	const char *size;

	ck_assert_msg(rehome_run("bench report --quick --devices 20") == 0, "%s", rehome_output);
	size = strstr(rehome_output, "report.size.20 ");
	ck_assert_msg(size && strtod(size + strlen("report.size.20 "), NULL) > 0, "%s",
		      rehome_output);
	rehome_says("report.run.20 ");
	rehome_says("the same run without a bundle");
	if (rehome_said("the map is skipped"))
		suite_skip("the map's figures need Chromium");
	rehome_says("report.redraw.20 ");
	rehome_says("report.update.20 ");
}
END_TEST

START_TEST(the_map_is_skipped_without_a_browser)
{
	rehome_script("", "PATH=$PWD \"$program\" bench report --quick --devices 20 >out 2>&1\n"
			  "grep -q 'the map is skipped: chromium is not in PATH' out\n"
			  "grep -q report.size.20 out\n");
}
END_TEST

START_TEST(an_unknown_benchmark_is_reported_with_the_valid_choices)
{
	ck_assert_int_eq(rehome_run("bench calls,x"), 2);
	rehome_says("there is no benchmark 'x'; valid choices: signals, curve,");
}
END_TEST

START_TEST(sip_calls_are_measured_beside_kamailio)
{
	const int status = rehome_run("bench sip --quick --devices 20");

	/* scripts/setup leaves Kamailio out, because its package installs a system service. */
	if (status == 2) {
		rehome_says("is not in PATH; install the package");
		return;
	}
	ck_assert_msg(status == 0, "%s", rehome_output);
	rehome_says("stateful Kamailio with dialogs");
	rehome_says("stateful Kamailio without dialogs");
	rehome_says("sip.call.2000");
	rehome_says("sip.memory.200");
	rehome_says("sip.registration");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE(an_unknown_benchmark_is_reported_with_the_valid_choices),
		SUITE_CASE(an_open_device_takes_memory_with_small_sizes_too),
		SUITE_CASE(a_recovery_with_calls_in_progress_is_measured),
		SUITE_LOOP(the_busy_recovery_fails_if_calls_are_not_preserved, 0, 2),
		SUITE_CASE(a_run_is_measured_with_and_without_its_report),
		SUITE_CASE(the_map_is_skipped_without_a_browser),
		SUITE_CASE(each_figure_stands_beside_its_yardstick),
		SUITE_CASE(a_progress_label_is_a_whole_line_and_names_no_size),
		SUITE_CASE(the_files_of_an_interrupted_benchmark_are_removed_by_the_next_run),
		SUITE_CASE(sip_calls_are_measured_beside_kamailio),
		SUITE_CASE(a_run_that_has_other_figures_cannot_be_compared_with),
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = rehome_set_up;
		cases[i].teardown = rehome_tear_down;
	}
	return suite_main(argc, argv, "e2e/test_bench", cases, sizeof(cases) / sizeof(cases[0]));
}
