/* softphone.h - inside softphone: its settings and data, for its terminal. */
#ifndef SIM_SOFTPHONE_SOFTPHONE_H
#define SIM_SOFTPHONE_SOFTPHONE_H

#include "sim/apps/desk/desk.h"

struct softphone_settings {
	const char *device; /* its own: a CTI port */
	const char *phone;  /* in tandem: the desk phone that it controls */
};

struct softphone {
	struct sim_desk desk;
	const struct softphone_settings *settings;
};

extern const struct sim_app_kind sim_softphone;

#endif
