/* db_alarm.h - what the database answered is told to those who look after the cluster: DbInfoError,
 * DbInfoTimeout, DBLException. What CallManager has read before goes on being used. */
#ifndef CALLMANAGER_DB_ALARM_H
#define CALLMANAGER_DB_ALARM_H

#include "callmanager/base/process.h"

/* A good answer raises nothing. about: the device or number that was looked for, or NULL; text: the
 * database's sentence, or NULL. */
void cm_db_alarm(struct sdl_process *self, DbResult result, const char *about, const char *text);

#endif
