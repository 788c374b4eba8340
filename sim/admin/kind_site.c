/* Locations, SRST references and voice mail pilots. The audit reads them; a cluster does not. */
#include "sim/admin/kind.h"

#define NAME                                                                                       \
	{                                                                                          \
		.name = "name", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF, .place = 't',       \
		.fact = "name", .help = "unique name"                                              \
	}

static const struct admin_column location_columns[] = { NAME, { .name = NULL } };

static const struct admin_column srst_columns[] = {
	NAME,
	{ .name = "ipaddr1",
	  .how = ADMIN_WORD | ADMIN_BRIEF,
	  .place = 't',
	  .label = "IP Address",
	  .help = "address of the router; Rehome never contacts it" },
	{ .name = "port1",
	  .type = ADMIN_WHOLE,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .preset = "2000",
	  .label = "Port",
	  .help = "SCCP port of the router, by default 2000" },
	{ .name = NULL },
};

static const struct admin_column pilot_columns[] = {
	{ .name = "directorynumber",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 't',
	  .digits = true,
	  .fact = "dn",
	  .label = "Voice Mail Pilot Number",
	  .help = "number that reaches the voice mail system" },
	{ .name = "fkcallingsearchspace",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_KEY | ADMIN_BRIEF,
	  .place = 't',
	  .reference = ADMIN_REF_CSS,
	  .preset = "",
	  .help = "calling search space in which the number is dialed" },
	{ .name = "description",
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .help = "free-form description" },
	{ .name = "isdefault",
	  .type = ADMIN_FLAG,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .label = "Default Pilot",
	  .help = "whether it is the default pilot of the system" },
	{ .name = NULL },
};

#define KIND(own, fields)                                                                          \
	.can = ADMIN_CAN_ALL, .table = (own), .from = own " AS t", .columns = (fields)

const struct admin_kind admin_site_kinds[] = {
	{ KIND("voicemessagingpilot", pilot_columns), .name = "voicemailpilot", .order = "1, 2",
	  .title = "voice mail pilot", .plural = "voice mail pilots", .depends = -1,
	  .help = "the number of a voice mail system, which the audit calls" },
	{ KIND("srst", srst_columns), .name = "srst", .order = "t.name", .title = "SRST reference",
	  .plural = "SRST references", .depends = DB_KIND_SRST,
	  .help = "a router that serves a pool's phones while they reach no CallManager" },
	{ KIND("location", location_columns), .name = "location", .order = "t.name",
	  .title = "location", .plural = "locations", .depends = DB_KIND_LOCATION,
	  .help = "a place behind one WAN link, from which the audit derives a site" },
	{ .name = NULL },
};
