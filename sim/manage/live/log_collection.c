#include "sim/manage/live/log_collection.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/host/node_logs.h"
#include "sim/manage/live/log_period.h"

#define PATH	   "/logcollectionservice2/services/LogCollectionPortTypeService"
#define ROOT_ID	   "0.envelope@rehome"
#define CONTENT_ID "1.file@rehome"
#define NO_SFTP                                                                                    \
	"Rehome does not deliver logs to an SFTP server. Select them with the JobType "            \
	"DownloadtoClient, and fetch each with GetOneFile."

static const char *const names[NODE_LOG_KINDS] = {
	[NODE_LOG_CALLMANAGER] = "Cisco CallManager",
	[NODE_LOG_CTIMANAGER] = "Cisco CTIManager",
	[NODE_LOG_CDR] = "Cisco CDR files on CM server",
	[NODE_LOG_CDR_REPOSITORY] = "Cisco CDR files on Publisher Processed",
	[NODE_LOG_ALARMS] = "Event Viewer-Application Log",
	[NODE_LOG_ENDPOINT_ALARMS] = "AlternateSyslog",
};
#define BOTH_SYSLOGS (1 << NODE_LOG_ALARMS | 1 << NODE_LOG_ENDPOINT_ALARMS)

/* ---- listing and selecting ---- */

static int list_services(struct live_request *r)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	const int n = db_nodes(r->call->db, nodes, &e);

	if (n < 0)
		return sim_fail_db(&r->err, NULL, &e);
	for (int i = 0; i < n; i++) {
		live_open(r->out, "listNodeServiceLogsReturn");
		live_put(r->out, "name", nodes[i].name);
		live_open(r->out, "ServiceLog");
		for (int kind = 0; kind < NODE_LOG_ALARMS; kind++)
			live_put(r->out, "item", names[kind]);
		live_close(r->out, "ServiceLog");
		live_open(r->out, "SystemLog");
		live_put(r->out, "item", names[NODE_LOG_ALARMS]);
		live_close(r->out, "SystemLog");
		live_close(r->out, "listNodeServiceLogsReturn");
	}
	return 0;
}

/* Other services have no files; a fault would stop the programs that ask for one after the other. No
 * name selects everything, because that is what zeep sends for a plain list of names. */
static int read_kinds(const xmlNode *criteria, enum alarm_level level)
{
	bool named = false;
	int kinds = 0;

	for (const xmlNode *list = envelope_child(criteria, NULL); list;
	     list = envelope_next(list, NULL))
		for (const xmlNode *item = envelope_child(list, "item"); item;
		     item = envelope_next(item, "item")) {
			named = named || *envelope_token(item);
			kinds |= !strcasecmp(envelope_token(item), "CiscoSyslog")
				 << NODE_LOG_ALARMS;
			for (int kind = 0; kind < NODE_LOG_KINDS; kind++)
				kinds |= !strcasecmp(envelope_token(item), names[kind]) << kind;
			/* At the level All, CiscoSyslog has the endpoint alarms too. */
			if (level != ALARM_LEVEL_ALL &&
			    !strcasecmp(envelope_token(item), names[NODE_LOG_ALARMS]))
				kinds |= BOTH_SYSLOGS;
		}
	return named ? kinds : (1 << NODE_LOG_KINDS) - 1;
}

static int check_job(struct live_request *r, const xmlNode *criteria)
{
	static const char *const jobs[] = { "DownloadtoClient", "PushtoSFTPServer", NULL };
	static const char *const frequencies[] = { "OnDemand", NULL };
	const int job = live_choice(r, criteria, "JobType", jobs, 0);

	if (job)
		return job < 0 ? -1 : sim_fail(&r->err, SIM_USAGE, NO_SFTP);
	return live_choice(r, criteria, "Frequency", frequencies, 0);
}

static bool contains(const struct node_logs *logs, const struct node_log *log, const char *wanted)
{
	struct sim_error ignored;
	char *text = node_log_text(logs, log, &(size_t){ 0 }, &ignored);
	const bool found = text && strstr(text, wanted);

	free(text);
	return found;
}

static void put_file(FILE *out, const struct node_logs *logs, const struct node_log *log)
{
	char text[sizeof(NODE_LOGS_ROOT) + NODE_LOG_PATH_SIZE];

	live_open(out, "File");
	live_put(out, "name", strrchr(log->path, '/') + 1);
	snprintf(text, sizeof(text), NODE_LOGS_ROOT "%s", log->path);
	live_put(out, "absolutepath", text);
	live_put_number(out, "filesize", (long long)node_log_size(logs, log));
	strftime(text, sizeof(text), "%a %b %d %H:%M:%S UTC %Y",
		 gmtime_r(&log->last, &(struct tm){ 0 }));
	live_put(out, "modifiedDate", text);
	live_close(out, "File");
}

/* Clients expect all files in one ServiceLogs, and no SetOfFiles if there are none. */
static int put_selection(struct live_request *r, const struct node_logs *logs)
{
	const xmlNode *criteria = envelope_child(r->operation, "FileSelectionCriteria");
	const char *search = envelope_field(criteria, "SearchStr");
	const int kinds = read_kinds(criteria, logs->level);
	const bool one_name = kinds == BOTH_SYSLOGS || (kinds && !(kinds & (kinds - 1)));
	struct log_period period;
	size_t found = 0;

	if (check_job(r, criteria) < 0 || log_period_read(r, criteria, logs->now, &period) < 0)
		return -1;
	fputs("<ns1:ResultSet><ns1:SchemaFileSelectionResult><ns1:Node>", r->out);
	live_put(r->out, "name", logs->name);
	fputs("<ns1:ServiceList><ns1:ServiceLogs>", r->out);
	live_put(r->out, "name", one_name ? names[ffs(kinds) - 1] : NULL);
	for (const struct node_log *log = logs->logs; log < logs->logs + logs->n; log++) {
		if (!(kinds & 1 << log->kind) || log->last < period.from ||
		    log->first > period.to || (search && *search && !contains(logs, log, search)))
			continue;
		if (!found++)
			live_open(r->out, "SetOfFiles");
		put_file(r->out, logs, log);
	}
	if (found)
		live_close(r->out, "SetOfFiles");
	fputs("</ns1:ServiceLogs></ns1:ServiceList></ns1:Node></ns1:SchemaFileSelectionResult>"
	      "</ns1:ResultSet>",
	      r->out);
	return 0;
}

static int with_logs(struct live_request *r,
		     int (*put)(struct live_request *r, const struct node_logs *logs))
{
	struct node_logs logs = { 0 };
	const int result =
		manage_logs(r->call, &logs, &r->err) < 0 || node_logs_open(&logs, &r->err) < 0
			? -1
			: put(r, &logs);

	node_logs_close(&logs);
	return result;
}

static int select_files(struct live_request *r)
{
	return with_logs(r, put_selection);
}

/* ---- downloading ---- */

/* The part of a client's path that is compared with those of the logs, or NULL. */
static const char *below_root(const char *path)
{
	const char *root = &NODE_LOGS_ROOT[1];

	path += *path == '/';
	return strncmp(path, root, strlen(root)) == 0 ? path + strlen(root) : NULL;
}

static int attach(struct live_request *r, const struct node_logs *logs)
{
	const xmlNode *argument = envelope_child(r->operation, NULL);
	const char *name = envelope_token(argument ? argument : r->operation);
	const char *path = below_root(name);

	for (size_t i = 0; path && i < logs->n; i++)
		if (!strcmp(logs->logs[i].path, path)) {
			r->attachment =
				node_log_text(logs, &logs->logs[i], &r->attachment_n, &r->err);
			return r->attachment ? 0 : -1;
		}
	return sim_fail(&r->err, SIM_USAGE,
			"File not found on %s: '%.200s'. Give an absolutepath that selectLogFiles "
			"returns on this node.",
			logs->name, name);
}

static int get_file(struct live_request *r)
{
	fputs("<xop:Include xmlns:xop=\"http://www.w3.org/2004/08/xop/include\" "
	      "href=\"cid:" CONTENT_ID "\"/>",
	      r->out);
	return with_logs(r, attach);
}

static int get_file_rpc(struct live_request *r)
{
	fputs("<DataHandler href=\"cid:" CONTENT_ID "\"/>", r->out);
	return with_logs(r, attach);
}

static int put_directory(struct live_request *r, const struct node_logs *logs)
{
	const char *name = envelope_field(r->operation, "DirectoryPath");
	const char *path = name ? below_root(name) : NULL;
	size_t n = path ? strlen(path) : 0, found = 0;

	n -= n && path[n - 1] == '/';
	live_open(r->out, "getFileDirectoryListReturn");
	for (const struct node_log *log = logs->logs; n && log < logs->logs + logs->n; log++)
		if (!strncmp(log->path, path, n) && strrchr(log->path, '/') == log->path + n) {
			live_put(r->out, "item", log->path + n + 1);
			found++;
		}
	live_close(r->out, "getFileDirectoryListReturn");
	return found ? 0
		     : sim_fail(&r->err, SIM_USAGE,
				"There are no logs in '%.200s'. Give the folder of an absolutepath "
				"that selectLogFiles returns.",
				name ? name : "");
}

int live_list_directory(struct live_request *r)
{
	return with_logs(r, put_directory);
}

/* The value is XML inside a string. */
static int get_time_zone(struct live_request *r)
{
	fputs("&lt;TimeZone>&lt;LocalTimeZone value=\"Client: (GMT+0:0)Coordinated Universal "
	      "Time-UTC\"/>&lt;/TimeZone>",
	      r->out);
	return 0;
}

/* ---- the services ---- */

/* Clients parse this by hand: they need these three headers, in this order. */
static void begin_part(FILE *out, const char *boundary, const char *type, const char *id)
{
	fprintf(out,
		"--%s\r\nContent-Type: %s\r\nContent-Transfer-Encoding: binary\r\n"
		"Content-ID: <%s>\r\n\r\n",
		boundary, type, id);
}

/* Every result is a MIME message. Clients expect quotes around the boundary from one service only. */
static void serve(struct manage_call *call, const struct live_interface *interface,
		  const char *quote)
{
	struct live_request r = { .call = call, .out = call->out };
	char boundary[64];

	snprintf(boundary, sizeof(boundary), "MIMEBoundaryurn_uuid_%08X%08X%08X%08X",
		 randombytes_random(), randombytes_random(), randombytes_random(),
		 randombytes_random());
	begin_part(call->out, boundary, "text/xml; charset=UTF-8", ROOT_ID);
	live_answer(&r, interface);
	if (call->reply->status == 200) {
		fputs("\r\n", call->out);
		if (r.attachment) {
			begin_part(call->out, boundary, "application/octet-stream", CONTENT_ID);
			fwrite(r.attachment, 1, r.attachment_n, call->out);
			fputs("\r\n", call->out);
		}
		fprintf(call->out, "--%s--\r\n", boundary);
		snprintf(call->reply->own_type, sizeof(call->reply->own_type),
			 "multipart/related; boundary=%s%s%s; type=\"text/xml\"; start=\"<" ROOT_ID
			 ">\"",
			 quote, boundary, quote);
		call->reply->type = call->reply->own_type;
	}
	free(r.attachment);
}

static void serve_collection(struct manage_call *call)
{
	/* The requests of GetOneFile and getTimeZone are named after their only argument. */
	static const struct live_operation operations[] = {
		{ "listNodeServiceLogs", list_services, MANAGE_MONITOR, NULL },
		{ "selectLogFiles", select_files, MANAGE_MONITOR, NULL },
		{ "FileName", get_file, MANAGE_MONITOR, "GetOneFileReturn" },
		{ "GetOneFile", get_file, MANAGE_MONITOR, "GetOneFileReturn" },
		{ "LocalHost", get_time_zone, MANAGE_MONITOR, "TimeZone" },
		{ 0 },
	};

	serve(call, &(struct live_interface){ .name = "LogCollection", .operations = operations },
	      "");
}

static void serve_get_file(struct manage_call *call)
{
	static const struct live_operation operations[] = {
		{ "GetOneFile", get_file_rpc, MANAGE_MONITOR, NULL },
		{ 0 },
	};

	serve(call,
	      &(struct live_interface){ .name = "DimeGetFileService", .operations = operations },
	      "\"");
}

/* Programs use this path mainly to order a delivery. */
static void serve_port(struct manage_call *call)
{
	call->reply->status = 500;
	envelope_fault(call->out, "Client", NO_SFTP " Send these requests to " PATH ".", NULL);
}

static const char collection_wsdl[] =
#include "page/manage/live/log_collection.wsdl.inc"
	;
static const char get_file_wsdl[] =
#include "page/manage/live/get_file.wsdl.inc"
	;

const struct manage_service live_log_collection = {
	.path = PATH,
	.rights = MANAGE_MONITOR,
	.wsdl = collection_wsdl,
	.handle = serve_collection,
};
const struct manage_service live_log_collection_port = {
	.path = "/logcollectionservice/services/LogCollectionPort",
	.rights = MANAGE_MONITOR,
	.handle = serve_port,
};
const struct manage_service live_get_file = {
	.path = "/logcollectionservice/services/DimeGetFileService",
	.rights = MANAGE_MONITOR,
	.wsdl = get_file_wsdl,
	.handle = serve_get_file,
};
