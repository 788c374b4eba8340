/* Pairs of faults, and the check of the services that follows each recovery. */
#include "sim/script/script.h"
#include "sim/verify/explore/explore_private.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct plan plan;

START_TEST(the_rotation_takes_each_cell_once)
{
	enum sim_fault_kind faults[FAULT_KINDS];
	const unsigned n = plan_subject_faults((enum plan_subject)_i, faults);
	bool seen[FAULT_KINDS][FAULT_KINDS] = { { false } };

	ck_assert_uint_ge(n, 4);
	for (unsigned turn = 5; turn < 5 + n * n; turn++) {
		const struct plan_cell cell = plan_cell_at((enum plan_subject)_i, turn);

		ck_assert(!seen[cell.first][cell.second]);
		seen[cell.first][cell.second] = true;
	}
}
END_TEST

static bool has_pairs_for(enum plan_subject subject)
{
	for (size_t i = 0; i < plan.steps_n; i++)
		if (plan.steps[i].cell.second && plan.steps[i].cell.subject == subject)
			return true;
	return false;
}

START_TEST(each_subject_has_a_history_that_fills_cells_and_checks_the_services)
{
	struct explore_shared *shared = checked_calloc(1, sizeof(*shared));
	bool failed[PLAN_STEPS_MAX] = { false };
	struct trial t = { .plan = &plan, .failed = failed, .coverage = &shared->coverage };
	struct sim_error err = { 0 };
	json_t *pairs;

	for (uint64_t seed = 2; !has_pairs_for((enum plan_subject)_i); seed += 2) {
		plan_free(&plan);
		ck_assert_uint_le(seed, 500);
		ck_assert_msg(plan_draw(&plan, seed, &err) == 0, "%s", err.text);
	}
	trial_run(&t);
	ck_assert_msg(!t.breach.broken, "seed %llu: %s", (unsigned long long)plan.seed,
		      t.breach.text);
	pairs = explore_count_cells(shared, &t);
	ck_assert_uint_gt(json_array_size(pairs), 0);
	ck_assert_uint_eq(json_array_size(pairs), shared->cells_filled);
	ck_assert_uint_gt(shared->coverage.reached[WATCH_SERVICE_WORKS], 0);
	json_decref(pairs);
	plan_free(&plan);
	free(shared);
}
END_TEST

static const struct {
	const char *steps, *failure;
} outages[] = {
	{ "c:fail_wan 'branch'", NULL },
	{ "c:restart 'branch:srst' c:kill 'ccm1'", NULL },
	/* The gateway works, but nobody in the telephone network takes a call. */
	{ "c:gateway('gw'):respond '34'", "to 911 is not offered" },
	{ "c:fail_wan 'branch' c:gateway('gw'):respond '34'", "to 911 is not offered" },
};

START_TEST(the_services_are_checked_while_the_faults_stay)
{
	const struct sim_run_options o = { .seed = 1, .speed = 20, .quiet = true };
	char path[] = "/tmp/history-XXXXXX.lua";
	FILE *f = fdopen(mkstemps(path, 4), "w");
	static struct sim_run run;

	ck_assert_ptr_nonnull(f);
	fprintf(f,
		"local c = cluster [[return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } },\n"
		"pools = { p = 'g' }, sites = { branch = { pools = { { 'p', srst = true } } } },\n"
		"phones = { { 'SEP000000001001', count = 2, dn = '1001', pool = 'p' } },\n"
		"gateways = { { 'gw', pool = 'p', protocol = 'H.323', srst_patterns = { '911' } } "
		"},\n"
		"route_patterns = { { '911', gateway = 'gw' } } }]]\n"
		"%s\nc:predicted('UP', 'faults stay') c:rest { prove = true }\n"
		"c:phone('1001'):wait_for_node('branch:srst', within '1ms')\n",
		outages[_i].steps);
	fclose(f);
	sim_scenario_run(&run, path, &o);
	unlink(path);
	ck_assert_msg(outages[_i].failure ? strstr(run.err.text, outages[_i].failure) != NULL
					  : run.verdict == SIM_PASSED,
		      "%s", run.err.text);
	sim_run_free(&run);
}
END_TEST

static void assert_services_work(const char *steps, const struct sim_run_options *o)
{
	char path[] = "/tmp/history-XXXXXX.lua";
	FILE *f = fdopen(mkstemps(path, 4), "w");
	static struct sim_run run;

	ck_assert_ptr_nonnull(f);
	fprintf(f, "%s\nc:predicted('SERVICE_WORKS', 'faults stay') c:rest { prove = true }\n",
		steps);
	fclose(f);
	sim_scenario_run(&run, path, o);
	unlink(path);
	ck_assert_msg(run.verdict == SIM_PASSED, "%s", run.err.text);
	sim_run_free(&run);
}

/* The check begins at the instant of the repair; the second time, with --busy. */
START_TEST(a_gateway_that_boots_is_not_expected_to_carry_calls)
{
	const struct sim_run_options o = {
		.seed = 1, .speed = 20, .quiet = true, .busy_ms = 100 * _i
	};

	assert_services_work(
		"local c = cluster [[return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } },\n"
		"pools = { p = 'g' }, phones = { { 'SEP000000000001', dn = '1001' } },\n"
		"gateways = { { 'gw', protocol = 'H.323' } } }]]\n"
		"c:unplug 'gw' c:plug 'gw'",
		&o);
}
END_TEST

/* The repair restarts the node's timer but not the gateway's, so the gateway leaves first. */
START_TEST(a_gateway_is_not_expected_to_carry_calls_while_two_nodes_have_it)
{
	const struct sim_run_options o = { .seed = 29796, .speed = 20, .quiet = true };

	assert_services_work("local c = cluster [[return { nodes = { 'ccm1', 'ccm2' },\n"
			     "groups = { g = { 'ccm2', 'ccm1' } }, pools = { p = 'g' },\n"
			     "sites = { branch = { pools = { { 'p' } } } },\n"
			     "phones = { { 'SEP000000000001', dn = '1001', pool = 'p' } },\n"
			     "gateways = { { 'gw', pool = 'p', protocol = 'MGCP' } },\n"
			     "route_patterns = { { '911', gateway = 'gw' } } }]]\n"
			     "c:fail_wan 'branch' advance '500ms' c:restore_wan 'branch'\n"
			     "c:cut('gw', 'ccm2:callmanager')",
			     &o);
}
END_TEST

/* Its first steps are two faults with their repairs, and the first is at a server in use. */
START_TEST(a_random_drill_begins_with_a_pair)
{
	static const struct sim_node nodes[] = {
		{ .name = "a", .callmanager = true, .ctimanager = true },
		{ .name = "b", .callmanager = true, .ctimanager = true }
	};
	unsigned again = 0, standby = 0;

	for (uint64_t seed = 1; seed <= 40; seed++) {
		const char *servers[2] = { NULL, NULL };

		plan_draw_outages(&plan, seed, (const struct sim_node *[]){ nodes, nodes + 1 }, 2,
				  (const unsigned[]){ 1, 1 }, "app:drill", 12);
		for (const struct plan_step *s = plan.steps; !servers[1]; s++) {
			const struct sim_fault_def *def = sim_fault_def(sim_verb_fault(s->verb));

			if (def->role == FAULT_BEGINS && strcmp(s->args[2], "0") != 0)
				servers[servers[0] != NULL] = s->args[def->target == FAULT_ON_PAIR];
		}
		ck_assert_int_eq(servers[0][0], 'b');
		ck_assert_str_eq(servers[0] + 1, servers[1] + 1);
		again += servers[1][0] == 'b';
		standby += servers[1][0] == 'a';
	}
	ck_assert(again && standby);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(the_rotation_takes_each_cell_once, 0, PAIR_SUBJECTS),
		SUITE_LOOP(each_subject_has_a_history_that_fills_cells_and_checks_the_services, 0,
			   PAIR_SUBJECTS),
		SUITE_LOOP(the_services_are_checked_while_the_faults_stay, 0,
			   sizeof(outages) / sizeof(outages[0])),
		SUITE_LOOP(a_gateway_that_boots_is_not_expected_to_carry_calls, 0, 2),
		SUITE_CASE(a_gateway_is_not_expected_to_carry_calls_while_two_nodes_have_it),
		SUITE_CASE(a_random_drill_begins_with_a_pair),
	};

	return suite_main(argc, argv, "cluster/test_history", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
