/* Lines and numbers: a line makes its number if it must; forwards of all calls have a table of their
 * own; pickup groups have a number. */
#include "sim/admin/number.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/e164.h"

#include "common/db/db_name.h"

/* A number and the row of its call forward all. */
static int make_number(struct admin *a, const struct admin_object *o, const char *dn,
		       const char *partition, const char *usage, char pkid[DB_PKID],
		       struct db_error *err)
{
	char forward[DB_PKID];
	const char *number[4] = { pkid, dn, partition, usage };
	const char *forwards[2] = { forward, pkid };
	int rc;

	db_pkid(a->db, pkid);
	db_pkid(a->db, forward);
	rc = admin_run(a, o, "Creating the number of",
		       "INSERT INTO numplan (pkid, dnorpattern, fkroutepartition, tkpatternusage)"
		       " VALUES (?1, ?2, ?3, ?4)",
		       4, number, err);
	if (rc)
		return rc;
	return admin_run(a, o, "Creating the number of",
			 "INSERT INTO callforwarddynamic (pkid, fknumplan) VALUES (?1, ?2)", 2,
			 forwards, err);
}

#define IN_PARTITION                                                                               \
	"SELECT pkid FROM numplan WHERE coalesce(fkroutepartition, '') = coalesce(?2, '') AND "

/* The given spelling comes first. */
static int find_number(struct admin *a, const char *dn, const char *partition, char pkid[DB_PKID],
		       struct db_error *err)
{
	const char *texts[2] = { dn, partition };

	return admin_look(a,
			  IN_PARTITION "dnorpattern = ?1 UNION ALL " IN_PARTITION E164_SQL_SAME(
				  "dnorpattern", "?1") " LIMIT 1",
			  2, texts, pkid, DB_PKID, err);
}

static void set_default(struct admin_object *o, int column, int value)
{
	if (o->text[column] && *o->text[column])
		return;
	snprintf(o->bound[column], sizeof(o->bound[column]), "%d", value);
	o->text[column] = o->bound[column];
}

static int set_limits(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const int max = admin_column(o->kind, "maxnumcalls", 11);
	const int busy = admin_column(o->kind, "busytrigger", 11);
	const char *device = admin_text(o, "fkdevice");
	char class[16];
	int max_calls = o->text[max] ? (int)strtol(o->text[max], NULL, 10) : 0, busy_trigger = 0;
	int rc;

	if (o->text[max] && *o->text[max] && o->text[busy] && *o->text[busy])
		return 0;
	rc = admin_look(a, "SELECT tkclass FROM device WHERE name = " DB_DEVICE_SPELLING("?1"), 1,
			&device, class, sizeof(class), err);
	if (rc)
		return rc;
	db_line_limits((enum db_class)strtol(class, NULL, 10), &max_calls, &busy_trigger);
	set_default(o, max, max_calls);
	set_default(o, busy, busy_trigger);
	return 0;
}

/* An ASCII text that only repeats the display name or label changes with it. */
#define FOLLOW_ASCII                                                                               \
	"UPDATE devicenumplanmap SET displayascii = iif(displayascii = display, "                  \
	"nullif(coalesce(?2, display), ''), displayascii),"                                        \
	" labelascii = iif(labelascii = label, nullif(coalesce(?3, label), ''), labelascii) "      \
	"WHERE pkid = ?1"

static const char *given(const struct admin_object *o, const char *column)
{
	const char *text = admin_text(o, column);

	return text && !*text ? admin_empty : text;
}

int admin_line_before(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const int dn = admin_column(o->kind, "dnorpattern", 11);
	const int partition = dn + 1;
	const char *pkid[1] = { o->pkid };
	int rc;

	if (!o->adding && (admin_text(o, "display") || admin_text(o, "label")) &&
	    admin_run(a, o, "Changing", FOLLOW_ASCII, 3,
		      (const char *[]){ o->pkid, given(o, "display"), given(o, "label") }, err))
		return err->code;
	if (!o->adding && !o->text[dn] && !o->text[partition])
		return admin_look(a, "SELECT fknumplan FROM devicenumplanmap WHERE pkid = ?1", 1,
				  pkid, o->link, sizeof(o->link), err);
	if (!o->text[dn] && admin_look(a,
				       "SELECT dnorpattern FROM numplan AS n JOIN devicenumplanmap "
				       "AS m ON fknumplan = n.pkid WHERE m.pkid = ?1",
				       1, pkid, o->room[0], sizeof(o->room[0]), err))
		return err->code;
	o->text[dn] = o->text[dn] ? o->text[dn] : o->room[0];
	if (!*o->text[dn])
		return db_error_set(err, DB_EINPUT,
				    "A line needs a number; remove the line instead.");
	rc = find_number(a, o->text[dn], o->bound[partition], o->link, err);
	if (!rc && !o->link[0])
		rc = make_number(a, o, o->text[dn], o->bound[partition], "2", o->link, err);
	if (!rc && o->adding)
		rc = set_limits(a, o, err);
	return rc;
}

static int store_forward_all(struct admin *a, struct admin_object *o, const char *number,
			     struct db_error *err)
{
	char forward[DB_PKID];
	const char *texts[2] = { forward, number };
	int changed = 0;
	int rc = admin_store(a, o, 'c', "callforwarddynamic", "fknumplan", number, &changed, err);

	if (rc || changed)
		return rc;
	db_pkid(a->db, forward);
	rc = admin_run(a, o, "Creating the forwarding settings of",
		       "INSERT INTO callforwarddynamic (pkid, fknumplan) VALUES (?1, ?2)", 2, texts,
		       err);
	return rc ? rc
		  : admin_store(a, o, 'c', "callforwarddynamic", "fknumplan", number, &changed,
				err);
}

int admin_line_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *texts[2] = { o->pkid, o->link };
	int changed, rc = 0;

	if (!o->adding && o->text[admin_column(o->kind, "dnorpattern", 11)])
		rc = admin_run(a, o, "Changing",
			       "UPDATE devicenumplanmap SET fknumplan = ?2 WHERE pkid = ?1", 2,
			       texts, err);
	if (!rc)
		rc = admin_store(a, o, 'n', "numplan", "pkid", o->link, &changed, err);
	return rc ? rc : store_forward_all(a, o, o->link, err);
}

int admin_number_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	char forward[DB_PKID];
	const char *texts[2] = { forward, o->pkid };
	int rc = 0;

	if (o->adding) {
		db_pkid(a->db, forward);
		rc = admin_run(a, o, "Creating the forwarding settings of",
			       "INSERT INTO callforwarddynamic (pkid, fknumplan) VALUES (?1, ?2)",
			       2, texts, err);
	}
	return rc ? rc : store_forward_all(a, o, o->pkid, err);
}

/* ---- pickup groups ------------------------------------------------------------------- */

int admin_pickup_before(struct admin *a, struct admin_object *o, struct db_error *err)
{
	if (!o->adding)
		return 0;
	return make_number(a, o, admin_text(o, "dnorpattern"), NULL, "4", o->link, err);
}

int admin_pickup_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *pkid[1] = { o->pkid };
	int changed;
	int rc;

	if (o->adding)
		return 0;
	rc = admin_look(a, "SELECT fknumplan_pickup FROM pickupgroup WHERE pkid = ?1", 1, pkid,
			o->link, sizeof(o->link), err);
	return rc ? rc : admin_store(a, o, 'n', "numplan", "pkid", o->link, &changed, err);
}

/* It goes with its number. One that has members is in use. */
int admin_pickup_remove(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *pkid[1] = { o->pkid };
	char member[DB_PKID];
	int rc = admin_look(a, "SELECT pkid FROM pickupgrouplinemap WHERE fkpickupgroup = ?1", 1,
			    pkid, member, sizeof(member), err);

	if (!rc && member[0])
		return db_error_set(err, DB_EINUSE, "The pickup group has members.");
	if (rc)
		return rc;
	return admin_run(a, o, "Removing",
			 "DELETE FROM numplan WHERE pkid ="
			 " (SELECT fknumplan_pickup FROM pickupgroup WHERE pkid = ?1)",
			 1, pkid, err);
}
