/* Events as the application sees them, out of the signals that bring them. */
#include "ctimanager/client/client.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/msg/messages.h"

/* cti.h stands alone when it is installed; these keep it equal to the protocol. */
_Static_assert((int)CTI_DISCONNECTED == CTI_CALL_STATE__DISCONNECTED, "call states");
_Static_assert((int)CTI_ONHOLD == CTI_CALL_STATE__ONHOLD, "call states");
_Static_assert((int)CTI_REHOMING_FAILURE == OUT_OF_SERVICE_CAUSE__REHOMING_FAILURE, "causes");
_Static_assert((int)CTI_LINE_RESTRICTED == OUT_OF_SERVICE_CAUSE__LINE_RESTRICTED, "causes");
_Static_assert((int)CTI_DYNAMIC_MEDIA == MEDIA_REGISTRATION__DYNAMIC, "media registration");
_Static_assert((int)CTI_CALLPARKREMINDER == PARK_STATUS__CALLPARKREMINDER, "what is parked");
_Static_assert((int)CTI_DEVICE_REMOVED == DEVICE_CHANGE__REMOVED, "changes of devices");
_Static_assert((int)CTI_DIRECT == PROVIDER_KIND__DIRECT, "kinds of application");

#define MEMBER(name)   offsetof(struct cti_event, name)
#define CALLBACK(name) offsetof(struct cti_app, name)

static const struct {
	const char *name;
	size_t callback;
} kinds[CTI_EVENT_KINDS] = {
	[CTI_RESPONSE] = { "Response", CALLBACK(on_response) },
	[CTI_TIMER] = { "Timer", CALLBACK(on_timer) },
#define CTI_EVENT(signal, kind, callback, ...) [CTI_##kind] = { #signal, CALLBACK(callback) },
#include "common/msg/cti_event.def"
};

static const uint8_t kind_of_signal[SIGNAL_COUNT] = {
	[SIG_Response] = CTI_RESPONSE,
	[SIG_ClientTimer] = CTI_TIMER,
#define CTI_EVENT(signal, kind, ...) [SIG_##signal] = CTI_##kind,
#include "common/msg/cti_event.def"
};

/* The protobuf type of each field type of cti_event.def. */
enum {
	WIRE_text = PROTOBUF_C_TYPE_STRING,
	WIRE_flag = PROTOBUF_C_TYPE_BOOL,
	WIRE_bytes = PROTOBUF_C_TYPE_BYTES,
	WIRE_number = PROTOBUF_C_TYPE_UINT32,
	WIRE_node = WIRE_number,
	WIRE_address = WIRE_number,
	WIRE_handle = PROTOBUF_C_TYPE_UINT64,
	WIRE_calls = WIRE_handle,
	WIRE_code = PROTOBUF_C_TYPE_ENUM,
	WIRE_cause = WIRE_code,
	WIRE_state = WIRE_code,
	WIRE_change = WIRE_code,
	WIRE_park_status = WIRE_code,
	WIRE_parties = PROTOBUF_C_TYPE_MESSAGE,
	WIRE_devices = WIRE_parties,
};

static const struct field {
	const char *name; /* in messages */
	ProtobufCType type;
	size_t member, size;
	size_t length; /* the member with a list's length; 0 if it is no list */
} fields[] = {
#define CTI_FIELD_AS(type, key, member, name)                                                      \
	{ #name, (int)WIRE_##type, MEMBER(member), sizeof((struct cti_event){ 0 }.member), 0 },
#define CTI_LIST(type, member, name)                                                               \
	{ #name, (int)WIRE_##type, MEMBER(member), sizeof(void *), MEMBER(member##_n) },
#include "common/msg/cti_event.def"
};

#define FIELDS_END (fields + sizeof(fields) / sizeof(fields[0]))
_Static_assert(sizeof(fields) / sizeof(fields[0]) < UINT8_MAX, "a cache entry is one byte");

const char *cti_event_name(enum cti_event_kind kind)
{
	return (unsigned)kind < CTI_EVENT_KINDS ? kinds[kind].name : "UNDEFINED";
}

static const char *enum_name(const ProtobufCEnumDescriptor *set, int number)
{
	const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value(set, number);

	return value ? value->name : "UNDEFINED";
}

const char *cti_call_state_name(enum cti_call_state state)
{
	return enum_name(&cti_call_state__descriptor, (int)state);
}

const char *cti_out_of_service_cause_name(int cause)
{
	return enum_name(&out_of_service_cause__descriptor, cause);
}

cti_callback *cti_event_callback(const struct cti_app *app, enum cti_event_kind kind)
{
	if (kinds[kind].callback == CALLBACK(on_event))
		return NULL;
	return *(cti_callback *const *)(const void *)((const char *)app + kinds[kind].callback);
}

const char *cti_request_name(uint16_t signal)
{
	switch (signal) {
	case SIG_ClientProviderOpen:
		return "ProviderOpen";
	case SIG_ClientProviderClose:
		return "ProviderClose";
	case SIG_ClientGetCapabilities:
		return "ProviderGetCapabilities";
	case SIG_ClientGetDeviceInfo:
		return "ProviderGetDeviceInfo";
	case SIG_ClientGetDirectory:
		return "ProviderGetDirectory";
	case SIG_ClientChangeEventFilter:
		return "ProviderChangeEventFilter";
	case SIG_ClientDeviceAcquire:
		return "ProviderDeviceAcquire";
	case SIG_ClientDeviceDeAcquire:
		return "ProviderDeviceDeAcquire";
	case SIG_ClientDeviceOpen:
		return "DeviceOpen";
	default:
		return signal_def(signal) ? signal_def(signal)->name : "";
	}
}

static const char *text(const char *t)
{
	return t ? t : "";
}

static void set_result(struct cti_event *e, uint32_t result, const char *words)
{
	e->result = result;
	e->text = words ? words : cti_error_text(result);
}

static void fill_response(struct cti_event *e, const Response *m)
{
	set_result(e, m->result, m->text);
	e->seq = (int)m->seq;
	e->heartbeat_s = m->heartbeat_s;
	e->names = (const char *const *)(m->n_device ? m->device : m->dn);
	e->names_n = m->n_device ? m->n_device : m->n_dn;
	if (m->n_person && m->n_person == m->n_dn) {
		e->names = (const char *const *)m->person;
		e->numbers = (const char *const *)m->dn;
	}
	e->more = m->more;
	cti_event_set_devices(e, m->info, m->n_info);
}

void cti_event_members(struct cti_event *e, const ProtobufCMessage *msg,
		       struct cti_members *storage)
{
	const CallEvent *m = (const CallEvent *)msg;

	if (msg->descriptor != &call_event__descriptor || !m->n_members)
		return;
	e->members = storage->list;
	e->members_n = m->n_members < MSG_MEMBERS_MAX ? m->n_members : MSG_MEMBERS_MAX;
	for (size_t i = 0; i < e->members_n; i++) {
		storage->parties[i].dn = m->members[i]->dn;
		storage->parties[i].partition = text(m->members[i]->partition);
		storage->parties[i].name = text(m->members[i]->name);
		storage->parties[i].kind = m->members[i]->kind;
		storage->parties[i].pilot = text(m->members[i]->pilot);
		storage->list[i] = &storage->parties[i];
	}
}

static bool is_present(const char *msg, const ProtobufCFieldDescriptor *f)
{
	const void *quantifier = msg + f->quantifier_offset;

	if (f->label == PROTOBUF_C_LABEL_REPEATED)
		return *(const size_t *)quantifier != 0;
	if (f->type == PROTOBUF_C_TYPE_STRING || f->type == PROTOBUF_C_TYPE_MESSAGE)
		return *(void *const *)(const void *)(msg + f->offset) != NULL;
	return f->label == PROTOBUF_C_LABEL_REQUIRED || *(const protobuf_c_boolean *)quantifier;
}

/* Returns FIELDS_END if events have no such member. */
static const struct field *field_for(const ProtobufCFieldDescriptor *f)
{
	bool list = f->label == PROTOBUF_C_LABEL_REPEATED || f->type == PROTOBUF_C_TYPE_BYTES;

	if (f->type == PROTOBUF_C_TYPE_MESSAGE)
		return FIELDS_END;
	for (const struct field *to = fields; to < FIELDS_END; to++)
		if (to->type == f->type && *to->name == *f->name && list == (to->length != 0) &&
		    strcmp(to->name, f->name) == 0)
			return to;
	return FIELDS_END;
}

/* An entry is the index in `fields` plus 1, or 0 until it has been looked up. */
static const struct field *cached_field_for(const ProtobufCFieldDescriptor *f, uint8_t *entry)
{
	if (!*entry)
		*entry = (uint8_t)(field_for(f) - fields + 1);
	return fields + (*entry - 1);
}

static void copy_field(char *e, const char *msg, const ProtobufCFieldDescriptor *f,
		       const struct field *to)
{
	const void *value = msg + f->offset, *length = msg + f->quantifier_offset;
	const ProtobufCBinaryData *bytes = value;

	if (to == FIELDS_END)
		return;
	if (f->type == PROTOBUF_C_TYPE_BYTES) {
		value = &bytes->data;
		length = &bytes->len;
	}
	if (to->size == 1) /* a flag or a node, which messages hold in 32 bits */
		e[to->member] = (char)*(const uint32_t *)value;
	else if (to->size == sizeof(uint32_t))
		memcpy(e + to->member, value, sizeof(uint32_t));
	else /* a handle or pointer */
		memcpy(e + to->member, value, sizeof(uint64_t));
	if (to->length)
		memcpy(e + to->length, length, sizeof(size_t));
}

/* Results and nested messages need more than a copy. */
static void convert_fields(struct cti_event *e, const void *msg)
{
	const LineFeatureEvent *feature = msg;
	const ProviderDeviceEvent *changed = msg;

	if (e->kind == CTI_DEVICE_IN_SERVICE) {
		e->names = (const char *const *)((const DeviceEvent *)msg)->line;
		e->names_n = ((const DeviceEvent *)msg)->n_line;
	}
	if (e->kind == CTI_RESPONSE)
		fill_response(e, msg);
	else if (e->kind == CTI_PROVIDER_CLOSED)
		set_result(e, ((const ProviderEvent *)msg)->reason, NULL);
	else if (e->kind == CTI_DEVICE_CLOSED)
		set_result(e, ((const DeviceEvent *)msg)->reason, NULL);
	else if (e->kind == CTI_LINE_CLOSED)
		set_result(e, ((const LineEvent *)msg)->reason, NULL);
	else if (e->kind == CTI_PROVIDER_DEVICE_CONFIGURATION_CHANGED)
		cti_event_set_devices(e, &changed->info, changed->info ? 1 : 0);
	else if (feature->base.descriptor == &line_feature_event__descriptor && feature->has_result)
		set_result(e, feature->result, NULL);
}

static inline void clear_text(struct cti_event *e, int type, size_t member)
{
	if (type == WIRE_text)
		*(const char **)(void *)((char *)e + member) = "";
}

void cti_event_fill_cached(struct cti_event *e, uint16_t signal, const void *msg,
			   struct cti_field_cache *cache)
{
	const ProtobufCMessageDescriptor *message = signal_def(signal)->message;
	const ProtobufCFieldDescriptor *f = message->fields;
	const unsigned n = message->n_fields, cached = cache ? CTI_CACHED_FIELDS : 0;
	const enum cti_event_kind kind = kind_of_signal[signal];

	e->kind = kind;
	e->name = kinds[kind].name;
	e->request = e->text = "";
	e->state = CTI_UNKNOWN_CALL_STATE;
#define CTI_FIELD_AS(type, key, member, name) clear_text(e, WIRE_##type, MEMBER(member));
#include "common/msg/cti_event.def"
	for (unsigned i = 0; i < n; i++, f++)
		if (is_present(msg, f))
			copy_field((char *)e, msg, f,
				   i < cached ? cached_field_for(f, &cache->entry[kind][i])
					      : field_for(f));
	convert_fields(e, msg);
}

void cti_event_fill(struct cti_event *e, uint16_t signal, const void *msg)
{
	cti_event_fill_cached(e, signal, msg, NULL);
}

void cti_event_free(struct cti_event *e)
{
	free((void *)e->devices);
}
