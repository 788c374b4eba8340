/* Service parameters of one service and node, and enterprise parameters. */
#include <string.h>

#include "sim/manage/pages/change.h"

#define CLUSTERWIDE "EnterpriseWideData"

enum { SERVICE, NAME, NODE, VALUE, DEFAULT, RANGE, ABOUT }; /* columns of the kind */

struct view {
	const struct admin_kind *kind;
	const char *service, *node;
	bool per_node;
	struct rows rows; /* of the service: each clusterwide value, then those of nodes */
};

static bool is_clusterwide(const char *const *row)
{
	return !strcmp(row[NODE], CLUSTERWIDE);
}

/* The value at the chosen node; NULL if the clusterwide one applies. */
static const char *stored(const struct view *v, const char *name)
{
	for (size_t i = 0; i < v->rows.n; i++)
		if (!strcmp(v->rows.at[i][NAME], name) && !strcmp(v->rows.at[i][NODE], v->node))
			return v->rows.at[i][VALUE];
	return NULL;
}

static const char *was_of(struct page *p, const struct view *v, const char *name)
{
	const char *was = form_get(&p->form, page_text(p, "was.%s", name));

	was = was ? was : stored(v, name);
	return was ? was : "";
}

/* An empty value removes the setting. */
static bool save(struct page *p, const struct view *v)
{
	struct change change = { 0 };

	for (size_t i = 0; i < v->rows.n; i++) {
		const char *name = v->rows.at[i][NAME], *value = form_get(&p->form, name);
		const char *const keys[] = { v->service, name, v->node };
		const bool exists = stored(v, name);

		if (!is_clusterwide(v->rows.at[i]) || !value || !strcmp(value, was_of(p, v, name)))
			continue;
		if (*value)
			change_add(p, &change, exists ? ADMIN_CAN_CHANGE : ADMIN_CAN_ADD, v->kind,
				   keys)
				->value[VALUE] = value;
		else if (exists)
			change_add(p, &change, ADMIN_CAN_REMOVE, v->kind, keys);
	}
	return change_apply(p, &change, "The parameters were changed.", page_here(p, NULL));
}

static void write_control(struct page *p, const struct view *v, size_t i)
{
	const char *const *row = v->rows.at[i];
	const char *was = was_of(p, v, row[NAME]), *value = form_get(&p->form, row[NAME]);
	const char *inherited = v->per_node ? page_text(p, "%s (clusterwide)", row[VALUE]) : "";

	value = value ? value : was;
	if (!p->writable) {
		html(p, "%s", *value ? value : inherited);
		return;
	}
	html_hidden(p, page_text(p, "was.%s", row[NAME]), was);
	if (param_def(param_stored(v->service, row[NAME]))->unit != PARAM_BOOL) {
		html(p,
		     "<input id=\"p%zu\" name=\"%s\" value=\"%s\" placeholder=\"%s\""
		     " autocomplete=\"off\">",
		     i, row[NAME], value, inherited);
		return;
	}
	html(p, "<select id=\"p%zu\" name=\"%s\">", i, row[NAME]);
	if (v->per_node)
		html_option(p, "", inherited, !*value);
	if (*value && strcmp(value, "True") && strcmp(value, "False"))
		html_option(p, value, value, true);
	html_option(p, "False", "False", !strcmp(value, "False"));
	html_option(p, "True", "True", !strcmp(value, "True"));
	html(p, "</select>");
}

static void write_row(struct page *p, const struct view *v, size_t i)
{
	const char *const *row = v->rows.at[i];
	const bool set =
		v->per_node ? stored(v, row[NAME]) != NULL : strcmp(row[VALUE], row[DEFAULT]) != 0;

	html(p,
	     "<tr class=\"%s\"><th scope=\"row\"><label for=\"p%zu\">%s</label><small>%s</small>"
	     "</th><td>",
	     set ? "set" : "", i, row[NAME], row[ABOUT]);
	write_control(p, v, i);
	for (size_t k = i + 1; !v->per_node && k < v->rows.n && !is_clusterwide(v->rows.at[k]); k++)
		html(p, "<small>%s on %s</small>", v->rows.at[k][VALUE], v->rows.at[k][NODE]);
	html(p, "</td><td data-label=\"Default\">%s</td><td data-label=\"Range\">%s</td></tr>\n",
	     row[DEFAULT], row[RANGE]);
}

static void write_form(struct page *p, const struct view *v)
{
	page_form(p, page_here(p, NULL));
	html(p, "<table class=\"parameters\"><thead><tr><th scope=\"col\">Parameter</th>"
		"<th scope=\"col\">Value</th><th scope=\"col\">Default</th>"
		"<th scope=\"col\">Range</th></tr></thead><tbody>\n");
	for (size_t i = 0; i < v->rows.n; i++)
		if (is_clusterwide(v->rows.at[i]))
			write_row(p, v, i);
	html(p, "</tbody></table>\n");
	if (p->writable)
		html(p, "<div class=\"save\"><button class=\"primary\">Save</button></div>");
	html(p, "</form>\n");
	page_end(p);
}

/* Reads the parameters, and saves those that were posted. Returns whether to show the form. */
static bool prepare(struct page *p, struct view *v)
{
	struct admin_search search = { .kind = admin_kind("parameter"),
				       .equal[SERVICE] = v->service,
				       .limit = (size_t)PARAM_IDS * (DB_NODES_MAX + 1) };

	v->kind = search.kind;
	return page_search(p, &search, &v->rows) && !(p->post && save(p, v));
}

void page_enterprise_parameters(struct page *p)
{
	struct view v = { .service = param_service_name(PARAM_ENTERPRISE), .node = CLUSTERWIDE };

	if (!prepare(p, &v))
		return;
	page_begin(p, "Enterprise Parameters", NULL,
		   "these apply to the whole cluster. Values that differ from the default are "
		   "marked; clear a value to restore its default");
	write_form(p, &v);
}

static void write_choice(struct page *p, const struct view *v, const struct names *services,
			 const struct names *nodes)
{
	html(p, "<div class=\"bar\"><form class=\"find\" data-submit action=\"" PAGES
		"/service-parameters\"><label>Service <select name=\"service\">");
	for (size_t i = 0; i < services->n; i++)
		html_option(p, services->at[i], services->at[i],
			    !strcmp(services->at[i], v->service));
	html(p, "</select></label>\n<label>Node <select name=\"node\">");
	html_option(p, "", "Clusterwide", !v->per_node);
	for (size_t i = 0; i < nodes->n; i++)
		html_option(p, nodes->at[i], nodes->at[i], !strcmp(nodes->at[i], v->node));
	html(p, "</select></label>\n<button>Show</button></form></div>\n");
}

void page_service_parameters(struct page *p)
{
	struct view v = { .service = page_query(p, "service"), .node = page_query(p, "node") };
	struct names services = { .memory = p->memory }, nodes = services;
	struct db_error e = { 0 };

	for (int id = 0; id < PARAM_IDS; id++) {
		const enum param_service service = param_def((enum param_id)id)->service;

		if (service != PARAM_ENTERPRISE && service != PARAM_JTAPI_INI &&
		    !names_have(&services, param_service_name(service)))
			names_add(&services, param_service_name(service));
	}
	if (admin_search_names(p->admin, admin_reference(ADMIN_REF_CALLMANAGER)->all, NULL,
			       DB_NODES_MAX, names_add, &nodes, &e)) {
		page_fail_db(p, &e);
		return;
	}
	v.per_node = *v.node;
	v.service = *v.service ? v.service : param_service_name(PARAM_CALLMANAGER);
	if (!names_have(&services, v.service) || (v.per_node && !names_have(&nodes, v.node))) {
		page_fail(p, 404, "There is no such service or node.");
		return;
	}
	v.node = v.per_node ? v.node : CLUSTERWIDE;
	if (!prepare(p, &v))
		return;
	page_begin(p, "Service Parameters", v.service,
		   v.per_node ? "a value here overrides the clusterwide one on this node; clear it "
				"to use the clusterwide value"
			      : "values that differ from the default are marked; clear a value to "
				"restore its default");
	write_choice(p, &v, &services, &nodes);
	write_form(p, &v);
}
