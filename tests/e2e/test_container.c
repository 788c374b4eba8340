/* The image's entry point and health check, with the built programs in a network namespace.
 * scripts/check-image tests them in the image. */
#include "tests/lib/network.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdlib.h>

static const char functions[] =
	"PATH=$CONTAINER:$(dirname \"$program\"):$PATH\n"
	"export TMPDIR=$PWD REHOME_SHARED=$PWD/shared REHOME_HEALTH_TIMEOUT=60\n"
	"export REHOME_RELAY_ADDRESS=localhost REHOME_CONSOLE_ADDRESS=localhost\n"
	"entry=\n"
	"trap '[ -z \"$entry\" ] || { kill $entry; wait; }' EXIT\n"
	"has() { grep -q -e \"$2\" \"$1\" || { cat \"$1\"; false; }; }\n"
	"start() {\n"
	"	: >out; rehome-entry \"$@\" >out 2>&1 & entry=$!\n"
	"	until grep -q '^ready\\|://pc:9/' out; do kill -0 $entry || has out "
	"^ready; sleep 0.05; done\n"
	"}\n"
	"ends() { status=0; wait $entry || status=$?; entry=; test $status = $1; }\n"
	"exits() { want=$1; shift; status=0; \"$@\" >said 2>&1 || status=$?; test $status = $want; "
	"}\n"
	"unhealthy() { exits 1 rehome-health; has said \"$1\"; }\n"
	"child() { for p in $(cat /proc/$1/task/$1/children); do\n"
	"	if tr '\\0' ' ' </proc/$p/cmdline | grep -q \"^$2\"; then echo $p; fi; done; }\n";

static void set_up(void)
{
	char path[PATH_MAX];

	network_isolate();
	rehome_set_up();
	ck_assert_ptr_nonnull(realpath("packaging/container", path));
	setenv("CONTAINER", path, 1);
}

START_TEST(it_publishes_its_variables_and_stops_cleanly)
{
	network_join("192.0.2.1", "192.0.2.2");
	rehome_script(
		functions,
		"unhealthy starting\n"
		"export REHOME_RELAY_ADDRESS=lab.example:12750\n"
		"REHOME_TOPOLOGY=' ' REHOME_OPTIONS=\"$(printf -- '--nodes \"1\"\\r')\" start\n"
		"has out '1 nodes'\n"
		"has out 'REHOME_RELAY=.*tls://lab.example:12750?sha256=[0-9a-f]\\{64\\}'\n"
		"has out 'REHOME_CONSOLE=.*https://localhost:8080/#[0-9a-f]\\{32\\}'\n"
		". shared/rehome.env\n"
		"has out \"the password of ivr is $REHOME_PASSWORD\"\n"
		"has shared/rehome.json \"$REHOME_RELAY_TOKEN\"\n"
		"has \"$REHOME_CA_FILE\" CERTIFICATE\n"
		"REHOME_CONSOLE_ADDRESS=' pc:9 ' rehome env >said; has said https://pc:9/#\n"
		"for wrong in tcp://a a: a:0 a:65536 a:123456 a:-1 a:1x 'a b' :1; do\n"
		"	exits 2 env REHOME_RELAY_ADDRESS=\"$wrong\" rehome env; has said 'HOST or "
		"HOST:PORT'\n"
		"done\n"
		"rehome kill ccm1:callmanager\n"
		"rehome-health\n"
		"kill $entry; ends 0\n"
		"test ! -e shared/rehome.env\n"
		"exits 2 rehome status\n"
		"unhealthy stopping\n");
	ck_assert_int_eq(rehome_servers(), 0);
}
END_TEST

START_TEST(the_health_check_notices_each_service)
{
	rehome_script(functions,
		      "start --nodes 1\n"
		      "has out 'no IPv4 network'\n"
		      "rehome-health\n"
		      "cluster=$(child $entry 'rehome up')\n"
		      "console=$(child $entry 'rehome console')\n"
		      "kill -9 $console; unhealthy 'the console'\n"
		      "kill -9 $(child $cluster rehome-relay); unhealthy 'the relay'\n"
		      "kill -STOP $cluster; (REHOME_HEALTH_TIMEOUT=0.1; unhealthy 'the cluster')\n"
		      "kill -9 $cluster; ends 137\n"
		      "start --speed 2; rehome status --json >said; has said three-nodes\n"
		      "rehome-health\n"
		      "rehome down; ends 0\n");
}
END_TEST

START_TEST(it_runs_other_commands_and_reports_mistakes)
{
	rehome_script(
		functions,
		"exits 0 rehome-entry --version; has said '^rehome '\n"
		"exits 0 rehome-entry rehome help up; has said 'usage: rehome up'\n"
		"exits 7 rehome-entry sh -c 'exit 7'\n"
		"exits 2 rehome-entry kill ccm1; has said '^rehome: '\n"
		"exits 2 rehome-entry up no-such-topology; has said no-such-topology\n"
		"exits 2 env REHOME_TOPOLOGY=absent rehome-entry; has said absent\n"
		"exits 2 env REHOME_TOPOLOGY=absent rehome-entry --realistic other; has said "
		"other\n"
		"exits 2 rehome-entry --nodes 1 --cluster x; has said REHOME_CLUSTER\n"
		"exits 2 env REHOME_OPTIONS='\"' rehome-entry up; has said 'unmatched quote'\n"
		"exits 2 env REHOME_USER=nobody rehome-entry --nodes 1; has said nobody\n"
		"exits 2 rehome status\n"
		"REHOME_CONSOLE_ADDRESS=pc:9\n"
		"start console --host=virtual --port 8081 --https; has out 'https://pc:9/#'\n"
		"rehome-health\n"
		"kill $entry; ends 0\n"
		"start class 1; has out 'https://pc:9/#'\n"
		"rehome-health\n"
		"kill $entry; ends 0\n"
		"unhealthy 'port 8080'\n");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(it_publishes_its_variables_and_stops_cleanly),
		CASE(the_health_check_notices_each_service),
		CASE(it_runs_other_commands_and_reports_mistakes),
	};

	return suite_main(argc, argv, "e2e/test_container", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
