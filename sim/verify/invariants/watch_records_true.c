/* Compares the call detail records (docs/reference/cdr.md) with what the devices were told, and the
 * files with the records. A leg writes before it tells, so this waits until all calls have ended. */
#include "sim/verify/invariants/watch_records.h"

#include <stdlib.h>
#include <string.h>

#include "callmanager/base/party.h"
#include "common/base/cause.h"
#include "common/log/alarm_stamp.h"
#include "sim/host/cdr.h"
#include "sim/host/host_private.h"

#define SECOND_NS	  INT64_C(1000000000)
#define STATE(v)	  ((v)->ind->call->state)
#define OF(orig, column)  ((orig) ? CDR_orig##column : CDR_dest##column)
#define EACH_OF(at, list) for (typeof (&*(list))(at) = (list); (at) != (list) + list##_n; (at)++)

static bool is_at(const struct leg_view *v, int64_t ns)
{
	return v->from_ns <= ns && ns <= v->ns;
}

static uint64_t gci_of(const struct written_record *r)
{
	return (uint64_t)r->msg->number[CDR_globalCallID_callManagerId] << 32 |
	       (uint64_t)r->msg->number[CDR_globalCallID_callId];
}

/* ---- parties --------------------------------------------------------------------------- */

static bool is_side(const struct written_record *r, bool orig, const struct leg_history *leg)
{
	const int64_t *n = r->msg->number;

	return leg->views_n && n[OF(orig, NodeId)] == leg->pid.node &&
	       n[orig ? CDR_origLegCallIdentifier : CDR_destLegIdentifier] ==
		       ((uint32_t)leg->pid.node << 24 | (leg->views->ind->call->ci & 0xffffff)) &&
	       !strcmp(r->msg->text[OF(orig, DeviceName)], leg->views->ind->call->device);
}

/* A record has the pilot in place of a hunted line, and the bridge in place of "Conference". For an
 * outside number, it has the partition of the route pattern, which no device is told. */
static bool is_party(const char *number, const char *partition, const char *told,
		     const CtiParty *party)
{
	const char *pilot = party ? party->pilot : NULL;
	const size_t n = pilot ? strcspn(pilot, "/") : 0;

	if (pilot && !strncmp(pilot, number, n) && !number[n])
		return !strcmp(pilot + n + !!pilot[n], partition);
	return (!strcmp(number, told) || (*number == 'b' && !strcmp(told, CM_CONFERENCE_NUMBER))) &&
	       (!strcmp(partition, party && party->partition ? party->partition : "") ||
		(party && party->kind == CM_PARTY_EXTERNAL));
}

/* A pilot with wildcards is in the pattern column, and the number is what was dialed. */
static bool is_dialed_pilot(char *const *t, const CtiParty *party)
{
	const char *pattern = t[CDR_finalCalledPartyPattern];

	return party && party->pilot && strpbrk(pattern, "X![") &&
	       is_party(pattern, t[CDR_finalCalledPartyNumberPartition], "", party);
}

#define HAS(column, name)                                                                          \
	(is_party(t[column], t[column##Partition], c->name, c->name##_party) ||                    \
	 (!strcmp(t[column], t[CDR_finalCalledPartyNumber]) &&                                     \
	  is_dialed_pilot(t, c->name##_party)))

#define IS_EITHER(column, two)                                                                     \
	(*t[column] && (!strcmp(t[column], (two)[0]) || !strcmp(t[column], (two)[1])))

static const char *wrong_party(const struct leg_history *leg, const struct written_record *r,
			       const CtiCallNotify *c)
{
	const bool same = r->orig == c->outgoing, redirected = *c->last_redirecting;
	const int64_t *n = r->msg->number;
	const int64_t by = n[CDR_joinOnBehalfOf]; /* park, conference, transfer, REFER */
	const bool replaced = by == 3 || by == 4 || by == 10 || by == 17;
	char **t = r->msg->text;

	if (c->gci != gci_of(r))
		return "call ID";
	if (!r->far && !r->far_lost &&
	    (*t[OF(!r->orig, DeviceName)] || (n[CDR_dateTimeConnect] && !leg->parked)))
		return "other device";
	if (!(same ? HAS(CDR_callingPartyNumber, calling) : HAS(CDR_callingPartyNumber, called)) &&
	    !IS_EITHER(CDR_callingPartyNumber, leg->presented))
		return "calling party";
	if (!n[OF(!r->orig, NodeId)] && *leg->tried[0]
		    ? !IS_EITHER(CDR_finalCalledPartyNumber, leg->tried)
		    : !(same ? HAS(CDR_finalCalledPartyNumber, called)
			     : HAS(CDR_finalCalledPartyNumber, calling)))
		return "final called party";
	/* After a move within a shared line, a device no longer knows which of the two applies. */
	if (!(redirected && !replaced && HAS(CDR_originalCalledPartyNumber, original_called)) &&
	    ((redirected && !replaced && c->reason != FEATURE_REASON__NORMAL) ||
	     strcmp(t[CDR_originalCalledPartyNumber], t[CDR_finalCalledPartyNumber]) != 0))
		return "original called party";
	if (n[CDR_lastRedirectRedirectOnBehalfOf] == 4
		    ? *t[CDR_lastRedirectDn] != 'b' /* a bridge */
	    : n[CDR_lastRedirectRedirectReason] ? !HAS(CDR_lastRedirectDn, last_redirecting)
						: redirected && c->reason != FEATURE_REASON__NORMAL)
		return "last redirecting party";
	return NULL;
}

/* ---- one record ------------------------------------------------------------------------ */

/* The cause is on the side that has ended or refused the call, and a split is on both. The
 * device of a preserved call is not told a cause. */
static bool has_cause(const struct written_record *r, const struct leg_view *end, bool split)
{
	const int64_t *n = r->msg->number;
	const uint16_t s = r->signal;
	uint32_t cause = is_at(end, r->ns) ? end->ind->call->cause : 0;
	bool own = s != SIG_CcReleaseInd && s != SIG_CcPeerLostInd &&
		   s != SIG_SdlLinkOutOfService && s != SIG_CcSetupRej && s != SIG_DaRes &&
		   s != SIG_CcOffHookReq;

	/* A commit ends the call if the new peer has left already. */
	if (s == SIG_CcTransferCommit && r->released && cause && !n[OF(r->orig, Cause_value)])
		own = false;
	else if (split || cause == CAUSE_CALL_REDIRECTED)
		return n[CDR_origCause_value] == CAUSE_CALL_CALLSPLIT &&
		       n[CDR_destCause_value] == CAUSE_CALL_CALLSPLIT;
	if (cause == CAUSE_CALL_CALLMANAGER_FAILURE ||
	    (s == SIG_SdlLinkOutOfService && n[CDR_dateTimeConnect])) {
		cause = CAUSE_CALL_TEMPORARYFAILURE;
		own = false;
	} else if (s == SIG_CcPeerLostInd ||
		   (s == SIG_CcResourceInd && cause != CAUSE_CALL_RESOURCESNAVAIL)) {
		cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
		own = false;
	}
	own |= !n[OF(!r->orig, NodeId)] &&
	       (cause == CAUSE_CALL_UNALLOCATEDNUMBER || cause == CAUSE_CALL_INVALIDNUMBERFORMAT);
	return n[OF(r->orig == own, Cause_value)] == cause && !n[OF(r->orig != own, Cause_value)];
}

/* During a record, the side that rings is the called one, and only forwards change that party. */
static bool fits(const struct written_record *r, const struct leg_view *v)
{
	const CtiCallNotify *c = v->ind->call;
	const bool forward = c->reason >= FEATURE_REASON__FORWARDNOANSWER &&
			     c->reason <= FEATURE_REASON__FORWARDALL;

	/* A bridge is always the destination, even if it waits for a party to answer. */
	if (c->state == (r->orig ? CTI_CALL_STATE__ACCEPTED : CTI_CALL_STATE__RINGBACK) &&
	    (r->orig || strcmp(c->called, "Conference") != 0))
		return false;
	return forward || c->reason == v[-1].ind->call->reason ||
	       !strcmp(c->last_redirecting, v[-1].ind->call->last_redirecting);
}

/* Returns the name of what is wrong, or NULL. */
static const char *wrong(const struct watch_records *all, struct written_record *r)
{
	const struct leg_history *leg = &all->legs[r->writer];
	const struct leg_view *end = leg_history_end(leg), *last = leg->views + leg->views_n - 1;
	const int64_t *n = r->msg->number;
	const int64_t began = n[CDR_dateTimeOrigination], answered = n[CDR_dateTimeConnect];
	const bool split = r->signal == SIG_CcSetupAck || r->signal == SIG_CcTransferCommit;
	const char *party = "parties";
	bool connects = !answered;

	r->orig = is_side(r, true, leg);
	EACH_OF (other, all->legs) {
		if (other != leg && is_side(r, !r->orig, other))
			r->far = other;
		r->far_lost |= !other->views_n && other->signal &&
			       other->pid.node == n[OF(!r->orig, NodeId)];
	}
	if (!end && (!leg->views_n || last->ns <= r->ns))
		return NULL; /* the node may have died before the device was told */
	if (!r->enabled || !is_side(r, r->orig, leg))
		return "writer";
	EACH_OF (v, leg->views) {
		const bool talks = STATE(v) == CTI_CALL_STATE__CONNECTED;

		if (v->from_ns > r->ns)
			break;
		if (is_at(v, began))
			r->true_began_ns = v->true_ns + 1;
		connects |= is_at(v, answered) && (talks || STATE(v) == CTI_CALL_STATE__ONHOLD);
		if (talks && v->from_ns > began && v->ns < (answered ? answered : r->ns))
			return "connect time";
		if (v > leg->views && v->from_ns > began && v->ns < r->ns && !fits(r, v))
			return "direction, or spans two calls";
		if (party && (v == last || v[1].ns >= r->ns) &&
		    (!split || began == r->ns || v->ns > r->ns || v < leg->views + r->told))
			party = wrong_party(leg, r, v->ind->call);
	}
	if (party)
		return party;
	if (!r->true_began_ns)
		return "origination time";
	if (!connects || (answered && answered < began))
		return "connect time";
	if (n[CDR_dateTimeDisconnect] != r->ns || (end && end->ns < r->ns))
		return "disconnect time";
	if (!r->short_enabled && (!answered || r->ns - answered < SECOND_NS) &&
	    n[CDR_origCause_value] + n[CDR_destCause_value] == CAUSE_CALL_NORMALCALLCLEARING)
		return "duration for a record";
	return has_cause(r, end ? end : last, split) ? NULL : "cause";
}

/* ---- all records ----------------------------------------------------------------------- */

static bool repeats(const struct watch_records *all, const struct written_record *r,
		    const struct written_record *earlier)
{
	const int64_t began = r->msg->number[CDR_dateTimeOrigination];

	if (r->writer != earlier->writer)
		return r->far == &all->legs[earlier->writer] &&
		       earlier->far == &all->legs[r->writer] && r->true_began_ns &&
		       r->true_began_ns <= earlier->true_ns;
	return began < earlier->ns || (r->told == earlier->told && r->far == earlier->far &&
				       r->signal == earlier->signal && r->ns == earlier->ns);
}

static bool talked(const struct leg_history *leg, size_t peer)
{
	EACH_OF (t, leg->talks)
		if (t->peer == peer)
			return true;
	return false;
}

/* An address may arrive after its sender has left, but not after the next party has left too. */
static bool is_current(const struct leg_history *leg, const struct leg_talk *t,
		       const struct written_record *r)
{
	for (size_t i = r->told + 1; i < t->told; i++) {
		const CtiCallNotify *c = leg->views[i].ind->call,
				    *before = leg->views[i - 1].ind->call;

		if (strcmp(c->calling, before->calling) != 0 ||
		    strcmp(c->called, before->called) != 0)
			return false;
	}
	return true;
}

/* A record covers the start of each call, and each exchange of media addresses. It may be missing
 * if its node has died, or if the call was short and has not failed. */
static const char *unrecorded(const struct watch_records *all, const struct leg_history *leg)
{
	const size_t own = (size_t)(leg - all->legs);
	const struct leg_view *end = leg_history_end(leg);
	bool needed = leg->short_records, found = false;

	if (!leg->records || !end)
		return NULL;
	EACH_OF (v, leg->views) {
		const bool moved = v->ind->taken ||
				   (STATE(v) == CTI_CALL_STATE__PROCEEDING && v > leg->views &&
				    STATE(v - 1) >= CTI_CALL_STATE__CONNECTED);

		if (v > end || v->ind->call->reason != FEATURE_REASON__NORMAL || moved)
			break;
		needed |= v == end ? v->ind->call->cause != CAUSE_CALL_NORMALCALLCLEARING
				   : STATE(v) == CTI_CALL_STATE__CONNECTED &&
					     v[1].from_ns - v->ns >= SECOND_NS;
	}
	EACH_OF (r, all->records)
		found |= r->writer == own && r->orig &&
			 is_at(leg->views, r->msg->number[CDR_dateTimeOrigination]);
	if (needed && !found && STATE(leg->views) == CTI_CALL_STATE__DIALTONE)
		return "its call";
	EACH_OF (t, leg->talks) {
		const struct leg_history *peer = &all->legs[t->peer];

		found = !leg->short_records || !peer->short_records || !leg_history_end(peer) ||
			!talked(peer, own);
		EACH_OF (r, all->records)
			found |= r->msg->number[CDR_dateTimeConnect] &&
				 (r->writer == own
					  ? is_side(r, !r->orig, peer) && is_current(leg, t, r)
					  : r->writer == t->peer && is_side(r, !r->orig, leg));
		if (!found)
			return "a conversation";
	}
	return NULL;
}

/* Returns the first column in which the line differs, or CDR_COLUMNS. Advances *at past the line. */
static int read_line(const char **at, const CdrRecord *msg)
{
	int64_t n[CDR_COLUMNS];

	memcpy(n, msg->number, sizeof(n));
	for (int i = 0; i < CDR_COLUMNS; i++)
		if (n[i] && (i == CDR_dateTimeOrigination || i == CDR_dateTimeConnect ||
			     i == CDR_dateTimeDisconnect))
			n[i] = (n[i] + ALARM_VIRTUAL_START_MS * 1000000) / SECOND_NS;
	n[CDR_duration] =
		n[CDR_dateTimeConnect] ? n[CDR_dateTimeDisconnect] - n[CDR_dateTimeConnect] : 0;
	n[CDR_globalCallID_callId] &= 0xffffff;
	for (int i = 0; i < CDR_COLUMNS; i++) {
		const char *cell = *at;
		size_t len = 0;

		for (bool quoted = false; quoted || (cell[len] != ',' && cell[len] != '\n'); len++)
			quoted ^= cell[len] == '"';
		*at += len + 1;
		if (*cell != '"' ? n[i] != (len == 1 ? *cell - '0' : strtoll(cell, NULL, 10))
				 : i != CDR_pkid && (len - 2 != strlen(msg->text[i]) ||
						     memcmp(cell + 1, msg->text[i], len - 2) != 0))
			return i;
	}
	return CDR_COLUMNS;
}

/* The files of a node have its records in order. */
static void check_files(struct watch *w, const struct watch_records *all)
{
	size_t next[UINT8_MAX + 1] = { 0 }, lines = 0;

	for (const struct sim_cdr_file *f = w->host->cdr->files; f; f = f->next) {
		const char *at = strchr(strchr(f->text, '\n') + 1, '\n') + 1;

		for (size_t *i = &next[f->node]; at < f->text + f->size; ++*i, lines++) {
			int column = 0;

			while (*i < all->records_n &&
			       all->legs[all->records[*i].writer].pid.node != f->node)
				++*i;
			if (*i < all->records_n)
				column = read_line(&at, all->records[*i].msg);
			if (!watch_check(w, WATCH_RECORDED, column == CDR_COLUMNS,
					 "%s differs from its records in column %d", f->name,
					 column + 1))
				return;
		}
	}
	watch_check(w, WATCH_RECORDED, lines == all->records_n, "the files have %zu of %zu records",
		    lines, all->records_n);
}

void watch_records_rest(struct watch *w)
{
	const struct watch_records *all = w->records;

	if (!all || w->breach.broken || sim_reader_lost(w->reader))
		return;
	EACH_OF (r, all->records) {
		const char *what = wrong(all, r);
		char **t = r->msg->text;

		for (const struct written_record *e = all->records; !what && e < r; e++)
			what = repeats(all, r, e) ? "time, which an earlier record covers" : NULL;
		watch_check(
			w, WATCH_RECORDED, !what,
			"the record of the call from %s to %s, written at %.3f s, has the wrong %s",
			t[CDR_callingPartyNumber], t[CDR_finalCalledPartyNumber],
			(double)r->true_ns / 1e9, what ? what : "");
	}
	EACH_OF (leg, all->legs) {
		const char *what = unrecorded(all, leg);

		if (leg->views_n)
			watch_check(w, WATCH_RECORDED, !what, "%s has no record of %s since %.3f s",
				    leg->views->ind->call->device, what ? what : "",
				    (double)leg->views->true_ns / 1e9);
	}
	check_files(w, all);
}
