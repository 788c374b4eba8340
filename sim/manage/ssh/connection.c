/* One SSH connection: the login and its channels.
 *
 * Every request that no callback here accepts is refused, such as forwarding and subsystems. Callbacks
 * only take notes, because writing to a channel runs them too. */
#include "sim/manage/ssh/private.h"

#include <poll.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "common/base/checked.h"
#include "sim/manage/ssh/terminal.h"

#define CHANNELS_MAX 10
#define ATTEMPTS_MAX 3
#define ROWS	     24	 /* of a terminal that does not say */
#define PROMPT_MS    500 /* as in CUCM; scripts expect the first prompt in a read of its own */
#define WRITE_MAX    32768

struct channel {
	ssh_channel channel;
	struct ssh_channel_callbacks_struct callbacks;
	struct terminal terminal;
	enum { OPEN, REQUESTED, RUNNING } state;
	char *command; /* NULL for a shell */
};

struct client {
	struct sshd_connection *connection;
	struct ssh_server_callbacks_struct callbacks;
	struct ssh_counter_struct received;
	struct manage_credentials credentials;
	char *user, *password;
	char *asked; /* the user whom keyboard-interactive has asked for the password */
	unsigned attempts;
	struct channel *channels[CHANNELS_MAX];
};

static void keep_open(struct client *c)
{
	c->connection->deadline_ns =
		manage_clock(c->connection->manage) + SSHD_IDLE_S * INT64_C(1000000000);
}

/* ---- callbacks ---- */

static int on_password(ssh_session session, const char *user, const char *password, void *arg)
{
	struct client *c = arg;
	struct manage_credentials given = { c->connection->ip, user, password };
	struct sim_error err;

	if (c->user || c->attempts >= ATTEMPTS_MAX)
		return SSH_AUTH_DENIED;
	c->attempts++;
	if (terminal_admit(c->connection->manage, &given, &err) < 0) {
		ssh_string reason;

		/* Otherwise a missing role or the throttle would look like a wrong password. */
		sim_error_append(&err, "\n");
		reason = ssh_string_from_char(err.text);
		if (reason)
			ssh_send_issue_banner(session, reason);
		ssh_string_free(reason);
		return SSH_AUTH_DENIED;
	}
	given.user = c->user = checked_strdup(user);
	given.password = c->password = checked_strdup(password);
	c->credentials = given;
	keep_open(c);
	c->connection->logged_in = true;
	return SSH_AUTH_SUCCESS;
}

/* Some clients know only keyboard-interactive, which has no callback of its own. Returns 1 to refuse. */
static int on_message(ssh_session session, ssh_message message, void *arg)
{
	struct client *c = arg;
	const char *text;

	if (ssh_message_type(message) != SSH_REQUEST_AUTH ||
	    ssh_message_subtype(message) != SSH_AUTH_METHOD_INTERACTIVE || c->user)
		return 1;
	if (!ssh_message_auth_kbdint_is_response(message)) {
		text = ssh_message_auth_user(message);
		free(c->asked);
		c->asked = checked_strdup(text ? text : "");
		return ssh_message_auth_interactive_request(message, "", "", 1,
							    (const char *[]){ "Password: " },
							    (char[]){ 0 }) != SSH_OK;
	}
	text = c->asked && ssh_userauth_kbdint_getnanswers(session) == 1
		       ? ssh_userauth_kbdint_getanswer(session, 0)
		       : NULL;
	return !text || on_password(session, c->asked, text, c) != SSH_AUTH_SUCCESS ||
	       ssh_message_auth_reply_success(message, 0) != SSH_OK;
}

static int on_resize(ssh_session session, ssh_channel channel, int width, int height, int x, int y,
		     void *arg)
{
	struct channel *ch = arg;

	(void)session, (void)channel, (void)width, (void)x, (void)y;
	ch->terminal.rows = height > 0 ? (unsigned)height : ROWS;
	return 0;
}

static int on_pty(ssh_session session, ssh_channel channel, const char *type, int width, int height,
		  int x, int y, void *arg)
{
	(void)type;
	return on_resize(session, channel, width, height, x, y, arg);
}

static int on_exec(ssh_session session, ssh_channel channel, const char *command, void *arg)
{
	struct channel *ch = arg;

	(void)session, (void)channel;
	if (ch->state != OPEN)
		return 1;
	ch->state = REQUESTED;
	ch->command = command ? checked_strdup(command) : NULL;
	return 0;
}

static int on_shell(ssh_session session, ssh_channel channel, void *arg)
{
	return on_exec(session, channel, NULL, arg);
}

static void on_output(void *arg, const char *bytes, size_t n, bool error)
{
	struct channel *ch = arg;

	while (n) {
		const uint32_t part = n < WRITE_MAX ? (uint32_t)n : WRITE_MAX;
		const int sent = error ? ssh_channel_write_stderr(ch->channel, bytes, part)
				       : ssh_channel_write(ch->channel, bytes, part);

		if (sent <= 0) {
			ch->terminal.over = true;
			return;
		}
		bytes += sent;
		n -= (size_t)sent;
	}
}

static ssh_channel on_channel(ssh_session session, void *arg)
{
	struct client *c = arg;
	struct channel *ch;
	ssh_channel channel;
	size_t i = 0;

	while (i < CHANNELS_MAX && c->channels[i])
		i++;
	if (!c->user || i == CHANNELS_MAX || !(channel = ssh_channel_new(session)))
		return NULL;
	ch = c->channels[i] = checked_calloc(1, sizeof(*ch));
	ch->channel = channel;
	ch->terminal.manage = c->connection->manage;
	ch->terminal.credentials = &c->credentials;
	ch->terminal.write = on_output;
	ch->terminal.arg = ch;
	ch->callbacks = (struct ssh_channel_callbacks_struct){
		.size = sizeof(ch->callbacks),
		.userdata = ch,
		.channel_pty_request_function = on_pty,
		.channel_pty_window_change_function = on_resize,
		.channel_shell_request_function = on_shell,
		.channel_exec_request_function = on_exec,
	};
	ssh_set_channel_callbacks(channel, &ch->callbacks);
	return channel;
}

/* ---- channels ---- */

static void close_channel(struct channel **slot)
{
	struct channel *ch = *slot;

	ssh_remove_channel_callbacks(ch->channel, &ch->callbacks);
	if (ch->terminal.over && ssh_channel_is_open(ch->channel))
		ssh_channel_request_send_exit_status(ch->channel, ch->terminal.status);
	ssh_channel_close(ch->channel);
	ssh_channel_free(ch->channel);
	terminal_free(&ch->terminal);
	free(ch->command);
	free(ch);
	*slot = NULL;
}

/* Returns whether it did anything. */
static bool advance(struct channel **slot)
{
	struct channel *ch = *slot;
	char bytes[4096];
	int n;

	if (ch->terminal.over || !ssh_channel_is_open(ch->channel)) {
		close_channel(slot);
		return true;
	}
	if (ch->state == OPEN)
		return false;
	if (ch->state == REQUESTED) {
		ch->state = RUNNING;
		if (ch->command) {
			terminal_execute(&ch->terminal, ch->command);
		} else {
			terminal_greet(&ch->terminal);
			poll(NULL, 0, PROMPT_MS);
			terminal_prompt(&ch->terminal);
		}
	} else if ((n = ssh_channel_read_nonblocking(ch->channel, bytes, sizeof(bytes), 0)) > 0) {
		terminal_input(&ch->terminal, bytes, (size_t)n);
	} else if (n < 0 || ssh_channel_is_eof(ch->channel)) {
		terminal_end_input(&ch->terminal);
	} else {
		return false;
	}
	return true;
}

/* ---- the connection ---- */

static bool is_welcome(const struct client *c)
{
	return ssh_is_connected(c->connection->session) &&
	       !(ssh_get_status(c->connection->session) & (SSH_CLOSED | SSH_CLOSED_ERROR)) &&
	       (c->user ||
		(c->attempts < ATTEMPTS_MAX && c->received.in_bytes <= SSHD_LOGIN_BYTES));
}

static void converse(struct client *c, ssh_event event)
{
	ssh_session session = c->connection->session;
	int result;

	/* Without blocking, so that the limit on input also applies during the key exchange. */
	ssh_set_blocking(session, 0);
	result = ssh_handle_key_exchange(session);
	if (result == SSH_ERROR || ssh_event_add_session(event, session) != SSH_OK)
		return;
	while (is_welcome(c)) {
		const uint64_t received = c->received.in_bytes;
		bool busy = false;

		ssh_set_blocking(session, c->user != NULL);
		for (size_t i = 0; i < CHANNELS_MAX; i++)
			busy = (c->channels[i] && advance(&c->channels[i])) || busy;
		if (busy)
			keep_open(c);
		/* Reading one channel may have received input for another. */
		else if (received == c->received.in_bytes &&
			 ssh_event_dopoll(event, 1000) == SSH_ERROR)
			break;
	}
	ssh_event_remove_session(event, session);
}

void *sshd_serve(void *connection)
{
	struct client c = { .connection = connection };
	ssh_session session = c.connection->session;
	ssh_event event = ssh_event_new();

	c.callbacks = (struct ssh_server_callbacks_struct){
		.size = sizeof(c.callbacks),
		.userdata = &c,
		.auth_password_function = on_password,
		.channel_open_request_session_function = on_channel,
	};
	ssh_set_server_callbacks(session, &c.callbacks);
	ssh_set_message_callback(session, on_message, &c);
	ssh_set_auth_methods(session, SSH_AUTH_METHOD_PASSWORD | SSH_AUTH_METHOD_INTERACTIVE);
	ssh_set_counters(session, &c.received, NULL);
	if (event)
		converse(&c, event);
	ssh_blocking_flush(session, 1000);
	shutdown(c.connection->fd, SHUT_RDWR);
	for (size_t i = 0; i < CHANNELS_MAX; i++)
		if (c.channels[i])
			close_channel(&c.channels[i]);
	ssh_event_free(event);
	ssh_free(session);
	if (c.password)
		sodium_memzero(c.password, strlen(c.password));
	free(c.password);
	free(c.user);
	free(c.asked);
	c.connection->finished = true;
	return NULL;
}
