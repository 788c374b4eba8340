/* Service Activation: the services of each node, with their live status. */
#include <string.h>

#include "sim/manage/live/state.h"
#include "sim/manage/pages/change.h"

#define SERVICES_MAX ((size_t)DB_NODES_MAX * SIM_SERVICES_MAX)

enum { NODE, SERVICE, ACTIVE }; /* columns of the kind */

static const char *field_of(struct page *p, const char *const *row)
{
	return page_text(p, "%s/%s", row[NODE], row[SERVICE]);
}

static const char *was_of(struct page *p, const char *const *row)
{
	return form_get(&p->form, page_text(p, "was.%s", field_of(p, row)));
}

/* Activations come first, so that a service can move between nodes without a gap. */
static bool save(struct page *p, const struct admin_kind *kind, const struct rows *rows)
{
	struct change change = { 0 };

	for (int active = 1; active >= 0; active--)
		for (size_t i = 0; i < rows->n; i++) {
			const char *was = was_of(p, rows->at[i]);
			const bool ticked = form_get(&p->form, field_of(p, rows->at[i]));

			if (was && ticked == active && ticked != (*was == 't'))
				change_add(p, &change, ADMIN_CAN_CHANGE, kind, rows->at[i])
					->value[ACTIVE] = ticked ? "t" : "f";
		}
	return change_apply(p, &change, "The service activation was changed.", page_here(p, NULL));
}

static struct status status_of(const struct live_node *node, const char *name, bool active)
{
	static const struct status states[] = {
		[SIM_SERVICE_NOT_ACTIVATED] = { "off", "Not running" },
		[SIM_SERVICE_STARTING] = { "doubt", "Starting" },
		[SIM_SERVICE_STARTED] = { "good", "Started" },
		[SIM_SERVICE_STOPPED] = { "bad", "Stopped" },
		[SIM_SERVICE_FAILED] = { "bad", "Failed" },
	};

	if (!node)
		return (struct status){ "doubt", "Status unavailable" };
	if (!node->reachable)
		return (struct status){ "bad", "Unreachable" };
	for (size_t i = 0; i < node->services_n; i++) {
		const struct live_service *s = &node->services[i];

		if (!strcmp(s->is->name, name) && s->is->type != SIM_SERVICE_ABSENT)
			return s->frozen ? (struct status){ "doubt", "Not responding" }
					 : states[s->state];
	}
	return (struct status){ "off", active ? "Not simulated" : "Not running" };
}

static void write_service(struct page *p, const char *const *row, const struct live_node *node,
			  bool writable)
{
	const char *field = field_of(p, row), *was = was_of(p, row);
	const bool ticked = was ? form_get(&p->form, field) != NULL : *row[ACTIVE] == 't';
	const struct status status = status_of(node, row[SERVICE], *row[ACTIVE] == 't');

	html(p, "<li>");
	html_hidden(p, page_text(p, "was.%s", field), was ? was : row[ACTIVE]);
	html(p,
	     "<label><input type=\"checkbox\" name=\"%s\" value=\"t\"%s%s> %s</label> "
	     "<span class=\"status %s\" data-service=\"%s\">%s</span></li>\n",
	     field, ticked ? " checked" : "", writable ? "" : " disabled", row[SERVICE],
	     status.class, field, status.text);
}

/* These have no setting in the database. */
static void write_other_services(struct page *p, const struct live_node *node)
{
	for (size_t i = 0; i < node->services_n; i++) {
		const struct sim_service *s = node->services[i].is;
		const struct status status = status_of(node, s->name, false);

		if (!sim_service_is_deployable(s) && s->type != SIM_SERVICE_ABSENT)
			html(p,
			     "<li><span>%s</span> <span class=\"status %s\" "
			     "data-service=\"%s/%s\">%s</span></li>\n",
			     s->name, status.class, node->name, s->name, status.text);
	}
}

void page_activation(struct page *p)
{
	const struct admin_search search = { .kind = admin_kind("service"), .limit = SERVICES_MAX };
	const bool writable = page_can(p, search.kind, ADMIN_CAN_CHANGE);
	struct live_node *node = sim_memory_alloc(p->memory, sizeof(*node));
	struct rows rows;

	if (p->post && !writable) {
		page_fail(p, 403, "User '%s' cannot activate services. Add the user to '%s'.",
			  p->call->user, manage_group_for(MANAGE_CONTROL));
		return;
	}
	if (!page_search(p, &search, &rows) || (p->post && save(p, search.kind, &rows)))
		return;
	page_begin(p, "Service Activation", NULL,
		   "a service starts when it is activated, and shuts down gracefully when it is "
		   "deactivated");
	page_form(p, page_here(p, NULL));
	html(p, "<div class=\"nodes\">\n");
	for (size_t i = 0, cards = 0; i < rows.n; cards++) {
		const char *name = rows.at[i][NODE];
		struct sim_error err;
		const bool known = live_services(p->call, name, node, &err) == 0;

		html(p,
		     "<fieldset class=\"card c%zu\"><legend><a href=\"%s\">%s</a> <span>%s</span>"
		     "</legend><ul>\n",
		     cards % 8 + 1, link_to(p, "node", name), name, known ? node->address : "");
		for (; i < rows.n && !strcmp(rows.at[i][NODE], name); i++)
			write_service(p, rows.at[i], known ? node : NULL, writable);
		write_other_services(p, node);
		html(p, "</ul></fieldset>\n");
	}
	html(p, "</div>\n");
	if (writable)
		html(p, "<div class=\"save\"><button class=\"primary\">Save</button></div>");
	html(p, "</form>\n");
	page_end(p);
}
