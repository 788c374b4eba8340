/* rehome new: a topology, scenario or lesson that is ready to use, or a transcript for --rewrite to
 * complete. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/shell_text.h"
#include "sim/base/lua_text.h"
#include "sim/base/output.h"
#include "sim/verb/command.h"
#include "sim/script/definitions.h"
#include "sim/script/script.h"

/* What of the topology it is written with; NULL = there is none. */
struct cast {
	const char *topology; /* as it was given */
	const struct sim_device *caller, *called;
	const struct sim_device *controlled; /* a port or route point, and a user who may */
	const struct sim_user *user;
};

static const struct sim_user *user_of(const struct sim_topology *t, const char *device)
{
	for (size_t i = 0; i < t->users_n; i++)
		for (size_t k = 0; k < t->users[i].devices_n; k++)
			if (!strcmp(t->users[i].devices[k], device))
				return &t->users[i];
	return NULL;
}

static void find_cast(const struct sim_topology *t, struct cast *c)
{
	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[i];

		if (!d->lines_n)
			continue;
		if (sim_device_simulated(d) && !c->caller)
			c->caller = d;
		else if (sim_device_simulated(d) && !c->called &&
			 strcmp(d->lines[0].dn, c->caller->lines[0].dn) != 0)
			c->called = d;
		else if (d->kind == SIM_ROUTE_POINT && !c->controlled &&
			 (c->user = user_of(t, d->name)))
			c->controlled = d;
	}
}

/* ---- a scenario ---------------------------------------------------------------------- */

static void write_application(FILE *f, const struct sim_topology *t, const struct cast *c)
{
	const char *device = c->controlled->name;

	/* Some clusters come with an application of the user's name. */
	sim_lua_print(f, "\nlocal app = c:app(\"app\", { user = \"$\", ctimanagers = {",
		      c->user->name);
	for (size_t i = 0, n = 0; i < t->nodes_n && n < 2; i++)
		if (t->nodes[i].ctimanager)
			fprintf(f, "%s\"%s\"", n++ ? ", " : " ", t->nodes[i].name);
	fprintf(f, " } })\napp:open \"%s\"\n", device);
	fprintf(f, "expect(app, \"LineInService\", { device = \"%s\" }, clause \"CMF-01\")\n",
		device);
}

static bool starts_at(const struct sim_topology *t, const struct sim_device *d, const char *node)
{
	return d && !strcmp(sim_topology_group_of(t, d)->nodes[0], node);
}

static void write_failover(FILE *f, const struct sim_topology *t, const struct cast *c)
{
	const struct sim_group *group =
		sim_topology_group_of(t, c->controlled ? c->controlled : c->caller);
	const char *first = group->nodes[0];
	const bool touched =
		c->called && (starts_at(t, c->caller, first) || starts_at(t, c->called, first));

	if (group->nodes_n < 2)
		return;
	fprintf(f, "\nsay \"The CallManager of %s is killed.\"\nc:kill \"%s:callmanager\"\n", first,
		first);
	if (c->controlled)
		fprintf(f, "expect_failover(app, \"%s\", \"%s\", clause \"CMF-06\")\n",
			c->controlled->name, group->nodes[1]);
	if (touched)
		fputs("call:expect_preserved(within \"2s\")\n\ncall:hangup()\n", f);
	if (c->called && sim_topology_group_of(t, c->caller) == group && !t->auto_restart)
		fprintf(f, "caller:wait_for_node \"%s\"\n", group->nodes[1]);
	if (c->called && sim_topology_group_of(t, c->called) == group && !t->auto_restart)
		fprintf(f, "c:phone(\"%s\"):wait_for_node \"%s\"\n", c->called->name,
			group->nodes[1]);
}

static void write_scenario(FILE *f, const struct sim_topology *t, const struct cast *c)
{
	sim_lua_print(f,
		      "-- Describe what this scenario tests.\n"
		      "--\n"
		      "-- Run it with `rehome run FILE --challenge`, which also checks that it "
		      "fails without\n"
		      "-- each of its faults. In CI, add --small-bundles. See scenarios.md in the "
		      "manual.\n\n"
		      "local c = cluster \"$\"\n",
		      c->topology);
	if (c->controlled)
		write_application(f, t, c);
	if (c->called)
		fprintf(f,
			"\nsay \"A phone calls another.\"\nlocal caller = c:phone \"%s\" -- %s\n"
			"local call = c:talk(caller, \"%s\", clause \"CAL-01\")\n",
			c->caller->name, c->caller->lines[0].dn, c->called->name);
	if (c->called || c->controlled)
		write_failover(f, t, c);
	else
		fputs("\nsettle \"10s\"\n", f);
}

/* ---- a transcript -------------------------------------------------------------------- */

static void write_transcript(FILE *f, const struct cast *c)
{
	fprintf(f,
		"# Describe what this transcript tests. `rehome run --rewrite FILE` fills in the "
		"expected output.\n"
		"> cluster %s\n",
		SHELL_WORD(c->topology));
	if (c->caller && c->called)
		fprintf(f,
			"> phone %s call %s\n> settle 10s\n> phone %s answer\n> settle 10s\n"
			"> phone %s hangup\n> settle 10s\n",
			c->caller->name, c->called->lines[0].dn, c->called->name, c->caller->name);
}

/* ---- a lesson ------------------------------------------------------------------------ */

/* A phone that has a backup node, or NULL. */
static const struct sim_device *find_redundant_phone(const struct sim_topology *t)
{
	for (const struct sim_device *d = t->devices; d && d < t->devices + t->devices_n; d++)
		if (d->lines_n && sim_device_simulated(d) &&
		    sim_topology_group_of(t, d)->nodes_n > 1)
			return d;
	return NULL;
}

static void write_lesson(FILE *f, const struct sim_topology *t, const char *topology)
{
	const struct sim_device *phone = find_redundant_phone(t);
	const struct sim_group *group = sim_topology_group_of(t, phone);
	const char *dn = phone->lines[0].dn, *first = group->nodes[0], *backup = group->nodes[1];

	sim_lua_print(
		f,
		"-- Take this lesson with `rehome lesson FILE` or `rehome console --play FILE`.\n"
		"-- See lessons.md in the manual.\n"
		"lesson { title = \"A phone fails over\", text = \"Where a phone goes when its "
		"CallManager fails.\",\n"
		"\trecap = \"A phone has a list of CallManagers. It uses the first that works.\" "
		"}\n\n"
		"local c = cluster \"$\"\n"
		"local phone = c:phone \"$\"\n\n"
		"-- A step has a title and a text. Make at most one change in each.\n"
		"step(\"The phone\", \"Phone $ is registered with $. Its group lists $ "
		"next.\")\n\n",
		topology, phone->name, dn, first, backup);
	sim_lua_print(
		f,
		"step(\"The CallManager crashes\", \"The CallManager on $ is about to crash.\")\n"
		"-- Ask before the fault. The student sees the choices in random order.\n"
		"local where = ask(\"Where will $ register?\", { \"$\", \"$\", \"nowhere\" })\n"
		"c:kill \"$:callmanager\"\n"
		"-- The lesson fails unless the cluster does what it teaches.\n"
		"phone:wait_for_node \"$\"\n"
		"advance \"2s\"\n",
		first, dn, first, backup, first, backup);
	sim_lua_print(f,
		      "-- Grade and explain. `on` names a part of the map, and `shows` the words "
		      "that it displays.\n"
		      "reveal(where, \"$\", \"It is the next member of the phone's CallManager "
		      "group.\",\n"
		      "\t{ on = \"$\", shows = \"on $\" })\n",
		      backup, dn, backup);
}

/* ---- a topology ---------------------------------------------------------------------- */

static void write_topology(FILE *f, const char *source)
{
	const char *table = strstr(source, "\nreturn {");
	const int n = table ? (int)(table + 1 - source) : 0;

	fprintf(f, "%.*s", n, source);
	if (!strncmp(source + n, "return {", 8) && !strstr(source, DEFINITIONS_TOPOLOGY))
		fputs(DEFINITIONS_TOPOLOGY "\n", f);
	fputs(source + n, f);
}

/* ---- the command --------------------------------------------------------------------- */

static int make(const char *path, const char *kind, const char *topology, struct sim_error *err)
{
	const bool lesson = !strcmp(kind, "lesson"), copy = !strcmp(kind, "topology");
	struct cast cast = { .topology = topology };
	struct sim_topology *t;
	struct sim_output out;
	struct stat st;
	int result = -1;

	if (lstat(path, &st) == 0)
		return sim_fail(err, SIM_USAGE, "new: %s: %s", path, strerror(EEXIST));
	if (sim_topology_open(&t, topology, err) < 0)
		return -1;
	if (lesson && !find_redundant_phone(t))
		sim_fail(err, SIM_USAGE,
			 "new: the lesson needs a phone with a backup CallManager, and %s has none",
			 topology);
	else if (copy && !t->source)
		sim_fail(err, SIM_USAGE,
			 "new: %s is a database; a new topology is a copy of a built-in one or a "
			 "file",
			 topology);
	else
		result = sim_output_open(&out, path, SIM_OUTPUT_CREATE, err);
	if (result < 0) {
		sim_topology_destroy(&t);
		return -1;
	}
	find_cast(t, &cast);
	out.secret = copy && strpbrk(topology, "/."); /* a user's topology has real passwords */
	if (copy)
		write_topology(out.file, t->source);
	else if (lesson)
		write_lesson(out.file, t, topology);
	else if (!strcmp(kind, "transcript"))
		write_transcript(out.file, &cast);
	else
		write_scenario(out.file, t, &cast);
	sim_topology_destroy(&t);
	return sim_output_commit(&out, err);
}

int sim_new_command(struct sim_command *command, struct sim_error *err)
{
	const char *kind = sim_command_value(command, "kind");
	const bool transcript = !strcmp(kind, "transcript");
	const char *name = sim_command_value(command, "name");
	const char *topology = sim_command_value(command, "topology");
	const char *ending = transcript ? ".transcript" : ".lua";
	size_t n = strlen(name), k = strlen(ending);
	char path[600];

	if (n > 500)
		return sim_fail(err, SIM_USAGE, "new: the name is too long");
	snprintf(path, sizeof(path), "%s%s", name,
		 n > k && !strcmp(name + n - k, ending) ? "" : ending);
	if (!topology)
		topology = strcmp(kind, "topology") ? "three-nodes" : "company";
	if (make(path, kind, topology, err) < 0)
		return -1;
	if (!strcmp(kind, "topology"))
		printf("%s: created; start it with: rehome up %s\n", path, SHELL_PATH(path));
	else if (!strcmp(kind, "lesson"))
		printf("%s: created; take it with: rehome lesson %s\n", path, SHELL_PATH(path));
	else
		printf("%s: created; run it with: rehome run %s %s\n", path, SHELL_PATH(path),
		       transcript ? "--host=virtual --rewrite" : "--challenge");
	if (!transcript)
		definitions_install(path);
	return 0;
}
