/* The types of a model. Their fields are derived from the field tables; this file adds only what
 * those cannot say. */
#include "sim/admin/model/model.h"

#include <pthread.h>
#include <string.h>

#include "common/db/db_sip.h"
#include "common/db/db_sip_statements.h"
#include "sim/host/host.h"
#include "sim/topology/topology_record.h"

#define AS(reference) (UINT64_C(1) << ADMIN_REF_##reference)
#define RECORD(type)  .record = DB_RECORD_##type
#define KIND(key, admin, fields)                                                                   \
	.section = (key), .name = (admin), .table = (fields), .record = DB_RECORDS
#define DEVICES(key, admin)                                                                        \
	KIND(key, admin, "device"), .referred_as = AS(DEVICE),                                     \
				    .unless = "CASE WHEN length(CAST(t.name AS BLOB)) > 15 THEN "  \
					      "'its name is too long' END"

static struct text_type types[TEXT_TYPES] = {
	[TEXT_SITE] = { KIND("sites", "location", "location"), .referred_as = AS(LOCATION),
			.write = text_write_site },
	[TEXT_SRST] = { RECORD(SRST_REFERENCE), .referred_as = AS(SRST) },
	[TEXT_NODE] = { KIND("nodes", "node", "node"), .referred_as = AS(NODE) | AS(CALLMANAGER) },
	[TEXT_GROUP] = { KIND("groups", "group", "group"), .referred_as = AS(GROUP) },
	[TEXT_POOL] = { KIND("pools", "devicepool", "pool"), .referred_as = AS(POOL) },
	[TEXT_MEDIA_RESOURCE] = { RECORD(MEDIA_RESOURCE), .referred_as = AS(MEDIA) },
	[TEXT_MEDIA_GROUP] = { RECORD(MEDIA_GROUP), .referred_as = AS(MEDIAGROUP) },
	[TEXT_MEDIA_LIST] = { RECORD(MEDIA_LIST), .referred_as = AS(MEDIALIST) },
	[TEXT_PARTITION] = { KIND("partitions", "partition", "partition"),
			     .referred_as = AS(PARTITION) },
	[TEXT_SPACE] = { KIND("search_spaces", "searchspace", "space"), .referred_as = AS(CSS) },
	[TEXT_DIAL_RULES] = { KIND("dial_rules", "dialrules", "rules"),
			      .referred_as = AS(DIALRULES) },
	[TEXT_TRUNK] = { KIND("sip_trunks", "siptrunk", "sip_trunk"),
			 .referred_as = AS(WAYOUT) | AS(ROUTE),
			 .unless = "iif(t.tkmodel = 131, NULL, 'it does not use SIP')" },
	[TEXT_GATEWAY] = { RECORD(GATEWAY), .referred_as = AS(WAYOUT) | AS(ROUTE) },
	[TEXT_ROUTE_GROUP] = { RECORD(ROUTE_GROUP),
			       .referred_as = AS(ROUTEGROUP) | AS(FIXEDGROUP) },
	[TEXT_LOCAL_GROUP] = { RECORD(LOCAL_ROUTE_GROUP),
			       .referred_as = AS(ROUTEGROUP) | AS(LOCALGROUP) },
	[TEXT_POOL_GROUP] = { RECORD(POOL_ROUTE_GROUP) },
	[TEXT_ROUTE_LIST] = { RECORD(ROUTE_LIST), .referred_as = AS(ROUTE) },
	[TEXT_TRANSLATION] = { RECORD(TRANSLATION) },
	[TEXT_ROUTE_PATTERN] = { RECORD(ROUTE_PATTERN) },
	[TEXT_PARK] = { RECORD(PARK_NUMBER) },
	[TEXT_PICKUP] = { KIND("pickup_groups", "pickupgroup", "pickup"),
			  .referred_as = AS(PICKUP) },
	[TEXT_PHONE] = { DEVICES("phones", "phone") },
	[TEXT_ROUTE_POINT] = { DEVICES("route_points", "routepoint") },
	[TEXT_PORT] = { DEVICES("ports", "port") },
	[TEXT_VOICE_MAIL_PORT] = { DEVICES("voice_mail_ports", "voicemailport") },
	[TEXT_NUMBER] = { KIND("numbers", "number", "line"), .referred_as = AS(NUMBER) },
	[TEXT_LINE] = { KIND("lines", "line", "line"),
			.unless = "iif(n.tkpatternusage = 2 AND t.numplanindex BETWEEN 1 AND 255 "
				  "AND (d.tkclass <> 8 OR t.numplanindex = 1), "
				  "NULL, 'it is not an ordinary line')" },
	[TEXT_LINE_GROUP] = { RECORD(LINE_GROUP), .referred_as = AS(LINEGROUP) },
	[TEXT_HUNT_LIST] = { RECORD(HUNT_LIST), .referred_as = AS(HUNTLIST) },
	[TEXT_HUNT_PILOT] = { RECORD(HUNT_PILOT) },
	[TEXT_VOICE_MAIL_PILOT] = { RECORD(VOICE_MAIL_PILOT) },
	[TEXT_DIRECTORY_SERVER] = { RECORD(DIRECTORY_SERVER) },
	[TEXT_USER_GROUP] = { RECORD(USER_GROUP), .referred_as = AS(USERGROUP) },
	[TEXT_END_USER] = { KIND("users", "enduser", "user"), .referred_as = AS(ENDUSER),
			    .unless = "iif(t.status = 1, NULL, 'it is inactive')" },
	[TEXT_DEVICE_PROFILE] = { RECORD(DEVICE_PROFILE), .referred_as = AS(DEVICE) },
	[TEXT_LOGIN_SERVICE] = { RECORD(LOGIN_SERVICE) },
	[TEXT_APP_USER] = { KIND("users", "applicationuser", "user"),
			    .unless = "iif(t.name IN ('" SIM_ADMINISTRATOR "', '" SIM_SERVICE_USER
				      "'), 'the cluster adds it when a service needs it', NULL)" },
	[TEXT_APP] = { KIND("apps", "application", "app"),
		       .unless = "iif(t.autostart = 't' OR (t.fklocation NOT NULL AND "
				 "coalesce(t.userid, t.config) IS NULL),"
				 " NULL, 'it does not start with the cluster')" },
	[TEXT_PARAMETER] = { KIND("parameters", "parameter", "parameter"),
			     .write = text_write_parameter },
	[TEXT_UNCHECKED] = { RECORD(UNCHECKED), .write = text_write_note },
	[TEXT_PLACEHOLDER] = { RECORD(PLACEHOLDER), .write = text_write_note },
};

#define OF(in, name)		      .table = (in), .key = (name)
#define STORED(in, name, form, where) OF(in, name), .holds = TOPOLOGY_##form, .column = (where)
#define WORDS(...)		      .words = ((const char *const[]){ __VA_ARGS__, NULL })
#define SERVICE(name, number)                                                                      \
	{                                                                                          \
		OF("node", name),                                                                  \
			.write = text_write_services,                                              \
			.sql = "EXISTS (SELECT 1 FROM processnodeservice WHERE fkprocessnode = "   \
			       "t.pkid AND tkservice = " #number " AND isactive = 't')"            \
	}
#define PING(name, column)                                                                         \
	{                                                                                          \
		OF("sip_trunk", name),                                                             \
			.write = text_write_ping,                                                  \
			.sql = "(SELECT " column " FROM sipprofile WHERE pkid = t.fksipprofile "   \
			       "AND enableoutboundoptionsping = 't')"                              \
	}
#define TRANSPORT(number)                                                                          \
	"t.fksecurityprofile IN (SELECT pkid FROM securityprofile WHERE tktransport = " #number ")"
#define OUTSIDE(what)                                                                              \
	"CASE WHEN t.tkdeviceprotocol = 11 AND t.pkid IN (SELECT fkdevice FROM enduserdevicemap "  \
	"WHERE tkuserassociation = 3)"                                                             \
	" AND (" TRANSPORT(3) ") IS NOT 1 THEN (SELECT " what DB_DIGEST_ROWS                       \
			      " WHERE dm.fkdevice = t.pkid AND dm.tkuserassociation = 3 AND "      \
			      "du.status = 1) END"
#define INTERNAL(forward)                                                                          \
	{ OF("line", forward "_int"), .like = (forward) },                                         \
	{                                                                                          \
		OF("line", forward "_int_css"), .like = forward "_css"                             \
	}
/* A pilot's forward for internal calls would override the one that is written. */
#define PILOT_FORWARD(forward)                                                                     \
	{ OF("huntpilot", forward),                                                                \
	  .also = "UPDATE numplan SET " forward "intdestination = NULL WHERE pkid = ?1" },         \
	{                                                                                          \
		OF("huntpilot", forward "_css"),                                                   \
			.also = "UPDATE numplan SET fkcallingsearchspace_" forward                 \
				"int = NULL WHERE pkid = ?1"                                       \
	}

/* A row with a column describes a field that has none in the tables. The others add to a field. */
static const struct text_field details[] = {
	{ STORED("location", "assumed", FLAG, "name"), .how = TEXT_CUSTOM },
	SERVICE("callmanager", 0),
	SERVICE("ctimanager", 2),
	SERVICE("webdialer", 12),
	SERVICE("management", 27),
	{ STORED("node", "site", STRING, "fklocation"), .how = TEXT_CUSTOM, .preset = "Hub_None" },
	{ STORED("group", "nodes", LIST, "members") },
	{ OF("pool", "group"), .how = ADMIN_NEEDED },
	{ OF("pool", "media_list"), .how = TEXT_LATE },
	{ STORED("pool", "site", STRING, "fklocation"), .write = text_write_pool_site,
	  .reference = ADMIN_REF_LOCATION },
	{ STORED("pool", "srst", STRING, "fksrst") },
	{ STORED("pool", "connection_monitor", INTEGER, "connectionmonitorduration"), .usual = -1 },
	{ STORED("space", "partitions", LIST, "members") },
	{ STORED("rules", "rules", LIST, "patterns"), .how = ADMIN_NEEDED, .separator = ';' },
	{ STORED("sip_trunk", "destinations", LIST, "destinations") },
	{ OF("sip_trunk", "pool"), .how = ADMIN_NEEDED },
	{ STORED("sip_trunk", "transport", STRING, "transport"),
	  .sql = "iif(" TRANSPORT(2) ", 'udp', NULL)", .preset = "tcp" },
	{ OF("sip_trunk", "significant_digits"), .usual = 99 },
	{ STORED("sip_trunk", "codecs", INTEGER, "codecs"), WORDS("any", "g711", "g729"),
	  .how = TEXT_MEMBER, .offset = offsetof(struct db_trunk, codecs), .usual = DB_CODECS_ANY },
	PING("ping", "'t'"),
	PING("ping_up", "optionspingintervalwhenstatusok"),
	PING("ping_down", "optionspingintervalwhenstatusnotok"),
	PING("ping_retry_ms", "sipoptionspingtimer"),
	PING("ping_retries", "sipoptionspingretrycount"),
	{ OF("sip_trunk", "location"), .preset = "Hub_None" },
	{ OF("pickup", "partition"), .write = text_write_pickup_partition,
	  .reference = ADMIN_REF_PARTITION,
	  .sql = "(SELECT name FROM routepartition WHERE pkid = n.fkroutepartition)" },
	{ STORED("device", "model", STRING, "tkmodel"), .how = TEXT_CUSTOM, .sql = "t.tkmodel" },
	{ STORED("device", "sip", FLAG, "tkdeviceprotocol"), .how = TEXT_CUSTOM,
	  .sql = "t.tkdeviceprotocol = 11", .write = text_write_protocol },
	{ OF("device", "pool"), .how = ADMIN_NEEDED },
	{ STORED("device", "transport", STRING, "tkdeviceprotocol"), .preset = "tcp",
	  .write = text_write_protocol,
	  .sql = "CASE WHEN t.tkdeviceprotocol = 11 THEN iif(" TRANSPORT(2) ", 'udp', NULL) END" },
	{ OF("device", "dial_rules"),
	  .sql = "CASE WHEN t.tkdeviceprotocol = 11 AND t.fkdialrules NOT NULL THEN (SELECT name "
		 "FROM dialrules WHERE pkid = t.fkdialrules) END" },
	{ OF("device", "enbloc"),
	  .sql = "t.pkid IN (SELECT fkdevice FROM rehomephone WHERE enbloc = 't')" },
	{ OF("device", "digest_user"), .how = TEXT_LATE, .sql = OUTSIDE("du.userid"),
	  .write = text_write_digest },
	{ STORED("device", "digest_hash", STRING, "digestuser"), .how = TEXT_LATE | TEXT_SECRET,
	  .sql = OUTSIDE("substr(dc.credentials, 9)"), .write = text_write_digest },
	{ OF("device", "encrypted"), .sql = TRANSPORT(3), .write = text_write_protocol },
	{ OF("device", "cti_restricted"), .how = TEXT_INVERTED },
	{ OF("device", "owner"), .how = TEXT_LATE },
	{ OF("directoryserver", "site"), .preset = "Hub_None" },
	{ OF("deviceprofile", "users"), .how = TEXT_LATE },
	INTERNAL("cfb"),
	INTERNAL("cfna"),
	INTERNAL("cfur"),
	{ STORED("line", "auto_answer", INTEGER, "tkautoanswer"), WORDS("headset", "speaker"),
	  .how = TEXT_MEMBER, .offset = offsetof(struct sim_line, auto_answer) },
	{ OF("line", "max_calls"), .how = TEXT_CUSTOM },
	{ OF("line", "busy_trigger"), .how = TEXT_CUSTOM },
	{ OF("line", "cti_restricted"), .how = TEXT_INVERTED },
	{ OF("line", "pickup_group"), .write = text_write_pickup, .reference = ADMIN_REF_PICKUP },
	PILOT_FORWARD("cfna"),
	PILOT_FORWARD("cfb"),
	{ STORED("user", "password", STRING, "password"), .how = TEXT_SECRET | TEXT_CUSTOM,
	  .write = text_write_password,
	  .sql = "(SELECT credentials FROM credential WHERE coalesce(fkenduser, fkapplicationuser) "
		 "= +t.pkid AND tkcredential = 3)" },
	{ OF("user", "display"), .write = text_write_display,
	  .sql = "nullif(coalesce(nullif(t.displayname, ''), trim(coalesce(t.firstname, '') || ' ' "
		 "|| t.lastname)), t.userid)" },
	{ STORED("app", "kind", STRING, "kind") },
	{ STORED("app", "user", STRING, "userid"), .sql = "nullif(t.userid, t.name)" },
	{ STORED("app", "ctimanagers", LIST, "ctimanagers") },
	{ STORED("app", "clock", STRING, "clock") },
	{ STORED("app", "key", STRING, "keyname") },
	{ STORED("app", "config", STRING, "config"), .how = TEXT_CUSTOM },
	{ STORED("app", "wrong_password", FLAG, "wrongpassword"), .how = TEXT_CUSTOM,
	  .sql = "t.wrongpassword = 't' AND " TEXT_HAS_USER },
	{ STORED("app", "site", STRING, "fklocation"), .how = TEXT_CUSTOM, .preset = "Hub_None" },
	{ STORED("app", "autostart", FLAG, "autostart"), .how = TEXT_CUSTOM, .usual = true },
	{ STORED("parameter", "value", STRING, "paramvalue") },
	{ .key = NULL },
};

static const struct admin_column *column_named(const struct admin_kind *kind, const char *name)
{
	for (const struct admin_column *c = kind->columns; name && c->name; c++)
		if (!strcmp(c->name, name))
			return c;
	return NULL;
}

/* Adds what `details` has about the field. */
static void add_details(struct text_field *f)
{
	for (const struct text_field *d = details; d->key; d++) {
		const struct text_field derived = *f;

		if (strcmp(d->table, f->table) != 0 || strcmp(d->key, f->key) != 0)
			continue;
		*f = *d;
		if (d->column)
			return;
		f->column = derived.column;
		f->holds = derived.holds;
		f->how |= derived.how;
		f->offset = derived.offset;
		f->min = derived.min;
		f->max = derived.max;
		f->usual = d->usual ? d->usual : derived.usual;
		f->sql = d->sql ? d->sql : derived.sql;
	}
}

/* A type has those fields of its table for which `rehome admin` has a column. The settings of a
 * number are not those of its lines. */
static void add_field(struct text_type *type, struct text_field f)
{
	const struct admin_column *c;

	add_details(&f);
	f.admin = c = column_named(type->kind, f.column);
	if (!c || text_field(type, f.key) >= 0 ||
	    (type == &types[TEXT_NUMBER] && type->n && c == type->kind->columns) ||
	    (type == &types[TEXT_LINE] && !strchr("tx", c->place)) ||
	    (type != &types[TEXT_PHONE] && (!strcmp(f.key, "model") || !strcmp(f.key, "sip"))))
		return;
	if (!f.write && f.holds != TOPOLOGY_FLAG) {
		f.how |= c->how & (ADMIN_KEY | ADMIN_NEEDED);
		f.reference = f.words	? ADMIN_REF_NONE
			      : c->list ? c->list->reference
					: c->reference;
		f.preset = f.preset ? f.preset : c->preset;
	}
	if (c->list && !c->list->order)
		f.how |= TEXT_SET;
	if (!f.separator)
		f.separator = ',';
	type->fields[type->n++] = f;
}

static void add_record_field(struct text_type *type, const struct admin_column *c)
{
	add_field(type, (struct text_field){
				.table = type->table,
				.key = c->key ? c->key : "name",
				.column = c->name,
				.holds = c->list || c->several	 ? TOPOLOGY_LIST
					 : c->type == ADMIN_FLAG ? TOPOLOGY_FLAG
					 : db_holds_int(c)	 ? TOPOLOGY_INTEGER
								 : TOPOLOGY_STRING,
				.how = TEXT_MEMBER,
				.usual = c->initial,
				.sql = c->list ? NULL : c->read,
				.words = c->words,
				.offset = c->offset,
				.min = c->min,
				.max = c->max,
			});
}

static void describe(struct text_type *type)
{
	if (type->record != DB_RECORDS) {
		type->kind = db_record_kind(type->record);
		type->section = topology_records(NULL, type->record).key;
		type->table = type->kind->name ? type->kind->name : "";
		for (const struct admin_column *c = type->kind->columns; c->name; c++)
			if (c->key || c == type->kind->columns)
				add_record_field(type, c);
		return;
	}
	type->kind = admin_kind(type->name);
	/* Every struct of an entry starts with its name. */
	add_field(type,
		  (struct text_field){
			  .table = "",
			  .key = "name",
			  .holds = TOPOLOGY_STRING,
			  .how = TEXT_MEMBER,
			  .column = type->kind->columns[type == &types[TEXT_PARAMETER]].name });
	for (const struct topology_field *f = topology_fields; f->name; f++)
		if (!strcmp(f->table, type->table))
			add_field(type, (struct text_field){ .table = f->table,
							     .key = f->name,
							     .column = f->column,
							     .holds = f->holds,
							     .how = TEXT_MEMBER,
							     .usual = f->default_value,
							     .offset = f->offset,
							     .min = f->min,
							     .max = f->max });
	for (const struct text_field *d = details; d->key; d++)
		if (!strcmp(d->table, type->table))
			add_field(type, *d);
}

static void describe_all(void)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		describe(&types[id]);
		text_add_parts(&types[id]);
	}
}

const struct text_type *text_type(enum text_id id)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	pthread_once(&once, describe_all);
	return &types[id];
}

bool text_is_modeled(enum admin_reference reference)
{
	uint64_t all = 0;

	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		all |= types[id].referred_as;
	return all >> reference & 1;
}

enum text_id text_id(const struct text_type *type)
{
	return (enum text_id)(type - types);
}

int text_field(const struct text_type *type, const char *key)
{
	for (size_t i = 0; i < type->n; i++)
		if (*type->fields[i].key == *key && !strcmp(type->fields[i].key, key))
			return (int)i;
	return -1;
}
