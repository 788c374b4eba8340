#include "sdl/view/trace.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "common/log/pattern_note.h"
#include "common/msg/messages.h"
#include "sdl/view/call_id.h"
#include "sdl/view/digit_analysis.h"
#include "sdl/view/fields.h"
#include "sdl/view/sip_traffic.h"
#include "sdl/view/text.h"

#define NS_PER_MS  1000000
#define NS_PER_DAY (INT64_C(86400) * 1000000000)

/* Where the columns begin: signal 38 wide, state 31, processes 33, tag 40. */
enum { STATE_AT = 77, TO_AT = 109, FROM_AT = 143, TAG_AT = 177, DATA_AT = 218 };

/* The signal that a program is at: its texts are numbered under it. */
struct place {
	uint8_t node;
	uint16_t app;
	uint64_t seq;
	unsigned sub;
};

struct sdl_trace {
	struct sdl_trace_options options;
	struct place *places;
	size_t places_n;
	struct sdl_call_ids *calls;
	struct sdl_analysis *analysis;
	struct sdl_sip_traffic *traffic;
	unsigned sip_messages;
	/* Of the current entry: */
	const struct sdl_record_entry *entry;
	ProtobufCMessage *message;
	struct sdl_call_id call;
	char *more; /* the lines that follow its own, each with its zero */
	size_t more_size, more_at;
};

struct sdl_trace *sdl_trace_new(const struct sdl_trace_options *options)
{
	struct sdl_trace *trace = calloc(1, sizeof(*trace));

	if (!trace)
		abort();
	trace->options = *options;
	trace->calls = sdl_call_ids_new(&trace->options);
	trace->analysis = sdl_analysis_new();
	return trace;
}

void sdl_trace_destroy(struct sdl_trace **trace)
{
	if (!*trace)
		return;
	sdl_call_ids_destroy(&(*trace)->calls);
	sdl_analysis_destroy(&(*trace)->analysis);
	sdl_sip_traffic_free(&(*trace)->traffic);
	free((*trace)->more);
	free((*trace)->places);
	free(*trace);
	*trace = NULL;
}

static struct place *place_of(struct sdl_trace *trace, const struct sdl_record_entry *e)
{
	for (size_t i = 0; i < trace->places_n; i++)
		if (trace->places[i].node == e->node && trace->places[i].app == e->app)
			return &trace->places[i];
	trace->places = realloc(trace->places, (trace->places_n + 1) * sizeof(*trace->places));
	if (!trace->places)
		abort();
	trace->places[trace->places_n] = (struct place){ .node = e->node, .app = e->app };
	return &trace->places[trace->places_n++];
}

/* ---- columns ------------------------------------------------------------------------------- */
static const struct sdl_type *type_of(const struct sdl_trace *trace, struct sdl_pid pid)
{
	if (pid.type == 0 || !trace->options.type)
		return NULL;
	return trace->options.type(trace->options.arg, pid.app, pid.type);
}

static const char *name_of(const struct sdl_trace *trace, struct sdl_pid pid)
{
	const struct sdl_type *type = type_of(trace, pid);

	if (pid.app == SDL_APP_HARNESS)
		return "Harness";
	if (pid.app == SDL_APP_OUTSIDE)
		return "Socket";
	return type ? type->name : "UnknownProcessName";
}

static void put_process(struct sdl_text *t, const char *name, struct sdl_pid pid)
{
	sdl_text_put(t, "%s(%u,%u,%u,%u)", name, (unsigned)pid.node, (unsigned)pid.app,
		     (unsigned)pid.type, (unsigned)pid.inst);
}

static void column(struct sdl_text *t, size_t at)
{
	sdl_text_pad(t, at - 1);
	sdl_text_put(t, "|");
}

/* "seq.sub |time |Type     |" */
static void put_head(struct sdl_trace *trace, struct sdl_text *t, const struct sdl_record_entry *e,
		     const char *type, bool under_signal)
{
	struct place *place = place_of(trace, e);
	int64_t ns = (e->time_ns + trace->options.day_ns) % NS_PER_DAY;
	unsigned ms = (unsigned)((ns < 0 ? ns + NS_PER_DAY : ns) / NS_PER_MS);

	if (under_signal) {
		place->sub++;
	} else {
		place->seq = e->kind == SDL_REC_START ? 0 : e->seq;
		place->sub = 0;
	}
	sdl_text_put(t, "%08" PRIu64 ".%03u |%02u:%02u:%02u.%03u |%-9s|", place->seq, place->sub,
		     ms / 3600000, ms / 60000 % 60, ms / 1000 % 60, ms % 1000, type);
}

static void put_tag(struct sdl_text *t, const struct sdl_tag *tag)
{
	if (sdl_pid_none(tag->origin))
		sdl_text_put(t, "*^");
	else
		sdl_text_put(t, "%u,%u,%u,%u.%u^", (unsigned)tag->origin.node,
			     (unsigned)tag->origin.app, (unsigned)tag->origin.type,
			     (unsigned)tag->origin.inst, (unsigned)tag->seq);
	if (tag->ip)
		sdl_text_put(t, "%u.%u.%u.%u^", (unsigned)(tag->ip >> 24),
			     (unsigned)(tag->ip >> 16 & 255), (unsigned)(tag->ip >> 8 & 255),
			     (unsigned)(tag->ip & 255));
	else
		sdl_text_put(t, "*^");
	if (tag->device[0])
		sdl_text_put_clean(t, tag->device, strnlen(tag->device, sizeof(tag->device)));
	else
		sdl_text_put(t, "*");
}

static void put_call(const struct sdl_trace *trace, struct sdl_text *t)
{
	const struct sdl_call_id call = trace->call;

	if (call.leg)
		sdl_text_put(t, "CI=%" PRIu32 " ", (uint32_t)call.leg);
	if (call.leg && call.global)
		sdl_text_put(t, "GCI=%" PRIu32 "@%" PRIu32 " ", (uint32_t)call.global,
			     (uint32_t)(call.global >> 32));
}

/* The bytes are shown below the line, once they make a whole message. */
static void put_socket_event(struct sdl_text *t, uint16_t number, const SocketEvent *event)
{
	const struct sdl_flow flow = sdl_flow_of(event);
	char local[SDL_ADDRESS_SIZE];

	if (flow.remote.port)
		sdl_sip_put_flow(t, &flow, number == SIG_SocketSend || number == SIG_SocketUp);
	else
		sdl_text_put(t, "%s %s", flow.tcp ? "TCP" : "UDP",
			     sdl_address_text(flow.local, local));
	if (event->has_bytes)
		sdl_text_put(t, " bytes=%zu", event->bytes.len);
	if (event->text) {
		sdl_text_put(t, " text=");
		sdl_text_put_clean(t, event->text, strlen(event->text));
	}
}

static void put_data(const struct sdl_trace *trace, struct sdl_text *t,
		     const struct sdl_record_entry *e)
{
	char data[2048];

	if (!trace->message) {
		sdl_text_put(t, "*Malformed: %u bytes", (unsigned)e->payload_len);
		return;
	}
	if (trace->message->descriptor == &socket_event__descriptor) {
		put_socket_event(t, e->number, (const SocketEvent *)trace->message);
		return;
	}
	put_call(trace, t);
	sdl_fields_print(trace->message, data, sizeof(data));
	sdl_text_put(t, "%s", data);
}

static const char *state_of(const struct sdl_trace *trace, const struct sdl_record_entry *e)
{
	const struct sdl_type *type = type_of(trace, e->to);

	if (e->kind == SDL_REC_OUT || e->kind == SDL_REC_LOST)
		return "NA RemoteSignal";
	if (e->kind == SDL_REC_STALE || !type || e->state >= type->states_n)
		return "NA";
	return type->states[e->state].name;
}

static void put_signal(struct sdl_trace *trace, struct sdl_text *t,
		       const struct sdl_record_entry *e, const char *type, const char *remark)
{
	const struct signal_def *def = signal_def(e->number);
	bool remote =
		(e->kind == SDL_REC_OUT || e->kind == SDL_REC_LOST) && e->to.app != SDL_APP_OUTSIDE;

	put_head(trace, t, e, type, false);
	sdl_text_put(t, "%s", def ? def->name : "?");
	column(t, STATE_AT);
	sdl_text_put(t, "%s", state_of(trace, e));
	column(t, TO_AT);
	put_process(t, remote ? "UnknownProcessName" : name_of(trace, e->to), e->to);
	column(t, FROM_AT);
	put_process(t, name_of(trace, e->from), e->from);
	column(t, TAG_AT);
	put_tag(t, &e->tag);
	column(t, DATA_AT);
	sdl_text_put(t, "[R:%c-H:%u,N:%u,L:%u,V:%u,Z:0,D:0] %s", def ? "HNLV"[def->klass] : '?',
		     (unsigned)e->depth[0], (unsigned)e->depth[1], (unsigned)e->depth[2],
		     (unsigned)e->depth[3], remark);
	put_data(trace, t, e);
}

static void put_birth(struct sdl_trace *trace, struct sdl_text *t, const struct sdl_record_entry *e,
		      const char *type)
{
	put_head(trace, t, e, type, false);
	column(t, STATE_AT);
	column(t, TO_AT);
	put_process(t, name_of(trace, e->to), e->to);
	column(t, FROM_AT);
	put_process(t, name_of(trace, e->from), e->from);
	column(t, TAG_AT);
	column(t, DATA_AT);
	put_call(trace, t);
}

/* "Name - " of what the process says or does while it handles a signal. */
static void put_own(struct sdl_trace *trace, struct sdl_text *t, const struct sdl_record_entry *e,
		    const char *type)
{
	put_head(trace, t, e, type, true);
	sdl_text_put(t, "%s - ", name_of(trace, e->to));
}

static void put_payload_text(struct sdl_text *t, const struct sdl_record_entry *e)
{
	sdl_text_put_clean(t, (const char *)e->payload, e->payload_len);
}

static void put_link(struct sdl_trace *trace, struct sdl_text *t, const struct sdl_record_entry *e)
{
	const ProtobufCEnumValue *reason =
		protobuf_c_enum_descriptor_get_value(&link_reason__descriptor, (int)e->number);

	put_head(trace, t, e, "LnkState", false);
	sdl_text_put(t, "LinkAdmin - NodeId: %u Application: %u %s", (unsigned)e->to.node,
		     (unsigned)e->to.app, e->state ? "in service" : "out of service");
	if (!e->state && reason)
		sdl_text_put(t, " (%s)", reason->name);
}

/* ---- entries ------------------------------------------------------------------------------- */
static uint64_t number_in(const struct sdl_record_entry *e)
{
	uint64_t value = 0;

	if (e->payload_len >= sizeof(value))
		memcpy(&value, e->payload, sizeof(value));
	return value;
}

static void put_details(struct sdl_trace *trace, struct sdl_text *t,
			const struct sdl_record_entry *e)
{
	const struct sdl_type *type = type_of(trace, e->to);
	char fields[SDL_TRACE_LINE_MAX] = "";

	if (!trace->options.details)
		return;
	put_own(trace, t, e, "AppInfo");
	switch (e->kind) {
	case SDL_REC_STATE:
		sdl_text_put(t, "state %s -> %s",
			     type && e->number < type->states_n ? type->states[e->number].name
								: "?",
			     type && e->state < type->states_n ? type->states[e->state].name : "?");
		break;
	case SDL_REC_LABEL:
		sdl_text_put(t, "is ");
		put_payload_text(t, e);
		break;
	case SDL_REC_OFFER:
		sdl_text_put(t, "offer/answer ");
		put_payload_text(t, e);
		break;
	case SDL_REC_CALL:
		if (trace->message)
			sdl_fields_print(trace->message, fields, sizeof(fields));
		sdl_text_put(t, "decision %s", fields);
		break;
	case SDL_REC_OUTCOME:
		sdl_text_put(t, "check of a secret gives %s", e->number ? "true" : "false");
		break;
	case SDL_REC_PARAMS:
		sdl_text_put(t, "parameters ");
		put_payload_text(t, e);
		break;
	default:
		sdl_text_put(t, "draws %" PRIu64, number_in(e));
	}
}

static void put_program(struct sdl_trace *trace, struct sdl_text *t,
			const struct sdl_record_entry *e)
{
	static const char *const types[] = { [SDL_REC_START] = "FileHead",
					     [SDL_REC_ALARM] = "Alarm",
					     [SDL_REC_FAULT] = "Fault",
					     [SDL_REC_END] = "FileTail" };

	put_head(trace, t, e, types[e->kind], false);
	if (e->kind == SDL_REC_END)
		sdl_text_put(t, "exit status %u", (unsigned)e->number);
	else
		put_payload_text(t, e);
	if (e->kind == SDL_REC_START)
		sdl_text_put(t, " NodeId: %u Application: %u Incarnation: %" PRIu64,
			     (unsigned)e->node, (unsigned)e->app, e->seq);
}

static void put_malformed(struct sdl_trace *trace, struct sdl_text *t,
			  const struct sdl_record_entry *e)
{
	const struct signal_def *def = signal_def(e->number);

	put_own(trace, t, e, "AppError");
	if (def)
		sdl_text_put(t, "refused: %u bytes that are no %s", (unsigned)e->payload_len,
			     def->name);
	else
		put_payload_text(t, e);
}

static size_t put_entry(struct sdl_trace *trace, const struct sdl_record_entry *entry, char *buf,
			size_t size)
{
	struct sdl_text t = sdl_text_in(buf, size);

	switch ((enum sdl_record_kind)entry->kind) {
	case SDL_REC_SIGNAL:
		put_signal(trace, &t, entry, "SdlSig", "");
		break;
	case SDL_REC_IN:
		put_signal(trace, &t, entry, "SdlSig-I", "");
		break;
	case SDL_REC_OUT:
		put_signal(trace, &t, entry, "SdlSig-O", "");
		break;
	case SDL_REC_LOST:
		put_signal(trace, &t, entry, "SdlSig-O", "*NotSent ");
		break;
	case SDL_REC_UNEXPECTED:
		put_signal(trace, &t, entry, "SdlSig", "*NoRow ");
		break;
	case SDL_REC_STALE:
		put_signal(trace, &t, entry, "SdlSig", "*Stale ");
		break;
	case SDL_REC_SAVED:
		put_signal(trace, &t, entry, "SdlSig", "*Saved ");
		break;
	case SDL_REC_CREATED:
		put_birth(trace, &t, entry, "Created");
		break;
	case SDL_REC_STOPPED:
		put_birth(trace, &t, entry, "Stopped");
		break;
	case SDL_REC_INFO:
		if (pattern_note_is(entry->payload, entry->payload_len))
			break;
		put_own(trace, &t, entry, "AppInfo");
		put_payload_text(&t, entry);
		break;
	case SDL_REC_STATE:
	case SDL_REC_LABEL:
	case SDL_REC_PARAMS:
	case SDL_REC_DRAW:
	case SDL_REC_OUTCOME:
	case SDL_REC_OFFER:
	case SDL_REC_CALL:
		put_details(trace, &t, entry);
		break;
	case SDL_REC_LINK:
		put_link(trace, &t, entry);
		break;
	case SDL_REC_MALFORMED:
		put_malformed(trace, &t, entry);
		break;
	case SDL_REC_START:
	case SDL_REC_ALARM:
	case SDL_REC_FAULT:
	case SDL_REC_END:
		put_program(trace, &t, entry);
		break;
	}
	return t.wanted;
}

/* NULL if the entry has no message, or is malformed. */
static ProtobufCMessage *message_of(const struct sdl_record_entry *e)
{
	if ((e->kind < SDL_REC_SIGNAL || e->kind > SDL_REC_SAVED) && e->kind != SDL_REC_CALL)
		return NULL;
	return sdl_fields_unpack(e->number, e->payload, e->payload_len);
}

static void add_more(void *arg, const char *text)
{
	struct sdl_trace *trace = arg;
	char line[SDL_TRACE_LINE_MAX];
	struct sdl_text t = sdl_text_in(line, sizeof(line));
	size_t size;

	put_head(trace, &t, trace->entry, "AppInfo", true);
	sdl_text_put(&t, "%s", text);
	size = strlen(line) + 1;
	trace->more = realloc(trace->more, trace->more_size + size);
	if (!trace->more)
		abort();
	memcpy(trace->more + trace->more_size, line, size);
	trace->more_size += size;
}

static void add_sip_message(void *arg, const struct sdl_sip_message *m)
{
	static const char shortened[] = "\n(shortened; 'rehome pcap' exports the whole message)";
	struct sdl_trace *trace = arg;
	char text[SDL_TRACE_LINE_MAX - 64];
	struct sdl_text t = sdl_text_in(text, sizeof(text));

	sdl_sip_put_traced(&t, m, ++trace->sip_messages);
	if (t.wanted >= sizeof(text))
		memcpy(text + sizeof(text) - sizeof(shortened), shortened, sizeof(shortened));
	add_more(arg, text);
}

size_t sdl_trace_line(struct sdl_trace *trace, const struct sdl_record_entry *entry, char *buf,
		      size_t size)
{
	size_t length;

	trace->entry = entry;
	trace->message = message_of(entry);
	trace->call = sdl_call_ids_next(trace->calls, entry, trace->message);
	trace->more_size = trace->more_at = 0;
	length = put_entry(trace, entry, buf, size);
	sdl_analysis_next(trace->analysis, entry, trace->message, add_more, trace);
	sdl_sip_traffic_next(&trace->traffic, entry, add_sip_message, trace);
	sdl_fields_free(&trace->message);
	return length;
}

const char *sdl_trace_more(struct sdl_trace *trace)
{
	const char *line;

	if (trace->more_at == trace->more_size)
		return NULL;
	line = trace->more + trace->more_at;
	trace->more_at += strlen(line) + 1;
	return line;
}

/* Of the entries that are skipped, only the search spaces matter. */
static void prepare(struct sdl_trace *trace, const struct sdl_record *record, uint64_t skip)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;

	for (uint64_t i = 0; (e = sdl_record_next(record, &cursor)); i++) {
		ProtobufCMessage *m =
			i >= skip || e->number == SIG_DbNumbersRes ? message_of(e) : NULL;

		if (i >= skip)
			sdl_call_ids_next(trace->calls, e, m);
		else if (m)
			sdl_analysis_next(trace->analysis, e, m, add_more, trace);
		sdl_fields_free(&m);
	}
	sdl_call_ids_rewind(trace->calls);
}

void sdl_trace_prepare(struct sdl_trace *trace, const struct sdl_record *record)
{
	prepare(trace, record, 0);
}

static uint64_t older_than_wanted(const struct sdl_trace *trace, const struct sdl_record *record)
{
	struct sdl_record_cursor cursor = { 0 };
	uint64_t n = 0;

	while (trace->options.entries_max && sdl_record_next(record, &cursor))
		n++;
	return n > trace->options.entries_max ? n - trace->options.entries_max : 0;
}

void sdl_trace_print_entry(struct sdl_trace *trace, const struct sdl_record_entry *entry, FILE *out)
{
	char line[SDL_TRACE_LINE_MAX];

	if (sdl_trace_line(trace, entry, line, sizeof(line)) == 0)
		return;
	for (const char *text = line; text; text = sdl_trace_more(trace))
		fprintf(out, "%s\n", text);
}

void sdl_trace_print(struct sdl_trace *trace, const struct sdl_record *record, FILE *out)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;
	uint64_t skip = older_than_wanted(trace, record);

	if (skip > 0)
		fprintf(out, "(%" PRIu64 " older entries of the record are not shown here)\n",
			skip);
	prepare(trace, record, skip);
	while ((e = sdl_record_next(record, &cursor)))
		if (skip > 0)
			skip--;
		else
			sdl_trace_print_entry(trace, e, out);
	if (cursor.lost > 0)
		fprintf(out, "(%" PRIu64 " bytes of older entries are lost)\n", cursor.lost);
}
