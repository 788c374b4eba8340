/* Patterns as callers experience them: repetition, discard instructions, # and hotlines. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <stdio.h>

/* Callers with the search space Own, and phones 1002 and 1003, which they can always reach. */
static void passes(const char *translations, const char *story)
{
	char text[4000];

	snprintf(
		text, sizeof(text),
		"local c = cluster [==[ return { nodes = { 'ccm1' },"
		" groups = { g = { 'ccm1' } }, pools = { p = 'g' }, partitions = { 'Own' },"
		" search_spaces = { Own = { 'Own' } }, translations = { %s },"
		" dial_rules = { plus = { '+1.... 0' } },"
		" phones = { { 'SCCP', dn = '2001', css = 'Own' }, { 'B', dn = '1002' },"
		"  { 'C', dn = '1003' }, { 'SIP', sip = true, model = 7970, dial_rules = 'plus',"
		"  lines = { { dn = '2002', css = 'Own' }, { dn = '2003' } } } },"
		" ports = { { 'PORT', dn = '6001', css = 'Own' } },"
		" users = { ivr = { application = true, password = 'ivr', groups = {"
		"  'Standard CTI Enabled', 'Standard CTI Allow Control of All Devices' } } } } "
		"]==]\n"
		"local a, sip, b, other = c:phone 'SCCP', c:phone 'SIP', c:phone 'B', c:phone 'C'\n"
		"local ivr = c:app('ivr', { ctimanagers = { 'ccm1' } })\n"
		"ivr:open 'PORT' ivr:open 'SIP' settle '5s'\n"
		"local function rings(who, seconds, calling)\n"
		" local m = mark()\n"
		" if seconds > 0 then never(who, 'StationCallState', within((seconds - 1) .. 's')) "
		"end\n"
		" expect(who, 'StationCallInfo', { calling_party = calling or '2001' }, within "
		"'2s', from(m))\n"
		" who:answer() settle '5s' who:hangup() settle '5s'\n"
		"end\n%s\nc:rest()",
		translations, story);
	scenario_passes(text);
}

START_TEST(cal_01_a_repetition_waits_for_t302_or_the_pound_key)
{
	passes("{ '81X+', mask = '1002' }, { '82X?', mask = '1003' }, { '83X+', mask = '1003', "
	       "urgent = true }",
	       "a:call '8155' rings(b, 15) a:call '8155#' rings(b, 0)"
	       " a:call '82' rings(other, 15) a:call '82777#' rings(other, 0)"
	       " a:call '831' rings(other, 0) sip:call '815#' rings(b, 0, '2002')"
	       " a:call '81#' expect(a, 'StationStartTone', { tone = 'ReorderTone' }, within "
	       "'1s')");
}
END_TEST

START_TEST(cal_01_the_closest_of_several_repetitions_wins)
{
	passes("{ '8!', mask = '1002' }, { '8[1-3]+', mask = '1003' }, { '811+', mask = '1002' }",
	       "a:call '8123#' rings(other, 0) a:call '8124#' rings(b, 0)"
	       " a:call '8111#' rings(b, 0)");
}
END_TEST

START_TEST(cal_01_discard_instructions_remove_the_prefix_and_the_pound_key)
{
	passes("{ '9.!#', discard = 'PreDot Trailing-#' }, { '*7+*.!', discard = 'PreDot' },"
	       " { '100[23]#', discard = 'PreAt Trailing-#' }, { '#.!', discard = 'PreDot "
	       "11D->10D' },"
	       " { '5.XX[0-9]', discard = 'NoDigits', mask = '100X' }",
	       "a:call '91002#' rings(b, 0) a:call '*777*1003#' rings(other, 0)"
	       " a:call '1002#' rings(b, 0) a:call '#1003#' rings(other, 0) a:call '5552' rings(b, "
	       "0)"
	       " ivr:call('PORT', '91002#') rings(b, 0, '6001')"
	       " ivr:call 'PORT' settle '5s' ivr:dial('PORT', '91003#') rings(other, 0, '6001')");
}
END_TEST

START_TEST(cal_01_an_urgent_empty_pattern_is_called_on_off_hook)
{
	passes("{ '', partition = 'Own', mask = '1002', urgent = true }",
	       "a:offhook() rings(b, 0) sip:offhook() rings(b, 0, '2002')"
	       " a:call '1003' rings(b, 0) sip:call '1003' rings(b, 0, '2002')"
	       " sip:call('1003#', { line = 2 }) rings(other, 0, '2003')"
	       " ivr:call 'PORT' rings(b, 0, '6001') ivr:call('PORT', '1003') rings(other, 0, "
	       "'6001')"
	       " ivr:call('SIP', '1003') rings(other, 15, '2002')"
	       " other:call '2001' settle '5s' a:answer() settle '5s' a:transfer() rings(b, 0)");
}
END_TEST

START_TEST(cal_01_another_empty_pattern_waits_for_the_first_digit_timer)
{
	passes("{ '', partition = 'Own', prefix = '1002' }",
	       "a:offhook() rings(b, 15) sip:offhook() rings(b, 15, '2002')"
	       " ivr:call 'PORT' rings(b, 15, '6001') a:call '1003' rings(other, 0)"
	       " sip:call '1003#' rings(other, 0, '2002')"
	       " sip:offhook() advance '1s' sip:hangup() never(b, 'StationCallState', within "
	       "'20s')");
}
END_TEST

START_TEST(cal_01_a_sip_phone_learns_a_new_hotline_when_it_is_reset)
{
	passes("", "c:administer 'add translation /Own --prefixdigitsout 1002 --patternurgency t'"
		   " advance '2s' a:offhook() rings(b, 0)"
		   " sip:offhook() never(b, 'StationCallState', within '20s') sip:hangup()"
		   " c:reset 'SIP' advance '61s' sip:offhook() rings(b, 0, '2002')"
		   " c:administer 'change translation /Own --prefixdigitsout 1003'"
		   " advance '2s' sip:offhook() rings(other, 0, '2002')");
}
END_TEST

START_TEST(dev_07_a_sip_dial_rule_can_contain_the_plus_key)
{
	passes("{ [[\\+1.XXXX]], discard = 'PreDot' }, { [[*9\\+.XXXX]], discard = 'PreDot' }",
	       "sip:call '+11002' rings(b, 0, '2002') a:call '*9+1003' rings(other, 0)");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(cal_01_a_repetition_waits_for_t302_or_the_pound_key),
		CASE(cal_01_the_closest_of_several_repetitions_wins),
		CASE(cal_01_discard_instructions_remove_the_prefix_and_the_pound_key),
		CASE(cal_01_an_urgent_empty_pattern_is_called_on_off_hook),
		CASE(cal_01_another_empty_pattern_waits_for_the_first_digit_timer),
		CASE(cal_01_a_sip_phone_learns_a_new_hotline_when_it_is_reset),
		CASE(dev_07_a_sip_dial_rule_can_contain_the_plus_key),
	};

	return suite_main(argc, argv, "cluster/test_dial_plan", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
