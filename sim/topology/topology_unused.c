#include "sim/topology/topology_unused.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/e164.h"
#include "common/base/param_retired.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "common/msg/messages.h"
#include "sim/topology/topology.h"
#include "sim/topology/trunk_place.h"
#include "sim/topology/topology_field.h"

bool sim_park_range_is_usable(const char *pattern)
{
	size_t wild = 0;

	pattern = e164_plain(pattern);
	pattern += *pattern == '+';
	for (const char *c = pattern; *c; c++)
		wild += *c == 'X';
	return wild <= 5 && !pattern[strspn(pattern, "0123456789*#ABCDX")];
}

bool sim_parameter_is_ignored(enum param_id id, const char *value)
{
	struct param_set set;
	char given[PARAM_TEXT_MAX + 1], preset[PARAM_TEXT_MAX + 1], why[300];

	if (!value || !strstr(param_def(id)->help, "; without effect here"))
		return false;
	param_set_defaults(&set);
	param_print(&set, id, preset, sizeof(preset));
	param_set_parse(&set, id, value, why, sizeof(why));
	param_print(&set, id, given, sizeof(given));
	return strcmp(given, preset) != 0;
}

/* The first of the device's fields that has no effect, with the reason; or NULL. */
static const char *unused_of(const struct sim_device *d)
{
	for (size_t i = 0; i < d->lines_n; i++) {
		if (d->kind != SIM_PHONE && d->lines[i].auto_answer)
			return "auto_answer is only for phones";
		if (d->kind == SIM_PHONE && d->lines[i].cfof)
			return "cfof is only for ports and route points";
	}
	return d->kind != SIM_PHONE && (d->sip || d->model) ? "model and sip are only for phones"
							    : NULL;
}

static const char *unused_of_gateway(const struct db_gateway *g)
{
	const int policy = (int)g->switchback;

	if (db_gateway_is_mgcp(g) && g->preserve)
		return "preserve is only for H.323; MGCP always preserves calls";
	if (!db_gateway_is_mgcp(g) && policy != GATEWAY_PLUG__SWITCHBACK__GRACEFUL)
		return "switchback is only for MGCP";
	if (g->switchback_time && policy != GATEWAY_PLUG__SWITCHBACK__SCHEDULED)
		return "switchback_time needs switchback = \"scheduled\"";
	if (g->switchback_delay != 10 && policy != GATEWAY_PLUG__SWITCHBACK__DELAYED)
		return "switchback_delay needs switchback = \"delayed\"";
	return NULL;
}

static int usual(const char *trunk_field)
{
	return topology_field("sip_trunk", trunk_field)->default_value;
}

static void warn(FILE *out, const struct sim_topology *t, const char *what, const char *why)
{
	fprintf(out, "warning: %s: %s: a setting has no effect: %s\n", t->path, what, why);
}

static void warn_of_all(FILE *out, const struct sim_topology *t)
{
	const char *before = NULL;

	for (size_t i = 0; i < t->devices_n; i++) {
		const char *why = unused_of(&t->devices[i]);

		if (why && why != before) /* once for an entry with a count */
			warn(out, t, t->devices[i].name, why);
		before = why;
	}
	for (size_t i = 0; i < t->gateways_n; i++)
		if (unused_of_gateway(&t->gateways[i]))
			warn(out, t, t->gateways[i].name, unused_of_gateway(&t->gateways[i]));
	for (const struct db_trunk *s = t->sip_trunks; s && s < t->sip_trunks + t->sip_trunks_n;
	     s++)
		if (!s->ping.enabled &&
		    (s->ping.up_s != usual("ping_up") || s->ping.down_s != usual("ping_down") ||
		     s->ping.retry_ms != usual("ping_retry_ms") ||
		     s->ping.retries != usual("ping_retries")))
			warn(out, t, s->name, "the settings of the ping need ping = true");
	if (t->route_pattern_with_css)
		warn(out, t, t->route_pattern_with_css, "css is only for translations");
	for (size_t i = 0; i < t->park_numbers_n; i++)
		if (!sim_park_range_is_usable(t->park_numbers[i].pattern))
			warn(out, t, t->park_numbers[i].pattern, SIM_PARK_RANGE_RULE);
	if (t->park_numbers_n > DB_PARK_NUMBERS_MAX)
		warn(out, t, "park_numbers", "only 500 entries are used; combine them into ranges");
	for (size_t i = 0; i < t->parameters_n; i++)
		if (sim_parameter_is_ignored(param_by_name(NULL, t->parameters[i].name),
					     t->parameters[i].value))
			warn(out, t, t->parameters[i].name, "this parameter is not simulated");
}

void sim_topology_drop_retired(struct sim_topology *t)
{
	size_t n = 0;

	for (size_t i = 0; i < t->parameters_n; i++) {
		const struct sim_parameter p = t->parameters[i];

		if (!param_is_retired(p.name))
			t->parameters[n++] = p;
		else if (param_retired_is_off(p.name, p.value))
			t->retired = p.name;
	}
	t->parameters_n = n;
}

bool sim_warn_retired(const char *file, const char *name)
{
	static thread_local char said[PATH_MAX];

	if (!strcmp(said, file))
		return false;
	snprintf(said, sizeof(said), "%s", file);
	fprintf(stderr, "warning: %s: %s = false has no effect: " PARAM_RETIRED_REASON "\n", file,
		name);
	return true;
}

void sim_topology_warn_retired(const struct sim_topology *t)
{
	if (t->retired && sim_warn_retired(t->path, t->retired) && t->from_database)
		fprintf(stderr,
			"to remove it: rehome sql --database %s \"DELETE FROM processconfig WHERE "
			"paramname = '%s'\"\n",
			SHELL_WORD(t->path), t->retired);
}

/* A command can load its topology many times, for example once for each seed. */
void sim_topology_warn_unused(const struct sim_topology *t)
{
	static thread_local char said[2000];
	char text[sizeof(said)] = "";
	FILE *out = fmemopen(text, sizeof(text) - 1, "w");

	if (!out)
		abort();
	sim_topology_warn_retired(t);
	warn_of_all(out, t);
	fclose(out);
	if (!*text || !strcmp(text, said))
		return;
	fprintf(stderr, "%s%s", text, text[strlen(text) - 1] == '\n' ? "" : "...\n");
	memcpy(said, text, sizeof(said));
}
