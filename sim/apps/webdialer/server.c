/*
 * The HTTPS server of webdialer, at its node's port 8443: the page for people, and the SOAP service for
 * programs. Both only say what is wanted; the answer comes from the application, as for a verb.
 */
#include "sim/apps/webdialer/server.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/checked.h"
#include "common/sip/default_password.h"
#include "sim/apps/framework/frame.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/web/envelope.h"
#include "sim/web/web.h"
#include "sim/apps/webdialer/dial_form.h"
#include "sim/apps/webdialer/directory.h"
#include "sim/web/session.h"
#include "sim/apps/webdialer/soap.h"
#include "sim/apps/webdialer/webdialer.h"

#define SERVICE		"/webdialer/services/WebdialerSoapService*" /* some clients add its version */
#define KEY_SHARED_PORT 0x500
#define BODY_MAX	16384
#define TEXT_MAX	200 /* longer than any name; what does not fit is refused later */

static const char page[] =
#include "page/apps/webdialer/webdialer.html.inc"
	;
static const char style[] =
#include "report.css.inc"
#include "page/apps/webdialer/webdialer.css.inc"
	;
static const char script[] =
#include "page/apps/webdialer/webdialer.js.inc"
	;

/* A browser or a program that waits for its answer. */
struct waiting {
	uint32_t number; /* AppCommand.desk */
	uint64_t request;
	enum { BY_PAGE, BY_LOGIN, BY_SOAP, BY_FORM } from;
	enum soap_operation operation; /* by SOAP */
	enum soap_dialect dialect;
	UT_hash_handle hh;
};

struct server {
	struct web *web;
	struct sdl_real *real;
	struct sessions *sessions;
	bool exposed;		 /* the cluster runs with --listen */
	struct waiting *waiting; /* by number */
	uint32_t last_number;
};

/* ---- answers ----------------------------------------------------------------------------- */

static void answer_json(struct server *s, uint64_t request, json_t *body, const char *cookie)
{
	char *text = json_dumps(body, JSON_COMPACT);
	struct web_answer a = { .type = "application/json", .text = text };

	if (!text)
		abort();
	if (cookie) {
		a.headers[0].name = "Set-Cookie";
		a.headers[0].value = cookie;
	}
	web_answer(s->web, request, &a);
	free(text);
	json_decref(body);
}

static json_t *phones_of(const WebdialerAnswer *m)
{
	json_t *phones = json_array();

	for (size_t i = 0; i < m->n_phones; i++) {
		const WebdialerPhone *p = m->phones[i];
		json_t *lines = json_array();

		for (size_t k = 0; k < p->n_lines; k++)
			json_array_append_new(lines, json_string(p->lines[k]));
		json_array_append_new(phones,
				      json_pack("{s:s,s:o,s:s,s:o}", "name", p->name, "description",
						sim_json_text(p->description), "model", p->model,
						"lines", lines));
	}
	return phones;
}

/* text is freed. */
static void answer_xml(struct server *s, uint64_t request, char *text, bool fault)
{
	web_answer(s->web, request,
		   &(struct web_answer){
			   .status = fault ? 500 : 200, .type = ENVELOPE_TYPE, .text = text });
	free(text);
}

#define HTML "text/html; charset=utf-8"

/* text is freed. */
static void answer_html(struct server *s, uint64_t request, char *text)
{
	web_answer(s->web, request, &(struct web_answer){ .type = HTML, .text = text });
	free(text);
}

static void answer_page(struct server *s, const struct waiting *w, const WebdialerAnswer *m)
{
	bool logs_in = w->from == BY_LOGIN && m->code == WD_SUCCESS;
	char cookie[SESSION_COOKIE];
	json_t *body = json_pack("{s:i,s:s}", "code", (int)m->code, "text", m->text);

	if (m->code == WD_SUCCESS && !strcmp(m->verb, "profile")) {
		json_object_set_new(body, "user", json_string(m->user));
		json_object_set_new(body, "phones", phones_of(m));
	}
	if (logs_in)
		web_session_begin(s->sessions, m->user, sdl_real_now(), cookie);
	answer_json(s, w->request, body, logs_in ? cookie : NULL);
}

static void on_answer(void *desk, const WebdialerAnswer *m)
{
	struct server *s = desk;
	struct waiting *w;
	bool fault = false;

	HASH_FIND_INT(s->waiting, &m->desk, w);
	if (!w)
		return;
	if (w->from == BY_SOAP) {
		char *text = soap_answer(w->dialect, w->operation, m, &fault);

		answer_xml(s, w->request, text, fault);
	} else if (w->from == BY_FORM) {
		answer_html(s, w->request, dial_form_result(m));
	} else {
		answer_page(s, w, m);
	}
	HASH_DEL(s->waiting, w);
	free(w);
}

/* ---- what the page wants ------------------------------------------------------------------- */

static struct waiting *pass_on(struct server *s, const struct web_request *request, AppCommand *m)
{
	struct waiting *w = checked_calloc(1, sizeof(*w));

	w->number = ++s->last_number;
	w->request = request->id;
	HASH_ADD_INT(s->waiting, number, w);
	m->has_desk = true;
	m->desk = w->number;
	sim_app_do(s->real, m);
	return w;
}

/* A field of the body; "" = it is not there. */
static void read_text(const json_t *body, const char *name, char to[TEXT_MAX])
{
	const char *text = json_string_value(json_object_get(body, name));

	snprintf(to, TEXT_MAX, "%s", text ? text : "");
}

static json_t *read_body(const struct web_request *request)
{
	json_t *body = sim_json_parse(request->body, request->body_n, JSON_REJECT_DUPLICATES, NULL);

	if (!json_is_object(body)) {
		json_decref(body);
		web_say(request, 400, "The request must be a JSON object.");
		return NULL;
	}
	return body;
}

static bool is_refused(const struct server *s, const char *user, const char *password)
{
	return s->exposed && password_is_default(user, password);
}

/* A password that is too long or refused becomes the empty one, which is never right. */
static char *screened(const struct server *s, const char *user, char *password)
{
	if (strlen(password) > WD_PASSWORD_MAX || is_refused(s, user, password))
		*password = '\0';
	return password;
}

static void on_login(void *arg, const struct web_request *request)
{
	AppCommand m = APP_COMMAND__INIT;
	char user[TEXT_MAX], password[TEXT_MAX];
	json_t *body = read_body(request);

	if (!body)
		return;
	read_text(body, "user", user);
	read_text(body, "password", password);
	json_decref(body);
	if (is_refused(arg, user, password)) {
		web_say(request, 403, DEFAULT_PASSWORD_REFUSED " " DEFAULT_PASSWORD_REMEDY);
		return;
	}
	m.verb = (char *)(uintptr_t) "profile";
	m.user = user;
	m.password = screened(arg, user, password);
	pass_on(arg, request, &m)->from = BY_LOGIN;
	explicit_bzero(password, sizeof(password));
}

static void on_logout(void *arg, const struct web_request *request)
{
	struct server *s = arg;
	char cookie[SESSION_COOKIE];

	web_session_end(s->sessions, web_header(request, "Cookie"), cookie);
	answer_json(s, request->id, json_pack("{s:i}", "code", 0), cookie);
}

/* For who is logged in; others are told to. */
static void act(struct server *s, const struct web_request *request, const char *verb)
{
	const char *user =
		web_session_user(s->sessions, web_header(request, "Cookie"), sdl_real_now());
	char destination[TEXT_MAX], device[TEXT_MAX], dn[TEXT_MAX];
	AppCommand m = APP_COMMAND__INIT;
	json_t *body = read_body(request);

	if (!body)
		return;
	sim_json_token(body, "destination");
	sim_json_token(body, "device");
	sim_json_token(body, "dn");
	read_text(body, "destination", destination);
	read_text(body, "device", device);
	read_text(body, "dn", dn);
	json_decref(body);
	if (!user) {
		answer_json(s, request->id,
			    json_pack("{s:i,s:s,s:b}", "code", WD_AUTHENTICATION, "text",
				      "Please log in.", "login", 1),
			    NULL);
		return;
	}
	m.verb = (char *)(uintptr_t)verb;
	m.user = (char *)(uintptr_t)user;
	m.destination = destination;
	m.device = device;
	m.dn = dn;
	pass_on(s, request, &m);
}

static void on_me(void *arg, const struct web_request *request)
{
	act(arg, request, "profile");
}

static void on_call(void *arg, const struct web_request *request)
{
	act(arg, request, "make_call");
}

static void on_end(void *arg, const struct web_request *request)
{
	act(arg, request, "end_call");
}

static void on_root(void *arg, const struct web_request *request)
{
	struct server *s = arg;

	web_answer(s->web, request->id,
		   &(struct web_answer){ .status = 302,
					 .headers = { { "Location", "/webdialer/" } } });
}

/* ---- what programs want ------------------------------------------------------------------------ */

static struct waiting *pass_call_on(struct server *s, const struct web_request *request,
				    struct soap_call *call)
{
	static const char *const verbs[SOAP_OPERATIONS] = {
		[SOAP_MAKE_CALL] = "make_call", [SOAP_END_CALL] = "end_call"
	};
	AppCommand m = APP_COMMAND__INIT;
	struct waiting *w;

	m.verb = (char *)(uintptr_t)(verbs[call->operation] ? verbs[call->operation] : "profile");
	m.user = call->operation == SOAP_IS_USER ? call->of : call->user;
	m.password =
		call->operation == SOAP_IS_USER ? NULL : screened(s, call->user, call->password);
	m.party = call->of;
	m.destination = call->destination;
	m.device = call->device;
	m.dn = call->line;
	m.partition = call->partition;
	m.has_dn_or_position = m.dn_or_position = true;
	w = pass_on(s, request, &m);
	explicit_bzero(call->password, sizeof(call->password));
	return w;
}

static void on_soap(void *arg, const struct web_request *request)
{
	struct soap_call call;
	struct waiting *w;
	const char *why = soap_read(request->body, request->body_n, &call);

	if (why) {
		answer_xml(arg, request->id, soap_fault(why), true);
		return;
	}
	w = pass_call_on(arg, request, &call);
	w->from = BY_SOAP;
	w->operation = call.operation;
	w->dialect = call.dialect;
}

/* Any site may post this, so it neither uses nor starts a session. Without credentials of its own it
 * only leads to the page, where the user confirms the number. */
static void on_form(void *arg, const struct web_request *request)
{
	struct soap_call call;
	const char *why = dial_form_read(request, &call);

	if (why)
		web_say(request, 400, "%s", why);
	else if (*call.user)
		pass_call_on(arg, request, &call)->from = BY_FORM;
	else
		answer_html(arg, request->id, dial_form_confirmation(page, call.destination));
}

/* With ?wsdl or without. */
static void on_wsdl(void *arg, const struct web_request *request)
{
	struct server *s = arg;
	enum soap_dialect dialect = strstr(request->path, "70") ? SOAP_WD70 : SOAP_LITERAL;

	if (strstr(request->path, "/services/webdialer"))
		dialect = SOAP_DOCUMENT;
	answer_xml(s, request->id, soap_wsdl(dialect, web_address(s->web)), false);
}

static const struct web_route routes[] = {
	{ "GET", "/", .handler = on_root },
	{ "GET", "/webdialer", .handler = on_root },
	{ "GET", "/webdialer/", .text = page, .type = HTML },
	{ "GET", "/webdialer/Webdialer", .text = page, .type = HTML },
	{ "POST", "/webdialer/Webdialer", .handler = on_form, WEB_ANY_ORIGIN, .body = WEB_FORM },
	{ "GET", "/webdialer/WebdialerRedirector", .text = page, .type = HTML },
	{ "POST", "/webdialer/WebdialerRedirector", .handler = on_form, WEB_ANY_ORIGIN,
	  .body = WEB_FORM },
	{ "GET", "/webdialer/webdialer.css", .text = style, .type = "text/css; charset=utf-8" },
	{ "GET", "/webdialer/webdialer.js", .text = script,
	  .type = "text/javascript; charset=utf-8" },
	{ "POST", "/webdialer/login", .handler = on_login, .access = WEB_OPEN },
	{ "POST", "/webdialer/logout", .handler = on_logout, .access = WEB_OPEN },
	{ "POST", "/webdialer/me", .handler = on_me, .access = WEB_OPEN },
	{ "POST", "/webdialer/call", .handler = on_call, .access = WEB_OPEN },
	{ "POST", "/webdialer/end", .handler = on_end, .access = WEB_OPEN },
	{ "GET", "/webdialer/wsdl/wd70.wsdl", .handler = on_wsdl },
	{ "GET", "/webdialer/wsdl/arrays.xsd", .text = soap_arrays_schema, .type = ENVELOPE_TYPE },
	{ "GET", "/webdialer/services/webdialer", .handler = on_wsdl },
	{ "POST", "/webdialer/services/webdialer", .handler = on_soap, WEB_OPEN, .body = WEB_XML },
	{ "GET", SERVICE, .handler = on_wsdl },
	{ "POST", SERVICE, .handler = on_soap, WEB_OPEN, .body = WEB_XML },
	{ 0 }
};

/* ---- life ---------------------------------------------------------------------------------- */

static void close_server(void *desk)
{
	struct server *s = desk;
	struct waiting *w, *next;

	web_destroy(&s->web);
	web_sessions_free(&s->sessions);
	HASH_ITER (hh, s->waiting, w, next) {
		HASH_DEL(s->waiting, w);
		free(w);
	}
	free(s);
}

static bool shares_port;

static error_t parse_option(int key, char *arg, struct argp_state *state)
{
	(void)arg;
	(void)state;
	if (key != KEY_SHARED_PORT)
		return ARGP_ERR_UNKNOWN;
	shares_port = true;
	return 0;
}

static const struct argp options = {
	.options = (const struct argp_option[]){ { "shared-port", KEY_SHARED_PORT, NULL, 0,
						   "Leave port 8443 to the node's management "
						   "service, which forwards requests",
						   0 },
						 { 0 } },
	.parser = parse_option,
};

/* For clients that want to know whom they talk to: NAME.pem in the run's directory. */
static void keep_certificate(const struct server *s, const char *dir, const char *name)
{
	char path[300];
	struct sim_output out;
	struct sim_error ignored;
	char *authority = shares_port ? web_authority(dir, &ignored) : NULL;
	const char *certificate = shares_port ? authority : web_certificate(s->web);

	snprintf(path, sizeof(path), "%s/%s.pem", dir, name);
	if (certificate && sim_output_open(&out, path, SIM_OUTPUT_REPLACE, &ignored) == 0) {
		fputs(certificate, out.file);
		sim_output_commit(&out, &ignored);
	}
	free(authority);
}

static int open_server(struct sim_app *app, struct sdl_real *real)
{
	const struct sdl_config *config = sdl_program_config(sdl_real_program(real));
	struct webdialer *wd = wd_of(app->cti);
	struct server *s = checked_calloc(1, sizeof(*s));
	const struct public_addresses *listen = &config->params->listen;
	const struct public_address here =
		public_address_of(listen, app->cluster, config->node, PUBLIC_PORT_HTTPS);
	char address[SDL_ADDRESS_SIZE], socket[200];
	struct sim_error err;

	sdl_address_text((struct sdl_address){ here.ip, 0 }, address);
	s->exposed = listen->n > 0;
	snprintf(socket, sizeof(socket), WD_SOCKET, sdl_real_run_dir(real), config->node);
	s->real = real;
	s->sessions = web_sessions_new("rehome-webdialer", "/webdialer");
	if (web_new(&s->web,
		    &(struct web_options){
			    .address = address,
			    .port = here.port,
			    .listen = listen,
			    .routes = routes,
			    .arg = s,
			    .body_max = BODY_MAX,
			    .https = true,
			    .tls_min = param_text(config->params, PARAM_TLS_MIN_VERSION),
			    .socket = shares_port ? socket : NULL },
		    &err) < 0) {
		fprintf(stderr, "%s: %s; find the program that uses the port with `ss -lntp`\n",
			config->name, err.text);
		exit(SDL_EXIT_USAGE);
	}
	keep_certificate(s, sdl_real_run_dir(real), config->name);
	wd->desk = s;
	wd->answered = on_answer;
	wd->close = close_server;
	return web_fd(s->web);
}

static void on_ready(struct sim_app *app, struct sdl_real *real)
{
	struct server *s = wd_of(app->cti)->desk;

	(void)real;
	web_dispatch(s->web);
}

const struct sim_app_desk wd_server = { .open = open_server,
					.ready = on_ready,
					.options = &options };
