/* The virtual host: all programs in this process, in virtual time. sdl/virt does the work; here
 * each program of the topology gets its processes, and the database that all share. */
#include "sim/host/host_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "callmanager/base/callmanager.h"
#include "common/log/alarm_stamp.h"
#include "common/db/db_cluster.h"
#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/msg/address.h"
#include "ctimanager/ctimanager.h"
#include "sdl/database.h"
#include "sdl/virt.h"
#include "sim/apps/framework/kind.h"
#include "sim/host/arguments.h"
#include "sim/host/busy.h"
#include "sim/host/fault/replication.h"
#include "sim/topology/topology.h"
#include "sim/host/management.h"
#include "sim/phone/phones.h"

#define RECORD_SIZE   (64u << 20)
#define JITTER_NS     200000 /* as much as the latency, so that seeds differ in order */
#define VIRTUAL_C     1	     /* c of 127.c.0.n */
#define VIRTUAL_TOKEN "virtual"

struct host_virtual {
	struct sim_host host;
	struct sdl_virt *virt;
	const struct sim_topology *initial; /* before any administrative change */
	struct maker {
		struct host_virtual *v;
		struct sim_program *program;
		char name[SIM_NAME_SIZE];
		struct param_set params;
		struct sdl_database place;
		struct cti_provider provider; /* of an application with callbacks of its own */
		int index;		      /* in sdl/virt; -1 = not added yet */
	} makers[SIM_PROGRAMS_MAX];
	char *alarms;
	size_t alarms_n, alarms_size;
	struct busy busy;
};

static struct host_virtual *virtual_of(const struct sim_host *host)
{
	return (struct host_virtual *)(uintptr_t)host;
}

static int index_of(struct sim_host *host, const struct sim_program *p)
{
	return virtual_of(host)->makers[p - host->programs].index;
}

/* ---- programs ------------------------------------------------------------------------ */

/* Whether it waits for a processor is of no matter any more. */
static void strike(struct sim_host *host, const struct sim_program *p)
{
	busy_end(&virtual_of(host)->busy, (size_t)(p - host->programs), sim_host_now(host));
}

static struct sim_app *app_of(struct maker *m)
{
	return sim_host_app_of(&m->v->host, m->program);
}

/* Requests made between two turns, as on the real host. */
static void post_request(void *arg, const struct sdl_envelope *e)
{
	struct maker *m = arg;

	sdl_virt_post(m->v->virt, m->index, e);
}

static void make_app(struct maker *m, struct sdl_config *config)
{
	const struct sim_app *app = app_of(m);
	struct sim_app_options o = { .cluster = VIRTUAL_C, .node = m->program->node };
	struct cti *cti;

	memcpy(o.provider.ctimanagers, app->ctimanagers, app->ctimanagers_n);
	o.provider.user = app->user;
	o.provider.password = app->password;
	o.provider.instance = app->instance;
	o.provider.heartbeat_s = (uint32_t)app->heartbeat_s;
	o.provider.extended = app->extended;
	o.provider.kind = (enum cti_kind)app->kind;
	o.provider.key = app->key;
	o.kind = app->shipped;
	o.settings = app->settings;
	o.lasting = app->lasting;
	o.clock = app->clock;
	if (!app->callbacks) {
		sim_app_program(config, sim_app_new(&o));
		return;
	}
	m->provider = o.provider;
	cti = cti_new(app->callbacks);
	if (*app->user)
		cti_set_provider(cti, &m->provider);
	cti_set_post(cti, post_request, m);
	cti_program(config, cti);
}

static void make(void *arg, struct sdl_config *config)
{
	static struct sdl_indexes indexes; /* saves building them in each run */
	struct maker *m = arg;
	struct phones_context *phones;

	config->indexes = &indexes;
	switch (m->program->app) {
	case SDL_APP_CALLMANAGER:
		cm_program(config, checked_calloc(1, sizeof(struct cm_context)));
		return;
	case SDL_APP_CTIMANAGER:
		ctim_program(config);
		return;
	case SDL_APP_MANAGEMENT:
		management_program(config);
		return;
	case SDL_APP_PHONES:
		phones = checked_calloc(1, sizeof(*phones));
		phones->cluster = VIRTUAL_C;
		phones_program(config, phones);
		return;
	default:
		make_app(m, config);
	}
}

static void unmake(void *arg, void *context)
{
	struct maker *m = arg;
	struct sim_app *app = app_of(m);

	if (app && app->callbacks) {
		struct cti *cti = ((struct cti_context *)context)->cti;

		cti_destroy(&cti);
	} else if (app)
		sim_app_destroy((struct sim_app **)&context);
	else
		free(context);
}

static void *resource_open(void *arg, char *why, size_t why_size)
{
	struct maker *m = arg;
	struct db *db = sim_host_database(&m->v->host, m->program->node);

	(void)why;
	(void)why_size;
	sdl_database_begin(&m->place, db);
	return db;
}

static void *resource_select(void *arg, void *resource)
{
	struct maker *m = arg;
	struct db *db = sim_host_database(&m->v->host, m->program->node);

	if (db != resource)
		sdl_database_switch(&m->place, db);
	if (db)
		db_cluster(db)->directory_skipped =
			sim_directory_skipped(&m->v->host, m->program->node);
	return db;
}

static void resource_close(void *resource)
{
	(void)resource;
}

static void resource_poll(void *arg, void *resource, struct sdl_answer *a)
{
	struct maker *m = arg;

	sdl_database_tell(&m->place, resource, a);
}

/* Runs before every start: names, links and parameters may have changed since the last one. */
static void configure(struct host_virtual *v, struct sim_program *p)
{
	struct sim_host *host = &v->host;
	struct maker *m = &v->makers[p - host->programs];
	const struct sim_app *app = sim_host_app_of(host, p);
	struct sdl_pid peers[64];
	struct sdl_virt_program spec = {
		.make = make,
		.unmake = unmake,
		.arg = m,
		.name = m->name,
		.node = p->node,
		.app = p->app,
		.token = VIRTUAL_TOKEN,
		.params = &m->params,
		.mutants = host->options.mutants,
		.asked = host->options.asked,
		.serve_cti = p->app == SDL_APP_CTIMANAGER,
	};

	/* Only servers have the database, and what is a service of one. */
	if ((p->app == SDL_APP_CALLMANAGER && !srst_is_router(p->node)) ||
	    p->app == SDL_APP_CTIMANAGER)
		spec.resource = (struct sdl_resource){ .open = resource_open,
						       .close = resource_close,
						       .select = resource_select,
						       .poll = resource_poll,
						       .notify_type = p->app == SDL_APP_CALLMANAGER
									      ? CM_DEVICE_MANAGER
									      : CTIM_CTI_MANAGER,
						       .arg = m };
	if (app && app->shipped && app->shipped->of_node)
		spec.resource = (struct sdl_resource){ .open = resource_open,
						       .close = resource_close,
						       .select = resource_select,
						       .arg = m };
	if (app && app->shipped && app->shipped->resource)
		app->shipped->resource(&spec.resource, app->settings);
	m->v = v;
	m->program = p;
	arguments_own_name(host, p, m->name);
	sim_host_params(host, p->node, &m->params);
	spec.cluster_id = param_text(&m->params, PARAM_CLUSTER_ID);
	spec.links_n = sim_host_links(host, p, peers, 64);
	for (unsigned i = 0; i < spec.links_n; i++) {
		spec.links[i].node = peers[i].node;
		spec.links[i].app = peers[i].app;
	}
	if (m->index < 0)
		m->index = sdl_virt_add(v->virt, &spec);
	else
		sdl_virt_update(v->virt, m->index, &spec);
}

static int virtual_start(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	struct host_virtual *v = virtual_of(host);
	char why[300];

	configure(v, p);
	p->record = host->logs[0].record;
	if (sdl_virt_start(v->virt, index_of(host, p), why, sizeof(why)) < 0)
		return sim_fail(err, SIM_USAGE, "%s: %s", p->name, why);
	return 0;
}

static int virtual_kill(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	(void)err;
	strike(host, p);
	sdl_virt_kill(virtual_of(host)->virt, index_of(host, p));
	if (p->state != SIM_DOWN)
		sim_host_ended(host, p, (struct sim_fate){ SIM_KILLED, SIGKILL },
			       "killed by signal 9 (Killed)");
	return 0;
}

static int virtual_term(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	(void)err;
	sdl_virt_term(virtual_of(host)->virt, index_of(host, p));
	return 0;
}

static int virtual_freeze(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	(void)err;
	strike(host, p);
	sdl_virt_freeze(virtual_of(host)->virt, index_of(host, p));
	return 0;
}

static int virtual_thaw(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	(void)err;
	strike(host, p);
	sdl_virt_thaw(virtual_of(host)->virt, index_of(host, p));
	return 0;
}

static void virtual_read_ahead(struct sim_host *host, struct sim_program *p)
{
	sdl_virt_read_ahead(virtual_of(host)->virt, index_of(host, p));
}

static int virtual_post(struct sim_host *host, struct sim_program *p, const struct sdl_envelope *e,
			struct sim_error *err)
{
	(void)err;
	sdl_virt_post(virtual_of(host)->virt, index_of(host, p), e);
	return 0;
}

static void virtual_line(struct sim_host *host, struct sim_program *p,
			 const struct LinkFault *fault)
{
	struct sdl_program *running = sdl_virt_running(virtual_of(host)->virt, index_of(host, p));

	if (running)
		sdl_program_line_fault(running, fault);
}

/* All outside peers of a simulation are in the phones program. */
static void virtual_silence(struct sim_host *host, uint8_t node, bool silent)
{
	struct sim_program *phones = sim_host_program(host, "phones");
	LinkFault fault = LINK_FAULT__INIT;

	fault.node = node;
	fault.app = SDL_APP_OUTSIDE;
	fault.has_cut = fault.has_ip = fault.has_received = fault.received = true;
	fault.cut = silent;
	fault.ip = sim_host_public_address(host, node, PUBLIC_PORT_SIP).ip;
	if (phones && phones->state != SIM_DOWN)
		virtual_line(host, phones, &fault);
}

static void virtual_point(struct sim_host *host, struct sim_program *p,
			  const struct CrashPoint *point)
{
	struct sdl_program *running = sdl_virt_running(virtual_of(host)->virt, index_of(host, p));

	if (running)
		sdl_program_point(running, point);
}

static void virtual_noise(struct sim_host *host, const struct sim_noise *noise)
{
	const struct sdl_virt_noise sip = { .port = PUBLIC_PORT_SIP,
					    .lost = noise->lost,
					    .duplicated = noise->duplicated,
					    .late = noise->late,
					    .late_ns = noise->late_ns };

	sdl_virt_noise(virtual_of(host)->virt, &sip);
}

static void virtual_skew(struct sim_host *host, struct sim_program *p, int32_t ppm)
{
	if (index_of(host, p) >= 0)
		sdl_virt_skew(virtual_of(host)->virt, index_of(host, p), ppm);
}

/* ---- what sdl/virt tells ------------------------------------------------------------- */

static struct sim_program *by_index(struct host_virtual *v, int index)
{
	for (size_t i = 0; i < v->host.programs_n; i++)
		if (v->makers[i].index == index)
			return &v->host.programs[i];
	return NULL;
}

static void on_control(void *arg, int program, const struct sdl_envelope *e)
{
	struct host_virtual *v = arg;
	struct sim_program *p = by_index(v, program);

	if (p)
		sim_host_control(&v->host, p, e);
}

static void on_started(void *arg, int program)
{
	struct host_virtual *v = arg;
	struct sim_program *p = by_index(v, program);

	sim_network_announce(&v->host, p);
	for (uint8_t node = 1; p->app == SDL_APP_PHONES && node <= SDL_NODES_MAX; node++)
		if (sim_host_power(&v->host, node) != SIM_POWER_ON)
			virtual_silence(&v->host, node, true);
}

static void on_ended(void *arg, int program, enum sdl_virt_end end, int status)
{
	struct host_virtual *v = arg;
	struct sim_program *p = by_index(v, program);
	char how[80];

	if (!p || p->state == SIM_DOWN)
		return;
	if (end == SDL_VIRT_HALTED) {
		snprintf(how, sizeof(how), "ended with status %d", status);
		sim_host_ended(&v->host, p, (struct sim_fate){ SIM_EXITED, status }, how);
	} else if (end == SDL_VIRT_CRASHED) {
		sim_host_ended(&v->host, p, (struct sim_fate){ SIM_KILLED, SIGKILL },
			       "killed at a crash point");
	} else {
		sim_host_ended(&v->host, p, (struct sim_fate){ SIM_LIVELOCKED, 0 },
			       "is in a livelock: time does not go on for it");
	}
}

static void on_met(void *arg, int program, uint32_t point)
{
	struct host_virtual *v = arg;
	struct sim_program *p = by_index(v, program);

	if (p)
		sim_host_do_point(&v->host, p, point);
}

static void on_alarm(void *arg, int program, const char *line)
{
	struct host_virtual *v = arg;
	size_t n = strlen(line);

	(void)program;
	if (v->alarms_n + n + 2 > v->alarms_size) {
		v->alarms_size = (v->alarms_n + n + 2) * 2;
		v->alarms = checked_realloc(v->alarms, v->alarms_size);
	}
	memcpy(v->alarms + v->alarms_n, line, n);
	memcpy(v->alarms + v->alarms_n + n, "\n", 2);
	v->alarms_n += n + 1;
}

static void virtual_alarm(struct sim_host *host, uint64_t sequence, const char *line)
{
	char stamped[ALARM_STAMPED_MAX];

	alarm_stamp(stamped, ALARM_VIRTUAL_START_MS + sim_host_now(host) / 1000000, sequence, line);
	on_alarm(virtual_of(host), -1, stamped);
}

static void on_stepped(void *arg)
{
	struct host_virtual *v = arg;
	const struct sim_watch *watch = v->host.options.watch;

	watch->stepped(watch->arg, &v->host);
}

static char *virtual_alarms(struct sim_host *host)
{
	struct host_virtual *v = virtual_of(host);

	return checked_strdup(v->alarms ? v->alarms : "");
}

/* ---- time ---------------------------------------------------------------------------- */

static int64_t virtual_now(const struct sim_host *host)
{
	return sdl_virt_now(virtual_of(host)->virt);
}

static int64_t virtual_next(const struct sim_host *host)
{
	return sdl_virt_next(virtual_of(host)->virt);
}

/* On a busy machine, some lose their processor as soon as something happens. */
static void lose_processors(struct host_virtual *v)
{
	int64_t now = sdl_virt_now(v->virt);

	for (size_t i = 0; i < v->host.programs_n; i++) {
		int index = v->makers[i].index;

		if (index >= 0 && sdl_virt_state(v->virt, index) == SDL_VIRT_UP &&
		    busy_lose(&v->busy, i, now))
			sdl_virt_freeze(v->virt, index);
	}
	busy_lose(&v->busy, BUSY_ITSELF, now);
}

static bool harness_waits(const struct host_virtual *v)
{
	return v->busy.turns[BUSY_ITSELF].waits_until > 0;
}

/* The next thing that happens, unless that is later. */
static enum sim_until happen(struct host_virtual *v, int64_t deadline_ns)
{
	int64_t next = sdl_virt_next(v->virt);
	size_t who = 0;
	int64_t first = busy_first(&v->busy, &who);

	if (next > deadline_ns && first > deadline_ns)
		return next == INT64_MAX && first == INT64_MAX ? SIM_AT_REST : SIM_DEADLINE;
	if (next < first) {
		sdl_virt_step(v->virt);
		if (v->busy.most_ns)
			lose_processors(v);
		return SIM_DONE;
	}
	sdl_virt_advance(v->virt, first);
	busy_end(&v->busy, who, first);
	if (who != BUSY_ITSELF)
		sdl_virt_thaw(v->virt, v->makers[who].index);
	return SIM_DONE;
}

static enum sim_until virtual_turn(struct sim_host *host, int64_t deadline_ns, bool watched)
{
	struct host_virtual *v = virtual_of(host);
	const int64_t start_ns = sim_host_deadline(host);
	const bool starts = start_ns != INT64_MAX && start_ns <= deadline_ns;
	enum sim_until until;

	(void)watched;
	if (starts)
		deadline_ns = start_ns;
	do {
		/* Whoever waits for a processor sees later that it was time. */
		until = happen(v, harness_waits(v) ? INT64_MAX : deadline_ns);
	} while (harness_waits(v));
	if (until != SIM_DONE && deadline_ns > sdl_virt_now(v->virt) && deadline_ns != INT64_MAX)
		sdl_virt_advance(v->virt, deadline_ns);
	if (starts && until != SIM_DONE) {
		sim_host_advance(host);
		return SIM_DONE;
	}
	return until == SIM_AT_REST && start_ns != INT64_MAX ? SIM_DEADLINE : until;
}

static void virtual_poke(struct sim_host *host)
{
	sdl_virt_poke(virtual_of(host)->virt);
}

static uint64_t virtual_hash(const struct sim_host *host)
{
	return sdl_record_hash(host->logs[0].record);
}

static uint64_t virtual_signals(const struct sim_host *host)
{
	return sdl_virt_signals(virtual_of(host)->virt);
}

static struct sdl_program *virtual_running(struct sim_host *host, const struct sim_program *program)
{
	int i = index_of(host, program);

	return i < 0 ? NULL : sdl_virt_running(virtual_of(host)->virt, i);
}

static void virtual_destroy(struct sim_host *host)
{
	struct host_virtual *v = virtual_of(host);

	host->listener = NULL;
	/* The record belongs to sdl/virt. */
	host->logs[0].record = NULL;
	sdl_virt_destroy(&v->virt);
	sim_host_free(host);
	free(v->alarms);
	free(v);
}

static const struct sim_host_ops virtual_ops = {
	.is_virtual = true,
	.start = virtual_start,
	.kill = virtual_kill,
	.term = virtual_term,
	.freeze = virtual_freeze,
	.thaw = virtual_thaw,
	.silence = virtual_silence,
	.read_ahead = virtual_read_ahead,
	.post = virtual_post,
	.line = virtual_line,
	.point = virtual_point,
	.skew = virtual_skew,
	.noise = virtual_noise,
	.now = virtual_now,
	.next = virtual_next,
	.turn = virtual_turn,
	.hash = virtual_hash,
	.poke = virtual_poke,
	.running = virtual_running,
	.signals = virtual_signals,
	.alarms = virtual_alarms,
	.alarm = virtual_alarm,
	.destroy = virtual_destroy,
};

/* The real host makes keys for the users of the topology. */
static bool has_key(void *arg, const char *identity)
{
	const struct host_virtual *v = arg;

	return sim_topology_user(v->initial, identity) != NULL;
}

/* Nobody reads the event log while the cluster starts, so it must hold all registrations. */
static size_t record_size(const struct sim_topology *t)
{
	size_t size = 0;

	for (size_t i = 0; i < t->devices_n; i++)
		size += t->devices[i].kind == SIM_PHONE ? 4096 + 640 * t->nodes_n
							: 128 * t->nodes_n;
	return size > RECORD_SIZE ? size : RECORD_SIZE;
}

int sim_host_virtual(struct sim_host **host, const struct sim_host_options *options,
		     struct sim_error *err)
{
	struct host_virtual *v = checked_calloc(1, sizeof(*v));
	struct sdl_virt_options o = {
		.seed = options->seed,
		.jitter_ns = JITTER_NS,
		.record_size = options->record_size ? options->record_size
						    : record_size(options->topology),
		.control = on_control,
		.events_max = options->events_max,
		.started = on_started,
		.ended = on_ended,
		.met = on_met,
		.alarm = on_alarm,
		.has_key = has_key,
		.stepped = options->watch ? on_stepped : NULL,
		.arg = v,
	};

	(void)err;
	for (size_t i = 0; i < SIM_PROGRAMS_MAX; i++)
		v->makers[i].index = -1;
	v->virt = sdl_virt_new(&o);
	busy_begin(&v->busy, options->seed, options->busy_ns);
	sim_host_init(&v->host, &virtual_ops, options);
	v->host.options.cluster = VIRTUAL_C;
	v->initial = options->topology;
	sim_host_log(&v->host, sdl_virt_record(v->virt), "", "virtual");
	*host = &v->host;
	return 0;
}
