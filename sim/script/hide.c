#include "sim/script/hide.h"

#include <stdlib.h>

#include "sim/base/secret.h"
#include "sim/script/script.h"

#define HIDE(array) sim_secret_hide_in(array, sizeof(array), SIM_TEXT_PROSE)

static void hide_owned(char **text)
{
	char *hidden = sim_secret_hide(*text, SIM_TEXT_PROSE);

	free(*text);
	*text = hidden;
}

void run_hide_secrets(struct sim_run *run)
{
	HIDE(run->err.text);
	for (size_t i = 0; i < run->judged_n; i++) {
		HIDE(run->judged[i].text);
		HIDE(run->judged[i].seen);
	}
	for (size_t i = 0; i < run->refusals_n; i++) {
		HIDE(run->refusals[i].action);
		HIDE(run->refusals[i].message);
	}
	for (size_t i = 0; i < run->warnings_n; i++)
		HIDE(run->warnings[i].message);
	for (size_t i = 0; i < run->said_n; i++)
		hide_owned(&run->said[i].text);
	for (size_t i = 0; i < run->times_n; i++)
		hide_owned(&run->times[i].text);
	for (size_t i = 0; i < run->steps_n; i++) {
		hide_owned(&run->steps[i].title);
		hide_owned(&run->steps[i].text);
	}
}
