/* The results of the latest changes. The page that a POST redirects to names one by its number. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/manage/pages/change.h"

#define NOTICES_MAX 64

struct notice {
	unsigned long number;
	char token[MANAGE_TOKEN_SIZE];
	char *message, *warnings, *reset_note, *commands;
};

struct notices {
	pthread_mutex_t lock;
	unsigned long latest;
	struct notice ring[NOTICES_MAX];
};

static void clear(struct notice *n)
{
	free(n->message);
	free(n->warnings);
	free(n->reset_note);
	free(n->commands);
}

void *notices_open(void)
{
	struct notices *all = checked_calloc(1, sizeof(*all));

	pthread_mutex_init(&all->lock, NULL);
	return all;
}

void notices_close(void *state)
{
	struct notices *all = state;

	for (size_t i = 0; i < NOTICES_MAX; i++)
		clear(&all->ring[i]);
	pthread_mutex_destroy(&all->lock);
	free(all);
}

void notice_redirect(struct page *p, const char *url, const char *message, const char *commands)
{
	struct notices *all = p->call->state;
	struct names warnings = { .memory = p->memory };
	struct notice n = { .message = checked_strdup(message),
			    .reset_note = checked_strdup(p->reset_note ? p->reset_note : ""),
			    .commands = checked_strdup(commands) };

	for (size_t i = 0; i < p->admin->warnings_n; i++)
		if (!names_have(&warnings, p->admin->warnings[i]))
			names_add(&warnings, p->admin->warnings[i]);
	n.warnings = checked_strdup(names_join(&warnings, '\n'));
	memcpy(n.token, p->call->token, sizeof(n.token));
	pthread_mutex_lock(&all->lock);
	n.number = ++all->latest;
	clear(&all->ring[n.number % NOTICES_MAX]);
	all->ring[n.number % NOTICES_MAX] = n;
	pthread_mutex_unlock(&all->lock);
	page_redirect(p, page_url(p, url, "done", page_text(p, "%lu", n.number)));
}

static void show(struct page *p, const struct notice *n)
{
	const struct names warnings = names_split(p, n->warnings);
	const bool several = strchr(n->commands, '\n');

	html(p, "<div class=\"notice done\" role=\"status\"><p><b>%s</b></p>\n", n->message);
	for (size_t i = 0; i < warnings.n; i++)
		html(p, "<p class=\"warning\">Warning: %s.</p>\n", warnings.at[i]);
	if (*n->reset_note)
		html(p, "<p class=\"warning\" id=\"reset\">%s</p>\n", n->reset_note);
	if (*n->commands)
		html(p,
		     "<p class=\"hint\">Equivalent command%s:</p>"
		     "<pre id=\"command\" tabindex=\"0\">%s</pre>\n",
		     several ? "s" : "", n->commands);
	html(p, "</div>\n");
}

void notice_show(struct page *p)
{
	const unsigned long number = strtoul(page_query(p, "done"), NULL, 10);
	struct notices *all = p->call->state;
	const struct notice *n = &all->ring[number % NOTICES_MAX];

	pthread_mutex_lock(&all->lock);
	if (number && n->number == number && !strcmp(n->token, p->call->token))
		show(p, n);
	pthread_mutex_unlock(&all->lock);
}
