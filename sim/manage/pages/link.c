/* Links to an object by its type and name. If several kinds are possible, as for "device", the link
 * goes to /ccmadmin/open, which finds the kind. */
#include <string.h>

#include "sim/manage/pages/page.h"

#define MATCHES_MAX 100
#define KIND(name)  (1u << DB_KIND_##name)

/* The types that are not the title of exactly one kind. */
static const struct wide_type {
	const char *type;
	unsigned kinds;	    /* bits by enum db_kind */
	bool any_partition; /* its names omit the partition */
} wide_types[] = {
	{ "device", KIND(DEVICE), false },
	{ "user", KIND(USER), false },
	{ "directory number", KIND(NUMBER), false },
	{ "forward of number", KIND(NUMBER), false },
	{ "number", KIND(NUMBER), true },
	{ "park number", KIND(NUMBER), true },
	{ "route group", KIND(ROUTE_GROUP), false }, /* or a local one */
	{ "SIP trunk or gateway", KIND(TRUNK) | KIND(GATEWAY), false },
	{ "SIP trunk, gateway or route list", KIND(TRUNK) | KIND(GATEWAY) | KIND(ROUTE_LIST),
	  false },
};

static const struct wide_type *wide_type(const char *type)
{
	for (size_t i = 0; i < PAGE_COUNT(wide_types); i++)
		if (!strcmp(wide_types[i].type, type))
			return &wide_types[i];
	return NULL;
}

/* "1000/Internal" is a number and its partition. */
static void split_key(struct page *p, const struct admin_kind *kind, const char *name,
		      const char **keys)
{
	const size_t n = strcspn(name, "/");

	keys[0] = name;
	if (kind->columns[1].reference == ADMIN_REF_PARTITION) {
		keys[0] = page_text(p, "%.*s", (int)n, name);
		keys[1] = name + n + (name[n] == '/');
	}
}

const char *link_to(struct page *p, const char *type, const char *name)
{
	const char *keys[ADMIN_COLUMNS_MAX] = { NULL };
	const struct admin_kind *kind;

	if (!type || !strcmp(name, "EnterpriseWideData"))
		return NULL;
	if (wide_type(type))
		return page_url(p, page_url(p, PAGES "/open", "type", type), "name", name);
	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		if (kind->depends < 0 || strcmp(kind->title, type))
			continue;
		split_key(p, kind, name, keys);
		return page_object_url(p, kind, "edit", keys);
	}
	return NULL;
}

void html_link(struct page *p, const char *url, const char *text)
{
	if (url)
		html(p, "<a href=\"%s\">%s</a>", url, text);
	else
		html(p, "%s", text);
}

struct matches {
	struct page *page;
	struct names urls, texts;
};

static int add_match(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct matches *m = arg;
	struct admin_object o = { .kind = kind };

	memcpy(o.text, values, admin_columns(kind) * sizeof(*values));
	names_add(&m->urls, page_object_url(m->page, kind, "edit", values));
	names_add(&m->texts, page_text(m->page, "%s %s", label_of_kind(m->page, kind, false),
				       page_key_text(m->page, &o)));
	return 0;
}

void page_open(struct page *p)
{
	const struct wide_type *type = wide_type(page_query(p, "type"));
	const char *name = page_query(p, "name");
	struct matches m = { p, { .memory = p->memory }, { .memory = p->memory } };
	const struct admin_kind *kind;
	struct db_error e = { 0 };

	for (size_t i = 0; type && (kind = admin_kind_at(i)); i++) {
		struct admin_search search = { .kind = kind, .brief = true, .limit = MATCHES_MAX };

		if (kind->depends < 0 || !(type->kinds >> kind->depends & 1) ||
		    !(kind->can & ADMIN_CAN_CHANGE))
			continue;
		split_key(p, kind, name, search.equal);
		if (type->any_partition)
			search.equal[1] = NULL;
		if (admin_search(p->admin, &search, add_match, &m, &e)) {
			page_fail_db(p, &e);
			return;
		}
	}
	if (!m.urls.n) {
		page_fail(p, 404, "There is no %s '%.200s'.", type ? type->type : "object", name);
	} else if (m.urls.n == 1) {
		const char *done = form_get(&p->query, "done");

		page_redirect(p, done ? page_url(p, m.urls.at[0], "done", done) : m.urls.at[0]);
	} else {
		page_begin(p, "Number", name, "this number exists in several partitions");
		html(p, "<ul>");
		for (size_t i = 0; i < m.urls.n; i++)
			html(p, "<li><a href=\"%s\">%s</a></li>\n", m.urls.at[i], m.texts.at[i]);
		html(p, "</ul>\n");
		page_end(p);
	}
}
