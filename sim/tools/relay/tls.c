#include "sim/tools/relay/tls.h"

#include <limits.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/library/tls.h"
#include "sim/admin/issued.h"

#define PRIORITIES "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2"

struct relay_tls {
	/* They name no authority, because Java would then hold back another cluster's certificate, and
	 * its user would only be told that none was sent. */
	gnutls_certificate_credentials_t credentials;
	char fingerprint[CERTIFICATE_FINGERPRINT_SIZE];
	char keys[PATH_MAX], database[PATH_MAX];
};

struct relay_tls *relay_tls_new(const char *dir, const char *address, struct sim_error *err)
{
	const char *names[] = { RELAY_TLS_NAME, "localhost", "127.0.0.1", address, NULL };
	struct certificate c;
	struct relay_tls *tls;
	int rc;

	if (certificate_for_server(&c, dir, names, err) < 0)
		return NULL;
	tls = calloc(1, sizeof(*tls));
	if (!tls || gnutls_certificate_allocate_credentials(&tls->credentials) < 0)
		abort();
	snprintf(tls->keys, sizeof(tls->keys), "%s/keys", dir);
	snprintf(tls->database, sizeof(tls->database), "%s/cluster.db", dir);
	memcpy(tls->fingerprint, c.fingerprint, sizeof(tls->fingerprint));
	rc = gnutls_certificate_set_x509_key_mem(
		tls->credentials,
		&(gnutls_datum_t){ (unsigned char *)c.pem, (unsigned)strlen(c.pem) },
		&(gnutls_datum_t){ (unsigned char *)c.key, (unsigned)strlen(c.key) },
		GNUTLS_X509_FMT_PEM);
	certificate_free(&c);
	if (rc < 0) {
		sim_fail(err, SIM_UNKNOWN, "cannot set up TLS: %s", gnutls_strerror(rc));
		relay_tls_destroy(&tls);
	}
	return tls;
}

void relay_tls_destroy(struct relay_tls **tls)
{
	if (*tls)
		gnutls_certificate_free_credentials((*tls)->credentials);
	free(*tls);
	*tls = NULL;
}

const char *relay_tls_fingerprint(const struct relay_tls *tls)
{
	return tls->fingerprint;
}

gnutls_session_t relay_tls_session(const struct relay_tls *tls, int fd)
{
	gnutls_session_t session;

	if (gnutls_init(&session, GNUTLS_SERVER | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) < 0 ||
	    gnutls_priority_set_direct(session, PRIORITIES, NULL) < 0 ||
	    gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, tls->credentials) < 0)
		abort();
	gnutls_certificate_server_set_request(session, GNUTLS_CERT_REQUEST);
	gnutls_transport_set_int2(session, fd, fd);
	return session;
}

/* False while the database cannot be read. A deleted user cannot log in to a CTIManager anyway.
 * The database is not kept open, because the relay forks and may outlive the cluster. */
static bool user_is_gone(const struct relay_tls *tls, const struct issued *c)
{
	const char *sql = "SELECT 1 FROM " ISSUED_USERS " WHERE pkid = ?1 AND name = ?2";
	sqlite3_stmt *stmt = NULL;
	sqlite3 *db = NULL;
	bool gone = !sqlite3_open_v2(tls->database, &db, SQLITE_OPEN_READONLY, NULL) &&
		    !sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) &&
		    !sqlite3_bind_text(stmt, 1, c->pkid, -1, SQLITE_STATIC) &&
		    !sqlite3_bind_text(stmt, 2, c->user, -1, SQLITE_STATIC) &&
		    sqlite3_step(stmt) == SQLITE_DONE;

	sqlite3_finalize(stmt);
	sqlite3_close(db);
	return gone;
}

static int refuse_time(const struct issued *c, bool expired, struct sim_error *err)
{
	time_t at = (time_t)(expired ? c->until : c->from);
	char text[32] = "";
	struct tm utc;

	if (gmtime_r(&at, &utc))
		strftime(text, sizeof(text), "%Y-%m-%d %H:%M:%S", &utc);
	return sim_fail(err, SIM_FAILED,
			"the certificate of user %s %s %s UTC; renew it with 'rehome admin change "
			"usercert %s --file FILE'",
			c->user, expired ? "expired on" : "is not valid until", text, c->user);
}

/* The handshake has proved that the client has the certificate's key. A match of the whole certificate
 * with an issued one proves more than its signature would, and costs less. */
int relay_tls_client(const struct relay_tls *tls, gnutls_session_t session,
		     char user[RELAY_USER_SIZE], gnutls_alert_description_t *alert,
		     struct sim_error *err)
{
	static const char *const withdrawn[] = {
		[ISSUED_REVOKED] = "has been revoked; issue a new one with 'rehome admin add "
				   "usercert USER --file FILE'",
		[ISSUED_RENEWED] = "has been replaced; use the file that 'rehome admin change "
				   "usercert' wrote last",
	};
	unsigned n = 0;
	const gnutls_datum_t *chain = gnutls_certificate_get_peers(session, &n);
	char fingerprint[CERTIFICATE_FINGERPRINT_SIZE];
	int64_t now = certificate_now();
	struct issued c;

	*user = '\0';
	if (!chain || !n)
		return 0;
	certificate_fingerprint(chain, fingerprint);
	*alert = GNUTLS_A_UNKNOWN_CA;
	if (!issued_read(tls->keys, fingerprint, &c))
		return sim_fail(
			err, SIM_FAILED,
			"the certificate is not a user certificate of this cluster (it may "
			"be from another cluster or an earlier 'rehome up'); issue one with "
			"'rehome admin add usercert USER --file FILE'");
	*alert = GNUTLS_A_CERTIFICATE_REVOKED;
	if (user_is_gone(tls, &c))
		return sim_fail(err, SIM_FAILED,
				"the certificate's user %s has been deleted or renamed; issue a "
				"new certificate with 'rehome admin add usercert USER --file FILE'",
				c.user);
	if (c.state != ISSUED_CURRENT)
		return sim_fail(err, SIM_FAILED, "the certificate of user %s %s", c.user,
				withdrawn[c.state]);
	*alert = GNUTLS_A_CERTIFICATE_EXPIRED;
	if (now > c.until || now < c.from)
		return refuse_time(&c, now > c.until, err);
	snprintf(user, RELAY_USER_SIZE, "%s", c.user);
	return 0;
}
