#include "sim/script/saw.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/script/transcript_events.h"

#define KEY_SIZE (2 * SIM_NAME_SIZE + 240)

#define REST_NS	 20000000000LL /* how long applications may go on hearing news */
#define QUIET_NS (SIM_SAW_TOLERANCE_NS + 250000000LL)

struct told {
	char *text; /* what has to be the same */
	char *line; /* as in events.txt */
	int64_t at_ns;
};

struct stream {
	UT_hash_handle hh;
	char *key;
	struct told *told;
	size_t n;
	size_t own;	      /* up to the last that is of the call itself, if it is of a call */
	struct stream *calls; /* a device's newest call, or a call's previous one at its device */
	char call[32];	      /* its handle; "" = none */
	struct sdl_pid app;   /* of a call */
	unsigned namesakes;   /* of the first of numbered streams: how many more there are */
};

/* The stream for the response to a request. */
struct request {
	UT_hash_handle hh;
	struct stream *stream;
	char key[SIM_NAME_SIZE + 32]; /* the application and the request's number */
};

struct sim_saw {
	struct stream *streams;
	struct request *requests;
	int64_t ready_ns, end_ns;
};

/* ---- sorting ------------------------------------------------------------------------- */

static struct stream *find(const struct sim_saw *saw, const char *key)
{
	struct stream *s;

	HASH_FIND_STR(saw->streams, key, s);
	return s;
}

static struct stream *stream(struct sim_saw *saw, const char *key)
{
	struct stream *s = find(saw, key);

	if (s)
		return s;
	s = checked_calloc(1, sizeof(*s));
	s->key = checked_strdup(key);
	HASH_ADD_KEYPTR(hh, saw->streams, s->key, strlen(s->key), s);
	return s;
}

/* A new stream, whose key has the next free number between the two texts. */
static struct stream *numbered_stream(struct sim_saw *saw, const char *before, const char *after)
{
	char key[2 * KEY_SIZE];

	snprintf(key, sizeof(key), "%s 1 %s", before, after);

	struct stream *first = find(saw, key);

	if (first)
		snprintf(key, sizeof(key), "%s %u %s", before, 1 + ++first->namesakes, after);
	return stream(saw, key);
}

static void put_field(void *arg, const char *field, const char *text)
{
	/* Addresses have the cluster's number in them, keys are drawn by chance. */
	if (!strcmp(field, "ip") || !strcmp(field, "key") || !strcmp(field, "salt"))
		return;
	if (!strcmp(field, "consult_of")) /* a handle, so only its presence counts */
		fprintf(arg, " %s", field);
	else if (!strcmp(field, "text")) /* the advice after an error can depend on the backend */
		fprintf(arg, " %s=%.*s", field, (int)strcspn(text, ";"), text);
	else
		transcript_field(arg, field, text);
}

static void add(struct stream *s, const struct told *like)
{
	s->told = checked_realloc(s->told, (s->n + 1) * sizeof(*s->told));
	s->told[s->n] = *like;
	s->told[s->n].text = checked_strdup(like->text);
	s->told[s->n].line = checked_strdup(like->line);
	s->n++;
}

static struct stream *call_stream(struct sim_saw *saw, struct stream *device,
				  const struct sim_event *event, const char *call,
				  const ProtobufCMessage *m)
{
	char calling[60], called[60], name[KEY_SIZE], parties[KEY_SIZE];
	struct stream *s;

	for (s = device->calls; s; s = s->calls)
		if (sdl_pid_equal(s->app, event->to) && !strcmp(s->call, call))
			return s;
	sdl_field_text(m, "calling", calling, sizeof(calling));
	sdl_field_text(m, "called", called, sizeof(called));
	snprintf(name, sizeof(name), "%s, call", device->key);
	snprintf(parties, sizeof(parties), "from %s to %s", *calling ? calling : "?",
		 *called ? called : "?");
	s = numbered_stream(saw, name, parties);
	snprintf(s->call, sizeof(s->call), "%s", call);
	s->app = event->to;
	s->calls = device->calls;
	device->calls = s;
	return s;
}

/* Returns null if the message has no request number. */
static struct request *request_of(struct sim_saw *saw, const struct sim_event *event,
				  const ProtobufCMessage *m)
{
	char seq[16], key[sizeof(saw->requests->key)];
	struct request *r;

	if (sdl_field_text(m, "seq", seq, sizeof(seq)) < 0)
		return nullptr;
	snprintf(key, sizeof(key), "%s %s", event->label, seq);
	HASH_FIND_STR(saw->requests, key, r);
	if (r)
		return r;
	r = checked_calloc(1, sizeof(*r));
	memcpy(r->key, key, sizeof(key));
	HASH_ADD_STR(saw->requests, key, r);
	return r;
}

/* The library wraps some requests in a message that names the provider. */
static const ProtobufCMessage *unwrap(const ProtobufCMessage *m)
{
	if (m->descriptor == &client_device_open__descriptor)
		return &((const ClientDeviceOpen *)m)->open->base;
	if (m->descriptor == &client_device__descriptor)
		return &((const ClientDevice *)m)->device->base;
	if (m->descriptor == &client_change_event_filter__descriptor)
		return &((const ClientChangeEventFilter *)m)->filter->base;
	return m;
}

/* An application numbers its requests in the order in which earlier responses come, which can differ.
 * So a request is known by its name and subject. */
static void note_request(struct sim_saw *saw, const struct sim_event *event,
			 const ProtobufCMessage *m)
{
	static const char *const subjects[] = { "device", "dn", "text" };
	const ProtobufCMessage *asked = unwrap(m);
	struct request *r = request_of(saw, event, asked);
	char name[KEY_SIZE], what[KEY_SIZE], subject[SIM_NAME_SIZE] = "";

	if (!r)
		return;
	for (size_t i = 0; !*subject && i < sizeof(subjects) / sizeof(subjects[0]); i++)
		sdl_field_text(asked, subjects[i], subject, sizeof(subject));
	snprintf(name, sizeof(name), "%s in response to request", event->label);
	snprintf(what, sizeof(what), "of type %s%s%s", signal_def(event->number)->name,
		 *subject ? " for " : "", subject);
	r->stream = numbered_stream(saw, name, what);
}

static void sort(struct sim_saw *saw, const struct sim_event *event, const struct told *told,
		 const ProtobufCMessage *m)
{
	char device[SIM_NAME_SIZE], call[32], key[KEY_SIZE];
	const struct request *r = request_of(saw, event, m);

	if (r) {
		add(r->stream ? r->stream : stream(saw, r->key), told);
		return;
	}
	sdl_field_text(m, "device", device, sizeof(device));
	sdl_field_text(m, "call_handle", call, sizeof(call));
	snprintf(key, sizeof(key), "%s%s%s", event->label, *device ? " for " : "", device);

	struct stream *owner = stream(saw, key);

	if (*device && *call) {
		struct stream *s = call_stream(saw, owner, event, call, m);

		add(s, told);
		s->own = s->n;
		return;
	}
	for (struct stream *s = owner->calls; s; s = s->calls)
		if (sdl_pid_equal(s->app, event->to))
			add(s, told);
	add(owner, told);
}

static void note_event(struct sim_saw *saw, struct engine *e, size_t i, const ProtobufCMessage *m)
{
	const struct sim_event *event = sim_history_at(e->history, i);
	char line[600];
	size_t size = 0;
	struct told told = { .line = line, .at_ns = event->time_ns };
	FILE *f = checked_memstream(&told.text, &size);

	sim_history_print(e->history, i, line, sizeof(line));
	fputs(signal_def(event->number)->name, f);
	sdl_fields_each(m, put_field, f);
	fclose(f);
	sort(saw, event, &told, m);
	free(told.text);
}

/* Only what goes to the application's own callbacks. */
static bool is_told(const struct sim_event *event)
{
	const struct signal_def *def = signal_def(event->number);

	return event->to.type == APP_CTI_APPLICATION && def->reach == REACH_CTI_EVENT &&
	       def->message != &empty__descriptor;
}

static void look(struct sim_saw *saw, struct engine *e, size_t i)
{
	const struct sim_event *event = sim_history_at(e->history, i);

	if (event->kind != SIM_EVENT_SIGNAL || event->to.app != SDL_APP_CTI)
		return;

	ProtobufCMessage *m = sdl_fields_unpack(event->number, event->bytes, event->len);

	if (m && is_told(event))
		note_event(saw, e, i, m);
	else if (m && signal_def(event->number)->reach != REACH_CTI_EVENT)
		note_request(saw, event, m);
	sdl_fields_free(&m);
}

struct sim_saw *saw_new(struct engine *e)
{
	struct sim_saw *saw = checked_calloc(1, sizeof(*saw));
	const struct sim_run *leader = e->run->options.follows;

	saw->ready_ns = e->run->ready_ns;
	if (leader && leader->saw)
		sim_host_until(e->host, nullptr, nullptr,
			       saw->ready_ns + leader->saw->end_ns - leader->ready_ns +
				       SIM_SAW_TOLERANCE_NS);
	else
		engine_rest(e, QUIET_NS + sim_host_slack(e->host, NULL), REST_NS);
	saw->end_ns = sim_host_now(e->host);
	sim_history_update(e->history);
	for (size_t i = 0; i < sim_history_n(e->history); i++)
		look(saw, e, i);
	return saw;
}

void sim_saw_destroy(struct sim_saw **saw)
{
	struct stream *s, *next_stream;
	struct request *r, *next_request;

	if (!*saw)
		return;
	HASH_ITER (hh, (*saw)->streams, s, next_stream) {
		HASH_DEL((*saw)->streams, s);
		for (size_t k = 0; k < s->n; k++) {
			free(s->told[k].text);
			free(s->told[k].line);
		}
		free(s->told);
		free(s->key);
		free(s);
	}
	HASH_ITER (hh, (*saw)->requests, r, next_request) {
		HASH_DEL((*saw)->requests, r);
		free(r);
	}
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

/* The events to compare. A call's stream ends with the last event of the call in either run. */
static size_t length(const struct stream *s, const struct stream *other)
{
	if (!s)
		return 0;
	if (!*s->call)
		return s->n;
	return MIN(s->n, MAX(s->own, other ? other->own : 0));
}

/* The simulation goes on for longer, so the real run may have ended before its last events. */
static bool is_due(const struct sim_saw *virtual, const struct sim_saw *real,
		   const struct told *simulated)
{
	const int64_t at_ns = simulated->at_ns - virtual->ready_ns;

	return at_ns + SIM_SAW_TOLERANCE_NS < real->end_ns - real->ready_ns;
}

/* The first of one stream, if it is earlier than what was found. */
static void compare(const struct sim_saw *virtual, const struct sim_saw *real,
		    const struct stream *a, const struct stream *b, struct difference *first)
{
	size_t n = length(a, b), m = length(b, a), i = 0;
	struct difference d = { .stream = a ? a : b };

	while (i < n && i < m && !strcmp(a->told[i].text, b->told[i].text))
		i++;
	d.at = i;
	d.a = i < n ? &a->told[i] : NULL;
	d.b = i < m ? &b->told[i] : NULL;
	if (!d.a && !d.b)
		return;
	if (!d.b && !is_due(virtual, real, d.a))
		return;
	d.at_ns = d.a ? d.a->at_ns - virtual->ready_ns : d.b->at_ns - real->ready_ns;
	if (!first->stream || d.at_ns < first->at_ns)
		*first = d;
}

char *sim_saw_differ(struct sim_saw *virtual, struct sim_saw *real)
{
	struct difference first = { .stream = NULL };
	char *text = NULL;

	for (const struct stream *a = virtual->streams; a; a = a->hh.next)
		compare(virtual, real, a, find(real, a->key), &first);
	for (const struct stream *b = real->streams; b; b = b->hh.next)
		if (!find(virtual, b->key))
			compare(virtual, real, NULL, b, &first);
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

	for (const struct stream *a = virtual->streams; a; a = a->hh.next) {
		const struct stream *b = find(first->real->saw, a->key);

		for (size_t i = 0; i < length(a, b) && i < length(b, a); i++)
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
