/* The requests on lines and calls, and their replies. */
#include "ctimanager/client/tapi/internal.h"

#define REQUESTS_MAX 4096
#define NUMBER_MAX   50
#define PENDING	     (LINECALLSTATE_ONHOLDPENDTRANSFER | LINECALLSTATE_ONHOLDPENDCONF)
#define HELD	     (LINECALLSTATE_ONHOLD | PENDING)
#define RINGING	     (LINECALLSTATE_OFFERING | LINECALLSTATE_ACCEPTED)
#define CONNECTED    LINECALLSTATE_CONNECTED
#define CONSULTING   (CONNECTED | LINECALLSTATE_RINGBACK | LINECALLSTATE_PROCEEDING | HELD)

/* The states in which a feature can be used. */
static const struct {
	uint32_t feature, states;
} features[] = {
	{ LINECALLFEATURE_ACCEPT, LINECALLSTATE_OFFERING },
	{ LINECALLFEATURE_ANSWER, RINGING },
	{ LINECALLFEATURE_DROP, ~(uint32_t)(LINECALLSTATE_IDLE | LINECALLSTATE_CONFERENCED) },
	{ LINECALLFEATURE_HOLD, CONNECTED },
	{ LINECALLFEATURE_UNHOLD, HELD },
	{ LINECALLFEATURE_DIAL,
	  LINECALLSTATE_DIALTONE | LINECALLSTATE_DIALING | LINECALLSTATE_UNKNOWN },
	{ LINECALLFEATURE_REDIRECT, RINGING | CONNECTED | LINECALLSTATE_ONHOLD },
	{ LINECALLFEATURE_BLINDTRANSFER, CONNECTED | LINECALLSTATE_ONHOLD },
	{ LINECALLFEATURE_PARK, CONNECTED },
	{ LINECALLFEATURE_GENERATEDIGITS, CONNECTED },
	{ LINECALLFEATURE_MONITORDIGITS, ~(uint32_t)LINECALLSTATE_IDLE },
	{ LINECALLFEATURE_SETUPTRANSFER, CONNECTED | LINECALLSTATE_ONHOLD },
	{ LINECALLFEATURE_COMPLETETRANSF, CONNECTED | HELD },
	{ LINECALLFEATURE_SETUPCONF, CONNECTED | LINECALLSTATE_ONHOLD },
	{ LINECALLFEATURE_PREPAREADDCONF, CONNECTED | LINECALLSTATE_ONHOLD },
	{ LINECALLFEATURE_ADDTOCONF, CONNECTED | HELD },
};

static const struct {
	const char *name, *field;
	uint32_t feature;
} actions[] = {
	[TAPI_ACCEPT] = { "CallAccept", NULL, LINECALLFEATURE_ACCEPT },
	[TAPI_ANSWER] = { "CallAnswer", NULL, LINECALLFEATURE_ANSWER },
	[TAPI_DROP] = { "CallDisconnect", NULL, LINECALLFEATURE_DROP },
	[TAPI_HOLD] = { "CallHold", NULL, LINECALLFEATURE_HOLD },
	[TAPI_UNHOLD] = { "CallRetrieve", NULL, LINECALLFEATURE_UNHOLD },
	[TAPI_DIAL] = { "CallDial", "digits", LINECALLFEATURE_DIAL },
	[TAPI_REDIRECT] = { "CallRedirect", "destination", LINECALLFEATURE_REDIRECT },
	[TAPI_BLIND_TRANSFER] = { "CallBlindTransfer", "destination",
				  LINECALLFEATURE_BLINDTRANSFER },
};

uint32_t tapi_call_features(const struct tapi_view *view)
{
	const uint32_t of_conference = LINECALLFEATURE_PREPAREADDCONF | LINECALLFEATURE_ADDTOCONF;
	uint32_t usable = 0;

	for (size_t i = 0; i < TAPI_COUNT(features); i++)
		if (!view || features[i].states & view->call->state)
			usable |= features[i].feature;
	if (!view)
		return usable;
	if (view->privilege != LINECALLPRIVILEGE_OWNER ||
	    (view->call->remote && view->call->state == CONNECTED))
		return usable & LINECALLFEATURE_MONITORDIGITS;
	return usable & ~(view->call->is_conference ? LINECALLFEATURE_SETUPCONF : of_conference);
}

uint32_t tapi_address_features(const struct tapi_line *line, bool now)
{
	uint32_t calling =
		LINEADDRFEATURE_MAKECALL | LINEADDRFEATURE_UNPARK | LINEADDRFEATURE_PICKUP;

	if (now && !line->in_service)
		return 0;
	return LINEADDRFEATURE_FORWARD | (line->device->kind == TAPI_ROUTE_POINT ? 0 : calling);
}

static int32_t check_room(struct tapi_service *s)
{
	if (s->requests_n < REQUESTS_MAX)
		return 0;
	return tapi_fail(s, LINEERR_RESOURCEUNAVAIL, "%d requests await their replies",
			 REQUESTS_MAX);
}

int32_t tapi_check_owner(struct tapi_service *s, uint32_t handle, struct tapi_view **view)
{
	int32_t error = tapi_view(s, handle, view);

	if (!error && (*view)->privilege != LINECALLPRIVILEGE_OWNER)
		return tapi_fail(s, LINEERR_NOTOWNER,
				 "handle 0x%x only monitors its call; use lineSetCallPrivilege",
				 handle);
	return error;
}

int32_t tapi_owned(struct tapi_service *s, uint32_t handle, uint32_t feature,
		   struct tapi_view **view)
{
	int32_t error = tapi_check_owner(s, handle, view);

	if (!error && !(tapi_call_features(*view) & feature))
		return tapi_fail(s, LINEERR_INVALCALLSTATE,
				 "call 0x%x on %s is in state 0x%x, which does not allow it",
				 handle, (*view)->call->line->dn, (*view)->call->state);
	return error ? error : check_room(s);
}

int32_t tapi_usable(struct tapi_service *s, const struct tapi_open *open)
{
	if (open->stage != TAPI_ACTIVE)
		return tapi_fail(
			s, LINEERR_INVALLINESTATE,
			"%s was opened with a flag in the extension version, and is not open "
			"until lineDevSpecific has registered it",
			open->line->dn);
	if (!open->line->in_service)
		return tapi_fail(s, LINEERR_RESOURCEUNAVAIL, "%s %s is out of service%s",
				 open->device->name, open->line->dn,
				 open->device->kind == TAPI_PORT &&
						 open->media.registration == TAPI_WATCH
					 ? "; to register a CTI port, open it with "
					   "LINEMEDIAMODE_AUTOMATEDVOICE"
					 : "");
	return check_room(s);
}

int32_t tapi_number(struct tapi_service *s, const char *dialable, bool required,
		    char number[TAPI_NUMBER_SIZE])
{
	const char *c = dialable + strspn(dialable, " ");
	size_t n = 0;

	if (*c && strchr("TPtp", *c))
		c++;
	/* A subaddress, a name and further addresses follow these characters. */
	for (; *c && !strchr("|^\r\n", *c); c++) {
		if (strchr(" -().,;", *c))
			continue;
		if (!strchr("0123456789*#+ABCD", *c) || n == NUMBER_MAX)
			return tapi_fail(s, LINEERR_INVALADDRESS,
					 "the address must have at most %d of 0-9 * # + A-D",
					 NUMBER_MAX);
		number[n++] = *c;
	}
	number[n] = '\0';
	return n || !required ? 0 : tapi_fail(s, LINEERR_INVALADDRESS, "the address is empty");
}

int32_t tapi_reply_now(struct tapi_service *s, struct tapi_open *open, int32_t result)
{
	int32_t id = tapi_new_request_id(s);

	tapi_post(s, open, 0, open->line ? LINE_REPLY : PHONE_REPLY, (uint32_t)id, (uint32_t)result,
		  0);
	return id;
}

static bool has_consultation(const struct tapi_call *leg)
{
	for (const struct tapi_call *call = leg->line->calls; call; call = call->next)
		if (!strcmp(call->primary, leg->wire))
			return true;
	return false;
}

/* `wire` names the call that the request has made. */
static void reply(struct tapi_service *s, const struct tapi_request *request, int32_t error,
		  const char *wire)
{
	struct tapi_open *open = tapi_get(s, TAPI_KEY_OPEN, &request->open);
	struct tapi_call *leg = tapi_get(s, TAPI_KEY_CALL, request->leg), *made;
	struct tapi_view *view = NULL;

	if ((error || !open) && leg && request->holds && !has_consultation(leg))
		tapi_hold_for(s, leg, LINECALLSTATE_ONHOLD);
	if (!open)
		return;
	if (!error && ((request->conference && !leg) || (request->made && !*wire))) {
		TAPI_COPY(s->cause, "the call has ended");
		error = LINEERR_INVALCALLSTATE;
	}
	if (error)
		tapi_fail(s, error, "request %d: %s", request->id, s->cause);
	if (!error && request->made) {
		made = tapi_get(s, TAPI_KEY_CALL, wire);
		made = made ? made : tapi_call_new(s, open->line, wire);
		TAPI_COPY(made->app_name, open->app->name);
		view = tapi_view_new(s, open, made, request->made, LINECALLPRIVILEGE_OWNER);
	}
	tapi_post(s, open, 0, LINE_REPLY, (uint32_t)request->id, (uint32_t)error, 0);
	if (!error && request->conference)
		tapi_conference_of(s, leg, open, request->conference);
	if (view && view->call->announced)
		tapi_post_state(s, view);
}

static void on_reply(struct tapi_service *s, struct tapi_request *request, int32_t error,
		     struct tapi_json response)
{
	if (!error && request->buffer && tapi_get(s, TAPI_KEY_OPEN, &request->open))
		s->host.parked(s->host.data, request->buffer, tapi_json_text(response, "number"));
	reply(s, request, error, tapi_json_text(response, "call"));
}

void tapi_reply_early(struct tapi_service *s, const struct tapi_call *leg, enum tapi_effect effect)
{
	for (struct tapi_request *request = s->requests; request; request = request->next) {
		if (request->effect != effect ||
		    (request->made ? request->line != leg->line
				   : strcmp(request->leg, leg->wire) != 0))
			continue;
		request->effect = TAPI_NO_EFFECT;
		request->done = NULL;
		reply(s, request, 0, leg->wire);
		return;
	}
}

void tapi_cancel_requests(struct tapi_service *s, const struct tapi_open *open)
{
	for (struct tapi_request *request = s->requests; request; request = request->next) {
		if (request->open != open->handle || request->done != on_reply)
			continue;
		request->effect = TAPI_NO_EFFECT;
		request->done = NULL;
		reply(s, request, LINEERR_OPERATIONFAILED, "");
	}
}

struct tapi_request *tapi_ask_for(struct tapi_service *s, const struct tapi_open *open,
				  const char *name)
{
	struct tapi_request *request = tapi_ask(s, name, on_reply);

	request->open = open->handle;
	return request;
}

struct tapi_request *tapi_ask_call(struct tapi_service *s, const struct tapi_view *view,
				   const char *name)
{
	struct tapi_request *request = tapi_ask_for(s, view->open, name);

	request->call = view->handle;
	TAPI_COPY(request->leg, view->call->wire);
	tapi_put_text(s, "call", view->call->wire);
	return request;
}

/* A request with a number in `field`, which creates a call if `call` is not NULL. */
static int32_t ask_line(struct tapi_service *s, uint32_t line, const char *name, const char *field,
			const char *dialable, uint32_t *call)
{
	char number[TAPI_NUMBER_SIZE];
	struct tapi_request *request;
	struct tapi_open *open;
	int32_t error = tapi_opened(s, TAPI_LINE, line, &open);

	if (error || (error = tapi_number(s, dialable, !strcmp(field, "number"), number)) ||
	    (error = tapi_usable(s, open)))
		return error;
	if (call && open->device->kind == TAPI_ROUTE_POINT)
		return tapi_fail(s, LINEERR_OPERATIONUNAVAIL, "a route point cannot make calls");
	request = tapi_ask_for(s, open, name);
	if (call)
		*call = request->made = tapi_new_handle(s);
	request->line = open->line;
	request->effect = !strcmp(name, "LineCallUnPark")   ? TAPI_UNPARKED_CALL
			  : !strcmp(name, "LineCallPickup") ? TAPI_PICKED_UP_CALL
							    : TAPI_NO_EFFECT;
	tapi_put_text(s, "line_handle", open->line->wire);
	tapi_put_text(s, field, number);
	return tapi_send(s);
}

int32_t tapi_make_call(struct tapi_service *s, uint32_t line, const char *number, uint32_t *call)
{
	return ask_line(s, line, "LineCallInitiate", "called", number, call);
}

int32_t tapi_unpark(struct tapi_service *s, uint32_t line, const char *number, uint32_t *call)
{
	return ask_line(s, line, "LineCallUnPark", "number", number, call);
}

int32_t tapi_pickup(struct tapi_service *s, uint32_t line, const char *group, uint32_t *call)
{
	return ask_line(s, line, "LineCallPickup", "group", group, call);
}

int32_t tapi_forward(struct tapi_service *s, uint32_t line, const char *number)
{
	return ask_line(s, line, "LineSetForward", "destination", number, NULL);
}

int32_t tapi_act(struct tapi_service *s, enum tapi_action action, uint32_t call,
		 const char *dialable)
{
	char number[TAPI_NUMBER_SIZE];
	struct tapi_view *view;
	int32_t error = tapi_owned(s, call, actions[action].feature, &view);

	if (error || (actions[action].field && (error = tapi_number(s, dialable, true, number))))
		return error;
	if (action <= TAPI_ANSWER && !*view->call->app_name)
		TAPI_COPY(view->call->app_name, view->open->app->name);
	tapi_ask_call(s, view, actions[action].name);
	if (actions[action].field)
		tapi_put_text(s, actions[action].field, number);
	/* When the caller leaves, the other party calls the destination. */
	if (action == TAPI_REDIRECT && (view->call->outgoing || view->call->reversed))
		tapi_put_json(s, "reset_original_called", "true");
	return tapi_send(s);
}

bool tapi_await_answer(struct tapi_service *s, uint32_t call, int64_t *left_ms, uint32_t step_ms)
{
	const uint32_t dialing =
		LINECALLSTATE_UNKNOWN | LINECALLSTATE_DIALTONE | LINECALLSTATE_DIALING;
	struct tapi_view *view = tapi_get(s, TAPI_KEY_VIEW, &call);
	const struct tapi_request *making;

	if (!view) {
		DL_SEARCH_SCALAR(s->requests, making, made, call);
		return making != NULL;
	}
	if (!(view->call->state & (LINECALLSTATE_PROCEEDING | LINECALLSTATE_RINGBACK)))
		return view->call->state & dialing;
	if (*left_ms > 0) {
		*left_ms -= step_ms;
		return true;
	}
	view->call->unanswered = true;
	tapi_ask_call(s, view, "CallDisconnect")->done = NULL;
	tapi_send(s);
	return false;
}

int32_t tapi_park(struct tapi_service *s, uint32_t call, void *buffer)
{
	struct tapi_view *view;
	int32_t error = tapi_owned(s, call, LINECALLFEATURE_PARK, &view);

	if (error)
		return error;
	tapi_ask_call(s, view, "CallPark")->buffer = buffer;
	return tapi_send(s);
}

static void on_generated(struct tapi_service *s, struct tapi_request *request, int32_t error,
			 struct tapi_json response)
{
	const struct tapi_view *view = tapi_get(s, TAPI_KEY_VIEW, &request->call);

	(void)response;
	if (error)
		tapi_log(s, "%s: canceled: %s", request->function, s->cause);
	if (view)
		tapi_post(s, view->open, view->handle, LINE_GENERATE,
			  error ? LINEGENERATETERM_CANCEL : LINEGENERATETERM_DONE, 0, 0);
}

int32_t tapi_generate_digits(struct tapi_service *s, uint32_t call, uint32_t mode,
			     const char *digits)
{
	struct tapi_view *view;
	int32_t error = tapi_owned(s, call, LINECALLFEATURE_GENERATEDIGITS, &view);

	if (error)
		return error;
	if (mode != LINEDIGITMODE_DTMF)
		return tapi_fail(s, LINEERR_INVALDIGITMODE, "only DTMF can be generated");
	if (digits[strspn(digits, "0123456789*#ABCD")])
		return tapi_fail(s, LINEERR_INVALDIGITS, "digits are 0-9 * # A-D");
	if (*digits) {
		tapi_ask_call(s, view, "CallPlayDtmf")->done = on_generated;
		tapi_put_text(s, "digits", digits);
		tapi_send(s);
	}
	return 0;
}

int32_t tapi_monitor_digits(struct tapi_service *s, uint32_t call, uint32_t modes)
{
	struct tapi_view *view;
	int32_t error = tapi_view(s, call, &view);

	if (error)
		return error;
	if (view->call->state == LINECALLSTATE_IDLE)
		return tapi_fail(s, LINEERR_INVALCALLSTATE, "call 0x%x is idle", call);
	if (modes & ~(uint32_t)LINEDIGITMODE_DTMF)
		return tapi_fail(s, LINEERR_INVALDIGITMODE, "only DTMF can be monitored");
	view->digit_modes = modes;
	return 0;
}

static int32_t begin_consultation(struct tapi_service *s, uint32_t call, uint32_t feature,
				  const char *dialable, uint32_t *conference, uint32_t *made)
{
	bool transfer = feature == LINECALLFEATURE_SETUPTRANSFER;
	char number[TAPI_NUMBER_SIZE];
	struct tapi_request *request;
	struct tapi_view *view;
	int32_t error = tapi_owned(s, call, feature, &view);

	if (error || (error = tapi_number(s, dialable, false, number)))
		return error;
	view->call->held_state =
		transfer ? LINECALLSTATE_ONHOLDPENDTRANSFER : LINECALLSTATE_ONHOLDPENDCONF;
	request = tapi_ask_call(s, view, transfer ? "CallSetupTransfer" : "CallSetupConference");
	request->holds = true;
	if (conference)
		*conference = request->conference = tapi_new_handle(s);
	*made = request->made = tapi_new_handle(s);
	tapi_put_text(s, "destination", number);
	return tapi_send(s);
}

int32_t tapi_setup_transfer(struct tapi_service *s, uint32_t call, const char *number,
			    uint32_t *consult)
{
	return begin_consultation(s, call, LINECALLFEATURE_SETUPTRANSFER, number, NULL, consult);
}

int32_t tapi_setup_conference(struct tapi_service *s, uint32_t call, const char *number,
			      uint32_t *conference, uint32_t *consult)
{
	return begin_consultation(s, call, LINECALLFEATURE_SETUPCONF, number, conference, consult);
}

static int32_t check_conference(struct tapi_service *s, uint32_t handle)
{
	const struct tapi_view *view = tapi_get(s, TAPI_KEY_VIEW, &handle);

	if (view && view->call->is_conference)
		return 0;
	return tapi_fail(s, LINEERR_INVALCONFCALLHANDLE, "0x%x is not a conference call", handle);
}

int32_t tapi_prepare_conference(struct tapi_service *s, uint32_t conference, const char *number,
				uint32_t *consult)
{
	int32_t error = check_conference(s, conference);

	return error ? error
		     : begin_consultation(s, conference, LINECALLFEATURE_PREPAREADDCONF, number,
					  NULL, consult);
}

/* Unless the consultation was begun for this call and purpose, it is a direct transfer or a join. */
static int32_t merge(struct tapi_service *s, uint32_t call, uint32_t consultation, bool transfer,
		     uint32_t *conference)
{
	struct tapi_view *view, *other = tapi_get(s, TAPI_KEY_VIEW, &consultation);
	int32_t error = tapi_owned(s, call, LINECALLFEATURE_COMPLETETRANSF, &view);
	struct tapi_request *request;

	if (error)
		return error;
	if (!other || other->call == view->call || other->open->device != view->open->device)
		return tapi_fail(s, LINEERR_INVALCONSULTCALLHANDLE,
				 "0x%x is not another call of the same device", consultation);
	if ((error = tapi_check_owner(s, consultation, &other)))
		return error;
	if (!(other->call->state & CONSULTING))
		return tapi_fail(s, LINEERR_INVALCALLSTATE,
				 "the consultation call is in state 0x%x, which does not allow it",
				 other->call->state);
	if (!strcmp(other->call->primary, view->call->wire) &&
	    view->call->held_state !=
		    (transfer ? LINECALLSTATE_ONHOLDPENDCONF : LINECALLSTATE_ONHOLDPENDTRANSFER)) {
		request = tapi_ask_call(
			s, view, transfer ? "CallCompleteTransfer" : "CallCompleteConference");
		tapi_put_text(s, "consult", other->call->wire);
	} else if (transfer) {
		request = tapi_ask_call(s, view, "CallDirectTransfer");
		tapi_put_text(s, "other", other->call->wire);
	} else {
		request = tapi_ask_call(s, view, "CallJoin");
		tapi_put_element(s, "others", other->call->wire, true);
	}
	if (conference && (view->call->is_conference || other->call->is_conference)) {
		*conference = view->call->is_conference ? call : consultation;
	} else if (conference) {
		*conference = request->conference = tapi_new_handle(s);
		request->effect = TAPI_JOINED_CALLS;
	}
	return tapi_send(s);
}

int32_t tapi_complete_transfer(struct tapi_service *s, uint32_t call, uint32_t consultation,
			       uint32_t *conference)
{
	return merge(s, call, consultation, !conference, conference);
}

int32_t tapi_add_to_conference(struct tapi_service *s, uint32_t conference, uint32_t consultation)
{
	int32_t error = check_conference(s, conference);

	return error ? error : merge(s, conference, consultation, false, NULL);
}
