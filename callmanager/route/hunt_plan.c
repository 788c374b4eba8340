#include "callmanager/route/hunt_plan.h"

#include <stdio.h>
#include <string.h>

#include "common/base/roster.h"

struct entry {
	const char *name;	  /* points into a message */
	ProtobufCMessage *config; /* own copy; NULL for a member */
};

struct tables {
	struct roster lists, groups, members;
};

struct cm_hunt_plan {
	struct tables now, next;
};

static struct roster_key key_of(const void *row)
{
	const struct entry *entry = row;

	return (struct roster_key){ entry->name, strlen(entry->name) };
}

static const struct roster_kind by_name = { sizeof(struct entry), key_of };

static const struct entry *find(const struct roster *table, const char *name)
{
	return roster_find(&by_name, table, name, strlen(name));
}

static void clear_table(struct roster *table)
{
	const struct entry *entry;

	for (uint32_t at = 0; (entry = roster_next(&by_name, table, &at));)
		free(entry->config);
	roster_free(table);
}

static void clear(struct tables *t)
{
	clear_table(&t->members);
	clear_table(&t->groups);
	clear_table(&t->lists);
}

struct cm_hunt_plan *cm_hunt_plan_new(void)
{
	struct cm_hunt_plan *plan = calloc(1, sizeof *plan);

	if (!plan)
		abort();
	return plan;
}

void cm_hunt_plan_destroy(struct cm_hunt_plan **plan)
{
	clear(&(*plan)->now);
	clear(&(*plan)->next);
	free(*plan);
	*plan = NULL;
}

void cm_hunt_plan_load_begin(struct cm_hunt_plan *plan)
{
	clear(&plan->next);
}

static void load_group(struct tables *t, const LineGroupConfig *config)
{
	LineGroupConfig *copy = msg_clone(config);

	roster_add(&by_name, &t->groups, &(struct entry){ copy->name, &copy->base });
	for (size_t i = 0; i < copy->n_member; i++)
		if (!find(&t->members, copy->member[i]))
			roster_add(&by_name, &t->members, &(struct entry){ copy->member[i], NULL });
}

void cm_hunt_plan_load(struct cm_hunt_plan *plan, const DbNumbersRes *page)
{
	struct tables *t = &plan->next;

	if (page->line_group && !find(&t->groups, page->line_group->name))
		load_group(t, page->line_group);
	if (page->hunt_list && !find(&t->lists, page->hunt_list->name)) {
		HuntListConfig *copy = msg_clone(page->hunt_list);

		roster_add(&by_name, &t->lists, &(struct entry){ copy->name, &copy->base });
	}
}

void cm_hunt_plan_load_end(struct cm_hunt_plan *plan)
{
	clear(&plan->now);
	plan->now = plan->next;
	memset(&plan->next, 0, sizeof plan->next);
}

const HuntListConfig *cm_hunt_plan_list(const struct cm_hunt_plan *plan, const char *name)
{
	const struct entry *entry = find(&plan->now.lists, name);

	return entry ? (const HuntListConfig *)entry->config : NULL;
}

const LineGroupConfig *cm_hunt_plan_group(const struct cm_hunt_plan *plan, const char *name)
{
	const struct entry *entry = find(&plan->now.groups, name);

	return entry ? (const LineGroupConfig *)entry->config : NULL;
}

bool cm_hunt_plan_has_members(const struct cm_hunt_plan *plan)
{
	return plan->now.members.n > 0;
}

const char *cm_hunt_plan_member(const struct cm_hunt_plan *plan, const LineConfig *line)
{
	const char *partition = line->partition ? line->partition : "";
	const struct entry *entry;
	char name[CM_MEMBER_SIZE];

	snprintf(name, sizeof name, "%s%s%s", line->dn, *partition ? "/" : "", partition);
	entry = find(&plan->now.members, name);
	return entry ? entry->name : NULL;
}
