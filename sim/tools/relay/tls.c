#include "sim/tools/relay/tls.h"

#include <jansson.h>
#include <limits.h>
#include <sqlite3.h>
#include <string.h>

#include "common/library/tls.h"
#include "sim/admin/key.h"
#include "sim/web/certificate.h"

struct relay_tls {
	/* They name no authority, because Java would then hold back another cluster's certificate, and
	 * its user would only be told that none was sent. */
	gnutls_certificate_credentials_t credentials;
	char fingerprint[CERTIFICATE_FINGERPRINT_SIZE];
	char issued[PATH_MAX], database[PATH_MAX];
};

struct relay_tls *relay_tls_new(const char *dir, const char *address, struct sim_error *err)
{
	struct certificate c = { .names = { RELAY_TLS_NAME, "localhost", "127.0.0.1", address } };
	struct relay_tls *tls;
	gnutls_datum_t pem, key;

	if (certificate_make(&c, dir, err) < 0)
		return NULL;
	pem = (gnutls_datum_t){ (unsigned char *)c.pem, (unsigned)strlen(c.pem) };
	key = (gnutls_datum_t){ (unsigned char *)c.key, (unsigned)strlen(c.key) };
	tls = calloc(1, sizeof(*tls));
	if (!tls || gnutls_certificate_allocate_credentials(&tls->credentials) < 0 ||
	    gnutls_certificate_set_x509_key_mem(tls->credentials, &pem, &key, GNUTLS_X509_FMT_PEM) <
		    0)
		abort();
	snprintf(tls->issued, sizeof(tls->issued), "%s/keys" ADMIN_ISSUED_FILE, dir);
	snprintf(tls->database, sizeof(tls->database), "%s/cluster.db", dir);
	memcpy(tls->fingerprint, c.fingerprint, sizeof(tls->fingerprint));
	certificate_free(&c);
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
	const char *versions = "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2";
	gnutls_session_t session;

	if (gnutls_init(&session, GNUTLS_SERVER | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) < 0 ||
	    gnutls_priority_set_direct(session, versions, NULL) < 0 ||
	    gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, tls->credentials) < 0)
		abort();
	gnutls_certificate_server_set_request(session, GNUTLS_CERT_REQUEST);
	gnutls_transport_set_int2(session, fd, fd);
	return session;
}

/* False while the database cannot be read. A deleted user cannot log in to a CTIManager anyway.
 * The database is not kept open, because the relay forks and may outlive the cluster. */
static bool user_is_gone(const struct relay_tls *tls, const char *pkid, const char *user)
{
	const char *sql = "SELECT 1 FROM " ADMIN_USERS " WHERE pkid = ?1 AND name = ?2";
	sqlite3_stmt *stmt = NULL;
	sqlite3 *db = NULL;
	bool gone = !sqlite3_open_v2(tls->database, &db, SQLITE_OPEN_READONLY, NULL) &&
		    !sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) &&
		    !sqlite3_bind_text(stmt, 1, pkid, -1, SQLITE_STATIC) &&
		    !sqlite3_bind_text(stmt, 2, user, -1, SQLITE_STATIC) &&
		    sqlite3_step(stmt) == SQLITE_DONE;

	sqlite3_finalize(stmt);
	sqlite3_close(db);
	return gone;
}

/* The handshake has proved that the client has the certificate's key. A match of the whole certificate
 * with an issued one proves more than its signature would, and costs less. */
int relay_tls_client(const struct relay_tls *tls, gnutls_session_t session,
		     char user[RELAY_USER_SIZE], gnutls_alert_description_t *alert,
		     struct sim_error *err)
{
	unsigned n = 0;
	const gnutls_datum_t *chain = gnutls_certificate_get_peers(session, &n);
	const char *name = "", *pkid, *state, *problem = NULL;
	char fingerprint[CERTIFICATE_FINGERPRINT_SIZE];
	json_int_t starts, expires, now = certificate_now();
	json_t *issued;

	*user = '\0';
	if (!chain || !n)
		return 0;
	certificate_fingerprint(chain, fingerprint);
	issued = json_load_file(tls->issued, 0, NULL);
	*alert = GNUTLS_A_CERTIFICATE_REVOKED;
	if (json_unpack(issued, "{s:{s:s, s:s, s:s, s:I, s:I}}", fingerprint, "user", &name, "pkid",
			&pkid, "state", &state, "starts", &starts, "expires", &expires) < 0) {
		*alert = GNUTLS_A_UNKNOWN_CA;
		problem = "is a server's, or from another cluster or an earlier 'rehome up'";
	} else if (user_is_gone(tls, pkid, name)) {
		problem = "is void, because that user has been deleted or renamed";
	} else if (strcmp(state, "current") != 0) {
		problem = !strcmp(state, "revoked") ? "has been revoked"
						    : "has been replaced by a newer one";
	} else if (now > expires || now < starts) {
		*alert = GNUTLS_A_CERTIFICATE_EXPIRED;
		problem = now > expires ? "has expired" : "is not valid yet";
	}
	if (problem)
		sim_fail(err, SIM_FAILED,
			 "the certificate%s%s %s; issue one with 'rehome admin add usercert USER "
			 "--file FILE', or renew the user's current one with 'change' for 'add'",
			 *name ? " of user " : "", name, problem);
	else
		snprintf(user, RELAY_USER_SIZE, "%s", name);
	json_decref(issued);
	return problem ? -1 : 0;
}
