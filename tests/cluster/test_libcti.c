/* The application library against CTIManagers that pretend: providers, and how they fail over. */
#include "tests/lib/ivr.h"
#include "tests/lib/suite.h"

#include <string.h>

static void up(void)
{
	ivr_up(3);
	ivr.opens[1] = "SEP000000000001";
}

START_TEST(usr_05_a_refused_login_is_told_by_name_and_no_other_ctimanager_is_asked)
{
	ivr.fakes[0].refuse_provider = CTIERR_DIRECTORY_LOGIN_FAILED;
	cluster_start(ivr.c, "ivr");
	ck_assert(ivr_until(SIG_Response, SECONDS(2)));
	cluster_advance(ivr.c, SECONDS(60));
	ck_assert_uint_eq(ivr.told_n, 1);
	ck_assert_uint_eq(ivr.told[0].event.result, CTIERR_DIRECTORY_LOGIN_FAILED);
	ck_assert_str_eq(ivr.told[0].request, "ProviderOpen");
	ck_assert_uint_eq(ivr.fakes[1].providers, 0);
}
END_TEST

START_TEST(a_provider_opens_at_the_first_of_the_list_with_devices_and_lines)
{
	ivr_open();
	ck_assert_uint_eq(ivr.fakes[0].providers, 1);
	ck_assert_uint_eq(ivr.fakes[1].providers, 0);
	ck_assert_uint_eq(ivr_find(0, CTI_RESPONSE, NULL), 0);
	ck_assert_uint_eq(ivr_find(0, CTI_PROVIDER_OPEN_COMPLETED, NULL), 1);
	ck_assert_uint_eq(ivr_find(0, CTI_PROVIDER_IN_SERVICE, NULL), 2);
	ck_assert_uint_eq(ivr_count(CTI_DEVICE_IN_SERVICE), 2);
	ck_assert_uint_eq(ivr_count(CTI_LINE_IN_SERVICE), 1);
}
END_TEST

START_TEST(ctf_01_calls_lines_devices_and_provider_go_out_in_this_order_with_cause_1007)
{
	size_t from, ended, line, device;

	ivr_open();
	ivr_new_call();
	from = ivr.told_n;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderOutOfService, SECONDS(1)));
	ended = ivr_find(from, CTI_CALL_OBSERVATION_ENDED, "CTIRP_5000");
	line = ivr_find(from, CTI_LINE_OUT_OF_SERVICE, "CTIRP_5000");
	device = ivr_find(from, CTI_DEVICE_OUT_OF_SERVICE, "CTIRP_5000");
	ck_assert_uint_eq(ended, from);
	ck_assert_uint_eq(line, from + 1);
	ck_assert_uint_eq(device, from + 2);
	ck_assert_uint_eq(ivr_find(from, CTI_DEVICE_OUT_OF_SERVICE, "SEP000000000001"), from + 3);
	ck_assert_uint_eq(ivr_find(from, CTI_PROVIDER_OUT_OF_SERVICE, NULL), from + 4);
	ck_assert_uint_eq(ivr.told[ended].event.call, IVR_CALL);
	ck_assert_int_eq(ivr.told[line].event.cause, CTI_CTIMANAGER_FAILURE);
	ck_assert_int_eq(ivr.told[device].event.cause, CTI_CTIMANAGER_FAILURE);
	ck_assert(!ivr.told[from + 4].event.no_backup);
}
END_TEST

START_TEST(ctf_02_ctf_03_the_next_of_the_list_takes_devices_lines_and_a_snapshot_under_old_handles)
{
	size_t from, call;

	ivr_open();
	ivr_new_call();
	ivr.fakes[1].existing_call = IVR_CALL;
	ivr.fakes[1].devices = 50; /* so that its handles are others */
	from = ivr.told_n;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ExistingCallCompleted, SECONDS(1)));
	ck_assert_uint_eq(ivr.told[ivr_find(from, CTI_PROVIDER_IN_SERVICE, NULL)].event.node, 2);
	ck_assert_uint_eq(
		ivr.told[ivr_find(from, CTI_DEVICE_IN_SERVICE, "CTIRP_5000")].event.device_handle,
		ivr.device);
	ck_assert_uint_eq(ivr.told[ivr_find(from, CTI_LINE_IN_SERVICE, NULL)].event.line_handle,
			  ivr.line);
	call = ivr_find(from, CTI_EXISTING_CALL, "CTIRP_5000");
	ck_assert_uint_eq(ivr.told[call].event.call, IVR_CALL);
	ck_assert_uint_eq(ivr.told[call].event.line_handle, ivr.line);
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_OPEN_COMPLETED), 1);
	ck_assert_uint_eq(ivr.fakes[2].providers, 0);
}
END_TEST

START_TEST(ctf_05_ctf_06_it_stays_on_the_backup_until_that_fails)
{
	ivr_open();
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(1)));
	cluster_start(ivr.c, "ctim1");
	ivr.fakes[0].providers = 0;
	cluster_advance(ivr.c, SECONDS(300));
	ck_assert_uint_eq(ivr.fakes[0].providers, 0);
	cluster_kill(ivr.c, "ctim2");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(1)));
	ck_assert_uint_eq(ivr.fakes[0].providers, 1);
}
END_TEST

START_TEST(ctf_02_when_all_have_failed_the_list_is_tried_again_each_retry_interval)
{
	int64_t lost;

	ivr_open();
	cluster_kill(ivr.c, "ctim2");
	lost = cluster_now(ivr.c);
	cluster_kill(ivr.c, "ctim1");
	cluster_advance(ivr.c, SECONDS(45));
	cluster_start(ivr.c, "ctim2");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(60)));
	ck_assert_int_ge(cluster_now(ivr.c) - lost, SECONDS(60));
	ck_assert_int_le(cluster_now(ivr.c) - lost, SECONDS(62));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_OUT_OF_SERVICE), 1);
	ck_assert_uint_eq(ivr_count(CTI_DEVICE_OUT_OF_SERVICE), 2);
}
END_TEST

START_TEST(mgr_06_without_a_backup_the_provider_returns_with_its_ctimanager)
{
	size_t out;

	memset(ivr.provider.ctimanagers, 0, sizeof(ivr.provider.ctimanagers));
	ivr.provider.ctimanagers[0] = 1;
	ivr_open();
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderOutOfService, SECONDS(1)));
	out = ivr_find(0, CTI_PROVIDER_OUT_OF_SERVICE, NULL);
	ck_assert(ivr.told[out].event.no_backup);
	cluster_advance(ivr.c, SECONDS(600));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_IN_SERVICE), 1);
	cluster_start(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_LineInService, SECONDS(31)));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_IN_SERVICE), 2);
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_OUT_OF_SERVICE), 1);
	ck_assert_uint_eq(ivr.fakes[1].providers, 0);
}
END_TEST

START_TEST(usr_05_a_provider_whose_user_may_no_longer_log_in_is_closed_and_told_why)
{
	size_t closed;

	ivr_open();
	ivr.fakes[1].refuse_provider = CTIERR_DIRECTORY_LOGIN_NOT_ALLOWED;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderClosed, SECONDS(2)));
	closed = ivr_find(0, CTI_PROVIDER_CLOSED, NULL);
	ck_assert_uint_eq(ivr.told[closed].event.result, CTIERR_DIRECTORY_LOGIN_NOT_ALLOWED);
	ck_assert_uint_lt(ivr_find(0, CTI_PROVIDER_OUT_OF_SERVICE, NULL), closed);
}
END_TEST

START_TEST(ctf_02_a_ctimanager_that_cannot_take_it_now_is_passed_over)
{
	ivr.provider.ctimanagers[2] = 3;
	ivr.fakes[1].refuse_provider = CTIERR_MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED;
	ivr_open();
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(2)));
	ck_assert_uint_eq(ivr.fakes[1].providers, 1);
	ck_assert_uint_eq(ivr.fakes[2].providers, 1);
}
END_TEST

START_TEST(ctf_10_a_device_that_cannot_be_reopened_is_closed_and_the_application_told)
{
	size_t closed;

	ivr_open();
	ivr.fakes[1].refuse_device = "CTIRP_5000";
	ivr.fakes[1].refuse_with = CTIERR_ACCESS_TO_DEVICE_DENIED;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_DeviceClosed, SECONDS(2)));
	closed = ivr_find(0, CTI_DEVICE_CLOSED, "CTIRP_5000");
	ck_assert_uint_eq(ivr.told[closed].event.result, CTIERR_ACCESS_TO_DEVICE_DENIED);
	ck_assert_uint_lt(ivr_find(0, CTI_LINE_CLOSED, "CTIRP_5000"), closed);
	cluster_advance(ivr.c, SECONDS(1));
	ck_assert_uint_eq(ivr_count(CTI_DEVICE_IN_SERVICE), 3); /* the phone again */
}
END_TEST

START_TEST(ctf_03_a_device_still_held_through_the_lost_ctimanager_is_asked_for_again)
{
	ivr_open();
	ivr.fakes[1].refuse_device = "CTIRP_5000";
	ivr.fakes[1].refuse_with = CTIERR_MEDIA_ALREADY_TERMINATED_DYNAMIC;
	ivr.fakes[1].refuse_times = 4;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ExistingCallCompleted, SECONDS(15)));
	ck_assert_uint_eq(ivr_count(CTI_DEVICE_CLOSED), 0);
}
END_TEST

START_TEST(ctf_01_a_frozen_ctimanager_is_left_after_two_silent_intervals)
{
	int64_t frozen;

	ivr_open();
	cluster_advance(ivr.c, SECONDS(42));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_OUT_OF_SERVICE), 0);
	frozen = cluster_now(ivr.c);
	cluster_freeze(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(20)));
	ck_assert_int_ge(cluster_now(ivr.c) - frozen, SECONDS(5));
	ck_assert_int_le(cluster_now(ivr.c) - frozen, MS(11300));
	ck_assert_uint_eq(ivr.fakes[1].providers, 1);
}
END_TEST

START_TEST(apf_06_an_application_frozen_for_one_interval_keeps_its_provider)
{
	ivr_open();
	for (int i = 0; i < 20; i++) {
		cluster_advance(ivr.c, MS(5300 + i * 170));
		cluster_freeze(ivr.c, "ivr");
		cluster_advance(ivr.c, SECONDS(5));
		cluster_thaw(ivr.c, "ivr");
		cluster_advance(ivr.c, MS(50));
		ck_assert_uint_eq(ivr_count(CTI_PROVIDER_OUT_OF_SERVICE), 0);
	}
}
END_TEST

START_TEST(apf_01_heartbeats_go_out_more_often_than_the_interval_granted)
{
	ivr_open();
	cluster_advance(ivr.c, SECONDS(60));
	ck_assert_uint_ge(ivr.fakes[0].heartbeats, 12);
	ck_assert_uint_le(ivr.fakes[0].heartbeats, 17);
}
END_TEST

START_TEST(ctf_06_a_restarted_application_begins_with_the_primary)
{
	ivr_open();
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(1)));
	cluster_start(ivr.c, "ctim1");
	cluster_kill(ivr.c, "ivr");
	ivr.device = ivr.line = 0;
	ivr.fakes[0].providers = 0;
	cluster_start(ivr.c, "ivr");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(2)));
	ck_assert_uint_eq(ivr.fakes[0].providers, 1);
}
END_TEST

START_TEST(mgr_06_a_primary_that_is_down_at_the_start_is_passed_over)
{
	cluster_kill(ivr.c, "ctim1");
	cluster_start(ivr.c, "ivr");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(2)));
	ck_assert_uint_eq(ivr.fakes[1].providers, 1);
}
END_TEST

START_TEST(an_open_that_nobody_takes_is_answered_after_provider_open_request_timeout)
{
	cluster_kill(ivr.c, "ctim1");
	cluster_kill(ivr.c, "ctim2");
	cluster_start(ivr.c, "ivr");
	cluster_advance(ivr.c, SECONDS(199));
	ck_assert_uint_eq(ivr.told_n, 0);
	cluster_advance(ivr.c, SECONDS(2));
	ck_assert_uint_eq(ivr.told_n, 1);
	ck_assert_uint_eq(ivr.told[0].event.result, CTIERR_PROTOCOL_TIMEOUT);
}
END_TEST

static int second_provider;
static void open_second(struct cti *from)
{
	struct cti_provider second = ivr.provider;

	memset(second.ctimanagers, 0, sizeof(second.ctimanagers));
	second.ctimanagers[0] = 3;
	ck_assert_int_gt(cti_provider_open(from, &second, &second_provider), 0);
}

START_TEST(an_open_that_every_ctimanager_refuses_for_now_is_answered_with_the_last_reason)
{
	ivr.fakes[0].refuse_provider = CTIERR_MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED;
	ivr.fakes[1].refuse_provider = CTIERR_NOT_INITIALIZED;
	cluster_start(ivr.c, "ivr");
	ck_assert(ivr_until(SIG_Response, SECONDS(2)));
	cluster_advance(ivr.c, SECONDS(60));
	ck_assert_uint_eq(ivr.told_n, 1);
	ck_assert_uint_eq(ivr.told[0].event.result, CTIERR_NOT_INITIALIZED);
}
END_TEST

START_TEST(ctf_02_a_ctimanager_that_closes_what_is_being_opened_is_passed_over)
{
	ProviderEvent closed = PROVIDER_EVENT__INIT;

	cluster_start(ivr.c, "ivr");
	ck_assert(ivr_asks("ctim1", SIG_SdlConnAccepted, SECONDS(1)));
	closed.has_reason = true;
	closed.reason = CTIERR_ILLEGAL_MESSAGE_FORMAT;
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_ProviderClosed, &closed);
	ck_assert(ivr_until(SIG_ExistingCallCompleted, SECONDS(5)));
	ck_assert_uint_eq(ivr.fakes[0].devices, 0);
	ck_assert_uint_eq(ivr.fakes[1].lines, 1);
}
END_TEST

START_TEST(mgr_03_an_application_has_several_providers_that_fail_apart)
{
	size_t out;

	ivr_open();
	ivr.in_turn = open_second;
	ivr.device = 0; /* its devices as well, with a line */
	ivr_new_call();
	ck_assert(ivr_until(SIG_ExistingCallCompleted, SECONDS(1)));
	ck_assert_int_eq(second_provider, 2);
	ck_assert_uint_eq(ivr.device >> 56, 1);
	ck_assert_uint_eq(ivr.fakes[2].lines, 1);
	cluster_kill(ivr.c, "ctim3");
	ck_assert(ivr_until(SIG_ProviderOutOfService, SECONDS(1)));
	cluster_advance(ivr.c, SECONDS(60));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_OUT_OF_SERVICE), 1);
	out = ivr_find(0, CTI_PROVIDER_OUT_OF_SERVICE, NULL);
	ck_assert_int_eq(ivr.told[out].event.provider, 2);
	ck_assert_uint_eq(ivr_count(CTI_CALL_OBSERVATION_ENDED), 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, up, ivr_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(usr_05_a_refused_login_is_told_by_name_and_no_other_ctimanager_is_asked),
		CASE(a_provider_opens_at_the_first_of_the_list_with_devices_and_lines),
		CASE(ctf_01_calls_lines_devices_and_provider_go_out_in_this_order_with_cause_1007),
		CASE(ctf_02_ctf_03_the_next_of_the_list_takes_devices_lines_and_a_snapshot_under_old_handles),
		CASE(ctf_05_ctf_06_it_stays_on_the_backup_until_that_fails),
		CASE(ctf_02_when_all_have_failed_the_list_is_tried_again_each_retry_interval),
		CASE(mgr_06_without_a_backup_the_provider_returns_with_its_ctimanager),
		CASE(usr_05_a_provider_whose_user_may_no_longer_log_in_is_closed_and_told_why),
		CASE(ctf_02_a_ctimanager_that_cannot_take_it_now_is_passed_over),
		CASE(ctf_10_a_device_that_cannot_be_reopened_is_closed_and_the_application_told),
		CASE(ctf_03_a_device_still_held_through_the_lost_ctimanager_is_asked_for_again),
		CASE(ctf_01_a_frozen_ctimanager_is_left_after_two_silent_intervals),
		CASE(apf_06_an_application_frozen_for_one_interval_keeps_its_provider),
		CASE(apf_01_heartbeats_go_out_more_often_than_the_interval_granted),
		CASE(ctf_06_a_restarted_application_begins_with_the_primary),
		CASE(mgr_06_a_primary_that_is_down_at_the_start_is_passed_over),
		CASE(an_open_that_nobody_takes_is_answered_after_provider_open_request_timeout),
		CASE(an_open_that_every_ctimanager_refuses_for_now_is_answered_with_the_last_reason),
		CASE(ctf_02_a_ctimanager_that_closes_what_is_being_opened_is_passed_over),
		CASE(mgr_03_an_application_has_several_providers_that_fail_apart),
	};

	return suite_main(argc, argv, "cluster/test_libcti", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
