/* Reads the configuration of an audit: pools, devices, limits, and the numbers to call. */
#include "sim/tools/audit/audit.h"

#include <sqlite3.h>
#include <stdarg.h>
#include <string.h>

#include "common/base/phone_model.h"
#include "sdl/database.h"
#include "sim/base/blank.h"
#include "sim/base/data.h"
#include "sim/base/fork.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/tools/audit/findings/finding.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/topology/nearest.h"
#include "sim/topology/topology_unused.h"

void *audit_alloc(struct audit *a, size_t n, size_t size)
{
	return sim_memory_alloc(a->memory, (n + 1) * size);
}

const char *audit_format(struct audit *a, const char *format, ...)
{
	const char *kept;
	char *text;
	va_list ap;

	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		abort();
	va_end(ap);
	kept = sim_memory_text(a->memory, text);
	free(text);
	return kept;
}

json_t *audit_json_scratch(struct audit *a, json_t *value)
{
	json_array_append_new(a->scratch, value);
	return value;
}

void *audit_grow(struct audit *a, void *array, size_t n, size_t size)
{
	void *more;

	if (n & (n - 1))
		return array;
	more = audit_alloc(a, 2 * n, size);
	return n ? memcpy(more, array, n * size) : more;
}

void audit_add_index(struct audit *a, struct audit_indexes *list, size_t index)
{
	if (list->n && list->of[list->n - 1] == index)
		return;
	list->of = audit_grow(a, list->of, list->n, sizeof(*list->of));
	list->of[list->n++] = (uint32_t)index;
}

const char **audit_query(struct audit *a, const char *sql, const char *parameter, size_t *rows)
{
	const char **cells = NULL;
	sqlite3_stmt *s;
	size_t n = 0;

	/* The database is in memory, and its schema has been verified. */
	if (sqlite3_prepare_v2(db_sqlite(a->db), sql, -1, &s, NULL) != SQLITE_OK)
		abort();
	if (parameter)
		sqlite3_bind_text(s, 1, parameter, -1, SQLITE_STATIC);
	for (*rows = 0; sqlite3_step(s) == SQLITE_ROW; ++*rows)
		for (int i = 0; i < sqlite3_column_count(s); i++) {
			const char *cell = (const char *)sqlite3_column_text(s, i);

			cells = (const char **)audit_grow(a, (void *)cells, n, sizeof(*cells));
			cells[n++] = sim_memory_text(a->memory, cell ? cell : "");
		}
	sqlite3_finalize(s);
	return cells;
}

/* ---- nodes --------------------------------------------------------------------------- */

uint32_t audit_callmanagers(const struct audit *a)
{
	uint32_t nodes = 0;

	for (size_t i = 0; i < a->topology->nodes_n; i++)
		nodes |= (uint32_t)a->topology->nodes[i].callmanager << (i + 1);
	return nodes;
}

uint32_t audit_ctimanagers(const struct audit *a)
{
	uint32_t nodes = 0;

	for (size_t i = 0; i < a->topology->nodes_n; i++)
		nodes |= (uint32_t)a->topology->nodes[i].ctimanager << (i + 1);
	return nodes;
}

uint32_t audit_members(const struct audit *a, const struct sim_group *group)
{
	uint32_t nodes = 0;

	for (size_t i = 0; i < group->nodes_n; i++)
		nodes |= 1u << sim_topology_node(a->topology, group->nodes[i]);
	return nodes;
}

/* Groups in an export list CallManager names, so those are accepted too. */
static int find_node(struct audit *a, const char *name)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT n.name FROM processnode n JOIN callmanager c "
		"ON c.fkprocessnode = n.pkid WHERE ?1 COLLATE NOCASE IN (n.name, c.name) "
		"ORDER BY n.name <> ?1",
		name, &n);

	return n ? sim_topology_node(a->topology, row[0]) : 0;
}

int audit_read_nodes(struct audit *a, const char *option, const char *list, uint8_t *nodes,
		     size_t max, struct sim_error *err)
{
	char *rest = memcpy(sim_memory_alloc(a->memory, strlen(list) + 1), list, strlen(list));
	size_t n = 0;

	for (char *name; (name = strsep(&rest, ","));) {
		struct sim_nearest near;
		int node;

		sim_blank_trim(name);
		if (!*name)
			continue;
		node = find_node(a, name);
		if (!node)
			return sim_fail(err, SIM_USAGE, "audit: --%s: there is no node '%.100s'%s",
					option, name, sim_nearest_node(&near, a->topology, name));
		if (memchr(nodes, node, n))
			return sim_fail(err, SIM_USAGE, "audit: --%s: %s is listed twice", option,
					name);
		if (n == max)
			return sim_fail(err, SIM_USAGE, "audit: --%s: list at most %zu nodes",
					option, max);
		nodes[n++] = (uint8_t)node;
	}
	if (!n)
		return sim_fail(err, SIM_USAGE, "audit: --%s: list at least one node", option);
	return (int)n;
}

const char *audit_find_equals(struct audit *a, const char *option)
{
	uint8_t nodes[SIM_TOPOLOGY_NODES];
	struct sim_error ignored;
	const char *equals = NULL, *list = option;

	while (strchr(list, '=') &&
	       audit_read_nodes(a, "", list, nodes, SIM_TOPOLOGY_NODES, &ignored) < 0) {
		equals = strchr(list, '=');
		list = equals + 1;
	}
	return equals;
}

static int read_limits(struct audit *a, struct sim_error *err)
{
	for (unsigned node = 1; node <= a->topology->nodes_n; node++) {
		struct db_error why = { 0 };
		struct param_set params;

		param_set_defaults(&params);
		if (sdl_database_params(a->db, (uint8_t)node, &params, &why) < 0)
			return sim_fail_db(err, "audit", &why);
		a->limits[node] = (struct audit_load){
			.registered = param_value(&params, PARAM_MAX_REGISTERED_DEVICES),
			.devices_open = param_value(&params, PARAM_MAX_DEVICES_PER_NODE),
			.connections = param_value(&params, PARAM_MAX_CTI_CONNECTIONS),
		};
		a->provider_limits[node] = param_value(&params, PARAM_MAX_DEVICES_PER_PROVIDER);
	}
	return 0;
}

/* ---- devices ------------------------------------------------------------------------- */

struct audit_device *audit_device(const struct audit *a, const char *name)
{
	struct audit_device *d;

	HASH_FIND_STR(a->by_name, name, d);
	return d;
}

static int by_pool_name(const void *left, const void *right)
{
	return strcmp(((const struct audit_pool *)left)->name,
		      ((const struct audit_pool *)right)->name);
}

static const char *exclusion(const struct sim_device *d)
{
	if (strlen(d->name) > CTI_DEVICE_MAX)
		return "the name is too long";
	if (d->kind == SIM_PHONE)
		return phone_model((uint32_t)d->model) ? NULL : "the model is not simulated";
	return d->cti_restricted ? "CTI control is not allowed" : NULL;
}

static void read_devices(struct audit *a)
{
	const struct sim_topology *t = a->topology;
	const char **names;
	size_t n;

	a->pools = audit_alloc(a, t->pools_n, sizeof(*a->pools));
	for (; a->pools_n < t->pools_n; a->pools_n++)
		a->pools[a->pools_n].name = t->pools[a->pools_n].name;
	qsort(a->pools, a->pools_n, sizeof(*a->pools), by_pool_name);
	if (t->devices_n)
		qsort(t->devices, t->devices_n, sizeof(*t->devices), sim_device_by_name);
	a->devices = audit_alloc(a, t->devices_n, sizeof(*a->devices));
	for (; a->devices_n < t->devices_n; a->devices_n++) {
		struct audit_device *d = &a->devices[a->devices_n];

		d->is = &t->devices[a->devices_n];
		d->pool = bsearch(&(struct audit_pool){ .name = d->is->pool }, a->pools, a->pools_n,
				  sizeof(*a->pools), by_pool_name);
		if (!d->pool->devices_n++)
			d->pool->group = sim_topology_group_of(t, d->is);
		audit_add_index(a, &a->all_devices, a->devices_n);
		d->excluded = exclusion(d->is);
		d->name = sim_json_text(d->is->name);
		HASH_ADD_KEYPTR(hh, a->by_name, d->is->name, strlen(d->is->name), d);
	}
	names = audit_query(a,
			    "SELECT name FROM device d WHERE NOT EXISTS "
			    "(SELECT 1 FROM devicenumplanmap WHERE fkdevice = d.pkid)",
			    NULL, &n);
	for (size_t i = 0; i < n; i++) {
		struct audit_device *d = audit_device(a, names[i]);

		if (d)
			d->excluded = "it has no line";
	}
}

/* ---- route points and pilots --------------------------------------------------------- */

/* Avoids numbers that are configured by themselves, which would be a closer match. */
static const char *number_to_dial(struct audit *a, const char *pattern)
{
	const char *number = NULL;
	size_t taken = 1;

	for (unsigned digit = 0; digit < 10 && taken; digit++) {
		number = audit_instance(a, pattern, digit);
		if (!strpbrk(pattern, "X!["))
			break;
		audit_query(a, "SELECT 1 FROM numplan WHERE dnorpattern IN (?1, '\\' || ?1)",
			    number, &taken);
	}
	return number;
}

static void read_numbers(struct audit *a)
{
	enum { DEVICE, PATTERN, PARTITION, CFA, CFNA, CFOF, VOICE_MAIL, EXTERNAL, COLUMNS };
	static const char sql[] =
		"SELECT d.name, n.dnorpattern, p.name, c.cfadestination, "
		"coalesce(nullif(n.cfnaintdestination, ''), n.cfnadestination), n.devicefailuredn, "
		"n.cfdfvoicemailenabled = 't' OR (coalesce(n.devicefailuredn, '') = '' AND "
		"'t' IN (n.cfnavoicemailenabled, n.cfnaintvoicemailenabled)), n.cfnadestination "
		"FROM device d JOIN devicenumplanmap m ON m.fkdevice = d.pkid "
		"JOIN numplan n ON n.pkid = m.fknumplan "
		"LEFT JOIN callforwarddynamic c ON c.fknumplan = n.pkid "
		"LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "
		"WHERE d.tkclass = 10 ORDER BY d.name, m.numplanindex";
	size_t rows;
	const char **row = audit_query(a, sql, NULL, &rows);

	a->numbers = audit_alloc(a, rows + a->topology->hunt_pilots_n, sizeof(*a->numbers));
	for (size_t i = 0; i < rows; i++, row += COLUMNS) {
		struct audit_device *d = audit_device(a, row[DEVICE]);

		if (d)
			a->numbers[a->numbers_n++] = (struct audit_number){
				.device = d,
				.pattern = row[PATTERN],
				.partition = row[PARTITION],
				.dial = number_to_dial(a, row[PATTERN]),
				.cfa = row[CFA],
				.cfna = row[CFNA],
				.cfof = row[CFOF],
				.voice_mail = *row[VOICE_MAIL] == '1',
				.cfna_external = row[EXTERNAL],
				.caller = audit_partition(a, row[PARTITION]),
			};
	}
}

static void read_pilots(struct audit *a)
{
	const struct sim_topology *t = a->topology;

	for (size_t i = 0; i < t->hunt_pilots_n; i++) {
		const struct db_hunt_pilot *p = &t->hunt_pilots[i];
		struct audit_number n = { .pattern = p->pattern,
					  .partition = p->partition ? p->partition : "",
					  .dial = number_to_dial(a, p->pattern) };

		for (size_t k = 0; p->hunt_list && k < t->hunt_lists_n; k++)
			if (!strcasecmp(t->hunt_lists[k].name, p->hunt_list))
				n.hunt_list = &t->hunt_lists[k];
		for (size_t k = 0; n.hunt_list && n.hunt_list->group && k < t->groups_n; k++)
			if (!strcmp(t->groups[k].name, n.hunt_list->group))
				n.group = &t->groups[k];
		if (!n.group || p->block)
			continue;
		n.caller = audit_partition(a, n.partition);
		a->numbers[a->numbers_n + a->pilots_n++] = n;
	}
}

/* ---- the whole ----------------------------------------------------------------------- */

static int read_source(struct audit *a, struct sim_error *err)
{
	if ((a->on_database ? sim_topology_read_only(&a->topology, a->source, err)
			    : sim_topology_load(&a->topology, a->source, err)) < 0)
		return -1;
	sim_topology_warn_retired(a->topology);
	if (sim_topology_scratch(a->topology, 0, &a->db, err) < 0)
		return -1;
	return a->on_database ? 0 : sim_topology_read_sites(a->topology, a->db, err);
}

static bool all_excluded(const struct audit *a)
{
	for (size_t i = 0; i < a->devices_n; i++)
		if (!a->devices[i].excluded)
			return false;
	return true;
}

int audit_read(struct audit *a, struct sim_error *err)
{
	a->memory = sim_memory_new();
	a->scratch = json_array();
	a->site_commands = audit_json_scratch(a, json_array());
	sim_progress_show(&a->progress, "Reading the configuration");
	if (read_source(a, err) < 0) {
		err->status = SIM_USAGE;
		return -1;
	}
	sim_output_protect(a->topology->path);
	read_devices(a);
	if (!a->devices_n)
		return sim_fail(err, SIM_USAGE,
				"audit: %s has no phones, CTI ports or route points; add or import "
				"them first",
				a->source);
	if (all_excluded(a))
		return sim_fail(err, SIM_USAGE,
				"audit: no device of %s can be simulated, so there is nothing to "
				"audit; correct %s (%s) or add other devices",
				a->source, a->devices[0].is->name, a->devices[0].excluded);
	audit_read_plan(a);
	read_numbers(a);
	read_pilots(a);
	audit_list_failures(a);
	return read_limits(a, err) < 0 ? -1 : audit_find_applications(a, err);
}

void audit_free(struct audit *a)
{
	audit_findings_free(a);
	json_decref(a->plan ? a->plan->index : NULL);
	json_decref(a->scratch);
	HASH_CLEAR(hh, a->ways_by_name);
	HASH_CLEAR(hh, a->by_name);
	for (size_t i = 0; i < a->devices_n; i++)
		json_decref(a->devices[i].name);
	if (a->shared)
		sim_shared_free(a->shared, a->shared_size);
	db_close(&a->db);
	sim_topology_destroy(&a->topology);
	sim_memory_free(&a->memory);
}
