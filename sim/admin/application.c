/* The applications that start with the cluster. */
#include "sim/admin/application.h"

#include <stdlib.h>
#include <string.h>

#include "common/db/db_site.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/places.h"
#include "sim/topology/app_spec.h"

#define NAME_MAX_BYTES 40 /* as in sim_host_app */

/* A file is copied into the database, which then works on any machine. */
static int store_config(struct admin *a, struct admin_object *o, const char *config,
			struct db_error *err)
{
	char path[SIM_APP_PATH], whole[SIM_APP_PATH], *text = NULL;
	struct sim_error why;
	int rc;

	if (*config && sim_app_config_is_path(config)) {
		if (!a->reads_files)
			return db_error_set(
				err, DB_EINPUT,
				"Only 'rehome admin' can read the file '%.300s'; enter "
				"its contents, or the name of a built-in configuration.",
				config);
		text = sim_app_file_find(config, path, &why);
		if (!text)
			return db_error_set(err, DB_EINPUT, "%.550s.", why.text);
		if (sim_place_absolute(whole, sizeof(whole), path))
			config = whole;
	}
	rc = admin_run(a, o, "Changing",
		       "UPDATE rehomeapplication SET config = ?2, configtext = ?3 WHERE pkid = ?1",
		       3, (const char *[]){ o->pkid, config, text }, err);
	free(text);
	return rc;
}

struct check {
	struct admin *a;
	const char *name;
	struct db_error *err;
};

static void warn_of_login(struct admin *a, const char *name)
{
	struct db_user user;

	if (db_user_by_id(a->db, name, &user, NULL) < 0)
		admin_warn(
			a,
			"there is no user '%s', so the application cannot log in; add that user, "
			"or give --user",
			name);
	else if (!*user.secret)
		admin_warn(a, "user '%s' has no password, so the application cannot log in", name);
	else if (!(user.groups & DB_GROUP_CTI_ENABLED))
		admin_warn(a, "user '%s' is not in %s, so the application cannot log in", name,
			   db_group_name(DB_GROUP_CTI_ENABLED));
}

static int check_row(void *arg, const struct db_application *row)
{
	const struct check *c = arg;
	const struct sim_app_spec spec = { .name = row->name,
					   .kind = row->kind,
					   .config = row->config,
					   .config_text = row->config_text,
					   .clock = row->clock };
	struct sim_error why;

	if (strcmp(row->name, c->name) != 0 || !row->autostart)
		return 0;
	if (strlen(row->name) > NAME_MAX_BYTES)
		return db_error_set(c->err, DB_EINPUT,
				    "The name of an application can have at most %d bytes.",
				    NAME_MAX_BYTES);
	if (row->kind && !strcmp(row->kind, "webdialer"))
		return db_error_set(c->err, DB_EINPUT,
				    "WebDialer is a service of a node, not an application; run: "
				    "rehome activate NODE webdialer");
	if (sim_app_spec_check(&spec, &why) < 0)
		return db_error_set(c->err, DB_EINPUT, "Application '%s': %.500s", row->name,
				    why.text);
	warn_of_login(c->a, row->user ? row->user : row->name);
	return 0;
}

int admin_application_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *config = o->text[admin_column(o->kind, "config", strlen("config"))];
	const char *pkid = o->pkid;
	char name[DB_NAME], stored[SIM_APP_PATH] = "";
	int rc = admin_look(a, "SELECT name FROM rehomeapplication WHERE pkid = ?1", 1, &pkid, name,
			    sizeof(name), err);

	if (!rc)
		rc = admin_look(a, "SELECT config FROM rehomeapplication WHERE pkid = ?1", 1, &pkid,
				stored, sizeof(stored), err);
	/* A page sends the path that it shows. The update tells the cluster of a changed list, too. */
	if (!rc && config && (a->reads_files || strcmp(config, stored) != 0))
		rc = store_config(a, o, config, err);
	else if (!rc)
		rc = admin_run(a, o, "Changing",
			       "UPDATE rehomeapplication SET name = name WHERE pkid = ?1", 1, &pkid,
			       err);
	return rc ? rc
		  : db_each_application(a->db, check_row, &(struct check){ a, name, err }, err);
}
