/*
 * MediaRtp goes from the owner of a stream to Media by way of the engine. The detour makes it an input
 * of Media's record, so a record from a release without RTP replays as it ran.
 *
 * The engine holds a probe back, and Media cancels it when a tick arrives. Calls between simulated
 * ends thus leave nothing more in the record.
 */
#include "sim/media/rtp_private.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/msg/address.h"

#define PROBE_AFTER_NS INT64_C(60000000)

static void remove_probe(struct rtp_engine *engine, struct rtp_probe *probe)
{
	DL_DELETE(engine->probes, probe);
	free(probe);
}

/* The next one replaces a probe. A cancellation must also name its peer. */
static void cancel(struct rtp_engine *engine, const MediaStream *m)
{
	for (struct rtp_probe *p = engine->probes; p; p = p->next)
		if (p->request.port == m->port &&
		    (m->has_codec ||
		     (p->request.to_ip == m->to_ip && p->request.to_port == m->to_port))) {
			remove_probe(engine, p);
			return;
		}
}

int rtp_on_for_media(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct rtp_engine *engine = sdl_data(self);
	const MediaStream *m = sig->msg;
	struct rtp_probe *probe;

	if (!m->probe) {
		sdl_forward(self, sdl_local(self, ENDPOINT_MEDIA), sig);
		return sdl_state(self);
	}
	cancel(engine, m);
	if (!m->has_codec)
		return sdl_state(self);
	probe = checked_malloc(sizeof(*probe));
	*probe = (struct rtp_probe){ .request = *m, .due_ns = sdl_now(self) + PROBE_AFTER_NS };
	probe->request.device = NULL;
	DL_APPEND(engine->probes, probe);
	if (!sdl_timer_running(self, SIG_MediaTickTimer))
		sdl_timer_start(self, SIG_MediaTickTimer, PROBE_AFTER_NS);
	return sdl_state(self);
}

int rtp_on_probe_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct rtp_engine *engine = sdl_data(self);

	(void)sig;
	while (engine->probes && engine->probes->due_ns <= sdl_now(self)) {
		sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaRtp,
			 &engine->probes->request);
		remove_probe(engine, engine->probes);
	}
	if (engine->probes)
		sdl_timer_start(self, SIG_MediaTickTimer, engine->probes->due_ns - sdl_now(self));
	return sdl_state(self);
}

void rtp_probes_free(struct rtp_engine *engine)
{
	while (engine->probes)
		remove_probe(engine, engine->probes);
}
