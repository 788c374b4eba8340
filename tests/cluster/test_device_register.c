/* DeviceRegister at moments that only virtual time can arrange. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define WATCH                                                                                      \
	"local port = 'CTIP_6001'\n"                                                               \
	"local ivr = c:app('ivr', { ctimanagers = { 'ccm3', 'ccm2' },\n"                           \
	"  extended = true })\n"                                                                   \
	"local function sees(event, fields, limit)\n"                                              \
	"  expect(ivr, event, fields or {}, within(limit or '5s')) end\n"                          \
	"ivr:open(port, { media = 'watch' }) sees 'LineOutOfService'\n"
#define WATCHED	   PHONES WATCH
#define REGISTERED WATCHED "ivr:register(port) sees 'LineInService'\n"
#define TALKS                                                                                      \
	"a:call '6001' sees 'NewCall' ivr:answer(port)\n"                                          \
	"expect(a, 'MediaStreamStarted', within '2s')\n"

START_TEST(cmf_01_a_pending_registration_is_made_at_the_next_callmanager)
{
	scenario_passes(WATCHED "c:crash_at('ccm1:callmanager', 'CtiDeviceOpenDeviceReq')\n"
				"ivr:register(port) sees('Response', { result = 'SUCCESS' })\n"
				"sees('LineInService', { node = 'ccm2' })");
}
END_TEST

START_TEST(ctf_03_a_registration_waits_for_the_reopen)
{
	scenario_passes(
		WATCHED
		"c:slow('ccm2:ctimanager', 'ccm1:callmanager', '200ms')\n"
		"c:kill('ccm3', 'ctimanager') sees('ProviderInService', { node = 'ccm2' })\n"
		"ivr:register(port) sees 'LineInService'");
}
END_TEST

START_TEST(ctf_03_without_a_ctimanager_a_device_can_only_be_unregistered)
{
	scenario_passes(REGISTERED "c:kill('ccm2', 'ctimanager') c:kill('ccm3', 'ctimanager')\n"
				   "sees 'ProviderOutOfService' ivr:register(port)\n"
				   "sees('Response', { result = 'DEVICE_OUT_OF_SERVICE' })\n"
				   "ivr:unregister(port) sees('Response', { result = 'SUCCESS' })\n"
				   "c:start('ccm3', 'ctimanager') sees 'ProviderInService'\n"
				   "never(ivr, 'DeviceInService', within '5s')");
}
END_TEST

START_TEST(med_07_a_refused_change_keeps_the_registration)
{
	scenario_passes(WATCHED
			"local two = c:app('two', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"
			"two:open(port, { media = 'dynamic' }) sees 'LineInService'\n"
			"ivr:register(port, { media = 'dynamic' }) ivr:register(port)\n"
			"sees('Response', { result = 'MEDIA_ALREADY_TERMINATED_DYNAMIC' })\n"
			"two:close(port) advance '1s'\n" TALKS);
}
END_TEST

START_TEST(med_07_a_call_lasts_while_its_application_terminates_media)
{
	scenario_passes(REGISTERED TALKS
			"ivr:register(port, { media = 'dynamic' })\n"
			"never(ivr, 'CallClosed', within '5s')\n"
			"ivr:register(port, { media = 'none' }) sees 'CallClosed'");
}
END_TEST

START_TEST(ctf_07_a_watcher_keeps_its_call_while_the_owner_fails_over)
{
	scenario_passes(WATCHED
			"local two = c:app('two', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"
			"two:open(port) sees 'LineInService'\n" TALKS
			"c:kill('ccm1', 'ctimanager') never(ivr, 'CallClosed', within '10s')\n"
			"a:hangup() sees 'CallClosed' sees 'DeviceOutOfService'");
}
END_TEST

START_TEST(med_07_a_basic_provider_gets_the_calls_of_a_vacant_port)
{
	scenario_passes(WATCHED
			"local old = c:app('old', { user = 'ivr', ctimanagers = { 'ccm3' } })\n"
			"old:open(port, { media = 'watch' }) advance '1s' local m = mark()\n"
			"a:call '6001' expect(old, 'NewCall', within '1s')\n"
			"never(ivr, 'NewCall', within '1s', from(m))\n"
			"ivr:register(port) sees('ExistingCall', { state = 'OFFERING' })");
}
END_TEST

START_TEST(ctf_03_media_are_regained_within_a_second_of_their_release)
{
	scenario_passes(REGISTERED
			"local two = c:app('two', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"
			"c:freeze 'app:ivr' c:kill('ccm3', 'ctimanager')\n"
			"two:open(port) advance '1s' c:thaw 'app:ivr'\n"
			"sees('ProviderInService', { node = 'ccm2' })\n"
			"never(ivr, 'LineInService', within '20s')\n"
			"two:close(port) sees('LineInService', {}, '1s')");
}
END_TEST

/* The port becomes vacant while the watcher's request is on its way to the CallManager. */
#define VACATE(delay)                                                                              \
	"local two = c:app('two', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"                   \
	"two:open(port) sees 'LineInService'\n"                                                    \
	"c:slow('ccm3:ctimanager', 'ccm1:callmanager', '" delay "')\n"                             \
	"two:close(port) advance '100ms' local m = mark() ivr:call(port, '1001')\n"
#define VACATING WATCHED VACATE("200ms")

START_TEST(cmf_04_a_vacant_port_answers_pending_requests_first)
{
	scenario_passes(VACATING "never(ivr, 'LineOutOfService', within '300ms', from(m))\n"
				 "sees('Response', { result = 'RESOURCE_NOT_AVAILABLE' })\n"
				 "sees 'LineOutOfService'");
}
END_TEST

START_TEST(cmf_04_a_vacant_port_that_unregisters_fails_pending_requests_first)
{
	scenario_passes(VACATING "c:reset(port, { restart = true })\n"
				 "never(ivr, 'LineOutOfService', within '150ms', from(m))\n"
				 "sees('Response', { result = 'DEVICE_OUT_OF_SERVICE' })\n"
				 "sees 'LineOutOfService'");
}
END_TEST

START_TEST(cmf_04_a_vacant_port_refuses_new_requests_while_it_waits)
{
	scenario_passes(VACATING "strict(false) advance '200ms' ivr:call(port, '1002')\n"
				 "sees('Response', { result = 'LINE_OUT_OF_SERVICE' }, '10ms')\n"
				 "sees('LineOutOfService', {}, '250ms')");
}
END_TEST

/* The CallManager gets both requests at once, and starts the call on a port that is vacant. */
START_TEST(cmf_04_a_call_that_crosses_the_unregistration_of_its_port_fails)
{
	scenario_passes(REGISTERED "c:cut('app:ivr', 'ccm3:ctimanager')\n"
				   "local m = mark() ivr:call(port) advance '1ms'\n"
				   "c:heal('app:ivr', 'ccm3:ctimanager') ivr:unregister(port)\n"
				   "sees('Response', { result = 'LINE_OUT_OF_SERVICE' })\n"
				   "sees 'LineOutOfService'\n"
				   "never(ivr, 'NewCall', within '1s', from(m))");
}
END_TEST

/* At this speed a request times out after a second, before the CallManager's response arrives. */
#define VACATING_SLOWLY "local c = cluster('three-nodes', { speed = 20 })\n" WATCH VACATE("700ms")

START_TEST(cmf_04_a_vacant_port_goes_out_of_service_when_its_request_times_out)
{
	scenario_passes(VACATING_SLOWLY "never(ivr, 'LineOutOfService', within '900ms', from(m))\n"
					"sees('Response', { result = 'TIMEOUT' })\n"
					"sees('LineOutOfService', {}, '10ms')");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(cmf_01_a_pending_registration_is_made_at_the_next_callmanager),
		CASE(ctf_03_a_registration_waits_for_the_reopen),
		CASE(ctf_03_without_a_ctimanager_a_device_can_only_be_unregistered),
		CASE(med_07_a_refused_change_keeps_the_registration),
		CASE(med_07_a_call_lasts_while_its_application_terminates_media),
		CASE(ctf_07_a_watcher_keeps_its_call_while_the_owner_fails_over),
		CASE(med_07_a_basic_provider_gets_the_calls_of_a_vacant_port),
		CASE(ctf_03_media_are_regained_within_a_second_of_their_release),
		CASE(cmf_04_a_vacant_port_answers_pending_requests_first),
		CASE(cmf_04_a_vacant_port_that_unregisters_fails_pending_requests_first),
		CASE(cmf_04_a_vacant_port_refuses_new_requests_while_it_waits),
		CASE(cmf_04_a_call_that_crosses_the_unregistration_of_its_port_fails),
		CASE(cmf_04_a_vacant_port_goes_out_of_service_when_its_request_times_out),
	};

	return suite_main(argc, argv, "cluster/test_device_register", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
