/* A CallManager responds once to each request of a CTIManager, unless their link fails first. The
 * CTIManager's timers would otherwise hide a missing response. It also reports each registration of a
 * device, and its end, only once and only to those who have the device open. */
#include "sim/verify/invariants/watch_view.h"

#include <string.h>

#include "callmanager/base/process.h"
#include "sdl/view/fields.h"

enum { OPEN = -1 }; /* the id of an entry that stands for an open device */

static bool is_of_device(uint16_t signal)
{
	return signal == SIG_CtiDeviceOpenDeviceReq || signal == SIG_CtiDeviceCloseDeviceReq;
}

bool watch_is_asked(uint16_t signal)
{
	switch (signal) {
#define CTI_REQUEST(request, callmanager, subject) case SIG_##callmanager##Req:
#include "common/msg/cti_relay.def"
	case SIG_CtiLineOpenLineReq:
	case SIG_CtiLineCloseLineReq:
	case SIG_CtiOwnerCheckReq:
		return true;
	default:
		return is_of_device(signal);
	}
}

static bool is_request(const struct sdl_record_entry *e)
{
	/* For a phone, CTIRegistrar responds and the station only gets a copy. */
	if (is_of_device(e->number))
		return e->to.type == CM_CTI_REGISTRAR || e->to.type == CM_CTI_STATION_D;
	return watch_is_asked(e->number) &&
	       (e->from.app == SDL_APP_CTIMANAGER || e->number == SIG_CtiOwnerCheckReq);
}

static bool is_response(const struct sdl_record_entry *e)
{
	return watch_is_asked(e->number - 1) &&
	       (e->to.app == SDL_APP_CTIMANAGER || e->number == SIG_CtiOwnerCheckRes);
}

static struct watch_asked read_asked(const struct sdl_record_entry *e, struct sdl_pid asker)
{
	struct watch_asked a = { .node = e->node, .asker = asker, .signal = e->number, .id = OPEN };
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	sdl_field_int(m, "async_response", &a.id);
	sdl_field_text(m, e->number == SIG_CtiDeviceOpenDeviceReq ? "device.name" : "device",
		       a.device, sizeof(a.device));
	a.opens = e->number == SIG_CtiDeviceOpenDeviceRes && sdl_field_is(m, "result", "0");
	a.closes = e->number == SIG_CtiDeviceCloseDeviceReq && !sdl_field_present(m, "owner");
	a.registered = sdl_field_is(m, "registered", "true") ||
		       e->number == SIG_CtiDeviceRegisterNotifyWithLineInfo;
	sdl_fields_free(&m);
	return a;
}

static struct watch_asked *add(struct watch *w, struct watch_asked a)
{
	w->asked = watch_more(w->asked, w->asked_n, sizeof(a));
	w->asked[w->asked_n] = a;
	return &w->asked[w->asked_n++];
}

/* Gives key's `due` to each entry with its asker and id. Returns one of them that has its device. */
static struct watch_asked *update(struct watch *w, struct watch_asked key)
{
	struct watch_asked *found = NULL;

	for (size_t i = 0; i < w->asked_n; i++) {
		struct watch_asked *a = &w->asked[i];

		if (a->node != key.node || a->id != key.id || !sdl_pid_equal(a->asker, key.asker))
			continue;
		a->due = key.due;
		if (key.signal == SIG_CtiDeviceCloseDeviceRes || !strcmp(a->device, key.device))
			found = a;
	}
	return found;
}

static void responded(struct watch *w, struct watch_asked res)
{
	struct watch_asked req, *a = update(w, res);

	watch_check(w, WATCH_SIGNAL_ASKED, a, "node %u sent a %s that matches no request", res.node,
		    signal_def(res.signal)->name);
	if (!a)
		return;
	req = *a;
	*a = w->asked[--w->asked_n];
	req.id = OPEN;
	a = update(w, req);
	if (res.opens)
		(a ? a : add(w, req))->registered = res.registered;
	else if (a && req.closes)
		*a = w->asked[--w->asked_n];
}

static void notified(struct watch *w, struct watch_asked notify)
{
	struct watch_asked *a = update(w, notify);

	watch_check(w, WATCH_SIGNAL_ASKED, a && a->registered != notify.registered,
		    "node %u sent %s for '%s' twice, or to a CTIManager that has not opened it",
		    notify.node, signal_def(notify.signal)->name, notify.device);
	if (a)
		a->registered = notify.registered;
}

void watch_answer_gone(struct watch *w, uint8_t node, uint8_t ctimanager)
{
	for (size_t i = w->asked_n; i-- > 0;) {
		struct watch_asked *a = &w->asked[i];

		if (a->node == node && (!ctimanager || a->asker.node == ctimanager)) {
			a->due = false;
			if (!ctimanager || a->id == OPEN)
				*a = w->asked[--w->asked_n];
		}
	}
}

void watch_answer_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool sent = e->kind == SDL_REC_OUT;

	if (e->kind == SDL_REC_LINK && e->to.app == SDL_APP_CTIMANAGER) {
		watch_answer_gone(w, e->node, e->to.node);
		w->unlinked[e->node][e->to.node] = !e->state;
	} else if ((sent || e->kind == SDL_REC_LOST) && is_response(e)) {
		responded(w, read_asked(e, e->to));
	} else if (e->kind == SDL_REC_STALE && is_request(e)) {
		update(w, read_asked(e, e->from)); /* the device is gone, which is reported */
	} else if (e->kind == SDL_REC_STOPPED) {   /* likewise */
		for (size_t i = 0; i < w->asked_n; i++)
			w->asked[i].due &= !sdl_pid_equal(w->asked[i].station, e->to) ||
					   w->asked[i].signal == SIG_CtiLineOpenLineReq;
	} else if (e->kind == SDL_REC_IN && is_request(e)) {
		struct watch_asked asked = read_asked(e, e->from);

		/* A request that is saved or relayed can be handled after its link has failed. */
		asked.due =
			e->from.app != SDL_APP_CTIMANAGER || !w->unlinked[e->node][e->from.node];
		asked.station = watch_is_station(e->to) ? e->to : (struct sdl_pid){ 0 };
		/* A relayed request is logged again. At a station it is new, although a CTIManager
		 * can have used its number before a restart. */
		if (is_of_device(e->number) || !watch_is_station(e->to))
			update(w, asked);
		if (!is_of_device(e->number) || e->to.type == CM_CTI_REGISTRAR)
			add(w, asked);
	} else if (sent && (e->number == SIG_CtiDeviceUnregisterNotify ||
			    e->number == SIG_CtiDeviceRegisterNotifyWithLineInfo)) {
		notified(w, read_asked(e, e->to));
	} else if (sent && e->number == SIG_CtiDeviceRehomeReq) {
		watch_check(w, WATCH_SIGNAL_ASKED, watch_regrouped(w),
			    "node %u evicts a device from a member of its group", e->node);
	}
}
