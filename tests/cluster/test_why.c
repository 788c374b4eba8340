/* rehome why: who was refused is told by whom and with what; and rehome applications. */
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void done(enum sim_subject subject, const char *verb, const char *who, const char *first)
{
	ck_assert_msg(verb_do(subject, verb, who, first, NULL) == 0, "%s: %s", verb,
		      verbs.err.text);
}

static void up_with(const char *parameters)
{
	char topology[600];

	snprintf(topology, sizeof(topology),
		 "return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } },"
		 " pools = { p = 'g' }, ports = { { 'CTIP_1', count = 2, dn = '6001' } }, %s"
		 " users = { ivr = { application = true, password = 'ivr',"
		 " groups = { 'Standard CTI Enabled' }, devices = { 'CTIP_1', 'CTIP_2' } } } }",
		 parameters);
	verbs_up_as(topology);
	done(SIM_ON_CLUSTER, "start-app", "", "ivr");
	verbs_advance(1);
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
	verbs_advance(5);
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
	done(SIM_ON_CLUSTER, "start", "", "ccm1:callmanager");
	verbs_advance(1);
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
	verbs_advance(60);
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

static void administer(const char *command)
{
	done(SIM_ON_CLUSTER, "administer", "", command);
	verbs_advance(3);
}

/* As the command line does it. */
static int press(const char *phone, const char *key, const char *number)
{
	struct sim_call call = { .host = verbs.host,
				 .verb = sim_verb(SIM_ON_PHONE, key),
				 .subject = phone,
				 .args = { number },
				 .watch = true,
				 .patient = true,
				 .interactive = true,
				 .err = &verbs.err };
	size_t size;
	int result;

	free(verbs.text);
	call.out = open_memstream(&verbs.text, &size);
	result = sim_verb_run(&call);
	fclose(call.out);
	return result;
}

START_TEST(a_phone_command_notes_a_refused_key_and_a_failed_call)
{
	verbs_up();
	administer("add phone SEP000000000020 --model 8845 --pool devices --dn 1020");
	verbs_advance(5);
	for (int sip = 0; sip <= 1; sip++) {
		const char *phone = sip ? "1020" : "1003";

		ck_assert_int_eq(press(phone, "forward", "9999"), 0);
		verb_says("note: the key was refused: calls cannot be forwarded to that number");
		ck_assert_int_eq(press(phone, "forward", "1004"), 0);
		ck_assert_str_eq(verbs.text, "");
		ck_assert_int_eq(press(phone, "call", "4444"), 0);
		verb_says("note: the call failed with reorder tone");
	}
	ck_assert_int_eq(press("1003", "call", "1005"), -1);
	ck_assert_ptr_nonnull(strstr(verbs.err.text, "a failed call also stays active"));
	ck_assert_int_eq(press("1001", "call", "1002"), 0);
	ck_assert_str_eq(verbs.text, "");
}
END_TEST

static void refused(const char *phone, const char *key, const char *number, const char *note)
{
	ck_assert_int_eq(press(phone, key, number), 0);
	verb_says(note);
	verbs_advance(1);
}

static void works(const char *phone, const char *key, const char *number)
{
	ck_assert_msg(press(phone, key, number) == 0, "%s", verbs.err.text);
	ck_assert_msg(!*verbs.text, "%s %s: %s", phone, key, verbs.text);
	verbs_advance(1);
}

START_TEST(a_key_that_has_no_effect_gives_a_note)
{
	const char *phone = _i ? "2001" : "1001";

	verbs_up_as(
		"return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },"
		"media_resources = { { 'CFB', type = 'bridge' } }, pickup_groups = { { 'all', "
		"number = '7900' } },"
		"phones = { { 'SEP000000001001', count = 4, dn = '1001', pickup_group = 'all' },"
		"{ 'SEP000000002001', dn = '2001', model = 8845, pickup_group = 'all' } } }");
	verbs_advance(5);
	done(SIM_ON_CLUSTER, "unplug", "", "CFB");
	refused(phone, "pickup", NULL, "the key was refused");
	works(phone, "call", "1002");
	works("1002", "answer", NULL);
	works(phone, "dial", "5");
	works(phone, "select", NULL);
	works(phone, "select", NULL);
	works(phone, "hold", NULL);
	works(phone, "resume", NULL);
	refused(phone, "park", NULL, "the key was refused");
	refused(phone, "join", NULL, "select a second call");
	works(phone, "conference", "1003");
	works("1003", "answer", NULL);
	refused(phone, "conference", NULL, "no conference bridge");
	done(SIM_ON_CLUSTER, "overload", "", "a");
	verbs_advance(1);
	refused("1004", "call", "1002", "reorder tone");
	done(SIM_ON_CLUSTER, "freeze", "", "a");
	refused(phone, "conference", NULL, "no response to the key");
	works("1003", "hangup", NULL);
}
END_TEST

static void up_with_every_kind(void)
{
	verbs_up_as(
		"return { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' }, h = { 'b', 'a' } },"
		"pools = { p = 'g', q = 'h' }, partitions = { 'Secret' }, search_spaces = { S = { "
		"'Secret' } },"
		"media_resources = { { 'CFB', type = 'bridge', pool = 'p' } },"
		"park_numbers = { { '770X', node = 'a' } },"
		"pickup_groups = { { 'all', number = '7900' } },"
		"phones = { { 'SEP000000001001', count = 4, dn = '1001', pool = 'p', pickup_group "
		"= 'all' },"
		"{ 'SEP000000002001', dn = '2001', model = 8845, pool = 'p', pickup_group = 'all' "
		"},"
		"{ 'SEP000000003001', dn = '3001', pool = 'q', max_calls = 1, busy_trigger = 1 },"
		"{ 'SEP000000004001', dn = '4001', pool = 'p', digest_user = 'u', digest_password "
		"= 'w' },"
		"{ 'SEP000000005001', dn = '5001', pool = 'p', partition = 'Secret' } },"
		"voice_mail_ports = { { 'VM1', dn = '8000', pool = 'p' } },"
		"gateways = { { 'mgcp', protocol = 'MGCP', pool = 'p', channels = 1 },"
		"{ 'h323', protocol = 'H.323', pool = 'q', channels = 1 } },"
		"sip_trunks = { { 'tr', destinations = { '127.c.0.90' }, pool = 'p', transport = "
		"'tcp' } },"
		"route_patterns = { { '91', gateway = 'mgcp' }, { '92', gateway = 'h323' },"
		"{ '93', trunk = 'tr' } } }");
	verbs_advance(5);
}

/* SCCP and SIP phones, a voice mail port, two gateways, an outside phone and a trunk peer. */
static const struct {
	const char *name, *number;
} kinds[] = { { "1001", "1001" }, { "2001", "2001" }, { "VM1", "8000" }, { "mgcp", "91" },
	      { "h323", "92" },	  { "4001", "4001" }, { "tr", "93" } };

static void feature_keys_work(const char *who)
{
	works(who, "forward", "1004");
	works(who, "forward", NULL);
	works(who, "offhook", NULL);
	works(who, "dial", "1002");
	verbs_advance(15); /* a SIP phone first waits for more digits */
	works("1002", "answer", NULL);
	works(who, "qrt", NULL);
	works(who, "select", NULL);
	works(who, "select", NULL);
	works(who, "conference", "1003");
	works("1003", "answer", NULL);
	works(who, "conference", NULL);
	works(who, "rmlstc", NULL);
	works(who, "park", NULL);
	works("1002", "hangup", NULL);
	works("1002", "call", "1003");
	works(who, "pickup", NULL);
}

START_TEST(a_key_that_works_gives_no_note)
{
	const char *who = kinds[_i].name;

	if (_i >= 5)
		done(SIM_ON_CLUSTER, "start-outside", "", who);
	verbs_advance(2);
	works(who, "call", "1002");
	works("1002", "answer", NULL);
	works(who, "dial", "5");
	works(who, "hangup", NULL);
	if (_i >= 3) {
		works(who, "respond", "ring");
		works("1002", "call", kinds[_i].number);
		works(who, "reject", NULL);
		works("1002", "hangup", NULL);
	}
	works("1002", "call", kinds[_i].number);
	if (_i != 2)
		works(who, "answer", NULL);
	works(who, "dial", "5");
	if (_i != 3 && _i != 4) {
		works(who, "hold", NULL);
		works(who, "resume", NULL);
	}
	if (_i < 2 || _i > 4) {
		works(who, _i < 3 ? "transfer" : "blind_transfer", "1003");
		works("1003", "answer", NULL);
		if (_i < 3)
			works(who, "transfer", NULL);
	}
	works("1002", "hangup", NULL);
	if (_i < 2)
		feature_keys_work(who);
}
END_TEST

START_TEST(a_call_from_a_gateway_that_fails_gives_a_note)
{
	const char *gateway = _i ? "h323" : "mgcp";

	refused(gateway, "call", "4444", "the call failed with cause 1;");
	works(gateway, "call", "1002");
	refused(gateway, "call", "1003", "the call failed with cause 34;");
	works(gateway, "hangup", NULL);
	done(SIM_ON_CLUSTER, "freeze", "", _i ? "b" : "a");
	refused(gateway, "call", "1003", "no response to the key");
}
END_TEST

static void predict(const char *number, const char *caller)
{
	ck_assert_int_eq(
		verb_typed(SIM_ON_CLUSTER, "why", "", "name", number, "from", caller, NULL), 0);
}

START_TEST(the_fix_for_a_forward_sets_its_own_search_space)
{
	administer("change number 1003 --cfa 5001");
	administer("change number 3001 --cfb 5001 --cfb-int 5001");
	works("3001", "offhook", NULL);
	verbs_advance(1);
	predict("1003", "1001");
	verb_says("rehome admin change number 1003 --cfa-css S");
	predict("3001", "1001");
	verb_says("rehome admin change number 3001 --cfb-css S");
	verb_says("its maximum number of calls (1)");
	verb_says_not("stays");
	administer("change number 1003 --cfa-css S");
	administer("change number 3001 --cfb-css S");
	verbs_advance(1);
	predict("1003", "1001");
	verb_explains("offers the call to 5001");
	predict("3001", "1001");
	verb_explains("offers the call to 5001");
	predict("5001", "1003");
	verb_explains("would fail");
	/* --cfb-css would replace the search space for internal calls. */
	administer("change number 3001 --cfb-css= --cfb-int-css S");
	verbs_advance(1);
	predict("3001", "mgcp");
	verb_says("rehome admin change number 3001 --css S");
}
END_TEST

START_TEST(a_story_says_that_a_far_end_cannot_be_reached)
{
	predict("93", "1001");
	verb_explains("of the trunk tr cannot be reached");
	verb_explains("The trunk tr cannot carry the call: cause 41");
	predict("91", "3001");
	verb_explains("a offers the call to the gateway mgcp.");
	verb_says_not("not registered");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "cut", "", "h323", "a"), 0);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "cut", "", "h323", "b"), 0);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "cut", "", "tr", "a"), 0);
	predict("92", "1001");
	verb_explains("The gateway h323 cannot carry the call: cause 41");
	predict("93", "1001");
	verb_explains("The CallManager on a is cut off from tr.");
}
END_TEST

START_TEST(the_choices_for_a_caller_include_gateways_and_trunks)
{
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "why", "", "name", "1001", "from", "h32", NULL),
			 -1);
	ck_assert_ptr_nonnull(strstr(verbs.err.text, "mgcp, tr"));
	ck_assert_ptr_nonnull(strstr(verbs.err.text, "did you mean 'h323'"));
}
END_TEST

START_TEST(a_digit_that_the_callmanager_ignores_gives_a_note)
{
	verbs_up();
	administer("add phone SEP000000000020 --model 8845 --pool devices --dn 1020");
	verbs_advance(5);
	works("1020", "call", "1002");
	works("1002", "answer", NULL);
	works("1002", "transfer", "1003");
	works("1002", "transfer", NULL);
	refused("1020", "dial", "5", "ignored the key");
}
END_TEST

START_TEST(the_json_of_why_has_each_fix_as_arguments)
{
	json_t *why,
		*fixes = json_loads(
			"[{\"aim\": \"allow it\", \"other_devices\": 1, \"commands\": [[\"admin\", "
			"\"change\", \"searchspace\", \"All staff\", \"--partitions\", \"A,B\"]]}]",
			0, NULL);

	verbs_up_as("return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },"
		    "partitions = { 'A', 'B' }, search_spaces = { ['All staff'] = { 'A' } },"
		    "phones = { { 'SEP000000001001', count = 2, dn = '1001', css = 'All staff' },"
		    "{ 'SEPB', dn = '2001', partition = 'B' } } }");
	verbs_advance(5);
	verb_typed(SIM_ON_CLUSTER, "why", "", "name", "2001", "from", "1001", "json", "true", NULL);
	why = json_loads(verbs.text, 0, NULL);
	ck_assert_msg(json_equal(json_object_get(why, "fixes"), fixes), "%s", verbs.text);
	json_decref(why);
	json_decref(fixes);
}
END_TEST

START_TEST(why_gives_no_fix_for_a_call_from_before_a_change)
{
	verbs_up();
	administer("add partition Sales");
	administer("add phone SEP000000002001 --pool devices --dn 2001/Sales");
	press("1001", "call", "2001");
	verb_typed(SIM_ON_CLUSTER, "why", "", "name", "1001", NULL);
	verb_says("add searchspace Sales-only");
	administer("add css SalesCSS Sales");
	administer("change phone 1001 --css SalesCSS");
	verb_typed(SIM_ON_CLUSTER, "why", "", "name", "1001", NULL);
	verb_says_not("To allow it");
	verb_says("rehome why 2001 --from 1001");
}
END_TEST

START_TEST(a_prediction_first_says_that_an_unplugged_phone_fails)
{
	verbs_up();
	verbs_advance(1);
	verb_typed(SIM_ON_CLUSTER, "why", "", "name", "1005", "from", "1006", NULL);
	verb_says_not("would fail");
	done(SIM_ON_PHONE, "unplug", "1005", NULL);
	verbs_advance(1);
	verb_typed(SIM_ON_CLUSTER, "why", "", "name", "1005", "from", "1006", NULL);
	ck_assert_msg(strstr(verbs.text, "A call from 1006 to 1005 would fail") == verbs.text, "%s",
		      verbs.text);
}
END_TEST

START_TEST(an_unplug_ends_when_its_phone_is_removed)
{
	verbs_up();
	administer("add phone SEP000000002001 --pool devices --dn 2001");
	done(SIM_ON_PHONE, "unplug", "2001", NULL);
	administer("remove line SEP000000002001 1");
	administer("remove phone SEP000000002001");
	verbs_advance(1);
	administer("add phone SEP000000002001 --pool devices --dn 2001");
	verbs_advance(1);
	verb_typed(SIM_ON_CLUSTER, "why", "", "name", "2001", "from", "1006", NULL);
	verb_says("Audio flows in both directions");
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
		verbs_advance(10);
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
	verbs_advance(1);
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
	verbs_advance(1);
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

START_TEST(why_predicts_the_failover_of_phones_that_share_a_link)
{
	done(SIM_ON_PHONE, "call", "SEP000000000002", "1003");
	verbs_advance(1);
	done(SIM_ON_PHONE, "answer", "SEP000000000003", NULL);
	verbs_advance(1);
	done(SIM_ON_CLUSTER, "freeze", "", "ccm1:callmanager");
	why_says("1001", "leave that node when the link has been silent for 3.0 s.");
	why_says("1002", "the phone keeps it, and registers elsewhere only afterward.");
	verbs_advance(4);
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
		SUITE_CASE_WITH(why_explains_a_site_and_a_node_and_faults_name_a_missing_power,
				NULL, verbs_down),
		SUITE_CASE_WITH(why_names_the_refusal_of_a_phone_that_no_callmanager_takes, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_says_since_when_a_phone_is_there_whatever_it_calls_meanwhile,
				NULL, verbs_down),
		SUITE_CASE_WITH(hnt_06_why_shows_the_hunt_list_and_the_ringing_member_of_a_call,
				NULL, verbs_down),
		{ "a_key_that_has_no_effect_gives_a_note", a_key_that_has_no_effect_gives_a_note,
		  NULL, verbs_down, .loop_to = 2 },
		SUITE_CASE_WITH(a_digit_that_the_callmanager_ignores_gives_a_note, NULL,
				verbs_down),
		{ "a_key_that_works_gives_no_note", a_key_that_works_gives_no_note,
		  up_with_every_kind, verbs_down, .loop_to = 7 },
		{ "a_call_from_a_gateway_that_fails_gives_a_note",
		  a_call_from_a_gateway_that_fails_gives_a_note, up_with_every_kind, verbs_down,
		  .loop_to = 2 },
		SUITE_CASE_WITH(the_fix_for_a_forward_sets_its_own_search_space, up_with_every_kind,
				verbs_down),
		SUITE_CASE_WITH(a_story_says_that_a_far_end_cannot_be_reached, up_with_every_kind,
				verbs_down),
		SUITE_CASE_WITH(the_choices_for_a_caller_include_gateways_and_trunks,
				up_with_every_kind, verbs_down),
		SUITE_CASE_WITH(the_json_of_why_has_each_fix_as_arguments, NULL, verbs_down),
		SUITE_CASE_WITH(a_phone_command_notes_a_refused_key_and_a_failed_call, NULL,
				verbs_down),
		SUITE_CASE_WITH(why_gives_no_fix_for_a_call_from_before_a_change, NULL, verbs_down),
		SUITE_CASE_WITH(a_prediction_first_says_that_an_unplugged_phone_fails, NULL,
				verbs_down),
		SUITE_CASE_WITH(an_unplug_ends_when_its_phone_is_removed, NULL, verbs_down),
		SUITE_CASE_WITH(why_names_the_members_of_a_group_that_has_failed, NULL, verbs_down),
		SUITE_CASE_WITH(why_names_the_empty_group_of_a_new_phone, NULL, verbs_down),
		SUITE_CASE_WITH(why_names_what_keeps_an_application_from_a_registered_device,
				up_with_ivr, verbs_down),
		SUITE_CASE_WITH(why_names_the_cause_of_a_refused_or_closed_provider, up_with_ivr,
				verbs_down),
		SUITE_CASE_WITH(why_predicts_the_failover_of_phones_that_share_a_link, up_with_ivr,
				verbs_down),
		SUITE_CASE_WITH(why_names_a_second_cause_and_a_removed_node, up_with_ivr,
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
