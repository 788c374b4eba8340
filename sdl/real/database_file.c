/* database_file.c - the database as a resource: opening, changes, parameters. */
#include "sdl/database.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/db/db_cache.h"
#include "common/db/db_cluster.h"
#include "common/db/db_file.h"
#include "common/db/db_replica.h"
#include "common/msg/messages.h"
#include "sdl/real.h"
#include "sdl/prepared.h"

void sdl_database_begin(struct sdl_database *place, struct db *db)
{
	place->version = db_data_version(db);
	place->change = db_last_change(db);
	place->base = db_replica_base(db);
}

void sdl_database_switch(struct sdl_database *place, struct db *db)
{
	place->caught_up |= place->base >= 0;
	if (place->base >= 0 && place->change > place->base)
		place->change = place->base;
	place->base = db_replica_base(db);
	place->version = -1;
}

bool sdl_database_file(const char *shared, uint8_t node, char file[SDL_DATABASE_PATH_SIZE])
{
	const char *slash = strrchr(shared, '/');
	const int dir = slash ? (int)(slash + 1 - shared) : 0;
	char name[64] = "";
	bool replica;

	snprintf(file, SDL_DATABASE_PATH_SIZE, "%.*s" SDL_REPLICA_LINK, dir, shared, node);
	replica = readlink(file, name, sizeof(name) - 1) > 0;
	snprintf(file, SDL_DATABASE_PATH_SIZE, "%.*s%s", dir, shared,
		 replica ? name : shared + dir);
	return replica;
}

unsigned sdl_directory_skipped(const char *shared, uint8_t node)
{
	const char *slash = strrchr(shared, '/');
	char path[SDL_DATABASE_PATH_SIZE], target;

	snprintf(path, sizeof(path), "%.*s" SDL_NO_DIRECTORY_LINK,
		 slash ? (int)(slash + 1 - shared) : 0, shared, node);
	return readlink(path, &target, 1) > 0 ? (unsigned)(target - '0') : 0;
}

struct telling {
	struct sdl_database *place;
	struct sdl_answer *answer;
};

static int tell_one(void *arg, const struct db_change *c)
{
	struct telling *t = arg;
	DbChangeNotify msg = DB_CHANGE_NOTIFY__INIT;

	msg.table = (char *)(uintptr_t)c->table;
	msg.pkid = (char *)(uintptr_t)c->pkid;
	msg.operation = (char *)(uintptr_t)c->operation;
	msg.name = c->name && c->name[0] ? (char *)(uintptr_t)c->name : NULL;
	msg.has_caught_up = msg.caught_up = t->place->caught_up;
	sdl_answer(t->answer, SIG_DbChangeNotify, &msg);
	t->place->caught_up = false;
	t->place->change = c->id;
	return 0;
}

void sdl_database_tell(struct sdl_database *place, struct db *db, struct sdl_answer *a)
{
	struct telling t = { .place = place, .answer = a };
	struct db_error err = { 0 };
	int64_t version = db_data_version(db);
	int64_t last = db_last_change(db);

	if (last < 0) /* it cannot be read just now */
		return;
	/* The version tells of other connections only; on the virtual host all share one. */
	if (version == place->version && last == place->change)
		return;
	/* The table of changes was emptied: what is in it now is all new. */
	if (last < place->change)
		place->change = 0;
	/* Locked just now: the version is kept, so that the next look finds it again. */
	if (db_changes_since(db, place->change, tell_one, &t, &err) >= 0)
		place->version = version;
}

static int open_file(struct db **db, struct sdl_database *place, struct db_error *err)
{
	char file[SDL_DATABASE_PATH_SIZE];
	const bool replica = sdl_database_file(place->path, place->node, file);
	int rc = db_open(db, file, place->writes ? DB_READ_WRITE : DB_READ_LIVE, err);

	if (rc == DB_EREADONLY || rc == DB_EACCESS) /* what it would write is refused, no more */
		rc = db_open(db, file, DB_READ_ONLY, err);
	if (!rc) {
		memcpy(place->file, file, sizeof(file));
		snprintf(db_cluster(*db)->key, sizeof(db_cluster(*db)->key), "%s",
			 place->token ? place->token : "");
	} else if (replica && !sdl_database_file(place->path, place->node, file)) {
		return open_file(db, place, err); /* the node has just caught up */
	}
	return rc;
}

static void *open_database(void *arg, char *why, size_t why_size)
{
	struct sdl_database *place = arg;
	struct db_error err = { 0 };
	struct db *db = place->read;

	place->read = NULL;
	if (!db && open_file(&db, place, &err)) {
		snprintf(why, why_size, "%s", err.text);
		return NULL;
	}
	sdl_database_begin(place, db);
	return db;
}

static void close_database(void *resource)
{
	struct db *db = resource;

	db_close(&db);
}

static void *select_database(void *arg, void *resource)
{
	struct sdl_database *place = arg;
	char file[SDL_DATABASE_PATH_SIZE];
	struct db *db, *old = resource;

	sdl_database_file(place->path, place->node, file);
	if ((!strcmp(file, place->file) && !db_is_replaced(old, file)) ||
	    open_file(&db, place, NULL)) {
		db = old;
	} else {
		sdl_database_switch(place, db);
		db_break(db, db_broken(old));
		db_close(&old);
	}
	/* Only CallManagers write, and they check no passwords. */
	if (db && !place->writes)
		db_cluster(db)->directory_skipped = sdl_directory_skipped(place->path, place->node);
	return db;
}

static void poll_database(void *arg, void *resource, struct sdl_answer *a)
{
	sdl_database_tell(arg, resource, a);
}

static void damage_database(void *resource, unsigned how)
{
	db_break(resource, how);
}

static bool read_together(void *db, bool begin)
{
	if (begin)
		return db_read_begin(db, NULL) == 0;
	db_read_end(db);
	return true;
}

void sdl_database_resource(struct sdl_resource *resource, struct sdl_database *place,
			   const char *path, uint8_t notify_type)
{
	snprintf(place->path, sizeof(place->path), "%s", path);
	*resource = (struct sdl_resource){
		.open = open_database,
		.close = close_database,
		.poll = poll_database,
		.damage = damage_database,
		.select = select_database,
		.read_together = read_together,
		.read_prepared = sdl_prepared_read,
		.notify_type = notify_type,
		.arg = place,
	};
}

/* ---- parameters ----------------------------------------------------------------------------- */
struct filling {
	struct param_set *params;
	uint8_t node;
	struct db_cached *kept; /* pairs of ID and value; or NULL */
};

static const char *service_name(enum db_service service)
{
	switch (service) {
	case DB_SERVICE_CALLMANAGER:
		return param_service_name(PARAM_CALLMANAGER);
	case DB_SERVICE_CTIMANAGER:
		return param_service_name(PARAM_CTIMANAGER);
	case DB_SERVICE_WEBDIALER:
		return param_service_name(PARAM_WEBDIALER);
	case DB_SERVICE_MOBILITY:
		return param_service_name(PARAM_MOBILITY);
	case DB_SERVICE_ENTERPRISE:
		return param_service_name(PARAM_ENTERPRISE);
	default:
		return NULL;
	}
}

static int fill(void *arg, const struct db_parameter *p)
{
	struct filling *f = arg;
	const char *service = service_name(p->service);
	enum param_id id = service ? param_stored(service, p->name) : PARAM_IDS;
	char why[256];

	if (id == PARAM_IDS || !p->value || (p->node_id && p->node_id != f->node))
		return 0;
	if (param_set_parse(f->params, id, p->value, why, sizeof(why))) {
		fprintf(stderr, "%s: %s; the parameter keeps its former value\n", p->name, why);
		f->kept = NULL;
	} else if (f->kept) {
		db_cached_add(f->kept, db_cache_copy(&id, sizeof(id)));
		db_cached_add(f->kept, db_cache_copy(p->value, strlen(p->value) + 1));
	}
	return 0;
}

int sdl_database_params(struct db *db, uint8_t node, struct param_set *params, struct db_error *err)
{
	const char key[] = { (char)node, '\0' };
	struct filling f = { params, node, db_cached(db, __func__, key) };
	char why[256];
	int rc;

	if (f.kept && f.kept->complete) {
		for (size_t i = 0; i < f.kept->parts_n; i += 2)
			param_set_parse(params, *(enum param_id *)f.kept->parts[i],
					f.kept->parts[i + 1], why, sizeof(why));
		return 0;
	}
	rc = db_each_parameter(db, fill, &f, err);
	if (f.kept)
		f.kept->complete = !rc;
	return rc;
}

int sdl_database_of_run(struct sdl_real_options *o, struct sdl_database *place, uint8_t notify_type,
			char *why, size_t why_size)
{
	struct db_error err = { 0 };
	char path[sizeof(place->path)];

	if (!o->run_dir) {
		snprintf(why, why_size,
			 "the database is in the run directory; specify it with --run");
		return -1;
	}
	snprintf(path, sizeof(path), "%s/" SDL_DATABASE_FILE, o->run_dir);
	sdl_database_resource(&o->resource, place, path, notify_type);
	place->node = o->config.node;
	place->token = o->config.token;
	if (open_file(&place->read, place, &err) ||
	    sdl_database_params(place->read, o->config.node, &o->params, &err) < 0) {
		snprintf(why, why_size, "%s", err.text);
		db_close(&place->read);
		return -1;
	}
	return 0;
}
