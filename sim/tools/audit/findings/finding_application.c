/* Findings about CTI: applications that lose their CTIManagers, and the limits of CTIManager. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "common/db/db_phone_rights.h"
#include "sim/base/json_text.h"
#include "sim/host/host.h"
#include "sim/tools/audit/simulate/service.h"

#define NAMES_SHOWN 3

/* Applications that one finding is about. */
struct selection {
	const struct audit_app **apps;
	size_t n;
};

static struct selection selection_new(struct audit *a)
{
	return (struct selection){ audit_alloc(a, a->apps_n, sizeof(struct audit_app *)), 0 };
}

static const char *names_of(struct audit *a, const struct selection *s)
{
	const char *names = s->apps[0]->name;

	for (size_t i = 1; i < s->n && i < NAMES_SHOWN; i++)
		names = audit_format(a, "%s, %s", names, s->apps[i]->name);
	return s->n > NAMES_SHOWN ? audit_format(a, "%s and %zu more", names, s->n - NAMES_SHOWN)
				  : names;
}

/* Lists their devices: all, or those that the failure takes out of service. */
static void list_devices(struct audit *a, struct audit_finding *finding, const struct selection *s,
			 const struct audit_failure *lost_in)
{
	bool *listed = audit_alloc(a, a->devices_n, sizeof(bool));

	for (size_t k = 0; k < s->n; k++)
		for (size_t i = 0; i < s->apps[k]->devices_n; i++) {
			const struct audit_device *d = s->apps[k]->devices[i];
			size_t index = (size_t)(d - a->devices);

			if (listed[index] || (lost_in && (d->is->kind == SIM_PHONE ||
							  !audit_lost(a, lost_in, index))))
				continue;
			json_array_append(finding->devices, d->name);
			listed[index] = true;
		}
}

/* ---- applications without service ---------------------------------------------------- */

static uint32_t listed_nodes(const struct audit_app *app)
{
	uint32_t nodes = 0;

	for (size_t i = 0; i < CTI_CTIMANAGERS_MAX && app->ctimanagers[i]; i++)
		nodes |= 1u << app->ctimanagers[i];
	return nodes;
}

/* A failure of the CTIManager alone comes before that of its node, which also affects devices. */
static const struct audit_failure *first_loss(const struct audit *a, size_t app)
{
	const struct audit_failure *first = NULL;

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		if (!f->state->apps[app].ctimanager && !f->wan &&
		    (!first ||
		     (f->scope == first->scope && first->callmanagers && !f->callmanagers)))
			first = f;
	return first;
}

static void add_ctimanager(struct audit *a, struct audit_finding *finding,
			   const struct selection *s, const struct audit_failure *f)
{
	uint32_t listed = listed_nodes(s->apps[0]), inactive = listed & ~audit_ctimanagers(a);
	uint32_t spare = audit_ctimanagers(a) & ~listed & ~f->ctimanagers;
	const char *name =
		spare && !inactive
			? audit_node(a, (unsigned)__builtin_ctz(spare))
			: audit_fix_service(a, finding, "ctimanager",
					    inactive ? ~inactive : listed | f->ctimanagers);
	const char *list = "", *command = a->command;

	if (!inactive)
		audit_fix_menu(a, finding, "application", NULL, "CTIManager list");
	if (!name) {
		finding->advice = "Add a CTIManager that does not fail with the others.";
		return;
	}
	if (inactive) {
		finding->advice = audit_format(a, "Activate CTIManager on %s.", name);
		return;
	}
	finding->advice = audit_format(
		a, "Add %s to the CTIManager list in the application's own settings.", name);
	for (size_t i = 0; i < CTI_CTIMANAGERS_MAX - 1 && s->apps[0]->ctimanagers[i]; i++)
		list = audit_format(a, "%s%s,", list, audit_node(a, s->apps[0]->ctimanagers[i]));
	list = audit_format(a, "%s%s", list, name);
	finding->label = audit_format(a, "Add CTIManager %s as a backup", name);
	for (size_t i = 0; i < s->n; i++)
		if (s->apps[i]->source == AUDIT_FROM_TOPOLOGY)
			AUDIT_ADD(a, finding, "change", "app", s->apps[i]->name, "--ctimanagers",
				  list);
		else
			command = audit_format(
				a, "%s --ctimanagers %s", command,
				audit_quoted(a, audit_format(a, "%s=%s", s->apps[i]->name, list)));
	if (command != a->command)
		json_array_append_new(finding->commands, sim_json_text(command));
}

static void allow_connections(struct audit *a, struct audit_finding *finding,
			      const struct audit_failure *f, unsigned node)
{
	struct selection all = selection_new(a);
	int64_t needed[AUDIT_NODES] = { 0 };

	for (; all.n < a->apps_n; all.n++)
		all.apps[all.n] = &a->apps[all.n];
	needed[node] = (int64_t)a->apps_n;
	finding->advice = "Raise the limit, or spread the applications over more CTIManagers.";
	audit_fix_limit(a, finding, PARAM_MAX_CTI_CONNECTIONS, node, needed);
	audit_scenario_applications(a, finding, f, all.apps, all.n, NULL);
}

static struct audit_finding *report_loss(struct audit *a, const struct selection *s,
					 const struct audit_failure *f)
{
	size_t app = (size_t)(s->apps[0] - a->apps);
	uint32_t left = listed_nodes(s->apps[0]) & audit_ctimanagers(a) & ~f->ctimanagers;
	struct audit_finding *finding = audit_finding_add(
		a, f->scope, left ? "too-many-connections" : "no-backup-ctimanager",
		names_of(a, s));

	for (const struct audit_failure *k = a->failures; k < a->failures + a->failures_n; k++)
		if (k->scope == f->scope && audit_is_inside(k) && !k->state->apps[app].ctimanager)
			audit_finding_failure(a, finding, k);
	for (size_t i = 0; i < s->n; i++)
		audit_finding_about(finding, s->apps[i]->name);
	json_array_extend(finding->objects, finding->about);
	list_devices(a, finding, s, f);
	if (!json_array_size(finding->devices)) { /* phones work without their application */
		finding->severity = finding->severity == AUDIT_NOTE ? AUDIT_NOTE : AUDIT_WARNING;
		list_devices(a, finding, s, NULL);
	}
	finding->summary = audit_format(
		a, "Application%s %s %s no service %s, because %s.", s->n == 1 ? "" : "s",
		finding->subject, s->n == 1 ? "has" : "have", audit_when(a, f),
		left				      ? "Maximum CTI Connections is reached"
		: s->apps[0]->source == AUDIT_ASSUMED ? "none of the assumed CTIManagers is left"
						      : "no listed CTIManager is left");
	if (left) {
		allow_connections(a, finding, f, (unsigned)__builtin_ctz(left));
		return finding;
	}
	if (f->ctimanagers &&
	    audit_unchecked(a, "node", audit_node(a, (unsigned)__builtin_ctz(f->ctimanagers)))) {
		finding->summary = audit_format(a,
						"The redundancy of application %s is unknown, "
						"because the export does not define the servers.",
						finding->subject);
		finding->advice = "Import the servers, and audit again.";
		audit_fix_menu(a, finding, "Bulk Administration > Import/Export > Export", NULL,
			       NULL);
		return finding;
	}
	add_ctimanager(a, finding, s, f);
	audit_scenario_applications(a, finding, f, s->apps, 1, NULL);
	return finding;
}

struct fate {
	const struct audit_failure *loss;
	struct audit_finding *finding;
};

void *audit_prepare_ctimanagers(struct audit *a)
{
	struct fate *fates = audit_alloc(a, a->apps_n, sizeof(*fates));

	for (size_t i = 0; i < a->apps_n; i++)
		fates[i].loss = a->apps[i].login == AUDIT_ADMITTED ? first_loss(a, i) : NULL;
	return fates;
}

/* Applications with the same list and the same fate share a finding. */
struct audit_outcome audit_check_ctimanagers(struct audit *a, const struct audit_subject *s)
{
	struct fate *fates = s->prepared, *own = &fates[s->i];
	const struct audit_app *app = &a->apps[s->i];

	if (own->loss && !own->finding) {
		struct selection alike = selection_new(a);

		for (size_t k = s->i; k < a->apps_n; k++)
			if (fates[k].loss == own->loss &&
			    !memcmp(a->apps[k].ctimanagers, app->ctimanagers, CTI_CTIMANAGERS_MAX))
				alike.apps[alike.n++] = &a->apps[k];
		own->finding = report_loss(a, &alike, own->loss);
		for (size_t k = 0; k < alike.n; k++)
			fates[alike.apps[k] - a->apps].finding = own->finding;
	}
	return audit_outcome(own->finding,
			     app->login != AUDIT_ADMITTED ? "they cannot log in"
			     : app->source == AUDIT_ASSUMED
				     ? "two CTIManagers are assumed for each; give the real ones "
				       "with --ctimanagers USER=NODE,NODE"
				     : NULL);
}

/* ---- logins -------------------------------------------------------------------------- */

static void fix_role(struct audit *a, struct audit_finding *finding, const char *user)
{
	finding->advice = "Add the user to that group.";
	AUDIT_FIX(a, finding, "add", "membership", user, db_group_name(DB_GROUP_CTI_ENABLED));
}

static struct audit_finding *report_login(struct audit *a, const struct audit_app *app)
{
	static const char *const causes[] = {
		[AUDIT_NO_USER] = "does not exist",
		[AUDIT_NO_ROLE] = "is not in Standard CTI Enabled",
		[AUDIT_WRONG_PASSWORD] = "has another password",
	};
	struct audit_finding *finding =
		audit_finding_add(a, AUDIT_HEALTHY, "application-cannot-log-in", app->name);

	list_devices(a, finding, &(struct selection){ &app, 1 }, a->failures);
	if (!json_array_size(finding->devices))
		finding->severity = AUDIT_WARNING;
	finding->summary = audit_format(a, "Application %s cannot log in, because its user %s %s.",
					app->name, app->user, causes[app->login]);
	if (app->login == AUDIT_NO_ROLE) {
		fix_role(a, finding, app->user);
		return finding;
	}
	finding->advice = "Give the application the name and password of an existing user.";
	audit_fix_menu(a, finding, "applicationuser", app->user, "Password");
	return finding;
}

struct audit_outcome audit_check_login(struct audit *a, const struct audit_subject *s)
{
	return a->apps[s->i].login == AUDIT_ADMITTED
		       ? audit_passed()
		       : audit_failed(report_login(a, &a->apps[s->i]));
}

const char audit_role_sql[] = "SELECT name FROM applicationuser WHERE pkid IN "
			      "(SELECT fkapplicationuser FROM applicationuserdevicemap) ORDER BY 1";

/* A database does not say which of its users run an application, so this is only a warning. */
struct audit_outcome audit_check_role(struct audit *a, const struct audit_subject *s)
{
	size_t n;
	const char **names = audit_query(
		a,
		"SELECT d.name FROM applicationuser u JOIN applicationuserdevicemap m ON "
		"m.fkapplicationuser = u.pkid JOIN device d ON d.pkid = m.fkdevice "
		"WHERE u.name = ?1 ORDER BY 1",
		s->name, &n);
	const char *doubt = audit_unchecked(a, "setting", "applicationuser.usergroups");
	struct audit_finding *finding = NULL;

	if (doubt)
		return audit_not_checked("the export does not have their groups");
	for (size_t i = 0; i < n; i++) {
		const struct audit_device *d = audit_device(a, names[i]);

		if (d && !d->excluded && !d->owner)
			doubt = "they control phones, but are not in Standard CTI Enabled";
		if (!d || !d->owner || d->owner->user)
			continue;
		if (!finding) {
			finding = audit_finding_add(a, AUDIT_SITE, "application-cannot-log-in",
						    s->name);
			finding->summary = audit_format(
				a,
				"No application can log in as %s, which controls CTI ports or "
				"route "
				"points, because that user is not in Standard CTI Enabled.",
				s->name);
			fix_role(a, finding, s->name);
		}
		json_array_append(finding->devices, d->name);
	}
	return audit_outcome(finding, doubt);
}

const char audit_phone_rights_sql[] =
	"SELECT name FROM applicationuser WHERE name NOT IN ('" AUDIT_NAME "', '" SIM_SERVICE_USER
	"') "
	"UNION SELECT userid FROM enduser WHERE pkid IN (SELECT fkenduser FROM enduserdirgroupmap) "
	"ORDER BY 1";

struct listing {
	struct audit *a;
	struct audit_finding *finding;
};

static void list_phone(void *arg, const char *phone, const char *model, unsigned groups)
{
	const struct listing *l = arg;
	const struct audit_device *d = audit_device(l->a, phone);

	(void)model;
	(void)groups;
	if (d)
		audit_finding_device(l->a, l->finding, (size_t)(d - l->a->devices));
}

/* Phones work without their application, so this is a warning. End users can be many, and share one. */
struct audit_outcome audit_check_phone_rights(struct audit *a, const struct audit_subject *s)
{
	static const char people[] = "end users";
	struct db_missing_group missing[DB_PHONE_GROUPS_N];
	struct audit_finding *finding;
	struct db_user user;
	int n;

	if (db_user_by_id(a->db, s->name, &user, NULL) < 0 || !(user.groups & DB_GROUP_CTI_ENABLED))
		return audit_passed();
	n = db_missing_groups(a->db, s->name, NULL, missing, NULL);
	if (n <= 0)
		return audit_outcome(NULL, n ? "their phones cannot be read" : NULL);
	finding = user.application ? NULL : audit_finding_of(a, "missing-cti-group", people, NULL);
	if (!finding) {
		finding = audit_finding_add(a, AUDIT_SITE, "missing-cti-group",
					    user.application ? s->name : people);
		finding->summary = audit_format(a, "Applications cannot open some phones: %s%s%s.",
						missing[0].text, n > 1 ? "; " : "",
						n > 1 ? missing[1].text : "");
	}
	audit_finding_about(finding, s->name);
	json_array_append_new(finding->objects, sim_json_text(s->name));
	finding->advice = json_array_size(finding->objects) > 1
				  ? "Other end users lack such a group too. Add each user to its "
				    "missing groups."
				  : "Add the user to each missing group.";
	db_each_barred_phone(a->db, s->name, NULL, list_phone, &(struct listing){ a, finding },
			     NULL);
	for (int i = 0; i < n; i++)
		AUDIT_FIX(a, finding, "add", "membership", s->name, missing[i].group);
	return audit_failed(finding);
}

enum { DEVICE, IS_ROUTE_POINT, USER, DEVICE_ALLOWS, BARRED_LINE };

const char audit_cti_control_sql[] =
	"SELECT d.name, d.tkclass = 10, min(u.name), d.allowcticontrolflag, "
	"min(iif(n.allowcticontrolflag = 'f', n.dnorpattern || coalesce('/' || p.name, ''), NULL)) "
	"FROM applicationuser u JOIN applicationuserdevicemap c ON c.fkapplicationuser = u.pkid "
	"JOIN device d ON d.pkid = c.fkdevice JOIN devicenumplanmap m ON m.fkdevice = d.pkid "
	"JOIN numplan n ON n.pkid = m.fknumplan "
	"LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "
	"WHERE d.tkmodel IN (72, 73) GROUP BY 1";

struct audit_outcome audit_check_cti_control(struct audit *a, const struct audit_subject *s)
{
	const char **row = s->row;
	const bool line = *row[DEVICE_ALLOWS] == 't';
	struct audit_finding *finding;

	if (line && !*row[BARRED_LINE])
		return audit_passed();
	finding = audit_finding_add(a, AUDIT_SITE, "cti-control-not-allowed", row[DEVICE]);
	finding->summary = audit_format(a,
					"%s%s does not allow CTI control, so the "
					"application of user %s cannot take its calls.",
					line ? "A line of " : "", row[DEVICE], row[USER]);
	finding->advice = "Allow CTI control.";
	audit_fix_menu(a, finding,
		       line			     ? "number"
		       : *row[IS_ROUTE_POINT] == '1' ? "routepoint"
						     : "port",
		       row[line ? BARRED_LINE : DEVICE], "Allow Control of Device from CTI");
	return audit_failed(finding);
}

/* ---- limits that only raise an alarm (MGR-09) ---------------------------------------- */

static struct audit_finding *report_node_limit(struct audit *a, unsigned node,
					       const struct audit_failure *f,
					       const int64_t needed[AUDIT_NODES])
{
	struct audit_finding *finding =
		audit_finding_add(a, f->scope, "overloaded-ctimanager", audit_node(a, node));
	struct selection s = selection_new(a);

	finding->severity = f->scope <= AUDIT_SINGLE ? AUDIT_WARNING : AUDIT_NOTE;
	for (size_t i = 0; i < a->apps_n; i++)
		if (f->state->apps[i].ctimanager == node)
			s.apps[s.n++] = &a->apps[i];
	audit_finding_failure(a, finding, f);
	list_devices(a, finding, &s, NULL);
	finding->summary = audit_format(
		a, "The CTIManager of %s has %lld open devices %s, and its limit is %lld.",
		audit_node(a, node), (long long)f->state->load[node].devices_open, audit_when(a, f),
		(long long)a->limits[node].devices_open);
	finding->advice =
		"The devices still work, but CTIManager raises an alarm. Raise the limit, "
		"or spread the applications over more CTIManagers.";
	audit_fix_limit(a, finding, PARAM_MAX_DEVICES_PER_NODE, node, needed);
	audit_scenario_applications(a, finding, f, s.apps, s.n, "MaxDevicesPerNodeExceeded");
	return finding;
}

struct audit_outcome audit_check_ctimanager_limit(struct audit *a, const struct audit_subject *s)
{
	const struct audit_failure *first[AUDIT_NODES] = { 0 };
	int64_t needed[AUDIT_NODES] = { 0 };

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		for (unsigned node = 1; node <= a->topology->nodes_n; node++) {
			int64_t open = f->state->load[node].devices_open;

			if (open <= a->limits[node].devices_open)
				continue;
			first[node] = first[node] ? first[node] : f;
			needed[node] = open > needed[node] ? open : needed[node];
		}
	return audit_outcome(first[s->i] ? report_node_limit(a, (unsigned)s->i, first[s->i], needed)
					 : NULL,
			     NULL);
}

struct audit_outcome audit_check_provider_limit(struct audit *a, const struct audit_subject *s)
{
	const struct audit_app_state *states = audit_healthy(a)->apps;
	const struct audit_app *app = &a->apps[s->i];
	const unsigned node = states[s->i].ctimanager;
	int64_t needed[AUDIT_NODES] = { 0 };
	struct audit_finding *finding;

	if (!app->user || (int64_t)states[s->i].in_service <= a->provider_limits[node])
		return audit_passed();
	for (size_t i = 0; i < a->apps_n; i++)
		if ((int64_t)states[i].in_service > needed[states[i].ctimanager])
			needed[states[i].ctimanager] = (int64_t)states[i].in_service;
	finding = audit_finding_add(a, AUDIT_SITE, "overloaded-provider", app->name);
	list_devices(a, finding, &(struct selection){ &app, 1 }, NULL);
	finding->summary = audit_format(
		a, "Application %s opens %zu devices, and the limit of a provider is %lld.",
		app->name, states[s->i].in_service, (long long)a->provider_limits[node]);
	finding->advice = "The devices still work, but CTIManager raises an alarm. Raise "
			  "the limit, or divide the devices among several users.";
	audit_fix_limit(a, finding, PARAM_MAX_DEVICES_PER_PROVIDER, node, needed);
	audit_scenario_applications(a, finding, a->failures, &app, 1,
				    "MaxDevicesPerProviderExceeded");
	return audit_failed(finding);
}
