/* The objects Processor, Memory and Process, from /proc. All nodes share one machine. */
#include "sim/manage/live/perf.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/manage/live/query.h"
#include "sim/manage/live/state.h"

#define INTERVAL_MIN_NS 1000000000LL
#define CPU_FIELDS	8 /* user, nice, system, idle, iowait, irq, softirq, steal */
#define CPU_IDLE	3

static FILE *open_proc(struct live_request *r, const char *path)
{
	FILE *f = fopen(path, "re");

	if (!f)
		sim_fail(&r->err, SIM_FAILED, "cannot read %s", path);
	return f;
}

static void set_nth(json_t *values, const char *instance, const struct perf_object *object,
		    size_t i, long long value)
{
	struct perf_counter counter;

	if (perf_counter_at(object, i, &counter))
		perf_set(values, instance, counter.name, value);
}

static long long percent(long long part, long long whole)
{
	return part > 0 && whole > 0 ? (100 * part + whole / 2) / whole : 0;
}

/* Replaces each total by its growth since an earlier reading that is at least a second old. The
 * first reading stays as it is. */
static void subtract_baseline(struct live_request *r, const char *key, long long *totals, size_t n)
{
	struct perf_state *state = r->call->state;
	json_t *reading = json_array(), *known;
	int64_t now = manage_now(r->call);

	for (size_t i = 0; i < n; i++)
		json_array_append_new(reading, json_integer(totals[i]));
	pthread_mutex_lock(&state->mutex);
	known = json_object_get(state->baselines, key);
	if (!known || now - live_number(known, "time") >= INTERVAL_MIN_NS) {
		known = json_pack("{s:I, s:O, s:O*}", "time", (json_int_t)now, "newer", reading,
				  "older", json_object_get(known, "newer"));
		json_object_set_new(state->baselines, key, known);
	}
	for (size_t i = 0; i < n; i++)
		totals[i] -= json_integer_value(json_array_get(json_object_get(known, "older"), i));
	json_decref(reading);
	pthread_mutex_unlock(&state->mutex);
}

/* ---- Processor ---- */

static int sample_processor(struct live_request *r, const struct perf_object *object,
			    const char *node, const json_t *instances, json_t *values)
{
	FILE *f = open_proc(r, "/proc/stat");
	char line[512];

	(void)node;
	(void)instances;
	if (!f)
		return -1;
	while (fgets(line, sizeof(line), f) && !strncmp(line, "cpu", 3)) {
		char *at = line + strcspn(line, " ");
		const char *instance = at == line + 3 ? "_Total" : line + 3;
		long long ticks[CPU_FIELDS], sum = 0;

		if (!*at)
			continue;
		*at++ = '\0';
		for (size_t i = 0; i < CPU_FIELDS; i++)
			ticks[i] = strtoll(at, &at, 10);
		subtract_baseline(r, line, ticks, CPU_FIELDS);
		for (size_t i = 0; i < CPU_FIELDS; i++)
			sum += ticks[i];
		ticks[CPU_FIELDS - 1] = sum - ticks[CPU_IDLE];
		for (size_t i = 0; i < CPU_FIELDS; i++)
			set_nth(values, instance, object, i, percent(ticks[i], sum));
	}
	fclose(f);
	return 0;
}

const struct perf_object perf_processor = { "Processor", true, sample_processor };

/* ---- Memory ---- */

/* Reads the lines "NAME: NUMBER" of a file. Returns NULL with r->err. */
static json_t *read_fields(struct live_request *r, const char *path)
{
	FILE *f = open_proc(r, path);
	json_t *fields = f ? json_object() : NULL;
	char line[256];

	while (f && fgets(line, sizeof(line), f)) {
		char *colon = strchr(line, ':');

		if (!colon)
			continue;
		*colon = '\0';
		json_object_set_new(fields, line, json_integer(strtoll(colon + 1, NULL, 10)));
	}
	if (f)
		fclose(f);
	return fields;
}

static int sample_memory(struct live_request *r, const struct perf_object *object, const char *node,
			 const json_t *instances, json_t *values)
{
	static const char *const plain[] = { "MemTotal", "MemFree",   "Buffers", "Cached",
					     "Shmem",	 "SwapTotal", "SwapFree" };
	json_t *info = read_fields(r, "/proc/meminfo");
	long long total = live_number(info, "MemTotal"), swap = live_number(info, "SwapTotal");
	long long used = total - live_number(info, "MemAvailable");
	long long swapped = swap - live_number(info, "SwapFree");

	(void)node;
	(void)instances;
	if (!info)
		return -1;
	for (size_t i = 0; i < sizeof(plain) / sizeof(plain[0]); i++)
		set_nth(values, "", object, i, live_number(info, plain[i]));
	perf_set(values, "", "Used Swap KBytes", swapped);
	perf_set(values, "", "Used KBytes", used);
	perf_set(values, "", "% Mem Used", percent(used, total));
	perf_set(values, "", "% Page Usage", percent(swapped, swap));
	perf_set(values, "", "% VM Used", percent(used + swapped, total + swap));
	json_decref(info);
	return 0;
}

const struct perf_object perf_memory = { "Memory", false, sample_memory };

/* ---- Process ---- */

/* utime and stime are the 12th and 13th fields after the command name. */
static bool read_times(struct live_request *r, int pid, long long times[2])
{
	char path[64], line[1024], *at = NULL;
	FILE *f;

	snprintf(path, sizeof(path), "/proc/%d/stat", pid);
	f = open_proc(r, path);
	if (!f)
		return false;
	if (fgets(line, sizeof(line), f))
		at = strrchr(line, ')');
	fclose(f);
	for (int i = 0; at && i < 12; i++)
		at = strchr(at + 1, ' ');
	for (int i = 0; at && i < 2; i++)
		times[i] = strtoll(at, &at, 10);
	return at != NULL;
}

static void add_process(struct live_request *r, const char *node, const struct live_service *s,
			json_t *values)
{
	static const char *const fields[] = { "Pid", "VmSize", "VmRSS", "VmData", "Threads" };
	const char *name = s->is->id == DB_SERVICE_CALLMANAGER	? "ccm"
			   : s->is->id == DB_SERVICE_CTIMANAGER ? "CTIManager"
								: s->is->program;
	long long times[2], spent[3];
	char text[DB_NAME + 32];
	json_t *status;

	snprintf(text, sizeof(text), "/proc/%d/status", s->pid);
	status = read_times(r, s->pid, times) ? read_fields(r, text) : NULL;
	if (!status)
		return; /* it has just exited */
	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
		set_nth(values, name, &perf_process, i, live_number(status, fields[i]));
	json_decref(status);
	perf_set(values, name, "UTime", times[0]);
	perf_set(values, name, "STime", times[1]);
	spent[0] = (times[0] + times[1]) * 1000 / sysconf(_SC_CLK_TCK);
	spent[1] = manage_now(r->call) / 1000000;
	spent[2] = s->pid;
	snprintf(text, sizeof(text), "%s:%s", node, name);
	subtract_baseline(r, text, spent, 3);
	/* Without an earlier reading of the same process, the interval is its whole life. */
	perf_set(values, name, "% CPU Time",
		 spent[2] ? percent(times[0] + times[1], (s->uptime_s + 1) * sysconf(_SC_CLK_TCK))
			  : percent(spent[0], spent[1]));
}

static int sample_process(struct live_request *r, const struct perf_object *object,
			  const char *name, const json_t *instances, json_t *values)
{
	struct live_node node;

	(void)object;
	(void)instances;
	if (live_services(r->call, name, &node, &r->err) < 0)
		return -1;
	for (size_t i = 0; i < node.services_n; i++)
		if (node.services[i].pid && node.services[i].is->type == SIM_SERVICE_PROGRAM)
			add_process(r, name, &node.services[i], values);
	return 0;
}

const struct perf_object perf_process = { "Process", true, sample_process };
