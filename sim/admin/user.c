/* Users: a password is hashed, and what is unwise is said (GRP-07, DEV-02). */
#include "sim/admin/user.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "common/base/phone_model.h"
#include "common/db/db_name.h"
#include "common/db/db_phone_rights.h"
#include "common/db/db_sip.h"
#include "common/sip/default_password.h"
#include "sim/admin/admin.h"
#include "sim/admin/key.h"
#include "sim/base/input.h"

#define PASSWORD_MAX 127

static const char *userid(const struct admin_object *o)
{
	return admin_text(o, o->kind->columns[0].name);
}

int admin_read_password(struct admin_object *o, size_t column, struct db_error *err)
{
	struct sim_input in = { .file = stdin };
	char *line = o->room[o->kind->columns[column].how & ADMIN_LATER ? 3 : 2];
	size_t n = 0;
	int c;

	_Static_assert(PASSWORD_MAX + 3 < sizeof(o->room[2]), "one that is too long is seen to be");
	while (n + 1 < sizeof(o->room[2]) && (c = sim_input_byte(&in)) != EOF && c != '\n')
		line[n++] = (char)c;
	line[n] = '\0';
	line[strcspn(line, "\r\n")] = '\0';
	if (!*line)
		return db_error_set(err, DB_EINPUT, "There is no password on standard input.");
	o->text[column] = line;
	return 0;
}

bool admin_is_password(const struct admin_column *c)
{
	return !strcmp(c->name, "password") || !strcmp(c->name, "digestpassword");
}

static int check_password(const struct admin *a, const struct admin_object *o, const char *given,
			  struct db_error *err)
{
	if (given && !strcmp(given, "-")) /* add and change have read it by now */
		return db_error_set(
			err, DB_EINPUT,
			"User '%s' cannot have the password '-'; only 'rehome admin add' "
			"and 'change' read one from standard input.",
			userid(o));
	if (given && *given && a->exposed && password_is_default(userid(o), given))
		return db_error_set(err, DB_EINPUT, DEFAULT_PASSWORD_REFUSED " Choose another.");
	if (given && strlen(given) > PASSWORD_MAX)
		return db_error_set(err, DB_EINPUT, "A password has at most %d bytes.",
				    PASSWORD_MAX);
	return 0;
}

int admin_user_check(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const int last = admin_column(o->kind, "lastname", 8);
	const char *given = o->text[admin_column(o->kind, "password", 8)];
	int rc = check_password(a, o, given, err);

	if (last >= 0 && o->adding && !o->text[last])
		o->text[last] = userid(o);
	if (given && !*given)
		return db_error_set(err, DB_EINPUT, "User '%s' needs a password.", userid(o));
	return rc ? rc : check_password(a, o, admin_text(o, "digestpassword"), err);
}

/* ---- warnings ------------------------------------------------------------------------ */

/* A phone that no application can open as it is (DEV-02). */
static int warn_of_device(struct admin *a, const char *user, const char *device,
			  struct db_error *err)
{
	const struct phone_model *model;
	char number[16];
	int rc = admin_look(a,
			    "SELECT tkmodel FROM device WHERE tkdeviceprotocol = 11 AND tkclass = 1"
			    " AND name = " DB_DEVICE_SPELLING("?1"),
			    1, &device, number, sizeof(number), err);

	if (rc || !number[0])
		return rc;
	model = phone_model((uint32_t)atoi(number));
	if (!model || !model->cti_over_sip)
		admin_warn(a,
			   "%s is a %s over SIP, which no application can control, so %s cannot "
			   "open it%s",
			   device, model ? model->name : "phone", user,
			   model && !phone_model_sip_only(model)
				   ? "; the same model works over SCCP"
				   : "");
	return 0;
}

/* GRP-10, for one device or (NULL) for all of the user's. */
static int warn_of_phones(struct admin *a, const char *user, const char *device,
			  struct db_error *err)
{
	struct db_missing_group missing[DB_PHONE_GROUPS_N];
	struct db_user u;
	int n;

	if (db_user_by_id(a->db, user, &u, NULL) < 0 || !(u.groups & DB_GROUP_CTI_ENABLED))
		return 0;
	n = db_missing_groups(a->db, user, device, missing, err);
	for (int i = 0; i < n; i++)
		admin_warn(a, "%s", missing[i].text);
	return n < 0 ? n : 0;
}

static int warn_of_groups(struct admin *a, const char *user, struct db_error *err)
{
	struct db_user u;
	int rc = db_user_by_id(a->db, user, &u, err);

	if (!rc && (u.groups & DB_GROUP_CONTROL_ALL) && !(u.groups & DB_GROUP_SECURE_CONNECTION))
		admin_warn(a,
			   "%s can control all devices over an unencrypted connection; add the "
			   "user to '%s' too",
			   user, db_group_name(DB_GROUP_SECURE_CONNECTION));
	return rc;
}

void sim_admin_warn_of(struct db *db, const char *user, const char *device, FILE *out)
{
	struct db_error e = { 0 };
	struct admin a;

	admin_open(&a, db);
	if ((device ? warn_of_device(&a, user, device, &e) : warn_of_groups(&a, user, &e)) < 0 ||
	    warn_of_phones(&a, user, device, &e) < 0)
		fprintf(out, "warning: %s\n", e.text);
	for (size_t i = 0; i < a.warnings_n; i++)
		fprintf(out, "warning: %s\n", a.warnings[i]);
	admin_close(&a);
}

/* Whether a list of user groups that was just stored gives the user no CTI rights to warn of. An import
 * has the same few lists for thousands of users. */
static bool grants_no_cti(struct admin *a, const char *user, const char *groups)
{
	char key[400];
	struct db_user u;

	if (!a->known_keys || snprintf(key, sizeof(key), "groups:%s", groups) >= (int)sizeof(key))
		return false;
	if (!json_object_get(a->known_keys, key) && db_user_by_id(a->db, user, &u, NULL) == 0)
		json_object_set_new_nocheck(
			a->known_keys, key,
			json_boolean(!(u.groups & (DB_GROUP_CTI_ENABLED | DB_GROUP_CONTROL_ALL))));
	return json_is_true(json_object_get(a->known_keys, key));
}

static int warn_of_list(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const char *devices = o->text[admin_column(o->kind, "devices", 7)];
	const char *groups = o->text[admin_column(o->kind, "usergroups", 10)];
	char *names = devices ? strdup(devices) : NULL;
	int rc = 0;

	if (devices && !names)
		abort();
	for (char *save, *name = names ? strtok_r(names, ", ", &save) : NULL; name && !rc;
	     name = strtok_r(NULL, ", ", &save))
		rc = warn_of_device(a, userid(o), name, err);
	free(names);
	if (rc || (groups && grants_no_cti(a, userid(o), groups)))
		return rc;
	if (groups)
		rc = warn_of_groups(a, userid(o), err);
	return rc || !devices ? rc : warn_of_phones(a, userid(o), NULL, err);
}

/* The hash includes the user's name, so it does not survive a change of that. */
static int store_digest(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const char *password = admin_text(o, "digestpassword");
	char stored[2];
	int rc;

	if (password && a->exposed) {
		rc = admin_look(
			a,
			"SELECT 1 FROM enduserdevicemap AS m JOIN devicenumplanmap AS l"
			" ON l.fkdevice = m.fkdevice JOIN numplan AS n ON n.pkid = l.fknumplan"
			" WHERE m.fkenduser = ?1 AND m.tkuserassociation = 3"
			" AND ltrim(n.dnorpattern, '\\') = ?2",
			2, (const char *[]){ o->pkid, password }, stored, sizeof(stored), err);
		if (rc || *stored)
			return rc ? rc
				  : db_error_set(err, DB_EINPUT,
						 "A digest password that equals the phone's number "
						 "is refused while the cluster runs with --listen. "
						 "Choose another.");
	}
	if (password)
		return db_set_digest_password(a->db, userid(o), password, err);
	if (!o->of || !strcmp(userid(o), o->of->text[0]))
		return 0;
	rc = admin_look(a, "SELECT 1 FROM credential WHERE fkenduser = ?1 AND tkcredential = 100",
			1, (const char *[]){ o->pkid }, stored, sizeof(stored), err);
	if (*stored)
		admin_warn(a,
			   "the phones of %s cannot register until you set --digest-password again",
			   userid(o));
	return rc;
}

int admin_user_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *password = o->text[admin_column(o->kind, "password", 8)];
	int rc = 0;

	if (password)
		rc = db_set_password(a->db, userid(o), password, DB_COST_STRONG, err);
	if (!rc)
		rc = store_digest(a, o, err);
	if (!rc && o->adding)
		rc = admin_userkey_forget(a, userid(o), err);
	return rc ? rc : warn_of_list(a, o, err);
}

/* ---- what ties a user to something --------------------------------------------------- */

/* The stored spelling of a membership's group. */
static int group_of(struct admin *a, const struct admin_object *o, char name[DB_NAME],
		    struct db_error *err)
{
	char pkid[DB_PKID];
	int rc = admin_refer(a, ADMIN_REF_USERGROUP, admin_text(o, "dirgroup"), pkid, sizeof(pkid),
			     err);

	return rc ? rc
		  : admin_look(a, "SELECT name FROM dirgroup WHERE pkid = ?1", 1,
			       (const char *[]){ pkid }, name, DB_NAME, err);
}

int admin_membership_add(struct admin *a, struct admin_object *o, struct db_error *err)
{
	char group[DB_NAME];
	int rc = group_of(a, o, group, err);

	rc = rc ? rc : db_join_group(a->db, userid(o), group, err);
	return rc ? rc : warn_of_groups(a, userid(o), err);
}

int admin_membership_remove(struct admin *a, struct admin_object *o, struct db_error *err)
{
	int rc = db_leave_group(a->db, userid(o), admin_text(o, "dirgroup"), err);

	return rc ? rc : warn_of_groups(a, userid(o), err);
}

/* Roles are not in the change log, so rewriting the memberships notifies the CTIManagers. */
int admin_usergroup_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	static const char *const touch[] = {
		"UPDATE enduserdirgroupmap SET pkid = pkid WHERE fkdirgroup = ?1",
		"UPDATE applicationuserdirgroupmap SET pkid = pkid WHERE fkdirgroup = ?1",
	};
	int rc = 0;

	for (size_t i = 0; i < 2 && !rc && o->text[admin_column(o->kind, "roles", 5)]; i++)
		rc = admin_run(a, o, "Setting the roles of", touch[i], 1,
			       (const char *[]){ o->pkid }, err);
	return rc;
}

int admin_controlled_add(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *device = admin_text(o, "device");
	char pkid[DB_PKID];
	int rc = admin_refer(a, ADMIN_REF_DEVICE, device, pkid, sizeof(pkid), err);

	rc = rc ? rc : db_associate(a->db, userid(o), device, err);
	if (!rc)
		rc = warn_of_device(a, userid(o), device, err);
	return rc ? rc : warn_of_phones(a, userid(o), device, err);
}

int admin_controlled_remove(struct admin *a, struct admin_object *o, struct db_error *err)
{
	return db_dissociate(a->db, userid(o), admin_text(o, "device"), err);
}
