/* A topology becomes the rows of a database. */
#include "sim/topology/topology_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/e164.h"
#include "common/base/param.h"
#include "common/base/phone_model.h"
#include "common/db/db_bulk.h"
#include "common/db/db_name.h"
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

/* The line of partition i, which earlier ones of the same name do not have. */
static int partition_line(const struct sim_topology *t, size_t i)
{
	const char *at = t->source ? strstr(t->source, "partitions") : NULL;
	const size_t n = strlen(t->partitions[i]);
	size_t namesakes = 0;
	int line = 1;

	for (size_t k = 0; k < i; k++)
		namesakes += !strcmp(t->partitions[k], t->partitions[i]);
	while (at && n && (at = strstr(at + 1, t->partitions[i])))
		if (strchr("\"'", at[-1]) && at[n] == at[-1] && namesakes-- == 0)
			break;
	if (!at)
		return t->source ? sim_data_line(t->source, NULL, "partitions") : 0;
	for (const char *c = t->source; c < at; c++)
		line += *c == '\n';
	return line;
}

/* Sets *line, and returns -1. */
static int failed_at(int *line, int at)
{
	*line = at;
	return -1;
}

static int fill_nodes(const struct sim_topology *t, struct db *db, struct db_error *e, int *line)
{
	for (size_t i = 0; i < t->nodes_n; i++) {
		enum db_service services[4];
		struct db_node_spec spec = { .name = t->nodes[i].name,
					     .node_id = (int)i + 1,
					     .services = services };

		if (t->nodes[i].callmanager)
			services[spec.n_services++] = DB_SERVICE_CALLMANAGER;
		if (t->nodes[i].ctimanager)
			services[spec.n_services++] = DB_SERVICE_CTIMANAGER;
		if (t->nodes[i].webdialer)
			services[spec.n_services++] = DB_SERVICE_WEBDIALER;
		if (t->nodes[i].management)
			services[spec.n_services++] = DB_SERVICE_MANAGEMENT;
		if (db_add_node(db, &spec, e) < 0)
			return -1;
	}
	for (size_t i = 0; i < t->groups_n; i++) {
		struct db_group_spec spec = { .name = t->groups[i].name,
					      .nodes = t->groups[i].nodes,
					      .n_nodes = t->groups[i].nodes_n };

		if (db_add_group(db, &spec, e) < 0)
			return -1;
	}
	for (size_t i = 0; i < t->pools_n; i++)
		if (db_add_device_pool(db, t->pools[i].name, t->pools[i].group, e) < 0)
			return -1;
	for (size_t i = 0; i < t->partitions_n; i++)
		if (db_add_partition(db, t->partitions[i], e) < 0)
			return failed_at(line, partition_line(t, i));
	return 0;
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

static int fill_dial_plan(const struct sim_topology *t, struct db *db, struct db_error *e,
			  int *line)
{
	for (size_t i = 0; i < t->spaces_n; i++)
		if (db_add_search_space(db, t->spaces[i].name, t->spaces[i].partitions,
					t->spaces[i].partitions_n, e) < 0)
			return failed_at(
				line, sim_data_line(t->source, "search_spaces", t->spaces[i].name));
	for (size_t i = 0; i < t->dial_rules_n; i++)
		if (fill_rules(&t->dial_rules[i], db, e) < 0)
			return -1;
	if (topology_fill_trunks(t, db, e, line) < 0)
		return -1;
	for (size_t i = 0, translations = 0; i < t->patterns_n; i++) {
		const struct sim_pattern *p = &t->patterns[i];
		const struct db_pattern_spec spec = {
			.pattern = p->pattern,
			.partition = p->partition,
			.usage = p->route ? DB_USAGE_ROUTE : DB_USAGE_TRANSLATION,
			.block = p->block,
			.urgent = p->urgent,
			.discard = p->discard,
			.prefix = p->prefix,
			.called_mask = p->called_mask,
			.calling_mask = p->calling_mask,
			.css = p->css,
			.route = p->trunk ? p->trunk : p->route_list,
		};

		translations += !p->route;
		if (db_add_pattern(db, &spec, e) < 0)
			return failed_at(
				line, p->route ? topology_entry_line(t->source, "route_patterns",
								     t->patterns + translations,
								     i - translations, sizeof(*p))
					       : topology_entry_line(t->source, "translations",
								     t->patterns, i, sizeof(*p)));
	}
	for (size_t i = 0; i < t->pickup_groups_n; i++)
		if (db_add_pickup_group(db, t->pickup_groups[i].name, t->pickup_groups[i].number,
					e) < 0)
			return failed_at(line, ENTRY_LINE(t, pickup_groups, i));
	for (size_t i = 0; i < t->park_numbers_n; i++) {
		const struct sim_park_number *p = &t->park_numbers[i];

		if (db_add_park_number(db, p->pattern, p->partition, p->node, e) < 0)
			return failed_at(line, ENTRY_LINE(t, park_numbers, i));
	}
	return 0;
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

static int fill_line(struct db *db, const struct sim_device *d, size_t i, struct db_error *e)
{
	const struct sim_line *line = &d->lines[i];
	char escaped[2 * DB_DN];
	struct db_line_spec spec = {
		.index = (int)i + 1,
		.dn = line->escaped && e164_other(escaped, sizeof(escaped), line->dn) ? escaped
										      : line->dn,
		.partition = line->partition,
		.display = line->display,
		.alerting_name = line->alerting_name,
		.max_calls = line->max_calls,
		.busy_trigger = line->busy_trigger,
		.cfa = line->cfa,
		.cfb = line->cfb,
		.cfb_int = line->cfb_int ? line->cfb_int : line->cfb,
		.cfna = line->cfna,
		.cfna_int = line->cfna_int ? line->cfna_int : line->cfna,
		.cfur = line->cfur,
		.cfur_int = line->cfur_int ? line->cfur_int : line->cfur,
		.cfof = line->cfof,
		.css = line->css,
		.cfa_css = line->cfa_css,
		.cfb_css = line->cfb_css,
		.cfna_css = line->cfna_css,
		.cfur_css = line->cfur_css,
		.cfof_css = line->cfof_css,
		.auto_answer = line->auto_answer,
		.cfna_duration_s = line->ring_s,
		.cti_restricted = line->cti_restricted,
	};

	if (db_add_line(db, d->name, &spec, e) < 0)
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

static int fill_devices(const struct sim_topology *t, struct db *db, struct sim_progress *bulk,
			struct db_error *e)
{
	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[i];
		struct db_device_spec spec = {
			.name = d->name,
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
		/* sim_topology_check has warned of a name that differs from another only in case. */
		if (add_device(&add, e) < 0 &&
		    (bulk || strcmp(e->key, "RH_DEVICE_CASE") != 0 ||
		     db_with_released_names(db, add_device, &add, e) < 0))
			return -1;
		for (size_t k = 0; k < d->lines_n; k++)
			if (fill_line(db, d, k, e) < 0)
				return -1;
		if (d->enbloc && db_set_enbloc(db, d->name, true, e) < 0)
			return -1;
	}
	return 0;
}

static int fill_users(const struct sim_topology *t, struct db *db, struct sim_progress *bulk,
		      struct db_error *e)
{
	for (size_t i = 0; i < t->users_n; i++) {
		const struct sim_user *u = &t->users[i];
		struct db_user_spec spec = { .userid = u->name,
					     .application = u->application,
					     .display_name = u->display,
					     .password = u->password,
					     .cost = DB_COST_MINIMAL };

		sim_progress_show(bulk, "Storing users: %zu of %zu", i, t->users_n);
		if (db_add_user(db, &spec, e) < 0)
			return -1;
		for (size_t k = 0; k < u->groups_n; k++)
			if (db_join_group(db, u->name, u->groups[k], e) < 0)
				return -1;
		for (size_t k = 0; k < u->devices_n; k++)
			if (db_associate(db, u->name, u->devices[k], e) < 0)
				return -1;
	}
	return 0;
}

static int fill_sites(const struct sim_topology *t, struct db *db, struct db_error *e)
{
	int rc = 0;

	for (size_t i = 0; i < t->sites_n && !rc; i++) {
		const struct sim_site *site = &t->sites[i];

		rc = db_declare_site(db, site->name, e);
		for (size_t k = 0; k < site->nodes_n && !rc; k++)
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
	}
	return rc;
}

static int fill_app(const struct sim_topology *t, const struct sim_application *a, struct db *db,
		    struct db_error *e)
{
	const struct sim_user *user = sim_topology_user(t, a->user);
	struct sim_error err;
	const int site = sim_site_for_app(t, a->name, NULL, &err);
	struct db_application row = {
		.name = a->name,
		.kind = a->kind,
		.user = a->user,
		.wrong_password = a->password && user && strcmp(a->password, user->password) != 0,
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

static int fill_apps(const struct sim_topology *t, struct db *db, struct db_error *e)
{
	int rc = 0;

	for (size_t i = 0; i < t->apps_n && !rc; i++)
		rc = fill_app(t, &t->apps[i], db, e);
	return rc;
}

static const enum db_service services[] = {
	[PARAM_CALLMANAGER] = DB_SERVICE_CALLMANAGER, [PARAM_CTIMANAGER] = DB_SERVICE_CTIMANAGER,
	[PARAM_WEBDIALER] = DB_SERVICE_WEBDIALER,     [PARAM_ENTERPRISE] = DB_SERVICE_ENTERPRISE,
	[PARAM_JTAPI_INI] = DB_SERVICE_ENTERPRISE,
};

void sim_topology_apply(struct sim_topology *topology, const struct sim_parameter *parameter)
{
	const enum param_id id = param_by_name(NULL, parameter->name);
	struct param_set set;
	char unread[200];

	if (id != PARAM_REALISTIC_MODE && id != PARAM_AUTO_RESTART)
		return;
	param_set_defaults(&set);
	param_set_parse(&set, id, parameter->value, unread, sizeof(unread));
	*(id == PARAM_REALISTIC_MODE ? &topology->realistic : &topology->auto_restart) =
		param_value(&set, id) != 0;
}

static int fill_flag(struct db *db, enum param_id id, bool on, struct db_error *e)
{
	return on ? db_set_parameter(db, DB_SERVICE_ENTERPRISE, param_def(id)->name, "True", NULL,
				     e)
		  : 0;
}

static int fill_parameters(const struct sim_topology *t, struct db *db, struct db_error *e)
{
	for (size_t i = 0; i < t->parameters_n; i++) {
		const struct sim_parameter *p = &t->parameters[i];
		const struct param_def *def = param_def(param_by_name(NULL, p->name));

		if (db_set_parameter(db, services[def->service], def->name, p->value, NULL, e) < 0)
			return -1;
	}
	if (fill_flag(db, PARAM_REALISTIC_MODE, t->realistic, e) < 0)
		return -1;
	return fill_flag(db, PARAM_AUTO_RESTART, t->auto_restart, e);
}

/* bulk is set during a bulk load, which cannot continue after a failed write. */
static int fill(const struct sim_topology *topology, struct db *db, struct sim_progress *bulk,
		struct sim_error *err)
{
	struct db_error e = { 0 };
	int line = 0;

	if (db_begin(db, &e) < 0)
		return broken(topology, &e, err);
	if (fill_nodes(topology, db, &e, &line) < 0 ||
	    fill_dial_plan(topology, db, &e, &line) < 0 ||
	    fill_devices(topology, db, bulk, &e) < 0 || fill_users(topology, db, bulk, &e) < 0 ||
	    topology_fill_digest_users(topology, db, &e) < 0 ||
	    topology_fill_records(topology, TOPOLOGY_AFTER_DEVICES, db, &e, &line) < 0 ||
	    fill_sites(topology, db, &e) < 0 || fill_apps(topology, db, &e) < 0 ||
	    fill_parameters(topology, db, &e) < 0) {
		db_rollback(db);
		if (line)
			return sim_fail(err, SIM_USAGE, "%s:%d: %s", topology->path, line, e.text);
		return broken(topology, &e, err);
	}
	if (db_commit(db, &e) < 0 || db_forget_changes(db, &e) < 0)
		return broken(topology, &e, err);
	return 0;
}

int sim_topology_fill(const struct sim_topology *topology, struct db *db, struct sim_error *err)
{
	return fill(topology, db, NULL, err);
}

/* Faster, but a failed write stays half done, which could change its error message. */
static bool fill_without_journal(const struct sim_topology *t, uint64_t seed, struct db **db)
{
	struct sim_error ignored;

	if (db_memory(db, NULL) < 0)
		return false;
	db_seed(*db, seed);
	db_journal(*db, false);
	if (sim_topology_fill(t, *db, &ignored) < 0) {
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
	loaded = db_load_begin(db, false, &e) == 0 && fill(topology, db, progress, &err) == 0 &&
		 db_load_end(db, &e) == 0;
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
	int rc =
		db_set_parameter(db, services[def->service], def->name, parameter->value, NULL, &e);

	for (size_t i = 0; i < topology->nodes_n && rc == 0; i++)
		if (*topology->nodes[i].name)
			rc = db_set_parameter(db, services[def->service], def->name, NULL,
					      topology->nodes[i].name, &e);
	return rc ? broken(topology, &e, err) : 0;
}
