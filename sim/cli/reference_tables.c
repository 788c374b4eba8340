/* The tables of the reference pages, built from the definitions that the product itself uses. */
#include "sim/cli/reference.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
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

/* The last row of a table of codes can list some by name and value only. The page chooses them. */
#define OTHERS "| Others |"

/* Whether the text has the name in backticks before any of the characters in `stop`. */
static bool has_name(const char *text, const char *stop, const char *name)
{
	char quoted[NAME_SIZE + 2];

	snprintf(quoted, sizeof(quoted), "`%s`", name);
	return memmem(text, strcspn(text, stop), quoted, strlen(quoted)) != NULL;
}

/* The newline before the old row that has the name in its first cell, or NULL. */
static const char *old_row(const struct reference_table *t, const char *name)
{
	for (const char *row = t->old_rows; (row = strstr(row, "\n|")); row++)
		if (has_name(row + 2, "|\n", name))
			return row;
	return NULL;
}

/* Ends a row with the last cell of the old row for that name. */
static void meaning(struct reference_table *t, const char *name)
{
	const char *row = old_row(t, name), *cell = NULL, *end = NULL;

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

	if (strcmp(f->table, t->arguments) != 0)
		return;
	fprintf(t->out, "| `%s` | %s", f->name, f->type);
	if (*f->limits)
		fprintf(t->out, " (%s)", f->limits);
	fprintf(t->out, " | %s", f->default_text);
	if (f->help && !old_row(t, f->name))
		fprintf(t->out, " | %c%s. |\n", toupper(*f->help), f->help + 1);
	else
		meaning(t, f->name);
}

static void topology(struct reference_table *t)
{
	topology_each_field(topology_row, t);
}

static const char *without_vendor(const char *name)
{
	const size_t n = strlen("Cisco ");

	return strncmp(name, "Cisco ", n) == 0 ? name + n : name;
}

static void models(struct reference_table *t)
{
	static const char *const protocols[] = { "none", "SCCP", "SIP", "SCCP, SIP" };
	const struct phone_model *m;

	for (size_t i = 0; (m = phone_model_at(i)); i++) {
		fprintf(t->out, "| `%s`", without_vendor(m->name));
		if (m->alias)
			fprintf(t->out, " or `%s`", without_vendor(m->alias));
		fprintf(t->out, " (%d) | %s%s | %s | %d", m->number, protocols[m->protocols],
			m->enbloc ? " en bloc" : "",
			protocols[m->cti_over_sip ? m->protocols : m->protocols & PHONE_SCCP],
			m->lines);
		if (m->max_lines > m->lines)
			fprintf(t->out, " (%d)", m->max_lines);
		fputs(" |\n", t->out);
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
		fprintf(t->out, "| `%s` | %s | %s%s | %s. |\n", d->name, value, range,
			d->scaled ? ", scaled" : "", d->help);
	}
}

static void parameter_sources(struct reference_table *t)
{
	size_t n;
	const struct param_source *rows = param_sources(&n);

	for (size_t i = 0; i < n; i++)
		fprintf(t->out, "| `%s` | %s | %s |\n", param_def(rows[i].id)->name,
			rows[i].documented ? "documented" : "assumed", rows[i].source);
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

static bool is_selected(const struct reference_table *t, uint16_t signal)
{
	return matches(t->arguments, signal_def(signal)->name) && matcher_is_received(signal) &&
	       !matcher_is_internal(signal);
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
		if (!matcher_is_received(s) || !matcher_is_internal(s))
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

/* The members of a structure are listed at its first use in the table. */
static void field_rows(struct reference_table *t, const ProtobufCFieldDescriptor *f,
		       struct seen *seen)
{
	const ProtobufCMessageDescriptor *inner = f->descriptor;
	char path[NAME_SIZE];

	field_row(t, f, f->name);
	if (f->type != PROTOBUF_C_TYPE_MESSAGE || !first_time(seen, inner->name))
		return;
	for (unsigned i = 0; i < inner->n_fields; i++) {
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
				field_rows(t, &m->fields[i], &seen);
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

static bool is_other(const struct reference_table *t, const char *name)
{
	const char *row = strstr(t->old_rows, OTHERS);

	return row && has_name(row, "\n", name);
}

static void cause_rows(struct reference_table *t, enum cause_set set)
{
	const char *name;
	int value, n = 0;

	for (size_t i = 0; (name = cause_at(set, i, &value)); i++)
		if (!is_other(t, name))
			value_row(t, name, value);
	for (size_t i = 0; (name = cause_at(set, i, &value)); i++)
		if (is_other(t, name))
			fprintf(t->out, "%s `%s` (%d)", n++ ? "," : OTHERS "  |", name, value);
	if (n)
		fputs(" |\n", t->out);
}

static void causes(struct reference_table *t)
{
	static const char *const sets[CAUSE_SETS] = { "CALL", "UNREG", "REGFAIL", "INIT" };

	for (enum cause_set set = 0; set < CAUSE_SETS; set++)
		if (!strcmp(sets[set], t->arguments))
			cause_rows(t, set);
}

static void errors(struct reference_table *t)
{
	uint32_t code;
	int n = 0;

	for (size_t i = 0; cti_error_at(i, &code) == 0; i++)
		if (!is_other(t, cti_error_name(code)))
			fprintf(t->out, "| `%s` | 0x%08X (%d) | %s |\n", cti_error_name(code), code,
				(int32_t)code, cti_error_text(code));
	for (size_t i = 0; cti_error_at(i, &code) == 0; i++)
		if (is_other(t, cti_error_name(code)))
			fprintf(t->out, "%s `%s` (0x%08X)", n++ ? "," : OTHERS "  |",
				cti_error_name(code), code);
	if (n)
		fputs(" |\n", t->out);
}

/* ---- removing repetition ---- */

struct row {
	const char *name; /* the first cell; NULL once an earlier row has taken it */
	const char *rest; /* from the bar after that cell */
};

/* Writes the rest of an event's row. A long list of fields refers to the first row that has it. */
static void write_event_rest(FILE *out, const struct row *rows, const struct row *row)
{
	const size_t length = 1 + strcspn(row->rest + 1, "|");
	int fields_n = 1;

	for (size_t i = 0; i < length; i++)
		fields_n += row->rest[i] == ',';
	for (const struct row *r = rows; fields_n > 3 && r < row; r++) {
		if (r->name && strncmp(r->rest, row->rest, length + 1) == 0) {
			fprintf(out, " | as %s %s\n", r->name, row->rest + length);
			return;
		}
	}
	fprintf(out, " %s\n", row->rest);
}

/* Writes a table's rows. Those that differ only in their first cell become one. */
static void write_merged(const struct reference_table *t,
			 void (*generate)(struct reference_table *t))
{
	struct reference_table plain = *t;
	struct row *rows = NULL;
	char *text = NULL, *save;
	size_t size, n = 0;

	plain.out = checked_memstream(&text, &size);
	generate(&plain);
	fclose(plain.out);
	for (char *line = strtok_r(text, "\n", &save); line; line = strtok_r(NULL, "\n", &save)) {
		char *bar = strchrnul(line + 1, '|');

		bar[-1] = '\0';
		rows = checked_realloc(rows, (n + 1) * sizeof(*rows));
		rows[n++] = (struct row){ line + strlen("| "), bar };
	}
	for (size_t i = 0; i < n; i++) {
		if (!rows[i].name)
			continue;
		fprintf(t->out, "| %s", rows[i].name);
		for (size_t j = i + 1; j < n; j++) {
			if (rows[j].name && !strcmp(rows[j].rest, rows[i].rest)) {
				fprintf(t->out, ", %s", rows[j].name);
				rows[j].name = NULL;
			}
		}
		if (generate == events)
			write_event_rest(t->out, rows, &rows[i]);
		else
			fprintf(t->out, " %s\n", rows[i].rest);
	}
	free(rows);
	free(text);
}

void reference_table(struct reference_table *t, const char *name)
{
	static const struct {
		const char *name, *heading;
		void (*rows)(struct reference_table *t);
	} tables[] = {
		{ "topology", "Field | Type (limits) | Default | Meaning", topology },
		{ "models", "Models (typemodel) | Protocols | CTI over | Lines", models },
		{ "user_groups", "User group | Meaning", user_groups },
		{ "shipped", "Topology | Meaning", shipped },
		{ "parameters", "Parameter | Default | Range | Effect", parameters },
		{ "parameter-sources", "Parameter | Basis | Source", parameter_sources },
		{ "events", "Event | Fields | Meaning", events },
		{ "internal", "Signal | Fields", internal },
		{ "fields", "Field | Type | Meaning", fields },
		{ "alarms", "Alarm | Severity | Parameters | Meaning", alarms },
		{ "alarm_parameters", "Parameter | Meaning", alarm_parameters },
		{ "enumeration", "Name | Value | Meaning", enumeration },
		{ "causes", "Name | Value | Meaning", causes },
		{ "errors", "Name | Value | Message", errors },
	};

	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		if (strcmp(tables[i].name, name) != 0)
			continue;
		fprintf(t->out, "| %s |\n|", tables[i].heading);
		for (const char *c = tables[i].heading; c; c = strchr(c + 1, '|'))
			fputs("---|", t->out);
		fputc('\n', t->out);
		write_merged(t, tables[i].rows);
		return;
	}
	fputs("| " REFERENCE_MISSING " |\n", t->out);
}
