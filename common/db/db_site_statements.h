/* The statements for sites and applications; part of db_statements.h. */
#ifndef COMMON_DB_DB_SITE_STATEMENTS_H
#define COMMON_DB_DB_SITE_STATEMENTS_H

#define DB_SITES                                                                                   \
	"WITH located AS (SELECT pkid, name FROM location"                                         \
	" WHERE lower(name) NOT IN ('hub_none', 'phantom', 'shadow')),"                            \
	" site AS (SELECT pkid, name FROM located UNION SELECT pkid, name FROM location"           \
	" WHERE pkid IN (SELECT fklocation FROM rehomesite))"

#define DB_SITE_STATEMENTS(X)                                                                      \
	X(SITES, DB_SITES " SELECT name, pkid IN (SELECT fklocation FROM rehomesite) FROM site"    \
			  " ORDER BY name COLLATE BINARY")                                         \
	/* The first term of `used` saves reading the devices if there is no location. */          \
	X(POOLS, DB_SITES                                                                          \
	  ", used AS (SELECT d.fkdevicepool AS pool, l.name, count(*) AS n FROM device AS d"       \
	  " LEFT JOIN located AS l ON l.pkid = d.fklocation WHERE EXISTS (SELECT 1 FROM located)"  \
	  " AND d.fkdevicepool IN (SELECT pkid FROM devicepool WHERE fklocation IS NULL"           \
	  " OR fklocation NOT IN (SELECT pkid FROM site)) GROUP BY 1, 2),"                         \
	  " ranked AS (SELECT pool, name,"                                                         \
	  " row_number() OVER (PARTITION BY pool ORDER BY name IS NULL, n DESC, name) AS place,"   \
	  " sum(iif(name IS NULL, -n, n)) OVER (PARTITION BY pool) AS balance FROM used)"          \
	  " SELECT p.name, g.name, coalesce(s.name, r.name),"                                      \
	  " (SELECT name FROM srst WHERE pkid = p.fksrst AND lower(name) <> 'disable'),"           \
	  " coalesce(p.connectionmonitorduration, -1) FROM devicepool AS p"                        \
	  " LEFT JOIN callmanagergroup AS g ON g.pkid = p.fkcallmanagergroup"                      \
	  " LEFT JOIN site AS s ON s.pkid = p.fklocation"                                          \
	  " LEFT JOIN ranked AS r ON r.pool = p.pkid AND r.place = 1 AND r.balance >= 0"           \
	  " ORDER BY p.name COLLATE BINARY")                                                       \
	X(NODE_PLACES,                                                                             \
	  DB_SITES " SELECT n.name, l.fklocation IS NOT NULL, s.name,"                             \
		   " printf('%s|%s|%s|%s', n.name, n.description, c.name, c.description)"          \
		   " FROM processnode AS n JOIN callmanager AS c ON c.fkprocessnode = n.pkid"      \
		   " LEFT JOIN rehomenodelocation AS l ON l.fkprocessnode = n.pkid"                \
		   " LEFT JOIN site AS s ON s.pkid = l.fklocation ORDER BY c.ctiid")               \
	X(APPLICATIONS, DB_SITES                                                                   \
	  " SELECT a.name, a.kind, a.userid, a.wrongpassword, a.config, a.configtext, a.clock,"    \
	  " a.keyname, s.name, a.autostart, a.pkid FROM rehomeapplication AS a"                    \
	  " LEFT JOIN site AS s ON s.pkid = a.fklocation ORDER BY a.name COLLATE BINARY")          \
	X(APPLICATION_NODES, "SELECT n.name FROM rehomeapplicationnode AS m"                       \
			     " JOIN processnode AS n ON n.pkid = m.fkprocessnode"                  \
			     " WHERE m.fkapplication = ?1 ORDER BY m.place")                       \
	X(LOCATION_ADD, "INSERT INTO location (pkid, name) SELECT ?1, ?2"                          \
			" WHERE NOT EXISTS (SELECT 1 FROM location WHERE name = ?2)")              \
	X(SITE_DECLARE,                                                                            \
	  "INSERT OR IGNORE INTO rehomesite SELECT pkid FROM location WHERE name = ?1")            \
	X(SRST_ADD, "INSERT INTO srst (pkid, name, port1) SELECT ?1, ?2, 2000"                     \
		    " WHERE NOT EXISTS (SELECT 1 FROM srst WHERE name = ?2)")                      \
	X(POOL_PLACE, "UPDATE devicepool SET"                                                      \
		      " fklocation = (SELECT pkid FROM location WHERE name = ?2),"                 \
		      " fksrst = (SELECT pkid FROM srst WHERE name = ?3),"                         \
		      " connectionmonitorduration = nullif(?4, -1) WHERE name = ?1")               \
	X(NODE_PLACE,                                                                              \
	  "INSERT INTO rehomenodelocation (pkid, fkprocessnode, fklocation)"                       \
	  " SELECT ?1, pkid, (SELECT pkid FROM location WHERE name = ?3)"                          \
	  " FROM processnode WHERE name = ?2"                                                      \
	  " ON CONFLICT (fkprocessnode) DO UPDATE SET fklocation = excluded.fklocation")           \
	X(APPLICATION_ADD,                                                                         \
	  "INSERT INTO rehomeapplication (pkid, name, kind, userid, wrongpassword, config,"        \
	  " configtext, clock, keyname, fklocation, autostart) VALUES (?1, ?2, ?3, ?4, ?5, ?6,"    \
	  " ?7, ?8, ?9, (SELECT pkid FROM location WHERE name = ?10), ?11)")                       \
	X(APPLICATION_NODE_ADD,                                                                    \
	  "INSERT INTO rehomeapplicationnode (pkid, fkapplication, fkprocessnode, place)"          \
	  " SELECT ?1, ?2, pkid, ?4 FROM processnode WHERE name = ?3")                             \
	X(MTP_REQUIRE, "UPDATE device SET mtprequired = 't' WHERE name = ?1")                      \
	X(OWNER_SET, "UPDATE device SET fkenduser = ?2 WHERE name = ?1")                           \
	X(ENBLOC_SET, "INSERT INTO rehomephone (pkid, fkdevice, enbloc)"                           \
		      " SELECT ?1, pkid, ?3 FROM device WHERE name = ?2"                           \
		      " AND (?3 = 't' OR pkid IN (SELECT fkdevice FROM rehomephone))"              \
		      " ON CONFLICT (fkdevice) DO UPDATE SET enbloc = excluded.enbloc")

#endif
