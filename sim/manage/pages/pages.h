/*
 * pages.h - the administration pages, at /ccmadmin (docs/reference/management.md).
 *
 * Lists and forms are generated from the object types of sim/admin/kind.h, so a new type needs no
 * code here. label.def can improve its labels.
 */
#ifndef SIM_MANAGE_PAGES_PAGES_H
#define SIM_MANAGE_PAGES_PAGES_H

#include "sim/manage/base/call.h"

extern const struct manage_service pages_service;

#endif
