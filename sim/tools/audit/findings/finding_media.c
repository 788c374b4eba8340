/* Findings about the conference bridges, MTPs and transcoders that each pool needs. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/tools/audit/simulate/media.h"
#include "sim/tools/audit/simulate/sites.h"

/* The devices and ways of one pool that take one type of resource from one list. A party is the index
 * of a device, a way or a software bridge, counted in that order. */
struct need {
	enum db_media_type type;
	const char *pool;
	const struct audit_site *site;
	const struct audit_end *end;
	struct audit_indexes parties;
	struct audit_indexes peers;	/* for a transcoder: the G.729 parties that they talk to */
	const struct audit_way *digits; /* for an MTP: the trunk whose callers' digits they need */
};

struct needs {
	struct need *list;
	json_t *index;
};

static const struct {
	const char *word, *none, *remote, *lost;
} kinds[] = {
	[DB_MEDIA_BRIDGE] = { "bridge", "no-bridge", "remote-bridge", "bridge-lost" },
	[DB_MEDIA_MTP] = { "MTP", "no-mtp", "remote-mtp", "mtp-lost" },
	[DB_MEDIA_TRANSCODER] = { "transcoder", "no-transcoder", NULL, "transcoder-lost" },
};

struct party {
	const char *name, *pool;
	const struct audit_site *site;
	const struct audit_end *end;
	const struct audit_way *way;
	const struct audit_resource *bridge;
};

static struct party party_at(const struct audit *a, size_t i)
{
	const struct audit_resource *r;
	const struct audit_way *way;

	if (i < a->devices_n)
		return (struct party){ a->devices[i].is->name, a->devices[i].pool->name,
				       audit_device_site(&a->devices[i]),
				       .end = a->devices[i].end };
	if (i < a->devices_n + a->ways_n) {
		way = &a->ways[i - a->devices_n];
		return (struct party){ way->name, way->pool, way->site, way->end, .way = way };
	}
	r = &a->resources[i - a->devices_n - a->ways_n];
	return (struct party){ r->is->name, r->is->pool, r->site, r->end, .bridge = r };
}

/* ---- what is needed ------------------------------------------------------------------ */

static struct need *add_need_for(struct audit *a, struct needs *all, size_t party,
				 enum db_media_type type, const struct audit_way *digits)
{
	const struct party p = party_at(a, party);
	const char *name = audit_format(
		a, "%s %s%s%s%s%s", p.pool, kinds[type].word, *p.end->list ? " in " : "",
		p.end->list, digits ? " for digits from " : "", digits ? digits->name : "");
	const size_t n = json_array_size(a->media_needs);
	struct need *need;

	if (!json_object_get(all->index, name)) {
		json_object_set_new_nocheck(all->index, name, json_integer((json_int_t)n));
		json_array_append_new(a->media_needs, json_string_nocheck(name));
		all->list = audit_grow(a, all->list, n, sizeof(*all->list));
		all->list[n] =
			(struct need){ type, p.pool, p.site, .end = p.end, .digits = digits };
	}
	need = &all->list[json_integer_value(json_object_get(all->index, name))];
	audit_add_index(a, &need->parties, party);
	return need;
}

static struct need *add_need(struct audit *a, struct needs *all, size_t party,
			     enum db_media_type type)
{
	return add_need_for(a, all, party, type, NULL);
}

static bool differ(const struct audit_end *x, const struct audit_end *y)
{
	return x->codecs != DB_CODECS_ANY && y->codecs != DB_CODECS_ANY && x->codecs != y->codecs;
}

static void add_pair(struct audit *a, struct needs *all, size_t x, size_t y)
{
	const bool first = party_at(a, x).end->codecs == DB_CODECS_G711;

	audit_add_index(a, &add_need(a, all, first ? x : y, DB_MEDIA_TRANSCODER)->peers,
			first ? y : x);
}

/* A call also comes to a CTI port through a route point of its application. */
static bool reaches(const struct audit *a, const struct audit_way *way,
		    const struct audit_device *d)
{
	for (size_t i = 0; d->is->kind == SIM_PORT && i < a->numbers_n; i++)
		if (a->numbers[i].device->owner == d->owner &&
		    audit_way_dials(a, way, a->numbers[i].dial, a->numbers[i].partition))
			return true;
	return d->lines_n && audit_way_dials(a, way, d->lines->dn, d->lines->partition);
}

/* The MTP for a trunk's digits can be in the lists of either end. */
static void add_digits(struct audit *a, struct needs *all, size_t port, const struct audit_way *way)
{
	struct need *n = add_need_for(a, all, port, DB_MEDIA_MTP, way);
	struct audit_end *both;

	if (n->parties.n > 1)
		return;
	both = audit_alloc(a, 0, sizeof(*both));
	both->list = n->end->list;
	AUDIT_EACH_INDEX (i, &way->end->usable)
		audit_add_index(a, &both->usable, i);
	AUDIT_EACH_INDEX (i, &n->end->usable)
		audit_add_index(a, &both->usable, i);
	n->end = both;
}

/* Pairs the parties that can dial the route pattern with a way on which its calls leave. */
static void add_route(struct audit *a, struct needs *all, const struct audit_service *s,
		      const struct audit_way *to)
{
	const size_t party = a->devices_n + (size_t)(to - a->ways);

	for (const struct audit_caller *c = a->plan->callers;
	     c < a->plan->callers + a->plan->callers_n; c++)
		if (differ(party_at(a, c->devices[0]).end, to->end) &&
		    (!s->local || !strcmp(c->pool, s->pool)) &&
		    audit_reaches(a, c->css, s->pattern->partition))
			add_pair(a, all, c->devices[0], party);
	for (size_t i = 0; i < a->ways_n; i++)
		if (differ(a->ways[i].end, to->end) &&
		    (!s->local || !strcmp(a->ways[i].pool, s->pool)) &&
		    audit_way_dials(a, &a->ways[i], s->dial, s->pattern->partition))
			add_pair(a, all, a->devices_n + i, party);
}

/* A G.729 party needs a transcoder to join a conference on a software bridge. That is likely if the
 * phones at its site have no other kind. */
static void add_conferences(struct audit *a, struct needs *all, const struct need *n)
{
	const struct audit_site *site = n->site;
	const struct audit_resource *r = NULL;

	AUDIT_EACH_INDEX (i, &n->end->usable)
		if (audit_resource_serves(&a->resources[i], DB_MEDIA_BRIDGE)) {
			if (!a->resources[i].host)
				return;
			r = r ? r : &a->resources[i];
		}
	AUDIT_EACH_INDEX (i, &site->ways)
		if (r && differ(r->end, a->ways[i].end))
			add_pair(a, all, a->devices_n + a->ways_n + (size_t)(r - a->resources),
				 a->devices_n + i);
}

void *audit_prepare_media(struct audit *a)
{
	struct needs *all = audit_alloc(a, 0, sizeof(*all));
	bool bridges = false, mtps = false; /* otherwise there are built-in ones */

	all->index = audit_json_scratch(a, json_object());
	a->media_needs = audit_json_scratch(a, json_array());
	for (size_t i = 0; i < a->topology->media_resources_n; i++) {
		bridges = bridges || a->resources[i].is->type == DB_MEDIA_BRIDGE;
		mtps = mtps || a->resources[i].is->type == DB_MEDIA_MTP ||
		       a->resources[i].is->type == DB_MEDIA_TRANSCODER;
	}
	mtps = mtps && param_value(&a->params[0], PARAM_CTI_DIGITS_MTP);
	for (size_t i = 0; i < a->devices_n + a->ways_n; i++) {
		const struct audit_end *end = party_at(a, i).end;
		const struct audit_device *d = i < a->devices_n ? &a->devices[i] : NULL;

		if (bridges && d && d->phone_site && !sim_device_is_voice_mail(d->is))
			add_need(a, all, i, DB_MEDIA_BRIDGE);
		if (end->mtp)
			add_need(a, all, i, DB_MEDIA_MTP);
		for (size_t k = 0; mtps && d && d->is->kind == SIM_PORT && k < a->ways_n; k++)
			if (a->ways[k].trunk && !a->ways[k].end->mtp && reaches(a, &a->ways[k], d))
				add_digits(a, all, i, &a->ways[k]);
		for (size_t k = 0; d && d->end->codecs != DB_CODECS_ANY && k < a->ways_n; k++)
			if (differ(d->end, a->ways[k].end) && reaches(a, &a->ways[k], d))
				add_pair(a, all, i, a->devices_n + k);
	}
	for (size_t i = 0; i < json_array_size(a->media_needs); i++)
		if (all->list[i].type == DB_MEDIA_BRIDGE)
			add_conferences(a, all, &all->list[i]);
	for (size_t i = 0; i < a->plan->services_n; i++)
		AUDIT_EACH_WAY (way, a, audit_service_call(a, audit_healthy(a), i))
			if (a->plan->services[i].pattern && way->end->codecs != DB_CODECS_ANY)
				add_route(a, all, &a->plan->services[i], way);
	return all;
}

/* ---- without a failure --------------------------------------------------------------- */

static struct audit_finding *report_none(struct audit *a, const struct need *n, const char *name)
{
	struct audit_finding *k = audit_finding_add(a, AUDIT_SITE, kinds[n->type].none, name);

	k->summary =
		n->peers.n
			? audit_format(a,
				       "Calls between %s (G.711) and %s (G.729) fail, because "
				       "the first can use no transcoder.",
				       party_at(a, n->parties.of[0]).name,
				       party_at(a, n->peers.of[0]).name)
			: audit_format(a, "Devices in pool %s need %s, but can use none.", n->pool,
				       n->type == DB_MEDIA_BRIDGE ? "a bridge"
								  : "an MTP or transcoder");
	k->advice = "Add one to a group in their media resource group list.";
	audit_add_name(k->objects, n->site->name);
	return k;
}

static struct audit_finding *report_remote(struct audit *a, const struct need *n)
{
	const bool bridge = n->type == DB_MEDIA_BRIDGE;
	/* Without a CallManager, a site has no ad hoc conferences in a WAN failure anyway. */
	struct audit_finding *k =
		audit_finding_add(a, bridge && !n->site->nodes ? AUDIT_PAIR : AUDIT_SITE,
				  kinds[n->type].remote, n->site->name);
	uint32_t nodes = 0;

	AUDIT_EACH_INDEX (i, &n->end->usable)
		if (audit_resource_serves(&a->resources[i], n->type))
			nodes |= 1u << a->resources[i].host & ~1u;
	k->summary = audit_format(a,
				  "Site %s has no %s of its own that pool %s can use, so a WAN "
				  "failure silences %s.",
				  n->site->name, bridge ? "conference bridge" : "MTP", n->pool,
				  bridge ? "its conferences" : "its calls that require an MTP");
	k->advice = "Buy one for the site, and put it first in the media resource group list.";
	if (bridge) {
		AUDIT_FIX(a, k, "add", "mediaresource",
			  audit_new_name(a, n->site->name, (size_t)(n->site - a->sites), "bridge"),
			  "bridge", "--pool", n->pool);
		k->unless = "no-bridge";
	}
	audit_mention_places(a, k, nodes);
	return k;
}

static bool is_remote(const struct audit *a, const struct need *n)
{
	AUDIT_EACH_INDEX (i, &n->end->usable)
		if (a->resources[i].site == n->site &&
		    audit_resource_serves(&a->resources[i], n->type))
			return false;
	return kinds[n->type].remote != NULL;
}

struct audit_outcome audit_check_media(struct audit *a, const struct audit_subject *s)
{
	const struct need *n = &((const struct needs *)s->prepared)->list[s->i];
	struct audit_finding *k;

	if (!audit_find_resource(a, a->failures, false, n->end, n->type))
		k = report_none(a, n, s->name);
	else if (!is_remote(a, n))
		return audit_passed();
	else if (!(k = audit_finding_of(a, kinds[n->type].remote, n->site->name, NULL)))
		k = report_remote(a, n);
	audit_fix_menu(a, k, "devicepool", n->pool, "fkmediaresourcelist");
	return audit_failed(k);
}

/* ---- after a failure ----------------------------------------------------------------- */

/* The name of one of the parties that is in service on that side of the failure, or NULL. */
static const char *in_service(const struct audit *a, const struct audit_failure *f, bool isolated,
			      const struct audit_indexes *parties)
{
	AUDIT_EACH_INDEX (i, parties) {
		const struct party p = party_at(a, i);

		if ((p.site == f->wan) == isolated &&
		    (p.way	? audit_way_is_up(p.way, f)
		     : p.bridge ? audit_resource_is_up(p.bridge, f)
				: audit_at(a, f->state, i)))
			return p.name;
	}
	return NULL;
}

/* What the failure takes from the parties, as the start of a sentence; or NULL. */
static const char *loss_of(struct audit *a, const struct audit_failure *f, const struct need *n)
{
	const bool isolated = f->wan && n->site == f->wan;
	const char *party, *peer;

	if (audit_find_resource(a, f, isolated, n->end, n->type) ||
	    !(party = in_service(a, f, isolated, &n->parties)))
		return NULL;
	if (n->type == DB_MEDIA_BRIDGE)
		return audit_format(a, "Phones in pool %s cannot hold a conference", n->pool);
	if (n->digits)
		return audit_way_is_up(n->digits, f) && (n->digits->site == f->wan) == isolated
			       ? audit_format(a, "Callers on %s cannot %s %s", n->digits->name,
					      audit_mtp_is_vital(a, 0) ? "reach" : "send digits to",
					      party)
			       : NULL;
	if (n->type == DB_MEDIA_MTP)
		return audit_format(a, "Calls of %s %s", party,
				    audit_mtp_is_vital(a, 0)
					    ? "fail"
					    : "cannot be held, transferred or conferenced");
	peer = in_service(a, f, isolated, &n->peers);
	return peer ? audit_format(a, "Calls between %s (G.711) and %s (G.729) fail", party, peer)
		    : NULL;
}

/* Needs that lose the same resource in the same failure share a finding. */
static struct audit_finding *report_loss(struct audit *a, const struct audit_failure *f,
					 const struct need *n, const char *resource,
					 const char *loss)
{
	struct audit_finding *k = audit_finding_of(a, kinds[n->type].lost, resource, f);

	if (k && !a->by_site)
		return k;
	k = audit_finding_add(a, f->scope == AUDIT_PAIR ? AUDIT_PAIR : AUDIT_SITE,
			      kinds[n->type].lost, resource);
	k->summary = audit_format(a,
				  "%s %s: they need %s, and neither %s nor another is then "
				  "registered and reachable.",
				  loss, audit_when(a, f), audit_media_noun(n->type), resource);
	k->advice = "Add one that survives this failure to the media resource group list, and give "
		    "its pool a CallManager group that does too.";
	audit_fix_menu(a, k, "devicepool", n->pool, "fkmediaresourcelist");
	return k;
}

/* As for calls, the failures of servers, WAN links and hardware each have a finding. */
struct audit_outcome audit_check_media_failover(struct audit *a, const struct audit_subject *s)
{
	const struct need *n = &((const struct needs *)s->prepared)->list[s->i];
	const struct audit_resource *r =
		audit_find_resource(a, a->failures, false, n->end, n->type);
	struct audit_finding *found[3] = { 0 }, *last = NULL;

	if (!r)
		return audit_failed(audit_finding_of(a, kinds[n->type].none, NULL, NULL));
	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++) {
		struct audit_finding **k = &found[f->host ? 2 : f->wan != NULL];
		const char *loss = loss_of(a, f, n);

		if (!loss || (*k && !audit_is_like((*k)->failures.of[0], f)))
			continue;
		if (f->wan && is_remote(a, n)) {
			last = audit_finding_of(a, kinds[n->type].remote, n->site->name, NULL);
			continue;
		}
		if (!*k) {
			*k = report_loss(a, f, n, r->is->name, loss);
			audit_finding_about(*k, s->name);
			audit_add_name((*k)->objects, n->site->name);
			AUDIT_EACH_INDEX (i, &n->parties)
				if (i < a->devices_n)
					audit_finding_device(a, *k, i);
		}
		if (!audit_finding_shows(*k, f))
			audit_finding_failure(a, *k, f);
		last = *k;
	}
	return audit_outcome(last, NULL);
}

struct audit_finding *audit_media_cause(const struct audit *a, const struct audit_failure *f,
					const struct audit_call *call)
{
	struct audit_finding *k = audit_finding_of(
		a, f->scope ? kinds[call->lacks].lost : kinds[call->lacks].none, NULL, f);

	return k || !f->wan || !kinds[call->lacks].remote
		       ? k
		       : audit_finding_of(a, kinds[call->lacks].remote, NULL, NULL);
}
