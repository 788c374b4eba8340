/* Collects the call detail records, and the history of each leg. */
#include "sim/verify/invariants/watch_records.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/quick_text.h"
#include "common/base/srst.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"

static struct leg_history *leg_at(struct watch_records *all, struct sdl_pid pid)
{
	for (size_t i = pid.type == CM_LINE_CDPC ? all->legs_n : 0; i--;)
		if (sdl_pid_equal(all->legs[i].pid, pid))
			return &all->legs[i];
	return NULL;
}

const struct leg_view *leg_history_end(const struct leg_history *leg)
{
	for (size_t i = 0; i < leg->views_n; i++) {
		const CtiCallState state = leg->views[i].ind->call->state;

		if (state == CTI_CALL_STATE__IDLE || state >= CTI_CALL_STATE__BUSY)
			return &leg->views[i];
	}
	return NULL;
}

static void *unpack(const struct sdl_record_entry *e)
{
	return sdl_fields_unpack(e->number, e->payload, e->payload_len);
}

static void routed(struct leg_history *leg, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = unpack(e);
	const char *calling = NULL;

	if (e->number == SIG_DaReq) {
		text_copy(leg->tried[0], CM_DN_SIZE, ((DaReq *)m)->digits);
	} else if (e->number == SIG_DaRes) {
		text_copy(leg->tried[1], CM_DN_SIZE, ((DaRes *)m)->called);
		calling = ((DaRes *)m)->calling;
	} else if (e->number == SIG_CcRedirectReq) {
		calling = ((CcRedirect *)m)->calling;
	} else {
		leg->parked |= sdl_pid_unpack(((CcTransfer *)m)->new_peer).type == CM_PARK_SLOT;
	}
	if (calling) {
		memcpy(leg->presented[1], leg->presented[0], CM_DN_SIZE);
		text_copy(leg->presented[0], CM_DN_SIZE, calling);
	}
	sdl_fields_free(&m);
}

/* The last page of the dial plan has the flags. A leg owes only the records that they have required
 * throughout its life. */
static void loaded(struct watch_records *all, const struct sdl_record_entry *e)
{
	struct leg_history *node = &all->nodes[e->node];
	DbNumbersRes *page = unpack(e);

	if (page && !page->more && page->result == DB_RESULT__DB_OK) {
		node->records = page->cdr && page->cdr->enabled >> (e->node & 31) & 1;
		node->short_records =
			node->records && page->cdr->zero_duration >> (e->node & 31) & 1;
		for (struct leg_history *leg = all->legs; leg != all->legs + all->legs_n; leg++)
			if (leg->pid.node == e->node && !leg_history_end(leg)) {
				leg->records &= node->records;
				leg->short_records &= node->short_records;
			}
	}
	sdl_fields_free(&(ProtobufCMessage *){ page ? &page->base : NULL });
}

/* A burst begins with a signal that leaves the queue empty, so it contains all that it causes. */
static void handled(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_records *all = w->records;
	struct leg_history *to = leg_at(all, e->to), *from = leg_at(all, e->from);
	struct leg_history *node = &all->nodes[e->node];
	const int64_t ns = to || from ? watch_own_ns(w, e->to, e->time_ns) : 0;

	node->burst += !e->depth[SIGNAL_NORMAL];
	if (from && e->number == SIG_CcCallInd) {
		from->views = watch_more(from->views, from->views_n, sizeof(*from->views));
		from->views[from->views_n++] =
			(struct leg_view){ node->untimed ? 0 : from->burst_ns,
					   node->untimed ? INT64_MAX : ns, e->time_ns, unpack(e) };
	} else if (e->number == SIG_DbNumbersRes) {
		loaded(all, e);
	} else if (from && e->number == SIG_DaReq) {
		routed(from, e);
	} else if (to && (e->number == SIG_DaRes || e->number == SIG_CcRedirectReq ||
			  e->number == SIG_CcTransferReq)) {
		routed(to, e);
	} else if (to && from && e->number == SIG_CcMediaInd) {
		to->talks = watch_more(to->talks, to->talks_n, sizeof(*to->talks));
		to->talks[to->talks_n++] =
			(struct leg_talk){ (size_t)(from - all->legs), to->views_n };
	}
	if (!to)
		return;
	to->signal = e->number;
	to->released |= e->number == SIG_CcReleaseInd || e->number == SIG_CcPeerLostInd;
	if (to->burst != node->burst)
		to->burst_ns = ns;
	to->burst = node->burst;
}

static void follow_clocks(struct watch *w)
{
	for (const struct watch_program *p = w->programs; p < w->programs + w->programs_n; p++)
		if (p->app == SDL_APP_CALLMANAGER && p->frozen_ns > p->up_ns &&
		    p->clock.true_base >= p->frozen_ns &&
		    (p->thawed_ns < p->frozen_ns || p->clock.true_base <= p->thawed_ns))
			w->records->nodes[p->node].untimed = true;
}

void watch_records_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_records *all = w->records;

	if (all && w->faulted_ns == w->now_ns)
		follow_clocks(w);
	if (e->app != SDL_APP_CALLMANAGER)
		return;
	if (!all)
		all = w->records = checked_calloc(1, sizeof(*all));
	if (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN) {
		handled(w, e);
	} else if (e->kind == SDL_REC_PARAMS && !srst_is_router(e->node)) {
		struct param_set set;
		char why[200];

		param_set_defaults(&set);
		param_set_read(&set, (const char *)e->payload, e->payload_len, why, sizeof(why));
		all->nodes[e->node].records = set.value[PARAM_CDR_ENABLED];
		all->nodes[e->node].short_records = set.value[PARAM_CDR_ZERO_DURATION];
		all->nodes[e->node].untimed = false;
	} else if (e->kind == SDL_REC_CREATED && e->to.type == CM_LINE_CDPC) {
		all->legs = watch_more(all->legs, all->legs_n, sizeof(*all->legs));
		all->legs[all->legs_n] = all->nodes[e->node];
		all->legs[all->legs_n].burst_ns = watch_own_ns(w, e->to, e->time_ns);
		all->legs[all->legs_n++].pid = e->to;
	} else if (e->kind == SDL_REC_OUT && e->number == SIG_CdrInd && leg_at(all, e->from)) {
		const struct leg_history *leg = leg_at(all, e->from);
		CdrRecord *msg = unpack(e);

		all->records = watch_more(all->records, all->records_n, sizeof(*all->records));
		all->records[all->records_n++] = (struct written_record){
			.msg = msg,
			.writer = (size_t)(leg - all->legs),
			.told = leg->views_n,
			.signal = leg->signal,
			.released = leg->released,
			.enabled = all->nodes[e->node].records,
			.short_enabled = all->nodes[e->node].short_records,
			.ns = all->nodes[e->node].untimed ? msg->number[CDR_dateTimeDisconnect]
							  : watch_own_ns(w, e->from, e->time_ns),
			.true_ns = e->time_ns
		};
	}
}

void watch_records_free(struct watch_records *records)
{
	if (!records)
		return;
	for (size_t i = 0; i < records->legs_n; i++) {
		struct leg_history *leg = &records->legs[i];

		while (leg->views_n)
			sdl_fields_free(
				&(ProtobufCMessage *){ &leg->views[--leg->views_n].ind->base });
		free(leg->views);
		free(leg->talks);
	}
	while (records->records_n)
		sdl_fields_free(
			&(ProtobufCMessage *){ &records->records[--records->records_n].msg->base });
	free(records->legs);
	free(records->records);
	free(records);
}
