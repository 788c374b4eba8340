#include "common/base/param_retired.h"

#include <strings.h>

static const struct param_retired retired[] = {
	{ PARAM_CTIMANAGER, "Strict JTAPI" },
	{ PARAM_CTIMANAGER, "Strict Phone Rights" },
	{ PARAM_CTIMANAGER, "Strict Instance IDs" },
	{ PARAM_CALLMANAGER, "Station Independent KeepAlives" },
	{ PARAM_ENTERPRISE, "Simulate Database Replication" },
	{ PARAM_ENTERPRISE, "Realistic Mode" },
};
static constexpr size_t RETIRED = sizeof(retired) / sizeof(retired[0]);

const struct param_retired *param_retired_table(size_t *n)
{
	*n = RETIRED;
	return retired;
}

bool param_is_retired(const char *name)
{
	for (size_t i = 0; i < RETIRED; i++)
		if (!strcasecmp(name, retired[i].name))
			return true;
	return false;
}

bool param_retired_is_off(const char *name, const char *value)
{
	return value && param_is_retired(name) && param_bool(value) != 1;
}
