#include "sim/host/alarm_log.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/log/alarm_syslog.h"
#include "sim/host/host_private.h"

char *sim_host_alarm_log(struct sim_host *host)
{
	return host->ops->alarms(host);
}

char *sim_alarm_log_as(const char *log, enum sim_alarm_form form)
{
	char *copy = checked_strdup(log), *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	for (char *rest = copy; rest && *rest;) {
		const char *line = strsep(&rest, "\n");
		char syslog[ALARM_SYSLOG_MAX];
		struct alarm_stamp stamp;

		if (form == SIM_ALARM_SYSLOG && alarm_syslog(syslog, line) == 0)
			fprintf(out, "%s\n", syslog);
		else
			fprintf(out, "%s\n", alarm_unstamp(line, &stamp));
	}
	if (fclose(out) != 0)
		abort();
	free(copy);
	return text;
}

char *sim_host_alarms(struct sim_host *host)
{
	char *log = sim_host_alarm_log(host);
	char *plain = sim_alarm_log_as(log, SIM_ALARM_PLAIN);

	free(log);
	return plain;
}
