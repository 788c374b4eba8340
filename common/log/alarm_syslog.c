#include "common/log/alarm_syslog.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/quick_text.h"

enum { LOCAL7 = 23, INFORMATIONAL = 6 };

#define MODEL_CTI_PORT	  "72"
#define MODEL_ROUTE_POINT "73"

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

static bool is_integer(const char *text)
{
	const char *digits = text + (*text == '-');

	return *digits && !digits[strspn(digits, "0123456789")];
}

/* CUCM has separate alarms for phones. */
static enum alarm_id cucm_alarm(const struct alarm_line *alarm)
{
	const char *model = alarm_value(alarm, "DeviceType");

	if (!model || !strcmp(model, MODEL_CTI_PORT) || !strcmp(model, MODEL_ROUTE_POINT))
		return alarm->id;
	if (alarm->id == ALARM_DeviceRegistered)
		return ALARM_EndPointRegistered;
	return alarm->id == ALARM_DeviceUnregistered ? ALARM_EndPointUnregistered : alarm->id;
}

/* The number of a reason that the alarm gives by name, or -1. */
static int reason_number(const struct alarm_line *alarm)
{
	static const struct {
		const char *name;
		enum cause cause;
	} hunts[] = {
		{ "Busy", CAUSE_CALL_USERBUSY },
		{ "NoAnswer", CAUSE_CALL_NOANSWERFROMUSER },
		{ "NotAvailable", CAUSE_CALL_TEMPORARYFAILURE },
	};
	const char *name = alarm_value(alarm, "Reason");
	int number;

	if (!name)
		return -1;
	if (alarm->id == ALARM_DeviceUnregistered)
		return cause_by_name(CAUSE_UNREG, name, &number) == 0 ? number
								      : CAUSE_UNREG_UNKNOWN;
	if (alarm->id == ALARM_EndPointTransientConnection)
		return cause_by_name(CAUSE_REGFAIL, name, &number) == 0 ? number
									: CAUSE_REGFAIL_UNKNOWN;
	for (size_t i = 0; i < sizeof(hunts) / sizeof(hunts[0]); i++)
		if (alarm->id == ALARM_HuntListExhausted && !strcmp(name, hunts[i].name))
			return (int)hunts[i].cause;
	return -1;
}

static int severity_of(enum alarm_id id, int reason)
{
	const bool ordered = reason == CAUSE_UNREG_CALLMANAGER_RESET ||
			     reason == CAUSE_UNREG_CALLMANAGER_RESTART ||
			     reason == CAUSE_UNREG_DEVICE_INITIATED_RESET;

	if (ordered && (id == ALARM_DeviceUnregistered || id == ALARM_EndPointUnregistered))
		return INFORMATIONAL;
	return alarm_def(id)->severity;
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

static void put_parameter(struct output *out, const struct alarm_line *alarm, const char *model,
			  struct alarm_param p)
{
	const char *bar = strchr(p.value, '|');

	if (model && !strcmp(p.name, "Model"))
		return;
	if (model && !strcmp(p.name, "DeviceType"))
		p.value = model;
	/* CUCM shows a handle without its node. */
	if (bar && (!strcmp(p.name, "DeviceId") || !strcmp(p.name, "LineId")))
		p.value = bar + 1;
	/* CUCM spells it this way in this one alarm. */
	if (alarm->id == ALARM_CtiProviderOpenFailure && !strcmp(p.name, "IPAddress"))
		p.name = "IPaddress";
	put(out, "[");
	put(out, p.name);
	put(out, "=");
	put_value(out, p.value);
	put(out, "]");
}

int alarm_syslog(char out[ALARM_SYSLOG_MAX], const char *stamped)
{
	struct output line = { out, 0 };
	const char *detail = NULL, *model;
	struct alarm_stamp stamp;
	struct alarm_line alarm;
	enum alarm_id id;
	int reason;

	out[0] = '\0';
	if (alarm_parse(&alarm, alarm_unstamp(stamped, &stamp)) < 0 || !stamp.time[0] ||
	    alarm.id == ALARM_IDS || !alarm_value(&alarm, "NodeID"))
		return -1;
	id = cucm_alarm(&alarm);
	reason = reason_number(&alarm);
	model = alarm_value(&alarm, "Model");
	put_header(&line, &stamp, alarm_value(&alarm, "NodeID"), severity_of(id, reason));
	put(&line, "%");
	put(&line, alarm.facility);
	put_number(&line, "-", (uint64_t)severity_of(id, reason), "-");
	put(&line, alarm_def(id)->name);
	put(&line, ": %");
	for (size_t i = 0; i < alarm.params_n; i++) {
		const struct alarm_param p = alarm.params[i];

		if (strcmp(p.name, "Reason") != 0 || is_integer(p.value))
			put_parameter(&line, &alarm, model, p);
		else if (reason >= 0)
			put_number(&line, "[Reason=", (uint64_t)reason, "]");
		else
			detail = p.value;
	}
	put(&line, ": ");
	put(&line, alarm_def(id)->text);
	if (detail) {
		put(&line, ": ");
		put_value(&line, detail);
	}
	out[line.length] = '\0';
	return 0;
}
