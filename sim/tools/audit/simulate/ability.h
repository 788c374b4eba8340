/*
 * ability.h - the columns of the survival table, and the test calls that try them.
 *
 * The abilities and their sample numbers are those of the scoreboard (sim/verb/scoreboard.h), so a
 * phone calls from its first line. Emergency calls are among the dials, and are not made twice.
 */
#ifndef SIM_AUDIT_ABILITY_H
#define SIM_AUDIT_ABILITY_H

#include "sim/tools/audit/simulate/service.h"

enum audit_ability_kind { AUDIT_INSIDE, AUDIT_OUT, AUDIT_EMERGENCY, AUDIT_APPLICATION };

struct audit_ability {
	enum audit_ability_kind kind;
	const char *key;
	json_t *numbers; /* from sim_abilities */
	const struct audit_app *app;
	const char **samples; /* by caller, for AUDIT_OUT and AUDIT_EMERGENCY */
};

/* From best to worst. */
enum audit_fate {
	AUDIT_ABLE,
	AUDIT_ON_HOOK,
	AUDIT_OTHER_NUMBER,
	AUDIT_VIA,
	AUDIT_ONLY_SRST,
	AUDIT_LOCAL,
	AUDIT_FORWARDED,
	AUDIT_UNTRIED,
	AUDIT_CALL_FAILS,
	AUDIT_SRST_FAILS,
	AUDIT_UNREGISTERED,
};

struct audit_attempt {
	enum audit_fate fate;
	const struct audit_call *call;
	const char *text;   /* as from audit_call_text, if no CallManager has the call */
	const char *misled; /* the digits that leave in place of the number, or NULL */
};

/* Fills in plan->abilities and the death of each application. Call it after audit_list_callers. */
void audit_list_abilities(struct audit *a);
/* What the caller dials in that state; NULL if there is nobody to call. */
const char *audit_sample(const struct audit *a, const struct audit_state *s,
			 const struct audit_caller *c, const struct audit_ability *ability);
/* What happens when that phone of the caller tries. */
struct audit_attempt audit_attempt(struct audit *a, const struct audit_failure *f,
				   const struct audit_caller *c,
				   const struct audit_ability *ability, size_t phone);

#endif
