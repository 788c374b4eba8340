#include "common/db/db_phone_rights.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db_private.h"

static const unsigned phone_groups[DB_PHONE_GROUPS_N] = { DB_GROUP_CONNECTED_XFER,
							  DB_GROUP_ROLLOVER };

/* Cisco states the rules by series. docs/reference/topologies.md lists the sources. */
static unsigned required_groups(const char *model, bool rolls_over)
{
	static const struct {
		const char *prefix;
		unsigned group;
	} series[] = {
		{ "Cisco 69", DB_GROUP_ROLLOVER },	 { "Cisco 78", DB_GROUP_CONNECTED_XFER },
		{ "Cisco 88", DB_GROUP_CONNECTED_XFER }, { "Cisco 89", DB_GROUP_CONNECTED_XFER },
		{ "Cisco 98", DB_GROUP_CONNECTED_XFER }, { "Cisco 99", DB_GROUP_CONNECTED_XFER },
		{ "Cisco DX", DB_GROUP_CONNECTED_XFER },
	};
	unsigned groups = rolls_over ? DB_GROUP_ROLLOVER : 0;

	for (size_t i = 0; i < sizeof(series) / sizeof(series[0]); i++)
		if (!strncmp(model, series[i].prefix, strlen(series[i].prefix)))
			groups |= series[i].group;
	return groups;
}

static sqlite3_stmt *phones_of(struct db *db, const struct db_user *user, const char *device)
{
	if (device)
		return db_bind(db, DB_S_RIGHTS_DEVICE, "t", device);
	if (user->groups & DB_GROUP_CONTROL_ALL)
		return db_bind(db, DB_S_RIGHTS_ALL, "");
	return db_bind(db, user->application ? DB_S_RIGHTS_APPUSER : DB_S_RIGHTS_ENDUSER, "s",
		       user->pkid);
}

int db_each_barred_phone(struct db *db, const char *userid, const char *device,
			 db_barred_visit *visit, void *arg, struct db_error *err)
{
	enum { NAME, MODEL, ROLLS_OVER };
	static const struct db_fact none[DB_FACTS_MAX];
	struct db_user user;
	sqlite3_stmt *row;
	int rc = db_user_by_id(db, userid, &user, err);

	if (rc || !(DB_PHONE_GROUPS & ~user.groups))
		return rc == DB_ENOTFOUND ? 0 : rc;
	row = phones_of(db, &user, device);
	while (db_row(row, &rc)) {
		const char *model = db_query_text(row, MODEL);
		const unsigned groups =
			required_groups(model, sqlite3_column_int(row, ROLLS_OVER)) & ~user.groups;

		if (groups)
			visit(arg, db_query_text(row, NAME), model, groups);
	}
	return rc ? db_explain(db, err, "Reading a user's phones", none) : 0;
}

struct tally {
	size_t phones;
	char first[180];
};

static void count_phone(void *arg, const char *phone, const char *model, unsigned groups)
{
	struct tally *t = arg;

	for (size_t i = 0; i < DB_PHONE_GROUPS_N; i++)
		if ((groups & phone_groups[i]) && !t[i].phones++)
			snprintf(t[i].first, sizeof(t[i].first), "%s (%s)", phone, model);
}

int db_missing_groups(struct db *db, const char *userid, const char *device,
		      struct db_missing_group missing[DB_PHONE_GROUPS_N], struct db_error *err)
{
	struct tally t[DB_PHONE_GROUPS_N] = { 0 };
	int n = db_each_barred_phone(db, userid, device, count_phone, t, err);

	for (size_t i = 0; n >= 0 && i < DB_PHONE_GROUPS_N; i++) {
		const char *group = db_group_name(phone_groups[i]);
		char more[40] = "";

		if (!t[i].phones)
			continue;
		if (t[i].phones > 1)
			snprintf(more, sizeof(more), " and %zu more", t[i].phones - 1);
		missing[n].group = group;
		snprintf(missing[n++].text, sizeof(missing->text),
			 "user %s is not in '%s', which CUCM requires for %.179s%s", userid, group,
			 t[i].first, more);
	}
	return n;
}

int db_join_phone_groups(struct db *db, const char *userid, struct db_error *err)
{
	int rc = 0;

	for (size_t i = 0; i < DB_PHONE_GROUPS_N && !rc; i++)
		rc = db_join_group(db, userid, db_group_name(phone_groups[i]), err);
	return rc;
}
