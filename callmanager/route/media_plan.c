#include "callmanager/route/media_plan.h"

#include <stdio.h>
#include <string.h>
#include <uthash.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/media_type.h"
#include "common/base/same_text.h"
#include "sdl/socket.h"

struct row {
	MediaConfig *is;
	struct row *next;
	UT_hash_handle hh;
};

/* A resource that is moving can have two of these for a moment. */
struct registration {
	MediaResource *is;
	struct registration *next;
};

struct use {
	struct sdl_pid user;
	uint64_t resource;
	uint32_t at, streams;
	MediaType type;
	struct use *next;
};

struct cm_media_plan {
	unsigned declared; /* a bit for each type */
	bool restricted;   /* a device has a codecs setting */
	struct row *members, *devices;
	struct registration *registrations;
	struct use *uses;
};

/* ---- the configuration ---------------------------------------------------------------------- */

struct cm_media_plan *cm_media_plan_new(void)
{
	return checked_calloc(1, sizeof(struct cm_media_plan));
}

void cm_media_plan_clear(struct cm_media_plan *plan)
{
	struct row *r = plan->devices, *next;

	HASH_CLEAR(hh, plan->devices);
	for (; r; r = next) {
		next = r->hh.next;
		LL_PREPEND(plan->members, r);
	}
	LL_FOREACH_SAFE(plan->members, r, next)
	{
		free(r->is);
		free(r);
	}
	plan->members = NULL;
	plan->declared = 0;
	plan->restricted = false;
}

void cm_media_plan_destroy(struct cm_media_plan **plan)
{
	struct registration *r, *next;
	struct use *u, *after;

	cm_media_plan_clear(*plan);
	LL_FOREACH_SAFE((*plan)->registrations, r, next)
	{
		free(r->is);
		free(r);
	}
	LL_FOREACH_SAFE((*plan)->uses, u, after)
	free(u);
	free(*plan);
	*plan = NULL;
}

void cm_media_plan_load(struct cm_media_plan *plan, const DbNumbersRes *page)
{
	struct row *r;

	if (!page->media)
		return;
	if (page->media->kind == MEDIA_CONFIG__KIND__DECLARED) {
		plan->declared |= 1u << page->media->value % MEDIA_TYPES;
		return;
	}
	r = checked_calloc(1, sizeof(*r));
	r->is = msg_clone(page->media);
	plan->restricted |= r->is->kind == MEDIA_CONFIG__KIND__DEVICE && r->is->value;
	if (r->is->kind == MEDIA_CONFIG__KIND__DEVICE)
		HASH_ADD_KEYPTR(hh, plan->devices, r->is->name, strlen(r->is->name), r);
	else
		LL_PREPEND(plan->members, r);
}

bool cm_media_configured(const struct sdl_process *self)
{
	return cm_context(self)->media_plan->declared || cm_context(self)->media_plan->restricted;
}

bool cm_media_declared(const struct sdl_process *self, MediaType type)
{
	return cm_context(self)->media_plan->declared >> type & 1;
}

bool cm_media_has_mtps(const struct sdl_process *self)
{
	return cm_media_declared(self, MEDIA_TYPE__MEDIA_MTP) ||
	       cm_media_declared(self, MEDIA_TYPE__MEDIA_TRANSCODER);
}

const MediaConfig *cm_media_device(const struct sdl_process *self, const char *name)
{
	static const MediaConfig none;
	const struct row *r;

	HASH_FIND_STR(cm_context(self)->media_plan->devices, name, r);
	return r ? r->is : &none;
}

/* ---- registrations -------------------------------------------------------------------------- */

static int64_t *counter(struct sdl_process *self, MediaType type, bool software, const char *what)
{
	char name[48];

	snprintf(name, sizeof(name), "%s%s", media_type(type, software)->counters, what);
	return sdl_tally(self, COUNTER_OF_CALLMANAGER, "", name);
}

/* A conference counts its own parties, at the node that runs it. */
static void count(struct sdl_process *self, const MediaResource *r, int64_t sign)
{
	int64_t used = 0;

	for (size_t i = 0; i < r->n_streams; i++)
		used += r->streams[i];
	*counter(self, r->type, r->host, "ResourceTotal") += sign * r->capacity;
	*counter(self, r->type, r->host, "ResourceAvailable") +=
		used < r->capacity ? sign * (r->capacity - used) : 0;
	if (r->type != MEDIA_TYPE__MEDIA_BRIDGE || !r->host)
		*counter(self, r->type, r->host, "ResourceActive") += sign * used;
}

static void raise_alarm(struct sdl_process *self, const MediaResource *r, bool registered)
{
	const uint8_t node = r->host ? (uint8_t)r->host : sdl_pid_unpack(r->pid).node;
	char model[12], address[SDL_ADDRESS_SIZE];
	const struct alarm_param params[] = {
		{ "DeviceName", r->name },
		{ "IPAddress", sdl_address_text(sdl_loopback_address(self, node, 0), address) },
		{ "Protocol", "SCCP" },
		{ "DeviceType", model },
		{ "Reason", cause_name(CAUSE_UNREG, CAUSE_UNREG_CONNECTIVITY_ERROR) },
	};

	snprintf(model, sizeof(model), "%u", media_type(r->type, r->host)->model);
	sdl_alarm(self, registered ? ALARM_DeviceRegistered : ALARM_DeviceUnregistered, params,
		  registered ? 4 : 5);
}

static void send_report(struct sdl_process *self, uint8_t node, const MediaResource *r)
{
	for (uint8_t to = 1; to <= SDL_NODES_MAX; to++)
		if ((!node || to == node) && to != sdl_self(self).node &&
		    sdl_link_up(self, to, SDL_APP_CALLMANAGER))
			sdl_send(self, cm_singleton(to, CM_MEDIA_RESOURCE_MANAGER),
				 SIG_MediaResourceInd, r);
}

static void unregister(struct sdl_process *self, struct registration *r)
{
	struct cm_media_plan *plan = cm_context(self)->media_plan;
	CcResource lost = CC_RESOURCE__INIT;

	lost.event = CC_RESOURCE__EVENT__UNREGISTERED;
	lost.type = r->is->type;
	for (const struct use *u = plan->uses; u; u = u->next)
		if (u->resource == r->is->pid && u->at == r->is->at)
			sdl_send(self, u->user, SIG_CcResourceInd, &lost);
	if (r->is->at == sdl_self(self).node) {
		count(self, r->is, -1);
		raise_alarm(self, r->is, false);
		r->is->at = 0;
		send_report(self, 0, r->is);
	}
	LL_DELETE(plan->registrations, r);
	free(r->is);
	free(r);
}

void cm_media_report(struct sdl_process *self, uint8_t node, const MediaResource *resource)
{
	struct cm_media_plan *plan = cm_context(self)->media_plan;
	struct registration *r = plan->registrations;

	while (r && (r->is->at != node || strcmp(r->is->name, resource->name) != 0))
		r = r->next;
	if (resource->at != node) {
		if (r)
			unregister(self, r);
		return;
	}
	if (!r) {
		r = checked_calloc(1, sizeof(*r));
		LL_APPEND(plan->registrations, r);
	}
	if (node == sdl_self(self).node) {
		if (r->is)
			count(self, r->is, -1);
		else
			raise_alarm(self, resource, true);
		count(self, resource, 1);
		send_report(self, 0, resource);
	}
	free(r->is);
	r->is = msg_clone(resource);
}

void cm_media_forget_node(struct sdl_process *self, uint8_t node)
{
	struct registration *r, *next;

	LL_FOREACH_SAFE(cm_context(self)->media_plan->registrations, r, next)
	if (r->is->at == node)
		unregister(self, r);
}

size_t cm_media_registered(const struct cm_media_plan *plan, uint8_t node)
{
	size_t n = 0;

	for (const struct registration *r = plan->registrations; r; r = r->next)
		n += r->is->at == node;
	return n;
}

void cm_media_announce(struct sdl_process *self, uint8_t node)
{
	for (const struct registration *r = cm_context(self)->media_plan->registrations; r;
	     r = r->next)
		if (r->is->at == sdl_self(self).node)
			send_report(self, node, r->is);
}

/* ---- allocation ----------------------------------------------------------------------------- */

static uint32_t used_streams(const struct sdl_process *self, const MediaResource *r)
{
	uint32_t n = 0;

	for (size_t node = 0; node < r->n_streams; node++)
		n += node == sdl_self(self).node ? 0 : r->streams[node];
	for (const struct use *u = cm_context(self)->media_plan->uses; u; u = u->next)
		n += u->resource == r->pid ? u->streams : 0;
	return n;
}

uint32_t cm_media_free_streams(const struct sdl_process *self, const MediaResource *resource)
{
	uint32_t used;

	for (const struct registration *r = cm_context(self)->media_plan->registrations; r;
	     r = r->next)
		resource = r->is->pid == resource->pid ? r->is : resource;
	used = used_streams(self, resource);
	return used < resource->capacity ? resource->capacity - used : 0;
}

enum { OF_POOL = 10000, UNGROUPED = 2 * OF_POOL, UNAVAILABLE };

static uint32_t rank_of(const struct cm_media_plan *plan, const MediaConfig *owner,
			const char *name)
{
	uint32_t rank = UNAVAILABLE;
	bool grouped = false;

	for (const struct row *r = plan->members; r; r = r->next) {
		uint32_t here = UNAVAILABLE;

		if (strcmp(r->is->name, name) != 0)
			continue;
		grouped = true;
		if (r->is->list && same_text(r->is->list, owner->list))
			here = r->is->value;
		else if (r->is->list && same_text(r->is->list, owner->pool_list))
			here = OF_POOL + r->is->value;
		rank = here < rank ? here : rank;
	}
	return grouped ? rank : UNGROUPED;
}

const MediaResource *cm_media_choose(struct sdl_process *self, MediaType type,
				     const MediaConfig *owner, uint32_t streams, CallNote *why_not)
{
	const struct cm_media_plan *plan = cm_context(self)->media_plan;
	const MediaResource *best = NULL;
	uint32_t best_rank = UINT32_MAX, best_used = 0;

	*why_not = *CM_NOTE_OF(NO_RESOURCE, .group = owner->list, .pool_list = owner->pool_list,
			       .value = type);
	for (const struct registration *r = plan->registrations; r; r = r->next) {
		const bool stands_in = type == MEDIA_TYPE__MEDIA_MTP &&
				       r->is->type == MEDIA_TYPE__MEDIA_TRANSCODER;
		uint32_t rank, used;

		if (r->is->type != type && !stands_in)
			continue;
		rank = rank_of(plan, owner, r->is->name);
		used = used_streams(self, r->is);
		if (rank == UNAVAILABLE) {
			why_not->to = r->is->name;
		} else if (used + (stands_in ? 1 : streams) > r->is->capacity &&
			   !sdl_mutant(self, MUTANT_RESOURCE_OVERBOOKED)) {
			why_not->pattern = r->is->name;
		} else if (rank < best_rank || (rank == best_rank && used < best_used)) {
			best = r->is;
			best_rank = rank;
			best_used = used;
		}
	}
	return best;
}

void cm_media_exhausted(struct sdl_process *self, const CallNote *why_not)
{
	const MediaType type = why_not->value;
	const struct alarm_param params[] = {
		{ "MediaResourceType", media_type(type, true)->noun },
		{ "MediaResourceListName", why_not->group ? why_not->group : "NULL_LIST" },
		{ "FullResource", why_not->pattern },
	};

	if (type != MEDIA_TYPE__MEDIA_BRIDGE) /* MediaResourceManager counts those */
		++*counter(self, type, true, "OutOfResources");
	sdl_alarm(self, ALARM_MediaResourceListExhausted, params, 3);
}

void cm_media_use(struct sdl_process *self, const MediaResource *resource, MediaUse use)
{
	struct cm_media_plan *plan = cm_context(self)->media_plan;
	struct use *u = plan->uses;

	while (u && (u->type != resource->type || !sdl_pid_equal(u->user, sdl_self(self))))
		u = u->next;
	if (!u) {
		u = checked_calloc(1, sizeof(*u));
		LL_PREPEND(plan->uses, u);
	}
	*u = (struct use){ sdl_self(self), resource->pid,  resource->at,
			   use.streams,	   resource->type, u->next };
	if (!use.streams || use.kept) {
		LL_DELETE(plan->uses, u);
		free(u);
	}
	use.base = (ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&media_use__descriptor);
	use.id = cm_line_call_id(self, sdl_self(self));
	use.type = resource->type;
	use.has_kept = use.has_gci = true;
	use.has_ip = use.has_port = use.has_peer_ip = use.has_peer_port = use.port != 0;
	/* It must get there before the requests that would close the ports. */
	if (use.kept && resource->bridge)
		sdl_send(self, sdl_pid_unpack(resource->bridge), SIG_MediaUseInd, &use);
	sdl_send(self, sdl_pid_unpack(resource->pid), SIG_MediaUseInd, &use);
}

void cm_media_plan_facts(const struct cm_media_plan *plan, struct sdl_facts *f)
{
	SDL_FACT(f, LOADED, NULL, "media types: %u, restricted %u", plan->declared,
		 plan->restricted);
	for (const struct row *r = plan->devices; r; r = r->hh.next)
		SDL_FACT(f, LOADED, r->is, "media settings of %s", r->is->name);
	for (const struct row *r = plan->members; r; r = r->next)
		SDL_FACT(f, LOADED, NULL, "%s in media list %s at %u", r->is->name, r->is->list,
			 r->is->value);
	for (const struct registration *r = plan->registrations; r; r = r->next)
		SDL_FACT(f, SHARED, r->is, "resource %s at node %u", r->is->name, r->is->at);
}
