/* A WAN failure between real processes, with encrypted links. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char functions[] =
	"r() { \"$program\" \"$@\"; }\n"
	"await() { wanted=$1; shift; n=0; until r \"$@\" >out 2>&1 && grep -q \"$wanted\" out; do\n"
	"  n=$((n + 1)); test $n -lt 40; r advance 15s; done; }\n";

START_TEST(wan_02_wan_04_wan_05_a_site_is_isolated_and_returns)
{
	rehome_write(
		"lab.lua",
		"return { nodes = { 'hq', 'far' }, groups = { g = { 'hq' } },\n"
		"pools = { p = 'g' }, phones = { { 'SEP000000000001', dn = '1001' } },\n"
		"sites = { branch = { nodes = { 'far' }, pools = { { 'p', srst = true } } } },\n"
		"parameters = { ['Cluster Security Mode'] = 1 } }");
	rehome_script(functions,
		      "r up lab.lua\n"
		      "r fail-wan branch\n"
		      "await '1001  *branch:srst  *registered' status\n"
		      "await 'hq:callmanager  *far:callmanager  *out of service' status\n"
		      "r why 1001 | grep 'The WAN link of branch has been down'\n"
		      "r flap-wan branch 100ms 100ms 2\n"
		      "await '^branch  *up  ' status\n"
		      "await 'hq:callmanager  *far:callmanager  *in service' status\n"
		      "await 'registered on hq since' why 1001\n"
		      "r down\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(wan_02_wan_04_wan_05_a_site_is_isolated_and_returns, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_wan", cases, sizeof(cases) / sizeof(cases[0]));
}
