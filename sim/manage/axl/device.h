/* device.h - doDeviceReset, and the reset, restart and apply operations. See docs/axl.md. */
#ifndef SIM_MANAGE_AXL_DEVICE_H
#define SIM_MANAGE_AXL_DEVICE_H

#include "sim/manage/axl/axl.h"

extern const struct axl_family axl_device_family;

#endif
