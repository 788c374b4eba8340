#include "sim/script/saw.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/script/transcript_events.h"

#define KEY_SIZE (2 * SIM_NAME_SIZE + 170)

#define REST_NS	 20000000000LL /* how long applications may go on hearing news */
#define QUIET_NS 500000000LL
/* What comes so soon after something else, or so long before the end, the other run had time for. */
#define SOON_NS 250000000LL

struct told {
	char *text; /* what has to be the same */
	char *line; /* as in events.txt */
	int64_t at_ns;
	int64_t quiet_ns; /* since anybody was told anything */
};

struct stream {
	char key[KEY_SIZE];
	char device[SIM_NAME_SIZE]; /* "" = the application's own */
	char call[32];		    /* its handle; "" = none */
	struct sdl_pid app;
	struct told *told;
	size_t n;
	size_t own; /* up to the last that is of the call itself */
};

struct sim_saw {
	struct stream *streams;
	size_t n;
	int64_t end_ns;
};

static void *grown(void *list, size_t n, size_t size)
{
	return checked_realloc(list, (n + 1) * size);
}

/* ---- sorting ------------------------------------------------------------------------- */

static struct stream *find(const struct sim_saw *saw, const char *key)
{
	for (size_t i = 0; i < saw->n; i++)
		if (!strcmp(saw->streams[i].key, key))
			return &saw->streams[i];
	return NULL;
}

static struct stream *stream(struct sim_saw *saw, struct sdl_pid app, const char *key)
{
	struct stream *s = find(saw, key);

	if (s)
		return s;
	saw->streams = grown(saw->streams, saw->n, sizeof(*s));
	s = &saw->streams[saw->n++];
	*s = (struct stream){ .app = app };
	snprintf(s->key, sizeof(s->key), "%s", key);
	return s;
}

/* Addresses have the cluster's number in them, keys are drawn by chance. */
static void put_field(void *arg, const char *field, const char *text)
{
	if (strcmp(field, "ip") != 0 && strcmp(field, "key") != 0 && strcmp(field, "salt") != 0)
		transcript_field(arg, field, text);
}

static void add(struct stream *s, const struct told *like)
{
	s->told = grown(s->told, s->n, sizeof(*s->told));
	s->told[s->n] = *like;
	s->told[s->n].text = checked_strdup(like->text);
	s->told[s->n].line = checked_strdup(like->line);
	s->n++;
}

static struct stream *call_stream(struct sim_saw *saw, const struct sim_event *event,
				  const char *app, const char *device, const char *call,
				  const ProtobufCMessage *m)
{
	char calling[60], called[60], key[KEY_SIZE];
	struct stream *s;

	for (size_t i = 0; i < saw->n; i++)
		if (sdl_pid_equal(saw->streams[i].app, event->to) &&
		    !strcmp(saw->streams[i].device, device) && !strcmp(saw->streams[i].call, call))
			return &saw->streams[i];
	sdl_field_text(m, "calling", calling, sizeof(calling));
	sdl_field_text(m, "called", called, sizeof(called));
	for (int k = 1; k == 1 || find(saw, key); k++)
		snprintf(key, sizeof(key), "%s for %s, call %d from %s to %s", app, device, k,
			 *calling ? calling : "?", *called ? called : "?");
	s = stream(saw, event->to, key);
	snprintf(s->device, sizeof(s->device), "%s", device);
	snprintf(s->call, sizeof(s->call), "%s", call);
	return s;
}

static void sort(struct sim_saw *saw, const struct sim_event *event, const struct told *told,
		 const ProtobufCMessage *m)
{
	char device[SIM_NAME_SIZE], call[32], seq[16], key[KEY_SIZE];
	const char *app = event->label;
	struct stream *s;

	sdl_field_text(m, "device", device, sizeof(device));
	sdl_field_text(m, "call_handle", call, sizeof(call));
	sdl_field_text(m, "seq", seq, sizeof(seq));
	if (*seq) {
		snprintf(key, sizeof(key), "%s in response to request %s", app, seq);
		add(stream(saw, event->to, key), told);
		return;
	}
	if (*device && *call) {
		s = call_stream(saw, event, app, device, call, m);
		add(s, told);
		s->own = s->n;
		return;
	}
	for (size_t i = 0; *device && i < saw->n; i++)
		if (*saw->streams[i].call && !strcmp(saw->streams[i].device, device) &&
		    sdl_pid_equal(saw->streams[i].app, event->to))
			add(&saw->streams[i], told);
	snprintf(key, sizeof(key), "%s%s%s", app, *device ? " for " : "", device);
	add(stream(saw, event->to, key), told);
}

/* Only what goes to the application's own callbacks. */
static bool is_told(const struct sim_event *event)
{
	const struct signal_def *def = signal_def(event->number);

	return event->kind == SIM_EVENT_SIGNAL && event->to.app == SDL_APP_CTI &&
	       event->to.type == APP_CTI_APPLICATION && def->reach == REACH_CTI_EVENT &&
	       def->message != &empty__descriptor;
}

static void look(struct sim_saw *saw, struct engine *e, size_t i, int64_t *last_ns)
{
	const struct sim_event *event = sim_history_at(e->history, i);
	ProtobufCMessage *m = sdl_fields_unpack(event->number, event->bytes, event->len);
	char line[600];
	size_t size = 0;
	struct told told = { .line = line, .at_ns = event->time_ns };
	FILE *f = checked_memstream(&told.text, &size);

	sim_history_print(e->history, i, line, sizeof(line));
	fputs(signal_def(event->number)->name, f);
	if (m)
		sdl_fields_each(m, put_field, f);
	fclose(f);
	told.quiet_ns = event->time_ns - *last_ns;
	*last_ns = event->time_ns;
	if (m)
		sort(saw, event, &told, m);
	sdl_fields_free(&m);
	free(told.text);
}

struct sim_saw *saw_new(struct engine *e)
{
	struct sim_saw *saw = checked_calloc(1, sizeof(*saw));
	int64_t last_ns = 0;

	engine_rest(e, QUIET_NS + sim_host_slack(e->host, NULL), REST_NS);
	saw->end_ns = sim_host_now(e->host);
	for (size_t i = 0; i < sim_history_n(e->history); i++)
		if (is_told(sim_history_at(e->history, i)))
			look(saw, e, i, &last_ns);
	return saw;
}

void sim_saw_destroy(struct sim_saw **saw)
{
	if (!*saw)
		return;
	for (size_t i = 0; i < (*saw)->n; i++) {
		struct stream *s = &(*saw)->streams[i];

		for (size_t k = 0; k < s->n; k++) {
			free(s->told[k].text);
			free(s->told[k].line);
		}
		free(s->told);
	}
	free((*saw)->streams);
	free(*saw);
	*saw = NULL;
}

/* ---- comparing ----------------------------------------------------------------------- */

struct difference {
	const struct stream *stream;
	size_t at;
	const struct told *a, *b; /* NULL = nothing came any more */
	int64_t at_ns;
};

static size_t length(const struct stream *s)
{
	return !s ? 0 : *s->call ? s->own : s->n;
}

/* Nothing in its place on the other host: it had the time for it. Virtual time is never the longer one. */
static bool is_missed(const struct told *told, const struct sim_saw *saw, bool virtual)
{
	return told->quiet_ns < SOON_NS || (virtual && saw->end_ns - told->at_ns > SOON_NS);
}

/* The first of one stream, if it is earlier than what was found. */
static void compare(const struct sim_saw *virtual, const struct sim_saw *real,
		    const struct stream *a, const struct stream *b, struct difference *first)
{
	size_t n = length(a), m = length(b), i = 0;
	struct difference d = { .stream = a ? a : b };

	while (i < n && i < m && !strcmp(a->told[i].text, b->told[i].text))
		i++;
	d.at = i;
	d.a = i < n ? &a->told[i] : NULL;
	d.b = i < m ? &b->told[i] : NULL;
	if ((!d.a && !d.b) || (!d.b && !is_missed(d.a, virtual, true)) ||
	    (!d.a && !is_missed(d.b, real, false)))
		return;
	d.at_ns = d.a ? d.a->at_ns : i ? a->told[i - 1].at_ns : virtual->end_ns;
	if (!first->stream || d.at_ns < first->at_ns)
		*first = d;
}

char *sim_saw_differ(struct sim_saw *virtual, struct sim_saw *real)
{
	struct difference first = { .stream = NULL };
	char *text = NULL;

	for (size_t i = 0; i < virtual->n; i++)
		compare(virtual, real, &virtual->streams[i], find(real, virtual->streams[i].key),
			&first);
	for (size_t i = 0; i < real->n; i++)
		if (!find(virtual, real->streams[i].key))
			compare(virtual, real, NULL, &real->streams[i], &first);
	if (first.stream &&
	    asprintf(&text,
		     "the backends differ in the events sent to %s, starting at event %zu\n  "
		     "virtual:%s\n  real:   %s",
		     first.stream->key, first.at + 1, first.a ? first.a->line : " no more events",
		     first.b ? first.b->line : " no more events") < 0)
		abort();
	return text;
}

/* ---- comparing times ----------------------------------------------------------------- */

/* The earliest thing that came at different times, which count from the cluster's readiness. */
struct delay {
	const struct sim_run *virtual, *real;
	int64_t tolerance_ns;
	char what[700];
	int64_t virtual_ns, real_ns;
};

static bool is_first_delay(struct delay *first, int64_t virtual_at_ns, int64_t real_at_ns)
{
	/* The cluster's start takes no virtual time. */
	const int64_t virtual_ns = MAX(virtual_at_ns - first->virtual->ready_ns, 0);
	const int64_t real_ns = MAX(real_at_ns - first->real->ready_ns, 0);

	if (llabs(real_ns - virtual_ns) <= first->tolerance_ns)
		return false;
	if (*first->what && first->virtual_ns <= virtual_ns)
		return false;
	first->virtual_ns = virtual_ns;
	first->real_ns = real_ns;
	return true;
}

static void compare_event_times(struct delay *first)
{
	const struct sim_saw *virtual = first->virtual->saw;

	for (const struct stream *a = virtual->streams; a < virtual->streams + virtual->n; a++) {
		const struct stream *b = find(first->real->saw, a->key);

		for (size_t i = 0; i < length(a) && i < length(b); i++)
			if (is_first_delay(first, a->told[i].at_ns, b->told[i].at_ns))
				snprintf(first->what, sizeof(first->what), "%.*s was sent to %s",
					 (int)strcspn(a->told[i].text, " "), a->told[i].text,
					 a->key);
	}
}

/* Checks also cover what phones and servers did. */
static void compare_check_times(struct delay *first)
{
	for (size_t i = 0; i < first->virtual->judged_n && i < first->real->judged_n; i++) {
		const struct sim_judged *a = &first->virtual->judged[i],
					*b = &first->real->judged[i];

		if (a->line != b->line) /* concurrent actors, or a loop with another length */
			return;
		if (a->took_ns >= 0 && b->took_ns >= 0 && is_first_delay(first, a->at_ns, b->at_ns))
			snprintf(first->what, sizeof(first->what),
				 "the check at line %d (%s) was met", a->line, a->text);
	}
}

char *sim_saw_differ_in_time(const struct sim_run *virtual, const struct sim_run *real,
			     int64_t tolerance_ns)
{
	struct delay first = { .virtual = virtual, .real = real, .tolerance_ns = tolerance_ns };
	char *text = NULL;

	compare_event_times(&first);
	compare_check_times(&first);
	if (*first.what &&
	    asprintf(&text,
		     "the backends differ in time: %s after %.1f s in virtual time, and after %.1f "
		     "s on real processes",
		     first.what, (double)first.virtual_ns / 1e9, (double)first.real_ns / 1e9) < 0)
		abort();
	return text;
}
