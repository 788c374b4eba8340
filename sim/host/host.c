#include "sim/host/launches.h"
#include "sim/host/service_alarm.h"
#include "sim/host/host_private.h"
#include "sim/host/reader.h"
#include "sim/host/login.h"

#include <assert.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "callmanager/base/callmanager.h"
#include "callmanager/base/process.h"
#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/db/db_replica.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/database.h"
#include "sdl/real.h"
#include "sim/host/cdr.h"
#include "sim/host/change.h"
#include "sim/host/fault/replication.h"
#include "sim/host/fault/wiring.h"
#include "sim/host/gateway.h"
#include "sim/host/task.h"
#include "sim/topology/topology.h"

const char *sim_state_name(enum sim_state state)
{
	static const char *const names[] = { "down", "starting", "ready", "frozen" };

	return names[state];
}

/* ---- programs ------------------------------------------------------------------------ */

struct sim_program *sim_host_declare(struct sim_host *host, uint8_t node, uint16_t app,
				     const char *name, const char *suffix)
{
	struct sim_program *p;

	if (host->programs_n == SIM_PROGRAMS_MAX)
		return NULL;
	p = &host->programs[host->programs_n++];
	snprintf(p->name, sizeof(p->name), "%.*s%s", (int)(sizeof(p->name) - 1 - strlen(suffix)),
		 name, suffix);
	p->node = node;
	p->app = app;
	return p;
}

void sim_host_init(struct sim_host *host, const struct sim_host_ops *ops,
		   const struct sim_host_options *options)
{
	const struct sim_topology *t = options->topology;
	struct param_set params;
	bool phones = t->gateways_n || t->media_resources_n;

	assert(ops->start && ops->kill && ops->term && ops->freeze && ops->thaw && ops->post &&
	       ops->now && ops->turn && ops->poke && ops->alarms && ops->alarm);
	host->ops = ops;
	host->options = *options;
	host->first = t;
	host->replication = sim_replication_new();
	host->cdr = checked_calloc(1, sizeof(*host->cdr));
	host->login_due_ns = t->from_database && t->device_profiles_n; /* at once */
	host->groupless = json_object();
	host->journal = ops->is_virtual ? NULL : json_array();
	if (host->options.speed < 1)
		host->options.speed = 1;
	for (size_t i = 0; i < t->nodes_n; i++) {
		uint8_t node = (uint8_t)(i + 1);

		if (t->nodes[i].callmanager)
			sim_host_declare(host, node, SDL_APP_CALLMANAGER, t->nodes[i].name,
					 ":callmanager");
		if (t->nodes[i].ctimanager)
			sim_host_declare(host, node, SDL_APP_CTIMANAGER, t->nodes[i].name,
					 ":ctimanager");
	}
	for (size_t i = 0; i < t->devices_n; i++)
		phones = phones || t->devices[i].kind == SIM_PHONE;
	if (phones || (!ops->is_virtual && t->sip_trunks_n && t->devices_n)) /* or for the MTP */
		sim_host_declare(host, SIM_NODE_PHONES, SDL_APP_PHONES, "phones", "");
	sim_wan_init(host);
	sim_directory_init(host);
	host->change = options->db ? db_last_change(options->db) : 0;
	sim_host_params(host, 0, &params);
	host->secure_links = param_value(&params, PARAM_CLUSTER_SECURITY_MODE);
}

void sim_host_free(struct sim_host *host)
{
	if (host->people.traffic)
		host->people.destroy(host);
	sim_replication_free(host);
	sim_cdr_free(host);
	sim_login_free(host);
	sim_changes_free(host);
	if (host->film)
		host->filming.destroy(host->film);
	if (host->effects)
		host->tracking.destroy(host->effects);
	if (host->collector)
		host->collecting->destroy(&host->collector);
	for (size_t i = 0; i < host->programs_n; i++)
		sim_app_free(host->apps[i]);
	for (size_t i = 0; i < host->logs_n; i++)
		if (host->logs[i].record)
			sdl_record_destroy(&host->logs[i].record);
	free(host->logs);
	sim_wan_free(host);
	free(host->network.barriers);
	sim_wiring_free(host);
	json_decref(host->groupless);
	json_decref(host->journal);
	sim_host_points_free(host);
	sim_host_outside_free(host);
	sim_topology_destroy(&host->live);
}

void sim_host_destroy(struct sim_host **host)
{
	if (!*host)
		return;
	(*host)->ops->destroy(*host);
	*host = NULL;
}

/* SIGKILL is the harness's own, for who does not listen. Shells tell a signal as a status above 128. */
static bool ended_badly(struct sim_fate fate, bool spawned)
{
	if (fate.how == SIM_EXITED)
		return fate.number != 0 && !(spawned && fate.number == 128 + SIGTERM);
	return fate.how == SIM_KILLED && fate.number != SIGKILL && fate.number != SIGTERM;
}

bool sim_host_end(struct sim_host *host, char *how, size_t size)
{
	if (!host->ops->end)
		return false;
	host->ops->end(host);
	for (size_t i = 0; i < host->programs_n; i++)
		if (ended_badly(host->programs[i].fate,
				sim_host_spawned(host, &host->programs[i]))) {
			snprintf(how, size, "%s %s", host->programs[i].name, host->programs[i].end);
			return true;
		}
	return false;
}

bool sim_host_is_virtual(const struct sim_host *host)
{
	return host->ops->is_virtual;
}

const struct sim_host_options *sim_host_options(const struct sim_host *host)
{
	return &host->options;
}

const struct sim_topology *sim_host_first_topology(const struct sim_host *host)
{
	return host->first;
}

int64_t sim_host_now(const struct sim_host *host)
{
	return host->ops->now(host);
}

int sim_host_fd(const struct sim_host *host)
{
	return host->ops->fd ? host->ops->fd(host) : -1;
}

void sim_host_journal(struct sim_host *host, json_t *entry)
{
	json_object_set_new(entry, "at", json_integer(sim_host_now(host)));
	if (host->journal && json_array_size(host->journal) < SIM_JOURNAL_MAX)
		json_array_append(host->journal, entry);
	json_decref(entry);
}

void sim_host_poke(struct sim_host *host)
{
	sim_replication_changed(host);
	host->ops->poke(host);
}

struct sdl_program *sim_host_running(struct sim_host *host, const struct sim_program *program)
{
	return host->ops->running ? host->ops->running(host, program) : NULL;
}

uint64_t sim_host_trace_hash(const struct sim_host *host)
{
	return host->ops->hash ? host->ops->hash(host) : 0;
}

uint64_t sim_host_signals(const struct sim_host *host)
{
	return host->ops->signals ? host->ops->signals(host) : 0;
}

struct sim_program *sim_host_programs(struct sim_host *host, size_t *n)
{
	*n = host->programs_n;
	return host->programs;
}

void sim_app_full_name(const char *name, char *full, size_t size)
{
	snprintf(full, size, "%s%s", strchr(name, ':') ? "" : "app:", name);
}

const char *sim_server_suffix(uint16_t app)
{
	return app == SDL_APP_CALLMANAGER  ? ":callmanager"
	       : app == SDL_APP_CTIMANAGER ? ":ctimanager"
	       : app == SDL_APP_MANAGEMENT ? ":management"
					   : "";
}

struct sim_program *sim_host_program(struct sim_host *host, const char *name)
{
	for (size_t i = 0; i < host->programs_n; i++)
		if (!strcmp(host->programs[i].name, name))
			return &host->programs[i];
	return NULL;
}

struct sim_program *sim_host_program_at(struct sim_host *host, uint8_t node, uint16_t app)
{
	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].node == node && host->programs[i].app == app)
			return &host->programs[i];
	return NULL;
}

static int no_target(struct sim_host *host, const char *target, struct sim_error *err)
{
	char names[900] = "";
	size_t n = 0;

	for (size_t i = 0; i < host->programs_n && n < sizeof(names) - SIM_NAME_SIZE - 2; i++) {
		int more = host->programs[i].removed
				   ? 0
				   : snprintf(names + n, sizeof(names) - n, "%s%s", n ? ", " : "",
					      host->programs[i].name);

		n += more > 0 ? (size_t)more : 0;
	}
	return sim_fail(err, SIM_USAGE, "there is no '%s' in this cluster; it has %s", target,
			names);
}

int sim_host_target(struct sim_host *host, const char *target,
		    struct sim_program *found[SIM_PROGRAMS_MAX], struct sim_error *err)
{
	int node = sim_topology_node(host->options.topology, target);
	int n = 0;

	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *p = &host->programs[i];

		if (!p->removed && (!strcmp(p->name, target) || (node > 0 && p->node == node)))
			found[n++] = p;
	}
	for (unsigned i = 1; n && found[0] == host->drilled && i < SDL_JOIN_LIBRARIES; i++)
		n += (found[n] = sim_host_connection(host, host->drilled, i)) != NULL;
	return n ? n : no_target(host, target, err);
}

bool sim_host_links_to(const struct sim_host *host, const struct sim_program *program,
		       const struct sim_program *peer)
{
	(void)host;
	if (program->app == SDL_APP_CTI || program->app == SDL_APP_MANAGEMENT || peer == program ||
	    peer->removed)
		return false;
	if (srst_is_router(program->node) || srst_is_router(peer->node))
		return program->app == SDL_APP_PHONES;
	return peer->app == SDL_APP_CALLMANAGER ||
	       (peer->app == SDL_APP_CTIMANAGER && program->app == SDL_APP_CALLMANAGER);
}

unsigned sim_host_links(const struct sim_host *host, const struct sim_program *program,
			struct sdl_pid *peers, unsigned max)
{
	unsigned n = 0;

	for (size_t i = 0; i < host->programs_n && n < max; i++) {
		const struct sim_program *p = &host->programs[i];

		if (sim_host_links_to(host, program, p))
			peers[n++] = (struct sdl_pid){ .node = p->node, .app = p->app };
	}
	return n;
}

/* lock_database affects a program only after it has read its parameters. */
static bool database_params(const struct sim_host *host, uint8_t node, struct param_set *params)
{
	struct db *db = sim_host_database(host, node);
	const unsigned damage = db_broken(db);
	int rc;

	if (damage & DB_LOCKED)
		db_break(db, damage & ~(unsigned)DB_LOCKED);
	rc = sdl_database_params(db, node, params, NULL);
	if (damage & DB_LOCKED)
		db_break(db, damage);
	return rc == 0;
}

void sim_host_params(const struct sim_host *host, uint8_t node, struct param_set *params)
{
	const struct sim_topology *t = host->options.topology;
	bool from_database;

	param_set_defaults(params);
	params->speed = host->options.speed;
	params->listen = host->options.listen;
	params->allowed = host->options.allowed;
	from_database = host->options.db && database_params(host, node, params);
	for (size_t i = 0; !from_database && i < t->parameters_n; i++) {
		char why[200];
		enum param_id id = param_by_name(NULL, t->parameters[i].name);

		if (id != PARAM_IDS)
			param_set_parse(params, id, t->parameters[i].value, why, sizeof(why));
	}
	if (node == SRST_NODE_SHARED)
		params->value[PARAM_MAX_REGISTERED_DEVICES] =
			param_def(PARAM_MAX_REGISTERED_DEVICES)->max;
}

/* ---- what programs say --------------------------------------------------------------- */

void sim_host_state(struct sim_host *host, struct sim_program *program, enum sim_state state)
{
	if (program->state == SIM_DOWN)
		program->started_ns = sim_host_now(host);
	if (program->state == SIM_DOWN && state != SIM_DOWN &&
	    program->app == SDL_APP_CALLMANAGER && host->cdr->nodes[program->node].open)
		sim_cdr_close(host, program->node);
	/* It may have written a forward without telling the others. A simulation does not poll. */
	host->unpolled |= state == SIM_DOWN && program->app == SDL_APP_CALLMANAGER &&
			  sim_host_is_virtual(host);
	program->state = state;
	if (state == SIM_READY)
		sim_host_set_server(host, program->node, true);
	sim_replication_changed(host);
	program->since_ns = sim_host_now(host);
	if (program->app == SDL_APP_MANAGEMENT && host->collecting)
		host->collecting->start(host);
	if (host->collector && state == SIM_DOWN)
		host->collecting->follow(host->collector);
}

static int tell_allowed(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	const struct allow_list *allowed = &host->options.allowed;

	/* One that starts later finds the list in its parameters. */
	if (p->app != SDL_APP_CALLMANAGER || p->state == SIM_DOWN ||
	    sim_host_start_pending(host, p))
		return 0;
	for (uint32_t i = 0; i < allowed->n; i++) {
		DaAllow allow = DA_ALLOW__INIT;

		allow.ip = allowed->entry[i].ip;
		allow.port = allowed->entry[i].port;
		if (sim_host_post(host, p, CM_DA, SIG_DaAllowInd, &allow, err) < 0)
			return -1;
	}
	return 0;
}

int sim_host_allow(struct sim_host *host, const struct allow_list *allowed, struct sim_error *err)
{
	int result = 0;

	host->options.allowed = *allowed;
	for (size_t i = 0; i < host->programs_n; i++)
		if (tell_allowed(host, &host->programs[i], err) < 0)
			result = -1;
	return result;
}

struct sdl_address sim_host_public_address(const struct sim_host *host, uint8_t node, uint16_t port)
{
	const uint8_t cluster = host->options.cluster ? (uint8_t)host->options.cluster : 1;
	const struct public_address a =
		public_address_of(&host->options.listen, cluster, node, port);

	return (struct sdl_address){ a.ip, a.port };
}

void sim_host_address(const struct sim_host *host, uint8_t node, char text[SIM_ADDRESS_SIZE])
{
	const uint32_t ip = sim_host_public_address(host, node, PUBLIC_PORT_SIP).ip;
	char whole[SDL_ADDRESS_SIZE];

	snprintf(text, SIM_ADDRESS_SIZE, "%.15s",
		 sdl_address_text((struct sdl_address){ ip, 0 }, whole));
}

void sim_host_plug(struct sim_host *host, struct sim_program *program, const struct sim_device *d)
{
	const struct sim_topology *t = host->options.topology;
	const struct sim_group *g = sim_topology_group_of(t, d);
	uint32_t group[SIM_TOPOLOGY_MEMBERS];
	struct sim_wiring_message wiring;
	struct sim_error err;
	PhonePlug plug = PHONE_PLUG__INIT;

	if (sim_wiring_describe(host, d, &wiring))
		plug.wiring = &wiring.wiring;
	plug.phone = (char *)(uintptr_t)d->name;
	plug.model = (uint32_t)d->model;
	for (size_t i = 0; g && i < g->nodes_n; i++)
		group[i] = (uint32_t)sim_topology_node(t, g->nodes[i]);
	plug.group = group;
	plug.n_group = g ? g->nodes_n : 0;
	if (plug.n_group)
		json_object_del(host->groupless, d->name);
	else
		json_object_set_new(host->groupless, d->name, json_true());
	plug.has_sip = plug.has_enbloc = plug.has_udp = true;
	plug.sip = d->sip;
	plug.enbloc = d->enbloc;
	plug.udp = d->udp;
	plug.has_high_ports = plug.high_ports = !sim_host_is_virtual(host);
	sim_host_post(host, program, PHONES_PHONE_INIT, SIG_PhonePlug, &plug, &err);
}

/* Each CallManager has a software conference bridge. */
static void plug_bridge(struct sim_host *host, struct sim_program *program, uint32_t node)
{
	char name[16];
	struct sim_error err;
	PhonePlug plug = PHONE_PLUG__INIT;

	snprintf(name, sizeof(name), SIM_BRIDGE_NAME, (unsigned)node);
	plug.phone = name;
	plug.model = 50;
	plug.group = &node;
	plug.n_group = 1;
	sim_host_post(host, program, PHONES_PHONE_INIT, SIG_PhonePlug, &plug, &err);
}

/* Phones exist from when their program is ready and can read of them; not from within its own turn. */
void sim_host_plug_phones(struct sim_host *host)
{
	const struct sim_topology *t = host->options.topology;
	struct sim_program *p = sim_host_program(host, "phones");

	if (p && p->state != SIM_READY)
		return;
	host->plug = false;
	if (p)
		sim_wiring_begin(host, p);
	for (size_t i = 0; p && i < t->nodes_n; i++)
		if (*t->nodes[i].name)
			plug_bridge(host, p, (uint32_t)i + 1);
	sim_host_plug_gateway(host, NULL);
	sim_host_plug_resource(host, NULL);
	for (size_t i = 0; p && i < t->devices_n; i++) {
		if (sim_device_simulated(&t->devices[i]))
			sim_host_plug(host, p, &t->devices[i]);
		/* The first phones register meanwhile, and the logs must not overflow unread. */
		if (host->collector && i % 256 == 255)
			host->collecting->follow(host->collector);
	}
	if (p)
		sim_host_outside_plug(host, p);
}

void sim_host_plug_bridge(struct sim_host *host, uint8_t node)
{
	struct sim_program *p = sim_host_program(host, "phones");

	if (p && !host->plug && (p->state == SIM_READY || p->state == SIM_FROZEN))
		plug_bridge(host, p, node);
}

void sim_host_control(struct sim_host *host, struct sim_program *program,
		      const struct sdl_envelope *e)
{
	if (e->number == SIG_Ready && !program->was_ready) {
		program->was_ready = true;
		sim_launches_ready(host, program);
		if (program->state == SIM_STARTING) /* else frozen since it said so */
			sim_host_state(host, program, SIM_READY);
		host->plug = host->plug || program->app == SDL_APP_PHONES;
		sim_host_keep_separate(host, program);
	}
	if (e->number == SIG_CdrInd && program->app == SDL_APP_CALLMANAGER)
		sim_cdr_write(host, program->node, e);
	if (e->number == SIG_PointMet)
		sim_host_point_met(host, program, e);
	if (host->listener)
		host->listener(host->listener_arg, program, e);
	sim_tasks_hear(program, e);
}

void sim_host_ended(struct sim_host *host, struct sim_program *program, struct sim_fate fate,
		    const char *how)
{
	program->fate = fate;
	/* Somebody's program may have done what it was there for. */
	if (sim_host_spawned(host, program) && sim_exited_with(program, 0))
		program->ordered = true;
	snprintf(program->end, sizeof(program->end), "%s", how);
	program->pid = 0;
	program->was_ready = false;
	if (program->doomed && (!program->ordered || program->stopping) &&
	    sim_killed_by(program, SIGKILL)) {
		program->ordered = true;
		sim_fault_log(host, FAULT_CRASH, .a = program->name);
	}
	if (program->app == SDL_APP_CALLMANAGER && sim_exited_with(program, CM_EXIT_CODE_RED)) {
		sim_fault_log(host, FAULT_CODE_RED, .a = program->name);
		if (!program->ordered && !host->ending)
			program->restart = host->restart = true;
		program->ordered = true;
	}
	if (!program->ordered &&
	    (!sim_host_spawned(host, program) || sim_killed_by(program, SIGKILL)))
		program->died_ns = sim_host_now(host);
	program->overload_ms = 0;
	sim_service_ended(host, program);
	sim_outside_cut_ended(host, program);
	sim_host_state(host, program, SIM_DOWN);
	if (!program->ordered && !host->broken)
		host->broken = program;
	sim_host_died(host, program);
}

void sim_host_listen(struct sim_host *host, sim_listener *listener, void *arg)
{
	host->listener = listener;
	host->listener_arg = arg;
}

struct sim_program *sim_host_broken(struct sim_host *host)
{
	struct sim_program *p = host->broken;

	host->broken = NULL;
	return p;
}

/* ---- time ---------------------------------------------------------------------------- */

int64_t sim_host_deadline(const struct sim_host *host)
{
	const int64_t power_ns = sim_power_deadline(host), wan_ns = sim_wan_next(host);
	int64_t first_ns = MIN(power_ns, wan_ns);

	if (host->cdr->due_ns)
		first_ns = MIN(first_ns, host->cdr->due_ns);
	if (host->login_due_ns)
		first_ns = MIN(first_ns, host->login_due_ns);
	if (host->people.traffic)
		first_ns = MIN(first_ns, MIN(host->people.due_ns, host->people.look_ns));
	return first_ns;
}

void sim_host_advance(struct sim_host *host)
{
	sim_power_advance(host);
	if (sim_wan_next(host) <= sim_host_now(host))
		sim_wan_advance(host);
	if (host->cdr->due_ns && host->cdr->due_ns <= sim_host_now(host))
		sim_cdr_advance(host);
	if (host->login_due_ns && host->login_due_ns <= sim_host_now(host))
		sim_login_advance(host);
}

/* What was put off while programs were at work. */
static void catch_up(struct sim_host *host)
{
	struct sim_error err;

	if (sim_host_replicate(host, &err) < 0)
		sim_host_note(host, FAULT_NOT_DONE, "replication: %s", err.text);
	if (host->plug && !host->plug_held)
		sim_host_plug_phones(host);
	if (host->restart)
		sim_host_restart(host);
	if (host->met_n)
		sim_host_do_points(host);
	if (host->collector)
		host->collecting->follow(host->collector);
	if (host->filming.continuous)
		host->filming.follow(host->film);
	if (host->tracking.continuous)
		host->tracking.follow(host->effects, false);
	if (host->people.traffic)
		host->people.act(host);
	sim_readers_keep_up(host);
}

bool sim_host_interrupted(const struct sim_host *host)
{
	return (host->options.interrupted && *host->options.interrupted) ||
	       sim_task_interrupted(host);
}

enum sim_until sim_host_turn(struct sim_host *host, int64_t deadline_ns)
{
	catch_up(host);
	return host->ops->turn(host, deadline_ns, false);
}

enum sim_until sim_host_until(struct sim_host *host, bool (*done)(void *arg), void *arg,
			      int64_t deadline_ns)
{
	for (;;) {
		enum sim_until turn;

		catch_up(host);
		if (done && done(arg))
			return SIM_DONE;
		if (sim_host_interrupted(host))
			return SIM_DEADLINE;
		if (host->broken)
			return SIM_BROKEN;
		turn = host->ops->turn(host, deadline_ns, done != NULL);
		if (turn == SIM_DONE && sim_host_now(host) < deadline_ns)
			continue;
		if (host->restart)
			sim_host_restart(host);
		if (done && done(arg))
			return SIM_DONE;
		return host->broken ? SIM_BROKEN : turn == SIM_AT_REST ? SIM_AT_REST : SIM_DEADLINE;
	}
}
