/* rehome why: who was refused is told by whom and with what; and rehome applications. */
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void done(enum sim_subject subject, const char *verb, const char *who, const char *first)
{
	ck_assert_msg(verb_do(subject, verb, who, first, NULL) == 0, "%s: %s", verb,
		      verbs.err.text);
}

static void administer(const char *command)
{
	done(SIM_ON_CLUSTER, "administer", "", command);
	verbs_advance(3);
}

static void up_with(const char *parameters)
{
	char topology[1024];

	snprintf(topology, sizeof(topology),
		 "return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } },"
		 " pools = { p = 'g' }, ports = { { 'CTIP_1', count = 2, dn = '6001' } }, %s"
		 " users = { ivr = { application = true, password = 'ivr',"
		 " groups = { 'Standard CTI Enabled' }, devices = { 'CTIP_1', 'CTIP_2' } } } }",
		 parameters);
	verbs_up_as(topology);
	done(SIM_ON_CLUSTER, "start-app", "", "ivr");
	verbs_advance(2);
}

/* ccm1 takes one device. */
static void up(void)
{
	up_with("parameters = { ['Maximum Number of Registered Devices'] = 1 },");
}

START_TEST(cmf_11_why_names_the_refusal_for_which_a_port_is_opened_at_the_next_member)
{
	done(SIM_ON_APP, "open", "ivr", "CTIP_1");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "freeze", "", "ccm2:callmanager");
	done(SIM_ON_APP, "open", "ivr", "CTIP_2");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("CTIP_1 has been registered on ccm1 since");
	verb_says_not("refused");
	done(SIM_ON_CLUSTER, "why", "", "CTIP_2");
	verb_explains("was refused with RESOURCE_NOT_AVAILABLE");
	verb_explains("is opening it on ccm2, and waits for the answer.");
}
END_TEST

START_TEST(why_names_the_router_before_a_phone_has_noticed_the_outage)
{
	verbs_up_as("return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } },"
		    " pools = { p = 'g' }, phones = { { 'SEP000000001001', dn = '1001' } },"
		    " sites = { far = { pools = { { 'p', srst = true } } } } }");
	done(SIM_ON_CLUSTER, "freeze", "", "ccm1:callmanager");
	done(SIM_ON_CLUSTER, "why", "", "1001");
	verb_explains("The phone has not noticed yet.");
	verb_says_not("SRST");
	done(SIM_ON_CLUSTER, "fail-wan", "", "far");
	done(SIM_ON_CLUSTER, "why", "", "1001");
	verb_explains("It can reach no CallManager, so it will turn to its SRST router.");
}
END_TEST

START_TEST(why_gives_the_boot_time_of_a_gateway_and_no_unrelated_cause)
{
	up_with("sites = { far = { pools = { { 'p', srst = true } } } },"
		" gateways = { { 'gw', protocol = 'MGCP', pool = 'p' } },");
	done(SIM_ON_CLUSTER, "why", "", "gw");
	verb_explains("It has no SRST patterns");
	done(SIM_ON_CLUSTER, "unplug", "", "gw");
	done(SIM_ON_CLUSTER, "plug", "", "gw");
	verbs_advance(10);
	done(SIM_ON_CLUSTER, "why", "", "gw");
	verb_explains("It is booting, and will be ready in 39.9 s.");
	verb_says_not("SRST");
}
END_TEST

START_TEST(the_story_of_a_call_names_each_unplugged_resource)
{
	up_with("phones = { { 'SEP000000001001', count = 2, dn = '1001' } }, media_resources = {"
		" { 'MOH1', type = 'music', node = 'ccm1' },"
		" { 'MOH2', type = 'music', node = 'ccm2' } },");
	done(SIM_ON_CLUSTER, "unplug", "", "MOH1");
	done(SIM_ON_CLUSTER, "unplug", "", "MOH2");
	verbs_advance(200);
	done(SIM_ON_PHONE, "call", "1001", "1002");
	verbs_advance(1);
	done(SIM_ON_PHONE, "answer", "1002", NULL);
	verbs_advance(1);
	done(SIM_ON_PHONE, "hold", "1001", NULL);
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "1002");
	verb_explains("MOH1 is unplugged");
	verb_explains("MOH2 is unplugged");
}
END_TEST

START_TEST(why_tells_gateways_that_serve_a_router_from_those_that_are_off)
{
	up_with("sites = { far = { pools = { { 'p', srst = true } } } },"
		" phones = { { 'SEP000000001001', dn = '1001' } }, gateways = {"
		" { 'gw1', protocol = 'H.323', pool = 'p', srst_patterns = { '911' } },"
		" { 'gw2', protocol = 'MGCP', pool = 'p', srst_patterns = { '911' } } },"
		" route_groups = { { 'rg', trunks = { 'gw1', 'gw2' } } },"
		" route_lists = { { 'rl', route_groups = { 'rg' }, group = 'g' } },"
		" route_patterns = { { '911', route_list = 'rl' } },");
	done(SIM_ON_CLUSTER, "fail-wan", "", "far");
	verbs_advance(100);
	done(SIM_ON_CLUSTER, "why", "", "911");
	verb_explains("gw1    No Service (SRST only)");
	verb_explains("gw2    No Service (SRST only)");
	done(SIM_ON_CLUSTER, "restore-wan", "", "far");
	verbs_advance(300);
	done(SIM_ON_CLUSTER, "unplug", "", "gw1");
	done(SIM_ON_CLUSTER, "unplug", "", "gw2");
	verbs_advance(100);
	done(SIM_ON_CLUSTER, "why", "", "911");
	verb_says_not("SRST only");
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "why", "", "name", "911", "from", "1001", NULL),
			 0);
	verb_explains("gw1 is unplugged");
	verb_explains("gw2 is unplugged");
	done(SIM_ON_CLUSTER, "plug", "", "gw1");
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "why", "", "name", "911", "from", "1001", NULL),
			 0);
	verb_explains("The gateway gw1 cannot carry the call");
}
END_TEST

START_TEST(why_explains_a_site_and_a_node_and_faults_name_a_missing_power)
{
	up_with("sites = { far = { nodes = { 'ccm2' }, pools = { { 'p', srst = true } } } },");
	done(SIM_ON_CLUSTER, "why", "", "far");
	verb_explains("The SRST router far:srst has been running for");
	verb_explains("The WAN link of far is up.");
	done(SIM_ON_CLUSTER, "fail-wan", "", "far");
	done(SIM_ON_CLUSTER, "kill", "", "ccm2:ctimanager");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "ccm2");
	verb_explains("The CTIManager on ccm2 was killed 1.0 s ago. To undo that, run 'rehome "
		      "start ccm2:ctimanager'.");
	verb_explains("The WAN link of far has been down for 1.0 s");
	done(SIM_ON_CLUSTER, "power-off", "", "ccm2");
	ck_assert_int_lt(verb_do(SIM_ON_CLUSTER, "restart", "", "ccm2", NULL), 0);
	ck_assert_ptr_nonnull(strstr(verbs.err.text, "ccm2 is powered off"));
}
END_TEST

START_TEST(cmf_06_why_names_the_cause_for_which_a_port_is_out_of_service)
{
	done(SIM_ON_APP, "open", "ivr", "CTIP_1");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "kill", "", "ccm1:callmanager");
	done(SIM_ON_CLUSTER, "kill", "", "ccm2:callmanager");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("out of service with the cause NOCALLMANAGER_AVAILABLE. The CTIManager on "
		      "ccm1 opens it again when a member of its group is available.");
}
END_TEST

START_TEST(ctf_02_why_names_the_refusal_of_a_provider_that_no_ctimanager_takes)
{
	done(SIM_ON_CLUSTER, "why", "", "ivr");
	verb_says_not("refused");
	done(SIM_ON_CLUSTER, "lock_database", "", NULL);
	done(SIM_ON_CLUSTER, "kill", "", "ccm1:ctimanager");
	verbs_advance(5);
	done(SIM_ON_CLUSTER, "why", "", "ivr");
	verb_explains("The application ivr (user ivr) is out of service.");
	verb_explains("Its last login was refused with DIRECTORY_TEMPORARY_UNAVAILABLE");
}
END_TEST

/* Its first open was refused wherever it asked. */
START_TEST(why_says_that_an_application_has_no_provider)
{
	done(SIM_ON_CLUSTER, "kill", "", "app:ivr");
	done(SIM_ON_CLUSTER, "lock_database", "", NULL);
	done(SIM_ON_CLUSTER, "start", "", "app:ivr");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "ivr");
	verb_explains("is running, but has no provider. Its last login was refused with "
		      "DIRECTORY_TEMPORARY_UNAVAILABLE");
}
END_TEST

/* Before the others have missed it, nobody else has the port. */
START_TEST(why_says_that_the_callmanager_of_a_port_is_frozen_and_does_not_answer)
{
	done(SIM_ON_APP, "open", "ivr", "CTIP_1");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "freeze", "", "ccm1:callmanager");
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("CTIP_1 was last known to be registered on ccm1, which cannot be asked now. "
		      "The CallManager on ccm1 was frozen");
	verb_says_not("not registered");
	verbs_advance(31);
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("CTIP_1 has been registered on ccm2 since");
}
END_TEST

START_TEST(
	cmf_08_why_says_that_a_port_waits_for_the_end_of_its_call_until_its_callmanager_is_frozen)
{
	up_with("");
	done(SIM_ON_CLUSTER, "kill", "", "ccm1:callmanager");
	verbs_advance(5);
	done(SIM_ON_APP, "open", "ivr", "CTIP_1");
	done(SIM_ON_APP, "open", "ivr", "CTIP_2");
	verbs_advance(1);
	ck_assert_msg(verb_do(SIM_ON_APP, "call", "ivr", "CTIP_1", "6002") == 0, "%s",
		      verbs.err.text);
	verbs_advance(1);
	done(SIM_ON_APP, "answer", "ivr", "CTIP_2");
	done(SIM_ON_CLUSTER, "start", "", "ccm1:callmanager");
	verbs_advance(61);
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("It waits for the end of call 2|");
	done(SIM_ON_CLUSTER, "freeze", "", "ccm2:callmanager");
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("The CTIManager on ccm1 has not noticed yet.");
}
END_TEST

START_TEST(ctf_09_why_says_how_long_a_port_still_waits_for_its_owner)
{
	done(SIM_ON_APP, "open", "ivr", "CTIP_1");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "kill", "", "ccm1:ctimanager");
	done(SIM_ON_CLUSTER, "kill", "", "ccm2:ctimanager");
	verbs_advance(4);
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("keeps it registered for another 116.0 s in case its application returns. "
		      "The application ivr has it open, but its provider is out of service.");
	verb_says_not("No application");
}
END_TEST

START_TEST(why_names_the_refusal_of_a_phone_that_no_callmanager_takes)
{
	verbs_up();
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "SEP000000000001");
	verb_says_not("refused");
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, "set_pool", "", "devices", "Default") == 0, "%s",
		      verbs.err.text); /* a group without members */
	done(SIM_ON_CLUSTER, "reset", "", "SEP000000000001");
	verbs_advance(61);
	done(SIM_ON_CLUSTER, "why", "", "SEP000000000001");
	verb_explains("The CallManager group Default of its device pool devices has no members.");
	verb_explains("refused the phone's last attempt (databaseConfigurationError)");
}
END_TEST

START_TEST(why_says_since_when_a_phone_is_there_whatever_it_calls_meanwhile)
{
	verbs_up();
	verbs_advance(5);
	done(SIM_ON_PHONE, "offhook", "SEP000000000001", NULL);
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "SEP000000000001");
	verb_explains("has been registered on ccm1 since 10:00:00 (6.0 s ago).");
	verb_says("DIALTONE");
}
END_TEST

START_TEST(hnt_06_why_shows_the_hunt_list_and_the_ringing_member_of_a_call)
{
	verbs_up_as("return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		    " phones = { { 'SEP1', count = 2, dn = '1001' } },"
		    " line_groups = { { 'desks', members = { '1002' } } },"
		    " hunt_lists = { { 'Support', line_groups = { 'desks' } } },"
		    " hunt_pilots = { { '7000', hunt_list = 'Support' } } }");
	verbs_advance(1);
	done(SIM_ON_PHONE, "call", "SEP1", "7000");
	verbs_advance(1);
	for (int member = 0; member < 2; member++) {
		done(SIM_ON_CLUSTER, "why", "", member ? "1|2" : "1|1");
		verb_explains("hunting in hunt list Support");
		verb_says("RnaReversionTimer");
		verb_says("SEP1");
		verb_says("SEP2");
	}
	done(SIM_ON_PHONE, "answer", "SEP2", NULL);
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "why", "", "1|1");
	verb_says("SEP2");
	verb_says_not("hunting");
}
END_TEST

START_TEST(why_names_the_members_of_a_group_that_has_failed)
{
	verbs_up();
	done(SIM_ON_CLUSTER, "kill", "", "ccm1");
	done(SIM_ON_CLUSTER, "kill", "", "ccm2");
	verbs_advance(5);
	done(SIM_ON_CLUSTER, "why", "", "1001");
	verb_explains("Its CallManager group has only ccm1 and ccm2.");
}
END_TEST

START_TEST(why_names_the_empty_group_of_a_new_phone)
{
	verbs_up();
	administer("add phone SEP000000000020 --model 7960 --pool Default");
	administer("add line SEP000000000020 1 1020");
	done(SIM_ON_CLUSTER, "why", "", "1020");
	verb_explains("SEP000000000020 is not registered. The CallManager group Default of its "
		      "device pool "
		      "Default has no members. It cannot register until the group has a member");
	administer("change group Default --members ccm1");
	done(SIM_ON_CLUSTER, "why", "", "1020");
	verb_explains("has been registered on ccm1 since");
}
END_TEST

START_TEST(usr_07_why_says_that_a_change_of_group_awaits_a_reset)
{
	up_with("phones = { { 'SEP1', dn = '1001' } },");
	done(SIM_ON_APP, "open", "ivr", "CTIP_1");
	verbs_advance(1);
	administer("change group g --members ccm2");
	for (int i = 0; i < 2; i++) {
		done(SIM_ON_CLUSTER, "why", "", i ? "SEP1" : "CTIP_1");
		verb_explains("Its CallManager group g consists of ccm2, but the ");
		verb_explains("still uses ccm1 and ccm2. The change takes effect when it next "
			      "registers; 'rehome reset ");
		done(SIM_ON_CLUSTER, "reset", "", i ? "SEP1" : "CTIP_1");
		verbs_advance(61);
		done(SIM_ON_CLUSTER, "why", "", i ? "SEP1" : "CTIP_1");
		verb_explains("has been registered on ccm2 since");
		verb_says_not("group");
	}
}
END_TEST

START_TEST(why_names_removed_nodes_and_what_brings_a_stranded_phone_back)
{
	verbs_up_as(
		"return { nodes = { 'ccm1', 'ccm2', 'ccm3' }, groups = { g = { 'ccm2', 'ccm3' } },"
		" pools = { p = 'g' }, phones = { { 'SEP1', dn = '1001' } } }");
	verbs_advance(1);
	administer("change group g --members ccm1");
	administer("remove node ccm3");
	administer("remove node ccm2");
	done(SIM_ON_CLUSTER, "why", "", "1001");
	verb_explains("SEP1 is not registered. The CallManager on ccm2 was removed with its node "
		      "3.0 s ago. "
		      "The CallManager on ccm3 was removed with its node 6.0 s ago.");
	verb_explains("stays unregistered until you remove it and its lines, and add them again.");
	verb_says_not("available again");
	administer("remove line SEP1 1");
	administer("remove phone SEP1");
	administer("add phone SEP1 --model 7960 --pool p");
	administer("add line SEP1 1 1001");
	done(SIM_ON_CLUSTER, "why", "", "1001");
	verb_explains("has been registered on ccm1 since");
}
END_TEST

START_TEST(why_does_not_speak_for_a_frozen_ctimanager_application_or_phone)
{
	up_with("phones = { { 'SEP1', dn = '1001' } },");
	done(SIM_ON_APP, "open", "ivr", "CTIP_1");
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "freeze", "", "ccm1:ctimanager");
	done(SIM_ON_CLUSTER, "why", "", "CTIP_1");
	verb_explains("That CTIManager was last known to have it open.");
	done(SIM_ON_CLUSTER, "why", "", "CTIP_2");
	verb_explains("No application is known to have it open.");
	done(SIM_ON_CLUSTER, "why", "", "ivr");
	verb_explains("believes that it has been in service on ccm1");
	done(SIM_ON_CLUSTER, "freeze", "", "app:ivr");
	done(SIM_ON_CLUSTER, "why", "", "ivr");
	verb_explains("Its provider was last known to be in service on ccm1.");
	done(SIM_ON_CLUSTER, "freeze", "", "phones");
	done(SIM_ON_CLUSTER, "why", "", "1001");
	verb_explains("The program 'phones' was frozen");
}
END_TEST

START_TEST(applications_of_one_user_are_shown_where_each_has_its_provider)
{
	verbs_up_as("return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1' } },"
		    " pools = { p = 'g' },"
		    " users = { ivr = { application = true, password = 'ivr',"
		    " groups = { 'Standard CTI Enabled' } } },"
		    " apps = { a = { user = 'ivr', ctimanagers = { 'ccm1', 'ccm2' } },"
		    " b = { user = 'ivr', ctimanagers = { 'ccm2', 'ccm1' } } } }");
	verbs_advance(2);
	done(SIM_ON_CLUSTER, "applications", "", NULL);
	verb_says("a            ivr   ccm1,ccm2    ready  ccm1\n");
	verb_says("b            ivr   ccm2,ccm1    ready  ccm2\n");
	done(SIM_ON_CLUSTER, "kill", "", "ccm1:ctimanager");
	verbs_advance(5);
	done(SIM_ON_CLUSTER, "applications", "", NULL);
	verb_says("a            ivr   ccm1,ccm2    ready  ccm2\n");
}
END_TEST

static void why_says(const char *name, const char *what)
{
	done(SIM_ON_CLUSTER, "why", "", name);
	verb_explains(what);
}

static void cut(const char *a, const char *b)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, "cut", "", a, b) == 0, "%s", verbs.err.text);
}

static void up_with_ivr(void)
{
	verbs_up();
	done(SIM_ON_CLUSTER, "start-app", "", "ivr");
	verbs_advance(2);
	done(SIM_ON_APP, "open", "ivr", "CTIRP_5000");
	done(SIM_ON_APP, "open", "ivr", "SEP000000000001");
	verbs_advance(1);
}

START_TEST(why_names_what_keeps_an_application_from_a_registered_device)
{
	done(SIM_ON_CLUSTER, "freeze", "", "app:ivr");
	why_says(
		"5000",
		"ivr has it open, but cannot handle its calls now. The application ivr was frozen");
	done(SIM_ON_CLUSTER, "thaw", "", "app:ivr");
	cut("ccm1:ctimanager", "ccm1:callmanager");
	verbs_advance(5);
	why_says("1001", "The CTIManager on ccm1 is cut off from the CallManager on ccm1.");
	done(SIM_ON_CLUSTER, "kill", "", "app:ivr");
	verbs_advance(60);
	why_says("5000", "The application ivr had it open. The application ivr was killed");
}
END_TEST

START_TEST(why_names_the_cause_of_a_refused_or_closed_provider)
{
	struct sim_call call = { .verb = sim_verb(SIM_ON_CLUSTER, "start-app"),
				 .host = verbs.host,
				 .subject = "",
				 .args = { "second", "ivr" },
				 .out = stdout,
				 .err = &verbs.err,
				 .watch = true,
				 .interactive = true };

	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "leave-group", "", "ivr", "Standard CTI Enabled"),
			 0);
	verbs_advance(10);
	why_says("ivr", "Its provider was closed with DIRECTORY_LOGIN_NOT_ALLOWED");
	ck_assert_int_lt(sim_verb_run(&call), 0);
	why_says("second",
		 "is not running. Its last login was refused with DIRECTORY_LOGIN_NOT_ALLOWED");
}
END_TEST

START_TEST(why_predicts_the_failover_of_phones_from_a_hung_callmanager)
{
	done(SIM_ON_PHONE, "call", "SEP000000000002", "1003");
	verbs_advance(1);
	done(SIM_ON_PHONE, "answer", "SEP000000000003", NULL);
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "freeze", "", "ccm1:callmanager");
	why_says("1001", "The phone has not noticed yet. Its next keepalive is due in 2");
	why_says("1002", "the phone keeps it, and registers elsewhere only afterward.");
	verbs_advance(59);
	why_says("1001", "The phone gives up on ccm1 in 2");
	verbs_advance(31);
	why_says("1001", "has been registered on ccm2");
	why_says("1002", "during a call, which is preserved.");
	ck_assert_int_lt(verb_do(SIM_ON_CLUSTER, "why", "", "1|999", NULL), 0);
	ck_assert_ptr_nonnull(strstr(verbs.err.text, "ccm1:callmanager cannot be asked"));
}
END_TEST

START_TEST(why_names_a_second_cause_and_a_removed_node)
{
	done(SIM_ON_CLUSTER, "administer", "", "remove node ccm3");
	verbs_advance(1);
	why_says("ccm3", "was removed with its node");
	done(SIM_ON_CLUSTER, "kill", "", "ccm1");
	done(SIM_ON_CLUSTER, "kill", "", "ccm2");
	verbs_advance(1);
	why_says("5000", "The CallManager on ccm2 was killed");
}
END_TEST

START_TEST(why_names_the_cut_of_a_trunk)
{
	verbs_up_as("return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		    " sip_trunks = { { 'lab-trunk', pool = 'p', destinations = { '127.0.0.1:5070' "
		    "} } } }");
	cut("ccm1:callmanager", "lab-trunk");
	why_says("lab-trunk", "The CallManager on ccm1 is cut off from it. To undo that, run "
			      "'rehome heal ccm1:callmanager lab-trunk'.");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, up, verbs_down)
	const struct suite_case cases[] = {
		CASE(cmf_11_why_names_the_refusal_for_which_a_port_is_opened_at_the_next_member),
		CASE(cmf_06_why_names_the_cause_for_which_a_port_is_out_of_service),
		CASE(ctf_02_why_names_the_refusal_of_a_provider_that_no_ctimanager_takes),
		CASE(why_says_that_an_application_has_no_provider),
		CASE(why_says_that_the_callmanager_of_a_port_is_frozen_and_does_not_answer),
		CASE(ctf_09_why_says_how_long_a_port_still_waits_for_its_owner),
		SUITE_CASE_WITH(
			cmf_08_why_says_that_a_port_waits_for_the_end_of_its_call_until_its_callmanager_is_frozen,
			NULL, verbs_down),
		SUITE_CASE_WITH(why_names_the_router_before_a_phone_has_noticed_the_outage, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_gives_the_boot_time_of_a_gateway_and_no_unrelated_cause, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_tells_gateways_that_serve_a_router_from_those_that_are_off,
				NULL, verbs_down),
		SUITE_CASE_WITH(why_explains_a_site_and_a_node_and_faults_name_a_missing_power,
				NULL, verbs_down),
		SUITE_CASE_WITH(why_names_the_refusal_of_a_phone_that_no_callmanager_takes, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_says_since_when_a_phone_is_there_whatever_it_calls_meanwhile,
				NULL, verbs_down),
		SUITE_CASE_WITH(hnt_06_why_shows_the_hunt_list_and_the_ringing_member_of_a_call,
				NULL, verbs_down),
		SUITE_CASE_WITH(why_names_the_members_of_a_group_that_has_failed, NULL, verbs_down),
		SUITE_CASE_WITH(why_names_the_empty_group_of_a_new_phone, NULL, verbs_down),
		SUITE_CASE_WITH(why_names_what_keeps_an_application_from_a_registered_device,
				up_with_ivr, verbs_down),
		SUITE_CASE_WITH(why_names_the_cause_of_a_refused_or_closed_provider, up_with_ivr,
				verbs_down),
		SUITE_CASE_WITH(why_predicts_the_failover_of_phones_from_a_hung_callmanager,
				up_with_ivr, verbs_down),
		SUITE_CASE_WITH(why_names_a_second_cause_and_a_removed_node, up_with_ivr,
				verbs_down),
		SUITE_CASE_WITH(the_story_of_a_call_names_each_unplugged_resource, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_names_the_cut_of_a_trunk, NULL, verbs_down),
		SUITE_CASE_WITH(usr_07_why_says_that_a_change_of_group_awaits_a_reset, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_names_removed_nodes_and_what_brings_a_stranded_phone_back, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_does_not_speak_for_a_frozen_ctimanager_application_or_phone,
				NULL, verbs_down),
		SUITE_CASE_WITH(applications_of_one_user_are_shown_where_each_has_its_provider,
				NULL, verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_why", cases, sizeof(cases) / sizeof(cases[0]));
}
