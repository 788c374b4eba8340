#include "sim/host/fault/replication.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db_recycle.h"
#include "sdl/database.h"
#include "sim/host/fault/replication_private.h"
#include "sim/host/fault/server.h"
#include "sim/topology/topology.h"

#define POLL_NS 50000000 /* how soon a catch-up that has failed is tried again */
/* In the run directory, for other processes: a symbolic link whose target is the error message. */
#define READ_ONLY_LINK "%s/read-only-%u"

/* ---- nodes ---- */

static const char *node_name(const struct sim_host *host, uint8_t node)
{
	const struct sim_topology *t = host->options.topology;

	return node >= 1 && node <= t->nodes_n ? t->nodes[node - 1].name : "";
}

uint8_t sim_host_publisher(const struct sim_host *host)
{
	uint8_t node = 1;

	while (node < DB_NODES_MAX && !*node_name(host, node))
		node++;
	return node;
}

/* A program that is starting for the first time says nothing about its node. */
static bool counts(const struct sim_program *p, uint8_t node)
{
	return p->node == node && !p->deactivated && !p->removed && p->incarnation &&
	       (p->incarnation > 1 || p->state != SIM_STARTING);
}

static size_t programs_of(const struct sim_host *host, uint8_t node,
			  const struct sim_program *found[SIM_PROGRAMS_MAX])
{
	size_t n = 0;

	for (size_t i = 0; i < host->programs_n; i++)
		if (counts(&host->programs[i], node))
			found[n++] = &host->programs[i];
	return n;
}

/* For a node without programs, which no cut can affect. */
static bool barred(const struct sim_host *host, uint8_t a, uint8_t b)
{
	const struct sim_program from = { .node = a, .app = SDL_APP_CALLMANAGER },
				 to = { .node = b, .app = SDL_APP_CALLMANAGER };

	for (size_t i = 0; i < host->network.barriers_n; i++)
		if (host->network.barriers[i].blocks(host, host->network.barriers[i].arg, &from,
						     &to))
			return true;
	return false;
}

/* Keeps the programs whose paths stand for those of the server: the ready ones, or all if none is ready
 * but the server is up. */
static size_t keep_live(const struct sim_host *host, const struct sim_program **programs, size_t n)
{
	size_t ready = 0;

	for (size_t i = 0; i < n; i++)
		if (programs[i]->state == SIM_READY && !programs[i]->ending)
			programs[ready++] = programs[i];
	return !ready && sim_host_server_up(host, programs[0]->node) ? n : ready;
}

static int64_t path_open_since(const struct sim_host *host, const struct sim_program *from,
			       const struct sim_program *to)
{
	if (sim_host_is_blocked(host, from, to))
		return INT64_MAX;
	return MAX(host->network.paths[from - host->programs][to - host->programs].changed_ns,
		   host->power.servers[from->node].since_ns);
}

int64_t sim_host_nodes_connected_since(const struct sim_host *host, uint8_t a, uint8_t b)
{
	const struct sim_program *from[SIM_PROGRAMS_MAX], *to[SIM_PROGRAMS_MAX];
	size_t from_n = programs_of(host, a, from), to_n = programs_of(host, b, to);
	int64_t oldest_ns = INT64_MAX;

	if (sim_host_server_fault(host, a) || sim_host_server_fault(host, b))
		return INT64_MAX;
	if (!from_n || !to_n) {
		const bool up = (!from_n || keep_live(host, from, from_n)) &&
				(!to_n || keep_live(host, to, to_n));

		return up && !barred(host, a, b) ? sim_host_now(host) : INT64_MAX;
	}
	from_n = keep_live(host, from, from_n);
	to_n = keep_live(host, to, to_n);
	for (size_t i = 0; i < from_n; i++)
		for (size_t k = 0; k < to_n; k++) {
			const int64_t out_ns = path_open_since(host, from[i], to[k]);
			const int64_t back_ns = path_open_since(host, to[k], from[i]);

			oldest_ns = MIN(oldest_ns, MAX(out_ns, back_ns));
		}
	return oldest_ns;
}

bool sim_host_nodes_connected(const struct sim_host *host, uint8_t a, uint8_t b)
{
	return sim_host_nodes_connected_since(host, a, b) != INT64_MAX;
}

struct db *sim_host_database(const struct sim_host *host, uint8_t node)
{
	struct db *db = node < STORES ? host->replication->stores[node].db : NULL;

	return db ? db : host->options.db;
}

bool sim_host_has_replicas(const struct sim_host *host)
{
	return host->replication->replicas > 0;
}

struct sim_replica sim_host_replica(const struct sim_host *host, uint8_t node)
{
	const struct store *s = &host->replication->stores[node < STORES ? node : SHARED];
	struct sim_replica replica = s->replica;

	replica.missed = s->db ? db_changes_after(host->options.db, s->base) : 0;
	return replica;
}

void sim_replication_damage(const struct sim_host *host, unsigned how)
{
	for (unsigned i = 0; i < STORES; i++)
		if (i == SHARED ? host->options.db : host->replication->stores[i].db)
			db_break(sim_host_database(host, (uint8_t)i), how);
}

/* ---- replicas ---- */

static void link_path(const struct sim_host *host, uint8_t node, char path[256])
{
	snprintf(path, 256, "%s/" SDL_REPLICA_LINK, host->options.dir, node);
}

/* Each file has a new name, because programs may still have the previous one open. */
static void make_file(struct sim_host *host, uint8_t node, struct db_origin *origin,
		      struct db_error *e)
{
	struct store *s = &host->replication->stores[node];
	char link[256];

	snprintf(s->path, sizeof(s->path), "%s/replica-%u.%llu.db", host->options.dir, node,
		 (unsigned long long)host->replication->copies);
	link_path(host, node, link);
	if (db_replica_new(&s->db, origin, s->path, e) == 0 &&
	    symlink(strrchr(s->path, '/') + 1, link) < 0) {
		db_error_set(e, DB_EIO, "%s: %s", link, strerror(errno));
		db_close(&s->db);
		db_replica_remove(s->path);
	}
}

static void seal_file(struct sim_host *host, uint8_t node)
{
	char link[256];

	link_path(host, node, link);
	unlink(link);
	db_replica_seal(host->replication->stores[node].db, NULL);
}

static int make_replica(struct sim_host *host, uint8_t node, struct db_origin *origin,
			struct sim_error *err)
{
	struct sim_replication *r = host->replication;
	struct store *s = &r->stores[node];
	struct db_error e = { 0 };

	r->copies++;
	if (!sim_host_is_virtual(host))
		make_file(host, node, origin, &e);
	else if (db_replica_new(&s->db, origin, NULL, &e) == 0)
		db_seed(s->db, host->options.seed + (r->copies << 32));
	if (!s->db)
		return sim_fail(err, SIM_UNKNOWN, "cannot keep the configuration of %s: %s",
				node_name(host, node), e.text);
	s->cursor = s->base = db_replica_base(s->db);
	if (!r->replicas++)
		r->stores[SHARED].cursor = s->base;
	sim_forwards_inherit(r, node);
	s->replica.since_ns = sim_host_now(host);
	sim_fault_log(host, FAULT_STALE, .a = node_name(host, node));
	return 0;
}

static void discard(struct sim_host *host, uint8_t node)
{
	struct sim_replication *r = host->replication;
	struct store *s = &r->stores[node];

	db_replica_recycle(host->options.db, &s->db);
	if (*s->path)
		db_replica_remove(s->path);
	s->replica = (struct sim_replica){ 0 };
	if (!--r->replicas)
		sim_forwards_clear(r);
}

/* The replica stays locked from the last look at its forwards until programs can no longer find it.
 * Returns false if a database is locked or full; the replica is then unchanged. */
static bool catch_up(struct sim_host *host, uint8_t node)
{
	struct store *s = &host->replication->stores[node];

	if (db_begin(s->db, NULL) < 0 || sim_forwards_collect(host, node) < 0 ||
	    sim_forwards_deliver(host, SHARED, node) < 0) {
		db_rollback(s->db);
		return false;
	}
	if (*s->path)
		seal_file(host, node);
	db_commit(s->db, NULL);
	discard(host, node);
	return true;
}

static void link_refusal(struct sim_host *host, uint8_t node, const char *text)
{
	char path[256];

	snprintf(path, sizeof(path), READ_ONLY_LINK, host->options.dir, node);
	unlink(path);
	if (*text && symlink(text, path) < 0)
		sim_host_note(host, FAULT_NOT_DONE, "replication: %s: %s", path, strerror(errno));
}

static void set_refusal(struct sim_host *host, uint8_t node, bool refused)
{
	const uint8_t publisher = sim_host_publisher(host);
	struct store *s = &host->replication->stores[node];
	char text[REFUSAL_SIZE] = "";

	if (refused && !sim_host_nodes_connected(host, publisher, publisher))
		snprintf(text, sizeof(text),
			 "the configuration cannot be changed while the publisher %s is down",
			 node_name(host, publisher));
	else if (refused)
		snprintf(text, sizeof(text),
			 "the database is read-only on %s, which cannot reach the publisher %s",
			 node_name(host, node), node_name(host, publisher));
	if (!strcmp(text, s->refusal))
		return;
	memcpy(s->refusal, text, sizeof(text));
	if (!sim_host_is_virtual(host))
		link_refusal(host, node, text);
}

/* Decides the state of each node, and makes the replicas that are missing. */
static int assess(struct sim_host *host, struct sim_error *err)
{
	struct sim_replication *r = host->replication;
	const uint8_t publisher = sim_host_publisher(host);
	bool isolated[STORES] = { 0 }, any = r->replicas > 0;
	struct db_origin origin = { .db = host->options.db };
	int64_t catch_up_ns = 0;
	int rc = 0;

	for (uint8_t node = 1; node < STORES; node++) {
		isolated[node] =
			*node_name(host, node) && !sim_host_nodes_connected(host, node, publisher);
		any |= isolated[node] || r->stores[node].broken;
	}
	if (any) {
		struct param_set params;

		sim_host_params(host, 0, &params);
		catch_up_ns = param_ns(&params, PARAM_REPLICATION_CATCH_UP_TIME);
	}
	set_refusal(host, SHARED, isolated[publisher]);
	for (uint8_t node = 1; node < STORES; node++) {
		struct store *s = &r->stores[node];
		const bool subscriber = node != publisher && *node_name(host, node);

		set_refusal(host, node, isolated[node]);
		s->broken &= subscriber;
		if (s->broken || (subscriber && isolated[node])) {
			if (s->db || make_replica(host, node, &origin, err) == 0)
				s->replica.state =
					s->broken ? SIM_REPLICA_BROKEN : SIM_REPLICA_ISOLATED;
			else
				rc = -1;
		} else if (s->db && (!subscriber || s->replica.state != SIM_REPLICA_CATCHING_UP)) {
			/* A removed node must not leave its replica to the next with its number. */
			s->replica.state = SIM_REPLICA_CATCHING_UP;
			s->replica.due_ns = sim_host_now(host) + (subscriber ? catch_up_ns : 0);
		}
	}
	db_origin_release(&origin);
	return rc;
}

/* Returns whether any node has caught up. */
static bool catch_up_all(struct sim_host *host)
{
	struct sim_replication *r = host->replication;
	const int64_t now = sim_host_now(host);
	bool any = false;

	r->due_ns = INT64_MAX;
	for (uint8_t node = 1; node < STORES; node++) {
		struct sim_replica *replica = &r->stores[node].replica;

		if (replica->state != SIM_REPLICA_CATCHING_UP)
			continue;
		if (replica->due_ns <= now && catch_up(host, node)) {
			if (*node_name(host, node))
				sim_fault_log(host, FAULT_CAUGHT_UP, .a = node_name(host, node));
			any = true;
			continue;
		}
		if (replica->due_ns <= now)
			replica->due_ns = now + POLL_NS;
		if (replica->due_ns < r->due_ns)
			r->due_ns = replica->due_ns;
	}
	return any;
}

int sim_host_replicate(struct sim_host *host, struct sim_error *err)
{
	struct sim_replication *r = host->replication;
	const bool changed = r->changed || r->fault_seq != host->fault_seq;
	bool tell = false;
	int rc;

	if (!changed && (!r->replicas || (!r->undelivered && sim_host_now(host) < r->due_ns &&
					  !sim_forwards_pending(host))))
		return 0;
	/* At a breakpoint, a program is in the middle of its turn. */
	if (!host->options.db || host->standing || host->ending)
		return 0;
	if (host->damage)
		sim_replication_damage(host, 0);
	for (uint8_t i = 0; r->replicas && i < STORES; i++)
		if (i == SHARED || r->stores[i].db)
			sim_forwards_collect(host, i);
	rc = changed ? assess(host, err) : 0;
	if (host->damage) {
		/* A locked or full database receives nothing; the end of that fault is a change. */
		sim_replication_damage(host, host->damage);
		r->due_ns = INT64_MAX;
		r->undelivered = false;
	} else {
		tell = sim_forwards_exchange(host);
		tell |= catch_up_all(host) || host->unpolled;
		host->unpolled = false;
	}
	if (tell)
		sim_host_poke(host);
	r->changed = false;
	r->fault_seq = host->fault_seq;
	return rc;
}

void sim_replication_changed(struct sim_host *host)
{
	host->replication->changed = true;
}

int64_t sim_replication_next(const struct sim_host *host)
{
	const struct sim_replication *r = host->replication;

	if (!r->replicas || host->standing || host->ending)
		return INT64_MAX;
	return r->due_ns;
}

bool sim_replication_has_replicas(const struct sim_host *host)
{
	return host->replication->replicas;
}

/* ---- commands ---- */

int sim_host_may_configure(struct sim_host *host, uint8_t node, const char *verb,
			   struct sim_error *err)
{
	const char *refusal = host->replication->stores[node < STORES ? node : SHARED].refusal;

	if (sim_host_replicate(host, err) < 0)
		return -1;
	return *refusal ? sim_fail(err, SIM_FAILED, "%s: %s", verb, refusal) : 0;
}

int sim_run_dir_may_configure(const char *dir, uint8_t node, struct sim_error *err)
{
	char path[256], refusal[REFUSAL_SIZE] = "";

	snprintf(path, sizeof(path), READ_ONLY_LINK, dir, node);
	if (readlink(path, refusal, sizeof(refusal) - 1) < 0)
		return 0;
	return sim_fail(err, SIM_FAILED, "%s", refusal);
}

bool sim_run_dir_has_replicas(const char *dir)
{
	char shared[256], file[SDL_DATABASE_PATH_SIZE];

	snprintf(shared, sizeof(shared), "%s/" SDL_DATABASE_FILE, dir);
	for (uint8_t node = 1; node < STORES; node++)
		if (sdl_database_file(shared, node, file))
			return true;
	return false;
}

int sim_host_break_replication(struct sim_host *host, uint8_t node, bool broken,
			       struct sim_error *err)
{
	const enum sim_fault_kind kind =
		broken ? FAULT_BREAK_REPLICATION : FAULT_REPAIR_REPLICATION;
	const char *verb = sim_fault_command(kind);
	const char *name = node_name(host, node);
	struct store *s = &host->replication->stores[node];

	if (!host->options.db)
		return sim_fail(err, SIM_USAGE, "%s: the cluster's database is not open", verb);
	if (node == sim_host_publisher(host))
		return sim_fail(err, SIM_USAGE, "%s: %s is the publisher; name a subscriber", verb,
				name);
	if (s->broken == broken)
		return sim_fail(err, SIM_USAGE, "%s: replication to %s is %s", verb, name,
				broken ? "already broken" : "not broken");
	s->broken = broken;
	sim_fault_log(host, kind, .a = name);
	if (sim_host_replicate(host, err) == 0)
		return 0;
	s->broken &= s->db != NULL; /* or the next fault would make the node stale */
	return -1;
}

struct sim_replication *sim_replication_new(void)
{
	return checked_calloc(1, sizeof(struct sim_replication));
}

void sim_replication_free(struct sim_host *host)
{
	struct sim_replication *r = host->replication;

	if (r->replicas)
		sim_replication_damage(host, 0);
	for (uint8_t node = 1; node < STORES; node++)
		if (r->stores[node].db && !catch_up(host, node))
			discard(host, node);
	free(r);
}
