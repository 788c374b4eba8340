/* Events as lines of JSON. */
#include "sim/tools/bridge/bridge.h"

#include <string.h>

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

static void put_text(json_t *o, const char *key, const char *text)
{
	if (text && *text)
		json_object_set_new_nocheck(o, key, sim_json_text(text));
}

static void put_number(json_t *o, const char *key, uint64_t value)
{
	if (value)
		json_object_set_new_nocheck(o, key, json_integer((json_int_t)value));
}

static void put_flag(json_t *o, const char *key, bool flag)
{
	if (flag)
		json_object_set_new_nocheck(o, key, json_true());
}

static json_t *handle_name(uint64_t handle)
{
	char text[BRIDGE_HANDLE_SIZE];

	bridge_handle_print(handle, text);
	return json_string_nocheck(text);
}

static void put_handle(json_t *o, const char *key, uint64_t handle)
{
	if (handle)
		json_object_set_new_nocheck(o, key, handle_name(handle));
}

static void put_address(json_t *o, const char *key, uint32_t ip)
{
	char text[16];

	if (!ip)
		return;
	snprintf(text, sizeof(text), "%u.%u.%u.%u", ip >> 24, ip >> 16 & 255, ip >> 8 & 255,
		 ip & 255);
	put_text(o, key, text);
}

static void put_bytes(json_t *o, const char *key, const uint8_t *bytes, size_t n)
{
	char hex[2 * CTI_DATA_MAX + 1];

	if (!bytes || n > CTI_DATA_MAX)
		return;
	for (size_t i = 0; i < n; i++)
		snprintf(hex + 2 * i, 3, "%02x", bytes[i]);
	json_object_set_new_nocheck(o, key, json_stringn(hex, 2 * n));
}

/* A number that is an enum in its message. */
#define put_code put_number
/* put_event() replaces the number if the node has a name. */
#define put_node put_number

static void put_cause(json_t *o, const char *key, int cause)
{
	if (cause)
		put_text(o, key, cti_out_of_service_cause_name(cause));
}

static void put_state(json_t *o, const char *key, enum cti_call_state state)
{
	if (state != NO_STATE)
		put_text(o, key, cti_call_state_name(state));
}

static void put_change(json_t *o, const char *key, enum cti_device_change change)
{
	static const char *const names[] = { "", "created", "removed", "changed" };

	put_text(o, key, names[change]);
}

static void put_park_status(json_t *o, const char *key, enum cti_park_status status)
{
	static const char *const names[] = { "", "CALLPARK", "CALLUNPARK", "CALLPARKREMINDER" };

	put_text(o, key, names[status]);
}

/* Returns the new array; an empty one is omitted. */
static json_t *put_array(json_t *o, const char *key, size_t n)
{
	json_t *array = n ? json_array() : NULL;

	if (array)
		json_object_set_new_nocheck(o, key, array);
	return array;
}

static void put_texts(json_t *o, const char *key, const char *const *texts, size_t n)
{
	json_t *array = put_array(o, key, n);

	for (size_t i = 0; i < n; i++)
		json_array_append_new(array, sim_json_text(texts[i]));
}

static void put_calls(json_t *o, const char *key, const uint64_t *calls, size_t n)
{
	json_t *array = put_array(o, key, n);

	for (size_t i = 0; i < n; i++)
		json_array_append_new(array, handle_name(calls[i]));
}

static void put_parties(json_t *o, const char *key, const struct cti_party *const *parties,
			size_t n)
{
	json_t *array = put_array(o, key, n);

	for (size_t i = 0; i < n; i++) {
		json_t *party = json_object();

		put_text(party, "dn", parties[i]->dn);
		put_text(party, "partition", parties[i]->partition);
		put_text(party, "name", parties[i]->name);
		put_number(party, "kind", parties[i]->kind);
		put_text(party, "pilot", parties[i]->pilot);
		json_array_append_new(array, party);
	}
}

static void put_answer(struct bridge *b, json_t *o, const struct cti_event *e)
{
	char seq[24];
	json_t *id;

	snprintf(seq, sizeof(seq), "%d", e->seq);
	id = json_object_get(b->asked, seq);
	if (id && !json_is_null(id))
		json_object_set(o, "id", id);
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

static json_t *describe_device(const struct cti_device_info *device)
{
	json_t *o = json_object(), *lines = json_array();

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
	for (size_t i = 0; i < device->lines_n; i++) {
		json_t *line = json_object();

		put_text(line, "dn", device->lines[i]->dn);
		put_text(line, "partition", device->lines[i]->partition);
		put_text(line, "display", device->lines[i]->display);
		put_flag(line, "restricted", device->lines[i]->restricted);
		put_number(line, "max_calls", device->lines[i]->max_calls);
		put_number(line, "busy_trigger", device->lines[i]->busy_trigger);
		put_number(line, "auto_answer", device->lines[i]->auto_answer);
		put_text(line, "label", device->lines[i]->label);
		put_text(line, "pickup_group", device->lines[i]->pickup_group);
		put_text(line, "pickup_partition", device->lines[i]->pickup_partition);
		json_array_append_new(lines, line);
	}
	json_object_set_new(o, "lines", lines);
	return o;
}

static void put_devices(json_t *o, const char *key, const struct cti_device_info *const *devices,
			size_t n)
{
	json_t *array = put_array(o, key, n);

	for (size_t i = 0; i < n; i++)
		json_array_append_new(array, describe_device(devices[i]));
}

static void put_event(struct bridge *b, const struct cti_event *e)
{
	json_t *o = json_object();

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
	if (e->node && b->topology && e->node <= b->topology->nodes_n)
		put_text(o, "node", b->topology->nodes[e->node - 1].name);
	bridge_put(b, o);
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
