/* A simulated peer records its side too, so the ladder can tell which of its messages arrived. What is
 * sent to a real peer is taken as delivered. */
#include "sim/report/ladder_sip.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"

#define TEXT_MAX 2048

static struct report_row *add_row(struct report_sip *s, enum report_kind kind, struct sdl_pid from,
				  struct sdl_pid to, const struct sdl_sip_message *message)
{
	struct report_model *m = s->m;
	const struct sdl_record_entry *e = m->history.items[s->item].entry;
	struct report_row *row = report_row_new(m, kind, e->time_ns);
	char text[TEXT_MAX];
	struct sdl_text t = sdl_text_in(text, sizeof(text));

	row->from = report_process(m, from);
	row->to = report_process(m, to);
	row->omitted = m->history.items[s->item].omitted;
	if (row->omitted)
		return row;
	row->chain = report_chain(m, &e->tag);
	row->keepalive = sdl_sip_is_keepalive(message);
	sdl_sip_put_title(&t, message);
	row->name = report_name(&m->names, text);
	t = sdl_text_in(text, sizeof(text));
	sdl_sip_put_lines(&t, message, "\n");
	sdl_text_put(&t, "\n\n");
	sdl_sip_put_flow(&t, &message->flow, message->sent);
	row->text = report_name_of_row(&m->names, text + 1);
	return row;
}

/* The flights know a message by its bytes and its two programs. */
static struct sdl_record_entry *flight_key(struct sdl_pid from, struct sdl_pid to,
					   const struct sdl_sip_message *message)
{
	struct sdl_record_entry *key = checked_calloc(1, sizeof(*key) + message->len);

	key->from = from;
	key->to = to;
	key->payload_len = (uint32_t)message->len;
	memcpy(key->payload, message->bytes, message->len);
	return key;
}

static void on_message(void *arg, const struct sdl_sip_message *message)
{
	struct report_sip *s = arg;
	const struct sdl_record_entry *e = s->m->history.items[s->item].entry;
	const struct report_peer far = report_peer_at(s->peers, message->flow.remote, s->item);
	struct report_peer near = { .program = message->sent ? e->from : e->to };
	const enum report_kind kind = e->kind == SDL_REC_LOST	      ? REPORT_NOT_SENT
				      : message->sent && far.recorded ? REPORT_VANISHED
								      : REPORT_SIGNAL;
	struct sdl_record_entry *key;
	struct report_row *row, *earlier;

	if (e->app != SDL_APP_CALLMANAGER)
		near = report_peer_at(s->peers, message->flow.local, s->item);
	key = message->sent ? flight_key(near.program, far.program, message)
			    : flight_key(far.program, near.program, message);
	row = add_row(s, kind, key->from, key->to, message);
	row->device = far.device ? far.device : near.device;
	/* If this is a retransmission, the earlier copy stays lost. */
	earlier = report_flight_end(s->m, key);
	if (kind == REPORT_VANISHED) {
		row->sent_ns = row->at_ns;
		report_flight_begin(s->m, key, row);
	} else if (earlier && !message->sent) {
		row->sent_ns = earlier->sent_ns;
		row->from = earlier->from;
		earlier->kind = REPORT_GONE;
	}
	free(key);
}

void report_sip_begin(struct report_sip *s, struct report_model *m)
{
	*s = (struct report_sip){ .m = m, .peers = report_peers_new(m) };
}

bool report_sip_take(struct report_sip *s, size_t item)
{
	const struct sdl_record_entry *e = s->m->history.items[item].entry;

	if (!s->peers)
		return false;
	s->item = item;
	sdl_sip_traffic_next(&s->traffic, e, on_message, s);
	return e->from.app == SDL_APP_OUTSIDE || e->to.app == SDL_APP_OUTSIDE;
}

void report_sip_end(struct report_sip *s)
{
	sdl_sip_traffic_free(&s->traffic);
	report_peers_free(s->peers);
}
