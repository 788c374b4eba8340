/* Findings about the order of --maintenance. */
#include "sim/tools/audit/findings/check.h"

#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

static struct audit_finding *add(struct audit *a, enum audit_severity severity, const char *kind,
				 const char *subject)
{
	struct audit_finding *finding = audit_finding_add(a, AUDIT_SINGLE, kind, subject);

	finding->severity = severity;
	audit_fix_menu(a, finding, "restart", NULL, NULL);
	return finding;
}

/* Whether the failure of one node of the step is enough to lose the device. */
static bool lost_anyway(const struct audit *a, const struct audit_step *s, size_t device)
{
	for (const struct audit_failure *f = a->failures + 1;
	     f < a->failures + a->failures_n && f->scope == AUDIT_SINGLE; f++)
		if ((f->callmanagers | f->ctimanagers) & s->nodes && audit_lost(a, f, device))
			return true;
	return false;
}

static struct audit_finding *check_devices(struct audit *a, const struct audit_step *s)
{
	struct audit_finding *finding = NULL;
	bool avoidable = false;

	for (size_t i = 0; i < a->devices_n; i++) {
		if (!audit_step_loses(a, s, i))
			continue;
		finding = finding ? finding : add(a, AUDIT_CRITICAL, "maintenance-outage", s->name);
		json_array_append(finding->devices, a->devices[i].name);
		avoidable = avoidable || !lost_anyway(a, s, i);
	}
	if (!finding)
		return NULL;
	audit_finding_failure(a, finding, &s->down);
	finding->summary =
		audit_format(a, "The restart of %s leaves %s without service%s.", s->name,
			     audit_count(a, json_array_size(finding->devices), "device"),
			     s->after->outage_s < 0 ? ", and not all of them return"
						    : audit_format(a, " for up to %lld s",
								   (long long)s->after->outage_s));
	audit_mention_srst(a, finding, &s->down);
	if (!avoidable)
		finding->advice =
			"No order avoids this. Fix the other findings about these devices "
			"first, or announce the outage.";
	else if (s->nodes & (s->nodes - 1))
		finding->advice = "Restart these nodes one at a time.";
	else
		finding->advice = "An earlier step left devices or applications at other nodes. "
				  "Move them back before this step, or change the order.";
	return finding;
}

static bool is_blocked(struct audit *a, const struct audit_failure *f, const struct audit_caller *c,
		       size_t device, size_t dial)
{
	const enum audit_reach reach = audit_reach(a, f->state, c, device, dial);

	return (reach == AUDIT_IN_SRST
			? audit_srst_call(a, f, c, dial, audit_keys(&a->devices[device])).reach
			: reach) >= AUDIT_NO_SERVICE;
}

/* The first emergency number that the step takes from that phone, or NULL. */
static const char *lost_number(struct audit *a, const struct audit_step *s,
			       const struct audit_caller *c, size_t device)
{
	for (size_t k = 0; k < a->plan->dials_n; k++)
		if (a->plan->dials[k].emergency &&
		    audit_reach(a, audit_healthy(a), c, device, k) == AUDIT_WORKS &&
		    is_blocked(a, &s->down, c, device, k))
			return a->plan->dials[k].number;
	return NULL;
}

static struct audit_finding *check_emergency(struct audit *a, const struct audit_step *s)
{
	struct audit_finding *finding = NULL;
	const char *first = NULL;

	for (const struct audit_caller *c = a->plan->callers;
	     c < a->plan->callers + a->plan->callers_n; c++)
		for (size_t i = 0; i < c->devices_n; i++) {
			const char *number = lost_number(a, s, c, c->devices[i]);

			if (!number)
				continue;
			if (!finding) {
				finding = add(a, AUDIT_WARNING, "maintenance-blocks-emergency",
					      s->name);
				first = number;
			}
			json_array_append(finding->devices, a->devices[c->devices[i]].name);
		}
	if (!finding)
		return NULL;
	finding->emergency = true;
	audit_finding_failure(a, finding, &s->down);
	finding->summary = audit_format(
		a, "During the restart of %s, %s cannot make emergency calls, such as to %s.",
		s->name, audit_count(a, json_array_size(finding->devices), "phone"), first);
	finding->advice = s->nodes & (s->nodes - 1)
				  ? "Restart these nodes one at a time, or provide another way to "
				    "make emergency calls meanwhile."
				  : "Fix the other findings about this node first, or provide "
				    "another way to make emergency calls meanwhile.";
	return finding;
}

static struct audit_finding *check_application(struct audit *a, size_t app)
{
	const char *name = a->apps[app].name, *steps = NULL;
	const char *who = audit_format(a, "%s %s",
				       a->apps[app].source == AUDIT_ASSUMED
					       ? "With the assumed CTIManagers, application"
					       : "Application",
				       name);
	const unsigned home = audit_healthy(a)->apps[app].ctimanager;
	const unsigned last = a->steps[a->steps_n - 1].after->apps[app].ctimanager;
	struct audit_finding *finding = NULL;
	size_t moves = 0;

	for (const struct audit_step *s = a->steps; home && s < a->steps + a->steps_n; s++) {
		if (!s->down.state->apps[app].ctimanager) {
			finding = add(a, AUDIT_WARNING, "maintenance-stops-application",
				      audit_format(a, "%s at %s", name, s->name));
			audit_finding_failure(a, finding, &s->down);
			audit_add_name(finding->objects, name);
			finding->summary = audit_format(
				a, "%s has no CTIManager during the restart of %s.", who, s->name);
			finding->advice =
				"Give it a CTIManager that is not restarted in this step.";
			json_array_clear(finding->cucm);
			audit_fix_menu(a, finding, "application", name, NULL);
		}
		if (audit_has(s->nodes, s->down.before->apps[app].ctimanager))
			steps = moves++ ? audit_format(a, "%s and again at %s", steps, s->name)
					: s->name;
	}
	if (moves > 1) {
		finding = add(a, AUDIT_NOTE, "maintenance-moves-twice", name);
		finding->summary = audit_format(
			a, "%s does not fall back, so it fails over at the restart of %s.", who,
			steps);
		finding->advice =
			"To interrupt it only once, restart its backup before its primary.";
	}
	if (home && last && last != home) {
		finding = add(a, AUDIT_NOTE, "maintenance-not-restored", name);
		finding->summary =
			audit_format(a, "%s does not fall back, and ends on %s instead of %s.", who,
				     audit_node(a, last), audit_node(a, home));
		finding->advice = "Reconnect the application after the last step.";
		json_array_clear(finding->cucm);
		audit_fix_menu(a, finding, "application", name, NULL);
	}
	return finding;
}

struct audit_outcome audit_check_restarted_application(struct audit *a,
						       const struct audit_subject *s)
{
	return audit_outcome(check_application(a, s->i), NULL);
}

/* Devices that have not returned when the next step begins may have to move again. */
static struct audit_finding *check_return(struct audit *a, const struct audit_step *s)
{
	struct audit_finding *finding = NULL;
	size_t again = 0;

	for (size_t i = 0; i < a->devices_n; i++) {
		const unsigned at = s->after->at[i];

		if (!at || at == audit_healthy(a)->at[i] || at == s->down.before->at[i])
			continue;
		finding = finding ? finding
				  : add(a, AUDIT_WARNING, "maintenance-no-fallback", s->name);
		json_array_append(finding->devices, a->devices[i].name);
		for (const struct audit_step *next = s + 1; next < a->steps + a->steps_n; next++)
			again += audit_has(next->nodes, at) && next->down.before->at[i] == at;
	}
	if (!finding)
		return NULL;
	audit_finding_failure(a, finding, &s->down);
	finding->summary = audit_format(
		a, "The restart of %s leaves %s at another node than before%s.", s->name,
		audit_count(a, json_array_size(finding->devices), "device"),
		again ? audit_format(a, ", and later steps move %zu again", again) : "");
	finding->advice = "Check whether their first CallManager is full, and raise its limit.";
	json_array_clear(finding->cucm);
	audit_fix_menu(a, finding, "parameter", NULL,
		       param_def(PARAM_MAX_REGISTERED_DEVICES)->name);
	return finding;
}

struct audit_outcome audit_check_order(struct audit *a, const struct audit_subject *s)
{
	const unsigned publisher = audit_publisher(a);
	const uint32_t omitted = audit_omitted_nodes(a);
	struct audit_finding *finding = NULL;
	const char *doubt = audit_unchecked(a, "node", audit_node(a, publisher));

	(void)s;
	/* A partial export does not say which node is the publisher. */
	if (!audit_has(omitted, publisher) && a->steps->nodes != 1u << publisher && !doubt) {
		finding = add(a, AUDIT_WARNING, "maintenance-publisher-not-first",
			      audit_node(a, publisher));
		finding->summary =
			audit_format(a,
				     "The publisher is not restarted first and by itself. It is "
				     "%s, the node with the lowest number.",
				     finding->subject);
		finding->advice =
			"Begin with the publisher. Subscribers get their configuration from "
			"it when they start, and an upgrade requires this order.";
	}
	if (omitted) {
		finding = add(a, AUDIT_NOTE, "maintenance-omits-nodes", "order");
		finding->summary = audit_format(a, "The restart order omits %s.",
						audit_node_names(a, omitted));
		finding->advice = "If the whole cluster is to be restarted, add the missing steps.";
	}
	return audit_outcome(finding, doubt);
}

struct audit_outcome audit_check_step(struct audit *a, const struct audit_subject *s)
{
	const struct audit_step *step = &a->steps[s->i];
	struct audit_finding *outage = check_devices(a, step), *calls = check_emergency(a, step),
			     *moved = check_return(a, step);

	if (calls)
		calls->cause = outage;
	return audit_outcome(outage ? outage : calls ? calls : moved, NULL);
}
