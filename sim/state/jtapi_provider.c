/* JTAPI's events of providers, terminals and addresses: one for each of CTI's. */
#include "sim/state/jtapi.h"

#include "common/base/same_text.h"
#include "common/msg/signal.h"

/* Flags of CiscoProviderCapabilityChangedEv: SUPERPROVIDER, MODIFY_CGPN, MONITOR_PARKDN. */
#define CAPABILITIES (16 | 32 | 64)

static const struct {
	uint16_t cti, jtapi;
} pairs[] = {
	{ SIG_ProviderInService, SIG_JtapiProvInServiceEv },
	{ SIG_ProviderOutOfService, SIG_JtapiProvOutOfServiceEv },
	{ SIG_ProviderClosed, SIG_JtapiProvShutdownEv },
	{ SIG_ProviderUserChanged, SIG_JtapiCiscoProviderCapabilityChangedEv },
	{ SIG_ProviderDeviceConfigurationChanged, SIG_JtapiCiscoTermCreatedEv },
	{ SIG_LineParkStatus, SIG_JtapiCiscoProvCallParkEv },
	{ SIG_DeviceInService, SIG_JtapiCiscoTermInServiceEv },
	{ SIG_DeviceOutOfService, SIG_JtapiCiscoTermOutOfServiceEv },
	{ SIG_LineInService, SIG_JtapiCiscoAddrInServiceEv },
	{ SIG_LineOutOfService, SIG_JtapiCiscoAddrOutOfServiceEv },
};

static uint16_t event_of(uint16_t signal)
{
	for (size_t i = 0; i < sizeof(pairs) / sizeof(pairs[0]); i++)
		if (pairs[i].cti == signal)
			return pairs[i].jtapi;
	return SIG_NONE;
}

static void of_user(JtapiEvent *e, const ProviderUserEvent *m)
{
	e->has_capabilities = true;
	e->capabilities = m->capabilities & CAPABILITIES;
}

static void of_park(JtapiEvent *e, const LineParkStatusEvent *m)
{
	e->address = m->dn;
	e->has_reason = true;
	e->reason = m->status;
	e->has_global_call_handle = m->has_global_call_handle;
	e->global_call_handle = m->global_call_handle;
}

static void of_device(JtapiEvent *e, const DeviceEvent *m)
{
	e->terminal = m->device;
	e->has_cause = m->has_cause;
	e->cause = m->cause;
}

static void of_line(JtapiEvent *e, const LineEvent *m)
{
	e->terminal = m->device;
	e->address = m->dn;
	e->has_cause = m->has_cause;
	e->cause = m->cause;
}

static bool has_line(const DeviceInfo *device, const LineInfo *line)
{
	for (size_t i = 0; device && i < device->n_line; i++)
		if (same_text(device->line[i]->dn, line->dn) &&
		    same_text(device->line[i]->partition, line->partition))
			return true;
	return false;
}

/* One event for each line of device that other lacks. Either may be NULL. */
static void tell_addresses(uint16_t event, const DeviceInfo *device, const DeviceInfo *other,
			   sim_jtapi_tell *tell, void *arg)
{
	JtapiEvent e = JTAPI_EVENT__INIT;

	for (size_t i = 0; device && i < device->n_line; i++) {
		e.terminal = device->name;
		e.address = device->line[i]->dn;
		if (!has_line(other, device->line[i]))
			tell(arg, event, &e);
	}
}

static void tell_change(const ProviderDeviceEvent *m, sim_jtapi_tell *tell, void *arg)
{
	JtapiEvent e = JTAPI_EVENT__INIT;

	e.terminal = m->device;
	tell_addresses(SIG_JtapiCiscoAddrRemovedEv, m->previous, m->info, tell, arg);
	if (m->change == DEVICE_CHANGE__REMOVED)
		tell(arg, SIG_JtapiCiscoTermRemovedEv, &e);
	else if (m->change == DEVICE_CHANGE__CREATED)
		tell(arg, SIG_JtapiCiscoTermCreatedEv, &e);
	tell_addresses(SIG_JtapiCiscoAddrCreatedEv, m->info, m->previous, tell, arg);
}

bool sim_jtapi_provider(uint16_t signal, const ProtobufCMessage *msg, sim_jtapi_tell *tell,
			void *arg)
{
	JtapiEvent e = JTAPI_EVENT__INIT;
	uint16_t event = event_of(signal);

	if (event == SIG_NONE)
		return false;
	if (signal == SIG_ProviderUserChanged) {
		of_user(&e, (const ProviderUserEvent *)msg);
	} else if (signal == SIG_ProviderDeviceConfigurationChanged) {
		tell_change((const ProviderDeviceEvent *)msg, tell, arg);
		return true;
	} else if (signal == SIG_LineParkStatus) {
		of_park(&e, (const LineParkStatusEvent *)msg);
	} else if (signal == SIG_DeviceInService || signal == SIG_DeviceOutOfService) {
		of_device(&e, (const DeviceEvent *)msg);
	} else if (signal == SIG_LineInService || signal == SIG_LineOutOfService) {
		of_line(&e, (const LineEvent *)msg);
	}
	tell(arg, event, &e);
	return true;
}

bool sim_jtapi_wants(uint16_t signal)
{
	const struct signal_def *def = signal_def(signal);

	return event_of(signal) != SIG_NONE || signal == SIG_CallObservationEnded ||
	       signal == SIG_DeviceClose || signal == SIG_LineClose || signal == SIG_LineClosed ||
	       (def && def->message == &call_event__descriptor);
}
