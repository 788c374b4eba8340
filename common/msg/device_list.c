#include "common/msg/device_list.h"

#include <stdlib.h>
#include <string.h>

struct packed {
	size_t size;
	uint8_t bytes[];
};

static struct packed *pack(const DeviceInfo *info)
{
	struct packed *p = malloc(sizeof(*p) + device_info__get_packed_size(info));

	if (!p)
		abort();
	p->size = device_info__pack(info, p->bytes);
	return p;
}

static const struct packed *find(const struct name_list *list, const char *name)
{
	void **value = name_list_value(list, name);

	return value ? *value : NULL;
}

static bool differ(const struct packed *a, const struct packed *b)
{
	if (!a || !b)
		return a != b;
	return a->size != b->size || memcmp(a->bytes, b->bytes, a->size) != 0;
}

bool msg_devices_put(struct name_list *list, const char *name, const DeviceInfo *info)
{
	bool added = name_list_add(list, name);
	void **value = name_list_value(list, name);
	struct packed *now = info ? pack(info) : NULL;
	bool changed = added || differ(*value, now);

	free(*value);
	*value = now;
	return changed;
}

DeviceInfo *msg_devices_get(const struct name_list *list, const char *name)
{
	const struct packed *p = find(list, name);

	return p ? device_info__unpack(NULL, p->size, p->bytes) : NULL;
}

void msg_devices_copy(struct name_list *to, const struct name_list *from, const char *name)
{
	DeviceInfo *info = msg_devices_get(from, name);

	msg_devices_put(to, name, info);
	device_info__free_unpacked(info, NULL);
}

bool msg_devices_differ(const struct name_list *a, const struct name_list *b, const char *name)
{
	return differ(find(a, name), find(b, name));
}

static uint32_t hash_text(uint32_t hash, const char *text)
{
	for (; text && *text; text++)
		hash = (hash ^ (uint8_t)*text) * 16777619;
	return hash * 16777619;
}

uint32_t msg_lines_hash(LineConfig *const *lines, size_t n)
{
	uint32_t hash = 2166136261;

	for (size_t i = 0; i < n; i++)
		hash = hash_text(hash_text(hash, lines[i]->dn), lines[i]->partition);
	return hash ? hash : 1;
}
