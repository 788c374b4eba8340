/* Checks that proved nothing, by the rules in docs/reference/scenarios.md, and correct ones that look alike. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/script/warnings/account.h"
#include "sim/script/actions.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

/* Line 1. The application has opened the route point RP (5000), but not PORT or phone A. */
#define CAST                                                                                       \
	"local c = cluster [[ return { nodes = { 'ccm1', 'ccm2' }, "                               \
	"groups = { g = { 'ccm1', 'ccm2' } }, pools = { p = 'g' }, "                               \
	"sites = { empty = { apps = { 'x' } }, far = { nodes = { 'ccm2' }, apps = { 'ivrr' } } "   \
	"}, "                                                                                      \
	"phones = { { 'A', lines = { { dn = '1001' }, { dn = '1003' } } }, { 'B', dn = '1002' } "  \
	"}, "                                                                                      \
	"route_points = { { 'RP', dn = '5000' } }, ports = { { 'PORT', dn = '6001' } }, "          \
	"users = { ivr = { application = true, password = 'x', groups = { 'Standard CTI Enabled' " \
	"}, "                                                                                      \
	"devices = { 'RP', 'PORT', 'A' } } } } ]] local a, b = c:phone 'A', c:phone 'B' "          \
	"local ivr = c:app('ivr', { ctimanagers = { 'ccm1', 'ccm2' } }) ivr:open 'RP' "            \
	"expect(ivr, 'LineInService', within '2s') "
#define KILL	     "c:kill 'ccm1:callmanager' "
#define CALL	     "a:call '5000' advance '1s' "
#define CALLS	     "seen(ivr, 'NewCall')"
#define WAIT	     "expect(ivr, 'NewCall', within '1s') "
#define LOST	     "local e = expect(ivr, 'DeviceOutOfService', within '2s') "
#define BACK(fields) "expect(ivr, 'DeviceInService', " fields ", within '2s') "
#define N(array)     (sizeof(array) / sizeof((array)[0]))

/* The warning belongs to line 2, which begins after the first newline. */
static const struct mistake {
	const char *code, *text;
} mistakes[] = {
	{ "not-reached", "for _ = 1, 0 do\n" WAIT "end" },
	{ "not-reached", "do return end\n" WAIT },
	{ "not-reached", "if " CALLS " > 0 then\nassert(a) end" },
	{ "not-reached", "local function verify(device)\n" WAIT "end" },
	{ "not-reached",
	  "on(ivr, 'NewCall', function(e)\nassert(e.dn == '5000') end) advance '1s'" },
	{ "not-reached",
	  "on(ivr, 'NewCall', function(e) if e.dn == '500' then\nassert(a) end end) " CALL },
	{ "not-reached", "on(ivr, 'NewCall', function() advance '9s'\n" WAIT "end) " CALL },
	{ "not-decided", "parallel { function() on(ivr, 'NewCall', function()\n"
			 "never(ivr, 'CallClosed', within '30s') end) " CALL "end }" },
	{ "idle-handler", "\non(ivr, 'NewCall', function() " KILL "end) advance '1s'" },
	{ "idle-handler", KILL "\non(ivr, 'DeviceOutOfService', function() error 'lost' end)" },
	{ "impossible-event",
	  KILL "\nnever(ivr, 'DeviceOutOfService', { device = 'PORT' }, within '1s')" },
	{ "impossible-event", KILL
	  "\nnever(ivr, 'jtapi.CiscoTermOutOfServiceEv', { terminal = 'PORT' }, within '1s')" },
	{ "impossible-event",
	  KILL "advance '1s'\nassert(seen(ivr, 'NewCall', { device = 'PORT' }) == 0)" },
	{ "impossible-event",
	  "\non(ivr, 'NewCall', { device = 'PORT' }, function() error 'no' end) " CALL },
	{ "impossible-event", "ivr:open('A', { dn = '1001' }) b:call '1003'\n"
			      "never(ivr, 'NewCall', { dn = '1003' }, within '1s')" },
	{ "impossible-event",
	  "local x = c:app('x', { user = 'ivr', ctimanagers = { 'ccm1' } }) " KILL
	  "\nnever(x, 'DeviceOutOfService', within '1s')" },
	{ "impossible-event",
	  "c:freeze 'app:ivr' " KILL "\nnever(ivr, 'DeviceOutOfService', within '1s')" },
	{ "impossible-event", "c:kill 'phones'\nnever(a, 'StationRegisterAck', within '1s')" },
	{ "impossible-event", "c:unplug 'A'\nnever(a, 'StationCallState', within '1s')" },

	{ "impossible-event", KILL "\nnever(a, 'MediaStreamStopped', within '1s')" },
	{ "impossible-event",
	  "c:kill 'ccm2'\nnever(c, 'SDLLinkOOS', { NodeID = 'ccm2' }, within '1s')" },
	{ "unknown-number", CALL "\nnever(ivr, 'NewCall', { called = '500' }, within '1s')" },
	{ "unknown-number", "\na:call '1009' never(b, 'StationCallState', within '1s')" },
	{ "empty-window", KILL "\nnever(ivr, 'DeviceOutOfService', within '0s')" },
	{ "empty-window", KILL "\nassert(seen(ivr, 'DeviceOutOfService') == 0)" },
	{ "empty-window",
	  "a:call '5000'\neventually(function() return " CALLS " == 0 end, within '1s')" },
	{ "repeated-event", KILL LOST "\n" LOST },
	{ "repeated-event", "local m = mark() for _ = 1, 2 do " CALL "a:hangup()\n"
			    "expect(ivr, 'NewCall', within '1s', from(m)) end" },
	{ "count-as-truth", "\nif not " CALLS " then error 'no call' end" },
	{ "count-as-truth", "\nlocal n = " CALLS " if n then say 'ok' end" },
	{ "count-as-truth",
	  "\nlocal function n() return " CALLS " end repeat advance '1s' until n()" },
	{ "count-as-truth", "\nassert(" CALLS " >= 0)" },
	{ "count-as-truth", "\nassert(" CALLS " ~= nil)" },
	{ "count-as-truth", "local calls = {}\nassert(#calls)" },
	{ "constant-condition",
	  "local n = " CALLS " a:call '5000'\nalways(function() return n == 0 end, within '1s')" },
	{ "constant-condition", "\neventually(function() return seen end, within '1s')" },
	{ "constant-condition", "\nassert('no call', " CALLS " > 0)" },
	{ "unused-result", "\n" CALLS },
	{ "unused-result", "\npcall(function() assert(" CALLS " > 0) end)" },
	{ "nil-value", "local t = {} " KILL "\n" BACK("{ node = t.backup }") },
	{ "nil-value", "local t = {} local m = { node = t.backup } " KILL "\n" BACK("m") },
	{ "nil-value", "local t = {} " KILL
		       "local function back(n)\n" BACK("{ node = n }") "end back(t.backup)" },
	{ "nil-value", "local n " KILL
		       "\nexpect(ivr, sequence { { 'DeviceInService', node = n } }, within '2s')" },
	{ "missing-field", KILL LOST "\nassert(e.node ~= '1')" },
	{ "missing-field", KILL LOST "\nassert(not e.eror)" },
	{ "repeated-event", CALL "local e = " WAIT "advance '1s'\ntook('call', mark(), e)" },
	{ "constant-condition", CALL "local e = " WAIT "\nassert(e.calling == '1' or '2')" },
	{ "constant-condition", CALL "local e = " WAIT "\nassert(not e.calling ~= '1001')" },
	{ "constant-condition", CALL "local e = " WAIT "\nassert(e.calling, '1002')" },
	{ "constant-condition", "\nassert { false, 'message' }" },
	{ "impossible-value", KILL "\nlocal e = " BACK("{}") "assert(e.node ~= 1)" },
	{ "impossible-value", KILL "\n" LOST "assert(e.cause ~= 'CALLMANAGER_FAILED')" },
	{ "impossible-value", "on(ivr, 'NewCall', function(e)\nassert(e.outgoing) end) " CALL },
	{ "node-name", KILL "\nlocal e = " BACK("{}") "assert(e.node ~= 'ccm1')" },
};

/* These may be intended, so they are shown but never fail a run. */
static const struct mistake notes[] = {
	{ "impossible-event",
	  "local x = c:app('x', { user = 'ivr', ctimanagers = { 'ccm1' } }) " CALL
	  "\nnever(x, 'NewCall', within '1s')" },
#define STALE(fault)                                                                               \
	{                                                                                          \
		"repeated-event", "local m = mark() ivr:open 'PORT' advance '1s' " fault           \
				  "\n" BACK("{}, from(m)")                                         \
	}
	STALE(KILL),
	STALE("c:drop_link('ccm1:callmanager', 'ccm1:ctimanager')"),
	STALE("c:power_off 'ccm1'"),
	STALE("c:overload 'ccm1'"),
	STALE("c:break_replication 'ccm2'"),
	STALE("c:unplug 'A'"),
	{ "idle-handler", "\nevery('9s', function() say 'tick' end) advance '1s'" },
	{ "idle-handler",
	  "\non(ivr, 'NewCall', function() ivr:redirect('RP', '1002') end) advance '1s'" },
	{ "not-decided", "local h = on(ivr, 'NewCall', function()\n"
			 "never(ivr, 'CallClosed', within '30s') end) " CALL "h:stop()" },
	{ "not-reached", "local function same(x, y) assert(x == y) end local function spare(x)\n"
			 "assert(x) end same(1, 1)" },
	{ "nil-value", KILL "local function back(n)\n" BACK("{ node = n }") "end back()" },
	{ "unknown-number", "\na:call '1009' advance '1s'" },
	{ "unnoticed-fault", "\nc:fail_wan 'far' advance '1s'" },
	{ "unnoticed-fault", "\nc:fail_wan 'empty' never(ivr, 'NewCall', within '9s')" },
	{ "unnoticed-fault",
	  "\nc:flap_wan('empty', '1s', '1s') never(ivr, 'NewCall', within '9s')" },
};

static const char *const correct[] = {
	"c:app('x', { user = 'ivr', ctimanagers = { 'ccm1' } }) c:fail_wan 'empty' "
	"expect(c:app 'x', 'ProviderOutOfService', within '2m')",
	"local m = mark() advance '1s' c:unplug 'A' "
	"never(a, 'StationCallState', from(m), within '1s')",
	"local function check(more) assert(a) if not more then return end assert(b) end check()",
	"local n = " CALLS " assert(n and n == 0) assert(n >= 0 and n <= 1)",
	"ivr:open 'PORT' assert(" CALLS " == 0)",
	CALL
	"local e = " WAIT
	"assert(e.outgoing == 'false' and e.state ~= 'IDLE' and e.took >= 0) assert(e.dn:find '5')",
	"ivr:close 'RP' advance '1s' " KILL
	"never(ivr, 'DeviceOutOfService', { device = 'RP' }, within '1s')",
	"expect_refused(function() ivr:open 'B' end) never(ivr, 'DeviceInService', { device = 'B' "
	"}, within '1s')",
	"never(ivr, 'NewCall', within '1s')",
	KILL "never(ivr, 'DeviceOutOfService', { device = 'PORT' }, within '1s') -- nowarn",
	"a:call '9999' expect(a, 'StationStartTone', { tone = 'ReorderTone' }, within '20s') "
	"never(b, 'StationCallState', within '1s')",
	"on(ivr, 'ProviderOutOfService', function() assert(false) end) " KILL "advance '1s'",
	"local before = " CALLS " " CALL "assert(" CALLS " > before) assert(" CALLS ")",
	"a:call '5000' eventually(function() return " CALLS " end, within '1s')",
	"local n = 0 on(ivr, 'NewCall', function() n = n + 1 end) always(function() return n == 0 "
	"end, within '1s')",
	"always(function() return a ~= b end, within '1ms')",
	"if " CALLS " > 0 then assert(a) else assert(b) end",
	"local function check(more) assert(a) if more then assert(b) end end check(false)",
	KILL "local function back(n) " BACK("{ node = n }") "end back() back 'ccm2'",
	"for _ = 1, 2 do " CALL WAIT "a:hangup() advance '1s' end",
	KILL LOST "e.mine = e.mine or 1 assert(e.mine and e.cause)",
	"assert(not pcall(function() assert(" CALLS " > 0) end))",
	"on(ivr, 'NewCall', function() never(ivr, 'ProviderOutOfService', within '30s') end) " CALL,
};

static struct sim_run *run_with(const char *mode, const char *text)
{
	char all[2000];

	ck_assert_int_lt(snprintf(all, sizeof(all), "%s " CAST "%s", mode, text), sizeof(all));
	return scenario_run(all, 1);
}

static void check_only_finding(const struct sim_run *run, const struct mistake *m, bool note)
{
	const struct sim_report_warning *w = NULL;
	size_t n = 0;

	/* A check that proves nothing often leaves its fault unnoticed too. */
	for (size_t i = 0; i < run->warnings_n; i++)
		if (!strcmp(m->code, "unnoticed-fault") ||
		    strcmp(run->warnings[i].code, "unnoticed-fault") != 0) {
			w = &run->warnings[i];
			n++;
		}
	ck_assert_msg(n == 1, "%s: %zu warnings; %s", m->text, run->warnings_n, run->err.text);
	ck_assert_msg(w->line == 2 && w->note == note && !strcmp(w->code, m->code),
		      "%s: line %d, %s: %s", m->text, w->line, w->code, w->message);
}

START_TEST(a_check_that_proved_nothing_fails_at_its_line)
{
	for (size_t i = 0; i < N(mistakes); i++) {
		struct sim_run *run = run_with("", mistakes[i].text);

		check_only_finding(run, &mistakes[i], false);
		ck_assert_msg(run->verdict == SIM_FAILED && strstr(run->err.text, ":2: warning: "),
			      "%s: %s", mistakes[i].text, run->err.text);
		scenario_done(run);
	}
}
END_TEST

START_TEST(without_strict_mode_the_run_passes_but_the_check_does_not)
{
	const struct mistake m = { "impossible-event",
				   "\nnever(ivr, 'NewCall', { device = 'PORT' }, within '1s')" };
	struct sim_run *run = run_with("strict(false)", m.text);

	check_only_finding(run, &m, false);
	ck_assert_int_eq(run->verdict, SIM_PASSED);
	ck_assert_int_eq(run->judged[0].verdict, SIM_PASSED);
	ck_assert_int_eq(run->judged[1].verdict, SIM_UNKNOWN);
	scenario_done(run);
}
END_TEST

START_TEST(a_note_does_not_fail_in_strict_mode)
{
	for (size_t i = 0; i < N(notes); i++) {
		struct sim_run *run = run_with("", notes[i].text);

		check_only_finding(run, &notes[i], true);
		ck_assert_msg(run->verdict == SIM_PASSED, "%s: %s", notes[i].text, run->err.text);
		scenario_done(run);
	}
}
END_TEST

START_TEST(correct_checks_get_no_finding_of_their_own)
{
	for (size_t i = 0; i < N(correct); i++) {
		struct sim_run *run = run_with("", correct[i]);

		ck_assert_msg(run->verdict == SIM_PASSED &&
				      (!run->warnings_n ||
				       (run->warnings_n == 1 &&
					!strcmp(run->warnings->code, "unnoticed-fault"))),
			      "%s: %s", correct[i],
			      run->warnings_n ? run->warnings->message : run->err.text);
		scenario_done(run);
	}
}
END_TEST

START_TEST(an_event_of_the_startup_does_not_show_the_effect_of_a_fault)
{
	scenario_ends(PHONES "c:kill 'ccm1' c:kill 'ccm2'\n"
			     "expect(a, 'StationRegisterAck', within '9s')",
		      SIM_FAILED, 4, "before the fault at line 3");
	scenario_ends(PHONES "with_down('ccm1', function()\n"
			     "expect(a, 'StationRegisterAck', within '9s') end)",
		      SIM_FAILED, 4, "before the fault at line 3");
}
END_TEST

/* With some seeds, the phone's backup is ready before its primary. */
START_TEST(a_registration_at_the_backup_during_the_start_is_no_failover)
{
	for (uint64_t seed = 1; seed <= 8; seed++) {
		struct sim_run *run = scenario_run(
			"local c = cluster [[ return { nodes = { 'a', 'b', 'c' }, pools = { p = "
			"'g' }, "
			"groups = { g = { 'a', 'b' } }, phones = { { 'SEPA', dn = '1001' } } } ]] "
			"local phone = c:phone '1001' c:kill 'a:callmanager' "
			"expect(phone, 'StationRegisterAck', { node = 'b' }, within '9s') "
			"assert(seen(phone, 'StationRegisterAck') == 2)",
			seed);

		ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
		scenario_done(run);
	}
}
END_TEST

START_TEST(the_node_of_a_table_that_is_no_event_may_be_a_name)
{
	scenario_passes(CLUSTER "for _, case in ipairs { { node = 'ccm1' } } do "
				"assert(case.node == 'ccm1') end");
}
END_TEST

#define TALK                                                                                       \
	"local c = cluster 'sip-lab' local x, y = c:outside '2001', c:outside '2002' "             \
	"x:call '2002' advance '1s' y:answer() advance '1s' "

START_TEST(audio_checks_and_empty_scenarios_get_warnings)
{
	scenario_ends(TALK "y:unplug()\nexpect_audio(x, { gap = '100ms' }, within '2s')",
		      SIM_FAILED, 2, "let time pass first");
	scenario_ends(TALK "local t\nexpect_audio(x, { tone = t, gap = '100ms' }, within '2s')",
		      SIM_FAILED, 2, "tone is nil");
	scenario_ends("\n" CLUSTER, SIM_FAILED, 2, "neither a check nor an action");
}
END_TEST

START_TEST(assert_rejects_a_count_of_zero_in_any_mode)
{
	scenario_ends(CAST "\nassert(" CALLS ", 'no call')", SIM_FAILED, 2, "no call");
	scenario_ends(CAST "local n = " CALLS "\nassert(n, 'no call')", SIM_FAILED, 2, "no call");
}
END_TEST

START_TEST(never_and_always_in_a_handler_are_decided_after_the_last_line)
{
	scenario_ends(CAST "on(ivr, 'NewCall', function()\n"
			   "never(ivr, 'CallClosed', within '30s') end) " CALL,
		      SIM_FAILED, 2, "violated");
	scenario_ends(CAST "on(ivr, 'NewCall', function()\nalways(function() return "
			   "seen(ivr, 'CallClosed') == 0 end, within '30s') end) " CALL,
		      SIM_FAILED, 2, "did not stay true");
}
END_TEST

/* Judges a text of which nothing has run. */
static void judge_text(const char *text, int lines_n, struct sim_run *run)
{
	struct engine *e = calloc(1, sizeof(*e));

	ck_assert_ptr_nonnull(e);
	*e = (struct engine){ .mode = ENGINE_RUN, .run = run, .source = text, .lines_n = lines_n };
	e->actions = actions_new();
	run->checks = true;
	account_begin(e);
	account_judge(e);
	account_free(e);
	actions_destroy(&e->actions);
	free(e);
}

START_TEST(every_check_is_found_at_its_line_whatever_surrounds_it)
{
	static const char *const noise[] = {
		"-- expect(x)",
		"x = 'never(x)'",
		"x = [==[ ]] assert(x) ]==]",
		"--[[ end ]] do",
		"if x then",
		"else",
		"end",
		"repeat",
		"until x",
		"local t = { k = ",
		"x.expect(y)",
		"x:never(y)",
		"x = \"\\\" always(x)\"",
		"(",
		"}",
		"local function f()",
	};
	static const char *const checks[] = { "expect(a, t)", "never (a, 'E', { k = v })",
					      "assert(x)", "always(f)" };
	unsigned seed = (unsigned)_i;

	for (int round = 0; round < 50; round++) {
		struct sim_run *run = calloc(1, sizeof(*run));
		char text[4000] = "";
		int lines[60];
		size_t lines_n = 0, n = 0;

		ck_assert_ptr_nonnull(run);
		for (int line = 1; line <= 60; line++) {
			bool check = rand_r(&seed) % 4 == 0;
			size_t pick = (size_t)rand_r(&seed);

			n += (size_t)snprintf(text + n, sizeof(text) - n, "%s;\n",
					      check ? checks[pick % N(checks)]
						    : noise[pick % N(noise)]);
			if (check)
				lines[lines_n++] = line;
		}
		judge_text(text, 61, run);
		ck_assert_msg(run->warnings_n == lines_n, "%zu warnings:\n%s", run->warnings_n,
			      text);
		for (size_t i = 0; i < lines_n; i++)
			ck_assert_int_eq(run->warnings[i].line, lines[i]);
		scenario_done(run);
	}
}
END_TEST

START_TEST(one_note_replaces_the_warnings_beyond_the_limit)
{
	struct sim_run *run = calloc(1, sizeof(*run));
	char text[4000], *end = text;

	ck_assert_ptr_nonnull(run);
	for (int line = 1; line <= 300; line++)
		end = stpcpy(end, "assert(x)\n");
	judge_text(text, 301, run);
	ck_assert_uint_eq(run->warnings_n, 201);
	ck_assert_str_eq(run->warnings[200].code, "omitted");
	ck_assert(run->warnings[200].note);
	scenario_done(run);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_check_that_proved_nothing_fails_at_its_line),
		CASE(without_strict_mode_the_run_passes_but_the_check_does_not),
		CASE(a_registration_at_the_backup_during_the_start_is_no_failover),
		CASE(the_node_of_a_table_that_is_no_event_may_be_a_name),
		CASE(a_note_does_not_fail_in_strict_mode),
		CASE(correct_checks_get_no_finding_of_their_own),
		CASE(an_event_of_the_startup_does_not_show_the_effect_of_a_fault),
		CASE(audio_checks_and_empty_scenarios_get_warnings),
		CASE(assert_rejects_a_count_of_zero_in_any_mode),
		CASE(never_and_always_in_a_handler_are_decided_after_the_last_line),
		SUITE_LOOP(every_check_is_found_at_its_line_whatever_surrounds_it, 0, 4),
		CASE(one_note_replaces_the_warnings_beyond_the_limit),
	};

	return suite_main(argc, argv, "cluster/test_warnings", cases, N(cases));
}
