/* Trunks and route lists in status, why and RisPort. The CallManagers answer each other's pings. */
#include "tests/lib/live.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <string.h>

static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2', 'ccm3' }, pools = { p = 'g', q = 'h' },"
	" groups = { g = { 'ccm1', 'ccm2' }, h = { 'ccm3' } }, partitions = { 'Far' },"
	" phones = { { 'SEP1', count = 2, dn = '1001', pool = 'p' } },"
	" sip_trunks = {"
	"  { 'full', destinations = { '127.c.0.1' }, pool = 'p', ping = true },"
	"  { 'partial', destinations = { '127.c.0.2', '127.c.0.1:5099' }, pool = 'q',"
	"    ping = true, ping_down = 2 },"
	"  { 'named', destinations = { 'gw.example.com' }, pool = 'q' },"
	"  { 'quiet', destinations = { '127.c.0.90' }, pool = 'q', transport = 'udp' } },"
	" route_groups = { { 'both', trunks = { 'full', 'partial' }, algorithm = 'top_down' } },"
	" route_lists = { { 'out', route_groups = { 'both' }, group = 'h' } },"
	" translations = { { '0', mask = '95555' } },"
	" route_patterns = { { '9.XXXX', discard = 'PreDot', route_list = 'out' },"
	"  { '7XXX', trunk = 'quiet' }, { '7000', partition = 'Far', trunk = 'named' } } }";

static void up(void)
{
	verbs_up_as(topology);
	verbs_advance(5);
}

static void ask(const char *verb, const char *argument)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", argument, NULL) == 0, "%s", verbs.err.text);
}

/* Compares without the padding of tables. */
static void shows(const char *row)
{
	char *to = verbs.text;

	for (const char *c = verbs.text; *c; c++)
		if (*c != ' ' || c[1] != ' ')
			*to++ = *c;
	*to = '\0';
	verb_says(row);
}

START_TEST(status_shows_the_service_of_each_trunk_and_route_list)
{
	ask("status", NULL);
	shows("full Full Service 0 ccm1 127.1.0.1:5060 up\n ccm2 127.1.0.1:5060 up\n");
	shows("partial Partial Service 0 ccm3 127.1.0.2:5060 up, 127.1.0.1:5099 down\n");
	shows("named No Service 0 ccm3 gw.example.com:5060 down\n");
	shows("quiet Unknown (no ping) 0 ccm3 127.1.0.90:5060\n");
	shows("out in service ccm3 full, partial");
	ask("kill", "ccm2");
	ask("kill", "ccm3");
	ask("status", NULL);
	shows("full Partial Service 0 ccm1 127.1.0.1:5060 up\n ccm2 CallManager is down\n");
	shows("out out of service - full, partial no CallManager of its group is running");
	ask("status", "true");
	verb_says("{\"name\":\"quiet\",\"service\":\"No Service\",\"transport\":\"UDP\"");
	verb_says("{\"name\":\"out\",\"in_service\":false");
}
END_TEST

START_TEST(why_explains_a_trunk_with_its_destinations_and_calls)
{
	ask("why", "Named");
	verb_explains(
		"named is a SIP trunk over TCP, and its status is No Service. OPTIONS ping is off");
	verb_says("host names are not resolved");
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "call", "SEP1", "7123", NULL), 0);
	verbs_advance(2);
	ask("why", "quiet");
	shows("OFFERING 7123 1001\n");
	ask("why", "partial");
	verb_explains("pings each destination every 60 s, or every 2 s while it is down");
	verb_says("no connection");
}
END_TEST

START_TEST(why_follows_a_number_to_its_route)
{
	ask("why", "0");
	verb_explains("0 matches the route pattern 9.XXXX, which sends it to route list out as "
		      "5555. The route list out is in service.");
	shows("both top down partial Partial Service\n");
	ask("why", "7000");
	verb_explains("route pattern 7XXX, which sends it to trunk quiet as 7000.");
	verb_explains("route pattern 7000/Far, which sends it to trunk named as 7000.");
	ask("why", "8000");
	verb_explains("8000 is not assigned");
}
END_TEST

#define STATUS(node, trunk) "//CmNodes/item[Name='" node "']//item[Name='" trunk "']/Status"

static void select_trunks(const char *operation, const char *criteria)
{
	live_soap(
		LIVE_RISPORT, operation,
		"<CmSelectionCriteria><DeviceClass>SIPTrunk</DeviceClass>%s</CmSelectionCriteria>",
		criteria);
}

START_TEST(risport_reports_a_trunk_at_each_node_that_runs_it)
{
	live_start(topology);
	managed_wait(live, 5000);
	select_trunks("selectCmDevice", "");
	LIVE_IS("//TotalDevicesFound", "5");
	LIVE_IS(STATUS("ccm1", "full"), "Registered");
	LIVE_IS(STATUS("ccm2", "full"), "Registered");
	LIVE_IS(STATUS("ccm3", "partial"), "PartiallyRegistered");
	LIVE_IS(STATUS("ccm3", "named"), "UnRegistered");
	LIVE_IS(STATUS("ccm3", "quiet"), "Unknown");
	select_trunks("selectCmDevice", "<Status>Unknown</Status>");
	LIVE_IS("concat(//DeviceClass, //Model, //Protocol, //IP)", "SIPTrunk131SIP127.1.0.90");
	managed_do(live, "kill", "target", "ccm2:callmanager", NULL);
	managed_wait(live, 1000);
	select_trunks("selectCmDevice", "");
	LIVE_IS(STATUS("ccm2", "full"), "UnRegistered");
	select_trunks("selectCmDeviceExt",
		      "<SelectItems><item><Item>FULL</Item></item></SelectItems>");
	LIVE_IS("//TotalDevicesFound", "1");
	LIVE_IS(STATUS("ccm1", "full"), "Registered");
	live_tear_down();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(status_shows_the_service_of_each_trunk_and_route_list, up,
				verbs_down),
		SUITE_CASE_WITH(why_explains_a_trunk_with_its_destinations_and_calls, up,
				verbs_down),
		SUITE_CASE_WITH(why_follows_a_number_to_its_route, up, verbs_down),
		SUITE_CASE(risport_reports_a_trunk_at_each_node_that_runs_it),
	};

	return suite_main(argc, argv, "cluster/test_trunk_views", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
