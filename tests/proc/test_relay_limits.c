/* The relay's limits. The test takes the place of the host and of the bridges. */
#include "sim/host/run_dir.h"
#include "sim/tools/relay/relay.h"
#include "tests/lib/relay_client.h"
#include "tests/lib/suite.h"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define NEVER	  (INT64_MAX / 2)
#define OPEN	  "{'request':'ProviderOpen'}"
#define LOGGED_IN "{'event':'Response','request':'ProviderOpen','result':'OK'}"

static char dir[] = "/tmp/rehome-relay-XXXXXX", address[32];
static int host;
static pid_t relay;

static void start(struct relay_options options)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	socklen_t size = sizeof(a);
	char ready[500];
	int pair[2];

	options.listening = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
	ck_assert(options.listening >= 0 &&
		  bind(options.listening, (struct sockaddr *)&a, size) == 0);
	ck_assert(listen(options.listening, SOMAXCONN) == 0);
	ck_assert(getsockname(options.listening, (struct sockaddr *)&a, &size) == 0);
	ck_assert(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, pair) == 0);
	snprintf(address, sizeof(address), "127.0.0.1:%u", ntohs(a.sin_port));
	options.dir = mkdtemp(dir);
	options.address = "127.0.0.1";
	options.host = pair[1];
	options.lost_ns = options.lost_ns ? options.lost_ns : NEVER;
	host = pair[0];
	relay = fork();
	if (relay == 0) {
		close(host);
		_exit(relay_serve(&options));
	}
	close(pair[1]);
	close(options.listening);
	ck_assert_int_gt(recv(host, ready, sizeof(ready), 0), 0);
}

static void stop(void)
{
	int status = -1;

	close(host);
	waitpid(relay, &status, 0);
	sim_remove_tree(dir);
	ck_assert_int_eq(status, 0);
}

/* The other end of the next application that says hello. */
static FILE *accept_bridge(void)
{
	alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
	char packet[SIM_RELAY_PACKET_MAX];
	struct iovec data = { packet, sizeof(packet) };
	struct msghdr m = { .msg_iov = &data,
			    .msg_iovlen = 1,
			    .msg_control = control,
			    .msg_controllen = sizeof(control) };
	int fd;

	ck_assert_int_gt(recvmsg(host, &m, 0), 0);
	memcpy(&fd, CMSG_DATA((struct cmsghdr *)(void *)control), sizeof(fd));
	return fdopen(fd, "r");
}

struct link {
	FILE *client, *bridge;
};

static struct link open_link(const char *from, const char *response)
{
	struct link l = { remote_connect(address, from), NULL };

	remote_send(l.client, "{'hello':1}\n" OPEN);
	l.bridge = accept_bridge();
	remote_expect(l.bridge, OPEN);
	if (response) {
		remote_send(l.bridge, "%s", response);
		remote_expect(l.client, response);
	}
	return l;
}

static void check_link(struct link l)
{
	remote_send(l.client, "ping");
	remote_expect(l.bridge, "ping");
	remote_send(l.bridge, "pong");
	remote_expect(l.client, "pong");
}

static void close_link(struct link l)
{
	fclose(l.client);
	fclose(l.bridge);
}

START_TEST(a_client_that_does_not_finish_its_hello_is_disconnected)
{
	FILE *silent, *slow;

	start((struct relay_options){ .hello_ns = 1 });
	silent = remote_connect(address, NULL);
	slow = remote_connect(address, NULL);
	ck_assert_int_eq(send(fileno(slow), "{", 1, MSG_NOSIGNAL), 1);
	remote_expect_error(silent, "no hello line");
	remote_expect_error(slow, "no hello line");
	stop();
}
END_TEST

START_TEST(only_a_successful_login_lifts_the_time_limit)
{
	struct link good, wrong, forged;

	start((struct relay_options){ .hello_ns = NEVER, .login_ns = 1, .pending_ns = NEVER });
	good = open_link(NULL, LOGGED_IN);
	wrong = open_link(NULL, "{'event':'Response','request':'ProviderOpen','result':'FAILED'}");
	forged = open_link(NULL, "{'event':'Error','id':" LOGGED_IN "}");
	remote_expect_error(wrong.client, "no successful ProviderOpen");
	remote_expect_error(forged.client, "no successful ProviderOpen");
	check_link(good);
	stop();
	remote_expect_error(good.client, "the cluster has shut down");
	fclose(good.bridge);
	fclose(wrong.bridge);
	fclose(forged.bridge);
}
END_TEST

START_TEST(a_long_hello_and_plain_text_with_listen_are_refused)
{
	FILE *client;

	start((struct relay_options){ .hello_ns = NEVER, .tls_only = _i });
	client = remote_connect(address, NULL);
	remote_send(client, "{'hello':1%*s}", RELAY_HELLO_MAX, "");
	remote_expect_error(client, _i ? "requires TLS" : "shorter than 8192 bytes");
	stop();
}
END_TEST

START_TEST(idle_connections_give_way_to_others)
{
	FILE *idle[RELAY_CONNECTIONS];
	struct link before, after;

	start((struct relay_options){ .hello_ns = NEVER, .login_ns = NEVER, .pending_ns = NEVER });
	before = open_link(NULL, NULL);
	for (int i = 0; i < RELAY_CONNECTIONS; i++)
		idle[i] = remote_connect(address, NULL);
	after = open_link(NULL, LOGGED_IN);
	remote_expect_error(idle[0], "too many connections are waiting");
	remote_expect_error(idle[1], "too many connections are waiting");
	check_link(before);
	check_link(after);
	for (int i = 2; i < RELAY_CONNECTIONS; i++)
		fclose(idle[i]);
	close_link(before);
	close_link(after);
	stop();
}
END_TEST

START_TEST(the_number_of_applications_is_limited)
{
	struct link links[SIM_RELAY_APPLICATIONS], waiting;
	FILE *extra;

	start((struct relay_options){ .hello_ns = NEVER, .login_ns = NEVER, .pending_ns = NEVER });
	waiting = open_link("127.0.0.2", NULL);
	for (int i = 0; i < SIM_RELAY_APPLICATIONS; i++)
		links[i] = open_link(NULL, LOGGED_IN);
	remote_expect_error(waiting.client, "too many connections are waiting");
	fclose(waiting.bridge);
	extra = remote_connect(address, NULL);
	remote_send(extra, "{'hello':1}");
	remote_expect_error(extra, "32 applications are connected");
	for (int i = 0; i < SIM_RELAY_APPLICATIONS; i++) {
		check_link(links[i]);
		close_link(links[i]);
	}
	stop();
}
END_TEST

START_TEST(a_client_that_does_not_read_blocks_only_its_own_bridge_and_loses_nothing)
{
	static char line[100000];
	struct link stuck, other;
	size_t sent = 0, lines = 0;
	ssize_t n;

	start((struct relay_options){ .hello_ns = NEVER, .login_ns = NEVER, .pending_ns = NEVER });
	stuck = open_link(NULL, LOGGED_IN);
	memset(line, 'x', sizeof(line) - 1);
	line[sizeof(line) - 1] = '\n';
	do {
		n = send(fileno(stuck.bridge), line + sent % sizeof(line),
			 sizeof(line) - sent % sizeof(line), MSG_DONTWAIT);
		sent += n > 0 ? (size_t)n : 0;
	} while (n > 0 && sent < 1u << 30);
	ck_assert_int_lt(n, 0);
	other = open_link(NULL, LOGGED_IN);
	check_link(other);
	for (; lines < sent / sizeof(line); lines++)
		ck_assert_uint_eq(strlen(remote_expect(stuck.client, "x")), sizeof(line));
	fclose(stuck.bridge);
	remote_expect_error(stuck.client, "has ended this application");
	close_link(other);
	stop();
}
END_TEST

/* A filter that drops every packet takes the place of a pulled cable. */
START_TEST(a_client_whose_machine_has_vanished_loses_its_bridge)
{
	struct sock_filter drop = BPF_STMT(BPF_RET | BPF_K, 0);
	const struct sock_fprog filter = { 1, &drop };
	struct link gone, idle;

	start((struct relay_options){ .hello_ns = NEVER, .pending_ns = NEVER, .lost_ns = 1 });
	idle = open_link(NULL, LOGGED_IN);
	gone = open_link(NULL, LOGGED_IN);
	ck_assert_int_eq(setsockopt(fileno(gone.client), SOL_SOCKET, SO_ATTACH_FILTER, &filter,
				    sizeof(filter)),
			 0);
	remote_send(gone.bridge, "event");
	ck_assert_int_eq(fgetc(gone.bridge), EOF);
	check_link(idle);
	close_link(gone);
	close_link(idle);
	stop();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_client_that_does_not_finish_its_hello_is_disconnected),
		SUITE_CASE(only_a_successful_login_lifts_the_time_limit),
		SUITE_LOOP(a_long_hello_and_plain_text_with_listen_are_refused, 0, 2),
		SUITE_CASE(idle_connections_give_way_to_others),
		SUITE_CASE(a_client_whose_machine_has_vanished_loses_its_bridge),
		SUITE_CASE(the_number_of_applications_is_limited),
		SUITE_CASE(
			a_client_that_does_not_read_blocks_only_its_own_bridge_and_loses_nothing),
	};

	return suite_main(argc, argv, "proc/test_relay_limits", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
