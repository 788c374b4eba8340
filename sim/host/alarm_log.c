#include "sim/host/alarm_log.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/log/alarm_syslog.h"
#include "sdl/database.h"
#include "sim/host/fault/replication.h"
#include "sim/host/host_private.h"

char *sim_host_alarm_log(struct sim_host *host)
{
	return host->ops->alarms(host);
}

enum alarm_level sim_host_alarm_level(const struct sim_host *host)
{
	struct param_set params;

	sim_host_params(host, sim_host_publisher(host), &params);
	return alarm_level_by_name(param_text(&params, PARAM_ALARM_EVENT_LEVEL));
}

int sim_alarm_level_read(struct db *db, enum alarm_level *level, struct sim_error *err)
{
	struct db_error e = { 0 };
	struct param_set params;

	param_set_defaults(&params);
	if (sdl_database_params(db, 0, &params, &e) < 0)
		return sim_fail_db(err, NULL, &e);
	*level = alarm_level_by_name(param_text(&params, PARAM_ALARM_EVENT_LEVEL));
	return 0;
}

void sim_alarm_log_write(FILE *out, const char *log, enum sim_alarm_form form,
			 enum alarm_level level)
{
	for (const char *end; *log; log = end + (*end == '\n')) {
		char syslog[ALARM_SYSLOG_MAX];
		struct alarm_stamp stamp;
		const char *plain = alarm_unstamp(log, &stamp);
		const int to = form == SIM_ALARM_SYSLOG ? alarm_syslog(syslog, log, level) : -1;

		end = strchrnul(plain, '\n');
		if (to < 0)
			fwrite(plain, 1, (size_t)(end - plain), out);
		else if (to & ALARM_TO_SERVER)
			fputs(syslog, out);
		else
			continue;
		putc('\n', out);
	}
}

char *sim_alarm_log_as(const char *log, enum sim_alarm_form form, enum alarm_level level)
{
	char *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	sim_alarm_log_write(out, log, form, level);
	if (fclose(out) != 0)
		abort();
	return text;
}

char *sim_host_alarms(struct sim_host *host)
{
	char *log = sim_host_alarm_log(host);
	char *plain = sim_alarm_log_as(log, SIM_ALARM_PLAIN, ALARM_LEVEL_ALL);

	free(log);
	return plain;
}
