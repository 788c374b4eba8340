/* alarm_log: the alarms of a cluster with their times, as lines of common/log/alarm_stamp.h. */
#ifndef SIM_HOST_ALARM_LOG_H
#define SIM_HOST_ALARM_LOG_H

#include <stdio.h>

#include "common/base/alarm_level.h"

struct db;
struct sim_error;
struct sim_host;

enum sim_alarm_form {
	SIM_ALARM_PLAIN,  /* without the time; see common/log/alarm.h */
	SIM_ALARM_SYSLOG, /* see common/log/alarm_syslog.h */
};

/* The log so far. The caller frees it. */
char *sim_host_alarm_log(struct sim_host *host);

/* The parameter Alarm Event Level of a cluster. */
enum alarm_level sim_host_alarm_level(const struct sim_host *host);
/* The same from its database. Returns 0, or -1 with *err and *level unchanged. */
int sim_alarm_level_read(struct db *db, enum alarm_level *level, struct sim_error *err);

/* Writes a log in that form. The level applies to syslog. A line that cannot be converted is kept. */
void sim_alarm_log_write(FILE *out, const char *log, enum sim_alarm_form form,
			 enum alarm_level level);
/* The same as a string, which the caller frees. */
char *sim_alarm_log_as(const char *log, enum sim_alarm_form form, enum alarm_level level);

#endif
