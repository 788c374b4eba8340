/* `rehome status` and `rehome phone NAME show` on a cluster of 200 phones at three sites. */
#include <regex.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define TITLE	    "topology [^\n]*\n"
#define STATUS(...) ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "status", "", __VA_ARGS__), 0)

static void up(void)
{
	verbs_up_as(
		"return { nodes = { { 'pub', callmanager = false, ctimanager = false }, 'sub1', "
		"'sub2' },\n"
		"  groups = { g = { 'sub1', 'sub2' } },\n"
		"  pools = { office = 'g', sales = 'g', store = 'g', lab = 'g' },\n"
		"  sites = { branch = { pools = { { 'sales', srst = true }, 'store' } },\n"
		"    depot = { pools = { 'lab' } } },\n"
		"  gateways = { { 'gw', protocol = 'MGCP', pool = 'office' } },\n"
		"  phones = { { 'SEP000000001001', dn = '1001', count = 100, pool = 'office' },\n"
		"    { 'SEP000000002001', dn = '2001', count = 60, pool = 'sales' },\n"
		"    { 'SEP000000003001', dn = '3001', count = 10, pool = 'store' },\n"
		"    { 'SEP000000004001', dn = '4001', count = 30, pool = 'lab' } } }\n");
	verbs_advance(5);
}

static void command(const char *name, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, name, "", first, second) == 0, "%s", verbs.err.text);
}

/* ^ matches only at the start of the output. */
static void shows(const char *pattern)
{
	regex_t r;

	ck_assert_int_eq(regcomp(&r, pattern, REG_EXTENDED | REG_NOSUB), 0);
	ck_assert_msg(regexec(&r, verbs.text, 0, NULL, 0) == 0, "no %s in:\n%.2000s", pattern,
		      verbs.text);
	regfree(&r);
}

static unsigned device_rows(void)
{
	unsigned n = 0;

	for (const char *at = verbs.text; (at = strstr(at, "\nSEP")); at++)
		n++;
	return n;
}

START_TEST(the_summary_shows_a_wan_failure_from_its_start_until_the_phones_return)
{
	STATUS("height", "24", NULL);
	shows("^" TITLE "200 of 200 devices registered, [^;\n]* in service\n\n");
	command("fail_wan", "branch", NULL);
	verbs_advance(600);
	STATUS("height", "24", NULL);
	shows("^WAN of branch down: 60 phones in SRST, 10 unregistered\n" TITLE
	      "190 of 200 devices");
	shows("\nsales +branch +60 +0 +branch:srst \\(60\\)\nstore +branch +10 +10 +-\n");
	STATUS("details", "true", NULL);
	shows("^" TITLE
	      "190 of [^\n]*; 1 WAN link down; 60 phones in SRST\nWAN of branch down: 60 ");
	command("restore_wan", "branch", NULL);
	verbs_advance(20);
	STATUS("height", "24", NULL);
	shows("^" TITLE "200 of [^\n]* in service; 60 phones in SRST\n\n");
	verbs_advance(600);
	STATUS("height", "24", NULL);
	verb_says_not("SRST");
}
END_TEST

START_TEST(a_wan_failure_shows_before_any_phone_has_noticed_it)
{
	up();
	verbs_advance(120);
	command("fail_wan", "depot", NULL);
	STATUS("height", "24", NULL);
	shows("^WAN of depot down: 0 phones in SRST, 0 unregistered, 30 not yet aware of it\n" TITLE
	      "200 of 200 [^\n]*; 1 WAN link down\n");
	command("restore_wan", "depot", NULL);
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "flap_wan", "", "site", "depot", "down", "1s",
				    "up", "1m", NULL),
			 0);
	verbs_advance(2);
	STATUS("height", "24", NULL);
	shows("^WAN of depot flapping: [^\n]*\n" TITLE "[^\n]*; 1 WAN link flapping\n");
	verbs_down();
}
END_TEST

START_TEST(other_faults_come_first_while_they_last)
{
	command("kill", "sub1", NULL);
	command("power_off", "pub", NULL);
	verbs_advance(60);
	STATUS("height", "24", NULL);
	shows("^kill sub1: [^\n]*200 phones moved to sub2[^\n]*\npower_off pub: [^\n]*\n" TITLE
	      "200 of "
	      "200");
	command("start", "sub1", NULL);
	command("start", "pub", NULL);
	verbs_advance(301);
	STATUS("height", "24", NULL);
	shows("^" TITLE "200 of 200");
	command("power_off", "pub", NULL);
	STATUS("height", "24", NULL);
	shows("^power_off pub: [^\n]*\n" TITLE "200 of 200");
}
END_TEST

START_TEST(pools_replace_devices_that_do_not_fit_and_are_filters)
{
	STATUS("height", "200", NULL);
	shows("\n\nPOOL +SITE +DEVICES +UNREGISTERED +REGISTERED AT\nlab +depot +30 +0 +sub1 "
	      "\\(30\\)\n"
	      "office +main +100 ");
	ck_assert_uint_eq(device_rows(), 0);
	STATUS("height", "201", NULL);
	ck_assert_uint_eq(device_rows(), 200);
	STATUS("height", "24", "details", "true", NULL);
	ck_assert_uint_eq(device_rows(), 200);
	STATUS("filter", "BRANCH", NULL);
	ck_assert_uint_eq(device_rows(), 70);
	shows("\nSEP000000003010 +phone +3010 +sub1 +registered +store +branch\n\nPOOL ");
	verb_says_not("office");
	STATUS("filter", "s*e", NULL);
	ck_assert_uint_eq(device_rows(), 10);
	STATUS("filter", "main", NULL);
	ck_assert_uint_eq(device_rows(), 100);
}
END_TEST

/* The command itself is only for the real-time backend. */
static void show(const char *name, const char *expected)
{
	struct sim_call call = { .verb = sim_verb(SIM_ON_PHONE, "show"),
				 .host = verbs.host,
				 .program = sim_host_program(verbs.host, "phones"),
				 .subject = name,
				 .watch = true,
				 .interactive = true,
				 .err = &verbs.err };
	char *text;
	size_t size;

	call.out = checked_memstream(&text, &size);
	ck_assert_int_eq(call.verb->run(&call), 0);
	fclose(call.out);
	ck_assert_str_eq(text, expected);
	free(text);
}

START_TEST(show_names_the_node)
{
	show("SEP000000001001", "registered at 2 (sub1)\n");
	show("gw", "registered at node 2 (sub1); 0 channels in use\n");
}
END_TEST

#define ON_CLUSTER(name) SUITE_CASE_WITH(name, up, verbs_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		ON_CLUSTER(the_summary_shows_a_wan_failure_from_its_start_until_the_phones_return),
		SUITE_CASE(a_wan_failure_shows_before_any_phone_has_noticed_it),
		ON_CLUSTER(other_faults_come_first_while_they_last),
		ON_CLUSTER(pools_replace_devices_that_do_not_fit_and_are_filters),
		ON_CLUSTER(show_names_the_node),
	};

	return suite_main(argc, argv, "cluster/test_status", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
