#include "common/msg/secret.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define ACCEPTED_MAX 127 /* bytes of a password; a replay must refuse a longer one again */
#define DEPTH_MAX    8

static const struct {
	const char *message; /* NULL = any */
	const char *field;
	enum msg_secret kind;
} secrets[] = {
	{ NULL, "password", MSG_PASSWORD },
	{ NULL, "ha1", MSG_HASH },
	{ "WireDigest", "response", MSG_RESPONSE },
	{ "SocketEvent", "bytes", MSG_SIP },
	{ "WireMessage", "extra", MSG_SIP },
	{ "PhoneCommand", "number", MSG_SIP_SCRIPT },
	{ "WireUri", "text", MSG_URIS },
	{ "WireDigest", "uri", MSG_URIS },
	{ "WireAddress", "display", MSG_URIS },
	{ "WireAddress", "param", MSG_URIS },
	{ "WireMessage", "body", MSG_URIS },
};

enum msg_secret msg_secret_of(const ProtobufCMessageDescriptor *type,
			      const ProtobufCFieldDescriptor *field)
{
	for (size_t i = 0; i < sizeof(secrets) / sizeof(secrets[0]); i++) {
		if (*secrets[i].field != *field->name || strcmp(secrets[i].field, field->name) != 0)
			continue;
		if (!secrets[i].message || !strcmp(secrets[i].message, type->short_name))
			return secrets[i].kind;
	}
	return MSG_PUBLIC;
}

/* ---- where the secrets of a signal are ---------------------------------------------------------- */

/* A field that is secret, or that is a message with secrets. */
struct place {
	uint32_t id;
	enum msg_secret kind;
	struct place *inside, *next;
};

static struct place *find_places(const ProtobufCMessageDescriptor *type, int depth)
{
	struct place *first = nullptr;

	for (unsigned i = 0; i < type->n_fields && depth < DEPTH_MAX; i++) {
		const ProtobufCFieldDescriptor *field = &type->fields[i];
		struct place place = { field->id, msg_secret_of(type, field), nullptr, first };

		if (field->type == PROTOBUF_C_TYPE_MESSAGE)
			place.inside = find_places(field->descriptor, depth + 1);
		if (place.kind != MSG_PUBLIC || place.inside) {
			first = checked_malloc(sizeof(*first));
			*first = place;
		}
	}
	return first;
}

static void free_places(struct place *place)
{
	if (!place)
		return;
	free_places(place->inside);
	free_places(place->next);
	free(place);
}

/* Filled on first use: most programs handle few of the signals. */
static struct place *_Atomic places[SIGNAL_COUNT];
static _Atomic bool known[SIGNAL_COUNT];

[[gnu::noinline]] static void learn_places(uint16_t signal)
{
	struct place *found = find_places(signal_defs[signal].message, 0), *none = nullptr;

	if (!atomic_compare_exchange_strong(&places[signal], &none, found))
		free_places(found);
	known[signal] = true;
}

bool msg_has_secrets(uint16_t signal)
{
	if (!signal_def(signal))
		return false;
	if (!known[signal])
		learn_places(signal);
	return places[signal] != nullptr;
}

/* ---- masking ------------------------------------------------------------------------------------ */

enum wire_type { WIRE_VARINT = 0, WIRE_64 = 1, WIRE_LENGTH = 2, WIRE_32 = 5 };

/* A field of a packed message. `body` follows its tag; `value` also follows its length. */
struct field {
	uint64_t tag;
	uint8_t *body, *value, *end;
};

/* Returns the next byte, or NULL. */
static uint8_t *read_varint(uint8_t *at, const uint8_t *end, uint64_t *value)
{
	*value = 0;
	for (unsigned shift = 0; at < end && shift < 64; shift += 7) {
		*value |= (uint64_t)(*at & 0x7f) << shift;
		if (!(*at++ & 0x80))
			return at;
	}
	return nullptr;
}

static bool read_field(uint8_t *at, const uint8_t *end, struct field *f)
{
	uint64_t len = 0, ignored;

	f->body = f->value = read_varint(at, end, &f->tag);
	if (!f->body)
		return false;
	switch (f->tag & 7) {
	case WIRE_VARINT:
		f->value = read_varint(f->body, end, &ignored);
		break;
	case WIRE_LENGTH:
		f->value = read_varint(f->body, end, &len);
		break;
	case WIRE_64:
		len = 8;
		break;
	case WIRE_32:
		len = 4;
		break;
	default:
		return false;
	}
	if (!f->value || len > (size_t)(end - f->value))
		return false;
	f->end = f->value + len;
	return true;
}

static const struct place *place_of(const struct place *place, const struct field *f)
{
	if ((f->tag & 7) != WIRE_LENGTH)
		return nullptr;
	while (place && place->id != f->tag >> 3)
		place = place->next;
	return place;
}

static void mask_sip(struct msg_stream *stream, uint8_t *text, size_t len)
{
	uri_mask(&stream->uris, text, len);
	sip_mask(&stream->headers, text, len);
}

static void mask_script(uint8_t *text, size_t len)
{
	static const char option[] = "password=";
	const uint8_t *end = text + len;
	uint8_t *at = text;

	while ((at = memmem(at, (size_t)(end - at), option, strlen(option))))
		for (at += strlen(option); at < end && *at != ' '; at++)
			*at = '*';
	mask_sip(&(struct msg_stream){}, text, len);
}

static void mask_value(enum msg_secret kind, uint8_t *value, size_t len, struct msg_stream *stream)
{
	if (kind == MSG_SIP)
		mask_sip(stream ? stream : &(struct msg_stream){}, value, len);
	else if (kind == MSG_URIS)
		uri_mask(&(struct uri_mask){}, value, len);
	else if (kind == MSG_SIP_SCRIPT)
		mask_script(value, len);
	else
		memset(value, '*', len);
}

/* Hides the length of a password too. Returns the new end of the message. */
static uint8_t *shorten(struct field *f, uint8_t *end)
{
	const size_t len = (size_t)(f->end - f->value), rest = (size_t)(end - f->end);

	if (!len || len > ACCEPTED_MAX)
		return end;
	f->body[0] = 1;
	f->body[1] = '*';
	f->end = memmove(f->body + 2, f->end, rest);
	return f->end + rest;
}

/* Only the outermost message can become shorter, because no length precedes it. Returns the end. */
static uint8_t *mask_message(const struct place *first, uint8_t *at, uint8_t *end, bool outermost,
			     struct msg_stream *stream)
{
	struct field f;

	for (; at < end && read_field(at, end, &f); at = f.end) {
		const struct place *place = place_of(first, &f);

		if (!place)
			continue;
		if (place->inside)
			mask_message(place->inside, f.value, f.end, false, stream);
		else
			mask_value(place->kind, f.value, (size_t)(f.end - f.value), stream);
		if (outermost && place->kind == MSG_PASSWORD)
			end = shorten(&f, end);
	}
	memset(at, 0xff, (size_t)(end - at)); /* so that it stays invalid */
	return end;
}

size_t msg_mask(uint16_t signal, uint8_t *packed, size_t len, struct msg_stream *stream)
{
	if (!len || !msg_has_secrets(signal))
		return len;
	return (size_t)(mask_message(places[signal], packed, packed + len, true, stream) - packed);
}
