/* alarm_stamp: the lines of an alarm log, which say when an alarm was raised.
 *
 *	2026-03-05T14:07:31.042Z 17 %UC_CALLMANAGER-5-SDLLinkISV: %[...]: SDL link in service
 *
 * The time is UTC. The number counts the alarms of one program, from 0 at each start. The backends
 * add both, so SDL processes do not read the date and event logs do not depend on it.
 */
#ifndef COMMON_LOG_ALARM_STAMP_H
#define COMMON_LOG_ALARM_STAMP_H

#include <stdint.h>

#include "common/log/alarm.h"

#define ALARM_TIME_SIZE	  sizeof("2026-03-05T14:07:31.042Z")
#define ALARM_STAMPED_MAX (ALARM_LINE_MAX + 64)

/* Virtual time 0, in milliseconds since 1970: 2025-01-01 10:00:00 UTC, the hour of its traces. */
#define ALARM_VIRTUAL_START_MS INT64_C(1735725600000)

struct alarm_stamp {
	char time[ALARM_TIME_SIZE]; /* "" if the line has no stamp */
	uint64_t sequence;
};

/* Writes the stamp and the line, without a line feed. Returns the length, which leaves room for
 * one. */
size_t alarm_stamp(char out[ALARM_STAMPED_MAX], int64_t unix_ms, uint64_t sequence,
		   const char *line);
/* The same in two steps, for many alarms with the same time. */
void alarm_time(char out[ALARM_TIME_SIZE], int64_t unix_ms);
size_t alarm_stamp_at(char out[ALARM_STAMPED_MAX], const char *time, uint64_t sequence,
		      const char *line);

/* Reads the stamp and returns the text after it, or all of the text if it has no valid stamp. */
const char *alarm_unstamp(const char *stamped, struct alarm_stamp *stamp);

#endif
