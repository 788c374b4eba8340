/* What refers to what in a topology, before any program or database sees it. */
#include "sim/topology/topology_private.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/dial_rule.h"
#include "common/base/discard.h"
#include "common/base/node_name.h"
#include "common/base/param.h"
#include "common/base/phone_model.h"
#include "common/db/db.h"
#include "sim/base/data.h"
#include "sim/topology/nearest.h"

#define SHARERS_COMPARED 100 /* bounds the work for a number that thousands of devices share */

__attribute__((format(printf, 5, 6))) static int wrong(const struct sim_topology *t,
						       struct sim_error *err, const char *anchor,
						       const char *quoted, const char *format, ...)
{
	char text[800];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	return sim_fail(err, SIM_USAGE, "%s:%d: %s", t->path,
			t->source ? sim_data_line(t->source, anchor, quoted) : 1, text);
}

/* An array whose elements start with their name. */
struct named {
	const char *what;
	const void *items;
	size_t n, size;
};
#define NAMED(what, array) ((struct named){ what, array, array##_n, sizeof(*(array)) })

static const char *name_at(struct named list, size_t i)
{
	return *(const char *const *)((const char *)list.items + i * list.size);
}

/* Checks a name that `owner` refers to. */
static int require(const struct sim_topology *t, const char *owner, struct named list,
		   const char *name, struct sim_error *err)
{
	struct sim_nearest near;

	for (size_t i = 0; i < list.n; i++)
		if (!strcmp(name_at(list, i), name))
			return 0;
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < list.n; i++)
		sim_nearest_try(&near, name_at(list, i));
	return wrong(t, err, owner, name, "%s: there is no %s %s%s", owner, list.what, name,
		     list.n ? sim_nearest_says(&near) : "; the topology defines none");
}

static int optional(const struct sim_topology *t, const char *owner, struct named list,
		    const char *name, struct sim_error *err)
{
	return name && *name ? require(t, owner, list, name, err) : 0;
}

static int check_nodes(const struct sim_topology *t, struct sim_error *err)
{
	for (size_t i = 0; i < t->nodes_n; i++) {
		const char *name = t->nodes[i].name;

		if (!node_name_valid(name))
			return wrong(t, err, "nodes", name,
				     "'%.200s' cannot be the name of a node: " NODE_NAME_RULE,
				     name);
		for (size_t k = 0; k < i; k++)
			if (!strcmp(t->nodes[k].name, name))
				return wrong(t, err, "nodes", name, "node %s is defined twice",
					     name);
	}
	return 0;
}

static int check_groups(const struct sim_topology *t, struct sim_error *err)
{
	struct sim_nearest near;

	for (size_t i = 0; i < t->groups_n; i++) {
		const struct sim_group *g = &t->groups[i];

		for (size_t m = 0; m < g->nodes_n; m++) {
			if (!sim_topology_node(t, g->nodes[m]))
				return wrong(t, err, "groups", g->nodes[m],
					     "group %s: there is no node %s%s", g->name,
					     g->nodes[m], sim_nearest_node(&near, t, g->nodes[m]));
			for (size_t k = 0; k < m; k++)
				if (!strcmp(g->nodes[k], g->nodes[m]))
					return wrong(t, err, "groups", g->nodes[m],
						     "group %s lists %s twice", g->name,
						     g->nodes[m]);
		}
	}
	for (size_t i = 0; i < t->pools_n; i++) {
		bool known = false;

		sim_nearest_begin(&near, t->pools[i].group);
		for (size_t g = 0; g < t->groups_n; g++)
			known = known || !strcmp(t->groups[g].name, t->pools[i].group);
		for (size_t g = 0; !known && g < t->groups_n; g++)
			sim_nearest_try(&near, t->groups[g].name);
		if (!known)
			return wrong(t, err, "pools", t->pools[i].group,
				     "pool %s: there is no group %s%s", t->pools[i].name,
				     t->pools[i].group, sim_nearest_says(&near));
	}
	return 0;
}

static int check_model(const struct sim_topology *t, const struct sim_device *d,
		       struct sim_error *err)
{
	char why[200];

	if (phone_model_allows(phone_model((uint32_t)d->model), d->sip, d->lines_n, why,
			       sizeof(why)))
		return 0;
	return wrong(t, err, d->name, NULL, "%s: %s", d->name, why);
}

static int check_dial_rules(const struct sim_topology *t, const struct sim_dial_rules *set,
			    struct sim_error *err)
{
	char pattern[DIAL_PATTERN_MAX + 2], why[100];

	if (set->rules_n == 0 || set->rules_n > DIAL_RULES_MAX)
		return wrong(t, err, "dial_rules", set->name,
			     "dial rules %s: a set must have 1 to %d patterns", set->name,
			     DIAL_RULES_MAX);
	for (size_t i = 0; i < set->rules_n; i++) {
		const char *rule = set->rules[i];
		size_t n = strcspn(rule, " ");
		const char *time = rule[n] ? rule + n + 1 : "0";

		snprintf(pattern, sizeof(pattern), "%.*s", (int)n, rule);
		if (!dial_rule_valid(pattern, why, sizeof(why)))
			return wrong(t, err, "dial_rules", rule, "dial rules %s: '%s': %s",
				     set->name, rule, why);
		if (!*time || strspn(time, "0123456789") != strlen(time) || strlen(time) > 3 ||
		    atoi(time) > DIAL_TIMEOUT_MAX)
			return wrong(t, err, "dial_rules", rule,
				     "dial rules %s: '%s': only a timeout of 0 to %d seconds can "
				     "follow the pattern",
				     set->name, rule, DIAL_TIMEOUT_MAX);
	}
	return 0;
}

static int check_line(const struct sim_topology *t, const char *device, const struct sim_line *line,
		      struct sim_error *err)
{
	const char *spaces[] = { line->css,	 line->cfa_css,	 line->cfb_css,
				 line->cfna_css, line->cfur_css, line->cfof_css };

	if (line->partition &&
	    require(t, device, NAMED("partition", t->partitions), line->partition, err) < 0)
		return -1;
	for (size_t i = 0; i < sizeof(spaces) / sizeof(spaces[0]); i++)
		if (optional(t, device, NAMED("calling search space", t->spaces), spaces[i], err) <
		    0)
			return -1;
	return optional(t, device, NAMED("pickup group", t->pickup_groups), line->pickup_group,
			err);
}

static int check_dial_plan(const struct sim_topology *t, struct sim_error *err)
{
	static const char *const usual[] = { "PreDot", "PreDot Trailing-#", "Trailing-#",
					     "NoDigits" };
	const struct named discards = { "discard instruction", usual,
					sizeof(usual) / sizeof(*usual), sizeof(*usual) };
	const struct named partitions = NAMED("partition", t->partitions);

	for (size_t i = 0; i < t->spaces_n; i++)
		for (size_t k = 0; k < t->spaces[i].partitions_n; k++)
			if (require(t, t->spaces[i].name, partitions, t->spaces[i].partitions[k],
				    err) < 0)
				return -1;
	for (size_t i = 0; i < t->patterns_n; i++) {
		const struct sim_pattern *p = &t->patterns[i];
		const char *what = *p->pattern ? p->pattern : "the empty pattern";
		struct discard discard;
		const bool known = p->discard && discard_parse(&discard, p->discard);

		if (optional(t, what, partitions, p->partition, err) < 0 ||
		    optional(t, what, discards, known ? NULL : p->discard, err) < 0 ||
		    optional(t, what, NAMED("calling search space", t->spaces), p->css, err) < 0)
			return -1;
	}
	for (size_t i = 0; i < t->park_numbers_n; i++)
		if (optional(t, t->park_numbers[i].pattern, partitions,
			     t->park_numbers[i].partition, err) < 0)
			return -1;
	return 0;
}

static int check_device(const struct sim_topology *t, const struct sim_device *d,
			struct sim_error *err)
{
	if (require(t, d->name, NAMED("pool", t->pools), d->pool, err) < 0 ||
	    optional(t, d->name, NAMED("calling search space", t->spaces), d->css, err) < 0 ||
	    optional(t, d->name, NAMED("set of dial rules", t->dial_rules), d->dial_rules, err) < 0)
		return -1;
	if (strlen(d->name) > 15)
		return wrong(t, err, d->name, NULL,
			     "%s: a device name can have at most 15 characters", d->name);
	if (d->kind == SIM_PHONE && check_model(t, d, err) < 0)
		return -1;
	for (size_t i = 0; i < d->lines_n; i++)
		if (check_line(t, d->name, &d->lines[i], err) < 0)
			return -1;
	return 0;
}

static int check_devices(const struct sim_topology *t, struct sim_error *err)
{
	int result = 0;

	for (size_t i = 0; i < t->dial_rules_n && result == 0; i++)
		result = check_dial_rules(t, &t->dial_rules[i], err);
	for (size_t i = 0; i < t->devices_n && result == 0; i++)
		result = check_device(t, &t->devices[i], err);
	return result;
}

/* Names that differ only in case are neighbors. */
static int by_name(const void *a, const void *b)
{
	const char *const *x = a, *const *y = b;
	int order = strcasecmp(*x, *y);

	return order ? order : strcmp(*x, *y);
}

static int ignoring_case(const void *a, const void *b)
{
	return strcasecmp(*(const char *const *)a, *(const char *const *)b);
}

/* The device's own spelling, chosen as in db_name.h; or NULL. */
static const char *spelling(const char **sorted, size_t n, const char *name)
{
	const char **found = bsearch(&name, sorted, n, sizeof(*sorted), by_name);

	if (found)
		return *found;
	found = bsearch(&name, sorted, n, sizeof(*sorted), ignoring_case);
	while (found && found > sorted && !strcasecmp(found[-1], name))
		found--;
	return found ? *found : NULL;
}

static int check_controlled(const struct sim_topology *t, const struct sim_user *u,
			    const char **sorted, struct sim_error *err)
{
	struct sim_nearest near;

	for (size_t k = 0; k < u->devices_n; k++) {
		const char *name = spelling(sorted, t->devices_n, u->devices[k]);

		if (!name)
			return wrong(t, err, u->name, u->devices[k],
				     "user %s: there is no device %s%s", u->name, u->devices[k],
				     sim_nearest_device(&near, t, u->devices[k]));
		u->devices[k] = name;
	}
	return 0;
}

/* Release 68d249a accepted names that differ only in case, so they are not an error here. */
static int check_device_names(const struct sim_topology *t, struct sim_error *err)
{
	const char **sorted = calloc(t->devices_n + 1, sizeof(*sorted));
	bool warned = false;
	int result = 0;

	if (!sorted)
		abort();
	for (size_t i = 0; i < t->devices_n; i++)
		sorted[i] = t->devices[i].name;
	qsort(sorted, t->devices_n, sizeof(*sorted), by_name);
	for (size_t i = 1; i < t->devices_n && result == 0; i++) {
		if (!strcmp(sorted[i], sorted[i - 1])) {
			result = wrong(t, err, NULL, sorted[i], "device %s is defined twice",
				       sorted[i]);
		} else if (!warned && !strcasecmp(sorted[i], sorted[i - 1])) {
			fprintf(stderr,
				"warning: %s: the device names %s and %s differ only in case, "
				"which CUCM does not allow; rename one\n",
				t->path, sorted[i - 1], sorted[i]);
			warned = true;
		}
	}
	for (size_t i = 0; i < t->users_n && result == 0; i++)
		result = check_controlled(t, &t->users[i], sorted, err);
	free(sorted);
	return result;
}

struct appearance {
	const struct sim_line *line;
	const char *device;
};

static int by_number(const struct sim_line *a, const struct sim_line *b)
{
	const int order = strcmp(a->dn, b->dn);

	return order ? order
		     : strcmp(a->partition ? a->partition : "", b->partition ? b->partition : "");
}

static int by_appearance(const void *left, const void *right)
{
	const struct appearance *a = left, *b = right;
	const int order = by_number(a->line, b->line);

	return order ? order : strcmp(a->device, b->device);
}

/* The name of a field of the number to which the two lines give different values, or NULL. */
static const char *conflict(const struct sim_line *a, const struct sim_line *b)
{
#define FIELD(name)                                                                                \
	{                                                                                          \
#name, a->name, b->name                                                            \
	}
	const struct {
		const char *name, *a, *b;
	} fields[] = {
		FIELD(alerting_name), FIELD(pickup_group), FIELD(css),	    FIELD(cfa),
		FIELD(cfb),	      FIELD(cfna),	   FIELD(cfof),	    FIELD(cfur),
		FIELD(cfb_int),	      FIELD(cfna_int),	   FIELD(cfur_int), FIELD(cfa_css),
		FIELD(cfb_css),	      FIELD(cfna_css),	   FIELD(cfur_css), FIELD(cfof_css)
	};
#undef FIELD

	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
		if (fields[i].a && fields[i].b && strcmp(fields[i].a, fields[i].b) != 0)
			return fields[i].name;
	if (a->ring_s && b->ring_s && a->ring_s != b->ring_s)
		return "ring";
	return a->auto_answer && b->auto_answer && a->auto_answer != b->auto_answer ? "auto_answer"
										    : NULL;
}

/* Released versions accept such a conflict, so it is not an error. */
void sim_topology_warn_of_shared_lines(const struct sim_topology *t)
{
	struct appearance *all;
	const char *field = NULL;
	size_t n = 0;

	for (size_t i = 0; i < t->devices_n; i++)
		n += t->devices[i].lines_n;
	all = checked_calloc(n + 1, sizeof(*all));
	n = 0;
	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n; k++)
			all[n++] =
				(struct appearance){ &t->devices[i].lines[k], t->devices[i].name };
	qsort(all, n, sizeof(*all), by_appearance);
	for (size_t i = 0; i < n && !field; i++)
		for (size_t k = i + 1; k < n && k <= i + SHARERS_COMPARED && !field &&
				       !by_number(all[i].line, all[k].line);
		     k++)
			if ((field = conflict(all[i].line, all[k].line)))
				fprintf(stderr,
					"warning: %s:%d: %s and %s share the number %s, so only "
					"one of their values of %s is used; set it on one of "
					"them\n",
					t->path,
					t->source ? sim_data_line(t->source, NULL, all[k].device)
						  : 1,
					all[i].device, all[k].device, all[i].line->dn, field);
	free(all);
}

struct group_search {
	const char *name;
	struct sim_nearest *near;
	bool found;
};

static int try_user_group(void *arg, const char *name)
{
	struct group_search *s = arg;

	s->found = s->found || !strcmp(name, s->name);
	if (s->near)
		sim_nearest_try(s->near, name);
	return 0;
}

/* Whether a new database has the group. *fresh is opened when it is first needed. */
static bool user_group(struct db **fresh, const char *name, struct sim_nearest *near)
{
	struct group_search s = { .name = name };

	for (unsigned bit = 1; db_group_name(bit); bit <<= 1)
		if (!strcmp(db_group_name(bit), name))
			return true;
	sim_nearest_begin(near, name);
	if (*fresh || db_memory(fresh, NULL) == 0)
		db_each_name(*fresh, DB_KIND_USER_GROUP, try_user_group, &s, NULL);
	s.near = near; /* comparing spellings is slow, so it is left to a second pass */
	if (*fresh && !s.found)
		db_each_name(*fresh, DB_KIND_USER_GROUP, try_user_group, &s, NULL);
	if (s.found || *sim_nearest_hint(near))
		return s.found;
	sim_nearest_begin(near, name); /* the likely choices */
	for (unsigned bit = 1; db_group_name(bit); bit <<= 1)
		sim_nearest_try(near, db_group_name(bit));
	return false;
}

static const char *nearest_parameter(struct sim_nearest *near, const char *name)
{
	sim_nearest_begin(near, name);
	for (int i = 0; i < PARAM_IDS; i++)
		sim_nearest_try(near, param_def((enum param_id)i)->name);
	return sim_nearest_listed_by(near, "rehome reference parameters");
}

static int check_users(const struct sim_topology *t, struct sim_error *err)
{
	struct sim_nearest near;
	struct db *fresh = NULL;
	int rc = 0;

	for (size_t i = 0; i < t->users_n; i++) {
		const struct sim_user *u = &t->users[i];

		for (size_t k = 0; k < u->groups_n && !rc; k++)
			if (!user_group(&fresh, u->groups[k], &near))
				rc = wrong(t, err, u->name, u->groups[k],
					   "user %s: there is no user group '%s'%s", u->name,
					   u->groups[k], sim_nearest_says(&near));
	}
	db_close(&fresh);
	return rc;
}

static int check_parameters(const struct sim_topology *t, struct sim_error *err)
{
	struct sim_nearest near;
	struct param_set set;

	param_set_defaults(&set);
	for (size_t i = 0; i < t->parameters_n; i++) {
		const struct sim_parameter *p = &t->parameters[i];
		enum param_id id = param_by_name(NULL, p->name);
		char why[300];

		if (id == PARAM_IDS)
			return wrong(t, err, "parameters", p->name, "there is no parameter '%s'%s",
				     p->name, nearest_parameter(&near, p->name));
		if (param_set_parse(&set, id, p->value, why, sizeof(why)) < 0)
			return wrong(t, err, "parameters", p->name, "%s", why);
	}
	return 0;
}

int sim_topology_check(const struct sim_topology *topology, struct sim_error *err)
{
	if (check_nodes(topology, err) < 0 || check_groups(topology, err) < 0 ||
	    check_dial_plan(topology, err) < 0 || check_devices(topology, err) < 0 ||
	    check_device_names(topology, err) < 0 || check_users(topology, err) < 0)
		return -1;
	return check_parameters(topology, err);
}
