/* scripts/mutate, on small source trees. */
#include "tests/lib/project.h"

static const struct {
	const char *options, *message;
	int status;
} bad_mutate[] = {
	{ "--seeds 1-10", "an ascending range such as 1..1000", 2 },
	{ "--seeds 10..1", "an ascending range such as 1..1000", 2 },
	{ "--seeds 18446744073709551616", "expected a 64-bit seed", 2 },
	{ "--seeds none", "checks nothing without --suite", 2 },
	{ "--seeds none --suite --unreached", "--unreached needs seeds", 2 },
	{ "--scratch \"$ROOT\"/scratch", "must be outside the source tree", 2 },
	{ "--in callmanager/reg", "no mutation in callmanager/reg; the areas are", 1 },
	{ "--omissions --suite", "--omissions cannot be used with --suite", 2 },
	{ "--jobs 0", "--jobs: expected a positive number", 2 },
	{ "--count 0", "--count: expected a positive number", 2 },
	{ "--count -1", "--count: expected a positive number", 2 },
	{ "--only $(\"$M\" --list | sed 's/ .*//; q') x.c:1", "there is no mutation at x.c:1;", 1 },
};

START_TEST(mutate_rejects_bad_options_before_it_builds)
{
	char command[200];

	snprintf(command, sizeof(command), "M=\"$ROOT\"/scripts/mutate; \"$M\" --list %s 2>&1",
		 bad_mutate[_i].options);
	ck_assert_int_eq(run(command), bad_mutate[_i].status);
	ck_assert_msg(strstr(output, bad_mutate[_i].message) != NULL, "%s", output);
}
END_TEST

/* A product with one function, and an explorer that calls it with seeds 1 to 3. */
static const char *const mutated_tree[][2] = {
	{ "callmanager/f.c", "int f(int seed)\n"
			     "{\n"
			     "\tstatic volatile int unchecked;\n"
			     "\n"
			     "\tif (seed == 2)\n"
			     "\t\tunchecked = 1;\n"
			     "\tif (seed == 3)\n"
			     "\t\treturn 0;\n"
			     "\tif (seed > 3)\n"
			     "\t\tunchecked = 2;\n"
			     "\treturn seed % 3;\n"
			     "}\n" },
	{ "sim/verify/explore/explore_result.c",
	  "#include <stdint.h>\n#include <stdio.h>\n#include <stdlib.h>\n"
	  "#include <string.h>\n#include <unistd.h>\n"
	  "struct explore { FILE *out; };\n"
	  "struct trial { int failed; };\n"
	  "void explore_write(const struct explore *x, uint64_t seed, const struct trial *t,\n"
	  "                   double ms) {\n"
	  "  fprintf(x->out, \"{\\\"seed\\\":\\\"%d\\\"%s}\\n\", (int)seed,\n"
	  "          t->failed ? \",\\\"rule\\\":\\\"WRONG\\\"\" : \"\");\n"
	  "}\n" },
	{ "main.c", "#include <stdio.h>\n#include <string.h>\n"
		    "void explore_write(FILE **, unsigned long, int *, double);\n"
		    "int f(int);\n"
		    "int main(int argc, char **argv) {\n"
		    "  char known[200] = \"\";\n"
		    "  FILE *out = fopen(argv[argc - 1], \"a+\");\n"
		    "  if (strcmp(argv[3], \"1..2000\")) return fputs(\"why\\n\", stderr), 2;\n"
		    "  fread(known, 1, 199, out);\n"
		    "  for (int seed = 1; seed <= 3; seed++)\n"
		    "    if (!strchr(known, '0' + seed))\n"
		    "      explore_write(&out, seed, &(int){ f(seed) != seed % 3 }, 0);\n"
		    "}\n" },
	{ "Makefile", "build/rehome: main.c callmanager/f.c sim/verify/explore/explore_result.c\n"
		      "\t$(CC) -w -o $@ $^\n"
		      "all tests client-tests build/tests/librehome.so: build/rehome\n"
		      "lint-flags:\n"
		      "\techo -O1\n" },
	{ "scripts/run-tests", "#!/bin/sh\ngrep -q 'unchecked = 1' callmanager/f.c\n" },
	{ "tests/mutation-scope.txt", "demo callmanager/*.c\n" },
	{ "tests/equivalent-mutations.txt", "callmanager/f.c f: drop return 0;\n\t3 % 3 is 0.\n" },
};

#define MUTATE "cd tree && scripts/mutate --scratch ../scratch "

START_TEST(mutate_explores_each_mutation_with_the_seeds_that_reach_it)
{
	ck_assert_int_eq(run("mkdir -p sim/verify/explore"), 0);
	for (size_t i = 0; i < sizeof(mutated_tree) / sizeof(mutated_tree[0]); i++)
		write_file(mutated_tree[i][0], mutated_tree[i][1]);
	ck_assert_int_eq(run("mkdir tree && mv .git [!t]* tests tree"), 0);
	ck_assert_int_eq(run(MUTATE "--only $(seq -f callmanager/f.c:%g 6 8) callmanager/f.c:10 "
				    "callmanager/f.c:11 2>/dev/null"),
			 0);
	ck_assert_str_eq(
		output,
		"  1 of 5 explore    callmanager/f.c:7 f: negate seed == 3  [WRONG in seed 1]\n"
		"  2 of 5 survived   callmanager/f.c:6 f: drop unchecked = 1;  "
		"[reached by 1 of the seeds]\n"
		"  3 of 5 equivalent callmanager/f.c:8 f: drop return 0;  "
		"[listed in tests/equivalent-mutations.txt]\n"
		"  4 of 5 survived   callmanager/f.c:10 f: drop unchecked = 2;  "
		"[no seed reaches it]\n"
		"4 mutations, 1 equivalent; of the others, exploration detects 1 (33%), and 2 "
		"survive\n");

	/* The second run reuses the unmutated one. */
	ck_assert_int_eq(run(MUTATE "--unreached 2>&1"), 0);
	ck_assert_str_eq(output, "building the scratch copy\n"
				 "callmanager/f.c:10 f: drop unchecked = 2;\n"
				 "demo: no seed reaches 1 of 7\n");

	ck_assert_int_eq(
		run(MUTATE "--seeds none --suite --only callmanager/f.c:6 callmanager/f.c:10 2>&1"),
		0);
	ck_assert_msg(strstr(output, "others, the tests detect 1 (50%), and 1") != NULL, "%s",
		      output);

	ck_assert_int_eq(run(MUTATE "--seeds 7 2>&1"), 1);
	ck_assert_msg(strstr(output, "exit status 2\nwhy\n") != NULL, "%s", output);
}
END_TEST

/* The same explorer with a runtime. Its process sends Needed and Spare while it handles Asked. */
static const char *const signaling_tree[][2] = {
	{ "common/msg/address.h",
	  "enum { SDL_APP_CALLMANAGER = 100, SDL_APP_CTIMANAGER = 200 };\n" },
	{ "sdl/core/core.h",
	  "#pragma once\n#include <stdbool.h>\n#include <stdint.h>\n#define SIGNAL_COUNT 4\n"
	  "struct named { const char *name; };\n"
	  "struct sdl_process { struct { int app; } pid; struct { struct named *def; } *type; };\n"
	  "static struct named names[] = { \"Line\", \"Asked\", \"Needed\", \"Spare\" };\n"
	  "#define signal_def(n) (names + (n))\n" },
	{ "sdl/core/send.c",
	  "#include \"sdl/core/core.h\"\nint sent;\n"
	  "void send_packed(struct sdl_process *self, int number) { sent += number == 2; }\n" },
	{ "sdl/core/program.c",
	  "#include \"sdl/core/core.h\"\nextern int sent;\nstruct sig { int number; };\n"
	  "void send_packed(struct sdl_process *, int);\n"
	  "static struct named *def = names;\n"
	  "static struct sdl_process line = { { 100 }, (void *)&def };\n"
	  "void run(struct sig *sig) { send_packed(&line, 2); send_packed(&line, 3); }\n"
	  "int f(int seed) { sent = 0; if (seed > 1) run(&(struct sig){ 1 });\n"
	  "  return seed > 1 && !sent ? -1 : seed % 3; }\n" },
	{ "Makefile", "build/rehome: main.c sdl/core/*.c sim/verify/explore/explore_result.c\n"
		      "\t$(CC) -w -I. -o $@ $^\n"
		      "lint-flags:\n" },
};

START_TEST(mutate_draws_the_omissions_that_seeds_reach)
{
	ck_assert_int_eq(run("mkdir -p sim/verify/explore sdl/core common/msg"), 0);
	for (size_t i = 0; i < sizeof(mutated_tree) / sizeof(mutated_tree[0]); i++)
		write_file(mutated_tree[i][0], mutated_tree[i][1]);
	for (size_t i = 0; i < sizeof(signaling_tree) / sizeof(signaling_tree[0]); i++)
		write_file(signaling_tree[i][0], signaling_tree[i][1]);
	ck_assert_int_eq(run("mkdir tree && mv .git [!t]* tests tree"), 0);
	ck_assert_int_eq(run(MUTATE "--omissions 2>/dev/null | sed 's/^ *. of 2 //' | sort"), 0);
	ck_assert_str_eq(output,
			 "2 mutations, 0 equivalent; of the others, exploration detects 1 (50%), "
			 "and 1 survives\n"
			 "explore    callmanager/Line/Asked/Needed  [WRONG in seed 2]\n"
			 "survived   callmanager/Line/Asked/Spare  [reached by 2 of the seeds]\n");
}
END_TEST

START_TEST(mutate_fails_if_its_scope_names_code_that_is_gone)
{
	write_file("callmanager/f.c", mutated_tree[0][1]);
	write_file("tests/mutation-scope.txt", "demo callmanager/g.c\n");
	ck_assert_int_eq(run("scripts/mutate --list 2>&1"), 1);
	ck_assert_msg(strstr(output, "no file matches callmanager/g.c") != NULL, "%s", output);
	write_file("tests/mutation-scope.txt", "demo callmanager/f.c f\n  !g\n");
	ck_assert_int_eq(run("scripts/mutate --list 2>&1"), 1);
	ck_assert_msg(strstr(output, "no function in callmanager/f.c matches !g") != NULL, "%s",
		      output);
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_LOOP(mutate_rejects_bad_options_before_it_builds, 0,
			   sizeof(bad_mutate) / sizeof(bad_mutate[0])),
		SUITE_CASE(mutate_explores_each_mutation_with_the_seeds_that_reach_it),
		SUITE_CASE(mutate_draws_the_omissions_that_seeds_reach),
		SUITE_CASE(mutate_fails_if_its_scope_names_code_that_is_gone),
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = set_up;
		cases[i].teardown = tear_down;
	}
	return suite_main(argc, argv, "e2e/test_scripts_mutate", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
