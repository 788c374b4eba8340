/* Da: digit analysis. Knows every configured number and every registered line of the cluster,
 * routes, and is the door of its node for calls from other nodes. */
#include "callmanager/route/da.h"
#include "callmanager/route/hunt_plan.h"
#include "callmanager/route/media_plan.h"
#include "callmanager/route/outside_phones.h"
#include "callmanager/route/park_numbers.h"
#include "callmanager/route/trunk_plan.h"

#include <stdio.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/quick_text.h"

enum { READY = 0, LOADING = 1 };

static const struct sdl_state states[] = {
	[READY] = { "ready", 0, PARAM_NONE, "" },
	[LOADING] = { "loading", 0, PARAM_NONE, "the numbers from Db, which always answers" },
};

static sdl_handler on_load, on_numbers, on_digits, on_setup, on_forward_set, on_forwarded,
	on_forward;

static const struct sdl_row rows[] = {
	{ READY, SIG_DaLoadReq, on_load, TO(LOADING) },
	{ LOADING, SIG_DaLoadReq, sdl_save, 0 },
	{ LOADING, SIG_DbNumbersRes, on_numbers, TO(READY) },
	{ SDL_ANY, SIG_DaReq, on_digits, 0 },
	{ SDL_ANY, SIG_CcSetupReq, on_setup, 0 },
	{ SDL_ANY, SIG_DaRouteUsedInd, da_on_route_used, 0 },
	{ SDL_ANY, SIG_DaRouteTurnInd, da_on_route_used, 0 },
	{ SDL_ANY, SIG_DaAllowInd, da_on_allow, 0 },
	{ SDL_ANY, SIG_GatewayKeepAlive, da_on_gateway_poll, 0 },
	{ SDL_ANY, SIG_GatewayRegister, da_on_gateway_register, 0 },
	{ SDL_ANY, SIG_GatewaySetup, da_on_gateway_setup, 0 },
	{ SDL_ANY, SIG_CcTestCallReq, da_on_test_call, 0 },
	{ SDL_ANY, SIG_DaRegisterReq, da_on_register, 0 },
	{ SDL_ANY, SIG_DaRegisterInd, da_on_registered, 0 },
	{ SDL_ANY, SIG_DaUnregisterReq, da_on_unregister, 0 },
	{ SDL_ANY, SIG_DaUnregisterInd, da_on_unregistered, 0 },
	{ SDL_ANY, SIG_DaForwardReq, on_forward_set, 0 },
	{ SDL_ANY, SIG_DaForwardInd, on_forwarded, 0 },
	{ SDL_ANY, SIG_DbForwardRes, on_forward, 0 },
	{ SDL_ANY, SIG_DbChangeNotify, da_on_change, 0 },
	{ SDL_ANY, SIG_DaCheckDeviceInd, da_on_check_device, 0 },
	{ SDL_ANY, SIG_DbDeviceRes, da_on_device, 0 },
	{ SDL_ANY, SIG_DbRetryTimer, da_on_retry, 0 },
	{ SDL_ANY, SIG_SdlLinkInService, da_on_link_up, 0 },
	{ SDL_ANY, SIG_SdlLinkOutOfService, da_on_link_down, 0 },
};

static int start(struct sdl_process *self)
{
	struct da *da = sdl_data(self);

	da->registry = cm_registry_new(sdl_self(self).node);
	cm_context(self)->registry = da->registry;
	cm_context(self)->hunt_plan = cm_hunt_plan_new();
	cm_context(self)->media_plan = cm_media_plan_new();
	cm_context(self)->outside_phones = cm_outside_phones_new();
	cm_context(self)->trunk_plan = cm_trunk_plan_new(sdl_self(self).node);
	sdl_watch(self, 0, SDL_APP_CALLMANAGER);
	return READY;
}

static void stop(struct sdl_process *self)
{
	struct da *da = sdl_data(self);

	da_load_discard(da);
	da_unread_discard(da);
	cm_context(self)->registry = NULL;
	cm_registry_destroy(&da->registry);
	cm_hunt_plan_destroy(&cm_context(self)->hunt_plan);
	cm_media_plan_destroy(&cm_context(self)->media_plan);
	cm_outside_phones_destroy(&cm_context(self)->outside_phones);
	cm_trunk_plan_destroy(&cm_context(self)->trunk_plan);
}

/* ---- numbers -------------------------------------------------------------------------------- */

static int on_load(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	DbNumbersReq req = DB_NUMBERS_REQ__INIT;

	da->loader = sig->from;
	sdl_send(self, sdl_local(self, CM_DB), SIG_DbNumbersReq, &req);
	sdl_send(self, sdl_local(self, CM_PARK_MANAGER), SIG_CcParkLoadReq, NULL);
	return LOADING;
}

static int on_numbers(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const DbNumbersRes *res = sig->msg;
	CcInitResult done = CC_INIT_RESULT__INIT;

	done.ok = res->result == DB_RESULT__DB_OK;
	done.text = res->text;
	if (done.ok && res->more) {
		da_load_keep(da, sig);
		return LOADING;
	}
	if (done.ok) /* else what is known stays: better old numbers than none */
		da_load_apply(self, res);
	da_load_discard(da);
	sdl_send(self, da->loader, SIG_DaLoadRes, &done);
	return READY;
}

/* The devices of a shared line, as they are found. */
struct appearances {
	DaAppearance *rows;
	DaAppearance **list;
	size_t n;
};

static void add_appearance(void *arg, const struct cm_registration *is)
{
	struct appearances *all = arg;

	all->rows = checked_realloc(all->rows, (all->n + 1) * sizeof *all->rows);
	da_appearance__init(&all->rows[all->n]);
	all->rows[all->n].device = (char *)is->device;
	all->rows[all->n++].node = is->node;
}

static void list_appearances(struct sdl_process *self, const struct cm_route *route,
			     struct appearances *all)
{
	const struct da *da = sdl_data(self);

	if (route->result != DA_RESULT__DA_SHARED)
		return;
	cm_registry_each_appearance(da->registry, route->dn, route->partition, add_appearance, all);
	all->list = checked_calloc(all->n, sizeof *all->list);
	for (size_t i = 0; i < all->n; i++)
		all->list[i] = &all->rows[i];
}

static void answer(struct sdl_process *self, const struct sdl_signal *sig,
		   const struct cm_route *route, struct cm_notes *notes)
{
	const DaReq *req = sig->msg;
	bool forward = route->result == DA_RESULT__DA_FORWARD;
	CcScope scope = cm_scope_message(&route->forward.scope);
	struct appearances all = { .n = 0 };
	DaRes res = DA_RES__INIT;

	list_appearances(self, route, &all);
	res.digits = req->digits;
	res.result = route->result;
	res.has_node = route->result == DA_RESULT__DA_ROUTE;
	res.node = route->node;
	res.forward = (char *)route->forward.to;
	res.name = (char *)route->forward.from_name;
	res.scope = forward ? &scope : NULL;
	res.has_reason = forward;
	res.reason = route->reason;
	res.has_cause = route->cause != 0;
	res.cause = route->cause;
	res.dn = (char *)route->dn;
	res.partition = (char *)route->partition;
	res.called = route->dn ? (char *)route->called : NULL;
	res.calling = route->dn && req->calling && strcmp(route->calling, req->calling) != 0
			      ? (char *)route->calling
			      : NULL;
	res.hunt = route->hunt;
	if (route->result == DA_RESULT__DA_TRUNK)
		res.route = da_route(self, route->pattern, req, notes);
	res.note = notes->list;
	res.n_note = route->result == DA_RESULT__DA_MORE ? 0 : notes->n;
	res.appearance = all.list;
	res.n_appearance = all.n;
	sdl_send(self, sig->from, SIG_DaRes, &res);
	free(all.list);
	free(all.rows);
}

/* What is nobody's number may be a park number, or become one: as dialed, or as patterns left it. */
static void route_park(struct sdl_process *self, const struct cm_query *req, struct cm_route *route,
		       struct cm_notes *notes)
{
	const struct cm_park_numbers *park = cm_context(self)->park_numbers;
	const struct cm_park_caller dialed = { cm_context(self)->registry, req->scope };
	struct cm_park_caller translated = { dialed.registry, route->scope };

	if (route->result != DA_RESULT__DA_NONE || route->cause != CAUSE_CALL_UNALLOCATEDNUMBER)
		return;
	if (!req->complete && cm_park_numbers_longer(park, &dialed, req->digits)) {
		*route = (struct cm_route){ .result = DA_RESULT__DA_MORE };
		return;
	}
	if (cm_park_numbers_node(park, &dialed, req->digits, NULL)) {
		translated = dialed;
		notes->n = 1;
		text_copy(route->called, sizeof route->called, req->digits);
		text_copy(route->calling, sizeof route->calling, req->calling);
	}
	route->node = cm_park_numbers_node(park, &translated, route->called, &route->partition);
	if (!route->node) {
		CallNote *miss = notes->list[notes->n - 1];
		const char *partition;

		if (miss->kind == NOTED(NO_MATCH) && !miss->partition &&
		    cm_park_numbers_node(park, NULL, route->called, &partition)) {
			miss->pattern = miss->number;
			miss->partition = (char *)partition;
		}
		return;
	}
	route->result = DA_RESULT__DA_ROUTE;
	route->cause = 0;
	route->dn = route->called;
	notes->n--; /* it said that nothing matches */
	cm_notes_add(notes, CM_NOTE_OF(PARK_NUMBER, .number = route->called, .node = route->node,
				       .partition = (char *)route->partition));
}

static int on_digits(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const DaReq *req = sig->msg;
	struct cm_notes notes;
	char start[CM_DN_SIZE];
	const struct cm_query q = { .digits = req->urgent ? start : req->digits,
				    .keys = req->urgent ? req->digits : NULL,
				    .complete = req->complete,
				    .scope = cm_scope_of(req->scope),
				    .calling = req->calling,
				    .external = req->external,
				    .notes = &notes };
	struct cm_route route;

	notes.n = 0;
	if (req->urgent)
		snprintf(start, sizeof(start), "%.*s", (int)req->urgent, req->digits);
	route = cm_registry_route(da->registry, &q);
	route_park(self, &q, &route, &notes);
	if (route.result == DA_RESULT__DA_FORWARD && sdl_mutant(self, MUTANT_NO_CFNA_WHEN_CLOSED))
		route = (struct cm_route){ .result = DA_RESULT__DA_NONE,
					   .cause = CAUSE_CALL_UNALLOCATEDNUMBER };
	answer(self, sig, &route, &notes);
	return sdl_state(self);
}

/* A call for a line of this node. The caller may have learnt of it before it went away. */
static int on_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct da *da = sdl_data(self);
	const CcSetup *setup = sig->msg;
	const char *dn = setup->dn ? setup->dn : setup->called;
	struct sdl_pid line = cm_registry_line(da->registry, dn, setup->partition, setup->device);
	CcSetupRej rej = CC_SETUP_REJ__INIT;
	CtiParty party = CTI_PARTY__INIT;
	struct cm_forward forward;
	CcScope scope;

	if (setup->route)
		return da_on_trunk_setup(self, sig);
	if (!sdl_pid_none(line)) {
		sdl_relay(self, line, sig);
		return sdl_state(self);
	}
	if (cm_park_numbers_has(cm_context(self)->park_numbers, sdl_self(self).node, setup->called,
				setup->partition)) {
		sdl_relay(self, sdl_local(self, CM_PARK_MANAGER), sig);
		return sdl_state(self);
	}
	forward = cm_registry_forward(da->registry, dn, setup->partition, setup->has_max_forwards,
				      &rej.reason);
	CM_NOTE(self, setup->gci, UNREGISTERED, .number = setup->called, .pattern = (char *)dn,
		.partition = setup->partition, .device = setup->device,
		.forward = setup->has_hunted ? FORWARD(NONE) : forward.kind,
		.to = (char *)forward.to);
	scope = cm_scope_message(&forward.scope);
	rej.setup = setup->setup;
	rej.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
	rej.forward = (char *)forward.to;
	rej.has_reason = rej.forward != NULL;
	CM_FORWARD_PUT(self, &rej, &forward);
	rej.scope = forward.to ? &scope : NULL;
	rej.dn = setup->called;
	party.dn = (char *)dn;
	party.partition = setup->partition;
	party.name = (char *)forward.from_name;
	rej.party = forward.to ? &party : NULL;
	sdl_send(self, sig->from, SIG_CcSetupRej, &rej);
	return sdl_state(self);
}

/* ---- forwards ------------------------------------------------------------------------------- */

/* What it is now the database says: who was written last wins, whoever is heard last. */
void da_ask_forward(void *arg, const char *dn, const char *partition)
{
	struct sdl_process *self = arg;
	DbForwardReq req = DB_FORWARD_REQ__INIT;

	req.dn = (char *)dn;
	req.partition = (char *)partition;
	sdl_send(self, sdl_local(self, CM_DB), SIG_DbForwardReq, &req);
}

struct forward_told {
	struct sdl_process *self;
	const DaForward *forward;
};

static void tell_forward(void *arg, const struct cm_registration *is)
{
	const struct forward_told *told = arg;

	sdl_send(told->self, is->device_pid, SIG_CcForwardInd, told->forward);
}

static void forward_all(struct sdl_process *self, const DaForward *f)
{
	struct da *da = sdl_data(self);
	struct forward_told told = { self, f };

	cm_registry_set_forward_all(da->registry, f->dn, f->partition, f->number, f->css);
	cm_registry_each_of(da->registry, f->dn, f->partition, tell_forward, &told);
}

/* A user or an application has set it here (USR-02). */
static void announce_forward(struct sdl_process *self, const DaForward *f)
{
	struct da *da = sdl_data(self);
	DaForward ind = DA_FORWARD__INIT;

	cm_registry_mark_forward(da->registry, f->dn, f->partition);
	forward_all(self, f);
	ind.dn = f->dn;
	ind.partition = f->partition;
	da_tell_others(self, SIG_DaForwardInd, &ind);
}

static int on_forward_set(struct sdl_process *self, const struct sdl_signal *sig)
{
	announce_forward(self, sig->msg);
	return sdl_state(self);
}

/* From another node, or from a station that has stopped during its write. The database answers in
 * order, so the other nodes are told only when that write is done. */
static int on_forwarded(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DaForward *ind = sig->msg;
	DbForwardReq req = DB_FORWARD_REQ__INIT;

	req.dn = ind->dn;
	req.partition = ind->partition;
	req.has_asker = sig->from.node == sdl_self(self).node;
	req.asker = sdl_pid_pack(sig->from);
	sdl_send(self, sdl_local(self, CM_DB), SIG_DbForwardReq, &req);
	return sdl_state(self);
}

static int on_forward(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbForwardRes *res = sig->msg;
	DaForward f = DA_FORWARD__INIT;

	da_unread_keep(self, res->result, true, res->dn, res->partition);
	if (res->result != DB_RESULT__DB_OK)
		return sdl_state(self);
	f.dn = res->dn;
	f.partition = res->partition;
	f.number = res->number;
	f.css = res->css;
	f.has_message_waiting = f.message_waiting = res->message_waiting;
	if (res->has_asker)
		announce_forward(self, &f);
	else
		forward_all(self, &f);
	return sdl_state(self);
}

static void facts(struct sdl_process *self, struct sdl_facts *f)
{
	const struct cm_context *context = cm_context(self);

	cm_registry_facts(context->registry, f);
	cm_hunt_plan_facts(context->hunt_plan, f);
	cm_media_plan_facts(context->media_plan, f);
	cm_trunk_plan_facts(context->trunk_plan, f);
	cm_park_numbers_facts(context->park_numbers, f);
	cm_outside_facts(self, f);
}

const struct sdl_type cm_da = {
	.name = "Da",
	.number = CM_DA,
	.at_start = true,
	.size = sizeof(struct da),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.start = start,
	.stop = stop,
	.facts = facts,
};
