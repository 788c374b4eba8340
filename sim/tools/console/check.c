#include "sim/tools/console/check.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/log/alarm.h"
#include "sim/base/lua_text.h"

#define TENTH_NS     100000000LL
#define QUIET_MAX_NS (50 * TENTH_NS)
#define DISRUPTS     (FAULT_STOPS | FAULT_DIVIDES | FAULT_DELAYS | FAULT_DISCONNECTS)

/* The alarms that a fault or repair can cause, from the least to the most telling. */
static const struct sign {
	enum alarm_id alarm;
	const char *parameter; /* that the check names besides the node, or NULL */
	enum sim_fault_role role;
	unsigned properties; /* the fault has one of these; 0 = its target is a CallManager */
} signs[] = {
	{ ALARM_DeviceUnregistered, "DeviceName", FAULT_BEGINS, DISRUPTS },
	{ ALARM_CtiProviderClosed, "LoginUserId", FAULT_BEGINS, DISRUPTS },
	{ ALARM_SDLLinkOOS, "RemoteNodeID", FAULT_BEGINS, DISRUPTS },
	{ ALARM_SDLLinkISV, "RemoteNodeID", FAULT_ENDS, DISRUPTS },
	{ ALARM_CodeYellowEntry, NULL, FAULT_BEGINS, 0 },
	{ ALARM_CodeYellowExit, NULL, FAULT_ENDS, 0 },
};
#define MOVED (sizeof(signs) / sizeof(signs[0]) + 1)

/* A repair has the properties of the faults that it ends. */
static bool can_cause(enum sim_fault_kind kind, const struct sign *sign)
{
	const struct sim_fault_def *def = sim_fault_def(kind);
	unsigned properties = def->properties;

	for (enum sim_fault_kind other = FAULT_NONE; other < FAULT_KINDS; other++)
		if (sim_fault_def(other)->end == kind)
			properties |= sim_fault_def(other)->properties;
	return def->role == sign->role && (sign->properties ? properties & sign->properties
							    : def->target == FAULT_ON_CALLMANAGER);
}

/* The rank of the check that the alarm gives; 0 = none. */
static unsigned rank_of(const struct alarm_line *alarm, enum sim_fault_kind kind)
{
	const struct sim_fault_def *def = sim_fault_def(kind);
	const char *device = alarm_value(alarm, "DeviceName");

	/* After a fault that ends by itself, the phone may be back before a check can see it. */
	if (alarm->id == ALARM_DeviceRegistered && device && !strncmp(device, "SEP", 3))
		return def->role != FAULT_BEGINS || def->end ? MOVED : 0;
	for (unsigned i = 0; i < MOVED - 1; i++)
		if (signs[i].alarm == alarm->id && can_cause(kind, &signs[i]) &&
		    (!signs[i].parameter || alarm_value(alarm, signs[i].parameter)))
			return i + 1;
	return 0;
}

void check_alarm(struct check *check, enum sim_fault_kind kind, int64_t ns, const char *text,
		 size_t len)
{
	char line[ALARM_LINE_MAX];
	struct alarm_line alarm;
	const char *node, *parameter;
	unsigned rank;
	size_t size;
	FILE *f;

	snprintf(line, sizeof(line), "%.*s", (int)len, text);
	if (alarm_parse(&alarm, line) < 0 || !(node = alarm_value(&alarm, "NodeID")))
		return;
	if (alarm.id == ALARM_DeviceUnregistered && !check->disturbed_ns)
		check->disturbed_ns = ns;
	rank = rank_of(&alarm, kind);
	if (rank <= check->rank)
		return;
	free(check->line);
	*check = (struct check){ NULL, rank, ns, check->disturbed_ns, rank != MOVED };
	f = checked_memstream(&check->line, &size);
	if (rank == MOVED) {
		sim_lua_print(f, "c:phone(\"$\"):wait_for_node(\"$\"",
			      alarm_value(&alarm, "DeviceName"), node);
	} else {
		sim_lua_print(f, "expect(c, \"$\", { NodeID = \"$\"", alarm.name, node);
		if ((parameter = signs[rank - 1].parameter))
			sim_lua_print(f, ", $ = \"$\"", parameter, alarm_value(&alarm, parameter));
		fputs(" }", f);
	}
	/* No deadline: in another run, the fault falls elsewhere between two keepalives or polls. */
	fputc(')', f);
	fclose(f);
}

void check_clear(struct check *check)
{
	free(check->line);
	*check = (struct check){ 0 };
}

int64_t check_print_quiet(FILE *f, const struct check *check, int64_t ns)
{
	long long tenths;

	if (check->disturbed_ns && check->disturbed_ns < ns)
		ns = check->disturbed_ns;
	/* Only half of the time, because another run may detect the fault sooner. */
	tenths = (ns / 2 < QUIET_MAX_NS ? ns / 2 : QUIET_MAX_NS) / TENTH_NS;
	if (tenths <= 0)
		return 0;
	fprintf(f, "never(c, \"DeviceUnregistered\", within \"%lld.%llds\")\n", tenths / 10,
		tenths % 10);
	return tenths * TENTH_NS;
}
