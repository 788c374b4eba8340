#include "sim/report/chart.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/srst.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/fault.h"
#include "sim/report/report_private.h"

#define SERVERS		 (SRST_NODE_LAST + 1) /* by node number; 0 stands for none */
#define HOLDERS_MAX	 3		      /* the members of a group */
#define MERGED_SAMPLES	 (REPORT_CHART_SAMPLES_MAX / 4 * 3)
#define MERGED_INTERVALS (REPORT_CHART_SAMPLES_MAX / 8)

struct holder {
	uint64_t station; /* the device's process at the node; 0 = not known */
	uint8_t node;
};

struct device {
	uint64_t phone; /* its process in the phones program */
	/* The newest first. During a partition, several nodes can register a CTI device. */
	struct holder holders[HOLDERS_MAX];
	int64_t changed_ns;
	uint8_t counted_at;
	bool phone_out;
	UT_hash_handle hh, by_phone;
	char name[];
};

struct server {
	char *name;
	uint32_t devices;
	bool stopped; /* down or frozen */
};

struct sample {
	int64_t at_ns;
	uint32_t total, counts[SERVERS];
};

struct report_chart {
	struct device *devices, *phones;
	struct server servers[SERVERS];
	struct sample *samples;
	size_t samples_n, samples_size;
	json_t *faults; /* as in the result, but with times in nanoseconds */
	bool incomplete, changed;
};

static void *must(void *p)
{
	if (!p)
		abort();
	return p;
}

struct report_chart *report_chart_new(void)
{
	struct report_chart *c = must(calloc(1, sizeof(*c)));

	c->faults = must(json_array());
	return c;
}

void report_chart_destroy(struct report_chart **chart)
{
	struct report_chart *c = *chart;
	struct device *d, *next;

	if (!c)
		return;
	HASH_CLEAR(by_phone, c->phones);
	d = c->devices;
	HASH_CLEAR(hh, c->devices);
	for (; d; d = next) {
		next = d->hh.next;
		free(d);
	}
	for (size_t i = 0; i < SERVERS; i++)
		free(c->servers[i].name);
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

	for (size_t i = 1; i < SERVERS; i++) {
		s.counts[i] = c->servers[i].stopped ? 0 : c->servers[i].devices;
		s.total += s.counts[i];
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

/* ---- devices ---- */

static struct device *device_named(struct report_chart *c, const char *name, size_t len)
{
	struct device *d;

	HASH_FIND(hh, c->devices, name, (unsigned)len, d);
	if (d)
		return d;
	d = must(calloc(1, sizeof(*d) + len));
	memcpy(d->name, name, len);
	HASH_ADD(hh, c->devices, name, (unsigned)len, d);
	return d;
}

/* The views of the nodes and the phone are kept apart, because they can arrive in either order. */
static void recount(struct report_chart *c, struct device *d)
{
	c->servers[d->counted_at].devices--;
	d->counted_at = d->phone_out ? 0 : d->holders[0].node;
	c->servers[d->counted_at].devices++;
}

/* Removes a node's registration, unless it belongs to another station. */
static void release(struct report_chart *c, struct device *d, struct holder h)
{
	struct holder kept[HOLDERS_MAX] = { 0 };
	size_t n = 0;

	for (const struct holder *old = d->holders; old < d->holders + HOLDERS_MAX; old++)
		if (old->node != h.node || (h.station && old->station && old->station != h.station))
			kept[n++] = *old;
	memcpy(d->holders, kept, sizeof(kept));
	recount(c, d);
}

static void hold(struct report_chart *c, struct device *d, struct holder h)
{
	release(c, d, (struct holder){ .node = h.node });
	if (d->phone) /* it has left any other node, whether or not that knows */
		memset(d->holders, 0, sizeof(d->holders));
	memmove(d->holders + 1, d->holders, (HOLDERS_MAX - 1) * sizeof(h));
	d->holders[0] = h;
	recount(c, d);
}

static void release_all(struct report_chart *c, uint8_t node)
{
	for (struct device *d = c->devices; d && node; d = d->hh.next)
		release(c, d, (struct holder){ .node = node });
}

static void on_registration(struct report_chart *c, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const bool registers = e->number == SIG_DaRegisterReq;
	const struct holder h = { sdl_pid_pack(e->from), e->node };
	const char *name;
	struct device *d;

	if (!m)
		return;
	name = registers ? ((DaRegistration *)m)->device : ((DaUnregister *)m)->device;
	d = device_named(c, name, strlen(name));
	sdl_fields_free(&m);
	if (registers)
		hold(c, d, h);
	else
		release(c, d, h);
	d->changed_ns = e->time_ns;
	take_sample(c, e->time_ns);
}

static void on_phone(struct report_chart *c, const struct sdl_record_entry *e)
{
	const uint64_t pid = sdl_pid_pack(e->to);
	struct device *d;

	HASH_FIND(by_phone, c->phones, &pid, sizeof(pid), d);
	if (d && e->kind == SDL_REC_STATE) {
		d->phone_out = !report_phone_registered(e->state);
		recount(c, d);
		take_sample(c, e->time_ns);
	} else if (d) { /* the process has stopped, or its number is used again */
		HASH_DELETE(by_phone, c->phones, d);
		d->phone = 0;
		if (d->phone_out)
			memset(d->holders, 0, sizeof(d->holders));
		d->phone_out = false;
	}
	if (e->kind != SDL_REC_LABEL)
		return;
	d = device_named(c, (const char *)e->payload, e->payload_len);
	if (d->phone)
		HASH_DELETE(by_phone, c->phones, d);
	d->phone = pid;
	HASH_ADD(by_phone, c->phones, phone, sizeof(d->phone), d);
}

/* ---- programs and faults ---- */

static bool is_server(unsigned node, unsigned app)
{
	return app == SDL_APP_CALLMANAGER && node > 0 && node < SERVERS;
}

/* A CallManager goes by the name of its node. */
static size_t name_length(const char *name, size_t len)
{
	static const char suffix[] = ":callmanager";
	const size_t n = sizeof(suffix) - 1;

	return len > n && !memcmp(name + len - n, suffix, n) ? len - n : len;
}

static void name_server(struct report_chart *c, uint8_t node, const char *name, size_t len)
{
	free(c->servers[node].name);
	c->servers[node].name = must(strndup(name, name_length(name, len)));
	c->changed = true;
}

void report_chart_program(struct report_chart *c, uint8_t node, uint16_t app, const char *name)
{
	if (name && is_server(node, app))
		name_server(c, node, name, strlen(name));
}

/* 0 if there is none. */
static uint8_t server_named(const struct report_chart *c, const char *name)
{
	const size_t len = name_length(name, strcspn(name, " "));

	for (uint8_t node = 1; node < SERVERS; node++) {
		const char *own = c->servers[node].name;

		if (own && strlen(own) == len && !memcmp(own, name, len))
			return node;
	}
	return 0;
}

static void on_start_or_end(struct report_chart *c, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_START && !c->servers[e->node].name)
		name_server(c, e->node, (const char *)e->payload, e->payload_len);
	release_all(c, e->node);
	c->servers[e->node].stopped = e->kind == SDL_REC_END;
	take_sample(c, e->time_ns);
}

void report_chart_fault(struct report_chart *c, int64_t at_ns, const char *text)
{
	struct sim_fault f;
	uint8_t node;

	sim_fault_parse(&f, text, strlen(text));
	if (json_array_size(c->faults) == REPORT_CHART_FAULTS_MAX)
		json_array_remove(c->faults, 0);
	json_array_append_new(c->faults,
			      json_pack("[I, o, b]", (json_int_t)at_ns, sim_json_text(text),
					sim_fault_role(&f) == FAULT_ENDS));
	c->changed = true;
	if (!sim_fault_has(&f, FAULT_KILLS | FAULT_SUSPENDS) && f.kind != FAULT_THAW)
		return;
	node = server_named(c, f.a);
	c->servers[node].stopped = f.kind != FAULT_THAW;
	if (sim_fault_has(&f, FAULT_KILLS))
		release_all(c, node);
	take_sample(c, at_ns);
}

void report_chart_add(struct report_chart *c, const struct sdl_record_entry *e)
{
	char *text;

	switch (e->kind) {
	case SDL_REC_SIGNAL:
		if ((e->number == SIG_DaRegisterReq || e->number == SIG_DaUnregisterReq) &&
		    is_server(e->node, e->app))
			on_registration(c, e);
		break;
	case SDL_REC_LABEL:
	case SDL_REC_STATE:
	case SDL_REC_STOPPED:
		if (report_is_phone(e->to))
			on_phone(c, e);
		break;
	case SDL_REC_START:
	case SDL_REC_END:
		if (is_server(e->node, e->app))
			on_start_or_end(c, e);
		break;
	case SDL_REC_FAULT:
		text = must(strndup((const char *)e->payload, e->payload_len));
		report_chart_fault(c, e->time_ns, text);
		free(text);
		break;
	default:
		break;
	}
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
	size_t i;

	if (!c->incomplete || !json_object_get(status, "devices"))
		return;
	json_array_foreach(json_object_get(status, "programs"), i, item)
	{
		const char *name = sim_json_string(item, "name");

		report_chart_program(c, (uint8_t)json_integer_value(json_object_get(item, "node")),
				     (uint16_t)json_integer_value(json_object_get(item, "app")),
				     name);
		c->servers[server_named(c, name)].stopped =
			strcmp(sim_json_string(item, "state"), "ready") != 0 &&
			strcmp(sim_json_string(item, "state"), "starting") != 0;
	}
	json_array_foreach(json_object_get(status, "devices"), i, item)
	{
		const json_t *at = json_array_get(json_object_get(item, "at"), 0);
		const char *name = sim_json_string(item, "name");
		struct device *d = device_named(c, name, strlen(name));

		if (d->changed_ns > asked_ns)
			continue; /* the event log knows better */
		memset(d->holders, 0, sizeof(d->holders));
		d->holders[0].node = server_named(c, sim_json_string(at, "node"));
		d->phone_out = false;
		recount(c, d);
	}
	c->samples_n = 0;
	c->incomplete = false;
	take_sample(c, asked_ns);
}

/* ---- output ---- */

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
	json_t *fault;
	size_t i;

	for (int node = 1; node < SERVERS; node++)
		if (c->servers[node].name)
			json_array_append_new(
				nodes,
				json_pack("[i, o]", node, sim_json_text(c->servers[node].name)));
	for (const struct sample *s = c->samples; s && s < c->samples + c->samples_n; s++) {
		json_t *row =
			json_pack("[o]", milliseconds(s->at_ns > zero_ns ? s->at_ns - zero_ns : 0));

		for (int node = 1; node < SERVERS; node++)
			if (c->servers[node].name)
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
	return json_pack("{s:o, s:o, s:o, s:b}", "nodes", nodes, "samples", samples, "faults",
			 faults, "complete", !c->incomplete);
}
