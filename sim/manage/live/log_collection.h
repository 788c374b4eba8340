/* log_collection.h - the log collection service and DimeGetFileService; see docs/reference/logs.md. */
#ifndef SIM_MANAGE_LIVE_LOG_COLLECTION_H
#define SIM_MANAGE_LIVE_LOG_COLLECTION_H

#include "sim/manage/live/soap.h"

extern const struct manage_service live_log_collection, live_log_collection_port, live_get_file;

/* ControlCenter's getFileDirectoryList. */
int live_list_directory(struct live_request *r);

#endif
