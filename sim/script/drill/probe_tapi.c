/* What the cause of a failure means for an application that uses tapi32.dll. */
#include "sim/script/drill/probe.h"

#include <string.h>

#include "sim/host/host_private.h"

#define NEW_HANDLES                                                                                \
	"In TAPI, a call that survives a CTIManager failure becomes idle, and then appears "       \
	"with a new handle in its current state, which need not be OFFERING."

static const struct {
	const char *code, *text;
} meanings[] = {
	{ "no-backup", "In tapi32.ini, that is BackupCTIManager." },
	{ "shut-down", "In TAPI, the last lineShutdown closes the provider." },
	{ "not-reopened", "In TAPI, keep a line open after LINEDEVSTATE_OUTOFSERVICE, and open it "
			  "again after LINE_CLOSE." },
	{ "released-call", "In TAPI, do not call lineClose or lineShutdown during an outage." },
	{ "ignored-snapshot", NEW_HANDLES },
	{ "dropped-call", NEW_HANDLES },
};

void probe_explain_tapi(const struct probe *p, const char *code, char *cause, size_t size)
{
	const struct probe_view *v = &p->view;
	const struct sim_app *app = sim_host_app_of(v->host, v->program);
	const bool wine = app->wine.used || (v->program->pid > 0 && sim_wine_runs(v->program->pid));
	char advice[SIM_WINE_ADVICE_SIZE];
	const char *text = NULL;

	if (wine && !*v->user)
		text = *v->host->relay.url ? sim_wine_advice(&app->wine, advice)
					   : "It runs under Wine, where tapi32.dll needs --relay.";
	for (size_t i = 0; i < sizeof(meanings) / sizeof(meanings[0]); i++)
		if (v->tapi && (wine || app->remote) && !strcmp(code, meanings[i].code))
			text = meanings[i].text;
	if (text)
		snprintf(cause + strlen(cause), size - strlen(cause), " %s", text);
}
