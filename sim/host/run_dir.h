/*
 * run_dir.h - the directory of a running cluster, and the number it holds.
 *
 * Directories lie in one place of this user, mode 0700: $XDG_RUNTIME_DIR/rehome, else
 * $TMPDIR or /tmp and rehome-<uid>. If that is too long for sockets, it is /tmp/rehome-<uid>-<hash>.
 * A cluster's directory bears its name and holds cluster.db, the records, the programs' logs,
 * alarms.log, the token and the control socket. Its supervisor keeps a lock in it; a directory that
 * nobody locks is left over from one that was killed, and is removed once its changes are safe.
 *
 * The number c (node n lives on 127.c.0.n) is the first that is free, held by an abstract socket
 * which is released when the supervisor and all its programs are dead.
 */
#ifndef SIM_HARNESS_RUN_DIR_H
#define SIM_HARNESS_RUN_DIR_H

#include "sim/host/host.h"

#define SIM_RUN_DIR_SIZE 90 /* a socket's path has 108 bytes */

struct sim_run_dir {
	char path[SIM_RUN_DIR_SIZE];
	char name[32]; /* of the cluster */
	int cluster;   /* c */
	int lock;      /* descriptors held for life */
	int number;
	char token[33];
};

#define SIM_CLUSTER_DEFAULT  "rehome"
#define SIM_CLUSTER_VARIABLE "REHOME_CLUSTER"

/* The cluster that a command acts on: the value of --cluster, or if that is NULL the variable, or the
 * default. */
const char *sim_cluster_name(const char *option);

/* Makes the directory of the cluster `name` (NULL: a name of its own for a run) and takes a number.
 * Sweeps without a rescue. A cluster of that name that runs: an error. */
int sim_run_dir_new(struct sim_run_dir *dir, const char *name, struct sim_error *err);
/* Gets the directory of a killed cluster that has unsaved changes. Returns whether it may be removed. */
typedef bool sim_run_dir_rescue(void *arg, const char *path);
/* Removes what killed supervisors left. */
void sim_run_dir_sweep(sim_run_dir_rescue *rescue, void *arg);
/* From now on, a change to cluster.db protects the directory from removal after a kill. db is NULL if
 * that is a link, whose replacement by a copy counts as a change. */
void sim_run_dir_guard_changes(const char *path, struct db *db);
/* If cluster.db is a link to a user's file, the first function notes which file that is, once it is open. */
enum sim_file_state {
	SIM_FILE_IN_PLACE, /* or there is no such link */
	SIM_FILE_LOST,	   /* it or its log has been moved, replaced or deleted */
	SIM_FILE_COPIED,   /* and a copy has replaced the link */
};
int sim_run_dir_note_file(const char *dir, struct sim_error *err);
enum sim_file_state sim_run_dir_file_state(const char *dir);
/* Removes it with all that is in it, and lets the number go. */
void sim_run_dir_remove(struct sim_run_dir *dir);

/* The directory of a running cluster; an error that says what runs. */
int sim_run_dir_find(char path[SIM_RUN_DIR_SIZE], const char *name, struct sim_error *err);
/* The same for the cluster with the addresses 127.cluster.0.n. */
int sim_run_dir_find_number(char path[SIM_RUN_DIR_SIZE], int cluster, struct sim_error *err);
/* The cluster's --speed. External applications need it to send their heartbeats in time. */
int sim_run_dir_set_speed(const char *path, int speed, struct sim_error *err);
int sim_run_dir_speed(const char *path);
/* The secret of the run; "" if it cannot be read. */
void sim_run_dir_token(const char *path, char token[33]);
/* The cluster's --listen; empty if it has none. */
struct public_addresses;
int sim_run_dir_set_listen(const char *path, const struct public_addresses *listen,
			   struct sim_error *err);
void sim_run_dir_listen(const char *path, struct public_addresses *listen);
/* A symbolic link to the URL of the console that serves other machines, if there is one. */
#define SIM_CONSOLE_LINK "console"
/* The nodes' host keys, and the files with which OpenSSH finds and trusts the nodes. */
#define SIM_SSH_FOLDER	    "ssh"
#define SIM_SSH_CONFIG	    SIM_SSH_FOLDER "/config"
#define SIM_SSH_KNOWN_HOSTS SIM_SSH_FOLDER "/known_hosts"
/* The c of its addresses, 127.c.0.n; -1: it cannot be read. */
int sim_run_dir_cluster(const char *path, struct sim_error *err);
/* Whether the directory still has that file. Unmap a record that was pruned, to free its space. */
bool sim_run_dir_has(const char *path, const char *name);
/* Deletes a directory and its contents, without following symbolic links. */
void sim_remove_tree(const char *path);

#endif
