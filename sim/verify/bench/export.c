#include "sim/verify/bench/export.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "common/db/db.h"
#include "sim/base/output.h"
#include "sim/host/run_dir.h"
#include "sim/verify/bench/cluster.h"
#include "sim/tools/import/import.h"

#define ROUTE_POINTS_MAX 20
#define SITES_MAX	 20
#define SITE_DEVICES	 100 /* for each further site */
#define FILLER_COLUMNS	 240 /* makes phone.csv as wide as CUCM 14 does for one line */
#define LOCAL_GROUP	 "Standard Local Route Group"
#define PHONE_NUMBER	 "+1999%07zu"

static size_t pool_of(const struct bench_sizes *n, size_t device)
{
	return device % (size_t)n->sites + 1;
}

static const char *endpoint_of(int site)
{
	return site % 2 ? "S0/SU0/DS1-0@" : "";
}

static void write_callmanagers(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("SERVER,CISCO UNIFIED CALLMANAGER NAME\n", out);
	for (int i = 1; i <= BENCH_EXPORT_NODES; i++)
		fprintf(out, "cucm%d.example.com,CM_cucm%d\n", i, i);
}

/* A backup carries its partner's devices as well as its own. */
static void write_parameters(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("PARAM NAME,PARAM VALUE,SERVICE TYPE\n"
	      "Maximum Number of Registered Devices,15000,Cisco CallManager\n",
	      out);
}

/* Nodes back each other up in pairs, and every second group has a third member. */
static void write_groups(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("CALL MANAGER GROUP NAME,CALL MANAGER 1,CALL MANAGER 2,CALL MANAGER 3\n", out);
	for (int i = 0; i < BENCH_EXPORT_NODES; i++) {
		fprintf(out, "CMG-%d,CM_cucm%d,CM_cucm%d,", i + 1, i + 1, (i ^ 1) + 1);
		if (i % 2)
			fprintf(out, "CM_cucm%d", (i + 1) % BENCH_EXPORT_NODES + 1);
		fputc('\n', out);
	}
}

static void write_pools(FILE *out, const struct bench_sizes *n)
{
	fputs("DEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP,SRST REFERENCE,LOCATION,"
	      "Local Route Group 1,Route Group 1\n"
	      "DP-1,CMG-1,Disable,NULL," LOCAL_GROUP ",RG-1\n",
	      out);
	for (int i = 2; i <= n->sites; i++)
		fprintf(out, "DP-%d,CMG-%d,SRST-%d,Site-%d," LOCAL_GROUP ",RG-%d\n", i,
			(i - 1) % BENCH_EXPORT_NODES + 1, i, i, i);
}

static void write_srst(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME,IP ADDRESS1\n", out);
	for (int i = 2; i <= n->sites; i++)
		fprintf(out, "SRST-%d,192.0.2.%d\n", i, i);
}

/* Each site has one gateway, which is the only member of its local route group. */
static void write_gateways(FILE *out, const struct bench_sizes *n)
{
	fputs("DEVICE NAME,PROTOCOL,DEVICE POOL,CSS\n", out);
	for (int i = 1; i <= n->sites; i++)
		fprintf(out, "%sgw%d.example.com,%s,DP-%d,CSS-Internal\n", endpoint_of(i), i,
			i % 2 ? "MGCP" : "H.323", i);
}

static void write_route_groups(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME,DEVICE NAME 1\n", out);
	for (int i = 1; i <= n->sites; i++)
		fprintf(out, "RG-%d,%sgw%d.example.com\n", i, endpoint_of(i), i);
}

static void write_route_lists(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("NAME,CALLMANAGER GROUP,RUN ON ALL ACTIVE UNIFIED CM NODES,ROUTE GROUP 1\n"
	      "RL-Local,CMG-1,t," LOCAL_GROUP "\n",
	      out);
}

static void write_route_patterns(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("ROUTE PATTERN,ROUTE PARTITION,URGENT PRIORITY,GATEWAY/ROUTE LIST\n"
	      "911,PT-Internal,t,RL-Local\n",
	      out);
}

static void write_partitions(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("NAME,DESCRIPTION\nPT-Internal,Directory numbers\n", out);
}

static void write_search_spaces(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("NAME,ROUTE PARTITION 1\nCSS-Internal,PT-Internal\n", out);
}

static void end_phone_row(FILE *out)
{
	for (int i = 0; i < FILLER_COLUMNS; i += 4)
		fputs(",,f,,Default", out);
	fputc('\n', out);
}

static void write_phones(FILE *out, const struct bench_sizes *n)
{
	static const char *const models[] = { "Cisco 8845,SIP", "Cisco 7965,SCCP", "Cisco 7841,SIP",
					      "Cisco 7945,SCCP", "Cisco 8851,SIP" };

	fputs("Device Name,Description,Device Pool,CSS,Owner User ID,Device Type,Device Protocol,"
	      "Allow CTI Control Flag,Directory Number 1,Route Partition 1,Alerting Name 1,Display "
	      "1,"
	      "Maximum Number of Calls 1,Busy Trigger 1,Forward No Answer Internal Destination 1,"
	      "Forward No Answer Internal CSS 1",
	      out);
	for (int i = 1; i <= FILLER_COLUMNS; i++)
		fprintf(out, ",Setting %d", i);
	fputc('\n', out);
	for (size_t i = 0; i < n->phones; i++) {
		fprintf(out, "SEP02%010zX,Desk %zu,DP-%zu,CSS-Internal,", i, i, pool_of(n, i));
		if (i % 2 == 0)
			fprintf(out, "user%06zu", i);
		fprintf(out,
			",%s,t,\\" PHONE_NUMBER ",PT-Internal,Desk %zu,Desk %zu,4,2,,CSS-Internal",
			models[i % (sizeof(models) / sizeof(models[0]))], i, i, i);
		end_phone_row(out);
	}
	for (size_t i = 0; i < n->ports; i++) {
		fprintf(out,
			"CTIP_%06zu,Port %zu,DP-%zu,CSS-Internal,,CTI Port,SCCP,t,\\+1998%07zu,"
			"PT-Internal,,,2,1,,",
			i, i, pool_of(n, i), i);
		end_phone_row(out);
	}
}

static void write_route_points(FILE *out, const struct bench_sizes *n)
{
	static const char *const forwards[] = { "NO ANSWER INTERNAL", "NO ANSWER EXTERNAL",
						"ON CTI FAILURE", "UNREGISTERED INTERNAL",
						"UNREGISTERED EXTERNAL" };
	const size_t forwards_n = sizeof(forwards) / sizeof(forwards[0]);

	fputs("DEVICE NAME,DEVICE POOL,CSS,DIRECTORY NUMBER 1,ROUTE PARTITION 1", out);
	for (size_t k = 0; k < forwards_n; k++)
		fprintf(out, ",FORWARD %s DESTINATION 1,FORWARD %s CSS 1", forwards[k],
			forwards[k]);
	fputc('\n', out);
	for (size_t i = 0; i < n->route_points; i++) {
		fprintf(out, "RP_%02zu,DP-%zu,CSS-Internal,\\+1997%07zu,PT-Internal", i + 1,
			pool_of(n, i), i);
		for (size_t k = 0; k < forwards_n; k++)
			fprintf(out, "," PHONE_NUMBER ",CSS-Internal", i);
		fputc('\n', out);
	}
}

static void write_end_users(FILE *out, const struct bench_sizes *n)
{
	fputs("USER ID,LAST NAME,TELEPHONE NUMBER,ACCESS CONTROL GROUP 1,DEVICE NAME 1\n", out);
	for (size_t i = 0; i < n->phones; i += 2)
		fprintf(out,
			"user%06zu,Desk %zu," PHONE_NUMBER ",Standard CCM End Users,SEP02%010zX\n",
			i, i, i, i);
}

static void write_applications(FILE *out, const struct bench_sizes *n)
{
	const size_t each = (n->ports + n->route_points - 1) / n->route_points;

	fputs("APPLICATION USER NAME,DIR GROUP NAME 1", out);
	for (size_t k = 0; k <= each; k++)
		fprintf(out, ",DEVICE NAME %zu", k + 1);
	fputc('\n', out);
	for (size_t i = 0; i < n->route_points; i++) {
		fprintf(out, "app%02zu,Standard CTI Enabled,RP_%02zu", i + 1, i + 1);
		for (size_t port = i * each; port < (i + 1) * each; port++)
			if (port < n->ports)
				fprintf(out, ",CTIP_%06zu", port);
			else
				fputc(',', out);
		fputc('\n', out);
	}
}

static int write_files(const char *folder, const struct bench_file *file,
		       const struct bench_sizes *n, struct sim_error *err)
{
	for (; file->name; file++) {
		char path[PATH_MAX];
		FILE *out;

		snprintf(path, sizeof(path), "%s/%s.csv", folder, file->name);
		out = fopen(path, "we");
		if (out)
			file->write(out, n);
		if (!out || (ferror(out) | fclose(out)))
			return sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(errno));
	}
	return 0;
}

int bench_export_files(const char *folder, const struct bench_file *files,
		       const struct bench_sizes *n, struct sim_error *err)
{
	static const struct bench_file common[] = {
		{ "callmanager", write_callmanagers },
		{ "callmanagergroup", write_groups },
		{ "serviceparameter", write_parameters },
		{ NULL, NULL },
	};

	if (sim_output_folder(folder, err) < 0 || write_files(folder, common, n, err) < 0)
		return -1;
	return write_files(folder, files, n, err);
}

int bench_export_write(const char *folder, size_t devices, struct sim_error *err)
{
	static const struct bench_file files[] = {
		{ "devicepool", write_pools },
		{ "partition", write_partitions },
		{ "css", write_search_spaces },
		{ "phone", write_phones },
		{ "ctiroutepoint", write_route_points },
		{ "enduser", write_end_users },
		{ "appuser", write_applications },
		{ "srst", write_srst },
		{ "gateway", write_gateways },
		{ "routegroup", write_route_groups },
		{ "routelist", write_route_lists },
		{ "routepattern", write_route_patterns },
		{ NULL, NULL },
	};
	struct bench_sizes n = { .ports = devices / 20, .route_points = devices / 20 + 1 };

	n.sites =
		devices / SITE_DEVICES < SITES_MAX ? (int)(devices / SITE_DEVICES) + 1 : SITES_MAX;
	if (n.route_points > ROUTE_POINTS_MAX)
		n.route_points = ROUTE_POINTS_MAX;
	n.phones = devices > 1 ? devices - n.ports - n.route_points : 1;
	return bench_export_files(folder, files, &n, err);
}

static struct kept {
	size_t devices;
	struct db_template *image;
} kept[2]; /* the newest first */

static struct db_template *kept_image(size_t devices)
{
	return kept[0].devices == devices   ? kept[0].image
	       : kept[1].devices == devices ? kept[1].image
					    : NULL;
}

int bench_export_keep(const char *database, size_t devices, struct sim_error *err)
{
	struct db_error e = { 0 };
	struct db *db;

	if (kept_image(devices))
		return 0;
	if (db_open(&db, database, DB_READ_WRITE, &e) < 0)
		return sim_fail_db(err, database, &e);
	db_template_destroy(&kept[1].image);
	kept[1] = kept[0];
	kept[0] = (struct kept){ devices, db_template_new(db) };
	db_close(&db);
	return 0;
}

int bench_export_import(const char *database, size_t devices, struct sim_error *err)
{
	char folder[PATH_MAX - 40];
	int result;

	if (kept_image(devices))
		return bench_database_write(kept_image(devices), database, err);
	snprintf(folder, sizeof(folder), "%s.export", database);
	result = bench_export_write(folder, devices, err);
	if (result == 0)
		result = import_export(folder, database, false, NULL, err);
	sim_remove_tree(folder);
	return result < 0 ? -1 : bench_export_keep(database, devices, err);
}
