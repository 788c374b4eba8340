/* Server-sent events: what is told is kept once, and who reads slowly holds up nobody. */
#include "sim/web/web_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define BEHIND_MAX (8u << 20)
#define PIECE	   16384

/* ---- what is told ----------------------------------------------------------------------- */

/* As the protocol has it: each line of the data with its name, an empty line at the end. */
static struct told *told_new(const char *event, const char *data)
{
	size_t size = strlen(event) + strlen(data) + 24, lines = 1;
	struct told *t;
	char *to;

	for (const char *p = data; (p = strchr(p, '\n')); p++)
		lines++;
	t = checked_malloc(sizeof(*t) + size + lines * 6);
	to = t->bytes + sprintf(t->bytes, "event: %s\n", event);
	while (lines--) {
		size_t n = strcspn(data, "\n");

		memcpy(to, "data: ", 6);
		memcpy(to + 6, data, n);
		to[6 + n] = '\n';
		to += 7 + n;
		data += n + 1;
	}
	*to++ = '\n';
	t->n = (size_t)(to - t->bytes);
	t->refs = 1;
	return t;
}

static void told_free(struct told *t)
{
	if (--t->refs == 0)
		free(t);
}

/* ---- who follows ------------------------------------------------------------------------ */

static void drop_first(struct follower *f)
{
	struct told_link *first = f->first;

	f->first = first->next;
	f->offset = 0;
	told_free(first->told);
	free(first);
}

void web_follower_free(struct follower *f)
{
	while (f->first)
		drop_first(f);
}

static void add(struct visit *v, struct told *t)
{
	struct follower *f = &v->follower;
	struct told_link *link;

	if (f->gone)
		return;
	if (f->behind + t->n > BEHIND_MAX && f->behind) {
		f->gone = true;
		web_resume(v);
		return;
	}
	link = checked_calloc(1, sizeof(*link));
	link->told = t;
	t->refs++;
	if (f->first)
		f->last->next = link;
	else
		f->first = link;
	f->last = link;
	f->behind += t->n;
	web_resume(v);
}

/* The server wants to send something. */
static ssize_t next_bytes(void *arg, uint64_t pos, char *to, size_t max)
{
	struct visit *v = arg;
	struct follower *f = &v->follower;
	size_t n = 0;

	(void)pos;
	if (f->gone || v->request.web->ending)
		return MHD_CONTENT_READER_END_OF_STREAM;
	while (f->first && n < max) {
		size_t piece = f->first->told->n - f->offset;

		if (piece > max - n)
			piece = max - n;
		memcpy(to + n, f->first->told->bytes + f->offset, piece);
		n += piece;
		f->offset += piece;
		f->behind -= piece;
		if (f->offset == f->first->told->n)
			drop_first(f);
	}
	if (!n)
		web_suspend(v);
	return (ssize_t)n;
}

void web_follow(const struct web_request *request, const char *channel)
{
	struct visit *v = web_visit(request->web, request->id);

	if (!v || v->response || v->answered)
		return;
	snprintf(v->follower.channel, sizeof(v->follower.channel), "%s", channel);
	v->response =
		MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, PIECE, next_bytes, v, NULL);
	if (!v->response)
		abort();
	v->status = MHD_HTTP_OK;
	web_guard_answer(request->web, v->response);
	MHD_add_response_header(v->response, MHD_HTTP_HEADER_CONTENT_TYPE, "text/event-stream");
}

void web_follower_nudge(struct visit *v)
{
	struct told *t = checked_malloc(sizeof(*t) + 3);

	t->refs = 1;
	t->n = 3;
	memcpy(t->bytes, ":\n\n", 3);
	if (!v->follower.first)
		add(v, t);
	told_free(t);
}

void web_tell(struct web *web, const char *channel, const char *event, const char *data)
{
	struct told *t = told_new(event, data);

	for (struct visit *v = web->visits; v; v = v->hh.next)
		if (!strcmp(v->follower.channel, channel))
			add(v, t);
	told_free(t);
}

void web_tell_one(struct web *web, uint64_t id, const char *event, const char *data)
{
	struct visit *v = web_visit(web, id);
	struct told *t;

	if (!v || !*v->follower.channel)
		return;
	t = told_new(event, data);
	add(v, t);
	told_free(t);
}

size_t web_followers(const struct web *web, const char *channel)
{
	size_t n = 0;

	for (const struct visit *v = web->visits; v; v = v->hh.next)
		n += !strcmp(v->follower.channel, channel) && !v->follower.gone;
	return n;
}
