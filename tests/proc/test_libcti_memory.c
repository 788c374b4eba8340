/* libcti when memory runs out. tests/clients/c/allocations.c does the work, and can also try every
 * allocation against a running cluster; see docs/reference/libcti.md. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sdl/real.h"
#include "tests/lib/ctimanager_fake.h"
#include "tests/lib/example.h"
#include "tests/lib/peer.h"
#include "tests/lib/suite.h"

static void fake_main(int argc, char **argv)
{
	struct fake_ctimanager context = { 0 };
	struct sdl_real_options o;

	if (argc < 3 || strcmp(argv[1], "--fake") != 0)
		return;
	peer_options(&o, argc, argv);
	fake_ctimanager_program(&o.config, &context);
	exit(sdl_real_run(&o));
}

START_TEST(a_failed_allocation_is_survived_returned_or_reported)
{
	static const struct peer_spec fake = { .node = 1,
					       .app = SDL_APP_CTIMANAGER,
					       .kind = "--fake" };
	char command[1000];
	struct peer server;

	peer_cluster();
	peer_start(&server, &fake);
	/* glibc itself crashes after some failures, which the sanitizer would report instead. */
	snprintf(command, sizeof(command),
		 "b=$(realpath '%s') && ${CC:-gcc} -std=c11 -Wall -Wextra "
		 "-Werror " EXAMPLE_SANITIZERS
		 " -D_GNU_SOURCE -Ictimanager/client -o \"$b/tests/allocations\" "
		 "tests/clients/c/allocations.c"
		 " -L\"$b\" -lcti -Wl,-rpath,\"$b\" && ASAN_OPTIONS=handle_segv=0"
		 " \"$b/tests/allocations\" %u ivr secret CTIP_6001 6001 4 >&2",
		 example_build(), (unsigned)peer_cluster_number());
	ck_assert_int_eq(system(command), 0);
	peer_stop(&server);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_failed_allocation_is_survived_returned_or_reported),
	};

	fake_main(argc, argv);
	return suite_main(argc, argv, "proc/test_libcti_memory", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
