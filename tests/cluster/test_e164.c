/* +E.164 numbers behave like any others: the same calls produce the same events and output. */
#include "sim/state/history.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A % in the topology and in the steps stands for the first character of a number. */
static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' }, h = { 'ccm2' } },"
	" pools = { p = 'g', q = 'h' }, dial_rules = { us = { '.1408.... 0', '1... 0' } },"
	" park_numbers = { { [[%140877XX]], node = 'ccm1' } },"
	" pickup_groups = { { 'sales', number = [[%14087900]] } },"
	" translations = { { '1XXX', mask = [[%1408XXXX]], calling_mask = [[%1999XXXX]] },"
	"  { '8.0XX', discard = 'PreDot', prefix = [[%14081]] },"
	"  { [[%1415.XXXX]], discard = 'PreDot', prefix = [[%1408]] } },"
	" phones = { { 'A', pool = 'p', dn = [[%14081001]], pickup_group = 'sales' },"
	"  { 'B', pool = 'p', dn = [[%14081002]], pickup_group = 'sales', enbloc = true },"
	"  { 'SIP', pool = 'q', dn = [[%14081003]], sip = true, model = 7970, dial_rules = 'us' },"
	"  { 'HIDDEN', pool = 'q', dn = [[%14081007]], partition = 'In' },"
	"  { 'SHARED1', count = 2, pool = 'p', dn = [[%14081004]] },"
	"  { 'SHARED3', pool = 'q', dn = [[%14081004]] },"
	"  { 'BUSY', pool = 'p', dn = [[%14081006]], busy_trigger = 1, ring = 2,"
	"    cfb = [[%14081002]], cfna = [[%14081003]] } },"
	" ports = { { 'PORT', pool = 'p', dn = [[%14086001]], cfur = [[%14081002]] } },"
	" route_points = { { 'RANGE', pool = 'p', dn = [[%140850XX]], cfof = [[%14081002]] },"
	"  { 'POINT', pool = 'p', dn = [[%14085100]], cfof = [[%14088000]] } },"
	" partitions = { 'In' }, search_spaces = { inside = { 'In' } },"
	" line_groups = { { 'desks', algorithm = 'top_down', rna_timeout = 3,"
	"  members = { [[%14081007/In]], [[%14081004]] } } },"
	" hunt_lists = { { 'list', group = 'h', line_groups = { 'desks' } } },"
	" hunt_pilots = { { [[%14088000]], hunt_list = 'list', cfna = [[%14088142]],"
	"   cfna_css = 'inside' },"
	"  { [[%140881XX]], partition = 'In', hunt_list = 'list', max_hunt = 1,"
	"   cfna = [[%14081002]], cfb = [[%14081003]] } },"
	" users = { ivr = { application = true, password = 'ivr', groups = {"
	"  'Standard CTI Enabled', 'Standard CTI Allow Control of All Devices',"
	"  'Standard CTI Allow Call Park Monitoring' } } } }";

/* Each step is followed by one second. `then` must appear in its events or output. */
static const struct step {
	enum sim_subject on;
	const char *who, *verb, *first, *second, *then;
} steps[] = {
#define SYSTEM	    SIM_ON_CLUSTER, ""
#define PHONE(name) SIM_ON_PHONE, name
#define APP	    SIM_ON_APP, "ivr"
#define RINGS(name) name " StationCallState state=RingIn"
	{ PHONE("A"), "call", "%14086001", NULL, RINGS("B") },
	{ PHONE("%14081001"), "hangup", NULL, NULL, "OnHook" },
	{ SYSTEM, "start-app", "ivr", NULL, "ProviderInService" },
	{ APP, "open", "%14081001", NULL, "LineInService" },
	{ APP, "open", "B", NULL, "LineInService" },
	{ APP, "open", "SIP", NULL, "LineInService" },
	{ APP, "open", "SHARED3", NULL, "LineInService" },
	{ APP, "open", "RANGE", NULL, "dn=9140850XX" },
	{ APP, "open", "PORT", NULL, "LineInService" },
	{ APP, "lineclose", "PORT", "%14086001", "Response" },
	{ APP, "lineopen", "PORT", "%14086001", "LineInService" },
	/* transfer, conference and park */
	{ PHONE("B"), "call", "%14081001", NULL, "calling=914081002" },
	{ PHONE("A"), "answer", NULL, NULL, "Connected" },
	{ PHONE("A"), "transfer", "%14081003", NULL, "SipInvite" },
	{ PHONE("SIP"), "answer", NULL, NULL, "Connected" },
	{ PHONE("A"), "transfer", NULL, NULL, "OnHook" },
	{ PHONE("SIP"), "conference", "%14081001", NULL, RINGS("A") },
	{ PHONE("A"), "answer", NULL, NULL, "Connected" },
	{ PHONE("SIP"), "conference", NULL, NULL, "Conference" },
	{ PHONE("SIP"), "hangup", NULL, NULL, "CallClosed" },
	{ PHONE("A"), "park", NULL, NULL, "914087700" },
	{ PHONE("SIP"), "call", "%14087700", NULL, "CONNECTED" },
	{ PHONE("B"), "park", NULL, NULL, "914087700" },
	{ APP, "unpark", "A", "%14087700", "CONNECTED" },
	{ PHONE("A"), "park", NULL, NULL, "914087700" },
	{ SYSTEM, NULL, "61", NULL, RINGS("A") },
	{ PHONE("SIP"), "hangup", NULL, NULL, "OnHook" },
	/* translations, pickup and shared lines */
	{ PHONE("SIP"), "call", "1002", NULL, "calling=919991003" },
	{ PHONE("A"), "pickup", NULL, NULL, RINGS("A") },
	{ APP, "pickup", "B", "%14087900", RINGS("B") },
	{ PHONE("SIP"), "hangup", NULL, NULL, "OnHook" },
	{ PHONE("A"), "call", "8004", NULL, RINGS("SHARED1") },
	{ PHONE("SHARED1"), "answer", NULL, NULL, "Connected" },
	{ PHONE("SHARED1"), "hold", NULL, NULL, "Hold" },
	{ PHONE("SHARED3"), "resume", NULL, NULL, "Connected" },
	{ PHONE("A"), "hangup", NULL, NULL, "OnHook" },
	/* forwards */
	{ PHONE("A"), "call", "%14151006", NULL, RINGS("BUSY") },
	{ APP, "call", "PORT", "%14081006", RINGS("B") },
	{ SYSTEM, NULL, "1", NULL, "SipInvite" },
	{ PHONE("A"), "hangup", NULL, NULL, "OnHook" },
	{ APP, "drop", "PORT", NULL, "OnHook" },
	{ PHONE("SIP"), "forward", "%14081001", NULL, "914081001" },
	{ APP, "forward", "A", "%14081002", "914081002" },
	{ APP, "call", "PORT", NULL, "DIALTONE" },
	{ APP, "dial", "PORT", "%14081003", "last_redirecting=914081001" },
	{ APP, "drop", "PORT", NULL, "OnHook" },
	{ PHONE("A"), "forward", NULL, NULL, "ForwardStat" },
	{ SYSTEM, "set_line", "%14081002", "%14085012", "914085012" },
	/* route points */
	{ APP, "call", "SIP", "%14081002", "called=914085012" },
	{ APP, "redirect", "RANGE", "%14081001", RINGS("A") },
	{ PHONE("SIP"), "hangup", NULL, NULL, "OnHook" },
	{ SYSTEM, "administer", "change number %14081002 --cfadestination ''", NULL,
	  "ForwardStat" },
	{ APP, "open", "POINT", NULL, "LineInService" },
	{ PHONE("A"), "call", "%14085099", NULL, "NewCall" },
	{ SYSTEM, "why", "%14081001", NULL, "914085099" },
	{ PHONE("SIP"), "call", "%14085100", NULL, "NewCall" },
	{ SYSTEM, "kill", "app:ivr", NULL, RINGS("B") },
	{ PHONE("A"), "hangup", NULL, NULL, "OnHook" },
	{ PHONE("HIDDEN"), "answer", NULL, NULL, "Connected" },
	{ PHONE("SIP"), "hangup", NULL, NULL, "OnHook" },
	/* hunting */
	{ PHONE("A"), "call", "%14088000", NULL, RINGS("HIDDEN") },
	{ SYSTEM, "why", "%14081001", NULL, "914088000" },
	{ SYSTEM, NULL, "2", NULL, RINGS("SHARED1") },
	{ SYSTEM, NULL, "4", NULL, "last_redirecting_party=914088142" },
	{ PHONE("B"), "answer", NULL, NULL, "Connected" },
	{ PHONE("A"), "hangup", NULL, NULL, "OnHook" },
	{ SYSTEM, "administer", "add number '%14086009'", NULL, "" }, /* never registered */
	{ SYSTEM, "administer", "change linegroup desks --members '%14086009'", NULL, "" },
	{ SYSTEM, "administer", "change huntpilot '%14088000' --cfbdestination '%14081002'", NULL,
	  "" },
	{ PHONE("A"), "call", "%14088000", NULL, RINGS("B") },
	{ PHONE("A"), "hangup", NULL, NULL, "OnHook" },
	{ SYSTEM, "administer", "remove huntpilot '%140881XX/In'", NULL, "" },
	/* commands */
	{ SYSTEM, "reset", NULL, "%14081001", "A StationReset" },
	{ SYSTEM, "status", NULL, NULL, "914081003" },
	{ SYSTEM, "platform", "ccm1", "show risdb query phoneextn", "914081002" },
};

/* Free the result. */
static char *expand(const char *text, const char *first)
{
	char *result = NULL;
	size_t size;
	FILE *out;

	if (!text)
		return NULL;
	out = open_memstream(&result, &size);
	ck_assert_ptr_nonnull(out);
	for (; *text; text++)
		if (*text == '%')
			fputs(first, out);
		else
			fputc(*text, out);
	fclose(out);
	return result;
}

static void perform(const struct step *s, const char *first, FILE *out)
{
	char *who = expand(s->who, first);
	char *one = expand(s->first, first);
	char *two = expand(s->second, first);

	if (s->verb) {
		ck_assert_msg(verb_do(s->on, s->verb, who, one, two) == 0, "%s %s: %s", who,
			      s->verb, verbs.err.text);
		fputs(verbs.text, out);
	}
	verbs_advance(s->verb ? 1 : (int)strtol(one, NULL, 10));
	free(who);
	free(one);
	free(two);
}

static void squeeze_spaces(char *text)
{
	char *to = text;

	for (; *text; text++)
		if (*text != ' ' || text[1] != ' ')
			*to++ = *text;
	*to = '\0';
}

/* The output and events of a step, with 9 in place of the plus sign. Free the result. */
static char *run_step(const struct step *s, const char *first, struct sim_history *history)
{
	size_t size, next = sim_history_n(history);
	char *text = NULL, line[2000];
	FILE *out = open_memstream(&text, &size);

	ck_assert_ptr_nonnull(out);
	perform(s, first, out);
	for (sim_history_update(history); next < sim_history_n(history); next++) {
		sim_history_print(history, next, line, sizeof(line));
		fprintf(out, "%s\n", line);
	}
	fclose(out);
	squeeze_spaces(text);
	for (char *plus = text; (plus = strstr(plus, "+1"));)
		*plus = '9';
	return text;
}

#define STEPS (sizeof(steps) / sizeof(steps[0]))

static void run_story(const char *first, char *results[STEPS])
{
	char *source = expand(topology, first);
	struct sim_history *history;

	verbs.short_timers = true;
	verbs_up_as(source);
	history = sim_history_new(verbs.host);
	verbs_advance(1);
	sim_history_update(history);
	for (size_t i = 0; i < STEPS; i++)
		results[i] = run_step(&steps[i], first, history);
	sim_history_destroy(&history);
	verbs_down();
	verbs.text = NULL;
	free(source);
}

static void require_equal(size_t step, const char *plain, const char *e164)
{
	size_t at = 0;

	while (plain[at] && plain[at] == e164[at])
		at++;
	if (plain[at] == e164[at])
		return;
	while (at && plain[at - 1] != '\n')
		at--;
	ck_abort_msg("step %zu:\n%.400s\nbecame\n%.400s", step, plain + at, e164 + at);
}

START_TEST(cal_01_features_work_alike_with_plain_and_e164_numbers)
{
	static const char *const spellings[] = { "+", "\\+" };
	char *plain[STEPS], *e164[STEPS];

	run_story("9", plain);
	for (size_t i = 0; i < STEPS; i++)
		ck_assert_msg(strstr(plain[i], steps[i].then), "step %zu lacks '%s':\n%.1500s", i,
			      steps[i].then, plain[i]);
	for (size_t k = 0; k < 2; k++) {
		run_story(spellings[k], e164);
		for (size_t i = 0; i < STEPS; i++) {
			require_equal(i, plain[i], e164[i]);
			free(e164[i]);
		}
	}
	for (size_t i = 0; i < STEPS; i++)
		free(plain[i]);
}
END_TEST

START_TEST(app_05_the_attendant_console_serves_e164_numbers)
{
	scenario_passes_after_setup("tests/cluster/e164", "attendant");
}
END_TEST

START_TEST(app_07_the_ivr_finds_a_customer_by_an_e164_number)
{
	scenario_passes_after_setup("tests/cluster/e164", "ivr");
}
END_TEST

#define SCENARIO(test) SUITE_CASE_WITH(test, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(cal_01_features_work_alike_with_plain_and_e164_numbers),
		SCENARIO(app_05_the_attendant_console_serves_e164_numbers),
		SCENARIO(app_07_the_ivr_finds_a_customer_by_an_e164_number),
	};

	return suite_main(argc, argv, "cluster/test_e164", cases, sizeof(cases) / sizeof(cases[0]));
}
