#include "sim/host/node_logs.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/log/alarm_syslog.h"
#include "sdl/log_file.h"
#include "sdl/view/trace.h"
#include "sim/base/grow.h"
#include "sim/base/output.h"
#include "sim/host/alarm_log.h"
#include "sim/host/cdr.h"
#include "sim/host/host_private.h"
#include "sim/clock/clock.h"
#include "sim/host/process_types.h"

#define SECOND_NS INT64_C(1000000000)

static const struct {
	uint16_t app;
	const char *folder, *name;
} traces[] = {
	[NODE_LOG_CALLMANAGER] = { SDL_APP_CALLMANAGER, "ccm", "CCM" },
	[NODE_LOG_CTIMANAGER] = { SDL_APP_CTIMANAGER, "cti", "CTIManager" },
};

static struct node_log *add(struct node_logs *l, enum node_log_kind kind)
{
	l->logs = sim_grow(l->logs, l->n, sizeof(*l->logs));
	l->logs[l->n].kind = kind;
	return &l->logs[l->n++];
}

/* ---- traces: one for each start of a program ---- */

/* A simulation has one record for all programs. `number` is for a start that has been overwritten. */
static void add_traces(struct node_logs *l, const struct sdl_record *record,
		       enum node_log_kind kind, uint64_t number)
{
	const uint64_t head = sdl_record_head(record);
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;
	struct node_log *log = NULL;

	for (uint64_t at = 0; at < head && (e = sdl_record_next(record, &cursor)); at = cursor.at) {
		const time_t time = (e->time_ns + l->epoch_ns) / SECOND_NS;

		if (e->node != l->node || e->app != traces[kind].app) {
			if (l->dir && !log)
				break;
			continue;
		}
		if (!log || e->kind == SDL_REC_START) {
			log = add(l, kind);
			log->record = record;
			log->from = e->kind == SDL_REC_START ? at : 0;
			log->number = e->kind == SDL_REC_START ? e->seq : number;
			log->first = time;
			snprintf(log->path, sizeof(log->path),
				 "cm/trace/%s/sdl/SDL%03u_%u_%06llu.txt", traces[kind].folder,
				 l->node, e->app, (unsigned long long)log->number);
		}
		log->to = cursor.at;
		log->last = time;
	}
}

static void add_record_file(struct node_logs *l, const char *path, const char *name)
{
	for (enum node_log_kind kind = 0; kind <= NODE_LOG_CTIMANAGER; kind++) {
		struct sdl_record *record;
		char pattern[32];

		snprintf(pattern, sizeof(pattern), "*-%u.[0-9]*.rec", traces[kind].app);
		if (fnmatch(pattern, name, 0) != 0 || !(record = sdl_record_attach(path)))
			continue;
		l->attached = sim_grow(l->attached, l->attached_n, sizeof(struct sdl_record *));
		l->attached[l->attached_n++] = record;
		add_traces(l, record, kind,
			   strtoull(strchr(strrchr(name, '-'), '.') + 1, NULL, 10));
	}
}

/* Parsers take the date and the time zone from the first line. */
static void write_trace(const struct node_logs *l, const struct node_log *log, FILE *out)
{
	const uint16_t app = traces[log->kind].app;
	const struct sdl_trace_options o = { .type = sim_type_of,
					     .day_ns = l->epoch_ns % (86400 * SECOND_NS) };
	struct sdl_trace *trace = sdl_trace_new(&o);
	struct sdl_record_cursor cursor = { .at = log->from };
	const struct sdl_record_entry *e;
	char date[80];

	strftime(date, sizeof(date), "%H:%M:%S.000 |FileHead |UTC:+00:00,Date: %Y/%m/%d",
		 gmtime_r(&log->first, &(struct tm){ 0 }));
	fprintf(out,
		"00000000.000 |%s, AppName: %s, AppId: %u, AppNodeId: %u, HostName: %s, "
		"FileNumber: %llu\n",
		date, traces[log->kind].name, app, l->node, l->name,
		(unsigned long long)log->number);
	sdl_trace_prepare(trace, log->record);
	while (cursor.at < log->to && (e = sdl_record_next(log->record, &cursor))) {
		if (cursor.lost)
			fprintf(out, "(%llu bytes of older entries are lost)\n",
				(unsigned long long)cursor.lost);
		cursor.lost = 0;
		if (e->node == l->node && e->app == app)
			sdl_trace_print_entry(trace, e, out);
	}
	sdl_trace_destroy(&trace);
}

/* ---- alarms ---- */

/* The files have a prefix in place of the <priority> that a syslog server gets. */
static void put_alarm(const struct node_logs *l, struct node_log *log, FILE *out, const char *sent,
		      struct tm *tm)
{
	char date[32], *text;
	const long priority = strtol(sent + 1, &text, 10);

	strftime(date, sizeof(date), "%b %e %T", tm);
	fprintf(out, "%s %s local7 %ld : %s\n", date, l->name, priority % 8, text + 1);
	log->last = timegm(tm);
	if (!log->first)
		log->first = log->last;
}

/* Divides this node's lines of the cluster's log between the two files. */
static int add_alarms(struct node_logs *l, struct sim_error *err)
{
	static const struct {
		const char *path;
		enum node_log_kind kind;
		enum alarm_destination destination;
	} files[] = {
		{ "syslog/CiscoSyslog", NODE_LOG_ALARMS, ALARM_TO_CISCO_SYSLOG },
		{ "syslog/AlternateSyslog", NODE_LOG_ENDPOINT_ALARMS, ALARM_TO_ALTERNATE_SYSLOG },
	};
	char path[PATH_MAX], *all, *rest;
	size_t sizes[2];
	FILE *out[2];

	snprintf(path, sizeof(path), "%s/alarms.log", l->dir ? l->dir : "");
	rest = all = l->dir ? sdl_log_read(path) : sim_host_alarm_log(l->simulated);
	if (!all)
		return sim_fail(err, SIM_FAILED, "cannot read the alarms: %s", strerror(errno));
	for (size_t i = 0; i < 2; i++) {
		snprintf(add(l, files[i].kind)->path, NODE_LOG_PATH_SIZE, "%s", files[i].path);
		out[i] = checked_memstream(&l->alarms[i], &sizes[i]);
		if (!strncmp(all, SDL_LOG_LOST, strlen(SDL_LOG_LOST)))
			fputs(SDL_LOG_LOST, out[i]);
	}
	for (const char *line, *node; (line = strsep(&rest, "\n"));) {
		char sent[ALARM_SYSLOG_MAX];
		struct alarm_stamp stamp;
		struct alarm_line a;
		struct tm tm = { 0 };
		int to;

		if (alarm_parse(&a, alarm_unstamp(line, &stamp)) < 0 ||
		    !(node = alarm_value(&a, "NodeID")) || strcmp(node, l->name) != 0)
			continue;
		if ((to = alarm_syslog(sent, line, l->level)) < 0 ||
		    !strptime(stamp.time, "%Y-%m-%dT%T", &tm)) {
			fprintf(out[0], "%s\n", line);
			continue;
		}
		for (size_t i = 0; i < 2; i++)
			if (to & (int)files[i].destination)
				put_alarm(l, &l->logs[i], out[i], sent, &tm);
	}
	free(all);
	for (size_t i = 0; i < 2; i++) {
		fclose(out[i]);
		l->logs[i].text = l->alarms[i];
		l->logs[i].to = sizes[i];
		if (!l->logs[i].last)
			l->logs[i].first = l->logs[i].last = l->now;
	}
	return 0;
}

/* ---- call detail records ---- */

/* The name is cdr_CLUSTER_NODE_YYYYMMDDHHMM_SEQUENCE, after a _ while the file is open. */
static struct node_log *add_cdr(struct node_logs *l, const char *name, bool delivered, time_t last)
{
	const char *fields = name + (*name == '_');
	struct node_log *log;
	struct tm tm = { 0 };
	char *minute;

	if (strncmp(fields, "cdr_", 4) != 0 || !(fields = strchr(fields + 4, '_')))
		return NULL;
	if ((strtol(fields + 1, &minute, 10) != l->node && !delivered) ||
	    (delivered && !l->publisher) || !strptime(minute, "_%Y%m%d%H%M_", &tm))
		return NULL;
	log = add(l, delivered ? NODE_LOG_CDR_REPOSITORY : NODE_LOG_CDR);
	if (delivered)
		snprintf(log->path, sizeof(log->path), "cm/cdr_repository/processed/%.8s/%.96s",
			 minute + 1, name);
	else
		snprintf(log->path, sizeof(log->path), "cm/cdr/%.96s", name);
	log->first = timegm(&tm);
	log->last = last;
	return log;
}

static void add_simulated_cdrs(struct node_logs *l)
{
	for (const struct sim_cdr_file *f = l->simulated->cdr->files; f; f = f->next) {
		struct node_log *log;
		char name[sizeof(f->name) + 1];

		snprintf(name, sizeof(name), "%s%s", f->place == CDR_OPEN ? "_" : "", f->name);
		log = add_cdr(l, name, f->place == CDR_DELIVERED,
			      (f->written_ns + l->epoch_ns) / SECOND_NS);
		if (log) {
			log->text = f->text;
			log->to = f->size;
		}
	}
}

static const char *folder_of(enum node_log_kind kind)
{
	return kind == NODE_LOG_CDR		 ? "cdr"
	       : kind == NODE_LOG_CDR_REPOSITORY ? CDR_REPOSITORY
						 : ".";
}

/* The last line of an open file may be incomplete. */
static bool write_cdr(const struct node_logs *l, const struct node_log *log, FILE *out)
{
	char path[PATH_MAX], *text = checked_malloc(log->to + 1);
	const char *end;

	snprintf(path, sizeof(path), "%s/%s%s", l->dir, folder_of(log->kind),
		 strrchr(log->path, '/'));
	end = memrchr(text, '\n', sim_file_head(path, text, log->to));
	if (end)
		fwrite(text, 1, (size_t)(end + 1 - text), out);
	free(text);
	return end;
}

/* ---- the list ---- */

static void add_folder(struct node_logs *l, enum node_log_kind kind)
{
	char path[PATH_MAX];
	const int n = snprintf(path, sizeof(path), "%s/%s/", l->dir, folder_of(kind));
	DIR *folder = opendir(path);
	struct node_log *log;
	struct stat st;

	for (const struct dirent *e; folder && (e = readdir(folder));) {
		snprintf(path + n, sizeof(path) - (size_t)n, "%s", e->d_name);
		if (lstat(path, &st) != 0 || !S_ISREG(st.st_mode))
			continue;
		if (kind == NODE_LOG_CALLMANAGER)
			add_record_file(l, path, e->d_name);
		else if ((log = add_cdr(l, e->d_name, kind != NODE_LOG_CDR, st.st_mtime)))
			log->to = (uint64_t)st.st_size;
	}
	if (folder)
		closedir(folder);
}

static int by_path(const void *a, const void *b)
{
	return strverscmp(((const struct node_log *)a)->path, ((const struct node_log *)b)->path);
}

int node_logs_open(struct node_logs *l, struct sim_error *err)
{
	l->epoch_ns = l->dir ? sim_record_epoch_ns() : ALARM_VIRTUAL_START_MS * 1000000;
	l->now = l->dir ? time(NULL) + sim_clock_skipped_in(l->dir) / SECOND_NS
			: (sim_host_now(l->simulated) + l->epoch_ns) / SECOND_NS;
	if (add_alarms(l, err) < 0)
		return -1;
	if (l->dir) {
		add_folder(l, NODE_LOG_CALLMANAGER);
		add_folder(l, NODE_LOG_CDR);
		add_folder(l, NODE_LOG_CDR_REPOSITORY);
	} else {
		add_traces(l, l->simulated->logs[0].record, NODE_LOG_CALLMANAGER, 0);
		add_traces(l, l->simulated->logs[0].record, NODE_LOG_CTIMANAGER, 0);
		add_simulated_cdrs(l);
	}
	qsort(l->logs, l->n, sizeof(*l->logs), by_path);
	return 0;
}

void node_logs_close(struct node_logs *l)
{
	while (l->attached_n)
		sdl_record_destroy(&l->attached[--l->attached_n]);
	free(l->attached);
	free(l->alarms[0]);
	free(l->alarms[1]);
	free(l->logs);
}

char *node_log_text(const struct node_logs *l, const struct node_log *log, size_t *size,
		    struct sim_error *err)
{
	char *text;
	FILE *out = checked_memstream(&text, size);
	bool found = true;

	if (log->record)
		write_trace(l, log, out);
	else if (log->text)
		fwrite(log->text, 1, log->to, out);
	else
		found = write_cdr(l, log, out);
	if (fclose(out) != 0)
		abort();
	if (found)
		return text;
	free(text);
	sim_fail(err, SIM_FAILED, "%s has just been moved or deleted; list the files again",
		 log->path);
	return NULL;
}

size_t node_log_size(const struct node_logs *l, const struct node_log *log)
{
	size_t size = log->to;

	if (log->record)
		free(node_log_text(l, log, &size, NULL));
	return size;
}
