/* A CallManager responds to each request of a CTIManager, unless their link fails first. The
 * CTIManager's timers would otherwise hide a missing response. */
#include "sim/watch/watch_private.h"

#include "callmanager/base/process.h"
#include "sdl/view/fields.h"

static bool is_request(const struct sdl_record_entry *e)
{
	/* For a phone, CTIRegistrar responds and the station only gets a copy. */
	if (e->number == SIG_CtiDeviceOpenDeviceReq || e->number == SIG_CtiDeviceCloseDeviceReq)
		return e->to.type == CM_CTI_REGISTRAR || e->to.type == CM_CTI_STATION_D;
	return e->number == SIG_CtiLineOpenLineReq || e->number == SIG_CtiLineCallInitiateReq;
}

/* A request that is saved or relayed can be handled after its link has failed. */
static bool is_orphan(const struct watch *w, const struct sdl_record_entry *e)
{
	return e->from.app == SDL_APP_CTIMANAGER && w->unlinked[e->node][e->from.node];
}

static bool is_response(uint16_t signal)
{
	return signal == SIG_CtiDeviceOpenDeviceRes || signal == SIG_CtiDeviceCloseDeviceRes ||
	       signal == SIG_CtiLineOpenLineRes || signal == SIG_CtiLineCallInitiateRes;
}

static struct watch_asked read_asked(const struct sdl_record_entry *e, struct sdl_pid asker)
{
	struct watch_asked asked = { .node = e->node, .asker = asker, .signal = e->number };
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	if (m)
		sdl_field_int(m, "async_response", &asked.id);
	sdl_fields_free(&m);
	return asked;
}

static void forget(struct watch *w, struct watch_asked asked)
{
	for (size_t i = w->asked_n; i-- > 0;)
		if (w->asked[i].node == asked.node && w->asked[i].id == asked.id &&
		    sdl_pid_equal(w->asked[i].asker, asked.asker))
			w->asked[i] = w->asked[--w->asked_n];
}

void watch_answer_gone(struct watch *w, uint8_t node, uint8_t ctimanager)
{
	for (size_t i = w->asked_n; i-- > 0;)
		if (w->asked[i].node == node &&
		    (!ctimanager || w->asked[i].asker.node == ctimanager))
			w->asked[i] = w->asked[--w->asked_n];
}

void watch_answer_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_asked asked;

	if (e->kind == SDL_REC_LINK && e->to.app == SDL_APP_CTIMANAGER) {
		watch_answer_gone(w, e->node, e->to.node);
		w->unlinked[e->node][e->to.node] = !e->state;
	} else if ((e->kind == SDL_REC_OUT || e->kind == SDL_REC_LOST) && is_response(e->number)) {
		forget(w, read_asked(e, e->to));
	} else if (e->kind == SDL_REC_STALE && is_request(e)) {
		forget(w, read_asked(e, e->from)); /* the device is gone, which is reported */
	} else if (e->kind == SDL_REC_IN && is_request(e) && !is_orphan(w, e)) {
		asked = read_asked(e, e->from);
		forget(w, asked); /* a relayed request is logged again */
		w->asked = watch_more(w->asked, w->asked_n, sizeof(*w->asked));
		w->asked[w->asked_n++] = asked;
	}
}
