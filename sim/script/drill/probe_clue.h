/*
 * probe_clue.h - the events that can explain a failure. A failed row has the finding "suspects", an
 * array with an object or null for each. A passed row has "tolerated", a bit for each that occurred.
 * That clears a suspect of other rows, unless their finding "certain" has its bit.
 */
#ifndef SIM_SCRIPT_PROBE_PROBE_CLUE_H
#define SIM_SCRIPT_PROBE_PROBE_CLUE_H

enum probe_clue {
	PROBE_CLUE_PROVIDER_OUT,
	PROBE_CLUE_LINE_OUT,
	PROBE_CLUE_PROVIDER_IN,
	PROBE_CLUE_LINE_IN,
	PROBE_CLUE_REFUSAL,
	PROBE_CLUE_SNAPSHOT,
	PROBE_CLUE_UNOBSERVED,
	PROBE_CLUE_CALL_LOST,
	PROBE_CLUES
};

#define PROBE_CLUE(name) (1U << PROBE_CLUE_##name)

#endif
