/*
 * news.h - what happens in a cluster, as its records tell it, packed for a page.
 *
 * Records may hold a hundred thousand entries a second; a page can show a few hundred. So signals are
 * counted, and only the last ones of each batch are told one by one; what the picture is made of (where
 * devices are, links, calls, programs, alarms that matter) is told in full. A batch is one JSON object:
 *
 *	{ "now": ms, "lost": bytes, "more": signals not told one by one, "omitted": see rows.h,
 *	  "n": [[from, to, signals]]			between programs, "1,100" each
 *	  "rows": [[ms, kind, from, to, name, device, text]]	kind: signal, unsent, link, alarm, fault, program;
 *							shown: what a phone or an application shows its user
 *	  "at": [[process, device or null, state or null]]	a station; null state: it is no more;
 *							or a phone, when it begins or ends to be preserved
 *	  "providers": likewise, with users
 *	  "calls": [[process, call, state, line, party, gci]]	of a station; state "": it is over
 *	  "connected": { device: call }		its most recent connected call, as in "calls"
 *	  "links": [[program, peer, in service, reason]]
 *	  "programs": true }				one has begun or ended, or was struck
 *
 * Lists that are empty are left out.
 */
#ifndef SIM_CONSOLE_NEWS_H
#define SIM_CONSOLE_NEWS_H

#include <jansson.h>

#include "sdl/record.h"
#include "sim/report/chart.h"

struct news;

struct news *news_new(void);
void news_destroy(struct news **news);
/* Discards the current batch and the history. */
void news_reset(struct news *news);

/* Who is told of each alarm as well. */
void news_alarms(struct news *news, void (*alarm)(void *arg, const struct sdl_record_entry *entry),
		 void *arg);

/* Is it something that a page tells one by one? */
bool news_shows(const struct sdl_record_entry *entry);
void news_take(struct news *news, const struct sdl_record_entry *entry);
void news_lose(struct news *news, uint64_t bytes);
/* The batch, allocated; NULL: nothing has happened. The next one is begun. */
json_t *news_tell(struct news *news, int64_t now_ns);
/* For a page that connects later: { "rows", "more", "connected" } over all batches so far,
 * including the current one. The caller owns the result. */
json_t *news_history(const struct news *news);
/* Covers all entries since the last reset, and is valid until the next one. */
struct report_chart *news_chart(const struct news *news);

#endif
