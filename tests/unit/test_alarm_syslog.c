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
	ck_assert_int_gt(alarm_syslog(out, stamped, ALARM_LEVEL_ALL), 0);
	return out;
}

static const struct {
	const char *head, *params;
} catalog[] = {
#define CATALOG(head, params) { head, " " params " AppID ClusterID NodeID " },
#include "tests/unit/alarm_catalog.def"
};

/* Raises the alarm with all of its parameters. */
static void convert_whole(enum alarm_id id)
{
	const struct alarm_def *def = alarm_def(id);
	struct alarm_param params[ALARM_PARAMS_MAX];
	size_t n = 0;

	for (; n < ALARM_PARAMS_MAX && def->params[n]; n++)
		params[n] = (struct alarm_param){ def->params[n], "10" };
	convert(id, params, n - (id == ALARM_MediaResourceListExhausted)); /* not FullResource */
}

START_TEST(every_alarm_has_the_name_severity_and_parameters_of_the_catalog)
{
	const bool own = strstr(alarm_def((enum alarm_id)_i)->text, "(Rehome only)");
	const char *allowed = NULL;
	struct alarm_line alarm;
	char text[120];

	convert_whole((enum alarm_id)_i);
	ck_assert_int_eq(alarm_parse(&alarm, strstr(out, " UTC : ") + 7), 0);
	snprintf(text, sizeof(text), "%s-%d-%s", alarm.facility, alarm.severity, alarm.name);
	for (size_t i = 0; i < sizeof(catalog) / sizeof(catalog[0]); i++)
		if (!strcmp(catalog[i].head, text))
			allowed = catalog[i].params;
	ck_assert_msg(own == !allowed, "%s is%s in the catalog", text, own ? "" : " not");
	for (size_t i = 0; allowed && i < alarm.params_n; i++) {
		snprintf(text, sizeof(text), " %s ", alarm.params[i].name);
		ck_assert_msg(strstr(allowed, text), "CUCM's %s has no%s", alarm.name, text);
	}
	ck_assert_int_eq(alarm_syslog(out, stamped, alarm_level_by_name("Debug")) == 0, own);
}
END_TEST

static const struct {
	enum alarm_id id;
	struct alarm_param params[4];
	const char *wanted;
} values[] = {
	{ ALARM_DeviceUnregistered,
	  { { "Protocol", "SIP" }, { "DeviceType", "7" }, { "Reason", "keepAliveTimeout" } },
	  "[Reason=13][IPAddrAttributes=0][LastSignalReceived=SIPStationDPrimaryLineTimeout]" },
	{ ALARM_DeviceRegistered, { { "DeviceType", "72" } }, "-6-EndPointRegistered: " },
	{ ALARM_DeviceRegistered, { { "DeviceType", "80" } }, "-6-DeviceRegistered: " },
	{ ALARM_DeviceUnregistered, { { "DeviceType", "110" } }, "-4-DeviceUnregistered: " },
	{ ALARM_DeviceRestartInitiated,
	  { { "DeviceType", "7" } },
	  "-6-EndPointRestartInitiated: %[DeviceType=7][ProductType=Cisco 7960]" },
	{ ALARM_DeviceResetInitiated,
	  { { "DeviceType", "73" } },
	  "-6-DeviceResetInitiated: %[DeviceType=73][ProductType=CTI Route Point]" },
	{ ALARM_EndPointTransientConnection,
	  { { "IPAddress", "192.0.2.7" },
	    { "Protocol", "SIP" },
	    { "Reason", "authenticationError" } },
	  "%[ConnectingPort=5060][DeviceName=][IPAddress=192.0.2.7][DeviceType=255][Reason=10]" },
	{ ALARM_CtiProviderClosed, { { "Reason", "0" } }, "[Reason=3]" },
	{ ALARM_CtiDeviceClosed, { { "Reason", "-1932787502" } }, "[Reason=13]" },
	{ ALARM_CtiLineClosed, { { "Reason", "-1932787707" } }, "[Reason=4]" },
	{ ALARM_CtiLineClosed, { { "Reason", "-7" } }, "[Reason=0]" },
	{ ALARM_MediaResourceListExhausted, { { "MediaResourceType", "MTP" } }, "Type=1]" },
	{ ALARM_MediaResourceListExhausted, { { "MediaResourceType", "transcoder" } }, "Type=2]" },
	{ ALARM_MediaResourceListExhausted,
	  { { "MediaResourceType", "conference bridge" } },
	  "Type=3]" },
	{ ALARM_MediaResourceListExhausted,
	  { { "MediaResourceType", "music source" } },
	  "Type=4]" },
	{ ALARM_MediaResourceListExhausted,
	  { { "MediaResourceType", "transcoder" }, { "FullResource", "x" } },
	  "-4-MtpNoMore" },
	{ ALARM_MediaResourceListExhausted,
	  { { "MediaResourceType", "music source" }, { "FullResource", "x" } },
	  "-4-MohNoMore" },
	{ ALARM_MediaResourceListExhausted,
	  { { "MediaResourceType", "conference bridge" }, { "FullResource", "x" } },
	  "-4-ConferenceNoMore" },
	{ ALARM_CDRAgentSendFileFailedContinues,
	  { { "Publisher", "pub" } },
	  "%UC_CDRREP-3-CDRAgentSendFileFailureContinues: %[CDRRepositoryNodeAddress=pub]"
	  "[CDRAgentNodeAddress=ccm1][AppID=Cisco CDR Agent]" },
};

START_TEST(values_are_those_of_the_catalog)
{
	size_t n = 0;

	while (values[_i].params[n].name)
		n++;
	ck_assert_msg(strstr(convert(values[_i].id, values[_i].params, n), values[_i].wanted), "%s",
		      out);
}
END_TEST

START_TEST(a_level_lets_through_its_own_severity_and_the_more_serious)
{
	static const char *const levels[] = { "Emergency", "alert",  "Critical",      "ERROR",
					      "Warning",   "Notice", "Informational", "Debug" };

	for (int level = 0; level < 8; level++) {
		const enum alarm_level set = alarm_level_by_name(levels[level]);

		convert(ALARM_RouteListExhausted, NULL, 0);
		ck_assert_int_eq(alarm_syslog(out, stamped, set),
				 level >= 4 ? ALARM_TO_SERVER | ALARM_TO_CISCO_SYSLOG : 0);
		convert(ALARM_EndPointTransientConnection, NULL, 0);
		ck_assert_int_eq(alarm_syslog(out, stamped, set),
				 level >= 3 ? ALARM_TO_SERVER | ALARM_TO_ALTERNATE_SYSLOG : 0);
	}
}
END_TEST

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

START_TEST(only_resets_restarts_and_logins_lower_the_severity)
{
	const char *name;
	int number;

	for (size_t i = 0; (name = cause_at(CAUSE_UNREG, i, &number)); i++) {
		const bool ordered = number == 8 || number == 9 || number == 15 || number == 19;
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
		ck_assert_int_eq(alarm_syslog(out, lines[i], ALARM_LEVEL_ALL), -1);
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
		if (alarm_syslog(out, stamped, ALARM_LEVEL_ALL) <= 0)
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
		SUITE_LOOP(every_alarm_has_the_name_severity_and_parameters_of_the_catalog, 0,
			   ALARM_IDS),
		SUITE_LOOP(values_are_those_of_the_catalog, 0, sizeof(values) / sizeof(values[0])),
		SUITE_CASE(a_level_lets_through_its_own_severity_and_the_more_serious),
		SUITE_CASE(only_resets_restarts_and_logins_lower_the_severity),
		SUITE_CASE(a_line_without_a_valid_stamp_is_left_whole),
		SUITE_CASE(a_damaged_line_is_refused_or_stays_one_alarm),
	};

	return suite_main(argc, argv, "unit/test_alarm_syslog", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
