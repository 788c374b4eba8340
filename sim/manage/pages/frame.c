/* What surrounds every page: header, menus and messages. The home page lists the menus. */
#include <stdarg.h>
#include <string.h>

#include "sim/manage/pages/change.h"

#define ENTRIES_MAX 64

/* A menu has the kinds of some tables of kind.h, followed by other pages. */
static const struct menu {
	const char *title;
	const struct admin_kind *tables[4];
	struct entry {
		const char *path, *title, *help;
	} pages[2];
} menus[] = {
	{ "System",
	  { admin_cluster_kinds, admin_system_kinds, admin_site_kinds },
	  { { "service-parameters", "Service Parameters", "timers and limits of each service" },
	    { "enterprise-parameters", "Enterprise Parameters",
	      "settings of the whole cluster" } } },
	{ "Call Routing",
	  { admin_plan_kinds, admin_pattern_kinds, admin_route_kinds, admin_hunt_kinds },
	  { { 0 } } },
	{ "Media Resources", { admin_media_kinds }, { { 0 } } },
	{ "Device", { admin_device_kinds, admin_trunk_kinds, admin_login_kinds }, { { 0 } } },
	{ "User Management", { admin_user_kinds }, { { 0 } } },
	{ "Serviceability",
	  { NULL },
	  { { "activation", "Service Activation", "the services of each node, and their status" },
	    { "checklist", "CTI Checklist", "the nine steps that an application needs" } } },
};

static size_t entries_of(struct page *p, const struct menu *menu, struct entry entries[ENTRIES_MAX])
{
	size_t n = 0;

	for (size_t t = 0; t < PAGE_COUNT(menu->tables) && menu->tables[t]; t++)
		for (const struct admin_kind *k = menu->tables[t]; k->name; k++)
			/* These two have better pages than the generated ones. */
			if (strcmp(k->name, "service") && strcmp(k->name, "parameter") &&
			    n < ENTRIES_MAX - PAGE_COUNT(menu->pages))
				entries[n++] = (struct entry){ k->name, label_of_kind(p, k, true),
							       k->help };
	for (size_t i = 0; i < PAGE_COUNT(menu->pages) && menu->pages[i].path; i++)
		entries[n++] = menu->pages[i];
	return n;
}

static void write_menus(struct page *p)
{
	const char *here = p->kind ? p->kind->name : strrchr(p->call->request->path, '/') + 1;

	html(p, "<nav aria-label=\"Main\">\n");
	for (size_t m = 0; m < PAGE_COUNT(menus); m++) {
		struct entry entries[ENTRIES_MAX];
		const size_t n = entries_of(p, &menus[m], entries);
		bool current = false;

		for (size_t i = 0; i < n; i++)
			current = current || !strcmp(entries[i].path, here);
		html(p, "<details><summary class=\"%s\">%s</summary><ul>", current ? "current" : "",
		     menus[m].title);
		for (size_t i = 0; i < n; i++)
			html(p, "<li><a href=\"" PAGES "/%s\">%s</a></li>", entries[i].path,
			     entries[i].title);
		html(p, "</ul></details>\n");
	}
	html(p, "</nav>\n");
}

static const char *node_name(struct page *p)
{
	const char *number = page_text(p, "%d", p->call->options->node);
	struct db_error ignored; /* the name is only decoration */
	char name[DB_NAME];

	admin_look(p->admin,
		   "SELECT n.name FROM processnode AS n JOIN callmanager AS c"
		   " ON c.fkprocessnode = n.pkid WHERE c.ctiid = ?1",
		   1, &number, name, sizeof(name), &ignored);
	return page_text(p, "%s", name);
}

static void write_header(struct page *p)
{
	html(p, "<header><a class=\"brand\" href=\"" PAGES
		"/\">Rehome <span>Administration</span></a>\n");
	if (*p->call->token) {
		page_form(p, PAGES "/logout");
		html(p, "<span><b>%s</b>%s on %s</span> <button>Log Out</button></form>",
		     p->call->user,
		     p->writable || !(p->call->rights & MANAGE_PAGES_READ) ? "" : " (read-only)",
		     node_name(p));
	}
	html(p, "</header>\n");
	if (*p->call->token && (p->call->rights & MANAGE_PAGES_READ))
		write_menus(p);
}

void page_begin(struct page *p, const char *title, const char *subject, const char *hint)
{
	html(p,
	     "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n"
	     "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	     "<title>%s%s%s - Rehome Administration</title>\n"
	     "<link rel=\"icon\" href=\"data:,\">"
	     "<link rel=\"stylesheet\" href=\"" PAGES "/pages.css\">\n"
	     "<script src=\"" PAGES "/pages.js\" defer></script></head>\n"
	     "<body class=\"pages\"><a class=\"skip\" href=\"#main\">Skip to content</a>\n",
	     title, subject ? " " : "", subject ? subject : "");
	write_header(p);
	html(p, "<main id=\"main\">\n");
	if (p->kind && subject)
		html(p, "<p class=\"back\"><a href=\"" PAGES "/%s\">%s</a></p>", p->kind->name,
		     label_of_kind(p, p->kind, true));
	html(p, "<h1>%s", title);
	if (subject && *subject)
		html(p, " <span>%s</span>", subject);
	html(p, "</h1>\n");
	if (hint)
		html(p, "<p class=\"hint\">%s.</p>\n", page_capital(p, hint));
	if (p->error.code)
		html(p, "<div class=\"notice error\" role=\"alert\"><p>%s</p></div>\n",
		     page_capital(p, p->error.text));
	else
		notice_show(p);
}

void page_end(struct page *p)
{
	html(p, "</main></body></html>\n");
}

void page_fail(struct page *p, unsigned status, const char *format, ...)
{
	va_list ap;

	p->error.code = DB_EINPUT;
	va_start(ap, format);
	vsnprintf(p->error.text, sizeof(p->error.text), format, ap);
	va_end(ap);
	manage_restart(p->call);
	p->call->reply->status = status;
	p->call->reply->type = MANAGE_HTML;
	page_begin(p,
		   status == 403   ? "Access Denied"
		   : status == 404 ? "Not Found"
				   : "Error",
		   p->kind && status != 403 ? "" : NULL, NULL);
	page_end(p);
}

unsigned page_status_of(const struct db_error *e)
{
	switch (e->code) {
	case DB_ECONSTRAINT:
	case DB_EINUSE:
	case DB_ENOTFOUND:
	case DB_EINPUT:
	case DB_EEXISTS:
		return 422;
	default:
		return 503;
	}
}

void page_fail_db(struct page *p, const struct db_error *e)
{
	page_fail(p, e->code == DB_ENOTFOUND ? 404 : page_status_of(e), "%s", e->text);
}

void page_redirect(struct page *p, const char *url)
{
	p->call->reply->status = 303;
	manage_header(p->call, "Location", url);
}

void page_form(struct page *p, const char *url)
{
	html(p, "<form method=\"post\" action=\"%s\">", url);
	html_hidden(p, "token", p->call->token);
}

void page_home(struct page *p)
{
	page_begin(p, "Home", NULL, NULL);
	html(p, "<p class=\"hint\">To set up an application, follow the <a href=\"" PAGES
		"/checklist\">CTI Checklist</a>. Each change takes effect immediately and shows "
		"its equivalent command.</p>\n<div class=\"cards\">\n");
	for (size_t m = 0; m < PAGE_COUNT(menus); m++) {
		struct entry entries[ENTRIES_MAX];
		const size_t n = entries_of(p, &menus[m], entries);

		html(p, "<section class=\"card c%zu\"><h2>%s</h2><dl>", m + 1, menus[m].title);
		for (size_t i = 0; i < n; i++)
			html(p, "<dt><a href=\"" PAGES "/%s\">%s</a></dt><dd>%s</dd>\n",
			     entries[i].path, entries[i].title, page_capital(p, entries[i].help));
		html(p, "</dl></section>\n");
	}
	html(p, "</div>\n");
	page_end(p);
}
