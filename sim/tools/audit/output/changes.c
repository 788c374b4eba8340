/* What a change makes worse or better at each site, for `rehome apply --audit`.
 *
 * The losses of an audit are a JSON object with four levels of keys: the site, what is lost, the failure,
 * and who loses it. The last value is false if the audit does not know. A failure has only what the
 * healthy cluster, whose key is "", does not lose. The key TRIED has all who can make the call at all. */
#include "sim/tools/audit/output/verdict.h"

#include <string.h>

#include "sim/tools/audit/findings/finding.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/sites.h"

#define NAMES_MAX 3
#define TRIED	  "\n"
#define OPTIONAL  "\n?" /* a key that says that those who are not in TRIED lose nothing */
#define PATTERN	  "\n!" /* and one for a pattern, which another may have replaced */
#define DEVICES	  "registrations"

static json_t *member(json_t *object, const char *key)
{
	if (!json_object_get(object, key))
		json_object_set_new_nocheck(object, key, json_object());
	return json_object_get(object, key);
}

static json_t *entry(const json_t *what, const char *failure, const char *who)
{
	return json_object_get(json_object_get(what, failure), who);
}

static const char *key_of(const struct audit_failure *f)
{
	return f->scope == AUDIT_HEALTHY ? "" : f->name;
}

/* ---- collecting ---------------------------------------------------------------------- */

/* `reach` is that of a call; a device or application without service has AUDIT_FAILS. */
static void note(json_t *what, const struct audit_failure *f, const char *who,
		 enum audit_reach reach)
{
	json_object_set_nocheck(member(what, TRIED), who, json_true());
	if (reach >= AUDIT_UNKNOWN && !json_is_true(entry(what, "", who)) &&
	    !json_is_true(entry(what, key_of(f), who)))
		json_object_set_new_nocheck(member(what, key_of(f)), who,
					    json_boolean(reach >= AUDIT_NO_SERVICE));
}

static enum audit_reach reach_of(const struct audit_call *call)
{
	return audit_call_lost(call)		? AUDIT_FAILS
	       : call->unchecked || !call->made ? AUDIT_UNKNOWN
						: AUDIT_WORKS;
}

/* A phone without service is listed as such, and not again for each number. */
static void note_dials(struct audit *a, const struct audit_failure *f, const struct audit_caller *c,
		       json_t *site)
{
	for (size_t k = 0; k < a->plan->dials_n; k++) {
		json_t *what =
			member(site, audit_format(a, "calls to %s%s", a->plan->dials[k].number,
						  c->profile ? " after a login" : ""));

		if (c->profile)
			member(what, OPTIONAL);
		for (size_t i = 0; i < c->devices_n; i++) {
			enum audit_reach reach = audit_reach(a, f->state, c, c->devices[i], k);

			if (reach == AUDIT_IN_SRST)
				reach = audit_srst_call(a, f, c, k,
							audit_keys(&a->devices[c->devices[i]]))
						.reach;
			if (reach != AUDIT_NOT_DIALABLE)
				note(what, f, a->devices[c->devices[i]].is->name,
				     reach == AUDIT_NO_SERVICE ? AUDIT_UNKNOWN : reach);
		}
	}
}

static void note_call(struct audit *a, const struct audit_failure *f, const struct audit_change *c,
		      json_t *sites)
{
	const size_t i = c->index - audit_first_service(a), numbers = a->numbers_n + a->pilots_n;
	const struct audit_service *s = i < a->plan->services_n ? &a->plan->services[i] : NULL;
	const struct audit_number *n = c->index < numbers ? &a->numbers[c->index] : NULL;

	if (n)
		note(member(member(sites,
				   (n->device ? audit_device_site(n->device) : a->sites)->name),
			    n->device ? "calls to route points" : "calls to hunt pilots"),
		     f, n->dial, reach_of(&c->call));
	if (s && s->caller && *s->pattern->target && !c->call.blocked)
		note(member(member(sites, s->caller->site->name),
			    audit_format(a, "calls through %s", s->pattern->target)),
		     f, audit_format(a, "pool %s", s->pool), reach_of(&c->call));
}

static void note_failure(struct audit *a, const struct audit_failure *f, json_t *sites)
{
	size_t last = SIZE_MAX;

	AUDIT_EACH_INDEX (i, audit_affected(a, f))
		note(member(member(sites, audit_device_site(&a->devices[i])->name), DEVICES), f,
		     a->devices[i].is->name, audit_lost(a, f, i) ? AUDIT_FAILS : AUDIT_WORKS);
	for (size_t i = 0; !audit_is_local(f) && i < a->plan->callers_n; i++)
		note_dials(a, f, &a->plan->callers[i],
			   member(sites, a->plan->callers[i].site->name));
	for (const struct audit_change *c = f->state->changes;
	     c < f->state->changes + f->state->changes_n; c++) {
		const size_t dialed = c->index - audit_first_dialed(a);

		note_call(a, f, c, sites);
		if (!audit_is_local(f) || dialed >= a->plan->callers_n * a->plan->dials_n ||
		    dialed / a->plan->dials_n == last)
			continue;
		last = dialed / a->plan->dials_n;
		note_dials(a, f, &a->plan->callers[last],
			   member(sites, a->plan->callers[last].site->name));
	}
}

/* Of the patterns with the same text, the one in the caller's first partition decides. */
static void note_patterns(struct audit *a, const struct audit_caller *c,
			  const struct audit_indexes *by_partition, json_t *site)
{
	json_t *partitions = json_array(), *seen = json_object();

	for (size_t i = 0; i < 2; i++)
		json_array_extend(partitions,
				  (json_t *)(uintptr_t)audit_partitions_of(a, c->css[i]));
	json_array_append_new(partitions, json_string(""));
	AUDIT_EACH_OF (name, partitions) {
		const size_t partition = audit_known_partition(a, json_string_value(name));

		if (!partition && json_string_length(name))
			continue;
		AUDIT_EACH_INDEX (k, &by_partition[partition]) {
			const struct audit_pattern *p = &a->plan->patterns[k];
			json_t *what =
				!p->blocked && *p->target && !json_object_get(seen, p->pattern)
					? member(site,
						 audit_format(a, "route pattern %s", p->pattern))
					: NULL;

			json_object_set_nocheck(seen, p->pattern, json_true());
			if (what)
				member(what, PATTERN);
			for (size_t i = 0; what && i < c->devices_n; i++)
				note(what, a->failures, a->devices[c->devices[i]].is->name,
				     AUDIT_WORKS);
		}
	}
	json_decref(partitions);
	json_decref(seen);
}

json_t *audit_losses(struct audit *a)
{
	const struct audit_plan *plan = a->plan;
	struct audit_indexes *by_partition;
	json_t *sites = json_object();

	for (size_t i = 0; i < a->failures_n; i++)
		note_failure(a, &a->failures[i], sites);
	by_partition = audit_alloc(a, a->partitions_n + plan->patterns_n, sizeof(*by_partition));
	for (size_t i = 0; i < plan->patterns_n; i++)
		if (!audit_is_emergency_number(a, audit_instance(a, plan->patterns[i].pattern, 0)))
			audit_add_index(
				a, &by_partition[audit_partition(a, plan->patterns[i].partition)],
				i);
	for (const struct audit_caller *c = plan->callers; c < plan->callers + plan->callers_n; c++)
		if (!c->profile)
			note_patterns(a, c, by_partition, member(sites, c->site->name));
	return sites;
}

/* ---- comparing ----------------------------------------------------------------------- */

/* One thing at one site, in the audit that may have more losses and in the other. */
struct pair {
	const json_t *bad, *good;
	const json_t *bad_devices, *good_devices;
	bool worse; /* `bad` is the later one */
};

/* Those who lose it in that failure only in `bad`. A device that has been removed is no improvement. */
static json_t *only_in_bad(const struct pair *p, const char *failure)
{
	json_t *names = json_array(), *value;
	const char *who;

	json_object_foreach(json_object_get(p->bad, failure), who,
			    value) if (json_is_true(value) && !entry(p->good, failure, who) &&
				       !entry(p->good, "", who) &&
				       (entry(p->good, TRIED, who) ||
					(p->worse && (!entry(p->good_devices, TRIED, who) ||
						      json_object_get(p->bad, OPTIONAL)))))
		json_array_append_new(names, json_string_nocheck(who));
	json_object_foreach(*failure ? NULL : json_object_get(p->good, TRIED), who,
			    value) if (!entry(p->good, "", who) && !entry(p->bad, TRIED, who) &&
				       entry(p->bad_devices, TRIED, who) &&
				       !json_object_get(p->good, OPTIONAL))
		json_array_append_new(names, json_string_nocheck(who));
	return names;
}

/* Failures with the same effect share a line. That of a node includes those of its services. */
static void add_line(json_t *lines, const struct pair *p, const char *failure)
{
	json_t *names = only_in_bad(p, failure);
	json_t *node = json_stringn_nocheck(failure, strcspn(failure, ":"));
	char *who = audit_join(names, NAMES_MAX);

	if (*who && !json_object_get(lines, who))
		json_object_set_new_nocheck(lines, who, json_array());
	if (*who && !audit_lists(json_object_get(lines, who), json_string_value(node)))
		audit_add_name(json_object_get(lines, who), failure);
	json_decref(node);
	json_decref(names);
	free(who);
}

static void compare(struct audit_topic *t, const char *site, const char *what, const struct pair *p)
{
	static const char *const always[][2] = { { "now work", "now always fail" },
						 { "can now be used", "can no longer be used" } };
	json_t *lines = json_object(), *value;
	const char *key;

	add_line(lines, p, "");
	json_object_foreach(lines, key, value)
		audit_say(t, p->worse, "%s: %s %s (%s)", site, what,
			  always[json_object_get(p->good, PATTERN) != NULL][p->worse], key);
	json_object_clear(lines);
	json_object_foreach((json_t *)(uintptr_t)p->bad, key, value) if (*key && *key != *TRIED)
		add_line(lines, p, key);
	json_object_foreach(lines, key, value)
	{
		char *text;
		size_t size;
		FILE *out = audit_text_open(&text, &size);

		AUDIT_EACH_OF (f, value)
			fprintf(out, "%s%s", f_index ? " or " : "", json_string_value(f));
		fclose(out);
		audit_say(t, p->worse, "%s: %s %s fail if %s fails (%s)", site, what,
			  p->worse ? "now" : "no longer", text, key);
		free(text);
	}
	json_decref(lines);
}

void audit_view_losses(const struct audit_view *v, const json_t *before, const json_t *after)
{
	for (int worse = 1; worse >= 0; worse--) {
		struct audit_topic t = { v, worse ? "worse" : "better", SIZE_MAX, 0 };
		json_t *bad, *unused;
		const char *site, *what;

		json_object_foreach((json_t *)(uintptr_t)(worse ? after : before), site, bad)
		{
			json_t *good = json_object_get(worse ? before : after, site),
			       *all = json_copy(bad);

			json_object_update_missing(all, good);
			json_object_foreach(all, what, unused)
				compare(&t, site, what,
					&(struct pair){ json_object_get(bad, what),
							json_object_get(good, what),
							json_object_get(bad, DEVICES),
							json_object_get(good, DEVICES), worse });
			json_decref(all);
		}
	}
}
