/* What a film records within an application: its events in their order, and its refused requests. In
 * a large cluster, it has only the events of the provider. */
#include "sim/state/film_private.h"

#include <sys/param.h>

#include "common/base/cti_error.h"
#include "sdl/view/fields.h"
#include "sim/base/json_text.h"

static bool is_provider_event(uint16_t signal)
{
	return signal == SIG_ProviderInService || signal == SIG_ProviderOutOfService ||
	       signal == SIG_ProviderClosed || signal == SIG_ProviderUserChanged;
}

/* sim/map/events.js has words for each of them. */
static bool is_shown(uint16_t signal)
{
	switch (signal) {
	case SIG_ProviderDeviceConfigurationChanged:
	case SIG_DeviceInService:
	case SIG_DeviceOutOfService:
	case SIG_DeviceClosed:
	case SIG_LineInService:
	case SIG_LineOutOfService:
	case SIG_NewCall:
	case SIG_ExistingCall:
	case SIG_CallClosed:
	case SIG_CallObservationEnded:
	case SIG_DeviceCallOpenLogicalChannel:
	case SIG_Response:
		return true;
	default:
		return is_provider_event(signal);
	}
}

static void note_request(struct sim_film *f, const struct sdl_record_entry *e,
			 const ProtobufCMessage *m)
{
	const char *device = sdl_field_device(m);
	int64_t seq, media = 0;

	if (sdl_field_int(m, "seq", &seq) < 0)
		return;
	sdl_field_int(m, "registration", &media);
	f->requests[f->requests_n++ % FILM_REQUESTS_MAX] =
		(struct film_request){ (uint32_t)seq, e->number, e->node, (uint8_t)media,
				       device ? film_find(f, FILM_DEVICE, device) : NULL };
}

static const struct film_request *request_of(const struct sim_film *f, uint8_t node, uint32_t seq)
{
	for (size_t i = 1; i <= MIN(f->requests_n, FILM_REQUESTS_MAX); i++) {
		const struct film_request *r =
			&f->requests[(f->requests_n - i) % FILM_REQUESTS_MAX];

		if (r->node == node && r->seq == seq)
			return r;
	}
	return NULL;
}

static void add_error(json_t *event, uint32_t error)
{
	if (error)
		json_object_update_new(event,
				       json_pack("{s:s*, s:s*}", "error", cti_error_name(error),
						 "text", cti_error_text(error)));
}

/* Returns the event of a refusal, or NULL. */
static json_t *on_response(struct sim_film *f, uint8_t node, const Response *response)
{
	const struct film_request *r = request_of(f, node, response->seq);
	json_t *event;

	if (!response->result && r && r->device && r->media) {
		r->device->media = r->media;
		film_touch(f, r->device);
	}
	if (!response->result)
		return NULL;
	event = json_pack("{s:s, s:s*, s:o*}", "event", "Response", "request",
			  r ? signal_def(r->signal)->name : NULL, "device",
			  r && r->device ? sim_json_text(FILM_NAME(r->device)) : NULL);
	add_error(event, response->result);
	if (response->text && *response->text)
		json_object_set_new(event, "text", sim_json_text(response->text));
	return event;
}

static json_t *event_json(uint16_t signal, const ProtobufCMessage *m)
{
	static const char *const fields[] = { "device", "dn", "cause", "change", "calling" };
	json_t *event = json_pack("{s:s}", "event", signal_def(signal)->name);
	char text[SDL_FIELD_TEXT_MAX];
	int64_t number;

	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
		if (sdl_field_text(m, fields[i], text, sizeof(text)) > 0)
			json_object_set_new(event, fields[i], sim_json_text(text));
	if (sdl_field_int(m, "node", &number) == 0)
		json_object_set_new(event, "node", json_integer(number));
	if ((signal == SIG_ProviderClosed || signal == SIG_DeviceClosed) &&
	    sdl_field_int(m, "reason", &number) == 0)
		add_error(event, (uint32_t)number);
	return event;
}

void film_follow_app(struct sim_film *f, const struct sdl_record_entry *e)
{
	const bool small = f->devices_n <= FILM_SMALL_MAX;
	const bool request =
		small && state_is_application(e->from) && state_role_of(e->to) == ROLE_PROVIDER;
	const bool told = state_is_application(e->to) &&
			  (small ? is_shown(e->number) : is_provider_event(e->number));
	const struct state_program *app = told ? state_program_at(f->state, e->node, e->app) : NULL;
	ProtobufCMessage *m =
		request || app ? sdl_fields_unpack(e->number, e->payload, e->payload_len) : NULL;
	json_t *event = NULL;

	if (m && request)
		note_request(f, e, m);
	else if (m)
		event = e->number == SIG_Response ? on_response(f, e->node, (const Response *)m)
						  : event_json(e->number, m);
	if (event) {
		const char *device = sim_json_string(event, "device");
		const uint32_t cause =
			effects_cause_of_device(f->effects, *device ? device : app->name, 0, 0);

		film_event(f, app->name, event);
		film_blame(f, cause);
	}
	sdl_fields_free(&m);
}
