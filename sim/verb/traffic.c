#include "sim/verb/traffic.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/quick_text.h"
#include "sim/base/json_text.h"
#include "sim/topology/phone_choice.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"

#define SECOND_NS      INT64_C(1000000000)
#define DAY_NS	       (86400 * SECOND_NS)
#define PER_MINUTE_MIN 0.01
#define PER_MINUTE_MAX 60000.0
#define SHOWN_MAX      20 /* callers who were not served */

/* ---- starting ---- */

static const char *value_or(const struct sim_call *call, const char *name, const char *otherwise)
{
	const char *text = sim_call_value(call, name);

	return text ? text : otherwise;
}

static int read_time(const struct sim_call *call, const char *name, const char *otherwise,
		     int64_t *ns)
{
	*ns = sim_time_parse(value_or(call, name, otherwise));
	if (*ns < 1000000 || *ns > DAY_NS)
		return sim_blame(call->err, name, "traffic: %s must be from 1ms to a day", name);
	return 0;
}

static int read_rate(const struct sim_call *call, int64_t *interval_ns)
{
	const char *text = value_or(call, "per-minute", "3");
	char *end;
	const double rate = strtod(text, &end);

	if (*end || !(rate >= PER_MINUTE_MIN && rate <= PER_MINUTE_MAX))
		return sim_blame(call->err, text,
				 "traffic: the calls per minute must be a number from %g to %g, "
				 "not '%s'",
				 PER_MINUTE_MIN, PER_MINUTE_MAX, text);
	*interval_ns = (int64_t)(60e9 / rate);
	return 0;
}

static int read_keys(const struct sim_call *call, struct traffic_plan *plan)
{
	const char *keys = value_or(call, "keys", "");

	if (strlen(keys) > TRAFFIC_KEYS_MAX || keys[strspn(keys, TRAFFIC_KEYS)])
		return sim_blame(call->err, keys,
				 "traffic: keys '%s' must be at most %d of the characters 0-9, * "
				 "and #, with a comma for a pause",
				 keys, TRAFFIC_KEYS_MAX);
	text_copy(plan->keys, sizeof(plan->keys), keys);
	return 0;
}

static int add_phone(const struct sim_call *call, const char *name, json_t *names)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const struct sim_device *d;

	if (sim_phone_resolve(o->topology, o->db, &name, call->err) < 0)
		return -1;
	d = sim_topology_device(o->topology, name);
	if (!d || d->kind != SIM_PHONE)
		return sim_phone_unknown(o->topology, name, call->err);
	json_array_append_new(names, sim_json_text(d->name));
	return 0;
}

/* One element of a list: a phone, a gateway, pool=NAME or site=NAME. */
static int add_selection(const struct sim_call *call, const char *word, json_t *names)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	struct sim_phone_choice choice = {};

	if (sim_gateway_named(t, word))
		return json_array_append_new(names, sim_json_text(sim_gateway_named(t, word)));
	if (!strncmp(word, "pool=", 5))
		choice.pool = word + 5;
	else if (!strncmp(word, "site=", 5))
		choice.site = word + 5;
	else
		return add_phone(call, e164_plain(word), names);
	return sim_phones_choose(t, choice, names, call->err);
}

static int read_phones(const struct sim_call *call, const char *option, json_t *names)
{
	char *list = checked_strdup(value_or(call, option, ""));
	int result = 0;

	for (char *rest = list, *word; !result && (word = strtok_r(rest, ",", &rest));)
		result = add_selection(call, word + strspn(word, " "), names);
	free(list);
	if (!result && sim_call_value(call, option) && !json_array_size(names))
		return sim_blame(call->err, option, "traffic: the list of %s is empty", option);
	return result;
}

static bool has_name(const json_t *names, const json_t *name)
{
	for (size_t i = 0; i < json_array_size(names); i++)
		if (json_equal(json_array_get(names, i), name))
			return true;
	return false;
}

static int check_callers(const struct sim_call *call, const struct traffic_plan *plan,
			 const json_t *agents)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const int64_t needed = (plan->answer_ns + plan->talk_ns) / MAX(plan->interval_ns, 1) + 1;
	int64_t phones = 0;

	for (size_t i = 0; i < json_array_size(plan->from); i++) {
		const json_t *name = json_array_get(plan->from, i);
		const struct sim_device *d = sim_topology_device(t, json_string_value(name));

		if (!d)
			return 0; /* a gateway */
		if (!sim_device_simulated(d))
			return sim_fail(
				call->err, SIM_USAGE,
				"traffic: %s is outside the cluster, and cannot be a caller",
				d->name);
		phones += !has_name(agents, name);
	}
	if (phones >= needed)
		return 0;
	return sim_fail(call->err, SIM_USAGE,
			"traffic: these calls to %s need at least %lld phone%s to call from, but "
			"%lld can be used, apart from agents; add phones or a gateway, or lower "
			"the rate or the talk "
			"time",
			plan->to, (long long)needed, needed == 1 ? "" : "s", (long long)phones);
}

static int read_plan(const struct sim_call *call, struct traffic_plan *plan, json_t *agents)
{
	const char *seed = sim_call_value(call, "seed");

	text_copy(plan->to, sizeof(plan->to), e164_plain(sim_call_value(call, "to")));
	plan->seed = seed ? strtoull(seed, nullptr, 10) : sim_host_options(call->host)->seed;
	if (read_rate(call, &plan->interval_ns) < 0 || read_keys(call, plan) < 0)
		return -1;
	if (read_time(call, "talk", "15s", &plan->talk_ns) < 0 ||
	    read_time(call, "patience", "2m", &plan->patience_ns) < 0 ||
	    read_time(call, "answer", "2s", &plan->answer_ns) < 0)
		return -1;
	if (plan->answer_ns >= plan->patience_ns)
		return sim_blame(call->err, "patience",
				 "traffic: patience must be longer than answer, or no phone is "
				 "ever answered");
	plan->alone_ns = plan->talk_ns;
	if (read_phones(call, "agents", agents) < 0 || read_phones(call, "from", plan->from) < 0)
		return -1;
	plan->take_turns = json_array_size(plan->from) || json_array_size(agents);
	if (!json_array_size(plan->from)) {
		json_decref(plan->from);
		plan->from = sim_traffic_callers(call->host, plan->to, agents);
	}
	return check_callers(call, plan, agents);
}

/* A fault can come before the first call has shown which device the number leads to. */
static void add_destination(struct traffic *t)
{
	const struct sim_host_options *o = sim_host_options(t->host);
	const char *name = t->plan.to;
	const struct sim_device *d;
	struct sim_error shared;

	if (sim_device_resolve(o->topology, o->db, &name, &shared) < 0)
		return;
	d = sim_topology_device(o->topology, name);
	if (d)
		ledger_add_device(t->ledger, d->name);
}

struct traffic *sim_traffic_start(const struct sim_call *call)
{
	struct traffic_plan plan = { .from = json_array() };
	json_t *agents = json_array();
	struct traffic *t = nullptr;

	if (read_plan(call, &plan, agents) == 0) {
		t = traffic_start(call->host, &plan);
		add_destination(t);
		for (size_t i = 0; i < json_array_size(agents); i++)
			ledger_name_agent(t->ledger, json_string_value(json_array_get(agents, i)));
	} else {
		json_decref(plan.from);
	}
	json_decref(agents);
	return t;
}

/* ---- showing ---- */

static void show_ledger(const struct traffic *t, FILE *out)
{
	const struct ledger *l = t->ledger;
	char line[1200];
	struct sdl_text text = sdl_text_in(line, sizeof(line));
	unsigned shown = 0;

	ledger_update(t->ledger);
	ledger_tell_totals(l, &text);
	sdl_text_put(&text, ".");
	ledger_tell_remarks(l, &text);
	fprintf(out, "Traffic %u to %s has had %s\n", t->id, t->plan.to, line);
	if (t->unplaced)
		fprintf(out, "%u more found no free phone.\n", t->unplaced);
	for (size_t i = 0; i < l->callers_n; i++) {
		const struct caller *c = l->callers[i];

		if (ledger_outcome(l, c) == CALLER_SERVED || shown++ >= SHOWN_MAX)
			continue;
		text = sdl_text_in(line, sizeof(line));
		ledger_tell(l, c, &text);
		fprintf(out, "  %s\n", line);
	}
	if (shown > SHOWN_MAX)
		fprintf(out, "  --json lists the other %u.\n", shown - SHOWN_MAX);
}

static void show_start(const struct traffic *t, FILE *out)
{
	const size_t n = json_array_size(t->plan.from);

	fprintf(out, "Traffic %u calls %s from ", t->id, t->plan.to);
	if (n == 1)
		fprintf(out, "%s.\n", json_string_value(json_array_get(t->plan.from, 0)));
	else
		fprintf(out, "%zu phones.\n", n);
}

static int start(struct sim_call *call)
{
	const struct traffic *t;

	if (sim_call_value(call, "id") || sim_call_value(call, "stop"))
		return sim_fail(call->err, SIM_USAGE,
				"traffic: --id and --stop take no number to call");
	t = sim_traffic_start(call);
	if (!t)
		return -1;
	if (sim_call_value(call, "json"))
		sim_json_print(call->out, traffic_json(t, false));
	else
		show_start(t, call->out);
	return 0;
}

static struct traffic *chosen_traffic(const struct sim_call *call)
{
	const char *id = sim_call_value(call, "id");
	struct traffic *t = traffic_first(call->host);

	if (id)
		t = strlen(id) < 10 ? traffic_find(call->host, (unsigned)strtoul(id, nullptr, 10))
				    : nullptr;
	while (!id && t && t->next)
		t = t->next;
	if (!t)
		sim_fail(call->err, SIM_USAGE,
			 "traffic: there is no traffic%s%s; 'rehome traffic NUMBER' starts one",
			 id ? " " : "", id ? id : "");
	return t;
}

int sim_do_traffic(struct sim_call *call)
{
	struct traffic *t;

	if (sim_call_value(call, "to"))
		return start(call);
	for (int i = 1; i < sim_verb_option(call->verb, "id", strlen("id")); i++)
		if (call->args[i])
			return sim_fail(call->err, SIM_USAGE,
					"traffic: --%s needs the number to call, as in 'rehome "
					"traffic 5000'",
					call->verb->args[i].name);
	if (sim_call_value(call, "report")) {
		sim_json_print_line(call->out, traffic_report(call->host));
		return 0;
	}
	t = chosen_traffic(call);
	if (!t)
		return -1;
	if (sim_call_value(call, "stop"))
		t->state = TRAFFIC_STOPPED;
	if (sim_call_value(call, "json"))
		sim_json_print(call->out, traffic_json(t, false));
	else
		show_ledger(t, call->out);
	return 0;
}
