/* Starting and striking programs: noted in the harness's record, checked against their state, done
 * by the host. */
#include "sim/host/host_private.h"

#include "common/db/db.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/fault/replication.h"

/* ---- faults -------------------------------------------------------------------------- */

int sim_host_start(struct sim_host *host, struct sim_program *program, struct sim_error *err)
{
	const struct sim_program *management =
		sim_host_program_at(host, program->node, SDL_APP_MANAGEMENT);

	if (program->state == SIM_FROZEN)
		return sim_fail(err, SIM_USAGE, "%s is frozen: thaw or kill it", program->name);
	if (program->state != SIM_DOWN)
		return sim_fail(err, SIM_USAGE, "%s runs already", program->name);
	if (sim_host_remote(host, program) && !sim_host_app_of(host, program)->connection)
		return sim_fail(
			err, SIM_USAGE,
			"%s is a remote application and is disconnected; start it on its own "
			"machine",
			program->name);
	if (program->deactivated)
		return sim_fail(err, SIM_USAGE,
				"%s is not activated on its node: 'rehome activate' does that",
				program->name);
	if (sim_host_power(host, program->node) == SIM_POWER_OFF)
		return sim_host_boot(host, program->node, err);
	program->ordered = program->ending = program->doomed = program->unplugged = false;
	program->stopping = false;
	program->restarts = 0;
	program->shares_port =
		program->app == SDL_APP_CTI && management && !management->deactivated;
	sim_network_reset(host, program);
	sim_power_release_closes(host, program);
	program->was_ready = false;
	program->end[0] = '\0';
	program->fate = (struct sim_fate){ SIM_ALIVE, 0 };
	program->incarnation++;
	if (program->incarnation > 1)
		sim_fault_log(host, FAULT_START, .a = program->name);
	sim_host_state(host, program, SIM_STARTING);
	return sim_power_schedule(host, program, err);
}

static int is_down(const struct sim_program *program, struct sim_error *err)
{
	if (program->end[0])
		return sim_fail(err, SIM_USAGE, "%s is down: %s", program->name, program->end);
	return sim_fail(err, SIM_USAGE, "%s is down", program->name);
}

void sim_host_ask(struct sim_host *host, struct sim_program *program)
{
	if (program->state == SIM_READY && host->ops->taken)
		host->ops->taken(host, program);
}

int sim_host_kill(struct sim_host *host, struct sim_program *program, struct sim_error *err)
{
	if (program->state == SIM_DOWN)
		return is_down(program, err);
	program->ordered = true;
	program->stopping = false;
	sim_fault_log(host, FAULT_KILL, .a = program->name);
	sim_power_hold_closes(host, program);
	if (!sim_host_start_pending(host, program))
		return host->ops->kill(host, program, err);
	sim_power_cancel(host, program, (struct sim_fate){ SIM_KILLED, SIGKILL });
	return 0;
}

int sim_host_kill_all(struct sim_host *host, struct sim_program *const *programs, size_t n,
		      struct sim_error *err)
{
	/* Stopped first, so that none of them sees another die. */
	for (size_t i = 0; n > 1 && !host->ops->is_virtual && i < n; i++)
		if (programs[i]->pid > 0 && programs[i]->state != SIM_FROZEN)
			host->ops->freeze(host, programs[i], err);
	for (size_t i = 0; i < n; i++) {
		programs[i]->unplugged = n > 1;
		if (n > 1)
			sim_host_set_server(host, programs[i]->node, false);
	}
	for (size_t i = 0; i < n; i++)
		if (sim_host_kill(host, programs[i], err) < 0)
			return -1;
	return 0;
}

int sim_host_term(struct sim_host *host, struct sim_program *program, struct sim_error *err)
{
	if (program->state == SIM_DOWN)
		return is_down(program, err);
	if (program->state == SIM_FROZEN)
		return sim_fail(err, SIM_USAGE, "%s is frozen: thaw or kill it", program->name);
	program->ordered = program->stopping = true;
	sim_fault_log(host, FAULT_TERM, .a = program->name);
	if (!sim_host_start_pending(host, program))
		return host->ops->term(host, program, err);
	sim_power_cancel(host, program, (struct sim_fate){ SIM_EXITED, 0 });
	return 0;
}

int sim_host_freeze(struct sim_host *host, struct sim_program *program, struct sim_error *err)
{
	if (program->state == SIM_DOWN)
		return is_down(program, err);
	if (program->state == SIM_FROZEN)
		return sim_fail(err, SIM_USAGE, "%s is frozen already", program->name);
	sim_fault_log(host, FAULT_FREEZE, .a = program->name);
	if (!sim_host_start_pending(host, program) && host->ops->freeze(host, program, err) < 0)
		return -1;
	sim_host_state(host, program, SIM_FROZEN);
	return 0;
}

static int thaw(struct sim_host *host, struct sim_program *program, bool batch,
		struct sim_error *err)
{
	if (program->state != SIM_FROZEN)
		return sim_fail(err, SIM_USAGE, "%s is not frozen", program->name);
	sim_fault_log(host, FAULT_THAW, .a = program->name);
	if (sim_host_start_pending(host, program)) {
		sim_power_resume(host, program);
		sim_host_state(host, program, SIM_STARTING);
		return 0;
	}
	sim_host_state(host, program, program->was_ready ? SIM_READY : SIM_STARTING);
	if (batch && host->ops->read_ahead)
		host->ops->read_ahead(host, program);
	return host->ops->thaw(host, program, err);
}

int sim_host_thaw(struct sim_host *host, struct sim_program *program, struct sim_error *err)
{
	return thaw(host, program, false, err);
}

int sim_host_thaw_batch(struct sim_host *host, struct sim_program *program, struct sim_error *err)
{
	return thaw(host, program, true, err);
}

int sim_host_post(struct sim_host *host, struct sim_program *program, uint8_t type, uint16_t number,
		  const void *msg, struct sim_error *err)
{
	return sim_host_post_action(host, program, type, number, msg, 0, err);
}

uint32_t sim_tag_action(const struct sdl_tag *tag)
{
	return tag->origin.app == SDL_APP_HARNESS && tag->origin.inst ? tag->seq : 0;
}

int sim_host_post_action(struct sim_host *host, struct sim_program *program, uint8_t type,
			 uint16_t number, const void *msg, uint32_t action, struct sim_error *err)
{
	static _Thread_local uint8_t bytes[SDL_SIGNAL_MAX];
	struct sdl_envelope e = {
		.to = { .node = program->node, .app = program->app, .type = type, .inst = 1 },
		.from = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS },
		.number = number,
		.bytes = bytes,
	};
	int64_t len;

	if (program->state == SIM_DOWN)
		return is_down(program, err);
	if (sim_host_start_pending(host, program))
		return sim_fail(err, SIM_USAGE, "%s is still starting", program->name);
	len = sdl_pack(number, msg, bytes, sizeof(bytes));
	if (len < 0)
		return sim_fail(err, SIM_USAGE, "a command for %s is too long", program->name);
	e.len = (uint32_t)len;
	e.tag.origin = e.from;
	/* Instance 0 has the tags that the receiving program numbers itself. */
	e.tag.origin.inst = action != 0;
	e.tag.seq = action;
	return host->ops->post(host, program, &e, err);
}

/* ---- the database, clocks ------------------------------------------------------------ */

void sim_host_damage(struct sim_host *host, unsigned how)
{
	if ((how ^ host->damage) & DB_LOCKED)
		sim_fault_log(host, how & DB_LOCKED ? FAULT_LOCK_DATABASE : FAULT_UNLOCK_DATABASE);
	if ((how ^ host->damage) & DB_FULL)
		sim_fault_log(host, how & DB_FULL ? FAULT_FILL_DISK : FAULT_FREE_DISK);
	host->damage = how;
	sim_replication_damage(host, how);
	for (size_t i = 0; host->ops->damage && i < host->programs_n; i++)
		host->ops->damage(host, &host->programs[i], how);
}

unsigned sim_host_damaged(const struct sim_host *host)
{
	return host->damage;
}

int sim_host_skew(struct sim_host *host, struct sim_program *program, int32_t ppm,
		  struct sim_error *err)
{
	if (!host->ops->skew)
		return sim_fail(err, SIM_USAGE,
				"clock skew needs the simulation backend (--host=virtual)");
	sim_fault_log(host, FAULT_SKEW, .a = program->name, .values = { ppm });
	program->skew_ppm = ppm;
	host->ops->skew(host, program, ppm);
	return 0;
}
