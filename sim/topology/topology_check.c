/* What refers to what in a topology, before any program or database sees it. */
#include "sim/topology/topology_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/dial_rule.h"
#include "common/base/node_name.h"
#include "common/base/param.h"
#include "common/base/phone_model.h"
#include "common/db/db_record.h"
#include "sim/topology/nearest.h"
#include "sim/topology/topology_record.h"

static void check_nodes(const struct sim_topology *t, struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->nodes_n; i++) {
		const char *name = t->nodes[i].name;

		if (!topology_enter(m, "nodes", name, i + 1))
			continue;
		if (!node_name_valid(name))
			topology_mistake(m, NULL,
					 "'%.200s' cannot be the name of a node: " NODE_NAME_RULE,
					 name);
		else if ((size_t)sim_topology_node(t, name) <= i)
			topology_mistake(m, NULL, "node %s is defined twice", name);
	}
}

static void check_groups(struct loader *l, struct topology_mistakes *m)
{
	const struct sim_topology *t = l->t;
	char what[200];

	for (const struct sim_group *g = t->groups; g < t->groups + t->groups_n; g++) {
		topology_enter(m, "groups", g->name, 0);
		snprintf(what, sizeof(what), "group %s", g->name);
		for (size_t i = 0; i < g->nodes_n; i++) {
			REQUIRE(l, what, "node", g->nodes[i], t->nodes);
			for (size_t k = 0; k < i; k++)
				if (!strcmp(g->nodes[k], g->nodes[i]))
					topology_mistake(m, g->nodes[i], "%s lists %s twice", what,
							 g->nodes[i]);
		}
	}
	for (const struct sim_pool *p = t->pools; p < t->pools + t->pools_n; p++) {
		snprintf(what, sizeof(what), "pool %s", p->name);
		if (!topology_enter(m, "pools", p->name, 0))
			continue;
		REQUIRE(l, what, "group", p->group, t->groups);
		REFERENCE(l, what, "media resource group list", p->media_list, t->media_lists);
	}
}

static void check_dial_rules(const struct sim_dial_rules *set, struct topology_mistakes *m)
{
	char pattern[DIAL_PATTERN_MAX + 2], why[100];

	if (set->rules_n == 0 || set->rules_n > DIAL_RULES_MAX)
		topology_mistake(m, NULL, "dial rules %s: a set must have 1 to %d patterns",
				 set->name, DIAL_RULES_MAX);
	for (size_t i = 0; i < set->rules_n; i++) {
		const char *rule = set->rules[i];
		size_t n = strcspn(rule, " ");
		const char *time = rule[n] ? rule + n + 1 : "0";

		snprintf(pattern, sizeof(pattern), "%.*s", (int)n, rule);
		if (!dial_rule_valid(pattern, why, sizeof(why)))
			topology_mistake(m, rule, "dial rules %s: '%s': %s", set->name, rule, why);
		else if (!*time || strspn(time, "0123456789") != strlen(time) || strlen(time) > 3 ||
			 strtol(time, NULL, 10) > DIAL_TIMEOUT_MAX)
			topology_mistake(
				m, rule,
				"dial rules %s: '%s': only a timeout of 0 to %d seconds can "
				"follow the pattern",
				set->name, rule, DIAL_TIMEOUT_MAX);
	}
}

static void check_line(struct loader *l, const char *device, const struct sim_line *line)
{
	const char *spaces[] = { line->css,	    line->cfa_css,	line->cfb_css,
				 line->cfna_css,    line->cfur_css,	line->cfof_css,
				 line->cfb_int_css, line->cfna_int_css, line->cfur_int_css };

	if (line->partition)
		REQUIRE(l, device, "partition", line->partition, l->t->partitions);
	for (size_t i = 0; i < sizeof(spaces) / sizeof(spaces[0]); i++)
		REFERENCE(l, device, "calling search space", spaces[i], l->t->spaces);
	REFERENCE(l, device, "pickup group", line->pickup_group, l->t->pickup_groups);
}

static void check_dial_plan(struct loader *l, struct topology_mistakes *m)
{
	const struct sim_topology *t = l->t;

	for (const struct sim_space *s = t->spaces; s < t->spaces + t->spaces_n; s++) {
		topology_enter(m, "search_spaces", s->name, 0);
		for (size_t k = 0; k < s->partitions_n; k++)
			REQUIRE(l, s->name, "partition", s->partitions[k], t->partitions);
	}
	for (size_t i = 0; i < t->dial_rules_n; i++)
		if (topology_enter(m, "dial_rules", t->dial_rules[i].name, 0))
			check_dial_rules(&t->dial_rules[i], m);
	for (size_t i = 0; i < t->numbers_n; i++) {
		topology_enter(m, "numbers", t->numbers[i].dn, i + 1);
		check_line(l, t->numbers[i].dn, &t->numbers[i]);
	}
}

static void check_device(struct loader *l, const struct sim_device *d, struct topology_mistakes *m)
{
	const bool sound = topology_enter_device(m, d);
	char why[200];

	if (sound && strlen(d->name) > 15)
		topology_mistake(m, NULL, "%s: a device name can have at most 15 characters",
				 d->name);
	if (d->name != d->entry) /* count has copied the rest */
		return;
	if (sound && d->kind == SIM_PHONE &&
	    !phone_model_allows(phone_model((uint32_t)d->model), d->sip, d->lines_n, why,
				sizeof(why)))
		topology_mistake(m, NULL, "%s: %s", d->name, why);
	REQUIRE(l, d->name, "pool", d->pool, l->t->pools);
	REFERENCE(l, d->name, "calling search space", d->css, l->t->spaces);
	REFERENCE(l, d->name, "set of dial rules", d->dial_rules, l->t->dial_rules);
	REFERENCE(l, d->name, "media resource group list", d->media_list, l->t->media_lists);
	REFERENCE(l, d->name, "user", d->owner, l->t->users);
	for (size_t i = 0; i < d->lines_n; i++)
		check_line(l, d->name, &d->lines[i]);
}

struct named {
	const char *name;
	const struct sim_device *device;
};

static int ignoring_case(const void *a, const void *b)
{
	return strcasecmp(((const struct named *)a)->name, ((const struct named *)b)->name);
}

/* Names that differ only in case are neighbors. Equal names keep the order of the file. */
static int by_name(const void *a, const void *b)
{
	const struct named *x = a, *y = b;
	int order = ignoring_case(a, b);

	order = order ? order : strcmp(x->name, y->name);
	return order || !x->device ? order : (x->device > y->device) - (x->device < y->device);
}

/* The device's own spelling, chosen as in db_name.h; or NULL. */
static const char *spelling(const struct named *sorted, size_t n, const char *name)
{
	const struct named key = { name, NULL };
	const struct named *found = bsearch(&key, sorted, n, sizeof(*sorted), by_name);

	if (found)
		return found->name;
	found = bsearch(&key, sorted, n, sizeof(*sorted), ignoring_case);
	while (found && found > sorted && !strcasecmp(found[-1].name, name))
		found--;
	return found ? found->name : NULL;
}

static void check_controlled(const struct sim_topology *t, const struct sim_user *u,
			     const struct named *sorted, struct topology_mistakes *m)
{
	struct sim_nearest near;

	topology_enter(m, "users", u->name, 0);
	for (size_t k = 0; k < u->devices_n && !m->stopped; k++) {
		const char *name = spelling(sorted, t->devices_n, u->devices[k]);

		if (name) {
			u->devices[k] = name;
			continue;
		}
		if (topology_is_profile(t, u->devices[k]))
			continue;
		topology_mistake(m, u->devices[k], "user %s: there is no device %s%s", u->name,
				 u->devices[k],
				 m->n < TOPOLOGY_HINTS_MAX
					 ? sim_nearest_device(&near, t, u->devices[k])
					 : "");
		topology_lacks_device(m);
	}
}

/* Release 68d249a accepted names that differ only in case, so they are not an error here. */
static void check_device_names(const struct sim_topology *t, struct topology_mistakes *m)
{
	struct named *sorted = checked_calloc(t->devices_n + 1, sizeof(*sorted));
	bool warned = false;

	for (size_t i = 0; i < t->devices_n; i++)
		sorted[i] = (struct named){ t->devices[i].name, &t->devices[i] };
	qsort(sorted, t->devices_n, sizeof(*sorted), by_name);
	for (size_t i = 1; i < t->devices_n; i++) {
		const char *name = sorted[i].name, *before = sorted[i - 1].name;

		if (!strcmp(name, before)) {
			if (topology_enter_device(m, sorted[i].device))
				topology_mistake(m, NULL, "device %s is defined twice", name);
		} else if (!warned && !strcasecmp(name, before)) {
			fprintf(stderr,
				"warning: %s: the device names %s and %s differ only in case, "
				"which CUCM does not allow; rename one\n",
				t->path, before, name);
			warned = true;
		}
	}
	for (size_t i = 0; i < t->users_n; i++)
		check_controlled(t, &t->users[i], sorted, m);
	free(sorted);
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

static bool defines_user_group(const struct sim_topology *t, const char *name)
{
	for (size_t i = 0; i < t->user_groups_n; i++)
		if (!strcmp(t->user_groups[i].name, name))
			return true;
	return false;
}

static const char *nearest_parameter(struct sim_nearest *near, const char *name)
{
	sim_nearest_begin(near, name);
	for (int i = 0; i < PARAM_IDS; i++)
		sim_nearest_try(near, param_def((enum param_id)i)->name);
	return sim_nearest_listed_by(near, "rehome reference parameters");
}

static void check_users(const struct sim_topology *t, struct topology_mistakes *m)
{
	const char *known = ""; /* users tend to be in the same groups */
	struct sim_nearest near;
	struct db *fresh = NULL;

	for (const struct sim_user *u = t->users; u < t->users + t->users_n; u++) {
		topology_enter(m, "users", u->name, 0);
		for (size_t k = 0; k < u->groups_n && !m->stopped; k++)
			if ((*known && !strcmp(known, u->groups[k])) ||
			    defines_user_group(t, u->groups[k]) ||
			    user_group(&fresh, u->groups[k], &near))
				known = u->groups[k];
			else
				topology_mistake(m, u->groups[k],
						 "user %s: there is no user group '%s'%s", u->name,
						 u->groups[k], sim_nearest_says(&near));
	}
	db_close(&fresh);
}

static void check_parameters(const struct sim_topology *t, struct topology_mistakes *m)
{
	struct sim_nearest near;
	struct param_set set;

	param_set_defaults(&set);
	for (size_t i = 0; i < t->parameters_n; i++) {
		const struct sim_parameter *p = &t->parameters[i];
		enum param_id id = param_by_name(NULL, p->name);
		char why[300];

		if (!topology_enter(m, "parameters", p->name, 0))
			continue;
		if (id == PARAM_IDS)
			topology_mistake(m, NULL, "there is no parameter '%s'%s", p->name,
					 nearest_parameter(&near, p->name));
		else if (param_set_parse(&set, id, p->value, why, sizeof(why)) < 0)
			topology_mistake(m, NULL, "%s", why);
	}
}

void topology_check(struct loader *l)
{
	struct topology_mistakes *m = &l->mistakes;

	check_nodes(l->t, m);
	check_groups(l, m);
	check_dial_plan(l, m);
	for (size_t i = 0; i < l->t->devices_n; i++)
		check_device(l, &l->t->devices[i], m);
	check_device_names(l->t, m);
	check_users(l->t, m);
	check_parameters(l->t, m);
}
