/* AXL's table without its functions. `rehome save` and `rehome apply` name columns as AXL does. */
#include "common/base/param_name.h"
#include "common/base/phone_model.h"
#include "common/db/db_object_change.h"
#include "common/db/db_sip.h"
#include "sim/manage/axl/map.h"

#define axl_store_default_profile NULL
#define axl_store_destinations	  NULL
#define axl_store_dial_parameters NULL
#define axl_store_ipcc		  NULL
#define axl_store_line_users	  NULL
#define axl_store_lines		  NULL
#define axl_store_link		  NULL
#define axl_store_local_groups	  NULL
#define axl_store_pin		  NULL
#define axl_store_port_number	  NULL
#define axl_store_profiles	  NULL
#define axl_store_route		  NULL
#define axl_store_rows		  NULL
#define axl_store_service_url	  NULL
#define axl_store_services	  NULL
#define axl_store_users		  NULL

#include "sim/manage/axl/map.def"
