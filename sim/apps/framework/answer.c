/* What the cluster answers to a command, for who waits for that. */
#include <stdio.h>
#include <string.h>

#include "sdl/view/text.h"
#include "sim/apps/framework/commands.h"

#define DEVICES_SHOWN 200 /* so that they fit into one CommandResult */

void sim_app_await(struct sim_app *app, const struct sdl_signal *sig)
{
	const AppCommand *m = sig->msg;

	app->patient = (struct sim_app_asker){ .pid = sig->from };
	snprintf(app->patient.verb, sizeof(app->patient.verb), "%s", m->verb);
	app->awaited = app->requested;
}

static void tell_devices(struct cti *cti, const struct cti_event *e)
{
	size_t n = e->devices_n < DEVICES_SHOWN ? e->devices_n : DEVICES_SHOWN;

	for (size_t i = 0; i < n; i++) {
		const struct cti_device_info *d = e->devices[i];
		char lines[200] = "";
		struct sdl_text list = sdl_text_in(lines, sizeof(lines));

		for (size_t k = 0; k < d->lines_n; k++)
			sdl_text_put(&list, " %s%s%s", d->lines[k]->dn,
				     *d->lines[k]->partition ? "/" : "", d->lines[k]->partition);
		sim_app_answer(cti, "%-15s  %-15s %s%s%s", d->name, d->model, lines,
			       list.wanted >= sizeof(lines) ? "..." : "",
			       d->restricted ? "  (restricted)" : "");
	}
	if (n && (e->more || n < e->devices_n))
		sim_app_answer(cti, "for more, add --after %s", e->devices[n - 1]->name);
}

/* What a verb asks for, and nothing else says. */
static void tell_answer(struct cti *cti, const struct cti_event *e)
{
	static const struct {
		uint32_t flag;
		const char *what;
	} rights[] = {
		{ CTI_MAY_CONTROL_ALL_DEVICES, "control of all devices" },
		{ CTI_MAY_MONITOR_PARK, "call park monitoring" },
		{ CTI_MAY_MODIFY_CALLING_NUMBER, "calling number modification" },
		{ CTI_MAY_RECEIVE_SRTP_KEYS, "reception of SRTP key material" },
	};

	if (!strcmp(e->request, "LineGetForwardInfo"))
		sim_app_answer(cti, "%s%s", *e->number ? "forwarded to " : "not forwarded",
			       e->number);
	else if (!strcmp(e->request, "ProviderGetDeviceInfo"))
		tell_devices(cti, e);
	else if (!strcmp(e->request, "CallPark"))
		sim_app_answer(cti, "parked at %s", e->number);
	if (strcmp(e->request, "ProviderGetCapabilities") != 0)
		return;
	if (!(e->capabilities & CTI_MAY_CONTROL_ALL_DEVICES))
		sim_app_answer(cti, "control of its own devices");
	for (size_t i = 0; i < sizeof(rights) / sizeof(rights[0]); i++)
		if (e->capabilities & rights[i].flag)
			sim_app_answer(cti, "%s", rights[i].what);
}

void sim_app_answered(struct sim_app *app, const struct cti_event *e)
{
	const struct sim_app_asker asker = app->patient;
	bool refused_line = e->result && !strcmp(e->request, "LineOpen") && e->seq < app->awaited;

	if (!app->awaited || (e->seq != app->awaited && !refused_line))
		return;
	if (!e->result && app->requested > 0) { /* the device is open: now its lines */
		app->awaited = app->requested;
		return;
	}
	app->awaited = 0;
	sim_app_late_begin(app->cti, &asker);
	if (!e->result)
		tell_answer(app->cti, e);
	sim_app_late_end(app->cti, &asker, e->result, e->text);
}
