/* CTI requests to a device: opening and closing lines, and checking who may use a line or call. */
#include "callmanager/station/appearance.h"
#include "callmanager/station/station.h"

#include <string.h>

#include "callmanager/route/registry.h"

void cm_station_answer(struct sdl_process *self, const struct sdl_signal *sig, uint32_t async,
		       uint32_t result)
{
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	res.async_response = async;
	res.result = result;
	sdl_send(self, sig->from, (uint16_t)(sig->number + 1), &res);
}

/* They all begin with async_response. */
static int refuse(struct sdl_process *self, const struct sdl_signal *sig, uint32_t result)
{
	const CtiLineCallReq *req = sig->msg;

	cm_station_answer(self, sig, req->async_response, result);
	return sdl_state(self);
}

int cm_station_out_of_service(struct sdl_process *self, const struct sdl_signal *sig)
{
	return refuse(self, sig, CTIERR_DEVICE_OUT_OF_SERVICE);
}

int cm_station_not_implemented(struct sdl_process *self, const struct sdl_signal *sig)
{
	return refuse(self, sig, CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE);
}

/* The calls as they are, then the end of the list (CTF-03); then what is still asked of them. */
static void snapshot(struct sdl_process *self, struct cm_station *s, struct cm_station_line *line,
		     struct sdl_pid to)
{
	CtiExistingCallCompletedNotify done = CTI_EXISTING_CALL_COMPLETED_NOTIFY__INIT;

	for (struct cm_station_call *call = s->calls; call; call = call->next) {
		CtiCallNotify n;

		if (call->line != line || call->state == CTI_CALL_STATE__IDLE ||
		    cm_appearance_find(s, call->ci))
			continue;
		n = cm_station_describe(s, call);
		sdl_send(self, to, SIG_CtiExistingCallNotify, &n);
		if (call->preserved)
			sdl_send(self, to, SIG_CtiCallPreservedNotify, &n);
	}
	cm_appearance_snapshot(self, line, to);
	done.device = s->name;
	done.dn = line->dn;
	done.partition = line->partition;
	sdl_send(self, to, SIG_CtiExistingCallCompletedNotify, &done);
}

static void answer_open(struct sdl_process *self, const struct sdl_signal *sig, uint32_t result)
{
	const CtiLineOpenLineReq *req = sig->msg;
	CtiLineOpenLineRes res = CTI_LINE_OPEN_LINE_RES__INIT;

	res.async_response = req->async_response;
	res.result = result;
	res.dn = req->dn;
	sdl_send(self, sig->from, SIG_CtiLineOpenLineRes, &res);
}

static void add_watcher(struct cm_station_line *line, struct sdl_pid watcher,
			const CtiLineOpenLineReq *req)
{
	if (!cm_pids_has(&line->watchers, watcher))
		cm_pids_add(&line->watchers, watcher);
	/* Who does not ask for it does not take it from others that have the line open (USR-02). */
	if (req->has_auto_accept)
		line->auto_accept &= line->watchers.n == 1 ? 0 : ~(1u << watcher.node);
	if (req->auto_accept)
		line->auto_accept |= 1u << watcher.node;
}

void cm_station_line_open(struct sdl_process *self, struct cm_station *s,
			  const struct sdl_signal *sig)
{
	const CtiLineOpenLineReq *req = sig->msg;
	struct cm_station_line *line = cm_station_line(s, req->dn, req->partition);

	if (!line) {
		answer_open(self, sig, CTIERR_UNDEFINED_LINE);
		return;
	}
	if (!line->cti_allowed) {
		answer_open(self, sig, CTIERR_LINE_RESTRICTED);
		return;
	}
	if (!sdl_link_up(self, sig->from.node, sig->from.app))
		return; /* gone while its request was on its way */
	add_watcher(line, sig->from, req);
	answer_open(self, sig, CTIERR_SUCCESS);
	snapshot(self, s, line, sig->from);
}

struct sharing {
	const char *device;
	bool shared;
};

static void note_sharing(void *arg, const struct cm_registration *is)
{
	struct sharing *s = arg;

	s->shared |= strcmp(is->device, s->device) != 0;
}

bool cm_station_open_idle_lines(struct sdl_process *self, struct cm_station *s,
				const struct sdl_signal *sig)
{
	const CtiDeviceOpenDeviceReq *req = sig->msg;
	struct sharing sharing = { .device = s->name };

	for (size_t i = 0; i < req->n_line; i++) {
		const struct cm_station_line *line =
			cm_station_line(s, req->line[i]->dn, req->line[i]->partition);

		if (!line || !line->cti_allowed)
			return false;
		cm_registry_each_registration(cm_context(self)->registry, line->dn, line->partition,
					      note_sharing, &sharing);
	}
	for (size_t i = 0; i < req->n_line && !sharing.shared; i++)
		add_watcher(cm_station_line(s, req->line[i]->dn, req->line[i]->partition),
			    sig->from, req->line[i]);
	return !sharing.shared;
}

/* Returns false if it did not watch the line. */
static bool remove_watcher(struct cm_station_line *line, struct sdl_pid watcher)
{
	for (uint32_t i = 0; i < line->watchers.n; i++) {
		if (!sdl_pid_equal(cm_pids_at(&line->watchers, i), watcher))
			continue;
		cm_pids_remove_at(&line->watchers, i);
		line->auto_accept &= ~(1u << watcher.node);
		return true;
	}
	return false;
}

void cm_station_line_close(struct sdl_process *self, struct cm_station *s,
			   const struct sdl_signal *sig)
{
	const CtiLineCloseLineReq *req = sig->msg;
	struct cm_station_line *line = cm_station_line(s, req->dn, req->partition);
	uint32_t result = CTIERR_UNDEFINED_LINE;

	if (line)
		result = remove_watcher(line, sig->from) ? CTIERR_SUCCESS
							 : CTIERR_ASSOCIATED_LINE_NOT_OPEN;
	cm_station_answer(self, sig, req->async_response, result);
}

void cm_station_forget_watcher(struct cm_station *s, struct sdl_pid watcher)
{
	for (size_t l = 0; l < s->lines_n; l++)
		remove_watcher(&s->lines[l], watcher);
}

void cm_station_forget_node(struct cm_station *s, uint8_t node)
{
	for (size_t l = 0; l < s->lines_n; l++) {
		struct cm_pids *watchers = &s->lines[l].watchers;

		for (uint32_t i = watchers->n; i-- > 0;)
			if (cm_pids_at(watchers, i).node == node)
				cm_pids_remove_at(watchers, i);
		/* The application may have reopened the line elsewhere, without auto-accept. */
		if (watchers->n && node <= SDL_NODES_MAX)
			s->lines[l].auto_accept &= ~(1u << node);
	}
}

struct cm_station_call *cm_station_asked_call(struct sdl_process *self, struct cm_station *s,
					      const struct sdl_signal *sig, uint32_t async,
					      uint32_t ci)
{
	struct cm_station_call *call = cm_station_call(s, ci);
	struct cm_appearance *remote = cm_appearance_find(s, ci);

	if (remote && cm_pids_has(&remote->line->watchers, sig->from))
		cm_appearance_request(self, remote, sig);
	else if (!call)
		cm_station_answer(self, sig, async, CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL);
	else if (!cm_pids_has(&call->line->watchers, sig->from))
		cm_station_answer(self, sig, async, CTIERR_ASSOCIATED_LINE_NOT_OPEN);
	else
		return call;
	return NULL;
}

struct cm_station_line *cm_station_asked_line(struct sdl_process *self, struct cm_station *s,
					      const struct sdl_signal *sig)
{
	const CtiLineCallInitiateReq *req = sig->msg;
	struct cm_station_line *line = cm_station_line(s, req->dn, req->partition);

	if (!line)
		cm_station_answer(self, sig, req->async_response, CTIERR_UNDEFINED_LINE);
	else if (!cm_pids_has(&line->watchers, sig->from))
		cm_station_answer(self, sig, req->async_response, CTIERR_ASSOCIATED_LINE_NOT_OPEN);
	else
		return line;
	return NULL;
}
