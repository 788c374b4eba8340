/*
 * collector.h - each node's memory of device registrations and CTI connections.
 *
 * Like CUCM's RIS data collector, it is built from alarms, which it reads from the event logs. It
 * therefore costs the servers nothing, and keeps its records when a server fails or freezes. If a log
 * overflows before it has been read, the collector asks the servers for their current state.
 *
 * A host has one collector. It runs from the first activation of management, or from its first use.
 */
#ifndef SIM_HOST_COLLECTOR_H
#define SIM_HOST_COLLECTOR_H

#include <uthash.h>

#include "common/db/db.h"
#include "sim/host/host.h"

enum sim_registration_status {
	SIM_NOT_SEEN,
	SIM_REGISTERED,
	SIM_UNREGISTERED,
	SIM_REJECTED,
	SIM_PARTIALLY_REGISTERED, /* this and the next: only trunks */
	SIM_STATUS_UNKNOWN,
};

struct sim_registration {
	enum sim_registration_status status;
	int reason; /* of CAUSE_UNREG or, if rejected, CAUSE_REGFAIL */
	int model;  /* 0 if it is not known */
	bool sip, trunk;
	bool confirmed; /* during a resynchronization */
	unsigned attempts;
	unsigned calls_attempted;	/* since it registered */
	int64_t time_ns, active_ns;	/* of the last change of status, and of the last call */
	char address[SIM_ADDRESS_SIZE]; /* "" if it is not known */
	uint64_t station;		/* its process, packed; 0 = none */
	char *name;
	UT_hash_handle hh, by_station;
	char key[]; /* the name; that of a device in upper case */
};

enum sim_cti_status { SIM_CTI_OPEN, SIM_CTI_CLOSED, SIM_CTI_OPEN_FAILED };

/* A provider, a device of a provider, or a line of a device. A table that has lost records also has one
 * closed item whose name is NULL. */
struct sim_cti_item {
	enum sim_cti_status status;
	uint32_t reason; /* a CTIERR code, or 0 */
	int64_t time_ns;
	bool media;			/* devices: the application terminates the media */
	bool confirmed;			/* during a resynchronization */
	char address[SIM_ADDRESS_SIZE]; /* providers */
	char *name;			/* the user, the device or the number */
	struct sim_cti_item *items;	/* a hash table, oldest first */
	UT_hash_handle hh;
	char key[]; /* the connection ID, the device, or "NUMBER PARTITION" */
};

struct sim_collected {
	int64_t started_ns;		  /* when the node was powered on */
	struct sim_registration *devices; /* a hash table; skip those that are SIM_NOT_SEEN */
	struct sim_registration *trunks;  /* a hash table */
	struct sim_cti_item *providers;	  /* a hash table */
};

/* Brings the collector up to date. The result is valid until time passes on the host. */
struct sim_collector *sim_collector(struct sim_host *host);
const struct sim_collected *sim_collected(const struct sim_collector *c, uint8_t node);
/* H.323 gateways and hunt lists raise no alarms, so this updates their records, which are among the trunks. */
void sim_collector_place(struct sim_collector *c, bool hunt_lists);
/* An enabled hunt list or H.323 gateway, and the nodes of its CallManager group in order. */
struct sim_route_place {
	char name[DB_NAME], pool[DB_NAME];
	int model;
	uint8_t nodes[SDL_NODES_MAX];
	size_t nodes_n;
};
/* Returns false if the database cannot be read. */
bool sim_each_route_place(struct sim_host *host, bool hunt_lists,
			  void (*each)(void *arg, const struct sim_route_place *place), void *arg);
enum { SIM_MODEL_H323 = 62, SIM_MODEL_HUNT_LIST = 90, SIM_MODEL_MGCP = 121 };
/* NULL if the node has no record of the device. Ignores case. */
const struct sim_registration *sim_collected_device(const struct sim_collected *node,
						    const char *name);
/* The address of the application that last opened a device, or "". */
const char *sim_collector_opener(const struct sim_collector *c, const char *device);
/* A time of the host's clock in Unix seconds. The result for a given time never changes. */
long long sim_collector_time(const struct sim_collector *c, int64_t at_ns);
/* Whether the host has a collector, which needs sim_host_until to be called often. */
bool sim_collector_runs(const struct sim_host *host);

#endif
