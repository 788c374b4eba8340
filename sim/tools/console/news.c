#include "sim/tools/console/news.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/host/process_types.h"
#include "sim/media/media.h"
#include "sim/report/report.h"

#define ROWS_MAX   40 /* of a batch that are told one by one */
#define TEXT_SIZE  300
#define ALARMS_MAX 20 /* of a batch that merely inform */

enum list { AT, PROVIDERS, LINKS, LISTS };
static const char *const list_names[LISTS] = { "at", "providers", "links" };

/* A row of the ladder; signals are copied and only read when they are told. */
struct row {
	int64_t time_ns;
	uint64_t order;
	struct sdl_record_entry *entry;
};

struct flow {
	struct {
		uint8_t from_node, to_node;
		uint16_t from_app, to_app;
	} key;
	unsigned signals;
	UT_hash_handle hh;
};

/* The last that a device was told of a call. */
struct told_call {
	uint64_t key; /* node and ci */
	struct sdl_record_entry *entry;
	UT_hash_handle hh;
};

/* What a process type is to the picture. */
enum part { PART_UNKNOWN, PART_NONE, PART_STATION, PART_PHONE, PART_PROVIDER };

struct news {
	struct {
		char *text;
		size_t size;
		FILE *f;
		size_t n;
	} lists[LISTS];
	struct row signals[ROWS_MAX], shown[ROWS_MAX], others[ROWS_MAX * 4];
	size_t signals_n, shown_n, others_n; /* counts all; the rings keep the last ones */
	uint64_t order;
	struct flow *flows;
	struct told_call *calls;
	uint64_t lost;
	unsigned informing;
	bool programs, any;
	void (*alarm)(void *arg, const struct sdl_record_entry *entry);
	void *alarm_arg;
	/* The tables of types are asked once for each. */
	struct known {
		const struct sdl_type *type;
		uint8_t part;
	} types[3][256];
};

static void *must(void *p)
{
	if (!p)
		abort();
	return p;
}

struct news *news_new(void)
{
	return must(calloc(1, sizeof(struct news)));
}

void news_alarms(struct news *n, void (*alarm)(void *arg, const struct sdl_record_entry *entry),
		 void *arg)
{
	n->alarm = alarm;
	n->alarm_arg = arg;
}

static void forget_rows(struct row *rows, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(rows[i].entry);
		rows[i].entry = NULL;
	}
}

static void put_calls(struct news *n, FILE *f);

static void forget_flows(struct news *n)
{
	struct flow *f, *next;

	HASH_ITER (hh, n->flows, f, next) {
		HASH_DEL(n->flows, f);
		free(f);
	}
}

void news_destroy(struct news **news)
{
	struct news *n = *news;

	if (!n)
		return;
	forget_rows(n->signals, ROWS_MAX);
	forget_rows(n->shown, ROWS_MAX);
	forget_rows(n->others, ROWS_MAX * 4);
	forget_flows(n);
	put_calls(n, NULL);
	for (int i = 0; i < LISTS; i++)
		if (n->lists[i].f) {
			fclose(n->lists[i].f);
			free(n->lists[i].text);
		}
	free(n);
	*news = NULL;
}

/* ---- processes ----------------------------------------------------------------------------- */

static const struct known *known(struct news *n, struct sdl_pid pid)
{
	int program = pid.app == SDL_APP_CALLMANAGER  ? 0
		      : pid.app == SDL_APP_CTIMANAGER ? 1
		      : pid.app == SDL_APP_PHONES     ? 2
						      : -1;
	struct known *k;

	if (program < 0)
		return NULL;
	k = &n->types[program][pid.type];
	if (k->part)
		return k;
	k->type = sim_type_of(NULL, pid.app, pid.type);
	k->part = PART_NONE;
	if (k->type &&
	    (!strcmp(k->type->name, "StationD") || !strcmp(k->type->name, "SIPStationD") ||
	     !strcmp(k->type->name, "CTIStationD")))
		k->part = PART_STATION;
	else if (k->type &&
		 (!strcmp(k->type->name, "SccpPhone") || !strcmp(k->type->name, "SipPhone")))
		k->part = PART_PHONE;
	else if (k->type && !strcmp(k->type->name, "CTIHandler"))
		k->part = PART_PROVIDER;
	return k;
}

/* The next element of a list. */
static FILE *one_more(struct news *n, enum list list)
{
	if (!n->lists[list].f)
		n->lists[list].f = must(open_memstream(&n->lists[list].text, &n->lists[list].size));
	if (n->lists[list].n++)
		putc(',', n->lists[list].f);
	n->any = true;
	return n->lists[list].f;
}

static void put_pid(FILE *f, struct sdl_pid p)
{
	fprintf(f, "\"%u,%u,%u,%u\"", p.node, p.app, p.type, (unsigned)p.inst);
}

static void put_text_n(FILE *f, const void *bytes, size_t n)
{
	char text[TEXT_SIZE];

	snprintf(text, sizeof(text), "%.*s", (int)(n < sizeof(text) ? n : sizeof(text) - 1),
		 (const char *)bytes);
	report_json_text(f, text);
}

/* A phone's other states are those of its station. */
static bool is_preserved(const struct known *k, uint16_t state)
{
	return state < k->type->states_n && !strcmp(k->type->states[state].name, "preserved");
}

/* Where a device is, or who a provider is: its process was named, changed its state, or went. */
static void on_process(struct news *n, const struct sdl_record_entry *e)
{
	const struct known *k = known(n, e->to);
	FILE *f;

	if (!k || k->part < PART_STATION)
		return;
	if (k->part == PART_PHONE && e->kind == SDL_REC_STATE && !is_preserved(k, e->state) &&
	    !is_preserved(k, e->number))
		return;
	f = one_more(n, k->part == PART_PROVIDER ? PROVIDERS : AT);
	putc('[', f);
	put_pid(f, e->to);
	putc(',', f);
	if (e->kind == SDL_REC_LABEL)
		put_text_n(f, e->payload, e->payload_len);
	else
		fputs("null", f);
	putc(',', f);
	if (e->kind == SDL_REC_STATE && e->state < k->type->states_n)
		report_json_text(f, k->type->states[e->state].name);
	else if (e->kind == SDL_REC_STOPPED)
		fputs("null", f);
	else
		fputs("\"\"", f);
	putc(']', f);
}

/* Many of a call may come at once: the last one counts, and only that is read. */
static void on_call(struct news *n, const struct sdl_record_entry *e)
{
	const struct known *k = known(n, e->to);
	ProtobufCMessage *m;
	struct told_call *c;
	uint64_t key;

	if (!k || k->part != PART_STATION)
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (!m)
		return;
	key = (uint64_t)e->to.node << 32 | ((const CcCallInd *)m)->call->ci;
	sdl_fields_free(&m);
	HASH_FIND(hh, n->calls, &key, sizeof(key), c);
	if (!c) {
		c = must(calloc(1, sizeof(*c)));
		c->key = key;
		HASH_ADD(hh, n->calls, key, sizeof(c->key), c);
	}
	c->entry = must(realloc(c->entry, e->len));
	memcpy(c->entry, e, e->len);
	n->any = true;
}

static void put_call(FILE *f, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const CcCallInd *ind = (const CcCallInd *)m;
	const CtiCallNotify *c = ind->call;
	const ProtobufCEnumValue *state =
		protobuf_c_enum_descriptor_get_value(&cti_call_state__descriptor, (int)c->state);
	bool over = ind->kind == CALL_IND_KIND__CALL_CLOSED || c->state == CTI_CALL_STATE__IDLE;

	putc('[', f);
	put_pid(f, e->to);
	fprintf(f, ",\"%u|%u\",", e->to.node, c->ci);
	report_json_text(f, over || !state ? "" : state->name);
	putc(',', f);
	report_json_text(f, c->dn);
	putc(',', f);
	report_json_text(f, c->outgoing ? c->called : c->calling);
	putc(']', f);
	sdl_fields_free(&m);
}

static void on_link(struct news *n, const struct sdl_record_entry *e)
{
	const ProtobufCEnumValue *why =
		protobuf_c_enum_descriptor_get_value(&link_reason__descriptor, e->number);
	FILE *f = one_more(n, LINKS);

	fprintf(f, "[\"%u,%u\",\"%u,%u\",%d,", e->node, e->app, e->to.node, e->to.app,
		e->state ? 1 : 0);
	report_json_text(f, !e->state && why && e->number ? why->name : "");
	putc(']', f);
}

/* ---- rows ------------------------------------------------------------------------------------ */

static void keep(struct news *n, struct row *rows, size_t max, size_t *count,
		 const struct sdl_record_entry *e)
{
	struct row *r = &rows[(*count)++ % max];

	r->entry = must(realloc(r->entry, e->len));
	memcpy(r->entry, e, e->len);
	r->time_ns = e->time_ns;
	r->order = n->order++;
	n->any = true;
}

static void on_signal(struct news *n, const struct sdl_record_entry *e)
{
	struct flow *f, find;

	if (!news_shows(e))
		return;
	if (e->number == SIG_StationDisplayPromptStatus)
		keep(n, n->shown, ROWS_MAX, &n->shown_n, e);
	memset(&find, 0, sizeof(find));
	find.key.from_node = e->from.node;
	find.key.from_app = e->from.app;
	find.key.to_node = e->to.node;
	find.key.to_app = e->to.app;
	HASH_FIND(hh, n->flows, &find.key, sizeof(find.key), f);
	if (!f) {
		f = must(calloc(1, sizeof(*f)));
		f->key = find.key;
		HASH_ADD(hh, n->flows, key, sizeof(f->key), f);
	}
	f->signals++;
	keep(n, n->signals, ROWS_MAX, &n->signals_n, e);
}

/* "%UC_SDL-3-SDLLinkOOS: ...": those of severity 6 and 7 merely inform, and may be many. */
static void on_alarm(struct news *n, const struct sdl_record_entry *e)
{
	const char *dash = memchr(e->payload, '-', e->payload_len);

	if (n->alarm)
		n->alarm(n->alarm_arg, e);
	if (dash && dash[1] >= '6' && n->informing++ >= ALARMS_MAX)
		return;
	keep(n, n->others, ROWS_MAX * 4, &n->others_n, e);
}

bool news_shows(const struct sdl_record_entry *e)
{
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
	switch (e->kind) {
	case SDL_REC_IN:
		on_signal(n, e);
		break;
	case SDL_REC_SIGNAL:
		if (e->number == SIG_CcCallInd)
			on_call(n, e);
		else if (e->number == SIG_Shown || e->number == SIG_MediaHeard)
			keep(n, n->shown, ROWS_MAX, &n->shown_n, e);
		break;
	case SDL_REC_LOST:
		if (news_shows(e))
			keep(n, n->signals, ROWS_MAX, &n->signals_n, e);
		break;
	case SDL_REC_STATE:
	case SDL_REC_LABEL:
	case SDL_REC_STOPPED:
		on_process(n, e);
		break;
	case SDL_REC_LINK:
		on_link(n, e);
		keep(n, n->others, ROWS_MAX * 4, &n->others_n, e);
		break;
	case SDL_REC_ALARM:
		on_alarm(n, e);
		break;
	case SDL_REC_START:
	case SDL_REC_END:
	case SDL_REC_FAULT:
		n->programs = true;
		keep(n, n->others, ROWS_MAX * 4, &n->others_n, e);
		break;
	default:
		break;
	}
}

void news_lose(struct news *n, uint64_t bytes)
{
	n->lost += bytes;
	n->any = n->any || bytes;
}

/* ---- telling ---------------------------------------------------------------------------------- */

static int by_time(const void *a, const void *b)
{
	const struct row *x = *(struct row *const *)a;
	const struct row *y = *(struct row *const *)b;

	if (x->time_ns != y->time_ns)
		return x->time_ns < y->time_ns ? -1 : 1;
	return x->order < y->order ? -1 : 1;
}

static const char *kind_name(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_IN	  ? "signal"
	       : e->kind == SDL_REC_LOST  ? "unsent"
	       : e->kind == SDL_REC_LINK  ? "link"
	       : e->kind == SDL_REC_ALARM ? "alarm"
	       : e->kind == SDL_REC_FAULT ? "fault"
					  : "program";
}

static void put_signal(FILE *f, const struct sdl_record_entry *e)
{
	const struct signal_def *def = signal_def(e->number);
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	char text[TEXT_SIZE] = "";

	fprintf(f, "\"%u,%u\",\"%u,%u\",", e->from.node, e->from.app, e->to.node, e->to.app);
	report_json_text(f, def ? def->name : "?");
	putc(',', f);
	put_text_n(f, e->tag.device, strnlen(e->tag.device, sizeof(e->tag.device)));
	putc(',', f);
	if (m) {
		sdl_fields_print(m, text, sizeof(text));
		sdl_fields_free(&m);
	}
	report_json_text(f, text);
}

/* What a phone's display says, or its user hears; what an application shows its own. */
static void put_shown(FILE *f, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const char *device = "", *text = "", *agent = "";
	char words[SIM_TEXT_MAX + 50];

	if (m && e->number == SIG_Shown) {
		text = ((Shown *)m)->text;
		agent = ((Shown *)m)->to ? ((Shown *)m)->to : "";
		snprintf(words, sizeof(words), "%s sees: %s", agent, text);
		text = *agent ? words : text;
	} else if (m && e->number == SIG_MediaHeard) {
		const MediaStreamEvent *heard = (const MediaStreamEvent *)m;

		device = e->app == SDL_APP_PHONES && heard->device ? heard->device : "";
		snprintf(words, sizeof(words), "hears: %s", heard->said ? heard->said : "");
		text = words;
	} else if (m) {
		device = e->tag.device;
		text = ((StationDisplayPrompt *)m)->text;
	}
	fprintf(f, "\"%u,%u\",\"\",", e->node, e->app);
	report_json_text(f, agent);
	putc(',', f);
	put_text_n(f, device, strnlen(device, sizeof(e->tag.device)));
	putc(',', f);
	report_json_text(f, text);
	sdl_fields_free(&m);
}

static void put_other(FILE *f, const struct sdl_record_entry *e)
{
	const ProtobufCEnumValue *why;

	fprintf(f, "\"%u,%u\",", e->node, e->app);
	if (e->kind == SDL_REC_LINK) {
		why = protobuf_c_enum_descriptor_get_value(&link_reason__descriptor, e->number);
		fprintf(f, "\"%u,%u\",\"%s\",\"\",", e->to.node, e->to.app,
			e->state ? "SDLLinkISV" : "SDLLinkOOS");
		report_json_text(f, !e->state && why && e->number ? why->name : "");
	} else if (e->kind == SDL_REC_START || e->kind == SDL_REC_END) {
		fprintf(f, "\"\",\"%s\",\"\",\"\"", e->kind == SDL_REC_START ? "starts" : "ends");
	} else {
		fputs("\"\",\"\",\"\",", f);
		put_text_n(f, e->payload, e->payload_len);
	}
}

static void put_rows(struct news *n, FILE *f)
{
	struct row *all[ROWS_MAX * 6];
	size_t count = 0;

	for (size_t i = 0; i < n->signals_n && i < ROWS_MAX; i++)
		all[count++] = &n->signals[i];
	for (size_t i = 0; i < n->shown_n && i < ROWS_MAX; i++)
		all[count++] = &n->shown[i];
	for (size_t i = 0; i < n->others_n && i < ROWS_MAX * 4; i++)
		all[count++] = &n->others[i];
	if (!count)
		return;
	qsort(all, count, sizeof(all[0]), by_time);
	fputs(",\"rows\":[", f);
	for (size_t i = 0; i < count; i++) {
		const struct sdl_record_entry *e = all[i]->entry;
		bool shown = all[i] >= n->shown && all[i] < n->shown + ROWS_MAX;

		fprintf(f, "%s[%.3f,\"%s\",", i ? "," : "", (double)e->time_ns / 1e6,
			shown ? "shown" : kind_name(e));
		if (shown)
			put_shown(f, e);
		else if (e->kind == SDL_REC_IN || e->kind == SDL_REC_LOST)
			put_signal(f, e);
		else
			put_other(f, e);
		putc(']', f);
	}
	putc(']', f);
}

static void put_flows(struct news *n, FILE *f)
{
	const char *comma = "";

	if (!n->flows)
		return;
	fputs(",\"n\":[", f);
	for (const struct flow *w = n->flows; w; w = w->hh.next, comma = ",")
		fprintf(f, "%s[\"%u,%u\",\"%u,%u\",%u]", comma, w->key.from_node, w->key.from_app,
			w->key.to_node, w->key.to_app, w->signals);
	putc(']', f);
}

static void put_calls(struct news *n, FILE *f)
{
	struct told_call *c, *next;
	const char *before = ",\"calls\":[";

	HASH_ITER (hh, n->calls, c, next) {
		if (f) {
			fputs(before, f);
			put_call(f, c->entry);
			before = ",";
		}
		HASH_DEL(n->calls, c);
		free(c->entry);
		free(c);
	}
	if (f && *before == ',' && !before[1])
		putc(']', f);
}

char *news_tell(struct news *n, int64_t now_ns)
{
	char *text = NULL;
	size_t size;
	FILE *f;

	if (!n->any)
		return NULL;
	f = must(open_memstream(&text, &size));
	fprintf(f, "{\"now\":%.1f,\"lost\":%" PRIu64 ",\"more\":%zu", (double)now_ns / 1e6, n->lost,
		n->signals_n > ROWS_MAX ? n->signals_n - ROWS_MAX : (size_t)0);
	put_flows(n, f);
	put_rows(n, f);
	for (int i = 0; i < LISTS; i++) {
		if (!n->lists[i].f)
			continue;
		fclose(n->lists[i].f);
		fprintf(f, ",\"%s\":[%s]", list_names[i], n->lists[i].text);
		free(n->lists[i].text);
		memset(&n->lists[i], 0, sizeof(n->lists[i]));
	}
	put_calls(n, f);
	fprintf(f, "%s}", n->programs ? ",\"programs\":true" : "");
	fclose(f);
	forget_flows(n);
	n->signals_n = n->shown_n = n->others_n = n->informing = 0;
	n->lost = 0;
	n->programs = n->any = false;
	return text;
}
