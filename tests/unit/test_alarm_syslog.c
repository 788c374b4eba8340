#include "common/log/alarm_syslog.h"

#include <stdio.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/hash.h"
#include "tests/lib/suite.h"

#define LEAP_DAY_MS INT64_C(1709251199007)

static const struct alarm_origin *origin(void)
{
	static struct alarm_origin o;

	alarm_origin_init(&o, "Cisco CallManager", "Lab", "ccm1");
	return &o;
}
static char stamped[ALARM_STAMPED_MAX], out[ALARM_SYSLOG_MAX];

static const char *convert(enum alarm_id id, const struct alarm_param *params, size_t n)
{
	char line[ALARM_LINE_MAX];

	alarm_format(line, id, origin(), params, n);
	alarm_stamp(stamped, LEAP_DAY_MS, 17, line);
	ck_assert_int_eq(alarm_syslog(out, stamped), 0);
	return out;
}

START_TEST(a_line_has_priority_sequence_host_and_time)
{
	const struct alarm_param params[] = { { "DeviceName", "SEP]1" },
					      { "Reason", "not in the database" } };

	ck_assert_str_eq(convert(ALARM_DbInfoError, params, 2),
			 "<187>17: ccm1: Feb 29 2024 23:59:59.007 UTC : "
			 "%UC_CALLMANAGER-3-DbInfoError: %[DeviceName=SEP\\x5D1]"
			 "[AppID=Cisco CallManager][ClusterID=Lab][NodeID=ccm1]: "
			 "The database does not have what was looked for: not in the database");
}
END_TEST

START_TEST(only_resets_and_restarts_lower_the_severity)
{
	const char *name;
	int number;

	for (size_t i = 0; (name = cause_at(CAUSE_UNREG, i, &number)); i++) {
		const bool ordered = number == 8 || number == 9 || number == 15;
		struct alarm_param params[] = { { "DeviceType", "7" }, { "Reason", name } };
		char wanted[100];

		snprintf(wanted, sizeof(wanted),
			 "-%d-EndPointUnregistered: %%[DeviceType=7][Reason=%d]", ordered ? 6 : 3,
			 number);
		ck_assert_ptr_nonnull(strstr(convert(ALARM_DeviceUnregistered, params, 2), wanted));
		params[0].value = "73";
		snprintf(wanted, sizeof(wanted),
			 "-%d-DeviceUnregistered: %%[DeviceType=73][Reason=%d]", ordered ? 6 : 4,
			 number);
		ck_assert_ptr_nonnull(strstr(convert(ALARM_DeviceUnregistered, params, 2), wanted));
	}
}
END_TEST

START_TEST(a_line_without_a_valid_stamp_is_left_whole)
{
	static const char *const lines[] = {
		"",
		"%UC_CTI-6-CtiLineOpened: %[NodeID=a]: t",
		"2024-13-01T00:00:00.000Z 1 %UC_CTI-6-CtiLineOpened: %[NodeID=a]: t",
		"2024-00-01T00:00:00.000Z 1 %UC_CTI-6-CtiLineOpened: %[NodeID=a]: t",
		"2024-01-01T00:00:00.000Z 1",
		"2024-01-01T00:00",
	};
	struct alarm_stamp stamp;

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		ck_assert_ptr_eq(alarm_unstamp(lines[i], &stamp), lines[i]);
		ck_assert_str_eq(stamp.time, "");
		ck_assert_int_eq(alarm_syslog(out, lines[i]), -1);
	}
}
END_TEST

START_TEST(a_damaged_line_is_refused_or_stays_one_alarm)
{
	const struct alarm_param params[] = { { "DeviceName", "a\n[b]" }, { "Reason", "x]: %\n" } };

	for (uint64_t seed = 0; seed < 5000; seed++) {
		const uint64_t random = hash64_u64(19, seed);
		struct alarm_line alarm;

		convert(ALARM_DbInfoTimeout, params, 2);
		stamped[(random >> 8) % strlen(stamped)] = (char)random;
		if (alarm_syslog(out, stamped) < 0)
			continue;
		ck_assert_ptr_null(strchr(out, '\n'));
		ck_assert_int_eq(alarm_parse(&alarm, strstr(out, " UTC : ") + 7), 0);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_line_has_priority_sequence_host_and_time),
		SUITE_CASE(only_resets_and_restarts_lower_the_severity),
		SUITE_CASE(a_line_without_a_valid_stamp_is_left_whole),
		SUITE_CASE(a_damaged_line_is_refused_or_stays_one_alarm),
	};

	return suite_main(argc, argv, "unit/test_alarm_syslog", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
