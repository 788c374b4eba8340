/* Users' X.509 certificates for the relay. The private key goes to the output file and nowhere else. */
#include "sim/admin/key.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>
#include <unistd.h>

#include "sdl/remote.h"
#include "sim/admin/issued.h"
#include "sim/base/output.h"

#define DAY_S		  86400
#define DEFAULT_DAYS	  365
#define DAYS_MAX	  1825
#define PASSWORD_MAX	  127
#define PASSWORD_VARIABLE "REHOME_CERT_PASSWORD"

bool admin_usercert_time(const char *text, int64_t now, int64_t *at)
{
	static const char units[] = "smhd";
	static const int unit_s[] = { 1, 60, 3600, DAY_S };
	struct tm date = { .tm_isdst = -1 };
	const char *rest = strptime(text, "%Y-%m-%d", &date);
	char *unit;
	long long n = strtoll(text, &unit, 10);

	rest = rest && *rest ? strptime(rest, " %H:%M:%S", &date) : rest;
	if (rest && !*rest) {
		const int day = date.tm_mday;

		*at = mktime(&date);
		if (date.tm_mday != day) /* February 30 */
			return false;
	} else if (unit > text && *unit && !unit[1] && strchr(units, *unit) && n > INT32_MIN &&
		   n < INT32_MAX) {
		*at = now + n * unit_s[strchr(units, *unit) - units];
	} else {
		return false;
	}
	return llabs(*at - now) <= (int64_t)DAYS_MAX * DAY_S;
}

/* Leaves *at alone if the option is not given. */
static int read_time(const struct admin_object *o, const char *column, int64_t now, int64_t *at,
		     struct db_error *err)
{
	const char *text = o->text[admin_column(o->kind, column, strlen(column))];

	if (!text || admin_usercert_time(text, now, at))
		return 0;
	return db_error_set(err, DB_EINPUT,
			    "--%s takes a time from now (90s, 15m, 12h, 30d, -1d) or a date "
			    "(YYYY-MM-DD [HH:MM:SS]) at most %d days away, not '%.60s'.",
			    column, DAYS_MAX, text);
}

static int read_validity(const struct admin_object *o, struct issued *c, struct db_error *err)
{
	const int64_t now = certificate_now();

	c->until = now + (int64_t)DEFAULT_DAYS * DAY_S;
	if (read_time(o, "expires", now, &c->until, err))
		return err->code;
	c->from = (c->until < now ? c->until : now) - DAY_S; /* the clocks of computers differ */
	if (read_time(o, "starts", now, &c->from, err))
		return err->code;
	return c->from < c->until ? 0
				  : db_error_set(err, DB_EINPUT,
						 "The certificate would expire before it starts; "
						 "give a later --expires or an earlier --starts.");
}

/* *password is NULL for PEM. */
static int read_format(const struct admin_object *o, const char *file, const char **password,
		       struct db_error *err)
{
	const char *type = file && strchr(file, '.') ? strrchr(file, '.') : "";
	bool ascii = true;

	*password = admin_text(o, "password");
	if (!strcasecmp(type, ".pem"))
		return !*password ? 0
				  : db_error_set(err, DB_EINPUT,
						 "A PEM file has no password; omit --password, or "
						 "give a file name that ends in .p12.");
	if (strcasecmp(type, ".p12") != 0 && strcasecmp(type, ".pfx") != 0)
		return db_error_set(err, DB_EINPUT,
				    "The certificate needs a new output file: --file NAME.pem for "
				    "PEM, or --file NAME.p12 or NAME.pfx for PKCS#12.");
	*password = *password ? *password : getenv(PASSWORD_VARIABLE);
	for (const char *p = *password; p && *p; p++)
		ascii = ascii && *p >= ' ' && *p <= '~';
	if (*password && **password && ascii && strlen(*password) <= PASSWORD_MAX)
		return 0;
	return db_error_set(
		err, DB_EINPUT,
		"A PKCS#12 file needs a password of 1 to %d printable ASCII characters. "
		"Set " PASSWORD_VARIABLE ", or use --password - to read it from "
		"standard input.",
		PASSWORD_MAX);
}

static int save(const char *file, const struct certificate *c, struct db_error *err)
{
	struct sim_error refused;
	bool saved;
	int fd;

	if (access(file, F_OK) != 0 && sim_output_prepare(file, &refused) < 0)
		return db_error_set(err, DB_EINPUT, "%.500s.", refused.text);
	fd = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	saved = fd >= 0 &&
		(c->pkcs12.data ? write(fd, c->pkcs12.data, c->pkcs12.size) == c->pkcs12.size
				: dprintf(fd, "%s%s%s", c->pem, c->key, c->authority) > 0) &&
		fsync(fd) == 0;
	if (!saved)
		db_error_set(err, DB_EINPUT, "Cannot write %.300s: %s.", file,
			     errno == EEXIST ? "it already exists and will not be overwritten; "
					       "choose another file"
					     : strerror(errno));
	if (fd >= 0 && !saved)
		unlink(file);
	if (fd >= 0)
		close(fd);
	return saved ? 0 : err->code;
}

struct withdrawal {
	const char *keys;
	const struct issued *kept; /* has no fingerprint if none is kept */
};

static int withdraw_one(void *arg, struct issued *c)
{
	const struct withdrawal *w = arg;

	if (strcmp(c->user, w->kept->user) != 0 || !strcmp(c->fingerprint, w->kept->fingerprint))
		return 0;
	c->state = *w->kept->fingerprint ? ISSUED_RENEWED : ISSUED_REVOKED;
	return issued_write(w->keys, c);
}

/* Without their key, CTIManagers close the sessions of the old certificates and raise an alarm. */
static int withdraw(struct admin *a, const struct issued *kept, struct db_error *err)
{
	char why[512];

	if (issued_each(a->keys, withdraw_one, &(struct withdrawal){ a->keys, kept }))
		return db_error_set(err, DB_EINPUT, "Cannot revoke the certificate: %s.",
				    strerror(errno));
	a->keys_changed = true;
	if (sdl_real_relay_key(a->keys, kept->user, SDL_RELAY_KEY_REMOVE, why, sizeof(why)) < 0)
		return db_error_set(err, DB_EINPUT, "Cannot update the keys: %s.", why);
	return 0;
}

int admin_usercert_issue(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *user = admin_text(o, "user"), *file = admin_text(o, "file"), *password;
	char path[sizeof(a->keys) + 16], why[512];
	struct issued record = { 0 };
	struct sim_error failed;
	struct certificate c;
	int rc;

	snprintf(path, sizeof(path), "%s/../cluster.db", a->keys);
	if (!*a->keys || access(path, F_OK) != 0)
		return db_error_set(err, DB_EINPUT,
				    "Only a running cluster has a certificate authority; start one "
				    "with 'rehome up', and run 'rehome admin' without --database.");
	if (admin_key_user(a, user, record.pkid, err) ||
	    admin_look(a, "SELECT 1 FROM temp.rehomekey WHERE name = ?1 AND owner = ?2", 2,
		       (const char *[]){ user, record.pkid }, why, sizeof(why), err))
		return err->code;
	if (o->adding && *why)
		return db_error_set(err, DB_EEXISTS,
				    "User '%s' already has a certificate. 'rehome admin change "
				    "usercert %s --file FILE' replaces it and revokes the old one.",
				    user, user);
	if (read_format(o, file, &password, err) || read_validity(o, &record, err))
		return err->code;
	if (sdl_real_relay_key(a->keys, user, SDL_RELAY_KEY_ENSURE, why, sizeof(why)) < 0)
		return db_error_set(err, DB_EINPUT, "Cannot issue a certificate: %s.", why);
	snprintf(path, sizeof(path), "%s/..", a->keys);
	if (certificate_for_user(&c, path, user, (int64_t[]){ record.from, record.until }, password,
				 &failed) < 0)
		return db_error_set(err, DB_EINPUT, "%.500s.", failed.text);
	snprintf(record.user, sizeof(record.user), "%s", user);
	memcpy(record.fingerprint, c.fingerprint, sizeof(c.fingerprint));
	rc = save(file, &c, err);
	certificate_free(&c);
	if (!rc && issued_write(a->keys, &record) < 0) {
		rc = db_error_set(err, DB_EINPUT, "Cannot record the certificate: %s.",
				  strerror(errno));
		unlink(file);
	}
	return rc ? rc : withdraw(a, &record, err);
}

int admin_usercert_revoke(struct admin *a, struct admin_object *o, struct db_error *err)
{
	struct issued none = { 0 };

	snprintf(none.user, sizeof(none.user), "%s", admin_text(o, "user"));
	return withdraw(a, &none, err);
}
