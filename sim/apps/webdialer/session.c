#include "sim/apps/webdialer/session.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#define COOKIE	   "rehome-webdialer"
#define ATTRIBUTES "; Path=/webdialer; Secure; HttpOnly; SameSite=Strict"

struct session {
	char name[33];
	char user[129];
	int64_t since_ns, used_ns;
	UT_hash_handle hh;
};

struct sessions {
	struct session *all; /* the one that was not used for longest is the first */
};

struct sessions *wd_sessions_new(void)
{
	struct sessions *s = calloc(1, sizeof(*s));

	if (!s || sodium_init() < 0)
		abort();
	return s;
}

static void forget(struct sessions *all, struct session *s)
{
	HASH_DEL(all->all, s);
	free(s);
}

void wd_sessions_free(struct sessions **sessions)
{
	while (*sessions && (*sessions)->all)
		forget(*sessions, (*sessions)->all);
	free(*sessions);
	*sessions = NULL;
}

void wd_session_begin(struct sessions *sessions, const char *user, int64_t now,
		      char cookie[SESSION_COOKIE])
{
	struct session *s = calloc(1, sizeof(*s));
	unsigned char name[16];

	if (!s)
		abort();
	if (HASH_COUNT(sessions->all) >= SESSIONS_MAX)
		forget(sessions, sessions->all);
	randombytes_buf(name, sizeof(name));
	sodium_bin2hex(s->name, sizeof(s->name), name, sizeof(name));
	snprintf(s->user, sizeof(s->user), "%s", user);
	s->since_ns = s->used_ns = now;
	HASH_ADD_STR(sessions->all, name, s);
	snprintf(cookie, SESSION_COOKIE, COOKIE "=%s" ATTRIBUTES, s->name);
}

static struct session *find(const struct sessions *sessions, const char *cookies)
{
	const char *at = cookies ? strstr(cookies, COOKIE "=") : NULL;
	struct session *s = NULL;
	char name[33];

	if (!at)
		return NULL;
	at += sizeof(COOKIE);
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(at, "; "), at);
	HASH_FIND_STR(sessions->all, name, s);
	return s;
}

const char *wd_session_user(struct sessions *sessions, const char *cookies, int64_t now)
{
	struct session *s = find(sessions, cookies);

	if (!s)
		return NULL;
	if (now - s->used_ns > SESSION_IDLE_NS || now - s->since_ns > SESSION_LIFE_NS) {
		forget(sessions, s);
		return NULL;
	}
	s->used_ns = now;
	HASH_DEL(sessions->all, s); /* to the end */
	HASH_ADD_STR(sessions->all, name, s);
	return s->user;
}

void wd_session_end(struct sessions *sessions, const char *cookies, char cookie[SESSION_COOKIE])
{
	struct session *s = find(sessions, cookies);

	if (s)
		forget(sessions, s);
	snprintf(cookie, SESSION_COOKIE, COOKIE "=" ATTRIBUTES "; Max-Age=0");
}
