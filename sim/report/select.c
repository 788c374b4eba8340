/* What the page of a large run shows. The choice is made on the raw entries, so that nothing is decoded
 * or formatted only to be dropped. docs/internals/architecture.md describes the result. */
#include "sim/report/report_private.h"

#include <string.h>

#define ROWS_MAX      100000 /* a run with more is large */
#define SMALL_DIVISOR 5	     /* of the budgets and timelines of a small page */
#define DEVICES_MAX   300    /* timelines */
#define NAMED_MAX     10     /* devices whose signals are shown */
#define ERROR	      '3'    /* the severity of the least serious alarm that is preferred */

/* Budgets in estimated bytes of the page. The end of the run gets what the others leave. */
enum {
	TOTAL_BYTES = 1200000,
	ALARM_BYTES = 60000, /* for the first ones, and again for the last ones */
	NAMED_BYTES = 300000,
	FAULTS_BYTES = 480000,
	FAULT_BYTES_MIN = 6000,
	ROW_BYTES = 120,
	ROW_BYTES_MAX = 2200,
};

struct selection {
	struct report_history *h;
	size_t spent; /* times weight */
	size_t weight;
	const char *named[NAMED_MAX];
	size_t named_n;
	bool named_length[UINT8_MAX + 1];
};

typedef bool wanted(const struct selection *s, const struct sdl_record_entry *e);

static bool is_signal(const struct sdl_record_entry *e)
{
	return e->kind >= SDL_REC_SIGNAL && e->kind <= SDL_REC_STALE;
}

static bool is_optional(const struct sdl_record_entry *e)
{
	return e && (is_signal(e) || e->kind == SDL_REC_MALFORMED || e->kind == SDL_REC_INFO ||
		     e->kind == SDL_REC_ALARM);
}

static bool is_keepalive(const struct selection *s, const struct sdl_record_entry *e)
{
	(void)s;
	return is_signal(e) && report_is_keepalive(e->number);
}

static bool is_no_keepalive(const struct selection *s, const struct sdl_record_entry *e)
{
	return !is_keepalive(s, e);
}

/* "%UC_CALLMANAGER-1-SDLLinkOOS: ..." */
static bool is_serious_alarm(const struct selection *s, const struct sdl_record_entry *e)
{
	const uint8_t *dash =
		e->kind == SDL_REC_ALARM ? memchr(e->payload, '-', e->payload_len) : NULL;

	(void)s;
	return dash && dash + 1 < e->payload + e->payload_len && dash[1] <= ERROR;
}

static bool is_named(const struct selection *s, const void *text, size_t len)
{
	for (size_t i = 0; i < s->named_n; i++)
		if (!strncmp(s->named[i], text, len) && strlen(s->named[i]) == len)
			return true;
	return false;
}

/* In a packed message, a string follows its length. */
static bool is_about_named(const struct selection *s, const struct sdl_record_entry *e)
{
	if (is_keepalive(s, e))
		return false;
	if (is_named(s, e->tag.device, strnlen(e->tag.device, sizeof(e->tag.device))))
		return true;
	for (size_t i = 0; is_signal(e) && i < e->payload_len; i++)
		if (s->named_length[e->payload[i]] && i + e->payload[i] < e->payload_len &&
		    is_named(s, e->payload + i + 1, e->payload[i]))
			return true;
	return false;
}

/* Selects from item `i` on, forward (step 1) or backward (-1), until the budget is spent. */
static void take(struct selection *s, size_t i, int step, size_t budget, wanted *is_wanted)
{
	const size_t limit = s->spent + budget;

	for (; i < s->h->n && s->spent < limit; i += (size_t)step) {
		struct report_item *item = &s->h->items[i];
		size_t bytes;

		if (!item->omitted || !is_wanted(s, item->entry))
			continue;
		/* Fields take more room as text than packed. */
		bytes = ROW_BYTES + item->entry->payload_len * (is_signal(item->entry) ? 4U : 1U);
		s->spent += s->weight * (bytes < ROW_BYTES_MAX ? bytes : ROW_BYTES_MAX);
		item->omitted = false;
	}
}

static bool is_fault(const struct report_item *item)
{
	return item->entry ? item->entry->kind == SDL_REC_FAULT : !item->overwritten;
}

/* If there are too many faults to give each a useful share, the latest get one. */
static void take_after_faults(struct selection *s)
{
	const size_t limit = s->spent + FAULTS_BYTES;
	size_t n = 0, share;

	for (size_t i = 0; i < s->h->n; i++)
		n += is_fault(&s->h->items[i]);
	share = n && FAULTS_BYTES / n > FAULT_BYTES_MIN ? FAULTS_BYTES / n : FAULT_BYTES_MIN;
	for (size_t i = s->h->n; i-- > 0 && s->spent < limit;)
		if (is_fault(&s->h->items[i]))
			take(s, i, 1, share - ROW_BYTES_MAX, is_no_keepalive);
}

/* A signal between programs has two entries and one row. */
static bool is_large(const struct report_model *m)
{
	size_t rows = 0, sent = 0, arrived = 0;

	for (size_t i = 0; i < m->history.n; i++) {
		const struct sdl_record_entry *e = m->history.items[i].entry;

		rows += is_optional(e);
		sent += e && e->kind == SDL_REC_OUT;
		arrived += e && e->kind == SDL_REC_IN;
	}
	return rows - (sent < arrived ? sent : arrived) >
	       (m->in->signals_max ? m->in->signals_max : ROWS_MAX);
}

void report_select_rows(struct report_model *m)
{
	struct selection s = { .h = &m->history, .weight = m->in->small ? SMALL_DIVISOR : 1 };
	const size_t last = m->history.n - 1;

	m->large = is_large(m);
	if (!m->large)
		return;
	for (size_t i = 0; i < s.h->n; i++)
		s.h->items[i].omitted = is_optional(s.h->items[i].entry);
	/* An expectation that has failed is the last one. */
	for (size_t i = m->in->verdicts_n; i-- > 0 && s.named_n < NAMED_MAX;) {
		const char *device = m->in->verdicts[i].device;
		const size_t len = device ? strlen(device) : 0;

		if (len && len <= INT8_MAX && !is_named(&s, device, len)) {
			s.named[s.named_n++] = device;
			s.named_length[len] = true;
		}
	}
	take(&s, 0, 1, ALARM_BYTES, is_serious_alarm);
	take(&s, last, -1, ALARM_BYTES, is_serious_alarm);
	take(&s, last, -1, s.named_n ? NAMED_BYTES : 0, is_about_named);
	take_after_faults(&s);
	take(&s, last, -1, TOTAL_BYTES - (s.spent < TOTAL_BYTES ? s.spent : TOTAL_BYTES),
	     is_no_keepalive);
	take(&s, last, -1, TOTAL_BYTES - (s.spent < TOTAL_BYTES ? s.spent : TOTAL_BYTES),
	     is_keepalive);
}

/* ---- devices ------------------------------------------------------------------------------- */
static bool was_affected(const struct report_device *d)
{
	for (const struct report_track *t = d->tracks; t && t < d->tracks + d->tracks_n; t++)
		for (size_t i = 0; i < t->n; i++)
			if (t->spans[i].service == REPORT_OUT || t->spans[i].to_ns >= 0)
				return true;
	return false;
}

static void show(struct report_model *m, struct report_device *d)
{
	if (!d || d->shown ||
	    (m->large && m->devices_shown == DEVICES_MAX / (m->in->small ? SMALL_DIVISOR : 1)))
		return;
	d->shown = true;
	m->devices_shown++;
	report_name_keep(&m->names, d->name);
}

void report_select_devices(struct report_model *m)
{
	struct report_device *d;

	for (size_t i = m->in->verdicts_n; i-- > 0;) {
		const char *device = m->in->verdicts[i].device;
		const uint32_t name = report_name_of_row(&m->names, device ? device : "");

		HASH_FIND(hh, m->devices, &name, sizeof(name), d);
		show(m, d);
	}
	for (d = m->devices; d; d = d->hh.next)
		if (was_affected(d))
			show(m, d);
	for (d = m->devices; d; d = d->hh.next)
		show(m, d);
}
