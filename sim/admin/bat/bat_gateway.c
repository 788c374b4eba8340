/* Imports MGCP endpoints, H.323 gateways and H.323 trunks.
 *
 * gateway.csv has sections for routers, slots, endpoints and H.323 gateways. Since their headings
 * vary, a row is classified by its values, and one that does not fit is skipped. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>
#include <strings.h>

static const char *value_of(const struct bat_row *row, enum bat_field field)
{
	return row && bat_has(row, field, 0) ? bat_get(row, field, 0) : "";
}

static void router_key(const char *domain, char key[BAT_NAME_SIZE])
{
	char text[BAT_NAME_SIZE];

	snprintf(text, sizeof(text), "router:%s", domain);
	bat_lower(text, key);
}

/* The row that gives the CallManager group of a row's router, or NULL. */
static const struct bat_row *router_of(struct bat *bat, const struct bat_row *row, const char *name)
{
	char key[BAT_NAME_SIZE];

	if (bat_has(row, BAT_F_ITS_GROUP, 0))
		return row;
	router_key(strchr(name, '@') ? strchr(name, '@') + 1 : value_of(row, BAT_F_ROUTER), key);
	return (const struct bat_row *)(intptr_t)json_integer_value(
		json_object_get(bat->seen, key));
}

/* "MGCP", "H.323", or NULL for any other protocol. */
static const char *protocol_of(const struct bat_row *row, const struct bat_row *router,
			       const char *name)
{
	const char *const clues[] = { value_of(row, BAT_F_TRUNK_PROTOCOL),
				      value_of(row, BAT_F_TRUNK_TYPE),
				      value_of(router, BAT_F_TRUNK_PROTOCOL), row->table->section };

	for (size_t i = 0; i < sizeof(clues) / sizeof(clues[0]) && clues[i]; i++) {
		char key[BAT_KEY_SIZE];

		bat_key(clues[i], strlen(clues[i]), key);
		if (strstr(key, "h323") || strstr(key, "h225") || strstr(key, "intercluster"))
			return "H.323";
		if (strstr(key, "mgcp"))
			return "MGCP";
	}
	return strchr(name, '@') ? "MGCP" : NULL;
}

void bat_set_digits(struct bat_draft *d, const char *column, const struct bat_row *row)
{
	const enum bat_field field =
		bat_has(row, BAT_F_SIP_DIGITS, 0) ? BAT_F_SIP_DIGITS : BAT_F_TRUNK_DIGITS;
	const char *digits = value_of(row, field);

	if (*digits)
		bat_set(d, column, strcasecmp(digits, "All") ? digits : "99",
			(struct bat_place){ row, field, 0 });
}

static int save(struct bat *bat, struct bat_draft *d, const struct bat_row *row,
		const struct bat_row *router, bool mgcp, struct db_error *e)
{
	struct bat_place at = { router, BAT_F_ITS_GROUP, 0 };
	const char *group = NULL;

	/* An H.323 gateway has no group of its own, so it does not lack the column. */
	if (!mgcp)
		at.row = row;
	else if (router && bat_need(bat, ADMIN_REF_GROUP, at, &group, e))
		return e->code;
	bat_set(d, "fkcallmanagergroup", group, at);
	bat_set(d, "gatewayprefixdn", bat_get(row, BAT_F_TRUNK_PREFIX, 0),
		(struct bat_place){ row, BAT_F_TRUNK_PREFIX, 0 });
	bat_set_digits(d, "gatewaysigdigits", row);
	if (bat_copy(bat, d, row, BAT_PART_ONE, 0, e) || bat_save(bat, d, e) ||
	    bat_may_exist(bat, d, e))
		return e->code;
	bat_count(bat, d->object.kind, d->outcome);
	return 0;
}

static int skip(struct bat *bat, const char *reason, const char *name, bool unchecked)
{
	bat_skipped(bat, reason, name);
	bat_count(bat, bat_kind(BAT_GATEWAY), BAT_SKIPPED);
	bat_feature_rows(bat, "gateway", unchecked);
	return 0;
}

/* A row without a pool or protocol can still change a stored gateway. */
static bool is_update(struct bat *bat, const struct bat_row *row, const char *name)
{
	return (!bat_get(row, BAT_F_ITS_POOL, 0) ||
		!protocol_of(row, router_of(bat, row, name), name)) &&
	       bat_is_stored(bat, BAT_GATEWAY, name);
}

static int update(struct bat *bat, const struct bat_row *row, const char *name, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_TRUNK, 0 };
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_GATEWAY));
	bat_set(&d, "name", name, at);
	return bat_unique(bat, "gateway", name, at, e) ? e->code
						       : save(bat, &d, row, NULL, false, e);
}

int bat_write_gateway(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const bool named = bat_has(row, BAT_F_TRUNK, 0);
	const struct bat_place at = { row, named ? BAT_F_TRUNK : BAT_F_ROUTER, 0 };
	const struct bat_row *router;
	const char *protocol;
	char name[2 * BAT_NAME_SIZE];
	struct bat_draft d;
	int rc;

	if (!named && !bat_has(row, BAT_F_ITS_POOL, 0))
		return 0; /* a router or a slot */
	snprintf(name, sizeof(name), "%s", value_of(row, at.field));
	if (bat_has(row, BAT_F_DN, 1))
		return skip(bat, "analog phones on gateways (their numbers are kept)", name, false);
	if (named && !row->table->section && is_update(bat, row, name))
		return update(bat, row, name, e);
	if (!bat_has(row, BAT_F_ITS_POOL, 0))
		return skip(bat, "gateways without a device pool", name,
			    row->table->file == BAT_GATEWAY);
	router = router_of(bat, row, name);
	protocol = protocol_of(row, router, name);
	if (!protocol)
		return skip(bat, "gateways and trunks whose protocol is not SIP, MGCP or H.323",
			    name, row->table->file == BAT_GATEWAY);
	if (named && *protocol == 'M' && !strchr(name, '@') && bat_has(row, BAT_F_ROUTER, 0))
		snprintf(name, sizeof(name), "%s@%s", value_of(row, at.field),
			 value_of(row, BAT_F_ROUTER));
	if (*protocol == 'M' && !router && row->table->section)
		return skip(bat,
			    "MGCP endpoints whose router has no CallManager group in the export",
			    name, true);
	if (bat_unique(bat, "gateway", name, at, e))
		return row->table->section ? 0 : e->code; /* T1 CAS has a row for each port */
	bat_draft(&d, bat_kind(BAT_GATEWAY));
	bat_set(&d, "name", name, at);
	bat_set(&d, "tkdeviceprotocol", protocol, at);
	rc = save(bat, &d, row, router, *protocol == 'M', e);
	if ((bat->flags & BAT_ASSUME) &&
	    (rc == DB_EINPUT || rc == DB_ENOTFOUND || rc == DB_ECONSTRAINT))
		return skip(bat, "gateways with values that Rehome cannot use", e->text, true);
	return rc;
}

int bat_write_gateways(struct bat *bat, struct db_error *e)
{
	for (const struct bat_row *row = bat->rows[BAT_GATEWAY]; row; row = row->next) {
		char key[BAT_NAME_SIZE];

		router_key(value_of(row, BAT_F_ROUTER), key);
		if (bat_has(row, BAT_F_ROUTER, 0) && bat_has(row, BAT_F_ITS_GROUP, 0))
			json_object_set_new_nocheck(bat->seen, key, json_integer((intptr_t)row));
	}
	return bat_each(bat, BAT_GATEWAY, bat_write_gateway, e);
}
