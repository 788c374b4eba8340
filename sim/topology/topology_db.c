/* A topology becomes the rows of a database. */
#include "sim/topology/topology_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/e164.h"
#include "common/base/param.h"
#include "common/base/phone_model.h"
#include "common/db/db_bulk.h"
#include "common/db/db_login.h"
#include "common/db/db_name.h"
#include "common/db/db_recycle.h"
#include "common/db/db_site.h"
#include "common/db/db_snapshot.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/places.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_bulk.h"
#include "sim/topology/topology_list.h"
#include "sim/topology/topology_record.h"
#include "sim/topology/topology_sip.h"

static int broken(const struct sim_topology *t, const struct db_error *e, struct sim_error *err)
{
	return sim_fail(err, SIM_USAGE, "topology %s: %s", t->name, e->text);
}

static void fill_nodes(const struct sim_topology *t, struct db *db, struct db_error *e,
		       struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->nodes_n; i++) {
		enum db_service services[4];
		struct db_node_spec spec = { .name = t->nodes[i].name,
					     .node_id = (int)i + 1,
					     .description = t->nodes[i].description,
					     .services = services };

		if (t->nodes[i].callmanager)
			services[spec.n_services++] = DB_SERVICE_CALLMANAGER;
		if (t->nodes[i].ctimanager)
			services[spec.n_services++] = DB_SERVICE_CTIMANAGER;
		if (t->nodes[i].webdialer)
			services[spec.n_services++] = DB_SERVICE_WEBDIALER;
		if (t->nodes[i].management)
			services[spec.n_services++] = DB_SERVICE_MANAGEMENT;
		if (topology_enter(m, "nodes", spec.name, i + 1) && db_add_node(db, &spec, e) < 0)
			topology_refused(m, NULL, e);
	}
	for (size_t i = 0; i < t->groups_n; i++) {
		struct db_group_spec spec = { .name = t->groups[i].name,
					      .nodes = t->groups[i].nodes,
					      .n_nodes = t->groups[i].nodes_n };

		/* Every database has the group Default. */
		if (topology_enter(m, "groups", spec.name, 0) &&
		    (strcmp(spec.name, "Default") ? db_add_group : db_set_group)(db, &spec, e) < 0)
			topology_refused(m, NULL, e);
	}
	for (size_t i = 0; i < t->pools_n; i++)
		if (topology_enter(m, "pools", t->pools[i].name, 0) &&
		    db_add_device_pool(db, t->pools[i].name, t->pools[i].group, e) < 0)
			topology_refused(m, NULL, e);
	for (size_t i = 0; i < t->partitions_n; i++)
		if (topology_enter(m, "partitions", t->partitions[i], i + 1) &&
		    db_add_partition(db, t->partitions[i], e) < 0)
			topology_refused(m, NULL, e);
}

/* "8,..... 0": a pattern, and how long to wait after it. */
static int fill_rules(const struct sim_dial_rules *from, struct db *db, struct db_error *e)
{
	struct dial_rule rules[DIAL_RULES_MAX];
	size_t n = from->rules_n < DIAL_RULES_MAX ? from->rules_n : DIAL_RULES_MAX;

	for (size_t i = 0; i < n; i++) {
		const char *space = strchr(from->rules[i], ' ');
		int length = space ? (int)(space - from->rules[i]) : DIAL_PATTERN_MAX;

		snprintf(rules[i].pattern, sizeof(rules[i].pattern), "%.*s", length,
			 from->rules[i]);
		rules[i].timeout_s = space ? atoi(space + 1) : -1;
	}
	return db_add_dial_rules(db, from->name, rules, n, e);
}

static void fill_dial_plan(const struct sim_topology *t, struct db *db, struct db_error *e,
			   struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->spaces_n; i++)
		if (topology_enter(m, "search_spaces", t->spaces[i].name, 0) &&
		    db_add_search_space(db, t->spaces[i].name, t->spaces[i].partitions,
					t->spaces[i].partitions_n, e) < 0)
			topology_refused(m, NULL, e);
	for (size_t i = 0; i < t->dial_rules_n; i++)
		if (topology_enter(m, "dial_rules", t->dial_rules[i].name, 0) &&
		    fill_rules(&t->dial_rules[i], db, e) < 0)
			topology_refused(m, NULL, e);
	for (size_t i = 0; i < t->sites_n; i++)
		if (topology_enter(m, "sites", t->sites[i].id, 0) &&
		    db_add_site(db, t->sites[i].name, t->sites_declared, e) < 0)
			topology_refused(m, NULL, e);
	topology_fill_records(t, TOPOLOGY_AFTER_POOLS, db, e, m);
	for (const struct sim_pool *p = t->pools; p && p < t->pools + t->pools_n; p++)
		if (p->media_list && topology_enter(m, "pools", p->name, 0) &&
		    db_set_media_list(db, true, p->name, p->media_list, e) < 0)
			topology_refused(m, "media_list", e);
	topology_fill_trunks(t, db, e, m);
	topology_fill_records(t, TOPOLOGY_AFTER_ROUTES, db, e, m);
	for (size_t i = 0; i < t->pickup_groups_n; i++) {
		const struct sim_pickup_group *g = &t->pickup_groups[i];

		if (topology_enter(m, "pickup_groups", g->name, i + 1) &&
		    (db_add_pickup_group(db, g->name, g->number, e) < 0 ||
		     (g->partition && db_set_pickup_partition(db, g->name, g->partition, e) < 0)))
			topology_refused(m, NULL, e);
	}
}

/* Phones are called by their number on the box; the database counts models its own way. */
int sim_topology_model(const struct sim_device *d)
{
	const struct phone_model *model = phone_model((uint32_t)d->model);

	if (d->kind == SIM_PORT)
		return DB_MODEL_CTI_PORT;
	if (d->kind == SIM_ROUTE_POINT)
		return DB_MODEL_CTI_ROUTE_POINT;
	return model ? model->number : d->model;
}

/* Without a device, adds only the number. Each appearance of a shared line stores its own values: an
 * error then points to their entry, and no other write shifts the seeded keys. */
static int fill_line(struct db *db, const char *device, const struct sim_line *merged, size_t i,
		     struct db_error *e)
{
	const struct sim_line *line = merged->written ? merged->written : merged;
	char escaped[2 * DB_DN];
	struct db_line_spec spec = {
		.index = line->index ? line->index : (int)i + 1,
		.dn = line->escaped && e164_other(escaped, sizeof(escaped), line->dn) ? escaped
										      : line->dn,
		.partition = line->partition,
		.display = line->display,
		.label = line->label,
		.description = line->description,
		.alerting_name = line->alerting_name,
		.max_calls = line->max_calls,
		.busy_trigger = line->busy_trigger,
		.cfa = line->cfa,
		.cfb = line->cfb,
		.cfb_int = merged->cfb_int ? merged->cfb_int : line->cfb,
		.cfna = line->cfna,
		.cfna_int = merged->cfna_int ? merged->cfna_int : line->cfna,
		.cfur = line->cfur,
		.cfur_int = merged->cfur_int ? merged->cfur_int : line->cfur,
		.cfof = line->cfof,
		.css = line->css,
		.cfa_css = line->cfa_css,
		.cfb_css = line->cfb_css,
		.cfna_css = line->cfna_css,
		.cfur_css = line->cfur_css,
		.cfof_css = line->cfof_css,
		.cfb_int_css = merged->cfb_int_css,
		.cfna_int_css = merged->cfna_int_css,
		.cfur_int_css = merged->cfur_int_css,
		.auto_answer = line->auto_answer,
		.cfna_duration_s = line->ring_s,
		.cti_restricted = line->cti_restricted,
	};

	if ((device ? db_add_line(db, device, &spec, e) : db_add_number(db, &spec, e)) < 0)
		return -1;
	return line->pickup_group
		       ? db_set_pickup_group(db, line->dn, line->partition, line->pickup_group, e)
		       : 0;
}

struct addition {
	struct db *db;
	const struct db_device_spec *spec;
};

static int add_device(void *arg, struct db_error *e)
{
	const struct addition *add = arg;

	return db_add_device(add->db, add->spec, e);
}

static void fill_devices(const struct sim_topology *t, struct db *db, struct sim_progress *bulk,
			 struct db_error *e, struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[i];
		struct db_device_spec spec = {
			.name = d->name,
			.description = d->description,
			.model = sim_topology_model(d),
			.protocol = d->sip ? DB_PROTOCOL_SIP : DB_PROTOCOL_SCCP,
			.transport = d->encrypted ? DB_TRANSPORT_TLS
				     : d->udp	  ? DB_TRANSPORT_UDP
						  : DB_TRANSPORT_TCP,
			.dial_rules = d->dial_rules,
			.device_pool = d->pool,
			.search_space = d->css,
			.cti_restricted = d->cti_restricted,
		};
		struct addition add = { db, &spec };

		sim_progress_show(bulk, "Storing devices: %zu of %zu", i, t->devices_n);
		if (!topology_enter_device(m, d))
			continue;
		/* topology_check has warned of a name that differs from another only in case. */
		if (add_device(&add, e) < 0 &&
		    (bulk || strcmp(e->key, "RH_DEVICE_CASE") != 0 ||
		     db_with_released_names(db, add_device, &add, e) < 0))
			topology_refused(m, NULL, e);
		for (size_t k = 0; k < d->lines_n && !d->without_lines && !m->faulty; k++)
			if (fill_line(db, d->name, &d->lines[k], k, e) < 0)
				topology_refused(m, d->lines[k].dn, e);
		if (d->mtp_required && !m->faulty && db_require_mtp(db, d->name, e) < 0)
			topology_refused(m, "mtp_required", e);
		if (d->media_list && !m->faulty &&
		    db_set_media_list(db, false, d->name, d->media_list, e) < 0)
			topology_refused(m, "media_list", e);
		if (d->enbloc && !m->faulty && db_set_enbloc(db, d->name, true, e) < 0)
			topology_refused(m, "enbloc", e);
		if (d->extension_mobility && !m->faulty && db_allow_login(db, d->name, e) < 0)
			topology_refused(m, "extension_mobility", e);
	}
	for (size_t i = 0; i < t->numbers_n; i++)
		if (topology_enter(m, "numbers", t->numbers[i].dn, i + 1) &&
		    fill_line(db, NULL, &t->numbers[i], 0, e) < 0)
			topology_refused(m, NULL, e);
}

bool topology_is_profile(const struct sim_topology *t, const char *name)
{
	for (size_t i = 0; i < t->device_profiles_n; i++)
		if (!strcmp(t->device_profiles[i].name, name))
			return true;
	return false;
}

/* Profiles name their users, so they are stored after them. */
static void fill_controlled_profiles(const struct sim_topology *t, struct db *db,
				     struct db_error *e, struct topology_mistakes *m)
{
	for (const struct sim_user *u = t->users;
	     t->device_profiles_n && u && u < t->users + t->users_n; u++)
		for (size_t k = 0; k < u->devices_n; k++)
			if (topology_is_profile(t, u->devices[k]) &&
			    topology_enter(m, "users", u->name, 0) &&
			    db_associate(db, u->name, u->devices[k], e) < 0)
				topology_refused(m, u->devices[k], e);
}

static void fill_users(const struct sim_topology *t, struct db *db, struct sim_progress *bulk,
		       struct db_error *e, struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->users_n; i++) {
		const struct sim_user *u = &t->users[i];
		struct db_user_spec spec = { .userid = u->name,
					     .application = u->application,
					     .display_name = u->display,
					     .password = u->password,
					     .no_login = !u->password,
					     .cost = DB_COST_MINIMAL };

		sim_progress_show(bulk, "Storing users: %zu of %zu", i, t->users_n);
		if (topology_enter(m, "users", u->name, 0) &&
		    (db_add_user(db, &spec, e) < 0 ||
		     (!u->password && u->password_hash &&
		      db_set_password_hash(db, u->name, u->password_hash, e) < 0)))
			topology_refused(m, NULL, e);
		for (size_t k = 0; k < u->groups_n && !m->faulty; k++)
			if (db_join_group(db, u->name, u->groups[k], e) < 0)
				topology_refused(m, u->groups[k], e);
		for (size_t k = 0; k < u->devices_n && !m->faulty; k++)
			if (!topology_is_profile(t, u->devices[k]) &&
			    db_associate(db, u->name, u->devices[k], e) < 0)
				topology_refused(m, u->devices[k], e);
	}
	for (const struct sim_device *d = t->devices; d && d < t->devices + t->devices_n; d++)
		if (d->owner && *d->owner && topology_enter_device(m, d) &&
		    db_set_owner(db, d->name, d->owner, e) < 0)
			topology_refused(m, "owner", e);
}

static void fill_sites(const struct sim_topology *t, struct db *db, struct db_error *e,
		       struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->sites_n; i++) {
		const struct sim_site *site = &t->sites[i];
		int rc = 0;

		if (!topology_enter(m, "sites", site->id, 0))
			continue;
		for (size_t k = 0; k < site->nodes_n && !rc; k++)
			if (!(t->nodes_assumed >> sim_topology_node(t, site->nodes[k]) & 1))
				rc = db_place_node(db, site->nodes[k], site->name, e);
		for (size_t k = 0; k < site->pools_n && !rc; k++) {
			const struct sim_site_pool *p = &site->pools[k];

			rc = db_place_pool(db,
					   &(struct db_pool){ .name = p->name,
							      .location = site->name,
							      .srst = p->srst,
							      .connection_monitor_s =
								      p->connection_monitor_s },
					   e);
		}
		for (size_t k = 0; k < site->apps_n && !rc; k++)
			if (!sim_topology_app(t, site->apps[k]))
				rc = db_add_application(
					db,
					&(struct db_application){ .name = site->apps[k],
								  .location = site->name },
					e);
		if (rc)
			topology_refused(m, NULL, e);
	}
}

bool sim_application_has_wrong_password(const struct sim_topology *t,
					const struct sim_application *a)
{
	const struct sim_user *user = sim_topology_user(t, a->user);
	struct db_user stored = { 0 };

	if (!a->password || !user || user->password)
		return a->password && user && strcmp(a->password, user->password) != 0;
	snprintf(stored.secret, sizeof(stored.secret), "%s",
		 user->password_hash ? user->password_hash : "");
	return !db_password_matches(&stored, a->password);
}

static int fill_app(const struct sim_topology *t, const struct sim_application *a, struct db *db,
		    struct db_error *e)
{
	struct sim_error err;
	const int site = sim_site_for_app(t, a->name, NULL, &err);
	struct db_application row = {
		.name = a->name,
		.kind = a->kind,
		.user = a->user,
		.wrong_password = sim_application_has_wrong_password(t, a),
		.config = a->config,
		.clock = a->clock,
		.key = a->key,
		.location = site > 0 ? sim_site_name(t, (unsigned)site) : NULL,
		.autostart = true,
		.ctimanagers_n = a->ctimanagers_n,
	};
	char path[SIM_APP_PATH], whole[SIM_APP_PATH], *text = NULL;
	int rc;

	memcpy((void *)row.ctimanagers, (const void *)a->ctimanagers,
	       a->ctimanagers_n * sizeof(*a->ctimanagers));
	if (a->config && sim_app_config_is_path(a->config)) {
		row.config_text = text = sim_app_file_find(a->config, path, &err);
		if (!text)
			return db_error_set(e, DB_EINPUT, "application %s: %.400s", a->name,
					    err.text);
		if (sim_place_absolute(whole, sizeof(whole), path))
			row.config = whole;
	}
	rc = db_add_application(db, &row, e);
	free(text);
	return rc;
}

static void fill_apps(const struct sim_topology *t, struct db *db, struct db_error *e,
		      struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->apps_n; i++)
		if (topology_enter(m, "apps", t->apps[i].name, 0) &&
		    fill_app(t, &t->apps[i], db, e))
			topology_refused(m, NULL, e);
}

static const enum db_service services[] = {
	[PARAM_CALLMANAGER] = DB_SERVICE_CALLMANAGER, [PARAM_CTIMANAGER] = DB_SERVICE_CTIMANAGER,
	[PARAM_WEBDIALER] = DB_SERVICE_WEBDIALER,     [PARAM_ENTERPRISE] = DB_SERVICE_ENTERPRISE,
	[PARAM_JTAPI_INI] = DB_SERVICE_ENTERPRISE,    [PARAM_MOBILITY] = DB_SERVICE_MOBILITY,
};

void sim_topology_apply(struct sim_topology *topology, const struct sim_parameter *parameter)
{
	if (param_by_name(NULL, parameter->name) == PARAM_AUTO_RESTART)
		topology->auto_restart = param_bool(parameter->value) == 1;
}

int sim_parameter_store(struct db *db, const struct sim_parameter *parameter, struct db_error *e)
{
	const struct param_def *def = param_def(param_by_name(NULL, parameter->name));

	return db_set_parameter(db, services[def->service], def->name, parameter->value, NULL, e);
}

static int fill_flag(struct db *db, enum param_id id, bool on, struct db_error *e)
{
	return on ? sim_parameter_store(db, &(struct sim_parameter){ param_def(id)->name, "True" },
					e)
		  : 0;
}

static void fill_parameters(const struct sim_topology *t, struct db *db, struct db_error *e,
			    struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->parameters_n; i++)
		if (topology_enter(m, "parameters", t->parameters[i].name, 0) &&
		    sim_parameter_store(db, &t->parameters[i], e) < 0)
			topology_refused(m, NULL, e);
	if (topology_enter(m, NULL, NULL, 0) &&
	    fill_flag(db, PARAM_AUTO_RESTART, t->auto_restart, e) < 0)
		topology_refused(m, NULL, e);
}

/* Each write has its own savepoint, so the transaction continues after a refusal. */
static void fill_entries(const struct sim_topology *t, struct db *db, struct sim_progress *bulk,
			 struct db_error *e, struct topology_mistakes *m)
{
	fill_nodes(t, db, e, m);
	fill_dial_plan(t, db, e, m);
	fill_devices(t, db, bulk, e, m);
	fill_users(t, db, bulk, e, m);
	topology_fill_digest_users(t, db, e, m);
	topology_fill_records(t, TOPOLOGY_AFTER_DEVICES, db, e, m);
	fill_controlled_profiles(t, db, e, m);
	fill_sites(t, db, e, m);
	fill_apps(t, db, e, m);
	fill_parameters(t, db, e, m);
}

void topology_try_fill(const struct sim_topology *t, struct topology_mistakes *m)
{
	struct db_error e = { 0 };
	struct db *db;

	if (db_memory(&db, &e) < 0)
		return;
	if (db_begin(db, &e) == 0)
		fill_entries(t, db, NULL, &e, m);
	db_rollback(db);
	db_recycle(&db);
}

static int index_sites(const struct sim_topology *t, struct db *db, bool on, struct db_error *e)
{
	const size_t n = t->sites_n + t->route_groups_n + t->sip_trunks_n;

	return n > DB_MANY_SITES ? db_index_sites(db, on, e) : 0;
}

/* bulk is set during a bulk load. Without undo, a failed write stays half done. */
static int fill(const struct sim_topology *t, struct db *db, struct sim_progress *bulk, bool undo,
		struct sim_error *err)
{
	struct topology_mistakes m = { .path = t->path, .source = t->source, .first_only = !undo };
	struct db_error e = { 0 };

	if (db_begin(db, &e) < 0)
		return broken(t, &e, err);
	if (index_sites(t, db, true, &e) == 0)
		fill_entries(t, db, bulk, &e, &m);
	if (topology_mistakes_end(&m, err) < 0) {
		db_rollback(db);
		return sim_storage_failed(&e) ? broken(t, &e, err) : -1;
	}
	if (index_sites(t, db, false, &e) < 0) {
		db_rollback(db);
		return broken(t, &e, err);
	}
	if (db_commit(db, &e) < 0 || db_forget_changes(db, &e) < 0)
		return broken(t, &e, err);
	return 0;
}

int sim_topology_fill(const struct sim_topology *topology, struct db *db, struct sim_error *err)
{
	return fill(topology, db, NULL, true, err);
}

/* Faster, but a failed write stays half done, which could change its error message. */
static bool fill_without_journal(const struct sim_topology *t, uint64_t seed, struct db **db)
{
	struct sim_error ignored;

	if (db_memory(db, NULL) < 0)
		return false;
	db_seed(*db, seed);
	db_journal(*db, false);
	if (fill(t, *db, NULL, false, &ignored) < 0) {
		db_close(db);
		return false;
	}
	db_journal(*db, true);
	return true;
}

int sim_topology_scratch(const struct sim_topology *t, uint64_t seed, struct db **db,
			 struct sim_error *err)
{
	struct db_error e = { 0 };

	if (!t->from_database && fill_without_journal(t, seed, db))
		return 0;
	if ((t->from_database ? db_open_scratch(db, t->path, &e) : db_memory(db, &e)) < 0)
		return sim_fail(err, t->from_database ? SIM_USAGE : SIM_UNKNOWN, "%s", e.text);
	db_seed(*db, seed);
	return t->from_database ? 0 : sim_topology_fill(t, *db, err);
}

bool sim_topology_is_large(const struct sim_topology *topology)
{
	return topology->devices_n + topology->users_n > SIM_TOPOLOGY_LARGE;
}

bool sim_topology_bulk_load(const struct sim_topology *topology, const char *path,
			    struct sim_progress *progress)
{
	struct db_error e = { 0 };
	struct sim_error err;
	struct db *db;
	bool loaded;

	if (db_create(&db, path, &e) < 0)
		return false;
	loaded = db_load_begin(db, false, &e) == 0 &&
		 fill(topology, db, progress, false, &err) == 0 && db_load_end(db, &e) == 0;
	db_close(&db);
	if (!loaded)
		remove(path);
	return loaded;
}

int sim_topology_override(const struct sim_topology *topology, struct db *db,
			  const struct sim_parameter *parameter, struct sim_error *err)
{
	const struct param_def *def = param_def(param_by_name(NULL, parameter->name));
	struct db_error e = { 0 };
	int rc = sim_parameter_store(db, parameter, &e);

	for (size_t i = 0; i < topology->nodes_n && rc == 0; i++)
		if (*topology->nodes[i].name)
			rc = db_set_parameter(db, services[def->service], def->name, NULL,
					      topology->nodes[i].name, &e);
	return rc ? broken(topology, &e, err) : 0;
}
