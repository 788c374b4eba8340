/* Events as lines of JSON. */
#include "sim/tools/bridge/bridge.h"

#include <string.h>

#include "common/base/quick_text.h"
#include "sim/base/json_text.h"
#include "sim/topology/topology.h"

#define NO_STATE ((enum cti_call_state)(-1))

void bridge_put(struct bridge *b, json_t *object)
{
	char line[4096];
	size_t n = json_dumpb(object, line, sizeof(line), JSON_COMPACT);

	/* json_dumpf() is much slower: it calls fwrite() for each token. */
	if (n <= sizeof(line))
		fwrite(line, 1, n, b->out);
	else
		json_dumpf(object, b->out, JSON_COMPACT);
	fputc('\n', b->out);
	json_decref(object);
}

/* An event is written as it is read, because building and printing a json_t takes several times as
 * long. The key of an array's element is NULL. */
struct writer {
	FILE *out;
	const struct sim_topology *topology;
	bool comma; /* needed before the next value */
};

static void put_raw(struct writer *o, const char *text)
{
	while (*text)
		putc_unlocked(*text++, o->out);
}

static void put_key(struct writer *o, const char *key)
{
	if (o->comma)
		putc_unlocked(',', o->out);
	o->comma = true;
	if (!key)
		return;
	putc_unlocked('"', o->out);
	put_raw(o, key);
	put_raw(o, "\":");
}

static void begin(struct writer *o, const char *key, char bracket)
{
	put_key(o, key);
	putc_unlocked(bracket, o->out);
	o->comma = false;
}

static void end(struct writer *o, char bracket)
{
	putc_unlocked(bracket, o->out);
	o->comma = true;
}

/* Consumes the value. */
static void put_json(struct writer *o, const char *key, json_t *value)
{
	put_key(o, key);
	json_dumpf(value, o->out, JSON_COMPACT | JSON_ENCODE_ANY);
	json_decref(value);
}

static void put_string(struct writer *o, const char *key, const char *text)
{
	const char *c = text;

	while (c && *c >= ' ' && *c <= '~' && *c != '"' && *c != '\\')
		c++;
	if (!c || *c) {
		put_json(o, key, sim_json_text(text));
		return;
	}
	begin(o, key, '"');
	put_raw(o, text);
	end(o, '"');
}

static inline void put_text(struct writer *o, const char *key, const char *text)
{
	if (text && *text)
		put_string(o, key, text);
}

static void put_number(struct writer *o, const char *key, uint64_t value)
{
	const bool negative = (int64_t)value < 0;
	char text[TEXT_DECIMAL_MAX + 2] = "-";

	if (!value)
		return;
	text_decimal(text + negative, negative ? -value : value);
	put_key(o, key);
	put_raw(o, text);
}

static void put_flag(struct writer *o, const char *key, bool flag)
{
	if (!flag)
		return;
	put_key(o, key);
	put_raw(o, "true");
}

static void put_handle(struct writer *o, const char *key, uint64_t handle)
{
	char text[BRIDGE_HANDLE_SIZE];

	if (!handle && key)
		return;
	bridge_handle_print(handle, text);
	put_string(o, key, text);
}

static void put_address(struct writer *o, const char *key, uint32_t ip)
{
	char text[16];

	if (!ip)
		return;
	for (size_t i = 0, at = 0; i < 4; i++) {
		at += text_decimal(text + at, ip >> (24 - 8 * i) & 255);
		text[at++] = i < 3 ? '.' : '\0';
	}
	put_string(o, key, text);
}

static void put_bytes(struct writer *o, const char *key, const uint8_t *bytes, size_t n)
{
	char hex[2 * CTI_DATA_MAX + 1];

	if (!bytes || n > CTI_DATA_MAX)
		return;
	for (size_t i = 0; i < n; i++)
		snprintf(hex + 2 * i, 3, "%02x", bytes[i]);
	put_json(o, key, json_stringn(hex, 2 * n));
}

/* A number that is an enum in its message. */
#define put_code put_number

static void put_node(struct writer *o, const char *key, uint8_t node)
{
	if (node && o->topology && node <= o->topology->nodes_n)
		put_text(o, key, o->topology->nodes[node - 1].name);
	else
		put_number(o, key, node);
}

static void put_cause(struct writer *o, const char *key, int cause)
{
	if (cause)
		put_text(o, key, cti_out_of_service_cause_name(cause));
}

static void put_state(struct writer *o, const char *key, enum cti_call_state state)
{
	if (state != NO_STATE)
		put_text(o, key, cti_call_state_name(state));
}

static void put_change(struct writer *o, const char *key, enum cti_device_change change)
{
	static const char *const names[] = { "", "created", "removed", "changed" };

	put_text(o, key, names[change]);
}

static void put_park_status(struct writer *o, const char *key, enum cti_park_status status)
{
	static const char *const names[] = { "", "CALLPARK", "CALLUNPARK", "CALLPARKREMINDER" };

	put_text(o, key, names[status]);
}

static void put_texts(struct writer *o, const char *key, const char *const *texts, size_t n)
{
	if (!n)
		return;
	begin(o, key, '[');
	for (size_t i = 0; i < n; i++)
		put_string(o, NULL, texts[i]);
	end(o, ']');
}

static void put_calls(struct writer *o, const char *key, const uint64_t *calls, size_t n)
{
	if (!n)
		return;
	begin(o, key, '[');
	for (size_t i = 0; i < n; i++)
		put_handle(o, NULL, calls[i]);
	end(o, ']');
}

static void put_parties(struct writer *o, const char *key, const struct cti_party *const *parties,
			size_t n)
{
	if (!n)
		return;
	begin(o, key, '[');
	for (size_t i = 0; i < n; i++) {
		begin(o, NULL, '{');
		put_text(o, "dn", parties[i]->dn);
		put_text(o, "partition", parties[i]->partition);
		put_text(o, "name", parties[i]->name);
		put_number(o, "kind", parties[i]->kind);
		put_text(o, "pilot", parties[i]->pilot);
		end(o, '}');
	}
	end(o, ']');
}

static void put_answer(struct bridge *b, struct writer *o, const struct cti_event *e)
{
	char seq[24];
	json_t *id;

	snprintf(seq, sizeof(seq), "%d", e->seq);
	id = json_object_get(b->asked, seq);
	if (json_integer_value(id))
		put_number(o, "id", (uint64_t)json_integer_value(id));
	else if (id && !json_is_null(id))
		put_json(o, "id", json_incref(id));
	json_object_del(b->asked, seq);
	put_text(o, "request", e->request);
	put_text(o, "result", e->result ? cti_error_name(e->result) : "OK");
	if (!strcmp(e->request, "ProviderOpen") && e->result && e->provider > 0)
		b->providers[e->provider] = false;
	if (e->result)
		put_text(o, "text", e->text);
	put_texts(o, "numbers", e->numbers, e->numbers ? e->names_n : 0);
	put_flag(o, "more", e->more);
	put_number(o, "heartbeat_s", e->heartbeat_s);
}

static void put_device(struct writer *o, const struct cti_device_info *device)
{
	begin(o, NULL, '{');
	put_text(o, "name", device->name);
	put_text(o, "kind",
		 device->kind == CTI_PORT	   ? "port"
		 : device->kind == CTI_ROUTE_POINT ? "route_point"
						   : "phone");
	put_text(o, "model", device->model);
	put_number(o, "model_number", device->model_number);
	put_text(o, "protocol", device->sip ? "SIP" : "SCCP");
	put_flag(o, "restricted", device->restricted);
	put_text(o, "login_user", device->login_user);
	put_flag(o, "by_login", device->by_login);
	begin(o, "lines", '[');
	for (size_t i = 0; i < device->lines_n; i++) {
		begin(o, NULL, '{');
		put_text(o, "dn", device->lines[i]->dn);
		put_text(o, "partition", device->lines[i]->partition);
		put_text(o, "display", device->lines[i]->display);
		put_flag(o, "restricted", device->lines[i]->restricted);
		put_number(o, "max_calls", device->lines[i]->max_calls);
		put_number(o, "busy_trigger", device->lines[i]->busy_trigger);
		put_number(o, "auto_answer", device->lines[i]->auto_answer);
		put_text(o, "label", device->lines[i]->label);
		put_text(o, "pickup_group", device->lines[i]->pickup_group);
		put_text(o, "pickup_partition", device->lines[i]->pickup_partition);
		end(o, '}');
	}
	end(o, ']');
	end(o, '}');
}

static void put_devices(struct writer *o, const char *key,
			const struct cti_device_info *const *devices, size_t n)
{
	if (!n)
		return;
	begin(o, key, '[');
	for (size_t i = 0; i < n; i++)
		put_device(o, devices[i]);
	end(o, ']');
}

static void put_event(struct bridge *b, const struct cti_event *e)
{
	struct writer *o = &(struct writer){ .out = b->out, .topology = b->topology };

	begin(o, NULL, '{');
	put_text(o, "event", e->name);
	if (e->kind == CTI_RESPONSE) {
		put_answer(b, o, e);
	} else if (e->result) {
		put_text(o, "result", cti_error_name(e->result));
		put_text(o, "text", e->text);
	}
	put_texts(o, "names", e->names, e->names_n);
	put_number(o, "provider", (uint64_t)e->provider);
#define CTI_FIELD_AS(type, key, member, field) put_##type(o, #key, e->member);
#define CTI_LIST(type, member, field)	       put_##type(o, #member, e->member, e->member##_n);
#include "common/msg/cti_event.def"
	put_raw(o, "}\n");
}

/* Clears the fields that the application can derive from a handle. */
static void abbreviate(struct cti_event *e)
{
	if (e->call || e->line_handle || e->device_handle)
		e->device = e->dn = "";
	if (e->call && e->kind != CTI_NEW_CALL && e->kind != CTI_EXISTING_CALL)
		e->line_handle = 0;
	if (e->kind == CTI_STOP_RECEPTION || e->kind == CTI_STOP_TRANSMISSION)
		e->ip = e->port = e->codec = 0;
}

void bridge_event(struct cti *cti, const struct cti_event *e)
{
	static const bool has_state[CTI_EVENT_KINDS] = {
		[CTI_EXISTING_CALL] = true,
#define CTI_CALL_EVENT(signal, kind, ...) [CTI_##kind] = CTI_##kind != CTI_CALL_CLOSED,
#include "common/msg/cti_event.def"
	};
	struct bridge *b = cti_data(cti);
	struct cti_event shown = *e;

	if (b->remote)
		shown.text = bridge_remote_text(e);
	if (!has_state[e->kind])
		shown.state = NO_STATE;
	if (e->kind != CTI_RESPONSE && b->brief[e->provider])
		abbreviate(&shown);
	put_event(b, &shown);
	if (e->kind == CTI_PROVIDER_CLOSED)
		b->providers[e->provider] = false;
}
