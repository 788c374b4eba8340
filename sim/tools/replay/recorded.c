#include "sim/tools/replay/recorded.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/host/fault/fault.h"
#include "sim/host/host_private.h"
#include "sim/host/record_dir.h"
#include "sim/topology/site.h"

#define RECORD_SIZE (64u << 20)
#define HARNESS	    "harness.rec"
#define VIRTUAL	    "virtual.rec" /* of all programs of a run of the virtual host */

/* ---- the host that stands for them --------------------------------------------------- */

struct host {
	struct sim_host host;
	struct recorded *recorded;
	struct sdl_record *record; /* all programs write into it */
	struct sdl_record_cursor faults;
	int64_t now_ns;
};

static struct host *host_of(const struct sim_host *host)
{
	return (struct host *)(uintptr_t)host;
}

static int64_t now(const struct sim_host *host)
{
	return host_of(host)->now_ns;
}

static struct sdl_program *running(struct sim_host *host, const struct sim_program *program)
{
	const struct recorded *r = host_of(host)->recorded;

	for (size_t i = 0; i < r->n; i++) {
		const struct recorded_start *s = &r->starts[i];

		if (&host->programs[s->program] == program && s->repeat && !s->gone)
			return sdl_repeat_program(s->repeat);
	}
	return NULL;
}

static const struct sim_host_ops ops = { .is_virtual = true, .now = now, .running = running };

static size_t declare(struct sim_host *host, const struct sdl_repeat_beginning *b)
{
	const struct sim_program *p = sim_host_program_at(host, b->node, b->app);
	char name[SIM_NAME_SIZE];

	if (b->app == SDL_APP_CTI)
		sim_app_full_name(b->name, name, sizeof(name));
	else
		snprintf(name, sizeof(name), "%.*s%s",
			 NODE_NAME_MAX + (int)strlen(SIM_ROUTER_SUFFIX), b->name,
			 srst_is_router(b->node) ? "" : sim_server_suffix(b->app));
	if (!p)
		p = sim_host_declare(host, b->node, b->app, name, "");
	return p ? (size_t)(p - host->programs) : SIM_PROGRAMS_MAX;
}

/* ---- the bundle ---------------------------------------------------------------------- */

static int attach(struct sdl_record **record, const char *dir, const char *file,
		  struct sim_error *err)
{
	char path[4096];

	snprintf(path, sizeof(path), "%s/%s", dir, file);
	*record = sdl_record_attach(path);
	if (*record)
		return 0;
	return sim_fail(err, SIM_USAGE, "%s: %s", path,
			errno == EINVAL ? "the event log is invalid or truncated"
					: strerror(errno));
}

static int add(struct recorded *r, const char *dir, const char *file, struct sim_error *err)
{
	struct recorded_start *s;

	r->starts = checked_realloc(r->starts, (r->n + 1) * sizeof(*r->starts));
	s = &r->starts[r->n];
	*s = (struct recorded_start){ 0 };
	snprintf(s->file, sizeof(s->file), "%.199s", file);
	if (attach(&s->record, dir, file, err) < 0)
		return -1;
	r->n++;
	s->broken = sdl_repeat_begin(s->record, &s->beginning, s->why, sizeof(s->why)) < 0;
	return 0;
}

static int by_time(const void *a, const void *b)
{
	const struct recorded_start *s = a, *t = b;

	if (s->beginning.time_ns != t->beginning.time_ns)
		return s->beginning.time_ns < t->beginning.time_ns ? -1 : 1;
	return strcmp(s->file, t->file);
}

/* Beside each record lies its trace; one without the other was lost. */
static int look_for(const char *dir, const char *trace, struct sim_error *err)
{
	char path[4096];
	size_t n = strlen(trace) - 4;

	snprintf(path, sizeof(path), "%s/%.*s.rec", dir, (int)n, trace);
	return access(path, F_OK) == 0
		       ? 0
		       : sim_fail(err, SIM_USAGE, "%s is missing: the bundle is damaged", path);
}

int recorded_attach(struct sdl_record **record, const char *dir, const char *file,
		    struct sim_error *err)
{
	char path[4096];

	*record = NULL;
	snprintf(path, sizeof(path), "%s/%s", dir, file);
	if (access(path, F_OK) == 0)
		return attach(record, dir, file, err);
	snprintf(path, sizeof(path), "%s/%.*s.txt", dir, (int)strlen(file) - 4, file);
	return access(path, F_OK) == 0 ? look_for(dir, file, err) : 0;
}

static bool is_trace(const char *name)
{
	size_t n = strlen(name);

	/* ccm1-callmanager.1.txt, and none of those that are no program's. */
	return n > 6 && !strcmp(name + n - 4, ".txt") && name[n - 5] >= '0' && name[n - 5] <= '9';
}

static int add_all(struct recorded *r, const char *dir, struct sim_error *err)
{
	struct dirent **files;
	int n = scandir(dir, &files, NULL, alphasort);
	int result = n < 0 ? sim_fail(err, SIM_USAGE, "%s: %s", dir, strerror(errno)) : 0;

	for (int i = 0; i < n; i++) {
		const char *end = strrchr(files[i]->d_name, '.');

		if (!result && end && !strcmp(end, ".rec") && strcmp(files[i]->d_name, HARNESS) &&
		    strcmp(files[i]->d_name, VIRTUAL))
			result = add(r, dir, files[i]->d_name, err);
		if (!result && is_trace(files[i]->d_name))
			result = look_for(dir, files[i]->d_name, err);
		free(files[i]);
	}
	if (n >= 0)
		free(files);
	if (!result && !r->n)
		return sim_fail(err, SIM_USAGE,
				"%s has no event logs (*.rec); to keep those of a passed run, use "
				"--full-bundles",
				dir);
	return result;
}

int recorded_open(struct recorded *r, const char *dir, struct sim_error *err)
{
	struct host *h = checked_calloc(1, sizeof(*h));
	char logs[PATH_MAX];

	snprintf(logs, sizeof(logs), "%s/logs", dir);
	sim_record_dir_incomplete(logs, stderr);
	h->host.ops = &ops;
	h->recorded = r;
	r->host = &h->host;
	if (add_all(r, dir, err) < 0)
		return -1;
	qsort(r->starts, r->n, sizeof(*r->starts), by_time);
	for (size_t i = 0; i < r->n; i++) {
		struct recorded_start *s = &r->starts[i];

		s->name = s->file;
		if (s->broken)
			continue;
		s->program = declare(r->host, &s->beginning);
		if (s->program == SIM_PROGRAMS_MAX)
			return sim_fail(err, SIM_USAGE,
					"%s has event logs of more than %d programs", dir,
					SIM_PROGRAMS_MAX);
		s->name = r->host->programs[s->program].name;
	}
	return recorded_attach(&r->faults, dir, HARNESS, err);
}

/* ---- a run --------------------------------------------------------------------------- */

static void forget(struct recorded_start *s)
{
	sdl_repeat_destroy(&s->repeat);
	kind_free(&s->kind);
}

static void take_down(struct recorded_start *s)
{
	s->gone = true;
	if (s->result != SDL_REPEAT_DIFFERS)
		forget(s);
}

static void make(struct recorded *r, struct recorded_start *s)
{
	struct sdl_config config = { .node = s->beginning.node,
				     .app = s->beginning.app,
				     .incarnation = s->beginning.incarnation,
				     .name = s->beginning.name,
				     .mutants = r->mutants };
	const char *why;

	/* Whoever was there before was killed, or has ended. */
	for (struct recorded_start *old = r->starts; old < s; old++)
		if (!*old->why && old->program == s->program)
			take_down(old);
	s->begun = true;
	why = kind_make(&s->kind, &config, r->cluster, s->record);
	if (why) {
		snprintf(s->why, sizeof(s->why), "%s", why);
		return;
	}
	s->repeat = sdl_repeat_new(s->record, &s->beginning, &config, host_of(r->host)->record);
}

static int64_t time_of(const struct recorded_start *s)
{
	if (*s->why)
		return INT64_MAX;
	if (!s->begun)
		return s->beginning.time_ns;
	return s->repeat ? sdl_repeat_next(s->repeat) : INT64_MAX;
}

/* Whose turn it was; the first start where times are the same. */
static struct recorded_start *next(const struct recorded *r, int64_t *at)
{
	struct recorded_start *first = NULL;

	*at = INT64_MAX;
	for (size_t i = 0; i < r->n; i++)
		if (time_of(&r->starts[i]) < *at) {
			first = &r->starts[i];
			*at = time_of(first);
		}
	return first;
}

static void strike(struct recorded *r, const struct sdl_record_entry *e)
{
	struct sim_fault f;

	sim_fault_parse(&f, e->payload, e->payload_len);
	for (size_t i = 0; i < r->n; i++) {
		struct recorded_start *s = &r->starts[i];

		if (s->repeat && f.kind == FAULT_KILL && !strcmp(f.a, s->name) &&
		    sdl_repeat_next(s->repeat) == INT64_MAX)
			take_down(s);
	}
}

/* What the harness did until then goes into the record of all. */
static void take_faults(struct recorded *r, int64_t until)
{
	struct host *h = host_of(r->host);
	const struct sdl_record_entry *e;
	struct sdl_record_cursor cursor = h->faults;

	while (r->faults && (e = sdl_record_next(r->faults, &cursor)) && e->time_ns <= until) {
		struct sdl_record_entry copy = *e;

		h->faults = cursor;
		if (e->kind != SDL_REC_FAULT)
			continue;
		sdl_record_append(h->record, &copy, e->payload, e->payload_len);
		strike(r, e);
	}
}

static void begin(struct recorded *r)
{
	struct host *h = host_of(r->host);

	r->first = NULL;
	h->faults = (struct sdl_record_cursor){ 0 };
	sdl_record_destroy(&h->record);
	h->record = sdl_record_new(RECORD_SIZE);
	for (size_t i = 0; i < r->host->programs_n; i++)
		r->host->programs[i].record = h->record;
	for (size_t i = 0; i < r->n; i++) {
		forget(&r->starts[i]);
		r->starts[i].begun = r->starts[i].gone = false;
		r->starts[i].signals = 0;
		r->starts[i].result = SDL_REPEAT_SAME;
	}
}

void recorded_run(struct recorded *r, const struct sim_watch *watch)
{
	struct host *h = host_of(r->host);
	struct recorded_start *s;
	int64_t at;

	begin(r);
	while ((s = next(r, &at))) {
		take_faults(r, at);
		h->now_ns = at;
		if (s->begun)
			sdl_repeat_step(s->repeat);
		else
			make(r, s);
		if (!s->repeat)
			continue;
		s->result = sdl_repeat_result(s->repeat);
		s->signals = sdl_repeat_signals(s->repeat);
		if (s->result == SDL_REPEAT_DIFFERS && !r->first)
			r->first = s;
		if (watch)
			watch->stepped(watch->arg, r->host);
	}
	/* Programs that differ stop early, but the later faults belong to the run too. */
	if (r->first && watch) {
		take_faults(r, INT64_MAX);
		watch->stepped(watch->arg, r->host);
	}
	take_faults(r, INT64_MAX);
}

void recorded_close(struct recorded *r)
{
	struct host *h = r->host ? host_of(r->host) : NULL;

	for (size_t i = 0; i < r->n; i++) {
		forget(&r->starts[i]);
		sdl_record_destroy(&r->starts[i].record);
	}
	free(r->starts);
	sdl_record_destroy(&r->faults);
	if (h)
		sdl_record_destroy(&h->record);
	free(h);
	*r = (struct recorded){ 0 };
}
