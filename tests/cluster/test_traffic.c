/* c:traffic, its ledger and expect_served, in virtual time. */
#include "common/base/prng.h"
#include "sim/traffic/traffic.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Calls to 5000 ring there until 1001 is free. `forgets` loses them with the CTIManager. */
#define QUEUE(forgets)                                                                             \
	CLUSTER "strict(false) local queue, busy = {} "                                            \
		"local app = c:app('ivr', { ctimanagers = { 'ccm1', 'ccm2' } }) "                  \
		"app:open 'CTIRP_5000' app:open 'SEP000000000001' "                                \
		"local function serve() if queue[1] and not busy then busy = true "                \
		"app:redirect('CTIRP_5000', '1001', { party = table.remove(queue, 1) }) end end "  \
		"local function take(e) if e.dn == '1001' then busy = true return end "            \
		"if e.state == 'OFFERING' then app:accept(e.device, { party = e.calling }) end "   \
		"queue[#queue + 1] = e.calling end "                                               \
		"on(app, 'NewCall', function(e) take(e) serve() end) "                             \
		"on(app, 'CallClosed', function(e) if e.dn == '1001' then busy = false serve() "   \
		"end end) "                                                                        \
		"on(app, 'ProviderOutOfService', function() queue, busy = {} end) "                \
		"on(app, 'ExistingCall', function(e) if e.dn == '1001' or not " forgets " then "   \
		"take(e) end end) "                                                                \
		"local calls = c:traffic { to = '5000', agents = '1001', per_minute = 6, "         \
		"from = { '1002', '1003', '1004', '1005', '1006' }, talk = '40s', patience = "     \
		"'3m' } "                                                                          \
		"advance '25s' calls:stop() c:kill 'ccm1:ctimanager'\n"
#define CENTER                                                                                     \
	"local c = cluster('four-nodes', { races = true })\nlocal calls = c:traffic { to = "       \
	"'5000', per_minute = 60, agents = { pool = 'agents' }, talk = '8s' } advance '30s' "
#define LEDGER "local l = calls:ledger() "

static const struct outcome {
	const char *text;
	const char *failure; /* on line 3; NULL = it passes */
} outcomes[] = {
	{ CLUSTER "local calls = c:traffic { to = '1001' } advance '2m'\n"
		  "calls:expect_served() " LEDGER
		  "assert(l.served == #l.callers and l.served >= 6) "
		  "assert(l.callers[1].at == 'SEP000000000001' and l.callers[1].waited // 1 == 2)",
	  nullptr },
	{ QUEUE("false") "calls:expect_served() " LEDGER "assert(l.served >= 2 and l.lost == 0)",
	  nullptr },
	{ QUEUE("true") "calls:expect_served()",
	  "was stranded: it was left ringing at CTIRP_5000" },
	{ QUEUE("true") "calls:expect_served { accept = 'forwarded' }", "ExistingCall ACCEPTED" },
	{ QUEUE("true") "calls:expect_served { accept = 'stranded' }", nullptr },
	/* Nobody has opened the route point. */
	{ CLUSTER "local calls = c:traffic { to = '5000' } advance '1m'\ncalls:expect_served()",
	  "was forwarded to 1007" },
	{ CLUSTER "local calls = c:traffic { to = '5000' } advance '1m'\n"
		  "calls:expect_served { accept = 'forwarded' }",
	  nullptr },
	{ CLUSTER "local calls = c:traffic { to = '6001' } advance '1m'\ncalls:expect_served()",
	  "was refused" },
	/* A port that leaves a call ringing is not busy with it. */
	{ CLUSTER
	  "local app = c:app('ivr', { ctimanagers = { 'ccm1' } }) app:open 'CTIP_6001' "
	  "local n = 0 on(app, 'NewCall', function(e) n = n + 1 "
	  "if n ~= 2 then app:answer(e.device) end end) "
	  "local calls = c:traffic { to = '6001', talk = '1s', per_minute = 1 } advance '3m'\n"
	  "calls:expect_served()",
	  "unaccepted at CTIP_6001" },
	/* A failover excuses the calls in progress, and a lasting outage no new ones. */
	{ "local c = cluster('four-nodes', { races = true })\n"
	  "local calls = c:traffic { to = '5000', per_minute = 60, talk = '8s' } advance '30s' "
	  "c:kill 'sub1:callmanager'\ncalls:expect_served() " LEDGER "assert(l.lost > 0) "
	  "for _, x in ipairs(l.callers) do assert(x.outcome ~= 'lost' or "
	  "x.fault == 'kill sub1:callmanager' and x.requirement:match '^C..%-%d') end",
	  nullptr },
	{ "local c = cluster 'four-nodes'\nlocal calls = c:traffic { to = '5000' } advance '1m' "
	  "for i = 1, 3 do c:kill('sub' .. i .. ':ctimanager') end advance '3m'\n"
	  "calls:expect_served()",
	  "was refused" },
	{ CENTER "c:kill 'sub1:callmanager' advance '1m'\ncalls:expect_served()", nullptr },
	{ CENTER "c:term 'sub1' c:power_off 'sub1' c:start 'sub1'\ncalls:expect_served()",
	  nullptr },
	{ CENTER "c:gateway('pstn-gw'):unplug()\ncalls:expect_served()", "was refused" },
	{ CENTER "c:kill 'sub1:callmanager' c:kill 'app:center'\ncalls:expect_served()",
	  "was refused" },
	{ CENTER "calls:stop() advance '1m' c:kill 'sub1'\ncalls:expect_served()",
	  "all had left before the last fault" },
	{ CENTER "c:power_off 'sub2' advance '3m'\ncalls:expect_served()", nullptr },
	/* An answer of the application is no service if it then sends the call to a phone. */
	{ "local c = cluster 'four-nodes'\nlocal calls = c:traffic { to = '5000' } "
	  "c:phones({ pool = 'agents' }):unplug()\ncalls:expect_served()",
	  "0 served" },
	/* Each kind of caller and agent. */
	{ "local c = cluster 'sip-phones'\nlocal calls = c:traffic { to = '1001', from = '1002', "
	  "talk = '1s' } advance '2m'\ncalls:expect_served()",
	  nullptr },
	{ "local c = cluster 'gateways'\nlocal calls = c:traffic { to = '1001', from = 'hq-gw', "
	  "talk = '1s' } advance '2m'\ncalls:expect_served()",
	  nullptr },
	/* An H.323 gateway spends 15 s on the silent node for each call. */
	{ "local c = cluster 'gateways'\nlocal calls = c:traffic { to = '1001', from = "
	  "'branch-gw', "
	  "talk = '1s' } advance '1m' c:freeze 'ccm1:callmanager' advance '4m'\n"
	  "calls:expect_served() " LEDGER "assert(l.callers[#l.callers].waited // 1 == 17)",
	  nullptr },
	{ "local c = cluster 'gateways'\nlocal calls = c:traffic { to = '5000', from = 'hq-gw' } "
	  "advance '1m'\ncalls:expect_served()",
	  "was forwarded to 1001" },
};

START_TEST(each_caller_has_the_outcome_that_it_lived_through)
{
	const struct outcome *o = &outcomes[_i];

	if (o->failure)
		scenario_ends(o->text, SIM_FAILED, 3, o->failure);
	else
		scenario_passes(o->text);
}
END_TEST

START_TEST(a_call_that_an_agent_forwards_back_to_the_queue_is_still_waiting)
{
	scenario_passes(
		CLUSTER
		"c:administer 'change number 1001 --cfna 5000 --ring 3'\n"
		"local app = c:app('ivr', { ctimanagers = { 'ccm1' } }) app:open 'CTIRP_5000'\n"
		"local agent = '1001'\n"
		"on(app, 'NewCall', function(e) app:redirect(e.device, agent) agent = '1002' end)\n"
		"local calls = c:traffic { to = '5000', from = '1005', answer = '5s', per_minute = "
		"1 }\n"
		"advance '1m' calls:expect_served()\n" LEDGER
		"assert(l.callers[1].at == 'SEP000000000002' and l.offered_twice == 1)");
}
END_TEST

START_TEST(callers_press_keys_and_talk_names_who_answers)
{
	scenario_passes(
		CLUSTER
		"local app = c:app('ivr', { ctimanagers = { 'ccm1' } }) app:open 'CTIP_6001'\n"
		"on(app, 'NewCall', function(e) app:answer(e.device) end)\n"
		"on(app, 'Dtmf', function(e) app:transfer(e.device, '100' .. e.digits) end)\n"
		"local call = c:talk('1005', '6001', { keys = '3', answered_by = { '1002', '1003' "
		"} })\n"
		"assert(call.story.answered_line == '1003')\n"
		"local calls = c:traffic { to = '6001', keys = ',4', agents = '1004', talk = '2s' "
		"}\n"
		"advance '1m' calls:expect_served()");
}
END_TEST

static char *arrivals_of(uint64_t seed)
{
	struct sim_run *run = scenario_run(
		CLUSTER "local calls = c:traffic { to = '1001', talk = '1s' } advance '1m'\n" LEDGER
			"error(l.callers[1].dialed .. ' ' .. l.callers[2].dialed, 0)",
		seed);
	char *text = strndup(run->err.text, strcspn(run->err.text, "\n"));

	scenario_done(run);
	return text;
}

START_TEST(arrivals_follow_from_the_seed)
{
	char *first = arrivals_of(1), *again = arrivals_of(1), *other = arrivals_of(2);

	ck_assert_str_eq(first, again);
	ck_assert_str_ne(first, other);
	free(first);
	free(again);
	free(other);
}
END_TEST

static const char *const mistakes[][2] = {
	{ "c:traffic {}", "to" },
	{ "c:traffic { to = '1001', patience = '1s' }", "longer than answer" },
	{ "c:traffic { to = '1001', per_minute = 0 }", "calls per minute" },
	{ "c:traffic { to = '1001', per_minute = 600 }", "phones to call from" },
	{ "c:traffic { to = '1001', keys = '1x' }", "keys '1x'" },
	{ "c:traffic { to = '1001', agents = { pool = 'device' } }", "devices" },
	{ "c:traffic { to = '1001', agent = '1002' }", "agents" },
	{ "c:traffic({ to = '1001' }):expect_served { accept = 'happy' }", "no outcome 'happy'" },
};

START_TEST(a_mistake_in_the_options_is_named)
{
	char text[300];
	struct sim_run *run;

	snprintf(text, sizeof(text), CLUSTER "%s", mistakes[_i][0]);
	run = scenario_run(text, 1);
	ck_assert_int_eq(run->verdict, SIM_USAGE);
	ck_assert_msg(strstr(run->err.text, mistakes[_i][1]), "%s", run->err.text);
	scenario_done(run);
}
END_TEST

START_TEST(a_list_of_outcomes_gives_exactly_those)
{
	struct prng random;

	prng_key(&random, 1, "test", "outcomes");
	for (int round = 0; round < 1000; round++) {
		char names[200] = "";
		struct sdl_text text = sdl_text_in(names, sizeof(names));
		unsigned wanted = 0, found;
		struct sim_error err;

		for (uint64_t n = prng_below(&random, 6); n > 0; n--) {
			const unsigned o = 1 + (unsigned)prng_below(&random, CALLER_OUTCOMES - 1);

			wanted |= 1U << o;
			sdl_text_put(&text, "%s%s", ledger_outcome_name(o),
				     prng_below(&random, 2) ? "," : " , ");
		}
		ck_assert_int_eq(traffic_read_outcomes(names, &found, &err), 0);
		ck_assert_uint_eq(found, wanted);
		sdl_text_put(&text, "serve");
		ck_assert_int_lt(traffic_read_outcomes(names, &found, &err), 0);
	}
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)
#define EACH(t, array)                                                                             \
	{                                                                                          \
#t, (t), scenario_set_up, scenario_tear_down, .loop_to = COUNT(array)              \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		EACH(each_caller_has_the_outcome_that_it_lived_through, outcomes),
		CASE(a_call_that_an_agent_forwards_back_to_the_queue_is_still_waiting),
		CASE(callers_press_keys_and_talk_names_who_answers),
		CASE(arrivals_follow_from_the_seed),
		EACH(a_mistake_in_the_options_is_named, mistakes),
		CASE(a_list_of_outcomes_gives_exactly_those),
	};

	return suite_main(argc, argv, "cluster/test_traffic", cases, COUNT(cases));
}
