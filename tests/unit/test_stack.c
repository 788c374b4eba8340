/* What programs printed, brought into the bundle. */
#include "sim/base/error.h"
#include "sim/script/stack.h"
#include "tests/lib/suite.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static char place[] = "/tmp/rehome-stack-XXXXXX";
static char from[64], to[64];

static int remove_one(const char *path, const struct stat *st, int kind, struct FTW *ftw)
{
	(void)st;
	(void)kind;
	(void)ftw;
	return remove(path);
}

static void set_up(void)
{
	ck_assert_ptr_nonnull(mkdtemp(place));
	snprintf(from, sizeof(from), "%s/run", place);
	snprintf(to, sizeof(to), "%s/logs", place);
	ck_assert_int_eq(mkdir(from, 0777), 0);
}

static void tear_down(void)
{
	nftw(place, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

static void write_log(const char *name, const char *text)
{
	char path[200];
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", from, name);
	f = fopen(path, "we");
	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	fclose(f);
}

static const char *copy_of(const char *name)
{
	static char text[4096];
	char path[200];
	size_t n;
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", to, name);
	f = fopen(path, "re");
	if (!f)
		return NULL;
	n = fread(text, 1, sizeof(text) - 1, f);
	text[n] = '\0';
	fclose(f);
	return text;
}

START_TEST(only_logs_with_something_in_them_are_copied)
{
	write_log("ccm1-callmanager.log", "");
	write_log("alarms.log", "an alarm\n");
	write_log("token", "secret\n");
	ck_assert(!stack_copy_logs(from, to, &(struct sim_error){ 0 }));
	ck_assert_int_ne(access(to, F_OK), 0);
	write_log("ccm2-callmanager.log", "a word\n");
	ck_assert(!stack_copy_logs(from, to, &(struct sim_error){ 0 }));
	ck_assert_str_eq(copy_of("ccm2-callmanager.log"), "a word\n");
	ck_assert_ptr_null(copy_of("ccm1-callmanager.log"));
	ck_assert_ptr_null(copy_of("alarms.log"));
	ck_assert_ptr_null(copy_of("token"));
	write_log("a.log.1", "older\n");
	write_log("a.log.lost", "a note\n");
	write_log("alarms.log.1", "an alarm\n");
	ck_assert(!stack_copy_logs(from, to, &(struct sim_error){ 0 }));
	ck_assert_str_eq(copy_of("a.log.1"), "older\n");
	ck_assert_str_eq(copy_of("a.log.lost"), "a note\n");
	ck_assert_ptr_null(copy_of("alarms.log.1"));
}
END_TEST

START_TEST(a_stack_and_what_sanitizers_say_are_known)
{
	write_log("a.log", "==1==ERROR: AddressSanitizer: heap-use-after-free\n");
	ck_assert(stack_copy_logs(from, to, &(struct sim_error){ 0 }));
	write_log("a.log", "x.c:1:2: runtime error: signed integer overflow\n");
	ck_assert(stack_copy_logs(from, to, &(struct sim_error){ 0 }));
	write_log("a.log",
		  "ccm: Segmentation fault; its stack, innermost first:\n"
		  "/no/such/program(+0x12)[0x5]\n/no/$(touch x)'program(+0x12)[0x5]\nend\n");
	ck_assert(stack_copy_logs(from, to, &(struct sim_error){ 0 }));
	/* What nobody can resolve stays as it is. */
	ck_assert_str_eq(copy_of("a.log"),
			 "ccm: Segmentation fault; its stack, innermost first:\n"
			 "/no/such/program(+0x12)[0x5]\n/no/$(touch x)'program(+0x12)[0x5]\nend\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(only_logs_with_something_in_them_are_copied, set_up, tear_down),
		SUITE_CASE_WITH(a_stack_and_what_sanitizers_say_are_known, set_up, tear_down),
	};

	return suite_main(argc, argv, "unit/test_stack", cases, sizeof(cases) / sizeof(cases[0]));
}
