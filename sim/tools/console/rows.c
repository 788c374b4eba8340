#include "sim/tools/console/rows.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sdl/view/sip_traffic.h"
#include "sim/base/json_text.h"
#include "sim/media/media.h"

#define TEXT_SIZE 600

struct row {
	uint64_t order;
	enum rows_class class;
	struct sdl_record_entry *entry;
};

struct rows {
	struct ring {
		struct row *at;
		size_t capacity, added;
	} rings[ROWS_CLASSES];
	uint64_t order;
	size_t capacity;
	struct row all[];
};

struct rows *rows_new(const size_t capacity[ROWS_CLASSES])
{
	struct rows *rows;
	size_t total = 0;

	for (int c = 0; c < ROWS_CLASSES; c++)
		total += capacity[c];
	rows = checked_calloc(1, sizeof(*rows) + total * sizeof(struct row));
	for (int c = 0; c < ROWS_CLASSES; c++) {
		rows->rings[c] = (struct ring){ rows->all + rows->capacity, capacity[c], 0 };
		rows->capacity += capacity[c];
	}
	return rows;
}

void rows_destroy(struct rows **rows)
{
	for (size_t i = 0; i < (*rows)->capacity; i++)
		free((*rows)->all[i].entry);
	free(*rows);
	*rows = NULL;
}

void rows_clear(struct rows *rows)
{
	for (int c = 0; c < ROWS_CLASSES; c++)
		rows->rings[c].added = 0;
}

void rows_add(struct rows *rows, enum rows_class class, const struct sdl_record_entry *entry)
{
	struct ring *ring = &rows->rings[class];
	struct row *row = &ring->at[ring->added++ % ring->capacity];
	struct sdl_record_entry *copy = checked_realloc(row->entry, entry->len);

	memcpy(copy, entry, entry->len);
	*row = (struct row){ rows->order++, class, copy };
}

size_t rows_dropped(const struct rows *rows)
{
	const struct ring *ring = &rows->rings[ROWS_SIGNAL];

	return ring->added > ring->capacity ? ring->added - ring->capacity : 0;
}

json_t *rows_omitted(const struct rows *rows)
{
	size_t n[2] = { 0 };

	for (int c = 0; c < ROWS_CLASSES; c++)
		if (rows->rings[c].added > rows->rings[c].capacity)
			n[c >= ROWS_ALARM] += rows->rings[c].added - rows->rings[c].capacity;
	return json_pack("{s:I, s:I}", "rows", (json_int_t)n[0], "alarms", (json_int_t)n[1]);
}

/* ---- values ---------------------------------------------------------------------------------- */

json_t *rows_ms(int64_t ns)
{
	int64_t us = (ns + 500) / 1000;

	return json_real((double)us / 1000);
}

json_t *rows_program(uint8_t node, uint16_t app)
{
	return json_sprintf("%u,%u", node, app);
}

static json_t *bounded_text(const char *bytes, size_t n)
{
	char text[TEXT_SIZE] = "";

	memcpy(text, bytes, strnlen(bytes, n < sizeof(text) ? n : sizeof(text) - 1));
	return sim_json_text(text);
}

json_t *rows_payload(const struct sdl_record_entry *entry)
{
	return bounded_text((const char *)entry->payload, entry->payload_len);
}

const char *rows_link_reason(const struct sdl_record_entry *entry)
{
	const ProtobufCEnumValue *why =
		protobuf_c_enum_descriptor_get_value(&link_reason__descriptor, entry->number);

	return !entry->state && why && entry->number ? why->name : "";
}

/* ---- rows ------------------------------------------------------------------------------------ */

/* Over TCP, the bytes of one entry are not always one message. Frees the event. */
static json_t *sip_row(const struct sdl_record_entry *e, SocketEvent *event)
{
	const struct sdl_sip_message m = { .flow = sdl_flow_of(event),
					   .sent = e->kind != SDL_REC_IN,
					   .bytes = event->bytes.len
							    ? (const char *)event->bytes.data
							    : "",
					   .len = event->bytes.len };
	json_t *node = rows_program(e->node, e->app), *outside = rows_program(0, SDL_APP_OUTSIDE);
	char title[100], text[TEXT_SIZE];
	struct sdl_text t = sdl_text_in(title, sizeof(title));

	sdl_sip_put_title(&t, &m);
	t = sdl_text_in(text, sizeof(text));
	sdl_sip_put_flow(&t, &m.flow, m.sent);
	sdl_sip_put_lines(&t, &m, " | ");
	socket_event__free_unpacked(event, NULL);
	return json_pack("[o, s, o, o, o, s, o]", rows_ms(e->time_ns),
			 e->kind == SDL_REC_LOST ? "unsent" : "signal", m.sent ? node : outside,
			 m.sent ? outside : node, sim_json_text(title), "", sim_json_text(text));
}

static json_t *signal_row(const struct sdl_record_entry *e)
{
	SocketEvent *event = sdl_socket_event_of(e);
	const struct signal_def *def = signal_def(e->number);
	ProtobufCMessage *m;
	char text[TEXT_SIZE] = "";

	if (event)
		return sip_row(e, event);
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m) {
		sdl_fields_print(m, text, sizeof(text));
		sdl_fields_free(&m);
	}
	return json_pack("[o, s, o, o, s, o, o]", rows_ms(e->time_ns),
			 e->kind == SDL_REC_IN ? "signal" : "unsent",
			 rows_program(e->from.node, e->from.app),
			 rows_program(e->to.node, e->to.app), def ? def->name : "?",
			 bounded_text(e->tag.device, sizeof(e->tag.device)), sim_json_text(text));
}

static json_t *display_row(const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const char *device = "", *text = "", *agent = "";
	char words[SIM_TEXT_MAX + 50];
	json_t *row;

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
	row = json_pack("[o, s, o, s, o, o, o]", rows_ms(e->time_ns), "shown",
			rows_program(e->node, e->app), "", sim_json_text(agent),
			bounded_text(device, sizeof(e->tag.device)),
			sim_json_text(text ? text : ""));
	sdl_fields_free(&m);
	return row;
}

static json_t *other_row(const struct sdl_record_entry *e)
{
	json_t *time = rows_ms(e->time_ns), *from = rows_program(e->node, e->app);

	if (e->kind == SDL_REC_LINK)
		return json_pack("[o, s, o, o, s, s, s]", time, "link", from,
				 rows_program(e->to.node, e->to.app),
				 e->state ? "SDLLinkISV" : "SDLLinkOOS", "", rows_link_reason(e));
	if (e->kind == SDL_REC_START || e->kind == SDL_REC_END)
		return json_pack("[o, s, o, s, s, s, s]", time, "program", from, "",
				 e->kind == SDL_REC_START ? "starts" : "ends", "", "");
	return json_pack("[o, s, o, s, s, s, o]", time,
			 e->kind == SDL_REC_ALARM ? "alarm" : "fault", from, "", "", "",
			 rows_payload(e));
}

static int by_time(const void *a, const void *b)
{
	const struct row *x = a, *y = b;

	if (x->entry->time_ns != y->entry->time_ns)
		return x->entry->time_ns < y->entry->time_ns ? -1 : 1;
	return x->order < y->order ? -1 : 1;
}

json_t *rows_json(const struct rows *rows)
{
	struct row *sorted = checked_malloc(rows->capacity * sizeof(*sorted));
	json_t *list = json_array();
	size_t n = 0;

	for (const struct ring *ring = rows->rings; ring < rows->rings + ROWS_CLASSES; ring++)
		for (size_t i = 0; i < ring->added && i < ring->capacity; i++)
			sorted[n++] = ring->at[i];
	qsort(sorted, n, sizeof(*sorted), by_time);
	for (const struct row *row = sorted; row < sorted + n; row++)
		json_array_append_new(list, row->class == ROWS_SIGNAL	 ? signal_row(row->entry)
					    : row->class == ROWS_DISPLAY ? display_row(row->entry)
									 : other_row(row->entry));
	free(sorted);
	return list;
}
