/* --step: before a fault the user is asked what will happen, and may take his time. The cluster goes on
 * meanwhile, but his thinking is no part of what anything took. */
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/wrap.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/script/engine.h"
#include "sim/verb/show/snapshot.h"

static bool is_frozen_or_cut(const struct sim_program *p)
{
	bool cut = false;

	for (size_t i = 0; i < SIM_PROGRAMS_MAX; i++)
		cut |= p->cut[i];
	return p->state == SIM_FROZEN || (cut && p->state != SIM_DOWN);
}

static bool has_ringing_call(const json_t *place)
{
	const json_t *calls = json_object_get(place, "calls");

	for (size_t i = 0; i < json_array_size(calls); i++) {
		const json_t *call = json_array_get(calls, i);
		const char *state = json_string_value(json_object_get(call, "state"));

		if (!strcmp(state, "OFFERING") || !strcmp(state, "ACCEPTED") ||
		    !strcmp(state, "RINGBACK"))
			return true;
	}
	return false;
}

static bool a_call_rings(struct sim_host *host)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	json_t *snapshot, *devices;
	bool rings = false;

	if (!out)
		abort();
	sim_snapshot_write(host, false, false, out);
	fclose(out);
	snapshot = json_loads(text, 0, NULL);
	devices = json_object_get(snapshot, "devices");
	for (size_t i = 0; i < json_array_size(devices); i++) {
		const json_t *places = json_object_get(json_array_get(devices, i), "at");

		for (size_t k = 0; k < json_array_size(places); k++)
			rings |= has_ringing_call(json_array_get(places, k));
	}
	json_decref(snapshot);
	free(text);
	return rings;
}

/* In real time, a pause would prolong a freeze, a cut, a database fault or the ringing of a call, and
 * the outcome of those depends on how long they last. */
bool engine_may_ask(const struct engine *e)
{
	size_t n;
	const struct sim_program *programs = sim_host_programs(e->host, &n);

	if (!e->run->options.real)
		return true;
	for (size_t i = 0; i < n; i++)
		if (is_frozen_or_cut(&programs[i]))
			return false;
	return !sim_host_has_outside_cut(e->host) && !sim_host_damaged(e->host) &&
	       !a_call_rings(e->host);
}

void engine_ask(struct engine *e, const char *what)
{
	int64_t from_ns = sim_host_now(e->host);

	sim_wrap("  next: %s. What will happen, and what will the application see? (Enter) ", what);
	for (int c = getchar(); c != '\n' && c != EOF;)
		c = getchar();
	e->pauses = realloc(e->pauses, (e->pauses_n + 1) * sizeof(*e->pauses));
	if (!e->pauses)
		abort();
	e->pauses[e->pauses_n++] = (struct engine_pause){ from_ns, sim_host_now(e->host) };
}

int64_t engine_took(const struct engine *e, int64_t from_ns, int64_t to_ns)
{
	int64_t took = to_ns - from_ns;

	for (size_t i = 0; i < e->pauses_n; i++) {
		const struct engine_pause *p = &e->pauses[i];
		int64_t begin = p->from_ns > from_ns ? p->from_ns : from_ns;
		int64_t end = p->to_ns < to_ns ? p->to_ns : to_ns;

		if (end > begin)
			took -= end - begin;
	}
	return took;
}
