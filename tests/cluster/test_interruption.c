/* Each kind of recovery is interrupted at its signals, under all invariants. The test takes a sample
 * of the cases; REHOME_INTERRUPT_EVERY=1 runs all of them. */
#include "sim/verify/explore/shrink.h"
#include "tests/lib/short_timers.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MS_NS  INT64_C(1000000)
#define SAMPLE 12 /* cases of each recovery */

static const char topology[] =
	"return {\n"
	"\tnodes = { \"ccm1\", \"ccm2\", \"ccm3\" },\n"
	"\tgroups = { g = { \"ccm1\", \"ccm2\", \"ccm3\" } },\n"
	"\tpools = { p = \"g\" },\n"
	"\tphones = { { \"SEP000000000001\", dn = \"1001\" },\n"
	"\t\t{ \"SEP000000000002\", dn = \"1002\", sip = true, model = 8845 } },\n"
	"\tports = { { \"CTIP_6001\", dn = \"6001\" } },\n"
	"\tusers = { user1 = { password = \"secret\", groups = { \"Standard CTI Enabled\" },\n"
	"\t\tdevices = { \"SEP000000000001\", \"CTIP_6001\" } } },\n"
	"\tparameters = { %s },\n"
	"}\n";

/* Only the signals after the last step are interrupted. */
static const struct recovery {
	const char *steps[4][2];
	uint16_t signals[2]; /* that must be among them */
	bool default_timers;
	int64_t wait_ms; /* at speed 10; a phone returns only at its next poll */
} recoveries[] = {
	{ .steps = { { "kill", "ccm1:callmanager" } },
	  .signals = { SIG_CtiLineOpenLineRes, SIG_StationRegisterAck } },
	{ .steps = { { "kill", "ccm1:callmanager" }, { "start", "ccm1:callmanager" } },
	  .signals = { SIG_CtiDeviceRehomeReq, SIG_StationRegisterTokenAck },
	  .wait_ms = 6500 },
	{ .steps = { { "kill", "ccm1:callmanager" },
		     { "kill", "ccm2:callmanager" },
		     { "start", "ccm2:callmanager" },
		     { "start", "ccm1:callmanager" } },
	  .signals = { SIG_CtiDeviceRehomeReq, SIG_SipTokenAccepted },
	  .wait_ms = 12500 },
	{ .steps = { { "kill", "ccm1:ctimanager" } },
	  .signals = { SIG_ProviderOpen, SIG_LineInService } },
	{ .steps = { { "kill", "ccm1" } }, .signals = { SIG_ProviderOpen, SIG_SipRegisterOk } },
	{ .steps = { { "freeze", "ccm1:callmanager" }, { "thaw", "ccm1:callmanager" } },
	  .signals = { SIG_SdlLinkInService, SIG_CtiDeviceRehomeReq } },
	{ .steps = { { "kill", "ccm1:callmanager" }, { "start", "ccm1:callmanager" } },
	  .signals = { SIG_StationPollAck, SIG_StationRegisterTokenAck },
	  .default_timers = true,
	  .wait_ms = 15000 },
};

static struct plan plan, varied;
static struct sweep sweep;

static void add(enum sim_subject subject, const char *verb, const char *what, int64_t wait_ms)
{
	struct plan_step *s = &plan.steps[plan.steps_n++];

	s->verb = sim_verb(subject, verb);
	s->after_ns = wait_ms * MS_NS;
	snprintf(s->subject, sizeof(s->subject), "%s", subject == SIM_ON_APP ? "app1" : "");
	snprintf(s->args[0], sizeof(s->args[0]), "%s", what);
}

static void prepare(const struct recovery *r)
{
	struct sim_error err = { 0 };

	memset(&sweep, 0, sizeof(sweep));
	plan = (struct plan){ .seed = 1, .speed = 10, .apps_n = 1 };
	plan.apps[0] = (struct plan_app){ .name = "app1",
					  .user = "user1",
					  .managers = { "ccm1", "ccm2", "ccm3" },
					  .managers_n = 3,
					  .heartbeat_s = 30 };
	ck_assert_int_gt(
		asprintf(&plan.source, topology, r->default_timers ? "" : short_timers_lua), 0);
	ck_assert_msg(sim_topology_parse(&plan.topology, "test", plan.source, &err) == 0, "%s",
		      err.text);
	add(SIM_ON_APP, "open", "CTIP_6001", 500);
	add(SIM_ON_APP, "open", "SEP000000000001", 10);
	for (size_t i = 0; i < 4 && r->steps[i][0]; i++)
		add(SIM_ON_CLUSTER, r->steps[i][0], r->steps[i][1], 4000);
	plan.rest_ns = (r->wait_ms ? r->wait_ms : 100) * MS_NS;
}

static void assert_passes(const struct plan *p, struct sweep *recording)
{
	struct trial t = { .plan = p, .sweep = recording };

	trial_run(&t);
	if (t.breach.broken)
		shrink_write(p, &t.breach, true, stderr);
	ck_assert_msg(!t.breach.broken, "%s", t.breach.text);
}

static size_t first_point(uint16_t signal)
{
	size_t i = 0;

	while (i < sweep.points_n && (sweep.points[i].steps < plan.steps_n ||
				      (signal && sweep.points[i].signal != signal)))
		i++;
	ck_assert_msg(i < sweep.points_n, "no %s", signal_def(signal)->name);
	return i;
}

START_TEST(a_recovery_survives_a_fault_at_its_signals)
{
	const char *every = getenv("REHOME_INTERRUPT_EVERY");
	const char *offset = getenv("REHOME_TEST_OFFSET");
	size_t first, each, cases, stride;

	prepare(&recoveries[_i]);
	assert_passes(&plan, &sweep);
	first_point(recoveries[_i].signals[0]);
	first_point(recoveries[_i].signals[1]);
	first = first_point(SIG_NONE);
	each = (size_t)sweep.programs_n * SWEEP_FAULTS;
	cases = (sweep.points_n - first) * each;
	stride = every ? strtoul(every, NULL, 10) : (cases / SAMPLE) | 1;
	ck_assert_uint_gt(stride, 0);
	for (size_t i = offset ? strtoul(offset, NULL, 10) % stride : 0; i < cases; i += stride) {
		varied = plan;
		if (sweep_vary(&sweep, &varied, first + i / each,
			       (unsigned)(i % each / SWEEP_FAULTS),
			       (enum sweep_fault)(i % SWEEP_FAULTS)))
			assert_passes(&varied, NULL);
	}
	plan_free(&plan);
}
END_TEST

static char unmet[200];

static void note_unmet(struct sim_host *host)
{
	sim_host_unstruck(host, unmet, sizeof(unmet));
}

/* A program that kills itself keeps its crash point until it meets it. */
START_TEST(a_variation_meets_the_signal_that_was_recorded)
{
	struct prng dice;

	prepare(&recoveries[1]);
	assert_passes(&plan, &sweep);
	prng_key(&dice, 1, "test", "points");
	for (int i = 0; i < 6; i++) {
		const size_t point = sweep_draw(&sweep, &dice);
		struct trial t = { .plan = &varied, .over = note_unmet };

		varied = plan;
		ck_assert(sweep_vary(&sweep, &varied, point, sweep.points[point].program,
				     SWEEP_KILL));
		trial_run(&t);
		ck_assert_str_eq(unmet, "");
	}
	plan_free(&plan);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(a_recovery_survives_a_fault_at_its_signals, 0,
			   sizeof(recoveries) / sizeof(recoveries[0])),
		SUITE_CASE(a_variation_meets_the_signal_that_was_recorded),
	};

	return suite_main(argc, argv, "cluster/test_interruption", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
