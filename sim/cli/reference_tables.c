/* The tables of the reference pages, built from the definitions that the product itself uses. */
#include "sim/cli/reference.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/cti_error.h"
#include "common/base/param.h"
#include "common/base/phone_model.h"
#include "common/db/db.h"
#include "common/msg/messages.h"
#include "sim/admin/node.h"
#include "sim/script/matcher.h"
#include "sim/topology/topology_field.h"

#define NAME_SIZE 80
#define NAMES_MAX 100

/* Ends a row with the last cell of the old row for that name. */
static void meaning(struct reference_table *t, const char *name)
{
	char start[NAME_SIZE + 10];
	const char *row, *cell = NULL, *end = NULL;

	snprintf(start, sizeof(start), "\n| `%s` |", name);
	row = strstr(t->old_rows, start);
	if (row) {
		end = memrchr(row + 1, '|', strcspn(row + 1, "\n"));
		cell = memrchr(row, '|', (size_t)(end - row));
	}
	if (cell && cell[1 + strspn(cell + 1, " ")] != '|')
		fprintf(t->out, " %.*s|\n", (int)(end - cell), cell);
	else
		fputs(" | " REFERENCE_MISSING " |\n", t->out);
}

static void name_row(void *table, const char *name)
{
	struct reference_table *t = table;

	fprintf(t->out, "| `%s`", name);
	meaning(t, name);
}

static void value_row(struct reference_table *t, const char *name, int value)
{
	fprintf(t->out, "| `%s` | %d", name, value);
	meaning(t, name);
}

struct seen {
	char names[NAMES_MAX][NAME_SIZE];
	size_t n;
};

static bool first_time(struct seen *seen, const char *name)
{
	for (size_t i = 0; i < seen->n; i++)
		if (!strcmp(seen->names[i], name))
			return false;
	if (seen->n == NAMES_MAX)
		abort();
	snprintf(seen->names[seen->n++], NAME_SIZE, "%s", name);
	return true;
}

/* ---- topologies and parameters ---- */

static void topology_row(void *table, const struct topology_field *f)
{
	struct reference_table *t = table;
	char start[NAME_SIZE + 10];

	if (strcmp(f->table, t->arguments) != 0)
		return;
	fprintf(t->out, "| `%s` | %s | %s | %s", f->name, f->type, f->default_text, f->limits);
	snprintf(start, sizeof(start), "\n| `%s` |", f->name);
	if (f->help && !strstr(t->old_rows, start))
		fprintf(t->out, " | %c%s. |\n", toupper(*f->help), f->help + 1);
	else
		meaning(t, f->name);
}

static void topology(struct reference_table *t)
{
	topology_each_field(topology_row, t);
}

static void models(struct reference_table *t)
{
	static const char *const protocols[] = { "none", "SCCP", "SIP", "SCCP, SIP" };
	const struct phone_model *m;

	for (size_t i = 0; (m = phone_model_at(i)); i++) {
		fprintf(t->out, "| `%d` | %s", m->box ? m->box : m->number, m->name);
		if (m->alias)
			fprintf(t->out, " (or %s)", m->alias);
		fprintf(t->out, " | %d | %s | %s | %d", m->number, protocols[m->protocols],
			protocols[m->cti_over_sip ? m->protocols : m->protocols & PHONE_SCCP],
			m->lines);
		if (m->max_lines > m->lines)
			fprintf(t->out, " (%d)", m->max_lines);
		fprintf(t->out, " | %s |\n", m->enbloc ? "yes" : "no");
	}
}

static void user_groups(struct reference_table *t)
{
	for (unsigned bit = 1; db_group_name(bit); bit <<= 1)
		name_row(t, db_group_name(bit));
}

static void shipped(struct reference_table *t)
{
	topology_each_shipped(name_row, t);
}

static void parameters(struct reference_table *t)
{
	struct param_set defaults;

	param_set_defaults(&defaults);
	for (enum param_id id = 0; id < PARAM_IDS; id++) {
		const struct param_def *d = param_def(id);
		char value[PARAM_TEXT_MAX + 1], range[80];

		if (strcmp(param_service_name(d->service), t->arguments) != 0)
			continue;
		param_print(&defaults, id, value, sizeof(value));
		admin_parameter_range(d, range, sizeof(range));
		fprintf(t->out, "| `%s` | %s | %s | %s | %s. |\n", d->name, value, range,
			d->scaled ? "yes" : "", d->help);
	}
}

static void realistic(struct reference_table *t)
{
	struct param_set defaults, values;
	size_t n;
	const struct param_realistic *rows = param_realistic_table(&n);

	param_set_defaults(&defaults);
	values = defaults;
	param_set_realistic(&values);
	for (size_t i = 0; i < n; i++) {
		const struct param_def *d = param_def(rows[i].id);
		bool timer = d->unit != PARAM_COUNT && d->unit != PARAM_BOOL;
		char before[PARAM_TEXT_MAX + 1], after[PARAM_TEXT_MAX + 1];

		param_print(&defaults, rows[i].id, before, sizeof(before));
		param_print(&values, rows[i].id, after, sizeof(after));
		fprintf(t->out, "| `%s` | %s | %s%s%s | %s | %s |\n", d->name, before, after,
			timer ? " " : "", timer ? param_unit_name(d->unit) : "",
			rows[i].documented ? "documented" : "assumed", rows[i].source);
	}
}

/* ---- events ---- */

static bool matches(const char *patterns, const char *name)
{
	char pattern[NAME_SIZE];

	for (int n; sscanf(patterns, "%79s%n", pattern, &n) == 1; patterns += n)
		if (fnmatch(pattern, name, 0) == 0)
			return true;
	return false;
}

static bool is_received(uint16_t signal)
{
	return matcher_receives(0, signal) || matcher_receives(PHONE_SCCP, signal) ||
	       matcher_receives(PHONE_SIP, signal) || signal == SIG_GatewayCall ||
	       signal == SIG_GatewayRegistered || signal == SIG_GatewayUnregistered ||
	       signal == SIG_GatewayAuditReq || signal == SIG_GatewayKeepAliveAck ||
	       signal == SIG_GatewayDigits;
}

/* A request, command or timer that passes through a phone or application. */
static bool is_internal(uint16_t signal)
{
	const struct signal_def *def = signal_def(signal);

	return signal != SIG_PhoneTone &&
	       (def->reach == REACH_CTI_REQ ||
		matches("Client* Phone* SdlLink* *Timer AppCommand", def->name));
}

static bool is_selected(const struct reference_table *t, uint16_t signal)
{
	return matches(t->arguments, signal_def(signal)->name) && is_received(signal) &&
	       !is_internal(signal);
}

static void begin_event(struct reference_table *t, uint16_t signal, const char *name)
{
	const ProtobufCMessageDescriptor *m = signal_def(signal)->message;
	unsigned n = 0;

	fprintf(t->out, "| `%s` | ", name);
	for (unsigned i = 0; i < m->n_fields; i++)
		if (matcher_event_sets(signal, m->fields[i].name))
			fprintf(t->out, "%s%s", n++ ? ", " : "", m->fields[i].name);
}

static void events(struct reference_table *t)
{
	for (uint16_t s = 1; s < (uint16_t)SIGNAL_COUNT; s++) {
		const struct signal_def *def = signal_def(s);
		bool jtapi = def->message == &jtapi_event__descriptor;
		char name[NAME_SIZE];

		if (!is_selected(t, s))
			continue;
		snprintf(name, sizeof(name), "%s%s", jtapi ? "jtapi." : "",
			 def->name + (jtapi ? strlen("Jtapi") : 0));
		begin_event(t, s, name);
		meaning(t, name);
	}
}

static void internal(struct reference_table *t)
{
	for (uint16_t s = 1; s < (uint16_t)SIGNAL_COUNT; s++) {
		if (!is_received(s) || !is_internal(s))
			continue;
		begin_event(t, s, signal_def(s)->name);
		fputs(" |\n", t->out);
	}
}

static void field_row(struct reference_table *t, const ProtobufCFieldDescriptor *f,
		      const char *name)
{
	static const char *const types[] = { [PROTOBUF_C_TYPE_BOOL] = "boolean",
					     [PROTOBUF_C_TYPE_STRING] = "string",
					     [PROTOBUF_C_TYPE_BYTES] = "bytes",
					     [PROTOBUF_C_TYPE_MESSAGE] = "structure" };

	fprintf(t->out, "| `%s` | ", name);
	if (f->type == PROTOBUF_C_TYPE_ENUM) {
		const ProtobufCEnumDescriptor *e = f->descriptor;

		fprintf(t->out, "[%s](codes.md#", e->name);
		for (const char *c = e->name; *c; c++)
			if (*c != '.')
				fputc(tolower((unsigned char)*c), t->out);
		fputc(')', t->out);
	} else {
		fputs(types[f->type] ? types[f->type] : "integer", t->out);
	}
	if (f->label == PROTOBUF_C_LABEL_REPEATED)
		fputs(" list", t->out);
	meaning(t, name);
}

static void field_rows(struct reference_table *t, const ProtobufCFieldDescriptor *f)
{
	const ProtobufCMessageDescriptor *inner = f->descriptor;
	char path[NAME_SIZE];

	field_row(t, f, f->name);
	for (unsigned i = 0; f->type == PROTOBUF_C_TYPE_MESSAGE && i < inner->n_fields; i++) {
		snprintf(path, sizeof(path), "%s.%s%s", f->name,
			 f->label == PROTOBUF_C_LABEL_REPEATED ? "N." : "", inner->fields[i].name);
		field_row(t, &inner->fields[i], path);
	}
}

static void fields(struct reference_table *t)
{
	struct seen seen = { .n = 0 };

	for (uint16_t s = 1; s < (uint16_t)SIGNAL_COUNT; s++) {
		const ProtobufCMessageDescriptor *m = signal_def(s)->message;

		for (unsigned i = 0; i < m->n_fields && is_selected(t, s); i++)
			if (first_time(&seen, m->fields[i].name))
				field_rows(t, &m->fields[i]);
	}
}

static void alarms(struct reference_table *t)
{
	for (enum alarm_id id = 0; id < ALARM_IDS; id++) {
		const struct alarm_def *d = alarm_def(id);

		if (!matcher_alarm_parameters(id))
			continue;
		fprintf(t->out, "| `%s` | %d | %s", d->name, d->severity,
			matcher_alarm_parameters(id));
		meaning(t, d->name);
	}
}

static void alarm_parameters(struct reference_table *t)
{
	struct seen seen = { .n = 0 };
	char name[NAME_SIZE];

	for (enum alarm_id id = 0; id < ALARM_IDS; id++) {
		const char *list = matcher_alarm_parameters(id);

		for (int n; list && sscanf(list, " %79[^,]%n", name, &n) == 1;
		     list += n + (list[n] == ','))
			if (first_time(&seen, name))
				name_row(t, name);
	}
}

/* ---- codes ---- */

static void enumeration(struct reference_table *t)
{
	static const ProtobufCEnumDescriptor *const all[] = {
		&out_of_service_cause__descriptor,
		&cti_call_state__descriptor,
		&feature_reason__descriptor,
		&device_change__descriptor,
		&device_class__descriptor,
		&park_status__descriptor,
		&media_stop_reason__descriptor,
		&station_call_state_value__descriptor,
		&station_tone__descriptor,
		&station_soft_key__descriptor,
		&station_unregister_status__descriptor,
		&sip_direction__descriptor,
		&sip_refer_kind__descriptor,
		&sip_event__descriptor,
		&outside_call__state__descriptor,
		&gateway_call__state__descriptor,
		&rtp_peer_state__descriptor,
		NULL,
	};

	for (const ProtobufCEnumDescriptor *const *e = all; *e; e++)
		for (unsigned i = 0; !strcmp((*e)->name, t->arguments) && i < (*e)->n_values; i++)
			value_row(t, (*e)->values[i].name, (*e)->values[i].value);
}

static void causes(struct reference_table *t)
{
	static const char *const sets[CAUSE_SETS] = { "CALL", "UNREG", "REGFAIL", "INIT" };
	const char *name;
	int value;

	for (enum cause_set set = 0; set < CAUSE_SETS; set++)
		for (size_t i = 0; (name = cause_at(set, i, &value)); i++)
			if (!strcmp(sets[set], t->arguments))
				value_row(t, name, value);
}

static void errors(struct reference_table *t)
{
	uint32_t code;

	for (size_t i = 0; cti_error_at(i, &code) == 0; i++)
		fprintf(t->out, "| `%s` | 0x%08X | %d | %s |\n", cti_error_name(code), code,
			(int32_t)code, cti_error_text(code));
}

void reference_table(struct reference_table *t, const char *name)
{
	static const struct {
		const char *name, *heading;
		void (*rows)(struct reference_table *t);
	} tables[] = {
		{ "topology", "Field | Type | Default | Limits | Meaning", topology },
		{ "models", "Model | Name | typemodel | Protocols | CTI over | Lines | En bloc",
		  models },
		{ "user_groups", "User group | Meaning", user_groups },
		{ "shipped", "Topology | Meaning", shipped },
		{ "parameters", "Parameter | Default | Range | Scaled | Effect", parameters },
		{ "realistic", "Parameter | Default | Realistic | Basis | Source", realistic },
		{ "events", "Event | Fields | Meaning", events },
		{ "internal", "Signal | Fields", internal },
		{ "fields", "Field | Type | Meaning", fields },
		{ "alarms", "Alarm | Severity | Parameters | Meaning", alarms },
		{ "alarm_parameters", "Parameter | Meaning", alarm_parameters },
		{ "enumeration", "Name | Value | Meaning", enumeration },
		{ "causes", "Name | Value | Meaning", causes },
		{ "errors", "Name | Value | In alarms | Message", errors },
	};

	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		if (strcmp(tables[i].name, name) != 0)
			continue;
		fprintf(t->out, "| %s |\n|", tables[i].heading);
		for (const char *c = tables[i].heading; c; c = strchr(c + 1, '|'))
			fputs("---|", t->out);
		fputc('\n', t->out);
		tables[i].rows(t);
		return;
	}
	fputs("| " REFERENCE_MISSING " |\n", t->out);
}
