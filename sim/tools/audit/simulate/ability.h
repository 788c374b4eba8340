/*
 * ability.h - the columns of the survival table, and the test calls that try them.
 *
 * The abilities and their sample numbers are those of the scoreboard (sim/verb/scoreboard.h), so a
 * phone calls from its first line. Emergency calls are among the dials, and are not made twice.
 */
#ifndef SIM_AUDIT_ABILITY_H
#define SIM_AUDIT_ABILITY_H

#include "sim/tools/audit/simulate/service.h"

struct audit_ability {
	enum audit_ability_kind { AUDIT_INSIDE, AUDIT_OUT, AUDIT_EMERGENCY, AUDIT_APP } kind;
	const char *key;
	const struct audit_app *app;
	const char **samples; /* by caller, except for AUDIT_INSIDE */
};

/* From best to worst. */
enum audit_fate {
	AUDIT_ABLE,
	AUDIT_VIA,
	AUDIT_ONLY_SRST,
	AUDIT_LOCAL,
	AUDIT_FORWARDED,
	AUDIT_GUESSED, /* see guess.h */
	AUDIT_UNTRIED,
	AUDIT_CALL_FAILS,
	AUDIT_SRST_FAILS,
	AUDIT_UNREGISTERED,
};

/* One phone tries one ability after one failure. audit_try fills in the members from `fate` on. */
struct audit_attempt {
	const struct audit_failure *failure;
	const struct audit_ability *ability;
	const struct audit_caller *caller;
	size_t phone;
	enum audit_fate fate;
	const struct audit_call *call, *healthy;
	const char *text; /* if audit_call_text does not describe it, as in SRST */
};

/* Fills in plan->abilities, plan->table and the death of each application. Call it after audit_list_callers. */
void audit_list_abilities(struct audit *a);
/* What the caller dials after the failure; NULL if there is nobody to call. */
const char *audit_sample(const struct audit *a, const struct audit_failure *f,
			 const struct audit_caller *c, const struct audit_ability *ability);
void audit_try(struct audit *a, struct audit_attempt *t);
/* scenario.c: a test that the attempt succeeds, as a JSON string; null if no scenario can repeat it. */
json_t *audit_scenario_attempt(struct audit *a, const struct audit_attempt *t, const json_t *cell);

#endif
