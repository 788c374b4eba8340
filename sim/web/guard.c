/* Who may ask for what, and what browsers may do with the answer. */
#include "sim/web/web_private.h"

#include <sodium.h>
#include <string.h>

static const char *header(const struct visit *v, const char *name)
{
	return MHD_lookup_connection_value(v->connection, MHD_HEADER_KIND, name);
}

/* The host of "host:port" is this server's, by whatever port it was reached. */
static bool is_own_host(const struct web *web, const char *host)
{
	size_t n = strcspn(host, ":");

	return (strlen(web->ip) == n && !strncmp(host, web->ip, n)) ||
	       (n && strlen(web->name) == n && !strncasecmp(host, web->name, n)) ||
	       (n == 9 && !strncasecmp(host, "localhost", n));
}

/* A page of this server: the same scheme, host and port. */
static bool is_own_page(const struct web *web, const char *origin)
{
	const char *host = strstr(web->address, "://") + 3;
	const char *port = strchr(host, ':');
	size_t scheme = (size_t)(host - web->address);

	return !strncasecmp(origin, web->address, scheme) && is_own_host(web, origin + scheme) &&
	       !strcmp(origin + scheme + strcspn(origin + scheme, ":"), port);
}

/* The page came from where the request goes. A proxy in front of the server may have added TLS. */
static bool is_page_of(const struct web *web, const char *origin, const char *host)
{
	return host &&
	       ((!strncasecmp(origin, "https://", 8) && !strcasecmp(origin + 8, host)) ||
		(!web->key && !strncasecmp(origin, "http://", 7) && !strcasecmp(origin + 7, host)));
}

static bool has_token(const struct visit *v, bool changes)
{
	const char *token = header(v, "X-Rehome-Token");

	if (!token && !changes)
		token = MHD_lookup_connection_value(v->connection, MHD_GET_ARGUMENT_KIND, "token");
	return token && strlen(token) == WEB_TOKEN_SIZE - 1 &&
	       !sodium_memcmp(token, v->request.web->token, WEB_TOKEN_SIZE - 1);
}

unsigned web_guard(struct visit *v)
{
	const struct web *web = v->request.web;
	const char *host = header(v, MHD_HTTP_HEADER_HOST);
	const char *origin = header(v, "Origin");
	bool changes = strcmp(v->request.method, "GET") != 0 && strcmp(v->request.method, "HEAD");

	/* Who sends none is no browser, and can be deceived by no name. */
	if (host && !web->published && !is_own_host(web, host))
		return MHD_HTTP_MISDIRECTED_REQUEST;
	if (!v->route)
		return MHD_HTTP_NOT_FOUND;
	if (v->route->access == WEB_ANY_ORIGIN)
		return 0;
	v->foreign = changes && origin &&
		     !(web->published ? is_page_of(web, origin, host) : is_own_page(web, origin));
	if (v->foreign)
		return MHD_HTTP_FORBIDDEN;
	if (v->route->access != WEB_OPEN &&
	    (changes || v->route->access == WEB_TOKEN || (web->published && v->route->handler)) &&
	    !has_token(v, changes))
		return MHD_HTTP_FORBIDDEN;
	return 0;
}

void web_guard_answer(const struct web *web, struct MHD_Response *response)
{
	static const char *const headers[][2] = {
		{ "Content-Security-Policy",
		  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
		  "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors "
		  "'none'" },
		{ "X-Content-Type-Options", "nosniff" },
		{ "Cross-Origin-Resource-Policy", "same-origin" },
		{ "Cache-Control", "no-store" },
	};

	for (size_t i = 0; i < sizeof(headers) / sizeof(headers[0]); i++)
		MHD_add_response_header(response, headers[i][0], headers[i][1]);
	/* With no-referrer, a browser sends a form with the Origin "null". Only servers with a login have
	 * forms, and only the others have a token in their addresses. */
	MHD_add_response_header(response, "Referrer-Policy",
				web->key || *web->socket ? "same-origin" : "no-referrer");
}
