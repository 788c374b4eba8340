/* change.h - listChange. See docs/axl.md. */
#ifndef SIM_MANAGE_AXL_CHANGE_H
#define SIM_MANAGE_AXL_CHANGE_H

#include "sim/manage/axl/axl.h"

extern const struct axl_family axl_change_family;

#endif
