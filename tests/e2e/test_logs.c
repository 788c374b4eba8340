/* `rehome alarms` and `rehome trace` on a running cluster. cluster/test_logs has the details. */
#include <stdio.h>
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

static void alarms_can_be_filtered(void)
{
	/* The arguments, what they show, and what they hide. */
	static const char *const rows[][3] = {
		{ "1004", "-DeviceUnregistered: %[DeviceName=SEP000000000004]", "SEP000000000001" },
		{ "'sdllink*' --node ccm3", "[NodeID=ccm3]: SDL link in service", "[NodeID=ccm1]" },
		{ "--severity notice", "-5-SDLLinkISV", "-6-" },
		{ "--severity 5 --json", "\"SDLLinkISV\"", "\"DeviceRegistered\"" },
		{ "EndPointUnregistered --syslog", "[Reason=9]", "EndPointRegistered" },
		{ "SDLLinkIS", "no alarm matches 'SDLLinkIS'; did you mean 'SDLLinkISV'?", "%UC_" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char words[100];

		snprintf(words, sizeof(words), "alarms %s", rows[i][0]);
		rehome_until(0, words, rows[i][1]);
		ck_assert_msg(!rehome_said(rows[i][2]), "%s: %.2000s", words, rehome_output);
	}
	ck_assert_int_eq(rehome_run("alarms --node ccm9"), 2);
	rehome_says("there is no node 'ccm9'");
	ck_assert_int_eq(rehome_run("alarms --severity eror"), 2);
	rehome_says("did you mean 'error'?");
}

/* Shuts the cluster down, which ends the command. */
static void alarms_can_be_followed(void)
{
	rehome_script(
		"",
		"\"$program\" alarms 1005 --follow --json >followed & follower=$!\n"
		"until grep -qs DeviceRegistered followed; do kill -0 $follower; sleep 0.02; done\n"
		"\"$program\" reset 1005\n"
		"until grep -q '^{.*DeviceUnregistered.*}$' followed; do kill -0 $follower; sleep "
		"0.02; done\n"
		"\"$program\" down --discard\n"
		"wait $follower\n"
		"test \"$(grep -vc SEP000000000005 followed)\" = 0\n");
}

START_TEST(alarms_have_their_time_and_traces_follow_a_call)
{
	DONE("admin change parameter enterprise 'Alarm Event Level' --value All");
	DONE("reset SEP000000000004");
	rehome_until(0, "alarms --syslog", "[Reason=9]");
	rehome_says(" UTC : %UC_CALLMANAGER-6-EndPointUnregistered: %[DeviceName=SEP000000000004]");
	has_recent_time(": ccm1: ", "%b %d %Y %H:%M:%S.");
	DONE("alarms --json");
	has_recent_time("\"time\":", " \"%Y-%m-%dT%H:%M:%S.");
	DONE("alarms");
	ck_assert_int_eq(strncmp(rehome_output, "%UC_", 4), 0);
	rehome_says("[Reason=callManagerReset]");
	alarms_can_be_filtered();

	DONE("phone SEP000000000002 call 1003");
	rehome_until(0, "trace ccm1:callmanager", "state=RingIn");
	rehome_tells((const char *[]){ "|StationOffHook ", "] CI=", " GCI=", "dd=\"1003\"",
				       "\n|DialingPattern=1003\n", NULL });
	DONE("trace ccm1:callmanager --json");
	rehome_tells((const char *[]){ "\"type\":\"AppInfo\",\"data\":\"Digit analysis: match(",
				       "\\n|DialingPattern=1003\\n", NULL });
	alarms_can_be_followed();
}
END_TEST

START_TEST(a_stream_follows_the_level_and_shows_a_crash)
{
	rehome_script(
		"",
		"\"$program\" admin change parameter enterprise 'Alarm Event Level' --value All\n"
		"\"$program\" alarms --syslog --follow >followed & follower=$!\n"
		"until grep -qs ServiceStarted followed; do kill -0 $follower; sleep 0.02; done\n"
		"\"$program\" admin change parameter enterprise 'Alarm Event Level' --value Error\n"
		"\"$program\" term ccm2:callmanager\n"
		"\"$program\" kill ccm1:callmanager\n"
		"until grep -q -- '-2-ServiceFailed' followed; do kill -0 $follower; sleep 0.02; "
		"done\n"
		"\"$program\" alarms ServiceStopped --json | grep -q '\"syslog\": *\"\"'\n"
		"\"$program\" down --discard\n"
		"wait $follower\n"
		"test \"$(grep -c -e ServiceFailed -e ServiceStopped followed)\" = 1\n");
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
		SUITE_CASE_WITH(a_stream_follows_the_level_and_shows_a_crash, up, rehome_tear_down),
		SUITE_CASE_WITH(in_a_burst_an_alarm_precedes_those_that_it_causes, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_logs", cases, sizeof(cases) / sizeof(cases[0]));
}
