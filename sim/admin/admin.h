/*
 * admin.h - `rehome admin`: the objects of a cluster's database, as an administrator works on them.
 *
 *	rehome admin add phone SEP000000000009 --model 7960 --pool devices
 *	rehome admin list line --json
 *	rehome admin remove devicepool devices		refused: in use by ...
 *
 * Works on a running cluster (its programs are told at once) and on a stopped one (--database FILE). What
 * kinds of objects there are, with their columns, is one table: kind.h. Each change is one
 * transaction: nothing is half-written, whatever goes wrong.
 *
 * Source: clauses CHK, DEP, GRP-07, USR-03.
 */
#ifndef SIM_ADMIN_ADMIN_H
#define SIM_ADMIN_ADMIN_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/base/error.h"

/* Runs a command ("poke", "status") in the cluster whose run directory is dir. Its first argument
 * may be NULL. Returns its exit status. */
typedef int sim_admin_ask(const char *dir, const char *verb, const char *argument, bool json,
			  FILE *out, struct sim_error *err);

/* Runs `rehome admin WORDS`. Returns the exit status; *err has a message unless that is 0. */
int sim_admin_run(const char *cluster, const char *const *words, size_t n, sim_admin_ask *ask,
		  struct sim_error *err);

struct db;
struct prng;
struct sim_host;
struct sim_topology;
/* One line that adds, changes or removes ("add phone SEP000000000009 --model 7960"), done on a database
 * that is open, in the caller's transaction if there is one. The programs are not told. */
int sim_admin_line(struct db *db, const char *line, struct sim_error *err);
/* The same on the database of a host, which also gets the changes; see sim/host/change.h. */
int sim_admin_host_line(struct sim_host *host, const char *line, struct sim_error *err);
/* Adds, changes or removes a random object, and tells the programs. It may find nothing to do. */
void sim_admin_random_change(struct sim_host *host, struct prng *dice);
/* Suppresses or restores the warnings that sim_admin_line prints, for the whole process. */
void sim_admin_quiet(bool on);
/* Can it be understood? What it adds is known in the topology from then on. */
int sim_admin_expect(const char *line, struct sim_topology *topology, struct sim_error *err);

/* Prints the warnings about what a user was given: a device, or (NULL) a group. */
void sim_admin_warn_of(struct db *db, const char *user, const char *device, FILE *out);

/* What `rehome admin --help` prints; with words ("add phone") more of that. */
void sim_admin_help(const char *const *words, size_t n, FILE *out);

#endif
