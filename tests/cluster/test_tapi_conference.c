/* Conferences through TAPI: each party's line has a conference call, and a conferenced call for
 * each of the other parties. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/tapi_bed.h"

#define CALLS_MAX 8

static int by_text(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The numbers of the conferenced calls, sorted. */
static const char *parties(uint32_t call)
{
	static char text[CALLS_MAX * TAPI_NUMBER_SIZE];
	const char *numbers[CALLS_MAX];
	uint32_t calls[CALLS_MAX];
	int n = tapi_conference_calls(tapi, call, calls, CALLS_MAX), at = 0;

	if (n < 0)
		return tsp_result(n);
	for (int i = 1; i < n; i++) {
		tsp_state(calls[i], "CONFERENCED");
		ck_assert_ptr_eq(tsp_call(calls[i])->conference, tsp_call(calls[0]));
		numbers[i - 1] = tsp_call(calls[i])->parties[TAPI_CONNECTED].number;
	}
	qsort(numbers, (size_t)n - 1, sizeof(numbers[0]), by_text);
	text[0] = '\0';
	for (int i = 0; i < n - 1; i++)
		at += sprintf(text + at, i ? " %s" : "%s", numbers[i]);
	return text;
}

#define assert_parties(call, numbers) ck_assert_str_eq(parties(call), numbers)

/* The states of a line's calls that are not idle, sorted. */
static const char *states(uint32_t line)
{
	static char text[CALLS_MAX * 20];
	const char *names[CALLS_MAX];
	struct tapi_open *open;
	size_t n = 0;
	int at = 0;

	tsp_ok(tapi_opened(tapi, TAPI_LINE, line, &open));
	for (const struct tapi_call *call = open->line->calls; call; call = call->next)
		if (call->state != LINECALLSTATE_IDLE && n < CALLS_MAX)
			names[n++] = tsp_name("LINECALLSTATE_", call->state);
	qsort(names, n, sizeof(names[0]), by_text);
	text[0] = '\0';
	for (size_t i = 0; i < n; i++)
		at += sprintf(text + at, i ? " %s" : "%s", names[i]);
	return text;
}

#define assert_states(line, names) ck_assert_str_eq(states(line), names)

/* The line's one connected call. */
static uint32_t active(uint32_t line)
{
	struct tapi_open *open;

	tsp_ok(tapi_opened(tapi, TAPI_LINE, line, &open));
	for (const struct tapi_call *call = open->line->calls; call; call = call->next)
		if (call->state == LINECALLSTATE_CONNECTED && call->views)
			return call->views->handle;
	ck_abort_msg("no call is connected: %s", states(line));
}

/* A conference of the line with 1005 and 1006. */
static uint32_t conference_of_three(uint32_t line)
{
	uint32_t conference, consult;

	tsp_ok(tapi_setup_conference(tapi, tsp_answered(line, "1005"), "1006", &conference,
				     &consult));
	tsp_do("phone 1006 answer");
	tsp_ok(tapi_add_to_conference(tapi, conference, consult));
	tsp_forget();
	return conference;
}

static void add_by_keys(const char *controller, const char *party)
{
	tsp_do("phone %s conference %s", controller, party);
	tsp_do("phone %s answer", party);
	tsp_do("phone %s conference", controller);
}

START_TEST(a_conference_is_set_up_and_dropped)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005"), conference, consult;

	tsp_ok(tapi_setup_conference(tapi, call, "", &conference, &consult));
	ck_assert_uint_eq(tsp_take_one(call, LINE_CALLSTATE).param1, LINECALLSTATE_CONFERENCED);
	tsp_expect(conference, "ONHOLDPENDCONF");
	tsp_expect(consult, "DIALTONE");
	tsp_fails(tapi_add_to_conference(tapi, conference, consult), LINEERR_INVALCALLSTATE);
	tsp_ok(tapi_act(tapi, TAPI_DIAL, consult, "1006"));
	tsp_do("phone 1006 answer");
	tsp_take(consult);
	tsp_fails(tapi_add_to_conference(tapi, call, consult), LINEERR_INVALCONFCALLHANDLE);
	tsp_ok(tapi_add_to_conference(tapi, conference, consult));
	tsp_expect(conference, "CONNECTED");
	tsp_expect(consult, "CONFERENCED");
	tsp_expect(call, "");
	tsp_expect(line, "");
	assert_parties(conference, "1005 1006");
	assert_parties(consult, "1005 1006");
	ck_assert_uint_eq(tsp_call(conference)->origin, LINECALLORIGIN_CONFERENCE);

	tsp_ok(tapi_act(tapi, TAPI_HOLD, conference, ""));
	tsp_ok(tapi_act(tapi, TAPI_UNHOLD, conference, ""));
	tsp_expect(conference, "ONHOLD CONNECTED");
	tsp_expect(call, "");
	tsp_ok(tapi_act(tapi, TAPI_DROP, conference, ""));
	assert_states(line, "");
	assert_parties(call, "LINEERR_NOCONFERENCE");
}
END_TEST

START_TEST(a_conference_grows_up_to_its_maximum)
{
	uint32_t line = tsp_open("6001"), conference = conference_of_three(line), consult;

	tsp_ok(tapi_prepare_conference(tapi, conference, "1007", &consult));
	tsp_expect(conference, "ONHOLDPENDCONF");
	tsp_do("phone 1007 answer");
	tsp_ok(tapi_add_to_conference(tapi, conference, consult));
	tsp_expect(conference, "CONNECTED");
	tsp_state(consult, "CONFERENCED");
	assert_parties(conference, "1005 1006 1007");
	tsp_expect(line, "");

	tsp_ok(tapi_prepare_conference(tapi, conference, "1008", &consult));
	tsp_do("phone 1008 answer");
	tsp_fails(tapi_add_to_conference(tapi, conference, consult), LINEERR_CONFERENCEFULL);
	tsp_state(consult, "CONNECTED");
	tsp_ok(tapi_act(tapi, TAPI_DROP, consult, ""));
	tsp_state(consult, "IDLE");
	assert_parties(conference, "1005 1006 1007");
}
END_TEST

START_TEST(a_conference_of_two_becomes_a_plain_call)
{
	uint32_t line = tsp_open("1001"), conference = conference_of_three(line), call;

	tsp_do("phone 1005 hangup");
	tsp_state(conference, "IDLE");
	assert_states(line, "CONNECTED");
	call = active(line);
	ck_assert_str_eq(tsp_call(call)->parties[TAPI_CONNECTED].number, "1006");
	assert_parties(call, "LINEERR_NOCONFERENCE");
	tsp_ok(tapi_act(tapi, TAPI_DROP, call, ""));
	assert_states(line, "");
}
END_TEST

START_TEST(a_canceled_conference_leaves_the_original_call)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005"), conference, consult;

	tsp_ok(tapi_setup_conference(tapi, call, "1006", &conference, &consult));
	tsp_ok(tapi_act(tapi, TAPI_DROP, consult, ""));
	tsp_state(conference, "ONHOLD");
	tsp_ok(tapi_act(tapi, TAPI_UNHOLD, conference, ""));
	tsp_state(conference, "IDLE");
	tsp_state(call, "CONNECTED");
	assert_states(line, "CONNECTED");
}
END_TEST

START_TEST(the_held_party_can_hang_up_during_the_setup)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005"), conference, consult;

	tsp_ok(tapi_setup_conference(tapi, call, "1006", &conference, &consult));
	tsp_do("phone 1005 hangup");
	tsp_state(call, "IDLE");
	tsp_state(conference, "IDLE");
	tsp_do("phone 1006 answer");
	assert_states(line, "CONNECTED");
	tsp_fails(tapi_add_to_conference(tapi, conference, consult), LINEERR_INVALCALLSTATE);
}
END_TEST

START_TEST(a_refused_setup_leaves_no_handles)
{
	uint32_t line, call, conference, consult;

	tsp_do("set-line 1001 --busy-trigger 1 --max-calls 1");
	tsp_advance(5000);
	line = tsp_open("1001");
	call = tsp_answered(line, "1005");
	tsp_fails(tapi_setup_conference(tapi, call, "1006", &conference, &consult),
		  LINEERR_CALLUNAVAIL);
	tsp_fails(tapi_deallocate(tapi, conference), LINEERR_INVALCALLHANDLE);
	tsp_fails(tapi_deallocate(tapi, consult), LINEERR_INVALCALLHANDLE);
	tsp_ok(tapi_act(tapi, TAPI_HOLD, call, ""));
	tsp_expect(call, "ONHOLD");
}
END_TEST

START_TEST(a_transfer_can_be_completed_as_a_conference)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005"), conference, consult;

	tsp_ok(tapi_setup_transfer(tapi, call, "1006", &consult));
	tsp_do("phone 1006 answer");
	tsp_ok(tapi_complete_transfer(tapi, call, consult, &conference));
	tsp_state(conference, "CONNECTED");
	tsp_state(call, "CONFERENCED");
	tsp_state(consult, "CONFERENCED");
	assert_parties(conference, "1005 1006");
	tsp_expect(line, "");
}
END_TEST

START_TEST(two_independent_calls_become_a_conference)
{
	uint32_t line = tsp_open("1001"), held = tsp_answered(line, "1005"), call, conference;

	tsp_ok(tapi_act(tapi, TAPI_HOLD, held, ""));
	call = tsp_placed(line, "1006");
	tsp_ok(tapi_complete_transfer(tapi, held, call, &conference));
	assert_states(line, "CONFERENCED CONFERENCED CONNECTED");
	assert_parties(conference, "1005 1006");

	tsp_ok(tapi_act(tapi, TAPI_HOLD, conference, ""));
	call = tsp_placed(line, "1007");
	tsp_ok(tapi_add_to_conference(tapi, conference, call));
	tsp_state(call, "CONFERENCED");
	assert_parties(conference, "1005 1006 1007");
	tsp_expect(line, "");
}
END_TEST

START_TEST(a_party_can_be_added_only_after_it_has_answered)
{
	uint32_t line = tsp_open("1001"), conference, consult;

	tsp_ok(tapi_setup_conference(tapi, tsp_answered(line, "1005"), "1006", &conference,
				     &consult));
	tsp_fails(tapi_add_to_conference(tapi, conference, consult), LINEERR_OPERATIONFAILED);
	assert_states(line, "CONFERENCED ONHOLDPENDCONF RINGBACK");
	tsp_do("phone 1006 answer");
	tsp_ok(tapi_add_to_conference(tapi, conference, consult));
	assert_parties(conference, "1005 1006");
}
END_TEST

START_TEST(a_conference_setup_can_be_completed_as_a_transfer)
{
	uint32_t line = tsp_open("1001"), conference, consult;

	tsp_ok(tapi_setup_conference(tapi, tsp_answered(line, "1005"), "1006", &conference,
				     &consult));
	tsp_do("phone 1006 answer");
	tsp_ok(tapi_complete_transfer(tapi, conference, consult, NULL));
	assert_states(line, "");
}
END_TEST

START_TEST(a_conference_by_the_phones_keys_is_reported)
{
	uint32_t line = tsp_open("1001"), call = tsp_answered(line, "1005");

	tsp_do("phone 1001 conference 1006");
	/* Unlike Cisco's events, these do not say what the consultation is for. */
	assert_states(line, "ONHOLDPENDTRANSFER RINGBACK");
	tsp_do("phone 1006 answer");
	tsp_do("phone 1001 conference");
	assert_states(line, "CONFERENCED CONFERENCED CONNECTED");
	assert_parties(call, "1005 1006");
	add_by_keys("1001", "1007");
	assert_parties(call, "1005 1006 1007");
	tsp_do("phone 1001 rmlstc");
	assert_parties(call, "1005 1006");
	tsp_do("phone 1001 hangup");
	assert_states(line, "");
}
END_TEST

/* The line is the first party, or the consulted one. */
START_TEST(a_participant_sees_the_conference_grow_shrink_and_collapse)
{
	uint32_t line = tsp_open("1001"), call, conference;

	tsp_do("phone 1005 call %s", _i ? "1006" : "1001");
	tsp_do("phone %s answer", _i ? "1006" : "1001");
	add_by_keys("1005", _i ? "1001" : "1006");
	call = tsp_new_call(line);
	tsp_state(call, "CONFERENCED");
	conference = active(line);
	assert_parties(conference, "1005 1006");
	add_by_keys("1005", "1007");
	assert_parties(conference, "1005 1006 1007");
	tsp_do("phone 1005 hangup");
	tsp_state(call, "IDLE");
	assert_parties(conference, "1006 1007");
	tsp_do("phone 1006 hangup");
	tsp_state(conference, "IDLE");
	assert_states(line, "CONNECTED");
	ck_assert_str_eq(tsp_call(active(line))->parties[TAPI_CONNECTED].number, "1007");
	tsp_do("phone 1007 hangup");
	assert_states(line, "");
}
END_TEST

START_TEST(a_line_that_is_opened_during_a_conference_has_all_its_calls)
{
	uint32_t line, calls[CALLS_MAX];

	tsp_do("phone 1001 call 1005");
	tsp_do("phone 1005 answer");
	add_by_keys("1001", "1006");
	line = tsp_open("1001");
	assert_states(line, "CONFERENCED CONFERENCED CONNECTED");
	ck_assert_int_ge(tapi_new_calls(tapi, line, calls, CALLS_MAX), 0);
	assert_parties(active(line), "1005 1006");
}
END_TEST

START_TEST(a_conference_ends_with_its_callmanager)
{
	uint32_t line = tsp_open("6001");

	conference_of_three(line);
	tsp_do("kill ccm1:callmanager");
	assert_states(line, "");
}
END_TEST

START_TEST(a_conferenced_call_cannot_be_controlled_by_itself)
{
	uint32_t line = tsp_open("1001"), conference = conference_of_three(line), calls[CALLS_MAX];

	ck_assert_int_eq(tapi_conference_calls(tapi, conference, NULL, 0), 3);
	ck_assert_int_eq(tapi_conference_calls(tapi, conference, calls, CALLS_MAX), 3);
	ck_assert_uint_eq(calls[0], conference);
	tsp_fails(tapi_act(tapi, TAPI_HOLD, calls[1], ""), LINEERR_INVALCALLSTATE);
	tsp_fails(tapi_add_to_conference(tapi, conference, calls[1]), LINEERR_INVALCALLSTATE);
	assert_parties(conference, "1005 1006");
}
END_TEST

START_TEST(a_conference_keeps_its_call_id_through_a_ctimanager_failure)
{
	uint32_t line = tsp_open("1001"), id = tsp_call(conference_of_three(line))->id;
	uint32_t calls[CALLS_MAX];

	ck_assert_uint_ne(id, 0);
	tsp_do("kill ccm3:ctimanager");
	tsp_advance(5000);
	ck_assert_int_eq(tapi_conference_calls(tapi, active(line), calls, CALLS_MAX), 3);
	for (int i = 0; i < 3; i++)
		ck_assert_uint_eq(tsp_call(calls[i])->id, id);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		TSP_CASE(a_conference_is_set_up_and_dropped),
		TSP_CASE(a_conference_grows_up_to_its_maximum),
		TSP_CASE(a_conference_of_two_becomes_a_plain_call),
		TSP_CASE(a_canceled_conference_leaves_the_original_call),
		TSP_CASE(the_held_party_can_hang_up_during_the_setup),
		TSP_CASE(a_refused_setup_leaves_no_handles),
		TSP_CASE(a_transfer_can_be_completed_as_a_conference),
		TSP_CASE(two_independent_calls_become_a_conference),
		TSP_CASE(a_party_can_be_added_only_after_it_has_answered),
		TSP_CASE(a_conference_setup_can_be_completed_as_a_transfer),
		TSP_CASE(a_conference_by_the_phones_keys_is_reported),
		TSP_LOOP(a_participant_sees_the_conference_grow_shrink_and_collapse, tsp_start, 2),
		TSP_CASE(a_line_that_is_opened_during_a_conference_has_all_its_calls),
		TSP_CASE(a_conference_ends_with_its_callmanager),
		TSP_CASE(a_conference_keeps_its_call_id_through_a_ctimanager_failure),
		TSP_CASE(a_conferenced_call_cannot_be_controlled_by_itself),
	};

	return suite_main(argc, argv, "cluster/test_tapi_conference", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
