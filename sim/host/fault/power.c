#include "sim/host/gateway.h"
#include "sim/host/fault/server.h"
#include "sim/host/host_private.h"
#include "sim/host/launches.h"
#include "sim/host/service_alarm.h"

#include <stdio.h>

#include "sim/host/fault/replication.h"
#include "sim/host/fault/wiring.h"
#include "sim/topology/topology.h"

#define SECOND_NS INT64_C(1000000000)

enum sim_power sim_host_power(const struct sim_host *host, uint8_t node)
{
	return node <= SDL_NODES_MAX ? host->power.nodes[node].state : SIM_POWER_ON;
}

static int64_t launch_time(const struct sim_host *host, const struct sim_program *p)
{
	return host->power.launch_ns[p - host->programs];
}

bool sim_host_start_pending(const struct sim_host *host, const struct sim_program *p)
{
	return launch_time(host, p) != 0;
}

const char *sim_host_phase(const struct sim_host *host, const struct sim_program *p,
			   char text[SIM_PHASE_SIZE])
{
	const enum sim_power power = sim_host_power(host, p->node);
	const int64_t left_ns = launch_time(host, p) - sim_host_now(host);

	if (power == SIM_POWER_OFF)
		return "powered off";
	if (p->state != SIM_STARTING || !sim_host_start_pending(host, p))
		return NULL;
	snprintf(text, SIM_PHASE_SIZE, "%s, ready in %lld s",
		 power == SIM_POWER_BOOTING ? "booting" : "starting",
		 (long long)(left_ns > 0 ? (left_ns + SECOND_NS - 1) / SECOND_NS : 0));
	return text;
}

static int64_t duration_ns(const struct sim_host *host, uint8_t node, enum param_id id)
{
	struct param_set params;

	sim_host_params(host, node, &params);
	return param_ns(&params, id);
}

/* ---- services ---- */

static int launch(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	host->power.due_ns[p - host->programs] =
		sim_host_start_pending(host, p) ? launch_time(host, p) : sim_host_now(host);
	host->power.launch_ns[p - host->programs] = 0;
	sim_service_started(host, p);
	if (host->ops->start(host, p, err) < 0) {
		sim_host_state(host, p, SIM_DOWN);
		return -1;
	}
	if (host->damage && host->ops->damage)
		host->ops->damage(host, p, host->damage);
	sim_host_restore_outside_cuts(host, p);
	sim_wan_announce(host, p);
	return 0;
}

static enum param_id start_time_of(const struct sim_program *p)
{
	if (p->app == SDL_APP_CALLMANAGER)
		return PARAM_CCM_START_TIME;
	return p->app == SDL_APP_CTIMANAGER ? PARAM_CTIM_START_TIME : PARAM_WEB_START_TIME;
}

int sim_power_schedule(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	const bool booting = sim_host_power(host, p->node) == SIM_POWER_BOOTING;
	int64_t delay_ns;

	if (p->node > SDL_NODES_MAX || (p->incarnation == 1 && !booting))
		return launch(host, p, err);
	delay_ns = duration_ns(host, p->node, start_time_of(p)) + sim_launches_delay_ns(host, p);
	if (!delay_ns && !booting)
		return launch(host, p, err);
	host->power.used = true;
	host->power.launch_ns[p - host->programs] =
		(booting ? host->power.nodes[p->node].booted_ns : sim_host_now(host)) + delay_ns;
	return 0;
}

void sim_power_cancel(struct sim_host *host, struct sim_program *p, struct sim_fate fate)
{
	host->power.launch_ns[p - host->programs] = 0;
	sim_host_ended(host, p, fate,
		       fate.how == SIM_KILLED ? "killed while starting" : "stopped while starting");
}

void sim_power_resume(struct sim_host *host, const struct sim_program *p)
{
	const int64_t booted_ns = host->power.nodes[p->node].booted_ns;
	const int64_t paused_ns = p->since_ns > booted_ns ? p->since_ns : booted_ns;

	if (sim_host_now(host) > paused_ns)
		host->power.launch_ns[p - host->programs] += sim_host_now(host) - paused_ns;
}

/* ---- nodes ---- */

bool sim_host_server_up(const struct sim_host *host, uint8_t node)
{
	return node <= SDL_NODES_MAX && host->power.servers[node].up;
}

void sim_host_set_server(struct sim_host *host, unsigned node, bool up)
{
	if (up)
		sim_host_forget_server_fault(host, node);
	if (node <= SDL_NODES_MAX && host->power.servers[node].up != up)
		host->power.servers[node] = (struct sim_server){ up, sim_host_now(host) };
}

bool sim_host_has_services(const struct sim_host *host, uint8_t node)
{
	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].node == node && !host->programs[i].deactivated)
			return true;
	return false;
}

static bool without_power(const struct sim_host *host, const void *arg,
			  const struct sim_program *from, const struct sim_program *to)
{
	(void)arg;
	return sim_host_power(host, from->node) != SIM_POWER_ON ||
	       sim_host_power(host, to->node) != SIM_POWER_ON;
}

int sim_host_power_off(struct sim_host *host, uint8_t node, struct sim_error *err)
{
	const char *name = host->options.topology->nodes[node - 1].name;

	if (sim_host_power(host, node) == SIM_POWER_OFF)
		return sim_fail(err, SIM_USAGE, "%s is already powered off; 'start' boots it",
				name);
	sim_fault_log(host, FAULT_POWER_OFF, .a = name);
	host->power.nodes[node].state = SIM_POWER_OFF;
	sim_host_forget_server_fault(host, node);
	sim_host_set_server(host, node, false);
	sim_host_add_barrier(host, without_power, NULL);
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		if (p->node != node)
			continue;
		p->unplugged = true;
		p->restart = false;
		if (p->state != SIM_DOWN && sim_host_kill(host, p, err) < 0)
			return -1;
		snprintf(p->end, sizeof(p->end), "lost power");
	}
	host->ops->silence(host, node, true);
	sim_wiring_power_off_bridge(host, node);
	sim_host_plug_resource(host, NULL);
	return 0;
}

void sim_power_forget(struct sim_host *host, uint8_t node)
{
	sim_host_forget_server_fault(host, node);
	if (sim_host_power(host, node) == SIM_POWER_ON)
		return;
	host->power.nodes[node].state = SIM_POWER_ON;
	host->ops->silence(host, node, false);
	sim_host_add_barrier(host, without_power, NULL);
}

static void complete_boot(struct sim_host *host, uint8_t node)
{
	sim_fault_log(host, FAULT_BOOTED, .a = host->options.topology->nodes[node - 1].name);
	sim_power_forget(host, node);
	sim_host_plug_resource(host, NULL);
}

int sim_host_boot(struct sim_host *host, uint8_t node, struct sim_error *err)
{
	const int64_t boot_ns = duration_ns(host, node, PARAM_NODE_BOOT_TIME);

	host->power.nodes[node] =
		(struct sim_node_power){ .state = SIM_POWER_BOOTING,
					 .booted_ns = sim_host_now(host) + boot_ns };
	host->power.used = true;
	if (!boot_ns)
		complete_boot(host, node);
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++)
		if (p->node == node && !p->deactivated && sim_host_start(host, p, err) < 0)
			return -1;
	return 0;
}

/* ---- closes for outside peers ---- */

static bool holds_closes(const struct sim_host *host, const struct sim_program *p)
{
	return p->app == SDL_APP_CALLMANAGER && p->node <= SDL_NODES_MAX &&
	       host->power.nodes[p->node].holds_closes;
}

bool sim_power_keeps_sockets(const struct sim_host *host, const struct sim_program *p)
{
	return sim_host_power(host, p->node) == SIM_POWER_OFF || holds_closes(host, p);
}

void sim_power_hold_closes(struct sim_host *host, const struct sim_program *p)
{
	if (p->app != SDL_APP_CALLMANAGER || p->node > SDL_NODES_MAX ||
	    !sim_host_sends_nothing_outside(host, p))
		return;
	host->power.nodes[p->node].holds_closes = true;
	/* A real process hands its sockets over as it dies. */
	if (host->ops->is_virtual)
		host->ops->silence(host, p->node, true);
}

void sim_power_release_closes(struct sim_host *host, const struct sim_program *p)
{
	if (!holds_closes(host, p))
		return;
	host->power.nodes[p->node].holds_closes = false;
	if (sim_host_power(host, p->node) == SIM_POWER_ON)
		host->ops->silence(host, p->node, false);
}

/* ---- time ---- */

int64_t sim_power_deadline(const struct sim_host *host)
{
	const struct sim_power_state *s = &host->power;
	int64_t first = sim_replication_next(host);

	if (!s->used || host->ending)
		return first;
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (s->nodes[node].state == SIM_POWER_BOOTING && s->nodes[node].booted_ns < first)
			first = s->nodes[node].booted_ns;
	for (size_t i = 0; i < host->programs_n; i++)
		if (s->launch_ns[i] && s->launch_ns[i] < first &&
		    host->programs[i].state == SIM_STARTING)
			first = s->launch_ns[i];
	return first;
}

void sim_power_advance(struct sim_host *host)
{
	const int64_t now = sim_host_now(host);
	struct sim_error err;

	if (sim_power_deadline(host) > now)
		return;
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (sim_host_power(host, node) == SIM_POWER_BOOTING &&
		    host->power.nodes[node].booted_ns <= now)
			complete_boot(host, node);
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++)
		if (p->state == SIM_STARTING && sim_host_start_pending(host, p) &&
		    launch_time(host, p) <= now && launch(host, p, &err) < 0)
			sim_host_ended(host, p, (struct sim_fate){ SIM_EXITED, SIM_USAGE },
				       err.text);
}

void sim_power_hurry(struct sim_host *host)
{
	const int64_t now = sim_host_now(host);

	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (sim_host_power(host, node) == SIM_POWER_BOOTING)
			complete_boot(host, node);
	for (size_t i = 0; i < host->programs_n; i++)
		if (host->power.launch_ns[i] > now)
			host->power.launch_ns[i] = now + 1;
}
