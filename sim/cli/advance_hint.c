#include "sim/cli/advance_hint.h"

#include <stdio.h>

#include "sim/host/fault/fault.h"

/* Such a fault closes no connection, so only timers reveal its beginning and its end. */
static bool begins_or_ends_silence(enum sim_fault_kind kind)
{
	for (enum sim_fault_kind fault = FAULT_NONE + 1; fault < FAULT_KINDS; fault++) {
		const struct sim_fault_def *def = sim_fault_def(fault);

		if ((def->properties & FAULT_DIVIDES) && (kind == fault || kind == def->end))
			return true;
	}
	return false;
}

static bool boots_phones(const struct sim_command *reset)
{
	return !sim_command_value(reset, "restart") && !sim_command_value(reset, "trunk");
}

static bool has_late_effects(const struct sim_command *command)
{
	if (sim_verb_awaits_ready(command->verb))
		return sim_command_value(command, "no-wait");
	if (command->verb->run == sim_do_reset)
		return boots_phones(command);
	return begins_or_ends_silence(sim_verb_fault(command->verb));
}

void sim_advance_hint_print(const struct sim_command *command)
{
	if (!has_late_effects(command))
		return;
	fflush(stdout);
	/* By default, phones and applications notice every outage within this time. */
	fputs("note: the effects can take minutes; 'rehome advance 3m' skips ahead\n", stderr);
}
