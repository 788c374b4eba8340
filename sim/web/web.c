/* The server: requests come in, are held against the table, and get what handlers answer. */
#include "sim/web/web_private.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#include "common/base/checked.h"

#define SWEEP_NS     1000000000LL
#define NUDGE_NS     15000000000LL
#define DRAIN_MS     500
#define BODY_DEFAULT 65536
#define PASSED_OVER  16 /* times as much as is taken */

int64_t web_now_ns(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

/* With threads there is no table of visits: each thread has one at a time. */
static _Thread_local struct visit *current;

struct visit *web_visit(const struct web *web, uint64_t id)
{
	struct visit *v;

	if (web->threads)
		return current && current->request.id == id ? current : NULL;
	HASH_FIND(hh, web->visits, &id, sizeof(id), v);
	return v;
}

void web_suspend(struct visit *v)
{
	v->suspended = true;
	MHD_suspend_connection(v->connection);
}

void web_resume(struct visit *v)
{
	if (!v->suspended)
		return;
	v->suspended = false;
	MHD_resume_connection(v->connection);
	/* The library goes on with it when it is run next: now, not when something else comes. */
	timerfd_settime(v->request.web->timer, 0, &(struct itimerspec){ .it_value.tv_nsec = 1 },
			NULL);
}

/* ---- answers ---------------------------------------------------------------------------- */

static struct MHD_Response *response_of(const struct web *web, const struct web_answer *a)
{
	size_t n = a->size ? a->size : a->text ? strlen(a->text) : 0;
	struct MHD_Response *r = MHD_create_response_from_buffer(
		n, (void *)(uintptr_t)(a->text ? a->text : ""), MHD_RESPMEM_MUST_COPY);

	if (!r)
		abort();
	web_guard_answer(web, r);
	MHD_add_response_header(r, MHD_HTTP_HEADER_CONTENT_TYPE,
				a->type ? a->type : "text/plain; charset=utf-8");
	for (size_t i = 0; i < 4 && a->headers[i].name; i++)
		if (MHD_add_response_header(r, a->headers[i].name, a->headers[i].value) !=
		    MHD_YES) {
			MHD_destroy_response(r); /* a line feed in it, say */
			return NULL;
		}
	return r;
}

void web_answer(struct web *web, uint64_t id, const struct web_answer *a)
{
	struct visit *v = web_visit(web, id);

	if (!v || v->response || v->answered)
		return;
	v->status = a->status ? a->status : MHD_HTTP_OK;
	v->response = response_of(web, a);
	if (!v->response) {
		v->status = MHD_HTTP_INTERNAL_SERVER_ERROR;
		v->response = response_of(
			web, &(struct web_answer){ .text = "Invalid response header.\n" });
	}
	web_resume(v);
}

void web_say(const struct web_request *request, unsigned status, const char *format, ...)
{
	char text[1000];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	web_answer(request->web, request->id,
		   &(struct web_answer){ .status = status, .text = text });
}

static enum MHD_Result give(struct visit *v)
{
	enum MHD_Result queued = MHD_queue_response(v->connection, v->status, v->response);

	MHD_destroy_response(v->response);
	v->response = NULL;
	v->answered = true;
	return queued;
}

static bool is_path(const char *pattern, const char *path)
{
	size_t n = strlen(pattern);

	if (n && pattern[n - 1] == '*')
		return !strncmp(pattern, path, n - 1);
	return !strcmp(pattern, path);
}

static void refuse(struct visit *v)
{
	static const struct {
		unsigned status;
		const char *why;
	} words[] = {
		{ MHD_HTTP_FORBIDDEN, "Missing or invalid access token. Open the full address that "
				      "the command printed.\n" },
		{ MHD_HTTP_MISDIRECTED_REQUEST, "The Host header does not match this server.\n" },
		{ MHD_HTTP_NOT_FOUND, "Page not found.\n" },
		{ MHD_HTTP_METHOD_NOT_ALLOWED, "Method not allowed.\n" },
		{ MHD_HTTP_CONTENT_TOO_LARGE, "The request is too large.\n" },
		{ MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, "Send the request without Content-Encoding.\n" },
		{ MHD_HTTP_GATEWAY_TIMEOUT, "The request timed out.\n" },
	};
	struct web_answer a = { .status = v->refused };
	char allow[80] = "";

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (words[i].status == v->refused)
			a.text = words[i].why;
	if (v->refused == MHD_HTTP_FORBIDDEN && v->foreign)
		a.text = "Requests from pages of other sites are not accepted.\n";
	if (v->refused == MHD_HTTP_METHOD_NOT_ALLOWED) {
		for (const struct web_route *r = v->route; r->method; r++)
			if (is_path(r->path, v->request.path) && !strstr(allow, r->method))
				snprintf(allow + strlen(allow), sizeof(allow) - strlen(allow),
					 ", %s",
					 !strcmp(r->method, "GET") ? "GET, HEAD" : r->method);
		a.headers[0].name = MHD_HTTP_HEADER_ALLOW;
		a.headers[0].value = allow + 2;
	}
	web_answer(v->request.web, v->request.id, &a);
}

/* ---- requests --------------------------------------------------------------------------- */

/* *method is false when the path is there, but not for that method. */
static const struct web_route *route_of(const struct web *web, const struct web_request *request,
					bool *method)
{
	const char *wanted = strcmp(request->method, "HEAD") != 0 ? request->method : "GET";
	const struct web_route *near = NULL;

	for (const struct web_route *r = web->routes; r->method; r++) {
		if (!is_path(r->path, request->path))
			continue;
		*method = !strcmp(r->method, wanted) || !strcmp(r->method, "*");
		if (*method)
			return r;
		near = near ? near : r;
	}
	return near;
}

void *web_on_target(void *arg, const char *target, struct MHD_Connection *connection)
{
	struct visit *v = calloc(1, sizeof(*v));

	(void)arg;
	if (!v || !(v->target = strdup(target ? target : "")))
		abort();
	v->connection = connection;
	return v;
}

static void begin(struct web *web, struct visit *v, const char *url, const char *method)
{
	const char *length, *coding, *query = strchr(v->target, '?');
	bool has_method = true;

	v->since_ns = web_now_ns();
	v->request = (struct web_request){ .web = web,
					   .id = ++web->last_id,
					   .method = method,
					   .path = url,
					   .query = query ? query + 1 : NULL,
					   .body = "" };
	if (web->threads)
		current = v;
	else
		HASH_ADD(hh, web->visits, request.id, sizeof(v->request.id), v);
	v->route = route_of(web, &v->request, &has_method);
	v->refused = web_guard(v);
	if (!has_method && (!v->refused || v->refused == MHD_HTTP_FORBIDDEN))
		v->refused = MHD_HTTP_METHOD_NOT_ALLOWED;
	length = MHD_lookup_connection_value(v->connection, MHD_HEADER_KIND,
					     MHD_HTTP_HEADER_CONTENT_LENGTH);
	coding = web_header(&v->request, MHD_HTTP_HEADER_CONTENT_ENCODING);
	if (!v->refused && coding && (strcasestr(coding, "gzip") || strcasestr(coding, "deflate")))
		v->refused = MHD_HTTP_UNSUPPORTED_MEDIA_TYPE;
	if (length && strtoull(length, NULL, 10) > web->body_max)
		v->refused = MHD_HTTP_CONTENT_TOO_LARGE;
}

/* Who did not say how long it would be can be answered after the end only; false: it has none. */
static bool take_body(struct visit *v, const char *bytes, size_t n)
{
	size_t max = v->request.web->body_max;
	size_t before = v->body_n;

	v->body_n += n;
	if (v->body_n > max)
		v->refused = MHD_HTTP_CONTENT_TOO_LARGE;
	if (v->refused)
		return v->body_n <= PASSED_OVER * max;
	v->body = checked_realloc(v->body, v->body_n + 1);
	memcpy(v->body + before, bytes, n);
	v->body[v->body_n] = '\0';
	return true;
}

static void ask(struct visit *v)
{
	const char *unsupported =
		v->refused ? NULL
			   : web_content(v->route->body, web_header(&v->request, "Content-Type"),
					 &v->body, &v->body_n);

	v->asked = true;
	v->request.web->busy++;
	v->since_ns = web_now_ns();
	v->request.body = v->body ? v->body : "";
	v->request.body_n = v->body_n;
	if (v->refused)
		refuse(v);
	else if (unsupported)
		web_say(&v->request, MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, "%s", unsupported);
	else if (v->route->handler)
		v->route->handler(v->request.web->arg, &v->request);
	else
		web_answer(v->request.web, v->request.id,
			   &(struct web_answer){ .type = v->route->type, .text = v->route->text });
}

enum MHD_Result web_on_request(void *arg, struct MHD_Connection *connection, const char *url,
			       const char *method, const char *version, const char *upload,
			       size_t *upload_size, void **visit)
{
	struct visit *v = *visit;

	(void)version;
	(void)connection;
	if (!v->request.web) {
		begin(arg, v, url, method);
		/* Who sends too much is told at once, and not read. */
		if (v->refused != MHD_HTTP_CONTENT_TOO_LARGE)
			return MHD_YES;
		refuse(v);
		return give(v);
	}
	if (*upload_size) {
		bool ends = take_body(v, upload, *upload_size);

		*upload_size = 0;
		return ends ? MHD_YES : MHD_NO;
	}
	if (!v->asked) {
		web_in_handler(v, true);
		ask(v);
		web_in_handler(v, false);
	}
	if (v->response)
		return give(v);
	if (v->request.web->threads)
		return MHD_NO;
	web_suspend(v);
	return MHD_YES;
}

void web_on_completed(void *arg, struct MHD_Connection *connection, void **visit,
		      enum MHD_RequestTerminationCode how)
{
	struct web *web = arg;
	struct visit *v = *visit;

	(void)connection;
	(void)how;
	if (!v)
		return;
	if (web->threads)
		current = NULL;
	else if (v->request.web)
		HASH_DEL(web->visits, v);
	web->busy -= v->asked;
	free(v->target);
	free(v->cookies);
	web_follower_free(&v->follower);
	free(v->body);
	free(v);
	*visit = NULL;
}

static enum MHD_Result join_cookie(void *arg, enum MHD_ValueKind kind, const char *name,
				   const char *value)
{
	char **all = arg, *before = *all;

	(void)kind;
	if (strcasecmp(name, MHD_HTTP_HEADER_COOKIE) != 0 || !value)
		return MHD_YES;
	if (asprintf(all, "%s%s%s", before ? before : "", before ? "; " : "", value) < 0)
		abort();
	free(before);
	return MHD_YES;
}

const char *web_header(const struct web_request *request, const char *name)
{
	struct visit *v = web_visit(request->web, request->id);

	if (v && !v->cookies && !strcasecmp(name, "Cookie"))
		MHD_get_connection_values(v->connection, MHD_HEADER_KIND, join_cookie, &v->cookies);
	if (v && !strcasecmp(name, "Cookie"))
		return v->cookies;
	return v ? MHD_lookup_connection_value(v->connection, MHD_HEADER_KIND, name) : NULL;
}

uint32_t web_client(const struct web_request *request)
{
	const struct visit *v = web_visit(request->web, request->id);
	const union MHD_ConnectionInfo *info =
		v ? MHD_get_connection_info(v->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS)
		  : NULL;
	struct sockaddr_in client = { 0 };

	if (info && info->client_addr && info->client_addr->sa_family == AF_INET)
		memcpy(&client, info->client_addr, sizeof(client));
	return ntohl(client.sin_addr.s_addr);
}

/* ---- time ------------------------------------------------------------------------------- */

/* Ends what waits too long, and has followers prove that they are there. */
static void sweep(struct web *web, int64_t now)
{
	struct visit *v, *next;

	web->swept_ns = now;
	HASH_ITER (hh, web->visits, v, next) {
		if (*v->follower.channel && now - v->since_ns > NUDGE_NS) {
			v->since_ns = now;
			web_follower_nudge(v);
		} else if (v->asked && !v->answered && now - v->since_ns > WEB_ANSWER_NS) {
			v->refused = MHD_HTTP_GATEWAY_TIMEOUT;
			refuse(v);
		}
	}
}

static unsigned connections(const struct web *web)
{
	return MHD_get_daemon_info(web->daemon, MHD_DAEMON_INFO_CURRENT_CONNECTIONS)
		->num_connections;
}

/* full: at its limit the library stops listening, and begins again only when it is run once more. */
static void set_timer(struct web *web, bool full)
{
	struct itimerspec t = { 0 };
	MHD_UNSIGNED_LONG_LONG ms;
	int64_t ns = web->visits || full ? SWEEP_NS : 0;

	if (MHD_get_timeout(web->daemon, &ms) == MHD_YES && (!ns || (int64_t)ms * 1000000 < ns))
		ns = (ms ? (int64_t)ms : 1) * 1000000;
	t.it_value.tv_sec = ns / 1000000000;
	t.it_value.tv_nsec = ns % 1000000000;
	timerfd_settime(web->timer, 0, &t, NULL);
}

int web_fd(const struct web *web)
{
	return web->epoll;
}

void web_dispatch(struct web *web)
{
	int64_t now = web_now_ns();
	bool full;

	if (now - web->swept_ns >= SWEEP_NS)
		sweep(web, now);
	full = connections(web) >= web->clients_max;
	MHD_run(web->daemon);
	set_timer(web, full); /* setting it also takes back that it was due */
}

/* ---- life ------------------------------------------------------------------------------- */

static int watch(struct web *web, int fd)
{
	struct epoll_event e = { .events = EPOLLIN };

	return epoll_ctl(web->epoll, EPOLL_CTL_ADD, fd, &e);
}

static int start(struct web *web, const struct web_options *o, struct sim_error *err)
{
	const union MHD_DaemonInfo *info;

	if (web_listen(web, o, err) < 0)
		return -1;
	if (web->threads)
		return 0;
	info = MHD_get_daemon_info(web->daemon, MHD_DAEMON_INFO_EPOLL_FD);
	web->epoll = epoll_create1(EPOLL_CLOEXEC);
	web->timer = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
	if (!info || web->epoll < 0 || web->timer < 0 || watch(web, info->epoll_fd) < 0 ||
	    watch(web, web->timer) < 0)
		return sim_fail(err, SIM_UNKNOWN, "%s: %s", web->address, strerror(errno));
	return 0;
}

int web_new(struct web **web, const struct web_options *o, struct sim_error *err)
{
	struct web *w = calloc(1, sizeof(*w));
	unsigned char token[(WEB_TOKEN_SIZE - 1) / 2];

	if (!w || sodium_init() < 0)
		abort();
	w->routes = o->routes;
	w->arg = o->arg;
	w->threads = o->threads;
	w->body_max = o->body_max ? o->body_max : BODY_DEFAULT;
	w->clients_max = o->clients_max ? o->clients_max : WEB_CLIENTS_MAX;
	w->epoll = w->timer = -1;
	randombytes_buf(token, sizeof(token));
	sodium_bin2hex(w->token, sizeof(w->token), token, sizeof(token));
	if (o->token && strlen(o->token) == WEB_TOKEN_SIZE - 1)
		memcpy(w->token, o->token, sizeof(w->token));
	*web = w;
	if (start(w, o, err) == 0)
		return 0;
	web_destroy(web);
	return -1;
}

void web_destroy(struct web **web)
{
	struct web *w = *web;
	struct visit *v, *next;

	if (!w)
		return;
	w->ending = true;
	HASH_ITER (hh, w->visits, v, next)
		web_resume(v); /* the library wants none asleep */
	/* A request may itself have ordered the shutdown. */
	for (int ms = 0; w->threads && w->busy && ms < DRAIN_MS; ms++)
		poll(NULL, 0, 1);
	if (w->daemon)
		MHD_stop_daemon(w->daemon);
	if (*w->socket)
		unlink(w->socket);
	if (w->timer >= 0)
		close(w->timer);
	if (w->epoll >= 0)
		close(w->epoll);
	free(w->certificate);
	free(w->key);
	free(w);
	*web = NULL;
}

const char *web_address(const struct web *web)
{
	return web->address;
}

const char *web_token(const struct web *web)
{
	return web->token;
}

const char *web_certificate(const struct web *web)
{
	return web->certificate;
}

const char *web_key(const struct web *web)
{
	return web->key;
}

/* ---- a loop for those that have none ------------------------------------------------------ */

static void ends(sigset_t *set)
{
	sigemptyset(set);
	sigaddset(set, SIGINT);
	sigaddset(set, SIGTERM);
}

void web_hold_signals(void)
{
	sigset_t set;

	ends(&set);
	sigprocmask(SIG_BLOCK, &set, NULL);
}

void web_serve(struct web *web)
{
	sigset_t set;
	struct pollfd fds[2] = { { .fd = web->epoll, .events = POLLIN }, { .events = POLLIN } };

	ends(&set);
	fds[1].fd = signalfd(-1, &set, SFD_CLOEXEC);
	while (fds[1].fd >= 0 && !fds[1].revents) {
		if (poll(fds, 2, -1) < 0 && errno != EINTR)
			break;
		web_dispatch(web);
	}
	close(fds[1].fd);
}
