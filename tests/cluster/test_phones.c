/* Phones against CallManagers that only pretend: registration, failover and fallback of both kinds
 * of phone. */
#include "tests/lib/desk.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#define N(a) (sizeof(a) / sizeof((a)[0]))
#define A    DESK_A
#define B    DESK_B

static void up(void)
{
	desk_up(3);
}

static void both_registered_at_1(void)
{
	cluster_start(desk.c, "ccm1");
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_plug(B, 1, 2);
	cluster_advance(desk.c, MS(500));
	ck_assert_str_eq(desk_state(A), "registered");
	ck_assert_str_eq(desk_state(B), "registered");
	ck_assert_uint_eq(desk_cm_got(1, desk.say->enrol), 2);
	cluster_mark(desk.c);
}

/* ---- registration -------------------------------------------------------------------------- */
START_TEST(the_tables_of_the_phones_program_are_sound)
{
	struct sdl_config config = { .incarnation = 1 };
	struct phones_context context = { 0 };
	char why[200] = "";

	phones_program(&config, &context);
	ck_assert_msg(sdl_program_check(config.types, config.types_n, why, sizeof(why)) == 0, "%s",
		      why);
}
END_TEST

START_TEST(a_phone_registers_at_the_first_member_of_its_group)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm1");
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 2, 1);
	ck_assert(desk_cm_gets(2, desk.say->enrol, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
	ck_assert_uint_eq(desk_cm_got(1, desk.say->enrol), 0);
}
END_TEST

START_TEST(a_phone_waits_until_a_callmanager_says_that_it_takes_devices)
{
	desk.cm[1].late = true;
	desk_plug(A, 1, 0);
	cluster_start(desk.c, "ccm1");
	cluster_advance(desk.c, SECONDS(5));
	ck_assert_str_eq(desk_state(A), "unregistered");
	desk_command("ccm1", CM_STATION_INIT, A, "open", NULL);
	desk_expect(A, "registered", SECONDS(1));
}
END_TEST

START_TEST(a_phone_that_is_rejected_tries_the_next_member_and_later_all_again)
{
	desk.say = &desk_kinds[_i];
	desk.cm[1].reject = true;
	cluster_start(desk.c, "ccm1");
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_plug(B, 1, 0);
	ck_assert(desk_cm_gets(2, desk.say->enrol, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
	desk_expect(B, "unregistered", SECONDS(1));
	desk.cm[1].reject = false;
	ck_assert(desk_cm_gets(1, desk.say->enrol, "device_name", B, SECONDS(6)));
	desk_expect(B, "registered", SECONDS(1));
}
END_TEST

START_TEST(keepalives_go_on_and_a_callmanager_without_answers_is_left)
{
	desk.say = &desk_kinds[_i];
	desk.cm[1].keepalive_s = 10;
	both_registered_at_1();
	cluster_advance(desk.c, SECONDS(100));
	ck_assert_uint_ge(desk_cm_got(1, desk.say->keepalive), 18);
	ck_assert_uint_eq(desk_cm_got(1, desk.say->enrol), 0);
	desk.cm[1].mute = true;
	ck_assert(desk_cm_gets(2, desk.say->enrol, "device_name", A, SECONDS(45)));
	ck_assert_uint_eq(desk_cm_got(1, desk.say->enrol), 0);
}
END_TEST

START_TEST(registrations_of_many_phones_are_paced)
{
	char name[16];

	desk.cm[1].slow = true;
	for (unsigned i = 0; i < 1000; i++) {
		snprintf(name, sizeof(name), "SEP%012u", i);
		desk_plug(name, 1, 2);
	}
	cluster_advance(desk.c, MS(100));
	cluster_start(desk.c, "ccm1");
	desk_expect("SEP000000000999", "registered", SECONDS(3));
	desk_expect("SEP000000000000", "registered", 0);
	ck_assert_uint_eq(desk.cm[1].registering_max, 256);
}
END_TEST

/* ---- failover and fallback ----------------------------------------------------------------- */
START_TEST(cmf_02_an_idle_phone_fails_over_at_once_when_its_callmanager_dies)
{
	desk.say = &desk_kinds[_i];
	both_registered_at_1();
	cluster_kill(desk.c, "ccm1");
	ck_assert(desk_cm_gets(2, desk.say->enrol, "device_name", A, MS(100)));
	desk_expect(A, "registered", MS(100));
}
END_TEST

START_TEST(cmf_03_a_phone_without_another_member_waits_for_its_own)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm1");
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 0);
	desk_expect(A, "registered", SECONDS(1));
	cluster_kill(desk.c, "ccm1");
	desk_expect(A, "unregistered", SECONDS(1));
	desk_press(A, "call", "1002", CTIERR_DEVICE_OUT_OF_SERVICE);
	cluster_start(desk.c, "ccm1");
	desk_expect(A, "registered", SECONDS(6)); /* it polls every 5 s */
}
END_TEST

START_TEST(cmf_12_a_frozen_callmanager_is_left_when_keepalives_go_unanswered)
{
	desk.say = &desk_kinds[_i];
	both_registered_at_1();
	cluster_freeze(desk.c, "ccm1");
	/* With keepalives every 30 s, SCCP takes 60 to 90 s and SIP 32 to 62 s. */
	ck_assert(!desk_cm_gets(2, desk.say->enrol, "device_name", A, SECONDS(_i ? 31 : 59)));
	ck_assert(desk_cm_gets(2, desk.say->enrol, "device_name", A, SECONDS(32)));
	desk_expect(A, "registered", MS(100));
}
END_TEST

START_TEST(cmf_15_an_idle_phone_returns_to_a_better_member_by_token)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	cluster_start(desk.c, "ccm1");
	ck_assert(desk_cm_gets(1, desk.say->token, "device_name", A, SECONDS(1)));
	ck_assert(desk_cm_gets(2, desk.say->leave, NULL, NULL, SECONDS(1)));
	ck_assert(desk_cm_gets(1, desk.say->enrol, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
}
END_TEST

START_TEST(cmf_15_a_phone_with_a_call_stays_until_the_call_ends)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	desk_command("ccm2", desk.say->station, A, "ring", NULL);
	ck_assert(desk_gets(A, desk.say->rings, SECONDS(1)));
	cluster_start(desk.c, "ccm1");
	cluster_advance(desk.c, SECONDS(20));
	ck_assert_uint_eq(desk_cm_got(1, desk.say->token), 0);
	desk_command("ccm2", desk.say->station, A, "release", NULL);
	ck_assert(desk_cm_gets(1, desk.say->enrol, "device_name", A, SECONDS(1)));
}
END_TEST

START_TEST(cmf_15_a_refused_token_is_asked_for_again_after_the_time_told)
{
	desk.say = &desk_kinds[_i];
	desk.cm[1].no_token = true;
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	cluster_start(desk.c, "ccm1");
	ck_assert(desk_cm_gets(1, desk.say->token, NULL, NULL, SECONDS(1)));
	ck_assert(desk_gets(A, desk.say->no_token, SECONDS(1)));
	int64_t refused = cluster_now(desk.c);

	desk.cm[1].no_token = false;
	ck_assert(desk_cm_gets(1, desk.say->token, NULL, NULL, SECONDS(3)));
	ck_assert_int_ge(cluster_now(desk.c) - refused, SECONDS(2));
	desk_expect(A, "registered", SECONDS(1));
	ck_assert(desk_cm_gets(1, desk.say->enrol, NULL, NULL, 0) ||
		  desk_cm_got(1, desk.say->enrol) == 1);
}
END_TEST

START_TEST(cmf_15_a_phone_that_may_not_unregister_stays_and_tries_again)
{
	desk.say = &desk_kinds[_i];
	desk.cm[2].busy = true;
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	cluster_start(desk.c, "ccm1");
	ck_assert(desk_gets(A, desk.say->left, SECONDS(1)));
	desk_expect(A, "registered", 0);
	desk.cm[2].busy = false;
	ck_assert(desk_cm_gets(1, desk.say->enrol, "device_name", A, SECONDS(6)));
}
END_TEST

START_TEST(cmf_15_a_better_member_that_dies_during_the_fallback_leaves_the_phone_registered)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	cluster_start(desk.c, "ccm1");
	ck_assert(desk_cm_gets(2, desk.say->leave, NULL, NULL, SECONDS(1)));
	cluster_kill(desk.c, "ccm1");
	cluster_mark(desk.c);
	ck_assert(desk_cm_gets(2, desk.say->enrol, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
}
END_TEST

/* As from a CallManager that was asked before, and is not any more. */
static void stranger_says(uint16_t signal, const void *msg)
{
	struct sdl_pid stranger = { .node = 3, .type = 10, .app = SDL_APP_CALLMANAGER, .inst = 1 };

	cluster_enqueue(desk.c, "phones", stranger, cluster_process(desk.c, "phones", A), signal,
			msg);
	cluster_turn(desk.c, "phones");
}

START_TEST(answers_of_a_callmanager_that_was_not_asked_mean_nothing)
{
	StationRegisterAck ack = STATION_REGISTER_ACK__INIT;
	StationRegisterReject reject = STATION_REGISTER_REJECT__INIT;
	StationRegisterTokenReject no_token = STATION_REGISTER_TOKEN_REJECT__INIT;
	StationUnregisterAck left = STATION_UNREGISTER_ACK__INIT;
	PhoneRegistration grant = PHONE_REGISTRATION__INIT;

	desk.cm[2].slow = true;
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	ck_assert(desk_cm_gets(2, SIG_StationRegister, "device_name", A, SECONDS(1)));
	stranger_says(SIG_StationRegisterAck, &ack);
	stranger_says(SIG_StationRegisterReject, &reject);
	ck_assert_str_eq(desk_state(A), "registering");
	desk_expect(A, "registered", SECONDS(1));
	grant.node = 3;
	stranger_says(SIG_PhoneRegisterGrant, &grant);
	cluster_mark(desk.c);
	cluster_start(desk.c, "ccm1");
	ck_assert(desk_gets(A, SIG_PhoneRegisterGrant, SECONDS(1)));
	cluster_freeze(desk.c, "ccm1");
	stranger_says(SIG_StationRegisterTokenAck, NULL);
	stranger_says(SIG_StationRegisterTokenReject, &no_token);
	ck_assert_str_eq(desk_state(A), "token");
	cluster_thaw(desk.c, "ccm1");
	ck_assert(desk_gets(A, SIG_StationRegisterTokenAck, SECONDS(1)));
	cluster_freeze(desk.c, "ccm2");
	stranger_says(SIG_StationUnregisterAck, &left);
	ck_assert_str_eq(desk_state(A), "unregistering");
	cluster_thaw(desk.c, "ccm2");
	ck_assert(desk_cm_gets(1, SIG_StationRegister, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
}
END_TEST

START_TEST(a_restart_of_an_idle_phone_has_it_register_anew)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm1");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	desk_command("ccm1", desk.say->station, A, "restart", NULL);
	ck_assert(desk_cm_gets(1, desk.say->leave, NULL, NULL, SECONDS(1)));
	ck_assert(desk_cm_gets(1, desk.say->enrol, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
}
END_TEST

START_TEST(a_phone_that_is_reset_starts_anew_before_it_registers)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(5));
	desk_command("ccm2", desk.say->station, A, "reset", NULL);
	ck_assert(desk_cm_gets(2, desk.say->leave, NULL, NULL, SECONDS(1)));
	/* Nor does a better CallManager that comes meanwhile make it any faster. */
	cluster_start(desk.c, "ccm1");
	cluster_mark(desk.c);
	cluster_advance(desk.c, SECONDS(2));
	ck_assert_str_eq(desk_state(A), "unregistered");
	ck_assert(desk_cm_gets(1, desk.say->enrol, "device_name", A, SECONDS(2)));
	desk_expect(A, "registered", SECONDS(1));
}
END_TEST

START_TEST(a_restart_waits_for_the_end_of_a_call_that_rings)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm1");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	desk_command("ccm1", desk.say->station, A, "ring", NULL);
	ck_assert(desk_gets(A, desk.say->rings, SECONDS(1)));
	desk_command("ccm1", desk.say->station, A, "restart", NULL);
	cluster_advance(desk.c, SECONDS(2));
	ck_assert_str_eq(desk_state(A), "registered");
	desk_command("ccm1", desk.say->station, A, "release", NULL);
	ck_assert(desk_cm_gets(1, desk.say->enrol, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
}
END_TEST

START_TEST(a_plug_without_sense_is_refused)
{
	PhonePlug p = PHONE_PLUG__INIT;
	uint32_t group[] = { 1, 2, 3, 4 };

	cluster_start(desk.c, "ccm1");
	desk_plug(A, 1, 0);
	desk_plug(A, 1, 0);
	desk_result(CTIERR_DEVICE_ALREADY_REGISTERED);
	desk_plug("SEP0000000000000001", 1, 0);
	desk_result(CTIERR_INVALID_DEVICE_NAME);
	desk_plug(B, 21, 0);
	desk_result(CTIERR_INVALID_PARAMETER);
	p.phone = (char *)B;
	p.model = 12345;
	p.group = group;
	p.n_group = 2;
	cluster_post(desk.c, "phones", PHONES_PHONE_INIT, SIG_PhonePlug, &p);
	desk_result(CTIERR_ILLEGAL_DEVICE_TYPE);
	p.model = 7;
	p.n_group = 4;
	cluster_post(desk.c, "phones", PHONES_PHONE_INIT, SIG_PhonePlug, &p);
	desk_result(CTIERR_INVALID_PARAMETER);
}
END_TEST

static void unplug(const char *phone)
{
	PhoneUnplug gone = PHONE_UNPLUG__INIT;

	gone.phone = (char *)(uintptr_t)phone;
	cluster_post(desk.c, "phones", PHONES_PHONE_INIT, SIG_PhoneUnplug, &gone);
}

START_TEST(a_phone_that_goes_during_a_call_and_is_plugged_in_again_comes_when_the_call_has_ended)
{
	desk.say = &desk_kinds[_i];
	cluster_start(desk.c, "ccm1");
	cluster_start(desk.c, "ccm2");
	desk_plug(A, 1, 2);
	desk_expect(A, "registered", SECONDS(1));
	desk_command("ccm1", desk.say->station, A, "ring", NULL);
	ck_assert(desk_gets(A, desk.say->rings, SECONDS(1)));
	unplug(A);
	desk_plug(A, 1, 2);
	unplug(A);
	desk_plug(A, 1, 2);
	desk_plug(A, 2, 1); /* the last word counts */
	cluster_mark(desk.c);
	cluster_advance(desk.c, SECONDS(2));
	ck_assert_uint_eq(desk_cm_got(2, desk.say->enrol), 0);
	desk_command("ccm1", desk.say->station, A, "release", NULL);
	ck_assert(desk_cm_gets(2, desk.say->enrol, "device_name", A, SECONDS(1)));
	desk_expect(A, "registered", SECONDS(1));
	unplug(B);
	desk_result(CTIERR_INVALID_DEVICE_NAME);
}
END_TEST

#define WITH(t) SUITE_CASE_WITH(t, up, desk_down)
/* Once for each kind of phone. */
#define BOTH(t)                                                                                    \
	{                                                                                          \
		.name = #t, .test = (t), .setup = up, .teardown = desk_down, .loop_to = DESK_KINDS \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_tables_of_the_phones_program_are_sound),
		BOTH(a_phone_registers_at_the_first_member_of_its_group),
		WITH(a_phone_waits_until_a_callmanager_says_that_it_takes_devices),
		BOTH(a_phone_that_is_rejected_tries_the_next_member_and_later_all_again),
		BOTH(keepalives_go_on_and_a_callmanager_without_answers_is_left),
		WITH(registrations_of_many_phones_are_paced),
		BOTH(cmf_02_an_idle_phone_fails_over_at_once_when_its_callmanager_dies),
		BOTH(cmf_03_a_phone_without_another_member_waits_for_its_own),
		BOTH(cmf_12_a_frozen_callmanager_is_left_when_keepalives_go_unanswered),
		BOTH(cmf_15_an_idle_phone_returns_to_a_better_member_by_token),
		BOTH(cmf_15_a_phone_with_a_call_stays_until_the_call_ends),
		BOTH(cmf_15_a_refused_token_is_asked_for_again_after_the_time_told),
		BOTH(cmf_15_a_phone_that_may_not_unregister_stays_and_tries_again),
		BOTH(cmf_15_a_better_member_that_dies_during_the_fallback_leaves_the_phone_registered),
		BOTH(a_restart_of_an_idle_phone_has_it_register_anew),
		BOTH(a_phone_that_is_reset_starts_anew_before_it_registers),
		BOTH(a_restart_waits_for_the_end_of_a_call_that_rings),
		BOTH(a_phone_that_goes_during_a_call_and_is_plugged_in_again_comes_when_the_call_has_ended),
		WITH(a_plug_without_sense_is_refused),
		WITH(answers_of_a_callmanager_that_was_not_asked_mean_nothing),
	};

	return suite_main(argc, argv, "cluster/test_phones", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
