/* The applications that ship with the cluster. */
#include "sim/apps/framework/kind.h"

#include <string.h>

#define APP_KIND(name) extern const struct sim_app_kind sim_##name;
#include "sim/apps/framework/kind.def"
#undef APP_KIND

static const struct sim_app_kind *const kinds[] = {
#define APP_KIND(name) &sim_##name,
#include "sim/apps/framework/kind.def"
#undef APP_KIND
	NULL,
};

const struct sim_app_kind *sim_app_kind_at(size_t i)
{
	return i < sizeof(kinds) / sizeof(kinds[0]) ? kinds[i] : NULL;
}

const struct sim_app_kind *sim_app_kind(const char *name)
{
	for (size_t i = 0; name && kinds[i]; i++)
		if (!strcmp(kinds[i]->name, name))
			return kinds[i];
	return NULL;
}
