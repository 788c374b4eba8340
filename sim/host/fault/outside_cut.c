#include "sim/host/fault/outside_cut.h"

#include <stdio.h>
#include <string.h>

#include "common/msg/messages.h"
#include "sim/host/gateway.h"
#include "sim/host/host_private.h"

static bool in_force(const struct sim_outside_cut *c)
{
	return c->program && c->program->state != SIM_DOWN &&
	       c->incarnation == c->program->incarnation;
}

static int apply(struct sim_host *host, const struct sim_outside_cut *c, bool cut,
		 struct sim_error *err)
{
	LinkFault fault = LINK_FAULT__INIT;

	if (c->gateway) {
		host->gateway_was_cut = true;
		sim_host_plug_gateway(host, c->name);
		return 0;
	}
	fault.app = SDL_APP_OUTSIDE;
	fault.has_cut = fault.has_ip = fault.has_port = fault.has_received = true;
	fault.cut = cut;
	fault.ip = c->address.ip;
	fault.port = c->address.port;
	fault.received = c->received;
	return sim_host_link_fault(host, c->program, NULL, &fault, err);
}

static void note(struct sim_host *host, enum sim_fault_kind kind, const struct sim_program *program,
		 const char *name, bool received)
{
	sim_fault_log(host, kind, .a = received ? name : program->name,
		      .b = received ? program->name : name);
}

static bool same(const struct sim_outside_cut *a, const struct sim_outside_cut *b)
{
	return a->program == b->program && a->received == b->received &&
	       (a->gateway || b->gateway ? !strcmp(a->name, b->name)
					 : sdl_address_equal(a->address, b->address));
}

/* The entry of that cut, or else an unused one, or NULL. */
static struct sim_outside_cut *entry_for(struct sim_host *host, const struct sim_outside_cut *cut)
{
	struct sim_outside_cut *unused = NULL;

	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++) {
		struct sim_outside_cut *c = &host->outside_cuts[i];

		if (!in_force(c))
			unused = unused ? unused : c;
		else if (same(c, cut) && !strcmp(c->name, cut->name))
			return c;
	}
	return unused;
}

int sim_host_cut_outside(struct sim_host *host, struct sim_program *program,
			 const struct sim_outside_peer *peer, bool received, struct sim_error *err)
{
	struct sim_outside_cut cut = { .program = program,
				       .incarnation = program->incarnation,
				       .gateway = peer->gateway,
				       .received = received };

	snprintf(cut.name, sizeof(cut.name), "%s", peer->name);
	note(host, FAULT_CUT, program, peer->name, received);
	for (size_t i = 0; i < peer->addresses_n; i++) {
		struct sim_outside_cut *entry;

		cut.address = peer->addresses[i];
		entry = entry_for(host, &cut);
		if (!entry)
			return sim_fail(err, SIM_USAGE,
					"there are too many cuts of outside peers; heal some, or "
					"cut all peers at once as '" SIM_OUTSIDE "'");
		*entry = cut;
		if (apply(host, entry, true, err) < 0)
			return -1;
	}
	return 0;
}

/* Two names can have the same address. */
static bool still_wanted(const struct sim_host *host, const struct sim_outside_cut *cut)
{
	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++)
		if (in_force(&host->outside_cuts[i]) && same(&host->outside_cuts[i], cut))
			return true;
	return false;
}

int sim_host_heal_outside(struct sim_host *host, struct sim_program *program, const char *name,
			  struct sim_error *err)
{
	if (!strcmp(name, SIM_OUTSIDE))
		sim_power_release_closes(host, program);
	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++) {
		const struct sim_outside_cut cut = host->outside_cuts[i];

		if (!in_force(&cut) || cut.program != program ||
		    (strcmp(name, SIM_OUTSIDE) != 0 && strcmp(name, cut.name) != 0))
			continue;
		host->outside_cuts[i].program = NULL;
		note(host, FAULT_HEAL, program, cut.name, cut.received);
		if (!still_wanted(host, &cut) && apply(host, &cut, false, err) < 0)
			return -1;
	}
	return 0;
}

void sim_host_restore_outside_cuts(struct sim_host *host, const struct sim_program *program)
{
	struct sim_error unread;

	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++)
		if (host->outside_cuts[i].program == program && in_force(&host->outside_cuts[i]))
			apply(host, &host->outside_cuts[i], true, &unread);
	if (host->gateway_was_cut) /* the cuts of the last incarnation have ended */
		sim_host_plug_gateway(host, NULL);
}

bool sim_host_sends_nothing_outside(const struct sim_host *host, const struct sim_program *program)
{
	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++) {
		const struct sim_outside_cut *c = &host->outside_cuts[i];

		if (in_force(c) && c->program == program && !c->received && !c->address.ip &&
		    !c->address.port && !c->gateway)
			return true;
	}
	return false;
}

void sim_outside_cut_ended(struct sim_host *host, const struct sim_program *program)
{
	if (host->ending || sim_power_keeps_sockets(host, program))
		return;
	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++) {
		const struct sim_outside_cut *c = &host->outside_cuts[i];

		if (in_force(c) && c->program == program && !c->received && !c->gateway)
			host->leaked_close = program;
	}
}

const struct sim_program *sim_host_leaked_close(const struct sim_host *host)
{
	return host->leaked_close;
}

bool sim_host_has_outside_cut(const struct sim_host *host)
{
	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++)
		if (in_force(&host->outside_cuts[i]))
			return true;
	return false;
}

bool sim_host_is_cut_outside(const struct sim_host *host, const struct sim_program *program,
			     const char *name)
{
	for (size_t i = 0; i < SIM_OUTSIDE_CUTS_MAX; i++) {
		const struct sim_outside_cut *c = &host->outside_cuts[i];

		if (in_force(c) && c->program == program && !strcmp(c->name, name))
			return true;
	}
	return false;
}
