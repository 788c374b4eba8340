/* What `rehome drill` learns about a call center, and what it says about its callers after a fault. */
#include "sim/base/json_text.h"
#include "tests/lib/drill.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <string.h>

#define APPLICATION(pool)                                                                          \
	"route_points = { { 'CTIRP_5000', dn = '5000', " pool " } }, "                             \
	"ports = { { 'CTIP_6001', count = 4, dn = '6001', " pool " } }, "                          \
	"users = { ivr = { application = true, password = 'ivr', "                                 \
	"groups = { 'Standard CTI Enabled' }, devices = { 'CTIRP_5000', 'CTIP_6001', "             \
	"'CTIP_6002', 'CTIP_6003', 'CTIP_6004', 'AGENT1', 'AGENT2', 'AGENT3' } } }, "
#define TOPOLOGY(phones, more)                                                                     \
	"return { nodes = { 'ccm1', 'ccm2' }, groups = { a = { 'ccm1', 'ccm2' } }, "               \
	"pools = { a = 'a' }, phones = { { 'AGENT1', count = 3, dn = '1001' }, " phones            \
	" }, " APPLICATION("") more " }"
#define ENOUGH TOPOLOGY("{ 'CALLER1', count = 9, dn = '2001' }", "")
#define FEW    TOPOLOGY("{ 'CALLER1', dn = '2001' }", "")
#define NONE   TOPOLOGY("", "")
#define GATEWAY                                                                                    \
	TOPOLOGY("", "gateways = { { 'gw', protocol = 'MGCP', pool = 'a', channels = 23 } }")

#define SPLIT                                                                                      \
	"return { nodes = { 'ccm1', 'ccm2' }, groups = { a = { 'ccm1', 'ccm2' }, b = { 'ccm2', "   \
	"'ccm1' } }, "                                                                             \
	"pools = { a = 'a', b = 'b' }, phones = { { 'AGENT1', count = 3, dn = '1001', pool = 'b' " \
	"}, "                                                                                      \
	"{ 'CALLER1', count = 9, dn = '2001', pool = 'a' } }, " APPLICATION("pool = 'a'") " }"

#define CROWDED "*-connected,full-load,lost-request,repeated"

static char behavior[7000];

/* In these examples, `behavior` names a variant of call_center.lua. */
static struct example call_center(struct example e)
{
	FILE *f = fopen("tests/cluster/call_center.lua", "re");
	const int n =
		snprintf(behavior, sizeof(behavior), "local variant = { %s = true }\n", e.behavior);

	ck_assert_ptr_nonnull(f);
	behavior[(size_t)n + fread(behavior + n, 1, sizeof(behavior) - (size_t)n - 1, f)] = '\0';
	fclose(f);
	e.behavior = behavior;
	e.number = "5000";
	e.cluster = e.cluster ? e.cluster : ENOUGH;
	return e;
}

static const struct example examples[] = {
	/* Correct applications. */
	{ "plain", .actions = "redirect, answer, transfer", .sample = "*" },
	{ "plain", .cluster = FEW },
	{ "plain", .cluster = GATEWAY, .from = "gw" },
	{ .behavior = "wraps_up" },
	{ .behavior = "greets" },
	{ .behavior = "gives_up" },
	{ "plain", .cluster = SPLIT, .sample = CROWDED ",agent" },
	/* Bugs. */
	{ "loses_refused_calls", .rows = "agent*", "stranded", .cluster = SPLIT,
	  .sample = "agent,cti*-killed-connected", .says = "CallRedirect failed with" },
	{ "logs_agents_out", .rows = "*", "not-resumed", .sample = "cti*-killed-*",
	  .says = "no more calls to 1001, 1002, 1003. The line was out of service" },
	{ "forgets_queue", .rows = "@(cti|full|lost)*", "ignored-snapshot",
	  .says = "although the cluster worked and " },
	{ "forgets_queue", .rows = "*", "ignored-snapshot", .sample = "cti*-killed-connected",
	  .says = "serves new callers, but not this one" },
	{ "drops_queue", .rows = "@(cti|full|lost)*", "dropped-call" },
	{ "frees_agents", .rows = "cti*", "offered-twice", .sample = "c*-connected",
	  .says = "sent a caller to 100" },
	{ "keeps_unseen_calls", .rows = "*-frozen-*", "stranded", .sample = "cti*-connected",
	  .says = "no more calls to 1001. The last call there ended during the outage" },
	{ "waits_for_event", .rows = "*", "stranded", .sample = "cti*-frozen-connected",
	  .says = "moved on only when a new caller arrived" },
	{ "keeps_promises", .rows = "lost-request", "lost-capacity",
	  .sample = "lost-request,cti*-killed-connected",
	  .says = "request to send a call there failed" },
	{ "keeps_lost_calls", .rows = "callm*", "lost-capacity", .sample = "c*-killed-connected",
	  .says = "The last call there was lost with its CallManager" },
};

START_TEST(a_row_fails_if_and_only_if_callers_suffer)
{
	const struct example e = call_center(examples[_i]);

	check_example(&e, CROWDED);
}
END_TEST

static const char *const clusters[] = { ENOUGH, FEW, NONE };

START_TEST(the_healthy_run_learns_the_agents_and_the_queue_with_any_number_of_phones)
{
	const struct example e = call_center((struct example){ "plain", .cluster = clusters[_i] });
	char *profile;

	run_drill(&e, "callmanager-killed-idle");
	profile = drill_profile(&drill);
	ck_assert_msg(strstr(profile, "Callers end up with agents, 3 at once. It queues "), "%s",
		      profile);
	ck_assert_msg(_i || strstr(profile, "It queues 4 more."), "%s", profile);
	ck_assert_int_eq(drill.added.n > 0, _i > 0);
	ck_assert_uint_eq(drill.others_n, 0);
	ck_assert_uint_eq(drill_count(&drill, "passed"), 1);
	free(profile);
}
END_TEST

START_TEST(cal_05_a_fault_finds_callers_at_every_stage)
{
	const struct example e = call_center((struct example){ .behavior = "plain" });

	run_drill(&e, "c*-killed-connected");
	ck_assert_int_eq(drill_number(&drill.rows[0], "calls_lost"), 6);
	ck_assert_int_eq(drill_number(&drill.rows[1], "calls_lost"), 0);
	for (size_t i = 0; i < 2; i++) {
		char *stages = json_dumps(drill_finding(&drill.rows[i], "stages"), JSON_COMPACT);

		ck_assert_str_eq(stages, "{\"queued\":3,\"ringing\":1,\"talking\":1,\"held\":1}");
		free(stages);
	}
}
END_TEST

START_TEST(phones_that_are_only_monitored_are_not_called)
{
	const struct example e = {
		.behavior = "devices = { 'CTIP_6001', 'CTIP_6002', 'SEP000000000001' }"
	};
	json_t *unchecked;
	char *text;

	run_drill(&e, "callmanager-killed-idle");
	ck_assert_uint_eq(drill.others_n, 1);
	ck_assert_str_eq(drill.others->number, "6002");
	unchecked = drill_unchecked(&drill);
	text = json_dumps(unchecked, 0);
	ck_assert_msg(!strstr(text, "1001"), "%s", text);
	free(text);
	json_decref(unchecked);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		EACH(a_row_fails_if_and_only_if_callers_suffer, examples),
		EACH(the_healthy_run_learns_the_agents_and_the_queue_with_any_number_of_phones,
		     clusters),
		SUITE_CASE_WITH(cal_05_a_fault_finds_callers_at_every_stage, scenario_set_up,
				drill_tear_down),
		SUITE_CASE_WITH(phones_that_are_only_monitored_are_not_called, scenario_set_up,
				drill_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_drill_queue", cases, COUNT(cases));
}
