/* A CTIDeviceLineMgr changes the registration of a device that is already open.
 *
 * The CallManager decides, and the opener keeps its old registration until then. While the device
 * moves, a change waits for its arrival. While no CallManager is available, a change succeeds as an
 * open would (CMF-10). */
#include "ctimanager/device.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/msg/cti_relay.h"

/* What can be refused without a CallManager. */
static uint32_t check(const struct device *d, const struct opener *o, const DeviceRegister *req)
{
	if (!req->has_registration)
		return CTIERR_SUCCESS;
	if ((unsigned)req->registration > MEDIA_REGISTRATION__DYNAMIC)
		return CTIERR_INVALID_PARAMETER;
	if (ctim_device_is_phone(d) && req->registration != MEDIA_REGISTRATION__NO_MEDIA)
		return CTIERR_CANNOT_TERMINATE_MEDIA_ON_PHONE;
	if (d->kind == DEVICE_KIND__DEVICE_ROUTE_POINT &&
	    req->registration == MEDIA_REGISTRATION__STATIC)
		return CTIERR_DEVICE_REGISTRATION_FAILED_NOT_SUPPORTED_MEDIATYPE;
	return ctim_device_media_conflict(d, o);
}

static void apply(struct opener *o, const DeviceRegister *req)
{
	CtiHandlerDeviceOpen *old = ctim_opener_unpack(o);
	CtiHandlerDeviceOpen request = *old;
	DeviceOpen open = *old->open;

	msg_carry(req, &open);
	request.open = &open;
	ctim_opener_set_request(o, &request);
	cti_handler_device_open__free_unpacked(old, NULL);
}

void ctim_device_end_change(struct sdl_process *self, struct opener *o, uint32_t result)
{
	if (!result)
		apply(o, &o->changes->request);
	ctim_device_respond(self, o, o->changes->request.seq, result);
	ctim_opener_drop_change(o);
}

void ctim_device_run_changes(struct sdl_process *self, struct opener *o)
{
	struct device *d = sdl_data(self);

	while (o->changes && !o->registering) {
		const DeviceRegister *req = &o->changes->request;
		uint32_t error = check(d, o, req);

		if (!error && req->has_registration && d->node && !ctim_device_is_phone(d)) {
			struct pending *p = ctim_device_add_pending(d, PENDING_JOIN, d->node);

			p->opener = o->id;
			p->request = SIG_DeviceRegister;
			ctim_device_ask_open(self, p);
			return;
		}
		if (!error && o->has_registration && o->registered) {
			ctim_device_send_close(self, d->node, o, false);
			o->registered = false;
		}
		ctim_device_end_change(self, o, error);
	}
}

int ctim_device_on_register(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DeviceRegister *req = sig->msg;
	struct opener *o = ctim_device_opener_of(sdl_data(self), sig->from);
	struct change *c;

	if (!o || o->state != OPENER_OPEN)
		return sdl_state(self);
	c = checked_calloc(1, sizeof(*c) + req->n_codec * sizeof(c->codec[0]));
	c->request = *req;
	c->request.codec = c->codec;
	for (size_t i = 0; i < req->n_codec; i++)
		c->codec[i] = req->codec[i];
	DL_APPEND(o->changes, c);
	if (ctim_device_in_service(self) || sdl_state(self) == WAITING)
		ctim_device_run_changes(self, o);
	return sdl_state(self);
}

/* ---- vacant ports --------------------------------------------------------------------------- */

bool ctim_device_hidden(const struct device *d, const struct opener *o)
{
	return d->vacant && o->extended;
}

static bool extended_request_is_pending(const struct device *d)
{
	for (const struct pending *p = d->pending; p; p = p->next) {
		const struct opener *o = ctim_device_opener(d, p->opener);

		if (p->kind == PENDING_CALL && o && o->extended)
			return true;
	}
	return false;
}

void ctim_device_set_vacant(struct sdl_process *self, bool vacant)
{
	struct device *d = sdl_data(self);
	bool tell = vacant != d->vacant && ctim_device_in_service(self);

	d->vacating = tell && vacant && extended_request_is_pending(d);
	if (d->vacating)
		return;
	/* Only the remote calls of shared lines can be left. */
	for (const struct call *c = d->calls; c && tell && vacant; c = c->next) {
		struct call ending = *c;

		if (c->line->state == LINE_OPEN)
			ctim_device_tell_call_end(self, CTI_TO_EXTENDED, &ending, NULL);
	}
	d->vacant = vacant;
	for (struct opener *o = d->openers; o && tell; o = o->next)
		ctim_device_settle_opener(self, o);
}

int ctim_device_on_vacant(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct device *d = sdl_data(self);
	const CtiPortVacantNotify *notify = sig->msg;

	if (sdl_pid_equal(sig->from, d->pid))
		ctim_device_set_vacant(self, notify->vacant);
	return sdl_state(self);
}

bool ctim_device_is_passive(const struct device *d)
{
	bool extended = false;

	for (const struct opener *o = d->openers; o; o = o->next) {
		if (o->state != OPENER_LOOKUP && !o->extended)
			return false;
		extended |= o->extended;
	}
	return extended && d->kind == DEVICE_KIND__DEVICE_CTI_PORT;
}

void ctim_device_report_passive(struct sdl_process *self)
{
	struct device *d = sdl_data(self);
	CtiPortPassiveNotify notify = CTI_PORT_PASSIVE_NOTIFY__INIT;

	if (!d->node || d->passive == ctim_device_is_passive(d))
		return;
	notify.passive = d->passive = !d->passive;
	sdl_send(self, d->pid, SIG_CtiPortPassiveNotify, &notify);
}
