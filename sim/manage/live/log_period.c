#include "sim/manage/live/log_period.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

static const char *field(const xmlNode *criteria, const char *name)
{
	const char *text = envelope_field(criteria, name);

	return text ? text : "";
}

/* "Client: (GMT-8:0)Pacific Standard Time-America/Los_Angeles" has the standard offset, also in
 * summer. *summer is how far the zone's clocks may be ahead of it. */
static int read_zone(struct live_request *r, const char *zone, int64_t *offset, int64_t *summer)
{
	const char *at = strstr(zone, "GMT"), *name = strrchr(zone, ')');
	char sign[2] = "+", hours[3] = "0", minutes[3] = "0";

	if (at)
		sscanf(at, "GMT%1[+-]%2[0-9]:%2[0-9]", sign, hours, minutes);
	else if (*zone && strcasecmp(zone, "UTC") != 0)
		return sim_fail(
			&r->err, SIM_USAGE,
			"TimeZone is '%.80s', but must be empty for UTC, or have an offset, "
			"as in 'Client: (GMT-8:0)Pacific Standard Time-America/Los_Angeles'",
			zone);
	*offset = (strtol(hours, NULL, 10) * 60 + strtol(minutes, NULL, 10)) *
		  (*sign == '-' ? -60 : 60);
	*summer = name && name[1] && !strstr(name, "UTC") ? 3600 : 0;
	return 0;
}

/* Sets the first and the last second that the text can mean, as if it were in UTC. */
static int read_date(struct live_request *r, const char *name, const char *text,
		     struct log_period *span)
{
	static const char *const days[] = { "%m/%d/%y ", "%m/%d/%Y ", "%Y-%m-%dT", "%Y-%m-%d " };
	static const struct {
		const char *format;
		int seconds;
	} times[] = { { "%I:%M %p", 60 },
		      { "%I:%M:%S %p", 1 },
		      { "%H:%M", 60 },
		      { "%H:%M:%S", 1 },
		      { "", 86400 } };

	for (size_t d = 0; d < sizeof(days) / sizeof(days[0]); d++) {
		struct tm day = { 0 };
		const char *time = strptime(text, days[d], &day), *end;

		/* %y also reads the first half of a long year. */
		if (!time || (*time && time[-1] != ' ' && time[-1] != 'T'))
			continue;
		for (size_t t = 0; t < sizeof(times) / sizeof(times[0]); t++) {
			struct tm tm = day;

			if (!(end = strptime(time, times[t].format, &tm)) || *end)
				continue;
			span->from = timegm(&tm);
			span->to = span->from + times[t].seconds - 1;
			if (tm.tm_mday == day.tm_mday)
				return 0;
		}
	}
	return sim_fail(&r->err, SIM_USAGE,
			"%s is '%.60s', but must be a date and time such as 10/25/26 3:05 PM, with "
			"the month first",
			name, text);
}

static int read_relative(struct live_request *r, const xmlNode *criteria, int64_t now,
			 struct log_period *period)
{
	static const char *const units[] = { "None",  "Minutes", "Hours", "Days",
					     "Weeks", "Months",	 NULL };
	static const int64_t seconds[] = { 0, 60, 3600, 86400, 604800, 2678400 };
	const int unit = live_choice(r, criteria, "RelText", units, 0);
	const char *count = field(criteria, "RelTime");

	if (unit <= 0)
		return unit;
	if (strlen(count) > 6 || count[strspn(count, "0123456789")])
		return sim_fail(&r->err, SIM_USAGE,
				"RelTime is '%.20s', but must be a number from 0 to 999999", count);
	if (strtol(count, NULL, 10))
		period->from = now - seconds[unit] * strtol(count, NULL, 10);
	return 0;
}

int log_period_read(struct live_request *r, const xmlNode *criteria, int64_t now,
		    struct log_period *period)
{
	const char *from = field(criteria, "FromDate"), *to = field(criteria, "ToDate");
	struct log_period first = { 0 }, last = { 0 };
	int64_t offset = 0, summer = 0;

	*period = (struct log_period){ INT64_MIN, INT64_MAX };
	if (!*from && !*to)
		return read_relative(r, criteria, now, period);
	if (read_zone(r, field(criteria, "TimeZone"), &offset, &summer) < 0 ||
	    (*from && read_date(r, "FromDate", from, &first) < 0) ||
	    (*to && read_date(r, "ToDate", to, &last) < 0))
		return -1;
	if (*from && *to && first.from > last.to)
		return sim_fail(&r->err, SIM_USAGE, "FromDate (%.60s) is after ToDate (%.60s)",
				from, to);
	if (*from)
		period->from = first.from - offset - summer;
	if (*to)
		period->to = last.to - offset;
	return 0;
}
