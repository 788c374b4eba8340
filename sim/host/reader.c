/* All records of a host as one sequence. */
#include "sim/host/host_child.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "sdl/log_file.h"
#include "sdl/real.h"
#include "sdl/record_overflow.h"
#include "sim/host/reader.h"
#include "sim/host/record_dir.h"

/* Of a program's earlier starts: at most this many records, in the space of this many full ones. */
#define OLD_RECORDS_MAX 16
#define OLD_RINGS_MAX	2
#define LAG_SHARE	4 /* a reader that keeps up is at most this part of a ring behind */

struct sim_reader {
	struct sim_host *host;
	struct sim_reader *next;			     /* of the same host */
	bool (*wants)(const struct sdl_record_entry *entry); /* NULL = everything */
	uint64_t lost;					     /* in records that have been pruned */
	void (*keep_up)(void *arg);			     /* NULL = it may lose entries */
	void *keep_up_arg;
	struct sdl_record_cursor *cursors;
	size_t cursors_n;
	/* Copies of one read, when there are several records to merge. */
	uint8_t *bytes;
	size_t used, size;
	struct place {
		int64_t time_ns;
		size_t order;
		size_t offset;
	} * places;
	size_t places_n, places_size;
};

struct sim_log *sim_host_log(struct sim_host *host, struct sdl_record *record, const char *path,
			     const char *name)
{
	struct sim_log *log;

	host->logs = checked_realloc(host->logs, (host->logs_n + 1) * sizeof(*host->logs));
	log = &host->logs[host->logs_n++];
	*log = (struct sim_log){ .record = record };
	snprintf(log->path, sizeof(log->path), "%s", path);
	snprintf(log->name, sizeof(log->name), "%s", name);
	if (!record && *path)
		sdl_record_overflow_create(path);
	return log;
}

struct sim_reader *sim_reader_new(struct sim_host *host)
{
	struct sim_reader *r = checked_calloc(1, sizeof(*r));

	r->host = host;
	LL_PREPEND(host->readers, r);
	return r;
}

struct sim_reader *sim_reader_of_servers(struct sim_host *host,
					 bool (*wants)(const struct sdl_record_entry *entry))
{
	struct sim_reader *r = sim_reader_new(host);

	r->wants = wants;
	return r;
}

void sim_reader_destroy(struct sim_reader **reader)
{
	struct sim_reader *r = *reader;

	if (!r)
		return;
	LL_DELETE(r->host->readers, r);
	free(r->cursors);
	free(r->bytes);
	free(r->places);
	free(r);
	*reader = NULL;
}

static void keep(struct sim_reader *r, const struct sdl_record_entry *entry)
{
	if (r->used + entry->len > r->size) {
		r->size = (r->used + entry->len) * 2;
		r->bytes = checked_realloc(r->bytes, r->size);
	}
	if (r->places_n == r->places_size) {
		r->places_size = r->places_size ? r->places_size * 2 : 256;
		r->places = checked_realloc(r->places, r->places_size * sizeof(*r->places));
	}
	r->places[r->places_n] = (struct place){ entry->time_ns, r->places_n, r->used };
	r->places_n++;
	memcpy(r->bytes + r->used, entry, entry->len);
	r->used += entry->len;
}

static int by_time(const void *a, const void *b)
{
	const struct place *x = a;
	const struct place *y = b;

	if (x->time_ns != y->time_ns)
		return x->time_ns < y->time_ns ? -1 : 1;
	return x->order < y->order ? -1 : 1;
}

static void attach(struct sim_log *log)
{
	if (!log->record && log->path[0])
		log->record = sdl_record_attach_owned(log->path);
}

static void grow(struct sim_reader *r)
{
	size_t n = r->host->logs_n;

	if (n == r->cursors_n)
		return;
	r->cursors = checked_realloc(r->cursors, n * sizeof(*r->cursors));
	memset(r->cursors + r->cursors_n, 0, (n - r->cursors_n) * sizeof(*r->cursors));
	r->cursors_n = n;
}

struct sim_reader *sim_reader_from_now(struct sim_host *host)
{
	struct sim_reader *r = sim_reader_new(host);

	grow(r);
	for (size_t i = 0; i < r->cursors_n; i++) {
		attach(&host->logs[i]);
		if (host->logs[i].record)
			r->cursors[i].at = sdl_record_head(host->logs[i].record);
	}
	return r;
}

static void drain(struct sim_reader *r, size_t i)
{
	struct sim_log *log = &r->host->logs[i];
	const struct sdl_record_entry *entry;

	if (r->wants && (!log->program || log->program->node > SDL_NODES_MAX))
		return;
	attach(log);
	while (log->record && (entry = sdl_record_next(log->record, &r->cursors[i])))
		if (!r->wants || r->wants(entry))
			keep(r, entry);
}

void sim_reader_read(struct sim_reader *reader, sim_visit *visit, void *arg)
{
	struct sim_host *host = reader->host;
	const struct sdl_record_entry *entry;

	grow(reader);
	if (host->ops->is_virtual) {
		while ((entry = sdl_record_next(host->logs[0].record, &reader->cursors[0])))
			if (!reader->wants || reader->wants(entry))
				visit(arg, entry);
		return;
	}
	for (size_t i = 0; i < host->logs_n; i++)
		drain(reader, i);
	if (reader->places_n > 1)
		qsort(reader->places, reader->places_n, sizeof(*reader->places), by_time);
	for (size_t i = 0; i < reader->places_n; i++)
		visit(arg,
		      (const struct sdl_record_entry *)(const void *)(reader->bytes +
								      reader->places[i].offset));
	reader->used = reader->places_n = 0;
}

void sim_reader_keep_up(struct sim_reader *reader, void (*read)(void *arg), void *arg)
{
	reader->keep_up = read;
	reader->keep_up_arg = arg;
}

static uint64_t position(const struct sim_reader *r, size_t i)
{
	return i < r->cursors_n ? r->cursors[i].at : 0;
}

/* Lets the readers that lag in that log read, and releases what all of them have read. */
static void keep_up_with(struct sim_host *host, size_t i)
{
	struct sdl_record *record = host->logs[i].record;
	const uint64_t head = sdl_record_head(record);
	const uint64_t lag_max = sdl_record_size(record) / LAG_SHARE;
	uint64_t read = head;

	if (head <= lag_max)
		return;
	for (struct sim_reader *r = host->readers; r; r = r->next) {
		if (!r->keep_up)
			continue;
		if (position(r, i) < head - lag_max)
			r->keep_up(r->keep_up_arg);
		read = MIN(read, position(r, i));
	}
	sdl_record_release(record, read);
}

static void keep_whole(struct sdl_record *record)
{
	const size_t size = sdl_record_size(record);

	if (size < SIM_WHOLE_LOG_MAX && sdl_record_head(record) > size / 2)
		sdl_record_enlarge(record);
}

void sim_readers_keep_up(struct sim_host *host)
{
	if (host->options.whole_log)
		keep_whole(host->logs[0].record);
	for (size_t i = 0; i < host->logs_n; i++) {
		attach(&host->logs[i]);
		if (host->logs[i].record)
			keep_up_with(host, i);
	}
}

uint64_t sim_reader_lost(const struct sim_reader *reader)
{
	uint64_t lost = reader->lost;

	for (size_t i = 0; i < reader->cursors_n; i++)
		lost += reader->cursors[i].lost;
	return lost;
}

uint64_t sim_reader_lost_of(const struct sim_reader *reader, const struct sim_program *program)
{
	uint64_t lost = 0;

	for (size_t i = 0; i < reader->cursors_n; i++)
		if (reader->host->logs[i].program == program || reader->host->ops->is_virtual)
			lost += reader->cursors[i].lost;
	return lost;
}

int sim_host_save_records(struct sim_host *host, const char *dir, struct sim_error *err)
{
	for (size_t i = 0; i < host->logs_n; i++) {
		struct sim_log *log = &host->logs[i];
		char path[4096];
		int result;

		attach(log);
		if (!log->record)
			continue;
		snprintf(path, sizeof(path), "%s/%s.rec", dir, log->name);
		result = sdl_record_save(log->record, path);
		if (result < 0)
			return sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(-result));
	}
	return 0;
}

/* Readers first copy what they have not read yet, so pruning never changes a verdict. */
static void remove_log(struct sim_host *host, size_t i)
{
	size_t after = host->logs_n - i - 1;
	char path[PATH_MAX];
	int list;

	snprintf(path, sizeof(path), "%s/" SIM_DELETED_LOG, host->options.dir);
	list = sdl_log_open(path);
	dprintf(list, "the event log %s was deleted\n", host->logs[i].name);
	close(list);
	for (struct sim_reader *r = host->readers; r; r = r->next) {
		grow(r);
		drain(r, i);
		r->lost += r->cursors[i].lost;
		memmove(&r->cursors[i], &r->cursors[i + 1], after * sizeof(*r->cursors));
		r->cursors_n--;
	}
	sdl_record_destroy(&host->logs[i].record);
	unlink(host->logs[i].path);
	sdl_record_overflow_remove(host->logs[i].path);
	memmove(&host->logs[i], &host->logs[i + 1], after * sizeof(*host->logs));
	host->logs_n--;
}

/* Returns the size of the ring afterwards. On a full disk the file stays as it is. */
static size_t shrink(struct sim_log *log)
{
	attach(log);
	if (log->record && sdl_record_saved_size(log->record) < sdl_record_size(log->record) &&
	    sdl_record_save(log->record, log->path) == 0) {
		sdl_record_destroy(&log->record);
		attach(log);
	}
	return log->record ? sdl_record_size(log->record) : 0;
}

void sim_host_prune_logs(struct sim_host *host, const struct sim_program *program)
{
	size_t ring = host->options.record_size > SDL_REAL_RECORD_SIZE ? host->options.record_size
								       : SDL_REAL_RECORD_SIZE;
	size_t records = 0, bytes = 0;

	/* A film that nobody asks for would otherwise keep a copy of each deleted log. */
	if (host->film)
		host->filming.follow(host->film);
	if (host->effects)
		host->tracking.follow(host->effects, true);
	for (size_t i = host->logs_n; i-- > 0;) {
		if (host->logs[i].program != program)
			continue;
		bytes += shrink(&host->logs[i]);
		if (++records > OLD_RECORDS_MAX || bytes > OLD_RINGS_MAX * ring)
			remove_log(host, i);
	}
}

void sim_host_remove_logs(struct sim_host *host, const struct sim_program *program)
{
	for (size_t i = host->logs_n; i-- > 0;)
		if (host->logs[i].program == program)
			remove_log(host, i);
}
