/*
 * gateway.h - simulated MGCP and H.323 gateways. docs/reference/gateways.md describes their behavior.
 *
 *	Gateway		one gateway: its registration (gateway.c), and its channels and commands
 *			(gateway_calls.c)
 *	GatewayChannel	one call, with its media. It talks to a GatewayCdpc, and reports to its Gateway.
 *
 * Both have the gateway's name as their label. A registration and each call are supervised separately,
 * but all keepalives leave together, so a call never times out before its registration.
 *
 * All gateways share the SDL links of the phones program, which a WAN failure leaves up. A gateway
 * therefore sends nothing to a node that it cannot reach, and takes nothing from it.
 */
#ifndef SIM_PHONE_GATEWAY_H
#define SIM_PHONE_GATEWAY_H

#include "common/base/cause.h"
#include "common/base/gateway_timer.h"
#include "sim/phone/voice.h"

enum gateway_state {
	GATEWAY_OFF = 0,
	GATEWAY_BOOTING = 1,
	GATEWAY_UNREGISTERED = 2,
	GATEWAY_REGISTERED = 3,
	GATEWAY_FALLBACK = 4,
	GATEWAY_READY = 5, /* H.323 */
};

/* What a Gateway knows of a channel that is in use. */
struct gateway_slot {
	struct sdl_pid pid;
	struct sdl_pid cdpc; /* of an outbound call */
	uint32_t channel;
	char *calling;
	GatewayCall *call; /* its last event, or NULL; own copy */
	enum display_audio audio;
	bool answered, released; /* it has been told to */
	struct gateway_slot *next;
};

struct gateway {
	GatewayPlug *is;      /* own copy */
	uint64_t unreachable; /* a bit for each node */
	/* MGCP */
	uint8_t at;	/* where it is registered, or the router in fallback */
	uint8_t target; /* where it has asked to register */
	struct sdl_pid mgcpd;
	uint64_t tried, answered;		   /* nodes; the latter since the last keepalive */
	bool refused;				   /* by a node that it has tried */
	int64_t answers_since_ns[PHONE_GROUP_MAX]; /* by rank; 0 = it does not respond */
	int64_t starting_until_ns, scheduled_ns;
	bool router_told;
	/* calls */
	struct gateway_slot *slots; /* newest first */
	struct gateway_slot *ended; /* whose release waits for the path to their node */
	GatewayAction response;	    /* to a new outbound call */
	uint32_t failure;	    /* the cause of the last inbound call, if it failed */
};

static inline bool gateway_has(uint64_t nodes, uint32_t node)
{
	return node < 64 && (nodes >> node & 1);
}

static inline struct sdl_pid gateway_server(uint32_t node, uint8_t type)
{
	return (struct sdl_pid){
		.node = (uint8_t)node, .app = SDL_APP_CALLMANAGER, .type = type, .inst = 1
	};
}

/* 0 if it has no SRST rule. */
static inline uint8_t gateway_router(const GatewayPlug *is)
{
	return is->srst && is->srst->n_node ? (uint8_t)is->srst->node[0] : 0;
}

/* The same state as a CallManager would report it. */
CtiCallState gateway_cti_state(GatewayCall__State state);

/* ---- gateway.c ---- */

/* A channel has been taken or freed. */
void gateway_calls_changed(struct sdl_process *self);

/* ---- gateway_calls.c ---- */

sdl_handler gateway_on_setup, gateway_on_early, gateway_on_call, gateway_on_audio,
	gateway_on_command;
uint32_t gateway_calls(const struct gateway *g);
void gateway_tell_channels(struct sdl_process *self, uint16_t number, const void *msg);
void gateway_tell_path(struct sdl_process *self, const GatewayPath *path);
void gateway_calls_about(const struct gateway *g, struct sdl_text *text);
void gateway_calls_free(struct gateway *g);

#endif
