/* Call forward all, set and cancelled by applications and users (USR-02): into the database first,
 * whose word counts for the whole cluster. Message waiting takes the same path. */
#include "callmanager/base/db_alarm.h"
#include "callmanager/call/leg.h"
#include "callmanager/route/registry.h"
#include "callmanager/station/phone.h"

#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/same_text.h"

struct cm_station_line *cm_station_line_of(const struct cm_station *s, const char *dn,
					   const char *partition)
{
	for (size_t i = 0; i < s->lines_n; i++)
		if (same_text(s->lines[i].dn, dn) && same_text(s->lines[i].partition, partition))
			return &s->lines[i];
	return NULL;
}

void cm_station_forwarded(struct sdl_process *self, struct cm_station *s,
			  struct cm_station_line *line, const char *number)
{
	CtiLineForwardNotify n = CTI_LINE_FORWARD_NOTIFY__INIT;

	number = number && number[0] ? number : NULL;
	if (same_text(line->cfa, number))
		return;
	free(line->cfa);
	line->cfa = number ? strdup(number) : NULL;
	n.device = s->name;
	n.dn = line->dn;
	n.partition = line->partition;
	n.number = line->cfa;
	cm_station_tell(self, line, SIG_CtiLineForwardNotify, &n);
	if (s->show_forward)
		s->show_forward(self, line, 0);
}

static struct cm_route look_up(const struct sdl_process *self, const struct cm_station_line *line,
			       const char *number)
{
	const struct cm_query q = { .digits = number,
				    .complete = true,
				    .scope = cm_scope(line->css, line->css_n) };

	return cm_registry_route(cm_context(self)->registry, &q);
}

/* A number that nobody has is no destination; one that is registered nowhere just now is. */
static uint32_t check(const struct sdl_process *self, const struct cm_station_line *line,
		      const char *number)
{
	struct cm_route route;

	if (!leg_number_valid(number) || same_text(number, line->dn))
		return CTIERR_CFWDALL_DESTN_INVALID;
	route = look_up(self, line, number);
	if (route.result == DA_RESULT__DA_NONE && route.cause != CAUSE_CALL_DESTINATIONOUTOFORDER)
		return CTIERR_CFWDALL_DESTN_INVALID;
	return CTIERR_SUCCESS;
}

struct cm_station_write {
	char *dn, *partition;
	struct cm_station_write *next;
};

static void send_write(struct sdl_process *self, const DbForwardReq *req)
{
	struct cm_station *s = sdl_data(self);
	struct cm_station_write *w = checked_calloc(1, sizeof(*w));

	w->dn = checked_strdup(req->dn);
	w->partition = req->partition ? checked_strdup(req->partition) : NULL;
	LL_APPEND(s->writes, w);
	sdl_send(self, sdl_local(self, CM_DB), SIG_DbForwardReq, req);
}

void cm_station_drop_write(struct cm_station *s)
{
	struct cm_station_write *w = s->writes;

	if (!w)
		return;
	s->writes = w->next;
	free(w->dn);
	free(w->partition);
	free(w);
}

void cm_station_hand_over_writes(struct sdl_process *self, const struct cm_station *s)
{
	for (const struct cm_station_write *w = s->writes; w; w = w->next) {
		DaForward f = DA_FORWARD__INIT;

		f.dn = w->dn;
		f.partition = w->partition;
		sdl_send(self, sdl_local(self, CM_DA), SIG_DaForwardInd, &f);
	}
}

static void write(struct sdl_process *self, const struct cm_station_line *line, const char *number,
		  struct sdl_pid asker, uint32_t async)
{
	DbForwardReq req = DB_FORWARD_REQ__INIT;

	req.dn = line->dn;
	req.partition = line->partition;
	req.has_set = req.set = true;
	req.number = (char *)number;
	req.has_asker = req.has_async_response = true;
	req.asker = sdl_pid_pack(asker);
	req.async_response = async;
	send_write(self, &req);
}

int cm_station_on_set_forward(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_station *s = sdl_data(self);
	const CtiLineNumberReq *req = sig->msg;
	struct cm_station_line *line = cm_station_asked_line(self, s, sig);
	const char *number = req->number && req->number[0] ? e164_plain(req->number) : NULL;
	uint32_t wrong = line && number ? check(self, line, number) : CTIERR_SUCCESS;

	if (!line)
		return sdl_state(self);
	if (wrong)
		cm_station_answer(self, sig, req->async_response, wrong);
	else
		write(self, line, number, sig->from, req->async_response);
	return sdl_state(self);
}

void cm_station_set_forward(struct sdl_process *self, struct cm_station *s,
			    struct cm_station_line *line, const char *number)
{
	uint32_t wrong = number ? check(self, line, number) : CTIERR_SUCCESS;

	if (!wrong) {
		write(self, line, number, sdl_self(self), 0);
		return;
	}
	cm_key_refused(self, wrong, "calls cannot be forwarded to that number");
	if (s->show_forward)
		s->show_forward(self, line, wrong);
}

int cm_station_on_get_forward(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_station *s = sdl_data(self);
	const CtiLineNumberReq *req = sig->msg;
	const struct cm_station_line *line = cm_station_asked_line(self, s, sig);
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	if (!line)
		return sdl_state(self);
	res.async_response = req->async_response;
	res.number = line->cfa;
	sdl_send(self, sig->from, SIG_CtiLineGetForwardRes, &res);
	return sdl_state(self);
}

/* Digit analysis hears of it before the asker does: his next call finds it so. */
int cm_station_on_forward_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_station *s = sdl_data(self);
	const DbForwardRes *res = sig->msg;
	struct cm_station_line *line = cm_station_line_of(s, res->dn, res->partition);
	struct sdl_pid asker = sdl_pid_unpack(res->asker);
	bool ok = res->result == DB_RESULT__DB_OK;
	CtiLineCallRes answer = CTI_LINE_CALL_RES__INIT;
	DaForward f = DA_FORWARD__INIT;

	cm_station_drop_write(s);
	f.dn = res->dn;
	f.partition = res->partition;
	f.number = res->number;
	f.css = res->css;
	f.has_message_waiting = f.message_waiting = res->message_waiting;
	if (ok)
		sdl_send(self, sdl_local(self, CM_DA), SIG_DaForwardReq, &f);
	else
		cm_db_alarm(self, res->result, res->dn, res->text);
	if (!sdl_pid_equal(asker, sdl_self(self))) {
		answer.async_response = res->async_response;
		answer.result = ok ? CTIERR_SUCCESS : CTIERR_DB_ERROR;
		sdl_send(self, asker,
			 res->lamp ? SIG_CtiLineSetMessageWaitingRes : SIG_CtiLineSetForwardRes,
			 &answer);
	} else if (!ok && line && s->show_forward) {
		cm_key_refused(self, CTIERR_DB_ERROR, "the forward cannot be saved");
		s->show_forward(self, line, CTIERR_DB_ERROR);
	}
	return sdl_state(self);
}

int cm_station_on_forward(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_station *s = sdl_data(self);
	const DaForward *ind = sig->msg;
	struct cm_station_line *line = cm_station_line_of(s, ind->dn, ind->partition);

	if (!line)
		return sdl_state(self);
	sdl_relay(self, line->control, sig);
	cm_station_forwarded(self, s, line, ind->number);
	cm_station_set_lamp(self, s, line, ind->message_waiting);
	return sdl_state(self);
}

void cm_station_set_lamp(struct sdl_process *self, const struct cm_station *s,
			 struct cm_station_line *line, bool on)
{
	const struct cm_phone *phone = sdl_data(self);
	StationSetLamp lamp = STATION_SET_LAMP__INIT;

	if (line->message_waiting == on || !cm_is_phone(s->kind))
		return;
	lamp.line = line->index;
	lamp.on = line->message_waiting = on;
	sdl_send(self, phone->pid, SIG_StationSetLamp, &lamp);
}

/* The number is looked up like one that the line dials, and must be a directory number. */
int cm_station_on_set_message_waiting(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CtiLineNumberReq *req = sig->msg;
	const struct cm_station_line *line = cm_station_asked_line(self, sdl_data(self), sig);
	struct cm_route route = { .dn = NULL };
	DbForwardReq set = DB_FORWARD_REQ__INIT;

	if (!line)
		return sdl_state(self);
	if (req->number && leg_number_valid(e164_plain(req->number)))
		route = look_up(self, line, e164_plain(req->number));
	if (!route.dn || route.hunt || route.pattern) {
		cm_station_answer(self, sig, req->async_response, CTIERR_MSGWAITING_DESTN_INVALID);
		return sdl_state(self);
	}
	set.dn = (char *)route.dn;
	set.partition = (char *)route.partition;
	set.has_message_waiting = set.has_asker = set.has_async_response = true;
	set.message_waiting = req->on;
	set.asker = sdl_pid_pack(sig->from);
	set.async_response = req->async_response;
	send_write(self, &set);
	return sdl_state(self);
}
