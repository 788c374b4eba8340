/*
 * loss.h - what fails an audit: devices without service, and emergency calls that fail.
 *
 * Unlike a column of the survival table, this covers every device, line and emergency number.
 */
#ifndef SIM_AUDIT_LOSS_H
#define SIM_AUDIT_LOSS_H

#include "sim/tools/audit/audit.h"
#include "sim/tools/audit/output/score.h"

struct audit_judge;

/* Adds the array `losses` to the result. baseline may be NULL. The judge lives as long as the audit. */
struct audit_judge *audit_judge_new(struct audit *a, json_t *result, const json_t *baseline);
/* Appends the state's losses to that array. The healthy cluster must come first. Unless the trial has
 * an emergency_lost, *emergency is NULL; otherwise it is a lost cell for the survival table. */
struct audit_trial audit_judge_state(struct audit_judge *j, const struct audit_failure *f,
				     json_t **emergency);

/* ---- survival.c ---------------------------------------------------------------------- */

/* Adds `survival` and `losses` to a result whose findings are final, and fills in *score and a->rows.
 * With a directory, it also writes the tests of the rows there. baseline may be NULL. */
int audit_add_survival(struct audit *a, json_t *result, const json_t *baseline,
		       struct audit_score *score, const char *directory, struct sim_error *err);

#endif
