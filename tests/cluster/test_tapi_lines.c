/* TAPI's devices, versions, handles and privileges. */
#include <string.h>

#include "tests/lib/tapi_bed.h"

#define LINE_APP  (tsp->apps[TAPI_LINE])
#define PHONE_APP (tsp->apps[TAPI_PHONE])

static uint32_t open_as(const char *name, uint32_t privileges)
{
	struct tapi_open_params p = tsp_params(name);
	uint32_t line;

	p.privileges = privileges;
	line = tsp_open_with(p);
	tsp_take_one(line, LINE_LINEDEVSTATE);
	return line;
}

static int32_t try_open(struct tapi_open_params p)
{
	uint32_t line;

	return tapi_open(tapi, TAPI_LINE, &p, &line);
}

START_TEST(each_directory_number_is_a_line_and_each_phone_or_port_a_phone)
{
	struct tapi_line *line, *other;

	ck_assert_uint_eq(tsp_phone_id("RP"), UINT32_MAX);
	ck_assert_uint_eq(tsp_phone_id("SEP1005"), UINT32_MAX);
	ck_assert_uint_lt(tsp_phone_id("PORT1"), tsp->devices_n[TAPI_PHONE]);
	ck_assert_uint_lt(tsp_line_id("1202"), tsp->devices_n[TAPI_LINE]);
	tsp_ok(tapi_line(tapi, LINE_APP, tsp_line_id("LEFT/1100"), &line));
	tsp_ok(tapi_line(tapi, LINE_APP, tsp_line_id("RIGHT/1100"), &other));
	ck_assert_uint_ne(line->permanent_id, other->permanent_id);
	tsp_ok(tapi_line(tapi, LINE_APP, tsp_line_id("1001"), &line));
	ck_assert_str_eq(line->display, "Front Desk");
	ck_assert_str_eq(line->device->model, "Cisco 7960");
	ck_assert_uint_eq(line->max_calls, 4);
	ck_assert_uint_eq(tapi_media_modes(line), LINEMEDIAMODE_INTERACTIVEVOICE);
	tsp_fails(tapi_line(tapi, LINE_APP, tsp->devices_n[TAPI_LINE], &line), LINEERR_BADDEVICEID);
	tsp_expect(0, "");
}
END_TEST

START_TEST(permanent_ids_do_not_depend_on_the_user)
{
	struct tapi_line *first, *second;

	tsp_ok(tapi_line(tapi, LINE_APP, tsp_line_id("5000"), &first));
	tsp_new("other", "other", "ccm1");
	tsp_initialize();
	tsp_ok(tapi_line(tapi, LINE_APP, tsp_line_id("5000"), &second));
	ck_assert_uint_ne(first->id, second->id);
	ck_assert_uint_eq(first->permanent_id, second->permanent_id);
}
END_TEST

START_TEST(a_user_with_many_devices_gets_all_of_them)
{
	tsp_new("super", "super", "ccm1");
	for (int i = 0; i < 70; i++) {
		tsp_do("admin add port MANY%d --pool main", i);
		tsp_do("admin add line MANY%d 1  40%02d", i, i);
		tsp_do("associate super MANY%d", i);
	}
	tsp_initialize();
	ck_assert_uint_eq(tsp->devices_n[TAPI_LINE], 71);
	tsp_answered(tsp_open("4069"), "1005");
}
END_TEST

START_TEST(prt_04_a_port_with_two_lines_is_refused)
{
	tsp_fails(try_open(tsp_params("6003")), LINEERR_OPERATIONFAILED);
	tsp_logged("one line");
	ck_assert_str_eq(tsp_node("PORT3"), "");
	tsp_do("admin remove line PORT3 2");
	tsp_advance(5000);
	tsp_answered(tsp_open("6003"), "1005");
}
END_TEST

START_TEST(devices_are_created_and_removed)
{
	uint32_t line, phone, id = tsp->devices_n[TAPI_LINE];
	struct tapi_open_params p;

	tsp_do("associate ivr SEP1005");
	ck_assert_uint_eq(tsp_take_one(0, LINE_CREATE).param1, id);
	ck_assert_uint_eq(tsp_take_one(0, PHONE_CREATE).param1, tsp->devices_n[TAPI_PHONE]);
	p = tsp_params("1005");
	line = tsp_open("1005");
	phone = tsp_open_phone("SEP1005");
	tsp_answered(line, "1006");
	tsp_do("dissociate ivr SEP1005");
	tsp_take_one(line, LINE_CLOSE);
	tsp_take_one(phone, PHONE_CLOSE);
	ck_assert_uint_eq(tsp_take_one(0, LINE_REMOVE).param1, id);
	tsp_expect(0, "PHONE_REMOVE");
	tsp_fails(try_open(p), LINEERR_NODEVICE);
	tsp_do("associate ivr SEP1005");
	ck_assert_uint_eq(tsp_take_one(0, LINE_CREATE).param1, tsp_line_id("1005"));
	tsp_open("1005");
}
END_TEST

START_TEST(lines_are_added_to_and_removed_from_an_open_device)
{
	uint32_t first = tsp_open("1001"), added;

	tsp_do("admin add line SEP1001 2  1401");
	tsp_advance(10000);
	tsp_expect(0, "LINE_CREATE");
	added = tsp_open("1401");
	tsp_answered(added, "1005");
	tsp_do("phone 1005 hangup");
	tsp_do("admin remove line SEP1001 2");
	tsp_advance(10000);
	tsp_expect(0, "LINE_REMOVE");
	tsp_take_one(added, LINE_CLOSE);
	tsp_answered(first, "1005");
}
END_TEST

START_TEST(exm_20_a_login_creates_the_new_line_before_it_closes_the_old_one)
{
	static const uint32_t order[] = { LINE_LINEDEVSTATE, PHONE_STATE, LINE_CREATE,
					  LINE_CLOSE,	     LINE_REMOVE, PHONE_STATE };
	size_t first;

	tsp_do("admin change phone SEP1001 --allowhotelingflag t");
	tsp_do("admin add deviceprofile Desk 1007 outside");
	tsp_advance(10000);
	tsp_open("1001");
	tsp_open_phone("SEP1001");
	first = tsp->messages_n;
	tsp_do("phone SEP1001 login outside --node ccm1");
	tsp_advance(10000);
	ck_assert_uint_eq(tsp->messages_n - first, sizeof(order) / sizeof(order[0]));
	for (size_t i = first; i < tsp->messages_n; i++)
		ck_assert_uint_eq(tsp->messages[i].m.id, order[i - first]);
	tsp_answered(tsp_open("SEP1001/1007"), "1005");
}
END_TEST

/* The guide treats a change of the restriction as an addition or removal. */
START_TEST(restricted_devices_and_lines_are_not_listed)
{
	uint32_t line = tsp_open("1002"), kept = tsp_open("1201"), closed = tsp_open("1202");

	tsp_do("set-device SEP1002 --cti restricted");
	tsp_take_one(line, LINE_CLOSE);
	tsp_take_one(0, LINE_REMOVE);
	tsp_expect(0, "PHONE_REMOVE");
	tsp_do("admin change line TWO 2 --allowcticontrolflag f");
	tsp_advance(10000);
	tsp_take_one(closed, LINE_CLOSE);
	tsp_expect(0, "LINE_REMOVE");
	tsp_answered(kept, "1005");

	tsp_new("again", "ivr", "ccm1");
	tsp_initialize();
	ck_assert_uint_eq(tsp_line_id("1002"), UINT32_MAX);
	ck_assert_uint_eq(tsp_line_id("1202"), UINT32_MAX);
	ck_assert_uint_eq(tsp_phone_id("SEP1002"), UINT32_MAX);
	tsp_do("set-device SEP1002 --cti allowed");
	tsp_take_one(0, LINE_CREATE);
	tsp_expect(0, "PHONE_CREATE");
	tsp_open("1002");
}
END_TEST

START_TEST(versions_are_negotiated)
{
	uint32_t v = 0;

	tsp_ok(tapi_negotiate_api(tapi, TAPI_LINE, LINE_APP, 0, 0x10003, 0x10004, &v));
	ck_assert_uint_eq(v, 0x10004);
	tsp_ok(tapi_negotiate_api(tapi, TAPI_LINE, LINE_APP, 0, 0x10000, 0x1ffff, &v));
	ck_assert_uint_eq(v, 0x10004);
	tsp_fails(tapi_negotiate_api(tapi, TAPI_LINE, LINE_APP, 0, 0x30000, 0x30001, &v),
		  LINEERR_INCOMPATIBLEAPIVERSION);
	tsp_fails(tapi_negotiate_api(tapi, TAPI_PHONE, PHONE_APP, 0, 0x20001, 0x20000, &v),
		  PHONEERR_INCOMPATIBLEAPIVERSION);
	tsp_fails(tapi_negotiate_api(tapi, TAPI_LINE, LINE_APP, 999, 0x20000, 0x20001, &v),
		  LINEERR_BADDEVICEID);
	tsp_ok(tapi_negotiate_extension(tapi, TAPI_LINE, LINE_APP, 0, TSP_API, 0x10000, 0x70000,
					&v));
	ck_assert_uint_eq(v, 0x70000);
	tsp_ok(tapi_negotiate_extension(tapi, TAPI_LINE, LINE_APP, 0, TSP_API, 0x80010000,
					0x80ff0000, &v));
	ck_assert_uint_eq(v, TSP_DEFERRED | TAPI_EXTENSION_MAX);
	tsp_fails(tapi_negotiate_extension(tapi, TAPI_LINE, LINE_APP, 0, TSP_API, 0xf00000,
					   0xf00001, &v),
		  LINEERR_INCOMPATIBLEEXTVERSION);
}
END_TEST

START_TEST(bad_parameters_of_an_open_are_refused)
{
	const struct tapi_open_params good = tsp_params("1001");
	struct tapi_open_params p;

	p = good, p.api_version = 0x30000;
	tsp_fails(try_open(p), LINEERR_INCOMPATIBLEAPIVERSION);
	p = good, p.ext_version = 0xf00000;
	tsp_fails(try_open(p), LINEERR_INCOMPATIBLEEXTVERSION);
	p = good, p.privileges = 0;
	tsp_fails(try_open(p), LINEERR_INVALPRIVSELECT);
	p = good, p.privileges = LINECALLPRIVILEGE_NONE | LINECALLPRIVILEGE_OWNER;
	tsp_fails(try_open(p), LINEERR_INVALPRIVSELECT);
	p = good, p.media_modes = 0x10; /* DATAMODEM */
	tsp_fails(try_open(p), LINEERR_INVALMEDIAMODE);
	p.privileges = LINECALLPRIVILEGE_MONITOR; /* the media modes are then ignored */
	tsp_ok(try_open(p));
	p = good, p.id = UINT32_MAX; /* LINEMAPPER */
	ck_assert_int_lt(try_open(p), 0);
	p = good, p.app = PHONE_APP;
	tsp_fails(try_open(p), LINEERR_INVALAPPHANDLE);
}
END_TEST

START_TEST(api_1_4_learns_of_a_new_call_from_its_first_state)
{
	struct tapi_open_params p;
	uint32_t line, call, n;
	const struct tapi_message *m;

	tsp_ok(tapi_initialize(tapi, TAPI_LINE, NULL, "old", &LINE_APP, &n));
	p = tsp_params("6001");
	tsp_ok(tapi_negotiate_api(tapi, TAPI_LINE, p.app, p.id, 0x10003, 0x10004, &p.api_version));
	line = tsp_open_with(p);
	tsp_do("phone 1005 call 6001");
	tsp_expect(line, "INSERVICE");
	m = &tsp->messages[1].m;
	ck_assert_uint_eq(m->id, LINE_CALLSTATE);
	ck_assert_uint_eq(m->param1, LINECALLSTATE_OFFERING);
	ck_assert_uint_eq(m->param3, LINECALLPRIVILEGE_OWNER);
	call = m->device;
	tsp_ok(tapi_act(tapi, TAPI_ANSWER, call, ""));
	/* Before TAPI 2.0, the only owner cannot give up a call. */
	tsp_fails(tapi_deallocate(tapi, call), LINEERR_INVALCALLSTATE);
	/* TEMPFAILURE is new in 2.0. */
	tsp_forget();
	tsp_do("kill ccm1:callmanager");
	tsp_expect(call, "DISCONNECTED:UNKNOWN IDLE");
}
END_TEST

START_TEST(a_dialer_finds_a_phone_first_and_is_told_why_a_port_does_not_work)
{
	struct tapi_open_params p = tsp_params("6001");
	struct tapi_line *first;
	uint32_t call;

	tsp_ok(tapi_line(tapi, p.app, 0, &first));
	ck_assert_int_eq(first->device->kind, TAPI_IP_PHONE);
	p.media_modes = LINEMEDIAMODE_INTERACTIVEVOICE;
	tsp_fails(tapi_make_call(tapi, tsp_open_with(p), "1002", &call), LINEERR_RESOURCEUNAVAIL);
	tsp_logged("open it with LINEMEDIAMODE_AUTOMATEDVOICE");
}
END_TEST

START_TEST(one_open_owns_a_call_and_the_monitors_watch_it)
{
	uint32_t owner = open_as("1001", LINECALLPRIVILEGE_OWNER),
		 second = open_as("1001", TSP_BOTH);
	uint32_t monitor = open_as("1001", LINECALLPRIVILEGE_MONITOR);
	uint32_t none = open_as("1001", LINECALLPRIVILEGE_NONE);
	struct tapi_message owned, watched;

	tsp_do("phone 1005 call 1001");
	owned = tsp_take_one(owner, LINE_APPNEWCALL);
	watched = tsp_take_one(monitor, LINE_APPNEWCALL);
	ck_assert_uint_eq(owned.param3, LINECALLPRIVILEGE_OWNER);
	ck_assert_uint_eq(watched.param3, LINECALLPRIVILEGE_MONITOR);
	ck_assert_uint_eq(tsp_take_one(second, LINE_APPNEWCALL).param3, LINECALLPRIVILEGE_MONITOR);
	tsp_expect(none, "");

	tsp_fails(tapi_act(tapi, TAPI_ANSWER, watched.param2, ""), LINEERR_NOTOWNER);
	tsp_fails(tapi_set_privilege(tapi, watched.param2, TSP_BOTH), LINEERR_INVALCALLPRIVILEGE);
	tsp_ok(tapi_set_privilege(tapi, watched.param2, LINECALLPRIVILEGE_OWNER));
	ck_assert(tsp_changes(owned.param2) & LINECALLINFOSTATE_NUMOWNERINCR);
	tsp_ok(tapi_act(tapi, TAPI_ANSWER, watched.param2, ""));
	tsp_ok(tapi_set_app_specific(tapi, owned.param2, 42));
	ck_assert(tsp_changes(watched.param2) & LINECALLINFOSTATE_APPSPECIFIC);
	tsp_ok(tapi_deallocate(tapi, owned.param2));
	ck_assert(tsp_changes(watched.param2) & LINECALLINFOSTATE_NUMOWNERDECR);

	ck_assert_uint_eq(tsp_call(watched.param2)->app_specific, 42);
}
END_TEST

START_TEST(an_outgoing_call_belongs_to_the_application_that_made_it)
{
	struct tapi_open_params p = tsp_params("1001");
	uint32_t first = tsp_open("1001"), second, call, n;
	struct tapi_message seen;

	tsp_ok(tapi_initialize(tapi, TAPI_LINE, &p, "dialer", &p.app, &n));
	p.privileges = LINECALLPRIVILEGE_NONE;
	second = tsp_open_with(p);
	call = tsp_placed(second, "1005");
	seen = tsp_take_one(first, LINE_APPNEWCALL);
	ck_assert_uint_eq(seen.param3, LINECALLPRIVILEGE_MONITOR);
	ck_assert_str_eq(tsp_call(seen.param2)->app_name, "dialer");
	tsp_ok(tapi_act(tapi, TAPI_HOLD, call, ""));
	tsp_ok(tapi_shutdown(tapi, TAPI_LINE, p.app));
	tsp_fails(tapi_act(tapi, TAPI_DROP, call, ""), LINEERR_INVALCALLHANDLE);
	tsp_fails(tapi_close(tapi, TAPI_LINE, second), LINEERR_INVALLINEHANDLE);
	tsp_state(seen.param2, "ONHOLD");
	tsp_do("phone 1005 hangup");
	tsp_state(seen.param2, "IDLE");
}
END_TEST

START_TEST(a_later_open_asks_for_the_calls_that_exist)
{
	uint32_t first = tsp_open("1001"), second, calls[2];
	struct tapi_view *view;

	tsp_answered(first, "1005");
	second = open_as("1001", LINECALLPRIVILEGE_MONITOR);
	ck_assert_int_eq(tapi_new_calls(tapi, second, calls, 0), 1);
	ck_assert_int_eq(tapi_new_calls(tapi, second, calls, 2), 1);
	tsp_ok(tapi_view(tapi, calls[0], &view));
	ck_assert_uint_eq(view->privilege, LINECALLPRIVILEGE_MONITOR);
	ck_assert_int_eq(tapi_new_calls(tapi, second, calls + 1, 1), 0);
	tsp_ok(tapi_close(tapi, TAPI_LINE, first));
	tsp_do("phone 1005 hangup");
	tsp_expect(calls[0], "DISCONNECTED:NORMAL IDLE");
}
END_TEST

START_TEST(status_messages_are_filtered)
{
	uint32_t line = tsp_open("1001"), quiet = tsp_open("1001");

	tsp_ok(tapi_set_status_messages(tapi, TAPI_LINE, line, LINEDEVSTATE_NUMCALLS,
					LINEADDRESSSTATE_NUMCALLS));
	tsp_ok(tapi_set_status_messages(tapi, TAPI_LINE, quiet, 0, 0));
	tsp_do("phone 1001 offhook");
	tsp_new_call(line);
	ck_assert_uint_eq(tsp_take_one(line, LINE_LINEDEVSTATE).param1, LINEDEVSTATE_NUMCALLS);
	tsp_expect(line, "ADDRESS:NUMCALLS");
	tsp_do("phone 1001 hangup");
	tsp_do("kill ccm1:callmanager");
	tsp_advance(10000);
	tsp_expect(quiet, "APPNEWCALL");
}
END_TEST

START_TEST(a_monitor_does_not_register_a_port)
{
	struct tapi_open_params p = tsp_params("6001");
	uint32_t monitor, owner;

	p.privileges = LINECALLPRIVILEGE_MONITOR;
	monitor = tsp_open_with(p);
	tsp_expect(monitor, "");
	owner = tsp_open("6001");
	tsp_expect(monitor, "INSERVICE");
	tsp_answered(owner, "1005");
	tsp_do("phone 1005 hangup");
	tsp_ok(tapi_close(tapi, TAPI_LINE, owner));
	tsp_expect(monitor, "APPNEWCALL OUTOFSERVICE");
	tsp_open("6001");
}
END_TEST

START_TEST(a_port_that_another_process_has_is_refused_until_it_is_closed)
{
	struct tsp_process *first = tsp;
	uint32_t port = tsp_open("6001");

	tsp_new("other", "other", "ccm1");
	tsp_initialize();
	tsp_fails(try_open(tsp_params("6001")), LINEERR_ALLOCATED);
	tsp_logged("MEDIA_ALREADY_TERMINATED");
	tsp_ok(tapi_close(first->service, TAPI_LINE, port));
	tsp_answered(tsp_open("6001"), "1005");
}
END_TEST

START_TEST(a_line_can_be_reopened_at_once)
{
	const struct tapi_open_params p = tsp_params("6001");
	uint32_t line;

	for (int i = 0; i < 3; i++) {
		ck_assert_int_eq(tapi_open(tapi, TAPI_LINE, &p, &line), 0);
		ck_assert_int_eq(tapi_close(tapi, TAPI_LINE, line), 0);
	}
	tsp_answered(tsp_open_with(p), "1005");
}
END_TEST

START_TEST(stale_and_mistaken_handles_are_errors)
{
	uint32_t line = tsp_open("1001"), phone = tsp_open_phone("SEP1001"), out, calls[2];
	uint32_t call = tsp_answered(line, "1005");
	const uint32_t bad[] = { 0, call, line, phone, LINE_APP, UINT32_MAX };
	uint32_t request[4] = { 4, 1 };

	tsp_fails(tapi_close(tapi, TAPI_PHONE, line), PHONEERR_INVALPHONEHANDLE);
	tsp_fails(tapi_shutdown(tapi, TAPI_PHONE, LINE_APP), PHONEERR_INVALAPPHANDLE);
	tsp_ok(tapi_close(tapi, TAPI_LINE, line));
	tsp_open("1001");
	tapi_begin(tapi, "lineDrop");
	for (const uint32_t *h = bad; h < bad + sizeof(bad) / sizeof(bad[0]); h++) {
		const int32_t on_line[] = {
			tapi_close(tapi, TAPI_LINE, *h),
			tapi_set_status_messages(tapi, TAPI_LINE, *h, 0, 0),
			tapi_make_call(tapi, *h, "1006", &out),
			tapi_unpark(tapi, *h, "7700", &out),
			tapi_pickup(tapi, *h, "", &out),
			tapi_forward(tapi, *h, ""),
			tapi_line_specific(tapi, *h, 0, request, sizeof(request)),
			tapi_new_calls(tapi, *h, calls, 2),
		};
		const int32_t on_call[] = {
			tapi_act(tapi, TAPI_DROP, *h, ""),
			tapi_park(tapi, *h, NULL),
			tapi_generate_digits(tapi, *h, LINEDIGITMODE_DTMF, "1"),
			tapi_monitor_digits(tapi, *h, 0),
			tapi_setup_transfer(tapi, *h, "", &out),
			tapi_setup_conference(tapi, *h, "", &out, &out),
			tapi_complete_transfer(tapi, *h, *h, NULL),
			tapi_deallocate(tapi, *h),
			tapi_set_privilege(tapi, *h, LINECALLPRIVILEGE_OWNER),
			tapi_conference_calls(tapi, *h, calls, 2),
			tapi_set_app_specific(tapi, *h, 1),
		};

		for (size_t i = 0; i < sizeof(on_line) / sizeof(on_line[0]); i++)
			tsp_fails(on_line[i], LINEERR_INVALLINEHANDLE);
		for (size_t i = 0; i < sizeof(on_call) / sizeof(on_call[0]); i++)
			tsp_fails(on_call[i], LINEERR_INVALCALLHANDLE);
		tsp_fails(tapi_prepare_conference(tapi, *h, "", &out), LINEERR_INVALCONFCALLHANDLE);
		tsp_fails(tapi_add_to_conference(tapi, *h, *h), LINEERR_INVALCONFCALLHANDLE);
	}
	tsp_logged("lineDrop: LINEERR_INVALCALLHANDLE");
}
END_TEST

START_TEST(a_line_can_be_closed_with_requests_pending)
{
	uint32_t line = tsp_open("1001"), other = tsp_open("1001"),
		 call = tsp_answered(line, "1005");
	char number[TAPI_NUMBER_SIZE] = "";
	int32_t park = tapi_park(tapi, call, number),
		make = tapi_make_call(tapi, line, "1006", &call);

	ck_assert_int_gt(park, 0);
	ck_assert_int_gt(make, 0);
	tsp_ok(tapi_close(tapi, TAPI_LINE, line));
	ck_assert_ptr_null(tsp_find_reply(park));
	ck_assert_ptr_null(tsp_find_reply(make));
	ck_assert_str_eq(number, "");
	tsp_state(tsp_new_call(other), "IDLE");
}
END_TEST

START_TEST(pending_requests_fail_before_a_line_is_closed_by_force)
{
	uint32_t line = tsp_open("1001"), call;
	int32_t request;

	tsp_do("freeze ccm1:callmanager");
	request = tapi_make_call(tapi, line, "1005", &call);
	ck_assert_str_eq(tsp_result(request), "no reply");
	tsp_do("dissociate ivr SEP1001");
	tsp_take_one(line, LINE_CLOSE);
	tsp_fails(request, LINEERR_OPERATIONFAILED);
}
END_TEST

#define CONNECTED_XFER "'Standard CTI Allow Control of Phones supporting Connected Xfer and conf'"

START_TEST(grp_10_a_phone_is_listed_while_the_user_is_in_its_group)
{
	uint32_t line;

	tsp_do("leave-group ivr " CONNECTED_XFER);
	tsp_new("later", "ivr", "ccm3");
	tsp_initialize();
	ck_assert_uint_eq(tsp_line_id("1301"), UINT32_MAX);
	tsp_do("join-group ivr " CONNECTED_XFER);
	tsp_take_one(0, LINE_CREATE);
	tsp_expect(0, "PHONE_CREATE");
	line = tsp_open("1301");
	tsp_do("leave-group ivr " CONNECTED_XFER);
	tsp_take_one(line, LINE_CLOSE);
	tsp_take_one(0, LINE_REMOVE);
	tsp_expect(0, "PHONE_REMOVE");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		TSP_CASE(each_directory_number_is_a_line_and_each_phone_or_port_a_phone),
		TSP_CASE(permanent_ids_do_not_depend_on_the_user),
		TSP_COLD_CASE(a_user_with_many_devices_gets_all_of_them),
		TSP_CASE(prt_04_a_port_with_two_lines_is_refused),
		TSP_CASE(devices_are_created_and_removed),
		TSP_CASE(lines_are_added_to_and_removed_from_an_open_device),
		TSP_CASE(exm_20_a_login_creates_the_new_line_before_it_closes_the_old_one),
		TSP_CASE(restricted_devices_and_lines_are_not_listed),
		TSP_CASE(versions_are_negotiated),
		TSP_CASE(bad_parameters_of_an_open_are_refused),
		TSP_COLD_CASE(api_1_4_learns_of_a_new_call_from_its_first_state),
		TSP_CASE(a_dialer_finds_a_phone_first_and_is_told_why_a_port_does_not_work),
		TSP_CASE(one_open_owns_a_call_and_the_monitors_watch_it),
		TSP_CASE(an_outgoing_call_belongs_to_the_application_that_made_it),
		TSP_CASE(a_later_open_asks_for_the_calls_that_exist),
		TSP_CASE(status_messages_are_filtered),
		TSP_CASE(a_monitor_does_not_register_a_port),
		TSP_CASE(a_port_that_another_process_has_is_refused_until_it_is_closed),
		TSP_CASE(a_line_can_be_reopened_at_once),
		TSP_CASE(stale_and_mistaken_handles_are_errors),
		TSP_CASE(a_line_can_be_closed_with_requests_pending),
		TSP_CASE(pending_requests_fail_before_a_line_is_closed_by_force),
		TSP_CASE(grp_10_a_phone_is_listed_while_the_user_is_in_its_group),
	};

	return suite_main(argc, argv, "cluster/test_tapi_lines", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
