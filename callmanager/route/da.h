/* da.h - what the files of Da share; see da.c. */
#ifndef CALLMANAGER_DA_H
#define CALLMANAGER_DA_H

#include "callmanager/route/registry.h"

#define DA_CHANGED_BITS 8192

struct da {
	struct cm_registry *registry;
	struct sdl_pid loader;
	struct da_page *pages;	  /* of the load in progress */
	struct da_unread *unread; /* changes to read again */
	bool up[SDL_NODES_MAX + 1];
	/* A bit per hash of the device names and numbers that were changed since the start. */
	uint8_t changed[DA_CHANGED_BITS / 8];
	struct da_update {
		uint64_t row, name; /* hashes */
		bool known;	    /* the name is a number of the registry */
	} last_update;		    /* zero if the last change was not an update */
};

/* A device registers with a configuration that was read earlier, so it can miss a change. Reads the
 * configuration again if the device or one of its numbers may have been changed. */
void da_check_config(struct sdl_process *self, const DaRegistration *d);

/* These start reading a device or a Call Forward All from the database. arg is the Da process. */
void da_device_changed(void *arg, const char *device);
void da_ask_forward(void *arg, const char *dn, const char *partition);

/* Reads the settings of this node's devices again, including those that are about to register. */
void da_read_all_devices(struct sdl_process *self);

/* To the Da of every other node that can be reached. */
void da_tell_others(struct sdl_process *self, uint16_t number, const void *msg);

/* ---- changes (da_changes.c) ------------------------------------------------------------------ */
sdl_handler da_on_change, da_on_check_device, da_on_device;

/* ---- loading (da_load.c) --------------------------------------------------------------------- */
void da_load_keep(struct da *da, const struct sdl_signal *page);
/* Replaces the dial plan with the kept pages and the last one. */
void da_load_apply(struct sdl_process *self, const DbNumbersRes *last);
void da_load_discard(struct da *da);

/* ---- failed reads (da_unread.c) -------------------------------------------------------------- */
/* If result is a temporary failure, reads the device, or the number's Call Forward All, again later. */
void da_unread_keep(struct sdl_process *self, DbResult result, bool forward, const char *name,
		    const char *partition);
void da_unread_discard(struct da *da);
sdl_handler da_on_retry;

/* ---- registrations (da_registrations.c) ------------------------------------------------------ */
sdl_handler da_on_register, da_on_registered, da_on_unregister, da_on_unregistered, da_on_link_up,
	da_on_link_down;

/* ---- trunks (da_trunks.c) -------------------------------------------------------------------- */
/* Ends the load of the trunk plan, and has the running trunks read it again. */
void da_trunks_loaded(struct sdl_process *self);
/* cm_trunk_plan_route(); the first trunk has had its turn then. */
CcRoute *da_route(struct sdl_process *self, const PatternConfig *pattern, const DaReq *req,
		  struct cm_notes *notes);
/* Sends the last turn of each circular group to the other nodes. A node that is linked again may have
 * missed turns, and one that is lost may have reported its last to only some nodes. */
void da_share_turns(struct sdl_process *self);
sdl_handler da_on_trunk_setup, da_on_route_used, da_on_gateway_poll, da_on_gateway_register,
	da_on_gateway_setup, da_on_allow, da_on_test_call;

#endif
