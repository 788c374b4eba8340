#include "sim/admin/unsimulated.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <sqlite3.h>

#include "sim/topology/topology_unused.h"

/* The value as it is bound, or NULL if this write does not set the column. */
static const char *written(const struct admin_object *o, const char *name)
{
	for (size_t i = 0; o->kind->columns[i].name; i++)
		if (*o->kind->columns[i].name == *name && o->text[i] && *o->text[i] &&
		    !strcmp(o->kind->columns[i].name, name))
			return *o->bound[i] ? o->bound[i] : o->text[i];
	return NULL;
}

/* Exports repeat the defaults: a preset, the flag t, or the enum 0. */
static void check_columns(struct admin *a, const struct admin_object *o)
{
	for (size_t i = 0; o->kind->columns[i].name; i++) {
		const struct admin_column *c = &o->kind->columns[i];
		const char *text = o->text[i];

		if (!(c->how & ADMIN_UNSIMULATED) || !text || !*text ||
		    (c->preset && !strcmp(text, c->preset)) || !strcmp(o->bound[i], "t") ||
		    !strcmp(o->bound[i], "0"))
			continue;
		admin_warn(a, "the column %s of %s is " NOT_SIMULATED, c->name, o->kind->plural);
	}
}

static bool grants_something(const char *role)
{
	static const char *const names[] = {
#define ROLE(name, rights) name,
#include "sim/admin/role.def"
#undef ROLE
	};

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcmp(names[i], role))
			return true;
	for (unsigned bit = 1; db_group_name(bit); bit <<= 1)
		if (!strcmp(db_group_name(bit), role))
			return true;
	return false;
}

static int check_roles(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const char *group = admin_text(o, "name");
	sqlite3_stmt *roles = admin_sql(a,
					"SELECT r.name FROM functionroledirgroupmap AS m JOIN"
					" functionrole AS r ON r.pkid = m.fkfunctionrole"
					" WHERE m.fkdirgroup = ?1 ORDER BY 1",
					1, (const char *[]){ o->pkid }, err);
	bool own = false;

	if (!roles)
		return err->code;
	while (sqlite3_step(roles) == SQLITE_ROW) {
		const char *role = (const char *)sqlite3_column_text(roles, 0);

		own = own || !strcmp(role, group);
		if (!grants_something(role))
			admin_warn(a, "the role %s is " NOT_SIMULATED, role);
	}
	sqlite3_reset(roles);
	for (unsigned bit = 1; !own && db_group_name(bit); bit <<= 1)
		if (!strcmp(db_group_name(bit), group))
			admin_warn(a, "the removal of its own role from %s is " NOT_SIMULATED,
				   group);
	return 0;
}

/* Standard CCM End Users and the like describe a person; a CTI group promises a feature. */
static void check_groups(struct admin *a, const char *names)
{
	static const char prefix[] = "Standard CTI ";

	for (const char *at = names; at && (at = strcasestr(at, prefix)); at++) {
		const size_t n = strcspn(at, ",");
		bool known = false;

		for (unsigned bit = 1; db_group_name(bit); bit <<= 1)
			known = known ||
				!strncasecmp(at, db_group_name(bit), strlen(db_group_name(bit)));
		if (!known)
			admin_warn(a, "membership in %.*s is " NOT_SIMULATED, (int)n, at);
	}
}

static int check_park(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const char *pattern = written(o, "dnorpattern");
	char count[24];
	const int rc = admin_look(a, "SELECT count(*) FROM numplan WHERE tkpatternusage = 0", 0,
				  NULL, count, sizeof(count), err);

	if (pattern && !sim_park_range_is_usable(pattern))
		admin_warn(a, "%s is " NOT_SIMULATED ": " SIM_PARK_RANGE_RULE, pattern);
	if (!rc && strtol(count, NULL, 10) > DB_PARK_NUMBERS_MAX)
		admin_warn(a, "park numbers after the first %d are " NOT_SIMULATED "; use ranges",
			   DB_PARK_NUMBERS_MAX);
	return rc;
}

static void check_parameter(struct admin *a, const struct admin_object *o)
{
	const enum param_id id = param_by_name(NULL, admin_text(o, "paramname"));

	if (id != PARAM_IDS && sim_parameter_is_ignored(id, admin_text(o, "paramvalue")))
		admin_warn(a, "the parameter %s is " NOT_SIMULATED, param_def(id)->name);
}

static int check_service(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	char service[16];
	const int rc = admin_refer(a, ADMIN_REF_SERVICE, admin_text(o, "tkservice"), service,
				   sizeof(service), err);

	if (!rc && strtol(service, NULL, 10) == DB_SERVICE_TFTP)
		admin_warn(a, "the activation of Cisco Tftp is " NOT_SIMULATED);
	return rc;
}

/* Auto answer is a feature of phones, and the forward on failure one of CTI devices. */
static int check_number(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const char *answer = written(o, "tkautoanswer");
	const bool answers = answer && strcmp(answer, "0") != 0;
	const bool forwards = written(o, "devicefailuredn");
	char kinds[8]; /* 0 for phones, 1 for CTI devices, or both */
	int rc;

	if (!answers && !forwards)
		return 0;
	rc = admin_look(
		a,
		"SELECT group_concat(DISTINCT d.tkmodel IN (72, 73)) FROM devicenumplanmap AS m"
		" JOIN device AS d ON d.pkid = m.fkdevice WHERE m.fknumplan = coalesce("
		"(SELECT fknumplan FROM devicenumplanmap WHERE pkid = ?1), ?1)",
		1, (const char *[]){ o->pkid }, kinds, sizeof(kinds), err);
	if (!rc && answers && !strcmp(kinds, "1"))
		admin_warn(a, "auto answer on CTI ports and route points is " NOT_SIMULATED);
	if (!rc && forwards && !strcmp(kinds, "0"))
		admin_warn(a, "the forward on CTI failure on phones is " NOT_SIMULATED);
	return rc;
}

static int check_object(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const char *kind = o->kind->name, *active = written(o, "isactive");

	check_columns(a, o);
	check_groups(a, written(o, "usergroups"));
	check_groups(a, written(o, "dirgroup"));
	if (!strcmp(kind, "parameter"))
		check_parameter(a, o);
	if (!strcmp(kind, "voicemailport") && strlen(admin_text(o, "name")) > 15)
		admin_warn(a,
			   "a voice mail port whose name exceeds 15 characters is " NOT_SIMULATED);
	if (active && *active == 't')
		return check_service(a, o, err);
	if (!strcmp(kind, "usergroup") && admin_text(o, "roles"))
		return check_roles(a, o, err);
	return !strcmp(kind, "parknumber") ? check_park(a, o, err) : check_number(a, o, err);
}

/* The rows of an import repeat these warnings, which would crowd out the others. */
int admin_warn_unsimulated(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const size_t before = a->warnings_n;
	const int rc = check_object(a, o, err);
	const size_t after = a->warnings_n;

	a->warnings_n = before;
	for (size_t i = before; i < after; i++) {
		size_t k = 0;

		while (k < before && strcmp(a->warnings[k], a->warnings[i]) != 0)
			k++;
		if (k < before)
			free(a->warnings[i]);
		else
			a->warnings[a->warnings_n++] = a->warnings[i];
	}
	return rc;
}
