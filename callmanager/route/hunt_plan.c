#include "callmanager/route/hunt_plan.h"

#include <stdio.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/roster.h"

struct entry {
	const char *name;	  /* points into a message */
	ProtobufCMessage *config; /* own copy; NULL for a member */
};

struct cm_hunt_plan {
	struct roster lists, groups, members;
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

void cm_hunt_plan_clear(struct cm_hunt_plan *plan)
{
	clear_table(&plan->members);
	clear_table(&plan->groups);
	clear_table(&plan->lists);
}

struct cm_hunt_plan *cm_hunt_plan_new(void)
{
	return checked_calloc(1, sizeof(struct cm_hunt_plan));
}

void cm_hunt_plan_destroy(struct cm_hunt_plan **plan)
{
	cm_hunt_plan_clear(*plan);
	free(*plan);
	*plan = NULL;
}

static void load_group(struct cm_hunt_plan *plan, const LineGroupConfig *config)
{
	LineGroupConfig *copy = msg_clone(config);

	roster_add(&by_name, &plan->groups, &(struct entry){ copy->name, &copy->base });
	for (size_t i = 0; i < copy->n_member; i++)
		if (!find(&plan->members, copy->member[i]))
			roster_add(&by_name, &plan->members,
				   &(struct entry){ copy->member[i], NULL });
}

void cm_hunt_plan_load(struct cm_hunt_plan *plan, const DbNumbersRes *page)
{
	if (page->line_group && !find(&plan->groups, page->line_group->name))
		load_group(plan, page->line_group);
	if (page->hunt_list && !find(&plan->lists, page->hunt_list->name)) {
		HuntListConfig *copy = msg_clone(page->hunt_list);

		roster_add(&by_name, &plan->lists, &(struct entry){ copy->name, &copy->base });
	}
}

const HuntListConfig *cm_hunt_plan_list(const struct cm_hunt_plan *plan, const char *name)
{
	const struct entry *entry = find(&plan->lists, name);

	return entry ? (const HuntListConfig *)entry->config : NULL;
}

const LineGroupConfig *cm_hunt_plan_group(const struct cm_hunt_plan *plan, const char *name)
{
	const struct entry *entry = find(&plan->groups, name);

	return entry ? (const LineGroupConfig *)entry->config : NULL;
}

bool cm_hunt_plan_has_members(const struct cm_hunt_plan *plan)
{
	return plan->members.n > 0;
}

const char *cm_hunt_plan_member(const struct cm_hunt_plan *plan, const LineConfig *line)
{
	const char *partition = line->partition ? line->partition : "";
	const struct entry *entry;
	char name[CM_MEMBER_SIZE];

	snprintf(name, sizeof name, "%s%s%s", line->dn, *partition ? "/" : "", partition);
	entry = find(&plan->members, name);
	return entry ? entry->name : NULL;
}

void cm_hunt_plan_facts(const struct cm_hunt_plan *plan, struct sdl_facts *f)
{
	const struct roster *tables[] = { &plan->lists, &plan->groups, &plan->members };
	const struct entry *entry;

	for (unsigned i = 0; i < sizeof(tables) / sizeof(tables[0]); i++)
		for (uint32_t at = 0; (entry = roster_next(&by_name, tables[i], &at));)
			SDL_FACT(f, LOADED, entry->config, "%s in hunt table %u", entry->name, i);
}
