/* What the tables and columns of a database are to its users. */
#include "sim/tools/text/save.h"

#include <ctype.h>
#include <string.h>

#include "sim/admin/search.h"
#include "sim/admin/sentence.h"
#include "sim/manage/axl/map.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* NULL stands for any table or column. */
static const struct {
	const char *table, *column;
} bookkeeping[] = {
	/* logs */
	{ "rehomechange", NULL },
	{ "rehomeobjectchange", NULL },
	{ "sqlite_sequence", NULL },
	/* the state of a running cluster */
	{ "registrationdynamic", NULL },
	{ "extensionmobilitydynamic", NULL },
	{ "rehomehlogdynamic", NULL },
	{ "numplan", "ismessagewaitingon" },
	{ NULL, "resettoggle" },
	{ NULL, "tkreset" },
	/* an import's notes about an object, which end when a change completes it */
	{ "rehomeplaceholder", NULL },
	{ "rehomeunchecked", NULL },
	/* where an object came from */
	{ "rehomeimported", NULL },
	/* identities and times */
	{ NULL, "pkid" },
	{ NULL, "ctiid" },
	{ "processnode", "nodeid" },
	{ NULL, "versionstamp" },
	{ NULL, "datetimeinserted" },
	{ NULL, "datetimestamp" },
	/* what follows from other columns */
	{ NULL, "clause" },
	{ "device", "tkproduct" },
	{ "processconfig", "tkparam" },
	{ "processnode", "tknodeusage" },
};

bool text_is_bookkeeping(const char *table, const char *column)
{
	for (size_t i = 0; i < COUNT(bookkeeping); i++)
		if ((!bookkeeping[i].table || !strcmp(bookkeeping[i].table, table)) &&
		    (!bookkeeping[i].column || text_same(bookkeeping[i].column, column)))
			return true;
	return false;
}

/* Appends "forwardToVoiceMail" or "Forward to Voice Mail" as "forward to voice mail". */
static void add_words(char words[TEXT_WORDS_SIZE], const char *name)
{
	size_t n = strlen(words);

	for (const char *c = name; *c && n + 3 < TEXT_WORDS_SIZE; c++) {
		if (c == name ? n > 0 : isupper(*c) && (islower(c[-1]) || isdigit(c[-1])))
			words[n++] = ' ';
		words[n++] = islower(c[1]) ? (char)tolower(*c) : *c;
	}
	words[n] = '\0';
}

const char *text_table_words(const char *table, char words[TEXT_WORDS_SIZE])
{
	static const char *const others[][2] = {
		{ "callmanager", "CallManager" },
		{ "credential", "password" },
		{ "dialrulespattern", "SIP dial rule" },
		{ "siptrunkdestination", "trunk destination" },
		{ "devicenumplanmapendusermap", "user of a line" },
		{ "enduserdevicemap", "device of a user" },
		{ "endusernumplanmap", "primary or IPCC extension" },
		{ "functionrole", "role" },
		{ "rehomeaxl", "AXL setting" },
		{ "rehomesite", "declaration of a site" },
		{ "securityprofile", "security profile" },
		{ "speeddial", "speed dial" },
	};

	*words = '\0';
	for (size_t i = 0; i < COUNT(others); i++)
		if (!strcmp(others[i][0], table))
			return others[i][1];
	for (size_t i = 0; admin_kind_at(i); i++)
		if (text_same(admin_kind_at(i)->table, table))
			return strcmp(table, "device") ? admin_kind_at(i)->title : table;
	for (const struct axl_type *t = axl_types; t->name && !*words; t++)
		if (text_same(t->table, table))
			add_words(words, t->name);
	if (!*words)
		snprintf(words, TEXT_WORDS_SIZE, "row of the SQL table %s", table);
	return words;
}

/* The name of the AXL element that sets a column, after that of its group. */
static bool find_element(const struct axl_field *f, const char *group, const char *column,
			 char words[TEXT_WORDS_SIZE])
{
	for (; f && f->name; f++) {
		if (find_element(f->fields, f->rows || f->how & AXL_MANY ? "" : f->name, column,
				 words))
			return true;
		if (strcmp(axl_column_name(f), column) != 0)
			continue;
		add_words(words, group);
		add_words(words, f->name);
		if (f->form == AXL_REFERENCE && strrchr(words, ' ') &&
		    !strcmp(strrchr(words, ' '), " name"))
			*strrchr(words, ' ') = '\0';
		return true;
	}
	return false;
}

const char *text_column_words(const char *column, char words[TEXT_WORDS_SIZE])
{
	static const char *const labels[][3] = {
		{ NULL, "defaultprofile", "Default Profile" },
		{ NULL, "tkuserassociation", "Type of Association" },
#define LABEL(kind, column, text, section, help) { kind, column, text },
#include "sim/manage/pages/label.def"
#undef LABEL
	};

	*words = '\0';
	for (size_t i = 0; i < COUNT(labels) && !*words; i++)
		if (!labels[i][0] && !strcmp(labels[i][1], column))
			add_words(words, labels[i][2]);
	for (const struct axl_type *t = axl_types; t->name && !*words; t++)
		find_element(t->fields, "", column, words);
	if (!*words)
		snprintf(words, TEXT_WORDS_SIZE, "SQL column %s", column);
	return words;
}

/* A row that `rehome admin` has no type for is known by its name, or else by its device. */
static const char *name_of_row(struct admin *a, const char *pkid, char words[TEXT_WORDS_SIZE])
{
	char sql[16000], table[DB_NAME], found[DB_NAME], what[TEXT_WORDS_SIZE];

	if (admin_look(
		    a,
		    "SELECT group_concat(printf('SELECT %Q FROM \"%w\" WHERE pkid = ?1', m.name, "
		    "m.name), ' UNION ALL ') FROM sqlite_master AS m, pragma_table_info(m.name) AS "
		    "c WHERE m.type = 'table' AND c.name = 'pkid' AND m.name NOT GLOB '*dynamic'",
		    0, NULL, sql, sizeof(sql), NULL) ||
	    admin_look(a, sql, 1, &pkid, table, sizeof(table), NULL) || !*table)
		return NULL;
	snprintf(sql, sizeof(sql), "SELECT name FROM \"%s\" WHERE pkid = ?1", table);
	if (!admin_look(a, sql, 1, &pkid, found, sizeof(found), NULL)) {
		snprintf(words, TEXT_WORDS_SIZE, "%.60s %s", text_table_words(table, what), found);
		return words;
	}
	snprintf(sql, sizeof(sql), "SELECT fkdevice FROM \"%s\" WHERE pkid = ?1", table);
	return admin_look(a, sql, 1, &pkid, found, sizeof(found), NULL) || !*found
		       ? NULL
		       : text_name_of(a, found, words);
}

const char *text_name_of(struct admin *a, const char *pkid, char words[TEXT_WORDS_SIZE])
{
	const struct admin_kind *kind;

	for (size_t i = 0; pkid && (kind = admin_kind_at(i)); i++) {
		struct sentence s;

		if (!kind->table || kind->can == ADMIN_CAN_LIST || strstr(kind->from, "temp."))
			continue;
		sentence_begin(&s, "SELECT '%s'", kind->title);
		for (const struct admin_column *c = kind->columns; c->how & ADMIN_KEY; c++) {
			sentence_add(&s, " || coalesce('%c' || ",
				     c->reference == ADMIN_REF_PARTITION ? '/' : ' ');
			admin_column_sql(&s, c);
			sentence_add(&s, ", '')");
		}
		sentence_add(&s, " FROM %s WHERE t.pkid = ?1 AND %s", kind->from,
			     kind->where ? kind->where : "1");
		if (!admin_look(a, s.text, 1, &pkid, words, TEXT_WORDS_SIZE, NULL) && *words)
			return words;
	}
	return pkid ? name_of_row(a, pkid, words) : NULL;
}
