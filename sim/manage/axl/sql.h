/* sql.h - executeSQLQuery and executeSQLUpdate. See docs/axl.md. */
#ifndef SIM_MANAGE_AXL_SQL_H
#define SIM_MANAGE_AXL_SQL_H

#include "sim/manage/axl/axl.h"

extern const struct axl_family axl_sql_family;

#endif
