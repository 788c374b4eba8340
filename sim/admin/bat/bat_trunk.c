/* Imports SIP profiles, SIP trunks, route groups and route lists. */
#include "sim/admin/bat/bat_update.h"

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

/* Frees a destination that another imported trunk has, unless the export has given it to that one. */
static int release(struct bat *bat, const char *trunk, const char *destination, struct db_error *e)
{
	char key[BAT_NAME_SIZE], lower[BAT_NAME_SIZE], none[1];

	snprintf(key, sizeof(key), "destination:%s", destination);
	bat_lower(key, lower);
	if (!bat->had_objects || json_object_get(bat->seen, lower))
		return 0;
	return admin_look(
		bat->admin,
		"DELETE FROM siptrunkdestination WHERE address || ':' || coalesce(port,"
		" 5060) = ?2 COLLATE NOCASE AND (SELECT d.name <> ?1 COLLATE NOCASE AND"
		" (?3 = 't' OR d.pkid IN (SELECT pkid FROM rehomeimported)) FROM sipdevice"
		" AS s JOIN device AS d ON d.pkid = s.fkdevice WHERE s.pkid = fksipdevice)",
		3, (const char *[]){ trunk, destination, bat->flags & BAT_REPLACE ? "t" : "f" },
		none, sizeof(none), e);
}

/* Without a column, a destination keeps the port of that address, or else of that position. */
static const char *port_of(struct bat *bat, const struct bat_member *m)
{
	const char *given = bat_get(m->at.row, BAT_F_TRUNK_PORT, m->at.index);
	struct db_error ignored; /* the next statement reports a failing database */
	char port[16] = "", index[16];

	if (given || !bat->had_objects)
		return given;
	snprintf(index, sizeof(index), "%u", m->at.index);
	admin_look(bat->admin,
		   "SELECT port FROM (SELECT t.port, t.address = ?2 COLLATE NOCASE AS same,"
		   " row_number() OVER (ORDER BY t.sortorder) = 0 + ?3 AS here FROM"
		   " siptrunkdestination AS t JOIN sipdevice AS s ON s.pkid = t.fksipdevice JOIN"
		   " device AS d ON d.pkid = s.fkdevice WHERE d.name = ?1 COLLATE NOCASE)"
		   " WHERE same OR here ORDER BY same DESC, here DESC",
		   3, (const char *[]){ bat_get(m->at.row, BAT_F_TRUNK, 0), m->given, index }, port,
		   sizeof(port), &ignored);
	return sim_memory_text(bat->memory, port);
}

static int find_destination(struct bat *bat, struct bat_member *m, struct db_error *e)
{
	const char *trunk = bat_get(m->at.row, BAT_F_TRUNK, 0);
	const char *port = port_of(bat, m);
	const bool srv = port && strcmp(port, "0") == 0; /* how CUCM stores a DNS SRV name */
	char *text = sim_memory_alloc(bat->memory, BAT_NAME_SIZE), address[DB_ADDRESS_SIZE];
	struct db_destination d;
	struct db_error ignored;
	bool taken;

	snprintf(text, BAT_NAME_SIZE, "%s:%s", m->given, port && *port && !srv ? port : "5060");
	if (db_parse_destination(text, address, &d, &ignored)) {
		bat_skipped(bat, "trunk destinations that are not an IPv4 address or a host name",
			    text);
		m->unchecked = bat_reason(bat, "its destination", m->given,
					  "is not an IPv4 address or a host name");
		return 0;
	}
	snprintf(text, BAT_NAME_SIZE, "%s:%d", d.address, d.port);
	if ((bat_replaces(m->at.row) && release(bat, trunk, text, e)) ||
	    is_taken(bat, trunk, text, &taken, e))
		return e->code;
	if (taken)
		bat_skipped(bat, "trunk destinations that an earlier trunk has too", text);
	else if (strncmp(address, "127.", strlen("127.")) != 0)
		bat_warn(bat,
			 "these trunks lead to real addresses, to which Rehome sends nothing "
			 "until you allow each",
			 trunk);
	m->name = taken ? NULL : text;
	if (taken || srv)
		m->unchecked =
			bat_reason(bat, "its destination", m->given,
				   taken ? "belongs to another trunk too" : "is a DNS SRV name");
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

static int set_profiles(struct bat *bat, struct bat_draft *d, const struct bat_row *row,
			struct db_error *e)
{
	const char *trunk = bat_get(row, BAT_F_TRUNK, 0), *profile;
	const struct bat_place sip = { row, BAT_F_TRUNK_PROFILE, 0 };
	const struct bat_place security = { row, BAT_F_TRUNK_SECURITY, 0 };

	if (bat_need(bat, ADMIN_REF_SIPPROFILE, sip, &profile, e))
		return e->code;
	if (profile && *profile)
		bat_set(d, "fksipprofile", profile, sip);
	if (bat_has(row, security.field, 0))
		bat_set(d, "transport", transport_of(bat, trunk, bat_get(row, security.field, 0)),
			security);
	return 0;
}

static bool is_other(const struct bat_row *row, enum bat_field field)
{
	return bat_has(row, field, 0) && !strcasestr(bat_get(row, field, 0), "SIP");
}

bool bat_is_other_trunk(const struct bat_row *row)
{
	if (!bat_get(row, BAT_F_TRUNK_TYPE, 0) && !bat_get(row, BAT_F_TRUNK_PROTOCOL, 0))
		return !bat_replaces(row) &&
		       bat_is_stored(row->table->bat, BAT_GATEWAY, bat_get(row, BAT_F_TRUNK, 0));
	return is_other(row, BAT_F_TRUNK_TYPE) || is_other(row, BAT_F_TRUNK_PROTOCOL);
}

/* Why the audit cannot judge a trunk whose IPv4 destinations were all stored, or NULL. */
static const char *why_unchecked(struct bat *bat, const struct bat_row *row)
{
	if (!bat_has_list(row, BAT_F_TRUNK_ADDRESS) &&
	    bat_is_stored(bat, BAT_TRUNK, bat_get(row, BAT_F_TRUNK, 0)))
		return NULL;
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++)
		if (c->slot->field == BAT_F_TRUNK_IPV6 &&
		    !bat_has(row, BAT_F_TRUNK_ADDRESS, c->slot->index))
			return bat_reason(bat, "its destination", c->text, "is an IPv6 address");
	return NULL;
}

static int write_trunk(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	if (bat_is_other_trunk(row))
		return bat_write_gateway(bat, row, e);
	bat_draft(&d, bat_kind(BAT_TRUNK));
	bat_set_digits(&d, "sigdigits", row);
	if (set_profiles(bat, &d, row, e) || bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	return bat_save_list(bat, &d, "destinations",
			     (struct bat_place){ row, BAT_F_TRUNK_ADDRESS, 1 }, find_destination,
			     why_unchecked(bat, row), e);
}

/* ---- route groups and route lists ---------------------------------------------------- */

static int find_trunk(struct bat *bat, struct bat_member *m, struct db_error *e)
{
	(void)e;
	m->name = bat_find(bat, ADMIN_REF_WAYOUT, m->given);
	if (m->name)
		return 0;
	bat_skipped(bat, "route group members that are not imported trunks or gateways", m->given);
	bat_suggest(bat, ADMIN_REF_WAYOUT, m->given, m->at);
	return 0;
}

static int write_route_group(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_ROUTE_GROUP));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	return bat_save_list(bat, &d, "members", (struct bat_place){ row, BAT_F_ROUTE_DEVICE, 1 },
			     find_trunk, NULL, e);
}

/* Whether a local route group is of no use to any pool, perhaps only for lack of a column. */
static int lacks_choices(struct bat *bat, const char *name, bool *lacks, struct db_error *e)
{
	char found[2] = "";
	int rc = 0;

	if (!bat->rows[BAT_POOL] || !bat_get(bat->rows[BAT_POOL], BAT_F_ITS_LOCAL_GROUP, 1))
		rc = admin_look(
			bat->admin,
			"SELECT 1 FROM routegroup WHERE name = ?1 AND islocalroutegroup = 't' AND"
			" pkid NOT IN (SELECT fkroutegroup_local FROM devicepoolroutegroupmap)",
			1, &name, found, sizeof(found), e);
	*lacks = *found;
	return rc;
}

static int find_route_group(struct bat *bat, struct bat_member *m, struct db_error *e)
{
	bool lacks;

	m->name = bat_find(bat, ADMIN_REF_ROUTEGROUP, m->given);
	if (!m->name) {
		bat_skipped(bat, "route list members that are not imported route groups", m->given);
		bat_suggest(bat, ADMIN_REF_ROUTEGROUP, m->given, m->at);
		return 0;
	}
	bat_marks(bat, m->at.row, m->at.index, bat_get(m->at.row, BAT_F_ROUTE_LIST, 0));
	if (lacks_choices(bat, m->name, &lacks, e))
		return e->code;
	if (lacks)
		m->unchecked = bat_reason(bat, "the export does not say what", m->name,
					  "is in each device pool");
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
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	return bat_save_list(bat, &d, "members", (struct bat_place){ row, BAT_F_ROUTE_MEMBER, 1 },
			     find_route_group, NULL, e);
}

int bat_write_trunks(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_SIP_PROFILE, write_profile, e);

	if (!rc)
		rc = bat_each(bat, BAT_TRUNK, write_trunk, e);
	if (!rc)
		rc = bat_write_gateways(bat, e);
	if (!rc)
		rc = bat_each(bat, BAT_ROUTE_GROUP, write_route_group, e);
	if (!rc)
		rc = bat_write_local_groups(bat, e);
	return rc ? rc : bat_each(bat, BAT_ROUTE_LIST, write_route_list, e);
}
