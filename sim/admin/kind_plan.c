/* The number plan: numbers, partitions, calling search spaces, pickup groups, dial rules. */
#include "sim/admin/dial_rules.h"
#include "sim/admin/number.h"

#define PARTITION                                                                                  \
	{                                                                                          \
		.name = "fkroutepartition", .type = ADMIN_REFERS, .how = ADMIN_KEY | ADMIN_BRIEF,  \
		.place = 't', .reference = ADMIN_REF_PARTITION, .fact = "partition",               \
		.help = "partition; can also follow the number, as in 1000/Internal"               \
	}
#define PATTERN(about)                                                                             \
	{                                                                                          \
		.name = "dnorpattern", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF,              \
		.place = 't', .fact = "dn", .help = about                                          \
	}
#define DESCRIPTION                                                                                \
	{                                                                                          \
		.name = "description", .how = ADMIN_BRIEF, .place = 't',                           \
		.help = "free-form description"                                                    \
	}
#define NAMED(called, about)                                                                       \
	{                                                                                          \
		.name = "name", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF, .place = 't',       \
		.fact = called, .help = about                                                      \
	}

static const struct admin_column number_columns[] = {
	PATTERN("directory number"),
	PARTITION,
	DESCRIPTION,
	{ .name = "devices",
	  .type = ADMIN_SHOWN,
	  .how = ADMIN_BRIEF,
	  .expression = "(SELECT group_concat(x, ' ') FROM (SELECT d.name || ':' || m.numplanindex"
			" AS x FROM devicenumplanmap AS m JOIN device AS d ON d.pkid = m.fkdevice"
			" WHERE m.fknumplan = t.pkid ORDER BY d.name))",
	  .help = "lines that use the number, as DEVICE:INDEX" },
	{ .name = "pickupgroup",
	  .type = ADMIN_SHOWN,
	  .expression = "(SELECT g.name FROM pickupgrouplinemap AS m JOIN pickupgroup AS g"
			" ON g.pkid = m.fkpickupgroup WHERE m.fknumplan_line = t.pkid)",
	  .help = "pickup group that the number belongs to" },
	ADMIN_NUMBER_COLUMNS('t', "t", "c"),
	{ .name = NULL },
};

static const struct admin_column partition_columns[] = {
	NAMED("partition", "unique name"),
	DESCRIPTION,
	{ .name = NULL },
};

static const struct admin_list css_members = {
	"callingsearchspacemember",
	"fkcallingsearchspace",
	"fkroutepartition",
	ADMIN_REF_PARTITION,
	"sortorder",
	1,
	"partition",
	NULL,
};
static const struct admin_column css_columns[] = {
	NAMED("css", "unique name"),
	DESCRIPTION,
	{ .name = "members",
	  .type = ADMIN_LIST,
	  .how = ADMIN_WORD | ADMIN_BRIEF,
	  .list = &css_members,
	  .help = "partitions in order of priority" },
	{ .name = NULL },
};

static const struct admin_list pickup_members = {
	"pickupgrouplinemap",
	"fkpickupgroup",
	"fknumplan_line",
	ADMIN_REF_NUMBER,
	NULL,
	0,
	"dn",
	NULL,
};
static const struct admin_column pickup_columns[] = {
	NAMED("group", "unique name"),
	{ .name = "dnorpattern",
	  .how = ADMIN_WORD | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 'n',
	  .fact = "dn",
	  .help = "number of the pickup group" },
	DESCRIPTION,
	{ .name = "members",
	  .type = ADMIN_LIST,
	  .how = ADMIN_BRIEF,
	  .list = &pickup_members,
	  .help = "directory numbers in the group" },
	{ .name = NULL },
};

static const struct admin_column dial_rules_columns[] = {
	NAMED("rules", "unique name"),
	DESCRIPTION,
	{ .name = "tkdialpattern",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_UNSIMULATED,
	  .place = 't',
	  .reference = ADMIN_REF_DIALPATTERN,
	  .help = "phone family that the rules are written for" },
	{ .name = "patterns",
	  .type = ADMIN_TEXT,
	  .how = ADMIN_WORD | ADMIN_BRIEF,
	  .place = 'x',
	  .expression = "(SELECT group_concat(x, '; ') FROM (SELECT r.pattern ||"
			" coalesce(' ' || r.timeout, '') AS x FROM dialrulespattern AS r"
			" WHERE r.fkdialrules = t.pkid ORDER BY r.sortorder))",
	  .help = "ordered patterns, each with an optional timeout in seconds: '8,..... 0; "
		  "9.........'" },
	{ .name = NULL },
};

const struct admin_kind admin_plan_kinds[] = {
	{ .name = "number",
	  .title = "directory number",
	  .plural = "directory numbers",
	  .help = "a directory number and its forwarding settings",
	  .can = ADMIN_CAN_ALL,
	  .table = "numplan",
	  .constant = "tkpatternusage = 2",
	  .from = "numplan AS t LEFT JOIN callforwarddynamic AS c ON c.fknumplan = t.pkid",
	  .where = "t.tkpatternusage = 2",
	  .order = "t.dnorpattern, 2",
	  .columns = number_columns,
	  .depends = DB_KIND_NUMBER,
	  .after = admin_number_after },
	{ .name = "partition",
	  .title = "partition",
	  .plural = "partitions",
	  .help = "a set of numbers that the same callers can reach",
	  .can = ADMIN_CAN_ALL,
	  .table = "routepartition",
	  .from = "routepartition AS t",
	  .order = "t.name",
	  .columns = partition_columns,
	  .depends = DB_KIND_PARTITION },
	{ .name = "searchspace",
	  .title = "calling search space",
	  .plural = "calling search spaces",
	  .help = "an ordered list of the partitions that a caller can reach",
	  .can = ADMIN_CAN_ALL,
	  .table = "callingsearchspace",
	  .from = "callingsearchspace AS t",
	  .order = "t.name",
	  .columns = css_columns,
	  .depends = DB_KIND_SEARCH_SPACE },
	{ .name = "pickupgroup",
	  .title = "pickup group",
	  .plural = "pickup groups",
	  .help = "lines that can answer each other's calls",
	  .can = ADMIN_CAN_ALL,
	  .table = "pickupgroup",
	  .from = "pickupgroup AS t JOIN numplan AS n ON n.pkid = t.fknumplan_pickup",
	  .order = "t.name",
	  .columns = pickup_columns,
	  .depends = DB_KIND_PICKUP_GROUP,
	  .link = "fknumplan_pickup",
	  .before = admin_pickup_before,
	  .after = admin_pickup_after,
	  .remove = admin_pickup_remove },
	{ .name = "dialrules",
	  .title = "set of SIP dial rules",
	  .plural = "sets of SIP dial rules",
	  .help = "patterns that tell SIP phones when a number is complete",
	  .can = ADMIN_CAN_ALL,
	  .table = "dialrules",
	  .from = "dialrules AS t",
	  .order = "t.name",
	  .columns = dial_rules_columns,
	  .depends = DB_KIND_DIAL_RULES,
	  .after = admin_dial_rules_after },
	{ .name = NULL },
};
