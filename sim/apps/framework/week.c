/* Parses days of the week and times of day. */
#include <stdio.h>
#include <string.h>

#include "sim/apps/framework/kind.h"

int sim_app_day_parse(const char *text)
{
	static const char days[] = "MonTueWedThuFriSatSun";

	for (int day = 0; strlen(text) >= 3 && day < 7; day++)
		if (!strncmp(text, days + day * 3, 3))
			return day;
	return -1;
}

int sim_app_minutes_parse(const char *text)
{
	unsigned hour, minute;
	int len = 0;

	/* NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): two digits cannot overflow */
	if (sscanf(text, "%2u:%2u%n", &hour, &minute, &len) != 2 || text[len] || hour > 24 ||
	    minute > 59 || hour * 60 + minute > 24 * 60)
		return -1;
	return (int)(hour * 60 + minute);
}

int64_t sim_app_clock_parse(const char *text)
{
	int day = sim_app_day_parse(text);
	int minutes = sim_app_minutes_parse(day >= 0 ? text + 3 + (text[3] == ' ') : text);

	return minutes < 0 ? -1 : ((day > 0 ? day : 0) * 24 * 60 + minutes) * INT64_C(60000);
}
