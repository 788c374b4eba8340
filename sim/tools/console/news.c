#include "sim/tools/console/news.h"

#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sim/base/json_text.h"
#include "sim/report/report.h"
#include "sim/state/calls.h"
#include "sim/tools/console/rows.h"

static const size_t batch_rows[ROWS_CLASSES] = {
	[ROWS_SIGNAL] = 40, [ROWS_DISPLAY] = 40, [ROWS_LINK] = 160,
	[ROWS_FAULT] = 160, [ROWS_ALARM] = 160,	 [ROWS_NOTICE] = 20,
};
static const size_t history_rows[ROWS_CLASSES] = {
	[ROWS_SIGNAL] = 2000, [ROWS_DISPLAY] = 200, [ROWS_LINK] = 500,
	[ROWS_FAULT] = 300,   [ROWS_ALARM] = 200,   [ROWS_NOTICE] = 100,
};

enum list { AT, PROVIDERS, LINKS, LISTS };
static const char *const list_names[LISTS] = { "at", "providers", "links" };

struct flow {
	struct {
		uint8_t from_node, to_node;
		uint16_t from_app, to_app;
	} key;
	unsigned signals;
	UT_hash_handle hh;
};

struct news {
	json_t *lists[LISTS];
	struct rows *batch, *history;
	json_t *connected, *connected_history;
	struct report_chart *chart;
	struct flow *flows;
	struct calls *calls;
	json_t *changed_calls; /* by their IDs */
	uint64_t lost;
	bool programs, any;
	void (*alarm)(void *arg, const struct sdl_record_entry *entry);
	void *alarm_arg;
};

static call_observer on_call;

struct news *news_new(void)
{
	struct news *n = checked_calloc(1, sizeof(*n));

	for (int i = 0; i < LISTS; i++)
		n->lists[i] = json_array();
	n->batch = rows_new(batch_rows);
	n->history = rows_new(history_rows);
	n->calls = calls_new(on_call, n);
	n->changed_calls = json_object();
	n->connected = json_object();
	n->connected_history = json_object();
	n->chart = report_chart_new();
	return n;
}

void news_alarms(struct news *n, void (*alarm)(void *arg, const struct sdl_record_entry *entry),
		 void *arg)
{
	n->alarm = alarm;
	n->alarm_arg = arg;
}

void news_reset(struct news *n)
{
	json_decref(news_tell(n, 0));
	rows_clear(n->history);
	json_object_clear(n->connected_history);
	calls_destroy(&n->calls);
	n->calls = calls_new(on_call, n);
	report_chart_destroy(&n->chart);
	n->chart = report_chart_new();
}

void news_destroy(struct news **news)
{
	struct news *n = *news;

	if (!n)
		return;
	news_reset(n);
	for (int i = 0; i < LISTS; i++)
		json_decref(n->lists[i]);
	rows_destroy(&n->batch);
	rows_destroy(&n->history);
	calls_destroy(&n->calls);
	json_decref(n->changed_calls);
	json_decref(n->connected);
	json_decref(n->connected_history);
	report_chart_destroy(&n->chart);
	free(n);
	*news = NULL;
}

/* ---- processes ----------------------------------------------------------------------------- */

static bool is_station(struct sdl_pid pid)
{
	return state_role_of(pid) == ROLE_STATION || state_role_of(pid) == ROLE_TRUNK_CALL;
}

/* The next element of a list. */
static void one_more(struct news *n, enum list list, json_t *element)
{
	json_array_append_new(n->lists[list], element);
	n->any = true;
}

static json_t *pid_json(struct sdl_pid p)
{
	return json_sprintf("%u,%u,%u,%u", p.node, p.app, p.type, (unsigned)p.inst);
}

/* A phone's other states are those of its station. */
static bool is_own_state(struct sdl_pid phone, uint16_t state)
{
	return state_phase_of(phone, state) == PHASE_PRESERVED ||
	       state_phase_of(phone, state) == PHASE_OFF;
}

/* Where a device is, or who a provider is: its process was named, changed its state, or went. */
static void on_process(struct news *n, const struct sdl_record_entry *e)
{
	const enum state_role role = state_role_of(e->to);
	const char *state = e->kind == SDL_REC_STOPPED ? NULL : "";

	if (!is_station(e->to) && role != ROLE_PHONE && role != ROLE_HANDLER)
		return;
	if (role == ROLE_PHONE && e->kind == SDL_REC_STATE && !is_own_state(e->to, e->state) &&
	    !is_own_state(e->to, e->number))
		return;
	if (e->kind == SDL_REC_STATE)
		state = state_name_of(e->to, e->state);
	one_more(n, role == ROLE_HANDLER ? PROVIDERS : AT,
		 json_pack("[o, o?, s?]", pid_json(e->to),
			   e->kind == SDL_REC_LABEL ? rows_payload(e) : NULL, state));
}

/* Of many changes to a call in one batch, the last one counts. */
static void on_call(void *arg, const struct call_event *event)
{
	struct news *n = arg;
	const struct call_party *p = event->party;
	const uint64_t gci = event->call->gci;
	json_t *call;

	if (!event->told || !is_station(p->process))
		return;
	call = json_pack(
		"[o, o, s, o, o, o]", pid_json(p->process), json_sprintf("%u|%u", p->node, p->id),
		p->state ? state_enum_name(&cti_call_state__descriptor, (int)p->state) : "",
		sim_json_text(p->line), sim_json_text(p->far),
		json_sprintf("%u|%u", (unsigned)(gci >> 32), (unsigned)gci));
	if (p->state == CTI_CALL_STATE__CONNECTED) {
		json_object_set(n->connected_history, p->device->name, call);
		json_object_set(n->connected, p->device->name, call);
	}
	json_object_set_new(n->changed_calls, json_string_value(json_array_get(call, 1)), call);
	n->any = true;
}

static void on_link(struct news *n, const struct sdl_record_entry *e)
{
	one_more(n, LINKS,
		 json_pack("[o, o, i, s]", rows_program(e->node, e->app),
			   rows_program(e->to.node, e->to.app), e->state != 0,
			   rows_link_reason(e)));
}

/* ---- rows ------------------------------------------------------------------------------------ */

static void keep(struct news *n, enum rows_class class, const struct sdl_record_entry *e)
{
	rows_add(n->batch, class, e);
	rows_add(n->history, class, e);
	n->any = true;
}

static void on_signal(struct news *n, const struct sdl_record_entry *e)
{
	struct flow *f, find;

	if (!news_shows(e))
		return;
	if (e->number == SIG_StationDisplayPromptStatus)
		keep(n, ROWS_DISPLAY, e);
	memset(&find, 0, sizeof(find));
	find.key.from_node = e->from.node;
	find.key.from_app = e->from.app;
	find.key.to_node = e->to.node;
	find.key.to_app = e->to.app;
	HASH_FIND(hh, n->flows, &find.key, sizeof(find.key), f);
	if (!f) {
		f = checked_calloc(1, sizeof(*f));
		f->key = find.key;
		HASH_ADD(hh, n->flows, key, sizeof(f->key), f);
	}
	f->signals++;
	keep(n, ROWS_SIGNAL, e);
}

/* "%UC_SDL-3-SDLLinkOOS: ...": those of severity 6 and 7 merely inform, and may be many. */
static void on_alarm(struct news *n, const struct sdl_record_entry *e)
{
	const char *dash = memchr(e->payload, '-', e->payload_len);

	if (n->alarm)
		n->alarm(n->alarm_arg, e);
	keep(n, dash && dash[1] >= '6' ? ROWS_NOTICE : ROWS_ALARM, e);
}

bool news_shows(const struct sdl_record_entry *e)
{
	/* A simulated outside peer records the same SIP messages as the CallManager. */
	if (e->from.app == SDL_APP_OUTSIDE || e->to.app == SDL_APP_OUTSIDE)
		return e->app == SDL_APP_CALLMANAGER &&
		       (e->kind == SDL_REC_IN || e->kind == SDL_REC_OUT ||
			e->kind == SDL_REC_LOST) &&
		       (e->number == SIG_SocketData || e->number == SIG_SocketSend);
	switch (e->kind) {
	case SDL_REC_IN: /* what the harness asks for is told as what was done */
		return !report_is_keepalive(e->number) && e->from.app != SDL_APP_HARNESS;
	case SDL_REC_LOST:
		return !report_is_keepalive(e->number);
	case SDL_REC_LINK:
	case SDL_REC_START:
	case SDL_REC_END:
	case SDL_REC_FAULT:
		return true;
	default:
		return false;
	}
}

void news_take(struct news *n, const struct sdl_record_entry *e)
{
	report_chart_add(n->chart, e);
	calls_follow(n->calls, e);
	switch (e->kind) {
	case SDL_REC_IN:
		on_signal(n, e);
		break;
	case SDL_REC_SIGNAL:
		if (e->number == SIG_Shown || e->number == SIG_MediaHeard)
			keep(n, ROWS_DISPLAY, e);
		break;
	case SDL_REC_OUT:
	case SDL_REC_LOST:
		if (news_shows(e))
			keep(n, ROWS_SIGNAL, e);
		break;
	case SDL_REC_STATE:
	case SDL_REC_LABEL:
	case SDL_REC_STOPPED:
		on_process(n, e);
		break;
	case SDL_REC_LINK:
		on_link(n, e);
		keep(n, ROWS_LINK, e);
		break;
	case SDL_REC_ALARM:
		on_alarm(n, e);
		break;
	case SDL_REC_START:
	case SDL_REC_END:
	case SDL_REC_FAULT:
		n->programs = true;
		keep(n, ROWS_FAULT, e);
		break;
	default:
		break;
	}
}

void news_lose(struct news *n, uint64_t bytes)
{
	if (bytes)
		report_chart_lose(n->chart);
	n->lost += bytes;
	n->any = n->any || bytes;
}

/* ---- telling ---------------------------------------------------------------------------------- */

static json_t *take_flows(struct news *n)
{
	json_t *list = json_array();
	struct flow *f, *next;

	HASH_ITER (hh, n->flows, f, next) {
		json_array_append_new(list,
				      json_pack("[o, o, I]",
						rows_program(f->key.from_node, f->key.from_app),
						rows_program(f->key.to_node, f->key.to_app),
						(json_int_t)f->signals));
		HASH_DEL(n->flows, f);
		free(f);
	}
	return list;
}

static json_t *take_calls(struct news *n)
{
	json_t *list = json_array();
	const char *id;
	json_t *call;

	json_object_foreach(n->changed_calls, id, call) json_array_append(list, call);
	json_object_clear(n->changed_calls);
	return list;
}

/* Takes the value. */
static void set_unless_empty(json_t *batch, const char *key, json_t *value)
{
	if (json_array_size(value) || json_object_size(value))
		json_object_set(batch, key, value);
	json_decref(value);
}

json_t *news_tell(struct news *n, int64_t now_ns)
{
	json_t *batch;

	if (!n->any)
		return NULL;
	batch = json_pack("{s:o, s:I, s:I}", "now", rows_ms(now_ns), "lost", (json_int_t)n->lost,
			  "more", (json_int_t)rows_dropped(n->batch));
	json_object_set_new(batch, "omitted", rows_omitted(n->batch));
	set_unless_empty(batch, "n", take_flows(n));
	set_unless_empty(batch, "rows", rows_json(n->batch));
	for (int i = 0; i < LISTS; i++) {
		set_unless_empty(batch, list_names[i], n->lists[i]);
		n->lists[i] = json_array();
	}
	set_unless_empty(batch, "calls", take_calls(n));
	set_unless_empty(batch, "connected", n->connected);
	n->connected = json_object();
	if (n->programs)
		json_object_set_new(batch, "programs", json_true());
	rows_clear(n->batch);
	n->lost = 0;
	n->programs = n->any = false;
	return batch;
}

json_t *news_history(const struct news *n)
{
	return json_pack("{s:o, s:I, s:o, s:o}", "rows", rows_json(n->history), "more",
			 (json_int_t)rows_dropped(n->history), "connected",
			 json_copy(n->connected_history), "omitted", rows_omitted(n->history));
}

struct report_chart *news_chart(const struct news *n)
{
	return n->chart;
}
