/* Converts the device descriptions of a message to those of cti.h. */
#include "ctimanager/client/client.h"

#include <stdlib.h>

static_assert((int)CTI_ROUTE_POINT == DEVICE_CLASS__ROUTE_POINT, "kinds of devices");

/* Takes the next piece of a block. Every size is a multiple of a pointer's. */
static void *take(char **block, size_t size)
{
	*block += size;
	return *block - size;
}

static const struct cti_device_info *convert(const DeviceInfo *from, char **block)
{
	struct cti_device_info *device = take(block, sizeof(*device));
	const struct cti_line_info **lines = take(block, from->n_line * sizeof(void *));

	for (size_t i = 0; i < from->n_line; i++) {
		struct cti_line_info *line = take(block, sizeof(*line));
		const LineInfo *l = from->line[i];

		line->dn = l->dn;
		line->partition = l->partition ? l->partition : "";
		line->display = l->display ? l->display : "";
		line->restricted = l->restricted;
		line->max_calls = l->max_calls;
		line->busy_trigger = l->busy_trigger;
		line->auto_answer = l->auto_answer;
		line->label = l->label ? l->label : "";
		line->pickup_group = l->pickup_group ? l->pickup_group : "";
		line->pickup_partition = l->pickup_partition ? l->pickup_partition : "";
		lines[i] = line;
	}
	device->name = from->name;
	device->kind = (enum cti_device_kind)from->kind;
	device->model = from->model ? from->model : "";
	device->model_number = from->model_number;
	device->sip = from->sip;
	device->restricted = from->restricted;
	device->login_user = from->login_user ? from->login_user : "";
	device->by_login = from->by_login;
	device->lines = lines;
	device->lines_n = from->n_line;
	return device;
}

void cti_event_set_devices(struct cti_event *e, DeviceInfo *const *info, size_t n)
{
	size_t size = n * (sizeof(void *) + sizeof(struct cti_device_info));
	const struct cti_device_info **devices;
	char *block;

	if (!n)
		return;
	for (size_t i = 0; i < n; i++)
		size += info[i]->n_line * (sizeof(void *) + sizeof(struct cti_line_info));
	block = malloc(size);
	if (!block)
		abort();
	devices = take(&block, n * sizeof(void *));
	for (size_t i = 0; i < n; i++)
		devices[i] = convert(info[i], &block);
	e->devices = devices;
	e->devices_n = n;
}
