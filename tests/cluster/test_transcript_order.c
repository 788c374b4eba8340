/* A transcript still passes when busy programs change the order and the times of its signals. */
#include <stdio.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "common/base/prng.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define SEEDS	 8
#define COMMANDS 20

static const char *const beginnings[] = {
	"> cluster three-nodes\n"
	"> start-app ivr --ctimanagers ccm1,ccm2\n"
	"> app ivr open CTIP_6001\n"
	"> app ivr open CTIRP_5000\n",
	"> cluster sip-lab\n",
};

/* Thawing is absent: it begins a real race, after which the cluster takes different paths. */
static const char *const steps[] = {
	"> phone 1001 call 1002\n> phone 1002 answer\n",
	"> phone 1002 call 6001\n",
	"> phone 1001 hangup\n",
	"> phone 1002 hangup\n",
	"> phone 1001 hold\n> phone 1001 resume\n",
	"> kill ccm1\n",
	"> kill ccm2:callmanager\n",
	"> start ccm1\n",
	"> start ccm2\n",
	"> unplug 1002\n> advance 5s\n> plug 1002\n",
	"> status\n",
	"> status --json\n",
	"> status --effects\n",
	"> why 1001\n",
	"> why 1002 --json\n",
	"> why 1002 --from 1001\n",
	"> applications\n",
	"> settle 60s\n",
	"> advance 70s\n",
};

static void write_transcript(uint64_t seed)
{
	FILE *f = fopen(scenario_path, "we");
	struct prng prng;

	ck_assert_ptr_nonnull(f);
	prng_key(&prng, seed, "test", "transcript");
	fputs(beginnings[seed % 2], f);
	for (int i = 0; i < COMMANDS; i++)
		fputs(steps[prng_below(&prng, sizeof(steps) / sizeof(steps[0]))], f);
	fclose(f);
}

/* Returns the trace hash. */
static uint64_t passes(struct sim_run_options options)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	uint64_t hash;

	options.seed = 1;
	options.speed = 1;
	options.quiet = true;
	sim_scenario_run(run, scenario_path, &options);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	hash = run->trace_hash;
	scenario_done(run);
	return hash;
}

START_TEST(a_random_transcript_passes_with_another_order_of_signals)
{
	uint64_t hash;

	write_transcript((uint64_t)_i);
	hash = passes((struct sim_run_options){ .rewrite = true });
	ck_assert_uint_ne(passes((struct sim_run_options){ .busy_ms = 1 }), hash);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ "a_random_transcript_passes_with_another_order_of_signals",
		  a_random_transcript_passes_with_another_order_of_signals, scenario_set_up,
		  scenario_tear_down, .loop_to = SEEDS },
	};

	return suite_main(argc, argv, "cluster/test_transcript_order", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
