/* Writes a row as a scenario. */
#include "sim/tools/drill/drill.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/shell_text.h"
#include "common/db/db_record.h"
#include "sim/base/lua_text.h"

#define ITEMS_PER_LINE	 4
#define FAILOVERS	 5
#define LOST_REQUESTS	 6
#define LONG_RECOVERY_MS 75000 /* the application may back off between its attempts */
#define TARGET_SIZE	 200
#define APP(d)		 ((d)->app ? (d)->app : "drill")
#define SITE		 "drill-application"

static void emit_time(FILE *f, const char *before, long long ms, const char *after)
{
	fprintf(f, "%s\"%lld%s\"%s", before, ms % 1000 ? ms : ms / 1000, ms % 1000 ? "ms" : "s",
		after);
}

static void write_cluster(const struct drill *d, const struct drill_row *row, FILE *f)
{
	sim_lua_print(f, "local c = cluster(\"$\", {\n", d->cluster);
	if (d->topology->auto_restart)
		fputs("\tauto_restart = false,\n", f);
	if (row->kind == DRILL_WAN_FAILURE)
		fputs("\tsites = { [\"" SITE "\"] = { apps = { \"drill\" } } },\n", f);
	fputs("\tparameters = {\n"
	      "\t\t-- Phones must not end a call because the application sends no media.\n"
	      "\t\t[\"Media Tick Interval\"] = 60000,\n",
	      f);
	if (row->kind == DRILL_LOGIN)
		fputs("\t\t[\"Intra-cluster Multiple Login Behavior\"] = 0, -- allowed\n", f);
	if (drill_shortens_heartbeat(d, row))
		fprintf(f,
			"\t\t-- --heartbeat: a silent CTIManager is detected after two "
			"intervals.\n"
			"\t\t[\"Application Heartbeat Minimum Interval\"] = 1,\n"
			"\t\t[\"Application Heartbeat Maximum Interval\"] = %u,\n",
			d->heartbeat_s);
	fputs("\t},\n})\n", f);
	drill_write_callers(d, f);
}

static void write_spawn(const struct drill *d, FILE *f)
{
	fputs("local app = c:spawn {\n\tname = \"drill\",\n\tcmd = {", f);
	for (const char *const *word = d->command; *word; word++)
		sim_lua_print(f, word[1] ? " \"$\"," : " \"$\" },\n", *word);
	sim_lua_print(f, "\tuser = \"$\",\n", d->user);
	if (d->password)
		sim_lua_print(f, "\tpassword = \"$\",\n", d->password);
	for (const char *const *node = d->ctimanagers; *node; node++) {
		fputs(node == d->ctimanagers ? "\tctimanagers = {" : "", f);
		sim_lua_print(f, node[1] ? " \"$\"," : " \"$\" },\n", *node);
	}
	fputs("\tenv = { REHOME_JOIN = \"always\"", f);
	if (d->hosts)
		sim_lua_print(f, ", REHOME_HOSTS = \"$\"", d->hosts);
	fputs(" },\n\topen_stdin = true,\n\twait = false,\n}\n", f);
}

static void write_list(FILE *f, const char *indent, const char *key, const json_t *list)
{
	size_t n = json_array_size(list);

	if (!n)
		return;
	fprintf(f, "%s%s = {", indent, key);
	for (size_t i = 0; i < n; i++) {
		if (n > ITEMS_PER_LINE && i % ITEMS_PER_LINE == 0)
			fprintf(f, "\n%s\t", indent);
		else
			fputc(' ', f);
		sim_lua_print(f, i + 1 < n ? "\"$\"," : "\"$\" },\n",
			      json_string_value(json_array_get(list, i)));
	}
}

static void write_text(FILE *f, const char *indent, const char *key, const char *text)
{
	if (!text || !*text)
		return;
	fputs(indent, f);
	sim_lua_print(f, "$ = \"$\",\n", key, text);
}

static void write_crowd(const struct drill_row *healthy, const char *indent, FILE *f)
{
	const json_t *work = drill_finding(healthy, "work");

	if (!drill_work(healthy, "serves"))
		return;
	fprintf(f, "%sburst = %lld, serves = %lld, queue = %lld, agents = %s, doubles = %s,\n%s",
		indent, drill_work(healthy, "burst"), drill_work(healthy, "serves"),
		drill_work(healthy, "queue"),
		json_is_true(json_object_get(work, "agents")) ? "true" : "false",
		json_is_true(json_object_get(work, "doubles")) ? "true" : "false", indent);
	emit_time(f, "answer = ", drill_work(healthy, "answer_ms"), ",");
	emit_time(f, " waits = ", drill_work(healthy, "waits_ms"), ",\n");
}

static void write_work(const struct drill_row *healthy, const char *indent, FILE *f)
{
	static const char *const lists[] = {
		"callers", "needs", "forms", "steps", "overflow", NULL
	};
	const json_t *work = drill_finding(healthy, "work");
	json_t *uses = json_object_get(work, "uses");

	write_text(f, indent, "caller", drill_text(healthy, "caller"));
	write_text(f, indent, "actions", drill_text(healthy, "actions"));
	write_text(f, indent, "extras", json_string_value(json_object_get(work, "extras")));
	for (const char *const *key = lists; *key; key++)
		write_list(f, indent, *key, json_object_get(work, *key));
	if (json_object_size(uses))
		fprintf(f, "%suses = {\n", indent);
	for (void *at = json_object_iter(uses); at; at = json_object_iter_next(uses, at)) {
		fputs(indent, f);
		sim_lua_print(f, "\t[\"$\"] = ", json_object_iter_key(at));
		fprintf(f, "%lld,\n", json_integer_value(json_object_iter_value(at)));
	}
	if (json_object_size(uses))
		fprintf(f, "%s},\n", indent);
	fprintf(f, "%scapacity = %lld, repeats = %lld,", indent, drill_work(healthy, "capacity"),
		drill_work(healthy, "repeats"));
	emit_time(f, " takes = ", drill_number(healthy, "takes_ms"), ",");
	emit_time(f, " rests = ", drill_number(healthy, "rests_ms"), ",\n");
	write_crowd(healthy, indent, f);
}

static void write_behavior(const struct drill *d, FILE *f)
{
	const struct drill_row *healthy = &d->healthy;
	size_t n = 0;

	fputs("\t-- Learned from the healthy runs:\n", f);
	write_list(f, "\t", "lines", drill_finding(healthy, "lines"));
	write_work(healthy, "\t", f);
	emit_time(f, "\treacts = ", drill_number(healthy, "reacts_ms"), ",");
	emit_time(f, " keeps = ", drill_number(healthy, "keeps_ms"), ",\n");
	for (const struct drill_row *other = d->others; other < d->others + d->others_n; other++) {
		if (!drill_checks(d, other))
			continue;
		fputs(n++ ? "\t}, {\n" : "\tothers = { {\n", f);
		write_text(f, "\t\t", "number", other->number);
		write_text(f, "\t\t", "keys", other->keys);
		write_work(other, "\t\t", f);
	}
	if (n)
		fputs("\t} },\n", f);
}

static long long recovery_ms(const struct drill *d, const struct drill_row *row)
{
	const bool waits = row->kind == DRILL_LONG || row->kind == DRILL_DIRECTORY ||
			   row->kind == DRILL_START_IN_OUTAGE;

	return waits && d->recovery_ms < LONG_RECOVERY_MS ? LONG_RECOVERY_MS : d->recovery_ms;
}

static void write_start(const struct drill *d, const struct drill_row *row, FILE *f)
{
	long long usual_s = (drill_number(&d->healthy, "service_ms") + 999) / 1000;
	long long within_ms = d->startup_ms;

	/* An attached application may have to wait for its next connection attempt. */
	if (row->kind != DRILL_HEALTHY)
		within_ms = (d->app ? d->startup_ms : 3000 * usual_s) + recovery_ms(d, row);
	emit_time(f, "p:starts(within ", within_ms, ")\n");
}

/* An attached application stays at its backup CTIManager after a row. */
static void write_return(const struct drill *d, const struct drill_row *row, FILE *f)
{
	sim_lua_print(f,
		      "for _ = 1, 10 do\n\tif p:ctimanager \"$\" ~= \"$:ctimanager\" then\n"
		      "\t\tc:drop_link(\"app:$\", p:ctimanager \"$\")\n\t\tadvance \"200ms\"\n\t\t",
		      row->device->name, row->ctimanager, d->app, row->device->name);
	write_start(d, row, f);
	sim_lua_print(
		f,
		"\tend\nend\nassert(p:ctimanager \"$\" == \"$:ctimanager\",\n"
		"\t\"The application does not return to $, which this row needs. Restart it.\")\n",
		row->device->name, row->ctimanager, row->ctimanager);
}

static void write_first_check(const struct drill *d, const struct drill_row *row, FILE *f)
{
	const bool starts_in_fault = row->kind == DRILL_START || row->kind == DRILL_START_IN_OUTAGE;

	if (row->kind == DRILL_HEALTHY || starts_in_fault)
		fputs("\n", f);
	else if (d->app)
		fputs("p:works()\n\n", f);
	else
		fputs("p:handles_call() -- the first call can be slow\n\n", f);
}

static void write_partition(const struct drill *d, const struct drill_row *row, const char *node,
			    const char *target, FILE *f)
{
	for (const struct sim_node *n = d->topology->nodes;
	     n < d->topology->nodes + d->topology->nodes_n; n++)
		if (strcmp(n->name, node) != 0 && (n->callmanager || n->ctimanager))
			sim_lua_print(f, "c:cut(\"$\", \"$\")\n", target, n->name);
		else if (row->target != DRILL_NODE && n->callmanager && n->ctimanager)
			sim_lua_print(f, "c:cut(\"$:callmanager\", \"$:ctimanager\")\n", node,
				      node);
	if (row->target != DRILL_CTIMANAGER)
		sim_lua_print(f, "c:cut(\"$\", \"phones\")\n", target);
	if (row->target == DRILL_CALLMANAGER)
		return;
	sim_lua_print(f, "c:cut(\"$\", \"app:$\", { one_way = true })\n", target, APP(d));
	for (size_t i = 0; i < d->topology->apps_n; i++)
		sim_lua_print(f, "c:cut(\"$\", \"app:$\")\n", target, d->topology->apps[i].name);
}

/* A cut behind a killed CTIManager would also hide its death from the CallManager. */
static void write_ringing(const struct drill *d, const struct drill_row *row, FILE *f)
{
	sim_lua_print(f,
		      "-- Hold the application's requests back, so that the call keeps ringing.\n"
		      "c:at(\"$:ctimanager\", \"CtiNewCallNotify\", \"cut ",
		      row->ctimanager);
	if (row->target == DRILL_CTIMANAGER && row->fault == DRILL_KILLED)
		sim_lua_print(f, "app:$ $:ctimanager", APP(d), row->ctimanager);
	else
		sim_lua_print(f, "$:ctimanager $:callmanager", row->ctimanager, row->callmanager);
	fputs(" --one-way\")\np:call \"ringing\"\n\n", f);
}

static void write_failover(const struct drill *d, const struct drill_row *row, FILE *f)
{
	static const char *const programs[] = { ":callmanager", ":ctimanager", "" };
	const char *node = row->target == DRILL_CTIMANAGER ? row->ctimanager : row->callmanager;
	char target[TARGET_SIZE];

	snprintf(target, sizeof(target), "%s%s", node, programs[row->target]);
	if (row->state == DRILL_RINGING)
		write_ringing(d, row, f);
	if (row->state == DRILL_CONNECTED)
		fprintf(f, "p:call \"%s\"\n\n",
			row->fault == DRILL_PARTITIONED ? "held" : "connected");
	if (row->state == DRILL_LOADED)
		fprintf(f, "p:call \"%s\"\n\n",
			drill_work(&d->healthy, "serves") ? "queued" : "simultaneous");
	sim_lua_print(f, "p:without \"$\"\n", target);
	if (row->state == DRILL_LOADED && drill_work(&d->healthy, "serves"))
		sim_lua_print(f,
			      "c:freeze \"$\"\np:hangup \"served\"\np:hangup \"waiting\"\n"
			      "p:dial \"another\"\n",
			      target);
	if (row->fault == DRILL_PARTITIONED)
		write_partition(d, row, node, target, f);
	else if (row->kind == DRILL_POWER_LOSS)
		sim_lua_print(f, "c:power_off \"$\"\n", target);
	else
		sim_lua_print(f, "c:$ \"$\"\n", row->fault == DRILL_KILLED ? "kill" : "freeze",
			      target);
	/* The cut would break the link sooner than a frozen CallManager does. */
	if (row->state == DRILL_RINGING && row->fault == DRILL_FROZEN &&
	    row->target != DRILL_CTIMANAGER)
		sim_lua_print(f, "c:heal(\"$:ctimanager\", \"$:callmanager\")\n", row->ctimanager,
			      row->callmanager);
	if (row->state == DRILL_CONNECTED && row->target == DRILL_CTIMANAGER &&
	    row->fault != DRILL_KILLED && drill_work(&d->healthy, "serves"))
		fprintf(f, "p:hangup \"%s\"\n", row->fault == DRILL_FROZEN ? "served" : "waiting");
	fputs("p:recovers()\n", f);
	if (row->kind == DRILL_POWER_LOSS)
		sim_lua_print(f,
			      "p:handles_call()\n\np:restored()\nc:start(\"$\", " DRILL_NO_WAIT
			      ")\np:settles()\n",
			      target);
	if (row->kind == DRILL_FALLBACK)
		sim_lua_print(f,
			      "\np:restored()\nc:start(\"$\", " DRILL_NO_WAIT ")\np:recovers()\n",
			      target);
}

static void write_group(const struct drill *d, const struct drill_row *row, FILE *f)
{
	const struct sim_topology *t = d->topology;
	const struct sim_group *g = sim_topology_group_of(t, row->device);

	fputs("local group = {", f);
	for (size_t i = 0, n = 0; i < g->nodes_n; i++)
		if (t->nodes[sim_topology_node(t, g->nodes[i]) - 1].callmanager)
			sim_lua_print(f, "$ \"$:callmanager\"", n++ ? "," : "", g->nodes[i]);
	fputs(" }\n", f);
}

static void write_group_down(const struct drill *d, const struct drill_row *row, FILE *f)
{
	write_group(d, row, f);
	fputs("p:without(table.unpack(group))\n"
	      "for i = #group, 1, -1 do c:kill(group[i]) end\n"
	      "p:survives \"5s\"\n\n"
	      "p:restored()\n"
	      "for i = 1, #group do c:start(group[i], " DRILL_NO_WAIT ") end\n"
	      "p:recovers()\n",
	      f);
}

/* Defines `servers`, and kills them. */
static void write_blackout(const struct drill *d, const struct drill_row *row, FILE *f)
{
	const struct sim_topology *t = d->topology;

	write_group(d, row, f);
	fputs("local ctimanagers = {", f);
	for (size_t i = 0, n = 0; i < t->nodes_n; i++)
		if (t->nodes[i].ctimanager)
			sim_lua_print(f, "$ \"$:ctimanager\"", n++ ? "," : "", t->nodes[i].name);
	fputs(" }\nlocal servers = table.move(ctimanagers, 1, #ctimanagers, #group + 1, { "
	      "table.unpack(group) })\n",
	      f);
	fputs(row->kind == DRILL_LONG ? "p:without(table.unpack(servers))\n" : "", f);
	fputs("for i = #servers, 1, -1 do c:kill(servers[i]) end\n", f);
}

/* The CTIManagers return first, so that the application also sees a provider without devices. */
static void write_return_of_servers(const char *before, const char *between, FILE *f)
{
	fprintf(f,
		"%s\n\np:without(table.unpack(group))\n"
		"for _, manager in ipairs(ctimanagers) do c:start(manager, " DRILL_NO_WAIT ") "
		"end\n"
		"%s\n\np:restored()\n"
		"for i = 1, #group do c:start(group[i], " DRILL_NO_WAIT ") end\n",
		before, between);
}

static void write_long_outage(const struct drill *d, const struct drill_row *row, FILE *f)
{
	write_blackout(d, row, f);
	write_return_of_servers("p:survives \"3m\"", "p:survives \"2m\"", f);
	fputs("p:recovers()\n", f);
}

static void write_start_target(const struct drill_row *row, const char *format, FILE *f)
{
	const bool manager = row->target == DRILL_CTIMANAGER;

	sim_lua_print(f, format, manager ? row->ctimanager : row->callmanager,
		      manager ? "ctimanager" : "callmanager");
}

static void write_tries(const struct drill *d, FILE *f)
{
	char tries[60];

	snprintf(tries, sizeof(tries), "p:tries(within \"%lldms\")", (long long)d->startup_ms);
	fputs("p:without(table.unpack(servers))\n", f);
	write_return_of_servers(tries, tries, f);
}

static void write_many(const struct drill_row *row, FILE *f)
{
	static const char new_calls[] = "\tp:idles \"300ms\"\n\tp:traffic()\n\tp:idles \"250ms\"\n";

	fprintf(f, "-- Each fault comes just after new calls have begun.\nfor round = 1, %d do\n",
		DRILL_MANY_FAILOVERS / (row->spare_callmanager + row->spare_ctimanager));
	if (row->spare_ctimanager)
		fprintf(f,
			"%s\tlocal manager = p:ctimanager()\n\tc:freeze(manager)\n"
			"\tif round %% 2 == 0 then p:traffic() end -- the calls end unseen\n"
			"\tp:idles \"50ms\"\n\tc:kill(manager)\n"
			"\tp:idles \"2s\" -- for the new login\n\tc:start(manager, " DRILL_NO_WAIT
			")\n",
			new_calls);
	if (row->spare_callmanager) {
		fputs(new_calls, f);
		sim_lua_print(f,
			      "\tlocal node = c:node \"$\" or \"$\"\n"
			      "\tc:kill(node, \"callmanager\")\n\tp:idles \"200ms\"\n"
			      "\tc:start(node, \"callmanager\", " DRILL_NO_WAIT ")\n",
			      row->device->name, row->callmanager);
	}
	fputs("\tp:waits()\nend\n", f);
}

static void write_storm(const struct drill *d, const struct drill_row *row, FILE *f)
{
	fputs("p:traffic()\np:idles \"500ms\"\n", f);
	if (row->kind == DRILL_MANY)
		write_many(row, f);
	else
		drill_write_steps(d, row, f);
	fprintf(f, "p:idles \"%s\"\n\np:restored()\np:settles()\n",
		row->kind == DRILL_MANY ? "1s" : "3s");
}

static void write_ctimanager_start(FILE *f)
{
	fputs("p:restored()\nc:start(target, " DRILL_NO_WAIT ")\np:settles()\n", f);
}

/* during: what the caller does while the CTIManager is silent; NULL = it fails at once. */
static void write_ctimanager_outage(const struct drill_row *row, const char *during, FILE *f)
{
	if (row->state == DRILL_CONNECTED)
		fputs("p:call \"connected\"\n", f);
	fputs("target = p:ctimanager()\np:without(target)\n", f);
	if (during)
		fprintf(f, "c:freeze(target)\np:%s()\n", during);
	fputs("c:kill(target)\np:recovers()\np:handles_call()\n", f);
	write_ctimanager_start(f);
}

static void write_handover_outage(const struct drill *d, const struct drill_row *row, FILE *f)
{
	sim_lua_print(f, "target = \"$:ctimanager\"\n", row->ctimanager);
	sim_lua_print(
		f,
		"-- Hold the application's requests back once the call is at its second line.\n"
		"c:at(target, \"CtiNewCallNotify\", \"cut app:$ \" .. target .. \" --one-way\", "
		"{ nth = 2 })\n"
		"p:call \"redirected\"\np:without(target)\nc:kill(target)\np:recovers()\n"
		"p:handles_call()\nc:heal(\"app:$\", target)\n",
		APP(d), APP(d));
	write_ctimanager_start(f);
}

static void write_callmanager_outage(const struct drill_row *row, FILE *f)
{
	if (row->state == DRILL_CONNECTED)
		fputs("p:call \"connected\"\n", f);
	sim_lua_print(f,
		      "target = \"$:callmanager\"\np:without(target)\n"
		      "c:kill(target)\np:recovers()\np:handles_call()\n"
		      "p:restored()\nc:start(target, " DRILL_NO_WAIT ")\np:recovers()\n",
		      row->callmanager);
}

static void write_repeated(const struct drill *d, const struct drill_row *row, FILE *f)
{
	static const char *const during[] = { NULL, "hangup", "dial" };

	fputs("local target\n", f);
	for (int i = 0; i < FAILOVERS; i++) {
		fprintf(f, "\n-- Fault %d\n", i + 1);
		if (row->spare_ctimanager && row->hands_over && i == 0)
			write_handover_outage(d, row, f);
		else if (row->spare_ctimanager && (i % 2 == 0 || !row->spare_callmanager))
			write_ctimanager_outage(row, during[i % 2 ? 0 : i / 2], f);
		else
			write_callmanager_outage(row, f);
	}
	fputc('\n', f);
}

/* The ringing rows lose the first request, so it is left out if there are others. */
static void write_lost_requests(const struct drill *d, FILE *f)
{
	const json_t *requests = drill_finding(&d->healthy, "requests");
	const size_t n = MIN(json_array_size(requests), LOST_REQUESTS);

	fputs("-- Two processes of a CTIManager handle each request, so nth counts it twice.\n"
	      "for _, lost in ipairs {\n",
	      f);
	for (size_t i = n > 1; i < n; i++) {
		unsigned nth = 0;

		for (size_t k = 0; k <= i; k++)
			nth += json_equal(json_array_get(requests, k),
					  json_array_get(requests, i)) != 0;
		fprintf(f, "\t{ request = \"%s\", nth = %u },\n",
			json_string_value(json_array_get(requests, i)), 2 * nth - 1);
	}
	fputs("} do\n\tlocal target = p:ctimanager()\n\tp:without(target)\n"
	      "\tc:at(target, lost.request, \"kill \" .. target, { nth = lost.nth })\n"
	      "\tif not p:call \"interrupted\" then c:kill(target) end\n\tp:recovers()\n\n"
	      "\tp:restored()\n\tc:start(target, " DRILL_NO_WAIT ")\n\tp:settles()\nend\n",
	      f);
}

static void write_agent_outages(const struct drill_row *row, FILE *f)
{
	sim_lua_print(f, "local target = \"$:callmanager\"\n", row->callmanager);
	fputs("p:call \"connected\"\np:without(target)\nc:kill(target)\np:settles()\n\n"
	      "p:restored()\nc:start(target, " DRILL_NO_WAIT ")\np:settles()\n\n"
	      "-- Callers arrive before anybody has noticed.\n"
	      "p:without(target)\nc:freeze(target)\np:dial()\np:dial \"another\"\np:settles()\n",
	      f);
}

/* An application that tracks its agents must find out which of them are busy. */
static void write_restart(const struct drill *d, const struct drill_row *row, FILE *f)
{
	const json_t *work = drill_finding(&d->healthy, "work");
	const bool busy = json_is_true(json_object_get(work, "agents")) &&
			  drill_work(&d->healthy, "serves") &&
			  !json_is_true(json_object_get(work, "doubles"));

	if (busy)
		fputs("p:call \"talking\"\n", f);
	fputs("p:without \"app:drill\"\nc:restart(\"app:drill\", " DRILL_NO_WAIT ")\n", f);
	write_start(d, row, f);
	if (busy)
		fputs("p:dial \"another\"\np:settles()\n", f);
}

static void write_without_ctimanagers(const struct drill *d, FILE *f)
{
	const struct sim_topology *t = d->topology;

	fputs("p:without(", f);
	for (size_t i = 0, n = 0; i < t->nodes_n; i++)
		if (t->nodes[i].ctimanager)
			sim_lua_print(f, "$\"$:ctimanager\"", n++ ? ", " : "", t->nodes[i].name);
	fputs(")\n", f);
}

static void write_directory_outage(const struct drill *d, FILE *f)
{
	fputs("local target = p:ctimanager()\nc:fail_directory()\n"
	      "-- The open provider goes on working, but no CTIManager can log it in again.\n"
	      "p:handles_call()\n",
	      f);
	write_without_ctimanagers(d, f);
	fputs("c:kill(target)\np:survives \"45s\"\n\n"
	      "p:without(target)\nc:restore_directory()\np:settles()\n",
	      f);
}

static void write_wan_failure(const struct drill *d, FILE *f)
{
	write_without_ctimanagers(d, f);
	fputs("c:fail_wan \"" SITE "\"\np:survives \"2m\"\n\n"
	      "p:restored()\nc:restore_wan \"" SITE "\"\np:recovers()\n",
	      f);
}

/* The application can miss the login itself, but not the logout. */
static void write_login(const struct drill *d, const struct drill_row *row, FILE *f)
{
	const json_t *lines = drill_finding(&d->healthy, "lines");
	const char *phone = row->device->name;

	sim_lua_print(f,
		      "local phone, target = c:phone \"$\", p:ctimanager \"$\"\n"
		      "p:without(target)\nc:freeze(target)\n"
		      "phone:login(\"$\", \"$\", { node = \"$\" })\n"
		      "p:lines(\"$\", { \"$/$\" })\nc:kill(target)\np:recovers()\n\n",
		      phone, phone, row->profile->users[0], row->profile->name, row->callmanager,
		      phone, phone, row->profile_dn);
	sim_lua_print(f,
		      "p:restored()\nc:start(target, " DRILL_NO_WAIT
		      ")\nphone:logout { node = \"$\" }\np:lines(\"$\", {",
		      row->callmanager, phone);
	for (size_t i = 0; i < json_array_size(lines); i++)
		if (drill_device(d, json_string_value(json_array_get(lines, i))) == row->device)
			sim_lua_print(f, " \"$\",", json_string_value(json_array_get(lines, i)));
	fputs(" })\np:settles()\n", f);
}

static void write_overload(const struct drill_row *row, FILE *f)
{
	sim_lua_print(f,
		      "-- The overload begins as a call is offered. The next call is refused.\n"
		      "p:without()\nc:at(\"$:ctimanager\", \"CtiNewCallNotify\", \"overload $\")\n"
		      "p:dial()\np:idles \"30s\"\np:dial()\np:idles \"30s\"\np:hangup()\n\n"
		      "c:relieve \"$\"\np:idles \"10s\"\np:settles()\n",
		      row->ctimanager, row->callmanager, row->callmanager);
}

static void write_rolling_restart(const struct drill *d, const struct drill_row *row, FILE *f)
{
	const char *nodes[SIM_TOPOLOGY_NODES];
	size_t n = drill_rolling_order(d, row, nodes);

	fputs("for _, node in ipairs {", f);
	for (size_t i = 0; i < n; i++)
		sim_lua_print(f, "$ \"$\"", i ? "," : "", nodes[i]);
	fputs(" } do\n"
	      "\tp:without(node)\n\tc:term(node)\n\tc:power_off(node)\n"
	      "\tp:settles()\n\tp:handles_call()\n\n"
	      "\tp:restored()\n\tc:start(node, " DRILL_NO_WAIT ")\n\tp:settles()\n"
	      "end\n",
	      f);
}

const char *drill_rerun(const struct drill *d, char text[DRILL_RERUN_SIZE])
{
	int n = snprintf(text, DRILL_RERUN_SIZE, "rehome run --host=real --allow-spawn%s",
			 d->app || d->relay.on ? " --relay" : "");

	if (d->clock_rate)
		snprintf(text + n, DRILL_RERUN_SIZE - (size_t)n, " --clock-rate %d", d->clock_rate);
	return text;
}

void drill_write_scenario(const struct drill *d, const struct drill_row *row, FILE *f)
{
	bool other = row->kind == DRILL_HEALTHY && row != &d->healthy;
	char rerun[DRILL_RERUN_SIZE];

	fprintf(f,
		"-- %s\n--\n"
		"-- Written by rehome drill. Run it from the directory in which the drill ran:\n"
		"--     %s PATH/%s.lua\n\n",
		row->title, drill_rerun(d, rerun), SHELL_WORD(row->name));
	write_cluster(d, row, f);
	if (row->kind == DRILL_START)
		write_start_target(row, "c:kill \"$:$\"\n", f);
	if (row->kind == DRILL_START_IN_OUTAGE)
		write_blackout(d, row, f);
	if (d->application)
		fputs(d->application, f);
	else if (d->supervisor)
		sim_lua_print(f, "local app = c:attach \"$\"\n", APP(d));
	else
		write_spawn(d, f);
	sim_lua_print(f, "local p = probe(app, {\n\tnumber = \"$\",\n",
		      other ? row->number : d->number);
	write_text(f, "\t", "keys", other ? row->keys : d->keys[0]);
	if (row->kind == DRILL_HEALTHY && d->keys[0] && (!other || row->number == d->number))
		fputs("\tneeds_keys = true,\n", f);
	emit_time(f, "\trecovery = ", recovery_ms(d, row), ",\n");
	emit_time(f, "\tpause = ", d->pause_ms, ",\n");
	if (row->kind != DRILL_HEALTHY)
		write_behavior(d, f);
	else if (d->caller)
		sim_lua_print(f, "\tcaller = \"$\",\n", d->caller);
	fputs("})\n", f);
	if (row->kind == DRILL_START)
		write_start_target(row, "p:without \"$:$\"\n", f);
	if (row->kind == DRILL_START_IN_OUTAGE)
		write_tries(d, f);
	write_start(d, row, f);
	if (d->app && (row->target != DRILL_CALLMANAGER || row->state == DRILL_RINGING ||
		       row->kind >= DRILL_REPEATED))
		write_return(d, row, f);
	write_first_check(d, row, f);
	switch (row->kind) {
	case DRILL_HEALTHY:
		fputs("p:learn()\n", f);
		return;
	case DRILL_FAILOVER:
	case DRILL_FALLBACK:
	case DRILL_POWER_LOSS:
		write_failover(d, row, f);
		break;
	case DRILL_GROUP_DOWN:
		write_group_down(d, row, f);
		break;
	case DRILL_RESTART:
		write_restart(d, row, f);
		break;
	case DRILL_AGENTS:
		write_agent_outages(row, f);
		break;
	case DRILL_START:
	case DRILL_START_IN_OUTAGE:
		break;
	case DRILL_LONG:
		write_long_outage(d, row, f);
		break;
	case DRILL_DIRECTORY:
		write_directory_outage(d, f);
		break;
	case DRILL_MANY:
	case DRILL_RANDOM:
		write_storm(d, row, f);
		break;
	case DRILL_REPEATED:
		write_repeated(d, row, f);
		break;
	case DRILL_LOST_REQUEST:
		write_lost_requests(d, f);
		break;
	case DRILL_WAN_FAILURE:
		write_wan_failure(d, f);
		break;
	case DRILL_LOGIN:
		write_login(d, row, f);
		break;
	case DRILL_OVERLOAD:
		write_overload(row, f);
		break;
	case DRILL_ROLLING_RESTART:
		write_rolling_restart(d, row, f);
		break;
	}
	fputs("p:works()\n", f);
}
