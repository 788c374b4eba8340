/*
 * score.h - the one count of an audit.
 *
 * The headline, the last column of the survival table, the verdict, the exit status, the JSON and
 * the JUnit file all come from a struct audit_score. It does not depend on how its trials were
 * simulated.
 */
#ifndef SIM_AUDIT_SCORE_H
#define SIM_AUDIT_SCORE_H

#include <jansson.h>
#include <stddef.h>

/* What the audit has found in one state of the cluster. */
struct audit_trial {
	const char *name;
	/* These two fail the audit. They exclude what the healthy cluster has lost already. */
	bool service_lost, emergency_lost;
	const char *loss;      /* says who loses what; NULL without those two */
	const char *new_loss;  /* the same for the part that a baseline lacks */
	const char *doubt;     /* why a result is not known, or NULL */
	bool has_effect;       /* it changes something, or may do so if a guess is wrong */
	bool other_calls_lost; /* such as outside calls, or those to an application */
};

struct audit_score {
	struct audit_trial healthy;
	struct audit_trial *failures; /* those of the survival table */
	size_t failures_n;
	struct audit_trial *steps; /* of --maintenance; they count only for the verdict */
	size_t steps_n;
	bool has_baseline;
	const char *doubt; /* why the audit cannot pass, whatever the trials show; or NULL */
};

enum audit_standing {
	AUDIT_NO_EFFECT, /* it is not counted */
	AUDIT_SURVIVED,
	AUDIT_UNCERTAIN,
	AUDIT_NOT_SURVIVED,
};

/* Declares `t` for the healthy cluster, each failure and each step. */
#define AUDIT_EACH_TRIAL(t, score)                                                                 \
	for (size_t t##_at = 0; t##_at <= (score)->failures_n + (score)->steps_n; t##_at++)        \
		for (const struct audit_trial *(t) = audit_trial_at(score, t##_at); (t);           \
		     (t) = nullptr)
const struct audit_trial *audit_trial_at(const struct audit_score *score, size_t i);

static inline bool audit_trial_has_loss(const struct audit_trial *t)
{
	return t->service_lost || t->emergency_lost;
}

/* No failure is survived if the healthy cluster has a loss. */
enum audit_standing audit_standing(const struct audit_score *score, const struct audit_trial *t);
/* The number of failures with that standing. */
size_t audit_score_count(const struct audit_score *score, enum audit_standing standing);
/* Whether the trial fails the audit: it is not survived, and no baseline has accepted that. */
bool audit_trial_fails(const struct audit_score *score, const struct audit_trial *t);
bool audit_score_fails(const struct audit_score *score);
/* Why an audit that does not fail has not passed either, or NULL. */
const char *audit_score_doubt(const struct audit_score *score);

/* The trial's cell in the last column of the survival table. */
json_t *audit_trial_cell(const struct audit_score *score, const struct audit_trial *t);
/* Adds the counts and the `title` to the survival table. */
void audit_describe_score(const struct audit_score *score, json_t *table);

#endif
