#include "sim/script/names.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/param.h"
#include "common/db/db.h"
#include "common/db/db_hunt.h"
#include "sim/topology/nearest.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"

#define NAME_MAX_BYTES 300 /* longer names are compared by this many bytes */
#define NAMES_MAX      100000

struct engine_name {
	unsigned introduced, required;	 /* kinds */
	const struct engine_name *known; /* of a requirement: the entry that has introduced */
	bool literal;			 /* the culprit is written in the statement */
	int line, statement;		 /* of the culprit, and where its statement starts */
	char culprit[SIM_NAME_SIZE];
	char *error;
	UT_hash_handle hh;
	char text[];
};

/* A name has one entry with required = 0, and one for each requirement. NULL when the table is full. */
static struct engine_name *entry(struct engine *e, unsigned required, const char *word, size_t len)
{
	char text[NAME_MAX_BYTES + 16];
	unsigned n = (unsigned)snprintf(text, sizeof(text), "%x %.*s", required,
					len < NAME_MAX_BYTES ? (int)len : NAME_MAX_BYTES, word);
	struct engine_name *name;

	HASH_FIND(hh, e->names, text, n, name);
	e->names_incomplete = e->names_incomplete || HASH_COUNT(e->names) == NAMES_MAX;
	if (name || e->names_incomplete)
		return name;
	name = checked_calloc(1, sizeof(*name) + n + 1);
	name->required = required;
	memcpy(name->text, text, n);
	HASH_ADD_KEYPTR(hh, e->names, name->text, n, name);
	return name;
}

static void introduce(struct engine *e, unsigned kinds, const char *word, size_t len)
{
	struct engine_name *name = entry(e, 0, word, len);

	if (name)
		name->introduced |= kinds;
}

void names_introduce(struct engine *e, unsigned kinds, const char *name)
{
	if (name)
		introduce(e, kinds, name, strlen(name));
}

void names_introduce_words(struct engine *e, unsigned kinds, const char *text)
{
	static const char *const separators[] = { "",	   "\"",	 "'",
						  " \t\n", " \t\n\"',=", " \t\n\"',=/@:\\" };

	for (size_t i = 0; text && i < sizeof(separators) / sizeof(separators[0]); i++)
		for (const char *word = text; *word; word += strspn(word, separators[i])) {
			size_t n = strcspn(word, separators[i]);

			introduce(e, kinds, word, n);
			word += n;
		}
}

static int add_device(void *e, const struct db_device *d)
{
	names_introduce(e, NAME_DEVICE | (d->protocol == DB_PROTOCOL_SIP ? NAME_SIP : NAME_SCCP),
			d->name);
	return 0;
}

static int add_trunk(void *e, const struct db_trunk *trunk)
{
	names_introduce(e, NAME_DEVICE, trunk->name);
	return 0;
}

static int add_appliance(void *e, const char *name)
{
	names_introduce(e, NAME_DEVICE, name);
	return 0;
}

static int add_number(void *e, const struct db_number *n)
{
	names_introduce(e, NAME_NUMBER, n->dn);
	return 0;
}

static int add_user(void *e, const char *name)
{
	names_introduce(e, NAME_USER, name);
	return 0;
}

static int add_partition(void *e, const char *name)
{
	names_introduce(e, NAME_PARTITION, name);
	return 0;
}

static int add_cluster_id(void *e, const struct db_parameter *p)
{
	if (param_by_name(NULL, p->name) == PARAM_CLUSTER_ID)
		names_introduce(e, NAME_CLUSTER, p->value);
	return 0;
}

/* Introduces what the database holds now, if the scenario has changed it. */
static void read_database(struct engine *e)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error err = { 0 };
	int n;

	if (!e->administered || e->names_incomplete)
		return;
	n = db_nodes(e->db, nodes, &err);
	for (int i = 0; i < n; i++) {
		char id[16];

		snprintf(id, sizeof(id), "%d", nodes[i].node_id);
		names_introduce(e, NAME_NODE, nodes[i].name);
		names_introduce(e, NAME_NODE_ID, id);
	}
	if (n < 0 || db_each_device(e->db, add_device, e, &err) ||
	    db_each_trunk(e->db, add_trunk, e, &err) ||
	    db_each_name(e->db, DB_KIND_GATEWAY, add_appliance, e, &err) ||
	    db_each_name(e->db, DB_KIND_MEDIA_RESOURCE, add_appliance, e, &err) ||
	    db_each_number(e->db, add_number, e, &err) ||
	    db_each_name(e->db, DB_KIND_USER, add_user, e, &err) ||
	    db_each_name(e->db, DB_KIND_PARTITION, add_partition, e, &err) ||
	    db_each_parameter(e->db, add_cluster_id, e, &err))
		e->names_incomplete = true;
}

static void before_administer(struct engine *e, const char *command)
{
	/* The check pass has no database, and a command that is to be refused never gets into it. */
	if (e->mode == ENGINE_CHECK || e->view.block)
		names_introduce_words(e, ~0U, command);
	/* Any other command may remove a name before names_resolve reads it. */
	if (strncmp(command, "add ", 4) != 0)
		read_database(e);
}

void names_before_action(struct engine *e, const struct sim_call *call)
{
	const struct sim_verb *verb = call->verb;

	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		if (!names_in_argument(verb, i))
			continue;
		engine_line_at(e, e->last_line)->introductions--;
		if (verb->run == sim_do_administer)
			before_administer(e, call->args[0]);
		else if (!strcmp(verb->args[i].name, "user"))
			names_introduce(e, NAME_USER, call->args[i]);
		else
			names_introduce_words(e, NAME_NUMBER | NAME_PARTITION, call->args[i]);
	}
}

bool names_in_argument(const struct sim_verb *verb, unsigned i)
{
	return verb->run == sim_do_administer || !strcmp(verb->args[i].name, "user") ||
	       (strstr(verb->name, "open") && !strcmp(verb->args[i].name, "dn"));
}

void names_require(lua_State *L, unsigned kinds, const char *name, const char *culprit,
		   const char *format, ...)
{
	const struct engine_name *known = entry(engine_of(L), 0, name, strlen(name));
	struct engine_name *held = entry(engine_of(L), kinds, name, strlen(name));
	va_list ap;

	if (!known || !held || known->introduced & kinds || held->error)
		return;
	held->known = known;
	held->line = engine_culprit_line(L, culprit);
	held->statement = engine_line(L);
	held->literal = held->line > 0;
	if (!held->literal)
		held->line = held->statement;
	snprintf(held->culprit, sizeof(held->culprit), "%s", culprit);
	va_start(ap, format);
	if (vasprintf(&held->error, format, ap) < 0)
		abort();
	va_end(ap);
}

bool names_number_fits(const char *pattern, const char *number)
{
	size_t fixed;

	pattern = e164_plain(pattern);
	fixed = *pattern == '+';
	fixed += strspn(pattern + fixed, "0123456789*#");
	if (fixed && pattern[fixed] == '?') /* the last digit is optional */
		fixed--;
	return pattern[fixed] ? !strncmp(pattern, number, fixed) : !strcmp(pattern, number);
}

static bool has_number(const struct sim_topology *t, const char *number, struct sim_nearest *near)
{
	for (size_t i = 0; i < t->park_numbers_n; i++)
		if (names_number_fits(t->park_numbers[i].pattern, number))
			return true;
	for (size_t i = 0; i < t->hunt_pilots_n; i++)
		if (names_number_fits(t->hunt_pilots[i].pattern, number))
			return true;
	for (size_t i = 0; i < t->device_profiles_n; i++)
		for (size_t k = 0; k < t->device_profiles[i].lines_n; k++) {
			const char *line = e164_plain(t->device_profiles[i].lines[k]);

			if (strcspn(line, "/") == strlen(e164_plain(number)) &&
			    !strncmp(line, e164_plain(number), strcspn(line, "/")))
				return true;
		}
	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n; k++) {
			if (names_number_fits(t->devices[i].lines[k].dn, number))
				return true;
			if (near)
				sim_nearest_try(near, t->devices[i].lines[k].dn);
		}
	return false;
}

bool names_has_number(const struct sim_topology *t, const char *number)
{
	return has_number(t, number, NULL);
}

static const char *cluster_id(const struct sim_topology *t)
{
	const struct param_def *def = param_def(PARAM_CLUSTER_ID);

	for (size_t i = 0; i < t->parameters_n; i++)
		if (param_by_name(NULL, t->parameters[i].name) == PARAM_CLUSTER_ID)
			return t->parameters[i].value;
	return def->text;
}

/* NULL if the topology has the name; otherwise a suggestion, which may be "". */
static const char *missing(const struct sim_topology *t, enum name_kind kind, const char *name,
			   struct sim_nearest *near)
{
	sim_nearest_begin(near, name);
	switch (kind) {
	case NAME_DEVICE:
		return sim_topology_device(t, name) || sim_topology_trunk(t, name) ||
				       sim_topology_gateway(t, name) ||
				       sim_topology_resource(t, name)
			       ? NULL
			       : sim_nearest_device(near, t, name);
	case NAME_NODE:
		return sim_server_number(t, name) ? NULL : sim_nearest_node(near, t, name);
	case NAME_USER:
		return sim_topology_user(t, name) || !strcmp(name, SIM_SERVICE_USER)
			       ? NULL
			       : sim_nearest_user(near, t, name);
	case NAME_NUMBER:
		/* The search for a suggestion is slow, so it is a second pass. */
		if (has_number(t, name, NULL) || has_number(t, name, near))
			return NULL;
		break;
	case NAME_PARTITION:
		for (size_t i = 0; i < t->partitions_n; i++) {
			if (!strcmp(t->partitions[i], name))
				return NULL;
			sim_nearest_try(near, t->partitions[i]);
		}
		break;
	case NAME_CLUSTER:
		if (!strcmp(cluster_id(t), name))
			return NULL;
		sim_nearest_try(near, cluster_id(t));
		break;
	default:
		break;
	}
	return sim_nearest_says(near);
}

void names_check(lua_State *L, enum name_kind kind, const char *name)
{
	static const char *const kinds[] = { "device",		 "node",      "user",
					     "directory number", "partition", "cluster ID" };
	const struct sim_topology *t = engine_of(L)->topology;
	struct sim_nearest near;
	const char *hint = missing(t, kind, name, &near);

	if (hint && engine_topology(engine_of(L)) != t)
		hint = missing(engine_topology(engine_of(L)), kind, name, &near);
	if (hint)
		names_require(L, kind, name, name, "there is no %s '%.100s' in %s%s",
			      kinds[ffs((int)kind) - 1], name, t->name, hint);
}

void names_resolve(struct engine *e)
{
	read_database(e);
	if (e->names_incomplete || (e->fatal && e->err.status != SIM_FAILED))
		return;
	for (const struct engine_name *name = e->names; name; name = name->hh.next) {
		/* A run that failed has not seen all names, but may have failed for lack of one. */
		if (!name->error || name->known->introduced & name->required ||
		    (e->polled && !name->literal) || (e->fatal && name->statement != e->last_line))
			continue;
		engine_mistake(e, name->line, name->culprit, "%s", name->error);
		e->run->blame = SIM_BLAME_NONE;
		return;
	}
}

void names_free(struct engine *e)
{
	struct engine_name *name = e->names;

	HASH_CLEAR(hh, e->names);
	for (struct engine_name *next; name; name = next) {
		next = name->hh.next;
		free(name->error);
		free(name);
	}
}
