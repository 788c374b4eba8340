/* What the process types and their states mean. No other file knows them by name. */
#include "sim/state/state_private.h"

#include <string.h>

#include "callmanager/base/process.h"
#include "callmanager/wire/wire.h"
#include "ctimanager/client/client.h"
#include "ctimanager/process.h"
#include "sdl/core/core.h"
#include "sim/host/process_types.h"
#include "sim/outside/outside.h"
#include "sim/phone/phone.h"

static const struct kind {
	uint16_t app;
	uint8_t type;
	enum state_role role;
	enum state_protocol protocol;
} kinds[] = {
	{ SDL_APP_CALLMANAGER, CM_STATION_D, ROLE_STATION, VIA_SCCP },
	{ SDL_APP_CALLMANAGER, CM_SIP_STATION_D, ROLE_STATION, VIA_SIP },
	{ SDL_APP_CALLMANAGER, CM_CTI_STATION_D, ROLE_STATION, VIA_CTI },
	{ SDL_APP_CALLMANAGER, CM_SIP_BINDING, ROLE_BINDING, VIA_SIP },
	{ SDL_APP_CALLMANAGER, CM_LINE_CDPC, ROLE_LEG, VIA_NONE },
	{ SDL_APP_CALLMANAGER, CM_HUNT_LIST_CDRC, ROLE_HUNT, VIA_NONE },
	{ SDL_APP_CALLMANAGER, CM_SIPD, ROLE_TRUNK, VIA_SIP },
	{ SDL_APP_CALLMANAGER, CM_SIP_CDPC, ROLE_TRUNK_CALL, VIA_SIP },
	{ SDL_APP_CALLMANAGER, CM_MGCPD, ROLE_TRUNK, VIA_MGCP },
	{ SDL_APP_CALLMANAGER, CM_GATEWAY_CDPC, ROLE_GATEWAY_CALL, VIA_MGCP },
	{ SDL_APP_CALLMANAGER, CM_SIP_REGISTRAR, ROLE_SIP_PORT, VIA_SIP },
	{ SDL_APP_CALLMANAGER, CM_CC, ROLE_CALL_CONTROL, VIA_NONE },
	{ SDL_APP_CTIMANAGER, CTIM_CTI_DEVICE_LINE_MGR, ROLE_CONTROLLER, VIA_CTI },
	{ SDL_APP_CTIMANAGER, CTIM_CTI_HANDLER, ROLE_HANDLER, VIA_CTI },
	{ SDL_APP_PHONES, PHONES_SCCP_PHONE, ROLE_PHONE, VIA_SCCP },
	{ SDL_APP_PHONES, PHONES_SIP_PHONE, ROLE_PHONE, VIA_SIP },
	{ SDL_APP_PHONES, PHONES_OUTSIDE_PEER, ROLE_OUTSIDE_PEER, VIA_SIP },
	{ SDL_APP_PHONES, PHONES_GATEWAY, ROLE_GATEWAY, VIA_MGCP },
	{ SDL_APP_PHONES, PHONES_GATEWAY_CHANNEL, ROLE_CHANNEL, VIA_MGCP },
	{ SDL_APP_PHONES, PHONES_MEDIA_RESOURCE, ROLE_RESOURCE, VIA_SCCP },
	{ SDL_APP_CTI, CTI_TYPE_PROVIDER, ROLE_PROVIDER, VIA_CTI },
};
#define KINDS (sizeof(kinds) / sizeof(kinds[0]))

/* The first row that matches applies. */
static const struct {
	enum state_role role;
	enum state_phase phase;
	const char *state;
} phases[] = {
	{ ROLE_ANY, PHASE_IN_SERVICE, "registered" },
	{ ROLE_STATION, PHASE_IN_SERVICE, "originating" },
	{ ROLE_STATION, PHASE_KEPT, "owner_alive" },
	{ ROLE_STATION, PHASE_CLOSED, "leaving" },
	{ ROLE_ANY, PHASE_LEAVING, "unregistering" },
	{ ROLE_ANY, PHASE_OUT, "unregistered" },
	{ ROLE_ANY, PHASE_JOINING, "registering" },
	{ ROLE_ANY, PHASE_JOINING, "opening" },
	{ ROLE_ANY, PHASE_CLOSED, "closing" },
	{ ROLE_ANY, PHASE_CLOSED, "gone" },
	{ ROLE_ANY, PHASE_OFF, "off" },
	{ ROLE_ANY, PHASE_OUT, "rejected" },
	{ ROLE_PHONE, PHASE_QUEUED, "queued" },
	{ ROLE_PHONE, PHASE_RETURNING, "token" },
	{ ROLE_PHONE, PHASE_PRESERVED, "preserved" },
	{ ROLE_CONTROLLER, PHASE_JOINING, "lineState_opening" },
	{ ROLE_CONTROLLER, PHASE_IN_SERVICE, "in_service" },
	{ ROLE_CONTROLLER, PHASE_RETURNING, "await_rehome" },
	{ ROLE_CONTROLLER, PHASE_OUT, "waiting" },
	{ ROLE_GATEWAY, PHASE_IN_SERVICE, "fallback" },
	{ ROLE_GATEWAY, PHASE_STANDBY, "ready" },
	{ ROLE_BINDING, PHASE_STANDBY, "standby" },
	{ ROLE_BINDING, PHASE_CLOSED, "removed" },
	{ ROLE_PROVIDER, PHASE_JOINING, "connecting" },
	{ ROLE_PROVIDER, PHASE_IN_SERVICE, "in service" },
	{ ROLE_PROVIDER, PHASE_OUT, "waiting for retry" },
	{ ROLE_PROVIDER, PHASE_OUT, "out of service" },
	{ ROLE_HANDLER, PHASE_IN_SERVICE, "ready" },
	{ ROLE_CALL_CONTROL, PHASE_THROTTLED, "code_yellow" },
};

static const struct kind *kind_of(struct sdl_pid pid)
{
	for (const struct kind *k = kinds; k < kinds + KINDS; k++)
		if (k->type == pid.type && k->app == pid.app)
			return k;
	return NULL;
}

/* sim_type_of() is slow, and its results are constants. */
static const struct sdl_type *type_of(struct sdl_pid pid)
{
	static thread_local const struct sdl_type *types[KINDS];
	const struct kind *k = kind_of(pid);

	if (k && !types[k - kinds])
		types[k - kinds] = sim_type_of(NULL, k->app, k->type);
	return k ? types[k - kinds] : NULL;
}

enum state_role state_role_of(struct sdl_pid pid)
{
	const struct kind *k = kind_of(pid);

	return k ? k->role : ROLE_ANY;
}

enum state_protocol state_protocol_of(struct sdl_pid pid)
{
	return kind_of(pid) ? kind_of(pid)->protocol : VIA_NONE;
}

bool state_is_application(struct sdl_pid pid)
{
	return pid.app == SDL_APP_CTI && pid.type == APP_CTI_APPLICATION;
}

bool state_is_peer_stack(struct sdl_pid pid)
{
	return pid.app == SDL_APP_PHONES && pid.type >= WIRE_HANDLER && pid.type <= WIRE_DIALOG;
}

uint8_t state_type_with(uint16_t app, enum state_role role, unsigned nth)
{
	for (const struct kind *k = kinds; k < kinds + KINDS; k++)
		if (k->app == app && k->role == role && nth-- == 0)
			return k->type;
	return 0;
}

const char *state_name_of(struct sdl_pid pid, uint16_t state)
{
	const struct sdl_type *type = type_of(pid);

	return type && state < type->states_n ? type->states[state].name : "?";
}

uint16_t state_number(struct sdl_pid pid, const char *name)
{
	const struct sdl_type *type = type_of(pid);
	uint16_t state = 0;

	while (type && state < type->states_n && strcmp(type->states[state].name, name) != 0)
		state++;
	return state;
}

enum state_phase state_phase_of(struct sdl_pid pid, uint16_t state)
{
	const enum state_role role = state_role_of(pid);
	const char *name = state_name_of(pid, state);

	for (size_t i = 0; i < sizeof(phases) / sizeof(phases[0]); i++)
		if ((!phases[i].role || phases[i].role == role) && !strcmp(phases[i].state, name))
			return phases[i].phase;
	return PHASE_STARTING;
}

void state_enter(struct state_process *p, uint16_t state)
{
	const struct sdl_type *type = type_of(p->pid);
	const char *waits = type && state < type->states_n ? type->states[state].waits : NULL;

	p->type = type ? type->name : "?";
	p->state = state_name_of(p->pid, state);
	p->phase = state_phase_of(p->pid, state);
	p->waits = waits && *waits ? waits : NULL;
}

enum state_service state_service_of(enum alarm_id alarm)
{
	if (alarm == ALARM_MGCPGatewayGainedComm || alarm == ALARM_MGCPGatewayLostComm)
		return alarm == ALARM_MGCPGatewayGainedComm ? SERVICE_FULL : SERVICE_NONE;
	return alarm == ALARM_SIPStarted				 ? SERVICE_UNKNOWN
	       : alarm == ALARM_SIPTrunkISV				 ? SERVICE_FULL
	       : alarm == ALARM_SIPTrunkPartiallyISV			 ? SERVICE_PARTIAL
	       : alarm == ALARM_SIPTrunkOOS || alarm == ALARM_SIPStopped ? SERVICE_NONE
									 : SERVICES;
}

struct stations {
	state_station_visit *visit;
	void *arg;
};

static void visit_station(void *arg, struct sdl_process *process)
{
	const struct stations *s = arg;

	if (state_role_of(process->pid) == ROLE_STATION)
		s->visit(s->arg, sdl_process_label(process),
			 state_phase_of(process->pid, process->state), process->born);
}

void state_each_station(struct sim_host *host, const struct sim_program *callmanager,
			state_station_visit *visit, void *arg)
{
	struct sdl_program *running = sim_host_running(host, callmanager);

	if (running)
		sdl_program_each(running, visit_station, &(struct stations){ visit, arg });
}

const char *state_enum_name(const ProtobufCEnumDescriptor *type, int value)
{
	const ProtobufCEnumValue *v = protobuf_c_enum_descriptor_get_value(type, value);

	return v ? v->name : "";
}
