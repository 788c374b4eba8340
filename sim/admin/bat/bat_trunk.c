/* Imports SIP profiles, SIP trunks, route groups and route lists. */
#include "sim/admin/bat/bat_private.h"

#include <string.h>
#include <strings.h>

#include "common/db/db_sip.h"

static int write_profile(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;
	int rc;

	bat_draft(&d, bat_kind(BAT_SIP_PROFILE));
	rc = bat_copy(bat, &d, row, BAT_PART_ONE, 0, e);
	return rc ? rc : bat_save_row(bat, &d, row, e);
}

/* ---- trunks -------------------------------------------------------------------------- */

/* Whether another trunk has the destination, or this one lists it twice. */
static int is_taken(struct bat *bat, const char *trunk, const char *destination, bool *taken,
		    struct db_error *e)
{
	char key[BAT_NAME_SIZE], lower[BAT_NAME_SIZE], found[2];
	int rc = admin_look(bat->admin,
			    "SELECT 1 FROM siptrunkdestination AS t JOIN sipdevice AS s"
			    " ON s.pkid = t.fksipdevice JOIN device AS d ON d.pkid = s.fkdevice"
			    " WHERE t.address || ':' || coalesce(t.port, 5060) = ?2 COLLATE NOCASE"
			    " AND d.name <> ?1 COLLATE NOCASE",
			    2, (const char *[]){ trunk, destination }, found, sizeof(found), e);

	snprintf(key, sizeof(key), "destination:%s", destination);
	bat_lower(key, lower);
	*taken = *found || json_object_get(bat->seen, lower);
	json_object_set_new_nocheck(bat->seen, lower, json_true());
	return rc;
}

static int find_destination(struct bat *bat, struct bat_place at, const char **name,
			    struct db_error *e)
{
	const char *trunk = bat_get(at.row, BAT_F_TRUNK, 0);
	const char *port = bat_get(at.row, BAT_F_TRUNK_PORT, at.index);
	char *text = sim_memory_alloc(bat->memory, BAT_NAME_SIZE), address[DB_ADDRESS_SIZE];
	struct db_destination d;
	struct db_error ignored;
	bool taken;

	/* CUCM stores port 0 for a DNS SRV name. */
	snprintf(text, BAT_NAME_SIZE, "%s:%s", bat_get(at.row, at.field, at.index),
		 port && *port && strcmp(port, "0") != 0 ? port : "5060");
	if (db_parse_destination(text, address, &d, &ignored)) {
		bat_skipped(bat, "trunk destinations that are not an IPv4 address or a host name",
			    text);
		return 0;
	}
	snprintf(text, BAT_NAME_SIZE, "%s:%d", d.address, d.port);
	if (is_taken(bat, trunk, text, &taken, e))
		return e->code;
	if (taken)
		bat_skipped(bat, "trunk destinations that an earlier trunk has too", text);
	else if (strncmp(address, "127.", strlen("127.")) != 0)
		bat_warn(bat,
			 "these trunks lead to real addresses, to which Rehome sends nothing "
			 "unless you start it with --listen",
			 trunk);
	*name = taken ? NULL : text;
	return 0;
}

/* The outgoing transport of a security profile. Without its file, the name is the only clue. */
static const char *transport_of(struct bat *bat, const char *trunk, const char *profile)
{
	const char *transport = profile;

	for (const struct bat_row *row = bat->rows[BAT_TRUNK_SECURITY]; row; row = row->next)
		if (!strcasecmp(bat_get(row, BAT_F_SECURITY, 0), profile) &&
		    bat_has(row, BAT_F_SECURITY_TRANSPORT, 0))
			transport = bat_get(row, BAT_F_SECURITY_TRANSPORT, 0);
	if (strcasestr(transport, "TLS"))
		bat_warn(bat, "Rehome has no SIP over TLS, so these trunks use TCP", trunk);
	return strcasestr(transport, "UDP") && !strcasestr(transport, "TCP") ? "UDP" : "TCP";
}

static void set_profiles(struct bat *bat, struct bat_draft *d, const struct bat_row *row)
{
	const char *trunk = bat_get(row, BAT_F_TRUNK, 0);
	const struct bat_place sip = { row, BAT_F_TRUNK_PROFILE, 0 };
	const struct bat_place security = { row, BAT_F_TRUNK_SECURITY, 0 };

	if (bat_has(row, sip.field, 0)) {
		const char *profile =
			bat_find(bat, ADMIN_REF_SIPPROFILE, bat_get(row, sip.field, 0));

		if (profile)
			bat_set(d, "fksipprofile", profile, sip);
		else
			bat_warn(bat, "the SIP profiles of these trunks are not in the export",
				 trunk);
	}
	if (bat_has(row, security.field, 0))
		bat_set(d, "transport", transport_of(bat, trunk, bat_get(row, security.field, 0)),
			security);
}

static bool is_other(const struct bat_row *row, enum bat_field field)
{
	return bat_has(row, field, 0) && !strcasestr(bat_get(row, field, 0), "SIP");
}

static int write_trunk(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const enum bat_field field =
		bat_has(row, BAT_F_SIP_DIGITS, 0) ? BAT_F_SIP_DIGITS : BAT_F_TRUNK_DIGITS;
	const char *digits = bat_get(row, field, 0);
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_TRUNK));
	if (is_other(row, BAT_F_TRUNK_TYPE) || is_other(row, BAT_F_TRUNK_PROTOCOL)) {
		bat_skipped(bat, "trunks that do not use SIP", bat_get(row, BAT_F_TRUNK, 0));
		bat_count(bat, d.object.kind, BAT_SKIPPED);
		return 0;
	}
	if (digits && *digits)
		bat_set(&d, "sigdigits", strcasecmp(digits, "All") ? digits : "99",
			(struct bat_place){ row, field, 0 });
	set_profiles(bat, &d, row);
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_set_members(bat, &d, "destinations",
			    (struct bat_place){ row, BAT_F_TRUNK_ADDRESS, 1 }, find_destination, e))
		return e->code;
	return bat_save_row(bat, &d, row, e);
}

/* ---- route groups and route lists ---------------------------------------------------- */

static int find_trunk(struct bat *bat, struct bat_place at, const char **name, struct db_error *e)
{
	const char *given = bat_get(at.row, at.field, at.index);

	(void)e;
	*name = bat_find(bat, ADMIN_REF_TRUNK, given);
	if (!*name)
		bat_skipped(bat, "route group members that are not imported SIP trunks", given);
	return 0;
}

static int write_route_group(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_ROUTE_GROUP));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_set_members(bat, &d, "members", (struct bat_place){ row, BAT_F_ROUTE_DEVICE, 1 },
			    find_trunk, e))
		return e->code;
	return bat_save_row(bat, &d, row, e);
}

static int find_route_group(struct bat *bat, struct bat_place at, const char **name,
			    struct db_error *e)
{
	const char *given = bat_get(at.row, at.field, at.index);

	(void)e;
	*name = bat_find(bat, ADMIN_REF_ROUTEGROUP, given);
	if (*name)
		bat_marks(bat, at.row, at.index, bat_get(at.row, BAT_F_ROUTE_LIST, 0));
	else
		bat_skipped(bat, "route list members that are not imported route groups", given);
	return 0;
}

static int write_route_list(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_ROUTE_LIST));
	if (!bat_has(row, BAT_F_ITS_GROUP, 0) &&
	    !bat_find(bat, ADMIN_REF_ROUTELIST, bat_get(row, BAT_F_ROUTE_LIST, 0))) {
		bat_skipped(bat, "route lists without a CallManager group",
			    bat_get(row, BAT_F_ROUTE_LIST, 0));
		bat_count(bat, d.object.kind, BAT_SKIPPED);
		return 0;
	}
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_set_members(bat, &d, "members", (struct bat_place){ row, BAT_F_ROUTE_MEMBER, 1 },
			    find_route_group, e))
		return e->code;
	return bat_save_row(bat, &d, row, e);
}

int bat_write_trunks(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_SIP_PROFILE, write_profile, e);

	if (!rc)
		rc = bat_each(bat, BAT_TRUNK, write_trunk, e);
	if (!rc)
		rc = bat_each(bat, BAT_ROUTE_GROUP, write_route_group, e);
	return rc ? rc : bat_each(bat, BAT_ROUTE_LIST, write_route_list, e);
}

int bat_set_route(struct bat *bat, struct bat_draft *d, const struct bat_row *row, bool *routed,
		  struct db_error *e)
{
	const char *given = bat_get(row, BAT_F_GATEWAY, 0);
	const char *target = given && *given ? bat_find(bat, ADMIN_REF_ROUTE, given) : NULL;
	char found[2] = "";
	int rc = 0;

	if (given)
		bat_set(d, "destination", target ? target : "",
			(struct bat_place){ row, BAT_F_GATEWAY, 0 });
	if (target)
		rc = admin_look(
			bat->admin,
			"SELECT 1 FROM device AS d WHERE name = ?1 AND (tkclass = 18 OR EXISTS"
			" (SELECT 1 FROM routelist AS l JOIN routegroupdevicemap AS m"
			" ON m.fkroutegroup = l.fkroutegroup WHERE l.fkdevice = d.pkid))",
			1, &target, found, sizeof(found), e);
	*routed = *found;
	return rc;
}
