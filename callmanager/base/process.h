/* process.h - the processes of the CallManager, and what they agree upon. Private to the folder. */
#ifndef CALLMANAGER_PROCESS_H
#define CALLMANAGER_PROCESS_H

#include <stdlib.h>

#include "callmanager/base/callmanager.h"
#include "common/base/cause.h"
#include "common/base/cti_error.h"
#include "common/msg/address.h"
#include "common/msg/clone.h"
#include "common/msg/messages.h"
#include "common/msg/signal.h"
#include "sdl/sdl.h"

/* Type numbers that only this program uses; the others are in address.h. */
enum {
	CM_STATION_D = 10,
	CM_CTI_STATION_D = 11,
	CM_LINE_CONTROL = 12,
	CM_LINE_CDPC = 13,
	CM_TRANSFER = 14,
	CM_PARK_MANAGER = 15,
	CM_PARK_SLOT = 16,
	CM_SIP_STATION_D = 17,
	CM_SHARED_LINE = 18,
	CM_PICKUP_MANAGER = 19,
	CM_PICKUP = 20,
	CM_CONFERENCE = 21,
	CM_JOIN = 22,
	CM_HUNT_LIST_CONTROL = 23,
	CM_HUNT_LIST_CDRC = 24,
	CM_SIP_REGISTRAR = 25,
	CM_SIPD = 26,
	CM_SIP_CDPC = 27,
	CM_SIP_BINDING = 28,
	CM_FAR_END = 32, /* 29 to 31 are in wire.h */
	CM_MGCPD = 33,
	CM_GATEWAY_CDPC = 34,
};

extern const struct sdl_type cm_db;
extern const struct sdl_type cm_device_manager;
extern const struct sdl_type cm_station_init;
extern const struct sdl_type cm_cti_registrar;
extern const struct sdl_type cm_da;
extern const struct sdl_type cm_cc;
extern const struct sdl_type cm_station_d;
extern const struct sdl_type cm_sip_station_init;
extern const struct sdl_type cm_sip_station_d;
extern const struct sdl_type cm_cti_station_d;
extern const struct sdl_type cm_line_control;
extern const struct sdl_type cm_line_cdpc;
extern const struct sdl_type cm_transfer;
extern const struct sdl_type cm_park_manager;
extern const struct sdl_type cm_park_slot;
extern const struct sdl_type cm_shared_line;
extern const struct sdl_type cm_pickup_manager;
extern const struct sdl_type cm_pickup;
extern const struct sdl_type cm_media_resource_manager;
extern const struct sdl_type cm_conference;
extern const struct sdl_type cm_join;
extern const struct sdl_type cm_hunt_list_control;
extern const struct sdl_type cm_hunt_list_cdrc;
extern const struct sdl_type cm_sipd;
extern const struct sdl_type cm_sip_cdpc;
extern const struct sdl_type cm_far_end;
extern const struct sdl_type cm_mgcpd;
extern const struct sdl_type cm_gateway_cdpc;

/* It passes signals on to the simulated gateways. */
#define CM_PHONE_INIT                                                                              \
	((struct sdl_pid){                                                                         \
		.node = 101, .app = SDL_APP_PHONES, .type = PHONES_PHONE_INIT, .inst = 1 })

/* The longest number, with its end. Longer ones are refused where they come in. */
#define CM_DN_SIZE 51

/* The codec that every endpoint has: G.711 mu-law, as RTP payload number of the field. */
#define CM_CODEC_DEFAULT 4

/* InitializationState when all is done. */
#define CM_INITIALIZED 100

static inline struct cm_context *cm_context(const struct sdl_process *self)
{
	return sdl_context(self);
}

/* The identifier of this incarnation's nth leg. JTAPI shows only its low 24 bits, and programs use them
 * as a key for the whole cluster, so bits 19 to 23 give each node its own range. */
static inline uint32_t cm_call_id(const struct sdl_process *self, uint32_t nth)
{
	const uint32_t n = cm_context(self)->ci_base + nth, range = 1u << 19;

	return n % range + (sdl_self(self).node - 1u) % 32 * range + n / range * 32 * range;
}

/* The CcLineCall.id of the call that a process of this node begins. A preserved call outlives the
 * node, so the address alone would be given to another call after a restart. */
static inline uint64_t cm_line_call_id(const struct sdl_process *self, struct sdl_pid owner)
{
	owner.inst += cm_context(self)->ci_base;
	return sdl_pid_pack(owner);
}

static inline struct sdl_pid cm_singleton(uint8_t node, uint8_t type)
{
	return (struct sdl_pid){
		.node = node, .type = type, .app = SDL_APP_CALLMANAGER, .inst = 1
	};
}

/* From somebody who has no say in it: a mistake, or what has come too late. Ignored, and on record. */
static inline int cm_stranger(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_info(self, "%s of a stranger is ignored", signal_def(sig->number)->name);
	return sdl_state(self);
}

static inline bool cm_is_phone(DeviceKind kind)
{
	return kind == DEVICE_KIND__DEVICE_SCCP_PHONE || kind == DEVICE_KIND__DEVICE_SIP_PHONE;
}

#endif
