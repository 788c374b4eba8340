/* Findings about calls from outside that a failure leaves without a gateway or trunk to dial them. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

/* The ways that have the same search space, prefix and significant digits. */
struct entrance {
	struct audit_indexes ways;
	const char *doubt;     /* why they may reach more */
	const char *partition; /* the last that was looked up, and whether they can dial it */
	bool reaches;
};

struct entrances {
	struct entrance *list;
	const char *doubt; /* of any of them */
	size_t n;
};

/* A number that outside callers dial. */
struct target {
	const char *kind, *dn, *partition;
	const struct audit_site *site;
	const struct audit_device *device; /* NULL for a hunt pilot */
	char *dialed_by;		   /* by entrance: y, n or ? */
};

void *audit_prepare_entrances(struct audit *a)
{
	struct entrances *all = audit_alloc(a, 0, sizeof(*all));
	json_t *index = audit_json_scratch(a, json_object());
	bool *to_mail = audit_alloc(a, a->ways_n, sizeof(bool));

	for (size_t i = 0; i < a->plan->services_n; i++)
		AUDIT_EACH_WAY (way, a, audit_service_call(a, audit_healthy(a), i))
			to_mail[way - a->ways] |= a->plan->services[i].kind == AUDIT_VOICE_MAIL;
	all->list = audit_alloc(a, a->ways_n, sizeof(*all->list));
	for (size_t i = 0; i < a->ways_n; i++) {
		const struct audit_way *way = &a->ways[i];
		const char *key = audit_format(a, "%zu %s %s", way->significant_digits, way->prefix,
					       way->css);
		struct entrance *e;

		if (to_mail[i])
			continue;
		if (!json_object_get(index, key))
			json_object_set_new_nocheck(index, key, json_integer((json_int_t)all->n++));
		e = &all->list[json_integer_value(json_object_get(index, key))];
		e->doubt = e->doubt ? e->doubt : audit_inbound_doubt(a, i);
		AUDIT_EACH_INDEX (k, &a->plan->translations)
			if (audit_is_chained(a, k) &&
			    audit_way_dials(a, way, a->plan->services[k].dial,
					    a->plan->services[k].pattern->partition))
				e->doubt = AUDIT_CHAIN;
		all->doubt = all->doubt ? all->doubt : e->doubt;
		audit_add_index(a, &e->ways, i);
	}
	return all;
}

static void find_entrances(const struct audit *a, const struct entrances *all, struct target *t)
{
	char number[DB_DN];

	for (struct entrance *e = all->list; e < all->list + all->n; e++) {
		const struct audit_way *way = &a->ways[e->ways.of[0]];

		if (!e->partition || strcmp(e->partition, t->partition) != 0)
			e->reaches =
				audit_reaches(a, (const char *[]){ way->css, "" }, t->partition);
		e->partition = t->partition;
		t->dialed_by[e - all->list] = e->reaches && audit_way_yields(way, t->dn) ? 'y'
					      : e->doubt				 ? '?'
											 : 'n';
	}
	AUDIT_EACH_INDEX (k, &a->plan->translations) {
		const struct audit_pattern *p = a->plan->services[k].pattern;
		const bool leads = audit_untranslate(&a->plan->services[k], t->dn, number);

		for (size_t i = 0; leads && i < all->n; i++) {
			const struct audit_way *way = &a->ways[all->list[i].ways.of[0]];

			if (t->dialed_by[i] != 'y' &&
			    audit_way_dials(a, way, number, p->partition) &&
			    audit_reaches(a,
					  (const char *[]){ p->originator ? way->css : p->css, "" },
					  t->partition))
				t->dialed_by[i] = 'y';
		}
	}
}

/* A way that is up on the target's side of the failure, and has one of those values in dialed_by. A
 * hunt pilot can have members on both sides. */
static const struct audit_way *way_in(const struct audit *a, const struct entrances *all,
				      const struct audit_failure *f, struct target *t,
				      const char *answers)
{
	for (size_t i = 0; i < all->n; i++) {
		if (!strchr(answers, t->dialed_by[i]))
			continue;
		AUDIT_EACH_INDEX (k, &all->list[i].ways)
			if (audit_way_is_up(&a->ways[k], f) &&
			    (!t->device || (a->ways[k].site == f->wan) == (t->site == f->wan)))
				return &a->ways[k];
	}
	return NULL;
}

/* ---- findings ------------------------------------------------------------------------ */

static void list_loss(struct audit *a, struct audit_failure *f, const struct target *t)
{
	if (!f->inbound)
		f->inbound = audit_json_scratch(a, json_array());
	json_array_append_new(f->inbound,
			      json_pack("{s:s, s:o, s:o, s:s, s:s, s:s, s:o}", "kind", t->kind,
					"number", sim_json_text(t->dn), "partition",
					sim_json_text(*t->partition ? t->partition : NULL), "from",
					"trunk", "result", "lost", "text",
					"has no gateway or trunk left that can dial it", "site",
					sim_json_text(t->site->name)));
}

/* `usual` takes the calls on the healthy cluster, and `spare` is up but cannot dial the number. */
static struct audit_finding *report(struct audit *a, const struct audit_failure *f,
				    const struct target *t, const struct audit_way *usual,
				    const struct audit_way *spare)
{
	struct audit_finding *k = audit_finding_of(a, "inbound-calls-lost", t->site->name, f);

	if (k)
		return k;
	k = audit_last_finding(a);
	if (k && !strcmp(k->subject, t->site->name) && audit_is_like(k->failures.of[0], f)) {
		audit_finding_failure(a, k, f);
		return k;
	}
	k = audit_finding_add(a, f->scope == AUDIT_PAIR ? AUDIT_PAIR : AUDIT_SITE,
			      "inbound-calls-lost", t->site->name);
	audit_finding_failure(a, k, f);
	k->summary = audit_format(
		a, "Outside callers cannot reach %s %s at site %s %s, because %s.", t->kind, t->dn,
		t->site->name, audit_when(a, f),
		spare ? audit_format(a, "%s cannot dial it as %s does", spare->name, usual->name)
		      : "no gateway or trunk is left that can reach it");
	k->advice = spare ? audit_format(a,
					 "If %s should take such calls, correct its search space, "
					 "significant digits and prefix.",
					 spare->name)
			  : "Add a gateway or trunk for inbound calls that survives this failure.";
	audit_fix_menu(a, k, (spare ? spare : usual)->trunk ? "siptrunk" : "gateway",
		       spare ? spare->name : "Add New", spare ? "fkcallingsearchspace" : NULL);
	return k;
}

static struct audit_finding *judge(struct audit *a, const struct entrances *all,
				   struct audit_failure *f, struct target *t,
				   const struct audit_way *usual)
{
	const struct audit_way *spare;
	struct audit_finding *k;

	if (!f || (t->device && !audit_at(a, f->state, (size_t)(t->device - a->devices))) ||
	    way_in(a, all, f, t, "y?"))
		return NULL;
	list_loss(a, f, t);
	spare = way_in(a, all, f, t, "n");
	AUDIT_EACH_INDEX (i, &usual->site->ways) /* is a better example */
		if (spare && f->host && spare->site != usual->site &&
		    audit_way_is_up(&a->ways[i], f))
			spare = &a->ways[i];
	/* A branch's numbers usually belong to its own circuit, so no other site can stand in. */
	if (f->host && usual->site == t->site && t->site != a->sites && t->site->ways.n == 1)
		return NULL;
	/* If nothing is up, a finding about outbound calls or about the way has the same fix. */
	k = spare ? NULL : audit_finding_of(a, "", NULL, f);
	if (!spare && !k && f->host)
		k = audit_finding_of(a, "trunk-single-destination", usual->name, NULL);
	return k ? k : report(a, f, t, usual, spare);
}

/* Of the local failures, only those of one way that can dial the number can affect all such ways. */
static struct audit_finding *check_target(struct audit *a, const struct entrances *all,
					  struct target *t)
{
	const struct audit_way *usual;
	struct audit_finding *found = NULL, *k;

	usual = way_in(a, all, a->failures, t, "y");
	if (!usual || audit_inbound_doubt(a, (size_t)(usual - a->ways)))
		return NULL;
	AUDIT_EACH_INDEX (i, &a->wide_failures)
		if (!(found && a->failures[i].scope == AUDIT_PAIR) &&
		    (k = judge(a, all, &a->failures[i], t, usual)))
			found = k;
	if (audit_is_branch(usual->site) && (k = judge(a, all, usual->site->wan, t, usual)))
		found = k;
	return (k = judge(a, all, usual->needs, t, usual)) ? k : found;
}

/* One extension stands for those that the same entrances can dial. */
struct audit_outcome audit_check_inbound_failover(struct audit *a, const struct audit_subject *s)
{
	const struct entrances *all = s->prepared;
	struct target t = { .kind = "extension", .site = &a->sites[s->i] };
	struct audit_finding *found = NULL, *k;
	json_t *seen = json_object();

	t.dialed_by = audit_alloc(a, all->n + 1, 1);
	AUDIT_EACH_INDEX (i, &t.site->phones)
		for (size_t n = 0; all->n && a->devices[i].caller && n < a->devices[i].lines_n;
		     n++) {
			t.device = &a->devices[i];
			t.dn = t.device->lines[n].dn;
			t.partition = t.device->lines[n].partition;
			find_entrances(a, all, &t);
			if (json_object_get(seen, t.dialed_by))
				continue;
			json_object_set_nocheck(seen, t.dialed_by, json_true());
			found = (k = check_target(a, all, &t)) ? k : found;
		}
	json_decref(seen);
	for (const struct audit_number *n = a->numbers; n < a->numbers + a->numbers_n + a->pilots_n;
	     n++) {
		if ((n->device ? audit_device_site(n->device) : a->sites) != t.site)
			continue;
		t = (struct target){ n->device ? "route point" : "hunt pilot",
				     n->dial,
				     n->partition,
				     t.site,
				     n->device,
				     t.dialed_by };
		find_entrances(a, all, &t);
		found = (k = check_target(a, all, &t)) ? k : found;
	}
	return audit_outcome(found, all->doubt);
}
