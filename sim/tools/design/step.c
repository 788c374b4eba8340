/* A step of the Design page: text in, an edit, text out. */
#include "sim/tools/design/design.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db_snapshot.h"
#include "sim/admin/impact.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/data.h"
#include "sim/base/json_text.h"
#include "sim/base/lua_token.h"
#include "sim/tools/text/save.h"
#include "sim/verb/save.h"

struct step {
	const char *name, *original;
	struct db *db;
	struct admin admin; /* keeps its prepared statements from one save to the next */
	struct text_model fresh, stored; /* of a new database, and of the last save */
	json_t *result;
	struct sim_error err;
};

/* Sets a member to the lines of a text, and frees that. */
static void set_lines(json_t *result, const char *key, char *text)
{
	json_object_set_new(result, key, json_array());
	for (char *rest = text, *line; (line = strsep(&rest, "\n"));)
		if (*line)
			sim_json_append(result, key,
					sim_json_text(line + (strncmp(line, "  ", 2) ? 0 : 2)));
	free(text);
}

/* Makes s->db a copy of the original, and applies the text to it if there is one. */
static int apply(struct step *s, const char *text)
{
	struct text_changes changes = { 0 };
	struct db_error e = { 0 };
	char *lines;
	size_t size;
	FILE *out;
	int rc;

	admin_close(&s->admin);
	db_close(&s->db);
	if (db_open_scratch(&s->db, s->original, &e) || db_begin(s->db, &e))
		return sim_fail_db(&s->err, NULL, &e);
	out = checked_memstream(&lines, &size);
	admin_open(&s->admin, s->db);
	s->admin.reads_files = s->admin.names_fields = s->admin.instructs = true;
	rc = text ? text_apply(&s->admin, s->name, text, true, out, &changes, &s->err) : 0;
	admin_placement_destroy(&changes.before);
	fclose(out);
	set_lines(s->result, "changes", lines);
	return !rc && db_commit(s->db, &e) ? sim_fail_db(&s->err, NULL, &e) : rc;
}

/* Parsing the schema takes most of a step, so the new database that is compared is also filled. */
static int build(struct step *s, const struct sim_topology *t, const char *text)
{
	struct db_error e = { 0 };

	if (db_memory(&s->db, &e))
		return sim_fail_db(&s->err, NULL, &e);
	db_seed(s->db, 1);
	admin_open(&s->admin, s->db);
	if (text_from_db(&s->fresh, &s->admin, &e))
		return sim_fail_db(&s->err, NULL, &e);
	return s->original ? apply(s, text) : sim_topology_fill(t, s->db, &s->err);
}

/* Looking for what is not saved takes longer than saving. */
static int save(struct step *s, bool with_unsaved)
{
	char *text, *unsaved;
	size_t sizes[2];
	FILE *out = checked_memstream(&text, sizes),
	     *notes = checked_memstream(&unsaved, sizes + 1);
	int rc;

	text_free(&s->stored);
	rc = text_save_model(&s->stored, &s->fresh, &s->admin, out, with_unsaved ? notes : NULL,
			     &s->err);
	fclose(out);
	fclose(notes);
	json_object_set_new(s->result, "text", sim_json_text(text));
	set_lines(s->result, "unsaved", unsaved);
	free(text);
	return rc < 0 ? -1 : 0;
}

/* The words and comments of a text, as keys. Their order and the commas between them are layout. */
static json_t *words_of(const char *text)
{
	json_t *words = json_object();

	for (size_t n; *(text += strspn(text, " \t\r\n,;")); text += n ? n : 1) {
		n = strncmp(text, "--", 2) ? sim_lua_token(text).n : strcspn(text, "\r\n");
		json_object_setn_nocheck(words, text, n, json_true());
	}
	return words;
}

static void drop(struct step *s, const char *field, const char *type, const char *name,
		 const char *fate)
{
	sim_json_append(s->result, "dropped",
			json_sprintf("The %s of %s %s is %s.", field, type, name, fate));
}

/* Compares the model of the given topology with that of the database, and adds what a model lacks. */
static void find_dropped(struct step *s, const struct sim_topology *t)
{
	struct text_model given;

	text_from_topology(&given, t);

	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		TEXT_EACH (o, &given, id) {
			const struct text_object *kept = text_find(&s->stored, id, o->key);

			for (size_t i = 0; i < o->type->n; i++)
				if (o->values[i] &&
				    (!kept || !kept->values[i] ||
				     strcasecmp(o->values[i], kept->values[i]) != 0))
					drop(s, o->type->fields[i].key, o->type->kind->title,
					     o->key,
					     o->type->fields[i].how & TEXT_SECRET
						     ? "kept only as a hash"
						     : "not kept as written");
		}
	for (const struct sim_application *app = t->apps; app && app < t->apps + t->apps_n; app++)
		if (app->config && sim_app_config_is_path(app->config))
			drop(s, "file", "application", app->name, "copied into the text");
	if (t->route_pattern_with_css)
		drop(s, "css", "route pattern", t->route_pattern_with_css, "not kept");
	text_free(&given);
}

static void find_losses(struct step *s, const struct sim_topology *t, const char *text)
{
	json_t *words = words_of(sim_json_string(s->result, "text")), *given = words_of(text);
	const size_t kept = json_object_size(words);

	if (strcmp(text, sim_json_string(s->result, "text")) != 0)
		find_dropped(s, t);
	json_object_update_new(words, given);
	if (json_object_size(words) > kept ||
	    json_array_size(json_object_get(s->result, "dropped")))
		json_object_set_new(s->result, "rewrites", json_true());
	json_decref(words);
}

static int edit(struct step *s, const json_t *what)
{
	struct sim_topology *t = NULL;
	struct db_error e = { 0 };
	int rc = db_begin(s->db, &e) ? -1 : design_edit(s->db, what, s->result, &s->err);

	if (e.code || db_commit(s->db, &e))
		return sim_fail_db(&s->err, NULL, &e);
	if (rc || save(s, !s->original && !strcmp(sim_json_string(what, "op"), "admin")))
		return -1;
	/* The next step starts from this text, so it must load. That can give new nodes other numbers. */
	if (s->original)
		return apply(s, sim_json_string(s->result, "text")) ? -1 : save(s, true);
	rc = sim_topology_parse(&t, s->name, sim_json_string(s->result, "text"), &s->err);
	sim_topology_destroy(&t);
	return rc;
}

json_t *design_step(const json_t *request, const char *database)
{
	struct step s = { .name = sim_json_string(request, "text"),
			  .original = json_string_value(json_object_get(request, "original")),
			  .result = json_pack("{s:[], s:b}", "dropped", "rewrites", false) };
	const json_t *what = json_object_get(request, "edit");
	const bool has_text = !s.original || !access(s.name, F_OK);
	char *text = has_text ? sim_data_file(s.name, "topology", &s.err) : NULL;
	struct sim_topology *t = NULL;
	int rc = !has_text ? 0 : !text ? -1 : sim_topology_parse(&t, s.name, text, &s.err);

	if (!rc)
		rc = build(&s, t, text);
	if (!rc && !(rc = save(&s, s.original && !json_is_object(what))) && text)
		find_losses(&s, t, text);
	if (!rc && json_is_object(what))
		rc = edit(&s, what);
	if (!rc && s.original)
		rc = sim_save_pages(db_sqlite(s.db), database, &s.err);
	if (rc)
		json_object_set_new(s.result, "error", sim_json_text(s.err.text));
	text_free(&s.fresh);
	text_free(&s.stored);
	admin_close(&s.admin);
	db_close(&s.db);
	sim_topology_destroy(&t);
	free(text);
	return s.result;
}
