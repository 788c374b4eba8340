/*
 * directory.h - the users of the cluster, with their phones: what webdialer asks the database.
 *
 * Served outside the program: WebdialerQuery is answered by one WebdialerRecord.
 */
#ifndef SIM_WEBDIALER_DIRECTORY_H
#define SIM_WEBDIALER_DIRECTORY_H

#include "sdl/program.h"

enum { WD_USERS = 21 };

extern const struct sdl_type wd_directory;

#endif
