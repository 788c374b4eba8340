/* A CTIDeviceLineMgr whose phone has Extension Mobility (EXM-20, EXM-21).
 *
 * A login is in the database before the phone restarts, which waits for the end of a call. The device
 * therefore reads it while it is out of service for that restart, and only then notifies the
 * applications. If the restart comes first, as on a stale node, the phone's lines differ from the
 * configuration, and the device leaves service by itself when it learns of the login. */
#include "common/msg/device_list.h"
#include "ctimanager/device.h"
#include "ctimanager/handler.h"

static uint32_t configured_lines(const struct device *d)
{
	DeviceConfig *config = ctim_device_unpack_config(d);
	uint32_t hash = msg_lines_hash(config->line, config->n_line);

	device_config__free_unpacked(config, NULL);
	return hash;
}

void ctim_device_note_lines(struct device *d, uint32_t hash)
{
	d->phone_lines = hash;
	d->login_due |= d->mobility && hash != configured_lines(d);
}

void ctim_device_tell_login(struct sdl_process *self, const struct opener *to,
			    const CtiDbDeviceRes *res)
{
	struct device *d = sdl_data(self);
	CtiDbDeviceRes told = *res;

	if (!res->info || !res->device ||
	    (sdl_state(self) != LOOKING_UP &&
	     msg_lines_hash(res->device->line, res->device->n_line) != configured_lines(d)))
		return;
	d->mobility = true;
	told.cookie = COOKIE_RESTARTED;
	for (const struct opener *o = d->openers; o; o = o->next)
		if (o->extended && (to ? o == to : o->state != OPENER_LOOKUP))
			sdl_send(self, o->handler, SIG_CtiDbDeviceRes, &told);
}

bool ctim_device_keep_line(struct sdl_process *self, struct line *l)
{
	struct device *d = sdl_data(self);

	if (!d->mobility || d->phone_lines == configured_lines(d))
		return false;
	l->state = LINE_CLOSED;
	for (struct opener *o = d->openers; o; o = o->next) {
		struct line_user *u = ctim_opener_line_of(o, l);

		if (u && !u->answered) {
			ctim_device_answer_line(self, o, u, CTIERR_SUCCESS);
			ctim_device_tell_line_out_of_service(self, o, u);
		}
	}
	return true;
}

int ctim_device_on_login(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);

	(void)sig;
	d->mobility = d->stale = d->login_due = true;
	if (!ctim_device_attached(self))
		return sdl_state(self) == WAITING ? ctim_device_seek_anew(self) : sdl_state(self);
	if (!d->phone_lines || d->phone_lines == configured_lines(d))
		return sdl_state(self);
	ctim_device_leave(self, OUT_OF_SERVICE_CAUSE__DEVICE_UNREGISTERED,
			  CTIERR_DEVICE_OUT_OF_SERVICE, CAUSE_CALL_DESTINATIONOUTOFORDER);
	return ctim_device_seek_anew(self);
}
