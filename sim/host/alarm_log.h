/* alarm_log: the alarms of a cluster with their times, as lines of common/log/alarm_stamp.h. */
#ifndef SIM_HOST_ALARM_LOG_H
#define SIM_HOST_ALARM_LOG_H

#include <stdio.h>

struct sim_host;

enum sim_alarm_form {
	SIM_ALARM_PLAIN,  /* without the time; see common/log/alarm.h */
	SIM_ALARM_SYSLOG, /* see common/log/alarm_syslog.h */
};

/* The log so far. The caller frees it. */
char *sim_host_alarm_log(struct sim_host *host);

/* Writes a log in that form. A line that cannot be converted is kept. */
void sim_alarm_log_write(FILE *out, const char *log, enum sim_alarm_form form);
/* The same as a string, which the caller frees. */
char *sim_alarm_log_as(const char *log, enum sim_alarm_form form);

#endif
