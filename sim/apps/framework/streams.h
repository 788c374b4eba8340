/*
 * streams.h - the media of the simulated application's calls.
 *
 * Called by its callbacks, in their turns. A stream goes on when its call is ended by the death of
 * its CallManager, or unobserved after that of the CTIManager, until the other side's stream ends.
 */
#ifndef SIM_APP_STREAMS_H
#define SIM_APP_STREAMS_H

#include "common/msg/messages.h"
#include "ctimanager/client/program.h"
#include "sim/apps/framework/book.h"

/* Address and ports of one program. Zero it, then set ip and built_in. */
struct app_streams {
	uint32_t ip;
	uint32_t last_port;
	const struct sim_rtp_device *device; /* may be NULL */
	bool built_in;
	bool watching; /* APP_TIMER_STREAMS runs */
};

/* Even ones from 20000 on, in turn. */
uint32_t sim_app_streams_port(struct app_streams *s);

/* StartReception, StopReception, StartTransmission, StopTransmission. */
void sim_app_streams_event(struct app_streams *s, struct app_book *book, struct cti *cti,
			   const struct cti_event *e);
/* What the end of the CTI call is for its streams. */
enum app_end {
	APP_CALL_ENDED,	   /* theirs, too */
	APP_CALL_OUTLIVED, /* they go on until the other side's ends */
	APP_CALL_LOST,	   /* so do they; and the call may come back */
};
void sim_app_streams_call_over(struct app_book *book, struct cti *cti, struct app_call *call,
			       enum app_end end);
/* The call exists still, or again: if its stream ended while its CallManager slept and the device was
 * elsewhere, nobody else can know, and we hang up (CAL-04). */
void sim_app_streams_call_back(struct app_book *book, struct cti *cti, const struct app_call *call);
/* Ends the streams of the device's calls of which nothing else is left. False: there was none. */
bool sim_app_streams_hang_up(struct app_book *book, struct cti *cti, const char *device);
/* MediaStreamStarted, MediaStreamStopped. */
void sim_app_streams_heard(struct app_streams *s, struct app_book *book, struct cti *cti,
			   const MediaStreamEvent *m, bool stopped);
/* The timer: calls whose other side has been gone for too long are disconnected (CAL-04). */
void sim_app_streams_timer(struct app_streams *s, struct app_book *book, struct cti *cti);

#endif
