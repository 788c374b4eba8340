#include "callmanager/base/db_alarm.h"

#include <stdio.h>

void cm_db_alarm(struct sdl_process *self, DbResult result, const char *about, const char *text)
{
	const char *reason = text && *text ? text : "no answer";
	char code[16];
	const struct alarm_param info[] = {
		{ "DeviceName", about ? about : "" },
		{ "Reason", result == DB_RESULT__DB_NOT_FOUND ? "not in the database" : reason },
	};
	const struct alarm_param exception[] = {
		{ "ErrorCode", code },
		{ "ExceptionString", reason },
	};

	snprintf(code, sizeof code, "%d", (int)result);
	if (result == DB_RESULT__DB_NOT_FOUND)
		sdl_alarm(self, ALARM_DbInfoError, info, 2);
	else if (result == DB_RESULT__DB_BUSY)
		sdl_alarm(self, ALARM_DbInfoTimeout, info, 2);
	else if (result != DB_RESULT__DB_OK)
		sdl_alarm(self, ALARM_DBLException, exception, 2);
}
