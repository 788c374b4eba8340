/* project.h - a temporary git repository with a copy of the scripts, for the tests of those scripts.
 * $ROOT names the source tree. */
#ifndef TESTS_LIB_PROJECT_H
#define TESTS_LIB_PROJECT_H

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

static inline int run(const char *command)
{
	FILE *f = popen(command, "r");
	size_t len = fread(output, 1, sizeof(output) - 1, f);

	output[len] = '\0';
	return WEXITSTATUS(pclose(f));
}

static inline void set_up(void)
{
	ck_assert_ptr_nonnull(getcwd(root, sizeof(root)));
	ck_assert_ptr_nonnull(mkdtemp(dir));
	ck_assert_int_eq(chdir(dir), 0);
	/* The user's settings could sign commits or ignore files. */
	ck_assert_int_eq(setenv("GIT_CONFIG_GLOBAL", "/dev/null", 1), 0);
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

static inline void tear_down(void)
{
	char command[100];

	ck_assert_int_eq(chdir(root), 0);
	snprintf(command, sizeof(command), "rm -rf '%s'", dir);
	ck_assert_int_eq(run(command), 0);
}

static inline void write_file(const char *path, const char *text)
{
	FILE *f = fopen(path, "w");

	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	ck_assert_int_eq(fclose(f), 0);
}

#endif
