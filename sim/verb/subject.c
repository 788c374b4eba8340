/* What verbs can be about. */
#include <string.h>

#include "sim/apps/framework/kind.h"
#include "sim/verb/verb.h"

static const struct sim_subject_def subjects[SIM_SUBJECTS] = {
	[SIM_ON_CLUSTER] = { "cluster", "The cluster", NULL, NULL },
	[SIM_ON_PHONE] = { "phone", "A phone", "c:phone(NAME)", NULL },
	[SIM_ON_APP] = { "app", "An application", "c:app(NAME, {...})", NULL },
	[SIM_ON_SOFTPHONE] = { "softphone", "A softphone",
			       "c:app(NAME, { kind = \"softphone\", ... })", "softphone" },
	[SIM_ON_WEBDIALER] = { "webdialer", "A WebDialer user", "c:app \"ccm1:webdialer\"",
			       "webdialer" },
	[SIM_ON_ATTENDANT] = { "attendant", "An attendant console",
			       "c:app(NAME, { kind = \"attendant\", ... })", "attendant" },
};

const struct sim_subject_def *sim_subject_def(enum sim_subject subject)
{
	return &subjects[subject];
}

enum sim_subject sim_subject_named(const char *word)
{
	int s = SIM_SUBJECTS - 1;

	while (s > SIM_ON_CLUSTER && strcmp(subjects[s].word, word) != 0)
		s--;
	return (enum sim_subject)s;
}

enum sim_subject sim_subject_of_kind(const char *kind)
{
	int s = SIM_ON_APP;

	if (!sim_app_kind(kind))
		return SIM_ON_APP;
	while (s < SIM_SUBJECTS && (!subjects[s].kind || strcmp(subjects[s].kind, kind) != 0))
		s++;
	return (enum sim_subject)s;
}
