#include "callmanager/station/station.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/route/facts.h"
#include "callmanager/station/appearance.h"
#include "callmanager/station/phone.h"
#include "common/base/checked.h"
#include "common/base/quick_text.h"
#include "sdl/view/text.h"

/* ---- the device ----------------------------------------------------------------------------- */

static void free_css(struct cm_station_line *line)
{
	for (size_t i = 0; i < line->css_n; i++)
		free(line->css[i]);
	free(line->css);
	line->css = NULL;
	line->css_n = 0;
}

/* What may change while it is registered. */
static void set_line(struct cm_station_line *line, const LineConfig *config)
{
	line->cti_allowed = !config->has_cti_allowed || config->cti_allowed;
	line->auto_answer = config->has_auto_answer && config->auto_answer;
	line->headset = config->has_auto_answer_headset && config->auto_answer_headset;
	free(line->pickup_group);
	line->pickup_group = config->pickup_group ? checked_strdup(config->pickup_group) : NULL;
	free_css(line);
	if (!config->n_css)
		return;
	line->css = checked_calloc(config->n_css, sizeof *line->css);
	while (line->css_n < config->n_css) {
		line->css[line->css_n] = checked_strdup(config->css[line->css_n]);
		line->css_n++;
	}
}

static void line_init(struct sdl_process *self, struct cm_station *s, struct cm_station_line *line,
		      LineConfig *config)
{
	CcLineInit init = CC_LINE_INIT__INIT;

	line->index = config->index;
	line->dn = checked_strdup(config->dn);
	line->partition = config->partition ? checked_strdup(config->partition) : NULL;
	set_line(line, config);
	cm_station_set_lamp(self, s, line, config->message_waiting);
	line->cfa = config->cfa && config->cfa[0] ? checked_strdup(config->cfa) : NULL;
	line->control = sdl_create(self, &cm_line_control);
	init.device = s->name;
	init.kind = s->kind;
	init.line = config;
	init.has_outside = init.outside = s->outside;
	sdl_send(self, line->control, SIG_CcLineInit, &init);
}

void cm_station_setup(struct sdl_process *self, struct cm_station *s, const DeviceConfig *config,
		      uint32_t generation)
{
	s->name = (char *)sdl_label(self, config->name);
	s->kind = (uint8_t)config->kind;
	s->model = config->has_model ? config->model : 0;
	s->description = config->description ? checked_strdup(config->description) : NULL;
	s->profile = config->profile;
	s->generation = generation;
	s->encrypted = config->has_encrypted && config->encrypted;
	s->cti_allowed = !config->has_cti_allowed || config->cti_allowed;
	s->group_n = (uint8_t)(config->n_group < 3 ? config->n_group : 3);
	for (size_t i = 0; i < s->group_n; i++)
		s->group[i] = (uint8_t)config->group[i];
	s->lines = checked_calloc(config->n_line ? config->n_line : 1, sizeof *s->lines);
	s->lines_n = (uint32_t)config->n_line;
	for (size_t i = 0; i < s->lines_n; i++)
		line_init(self, s, &s->lines[i], config->line[i]);
}

bool cm_station_configure(struct sdl_process *self, struct cm_station *s,
			  const DeviceConfig *config)
{
	bool same = config->n_line == s->lines_n;

	for (size_t i = 0; i < config->n_line; i++) {
		struct cm_station_line *line =
			cm_station_line_of(s, config->line[i]->dn, config->line[i]->partition);
		CcLineInit init = CC_LINE_INIT__INIT;
		LineConfig kept = *config->line[i];

		same = same && line && line->index == config->line[i]->index;
		if (!line)
			continue; /* a new line comes with the next registration */
		set_line(line, config->line[i]);
		cm_station_forwarded(self, s, line, config->line[i]->cfa);
		cm_station_set_lamp(self, s, line, config->line[i]->message_waiting);
		init.device = s->name;
		init.kind = s->kind;
		kept.index = line->index; /* and so does a new position */
		init.line = &kept;
		init.has_outside = init.outside = s->outside;
		sdl_send(self, line->control, SIG_CcLineInit, &init);
	}
	return same;
}

void cm_station_about(struct sdl_process *self, const struct cm_station *s, struct sdl_text *text)
{
	for (const struct cm_station_call *c = s->calls; c; c = c->next)
		sdl_text_put(text, "call %u|%u %s %s %s\n", sdl_self(self).node, c->ci,
			     protobuf_c_enum_descriptor_get_value(&cti_call_state__descriptor,
								  (int)c->state)
				     ->name,
			     c->line->dn, c->outgoing ? c->parties.called : c->parties.calling);
}

void cm_station_facts(struct sdl_process *self, bool orphan, struct sdl_facts *f)
{
	const struct cm_station *s = sdl_data(self);
	const struct sdl_pid pid = sdl_self(self);

	SDL_FACT(f, FOR_CALLMANAGERS, NULL, CM_FACT_PROCESS, s->name, pid.node, pid.inst);
	SDL_FACT(f, FOR_CALLMANAGERS, NULL, CM_FACT_DEVICE, s->name, pid.node, s->generation,
		 orphan, s->dormant, s->group[0], s->group[1], s->group[2]);
	if (!orphan) /* which gets other lines when it is opened again */
		SDL_FACT(f, SETTING, NULL, CM_FACT_LINES, s->name, s->lines_n);
	for (const struct cm_station_line *l = s->lines; l < s->lines + s->lines_n; l++) {
		SDL_FACT(f, FOR_CALLMANAGERS, NULL, CM_FACT_LINE, l->dn, l->partition, s->name,
			 pid.node, l->control.inst);
		if (orphan && f->after_stale) /* only its next open can correct its settings */
			continue;
		if (!orphan)
			SDL_FACT(f, SETTING, NULL, CM_FACT_BUTTON, l->index, s->name, l->dn,
				 l->partition);
		SDL_FACT(f, SETTING, NULL, CM_FACT_FORWARD, l->dn, l->partition, l->cfa);
		SDL_FACT(f, SETTING, NULL, CM_FACT_OPTIONS, l->dn, l->partition, s->name,
			 l->cti_allowed, l->auto_answer, l->headset, l->pickup_group,
			 l->css_n ? l->css[0] : "", l->css_n > 1 ? l->css[1] : "");
		if (!orphan) /* a restart ends its wait for its owners */
			SDL_FACT(f, LOCAL, NULL,
				 "%s of %s at node %u: dormant %u, watched %u, auto-accept %u",
				 l->dn, s->name, pid.node, s->dormant, l->watchers.n > 0,
				 l->watchers.n && l->auto_accept);
		if (cm_is_phone(s->kind))
			SDL_FACT(f, SETTING, NULL, CM_FACT_LAMP, l->dn, l->partition,
				 l->message_waiting);
	}
}

void cm_station_free(struct cm_station *s)
{
	for (size_t i = 0; i < s->lines_n; i++) {
		free(s->lines[i].dn);
		free(s->lines[i].partition);
		free(s->lines[i].cfa);
		free(s->lines[i].pickup_group);
		free_css(&s->lines[i]);
		cm_pids_free(&s->lines[i].watchers);
	}
	free(s->lines);
	free(s->description);
	cm_station_free_remotes(s);
	cm_appearance_free_all(s);
	while (s->writes)
		cm_station_drop_write(s);
	while (s->calls) {
		struct cm_station_call *call = s->calls;

		s->calls = call->next;
		msg_free_parties(&call->parties);
		free(call->media.owner);
		free(call);
	}
}

void cm_station_register(struct sdl_process *self, struct cm_station *s, bool orphan)
{
	DaRegistration d = DA_REGISTRATION__INIT;
	DaLine *lines = checked_malloc((s->lines_n + 1) * sizeof *lines);
	DaLine **list = checked_malloc((s->lines_n + 1) * sizeof *list);
	uint32_t group[3];

	for (size_t i = 0; i < s->lines_n; i++) {
		da_line__init(&lines[i]);
		lines[i].dn = s->lines[i].dn;
		lines[i].partition = s->lines[i].partition;
		lines[i].line_pid = sdl_pid_pack(s->lines[i].control);
		list[i] = &lines[i];
	}
	d.device = s->name;
	d.kind = s->kind;
	for (size_t i = 0; i < s->group_n; i++)
		group[i] = s->group[i];
	d.group = group;
	d.n_group = s->group_n;
	d.device_pid = sdl_pid_pack(sdl_self(self));
	d.generation = s->generation;
	d.has_orphan = true;
	d.orphan = orphan;
	d.has_dormant = d.dormant = s->dormant;
	d.line = list;
	d.n_line = s->lines_n;
	sdl_send(self, sdl_local(self, CM_DA), SIG_DaRegisterReq, &d);
	s->known = true;
	free(list);
	free(lines);
}

void cm_station_tell_registrar(struct sdl_process *self, const struct cm_station *s,
			       uint8_t registrar, uint16_t number, OutOfServiceCause cause)
{
	CcDevice d = CC_DEVICE__INIT;
	LineConfig *lines = checked_calloc(s->lines_n + 1, sizeof *lines);
	LineConfig **list = checked_calloc(s->lines_n + 1, sizeof *list);

	for (size_t i = 0; i < s->lines_n; i++) {
		line_config__init(&lines[i]);
		lines[i].index = s->lines[i].index;
		lines[i].dn = s->lines[i].dn;
		lines[i].partition = s->lines[i].partition;
		lines[i].has_cti_allowed = true;
		lines[i].cti_allowed = s->lines[i].cti_allowed;
		list[i] = &lines[i];
	}
	d.device = s->name;
	d.device_pid = sdl_pid_pack(sdl_self(self));
	d.has_cause = cause != OUT_OF_SERVICE_CAUSE__CAUSE_NONE;
	d.cause = cause;
	d.has_ip = cm_is_phone(s->kind);
	d.ip = d.has_ip ? ((const struct cm_phone *)s)->ip : 0;
	d.line = list;
	d.n_line = s->lines_n;
	sdl_send(self, sdl_local(self, registrar), number, &d);
	free(list);
	free(lines);
}

void cm_station_alarm(struct sdl_process *self, const struct cm_station *s, uint32_t ip,
		      bool registered, int reason)
{
	const bool login = reason == CAUSE_UNREG_EM_LOGIN_LOGOUT;
	char address[16], model[TEXT_DECIMAL_MAX + 1];
	struct alarm_param params[] = {
		{ "DeviceName", s->name },
		{ "IPAddress", address },
		{ "Protocol", s->kind == DEVICE_KIND__DEVICE_SIP_PHONE ? "SIP" : "SCCP" },
		{ "DeviceType", model },
		{ "Description", s->description },
		/* A login restarts the phone. Syslog lines show ExactReason as the Reason. */
		{ "Reason",
		  registered ? NULL
			     : cause_name(CAUSE_UNREG,
					  login ? CAUSE_UNREG_CALLMANAGER_RESTART : reason) },
		{ "ExactReason", login ? cause_name(CAUSE_UNREG, reason) : NULL },
	};

	for (size_t i = 0, at = 0; i < 4; i++) {
		at += text_decimal(address + at, ip >> (24 - 8 * i) & 255);
		address[at++] = i < 3 ? '.' : '\0';
	}
	text_decimal(model, s->model);
	sdl_alarm(self, registered ? ALARM_DeviceRegistered : ALARM_DeviceUnregistered, params,
		  registered ? 5 : 7);
}

struct cm_station_line *cm_station_line(const struct cm_station *s, const char *dn,
					const char *partition)
{
	if (partition)
		return cm_station_line_of(s, dn, partition);
	for (size_t i = 0; i < s->lines_n; i++)
		if (strcmp(s->lines[i].dn, dn) == 0)
			return &s->lines[i];
	return NULL;
}

struct cm_station_line *cm_station_line_at(const struct cm_station *s, uint32_t index)
{
	for (size_t i = 0; i < s->lines_n; i++)
		if (s->lines[i].index == index)
			return &s->lines[i];
	return NULL;
}

struct cm_station_call *cm_station_call(const struct cm_station *s, uint32_t ci)
{
	struct cm_station_call *call = s->calls;

	while (call && call->ci != ci)
		call = call->next;
	return call;
}

/* ---- calls ---------------------------------------------------------------------------------- */

void cm_station_tell(struct sdl_process *self, const struct cm_station_line *line, uint16_t number,
		     const void *msg)
{
	for (uint32_t i = 0; i < line->watchers.n; i++)
		sdl_send(self, cm_pids_at(&line->watchers, i), number, msg);
}

static struct cm_station_call *call_new(struct sdl_process *self, struct cm_station_line *line,
					const struct sdl_signal *sig, const CcCallInd *ind)
{
	struct cm_station *s = sdl_data(self);
	struct cm_station_call *call = checked_calloc(1, sizeof *call);
	struct cm_station_call **end = &s->calls;

	while (*end)
		end = &(*end)->next;
	*end = call;
	call->line = line;
	call->leg = sig->from;
	call->ci = ind->call->ci;
	cc_line_call__init(&call->line_call);
	call->line_call.id = ind->line_call ? ind->line_call->id : cm_line_call_id(self, call->leg);
	call->line_call.moves = ind->line_call ? ind->line_call->moves : 0;
	return call;
}

static void remember(struct cm_station_call *call, const CtiCallNotify *now)
{
	call->gci = now->gci;
	call->state = now->state;
	call->cause = now->cause;
	call->reason = now->reason;
	call->outgoing = now->outgoing;
	msg_keep_parties(&call->parties, now);
}

CtiCallNotify cm_station_describe(const struct cm_station *s, struct cm_station_call *call)
{
	CtiCallNotify n = CTI_CALL_NOTIFY__INIT;

	if (call->parties.details)
		return *call->parties.details;
	n.device = s->name;
	n.dn = call->line->dn;
	n.partition = call->line->partition;
	n.ci = call->ci;
	n.has_gci = n.has_state = n.has_cause = n.has_reason = n.has_outgoing = true;
	n.gci = call->gci;
	n.state = call->state;
	n.cause = call->cause;
	n.reason = call->reason;
	n.outgoing = call->outgoing;
	n.calling = call->parties.calling;
	n.called = call->parties.called;
	n.original_called = call->parties.original_called;
	n.last_redirecting = call->parties.last_redirecting;
	return n;
}

struct cm_station_call *cm_station_on_call(struct sdl_process *self, struct cm_station *s,
					   const struct sdl_signal *sig)
{
	static const uint16_t notify[] = {
		[CALL_IND_KIND__CALL_NEW] = SIG_CtiNewCallNotify,
		[CALL_IND_KIND__CALL_STATE] = SIG_CtiCallStateNotify,
		[CALL_IND_KIND__CALL_PARTY] = SIG_CtiCallPartyInfoNotify,
		[CALL_IND_KIND__CALL_CLOSED] = SIG_CtiCallClosedNotify,
		[CALL_IND_KIND__CALL_GCI] = SIG_CtiGlobalCallHandleChangedNotify,
		[CALL_IND_KIND__CALL_MEMBERS] = SIG_CtiCallMembersNotify,
	};
	const CcCallInd *ind = sig->msg;
	struct cm_station_line *line = cm_station_line_at(s, ind->line);
	struct cm_station_call *call = cm_station_call(s, ind->call->ci);

	if (!line)
		return NULL;
	if (!call)
		call = call_new(self, line, sig, ind);
	remember(call, ind->call);
	call->held = ind->held;
	if (ind->has_consult_of) {
		call->consult_of = ind->consult_of;
		call->purpose = ind->purpose;
	}
	if (ind->kind != CALL_IND_KIND__CALL_HELD) {
		cm_appearance_own_call(self, call, ind);
		cm_station_tell(self, line, notify[ind->kind], ind->call);
	}
	cm_station_share(self, call, ind->kind == CALL_IND_KIND__CALL_PARTY);
	if (ind->kind == CALL_IND_KIND__CALL_GCI || ind->kind == CALL_IND_KIND__CALL_MEMBERS)
		return NULL;
	return call;
}

void cm_station_on_preserved(struct sdl_process *self, struct cm_station *s,
			     const struct sdl_signal *sig)
{
	const CtiCallNotify *notify = sig->msg;
	struct cm_station_call *call = cm_station_call(s, notify->ci);

	if (!call)
		return;
	call->preserved = true;
	cm_station_tell(self, call->line, SIG_CtiCallPreservedNotify, notify);
}

void cm_station_call_end(struct sdl_process *self, struct cm_station *s,
			 struct cm_station_call *call)
{
	struct cm_station_call **at = &s->calls;

	while (*at != call)
		at = &(*at)->next;
	*at = call->next;
	sdl_send(self, call->leg, SIG_CcCallClosedAck, NULL);
	if (!s->calls && !sdl_pid_none(s->awaits_idle)) {
		sdl_send(self, s->awaits_idle, SIG_SipBindingCheck, NULL);
		s->awaits_idle = (struct sdl_pid){ 0 };
	}
	msg_free_parties(&call->parties);
	free(call->media.owner);
	free(call);
}

void cm_station_request(struct sdl_process *self, const struct cm_station_call *call,
			uint16_t number)
{
	CtiLineCallReq req = CTI_LINE_CALL_REQ__INIT;

	req.ci = call->ci;
	sdl_send(self, call->leg, number, &req);
}

struct cm_station_call *cm_station_tell_dtmf(struct sdl_process *self, const struct cm_station *s,
					     const struct sdl_signal *sig)
{
	const CcDtmf *dtmf = sig->msg;
	struct cm_station_call *call = cm_station_call(s, dtmf->ci);
	CtiDTMFNotify n = CTI_DTMFNOTIFY__INIT;

	if (!call)
		return NULL;
	n.device = s->name;
	n.dn = call->line->dn;
	n.partition = call->line->partition;
	n.ci = call->ci;
	n.digits = dtmf->digits;
	cm_station_tell(self, call->line, SIG_CtiDTMFNotify, &n);
	return call;
}
