/* Logins, sessions and roles. */
#include "sim/manage/base/private.h"

#include <sodium.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/db/db_cluster.h"
#include "common/sip/default_password.h"
#include "sdl/login_throttle.h"
#include "sim/web/session.h"

#define CREDENTIALS_MAX 1024
#define VERIFIED_MAX	64

#define THROTTLED                                                                                  \
	"Too many logins have failed. Wait for the Failed Login Timer (60 seconds by default) "    \
	"and try again."

#define NO_DIRECTORY                                                                               \
	"This node reaches no directory server, so end users cannot log in. Try again later, or "  \
	"use an application user."

struct waiter {
	struct waiter *next;
	struct sdl_pid who;
	enum throttle_verdict verdict;
};

/* Credentials whose slow hash has been checked, and the session that Basic requests with them share. */
struct verified {
	unsigned char digest[SESSION_DATA];
	char cookie[SESSION_COOKIE];
};

struct manage_access {
	unsigned char key[crypto_generichash_KEYBYTES];
	pthread_mutex_t lock; /* for the rest */
	pthread_cond_t decided;
	struct sessions *sessions;
	struct login_throttle throttle;
	struct waiter *waiters;
	uint32_t attempts;
	struct verified verified[VERIFIED_MAX];
	unsigned next_verified;
};

static const struct {
	const char *name;
	unsigned rights;
} roles[] = {
#define ROLE(name, rights) { name, rights },
#include "sim/admin/role.def"
#undef ROLE
};

const char *manage_group_for(enum manage_right right)
{
	switch (right) {
	case MANAGE_AXL_READ:
	case MANAGE_AXL_WRITE:
		return "Standard AXL API Access";
	case MANAGE_MONITOR:
	case MANAGE_CONTROL:
		return "Standard CCM Server Monitoring";
	case MANAGE_PAGES_READ:
		return "Standard CCM Read Only";
	case MANAGE_PROXY:
		return "Standard EM Authentication Proxy Rights";
	case MANAGE_PAGES_WRITE:
		break;
	}
	return "Standard CCM Super Users";
}

bool manage_require(struct manage_call *call, unsigned rights)
{
	if (call->rights & rights)
		return true;
	manage_refuse(
		call, 403,
		"Access to the requested resource has been denied. User %s needs the roles "
		"of the user group '%s'; 'rehome admin add membership' adds a user to a group.",
		call->user, manage_group_for((enum manage_right)(rights & (0u - rights))));
	return false;
}

struct manage_access *manage_access_new(void)
{
	struct manage_access *a = checked_calloc(1, sizeof(*a));

	a->sessions = web_sessions_new("JSESSIONIDSSO", "/");
	randombytes_buf(a->key, sizeof(a->key));
	pthread_mutex_init(&a->lock, NULL);
	pthread_cond_init(&a->decided, NULL);
	return a;
}

void manage_access_free(struct manage_access *access)
{
	web_sessions_free(&access->sessions);
	throttle_free(&access->throttle);
	pthread_cond_destroy(&access->decided);
	pthread_mutex_destroy(&access->lock);
	free(access);
}

/* ---- users ---- */

/* Super users have all rights by name, because exports of earlier releases reset that group's roles. */
static int read_rights(struct manage_connection *c, unsigned *rights, struct db_error *err)
{
	const char *pkid = c->user.pkid;
	sqlite3_stmt *rows = admin_sql(
		&c->admin,
		"SELECT coalesce(r.name, ''), g.name = 'Standard CCM Super Users' FROM dirgroup AS "
		"g"
		" LEFT JOIN functionroledirgroupmap AS m ON m.fkdirgroup = g.pkid"
		" LEFT JOIN functionrole AS r ON r.pkid = m.fkfunctionrole"
		" WHERE g.pkid IN (SELECT fkdirgroup FROM"
		" enduserdirgroupmap WHERE fkenduser = ?1 UNION ALL SELECT fkdirgroup FROM"
		" applicationuserdirgroupmap WHERE fkapplicationuser = ?1)",
		1, &pkid, err);
	int rc;

	if (!rows)
		return err->code;
	*rights = 0;
	while ((rc = sqlite3_step(rows)) == SQLITE_ROW)
		for (size_t i = 0; i < sizeof(roles) / sizeof(roles[0]); i++)
			if (sqlite3_column_int(rows, 1) ||
			    !strcmp((const char *)sqlite3_column_text(rows, 0), roles[i].name))
				*rights |= roles[i].rights;
	return rc == SQLITE_DONE ? 0 : db_last_error(c->db, "Reading the user's roles", err);
}

int manage_read_rights(struct manage_call *call, unsigned *rights, struct db_error *err)
{
	return read_rights(call->connection, rights, err);
}

/* Makes it the connection's user. */
static int read_user(struct manage_connection *c, const char *name, struct db_error *err)
{
	int rc;

	if (*name && !strcmp(c->user.userid, name))
		return 0;
	rc = db_user_by_id(c->db, name, &c->user, err);
	if (!rc)
		rc = read_rights(c, &c->rights, err);
	if (rc)
		c->user.userid[0] = '\0';
	return rc;
}

/* Covers the stored hash, so that a new password ends the user's sessions. */
static void digest(const struct manage_call *call, const char *text,
		   unsigned char out[SESSION_DATA])
{
	const struct manage_access *a = call->manage->access;
	const struct db_user *user = &call->connection->user;
	crypto_generichash_state state;

	crypto_generichash_init(&state, a->key, sizeof(a->key), SESSION_DATA);
	crypto_generichash_update(&state, (const unsigned char *)user->pkid, strlen(user->pkid));
	crypto_generichash_update(&state, (const unsigned char *)user->secret,
				  strlen(user->secret) + 1);
	crypto_generichash_update(&state, (const unsigned char *)text, strlen(text));
	crypto_generichash_final(&state, out, SESSION_DATA);
}

/* ---- sessions. A session's data are a digest of its user and a random token. ---- */

#define HALF (SESSION_DATA / 2)

static void admit(struct manage_call *call, const unsigned char data[SESSION_DATA])
{
	snprintf(call->user, sizeof(call->user), "%s", call->connection->user.userid);
	call->rights = call->connection->rights;
	sodium_bin2hex(call->token, sizeof(call->token), data + HALF, HALF);
}

/* With the lock held. */
static void begin_session(struct manage_call *call, char cookie[SESSION_COOKIE])
{
	struct sessions *sessions = call->manage->access->sessions;
	unsigned char *data;

	web_session_begin(sessions, call->connection->user.userid, manage_now(call), cookie);
	data = web_session_data(sessions, cookie);
	digest(call, "", data);
	randombytes_buf(data + HALF, HALF);
}

static int resume_session(struct manage_call *call, struct db_error *err)
{
	struct manage_access *a = call->manage->access;
	unsigned char data[SESSION_DATA], expected[SESSION_DATA];
	char name[DB_NAME] = "";
	const char *user;
	int rc;

	pthread_mutex_lock(&a->lock);
	user = web_session_user(a->sessions, call->request->cookie, manage_now(call));
	if (user) {
		snprintf(name, sizeof(name), "%s", user);
		memcpy(data, web_session_data(a->sessions, call->request->cookie), sizeof(data));
	}
	pthread_mutex_unlock(&a->lock);
	if (!*name)
		return 0;
	rc = read_user(call->connection, name, err);
	if (rc)
		return rc == DB_ENOTFOUND ? 0 : rc;
	digest(call, "", expected);
	if (!sodium_memcmp(data, expected, HALF))
		admit(call, data);
	return 0;
}

void manage_logout(struct manage_call *call)
{
	struct manage_access *a = call->manage->access;
	char cookie[SESSION_COOKIE];

	pthread_mutex_lock(&a->lock);
	web_session_end(a->sessions, call->request->cookie, cookie);
	pthread_mutex_unlock(&a->lock);
	manage_header(call, "Set-Cookie", cookie);
	call->user[0] = call->token[0] = '\0';
	call->rights = 0;
}

/* ---- passwords ---- */

static struct throttle_limits limits_of(const struct manage_call *call)
{
	return (struct throttle_limits){ param_value(call->params, PARAM_FAILED_LOGINS_MAX),
					 param_ns(call->params, PARAM_FAILED_LOGIN_TIMER) };
}

/* Waits while the user's other attempts could still reach the limit. */
static bool may_try(struct manage_call *call, uint32_t ip, const char *user, struct sdl_pid *who)
{
	struct manage_access *a = call->manage->access;
	const struct throttle_limits limits = limits_of(call);
	struct throttle_attempt attempt = { .ip = ip, .user = user };
	struct waiter self, **link = &a->waiters;

	pthread_mutex_lock(&a->lock);
	*who = attempt.who = (struct sdl_pid){ .inst = ++a->attempts };
	throttle_forget(&a->throttle, manage_now(call));
	self = (struct waiter){ a->waiters, *who,
				throttle_ask(&a->throttle, &attempt, &limits, manage_now(call)) };
	a->waiters = &self;
	while (self.verdict == THROTTLE_WAIT)
		pthread_cond_wait(&a->decided, &a->lock);
	while (*link != &self)
		link = &(*link)->next;
	*link = self.next;
	pthread_mutex_unlock(&a->lock);
	return self.verdict == THROTTLE_PROCEED;
}

static void tried(struct manage_call *call, struct sdl_pid who, enum throttle_outcome outcome)
{
	struct manage_access *a = call->manage->access;
	const struct throttle_limits limits = limits_of(call);
	struct throttle_attempt next;
	enum throttle_verdict verdict;

	pthread_mutex_lock(&a->lock);
	throttle_over(&a->throttle, who, outcome, &limits, manage_now(call));
	while (throttle_next(&a->throttle, &limits, manage_now(call), &next, &verdict)) {
		for (struct waiter *w = a->waiters; w; w = w->next)
			if (w->who.inst == next.who.inst)
				w->verdict = verdict;
		pthread_cond_broadcast(&a->decided);
	}
	pthread_mutex_unlock(&a->lock);
}

static struct verified *find_verified(struct manage_access *a, const unsigned char *digest)
{
	for (size_t i = 0; i < VERIFIED_MAX; i++)
		if (!sodium_memcmp(a->verified[i].digest, digest, SESSION_DATA))
			return &a->verified[i];
	return NULL;
}

/* A script sends its password with every request. It is hashed slowly only once, and all those
 * requests share one session, so that they do not push out the sessions of others. */
static bool check_password(struct manage_call *call, const char *password, bool shared)
{
	struct manage_access *a = call->manage->access;
	struct verified own = { 0 }, *v;

	digest(call, password, own.digest);
	pthread_mutex_lock(&a->lock);
	v = shared ? find_verified(a, own.digest) : NULL;
	if (!v) {
		pthread_mutex_unlock(&a->lock);
		if (!(*db_cluster(call->connection->db)->key &&
		      db_session_password_matches(call->connection->db, &call->connection->user,
						  password)) &&
		    !db_password_matches(&call->connection->user, password))
			return false;
		pthread_mutex_lock(&a->lock);
		v = shared ? &a->verified[a->next_verified++ % VERIFIED_MAX] : &own;
		*v = own;
	}
	/* A client that has sent a valid cookie of the same user keeps it. */
	if (!shared || strcmp(call->user, call->connection->user.userid) != 0) {
		if (!web_session_user(a->sessions, v->cookie, manage_now(call)))
			begin_session(call, v->cookie);
		admit(call, web_session_data(a->sessions, v->cookie));
		manage_header(call, "Set-Cookie", v->cookie);
	}
	pthread_mutex_unlock(&a->lock);
	return true;
}

/* Returns NULL or the reason. err->code is set if the password cannot be checked. */
static const char *log_in(struct manage_call *call, const char *user, const char *password,
			  bool shared, struct db_error *err)
{
	static const char wrong[] = "The user name or password is wrong.";
	struct sdl_pid who;
	int rc;

	if (!*user || strlen(user) >= DB_NAME)
		return wrong;
	if (call->manage->options.exposed && password_is_default(user, password))
		return DEFAULT_PASSWORD_REFUSED " " DEFAULT_PASSWORD_REMEDY;
	if (!may_try(call, call->request->ip, user, &who))
		return THROTTLED;
	rc = read_user(call->connection, user, err);
	if (rc && rc != DB_ENOTFOUND) {
		tried(call, who, THROTTLE_UNKNOWN);
		return "The database cannot be read. Try again later.";
	}
	if (!rc && db_directory_unreachable(call->connection->db, &call->connection->user)) {
		tried(call, who, THROTTLE_UNKNOWN);
		db_error_set(err, DB_ELOCKED, NO_DIRECTORY);
		return NO_DIRECTORY;
	}
	err->code = 0;
	if (!rc && check_password(call, password, shared)) {
		tried(call, who, THROTTLE_RIGHT);
		return NULL;
	}
	tried(call, who, THROTTLE_WRONG);
	return wrong;
}

const char *manage_login(struct manage_call *call, const char *user, const char *password)
{
	struct db_error err = { 0 };

	return log_in(call, user, password, false, &err);
}

const char *manage_identify(struct manage_call *call, const char *user, const char *password,
			    struct db_error *err)
{
	const char *why = log_in(call, user, password, true, err);

	/* The cookie, which is the only header so far, must not travel without TLS. */
	free(call->reply->headers[0].value);
	memset(call->reply->headers, 0, sizeof(call->reply->headers[0]));
	return why;
}

/* These failures count against an address of their own, so that they do not lock out the client. */
int manage_check_password(struct manage_call *call, const char *user, const char *password,
			  bool pin, struct db_error *err)
{
	struct db_user found;
	const char *pkid = found.pkid;
	struct sdl_pid who;
	bool right;
	int rc;

	if (!*user || strlen(user) >= DB_NAME)
		return 0;
	if (!may_try(call, UINT32_MAX, user, &who))
		return db_error_set(err, DB_ELIMIT, THROTTLED);
	rc = db_user_by_id(call->db, user, &found, err);
	if (!rc && pin)
		rc = admin_look(call->admin,
				"SELECT credentials FROM credential WHERE fkenduser = ?1 AND "
				"tkcredential = 4",
				1, &pkid, found.secret, sizeof(found.secret), err);
	else if (!rc && db_directory_unreachable(call->db, &found))
		rc = db_error_set(err, DB_ELOCKED, NO_DIRECTORY);
	if (rc && rc != DB_ENOTFOUND) {
		tried(call, who, THROTTLE_UNKNOWN);
		return rc;
	}
	right = !rc && db_password_matches(&found, password);
	tried(call, who, right ? THROTTLE_RIGHT : THROTTLE_WRONG);
	return right;
}

static const char *log_in_basic(struct manage_call *call, const char *header, struct db_error *err)
{
	const char *why = "The Authorization header must have Basic credentials.";
	char text[CREDENTIALS_MAX + 1], *colon;
	size_t n;

	if (strncasecmp(header, "Basic ", 6) != 0 ||
	    sodium_base642bin((unsigned char *)text, CREDENTIALS_MAX, header + 6,
			      strlen(header + 6), " \t=", &n, NULL,
			      sodium_base64_VARIANT_ORIGINAL_NO_PADDING) < 0)
		return why;
	text[n] = '\0';
	colon = strchr(text, ':');
	if (colon && strlen(text) == n) {
		*colon = '\0';
		why = log_in(call, text, colon + 1, true, err);
	}
	sodium_memzero(text, n);
	return why;
}

/* Some clients blank their credentials once they have a cookie. "Og" is ":" in Base64. */
static bool has_credentials(const char *header)
{
	if (!header)
		return false;
	header += strspn(header, " \t");
	if (strncasecmp(header, "Basic", 5) != 0)
		return *header != '\0';
	header += 5 + strspn(header + 5, " \t");
	if (!strncmp(header, "Og", 2))
		header += 2 + strspn(header + 2, "= \t");
	return *header != '\0';
}

bool manage_authenticate(struct manage_call *call, bool required)
{
	const char *why = "This service needs a user name and password; 'rehome env' prints those "
			  "of the administrator.";
	struct db_error err = { 0 };

	if (resume_session(call, &err) == 0)
		err.code = 0;
	/* A browser repeats Basic credentials by itself, even after a logout from the pages. */
	if (required && has_credentials(call->request->authorization) && !err.code &&
	    (why = log_in_basic(call, call->request->authorization, &err)))
		call->user[0] = '\0';
	if (err.code) {
		manage_refuse(call, 503, "%s", err.text);
		return false;
	}
	if (*call->user || !required)
		return true;
	manage_refuse(call, 401, "%s", why);
	manage_header(call, "WWW-Authenticate", "Basic realm=\"Cisco Web Services Realm\"");
	return false;
}
