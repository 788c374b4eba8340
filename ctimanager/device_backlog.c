/* A CTIDeviceLineMgr that is one of many to fail over or rehome (CmStatusNotify.backlog) combines
 * signals: it opens its lines in the request for the device, and reports the device and its lines to
 * an application in one event. This halves the round trips to the CallManager, and takes four
 * messages between programs instead of ten. The separate signals remain the general case, and are
 * used whenever there is more to report, such as a call. */
#include "ctimanager/device.h"
#include "common/base/phone_address.h"

static bool has_few_lines(const struct device *d)
{
	size_t n = 0;

	for (const struct line *l = d->lines; l; l = l->next)
		n++;
	return n <= COMBINED_LINES_MAX;
}

/* The media of all openers must be requested before a line can accept calls. */
static bool has_several_registrations(const struct device *d)
{
	unsigned n = 0;

	for (const struct opener *o = d->openers; o; o = o->next)
		n += o->has_registration;
	return n > 1;
}

void ctim_device_add_lines(const struct device *d, CtiDeviceOpenDeviceReq *req,
			   struct combined_lines *storage)
{
	if (!d->backlog || ctim_device_is_phone(d) || !has_few_lines(d) ||
	    has_several_registrations(d))
		return;
	req->line = storage->list;
	for (struct line *l = d->lines; l; l = l->next) {
		CtiLineOpenLineReq *line = &storage->line[req->n_line];

		*line = (CtiLineOpenLineReq)CTI_LINE_OPEN_LINE_REQ__INIT;
		line->dn = l->dn;
		line->partition = l->partition;
		line->has_auto_accept = true;
		line->auto_accept = ctim_device_wants_auto_accept(d, l, NULL);
		req->line[req->n_line++] = line;
	}
}

/* Applications may have closed or changed lines since the request. A changed line is opened again. */
void ctim_device_take_lines(struct sdl_process *self, const CtiDeviceOpenDeviceRes *res)
{
	struct device *d = sdl_data(self);

	for (size_t i = 0; i < res->n_line; i++) {
		const CtiLineOpenLineReq *opened = res->line[i];
		struct line *l = ctim_device_line(d, opened->dn, opened->partition);
		CtiLineCloseLineReq req = CTI_LINE_CLOSE_LINE_REQ__INIT;

		if (l && ctim_device_wants_auto_accept(d, l, NULL) == (bool)opened->auto_accept) {
			l->auto_accept = opened->auto_accept;
			l->state = LINE_OPEN;
			continue;
		}
		req.async_response = ++d->last_id;
		req.dn = opened->dn;
		req.partition = opened->partition;
		sdl_send(self, sdl_pid_unpack(res->device_pid), SIG_CtiLineCloseLineReq, &req);
	}
}

bool ctim_device_tell_combined(struct sdl_process *self, const struct opener *o,
			       OutOfServiceCause cause)
{
	struct device *d = sdl_data(self);
	const struct member *m = ctim_device_member(d, d->node);
	DeviceServiceChanged e = DEVICE_SERVICE_CHANGED__INIT;
	uint64_t handles[COMBINED_LINES_MAX];
	char *dns[COMBINED_LINES_MAX];

	if (!d->backlog || d->mobility || d->calls || !has_few_lines(d))
		return false;
	e.device_handle = o->handle;
	e.device = o->spelling ? o->spelling : d->name;
	e.has_cause = cause != OUT_OF_SERVICE_CAUSE__CAUSE_NONE;
	e.cause = cause;
	e.has_node = !e.has_cause;
	e.node = d->node;
	e.ip = m ? phone_address(d->name, m->ip) : 0;
	e.has_ip = e.has_node && e.ip;
	e.line_handle = handles;
	e.dn = dns;
	for (const struct line_user *u = o->lines; u; u = u->next) {
		if (!u->answered || (e.has_node && u->line->state != LINE_OPEN))
			continue;
		handles[e.n_line_handle++] = u->handle;
		dns[e.n_dn++] = u->line->dn;
	}
	sdl_send(self, o->handler, SIG_DeviceServiceChanged, &e);
	return true;
}
