/* Opens a server's socket and starts libmicrohttpd on it. */
#include "sim/web/web_private.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/un.h>
#include <unistd.h>

#include "common/base/checked.h"

#define IDLE_S	    10
#define HEADERS_MAX 32768 /* half of it is for what comes in */
/* Scripts keep their connections between requests, and a thread waits at little cost. */
#define THREADS_IDLE_S 60

int web_open_socket(const void *address, unsigned size)
{
	const int family = ((const struct sockaddr *)address)->sa_family, on = 1;
	int fd = socket(family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), error;

	if (fd < 0)
		return -1;
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
	if (bind(fd, address, size) == 0 && listen(fd, SOMAXCONN) == 0)
		return fd;
	error = errno;
	close(fd);
	errno = error;
	return -1;
}

static int open_local(struct web *web, const char *path, struct sim_error *err)
{
	struct sockaddr_un here = { .sun_family = AF_UNIX };
	int fd;

	if (strlen(path) >= sizeof(here.sun_path))
		return sim_fail(err, SIM_USAGE, "%s: the name is too long for a socket", path);
	snprintf(here.sun_path, sizeof(here.sun_path), "%s", path);
	unlink(path); /* left by a server that was killed */
	fd = web_open_socket(&here, sizeof(here));
	if (fd < 0)
		return sim_fail(err, SIM_USAGE, "cannot listen on %s: %s", path, strerror(errno));
	snprintf(web->socket, sizeof(web->socket), "%s", path);
	return fd;
}

/* Fills in the port if it is 0. */
static int open_port(struct web *web, struct sockaddr_in *here, struct sim_error *err)
{
	int fd = web_open_socket(here, sizeof(*here));
	socklen_t size = sizeof(*here);

	if (fd < 0)
		return sim_fail(
			err, SIM_USAGE, "cannot listen on %s:%u: %s", web->ip,
			ntohs(here->sin_port),
			errno == EADDRNOTAVAIL
				? "not an address of this machine ('ip -brief address' lists them)"
				: strerror(errno));
	getsockname(fd, (struct sockaddr *)here, &size);
	return fd;
}

static struct MHD_Daemon *start_daemon(struct web *web, int fd, const char *tls_min)
{
	char priorities[] = "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2:+VERS-TLS1.1:+VERS-TLS1.0";
	/* With threads, crowd.c enforces the limit, and dropped connections count for a moment. */
	const unsigned mode = web->threads ? MHD_USE_THREAD_PER_CONNECTION | MHD_USE_ITC |
						     MHD_USE_POLL_INTERNAL_THREAD
					   : MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME;
	struct MHD_OptionItem tls[] = { { MHD_OPTION_HTTPS_MEM_KEY, 0, web->key },
					{ MHD_OPTION_HTTPS_MEM_CERT, 0, web->certificate },
					{ MHD_OPTION_HTTPS_PRIORITIES, 0, priorities },
					{ MHD_OPTION_END, 0, NULL } };

	strstr(priorities, tls_min)[strlen(tls_min)] = '\0';
	return MHD_start_daemon(
		mode | (web->key ? (unsigned)MHD_USE_TLS : 0u), 0, NULL, NULL, web_on_request, web,
		MHD_OPTION_LISTEN_SOCKET, fd, MHD_OPTION_URI_LOG_CALLBACK, web_on_target, web,
		MHD_OPTION_NOTIFY_CONNECTION, web_on_connection, web, MHD_OPTION_NOTIFY_COMPLETED,
		web_on_completed, web, MHD_OPTION_CONNECTION_LIMIT,
		(unsigned)(web->threads ? 2 * WEB_THREADS_MAX : web->clients_max),
		MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)(web->threads ? THREADS_IDLE_S : IDLE_S),
		MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)HEADERS_MAX, MHD_OPTION_ARRAY,
		web->key ? tls : tls + 3, MHD_OPTION_END);
}

static int take_certificate(struct web *web, const struct web_options *o, struct sim_error *err)
{
	if (!o->certificate)
		return web_certificate_make(web, o->authority, err);
	web->certificate = checked_strdup(o->certificate);
	web->key = checked_strdup(o->key);
	return 0;
}

int web_listen(struct web *web, const struct web_options *o, struct sim_error *err)
{
	struct sockaddr_in here = { .sin_family = AF_INET, .sin_port = htons(o->port) };
	bool https;
	int fd;

	snprintf(web->ip, sizeof(web->ip), "%s", o->address ? o->address : "127.0.0.1");
	snprintf(web->name, sizeof(web->name), "%s", o->name ? o->name : "");
	web->published = o->published;
	if (inet_pton(AF_INET, o->address ? o->address : web->ip, &here.sin_addr) != 1 ||
	    (here.sin_addr.s_addr && !ip_is_unicast(ntohl(here.sin_addr.s_addr))))
		return sim_fail(err, SIM_USAGE,
				"cannot listen on '%.60s': give an IPv4 address of this machine "
				"without a port, or 0.0.0.0 for all",
				o->address);
	if (!here.sin_addr.s_addr && !o->name)
		gethostname(web->name, sizeof(web->name) - 1);
	if (!o->published && !public_addresses_allow(o->listen, ntohl(here.sin_addr.s_addr)))
		return sim_fail(err, SIM_USAGE, "%s is not a loopback address (127.0.0.0/8)",
				web->ip);
	https = o->https || (!o->plain && !ip_is_loopback(ntohl(here.sin_addr.s_addr)));
	if (https && !o->socket && take_certificate(web, o, err) < 0)
		return -1;
	fd = o->socket ? open_local(web, o->socket, err) : open_port(web, &here, err);
	if (fd < 0)
		return -1;
	snprintf(web->address, sizeof(web->address), "http%s://%s:%u", https ? "s" : "",
		 here.sin_addr.s_addr ? web->ip : web->name, ntohs(here.sin_port));
	web->daemon = start_daemon(web, fd, o->tls_min ? o->tls_min : "1.0");
	if (!web->daemon)
		return sim_fail(err, SIM_UNKNOWN, "%s: the HTTP server failed to start",
				web->address);
	return 0;
}
