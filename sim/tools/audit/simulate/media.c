#include "sim/tools/audit/simulate/media.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/trunk_place.h"

/* ---- reading ------------------------------------------------------------------------- */

static void read_resource(struct audit *a, struct audit_resource *r)
{
	uint32_t nodes[SIM_TOPOLOGY_MEMBERS];

	r->host = sim_resource_host(a->topology, r->is);
	r->site = r->host ? audit_node_site(a, r->host) : audit_pool_site(a, r->is->pool);
	for (size_t n = sim_resource_nodes(a->topology, r->is, nodes); n--;)
		r->nodes |= 1u << nodes[n] & audit_callmanagers(a);
	if (r->host)
		return;
	r->failure = &a->failures[a->failures_n++];
	*r->failure = (struct audit_failure){
		.name = audit_format(a, "media resource %s", r->is->name),
		.kind = "media_resource",
		.scope = AUDIT_SITE,
		.host = r->is->name,
		.host_site = r->site,
		.resource = true,
		.unplugs = audit_json_scratch(a, json_pack("[o]", sim_json_text(r->is->name))),
	};
}

/* The resources in the lists of device ?1 and of its pool, and those in no group. */
static const char usable_sql[] =
	"SELECT d.name FROM device o JOIN devicepool p ON p.pkid = o.fkdevicepool "
	"JOIN mediaresourcelistmember m "
	"ON m.fkmediaresourcelist IN (o.fkmediaresourcelist, p.fkmediaresourcelist) "
	"JOIN mediaresourcegroupmember g USING (fkmediaresourcegroup) "
	"JOIN device d ON d.pkid = g.fkdevice WHERE o.name = ?1 "
	"UNION SELECT name FROM device WHERE mediatype NOT NULL AND pkid NOT IN "
	"(SELECT fkdevice FROM mediaresourcegroupmember)";

struct reader {
	json_t *resources, *known; /* indexes, by name and by settings */
	struct audit_end **ends;
	size_t ends_n;
};

static const struct audit_end *shared_end(struct audit *a, struct reader *r, struct audit_end like,
					  const char *device, const char *pool_list)
{
	char key[2 * DB_NAME + 16];
	struct audit_end *end;
	size_t n = 0;

	snprintf(key, sizeof(key), "%d %d %s\n%s", like.mtp, (int)like.codecs, like.list,
		 pool_list);
	if (r->ends && json_object_get(r->known, key))
		return r->ends[json_integer_value(json_object_get(r->known, key))];
	json_object_set_new_nocheck(r->known, key, json_integer((json_int_t)r->ends_n));
	r->ends = (struct audit_end **)audit_grow(a, (void *)r->ends, r->ends_n,
						  sizeof(struct audit_end *));
	*(end = r->ends[r->ends_n++] = audit_alloc(a, 0, sizeof(*end))) = like;
	for (const char **row = audit_query(a, usable_sql, device, &n); n--; row++)
		audit_add_index(a, &end->usable,
				(size_t)json_integer_value(json_object_get(r->resources, *row)));
	return end;
}

/* Outside phones and software bridges have only G.711, and so have the CTI ports of Rehome's applications. That matters only
 * if something else has only G.729. */
void audit_read_media(struct audit *a)
{
	enum { NAME, LIST, MTP, CODECS, POOL_LIST, COLUMNS };
	struct reader r = { audit_json_scratch(a, json_object()),
			    .known = audit_json_scratch(a, json_object()) };
	const bool known = !audit_unchecked(a, "feature", "media resources");
	size_t n, g729;
	const char **row =
		audit_query(a,
			    "SELECT d.name, l.name, d.mtprequired, d.codecs, p.fkmediaresourcelist "
			    "FROM device d JOIN devicepool p ON p.pkid = d.fkdevicepool LEFT JOIN "
			    "mediaresourcelist l "
			    "ON l.pkid = coalesce(d.fkmediaresourcelist, p.fkmediaresourcelist)",
			    NULL, &n);

	audit_query(a, "SELECT 1 FROM device WHERE codecs = 3 LIMIT 1", NULL, &g729);
	a->resources = audit_alloc(a, a->topology->media_resources_n, sizeof(*a->resources));
	for (size_t i = 0; i < a->topology->media_resources_n; i++) {
		a->resources[i].is = &a->topology->media_resources[i];
		read_resource(a, &a->resources[i]);
		json_object_set_new_nocheck(r.resources, a->resources[i].is->name,
					    json_integer((json_int_t)i));
	}
	for (; n; n--, row += COLUMNS) {
		struct audit_device *d = audit_device(a, row[NAME]);
		const struct audit_way *way = d ? NULL : audit_way(a, row[NAME]);
		const json_t *resource = json_object_get(r.resources, row[NAME]);
		struct audit_end like = { row[LIST], known && *row[MTP] == 't',
					  .codecs = DB_CODECS_ANY };

		if (g729 && known)
			like.codecs = resource || (d && (d->is->outside || d->is->kind == SIM_PORT))
					      ? DB_CODECS_G711
					      : (enum db_codecs)(*row[CODECS] - '0');
		if (d || way || resource)
			*(d	? &d->end
			  : way ? &a->ways[way - a->ways].end
				: &a->resources[json_integer_value(resource)].end) =
				shared_end(a, &r, like, row[NAME], row[POOL_LIST]);
	}
}

/* ---- failures ------------------------------------------------------------------------ */

bool audit_resource_serves(const struct audit_resource *resource, enum db_media_type type)
{
	const struct db_media_resource *r = resource->is;
	static const int streams[] = { [DB_MEDIA_BRIDGE] = 3, [DB_MEDIA_MTP] = 2 };

	if (r->type == DB_MEDIA_TRANSCODER) /* it can act as an MTP */
		return type != DB_MEDIA_BRIDGE;
	return r->type == type && r->capacity >= streams[type];
}

bool audit_resource_is_up(const struct audit_resource *r, const struct audit_failure *f)
{
	return r->failure != f && !audit_has(f->nodes, r->host) &&
	       r->nodes & ~f->callmanagers & ~audit_cut_off(f, r->site);
}

const struct audit_resource *audit_find_resource(const struct audit *a,
						 const struct audit_failure *f, bool isolated,
						 const struct audit_end *end,
						 enum db_media_type type)
{
	AUDIT_EACH_INDEX (i, &end->usable) {
		const struct audit_resource *r = &a->resources[i];

		if (audit_resource_serves(r, type) && (r->site == f->wan) == isolated &&
		    audit_resource_is_up(r, f))
			return r;
	}
	return NULL;
}

bool audit_mtp_is_vital(const struct audit *a, unsigned node)
{
	return param_value(&a->params[node], PARAM_FAIL_CALL_WITHOUT_MTP);
}

const char *audit_media_noun(enum db_media_type type)
{
	return type == DB_MEDIA_BRIDGE ? "a conference bridge"
	       : type == DB_MEDIA_MTP  ? "an MTP"
				       : "a transcoder";
}

/* ---- calls --------------------------------------------------------------------------- */

struct party {
	const char *name;
	const struct audit_end *end; /* NULL if it is not known */
};

bool audit_way_lacks_mtp(const struct audit *a, const struct audit_failure *f, unsigned node,
			 const struct audit_way *way)
{
	return way->end && way->end->mtp && audit_mtp_is_vital(a, node) &&
	       !audit_find_resource(a, f, f->wan && audit_has(f->wan->nodes, node), way->end,
				    DB_MEDIA_MTP);
}

/* A G.729 party gets a transcoder from the list of the other, and then needs no MTP. */
static void judge_party(const struct audit *a, const struct audit_failure *f, unsigned node,
			struct party own, struct party other, struct audit_call *call)
{
	const bool transcoded = own.end && other.end && own.end->codecs == DB_CODECS_G729 &&
				other.end->codecs == DB_CODECS_G711;
	const enum db_media_type type = transcoded ? DB_MEDIA_TRANSCODER : DB_MEDIA_MTP;
	const struct party needy = transcoded ? other : own;

	if (!transcoded && !(own.end && own.end->mtp && audit_mtp_is_vital(a, node)))
		return;
	call->needs_media = true;
	if (call->lacks ||
	    audit_find_resource(a, f, f->wan && audit_has(f->wan->nodes, node), needy.end, type))
		return;
	call->lacks = (uint8_t)type;
	call->needy = needy.name;
}

static void judge_pair(const struct audit *a, const struct audit_failure *f, unsigned node,
		       struct party from, struct party to, struct audit_call *call)
{
	judge_party(a, f, node, from, to, call);
	judge_party(a, f, node, to, from, call);
}

static struct party party_of(const struct audit_device *d)
{
	return (struct party){ d->is->name, d->end };
}

void audit_judge_media(const struct audit *a, const struct audit_failure *f, unsigned node,
		       const struct audit_caller *caller, struct audit_call *call)
{
	const struct party from =
		caller ? party_of(&a->devices[caller->devices[0]]) : (struct party){ 0 };

	call->lacks = 0;
	call->needy = NULL;
	AUDIT_EACH_WAY (way, a, call) {
		const struct party to = { way->name, way->end };

		/* It needs its MTP before the codecs are known. */
		judge_party(a, f, node, to, (struct party){ 0 }, call);
		judge_pair(a, f, node, from, to, call);
	}
	if (call->ringing_n == 1)
		judge_pair(a, f, node, from, party_of(&a->devices[call->ringing[0]]), call);
}
