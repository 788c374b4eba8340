#include "common/log/alarm_syslog.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/quick_text.h"
#include "common/base/same_text.h"
#include "common/base/srst.h"
#include "common/log/alarm_cucm.h"

enum { LOCAL7 = 23 };

struct output {
	char *bytes;
	size_t length;
};

/* A mass failover has many alarms for each device, and printf() would take most of the time. */
static inline void put_n(struct output *out, const char *text, size_t len)
{
	if (len >= ALARM_SYSLOG_MAX - out->length)
		len = ALARM_SYSLOG_MAX - out->length - 1;
	memcpy(out->bytes + out->length, text, len);
	out->length += len;
}

static inline void put(struct output *out, const char *text)
{
	put_n(out, text, strlen(text));
}

static void put_number(struct output *out, const char *before, uint64_t number, const char *after)
{
	char digits[TEXT_DECIMAL_MAX + 1];

	put(out, before);
	put_n(out, digits, text_decimal(digits, number));
	put(out, after);
}

/* alarm_parse has removed the escapes. */
static void put_value(struct output *out, const char *value)
{
	char escaped[ALARM_VALUE_MAX];

	put_n(out, escaped, alarm_escape(escaped, value));
}

static void put_header(struct output *out, const struct alarm_stamp *stamp, const char *host,
		       int severity)
{
	static const char months[][4] = { "Jan", "Feb", "Mar", "Apr", "May", "Jun",
					  "Jul", "Aug", "Sep", "Oct", "Nov", "Dec" };
	const char *time = stamp->time;

	put_number(out, "<", LOCAL7 * 8U + (unsigned)severity, ">");
	put_number(out, "", stamp->sequence, ": ");
	put_value(out, host);
	put(out, ": ");
	put(out, months[strtol(time + 5, NULL, 10) - 1]);
	put(out, " ");
	put_n(out, time + 8, 2);
	put(out, " ");
	put_n(out, time, 4);
	put(out, " ");
	put_n(out, time + 11, 12);
	put(out, " UTC : ");
}

static void put_parameter(struct output *out, const char *name, const char *value)
{
	put(out, "[");
	put(out, name);
	put(out, "=");
	put_value(out, value ? value : "");
	put(out, "]");
}

/* A CUCM cluster has SDL links only between its nodes, and a router is not one of them. */
static bool is_about_the_simulator(const struct alarm_line *alarm)
{
	const char *peer = alarm_value(alarm, "RemoteNodeID");

	return alarm_value(alarm, "Router") || (peer && strtol(peer, NULL, 10) >= SRST_NODE_FIRST);
}

static bool is_rehome_only(enum alarm_id id)
{
	return id == ALARM_CtiUserGroupMissing || id == ALARM_CDRWriteFailed ||
	       id == ALARM_EMRequestRefused || id == ALARM_OutsideAddressRefused;
}

static int destinations(const struct alarm_cucm *cucm, const char *app, enum alarm_level level)
{
	const bool endpoint = !strncmp(alarm_def(cucm->id)->name, "EndPoint", strlen("EndPoint"));

	if (level == ALARM_LEVEL_ALL)
		return ALARM_TO_SERVER | ALARM_TO_CISCO_SYSLOG |
		       (endpoint ? ALARM_TO_ALTERNATE_SYSLOG : 0);
	if (is_rehome_only(cucm->id))
		return 0;
	if (cucm->severity < (int)level)
		return ALARM_TO_SERVER |
		       (endpoint ? ALARM_TO_ALTERNATE_SYSLOG : ALARM_TO_CISCO_SYSLOG);
	/* The Service Manager has no level of its own. */
	return same_text(app, ALARM_SERVICE_MANAGER) ? ALARM_TO_CISCO_SYSLOG : 0;
}

int alarm_syslog(char out[ALARM_SYSLOG_MAX], const char *stamped, enum alarm_level level)
{
	struct output line = { out, 0 };
	const struct alarm_def *def;
	struct alarm_stamp stamp;
	struct alarm_line alarm;
	struct alarm_cucm cucm;
	const char *node, *app;
	int to;

	out[0] = '\0';
	if (alarm_parse(&alarm, alarm_unstamp(stamped, &stamp)) < 0 || !stamp.time[0] ||
	    alarm.id == ALARM_IDS || !(node = alarm_value(&alarm, "NodeID")))
		return -1;
	alarm_to_cucm(&cucm, &alarm);
	def = alarm_def(cucm.id);
	app = def->facility == ALARM_UC_CDRREP ? "Cisco CDR Agent" : alarm_value(&alarm, "AppID");
	if (is_about_the_simulator(&alarm) || !(to = destinations(&cucm, app, level)))
		return 0;
	put_header(&line, &stamp, node, cucm.severity);
	put(&line, "%");
	put(&line, alarm_facility_name(def->facility));
	put_number(&line, "-", (uint64_t)cucm.severity, "-");
	put(&line, def->name);
	put(&line, ": %");
	for (size_t i = 0; i < cucm.params_n; i++)
		put_parameter(&line, cucm.params[i].name, cucm.params[i].value);
	put_parameter(&line, "AppID", app);
	put_parameter(&line, "ClusterID", alarm_value(&alarm, "ClusterID"));
	put_parameter(&line, "NodeID", node);
	put(&line, ": ");
	put(&line, def->text);
	if (cucm.detail) {
		put(&line, ": ");
		put_value(&line, cucm.detail);
	}
	out[line.length] = '\0';
	return to;
}
