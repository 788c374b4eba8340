#include "sim/verb/allow.h"

#include <stdint.h>
#include <string.h>

#include "common/base/same_text.h"
#include "common/base/shell_text.h"
#include "common/db/db_sip.h"
#include "common/sip/message.h"
#include "sim/verb/verb.h"

#define SHOWN_MAX 5

static bool is_blocked(const struct sim_host_options *cluster, const struct db_destination *d,
		       struct public_address *to)
{
	*to = (struct public_address){ .port = (uint16_t)d->port };
	if (!sip_ipv4_parse(d->address, &to->ip))
		return false; /* a host name is never resolved */
	if (ip_is_loopback(to->ip) || !ip_is_unicast(to->ip))
		return false;
	return !allow_list_covers(&cluster->allowed, *to);
}

/* Commands always name the cluster, because they must not allow anything in another one. */
static const char *name_of(const struct sim_host_options *cluster)
{
	return strrchr(cluster->dir, '/') + 1;
}

size_t sim_blocked_each(const struct sim_host_options *cluster, const char *trunk,
			sim_blocked_fn *each, void *arg)
{
	const struct sim_topology *t = cluster->topology;
	size_t n = 0;

	if (!cluster->listen.n)
		return 0;
	for (size_t i = 0; i < t->sip_trunks_n; i++) {
		const struct db_trunk *one = &t->sip_trunks[i];

		if (trunk && !same_text(trunk, one->name))
			continue;
		for (size_t k = 0; k < one->destinations_n; k++) {
			char address[ALLOW_ENTRY_SIZE];
			char command[SHELL_WORD_SIZE + 100];
			struct public_address to;

			if (!is_blocked(cluster, &one->destinations[k], &to))
				continue;
			snprintf(command, sizeof(command), "rehome allow %s --cluster %s",
				 SHELL_WORD(allow_entry_text(to, address)),
				 SHELL_WORD(name_of(cluster)));
			each(arg, &(struct sim_blocked){ one->name, address, command });
			n++;
		}
	}
	return n;
}

struct listing {
	FILE *out;
	const char *before; /* the first entry */
	size_t shown, max;
};

static void list_blocked(void *arg, const struct sim_blocked *blocked)
{
	struct listing *l = arg;

	if (l->shown == l->max)
		return;
	if (!l->shown++)
		fputs(l->before, l->out);
	fprintf(l->out, "The destination %s of trunk %s is blocked. To allow it, run:\n  %s\n",
		blocked->address, blocked->trunk, blocked->command);
}

void sim_blocked_print(const struct sim_host_options *cluster, FILE *out)
{
	struct listing l = { .out = out, .before = "\n", .max = SHOWN_MAX };
	const size_t n = sim_blocked_each(cluster, nullptr, list_blocked, &l);

	if (n > l.shown)
		fprintf(out, "To list the other %zu, run: rehome allow --cluster %s\n", n - l.shown,
			SHELL_WORD(name_of(cluster)));
}

static void list_all(const struct sim_host_options *cluster, FILE *out)
{
	struct listing l = { .out = out, .before = "", .max = SIZE_MAX };
	char address[ALLOW_ENTRY_SIZE];

	for (uint32_t i = 0; i < cluster->allowed.n; i++)
		fprintf(out, "%s is allowed.\n",
			allow_entry_text(cluster->allowed.entry[i], address));
	if (!sim_blocked_each(cluster, nullptr, list_blocked, &l))
		fputs("No trunk destination is blocked.\n", out);
}

int sim_do_allow(struct sim_call *call)
{
	const struct sim_host_options *cluster = sim_host_options(call->host);
	const char *destinations = sim_call_value(call, "destinations");
	struct allow_list allowed = cluster->allowed;
	char why[300];

	if (!cluster->listen.n && destinations)
		return sim_fail(
			call->err, SIM_USAGE,
			"allow: this cluster sends nothing outside 127.0.0.0/8; start it with "
			"--listen ADDRESS first");
	if (!cluster->listen.n) {
		fputs("Without --listen, nothing is sent outside 127.0.0.0/8.\n", call->out);
		return 0;
	}
	if (!destinations) {
		list_all(cluster, call->out);
		return 0;
	}
	if (allow_list_parse(&allowed, destinations, why, sizeof(why)))
		return sim_fail(call->err, SIM_USAGE, "allow: %s", why);
	if (sim_host_allow(call->host, &allowed, call->err) < 0)
		return -1;
	fprintf(call->out, "Trunks may send to %s until the cluster shuts down.\n", destinations);
	return 0;
}
