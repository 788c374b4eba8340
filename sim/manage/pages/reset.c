/* The buttons Reset and Restart, which run the command `reset`. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/manage/pages/change.h"

#define DROPS_CALLS "; SIP trunks drop their calls"

static const struct resettable {
	enum db_kind kind;
	const char *argument;
	const char *reset_title, *restart_title;
} resettables[] = {
	{ DB_KIND_DEVICE, "device", "Reboot the device and register it again",
	  "Register the device again, without a reboot" },
	{ DB_KIND_POOL, "pool", "Reboot every device in the pool" DROPS_CALLS,
	  "Register every device in the pool again" DROPS_CALLS },
	{ DB_KIND_GROUP, "group", "Reboot every device that uses the group" DROPS_CALLS,
	  "Register every device that uses the group again" DROPS_CALLS },
	{ DB_KIND_TRUNK, "trunk", "Drop the trunk's calls and start it again",
	  "Drop the trunk's calls and start it again" },
};

static const struct resettable *resettable_of(const struct admin_kind *kind)
{
	for (size_t i = 0; i < PAGE_COUNT(resettables); i++)
		if (kind->depends == (int)resettables[i].kind &&
		    (kind->depends != DB_KIND_DEVICE || status_applies(kind)))
			return &resettables[i];
	return NULL;
}

void html_reset_buttons(struct page *p, const struct admin_object *o)
{
	const struct resettable *r = resettable_of(p->kind);

	if (!r)
		return;
	page_form(p, page_object_url(p, p->kind, "reset", o->text));
	html(p,
	     "<button title=\"%s\">Reset</button> "
	     "<button name=\"restart\" value=\"t\" title=\"%s\">Restart</button></form>\n",
	     r->reset_title, r->restart_title);
}

static const char *command_of(struct page *p, const struct resettable *r, const char *name,
			      bool restart)
{
	const char *before = *name == '-' ? "-- " : "";

	if (r->kind != DB_KIND_DEVICE)
		before = page_text(p, "--%s%c", r->argument, *name == '-' ? '=' : ' ');
	return page_text(p, "%s %s%s%s", change_program(p, "reset"), restart ? "--restart " : "",
			 before, change_quoted(p, name));
}

void page_reset(struct page *p)
{
	const struct resettable *r = resettable_of(p->kind);
	const bool restart = form_get(&p->form, "restart");
	const char *values[ADMIN_COLUMNS_MAX], *message;
	struct admin_object o;
	struct sim_error err;
	json_t *args;
	char *output;

	if (!r) {
		page_fail(p, 404,
			  "Only devices, device pools, CallManager groups and SIP trunks can be "
			  "reset.");
		return;
	}
	if (!page_read_object(p, &o, values))
		return;
	args = json_pack("{s:o}", r->argument, sim_json_text(values[0]));
	if (restart)
		json_object_set_new(args, "restart", json_true());
	output = manage_command(p->call, "reset", args, &err);
	if (!output) {
		page_fail(p, 503, "%.500s", err.text);
		return;
	}
	if (r->kind == DB_KIND_DEVICE)
		message = page_text(p, "%s will %s as soon as it has no calls.", values[0],
				    restart ? "restart" : "reset");
	else
		message = page_text(p, "%.*s", (int)strcspn(output, "\n"), output);
	free(output);
	notice_redirect(p, page_object_url(p, p->kind, "edit", values), message,
			command_of(p, r, values[0], restart));
}
