#include "sim/host/fault/overload.h"

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/fault/fault.h"

int sim_host_overload(struct sim_host *host, struct sim_program *callmanager, uint32_t delay_ms,
		      struct sim_error *err)
{
	CcOverload ind = CC_OVERLOAD__INIT;

	if (delay_ms)
		sim_fault_log(host, FAULT_OVERLOAD, .a = callmanager->name, .values = { delay_ms });
	else
		sim_fault_log(host, FAULT_RELIEVE, .a = callmanager->name);
	ind.delay_ms = callmanager->overload_ms = delay_ms;
	if (sim_host_post(host, callmanager, CM_CC, SIG_CcOverloadInd, &ind, err) < 0)
		return -1;
	if (!sim_host_standing(host))
		sim_host_ask(host, callmanager);
	return 0;
}
