/* Exploration: a seed means the same life each time; a known mistake is found, and shrinks to a
 * scenario that fails in the same way. */
#include "callmanager/call/leg.h"
#include "sim/verify/explore/explore_private.h"
#include "tests/lib/suite.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/mutant.h"
#include "sim/verify/explore/shrink.h"
#include "sim/script/script.h"

#define SEEDS 40

static struct plan plan, again;
static struct watch_coverage coverage;

static void draw(struct plan *p, uint64_t seed)
{
	struct sim_error err = { 0 };

	ck_assert_msg(plan_draw(p, seed, &err) == 0, "seed %llu: %s", (unsigned long long)seed,
		      err.text);
}

START_TEST(a_seed_is_the_same_life_each_time_looked_at_or_not)
{
	/* In the last one programs are asked at their doors. */
	static const uint64_t seeds[] = { 1, 2, 3, 4, 5, 6, 7, 8, 1018 };

	for (size_t i = 0; i < sizeof(seeds) / sizeof(seeds[0]); i++) {
		struct trial first = { .plan = &plan };
		struct trial second = { .plan = &again, .coverage = &coverage };

		draw(&plan, seeds[i]);
		draw(&again, seeds[i]);
		ck_assert_str_eq(plan.source, again.source);
		ck_assert_uint_eq(plan.steps_n, again.steps_n);
		trial_run(&first);
		trial_run(&second);
		ck_assert_uint_eq(first.hash, second.hash);
		ck_assert_uint_eq(first.signals, second.signals);
		plan_free(&plan);
		plan_free(&again);
	}
}
END_TEST

/* Verbs that were done, by their place in the table. */
static bool done[300];

static void count_done(const struct plan *p, const bool *failed)
{
	const struct sim_verb *verbs;

	sim_verbs(&verbs);
	for (size_t i = 0; i < p->steps_n; i++)
		if (!failed[i])
			done[p->steps[i].verb - verbs] = true;
}

/* NULL if every kind of fault has been injected. */
static const char *missing_fault(void)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (size_t i = 0; i < n; i++)
		if (!done[i] && (verbs[i].where & SIM_FAULT || !strcmp(verbs[i].name, "at") ||
				 !strcmp(verbs[i].name, "crash_at")))
			return verbs[i].name;
	return NULL;
}

static bool has_verb(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->steps_n; i++)
		if (!strcmp(p->steps[i].verb->name, name))
			return true;
	return false;
}

START_TEST(no_seed_of_the_first_breaks_a_rule_and_each_fault_there_is_strikes)
{
	for (uint64_t seed = 1; seed <= SEEDS || (missing_fault() && seed <= 50 * SEEDS); seed++) {
		bool failed[PLAN_STEPS_MAX] = { false };
		struct trial t = { .plan = &plan, .failed = failed };

		draw(&plan, seed);
		if (seed > SEEDS && !has_verb(&plan, missing_fault())) {
			plan_free(&plan);
			continue;
		}
		trial_run(&t);
		ck_assert_msg(!t.breach.broken, "seed %llu: %s: %s", (unsigned long long)seed,
			      watch_rule_clause(t.breach.rule), t.breach.text);
		count_done(&plan, failed);
		plan_free(&plan);
	}
	ck_assert_msg(!missing_fault(), "no seed did %s", missing_fault());
}
END_TEST

/* Independent random steps reach neither of these in thousands of seeds. */
START_TEST(races_interrupt_transfers_and_the_release_of_a_call)
{
	const uint8_t *const locked = coverage.rows[0][CM_LINE_CDPC][LEG_TRANSFER_REQUEST];
	const uint8_t *const released = coverage.rows[0][CM_LINE_CDPC][LEG_RELEASE_REQUEST];
	bool reached = false;

	for (uint64_t seed = 1; seed <= 1000 && !reached; seed++) {
		struct trial t = { .plan = &plan, .coverage = &coverage };

		draw(&plan, seed);
		if (strstr(plan.source, "Maximum Hold Duration Timer"))
			trial_run(&t);
		plan_free(&plan);
		ck_assert_msg(!t.breach.broken, "seed %llu: %s", (unsigned long long)seed,
			      t.breach.text);
		reached = locked[SIG_CcHoldInd] && released[SIG_CtiLineCallRedirectReq];
	}
	ck_assert(reached);
}
END_TEST

START_TEST(the_first_seeds_check_the_state_of_all_programs_and_call_the_open_lines)
{
	static const enum watch_rule rules[] = {
		WATCH_TRUE_CAUSE,    WATCH_EVENT_NAMES,	  WATCH_PROVIDER_LOST, WATCH_HEARTBEATS,
		WATCH_REST_OPENS,    WATCH_REST_SETTINGS, WATCH_PROOF_OFFERED, WATCH_PROOF_MEDIA,
		WATCH_SIGNAL_FIELDS, WATCH_PEERS,	  WATCH_FRESH,	       WATCH_SIGNAL_ASKED,
		WATCH_VIEW,	     WATCH_EVENT_ONCE,	  WATCH_EVENT_DUE,     WATCH_SCREEN,
		WATCH_REFUSAL
	};

	for (uint64_t seed = 1; seed <= 20; seed++) {
		struct trial t = { .plan = &plan, .coverage = &coverage };

		draw(&plan, seed);
		trial_run(&t);
		plan_free(&plan);
	}
	for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++)
		ck_assert_msg(coverage.reached[rules[i]], "%s", watch_rule_def(rules[i])->name);
}
END_TEST

static uint64_t hash_of_variation(uint64_t seed, bool vary)
{
	struct trial t = { .plan = &plan };
	struct prng dice;

	draw(&plan, seed);
	prng_key(&dice, seed, "test", "variations");
	for (int i = 0; vary && i < 3; i++)
		plan_vary(&plan, plan.steps_n / 2 + 1, &dice);
	trial_run(&t);
	ck_assert_msg(!t.breach.broken, "seed %llu: %s", (unsigned long long)seed, t.breach.text);
	plan_free(&plan);
	return t.hash;
}

START_TEST(a_variation_of_a_seed_is_another_run_and_is_reproducible)
{
	for (uint64_t seed = 1, n = 0; n < 4; seed++) {
		uint64_t varied;

		if (plan_seed_model(seed)) /* its steps cannot be varied */
			continue;
		n++;
		varied = hash_of_variation(seed, true);
		ck_assert_uint_eq(hash_of_variation(seed, true), varied);
		ck_assert_uint_ne(hash_of_variation(seed, false), varied);
	}
}
END_TEST

static bool fails(uint64_t seed, struct mutant_set mutants, struct watch_breach *breach)
{
	struct trial t = { .plan = &plan, .mutants = mutants };

	draw(&plan, seed);
	trial_run(&t);
	*breach = t.breach;
	if (!t.breach.broken)
		plan_free(&plan);
	return t.breach.broken;
}

/* Its verdict on the virtual host. */
static enum sim_exit run_scenario(const char *path, struct mutant_set mutants, uint64_t *hash)
{
	const struct sim_run_options o = {
		.seed = 1, .speed = 1, .mutants = mutants, .quiet = true
	};
	struct sim_run *run = calloc(1, sizeof(*run));
	enum sim_exit verdict;
	char seed[40];
	const char *at;

	ck_assert_ptr_nonnull(run);
	sim_scenario_run(run, path, &o);
	verdict = run->verdict;
	snprintf(seed, sizeof(seed), " --seed %llu", (unsigned long long)plan.seed);
	at = strstr(run->repeat, seed);
	ck_assert_msg(at && (!at[strlen(seed)] || at[strlen(seed)] == ' '), "'%s' has no%s",
		      run->repeat, seed);
	*hash = run->trace_hash;
	sim_run_free(run);
	free(run);
	return verdict;
}

#define MISTAKE mutants_only(MUTANT_NO_OOS_BEFORE_IS)
static char place[] = "/tmp/explore-XXXXXX";
static char base[100], scenario[110], command[400];
static size_t steps_n;

/* A seed that finds the mistake has left its scenario and bundle. */
static void leave(void)
{
	static _Atomic bool unsaved;
	struct watch_breach breach = { 0 };
	uint64_t seed = 1;

	ck_assert_ptr_nonnull(mkdtemp(place));
	snprintf(base, sizeof(base), "%s/breach", place);
	snprintf(scenario, sizeof(scenario), "%s.lua", base);
	for (; seed <= SEEDS; seed++) {
		if (!fails(seed, MISTAKE, &breach))
			continue;
		if (!strcmp(watch_rule_clause(breach.rule), "CMF-06"))
			break;
		plan_free(&plan); /* it has violated another invariant first */
	}
	ck_assert_uint_le(seed, SEEDS);
	steps_n = plan.steps_n;
	ck_assert(explore_leave(&plan, &breach, MISTAKE, true, base, &unsaved));
}

static void clear(void)
{
	plan_free(&plan);
	snprintf(command, sizeof(command), "rm -rf '%s'", place);
	ck_assert_int_eq(system(command), 0);
	snprintf(place, sizeof(place), "/tmp/explore-XXXXXX");
}

START_TEST(a_known_mistake_is_found_and_shrinks_to_a_scenario_that_fails)
{
	uint64_t hash, second;

	ck_assert_uint_lt(plan.steps_n, steps_n);
	ck_assert_int_eq(run_scenario(scenario, MISTAKE, &hash), SIM_FAILED);
	ck_assert_int_eq(run_scenario(scenario, MISTAKE, &second), SIM_FAILED);
	ck_assert_uint_eq(hash, second);
	ck_assert_int_eq(run_scenario(scenario, MUTANTS_NONE, &hash), SIM_PASSED);
}
END_TEST

START_TEST(a_shrunk_scenario_has_a_small_cluster_and_the_same_each_time)
{
	struct watch_breach breach;
	struct trial t = { .plan = &again, .mutants = MISTAKE };

	draw(&again, plan.seed);
	ck_assert_uint_lt(plan.topology->devices_n, again.topology->devices_n);
	ck_assert_uint_le(plan.apps_n, again.apps_n);
	ck_assert_uint_lt(strlen(plan.source), strlen(again.source) / 2);
	trial_run(&t);
	breach = t.breach;
	shrink_plan(&again, breach.rule, MISTAKE);
	ck_assert_str_eq(again.source, plan.source);
	ck_assert_uint_eq(again.steps_n, plan.steps_n);
	plan_free(&again);
}
END_TEST

START_TEST(the_waits_of_a_shrunk_scenario_are_short_and_round)
{
	int64_t sum = 0;

	for (size_t i = 0; i < plan.steps_n; i++) {
		sum += plan.steps[i].after_ns;
		ck_assert_int_eq(plan.steps[i].after_ns % 1000000, 0);
	}
	ck_assert_int_le(sum, 30000000000LL);
}
END_TEST

START_TEST(the_bundle_of_a_breach_is_repeated_with_the_same_trace)
{
	const char *build = getenv("REHOME_BUILD");

	snprintf(command, sizeof(command), "%s/rehome replay %s >/dev/null",
		 build ? build : "build", base);
	ck_assert_int_eq(system(command), 0);
	snprintf(command, sizeof(command), "%s/pending.txt", base);
	ck_assert_int_eq(access(command, R_OK), 0);
}
END_TEST

START_TEST(the_scenarios_of_fixed_bugs_pass)
{
	const char *build = getenv("REHOME_BUILD");

	snprintf(command, sizeof(command), "%s/rehome run tests/cluster/explored --no-report >&2",
		 build ? build : "build");
	ck_assert_int_eq(system(command), 0);
}
END_TEST

START_TEST(the_scenarios_of_fixed_bugs_pass_with_another_order_of_events)
{
	const struct sim_run_options o = { .seed = 2, .speed = 1, .quiet = true };
	static struct sim_run run;
	glob_t found;

	ck_assert_int_eq(glob("tests/cluster/explored/*.lua", 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		sim_scenario_run(&run, found.gl_pathv[i], &o);
		ck_assert_msg(run.verdict == SIM_PASSED, "%s", run.err.text);
		sim_run_free(&run);
	}
	globfree(&found);
}
END_TEST

START_TEST(the_proof_allows_late_heartbeats_on_a_busy_machine)
{
	const char *build = getenv("REHOME_BUILD");

	snprintf(command, sizeof(command),
		 "%s/rehome run tests/cluster/explored/forward-cancelled-before-failover.lua "
		 "--busy 100ms --no-report >&2",
		 build ? build : "build");
	ck_assert_int_eq(system(command), 0);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_seed_is_the_same_life_each_time_looked_at_or_not),
		SUITE_CASE(no_seed_of_the_first_breaks_a_rule_and_each_fault_there_is_strikes),
		SUITE_CASE(races_interrupt_transfers_and_the_release_of_a_call),
		SUITE_CASE(the_first_seeds_check_the_state_of_all_programs_and_call_the_open_lines),
		SUITE_CASE(a_variation_of_a_seed_is_another_run_and_is_reproducible),
		SUITE_CASE(the_scenarios_of_fixed_bugs_pass),
		SUITE_CASE(the_scenarios_of_fixed_bugs_pass_with_another_order_of_events),
		SUITE_CASE(the_proof_allows_late_heartbeats_on_a_busy_machine),
		SUITE_CASE_WITH(a_known_mistake_is_found_and_shrinks_to_a_scenario_that_fails,
				leave, clear),
		SUITE_STRESS(a_shrunk_scenario_has_a_small_cluster_and_the_same_each_time, leave,
			     clear),
		SUITE_STRESS(the_waits_of_a_shrunk_scenario_are_short_and_round, leave, clear),
		SUITE_CASE_WITH(the_bundle_of_a_breach_is_repeated_with_the_same_trace, leave,
				clear),
	};

	return suite_main(argc, argv, "cluster/test_explore", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
