/* system.h - getCCMVersion, getOSVersion and doAuthenticateUser. See docs/axl.md. */
#ifndef SIM_MANAGE_AXL_SYSTEM_H
#define SIM_MANAGE_AXL_SYSTEM_H

#include "sim/manage/axl/axl.h"

extern const struct axl_family axl_system_family;

#endif
