/* Stores the fields of an object that are no columns. */
#include "sim/admin/field.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db_site.h"
#include "common/db/db_sip.h"
#include "common/db/db_text.h"
#include "sim/admin/field_private.h"
#include "sim/admin/sentence.h"

static const char *given(const struct admin_object *o, const char *key)
{
	const char *value = NULL;

	for (const struct admin_field *f = o->fields; f < o->fields + o->fields_n; f++)
		if (admin_same_name(key, f->name, f->length))
			value = f->value;
	return value;
}

static const char **column(struct admin_object *o, const char *name)
{
	return &o->text[admin_column(o->kind, name, strlen(name))];
}

bool admin_is_outside(const struct admin_object *phone)
{
	return given(phone, "digest_password") || given(phone, "digest_hash");
}

static int store_digest(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *hash = given(o, "digest_hash");
	struct admin_object key = { .kind = admin_kind("enduser"),
				    .text = { *column(o, "digestuser") } },
			    user = key;
	char name[DB_NAME] = "";

	if (!key.text[0] &&
	    admin_look(a,
		       "SELECT userid FROM enduser AS u JOIN enduserdevicemap ON fkenduser = "
		       "u.pkid WHERE fkdevice = ?1 AND tkuserassociation = 3",
		       1, (const char *[]){ o->pkid }, name, sizeof(name), err))
		return err->code;
	user.text[0] = key.text[0] = key.text[0] ? key.text[0] : name;
	if (!*key.text[0])
		return db_error_set(err, DB_EINPUT,
				    "A phone's digest password needs --digest-user.");
	if (hash && (strlen(hash) != DB_DIGEST_SIZE - 1 || hash[strspn(hash, "0123456789abcdef")]))
		return db_error_set(err, DB_EINPUT,
				    "--digest-hash needs the 32 digits that 'rehome save' wrote.");

	*column(&user, "digestpassword") = given(o, "digest_password");
	if (admin_find(a, &key, NULL) ? admin_add(a, &user, err)
				      : admin_change(a, &key, &user, err))
		return err->code;
	return hash ? db_set_digest_hash(a->db, key.text[0], hash, err) : 0;
}

int admin_prepare_fields(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *sip = given(o, "sip");

	if (sip && o->adding && admin_flag(sip) >= 0)
		*column(o, "tkdeviceprotocol") = admin_flag(sip) ? "SIP" : "SCCP";
	return admin_is_outside(o) ? store_digest(a, o, err) : 0;
}

/* Those that the list lacks move to the main site. */
static int place_members(struct admin *a, const struct admin_object *site, const char *type,
			 const char *names, struct db_error *err)
{
	const struct admin_kind *kind = admin_kind(type);
	char *text = checked_strdup(names);
	struct db_names list;
	struct sentence s;
	int rc;

	sentence_begin(&s,
		       !strcmp(type, "node")
			       ? "DELETE FROM rehomenodelocation WHERE fklocation = ?1"
			       : "UPDATE %s SET fklocation = NULL WHERE fklocation = ?1",
		       kind->table);
	rc = admin_run(a, site, "Changing", s.text, 1, (const char *[]){ site->pkid }, err);
	admin_split(a, ADMIN_REF_NONE, text, &list);
	for (size_t i = 0; i < list.n && !rc; i++) {
		struct admin_object to = { .kind = kind };

		*column(&to, "fklocation") = admin_text(site, "name");
		rc = admin_change(a,
				  &(struct admin_object){ .kind = kind, .text = { list.names[i] } },
				  &to, err);
	}
	free((void *)list.names);
	free(text);
	return rc;
}

static int store_site(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	static const char *const members[][2] = { { "nodes", "node" },
						  { "pools", "devicepool" },
						  { "apps", "application" } };
	const char *assumed = given(o, "assumed");
	int rc = 0;

	if (assumed && admin_flag(assumed) < 0)
		return db_error_set(err, DB_EINPUT, "--assumed must be t or f.");
	if (assumed)
		rc = admin_flag(assumed)
			     ? admin_run(a, o, "Changing", "DELETE FROM rehomesite", 0, NULL, err)
			     : db_add_site(a->db, admin_text(o, "name"), true, err);
	for (size_t i = 0; i < 3 && !rc; i++)
		if (given(o, members[i][0]))
			rc = place_members(a, o, members[i][1], given(o, members[i][0]), err);
	return rc;
}

static bool is_valid(const struct text_field *f, const char *value)
{
	const long n = strtol(value, NULL, 10);

	if (f->holds == TOPOLOGY_FLAG)
		return admin_flag(value) >= 0;
	if (f->holds == TOPOLOGY_INTEGER)
		return !*value ||
		       (!value[strspn(value, "0123456789")] && n >= f->min && n <= f->max);
	if (f->how & TEXT_SECRET)
		return db_is_password_hash(value);
	if (f->write == text_write_protocol)
		return !strcmp(value, "tcp") || !strcmp(value, "udp");
	return admin_is_text(f->key, value);
}

static void describe_valid(const struct text_field *f, const struct admin_extra *x, char *text,
			   size_t size)
{
	if (f->holds == TOPOLOGY_INTEGER)
		snprintf(text, size, "a number from %d to %d", f->min, f->max);
	else if (f->how & TEXT_SECRET)
		snprintf(text, size, "a hash that 'rehome save' wrote");
	else if (strchr(x->value, '|'))
		snprintf(text, size, "%s", x->value);
	else
		snprintf(text, size, "text of up to %s", db_text_limit(f->key));
}

/* Sets a value, which the reader of a topology would have checked. */
static int put(struct text_model *m, struct text_object *o, const struct admin_extra *x,
	       const char *value, struct db_error *err)
{
	const int i = text_field(o->type, strcmp(x->key, "password_hash") ? x->key : "password");
	const struct text_field *f = &o->type->fields[i];
	char valid[200];

	if (!is_valid(f, value)) {
		describe_valid(f, x, valid, sizeof(valid));
		return db_error_set(err, DB_EINPUT, "%s '%.150s': %s '%.100s' must be %s.",
				    o->type->kind->title, o->key, x->key, value, valid);
	}
	if (f->holds == TOPOLOGY_FLAG)
		value = admin_flag(value) ? "t" : "f";
	text_put(m, o, i, value);
	return 0;
}

static const char *contradiction(const struct text_object *o, uint64_t changed, char *why,
				 size_t size)
{
	const char *model = text_get(o, "model");
	const struct phone_model *known =
		model ? phone_model((uint32_t)strtoul(model, NULL, 10)) : NULL;

	for (size_t i = 0; i < o->type->n; i++)
		if (changed & TEXT_BIT(i) && o->type->fields[i].write == text_write_ping &&
		    o->values[i] && !text_get(o, "ping"))
			return "its ping is off; add --ping t";
	if (text_get(o, "dial_rules") && !text_get(o, "sip"))
		return "dial rules are for SIP phones; clear them first with --dial-rules ''";
	if (model && text_get(o, "transport") && (!text_get(o, "sip") || text_get(o, "encrypted")))
		return "only a SIP phone that is not encrypted can use UDP";
	return known && !phone_model_allows(known, text_get(o, "sip"), 0, why, size) ? why : NULL;
}

static int store_values(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	const enum text_id id = text_id(admin_text_type(o->kind));
	struct text_writing w = { .a = a, .e = err };
	struct text_model m;
	struct text_object *want;
	const char *wrong;
	char why[200];
	int rc = text_read_object(&m, a, id, o->pkid, err);

	w.wanted = &m;
	w.have = m.objects[id];
	w.want = want = text_new(&m, id, NULL);
	if (!rc) {
		want->key = w.have->key;
		memcpy((void *)want->values, (const void *)w.have->values,
		       want->type->n * sizeof(*want->values));
	}
	for (const struct admin_field *f = o->fields; f < o->fields + o->fields_n && !rc; f++)
		if (strncmp(f->name, "digest", strlen("digest")) != 0)
			rc = put(&m, want, admin_extra(o->kind, f->name, f->length), f->value, err);
	if (!rc && (wrong = contradiction(want, text_differences(w.have, want), why, sizeof(why))))
		rc = db_error_set(err, DB_EINPUT, "%s '%.150s': %s.", o->kind->title, want->key,
				  wrong);
	if (!rc)
		rc = text_write(&w, false);
	for (size_t i = 0; !rc && i < w.also_n; i++)
		admin_warn(a, "%s", w.also[i] + strlen("change "));
	text_free(&m);
	return rc;
}

/* Changes the only line of a device, or the number of a line. */
static int store_inner(struct admin *a, const struct admin_object *o, struct admin_object *inner,
		       struct db_error *err)
{
	const bool line = inner->kind == admin_kind("line");
	struct admin_object key = { .kind = inner->kind };
	char texts[4][DB_NAME];
	sqlite3_stmt *row =
		admin_sql(a,
			  "SELECT d.name, m.numplanindex, n.dnorpattern, p.name, count(*) FROM "
			  "devicenumplanmap AS m JOIN device AS d ON d.pkid = m.fkdevice"
			  " JOIN numplan AS n ON n.pkid = m.fknumplan LEFT JOIN routepartition AS "
			  "p ON p.pkid = n.fkroutepartition WHERE m.fkdevice = ?1 OR m.pkid = ?1",
			  1, (const char *[]){ o->pkid }, err);
	int lines;

	if (!row || sqlite3_step(row) != SQLITE_ROW)
		return db_last_error(a->db, "Looking up a line", err);
	for (int i = 0; i < 4; i++)
		snprintf(texts[i], DB_NAME, "%s",
			 sqlite3_column_text(row, i) ? (const char *)sqlite3_column_text(row, i)
						     : "");
	lines = sqlite3_column_int(row, 4);
	sqlite3_reset(row);
	if (lines != 1)
		return db_error_set(err, DB_EINPUT,
				    "%s '%s' has %d lines, so it does not take the options of a "
				    "line; see 'rehome admin %s line --help'.",
				    o->kind->title, admin_text(o, "name"), lines,
				    lines ? "change" : "add");
	key.text[0] = texts[line ? 0 : 2];
	key.text[1] = texts[line ? 1 : 3];
	if (line && *column(inner, "dnorpattern") && !*column(inner, "fkroutepartition"))
		*column(inner, "fkroutepartition") = texts[3];
	return admin_change(a, &key, inner, err);
}

int admin_store_fields(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const size_t all = o->fields_n;
	struct admin_object inner = { .kind = admin_inner_kind(o->kind) };
	int rc = *o->pkid ? 0 : admin_find(a, o, err);

	if (inner.kind)
		admin_pass_fields(o, &inner);
	if (!rc && o->fields_n)
		rc = o->kind == admin_kind("location") ? store_site(a, o, err)
						       : store_values(a, o, err);
	return rc || o->fields_n == all ? rc : store_inner(a, o, &inner, err);
}
