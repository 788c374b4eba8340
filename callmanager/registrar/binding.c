/* Functions that both SIPRegistrar and SIPBinding call. */
#include "callmanager/registrar/binding.h"

#include <stdio.h>

#include "callmanager/wire/wire.h"
#include "common/sip/message.h"

#define ALARM_INTERVAL_NS (10 * CM_NS_PER_S)

void cm_binding_send(struct sdl_process *self, struct cm_outside_phone *phone, uint16_t number,
		     const void *msg)
{
	if (sdl_pid_none(phone->binding)) {
		CcDevice init = CC_DEVICE__INIT;

		phone->binding = sdl_create(self, &cm_sip_binding);
		init.device = (char *)phone->device;
		sdl_send(self, phone->binding, SIG_SipBindingInit, &init);
	}
	sdl_send(self, phone->binding, number, msg);
}

void cm_refusal_alarm(struct sdl_process *self, const struct cm_outside_phone *phone,
		      const SipBindingEvent *refusal, int64_t *next_ns)
{
	char address[16], model[12];
	struct alarm_param params[] = {
		{ "IPAddress", sip_ipv4_text(refusal->ip, address) },
		{ "Protocol", "SIP" },
		{ "Reason", cause_name(CAUSE_REGFAIL, (int)refusal->code) },
		{ "DeviceName", phone ? phone->device : NULL },
		{ "DeviceType", model },
	};

	if (sdl_now(self) < *next_ns)
		return;
	*next_ns = sdl_now(self) + ALARM_INTERVAL_NS;
	snprintf(model, sizeof model, "%u", phone ? phone->model : 0);
	sdl_alarm(self, ALARM_EndPointTransientConnection, params, phone ? 5 : 3);
}

uint32_t cm_retry_after_s(const struct sdl_process *self, enum param_id timer)
{
	return (uint32_t)((param_ns(sdl_params(self), timer) + CM_NS_PER_S - 1) / CM_NS_PER_S);
}

void cm_sip_unavailable(struct sdl_process *self, struct sdl_pid asker)
{
	WireMessage response = WIRE_MESSAGE__INIT;

	response.status = 503;
	response.has_retry_after_s = true;
	response.retry_after_s = cm_retry_after_s(self, PARAM_STATION_RETRY_INTERVAL);
	wire_respond(self, asker, &response, false);
}
