/* alarm_cucm: an alarm with the name, severity and parameters that CUCM gives it. */
#ifndef COMMON_LOG_ALARM_CUCM_H
#define COMMON_LOG_ALARM_CUCM_H

#include <stdbool.h>

#include "common/log/alarm.h"

#define ALARM_CUCM_PARAMS_MAX 11

/* Values point into the original alarm or into `made`; do not copy the struct. */
struct alarm_cucm {
	enum alarm_id id;
	int severity;
	struct alarm_param params[ALARM_CUCM_PARAMS_MAX]; /* without AppID, ClusterID and NodeID */
	size_t params_n;
	const char *detail; /* a reason in words that has no parameter in CUCM, or NULL */
	char made[ALARM_CUCM_PARAMS_MAX][24];
};

/* alarm->id must be known. */
void alarm_to_cucm(struct alarm_cucm *cucm, const struct alarm_line *alarm);

/* The name under which Rehome raises one of CUCM's alarms. For most, it is the same. */
enum alarm_id alarm_raised_as(enum alarm_id id);

/* The cause of a DeviceUnregistered alarm, from the set CAUSE_UNREG. */
int alarm_unregistration(const struct alarm_line *alarm);

#endif
