/* Programs of another build beside this one. */
#include "sim/host/builds.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/msg/signal.h"
#include "tests/lib/suite.h"

static char folder[] = "/tmp/rehome-builds-XXXXXX";
static const char *const programs[] = {
	"callmanager", "ctimanager", "phones", "ctiapp", "management",
#define APP_KIND(name) #name,
#include "sim/apps/framework/kind.def"
};
enum { PROGRAMS = sizeof(programs) / sizeof(programs[0]) };

/* A program that says that it has that table. */
static void install(const char *name, unsigned table)
{
	char path[100];
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", folder, name);
	f = fopen(path, "w");
	ck_assert_ptr_nonnull(f);
	fprintf(f, "#!/bin/sh\necho %s 1.0, signals %08x\n", name, table);
	fclose(f);
	ck_assert_int_eq(chmod(path, 0700), 0);
}

START_TEST(those_that_do_not_speak_as_this_one_does_are_named)
{
	char names[100], path[100];

	ck_assert_ptr_nonnull(mkdtemp(folder));
	for (int i = 0; i < PROGRAMS; i++)
		install(programs[i], signal_fingerprint());
	ck_assert(!sim_builds_differ(folder, names, sizeof(names)));
	ck_assert_str_eq(names, "");
	install("phones", signal_fingerprint() + 1);
	snprintf(path, sizeof(path), "%s/callmanager", folder);
	ck_assert_int_eq(unlink(path), 0);
	ck_assert(sim_builds_differ(folder, names, sizeof(names)));
	ck_assert_str_eq(names, "callmanager, phones");
	for (int i = 1; i < PROGRAMS; i++) {
		snprintf(path, sizeof(path), "%s/%s", folder, programs[i]);
		ck_assert_int_eq(unlink(path), 0);
	}
	ck_assert_int_eq(rmdir(folder), 0);
}
END_TEST

START_TEST(the_programs_that_were_built_together_say_so)
{
	const char *build = getenv("REHOME_BUILD");
	char names[100];

	ck_assert_msg(!sim_builds_differ(build ? build : "build", names, sizeof(names)), "%s",
		      names);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(those_that_do_not_speak_as_this_one_does_are_named),
		SUITE_CASE(the_programs_that_were_built_together_say_so),
	};

	return suite_main(argc, argv, "unit/test_builds", cases, sizeof(cases) / sizeof(cases[0]));
}
