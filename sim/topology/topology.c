#include "sim/topology/topology_private.h"

#include <dirent.h>
#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/data.h"
#include "sim/base/nearest.h"
#include "sim/base/output.h"
#include "sim/base/places.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_field.h"
#include "sim/topology/topology_sip.h"
#include "sim/topology/topology_unused.h"

struct sim_topology *sim_topology_new(void)
{
	struct sim_topology *t = checked_calloc(1, sizeof(*t));

	t->memory = sim_memory_new();
	return t;
}

void *sim_topology_alloc(struct sim_topology *topology, size_t size)
{
	return sim_memory_alloc(topology->memory, size);
}

const char *sim_topology_text(struct sim_topology *topology, const char *text)
{
	return sim_memory_text(topology->memory, text);
}

void sim_topology_destroy(struct sim_topology **topology)
{
	struct sim_topology *t = *topology;

	if (!t)
		return;
	sim_memory_free(&t->memory);
	free(t->devices);
	free(t);
	*topology = NULL;
}

/* ---- where the file is --------------------------------------------------------------- */

static bool find(char *path, size_t size, const char *name)
{
	char below[PATH_MAX], installed[PATH_MAX];

	if (strchr(name, '/') || (strlen(name) > 4 && !strcmp(name + strlen(name) - 4, ".lua"))) {
		snprintf(path, size, "%s", name);
		return true;
	}
	snprintf(below, sizeof(below), "sim/topologies/%s.lua", name);
	snprintf(installed, sizeof(installed), "topologies/%s.lua", name);
	return sim_place(path, size, below, installed);
}

static const char *base_name(struct sim_topology *t, const char *path)
{
	const char *slash = strrchr(path, '/');
	size_t n;
	char *name;

	path = slash ? slash + 1 : path;
	n = strlen(path);
	if (n > 4 && !strcmp(path + n - 4, ".lua"))
		n -= 4;
	name = sim_topology_alloc(t, n + 1);
	return memcpy(name, path, n);
}

void topology_each_shipped(void (*visit)(void *arg, const char *name), void *arg)
{
	char folder[PATH_MAX];
	struct dirent **files = NULL;
	int n = 0;

	if (sim_place(folder, sizeof(folder), "sim/topologies", "topologies"))
		n = scandir(folder, &files, NULL, alphasort);
	for (int i = 0; i < n; i++) {
		char *dot = strrchr(files[i]->d_name, '.');

		if (dot && !strcmp(dot, ".lua")) {
			*dot = '\0';
			visit(arg, files[i]->d_name);
		}
		free(files[i]);
	}
	free(files);
}

static void try_name(void *near, const char *name)
{
	sim_nearest_try(near, name);
}

static int no_topology(const char *name, struct sim_error *err)
{
	static const char *const endings[] = { "db", "lua" };
	struct sim_nearest near;
	char file[PATH_MAX];

	for (size_t i = 0; i < 2; i++) {
		snprintf(file, sizeof(file), "%s.%s", name, endings[i]);
		if (access(file, F_OK) == 0)
			return sim_fail(err, SIM_USAGE,
					"there is no topology '%s'; did you mean the file %s?",
					name, file);
	}
	sim_nearest_begin(&near, name);
	topology_each_shipped(try_name, &near);
	return sim_fail(
		err, SIM_USAGE,
		"there is no topology '%s' (a file name must end in .lua or contain a slash)%s",
		name, sim_nearest_says(&near));
}

bool sim_topology_names_export(const char *path)
{
	static const char *const endings[] = { ".tar", ".tgz", ".gz", ".zip", ".csv" };
	const char *dot = strrchr(path, '.');
	char inside[PATH_MAX];
	struct stat file;
	glob_t files = { 0 };
	bool found;

	if (stat(path, &file) < 0)
		return false;
	for (size_t i = 0; dot && i < sizeof(endings) / sizeof(endings[0]); i++)
		if (!strcasecmp(dot, endings[i]))
			return true;
	if (!S_ISDIR(file.st_mode))
		return false;
	snprintf(inside, sizeof(inside), "%s/*.[cC][sS][vV]", path);
	found = glob(inside, 0, NULL, &files) == 0;
	globfree(&files);
	return found;
}

int sim_topology_load(struct sim_topology **topology, const char *name, struct sim_error *err)
{
	char path[PATH_MAX];
	char *text;
	bool found;
	int result;

	*topology = NULL;
	found = find(path, sizeof(path), name);
	if (sim_topology_names_export(found ? path : name))
		return sim_fail(err, SIM_USAGE,
				"%s is not a topology or a database; if it is a CUCM export, first "
				"run 'rehome import' with --database FILE",
				name);
	if (!found)
		return no_topology(name, err);
	text = sim_data_file(path, "topology", err);
	if (!text)
		return -1;
	result = topology_parse(topology, path, text, true, err);
	free(text);
	if (result == 0) {
		(*topology)->path = sim_topology_text(*topology, path);
		(*topology)->name = base_name(*topology, path);
	}
	return result;
}

bool sim_topology_names_database(const char *name)
{
	const char *dot = strrchr(name, '.');

	if (dot && !strcasecmp(dot, ".db"))
		return sim_is_database(name) || !strchr(name, '/') || access(name, F_OK) != 0;
	return sim_is_database(name);
}

int sim_topology_open(struct sim_topology **topology, const char *name, struct sim_error *err)
{
	if (!sim_topology_names_database(name))
		return sim_topology_load(topology, name, err);
	sim_output_protect(name);
	if (sim_topology_read_only(topology, name, err) < 0)
		return -1;
	sim_topology_warn_retired(*topology);
	return 0;
}

/* ---- the usual cluster of n nodes ---------------------------------------------------- */

int sim_topology_generate(struct sim_topology **topology, int nodes, struct sim_error *err)
{
	char *text = NULL;
	size_t size = 0;
	FILE *f;
	int result;

	*topology = NULL;
	if (nodes < 1 || nodes > SIM_TOPOLOGY_NODES)
		return sim_fail(err, SIM_USAGE, "--nodes %d: a cluster has 1 to %d nodes", nodes,
				SIM_TOPOLOGY_NODES);
	f = checked_memstream(&text, &size);
	fprintf(f, "return {\n\tnodes = {");
	for (int i = 1; i <= nodes; i++)
		fprintf(f, "%s \"ccm%d\"", i > 1 ? "," : "", i);
	fprintf(f, " },\n\tgroups = { devices = { \"ccm1\"%s } },\n",
		nodes > 1 ? ", \"ccm2\"" : "");
	fputs("\tpools = { devices = \"devices\" },\n"
	      "\tphones = { { \"SEP000000000001\", count = 8, dn = \"1001\" } },\n"
	      "\troute_points = { { \"CTIRP_5000\", dn = \"5000\", cfna = \"1007\", cfof = "
	      "\"1008\", ring = 90 } "
	      "},\n"
	      "\tports = { { \"CTIP_6001\", count = 4, dn = \"6001\" } },\n"
	      "\tusers = { ivr = { application = true, password = \"ivr\",\n"
	      "\t\tgroups = { \"Standard CTI Enabled\" },\n"
	      "\t\tdevices = { \"CTIRP_5000\", \"CTIP_6001\", \"CTIP_6002\", \"CTIP_6003\",\n"
	      "\t\t\t\"CTIP_6004\", \"SEP000000000001\" } } },\n}\n",
	      f);
	fclose(f);
	result = sim_topology_parse(topology, "generated topology", text, err);
	free(text);
	return result;
}

/* ---- what will be ---------------------------------------------------------------------- */

static void expect_node(struct sim_topology *t, const char *name)
{
	struct sim_node *nodes = sim_topology_alloc(t, (t->nodes_n + 1) * sizeof(*nodes));

	memcpy(nodes, t->nodes, t->nodes_n * sizeof(*nodes));
	nodes[t->nodes_n++].name = sim_topology_text(t, name);
	t->nodes = nodes;
}

/* Whether it will have SRST depends on its pools, so every site may get a router. */
static void expect_site(struct sim_topology *t, const char *name)
{
	struct sim_site *sites = sim_topology_alloc(t, (t->sites_n + 1) * sizeof(*sites));
	static struct sim_site_pool any = { .name = "", .srst = "" };

	for (size_t i = 0; i < t->sites_n; i++)
		sites[i] = t->sites[i];
	t->sites = sites;
	if (name) {
		name = sim_topology_text(t, name);
		sites[t->sites_n++] = (struct sim_site){ .name = name, .id = name };
	}
	for (size_t i = 0; i < t->sites_n; i++)
		if (!sites[i].router) {
			sites[i].pools = &any;
			sites[i].pools_n = 1;
		}
	sim_sites_assign_routers(t);
}

static void expect_application(struct sim_topology *t, const char *name)
{
	struct sim_application *apps = sim_topology_alloc(t, (t->apps_n + 1) * sizeof(*apps));

	for (size_t i = 0; i < t->apps_n; i++)
		apps[i] = t->apps[i];
	apps[t->apps_n++].name = sim_topology_text(t, name);
	t->apps = apps;
}

void sim_topology_expect(struct sim_topology *topology, const char *kind, const char *name)
{
	static const char *const kinds[] = { "phone", "port", "routepoint" };
	struct sim_topology *t = topology;

	if (!strcmp(kind, "location") || !strcmp(kind, "srst") || !strcmp(kind, "devicepool"))
		expect_site(t, strcmp(kind, "devicepool") ? name : NULL);
	if (!name)
		return;
	if (!strcmp(kind, "application"))
		expect_application(t, name);
	if (!strcmp(kind, "node") && !sim_topology_node(t, name))
		expect_node(t, name);
	if (!strcmp(kind, "siptrunk") || !strcmp(kind, "gateway"))
		topology_expect_trunk(t, name);
	if (!strcmp(kind, "voicemailport"))
		kind = "phone";
	for (int i = 0; i < 3; i++) {
		if (strcmp(kinds[i], kind) != 0)
			continue;
		t->devices = checked_realloc(t->devices, (t->devices_n + 1) * sizeof(*t->devices));
		t->devices[t->devices_n++] =
			(struct sim_device){ .name = sim_topology_text(t, name),
					     .kind = (enum sim_kind)i };
	}
}

/* ---- looks --------------------------------------------------------------------------- */

int sim_topology_node(const struct sim_topology *topology, const char *name)
{
	for (size_t i = 0; i < topology->nodes_n; i++)
		if (*name && !strcmp(topology->nodes[i].name, name))
			return (int)i + 1;
	return 0;
}

const struct sim_device *sim_topology_device(const struct sim_topology *topology, const char *name)
{
	/* Scenarios go through thousands of devices one after the other, so each search begins where the last
	 * one has ended. */
	static _Atomic size_t ended;
	size_t n = topology->devices_n;
	size_t from = n ? ended % n : 0;

	for (size_t i = 0; i < n; i++) {
		size_t at = from + i < n ? from + i : from + i - n;

		if (!strcmp(topology->devices[at].name, name)) {
			ended = at;
			return &topology->devices[at];
		}
	}
	return NULL;
}

const struct sim_device *sim_topology_find_device(const struct sim_topology *t, const char *name)
{
	const struct sim_device *found = sim_topology_device(t, name);

	if (found || !name[strspn(name, "0123456789*#+")])
		return found;
	for (size_t i = 0; i < t->devices_n; i++)
		if (!strcasecmp(t->devices[i].name, name) &&
		    (!found || strcmp(t->devices[i].name, found->name) < 0))
			found = &t->devices[i];
	return found;
}

bool sim_topology_respell(const struct sim_topology *topology, char *name)
{
	const struct sim_device *d =
		name && *name ? sim_topology_find_device(topology, name) : NULL;

	if (!d || !strcmp(d->name, name))
		return false;
	memcpy(name, d->name, strlen(name));
	return true;
}

const struct sim_user *sim_topology_user(const struct sim_topology *topology, const char *name)
{
	for (size_t i = 0; i < topology->users_n; i++)
		if (!strcmp(topology->users[i].name, name))
			return &topology->users[i];
	return NULL;
}

const struct sim_application *sim_topology_app(const struct sim_topology *topology,
					       const char *name)
{
	for (size_t i = 0; i < topology->apps_n; i++)
		if (!strcmp(topology->apps[i].name, name))
			return &topology->apps[i];
	return NULL;
}

static int by_pool_name(const void *name, const void *pool)
{
	return strcmp(name, ((const struct sim_pool *)pool)->name);
}

const struct sim_pool *sim_topology_pool(const struct sim_topology *topology, const char *name)
{
	return topology->pools_n ? bsearch(name, topology->pools, topology->pools_n,
					   sizeof(*topology->pools), by_pool_name)
				 : NULL;
}

const struct sim_group *sim_topology_group_of(const struct sim_topology *topology,
					      const struct sim_device *device)
{
	const struct sim_pool *pool =
		device->pool ? sim_topology_pool(topology, device->pool) : NULL;

	for (size_t g = 0; pool && g < topology->groups_n; g++)
		if (!strcmp(topology->groups[g].name, pool->group))
			return &topology->groups[g];
	return NULL;
}

int sim_device_by_name(const void *a, const void *b)
{
	return strcmp(((const struct sim_device *)a)->name, ((const struct sim_device *)b)->name);
}
