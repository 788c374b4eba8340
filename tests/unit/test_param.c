#include "common/base/param.h"
#include "common/base/param_retired.h"
#include "common/base/prng.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#define NS_PER_S INT64_C(1000000000)

START_TEST(every_default_is_accepted_by_its_own_range)
{
	struct param_set set;
	char text[PARAM_TEXT_MAX + 1];
	char why[200];

	param_set_defaults(&set);
	for (int i = 0; i < PARAM_IDS; i++) {
		param_print(&set, (enum param_id)i, text, sizeof(text));
		ck_assert_msg(param_set_parse(&set, (enum param_id)i, text, why, sizeof(why)) == 0,
			      "%s", why);
	}
}
END_TEST

START_TEST(every_parameter_is_found_by_service_and_name_and_no_other_has_both)
{
	for (int i = 0; i < PARAM_IDS; i++) {
		const struct param_def *def = param_def((enum param_id)i);
		const char *service = param_service_name(def->service);

		ck_assert_int_eq((int)param_by_name(service, def->name), i);
		ck_assert_uint_gt(strlen(def->help), 10);
	}
	ck_assert_int_eq(param_by_name("Cisco CTIManager", "SDL Listening Port"),
			 PARAM_CTIM_SDL_PORT);
	ck_assert_int_eq(param_by_name("cisco callmanager", "sdl listening port"),
			 PARAM_CCM_SDL_PORT);
	ck_assert_int_eq(param_by_name(NULL, "T302 Timer"), PARAM_T302_TIMER);
	ck_assert_int_eq(param_by_name("Enterprise Wide", "T302 Timer"), PARAM_IDS);
	ck_assert_int_eq(param_by_name(NULL, "T3020 Timer"), PARAM_IDS);
}
END_TEST

START_TEST(the_published_defaults_are_the_defaults)
{
	struct param_set set;

	param_set_defaults(&set);
	ck_assert_int_eq(param_value(&set, PARAM_MAX_DEVICES_PER_PROVIDER), 2000);
	ck_assert_int_eq(param_value(&set, PARAM_MAX_DEVICES_PER_NODE), 800);
	ck_assert_int_eq(param_ns(&set, PARAM_NEW_CALL_ACCEPT_TIMER), 4 * NS_PER_S);
	ck_assert_int_eq(param_ns(&set, PARAM_HEARTBEAT_MIN), 5 * NS_PER_S);
	ck_assert_int_eq(param_ns(&set, PARAM_HEARTBEAT_MAX), 3600 * NS_PER_S);
	ck_assert_str_eq(param_text(&set, PARAM_CLUSTER_ID), "StandAloneCluster");
}
END_TEST

START_TEST(speed_shortens_long_timers_and_never_the_links)
{
	struct param_set set;

	param_set_defaults(&set);
	set.speed = 10;
	ck_assert_int_eq(param_ns(&set, PARAM_T302_TIMER), 15 * NS_PER_S / 10);
	ck_assert_int_eq(param_ns(&set, PARAM_MAX_CALL_DURATION_TIMER), 72 * 60 * NS_PER_S);
	ck_assert_int_eq(param_ns(&set, PARAM_SDL_LINK_KEEPALIVE_INTERVAL), 10 * NS_PER_S);
	ck_assert_int_eq(param_ns(&set, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT), 30 * NS_PER_S);
	ck_assert_int_eq(param_value(&set, PARAM_T302_TIMER), 15000);
}
END_TEST

START_TEST(a_value_outside_its_range_is_refused_with_the_range_and_changes_nothing)
{
	struct param_set set;
	struct param_set before;
	char why[200];

	param_set_defaults(&set);
	before = set;
	ck_assert_int_eq(param_set_parse(&set, PARAM_T302_TIMER, "2999", why, sizeof(why)), -1);
	ck_assert_str_eq(
		why,
		"T302 Timer must be from 3000 to 60000 ms (default 15000); 2999 is out of range");
	ck_assert_int_eq(
		param_set_parse(&set, PARAM_T302_TIMER, "99999999999999999999", why, sizeof(why)),
		-1);
	ck_assert_mem_eq(&set, &before, sizeof(set));
}
END_TEST

START_TEST(what_is_no_number_is_refused_by_name)
{
	static const char *const bad[] = { "", "4s", "4.5", " 4", "+4", "0x4", "four", "-", "4 " };
	struct param_set set;
	char why[200];

	param_set_defaults(&set);
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		ck_assert_int_eq(param_set_parse(&set, PARAM_NEW_CALL_ACCEPT_TIMER, bad[i], why,
						 sizeof(why)),
				 -1);
	param_set_parse(&set, PARAM_NEW_CALL_ACCEPT_TIMER, "4s", why, sizeof(why));
	ck_assert_str_eq(why,
			 "CTI New Call Accept Timer must be a whole number from 1 to 300 seconds, "
			 "not '4s'");
	ck_assert_int_eq(param_value(&set, PARAM_NEW_CALL_ACCEPT_TIMER), 4);
}
END_TEST

START_TEST(truth_values_are_taken_as_the_pages_and_the_database_write_them)
{
	struct param_set set;
	char why[200];
	char text[16];

	param_set_defaults(&set);
	ck_assert_int_eq(
		param_set_parse(&set, PARAM_ENABLE_DEPENDENCY_RECORDS, "T", why, sizeof(why)), 0);
	ck_assert_int_eq(param_value(&set, PARAM_ENABLE_DEPENDENCY_RECORDS), 1);
	param_print(&set, PARAM_ENABLE_DEPENDENCY_RECORDS, text, sizeof(text));
	ck_assert_str_eq(text, "True");
	ck_assert_int_eq(
		param_set_parse(&set, PARAM_ENABLE_DEPENDENCY_RECORDS, "2", why, sizeof(why)), -1);
	ck_assert_str_eq(why, "Enable Dependency Records must be True or False, not '2'");
}
END_TEST

START_TEST(texts_are_bounded_and_hold_no_control_characters)
{
	struct param_set set;
	char why[200];
	char text[PARAM_TEXT_MAX + 2];

	param_set_defaults(&set);
	memset(text, 'x', sizeof(text));
	text[PARAM_TEXT_MAX] = '\0';
	ck_assert_int_eq(param_set_parse(&set, PARAM_CLUSTER_ID, text, why, sizeof(why)), 0);
	ck_assert_str_eq(param_text(&set, PARAM_CLUSTER_ID), text);
	text[PARAM_TEXT_MAX] = 'x';
	text[PARAM_TEXT_MAX + 1] = '\0';
	ck_assert_int_eq(param_set_parse(&set, PARAM_CLUSTER_ID, text, why, sizeof(why)), -1);
	ck_assert_int_eq(param_set_parse(&set, PARAM_CLUSTER_ID, "a\nb", why, sizeof(why)), -1);
	ck_assert_uint_eq(strlen(param_text(&set, PARAM_CLUSTER_ID)), PARAM_TEXT_MAX);
}
END_TEST

START_TEST(a_list_of_causes_has_exactly_its_causes_or_is_refused)
{
	static const char *const wrong[] = {
		"0",   "128", "3,21", "-3",	    "+3",
		"0x3", "3.5", "busy", "4294967299", "99999999999999999999"
	};
	struct param_set set;
	struct prng dice;
	char why[200];

	prng_key(&dice, 1, "test", "causes");
	for (int round = 0; round < 300; round++) {
		const bool damaged = round % 3 == 2;
		bool listed[130] = { false };
		char text[PARAM_TEXT_MAX + 1] = "";
		int n = 0;

		for (uint64_t i = prng_below(&dice, 12); i > 0; i--) {
			const unsigned cause = 1 + (unsigned)prng_below(&dice, 127);

			n += sprintf(text + n, "%*u ", (int)prng_below(&dice, 5), cause);
			listed[cause] = !damaged;
		}
		if (damaged)
			strcpy(text + n,
			       wrong[prng_below(&dice, sizeof(wrong) / sizeof(wrong[0]))]);
		param_set_defaults(&set);
		ck_assert_int_eq(
			param_set_parse(&set, PARAM_STOP_ROUTING_ON_CAUSES, text, why, sizeof(why)),
			-damaged);
		for (uint32_t cause = 0; cause < sizeof(listed); cause++)
			if (param_stops_routing(&set, cause) != listed[cause])
				ck_abort_msg("cause %u in '%s'", cause, text);
	}
}
END_TEST

START_TEST(what_differs_from_the_defaults_is_written_and_read_again)
{
	struct param_set set, again;
	char text[2000], why[200];
	size_t len;

	param_set_defaults(&set);
	param_set_defaults(&again);
	ck_assert_uint_eq(param_set_write(&set, text, sizeof(text)), 0);
	set.speed = 20;
	ck_assert_int_eq(param_set_parse(&set, PARAM_T302_TIMER, "5000", why, sizeof(why)), 0);
	ck_assert_int_eq(param_set_parse(&set, PARAM_CLUSTER_ID, "a=b/c", why, sizeof(why)), 0);
	len = param_set_write(&set, text, sizeof(text));
	ck_assert_uint_eq(len, strlen(text));
	ck_assert_ptr_nonnull(strstr(text, "Cisco CallManager/T302 Timer=5000\n"));
	ck_assert_msg(param_set_read(&again, text, len, why, sizeof(why)) == 0, "%s", why);
	ck_assert_mem_eq(&set, &again, sizeof(set));

	ck_assert_int_eq(param_set_read(&again, "Cisco CallManager/T3=1", 22, why, sizeof(why)),
			 -1);
	ck_assert_str_eq(why,
			 "there is no parameter 'T3'; 'rehome reference parameters' lists them");
	ck_assert_int_eq(param_set_read(&again, "speed=0", 7, why, sizeof(why)), -1);
	ck_assert_int_eq(param_set_read(&again, "x", 1, why, sizeof(why)), -1);
}
END_TEST

START_TEST(the_parameters_of_an_old_event_log_are_read_unless_they_turn_a_rule_off)
{
	static const char realistic[] = "realistic=1\nEnterprise Wide/Realistic Mode=True\n"
					"Cisco CTIManager/Strict JTAPI=True\n";
	static const char lenient[] = "realistic=1\nCisco CTIManager/Strict JTAPI=False\n";
	struct param_set set, defaults;
	char why[200];

	param_set_defaults(&set);
	param_set_defaults(&defaults);
	ck_assert_int_eq(param_set_read(&set, realistic, strlen(realistic), why, sizeof(why)), 0);
	ck_assert_mem_eq(&set, &defaults, sizeof(set));
	ck_assert_int_eq(param_set_read(&set, lenient, strlen(lenient), why, sizeof(why)), -1);
	ck_assert_str_eq(why, "Strict JTAPI can no longer be False: " PARAM_RETIRED_REASON);
}
END_TEST

START_TEST(the_name_of_a_retired_parameter_is_not_used_again)
{
	size_t n;
	const struct param_retired *retired = param_retired_table(&n);

	ck_assert_uint_gt(n, 0);
	for (size_t i = 0; i < n; i++)
		ck_assert_int_eq(param_by_name(NULL, retired[i].name), PARAM_IDS);
}
END_TEST

/* The ranges are those of the sources in docs/internals/sources.md, or of the assumption in the table. */
START_TEST(outage_defaults_agree_with_their_sources)
{
	static const struct {
		enum param_id id;
		int64_t least, most;
	} sources[] = {
		{ PARAM_SDL_LINK_KEEPALIVE_INTERVAL, 10000, 10000 },
		{ PARAM_SDL_LINK_KEEPALIVE_TIMEOUT, 30000, 30000 },
		{ PARAM_SDL_LINK_TCP_RETRY_TIME, 2000, 2000 },
		{ PARAM_STATION_KEEPALIVE_INTERVAL, 30, 30 },
		{ PARAM_STATION_KEEPALIVES_MISSED_MAX, 3, 3 },
		{ PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL, 60, 60 },
		{ PARAM_STATION_TCP_RETRY_TIME, 20, 25 },
		{ PARAM_STATION_AVOID_TIME, 600, 600 },
		{ PARAM_SIP_STATION_KEEPALIVE_INTERVAL, 120, 120 },
		{ PARAM_SIP_STATION_KEEPALIVE_DELTA, 5, 5 },
		{ PARAM_STATION_REGISTRATION_RATE, 10, 10 },
		{ PARAM_FALLBACK_QUEUE_DEPTH, 10, 10 },
		{ PARAM_STATION_BOOT_TIME, 50, 50 },
		{ PARAM_CONNECTION_MONITOR_DURATION, 120, 120 },
		{ PARAM_SRST_REGISTRATION_TIME, 10, 20 },
		{ PARAM_CCM_START_TIME, 30, 120 },
		{ PARAM_CTIM_START_TIME, 30, 30 },
		{ PARAM_WEB_START_TIME, 180, 180 },
		{ PARAM_NODE_BOOT_TIME, 300, 900 },
		{ PARAM_PROVIDER_OPEN_TIME, 1000, 1000 },
		{ PARAM_PROVIDER_OPEN_DEVICE_TIME, 10, 60 },
		{ PARAM_CTI_DIGITS_MTP, 2, 2 },
		{ PARAM_REPLICATION_CATCH_UP_TIME, 10, 10 },
		{ PARAM_GATEWAY_KEEPALIVE_INTERVAL, 15, 15 },
		{ PARAM_MGCP_KEEPALIVE_TIMEOUT, 30, 30 },
		{ PARAM_H225_KEEPALIVE_TIMEOUT, 60, 60 },
		{ PARAM_H225_CONNECT_TIMEOUT, 15, 15 },
		{ PARAM_DIRECTORY_SERVER_TIMEOUT, 5, 5 },
	};
	struct param_set set;
	size_t n;

	param_sources(&n);
	ck_assert_uint_eq(n, sizeof(sources) / sizeof(sources[0]));
	param_set_defaults(&set);
	for (size_t i = 0; i < n; i++) {
		const int64_t value = param_value(&set, sources[i].id);

		ck_assert_msg(value >= sources[i].least && value <= sources[i].most, "%s",
			      param_def(sources[i].id)->name);
	}
	ck_assert_int_le(param_value(&set, PARAM_SDL_LINK_TCP_RETRY_TIME),
			 param_def(PARAM_SDL_LINK_KEEPALIVE_TIMEOUT)->value);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(every_default_is_accepted_by_its_own_range),
		SUITE_CASE(every_parameter_is_found_by_service_and_name_and_no_other_has_both),
		SUITE_CASE(the_published_defaults_are_the_defaults),
		SUITE_CASE(outage_defaults_agree_with_their_sources),
		SUITE_CASE(speed_shortens_long_timers_and_never_the_links),
		SUITE_CASE(a_value_outside_its_range_is_refused_with_the_range_and_changes_nothing),
		SUITE_CASE(what_is_no_number_is_refused_by_name),
		SUITE_CASE(truth_values_are_taken_as_the_pages_and_the_database_write_them),
		SUITE_CASE(texts_are_bounded_and_hold_no_control_characters),
		SUITE_CASE(a_list_of_causes_has_exactly_its_causes_or_is_refused),
		SUITE_CASE(what_differs_from_the_defaults_is_written_and_read_again),
		SUITE_CASE(the_parameters_of_an_old_event_log_are_read_unless_they_turn_a_rule_off),
		SUITE_CASE(the_name_of_a_retired_parameter_is_not_used_again),
	};

	return suite_main(argc, argv, "unit/test_param", cases, sizeof(cases) / sizeof(cases[0]));
}
