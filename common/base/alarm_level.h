/* alarm_level.h - the values of the parameter Alarm Event Level. */
#ifndef COMMON_BASE_ALARM_LEVEL_H
#define COMMON_BASE_ALARM_LEVEL_H

#include <strings.h>

/* The levels between these two are CUCM's. Each is one more than the least serious syslog severity that it lets through. */
enum alarm_level { ALARM_LEVEL_ALL, ALARM_LEVELS = 9 };

/* Ignores case. Returns ALARM_LEVELS if there is no such level. */
static inline enum alarm_level alarm_level_by_name(const char *name)
{
	static const char *const names[ALARM_LEVELS] = { "All",	     "Emergency",     "Alert",
							 "Critical", "Error",	      "Warning",
							 "Notice",   "Informational", "Debug" };
	enum alarm_level level = ALARM_LEVEL_ALL;

	while (level < ALARM_LEVELS && strcasecmp(name, names[level]) != 0)
		level++;
	return level;
}

#endif
