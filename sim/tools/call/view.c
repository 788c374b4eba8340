#include "sim/tools/call/call.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <uthash.h>

#include "common/base/checked.h"
#include "common/base/cause.h"
#include "common/msg/messages.h"
#include "sdl/real.h"
#include "sdl/view/fields.h"
#include "sim/host/process_types.h"
#include "sim/host/run_dir.h"
#include "sim/state/calls.h"

#define LINE_SIZE 300
#define DAY_NS	  INT64_C(86400000000000)

/* The record of one CallManager program, or of the phones. */
struct source {
	char *name;
	struct sdl_record *record;
	struct sdl_record_cursor cursor;
	uint64_t shown_from; /* what came before we looked is not shown */
	UT_hash_handle hh;
};

/* A phone's process and its device. */
struct phone_name {
	struct sdl_pid pid;
	char device[20];
	UT_hash_handle hh;
};

/* A line that waits for those of other records that are older. */
struct shown {
	int64_t time_ns;
	size_t order;
	char *text;
};

struct call_view {
	char dir[SIM_RUN_DIR_SIZE];
	int64_t day_ns;
	struct source *sources;
	struct calls *calls;
	struct cluster_state *nodes; /* only for their names */
	struct phone_name *phones;
	struct shown *shown;
	size_t shown_n;
};

/* ---- records ---------------------------------------------------------------------------- */

static bool is_looked_at(const char *name)
{
	size_t length;
	const uint16_t app = sdl_real_record_app(name, &length);

	return app == SDL_APP_CALLMANAGER || app == SDL_APP_PHONES;
}

static void drop_source(struct call_view *v, struct source *s)
{
	HASH_DEL(v->sources, s);
	sdl_record_destroy(&s->record);
	free(s->name);
	free(s);
}

/* Programs come; of one that was there at the beginning only what comes now is shown. The phones
 * say at their beginning who they are. */
static void look_for_records(struct call_view *v, bool from_end)
{
	DIR *d = opendir(v->dir);
	struct dirent *e;

	while (d && (e = readdir(d))) {
		char path[SIM_RUN_DIR_SIZE + 300];
		struct source *s;
		size_t length;

		HASH_FIND_STR(v->sources, e->d_name, s);
		if (s || !is_looked_at(e->d_name))
			continue;
		snprintf(path, sizeof(path), "%s/%s", v->dir, e->d_name);
		s = checked_calloc(1, sizeof(*s));
		s->record = sdl_record_attach(path);
		if (!s->record) {
			free(s);
			continue;
		}
		s->name = checked_strdup(e->d_name);
		if (from_end)
			s->shown_from = sdl_record_head(s->record);
		if (sdl_real_record_app(s->name, &length) == SDL_APP_CALLMANAGER) {
			const struct sdl_record_entry *first =
				sdl_record_next(s->record, &s->cursor);

			snprintf(path, sizeof(path), "%.*s", (int)length, s->name);
			if (first)
				state_program_add(v->nodes, first->node, first->app, path);
			s->cursor = (struct sdl_record_cursor){ .at = s->shown_from };
		}
		HASH_ADD_KEYPTR(hh, v->sources, s->name, strlen(s->name), s);
	}
	if (d)
		closedir(d);
}

/* ---- lines ------------------------------------------------------------------------------ */

static void show(struct call_view *v, int64_t time_ns, const char *who, const char *what)
{
	int64_t ms = (v->day_ns + time_ns) % DAY_NS / 1000000;
	char text[LINE_SIZE];

	snprintf(text, sizeof(text), "%02d:%02d:%02d.%03d  %s  %s", (int)(ms / 3600000),
		 (int)(ms / 60000 % 60), (int)(ms / 1000 % 60), (int)(ms % 1000), who, what);
	for (size_t n = strlen(text); n && text[n - 1] == ' '; n--)
		text[n - 1] = '\0';
	v->shown = checked_realloc(v->shown, (v->shown_n + 1) * sizeof(*v->shown));
	v->shown[v->shown_n] = (struct shown){ .time_ns = time_ns,
					       .order = v->shown_n,
					       .text = checked_strdup(text) };
	v->shown_n++;
}

static const char *enum_name(const ProtobufCEnumDescriptor *set, int number)
{
	const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value(set, number);

	return value ? value->name : "?";
}

static const char *text_of(const char *text)
{
	return text ? text : "";
}

/* The other party, how the call came about, and why it ends. */
static void describe(const CtiCallNotify *call, bool with_parties, char *to, size_t size)
{
	const char *other = text_of(call->outgoing ? call->called : call->calling);
	const char *first = text_of(call->original_called);
	size_t n = 0;

	to[0] = '\0';
	if (with_parties && *other)
		n += (size_t)snprintf(to + n, size - n, "  %s %s", call->outgoing ? "to" : "from",
				      other);
	if (with_parties && *first && strcmp(first, text_of(call->called)) != 0 && n < size)
		n += (size_t)snprintf(to + n, size - n, "  originally called %s", first);
	if (call->has_reason && call->reason != FEATURE_REASON__NORMAL &&
	    call->reason != FEATURE_REASON__REASON_NONE && n < size)
		n += (size_t)snprintf(to + n, size - n, "  %s",
				      enum_name(&feature_reason__descriptor, (int)call->reason));
	if (call->has_cause && call->cause && n < size)
		snprintf(to + n, size - n, "  %s", cause_name(CAUSE_CALL, (int)call->cause));
}

static void on_party(struct call_view *v, const struct call_event *event, const char *who)
{
	const CcMediaSend *to = event->stream;
	const CallIndKind kind = event->told ? event->told->kind : CALL_IND_KIND__CALL_STATE;
	const struct call_party *p = event->party;
	char what[LINE_SIZE + 64], more[LINE_SIZE];

	if (to) {
		snprintf(what, sizeof(what), "  streams to %u.%u.%u.%u:%u", to->ip >> 24,
			 to->ip >> 16 & 255, to->ip >> 8 & 255, to->ip & 255, to->port);
	} else if (!event->told) {
		snprintf(what, sizeof(what), "  stops streaming");
	} else {
		describe(event->told->call, p->state != CTI_CALL_STATE__IDLE, more, sizeof(more));
		snprintf(what, sizeof(what), "%-12.60s%s",
			 kind == CALL_IND_KIND__CALL_PARTY
				 ? "(parties)"
				 : enum_name(&cti_call_state__descriptor, (int)p->state),
			 more);
	}
	if (event->told ? kind == CALL_IND_KIND__CALL_PARTY ||
				  (kind != CALL_IND_KIND__CALL_CLOSED && event->before != p->state)
			: p->presence != PARTY_CLOSED)
		show(v, v->calls->now_ns, who, what);
}

/* Shows each change of a party, and each obstacle that a call meets. */
static void on_call(void *arg, const struct call_event *event)
{
	struct call_view *v = arg;
	const struct call_party *p = event->party;
	char who[80], what[LINE_SIZE];
	struct sdl_text text = sdl_text_in(what, sizeof(what));

	snprintf(who, sizeof(who), "%-6.50s %-15.20s", p ? p->line : "", p ? p->device->name : "");
	if (event->kind == CALL_PARTY_CHANGES)
		on_party(v, event, who);
	if (event->kind != CALL_STEP || event->call->trial || !call_step_is_obstacle(event->step))
		return;
	call_step_text(&(struct call_names){ .state = v->nodes }, event->call, event->step, &text);
	if (*what)
		show(v, v->calls->now_ns, who, what);
}

static void on_label(struct call_view *v, const struct sdl_record_entry *e)
{
	struct phone_name *p;

	HASH_FIND(hh, v->phones, &e->to, sizeof(e->to), p);
	if (!p) {
		p = checked_calloc(1, sizeof(*p));
		p->pid = e->to;
		HASH_ADD(hh, v->phones, pid, sizeof(p->pid), p);
	}
	snprintf(p->device, sizeof(p->device), "%.*s", (int)e->payload_len,
		 (const char *)e->payload);
}

/* Of no call: at which number it is parked, why a key does nothing. */
static void on_prompt(struct call_view *v, const struct sdl_record_entry *e,
		      const StationDisplayPrompt *prompt)
{
	const struct phone_name *p;
	char who[80], what[LINE_SIZE];

	if (!*prompt->text)
		return;
	HASH_FIND(hh, v->phones, &e->to, sizeof(e->to), p);
	snprintf(who, sizeof(who), "%-6s %-15s", "", p ? p->device : "a phone");
	snprintf(what, sizeof(what), "  shows \"%.200s\"", prompt->text);
	show(v, e->time_ns, who, what);
}

/* An application speaks to a caller. */
static void on_words(struct call_view *v, const struct sdl_record_entry *e,
		     const MediaStreamEvent *heard)
{
	char who[80], what[LINE_SIZE];

	snprintf(who, sizeof(who), "%-6s %-15.50s", "", text_of(heard->device));
	snprintf(what, sizeof(what), "  hears \"%.200s\"", text_of(heard->said));
	show(v, e->time_ns, who, what);
}

/* What an agent reads of his caller. */
static void on_shown(struct call_view *v, const struct sdl_record_entry *e, const Shown *shown)
{
	char who[80], what[LINE_SIZE];

	if (!shown->to)
		return;
	snprintf(who, sizeof(who), "%-6.50s %-15s", shown->to, "");
	snprintf(what, sizeof(what), "  sees \"%.200s\"", shown->text);
	show(v, e->time_ns, who, what);
}

static void look_at(struct call_view *v, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	calls_follow(v->calls, e);
	if ((e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN) ||
	    (e->number != SIG_MediaHeard && e->number != SIG_Shown &&
	     e->number != SIG_StationDisplayPromptStatus))
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (!m)
		return;
	if (e->number == SIG_StationDisplayPromptStatus)
		on_prompt(v, e, (const StationDisplayPrompt *)m);
	else if (e->number == SIG_MediaHeard)
		on_words(v, e, (const MediaStreamEvent *)m);
	else
		on_shown(v, e, (const Shown *)m);
	sdl_fields_free(&m);
}

static void read_source(struct call_view *v, struct source *s)
{
	const struct sdl_record_entry *e;

	for (uint64_t at = s->cursor.at; (e = sdl_record_next(s->record, &s->cursor));
	     at = s->cursor.at) {
		if (s->cursor.lost && at + s->cursor.lost > s->shown_from)
			show(v, e->time_ns, s->name, "has wrapped; some changes may be missing");
		s->cursor.lost = 0;
		if (e->kind == SDL_REC_LABEL && e->app == SDL_APP_PHONES)
			on_label(v, e);
		else if (s->cursor.at > s->shown_from)
			look_at(v, e);
	}
}

/* ---- what is asked of it ---------------------------------------------------------------- */

struct call_view *call_view_new(const char *dir)
{
	struct call_view *v = checked_calloc(1, sizeof(*v));

	snprintf(v->dir, sizeof(v->dir), "%s", dir);
	v->day_ns = sim_record_day_ns();
	v->calls = calls_new(on_call, v);
	v->nodes = state_new(NULL);
	look_for_records(v, true);
	return v;
}

void call_view_destroy(struct call_view **view)
{
	struct call_view *v = *view;
	struct source *s, *next;

	HASH_ITER (hh, v->sources, s, next)
		drop_source(v, s);
	calls_destroy(&v->calls);
	state_destroy(&v->nodes);
	while (v->phones) {
		struct phone_name *p = v->phones;

		HASH_DEL(v->phones, p);
		free(p);
	}
	free(v);
	*view = NULL;
}

static int by_time(const void *a, const void *b)
{
	const struct shown *x = a;
	const struct shown *y = b;

	if (x->time_ns != y->time_ns)
		return x->time_ns < y->time_ns ? -1 : 1;
	return x->order < y->order ? -1 : 1;
}

size_t call_view_read(struct call_view *view, void (*print)(void *arg, const char *line), void *arg)
{
	struct source *s, *next;
	size_t n;

	look_for_records(view, false);
	HASH_ITER (hh, view->sources, s, next) {
		read_source(view, s);
		if (!sim_run_dir_has(view->dir, s->name))
			drop_source(view, s);
	}
	if (view->shown_n > 1)
		qsort(view->shown, view->shown_n, sizeof(*view->shown), by_time);
	for (size_t i = 0; i < view->shown_n; i++) {
		print(arg, view->shown[i].text);
		free(view->shown[i].text);
	}
	n = view->shown_n;
	free(view->shown);
	view->shown = NULL;
	view->shown_n = 0;
	return n;
}
