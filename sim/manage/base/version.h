/* version.h - the CUCM release that the SOAP interfaces report. */
#ifndef SIM_MANAGE_BASE_VERSION_H
#define SIM_MANAGE_BASE_VERSION_H

#include "sim/manage/base/call.h"

#define MANAGE_VERSION_SIZE 52

/* Writes it as "15.0.1.10000(1)". If the database cannot be read, it is the default. */
void manage_version(struct manage_call *call, char version[MANAGE_VERSION_SIZE]);

#endif
