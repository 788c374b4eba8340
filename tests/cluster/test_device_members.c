/* CTIDeviceLineMgr and the members of its device's group, which come and go at one instant, or change in
 * the database. */
#include "tests/lib/cti_moment.h"
#include "tests/lib/suite.h"

#include <stdio.h>

#include "common/base/cti_error.h"
#include "common/base/param.h"

#define PHONE "SEP000000000001"
#define PORT  "CTIP_1"

static void registered(int node)
{
	CtiDeviceRegisterNotifyWithLineInfo m = CTI_DEVICE_REGISTER_NOTIFY_WITH_LINE_INFO__INIT;

	m.device = (char *)(uintptr_t)PHONE;
	ccm_tell(node, SIG_CtiDeviceRegisterNotifyWithLineInfo, &m);
}

/* ---- members --------------------------------------------------------------------------------- */

START_TEST(a_phone_is_found_where_it_is_while_another_callmanager_does_not_answer)
{
	fx->ccm[1].mute = true;
	fx->ccm[2].phone_here = true;
	cluster_kill(fx->c, "ccm2");
	cluster_advance(fx->c, SECONDS(1));
	cti_moment_post_open(0, 2, PHONE, -1);
	cti_moment_asked("ccm1");
	cluster_start(fx->c, "ccm2");
	ck_assert(app_told_within(0, "DeviceInService " PHONE " 2\n", SECONDS(2)));
}
END_TEST

/* What a CallManager that came anew does not know is asked there again. */
START_TEST(members_that_come_and_go_while_their_phone_is_looked_up_are_asked_again)
{
	app_device_open(0, 2, PHONE, -1);
	ck_assert(app_told(0, "DeviceOutOfService " PHONE));
	cluster_advance(fx->c, SECONDS(1));
	cluster_mark(fx->c);
	cti_moment_changed(PHONE);
	cti_moment_status(PHONE, 2, false);
	cti_moment_status(PHONE, 2, false);
	cti_moment_status(PHONE, 2, true);
	cluster_advance(fx->c, SECONDS(1));
	ck_assert_uint_eq(
		cluster_count_signal(fx->c, "ccm2", NULL, SIG_CtiDeviceOpenDeviceReq, NULL, NULL),
		1);
	registered(2);
	ck_assert(app_told(0, "DeviceInService " PHONE " 2\n"));
}
END_TEST

START_TEST(a_phone_that_is_registered_where_it_was_has_not_moved)
{
	fx->ccm[1].phone_here = true;
	app_device_open(0, 2, PHONE, -1);
	ck_assert(app_told(0, "DeviceInService " PHONE " 1\n"));
	cluster_advance(fx->c, SECONDS(1));
	app_forget(0);
	registered(1);
	cluster_advance(fx->c, SECONDS(1));
	app_told_exactly(0, "");
}
END_TEST

/* Its answer comes when the phone's group has lost it. */
START_TEST(usr_07_a_callmanager_that_is_no_member_any_more_has_no_say)
{
	static uint32_t group[] = { 1, 3 };
	DeviceConfig config = DEVICE_CONFIG__INIT;
	CtiDbDeviceRes res = CTI_DB_DEVICE_RES__INIT;
	const struct sdl_pid db = {
		.node = 1, .type = CTIM_DB_ACCESS, .app = SDL_APP_CTIMANAGER, .inst = 1
	};
	uint32_t async;

	fx->ccm[1].phone_here = true;
	fx->ccm[2].mute = true;
	cti_moment_post_open(0, 2, PHONE, -1);
	async = cti_moment_asked("ccm2");
	ck_assert(app_told(0, "DeviceInService " PHONE " 1\n"));
	cti_moment_changed(PHONE);
	cti_moment_status(PHONE, 1, false);
	config.name = (char *)(uintptr_t)PHONE;
	config.kind = DEVICE_KIND__DEVICE_SCCP_PHONE;
	config.group = group;
	config.n_group = 2;
	res.cookie = 1;
	res.name = config.name;
	res.device = &config;
	cti_moment_say(db, PHONE, SIG_CtiDbDeviceRes, &res);
	cti_moment_settle();
	cti_moment_opened(2, PHONE, async);
	app_forget(0);
	cluster_advance(fx->c, SECONDS(1));
	ck_assert(!app_knows(0, "InService"));
	registered(3);
	ck_assert(app_told(0, "DeviceInService " PHONE " 3\n"));
}
END_TEST

/* Down its group: it has lost its CallManager, of which that one has not told yet (CMF-04). */
START_TEST(cmf_15_a_phone_that_registers_further_down_its_group_has_lost_its_callmanager)
{
	static uint32_t group[] = { 1, 2, 3 };
	DeviceConfig config = DEVICE_CONFIG__INIT;
	CtiDbDeviceRes res = CTI_DB_DEVICE_RES__INIT;
	const struct sdl_pid db = {
		.node = 1, .type = CTIM_DB_ACCESS, .app = SDL_APP_CTIMANAGER, .inst = 1
	};

	app_device_open(0, 2, PHONE, -1);
	ck_assert(app_told(0, "DeviceOutOfService " PHONE));
	cti_moment_changed(PHONE);
	config.name = (char *)(uintptr_t)PHONE;
	config.kind = DEVICE_KIND__DEVICE_SCCP_PHONE;
	config.group = group;
	config.n_group = 3;
	res.cookie = 1;
	res.name = config.name;
	res.device = &config;
	cti_moment_say(db, PHONE, SIG_CtiDbDeviceRes, &res);
	cluster_advance(fx->c, SECONDS(1));
	registered(2);
	ck_assert(app_told(0, "DeviceInService " PHONE " 2\n"));
	app_forget(0);
	registered(3);
	ck_assert(app_told(0, "DeviceInService " PHONE " 3\n"));
	app_told_exactly(0, "DeviceOutOfService " PHONE " 1001\nDeviceInService " PHONE " 3\n");
}
END_TEST

/* A member of the old group answers while the new one is looked up. */
START_TEST(cmf_07_a_phone_is_sought_in_its_new_group_whatever_the_old_one_says_meanwhile)
{
	static uint32_t group[] = { 3 };
	const struct sdl_pid db = {
		.node = 1, .type = CTIM_DB_ACCESS, .app = SDL_APP_CTIMANAGER, .inst = 1
	};
	DeviceConfig config = DEVICE_CONFIG__INIT;
	CtiDbDeviceRes res = CTI_DB_DEVICE_RES__INIT;
	CtiDeviceOpenDeviceRes not_here = CTI_DEVICE_OPEN_DEVICE_RES__INIT;

	fx->ccm[1].phone_here = fx->ccm[3].phone_here = true;
	fx->ccm[2].mute = true;
	cti_moment_post_open(0, 2, PHONE, -1);
	not_here.async_response = cti_moment_asked("ccm2");
	ck_assert(app_told(0, "DeviceInService " PHONE " 1\n"));
	cti_moment_changed(PHONE);
	cti_moment_status(PHONE, 1, false);
	cti_moment_say(cti_moment_registrar(2), PHONE, SIG_CtiDeviceOpenDeviceRes, &not_here);
	cti_moment_settle();
	config.name = (char *)(uintptr_t)PHONE;
	config.kind = DEVICE_KIND__DEVICE_SCCP_PHONE;
	config.group = group;
	config.n_group = 1;
	res.cookie = 1;
	res.name = config.name;
	res.device = &config;
	cti_moment_say(db, PHONE, SIG_CtiDbDeviceRes, &res);
	ck_assert(app_told(0, "DeviceInService " PHONE " 3\n"));
}
END_TEST

/* The phone holds a turn at ccm2, which fails before the new member's CmLink has responded. */
START_TEST(cmf_02_a_member_that_fails_while_a_new_one_is_watched_is_asked_again)
{
	static uint32_t group[] = { 1, 2, 3 };
	const struct sdl_pid db = {
		.node = 1, .type = CTIM_DB_ACCESS, .app = SDL_APP_CTIMANAGER, .inst = 1
	};
	DeviceConfig config = DEVICE_CONFIG__INIT;
	CtiDbDeviceRes res = CTI_DB_DEVICE_RES__INIT;

	fx->ccm[1].phone_here = fx->ccm[2].mute = true;
	cti_moment_post_open(0, 2, PHONE, -1);
	cti_moment_asked("ccm2");
	ck_assert(app_told(0, "DeviceInService " PHONE " 1\n"));
	cti_moment_changed(PHONE);
	cti_moment_status(PHONE, 1, false);
	config.name = (char *)(uintptr_t)PHONE;
	config.kind = DEVICE_KIND__DEVICE_SCCP_PHONE;
	config.group = group;
	config.n_group = 3;
	res.cookie = 1;
	res.name = config.name;
	res.device = &config;
	cti_moment_say(db, PHONE, SIG_CtiDbDeviceRes, &res);
	ck_assert(sdl_program_step(cluster_program(fx->c, "cti1")));
	cti_moment_status(PHONE, 2, false);
	cluster_mark(fx->c);
	cti_moment_status(PHONE, 2, true);
	ck_assert_uint_eq(
		cluster_count_signal(fx->c, "cti1", "CM 2", SIG_CmOpenTurnReq, NULL, NULL), 1);
}
END_TEST

START_TEST(cmf_10_a_device_that_nobody_takes_is_looked_up_again_if_its_group_has_changed_meanwhile)
{
	fx->ccm[1].mute = true;
	cti_moment_post_open(0, 2, PORT, -1);
	cti_moment_asked("ccm1");
	cluster_mark(fx->c);
	cti_moment_changed(PORT);
	cti_moment_status(PORT, 2, false);
	cti_moment_status(PORT, 1, false);
	cluster_advance(fx->c, MS(100));
	ck_assert_uint_eq(cluster_count_signal(fx->c, "cti1", NULL, SIG_CtiDbDeviceReq, NULL, NULL),
			  1);
	ck_assert(app_told(0, "DeviceOutOfService CTIP_1 1003\n"));
	cti_moment_status(PORT, 2, true);
	ck_assert(app_told(0, "DeviceInService CTIP_1 2\n"));
}
END_TEST

/* ---- the database ---------------------------------------------------------------------------- */

static void database_says(DbResult result, bool allowed)
{
	const struct sdl_pid db = {
		.node = 1, .type = CTIM_DB_ACCESS, .app = SDL_APP_CTIMANAGER, .inst = 1
	};
	DeviceConfig config = DEVICE_CONFIG__INIT;
	CtiDbDeviceRes res = CTI_DB_DEVICE_RES__INIT;

	app_device_open(0, 2, PHONE, -1);
	ck_assert(app_told(0, "DeviceOutOfService " PHONE));
	app_forget(0);
	cti_moment_changed(PHONE);
	config.name = (char *)(uintptr_t)PHONE;
	config.kind = DEVICE_KIND__DEVICE_SCCP_PHONE;
	config.has_cti_allowed = true;
	config.cti_allowed = allowed;
	res.cookie = 1;
	res.name = config.name;
	res.result = result;
	res.device = result ? NULL : &config;
	cti_moment_say(db, PHONE, SIG_CtiDbDeviceRes, &res);
	cluster_advance(fx->c, SECONDS(1));
}

START_TEST(usr_07_a_waiting_device_that_is_removed_or_forbidden_is_closed)
{
	database_says(_i ? DB_RESULT__DB_OK : DB_RESULT__DB_NOT_FOUND, false);
	app_told_exactly(0, _i ? "DeviceClosed " PHONE " DEVICE_RESTRICTED\n"
			       : "DeviceClosed " PHONE " INVALID_DEVICE_NAME\n");
	app_device_open(0, 3, PHONE, -1);
	ck_assert(app_told(0, "Response 3 SUCCESS\n"));
}
END_TEST

static void changes(const char *name)
{
	DbChangeNotify change = DB_CHANGE_NOTIFY__INIT;

	change.table = (char *)"device";
	change.pkid = (char *)"00000000-0000-0000-0000-000000000000";
	change.operation = (char *)"update";
	change.name = (char *)(uintptr_t)name;
	cluster_mark(fx->c);
	cluster_post(fx->c, "cti1", CTIM_CTI_MANAGER, SIG_DbChangeNotify, &change);
	cluster_advance(fx->c, MS(100));
}

static unsigned looked_up(const char *device)
{
	return cluster_count_signal(fx->c, "cti1", device, SIG_CtiDeviceConfigChanged, NULL, NULL);
}

START_TEST(usr_07_a_device_that_a_change_names_is_looked_up_and_all_if_it_names_none)
{
	app_device_open(0, 2, PORT, MEDIA_REGISTRATION__STATIC);
	app_device_open(0, 3, "CTIP_3", MEDIA_REGISTRATION__STATIC);
	ck_assert(app_told(0, "DeviceInService CTIP_3 1\n"));
	changes(PORT);
	ck_assert_uint_eq(looked_up(PORT), 1);
	ck_assert_uint_eq(looked_up("CTIP_3"), 0);
	changes(NULL);
	ck_assert_uint_eq(looked_up(PORT), 1);
	ck_assert_uint_eq(looked_up("CTIP_3"), 1);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, cti_moment_up, cti_fixture_down)

#define LOOP(t, times)                                                                             \
	{                                                                                          \
		.name = #t, .test = (t), .setup = cti_moment_up, .teardown = cti_fixture_down,     \
		.loop_to = (times)                                                                 \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_phone_is_found_where_it_is_while_another_callmanager_does_not_answer),
		CASE(members_that_come_and_go_while_their_phone_is_looked_up_are_asked_again),
		CASE(a_phone_that_is_registered_where_it_was_has_not_moved),
		CASE(usr_07_a_callmanager_that_is_no_member_any_more_has_no_say),
		CASE(cmf_15_a_phone_that_registers_further_down_its_group_has_lost_its_callmanager),
		CASE(cmf_07_a_phone_is_sought_in_its_new_group_whatever_the_old_one_says_meanwhile),
		CASE(cmf_02_a_member_that_fails_while_a_new_one_is_watched_is_asked_again),
		CASE(cmf_10_a_device_that_nobody_takes_is_looked_up_again_if_its_group_has_changed_meanwhile),
		LOOP(usr_07_a_waiting_device_that_is_removed_or_forbidden_is_closed, 2),
		CASE(usr_07_a_device_that_a_change_names_is_looked_up_and_all_if_it_names_none),
	};

	return suite_main(argc, argv, "cluster/test_device_members", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
