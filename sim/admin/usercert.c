/* Users' X.509 certificates for the relay. The private key goes to the output file and nowhere else. */
#include "sim/admin/key.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <jansson.h>
#include <string.h>
#include <unistd.h>

#include "sdl/remote.h"
#include "sim/base/output.h"
#include "sim/web/certificate.h"

#define DAY_S	 86400LL
#define DAYS_MAX 1825

static json_t *load(const struct admin *a, char path[PATH_MAX])
{
	json_t *issued;

	snprintf(path, PATH_MAX, "%s" ADMIN_ISSUED_FILE, a->keys);
	issued = *a->keys ? json_load_file(path, 0, NULL) : NULL;
	return issued ? issued : json_object();
}

int admin_usercert_table(struct admin *a, struct db_error *err)
{
	const char *sql =
		"INSERT INTO temp.rehomekeycert SELECT pkid, name, key,"
		" datetime(s, 'unixepoch', 'localtime'), datetime(e, 'unixepoch', 'localtime'),"
		" iif(now > e, 'expired', iif(now < s, 'not yet valid', 'valid')) FROM (SELECT *,"
		" json_extract(value, '$.starts') s, json_extract(value, '$.expires') e,"
		" strftime('%s') + 0 now FROM json_each(?1)) JOIN " ADMIN_USERS " ON json_extract("
		"value, '$.pkid', '$.user', '$.state') = json_array(pkid, name, 'current')";
	char path[PATH_MAX], none[2];
	json_t *issued = load(a, path);
	char *text = json_object_size(issued) ? json_dumps(issued, 0) : NULL;
	int rc = text ? admin_look(a, sql, 1, (const char *[]){ text }, none, 2, err) : 0;

	free(text);
	json_decref(issued);
	return rc;
}

bool admin_usercert_time(const char *text, int64_t *at)
{
	static const char units[] = "smhd";
	static const int64_t unit_s[] = { 1, 60, 3600, DAY_S };
	char *end;
	const long long n = strtoll(text, &end, 10);
	const char *unit = end > text && *end && !end[1] ? strchr(units, *end) : NULL;
	const int64_t most = unit ? DAYS_MAX * DAY_S / unit_s[unit - units] : 0;

	if (!unit || n > most || n < -most)
		return false;
	*at += n * unit_s[unit - units];
	return true;
}

static int read_options(const struct admin_object *o, struct certificate *c, struct db_error *err)
{
	const char *file = admin_text(o, "file"), *starts = admin_text(o, "starts");
	const char *expires = admin_text(o, "expires");
	const bool pem = file && !fnmatch("*.pem", file, FNM_CASEFOLD);
	bool ascii = true;

	c->starts = c->expires = certificate_now();
	if (!admin_usercert_time(expires ? expires : "365d", &c->expires) ||
	    (starts && (!admin_usercert_time(starts, &c->starts) || c->starts >= c->expires)))
		return db_error_set(err, DB_EINPUT,
				    "--expires and --starts take a time from now (90s, 15m, 12h, "
				    "30d, -1d) of at most %d days; --starts must be earlier.",
				    DAYS_MAX);
	if (!starts) /* the clocks of computers differ */
		c->starts = (c->expires < c->starts ? c->expires : c->starts) - DAY_S;
	c->password = admin_text(o, "password");
	if (pem ? c->password != NULL
		: !file || (fnmatch("*.p12", file, FNM_CASEFOLD) &&
			    fnmatch("*.pfx", file, FNM_CASEFOLD)))
		return db_error_set(err, DB_EINPUT,
				    "Specify a new output file: --file NAME.pem for PEM, which has "
				    "no password, or --file NAME.p12 or NAME.pfx for PKCS#12.");
	c->password = c->password || pem ? c->password : getenv("REHOME_CERT_PASSWORD");
	for (const char *p = c->password; p && *p; p++)
		ascii = ascii && *p >= ' ' && *p <= '~'; /* Java reads no other */
	if (pem || (c->password && *c->password && ascii))
		return 0;
	return db_error_set(err, DB_EINPUT,
			    "A PKCS#12 file needs a password in printable ASCII. Set "
			    "REHOME_CERT_PASSWORD, or use --password - to type it.");
}

static int save(const char *file, const struct certificate *c, struct sim_error *err)
{
	const int fd = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	const bool saved =
		fd >= 0 &&
		(c->password ? write(fd, c->pkcs12.data, c->pkcs12.size) == c->pkcs12.size
			     : dprintf(fd, "%s%s%s", c->pem, c->key, c->authority) > 0);

	if (!saved)
		sim_fail(err, SIM_USAGE, "cannot write %s: %s", file,
			 errno == EEXIST ? "it exists and will not be overwritten"
					 : strerror(errno));
	if (fd >= 0 && (close(fd) < 0 || !saved))
		unlink(file);
	return saved ? 0 : -1;
}

/* Replaces the user's certificates with c, or revokes them if it is NULL. */
static int record(struct admin *a, const char *user, const char *pkid, const struct certificate *c,
		  struct sim_error *err)
{
	char path[PATH_MAX];
	json_t *issued = load(a, path), *old;
	struct sim_output out;
	const char *key, *name, *state;
	int rc;

	json_object_foreach(issued, key, old)
	{
		if (!json_unpack(old, "{s:s, s:s}", "user", &name, "state", &state) &&
		    !strcmp(name, user) && !strcmp(state, "current"))
			json_object_set_new(old, "state", json_string(c ? "replaced" : "revoked"));
	}
	if (c)
		json_object_set_new(issued, c->fingerprint,
				    json_pack("{s:s, s:s, s:I, s:I, s:s}", "user", user, "pkid",
					      pkid, "starts", (json_int_t)c->starts, "expires",
					      (json_int_t)c->expires, "state", "current"));
	rc = sim_output_open(&out, path, SIM_OUTPUT_REWRITE, err);
	if (rc == 0) {
		json_dumpf(issued, out.file, 0);
		rc = sim_output_commit(&out, err);
	}
	json_decref(issued);
	/* Without their key, CTIManagers close the old sessions and raise an alarm. */
	a->keys_changed = true;
	return rc < 0 ? rc : sdl_real_relay_key(a->keys, user, false, err->text, sizeof(err->text));
}

int admin_usercert_issue(struct admin *a, struct admin_object *o, struct db_error *err)
{
	struct certificate c = { .user = admin_text(o, "user") };
	const char *file = admin_text(o, "file");
	char path[PATH_MAX], pkid[DB_PKID], has[2];
	struct sim_error why;
	int rc;

	snprintf(path, sizeof(path), "%s/../cluster.db", a->keys);
	if (!*a->keys || access(path, F_OK) != 0)
		return db_error_set(err, DB_EINPUT,
				    "Only a running cluster has a certificate authority; start one "
				    "with 'rehome up', and run 'rehome admin' without --database.");
	if (admin_key_user(a, c.user, pkid, err) || read_options(o, &c, err) ||
	    admin_look(a, "SELECT 1 FROM temp.rehomekeycert WHERE user = ?1", 1, &c.user, has, 2,
		       err))
		return err->code;
	if (o->adding && *has)
		return db_error_set(err, DB_EEXISTS,
				    "User '%s' already has a certificate. 'rehome admin change "
				    "usercert USER --file FILE' replaces it.",
				    c.user);
	*strrchr(path, '/') = '\0';
	/* The first step fails for a name that no key can have. */
	if (sdl_real_relay_key(a->keys, c.user, true, why.text, sizeof(why.text)) < 0 ||
	    (access(file, F_OK) != 0 && sim_output_prepare(file, &why) < 0) ||
	    certificate_make(&c, path, &why) < 0)
		return db_error_set(err, DB_EINPUT, "%.500s.", why.text);
	rc = save(file, &c, &why) < 0 || record(a, c.user, pkid, &c, &why) < 0;
	certificate_free(&c);
	return rc ? db_error_set(err, DB_EINPUT, "%.500s.", why.text) : 0;
}

int admin_usercert_revoke(struct admin *a, struct admin_object *o, struct db_error *err)
{
	struct sim_error why;

	return record(a, admin_text(o, "user"), NULL, NULL, &why) < 0
		       ? db_error_set(err, DB_EINPUT, "%.500s.", why.text)
		       : 0;
}
