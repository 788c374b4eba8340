/* Estimates how long the rows last, to start the longest first and to tell a user who must wait. */
#include "sim/tools/drill/drill.h"

#include <sys/param.h>

#define WORK_S 15 /* for the calls that check the application's work */

static long long timer_s(const struct drill *d, const char *name)
{
	return json_integer_value(json_object_get(drill_finding(&d->healthy, "timers"), name));
}

/* Until the application has left a silent CTIManager. */
static long long silence_s(const struct drill *d, const struct drill_row *row)
{
	const long long usual_s = drill_number(&d->healthy, "heartbeat_s");

	if (!drill_shortens_heartbeat(d, row))
		return 2 * usual_s;
	return MAX(2 * MIN(usual_s, d->heartbeat_s), timer_s(d, "link"));
}

static long long failover_s(const struct drill *d, const struct drill_row *row)
{
	if (row->fault == DRILL_KILLED)
		return 0;
	if (row->target == DRILL_CTIMANAGER)
		return silence_s(d, row);
	return MAX(timer_s(d, "phone"), row->target == DRILL_NODE ? silence_s(d, row) : 0);
}

static long long faults_s(const struct drill *d, const struct drill_row *row)
{
	const long long start_s = timer_s(d, "callmanager") + timer_s(d, "link") / 4;
	const long long return_s = start_s + timer_s(d, "phone") / 2;
	const long long reboot_s = timer_s(d, "boot") + return_s;
	const char *nodes[SIM_TOPOLOGY_NODES];

	switch (row->kind) {
	case DRILL_HEALTHY:
	case DRILL_RESTART:
	case DRILL_START:
	case DRILL_LOGIN:
		return 0;
	case DRILL_FAILOVER:
		return failover_s(d, row);
	case DRILL_FALLBACK:
	case DRILL_GROUP_DOWN:
		return return_s;
	case DRILL_START_IN_OUTAGE:
		return timer_s(d, "ctimanager") + return_s;
	case DRILL_REPEATED:
		return 3 * timer_s(d, "ctimanager") + 2 * return_s + 5 * WORK_S;
	case DRILL_LOST_REQUEST:
		return 3 * (timer_s(d, "ctimanager") + WORK_S);
	case DRILL_AGENTS:
		return return_s + timer_s(d, "phone");
	case DRILL_MANY:
		return DRILL_MANY_FAILOVERS / 2 * (start_s + 4);
	case DRILL_LONG:
		return 300 + return_s;
	case DRILL_DIRECTORY:
	case DRILL_OVERLOAD:
		return 70;
	case DRILL_RANDOM:
		return 4 * return_s;
	case DRILL_POWER_LOSS:
		return timer_s(d, "phone") + reboot_s;
	case DRILL_WAN_FAILURE:
		return silence_s(d, row) + 120;
	case DRILL_ROLLING_RESTART:
		return (long long)drill_rolling_order(d, row, nodes) * reboot_s;
	}
	return 0;
}

long long drill_row_seconds(const struct drill *d, const struct drill_row *row)
{
	return drill_number(&d->healthy, "service_ms") / 1000 + faults_s(d, row) + WORK_S;
}

long long drill_seconds(const struct drill *d)
{
	long long longest_s = 0, total_s = 0;

	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++) {
		const long long row_s = *row->skipped ? 0 : drill_row_seconds(d, row);

		longest_s = MAX(longest_s, row_s);
		total_s += row_s;
	}
	return MAX(longest_s, total_s / d->jobs);
}
