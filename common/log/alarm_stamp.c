#include "common/log/alarm_stamp.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/base/quick_text.h"

void alarm_time(char out[ALARM_TIME_SIZE], int64_t unix_ms)
{
	const time_t seconds = (time_t)(unix_ms / 1000);
	struct tm utc = { 0 };
	size_t at;

	gmtime_r(&seconds, &utc);
	at = strftime(out, ALARM_TIME_SIZE, "%Y-%m-%dT%H:%M:%S", &utc);
	snprintf(out + at, ALARM_TIME_SIZE - at, ".%03uZ", (unsigned)((uint64_t)unix_ms % 1000));
}

size_t alarm_stamp_at(char out[ALARM_STAMPED_MAX], const char *time, uint64_t sequence,
		      const char *line)
{
	size_t at = (size_t)(stpcpy(out, time) - out);
	size_t len = strnlen(line, ALARM_LINE_MAX - 1);

	out[at++] = ' ';
	at += text_decimal(out + at, sequence);
	out[at++] = ' ';
	memcpy(out + at, line, len);
	out[at + len] = '\0';
	return at + len;
}

size_t alarm_stamp(char out[ALARM_STAMPED_MAX], int64_t unix_ms, uint64_t sequence,
		   const char *line)
{
	char time[ALARM_TIME_SIZE];

	alarm_time(time, unix_ms);
	return alarm_stamp_at(out, time, sequence, line);
}

static bool begins_with_time(const char *text)
{
	static const char form[] = "0000-00-00T00:00:00.000Z 0";

	for (size_t i = 0; form[i]; i++)
		if (form[i] == '0' ? text[i] < '0' || text[i] > '9' : text[i] != form[i])
			return false;
	return strncmp(text + 5, "01", 2) >= 0 && strncmp(text + 5, "12", 2) <= 0;
}

const char *alarm_unstamp(const char *stamped, struct alarm_stamp *stamp)
{
	uint64_t sequence;
	char *end;

	*stamp = (struct alarm_stamp){ .sequence = 0 };
	if (!begins_with_time(stamped))
		return stamped;
	sequence = strtoull(stamped + ALARM_TIME_SIZE, &end, 10);
	if (*end != ' ')
		return stamped;
	memcpy(stamp->time, stamped, ALARM_TIME_SIZE - 1);
	stamp->sequence = sequence;
	return end + 1;
}
