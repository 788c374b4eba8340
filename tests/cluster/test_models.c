/* Seeds that are checked against a model: they pass, and each of their invariants can fail. */
#include "sim/verify/explore/explore_private.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/mutant.h"
#include "sim/verify/explore/shrink.h"

static struct plan plan;

/* Draws the next seed after *seed that has the model. */
static void draw_next(uint64_t *seed, enum plan_model model)
{
	struct sim_error err = { 0 };

	while (plan_seed_model(++*seed) != model)
		;
	plan_free(&plan);
	ck_assert_msg(plan_draw(&plan, *seed, &err) == 0, "%s", err.text);
}

static struct watch_breach run(struct mutant_set mutants)
{
	struct trial t = { .plan = &plan, .mutants = mutants };

	trial_run(&t);
	return t.breach;
}

START_TEST(the_cluster_behaves_as_each_model_predicts)
{
	for (enum plan_model model = PLAN_ROUTING; model < PLAN_MODELS; model++)
		for (uint64_t seed = 0, n = 0; n < 4; n++) {
			struct watch_breach breach;

			draw_next(&seed, model);
			ck_assert_uint_lt(plan.steps_n, PLAN_STEPS_MAX);
			breach = run(MUTANTS_NONE);
			ck_assert_msg(!breach.broken, "seed %llu: %s", (unsigned long long)seed,
				      breach.text);
		}
	plan_free(&plan);
}
END_TEST

/* An action that does nothing, and the invariant that must notice. */
static const struct omission {
	enum plan_model model;
	enum watch_rule rule;
	const char *verb;
} omissions[] = {
	{ PLAN_ROUTING, WATCH_TRUNK_STATUS, "start" },
	{ PLAN_ROUTING, WATCH_TRUNK_CALLED, "call" },
	{ PLAN_ROUTING, WATCH_ROUTED, "call" },
	{ PLAN_TRUNK_CALLS, WATCH_TRUNK_IN_CALL, "send_invite" },
	{ PLAN_REQUESTS, WATCH_REGISTERS, "send_sip" },
	{ PLAN_REGISTRATION, WATCH_BINDING_ENDS, "heal" },
	{ PLAN_REGISTRATION, WATCH_BEST_SERVES, "start_outside" },
	{ PLAN_REGISTRATION, WATCH_TAKES_OVER, "freeze" },
	{ PLAN_REGISTRATION, WATCH_PHONE_CALLED, "call" },
	{ PLAN_PROVIDER, WATCH_FAILS_OVER, "kill" },
	{ PLAN_PROVIDER, WATCH_PROVIDER_OPENS, "provider_open" },
	{ PLAN_DEVICE, WATCH_DEVICE_MOVES, "reset" },
	{ PLAN_POWER, WATCH_STARTS, "start_outside" },
	{ PLAN_POWER, WATCH_CODE_YELLOW, "relieve" },
	{ PLAN_REPLICATION, WATCH_REPLICATED, "call" },
	{ PLAN_WAN, WATCH_WAN_FOLLOWS, "call" },
	{ PLAN_PHONES, WATCH_PHONE_MOVES, "term" },
	{ PLAN_PHONES, WATCH_PHONE_ADMITTED, "plug" },
	{ PLAN_PHONES, WATCH_SRST_SERVES, "answer" },
	{ PLAN_HUNTING, WATCH_HUNT_ORDER, "answer" },
	{ PLAN_HUNTING, WATCH_HUNT_ENDS, "call" },
};

/* The step of that action that directly precedes a prediction of an event, or NULL. */
static struct plan_step *find_action(const struct omission *o)
{
	for (struct plan_step *s = plan.steps; s + 1 < plan.steps + plan.steps_n; s++)
		if (!strcmp(s->verb->name, o->verb) &&
		    !strcmp(s[1].args[0], watch_rule_def(o->rule)->name) &&
		    strncmp(s[1].args[1], "maybe ", 6) != 0 &&
		    strcmp(s[1].args[1], "nothing else") != 0)
			return s;
	return NULL;
}

static struct watch_breach omit(const struct omission *o)
{
	struct plan_step *action = NULL;

	for (uint64_t seed = 0; !action; action = find_action(o)) {
		ck_assert_msg(seed < 2000, "no seed has %s before %s", o->verb,
			      watch_rule_def(o->rule)->name);
		draw_next(&seed, o->model);
	}
	action[1].after_ns += action->after_ns;
	plan.steps_n--;
	memmove(action, action + 1, (size_t)(plan.steps + plan.steps_n - action) * sizeof(*action));
	return run(MUTANTS_NONE);
}

START_TEST(each_invariant_notices_an_event_that_does_not_happen)
{
	for (size_t i = 0; i < sizeof(omissions) / sizeof(omissions[0]); i++) {
		const struct watch_breach breach = omit(&omissions[i]);

		ck_assert_msg(breach.broken && breach.rule == omissions[i].rule, "%s: %s",
			      watch_rule_def(omissions[i].rule)->name, breach.text);
	}
	plan_free(&plan);
}
END_TEST

START_TEST(hnt_06_the_model_notices_a_hunt_that_does_not_move_on)
{
	struct watch_breach breach = { 0 };

	for (uint64_t seed = 0, n = 0; n < 4 && !breach.broken; n++) {
		draw_next(&seed, PLAN_HUNTING);
		breach = run(mutants_only(MUTANT_HUNT_RINGS_ON));
	}
	ck_assert_msg(breach.rule == WATCH_HUNT_ORDER || breach.rule == WATCH_HUNT_ENDS, "%s",
		      breach.text);
	plan_free(&plan);
}
END_TEST

/* Two looks each find a leg just as its turn ends, and a restart gives both legs the same pid. */
START_TEST(hnt_06_a_leg_is_not_confused_with_one_before_a_restart)
{
	uint64_t seed = 42008560 - 1;
	struct watch_breach breach;

	draw_next(&seed, PLAN_HUNTING);
	ck_assert_uint_eq(seed, 42008560);
	breach = run(MUTANTS_NONE);
	ck_assert_msg(!breach.broken, "%s", breach.text);
	plan_free(&plan);
}
END_TEST

START_TEST(phn_10_phones_register_again_as_predicted_and_keep_their_intervals)
{
	static struct watch_coverage coverage;
	uint64_t seed = 0;

	for (unsigned n = 0; n < 4; n++) {
		struct trial t = { .plan = &plan, .coverage = &coverage };

		draw_next(&seed, PLAN_PHONES);
		trial_run(&t);
		ck_assert_msg(!t.breach.broken, "%s", t.breach.text);
	}
	ck_assert_uint_gt(coverage.reached[WATCH_PHONE_ADMITTED], 50);
	ck_assert_uint_gt(coverage.reached[WATCH_PHONE_INTERVALS], 50);
	ck_assert_uint_gt(coverage.reached[WATCH_PHONE_STATE], 50);
	plan_free(&plan);
}
END_TEST

START_TEST(phn_11_a_phone_is_rejected_until_the_database_is_unlocked)
{
	const struct watch_breach breach =
		omit(&(struct omission){ PLAN_PHONES, WATCH_PHONE_ADMITTED, "unlock_database" });

	ck_assert_msg(breach.broken && strstr(breach.text, "databaseTimeout"), "%s", breach.text);
	plan_free(&plan);
}
END_TEST

static void expect_failure(const char *scenario, const char *text)
{
	struct sim_run *result = scenario_run(scenario, 1);

	ck_assert_int_eq(result->verdict, SIM_FAILED);
	ck_assert_msg(strstr(result->err.text, text), "%s", result->err.text);
	scenario_done(result);
}

START_TEST(the_scenario_of_a_violated_prediction_fails_in_the_same_way)
{
	const struct watch_breach breach = omit(&omissions[2]);
	char *scenario;
	size_t size;
	FILE *f = open_memstream(&scenario, &size);

	shrink_plan(&plan, breach.rule, MUTANTS_NONE);
	shrink_write(&plan, &breach, true, f);
	fclose(f);
	expect_failure(scenario, breach.text);
	free(scenario);
	plan_free(&plan);
}
END_TEST

START_TEST(a_statement_of_a_model_cannot_open_a_file)
{
	static const char *const statements[] = { "attach 'written.db' as w",
						  "vacuum into 'written.db'" };

	for (size_t i = 0; i < sizeof(statements) / sizeof(statements[0]); i++) {
		char text[200];

		snprintf(text, sizeof(text),
			 "local c = cluster 'three-nodes'\nc:predicted('ROUTED', \"sqlite %s\")\n",
			 statements[i]);
		struct sim_run *result = scenario_run(text, 1);

		ck_assert_msg(strstr(result->err.text, "cannot execute"), "%s", result->err.text);
		ck_assert_int_ne(access("written.db", F_OK), 0);
		scenario_done(result);
	}
}
END_TEST

START_TEST(an_event_that_was_not_predicted_is_a_violation)
{
	expect_failure("local c = cluster 'sip-lab'\n"
		       "local o = c:outside '2001'\n"
		       "advance '1s'\n"
		       "c:predicted('REGISTERS', 'always * responds *|maybe * Device*')\n"
		       "o:send_sip 'REGISTER 2001 user=2001 password=wrong'\n"
		       "advance '500ms'\n"
		       "c:predicted('REGISTERS', 'ccm1 responds 403*|nothing else')\n"
		       "c:rest()\n",
		       "EndPointTransientConnection");
}
END_TEST

START_TEST(watched_signals_and_alarms_and_counters_are_events)
{
	expect_failure(
		"local c = cluster 'sip-lab'\n"
		"c:predicted('REGISTERS', 'watch only|clock|watch DeviceRegistered DeviceName "
		"Nothing')\n"
		"local o = c:outside '2001'\n"
		"c:predicted('REGISTERS', 'ccm1:callmanager DeviceRegistered at * ms: SEP*2001 "
		"-')\n"
		"c:predicted('REGISTERS', 'watch SdlLinkOutOfService node|clock')\n"
		"c:predicted('REGISTERS', 'count ccm1:callmanager CallsActive CallsAttempted')\n"
		"c:predicted('REGISTERS', 'ccm1:callmanager CallsActive=0 CallsAttempted=0')\n"
		"advance '300ms'\n"
		"c:predicted('REGISTERS', 'maybe * DeviceRegistered *')\n"
		"c:kill 'ccm2:callmanager'\n"
		"advance '10ms'\n"
		"c:predicted('REGISTERS', 'maybe * DeviceRegistered *|nothing else')\n"
		"c:rest()\n",
		"SdlLinkOutOfService at 300 ms: 2");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_cluster_behaves_as_each_model_predicts),
		SUITE_CASE(each_invariant_notices_an_event_that_does_not_happen),
		SUITE_CASE(phn_10_phones_register_again_as_predicted_and_keep_their_intervals),
		SUITE_CASE(phn_11_a_phone_is_rejected_until_the_database_is_unlocked),
		SUITE_CASE(hnt_06_the_model_notices_a_hunt_that_does_not_move_on),
		SUITE_CASE(hnt_06_a_leg_is_not_confused_with_one_before_a_restart),
		SUITE_CASE_WITH(the_scenario_of_a_violated_prediction_fails_in_the_same_way,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(a_statement_of_a_model_cannot_open_a_file, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(an_event_that_was_not_predicted_is_a_violation, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(watched_signals_and_alarms_and_counters_are_events, scenario_set_up,
				scenario_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_models", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
