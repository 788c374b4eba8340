/* The losses that a baseline has accepted.
 *
 * They are indexed in a JSON object with three levels of keys: the failure, which is "" for the
 * healthy cluster; the emergency number, or "" for the service; and the device. */
#include "sim/tools/audit/output/verdict.h"

#include <string.h>

#define KNOWN	"known losses"
#define DEVICES "known devices"
/* No number or device has a line break. */
#define ALL	"\n"
#define AT_SITE "\n%s" /* the key for all phones of a site */

static json_t *member(json_t *object, const char *key)
{
	if (!json_object_get(object, key))
		json_object_set_new_nocheck(object, key, json_object());
	return json_object_get(object, key);
}

static void add_all(json_t *set, const json_t *names)
{
	AUDIT_EACH_OF (name, names)
		if (json_is_string(name))
			json_object_set_nocheck(set, json_string_value(name), json_true());
}

/* ---- baselines of 0.5.0 and earlier, which have no `losses` ---------------------------- */

static void read_state(json_t *known, const json_t *state)
{
	const json_t *lost = json_object_get(state, "out_of_service");

	add_all(member(known, ""), lost);
	add_all(member(known, ALL), lost);
	AUDIT_EACH (phone, state, "in_srst")
		if (json_is_string(phone))
			json_object_del(member(known, ALL), json_string_value(phone));
	AUDIT_EACH (call, state, "dial") {
		json_t *site;

		if (!audit_is(call, "result", "lost"))
			continue;
		site = json_sprintf(AT_SITE, audit_text(call, "site"));
		json_object_set_nocheck(member(known, audit_text(call, "number")),
					json_string_value(site), json_true());
		json_decref(site);
	}
}

static bool is_about_number(const json_t *finding, const char *number)
{
	const size_t n = strlen(number);

	AUDIT_EACH (name, finding, "about")
		if (!strncmp(json_string_value(name), number, n) &&
		    json_string_value(name)[n] == ' ')
			return true;
	return audit_finding_mentions(finding, number);
}

static void read_calls(json_t *known, const json_t *old, const json_t *finding, bool from_all)
{
	AUDIT_EACH (dial, old, "dial") {
		const char *number = audit_text(dial, "number");

		if (!*number || !is_about_number(finding, number))
			continue;
		if (from_all)
			json_object_set_nocheck(member(known, number), ALL, json_true());
		else
			add_all(member(known, number), json_object_get(finding, "devices"));
	}
}

/* Its devices are the phones whose calls fail. */
static bool lists_callers(const json_t *finding)
{
	static const char *const kinds[] = { "emergency-call-fails", "emergency-call-lost",
					     "srst-emergency-call-fails",
					     "maintenance-blocks-emergency" };

	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (audit_is(finding, "kind", kinds[i]))
			return true;
	return false;
}

static void read_finding(json_t *known, const json_t *old, const json_t *finding)
{
	if (audit_is(finding, "kind", "emergency-call-captured") ||
	    audit_is(finding, "kind", "emergency-call-needs-code"))
		read_calls(member(known, ""), old, finding, true);
	if (audit_is(finding, "kind", "no-failure-forward") && audit_flag(finding, "emergency"))
		AUDIT_EACH (app, old, "applications") {
			json_t *failure = json_sprintf("application %s", audit_text(app, "name"));

			read_calls(member(known, json_string_value(failure)), old, finding, true);
			json_decref(failure);
		}
	if (!lists_callers(finding))
		return;
	if (!audit_size(finding, "failures"))
		read_calls(member(known, ""), old, finding, false);
	AUDIT_EACH (name, finding, "failures")
		read_calls(member(known, json_string_value(name)), old, finding, false);
}

/* If the states were removed to shorten the file, the findings still name the devices. */
static void read_shortened_state(json_t *known, const json_t *old, const char *failure)
{
	AUDIT_EACH (finding, old, "findings") {
		if (lists_callers(finding) ||
		    !audit_lists(json_object_get(finding, "failures"), failure))
			continue;
		add_all(member(known, ""), json_object_get(finding, "devices"));
		add_all(member(known, ALL), json_object_get(finding, "devices"));
	}
}

static void derive_losses(json_t *known, const json_t *old)
{
	read_state(member(known, ""), json_object_get(old, "healthy"));
	AUDIT_EACH (state, old, "failures") {
		const char *name = audit_text(state, "name");

		if (!*name)
			continue;
		if (json_object_get(state, "out_of_service"))
			read_state(member(known, name), state);
		else
			read_shortened_state(member(known, name), old, name);
	}
	AUDIT_EACH (finding, old, "findings")
		read_finding(known, old, finding);
}

/* ---- the index ----------------------------------------------------------------------- */

void audit_baseline_index_losses(json_t *old)
{
	const json_t *healthy = json_object_get(old, "healthy");
	json_t *known = json_object(), *devices = json_object();

	if (!json_object_get(old, "losses"))
		derive_losses(known, old);
	AUDIT_EACH (loss, old, "losses")
		add_all(member(member(known, audit_text(loss, "failure")),
			       audit_text(loss, "number")),
			json_object_get(loss, "devices"));
	AUDIT_EACH (move, healthy, "moves")
		add_all(devices, json_object_get(move, "devices"));
	add_all(devices, json_object_get(healthy, "out_of_service"));
	json_object_set_new(old, KNOWN, known);
	json_object_set_new(old, DEVICES, devices);
}

static bool has_device(const json_t *set, const struct audit_known_loss *loss)
{
	json_t *site;
	bool found;

	if (!json_object_size(set))
		return false;
	if (json_object_get(set, loss->device) || json_object_get(set, ALL))
		return true;
	site = json_sprintf(AT_SITE, loss->site);
	found = json_object_get(set, json_string_value(site)) != nullptr;
	json_decref(site);
	return found;
}

static bool has_loss(const json_t *known, const struct audit_known_loss *loss)
{
	if (*loss->number && has_device(json_object_get(known, ALL), loss))
		return true;
	return has_device(json_object_get(known, loss->number), loss);
}

/* What was lost on the healthy cluster was lost in every failure. */
bool audit_baseline_has_loss(const json_t *old, const struct audit_known_loss *loss)
{
	const json_t *known = json_object_get(old, KNOWN);

	return has_loss(json_object_get(known, loss->failure), loss) ||
	       has_loss(json_object_get(known, ""), loss);
}

bool audit_baseline_lacks_device(const json_t *old, const char *device)
{
	const json_t *devices = json_object_get(old, DEVICES);

	return json_object_size(devices) && !json_object_get(devices, device);
}
