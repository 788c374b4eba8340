/* cti_station_d.h - what the files of CTIStationD share: registration and moving in cti_station_d.c,
 * requests of applications and media in cti_station_d_calls.c. What it has in common with StationD
 * is in station.h, who has it open in openers.h.
 *
 * Source: PRT, RTP, MED; CMF-08, CMF-16, CTF-09, APF-03.
 */
#ifndef CALLMANAGER_CTI_STATION_D_H
#define CALLMANAGER_CTI_STATION_D_H

#include "callmanager/station/openers.h"
#include "callmanager/station/appearance.h"
#include "callmanager/station/station.h"

enum {
	CTI_STATION_INITIAL = 0,
	CTI_STATION_REGISTERED = 1,
	CTI_STATION_OWNER_ALIVE = 2, /* its CTIManagers are lost; somebody may come back for it */
	CTI_STATION_UNREGISTERING = 3,
	CTI_STATION_LEAVING = 4,
	CTI_STATION_GONE = 5,
};

struct cti_station_d {
	struct cm_station station;
	struct cm_openers openers;
	int ordered; /* to register anew when idle: enum cause of UNREG; 0 = nobody has said so */
	OutOfServiceCause cause;
	int64_t reopened_ns; /* when it last got an opener after it had none; 0 = never */
	uint64_t settings;   /* the hash of the lines in the last open; 0 = none yet */
	uint8_t target;	     /* node to move to when idle, 0 = none */
	bool vacant;
	bool open_saved; /* while it is leaving */
};

/* Forwards the calls that are waiting and releases the others (APF-03). */
void cti_station_end_calls(struct sdl_process *self);
/* Call this after a change of openers, registrations or calls. A port is vacant when no application
 * has registered it and the calls of the last one have ended; its openers are notified. It is
 * dormant when it has no registration and only passive openers; new calls are then treated as if
 * nobody had opened it (APF-04). Returns whether it has just become dormant. */
bool cti_station_update(struct sdl_process *self);
sdl_handler cti_station_on_passive;

bool cti_station_call_is_active(const struct cti_station_d *d, uint32_t ci);
/* For a call that may just have become active. Two requests for different lines can both pass before
 * either takes effect; the later call is then held, or dropped if it is not connected (PRT-03). */
void cti_station_limit_active_calls(struct sdl_process *self, const struct cm_station_call *call);

/* The device is to listen for the call: where that is, is registered, or asked. */
bool cti_station_has_media(const struct cti_station_d *d);
void cti_station_ask_where(struct sdl_process *self, struct cm_station_call *call);
sdl_handler cti_station_on_media_open, cti_station_on_media_close, cti_station_on_media_send_stop,
	cti_station_on_media_send, cti_station_on_set_rtp, cti_station_on_line_open,
	cti_station_on_line_close, cti_station_on_initiate, cti_station_on_call_request,
	cti_station_on_answer, cti_station_on_retrieve, cti_station_on_dtmf,
	cti_station_on_auto_accept, cti_station_on_setup_consult;

#endif
