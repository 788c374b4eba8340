#include "sim/admin/update.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/admin/placeholder.h"

static bool is_whole(const char *text)
{
	const char *digits = text + (*text == '-');

	return *digits && !digits[strspn(digits, "0123456789")];
}

/* Numbers are compared by value, and enumerated values are the same in either case. */
static bool is_same(const struct admin_column *c, const char *text, const char *stored)
{
	if (c->type == ADMIN_WHOLE && is_whole(text) && is_whole(stored))
		return strtoll(text, NULL, 10) == strtoll(stored, NULL, 10);
	if (c->type == ADMIN_FLAG || !strncmp(c->name, "tk", 2) || !strcmp(c->name, "transport") ||
	    c->reference == ADMIN_REF_DISCARD)
		return strcasecmp(text, stored) == 0;
	return strcmp(text, stored) == 0;
}

static int drop_unchanged(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct admin_object *to = arg;

	for (size_t i = 0; kind->columns[i].name; i++)
		if (to->text[i] &&
		    is_same(&kind->columns[i], to->text[i], values[i] ? values[i] : ""))
			to->text[i] = NULL;
	return 0;
}

int admin_update(struct admin *a, const struct admin_object *wanted, struct db_error *err)
{
	const struct admin_column *columns = wanted->kind->columns;
	struct admin_object key = { .kind = wanted->kind };
	struct admin_object to = { .kind = wanted->kind };
	bool any = false;
	int rc;

	for (size_t i = 0; columns[i].name; i++) {
		const char *text = wanted->text[i];

		if (columns[i].how & ADMIN_KEY)
			key.text[i] = text;
		else if (text && (*text || (columns[i].type != ADMIN_FLAG &&
					    columns[i].type != ADMIN_SECRET)))
			to.text[i] = text;
	}
	/* If the key is invalid, adding the object reports why. */
	if (admin_bind_object(a, &key, err))
		return ADMIN_ABSENT;
	rc = admin_read(a, &key, drop_unchanged, &to, err);
	if (rc)
		return rc == DB_ENOTFOUND ? ADMIN_ABSENT : rc;
	/* A value defines a placeholder even if it equals the invented one. */
	rc = admin_placeholder_update(a, &key, wanted, err);
	if (rc)
		return rc;
	for (size_t i = 0; columns[i].name; i++)
		any = any || to.text[i];
	if (!any)
		return ADMIN_SAME;
	rc = admin_change(a, &key, &to, err);
	return rc ? rc : ADMIN_CHANGED;
}
