#include "sim/host/fault/clear.h"

#include "common/msg/address.h"
#include "sim/host/fault/server.h"
#include "sim/host/host_private.h"
#include "sim/host/fault/overload.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/replication.h"
#include "sim/host/fault/wiring.h"

static void revive_node(struct sim_host *host, uint8_t node)
{
	const enum sim_fault_kind fault = sim_host_server_fault(host, node);
	struct sim_error unread;

	if (sim_host_power(host, node) == SIM_POWER_OFF)
		sim_host_boot(host, node, &unread);
	else if (fault)
		sim_host_server_command(host, node, sim_fault_def(fault)->end, &unread);
}

void sim_host_revive(struct sim_host *host, bool servers)
{
	struct sim_error unread;

	sim_host_plug_all(host);
	if (host->damage)
		sim_host_damage(host, 0);
	for (uint8_t node = 1; servers && node <= SDL_NODES_MAX; node++)
		revive_node(host, node);
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		if (p->skew_ppm)
			sim_host_skew(host, p, 0, &unread);
		if (p->overload_ms)
			sim_host_overload(host, p, 0, &unread);
		if (p->state == SIM_FROZEN)
			sim_host_thaw(host, p, &unread);
		if (p->state == SIM_DOWN && !p->deactivated && !sim_host_spawned(host, p) &&
		    (servers || (p->app != SDL_APP_CALLMANAGER && p->app != SDL_APP_CTIMANAGER)))
			sim_host_start(host, p, &unread);
	}
}

void sim_host_repair_replicas(struct sim_host *host)
{
	struct sim_error unread;

	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (sim_host_replica(host, node).state == SIM_REPLICA_BROKEN)
			sim_host_break_replication(host, node, false, &unread);
}

void sim_host_end_faults(struct sim_host *host)
{
	struct sim_error unread;

	if (host->people.traffic)
		host->people.stop(host);
	sim_host_forget_points(host);
	sim_wan_restore_all(host);
	sim_directory_set(host, NULL, false, &unread);
	if (host->noisy || (sim_host_is_virtual(host) && sim_host_outside_at(host, 0)))
		sim_host_noise(host, &(struct sim_noise){ 0 }, &unread);
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		/* A point without a signal removes all of the program's points. */
		if (p->doomed || host->points_n)
			sim_host_crash_at(host, p, &(struct sim_place_of){ 0 }, &unread);
		sim_host_heal_outside(host, p, SIM_OUTSIDE, &unread);
		for (size_t i = 0; i < host->programs_n; i++)
			if (p->cut[i] || host->network.paths[p - host->programs][i].delay_ns)
				sim_host_cut(host, p, &host->programs[i], false, &unread);
	}
	sim_host_revive(host, true);
	sim_host_repair_replicas(host);
	sim_power_hurry(host);
}

void sim_host_press(struct sim_host *host, const char *phone, const char *key)
{
	struct sim_program *p = sim_host_program(host, "phones");
	PhoneCommand m = PHONE_COMMAND__INIT;
	struct sim_error unread;

	m.phone = (char *)phone;
	m.verb = (char *)key;
	if (p && p->state == SIM_READY)
		sim_host_post(host, p, PHONES_PHONE_INIT, SIG_PhoneCommand, &m, &unread);
}
