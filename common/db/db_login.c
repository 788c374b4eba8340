#include "common/db/db_login.h"

#include "common/db/db_private.h"

#define LOGINS(tables)                                                                             \
	"SELECT d.name, d.pkid, d.allowhotelingflag, d.pkid IN (SELECT pkid FROM "                 \
	"rehomehlogdynamic),"                                                                      \
	" u.userid, p.name, (SELECT o.userid FROM extensionmobilitydynamic AS e JOIN enduser AS o" \
	" ON o.pkid = e.fkenduser_lastlogin WHERE e.pkid = d.pkid), l.rehomenode, l.logintime,"    \
	" l.loginduration FROM " tables " ON l.pkid = d.pkid LEFT JOIN enduser AS u"               \
	" ON u.pkid = l.fkenduser LEFT JOIN device AS p ON p.pkid = l.fkprofile"
#define CURRENT	   LOGINS("rehomelogin AS l CROSS JOIN device AS d")
#define USER(name) "(SELECT pkid FROM enduser WHERE userid = " name ")"

static enum db_stmt prepared(struct db *db, const char *sql)
{
	sqlite3_str *s = sqlite3_str_new(NULL);

	sqlite3_str_appendall(s, sql);
	return db_prepare(db, s);
}

static int result(struct db *db, int rc, struct db_error *err)
{
	return rc ? db_last_error(db, "Extension Mobility", err) : 0;
}

static void read_login(sqlite3_stmt *row, struct db_login *l)
{
	db_column(row, 0, l->phone, sizeof(l->phone));
	db_column(row, 1, l->pkid, sizeof(l->pkid));
	l->enabled = db_column_flag(row, 2);
	l->hunt_logout = sqlite3_column_int(row, 3);
	db_column(row, 4, l->user, sizeof(l->user));
	db_column(row, 5, l->profile, sizeof(l->profile));
	db_column(row, 6, l->last_user, sizeof(l->last_user));
	l->node = sqlite3_column_int(row, 7);
	l->since_s = sqlite3_column_int64(row, 8);
	l->duration_s = sqlite3_column_int64(row, 9);
}

/* Reads the first row into a login, or its first column into a name. */
static int first(struct db *db, sqlite3_stmt *row, struct db_login *login, char name[DB_NAME],
		 struct db_error *err)
{
	int rc;

	if (!db_row(row, &rc))
		return rc ? result(db, rc, err)
			  : db_error_set(err, DB_ENOTFOUND, "There is no such phone or profile.");
	if (login)
		read_login(row, login);
	else
		db_column(row, 0, name, DB_NAME);
	sqlite3_reset(row);
	return 0;
}

int db_login_of(struct db *db, const char *phone, struct db_login *login, struct db_error *err)
{
	static const char sql[] =
		LOGINS("device AS d LEFT JOIN rehomelogin AS l") " WHERE d.pkid = ?1 AND d.tkclass "
								 "= 1 AND d.tkmodel <> 72";
	char pkid[DB_PKID];
	const int rc = db_need(db, DB_S_DEVICE_PKID, "phone", phone, pkid, err);

	*login = (struct db_login){ .node = 0 };
	return rc ? rc : first(db, db_bind(db, prepared(db, sql), "t", pkid), login, NULL, err);
}

int db_each_login(struct db *db, const char *user, const char *profile,
		  int (*each)(void *arg, const struct db_login *login), void *arg,
		  struct db_error *err)
{
#define OF_PROFILE " (?2 IS NULL OR p.name = ?2) ORDER BY d.name"
	const char *sql = user ? CURRENT " WHERE l.fkenduser = " USER("?1") " AND" OF_PROFILE
			       : CURRENT " WHERE" OF_PROFILE;
	sqlite3_stmt *row = db_bind(db, prepared(db, sql), "ss", user, profile);
	struct db_login login;
	int rc;

	while (db_row(row, &rc)) {
		read_login(row, &login);
		if ((rc = each(arg, &login))) {
			sqlite3_reset(row);
			return rc;
		}
	}
	return result(db, rc, err);
}

int db_login_ending(struct db *db, struct db_login *login, struct db_error *err)
{
	static const char sql[] = CURRENT " WHERE l.logintime + l.loginduration > 0"
					  " ORDER BY l.logintime + l.loginduration";

	return first(db, db_bind(db, prepared(db, sql), ""), login, NULL, err);
}

int db_login_profile(struct db *db, const char *user, const char *wanted, char profile[DB_NAME],
		     struct db_error *err)
{
	static const char sql[] = "SELECT d.name FROM enduserdevicemap AS m CROSS JOIN device AS d "
				  "ON d.pkid = m.fkdevice"
				  " WHERE m.fkenduser = " USER(
					  "?1") " AND m.tkuserassociation = 2 AND d.tkclass = 254"
						" AND (?2 IS NULL OR d.name = ?2 COLLATE NOCASE) "
						"ORDER BY m.defaultprofile DESC, 1";

	return first(db, db_bind(db, prepared(db, sql), "ts", user, wanted), NULL, profile, err);
}

int db_profile_with(struct db *db, const char *dn, const char *partition, char profile[DB_NAME],
		    struct db_error *err)
{
	static const char sql[] =
		"SELECT d.name FROM numplan AS n CROSS JOIN devicenumplanmap AS m ON m.fknumplan = "
		"n.pkid"
		" CROSS JOIN device AS d ON d.pkid = m.fkdevice WHERE " DB_IS_NUMBER
		" AND d.tkclass = 254"
		" AND (SELECT name FROM routepartition WHERE pkid = n.fkroutepartition) IS ?2 "
		"ORDER BY 1";

	return first(db, db_bind(db, prepared(db, sql), "ts", dn, partition), NULL, profile, err);
}

int db_login_nodes(struct db *db, const char *phone, uint8_t nodes[DB_NODES_MAX],
		   struct db_error *err)
{
	static const char sql[] =
		"SELECT c.ctiid FROM rehomeloginservice AS s JOIN rehomeloginnode AS n"
		" ON n.fkloginservice = s.pkid JOIN callmanager AS c USING (fkprocessnode)"
		" WHERE NOT EXISTS (SELECT 1 FROM rehomeloginphone WHERE fkloginservice = s.pkid"
		" UNION ALL SELECT 1 FROM rehomeaxl WHERE owner = s.pkid"
		" AND element = 'enterpriseSubscription')"
		" OR s.pkid IN (SELECT m.fkloginservice FROM device AS d JOIN rehomeloginphone AS m"
		" ON m.fkdevice = d.pkid WHERE d.name = ?1) ORDER BY s.name, n.place";
	sqlite3_stmt *row = db_bind(db, prepared(db, sql), "t", phone);
	uint32_t seen = 0;
	int n = 0, rc;

	while (db_row(row, &rc)) {
		const int node = sqlite3_column_int(row, 0);

		if (node < 1 || node > DB_NODES_MAX || seen >> node & 1)
			continue;
		seen |= 1u << node;
		nodes[n++] = (uint8_t)node;
	}
	return rc ? result(db, rc, err) : n;
}

int db_set_login(struct db *db, const struct db_login *l, struct db_error *err)
{
	static const char sql[] =
		"REPLACE INTO extensionmobilitydynamic (pkid, fkdevice, fkenduser, "
		"fkenduser_lastlogin,"
		" fkdevice_currentloginprofile, rehomenode, logintime, datetimestamp, "
		"loginduration)"
		" SELECT d.pkid, d.pkid, u.pkid, u.pkid, p.pkid, ?4, ?5, ?5, nullif(?6, 0)"
		" FROM device AS d, enduser AS u, device AS p"
		" WHERE d.pkid = ?1 AND u.userid = ?2 AND p.name = ?3";

	return result(db,
		      db_exec(db, prepared(db, sql), "tttill", l->pkid, l->user, l->profile,
			      l->node, l->since_s, l->duration_s),
		      err);
}

int db_end_logins(struct db *db, const char *pkid, const char *user, struct db_error *err)
{
	static const char sql[] =
		"DELETE FROM rehomelogin WHERE pkid = ?1 OR fkenduser = " USER("?2");

	return result(db, db_exec(db, prepared(db, sql), "ts", pkid, user), err);
}

int db_set_hunt_logout(struct db *db, const char *pkid, bool out, struct db_error *err)
{
	static const char sql[] =
		"REPLACE INTO rehomeaxl SELECT pkid, 'hlogStatus', ?2 FROM device WHERE pkid = ?1";

	return result(db, db_exec(db, prepared(db, sql), "tt", pkid, out ? "Off" : "On"), err);
}

int db_allow_login(struct db *db, const char *phone, struct db_error *err)
{
	static const char sql[] = "UPDATE device SET allowhotelingflag = 't' WHERE name = ?1";

	return result(db, db_exec(db, prepared(db, sql), "t", phone), err);
}

int db_login_copy(struct db *to, struct db *from, const char *key, struct db_error *err)
{
	static const char sql[] =
		LOGINS("device AS d LEFT JOIN rehomelogin AS l") " WHERE d.pkid = ?1";
	struct db_login l = { .node = 0 };
	int rc = first(from, db_bind(from, prepared(from, sql), "t", key + 1), &l, NULL, err);

	if (rc)
		return rc == DB_ENOTFOUND ? 0 : rc;
	if (*key == '#')
		return db_set_hunt_logout(to, l.pkid, l.hunt_logout, err);
	rc = db_end_logins(to, l.pkid, NULL, err);
	return rc ? rc : db_set_login(to, &l, err);
}
