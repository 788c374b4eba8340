/* app_spec.h - the declaration of an application, from a topology, scenario or command. */
#ifndef SIM_TOPOLOGY_APP_SPEC_H
#define SIM_TOPOLOGY_APP_SPEC_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/error.h"
#include "sim/base/gate.h"

struct sim_app_spec {
	const char *name;		/* "ivr": the program is app:ivr */
	const char *user;		/* of the topology, or any */
	const char *password;		/* NULL = the one that the topology gives the user */
	const char *instance;		/* that it is, of its user (MGR-04); NULL = its name */
	const char *site;		/* NULL = the site that lists it, or else the main site */
	const char *const *ctimanagers; /* node names, primary first */
	size_t ctimanagers_n;
	int heartbeat_s; /* DesiredServerHeartbeatInterval; 0 = its default */
	bool extended;	 /* as in struct cti_provider */
	/* The key of the encrypted connection (GRP-06), named as the user whose it is; NULL = in the
	 * clear. */
	const char *key;
	/* "JTAPI", "TAPI", "DIRECT" (MGR-11): an application that does what verbs tell it; or one that ships
	 * with the cluster (sim/apps/framework/kind.h): "autoattendant" ... NULL = JTAPI. */
	const char *kind;
	const char *config;	     /* of a kind that ships: sim_app_file_find; NULL = none */
	const struct sim_gate *gate; /* for its files; NULL = that of the thread */
	const char *config_text; /* replaces the contents of the file that config names; or NULL */
	const char
		*clock; /* what time it is there when it starts: "Sun 03:00"; NULL = the host's */
	/* Virtual host: the application itself, borrowed while the host lives, in place of the one
	 * that takes commands. On the real host it is a program of its own (cti_open, cti_main). */
	const struct cti_app *callbacks;
	/* Real host: the program itself and its arguments, NULL at the end; found like that of a shell.
	 * It is told of the run by its environment (SDL_JOIN_... in sdl/real.h), to which environment
	 * ("NAME=value", NULL at the end, or NULL) adds. Its user may be NULL. */
	const char *const *command;
	const char *const *environment;
	bool open_stdin; /* reading it blocks, instead of returning end of file */
	int connection; /* the command is a relay's bridge, and this its input and output; 0 = no */
};

/* The type of an application and, for a shipped one, its parsed configuration. */
struct sim_app_setup {
	int kind;			    /* enum cti_kind */
	const struct sim_app_kind *shipped; /* NULL: the application is driven by commands */
	struct sim_memory *memory;	    /* holds the settings */
	const void *settings;
	char *config; /* the text of the configuration file */
};

/* The caller frees setup->memory and setup->config, also after an error. */
int sim_app_spec_read(const struct sim_app_spec *spec, struct sim_app_setup *setup,
		      struct sim_error *err);
/* "JTAPI", "TAPI" or "DIRECT" for an enum cti_kind. */
const char *sim_app_interface_name(int kind);
int sim_app_spec_check(const struct sim_app_spec *spec, struct sim_error *err);
/* Checks only the clock and the configuration's name, without reading the configuration. */
int sim_app_spec_check_options(const struct sim_app_spec *spec, struct sim_error *err);
/* That of a topology; borrows from it. */
struct sim_application;
void sim_app_spec_of(const struct sim_application *app, struct sim_app_spec *spec);

#endif
