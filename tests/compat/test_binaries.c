/* Programs compiled with the cti.h of the last release, as this one is, run with today's library. */
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tests/compat/fdede43e/cti.h"
#include "tests/lib/example.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"

/* A copy that ends where readable memory ends. */
static void *fenced(const void *from, size_t size)
{
	size_t page = (size_t)sysconf(_SC_PAGESIZE);
	char *pages = mmap(NULL, 2 * page, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	ck_assert_int_eq(mprotect(pages, page, PROT_READ | PROT_WRITE), 0);
	return memcpy(pages + page - size, from, size);
}

static bool in_service;

static void on_event(struct cti *cti, const struct cti_event *e)
{
	const struct cti_media media = { .registration = CTI_DYNAMIC_MEDIA, .codecs = { 4 } };

	ck_assert_msg(!e->result, "%s: %s", e->request, e->text);
	if (e->kind == CTI_PROVIDER_OPEN_COMPLETED)
		cti_device_open(cti, e->provider, "CTIP_6001", fenced(&media, sizeof(media)));
	if (e->kind == CTI_DEVICE_IN_SERVICE) {
		ck_assert_str_eq(e->device, "CTIP_6001");
		in_service = true;
	}
}

static void open_a_port(struct cti *cti)
{
	const struct cti_provider how = { .ctimanagers = { 1 }, .user = "ivr", .password = "ivr" };

	ck_assert_int_gt(cti_provider_open(cti, fenced(&how, sizeof(how)), NULL), 0);
	while (cti_dispatch(cti) && !in_service)
		poll(&(struct pollfd){ .fd = cti_fd(cti), .events = POLLIN }, 1, -1);
	ck_assert(in_service);
	cti_close(&cti);
}

START_TEST(the_library_reads_nothing_past_the_released_structs)
{
	const struct cti_options options = { .cluster = (uint8_t)released_up() };
	struct cti_app *app = fenced(&(struct cti_app){ 0 }, sizeof(*app));
	char why[200] = "";
	struct cti *cti = cti_open(app, fenced(&options, sizeof(options)), why, sizeof(why));

	ck_assert_msg(cti, "%s", why);
	app->on_event = on_event; /* the struct is borrowed, so a later change takes effect */
	open_a_port(cti);
}
END_TEST

/* The position of every binary once a member has been appended. */
START_TEST(members_that_a_caller_lacks_are_taken_as_zero)
{
	const size_t app_size = offsetof(struct cti_app, on_response);
	const size_t options_size = offsetof(struct cti_options, run_dir);
	const struct cti_options options = { .cluster = (uint8_t)released_up() };
	const struct cti_app app = { .on_event = on_event };
	char why[200] = "";
	struct cti *cti =
		cti_open_sized(fenced(&app, app_size), app_size, fenced(&options, options_size),
			       options_size, why, sizeof(why));

	ck_assert_msg(cti, "%s", why);
	open_a_port(cti);
}
END_TEST

START_TEST(the_released_example_answers_a_call_with_the_shared_library)
{
	released_sh("lib=$(dirname \"$(command -v rehome)\"); ${CC:-gcc} " EXAMPLE_SANITIZERS
		    " -I. -o answer answer.c -L\"$lib\" -lcti -Wl,-rpath,\"$lib\"");
	rehome_write("answer.lua",
		     "local c = cluster 'three-nodes'\n"
		     "local app = c:spawn { cmd = { './answer' }, user = 'ivr' }\n"
		     "expect(app, 'LineInService', within '60s')\n"
		     "c:phone('SEP000000000001'):call '5000'\n"
		     "expect(app, 'CallStateChanged', { state = 'CONNECTED' }, within '60s')\n");
	ck_assert_msg(rehome_run("run answer.lua --host=real --allow-spawn") == 0, "%s",
		      rehome_output);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, released_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(the_library_reads_nothing_past_the_released_structs),
		CASE(members_that_a_caller_lacks_are_taken_as_zero),
		CASE(the_released_example_answers_a_call_with_the_shared_library),
	};

	return suite_main(argc, argv, "compat/test_binaries", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
