/* TAPI's identifiers, parties, origins and reasons. Pages are those of Cisco's TAPI guide 15. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/tapi_bed.h"

#define act(action, call, number) tsp_ok(tapi_act(tapi, TAPI_##action, call, number))

static uint32_t id_of(uint32_t call)
{
	return tsp_call(call)->id;
}

/* The first row is the example in Cisco's FAQ. */
START_TEST(a_call_id_has_ten_bits_for_the_node)
{
	static const struct {
		const char *global_call, *state;
		uint32_t id;
	} rows[] = {
		{ "1|3884", "OFFERING", 0x00400F2C },
		{ "2:2|16777215", "CONNECTED", 0x00BFFFFF },
		{ "3|1", "BUSY", 0x00C00001 },
	};
	uint32_t line = tsp_open("1001");
	struct tapi_open *open;
	char event[200];

	tsp_ok(tapi_opened(tapi, TAPI_LINE, line, &open));
	snprintf(event, sizeof(event),
		 "{\"event\":\"ExistingCall\",\"line_handle\":\"%s\",\"call\":\"1|9\","
		 "\"global_call\":\"%s\",\"state\":\"%s\"}\n",
		 open->line->wire, rows[_i].global_call, rows[_i].state);
	tapi_receive(tapi, event, strlen(event));
	ck_assert_uint_eq(id_of(tsp_new_call(line)), rows[_i].id);
}
END_TEST

START_TEST(a_call_has_one_id_on_all_nodes_and_in_all_processes)
{
	uint32_t near = tsp_open("1001"), out = tsp_placed(tsp_open("3001"), "1001");
	uint32_t in = tsp_new_call(near), id = id_of(out);

	ck_assert_uint_eq(id >> 22, 3);
	ck_assert_uint_eq(id_of(in), id);
	act(REDIRECT, in, "1007");
	tsp_new("other", "other", "ccm1");
	tsp_initialize();
	ck_assert_uint_eq(id_of(tsp_new_call(tsp_open("1007"))), id);
}
END_TEST

START_TEST(a_restarted_callmanager_does_not_repeat_a_call_id)
{
	uint32_t line = tsp_open("3001"), first = tsp_placed(line, "1005"), second;

	act(DROP, first, "");
	tsp_do("kill ccm3:callmanager");
	tsp_do("start ccm3:callmanager");
	tsp_advance(120000);
	second = tsp_placed(line, "1005");
	ck_assert_uint_eq(id_of(second) >> 22, 3);
	ck_assert_uint_ne(id_of(second), id_of(first));
}
END_TEST

START_TEST(the_calls_of_a_conference_share_its_id)
{
	uint32_t line = tsp_open("1001"), far = tsp_open("3001");
	uint32_t first = tsp_answered(line, "1005"), conference, consult, added;

	tsp_ok(tapi_setup_conference(tapi, first, "3001", &conference, &consult));
	act(ANSWER, added = tsp_new_call(far), "");
	ck_assert_uint_ne(id_of(consult), id_of(first));
	tsp_forget();
	tsp_ok(tapi_add_to_conference(tapi, conference, consult));
	ck_assert_uint_eq(id_of(conference), id_of(first));
	ck_assert_uint_eq(id_of(consult), id_of(first));
	ck_assert_uint_eq(id_of(added), id_of(first));
	ck_assert(tsp_changes(consult) & tsp_changes(added) & LINECALLINFOSTATE_CALLID);
	tsp_info(conference, "CONFERENCE DIRECT");
	tsp_do("phone 1005 hangup");
	ck_assert_uint_eq(id_of(consult), id_of(added));
	tsp_info(consult, "OUTBOUND DIRECT caller=1001 called=3001 connected=3001");
	tsp_info(added, "INTERNAL DIRECT caller=1001 called=3001 connected=1001");
}
END_TEST

START_TEST(a_failed_call_has_its_called_number)
{
	uint32_t call;

	tsp_ok(tapi_make_call(tapi, tsp_open("1001"), "4444", &call));
	tsp_info(call, "OUTBOUND DIRECT caller=1001 called=4444");
}
END_TEST

/* Pages 795 and 945. */
START_TEST(a_consultation_transfer_leaves_both_calls_direct)
{
	uint32_t target = tsp_open("1003"), out = tsp_placed(tsp_open("1001"), "1005"), in;

	tsp_do("phone 1005 transfer 1003");
	act(ANSWER, in = tsp_new_call(target), "");
	tsp_forget();
	tsp_do("phone 1005 transfer");
	tsp_info(out, "OUTBOUND DIRECT caller=1001 called=1005 connected=1003 redirection=1003 "
		      "redirecting=1005");
	tsp_info(in, "INTERNAL DIRECT caller=1001 called=1003 connected=1001 redirection=1003 "
		     "redirecting=1005");
	ck_assert(!(tsp_changes(in) & (LINECALLINFOSTATE_REASON | LINECALLINFOSTATE_ORIGIN)));
}
END_TEST

/* Page 945. */
START_TEST(a_called_party_that_is_transferred_becomes_the_caller)
{
	uint32_t target = tsp_open("3001"), call = tsp_answered(tsp_open("1002"), "1005"), in;

	tsp_do("phone 1005 transfer 3001");
	in = tsp_new_call(target);
	tsp_do(_i ? "phone 1005 transfer" : "phone 3001 answer");
	tsp_do(_i ? "phone 3001 answer" : "phone 1005 transfer");
	tsp_info(call, "INTERNAL DIRECT caller=1002 called=1002 connected=3001 redirection=3001 "
		       "redirecting=1005");
	tsp_info(in, "INTERNAL DIRECT caller=1002 called=3001 connected=1002 redirection=3001 "
		     "redirecting=1005");
}
END_TEST

/* Page 790. */
START_TEST(a_called_party_that_is_redirected_keeps_its_origin_and_called_number)
{
	uint32_t line = tsp_open("1002"), out = tsp_placed(tsp_open("1001"), "1002");
	uint32_t target = tsp_open("1003"), in = tsp_new_call(line);

	tsp_fails(tapi_act(tapi, TAPI_REDIRECT, out, "4444"), LINEERR_INVALADDRESS);
	tsp_info(in, "INTERNAL DIRECT caller=1001 called=1002 connected=1001");
	act(REDIRECT, out, "1003");
	tsp_info(tsp_new_call(target),
		 "INTERNAL REDIRECT caller=1002 called=1003 redirection=1003 redirecting=1001");
	tsp_info(in, "INTERNAL DIRECT caller=1002 called=1002 redirection=1003 redirecting=1001");
}
END_TEST

/* Page 86. */
START_TEST(a_blind_transfer_presents_the_transferring_party_as_called)
{
	uint32_t line = tsp_open("1002"), target = tsp_open("1003"), call;

	tsp_do("set-line 1006 --cfna 1002 --ring 2");
	tsp_do("phone 1005 call 1006");
	tsp_advance(2100);
	call = tsp_new_call(line);
	tsp_info(call,
		 "INTERNAL FWDNOANSWER caller=1005 called=1006 redirection=1002 redirecting=1006");
	act(ANSWER, call, "");
	act(BLIND_TRANSFER, call, "1003");
	tsp_info(tsp_new_call(target),
		 "INTERNAL TRANSFER caller=1005 called=1002 redirection=1003 redirecting=1002");
}
END_TEST

/* Pages 936 to 938. */
START_TEST(the_target_of_a_refer_is_the_called_party)
{
	uint32_t b = tsp_open("1002"), c = tsp_open("1003"), d = tsp_open("1004"), referred, target;

	tsp_do("start-outside OUTSIDE");
	tsp_advance(1000);
	tsp_do("phone OUTSIDE call 1002");
	act(ANSWER, referred = tsp_new_call(b), "");
	tsp_do("phone OUTSIDE blind-transfer 1003");
	target = tsp_new_call(c);
	tsp_info(target,
		 "INTERNAL UNKNOWN caller=1002 called=1003 redirection=1003 redirecting=2001");
	ck_assert_uint_eq(id_of(target), id_of(referred));
	act(REDIRECT, target, "1004");
	tsp_info(tsp_new_call(d),
		 "INTERNAL REDIRECT caller=1002 called=1003 redirection=1004 redirecting=1003");
	tsp_info(referred,
		 "INTERNAL DIRECT caller=1002 called=1002 redirection=1004 redirecting=1003");
}
END_TEST

START_TEST(only_the_retrieving_call_has_the_reason_unpark)
{
	uint32_t parked = tsp_placed(tsp_open("1001"), "1005"), back;

	tsp_do("phone 1005 park");
	tsp_ok(tapi_unpark(tapi, tsp_open("1002"), "7700", &back));
	ck_assert_uint_eq(id_of(back), id_of(parked));
	ck_assert_uint_eq(tsp_call(parked)->reason, LINECALLREASON_DIRECT);
	ck_assert_str_eq(tsp_call(parked)->parties[TAPI_CALLED].number, "1005");
	ck_assert_str_eq(tsp_call(parked)->parties[TAPI_CONNECTED].number, "1002");
	ck_assert_uint_eq(tsp_call(back)->reason, LINECALLREASON_UNPARK);
	ck_assert_uint_eq(tsp_call(back)->origin, LINECALLORIGIN_OUTBOUND);
}
END_TEST

/* Page 507. */
START_TEST(the_pickup_key_makes_a_short_call)
{
	uint32_t line = tsp_open("1001"), out, key, picked;

	tsp_ok(tapi_make_call(tapi, tsp_open("1002"), "1005", &out));
	tsp_do("phone 1001 pickup");
	key = tsp_new_call(line);
	picked = tsp_new_call(line);
	tsp_expect(key, "DIALTONE PROCEEDING IDLE");
	tsp_info(key, "OUTBOUND DIRECT caller=1001");
	tsp_expect(picked, "OFFERING ACCEPTED");
	tsp_info(picked,
		 "OUTBOUND PICKUP caller=1002 called=1005 redirection=1001 redirecting=1005");
	ck_assert_uint_eq(id_of(picked), id_of(out));
	ck_assert_uint_ne(id_of(key), id_of(out));
}
END_TEST

static const struct tapi_line *line_named(const char *name)
{
	struct tapi_line *line;

	tsp_ok(tapi_line(tapi, tsp->apps[TAPI_LINE], tsp_line_id(name), &line));
	return line;
}

static void add_port(const char *name)
{
	tsp_do("admin add port %s --pool main", name);
	tsp_do("admin add line %s 1  4000", name);
	tsp_do("associate ivr %s", name);
	tsp_advance(5000);
}

START_TEST(permanent_ids_differ_for_names_with_the_same_hash)
{
	const struct tapi_line *first, *second, *again;

	add_port("PF32312");
	add_port("PE4FCB9");
	first = line_named("PF32312/4000");
	second = line_named("PE4FCB9/4000");
	ck_assert_uint_eq(second->permanent_id, first->permanent_id + 1);
	ck_assert_uint_eq(second->device->permanent_id, first->device->permanent_id + 1);
	tsp_do("dissociate ivr PF32312");
	tsp_advance(5000);
	tsp_do("associate ivr PF32312");
	tsp_advance(5000);
	again = line_named("PF32312/4000");
	ck_assert_uint_ne(again->id, first->id);
	ck_assert_uint_eq(again->permanent_id, first->permanent_id);
	ck_assert_uint_eq(again->device->permanent_id, first->device->permanent_id);
}
END_TEST

START_TEST(permanent_ids_outlast_a_connection)
{
	const struct tapi_line *line = line_named("1001");
	uint32_t line_id = line->permanent_id, phone_id = line->device->permanent_id;

	tsp_ok(tapi_shutdown(tapi, TAPI_LINE, tsp->apps[TAPI_LINE]));
	tsp_ok(tapi_shutdown(tapi, TAPI_PHONE, tsp->apps[TAPI_PHONE]));
	tsp_initialize();
	line = line_named("1001");
	ck_assert_uint_eq(line->permanent_id, line_id);
	ck_assert_uint_eq(line->device->permanent_id, phone_id);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		TSP_LOOP(a_call_id_has_ten_bits_for_the_node, tsp_start, 3),
		TSP_CASE(a_call_has_one_id_on_all_nodes_and_in_all_processes),
		TSP_CASE(a_restarted_callmanager_does_not_repeat_a_call_id),
		TSP_CASE(the_calls_of_a_conference_share_its_id),
		TSP_LOOP(a_called_party_that_is_transferred_becomes_the_caller, tsp_start, 2),
		TSP_CASE(a_failed_call_has_its_called_number),
		TSP_CASE(a_consultation_transfer_leaves_both_calls_direct),
		TSP_CASE(a_called_party_that_is_redirected_keeps_its_origin_and_called_number),
		TSP_CASE(a_blind_transfer_presents_the_transferring_party_as_called),
		TSP_CASE(the_target_of_a_refer_is_the_called_party),
		TSP_CASE(only_the_retrieving_call_has_the_reason_unpark),
		TSP_CASE(the_pickup_key_makes_a_short_call),
		TSP_CASE(permanent_ids_differ_for_names_with_the_same_hash),
		TSP_CASE(permanent_ids_outlast_a_connection),
	};

	return suite_main(argc, argv, "cluster/test_tapi_values", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
