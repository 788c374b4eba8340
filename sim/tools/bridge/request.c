/* Requests out of lines of JSON: a table of what each takes, and one function each. */
#include "sim/tools/bridge/bridge.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/base/json_text.h"
#include "sim/tools/bridge/hosts.h"
#include "sim/topology/topology.h"

#define ARGS_MAX 16

enum type { NONE, TEXT, NUMBER, FLAG, HANDLE, CALL, CALLS, NODES, BYTES, ADDRESS, CODECS, CHOICE };

struct arg {
	const char *key;
	enum type type;
	bool needed;
	const char *choices; /* of a CHOICE, in the order of their values */
};

/* One argument as it was given. */
struct value {
	bool given;
	const char *text;
	uint64_t number;
	uint64_t list[CTI_OTHERS_MAX];
	size_t list_n;
	uint8_t bytes[CTI_DATA_MAX];
	size_t bytes_n;
};

static int provider_open(struct bridge *b, const struct value *v)
{
	struct cti_provider how = { .user = v[0].text,
				    .password = v[1].text,
				    .instance = v[3].text,
				    .kind = (enum cti_kind)v[4].number,
				    .heartbeat_s = (uint32_t)v[5].number,
				    .park_monitoring = v[6].number,
				    .key_material = v[7].number,
				    .key = v[8].text,
				    .extended = v[9].number,
				    .retry_s = (uint32_t)v[10].number,
				    .open_timeout_s = (uint32_t)v[11].number,
				    .request_timeout_s = (uint32_t)v[12].number,
				    .redirect_timeout_s = (uint32_t)v[13].number,
				    .connect_timeout_s = (uint32_t)v[14].number };
	int provider = 0, seq = b->remote ? bridge_remote_login(b, &how) : 0;

	if (seq < 0)
		return seq;
	for (size_t i = 0; i < v[2].list_n && i < CTI_CTIMANAGERS_MAX; i++)
		how.ctimanagers[i] = (uint8_t)v[2].list[i];
	seq = cti_provider_open(b->cti, &how, &provider);
	if (seq > 0) {
		b->providers[provider] = true;
		b->open_seq[provider] = seq;
		b->brief[provider] = v[15].number;
		memcpy(b->ctimanagers[provider], how.ctimanagers, sizeof(how.ctimanagers));
	}
	return seq;
}

/* v: the values of MEDIA. */
static struct cti_media media_of(const struct value *v)
{
	struct cti_media media = { .registration = v[0].given ? (enum cti_registration)v[0].number
							      : CTI_WATCH,
				   .ip = (uint32_t)v[1].number,
				   .port = (uint32_t)v[2].number };

	for (size_t i = 0; i < v[3].list_n && i < CTI_CODECS_MAX; i++)
		media.codecs[i] = (uint32_t)v[3].list[i];
	return media;
}

static int device_open(struct bridge *b, const struct value *v)
{
	struct cti_media media = media_of(v + 2);

	return cti_device_open(b->cti, (int)v[0].number, v[1].text, &media);
}

static int device_register(struct bridge *b, const struct value *v)
{
	struct cti_media media = media_of(v + 1);

	return cti_device_register(b->cti, v[0].number, &media);
}

/* Requests whose arguments are those of the library's function, in its order. */
#define CALLS_OF(function, ...)                                                                    \
	static int do_##function(struct bridge *b, const struct value *v)                          \
	{                                                                                          \
		return cti_##function(b->cti, __VA_ARGS__);                                        \
	}
#define P   ((int)v[0].number)
#define H   (v[0].number)
#define TXT (v[1].text)
CALLS_OF(provider_close, P)
CALLS_OF(provider_get_capabilities, P)
CALLS_OF(provider_get_device_info, P, TXT)
CALLS_OF(provider_get_directory, P, TXT)
CALLS_OF(provider_change_event_filter, P, v[1].number, v[2].number)
CALLS_OF(provider_device_acquire, P, TXT)
CALLS_OF(provider_device_deacquire, P, TXT)
CALLS_OF(device_close, H)
CALLS_OF(line_open_in, H, TXT, v[3].text, v[2].number)
CALLS_OF(line_close, H)
CALLS_OF(line_call_initiate, H, TXT)
CALLS_OF(call_accept, H)
CALLS_OF(call_answer, H)
CALLS_OF(call_disconnect, H)
CALLS_OF(call_hold, H)
CALLS_OF(call_retrieve, H)
CALLS_OF(call_blind_transfer, H, TXT)
CALLS_OF(call_setup_transfer, H, TXT)
CALLS_OF(call_setup_conference, H, TXT)
CALLS_OF(call_complete_transfer, H, v[1].number)
CALLS_OF(call_complete_conference, H, v[1].number)
CALLS_OF(call_direct_transfer, H, v[1].number)
CALLS_OF(call_join, H, v[1].list, v[1].list_n)
CALLS_OF(call_park, H)
CALLS_OF(call_dial, H, TXT)
CALLS_OF(call_play_dtmf, H, TXT)
CALLS_OF(call_detect_dtmf, H, v[1].number)
CALLS_OF(line_call_unpark, H, TXT)
CALLS_OF(line_call_pickup, H, TXT)
CALLS_OF(line_set_forward, H, TXT)
CALLS_OF(line_get_forward_info, H)
CALLS_OF(line_set_message_waiting, H, TXT, v[2].number)
CALLS_OF(line_auto_accept_change, H, v[1].number)
CALLS_OF(device_data_pass_through, H, v[1].bytes, v[1].bytes_n)
CALLS_OF(device_set_rtp_for_call, H, (uint32_t)v[1].number, (uint32_t)v[2].number)

static int call_redirect(struct bridge *b, const struct value *v)
{
	unsigned flags = v[3].number ? CTI_REDIRECT_ADDRESS_CSS : 0;

	if (v[5].number)
		flags |= CTI_REDIRECT_RESET_ORIGINAL_CALLED;
	return cti_call_redirect_with(b->cti, H, TXT, v[2].text, v[4].text, flags);
}

#define PROVIDER                                                                                   \
	{                                                                                          \
		"provider", NUMBER, true, NULL                                                     \
	}
#define DEVICE                                                                                     \
	{                                                                                          \
		"device", TEXT, true, NULL                                                         \
	}
#define OF_DEVICE                                                                                  \
	{                                                                                          \
		"device_handle", HANDLE, true, NULL                                                \
	}
#define OF_LINE                                                                                    \
	{                                                                                          \
		"line_handle", HANDLE, true, NULL                                                  \
	}
#define OF_CALL                                                                                    \
	{                                                                                          \
		"call", CALL, true, NULL                                                           \
	}
#define OTHER(key, needed)                                                                         \
	{                                                                                          \
		key, CALL, needed, NULL                                                            \
	}
#define WORD(key, needed)                                                                          \
	{                                                                                          \
		key, TEXT, needed, NULL                                                            \
	}

static const struct request {
	const char *name;
	int (*make)(struct bridge *b, const struct value *v);
	struct arg args[ARGS_MAX];
} requests[] = {
	/* clang-format off */
	{ "ProviderOpen", provider_open,
	  { WORD("user", true), WORD("password", true), { "ctimanagers", NODES, true, NULL },
	    WORD("instance", false), { "kind", CHOICE, false, "JTAPI TAPI DIRECT" },
	    { "heartbeat_s", NUMBER, false, NULL }, { "park_monitoring", FLAG, false, NULL },
	    { "key_material", FLAG, false, NULL }, WORD("key", false),
	    { "extended", FLAG, false, NULL }, { "retry_s", NUMBER, false, NULL },
	    { "open_timeout_s", NUMBER, false, NULL }, { "request_timeout_s", NUMBER, false, NULL },
	    { "redirect_timeout_s", NUMBER, false, NULL },
	    { "connect_timeout_s", NUMBER, false, NULL }, { "brief", FLAG, false, NULL } } },
	{ "ProviderClose", do_provider_close, { PROVIDER } },
	{ "ProviderGetCapabilities", do_provider_get_capabilities, { PROVIDER } },
	{ "ProviderGetDeviceInfo", do_provider_get_device_info, { PROVIDER, WORD("after", false) } },
	{ "ProviderGetDirectory", do_provider_get_directory, { PROVIDER, WORD("text", true) } },
	{ "ProviderChangeEventFilter", do_provider_change_event_filter,
	  { PROVIDER, { "park_monitoring", FLAG, false, NULL }, { "key_material", FLAG, false, NULL } } },
	{ "ProviderDeviceAcquire", do_provider_device_acquire, { PROVIDER, DEVICE } },
	{ "ProviderDeviceDeAcquire", do_provider_device_deacquire, { PROVIDER, DEVICE } },
#define MEDIA(needed) \
	{ "registration", CHOICE, needed, "none static dynamic watch" }, \
	{ "ip", ADDRESS, false, NULL }, { "port", NUMBER, false, NULL }, \
	{ "codecs", CODECS, false, NULL }
	{ "DeviceOpen", device_open, { PROVIDER, DEVICE, MEDIA(false) } },
	{ "DeviceRegister", device_register, { OF_DEVICE, MEDIA(true) } },
	{ "DeviceClose", do_device_close, { OF_DEVICE } },
	{ "LineOpen", do_line_open_in,
	  { OF_DEVICE, WORD("dn", true), { "auto_accept", FLAG, false, NULL },
	    WORD("partition", false) } },
	{ "LineClose", do_line_close, { OF_LINE } },
	{ "LineCallInitiate", do_line_call_initiate, { OF_LINE, WORD("called", false) } },
	{ "CallAccept", do_call_accept, { OF_CALL } },
	{ "CallAnswer", do_call_answer, { OF_CALL } },
	{ "CallDisconnect", do_call_disconnect, { OF_CALL } },
	{ "CallHold", do_call_hold, { OF_CALL } },
	{ "CallRetrieve", do_call_retrieve, { OF_CALL } },
	{ "CallRedirect", call_redirect,
	  { OF_CALL, WORD("destination", true), WORD("calling", false),
	    { "css", CHOICE, false, "calling address" }, WORD("original_called", false),
	    { "reset_original_called", FLAG, false, NULL } } },
	{ "CallBlindTransfer", do_call_blind_transfer, { OF_CALL, WORD("destination", true) } },
	{ "CallSetupTransfer", do_call_setup_transfer, { OF_CALL, WORD("destination", false) } },
	{ "CallSetupConference", do_call_setup_conference, { OF_CALL, WORD("destination", false) } },
	{ "CallCompleteTransfer", do_call_complete_transfer, { OF_CALL, OTHER("consult", false) } },
	{ "CallCompleteConference", do_call_complete_conference, { OF_CALL, OTHER("consult", false) } },
	{ "CallDirectTransfer", do_call_direct_transfer, { OF_CALL, OTHER("other", true) } },
	{ "CallJoin", do_call_join, { OF_CALL, { "others", CALLS, true, NULL } } },
	{ "CallPark", do_call_park, { OF_CALL } },
	{ "CallDial", do_call_dial, { OF_CALL, WORD("digits", true) } },
	{ "CallDetectDtmf", do_call_detect_dtmf, { OF_CALL, { "on", FLAG, true, NULL } } },
	{ "CallPlayDtmf", do_call_play_dtmf, { OF_CALL, WORD("digits", true) } },
	{ "LineCallUnPark", do_line_call_unpark, { OF_LINE, WORD("number", true) } },
	{ "LineCallPickup", do_line_call_pickup, { OF_LINE, WORD("group", false) } },
	{ "LineSetForward", do_line_set_forward, { OF_LINE, WORD("destination", false) } },
	{ "LineGetForwardInfo", do_line_get_forward_info, { OF_LINE } },
	{ "LineSetMessageWaiting", do_line_set_message_waiting,
	  { OF_LINE, WORD("destination", true), { "on", FLAG, true, NULL } } },
	{ "LineAutoAcceptChange", do_line_auto_accept_change,
	  { OF_LINE, { "auto_accept", FLAG, true, NULL } } },
	{ "DeviceDataPassThrough", do_device_data_pass_through,
	  { OF_DEVICE, { "data", BYTES, true, NULL } } },
	{ "DeviceSetRTPForCall", do_device_set_rtp_for_call,
	  { OF_CALL, { "ip", ADDRESS, false, NULL }, { "port", NUMBER, false, NULL } } },
	/* clang-format on */
};

#define REQUESTS (sizeof(requests) / sizeof(requests[0]))

const char *bridge_request_at(size_t i, char *takes, size_t size)
{
	size_t n = 0;

	if (i >= REQUESTS)
		return NULL;
	*takes = '\0';
	for (size_t a = 0; a < ARGS_MAX && requests[i].args[a].key && n < size; a++) {
		const struct arg *arg = &requests[i].args[a];

		n += (size_t)snprintf(takes + n, size - n, arg->needed ? "%s%s" : "%s[%s]",
				      a ? " " : "", arg->key);
	}
	return requests[i].name;
}

/* ---- values ------------------------------------------------------------------------------- */

static bool read_call(const char *text, uint64_t *call)
{
	return bridge_handle_read(text, call) && strchr(text, '|');
}

static bool read_address(const struct bridge *b, const char *text, uint64_t *ip)
{
	struct in_addr in;

	if (!text || inet_pton(AF_INET, text, &in) != 1)
		return false;
	*ip = bridge_media_address(b, ntohl(in.s_addr));
	return true;
}

/* By its number, or as in hosts.h. */
static bool read_node(const struct bridge *b, const json_t *node, uint64_t *number,
		      struct sim_error *why)
{
	json_int_t whole = 0;

	if (json_is_string(node))
		whole = bridge_host_node(b->topology, json_string_value(node), why);
	else
		sim_json_integer(node, &whole);
	*number = (uint64_t)whole;
	return *number >= 1 && *number <= SIM_TOPOLOGY_NODES;
}

static bool read_choice(const char *text, const char *choices, uint64_t *value)
{
	size_t len = text ? strlen(text) : 0;

	for (*value = 0; len && *choices; (*value)++) {
		size_t n = strcspn(choices, " ");

		if (n == len && !strncmp(choices, text, n))
			return true;
		choices += n + (choices[n] == ' ');
	}
	return false;
}

static bool read_bytes(const char *text, struct value *v)
{
	size_t n = text ? strlen(text) : 1;

	if (n % 2 || n / 2 > CTI_DATA_MAX || strspn(text, "0123456789abcdefABCDEF") != n)
		return false;
	for (v->bytes_n = 0; v->bytes_n < n / 2; v->bytes_n++) {
		char pair[3] = { text[2 * v->bytes_n], text[2 * v->bytes_n + 1], '\0' };

		v->bytes[v->bytes_n] = (uint8_t)strtoul(pair, NULL, 16);
	}
	return true;
}

static bool read_number(const json_t *json, uint64_t *number)
{
	json_int_t value;
	bool whole = sim_json_integer(json, &value);

	*number = (uint64_t)value;
	return whole && value >= 0 && value <= UINT32_MAX;
}

static bool read_one(const struct bridge *b, enum type type, const json_t *json, uint64_t *number,
		     struct sim_error *why)
{
	if (type == CALLS)
		return read_call(json_string_value(json), number);
	if (type == NODES)
		return read_node(b, json, number, why);
	return read_number(json, number) && *number > 0;
}

static bool read_list(const struct bridge *b, enum type type, const json_t *json, struct value *v,
		      struct sim_error *why)
{
	size_t most = type == CALLS   ? CTI_OTHERS_MAX
		      : type == NODES ? CTI_CTIMANAGERS_MAX
				      : CTI_CODECS_MAX;

	if (!json_is_array(json) || json_array_size(json) > most || !json_array_size(json))
		return false;
	for (v->list_n = 0; v->list_n < json_array_size(json); v->list_n++)
		if (!read_one(b, type, json_array_get(json, v->list_n), &v->list[v->list_n], why))
			return false;
	return true;
}

static bool read_value(const struct bridge *b, const struct arg *arg, const json_t *json,
		       struct value *v, struct sim_error *why)
{
	v->given = true;
	v->text = json_string_value(json);
	switch (arg->type) {
	case NONE:
		return false;
	case TEXT:
		return v->text != NULL;
	case NUMBER:
		return read_number(json, &v->number);
	case FLAG:
		v->number = json_is_true(json);
		return json_is_boolean(json);
	case HANDLE:
		return bridge_handle_read(v->text, &v->number);
	case CALL:
		return read_call(v->text, &v->number);
	case CALLS:
	case NODES:
	case CODECS:
		return read_list(b, arg->type, json, v, why);
	case BYTES:
		return read_bytes(v->text, v);
	case ADDRESS:
		return read_address(b, v->text, &v->number);
	case CHOICE:
		return read_choice(v->text, arg->choices, &v->number);
	}
	return false;
}

static const char *form(const struct arg *arg)
{
	static const char *const forms[] = {
		[NONE] = "",
		[TEXT] = "a text",
		[NUMBER] = "a whole number from 0",
		[FLAG] = "true or false",
		[HANDLE] = "a handle that an event told, as \"3\"",
		[CALL] = "a call, as \"2|17\"",
		[CALLS] = "a list of calls, as [\"2|17\"]",
		[NODES] = "a list of nodes, as [\"ccm1\"] or [1]",
		[BYTES] = "bytes in hexadecimal, as \"00ff\"",
		[ADDRESS] = "an address, as \"127.1.0.102\"",
		[CODECS] = "a list of numbers, as [4]",
	};

	return arg->type == CHOICE ? arg->choices : forms[arg->type];
}

/* ---- requests ------------------------------------------------------------------------------- */

__attribute__((format(printf, 3, 4))) static void refuse(struct bridge *b, json_t *line,
							 const char *format, ...)
{
	json_t *o = json_object();
	va_list args;

	va_start(args, format);
	json_object_set_new(o, "event", json_string("Error"));
	json_object_set_new(o, "line", json_integer((json_int_t)b->line));
	if (json_object_get(line, "id"))
		json_object_set(o, "id", json_object_get(line, "id"));
	json_object_set_new(o, "text", json_vsprintf(format, args));
	va_end(args);
	bridge_put(b, o);
}

/* Accepts "line-open" for "LineOpen", and "device-handle" for "device_handle". */
static bool is_spelling_of(const char *name, const char *given)
{
	if (!strchr(given, '-'))
		return !strcmp(name, given);
	for (size_t i = 0; name[i]; i++, given++) {
		if (i && *given == '-' && isupper((unsigned char)name[i]))
			given++;
		if (*given != (name[i] == '_' ? '-' : tolower((unsigned char)name[i])))
			return false;
	}
	return !*given;
}

static const struct request *find(const char *name)
{
	for (size_t i = 0; name && i < REQUESTS; i++)
		if (is_spelling_of(requests[i].name, name))
			return &requests[i];
	return NULL;
}

static const struct arg *find_arg(const struct request *r, const char *key, size_t *at)
{
	for (*at = 0; *at < ARGS_MAX && r->args[*at].key; (*at)++)
		if (is_spelling_of(r->args[*at].key, key))
			return &r->args[*at];
	return NULL;
}

/* False: something is wrong, and was said. */
static bool read_values(struct bridge *b, json_t *line, const struct request *r, struct value *v)
{
	struct sim_error why = { 0 };
	char takes[300];
	const char *key;
	json_t *json;
	size_t at;

	json_object_foreach(line, key, json)
	{
		const struct arg *arg = find_arg(r, key, &at);

		if (!strcmp(key, "request") || !strcmp(key, "id"))
			continue;
		if (!arg) {
			bridge_request_at((size_t)(r - requests), takes, sizeof(takes));
			refuse(b, line, "%s has no '%s'; it takes: %s", r->name, key, takes);
			return false;
		}
		if (json_is_null(json) && !arg->needed)
			continue;
		if (v[at].given) {
			refuse(b, line, "%s: %s is given twice", r->name, arg->key);
			return false;
		}
		if (!read_value(b, arg, json, &v[at], &why)) {
			refuse(b, line, "%s: %s has to be %s%s%s", r->name, key, form(arg),
			       *why.text ? ": " : "", why.text);
			return false;
		}
	}
	for (at = 0; at < ARGS_MAX && r->args[at].key; at++)
		if (r->args[at].needed && !v[at].given) {
			bridge_request_at((size_t)(r - requests), takes, sizeof(takes));
			refuse(b, line, "%s: %s is missing; it takes: %s", r->name, r->args[at].key,
			       takes);
			return false;
		}
	return true;
}

/* Of what was not sent at all. */
static void answer(struct bridge *b, json_t *line, const struct request *r, uint32_t result)
{
	json_t *o = json_object();

	json_object_set_new(o, "event", json_string("Response"));
	if (json_object_get(line, "id"))
		json_object_set(o, "id", json_object_get(line, "id"));
	json_object_set_new(o, "request", json_string(r->name));
	json_object_set_new(o, "result", json_string(cti_error_name(result)));
	json_object_set_new(o, "text",
			    json_string(b->refusal ? b->refusal : cti_error_text(result)));
	b->refusal = NULL;
	bridge_put(b, o);
}

static void make(struct bridge *b, json_t *line, const struct request *r, const struct value *v)
{
	int seq = r->make(b, v);
	char key[24];

	if (seq < 0) {
		answer(b, line, r, 0x8CCC0000 | (uint32_t)-seq);
		return;
	}
	snprintf(key, sizeof(key), "%d", seq);
	/* null: answered without an id, but waited for at the end of the input. */
	if (json_object_get(line, "id"))
		json_object_set(b->asked, key, json_object_get(line, "id"));
	else
		json_object_set_new(b->asked, key, json_null());
}

void bridge_request(struct bridge *b, const char *text, size_t len)
{
	struct value *values;
	const struct request *r;
	json_error_t error;
	json_t *line, *id;

	b->line++;
	if (len == BRIDGE_LINE_MAX) {
		refuse(b, NULL, "a request is one line of less than 64 KiB");
		return;
	}
	len = sim_blank_end(text, len);
	if (!len)
		return;
	line = sim_json_parse(text, len, JSON_REJECT_DUPLICATES, &error);
	r = line ? find(json_string_value(json_object_get(line, "request"))) : NULL;
	id = json_object_get(line, "id");
	if (bridge_take_inspection(b, line)) {
		json_decref(line);
		return;
	}
	if (!json_is_object(line)) {
		refuse(b, NULL, "this is no JSON object: %s", line ? "{...} is" : error.text);
	} else if (b->remote && (json_is_array(id) || json_is_object(id) ||
				 json_string_length(id) > BRIDGE_REMOTE_ID_MAX)) {
		refuse(b, line,
		       "the id of a remote request is a number, or a string of at most %d bytes",
		       BRIDGE_REMOTE_ID_MAX);
	} else if (!r) {
		refuse(b, line, "there is no such request; rehome app-bridge --help lists them");
	} else {
		values = checked_calloc(ARGS_MAX, sizeof(*values));
		if (read_values(b, line, r, values))
			make(b, line, r, values);
		free(values);
	}
	json_decref(line);
}
