/*
 * topology.h - what a cluster consists of: nodes, groups, pools, devices, users, parameters.
 *
 * The source is a Lua file that returns one table and does nothing else, or sim_topology_generate for
 * `up --nodes N`. It is checked as a whole when it is loaded; an error lists all mistakes with their lines.
 * sim_topology_fill writes all of it into an empty database. sim_topology_read reads from a database
 * the parts that the harness needs; the servers read the rest themselves.
 *
 * Texts belong to the topology and live as long as it does.
 */
#ifndef SIM_HARNESS_TOPOLOGY_H
#define SIM_HARNESS_TOPOLOGY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "common/base/phone_model.h"
#include "sim/base/error.h"
#include "sim/base/gate.h"

struct db;
struct db_device_profile;
struct db_error;
struct db_gateway;
struct db_directory_server;
struct db_hunt_list;
struct db_hunt_pilot;
struct db_line_group;
struct db_local_route_group;
struct db_media_group;
struct db_media_list;
struct db_media_resource;
struct db_login_service;
struct db_park_number;
struct db_placeholder;
struct db_pool_route_group;
struct db_route_group;
struct db_route_list;
struct db_route_pattern;
struct db_srst_reference;
struct db_translation;
struct db_trunk;
struct db_unchecked;
struct db_role_group;
struct db_voice_mail_pilot;
struct sim_site;
struct sim_site_pool;

#define SIM_TOPOLOGY_NODES   20
#define SIM_TOPOLOGY_MEMBERS 3
#define SIM_TOPOLOGY_LINES   PHONE_LINES_MAX
#define SIM_TOPOLOGY_DEVICES 200000

struct sim_node {
	const char *name; /* node i has number i + 1; "" = there is none of that number */
	bool callmanager; /* activated */
	bool ctimanager;
	bool webdialer;
	bool management;
	const char *description;
};

struct sim_group {
	const char *name;
	const char *nodes[SIM_TOPOLOGY_MEMBERS];
	size_t nodes_n;
};

struct sim_pool {
	const char *name;
	const char *group;
	const char *media_list;		   /* only in a file */
	unsigned site;			   /* see site.h */
	const struct sim_site_pool *entry; /* in that site; NULL at the main site */
};

struct sim_line {
	const char *dn;		  /* in the plain spelling; see common/base/e164.h */
	const char *pickup_group; /* NULL: in none */
	const char *partition;	  /* this and what follows: NULL or 0 = not set */
	const char *display, *label, *description;
	const char *alerting_name;
	const char *cfa, *cfb, *cfna, *cfof, *cfur;
	const char *cfb_int, *cfna_int, *cfur_int; /* of internal calls; not set: as those above */
	const char *css; /* calling search spaces: of the line, of its forwards */
	const char *cfa_css, *cfb_css, *cfna_css, *cfur_css, *cfof_css;
	const char *cfb_int_css, *cfna_int_css, *cfur_int_css;
	int index;	 /* 0: its position among the lines of the device */
	int auto_answer; /* typeautoanswer; 0 = off */
	int ring_s;	 /* Call Forward No Answer Ring Duration */
	int max_calls;
	int busy_trigger;
	bool cti_restricted;
	bool escaped; /* the topology writes dn with \+, and so does its database */
	/* A shared line has the settings of all its appearances; this is the entry as it was written. */
	const struct sim_line *written;
};

enum sim_kind {
	SIM_PHONE,
	SIM_PORT,
	SIM_ROUTE_POINT,
};

struct sim_device {
	const char *name;
	enum sim_kind kind;
	int model;
	bool sip;
	bool udp;		/* SIP phones; else TCP */
	bool encrypted;		/* a security profile over TLS */
	const char *dial_rules; /* SIP phones: a set of them, or NULL */
	bool enbloc;
	bool extension_mobility;
	bool cti_restricted;
	bool mtp_required; /* only in a file */
	const char *pool;
	const char *css;			      /* calling search space, or NULL */
	const char *description, *owner, *media_list; /* only in a file */
	struct sim_line *lines;
	size_t lines_n;
	bool without_lines; /* in a file; as from a database, it then has one with the number "-" */
	/* An outside phone registers over real SIP; no simulated phone is started for it. The password
	 * is NULL if the phone was read from a database, which stores only a hash. */
	bool outside;
	const char *digest_user, *digest_password, *digest_hash;
	/* The entry of the file that defines it: its name, and its position in its list, from 1. */
	const char *entry;
	size_t position;
};

struct sim_dial_rules { /* of SIP phones; each a pattern and perhaps a time-out: "8,..... 0" */
	const char *name;
	const char **rules;
	size_t rules_n;
};

struct sim_space { /* a calling search space */
	const char *name;
	const char **partitions;
	size_t partitions_n;
};

struct sim_pickup_group {
	const char *name;
	const char *number, *partition;
};

struct sim_user {
	const char *name;
	const char *password;	   /* NULL if it is unknown, or if there is none */
	const char *password_hash; /* from the file, or see sim_topology_read_details */
	bool application;
	const char *display; /* a person's name in the directory; NULL = as he logs in */
	const char **groups; /* "Standard CTI Enabled" ... */
	size_t groups_n;
	const char **devices; /* Controlled Devices */
	size_t devices_n;
};

struct sim_application { /* one that starts with the cluster */
	const char *name;
	const char *kind; /* "autoattendant" ... */
	const char *user;
	const char *password; /* NULL = the user's of this topology */
	const char **ctimanagers;
	size_t ctimanagers_n;	 /* 0 = all nodes that have one */
	const char *config;	 /* as struct sim_app_spec has it; a table is written as a text */
	const char *config_text; /* of a path: the copy in a database, or NULL */
	const char *clock;
	const char *key;
	const struct sim_gate *gate; /* as in struct sim_app_spec */
};

struct sim_parameter {
	const char *name;
	const char *value;
};

struct sim_topology {
	const char *name;  /* "three-nodes" */
	bool auto_restart; /* a service that died is started again, three times in a row */
	const char *path;  /* NULL = generated */
	bool from_database;
	const struct sim_gate *gate; /* for the applications that it stores, if it is one */
	const char *source;	     /* the text of the file, for the bundle; NULL = generated */
	struct sim_node *nodes;
	size_t nodes_n;
	struct sim_group *groups;
	size_t groups_n;
	struct sim_pool *pools; /* in strcmp() order */
	size_t pools_n;
	struct sim_site *sites; /* see site.h */
	size_t sites_n;
	bool sites_declared; /* by a topology, so whatever they do not list is at the main site */
	bool sites_fixed;    /* they are not those of the database, and do not follow it */
	uint32_t nodes_assumed; /* a bit for each node number whose site is only assumed */
	const char **partitions;
	size_t partitions_n;
	struct sim_dial_rules *dial_rules;
	size_t dial_rules_n;
	struct sim_space *spaces;
	size_t spaces_n;
	/* These are not read from a database. See common/db/db_field.def. */
	struct db_translation *translations;
	size_t translations_n;
	struct db_route_pattern *route_patterns;
	size_t route_patterns_n;
	const char *route_pattern_with_css; /* for a warning: that field has no effect there */
	const char *retired; /* for a warning: a retired switch that is set to false */
	struct db_park_number *park_numbers;
	size_t park_numbers_n;
	struct db_voice_mail_pilot *voice_mail_pilots;
	size_t voice_mail_pilots_n;
	struct db_srst_reference *srst_references;
	size_t srst_references_n;
	struct db_role_group *user_groups;
	size_t user_groups_n;
	struct db_unchecked *unchecked;
	size_t unchecked_n;
	struct db_placeholder *placeholders;
	size_t placeholders_n;
	struct sim_line *numbers; /* that are on no device */
	size_t numbers_n;
	struct sim_pickup_group *pickup_groups;
	size_t pickup_groups_n;
	/* See common/db/db_hunt.h. These five do not follow later changes to the database. */
	struct db_line_group *line_groups;
	size_t line_groups_n;
	struct db_hunt_list *hunt_lists;
	size_t hunt_lists_n;
	struct db_hunt_pilot *hunt_pilots;
	size_t hunt_pilots_n;
	struct db_media_resource *media_resources; /* these three are read with the trunks */
	size_t media_resources_n;
	struct db_media_group *media_groups;
	size_t media_groups_n;
	struct db_media_list *media_lists;
	size_t media_lists_n;
	struct db_device_profile *device_profiles;
	size_t device_profiles_n;
	struct db_login_service *login_services;
	size_t login_services_n;
	struct db_trunk *sip_trunks; /* see common/db/db_sip.h */
	size_t sip_trunks_n;
	struct db_directory_server *directory_servers; /* read together with the trunks */
	size_t directory_servers_n;
	struct db_gateway *gateways; /* see common/db/db_field.def */
	size_t gateways_n;
	struct db_route_group *route_groups; /* without the local ones */
	size_t route_groups_n;
	struct db_local_route_group *local_route_groups;
	size_t local_route_groups_n;
	struct db_pool_route_group *pool_route_groups;
	size_t pool_route_groups_n;
	struct db_route_list *route_lists;
	size_t route_lists_n;
	struct sim_device *devices; /* phones, ports, route points, each in the order of the file */
	size_t devices_n;
	struct sim_user *users;
	size_t users_n;
	struct sim_application *apps;
	size_t apps_n;
	struct sim_parameter *parameters;
	size_t parameters_n;
	struct sim_memory *memory;
};

/* A name ("three-nodes": looked for as sim/topologies/NAME.lua from the working directory upwards,
 * and beside the programs) or a path. */
int sim_topology_load(struct sim_topology **topology, const char *name, struct sim_error *err);
/* From a text; name is used in messages. */
int sim_topology_parse(struct sim_topology **topology, const char *name, const char *text,
		       struct sim_error *err);
/* n nodes ccm1 .. ccmN; a group of the first two; eight phones, a route point, four ports, the
 * application user ivr; as three-nodes.lua. */
int sim_topology_generate(struct sim_topology **topology, int nodes, struct sim_error *err);
/* What a database holds, path being that of its file. */
int sim_topology_read(struct sim_topology **topology, const char *path, struct sim_error *err);
/* The same, but a file of an older version is not upgraded. */
int sim_topology_read_only(struct sim_topology **topology, const char *path, struct sim_error *err);
/* Adds what the invariants check: all lines with their forwards, and the users' password hashes and
 * rights. Call it once, with a copy of the topology's database. */
int sim_topology_read_details(struct sim_topology *t, struct db *db, struct sim_error *err);
/* Reads the pools and sites again, from a database that the topology has filled. */
int sim_topology_read_sites(struct sim_topology *t, struct db *db, struct sim_error *err);
/* A new topology with only the nodes, pools and sites of a database, or NULL if they cannot be read. */
struct sim_topology *sim_topology_only_sites(struct db *db);
/* Whether the name is meant for a database: the file is one, or its name ends in .db. */
bool sim_topology_names_database(const char *name);
/* Whether the path looks like a CUCM export: an archive, a CSV file or a folder that contains one. */
bool sim_topology_names_export(const char *path);
/* sim_topology_read_only for a database, and sim_topology_load for any other name. */
int sim_topology_open(struct sim_topology **topology, const char *name, struct sim_error *err);
/* A database in memory: a copy of the topology's, or a new one that it fills. */
int sim_topology_scratch(const struct sim_topology *t, uint64_t seed, struct db **db,
			 struct sim_error *err);
void sim_topology_destroy(struct sim_topology **topology);
/* Makes the config paths of applications absolute, for a process that leaves its working directory. */
void sim_topology_anchor_configs(struct sim_topology *topology);

/* Writes all of it into an empty database, in one transaction. */
int sim_topology_fill(const struct sim_topology *topology, struct db *db, struct sim_error *err);
/* Sets a valid service parameter for the whole cluster, or removes it if its value is NULL. Returns 0
 * or one of DB_CODES. */
int sim_parameter_store(struct db *db, const struct sim_parameter *parameter, struct db_error *e);
/* Whether the application logs in with a password other than its user's. */
bool sim_application_has_wrong_password(const struct sim_topology *t,
					const struct sim_application *a);
/* Sets auto_restart, if that is what the parameter stands for. */
void sim_topology_apply(struct sim_topology *topology, const struct sim_parameter *parameter);
/* Sets a valid service parameter for the whole cluster, and removes the values of single nodes. */
int sim_topology_override(const struct sim_topology *topology, struct db *db,
			  const struct sim_parameter *parameter, struct sim_error *err);

/* An object of that `rehome admin` type and name will be added, so checks must accept the name. */
void sim_topology_expect(struct sim_topology *topology, const char *kind, const char *name);

/* Looks; NULL or 0 when there is none. */
int sim_topology_node(const struct sim_topology *topology, const char *name); /* its number */
const struct sim_device *sim_topology_device(const struct sim_topology *topology, const char *name);
/* The same, ignoring case as the database does (db_name.h). */
const struct sim_device *sim_topology_find_device(const struct sim_topology *t, const char *name);
/* If name is a device's name in another case, overwrites it and returns true. It may be NULL. */
bool sim_topology_respell(const struct sim_topology *topology, char *name);
const struct sim_pool *sim_topology_pool(const struct sim_topology *topology, const char *name);
const struct sim_application *sim_topology_app(const struct sim_topology *topology,
					       const char *name);
const struct sim_user *sim_topology_user(const struct sim_topology *topology, const char *name);
/* Whether the phones program runs this device. */
static inline bool sim_device_simulated(const struct sim_device *d)
{
	return d->kind == SIM_PHONE && !d->outside;
}
/* A voice mail port is a simulated SCCP phone that answers by itself, and has no SRST and no CTI. */
static inline bool sim_device_is_voice_mail(const struct sim_device *d)
{
	return d->kind == SIM_PHONE && d->model == PHONE_MODEL_VOICE_MAIL;
}
/* Compares two devices for qsort(). */
int sim_device_by_name(const void *a, const void *b);
/* The group of a device, through its pool. */
const struct sim_group *sim_topology_group_of(const struct sim_topology *topology,
					      const struct sim_device *device);

#endif
