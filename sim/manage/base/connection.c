/* The pool of database connections. */
#include "sim/manage/base/private.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/db/db_bulk.h"
#include "common/db/db_cluster.h"
#include "common/db/db_file.h"
#include "sdl/database.h"
#include "sim/admin/key.h"
#include "sim/admin/node.h"
#include "sim/host/run_dir.h"

#define CONNECTIONS_MAX 32
#define STATEMENTS_MAX	500
#define WAIT_S		20

static void close_database(const struct manage *m, struct manage_connection *c)
{
	admin_close(&c->admin);
	if (!m->options.db)
		db_close(&c->db);
}

static void close_connection(const struct manage *m, struct manage_connection *c)
{
	close_database(m, c);
	sql_spares_free(&c->spares);
	free(c);
}

/* After a failure, the connection is unchanged. */
static int use_file(const struct manage *m, struct manage_connection *c, const char *file,
		    struct db_error *err)
{
	if (c->db && !strcmp(c->file, file) && !db_is_replaced(c->db, file))
		return 0;

	struct manage_connection opened = {
		.db = m->options.db
	}; /* too large to clear for nothing */
	int rc;

	if (!opened.db) {
		rc = db_open(&opened.db, file, DB_READ_WRITE, err);
		if (rc)
			return rc;
		/* The page cache is small, and each miss would be a system call and a copy. */
		db_map(opened.db, true);
	}
	*db_cluster(opened.db) =
		(struct db_cluster){ .number = m->options.cluster ? m->options.cluster : 1 };
	if (m->options.dir)
		sim_run_dir_token(m->options.dir, db_cluster(opened.db)->key);
	admin_open(&opened.admin, opened.db);
	opened.admin.exposed = m->options.exposed;
	rc = admin_parameter_table(opened.db, err);
	if (!rc)
		rc = admin_key_table(&opened.admin, err);
	if (rc) {
		close_database(m, &opened);
		return rc;
	}
	close_database(m, c);
	c->db = opened.db;
	c->admin = opened.admin;
	c->version = -1;
	snprintf(c->file, sizeof(c->file), "%s", file);
	/* Set last: whoever lists the keys calls admin_key_table again. */
	snprintf(c->admin.keys, sizeof(c->admin.keys), "%s",
		 m->options.keys ? m->options.keys : "");
	return 0;
}

static int use_node_database(const struct manage *m, struct manage_connection *c,
			     struct db_error *err)
{
	char file[SDL_DATABASE_PATH_SIZE] = "";
	const bool replica =
		!m->options.db && sdl_database_file(m->options.database, m->options.node, file);
	const int rc = use_file(m, c, file, err);

	/* The node may have caught up just now. */
	if (rc && replica && !sdl_database_file(m->options.database, m->options.node, file))
		return use_file(m, c, file, err);
	return rc;
}

int manage_connection_to_publisher(struct manage *m, struct manage_connection *c,
				   struct db_error *err)
{
	const int rc = m->options.db ? 0 : use_file(m, c, m->options.database, err);

	if (c->damage)
		db_break(c->db, c->damage);
	return rc;
}

/* While the database cannot be read, the previous parameters stay in effect. */
static void refresh(const struct manage *m, struct manage_connection *c)
{
	const int64_t version = db_data_version(c->db);
	const int64_t own_changes = sqlite3_total_changes64(db_sqlite(c->db));
	struct param_set params;
	bool read;

	if (c->params.speed && version == c->version && own_changes == c->own_changes)
		return;
	param_set_defaults(&params);
	params.speed = m->options.speed;
	read = sdl_database_params(c->db, m->options.node, &params, NULL) == 0;
	if (read || !c->params.speed)
		c->params = params;
	c->version = version;
	c->own_changes = read ? own_changes : -1;
	c->user.userid[0] = '\0';
}

struct manage_connection *manage_connection_take(struct manage *m, struct db_error *err)
{
	struct manage_connection *c;
	struct timespec deadline;
	bool may_open;
	int late = 0;

	clock_gettime(CLOCK_REALTIME, &deadline);
	deadline.tv_sec += WAIT_S;
	pthread_mutex_lock(&m->lock);
	while (!m->idle && m->connections == CONNECTIONS_MAX && !late)
		late = pthread_cond_timedwait(&m->returned, &m->lock, &deadline);
	c = m->idle;
	may_open = !c && m->connections < CONNECTIONS_MAX;
	if (c)
		m->idle = c->next;
	m->connections += may_open;
	pthread_mutex_unlock(&m->lock);

	if (may_open && !(c = calloc(1, sizeof(*c))))
		abort();
	if (!c) {
		db_error_set(err, DB_ELOCKED, "The service is busy with %d other requests.",
			     CONNECTIONS_MAX);
		return NULL;
	}
	if (use_node_database(m, c, err)) {
		close_connection(m, c);
		manage_connection_return(m, NULL);
		return NULL;
	}
	refresh(m, c);
	if (!m->options.db)
		db_cluster(c->db)->directory_skipped =
			sdl_directory_skipped(m->options.database, m->options.node);
	c->damage = m->options.db ? 0 : atomic_load(&m->damage);
	if (c->damage)
		db_break(c->db, c->damage);
	return c;
}

static void clean(struct manage_connection *c)
{
	sqlite3 *sq = db_sqlite(c->db);

	if (c->damage)
		db_break(c->db, 0);
	/* A statement that was not read to its end would keep its snapshot of the database. */
	if (sqlite3_txn_state(sq, NULL) != SQLITE_TXN_NONE)
		for (sqlite3_stmt *s = NULL; (s = sqlite3_next_stmt(sq, s));)
			sqlite3_reset(s);
	if (c->admin.statements_n > STATEMENTS_MAX)
		admin_forget_statements(&c->admin);
	while (c->admin.warnings_n)
		free(c->admin.warnings[--c->admin.warnings_n]);
	c->admin.keys_changed = false;
}

void manage_connection_return(struct manage *m, struct manage_connection *c)
{
	if (c)
		clean(c);
	pthread_mutex_lock(&m->lock);
	if (c) {
		c->next = m->idle;
		m->idle = c;
	} else {
		m->connections--;
	}
	pthread_cond_signal(&m->returned);
	pthread_mutex_unlock(&m->lock);
}

void manage_connections_close(struct manage *m)
{
	while (m->idle) {
		struct manage_connection *c = m->idle;

		m->idle = c->next;
		close_connection(m, c);
	}
}
