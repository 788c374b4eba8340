/* The current state of lines, addresses, phones and calls. */
#include "ctimanager/client/tapi/windows/arguments.h"
#include "ctimanager/client/tapi/windows/capabilities.h"

#include <string.h>

struct call_counts {
	DWORD active, held, pending;
};

static struct call_counts count_calls(const struct tapi_line *line)
{
	struct call_counts n = { 0 };

	for (const struct tapi_call *call = line->calls; call; call = call->next) {
		if (call->state == LINECALLSTATE_ONHOLD)
			n.held++;
		else if (call->state &
			 (LINECALLSTATE_ONHOLDPENDCONF | LINECALLSTATE_ONHOLDPENDTRANSFER))
			n.pending++;
		else if (call->state & ~(DWORD)LINECALLSTATE_IDLE)
			n.active++;
	}
	return n;
}

static DWORD owned_media_modes(const struct tapi_open *open)
{
	return open->privileges & LINECALLPRIVILEGE_OWNER ? open->media_modes : 0;
}

static void add_app_info(struct output *out, LINEDEVSTATUS *status, const struct tapi_line *line)
{
	LINEAPPINFO *next = output_bytes(out, &status->dwAppInfoSize, NULL,
					 status->dwNumOpens * sizeof(LINEAPPINFO));

	for (const struct tapi_open *open = line->opens; open; open = open->next) {
		LINEAPPINFO info = { .dwMediaModes = owned_media_modes(open),
				     .dwAddressID = 0xFFFFFFFF };

		output_text(out, &info.dwFriendlyNameSize, open->app->name);
		if (next)
			*next++ = info;
	}
}

static int32_t get_line_status(struct tapi_service *s, HLINE handle, LINEDEVSTATUS *result,
			       bool wide)
{
	LINEDEVSTATUS status = { .dwDevStatusFlags = LINEDEVSTATUSFLAGS_CONNECTED };
	struct call_counts calls;
	struct tapi_open *open;
	struct output out;
	int32_t error = tapi_opened(s, TAPI_LINE, handle, &open);

	if (error)
		return error;
	bool old = open->api_version < API_2_0;
	size_t fixed = old ? offsetof(LINEDEVSTATUS, dwAvailableMediaModes) : sizeof(status);

	if ((error = output_begin(&out, s, TAPI_LINE, result, fixed, wide)))
		return error;
	for (const struct tapi_open *other = open->line->opens; other; other = other->next) {
		status.dwNumOpens++;
		status.dwOpenMediaModes |= owned_media_modes(other);
	}
	calls = count_calls(open->line);
	status.dwNumActiveCalls = calls.active;
	status.dwNumOnHoldCalls = calls.held;
	status.dwNumOnHoldPendCalls = calls.pending;
	status.dwLineFeatures = caps_line_features(open->line, true, open->api_version);
	if (open->line->in_service)
		status.dwDevStatusFlags |= LINEDEVSTATUSFLAGS_INSERVICE;
	if (!old)
		add_app_info(&out, &status, open->line);
	return output_end(&out, &status);
}

LONG WINAPI lineGetLineDevStatusA(HLINE line, LPLINEDEVSTATUS result)
{
	return dll_leave(get_line_status(dll_enter(__func__), line, result, false));
}

LONG WINAPI lineGetLineDevStatusW(HLINE line, LPLINEDEVSTATUS result)
{
	return dll_leave(get_line_status(dll_enter(__func__), line, result, true));
}

static int32_t get_address_status(struct tapi_service *s, HLINE handle, DWORD address,
				  LINEADDRESSSTATUS *result, bool wide)
{
	LINEADDRESSSTATUS status = { .dwNumInUse = 1 };
	LINEFORWARD forward = { .dwForwardMode = LINEFORWARDMODE_UNCOND };
	struct call_counts calls;
	struct tapi_open *open;
	struct output out;
	int32_t error;

	if ((error = arg_address(s, handle, address, &open)) ||
	    (error = output_begin(&out, s, TAPI_LINE, result, sizeof(status), wide)))
		return error;
	calls = count_calls(open->line);
	status.dwNumActiveCalls = calls.active;
	status.dwNumOnHoldCalls = calls.held;
	status.dwNumOnHoldPendCalls = calls.pending;
	status.dwAddressFeatures = caps_address_features(open->line, true, open->api_version);
	if (open->line->forward[0]) {
		output_text(&out, &forward.dwDestAddressSize, open->line->forward);
		if (output_bytes(&out, &status.dwForwardSize, &forward, FORWARD_SIZE))
			status.dwForwardNumEntries = 1;
	}
	return output_end(&out, &status);
}

LONG WINAPI lineGetAddressStatusA(HLINE line, DWORD address, LPLINEADDRESSSTATUS result)
{
	return dll_leave(get_address_status(dll_enter(__func__), line, address, result, false));
}

LONG WINAPI lineGetAddressStatusW(HLINE line, DWORD address, LPLINEADDRESSSTATUS result)
{
	return dll_leave(get_address_status(dll_enter(__func__), line, address, result, true));
}

static int32_t get_phone_status(struct tapi_service *s, HPHONE handle, PHONESTATUS *result,
				bool wide)
{
	PHONESTATUS status = { .dwStatusFlags = PHONESTATUSFLAGS_CONNECTED };
	struct tapi_open *open;
	struct output out;
	int32_t error = tapi_opened(s, TAPI_PHONE, handle, &open);

	if (error)
		return error;
	size_t fixed = open->api_version < API_2_0 ? offsetof(PHONESTATUS, dwPhoneFeatures)
						   : sizeof(status);

	if ((error = output_begin(&out, s, TAPI_PHONE, result, fixed, wide)))
		return error;
	if (!open->device->in_service)
		status.dwStatusFlags |= PHONESTATUSFLAGS_SUSPENDED;
	for (const struct tapi_open *other = open->device->opens; other; other = other->next) {
		if (other->privileges != PHONEPRIVILEGE_OWNER)
			status.dwNumMonitors++;
		else if (status.dwNumOwners++ == 0)
			output_text(&out, &status.dwOwnerNameSize, other->app->name);
	}
	return output_end(&out, &status);
}

LONG WINAPI phoneGetStatusA(HPHONE phone, LPPHONESTATUS result)
{
	return dll_leave(get_phone_status(dll_enter(__func__), phone, result, false));
}

LONG WINAPI phoneGetStatusW(HPHONE phone, LPPHONESTATUS result)
{
	return dll_leave(get_phone_status(dll_enter(__func__), phone, result, true));
}

/* `flags` is a dw...IDFlags member, which the sizes and offsets of a number and a name follow. */
static void add_party(struct output *out, void *flags, const struct tapi_party *party)
{
	DWORD members[5] = { party->flags ? party->flags : LINECALLPARTYID_UNKNOWN };

	if (party->flags & LINECALLPARTYID_ADDRESS)
		output_text(out, &members[1], party->number);
	if (party->flags & LINECALLPARTYID_NAME)
		output_text(out, &members[3], party->name);
	memcpy(flags, members, sizeof(members));
}

static int32_t get_call_info(struct tapi_service *s, HCALL handle, LINECALLINFO *result, bool wide)
{
	struct tapi_view *view;
	struct output out;
	int32_t error = tapi_view(s, handle, &view);

	if (error)
		return error;
	const struct tapi_open *open = view->open;
	const struct tapi_call *call = view->call;
	size_t fixed = open->api_version < API_2_0 ? offsetof(LINECALLINFO, dwCallTreatment)
						   : offsetof(LINECALLINFO, dwCallerIDAddressType);
	LINECALLINFO info = {
		.hLine = open->handle,
		.dwLineDeviceID = open->line->id,
		.dwBearerMode = LINEBEARERMODE_VOICE,
		.dwMediaMode = owned_media_modes(open) == LINEMEDIAMODE_AUTOMATEDVOICE
				       ? LINEMEDIAMODE_AUTOMATEDVOICE
				       : LINEMEDIAMODE_INTERACTIVEVOICE,
		.dwAppSpecific = call->app_specific,
		.dwCallID = call->id,
		.dwCallStates = caps_call_states(open->line),
		.dwMonitorDigitModes = view->digit_modes,
		.dwOrigin = call->origin,
		.dwReason = call->reason,
		.dwTrunk = 0xFFFFFFFF,
	};
	char *parties = (char *)&info + offsetof(LINECALLINFO, dwCallerIDFlags);

	if ((error = output_begin(&out, s, TAPI_LINE, result, fixed, wide)))
		return error;
	for (const struct tapi_view *other = call->views; other; other = other->next) {
		info.dwNumOwners += other->privilege == LINECALLPRIVILEGE_OWNER;
		info.dwNumMonitors += other->privilege == LINECALLPRIVILEGE_MONITOR;
	}
	for (size_t role = 0; role < TAPI_ROLES; role++)
		add_party(&out, parties + role * 5 * sizeof(DWORD), &call->parties[role]);
	if (call->app_name[0])
		output_text(&out, &info.dwAppNameSize, call->app_name);
	return output_end(&out, &info);
}

LONG WINAPI lineGetCallInfoA(HCALL call, LPLINECALLINFO result)
{
	return dll_leave(get_call_info(dll_enter(__func__), call, result, false));
}

LONG WINAPI lineGetCallInfoW(HCALL call, LPLINECALLINFO result)
{
	return dll_leave(get_call_info(dll_enter(__func__), call, result, true));
}

LONG WINAPI lineGetCallStatus(HCALL handle, LPLINECALLSTATUS result)
{
	struct tapi_service *s = dll_enter(__func__);
	struct tapi_view *view;
	struct output out;
	int32_t error = tapi_view(s, handle, &view);

	if (error)
		return dll_leave(error);
	LINECALLSTATUS status = {
		.dwCallState = view->call->state,
		.dwCallStateMode = tapi_call_mode(view),
		.dwCallPrivilege = view->privilege,
		.dwCallFeatures = tapi_call_features(view),
	};
	FILETIME since = { (DWORD)view->call->since, (DWORD)(view->call->since >> 32) };
	size_t fixed = view->open->api_version < API_2_0 ? offsetof(LINECALLSTATUS, dwCallFeatures2)
							 : sizeof(status);

	if ((error = output_begin(&out, s, TAPI_LINE, result, fixed, false)))
		return dll_leave(error);
	if (status.dwCallFeatures & LINECALLFEATURE_COMPLETETRANSF)
		status.dwCallFeatures2 =
			LINECALLFEATURE2_TRANSFERNORM | LINECALLFEATURE2_TRANSFERCONF;
	FileTimeToSystemTime(&since, &status.tStateEntryTime);
	return dll_leave(output_end(&out, &status));
}

typedef int32_t call_finder(struct tapi_service *s, uint32_t handle, uint32_t *calls, size_t room);

static int32_t list_calls(struct tapi_service *s, call_finder *find, DWORD handle,
			  LINECALLLIST *result)
{
	LINECALLLIST list = { 0 };
	struct output out;
	int32_t n = output_begin(&out, s, TAPI_LINE, result, sizeof(list), false);

	if (n < 0)
		return n;
	n = find(s, handle, (void *)(result + 1),
		 (out.varying.total - sizeof(list)) / sizeof(HCALL));
	if (n < 0)
		return n;
	if (output_bytes(&out, &list.dwCallsSize, NULL, (size_t)n * sizeof(HCALL)))
		list.dwCallsNumEntries = (DWORD)n;
	return output_end(&out, &list);
}

LONG WINAPI lineGetNewCalls(HLINE line, DWORD address, DWORD select, LPLINECALLLIST result)
{
	struct tapi_service *s = dll_enter(__func__);
	struct tapi_open *open;
	int32_t error = arg_address(s, line, select == LINECALLSELECT_ADDRESS ? address : 0, &open);

	if (!error && select != LINECALLSELECT_LINE && select != LINECALLSELECT_ADDRESS)
		error = REFUSE(s, LINEERR_INVALCALLSELECT,
			       "dwSelect is %#lx, not a line or an address", select);
	return dll_leave(error ? error : list_calls(s, tapi_new_calls, line, result));
}

LONG WINAPI lineGetConfRelatedCalls(HCALL call, LPLINECALLLIST result)
{
	return dll_leave(list_calls(dll_enter(__func__), tapi_conference_calls, call, result));
}
