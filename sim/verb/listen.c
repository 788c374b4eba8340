#include "sim/verb/listen.h"

#include <arpa/inet.h>
#include <errno.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "common/db/db.h"
#include "common/db/db_sip.h"
#include "common/sip/default_password.h"
#include "sdl/socket.h"
#include "sim/base/data.h"
#include "sim/verb/command.h"

#define NAMES_SHOWN	5
#define PASSWORD_LENGTH 12

/* ---- addresses ------------------------------------------------------------------------------ */

static struct sdl_address address_of(const struct public_addresses *listen, size_t node,
				     uint16_t port)
{
	const struct public_address a = public_address_of(listen, 0, (uint8_t)node, port);

	return (struct sdl_address){ a.ip, a.port };
}

/* Returns 0 or an errno. */
static int try_bind(struct sdl_address address)
{
	const struct sockaddr_in here = { .sin_family = AF_INET,
					  .sin_port = htons(address.port),
					  .sin_addr.s_addr = htonl(address.ip) };
	const int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	const int error =
		fd < 0 || bind(fd, (const struct sockaddr *)&here, sizeof(here)) ? errno : 0;

	if (fd >= 0)
		close(fd);
	return error;
}

int sim_listen_check_addresses(const struct public_addresses *listen,
			       const struct sim_topology *topology, struct sim_error *err)
{
	char text[SDL_ADDRESS_SIZE];

	if (listen->n > topology->nodes_n)
		return sim_fail(err, SIM_USAGE,
				"up: --listen has %u addresses for %zu nodes; give one address, or "
				"one for each node",
				listen->n, topology->nodes_n);
	for (size_t node = 1; node <= topology->nodes_n; node++) {
		const struct sdl_address sip = address_of(listen, node, PUBLIC_PORT_SIP);
		const int error = try_bind(sip);

		if (error == EADDRNOTAVAIL)
			return sim_fail(err, SIM_USAGE,
					"up: --listen: %s is not an address of this machine; 'ip "
					"-brief address' lists them",
					sdl_address_text((struct sdl_address){ sip.ip, 0 }, text));
		if (error)
			return sim_fail(err, SIM_USAGE,
					"up: --listen: cannot use %s: %s; 'ss -lunp' shows which "
					"program has the port",
					sdl_address_text(sip, text), strerror(error));
	}
	return 0;
}

/* "[ADDRESS:]PORT" */
static bool read_relay_at(const char *text, struct sim_relay_options *relay)
{
	const char *colon = strchr(text, ':'), *port = colon ? colon + 1 : text;
	struct in_addr ip = { htonl(relay->listen ? relay->listen : INADDR_LOOPBACK) };
	const long number = strtol(port, NULL, 10);
	char address[32];

	snprintf(address, sizeof(address), "%.*s", colon ? (int)(colon - text) : 0, text);
	if (!*port || port[strspn(port, "0123456789")] || number > UINT16_MAX ||
	    (colon && inet_pton(AF_INET, address, &ip) != 1))
		return false;
	relay->fixed = true;
	relay->ip = ntohl(ip.s_addr);
	relay->port = (uint16_t)number;
	return true;
}

int sim_listen_read_relay(const struct sim_command *command, struct sim_relay_options *relay,
			  struct sim_error *err)
{
	const char *listen = sim_command_value(command, "listen"), *verb = command->verb->name;
	const char *at = sim_command_value(command, "relay-at");
	struct public_addresses addresses = { 0 };
	char why[300];

	if (listen && public_addresses_parse(&addresses, listen, why, sizeof(why)))
		return sim_fail(err, SIM_USAGE, "%s: --listen: %s", verb, why);
	*relay = (struct sim_relay_options){ .on = at || sim_command_value(command, "relay"),
					     .listen = addresses.ip[0] };
	if (listen && !relay->on && strcmp(verb, "up") != 0)
		return sim_fail(err, SIM_USAGE, "%s: --listen applies to the relay; add --relay",
				verb);
	if (at && !read_relay_at(at, relay))
		return sim_fail(err, SIM_USAGE,
				"%s: --relay-at %.60s: expected a port from 0 to 65535, or an IPv4 "
				"address and a port, such as 127.0.0.1:%d",
				verb, at, SIM_RELAY_PORT);
	if (at && !listen && !ip_is_loopback(relay->ip))
		return sim_fail(err, SIM_USAGE,
				"%s: --relay-at %.60s is not a loopback address; add --listen with "
				"the address that clients use",
				verb, at);
	return 0;
}

void sim_listen_print(const struct public_addresses *listen, const struct sim_topology *topology,
		      FILE *out)
{
	char sip[SDL_ADDRESS_SIZE], https[SDL_ADDRESS_SIZE], ssh[SDL_ADDRESS_SIZE];

	fputs("other machines can reach these ports when they are in use:\n", out);
	for (size_t i = 0; i < topology->nodes_n; i++)
		if (*topology->nodes[i].name)
			fprintf(out, "  %s: SIP %s, HTTPS %s, SSH %s\n", topology->nodes[i].name,
				sdl_address_text(address_of(listen, i + 1, PUBLIC_PORT_SIP), sip),
				sdl_address_text(address_of(listen, i + 1, PUBLIC_PORT_HTTPS),
						 https),
				sdl_address_text(address_of(listen, i + 1, PUBLIC_PORT_SSH), ssh));
	fprintf(out, "  RTP: %s, UDP ports %d to %d\n",
		sdl_address_text((struct sdl_address){ listen->ip[0], 0 }, sip), PUBLIC_RTP_FIRST,
		PUBLIC_RTP_LAST);
}

/* ---- default passwords ---------------------------------------------------------------------- */

struct offenders {
	struct db *db;
	char names[400];
	size_t n;
	struct db_error err;
};

static void add_offender(struct offenders *o, const char *user, const char *what)
{
	const size_t used = strlen(o->names);

	if (o->n++ < NAMES_SHOWN)
		snprintf(o->names + used, sizeof(o->names) - used, "%s%.60s%s", used ? ", " : "",
			 user, what);
}

static int check_user(void *arg, const char *name)
{
	struct offenders *o = arg;
	struct db_user user;
	const int rc = db_user_by_id(o->db, name, &user, &o->err);

	if (rc == 0 && db_password_matches(&user, name))
		add_offender(o, name, "");
	return rc == DB_ENOTFOUND ? 0 : rc; /* an inactive user cannot log in */
}

static int check_phone(void *arg, const struct db_outside_phone *phone)
{
	struct offenders *o = arg;
	struct db_device device;
	const int rc = db_device_by_name(o->db, phone->device, &device, &o->err);
	bool is_default = digest_is_default(phone->user, DB_DIGEST_REALM, NULL, phone->ha1);

	if (rc)
		return rc;
	for (size_t i = 0; i < device.n_lines && !is_default; i++)
		is_default = digest_is_default(phone->user, DB_DIGEST_REALM, device.lines[i].dn,
					       phone->ha1);
	if (is_default)
		add_offender(o, phone->user, " (digest)");
	db_device_free(&device);
	return 0;
}

int sim_listen_check_passwords(struct db *db, const char *verb, bool from_topology,
			       struct sim_error *err)
{
	struct offenders o = { .db = db };
	char more[40] = "";

	if (db_each_outside_phone(db, check_phone, &o, &o.err) < 0 ||
	    db_each_name(db, DB_KIND_USER, check_user, &o, &o.err) < 0)
		return sim_fail_db(err, verb, &o.err);
	if (!o.n)
		return 0;
	if (o.n > NAMES_SHOWN)
		snprintf(more, sizeof(more), " and %zu more", o.n - NAMES_SHOWN);
	return sim_fail(err, SIM_USAGE,
			"%s: --listen refuses default passwords, which equal the user's name or "
			"number. These users have one: %s%s. %s",
			verb, o.names, more,
			from_topology && strcmp(verb, "up") != 0 ? "Set others in a topology file"
			: from_topology
				? "Add --random-passwords to replace them, or set others in a "
				  "topology file"
				: "Set others with 'rehome admin --database FILE change enduser "
				  "NAME --password -' (or --digest-password, or applicationuser)");
}

/* Easy to type on a desk phone: no capitals, and no characters that look alike. */
static const char *random_password(struct sim_topology *t)
{
	static const char alphabet[] = "abcdefghjkmnpqrstuvwxyz23456789";
	char password[PASSWORD_LENGTH + 1] = "";

	for (size_t i = 0; i < PASSWORD_LENGTH; i++)
		password[i] = alphabet[randombytes_uniform(sizeof(alphabet) - 1)];
	return sim_memory_text(t->memory, password);
}

static bool has_default_digest(const struct sim_device *d)
{
	if (!d->digest_password)
		return false;
	for (size_t i = 0; i < d->lines_n; i++)
		if (!strcmp(d->digest_password, d->lines[i].dn))
			return true;
	return password_is_default(d->digest_user, d->digest_password);
}

static void replace_digest(struct sim_topology *t, const char *user, FILE *out)
{
	const char *password = random_password(t);

	for (struct sim_device *d = t->devices; d && d < t->devices + t->devices_n; d++)
		if (d->digest_password && !strcasecmp(d->digest_user, user))
			d->digest_password = password;
	fprintf(out, "the digest password of %s is %s\n", user, password);
}

static void replace_login(struct sim_topology *t, struct sim_user *user, FILE *out)
{
	const char *password = random_password(t);

	for (struct sim_application *a = t->apps; a < t->apps + t->apps_n; a++)
		if (a->password && !strcasecmp(a->user, user->name) &&
		    !strcmp(a->password, user->password))
			a->password = password;
	user->password = password;
	fprintf(out, "the password of %s is %s\n", user->name, password);
}

void sim_listen_replace_passwords(struct sim_topology *t, FILE *out)
{
	for (size_t i = 0; i < t->devices_n; i++)
		if (has_default_digest(&t->devices[i]))
			replace_digest(t, t->devices[i].digest_user, out);
	for (size_t i = 0; i < t->users_n; i++)
		if (t->users[i].password &&
		    password_is_default(t->users[i].name, t->users[i].password))
			replace_login(t, &t->users[i], out);
}
