/* What the user of any application is told when its CTIManager or a CallManager fails, and when it is over
 * (APP-08). */
#include <stdio.h>
#include <string.h>

#include <utlist.h>

#include "common/base/cti_error.h"
#include "sim/apps/framework/frame.h"

/* Devices of which there are many change together: they are counted when that is over. */
#define TOGETHER_MS 200

/* APP-09. A phone that cannot be controlled for its model is restricted, too (DEV-02). */
static bool not_supported(uint32_t result)
{
	return result == CTIERR_DEVICE_RESTRICTED || result == CTIERR_ILLEGAL_DEVICE_TYPE ||
	       result == CTIERR_DB_ILLEGAL_DEVICE_TYPE ||
	       result == CTIERR_DEVICE_REGISTRATION_FAILED_NOT_SUPPORTED_MEDIATYPE;
}

static void tell_refused(struct sim_app *app, const struct cti_event *e, const char *device)
{
	const char *why = *e->text ? e->text : cti_error_text(e->result);
	struct app_kept *k = sim_app_kept(app, device);

	if (k && k->refused == e->result)
		return;
	if (!strcmp(e->request, "ProviderOpen") && e->result == CTIERR_PROTOCOL_TIMEOUT)
		return; /* nobody has answered, which was told (APP_TIMER_UNHEARD) */
	if (k)
		k->refused = e->result;
	if (!strcmp(e->request, "ProviderOpen"))
		sim_app_show(app->cti, NULL, "user %s is not let in: %s, %s; trying again",
			     app->provider.user, cti_error_name(e->result), why);
	else if (*device && not_supported(e->result))
		sim_app_show(app->cti, NULL, "%s is restricted or not supported. %s", device,
			     app->kind->phones);
	else if (*device)
		sim_app_show(app->cti, NULL, "%s cannot be opened: %s, %s; trying again", device,
			     cti_error_name(e->result), why);
}

static void tell_device(struct sim_app *app, const struct cti_event *e, bool in_service)
{
	struct app_kept *k = sim_app_kept(app, e->device);

	if (!k)
		return;
	k->in_service = in_service;
	k->refused = 0;
	if (k->one_of_many)
		cti_timer_start(app->cti, APP_TIMER_TELL, TOGETHER_MS);
	else if (in_service)
		sim_app_show(app->cti, NULL, "%s is in service at node %u", e->device, e->node);
	else if (e->kind == CTI_DEVICE_CLOSED)
		sim_app_show(app->cti, NULL, "%s was closed: %s; trying again", e->device,
			     cti_error_name(e->result));
	else
		sim_app_show(app->cti, NULL, "%s is out of service: %s", e->device,
			     cti_out_of_service_cause_name(e->cause));
}

void sim_app_tell_many(struct sim_app *app)
{
	unsigned all = 0, in_service = 0;
	bool watched = false;
	struct app_kept *k;

	DL_FOREACH(app->kept, k)
	{
		all += k->one_of_many;
		in_service += k->one_of_many && k->in_service;
		watched = watched || (k->one_of_many && k->media == CTI_WATCH);
	}
	if (watched && !app->served)
		sim_app_show(app->cti, NULL, "nothing is known of the %u phones that are watched",
			     all);
	else
		sim_app_show(app->cti, NULL, "%u of %u %s are in service", in_service, all,
			     watched ? "phones that are watched" : "ports");
}

void sim_app_tell(struct sim_app *app, const struct cti_event *e, const char *device)
{
	switch (e->kind) {
	case CTI_RESPONSE:
		if (e->result)
			tell_refused(app, e, device);
		break;
	case CTI_PROVIDER_IN_SERVICE:
		app->served = true;
		cti_timer_stop(app->cti, APP_TIMER_UNHEARD);
		sim_app_show(app->cti, NULL, "connected to the CTIManager of node %u", e->node);
		break;
	case CTI_PROVIDER_OUT_OF_SERVICE:
		app->served = false;
		if (sdl_mutant(cti_process(app->cti), MUTANT_LOSS_UNTOLD))
			break;
		sim_app_show(app->cti, NULL, "the CTIManager of node %u is lost; %s", e->node,
			     e->no_backup ? "there is no backup, trying it again"
					  : "going to the next one");
		cti_timer_start(app->cti, APP_TIMER_UNHEARD, CTI_UNANSWERED_MS);
		break;
	case CTI_PROVIDER_CLOSED:
		if (!e->result) /* by us, to try the only one again */
			break;
		sim_app_show(app->cti, NULL,
			     "the CTIManager has ended the session: %s; trying again",
			     cti_error_name(e->result));
		break;
	case CTI_DEVICE_IN_SERVICE:
		tell_device(app, e, true);
		break;
	case CTI_DEVICE_OUT_OF_SERVICE:
	case CTI_DEVICE_CLOSED:
		tell_device(app, e, false);
		break;
	default:
		break;
	}
}
