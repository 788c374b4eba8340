#include "sim/manage/base/version.h"

#include <stdio.h>
#include <string.h>

#include "common/base/cucm_version.h"

void manage_version(struct manage_call *call, char version[MANAGE_VERSION_SIZE])
{
	static const char sql[] =
		"SELECT " CUCM_VERSION_OF("version") " FROM componentversion"
						     " WHERE softwarecomponent = 'cm-ver'";
	char stored[MANAGE_VERSION_SIZE - 1];
	struct db_error err;
	char *build;

	if (admin_look(call->admin, sql, 0, NULL, stored, sizeof(stored), &err) < 0 || !*stored)
		strcpy(stored, CUCM_VERSION);
	snprintf(version, MANAGE_VERSION_SIZE, "%s%s", stored, strchr(stored, '-') ? ")" : "");
	if ((build = strchr(version, '-')))
		*build = '(';
}
