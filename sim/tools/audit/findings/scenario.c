/* Writes the scenarios that show findings. They run on both backends, on a copy of the configuration. */
#include "sim/tools/audit/findings/finding.h"

#include <limits.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/lua_text.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/ability.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"

#define APPS_MAX	 32	    /* of a scenario */
#define SCENARIO_MAX	 (1u << 20) /* bytes */
#define RECOVERY_MINUTES 5 /* longer than any default timeout, and the way to the last backup */
#define NAMES_PER_LINE	 4
#define COMMENT_WIDTH	 90
#define CALLER		 "audit.caller"

static void write_comment(FILE *out, const char *text)
{
	size_t column = 0;

	fputs("-- ", out);
	for (; *text; text++) {
		bool blank = (unsigned char)*text <= ' ';

		if (blank && column > COMMENT_WIDTH - 10) {
			fputs("\n-- ", out);
			column = 0;
		} else {
			fputc(blank ? ' ' : *text, out);
			column++;
		}
	}
	fputc('\n', out);
}

/* Each audit numbers its files again, so a run names its finding. Names must not control the terminal. */
static void write_title(FILE *out, const char *summary)
{
	char *text = checked_strdup(summary);

	for (unsigned char *c = (unsigned char *)text; *c; c++)
		if (*c == 0xc2 && c[1] >= 0x80 && c[1] < 0xa0) /* U+0080 to U+009F */
			c[0] = c[1] = '?';
		else if (*c < ' ' || *c == '\177')
			*c = '?';
	sim_lua_print(out, "say \"Tests whether this finding is fixed: $\"\n\n", text);
	free(text);
}

FILE *audit_scenario_begin(struct audit *a, struct audit_finding *finding)
{
	FILE *out = checked_memstream(&finding->scenario, &finding->scenario_size);
	bool is_file = a->on_database || strchr(a->source, '/') || strstr(a->source, ".lua");
	char path[PATH_MAX];

	write_comment(out, finding->summary);
	fputs("--\n-- From rehome audit. It states what should happen, so it fails "
	      "until that is fixed.\n\n",
	      out);
	write_title(out, finding->summary);
	sim_lua_print(out, "local c = cluster(\"$\", {\n$",
		      is_file && realpath(a->source, path) ? path : a->source,
		      a->topology->auto_restart ? "\tauto_restart = false,\n" : "");
	return out;
}

/* Other entries of a topology, such as directory servers, can name a site. */
static void write_empty_sites(const struct audit *a, FILE *out)
{
	const struct sim_topology *t = a->topology;

	fputs("\tsites = {", out);
	for (size_t i = 0; !a->on_database && i < t->sites_n; i++)
		if (*t->sites[i].id)
			sim_lua_print(out, " [\"$\"] = {},", t->sites[i].id);
	fputs("}, -- SRST would hide that the cluster has lost a phone.\n", out);
}

static FILE *begin(struct audit *a, struct audit_finding *finding)
{
	FILE *out = audit_scenario_begin(a, finding);

	if (a->topology->sites_n)
		write_empty_sites(a, out);
	fputs("\t-- This only makes the run shorter.\n"
	      "\tparameters = { [\"Password Hash Memory\"] = 8 },\n})\n",
	      out);
	return out;
}

static void end(struct audit_finding *finding, FILE *out, bool possible)
{
	fclose(out);
	if (possible && finding->scenario_size < SCENARIO_MAX)
		return;
	free(finding->scenario);
	finding->scenario = NULL;
}

/* ---- parts --------------------------------------------------------------------------- */

static void write_user(FILE *out)
{
	static const unsigned groups[] = { DB_GROUP_CTI_ENABLED, DB_GROUP_CONTROL_ALL,
					   DB_GROUP_CONNECTED_XFER, DB_GROUP_ROLLOVER };

	fputs("\n-- A user for the stand-ins of the applications.\n"
	      "c:administer \"add applicationuser " AUDIT_NAME " --password " AUDIT_NAME "\"\n",
	      out);
	for (size_t i = 0; i < sizeof(groups) / sizeof(groups[0]); i++)
		fprintf(out, "c:administer \"add membership " AUDIT_NAME " '%s'\"\n",
			db_group_name(groups[i]));
}

/* Stops the configured application, or all if it is NULL. Two cannot terminate one device's media. */
static void write_stop(const struct audit *a, FILE *out, const struct audit_app *only)
{
	for (const struct audit_app *app = a->apps; app < a->apps + a->topology->apps_n; app++)
		if ((!only || app == only) && app->login == AUDIT_ADMITTED)
			sim_lua_print(
				out,
				"c:kill \"app:$\" -- A stand-in replaces it.\nadvance \"5s\"\n",
				app->name);
}

/* Defines the variable appN. An application without a list tries the first node. */
static void write_app(struct audit *a, FILE *out, size_t number, const struct audit_app *app)
{
	fputc('\n', out);
	write_comment(out, audit_format(a, "Application %s.", app->name));
	write_stop(a, out, app);
	fprintf(out,
		"local app%zu = c:app(\"audit%zu\", { user = \"" AUDIT_NAME
		"\", password = \"" AUDIT_NAME "\",\n\tctimanagers = {",
		number, number);
	for (size_t i = 0; i < CTI_CTIMANAGERS_MAX && (!i || app->ctimanagers[i]); i++)
		sim_lua_print(out, "$ \"$\"", i ? "," : "",
			      audit_node(a, app->ctimanagers[i] ? app->ctimanagers[i]
								: (unsigned)a->topology->nodes_n));
	fputs(" } })\n", out);
}

static void write_open(FILE *out, const struct audit_device *d)
{
	sim_lua_print(out, "app1:open(\"$\", { media = \"none\", auto_accept = true })\n",
		      d->is->name);
}

/* Opens the phones of the application, or its other devices. */
static void write_opens(FILE *out, size_t number, const struct audit_app *app, bool phones)
{
	size_t n = 0;

	for (size_t i = 0; i < app->devices_n; i++)
		if ((app->devices[i]->is->kind == SIM_PHONE) == phones) {
			fputs(n ? "" : "for _, device in ipairs {", out);
			fputs(n++ % NAMES_PER_LINE ? " " : "\n\t", out);
			sim_lua_print(out, "\"$\",", app->devices[i]->is->name);
		}
	if (n)
		fprintf(out, "\n} do app%zu:open(device, { media = \"%s\" }) end\n", number,
			phones ? "watch" : "none");
}

void audit_scenario_wait(const struct audit *a, FILE *out)
{
	const int64_t rate = param_value(a->params, PARAM_STATION_REGISTRATION_RATE);
	const int64_t queue_s = rate ? (int64_t)a->devices_n / rate : 0;

	fprintf(out, "advance \"%lldm\" -- The cluster notices the failure and recovers.\n",
		(long long)(RECOVERY_MINUTES + (queue_s + 30) / 60));
}

static void write_failure(struct audit *a, FILE *out, const struct audit_failure *f)
{
	for (unsigned node = 1; node <= a->topology->nodes_n; node++) {
		bool callmanager = audit_has(f->callmanagers, node);
		bool ctimanager = audit_has(f->ctimanagers, node);

		if (callmanager || ctimanager)
			sim_lua_print(out, "c:kill \"$$\"\n", audit_node(a, node),
				      !ctimanager   ? ":callmanager"
				      : callmanager ? ""
						    : ":ctimanager");
	}
}

/* ---- scenarios ----------------------------------------------------------------------- */

static void write_in_service(FILE *out, size_t app, const char *what, const char *clause)
{
	fprintf(out,
		"eventually(function()\n"
		"\treturn seen(app%zu, \"%sInService\", from(start)) >\n"
		"\t\tseen(app%zu, \"%sOutOfService\", from(start))\n"
		"end, within \"45s\", clause \"%s\")\n",
		app, what, app, what, clause);
}

void audit_scenario_device(struct audit *a, struct audit_finding *finding,
			   const struct audit_failure *f, const struct audit_device *d)
{
	FILE *out = begin(a, finding);

	if (d->is->kind != SIM_PHONE) {
		write_user(out);
		fputs("local start = mark()\n", out);
		write_app(a, out, 1, d->owner);
		write_open(out, d);
		fputs("expect(app1, \"DeviceInService\", within \"10s\")\n", out);
	}
	fputc('\n', out);
	write_failure(a, out, f);
	audit_scenario_wait(a, out);
	fputc('\n', out);
	if (d->is->kind != SIM_PHONE)
		write_in_service(out, 1, "Device", "CMF-01");
	else
		sim_lua_print(out,
			      "-- A phone without service refuses this, which fails the run.\n"
			      "c:phone(\"$\"):offhook()\nadvance \"1s\"\n"
			      "assert(c:node \"$\", \"$ is not registered\")\n",
			      d->is->name, d->is->name, d->is->name);
	end(finding, out, true);
}

void audit_scenario_capacity(struct audit *a, struct audit_finding *finding,
			     const struct audit_failure *f)
{
	FILE *out = begin(a, finding);
	struct audit_app all = { .name = "that opens all ports and route points" };
	uint32_t left = audit_ctimanagers(a) & ~f->ctimanagers;

	all.devices = audit_alloc(a, a->devices_n, sizeof(struct audit_device *));
	for (size_t i = 0; i < a->devices_n; i++)
		if (a->devices[i].is->kind != SIM_PHONE && a->devices[i].owner)
			all.devices[all.devices_n++] = &a->devices[i];
	fputs("local start = mark()\n", out);
	if (all.devices_n && left) {
		all.ctimanagers[0] = (uint8_t)__builtin_ctz(left);
		write_user(out);
		write_stop(a, out, nullptr);
		write_app(a, out, 1, &all);
		write_opens(out, 1, &all, false);
		fputs("settle \"60s\"\n", out);
	}
	fputc('\n', out);
	write_failure(a, out, f);
	audit_scenario_wait(a, out);
	fputs("never(c, \"NumDevRegExceeded\", within \"1s\", from(start))\n", out);
	end(finding, out, true);
}

void audit_scenario_applications(struct audit *a, struct audit_finding *finding,
				 const struct audit_failure *f, const struct audit_app *const *apps,
				 size_t n, const char *alarm)
{
	FILE *out = begin(a, finding);

	write_user(out);
	fputs("local start = mark()\n", out);
	for (size_t i = 0; i < n && i < APPS_MAX; i++) {
		write_app(a, out, i + 1, apps[i]);
		if (alarm) {
			write_opens(out, i + 1, apps[i], false);
			write_opens(out, i + 1, apps[i], true);
		}
	}
	fputs("settle \"60s\"\n\n", out);
	write_failure(a, out, f);
	audit_scenario_wait(a, out);
	if (alarm)
		fprintf(out, "never(c, \"%s\", within \"1s\", from(start), clause \"MGR-09\")\n",
			alarm);
	for (size_t i = 0; !alarm && i < n && i < APPS_MAX; i++)
		write_in_service(out, i + 1, "Provider", "CTF-01");
	end(finding, out, n + a->topology->apps_n <= APPS_MAX);
}

static void write_caller(struct audit *a, FILE *out, const struct audit_number *n, uint32_t nodes)
{
	fputs("\n-- A phone that can reach the number.\n", out);
	sim_lua_print(out, "c:administer \"add group " AUDIT_NAME " $\"\n",
		      audit_quoted(a, audit_node(a, (unsigned)__builtin_ctz(nodes))));
	fputs("c:administer \"add pool " AUDIT_NAME " " AUDIT_NAME "\"\n"
	      "c:administer \"add partition " AUDIT_NAME "\"\n",
	      out);
	sim_lua_print(out, "c:administer \"add searchspace " AUDIT_NAME " $\"\n",
		      audit_quoted(a, *n->partition ? n->partition : AUDIT_NAME));
	fputs("c:administer(\"add phone " CALLER " --model 7935 --pool " AUDIT_NAME "\" ..\n"
	      "\t\" --device-css " AUDIT_NAME "\")\n"
	      "c:administer \"add line " CALLER " 1 00000000/" AUDIT_NAME "\"\n"
	      "local caller = c:phone \"" CALLER "\"\n"
	      "expect(caller, \"StationRegisterAck\", within \"15s\")\n"
	      "settle \"15s\"\n",
	      out);
}

static void write_call(const struct audit *a, FILE *out, const char *number, const char *clause)
{
	/* A call that is answered at once has no RingOut. */
	for (size_t i = 0; i < a->topology->gateways_n; i++)
		if (a->topology->gateways[i].answer) {
			sim_lua_print(
				out,
				"local dialed = mark()\ncaller:call \"$\"\neventually(function()\n"
				"\treturn seen(caller, \"StationCallState\", { state = \"RingOut\" "
				"}, from(dialed)) +\n"
				"\t\tseen(caller, \"StationCallState\", { state = \"Connected\" }, "
				"from(dialed)) > 0\n"
				"end, within \"10s\", clause \"$\")\n",
				number, clause);
			return;
		}
	sim_lua_print(
		out,
		"caller:call \"$\"\n"
		"expect(caller, \"StationCallState\", { state = \"RingOut\" }, within \"10s\", "
		"clause \"$\")\n",
		number, clause);
}

void audit_scenario_call(struct audit *a, struct audit_finding *finding,
			 const struct audit_failure *f, const struct audit_number *n)
{
	bool waiting = !f && audit_call_lost(&a->forwarding[n - a->numbers].waiting);
	bool later = f || audit_call_lost(&a->forwarding[n - a->numbers].later);
	FILE *out = begin(a, finding);

	write_caller(a, out, n, audit_callmanagers(a) & ~(f ? f->callmanagers : 0));
	if ((f || waiting) && n->device && audit_healthy(a)->at[n->device - a->devices]) {
		write_user(out);
		write_app(a, out, 1, n->device->owner);
		write_open(out, n->device);
		fputs("expect(app1, \"LineInService\", within \"10s\")\nsettle \"10s\"\n", out);
	}
	fputc('\n', out);
	if (waiting) {
		fputs("-- The application fails while a call rings.\n", out);
		write_call(a, out, n->dial, "RTP-09");
		fputs("c:kill \"app:audit1\"\n"
		      "never(caller, \"StationStartTone\", { tone = \"ReorderTone\" }, within "
		      "\"2s\", "
		      "clause \"APF-03\")\n"
		      "caller:hangup()\nsettle \"10s\"\n\n",
		      out);
	}
	if (f) {
		write_failure(a, out, f);
		audit_scenario_wait(a, out);
	}
	if (later) {
		if (!f)
			fputs("-- A new call arrives while no application has the route point.\n",
			      out);
		write_call(a, out, n->dial, n->device ? "APF-04" : "HNT-10");
	}
	end(finding, out, true);
}

void audit_scenario_external_call(struct audit *a, struct audit_finding *finding,
				  const struct audit_number *n, const char *key)
{
	FILE *out = begin(a, finding);

	sim_lua_print(out,
		      "\n-- Simulated calls are internal; without this forward, they go the "
		      "external way.\n"
		      "c:administer \"change number $ --cfna-int ''\"\n",
		      audit_quoted(a, key));
	write_caller(a, out, n, audit_callmanagers(a));
	fputc('\n', out);
	write_call(a, out, n->dial, "APF-04");
	end(finding, out, true);
}

/* The caller's own phones may be outside phones, or have these search spaces on another line. */
static void write_similar_phone(struct audit *a, FILE *out, const struct audit_caller *c)
{
	sim_lua_print(out,
		      "\n-- A phone with the same pool and search spaces.\n"
		      "c:administer \"add partition " AUDIT_NAME "\"\n"
		      "c:administer(\"add number 00000000/" AUDIT_NAME "\" ..\n"
		      "\t\" --css $\")\n"
		      "c:administer(\"add phone " CALLER " --model 7935 --pool $\" ..\n"
		      "\t\" --device-css $\")\n"
		      "c:administer \"add line " CALLER " 1 00000000/" AUDIT_NAME "\"\n"
		      "local caller = c:phone \"" CALLER "\"\n"
		      "expect(caller, \"StationRegisterAck\", within \"15s\")\n\n",
		      audit_quoted(a, c->css[0]), audit_quoted(a, c->pool),
		      audit_quoted(a, c->css[1]));
}

/* Causes any failure but that of an application, and then requires that the call works, and does not
 * leave as `misled`, which may be NULL. Returns false if a scenario cannot cause the failure. */
static bool write_attempt(struct audit *a, FILE *out, const struct audit_failure *f,
			  const char *phone, const char *number, const char *misled)
{
	bool possible = f->wan ? audit_site_is_stored(a, f->wan) : !f->host || f->unplugs;

	fputs("advance \"10s\" -- A gateway does not fall back while the cluster starts.\n", out);
	write_failure(a, out, f);
	if (f->wan || f->hosts_media)
		sim_lua_print(out, f->wan ? "c:fail_wan \"$\"\n" : "c:power_off \"$\"\n",
			      f->wan ? f->wan->name : f->name);
	for (size_t i = 0; i < json_array_size(f->unplugs); i++) {
		const char *name = json_string_value(json_array_get(f->unplugs, i));

		sim_lua_print(out, "c:unplug \"$\"\n", name);
		possible = possible && strlen(name) <= SIM_GATEWAY_NAME_MAX;
	}
	if (f->scope != AUDIT_HEALTHY)
		audit_scenario_wait(a, out);
	sim_lua_print(out,
		      "\n-- If the fix is a SIP trunk, give it a far end here.\n"
		      "local call = c:explain(\"$\", { from = \"$\" })\n"
		      "local works = call.story.outcome == \"offered\"",
		      number, phone);
	if (misled)
		sim_lua_print(out, " and call.story.sent ~= \"$\" -- a wrong number", misled);
	fputs("\nassert(works, call.says[1])\n", out);
	return possible;
}

static FILE *begin_with_sites(struct audit *a, struct audit_finding *finding)
{
	FILE *out = audit_scenario_begin(a, finding);

	fputs("})\n", out);
	return out;
}

void audit_scenario_dial(struct audit *a, struct audit_finding *finding,
			 const struct audit_failure *f, const struct audit_caller *c,
			 const char *number, const char *misled)
{
	FILE *out = begin_with_sites(a, finding);

	write_similar_phone(a, out, c);
	end(finding, out,
	    write_attempt(a, out, f, CALLER, number, misled) &&
		    (f->host || audit_site_is_stored(a, c->site)));
}

/* An application that the source does not start gets a stand-in, which is at the main site. */
json_t *audit_scenario_attempt(struct audit *a, const struct audit_attempt *t, const json_t *cell)
{
	const struct audit_call *usual = t->healthy;
	const struct sim_device *phone = a->devices[t->phone].is;
	const bool to_app = usual->ringing_n && !a->devices[*usual->ringing].phone_site;
	const struct audit_app *app = to_app ? a->devices[*usual->ringing].owner : t->ability->app;
	const bool stand_in = app && app >= a->apps + a->topology->apps_n;
	const char *number = audit_sample(a, a->failures, t->caller, t->ability), *misled = NULL;
	struct audit_finding test = { .summary = sim_json_string(cell, "text") };
	json_t *text;
	FILE *out;

	if (!number || phone->outside || (stand_in && app->site != a->sites) || usual->diverted ||
	    (usual->way && usual->way->trunk))
		return json_null();
	out = begin_with_sites(a, &test);
	if (stand_in) {
		write_user(out);
		write_app(a, out, 1, app);
		write_opens(out, 1, app, false);
	}
	if (t->failure->app)
		sim_lua_print(out, "c:kill \"app:$\"\n",
			      stand_in ? "audit1" : t->failure->app->name);
	if (t->ability->kind == AUDIT_EMERGENCY && strlen(number) > 2)
		misled = number + strlen(number) - 2; /* as 9.! sends 911 */
	end(&test, out, write_attempt(a, out, t->failure, phone->name, number, misled));
	text = sim_json_text(test.scenario);
	free(test.scenario);
	return text;
}
