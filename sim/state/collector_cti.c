/* The collector's records of CTI providers, and of the devices and lines that they opened. */
#include "sim/state/collector_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "ctimanager/provider.h"

#define KEY_SIZE (2 * ALARM_VALUE_MAX + 2)
/* Applications choose the names in failed requests, so their records must be bounded. */
#define ENDED_PROVIDERS_MAX 100
#define FAILED_ITEMS_BELOW  5000

static struct sim_cti_item *find(struct sim_cti_item *items, const char *key)
{
	struct sim_cti_item *item;

	HASH_FIND_STR(items, key, item);
	return item;
}

static void drop(struct sim_cti_item **items, struct sim_cti_item *item)
{
	HASH_DEL(*items, item);
	collector_cti_free(&item->items);
	free(item);
}

void collector_cti_free(struct sim_cti_item **items)
{
	struct sim_cti_item *item = *items, *next;

	HASH_CLEAR(hh, *items);
	for (; item; item = next) {
		next = item->hh.next;
		collector_cti_free(&item->items);
		free(item);
	}
}

/* Replaces the record that has this key. */
static struct sim_cti_item *add(struct sim_cti_item **items, const char *key, const char *name,
				int64_t time_ns)
{
	size_t key_size = strlen(key) + 1, name_size = strlen(name) + 1;
	struct sim_cti_item *old = *items ? find(*items, key) : NULL;
	struct sim_cti_item *item = checked_calloc(1, sizeof(*item) + key_size + name_size);

	if (old)
		drop(items, old);
	memcpy(item->key, key, key_size);
	item->name = memcpy(item->key + key_size, name, name_size);
	item->time_ns = time_ns;
	HASH_ADD_KEYPTR(hh, *items, item->key, (unsigned)key_size - 1, item);
	return item;
}

/* A table that has lost records has one closed item without a name. Its key is a zero byte. */
static void mark_incomplete(struct sim_cti_item **items)
{
	struct sim_cti_item *mark;

	HASH_FIND(hh, *items, "", 1, mark);
	if (mark)
		return;
	mark = checked_calloc(1, sizeof(*mark) + 1);
	mark->status = SIM_CTI_CLOSED;
	HASH_ADD_KEYPTR(hh, *items, mark->key, 1, mark);
}

static void close_item(struct sim_cti_item *item, uint32_t reason, int64_t time_ns)
{
	if (!item || item->status != SIM_CTI_OPEN)
		return;
	item->status = SIM_CTI_CLOSED;
	item->reason = reason;
	item->time_ns = time_ns;
	for (struct sim_cti_item *inner = item->items; inner; inner = inner->hh.next)
		close_item(inner, reason, time_ns);
}

static const char *value(const struct alarm_line *alarm, const char *name)
{
	const char *text = alarm_value(alarm, name);

	return text ? text : "";
}

static uint32_t reason_of(const struct alarm_line *alarm)
{
	return (uint32_t)strtoll(value(alarm, "Reason"), NULL, 10);
}

static struct sim_cti_item *add_failure(struct sim_cti_item **items, const char *key,
					const char *name, const struct alarm_line *alarm,
					int64_t time_ns)
{
	struct sim_cti_item *item = find(*items, key);

	if (item && item->status == SIM_CTI_OPEN)
		return NULL;
	if (!item && HASH_COUNT(*items) >= FAILED_ITEMS_BELOW) {
		mark_incomplete(items);
		return NULL;
	}
	item = add(items, key, name, time_ns);
	item->status = SIM_CTI_OPEN_FAILED;
	item->reason = reason_of(alarm);
	return item;
}

/* The ended provider that a new one replaces: one of the same user and address or, if there are too
 * many, the oldest. May be NULL. */
static struct sim_cti_item *replaced(struct sim_cti_item *providers, const struct sim_cti_item *by,
				     bool *full)
{
	struct sim_cti_item *oldest = NULL;
	size_t ended = 0;

	for (struct sim_cti_item *item = providers; item; item = item->hh.next) {
		if (item == by || !item->name || item->status == SIM_CTI_OPEN)
			continue;
		if (!strcmp(item->name, by->name) && !strcmp(item->address, by->address))
			return item;
		if (!ended++)
			oldest = item;
	}
	*full = ended >= ENDED_PROVIDERS_MAX;
	return *full ? oldest : NULL;
}

static void provider_came(struct collector_node *node, const struct alarm_line *alarm,
			  int64_t time_ns)
{
	const char *id = value(alarm, "CTIconnectionId"), *user = value(alarm, "LoginUserId");
	struct sim_cti_item *provider, *old;
	bool full = false;

	provider = alarm->id == ALARM_CtiProviderOpened
			   ? add(&node->is.providers, id, user, time_ns)
			   : add_failure(&node->is.providers, id, user, alarm, time_ns);
	if (!provider)
		return;
	snprintf(provider->address, sizeof(provider->address), "%s", value(alarm, "IPAddress"));
	old = replaced(node->is.providers, provider, &full);
	if (old)
		drop(&node->is.providers, old);
	if (full)
		mark_incomplete(&node->is.providers);
}

/* A phone may be watched by anybody. The address of a CTI device is that of its owner. */
static void device_opened(struct sim_collector *c, struct sim_cti_item *provider,
			  const struct alarm_line *alarm, int64_t time_ns)
{
	const char *name = value(alarm, "DeviceName");
	struct sim_cti_item *device = add(&provider->items, name, name, time_ns);
	struct sim_cti_item *opener = find(c->openers, name);

	device->media = !strcmp(value(alarm, "MediaControlled"), "1");
	if (strncmp(value(alarm, "DeviceType"), "CTI", 3) != 0 ||
	    (opener && opener->media && !device->media))
		return;
	opener = add(&c->openers, name, "", time_ns);
	opener->media = device->media;
	memcpy(opener->address, provider->address, sizeof(opener->address));
}

const char *sim_collector_opener(const struct sim_collector *c, const char *device)
{
	const struct sim_cti_item *opener = find(c->openers, device);

	return opener ? opener->address : "";
}

static void line_alarm(struct sim_cti_item *device, const struct alarm_line *alarm, int64_t time_ns)
{
	const char *number = value(alarm, "DirNum");
	char key[KEY_SIZE];

	snprintf(key, sizeof(key), "%s %s", number, value(alarm, "Partition"));
	if (alarm->id == ALARM_CtiLineOpened)
		add(&device->items, key, number, time_ns);
	else if (alarm->id == ALARM_CtiLineOpenFailure)
		add_failure(&device->items, key, number, alarm, time_ns);
	else if (alarm->id == ALARM_CtiLineClosed)
		close_item(find(device->items, key), reason_of(alarm), time_ns);
}

void collector_cti_alarm(struct sim_collector *c, struct collector_node *node,
			 const struct alarm_line *alarm, int64_t time_ns)
{
	struct sim_cti_item *provider = find(node->is.providers, value(alarm, "CTIconnectionId"));
	const char *name = value(alarm, "DeviceName");
	struct sim_cti_item *device = provider ? find(provider->items, name) : NULL;

	if (alarm->id == ALARM_CtiProviderOpened || alarm->id == ALARM_CtiProviderOpenFailure)
		provider_came(node, alarm, time_ns);
	else if (!provider || provider->status != SIM_CTI_OPEN)
		return;
	else if (alarm->id == ALARM_CtiProviderClosed)
		close_item(provider, reason_of(alarm), time_ns);
	else if (alarm->id == ALARM_CtiDeviceOpened)
		device_opened(c, provider, alarm, time_ns);
	else if (alarm->id == ALARM_CtiDeviceOpenFailure)
		add_failure(&provider->items, name, name, alarm, time_ns);
	else if (alarm->id == ALARM_CtiDeviceClosed)
		close_item(device, reason_of(alarm), time_ns);
	else if (device)
		line_alarm(device, alarm, time_ns);
}

/* ---- resynchronization ---- */

static struct sim_cti_item *confirm(struct sim_cti_item **items, const char *key, const char *name,
				    int64_t time_ns)
{
	struct sim_cti_item *item = find(*items, key);

	if (!item || item->status != SIM_CTI_OPEN)
		item = add(items, key, name, time_ns);
	item->confirmed = true;
	return item;
}

static void confirm_device(struct collector_node *node, const struct state_process *p)
{
	for (const struct state_item *item = p->details->items; item; item = item->next) {
		struct sim_cti_item *provider = find(node->is.providers, item->provider);
		struct sim_cti_item *device = provider ? find(provider->items, p->label) : NULL;
		char key[KEY_SIZE];

		if (provider && item->kind == ITEM_OPEN_DEVICE) {
			confirm(&provider->items, p->label, p->label, p->born_ns)->media =
				item->media;
		} else if (device) {
			snprintf(key, sizeof(key), "%s %s", item->number, item->partition);
			confirm(&device->items, key, item->number, p->born_ns);
		}
	}
}

static void close_unconfirmed(struct sim_cti_item *items, int64_t time_ns)
{
	for (struct sim_cti_item *item = items; item; item = item->hh.next) {
		if (!item->confirmed)
			close_item(item, 0, time_ns);
		item->confirmed = false;
		close_unconfirmed(item->items, time_ns);
	}
}

void collector_cti_set(struct collector_node *node, const struct cluster_state *s, int64_t time_ns)
{
	STATE_EACH (p, s, NULL, ROLE_HANDLER) {
		char id[16];

		snprintf(id, sizeof(id), "%u", ctim_provider_id(p->pid));
		if (state_is_registered(p))
			confirm(&node->is.providers, id, p->label, p->since_ns);
	}
	STATE_EACH (p, s, NULL, ROLE_CONTROLLER)
		confirm_device(node, p);
	close_unconfirmed(node->is.providers, time_ns);
}
