/* server.h - what webdialer's users have before them on the real host: pages, and a service for programs. */
#ifndef SIM_WEBDIALER_SERVER_H
#define SIM_WEBDIALER_SERVER_H

#include "sim/apps/framework/kind.h"

/* Where it listens with --shared-port: a format for the run directory and the node number. */
#define WD_SOCKET "%s/webdialer-%u"

extern const struct sim_app_desk wd_server;

#endif
