/*
 * edit.h - an edit in progress. Private to sim/tools/design.
 *
 * An edit reads a model of the database, which shows its commands only after edit_refresh. It keeps
 * the first error and runs no command after that, so callers need not check. Objects, strings and
 * lists last until the edit ends.
 */
#ifndef SIM_TOOLS_DESIGN_EDIT_H
#define SIM_TOOLS_DESIGN_EDIT_H

#include <string.h>

#include "sim/admin/model/model.h"
#include "sim/base/json_text.h"
#include "sim/topology/site.h"

#define EDIT_POOL_SERVERS 3
#define EDIT_NONE	  ((struct db_names){ NULL, 0 })
#define EDIT_HUB	  "Hub_None" /* the location of the main site */

struct edit {
	const json_t *request;
	const char *kind, *object; /* the latter: the name of what is added or renamed */
	json_t *result;
	struct sim_error *err;
	bool failed;
	struct admin admin;
	struct sim_memory *memory;
	struct db_names growing; /* see edit_with */
	size_t spare;
	struct text_model *m;
	struct edit_model *models;
};

/* Runs a `rehome admin` command. An option whose value is NULL is left out. */
#define ADMIN(e, ...)                                                                              \
	edit_admin(e, (const char *[]){ __VA_ARGS__ },                                             \
		   sizeof((const char *[]){ __VA_ARGS__ }) / sizeof(char *))
#define CHANGE(e, o, ...) ADMIN(e, "change", (o)->type->kind->name, (o)->key, __VA_ARGS__)

/* ---- edit.c ---- */
void edit_admin(struct edit *e, const char *const *words, size_t n);
void edit_refresh(struct edit *e);
/* Returns NULL. */
void *edit_refuse(struct edit *e, const char *format, ...) __attribute__((format(printf, 2, 3)));
char *edit_format(struct edit *e, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* What a member of the request has or names. These refuse the edit if they return NULL. */
const char *edit_member(struct edit *e, const char *key);
struct text_object *edit_need(struct edit *e, const char *kind, const char *name);
const char *edit_need_site(struct edit *e, const char *key);
struct db_names edit_strings(struct edit *e, const json_t *array, const char *what);

/* ---- names.c ---- */
bool edit_has(struct db_names list, const char *name);
struct db_names edit_with(struct edit *e, struct db_names list, const char *name);
/* Puts `new` in place of each old name. Returns the same list if it has none. */
struct db_names edit_replaced(struct edit *e, struct db_names list, struct db_names old,
			      struct db_names new);
const char *edit_join(struct edit *e, struct db_names list, const char *separator);
const char *edit_counted(struct edit *e, size_t n, const char *noun);
const char *edit_kind(enum text_id id); /* its KIND in design.h, or NULL */
const char *edit_title(struct edit *e, const struct text_object *o); /* "pool Boston" */
const char *edit_new_name(struct edit *e, const char *key);
const char *edit_plain(struct edit *e, const char *name); /* as a gateway can have it */
bool edit_is_taken(struct edit *e, enum text_id id, const char *name);
/* The name if it is free, or else the stem (by default "NAME-") and the lowest number from 2. */
const char *edit_unused(struct edit *e, enum text_id id, const char *name, const char *stem);
const char *edit_site_of(const struct text_object *o);
const char *edit_location(const char *site);
struct db_names edit_servers_of(struct edit *e, const struct text_object *pool);
bool edit_is_pool_at(struct edit *e, const struct text_object *pool, const char *site);
const char *edit_srst_at(struct edit *e, const char *site);

/* ---- devices.c ---- */
/* The line whose settings a new device of the pool copies, or NULL. */
const struct text_object *edit_model_line(struct edit *e, const char *pool, enum text_id id);
const char *edit_free_block(struct edit *e, const char *pool, enum text_id id, int count);
/* Without a block, the numbers follow those of the pool. */
struct db_names edit_add_devices(struct edit *e, const char *pool, enum text_id id, int count,
				 const char *block);
/* The configuration with the old devices replaced. NULL if it has none, and "" if it cannot do without. */
const char *edit_config(struct edit *e, const struct text_object *app, struct db_names old,
			struct db_names new);
void edit_replace_device(struct edit *e, const char *device, struct db_names new);

/* ---- routes.c ---- */
/* Sets what the local route groups, or only that one, stand for in a pool at the site. */
void edit_route_pool(struct edit *e, const char *pool, const char *site, const char *only);
const char *edit_add_gateway(struct edit *e, const char *site, const char *name, const char *pool);
const char *edit_add_router(struct edit *e, const char *site);

/* ---- add.c, change.c, remove.c: each operation returns the phrase "done" ---- */
const char *edit_add(struct edit *e);
const char *edit_servers(struct edit *e);
const char *edit_move(struct edit *e);
const char *edit_rename(struct edit *e);
const char *edit_remove(struct edit *e);
/* Keeps the servers at a site that is to be renamed, or that a pool is to leave. */
void edit_pin_servers(struct edit *e, const char *site, const struct text_object *leaving);
void edit_release_srst(struct edit *e, const char *srst); /* removes it if no pool has it */

#endif
