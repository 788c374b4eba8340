/* Why a key or a call fails: the notes of phone commands, and the predictions and fixes of `rehome why`. */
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
	verbs_advance(130); /* until its CallManager has missed it */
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
	verb_says("rehome admin change number 3001 --fkcallingsearchspace_cfb S");
	administer("change number 3001 --fkcallingsearchspace_cfb S");
	verbs_advance(1);
	predict("3001", "mgcp");
	verb_explains("offers the call to 5001");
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

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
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
	};

	return suite_main(argc, argv, "cluster/test_why_call", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
