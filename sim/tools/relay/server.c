/* Accepts connections, and limits their number. */
#include "sim/tools/relay/client.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sdl/real.h"
#include "sim/base/json_text.h"

#define SECOND_NS 1000000000LL
#define REAP_MS	  1000

unsigned relay_count(const struct relay *relay, enum relay_state state)
{
	unsigned n = 0;

	for (size_t i = 0; i < RELAY_CONNECTIONS; i++)
		n += relay->slots[i].state == state && !relay->slots[i].evicted;
	return n;
}

static bool can_evict(const struct relay_slot *s, enum relay_state least)
{
	return s->state >= least && s->state <= RELAY_BRIDGE && s->pid > 0 &&
	       (least == RELAY_NEW || !s->evicted);
}

struct relay_slot *relay_evict(const struct relay *relay, enum relay_state least)
{
	struct relay_slot *slots = relay->slots, *victim = NULL;
	unsigned most = 0;
	pid_t pid;

	for (struct relay_slot *s = slots; s < slots + RELAY_CONNECTIONS; s++) {
		unsigned n = 0;

		if (!can_evict(s, least))
			continue;
		for (size_t i = 0; i < RELAY_CONNECTIONS; i++)
			n += can_evict(&slots[i], least) && slots[i].ip == s->ip;
		/* One that has said hello goes last, so that idle sockets cannot disturb a login. */
		if (!victim || n > most ||
		    (n == most && (s->state != victim->state ? s->state < victim->state
							     : s->since_ns < victim->since_ns))) {
			victim = s;
			most = n;
		}
	}
	pid = victim ? victim->pid : 0;
	if (pid <= 0)
		return NULL;
	victim->evicted = true;
	kill(pid, SIGUSR1);
	return victim;
}

/* Returns false if there was no such process. */
static bool reap(struct relay *relay, pid_t pid, int flags)
{
	pid = (pid_t)TEMP_FAILURE_RETRY(waitpid(pid, NULL, flags));
	for (size_t i = 0; pid > 0 && i < RELAY_CONNECTIONS; i++)
		if (relay->slots[i].pid == pid) {
			relay->slots[i].pid = 0;
			relay->slots[i].state = RELAY_FREE;
		}
	return pid > 0;
}

/* The other limits add up to less than the table, so a full table always has a connection to evict. */
static struct relay_slot *free_slot(struct relay *relay)
{
	struct relay_slot *slot;

	for (size_t i = 0; i < RELAY_CONNECTIONS; i++)
		if (relay->slots[i].state == RELAY_FREE)
			return &relay->slots[i];
	slot = relay_evict(relay, RELAY_NEW);
	return slot && reap(relay, slot->pid, 0) ? slot : NULL;
}

/* The probes show whether the machine of an idle client still exists. */
static void set_options(int fd)
{
	static const int options[][3] = { { IPPROTO_TCP, TCP_NODELAY, 1 },
					  { SOL_SOCKET, SO_KEEPALIVE, 1 },
					  { IPPROTO_TCP, TCP_KEEPIDLE, 20 },
					  { IPPROTO_TCP, TCP_KEEPINTVL, 5 },
					  { IPPROTO_TCP, TCP_KEEPCNT, 3 } };

	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++)
		setsockopt(fd, options[i][0], options[i][1], &options[i][2], sizeof(int));
}

static void accept_one(struct relay *relay)
{
	static struct relay_client client;
	struct sockaddr_in from = { 0 };
	socklen_t size = sizeof(from);
	const int fd = accept4(relay->options.listening, (struct sockaddr *)&from, &size,
			       SOCK_CLOEXEC | SOCK_NONBLOCK);
	struct relay_slot *slot = fd < 0 ? NULL : free_slot(relay);
	pid_t pid;

	if (slot) {
		slot->ip = ntohl(from.sin_addr.s_addr);
		slot->since_ns = sdl_real_now();
		slot->evicted = false;
		slot->state = RELAY_NEW;
		pid = fork();
		if (pid == 0) {
			close(relay->options.listening);
			set_options(fd);
			client.relay = relay;
			client.slot = slot;
			client.fd = fd;
			relay_session(&client);
		}
		slot->pid = pid;
		if (pid < 0)
			slot->state = RELAY_FREE;
	}
	if (fd >= 0)
		close(fd);
}

/* It only interrupts poll(). */
static void on_signal(int number)
{
	(void)number;
}

static void set_signals(void)
{
	const struct sigaction wake = { .sa_handler = on_signal };
	sigset_t none;

	sigaction(SIGUSR1, &wake, NULL);
	sigaction(SIGCHLD, &wake, NULL);
	signal(SIGPIPE, SIG_IGN);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

static int announce(const struct relay *relay, const struct sim_error *err)
{
	json_t *ready = relay->tls ? json_pack("{s:s, s:s}", "token", relay->token, "sha256",
					       relay_tls_fingerprint(relay->tls))
				   : json_pack("{s:o}", "error", sim_json_text(err->text));
	char *text = json_dumps(ready, JSON_COMPACT);
	const bool sent = text && send(relay->options.host, text, strlen(text), MSG_NOSIGNAL) > 0;

	free(text);
	json_decref(ready);
	return sent && relay->tls ? SIM_PASSED : SIM_UNKNOWN;
}

int relay_serve(const struct relay_options *options)
{
	const size_t size = RELAY_CONNECTIONS * sizeof(struct relay_slot);
	struct pollfd fds[] = { { .fd = options->listening, .events = POLLIN },
				{ .fd = options->host } };
	struct relay relay = { .options = *options };
	struct sim_error err = { 0 };
	uint8_t secret[16];
	int status;

	set_signals();
	randombytes_buf(secret, sizeof(secret));
	sodium_bin2hex(relay.token, sizeof(relay.token), secret, sizeof(secret));
	relay.slots = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (relay.slots == MAP_FAILED)
		abort();
	relay.tls = relay_tls_new(options->dir, options->address, &err);
	status = announce(&relay, &err);
	while (status == SIM_PASSED && !fds[1].revents) {
		const int ready = poll(fds, 2, REAP_MS);

		while (reap(&relay, -1, WNOHANG))
			;
		if (ready > 0 && fds[0].revents)
			accept_one(&relay);
	}
	close(options->listening);
	while (reap(&relay, -1, 0))
		;
	if (relay.tls)
		relay_tls_destroy(&relay.tls);
	munmap(relay.slots, size);
	return status;
}

int relay_main(int argc, char **argv, relay_runner *run)
{
	if (argc != 4)
		return SIM_USAGE;
	prctl(PR_SET_NAME, SIM_RELAY_PROGRAM);
	closefrom(SIM_RELAY_HOST_FD + 1);
	return relay_serve(&(struct relay_options){ .dir = argv[1],
						    .address = argv[2],
						    .tls_only = *argv[3] == '1',
						    .listening = SIM_RELAY_LISTENING_FD,
						    .host = SIM_RELAY_HOST_FD,
						    .hello_ns = 10 * SECOND_NS,
						    .login_ns = 30 * SECOND_NS,
						    .pending_ns = 240 * SECOND_NS,
						    .lost_ns = 30 * SECOND_NS,
						    .run = run });
}
