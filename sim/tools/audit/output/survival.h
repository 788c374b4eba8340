/* survival.h - the survival table: single failures by abilities. See docs/reference/audit.md. */
#ifndef SIM_AUDIT_SURVIVAL_H
#define SIM_AUDIT_SURVIVAL_H

#include "sim/tools/audit/simulate/ability.h"

/* The phone that stands for a cell. */
struct audit_example {
	const struct audit_failure *failure;
	const struct audit_ability *ability;
	const struct audit_caller *caller;
	const struct audit_device *phone;
	struct audit_attempt attempt;
};

/* One failure, with a cell and an example for each ability. */
struct audit_trial {
	const struct audit_failure *failure;
	json_t *cells;
	struct audit_example *examples;
};

static inline const struct audit_site *audit_failure_site(const struct audit_failure *f)
{
	return f->wan ? f->wan : f->app ? f->app->site : f->host_site;
}

/* survival.c: adds `survival` to a result whose findings are final, and fills in audit.rows. With a
 * directory, it also writes the tests of the rows there. */
int audit_add_survival(struct audit *a, json_t *result, const char *directory,
		       struct sim_error *err);
/* survival_cell.c: fills in the trials. The first is the healthy cluster. */
void audit_judge_cells(struct audit *a, const json_t *result, struct audit_trial *trials, size_t n);
/* scenario.c: a test of the example's call after the fault, as a JSON string; or null. */
json_t *audit_scenario_cell(struct audit *a, const struct audit_example *e, const json_t *cell,
			    const json_t *fault);

#endif
