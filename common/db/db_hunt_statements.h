/* The statements for hunt pilots, hunt lists and line groups; part of db_statements.h. */
#ifndef COMMON_DB_DB_HUNT_STATEMENTS_H
#define COMMON_DB_DB_HUNT_STATEMENTS_H

/* A row that was added to a version 2 database has a device pool instead of a group. */
#define DB_HUNT_LIST_ROWS                                                                          \
	" FROM device AS d LEFT JOIN devicepool AS p ON p.pkid = d.fkdevicepool"                   \
	" JOIN callmanagergroup AS g"                                                              \
	" ON g.pkid = coalesce(d.fkcallmanagergroup, p.fkcallmanagergroup)"
#define DB_HUNT_PILOT_ROWS                                                                         \
	" FROM numplan AS n JOIN devicenumplanmap AS m ON m.fknumplan = n.pkid"                    \
	" JOIN device AS d ON d.pkid = m.fkdevice"                                                 \
	" LEFT JOIN routepartition AS r ON r.pkid = n.fkroutepartition"

#define DB_HUNT_STATEMENTS(X)                                                                      \
	X(LINE_GROUP_PKID, "SELECT pkid FROM linegroup WHERE name = ?1")                           \
	X(HUNT_LIST_PKID, "SELECT pkid FROM device WHERE name = ?1 AND tkclass = 7"                \
			  " AND tkproduct IS NOT 100090")                                          \
	X(ALL_LINE_GROUPS, "SELECT name FROM linegroup ORDER BY name")                             \
	X(ALL_HUNT_LISTS, "SELECT name FROM device WHERE tkclass = 7"                              \
			  " AND tkproduct IS NOT 100090 ORDER BY name")                            \
	X(USES_LINE_GROUP, "SELECT 'hunt list', d.name FROM routelist AS l JOIN device AS d"       \
			   " ON d.pkid = l.fkdevice WHERE l.fklinegroup = ?1 ORDER BY 2")          \
	X(USES_HUNT_LIST,                                                                          \
	  "SELECT 'hunt pilot', n.dnorpattern || coalesce('/' || r.name, '')" DB_HUNT_PILOT_ROWS   \
	  " WHERE d.pkid = ?1 ORDER BY 2")                                                         \
	X(HUNT_LIST_NODES, "SELECT c.ctiid" DB_HUNT_LIST_ROWS                                      \
			   " JOIN callmanagergroupmember AS m ON m.fkcallmanagergroup = g.pkid"    \
			   " JOIN callmanager AS c ON c.pkid = m.fkcallmanager"                    \
			   " WHERE d.name = ?1 ORDER BY m.priority")                               \
	/* Maps pilot ?3 to hunt list ?2, after the list's other pilots. */                        \
	X(HUNT_PILOT_MAP,                                                                          \
	  "INSERT INTO devicenumplanmap (pkid, fkdevice, fknumplan, numplanindex)"                 \
	  " SELECT ?1, ?2, ?3, coalesce(max(numplanindex), 0) + 1 FROM devicenumplanmap"           \
	  " WHERE fkdevice = ?2")

#endif
