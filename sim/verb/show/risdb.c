/* show risdb ...: what is registered on a node, as its RIS data collector would have it. Each table
 * is a head, lines of comma-separated values, and its total. The columns of phone and phoneextn are
 * those that scripts of the field look for; those of the others follow CISCO-CCM-MIB. */
#include "sim/state/explain.h"
#include "sim/verb/show/platform.h"
#include "sim/state/collector.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/media_type.h"
#include "common/base/phone_address.h"
#include "common/db/db.h"
#include "sim/host/fault/replication.h"

/* One query: what the doors said, and how many rows were shown. */
struct query {
	struct platform *p;
	struct cluster_state *state;
	const struct state_process **list; /* those of one kind, by name */
	size_t n;
	unsigned rows;
	bool failed; /* the call's error says why */
};

static struct db *database(const struct query *q)
{
	return sim_host_database(q->p->call->host, q->p->number);
}

/* ---- processes --------------------------------------------------------------------------- */

static int by_label(const void *a, const void *b)
{
	const struct state_process *const *x = a, *const *y = b;
	int order = strcmp((*x)->label, (*y)->label);

	return order ? order : (*x)->pid.inst < (*y)->pid.inst ? -1 : 1;
}

/* The node's phones, its CTI devices, or what its CTIManager has. As in RisPort, a service that is down
 * has nothing, and one that does not answer has what it was last known to have. */
static void look(struct query *q, uint16_t app, bool cti)
{
	struct state_program *program;

	free(q->list);
	q->n = 0;
	q->state = state_new(q->p->call->host);
	program = state_program_at(q->state, q->p->number, app);
	if (!state_ask(q->state, program, SIM_DOOR_PROCESSES, ROLE_ANY, NULL, STATE_ANSWER_NS) &&
	    program && (program->state == SIM_FROZEN || program->state == SIM_READY))
		state_recall(q->state, program);
	q->list = checked_calloc(HASH_COUNT(q->state->processes) + 1, sizeof(*q->list));
	STATE_EACH (p, q->state, NULL, app == SDL_APP_CALLMANAGER ? ROLE_STATION : ROLE_ANY)
		if (*p->label &&
		    (p->role != ROLE_STATION || cti == (state_protocol_of(p->pid) == VIA_CTI)))
			q->list[q->n++] = p;
	qsort(q->list, q->n, sizeof(*q->list), by_label);
}

static const char *status(const struct state_process *process)
{
	return state_is_registered(process) ? "reg" : "unr";
}

/* A value that would break the line is quoted. */
static void put(struct query *q, const char *text, const char *after)
{
	FILE *out = q->p->out;

	if (!strpbrk(text, ",\"\n")) {
		fprintf(out, "%s%s", text, after);
		return;
	}
	fputc('"', out);
	for (; *text; text++)
		fprintf(out, *text == '"' ? "\"\"" : *text == '\n' ? " " : "%c", *text);
	fprintf(out, "\"%s", after);
}

static void title(struct query *q, const char *name, const char *columns)
{
	q->rows = 0;
	fprintf(q->p->out, "\n----------- %s Information -----------\n\n", name);
	if (columns)
		fprintf(q->p->out, "%s\n", columns);
}

static void total(struct query *q, const char *table)
{
	fprintf(q->p->out, "\nTotal count in %s table = %u\n\n", table, q->rows);
}

/* ---- the tables -------------------------------------------------------------------------- */

/* A station lives as long as the registration; its state is another for each call that the phone begins. */
static void outside_address(struct query *q, const struct state_process *station, char address[32])
{
	const struct sim_registration *r = sim_collected_device(
		sim_collected(sim_collector(q->p->call->host), station->pid.node), station->label);

	snprintf(address, 32, "%s", r ? r->address : "");
}

static void phone_row(struct query *q, const struct state_process *process)
{
	bool up = state_is_registered(process);
	struct db_device d;
	char address[32];

	if (!state_configured(database(q), process->label, &d))
		return;
	if (d.outside_user[0])
		outside_address(q, process, address);
	else
		platform_address(q->p, SIM_NODE_PHONES, address);
	phone_address_text(process->label, address, address);
	put(q, d.name, ", ");
	put(q, d.description, ", ");
	fprintf(q->p->out, "%s, %s, %s, %s, %d, %s, %lld\n", address,
		strncmp(d.name, "SEP", 3) ? "" : d.name + 3, status(process),
		d.protocol == DB_PROTOCOL_SIP ? "SIP" : "SCCP", d.model, d.owner,
		platform_epoch(q->p, up ? process->born_ns : process->since_ns));
	db_device_free(&d);
	q->rows++;
}

static void phone(struct query *q)
{
	unsigned sip = 0, registered = 0;

	look(q, SDL_APP_CALLMANAGER, false);
	for (size_t i = 0; i < q->n; i++) {
		bool up = state_is_registered(q->list[i]);

		registered += up;
		sip += up && state_protocol_of(q->list[i]->pid) == VIA_SIP;
	}
	title(q, "Phone", NULL);
	fprintf(q->p->out,
		"#TotalPhones, #TotalRegistered, #RegisteredSCCP, #RegisteredSIP, #UnRegistered\n"
		"%zu, %u, %u, %u, %zu\n\n",
		q->n, registered, registered - sip, sip, q->n - registered);
	fputs("DeviceName, Descr, Ipaddr, MACaddr, RegStatus, PhoneProtocol, DeviceModel, "
	      "username, "
	      "RegStatusChg TimeStamp\n",
	      q->p->out);
	for (size_t i = 0; i < q->n; i++)
		phone_row(q, q->list[i]);
}

/* The lines of each device that is there. */
static void extensions(struct query *q)
{
	fputs("ExtnTblSeq, Name, DirNum, LineIndex, Partition, RegStatus\n", q->p->out);
	for (size_t i = 0; i < q->n; i++) {
		struct db_device d;

		if (!state_configured(database(q), q->list[i]->label, &d))
			continue;
		for (size_t k = 0; k < d.n_lines; k++) {
			fprintf(q->p->out, "%u, ", ++q->rows);
			put(q, d.name, ", ");
			fprintf(q->p->out, "%s, %d, %s, %s\n", d.lines[k].dn, d.lines[k].index,
				d.lines[k].partition, status(q->list[i]));
		}
		db_device_free(&d);
	}
}

static void phoneextn(struct query *q)
{
	look(q, SDL_APP_CALLMANAGER, false);
	title(q, "PhoneExtn", NULL);
	extensions(q);
}

static void ctiextn(struct query *q)
{
	look(q, SDL_APP_CALLMANAGER, true);
	title(q, "CtiExtn", NULL);
	extensions(q);
}

static void cti(struct query *q)
{
	look(q, SDL_APP_CALLMANAGER, true);
	title(q, "Cti",
	      "CtiDeviceName, Type, Descr, DevicePool, RegStatus, RegStatusChg TimeStamp");
	for (size_t i = 0; i < q->n; i++) {
		struct db_device d;

		if (!state_configured(database(q), q->list[i]->label, &d))
			continue;
		put(q, d.name, ", ");
		fprintf(q->p->out, "%s, ",
			d.model == DB_MODEL_CTI_ROUTE_POINT ? "CTI Route Point" : "CTI Port");
		put(q, d.description, ", ");
		put(q, d.device_pool, ", ");
		fprintf(q->p->out, "%s, %lld\n", status(q->list[i]),
			platform_epoch(q->p, state_is_registered(q->list[i])
						     ? q->list[i]->born_ns
						     : q->list[i]->since_ns));
		db_device_free(&d);
		q->rows++;
	}
}

/* What the node's CTIManager has: its applications and the devices that they have open. */
static void ctimlist(struct query *q)
{
	title(q, "CtimList", "CtiMgrClass, Name, CTIconnectionId, State, StateChg TimeStamp");
	look(q, SDL_APP_CTIMANAGER, true);
	for (int devices = 0; devices <= 1; devices++)
		for (size_t i = 0; i < q->n; i++) {
			const struct state_process *process = q->list[i];
			bool device = process->role == ROLE_CONTROLLER;

			if (device != devices)
				continue;
			put(q, device ? "Device" : "Provider", ", ");
			put(q, process->label, ", ");
			if (!device) /* a node's number and a handler's, as traces print it */
				fprintf(q->p->out, "%u",
					(uint32_t)q->p->number << 24 |
						(process->pid.inst & 0xffffff));
			fprintf(q->p->out, ", %s, %lld\n", process->state,
				platform_epoch(q->p, process->since_ns));
			q->rows++;
		}
}

static int group_rows(void *arg, const struct db_group *group)
{
	struct query *q = arg;
	const struct sim_topology *t = sim_host_options(q->p->call->host)->topology;

	for (int i = 0; i < group->n_members; i++) {
		int node = group->members[i];

		put(q, group->name, ", ");
		fprintf(q->p->out, "%d, %d, %s\n", i, node,
			node >= 1 && (size_t)node <= t->nodes_n ? t->nodes[node - 1].name : "");
		q->rows++;
	}
	return 0;
}

static void cmgroup(struct query *q)
{
	struct db_error err;

	title(q, "CMGroup", "CMGroupName, Priority, NodeId, NodeName");
	if (db_each_group(database(q), group_rows, q, &err) < 0)
		q->failed = sim_fail(q->p->call->err, SIM_FAILED, "%s", err.text) < 0;
}

static void cmnode(struct query *q)
{
	const struct sim_topology *t = sim_host_options(q->p->call->host)->topology;

	title(q, "CMNode", "NodeName, NodeId, Ipaddr, CallManager, CTIManager");
	for (size_t i = 0; i < t->nodes_n; i++) {
		static const uint16_t apps[] = { SDL_APP_CALLMANAGER, SDL_APP_CTIMANAGER };
		char address[32];

		if (!*t->nodes[i].name)
			continue;
		platform_address(q->p, (uint8_t)(i + 1), address);
		fprintf(q->p->out, "%s, %zu, %s", t->nodes[i].name, i + 1, address);
		for (size_t k = 0; k < 2; k++) {
			const struct sim_program *program =
				sim_host_program_at(q->p->call->host, (uint8_t)(i + 1), apps[k]);

			fprintf(q->p->out, ", %s",
				program ? sim_state_name(program->state) : "not activated");
		}
		fputc('\n', q->p->out);
		q->rows++;
	}
}

static void mediadevice(struct query *q)
{
	const struct sim_collected *node =
		sim_collected(sim_collector(q->p->call->host), q->p->number);

	title(q, "MediaDevice", "DeviceName, Type, RegStatus");
	for (const struct sim_registration *r = node->devices; r; r = r->hh.next)
		if (r->status == SIM_REGISTERED && media_type_of_model(r->model)) {
			fprintf(q->p->out, "%s, %s, reg\n", r->name,
				media_type(media_type_of_model(r->model), false)->noun);
			q->rows++;
		}
}

static const struct {
	const char *name;
	void (*show)(struct query *q);
	const char *help;
} tables[] = {
	{ "phone", phone, "phones registered here" },
	{ "phoneextn", phoneextn, "their lines" },
	{ "cmnode", cmnode, "nodes of the cluster" },
	{ "cmgroup", cmgroup, "CallManager groups with their members" },
	{ "cti", cti, "CTI ports and route points registered here" },
	{ "ctiextn", ctiextn, "their lines" },
	{ "mediadevice", mediadevice, "media resources registered here" },
	{ "ctimlist", ctimlist, "applications and devices at this node's CTIManager" },
};
#define TABLES (sizeof(tables) / sizeof(tables[0]))

const char *platform_risdb_choice(size_t i)
{
	return i < TABLES ? tables[i].name : NULL;
}

int platform_risdb_list(struct platform *p)
{
	for (size_t i = 0; i < TABLES; i++)
		fprintf(p->out, "%-10s %s\n", tables[i].name, tables[i].help);
	return 0;
}

static size_t table_of(const char *name)
{
	size_t i = 0;

	while (i < TABLES && strcasecmp(tables[i].name, name) != 0)
		i++;
	return i;
}

int platform_risdb_query(struct platform *p)
{
	struct query q = { .p = p };

	for (size_t i = p->first; i < p->words->n; i++)
		if (table_of(p->words->word[i]) == TABLES)
			return sim_fail(p->call->err, SIM_USAGE,
					"there is no table '%.40s'; 'show risdb list' shows them",
					p->words->word[i]);
	if (!database(&q))
		return sim_fail(p->call->err, SIM_FAILED, "the cluster's database is not open");
	for (size_t i = p->first; i < p->words->n; i++) {
		size_t t = table_of(p->words->word[i]);

		tables[t].show(&q);
		total(&q, tables[t].name);
		if (q.state)
			state_print_gaps(q.state, p->out);
		state_destroy(&q.state);
	}
	free(q.list);
	return q.failed ? -1 : 0;
}
