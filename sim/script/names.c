#include "sim/script/names.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/param.h"
#include "sim/harness/nearest.h"

#define NAME_MAX_BYTES 300 /* longer names are compared by this many bytes */
#define NAMES_MAX      100000

struct engine_name {
	bool introduced;
	bool literal;	     /* the culprit is written in the statement */
	int line, statement; /* of the culprit, and where its statement starts */
	char culprit[64];
	char *error;
	UT_hash_handle hh;
	char text[];
};

/* NULL when the table is full; names_resolve then reports nothing. */
static struct engine_name *entry(struct engine *e, const char *text, size_t len)
{
	unsigned n = len < NAME_MAX_BYTES ? (unsigned)len : NAME_MAX_BYTES;
	struct engine_name *name;

	HASH_FIND(hh, e->names, text, n, name);
	if (name || HASH_COUNT(e->names) == NAMES_MAX)
		return name;
	name = calloc(1, sizeof(*name) + n + 1);
	if (!name)
		abort();
	memcpy(name->text, text, n);
	HASH_ADD_KEYPTR(hh, e->names, name->text, n, name);
	return name;
}

void names_introduce(struct engine *e, const char *text)
{
	static const char *const separators[] = { "",	   "\"",	 "'",
						  " \t\n", " \t\n\"',=", " \t\n\"',=/@:\\" };

	for (size_t i = 0; text && i < sizeof(separators) / sizeof(separators[0]); i++)
		for (const char *word = text; *word; word += strspn(word, separators[i])) {
			size_t n = strcspn(word, separators[i]);
			struct engine_name *name = entry(e, word, n);

			if (name)
				name->introduced = true;
			word += n;
		}
}

bool names_introduced(const struct engine *e, const char *name)
{
	const struct engine_name *found;

	HASH_FIND(hh, e->names, name, (unsigned)strlen(name), found);
	return found && found->introduced;
}

bool names_in_argument(const struct sim_verb *verb, unsigned i)
{
	return verb->run == sim_do_administer || !strcmp(verb->args[i].name, "user") ||
	       (strstr(verb->name, "open") && !strcmp(verb->args[i].name, "dn"));
}

void names_require(lua_State *L, const char *name, const char *culprit, const char *format, ...)
{
	struct engine_name *held = entry(engine_of(L), name, strlen(name));
	va_list ap;

	if (!held || held->introduced || held->error)
		return;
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

/* A pattern with wildcards is taken to match every number that begins like it. */
static bool number_fits(const char *pattern, const char *number)
{
	size_t fixed;

	pattern += *pattern == '\\';
	number += *number == '\\';
	fixed = strspn(pattern, "+0123456789*#");
	return pattern[fixed] ? !strncmp(pattern, number, fixed) : !strcmp(pattern, number);
}

static bool has_number(const struct sim_topology *t, const char *number, struct sim_nearest *near)
{
	for (size_t i = 0; i < t->park_numbers_n; i++)
		if (number_fits(t->park_numbers[i].pattern, number))
			return true;
	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n; k++) {
			if (number_fits(t->devices[i].lines[k].dn, number))
				return true;
			if (near)
				sim_nearest_try(near, t->devices[i].lines[k].dn);
		}
	return false;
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
		return sim_topology_device(t, name) ? NULL : sim_nearest_device(near, t, name);
	case NAME_NODE:
		return sim_topology_node(t, name) ? NULL : sim_nearest_node(near, t, name);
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
		names_require(L, name, name, "there is no %s '%.100s' in %s%s", kinds[kind], name,
			      t->name, hint);
}

void names_resolve(struct engine *e)
{
	if (HASH_COUNT(e->names) == NAMES_MAX || (e->fatal && e->err.status != SIM_FAILED))
		return;
	for (const struct engine_name *name = e->names; name; name = name->hh.next) {
		/* A run that failed has not seen all names, but may have failed for lack of one. */
		if (name->introduced || (e->polled && !name->literal) ||
		    (e->fatal && name->statement != e->last_line))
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
