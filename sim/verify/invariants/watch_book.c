/* The book of an application: which devices, lines and calls it has. */
#include "sim/verify/invariants/watch_app_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct watch_app *watch_app_at(const struct watch *w, uint8_t node)
{
	struct watch_app *a = w->apps;

	while (a && a->node != node)
		a = a->next;
	return a;
}

static void app_free(struct watch_app *a)
{
	for (size_t i = 0; i < a->devices_n; i++)
		free(a->devices[i].lines);
	for (size_t i = 0; i < a->views_n; i++)
		free(a->views[i].last);
	free(a->views);
	free(a->dues);
	free(a->devices);
	free(a->requests);
	free(a->calls);
	free(a->parked);
	free(a->shipped);
	free(a);
}

void watch_app_start(struct watch *w, uint8_t node, const char *name, uint64_t incarnation)
{
	struct watch_app *a = checked_calloc(1, sizeof(*a));

	a->node = node;
	a->incarnation = incarnation;
	snprintf(a->name, sizeof(a->name), "%s", name);
	a->shipped = watch_shipped_new(w, node);
	a->next = w->apps;
	w->apps = a;
}

void watch_app_end(struct watch *w, uint8_t node)
{
	for (struct watch_app **at = &w->apps; *at; at = &(*at)->next) {
		struct watch_app *a = *at;

		if (a->node != node)
			continue;
		*at = a->next;
		app_free(a);
		return;
	}
}

void watch_apps_free(struct watch *w)
{
	while (w->apps)
		watch_app_end(w, w->apps->node);
}

/* ---- the book ------------------------------------------------------------------------ */

struct app_device *watch_device_named(struct watch_app *a, const char *name)
{
	for (size_t i = 0; i < a->devices_n; i++)
		if (!strcmp(a->devices[i].name, name))
			return &a->devices[i];
	return NULL;
}

unsigned watch_openers(const struct watch *w, const char *device)
{
	unsigned n = 0;

	for (struct watch_app *a = w->apps; a; a = a->next)
		n += watch_device_named(a, device) != NULL;
	return n;
}

struct app_line *watch_line_named(struct app_device *d, const char *dn)
{
	for (size_t i = 0; d && i < d->lines_n; i++)
		if (!strcmp(d->lines[i].dn, dn))
			return &d->lines[i];
	return NULL;
}

struct app_call *watch_call_of(struct watch_app *a, uint64_t handle)
{
	for (size_t i = 0; i < a->calls_n; i++)
		if (a->calls[i].handle == handle)
			return &a->calls[i];
	return NULL;
}

void watch_drop_call(struct watch_app *a, struct app_call *c)
{
	*c = a->calls[--a->calls_n];
}

/* dn NULL: all of the device. */
static void drop_calls(struct watch_app *a, const char *device, const char *dn)
{
	for (size_t i = a->calls_n; i > 0; i--)
		if (!strcmp(a->calls[i - 1].device, device) &&
		    (!dn || !strcmp(a->calls[i - 1].dn, dn)))
			watch_drop_call(a, &a->calls[i - 1]);
}

void watch_drop_device(struct watch *w, struct watch_app *a, struct app_device *d)
{
	if (d->device)
		w->uses[d->device - w->topology->devices].closed_ns = w->now_ns;
	drop_calls(a, d->name, NULL);
	free(d->lines);
	*d = a->devices[--a->devices_n];
}

void watch_drop_line(struct watch_app *a, struct app_device *d, struct app_line *l)
{
	drop_calls(a, d->name, l->dn);
	*l = d->lines[--d->lines_n];
}

const struct app_call *watch_any_call(const struct watch_app *a, const char *device, const char *dn)
{
	for (size_t i = 0; i < a->calls_n; i++)
		if (!strcmp(a->calls[i].device, device) && (!dn || !strcmp(a->calls[i].dn, dn)))
			return &a->calls[i];
	return NULL;
}

struct app_device *watch_device_by_handle(struct watch_app *a, uint64_t handle)
{
	for (size_t i = 0; i < a->devices_n; i++)
		if (a->devices[i].handle == handle)
			return &a->devices[i];
	return NULL;
}

struct app_line *watch_line_by_handle(struct watch_app *a, uint64_t handle, struct app_device **d)
{
	for (*d = a->devices; *d && *d < a->devices + a->devices_n; ++*d)
		for (size_t k = 0; k < (*d)->lines_n; k++)
			if ((*d)->lines[k].handle == handle)
				return &(*d)->lines[k];
	*d = NULL;
	return NULL;
}

struct app_view *watch_view_of(const struct watch_app *a, uint64_t call)
{
	for (size_t i = 0; i < a->views_n; i++)
		if (a->views[i].last->call_handle == call)
			return &a->views[i];
	return NULL;
}

/* Handles of the library begin with the provider's number less one. */
uint64_t watch_provider_of(const struct app_device *d)
{
	return UINT64_C(1) << ((d->handle >> 56) + 1) % 64;
}

const char *watch_call_state_name(CtiCallState state)
{
	const ProtobufCEnumValue *value =
		protobuf_c_enum_descriptor_get_value(&cti_call_state__descriptor, (int)state);

	return value ? value->name : "unknown";
}
