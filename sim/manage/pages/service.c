/* Routes, login, and the checks that every request passes. */
#include "sim/manage/pages/pages.h"

#include <string.h>

#include <sodium.h>

#include "sim/admin/key.h"
#include "sim/manage/pages/change.h"

#define QUERY_MAX 8192

static const char style[] =
#include "report.css.inc"
#include "page/manage/pages/pages.css.inc"
	;
static const char script[] =
#include "page/manage/pages/pages.js.inc"
	;

enum { GET = 1, POST = 2 };

struct route {
	const char *path;
	unsigned methods;
	void (*handle)(struct page *p);
};

/* Below /ccmadmin/. */
static const struct route routes[] = {
	{ "", GET, page_home },
	{ "activation", GET | POST, page_activation },
	{ "association", GET | POST, page_association },
	{ "checklist", GET, page_checklist },
	{ "enterprise-parameters", GET | POST, page_enterprise_parameters },
	{ "service-parameters", GET | POST, page_service_parameters },
	{ "open", GET, page_open },
	{ "status", GET, page_status },
	{ 0 },
};

/* Below /ccmadmin/KIND/. */
static const struct route kind_routes[] = {
	{ "", GET, page_list },
	{ "new", GET | POST, page_new },
	{ "copy", GET, page_copy },
	{ "edit", GET | POST, page_edit },
	{ "delete", GET | POST, page_delete },
	{ "depends", GET, page_depends },
	{ "reset", POST, page_reset },
	{ "suggest", GET, page_suggest },
	{ 0 },
};

static const struct route *find_route(struct page *p, const char *path)
{
	const size_t n = strcspn(path, "/");
	const struct route *r;

	for (r = routes; r->path; r++)
		if (!strcmp(r->path, path))
			return r;
	p->kind = admin_kind(page_text(p, "%.*s", (int)n, path));
	if (!p->kind || strlen(p->kind->name) != n)
		return NULL;
	for (r = kind_routes; r->path; r++)
		if (!strcmp(r->path, path + n + (path[n] == '/')))
			return r;
	return NULL;
}

/* ---- sessions ------------------------------------------------------------------------ */

/* Only a page of this service, and nothing that could end the header. */
static const char *after_login(const struct page *p)
{
	const char *next = page_query(p, "next");

	for (const char *c = next; *c; c++)
		if (*c <= ' ' || *c > '~' || *c == '\\')
			return PAGES "/";
	return strncmp(next, PAGES "/", strlen(PAGES "/")) || strstr(next, "/..") ? PAGES "/"
										  : next;
}

static void login(struct page *p)
{
	const char *user = form_get(&p->form, "user"), *password = form_get(&p->form, "password");

	if (p->post) {
		const char *why = manage_login(p->call, user ? user : "", password ? password : "");

		if (!why) {
			page_redirect(p, after_login(p));
			return;
		}
		db_error_set(&p->error, DB_EACCESS, "%s", why);
		p->call->reply->status = 401;
	} else if (*page_query(p, "unsaved")) {
		db_error_set(&p->error, DB_EACCESS,
			     "Your session has ended, and nothing was saved. Log in and make the "
			     "change again.");
	}
	page_begin(p, "Log In", NULL, NULL);
	html(p,
	     "<form class=\"login\" method=\"post\" action=\"%s\">\n"
	     "<label for=\"user\">User ID</label>"
	     "<input id=\"user\" name=\"user\" value=\"%s\" autocomplete=\"username\""
	     " autocapitalize=\"none\" required autofocus>\n"
	     "<label for=\"password\">Password</label>"
	     "<input id=\"password\" name=\"password\" type=\"password\""
	     " autocomplete=\"current-password\" required>\n"
	     "<button class=\"primary\">Log In</button></form>\n"
	     "<p class=\"hint\">Each cluster has a generated administrator. <code>%s</code> prints "
	     "its credentials as AXL_USERNAME and AXL_PASSWORD.</p>\n",
	     page_url(p, PAGES "/login", "next", after_login(p)), user ? user : "",
	     change_program(p, "env"));
	page_end(p);
}

static bool has_token(struct page *p)
{
	const char *given = form_get(&p->form, "token");
	const size_t n = strlen(p->call->token);

	if (given && n && strlen(given) == n && !sodium_memcmp(given, p->call->token, n))
		return true;
	page_fail(p, 403,
		  "Nothing was changed, because the form does not belong to this session. Reload "
		  "the form and try again.");
	return false;
}

static bool has_right(struct page *p, enum manage_right right, const char *doing)
{
	if (p->call->rights & right)
		return true;
	page_fail(p, 403, "User '%s' is not allowed to %s. Add the user to the group '%s'.",
		  p->call->user, doing, manage_group_for(right));
	return false;
}

/* ---- requests ------------------------------------------------------------------------ */

/* Keys are files, which are listed in a table of this connection. */
static bool prepare_kind(struct page *p)
{
	struct db_error e = { 0 };

	if (!p->kind || !strstr(p->kind->from, "temp.rehomekey"))
		return true;
	if ((p->kind->add != admin_userkey_add || !admin_userkey_create(p->admin, NULL, &e)) &&
	    !admin_key_table(p->admin, &e))
		return true;
	page_fail_db(p, &e);
	return false;
}

static void serve_user(struct page *p, const char *path)
{
	const struct route *route = find_route(p, path);

	if (!*p->call->token) {
		const char *url = PAGES "/login";

		if (route && *path && (route->methods & GET))
			url = page_url(p, url, "next", page_here(p, NULL));
		page_redirect(p, route && p->post ? page_url(p, url, "unsaved", "t") : url);
	} else if (p->post && !has_token(p)) {
		return;
	} else if (p->post && !strcmp(path, "logout")) {
		manage_logout(p->call);
		page_redirect(p, PAGES "/login");
	} else if (has_right(p, MANAGE_PAGES_READ, "use the administration pages")) {
		if (!route)
			page_fail(p, 404, "There is no such page.");
		else if (!(route->methods & (p->post ? POST : GET)))
			page_fail(p, 405, "This page does not accept that method.");
		else if ((!p->post || has_right(p, MANAGE_PAGES_WRITE, "make changes")) &&
			 prepare_kind(p))
			route->handle(p);
	}
}

static void serve(struct page *p)
{
	const struct manage_request *r = p->call->request;
	const char *path = r->path + strlen(PAGES), *why = "The URL is too long.";
	const size_t query_n = r->query ? strlen(r->query) : 0;

	if (query_n <= QUERY_MAX)
		why = form_decode(&p->query, p->memory, r->query, query_n);
	if (!why && p->post)
		why = form_decode(&p->form, p->memory, r->body, r->body_n);
	if (why) {
		page_fail(p, 400, "%s", why);
	} else if (!p->post && strcmp(r->method, "GET")) {
		page_fail(p, 405, "The pages accept only GET and POST.");
	} else if (*path != '/') {
		page_redirect(p, PAGES "/");
	} else if (!strcmp(path, "/pages.css")) {
		p->call->reply->type = "text/css; charset=utf-8";
		fputs(style, p->call->out);
	} else if (!strcmp(path, "/pages.js")) {
		p->call->reply->type = "text/javascript; charset=utf-8";
		fputs(script, p->call->out);
	} else if (!strcmp(path, "/login")) {
		login(p);
	} else {
		serve_user(p, path + 1);
	}
}

static void handle(struct manage_call *call)
{
	struct page p = { .call = call,
			  .admin = call->admin,
			  .memory = sim_memory_new(),
			  .post = !strcmp(call->request->method, "POST"),
			  .writable = call->rights & MANAGE_PAGES_WRITE };

	call->reply->type = MANAGE_HTML;
	serve(&p);
	sim_memory_free(&p.memory);
}

const struct manage_service pages_service = {
	.path = PAGES,
	.handle = handle,
	.open = notices_open,
	.close = notices_close,
};
