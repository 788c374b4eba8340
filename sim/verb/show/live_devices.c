/* live devices: the collector's records of registrations. */
#include "sim/verb/show/live.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/media_type.h"
#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/base/selection.h"

static const char *const statuses[] = {
	[SIM_NOT_SEEN] = "UnRegistered", /* its node has lost power */
	[SIM_REGISTERED] = "Registered",  [SIM_UNREGISTERED] = "UnRegistered",
	[SIM_REJECTED] = "Rejected",	  [SIM_PARTIALLY_REGISTERED] = "PartiallyRegistered",
	[SIM_STATUS_UNKNOWN] = "Unknown",
};

struct search {
	struct live_query *q;
	struct sim_selection names, addresses;
	json_int_t model; /* 0 = any */
	bool current, history;
	const struct sim_registration **found;
	size_t found_n;
};

static bool is_cti(const struct sim_registration *r)
{
	return r->model == DB_MODEL_CTI_PORT || r->model == DB_MODEL_CTI_ROUTE_POINT;
}

static const char *class_of(const struct sim_registration *r)
{
	if (r->trunk)
		return r->sip ? "SIPTrunk" : r->model == SIM_MODEL_MGCP ? "Gateway" : "H323";
	if (r->model == DB_MODEL_VOICE_MAIL_PORT)
		return "VoiceMail";
	if (media_type_of_model(r->model))
		return "MediaResources";
	return is_cti(r) ? "Cti" : "Phone";
}

static const char *protocol_of(const struct sim_registration *r)
{
	return r->sip ? "SIP" : r->trunk ? "Unknown" : "SCCP";
}

static const char *address_of(const struct live_query *q, const struct sim_registration *r)
{
	return is_cti(r) ? sim_collector_opener(q->collector, r->name) : r->address;
}

/* A node may notice the loss of a device only after the device has registered elsewhere. A
 * registration therefore counts as news for as long as its CallManager is running. */
static int64_t confirmed_ns(const struct live_query *q, uint8_t node,
			    const struct sim_registration *r)
{
	const struct sim_program *p;

	if (r->status != SIM_REGISTERED)
		return r->time_ns;
	p = sim_host_program_at(q->call->host, node, SDL_APP_CALLMANAGER);
	return p && p->state == SIM_FROZEN ? p->since_ns : INT64_MAX;
}

static bool is_current(const struct live_query *q, const struct sim_registration *r)
{
	const struct sim_registration *best = NULL;
	int64_t best_ns = 0;

	for (const struct live_query_node *n = q->nodes; n < q->nodes + q->nodes_n; n++) {
		const struct sim_registration *other =
			sim_collected_device(sim_collected(q->collector, n->number), r->name);
		int64_t ns;

		if (!other || !n->reachable)
			continue;
		ns = confirmed_ns(q, n->number, other);
		if (!best || ns > best_ns || (ns == best_ns && other->time_ns > best->time_ns)) {
			best = other;
			best_ns = ns;
		}
	}
	return best == r;
}

/* A trunk runs on several nodes at once. Its current record is the first with the best status. */
static bool is_current_trunk(const struct live_query *q, const struct sim_registration *r)
{
	static const int rank[] = {
		[SIM_STATUS_UNKNOWN] = 1, [SIM_PARTIALLY_REGISTERED] = 2, [SIM_REGISTERED] = 3
	};
	const struct sim_registration *best = NULL;

	for (const struct live_query_node *n = q->nodes; n < q->nodes + q->nodes_n; n++) {
		struct sim_registration *other;

		HASH_FIND_STR(sim_collected(q->collector, n->number)->trunks, r->key, other);
		if (other && n->reachable && (!best || rank[other->status] > rank[best->status]))
			best = other;
	}
	return best == r;
}

static void consider(struct search *s, const struct sim_registration *r)
{
	if (r && (r->status != SIM_NOT_SEEN || (s->history && r->time_ns)) &&
	    (!s->model || s->model == r->model) &&
	    live_query_wants(s->q, "status", statuses[r->status]) &&
	    live_query_wants(s->q, "class", class_of(r)) &&
	    live_query_wants(s->q, "protocol", protocol_of(r)) &&
	    sim_selection_has(&s->addresses, address_of(s->q, r)) &&
	    (!s->current || (r->trunk ? is_current_trunk(s->q, r) : is_current(s->q, r))))
		s->found[s->found_n++] = r;
}

static int by_name(const void *a, const void *b)
{
	return strcmp((*(const struct sim_registration *const *)a)->key,
		      (*(const struct sim_registration *const *)b)->key);
}

static void describe(const struct live_query *q, const struct sim_registration *r, json_t *row)
{
	json_object_update_new(
		row, json_pack("{s:o, s:s, s:i, s:s, s:s, s:i, s:I, s:s, s:I, s:I, s:I}", "name",
			       sim_json_text(r->name), "class", class_of(r), "model", r->model,
			       "protocol", protocol_of(r), "status", statuses[r->status], "reason",
			       r->reason, "time", sim_collector_time(q->collector, r->time_ns),
			       "address", address_of(q, r), "attempts", (json_int_t)r->attempts,
			       "calls", (json_int_t)r->calls_attempted, "active",
			       r->active_ns ? sim_collector_time(q->collector, r->active_ns) : 0));
}

static void search_node(struct search *s, struct live_query_node *node)
{
	const struct sim_collected *is = sim_collected(s->q->collector, node->number);
	bool scan = s->names.all || s->names.patterns_n;
	size_t room = (scan ? HASH_COUNT(is->devices) : s->names.names_n) + HASH_COUNT(is->trunks);

	s->found = (const struct sim_registration **)calloc(room + 1, sizeof(*s->found));
	if (!s->found)
		abort();
	s->found_n = 0;
	for (const struct sim_registration *r = is->devices; scan && r; r = r->hh.next)
		if (sim_selection_has(&s->names, r->name))
			consider(s, r);
	for (size_t i = 0; !scan && i < s->names.names_n; i++)
		consider(s, sim_collected_device(is, s->names.names[i]));
	for (const struct sim_registration *r = is->trunks; r; r = r->hh.next)
		if (r->model != SIM_MODEL_HUNT_LIST && sim_selection_has(&s->names, r->name))
			consider(s, r);
	qsort((void *)s->found, s->found_n, sizeof(*s->found), by_name);
	for (size_t i = 0; i < s->found_n; i++) {
		json_t *row = live_query_row(s->q, node);

		if (row)
			describe(s->q, s->found[i], row);
	}
	free((void *)s->found);
}

int live_query_devices(struct live_query *q)
{
	struct search s = { .q = q,
			    .model = json_integer_value(json_object_get(q->filter, "model")),
			    .current = json_is_true(json_object_get(q->filter, "current")),
			    .history = json_is_true(json_object_get(q->filter, "history")) };
	int result =
		sim_selection_read(&s.names, json_object_get(q->filter, "names"), q->call->err);

	sim_collector_place(q->collector, false);
	if (result == 0)
		result = sim_selection_read(&s.addresses, json_object_get(q->filter, "addresses"),
					    q->call->err);
	for (size_t i = 0; result == 0 && i < q->nodes_n; i++)
		if (q->nodes[i].reachable || s.history)
			search_node(&s, &q->nodes[i]);
	sim_selection_free(&s.names);
	sim_selection_free(&s.addresses);
	return result;
}
