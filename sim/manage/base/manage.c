/* Routes a request to its service, and builds the response. */
#include "sim/manage/base/private.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"
#include "sim/web/envelope.h"

#define WINDOW_NS INT64_C(58000000000) /* clients that pace themselves expect a slower server */

struct manage *manage_new(const struct manage_options *options, struct sim_error *err)
{
	struct manage *m = checked_calloc(1, sizeof(*m));
	struct manage_connection *first;
	struct db_error e = { 0 };

	m->options = *options;
	m->options.speed = options->speed > 0 ? options->speed : 1;
	m->access = manage_access_new();
	pthread_mutex_init(&m->lock, NULL);
	pthread_cond_init(&m->returned, NULL);
	json_object_seed(0); /* before there are threads */
	for (size_t i = 0; options->services[i]; i++) {
		assert(i < MANAGE_SERVICES_MAX);
		if (options->services[i]->open)
			m->states[i] = options->services[i]->open();
	}
	first = manage_connection_take(m, &e);
	if (first) {
		manage_connection_return(m, first);
	} else {
		sim_fail_db(err, NULL, &e);
		manage_destroy(&m);
	}
	return m;
}

void manage_destroy(struct manage **manage)
{
	struct manage *m = *manage;

	if (!m)
		return;
	for (size_t i = 0; m->options.services[i]; i++)
		if (m->options.services[i]->close)
			m->options.services[i]->close(m->states[i]);
	manage_connections_close(m);
	manage_access_free(m->access);
	for (size_t i = 0; i < PARAM_IDS; i++)
		free(m->windows[i].times);
	pthread_cond_destroy(&m->returned);
	pthread_mutex_destroy(&m->lock);
	free(m);
	*manage = NULL;
}

void manage_damage(struct manage *manage, unsigned how)
{
	atomic_store(&manage->damage, how);
}

bool manage_has_profiles(struct manage *manage)
{
	struct db_error ignored;
	struct manage_connection *c = manage_connection_take(manage, &ignored);
	char found[2] = "";

	if (!c)
		return false;
	admin_look(&c->admin, "SELECT 1 FROM device WHERE tkclass = 254", 0, NULL, found,
		   sizeof(found), &ignored);
	manage_connection_return(manage, c);
	return *found;
}

int64_t manage_clock(const struct manage *manage)
{
	return manage->options.now(manage->options.arg);
}

int64_t manage_now(const struct manage_call *call)
{
	return manage_clock(call->manage);
}

/* ---- the response ---- */

/* A memory stream ends at its position when it is closed. */
void manage_restart(struct manage_call *call)
{
	rewind(call->out);
}

void manage_header(struct manage_call *call, const char *name, const char *value)
{
	size_t i = 0;

	while (call->reply->headers[i].name && strcmp(call->reply->headers[i].name, name) != 0) {
		i++;
		assert(i < MANAGE_HEADERS_MAX);
	}
	free(call->reply->headers[i].value);
	call->reply->headers[i].name = name;
	call->reply->headers[i].value = checked_strdup(value);
}

void manage_refuse(struct manage_call *call, unsigned status, const char *format, ...)
{
	char text[1000];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	manage_restart(call);
	call->reply->status = status;
	call->reply->type = MANAGE_HTML;
	fprintf(call->out,
		"<!DOCTYPE html>\n<html lang=\"en\"><head><title>HTTP Status %u</title></head>\n"
		"<body><h1>HTTP Status %u</h1>\n<p>",
		status, status);
	xml_text(call->out, text);
	fputs("</p></body></html>\n", call->out);
}

void manage_reply_free(struct manage_reply *reply)
{
	free(reply->body);
	for (size_t i = 0; i < MANAGE_HEADERS_MAX; i++)
		free(reply->headers[i].value);
	*reply = (struct manage_reply){ 0 };
}

/* ---- rates ---- */

static void remember(struct manage_window *w, int64_t now)
{
	if (w->first + w->n == w->room) {
		if (w->n)
			memmove(w->times, w->times + w->first, w->n * sizeof(*w->times));
		w->first = 0;
		w->room = 2 * w->n + 16;
		w->times = checked_pointer(reallocarray(w->times, w->room, sizeof(*w->times)));
	}
	w->times[w->first + w->n++] = now;
}

bool manage_within_rate(struct manage_call *call, enum param_id limit)
{
	struct manage *m = call->manage;
	struct manage_window *w = &m->windows[limit];
	int64_t now;
	bool within;

	pthread_mutex_lock(&m->lock);
	now = manage_now(call);
	while (w->n && now - w->times[w->first] >= WINDOW_NS / m->options.speed) {
		w->first++;
		w->n--;
	}
	within = (int64_t)w->n < param_value(call->params, limit);
	if (within)
		remember(w, now);
	pthread_mutex_unlock(&m->lock);
	return within;
}

/* ---- routing ---- */

static bool is_below(const char *path, const char *root)
{
	size_t n = strlen(root);

	n -= n && root[n - 1] == '/';
	return !strncmp(path, root, n) && (!path[n] || path[n] == '/');
}

static bool take_connection(struct manage_call *call, struct db_error *err)
{
	call->connection = manage_connection_take(call->manage, err);
	if (!call->connection)
		return false;
	call->db = call->connection->db;
	call->admin = &call->connection->admin;
	call->params = &call->connection->params;
	return true;
}

int manage_run(struct manage *manage, const struct manage_credentials *credentials,
	       int (*run)(struct manage_call *call, void *arg, struct sim_error *err), void *arg,
	       struct sim_error *err)
{
	struct manage_call call = { .manage = manage,
				    .options = &manage->options,
				    .request = &(struct manage_request){ .ip = credentials->ip },
				    .reply = &(struct manage_reply){ 0 } };
	struct db_error e = { 0 };
	const char *why;
	int result;

	if (!take_connection(&call, &e))
		return sim_fail(err, SIM_UNKNOWN, "%s", e.text);
	why = manage_identify(&call, credentials->user, credentials->password, &e);
	result = why ? sim_fail(err, e.code ? SIM_UNKNOWN : SIM_FAILED, "%s", why)
		     : run(&call, arg, err);
	manage_connection_return(manage, call.connection);
	return result;
}

static void serve(struct manage_call *call, const struct manage_service *service)
{
	struct db_error e = { 0 };

	/* A WSDL is public: clients load it before they have been given credentials. */
	if (service->wsdl && !strcmp(call->request->method, "GET")) {
		envelope_wsdl(call->out, service->wsdl, call->options->address);
		return;
	}
	if (!take_connection(call, &e)) {
		manage_refuse(call, 503, "%s", e.text);
		return;
	}
	sql_spares_use(&call->connection->spares);
	if (manage_authenticate(call, service->rights != 0) &&
	    (!service->rights || manage_require(call, service->rights)))
		service->handle(call);
	sql_spares_use(NULL);
	manage_connection_return(call->manage, call->connection);
}

void manage_handle(struct manage *manage, const struct manage_request *request,
		   struct manage_reply *reply)
{
	const struct manage_service *const *services = manage->options.services;
	struct manage_call call = {
		.manage = manage, .options = &manage->options, .request = request, .reply = reply
	};
	size_t i = 0;

	*reply = (struct manage_reply){ .status = 200, .type = ENVELOPE_TYPE };
	call.out = checked_memstream(&reply->body, &reply->body_n);
	__fsetlocking(call.out, FSETLOCKING_BYCALLER);
	while (services[i] && !is_below(request->path, services[i]->path))
		i++;
	if (services[i]) {
		call.state = manage->states[i];
		serve(&call, services[i]);
	} else {
		manage_refuse(&call, 404, "There is no service at %.200s.", request->path);
	}
	if (fclose(call.out) != 0)
		abort();
	reply->body[reply->body_n] = '\0';
}
