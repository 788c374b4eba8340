/* The topology of a database: what rehome up --database starts is what administrators left there. */
#include "sim/topology/topology_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/phone_model.h"
#include "common/base/shell_text.h"
#include "common/db/db_bulk.h"
#include "common/db/db_site.h"
#include "common/db/db_snapshot.h"
#include "sim/topology/topology_list.h"
#include "sim/topology/topology_record.h"
#include "sim/topology/topology_sip.h"
#include "sim/topology/topology_unused.h"

static const char *kept(struct sim_reading *r, const char *text)
{
	return sim_topology_text(r->t, text);
}

/* SIM_UNKNOWN tells a running cluster to try again. */
int sim_reading_failed(struct sim_reading *r, const struct db_error *e)
{
	return sim_fail(r->err, e->code == DB_ELOCKED ? SIM_UNKNOWN : SIM_USAGE, "%s: %s",
			r->t->path, e->text);
}

/* ---- nodes and groups ---------------------------------------------------------------- */

/* A number that no node has is a gap: it has no name, and runs nothing. */
int sim_reading_nodes(struct sim_reading *r)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	int n = db_nodes(r->db, nodes, &e);
	size_t last = r->t->nodes_n;

	if (n < 0)
		return sim_reading_failed(r, &e);
	for (int i = 0; i < n; i++)
		if ((size_t)nodes[i].node_id > last)
			last = (size_t)nodes[i].node_id;
	r->t->nodes = sim_topology_alloc(r->t, (last + 1) * sizeof(*r->t->nodes));
	r->t->nodes_n = last;
	for (size_t i = 0; i < last; i++)
		r->t->nodes[i].name = "";
	for (int i = 0; i < n; i++)
		r->t->nodes[nodes[i].node_id - 1] = (struct sim_node){
			.name = kept(r, nodes[i].name),
			.callmanager = nodes[i].services & (1u << DB_SERVICE_CALLMANAGER),
			.ctimanager = nodes[i].services & (1u << DB_SERVICE_CTIMANAGER),
			.webdialer = nodes[i].services & (1u << DB_SERVICE_WEBDIALER),
			.management = nodes[i].services & (1u << DB_SERVICE_MANAGEMENT),
		};
	return n;
}

static int count_group(void *arg, const struct db_group *g)
{
	(void)g;
	++*(size_t *)arg;
	return 0;
}

static int read_group(void *arg, const struct db_group *g)
{
	struct sim_reading *r = arg;
	struct sim_group *to = &r->t->groups[r->t->groups_n++];

	to->name = kept(r, g->name);
	for (int i = 0; i < g->n_members; i++)
		if ((size_t)g->members[i] <= r->t->nodes_n)
			to->nodes[to->nodes_n++] = r->t->nodes[g->members[i] - 1].name;
	return 0;
}

int sim_reading_groups(struct sim_reading *r)
{
	struct db_error e = { 0 };
	size_t n = 0;

	if (db_each_group(r->db, count_group, &n, &e))
		return sim_reading_failed(r, &e);
	r->t->groups_n = 0;
	r->t->groups = sim_topology_alloc(r->t, (n + 1) * sizeof(*r->t->groups));
	return db_each_group(r->db, read_group, r, &e) ? sim_reading_failed(r, &e) : 0;
}

/* ---- devices ------------------------------------------------------------------------- */

const char *sim_reading_pool(struct sim_reading *r, const char *name)
{
	const struct sim_pool *pool = sim_topology_pool(r->t, name);

	return pool ? pool->name : kept(r, name);
}

void sim_reading_line(struct sim_reading *r, const char *dn, struct sim_device *to)
{
	struct sim_line *line = sim_topology_alloc(r->t, sizeof(*line));

	line->dn = kept(r, dn);
	to->lines = line;
	to->lines_n = 1;
}

bool sim_reading_device(struct sim_reading *r, const struct db_device *d, struct sim_device *to)
{
	if (d->device_class != DB_CLASS_PHONE && d->device_class != DB_CLASS_ROUTE_POINT &&
	    !(d->device_class == DB_CLASS_VOICE_MAIL && d->model == PHONE_MODEL_VOICE_MAIL))
		return false;
	*to = (struct sim_device){
		.name = kept(r, d->name),
		.kind = d->device_class == DB_CLASS_ROUTE_POINT ? SIM_ROUTE_POINT
			: d->model == DB_MODEL_CTI_PORT		? SIM_PORT
								: SIM_PHONE,
		.model = d->model,
		.sip = d->protocol == DB_PROTOCOL_SIP,
		.udp = d->transport == DB_TRANSPORT_UDP,
		.encrypted = d->transport == DB_TRANSPORT_TLS,
		.enbloc = d->enbloc,
		.extension_mobility = d->extension_mobility,
		.cti_restricted = !d->allow_cti,
		.pool = sim_reading_pool(r, d->device_pool),
		.outside = *d->outside_user,
		.digest_user = *d->outside_user ? kept(r, d->outside_user) : NULL,
	};
	sim_reading_line(r, d->n_lines ? d->lines[0].dn : "-", to);
	return true;
}

struct sim_device *sim_reading_room(struct sim_reading *r)
{
	struct sim_topology *t = r->t;

	if (t->devices_n == r->room) {
		r->room = r->room ? r->room * 2 : 256;
		t->devices = checked_realloc(t->devices, r->room * sizeof(*t->devices));
	}
	return &t->devices[t->devices_n];
}

static int read_device(void *arg, const struct db_device *d)
{
	struct sim_reading *r = arg;

	if (sim_reading_device(r, d, sim_reading_room(r)))
		r->t->devices_n++;
	return 0;
}

int sim_reading_trunks(struct sim_reading *r)
{
	struct db_error e = { 0 };

	return topology_load_trunks(r->t, r->db, &e) ? sim_reading_failed(r, &e) : 0;
}

/* ---- users and parameters ------------------------------------------------------------ */

struct names {
	struct sim_reading *r;
	const char **names;
	size_t n;
};

static int keep_name(void *arg, const char *name)
{
	struct names *names = arg;

	names->names = checked_realloc(names->names, (names->n + 1) * sizeof(*names->names));
	names->names[names->n++] = kept(names->r, name);
	return 0;
}

/* Their passwords are known to nobody but themselves. Those that are known stay as they are. */
int sim_reading_users(struct sim_reading *r)
{
	struct names names = { .r = r };
	struct db_error e = { 0 };
	int rc = db_each_name(r->db, DB_KIND_USER, keep_name, &names, &e);
	struct sim_topology *t = r->t;
	struct sim_user *users =
		sim_topology_alloc(t, (t->users_n + names.n + 1) * sizeof(*t->users));
	size_t n = t->users_n;

	if (n)
		memcpy(users, t->users, n * sizeof(*users));
	for (size_t i = 0; i < names.n; i++)
		if (!sim_topology_user(t, names.names[i]))
			users[n++].name = names.names[i];
	t->users = users;
	t->users_n = n;
	free(names.names);
	return rc ? sim_reading_failed(r, &e) : 0;
}

static int read_app(void *arg, const struct db_application *a)
{
	struct sim_topology *t = arg;
	const char *names[DB_APPLICATION_NODES];

	if (!a->autostart)
		return 0;
	memcpy((void *)names, (const void *)a->ctimanagers, sizeof(names));
	t->apps = topology_grown(t, t->apps, t->apps_n, sizeof(*t->apps));
	t->apps[t->apps_n++] = (struct sim_application){
		.name = topology_kept(t, a->name),
		.kind = topology_kept(t, a->kind),
		.user = topology_kept(t, a->user ? a->user : a->name),
		.password = a->wrong_password ? "not the user's password" : NULL,
		.ctimanagers = topology_kept_list(t, names, a->ctimanagers_n),
		.ctimanagers_n = a->ctimanagers_n,
		.config = topology_kept(t, a->config),
		.config_text = topology_kept(t, a->config_text),
		.clock = topology_kept(t, a->clock),
		.key = topology_kept(t, a->key),
		.gate = t->gate,
	};
	return 0;
}

int sim_reading_apps(struct sim_reading *r)
{
	struct db_error e = { 0 };

	r->t->apps = NULL;
	r->t->apps_n = 0;
	return db_each_application(r->db, read_app, r->t, &e) ? sim_reading_failed(r, &e) : 0;
}

static int read_parameter(void *arg, const struct db_parameter *p)
{
	struct sim_reading *r = arg;
	struct sim_topology *t = r->t;
	struct sim_parameter *more;

	if (p->node_id || !p->value)
		return 0;
	more = sim_topology_alloc(t, (t->parameters_n + 1) * sizeof(*more));
	if (t->parameters_n)
		memcpy(more, t->parameters, t->parameters_n * sizeof(*more));
	more[t->parameters_n++] =
		(struct sim_parameter){ .name = kept(r, p->name), .value = kept(r, p->value) };
	t->parameters = more;
	return 0;
}

static int read_file(struct sim_topology **topology, const char *path, enum db_mode mode,
		     struct sim_error *err)
{
	struct sim_reading r = { .err = err };
	struct db_error e = { 0 }, damage = { 0 };
	struct sim_gate *gate;
	bool damaged;
	char folder[PATH_MAX];
	int result = 0;

	*topology = NULL;
	if (mode == DB_READ_ONLY ? db_open_snapshot(&r.db, path, &e)
				 : db_open(&r.db, path, mode, &e))
		return sim_fail_db(err, NULL, &e);
	/* `rehome up` relies on this check. It comes first because it makes the reads faster. */
	damaged = mode == DB_READ_WRITE && db_check_pages(r.db, &damage);
	db_map(r.db, true);
	r.t = sim_topology_new();
	r.t->path = kept(&r, path);
	r.t->name = r.t->path;
	r.t->from_database = true;
	r.t->gate = gate = sim_topology_alloc(r.t, sizeof(*gate));
	gate->folder = kept(&r, sim_gate_folder(folder, path));
	result = sim_reading_nodes(&r);
	if (result == 0)
		result = sim_fail(
			err, SIM_USAGE,
			"%s has no node; 'rehome admin --database %s add node NAME' adds one", path,
			SHELL_WORD(path));
	if (result >= 0)
		result = sim_reading_groups(&r);
	if (result == 0)
		result = sim_reading_pools(&r, true);
	if (result == 0 && db_each_device(r.db, read_device, &r, &e))
		result = sim_reading_failed(&r, &e);
	if (result == 0)
		result = sim_reading_apps(&r);
	if (result == 0)
		result = sim_reading_users(&r);
	if (result == 0 && topology_load_records(r.t, TOPOLOGY_AFTER_DEVICES, r.db, &e))
		result = sim_reading_failed(&r, &e);
	if (result == 0)
		result = sim_reading_trunks(&r);
	if (result == 0 && db_each_parameter(r.db, read_parameter, &r, &e))
		result = sim_reading_failed(&r, &e);
	if (result == 0 && damaged)
		result = sim_fail_db(err, path, &damage);
	sim_topology_drop_retired(r.t);
	for (size_t i = 0; i < r.t->parameters_n; i++)
		sim_topology_apply(r.t, &r.t->parameters[i]);
	db_close(&r.db);
	if (result < 0)
		sim_topology_destroy(&r.t);
	*topology = r.t;
	return result;
}

int sim_topology_read(struct sim_topology **topology, const char *path, struct sim_error *err)
{
	return read_file(topology, path, DB_READ_WRITE, err);
}

int sim_topology_read_only(struct sim_topology **topology, const char *path, struct sim_error *err)
{
	return read_file(topology, path, DB_READ_ONLY, err);
}
