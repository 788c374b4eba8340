/* alarm_syslog: an alarm as a syslog line, and where CUCM writes it.
 *
 *	<190>17: ccm1: Mar 05 2026 14:07:31.042 UTC : %UC_CALLMANAGER-6-EndPointUnregistered: %[...
 *
 * The alarm lines of alarm.h are made for scenarios; alarm_cucm.def lists the differences.
 */
#ifndef COMMON_LOG_ALARM_SYSLOG_H
#define COMMON_LOG_ALARM_SYSLOG_H

#include "common/base/alarm_level.h"
#include "common/log/alarm_stamp.h"

#define ALARM_SYSLOG_MAX (ALARM_LINE_MAX + 512)

enum alarm_destination {
	ALARM_TO_SERVER = 1, /* a remote syslog server */
	ALARM_TO_CISCO_SYSLOG = 2,
	ALARM_TO_ALTERNATE_SYSLOG = 4,
};

/* Converts a line of an alarm log, without a line feed. Returns the set of its destinations at that
 * level, or -1 if the line has no stamp or is not a known alarm. If there are none, out is "". */
int alarm_syslog(char out[ALARM_SYSLOG_MAX], const char *stamped, enum alarm_level level);

#endif
