/* The scripts that judge: each is given something bad, in a project of its own, and must say so. */
#include "tests/lib/suite.h"

#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static char root[PATH_MAX];
static char dir[] = "/tmp/rehome-scripts-XXXXXX";
static char output[65536];

static int run(const char *command)
{
	FILE *f = popen(command, "r");
	size_t len = fread(output, 1, sizeof(output) - 1, f);

	output[len] = '\0';
	return WEXITSTATUS(pclose(f));
}

static void set_up(void)
{
	ck_assert_ptr_nonnull(getcwd(root, sizeof(root)));
	ck_assert_ptr_nonnull(mkdtemp(dir));
	ck_assert_int_eq(chdir(dir), 0);
	ck_assert_int_eq(
		run("mkdir -p scripts docs/internals build tests/unit build/tests/unit sdl/core "
		    "callmanager sim/base sim/apps/framework sim/apps/ivr && git init -q . 2>&1"),
		0);
	ck_assert_int_eq(setenv("ROOT", root, 1), 0);
	/* make asan and scripts/coverage export their own build directory. */
	ck_assert_int_eq(unsetenv("B"), 0);
	ck_assert_int_eq(unsetenv("MAKEFLAGS"), 0);
	ck_assert_int_eq(run("cp \"$ROOT\"/scripts/* scripts/ && cp \"$ROOT\"/.clang-format ."), 0);
	ck_assert_int_eq(run("echo '- USR-05 A clause' >docs/internals/clauses.md"), 0);
	ck_assert_int_eq(run("mkdir -p sim/host/fault && "
			     "echo 'FAULT(CUT, \"cut\", PAIR, HEAL, 0)' >sim/host/fault/fault.def"),
			 0);
}

static void tear_down(void)
{
	char command[100];

	ck_assert_int_eq(chdir(root), 0);
	snprintf(command, sizeof(command), "rm -rf '%s'", dir);
	ck_assert_int_eq(run(command), 0);
}

static void write_file(const char *path, const char *text)
{
	FILE *f = fopen(path, "w");

	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	ck_assert_int_eq(fclose(f), 0);
}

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

/* What changes after the recorded commit, and the files that the analyzer must then read. */
static const char *const analyses[][2] = {
	{ "true", "" },
	{ "echo >>sdl/other.c; touch sdl/new.c", "sdl/new.c sdl/other.c" },
	{ "echo >>sdl/inner.def", "sdl/a.c sdl/a.h" },
	{ "echo >>sdl/base.proto", "sdl/other.c" },
	{ "echo >>sdl/page.html; " COMMIT, "sdl/a.c" },
	{ "echo >>.clang-tidy", "sdl/a.c sdl/a.h sdl/other.c" },
	{ "echo 'F = -DX' >>Makefile", "sdl/a.c sdl/a.h sdl/other.c" },
	{ "sed -i s/14/15/ bin/clang-tidy", "sdl/a.c sdl/a.h sdl/other.c" },
	{ "rm -rf .git", "sdl/a.c sdl/a.h sdl/other.c" },
};

START_TEST(the_analyzer_skips_only_files_that_it_has_passed_in_their_present_form)
{
	write_file("sdl/a.c", "#include \"sdl/a.h\"\n#include \"page/page.html.inc\"\n");
	write_file("sdl/a.h", "#include \"sdl/inner.def\"\n");
	write_file("sdl/other.c", "#include \"call.pb-c.h\"\n");
	write_file("sdl/call.proto", "import \"base.proto\";\n");
	write_file("Makefile", "lint-flags:\n\t@echo -I.\n");
	write_file(".gitignore", "/build/\n/bin/\n");
	write_file(".lint-analyzed", "none 0\n");
	ck_assert_int_eq(
		run("mkdir bin && touch sdl/inner.def sdl/base.proto sdl/page.html .clang-tidy"
		    " && ls scripts/* >.lint-exempt && " COMMIT),
		0);
	write_file("bin/clang-tidy",
		   "#!/bin/sh\ncase $1$2 in --version) echo LLVM version 14.0 ;;\n"
		   "*) echo $2 >>build/analyzed ;; esac\n");
	ck_assert_int_eq(run("chmod +x bin/* && PATH=$PWD/bin:$PATH scripts/lint --record"), 0);
	ck_assert_int_eq(run(analyses[_i][0]), 0);
	ck_assert_int_eq(run(": >build/analyzed && PATH=$PWD/bin:$PATH scripts/lint >/dev/null && "
			     "sort build/analyzed | xargs echo -n"),
			 0);
	ck_assert_str_eq(output, analyses[_i][1]);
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

/* A command of the machine that scripts/setup sees: nothing is in its PATH but these. */
static void add_command(const char *name, const char *script)
{
	char path[200];
	char text[500];

	snprintf(path, sizeof(path), "bin/%s", name);
	snprintf(text, sizeof(text), "#!/bin/bash\n%s\n", script);
	write_file(path, text);
	ck_assert_int_eq(chmod(path, 0755), 0);
}

static int set_up_machine(void)
{
	ck_assert_int_eq(run("mkdir -p bin && for c in dirname head tail env mktemp grep rm; do ln "
			     "-sf \"$(command -v $c)\" bin/; done"),
			 0);
	return run("PATH=$PWD/bin scripts/setup --quiet 2>&1");
}

START_TEST(setup_lists_what_to_install_where_there_is_no_dpkg)
{
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_ptr_nonnull(strstr(output, "this is not Debian"));
	ck_assert_ptr_nonnull(strstr(output, "docs/reference/building.md"));
	ck_assert_ptr_nonnull(
		strstr(output, "\n  program protoc with protoc-gen-c, or protoc-c\n"));
	ck_assert_ptr_nonnull(strstr(output, "\n  library libzmq with its headers\n"));
}
END_TEST

START_TEST(setup_says_nothing_and_needs_no_root_when_nothing_is_missing)
{
	ck_assert_int_eq(run("mkdir bin"), 0);
	add_command("dpkg-query", "echo installed");
	add_command("apt-get", "exit 1");
	ck_assert_int_eq(set_up_machine(), 0);
	ck_assert_str_eq(output, "");
}
END_TEST

START_TEST(setup_without_root_says_what_root_has_to_type)
{
	ck_assert_int_eq(run("mkdir bin"), 0);
	add_command("dpkg-query",
		    "case ${!#} in check | chromium-headless-shell) ;; *) echo installed ;; esac");
	add_command("apt-get", "exit 1");
	add_command("id", "echo 1000");
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_ptr_nonnull(strstr(output, "needs root; as root:\n"));
	ck_assert_ptr_nonnull(strstr(output, "apt-get install --no-install-recommends check\n"));
	ck_assert_int_eq(run("PATH=$PWD/bin scripts/setup --quiet --build 2>&1"), 0);
}
END_TEST

START_TEST(setup_for_the_quick_tests_adds_only_their_libraries)
{
	ck_assert_int_eq(run("mkdir bin"), 0);
	add_command("dpkg-query", "exit 1");
	add_command("apt-get", "exit 1");
	add_command("id", "echo 1000");
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_int_eq(
		run("for level in build quick; do PATH=$PWD/bin scripts/setup --$level 2>&1 "
		    "| xargs -n 1 >$level.txt; done; grep -vxFf build.txt quick.txt"),
		0);
	ck_assert_str_eq(output, "check\nlibjsmn-dev\n");
}
END_TEST

START_TEST(setup_continues_without_a_browser_except_in_ci)
{
	ck_assert_int_eq(
		run("mkdir bin && ln -sf /bin/true scripts/requirements && "
		    "ln -sf /bin/true scripts/interop && "
		    "for c in parallel python3 git prove; do ln -s /bin/true bin/$c; done"),
		0);
	add_command("dpkg-query", "echo installed");
	add_command("apt-get", "echo \"$*\" >>asked; [[ $* != *chromium* ]]");
	add_command("chromium-browser", "exit 1");
	add_command("id", "echo 0");
	ck_assert_int_eq(set_up_machine(), 0);
	ck_assert_int_eq(run("CI= PATH=$PWD/bin scripts/setup --tests 2>&1"), 0);
	ck_assert_ptr_nonnull(strstr(output, "page tests will be skipped"));
	ck_assert_int_eq(run("grep 'install .* chromium-headless-shell' asked"), 0);
	ck_assert_int_eq(run("CI=true PATH=$PWD/bin scripts/setup --tests 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "CI=true requires the page tests"));
}
END_TEST

START_TEST(setup_installs_the_npm_clients_once_and_requires_them_only_in_ci)
{
	ck_assert_int_eq(
		run("mkdir -p bin tests/interop && ln -sf /bin/true scripts/requirements && "
		    "cp \"$ROOT\"/tests/interop/package*.json tests/interop && "
		    "for c in flock cmp cp mkdir; do ln -s \"$(command -v $c)\" bin/; done"),
		0);
	add_command("dpkg-query", "[ \"${!#}\" = npm ] || echo installed");
	add_command("apt-get", "exit 1");
	add_command("chromium", "");
	add_command("node", "echo v18.20.4");
	add_command("npm", "exit 1");
	ck_assert_int_eq(set_up_machine(), 0);
	ck_assert_int_eq(run("CI= PATH=$PWD/bin scripts/setup --tests 2>&1"), 0);
	ck_assert_ptr_nonnull(strstr(output, "clients will be skipped"));
	ck_assert_int_eq(run("CI=true PATH=$PWD/bin scripts/setup --tests 2>&1"), 1);

	add_command("npm", "echo \"$1 $2\" >>../../asked; mkdir -p node_modules");
	ck_assert_int_eq(run("export CI=true PATH=$PWD/bin; scripts/setup --quiet --tests && "
			     "scripts/interop && echo >>tests/interop/package-lock.json && "
			     "scripts/interop --quiet && tail asked"),
			 0);
	ck_assert_str_eq(output, "ci --ignore-scripts\nci --ignore-scripts\n");
}
END_TEST

START_TEST(lua_is_found_under_each_name_but_only_in_version_5_4)
{
	ck_assert_int_eq(
		run("for p in lua5.4:5.4.4 lua-5.4:5.4 lua54:5.4.8 lua:5.4.6 lua:5.3.6 lua:5.5.0; "
		    "do "
		    "printf 'Name: L\\nDescription: L\\nVersion: %s\\n' ${p#*:} >${p%:*}.pc; "
		    "LUA_PKG= PKG_CONFIG_PATH= PKG_CONFIG_LIBDIR=. scripts/requirements --lua || "
		    "echo none; "
		    "rm *.pc; done"),
		0);
	ck_assert_str_eq(output, "lua5.4\nlua-5.4\nlua54\nlua\nnone\nnone\n");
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

static const struct {
	const char *apt;
	const char *cause;
} failures[] = {
	{ "Err:1 http://deb.debian.org Temporary failure resolving 'deb.debian.org'",
	  "cannot be reached: is there a network" },
	{ "E: Could not get lock /var/lib/dpkg/lock", "another package manager is at work" },
	{ "E: Unable to locate package check", "this distribution lacks packages" },
	{ "E: something else", "apt-get failed" },
};

START_TEST(setup_tells_why_packages_cannot_be_installed)
{
	char script[200];

	ck_assert_int_eq(run("mkdir bin"), 0);
	snprintf(script, sizeof(script), "echo \"%s\" >&2; exit 100", failures[_i].apt);
	add_command("dpkg-query", "exit 1");
	add_command("apt-get", script);
	add_command("id", "echo 0");
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_msg(strstr(output, failures[_i].apt) != NULL, "%s", output);
	ck_assert_msg(strstr(output, failures[_i].cause) != NULL, "%s", output);
	ck_assert_int_eq(run("scripts/setup --nonsense 2>&1"), 2);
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
		SUITE_LOOP(tidy_finds_each_breach_and_names_its_place, 0, BREACHES),
		SUITE_LOOP(tidy_follows_calls_into_helpers_and_front_ends, 0,
			   sizeof(indirect) / sizeof(indirect[0])),
		SUITE_CASE(tidy_lets_good_sources_pass),
		SUITE_CASE(layers_are_checked_by_symbols_too),
		SUITE_CASE(commands_enter_the_verification_code_only_by_its_entry_points),
		SUITE_CASE(tidy_finds_mutant_code_outside_rehome),
		SUITE_CASE(every_way_for_a_step_to_fail_is_counted),
		SUITE_CASE(the_offset_of_samples_follows_from_the_commit),
		SUITE_LOOP(the_analyzer_skips_only_files_that_it_has_passed_in_their_present_form,
			   0, sizeof(analyses) / sizeof(analyses[0])),
		SUITE_CASE(tidy_needs_its_version_of_clang_format_in_ci),
		SUITE_CASE(lint_needs_the_linter_of_each_language_and_no_types_in_tests),
		SUITE_CASE(
			tidy_says_that_the_build_is_older_than_the_sources_and_blames_nothing_else),
		SUITE_CASE(run_tests_sums_what_the_programs_say),
		SUITE_CASE(run_tests_keeps_other_files_in_the_log_directory),
		SUITE_CASE(run_tests_counts_a_program_that_breaks_off_as_a_failure),
		SUITE_CASE(run_tests_kills_a_program_that_hangs_and_its_children),
		SUITE_CASE(run_tests_without_any_program_is_an_error_of_use),
		SUITE_CASE(scripts_show_what_they_do_and_refuse_options_that_they_do_not_have),
		SUITE_CASE(setup_lists_what_to_install_where_there_is_no_dpkg),
		SUITE_CASE(setup_says_nothing_and_needs_no_root_when_nothing_is_missing),
		SUITE_CASE(setup_without_root_says_what_root_has_to_type),
		SUITE_CASE(setup_for_the_quick_tests_adds_only_their_libraries),
		SUITE_CASE(setup_continues_without_a_browser_except_in_ci),
		SUITE_CASE(setup_installs_the_npm_clients_once_and_requires_them_only_in_ci),
		SUITE_LOOP(mutate_rejects_bad_options_before_it_builds, 0,
			   sizeof(bad_mutate) / sizeof(bad_mutate[0])),
		SUITE_CASE(mutate_explores_each_mutation_with_the_seeds_that_reach_it),
		SUITE_CASE(mutate_draws_the_omissions_that_seeds_reach),
		SUITE_CASE(mutate_fails_if_its_scope_names_code_that_is_gone),
		SUITE_CASE(lua_is_found_under_each_name_but_only_in_version_5_4),
		SUITE_CASE(lint_selects_new_files_with_and_without_git),
		SUITE_LOOP(setup_tells_why_packages_cannot_be_installed, 0,
			   sizeof(failures) / sizeof(failures[0])),
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = set_up;
		cases[i].teardown = tear_down;
	}
	return suite_main(argc, argv, "e2e/test_scripts", cases, sizeof(cases) / sizeof(cases[0]));
}
