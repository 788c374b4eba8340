/* SIP trunks and their profiles. */
#include "sim/admin/trunk.h"

#define NAME(called, about)                                                                        \
	{                                                                                          \
		.name = "name", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF, .place = 't',       \
		.fact = (called), .help = (about)                                                  \
	}
#define DESCRIPTION                                                                                \
	{                                                                                          \
		.name = "description", .how = ADMIN_BRIEF, .place = 't',                           \
		.help = "free-form description"                                                    \
	}
#define WHOLE(column, about)                                                                       \
	{                                                                                          \
		.name = (column), .type = ADMIN_WHOLE, .place = 't', .help = (about)               \
	}

static const struct admin_column trunk_columns[] = {
	NAME("device", "letters, digits, dots, underscores and dashes; unique among devices"),
	DESCRIPTION,
	{ .name = "fkdevicepool",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .reference = ADMIN_REF_POOL,
	  .help = "device pool; the trunk runs on the nodes of its CallManager group" },
	{ .name = "runonallnodes",
	  .type = ADMIN_FLAG,
	  .place = 't',
	  .help = "whether it runs on all CallManagers, not only on those of its group" },
	{ .name = "destinations",
	  .how = ADMIN_WORD | ADMIN_BRIEF,
	  .place = 'x',
	  .expression = "(SELECT group_concat(x, ',') FROM (SELECT ifx_address(z.address) || ':' ||"
			" coalesce(z.port, 5060) AS x FROM sipdevice AS y JOIN siptrunkdestination"
			" AS z ON z.fksipdevice = y.pkid WHERE y.fkdevice = t.pkid"
			" ORDER BY z.sortorder, 1))",
	  .help = "up to 16 of ADDRESS[:PORT], separated by commas; the default port is 5060" },
	{ .name = "transport",
	  .how = ADMIN_BRIEF,
	  .place = 'x',
	  .preset = "TCP",
	  .expression = "iif((SELECT tktransport FROM securityprofile"
			" WHERE pkid = t.fksecurityprofile) = 2, 'UDP', 'TCP')",
	  .help = "TCP (default) or UDP, for outbound requests" },
	{ .name = "fksipprofile",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .reference = ADMIN_REF_SIPPROFILE,
	  .preset = "Standard SIP Profile",
	  .help = "SIP profile, which has the settings of the OPTIONS ping" },
	{ .name = "fkcallingsearchspace",
	  .type = ADMIN_REFERS,
	  .place = 't',
	  .reference = ADMIN_REF_CSS,
	  .help = "calling search space for inbound calls" },
	{ .name = "sigdigits",
	  .type = ADMIN_WHOLE,
	  .place = 's',
	  .help = "final digits to keep of an inbound called number: 0 to 32, or 99 for all" },
	{ .name = "prefixdn",
	  .digits = true,
	  .place = 's',
	  .help = "digits prepended to an inbound called number" },
	{ .name = "fklocation",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_LATER,
	  .place = 't',
	  .reference = ADMIN_REF_LOCATION,
	  .help = LOCATION_HELP },
	ADMIN_MEDIA_LIST,
	ADMIN_MTP_REQUIRED,
	{ .name = CODECS_COLUMN, .type = ADMIN_REFERS, .place = 't' },
	{ .name = NULL },
};

static const struct admin_column profile_columns[] = {
	NAME(NULL, "unique name"),
	DESCRIPTION,
	{ .name = "enableoutboundoptionsping",
	  .type = ADMIN_FLAG,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .help = "whether trunks check their destinations with OPTIONS" },
	WHOLE("optionspingintervalwhenstatusok",
	      "seconds between pings while a destination is up: 1 to 600, by default 60"),
	WHOLE("optionspingintervalwhenstatusnotok",
	      "seconds between pings while it is down: 1 to 600, by default 120"),
	WHOLE("sipoptionspingtimer",
	      "milliseconds until the first retransmission: 100 to 1000, by default 500"),
	WHOLE("sipoptionspingretrycount", "retransmissions of a ping: 1 to 10, by default 6"),
	{ .name = NULL },
};

const struct admin_kind admin_trunk_kinds[] = {
	{ .name = "siptrunk",
	  .title = "SIP trunk",
	  .plural = "SIP trunks",
	  .help = "a SIP connection to a carrier or another system",
	  .can = ADMIN_CAN_ALL,
	  .table = "device",
	  .constant = "tkclass = 18, tkmodel = 131, tkdeviceprotocol = 11, tkprotocolside = 0",
	  .from = "device AS t LEFT JOIN sipdevice AS s"
		  " ON s.pkid = (SELECT min(pkid) FROM sipdevice WHERE fkdevice = t.pkid)",
	  .where = "t.tkclass = 18",
	  .order = "t.name",
	  .columns = trunk_columns,
	  .depends = DB_KIND_TRUNK,
	  .check = admin_trunk_check,
	  .after = admin_trunk_after },
	{ .name = "sipprofile",
	  .title = "SIP profile",
	  .plural = "SIP profiles",
	  .help = "the OPTIONS ping settings of SIP trunks",
	  .can = ADMIN_CAN_ALL,
	  .table = "sipprofile",
	  .from = "sipprofile AS t",
	  .order = "t.name",
	  .columns = profile_columns,
	  .depends = DB_KIND_SIP_PROFILE },
	{ .name = NULL },
};
