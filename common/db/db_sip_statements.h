/* The statements for outside phones, trunks, route groups and route lists; part of db_statements.h. */
#ifndef COMMON_DB_DB_SIP_STATEMENTS_H
#define COMMON_DB_DB_SIP_STATEMENTS_H

/* Whether device d, with security profile s, can register over the wire. */
#define DB_CAN_BE_OUTSIDE                                                                          \
	" d.tkclass = 1 AND d.tkdeviceprotocol = 11 AND d.tkmodel <> 72"                           \
	" AND s.tktransport IS NOT 3"
#define DB_DIGEST_ROWS                                                                             \
	" FROM enduserdevicemap AS dm CROSS JOIN enduser AS du ON du.pkid = dm.fkenduser"          \
	" CROSS JOIN credential AS dc ON dc.fkenduser = du.pkid AND dc.tkcredential = 100"         \
	" AND dc.credentials GLOB '$digest$*'"
/* The digest user of device d if it is an outside phone, or NULL. */
#define DB_OUTSIDE_USER                                                                            \
	" CASE WHEN" DB_CAN_BE_OUTSIDE " THEN (SELECT du.userid" DB_DIGEST_ROWS                    \
	" WHERE dm.fkdevice = d.pkid AND dm.tkuserassociation = 3) END"
#define DB_OUTSIDE_PHONES                                                                          \
	"SELECT d.name, du.userid, substr(dc.credentials, 9)" DB_DIGEST_ROWS                       \
	" CROSS JOIN device AS d ON d.pkid = dm.fkdevice"                                          \
	" LEFT JOIN securityprofile AS s ON s.pkid = d.fksecurityprofile"                          \
	" WHERE dm.tkuserassociation = 3 AND" DB_CAN_BE_OUTSIDE

#define DB_OF_TRUNK " WHERE fksipdevice IN (SELECT pkid FROM sipdevice WHERE fkdevice = ?1)"

#define DB_SIP_STATEMENTS(X)                                                                       \
	X(DIGEST_REMOVE, "DELETE FROM credential WHERE fkenduser = ?1 AND tkcredential = 100")     \
	X(DIGEST_SET, "INSERT INTO credential (pkid, fkenduser, tkcredential, credentials)"        \
		      " VALUES (?1, ?2, 100, '$digest$' || ?3)"                                    \
		      " ON CONFLICT (coalesce(fkenduser, fkapplicationuser), tkcredential)"        \
		      " DO UPDATE SET credentials = excluded.credentials")                         \
	X(DIGEST_USER_REMOVE, "DELETE FROM enduserdevicemap WHERE fkdevice = ?1"                   \
			      " AND tkuserassociation = 3 AND fkenduser IS NOT ?2")                \
	X(DIGEST_USER_ADD, "INSERT INTO enduserdevicemap (pkid, fkdevice, fkenduser,"              \
			   " tkuserassociation) VALUES (?1, ?2, ?3, 3)"                            \
			   " ON CONFLICT (fkenduser, fkdevice, tkuserassociation) DO NOTHING")     \
	X(OUTSIDE_PHONES, DB_OUTSIDE_PHONES " ORDER BY 1")                                         \
	X(OUTSIDE_PHONE,                                                                           \
	  DB_OUTSIDE_PHONES " AND dm.fkenduser = (SELECT pkid FROM enduser WHERE userid = ?1)"     \
			    " ORDER BY 1 LIMIT 1")                                                 \
	X(TRUNK_PKID, "SELECT pkid FROM device WHERE name = ?1 COLLATE NOCASE AND tkclass = 18")   \
	X(ROUTE_GROUP_PKID, "SELECT pkid FROM routegroup WHERE name = ?1 ORDER BY pkid LIMIT 1")   \
	X(ROUTE_LIST_PKID, "SELECT pkid FROM device WHERE name = ?1 COLLATE NOCASE AND tkclass = " \
			   "7 AND tkproduct = 100090")                                             \
	X(ROUTE_TARGET_PKID, "SELECT pkid FROM device WHERE name = ?1 COLLATE NOCASE"              \
			     " AND (tkclass IN (2, 18) OR (tkclass = 7 AND tkproduct = 100090))")  \
	X(SIP_PROFILE_PKID, "SELECT pkid FROM sipprofile WHERE name = ?1 ORDER BY pkid LIMIT 1")   \
	X(SIP_DEVICE_PKID, "SELECT pkid FROM sipdevice WHERE fkdevice = ?1 ORDER BY pkid LIMIT 1") \
	X(ALL_TRUNKS, "SELECT name FROM device WHERE tkclass = 18 ORDER BY name")                  \
	X(ALL_GATEWAYS, "SELECT name FROM device WHERE tkclass = 2 ORDER BY name")                 \
	X(POOL_GROUP, "SELECT g.name FROM devicepool AS p JOIN callmanagergroup AS g"              \
		      " ON g.pkid = p.fkcallmanagergroup WHERE p.name = ?1")                       \
	X(ALL_ROUTE_GROUPS, "SELECT name FROM routegroup ORDER BY name")                           \
	X(ALL_ROUTE_LISTS,                                                                         \
	  "SELECT name FROM device WHERE tkclass = 7 AND tkproduct = 100090 ORDER BY name")        \
	X(ALL_SIP_PROFILES, "SELECT name FROM sipprofile ORDER BY name")                           \
	X(USES_ROUTE_TARGET,                                                                       \
	  "SELECT 'route pattern', n.dnorpattern || coalesce('/' || r.name, "                      \
	  "'')" DB_HUNT_PILOT_ROWS                                                                 \
	  " WHERE d.pkid = ?1 UNION ALL SELECT 'route group', g.name FROM routegroupdevicemap"     \
	  " AS m JOIN routegroup AS g ON g.pkid = m.fkroutegroup WHERE m.fkdevice = ?1"            \
	  " ORDER BY 1, 2")                                                                        \
	X(USES_ROUTE_GROUP,                                                                        \
	  "SELECT 'route list', d.name FROM routelist AS l JOIN device AS d"                       \
	  " ON d.pkid = l.fkdevice WHERE l.fkroutegroup = ?1"                                      \
	  " UNION ALL SELECT DISTINCT 'device pool', p.name FROM devicepoolroutegroupmap AS m"     \
	  " JOIN devicepool AS p ON p.pkid = m.fkdevicepool"                                       \
	  " WHERE ?1 IN (m.fkroutegroup, m.fkroutegroup_local) ORDER BY 1, 2")                     \
	X(USES_SIP_PROFILE, "SELECT iif(tkclass = 18, 'SIP trunk', 'device'), name FROM device"    \
			    " WHERE fksipprofile = ?1 ORDER BY 1, 2")                              \
	X(SIP_PROFILE_ADD,                                                                         \
	  "INSERT INTO sipprofile (pkid, name, enableoutboundoptionsping,"                         \
	  " optionspingintervalwhenstatusok, optionspingintervalwhenstatusnotok,"                  \
	  " sipoptionspingtimer, sipoptionspingretrycount) VALUES (?1, ?2, 't', ?3, ?4, ?5, ?6)")  \
	X(TRUNK_ADD,                                                                               \
	  "INSERT INTO device (pkid, name, description, fkdevicepool, fkcallingsearchspace,"       \
	  " runonallnodes, fksipprofile, fksecurityprofile, tkclass, tkmodel, tkdeviceprotocol,"   \
	  " tkprotocolside, tkproduct, fklocation, mtprequired, codecs, fkmediaresourcelist)"      \
	  " VALUES (?1, ?2, ?3, ?4, ?5, ?6,"                                                       \
	  " coalesce(?7, (SELECT pkid FROM sipprofile WHERE name = 'Standard SIP Profile')),"      \
	  " (SELECT min(pkid) FROM securityprofile WHERE tkmodel = 131 AND tktransport = ?8),"     \
	  " 18, 131, 11, 0, 95, (SELECT pkid FROM location WHERE name = coalesce(?9, "             \
	  "'Hub_None')), ?10, max(?11, 1), (SELECT pkid FROM mediaresourcelist WHERE name = "      \
	  "?12))")                                                                                 \
	X(SIP_DEVICE_ADD,                                                                          \
	  "INSERT INTO sipdevice (pkid, fkdevice, sigdigits, prefixdn) VALUES (?1, ?2, ?3, ?4)")   \
	X(DESTINATIONS_UNPLACE, "UPDATE siptrunkdestination SET sortorder = NULL" DB_OF_TRUNK)     \
	X(DESTINATION_PLACE,                                                                       \
	  "UPDATE siptrunkdestination SET sortorder = ?4" DB_OF_TRUNK                              \
	  " AND sortorder IS NULL AND address = ?2 AND coalesce(port, 5060) = ?3")                 \
	X(DESTINATIONS_REMOVE,                                                                     \
	  "DELETE FROM siptrunkdestination" DB_OF_TRUNK " AND sortorder IS NULL")                  \
	X(DESTINATION_ADD, "INSERT INTO siptrunkdestination (pkid, fksipdevice, address, port,"    \
			   " sortorder) VALUES (?1, ?2, ?3, ?4, ?5)")                              \
	X(SIP_DEVICE_TOUCH, "UPDATE sipdevice SET fkdevice = fkdevice WHERE pkid = ?1")            \
	X(ROUTE_REMOVE, "DELETE FROM devicenumplanmap WHERE fknumplan = ?1")                       \
	X(TRUNKS,                                                                                  \
	  "SELECT d.pkid, d.name, d.description, p.name, g.name, d.runonallnodes, s.tktransport,"  \
	  " c.name, coalesce(x.sigdigits, 99), x.prefixdn, f.enableoutboundoptionsping,"           \
	  " coalesce(f.optionspingintervalwhenstatusok, 60),"                                      \
	  " coalesce(f.optionspingintervalwhenstatusnotok, 120),"                                  \
	  " coalesce(f.sipoptionspingtimer, 500), coalesce(f.sipoptionspingretrycount, 6),"        \
	  " d.mtprequired, d.codecs,"                                                              \
	  " (SELECT name FROM mediaresourcelist WHERE pkid = d.fkmediaresourcelist)"               \
	  " FROM device AS d JOIN devicepool AS p ON p.pkid = d.fkdevicepool"                      \
	  " JOIN callmanagergroup AS g ON g.pkid = p.fkcallmanagergroup"                           \
	  " LEFT JOIN securityprofile AS s ON s.pkid = d.fksecurityprofile"                        \
	  " LEFT JOIN callingsearchspace AS c ON c.pkid = d.fkcallingsearchspace"                  \
	  " LEFT JOIN sipprofile AS f ON f.pkid = d.fksipprofile LEFT JOIN sipdevice AS x"         \
	  " ON x.pkid = (SELECT min(pkid) FROM sipdevice WHERE fkdevice = d.pkid)"                 \
	  " WHERE d.tkclass = 18 AND d.tkmodel = 131 ORDER BY +d.name")                            \
	X(DESTINATIONS, "SELECT t.address, coalesce(t.port, 5060) FROM sipdevice AS x"             \
			" JOIN siptrunkdestination AS t ON t.fksipdevice = x.pkid"                 \
			" WHERE x.fkdevice = ?1 AND t.address <> ''"                               \
			" AND coalesce(t.port, 5060) BETWEEN 1 AND 65535"                          \
			" ORDER BY t.sortorder, 1, 2 LIMIT 16")

#endif
