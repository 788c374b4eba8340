/* The application library against CTIManagers that pretend: what a user may, as it changes. */
#include "tests/lib/ivr.h"
#include "tests/lib/suite.h"

#include <string.h>

static void up(void)
{
	ivr_up(2);
}

static void alone(void)
{
	ivr_up(2);
	memset(ivr.provider.ctimanagers, 0, sizeof(ivr.provider.ctimanagers));
	ivr.provider.ctimanagers[0] = 1;
}

/* The CTIManager wants the provider to log in anew. */
static void log_in_anew(void)
{
	ProviderEvent closed = PROVIDER_EVENT__INIT;

	closed.has_reason = true;
	closed.reason = CTIERR_INVALID_USER_SETTINGS;
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_ProviderClosed, &closed);
	ck_assert(ivr_until(SIG_ProviderOutOfService, SECONDS(1)));
}

START_TEST(grp_04_who_may_less_than_before_logs_in_anew_where_he_was)
{
	size_t from, out, in;

	ivr_open();
	ivr_new_call();
	from = ivr.told_n;
	log_in_anew();
	ck_assert(ivr_until(SIG_LineInService, SECONDS(1)));
	out = ivr_find(from, CTI_PROVIDER_OUT_OF_SERVICE, NULL);
	in = ivr_find(from, CTI_PROVIDER_IN_SERVICE, NULL);
	ck_assert_uint_eq(ivr_find(from, CTI_CALL_OBSERVATION_ENDED, "CTIRP_5000"), from);
	ck_assert_uint_lt(ivr_find(from, CTI_DEVICE_OUT_OF_SERVICE, "CTIRP_5000"), out);
	ck_assert_uint_lt(out, in);
	ck_assert(!ivr.told[out].event.no_backup);
	ck_assert_uint_eq(ivr.told[in].event.node, 1);
	ck_assert_uint_lt(in, ivr_find(from, CTI_DEVICE_IN_SERVICE, "CTIRP_5000"));
	ck_assert_uint_eq(ivr.fakes[0].providers, 2);
	ck_assert_uint_eq(ivr.fakes[1].providers, 0);
}
END_TEST

START_TEST(grp_04_who_may_not_log_in_anew_is_closed_and_told_why)
{
	ivr_open();
	ivr.fakes[0].refuse_provider = CTIERR_DIRECTORY_LOGIN_FAILED;
	log_in_anew();
	ck_assert(ivr_until(SIG_ProviderClosed, SECONDS(1)));
	ck_assert_uint_eq(ivr.told[ivr_find(0, CTI_PROVIDER_CLOSED, NULL)].event.result,
			  CTIERR_DIRECTORY_LOGIN_FAILED);
	ck_assert_uint_eq(ivr.fakes[1].providers, 0);
}
END_TEST

START_TEST(grp_04_who_finds_his_ctimanager_full_goes_to_the_next)
{
	ivr_open();
	ivr.fakes[0].refuse_provider = CTIERR_MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED;
	log_in_anew();
	ck_assert(ivr_until(SIG_LineInService, SECONDS(1)));
	ck_assert_uint_eq(ivr.fakes[1].providers, 1);
}
END_TEST

START_TEST(grp_04_without_another_ctimanager_a_temporary_refusal_is_retried)
{
	ivr_open();
	ivr.fakes[0].refuse_provider = CTIERR_TEMPORARY_FAILURE;
	log_in_anew();
	ck_assert(!ivr.told[ivr_find(0, CTI_PROVIDER_OUT_OF_SERVICE, NULL)].event.no_backup);
	ck_assert(!ivr_until(SIG_ProviderInService, SECONDS(100)));
	ivr.fakes[0].refuse_provider = 0;
	ck_assert(ivr_until(SIG_LineInService, SECONDS(31)));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_CLOSED), 0);
}
END_TEST

START_TEST(mgr_06_a_ctimanager_without_backup_that_dies_meanwhile_is_retried)
{
	ivr_open();
	log_in_anew();
	cluster_kill(ivr.c, "ctim1");
	cluster_advance(ivr.c, SECONDS(100));
	cluster_start(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_LineInService, SECONDS(31)));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_CLOSED), 0);
}
END_TEST

START_TEST(usr_04_rights_that_changed_while_no_ctimanager_told_are_told_by_the_next)
{
	ivr.fakes[0].capabilities = 16;
	ivr.fakes[1].capabilities = 16;
	ivr_open();
	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_LineInService, SECONDS(1)));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_USER_CHANGED), 0);
	cluster_start(ivr.c, "ctim1");
	ivr.fakes[0].capabilities = 64;
	cluster_kill(ivr.c, "ctim2");
	ck_assert(ivr_until(SIG_ProviderUserChanged, SECONDS(40)));
	cluster_advance(ivr.c, MS(100));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_USER_CHANGED), 1);
	ck_assert_uint_eq(ivr.told[ivr_find(0, CTI_PROVIDER_USER_CHANGED, NULL)].event.capabilities,
			  64);
}
END_TEST

/* ---- devices that were gained or lost while no CTIManager told ------------------------------- */

/* The change that was told of a device from there on; 0 = none. */
static int told_of(size_t from, const char *device)
{
	size_t at = ivr_find(from, CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED, device);

	return at == SIZE_MAX ? 0 : (int)ivr.told[at].event.change;
}

static size_t fail_over(void)
{
	size_t from = ivr.told_n;

	cluster_kill(ivr.c, "ctim1");
	ck_assert(ivr_until(SIG_LineInService, SECONDS(1)));
	cluster_advance(ivr.c, MS(200));
	return from;
}

START_TEST(ctf_10_devices_gained_and_lost_on_the_way_to_the_next_ctimanager_are_announced)
{
	size_t from;

	ivr.fakes[1].controls[0] = "CTIP_6001";
	ivr.fakes[1].controls[1] = "CTIRP_5000";
	ivr.fakes[1].controls[2] = "SEP000000000009";
	ivr.fakes[1].page_by_page = true;
	ivr_open();
	cluster_advance(ivr.c, MS(200));
	from = fail_over();
	ck_assert_int_eq(told_of(0, "SEP000000000001"), CTI_DEVICE_REMOVED);
	ck_assert_int_eq(told_of(from, "CTIP_6001"), CTI_DEVICE_CREATED);
	ck_assert_int_eq(told_of(from, "SEP000000000009"), CTI_DEVICE_CREATED);
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 3);
	ck_assert_uint_eq(ivr.fakes[1].lists, 3);
}
END_TEST

START_TEST(ctf_10_what_the_first_ctimanager_has_told_is_no_news_of_the_next)
{
	ProviderDeviceEvent ev = PROVIDER_DEVICE_EVENT__INIT;

	ivr.fakes[1].controls[0] = "CTIP_6001";
	ivr.fakes[1].controls[1] = "CTIRP_5000";
	ivr_open();
	cluster_advance(ivr.c, MS(200));
	ev.device = (char *)"SEP000000000001";
	ev.change = DEVICE_CHANGE__REMOVED;
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_ProviderDeviceConfigurationChanged, &ev);
	ev.device = (char *)"CTIP_6001";
	ev.change = DEVICE_CHANGE__CREATED;
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_ProviderDeviceConfigurationChanged, &ev);
	cluster_advance(ivr.c, MS(200));
	fail_over();
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 2);
}
END_TEST

START_TEST(ctf_10_a_list_that_cannot_be_had_now_is_asked_for_again)
{
	ivr.fakes[1].controls[0] = "CTIRP_5000";
	ivr.fakes[1].refuse_list = CTIERR_DB_ERROR;
	ivr_open();
	cluster_advance(ivr.c, MS(200));
	fail_over();
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 0);
	cluster_advance(ivr.c, SECONDS(5));
	ck_assert_uint_eq(ivr.fakes[1].lists, 2);
	ck_assert_int_eq(told_of(0, "SEP000000000001"), CTI_DEVICE_REMOVED);
}
END_TEST

/* It is on no page, and known all the same: at the next CTIManager it is missed. */
START_TEST(ctf_10_a_device_gained_between_two_pages_of_the_list_is_known)
{
	ProviderDeviceEvent ev = PROVIDER_DEVICE_EVENT__INIT;
	size_t from;

	ivr.fakes[0].page_by_page = true;
	cluster_start(ivr.c, "ivr");
	ck_assert(ivr_asks("ctim1", SIG_ProviderGetDeviceInfo, SECONDS(1)));
	ivr.fakes[0].late = true;
	cluster_advance(ivr.c, MS(100));
	ck_assert_uint_eq(ivr.fakes[0].lists, 2);
	ev.device = (char *)"CTIP_6001";
	ev.change = DEVICE_CHANGE__CREATED;
	cluster_post(ivr.c, "ctim1", CTIM_CTI_MANAGER, SIG_ProviderDeviceConfigurationChanged, &ev);
	cluster_advance(ivr.c, MS(100));
	ivr.fakes[0].late = false;
	cluster_advance(ivr.c, SECONDS(10));
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 1);
	from = fail_over();
	ck_assert_int_eq(told_of(from, "CTIP_6001"), CTI_DEVICE_REMOVED);
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 2);
}
END_TEST

START_TEST(mgr_06_a_provider_without_backup_lists_its_devices_for_the_return)
{
	ivr_open();
	cluster_advance(ivr.c, SECONDS(5));
	ck_assert_uint_eq(ivr.fakes[0].lists, 1);
}
END_TEST

/* ---- what was acquired ------------------------------------------------------------------------ */

static void super(void)
{
	ivr_up(2);
	ivr.fakes[0].capabilities = ivr.fakes[1].capabilities = CTI_MAY_CONTROL_ALL_DEVICES;
}

static void acquire_two(struct cti *cti)
{
	ivr.seq[0] = cti_provider_device_acquire(cti, 1, "SEP000000000007");
	ivr.seq[1] = cti_provider_device_acquire(cti, 1, "SEP000000000008");
}

static void let_one_go(struct cti *cti)
{
	ivr.seq[2] = cti_provider_device_deacquire(cti, 1, "SEP000000000007");
}

START_TEST(ctf_10_sup_02_what_was_acquired_is_acquired_again_without_a_word)
{
	size_t from;

	ivr_open();
	ivr_make(acquire_two);
	ck_assert_uint_eq(ivr_answer(ivr.seq[1]), CTIERR_SUCCESS);
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 2);
	from = fail_over();
	ck_assert_uint_eq(ivr.fakes[1].acquired, 2);
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 2);
	ivr_make(let_one_go);
	ck_assert_uint_eq(ivr_answer(ivr.seq[2]), CTIERR_SUCCESS);
	ck_assert_int_eq(told_of(from, "SEP000000000007"), CTI_DEVICE_REMOVED);
	/* It is not asked for by the one after the next. */
	cluster_start(ivr.c, "ctim1");
	ivr.fakes[0].acquired = 0;
	cluster_kill(ivr.c, "ctim2");
	cluster_advance(ivr.c, SECONDS(1));
	ck_assert_uint_eq(ivr.fakes[0].acquired, 1);
}
END_TEST

START_TEST(ctf_10_sup_02_what_cannot_be_acquired_again_is_told_as_lost)
{
	size_t from;

	ivr.fakes[1].refuse_device = "SEP000000000008";
	ivr.fakes[1].refuse_with = CTIERR_DEVICE_RESTRICTED;
	ivr_open();
	ivr_make(acquire_two);
	from = fail_over();
	ck_assert_int_eq(told_of(from, "SEP000000000007"), 0);
	ck_assert_int_eq(told_of(from, "SEP000000000008"), CTI_DEVICE_REMOVED);
}
END_TEST

START_TEST(ctf_10_sup_02_what_cannot_be_acquired_for_now_is_asked_for_again)
{
	ivr.fakes[1].refuse_device = "SEP000000000008";
	ivr.fakes[1].refuse_with = CTIERR_DB_ERROR;
	ivr.fakes[1].refuse_times = 1;
	ivr_open();
	ivr_make(acquire_two);
	fail_over();
	ck_assert_uint_eq(ivr.fakes[1].acquired, 1);
	cluster_advance(ivr.c, SECONDS(5));
	ck_assert_uint_eq(ivr.fakes[1].acquired, 3);
	ck_assert_uint_eq(ivr_count(CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED), 2);
}
END_TEST

START_TEST(ctf_10_sup_02_without_the_right_what_was_acquired_and_is_not_his_own_is_told_as_lost)
{
	size_t from;

	ivr.fakes[1].capabilities = CTI_MAY_MONITOR_PARK;
	ivr.fakes[1].controls[0] = "CTIRP_5000";
	ivr.fakes[1].controls[1] = "SEP000000000001";
	ivr.fakes[1].controls[2] = "SEP000000000008";
	ivr_open();
	cluster_advance(ivr.c, MS(200));
	ivr_make(acquire_two);
	from = fail_over();
	ck_assert_uint_eq(ivr.fakes[1].acquired, 0);
	ck_assert_int_eq(told_of(from, "SEP000000000007"), CTI_DEVICE_REMOVED);
	ck_assert_int_eq(told_of(from, "SEP000000000008"), 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, up, ivr_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(grp_04_who_may_less_than_before_logs_in_anew_where_he_was),
		CASE(grp_04_who_may_not_log_in_anew_is_closed_and_told_why),
		CASE(grp_04_who_finds_his_ctimanager_full_goes_to_the_next),
		SUITE_CASE_WITH(grp_04_without_another_ctimanager_a_temporary_refusal_is_retried,
				alone, ivr_down),
		SUITE_CASE_WITH(mgr_06_a_ctimanager_without_backup_that_dies_meanwhile_is_retried,
				alone, ivr_down),
		CASE(ctf_10_devices_gained_and_lost_on_the_way_to_the_next_ctimanager_are_announced),
		CASE(ctf_10_what_the_first_ctimanager_has_told_is_no_news_of_the_next),
		CASE(ctf_10_a_device_gained_between_two_pages_of_the_list_is_known),
		CASE(ctf_10_a_list_that_cannot_be_had_now_is_asked_for_again),
		SUITE_CASE_WITH(mgr_06_a_provider_without_backup_lists_its_devices_for_the_return,
				alone, ivr_down),
		SUITE_CASE_WITH(ctf_10_sup_02_what_was_acquired_is_acquired_again_without_a_word,
				super, ivr_down),
		SUITE_CASE_WITH(ctf_10_sup_02_what_cannot_be_acquired_again_is_told_as_lost, super,
				ivr_down),
		SUITE_CASE_WITH(ctf_10_sup_02_what_cannot_be_acquired_for_now_is_asked_for_again,
				super, ivr_down),
		SUITE_CASE_WITH(
			ctf_10_sup_02_without_the_right_what_was_acquired_and_is_not_his_own_is_told_as_lost,
			super, ivr_down),
		CASE(usr_04_rights_that_changed_while_no_ctimanager_told_are_told_by_the_next),
	};

	return suite_main(argc, argv, "cluster/test_libcti_rights", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
