#include "sim/tools/audit/output/score.h"

#include <stdlib.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"

const struct audit_trial *audit_trial_at(const struct audit_score *score, size_t i)
{
	if (!i)
		return &score->healthy;
	if (i <= score->failures_n)
		return &score->failures[i - 1];
	return &score->steps[i - 1 - score->failures_n];
}

enum audit_standing audit_standing(const struct audit_score *score, const struct audit_trial *t)
{
	if (audit_trial_has_loss(t) || audit_trial_has_loss(&score->healthy))
		return AUDIT_NOT_SURVIVED;
	if (!t->has_effect)
		return AUDIT_NO_EFFECT;
	return t->doubt ? AUDIT_UNCERTAIN : AUDIT_SURVIVED;
}

size_t audit_score_count(const struct audit_score *score, enum audit_standing standing)
{
	size_t n = 0;

	for (size_t i = 0; i < score->failures_n; i++)
		n += audit_standing(score, &score->failures[i]) == standing;
	return n;
}

bool audit_trial_fails(const struct audit_score *score, const struct audit_trial *t)
{
	if (score->has_baseline)
		return t->new_loss != nullptr;
	return audit_standing(score, t) == AUDIT_NOT_SURVIVED;
}

bool audit_score_fails(const struct audit_score *score)
{
	AUDIT_EACH_TRIAL (t, score)
		if (audit_trial_fails(score, t))
			return true;
	return false;
}

const char *audit_score_doubt(const struct audit_score *score)
{
	if (score->doubt || audit_score_count(score, AUDIT_SURVIVED))
		return score->doubt;
	for (size_t i = 0; i < score->failures_n; i++)
		if (audit_standing(score, &score->failures[i]) == AUDIT_UNCERTAIN)
			return score->failures[i].doubt;
	return nullptr;
}

static json_t *cell(const char *result, const char *word, const char *title, const char *text)
{
	return json_pack("{s:s, s:s, s:s, s:o}", "result", result, "word", word, "title", title,
			 "text", sim_json_text(text));
}

json_t *audit_trial_cell(const struct audit_score *score, const struct audit_trial *t)
{
	const struct audit_trial *cause = audit_trial_has_loss(t) ? t : &score->healthy;

	switch (audit_standing(score, t)) {
	case AUDIT_NOT_SURVIVED:
		return cell("lost", cause->service_lost ? "No service" : "Emergency",
			    "Not survived", cause->loss);
	case AUDIT_UNCERTAIN:
		return cell("not_checked", "?", "Not checked", t->doubt);
	case AUDIT_NO_EFFECT:
		return cell("no_effect", "No effect", "Not counted",
			    "This failure moves no device and changes no call.");
	case AUDIT_SURVIVED:
		break;
	}
	return cell("ok", "", "Survived",
		    "Every device has service, and no emergency call is known to fail.");
}

static size_t count_other_losses(const struct audit_score *score)
{
	size_t n = 0;

	for (size_t i = 0; i < score->failures_n; i++)
		n += score->failures[i].other_calls_lost &&
		     audit_standing(score, &score->failures[i]) == AUDIT_SURVIVED;
	return n;
}

static void set_count(json_t *table, const char *key, size_t n)
{
	json_object_set_new(table, key, json_integer((json_int_t)n));
}

void audit_describe_score(const struct audit_score *score, json_t *table)
{
	const size_t survived = audit_score_count(score, AUDIT_SURVIVED);
	const size_t failed = audit_score_count(score, AUDIT_NOT_SURVIVED);
	const size_t uncertain = audit_score_count(score, AUDIT_UNCERTAIN);
	const size_t counted = survived + failed + uncertain, others = count_other_losses(score);
	size_t size;
	char *title;
	FILE *out = checked_memstream(&title, &size);

	fprintf(out, "Survives %zu of %zu single failure%s", survived, counted,
		counted == 1 ? "" : "s");
	if (others)
		fprintf(out, ", %zu with other calls lost", others);
	if (uncertain)
		fprintf(out, "; %zu not checked", uncertain);
	fclose(out);
	json_object_set_new(table, "title", json_string(title));
	set_count(table, "counted", counted);
	set_count(table, "survived", survived);
	set_count(table, "failed", failed);
	set_count(table, "not_checked", uncertain);
	set_count(table, "other_calls_lost", others);
	free(title);
}
