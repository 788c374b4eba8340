/* Phones, CTI ports, route points, and what lines they have. */
#include "common/db/db_sip_statements.h"
#include "sim/admin/device.h"
#include "sim/admin/number.h"

#define LINES                                                                                      \
	"(SELECT group_concat(x, ' ') FROM (SELECT m.numplanindex || ':' || n.dnorpattern ||"      \
	" coalesce('/' || r.name, '') AS x FROM devicenumplanmap AS m JOIN numplan AS n"           \
	" ON n.pkid = m.fknumplan LEFT JOIN routepartition AS r ON r.pkid = n.fkroutepartition"    \
	" WHERE m.fkdevice = t.pkid ORDER BY m.numplanindex))"

#define NAME                                                                                       \
	{                                                                                          \
		.name = "name", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF, .place = 't',       \
		.fact = "device",                                                                  \
		.help = "up to 15 letters, digits, dots, underscores and dashes; case is ignored"  \
	}
/* What all devices have. */
#define BASIC                                                                                      \
	{ .name = "description",                                                                   \
	  .how = ADMIN_BRIEF,                                                                      \
	  .place = 't',                                                                            \
	  .help = "free-form description" },                                                       \
		{ .name = "fkdevicepool",                                                          \
		  .type = ADMIN_REFERS,                                                            \
		  .how = ADMIN_BRIEF,                                                              \
		  .place = 't',                                                                    \
		  .reference = ADMIN_REF_POOL,                                                     \
		  .help = "device pool, which selects the CallManager group" },                    \
	{                                                                                          \
		.name = "fkcallingsearchspace", .type = ADMIN_REFERS, .place = 't',                \
		.reference = ADMIN_REF_CSS, .help = "calling search space of the device"           \
	}
#define LOCATION                                                                                   \
	{                                                                                          \
		.name = "fklocation", .type = ADMIN_REFERS, .place = 't',                          \
		.reference = ADMIN_REF_LOCATION, .preset = "Hub_None", .help = LOCATION_HELP       \
	}
/* Phones and CTI devices. */
#define COMMON                                                                                     \
	BASIC,                                                                                     \
		{ .name = "fkenduser",                                                             \
		  .type = ADMIN_REFERS,                                                            \
		  .place = 't',                                                                    \
		  .reference = ADMIN_REF_ENDUSER,                                                  \
		  .help = "end user who owns the device" },                                        \
		{ .name = "allowcticontrolflag",                                                   \
		  .type = ADMIN_FLAG,                                                              \
		  .place = 't',                                                                    \
		  .preset = "t",                                                                   \
		  .help = "whether applications can control the device" },                         \
		LOCATION,                                                                          \
		{ .name = "fkcommonphoneconfig",                                                   \
		  .type = ADMIN_REFERS,                                                            \
		  .how = ADMIN_UNSIMULATED,                                                        \
		  .place = 't',                                                                    \
		  .reference = ADMIN_REF_PHONECONFIG,                                              \
		  .preset = "Standard Common Phone Profile",                                       \
		  .help = "common phone profile" },                                                \
	{                                                                                          \
		.name = "fksecurityprofile", .type = ADMIN_REFERS, .place = 't',                   \
		.reference = ADMIN_REF_PROFILE,                                                    \
		.help = "security profile, which selects the transport and encryption"             \
	}
#define ITS_LINES                                                                                  \
	{                                                                                          \
		.name = "lines", .type = ADMIN_SHOWN, .how = ADMIN_BRIEF, .expression = LINES,     \
		.help = "lines, as INDEX:NUMBER[/PARTITION]"                                       \
	}
#define MODEL(is)                                                                                  \
	{                                                                                          \
		.name = "tkmodel", .type = (is), .how = ADMIN_BRIEF | ADMIN_NEEDED, .place = 't',  \
		.reference = ADMIN_REF_MODEL,                                                      \
		.expression = "(SELECT name FROM typemodel WHERE enum = t.tkmodel)",               \
		.help = "model name ('Cisco 7960'), model number (7960) or typemodel value (7)"    \
	}

static const struct admin_column phone_columns[] = {
	NAME,
	MODEL(ADMIN_REFERS),
	{ .name = "tkdeviceprotocol",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_BRIEF | ADMIN_FIXED,
	  .place = 't',
	  .reference = ADMIN_REF_PROTOCOL,
	  .help = "SCCP or SIP; by default SCCP, if the model supports it" },
	COMMON,
	{ .name = "fkdialrules",
	  .type = ADMIN_REFERS,
	  .place = 't',
	  .reference = ADMIN_REF_DIALRULES,
	  .help = "dial rules that tell a SIP phone when a number is complete" },
	{ .name = "fkphonetemplate",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_UNSIMULATED,
	  .place = 't',
	  .reference = ADMIN_REF_PHONETEMPLATE,
	  .help = "phone button template" },
	{ .name = "fksoftkeytemplate",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_UNSIMULATED,
	  .place = 't',
	  .reference = ADMIN_REF_SOFTKEYS,
	  .help = "softkey template" },
	{ .name = "digestuser",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_LATER,
	  .place = 'x',
	  .reference = ADMIN_REF_ENDUSER,
	  .expression = "(SELECT u.userid FROM enduserdevicemap AS m JOIN enduser AS u ON u.pkid ="
			" m.fkenduser WHERE m.fkdevice = t.pkid AND m.tkuserassociation = 3)",
	  .help = "end user whose digest credentials a real SIP phone registers with" },
	{ .name = "enbloc",
	  .type = ADMIN_FLAG,
	  .how = ADMIN_LATER,
	  .place = 'x',
	  .expression = "coalesce((SELECT enbloc FROM rehomephone WHERE fkdevice = t.pkid), 'f')",
	  .label = "En Bloc Dialing",
	  .help = "whether a simulated SCCP phone sends a whole number at once" },
	ADMIN_MEDIA_LIST,
	{ .name = "allowhotelingflag",
	  .type = ADMIN_FLAG,
	  .how = ADMIN_LATER,
	  .place = 't',
	  .label = "Enable Extension Mobility",
	  .help = "whether users can log in at the phone" },
	ADMIN_MTP_REQUIRED,
	{ .name = "outside",
	  .type = ADMIN_SHOWN,
	  .how = ADMIN_LATER,
	  .expression = "iif(EXISTS (" DB_OUTSIDE_PHONES " AND dm.fkdevice = t.pkid), 't', 'f')",
	  .help = "whether a real SIP phone registers instead of a simulated one" },
	ITS_LINES,
	{ .name = NULL },
};

static const struct admin_column cti_columns[] = {
	NAME, COMMON, ADMIN_MEDIA_LIST, ADMIN_MTP_REQUIRED, ITS_LINES, { .name = NULL }
};

static const struct admin_column voice_mail_columns[] = {
	{ .name = "name",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 't',
	  .fact = "device",
	  .help = "letters, digits, dots, underscores and dashes; unique among devices" },
	BASIC,
	LOCATION,
	ADMIN_MEDIA_LIST,
	ADMIN_MTP_REQUIRED,
	ITS_LINES,
	{ .name = NULL },
};

static const struct admin_column device_columns[] = {
	NAME, MODEL(ADMIN_SHOWN), COMMON, ITS_LINES, { .name = NULL },
};

/* ---- lines --------------------------------------------------------------------------- */

static const struct admin_column line_columns[] = {
	{ .name = "fkdevice",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF | ADMIN_FIXED,
	  .place = 't',
	  .reference = ADMIN_REF_DEVICE,
	  .fact = "device",
	  .help = "the phone, port or route point" },
	{ .name = "numplanindex",
	  .type = ADMIN_WHOLE,
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 't',
	  .fact = "index",
	  .help = "position of the line on the device, starting at 1" },
	{ .name = "dnorpattern",
	  .how = ADMIN_WORD | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 'x',
	  .fact = "dn",
	  .expression = "n.dnorpattern",
	  .help = "directory number; created if it does not exist" },
	{ .name = "fkroutepartition",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_WORD | ADMIN_BRIEF,
	  .place = 'x',
	  .reference = ADMIN_REF_PARTITION,
	  .fact = "partition",
	  .expression = "(SELECT name FROM routepartition WHERE pkid = n.fkroutepartition)",
	  .help = "the number's partition" },
	{ .name = "display",
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .help = "name shown to the called party" },
	{ .name = "label", .place = 't', .help = "label shown on the phone" },
	{ .name = "maxnumcalls",
	  .type = ADMIN_WHOLE,
	  .place = 't',
	  .help = "maximum simultaneous calls: 1 to 200, or up to 10000 on a route point" },
	{ .name = "busytrigger",
	  .type = ADMIN_WHOLE,
	  .place = 't',
	  .help = "number of calls at which the line is busy: 1 to the maximum" },
	{ .name = "e164mask",
	  .digits = true,
	  .identifier = true,
	  .how = ADMIN_UNSIMULATED,
	  .place = 't',
	  .help = "external phone number mask" },
	{ .name = "tkringsetting",
	  .type = ADMIN_REFERS,
	  .how = ADMIN_UNSIMULATED,
	  .place = 't',
	  .reference = ADMIN_REF_RINGSETTING,
	  .help = "ring setting" },
	ADMIN_NUMBER_COLUMNS('n', "n", "c"),
	{ .name = NULL },
};

const struct admin_kind admin_device_kinds[] = {
	{ .name = "phone",
	  .title = "phone",
	  .plural = "phones",
	  .help = "an IP phone, SCCP or SIP",
	  .can = ADMIN_CAN_ALL,
	  .table = "device",
	  .constant = "tkclass = 1",
	  .link = "tkproduct",
	  .from = "device AS t",
	  .where = "t.tkclass = 1 AND t.tkmodel <> 72",
	  .order = "t.name",
	  .columns = phone_columns,
	  .depends = DB_KIND_DEVICE,
	  .check = admin_phone_check,
	  .after = admin_phone_after,
	  .add = admin_device_add },
	{ .name = "port",
	  .title = "CTI port",
	  .plural = "CTI ports",
	  .help = "a virtual phone operated by an application",
	  .can = ADMIN_CAN_ALL,
	  .table = "device",
	  .constant = "tkclass = 1, tkmodel = 72",
	  .from = "device AS t",
	  .where = "t.tkclass = 1 AND t.tkmodel = 72",
	  .order = "t.name",
	  .columns = cti_columns,
	  .depends = DB_KIND_DEVICE,
	  .add = admin_device_add },
	{ .name = "routepoint",
	  .title = "CTI route point",
	  .plural = "CTI route points",
	  .help = "a virtual device that receives many calls for an application to route",
	  .can = ADMIN_CAN_ALL,
	  .table = "device",
	  .constant = "tkclass = 10, tkmodel = 73",
	  .from = "device AS t",
	  .where = "t.tkclass = 10",
	  .order = "t.name",
	  .columns = cti_columns,
	  .depends = DB_KIND_DEVICE,
	  .add = admin_device_add },
	{ .name = "voicemailport",
	  .title = "voice mail port",
	  .plural = "voice mail ports",
	  .help = "a device with one line that answers each call by itself",
	  .can = ADMIN_CAN_ALL,
	  .table = "device",
	  .constant = "tkclass = 8, tkmodel = 80, allowcticontrolflag = 'f'",
	  .from = "device AS t",
	  .where = "t.tkclass = 8",
	  .order = "t.name",
	  .columns = voice_mail_columns,
	  .depends = DB_KIND_DEVICE,
	  .add = admin_device_add },
	{ .name = "device",
	  .title = "device",
	  .plural = "devices",
	  .help = "any phone, port or route point (read-only)",
	  .can = ADMIN_CAN_LIST,
	  .instead = "Use the object type phone, port, routepoint or voicemailport.",
	  .table = "device",
	  .from = "device AS t",
	  .where = "t.tkclass NOT IN (2, 7, 18) AND t.mediatype IS NULL",
	  .order = "t.name",
	  .columns = device_columns,
	  .depends = DB_KIND_DEVICE },
	{ .name = "line",
	  .title = "line",
	  .plural = "lines",
	  .help = "a directory number on a device, with that number's settings",
	  .can = ADMIN_CAN_ALL,
	  .table = "devicenumplanmap",
	  .from = "devicenumplanmap AS t JOIN numplan AS n ON n.pkid = t.fknumplan"
		  " JOIN device AS d ON d.pkid = t.fkdevice"
		  " LEFT JOIN callforwarddynamic AS c ON c.fknumplan = n.pkid",
	  .where = "d.tkclass NOT IN (2, 7, 18) AND d.mediatype IS NULL",
	  .order = "d.name, t.numplanindex",
	  .columns = line_columns,
	  .depends = -1,
	  .link = "fknumplan",
	  .check = admin_line_check,
	  .before = admin_line_before,
	  .after = admin_line_after },
	{ .name = NULL },
};
