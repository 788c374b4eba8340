/* What scripts/lint checks after a change, in a project that has a release. */
#include "tests/lib/project.h"

#define COMMIT	"git add -A && git -c user.name=t -c user.email=t@example.org commit -qm t"
#define RELEASE COMMIT " && git rev-parse HEAD >.last-release"

static void set_up_project(void)
{
	set_up();
	write_file("Makefile", "lint-flags:\n\t@echo -I.\n");
	write_file(".gitignore", "/build/\n/bin/\n/.last-release\n");
	ck_assert_int_eq(run("ls scripts/* >.lint-exempt && cp \"$ROOT\"/.eslintrc.json ."), 0);
}

static void need(const char *linter)
{
	char command[100];

	snprintf(command, sizeof(command), "command -v %s", linter);
	if (run(command) != 0)
		suite_skip("a linter is missing; run scripts/setup --ci");
}

/* ---- the files that clang-tidy reads --------------------------------------------------------- */

#define ALL_FILES "sdl/a.c sdl/a.h sdl/user.c"

static const struct {
	const char *change;
	const char *options;
	const char *analyzed;
} analyses[] = {
	{ "true", "", "" },
	{ "echo >>sdl/user.c && touch sdl/new.c", "", "sdl/new.c sdl/user.c" },
	{ "echo >>sdl/a.h && " COMMIT, "", "sdl/a.c sdl/a.h" },
	{ "mv sdl/user.c sdl/core", "", "" },
	{ "echo >>sdl/a.c && echo sdl/a.c >>.lint-exempt", "", "" },
	{ "true", "--all", ALL_FILES },
	{ "true", "sdl/a.c", "sdl/a.c" },
	{ "rm -rf .git", "", ALL_FILES },
};

/* Releases a few files, with a stand-in for clang-tidy that notes which of them it analyzes. */
static void release_with_stand_in(void)
{
	write_file("sdl/a.h", "int a(void);\n");
	write_file("sdl/a.c", "#include \"sdl/a.h\"\n/* The implementation. */\n");
	write_file("sdl/user.c", "#include \"sdl/a.h\"\n");
	ck_assert_int_eq(run("mkdir bin && touch build/analyzed && " RELEASE), 0);
	write_file("bin/clang-tidy-22",
		   "#!/bin/sh\ncase $2 in -*) ;; *) echo $2 >>build/analyzed ;; esac\n");
	ck_assert_int_eq(chmod("bin/clang-tidy-22", 0755), 0);
}

#define LINT "PATH=$PWD/bin:$PATH scripts/lint "

START_TEST(clang_tidy_reads_the_files_that_differ_from_the_release)
{
	char command[200];

	release_with_stand_in();
	ck_assert_int_eq(run(analyses[_i].change), 0);
	snprintf(command, sizeof(command), LINT "%s 2>&1", analyses[_i].options);
	ck_assert_msg(run(command) == 0, "%s", output);
	ck_assert_int_eq(run("sort build/analyzed | xargs echo -n"), 0);
	ck_assert_str_eq(output, analyses[_i].analyzed);
}
END_TEST

static const struct {
	const char *change;
	const char *reason;
} missing_releases[] = {
	{ "rm -rf .git", "this is not a git checkout" },
	{ "echo >>sdl/a.c && " COMMIT " && git clone -q --depth 1 file://$PWD build/shallow && "
	  "rm -rf .git && mv build/shallow/.git .",
	  "run git fetch --unshallow" },
};

START_TEST(without_the_release_lint_says_what_it_has_not_checked)
{
	release_with_stand_in();
	ck_assert_int_eq(run(missing_releases[_i].change), 0);
	ck_assert_msg(run(LINT "2>&1") == 0, "%s", output);
	ck_assert_msg(strstr(output, missing_releases[_i].reason), "%s", output);
	ck_assert_msg(strstr(output, "read 3 of 3 C files; the limits were not checked\n"), "%s",
		      output);
	ck_assert_int_eq(run(LINT "--limits 2>&1"), 2);
}
END_TEST

/* ---- the limits ------------------------------------------------------------------------------ */

#define TIMES_7(text) text text text text text text text

/* Each exceeds its limit. The assertions would do so if macros were expanded. */
#define DEEP_C		     "\t" TIMES_7("if (n) ") "n++;\n"
#define ASSERTIONS	     TIMES_7("\tck_assert_str_eq(s, s);\n")
#define BRANCHING_JAVASCRIPT TIMES_7("\tif (n || n || n) n++;\n")
#define PYTHON_IF	     "    if n:\n        n -= 5\n"
#define BRANCHING_PYTHON     TIMES_7(PYTHON_IF PYTHON_IF PYTHON_IF)

/* It has findings in the lines 3, 13 and 16. */
static const char c_source[] =
	"#include <check.h>\n"
	"/* Comment. */\n"
	"int deep(int n)\n{\n" DEEP_C "\tn += 1;\n\treturn n;\n}\n\n"
	"int nested(int n)\n{\n\tn += 2;\n\treturn n ? 1 : n ? 2 : 3;\n}\n\n"
	"START_TEST(deep_case)\n{\n\tint n = 3;\n" DEEP_C "}\nEND_TEST\n\n"
	"START_TEST(plain_case)\n{\n\tconst char *s = \"4\";\n" ASSERTIONS "}\nEND_TEST\n";

/* In the lines 1 and 14. */
static const char javascript_source[] =
	"function branching(n) {\n" BRANCHING_JAVASCRIPT "\tn += 1;\n\treturn n;\n}\n"
	"exports.nested = (n) => {\n\tn += 2;\n\treturn n ? 1 : n ? 2 : branching(3);\n};\n";

/* In line 1. */
static const char python_source[] =
	"def branching(n):\n" BRANCHING_PYTHON "    n += 1\n    return n\n\n\n"
	"def plain(n):\n    return n + 2\n";

static const struct {
	const char *linter;
	const char *change;
	const char *findings; /* their files and lines */
} changes[] = {
	{ "clang-tidy-22", "sed -i 's/+= 1/+= 9/' sdl/a.c", "a.c:3" },
	{ "clang-tidy-22", "sed -i '/+= 2/d' sdl/a.c && " COMMIT, "a.c:12" },
	{ "clang-tidy-22", "sed -i 's/int deep(/long deep(/' sdl/a.c", "a.c:3" },
	{ "clang-tidy-22", "sed -i 's/n = 3/n = 9/' sdl/a.c", "a.c:16" },
	{ "clang-tidy-22", "sed -i 's/\"4\"/\"9\"/; s/Comment/Other/; 1a int added;' sdl/a.c", "" },
	{ "clang-tidy-22", "sed -i '1a int added = 1 ? 2 : 3 ? 4 : 5;' sdl/a.c", "a.c:2" },
	{ "clang-tidy-22", "cp sdl/a.c sdl/new.c", "new.c:3 new.c:13 new.c:16" },
	{ "clang-tidy-22", "mv sdl/a.c sdl/b.c && sed -i 's/+= 1/+= 9/' sdl/b.c", "b.c:3" },
	{ "clang-tidy-22", "sed -i 's/+= 1/+= 9/' sdl/a.c && echo sdl/a.c >>.lint-exempt", "" },
	{ "eslint", "sed -i 's/+= 1/+= 9/' sdl/a.js", "a.js:1" },
	{ "eslint", "sed -i '/+= 2/d' sdl/a.js", "a.js:13" },
	{ "flake8", "sed -i '/+= 1/d' sdl/a.py", "a.py:1" },
	{ "flake8", "sed -i 's/+ 2/+ 9/' sdl/a.py", "" },
};

static void release_sources(void)
{
	write_file("sdl/a.c", c_source);
	write_file("sdl/a.js", javascript_source);
	write_file("sdl/a.py", python_source);
	ck_assert_int_eq(run(RELEASE), 0);
}

START_TEST(the_limits_apply_to_the_functions_that_differ_from_the_release)
{
	const int expected_status = changes[_i].findings[0] ? 1 : 0;

	need(changes[_i].linter);
	release_sources();
	ck_assert_int_eq(run(changes[_i].change), 0);
	ck_assert_msg(run("scripts/lint --limits 2>&1 >build/found") == expected_status, "%s",
		      output);
	ck_assert_str_eq(output, "");
	ck_assert_int_eq(run("grep -oE '[a-z]+[.][a-z]+:[0-9]+' build/found | xargs echo -n"), 0);
	ck_assert_str_eq(output, changes[_i].findings);
}
END_TEST

START_TEST(an_ordinary_run_checks_the_limits_too)
{
	need("clang-tidy-22");
	release_sources();
	write_file(".clang-tidy", "Checks: '-*,readability-duplicate-include'\n");
	ck_assert_msg(run("scripts/lint ./sdl/a.c 2>&1") == 0, "%s", output);
	ck_assert_int_eq(run("sed -i '/+= 2/d' sdl/a.c && scripts/lint ./sdl/a.c 2>&1"), 1);
	ck_assert_msg(strstr(output, "[readability-avoid-nested-conditional-operator]"), "%s",
		      output);
}
END_TEST

START_TEST(a_file_that_does_not_compile_does_not_keep_the_limits)
{
	need("clang-tidy-22");
	release_sources();
	ck_assert_int_eq(run("sed -i 's/check.h/missing.h/' sdl/a.c && scripts/lint --limits 2>&1"),
			 1);
	ck_assert_msg(strstr(output, "'missing.h' file not found"), "%s", output);
}
END_TEST

#define LOOP(name, table) SUITE_LOOP(name, 0, sizeof(table) / sizeof((table)[0]))

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		LOOP(clang_tidy_reads_the_files_that_differ_from_the_release, analyses),
		LOOP(without_the_release_lint_says_what_it_has_not_checked, missing_releases),
		LOOP(the_limits_apply_to_the_functions_that_differ_from_the_release, changes),
		SUITE_CASE(an_ordinary_run_checks_the_limits_too),
		SUITE_CASE(a_file_that_does_not_compile_does_not_keep_the_limits),
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = set_up_project;
		cases[i].teardown = tear_down;
	}
	return suite_main(argc, argv, "e2e/test_scripts_lint", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
