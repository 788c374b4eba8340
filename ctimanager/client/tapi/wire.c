/* Requests to the bridge, and the lines that come back. See docs/reference/app-bridge.md. */
#include "ctimanager/client/tapi/internal.h"

#define LINE_MAX_BYTES (4 << 20)

static tapi_handler on_response, on_error;

/* The most frequent come first. */
static const struct {
	const char *name;
	tapi_handler *handle;
} events[] = {
	{ "CallStateChanged", tapi_on_call },
	{ "Response", on_response },
	{ "NewCall", tapi_on_call },
	{ "CallClosed", tapi_on_call_ended },
	{ "StartReception", tapi_on_media },
	{ "StartTransmission", tapi_on_media },
	{ "StopReception", tapi_on_media },
	{ "StopTransmission", tapi_on_media },
	{ "DeviceCallOpenLogicalChannel", tapi_on_media },
	{ "CallPartyInfoChanged", tapi_on_call },
	{ "GlobalCallHandleChanged", tapi_on_call },
	{ "ExistingCall", tapi_on_call },
	{ "ExistingCallCompleted", tapi_on_snapshot_complete },
	{ "CallObservationEnded", tapi_on_call_ended },
	{ "Dtmf", tapi_on_digits },
	{ "LineConferenceStarted", tapi_on_conference_started },
	{ "LineConferenceEnded", tapi_on_conference_ended },
	{ "LineInService", tapi_on_line_in_service },
	{ "LineOutOfService", tapi_on_line_out_of_service },
	{ "LineClosed", tapi_on_line_closed },
	{ "LineForward", tapi_on_forward },
	{ "DeviceInService", tapi_on_device_in_service },
	{ "DeviceOutOfService", tapi_on_device_out_of_service },
	{ "DeviceClosed", tapi_on_device_closed },
	{ "ProviderDeviceConfigurationChanged", tapi_on_device_changed },
	{ "ProviderInService", tapi_on_provider_in_service },
	{ "ProviderOutOfService", tapi_on_provider_out_of_service },
	{ "ProviderClosed", tapi_on_provider_closed },
	{ "ProviderUnreachable", tapi_on_unreachable },
	{ "Hello", tapi_on_hello },
	{ "RelayError", tapi_on_relay_error },
	{ "Error", on_error },
};

static void put(struct tapi_service *s, const char *text)
{
	tapi_append(&s->out, text, strlen(text));
}

void tapi_put_json(struct tapi_service *s, const char *key, const char *json)
{
	put(s, s->out.n ? ",\"" : "{\"");
	put(s, key);
	put(s, "\":");
	put(s, json);
}

void tapi_put_text(struct tapi_service *s, const char *key, const char *text)
{
	if (!*text)
		return;
	tapi_put_json(s, key, "");
	tapi_json_quote(&s->out, text);
}

void tapi_put_number(struct tapi_service *s, const char *key, uint32_t number)
{
	char text[12];

	snprintf(text, sizeof(text), "%u", number);
	if (number)
		tapi_put_json(s, key, text);
}

void tapi_put_address(struct tapi_service *s, uint32_t ip, uint32_t port)
{
	char text[16];

	snprintf(text, sizeof(text), "%u.%u.%u.%u", ip >> 24, ip >> 16 & 255, ip >> 8 & 255,
		 ip & 255);
	tapi_put_text(s, "ip", text);
	tapi_put_number(s, "port", port);
}

void tapi_put_element(struct tapi_service *s, const char *key, const char *element, bool quoted)
{
	if (s->out.n && s->out.bytes[s->out.n - 1] == ']')
		s->out.bytes[s->out.n - 1] = ',';
	else
		tapi_put_json(s, key, "[");
	if (quoted)
		tapi_json_quote(&s->out, element);
	else
		put(s, element);
	put(s, "]");
}

int32_t tapi_new_request_id(struct tapi_service *s)
{
	s->last_request = s->last_request % INT32_MAX + 1;
	return s->last_request;
}

struct tapi_request *tapi_ask(struct tapi_service *s, const char *name, tapi_done *done)
{
	struct tapi_request *request = TAPI_NEW(struct tapi_request);

	request->id = tapi_new_request_id(s);
	request->done = done;
	request->function = s->function;
	DL_APPEND(s->requests, request);
	s->requests_n++;
	tapi_put_text(s, "request", name);
	tapi_put_number(s, "id", (uint32_t)request->id);
	return request;
}

int32_t tapi_send(struct tapi_service *s)
{
	put(s, "}\n");
	if (s->connected)
		s->host.send(s->host.data, s->out.bytes, s->out.n);
	s->out.n = 0;
	return s->last_request;
}

static void finish(struct tapi_service *s, struct tapi_request *request, int32_t error,
		   struct tapi_json response)
{
	const char *function = s->function;

	DL_DELETE(s->requests, request);
	s->requests_n--;
	s->function = request->function;
	if (request->done)
		request->done(s, request, error, response);
	s->function = function;
	free(request);
}

void tapi_fail_requests(struct tapi_service *s)
{
	while (s->requests)
		finish(s, s->requests, LINEERR_OPERATIONFAILED, (struct tapi_json){ 0 });
}

static void answer(struct tapi_service *s, struct tapi_json event, const char *result)
{
	int32_t id = (int32_t)tapi_json_number(event, "id"), error = 0;
	struct tapi_request *request;

	if (strcmp(result, "OK") != 0) {
		error = tapi_cti_error(result);
		snprintf(s->cause, sizeof(s->cause), "%s (%s)", tapi_json_text(event, "text"),
			 result);
	}
	DL_SEARCH_SCALAR(s->requests, request, id, id);
	if (request)
		finish(s, request, error, event);
	else if (error)
		tapi_lost(s, s->cause); /* otherwise some request would never be answered */
}

static void on_response(struct tapi_service *s, struct tapi_json event)
{
	answer(s, event, tapi_json_text(event, "result"));
}

static void on_error(struct tapi_service *s, struct tapi_json event)
{
	answer(s, event, "INVALID_PARAMETER");
}

static void on_line(struct tapi_service *s, char *line, size_t n)
{
	struct tapi_json event;
	const char *name;

	if (!tapi_json_parse(&s->reader, line, n, &event)) {
		tapi_lost(s, "the server does not speak the relay's protocol; check its address");
		return;
	}
	name = tapi_json_text(event, "event");
	for (size_t i = 0; i < TAPI_COUNT(events); i++) {
		if (!strcmp(events[i].name, name)) {
			events[i].handle(s, event);
			return;
		}
	}
}

void tapi_receive(struct tapi_service *s, const char *bytes, size_t n)
{
	while (n > 0 && s->connected) {
		const char *end = memchr(bytes, '\n', n);
		size_t piece = end ? (size_t)(end - bytes) + 1 : n, length = s->in.n + piece;

		if (length > LINE_MAX_BYTES) {
			tapi_lost(s, "the relay has sent a line of more than 4 MiB");
			return;
		}
		tapi_append(&s->in, bytes, piece);
		bytes += piece;
		n -= piece;
		if (!end)
			return;
		s->in.n = 0;
		if (length > 2)
			on_line(s, s->in.bytes, length);
	}
}
