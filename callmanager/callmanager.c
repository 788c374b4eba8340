/* The process types of the CallManager. */
#include "callmanager/base/process.h"
#include "callmanager/base/srst_db.h"
#include "callmanager/registrar/registrar.h"
#include "callmanager/wire/wire.h"
#include "common/base/srst.h"
#include "sdl/link/link_admin.h"

/* A CallManager has all but the last, and an SRST router all but the first. */
static const struct sdl_type *const types[] = {
	&cm_db,
	&sdl_link_admin,
	&cm_device_manager,
	&cm_station_init,
	&cm_cti_registrar,
	&cm_da,
	&cm_cc,
	&cm_station_d,
	&cm_cti_station_d,
	&cm_line_control,
	&cm_line_cdpc,
	&cm_transfer,
	&cm_park_manager,
	&cm_park_slot,
	&cm_sip_station_init,
	&cm_sip_station_d,
	&cm_shared_line,
	&cm_pickup_manager,
	&cm_pickup,
	&cm_media_resource_manager,
	&cm_conference,
	&cm_join,
	&cm_hunt_list_control,
	&cm_hunt_list_cdrc,
	&cm_sipd,
	&cm_sip_cdpc,
	&cm_far_end,
	&cm_mgcpd,
	&cm_gateway_cdpc,
	&cm_sip_registrar,
	&cm_sip_binding,
	&wire_handler,
	&wire_transaction,
	&wire_dialog,
	&cm_srst_db,
};

void cm_program(struct sdl_config *config, struct cm_context *context)
{
	*context = (struct cm_context){ .incarnation = config->incarnation,
					.far_end = &cm_far_end,
					.mgcpd = &cm_mgcpd,
					.gateway_cdpc = &cm_gateway_cdpc };
	config->types = srst_is_router(config->node) ? types + 1 : types;
	config->types_n = sizeof types / sizeof types[0] - 1;
	config->accept_type = 0;
	config->context = context;
}
