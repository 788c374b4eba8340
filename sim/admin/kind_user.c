/* Users, what they may do, and what they control. */
#include "sim/admin/key.h"
#include "sim/admin/user.h"

static const struct admin_list enduser_groups = {
	"enduserdirgroupmap", "fkenduser", "fkdirgroup", ADMIN_REF_USERGROUP, NULL, 0, NULL, NULL,
};
static const struct admin_list enduser_devices = {
	"enduserdevicemap",	 "fkenduser", "fkdevice", ADMIN_REF_DEVICE, NULL, 0, "device",
	"tkuserassociation = 1",
};
static const struct admin_list application_groups = {
	"applicationuserdirgroupmap",
	"fkapplicationuser",
	"fkdirgroup",
	ADMIN_REF_USERGROUP,
	NULL,
	0,
	NULL,
	NULL,
};
static const struct admin_list application_devices = {
	"applicationuserdevicemap",
	"fkapplicationuser",
	"fkdevice",
	ADMIN_REF_DEVICE,
	NULL,
	0,
	"device",
	NULL,
};
static const struct admin_list group_roles = {
	"functionroledirgroupmap",
	"fkdirgroup",
	"fkfunctionrole",
	ADMIN_REF_ROLE,
	NULL,
	0,
	NULL,
	NULL,
};

#define USER_LISTS(groups, devices)                                                                \
	{ .name = "password",                                                                      \
	  .type = ADMIN_SECRET,                                                                    \
	  .place = 'x',                                                                            \
	  .help = "password, stored as a hash; '-' reads it from standard input" },                \
		{ .name = "usergroups",                                                            \
		  .type = ADMIN_LIST,                                                              \
		  .how = ADMIN_BRIEF,                                                              \
		  .list = &(groups),                                                               \
		  .help = "user groups, such as 'Standard CTI Enabled'" },                         \
	{                                                                                          \
		.name = "devices", .type = ADMIN_LIST, .how = ADMIN_BRIEF, .list = &(devices),     \
		.help = "Controlled Devices"                                                       \
	}

static const struct admin_column enduser_columns[] = {
	{ .name = "userid",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 't',
	  .fact = "user",
	  .help = "login name" },
	{ .name = "firstname", .how = ADMIN_BRIEF, .place = 't', .help = "first name" },
	{ .name = "lastname",
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .help = "last name; by default the userid" },
	{ .name = "department", .place = 't', .help = "department" },
	{ .name = "telephonenumber", .identifier = true, .place = 't', .help = "telephone number" },
	{ .name = "mailid", .place = 't', .help = "email address" },
	{ .name = "allowcticontrolflag",
	  .type = ADMIN_FLAG,
	  .how = ADMIN_UNSIMULATED,
	  .place = 't',
	  .help = "whether the user's device profile allows CTI control" },
	USER_LISTS(enduser_groups, enduser_devices),
	{ .name = "digestpassword",
	  .type = ADMIN_SECRET,
	  .how = ADMIN_LATER,
	  .place = 'x',
	  .help = "SIP digest password, stored as a hash; '-' reads it from standard input" },
	{ .name = NULL },
};
static const struct admin_column application_columns[] = {
	{ .name = "name",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 't',
	  .fact = "user",
	  .help = "login name" },
	USER_LISTS(application_groups, application_devices),
	{ .name = NULL },
};

static const struct admin_column usergroup_columns[] = {
	{ .name = "name",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF,
	  .place = 't',
	  .help = "unique name" },
	{ .name = "isstandard",
	  .type = ADMIN_SHOWN,
	  .how = ADMIN_BRIEF,
	  .expression = "t.isstandard",
	  .help = "whether the group is built in and cannot be removed" },
	{ .name = "roles",
	  .type = ADMIN_LIST,
	  .how = ADMIN_BRIEF,
	  .list = &group_roles,
	  .help = "roles of the group, which grant CTI rights and access to the management "
		  "interfaces" },
	{ .name = "users",
	  .type = ADMIN_SHOWN,
	  .how = ADMIN_BRIEF,
	  .expression = "(SELECT group_concat(x, ' ') FROM (SELECT u.userid AS x FROM"
			" enduserdirgroupmap AS m JOIN enduser AS u ON u.pkid = m.fkenduser"
			" WHERE m.fkdirgroup = t.pkid UNION ALL SELECT u.name FROM"
			" applicationuserdirgroupmap AS m JOIN applicationuser AS u ON u.pkid ="
			" m.fkapplicationuser WHERE m.fkdirgroup = t.pkid ORDER BY 1))",
	  .help = "members of the group" },
	{ .name = NULL },
};

#define USER                                                                                       \
	{                                                                                          \
		.name = "user", .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF | ADMIN_FIXED,       \
		.place = 't', .fact = "user", .help = "an end user or application user"            \
	}

static const struct admin_column membership_columns[] = {
	USER,
	{ .name = "dirgroup",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF | ADMIN_FIXED,
	  .place = 't',
	  .help = "user group, such as 'Standard CTI Enabled'" },
	{ .name = NULL },
};
static const struct admin_column control_columns[] = {
	USER,
	{ .name = "device",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF | ADMIN_FIXED,
	  .place = 't',
	  .fact = "device",
	  .help = "device that the user can control" },
	{ .name = NULL },
};

#define KEY_SHOWN                                                                                  \
	{ .name = "publickey",                                                                     \
	  .type = ADMIN_SHOWN,                                                                     \
	  .how = ADMIN_BRIEF,                                                                      \
	  .expression = "t.publickey",                                                             \
	  .help = "public key" },                                                                  \
	{                                                                                          \
		.name = "made", .type = ADMIN_SHOWN, .how = ADMIN_BRIEF, .expression = "t.made",   \
		.help = "creation time"                                                            \
	}

static const struct admin_column userkey_columns[] = {
	USER,
	{ .name = "file",
	  .type = ADMIN_SECRET,
	  .place = 'x',
	  .help = "new file (mode 0600) that receives the application's secret key; the cluster "
		  "keeps the public key" },
	KEY_SHOWN,
	{ .name = NULL },
};
static const struct admin_column usercert_columns[] = {
	USER,
	{ .name = "file",
	  .type = ADMIN_SECRET,
	  .place = 'x',
	  .help = "new file for the certificate and its key: NAME.pem, NAME.p12 or NAME.pfx" },
	{ .name = "password",
	  .type = ADMIN_SECRET,
	  .place = 'x',
	  .help = "for PKCS#12; - reads standard input (default: $REHOME_CERT_PASSWORD)" },
	{ .name = "status",
	  .type = ADMIN_SHOWN,
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .help = "valid, expired or not yet valid" },
	{ .name = "starts", .place = 't', .help = "start of validity, from now (default: -1d)" },
	{ .name = "expires",
	  .how = ADMIN_BRIEF,
	  .place = 't',
	  .help = "end of validity, from now: 90s, 15m, 12h, 30d, -1d (default: 365d)" },
	{ .name = "fingerprint", .type = ADMIN_SHOWN, .place = 't', .help = "its SHA-256" },
	{ .name = NULL },
};
static const struct admin_column nodekey_columns[] = {
	{ .name = "node",
	  .how = ADMIN_KEY | ADMIN_NEEDED | ADMIN_BRIEF | ADMIN_FIXED,
	  .place = 't',
	  .fact = "node",
	  .help = "node that the key authenticates" },
	KEY_SHOWN,
	{ .name = NULL },
};

const struct admin_kind admin_user_kinds[] = {
	{ .name = "enduser",
	  .title = "end user",
	  .plural = "end users",
	  .help = "a person's account",
	  .can = ADMIN_CAN_ALL,
	  .table = "enduser",
	  .from = "enduser AS t",
	  .order = "t.userid",
	  .columns = enduser_columns,
	  .depends = DB_KIND_USER,
	  .check = admin_user_check,
	  .after = admin_user_after },
	{ .name = "applicationuser",
	  .title = "application user",
	  .plural = "application users",
	  .help = "an application's account",
	  .can = ADMIN_CAN_ALL,
	  .table = "applicationuser",
	  .from = "applicationuser AS t",
	  .order = "t.name",
	  .columns = application_columns,
	  .depends = DB_KIND_USER,
	  .check = admin_user_check,
	  .after = admin_user_after },
	{ .name = "usergroup",
	  .title = "user group",
	  .plural = "user groups",
	  .help = "a group of users, with the roles that it grants them",
	  .can = ADMIN_CAN_ALL,
	  .table = "dirgroup",
	  .from = "dirgroup AS t",
	  .order = "t.name",
	  .columns = usergroup_columns,
	  .depends = DB_KIND_USER_GROUP,
	  .after = admin_usergroup_after },
	{ .name = "membership",
	  .title = "membership",
	  .plural = "memberships in user groups",
	  .help = "a user's membership in a user group",
	  .can = ADMIN_CAN_LIST | ADMIN_CAN_ADD | ADMIN_CAN_REMOVE,
	  .from = "(SELECT m.pkid AS pkid, u.userid AS user, g.name AS dirgroup FROM"
		  " enduserdirgroupmap AS m JOIN enduser AS u ON u.pkid = m.fkenduser JOIN dirgroup"
		  " AS g ON g.pkid = m.fkdirgroup UNION ALL SELECT m.pkid, u.name, g.name FROM"
		  " applicationuserdirgroupmap AS m JOIN applicationuser AS u ON u.pkid ="
		  " m.fkapplicationuser JOIN dirgroup AS g ON g.pkid = m.fkdirgroup) AS t",
	  .order = "t.user, t.dirgroup",
	  .columns = membership_columns,
	  .depends = -1,
	  .add = admin_membership_add,
	  .remove = admin_membership_remove },
	{ .name = "controlled",
	  .title = "controlled device",
	  .plural = "Controlled Devices",
	  .help = "a device that a user's applications can control",
	  .can = ADMIN_CAN_LIST | ADMIN_CAN_ADD | ADMIN_CAN_REMOVE,
	  .from = "(SELECT m.pkid AS pkid, u.userid AS user, d.name AS device FROM"
		  " enduserdevicemap AS m JOIN enduser AS u ON u.pkid = m.fkenduser JOIN device AS"
		  " d ON d.pkid = m.fkdevice WHERE m.tkuserassociation = 1 UNION ALL SELECT m.pkid,"
		  " u.name, d.name FROM applicationuserdevicemap AS m JOIN applicationuser AS u"
		  " ON u.pkid = m.fkapplicationuser JOIN device AS d ON d.pkid = m.fkdevice"
		  " WHERE m.tkuserassociation = 1) AS t",
	  .order = "t.user, t.device",
	  .columns = control_columns,
	  .depends = -1,
	  .add = admin_controlled_add,
	  .remove = admin_controlled_remove },
	{ .name = "userkey",
	  .title = "user's key",
	  .plural = "user keys",
	  .help = "the key that a user's applications need for encrypted connections",
	  .can = ADMIN_CAN_ALL,
	  .from = "(SELECT *, name AS user FROM temp.rehomekey WHERE NOT node) AS t",
	  .order = "t.user",
	  .columns = userkey_columns,
	  .depends = -1,
	  .add = admin_userkey_add,
	  .change = admin_userkey_change,
	  .remove = admin_userkey_remove },
	{ .name = "usercert",
	  .title = "user's certificate",
	  .plural = "user certificates",
	  .help = "the certificate that a user's remote applications present to the relay",
	  .can = ADMIN_CAN_ALL,
	  .from = "temp.rehomekeycert AS t",
	  .order = "t.user",
	  .columns = usercert_columns,
	  .depends = -1,
	  .add = admin_usercert_issue,
	  .change = admin_usercert_issue,
	  .remove = admin_usercert_revoke },
	{ .name = "nodekey",
	  .title = "node's key",
	  .plural = "node keys",
	  .help = "the key that authenticates a node's programs",
	  .can = ADMIN_CAN_LIST | ADMIN_CAN_ADD | ADMIN_CAN_REMOVE,
	  .from = "(SELECT k.pkid AS pkid, n.name AS node, k.publickey AS publickey, k.made AS made"
		  " FROM temp.rehomekey AS k JOIN callmanager AS c ON c.ctiid = k.name + 0 JOIN"
		  " processnode AS n ON n.pkid = c.fkprocessnode WHERE k.node) AS t",
	  .order = "t.node",
	  .columns = nodekey_columns,
	  .depends = -1,
	  .add = admin_nodekey_add,
	  .remove = admin_nodekey_remove },
	{ .name = NULL },
};
