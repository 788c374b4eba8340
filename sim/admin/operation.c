/* Add, change, remove; which kinds there are; a new database. */
#include <string.h>

#include <jansson.h>
#include <unistd.h>

#include "common/base/shell_text.h"
#include "sim/admin/user.h"
#include "sim/admin/work.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/base/table.h"
#include "sim/topology/topology.h"

int work_read_password(struct work *w, struct db_error *e)
{
	int rc = 0;

	for (size_t i = 0; w->kind->columns[i].name && !rc; i++)
		if (admin_is_password(&w->kind->columns[i]) && w->object.text[i] &&
		    !strcmp(w->object.text[i], "-"))
			rc = admin_read_password(&w->object, i, e);
	return rc;
}

int work_add(struct work *w, struct db_error *e)
{
	int rc = work_key(w, &w->object, true, e);

	if (!rc && admin_series_applies(w->kind))
		return admin_series_add(&w->admin, &w->series, &w->object, e);
	return rc ? rc : admin_add(&w->admin, &w->object, e);
}

/* The words say which; the options, which may be keys too, what is to be different. */
int work_change(struct work *w, struct db_error *e)
{
	static struct admin_object which;
	struct admin_object *to = &w->object;
	int rc;

	which = (struct admin_object){ .kind = w->kind };
	/* A word beyond the keys is what add takes there: change service ccm2 ctimanager --isactive t. */
	rc = work_key(w, &which, false, e);
	to->of = &which;
	if (!rc)
		rc = work_resolve_numbers(w, to, e);
	if (!rc)
		rc = work_change_matching(w, &which, e);
	return rc || w->changed ? rc : admin_change(&w->admin, &which, to, e);
}

int work_remove(struct work *w, struct db_error *e)
{
	int rc = work_key(w, &w->object, false, e);

	return rc ? rc : admin_remove(&w->admin, &w->object, e);
}

int work_kinds(struct work *w, struct db_error *e)
{
	struct sim_table *t = w->json ? NULL : sim_table_new();
	json_t *array = w->json ? json_array() : NULL;
	const struct admin_kind *k;

	(void)e;
	if (t)
		sim_table_row(t, "TYPE\tKEY\tDESCRIPTION");
	for (size_t i = 0; (k = admin_kind_at(i)); i++) {
		char key[200];

		admin_key_usage(k, false, key, sizeof(key));
		if (t)
			sim_table_row(t, "%s\t%s\t%s", k->name, key, k->help);
		else
			json_array_append_new(array, json_pack("{s:s, s:s, s:s}", "kind", k->name,
							       "key", key, "help", k->help));
	}
	if (t)
		sim_table_print(&t, w->out);
	else
		sim_json_print(w->out, array);
	return 0;
}

int work_create(struct work *w, struct db_error *e)
{
	const char *path = w->words_n ? w->words[0] : "";
	struct sim_topology *topology = NULL;
	struct db *db = NULL;
	int rc = 0;

	if (w->words_n != 1)
		return db_error_set(e, DB_EINPUT,
				    "create needs one file name: rehome admin create FILE.");
	if (w->cluster)
		return db_error_set(e, DB_EINPUT,
				    "create makes a new database; to copy a running cluster, use "
				    "'rehome save FILE --cluster %s'.",
				    SHELL_WORD(w->cluster));
	if (w->database || (w->topology && sim_is_database(w->topology)))
		return db_error_set(
			e, DB_EINPUT,
			"create does not read a database; to copy one that is not in use, "
			"copy the file.");
	if (access(path, F_OK) != 0 && sim_output_prepare(path, w->err) < 0)
		return db_error_set(e, DB_EACCESS, "%.500s.", w->err->text);
	if (w->topology && sim_topology_load(&topology, w->topology, w->err) < 0)
		return SIM_USAGE;
	rc = db_create(&db, path, e);
	if (!rc && topology && sim_topology_fill(topology, db, w->err) < 0) {
		rc = SIM_USAGE;
		remove(path);
	}
	db_close(&db);
	sim_topology_destroy(&topology);
	if (!rc && !w->json)
		fprintf(w->out, "%s: created; configure it with 'rehome admin --database %s ...'\n",
			path, SHELL_WORD(path));
	if (!rc && w->json)
		sim_json_print(w->out, json_pack("{s:s}", "database", path));
	return rc;
}
