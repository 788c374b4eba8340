/* The files of call detail records in real time. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define RUN "run=$(\"$program\" cdr | sed -n 's|^The publisher.s files: \\(.*\\)/.*|\\1|p')\n"

START_TEST(a_lost_record_is_reported_and_a_kill_damages_no_file)
{
	rehome_write(
		"cdr.lua",
		"return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		"phones = { { 'SEP000000000001', count = 2, dn = '1001', pool = 'p' } },"
		"parameters = { ['CDR Enabled Flag'] = true,"
		"['CDR File Time Interval'] = 1440 } }");
	ck_assert_msg(rehome_run("up %s/cdr.lua --speed 10", rehome_place) == 0, "%s",
		      rehome_output);

	rehome_script(RUN, "touch \"$run/cdr\"\n"); /* in place of the folder */
	rehome_press(1, "call 8888");
	rehome_until(0, "cdr", "Records that ccm1 could not write: 1 (");
	rehome_until(0, "alarms", "CDRWriteFailed");
	rehome_script(RUN, "rm \"$run/cdr\"\n");

	rehome_press(2, "call 9999");
	rehome_until(0, "cdr", "1002     9999");
	ck_assert_int_eq(rehome_run("kill ccm1 callmanager"), 0);
	/* What a short write leaves behind. */
	rehome_script(
		RUN,
		"find \"$run/cdr\" -name '_cdr_*' -exec sh -c 'printf 1,1,torn >>\"$0\"' {} ';'\n");
	ck_assert_int_eq(rehome_run("start ccm1 callmanager"), 0);
	for (int i = 0; rehome_run("cdr") == 0 && rehome_said("Files on ccm1"); i++)
		rehome_pause(i);
	rehome_script(RUN, "\"$program\" cdr --csv >all.csv\n"
			   "[ \"$(wc -l <all.csv)\" = 3 ]\n"
			   "cmp all.csv \"$run\"/cdr_repository/cdr_StandAloneCluster_01_*_1\n"
			   "[ -z \"$(ls \"$run/cdr\")\" ]\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_lost_record_is_reported_and_a_kill_damages_no_file, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_cdr", cases, sizeof(cases) / sizeof(cases[0]));
}
