/* db_sip: writes and reads digest users and SIP trunks.
 *
 * The conventions are those of db_record.h. A phone is an outside phone if it uses SIP without TLS
 * and has a digest user who has digest credentials; see struct db_device.
 */
#ifndef COMMON_DB_DB_SIP_H
#define COMMON_DB_DB_SIP_H

#include "common/db/db_hunt.h"

#define DB_DIGEST_REALM		  "ccmsipline"
#define DB_DIGEST_SIZE		  33 /* an MD5 hash in hexadecimal, and a NUL */
#define DB_TRUNK_DESTINATIONS_MAX 16
#define DB_ROUTE_MEMBERS_MAX	  100 /* of a route group or route list */
#define DB_ALL_DIGITS		  99  /* sipdevice.sigdigits */
#define DB_SIP_PORT		  5060

/* ---- outside phones ------------------------------------------------------------------------- */

/* Stores the hash of an end user's digest password. NULL or "" removes the credentials. */
int db_set_digest_password(struct db *db, const char *userid, const char *password,
			   struct db_error *err);
/* The same with the hash, as struct db_outside_phone has it, or "". */
int db_set_digest_hash(struct db *db, const char *userid, const char *ha1, struct db_error *err);
/* Replaces the digest user of a phone. NULL or "" removes it. */
int db_set_digest_user(struct db *db, const char *device, const char *userid, struct db_error *err);

struct db_outside_phone {
	char device[DB_NAME];
	char user[DB_NAME];
	char ha1[DB_DIGEST_SIZE]; /* sip_digest_ha1(user, DB_DIGEST_REALM, password) */
};
/* The first outside phone of a digest user, or DB_ENOTFOUND. */
int db_outside_phone(struct db *db, const char *userid, struct db_outside_phone *phone,
		     struct db_error *err);
int db_each_outside_phone(struct db *db, int (*each)(void *arg, const struct db_outside_phone *p),
			  void *arg, struct db_error *err);

/* ---- trunks --------------------------------------------------------------------------------- */

struct db_destination {
	const char *address; /* an IPv4 address or a host name, which Rehome does not resolve */
	int port;
	int order; /* for the writers: sortorder, or 0 for its position */
};

/* N for "127.c.0.N", where c stands for the number of the cluster; otherwise 0. */
unsigned db_cluster_host(const char *address);

/* Checks the characters of the name. */
int db_check_trunk_name(const char *name, struct db_error *err);

/* Splits "ADDRESS" or "ADDRESS:PORT". d->address points into `address`. */
#define DB_ADDRESS_SIZE 256
int db_parse_destination(const char *text, char address[DB_ADDRESS_SIZE], struct db_destination *d,
			 struct db_error *err);

struct db_ping {
	bool enabled;
	int up_s, down_s; /* intervals while the destination is up and while it is down */
	int retry_ms, retries;
};

struct db_trunk {
	const char *name;
	const char *description;
	const char *pool;
	const char *location;  /* NULL for Hub_None; only for the writer */
	struct db_group group; /* of the pool; ignored by the writer */
	bool all_nodes;	       /* it runs on all nodes, not only on those of its group */
	bool udp;	       /* the outgoing transport; otherwise TCP */
	struct db_destination destinations[DB_TRUNK_DESTINATIONS_MAX];
	size_t destinations_n;
	const char *css;	/* this and the next two apply to inbound calls */
	int significant_digits; /* 0 to 32, or DB_ALL_DIGITS */
	const char *prefix;
	const char *media_list;
	bool mtp_required;
	unsigned codecs;     /* enum db_codecs; the writer takes 0 for any */
	struct db_ping ping; /* if enabled, the writer adds a SIP profile with the trunk's name */
};

int db_add_trunk(struct db *db, const struct db_trunk *trunk, struct db_error *err);
/* Replaces the destinations of the trunk with that pkid. */
int db_set_destinations(struct db *db, const char *trunk_pkid, const struct db_destination *list,
			size_t n, struct db_error *err);
/* Makes the route pattern with that pkid lead to a trunk, gateway or route list, or to none. */
int db_set_route(struct db *db, const char *pattern_pkid, const char *target, struct db_error *err);

int db_each_trunk(struct db *db, int (*each)(void *arg, const struct db_trunk *t), void *arg,
		  struct db_error *err);

bool db_gateway_is_mgcp(const struct db_gateway *gateway);
bool db_gateway_is_isdn(const struct db_gateway *gateway);
/* The CallManagers of a gateway: its own group if it has one, otherwise that of its pool. */
int db_gateway_group(struct db *db, const struct db_gateway *gateway, struct db_group *group,
		     struct db_error *err);

#endif
