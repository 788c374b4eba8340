/* The kinds that are records, with the columns of db_field.def. */
#include "common/db/db_field.h"

#include <string.h>

#include "common/db/db_sip.h"

/* ---- shorthands for the rows ---------------------------------------------------------------- */

#define IS_TEXT	   .place = 't', .type = ADMIN_TEXT
#define IS_DIGITS  .place = 't', .type = ADMIN_TEXT, .digits = true, .limits = "50 digits"
#define IS_TIME	   .place = 't', .type = ADMIN_TEXT, .time = true, .limits = "`\"HH:MM\"`"
#define IS_REFERS  .place = 't', .type = ADMIN_REFERS
#define IS_KEYWORD .place = 't', .type = ADMIN_REFERS
#define IS_WHOLE   .place = 't', .type = ADMIN_WHOLE
#define IS_FLAG	   .place = 't', .type = ADMIN_FLAG
#define IS_LIST	   .type = ADMIN_LIST, .how = ADMIN_WORD | ADMIN_BRIEF
#define IS_MAPPED                                                                                  \
	.place = 'x', .type = ADMIN_REFERS, .mapped = true,                                        \
	.expression = "(SELECT d.name FROM devicenumplanmap AS m JOIN device AS d"                 \
		      " ON d.pkid = m.fkdevice WHERE m.fknumplan = t.pkid)"

#define WORDS(...) .words = ((const char *const[]){ __VA_ARGS__, NULL })
#define RANGE(about, least, most, usual)                                                           \
	.min = (least), .max = (most), .initial = (usual),                                         \
	.help = about ": " #least " to " #most ", by default " #usual
#define MEMBERS(table, link, column, reference, order, first, fact)                                \
	.list = (&(const struct admin_list){ table, link, column, ADMIN_REF_##reference, order,    \
					     first, fact, NULL })
#define NAME(called, about)                                                                        \
	"name", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF, .fact = (called), .help = (about)
#define DESCRIPTION                                                                                \
	"description", .how = ADMIN_BRIEF, .key = "description", .help = "free-form description"
#define PATTERN(more, about)                                                                       \
	"dnorpattern", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF | (more), .fact = "dn",       \
		       .help = (about)
#define IN_PARTITION                                                                               \
	"fkroutepartition", .how = ADMIN_KEY | ADMIN_BRIEF, .reference = ADMIN_REF_PARTITION,      \
			    .fact = "partition", .key = "partition",                               \
			    .help = "partition; can also follow the number, as in 1000/Internal"
#define OF_TYPE	     "kind", .how = ADMIN_KEY | ADMIN_NEEDED, .key = "type", .help = "type of the object"
#define PATTERN_HELP "pattern of 0-9 * # \\+, the wildcards X [2-5] ! + ?, and a dot for PreDot"

#define GROUP_NAME "up to 50 letters, digits, spaces, dots, underscores and dashes"
#define LIST_NAME  "letters, digits, spaces, dots, underscores and dashes; unique among devices"
#define ALGORITHM_HEADING                                                                          \
	"TYPE DISTRIBUTION ALGORITHM|TYPE DISTRIBUTE ALGORITHM|DISTRIBUTION ALGORITHM"
#define MAP_KEY	   (ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF | ADMIN_FIXED)
#define FORWARDING "Call Forward Settings"

#define IN_GATEWAY(name, title)                                                                    \
	.how = ADMIN_LATER, .key = (name), .label = (title), .section = "Simulated Gateway"

#define HUNT_OPTION(member)                                                                        \
	.reference = ADMIN_REF_HUNTOPTION, .initial = DB_HUNT_NEXT_MEMBER,                         \
	WORDS("next_member", "this_group", "next_group", "stop"), .section = "Hunt Options",       \
	.help = "if a member " member ": next-member (default), this-group, next-group or stop",   \
	.hint = "what happens if a member " member
/* A row that was added to a version 2 database has a device pool instead of a group. */
#define GROUP_OF_LIST                                                                              \
	"(SELECT name FROM callmanagergroup WHERE pkid = coalesce(t.fkcallmanagergroup,"           \
	" (SELECT fkcallmanagergroup FROM devicepool WHERE pkid = t.fkdevicepool)))"
#define LIST_GROUP(list)                                                                           \
	"fkcallmanagergroup", .how = ADMIN_WORD | ADMIN_NEEDED | ADMIN_BRIEF,                      \
			      .reference = ADMIN_REF_GROUP, .read = GROUP_OF_LIST, .key = "group", \
			      .help = "CallManager group that the " list " runs on"
#define LIST_ENABLED(list)                                                                         \
	"routelistenabled",                                                                        \
		.initial = true, .key = "enabled", .help = "whether the " list " takes calls",     \
		.heading =                                                                         \
			"ROUTE LIST ENABLED|ENABLE THIS HUNT LIST|ENABLE THIS ROUTE LIST|ENABLED"
/* The forward for internal calls comes first. */
#define FORWARD(id, title)                                                                         \
	id "destination", .read = "coalesce(t." id "intdestination, t." id "destination)",         \
			  .key = (id), .label = (title), .section = FORWARDING,                    \
			  .help = title " destination"
#define FORWARD_CSS(id, title)                                                                     \
	"fkcallingsearchspace_" id,                                                                \
		.reference = ADMIN_REF_CSS,                                                        \
		.read = "(SELECT name FROM callingsearchspace WHERE pkid = coalesce("              \
			"t.fkcallingsearchspace_" id "int, t.fkcallingsearchspace_" id "))",       \
		.key = id "_css", .label = title " CSS", .section = FORWARDING,                    \
		.help = "search space for " title

/* clang-format off */
#define DB_RECORD(record) static const struct admin_column record##_columns[] = {
#define DB_FIELD(record, type, id, ...)                                                            \
	{ .name = __VA_ARGS__, IS_##type, .member = #id, .offset = offsetof(struct db_##record, id) },
#define DB_END { .name = NULL } };
/* clang-format on */
#include "common/db/db_field.def"

/* ---- the kinds ------------------------------------------------------------------------------ */

#define RECORD(record, own)                                                                        \
	.can = ADMIN_CAN_ALL, .table = (own), .from = own " AS t", .columns = record##_columns,    \
	.size = sizeof(struct db_##record)

const struct admin_kind admin_hunt_kinds[] = {
	{ RECORD(line_group, "linegroup"), .name = "linegroup", .title = "line group",
	  .plural = "line groups", .order = "t.name", .depends = DB_KIND_LINE_GROUP,
	  .help = "directory numbers that share hunted calls, and the order in which they ring" },
	{ RECORD(hunt_list, "device"), .name = "huntlist", .title = "hunt list",
	  .plural = "hunt lists", .order = "t.name", .depends = DB_KIND_HUNT_LIST,
	  .constant = "tkclass = 7, tkmodel = 90",
	  .where = "t.tkclass = 7 AND t.tkproduct IS NOT 100090",
	  .usable = GROUP_OF_LIST " IS NOT NULL", .help = "line groups that are tried in order" },
	{ RECORD(hunt_pilot, "numplan"), .name = "huntpilot", .title = "hunt pilot",
	  .plural = "hunt pilots", .order = "t.dnorpattern, 2", .depends = DB_KIND_NUMBER,
	  .constant = "tkpatternusage = 7", .where = "t.tkpatternusage = 7",
	  .usable = "(SELECT d.tkclass FROM devicenumplanmap AS m JOIN device AS d"
		    " ON d.pkid = m.fkdevice WHERE m.fknumplan = t.pkid) = 7",
	  .help = "a number or pattern whose calls go to a hunt list" },
	{ .name = NULL },
};

const struct admin_kind admin_route_kinds[] = {
	{ RECORD(gateway, "device"), .name = "gateway", .title = "gateway", .plural = "gateways",
	  .order = "t.name", .depends = DB_KIND_GATEWAY,
	  .constant = "tkclass = 2, tkmodel = 121, tkproduct = 100121, tkprotocolside = 0",
	  .where = "t.tkclass = 2",
	  .help = "an MGCP endpoint or H.323 gateway that leads to the telephone network" },
	{ RECORD(route_group, "routegroup"), .name = "routegroup", .title = "route group",
	  .plural = "route groups", .order = "t.name", .depends = DB_KIND_ROUTE_GROUP,
	  .where = "t.islocalroutegroup = 'f'", .usable = "length(t.name) <= 128",
	  .help = "SIP trunks and gateways that share outbound calls" },
	{ RECORD(local_route_group, "routegroup"), .name = "localroutegroup",
	  .title = "local route group", .plural = "local route groups", .order = "t.name",
	  .depends = DB_KIND_ROUTE_GROUP, .constant = "islocalroutegroup = 't'",
	  .where = "t.islocalroutegroup = 't'",
	  .help = "a member of route lists that stands for a route group of the caller's pool" },
	{ RECORD(pool_route_group, "devicepoolroutegroupmap"), .name = "poolroutegroup",
	  .title = "local route group setting", .plural = "local route group settings",
	  .order = "1, 2", .depends = -1,
	  .help = "the route group that a local route group stands for in a device pool" },
	{ RECORD(route_list, "device"), .name = "routelist", .title = "route list",
	  .plural = "route lists", .order = "t.name", .depends = DB_KIND_ROUTE_LIST,
	  .constant = "tkclass = 7, tkmodel = 90, tkproduct = 100090",
	  .where = "t.tkclass = 7 AND t.tkproduct = 100090", .usable = GROUP_OF_LIST " IS NOT NULL",
	  .help = "route groups that are tried in order" },
	{ .name = NULL },
};

#define NUMBERS(record, usage)                                                                     \
	RECORD(record, "numplan"), .constant = "tkpatternusage = " #usage,                         \
				   .where = "t.tkpatternusage = " #usage,                          \
				   .order = "t.dnorpattern, 2", .depends = DB_KIND_NUMBER

const struct admin_kind admin_pattern_kinds[] = {
	{ NUMBERS(park_number, 0), .name = "parknumber", .title = "call park number",
	  .plural = "call park numbers",
	  .help = "a number or range at which a CallManager parks calls" },
	{ NUMBERS(route_pattern, 5), .name = "routepattern", .title = "route pattern",
	  .plural = "route patterns", .help = "a pattern that routes or blocks dialed numbers" },
	{ NUMBERS(translation, 3), .name = "translation", .title = "translation pattern",
	  .plural = "translation patterns",
	  .help = "a pattern that rewrites a number, which is then analyzed again" },
	{ .name = NULL },
};

const struct admin_kind admin_system_kinds[] = {
	{ RECORD(voice_mail_pilot, "voicemessagingpilot"), .name = "voicemailpilot",
	  .order = "1, 2", .title = "voice mail pilot", .plural = "voice mail pilots",
	  .depends = -1, .help = "the number of a voice mail system, which the audit calls" },
	{ RECORD(srst_reference, "srst"), .name = "srst", .order = "t.name",
	  .title = "SRST reference", .plural = "SRST references", .depends = DB_KIND_SRST,
	  .help = "a router that serves a pool's phones while they reach no CallManager" },
	{ RECORD(directory_server, "ldapauthenticationhost"), .name = "directoryserver",
	  .order = "t.rowid", .title = "directory server", .plural = "directory servers",
	  .depends = -1, .help = "an LDAP server that checks the passwords of end users" },
	{ .name = NULL },
};

const struct admin_kind admin_media_kinds[] = {
	{ RECORD(media_resource, "device"), .name = "mediaresource", .title = "media resource",
	  .plural = "media resources", .order = "t.name", .depends = DB_KIND_MEDIA_RESOURCE,
	  .constant = "tkclass = 4, tkmodel = 50", .where = "t.mediatype IS NOT NULL",
	  .help = "a conference bridge, media termination point, transcoder or music source" },
	{ RECORD(media_group, "mediaresourcegroup"), .name = "mediagroup", .order = "t.name",
	  .title = "media resource group", .plural = "media resource groups",
	  .depends = DB_KIND_MEDIA_GROUP, .help = "media resources that share the load" },
	{ RECORD(media_list, "mediaresourcelist"), .name = "medialist", .order = "t.name",
	  .title = "media resource group list", .plural = "media resource group lists",
	  .depends = DB_KIND_MEDIA_LIST, .help = "media resource groups that are tried in order" },
	{ .name = NULL },
};

const struct admin_kind admin_login_kinds[] = {
	{ RECORD(device_profile, "device"), .name = "deviceprofile", .title = "device profile",
	  .plural = "device profiles", .order = "t.name", .depends = DB_KIND_DEVICE,
	  .constant = "tkclass = 254, tkmodel = 7, tkdeviceprofile = 1", .where = "t.tkclass = 254",
	  .help = "the lines that a phone takes when a user logs in (Extension Mobility)" },
	{ RECORD(login_service, "rehomeloginservice"), .name = "loginservice",
	  .title = "login service", .plural = "login services", .order = "t.name", .depends = -1,
	  .help = "a URL at which phones log users in (Extension Mobility)" },
	{ .name = NULL },
};

/* Only for topologies. `rehome admin` has user groups with more columns, and hides the others. */
static const struct admin_kind topology_kinds[] = {
	{ RECORD(role_group, "dirgroup"), .name = "usergroup", .title = "user group",
	  .depends = DB_KIND_USER_GROUP },
	{ RECORD(unchecked, "rehomeunchecked"), .title = "unchecked object", .without_pkid = true },
	{ RECORD(placeholder, "rehomeplaceholder"), .title = "placeholder", .without_pkid = true },
};

const struct admin_kind *db_record_kind(enum db_record type)
{
	static const struct admin_kind *const kinds[DB_RECORDS] = {
		[DB_RECORD_LINE_GROUP] = &admin_hunt_kinds[0],
		[DB_RECORD_HUNT_LIST] = &admin_hunt_kinds[1],
		[DB_RECORD_HUNT_PILOT] = &admin_hunt_kinds[2],
		[DB_RECORD_GATEWAY] = &admin_route_kinds[0],
		[DB_RECORD_ROUTE_GROUP] = &admin_route_kinds[1],
		[DB_RECORD_LOCAL_ROUTE_GROUP] = &admin_route_kinds[2],
		[DB_RECORD_POOL_ROUTE_GROUP] = &admin_route_kinds[3],
		[DB_RECORD_ROUTE_LIST] = &admin_route_kinds[4],
		[DB_RECORD_PARK_NUMBER] = &admin_pattern_kinds[0],
		[DB_RECORD_ROUTE_PATTERN] = &admin_pattern_kinds[1],
		[DB_RECORD_TRANSLATION] = &admin_pattern_kinds[2],
		[DB_RECORD_VOICE_MAIL_PILOT] = &admin_system_kinds[0],
		[DB_RECORD_SRST_REFERENCE] = &admin_system_kinds[1],
		[DB_RECORD_MEDIA_RESOURCE] = &admin_media_kinds[0],
		[DB_RECORD_MEDIA_GROUP] = &admin_media_kinds[1],
		[DB_RECORD_MEDIA_LIST] = &admin_media_kinds[2],
		[DB_RECORD_DEVICE_PROFILE] = &admin_login_kinds[0],
		[DB_RECORD_LOGIN_SERVICE] = &admin_login_kinds[1],
		[DB_RECORD_DIRECTORY_SERVER] = &admin_system_kinds[2],
		[DB_RECORD_USER_GROUP] = &topology_kinds[0],
		[DB_RECORD_UNCHECKED] = &topology_kinds[1],
		[DB_RECORD_PLACEHOLDER] = &topology_kinds[2],
	};

	return kinds[type];
}

const struct admin_column *db_column_of_rule(const char *rule)
{
	for (enum db_record type = 0; type < DB_RECORDS; type++)
		for (const struct admin_column *c = db_record_kind(type)->columns; c->name; c++)
			if (c->rule && strcmp(c->rule, rule) == 0)
				return c;
	return NULL;
}

const struct admin_reference_def *admin_reference(enum admin_reference reference)
{
	static const struct admin_reference_def references[] = {
		[ADMIN_REF_NONE] = { "nothing", "", "", "" },
#define REFERENCE(id, what, find, name, all) [ADMIN_REF_##id] = { what, find, name, all },
#include "common/db/db_reference.def"
#undef REFERENCE
	};

	return &references[reference];
}
