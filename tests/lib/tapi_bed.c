#include "tests/lib/tapi_bed.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "common/db/db_recycle.h"
#include "ctimanager/client/program.h"
#include "sim/base/words.h"
#include "sim/host/host.h"
#include "sim/state/mesh.h"
#include "sim/topology/topology.h"
#include "sim/verb/verb.h"
#include "tests/lib/short_timers.h"

#define MS 1000000LL
/* Longer than any chain of signals, and shorter than any timer. */
#define QUIET_MS      10
#define PROCESSES_MAX 4

/* Devices register with ccm1 and then ccm2; only FAR uses ccm3. Nobody controls 1005 to 1008. */
static const char topology[] =
	"local enabled = 'Standard CTI Enabled'\n"
	"return { nodes = { 'ccm1', 'ccm2', 'ccm3' },\n"
	"groups = { main = { 'ccm1', 'ccm2' }, far = { 'ccm3' } },\n"
	"pools = { main = 'main', far = 'far' },\n"
	"phones = {\n"
	"  { 'SEP1001', dn = '1001', display = 'Front Desk', pickup_group = 'A', pool = 'main' },\n"
	"  { 'SEP1002', dn = '1002', display = 'B\\u{FC}ro \"2\"', pool = 'main' },\n"
	"  { 'SEP1003', dn = '1003', count = 2, pool = 'main' },\n"
	"  { 'SEP1005', dn = '1005', pickup_group = 'A', pool = 'main' },\n"
	"  { 'SEP1006', dn = '1006', pickup_group = 'B', pool = 'main' },\n"
	"  { 'SEP1007', dn = '1007', count = 2, pool = 'main' },\n"
	"  { 'LEFT', dn = '1100', pool = 'main' }, { 'RIGHT', dn = '1100', pool = 'main' },\n"
	"  { 'TWO', lines = { { dn = '1201' }, { dn = '1202' } }, pool = 'main' },\n"
	"  { 'SIP', dn = '1301', model = 8845, pool = 'main' },\n"
	"  { 'FAR', dn = '3001', pool = 'far' },\n"
	"  { 'OUTSIDE', dn = '2001', model = 'Third-party SIP Device (Basic)', pool = 'main',\n"
	"    digest_user = 'outside', digest_password = 'outside' } },\n"
	"route_points = {\n"
	"  { 'RP', dn = '5000', cfna = '1007', cfof = '1008', ring = 90, pool = 'main' } },\n"
	"ports = {\n"
	"  { 'PORT1', dn = '6001', cfna = '1007', cfof = '1008', ring = 90, pool = 'main' },\n"
	"  { 'PORT2', dn = '6002', pool = 'main' },\n"
	"  { 'PORT3', lines = { { dn = '6003' }, { dn = '6004' } }, pool = 'main' } },\n"
	"park_numbers = { { '7700', node = 'ccm1' } },\n"
	"pickup_groups = { { 'A', number = '7801' }, { 'B', number = '7802' } },\n"
	"users = {\n"
	"  ivr = { application = true, password = 'ivr', groups = { enabled,\n"
	"    'Standard CTI Allow Control of Phones supporting Connected Xfer and conf' },\n"
	"    devices = { 'SEP1001', 'SEP1002', 'SEP1003', 'SEP1004', 'LEFT', 'RIGHT', 'TWO',\n"
	"      'SIP', 'FAR', 'RP', 'PORT1', 'PORT2', 'PORT3' } },\n"
	"  other = { application = true, password = 'other', groups = { enabled },\n"
	"    devices = { 'SEP1007', 'SEP1008', 'PORT1', 'RP' } },\n"
	"  super = { application = true, password = 'super', devices = { 'SEP1001' },\n"
	"    groups = { enabled, 'Standard CTI Allow Control of All Devices' } } } }\n";

struct tsp_process *tsp;
struct tapi_service *tapi;

static struct {
	struct sim_topology *topology;
	struct db *db;
	struct sim_host *host;
	struct tsp_process processes[PROCESSES_MAX];
	size_t processes_n;
	bool event_seen;
	char *output;
	struct sim_error err;
} bed;

static void append(struct tsp_bytes *b, const char *bytes, size_t n)
{
	if (b->n + n >= b->size)
		b->at = realloc(b->at, b->size = 2 * (b->n + n + 1));
	if (!b->at)
		abort();
	memcpy(b->at + b->n, bytes, n);
	b->n += n;
	b->at[b->n] = '\0';
}

/* Removes the first whole line and returns it, or NULL. The caller frees it. */
static char *take_line(struct tsp_bytes *b)
{
	const char *end = b->n ? memchr(b->at, '\n', b->n) : NULL;
	char *line;
	size_t n;

	if (!end)
		return NULL;
	n = (size_t)(end - b->at) + 1;
	line = strndup(b->at, n);
	b->n -= n;
	memmove(b->at, b->at + n, b->n + 1);
	return line;
}

static void trace(const struct tsp_process *p, const char *mark, const char *line)
{
	if (getenv("TAPI_TRACE"))
		fprintf(stderr, "%7lld %s %s %.*s\n", (long long)tsp_now_ms(), p->settings.name,
			mark, (int)strcspn(line, "\n"), line);
}

/* ---- the relay ------------------------------------------------------------------------------ */

static void on_start(struct cti *cti)
{
	struct tsp_process *p = cti_data(cti);

	p->bridge.cti = cti;
	cti_set_provider(cti, NULL); /* the service opens its own */
}

static void on_event(struct cti *cti, const struct cti_event *event)
{
	bridge_event(cti, event);
	bed.event_seen = true;
}

static ssize_t on_output(void *process, const char *bytes, size_t n)
{
	append(&((struct tsp_process *)process)->events, bytes, n);
	return (ssize_t)n;
}

/* The relay's bridge takes the end of its input as a crash of the application. */
static void end_connection(struct tsp_process *p)
{
	p->connected = false;
	p->bridge.cti = NULL;
	if (p->program && p->program->state != SIM_DOWN)
		ck_assert_int_eq(sim_host_kill(bed.host, p->program, &bed.err), 0);
}

static void lose(struct tsp_process *p)
{
	end_connection(p);
	tapi_lost(p->service, "the relay closed the connection");
}

static void serve(struct tsp_process *p, const char *line)
{
	trace(p, ">", line);
	if (p->greeted) {
		bridge_request(&p->bridge, line, strlen(line) - 1);
	} else {
		json_t *hello = json_loads(line, 0, NULL);

		ck_assert_int_eq(json_integer_value(json_object_get(hello, "hello")), 1);
		json_decref(hello);
		p->greeted = true;
		bridge_put(&p->bridge,
			   json_pack("{ss si ss si s[sss] s[sss]}", "event", "Hello", "version", 1,
				     "name", p->settings.name, "speed", 1, "nodes", "ccm1", "ccm2",
				     "ccm3", "ctimanagers", "ccm1", "ccm2", "ccm3"));
	}
}

/* Moves all waiting lines in both directions. Returns whether there were any. */
static bool exchange(struct tsp_process *p)
{
	bool moved = false;
	char *line;

	if (p->connected && p->program->state == SIM_DOWN)
		lose(p);
	if (!p->connected || !p->bridge.cti)
		return false;
	for (; (line = take_line(&p->requests)); moved = true) {
		serve(p, line);
		free(line);
	}
	bridge_report_unreachable(&p->bridge);
	fflush(p->bridge.out);
	for (; p->connected && (line = take_line(&p->events)); moved = true) {
		trace(p, "<", line);
		if (!p->expects_errors && strstr(line, "{\"event\":\"Error\""))
			ck_abort_msg("a bad request: %s", line);
		if (p->lose_at > 0 && --p->lose_at == 0)
			lose(p);
		else
			tapi_receive(p->service, line, strlen(line));
		free(line);
	}
	return moved;
}

static bool exchange_all(void)
{
	bool moved = false;

	for (size_t i = 0; i < bed.processes_n; i++)
		moved |= exchange(&bed.processes[i]);
	return moved;
}

static bool is_set(void *flag)
{
	return *(bool *)flag;
}

/* Returns whether any line was exchanged. `done` may be NULL. */
static bool run(const bool *done, int64_t ms)
{
	int64_t deadline = sim_host_now(bed.host) + ms * MS;
	bool moved = false;

	do {
		enum sim_until end;

		while (!(done && *done) && exchange_all())
			moved = true;
		if (done && *done)
			break;
		bed.event_seen = false;
		/* In steps, because an unreachable provider is found by polling. */
		end = sim_host_until(bed.host, is_set, &bed.event_seen,
				     done && deadline - sim_host_now(bed.host) > 100 * MS
					     ? sim_host_now(bed.host) + 100 * MS
					     : deadline);
		if (end == SIM_BROKEN)
			ck_abort_msg("%s", sim_host_broken(bed.host)->end);
		if (end == SIM_AT_REST)
			break;
	} while (bed.event_seen || sim_host_now(bed.host) < deadline);
	return moved;
}

/* ---- struct tapi_host ----------------------------------------------------------------------- */

static int32_t host_connect(void *data, struct tapi_settings *settings)
{
	struct tsp_process *p = data;
	const struct sim_app_spec spec = { .name = p->settings.name,
					   .ctimanagers = &bed.topology->nodes[0].name,
					   .ctimanagers_n = 1,
					   .callbacks = &p->callbacks };
	FILE *out = p->bridge.out;

	ck_assert(!p->connected);
	if (p->connect_error)
		return p->connect_error;
	*settings = p->settings;
	fflush(out);
	json_decref(p->bridge.asked);
	p->bridge = (struct bridge){ .topology = bed.topology, .out = out, .asked = json_object() };
	p->requests.n = p->events.n = 0;
	p->greeted = false;
	if (p->program ? sim_host_start(bed.host, p->program, &bed.err)
		       : sim_host_app(bed.host, &spec, &p->program, &bed.err))
		ck_abort_msg("%s", bed.err.text);
	sim_host_until(bed.host, NULL, NULL, sim_host_now(bed.host) + MS);
	p->connected = true;
	return 0;
}

static void host_disconnect(void *data)
{
	end_connection(data);
}

static void host_send(void *data, const char *bytes, size_t n)
{
	ck_assert(n > 0 && bytes[n - 1] == '\n');
	append(&((struct tsp_process *)data)->requests, bytes, n);
}

static void host_wait(void *data, const bool *done, uint32_t timeout_ms)
{
	struct tsp_process *p = data;
	void (*meanwhile)(void) = p->meanwhile;

	p->meanwhile = NULL;
	if (meanwhile)
		meanwhile();
	run(done, timeout_ms);
}

static void host_parked(void *data, void *buffer, const char *number)
{
	(void)data;
	snprintf(buffer, TAPI_NUMBER_SIZE, "%s", number);
}

static void host_log(void *data, const char *text)
{
	struct tsp_process *p = data;

	trace(p, "log", text);
	append(&p->log, text, strlen(text));
	append(&p->log, "\n", 1);
}

static int64_t host_now(void *data)
{
	(void)data;
	return tsp_now_ms();
}

/* ---- for tests ------------------------------------------------------------------------------ */

void tsp_select(struct tsp_process *p)
{
	tsp = p;
	tapi = p->service;
}

struct tsp_process *tsp_new(const char *name, const char *user, const char *ctimanagers)
{
	struct tsp_process *p = &bed.processes[bed.processes_n];

	ck_assert_uint_lt(bed.processes_n++, PROCESSES_MAX);
	snprintf(p->settings.name, TAPI_SETTING_SIZE, "%s", name);
	snprintf(p->settings.user, TAPI_SETTING_SIZE, "%s", user);
	snprintf(p->settings.password, TAPI_SETTING_SIZE, "%s", user);
	snprintf(p->settings.ctimanagers, TAPI_SETTING_SIZE, "%s", ctimanagers);
	p->callbacks = (struct cti_app){ .data = p, .on_start = on_start, .on_event = on_event };
	p->bridge.out = fopencookie(p, "w", (cookie_io_functions_t){ .write = on_output });
	p->host = (struct tapi_host){ .data = p,
				      .connect = host_connect,
				      .disconnect = host_disconnect,
				      .send = host_send,
				      .wait = host_wait,
				      .notify = tsp_notify,
				      .parked = host_parked,
				      .log = host_log,
				      .now = host_now };
	p->service = tapi_service_new(&p->host);
	tsp_select(p);
	return p;
}

void tsp_up(void)
{
	struct sim_host_options options = { .seed = 1, .speed = 1 };
	struct db_error db_error;

	ck_assert_int_eq(db_memory(&bed.db, &db_error), 0);
	if (sim_topology_parse(&bed.topology, "tapi", topology, &bed.err) < 0)
		ck_abort_msg("%s", bed.err.text);
	short_timers_add(bed.topology);
	options.topology = bed.topology;
	options.db = bed.db;
	if (sim_topology_fill(bed.topology, bed.db, &bed.err) < 0 ||
	    sim_host_virtual(&bed.host, &options, &bed.err) < 0 ||
	    sim_host_up(bed.host, 10000 * MS, &bed.err) < 0)
		ck_abort_msg("%s", bed.err.text);
	tsp_advance(500); /* the phones register */
	tsp_new("ivr", "ivr", "ccm3,ccm2");
}

void tsp_start(void)
{
	tsp_up();
	tsp_initialize();
}

void tsp_down(void)
{
	for (size_t i = 0; i < bed.processes_n; i++)
		tapi_service_destroy(&bed.processes[i].service);
	sim_host_destroy(&bed.host);
	for (struct tsp_process *p = bed.processes; p < bed.processes + bed.processes_n; p++) {
		fclose(p->bridge.out);
		json_decref(p->bridge.asked);
		free(p->messages);
		free(p->log.at);
		free(p->requests.at);
		free(p->events.at);
	}
	db_recycle(&bed.db);
	sim_topology_destroy(&bed.topology);
	free(bed.output);
	memset(&bed, 0, sizeof(bed));
}

void tsp_lose(void)
{
	lose(tsp);
}

static int run_show(struct sim_call *call)
{
	call->verb = sim_verb(SIM_ON_PHONE, "show");
	return call->verb->run(call);
}

/* rehome's own command is for the real-time backend only. */
static int show(const char *phone, struct sim_call *call)
{
	struct sim_verb verb = *sim_verb(SIM_ON_PHONE, "show");

	verb.where |= SIM_VIRTUAL;
	verb.run = run_show;
	call->verb = &verb;
	call->subject = phone;
	call->watch = true;
	return sim_verb_run(call);
}

static int run_command(const char *line, struct sim_call *call)
{
	struct sim_command command = { 0 };
	struct shell_words words;
	const char *why;
	int result;

	if (!strncmp(line, "show ", strlen("show ")))
		return show(line + strlen("show "), call);
	if (!strncmp(line, "admin ", strlen("admin "))) {
		call->verb = sim_verb(SIM_ON_CLUSTER, "administer");
		call->args[0] = line + strlen("admin ");
		return sim_verb_run(call);
	}
	ck_assert_int_ge(shell_words_read(&words, line, &why), 0);
	if (sim_command_parse(&command, (int)words.n, words.word, call->err) != 0)
		ck_abort_msg("%s: %s", line, call->err->text);
	call->verb = command.verb;
	call->subject = command.subject;
	memcpy(call->args, command.args, sizeof(call->args));
	result = sim_verb_run(call);
	free(command.rest);
	shell_words_free(&words);
	return result;
}

const char *tsp_try(const char *line)
{
	struct sim_call call = { .host = bed.host, .subject = "", .err = &bed.err };
	size_t size;
	int result;

	trace(tsp, "$", line);
	free(bed.output);
	call.out = open_memstream(&bed.output, &size);
	if (!call.out)
		abort();
	result = run_command(line, &call);
	fclose(call.out);
	return result < 0 ? NULL : bed.output;
}

void tsp_do(const char *format, ...)
{
	char line[200];
	va_list args;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	if (!tsp_try(line))
		ck_abort_msg("%s: %s", line, bed.err.text);
	tsp_settle();
}

void tsp_settle(void)
{
	while (run(NULL, QUIET_MS))
		continue;
}

void tsp_advance(int ms)
{
	run(NULL, ms);
}

int64_t tsp_now_ms(void)
{
	return sim_host_now(bed.host) / MS;
}

/* The nodes in the rows of `rehome live`. */
static const char *nodes_of(const char *command)
{
	static char nodes[100];
	json_t *table = json_loads(tsp_try(command), 0, NULL), *row;
	size_t i;
	int n = 0;

	ck_assert(json_is_array(json_object_get(table, "rows")));
	nodes[0] = '\0';
	json_array_foreach(json_object_get(table, "rows"), i, row) n +=
		snprintf(nodes + n, sizeof(nodes) - (size_t)n, i ? " %s" : "%s",
			 json_string_value(json_object_get(row, "node")));
	json_decref(table);
	return nodes;
}

const char *tsp_node(const char *device)
{
	char line[200];

	snprintf(line, sizeof(line),
		 "live devices '{\"names\":[\"%s\"],\"status\":\"Registered\"}'", device);
	return nodes_of(line);
}

const char *tsp_ctimanagers(void)
{
	return nodes_of("live providers '{\"status\":\"Open\"}'");
}

bool tsp_has_alarm(const char *name)
{
	char *alarms = sim_host_alarms(bed.host);
	bool found = strstr(alarms, name) != NULL;

	free(alarms);
	return found;
}
