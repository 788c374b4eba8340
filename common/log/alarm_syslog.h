/* alarm_syslog: an alarm as CUCM sends it to a syslog server.
 *
 *	<190>17: ccm1: Mar 05 2026 14:07:31.042 UTC : %UC_CALLMANAGER-6-EndPointUnregistered: %[...
 *
 * The alarm lines of alarm.h are made for scenarios, and have names where CUCM has numbers. This
 * module converts them; docs/reference/logs.md lists the differences.
 */
#ifndef COMMON_LOG_ALARM_SYSLOG_H
#define COMMON_LOG_ALARM_SYSLOG_H

#include "common/log/alarm_stamp.h"

#define ALARM_SYSLOG_MAX (ALARM_LINE_MAX + 512)

/* Converts a line of an alarm log, without a line feed. Returns 0, or -1 if the line has no stamp
 * or is not a known alarm. */
int alarm_syslog(char out[ALARM_SYSLOG_MAX], const char *stamped);

#endif
