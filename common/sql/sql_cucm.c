/* Gives queries the values and rows that CUCM has where Rehome's database stores something else. */
#include "common/sql/sql_parser.h"

#include <string.h>
#include <strings.h>

#include "common/base/cucm_version.h"
#include "common/base/param_name.h"
#include "common/db/db_cluster.h"

#define CLASSES	      " IN (1, 2, 7, 8, 10, 18, 254)"
#define NO_DATA(what) "CUCM may have data for " what "; Rehome has none"
#define IS(t, words)  sql_listed((t)->text, (t)->length, words)

/* In published results, these columns are '' when they are not set. */
static const char never_null[] =
	"description assocpc firstname middlename lastname manager department telephonenumber "
	"mailid facsimiletelephonenumber mobile pager homephone title building site "
	"uniqueidentifier nickname displayname ocsprimaryuseraddress directoryuri "
	"specialloadinformation authenticationstring label labelascii display displayascii "
	"alertingname alertingnameascii aardestinationmask cfaptdestination cfbdestination "
	"cfbintdestination cfnadestination cfnaintdestination cfurdestination cfurintdestination "
	"pffdestination pffintdestination devicefailuredn parkmonforwardnoretrievedn "
	"parkmonforwardnoretrieveintdn";
/* These are '' in some rows and NULL in others. */
static const char sometimes_null[] =
	"cfadestination e164mask calledpartytransformationmask callingpartytransformationmask "
	"prefixdigitsout callingpartyprefixdigits prefixdn clause paramvalue";
/* Rehome does not fill these tables and columns of device, and an import does not read them. */
static const char unfilled[] =
	"ucserviceprofile ucservice ucuserprofile remotedestination "
	"remotedestinationdynamic speeddial blfspeeddial personaladdressbook personalphonebook "
	"telecasterservice telecastersubscribedservice devicexml4k devicexml8k devicexml16k "
	"recordingprofile enduserlicense "
	"licensingresourceusage directorypluginconfig facinfo cmcinfo timeschedule "
	"physicallocation devicemobilitygroup routefilter mgcp mgcpdevicemember "
	"functionroleresourcemap registrationdynamic fkphonetemplate fksoftkeytemplate "
	"endusernumplanmap voicemessagingprofile numplanuri alternatenumber";
/* The names of CUCM's built-in media devices, or of their models, begin with these. */
static const char media[] = "CFB MTP MOH ANN Tone Interactive";
static const struct kind {
	const char *type, *table, *key, *modeled; /* table.key refers to type.enum */
} kinds[] = {
	{ "typeclass", "device", "tkclass", "enum" CLASSES },
	{ "typemodel", "device", "tkmodel", "tkclass" CLASSES },
	{ "typeproduct", "device", "tkproduct", "tkmodel NOT IN (50, 70, 110)" },
	{ "typedeviceprofile", "device", "tkdeviceprofile", "enum IN (0, 1)" },
	{ "typepatternusage", "numplan", "tkpatternusage", "enum IN (0, 2, 3, 4, 5, 7)" },
	{ "typeuserassociation", "enduserdevicemap", "tkuserassociation", "enum IN (1, 2, 3)" },
};
static const char unmodeled[] = "SELECT count(*) FROM %s WHERE %s HAVING NOT ifnull(max(%s OR "
				"enum IN (SELECT %s FROM %s) IS 1), %d)";

void sql_choose_view(struct sql_parser *p, struct sql_column *c)
{
	const bool always = sql_listed(c->name, strlen(c->name), never_null);

	c->blank = always || sql_listed(c->name, strlen(c->name), sometimes_null);
	/* pkid keeps the column NULL where an outer join finds no row. */
	if (always)
		c->view = sql_format(p, "coalesce(%%s.%s, substr(%%s.pkid, 1, 0))", c->name);
	else if (!strcmp(c->name, "address"))
		c->view = "ifx_address(%s.address)";
	else if (!strcmp(c->name, "version") && !strcasecmp(c->table, "componentversion"))
		c->view = CUCM_VERSION_OF("%s.version");
	else if (!strcmp(c->name, "fksipprofile"))
		c->view = "coalesce(%s.fksipprofile, iif(%s.tkdeviceprotocol = 11,"
			  " 'fcbc7581-4d8d-48f3-917e-00b09fb39213', NULL))";
	else if (!strcmp(c->name, "fksrst"))
		c->view = "coalesce(%s.fksrst, (SELECT pkid FROM srst WHERE name = 'Disable'"
			  " AND %s.pkid NOTNULL))";
}

/* Whether a string equals the name, or matches it as a pattern. */
static bool means(const struct sql_token *t, const char *name)
{
	char text[100];

	if (t->kind != SQL_STRING && t->kind != SQL_QUOTED)
		return false;
	snprintf(text, sizeof(text), "%.*s", t->length < 2 ? 0 : (int)t->length - 2, t->text + 1);
	return !sqlite3_strlike(text, name, '\\') || !sqlite3_strglob(text, name);
}

/* If a string of the statement means only a parameter's own name, it has just its stored rows. */
static const char *defaults(struct sql_parser *p)
{
	sqlite3_str *rows = sqlite3_str_new(p->sq);
	char buf[PARAM_TEXT_MAX], value[PARAM_TEXT_MAX + 1];
	struct param_set set;

	param_set_defaults(&set);
	for (enum param_id id = 0; id < PARAM_IDS; id++) {
		const struct param_def *d = param_def(id);
		const char *cucm = param_cucm_name(d->name, buf), *name = cucm;

		for (const struct sql_token *t = p->tokens.t; t < p->tokens.t + p->tokens.n; t++)
			name = means(t, d->name) && !means(t, cucm) ? d->name : name;
		param_print(&set, id, value, sizeof(value));
		sqlite3_str_appendf(rows, "%s('%04x', %Q, %Q, %Q, %Q, %Q, %d)", id ? ", " : "",
				    (int)id, param_service_name(d->service), d->name, cucm, name,
				    value,
				    d->unit == PARAM_BOOL ? 3 : 1 + (d->unit == PARAM_STRING));
	}
	return sql_finish(p, rows);
}

const char *sql_parameters(struct sql_parser *p, bool with_key)
{
	static const char query[] =
		"(WITH k (id, service, own, cucm, shown, preset, type) AS (VALUES %s), known AS"
		" (SELECT k.*, enum FROM k JOIN typeservice ON name = service) SELECT pkid,"
		" fkprocessnode, tkservice, coalesce(shown, own) AS paramname, iif(tkparam = 3 AND"
		" shown = cucm, iif(lower(v) IN ('t', 'true', '1', 'yes'), 'T', 'F'), v) AS"
		" paramvalue, tkparam%s FROM (SELECT pkid, fkprocessnode, tkservice, shown, cucm,"
		" paramname AS own, paramvalue AS v, coalesce(tkparam, type) AS tkparam FROM"
		" main.processconfig LEFT JOIN known ON enum = tkservice AND known.own = paramname"
		" UNION ALL SELECT '%.24s00000002' || id, %Q, enum, shown, cucm, own, preset, type"
		" FROM known WHERE shown = cucm AND NOT EXISTS (SELECT 1 FROM main.processconfig"
		" WHERE tkservice = enum AND paramname IN (own, cucm) AND fkprocessnode = %Q)))";
	const char *all = "00000000-1111-0000-0000-000000000000"; /* EnterpriseWideData */

	p->parameters = p->parameters ? p->parameters : defaults(p);
	return sql_format(p, query, p->parameters, with_key ? ", own" : "", all, all, all);
}

static bool is_unfilled(struct sql_parser *p, const struct sql_token *t)
{
	const char *query = !strncasecmp(t->text, "fk", 2)
				    ? "SELECT 1 FROM device WHERE %.*s NOTNULL"
				    : "SELECT 1 FROM %.*s";

	return IS(t, unfilled) && !sql_has_row(p, sql_format(p, query, (int)t->length, t->text));
}

/* Whether a literal that is compared with the column selects only what Rehome does not store. */
static bool is_absent(struct sql_parser *p, const struct sql_token *t, const struct sql_token *c)
{
	const int quote = t->kind != SQL_NUMBER, named = IS(c, "name moniker enum paramname");
	const char *value = sql_format(p, "%.*s", (int)t->length - 2 * quote, t->text + quote);
	const char *column = named ? sql_format(p, "%.*s", (int)c->length, c->text) : "enum";
	const char *match = sql_format(p, "lower(%s) LIKE lower(%Q) OR %s GLOB %Q", column, value,
				       column, value);
	char buf[PARAM_TEXT_MAX];

	for (enum param_id id = 0; IS(c, "paramname") && id < PARAM_IDS; id++)
		if (means(t, param_cucm_name(param_def(id)->name, buf)))
			return false;
	if (IS(c, "paramname")) /* The check follows the statement, so deleted rows are gone. */
		return !IS(p->tokens.t, "delete") &&
		       !sql_has_row(p,
				    sql_format(p, "SELECT 1 FROM processconfig WHERE %s", match));
	if (IS(c, "name") && sql_listed(value, strcspn(value, "_%* "), media))
		return !sql_has_row(p, sql_format(p, "SELECT 1 FROM device WHERE %s", match));
	for (const struct kind *k = kinds; k < kinds + sizeof(kinds) / sizeof(*k); k++)
		if ((named ? !!strcasestr(p->tokens.t->text, k->type) : IS(c, k->key)) &&
		    sql_has_row(p, sql_format(p, unmodeled, k->type, match, k->modeled, k->key,
					      k->table, named)))
			return true;
	return false;
}

bool sql_warning(struct db *db, const char *statement, char text[SQL_WARNING_SIZE])
{
	struct sql_parser p = { .sq = db_sqlite(db) };
	const struct sql_token *word = NULL, *column = NULL;

	*text = '\0';
	for (sql_tokens_read(&p.tokens, statement); p.at < p.tokens.n && !*text; p.at++) {
		const struct sql_token *t = sql_peek(&p, 0);
		const bool literal = t->kind >= SQL_NUMBER && t->kind <= SQL_QUOTED;

		if (IS(t, "= == in like matches"))
			column = word;
		else if (literal && sql_sees(&p, 1, "="))
			column = sql_peek(&p, sql_sees(&p, 3, ".") ? 4 : 2);
		else if (!literal && !IS(t, "( ) , lower upper")) {
			word = t;
			column = NULL;
		}
		if (!literal && is_unfilled(&p, t))
			snprintf(text, SQL_WARNING_SIZE, NO_DATA("%.*s"), (int)t->length, t->text);
		else if (literal && column && is_absent(&p, t, column))
			snprintf(text, SQL_WARNING_SIZE, NO_DATA("%.*s %.*s"), (int)column->length,
				 column->text, (int)t->length, t->text);
	}
	sql_parser_free(&p);
	return *text;
}
