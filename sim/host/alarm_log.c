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

void sim_alarm_log_write(FILE *out, const char *log, enum sim_alarm_form form)
{
	for (const char *end; *log; log = end + (*end == '\n')) {
		char syslog[ALARM_SYSLOG_MAX];
		struct alarm_stamp stamp;
		const char *plain = alarm_unstamp(log, &stamp);

		end = strchrnul(plain, '\n');
		if (form == SIM_ALARM_SYSLOG && alarm_syslog(syslog, log) == 0)
			fputs(syslog, out);
		else
			fwrite(plain, 1, (size_t)(end - plain), out);
		putc('\n', out);
	}
}

char *sim_alarm_log_as(const char *log, enum sim_alarm_form form)
{
	char *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	sim_alarm_log_write(out, log, form);
	if (fclose(out) != 0)
		abort();
	return text;
}

char *sim_host_alarms(struct sim_host *host)
{
	char *log = sim_host_alarm_log(host);
	char *plain = sim_alarm_log_as(log, SIM_ALARM_PLAIN);

	free(log);
	return plain;
}
