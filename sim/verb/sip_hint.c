#include "sim/verb/sip_hint.h"

#include <string.h>

#include "common/base/shell_text.h"
#include "common/db/db_sip.h"
#include "sdl/socket.h"
#include "sim/base/table.h"

#define PHONES_SHOWN  8
#define TRUNKS_SHOWN  4
#define NUMBERS_SHOWN 4

struct hint {
	const struct sim_topology *t;
	const struct public_addresses *listen;
	uint8_t cluster;
	const char *notes;
	FILE *out;
};

/* The SIP address of a group's member, or "-". */
static const char *server(const struct hint *h, const struct sim_group *group, size_t member,
			  char text[SDL_ADDRESS_SIZE])
{
	struct public_address a;

	if (!group || member >= group->nodes_n)
		return "-";
	a = public_address_of(h->listen, h->cluster,
			      (uint8_t)sim_topology_node(h->t, group->nodes[member]),
			      PUBLIC_PORT_SIP);
	return sdl_address_text((struct sdl_address){ a.ip, a.port }, text);
}

/* A password is shown only if it is no secret, or has just been printed. */
static const char *password_of(const struct hint *h, const struct sim_device *d)
{
	char note[DB_NAME + 100];

	if (!d->digest_password)
		return "(as set)";
	snprintf(note, sizeof(note), " of %s is %s\n", d->digest_user, d->digest_password);
	return !strcmp(d->digest_password, d->digest_user) || (h->notes && strstr(h->notes, note))
		       ? d->digest_password
		       : "(as set)";
}

static void print_phones(const struct hint *h)
{
	struct sim_table *table = sim_table_new();
	char first[SDL_ADDRESS_SIZE], second[SDL_ADDRESS_SIZE];
	size_t n = 0;

	sim_table_row(table, "  NUMBER\tUSER\tPASSWORD\tSERVER AND DOMAIN\tBACKUP SERVER");
	for (const struct sim_device *d = h->t->devices; d < h->t->devices + h->t->devices_n; d++) {
		const struct sim_group *group;

		if (!d->outside || n++ >= PHONES_SHOWN)
			continue;
		group = sim_topology_group_of(h->t, d);
		sim_table_row(table, "  %s\t%s\t%s\t%s\t%s", d->lines[0].dn, d->digest_user,
			      password_of(h, d), server(h, group, 0, first),
			      server(h, group, 1, second));
	}
	fputs("\nEnter one of these accounts in a softphone (UDP or TCP, codec G.711):\n", h->out);
	sim_table_print(&table, h->out);
	if (n > PHONES_SHOWN)
		fprintf(h->out, "  and %zu more; 'rehome status' lists them\n", n - PHONES_SHOWN);
	fputs("On this machine, give the softphone a local port other than 5060, such as 5080.\n",
	      h->out);
}

static const char *kind_of(const struct sim_topology *t, const struct sim_device *d)
{
	if (d->kind == SIM_PHONE)
		return d->lines[0].auto_answer ? "simulated phone that answers by itself"
					       : "simulated phone";
	for (size_t i = 0; i < t->apps_n; i++) {
		const struct sim_application *app = &t->apps[i];
		const struct sim_user *user =
			sim_topology_user(t, app->user ? app->user : app->name);

		for (size_t k = 0; user && app->kind && k < user->devices_n; k++)
			if (!strcmp(user->devices[k], d->name) &&
			    !strcmp(app->kind, "autoattendant"))
				return "auto attendant";
	}
	return "route point";
}

static void print_numbers(const struct hint *h)
{
	size_t n = 0;

	for (const struct sim_device *d = h->t->devices; d < h->t->devices + h->t->devices_n; d++)
		if (!d->outside && d->kind != SIM_PORT && *d->lines[0].dn != '-' &&
		    n++ < NUMBERS_SHOWN)
			fprintf(h->out, "%s  %s: %s\n", n == 1 ? "Then call:\n" : "",
				d->lines[0].dn, kind_of(h->t, d));
	if (n > NUMBERS_SHOWN)
		fprintf(h->out, "  and %zu more\n", n - NUMBERS_SHOWN);
}

/* A number that a test call reaches without anybody's help, if there is one. */
static const char *answering_number(const struct sim_topology *t)
{
	for (size_t i = 0; i < t->devices_n; i++)
		if (sim_device_simulated(&t->devices[i]) && t->devices[i].lines[0].auto_answer)
			return t->devices[i].lines[0].dn;
	return "NUMBER";
}

static bool reaches(const struct sim_topology *t, const struct db_route_pattern *p,
		    const char *trunk)
{
	if (!p->destination || !strcmp(p->destination, trunk))
		return p->destination;
	for (const struct db_route_list *l = t->route_lists; l < t->route_lists + t->route_lists_n;
	     l++)
		for (size_t g = 0;
		     l->route_groups_n && !strcmp(l->name, p->destination) && g < t->route_groups_n;
		     g++)
			if (!strcmp(t->route_groups[g].name, l->route_groups[0]) &&
			    t->route_groups[g].trunks_n)
				return !strcmp(t->route_groups[g].trunks[0], trunk);
	return false;
}

static void print_trunk(const struct hint *h, const struct db_trunk *trunk)
{
	const struct sim_device place = { .pool = trunk->pool };
	const struct db_destination *d = trunk->destinations;
	const char *transport = trunk->udp ? "" : " -t t1";
	const char *pings = trunk->ping.enabled ? " -aa" : ""; /* answer OPTIONS */
	char ip[DB_ADDRESS_SIZE], node[SDL_ADDRESS_SIZE], options[4 * DB_ADDRESS_SIZE + 64];

	if (db_cluster_host(d->address))
		snprintf(ip, sizeof(ip), "127.%u.0.%u", h->cluster, db_cluster_host(d->address));
	else
		snprintf(ip, sizeof(ip), "%s", d->address);
	/* Without -mi and -ci, sipp's media and control ports are not limited to loopback. */
	snprintf(options, sizeof(options), "%s%s -i %s -p %d -bind_local -mi %s -ci %s", transport,
		 pings, ip, d->port, ip, ip);
	fprintf(h->out, "\nThe far end of trunk %s is %s:%d. To call in from there:\n", trunk->name,
		ip, d->port);
	fprintf(h->out, "  sipp -sn uac%s -m 1 -s %s %s\n", options,
		SHELL_WORD(answering_number(h->t)),
		server(h, sim_topology_group_of(h->t, &place), 0, node));
	for (const struct db_route_pattern *p = h->t->route_patterns;
	     p < h->t->route_patterns + h->t->route_patterns_n; p++)
		if (reaches(h->t, p, trunk->name)) {
			fprintf(h->out, "To answer calls to %s there:\n", p->pattern);
			fprintf(h->out, "  sipp -sn uas%s -rtp_echo\n", options);
			break;
		}
}

void sim_sip_hint(const struct sim_topology *topology, const struct public_addresses *listen,
		  uint8_t cluster, const char *notes, FILE *out)
{
	const struct hint h = { topology, listen, cluster, notes, out };
	size_t trunks = 0;
	bool phones = false;

	for (size_t i = 0; i < topology->devices_n && !phones; i++)
		phones = topology->devices[i].outside;
	if (phones) {
		print_phones(&h);
		print_numbers(&h);
	}
	for (size_t i = 0; i < topology->sip_trunks_n; i++) {
		const struct db_trunk *t = &topology->sip_trunks[i];

		/* Only for a far end on this machine, which is where the commands can run. */
		if (t->destinations_n &&
		    !strncmp(t->destinations->address, "127.", strlen("127.")) &&
		    trunks++ < TRUNKS_SHOWN)
			print_trunk(&h, t);
	}
	if (trunks > TRUNKS_SHOWN)
		fprintf(out, "\nTrunks not shown: %zu\n", trunks - TRUNKS_SHOWN);
}
