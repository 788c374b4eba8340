#include "sim/topology/topology_sip.h"

#include <lauxlib.h>
#include <string.h>

#include "common/sip/digest.h"
#include "sim/base/secret.h"
#include "sim/topology/topology_list.h"
#include "sim/topology/topology_record.h"

/* ---- from Lua ------------------------------------------------------------------------------- */

static void read_destinations(struct loader *l, struct db_trunk *trunk)
{
	const char **texts;
	char address[DB_ADDRESS_SIZE];
	struct db_error e;

	if (topology_is_false(l, "destinations"))
		return;
	texts = data_texts(&l->d, trunk->name, "destinations", &trunk->destinations_n);
	if (trunk->destinations_n < 1 || trunk->destinations_n > DB_TRUNK_DESTINATIONS_MAX)
		data_stop(&l->d, NULL,
			  "%s needs 1 to %d destinations, as in destinations = { "
			  "\"127.0.0.1:5070\" }",
			  trunk->name, DB_TRUNK_DESTINATIONS_MAX);
	for (size_t i = 0; i < trunk->destinations_n; i++) {
		if (db_parse_destination(texts[i], address, &trunk->destinations[i], &e))
			data_stop(&l->d, texts[i], "%s: %s", trunk->name, e.text);
		trunk->destinations[i].address = sim_topology_text(l->t, address);
	}
}

static void read_trunk(struct loader *l, const char *name, void *element, const void *arg)
{
	const struct sim_topology *t = l->t;
	struct db_trunk *trunk = element;
	struct db_error e;

	(void)arg;
	if (db_check_trunk_name(name, &e))
		data_stop(&l->d, name, "%s", e.text);
	trunk->name = name;
	topology_read_members(l, name, "sip_trunk", trunk);
	trunk->pool = REFERENCE(l, name, "pool", trunk->pool, t->pools);
	if (!trunk->pool && t->pools_n != 1)
		data_stop(&l->d, t->pools_n ? NULL : "pools",
			  "%s needs a pool, whose group is where it runs", name);
	if (!trunk->pool)
		trunk->pool = t->pools[0].name;
	trunk->udp = topology_udp(l, name);
	read_destinations(l, trunk);
	trunk->css = REFERENCE(l, name, "calling search space", trunk->css, t->spaces);
	REFERENCE(l, name, "media resource group list", trunk->media_list, t->media_lists);
	trunk->codecs = topology_read_codecs(l, name);
	trunk->location = topology_location(l, name, trunk->location);
	if (trunk->significant_digits < 0)
		trunk->significant_digits = DB_ALL_DIGITS;
}

void topology_read_trunks(struct loader *l)
{
	struct sim_topology *t = l->t;

	t->sip_trunks = topology_read_list(l, "sip_trunks", "sip_trunk", sizeof(*t->sip_trunks),
					   &t->sip_trunks_n, read_trunk, NULL);
	topology_read_records(l, TOPOLOGY_AFTER_TRUNKS);
}

void topology_check_digest(struct loader *l, struct sim_device *d)
{
	const char *hash = d->digest_hash, *secret = hash ? hash : d->digest_password;

	d->outside = d->digest_user != NULL;
	if (!d->digest_user && !secret)
		return;
	sim_secret_exempt(d->digest_user);
	for (size_t i = 0; i < d->lines_n; i++)
		sim_secret_exempt(d->lines[i].dn);
	if (!d->digest_user || !*d->digest_user || !secret || !*secret)
		data_stop(&l->d, d->name, "%s: set both digest_user and digest_password", d->name);
	if (hash && (d->digest_password || strlen(hash) != SIP_DIGEST_SIZE - 1 ||
		     hash[strspn(hash, "0123456789abcdef")]))
		data_stop(&l->d, "digest_hash",
			  "%s: set either digest_password, or the digest_hash that 'rehome save' "
			  "wrote",
			  d->name);
	if (d->kind != SIM_PHONE || !d->sip)
		data_stop(&l->d, d->name, "%s: digest_user is for SIP phones", d->name);
	if (d->encrypted)
		data_stop(
			&l->d, d->name,
			"%s: an outside phone cannot be encrypted, because Rehome has no SIP over "
			"TLS",
			d->name);
}

/* ---- to and from the database --------------------------------------------------------------- */

void topology_fill_trunks(const struct sim_topology *t, struct db *db, struct db_error *e,
			  struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		if (topology_enter(m, "sip_trunks", t->sip_trunks[i].name, i + 1) &&
		    db_add_trunk(db, &t->sip_trunks[i], e))
			topology_refused(m, NULL, e);
	topology_fill_records(t, TOPOLOGY_AFTER_TRUNKS, db, e, m);
}

void topology_digest_hash(const struct sim_device *d, char ha1[DB_DIGEST_SIZE])
{
	if (d->digest_hash)
		memcpy(ha1, d->digest_hash, DB_DIGEST_SIZE);
	else
		sip_digest_ha1(d->digest_user, DB_DIGEST_REALM, d->digest_password, ha1);
}

static int fill_digest_user(const struct sim_device *d, struct db *db, struct db_error *e)
{
	const struct db_user_spec spec = { .userid = d->digest_user, .no_login = true };
	char ha1[SIP_DIGEST_SIZE];
	struct db_outside_phone other;
	struct db_user user;
	int rc = db_user_by_id(db, d->digest_user, &user, e);

	topology_digest_hash(d, ha1);
	if (rc == DB_ENOTFOUND)
		rc = db_add_user(db, &spec, e);
	else if (!rc && !db_outside_phone(db, d->digest_user, &other, e) &&
		 strcmp(other.ha1, ha1) != 0)
		rc = db_error_set(e, DB_EINPUT,
				  "%s and %s have the same digest user but different passwords.",
				  other.device, d->name);
	if (!rc)
		rc = db_set_digest_hash(db, d->digest_user, ha1, e);
	return rc ? rc : db_set_digest_user(db, d->name, d->digest_user, e);
}

void topology_fill_digest_users(const struct sim_topology *t, struct db *db, struct db_error *e,
				struct topology_mistakes *m)
{
	for (size_t i = 0; i < t->devices_n; i++)
		if (t->devices[i].outside && topology_enter_device(m, &t->devices[i]) &&
		    fill_digest_user(&t->devices[i], db, e))
			topology_refused(m, "digest_user", e);
}

static int keep_trunk(void *arg, const struct db_trunk *row)
{
	struct sim_topology *t = arg;
	struct db_trunk trunk = *row;
	const char **texts[] = { &trunk.name, &trunk.description, &trunk.pool,
				 &trunk.css,  &trunk.prefix,	  &trunk.media_list };

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		*texts[i] = topology_kept(t, *texts[i]);
	for (size_t i = 0; i < trunk.destinations_n; i++)
		trunk.destinations[i].address = topology_kept(t, trunk.destinations[i].address);
	t->sip_trunks = topology_grown(t, t->sip_trunks, t->sip_trunks_n, sizeof(trunk));
	t->sip_trunks[t->sip_trunks_n++] = trunk;
	return 0;
}

int topology_load_trunks(struct sim_topology *t, struct db *db, struct db_error *e)
{
	int rc;

	t->sip_trunks_n = 0;
	rc = db_each_trunk(db, keep_trunk, t, e);
	rc = rc ? rc : topology_load_records(t, TOPOLOGY_AFTER_POOLS, db, e);
	return rc ? rc : topology_load_records(t, TOPOLOGY_AFTER_TRUNKS, db, e);
}

void topology_expect_trunk(struct sim_topology *t, const char *name)
{
	struct db_trunk *trunks = sim_topology_alloc(t, (t->sip_trunks_n + 1) * sizeof(*trunks));

	for (size_t i = 0; i < t->sip_trunks_n; i++)
		trunks[i] = t->sip_trunks[i];
	trunks[t->sip_trunks_n++] = (struct db_trunk){ .name = sim_topology_text(t, name) };
	t->sip_trunks = trunks;
}
