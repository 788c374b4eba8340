/* Are the arguments of a verb possible? Asked before anything is done. */
#include "sim/verb/verb.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/e164.h"
#include "common/msg/messages.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/secret.h"
#include "sim/base/spelling.h"
#include "sim/topology/nearest.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/outside_peer.h"
#include "sim/verb/usage.h"

/* What a node may have running. */
static const char *const services[] = { "callmanager", "ctimanager", "webdialer", "management",
					NULL };

/* The parts of a target: a node, or node:program, or app:NAME, or phones. */
static bool target_known(const char *text, const struct sim_topology *t,
			 bool (*app_known)(void *arg, const char *name), void *arg)
{
	const char *colon = strchr(text, ':');
	char head[SIM_NAME_SIZE];
	size_t s = 0;

	if (!strcmp(text, "phones") || sim_server_number(t, text))
		return true;
	if (!colon)
		return false;
	if (!strncmp(text, "app:", 4))
		return app_known && app_known(arg, text + 4);
	snprintf(head, sizeof(head), "%.*s", (int)(colon - text), text);
	while (services[s] && strcmp(colon + 1, services[s]) != 0)
		s++;
	return services[s] && sim_topology_node(t, head) > 0;
}

static const char *nearest_target(const char *text, const struct sim_topology *t,
				  struct sim_nearest *near)
{
	sim_nearest_begin(near, text);
	sim_nearest_try(near, "phones");
	for (size_t i = 0; i < t->sites_n; i++)
		sim_nearest_try(near, t->sites[i].router_name);
	for (size_t i = 0; i < t->nodes_n; i++) {
		sim_nearest_try(near, t->nodes[i].name);
		for (size_t k = 0; services[k]; k++) {
			char name[SIM_NAME_SIZE];

			snprintf(name, sizeof(name), "%.*s:%s", NODE_NAME_MAX, t->nodes[i].name,
				 services[k]);
			sim_nearest_try(near, name);
		}
	}
	return sim_nearest_hint(near);
}

static int no_target(const char *text, const struct sim_topology *t, struct sim_error *err)
{
	struct sim_nearest near;
	char names[600] = "";
	size_t n = 0;

	for (size_t i = 0; i < t->nodes_n && n < sizeof(names) - SIM_NAME_SIZE; i++)
		if (*t->nodes[i].name)
			n += (size_t)snprintf(names + n, sizeof(names) - n, "%s%.100s",
					      n ? ", " : "", t->nodes[i].name);
	return sim_blame(err, text,
			 "there is no target '%s': nodes are %s; other targets are "
			 "NODE:callmanager, NODE:ctimanager, NODE:webdialer, app:NAME and phones%s",
			 text, names, nearest_target(text, t, &near));
}

static const char *signal_hint(struct sim_nearest *near, const char *text)
{
	sim_nearest_signal(near, text);
	return sim_nearest_hint(near);
}

static bool chosen(const char *text, const char *choices)
{
	for (const char *c = choices; c && *c;) {
		size_t k = strcspn(c, " ");

		if (sim_spelling_equal_n(text, c, k))
			return true;
		c += k + (c[k] == ' ');
	}
	return false;
}

static int fault_check(const char *text, const struct sim_topology *topology,
		       bool (*app_known)(void *arg, const char *name), void *app_arg,
		       struct sim_error *err)
{
	struct sim_words words;

	if (sim_words_parse(&words, text, err) < 0)
		return -1;
	return sim_verb_check(words.verb, words.args, topology, app_known, app_arg, err);
}

bool sim_arg_is_path(const struct sim_arg *arg, const char *text)
{
	return arg->type == SIM_ARG_FILE || arg->type == SIM_ARG_NEW_FILE ||
	       arg->type == SIM_ARG_DIRECTORY ||
	       (arg->type == SIM_ARG_NAME_OR_FILE && sim_app_config_is_path(text));
}

int sim_arg_check(const struct sim_arg *arg, const char *text, const struct sim_topology *topology,
		  bool (*app_known)(void *arg, const char *name), void *app_arg,
		  struct sim_error *err)
{
	struct sim_nearest near;
	char *end;

	if (!strcmp(text, SIM_VALUE_ANY))
		return 0;
	switch (arg->type) {
	case SIM_ARG_TARGET:
		if (topology && !target_known(text, topology, app_known, app_arg))
			return no_target(text, topology, err);
		return 0;
	case SIM_ARG_SIDE:
		if (topology && !target_known(text, topology, app_known, app_arg) &&
		    !sim_is_outside_peer(topology, text))
			return no_target(text, topology, err);
		return 0;
	case SIM_ARG_NODE:
		if (topology && !sim_topology_node(topology, text))
			return sim_blame(err, text, "there is no node '%s' in %s%s", text,
					 topology->name, sim_nearest_node(&near, topology, text));
		return 0;
	case SIM_ARG_SITE:
		return topology && sim_site_number(topology, text, err) < 0 ? -1 : 0;
	case SIM_ARG_DEVICE:
		if (topology && sim_device_resolve(topology, NULL, &text, err) < 0)
			return -1;
		if (!topology || sim_topology_device(topology, text) ||
		    (!strcmp(arg->name, "phone") && sim_appliance_named(topology, text)))
			return 0;
		sim_nearest_device(&near, topology, text);
		if (near.tried && !strcmp(arg->name, "phone"))
			sim_nearest_appliance(&near, topology);
		return sim_blame(err, text, "there is no device '%s' in %s%s", text, topology->name,
				 near.says);
	case SIM_ARG_DIGITS:
		text = e164_plain(text);
		if (!*text || strlen(text) > 50 || strspn(text, "0123456789*#+") != strlen(text))
			return sim_blame(err, text,
					 "%s '%s' is not a number to dial: use 1 to 50 of the "
					 "characters 0-9 * # +",
					 arg->name, text);
		return 0;
	case SIM_ARG_COUNT:
		strtoull(text, &end, 10);
		if (!isdigit((unsigned char)*text) || *end || strlen(text) > 19)
			return sim_blame(err, text, "%s '%s' is not a whole number", arg->name,
					 text);
		return 0;
	case SIM_ARG_ORDINAL:
		if (strspn(text, "0123456789") != strlen(text) ||
		    strtoull(text, NULL, 10) - 1 >= 1000000)
			return sim_blame(err, text, "%s '%s' must be a number from 1 to 1000000",
					 arg->name, text);
		return 0;
	case SIM_ARG_TIME:
		if (sim_time_parse(text) < 0)
			return sim_blame(err, text, "%s '%s' is not a time: write 500ms, 2s or 1m",
					 arg->name, text);
		return 0;
	case SIM_ARG_SIGNAL:
		if (signal_by_name(text) == SIG_NONE)
			return sim_blame(
				err, text,
				"there is no signal '%s'; 'rehome process TYPE' shows those "
				"that a process handles%s",
				text, signal_hint(&near, text));
		return 0;
	case SIM_ARG_RATE:
		if (sim_rate_parse(text) == INT32_MIN)
			return sim_fail(
				err, SIM_USAGE,
				"%s '%s' is not a rate: write 2%%, -0.5%% or 300ppm, between -50%% "
				"and 100%%, or 0",
				arg->name, text);
		return 0;
	case SIM_ARG_FAULT:
		return fault_check(text, topology, app_known, app_arg, err);
	case SIM_ARG_CHOICE:
		if (!chosen(text, arg->choices))
			return sim_blame(err, text, "%s '%s' is not valid%s", arg->name, text,
					 sim_nearest_of(&near, arg->choices, text));
		return 0;
	default:
		return 0;
	}
}

/* For a fault that was given an object of the wrong kind. */
static const char *other_fault(const struct sim_verb *verb, const struct sim_topology *t,
			       const char *name)
{
	if (!t || verb->task != SIM_TASK_FAULTS)
		return "";
	if (sim_appliance_named(t, name) || sim_topology_device(t, name))
		return "; for a phone, gateway or media resource, use unplug and plug";
	return sim_site_number(t, name, &(struct sim_error){ 0 }) > 0
		       ? "; for a site, use fail_wan and restore_wan"
		       : "";
}

static void add_secrets(const struct sim_verb *verb, const char *const *args)
{
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		sim_secret_add_field(verb->args[i].name, args[i]);
		if (args[i] && !strcmp(verb->args[i].name, "user"))
			sim_secret_exempt(args[i]);
	}
}

int sim_verb_check(const struct sim_verb *verb, const char *const *args,
		   const struct sim_topology *topology,
		   bool (*app_known)(void *arg, const char *name), void *arg, struct sim_error *err)
{
	add_secrets(verb, args);
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		struct sim_error why = { 0 };

		if (!args[i] && verb->args[i].use == SIM_NEEDED) {
			sim_blame(err, verb->name, "%s: %s is missing", verb->name,
				  sim_arg_title(&verb->args[i]));
			return sim_usage_append(verb, "usage: ", err);
		}
		if (args[i] &&
		    sim_arg_check(&verb->args[i], args[i], topology, app_known, arg, &why) < 0)
			return sim_blame(err, why.culprit, "%s: %.900s%s", verb->name, why.text,
					 other_fault(verb, topology, args[i]));
	}
	return 0;
}
