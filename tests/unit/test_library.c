/* Libraries that are loaded on first use. */
#include <dlfcn.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/library/sound.h"
#include "tests/lib/suite.h"

static bool is_loaded(const char *soname)
{
	return dlopen(soname, RTLD_LAZY | RTLD_NOLOAD) != NULL;
}

START_TEST(a_library_is_loaded_by_its_first_call_and_no_other_with_it)
{
	static const char *const others[] = { SONAME_sofia_sip_ua, SONAME_sndfile, SONAME_gnutls,
					      SONAME_microhttpd, SONAME_archive };
	const float half = 0.5F;
	short sample = 0;

	ck_assert(!is_loaded(SONAME_samplerate));
	src_float_to_short_array(&half, &sample, 1);
	ck_assert_int_eq(sample, 16384);
	ck_assert(is_loaded(SONAME_samplerate));
	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		ck_assert_msg(!is_loaded(others[i]), "%s is loaded", others[i]);
}
END_TEST

START_TEST(a_missing_library_ends_the_program_with_its_name)
{
	static void *_Atomic address;
	char said[400] = "";
	int ends[2], status;
	pid_t child;

	ck_assert_int_eq(pipe(ends), 0);
	child = fork();
	if (!child) {
		dup2(ends[1], 2);
		_exit(library_find(&address, "librehome-none.so.1", "play") != NULL);
	}
	close(ends[1]);
	ck_assert_int_eq(waitpid(child, &status, 0), child);
	ck_assert_int_gt(read(ends[0], said, sizeof(said) - 1), 0);
	ck_assert_int_eq(WEXITSTATUS(status), 127);
	ck_assert_msg(strstr(said, "cannot load play from librehome-none.so.1"), "%s", said);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_library_is_loaded_by_its_first_call_and_no_other_with_it),
		SUITE_CASE(a_missing_library_ends_the_program_with_its_name),
	};

	return suite_main(argc, argv, "unit/test_library", cases, sizeof(cases) / sizeof(cases[0]));
}
