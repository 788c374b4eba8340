/* device_list.h - a name_list whose values are the descriptions of its devices. */
#ifndef COMMON_MSG_DEVICE_LIST_H
#define COMMON_MSG_DEVICE_LIST_H

#include "common/base/name_list.h"
#include "common/msg/messages.h"

/* Adds the device or replaces its description, which is copied and may be NULL. Returns whether
 * the list has changed. */
bool msg_devices_put(struct name_list *list, const char *name, const DeviceInfo *info);
/* A copy of the description, or NULL. Free it with device_info__free_unpacked(). */
DeviceInfo *msg_devices_get(const struct name_list *list, const char *name);
void msg_devices_copy(struct name_list *to, const struct name_list *from, const char *name);
/* Whether the two lists describe the device differently. */
bool msg_devices_differ(const struct name_list *a, const struct name_list *b, const char *name);
/* Identifies the numbers and partitions of a phone's lines. Never 0. */
uint32_t msg_lines_hash(LineConfig *const *lines, size_t n);

#endif
