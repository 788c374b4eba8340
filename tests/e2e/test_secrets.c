/* Gives a marked password by each route, and searches every file that the commands leave. The inputs
 * are in tests/e2e/secrets; unit/test_secret covers each secret field of the tables. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdlib.h>

/*
 * `forms` has the mark as it is (so also in a URL or in JSON), in hexadecimal and at each position in
 * base64; any Argon2 hash; the digest hashes; a digest response; and the PIN. No page compresses its
 * data. `is_clean FOLDER` searches all but the files that store credentials, which must be private.
 */
static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"exits() { want=$1; shift; got=0; (set +x; \"$@\" >>out/said 2>&1) || got=$?; tail "
	"out/said; "
	"test $got = $want; }\n"
	"umask 000; mkdir out; cp \"$INPUTS\"/* .\n"
	"{ echo Zq7Marked; echo 5a71374d61726b6564; echo WnE3TWFya2Vk; echo pxN01hcmtlZ\n"
	"  echo acTdNYXJrZW; echo '[$]argon2'; echo 5016eaf07eea0488e506fddc88057bc7\n"
	"  for p in Digest Changed; do printf anna:ccmsipline:Zq7Marked$p | md5sum | cut -c-32; "
	"done\n"
	"  printf bert:ccmsipline:Zq7MarkedBert | md5sum | cut -c-32\n"
	"  echo 'response=[\\\\\"]*[0-9a-f]{32}'; echo 471147114711; } >forms\n"
	"is_clean() {\n"
	"  find \"$@\" -type f -exec grep -a -i -l -E -f forms {} + >found || true\n"
	"  if grep -v -E '[.](lua|db|db-wal|password-file)$' found; then false; fi\n"
	"  while read -r file; do test $(stat -c %a \"$file\") = 600; done <found\n"
	"}\n"
	"is_private() { test -z \"$(find \"$@\" -perm /077)\"; }\n"
	"results='--report out --junit out/junit.xml --summary out/summary.md'\n"
	"draws() {\n"
	"  exits 0 rehome pcap out/sip.pcap --bundle $1\n"
	"  grep -a -q 'response=\"[*]*\"' out/sip.pcap\n"
	"  exits 0 rehome ladder $1 --svg out/ladder.svg\n"
	"  exits 0 rehome compare $1 $1 --html out/compare.html\n"
	"}\n";

static void set_up(void)
{
	char inputs[PATH_MAX];

	ck_assert_ptr_nonnull(realpath("tests/e2e/secrets", inputs));
	setenv("INPUTS", inputs, 1);
	rehome_set_up();
}

START_TEST(a_simulation_leaves_no_password_and_is_replayed_without_its_inputs)
{
	rehome_script(functions,
		      "bundle=out/logins-virtual-1\n"
		      "exits 1 rehome run logins.lua $results --narrate --trace out/trace.txt\n"
		      "grep -q 'it was [*][*][*]' out/junit.xml\n"
		      "grep -q 'dora --passw=[*][*][*]' $bundle/report.html\n"
		      "exits 1 rehome run logins.lua --report out --json\n"
		      "exits 1 rehome run logins.lua --report out --tap\n"
		      "exits 0 rehome run sip.lua --report out --trace out/sip.txt\n"
		      "draws $bundle\n"
		      "exits 0 rehome trace $bundle/virtual.rec --json\n"
		      "exits 0 rehome replay $bundle\n"
		      "exits 1 rehome run $bundle/scenario.lua --report out/again\n"
		      "is_clean out; is_private $bundle\n"
		      "grep -q Zq7Marked $bundle/topology.lua\n"
		      "rm $bundle/*.lua $bundle/*.db\n"
		      "exits 0 rehome replay $bundle\n"
		      "rm logins.lua\n"
		      "exits 2 rehome replay $bundle\n"
		      "grep -q 'replay it in the directory in which it ran' out/said\n");
}
END_TEST

START_TEST(a_real_run_leaves_no_password_and_its_logins_are_replayed)
{
	rehome_script(functions, "bundle=out/logins-real-1\n"
				 "exits 1 rehome run logins.lua --host=real $results\n"
				 "grep -q 'it was [*][*][*]' out/junit.xml\n"
				 "draws $bundle\n"
				 "exits 0 rehome replay $bundle\n"
				 "is_clean out; is_private $bundle\n");
}
END_TEST

START_TEST(the_command_and_output_of_a_program_leave_no_password)
{
	rehome_script(
		functions,
		"export CI_JOB_TOKEN=Zq7MarkedInherited\n"
		"exits 1 rehome run spawn.lua --host=real --allow-spawn $results --narrate\n"
		"grep -q '^plain [*][*][*]' out/spawn-real-1/logs/*leaky.log\n"
		"grep -q 'plain [*][*][*]' out/spawn-real-1/report.html\n"
		"exits 2 rehome drill lab.lua --user ivr --password Zq7MarkedDrill --call 6001 "
		"--report out/drill --junit out/drill.xml --json -- "
		"python3 leaky.py --pin Zq7MarkedPin 'a;passwd=Zq7MarkedJtapi'\n"
		"is_clean out; is_private out/spawn-real-1 out/drill/*-real-1\n");
}
END_TEST

START_TEST(a_mistake_does_not_quote_a_password)
{
	rehome_script(
		functions,
		"c='local c = cluster \"lab.lua\"'\n"
		"echo \"$c c:administer 'add enduser x --password Zq7Marked1 --pol a'\" >1.lua\n"
		"echo \"$c c:app('x', { password = 'Zq7Marked2', usr = 'x' })\" >2.lua\n"
		"echo \"$c c:app('ccm1:webdialer'):make_call('ada', 'Zq7Marked3')\" >3.lua\n"
		"echo \"$c x = { password = 'Zq7Marked4 }\" >4.lua\n"
		"echo 'cluster [[return { users = { a = { password = \"Zq7Marked5\" b } } }]]' "
		">5.lua\n"
		"echo 'return { users = { a = { password = \"Zq7Marked6 } } }' >bad.lua\n"
		"echo 'cluster \"bad.lua\"' >6.lua\n"
		"for n in 1 2 3 4 5 6; do exits 2 rehome run $n.lua --junit out/$n.xml; done\n"
		"printf '%s\\n' '> cluster three-nodes' "
		"'> start-app x --user ivr --password Zq7Marked7' '> settle 10s' >7.transcript\n"
		"exits 1 rehome run 7.transcript $results\n"
		"is_clean out\n");
}
END_TEST

START_TEST(a_running_cluster_logs_no_password)
{
	rehome_script(functions,
		      "exits 0 rehome up lab.lua --management\n"
		      "eval \"$(rehome env)\"; echo \"$AXL_PASSWORD\" >>forms\n"
		      "python3 clients.py\n"
		      "exits 0 rehome admin change applicationuser ivr --password Zq7MarkedAdmin\n"
		      "printf 'userid,password\\nemil,Zq7MarkedCsv\\n' | exits 0 rehome admin "
		      "import enduser\n"
		      "exits 0 rehome start-app ivr --password Zq7MarkedAdmin\n"
		      "exits 1 rehome start-app thief --user ivr --password Zq7MarkedGuess\n"
		      "exits 0 rehome start-outside 2001\n"
		      "exits 0 rehome spawn leaky 'python3 leaky.py --pin Zq7MarkedPin x; exec "
		      "sleep 600' "
		      "--user ada\n"
		      "until test $(grep -c . rehome/*/app-leaky.log) -gt 10; do sleep 0.05; done\n"
		      "exits 0 rehome report out/failed.html --failure 'not Zq7MarkedAda'\n"
		      "grep -q 'plain [*][*][*]' out/failed.html; grep -q 'not [*][*][*]' "
		      "out/failed.html\n"
		      "for words in 'status --json' 'status --film 0' alarms 'alarms --syslog' "
		      "'trace ccm1' "
		      "'report out/report.html' 'pcap out/sip.pcap' 'save out/saved.db' "
		      "'save out/saved.lua' 'new topology out/copy --topology lab.lua'; do\n"
		      "  exits 0 rehome $words\n"
		      "done\n"
		      "is_private rehome/*/ -maxdepth 0\n"
		      "mv rehome/*/administrator.password rehome/*/app-leaky.log .\n"
		      "is_clean out rehome\n"
		      "exits 0 rehome down\n"
		      "is_clean out rehome\n");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE(a_simulation_leaves_no_password_and_is_replayed_without_its_inputs),
		SUITE_CASE(a_real_run_leaves_no_password_and_its_logins_are_replayed),
		SUITE_CASE(the_command_and_output_of_a_program_leave_no_password),
		SUITE_CASE(a_mistake_does_not_quote_a_password),
		SUITE_CASE(a_running_cluster_logs_no_password),
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = set_up;
		cases[i].teardown = rehome_tear_down;
	}
	return suite_main(argc, argv, "e2e/test_secrets", cases, sizeof(cases) / sizeof(cases[0]));
}
