#include "sim/admin/device.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/phone_model.h"
#include "common/db/db_login.h"
#include "common/db/db_name.h"
#include "common/db/db_sip.h"
#include "common/db/db_site.h"

#define COLUMN(o, name) admin_column((o)->kind, name, sizeof(name) - 1)

static int number_of(const char *text)
{
	return (int)strtol(text, NULL, 10);
}

/* A broken rule is an error, or a warning if the row is to be kept as it is. */
static int broken(struct admin *a, bool keep, const char *device, const char *why,
		  struct db_error *err)
{
	if (!keep)
		return db_error_set(err, DB_EINPUT, "Device '%s': %s.", device, why);
	admin_warn(a, "%s: %s", device, why);
	return 0;
}

/* ---- names --------------------------------------------------------------------------- */

bool admin_device_is_twin(struct admin *a, const struct admin_object *o)
{
	const char *name = a->restoring && o->kind->add == admin_device_add ? o->text[0] : NULL;
	char sql[400], stored[DB_NAME] = "";
	struct db_error ignored; /* the caller's next statement fails in the same way */

	if (!name)
		return false;
	name_list_add(&a->restored, name);
	/* Each object type has an export of its own. */
	snprintf(sql, sizeof(sql),
		 "SELECT iif(%s, t.name, '/') FROM device AS t WHERE t.name <> ?1"
		 " AND t.name = " DB_DEVICE_SPELLING("?1"),
		 o->kind->where);
	admin_look(a, sql, 1, &name, stored, sizeof(stored), &ignored);
	return *stored == '/' || name_list_has(&a->restored, stored);
}

struct addition {
	struct admin *admin;
	struct admin_object *object;
};

static int insert(void *arg, struct db_error *err)
{
	const struct addition *add = arg;

	return admin_insert(add->admin, add->object, err);
}

/* Without a product, a trigger finds it and writes the whole row again. */
static int find_product(struct admin *a, struct admin_object *o, struct db_error *err)
{
	return admin_look(a, "SELECT enum FROM typeproduct WHERE tkmodel = ?1", 1,
			  (const char *[]){ o->text[COLUMN(o, "tkmodel")] }, o->link,
			  sizeof(o->link), err);
}

int admin_device_add(struct admin *a, struct admin_object *o, struct db_error *err)
{
	struct addition add = { a, o };
	const bool twin = admin_device_is_twin(a, o);
	int rc = o->kind->link ? find_product(a, o, err) : 0;

	if (!rc)
		rc = admin_insert(a, o, err);
	if (rc != DB_ECONSTRAINT || !a->restoring ||
	    strcmp(err->key, twin ? "RH_DEVICE_CASE" : "RH_DEVICE_LONG") != 0)
		return rc;
	admin_warn(a, "%s: %s; rename it", o->text[0],
		   twin ? "another device has this name in a different case"
			: "applications cannot open a device whose name exceeds 15 characters");
	return db_with_released_names(a->db, insert, &add, err);
}

/* ---- models -------------------------------------------------------------------------- */

struct phone {
	int model; /* typemodel.enum */
	bool sip;
	int lines;
};

/* Zeroes for a device that does not exist. */
static int read_phone(struct admin *a, const char *name, struct phone *p, struct db_error *err)
{
#define PHONE_NAMED                                                                                \
	"SELECT tkmodel || ' ' || tkdeviceprotocol || ' ' || (SELECT count(*)"                     \
	" FROM devicenumplanmap WHERE fkdevice = d.pkid) FROM device AS d WHERE d.name = "
	char row[64] = "", *end;
	int rc = admin_look(a, PHONE_NAMED "?1", 1, &name, row, sizeof(row), err);

	if (!rc && !*row)
		rc = admin_look(a, PHONE_NAMED DB_DEVICE_SPELLING("?1"), 1, &name, row, sizeof(row),
				err);
	p->model = (int)strtol(row, &end, 10);
	p->sip = strtol(end, &end, 10) == DB_PROTOCOL_SIP;
	p->lines = number_of(end);
	return rc;
}

static const struct phone_model *model_of(const struct phone *p)
{
	const struct phone_model *model = phone_model((uint32_t)p->model);

	return model && model->number == p->model && p->model != PHONE_MODEL_VOICE_MAIL ? model
											: NULL;
}

/* Replaces the text of the model by its typemodel.enum. */
static int find_model(struct admin *a, struct admin_object *o, struct phone *p,
		      struct db_error *err)
{
	const char **text = &o->text[COLUMN(o, "tkmodel")];
	const struct phone_model *model = phone_model_named(*text);
	char *number = o->room[0];
	int rc = 0;

	if (model)
		snprintf(number, sizeof(o->room[0]), "%d", model->number);
	else
		rc = admin_refer(a, ADMIN_REF_MODEL, *text, number, sizeof(o->room[0]), err);
	if (rc)
		return rc;
	*text = number;
	p->model = number_of(number);
	if (p->model != DB_MODEL_CTI_PORT && p->model != DB_MODEL_CTI_ROUTE_POINT)
		return 0;
	return db_error_set(
		err, DB_EINPUT, "Phone '%s': a CTI %s is not a phone; use the object type %s.",
		admin_text(o, "name"), p->model == DB_MODEL_CTI_PORT ? "Port" : "Route Point",
		p->model == DB_MODEL_CTI_PORT ? "port" : "routepoint");
}

/* Supplies the protocol and the security profile of a new phone. */
static int choose_protocol(struct admin *a, struct admin_object *o, struct phone *p,
			   struct db_error *err)
{
	const char **protocol = &o->text[COLUMN(o, "tkdeviceprotocol")];
	const char **profile = &o->text[COLUMN(o, "fksecurityprofile")];
	const char *rules = admin_text(o, "fkdialrules");
	const struct phone_model *model = model_of(p);
	char number[16];
	int rc;

	if (!*protocol || !**protocol)
		*protocol = model && phone_model_sip_only(model) ? "SIP" : "SCCP";
	rc = admin_refer(a, ADMIN_REF_PROTOCOL, *protocol, number, sizeof(number), err);
	if (rc)
		return rc;
	p->sip = number_of(number) == DB_PROTOCOL_SIP;
	if (!*profile)
		*profile = p->sip ? "Standard SIP Non-Secure Profile"
				  : "Standard SCCP Non-Secure Profile";
	if (!p->sip && rules && *rules)
		return db_error_set(err, DB_EINPUT,
				    "Phone '%s': SIP dial rules are for SIP phones.",
				    admin_text(o, "name"));
	return 0;
}

/* Only a new or changed model is checked, so that older rows can still be edited. */
int admin_phone_check(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *text = o->text[COLUMN(o, "tkmodel")];
	const char *name = o->adding ? o->text[0] : o->of->text[0];
	const struct phone_model *model;
	struct phone was = { 0 }, now;
	char why[200], advice[300];
	int rc;

	if (!text || !*text)
		return 0;
	rc = o->adding ? 0 : read_phone(a, name, &was, err);
	now = was;
	if (!rc)
		rc = find_model(a, o, &now, err);
	if (!rc && o->adding)
		rc = choose_protocol(a, o, &now, err);
	if (rc || now.model == was.model)
		return rc;
	model = model_of(&now);
	if (!model)
		return broken(a, a->restoring, name,
			      "its model is not a phone that Rehome simulates; 'rehome reference "
			      "topologies' lists the models",
			      err);
	if (!phone_model_allows(model, now.sip, 0, why, sizeof(why))) {
		snprintf(advice, sizeof(advice), "%s; %s %s", why,
			 o->adding ? "choose" : "remove the phone and add it again with",
			 now.sip ? "SCCP" : "SIP");
		return broken(a, a->restoring, name, advice, err);
	}
	if (!phone_model_allows(model, now.sip, (size_t)now.lines, why, sizeof(why)))
		return broken(a, a->restoring || a->any_lines, name, why, err);
	return 0;
}

int admin_phone_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const int column = COLUMN(o, "digestuser"), enbloc = COLUMN(o, "enbloc");
	char name[DB_NAME], user[DB_NAME];
	struct db_device d;
	int rc;

	if (!o->text[column] && !o->text[enbloc])
		return 0;
	rc = admin_look(a, "SELECT name FROM device WHERE pkid = ?1", 1,
			(const char *[]){ o->pkid }, name, sizeof(name), err);
	if (!rc && o->text[enbloc])
		rc = db_set_enbloc(a->db, name, o->bound[enbloc][0] == 't', err);
	if (rc || !o->text[column])
		return rc;
	rc = admin_look(a, "SELECT userid FROM enduser WHERE pkid = ?1", 1,
			(const char *[]){ o->bound[column] }, user, sizeof(user), err);
	if (!rc)
		rc = db_set_digest_user(a->db, name, user, err);
	if (rc || !*user)
		return rc;
	rc = db_own_device(a->db, name, &d, err);
	if (rc)
		return rc;
	if (d.protocol != DB_PROTOCOL_SIP || d.transport == DB_TRANSPORT_TLS)
		admin_warn(a,
			   "%s stays a simulated phone, because outside phones use SIP without TLS",
			   name);
	else if (!*d.outside_user)
		admin_warn(a,
			   "%s stays a simulated phone until its digest user has credentials "
			   "('rehome admin change enduser NAME --digest-password -')",
			   name);
	db_device_free(&d);
	return 0;
}

int admin_line_check(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *device = admin_text(o, "fkdevice");
	const char *index = o->text[COLUMN(o, "numplanindex")];
	const struct phone_model *model;
	struct phone p;
	char why[200];
	int rc;

	if (index && strtol(index, NULL, 10) > PHONE_LINES_MAX) {
		snprintf(why, sizeof(why), "lines are numbered from 1 to %d", PHONE_LINES_MAX);
		return broken(a, a->restoring, device, why, err);
	}
	if (!o->adding)
		return 0;
	rc = read_phone(a, device, &p, err);
	model = model_of(&p);
	if (rc || !model || p.lines < model->max_lines)
		return rc;
	/* The protocol was checked when the phone was added. */
	phone_model_allows(model, phone_model_sip_only(model), (size_t)p.lines + 1, why,
			   sizeof(why));
	return broken(a, a->restoring || a->any_lines, device, why, err);
}
