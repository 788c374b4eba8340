/* param_retired: parameters of earlier releases that no longer exist.
 *
 * Each was a switch that, if False, made the cluster kinder than CUCM. Rehome now always behaves as
 * it did with True. Stored data that names one still opens: readers skip the value, and warn if it
 * is False.
 */
#ifndef COMMON_BASE_PARAM_RETIRED_H
#define COMMON_BASE_PARAM_RETIRED_H

#include "common/base/param.h"

/* Why such a parameter, or `realistic = false`, has no effect. For messages. */
#define PARAM_RETIRED_REASON "Rehome always uses CUCM's timers and rules"

struct param_retired {
	enum param_service service;
	const char *name;
};

const struct param_retired *param_retired_table(size_t *n);
/* Names ignore case. */
bool param_is_retired(const char *name);
/* Whether the parameter is retired, and the value (or NULL) asks for behavior that is gone. */
bool param_retired_is_off(const char *name, const char *value);

#endif
