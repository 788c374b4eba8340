/* Code Yellow: each CallManager throttles exactly when the injected delay says that it must. */
#include "sim/verify/invariants/watch_private.h"

#include <string.h>

#include "callmanager/call/leg.h"
#include "sdl/view/fields.h"

static void take_delay(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_throttle *t = &w->throttles[e->node];
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const uint32_t delay_ms = m ? ((const CcOverload *)m)->delay_ms : 0;

	if (t->on)
		t->on = delay_ms >= watch_parameter(w, "Code Yellow Exit Latency", 8);
	else if (delay_ms > watch_parameter(w, "Code Yellow Entry Latency", 20))
		*t = (struct watch_throttle){
			watch_parameter(w, "System Throttle Sample Size", 10) > 0, w->now_ns
		};
	sdl_fields_free(&m);
}

static bool begins_call(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_STATE && e->to.type == CM_LINE_CDPC && e->number == LEG_NULL &&
	       (e->state == LEG_CALL_INITIATED || e->state == LEG_CALL_PROCEEDING);
}

static bool refuses_call(const struct sdl_record_entry *e)
{
	static const char prefix[] = "Code Yellow:";

	return e->kind == SDL_REC_INFO && e->payload_len >= strlen(prefix) &&
	       !memcmp(e->payload, prefix, strlen(prefix));
}

void watch_overload_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_throttle *t;

	if (e->node > SDL_NODES_MAX)
		return;
	t = &w->throttles[e->node];
	if (e->kind == SDL_REC_START)
		t->on = false;
	else if ((e->kind == SDL_REC_IN || e->kind == SDL_REC_SIGNAL) &&
		 e->number == SIG_CcOverloadInd)
		take_delay(w, e);
	else if (begins_call(e) && t->on) /* its line may have admitted it just before */
		watch_check(w, WATCH_THROTTLED, watch_same_instant(w, e->node, e->app, t->since_ns),
			    "node %u: a new call began in Code Yellow", e->node);
	else if (refuses_call(e))
		watch_check(w, WATCH_THROTTLED, t->on,
			    "node %u: a call was throttled outside Code Yellow", e->node);
}
