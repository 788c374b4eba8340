/* Real audio over real sockets: an application of the user's own, the commands, and the replay. */
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/data.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define HERE "tests/e2e/audio"

static void echo_in(const char *mode)
{
	struct sim_error err;
	char *body = sim_data_file(HERE "/echo.lua", "scenario", &err), *text;
	char here[PATH_MAX];

	ck_assert_msg(body && realpath(HERE, here), "run the test from the source tree");
	ck_assert_int_gt(asprintf(&text, "local MODE, HERE = '%s', [[%s]] %s", mode, here, body),
			 0);
	rehome_write("echo.lua", text);
	free(text);
	free(body);
	ck_assert_msg(rehome_run("run %s/echo.lua --host=real --allow-spawn "
				 "--retry-unknown 3 "
				 "--report %s/r",
				 rehome_place, rehome_place) == 0,
		      "%.4000s", rehome_output);
	ck_assert_msg(rehome_run("replay %s/r/echo-real-1", rehome_place) == 0, "%.4000s",
		      rehome_output);
}

START_TEST(med_01_cal_02_an_application_gets_rtp_at_its_own_address_and_the_run_replays)
{
	echo_in("static");
}
END_TEST

START_TEST(med_03_cal_02_an_application_gets_a_law_at_the_address_that_it_gives_for_a_call)
{
	echo_in("dynamic");
}
END_TEST

START_TEST(paths_are_relative_to_the_command_and_errors_name_the_file)
{
	rehome_write("notes.txt", "not a sound");
	rehome_script("", "$program phone 1001 record 'a b.wav'\n"
			  "$program phone 1001 record\n"
			  "test \"$(head -c 4 'a b.wav')\" = RIFF\n");
	ck_assert_int_ne(rehome_run("phone 1001 play '%s/a b.wav'", rehome_place), 0);
	rehome_says("a b.wav contains no audio");
	ck_assert_int_ne(rehome_run("phone 1001 record %s/notes.txt", rehome_place), 0);
	rehome_says("notes.txt exists and is not a WAV file");
	ck_assert_int_eq(rehome_run("phone 1001 play --tone 5000"), 2);
	rehome_says("100 to 3400 Hz");
	ck_assert_int_eq(rehome_run("phone 1001 audio"), 0);
	rehome_says("no RTP stream is open");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(
			med_01_cal_02_an_application_gets_rtp_at_its_own_address_and_the_run_replays,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(
			med_03_cal_02_an_application_gets_a_law_at_the_address_that_it_gives_for_a_call,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(paths_are_relative_to_the_command_and_errors_name_the_file,
				rehome_set_up_cluster, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_audio", cases, sizeof(cases) / sizeof(cases[0]));
}
