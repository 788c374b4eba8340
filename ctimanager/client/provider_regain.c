/* CtiProvider: what a CTIManager does not know of an application that comes from another one (CTF-10):
 * which devices a super provider has acquired, which it was told that its user controls, and what
 * its user might. The first is acquired again; of the others the application is told what has
 * changed meanwhile.
 *
 * A change during the change of CTIManagers may be told twice. */
#include "ctimanager/client/provider.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/msg/device_list.h"

static bool is_extended(const struct provider *p)
{
	return (p->filter & CTI_FILTER_EXTENDED) != 0;
}

/* Call it before updating the lists, which supply the previous description. */
static void tell_changed(struct sdl_process *self, const char *device, DeviceChange change,
			 DeviceInfo *info)
{
	struct provider *p = sdl_data(self);
	ProviderDeviceEvent ev = PROVIDER_DEVICE_EVENT__INIT;
	DeviceInfo *previous = msg_devices_get(
		name_list_has(&p->acquired, device) ? &p->acquired : &p->known, device);

	ev.has_provider_id = true;
	ev.provider_id = p->number;
	ev.device = (char *)(uintptr_t)device;
	ev.change = change;
	ev.info = info;
	ev.previous = previous;
	if (change == DEVICE_CHANGE__CREATED ||
	    provider_device_event__get_packed_size(&ev) > SDL_SIGNAL_MAX)
		ev.previous = NULL;
	cti_provider_tell(self, SIG_ProviderDeviceConfigurationChanged, &ev);
	device_info__free_unpacked(previous, NULL);
}

/* ---- rights -------------------------------------------------------------------------------- */
void cti_provider_regain_rights(struct sdl_process *self, const Response *m)
{
	struct provider *p = sdl_data(self);
	ProviderUserEvent ev = PROVIDER_USER_EVENT__INIT;

	if (!m->has_capabilities || m->capabilities == p->capabilities)
		return;
	p->capabilities = m->capabilities;
	ev.has_provider_id = true;
	ev.provider_id = p->number;
	ev.capabilities = m->capabilities;
	cti_provider_tell(self, SIG_ProviderUserChanged, &ev);
}

/* ---- the user's devices ---------------------------------------------------------------------- */
static void ask_list(struct sdl_process *self, const char *after)
{
	struct provider *p = sdl_data(self);
	ProviderGetDeviceInfo get = PROVIDER_GET_DEVICE_INFO__INIT;
	struct cti_pending *pending = cti_provider_pending(self, SIG_ProviderGetDeviceInfo, 0);

	get.seq = pending->wire_seq;
	get.after = (char *)(uintptr_t)after;
	sdl_send(self, p->far, SIG_ProviderGetDeviceInfo, &get);
}

static void compare(struct sdl_process *self)
{
	struct provider *p = sdl_data(self);
	const struct name_list *known = &p->known, *now = &p->listed;

	for (size_t i = 0; i < known->n; i++)
		if (!name_list_has(now, known->name[i]) &&
		    !name_list_has(&p->acquired, known->name[i]))
			tell_changed(self, known->name[i], DEVICE_CHANGE__REMOVED, NULL);
	for (size_t i = 0; i < now->n; i++) {
		const char *name = now->name[i];
		bool created = !name_list_has(known, name);
		bool changed = is_extended(p) && msg_devices_differ(known, now, name);
		DeviceInfo *info;

		if ((!created && !changed) || name_list_has(&p->acquired, name))
			continue;
		info = msg_devices_get(now, name);
		tell_changed(self, name, created ? DEVICE_CHANGE__CREATED : DEVICE_CHANGE__CHANGED,
			     info);
		device_info__free_unpacked(info, NULL);
	}
}

void cti_provider_listed(struct sdl_process *self, const Response *m)
{
	struct provider *p = sdl_data(self);

	if (m->result) {
		p->regain_again = true;
		cti_provider_ask_again_later(self);
		return;
	}
	for (size_t i = 0; i < m->n_device; i++)
		msg_devices_put(&p->listed, m->device[i], i < m->n_info ? m->info[i] : NULL);
	if (m->more && m->n_device) {
		ask_list(self, m->device[m->n_device - 1]);
		return;
	}
	if (p->is_known)
		compare(self);
	name_list_free(&p->known);
	p->known = p->listed;
	p->listed = (struct name_list){ 0 };
	p->is_known = true;
}

/* A live event: what is known follows it. */
int cti_provider_on_device_changed(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct provider *p = sdl_data(self);
	const ProviderDeviceEvent *m = sig->msg;

	cti_provider_heard(self);
	if (name_list_remove(&p->regained, m->device) && m->change == DEVICE_CHANGE__CREATED)
		return sdl_state(self);
	tell_changed(self, m->device, m->change, m->info);
	if (m->change == DEVICE_CHANGE__REMOVED) {
		name_list_remove(&p->acquired, m->device);
		name_list_remove(&p->known, m->device);
		name_list_remove(&p->listed, m->device);
	} else if (name_list_has(&p->acquired, m->device)) {
		msg_devices_put(&p->acquired, m->device, m->info);
	} else {
		if (p->is_known)
			msg_devices_put(&p->known, m->device, m->info);
		if (p->listed.n)
			msg_devices_put(&p->listed, m->device, m->info);
	}
	return sdl_state(self);
}

/* ---- what a super provider has acquired ------------------------------------------------------ */
void cti_provider_chosen(struct provider *p, const struct cti_pending *asked, const Response *m)
{
	if (asked->signal == SIG_ProviderDeviceAcquire) {
		DeviceInfo *info = m->n_info ? m->info[0] : NULL;

		msg_devices_put(&p->acquired, info ? info->name : asked->name, info);
		return;
	}
	name_list_respell(&p->acquired, asked->name);
	/* An event follows unless the user controls the device. */
	if (p->is_known && name_list_has(&p->acquired, asked->name))
		msg_devices_copy(&p->known, &p->acquired, asked->name);
	name_list_remove(&p->acquired, asked->name);
}

bool cti_provider_regain_next(struct sdl_process *self)
{
	struct provider *p = sdl_data(self);
	size_t next = name_list_after(&p->acquired, p->regained_to);
	struct cti_pending *pending;
	ProviderDevice ask = PROVIDER_DEVICE__INIT;
	const char *name;

	if (!p->regaining || next == p->acquired.n)
		return p->regaining = false;
	name = p->acquired.name[next];
	strncpy(p->regained_to, name, sizeof(p->regained_to) - 1);
	name_list_add(&p->regained, name);
	pending = cti_provider_pending(self, SIG_ProviderDeviceAcquire, 0);
	cti_pending_name(pending, name);
	ask.seq = pending->wire_seq;
	ask.device = (char *)(uintptr_t)name;
	p->reopening++;
	sdl_send(self, p->far, SIG_ProviderDeviceAcquire, &ask);
	return true;
}

static void compare_acquired(struct sdl_process *self, const char *name, DeviceInfo *info)
{
	struct provider *p = sdl_data(self);
	struct name_list now = { 0 };

	msg_devices_put(&now, name, info);
	if (is_extended(p) && msg_devices_differ(&p->acquired, &now, name))
		tell_changed(self, name, DEVICE_CHANGE__CHANGED, info);
	msg_devices_put(&p->acquired, name, info);
	name_list_free(&now);
}

void cti_provider_regained(struct sdl_process *self, const char *name, const Response *m)
{
	struct provider *p = sdl_data(self);
	uint32_t result = m->result;

	p->reopening--;
	if (result)
		name_list_remove(&p->regained, name);
	if (result && cti_provider_error_passes(result)) {
		p->regain_again = true;
		cti_provider_ask_again_later(self);
	} else if (result && name_list_has(&p->acquired, name)) {
		tell_changed(self, name, DEVICE_CHANGE__REMOVED, NULL);
		name_list_remove(&p->acquired, name);
	} else if (m->n_info && name_list_has(&p->acquired, name)) {
		compare_acquired(self, name, m->info[0]);
	}
	cti_provider_go_on(self);
}

/* Without the right to control all devices those that were acquired are his if they are on his list,
 * which is compared with what was known. */
static void acquired_no_more(struct provider *p)
{
	for (size_t i = 0; p->is_known && i < p->acquired.n; i++)
		msg_devices_copy(&p->known, &p->acquired, p->acquired.name[i]);
	name_list_free(&p->acquired);
}

void cti_provider_regain(struct sdl_process *self)
{
	struct provider *p = sdl_data(self);

	p->regain_again = false;
	if (!(p->capabilities & CTI_MAY_CONTROL_ALL_DEVICES))
		acquired_no_more(p);
	p->regaining = p->acquired.n > 0;
	p->regained_to[0] = '\0';
	name_list_free(&p->regained);
	name_list_free(&p->listed);
	ask_list(self, NULL);
}

void cti_provider_regain_free(struct provider *p)
{
	name_list_free(&p->known);
	name_list_free(&p->listed);
	name_list_free(&p->acquired);
	name_list_free(&p->regained);
}
