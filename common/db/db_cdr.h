/* db_cdr.h - the settings that call detail records depend on. The conventions are those of db.h. */
#ifndef COMMON_DB_DB_CDR_H
#define COMMON_DB_DB_CDR_H

#include "common/db/db_login.h"
#include "common/msg/messages.h"

int db_cdr_config(struct db *db, CdrConfig *config, struct db_error *err);

/* For a phone at which a user is logged in. If some node writes records, its lines get that user, whose
 * name is stored in login. */
int db_cdr_add_login(struct db *db, DeviceConfig *phone, struct db_login *login,
		     struct db_error *err);

#endif
