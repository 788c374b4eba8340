/*
 * gate.h - confines the paths that a lesson or a database names, because it may be somebody else's.
 *
 * Every file that a scenario, topology, application or command in a scenario can name is looked up
 * here before it is opened. The gate belongs to the calling thread, and is open by default.
 */
#ifndef SIM_BASE_GATE_H
#define SIM_BASE_GATE_H

#include <limits.h>

#include "sim/base/error.h"

struct sim_gate {
	const char *folder; /* may be read, with its subfolders; from sim_gate_folder() */
	const char *bundle; /* may be written; NULL or "" = nothing may */
};

/* The resolved folder of a file. It is "", in which nothing may be read, if the file is missing. */
const char *sim_gate_folder(char folder[PATH_MAX], const char *file);
/* Borrows the gate; NULL lifts all limits. Returns the previous one, which the caller restores. */
const struct sim_gate *sim_gate_set(const struct sim_gate *gate);
const struct sim_gate *sim_gate(void);

/* Stores the path to read. Behind a gate, a file from elsewhere is looked for in the gate's folder, so
 * that the folder can be moved to another machine. */
int sim_gate_read(char path[PATH_MAX], const char *name, struct sim_error *err);
/* Stores the path to write. Behind a gate, the name must be NAME.wav, and the path is in the bundle,
 * or "" if there is none. */
int sim_gate_write(char path[PATH_MAX], const char *name, struct sim_error *err);

#endif
