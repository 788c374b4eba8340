/* Accepts SSH connections, and limits their number and duration. */
#include "sim/manage/ssh/private.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "sim/web/web.h"

struct sshd {
	struct sshd_options options;
	ssh_bind bind;
	bool has_rsa;
	int fd, closing;
	pthread_t thread;
	struct sshd_connection *connections; /* oldest first */
};

static void drop(struct sshd_connection *c)
{
	c->dropped = true;
	shutdown(c->fd, SHUT_RDWR);
}

static void forget(struct sshd_connection **link)
{
	struct sshd_connection *c = *link;

	pthread_join(c->thread, NULL);
	close(c->fd);
	*link = c->next;
	free(c);
}

/* A new connection replaces the oldest that has not logged in, so idle ones cannot keep users out. */
static bool make_room(struct sshd *s)
{
	struct sshd_connection *oldest = NULL;
	unsigned threads = 0, strangers = 0;

	for (struct sshd_connection *c = s->connections; c; c = c->next) {
		threads += !c->finished;
		if (!c->logged_in && !c->dropped && !c->finished && !strangers++)
			oldest = c;
	}
	if (strangers >= SSHD_STRANGERS_MAX)
		drop(oldest);
	return threads < SSHD_CONNECTIONS_MAX;
}

/* A few clients need an RSA key. It is slow to create, so that waits for the first connection. */
static void add_rsa_key(struct sshd *s)
{
	struct sim_error ignored;
	ssh_key key = s->has_rsa ? NULL : sshd_host_key(&s->options, true, &ignored);

	s->has_rsa = true;
	if (key && ssh_bind_options_set(s->bind, SSH_BIND_OPTIONS_IMPORT_KEY, key))
		ssh_key_free(key);
}

static void admit(struct sshd *s, int fd, uint32_t ip)
{
	struct sshd_connection *c = checked_calloc(1, sizeof(*c));
	const int own = fcntl(fd, F_DUPFD_CLOEXEC, 0);

	*c = (struct sshd_connection){ .manage = s->options.manage, .fd = fd, .ip = ip };
	c->deadline_ns = manage_clock(s->options.manage) + SSHD_LOGIN_S * INT64_C(1000000000);
	c->session = ssh_new();
	add_rsa_key(s);
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
	if (own >= 0 && c->session && ssh_bind_accept_fd(s->bind, c->session, own) == SSH_OK &&
	    pthread_create(&c->thread, NULL, sshd_serve, c) == 0) {
		LL_APPEND(s->connections, c);
		return;
	}
	if (own >= 0 && (!c->session || ssh_get_fd(c->session) != own))
		close(own);
	ssh_free(c->session);
	close(fd);
	free(c);
}

static void *listen_for_clients(void *arg)
{
	struct sshd *s = arg;
	struct pollfd fds[] = { { .fd = s->fd, .events = POLLIN },
				{ .fd = s->closing, .events = POLLIN } };

	while (poll(fds, 2, s->connections ? 1000 : -1) <= 0 || !fds[1].revents) {
		struct sockaddr_in from = { 0 };
		const int fd = accept4(s->fd, (struct sockaddr *)&from,
				       &(socklen_t){ sizeof(from) }, SOCK_CLOEXEC);

		if (fd < 0 && (errno == EMFILE || errno == ENFILE))
			poll(&fds[1], 1, 100);
		for (struct sshd_connection **link = &s->connections; *link;) {
			if ((*link)->deadline_ns <= manage_clock(s->options.manage))
				drop(*link);
			if ((*link)->finished)
				forget(link);
			else
				link = &(*link)->next;
		}
		if (fd >= 0 && make_room(s))
			admit(s, fd, ntohl(from.sin_addr.s_addr));
		else if (fd >= 0)
			close(fd);
	}
	return NULL;
}

struct sshd *sshd_new(const struct sshd_options *o, struct sim_error *err)
{
	const struct sockaddr_in here = { .sin_family = AF_INET,
					  .sin_port = htons(o->address.port),
					  .sin_addr.s_addr = htonl(o->address.ip) };
	const int fd = web_open_socket(&here, sizeof(here));
	struct sshd *s;
	ssh_key key;

	if (fd < 0) {
		sim_fail(err, SIM_USAGE, "cannot listen on port %u: %s", o->address.port,
			 strerror(errno));
		return NULL;
	}
	if (!(key = sshd_host_key(o, false, err))) {
		close(fd);
		return NULL;
	}
	s = checked_calloc(1, sizeof(*s));
	*s = (struct sshd){
		.options = *o, .bind = ssh_bind_new(), .fd = fd, .closing = eventfd(0, EFD_CLOEXEC)
	};
	/* The machine's own server configuration does not apply. */
	if (!s->bind || s->closing < 0 ||
	    ssh_bind_options_set(s->bind, SSH_BIND_OPTIONS_PROCESS_CONFIG, &(bool){ false }) ||
	    ssh_bind_options_set(s->bind, SSH_BIND_OPTIONS_IMPORT_KEY, key) ||
	    pthread_create(&s->thread, NULL, listen_for_clients, s))
		abort();
	return s;
}

void sshd_destroy(struct sshd **server)
{
	struct sshd *s = *server;

	if (!s)
		return;
	eventfd_write(s->closing, 1);
	pthread_join(s->thread, NULL);
	close(s->fd);
	for (struct sshd_connection *c = s->connections; c; c = c->next)
		drop(c);
	while (s->connections)
		forget(&s->connections);
	ssh_bind_free(s->bind);
	close(s->closing);
	free(s);
	*server = NULL;
}
