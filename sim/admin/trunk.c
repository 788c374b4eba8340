#include "sim/admin/trunk.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/db/db_sip.h"

#define COLUMN(o, name) admin_column((o)->kind, name, sizeof(name) - 1)

int admin_trunk_check(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *transport = o->text[COLUMN(o, "transport")];
	const char **digits = &o->text[COLUMN(o, "sigdigits")];

	(void)a;
	if (*digits && (!**digits || !strcasecmp(*digits, "all")))
		*digits = "99";
	if (o->text[0] && db_check_trunk_name(o->text[0], err))
		return err->code;
	if (transport && strcasecmp(transport, "tcp") != 0 && strcasecmp(transport, "udp") != 0)
		return db_error_set(err, DB_EINPUT,
				    "SIP trunk '%.128s': transport '%.40s' must be TCP or UDP.",
				    admin_text(o, "name"), transport);
	return 0;
}

/* Selects the stock security profile, unless the trunk's own has that transport already. */
static int store_transport(struct admin *a, const struct admin_object *o, const char *transport,
			   struct db_error *err)
{
	const bool udp = !strcasecmp(transport, "udp");
	char profile[DB_PKID];
	int rc = admin_refer(a, ADMIN_REF_TRUNKPROFILE,
			     udp ? "Non Secure SIP Trunk UDP Profile"
				 : "Non Secure SIP Trunk Profile",
			     profile, sizeof(profile), err);

	return rc ? rc
		  : admin_run(a, o, "Setting the transport of",
			      "UPDATE device SET fksecurityprofile = ?2 WHERE pkid = ?1 AND"
			      " (SELECT tktransport = 2 FROM securityprofile"
			      " WHERE pkid = fksecurityprofile) IS NOT (?3 = 'udp')",
			      3, (const char *[]){ o->pkid, profile, udp ? "udp" : "tcp" }, err);
}

static int store_destinations(struct admin *a, const struct admin_object *o, const char *text,
			      struct db_error *err)
{
	struct db_destination list[DB_TRUNK_DESTINATIONS_MAX];
	char addresses[DB_TRUNK_DESTINATIONS_MAX][DB_ADDRESS_SIZE];
	char *copy = checked_strdup(text), *save;
	size_t n = 0;
	int rc = 0;

	for (char *one = strtok_r(copy, ", ", &save); one && !rc;
	     one = strtok_r(NULL, ", ", &save), n++)
		rc = n == DB_TRUNK_DESTINATIONS_MAX
			     ? db_error_set(err, DB_EINPUT,
					    "SIP trunk '%.128s' can have at most %d destinations.",
					    admin_text(o, "name"), DB_TRUNK_DESTINATIONS_MAX)
			     : db_parse_destination(one, addresses[n], &list[n], err);
	free(copy);
	return rc ? rc : db_set_destinations(a->db, o->pkid, list, n, err);
}

int admin_trunk_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *transport = o->text[COLUMN(o, "transport")];
	const char *destinations = o->text[COLUMN(o, "destinations")];
	char pkid[DB_PKID];
	int changed, rc;

	db_pkid(a->db, pkid);
	rc = admin_run(a, o, "Changing",
		       "INSERT INTO sipdevice (pkid, fkdevice) SELECT ?1, ?2"
		       " WHERE NOT EXISTS (SELECT 1 FROM sipdevice WHERE fkdevice = ?2)",
		       2, (const char *[]){ pkid, o->pkid }, err);
	if (!rc)
		rc = admin_store(a, o, 's', "sipdevice", "fkdevice", o->pkid, &changed, err);
	if (!rc && transport)
		rc = store_transport(a, o, transport, err);
	if (!rc && destinations)
		rc = store_destinations(a, o, destinations, err);
	return rc;
}
