#include "tests/lib/released.h"

#include <check.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

const char *const released_commits[RELEASES] = { "68d249a",  "8c779bb5", "1d5cae2a",
						 "7db930c9", "d26bb8d2", "fdede43e" };

void released_sh(const char *format, ...)
{
	char command[2000], script[PATH_MAX + sizeof(command) + 100];
	va_list ap;

	va_start(ap, format);
	vsnprintf(command, sizeof(command), format, ap);
	va_end(ap);
	snprintf(script, sizeof(script), "set -e; PATH=\"$(dirname '%s'):$PATH\"; %s",
		 rehome_program, command);
	ck_assert_msg(system(script) == 0, "%s", command);
}

void released_enter(const char *release)
{
	char source[PATH_MAX];

	ck_assert_ptr_nonnull(getcwd(source, sizeof(source)));
	setenv("SOURCE", source, 1);
	setenv("PYTHONDONTWRITEBYTECODE", "1", 1);
	ck_assert_int_eq(chdir(rehome_place), 0);
	released_sh(
		"cp -R \"$SOURCE\"/tests/compat/%s/. .; [ -f cluster.db ] || xz -d cluster.db.xz",
		release);
}

void released_set_up(void)
{
	rehome_set_up();
	released_enter(released_commits[RELEASE_LAST]);
}

unsigned released_up(void)
{
	static const char before[] = " on 127.";

	ck_assert_msg(rehome_run("up --database cluster.db") == 0, "%s", rehome_output);
	rehome_says(before);
	return (unsigned)strtoul(strstr(rehome_output, before) + strlen(before), NULL, 10);
}
