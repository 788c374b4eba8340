/* Da: passes changes in the database on to the devices of its node. */
#include "callmanager/route/da.h"

#include <string.h>

#include "common/base/hash.h"

static void ask_device(struct sdl_process *self, const char *device)
{
	DbDeviceReq req = DB_DEVICE_REQ__INIT;

	req.name = (char *)device;
	sdl_send(self, sdl_local(self, CM_DB), SIG_DbDeviceReq, &req);
}

/* A table of lines that is imported tells of the same device thousands of times. */
void da_device_changed(void *arg, const char *device)
{
	struct sdl_process *self = arg;
	const struct da *da = sdl_data(self);

	if (cm_registry_ask(da->registry, device))
		ask_device(self, device);
}

static size_t changed_bit(const char *name)
{
	return hash64(0, name, strlen(name)) % DA_CHANGED_BITS;
}

static void mark_changed(struct da *da, const char *name)
{
	size_t bit = changed_bit(name);

	da->changed[bit / 8] |= (uint8_t)(1u << bit % 8);
}

static bool may_have_changed(const struct da *da, const char *name)
{
	size_t bit = changed_bit(name);

	return da->changed[bit / 8] & 1u << bit % 8;
}

void da_check_config(struct sdl_process *self, const DaRegistration *d)
{
	const struct da *da = sdl_data(self);
	bool stale = may_have_changed(da, d->device);

	for (size_t i = 0; i < d->n_line && !stale; i++)
		stale = may_have_changed(da, d->line[i]->dn);
	if (stale)
		da_device_changed(self, d->device);
}

static void read_again(void *arg, DaRegistration *d)
{
	da_device_changed(arg, d->device);
}

void da_read_all_devices(struct sdl_process *self)
{
	struct da *da = sdl_data(self);

	memset(da->changed, 0xff, sizeof(da->changed));
	cm_registry_each_own(da->registry, read_again, self);
}

static void set_true(void *arg, const char *dn, const char *partition)
{
	(void)dn;
	(void)partition;
	*(bool *)arg = true;
}

/* The settings of a line name its partition, search spaces, pool and pickup group, but a change of
 * those does not name the lines. A rename is two updates of one row, with the new and the old name.
 * The number of a pickup group is one that Da knows under neither. With call records, a line also
 * names the user who is logged in. */
static bool may_affect_any_line(struct da *da, const DbChangeNotify *change, bool records)
{
	const char *table = change->table;
	const struct da_update last = da->last_update;
	struct da_update *now = &da->last_update;

	*now = (struct da_update){ 0 };
	if (!strcmp(table, "devicepoolroutegroupmap"))
		return true;
	if (strcmp(change->operation, "update") != 0)
		return false;
	now->row = hash64_text(0, change->pkid);
	now->name = hash64_text(0, change->name);
	cm_registry_each_partition(da->registry, change->name, set_true, &now->known);
	if (now->row != last.row || now->name == last.name)
		return false;
	return !strcmp(table, "routepartition") || !strcmp(table, "callingsearchspace") ||
	       !strcmp(table, "devicepool") || (records && !strcmp(table, "enduser")) ||
	       (!strcmp(table, "numplan") && !now->known && !last.known);
}

/* A line's settings count from the next call on; what decides where a device registers waits for
 * its next registration (USR-07). A device whose lines have changed, or that was removed, is reset
 * as soon as it has no call. */
int da_on_change(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const DbChangeNotify *change = sig->msg;

	if (!change->name)
		return sdl_state(self);
	mark_changed(da, change->name);
	if (may_affect_any_line(da, change, cm_context(self)->cdr.anywhere)) {
		da_read_all_devices(self);
	} else if (strcmp(change->table, "devicenumplanmap") == 0 ||
		   strcmp(change->table, "device") == 0 ||
		   strcmp(change->table, "rehomehlogdynamic") == 0 ||
		   (strcmp(change->table, "extensionmobilitydynamic") == 0 &&
		    !sdl_mutant(self, MUTANT_LOGIN_NOT_APPLIED))) {
		da_device_changed(self, change->name);
	} else if (strcmp(change->table, "callforwarddynamic") == 0 ||
		   strcmp(change->table, "numplandynamic") == 0) {
		cm_registry_each_partition(da->registry, change->name, da_ask_forward, self);
	} else if (strcmp(change->table, "numplan") == 0 ||
		   strcmp(change->table, "pickupgrouplinemap") == 0) {
		cm_registry_each_here(da->registry, change->name, da_device_changed, self);
	}
	return sdl_state(self);
}

/* A CTIManager reports a change that may have been made before this program started. */
int da_on_check_device(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbDeviceReq *ind = sig->msg;

	da_device_changed(self, ind->name);
	return sdl_state(self);
}

int da_on_device(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct da *da = sdl_data(self);
	const DbDeviceRes *res = sig->msg;
	const struct cm_registration *mine = cm_registry_here(da->registry, res->name);
	CcConfig ind = CC_CONFIG__INIT;
	DeviceReset gone = DEVICE_RESET__INIT;

	if (!mine)
		return sdl_state(self);
	if (cm_registry_ask_again(da->registry, res->name)) {
		ask_device(self, res->name);
		return sdl_state(self);
	}
	da_unread_keep(self, res->result, false, res->name, NULL);
	ind.device = res->device;
	/* A removed device is reset, and its next registration is then refused. */
	if (res->result == DB_RESULT__DB_NOT_FOUND)
		sdl_send(self, mine->device_pid, SIG_CcResetInd, &gone);
	else if (res->result == DB_RESULT__DB_OK && res->device)
		sdl_send(self, mine->device_pid, SIG_CcConfigInd, &ind);
	return sdl_state(self);
}
