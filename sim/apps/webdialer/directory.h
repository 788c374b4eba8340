/*
 * directory.h - the users of the cluster, with their phones: what webdialer asks the database.
 *
 * Served outside the program: WebdialerQuery is answered by one WebdialerRecord.
 */
#ifndef SIM_WEBDIALER_DIRECTORY_H
#define SIM_WEBDIALER_DIRECTORY_H

#include "common/msg/messages.h"
#include "sdl/program.h"

enum { WD_USERS = 21 };

#define WD_PASSWORD_MAX 127 /* bytes */

extern const struct sdl_type wd_directory;

/* Answers a query. Returns false if the user has more phones or lines than the answer holds. */
bool wd_directory_answer(void *resource, const WebdialerQuery *q, struct sdl_answer *a);

#endif
