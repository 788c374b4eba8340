/* services.h - RisPort70, PerfMon and ControlCenter. See docs/reference/serviceability.md. */
#ifndef SIM_MANAGE_LIVE_SERVICES_H
#define SIM_MANAGE_LIVE_SERVICES_H

#include "sim/manage/base/call.h"

extern const struct manage_service live_risport, live_perfmon, live_perfmon_port,
	live_control_center, live_control_center_ex, live_control_center_port;

#endif
