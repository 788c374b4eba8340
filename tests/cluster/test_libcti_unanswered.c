/* The application library: closes and openings that are answered late, or never. Against CTIManagers
 * that pretend. */
#include "tests/lib/ivr.h"
#include "tests/lib/suite.h"

#include <string.h>

#define REQUEST_TIMEOUT SECONDS(31)

static void up_open(void)
{
	ivr_up(2);
	ivr_open();
}

static void close_device_too(struct cti *from)
{
	ivr.seq[1] = cti_device_close(from, ivr.device);
}

static void use_the_line(struct cti *from)
{
	ivr.seq[2] = cti_line_close(from, ivr.line);
}

START_TEST(a_line_whose_close_is_answered_too_late_is_told_to_be_closed)
{
	ivr.fakes[0].late = true;
	ivr_make(ivr_close_line);
	cluster_advance(ivr.c, REQUEST_TIMEOUT);
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_PROTOCOL_TIMEOUT);
	ck_assert_uint_eq(ivr_count(CTI_LINE_CLOSED), 0);
	ivr.fakes[0].late = false;
	ck_assert(ivr_until(SIG_LineClosed, SECONDS(10)));
	ivr_make(use_the_line);
	ck_assert_uint_eq(ivr_answer(ivr.seq[2]), CTIERR_INVALID_LINE_HANDLE);
	ck_assert_uint_eq(ivr_count(CTI_LINE_CLOSED), 1);
}
END_TEST

START_TEST(a_device_whose_close_is_answered_too_late_is_told_to_be_closed_with_its_lines)
{
	ivr.fakes[0].late = true;
	ivr_make(ivr_close_device);
	cluster_advance(ivr.c, REQUEST_TIMEOUT);
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_PROTOCOL_TIMEOUT);
	ivr.fakes[0].late = false;
	ck_assert(ivr_until(SIG_DeviceClosed, SECONDS(10)));
	ivr_make(ivr_use_what_is_closed);
	ck_assert_uint_eq(ivr_answer(ivr.seq[3]), CTIERR_ILLEGAL_HANDLE);
	ck_assert_uint_eq(ivr_count(CTI_LINE_CLOSED), 1);
	ck_assert_uint_eq(ivr_count(CTI_DEVICE_CLOSED), 1);
}
END_TEST

START_TEST(ctf_03_what_was_to_be_closed_when_its_ctimanager_died_is_not_opened_again)
{
	ivr.fakes[0].mute = true;
	ivr_make(ivr_close_line);
	ivr_make(close_device_too);
	ck_assert_uint_eq(ivr_answers(ivr.seq[0]), 0);
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_ProviderInService, SECONDS(5)));
	cluster_advance(ivr.c, SECONDS(5));
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_SUCCESS);
	ck_assert_uint_eq(ivr_answer(ivr.seq[1]), CTIERR_SUCCESS);
	ck_assert_uint_eq(ivr.fakes[1].devices, 0);
}
END_TEST

START_TEST(ctf_03_a_close_that_timed_out_is_done_when_its_ctimanager_dies)
{
	ivr.fakes[0].mute = true;
	ivr_make(ivr_close_line);
	cluster_advance(ivr.c, REQUEST_TIMEOUT);
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_PROTOCOL_TIMEOUT);
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_LineClosed, SECONDS(5)));
	cluster_advance(ivr.c, SECONDS(5));
	ck_assert_uint_eq(ivr.fakes[1].devices, 1);
	ck_assert_uint_eq(ivr.fakes[1].lines, 0);
}
END_TEST

static void open_another_line(struct cti *from)
{
	ivr.seq[5] = cti_line_open(from, ivr.device, "5001", false);
}

static void open_another_device(struct cti *from)
{
	ivr.seq[6] = cti_device_open(from, 1, "CTIP_1", NULL);
}

START_TEST(what_opens_after_the_application_was_told_of_a_timeout_is_closed_again)
{
	size_t in_service = ivr_count(CTI_DEVICE_IN_SERVICE) + ivr_count(CTI_LINE_IN_SERVICE);

	ivr.fakes[0].late = true;
	ivr_make(open_another_line);
	ivr_make(open_another_device);
	cluster_advance(ivr.c, REQUEST_TIMEOUT);
	ck_assert_uint_eq(ivr_answer(ivr.seq[5]), CTIERR_PROTOCOL_TIMEOUT);
	ck_assert_uint_eq(ivr_answer(ivr.seq[6]), CTIERR_PROTOCOL_TIMEOUT);
	ivr.fakes[0].late = false;
	ck_assert(ivr_asks("ctim1", SIG_LineClose, SECONDS(10)));
	ck_assert(ivr_asks("ctim1", SIG_DeviceClose, SECONDS(1)));
	ck_assert_uint_eq(ivr_count(CTI_DEVICE_IN_SERVICE) + ivr_count(CTI_LINE_IN_SERVICE),
			  in_service);
	cluster_advance(ivr.c, SECONDS(1));
	ivr_make(open_another_line);
	ivr_make(open_another_device);
	ck_assert_uint_eq(ivr_answer(ivr.seq[5]), CTIERR_SUCCESS);
	ck_assert_uint_eq(ivr_answer(ivr.seq[6]), CTIERR_SUCCESS);
}
END_TEST

/* Sends events for line 5001 under the given handle, and optionally events that libcti finds by name.
 * Returns how many the application received. */
static size_t events_delivered(uint64_t line_handle, bool by_name_too)
{
	CallEvent call = CALL_EVENT__INIT;
	ExistingCallCompleted completed = EXISTING_CALL_COMPLETED__INIT;
	MediaEvent stream = MEDIA_EVENT__INIT;
	LineEvent line = LINE_EVENT__INIT;
	DeviceEvent device = DEVICE_EVENT__INIT;
	size_t before = ivr.told_n;

	call.call_handle = stream.call_handle = IVR_CALL;
	call.line_handle = completed.line_handle = line.line_handle = line_handle;
	call.device = completed.device = line.device = stream.device = (char *)"CTIRP_5000";
	call.dn = completed.dn = line.dn = stream.dn = (char *)"5001";
	device.device = (char *)"CTIP_1";
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_CallStateChanged, &call);
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_ExistingCallCompleted, &completed);
	if (by_name_too) {
		cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_StartReception, &stream);
		cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_DeviceClosed, &device);
	}
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_LineClosed, &line);
	cluster_advance(ivr.c, MS(100));
	return ivr.told_n - before;
}

START_TEST(events_of_an_open_that_timed_out_do_not_reach_the_next_open)
{
	struct fake_ctimanager *fake = &ivr.fakes[0];
	uint64_t old_line;

	fake->mute = true;
	ivr_make(open_another_line);
	ivr_make(open_another_device);
	old_line = fake->line_handle;
	cluster_advance(ivr.c, REQUEST_TIMEOUT);
	ck_assert_uint_eq(ivr_answer(ivr.seq[5]), CTIERR_PROTOCOL_TIMEOUT);
	ck_assert_uint_eq(events_delivered(old_line, true), 0);

	fake->mute = false;
	fake->late = true;
	ivr_make(open_another_line);
	ivr_make(open_another_device);
	ck_assert_uint_eq(events_delivered(old_line, true), 0);

	fake->late = false;
	cluster_advance(ivr.c, SECONDS(10));
	ck_assert_uint_eq(ivr_answer(ivr.seq[5]), CTIERR_SUCCESS);
	ck_assert_uint_eq(ivr_answer(ivr.seq[6]), CTIERR_SUCCESS);
	ck_assert_uint_eq(events_delivered(old_line, false), 0);
	ck_assert_uint_eq(events_delivered(fake->line_handle, true), 5);
}
END_TEST

START_TEST(a_device_that_is_reopened_after_it_was_reported_closed_is_closed_again)
{
	DeviceEvent closed = DEVICE_EVENT__INIT;

	ivr.fakes[1].late = true;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_asks("ctim2", SIG_DeviceOpen, SECONDS(5)));
	closed.device = (char *)"CTIRP_5000";
	cluster_post(ivr.c, "ctim2", CTIM_CTI_MANAGER, SIG_DeviceClosed, &closed);
	ck_assert(ivr_until(SIG_DeviceClosed, SECONDS(1)));
	ivr.fakes[1].late = false;
	ck_assert(ivr_asks("ctim2", SIG_DeviceClose, SECONDS(10)));
}
END_TEST

START_TEST(ctf_03_what_is_closed_while_it_is_opened_again_is_closed_though_that_ctimanager_dies_too)
{
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_DeviceInService, SECONDS(5)));
	ivr.fakes[1].mute = true;
	cluster_advance(ivr.c, MS(1));
	ivr_make(ivr_close_line);
	ck_assert_uint_eq(ivr_answers(ivr.seq[0]), 0);
	cluster_start(ivr.c, "ctim1");
	cluster_kill(ivr.c, "ctim2");
	ck_assert(ivr_asks("ctim1", SIG_DeviceOpen, SECONDS(5)));
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_SUCCESS);
	ivr.fakes[0].mute = true;
	ivr_make(close_device_too);
	ck_assert_uint_eq(ivr_answers(ivr.seq[1]), 0);
	cluster_kill(ivr.c, "ctim1");
	cluster_advance(ivr.c, SECONDS(1));
	ck_assert_uint_eq(ivr_answer(ivr.seq[1]), CTIERR_SUCCESS);
	ivr_make(ivr_use_what_is_closed);
	ck_assert_uint_eq(ivr_answer(ivr.seq[2]), CTIERR_INVALID_LINE_HANDLE);
	ck_assert_uint_eq(ivr_answer(ivr.seq[3]), CTIERR_ILLEGAL_HANDLE);
}
END_TEST

START_TEST(cmf_10_a_device_without_a_callmanager_is_asked_for_as_long_as_it_takes)
{
	ivr.fakes[1].refuse_device = "CTIRP_5000";
	ivr.fakes[1].refuse_with = CTIERR_CALL_MANAGER_NOT_AVAILABLE;
	ivr.fakes[1].refuse_times = 40;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_LineInService, SECONDS(300)));
	ck_assert_uint_eq(ivr_count(CTI_DEVICE_CLOSED), 0);
}
END_TEST

START_TEST(ctf_03_a_device_closed_while_its_line_is_opened_again_is_closed_with_it)
{
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_DeviceInService, SECONDS(5)));
	ivr.fakes[1].mute = true;
	cluster_advance(ivr.c, MS(1)); /* its line is asked for, in vain */
	ivr.fakes[1].mute = false;
	ivr_make(ivr_close_device);
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_SUCCESS);
	cluster_advance(ivr.c, REQUEST_TIMEOUT);
	ck_assert_uint_eq(ivr_count(CTI_LINE_CLOSED), 0);
	ivr_make(open_another_device);
	ck_assert_uint_eq(ivr_answer(ivr.seq[6]), CTIERR_SUCCESS);
}
END_TEST

static void open_in_partition(struct cti *from)
{
	ivr.seq[0] = cti_line_open_in(from, ivr.device, "5001", "Sales", false);
}

START_TEST(ctf_03_a_line_is_reopened_in_its_partition)
{
	ivr_make(open_in_partition);
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_SUCCESS);
	cluster_kill(ivr.c, "ctim1");
	cluster_advance(ivr.c, SECONDS(5));
	ck_assert_uint_eq(ivr.fakes[1].lines, 2);
	ck_assert_str_eq(ivr.fakes[1].partition, "Sales");
}
END_TEST

START_TEST(ctf_10_each_failover_gives_a_line_all_of_its_retries)
{
	for (unsigned i = 0; i < 2; i++) {
		ivr.fakes[i].refuse_line_with = CTIERR_TEMPORARY_FAILURE;
		ivr.fakes[i].refuse_line_times = 6;
	}
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_LineInService, SECONDS(100)));
	cluster_advance(ivr.c, SECONDS(1));
	cluster_start(ivr.c, "ctim1");
	cluster_kill(ivr.c, "ctim2");
	cluster_advance(ivr.c, SECONDS(100));
	ck_assert_uint_eq(ivr_count(CTI_LINE_CLOSED), 0);
	ck_assert_uint_eq(ivr_count(CTI_LINE_IN_SERVICE), 3);
}
END_TEST

static void close_provider(struct cti *from)
{
	ivr.seq[0] = cti_provider_close(from, 1);
}

START_TEST(a_closing_provider_asks_for_no_device_again)
{
	ivr.fakes[1].refuse_device = "CTIRP_5000";
	ivr.fakes[1].refuse_with = CTIERR_TEMPORARY_FAILURE;
	ivr.fakes[1].refuse_times = 1;
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_asks("ctim2", SIG_DeviceOpen, SECONDS(5)));
	cluster_advance(ivr.c, MS(1));
	ivr.fakes[1].mute = true;
	ivr_make(close_provider);
	cluster_advance(ivr.c, SECONDS(10));
	ck_assert_uint_eq(ivr_answer(ivr.seq[0]), CTIERR_SUCCESS);
	ck_assert_uint_eq(ivr.fakes[1].devices, 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, up_open, ivr_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_line_whose_close_is_answered_too_late_is_told_to_be_closed),
		CASE(a_device_whose_close_is_answered_too_late_is_told_to_be_closed_with_its_lines),
		CASE(ctf_03_what_was_to_be_closed_when_its_ctimanager_died_is_not_opened_again),
		CASE(ctf_03_a_close_that_timed_out_is_done_when_its_ctimanager_dies),
		CASE(what_opens_after_the_application_was_told_of_a_timeout_is_closed_again),
		CASE(events_of_an_open_that_timed_out_do_not_reach_the_next_open),
		CASE(a_device_that_is_reopened_after_it_was_reported_closed_is_closed_again),
		CASE(ctf_03_what_is_closed_while_it_is_opened_again_is_closed_though_that_ctimanager_dies_too),
		CASE(cmf_10_a_device_without_a_callmanager_is_asked_for_as_long_as_it_takes),
		CASE(ctf_03_a_device_closed_while_its_line_is_opened_again_is_closed_with_it),
		CASE(ctf_03_a_line_is_reopened_in_its_partition),
		CASE(ctf_10_each_failover_gives_a_line_all_of_its_retries),
		CASE(a_closing_provider_asks_for_no_device_again),
	};

	return suite_main(argc, argv, "cluster/test_libcti_unanswered", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
