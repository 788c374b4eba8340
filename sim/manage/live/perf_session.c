/* PerfMon's sessions. Each is a JSON object: {user, used, counters: {PATH: true}}. */
#include "sim/manage/live/perf.h"

#include <string.h>

#include "sim/manage/live/query.h"

#define SESSIONS_MAX 200
#define COUNTERS_MAX 5000 /* in one session */
#define IDLE_NS	     (25LL * 3600 * 1000000000)

/* Locks the state, and drops the sessions that have expired. */
static struct perf_state *lock(struct live_request *r)
{
	struct perf_state *state = r->call->state;
	int64_t now = manage_now(r->call);
	const char *handle;
	json_t *session;
	void *next;

	pthread_mutex_lock(&state->mutex);
	json_object_foreach_safe(state->sessions, next, handle, session)
	{
		if (now - live_number(session, "used") >= IDLE_NS)
			json_object_del(state->sessions, handle);
	}
	return state;
}

static int unlock(struct perf_state *state, int result)
{
	pthread_mutex_unlock(&state->mutex);
	return result;
}

static const char *handle_of(const struct live_request *r)
{
	const char *handle = envelope_field(r->operation, "SessionHandle");

	return handle ? handle : "";
}

/* The counters of the request's session, or NULL with r->err. The state must be locked. */
static json_t *use_session(struct live_request *r, struct perf_state *state)
{
	json_t *session = json_object_get(state->sessions, handle_of(r));

	if (!session || strcmp(sim_json_string(session, "user"), r->call->user) != 0) {
		sim_fail(&r->err, SIM_USAGE,
			 "Session handle '%.60s' not found: it has been closed, has expired, or "
			 "belongs "
			 "to another node or user; call perfmonOpenSession",
			 handle_of(r));
		return NULL;
	}
	json_object_set_new(session, "used", json_integer(manage_now(r->call)));
	return json_object_get(session, "counters");
}

int perf_open_session(struct live_request *r)
{
	struct perf_state *state = lock(r);
	char handle[DB_PKID];

	if (json_object_size(state->sessions) >= SESSIONS_MAX)
		return unlock(state, sim_fail(&r->err, SIM_FAILED,
					      "this node has %d open sessions; close one with "
					      "perfmonCloseSession",
					      SESSIONS_MAX));
	db_pkid(r->call->db, handle);
	json_object_set_new(state->sessions, handle,
			    json_pack("{s:s, s:I, s:{}}", "user", r->call->user, "used",
				      (json_int_t)manage_now(r->call), "counters"));
	live_put(r->out, "perfmonOpenSessionReturn", handle);
	return unlock(state, 0);
}

int perf_close_session(struct live_request *r)
{
	struct perf_state *state = lock(r);

	if (!use_session(r, state))
		return unlock(state, -1);
	json_object_del(state->sessions, handle_of(r));
	return unlock(state, 0);
}

/* ---- counters ---- */

/* Clients split this text at the semicolons, so nothing may follow the list. */
static void reject(struct live_request *r, const char *doing, const char *path)
{
	if (!*r->err.text)
		sim_fail(&r->err, SIM_FAILED,
			 "Error found in %s counters: Error=101 ErrorMsg=", doing);
	if (strlen(r->err.text) + strlen(path) + 2 > sizeof(r->err.text))
		return;
	sim_error_append(&r->err, path);
	sim_error_append(&r->err, ";");
}

static const xmlNode *first_counter(const struct live_request *r)
{
	return envelope_child(envelope_child(r->operation, "ArrayOfCounter"), NULL);
}

static const char *path_in(const xmlNode *counter)
{
	const char *name = envelope_field(counter, "Name");

	return name ? name : envelope_token(counter);
}

/* The instance need not exist yet: a phone may fail over to the node later. */
static bool is_valid(const struct live_request *r, const json_t *nodes, const char *text)
{
	const struct perf_object *object;
	struct perf_counter counter;
	struct perf_path path;

	return perf_path_parse(&path, text) && perf_node(r, nodes, path.host) &&
	       (object = perf_object_named(path.object)) &&
	       object->has_instances == (*path.instance != '\0') &&
	       perf_counter_named(object, path.counter, &counter);
}

int perf_add_counters(struct live_request *r)
{
	json_t *nodes = perf_nodes(r), *valid, *counters;
	struct perf_state *state;

	if (!nodes)
		return -1;
	valid = json_object();
	for (const xmlNode *e = first_counter(r); e; e = envelope_next(e, NULL))
		if (is_valid(r, nodes, path_in(e)))
			json_object_set_new(valid, path_in(e), json_true());
		else
			reject(r, "Adding", path_in(e));
	json_decref(nodes);
	state = lock(r);
	counters = use_session(r, state);
	if (counters) {
		json_t *all = json_copy(counters);

		json_object_update(all, valid);
		if (json_object_size(all) > COUNTERS_MAX)
			sim_fail(&r->err, SIM_USAGE,
				 "a session can hold at most %d counters; open another one",
				 COUNTERS_MAX);
		else
			json_object_update(counters, valid);
		json_decref(all);
	}
	json_decref(valid);
	return unlock(state, *r->err.text ? -1 : 0);
}

int perf_remove_counters(struct live_request *r)
{
	struct perf_state *state = lock(r);
	json_t *counters = use_session(r, state);

	for (const xmlNode *e = first_counter(r); counters && e; e = envelope_next(e, NULL))
		if (json_object_del(counters, path_in(e)) < 0)
			reject(r, "Removing", path_in(e));
	return unlock(state, *r->err.text ? -1 : 0);
}

/* ---- collection ---- */

/* Counters of the same object on the same node share one sample. */
struct source {
	struct perf_path path;
	const struct perf_object *object;
	const json_t *node;
	char key[PERF_PATH_MAX];
};

static void read_source(struct source *s, const struct live_request *r, const json_t *nodes,
			const char *text)
{
	perf_path_parse(&s->path, text);
	s->object = perf_object_named(s->path.object);
	s->node = perf_node(r, nodes, s->path.host);
	snprintf(s->key, sizeof(s->key), "%lld %s", live_number(s->node, "number"),
		 s->object->name);
}

static void write_counters(struct live_request *r, const json_t *nodes, json_t *counters)
{
	json_t *instances = json_object(), *samples = json_object(), *unused;
	struct perf_counter counter;
	struct source s;
	const char *text;

	json_object_foreach(counters, text, unused)
	{
		read_source(&s, r, nodes, text);
		if (!json_object_get(instances, s.key))
			json_object_set_new(instances, s.key, json_array());
		json_array_append_new(json_object_get(instances, s.key),
				      json_string(s.path.instance));
	}
	json_object_foreach(counters, text, unused)
	{
		const json_t *values;

		read_source(&s, r, nodes, text);
		if (!json_object_get(samples, s.key)) {
			json_t *sample = json_is_true(json_object_get(s.node, "reachable"))
						 ? perf_sample(r, s.object, s.node,
							       json_object_get(instances, s.key))
						 : NULL;

			json_object_set_new(samples, s.key, sample ? sample : json_null());
		}
		values = json_object_get(json_object_get(samples, s.key), s.path.instance);
		perf_counter_named(s.object, s.path.counter, &counter);
		perf_write_value(r->out, "ns1:", "perfmonCollectSessionDataReturn", text,
				 json_object_get(values, counter.name));
	}
	json_decref(instances);
	json_decref(samples);
}

int perf_collect_session(struct live_request *r)
{
	struct perf_state *state = lock(r);
	json_t *counters = json_deep_copy(use_session(r, state));
	json_t *nodes;
	int result;

	unlock(state, 0);
	nodes = counters ? perf_nodes(r) : NULL;
	result = nodes ? 0 : -1;
	if (nodes)
		write_counters(r, nodes, counters);
	json_decref(nodes);
	json_decref(counters);
	return result;
}
