/* The program management: a node's HTTPS server on port 8443, its SSH server on port 8022, and the
 * login API on port 8080.
 *
 * Its main thread is a minimal SDL program, so that the harness starts, kills and freezes
 * it like any other. Requests are served by other threads. */
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "common/base/shell_text.h"
#include "sdl/database.h"
#include "sdl/real.h"
#include "sim/apps/webdialer/server.h"
#include "sim/host/management.h"
#include "sim/manage/http.h"
#include "sim/manage/login_api.h"
#include "sim/manage/services.h"
#include "sim/manage/ssh/server.h"
#include "sim/verb/control.h"

#define PLAIN_PORT 8080

struct program {
	struct sdl_real_options options;
	struct manage *manage;
	struct web *web, *plain;
	struct sshd *ssh;
	pthread_t opener; /* of plain and ssh */
	bool has_opener, warned, warned_of_ssh;
	struct public_address here;
	char ip[SDL_ADDRESS_SIZE], address[40], database[256], keys[256], webdialer[256];
	pthread_mutex_t asking; /* one request to the supervisor at a time */
	int closing;		/* becomes readable at shutdown */
};

/* The supervisor may be waiting for this program to exit, so a shutdown cancels the request. */
static char *ask(void *arg, const char *line)
{
	struct program *p = arg;
	struct sim_error err;
	char *answer = NULL;
	int fd;

	pthread_mutex_lock(&p->asking);
	fd = sim_control_connect(p->options.run_dir, &err);
	if (fd >= 0) {
		answer = sim_control_exchange(fd, line, p->closing);
		close(fd);
	}
	pthread_mutex_unlock(&p->asking);
	return answer;
}

static int64_t now(void *arg)
{
	(void)arg;
	return sdl_real_now();
}

static void on_service(void *arg, const struct web_request *request)
{
	manage_serve(((struct program *)arg)->manage, request);
}

static void on_webdialer(void *arg, const struct web_request *request)
{
	const struct program *p = arg;
	const char *node = p->options.config.name;
	int error = web_relay(request, p->webdialer);

	if (error == ENOENT)
		web_say(request, 404,
			"WebDialer is not running on this node; 'rehome activate %s webdialer' "
			"activates it.\n",
			SHELL_ARGUMENTS(node));
	else if (error)
		web_say(request, error == ETIMEDOUT ? 504 : 503,
			"WebDialer does not respond; 'rehome status' shows its state.\n");
}

static void on_root(void *arg, const struct web_request *request)
{
	const struct program *p = arg;
	const char *to = access(p->webdialer, F_OK) == 0 ? "/webdialer/" : "/ccmadmin/";

	web_answer(request->web, request->id,
		   &(struct web_answer){ .status = 302, .headers = { { "Location", to } } });
}

static const struct web_route routes[] = {
	{ "GET", "/", .handler = on_root },
	/* WebDialer checks the Origin of what is relayed to it. */
	{ "*", "/webdialer*", .handler = on_webdialer, .access = WEB_ANY_ORIGIN },
	{ "GET", "/*", .handler = on_service, .access = WEB_OPEN },
	{ "POST", "/ccmadmin*", .handler = on_service, .access = WEB_OPEN, .body = WEB_FORM },
	{ "POST", LOGIN_API_PATH, .handler = on_service, .access = WEB_OPEN, .body = WEB_FORM },
	{ "POST", "/*", .handler = on_service, .access = WEB_OPEN, .body = WEB_XML },
	{ 0 },
};

static const struct web_route plain_routes[] = {
	{ "*", LOGIN_API_PATH, .handler = on_service, .access = WEB_OPEN, .body = WEB_FORM },
	{ 0 },
};

/* Other programs often use this port, so it stays closed until the cluster has a device profile, and
 * a conflict is not fatal. In a container, the console takes its port after the cluster has started. */
static void open_plain(struct program *p)
{
	const struct sdl_real_options *o = &p->options;
	const char *console = getenv("REHOME_CONSOLE_PORT");
	const struct web_options server = { .address = p->ip,
					    .port = public_address_of(&o->params.listen, o->cluster,
								      o->config.node, PLAIN_PORT)
							    .port,
					    .listen = &o->params.listen,
					    .plain = true,
					    .routes = plain_routes,
					    .arg = p,
					    .body_max = LOGIN_API_BODY_MAX,
					    .name = o->config.name,
					    .threads = true };
	struct sim_error err;

	if (p->plain || (console && strtol(console, NULL, 10) == server.port) ||
	    !manage_has_profiles(p->manage) || web_new(&p->plain, &server, &err) == 0 || p->warned)
		return;
	p->warned = true;
	fprintf(stderr, "%s: %s; the login API needs HTTPS until that port is free\n",
		o->config.name, err.text);
}

/* A conflict is not fatal either: most users of the management service do not need SSH. */
static void open_ssh(struct program *p)
{
	const struct sdl_real_options *o = &p->options;
	const struct sshd_options server = {
		.manage = p->manage,
		.dir = o->run_dir,
		.name = o->config.name,
		.node = o->config.node,
		.address = public_address_of(&o->params.listen, o->cluster, o->config.node,
					     PUBLIC_PORT_SSH),
	};
	struct sim_error err;

	if (p->ssh || (p->ssh = sshd_new(&server, &err)) || p->warned_of_ssh)
		return;
	p->warned_of_ssh = true;
	fprintf(stderr, "%s: SSH is not available: %s; trying again every second\n", o->config.name,
		err.text);
}

static void *open_later(void *arg)
{
	struct program *p = arg;

	while ((!p->plain || !p->ssh) &&
	       poll(&(struct pollfd){ .fd = p->closing, .events = POLLIN }, 1, 1000) <= 0) {
		open_plain(p);
		open_ssh(p);
	}
	return NULL;
}

static int open_server(void *arg, struct sdl_real *real)
{
	struct program *p = arg;
	const struct sdl_real_options *o = &p->options;
	const struct manage_options services = { .services = manage_services,
						 .node = o->config.node,
						 .cluster = o->cluster,
						 .address = p->address,
						 .database = p->database,
						 .dir = o->run_dir,
						 .keys = p->keys,
						 .speed = o->speed,
						 .exposed = o->params.listen.n > 0,
						 .ask = ask,
						 .now = now,
						 .arg = p };
	const struct web_options server = { .address = p->ip,
					    .port = p->here.port,
					    .listen = &o->params.listen,
					    .routes = routes,
					    .arg = p,
					    .body_max = MANAGE_BODY_MAX,
					    .https = true,
					    .tls_min =
						    param_text(&o->params, PARAM_TLS_MIN_VERSION),
					    .authority = o->run_dir,
					    .name = o->config.name,
					    .threads = true };
	struct sim_error err;

	(void)real;
	p->manage = manage_new(&services, &err);
	if (!p->manage || web_new(&p->web, &server, &err) < 0) {
		fprintf(stderr, "%s: %s%s\n", o->config.name, err.text,
			p->manage && err.status == SIM_USAGE
				? "; find the program that uses the port with `ss -lntp`"
				: "");
		exit(SDL_EXIT_USAGE);
	}
	open_plain(p);
	open_ssh(p);
	p->has_opener = pthread_create(&p->opener, NULL, open_later, p) == 0;
	return -1;
}

static void on_damage(void *arg, unsigned how)
{
	manage_damage(((struct program *)arg)->manage, how);
}

int main(int argc, char **argv)
{
	static struct program p = { .asking = PTHREAD_MUTEX_INITIALIZER };
	const struct argp about = {
		.doc = "The management service of a node: AXL, RisPort70, PerfMon, "
		       "ControlCenter, log collection, SSH, the login API and the administration "
		       "pages."
	};
	struct sdl_real_options *o = &p.options;
	int status;

	sdl_real_options_init(o, SDL_APP_MANAGEMENT, "ccm");
	o->of_node = true;
	o->listen = false;
	sdl_real_parse(o, argc, argv, &about, NULL);
	if (!o->run_dir) {
		fprintf(stderr, "%s: --run is required; see --help\n", argv[0]);
		return SDL_EXIT_USAGE;
	}
	p.closing = eventfd(0, EFD_CLOEXEC);
	p.here =
		public_address_of(&o->params.listen, o->cluster, o->config.node, PUBLIC_PORT_HTTPS);
	sdl_address_text((struct sdl_address){ p.here.ip, 0 }, p.ip);
	snprintf(p.address, sizeof(p.address), "https://%s:%d", p.ip, p.here.port);
	snprintf(p.database, sizeof(p.database), "%s/" SDL_DATABASE_FILE, o->run_dir);
	snprintf(p.keys, sizeof(p.keys), "%s/keys", o->run_dir);
	snprintf(p.webdialer, sizeof(p.webdialer), WD_SOCKET, o->run_dir, o->config.node);
	management_program(&o->config);
	o->beside_open = open_server;
	o->beside_damage = on_damage;
	o->beside_arg = &p;
	status = sdl_real_run(o);
	eventfd_write(p.closing, 1);
	if (p.has_opener)
		pthread_join(p.opener, NULL);
	sshd_destroy(&p.ssh);
	web_destroy(&p.plain);
	web_destroy(&p.web);
	manage_destroy(&p.manage);
	return status;
}
