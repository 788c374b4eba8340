/* The commands that have injected faults, and the reruns that challenge a test's need for them. */
#include "sim/state/effects_private.h"

#include <stdio.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"

#define CHALLENGED_MAX 50

unsigned effects_injects(struct sim_host *host, bool later)
{
	struct effects *all = effects_tracker(host);
	struct order *o = all->orders->prev;

	if (all->depth > 1 || sim_host_standing(host))
		return 0;
	if (all->commands_n < COMMANDS_MAX)
		all->commands[all->commands_n] =
			(struct fault_command){ checked_strdup(o->text), o->line, later, o->after };
	return o->command = ++all->commands_n;
}

struct effect_rerun *effects_rerun(struct sim_host *host)
{
	return &effects_tracker(host)->rerun;
}

/* A line of a scenario that repeats its command is challenged once. */
static bool is_same(const struct effects *all, unsigned number, unsigned other)
{
	const struct fault_command *a = &all->commands[number - 1];

	return number == other ||
	       (a->line && other <= COMMANDS_MAX && a->line == all->commands[other - 1].line &&
		!strcmp(a->text, all->commands[other - 1].text));
}

static bool has_harmed(const struct effects *all, unsigned number, const struct device *d)
{
	const struct fault_command *c = &all->commands[number - 1];

	for (size_t i = 0; i < d->harms.n; i++) {
		const struct effect *e = d->harms.effects[i];

		if (e->is_fault &&
		    (e->command ? is_same(all, number, e->command) : c->later && e->seq > c->after))
			return true;
	}
	return false;
}

/* A port or route point recovers through its applications. One without an event log cannot be cut off. */
static void add_victim(const struct device *d, json_t *rerun, json_t *applications)
{
	bool logged = false;

	if (d->noun == NOUN_PHONE || d->noun == NOUN_GATEWAY || !d->views) {
		json_array_append_new(json_object_get(rerun, "devices"), sim_json_text(d->name));
		return;
	}
	for (const struct view *v = d->views; v; v = v->next)
		if (v->role == ROLE_OBSERVER || v->role == ROLE_PROVIDER) {
			json_object_set_new(applications, v->program->name, json_true());
			logged = true;
		}
	if (!logged)
		json_object_set_new(rerun, "ctimanagers", json_true());
}

static bool add_victims(const struct effects *all, unsigned number, json_t *rerun)
{
	json_t *applications = json_object(), *unread;
	const char *name;
	bool any = false;

	json_object_set_new(rerun, "devices", json_array());
	json_object_set_new(rerun, "applications", json_array());
	for (const struct device *d = all->devices; d; d = d->hh.next)
		if (has_harmed(all, number, d)) {
			add_victim(d, rerun, applications);
			any = true;
		}
	json_object_foreach(applications, name, unread)
		json_array_append_new(json_object_get(rerun, "applications"), json_string(name));
	json_decref(applications);
	return any;
}

static void add_reruns(const struct effects *all, unsigned number, json_t *list)
{
	const struct fault_command *c = &all->commands[number - 1];
	json_t *recovery = json_pack("{s:s}", "without", "recovery");
	const bool harmed = add_victims(all, number, recovery);
	char name[SIM_NOTE_SIZE + 40], message[2 * sizeof(name)], unclear[sizeof(message)];
	json_t *fault;

	if (c->line || all->commands_n == 1)
		snprintf(name, sizeof(name), "'%s'", c->text);
	else
		snprintf(name, sizeof(name), "'%s' (fault %u)", c->text, number);
	snprintf(message, sizeof(message), "this test also passes without %s, %s", name,
		 harmed		  ? "and if the devices that it hit never recover"
		 : all->ever_lost ? "whose effect is not known"
				  : "which took nothing out of service during the test");
	snprintf(unclear, sizeof(unclear),
		 "this test may not depend on %s: no check failed without it, but a rerun ended "
		 "with an error or a refused command",
		 name);
	fault = json_pack("{s:o, s:i, s:i, s:s, s:o, s:o}", "fault", sim_json_text(c->text), "line",
			  c->line, "number", (int)number, "without", "fault", "message",
			  sim_json_text(message), "unclear", sim_json_text(unclear));
	json_object_update_missing(recovery, fault);
	json_array_append_new(list, fault);
	if (harmed)
		json_array_append(list, recovery);
	json_decref(recovery);
}

json_t *effects_reruns(struct effects *all)
{
	json_t *list = json_array();
	unsigned challenged = 0;

	/* This also finds the calls that have outlasted their fault so far. */
	json_decref(effects_json(all, all->n));
	for (unsigned number = 1; number <= all->commands_n; number++) {
		unsigned first = 1;

		while (number <= COMMANDS_MAX && !is_same(all, number, first))
			first++;
		if (number > COMMANDS_MAX || (first == number && ++challenged > CHALLENGED_MAX)) {
			json_array_append_new(
				list,
				json_pack("{s:i, s:o}", "line", all->commands[0].line, "message",
					  json_sprintf("only the first %u faults were challenged",
						       number - 1)));
			break;
		}
		if (first == number)
			add_reruns(all, number, list);
	}
	return list;
}
