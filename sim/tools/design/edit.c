/* Lets edits.lua read the database, and runs the commands that it returns. */
#include "sim/tools/design/design.h"

#include <lauxlib.h>
#include <lualib.h>
#include <sqlite3.h>
#include <string.h>

#include "sim/admin/admin.h"
#include "sim/admin/model/model.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/json_text.h"
#include "sim/script/result.h"
#include "sim/topology/abilities.h"
#include "sim/topology/site.h"

static const char edits[] =
#include "page/tools/design/edits.lua.inc"
	;

static json_t *object_json(struct text_model *m, const struct text_object *o)
{
	const enum text_id id = text_id(o->type);
	const char *site = text_get(o, "site"), *config = text_get(o, "config");
	json_t *json = json_pack("{s:s, s:s, s:o}", "class", o->type->kind->name, "title",
				 o->type->kind->title, "id", sim_json_text(o->key));

	for (size_t i = 0; i < o->type->n; i++) {
		const struct text_field *f = &o->type->fields[i];
		const struct db_names list = text_members(o, i);

		if (f->holds != TOPOLOGY_LIST)
			json_object_set_new(json, f->key, sim_json_text(o->values[i]));
		for (size_t k = 0; k < list.n; k++)
			sim_json_append(json, f->key, sim_json_text(list.names[k]));
	}
	if (id == TEXT_NODE)
		site = sim_site_name(m->topology, sim_site_of_node(m->topology, o->key));
	if (id == TEXT_NODE || id == TEXT_POOL || id == TEXT_APP)
		json_object_set_new(json, "site", sim_json_text(site ? site : SIM_MAIN_SITE));
	if (config && !sim_app_config_is_path(config)) /* a built-in one can name devices too */
		json_object_set_new(json, "config", sim_json_text(text_config_of(m, config)));
	return json;
}

/* Returns to Lua the objects of an admin type, and the fields that can refer to one. */
static int read_objects(lua_State *L)
{
	struct admin *a = lua_touserdata(L, lua_upvalueindex(1));
	json_t *all = json_array(), *referrers = json_array();
	struct db_error e = { 0 };
	struct text_model m;
	enum text_id id = 0;

	while (strcmp(text_type(id)->kind->name, lua_tostring(L, 1)) != 0)
		id++;
	if (!text_read_type(&m, a, id, &e))
		TEXT_EACH (o, &m, id)
			json_array_append_new(all, object_json(&m, o));
	text_free(&m);
	for (const struct text_type *t = text_type(0); t <= text_type(TEXT_APP); t++)
		for (const struct text_field *f = t->fields; f < t->fields + t->n; f++)
			if (text_type(id)->referred_as >> f->reference & 1)
				json_array_append_new(referrers,
						      json_pack("{s:s, s:s}", "class",
								t->kind->name, "field", f->key));
	result_push(L, all);
	result_push(L, referrers);
	return e.code ? luaL_error(L, "%s", e.text) : 2;
}

/* Pops a string, or a list of such values. */
static json_t *pop_json(lua_State *L)
{
	json_t *json = lua_istable(L, -1) ? json_array() : sim_json_text(lua_tostring(L, -1));

	for (lua_Integer i = 1; json_is_array(json) && i <= luaL_len(L, -1); i++) {
		lua_rawgeti(L, -1, i);
		json_array_append_new(json, pop_json(L));
	}
	lua_pop(L, 1);
	return json;
}

/* Returns the commands as lines for a shell, and sets the members of the result; or returns NULL. */
static json_t *plan(struct db *db, const json_t *edit, json_t *result, struct sim_error *err)
{
	lua_State *L = luaL_newstate();
	json_t *lines = NULL;
	struct admin a;

	admin_open(&a, db);
	luaL_requiref(L, LUA_GNAME, luaopen_base, 1);
	luaL_requiref(L, LUA_STRLIBNAME, luaopen_string, 1);
	luaL_requiref(L, LUA_TABLIBNAME, luaopen_table, 1);
	luaL_loadbuffer(L, edits, sizeof(edits) - 1, "=edits.lua");
	result_push(L, json_deep_copy(edit));
	result_push(L, sim_abilities(db));
	lua_pushlightuserdata(L, &a);
	lua_pushcclosure(L, read_objects, 1);
	if (lua_pcall(L, 3, 5, 0) == LUA_OK) {
		json_object_set_new(result, "object",
				    json_pack("{s:O, s:s}", "kind", json_object_get(edit, "kind"),
					      "name", lua_tostring(L, -1)));
		lua_pop(L, 1);
		json_object_set_new(result, "dependents", pop_json(L));
		json_object_set_new(result, "done", pop_json(L));
		json_object_set_new(result, "commands", pop_json(L));
		lines = pop_json(L);
	} else {
		sim_fail(err, SIM_USAGE, "%s", lua_tostring(L, -1));
	}
	lua_close(L);
	admin_close(&a);
	return lines;
}

int design_edit(struct db *db, const json_t *edit, json_t *result, struct sim_error *err)
{
	json_t *lines = plan(db, edit, result, err);
	int rc = lines ? 0 : -1;

	sqlite3_exec(db_sqlite(db), "SAVEPOINT edit", NULL, NULL, NULL);
	for (size_t i = 0; i < json_array_size(lines) && !rc; i++)
		rc = sim_admin_line(db, json_string_value(json_array_get(lines, i)), err);
	if (json_array_size(json_object_get(result, "dependents")) &&
	    (rc || !json_is_true(json_object_get(edit, "with_dependents")))) {
		json_object_set_new(result, "removable", json_boolean(!rc));
		rc = rc ? rc
			: sim_fail(err, SIM_USAGE, "%s is in use", sim_json_string(edit, "name"));
	} else {
		json_object_del(result, "dependents");
	}
	sqlite3_exec(db_sqlite(db), rc ? "ROLLBACK TO edit; RELEASE edit" : "RELEASE edit", NULL,
		     NULL, NULL);
	json_decref(lines);
	return rc;
}
