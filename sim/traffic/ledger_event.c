/* Remembers the last events that applications got about each call, and their requests. */
#include "sim/traffic/ledger_private.h"

#include "common/msg/cti_relay.h"
#include "ctimanager/client/client.h"
#include "sdl/view/fields.h"

static bool has_call_state(uint16_t signal)
{
	return signal == SIG_NewCall || signal == SIG_ExistingCall ||
	       signal == SIG_CallStateChanged || signal == SIG_CallClosed;
}

static bool is_call_request(uint16_t signal)
{
	switch (signal) {
	case SIG_CallAccept:
	case SIG_CallAnswer:
	case SIG_CallDisconnect:
	case SIG_CallRedirect:
	case SIG_CallBlindTransfer:
	case SIG_CallSetupTransfer:
	case SIG_CallCompleteTransfer:
	case SIG_CallDirectTransfer:
	case SIG_CallHold:
	case SIG_CallRetrieve:
	case SIG_CallPark:
		return true;
	default:
		return false;
	}
}

/* The handle of a call is the ID of its leg. */
static struct caller *caller_of(const struct ledger *l, uint64_t handle)
{
	const struct call_party *p = calls_party(ledger_calls(l), cti_handle_id(handle));

	return p ? ledger_caller_in(l, p->call) : nullptr;
}

static struct ledger_event *add(struct caller *c, const struct sdl_record_entry *entry)
{
	struct ledger_event *event = &c->events[c->events_n++ % LEDGER_EVENTS_MAX];

	*event = (struct ledger_event){ .at_ns = entry->time_ns, .signal = entry->number };
	return event;
}

static void on_request(struct ledger *l, const struct sdl_record_entry *entry,
		       const struct cti_request_head *m)
{
	struct caller *c = caller_of(l, m->handle);

	if (!c || c->stage == STAGE_GONE)
		return;
	add(c, entry);
	c->request_node = entry->to.node;
	c->request_seq = m->seq;
}

static void on_response(struct ledger *l, const struct sdl_record_entry *entry, const Response *m)
{
	for (struct caller *c = m->result ? l->active : nullptr; c; c = c->next)
		if (c->request_seq == m->seq && c->request_node == entry->to.node)
			add(c, entry)->result = m->result;
}

static void on_event(struct ledger *l, const struct sdl_record_entry *entry, const void *m)
{
	struct caller *c = caller_of(l, ((const struct cti_event_head *)m)->handle);
	struct ledger_event *event;

	/* What follows its end says nothing about a caller. */
	if (!c || c->stage == STAGE_GONE)
		return;
	/* CallClosed follows them. */
	if (entry->number == SIG_CallStateChanged &&
	    (((const CallEvent *)m)->state == CTI_CALL_STATE__DISCONNECTED ||
	     ((const CallEvent *)m)->state == CTI_CALL_STATE__IDLE))
		return;
	event = add(c, entry);
	if (has_call_state(entry->number))
		event->state = ((const CallEvent *)m)->state;
}

void ledger_note_event(struct ledger *l, const struct sdl_record_entry *entry)
{
	const uint16_t signal = entry->number;
	const bool is_event = has_call_state(signal) || signal == SIG_CallObservationEnded;
	ProtobufCMessage *m;

	if (entry->kind != SDL_REC_SIGNAL && entry->kind != SDL_REC_IN)
		return;
	if (!is_event && !is_call_request(signal) && signal != SIG_Response)
		return;
	if (!l->active || !state_is_application(entry->to))
		return;
	m = sdl_fields_unpack(signal, entry->payload, entry->payload_len);
	if (!m)
		return;
	if (is_event)
		on_event(l, entry, m);
	else if (signal == SIG_Response)
		on_response(l, entry, (const Response *)m);
	else
		on_request(l, entry, (const struct cti_request_head *)m);
	sdl_fields_free(&m);
}
