/* process.h - the process types of the CTIManager, one per file; their numbers. */
#ifndef CTIMANAGER_PROCESS_H
#define CTIMANAGER_PROCESS_H

#include "sdl/sdl.h"
#include "common/msg/address.h"

enum ctim_type {
	CTIM_CTI_HANDLER = 10,
	CTIM_CTI_DEVICE_LINE_MGR = 11,
	CTIM_CM_LINK = 12,
};

extern const struct sdl_type ctim_cti_manager;
extern const struct sdl_type ctim_cti_handler;
extern const struct sdl_type ctim_cti_device_line_mgr;
extern const struct sdl_type ctim_cm_link;
extern const struct sdl_type ctim_park_monitor;
extern const struct sdl_type ctim_directory;
extern const struct sdl_type ctim_cti_db_access;

/* How many CTIHandlers that ParkMonitor reports to. */
size_t ctim_park_monitor_watchers(struct sdl_process *self);

#endif
