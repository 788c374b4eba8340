/*
 * softphone - a phone on the screen (APP-01, APP-02).
 *
 * Alone it has a device of its own, a CTI port whose voice it ends; in tandem it controls a desk phone. All
 * that it does is done by the desk (sim/apps/desk), in both modes the same.
 */
#include "sim/apps/softphone/softphone.h"

#include <string.h>

static void on_event(struct cti *cti, const struct cti_event *e)
{
	struct softphone *s = cti_data(cti);

	sim_desk_event(&s->desk, cti, e);
	/* A port that does not accept a call loses it before its user has looked up (RTP-09). */
	if (s->settings->device && e->state == CTI_OFFERING &&
	    (e->kind == CTI_NEW_CALL || e->kind == CTI_EXISTING_CALL))
		cti_call_accept(cti, e->call);
}

static void on_other(struct cti *cti, const struct sdl_signal *sig)
{
	struct softphone *s = cti_data(cti);

	sim_desk_other(&s->desk, cti, sig);
}

static uint32_t command(struct cti *cti, const AppCommand *m)
{
	struct softphone *s = cti_data(cti);

	return sim_desk_command(&s->desk, cti, m);
}

static const char *read_device(struct sim_data *d, const char *key)
{
	const char *name = data_text(d, "a softphone", key);

	if (name && (!*name || strlen(name) > CTI_DEVICE_MAX))
		data_stop(d, name, "%s: a device name has at most %d characters", key,
			  CTI_DEVICE_MAX);
	return name;
}

static void read_file(struct sim_data *d, void *settings)
{
	struct softphone_settings *s = settings;

	data_only(d, "a softphone", (const char *const[]){ "device", "phone", NULL }, 0);
	s->device = read_device(d, "device");
	s->phone = read_device(d, "phone");
	if (!s->device == !s->phone)
		data_stop(d, NULL,
			  "a softphone needs either device = \"CTIP_...\" (its own CTI port) or "
			  "phone = \"SEP...\" (a desk phone to control)");
}

static const char *device_of(const void *settings)
{
	const struct softphone_settings *s = settings;

	return s->device ? s->device : s->phone;
}

static void begin(struct cti *cti, const void *settings)
{
	struct softphone *s = cti_data(cti);
	struct sim_app_device device;

	s->settings = settings;
	device = (struct sim_app_device){
		.name = device_of(settings),
		.media = s->settings->device ? CTI_STATIC_MEDIA : CTI_WATCH,
	};
	sim_desk_begin(&s->desk);
	sim_desk_lasts(&s->desk, sim_app_lasting(cti));
	sim_desk_open(&s->desk, cti, &device);
}

static void end(void *data)
{
	struct softphone *s = data;

	sim_desk_end(&s->desk);
}

static const char *left(const void *data)
{
	const struct softphone *s = data;

	return s->desk.calls ? "a call" : NULL;
}

static const struct cti_app callbacks = { .on_event = on_event };

const struct sim_app_kind sim_softphone = {
	.name = "softphone",
	.summary = "Run a softphone in the terminal, on its own CTI port or controlling a desk "
		   "phone.\v"
		   "Desk phones must be " SIM_APP_SUPPORTED_PHONES,
	.phones =
		"A softphone has a CTI port of its own, or controls an SCCP phone, or a SIP phone "
		"of the models 7911, 7941, 7961, 7970 and 7971.",
	.callbacks = &callbacks,
	.read = read_file,
	.settings_size = sizeof(struct softphone_settings),
	.data_size = sizeof(struct softphone),
	.lasting_size = sizeof(struct desk_history),
	.begin = begin,
	.end = end,
	.left = left,
	.command = command,
	.device = device_of,
	.other = on_other,
};
