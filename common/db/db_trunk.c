/* SIP trunks, and the destinations of route patterns. */
#include "common/db/db_sip.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_private.h"

#define PORT_MAX 65535
#define SPELLING "SELECT max(address) FROM siptrunkdestination WHERE ifx_address(address) = %Q"

/* Digits and dots that are not four numbers up to 255 are a mistyped address, not a host name. */
static bool is_address(const char *text)
{
	static const char allowed[] =
		"0123456789.-_abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
	int parts = 0;

	if (!*text || text[strspn(text, allowed)])
		return false;
	if (!strncmp(text, "127.c.", strlen("127.c.")))
		return db_cluster_host(text) != 0;
	if (text[strspn(text, "0123456789.")])
		return true;
	for (char *end;; text = end + 1) {
		const long part = strtol(text, &end, 10);

		if (end == text || part > 255 || (*text == '0' && end > text + 1))
			return false;
		parts++;
		if (!*end)
			return parts == 4;
	}
}

unsigned db_cluster_host(const char *address)
{
	static const char prefix[] = "127.c.0.";
	const size_t n = strlen(prefix);
	unsigned long host;
	char *end;

	if (strncmp(address, prefix, n) != 0 || address[n] < '1' || address[n] > '9')
		return 0;
	host = strtoul(address + n, &end, 10);
	return *end || host > 254 ? 0 : (unsigned)host;
}

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

int db_check_trunk_name(const char *name, struct db_error *err)
{
	if (!name[strspn(name, NAME_CHARACTERS)])
		return 0;
	return db_error_set(err, DB_EINPUT,
			    "The trunk name '%.128s' is not allowed: use letters, digits, dots, "
			    "underscores and dashes.",
			    name);
}

int db_parse_destination(const char *text, char address[DB_ADDRESS_SIZE], struct db_destination *d,
			 struct db_error *err)
{
	const size_t n = strcspn(text, ":");
	const char *port = text[n] ? text + n + 1 : NULL;
	const long number = port ? strtol(port, NULL, 10) : DB_SIP_PORT;

	snprintf(address, DB_ADDRESS_SIZE, "%.*s", (int)n, text);
	if (n >= DB_ADDRESS_SIZE || !is_address(address) || number < 1 || number > PORT_MAX ||
	    (port && port[strspn(port, "0123456789")]))
		return db_error_set(
			err, DB_EINPUT,
			"'%.100s' is not a trunk destination; write an IPv4 address and "
			"an optional port from 1 to 65535, such as 127.0.0.1:5070.",
			text);
	*d = (struct db_destination){ .address = address, .port = (int)number };
	return 0;
}

/* ---- writers -------------------------------------------------------------------------------- */

static const char *flag(bool value)
{
	return value ? "t" : "f";
}

static int add_destinations(struct db *db, const char *sip_device,
			    const struct db_destination *list, const bool *kept, size_t n,
			    struct db_error *err)
{
	for (size_t i = 0; i < n; i++) {
		char pkid[DB_PKID], text[DB_ADDRESS_SIZE + 16];
		const struct db_fact facts[DB_FACTS_MAX] = { { "destination", text } };

		snprintf(text, sizeof(text), "%s:%d", list[i].address, list[i].port);
		db_pkid(db, pkid);
		if (!(kept && kept[i]) &&
		    db_exec(db, DB_S_DESTINATION_ADD, "sstii", pkid, sip_device, list[i].address,
			    list[i].port, list[i].order ? list[i].order : (int)i + 1))
			return db_explain(db, err, "Adding a trunk destination", facts);
	}
	return 0;
}

/* Removes the rows of all other destinations. A row without a place is yet to be claimed. */
static int keep_destinations(struct db *db, const char *trunk, const struct db_destination *list,
			     bool *kept, size_t n)
{
	int rc = db_exec(db, DB_S_DESTINATIONS_UNPLACE, "s", trunk);

	for (size_t i = 0; i < n && !rc; i++) {
		rc = db_exec(db, DB_S_DESTINATION_PLACE, "stii", trunk, list[i].address,
			     list[i].port, list[i].order ? list[i].order : (int)i + 1);
		kept[i] = sqlite3_changes(db->sq);
	}
	return rc ? rc : db_exec(db, DB_S_DESTINATIONS_REMOVE, "s", trunk);
}

int db_set_destinations(struct db *db, const char *trunk_pkid, const struct db_destination *list,
			size_t n, struct db_error *err)
{
	const char *const doing = "Setting trunk destinations";
	struct db_query q = { db, doing, err, 0 };
	char sip_device[DB_PKID], *stored[DB_TRUNK_DESTINATIONS_MAX] = { 0 };
	struct db_destination spelled[DB_TRUNK_DESTINATIONS_MAX];
	bool kept[DB_TRUNK_DESTINATIONS_MAX];
	int rc = db_write_begin(db, err);

	if (rc)
		return rc;
	/* An address that a client has read for a placeholder is stored as that placeholder. */
	for (size_t i = 0; i < n; i++) {
		stored[i] = db->cluster.number ? db_query_join(&q, "", SPELLING, list[i].address)
					       : NULL;
		spelled[i] = list[i];
		spelled[i].address = stored[i] && *stored[i] ? stored[i] : list[i].address;
	}
	rc = q.rc ? q.rc : db_need(db, DB_S_SIP_DEVICE_PKID, "trunk", trunk_pkid, sip_device, err);
	if (rc == DB_ENOTFOUND) {
		db_pkid(db, sip_device);
		rc = db_exec(db, DB_S_SIP_DEVICE_ADD, "ssis", sip_device, trunk_pkid, DB_ALL_DIGITS,
			     "")
			     ? db_last_error(db, doing, err)
			     : 0;
	}
	/* The update enters the trunk in the log of changed objects. */
	if (!rc && (db_exec(db, DB_S_SIP_DEVICE_TOUCH, "s", sip_device) ||
		    keep_destinations(db, trunk_pkid, spelled, kept, n)))
		rc = db_last_error(db, doing, err);
	if (!rc)
		rc = add_destinations(db, sip_device, spelled, kept, n, err);
	for (size_t i = 0; i < n; i++)
		sqlite3_free(stored[i]);
	return db_write_end(db, rc, err);
}

static int add_trunk_rows(struct db *db, const struct db_trunk *t, const char *pool,
			  const char *css, const char *sip_device)
{
	const struct db_ping *p = &t->ping;
	char pkid[DB_PKID], profile[DB_PKID] = "";

	db_pkid(db, pkid);
	if (p->enabled)
		db_pkid(db, profile);
	return db_exec(db, DB_S_TRUNK_ADD, "stsssssissis", pkid, t->name, t->description, pool, css,
		       flag(t->all_nodes), profile, t->udp ? DB_TRANSPORT_UDP : DB_TRANSPORT_TCP,
		       t->location, flag(t->mtp_required), (int)t->codecs, t->media_list) ||
	       (p->enabled && db_exec(db, DB_S_SIP_PROFILE_ADD, "stiiii", profile, t->name, p->up_s,
				      p->down_s, p->retry_ms, p->retries)) ||
	       db_exec(db, DB_S_SIP_DEVICE_ADD, "ssis", sip_device, pkid, t->significant_digits,
		       e164_plain(t->prefix));
}

int db_add_trunk(struct db *db, const struct db_trunk *trunk, struct db_error *err)
{
	const struct db_fact facts[DB_FACTS_MAX] = { { "device", trunk->name } };
	char pool[DB_PKID], css[DB_PKID], sip_device[DB_PKID];
	int rc = db_write_begin(db, err);

	if (rc)
		return rc;
	rc = db_need_optional(db, DB_S_POOL_PKID, "device pool", trunk->pool, pool, err);
	if (!rc)
		rc = db_need_optional(db, DB_S_CSS_PKID, "calling search space", trunk->css, css,
				      err);
	db_pkid(db, sip_device);
	if (!rc && add_trunk_rows(db, trunk, pool, css, sip_device))
		rc = db_explain(db, err, "Adding a SIP trunk", facts);
	if (!rc)
		rc = add_destinations(db, sip_device, trunk->destinations, NULL,
				      trunk->destinations_n, err);
	return db_write_end(db, rc, err);
}

int db_set_route(struct db *db, const char *pattern_pkid, const char *target, struct db_error *err)
{
	const struct db_fact facts[DB_FACTS_MAX] = { { "device", target } };
	char pkid[DB_PKID], device[DB_PKID];
	int rc = db_write_begin(db, err);

	if (rc)
		return rc;
	rc = db_need_optional(db, DB_S_ROUTE_TARGET_PKID, "SIP trunk, gateway or route list",
			      target, device, err);
	db_pkid(db, pkid);
	if (!rc &&
	    (db_exec(db, DB_S_ROUTE_REMOVE, "s", pattern_pkid) ||
	     (*device && db_exec(db, DB_S_HUNT_PILOT_MAP, "sss", pkid, device, pattern_pkid))))
		rc = db_explain(db, err, "Setting the destination of a route pattern", facts);
	return db_write_end(db, rc, err);
}

/* ---- readers -------------------------------------------------------------------------------- */

static int unreadable(struct db *db, struct db_error *err)
{
	return db_last_error(db, "Reading the trunk configuration", err);
}

static int read_destinations(struct db *db, const char *pkid, struct db_trunk *t,
			     char addresses[][DB_ADDRESS_SIZE])
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_DESTINATIONS, "s", pkid);
	int rc;

	while (db_row(stmt, &rc)) {
		const size_t i = t->destinations_n++;

		db_column(stmt, 0, addresses[i], DB_ADDRESS_SIZE);
		t->destinations[i].address = addresses[i];
		t->destinations[i].port = sqlite3_column_int(stmt, 1);
	}
	return rc;
}

int db_each_trunk(struct db *db, int (*each)(void *arg, const struct db_trunk *t), void *arg,
		  struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_TRUNKS, "");
	char addresses[DB_TRUNK_DESTINATIONS_MAX][DB_ADDRESS_SIZE];
	int rc;

	while (db_row(stmt, &rc)) {
		struct db_trunk t = {
			.name = db_column_text(stmt, 1),
			.description = db_column_text(stmt, 2),
			.pool = db_column_text(stmt, 3),
			.all_nodes = db_column_flag(stmt, 5),
			.udp = sqlite3_column_int(stmt, 6) == DB_TRANSPORT_UDP,
			.css = db_column_text(stmt, 7),
			.significant_digits = sqlite3_column_int(stmt, 8),
			.prefix = db_column_text(stmt, 9),
			.ping = { db_column_flag(stmt, 10), sqlite3_column_int(stmt, 11),
				  sqlite3_column_int(stmt, 12), sqlite3_column_int(stmt, 13),
				  sqlite3_column_int(stmt, 14) },
			.mtp_required = db_column_flag(stmt, 15),
			.codecs = (unsigned)sqlite3_column_int(stmt, 16),
			.media_list = db_column_text(stmt, 17),
		};

		rc = db_group_by_name(db, db_query_text(stmt, 4), &t.group, err);
		if (!rc && read_destinations(db, db_column_text(stmt, 0), &t, addresses))
			rc = unreadable(db, err);
		if (!rc)
			rc = each(arg, &t);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

bool db_gateway_is_mgcp(const struct db_gateway *gateway)
{
	return *gateway->protocol != 'H' && *gateway->protocol != 'h';
}

bool db_gateway_is_isdn(const struct db_gateway *gateway)
{
	enum { AUTO = 1, ISDN };

	return gateway->circuit == AUTO ? !strcasestr(gateway->name, "AALN/")
					: gateway->circuit == ISDN;
}

int db_gateway_group(struct db *db, const struct db_gateway *gateway, struct db_group *group,
		     struct db_error *err)
{
	char name[DB_NAME];
	sqlite3_stmt *stmt;
	int rc;

	if (gateway->group)
		return db_group_by_name(db, gateway->group, group, err);
	stmt = db_bind(db, DB_S_POOL_GROUP, "s", gateway->pool);
	*group = (struct db_group){ .n_members = 0 };
	if (!db_row(stmt, &rc))
		return rc ? unreadable(db, err) : 0;
	db_column(stmt, 0, name, sizeof(name));
	sqlite3_reset(stmt);
	return db_group_by_name(db, name, group, err);
}
