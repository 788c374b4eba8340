#include "sim/host/fault/fault.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "common/msg/address.h"
#include "sim/host/fault/server.h"
#include "sim/host/host_private.h"

/* The value formats come from the table, and a test writes and reads each of them. */
#pragma GCC diagnostic ignored "-Wformat-nonliteral"

/* Activation is logged as a setting. */
#define SERVICE_FORMAT "set service/%s/%s %s"
#define SERVICE_PREFIX "set service/"

static const struct sim_fault_def rows[FAULT_KINDS] = {
	[FAULT_NONE] = { .name = "", .wording = "", .command = "" },
#define ROW(id, text, part, on, words, ...)                                                        \
	[FAULT_##id] = {                                                                           \
		.name = text, .role = part, .target = FAULT_ON_##on, .wording = words, __VA_ARGS__ \
	},
#define FAULT(id, text, on, until, bits, words, ...)                                               \
	ROW(id, text, FAULT_BEGINS, on, words, .end = FAULT_##until, .properties = bits,           \
	    __VA_ARGS__)
#define REPAIR(id, text, on, words, ...) ROW(id, text, FAULT_ENDS, on, words, __VA_ARGS__)
#define NOTE(id, text, on, ...)		 ROW(id, text, FAULT_INFORMS, on, __VA_ARGS__, .command = "")
#include "sim/host/fault/fault.def"
};

const struct sim_fault_def *sim_fault_def(enum sim_fault_kind kind)
{
	return &rows[kind];
}

const char *sim_fault_command(enum sim_fault_kind kind)
{
	return rows[kind].command ? rows[kind].command : rows[kind].name;
}

enum sim_fault_kind sim_fault_of_command(const char *command)
{
	for (enum sim_fault_kind kind = FAULT_NONE; kind < FAULT_KINDS; kind++)
		if (!strcmp(sim_fault_command(kind), command))
			return kind;
	return FAULT_NONE;
}

/* ---- writing ---- */

void sim_fault_values(const struct sim_fault *f, char *text, size_t size)
{
	*text = '\0';
	if (rows[f->kind].values)
		snprintf(text, size, rows[f->kind].values, f->values[0], f->values[1],
			 f->values[2]);
}

void sim_fault_write(struct sim_host *host, const struct sim_fault *given)
{
	const struct sim_fault *f =
		&(struct sim_fault){ .kind = given->kind,
				     .a = given->a ? given->a : "",
				     .b = given->b ? given->b : "",
				     .values = { given->values[0], given->values[1],
						 given->values[2] } };
	const struct sim_fault_def *row = &rows[f->kind];
	const struct sdl_pid harness = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS };
	struct sdl_record_entry entry = { .kind = SDL_REC_FAULT,
					  .node = harness.node,
					  .app = harness.app,
					  .from = harness,
					  .time_ns = sim_host_now(host),
					  .seq = ++host->fault_seq,
					  .tag.seq = host->command };
	char text[SIM_NOTE_SIZE], values[100];

	host->faults_logged[f->kind] = true;
	sim_fault_values(f, values, sizeof(values));
	if (row->target == FAULT_ON_SERVICE)
		snprintf(text, sizeof(text), SERVICE_FORMAT, f->a, f->b,
			 row->role == FAULT_ENDS ? "on" : "off");
	else
		snprintf(text, sizeof(text), "%s%s%s%s%s%s%s", row->name, given->a ? " " : "", f->a,
			 given->b ? " " : "", f->b, *values ? " " : "", values);
	if (host->logs_n && host->logs[0].record)
		sdl_record_append(host->logs[0].record, &entry, text, strlen(text));
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++)
		if (sim_fault_names(f, p->name) == 1)
			p->fault = (uint8_t)sim_fault_after(p->fault, f);
}

void sim_host_note(struct sim_host *host, enum sim_fault_kind kind, const char *format, ...)
{
	char text[SIM_NOTE_SIZE];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	sim_fault_log(host, kind, .a = text);
}

/* ---- reading ---- */

/* Takes what precedes the separator, or all of the rest. */
static const char *take(char **rest, const char *separator)
{
	return *rest ? strsep(rest, separator) : "";
}

void sim_fault_parse(struct sim_fault *f, const void *line, size_t len)
{
	const struct sim_fault_def *row;
	char *rest = f->text;
	const char *name;

	*f = (struct sim_fault){ .a = "", .b = "" };
	memcpy(f->text, line, len < sizeof(f->text) ? len : sizeof(f->text) - 1);
	if (!strncmp(rest, SERVICE_PREFIX, strlen(SERVICE_PREFIX))) {
		rest += strlen(SERVICE_PREFIX);
		f->a = take(&rest, "/");
		f->b = take(&rest, " ");
		f->kind = strcmp(take(&rest, ""), "on") != 0 ? FAULT_DEACTIVATE : FAULT_ACTIVATE;
		return;
	}
	name = take(&rest, " ");
	for (enum sim_fault_kind kind = FAULT_NONE; kind < FAULT_KINDS && !f->kind; kind++)
		if (!strcmp(rows[kind].name, name))
			f->kind = kind;
	row = &rows[f->kind];
	if (row->target == FAULT_ON_PAIR || row->target == FAULT_ON_USER) {
		f->a = take(&rest, " ");
		f->b = take(&rest, row->values ? " " : "");
	} else if (row->target < FAULT_ON_DATABASE) {
		f->a = take(&rest, row->values ? " " : "");
	}
	if (rest && row->values)
		sscanf(rest, row->values, &f->values[0], &f->values[1], &f->values[2]);
}

enum sim_fault_role sim_fault_role(const struct sim_fault *f)
{
	const bool zero = !f->values[0] && !f->values[1] && !f->values[2];

	return f->kind && rows[f->kind].end == f->kind && zero ? FAULT_ENDS : rows[f->kind].role;
}

bool sim_fault_has(const struct sim_fault *f, unsigned properties)
{
	return (rows[f->kind].properties & properties) && sim_fault_role(f) == FAULT_BEGINS;
}

bool sim_fault_affects(const struct sim_fault *f, unsigned properties)
{
	for (const struct sim_fault_def *row = rows; f->kind && row < rows + FAULT_KINDS; row++)
		if (row->end == f->kind && (row->properties & properties))
			return true;
	return rows[f->kind].properties & properties;
}

/* The rest of a program's name after the target, or NULL if the target is not it or its node. */
static const char *after(const char *program, const char *target)
{
	const size_t n = strlen(target);

	return n && !strncmp(program, target, n) && (!program[n] || program[n] == ':') ? program + n
										       : NULL;
}

bool sim_fault_is_on_server(const struct sim_fault *f)
{
	return rows[f->kind].target == FAULT_ON_PROGRAM && !strchr(f->a, ':') &&
	       strcmp(f->a, "phones") != 0;
}

int sim_fault_names(const struct sim_fault *f, const char *program)
{
	const char *rest = after(program, f->a);

	switch (rows[f->kind].target) {
	case FAULT_ON_PROGRAM:
		return rest && !sim_fault_is_on_server(f);
	case FAULT_ON_CALLMANAGER:
	case FAULT_ON_NODE:
		return rest != NULL;
	case FAULT_ON_SERVICE:
		return rest && *rest && !strcmp(rest + 1, f->b);
	case FAULT_ON_PAIR:
		if (rest)
			return 1;
		return after(program, f->b) ? 2 : 0;
	default:
		return 0;
	}
}

enum sim_fault_kind sim_fault_after(enum sim_fault_kind stopped_by, const struct sim_fault *f)
{
	/* These go on to kill or shut down their programs, and remain the reason. */
	const bool deeper =
		stopped_by == FAULT_POWER_OFF || rows[stopped_by].properties & FAULT_CONFIGURES;

	if (f->kind == FAULT_START || (f->kind && f->kind == rows[stopped_by].end))
		return FAULT_NONE;
	return sim_fault_has(f, deeper ? FAULT_CONFIGURES : FAULT_STOPS) ? f->kind : stopped_by;
}
