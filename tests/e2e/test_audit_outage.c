/* Sites, WAN failures, SRST, recovery times and --maintenance in `rehome audit`. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define CASE(t) SUITE_CASE_WITH(t, audit_set_up, rehome_tear_down)

/* Two nodes at the headquarters, and one whose name says that it is in New York. */
#define COMPANY                                                                                    \
	"nodes = { 'pub', 'sub', 'cm-nyc1' },"                                                     \
	"groups = { central = { 'sub', 'pub' }, local_ = { 'cm-nyc1', 'sub' } },"                  \
	"pools = { hq = 'central', east = 'central', west = 'central', shop = 'central' },"        \
	"phones = { { 'HQ1', dn = '1001', pool = 'hq' }, { 'EAST1', dn = '2001', pool = 'east' }," \
	"{ 'WEST1', dn = '3001', pool = 'west' }, { 'SHOP1', dn = '4001', pool = 'shop' },"        \
	"{ 'WEST2', dn = '3002', pool = 'west', model = 7961, sip = true } },"

/* An application with a port, and phones with and without SRST. */
#define PAIR                                                                                       \
	"nodes = { 'a', 'b', 'c' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g', q = 'g' },"  \
	"phones = { { 'P1', dn = '1001', pool = 'p' }, { 'Q1', dn = '2001', pool = 'q' } },"       \
	"ports = { { 'PORT', dn = '6001', pool = 'p' } },"                                         \
	"users = { ivr = { application = true, password = 'ivr', devices = { 'PORT' },"            \
	"groups = { 'Standard CTI Enabled' } } },"

static void admin(const char *words)
{
	ck_assert_msg(rehome_run("admin --database lab.db %s", words) == 0, "%s", rehome_output);
}

static void locate(const char *pool, const char *location)
{
	char words[200];

	snprintf(words, sizeof(words), "add location '%s'", location);
	admin(words);
	snprintf(words, sizeof(words), "change devicepool %s --location '%s'", pool, location);
	admin(words);
}

static const json_t *state(const json_t *result, const char *name)
{
	return audit_element(result, "failures", "name", name);
}

static const json_t *site(const json_t *result, const char *name)
{
	return audit_element(result, "sites", "name", name);
}

static const json_t *finding(const json_t *result, const char *kind)
{
	return audit_element(result, "findings", "kind", kind);
}

static void assert_has(const json_t *object, const char *key, const char *text)
{
	ck_assert_msg(strstr(audit_text(object, key), text), "%s", audit_text(object, key));
}

static void assert_findings(const json_t *result, const char *expected)
{
	char found[600] = "";

	AUDIT_EACH (f, result, "findings")
		snprintf(found + strlen(found), sizeof(found) - strlen(found), "%s%s:%s:%s",
			 f_index ? " " : "", audit_text(f, "severity"), audit_text(f, "kind"),
			 audit_text(f, "subject"));
	ck_assert_str_eq(found, expected);
}

static void assert_scenario(const json_t *k, int status)
{
	ck_assert_msg(rehome_run("run --no-report %s", audit_text(k, "scenario")) == status, "%s",
		      rehome_output);
}

static void apply(const json_t *k)
{
	AUDIT_EACH (command, k, "commands")
		ck_assert_msg(rehome_run("%s", json_string_value(command) + strlen("rehome ")) == 0,
			      "%s", rehome_output);
}

/* ---- sites --------------------------------------------------------------------------- */

START_TEST(sites_come_from_locations_and_routers)
{
	const json_t *r;

	audit_lab(COMPANY);
	locate("east", "NYC");
	admin("add location \"L.A. <west>, 2\"");
	admin("change phone WEST1 --location \"L.A. <west>, 2\"");
	admin("change phone EAST1 --location \"L.A. <west>, 2\"");
	admin("add srst R1 127.0.0.91");
	admin("change devicepool west --srst R1");
	admin("change devicepool shop --srst R1");
	r = audit_json(1, "lab.db");
	ck_assert_uint_eq(audit_size(r, "sites"), 3);
	audit_assert(site(r, "L.A. <west>, 2"), "pools", "['shop','west']");
	audit_assert(site(r, "NYC"), "nodes_assumed", "['cm-nyc1']");
	audit_assert(site(r, "NYC"), "devices_elsewhere", "1");
	audit_assert(site(r, "main"), "nodes_assumed", "['pub','sub']");
	audit_assert(state(r, "WAN of L.A. <west>, 2"), "in_srst", "['SHOP1','WEST1','WEST2']");
	audit_assert(state(r, "WAN of L.A. <west>, 2"), "out_of_service", "[]");
	audit_assert(state(r, "WAN of NYC"), "out_of_service", "['EAST1']");
	assert_findings(r, "critical:site-server-unused:NYC");
	assert_has(finding(r, "site-server-unused"), "summary",
		   "cm-nyc1 is at site NYC, as assumed");

	r = audit_json(1, "lab.db --site main=pub,sub,cm-nyc1");
	audit_assert(site(r, "main"), "nodes_assumed", "[]");
	assert_has(finding(r, "site-without-srst"), "summary", "Site NYC has no CallManager");
	ck_assert_int_eq(rehome_run("audit lab.db --site nyc=pub --site main=pub"), 2);
	rehome_says("pub cannot be at both NYC and main");
}
END_TEST

START_TEST(a_guess_about_the_headquarters_does_not_remove_its_finding)
{
	const json_t *r;

	audit_lab(COMPANY);
	locate("hq", "Paris");
	locate("west", "Lyon");
	admin("change devicepool east --location Paris");
	admin("change devicepool shop --srst 'Use Default Gateway'");
	admin("change devicepool west --srst 'Use Default Gateway'");
	r = audit_json(0, "lab.db --no-report");
	audit_assert(site(r, "main"), "stands_for", "'Paris'");
	audit_assert(site(r, "shop"), "from", "'srst'");
	audit_assert(state(r, "WAN of shop"), "in_srst", "['SHOP1']");
	assert_findings(r, "warning:site-without-srst:Paris");
	assert_has(finding(r, "site-without-srst"), "summary", "If site Paris has no server");
	assert_has(finding(r, "site-without-srst"), "settle", "--site Paris=NODE,NODE");

	audit_assert(site(audit_json(1, "lab.db --site main=pub,sub,cm-nyc1"), "main"),
		     "stands_for", "'Paris'");
	assert_findings(audit_json(1, "lab.db --site hub_none=pub,sub,cm-nyc1"),
			"critical:group-in-one-site:central critical:site-without-srst:Paris");

	/* With all nodes elsewhere, it is a branch like any other. */
	r = audit_json(1, "lab.db --no-report --site lyon=pub,sub,cm-nyc1");
	audit_assert(state(r, "WAN of Paris"), "out_of_service", "['EAST1','HQ1']");
	audit_assert(finding(r, "group-in-one-site"), "failures", "['site lyon','WAN of Lyon']");
}
END_TEST

START_TEST(stored_answers_give_the_same_findings_as_the_options)
{
	static const char *const answers[][2] = {
		{ "--site hub_none=pub,sub --site paris=cm-nyc1",
		  "critical:group-in-one-site:central critical:site-server-unused:Paris" },
		{ "--site 'Data center=pub,sub,cm-nyc1'",
		  "critical:group-in-one-site:central critical:site-without-srst:Paris" },
	};
	const json_t *r;
	char options[200];

	audit_set_up();
	audit_lab(COMPANY);
	locate("hq", "Paris");
	admin("change devicepool east --location Paris");
	admin("change devicepool shop --location Paris");
	admin("change devicepool west --location Paris");
	snprintf(options, sizeof(options), "lab.db --no-report %s", answers[_i][0]);
	assert_findings(r = audit_json(1, options), answers[_i][1]);
	AUDIT_EACH (command, r, "site_commands")
		ck_assert_msg(rehome_run("%s", json_string_value(command) + strlen("rehome ")) == 0,
			      "%s", rehome_output);
	assert_findings(r = audit_json(1, "lab.db --no-report"), answers[_i][1]);
	ck_assert_ptr_null(audit_member(r, "not_checked", "what", "site outages"));
	rehome_tear_down();
}
END_TEST

START_TEST(the_fixes_of_wan_findings_work)
{
	const json_t *r, *k;

	audit_lab(COMPANY);
	locate("east", "NYC");
	locate("west", "West");
	r = audit_json(1, "lab.db");
	assert_findings(r, "critical:site-without-srst:West critical:site-server-unused:NYC");
	assert_scenario(finding(r, "site-without-srst"), 1);
	apply(finding(r, "site-without-srst"));
	k = finding(r, "site-server-unused");
	assert_scenario(k, 1);
	apply(k);
	assert_scenario(k, 0);
	assert_findings(audit_json(0, "lab.db"), "note:site-without-srst:NYC");
	r = audit_json(0, "lab.db --site nyc=cm-nyc1");
	assert_findings(r, "");
	audit_assert(state(r, "WAN of NYC"), "moves", "[]");
}
END_TEST

START_TEST(a_primary_across_the_wan_is_reported_if_the_site_has_a_server)
{
	const json_t *r;

	audit_lab("nodes = { 'hq1', 'hq2', 'br1' }, groups = { g = { 'br1', 'hq1', 'hq2' } },"
		  "pools = { hq = 'g', branch = 'g', shop = 'g' },"
		  "sites = { branch = { nodes = { 'br1' }, pools = { 'branch' } },"
		  "shop = { pools = { { 'shop', srst = true } } } },"
		  "phones = { { 'HQ1', count = 2, dn = '1001', pool = 'hq' },"
		  "{ 'BR1', dn = '2001', pool = 'branch' }, { 'SHOP1', dn = '3001', pool = 'shop' "
		  "} },");
	r = audit_json(0, "lab.db --no-report");
	assert_findings(r, "note:primary-across-wan:main");
	audit_assert(finding(r, "primary-across-wan"), "devices", "['HQ1','HQ2']");
	assert_has(finding(r, "primary-across-wan"), "summary", "with br1, although hq1 is");
	apply(finding(r, "primary-across-wan"));
	assert_findings(audit_json(0, "lab.db --no-report"), "");

	admin("change group g --members hq2,br1");
	r = audit_json(0, "lab.db --no-report");
	assert_findings(r, "note:primary-across-wan:branch");
	audit_assert(state(r, "WAN of branch"), "moves",
		     "[{'from':'hq2','to':'br1','devices':['BR1']}]");
}
END_TEST

START_TEST(a_wan_failure_has_two_sides)
{
	const json_t *r;

	audit_lab(PAIR);
	admin("change node a --description 'Oslo, rack 1'");
	admin("change node b --description 'Oslo, rack 2'");
	locate("q", "Oslo");
	r = audit_json(1, "lab.db --ctimanagers c,a");
	audit_assert(state(r, "WAN of Oslo"), "out_of_service", "['P1','PORT']");
	audit_assert(finding(r, "group-in-one-site"), "devices", "['P1','PORT']");
	assert_has(finding(r, "group-in-one-site"), "summary",
		   "If a, b are at site Oslo, as assumed");
	assert_scenario(finding(r, "group-in-one-site"), 1);
}
END_TEST

START_TEST(a_full_server_at_the_site_is_an_overload)
{
	audit_lab("nodes = { 'a', 'b', 'c' }, groups = { g = { 'a', 'b', 'c' } }, pools = { p = "
		  "'g' },"
		  "phones = { { 'P1', dn = '1001', pool = 'p', count = 3 } }");
	locate("p", "Far");
	admin("add parameter callmanager 'Maximum Number of Registered Devices' c --paramvalue 2");
	assert_findings(audit_json(1, "lab.db --site far=c --site hub_none=a,b"),
			"critical:overloaded-backup:c note:primary-across-wan:Far");
}
END_TEST

START_TEST(an_application_is_cut_off_with_its_site)
{
	const json_t *r;

	audit_lab(PAIR "sites = { far = { apps = { 'ivr' } } }");
	r = audit_json(1, "lab.lua --no-report");
	audit_assert(state(r, "WAN of far"), "out_of_service", "['PORT']");
	audit_assert(json_array_get(json_object_get(state(r, "WAN of far"), "load"), 0),
		     "registered_devices", "{'value':2,'limit':5000}");
	assert_findings(r, "critical:application-behind-wan:ivr");
}
END_TEST

/* A branch's phones are plugged in again before the next one fails, unless a node is full. */
START_TEST(the_failure_of_one_branch_does_not_show_in_that_of_the_next)
{
	const json_t *r;

	audit_set_up();
	audit_lab(
		"nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g', q = 'g', "
		"m = 'g' },"
		"phones = { { 'P1', dn = '1001', pool = 'p', cfur = '2001' }, "
		"{ 'Q1', dn = '2001', pool = 'q', cfur = '1001' } },"
		"route_points = { { 'TO_P', pool = 'm', dn = '1', cfa = '1001' }, { 'TO_Q', pool = "
		"'m', dn = '2', cfa = "
		"'2001' } },"
		"sites = { east = { pools = { { 'p', srst = true } } }, west = { pools = { 'q' } } "
		"}");
	if (_i)
		admin("add parameter callmanager 'Maximum Number of Registered Devices' a "
		      "--paramvalue 3");
	r = audit_json(1, "lab.db --no-report");
	audit_assert(audit_element(state(r, "WAN of east"), "route_points", "number", "1"), "rings",
		     "['Q1']");
	audit_assert(audit_element(state(r, "WAN of west"), "route_points", "number", "2"), "rings",
		     "['P1']");
	audit_assert(state(r, "WAN of east"), "in_srst", "['P1']");
	audit_assert(state(r, "WAN of west"), "in_srst", "[]");
	audit_assert(state(r, "WAN of west"), "out_of_service", "['Q1']");
	rehome_tear_down();
}
END_TEST

START_TEST(there_can_be_more_sites_than_the_simulator_has)
{
	char pools[2000] = "DEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP,SRST REFERENCE\n";
	char phones[3000] = "Device Name,Device Pool,Device Type,Directory Number 1\n";
	const json_t *r;

	for (int i = 10; i < 76; i++) {
		sprintf(pools + strlen(pools), "B%d,G,R%d\n", i, i);
		sprintf(phones + strlen(phones), "PHONE%d,B%d,Cisco 7960,10%d\n", i, i, i);
	}
	rehome_write("devicepool.csv", pools);
	rehome_write("phone.csv", phones);
	rehome_write("callmanagergroup.csv", "CALL MANAGER GROUP NAME,CALL MANAGER 1\nG,a\n");
	ck_assert_msg(rehome_run("import . --database lab.db") == 0, "%s", rehome_output);
	admin("change parameter callmanager 'Maximum Number of Registered Devices' --paramvalue "
	      "66");
	r = audit_json(1, "lab.db --no-report");
	ck_assert_uint_eq(audit_size(r, "sites"), 67);
	audit_assert(state(r, "WAN of R10"), "in_srst", "['PHONE10']");
	audit_assert(state(r, "WAN of R75"), "in_srst", "['PHONE75']");
	ck_assert_uint_eq(audit_size(state(r, "a"), "in_srst"), 66);
	ck_assert_uint_eq(audit_size(state(r, "a"), "out_of_service"), 66);
	assert_has(finding(r, "group-of-one"), "summary", "66 phones fall back to SRST");
}
END_TEST

START_TEST(srst_does_not_hide_a_group_of_one)
{
	const json_t *k;

	audit_lab("nodes = { 'a', 'b' }, groups = { g = { 'a' } }, pools = { p = 'g' },"
		  "phones = { { 'P1', dn = '1001', pool = 'p' } },"
		  "sites = { far = { pools = { { 'p', srst = true } } } }");
	k = finding(audit_json(1, "lab.lua"), "group-of-one");
	assert_has(k, "summary", "1 phone falls back to SRST");
	assert_scenario(k, 1);
}
END_TEST

START_TEST(a_placeholder_has_unknown_redundancy)
{
	const json_t *result, *k;

	rehome_write("phone.csv", "Device Name,Device Pool,Device Type,Directory Number 1\n"
				  "P1,Sales,Cisco 7960,1001\n");
	ck_assert_int_eq(rehome_run("import . --database lab.db"), 0);
	k = finding(result = audit_json(1, "lab.db"), "group-of-one");
	assert_has(audit_element(result, "decisions", "check", "group-redundancy"), "title",
		   "Import the definition of device pool Sales");
	assert_has(k, "summary",
		   "is unknown, because the export does not define device pool Sales");
	audit_assert(k, "commands", "[]");
}
END_TEST

/* ---- times --------------------------------------------------------------------------- */

static void assert_times(const json_t *failure, const char *fault, int half_min, int half_max,
			 int all_min, int all_max)
{
	const json_t *r = audit_element(failure, "recovery", "fault", fault);

	ck_assert_int_eq(audit_number(r, "devices"), 60);
	ck_assert_int_ge(audit_number(r, "half_s"), half_min);
	ck_assert_int_le(audit_number(r, "half_s"), half_max);
	ck_assert_int_ge(audit_number(r, "all_s"), all_min);
	ck_assert_int_le(audit_number(r, "all_s"), all_max);
}

/* The bounds follow from docs/reference/outages.md: 10 registrations a second, and 22 to 52 s to notice a loss. */
START_TEST(recovery_times_are_those_of_the_manual)
{
	const json_t *r;

	audit_lab("nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g' },"
		  "phones = { { 'SEP000000000001', dn = '1001', pool = 'p', count = 60 } },"
		  "parameters = { ['Provider Open Time'] = 5 },"
		  "sites = { far = { pools = { { 'p', srst = true } } } }");
	r = audit_json(0, "lab.lua --no-report");
	assert_times(state(r, "a"), "crash", 3, 4, 6, 7);
	assert_times(state(r, "a"), "power_loss", 32, 42, 49, 53);
	/* The silent backup costs up to 22 s more, and the router 15 s. */
	assert_times(state(r, "WAN of far"), "wan", 47, 79, 64, 90);
	audit_assert(state(r, "b"), "recovery", "[]");
	audit_assert(audit_element(r, "assumed_values", "name", "Station Registration Rate"),
		     "value", "10");
	ck_assert_ptr_null(audit_member(r, "assumed_values", "name", "Provider Open Time"));
}
END_TEST

/* All branches share one simulated router. In one queue, the last phone would wait for 12 s, not 6 s. */
START_TEST(each_branch_has_its_own_registration_rate)
{
	const json_t *r;

	audit_topology("nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g', q = 'g' },"
		       "phones = { { 'SEP000000000001', dn = '1001', pool = 'p', count = 60 },"
		       "  { 'SEP000000002001', dn = '2001', pool = 'q', count = 60 } },"
		       "parameters = { ['Station KeepAlive Interval'] = 1 },"
		       "sites = { east = { pools = { { 'p', srst = true } } },"
		       "  west = { pools = { { 'q', srst = true } } } }");
	r = audit_json(1, "lab.lua --no-report");
	/* A phone notices after three missed keepalives, and the router takes 15 s. */
	assert_times(state(r, "WAN of west"), "wan", 20, 22, 23, 25);
	assert_times(state(r, "WAN of east"), "wan", 20, 22, 23, 25);
	ck_assert_uint_eq(audit_size(state(r, "WAN of west"), "recovery"), 1);
}
END_TEST

START_TEST(devices_that_do_not_return_have_no_time)
{
	audit_lab("nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g' },"
		  "phones = { { 'SEP000000000001', dn = '1001', pool = 'p', count = 4 } }");
	admin("add parameter callmanager 'Maximum Number of Registered Devices' b --paramvalue 2");
	audit_assert(
		audit_element(state(audit_json(1, "lab.db"), "a"), "recovery", "fault", "crash"),
		"all_s", "null");
	ck_assert_int_eq(rehome_run("audit lab.db --details"), 1);
	rehome_says("crash, 4 of pool p: half back in 1 s, 2 never");
}
END_TEST

/* ---- maintenance --------------------------------------------------------------------- */

START_TEST(a_step_begins_where_the_last_one_ended)
{
	const json_t *r;

	audit_lab(PAIR);
	r = audit_json(0, "lab.db --maintenance a,b,c");
	audit_assert(state(r, "restart of a"), "moves",
		     "[{'from':'a','to':'b','devices':['P1','PORT','Q1']}]");
	audit_assert(json_object_get(state(r, "restart of a"), "step"), "applications_not_returned",
		     "['ivr']");
	audit_assert(state(r, "restart of b"), "moves", "[]");
	audit_assert(audit_element(state(r, "restart of b"), "applications", "name", "ivr"),
		     "ctimanager", "'a'");
	audit_assert(json_object_get(state(r, "restart of c"), "step"), "restored", "true");
	assert_findings(r, "note:maintenance-moves-twice:ivr");
	assert_findings(
		audit_json(0, "lab.db --maintenance b,a"),
		"warning:maintenance-publisher-not-first:a note:maintenance-omits-nodes:order "
		"note:maintenance-not-restored:ivr");
}
END_TEST

/* A node boots in 300 s and CallManager starts in 60 s. A phone leaves SRST 120 s after its next poll. */
START_TEST(a_step_without_a_backup_fails_the_audit)
{
	const json_t *r, *step;

	audit_lab(PAIR "sites = { far = { pools = { { 'q', srst = true } } } }");
	r = audit_json(1, "lab.lua --maintenance 'a + b,c'");
	audit_assert(r, "maintenance",
		     "{'steps':['restart of a + b','restart of c'],'omitted':[],'passed':false}");
	audit_assert(state(r, "restart of a + b"), "in_srst", "['Q1']");
	audit_assert(finding(r, "maintenance-outage"), "devices", "['P1','PORT','Q1']");
	assert_has(finding(r, "maintenance-outage"), "advice", "one at a time");
	finding(r, "maintenance-stops-application");
	step = json_object_get(state(r, "restart of a + b"), "step");
	audit_assert(step, "ready_s", "360");
	audit_assert(step, "restored", "true");
	ck_assert_int_ge(audit_number(step, "outage_s"), 480);
	ck_assert_int_le(audit_number(step, "outage_s"), 542);
}
END_TEST

START_TEST(emergency_calls_are_followed_through_steps_and_assumed_places)
{
	const json_t *r, *wan = NULL;

	audit_lab(
		"nodes = { 'a', 'b', 'far1' }, groups = { g = { 'a', 'b' }, h = { 'far1', 'a' } },"
		"pools = { p = 'g', q = 'h' }, phones = { { 'Q1', dn = '2001', pool = 'q' }, { "
		"'P1', dn = '1001', pool = 'p' } },"
		"sip_trunks = { { 'OUT', pool = 'p', destinations = { '127.0.0.91' } } },"
		"route_patterns = { { '911', trunk = 'OUT' } }");
	locate("q", "Far");
	r = audit_json(1, "lab.db --maintenance a+b,far1");
	audit_assert(finding(r, "maintenance-blocks-emergency"), "devices", "['P1','Q1']");
	assert_has(r, "summary", "The restart order blocks emergency calls");
	AUDIT_EACH (k, r, "findings")
		if (audit_lists(json_object_get(k, "failures"), "WAN of Far"))
			wan = k;
	assert_has(wan, "summary", "If far1 is at site Far, as assumed, then 1 phone");
}
END_TEST

START_TEST(a_wrong_order_is_refused)
{
	static const char *const orders[][2] = {
		{ "''", "a node name is missing" },
		{ "ccm1,,ccm2", "a node name is missing" },
		{ "ccm1+", "a node name is missing" },
		{ "ccm1,ccm2+CCM1", "ccm1 is listed twice" },
		{ "ccm1,cmm2", "there is no node 'cmm2'" },
		{ "ccm1 --maintenance ccm2", "give --maintenance once" },
	};

	for (size_t i = 0; i < sizeof(orders) / sizeof(orders[0]); i++) {
		ck_assert_int_eq(rehome_run("audit three-nodes --maintenance %s", orders[i][0]), 2);
		rehome_says(orders[i][1]);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(sites_come_from_locations_and_routers),
		CASE(a_guess_about_the_headquarters_does_not_remove_its_finding),
		SUITE_LOOP(stored_answers_give_the_same_findings_as_the_options, 0, 2),
		CASE(the_fixes_of_wan_findings_work),
		CASE(a_primary_across_the_wan_is_reported_if_the_site_has_a_server),
		CASE(a_wan_failure_has_two_sides),
		CASE(a_full_server_at_the_site_is_an_overload),
		CASE(an_application_is_cut_off_with_its_site),
		SUITE_LOOP(the_failure_of_one_branch_does_not_show_in_that_of_the_next, 0, 2),
		CASE(each_branch_has_its_own_registration_rate),
		CASE(there_can_be_more_sites_than_the_simulator_has),
		CASE(srst_does_not_hide_a_group_of_one),
		CASE(a_placeholder_has_unknown_redundancy),
		CASE(recovery_times_are_those_of_the_manual),
		CASE(devices_that_do_not_return_have_no_time),
		CASE(a_step_begins_where_the_last_one_ended),
		CASE(a_step_without_a_backup_fails_the_audit),
		CASE(emergency_calls_are_followed_through_steps_and_assumed_places),
		CASE(a_wrong_order_is_refused),
	};

	return suite_main(argc, argv, "e2e/test_audit_outage", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
