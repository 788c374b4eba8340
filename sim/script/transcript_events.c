#include "sim/script/transcript_events.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/topology/topology.h"

#define TENTH_NS INT64_C(100000000)

static bool matches_any(const char *name, const char *const *patterns)
{
	for (; *patterns; patterns++)
		if (fnmatch(*patterns, name, 0) == 0)
			return true;
	return false;
}

/* ---- fields ---------------------------------------------------------------------------------- */

/* These numbers only tell one thing from another, and are given out in the order of signals. */
static bool is_identifier(const char *field)
{
	static const char *const names[] = { "seq",	  "call_reference", "cseq",  "port",
					     "from_port", "?*handle",	    "?*_id", "connection",
					     "socket",	  "flow",	    "tag",   "owner",
					     nullptr };

	return matches_any(field, names);
}

void transcript_field(void *arg, const char *field, const char *text)
{
	if (!is_identifier(field))
		fprintf(arg, " %s=%s", field, text);
}

struct printer {
	const ProtobufCMessage *message;
	FILE *out;
	const char *separator; /* before the next field */
};

/* The counts of a stream's ticks depend on times below a second. */
static bool is_tick_count(const ProtobufCMessage *m, const char *field)
{
	return m->descriptor == signal_def(SIG_MediaStreamStopped)->message &&
	       (!strcmp(field, "received") || !strcmp(field, "lost"));
}

/* The value of a field that is one message, or NULL. */
static const ProtobufCMessage *inner_message(const ProtobufCMessage *m, const char *field)
{
	const ProtobufCFieldDescriptor *f =
		protobuf_c_message_descriptor_get_field_by_name(m->descriptor, field);

	if (f->type != PROTOBUF_C_TYPE_MESSAGE || f->label == PROTOBUF_C_LABEL_REPEATED)
		return nullptr;
	return *(const ProtobufCMessage *const *)(const void *)((const char *)m + f->offset);
}

static void print_field(void *arg, const char *field, const char *text)
{
	struct printer *p = arg;
	const ProtobufCMessage *inner = inner_message(p->message, field);

	if (is_identifier(field) || is_tick_count(p->message, field))
		return;
	fprintf(p->out, "%s%s=", p->separator, field);
	p->separator = " ";
	if (!inner) {
		fputs(text, p->out);
	} else if (inner->descriptor == &wire_message__descriptor) {
		/* The headers of a SIP message are full of random tags. */
		char method[SDL_FIELD_TEXT_MAX];

		sdl_field_text(inner, "method", method, sizeof(method));
		fputs(method, p->out);
	} else {
		fputc('{', p->out);
		sdl_fields_each(inner, print_field, &(struct printer){ inner, p->out, "" });
		fputc('}', p->out);
	}
}

/* ---- events ---------------------------------------------------------------------------------- */

/* What an application receives, and what reaches a phone's screen, ringer and loudspeaker. */
static bool is_shown(const struct sim_topology *topology, const struct sim_event *event)
{
	static const char *const of_phones[] = { "Station*", "Sip*", "MediaStream*", "PhoneTone*",
						 nullptr };
	const struct signal_def *def = signal_def(event->number);

	if (event->kind != SIM_EVENT_SIGNAL || def->message == &empty__descriptor)
		return false;
	if (event->number == SIG_StationPollAck) /* a keepalive, although it has a field */
		return false;
	if (event->to.app != SDL_APP_CTI)
		return matches_any(def->name, of_phones) &&
		       sim_topology_device(topology, event->label);
	if (event->to.type != APP_CTI_APPLICATION)
		return false;
	return def->reach == REACH_CTI_EVENT || fnmatch("MediaStream*", def->name, 0) == 0;
}

static bool is_media_event(const struct sim_event *event)
{
	return event->number == SIG_MediaStreamStarted || event->number == SIG_MediaStreamStopped;
}

/* When a CallManager ends both directions of a stream, the sender's last tick races with the signal
 * that stops the receiver, which then reports the tick or not. */
static bool is_racing_stop(const struct sim_history *history, size_t i,
			   const struct sim_topology *topology)
{
	const struct sim_event *stop = sim_history_at(history, i);
	size_t k = i;

	if (stop->number != SIG_MediaStreamStopped)
		return false;
	while (k > 0 &&
	       stop->time_ns - sim_history_at(history, k - 1)->time_ns < TRANSCRIPT_MOMENT_NS)
		k--;
	for (; k < sim_history_n(history); k++) {
		const struct sim_event *other = sim_history_at(history, k);

		if (other->time_ns - stop->time_ns >= TRANSCRIPT_MOMENT_NS)
			break;
		if (strcmp(other->label, stop->label) != 0 || is_media_event(other))
			continue;
		if (is_shown(topology, other))
			return true;
	}
	return false;
}

static void print_event(const struct sim_event *event, FILE *out)
{
	const long long tenths = event->time_ns / TENTH_NS;
	ProtobufCMessage *m = sdl_fields_unpack(event->number, event->bytes, event->len);

	fprintf(out, "%lld.%lld s  %s  %s", tenths / 10, tenths % 10, event->label,
		signal_def(event->number)->name);
	if (m)
		sdl_fields_each(m, print_field, &(struct printer){ m, out, " " });
	sdl_fields_free(&m);
	fputc('\n', out);
}

void transcript_events_print(const struct sim_history *history, size_t from,
			     const struct sim_topology *topology, FILE *out)
{
	for (size_t i = from; i < sim_history_n(history); i++) {
		const struct sim_event *event = sim_history_at(history, i);

		if (is_shown(topology, event) && !is_racing_stop(history, i, topology))
			print_event(event, out);
	}
}

static bool begins_reception(const struct sim_event *event)
{
	if (event->kind != SIM_EVENT_SIGNAL)
		return false;
	/* Only a call has an ACK, and both of its ends open their channels within a moment. */
	return event->number == SIG_StartReception ||
	       event->number == SIG_StationOpenReceiveChannel || event->number == SIG_SipAck;
}

int64_t transcript_events_reception_ns(const struct sim_history *history, size_t from)
{
	for (size_t i = sim_history_n(history); i > from; i--)
		if (begins_reception(sim_history_at(history, i - 1)))
			return sim_history_at(history, i - 1)->time_ns;
	return 0;
}
