/* file list, file view and file tail: the logs of a node. */
#include "sim/verb/show/platform.h"

#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/grow.h"
#include "sim/host/alarm_log.h"
#include "sim/host/fault/replication.h"
#include "sim/host/node_logs.h"

#define SPEC_MAX   200
#define TAIL_LINES 10
/* What the supervisor can send in one response; see sim/verb/control.c. */
#define OUTPUT_MAX (56u << 20)

enum { PAGE = 1, DETAIL = 2, REVERSE = 4, DATE = 8, SIZE = 16, RECENT = 32, LINES = 64 };
static const char *const option_names[] = { "page", "detail", "reverse", "date", "size", "recent" };

/* A file or a folder that the pattern matches. */
struct match {
	const struct node_log *log; /* for a folder, its newest file */
	size_t start, end;	    /* of its name in log->path */
	size_t size;
	int64_t key;
};

struct request {
	struct platform *p;
	struct node_logs logs;
	unsigned options;
	unsigned long lines;
	struct match *matches;
	size_t n;
};

static int read_options(struct request *r, unsigned allowed)
{
	const struct platform *p = r->p;

	for (size_t w = p->first + 1; w < p->words->n; w++) {
		const char *word = p->words->word[w];
		unsigned option = 0;

		for (unsigned i = 0; i < sizeof(option_names) / sizeof(option_names[0]); i++)
			if (!strcasecmp(word, option_names[i]))
				option = 1u << i;
		if (*word && !word[strspn(word, "0123456789")]) {
			option = LINES;
			r->lines = strtoul(word, NULL, 10);
		}
		if (!(option & (allowed | PAGE)))
			return sim_fail(p->call->err, SIM_USAGE,
					"'%.60s' is not an option of this command; usage: %s %s",
					word, p->command->phrase, p->command->wants);
		r->options |= option;
	}
	return 0;
}

static bool is_folder(const struct match *m)
{
	return m->log->path[m->end];
}

/* The logs are sorted, so those of one folder are adjacent. */
static void find(struct request *r, const char *pattern)
{
	r->n = 0;
	for (const struct node_log *log = r->logs.logs; log < r->logs.logs + r->logs.n; log++)
		for (size_t start = 0, end = 0; log->path[end]; start = end + 1) {
			struct match *last = r->n ? &r->matches[r->n - 1] : NULL;
			char prefix[NODE_LOG_PATH_SIZE];

			end = start + strcspn(log->path + start, "/");
			snprintf(prefix, sizeof(prefix), "%.*s", (int)end, log->path);
			if (fnmatch(pattern, prefix, FNM_PATHNAME) != 0)
				continue;
			if (last && !strncmp(last->log->path, log->path, end + 1)) {
				last->log = log->last >= last->log->last ? log : last->log;
				continue;
			}
			r->matches = sim_grow(r->matches, r->n, sizeof(*r->matches));
			r->matches[r->n++] =
				(struct match){ .log = log, .start = start, .end = end };
		}
}

/* The name of a folder stands for its content. */
static int resolve(struct request *r, const char *spec)
{
	char pattern[SPEC_MAX + 3];
	size_t n = 0;

	if (strlen(spec) > SPEC_MAX)
		return sim_fail(r->p->call->err, SIM_USAGE, "a path has at most %d characters",
				SPEC_MAX);
	for (const char *c = spec; *c; c++)
		if (*c != '/' || (n && c[1] && c[1] != '/'))
			pattern[n++] = *c;
	pattern[n] = '\0';
	find(r, n ? pattern : "*");
	if (n && pattern[n - 1] != '*' && r->n == 1 && is_folder(r->matches)) {
		memcpy(pattern + n, "/*", sizeof("/*"));
		find(r, pattern);
	}
	if (r->n)
		return 0;
	return sim_fail(r->p->call->err, SIM_FAILED,
			"no such file or directory can be found: %s\nThe logs are in "
			"cm/trace/ccm/sdl, cm/trace/cti/sdl and syslog. Call records, if there are "
			"any, are in cm/cdr and the publisher's cm/cdr_repository.",
			spec);
}

static int run(struct platform *p, unsigned allowed, int (*show)(struct request *r))
{
	struct request r = { .p = p, .lines = TAIL_LINES };
	struct sim_host *host = p->call->host;
	int result;

	if (p->logs) {
		r.logs = *p->logs;
	} else {
		r.logs.dir = sim_host_is_virtual(host) ? NULL : sim_host_options(host)->dir;
		r.logs.simulated = host;
		r.logs.node = p->number;
		r.logs.level = sim_host_alarm_level(host);
		r.logs.publisher = p->number == sim_host_publisher(host);
		snprintf(r.logs.name, sizeof(r.logs.name), "%s",
			 sim_host_options(host)->topology->nodes[p->number - 1].name);
	}
	result = read_options(&r, allowed) < 0 || node_logs_open(&r.logs, p->call->err) < 0 ||
				 resolve(&r, p->words->word[p->first]) < 0
			 ? -1
			 : show(&r);
	node_logs_close(&r.logs);
	free(r.matches);
	return result;
}

/* ---- file list ---- */

static int by_key(const void *x, const void *y)
{
	const struct match *a = x, *b = y;

	if (is_folder(a) != is_folder(b))
		return is_folder(b) - is_folder(a);
	if (a->key != b->key)
		return a->key < b->key ? -1 : 1;
	return (a->log > b->log) - (a->log < b->log);
}

static void put_detail(const struct match *m, FILE *out)
{
	char date[32], text[32] = "", *size = text + sizeof(text) - 1;
	size_t rest = m->size;

	for (int digits = 0; rest || !digits; rest /= 10, digits++) {
		if (digits && digits % 3 == 0)
			*--size = ',';
		*--size = (char)('0' + rest % 10);
	}
	strftime(date, sizeof(date), "%d %b,%Y %H:%M:%S",
		 gmtime_r(&m->log->last, &(struct tm){ 0 }));
	fprintf(out, "%s%13s  ", date, is_folder(m) ? "<dir>" : size);
}

static int list(struct request *r)
{
	size_t folders = 0;

	for (struct match *m = r->matches; m < r->matches + r->n; m++) {
		folders += is_folder(m);
		if (!is_folder(m) && r->options & (DETAIL | SIZE))
			m->size = node_log_size(&r->logs, m->log);
		m->key = r->options & SIZE   ? (int64_t)m->size
			 : r->options & DATE ? m->log->last
					     : 0;
	}
	qsort(r->matches, r->n, sizeof(*r->matches), by_key);
	for (size_t i = 0; i < r->n; i++) {
		const struct match *m = &r->matches[r->options & REVERSE ? r->n - 1 - i : i];

		if (r->options & DETAIL)
			put_detail(m, r->p->out);
		else if (is_folder(m))
			fputs("<dir>   ", r->p->out);
		fprintf(r->p->out, "%.*s\n", (int)(m->end - m->start), m->log->path + m->start);
	}
	fprintf(r->p->out, "dir count = %zu, file count = %zu\n", folders, r->n - folders);
	return 0;
}

int platform_file_list(struct platform *p)
{
	return run(p, DETAIL | REVERSE | DATE | SIZE, list);
}

/* ---- file view and file tail ---- */

static int print_last(struct request *r, unsigned long lines)
{
	const struct match *chosen = r->matches;
	size_t size, start;
	char *text;

	if (!(r->options & RECENT) && (r->n > 1 || is_folder(chosen)))
		return sim_fail(r->p->call->err, SIM_USAGE,
				"%s is not a single file; give a name that 'file list activelog' "
				"shows, or add 'recent' for the newest",
				r->p->words->word[r->p->first]);
	for (const struct match *m = r->matches; m < r->matches + r->n; m++)
		if (m->log->last >= chosen->log->last)
			chosen = m;
	text = node_log_text(&r->logs, chosen->log, &size, r->p->call->err);
	if (!text)
		return -1;
	for (start = size; start && lines; lines--)
		for (start--; start && text[start - 1] != '\n';)
			start--;
	size -= start;
	if (r->p->logs || size <= OUTPUT_MAX)
		size -= fwrite(text + start, 1, size, r->p->out);
	free(text);
	return !size ? 0
		     : sim_fail(r->p->call->err, SIM_FAILED,
				"%s is too large for this shell; use SSH or 'rehome trace'",
				chosen->log->path);
}

static int view(struct request *r)
{
	return print_last(r, ULONG_MAX);
}

static int tail(struct request *r)
{
	return print_last(r, r->lines);
}

int platform_file_view(struct platform *p)
{
	return run(p, RECENT, view);
}

int platform_file_tail(struct platform *p)
{
	return run(p, RECENT | LINES, tail);
}
