#include "sim/manage/services.h"

#include "sim/manage/axl/axl.h"
#include "sim/manage/live/log_collection.h"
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
	&live_log_collection,
	&live_log_collection_port,
	&live_get_file,
	NULL,
};
