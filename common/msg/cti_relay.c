#include "common/msg/cti_relay.h"

#include <stdbool.h>
#include <string.h>

#include "common/msg/clone.h"

static const struct cti_relay requests[] = {
#define CTI_REQUEST(application, callmanager, subject)                                             \
	{ SIG_##application, SIG_##callmanager##Req, CTI_SUBJECT_##subject, CTI_TO_ALL },
#include "common/msg/cti_relay.def"
};

static const struct cti_relay events[] = {
#define CTI_CALL_EVENT(signal, kind, callback, notify, audience, ...)                              \
	{ SIG_##signal, SIG_##notify, CTI_SUBJECT_CALL, CTI_TO_##audience },
#define CTI_RELAYED_EVENT(signal, kind, callback, notify, subject, audience, ...)                  \
	{ SIG_##signal, SIG_##notify, CTI_SUBJECT_##subject, CTI_TO_##audience },
#include "common/msg/cti_event.def"
};

const struct cti_relay *msg_cti_request(uint16_t application)
{
	for (size_t i = 0; i < sizeof(requests) / sizeof(requests[0]); i++)
		if (requests[i].application == application)
			return &requests[i];
	return NULL;
}

const struct cti_relay *msg_cti_event(uint16_t callmanager)
{
	for (size_t i = 0; i < sizeof(events) / sizeof(events[0]); i++)
		if (events[i].callmanager == callmanager)
			return &events[i];
	return NULL;
}

const struct cti_relay *msg_cti_event_told(uint16_t application)
{
	for (size_t i = 0; i < sizeof(events) / sizeof(events[0]); i++)
		if (events[i].application == application)
			return &events[i];
	return NULL;
}

void msg_cti_init(uint16_t signal, void *body)
{
	protobuf_c_message_init(signal_def(signal)->message, body);
}

void msg_cti_copy(const void *from, void *body)
{
	memcpy(body, from, ((const ProtobufCMessage *)from)->descriptor->sizeof_message);
}

static bool has_quantifier(const ProtobufCFieldDescriptor *field)
{
	return field->label == PROTOBUF_C_LABEL_REPEATED ||
	       (field->label == PROTOBUF_C_LABEL_OPTIONAL && field->quantifier_offset);
}

static void carry_field(const void *from, const ProtobufCFieldDescriptor *f, void *to,
			const ProtobufCFieldDescriptor *t)
{
	const char *source = from;
	char *target = to;
	const protobuf_c_boolean there = true;
	const size_t size =
		t->label == PROTOBUF_C_LABEL_REPEATED ? sizeof(void *) : msg_value_size(t);

	if (size == sizeof(uint32_t)) /* the usual size, as a constant, needs no call */
		memcpy(target + t->offset, source + f->offset, sizeof(uint32_t));
	else
		memcpy(target + t->offset, source + f->offset, size);
	if (t->label == PROTOBUF_C_LABEL_REPEATED)
		memcpy(target + t->quantifier_offset, source + f->quantifier_offset,
		       sizeof(size_t));
	else if (has_quantifier(t))
		memcpy(target + t->quantifier_offset,
		       has_quantifier(f) ? source + f->quantifier_offset : (const char *)&there,
		       sizeof(there));
}

/* The linker usually merges equal names, and most others differ in their first letter. */
static int compare_names(const char *a, const char *b)
{
	if (a == b)
		return 0;
	return *a != *b ? *a - *b : strcmp(a, b);
}

/* Walks the fields of both messages together, in the order of their names. */
void msg_carry(const void *from, void *to)
{
	const ProtobufCMessageDescriptor *source = ((const ProtobufCMessage *)from)->descriptor;
	const ProtobufCMessageDescriptor *target = ((const ProtobufCMessage *)to)->descriptor;

	for (unsigned i = 0, k = 0; i < source->n_fields && k < target->n_fields;) {
		const ProtobufCFieldDescriptor *f =
			&source->fields[source->fields_sorted_by_name[i]];
		const ProtobufCFieldDescriptor *t =
			&target->fields[target->fields_sorted_by_name[k]];
		const int order = compare_names(f->name, t->name);

		i += order <= 0;
		k += order >= 0;
		if (order == 0 && f->type == t->type &&
		    (f->label == PROTOBUF_C_LABEL_REPEATED) ==
			    (t->label == PROTOBUF_C_LABEL_REPEATED))
			carry_field(from, f, to, t);
	}
}
