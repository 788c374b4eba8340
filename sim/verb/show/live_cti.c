/* live providers, open-devices and open-lines: the collector's records of CTI applications. */
#include "sim/verb/show/live.h"

#include "sim/base/json_text.h"
#include "sim/base/selection.h"

enum level { PROVIDER, DEVICE, LINE, LEVELS };
enum { IDS, ADDRESSES, USERS, NAMES, NUMBERS, SELECTIONS };

static const char *const statuses[] = {
	[SIM_CTI_OPEN] = "Open",
	[SIM_CTI_CLOSED] = "Closed",
	[SIM_CTI_OPEN_FAILED] = "OpenFailed",
};

struct search {
	struct live_query *q;
	struct live_query_node *node;
	enum level wanted;
	struct sim_selection selections[SELECTIONS];
	const struct sim_cti_item *path[LEVELS];
	char id[ALARM_VALUE_MAX + 48]; /* of path[PROVIDER] */
};

static json_t *describe(const struct search *s, const struct sim_cti_item *item)
{
	return json_pack("{s:o, s:s, s:I, s:I}", "name", sim_json_text(item->name), "status",
			 statuses[item->status], "reason", (json_int_t)item->reason, "time",
			 sim_collector_time(s->q->collector, item->time_ns));
}

static void add_row(struct search *s)
{
	static const char *const keys[] = { "provider", "device", "line" };
	json_t *row = live_query_row(s->q, s->node);

	if (!row)
		return;
	json_object_set_new(row, "id", sim_json_text(s->id));
	json_object_set_new(row, "address", sim_json_text(s->path[PROVIDER]->address));
	for (size_t level = PROVIDER; level <= s->wanted && level < LEVELS; level++)
		json_object_set_new(row, keys[level], describe(s, s->path[level]));
	if (s->wanted != PROVIDER)
		json_object_set_new(row, "media", json_boolean(s->path[DEVICE]->media));
}

static bool is_selected(struct search *s, enum level level, const struct sim_cti_item *item)
{
	if (level != PROVIDER)
		return sim_selection_has(&s->selections[level == DEVICE ? NAMES : NUMBERS],
					 item->name);
	snprintf(s->id, sizeof(s->id), "%s-%s-%s", item->name, item->address, item->key);
	return sim_selection_has(&s->selections[IDS], s->id) &&
	       sim_selection_has(&s->selections[ADDRESSES], item->address) &&
	       sim_selection_has(&s->selections[USERS], item->name);
}

static void walk(struct search *s, enum level level, const struct sim_cti_item *items)
{
	for (const struct sim_cti_item *item = items; item; item = item->hh.next) {
		s->path[level] = item;
		s->node->omitted |= !item->name; /* see mark_incomplete() in collector_cti.c */
		if (!item->name || !is_selected(s, level, item))
			continue;
		if (level < s->wanted)
			walk(s, level == PROVIDER ? DEVICE : LINE, item->items);
		else if (live_query_wants(s->q, "status", statuses[item->status]))
			add_row(s);
	}
}

static int search(struct live_query *q, enum level wanted)
{
	static const char *const keys[] = { "ids", "addresses", "users", "names", "numbers" };
	struct search s = { .q = q, .wanted = wanted };
	int result = 0;

	for (size_t i = 0; result == 0 && i < SELECTIONS; i++)
		result = sim_selection_read(&s.selections[i], json_object_get(q->filter, keys[i]),
					    q->call->err);
	for (s.node = q->nodes; result == 0 && s.node < q->nodes + q->nodes_n; s.node++)
		if (s.node->reachable)
			walk(&s, PROVIDER, sim_collected(q->collector, s.node->number)->providers);
	for (size_t i = 0; i < SELECTIONS; i++)
		sim_selection_free(&s.selections[i]);
	return result;
}

int live_query_providers(struct live_query *q)
{
	return search(q, PROVIDER);
}

int live_query_open_devices(struct live_query *q)
{
	return search(q, DEVICE);
}

int live_query_open_lines(struct live_query *q)
{
	return search(q, LINE);
}
