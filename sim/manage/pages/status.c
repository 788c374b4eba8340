/* The live registration status of devices. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/manage/live/state.h"
#include "sim/manage/pages/change.h"

bool status_applies(const struct admin_kind *kind)
{
	return kind->depends == DB_KIND_DEVICE && kind != db_record_kind(DB_RECORD_DEVICE_PROFILE);
}

static struct status describe(struct page *p, const struct live_device *d)
{
	switch (d->status) {
	case LIVE_REGISTERED:
		return (struct status){ "good", page_text(p, "Registered with %s", d->node) };
	case LIVE_UNREGISTERED:
		return (struct status){ "bad", "Unregistered" };
	case LIVE_REJECTED:
		return (struct status){ "bad", page_text(p, "Rejected by %s", d->node) };
	default:
		return (struct status){ "off", "Not registered" };
	}
}

struct status *status_of_devices(struct page *p, const struct names *devices)
{
	struct live_device *live = sim_memory_alloc(p->memory, devices->n * sizeof(*live));
	struct status *status = sim_memory_alloc(p->memory, devices->n * sizeof(*status));
	struct sim_error err;
	bool known;

	for (size_t i = 0; i < devices->n; i++)
		live[i].name = devices->at[i];
	known = devices->n && live_devices(p->call, live, devices->n, &err) == 0;
	for (size_t i = 0; i < devices->n; i++)
		status[i] = known ? describe(p, &live[i])
				  : (struct status){ "doubt", "Status unavailable" };
	return status;
}

void html_status(struct page *p, const char *device, const struct status *status)
{
	html(p, "<span class=\"status %s\" data-device=\"%s\">%s</span>", status->class, device,
	     status->text);
}

/* For pages.js: the status of the devices in the query, in their order. */
void page_status(struct page *p)
{
	struct names devices = { .memory = p->memory };
	json_t *array = json_array();
	const struct status *status;

	for (size_t i = 0; i < p->query.n; i++)
		if (!strcmp(p->query.fields[i].name, "device"))
			names_add(&devices, p->query.fields[i].value);
	status = status_of_devices(p, &devices);
	for (size_t i = 0; i < devices.n; i++)
		json_array_append_new(array, json_pack("{s:s, s:o}", "class", status[i].class,
						       "text", sim_json_text(status[i].text)));
	p->call->reply->type = "application/json";
	sim_json_print(p->call->out, array);
}
