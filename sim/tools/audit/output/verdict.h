/* verdict.h - --baseline, --fail-on and --junit. They work on the JSON of audit_result. */
#ifndef SIM_AUDIT_VERDICT_H
#define SIM_AUDIT_VERDICT_H

#include "sim/base/error.h"
#include "sim/tools/audit/output/score.h"
#include "sim/tools/audit/output/view.h"

/* 0 for "critical", 1 for "warning", 2 for "note"; otherwise -1. */
int audit_rank(const char *severity);

/* Read the output of `rehome audit --json`, of this or an earlier release. NULL with *err. */
json_t *audit_baseline_read(const char *path, struct sim_error *err);
json_t *audit_baseline_parse(const char *path, const char *text, size_t n, struct sim_error *err);
/* Leaves only the new findings in `findings`, and adds `baseline`. */
void audit_baseline_apply(json_t *result, const json_t *old, const char *path);
/* Gives each new finding whose first case is an old one a list `added` of its new cases. */
void audit_baseline_note_additions(json_t *result, const json_t *old);
/* Call it on the findings that are shown. */
void audit_drop_repeated_additions(const json_t *result);
/* Whether the finding's subject or summary names that object. */
bool audit_finding_mentions(const json_t *finding, const char *name);

/* baseline_loss.c. audit_baseline_parse makes the index that the other two use. */
struct audit_known_loss {
	const char *failure; /* "" for the healthy cluster */
	const char *number;  /* an emergency number; "" if the device has no service */
	const char *device, *site;
};
void audit_baseline_index_losses(json_t *old);
bool audit_baseline_has_loss(const json_t *old, const struct audit_known_loss *loss);
/* Whether the device has been added since. */
bool audit_baseline_lacks_device(const json_t *old, const char *device);

/* changes.c: who loses what in which failure, by site; and the difference of two such results. */
struct audit;
json_t *audit_losses(struct audit *a);
void audit_view_losses(const struct audit_view *v, const json_t *before, const json_t *after);

/* Adds `decisions`, which refer to the findings that are shown. */
void audit_decide(json_t *result);

/* Sets `verdict`, `outcome` and `exit_status`, and completes `summary`. fail_on, which may be NULL,
 * can only make the verdict stricter. */
void audit_conclude(json_t *result, const struct audit_score *score, const char *fail_on);
int audit_write_junit(const json_t *result, const struct audit_score *score, const char *path,
		      int64_t began_ns, struct sim_error *err);

#endif
