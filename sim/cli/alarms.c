/* rehome alarms. */
#include "sim/cli/cli.h"

#include <errno.h>
#include <fnmatch.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "common/db/db.h"
#include "common/log/alarm_stamp.h"
#include "common/log/alarm_syslog.h"
#include "sdl/log_file.h"
#include "sim/base/json_text.h"
#include "sim/host/alarm_log.h"
#include "sim/host/run_dir.h"
#include "sim/topology/nearest.h"
#include "sim/topology/site.h"
#include "sim/verb/control.h"
#include "sim/verb/device_number.h"

#define FOLLOW_MS  50
#define SEVERITIES 8

struct listing {
	struct sdl_log_reader log;
	bool json, syslog;
	struct db *db;			    /* NULL if the output has no syslog lines */
	enum alarm_level level;		    /* as it was last read from db */
	const char *filter, *device, *node; /* device: the filter, with a number resolved */
	int severity;			    /* the highest number to show; -1 = any */
	json_t *array;			    /* NULL unless the output is one JSON array */
	size_t shown;
};

static json_t *alarm_json(const struct listing *l, const char *stamped)
{
	char syslog[ALARM_SYSLOG_MAX];
	struct alarm_stamp stamp;
	const char *line = alarm_unstamp(stamped, &stamp);
	struct alarm_line a;
	json_t *params, *alarm;
	int to;

	if (alarm_parse(&a, line) < 0)
		return json_pack("{s:o}", "text", sim_json_text(line));
	params = json_object();
	for (size_t i = 0; i < a.params_n; i++)
		json_object_set_new(params, a.params[i].name, sim_json_text(a.params[i].value));
	alarm = json_pack("{s:o, s:i, s:o, s:o, s:o}", "facility", sim_json_text(a.facility),
			  "severity", a.severity, "name", sim_json_text(a.name), "parameters",
			  params, "text", sim_json_text(a.text));
	if ((to = alarm_syslog(syslog, stamped, l->level)) >= 0) {
		json_object_set_new(alarm, "time", json_string(stamp.time));
		json_object_set_new(alarm, "syslog",
				    sim_json_text(to & ALARM_TO_SERVER ? syslog : ""));
	}
	return alarm;
}

static bool matches(const struct listing *l, const char *text)
{
	return !strcasecmp(l->filter, text) || !strcmp(l->device, text) ||
	       !fnmatch(l->filter, text, FNM_CASEFOLD);
}

/* Decides by the form that is printed, because syslog lines have other names and severities. */
static bool is_selected(const struct listing *l, const char *stamped)
{
	char syslog[ALARM_SYSLOG_MAX];
	struct alarm_stamp stamp;
	const char *line = alarm_unstamp(stamped, &stamp), *node;
	const int to = l->syslog ? alarm_syslog(syslog, stamped, l->level) : -1;
	struct alarm_line a;

	if (to >= 0 && !(to & ALARM_TO_SERVER))
		return false;
	if (!l->filter && !l->node && l->severity < 0)
		return true;
	if (to >= 0 && !l->json)
		line = strstr(syslog, ": %UC_") + 2;
	if (alarm_parse(&a, line) < 0 || (l->severity >= 0 && a.severity > l->severity))
		return false;
	node = alarm_value(&a, "NodeID");
	if (l->node && (!node || strcasecmp(node, l->node) != 0))
		return false;
	for (size_t i = 0; l->filter && i < a.params_n; i++)
		if (matches(l, a.params[i].value))
			return true;
	return !l->filter || matches(l, a.name);
}

static void print_alarm(struct listing *l, const char *stamped)
{
	l->shown++;
	if (l->array)
		json_array_append_new(l->array, alarm_json(l, stamped));
	else if (l->json)
		sim_json_print_line(stdout, alarm_json(l, stamped));
	else
		sim_alarm_log_write(stdout, stamped, l->syslog ? SIM_ALARM_SYSLOG : SIM_ALARM_PLAIN,
				    l->level);
}

static int print_new_alarms(struct listing *l, struct sim_error *err)
{
	const char *line = sdl_log_next(&l->log);

	if (line && l->db && sim_alarm_level_read(l->db, &l->level, err) < 0)
		return -1;
	for (; line; line = sdl_log_next(&l->log))
		if (is_selected(l, line))
			print_alarm(l, line);
	return errno ? sim_fail(err, SIM_UNKNOWN, "%s: %s", l->log.path, strerror(errno)) : 0;
}

/* Returns when the cluster has shut down or the output is closed. */
static int follow(struct listing *l, const char *dir, struct sim_error *err)
{
	struct pollfd ends[] = { { .fd = sim_control_supervisor(dir, err), .events = POLLIN },
				 { .fd = STDOUT_FILENO } };
	int result = 0;

	if (ends[0].fd < 0)
		return -1;
	for (bool last = false; result == 0 && !last;) {
		last = fflush(stdout) != 0 || poll(ends, 2, FOLLOW_MS) > 0;
		result = print_new_alarms(l, err);
	}
	close(ends[0].fd);
	return result;
}

/* The choices are the names of the severities, and then their numbers. */
static int read_severity(struct listing *l, const struct sim_command *command,
			 struct sim_error *err)
{
	const int at = sim_verb_option(command->verb, "severity", strlen("severity"));
	const struct sim_arg *arg = &command->verb->args[at];
	const char *word = command->args[at], *choice = arg->choices;

	if (!word)
		return 0;
	if (sim_arg_check(arg, word, NULL, NULL, NULL, err) < 0)
		return -1;
	for (l->severity = 0; strncmp(choice, word, strlen(word)) != 0; l->severity++)
		choice = strchr(choice, ' ') + 1;
	l->severity %= SEVERITIES;
	return 0;
}

/* l->device borrows from *t. */
static int open_database(struct listing *l, const char *dir, struct sim_topology **t,
			 struct sim_error *err)
{
	char path[SIM_RUN_DIR_SIZE + 16];
	struct db_error e = { 0 };
	struct sim_nearest near;

	snprintf(path, sizeof(path), "%s/cluster.db", dir);
	if ((l->syslog || l->json) && db_open(&l->db, path, DB_READ_ONLY, &e) < 0)
		return sim_fail_db(err, NULL, &e);
	if (!l->node && !l->filter)
		return 0;
	if (sim_topology_read_only(t, path, err) < 0)
		return -1;
	if (l->node && !sim_server_number(*t, l->node))
		return sim_fail(err, SIM_USAGE, "alarms: there is no node '%s'%s", l->node,
				sim_nearest_node(&near, *t, l->node));
	return l->filter ? sim_device_resolve(*t, NULL, &l->device, err) : 0;
}

static void warn_of_no_match(const struct listing *l)
{
	const char *filter = l->filter;
	struct sim_nearest near;

	sim_nearest_begin(&near, filter);
	for (enum alarm_id id = 0; id < ALARM_IDS; id++)
		sim_nearest_try(&near, alarm_def(id)->name);
	fprintf(stderr, "rehome: no alarm matches '%s'%s%s\n", filter,
		l->syslog && l->level != ALARM_LEVEL_ALL ? " at this Alarm Event Level" : "",
		alarm_by_name(filter) == ALARM_IDS ? sim_nearest_hint(&near) : "");
}

int sim_cmd_alarms(struct sim_command *command, struct sim_error *err)
{
	char dir[SIM_RUN_DIR_SIZE], path[SIM_RUN_DIR_SIZE + 16];
	const bool following = sim_command_value(command, "follow") != NULL;
	struct listing l = { .log.path = path,
			     .json = sim_command_value(command, "json") != NULL,
			     .syslog = sim_command_value(command, "syslog") != NULL,
			     .filter = sim_command_value(command, "filter"),
			     .device = sim_command_value(command, "filter"),
			     .node = sim_command_value(command, "node"),
			     .severity = -1 };
	struct sim_topology *topology = NULL;
	int result;

	if (read_severity(&l, command, err) < 0 ||
	    sim_run_dir_find(dir, sim_cluster_name(command->cluster), err) < 0)
		return -1;
	snprintf(path, sizeof(path), "%s/alarms.log", dir);
	result = open_database(&l, dir, &topology, err);
	if (result == 0) {
		if (sdl_log_has_lost(path))
			fputs(SDL_LOG_LOST, l.json || l.syslog ? stderr : stdout);
		l.array = l.json && !following ? json_array() : NULL;
		result = print_new_alarms(&l, err);
	}
	if (l.array)
		sim_json_print(stdout, l.array);
	if (result == 0 && following)
		result = follow(&l, dir, err);
	else if (result == 0 && l.filter && !l.shown)
		warn_of_no_match(&l);
	sdl_log_close(&l.log);
	db_close(&l.db);
	sim_topology_destroy(&topology);
	return result;
}
