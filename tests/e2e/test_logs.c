/* `rehome alarms` and `rehome trace` on a running cluster. cluster/test_logs has the details. */
#include <string.h>
#include <time.h>

#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define DONE(...) ck_assert_msg(rehome_run(__VA_ARGS__) == 0, "%s", rehome_output)

static void up(void)
{
	rehome_set_up();
	DONE("up three-nodes");
}

/* The text after a label in the output is a time of the last minutes. */
static void has_recent_time(const char *label, const char *format)
{
	const char *at = strstr(rehome_output, label);
	struct tm utc = { 0 };

	ck_assert_ptr_nonnull(at);
	ck_assert_ptr_nonnull(strptime(at + strlen(label), format, &utc));
	ck_assert_int_le(timegm(&utc), time(NULL) + 1);
	ck_assert_int_gt(timegm(&utc), time(NULL) - 600);
}

START_TEST(alarms_have_their_time_and_traces_follow_a_call)
{
	DONE("reset SEP000000000004");
	rehome_until(0, "alarms --syslog", "[Reason=9]");
	rehome_says(" UTC : %UC_CALLMANAGER-6-EndPointUnregistered: %[DeviceName=SEP000000000004]");
	has_recent_time(": ccm1: ", "%b %d %Y %H:%M:%S.");
	DONE("alarms --json");
	has_recent_time("\"time\":", " \"%Y-%m-%dT%H:%M:%S.");
	DONE("alarms");
	ck_assert_int_eq(strncmp(rehome_output, "%UC_", 4), 0);
	rehome_says("[Reason=callManagerReset]");

	DONE("phone SEP000000000002 call 1003");
	rehome_until(0, "trace ccm1:callmanager", "state=RingIn");
	rehome_tells((const char *[]){ "|StationOffHook ", "] CI=", " GCI=", "dd=\"1003\"",
				       "\n|DialingPattern=1003\n", NULL });
	DONE("trace ccm1:callmanager --json");
	rehome_tells((const char *[]){ "\"type\":\"AppInfo\",\"data\":\"Digit analysis: match(",
				       "\\n|DialingPattern=1003\\n", NULL });
}
END_TEST

START_TEST(in_a_burst_an_alarm_precedes_those_that_it_causes)
{
	rehome_write("ports.lua",
		     "local names = {}\n"
		     "for i = 1, 600 do names[i] = 'CTIP_' .. 1000 + i end\n"
		     "return { nodes = { 'ccm1', 'ccm2' },\n"
		     "  groups = { main = { 'ccm1', 'ccm2' } }, pools = { office = 'main' },\n"
		     "  ports = { { 'CTIP_1001', count = 600, dn = '1001' } },\n"
		     "  users = { ivr = { application = true, password = 'ivr', devices = names,\n"
		     "    groups = { 'Standard CTI Enabled' } } } }\n");
	rehome_write(
		"burst.lua",
		"local c = cluster 'ports.lua'\n"
		"local ivr = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm2' } })\n"
		"for i = 1001, 1600 do ivr:open('CTIP_' .. i) end\n"
		"expect(ivr, 'LineInService', { dn = '1600', node = 'ccm1' }, within '60s')\n"
		"c:kill('ccm1', 'callmanager')\n"
		"expect(ivr, 'LineInService', { dn = '1600', node = 'ccm2' }, within '60s')\n");
	rehome_script("", "\"$program\" run burst.lua --host=real --report r >log\n"
			  "awk -F '[][]' '/-DeviceRegistered:/ { registered[$2]++ }\n"
			  "  /-CtiDeviceInService:/ { n++; if (--registered[$6] < 0) early++ }\n"
			  "  END { exit !(n >= 600 && !early) }' r/*/alarms.log\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(alarms_have_their_time_and_traces_follow_a_call, up,
				rehome_tear_down),
		SUITE_CASE_WITH(in_a_burst_an_alarm_precedes_those_that_it_causes, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_logs", cases, sizeof(cases) / sizeof(cases[0]));
}
