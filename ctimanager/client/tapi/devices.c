/* The user's devices and lines, and their TAPI device IDs. An ID is not used twice. */
#include "ctimanager/client/tapi/internal.h"

#define HASH_SEED 2166136261

static void list(struct tapi_service *s, const char *after);

/* FNV-1a, because applications store permanent IDs. */
static uint32_t hash(uint32_t seed, const char *text)
{
	for (; *text; text++)
		seed = (seed ^ (unsigned char)*text) * 16777619;
	return (seed * 16777619) & INT32_MAX;
}

/* Returns the first unused permanent ID from `id` on, and reserves it. */
static uint32_t reserve_id(struct tapi_service *s, enum tapi_key kind, uint32_t id, void *owner)
{
	while (tapi_get(s, kind, &id))
		id = (id + 1) & INT32_MAX;
	tapi_set(s, kind, &id, owner);
	return id;
}

static struct tapi_device *add_device(struct tapi_service *s, struct tapi_json info)
{
	struct tapi_device *device = TAPI_NEW(struct tapi_device);
	const char *kind = tapi_json_text(info, "kind");

	TAPI_COPY(device->name, tapi_json_text(info, "name"));
	device->kind = !strcmp(kind, "port")	      ? TAPI_PORT
		       : !strcmp(kind, "route_point") ? TAPI_ROUTE_POINT
						      : TAPI_IP_PHONE;
	device->permanent_id =
		reserve_id(s, TAPI_KEY_PHONE_ID, hash(HASH_SEED, device->name), device);
	LL_PREPEND(s->devices, device);
	tapi_set(s, TAPI_KEY_DEVICE_NAME, device->name, device);
	if (device->kind != TAPI_ROUTE_POINT) {
		s->phones = tapi_allocate(s->phones, (s->phones_n + 1) * sizeof(void *));
		s->phones[device->id = s->phones_n++] = device;
		tapi_broadcast(s, TAPI_PHONE, 0x00010004, PHONE_CREATE, device->id);
	}
	return device;
}

static void describe_line(struct tapi_service *s, struct tapi_device *device, struct tapi_json info)
{
	const char *dn = tapi_json_text(info, "dn"), *partition = tapi_json_text(info, "partition");
	struct tapi_line *line = device->lines;

	while (line && (strcmp(line->dn, dn) != 0 || strcmp(line->partition, partition) != 0))
		line = line->next;
	if (!line) {
		line = TAPI_NEW(struct tapi_line);
		line->device = device;
		TAPI_COPY(line->dn, dn);
		TAPI_COPY(line->partition, partition);
		line->permanent_id =
			reserve_id(s, TAPI_KEY_LINE_ID,
				   hash(hash(hash(HASH_SEED, device->name), dn), partition), line);
		LL_APPEND(device->lines, line);
		s->lines = tapi_allocate(s->lines, (s->lines_n + 1) * sizeof(void *));
		s->lines[line->id = s->lines_n++] = line;
		tapi_broadcast(s, TAPI_LINE, 0x00010004, LINE_CREATE, line->id);
	}
	TAPI_COPY(line->display, tapi_json_text(info, "display"));
	line->max_calls = tapi_json_number(info, "max_calls");
	line->busy_trigger = tapi_json_number(info, "busy_trigger");
	line->listed = true;
}

static void remove_unlisted_lines(struct tapi_service *s, struct tapi_device *device)
{
	TAPI_COPY(s->cause, "the user no longer controls it");
	for (struct tapi_line **link = &device->lines, *line; (line = *link);) {
		if (line->listed) {
			line->listed = false;
			link = &line->next;
			continue;
		}
		if (*line->wire && s->provider) {
			tapi_ask(s, "LineClose", NULL);
			tapi_put_text(s, "line_handle", line->wire);
			tapi_send(s);
		}
		tapi_close_line(s, line);
		line->removed = true;
		tapi_set(s, TAPI_KEY_LINE_ID, &line->permanent_id, NULL);
		*link = line->next;
		tapi_broadcast(s, TAPI_LINE, TAPI_VERSION_2, LINE_REMOVE, line->id);
	}
}

static void remove_device(struct tapi_service *s, struct tapi_device *device)
{
	if (*device->wire && s->provider) {
		tapi_ask(s, "DeviceClose", NULL);
		tapi_put_text(s, "device_handle", device->wire);
		tapi_send(s);
	}
	TAPI_COPY(s->cause, "the user no longer controls it");
	tapi_close_device(s, device);
	remove_unlisted_lines(s, device);
	device->removed = true;
	tapi_set(s, TAPI_KEY_PHONE_ID, &device->permanent_id, NULL);
	tapi_set(s, TAPI_KEY_DEVICE_NAME, device->name, NULL);
	if (device->kind != TAPI_ROUTE_POINT)
		tapi_broadcast(s, TAPI_PHONE, TAPI_VERSION_2, PHONE_REMOVE, device->id);
}

/* Cisco's provider does not report restricted devices and lines. */
static void describe_device(struct tapi_service *s, struct tapi_json info)
{
	struct tapi_device *device =
		tapi_get(s, TAPI_KEY_DEVICE_NAME, tapi_json_text(info, "name"));
	struct tapi_json lines = tapi_json_member(info, "lines");

	if (tapi_json_flag(info, "restricted")) {
		if (device)
			remove_device(s, device);
		return;
	}
	if (!device)
		device = add_device(s, info);
	device->listed = true;
	TAPI_COPY(device->model, tapi_json_text(info, "model"));
	for (struct tapi_json line = { 0 }; (line = tapi_json_next(lines, line)).reader;)
		if (!tapi_json_flag(line, "restricted"))
			describe_line(s, device, line);
	remove_unlisted_lines(s, device);
	tapi_advance(s, device);
}

/* IP phones come first, because simple dialers take the first line. Returns the last name. */
static const char *describe(struct tapi_service *s, struct tapi_json devices)
{
	const char *name = "";

	for (int phones = 1; phones >= 0; phones--) {
		for (struct tapi_json info = { 0 };
		     (info = tapi_json_next(devices, info)).reader;) {
			name = tapi_json_text(info, "name");
			if (phones == !strcmp(tapi_json_text(info, "kind"), "phone"))
				describe_device(s, info);
		}
	}
	return name;
}

static void on_page(struct tapi_service *s, struct tapi_request *request, int32_t error,
		    struct tapi_json response)
{
	const char *last = describe(s, tapi_json_member(response, "devices"));

	(void)request;
	s->listing = false;
	if (error) { /* the list is read again from the next CTIManager */
		if (s->provider)
			tapi_log(s, "cannot read the list of devices: %s", s->cause);
	} else if (tapi_json_flag(response, "more")) {
		list(s, last);
	} else {
		for (struct tapi_device *device = s->devices; device; device = device->next)
			if (!device->listed && !device->removed)
				remove_device(s, device);
		s->listed = true;
		if (!s->lines_n)
			tapi_log(s, "user %s controls no lines", s->settings.user);
		tapi_login_done(s, 0);
	}
}

static void list(struct tapi_service *s, const char *after)
{
	if (!s->provider)
		return;
	s->listing = true;
	tapi_ask(s, "ProviderGetDeviceInfo", on_page);
	tapi_put_number(s, "provider", s->provider);
	tapi_put_text(s, "after", after);
	tapi_send(s);
}

void tapi_on_provider_in_service(struct tapi_service *s, struct tapi_json event)
{
	if (s->stable)
		tapi_log(s, "connected to the CTIManager on %s", tapi_json_text(event, "node"));
	if (s->listed || s->listing)
		return;
	for (struct tapi_device *device = s->devices; device; device = device->next)
		device->listed = false;
	list(s, "");
}

void tapi_on_device_changed(struct tapi_service *s, struct tapi_json event)
{
	struct tapi_device *device =
		tapi_get(s, TAPI_KEY_DEVICE_NAME, tapi_json_text(event, "device"));

	if (strcmp(tapi_json_text(event, "change"), "removed") != 0)
		describe(s, tapi_json_member(event, "devices"));
	else if (device)
		remove_device(s, device);
}

void tapi_free_devices(struct tapi_service *s)
{
	while (s->devices) {
		struct tapi_device *device = s->devices;

		tapi_close_device(s, device);
		tapi_set(s, TAPI_KEY_DEVICE_NAME, device->name, NULL);
		tapi_set(s, TAPI_KEY_PHONE_ID, &device->permanent_id, NULL);
		for (const struct tapi_line *line = device->lines; line; line = line->next)
			tapi_set(s, TAPI_KEY_LINE_ID, &line->permanent_id, NULL);
		s->devices = device->next;
		free(device);
	}
	while (s->lines_n)
		free(s->lines[--s->lines_n]);
	free(s->lines);
	free(s->phones);
	s->lines = NULL;
	s->phones = NULL;
	s->phones_n = 0;
}
