/* Writes the changes of a plan.
 *
 * One change can depend on another in either direction: a number may have to go before a pattern can
 * take its place, but only after the line group that has it has changed. So a change that the database
 * refuses is undone and tried again in the next round, for as long as the others make progress. The
 * ledger then checks the result. */
#include "sim/tools/text/plan.h"

#include <pthread.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/db/db_bulk.h"
#include "sim/admin/impact.h"
#include "sim/base/data.h"
#include "sim/topology/topology_mistake.h"
#include "sim/topology/topology_private.h"

#define MANY_REMOVALS 20
#define USERS_SIZE    240

/* ---- writing -------------------------------------------------------------------------------- */

static int write_change(struct plan *p, struct text_writing *w, bool late)
{
	sqlite3 *sq = db_sqlite(p->a->db);
	int rc;

	if (sqlite3_exec(sq, "SAVEPOINT change", NULL, NULL, NULL))
		return db_last_error(p->a->db, "Applying a change", w->e);
	rc = text_write(w, late);
	if (sqlite3_exec(sq, rc ? "ROLLBACK TO change; RELEASE change" : "RELEASE change", NULL,
			 NULL, NULL) &&
	    !rc)
		return db_last_error(p->a->db, "Applying a change", w->e);
	return rc;
}

static bool has_late_fields(const struct change *c)
{
	for (size_t i = 0; c->want && !c->refusal && i < c->want->type->n; i++)
		if ((c->want->type->fields[i].how & TEXT_LATE) &&
		    !text_same(c->want->values[i], c->have ? c->have->values[i] : NULL))
			return true;
	return false;
}

/* Returns the number of changes that were made, or a code if the database has failed. */
static long write_round(struct plan *p, bool *recheck, struct db_error *e)
{
	long made = 0;

	for (size_t i = 0; i < 2 * p->n; i++) {
		const bool late = i >= p->n;
		struct change *c = &p->changes[late ? i - p->n : i];
		struct text_writing w = { .a = p->a,
					  .wanted = &p->wanted,
					  .have = c->have,
					  .want = c->want,
					  .e = e,
					  .recheck = !c->want || (c->have && c->have->omitted) };
		int rc;

		if (late && !has_late_fields(c))
			continue;
		sim_progress_show(&p->progress, "Applying changes: %zu of %zu", late ? p->n : i,
				  p->n);
		rc = write_change(p, &w, late);
		if (rc && c->have && !late && !sqlite3_get_autocommit(db_sqlite(p->a->db)) &&
		    text_step_aside(&(struct text_writing){ .a = p->a,
							    .wanted = &p->wanted,
							    .have = c->have,
							    .want = c->want,
							    .e = &(struct db_error){ 0 } })) {
			made++;
			rc = c->want ? rc : write_change(p, &w, false);
		}
		if (rc && sqlite3_get_autocommit(db_sqlite(p->a->db)))
			return rc;
		if (rc && c->have && !c->want)
			name_list_add(&p->pending[text_id(c->have->type)], c->have->key);
		for (size_t k = 0; !rc && k < w.also_n; k++)
			fprintf(p->out, "  then %s\n", w.also[k]);
		c->code = rc;
		c->refusal = rc ? checked_strdup(e->text) : NULL;
		made += !rc && !late;
		*recheck |= rc || w.recheck;
	}
	return made;
}

/* A change to an object can delete the note that an import made about it. */
static int restore_notes(struct plan *p, struct db_error *e)
{
	for (enum text_id id = TEXT_UNCHECKED; id <= TEXT_PLACEHOLDER; id++)
		TEXT_EACH (o, &p->wanted, id)
			if (text_write_note(&(struct text_writing){ .a = p->a, .want = o, .e = e }))
				return e->code;
	return 0;
}

/* The entry of the file that defines the object. */
static void enter(struct topology_mistakes *m, const struct text_object *o)
{
	const enum text_id id = text_id(o->type);

	if (id == TEXT_LINE || text_is_device(id))
		topology_enter_device(m, o->entry);
	else
		topology_enter(m, o->type->section, o->values[0], 0);
}

static int note_user(void *text, const struct db_dependent *d)
{
	const size_t n = strlen(text);

	snprintf((char *)text + n, USERS_SIZE - n,
		 n < USERS_SIZE / 2 ? "%s%s %.60s" : " and others", n ? ", " : "", d->kind,
		 d->name);
	return n >= USERS_SIZE / 2;
}

static void add_refusal(struct topology_mistakes *m, const struct plan *p, const struct change *c)
{
	const struct text_object *o = object_of(c);
	const struct text_object *line =
		c->want && text_id(o->type) == TEXT_NUMBER ? p->wanted.objects[TEXT_LINE] : NULL;
	char *details = plan_details(
		     &(struct change){ .have = c->have, .want = c->want, .fields = UINT64_MAX }),
	     users[USERS_SIZE] = "";

	while (line && (!text_same(text_get(line, "dn"), e164_plain(o->values[0])) ||
			!text_same(text_get(line, "partition"), text_get(o, "partition"))))
		line = line->next;
	if (c->want && o->entry)
		enter(m, line ? line : o);
	else
		topology_enter(m, o->type->section, NULL, 0);
	if (c->code == DB_EINUSE && !c->want && o->type->kind->depends >= 0)
		db_each_dependent(p->a->db, (enum db_kind)o->type->kind->depends, o->key, note_user,
				  users, NULL);
	if (*users)
		topology_mistake(m, NULL,
				 "cannot remove %s %s: it is used by %s; change or remove that "
				 "with 'rehome admin'",
				 title_of(o), o->key, users);
	else if (!c->refusal)
		topology_mistake(m, NULL,
				 "%s %s conflicts with settings that a topology cannot express%s",
				 title_of(o), o->key, details);
	else if (c->code != DB_ENOTFOUND || !m->n) /* that object may be the one that was refused */
		topology_mistake(m, NULL, "cannot %s %s %s: %s", verb_of(c), title_of(o), o->key,
				 c->refusal);
	free(details);
}

/* Reports the mistakes of the file if it has any, and otherwise what this database has refused. */
static int refused(const struct plan *p, struct sim_error *err)
{
	const struct sim_topology *t = p->wanted.topology;
	struct topology_mistakes m = { .path = t->path, .source = t->source };
	bool any = false;
	struct db *scratch = NULL;
	const int rc = sim_topology_scratch(t, 0, &scratch, err);

	db_close(&scratch);
	if (rc < 0)
		return -1;
	for (size_t i = 0; i < p->n; i++)
		any |= p->changes[i].refusal != NULL;
	for (size_t i = 0; i < p->n && !m.stopped; i++)
		if (!any || p->changes[i].refusal)
			add_refusal(&m, p, &p->changes[i]);
	return topology_mistakes_end(&m, err) < 0
		       ? -1
		       : sim_fail(err, SIM_USAGE, "%s defines an object twice", t->path);
}

/* The names of devices ignore case, so one that differs only in that is renamed. Returns how many
 * there were, or a code. */
static long rename_devices(struct plan *p, struct db_error *e)
{
	long n = 0;

	for (const struct change *c = p->changes; c && c < p->changes + p->n; c++) {
		char stored[DB_NAME];

		if (c->have || !text_is_device(text_id(c->want->type)))
			continue;
		if (admin_look(p->a, "SELECT name FROM device WHERE name = ?1 COLLATE NOCASE", 1,
			       &c->want->key, stored, sizeof(stored), e))
			return e->code;
		if (!text_find(&p->stored, text_id(c->want->type), stored) ||
		    text_referred(&p->wanted, ADMIN_REF_DEVICE, stored))
			continue;
		ledger_list(p->ledger, text_find(&p->stored, text_id(c->want->type), stored),
			    c->want, TEXT_BIT(0));
		if (admin_change(p->a,
				 &(struct admin_object){ .kind = c->want->type->kind,
							 .text = { stored } },
				 &(struct admin_object){ .kind = c->want->type->kind,
							 .text = { c->want->key } },
				 e))
			return e->code;
		fprintf(p->out, "  change %s %s: name -> %s\n", title_of(c->want), stored,
			c->want->key);
		n++;
	}
	return n;
}

/* Reads the database again, and lists the differences that remain. */
static int plan_again(struct plan *p, struct db_error *e)
{
	p->earlier[p->earlier_n++] = p->stored.memory;
	p->stored.memory = NULL;
	text_free(&p->stored);
	if (text_from_db(&p->stored, p->a, e))
		return e->code;
	plan_compare(p);
	return 0;
}

static int write_all(struct plan *p, struct sim_error *err)
{
	struct db_error e = { 0 };

	for (int round = 0; p->n; round++) {
		bool recheck = false;
		const long made = write_round(p, &recheck, &e);

		if (made < 0)
			return sim_fail_db(err, NULL, &e);
		if (!made || round == PLAN_ROUNDS_MAX)
			return refused(p, err);
		if (restore_notes(p, &e))
			return sim_fail_db(err, NULL, &e);
		if (!recheck)
			break;
		if (plan_again(p, &e))
			return sim_fail_db(err, NULL, &e);
		plan_report(p, false);
	}
	return 0;
}

/* ---- the whole ------------------------------------------------------------------------------ */

struct loading {
	const char *name, *text;
	struct text_model *model;
	struct sim_error *err;
	int rc;
};

static void *load(void *arg)
{
	struct loading *l = arg;
	struct sim_topology *t;

	l->rc = l->text ? sim_topology_parse(&t, l->name, l->text, l->err)
			: sim_topology_load(&t, l->name, l->err);
	if (!l->rc) {
		text_from_topology(l->model, t);
		l->model->owned = t;
	}
	return NULL;
}

/* The file and the database take about equally long, so a thread reads the file meanwhile. */
static int read_models(struct plan *p, struct loading *l)
{
	struct db_error e = { 0 };
	pthread_t thread;
	bool threaded;
	int rc;

	sim_progress_show(&p->progress, "Reading the topology and the database");
	threaded = !pthread_create(&thread, NULL, load, l);
	*p->total = (struct text_changes){ .before = admin_placement_read(p->a->db) };
	rc = text_from_new_db(&p->fresh, &e) || text_from_db(&p->stored, p->a, &e);
	if (threaded)
		pthread_join(thread, NULL);
	else
		load(l);
	return l->rc || !rc ? l->rc : sim_fail_db(l->err, NULL, &e);
}

/* Without an index, each removal searches all the rows that could refer to it, and each change of a trunk
 * those that could share its SIP profile. */
static int index_references(struct plan *p, struct db_error *e)
{
	size_t n[TEXT_TYPES] = { 0 };

	for (const struct change *c = p->changes; c && c < p->changes + p->n; c++) {
		const struct text_type *type = object_of(c)->type;
		const bool trunk = text_id(type) == TEXT_TRUNK;

		if ((!c->want || trunk) && ++n[text_id(type)] == MANY_REMOVALS &&
		    (db_index_references(p->a->db, type->kind->table, e) ||
		     (trunk && db_index_references(p->a->db, "sipprofile", e))))
			return e->code;
	}
	return 0;
}

/* A login ends with its user or profile, or when its phone no longer allows it. Call it before the
 * changes, and again afterward. */
static int report_logouts(struct plan *p, bool after, struct db_error *e)
{
	struct name_list *before = &p->logins;
	sqlite3_stmt *row =
		admin_sql(p->a,
			  "SELECT u.userid || ' from ' || d.name FROM rehomelogin AS l JOIN device "
			  "AS d ON d.pkid = l.pkid JOIN enduser AS u ON u.pkid = l.fkenduser",
			  0, NULL, e);

	while (row && sqlite3_step(row) == SQLITE_ROW)
		(after ? name_list_remove
		       : name_list_add)(before, (const char *)sqlite3_column_text(row, 0));
	for (size_t i = 0; after && i < before->n; i++)
		fprintf(p->out, "  then log out %s\n", before->name[i]);
	return !row || sqlite3_reset(row) ? db_last_error(p->a->db, "Reading the logins", e) : 0;
}

static int make_changes(struct plan *p, const char *name, struct sim_error *err)
{
	struct db_error e = { 0 };
	long renamed;

	plan_compare(p);
	renamed = rename_devices(p, &e);
	if (renamed < 0 || (renamed && plan_again(p, &e)) || index_references(p, &e) ||
	    report_logouts(p, false, &e))
		return sim_fail_db(err, NULL, &e);
	p->total->changed = (size_t)renamed;
	plan_report(p, true);
	if ((p->wanted.has_duplicates ? refused(p, err) : write_all(p, err)) ||
	    ledger_check(p->ledger, name, err))
		return -1;
	return plan_order_servers(p, &e) || report_logouts(p, true, &e) ||
			       db_index_references(p->a->db, NULL, &e)
		       ? sim_fail_db(err, NULL, &e)
		       : 0;
}

int text_apply(struct admin *a, const char *name, const char *text, bool prune, FILE *out,
	       struct text_changes *changes, struct sim_error *err)
{
	struct plan p = { .a = a,
			  .prune = prune,
			  .ledger = text_ledger_new(a),
			  .out = out,
			  .total = changes,
			  .progress = sim_progress_on(STDERR_FILENO) };
	int rc = read_models(&p, &(struct loading){ name, text, &p.wanted, err, 0 });

	if (!rc)
		rc = make_changes(&p, name, err);
	if (!rc)
		plan_report_node_order(&p);
	if (rc && changes->kept && p.n && !p.wanted.has_duplicates)
		sim_error_append(
			err,
			"\nThe objects that are not in the file stay, unless you add --prune.");
	sim_progress_clear(&p.progress);
	text_ledger_destroy(&p.ledger);
	name_list_free(&p.logins);
	while (p.earlier_n)
		sim_memory_free(&p.earlier[--p.earlier_n]);
	plan_forget(&p);
	free(p.changes);
	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		name_list_free(&p.pending[id]);
	text_free(&p.stored);
	text_free(&p.wanted);
	text_free(&p.fresh);
	return rc;
}
