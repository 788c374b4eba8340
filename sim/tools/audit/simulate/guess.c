#include "sim/tools/audit/simulate/guess.h"

#include "sim/tools/audit/findings/finding.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/sites.h"

const char *audit_guess_about_pool(struct audit *a, const struct audit_failure *f,
				   const struct audit_pool *pool)
{
	if (f->wan && f->wan->assumed)
		return "This depends on the sites of the servers, which are only assumed. Give "
		       "them with --site SITE=NODE,NODE.";
	if (!f->callmanagers && f->wan != pool->place->site)
		return nullptr;
	if (audit_placeholder(a, pool))
		return "This depends on a pool or group that the export does not define.";
	return nullptr;
}

const char *audit_guess_about_app(const struct audit *a, const struct audit_failure *f,
				  const struct audit_app *app)
{
	const uint32_t all = audit_ctimanagers(a);
	const bool stops_some = f->ctimanagers && f->ctimanagers != all;
	const bool isolates_some = f->wan && f->wan->nodes & all;

	if (!app || app->source != AUDIT_ASSUMED)
		return nullptr;
	if (!stops_some && !isolates_some)
		return nullptr;
	return "This depends on the CTIManagers of an application, which are only assumed. Give "
	       "them with --ctimanagers USER=NODE,NODE.";
}

/* The assumed list has two servers, so what one server's failure takes is lost with any list. */
bool audit_app_loss_is_guessed(const struct audit *a, const struct audit_failure *f,
			       const struct audit_app *app)
{
	if (f->scope != AUDIT_SITE || !audit_guess_about_app(a, f, app))
		return false;
	return f->wan || !f->state->apps[app - a->apps].ctimanager;
}

bool audit_surely_lost(const struct audit *a, const struct audit_failure *f, size_t device)
{
	const struct audit_device *d = &a->devices[device];

	if (f->step)
		return audit_step_loses(a, f->step, device);
	if (!audit_lost(a, f, device))
		return false;
	return d->is->kind == SIM_PHONE || !audit_app_loss_is_guessed(a, f, d->owner);
}
