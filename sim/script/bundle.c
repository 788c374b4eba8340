/* What a run leaves behind: all that is needed to look at it, and to repeat it. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <jansson.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/host/alarm_log.h"
#include "sim/host/cdr.h"
#include "sim/host/host_private.h"
#include "sim/base/places.h"
#include "sim/host/record_dir.h"
#include "sim/report/failure.h"
#include "sim/script/files.h"
#include "sim/script/page.h"
#include "sim/script/strict.h"
#include "sim/script/stack.h"
#include "sim/state/film.h"
#include "sim/traffic/traffic.h"

/* Of a long run the texts show the end, which is what is read; the records have the rest (`rehome trace
 * FILE.rec`), as far as their rings go. */
#define LINES_MAX	 20000
#define THREAD_BYTES_MIN (1 << 20) /* of alarms */

/* Whether a user has put a database into a bundle, or has changed the bundle's own. That
 * switches it to write-ahead logging, which byte 18 of its header records. */
static bool holds_users_database(const char *bundle)
{
	DIR *dir = opendir(bundle);
	const struct dirent *entry;
	bool found = false;

	while (dir && !found && (entry = readdir(dir))) {
		char path[PATH_MAX], write_version = 0;
		int fd;

		snprintf(path, sizeof(path), "%s/%s", bundle, entry->d_name);
		if (!sim_is_database(path))
			continue;
		fd = open(path, O_RDONLY | O_CLOEXEC);
		found = strcmp(entry->d_name, "cluster.db") != 0 ||
			(pread(fd, &write_version, 1, 18) == 1 && write_version == 2);
		close(fd);
	}
	if (dir)
		closedir(dir);
	return found;
}

/* The previous bundle is deleted, unless that would lose a user's data. */
static bool avoid_users_data(char *bundle, size_t size)
{
	while (sim_output_holds_input(bundle) || holds_users_database(bundle)) {
		size_t n = strlen(bundle);

		if (n + sizeof("-rerun") > size)
			return false;
		memcpy(bundle + n, "-rerun", sizeof("-rerun"));
	}
	return true;
}

bool sim_bundle_invalidate(const char *path)
{
	char bundle[PATH_MAX - 16], file[PATH_MAX];
	const char *verdict;
	json_t *run;

	snprintf(bundle, sizeof(bundle), "%s", path);
	if (access(bundle, F_OK) < 0 || !avoid_users_data(bundle, sizeof(bundle)))
		return false;
	snprintf(file, sizeof(file), "%s/run.json", bundle);
	run = json_load_file(file, 0, NULL);
	verdict = json_string_value(json_object_get(run, "verdict"));
	if (verdict && strcmp(verdict, "passed") == 0)
		sim_remove_tree(bundle);
	json_decref(run);
	return true;
}

/* Keeps the first error. A caller that does not ask for explanations only gets a warning. */
static void unwritten(const struct engine *e, const char *path, const char *why)
{
	struct sim_run *run = e->run;

	if (*run->unwritten)
		return;
	snprintf(run->unwritten, sizeof(run->unwritten), "%.600s%s%.*s", path,
		 *path ? " cannot be written: " : "", *path ? 150 : 799, why);
	if (!run->options.explain)
		fprintf(stderr, "rehome: %s\n", run->unwritten);
}

static bool make_dir(struct engine *e)
{
	struct sim_run *run = e->run;

	if (run->options.bundle) {
		snprintf(run->bundle, sizeof(run->bundle), "%s", run->options.bundle);
	} else {
		if (mkdir(run->options.report, 0777) < 0 && errno != EEXIST)
			return false;
		snprintf(run->bundle, sizeof(run->bundle), "%s/%s-%s-%llu", run->options.report,
			 run->title, run->options.real ? "real" : "virtual",
			 (unsigned long long)run->options.seed);
	}
	/* A truncated path is that of something else. */
	if (strlen(run->bundle) == sizeof(run->bundle) - 1 ||
	    !avoid_users_data(run->bundle, sizeof(run->bundle))) {
		errno = ENAMETOOLONG;
		return false;
	}
	sim_remove_tree(run->bundle);
	return mkdir(run->bundle, 0700) == 0;
}

static FILE *open_in(const struct engine *e, const char *name)
{
	char path[PATH_MAX];
	FILE *f;
	int fd;

	snprintf(path, sizeof(path), "%s/%s", e->run->bundle, name);
	fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	f = fd < 0 ? NULL : checked_pointer(fdopen(fd, "w"));
	if (!f)
		unwritten(e, path, strerror(errno));
	return f;
}

static void close_in(const struct engine *e, FILE *f)
{
	bool failed = ferror(f);

	if (fclose(f) != 0 || failed)
		unwritten(e, e->run->bundle, strerror(errno));
}

static void write_text(const struct engine *e, const char *name, const char *text)
{
	FILE *f = open_in(e, name);

	if (!f)
		return;
	fputs(text, f);
	close_in(e, f);
}

static void copy_scenario(const struct engine *e)
{
	FILE *from = fopen(e->path, "re");
	FILE *to = open_in(e, "scenario.lua");
	char bytes[8192];
	size_t n;

	while (from && to && (n = fread(bytes, 1, sizeof(bytes), from)) > 0)
		fwrite(bytes, 1, n, to);
	if (from)
		fclose(from);
	if (to)
		close_in(e, to);
}

static void copy_helpers(const struct engine *e)
{
	for (const struct helper *h = e->helpers; h; h = h->next) {
		char path[PATH_MAX];
		char *name = path + strlen(e->run->bundle) + 1;

		snprintf(path, sizeof(path), "%s/" HELPERS_FOLDER "/%s", e->run->bundle, h->name);
		for (char *slash = name; (slash = strchr(slash, '/')); *slash++ = '/') {
			*slash = '\0';
			mkdir(path, 0700);
		}
		write_text(e, name, h->text);
	}
}

static void write_events(const struct engine *e)
{
	FILE *f = open_in(e, "events.txt");
	size_t n = sim_history_n(e->history);
	size_t older = n > LINES_MAX ? n - LINES_MAX : 0;

	if (f && sim_history_lost(e->history, 0))
		fputs("(some events are missing: an event log wrapped before it was read)\n", f);
	if (f && older)
		fprintf(f, "(%zu older events are not shown here)\n", older);
	for (size_t i = older; f && i < n; i++) {
		char line[2200];

		if (sim_history_at(e->history, i)->kind == SIM_EVENT_JTAPI ||
		    sim_history_at(e->history, i)->time_ns < sim_history_start(e->history))
			continue; /* derived from the one before it, or from before this run */
		sim_history_print(e->history, i, line, sizeof(line));
		fprintf(f, "%s\n", line);
	}
	if (f)
		close_in(e, f);
}

static void write_trace(const struct engine *e, const struct sim_log *log)
{
	struct sdl_trace_options o = { .type = sim_type_of,
				       .day_ns = day_ns(e),
				       .entries_max = LINES_MAX };
	struct sdl_trace *trace;
	char name[SIM_NAME_SIZE * 2 + 8];
	FILE *f;

	snprintf(name, sizeof(name), "%s.txt", log->name);
	f = open_in(e, name);
	if (!f)
		return;
	trace = sdl_trace_new(&o);
	sdl_trace_print(trace, log->record, f);
	sdl_trace_destroy(&trace);
	close_in(e, f);
}

static void copy_database(const struct engine *e)
{
	struct db_error why;
	char path[800];

	snprintf(path, sizeof(path), "%s/cluster.db", e->run->bundle);
	/* A scenario can leave its database locked or damaged, which is no fault of the disk. */
	if (db_copy_to(e->db, path, &why) && (why.code == DB_EFULL || why.code == DB_EIO))
		unwritten(e, "", why.text);
}

static const char *verdict_name(enum sim_exit verdict)
{
	return verdict == SIM_PASSED ? "passed" : verdict == SIM_FAILED ? "failed" : "unknown";
}

static void write_run(const struct engine *e, const char *commit)
{
	const struct sim_run *run = e->run;
	char seed[32], hash[32], mutants[MUTANTS_DECIMAL_SIZE];
	json_t *judged = json_array();
	json_t *o;
	FILE *f = open_in(e, "run.json");

	for (size_t i = 0; i < run->judged_n; i++)
		json_array_append_new(judged,
				      json_pack("{s:s, s:i, s:o, s:o, s:s, s:I}", "clause",
						run->judged[i].clause, "line", run->judged[i].line,
						"text", sim_json_text(run->judged[i].text), "seen",
						sim_json_text(run->judged[i].seen), "verdict",
						verdict_name(run->judged[i].verdict), "took_ns",
						(json_int_t)run->judged[i].took_ns));
	snprintf(seed, sizeof(seed), "%llu", (unsigned long long)run->options.seed);
	snprintf(hash, sizeof(hash), "%016llx", (unsigned long long)run->trace_hash);
	mutants_to_decimal(run->options.mutants, mutants);
	o = json_pack("{s:o, s:s, s:s, s:s, s:i, s:b, s:b, s:i, s:s, s:o, s:s, s:o, s:s, s:o, s:i, "
		      "s:I, s:o}",
		      "scenario", sim_json_text(run->path), "host",
		      run->options.real ? "real" : "virtual", "seed", seed, "mutants", mutants,
		      "speed", run->options.speed, "calm", run->options.calm, "strict_budgets",
		      run->options.strict_budgets, "busy_ms", run->options.busy_ms, "commit",
		      commit, "topology", sim_json_text(e->topology->name), "verdict",
		      verdict_name(run->verdict), "why", sim_json_text(run->err.text), "trace_hash",
		      run->options.real ? "" : hash, "repeat", sim_json_text(run->repeat),
		      "cluster", e->host ? e->host->options.cluster : 0, "day_ns",
		      (json_int_t)day_ns(e), "judged", judged);
	if (run->options.clock_rate)
		json_object_set_new(o, "clock_rate", json_integer(run->options.clock_rate));
	if (run->options.real)
		json_object_set_new(o, "epoch_ns", json_integer(sim_record_epoch_ns()));
	json_object_set_new(o, "strict", json_boolean(strict_applies(e)));
	json_object_set_new(o, "realistic",
			    json_true()); /* false for the short timers of old releases */
	json_object_set_new(o, "timing", json_integer(0));
	json_object_set_new(o, "refusals", sim_run_refusals(run));
	json_object_set_new(o, "warnings", sim_run_warnings(run));
	json_object_set_new(o, "effects", run->effects ? json_incref(run->effects) : json_array());
	if (f) {
		if (o)
			json_dumpf(o, f, JSON_INDENT(1));
		close_in(e, f);
	}
	json_decref(o);
}

/* NULL unless a student has taken a lesson to its end. */
static json_t *lesson_results(const struct sim_run *run)
{
	const struct sim_lesson_taker *t = run->options.lesson;
	json_t *results, *steps;

	if (!t || !t->results || !run->questions_total || run->verdict != SIM_PASSED)
		return NULL;
	results = t->results(t->arg);
	steps = json_array();
	for (const struct sim_step *s = run->steps; s && s < run->steps + run->steps_n; s++)
		json_array_append_new(
			steps, json_pack("{s:f, s:o, s:o}", "ms", (double)s->at_ns / 1e6, "title",
					 sim_json_text(s->title), "text", sim_json_text(s->text)));
	json_object_set_new(results, "steps", steps);
	return results;
}

#define SMALL_PAGE_BYTES 900000
#define SMALL_PAGE_ROWS	 10000 /* more never fit */

static void write_page(struct engine *e, const char *commit, const char *film)
{
	const struct sim_run *run = e->run;
	json_t *lesson = lesson_results(run), *traffic = traffic_report(e->host);
	struct page p;
	char path[800], why[300];
	struct stat st;
	int result;

	page_fill(&p, e, commit);
	p.report.film = film;
	p.report.small = run->options.small_report && run->verdict == SIM_PASSED;
	p.report.lesson = lesson;
	p.report.traffic = traffic;
	p.report.source = e->text;
	snprintf(path, sizeof(path), "%s/report.html", run->bundle);
	p.report.signals_max = p.report.small ? SMALL_PAGE_ROWS : 0;
	result = sim_report_write(&p.report, path, why, sizeof(why));
	if (result == 0 && p.report.small && stat(path, &st) == 0 &&
	    st.st_size > SMALL_PAGE_BYTES) {
		p.report.signals_max = 1;
		result = sim_report_write(&p.report, path, why, sizeof(why));
	}
	if (result < 0)
		unwritten(e, "", why);
	page_free(&p);
	json_decref(lesson);
	json_decref(traffic);
}

static void write_times(const struct engine *e)
{
	FILE *f = open_in(e, "times.json");
	json_t *times = sim_run_times(e->run);

	if (f) {
		json_dumpf(times, f, JSON_INDENT(1));
		fputc('\n', f);
		close_in(e, f);
	}
	json_decref(times);
}

void bundle_begin(struct engine *e)
{
	struct sim_run *run = e->run;
	char commit[64];

	if (!run->options.report && !run->options.bundle)
		return;
	if (!make_dir(e)) {
		unwritten(e, *run->bundle ? run->bundle : run->options.report, strerror(errno));
		run->bundle[0] = '\0';
		return;
	}
	copy_scenario(e);
	copy_helpers(e);
	write_text(e, "topology.lua", e->topology->source ? e->topology->source : "");
	sim_place_commit(commit, sizeof(commit));
	run->verdict = SIM_UNKNOWN;
	snprintf(run->err.text, sizeof(run->err.text), "the run did not finish");
	write_run(e, commit);
	run->verdict = SIM_PASSED;
	run->err.text[0] = '\0';
}

/* A mass failover raises tens of megabytes of alarms. A second thread writes them while the other files
 * are written; it uses nothing but this struct. */
struct alarm_files {
	char *log;
	enum alarm_level level;
	FILE *files[SIM_ALARM_SYSLOG + 1]; /* by form */
	char buffers[SIM_ALARM_SYSLOG + 1][1 << 16];
	int error;
	bool threaded;
	pthread_t thread;
};

static void *write_alarms(void *arg)
{
	struct alarm_files *a = arg;

	for (int form = 0; form <= SIM_ALARM_SYSLOG; form++) {
		if (!a->files[form])
			continue;
		setvbuf(a->files[form], a->buffers[form], _IOFBF, sizeof(a->buffers[form]));
		sim_alarm_log_write(a->files[form], a->log, (enum sim_alarm_form)form, a->level);
		if (ferror(a->files[form]))
			a->error = errno;
	}
	free(a->log);
	return NULL;
}

static struct alarm_files *begin_alarms(const struct engine *e)
{
	struct alarm_files *a = checked_calloc(1, sizeof(*a));

	a->log = sim_host_alarm_log(e->host);
	a->level = sim_host_alarm_level(e->host);
	a->files[SIM_ALARM_PLAIN] = open_in(e, "alarms.log");
	a->files[SIM_ALARM_SYSLOG] = open_in(e, "alarms.syslog");
	a->threaded = strnlen(a->log, THREAD_BYTES_MIN) == THREAD_BYTES_MIN &&
		      pthread_create(&a->thread, NULL, write_alarms, a) == 0;
	if (!a->threaded)
		write_alarms(a);
	return a;
}

static void end_alarms(const struct engine *e, struct alarm_files *a)
{
	if (a->threaded)
		pthread_join(a->thread, NULL);
	for (int form = 0; form <= SIM_ALARM_SYSLOG; form++) {
		errno = a->error;
		if (a->files[form])
			close_in(e, a->files[form]);
	}
	free(a);
}

static void write_details(struct engine *e)
{
	struct sim_error err;

	if (sim_host_save_records(e->host, e->run->bundle, &err) < 0)
		unwritten(e, "", err.text);
	copy_helpers(e);
	write_events(e);
	copy_database(e);
	for (size_t i = 0; i < e->host->logs_n; i++)
		if (e->host->logs[i].record)
			write_trace(e, &e->host->logs[i]);
}

static int restrict_file(const char *path, const struct stat *st, int type, struct FTW *place)
{
	(void)place;
	if (type != FTW_SL && st->st_mode & 0077)
		chmod(path, st->st_mode & 0700);
	return 0;
}

/* The folder has been private from the start. This keeps its files so when they are copied. */
static void restrict_files(const struct engine *e)
{
	if (*e->run->bundle)
		nftw(e->run->bundle, restrict_file, 8, FTW_PHYS);
}

void bundle_write(struct engine *e)
{
	char commit[64], *film;
	struct alarm_files *alarms = NULL;
	struct sim_error err;

	if (!*e->run->bundle)
		return;
	sim_place_commit(commit, sizeof(commit));
	if (e->run->options.scoring)
		sim_scoreboard_update(e->host, false);
	film = sim_film_json(sim_film(e->host, false), 0);
	/* Whoever is late with its file is attached now. */
	sim_history_update(e->history);
	if (!e->run->options.brief || e->run->verdict != SIM_PASSED) {
		alarms = begin_alarms(e);
		write_details(e);
	}
	if (sim_cdr_save(e->host, e->run->bundle, &err) < 0)
		unwritten(e, "", err.text);
	write_run(e, commit);
	write_times(e);
	write_page(e, commit, film);
	free(film);
	if (alarms)
		end_alarms(e, alarms);
	restrict_files(e);
}

/* ---- a run that did not pass --------------------------------------------------------------- */

/* Programs that are not ready, and how many are. */
static char *state_of_programs(const struct engine *e, const char *devices)
{
	struct sim_host *host = e->host;
	size_t ready = 0, n;
	char *text = NULL;
	FILE *f = checked_memstream(&text, &n);

	for (size_t i = 0; i < host->programs_n; i++) {
		const struct sim_program *p = &host->programs[i];

		ready += p->state == SIM_READY;
		if (p->state != SIM_READY)
			fprintf(f, "%s: %s for %.3f s%s%s\n", p->name, sim_state_name(p->state),
				(double)(sim_host_now(host) - p->since_ns) / 1e9,
				*p->end ? ", " : "", p->end);
	}
	fprintf(f, "%zu of %zu programs are ready\n%s", ready, host->programs_n, devices);
	fclose(f);
	return text;
}

void bundle_explain(struct engine *e)
{
	struct sim_run *run = e->run;
	const struct sim_judged *j = run->judged_n ? &run->judged[run->judged_n - 1] : NULL;
	struct sim_report_concern concern = { .device = "", .last_max = 12, .ladder_max = 30 };
	struct sim_report_failure failure;
	char program[SIM_NAME_SIZE + 8];
	struct page p;

	/* Whom the last expectation was about: that one did not pass, or was the last that did. */
	if (j && *j->actor) {
		sim_app_full_name(j->actor, program, sizeof(program));
		concern.program = sim_host_program(e->host, program) ? program : "phones";
		concern.device = j->device;
	}
	sim_history_update(e->history);
	page_fill(&p, e, "");
	sim_report_failure(&p.report, &concern, &failure);
	page_free(&p);
	run->last = failure.last;
	run->ladder = failure.ladder;
	run->state = state_of_programs(e, failure.state);
	free(failure.state);
	if (!*run->bundle)
		return;
	write_text(e, "last.txt", run->last);
	write_text(e, "state.txt", run->state);
	write_text(e, "ladder.mmd", run->ladder);
}

void bundle_end(struct engine *e)
{
	struct sim_run *run = e->run;
	char how[300], logs[700], commit[64];
	struct sim_error err = { 0 };

	if (!e->bundle)
		return;
	if (sim_host_end(e->host, how, sizeof(how)) && run->verdict == SIM_PASSED) {
		run->verdict = SIM_FAILED;
		run->blame = SIM_BLAME_PRODUCT;
		snprintf(run->err.text, sizeof(run->err.text), "%s: %s (during shutdown)",
			 run->path, how);
		if (*run->bundle) {
			sim_place_commit(commit, sizeof(commit));
			write_run(e, commit);
		}
	}
	snprintf(logs, sizeof(logs), "%s/logs", run->bundle);
	if (*run->bundle && run->options.real && stack_copy_logs(e->dir.path, logs, &err)) {
		size_t n = strlen(run->err.text);

		snprintf(run->err.text + n, sizeof(run->err.text) - n, "\nthe stack trace is in %s",
			 logs);
	}
	if (*err.text)
		unwritten(e, "", err.text);
	restrict_files(e);
}
