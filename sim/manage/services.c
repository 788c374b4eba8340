#include "sim/manage/services.h"

#include "sim/manage/axl/axl.h"
#include "sim/manage/live/services.h"
#include "sim/manage/login_api.h"
#include "sim/manage/pages/pages.h"

const struct manage_service *const manage_services[] = {
	&axl_service,
	&live_risport,
	&live_perfmon,
	&live_perfmon_port,
	&live_control_center,
	&live_control_center_ex,
	&live_control_center_port,
	&pages_service,
	&login_api_service,
	NULL,
};
