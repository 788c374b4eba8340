#include "sim/report/chart.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/report/report_private.h"
#include "sim/state/state.h"

#define SERVERS		 (SRST_NODE_LAST + 1) /* by node number; 0 stands for none */
#define MERGED_SAMPLES	 (REPORT_CHART_SAMPLES_MAX / 4 * 3)
#define MERGED_INTERVALS (REPORT_CHART_SAMPLES_MAX / 8)

struct sample {
	int64_t at_ns;
	uint32_t total, counts[SERVERS];
};

struct report_chart {
	struct cluster_state *state;
	struct sample *samples;
	size_t samples_n, samples_size;
	json_t *faults; /* as in the result, but with times in nanoseconds */
	bool incomplete, changed, faults_omitted;
	bool unsampled; /* a device has changed since the last sample */
};

static void note_change(void *arg, const struct state_process *p, enum state_phase before)
{
	(void)p;
	(void)before;
	((struct report_chart *)arg)->unsampled = true;
}

static bool is_server(unsigned node, unsigned app)
{
	return app == SDL_APP_CALLMANAGER && node > 0 && node < SERVERS;
}

struct report_chart *report_chart_new(void)
{
	struct report_chart *c = checked_calloc(1, sizeof(*c));

	c->faults = checked_pointer(json_array());
	c->state = state_new(NULL);
	c->state->ignored = ~(1U << ROLE_STATION | 1U << ROLE_PHONE);
	c->state->changed = note_change;
	c->state->changed_arg = c;
	return c;
}

void report_chart_destroy(struct report_chart **chart)
{
	struct report_chart *c = *chart;

	if (!c)
		return;
	state_destroy(&c->state);
	json_decref(c->faults);
	free(c->samples);
	free(c);
	*chart = NULL;
}

/* ---- samples ---- */

/* Keeps the lowest and the last of the old samples in each interval, so that no outage vanishes. */
static void merge_old_samples(struct report_chart *c)
{
	struct sample *s = c->samples;
	const int64_t from_ns = s[0].at_ns;
	const int64_t interval_ns = (s[MERGED_SAMPLES].at_ns - from_ns) / MERGED_INTERVALS + 1;
	size_t kept = 1, lowest = 1;

	for (size_t i = 1; i < MERGED_SAMPLES; i++) {
		if (s[i].total < s[lowest].total)
			lowest = i;
		if (i + 1 < MERGED_SAMPLES && (s[i].at_ns - from_ns) / interval_ns ==
						      (s[i + 1].at_ns - from_ns) / interval_ns)
			continue;
		if (lowest != i)
			s[kept++] = s[lowest];
		s[kept++] = s[i];
		lowest = i + 1;
	}
	memmove(s + kept, s + MERGED_SAMPLES, (c->samples_n - MERGED_SAMPLES) * sizeof(*s));
	c->samples_n -= MERGED_SAMPLES - kept;
}

static void take_sample(struct report_chart *c, int64_t at_ns)
{
	const struct sample *last = c->samples_n ? &c->samples[c->samples_n - 1] : NULL;
	struct sample s = { .at_ns = at_ns };

	c->unsampled = false;
	for (const struct state_program *p = c->state->programs; p; p = p->next)
		if (is_server(p->node, p->app)) {
			s.counts[p->node] = p->serving;
			s.total += p->serving;
		}
	if (last && !memcmp(last->counts, s.counts, sizeof(s.counts)))
		return;
	/* The event logs of real-time programs are not read in exact order. */
	if (last && at_ns <= last->at_ns) {
		s.at_ns = last->at_ns;
		c->samples_n--;
	}
	if (c->samples_n == REPORT_CHART_SAMPLES_MAX)
		merge_old_samples(c);
	REPORT_GROW(c->samples, c->samples_n, c->samples_size);
	c->samples[c->samples_n++] = s;
	c->changed = true;
}

/* ---- entries ---- */

void report_chart_program(struct report_chart *c, uint8_t node, uint16_t app, const char *name)
{
	if (!name || !is_server(node, app))
		return;
	snprintf(state_program_add(c->state, node, app, NULL)->name, SIM_NAME_SIZE, "%s", name);
	c->changed = true;
}

/* A CallManager goes by the name of its node. NULL if there is none. */
static json_t *server_name(const struct report_chart *c, uint8_t node)
{
	const struct state_program *p = state_program_at(c->state, node, SDL_APP_CALLMANAGER);
	const char *suffix = p ? strstr(p->name, sim_server_suffix(p->app)) : NULL;
	char name[SIM_NAME_SIZE];

	if (!p || !*p->name)
		return NULL;
	snprintf(name, sizeof(name), "%.*s", suffix ? (int)(suffix - p->name) : SIM_NAME_SIZE - 1,
		 p->name);
	return sim_json_text(name);
}

void report_chart_fault(struct report_chart *c, int64_t at_ns, const char *text)
{
	struct sim_fault f;

	sim_fault_parse(&f, text, strlen(text));
	if (json_array_size(c->faults) == REPORT_CHART_FAULTS_MAX)
		c->faults_omitted = json_array_remove(c->faults, 0) == 0;
	json_array_append_new(c->faults,
			      json_pack("[I, o, b]", (json_int_t)at_ns, sim_json_text(text),
					sim_fault_role(&f) == FAULT_ENDS));
	c->changed = true;
	state_follow_fault(c->state, at_ns, &f);
	if (c->samples_n)
		take_sample(c, at_ns);
}

void report_chart_add(struct report_chart *c, const struct sdl_record_entry *e)
{
	const bool starts = e->kind == SDL_REC_START && is_server(e->node, e->app);
	char *text;

	if (e->kind == SDL_REC_FAULT) {
		text = checked_pointer(strndup((const char *)e->payload, e->payload_len));
		report_chart_fault(c, e->time_ns, text);
		free(text);
		return;
	}
	state_follow(c->state, e);
	c->changed |= starts;
	if (c->unsampled || starts)
		take_sample(c, e->time_ns);
}

/* ---- lost entries ---- */

void report_chart_lose(struct report_chart *c)
{
	c->changed = c->changed || !c->incomplete;
	c->incomplete = true;
}

void report_chart_recover(struct report_chart *c, const json_t *status, int64_t asked_ns)
{
	const json_t *item;
	json_t *nodes, *name;
	size_t i;

	if (!c->incomplete || !json_object_get(status, "devices"))
		return;
	nodes = json_object();
	json_array_foreach(json_object_get(status, "programs"), i, item)
	{
		const uint8_t node = (uint8_t)json_integer_value(json_object_get(item, "node"));
		const uint16_t app = (uint16_t)json_integer_value(json_object_get(item, "app"));

		if (!is_server(node, app))
			continue;
		report_chart_program(c, node, app, sim_json_string(item, "name"));
		state_program_at(c->state, node, app)->state =
			strcmp(sim_json_string(item, "state"), sim_state_name(SIM_FROZEN)) != 0
				? SIM_READY
				: SIM_FROZEN;
		name = server_name(c, node);
		json_object_set_new(nodes, json_string_value(name), json_integer(node));
		json_decref(name);
	}
	json_array_foreach(json_object_get(status, "devices"), i, item)
	{
		const json_t *at = json_array_get(json_object_get(item, "at"), 0);

		at = at ? at : json_array_get(json_object_get(item, "last_known"), 0);
		state_correct(c->state, sim_json_string(item, "name"),
			      (uint8_t)json_integer_value(
				      json_object_get(nodes, sim_json_string(at, "node"))),
			      asked_ns);
	}
	json_decref(nodes);
	c->samples_n = 0;
	c->incomplete = false;
	take_sample(c, asked_ns);
}

/* ---- output ---- */

const char *report_chart_fault_at(const struct report_chart *c, size_t back, int64_t *at_ns)
{
	const json_t *fault = json_array_get(c->faults, json_array_size(c->faults) - 1 - back);

	*at_ns = json_integer_value(json_array_get(fault, 0));
	return json_string_value(json_array_get(fault, 1));
}

bool report_chart_changed(struct report_chart *c)
{
	const bool changed = c->changed;

	c->changed = false;
	return changed;
}

static json_t *milliseconds(int64_t ns)
{
	const int64_t us = ns / 1000;

	return json_real((double)us / 1000);
}

json_t *report_chart_json(const struct report_chart *c, int64_t zero_ns)
{
	json_t *nodes = json_array(), *samples = json_array(), *faults = json_deep_copy(c->faults);
	bool named[SERVERS];
	json_t *fault;
	size_t i;

	for (int node = 1; node < SERVERS; node++) {
		json_t *name = server_name(c, (uint8_t)node);

		if ((named[node] = name != NULL))
			json_array_append_new(nodes, json_pack("[i, o]", node, name));
	}
	for (const struct sample *s = c->samples; s && s < c->samples + c->samples_n; s++) {
		json_t *row =
			json_pack("[o]", milliseconds(s->at_ns > zero_ns ? s->at_ns - zero_ns : 0));

		for (int node = 1; node < SERVERS; node++)
			if (named[node])
				json_array_append_new(row, json_integer(s->counts[node]));
		if (s->at_ns < zero_ns)
			json_array_clear(samples);
		json_array_append_new(samples, row);
	}
	while (json_array_size(faults) &&
	       json_integer_value(json_array_get(json_array_get(faults, 0), 0)) < zero_ns)
		json_array_remove(faults, 0);
	json_array_foreach(faults, i, fault) json_array_set_new(
		fault, 0, milliseconds(json_integer_value(json_array_get(fault, 0)) - zero_ns));
	return json_pack("{s:o, s:o, s:o, s:b, s:b}", "nodes", nodes, "samples", samples, "faults",
			 faults, "complete", !c->incomplete, "faults_omitted", c->faults_omitted);
}
