/* Requests that a CTIDeviceLineMgr has passed on: they are answered before their device is told to be out
 * of service. */
#include "sim/verify/invariants/watch_private.h"

#include <stdlib.h>

#include "common/msg/address.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/device.h"
#include "ctimanager/process.h"
#include "sdl/view/fields.h"

/* A request about a call that a CTIDeviceLineMgr has passed on. */
struct request {
	struct sdl_pid mgr, handler;
	uint32_t seq;
	bool due; /* the device is out of service: the answer comes before that is told */
};

struct watch_requests {
	struct request *requests;
	size_t n;
};

struct watch_requests *watch_requests_new(void)
{
	return checked_calloc(1, sizeof(struct watch_requests));
}

void watch_requests_free(struct watch_requests *l)
{
	free(l->requests);
	free(l);
}

void watch_requests_gone(struct watch_requests *l, uint8_t node)
{
	for (size_t i = l->n; i > 0; i--)
		if (l->requests[i - 1].mgr.node == node)
			l->requests[i - 1] = l->requests[--l->n];
}

static bool is_handler(struct sdl_pid pid)
{
	return pid.app == SDL_APP_CTIMANAGER && pid.type == CTIM_CTI_HANDLER;
}

static bool is_mgr(struct sdl_pid pid)
{
	return pid.app == SDL_APP_CTIMANAGER && pid.type == CTIM_CTI_DEVICE_LINE_MGR;
}

static void forget_requests(struct watch_requests *l, struct sdl_pid mgr, struct sdl_pid handler)
{
	for (size_t i = l->n; i > 0; i--)
		if (sdl_pid_equal(l->requests[i - 1].mgr, mgr) &&
		    sdl_pid_equal(l->requests[i - 1].handler, handler))
			l->requests[i - 1] = l->requests[--l->n];
}

static void mgr_handles(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_requests *l = w->requests;
	ProtobufCMessage *m;

	if (msg_cti_request(e->number)) {
		m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
		if (!m)
			return;
		l->requests = watch_more(l->requests, l->n, sizeof(*l->requests));
		l->requests[l->n].mgr = e->to;
		l->requests[l->n].handler = e->from;
		/* They all begin with their number. */
		l->requests[l->n++].seq = ((const struct cti_request_head *)m)->seq;
		sdl_fields_free(&m);
	} else if (e->number == SIG_DeviceClose || e->number == SIG_CtiHandlerDeviceRelease) {
		forget_requests(l, e->to, e->from);
	}
}

static void handler_is_told(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_requests *l = w->requests;
	ProtobufCMessage *m = NULL;

	if (e->number == SIG_Response)
		m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	for (size_t i = l->n; i > 0; i--) {
		struct request *r = &l->requests[i - 1];

		if (!sdl_pid_equal(r->mgr, e->from) || !sdl_pid_equal(r->handler, e->to))
			continue;
		if (m && r->seq == ((const Response *)m)->seq) {
			if (r->due)
				watch_check(w, WATCH_ANSWERED_OOS, true, "in time");
			*r = l->requests[--l->n];
		} else if (e->number == SIG_DeviceOutOfService ||
			   e->number == SIG_DeviceServiceChanged)
			watch_check(w, WATCH_ANSWERED_OOS, !r->due,
				    "node %u: out of service was reported before the response to "
				    "request %u",
				    e->node, r->seq);
	}
	sdl_fields_free(&m);
}

/* CTIHandler itself responds to a request that has followed the close of its device. */
static void handler_responds(struct watch_requests *l, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	for (size_t i = l->n; m && i > 0; i--)
		if (sdl_pid_equal(l->requests[i - 1].handler, e->from) &&
		    l->requests[i - 1].seq == ((const Response *)m)->seq)
			l->requests[i - 1] = l->requests[--l->n];
	sdl_fields_free(&m);
}

static void mgr_state(struct watch_requests *l, const struct sdl_record_entry *e)
{
	bool was = e->number == IN_SERVICE || e->number == AWAIT_REHOME;
	bool is = e->state == IN_SERVICE || e->state == AWAIT_REHOME;

	for (size_t i = 0; was && !is && i < l->n; i++)
		if (sdl_pid_equal(l->requests[i].mgr, e->to))
			l->requests[i].due = true;
}

void watch_request_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_STATE && is_mgr(e->to))
		mgr_state(w->requests, e);
	if (e->kind == SDL_REC_OUT && e->number == SIG_Response && w->requests->n)
		handler_responds(w->requests, e);
	if (e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN)
		return;
	if (is_mgr(e->to))
		mgr_handles(w, e);
	if (is_handler(e->to) && is_mgr(e->from))
		handler_is_told(w, e);
}
