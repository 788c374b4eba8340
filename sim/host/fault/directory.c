#include "sim/host/fault/directory.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sdl/database.h"
#include "sim/host/host_private.h"

/* The position of a name among the failed servers, or -1. "" finds a free one. */
static int slot_of(const struct sim_host *host, const char *name)
{
	for (int i = 0; i < DB_DIRECTORY_SERVERS; i++)
		if (!strcmp(host->directory.failed[i], name))
			return i;
	return -1;
}

static bool exists(const struct sim_topology *t, const char *name)
{
	for (size_t i = 0; i < t->directory_servers_n; i++)
		if (!strcmp(t->directory_servers[i].name, name))
			return true;
	return false;
}

bool sim_directory_failed(const struct sim_host *host, const struct db_directory_server *server)
{
	return slot_of(host, server->name) >= 0;
}

unsigned sim_directory_site(const struct sim_topology *t, const struct db_directory_server *server)
{
	for (unsigned site = 1; server->site && site <= t->sites_n; site++)
		if (!strcmp(t->sites[site - 1].name, server->site))
			return site;
	return 0;
}

const struct db_directory_server *sim_directory_used(const struct sim_host *host, uint8_t node)
{
	const struct sim_topology *t = host->options.topology;

	for (size_t i = 0; i < t->directory_servers_n; i++) {
		const struct db_directory_server *s = &t->directory_servers[i];

		if (!sim_directory_failed(host, s) &&
		    !sim_wan_between(host, sim_wan_site_of(host, node), sim_directory_site(t, s)))
			return s;
	}
	return NULL;
}

unsigned sim_directory_skipped(const struct sim_host *host, uint8_t node)
{
	return node <= SDL_NODES_MAX ? host->directory.skipped[node] : 0;
}

bool sim_directory_lost(const struct sim_host *host, uint8_t node)
{
	return sim_directory_skipped(host, node) == DB_DIRECTORY_LOST;
}

bool sim_directory_times_out(const struct sim_host *host, uint8_t node)
{
	const unsigned skipped = sim_directory_skipped(host, node);
	struct param_set params;

	if (!skipped || skipped == DB_DIRECTORY_LOST)
		return skipped;
	sim_host_params(host, node, &params);
	return skipped * param_ns(&params, PARAM_DIRECTORY_SERVER_TIMEOUT) >=
	       param_ns(&params, PARAM_DIRECTORY_LOGIN_TIMER);
}

static void mark(struct sim_host *host, uint8_t node, uint8_t skipped)
{
	char path[SDL_DATABASE_PATH_SIZE];

	if (sim_host_is_virtual(host))
		return;
	snprintf(path, sizeof(path), "%s/" SDL_NO_DIRECTORY_LINK, host->options.dir, node);
	unlink(path);
	if (skipped && symlink((char[]){ (char)('0' + skipped), '\0' }, path) < 0)
		sim_host_note(host, FAULT_NOT_DONE, "directory: %s: %s", path, strerror(errno));
}

void sim_directory_init(struct sim_host *host)
{
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		mark(host, node, 0);
}

static bool set_failed(struct sim_host *host, const char *name, bool failed)
{
	const int slot = slot_of(host, failed ? "" : name);

	if (slot < 0 || (failed && slot_of(host, name) >= 0))
		return false;
	sim_fault_log(host, failed ? FAULT_FAIL_DIRECTORY : FAULT_RESTORE_DIRECTORY, .a = name);
	snprintf(host->directory.failed[slot], sizeof(host->directory.failed[slot]), "%s",
		 failed ? name : "");
	return true;
}

void sim_directory_update(struct sim_host *host)
{
	const struct sim_topology *t = host->options.topology;

	for (int i = 0; i < DB_DIRECTORY_SERVERS; i++)
		if (*host->directory.failed[i] && !exists(t, host->directory.failed[i]))
			set_failed(host, host->directory.failed[i], false);
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++) {
		const struct db_directory_server *used = sim_directory_used(host, node);
		const uint8_t skipped = used ? (uint8_t)(used - t->directory_servers)
					: t->directory_servers_n ? DB_DIRECTORY_LOST
								 : 0;

		if (skipped == host->directory.skipped[node])
			continue;
		host->directory.skipped[node] = skipped;
		mark(host, node, skipped);
	}
}

int sim_directory_set(struct sim_host *host, const char *name, bool failed, struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	bool changed = false;

	if (!t->directory_servers_n)
		return sim_fail(err, SIM_USAGE,
				"the cluster has no directory server; add one to directory_servers "
				"in its topology, or run 'rehome admin add directoryserver ldap1'");
	if (name && !exists(t, name))
		return sim_blame(err, name,
				 "there is no directory server '%.64s'; 'rehome admin list "
				 "directoryserver' lists them",
				 name);
	for (size_t i = 0; i < t->directory_servers_n; i++)
		if (!name || !strcmp(name, t->directory_servers[i].name))
			changed |= set_failed(host, t->directory_servers[i].name, failed);
	sim_directory_update(host);
	return changed ? 0
		       : sim_fail(err, SIM_USAGE, "%s is already %s", name ? name : "the directory",
				  failed ? "down" : "up");
}
