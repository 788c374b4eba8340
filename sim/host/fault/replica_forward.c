/* Carries Call Forward All between the replicas and the shared database (REP-04). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "sim/host/fault/replication_private.h"

/* The Call Forward All of a number that was written while a node was stale. */
struct forward {
	char number[1 + DB_PKID]; /* see db_forwards_written() */
	struct write {
		uint64_t order; /* higher is later; 0 is older than all replicas */
		bool local;	/* written to a replica, not to the shared database */
	} in[STORES];
	UT_hash_handle hh;
};

struct collecting {
	struct sim_replication *r;
	uint8_t store;
};

static void note_forward(void *arg, const char *number)
{
	const struct collecting *c = arg;
	struct forward *f;

	HASH_FIND_STR(c->r->forwards, number, f);
	if (!f) {
		f = checked_calloc(1, sizeof(*f));
		snprintf(f->number, sizeof(f->number), "%s", number);
		HASH_ADD_STR(c->r->forwards, number, f);
	}
	f->in[c->store] = (struct write){ ++c->r->writes, c->store != SHARED };
	c->r->undelivered = true;
}

int sim_forwards_collect(struct sim_host *host, uint8_t store)
{
	struct collecting c = { host->replication, store };
	struct store *s = &c.r->stores[store];
	struct db *db = sim_host_database(host, store);

	s->written = db_rows_written(db);
	return db_forwards_written(db, &s->cursor, note_forward, &c, NULL);
}

/* In a simulation, programs write through the harness's connections. */
bool sim_forwards_pending(const struct sim_host *host)
{
	const struct sim_replication *r = host->replication;
	unsigned left = r->replicas;

	for (uint8_t i = 0; !(host->damage & DB_LOCKED) && i < STORES && (i == SHARED || left);
	     i++) {
		struct db *db = i == SHARED ? host->options.db : r->stores[i].db;

		left -= i != SHARED && db;
		if (db && (sim_host_is_virtual(host) ? db_rows_written(db) != r->stores[i].written
						     : db_last_change(db) != r->stores[i].cursor))
			return true;
	}
	return false;
}

static bool lacks(const struct forward *f, uint8_t to, uint8_t from)
{
	return f->in[from].local && f->in[from].order > f->in[to].order;
}

int sim_forwards_deliver(struct sim_host *host, uint8_t to, uint8_t from)
{
	struct sim_replication *r = host->replication;
	struct db *db = sim_host_database(host, to);
	struct forward *f = r->forwards;
	int64_t last;
	int rc;

	while (f && !lacks(f, to, from))
		f = f->hh.next;
	if (!f)
		return 0;
	if (db_begin(db, NULL) < 0)
		return -1;
	/* With the lock held, the changes after these are all our own. */
	rc = sim_forwards_collect(host, to);
	for (f = r->forwards; f && !rc; f = f->hh.next)
		if (lacks(f, to, from))
			rc = db_forward_copy(db, r->stores[from].db, f->number, NULL);
	last = db_last_change(db);
	if (rc || db_commit(db, NULL) < 0) {
		db_rollback(db);
		return -1;
	}
	r->stores[to].cursor = last;
	for (f = r->forwards; f; f = f->hh.next)
		if (lacks(f, to, from))
			f->in[to] = f->in[from];
	return 1;
}

bool sim_forwards_exchange(struct sim_host *host)
{
	struct sim_replication *r = host->replication;
	bool written = false;

	r->undelivered = false;
	for (uint8_t to = 1; r->forwards && to < STORES; to++)
		for (uint8_t from = 1; r->stores[to].db && from < STORES; from++) {
			int rc;

			if (!r->stores[from].db || r->stores[to].broken || r->stores[from].broken ||
			    !sim_host_nodes_connected(host, to, from))
				continue;
			rc = sim_forwards_deliver(host, to, from);
			r->undelivered |= rc != 0;
			written |= rc > 0;
		}
	return written;
}

void sim_forwards_inherit(struct sim_replication *r, uint8_t node)
{
	for (struct forward *f = r->forwards; f; f = f->hh.next)
		f->in[node] = f->in[SHARED];
}

void sim_forwards_clear(struct sim_replication *r)
{
	struct forward *f = r->forwards;

	HASH_CLEAR(hh, r->forwards);
	for (struct forward *next; f; f = next) {
		next = f->hh.next;
		free(f);
	}
}
