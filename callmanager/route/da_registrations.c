/* What the Da of all nodes tell each other: who is registered where, and what follows if two of them say
 * that they have a device. */
#include "callmanager/route/da.h"
#include "callmanager/route/outside_phones.h"

#include <string.h>

void da_tell_others(struct sdl_process *self, uint16_t number, const void *msg)
{
	const struct da *da = sdl_data(self);

	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (da->up[node])
			sdl_send(self, cm_singleton(node, CM_DA), number, msg);
}

/* Two nodes hold the device after a partition or a long sleep: the worse place gives way (CMF-17).
 */
static void resolve(struct sdl_process *self, const char *device, uint8_t other)
{
	const struct da *da = sdl_data(self);
	const struct cm_registration *best = cm_registry_device(da->registry, device, 0);
	const struct cm_registration *mine = cm_registry_here(da->registry, device);
	DaDuplicate dup = DA_DUPLICATE__INIT;

	if (!mine || !best || best->node != other || best == mine)
		return;
	dup.node = other;
	sdl_send(self, mine->device_pid, SIG_DaDuplicateInd, &dup);
}

/* Each is the best by the group that it knows: the later one knows better (USR-07). */
static void resolve_tie(struct sdl_process *self, const char *device, uint8_t later)
{
	const struct da *da = sdl_data(self);
	uint8_t here = sdl_self(self).node;
	const struct cm_registration *theirs = cm_registry_device(da->registry, device, here);
	const struct cm_registration *mine = cm_registry_here(da->registry, device);
	DaDuplicate dup = DA_DUPLICATE__INIT;

	if (!mine || !theirs || theirs->node != later || later < here ||
	    !cm_registration_ties(mine, theirs))
		return;
	dup.node = later;
	sdl_send(self, mine->device_pid, SIG_DaDuplicateInd, &dup);
}

struct newcomer {
	struct sdl_process *self;
	CcRemoteAsk ask;
	const char *device;
};

static void introduce_to(void *arg, const struct cm_registration *is)
{
	const struct newcomer *n = arg;

	/* Not of itself at its last place, where that is not yet known to be over. */
	if (strcmp(is->device, n->device) != 0)
		sdl_send(n->self, is->device_pid, SIG_CcRemoteReq, &n->ask);
}

/* To the devices of this node that share a line with it. */
static void introduce(struct sdl_process *self, const DaRegistration *d)
{
	struct da *da = sdl_data(self);
	struct newcomer n = { self, CC_REMOTE_ASK__INIT, d->device };

	n.ask.device_pid = d->device_pid;
	for (size_t i = 0; i < d->n_line; i++) {
		n.ask.dn = d->line[i]->dn;
		n.ask.partition = d->line[i]->partition;
		cm_registry_each_of(da->registry, n.ask.dn, n.ask.partition, introduce_to, &n);
	}
}

int da_on_register(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	DaRegistration *d = (DaRegistration *)sig->msg;
	DaRegistrations all = DA_REGISTRATIONS__INIT;
	const struct cm_registration *best = cm_registry_here(da->registry, d->device);
	bool was_orphan = best && best->orphan;

	cm_registry_add(da->registry, sdl_self(self).node, d);
	all.registration = &d;
	all.n_registration = 1;
	da_tell_others(self, SIG_DaRegisterInd, &all);
	introduce(self, d);
	da_check_config(self, d);
	/* Somebody may have taken it elsewhere meanwhile. */
	if (was_orphan || (d->has_orphan && d->orphan)) {
		best = cm_registry_device(da->registry, d->device, 0);
		resolve(self, d->device, best->node);
	}
	return sdl_state(self);
}

/* Whoever waits here for a phone may know that it does not belong there any more. */
static void tell_elsewhere(struct sdl_process *self, const char *device, uint8_t node)
{
	const struct cm_registration *at =
		cm_registry_device(cm_context(self)->registry, device, sdl_self(self).node);
	DaElsewhere ind = DA_ELSEWHERE__INIT;

	if (!at || !cm_is_phone(at->kind) || at->node != node)
		return;
	ind.device = (char *)(uintptr_t)device;
	ind.node = node;
	sdl_send(self, sdl_local(self, CM_CTI_REGISTRAR), SIG_DaElsewhereInd, &ind);
}

int da_on_registered(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const DaRegistrations *all = sig->msg;

	for (size_t i = 0; i < all->n_registration; i++) {
		cm_registry_add(da->registry, sig->from.node, all->registration[i]);
		resolve(self, all->registration[i]->device, sig->from.node);
		introduce(self, all->registration[i]);
		resolve_tie(self, all->registration[i]->device, sig->from.node);
		tell_elsewhere(self, all->registration[i]->device, sig->from.node);
	}
	return sdl_state(self);
}

int da_on_unregister(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	DaUnregister *u = (DaUnregister *)sig->msg;
	uint8_t ack = u->has_ack_node && u->ack_node <= SDL_NODES_MAX ? (uint8_t)u->ack_node : 0;
	const struct cm_registration *here = cm_registry_here(da->registry, u->device);

	/* Each registrar counts from 1, so a successor of another type can have the same generation. */
	if (here && here->generation == u->generation &&
	    !sdl_pid_equal(here->device_pid, sig->from))
		u->generation = 0;
	cm_registry_remove(da->registry, sdl_self(self).node, u->device, u->generation);
	da_tell_others(self, SIG_DaUnregisterInd, u);
	if (!ack || !da->up[ack])
		sdl_send(self, sig->from, SIG_DaUnregisterRes, NULL);
	return sdl_state(self);
}

int da_on_unregistered(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const DaUnregister *u = sig->msg;

	cm_registry_remove(da->registry, sig->from.node, u->device, u->generation);
	cm_outside_released(self, u->device);
	if (u->has_ack_node && u->ack_node == sdl_self(self).node)
		sdl_send(self, sdl_pid_unpack(u->asker), SIG_DaUnregisterRes, NULL);
	return sdl_state(self);
}

struct sync {
	struct sdl_process *self;
	uint8_t node;
};

static void sync_one(void *arg, DaRegistration *d)
{
	const struct sync *sync = arg;
	DaRegistrations all = DA_REGISTRATIONS__INIT;

	all.registration = &d;
	all.n_registration = 1;
	sdl_send(sync->self, cm_singleton(sync->node, CM_DA), SIG_DaRegisterInd, &all);
}

/* What was set while the other node could not be reached. */
static void sync_forward(void *arg, const char *dn, const char *partition)
{
	const struct sync *sync = arg;
	DaForward ind = DA_FORWARD__INIT;

	ind.dn = (char *)dn;
	ind.partition = (char *)partition;
	sdl_send(sync->self, cm_singleton(sync->node, CM_DA), SIG_DaForwardInd, &ind);
}

int da_on_link_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;
	struct sync sync = { .self = self, .node = (uint8_t)status->node };

	if (status->node > SDL_NODES_MAX)
		return sdl_state(self);
	da->up[status->node] = true;
	cm_registry_each_own(da->registry, sync_one, &sync);
	cm_registry_each_marked(da->registry, sync_forward, &sync);
	da_share_turns(self);
	return sdl_state(self);
}

int da_on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;

	if (status->node > SDL_NODES_MAX)
		return sdl_state(self);
	da->up[status->node] = false;
	cm_registry_node_lost(da->registry, (uint8_t)status->node);
	da_share_turns(self);
	return sdl_state(self);
}
