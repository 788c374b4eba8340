/* The rows of a drill, and their targets in a given cluster. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/db/db_record.h"

#define DRILL_ROWS 45

static void list_rows(struct drill_row rows[DRILL_ROWS])
{
	static const char *const targets[][2] = { { "callmanager", "CallManager" },
						  { "ctimanager", "CTIManager" },
						  { "node", "node" } };
	static const char *const faults[] = { "killed", "frozen", "partitioned" };
	static const char *const states[][2] = { { "idle", "there is no call" },
						 { "ringing", "a call is ringing" },
						 { "connected", "a call is connected" } };
	static const struct drill_row last[] = {
		{ "fallback", "The failed CallManager returns, and the devices rehome.",
		  .kind = DRILL_FALLBACK },
		{ "group-down", "All CallManagers of the group fail, and then return.",
		  .kind = DRILL_GROUP_DOWN },
		{ "application-restart", "The application is killed and started again.",
		  .kind = DRILL_RESTART },
		{ "repeated-failover", "CTIManagers and the CallManager fail in turn, five times.",
		  .kind = DRILL_REPEATED },
		{ "full-load", "The CTIManager is killed during simultaneous calls.",
		  .kind = DRILL_FAILOVER, .target = DRILL_CTIMANAGER, .state = DRILL_LOADED },
		{ "lost-request", "The CTIManager is killed at each request for a call in turn.",
		  .kind = DRILL_LOST_REQUEST, .target = DRILL_CTIMANAGER },
		{ "start-without-ctimanager",
		  "The application starts while its first CTIManager is down.", .kind = DRILL_START,
		  .target = DRILL_CTIMANAGER },
		{ "start-without-callmanager",
		  "The application starts while its first CallManager is down.",
		  .kind = DRILL_START },
		{ "start-in-outage", "The application starts while all servers are down.",
		  .kind = DRILL_START_IN_OUTAGE },
		{ "long-outage", "All servers are down for minutes.", .kind = DRILL_LONG },
		{ "many-failovers", "Servers fail 24 times during continuous calls.",
		  .kind = DRILL_MANY },
		{ "login-in-failover",
		  "A user logs in at an observed phone while the CTIManager fails.",
		  .kind = DRILL_LOGIN, .target = DRILL_CTIMANAGER },
		{ "power-loss", "The node loses power during a call, and boots again.",
		  .kind = DRILL_POWER_LOSS, .target = DRILL_NODE },
		{ "wan-failure", "The application is cut off from the cluster for minutes.",
		  .kind = DRILL_WAN_FAILURE, .target = DRILL_CTIMANAGER },
		{ "overload", "The CallManager refuses new calls for a minute.",
		  .kind = DRILL_OVERLOAD },
		{ "rolling-restart", "The publisher, the backups and the primaries reboot in turn.",
		  .kind = DRILL_ROLLING_RESTART, .target = DRILL_NODE },
		{ "agent-failover", "The CallManager of the agents is killed, and later frozen.",
		  .kind = DRILL_AGENTS },
		{ "directory-outage", "An end user's CTIManager fails while the directory is down.",
		  .kind = DRILL_DIRECTORY, .target = DRILL_CTIMANAGER },
	};
	struct drill_row *row = rows;

	for (unsigned target = 0; target <= DRILL_NODE; target++)
		for (unsigned fault = 0; fault <= DRILL_PARTITIONED; fault++)
			for (unsigned state = 0; state <= DRILL_CONNECTED; state++, row++) {
				*row = (struct drill_row){ .kind = DRILL_FAILOVER,
							   .target = target,
							   .fault = fault,
							   .state = state };
				snprintf(row->name, sizeof(row->name), "%s-%s-%s",
					 targets[target][0], faults[fault], states[state][0]);
				snprintf(row->title, sizeof(row->title), "The %s is %s while %s.",
					 targets[target][1], faults[fault], states[state][1]);
			}
	memcpy(row, last, sizeof(last));
}

int drill_select(struct drill *d, const char *names, struct sim_error *err)
{
	const char *rest = names ? names : "*";
	bool chosen[DRILL_ROWS] = { false };

	d->healthy = (struct drill_row){ "healthy", "Nothing fails.", .kind = DRILL_HEALTHY };
	d->rows = checked_calloc(DRILL_ROWS, sizeof(*d->rows));
	list_rows(d->rows);
	do {
		size_t n = strcspn(rest, ", ");
		bool any = false;
		char word[80];

		snprintf(word, sizeof(word), "%.*s", (int)n, rest);
		for (size_t i = 0; n && i < DRILL_ROWS; i++)
			if (series_name_matches(d->rows[i].name, word))
				any = chosen[i] = true;
		if (!any)
			return sim_fail(
				err, SIM_USAGE,
				"drill: no row matches '%s'; 'rehome drill --list' shows the rows",
				word);
		rest += n + strspn(rest + n, ", ");
	} while (*rest);
	d->rows_n = 0;
	for (size_t i = 0; i < DRILL_ROWS; i++)
		if (chosen[i])
			d->rows[d->rows_n++] = d->rows[i];
	return 0;
}

static bool needs_directory(const struct drill *d)
{
	const struct sim_user *user = d->user ? sim_topology_user(d->topology, d->user) : NULL;

	return d->topology->directory_servers_n && user && !user->application;
}

static bool has_several_primaries(const struct sim_topology *t)
{
	const char *first = NULL;

	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_group *g = sim_topology_group_of(t, &t->devices[i]);

		if (!g || !g->nodes_n)
			continue;
		if (first && strcmp(first, g->nodes[0]) != 0)
			return true;
		first = g->nodes[0];
	}
	return false;
}

static bool applies(const struct drill *d, const struct drill_row *row)
{
	if (row->kind == DRILL_DIRECTORY)
		return needs_directory(d);
	if (row->kind == DRILL_LOGIN)
		return d->topology->device_profiles_n;
	if (row->kind == DRILL_AGENTS && d->healthy.result.told)
		return drill_finding(&d->healthy, "agent");
	return row->kind != DRILL_AGENTS || has_several_primaries(d->topology);
}

void drill_narrow(struct drill *d)
{
	size_t n = 0;

	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (applies(d, row))
			d->rows[n++] = *row;
	d->rows_n = n ? n : d->rows_n;
}

bool drill_shortens_heartbeat(const struct drill *d, const struct drill_row *row)
{
	if (!d->heartbeat_s || row->kind == DRILL_HEALTHY)
		return false;
	/* An attached application negotiates it in one row, and keeps it for the next. */
	if (d->app)
		return true;
	if (row->kind == DRILL_FAILOVER)
		return row->target != DRILL_CALLMANAGER && row->fault != DRILL_KILLED;
	return row->kind == DRILL_RANDOM || row->kind == DRILL_POWER_LOSS ||
	       row->kind == DRILL_WAN_FAILURE;
}

unsigned drill_callmanagers(const struct drill *d, const struct sim_device *device,
			    const char *except)
{
	const struct sim_topology *t = d->topology;
	const struct sim_group *g = sim_topology_group_of(t, device);
	unsigned n = 0;

	for (size_t i = 0; i < g->nodes_n; i++)
		n += t->nodes[sim_topology_node(t, g->nodes[i]) - 1].callmanager &&
		     strcmp(g->nodes[i], except) != 0;
	return n;
}

static void require_backup_callmanager(const struct drill *d, struct drill_row *row,
				       const char *node)
{
	const json_t *devices = drill_finding(&d->healthy, "devices");

	for (size_t i = 0; i < json_array_size(devices) && !*row->skipped; i++) {
		const struct sim_device *device = sim_topology_device(
			d->topology, json_string_value(json_array_get(devices, i)));

		if (device && !drill_callmanagers(d, device, node))
			snprintf(row->skipped, sizeof(row->skipped),
				 "No redundancy in the configuration: the call needs %s, and %s is "
				 "the only CallManager of its group '%s' (CMF-05).",
				 device->name, node,
				 sim_topology_group_of(d->topology, device)->name);
	}
}

static void require_backup_ctimanager(const struct drill *d, struct drill_row *row)
{
	unsigned n = 0;

	for (size_t i = 0; i < d->topology->nodes_n; i++)
		n += d->topology->nodes[i].ctimanager;
	if (n < 2)
		snprintf(row->skipped, sizeof(row->skipped),
			 "No redundancy in the configuration: %s has the only CTIManager (MGR-06).",
			 row->ctimanager);
}

/* Whether the application redirects a call to another of its devices, and answers it there. */
static bool hands_over(const struct drill_row *healthy)
{
	const json_t *connected = json_object_get(drill_finding(healthy, "connected"), "device");

	return connected && strstr(drill_text(healthy, "actions"), "redirect, answer") &&
	       !json_equal(connected, json_object_get(drill_finding(healthy, "ringing"), "device"));
}

/* The row leaves out a kind of server that has no backup. */
static void plan_repeated(const struct drill *d, struct drill_row *row)
{
	row->hands_over = hands_over(&d->healthy);
	require_backup_ctimanager(d, row);
	row->spare_ctimanager = !*row->skipped;
	*row->skipped = '\0';
	require_backup_callmanager(d, row, row->callmanager);
	row->spare_callmanager = !*row->skipped;
	if (row->spare_ctimanager)
		*row->skipped = '\0';
}

static bool is_used(const struct drill *d, const struct drill_row *row, size_t node)
{
	const struct sim_group *g = sim_topology_group_of(d->topology, row->device);

	for (size_t i = 0; i < g->nodes_n; i++)
		if (!strcmp(g->nodes[i], d->topology->nodes[node - 1].name))
			return true;
	return drill_number(&d->healthy, "ctimanagers") >> node & 1;
}

size_t drill_used_nodes(const struct drill *d, const struct drill_row *row,
			const struct sim_node *nodes[SIM_TOPOLOGY_NODES])
{
	size_t n = 0;

	for (size_t node = 1; node <= d->topology->nodes_n; node++)
		if (*d->topology->nodes[node - 1].name && is_used(d, row, node))
			nodes[n++] = &d->topology->nodes[node - 1];
	return n;
}

/* Other subscribers are left out: each takes minutes, and the application would not notice. */
size_t drill_rolling_order(const struct drill *d, const struct drill_row *row,
			   const char *nodes[SIM_TOPOLOGY_NODES])
{
	const struct sim_topology *t = d->topology;
	size_t n = 0;

	if (*t->nodes[0].name)
		nodes[n++] = t->nodes[0].name;
	for (int primaries = 0; primaries < 2; primaries++)
		for (size_t node = 2; node <= t->nodes_n; node++) {
			const char *name = t->nodes[node - 1].name;
			bool primary = name == row->callmanager || name == row->ctimanager;

			if (primaries ? primary : !primary && *name && is_used(d, row, node))
				nodes[n++] = name;
		}
	return n;
}

static void plan_rolling(const struct drill *d, struct drill_row *row)
{
	const char *nodes[SIM_TOPOLOGY_NODES];

	for (size_t i = drill_rolling_order(d, row, nodes); i-- > 0;)
		require_backup_callmanager(d, row, nodes[i]);
	require_backup_ctimanager(d, row);
}

static bool has_line(const struct sim_device *device, const char *dn)
{
	for (size_t i = 0; i < device->lines_n; i++)
		if (!strcmp(device->lines[i].dn, dn))
			return true;
	return false;
}

/* Chooses an observed phone at which nobody is logged in, and a profile with another first line. */
static void plan_login(const struct drill *d, struct drill_row *row)
{
	const json_t *lines = drill_finding(&d->healthy, "lines");
	const struct db_device_profile *all = d->topology->device_profiles;

	for (size_t i = 0; i < json_array_size(lines) && !row->profile; i++) {
		const char *line = json_string_value(json_array_get(lines, i));

		row->device = drill_device(d, line);
		if (!row->device || !row->device->extension_mobility ||
		    !has_line(row->device, strchr(line, '/') + 1))
			continue;
		for (size_t k = 0; k < d->topology->device_profiles_n && !row->profile; k++) {
			const char *first = all[k].lines_n ? e164_plain(all[k].lines[0]) : "";

			snprintf(row->profile_dn, sizeof(row->profile_dn), "%.*s",
				 (int)strcspn(first, "/"), first);
			if (all[k].users_n && *first && !has_line(row->device, row->profile_dn))
				row->profile = &all[k];
		}
	}
	if (!row->profile)
		strcpy(row->skipped, "Not applicable: it needs an observed phone with Extension "
				     "Mobility, and a device profile with a user.");
	else if (d->app)
		strcpy(row->skipped,
		       "Not possible with --attach: a failure would leave the user logged in.");
	else
		require_backup_ctimanager(d, row);
}

static void plan_agents(const struct drill *d, struct drill_row *row)
{
	const char *phone;
	int node;

	if (json_unpack(drill_finding(&d->healthy, "agent"), "{s:s, s:i}", "device", &phone,
			"callmanager", &node) < 0) {
		strcpy(row->skipped, "Not applicable: it needs a queue, and agents on another "
				     "CallManager than the callers and the queue.");
		return;
	}
	row->callmanager = d->topology->nodes[node - 1].name;
	if (!drill_callmanagers(d, sim_topology_device(d->topology, phone), row->callmanager))
		snprintf(row->skipped, sizeof(row->skipped),
			 "No redundancy in the configuration: %s is the only CallManager of %s "
			 "(CMF-05).",
			 row->callmanager, phone);
}

static void plan_row(const struct drill *d, struct drill_row *row)
{
	json_t *place =
		drill_finding(&d->healthy, row->state == DRILL_CONNECTED ? "connected" : "ringing");
	const char *device;
	int callmanager, ctimanager;

	if (json_unpack(place, "{s:s, s:i, s:i}", "device", &device, "callmanager", &callmanager,
			"ctimanager", &ctimanager) < 0) {
		snprintf(row->skipped, sizeof(row->skipped),
			 "Not applicable: calls to %s are never connected.", d->number);
		return;
	}
	row->device = sim_topology_device(d->topology, device);
	row->callmanager = d->topology->nodes[callmanager - 1].name;
	row->ctimanager = d->topology->nodes[ctimanager - 1].name;
	if (row->kind == DRILL_REPEATED || row->kind == DRILL_MANY)
		plan_repeated(d, row);
	if (row->kind == DRILL_AGENTS)
		plan_agents(d, row);
	if (row->kind == DRILL_LOGIN)
		plan_login(d, row);
	if (row->kind == DRILL_LOST_REQUEST &&
	    json_array_size(drill_finding(&d->healthy, "requests")))
		require_backup_ctimanager(d, row);
	else if (row->kind == DRILL_LOST_REQUEST)
		strcpy(row->skipped,
		       "Not applicable: the application makes no request for a call.");
	if (row->kind == DRILL_ROLLING_RESTART)
		plan_rolling(d, row);
	if (row->kind == DRILL_DIRECTORY && needs_directory(d))
		require_backup_ctimanager(d, row);
	else if (row->kind == DRILL_DIRECTORY)
		strcpy(row->skipped, "Not applicable: it needs a cluster with directory servers, "
				     "and an application that logs in as an end user.");
	if (row->kind != DRILL_FAILOVER && row->kind != DRILL_FALLBACK &&
	    row->kind != DRILL_POWER_LOSS && row->kind != DRILL_START)
		return;
	if (row->target != DRILL_CTIMANAGER)
		require_backup_callmanager(d, row, row->callmanager);
	if (row->target == DRILL_CTIMANAGER ||
	    (row->target == DRILL_NODE && callmanager == ctimanager))
		require_backup_ctimanager(d, row);
}

void drill_plan(struct drill *d)
{
	drill_narrow(d);
	plan_row(d, &d->healthy);
	for (struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++) {
		if ((row->kind == DRILL_REPEATED || row->kind == DRILL_MANY ||
		     row->kind == DRILL_POWER_LOSS) &&
		    drill_finding(&d->healthy, "connected"))
			row->state = DRILL_CONNECTED;
		plan_row(d, row);
		if (d->app && (row->kind == DRILL_RESTART || row->kind == DRILL_WAN_FAILURE ||
			       row->kind == DRILL_START || row->kind == DRILL_START_IN_OUTAGE))
			strcpy(row->skipped, DRILL_NOT_ATTACHED);
	}
}
