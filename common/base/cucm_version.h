/* cucm_version.h - the CUCM release that a node reports. */
#ifndef COMMON_BASE_CUCM_VERSION_H
#define COMMON_BASE_CUCM_VERSION_H

#define CUCM_VERSION "15.0.1.10000-1"

/* SQL for the version in a row of componentversion, which users can change. The stock rows hold an
 * early release, for which clients have no schema. */
#define CUCM_VERSION_OF(column) "iif(" column " = '5.1.1', '" CUCM_VERSION "', " column ")"

#endif
