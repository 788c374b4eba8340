/* Checks the request of an edit, and runs its commands in a savepoint. */
#include "sim/tools/design/edit.h"

#include <sqlite3.h>
#include <stdarg.h>

#include "common/base/shell_text.h"
#include "sim/admin/admin.h"
#include "sim/base/data.h"
#include "sim/tools/design/design.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define STRINGS_MAX  100

struct edit_model {
	struct text_model m;
	struct edit_model *older;
};

void *edit_refuse(struct edit *e, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	if (!e->failed) {
		sim_fail(e->err, SIM_USAGE, "the edit failed");
		vsnprintf(e->err->text, sizeof(e->err->text), format, ap);
	}
	va_end(ap);
	e->failed = true;
	return NULL;
}

char *edit_format(struct edit *e, const char *format, ...)
{
	va_list ap;
	char *text;

	va_start(ap, format);
	text = sim_memory_alloc(e->memory, (size_t)vsnprintf(NULL, 0, format, ap) + 1);
	va_end(ap);
	va_start(ap, format);
	vsprintf(text, format, ap);
	va_end(ap);
	return text;
}

void edit_admin(struct edit *e, const char *const *words, size_t n)
{
	json_t *command = json_array();
	const char *line = "";

	for (size_t i = 0; i < n && !e->failed; i++)
		if (words[i] && (i + 1 == n || words[i + 1])) {
			const size_t size = SHELL_TEXT_SIZE(words[i]);
			char *quoted = sim_memory_alloc(e->memory, size);

			line = edit_format(e, "%s %s", line, shell_text(words[i], quoted, size));
			json_array_append_new(command, sim_json_text(words[i]));
		}
	sim_json_append(e->result, "commands", command);
	e->failed = e->failed || sim_admin_line(e->admin.db, line, e->err);
}

void edit_refresh(struct edit *e)
{
	struct edit_model *model = sim_memory_alloc(e->memory, sizeof(*model));
	struct db_error error = { 0 };

	model->older = e->models;
	e->models = model;
	e->m = &model->m;
	if (text_from_db(e->m, &e->admin, &error))
		edit_refuse(e, "%s", error.text);
	/* A model leaves out the site of a server that is placed by its name. */
	for (struct text_object *o = e->m->objects[TEXT_NODE]; o && !e->failed; o = o->next)
		text_set(e->m, o, "site",
			 sim_site_name(e->m->topology, sim_site_of_node(e->m->topology, o->key)));
}

const char *edit_member(struct edit *e, const char *key)
{
	const char *text = sim_json_string(e->request, key);

	if (!*text || strlen(text) >= DB_NAME)
		return edit_refuse(e, "the edit's \"%s\" must be a text of 1 to %d bytes", key,
				   DB_NAME - 1);
	return text;
}

struct text_object *edit_need(struct edit *e, const char *kind, const char *name)
{
	for (enum text_id id = 0; id < TEXT_TYPES && name; id++) {
		struct text_object *o = text_find(e->m, id, name);

		if (o && text_same(kind, edit_kind(id)) &&
		    (id != TEXT_POOL || edit_servers_of(e, o).n))
			return o;
	}
	if (text_same(name, SIM_MAIN_SITE) && !strcmp(kind, "site"))
		return edit_refuse(e, "the main site cannot be renamed, moved or removed");
	return name ? edit_refuse(e, "there is no %s '%s'", kind, name) : NULL;
}

const char *edit_need_site(struct edit *e, const char *key)
{
	const char *name = edit_member(e, key);

	return text_same(name, SIM_MAIN_SITE) || edit_need(e, "site", name) ? name : NULL;
}

struct db_names edit_strings(struct edit *e, const json_t *array, const char *what)
{
	struct db_names list = { 0 };

	if (json_array_size(array) > STRINGS_MAX)
		edit_refuse(e, "%s can have at most %d items", what, STRINGS_MAX);
	for (size_t i = 0; i < json_array_size(array) && !e->failed; i++)
		if (json_is_string(json_array_get(array, i)))
			list = edit_with(e, list, json_string_value(json_array_get(array, i)));
	if (!json_is_array(array) || list.n < json_array_size(array))
		edit_refuse(e, "%s must be a list of texts", what);
	return list;
}

static const char *run_commands(struct edit *e)
{
	const json_t *commands = json_object_get(e->request, "commands");
	const size_t n = json_array_size(commands);

	for (size_t i = 0; i < n && !e->failed; i++) {
		const struct db_names words =
			edit_strings(e, json_array_get(commands, i), "a command");

		edit_admin(e, words.names, words.n);
	}
	return n ? edit_format(e, "ran %s", edit_counted(e, n, "command"))
		 : edit_refuse(e, "the commands are missing");
}

static const char *run_operation(struct edit *e, const char *op)
{
	static const struct {
		const char *name, *(*run)(struct edit *e);
	} operations[] = { { "add", edit_add },
			   { "servers", edit_servers },
			   { "move", edit_move },
			   { "rename", edit_rename },
			   { "remove", edit_remove } };

	if (!strcmp(op, "admin"))
		return run_commands(e);
	for (size_t i = 0; i < COUNT(operations); i++)
		if (!strcmp(op, operations[i].name)) {
			e->kind = edit_member(e, "kind");
			edit_refresh(e);
			return e->failed ? NULL : operations[i].run(e);
		}
	return edit_refuse(e, "there is no edit '%s'", op);
}

int design_edit(struct db *db, const json_t *edit, json_t *result, struct sim_error *err)
{
	struct edit e = { edit, .result = result, .err = err, .memory = sim_memory_new() };
	const char *op = edit_member(&e, "op"), *done;

	admin_open(&e.admin, db);
	sqlite3_exec(db_sqlite(db), "SAVEPOINT edit", NULL, NULL, NULL);
	done = op ? run_operation(&e, op) : NULL;
	admin_close(&e.admin);
	sqlite3_exec(db_sqlite(db), e.failed ? "ROLLBACK TO edit; RELEASE edit" : "RELEASE edit",
		     NULL, NULL, NULL);
	if (e.failed)
		json_object_del(result, "commands");
	else
		json_object_set_new(result, "done", sim_json_text(done));
	if (!e.failed && e.object)
		json_object_set_new(result, "object",
				    json_pack("{s:s, s:s}", "kind", e.kind, "name", e.object));
	for (; e.models; e.models = e.models->older)
		text_free(&e.models->m);
	sim_memory_free(&e.memory);
	return e.failed ? -1 : 0;
}
