/*
 * export.h - generates a Bulk Administration export of any size, for benchmarks.
 *
 * The cluster has 8 nodes, cucm1.example.com and so on, and a site for each 100 devices, up to 20.
 * Each site has a pool with a group of two or three nodes, and a gateway that 911 reaches through a
 * local route group. All sites but the first have a location and an SRST reference.
 *
 * Of the devices, up to 20 are route points and 5 % are CTI ports; the rest are SCCP and SIP phones.
 * Each has one +E.164 line. The route points forward to phones on no answer and on failure.
 * Application users app01, app02 and so on each control one route point and a share of the ports.
 * Every second phone has an end user. No single failure leaves a device without a CallManager.
 */
#ifndef SIM_TOOLS_BENCH_EXPORT_H
#define SIM_TOOLS_BENCH_EXPORT_H

#include <stddef.h>
#include <stdio.h>

#include "sim/base/error.h"

#define BENCH_EXPORT_NODES 8
#define BENCH_CHAIN_PHONES 20 /* at each site, on average */

#define BENCH_SITES	   10000 /* of bench_sites_create, at full size */
#define BENCH_SITE_DEVICES 5	 /* what such a site counts as for --devices */

/* Writes the CSV files into a folder, which is created if necessary. 0, or -1 with *err. */
int bench_export_write(const char *folder, size_t devices, struct sim_error *err);
/* Creates the database that the import of that export gives, by copying a kept one if possible. */
int bench_export_import(const char *database, size_t devices, struct sim_error *err);
/* Keeps a copy of such a database in memory, for the last two sizes. */
int bench_export_keep(const char *database, size_t devices, struct sim_error *err);

/* export_chain.c: creates the database of a chain with that many sites, which differ from each other. */
int bench_export_chain(const char *database, size_t sites, struct sim_error *err);

/* row_sites.c: the same from a topology, in which each site has SRST, a phone and a gateway. */
int bench_sites_create(const char *database, size_t sites, struct sim_error *err);

/* ---- for both generators ---- */

struct bench_sizes {
	size_t phones, ports, route_points;
	int sites; /* the first is the main site */
};

struct bench_file {
	const char *name; /* NULL ends a list */
	void (*write)(FILE *out, const struct bench_sizes *n);
};

/* Writes these files, and those of the nodes, their groups CMG-1 and so on, and their limits. */
int bench_export_files(const char *folder, const struct bench_file *files,
		       const struct bench_sizes *n, struct sim_error *err);

#endif
