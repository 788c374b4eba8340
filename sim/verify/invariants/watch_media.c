/* Media of calls of ports and route points: which answer for them is taken. */
#include "sim/verify/invariants/watch_private.h"

#include <stdlib.h>

#include "callmanager/cti/cti_station_d.h"
#include "callmanager/base/process.h"
#include "common/base/cti_error.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"

/* The question for media of one call. */
struct question {
	struct sdl_pid station;
	uint32_t ci;
	bool answered;
};

/* A port or route point. */
struct station {
	struct sdl_pid pid;
	uint32_t asked_ci; /* of the last answer for media */
};

struct watch_media {
	struct question *questions;
	size_t questions_n;
	struct station *stations;
	size_t stations_n;
};

struct watch_media *watch_media_new(void)
{
	return checked_calloc(1, sizeof(struct watch_media));
}

void watch_media_free(struct watch_media *c)
{
	free(c->questions);
	free(c->stations);
	free(c);
}

void watch_media_node_gone(struct watch_media *c, uint8_t node)
{
	for (size_t i = c->questions_n; i > 0; i--)
		if (c->questions[i - 1].station.node == node)
			c->questions[i - 1] = c->questions[--c->questions_n];
	for (size_t i = c->stations_n; i > 0; i--)
		if (c->stations[i - 1].pid.node == node)
			c->stations[i - 1] = c->stations[--c->stations_n];
}

static struct station *station_of(struct watch_media *c, struct sdl_pid pid)
{
	for (size_t i = 0; i < c->stations_n; i++)
		if (sdl_pid_equal(c->stations[i].pid, pid))
			return &c->stations[i];
	c->stations = watch_more(c->stations, c->stations_n, sizeof(*c->stations));
	c->stations[c->stations_n].pid = pid;
	return &c->stations[c->stations_n++];
}

static struct question *question_of(struct watch_media *c, struct sdl_pid station, uint32_t ci)
{
	for (size_t i = 0; i < c->questions_n; i++)
		if (sdl_pid_equal(c->questions[i].station, station) && c->questions[i].ci == ci)
			return &c->questions[i];
	c->questions = watch_more(c->questions, c->questions_n, sizeof(*c->questions));
	c->questions[c->questions_n].station = station;
	c->questions[c->questions_n].ci = ci;
	return &c->questions[c->questions_n++];
}

static void station_handles(struct watch *w, const struct sdl_record_entry *e,
			    const ProtobufCMessage *m)
{
	struct station *s = station_of(w->media, e->to);

	if (e->number == SIG_CtiDeviceSetRTPForCallReq)
		s->asked_ci = ((const CtiDeviceSetRTPForCallReq *)m)->ci;
	if (e->number == SIG_CcMediaOpenReq)
		question_of(w->media, s->pid, ((const CcMediaOpen *)m)->ci)->answered = false;
}

static void station_says(struct watch *w, const struct sdl_record_entry *e,
			 const ProtobufCMessage *m)
{
	const struct station *s = station_of(w->media, e->from);
	struct question *q;

	if (((const CtiLineCallRes *)m)->result != CTIERR_SUCCESS)
		return;
	q = question_of(w->media, s->pid, s->asked_ci);
	watch_check(w, WATCH_FIRST_RTP, !q->answered,
		    "node %u: a second media response for call %u was accepted", e->node, q->ci);
	q->answered = true;
}

static bool matters(uint16_t number)
{
	return number == SIG_CcMediaOpenReq || number == SIG_CtiDeviceSetRTPForCallReq ||
	       number == SIG_CtiDeviceSetRTPForCallRes;
}

void watch_media_entry(struct watch *w, const struct sdl_record_entry *e)
{
	bool heard = e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN;
	ProtobufCMessage *m;

	if ((!heard && e->kind != SDL_REC_OUT) || !matters(e->number))
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m && heard && e->to.type == CM_CTI_STATION_D)
		station_handles(w, e, m);
	/* Where it is heard here, it is not sent. */
	if (m && e->number == SIG_CtiDeviceSetRTPForCallRes && e->from.node == e->node &&
	    e->from.app == SDL_APP_CALLMANAGER && e->from.type == CM_CTI_STATION_D)
		station_says(w, e, m);
	sdl_fields_free(&m);
}
