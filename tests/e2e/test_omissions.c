/* Commands and bundles that omit entries say so. */
#include <stdio.h>

#include "sdl/record.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

START_TEST(a_running_cluster_reports_rotated_alarms_and_deleted_event_logs)
{
	rehome_script(
		"", "\"$program\" up --nodes 1 >out\n"
		    "dir=$(dirname \"$(find . -name alarms.log)\")\n"
		    "test \"$(\"$program\" alarms | grep -c deleted)\" = 0\n"
		    "echo old >\"$dir/alarms.log.1\"\n"
		    "head -c 4194304 /dev/zero | tr '\\0' x | fold -w 2000 >>\"$dir/alarms.log\"\n"
		    "echo >>\"$dir/alarms.log\"\n"
		    "for i in $(seq 17); do \"$program\" restart ccm1:ctimanager >out; done\n"
		    "\"$program\" alarms >out\n"
		    "head -n 1 out | grep -q 'older lines were deleted'\n"
		    "for form in json syslog; do\n"
		    "  \"$program\" alarms --$form >out 2>note\n"
		    "  grep -q 'older lines were deleted' note\n"
		    "  test \"$(grep -c 'older lines' out)\" = 0\n"
		    "done\n"
		    "\"$program\" trace >out 2>note\n"
		    "grep -q 'earlier starts were deleted; .*/deleted.log' note\n"
		    "\"$program\" report page.html >out\n"
		    "grep -q '\"deleted\":true' page.html\n");
}
END_TEST

/* The failovers raise more alarms than two rotated files hold. */
START_TEST(a_bundle_has_all_alarms_and_reports_deleted_event_logs)
{
	rehome_write(
		"s.lua",
		"local c = cluster [[ return { nodes = { 'ccm1', 'ccm2' },\n"
		"  groups = { g = { 'ccm1', 'ccm2' } }, pools = { p = 'g' },\n"
		"  ports = { { 'P1001', count = 300, dn = '1001' } },\n"
		"  users = { all = { application = true, password = 'all', groups = {\n"
		"  'Standard CTI Enabled', 'Standard CTI Allow Control of All Devices' } } } } ]]\n"
		"local app = c:app('all', { ctimanagers = { 'ccm2' } })\n"
		"local function all_at(node, m)\n"
		"  expect(app, 'LineInService', { node = node }, times(300), within '60s', "
		"from(m))\n"
		"  return mark()\n"
		"end\n"
		"local m = mark()\n"
		"for i = 1001, 1300 do app:open('P' .. i) end\n"
		"for _ = 1, 17 do\n"
		"  m = all_at('ccm1', m)\n"
		"  c:kill 'ccm1:callmanager'\n"
		"  m = all_at('ccm2', m)\n"
		"  c:start 'ccm1:callmanager'\n"
		"end\n");
	rehome_script("", "\"$program\" run s.lua --host=real --report r >out\n"
			  "cd r/s-*\n"
			  "test \"$(wc -c <alarms.log)\" -gt 8388608\n"
			  "head -n 1 alarms.log | grep -q '^%UC_'\n"
			  "test \"$(grep -c SDLLinkOOS alarms.log)\" -ge 17\n"
			  "grep -q 'ccm1-callmanager.1 was deleted' logs/deleted.log\n"
			  "grep -q '\"deleted\":true' report.html\n"
			  "\"$program\" replay . 2>&1 | grep -q 'earlier starts were deleted'\n");
}
END_TEST

START_TEST(the_events_of_an_application_report_a_wrapped_event_log)
{
	struct sdl_record *record;
	char path[PATH_MAX];

	ck_assert_int_eq(rehome_run("up --nodes 1"), 0);
	rehome_write("rehome/rehome/app-ivr.log", "");
	snprintf(path, sizeof(path), "%s/rehome/rehome/ivr-400.1.rec", rehome_place);
	record = sdl_record_create(path, 1 << 20);
	ck_assert_ptr_nonnull(record);
	for (int i = 0; i < 30000; i++)
		sdl_record_append(record, &(struct sdl_record_entry){ .kind = SDL_REC_INFO }, "x",
				  1);
	sdl_record_destroy(&record);
	ck_assert_int_eq(rehome_run("events ivr"), 0);
	rehome_says("older events may be missing");
}
END_TEST

/* The event log wraps between the two faults, and there are enough alarms for the second thread. */
START_TEST(the_report_of_a_large_run_is_small_and_has_all_faults)
{
	char text[4000] = "local N, SHORT_TIMERS = 2000, {}\n";
	FILE *f = fopen("sim/verify/bench/report.lua", "re");

	ck_assert(f && fread(text + strlen(text), 1, sizeof(text) - strlen(text) - 1, f) > 0);
	fclose(f);
	rehome_write("s.lua", text);
	rehome_script("", "\"$program\" run s.lua --record-size 32 --report r >out\n"
			  "cd r/s-*\n"
			  "test \"$(wc -c <report.html)\" -lt 3000000\n"
			  "grep -q '\"lost\":[1-9]' report.html\n"
			  "grep -q '\"devicesLeftOut\":1700' report.html\n"
			  "grep '^\"s\":' report.html | grep -q 'kill ccm1:callmanager'\n"
			  "test \"$(grep -c CtiLineInService alarms.log)\" = 6000\n"
			  "test \"$(grep -c '^<190>.*CtiLineInService' alarms.syslog)\" = 6000\n"
			  "\"$program\" ladder . --svg l.svg 2>note >out\n"
			  "grep -q 'omits some devices' note\n");
}
END_TEST

START_TEST(the_ladder_reports_a_wrapped_event_log_but_events_txt_is_whole)
{
	rehome_write("s.lua",
		     "cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } },\n"
		     "  pools = { p = 'g' }, phones = { { 'SEP10000', count = 1000, dn = '10000' } "
		     "} } ]]\n"
		     "advance '1s'\n");
	rehome_script("", "\"$program\" run s.lua --record-size 1 --report r >out\n"
			  "test $(grep -c 'StationRegisterAck' r/*/events.txt) = 1000\n"
			  "\"$program\" ladder r/s-* --svg l.svg 2>note >out\n"
			  "grep -q 'omits some signals' note\n");
}
END_TEST

START_TEST(the_output_of_a_run_ends_with_a_note_at_its_limit)
{
	rehome_write("s.lua", "assert(cluster 'three-nodes')\n"
			      "for i = 1, 10000 do say(('x'):rep(1000)) end\n");
	rehome_script("", "\"$program\" run s.lua --no-report >out\n"
			  "test \"$(grep -c 'further output is omitted' out)\" = 1\n");
}
END_TEST

START_TEST(a_long_checklist_has_a_note_in_place_of_further_findings)
{
	rehome_script(
		"admin() { \"$program\" admin --database t.db \"$@\"; }",
		"\"$program\" admin create t.db\n"
		"admin add node ccm1\n"
		"admin add group g ccm1\n"
		"admin add devicepool p g\n"
		"{ echo name,pool; seq -f 'P%g,p' 120; } | admin import port\n"
		"admin add applicationuser ivr --password ivr --devices $(seq -s, -f P%g 120)\n"
		"admin checklist ivr >out || true\n"
		"grep -q 'further findings are omitted' out\n"
		"grep -q CHK-09 out\n");
}
END_TEST

START_TEST(the_history_command_reports_older_calls)
{
	rehome_write("s.lua",
		     "local c = cluster 'softphones'\n"
		     "local ada = c:app 'ada'\n"
		     "expect(ada, 'LineInService', within '5s')\n"
		     "for _ = 1, 11 do ada:call '1003' advance '1s' ada:hangup() advance '1s' end\n"
		     "ada:history()\n"
		     "expect(ada, 'Shown', { text = 'older calls are not shown' }, within '5s')\n");
	rehome_script("", "\"$program\" run s.lua --no-report\n");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_running_cluster_reports_rotated_alarms_and_deleted_event_logs),
		SUITE_STRESS(a_bundle_has_all_alarms_and_reports_deleted_event_logs, rehome_set_up,
			     rehome_tear_down),
		CASE(the_events_of_an_application_report_a_wrapped_event_log),
		CASE(a_long_checklist_has_a_note_in_place_of_further_findings),
		CASE(the_history_command_reports_older_calls),
		CASE(the_ladder_reports_a_wrapped_event_log_but_events_txt_is_whole),
		CASE(the_report_of_a_large_run_is_small_and_has_all_faults),
		CASE(the_output_of_a_run_ends_with_a_note_at_its_limit),
	};

	return suite_main(argc, argv, "e2e/test_omissions", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
