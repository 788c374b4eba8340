/* Locations and applications. */
#include "sim/admin/application.h"

#define NAME                                                                                       \
	{                                                                                          \
		.name = "name", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF, .place = 't',       \
		.fact = "name", .help = "unique name"                                              \
	}

#define MEMBERS(column, rows, what)                                                                \
	{                                                                                          \
		.name = (column), .type = ADMIN_SHOWN, .how = ADMIN_BRIEF | ADMIN_LATER,           \
		.expression = "(SELECT group_concat(name, ',') FROM (SELECT name FROM " rows       \
			      " WHERE fklocation = t.pkid ORDER BY name))",                        \
		.help = "the " what " that have this location"                                     \
	}

static const struct admin_column location_columns[] = {
	NAME,
	MEMBERS("nodes", "rehomenodelocation JOIN processnode AS n ON n.pkid = fkprocessnode",
		"nodes"),
	MEMBERS("pools", "devicepool", "device pools"),
	MEMBERS("applications", "rehomeapplication", "applications"),
	{ .name = NULL },
};

static const struct admin_list ctimanagers = {
	"rehomeapplicationnode",
	"fkapplication",
	"fkprocessnode",
	ADMIN_REF_NODE,
	"place",
	0,
	"node",
	NULL,
};

static const struct admin_column application_columns[] = {
	NAME,
	{ .name = "kind",
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .preset = "JTAPI",
	  .label = "Kind",
	  .help = "JTAPI (default), TAPI or DIRECT for one that takes commands; or softphone, "
		  "attendant, autoattendant or ivr" },
	{ .name = "userid",
	  .identifier = true,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .help = "user to log in as; by default the application's name" },
	{ .name = "ctimanagers",
	  .type = ADMIN_LIST,
	  .how = ADMIN_BRIEF,
	  .list = &ctimanagers,
	  .label = "CTIManagers",
	  .help = "CTIManagers to connect to, primary first; by default the first ten" },
	{ .name = "config",
	  .place = 'x',
	  .expression = "t.config",
	  .label = "Configuration",
	  .help = "name of a built-in configuration, a file to copy, or a text 'return { ... }'" },
	{ .name = "clock",
	  .time = true,
	  .place = 't',
	  .label = "Clock",
	  .help = "time of day at which its clock starts, such as 18:30 or Sun 03:00" },
	{ .name = "keyname",
	  .identifier = true,
	  .place = 't',
	  .label = "Key",
	  .help = "user whose key encrypts the connection; by default it is not encrypted" },
	{ .name = "fklocation",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .reference = ADMIN_REF_LOCATION,
	  .help = "site that it runs at" },
	{ .name = "autostart",
	  .type = ADMIN_FLAG,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .preset = "t",
	  .label = "Start with the Cluster",
	  .help = "whether the cluster starts it" },
	{ .name = "wrongpassword",
	  .type = ADMIN_FLAG,
	  .place = 't',
	  .label = "Use a Wrong Password",
	  .help = "whether its logins fail because of the password; unlike in a topology, "
		  "--password is short for this",
	  .hint = "whether its logins fail because of the password" },
	{ .name = NULL },
};

#define KIND(own, fields)                                                                          \
	.can = ADMIN_CAN_ALL, .table = (own), .from = own " AS t", .columns = (fields)

const struct admin_kind admin_site_kinds[] = {
	{ KIND("location", location_columns), .name = "location", .order = "t.name",
	  .title = "location", .plural = "locations", .depends = DB_KIND_LOCATION,
	  .help = "a site: a place behind one WAN link; the type can also be written as site" },
	{ KIND("rehomeapplication", application_columns), .name = "application", .order = "t.name",
	  .title = "application", .plural = "applications", .depends = -1,
	  .after = admin_application_after,
	  .help = "a CTI application that starts with the cluster" },
	{ .name = NULL },
};
