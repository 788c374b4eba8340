/* Lists of an object, members and the like: rows of another table, written anew as a whole. */
#include "sim/admin/object.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/admin/sentence.h"

static int add_member(struct admin *a, const struct admin_object *o, const struct admin_column *c,
		      const char *name, int place, struct db_error *err)
{
	const struct admin_list *list = c->list;
	char pkid[DB_PKID];
	int rc = admin_refer(a, list->reference, name, pkid, sizeof(pkid), err);

	a->member = (struct db_fact){ list->fact, name };
	if (!rc &&
	    db_insert_member(a->db, list, list->where ? c->constant : NULL, o->pkid, pkid, place))
		rc = admin_refused(a, o, "Setting the members of", err);
	a->member = (struct db_fact){ 0 };
	return rc;
}

static int store(struct admin *a, const struct admin_object *o, const struct admin_column *c,
		 const char *text, struct db_error *err)
{
	const struct admin_list *list = c->list;
	const char *pkid[1] = { o->pkid };
	char *names = strdup(text);
	struct sentence s;
	int place = 0;
	int rc;

	if (!names)
		abort();
	sentence_begin(&s, "DELETE FROM %s WHERE %s = ?1 AND %s", list->table, list->link,
		       list->where ? list->where : "1");
	rc = admin_run(a, o, "Setting the members of", s.text, 1, pkid, err);
	/* An empty list of subscribers means every phone, so undo the trigger login_unsubscribe. */
	if (!rc && !strcmp(list->table, "rehomeloginphone"))
		rc = admin_run(a, o, "Setting the members of",
			       "DELETE FROM rehomeaxl WHERE owner = ?1 AND element = "
			       "'enterpriseSubscription'",
			       1, pkid, err);
	for (char *save, *name = strtok_r(names, ",", &save); name && !rc;
	     name = strtok_r(NULL, ",", &save)) {
		size_t n = strlen(name);
		char found[DB_PKID];

		/* Blanks around a member are padding, unless they are part of a name. */
		if ((*name == ' ' || name[n - 1] == ' ') &&
		    admin_refer(a, list->reference, name, found, sizeof(found),
				&(struct db_error){ 0 })) {
			while (n && name[n - 1] == ' ')
				name[--n] = '\0';
			name += strspn(name, " ");
		}
		rc = add_member(a, o, c, name, place++, err);
	}
	free(names);
	return rc;
}

int admin_unmap(struct admin *a, const struct admin_object *o, const char *doing,
		struct db_error *err)
{
	return admin_run(a, o, doing, "DELETE FROM devicenumplanmap WHERE fknumplan = ?1", 1,
			 (const char *[]){ o->pkid }, err);
}

static int map(struct admin *a, const struct admin_object *o, size_t i, struct db_error *err)
{
	const char *doing = o->adding ? "Adding" : "Changing", *title = o->kind->title;
	int rc;

	if (!*o->text[i] && o->kind->columns[i].refusal)
		return db_error_set(err, DB_EINPUT, "%c%s '%s' %s.", toupper(*title), title + 1,
				    admin_text(o, "dnorpattern"), o->kind->columns[i].refusal);
	rc = admin_unmap(a, o, doing, err);
	if (!rc && *o->text[i] && db_insert_map(a->db, o->bound[i], o->pkid))
		rc = admin_refused(a, o, doing, err);
	return rc;
}

int admin_store_lists(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	int rc = 0;

	for (size_t i = 0; o->kind->columns[i].name && !rc; i++)
		if (o->text[i] && o->kind->columns[i].type == ADMIN_LIST)
			rc = store(a, o, &o->kind->columns[i], o->text[i], err);
		else if (o->text[i] && o->kind->columns[i].mapped)
			rc = map(a, o, i, err);
	return rc;
}
