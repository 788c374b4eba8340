/* What the check of a scenario rejects and accepts: matchers, loops, and the file itself. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/script/matcher.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define ACTORS PHONES "local ivr = c:app('ivr', { ctimanagers = { 'ccm1', 'ccm2' } })\n"
#define RINGS  "seen(b, 'StationCallState', { state = 'RingIn' }, m)"
#define CALLED PHONES "local m = mark() a:call '1002'\n"
#define NBSP   "\xc2\xa0"

START_TEST(a_matcher_that_cannot_match_is_an_input_error)
{
	static const char *const cases[][2] = {
		{ "c, 'DeviceRegistered', { DeviceName = 'SEP00000000001' }",
		  "'SEP000000000001'?" },
		{ "c, 'DeviceRegistered', { Protocol = 'sip' }", "SCCP, SIP" },
		{ "c, 'DeviceRegistered', { MACAddress = 'x' }",
		  "valid choices: AppID, ClusterID, Description" },
		{ "c, 'DeviceRegistered', { IPAddress = '127.1.0' }", "an address" },
		{ "c, 'DeviceRegistered', { ClusterID = 'Standalone' }", "'StandAloneCluster'?" },
		{ "c, 'DeviceUnregistered', { Reason = 'DeviceNoResponse' }",
		  "'deviceNoResponse'?" },
		{ "c, 'EndPointUnregistered'", "'DeviceUnregistered'?" },
		{ "c, 'CtiProviderOpened', { LoginUserId = 'irv' }", "'ivr'?" },
		{ "c, 'CtiLineOpened', { DirNum = 60001 }", "'6001'?" },
		{ "c, 'CtiLineOpened', { Partition = 'x' }", "no partition" },
		{ "c, 'CtiDeviceOutofService', { Reason = 'CALLMANAGER_FAILURE' }", "1001?" },
		{ "c, 'SDLLinkOOS', { RemoteNodeID = 4 }", "no node 4" },
		{ "a, 'NewCall'", "a phone never receives" },
		{ "a, 'StationOffHook'", "a phone never receives" },
		{ "a, 'SipInvite'", "an SCCP phone" },
		{ "a, 'StationCallState', { state = 'Ringin' }", "'RingIn'?" },
		{ "a, 'StationCallState', { state = 99 }", "no value has that number" },
		{ "a, 'StationCallState', { state = '' }", "never absent" },
		{ "a, 'StationCallState', { line = -1 }", "between 0" },
		{ "a, 'StationCallState', { line = 1.5 }", "whole number" },
		{ "a, 'StationCallState', { 'RingIn' }", "field = value" },
		{ "a, 'MediaStreamStarted', { device = 'SEP000000000002' }", "never about" },
		{ "ivr, 'StationCallState'", "never receives" },
		{ "ivr, 'Shown'", "never receives" },
		{ "ivr, 'SDLLinkOOS'", "events of the cluster" },
		{ "ivr, 'NewCall', { calling = 'SEP000000000001' }", "phone number" },
		{ "ivr, 'NewCall', { called = true }", "a string" },
		{ "ivr, 'NewCall', { outgoing = 2 }", "true or false" },
		{ "ivr, 'Response', { result = 'CTIERR_DB_ERROR' }", "'DB_ERROR'?" },
		{ "ivr, 'DeviceOutOfService', { node = 'ccm1' }", "never has a value" },
		{ "ivr, 'jtapi.ConnCreatedEv', { terminal = 'CTIP_6001' }", "never has a value" },
		{ "ivr, 'jtapi.TermConnCreatedEv', { terminal = 'CTIP6001' }", "'CTIP_6001'?" },
		{ "ivr, sequence { { 'NewCall' }, { 'CallClosed', dn = '500' } }", "'5000'?" },
		{ "ivr, sequence { { 'NewCall' }, dn = '5000' }", "inside the braces" },
	};
	char text[600];

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		snprintf(text, sizeof(text), ACTORS "never(%s, within '1s')", cases[i][0]);
		scenario_refused(text, 4, cases[i][1]);
		snprintf(text, sizeof(text), ACTORS "seen(%s)", cases[i][0]);
		scenario_refused(text, 4, cases[i][1]);
	}
}
END_TEST

START_TEST(names_may_be_added_later_or_be_unknown_on_purpose)
{
	scenario_passes(CALLED "never(c, 'DeviceRegistered', { DeviceName = 'P9' }, within '1s')"
			       "if " RINGS
			       " > 0 then c:administer 'add port P9 --pool devices' end");
	scenario_passes(CLUSTER
			"strict(false) "
			"never(c, 'CtiProviderOpenFailure', { LoginUserId = 'x y' }, within '1s')"
			"c:app('x', { user = 'x y', password = 'x', ctimanagers = { 'ccm1' } })");
	scenario_passes(CLUSTER "never(c, 'SDLLinkISV', { RemoteNodeID = 4 }, within '1s') "
				"c:administer 'add node ccm4'");
	scenario_passes(PHONES
			"local by = { a = a } assert(seen(by['a'], 'StationCallState') == 0)");
	scenario_passes(CALLED "advance '1us' assert(seen(b, 'SipInvite') + " RINGS " == 0)");
	scenario_ends(CALLED "c:administer 'add port P9 --pool devices' settle '9s' if " RINGS
			     " > 0 then\n"
			     "never(c, 'DeviceRegistered', { DeviceName = 'P8' }, within '1s') end",
		      SIM_USAGE, 5, "'P9'?");
	scenario_ends(CLUSTER "c:administer 'add line CTIP_6001 2 6010' seen(c, 'CtiLineOpened', { "
			      "DirNum = '6010', DeviceName = '6010' })",
		      SIM_USAGE, 2, "no device '6010'");
	scenario_ends(CLUSTER
		      "c:administer 'add node ccm4' seen(c, 'SDLLinkOOS', { RemoteNodeID = 9 })",
		      SIM_USAGE, 2, "no node 9");
	scenario_passes(
		CLUSTER
		"c:administer 'add port P9 --pool devices' c:administer 'remove "
		"port P9' never(c, 'DeviceRegistered', { DeviceName = 'P9' }, within '1s')");
}
END_TEST

static void put_field(void *arg, const char *field, const char *text)
{
	if (strcmp(field, "password") != 0 && !strpbrk(text, ",{"))
		fprintf(arg, "%s = [=[%s]=], ", field, text);
}

/* Writes a matcher with all fields for each alarm and each event of the application. */
static void put_matchers(void *arg, struct sim_run *run, struct sim_host *host,
			 const struct sim_run_dir *dir)
{
	struct sim_history *h = sim_history_new(host);

	(void)run;
	(void)dir;
	sim_history_update(h);
	for (size_t i = 0; i < sim_history_n(h); i++) {
		const struct sim_event *e = sim_history_at(h, i);

		if (e->kind == SIM_EVENT_ALARM) {
			char line[ALARM_LINE_MAX];
			struct alarm_line alarm;

			snprintf(line, sizeof(line), "%.*s", (int)e->len, (const char *)e->bytes);
			ck_assert_int_eq(alarm_parse(&alarm, line), 0);
			fprintf(arg, "seen(c, '%s', { ", alarm.name);
			for (size_t k = 0; k < alarm.params_n; k++)
				put_field(arg, alarm.params[k].name, alarm.params[k].value);
			fputs("})\n", arg);
		} else if (!strcmp(e->label, "ivr") && e->to.type == APP_CTI_APPLICATION) {
			ProtobufCMessage *m = sdl_fields_unpack(e->number, e->bytes, e->len);

			fprintf(arg, "seen(ivr, '%s', { ", signal_def(e->number)->name);
			sdl_fields_each(m, put_field, arg);
			fputs("})\n", arg);
			sdl_fields_free(&m);
		}
	}
	sim_history_destroy(&h);
}

START_TEST(every_event_of_a_run_is_a_valid_matcher)
{
	char *text = NULL;
	size_t size;
	FILE *f = open_memstream(&text, &size);
	struct sim_run_options o = {
		.seed = 1, .speed = 1, .quiet = true, .over = put_matchers, .over_arg = f
	};
	struct sim_run *run = calloc(1, sizeof(*run));

	fputs("strict(false) " ACTORS, f);
	sim_scenario_run(run, "sim/scenarios/failover-story.lua", &o);
	fclose(f);
	ck_assert_ptr_nonnull(strstr(text, "DeviceUnregistered"));
	ck_assert_ptr_nonnull(strstr(text, "JtapiTermConnActiveEv"));
	scenario_passes(text);
	scenario_done(run);
	free(text);
}
END_TEST

START_TEST(matchers_know_exactly_the_alarms_that_the_sources_raise)
{
	FILE *f = popen("grep -rhoE --include='*.c' '\\bALARM_\\w+' callmanager ctimanager sdl "
			"sim/host/service_alarm.c",
			"r");
	bool raised[ALARM_IDS + 1] = { false };
	char name[100];

	ck_assert_ptr_nonnull(f);
	while (fscanf(f, " ALARM_%99s", name) == 1)
		raised[alarm_by_name(name)] = true;
	ck_assert_int_eq(pclose(f), 0);
	for (enum alarm_id id = 0; id < ALARM_IDS; id++)
		ck_assert_msg(raised[id] == matcher_alarm_is_raised(id),
			      "update sim/script/matcher_alarm.c for %s", alarm_def(id)->name);
}
END_TEST

START_TEST(a_polling_loop_that_ends_passes)
{
	scenario_passes(CALLED "while " RINGS " == 0 do advance '1s' end");
	scenario_passes(CALLED "repeat\nsettle '9s'\nuntil\n" RINGS " == 1");
	scenario_passes(CALLED "::again:: advance '1ms' if " RINGS " < 1 then goto again end");
	scenario_passes(CALLED "local function poll() advance '1s' if " RINGS
			       " == 0 then return poll() end end poll()");
	scenario_passes(CALLED "local e = m repeat e = expect(a, 'StationCallState', after(e), "
			       "within '1s') until e.state == 'RingOut'");
	scenario_passes(CLUSTER "local n = 0 every('1s', function() n = n + 1 end) while n < 3 do "
				"advance '1s' end");
	scenario_passes(
		CALLED
		"local i = 2 while " RINGS
		" == 0 do i = i + 1 c:phone('SEP00000000000' .. i):offhook() advance '1s' end");
	scenario_refused(CALLED
			 "while " RINGS
			 " == 0 do advance '1s' end\nseen(b, 'StationCallState', { stat = 1 })",
			 5, "'state'?");
}
END_TEST

START_TEST(an_endless_polling_loop_is_an_error)
{
	scenario_ends(CALLED "while " RINGS " == 0 do end", SIM_USAGE, 4, "has not ended");
	scenario_ends(CALLED
		      "settle '9s' c:kill 'ccm1' c:kill 'ccm2' c:kill 'ccm3' c:kill 'phones'\n"
		      "while " RINGS " > 0 do advance '1s' end",
		      SIM_USAGE, 5, "3601 s");
}
END_TEST

START_TEST(a_file_without_a_cluster_does_not_pass)
{
	scenario_refused("", 1, "starts no cluster");
	scenario_refused("-- nothing yet\nsay 'hello'\n", 1, "starts no cluster");
	scenario_refused("# a transcript\n", 1, "starts no cluster");
	scenario_ends("return { nodes = { 'ccm1' } }", SIM_USAGE, 1, "a topology");
}
END_TEST

START_TEST(saved_and_pasted_files_are_read_like_clean_ones)
{
	scenario_passes("\xef\xbb\xbflocal" NBSP "c = cluster 'three-nodes'\r\nassert('x" NBSP
			"y' ~= 'x y')\r\n");
	scenario_passes(CLUSTER "assert(#'" NBSP "' == 2) advance '1s" NBSP "' clause 'CMF-01" NBSP
				"CMF-02'");
	scenario_passes(PHONES
			"a:call(1002.0, { line = 1.0 })"
			"expect(b, 'StationCallState', { line = 1.0 }, times(2 / 2), within '1s')");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_matcher_that_cannot_match_is_an_input_error),
		CASE(names_may_be_added_later_or_be_unknown_on_purpose),
		CASE(every_event_of_a_run_is_a_valid_matcher),
		CASE(matchers_know_exactly_the_alarms_that_the_sources_raise),
		CASE(a_polling_loop_that_ends_passes),
		CASE(an_endless_polling_loop_is_an_error),
		CASE(a_file_without_a_cluster_does_not_pass),
		CASE(saved_and_pasted_files_are_read_like_clean_ones),
	};

	return suite_main(argc, argv, "cluster/test_matchers", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
