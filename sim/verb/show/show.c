/* show status, show version, show network cluster. */
#include "sim/verb/show/platform.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/statvfs.h>

#include "sim/host/barrier.h"
#include "sim/host/fault/replication.h"

/* ---- show status ------------------------------------------------------------------------- */

/* When the first of the node's programs that run now was started; -1: none runs. */
static int64_t up_since(const struct platform *p)
{
	static const uint16_t apps[] = { SDL_APP_CALLMANAGER, SDL_APP_CTIMANAGER };
	int64_t since = -1;

	for (size_t i = 0; i < 2; i++) {
		const struct sim_program *program = platform_program(p, apps[i]);

		if (program && program->state != SIM_DOWN &&
		    (since < 0 || program->since_ns < since))
			since = program->since_ns;
	}
	return since;
}

static void show_date(const struct platform *p)
{
	const struct tm tm = platform_date(p, sim_host_now(p->call->host));
	char date[64];

	strftime(date, sizeof(date), "%a %b %d, %Y %H:%M:%S", &tm);
	fprintf(p->out, "Date               : %s\n", date);
	fputs("Time Zone          : Coordinated Universal Time (Etc/UTC)\n", p->out);
}

/* The machine is that of all nodes. */
static void show_load(const struct platform *p)
{
	FILE *f = fopen("/proc/loadavg", "re");
	char load[3][16] = { "0.00", "0.00", "0.00" };
	int64_t since = up_since(p);

	if (f) {
		if (fscanf(f, "%15s %15s %15s", load[0], load[1], load[2]) != 3)
			strcpy(load[0], "?");
		fclose(f);
	}
	fputs("\nUptime:\n", p->out);
	if (since < 0) {
		fputs(" down", p->out);
	} else {
		int64_t s = (sim_host_now(p->call->host) - since) / 1000000000;

		fprintf(p->out, " up %" PRId64 " days, %" PRId64 ":%02" PRId64 ":%02" PRId64,
			s / 86400, s / 3600 % 24, s / 60 % 60, s % 60);
	}
	fprintf(p->out, ",  load average: %s, %s, %s\n", load[0], load[1], load[2]);
}

static void show_memory(const struct platform *p)
{
	static const struct {
		const char *name, *shown;
	} wanted[] = {
		{ "MemTotal:", "Memory Total:" }, { "MemFree:", "        Free:" },
		{ "Cached:", "      Cached:" },	  { "Shmem:", "      Shared:" },
		{ "Buffers:", "     Buffers:" },
	};
	long long value[5] = { 0 };
	FILE *f = fopen("/proc/meminfo", "re");
	char name[64];
	long long kib;

	while (f && fscanf(f, "%63s %lld%*[^\n]", name, &kib) == 2)
		for (size_t i = 0; i < 5; i++)
			if (!strcmp(name, wanted[i].name))
				value[i] = kib;
	if (f)
		fclose(f);
	fputc('\n', p->out);
	for (size_t i = 0; i < 5; i++) {
		fprintf(p->out, "%s %14lldK\n", wanted[i].shown, value[i]);
		if (i == 1)
			fprintf(p->out, "        Used: %14lldK\n", value[0] - value[1]);
	}
}

static void show_disk(const struct platform *p)
{
	const char *dir = sim_host_options(p->call->host)->dir;
	struct statvfs fs;
	unsigned long long total, spare;

	if (!dir || statvfs(dir, &fs) < 0 || !fs.f_blocks)
		return;
	total = (unsigned long long)fs.f_blocks * fs.f_frsize / 1024;
	spare = (unsigned long long)fs.f_bavail * fs.f_frsize / 1024;
	fprintf(p->out, "\n%24s%16s%16s\n", "Total", "Free", "Used");
	fprintf(p->out, "Disk/active  %10lluK%15lluK%15lluK (%llu%%)\n", total, spare,
		total - spare, (total - spare) * 100 / total);
}

/* ---- the version ------------------------------------------------------------------------- */

/* Which release the database says it is of. */
static int show_release(struct platform *p, const char *title)
{
	char *text = platform_rows(
		p, "select version from componentversion where softwarecomponent = 'cm-ver'");

	if (!text)
		return -1;
	fprintf(p->out, "%s %.*s (Rehome " REHOME_VERSION ")\n", title, (int)strcspn(text, "\n"),
		text);
	free(text);
	return 0;
}

int platform_show_version(struct platform *p)
{
	return show_release(p, "Active Master Version:");
}

int platform_show_status(struct platform *p)
{
	fprintf(p->out, "\nHost Name          : %s\n", p->node);
	show_date(p);
	if (show_release(p, "Product Ver        :") < 0)
		return -1;
	show_load(p);
	show_memory(p);
	show_disk(p);
	return 0;
}

/* ---- the cluster ------------------------------------------------------------------------- */

/* Nodes are connected since their oldest open path, and apart since the last change of any. */
static int64_t connection_since(const struct platform *p, uint8_t node, bool connected)
{
	size_t n;
	const struct sim_host *host = p->call->host;
	const struct sim_program *all = sim_host_programs(p->call->host, &n);
	int64_t last_ns = 0;

	if (connected && node != p->number)
		return sim_host_nodes_connected_since(host, p->number, node);
	for (const struct sim_program *a = all; a < all + n; a++)
		for (const struct sim_program *b = all; a->node == p->number && b < all + n; b++) {
			const int64_t since_ns = MAX(sim_host_path_since(host, a, b),
						     sim_host_path_since(host, b, a));

			if (b->node == node)
				last_ns = MAX(last_ns, since_ns);
		}
	return last_ns ? last_ns : sim_host_now(host);
}

static void show_connection(const struct platform *p, uint8_t node)
{
	const bool connected =
		node == p->number || sim_host_nodes_connected(p->call->host, p->number, node);
	const struct tm since = platform_date(p, connection_since(p, node, connected));
	char date[64];

	strftime(date, sizeof(date), "%a %b %e %H:%M:%S %Y", &since);
	fputs(connected ? " authenticated" : " not authenticated", p->out);
	if (node != p->number)
		fprintf(p->out, " %s since %s", connected ? "using TCP" : "- INITIATOR", date);
}

int platform_show_cluster(struct platform *p)
{
	const struct sim_topology *t = sim_host_options(p->call->host)->topology;

	for (size_t i = 0; i < t->nodes_n; i++) {
		char address[32];

		if (!*t->nodes[i].name)
			continue;
		platform_address(p, (uint8_t)(i + 1), address);
		/* SSH clients get all of CUCM's columns; the local shell prints the short form. */
		if (p->call->from)
			fprintf(p->out, "%s %s %s %s", address, t->nodes[i].name, t->nodes[i].name,
				i ? "Subscriber callmanager DBSub" : "Publisher callmanager DBPub");
		else
			fprintf(p->out, "%s %s %s", address, t->nodes[i].name,
				i ? "Subscriber" : "Publisher");
		show_connection(p, (uint8_t)(i + 1));
		fputc('\n', p->out);
	}
	fputs("\nServer Table (processnode) Entries\n----------------------------------\n", p->out);
	for (size_t i = 0; i < t->nodes_n; i++)
		if (*t->nodes[i].name)
			fprintf(p->out, "%s\n", t->nodes[i].name);
	return 0;
}
