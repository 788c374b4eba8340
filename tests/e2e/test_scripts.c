/* The scripts that judge: each is given something bad, in a project of its own, and must say so. */
#include "tests/lib/project.h"

static void compile(const char *path)
{
	char command[500];

	snprintf(command, sizeof(command),
		 "mkdir -p build/obj/%.*s && cc -fPIC -O1 -c -o build/obj/%.*s.o %s 2>&1",
		 (int)(strrchr(path, '/') - path), path, (int)(strlen(path) - 2), path, path);
	ck_assert_msg(run(command) == 0, "%s", output);
}

/* Source of a function that calls another. */
#define CALLS(caller, callee)                                                                      \
	"int " callee "(void);\nint " caller "(void)\n{\n\treturn " callee "();\n}\n"

static const struct {
	const char *path;
	const char *text;
	bool compiled;
	const char *rule;
	const char *offence;
} breaches[] = {
	{ "callmanager/a.h", "#include \"ctimanager/b.h\"\n", false, "includes point one way",
	  "callmanager/a.h:1: includes ctimanager/b.h" },
	{ "sdl/sdl.h", "#include \"callmanager/b.h\"\n", false, "includes point one way",
	  "sdl/sdl.h:1: includes callmanager/b.h" },
	{ "sim/base/a.h", "#include \"sim/host/host.h\"\n", false, "folders use only lower layers",
	  "sim/base/a.h:1: includes sim/host/host.h" },
	{ "sim/a.h", "int a(void);\n", false, "folders use only lower layers", "sim has no layer" },
	{ "sdl/utils.h", "", false, "files are nouns of the field", "sdl/utils.h" },
	{ "tests/unit/other.c", "", false, "files are nouns of the field", "tests/unit/other.c" },
	{ "sdl/a.h",
	  "/* TO"
	  "DO */\n",
	  false, "nothing is left to do later", "sdl/a.h:1" },
	{ "tests/unit/test_a.c",
	  "void f(void)\n{\n\tsleep"
	  "(1);\n}\n",
	  false, "no test sleeps", "tests/unit/test_a.c:3" },
	{ "tests/unit/test_a.c",
	  "START"
	  "_TEST(abc)\n",
	  false, "every test case is run", "tests/unit/test_a.c:1: abc" },
	{ "tests/unit/test_a.c",
	  "START"
	  "_TEST(usr_05_usr_06_a)\nSUITE"
	  "_CASE(usr_05_usr_06_a)\n",
	  false, "clauses that are named exist", "tests/unit/test_a.c:1: USR-06" },
	{ "callmanager/a.c",
	  "static int on_a(void)\n{\n\treturn 0;\n}\n\nstatic const struct sdl_row {\n"
	  "\tint (*on)(void);\n} rows[] = { { on_a } };\n\nint f(void);\nint f(void)\n{\n"
	  "\treturn rows[0].on();\n}\n",
	  true, "the table of a process comes first", "callmanager/a.c:1: a handler before" },
	{ "callmanager/a.c", "int a;\n", false, "objects are there to be looked at",
	  "callmanager/a.c has no object" },
	{ "callmanager/a.c",
	  "long time(long *);\nlong f(void);\nlong f(void)\n{\n\treturn time(0);\n}\n", true,
	  "behaviour reaches no clock", "callmanager/a.c: calls time" },
	{ "callmanager/a.c",
	  "long mrand48(void);\nlong f(void);\nlong f(void)\n{\n\treturn mrand48();\n}\n", true,
	  "behaviour reaches no clock", "callmanager/a.c: calls mrand48" },
	{ "sdl/core/a.c", "int f(void);\nint f(void)\n{\n\tstatic int n;\n\treturn n++;\n}\n", true,
	  "behaviour keeps no writable data", "is writable (.bss)" },
	{ "sdl/core/a.c", "const char *names[] = { \"a\" };\n", true,
	  "behaviour keeps no writable data", "names is writable (.data" },
	{ "sim/apps/framework/a.c", CALLS("f", "rand"), true, "behaviour reaches no clock",
	  "sim/apps/framework/a.c: calls rand" },
	{ "sim/apps/ivr/page.c", CALLS("f", "getpid"), true, "behaviour reaches no clock",
	  "sim/apps/ivr/page.c: calls getpid" },
	{ "sim/apps/ivr/a.c", CALLS("f", "sqlite3_step"), true, "behaviour reaches no clock",
	  "sim/apps/ivr/a.c: calls sqlite3_step" },
	{ "sim/apps/framework/a.c", "int n;\n", true, "behaviour keeps no writable data",
	  "sim/apps/framework/a.o: n is writable" },
	{ "sim/apps/ivr/a.c", "int n;\n", true, "behaviour keeps no writable data",
	  "sim/apps/ivr/a.o: n is writable" },
	{ "sim/state/a.h", "#define A (p.type == CM_SIP_STATION_D)\n", false,
	  "only role.c interprets process types", "sim/state/a.h:1" },
	{ "sim/verify/invariants/a.h", "#define A FAULT_CUT\n", false,
	  "faults are told apart by target", "sim/verify/invariants/a.h:1" },
	{ "sim/map/a.js", "f.name === 'cut';\n", false, "faults are told apart by target",
	  "sim/map/a.js:1" },
	{ "tests/unit/test_a.c", "#include \"tests/lib/browser.h\"\n", false,
	  "quick tests need no outside program", "tests/unit/test_a.c:1" },
	{ "scripts/a", "#!/bin/bash\nif true\n", false, "scripts are well-formed", "scripts/a" },
	{ "sdl/a.h", "int   a;\n", false, "sources are in the project's format", "sdl/a.h:1" },
};

#define BREACHES ((int)(sizeof(breaches) / sizeof(breaches[0])))

START_TEST(tidy_finds_each_breach_and_names_its_place)
{
	char failed[200];

	/* Formatting differs by version, so tidy checks it with one version only. */
	if (strstr(breaches[_i].rule, "format") &&
	    run("clang-format --version | grep -q 'version 14'") != 0)
		return;
	ck_assert_int_eq(run("mkdir -p sim/state sim/map sim/verify/invariants"), 0);
	write_file(breaches[_i].path, breaches[_i].text);
	if (breaches[_i].compiled)
		compile(breaches[_i].path);
	ck_assert_int_eq(run("scripts/tidy 2>&1"), 1);
	snprintf(failed, sizeof(failed), "FAILED %s", breaches[_i].rule);
	ck_assert_msg(strstr(output, failed) && strstr(output, breaches[_i].offence), "%s", output);
	ck_assert_msg(strstr(output, ", 1 failed\n") != NULL, "%s", output);
}
END_TEST

#define HOOK "const struct {\n\tint (*resource)(void);\n} kind = {\n\t.resource = front,\n};\n"

static const struct {
	const char *application;
	const char *offence; /* NULL: tidy passes */
} indirect[] = {
	{ CALLS("f", "pure"), NULL },
	{ CALLS("f", "front"), "sim/apps/ivr/a.c: calls front" },
	{ CALLS("f", "outer"), "sim/base/inner.c: calls rand" },
	{ CALLS("f", "count"), "sim/base/count.o: n is writable" },
	{ CALLS("f", "front") HOOK, "sim/apps/ivr/a.c: calls front" },
	{ "#include \"a.h\"\n" HOOK, NULL },
};

START_TEST(tidy_follows_calls_into_helpers_and_front_ends)
{
	const char *offence = indirect[_i].offence;
	const char *const sources[][2] = {
		{ "sim/apps/framework/real.c", CALLS("front", "rand") },
		{ "sim/base/pure.c", CALLS("pure", "hash64") },
		{ "sim/base/outer.c", CALLS("outer", "inner") },
		{ "sim/base/inner.c", CALLS("inner", "rand") },
		{ "sim/base/count.c", "int n;\n" CALLS("count", "pure") },
		{ "sim/apps/ivr/a.c", indirect[_i].application },
	};

	write_file("sim/apps/ivr/a.h", "int front(void);\n");
	for (size_t i = 0; i < sizeof(sources) / sizeof(sources[0]); i++) {
		write_file(sources[i][0], sources[i][1]);
		compile(sources[i][0]);
	}
	ck_assert_msg(run("scripts/tidy 2>&1") == (offence != NULL), "%s", output);
	ck_assert_msg(!offence || strstr(output, offence), "%s", output);
}
END_TEST

START_TEST(layers_are_checked_by_symbols_too)
{
	write_file("sim/base/low.c", CALLS("low", "high"));
	write_file("sim/apps/framework/high.c", CALLS("high", "low"));
	compile("sim/base/low.c");
	compile("sim/apps/framework/high.c");
	ck_assert_int_eq(run("scripts/layers build 2>&1"), 1);
	ck_assert_str_eq(output, "sim/base/low.c: uses high from sim/apps/framework/high.c\n");
}
END_TEST

START_TEST(commands_enter_the_verification_code_only_by_its_entry_points)
{
	ck_assert_int_eq(run("mkdir -p sim/verify/invariants sim/verb sim/cli"), 0);
	write_file("sim/verify/invariants/rest.c", CALLS("rest_check", "census"));
	write_file("sim/verify/invariants/census.c", CALLS("census", "rest_check"));
	write_file("sim/verb/a.c", CALLS("a", "rest_check"));
	write_file("sim/verb/b.c", CALLS("b", "census"));
	write_file("sim/cli/c.c", CALLS("c", "census"));
	compile("sim/verify/invariants/rest.c");
	compile("sim/verify/invariants/census.c");
	compile("sim/verb/a.c");
	compile("sim/verb/b.c");
	compile("sim/cli/c.c");
	ck_assert_int_eq(run("scripts/layers build 2>&1"), 1);
	ck_assert_str_eq(output, "sim/verb/b.c: uses census from sim/verify/invariants/census.c\n");
}
END_TEST

START_TEST(tidy_finds_mutant_code_outside_rehome)
{
	ck_assert_int_eq(run("echo 'void sdl_mutant(void) {}' | cc -shared -x c - -o build/rehome "
			     "&& cp build/rehome build/libcti.so && scripts/tidy 2>&1"),
			 1);
	ck_assert_ptr_nonnull(strstr(output, "FAILED only rehome contains mutants"));
	ck_assert_ptr_nonnull(strstr(output, "  build/libcti.so:"));
	ck_assert_ptr_null(strstr(output, "  build/rehome:"));
}
END_TEST

START_TEST(every_way_for_a_step_to_fail_is_counted)
{
	write_file("steps", "B=build; . scripts/steps\n"
			    "one a A true\n"
			    "one b B false\n"
			    "many c C echo '5 passed, 2 failed'\n"
			    "many d D true\n"
			    "many e E sh -c 'echo 1 passed, 0 failed; exit 1'\n"
			    "background f false; background g echo '3 passed, 0 failed'\n"
			    "collect one f F; collect many g G\n"
			    "required H false\n"
			    "one i I true\n");
	ck_assert_int_eq(run("bash -u steps 2>&1"), 1);
	ck_assert_msg(strstr(output, "\n10 passed, 7 failed\n") != NULL, "%s", output);
	ck_assert_int_eq(
		run("bash -u steps | sed -n '/^== CPU/,/^== fin/s/^ *[0-9]*  //p' | xargs"), 0);
	ck_assert_str_eq(output, "A B C D E F G H\n");
}
END_TEST

START_TEST(a_background_step_can_wait_for_another)
{
	write_file("steps", "B=build; . scripts/steps; mkfifo go\n"
			    "background a sh -c 'read word <go; echo $word >result'\n"
			    "background_after a b cat result\n"
			    "echo late >go\n"
			    "collect one b B; collect one a A; finish\n");
	ck_assert_msg(run("bash -u steps 2>&1") == 0, "%s", output);
	ck_assert_msg(strstr(output, "\nlate\n") && strstr(output, "\n2 passed, 0 failed\n"), "%s",
		      output);
}
END_TEST

#define COMMIT "git add -A && git -c user.name=t -c user.email=t@example.org commit -qm t"

START_TEST(the_offset_of_samples_follows_from_the_commit)
{
	write_file("steps", "unset REHOME_TEST_OFFSET; . scripts/steps; rotate_samples\n");
	ck_assert_int_eq(run(COMMIT
			     " && bash -u steps >build/out && "
			     "printf 'samples: REHOME_TEST_OFFSET=%d\\n' 0x$(git rev-parse HEAD | "
			     "cut -c1-6) | cmp - build/out"),
			 0);
}
END_TEST

START_TEST(tidy_checks_the_format_of_what_differs_from_the_release)
{
	if (run("clang-format --version | grep -q 'version 14'") != 0)
		suite_skip("clang-format 14 is not installed");
	write_file("sdl/old.h", "int   a;\n");
	ck_assert_int_eq(run(COMMIT " && git rev-parse HEAD >.last-release"), 0);
	write_file("sdl/new.h", "int   b;\n");
	ck_assert_int_eq(run("scripts/tidy 2>&1"), 1);
	ck_assert_msg(strstr(output, "sdl/new.h:1") && !strstr(output, "sdl/old.h"), "%s", output);
	ck_assert_int_eq(run("echo '# changed' >>.clang-format && scripts/tidy 2>&1"), 1);
	ck_assert_msg(strstr(output, "sdl/old.h:1"), "%s", output);
}
END_TEST

START_TEST(tidy_needs_its_version_of_clang_format_in_ci)
{
	ck_assert_int_eq(run("mkdir bin && ln -s /bin/false bin/clang-format"), 0);
	ck_assert_int_eq(run("CI= PATH=$PWD/bin:$PATH scripts/tidy 2>&1"), 0);
	ck_assert_ptr_nonnull(strstr(output, "format not checked"));
	ck_assert_int_eq(run("CI=true PATH=$PWD/bin:$PATH scripts/tidy 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "clang-format 14 is not installed"));
}
END_TEST

START_TEST(lint_needs_the_linter_of_each_language_and_no_types_in_tests)
{
	ck_assert_int_eq(run("touch a.js A.java a.py tests/a.py && scripts/lint --packages a.js "
			     "A.java a.py"),
			 0);
	ck_assert_str_eq(output, "eslint\ndefault-jdk-headless\nflake8\nmypy\n");
	ck_assert_int_eq(run("scripts/lint --packages tests/a.py"), 0);
	ck_assert_str_eq(output, "flake8\n");
}
END_TEST

START_TEST(tidy_lets_good_sources_pass)
{
	write_file("sdl/core/a.c", "const char *const names[] = { \"a\" };\n");
	compile("sdl/core/a.c");
	write_file("sdl/core/a.h", "#include \"common/base/hash.h\"\n");
	write_file("tests/unit/test_a.c", "");
	ck_assert_msg(run("scripts/tidy 2>&1") == 0, "%s", output);
	ck_assert_ptr_nonnull(strstr(output, " passed, 0 failed\n"));
}
END_TEST

/* Here the object calls what the source calls no more. */
START_TEST(tidy_says_that_the_build_is_older_than_the_sources_and_blames_nothing_else)
{
	write_file("sdl/core/a.c", "long time(long *);\nlong f(void);\nlong f(void)\n{\n"
				   "\treturn time(0);\n}\n");
	compile("sdl/core/a.c");
	write_file("sdl/core/a.c", "long f(void);\nlong f(void)\n{\n\treturn 0;\n}\n");
	write_file("Makefile", "all: build/obj/sdl/core/a.o\nbuild/obj/sdl/core/a.o: sdl/core/a.c\n"
			       "\tcc -c -o $@ $<\n");
	ck_assert_int_eq(run("touch -d '1 hour ago' build/obj/sdl/core/a.o && scripts/tidy 2>&1"),
			 1);
	ck_assert_msg(strstr(output, "FAILED the build is that of these sources") &&
			      strstr(output, "run 'make B=build'") &&
			      strstr(output, ", 1 failed\n"),
		      "%s", output);
	ck_assert_int_eq(run("make -s && scripts/tidy 2>&1"), 0);
}
END_TEST

/* A test program for run-tests, as a script that prints what it is told to. */
static void add_program(const char *name, const char *script)
{
	char path[200];
	char text[500];

	snprintf(path, sizeof(path), "tests/unit/%s.c", name);
	write_file(path, "");
	snprintf(path, sizeof(path), "build/tests/unit/%s", name);
	snprintf(text, sizeof(text), "#!/bin/bash\n%s\n", script);
	write_file(path, text);
	ck_assert_int_eq(chmod(path, 0755), 0);
}

START_TEST(run_tests_keeps_other_files_in_the_log_directory)
{
	add_program("test_a", "[ -z \"$REHOME_TEST_LOGS\" ] && echo '1 passed, 0 failed'");
	write_file("docs/mine.log", "");
	ck_assert_msg(run("REHOME_TEST_LOGS=docs scripts/run-tests build 2>&1") == 0, "%s", output);
	ck_assert_int_eq(run("test -e docs/mine.log -a -e docs/unit-test_a.log"), 0);
}
END_TEST

START_TEST(run_tests_hides_the_clusters_of_the_user)
{
	add_program("test_a", "echo \"$REHOME_CLUSTER$REHOME_RELAY_TOKEN$REHOME_SCENE\" >seen\n"
			      "ls \"$XDG_RUNTIME_DIR\" >>seen && echo '1 passed, 0 failed'");
	ck_assert_msg(
		run("REHOME_CLUSTER=a REHOME_RELAY_TOKEN=b REHOME_SCENE=c XDG_RUNTIME_DIR=$PWD "
		    "scripts/run-tests build 2>&1") == 0,
		"%s", output);
	ck_assert_int_eq(run("cat seen"), 0);
	ck_assert_str_eq(output, "c\n");
}
END_TEST

START_TEST(run_tests_sums_what_the_programs_say)
{
	add_program("test_a", "echo 'unit/test_a: 3 passed, 0 failed'");
	add_program("test_b", "echo 'FAILED bad'; echo 'unit/test_b: 2 passed, 1 failed'; exit 1");
	ck_assert_int_eq(run("scripts/run-tests build test_a 2>&1"), 0);
	ck_assert_ptr_nonnull(strstr(output, "\n3 passed, 0 failed\n"));
	ck_assert_int_eq(run("scripts/run-tests build 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "\nFAILED bad\n"));
	ck_assert_ptr_nonnull(strstr(output, "\n5 passed, 1 failed\n"));
}
END_TEST

START_TEST(run_tests_counts_a_program_that_breaks_off_as_a_failure)
{
	add_program("test_a", "echo 'passed one'; kill -SEGV $$");
	add_program("test_b", "echo 'unit/test_b: 1 passed, 0 failed'; exit 23");
	ck_assert_int_eq(run("scripts/run-tests build 2>&1"), 1);
	ck_assert_msg(strstr(output, "\n2 passed, 2 failed\n") != NULL, "%s", output);
}
END_TEST

START_TEST(run_tests_kills_a_program_that_hangs_and_its_children)
{
	add_program("test_a", "echo $$ >pid; sleep"
			      " 600 & echo $! >child; wait");
	ck_assert_int_eq(run("REHOME_TEST_TIMEOUT=1 scripts/run-tests build 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "killed by the watchdog after 1 s"));
	ck_assert_ptr_nonnull(strstr(output, "\n0 passed, 1 failed\n"));
	/* Dead, or a zombie that its new parent has not fetched yet. */
	ck_assert_int_eq(
		run("timeout 60 bash -c 'for p in $(cat pid child); do while [ -e /proc/$p ] &&"
		    " ! grep -q \"^State:.Z\" /proc/$p/status; do :; done; done'"),
		0);
}
END_TEST

START_TEST(run_tests_without_any_program_is_an_error_of_use)
{
	ck_assert_int_eq(run("scripts/run-tests build 2>&1"), 2);
	ck_assert_int_eq(run("scripts/run-tests nowhere 2>&1"), 2);
}
END_TEST

START_TEST(lint_selects_new_files_with_and_without_git)
{
	write_file(".gitignore", "/build*/\n");
	write_file(".lint-exempt", "sdl/old.c\nsdl/moved.c\n");
	write_file("docs/tool", "#!/bin/sh\n");
	ck_assert_int_eq(run("ls scripts/* >>.lint-exempt && mkdir -p tests/compat/68d249a && "
			     "touch sdl/old.c sdl/core/moved.c tests/unit/old.c build/generated.c "
			     "tests/compat/68d249a/cti.h"),
			 0);
	ck_assert_int_eq(run("scripts/lint --list 2>&1"), 0);
	ck_assert_str_eq(output, "tests/unit/old.c\ndocs/tool\n");
	ck_assert_int_eq(run("rm -rf .git && scripts/lint --list 2>&1"), 0);
	ck_assert_str_eq(output, "tests/unit/old.c\ndocs/tool\n");
}
END_TEST

/* All but those that are no commands; build gives other options to make. */
static const char unknown_options[] =
	"for s in scripts/*; do\n"
	"	case $s in */usage | */steps | */coverage-known) continue ;; esac\n"
	"	$s --help 2>&1 | head -n 1 | grep -q \"^${s#scripts/}[: ]\" || echo $s --help\n"
	"	[ $s = scripts/build ] && continue\n"
	"	said=$($s --nonsense 2>&1)\n"
	"	case $?$said in \"2usage: $s\"*) ;; *) echo \"$s --nonsense: $said\" ;; esac\n"
	"done\n";

START_TEST(scripts_show_what_they_do_and_refuse_options_that_they_do_not_have)
{
	write_file("ask", unknown_options);
	ck_assert_int_eq(run("bash ask"), 0);
	ck_assert_str_eq(output, "");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_LOOP(tidy_finds_each_breach_and_names_its_place, 0, BREACHES),
		SUITE_LOOP(tidy_follows_calls_into_helpers_and_front_ends, 0,
			   sizeof(indirect) / sizeof(indirect[0])),
		SUITE_CASE(tidy_lets_good_sources_pass),
		SUITE_CASE(layers_are_checked_by_symbols_too),
		SUITE_CASE(commands_enter_the_verification_code_only_by_its_entry_points),
		SUITE_CASE(tidy_finds_mutant_code_outside_rehome),
		SUITE_CASE(every_way_for_a_step_to_fail_is_counted),
		SUITE_CASE(a_background_step_can_wait_for_another),
		SUITE_CASE(the_offset_of_samples_follows_from_the_commit),
		SUITE_CASE(tidy_checks_the_format_of_what_differs_from_the_release),
		SUITE_CASE(tidy_needs_its_version_of_clang_format_in_ci),
		SUITE_CASE(lint_needs_the_linter_of_each_language_and_no_types_in_tests),
		SUITE_CASE(
			tidy_says_that_the_build_is_older_than_the_sources_and_blames_nothing_else),
		SUITE_CASE(run_tests_sums_what_the_programs_say),
		SUITE_CASE(run_tests_hides_the_clusters_of_the_user),
		SUITE_CASE(run_tests_keeps_other_files_in_the_log_directory),
		SUITE_CASE(run_tests_counts_a_program_that_breaks_off_as_a_failure),
		SUITE_CASE(run_tests_kills_a_program_that_hangs_and_its_children),
		SUITE_CASE(run_tests_without_any_program_is_an_error_of_use),
		SUITE_CASE(scripts_show_what_they_do_and_refuse_options_that_they_do_not_have),
		SUITE_CASE(lint_selects_new_files_with_and_without_git),
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = set_up;
		cases[i].teardown = tear_down;
	}
	return suite_main(argc, argv, "e2e/test_scripts", cases, sizeof(cases) / sizeof(cases[0]));
}
