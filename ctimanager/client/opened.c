#include "ctimanager/client/opened.h"

#include <stdlib.h>
#include <string.h>

#include <utlist.h>

static void *new_entry(size_t size)
{
	void *p = calloc(1, size);

	if (!p)
		abort();
	return p;
}

static struct roster_key name_of(const void *row)
{
	const struct cti_device *const *device = row;

	return (struct roster_key){ (*device)->name, strlen((*device)->name) };
}

static const struct roster_kind by_name = { sizeof(struct cti_device *), name_of };

static struct cti_device **row_named(const struct cti_opened *o, const char *name)
{
	return roster_find(&by_name, &o->names, name, strlen(name));
}

void cti_opened_clear(struct cti_opened *o)
{
	while (o->devices)
		cti_opened_remove_device(o, o->devices);
}

struct cti_device *cti_opened_add_device(struct cti_opened *o, const char *name)
{
	struct cti_device *device = new_entry(sizeof(*device));

	device->id = ++o->last_id;
	strncpy(device->name, name, sizeof(device->name) - 1);
	HASH_ADD(hh, o->devices, id, sizeof(device->id), device);
	roster_add(&by_name, &o->names, &device);
	return device;
}

struct cti_device *cti_opened_device(const struct cti_opened *o, uint32_t id)
{
	struct cti_device *device;

	HASH_FIND(hh, o->devices, &id, sizeof(id), device);
	return device;
}

struct cti_device *cti_opened_device_named(const struct cti_opened *o, const char *name)
{
	struct cti_device **row = row_named(o, name);

	return row ? *row : NULL;
}

void cti_opened_remove_device(struct cti_opened *o, struct cti_device *device)
{
	while (device->lines)
		cti_opened_remove_line(o, device->lines);
	HASH_DELETE(hh, o->devices, device);
	roster_remove(&by_name, &o->names, row_named(o, device->name));
	free(device);
}

struct cti_line *cti_opened_add_line(struct cti_opened *o, struct cti_device *device,
				     const char *dn)
{
	struct cti_line *line = new_entry(sizeof(*line));

	line->id = ++o->last_id;
	line->device = device;
	strncpy(line->dn, dn, sizeof(line->dn) - 1);
	DL_APPEND(device->lines, line);
	HASH_ADD(hh, o->lines, id, sizeof(line->id), line);
	return line;
}

struct cti_line *cti_opened_line(const struct cti_opened *o, uint32_t id)
{
	struct cti_line *line;

	HASH_FIND(hh, o->lines, &id, sizeof(id), line);
	return line;
}

struct cti_line *cti_opened_line_of(const struct cti_device *device, uint64_t wire)
{
	struct cti_line *line;

	DL_FOREACH(device->lines, line)
	if (line->state == CTI_OPEN && line->wire == wire)
		return line;
	return NULL;
}

struct cti_line *cti_opened_line_numbered(const struct cti_device *device, const char *dn)
{
	struct cti_line *line;

	DL_FOREACH(device->lines, line)
	if (!strcmp(line->dn, dn))
		return line;
	return NULL;
}

static void remove_known_call(struct cti_opened *o, struct cti_known_call *call)
{
	HASH_DELETE(hh, o->calls, call);
	DL_DELETE(call->line->calls, call);
	free(call);
}

void cti_opened_remove_line(struct cti_opened *o, struct cti_line *line)
{
	while (line->calls)
		remove_known_call(o, line->calls);
	DL_DELETE(line->device->lines, line);
	HASH_DELETE(hh, o->lines, line);
	free(line->partition);
	free(line);
}

struct cti_known_call *cti_opened_call(const struct cti_opened *o, uint64_t handle)
{
	struct cti_known_call *call;

	HASH_FIND(hh, o->calls, &handle, sizeof(handle), call);
	return call;
}

void cti_opened_add_call(struct cti_opened *o, struct cti_line *line, uint64_t handle)
{
	struct cti_known_call *call = cti_opened_call(o, handle);

	if (call)
		return;
	call = new_entry(sizeof(*call));
	call->handle = handle;
	call->line = line;
	DL_APPEND(line->calls, call);
	HASH_ADD(hh, o->calls, handle, sizeof(call->handle), call);
}

void cti_opened_remove_call(struct cti_opened *o, uint64_t handle)
{
	struct cti_known_call *call = cti_opened_call(o, handle);

	if (call)
		remove_known_call(o, call);
}

bool cti_service_in(struct cti_service *s)
{
	s->told = true;
	s->in_service = true;
	s->cause = 0;
	return true;
}

bool cti_service_out(struct cti_service *s, int cause)
{
	bool again = cause != s->cause &&
		     (cause == CTI_NOCALLMANAGER_AVAILABLE || cause == CTI_REHOMING_FAILURE);
	bool tell = !s->told || s->in_service || again;

	s->told = true;
	s->in_service = false;
	if (tell)
		s->cause = cause;
	return tell;
}
